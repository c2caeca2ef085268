/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/json_member.h"
#include "support/test.h"

static void any_object_has_its_member_until_it_is_truncated(void **state)
{
	for (unsigned seed = 1; seed <= 200; seed++) {
		struct arena *arena = arena_new();
		unsigned random = seed;
		char noise[8] = "";
		for (size_t i = 0; i < seed % sizeof(noise); i++)
			noise[i] = "\"\\{}[]:, \n"[rand_r(&random) % 10];
		json_t *object = json_pack("{ss si ss s[{ss}s]}", noise, noise, "id", (int)seed,
					   "idle", "id", "list", "id", noise, "id");
		char *text = json_dumps(object, seed % 3 == 0 ? JSON_INDENT(1) : JSON_COMPACT);
		const size_t len = strlen(text);
		assert_string_equal(json_member(text, len, "id", arena),
				    arena_printf(arena, "%u", seed));
		assert_string_equal(json_member(text, len, "idle", arena), "id");
		assert_null(json_member(text, len, "list", arena));
		assert_null(json_member(text, len, "i", arena));
		for (size_t cut = 0; cut < len; cut++)
			assert_null(json_member(text, cut, "id", arena));
		free(text);
		json_decref(object);
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_object_has_its_member_until_it_is_truncated),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
