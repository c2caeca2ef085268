/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/io/url.h"
#include "cli/demo/random.h"
#include "support/test.h"

static void a_url_has_a_host_and_a_port(UNUSED void **state)
{
	static const struct {
		const char *url;
		struct url_target target;
	} cases[] = {
		{ "http://lb1/stats;csv", { "lb1", 80, false } },
		{ "HTTPS://lb1.example.", { "lb1.example.", 443, false } },
		{ "http://lb1:/", { "lb1", 80, false } },
		{ "http://192.0.2.1:1936?a=b@c:1", { "192.0.2.1", 1936, true } },
		{ "https://[2001:db8::1]#x", { "2001:db8::1", 443, true } },
		{ "http://[fe80::1%25eth0]:65535/", { "fe80::1", 65535, true } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct url_target target;
		struct error err;
		if (!url_parse(cases[i].url, &target, &err))
			fail_msg("%s: %s", cases[i].url, err.text);
		assert_string_equal(target.host, cases[i].target.host);
		assert_int_equal(target.port, cases[i].target.port);
		assert_int_equal(target.is_address, cases[i].target.is_address);
	}
}

static void a_bad_url_is_refused_without_its_password(UNUSED void **state)
{
	static const char *const cases[][2] = {
		{ "", "not an http" },
		{ "http:/lb1", "not an http" },
		{ "http://lb1/\n", "not an http" },
		{ "httpx://lb1", "only http and https" },
		{ "http:///stats", "missing a host" },
		{ "http://me:secret@lb1/", "user name and password" },
		{ "http://me:secret/x@lb1/", "port" },
		{ "http://lb1:0/", "port" },
		{ "http://lb1:65536/", "port" },
		{ "http://lb1:+80/", "port" },
		{ "http://[::1]80/", "port" },
		{ "http://[::1/", "not a host name" },
		{ "http://[192.0.2.1]/", "no IPv6 address" },
		{ "http://l%621/", "not a host name" },
		{ "http://lb1\\lb2/", "not a host name" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct url_target target;
		struct error err;
		assert_false(url_parse(cases[i][0], &target, &err));
		if (strstr(err.text, cases[i][1]) == NULL || strstr(err.text, "secret") != NULL)
			fail_msg("%s: %s", cases[i][0], err.text);
	}
}

/* Whatever is accepted means the same when it is written out in full. */
static void random_urls_survive_a_round_trip(UNUSED void **state)
{
	static const char *const pieces[] = { "lb", "192.0.2.1", "[::1]", "[", "]", ":", "80",  "/",
					      "@",  "%",         ".",     "-", "?", "#", "\xc3" };
	struct random random = { 1 };
	int accepted = 0;
	for (int round = 0; round < 5000; round++) {
		char url[320] = "http://";
		struct url_target first;
		struct url_target again;
		struct error err;
		for (int64_t left = random_between(&random, 0, 6); left > 0; left--) {
			size_t len = strlen(url);
			snprintf(url + len, sizeof(url) - len, "%s",
				 pieces[random_next(&random) % ARRAY_SIZE(pieces)]);
		}
		if (!url_parse(url, &first, &err))
			continue;
		accepted++;
		assert_null(strpbrk(first.host, "@/?#[]%"));
		snprintf(url, sizeof(url),
			 strchr(first.host, ':') != NULL ? "https://[%s]:%d/" : "https://%s:%d/",
			 first.host, first.port);
		assert_true(url_parse(url, &again, &err));
		assert_string_equal(again.host, first.host);
		assert_int_equal(again.port, first.port);
	}
	assert_true(accepted > 200);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_url_has_a_host_and_a_port),
		cmocka_unit_test(a_bad_url_is_refused_without_its_password),
		cmocka_unit_test(random_urls_survive_a_round_trip),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
