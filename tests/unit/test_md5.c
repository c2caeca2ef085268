/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/md5.h"
#include "support/test.h"

static void check(size_t len, const char *expected)
{
	char text[200];
	char hex[2 * MD5_SIZE + 1];
	uint8_t digest[MD5_SIZE];
	for (size_t i = 0; i < sizeof(text); i++)
		text[i] = (char)i;
	md5_digest(text, len, digest);
	for (size_t i = 0; i < MD5_SIZE; i++)
		snprintf(hex + 2 * i, 3, "%02x", digest[i]);
	assert_string_equal(hex, expected);
}

static void it_agrees_with_hashlib_at_the_edges_of_a_block(void **state)
{
	check(0, "d41d8cd98f00b204e9800998ecf8427e");
	check(55, "6912ee65fff2d9f9ce2508cddf8bcda0");
	check(56, "51fdd1acda72405dfdfa03fcb85896d7");
	check(64, "b2d3f56bc197fd985d5965079b5e7148");
	check(200, "fb7001d34b8e82c9b579be5005d5b0a5");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_agrees_with_hashlib_at_the_edges_of_a_block),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
