/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "engine/loaded_files.h"
#include "support/test.h"

static void put(struct bytes *output, const char *name, const char *data, size_t len)
{
	bytes_printf(output, "%zu %s", len, name);
	bytes_append(output, "", 1);
	bytes_append(output, data, len);
}

static void any_content_arrives_whole_or_not_at_all(void **state)
{
	for (unsigned round = 0, seed = 1; round < 200; round++) {
		struct arena *arena = arena_new();
		struct bytes output = { 0 };
		struct vec files = { 0 };
		char data[40];
		const size_t len = 1 + (size_t)rand_r(&seed) % sizeof(data);
		for (size_t i = 0; i < len; i++)
			data[i] = "1 \n\377"[rand_r(&seed) % 5];
		put(&output, "/srv/empty.cfg", "", 0);
		assert_false(loaded_files_split(&output, "lb1", arena, &files));
		put(&output, "/srv/a b.cfg", "\n", 1);
		const size_t first_end = output.len;
		put(&output, "/etc/haproxy/conf.d/c.cfg", data, len);

		assert_true(loaded_files_split(&output, "lb1", arena, &files));
		const struct loaded_file *found = files.items;
		assert_string_equal(found[0].name, "/srv/a b.cfg");
		assert_string_equal(found[1].name, "conf.d/c.cfg");
		assert_int_equal(found[1].len, len);
		assert_memory_equal(found[1].data, data, len);
		for (struct bytes cut = output; --cut.len > first_end;)
			assert_false(loaded_files_split(&cut, "lb2", arena, &files));
		assert_int_equal(files.count, 2);

		vec_done(&files);
		bytes_done(&output);
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_content_arrives_whole_or_not_at_all),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
