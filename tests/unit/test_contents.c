/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reading descriptors, small files, links and /proc/PID/stat. */

#include <errno.h>
#include <fcntl.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/contents.h"
#include "base/process_stat.h"
#include "support/test.h"

static bool read_abcd(size_t max, struct bytes *out)
{
	int ends[2];
	assert_int_equal(pipe(ends), 0);
	assert_int_equal(write(ends[1], "abcd", 4), 4);
	close(ends[1]);
	const bool is_whole = contents_read(ends[0], max, out);
	const int error = errno;
	close(ends[0]);
	errno = error;
	return is_whole;
}

static void input_beyond_the_limit_is_an_error(void **state)
{
	struct bytes text = { 0 };
	assert_true(read_abcd(4, &text));
	assert_false(read_abcd(3, &text));
	assert_int_equal(errno, EFBIG);
	assert_string_equal(text.data, "abcdabc");
	bytes_done(&text);
}

static void a_missing_file_is_empty(void **state)
{
	char start[8] = "old";
	struct arena *arena = arena_new();
	struct bytes text = contents_read_file("/proc/self/missing", 100);
	assert_string_equal(text.data, "");
	assert_int_equal(contents_read_start(AT_FDCWD, "/proc/self/missing", start, sizeof(start)),
			 0);
	assert_string_equal(start, "");
	assert_null(contents_read_link("/proc/self/missing", arena));
	assert_int_equal(errno, ENOENT);
	bytes_done(&text);
	arena_free(arena);
}

static void the_start_of_a_file_leaves_room_for_a_nul(void **state)
{
	char start[5];
	assert_int_equal(contents_read_start(AT_FDCWD, "/proc/self/status", start, sizeof(start)),
			 4);
	assert_string_equal(start, "Name");
}

static void a_process_name_cannot_forge_the_fields_after_it(void **state)
{
	struct process_stat own;
	struct process_stat init;
	assert_int_equal(prctl(PR_SET_NAME, "a) Z 1 (b"), 0);
	assert_true(process_stat_read(getpid(), &own));
	assert_string_equal(own.name, "a) Z 1 (b");
	assert_int_equal(own.state, 'R');
	assert_int_equal(own.parent, getppid());
	assert_true(process_stat_read(1, &init));
	assert_true(own.started > 0 && own.started >= init.started);

	assert_false(process_stat_read(0, &own));
	assert_int_equal(own.parent, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(input_beyond_the_limit_is_an_error),
		cmocka_unit_test(a_missing_file_is_empty),
		cmocka_unit_test(the_start_of_a_file_leaves_room_for_a_nul),
		cmocka_unit_test(a_process_name_cannot_forge_the_fields_after_it),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
