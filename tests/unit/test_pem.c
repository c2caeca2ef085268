/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "parsers/pem.h"
#include "support/test.h"

/* From "openssl req -x509 -days 20000": notBefore is a UTCTime, and notAfter a GeneralizedTime. */
static const char certificate[] =
	"-----BEGIN CERTIFICATE-----\n"
	"MIIBPjCB8aADAgECAhQmDa9BFUzCu9uteaXUXVpLe2CBFjAFBgMrZXAwFDESMBAG\n"
	"A1UEAwwJc2hvcC50ZXN0MCAXDTI3MDEwMjAwMDQwNFoYDzIwODExMDA1MDAwNDA0\n"
	"WjAUMRIwEAYDVQQDDAlzaG9wLnRlc3QwKjAFBgMrZXADIQDqk+nGWWBCtDXY4fHg\n"
	"oahAgellX75ERxQGDjuKzypeD6NTMFEwHQYDVR0OBBYEFJ5ZTZ1nR8rfzayQxlde\n"
	"Z7z9W6svMB8GA1UdIwQYMBaAFJ5ZTZ1nR8rfzayQxldeZ7z9W6svMA8GA1UdEwEB\n"
	"/wQFMAMBAf8wBQYDK2VwA0EAnCywdR+0C+T5gUNpXuNyZvty5o0WazcdG1mq4vip\n"
	"tfU67m9fJwosgONh+VE2iMulMoU8o1o6KgY/W+Q7h3seCg==\n"
	"-----END CERTIFICATE-----\n";

static void assert_validity(const char *text)
{
	struct pem_validity validity;
	assert_true(pem_read_validity(text, strlen(text), &validity));
	assert_int_equal(validity.from_ms, INT64_C(1798848244000));
	assert_int_equal(validity.until_ms, INT64_C(3526848244000));
}

static void the_dates_are_those_of_openssl(UNUSED void **state)
{
	assert_validity(certificate);
}

static void other_blocks_and_line_ends_do_not_matter(UNUSED void **state)
{
	struct bytes text = { 0 };
	bytes_append_string(&text,
			    "-----BEGIN DH PARAMETERS-----\nMAA=\n-----END DH PARAMETERS-----\n");
	for (const char *c = certificate; *c != '\0'; c++)
		bytes_printf(&text, "%s%c", *c == '\n' ? "\r" : "", *c);
	assert_validity(text.data);
	bytes_done(&text);
}

static void a_partly_written_file_has_no_certificate(UNUSED void **state)
{
	struct pem_validity validity;
	for (size_t len = 0; len < strlen(certificate) - 1; len++)
		assert_false(pem_read_validity(certificate, len, &validity));
}

static void damage_gives_a_refusal_or_possible_dates(UNUSED void **state)
{
	unsigned seed = 1;
	size_t refusals = 0;
	for (size_t round = 0; round < 20000; round++) {
		char text[sizeof(certificate)];
		struct pem_validity validity;
		memcpy(text, certificate, sizeof(text));
		for (size_t i = 0; i <= round % 4; i++) {
			const size_t at = (size_t)rand_r(&seed) % 200;
			text[at] = (char)(rand_r(&seed) % 128);
		}
		if (pem_read_validity(text, sizeof(text), &validity))
			assert_true(validity.from_ms < CLOCK_END_MS &&
				    validity.until_ms < CLOCK_END_MS);
		else
			refusals++;
	}
	assert_in_range(refusals, 5000, 19000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_dates_are_those_of_openssl),
		cmocka_unit_test(other_blocks_and_line_ends_do_not_matter),
		cmocka_unit_test(a_partly_written_file_has_no_certificate),
		cmocka_unit_test(damage_gives_a_refusal_or_possible_dates),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
