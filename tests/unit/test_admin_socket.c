/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where `doctor` puts a new stats socket. */

#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/text.h"
#include "cli/doctor/admin_socket.h"
#include "support/test.h"

#define LISTING "# socket lvl processes\nunix@/a/x admin all\nunix@/b/stats user all\n"

static void it_goes_beside_the_polled_socket(void **state)
{
	static const struct {
		const char *listing;
		const char *polled;
		const char *path;
		bool exists;
	} rows[] = {
		{ LISTING, "/b/stats", "/b/stats.admin", false },
		{ LISTING, "/volume/_data/stats", "/b/stats.admin", false },
		{ LISTING "/b/root admin all\n", "/b/stats", "/b/root", true },
		{ LISTING "/b/stats.admin user all\n", "/b/stats", "", false },
		{ "ipv4@127.0.0.1:99 user all\n", "127.0.0.1:99", "", false },
		{ "unix@/a b/s user all\n", "/a b/s", "", false },
		{ "Unknown command\n", "/b/stats", "", false },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct admin_socket socket =
			admin_socket_choose(rows[i].listing, rows[i].polled, arena);
		assert_string_equal(text_or(socket.path, ""), rows[i].path);
		assert_int_equal(socket.exists, rows[i].exists);
	}
	arena_free(arena);
}

static void a_damaged_listing_gives_a_plain_path_or_none(void **state)
{
	struct arena *arena = arena_new();
	for (uint64_t seed = 0; seed < 2000; seed++) {
		char listing[] = LISTING;
		listing[seed % strlen(LISTING)] = (char)hash_mix(1, seed);
		const char *path =
			text_or(admin_socket_choose(listing, "/b/stats", arena).path, "/");
		assert_true(path[0] == '/' && text_is_clean(path));
		assert_null(strpbrk(path, " #$,'\"\\"));
	}
	arena_free(arena);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_goes_beside_the_polled_socket),
		cmocka_unit_test(a_damaged_listing_gives_a_plain_path_or_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
