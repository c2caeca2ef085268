/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names of hosts: folded eight bytes at a time, so each length and each byte counts. */

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "model/names.h"
#include "support/test.h"

static void fold_makes_small_letters_of_ascii_capitals_only(void **state)
{
	char name[NAMES_MAX + 8];
	char folded[NAMES_MAX];
	for (int c = 1; c < 256; c++) {
		for (size_t len = 1; len < 20; len++) {
			memset(name, c, len);
			name[len] = '\0';
			memset(folded, 'x', sizeof(folded));
			assert_int_equal(name_fold(name, folded), len);
			assert_int_equal(strlen(folded), len);
			char expected = (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
			for (size_t i = 0; i < len; i++)
				assert_int_equal(folded[i], expected);
		}
	}
}

static void fold_takes_what_fits(void **state)
{
	char name[NAMES_MAX + 8];
	char folded[NAMES_MAX];
	assert_int_equal(name_fold("", folded), 0);
	for (size_t len = NAMES_MAX - 10; len < NAMES_MAX + 4; len++) {
		memset(name, 'Q', len);
		name[len] = '\0';
		size_t fits = len < NAMES_MAX ? len : 0;
		assert_int_equal(name_fold(name, folded), fits);
		if (fits > 0)
			assert_int_equal(strspn(folded, "q"), fits);
	}
}

/* A name without its domain is a host's where no other host has it; the whole name always is. */
static void a_host_is_found_by_what_is_its_alone(void **state)
{
	struct arena *arena = arena_new();
	struct name_index index = { 0 };
	name_index_add(&index, arena, "db1.east.example.org", 1);
	name_index_add(&index, arena, "db1.west.example.org", 2);
	name_index_add(&index, arena, "web1.east.example.org", 3);
	name_index_add(&index, arena, "10.0.0.1", 4);
	assert_int_equal(name_index_find(&index, "DB1.east.example.org"), 1);
	assert_int_equal(name_index_find(&index, "db1.west.example.org"), 2);
	assert_int_equal(name_index_find(&index, "db1"), NAME_NONE);
	assert_int_equal(name_index_find(&index, "db1.north.example.org"), NAME_NONE);
	assert_int_equal(name_index_find(&index, "web1"), 3);
	assert_int_equal(name_index_find(&index, "Web1.other.example.org"), 3);
	assert_int_equal(name_index_find(&index, "10.0.0.1"), 4);
	assert_int_equal(name_index_find(&index, "10.0.0.2"), NAME_NONE);
	assert_int_equal(name_index_find(&index, "10"), NAME_NONE);
	assert_int_equal(name_index_find(&index, NULL), NAME_NONE);
	name_index_done(&index);
	arena_free(arena);
}

static void names_that_a_bundle_makes_are_recognised(void **state)
{
	static const char *const own[] = { "web-0", "web-12", "web-ip-192.0.2.9", "web-podman-0" };
	static const char *const others[] = { "web", "web-", "web-app", "webs-0", "db-0" };
	for (size_t i = 0; i < ARRAY_SIZE(own); i++)
		assert_true(name_is_of_bundle(own[i], strlen(own[i]), "web"));
	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		assert_false(name_is_of_bundle(others[i], strlen(others[i]), "web"));
}

static void an_ipv4_address_is_what_inet_pton_accepts(void **state)
{
	static const char *const parts[] = { "",    "0",          "00",  "07", "10", "255",
					     "256", "4294967297", "1.2", "1a", " 1", "-1" };
	const size_t n = ARRAY_SIZE(parts);
	for (size_t i = 0; i < n * n * n * n; i++) {
		char text[64];
		char key[ADDRESS_KEY_SIZE];
		char expected[ADDRESS_KEY_SIZE];
		struct in_addr address;
		snprintf(text, sizeof(text), "%s.%s.%s%s%s", parts[i / n / n / n],
			 parts[i / n / n % n], parts[i / n % n], i % n == 0 ? "" : ".",
			 parts[i % n]);
		const bool is_valid = inet_pton(AF_INET, text, &address) == 1;
		assert_int_equal(address_key(text, key), is_valid);
		if (!is_valid)
			continue;
		snprintf(expected, sizeof(expected), "%08x", ntohl(address.s_addr));
		assert_string_equal(key, expected);
	}
}

static void a_subnet_ends_at_any_bit(void **state)
{
	for (size_t bits = 0; bits <= 33; bits++) {
		assert_int_equal(names_share_subnet("192.0.2.1", "192.0.2.100", bits), bits <= 25);
		assert_int_equal(names_share_subnet("192.0.2.1", "192.0.2.1", bits), bits <= 32);
		assert_int_equal(names_share_subnet("2001:db8::1", "2001:dba::1", bits),
				 bits <= 30);
		assert_false(names_share_subnet("32.1.13.184", "2001:db8::1", bits));
		assert_false(names_share_subnet("node1", "node1", bits));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_subnet_ends_at_any_bit),
		cmocka_unit_test(names_that_a_bundle_makes_are_recognised),
		cmocka_unit_test(fold_makes_small_letters_of_ascii_capitals_only),
		cmocka_unit_test(an_ipv4_address_is_what_inet_pton_accepts),
		cmocka_unit_test(fold_takes_what_fits),
		cmocka_unit_test(a_host_is_found_by_what_is_its_alone),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
