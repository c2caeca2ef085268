/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a login may do, by the report of its host. */

#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "collectors/access.h"
#include "support/test.h"

static bool allows_reading(const char *text)
{
	struct access access;
	struct arena *arena = arena_new();
	assert_true(access_parse(text, arena, &access));
	arena_free(arena);
	return access_allows(&access, ACCESS_ROLE_READ);
}

static void root_sudo_or_the_role_allow_a_command(UNUSED void **state)
{
	assert_true(allows_reading("Welcome\r\nuid 0\r\nend\r\n"));
	assert_true(allows_reading("uid 5\nsudoer\n!noexec\nend\n"));
	assert_true(allows_reading("uid 5\nrole read\nend\n"));
	assert_false(allows_reading("uid 5\nrole status\nend\n"));
	assert_false(allows_reading("uid 5\nsudoer\nnoexec\nend\n"));
	/* Only another role is subject to noexec. */
	assert_true(allows_reading("uid 5\nrole read\nnoexec\nend\n"));
}

static void a_damaged_report_is_refused_or_has_a_safe_user(UNUSED void **state)
{
	static const char whole[] = "uid 1000\nuser heat-admin\nhas sudo\nrole read\nend";
	struct access access;
	uint64_t seed = 84;
	for (size_t round = 0; round < 3000; round++) {
		struct arena *arena = arena_new();
		if (round < strlen(whole))
			assert_false(
				access_parse(arena_strndup(arena, whole, round), arena, &access));
		char *text = arena_strdup(arena, whole);
		seed = hash_mix(seed, round);
		text[(seed >> 8) % strlen(whole)] = " \n$'\xff\\%,"[(seed >> 40) % 8];
		if (access_parse(text, arena, &access)) {
			assert_true(access.user[0] != '\0');
			assert_null(strpbrk(access.user, " \n$'\xff\\%,"));
		}
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(root_sudo_or_the_role_allow_a_command),
		cmocka_unit_test(a_damaged_report_is_refused_or_has_a_safe_user),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
