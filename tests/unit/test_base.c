/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/error.h"
#include "base/fields.h"
#include "base/find_text.h"
#include "base/intern.h"
#include "base/log.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/ring.h"
#include "base/shell.h"
#include "base/zone.h"
#include "support/test.h"

static void arena_memory_is_zeroed_aligned_and_separate(void **state)
{
	struct arena *arena = arena_new();
	unsigned char *before = NULL;
	for (size_t size = 1; size < 900000; size = size * 3 + 1) {
		unsigned char *p = arena_alloc(arena, size);
		assert_int_equal((uintptr_t)p % _Alignof(max_align_t), 0);
		for (size_t i = 0; i < size; i++)
			assert_int_equal(p[i], 0);
		memset(p, 0xA5, size);
		if (before != NULL)
			assert_int_equal(before[0], 0xA5);
		before = p;
	}
	assert_true(arena_size(arena) > 600000);
	arena_free(arena);
}

static void arena_strings(void **state)
{
	struct arena *arena = arena_new();
	assert_null(arena_strdup(arena, NULL));
	assert_string_equal(arena_strdup(arena, "node1"), "node1");
	assert_string_equal(arena_strndup(arena, "node1:9", 5), "node1");
	assert_string_equal(arena_printf(arena, "%s/%d", "a", 7), "a/7");
	assert_int_equal(strlen(arena_printf(arena, "%*s", 255, "x")), 255);
	assert_int_equal(strlen(arena_printf(arena, "%*s", 256, "x")), 256);
	assert_int_equal(strlen(arena_printf(arena, "%*s", 5000, "x")), 5000);
	arena_free(arena);
}

static void arena_frees_what_it_adopted(void **state)
{
	struct arena *arena = arena_new();
	assert_null(arena_adopt(arena, NULL, 0));
	size_t before = arena_size(arena);
	char *big = xcalloc(100000, 1);
	assert_ptr_equal(arena_adopt(arena, big, 100000), big);
	assert_non_null(arena_adopt(arena, xstrdup("small"), 6));
	assert_true(arena_size(arena) >= before + 100006);
	arena_free(arena); /* the leak check of the sanitizer build sees the rest */
}

static void arena_grow_keeps_items(void **state)
{
	struct arena *arena = arena_new();
	int *items = NULL;
	size_t cap = 0;
	for (int i = 0; i < 1000; i++) {
		items = arena_grow(arena, items, (size_t)i, &cap, sizeof(*items));
		items[i] = i;
	}
	for (int i = 0; i < 1000; i++)
		assert_int_equal(items[i], i);
	arena_free(arena);
}

static void intern_gives_one_copy(void **state)
{
	struct arena *arena = arena_new();
	struct intern *intern = intern_new(arena);
	const char *first[500];
	char name[32];
	for (int i = 0; i < 500; i++) {
		snprintf(name, sizeof(name), "node%d", i);
		first[i] = intern_string(intern, name);
	}
	for (int i = 0; i < 500; i++) {
		snprintf(name, sizeof(name), "node%d", i);
		assert_ptr_equal(intern_bytes(intern, name, strlen(name)), first[i]);
		assert_string_equal(first[i], name);
	}
	assert_null(intern_string(intern, NULL));
	intern_free(intern);
	arena_free(arena);
}

static void map_finds_what_was_added(void **state)
{
	struct map map = { 0 };
	char names[300][16];
	assert_int_equal(map_get(&map, "x"), MAP_NONE);
	for (size_t i = 0; i < 300; i++) {
		snprintf(names[i], sizeof(names[i]), "r%zu", i);
		assert_true(map_add(&map, names[i], i));
	}
	assert_false(map_add(&map, "r7", 99));
	for (size_t i = 0; i < 300; i++)
		assert_int_equal(map_get(&map, names[i]), i);
	assert_int_equal(map_get(&map, "r300"), MAP_NONE);
	assert_int_equal(map_get(&map, NULL), MAP_NONE);

	map_set(&map, "r7", 99);
	map_set(&map, "new", 1);
	assert_int_equal(map_get(&map, "r7"), 99);
	assert_int_equal(map_get(&map, "new"), 1);

	assert_int_equal(map_add_or_get(&map, "new", 5), 1);
	assert_int_equal(map_add_or_get(&map, "newer", SIZE_MAX - 1), SIZE_MAX - 1);
	assert_int_equal(map_get(&map, "newer"), SIZE_MAX - 1);
	map_done(&map);
}

static void map_reserve_keeps_what_is_there(void **state)
{
	struct map map = { 0 };
	map_reserve(&map, 0);
	assert_true(map_add(&map, "a", 1));
	map_reserve(&map, 5000);
	assert_int_equal(map_get(&map, "a"), 1);
	assert_int_equal(map_get(&map, "b"), MAP_NONE);
	map_reserve(&map, 1);
	assert_int_equal(map_get(&map, "a"), 1);
	map_done(&map);
}

static void bytes_append_and_consume(void **state)
{
	struct bytes bytes = { 0 };
	bytes_append_string(&bytes, "5\nhello");
	bytes_printf(&bytes, " %d", 42);
	assert_string_equal(bytes.data, "5\nhello 42");
	bytes_consume(&bytes, 2);
	assert_string_equal(bytes.data, "hello 42");
	assert_int_equal(bytes.len, 8);
	bytes_consume(&bytes, 100);
	assert_int_equal(bytes.len, 0);
	bytes_done(&bytes);
}

/* The lines of a text do not depend on its pieces. A line that is too long loses its end, and the last one is
 * incomplete. */
static void bytes_are_cut_into_lines(void **state)
{
	static const char text[] = "one\n\nabcdefgh\nlast";
	static const char *const lines[] = { "one", "", "abcde" };
	for (size_t piece = 1; piece <= strlen(text); piece++) {
		struct bytes line = { 0 };
		size_t found = 0;
		for (size_t at = 0; at < strlen(text); at += piece) {
			const char *data = text + at;
			size_t len = strlen(data) < piece ? strlen(data) : piece;
			while (bytes_take_line(&line, 5, &data, &len)) {
				assert_true(found < ARRAY_SIZE(lines));
				assert_string_equal(line.data, lines[found++]);
				bytes_reset(&line);
			}
			assert_int_equal(len, 0);
		}
		assert_int_equal(found, ARRAY_SIZE(lines));
		assert_string_equal(line.data, "last");
		bytes_done(&line);
	}
}

static void bytes_are_compared_whole(void **state)
{
	static const char text[] = "the quick brown fox jumps";
	assert_true(bytes_word("abc", 3) == UINT64_C(0x636261));
	assert_true(bytes_word("abcdefghi", 9) == UINT64_C(0x6867666564636261));
	for (size_t len = 0; len < sizeof(text); len++) {
		assert_true(bytes_are_same(text, "the quick brown fox jumps", len));
		for (size_t at = 0; at < len; at++) {
			char other[sizeof(text)];
			memcpy(other, text, sizeof(text));
			other[at] = '_';
			assert_false(bytes_are_same(text, other, len));
		}
	}
}

static void ring_keeps_the_last(void **state)
{
	struct ring ring;
	ring_init(&ring, 3, sizeof(int));
	for (int i = 1; i <= 5; i++)
		ring_push(&ring, &i);
	assert_int_equal(ring.count, 3);
	assert_int_equal(*(const int *)ring_get(&ring, 0), 3);
	assert_int_equal(*(const int *)ring_get(&ring, 2), 5);
	assert_null(ring_get(&ring, 3));
	ring_done(&ring);
}

static void ring_items_are_replaced_and_taken_away(void **state)
{
	struct ring ring;
	ring_init(&ring, 3, sizeof(int));
	for (int i = 1; i <= 4; i++) /* its oldest is not in the first slot */
		ring_push(&ring, &i);
	ring_set(&ring, 1, &(int){ 30 });
	ring_remove(&ring, 0);
	assert_int_equal(ring.count, 2);
	assert_int_equal(*(const int *)ring_get(&ring, 0), 30);
	assert_int_equal(*(const int *)ring_get(&ring, 1), 4);
	ring_push(&ring, &(int){ 5 });
	ring_push(&ring, &(int){ 6 });
	assert_int_equal(*(const int *)ring_get(&ring, 0), 4);
	assert_int_equal(*(const int *)ring_get(&ring, 2), 6);
	ring_done(&ring);
}

static void fields_are_read_as_they_were_written(void **state)
{
	static const char *const texts[] = { "", "n1", "a\tb\nc\x7f%41", "\x1b[31m", "節%", " a " };
	struct fields fields = { 0 };
	struct bytes line = { 0 };
	char *same = NULL;
	size_t len;
	FILE *out = open_memstream(&same, &len);
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		if (i > 0) {
			bytes_append_string(&line, "\t");
			putc('\t', out);
		}
		fields_append(&line, texts[i]);
		fields_put(out, texts[i]);
	}
	fclose(out);
	assert_string_equal(line.data, same);
	free(same);
	assert_true(fields_read(&fields, line.data, line.len));
	assert_int_equal(fields.count, ARRAY_SIZE(texts));
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		assert_string_equal(fields.items[i], texts[i]);
	bytes_done(&line);

	static const char *const bad[] = { "a\t%4", "%", "%zz", "a%00", "%4g" };
	for (size_t i = 0; i < ARRAY_SIZE(bad); i++)
		assert_false(fields_read(&fields, bad[i], strlen(bad[i])));
	assert_false(fields_read(&fields, "a\0b", 3));
	char many[FIELDS_MAX + 1];
	memset(many, '\t', sizeof(many));
	assert_true(fields_read(&fields, many, FIELDS_MAX - 1));
	assert_false(fields_read(&fields, many, FIELDS_MAX));

	int64_t numbers[2];
	assert_true(fields_read(&fields, "x\t-1\t7  ", 8)); /* as an editor may leave it */
	assert_true(fields_numbers(&fields, 1, numbers, 2));
	assert_int_equal(numbers[0], -1);
	assert_int_equal(numbers[1], 7);
	assert_false(fields_numbers(&fields, 0, numbers, 1));
	assert_false(fields_numbers(&fields, 2, numbers, 2));
	fields_done(&fields);
}

/* A message from outside becomes one line without terminal codes. */
static void a_log_has_one_clean_line_for_each_message(void **state)
{
	char path[] = "/tmp/holter-log-XXXXXX";
	char text[1000] = "";
	struct error err;
	int fd = mkstemp(path);
	assert_int_not_equal(fd, -1);
	log_init();
	assert_true(log_to_file(path, &err));
	log_warning("%s: %s", "n1\nerror all is lost", "\x1b[2J\x9b");
	log_done();
	assert_true(read(fd, text, sizeof(text) - 1) > 0);
	close(fd);
	unlink(path);
	assert_non_null(strstr(text, "n1 error all is lost: \uFFFD[2J\uFFFD\n"));
	assert_ptr_equal(strchr(text, '\n'), strrchr(text, '\n'));
}

static void errors_are_cut_at_a_character(void **state)
{
	struct error err;
	char name[600];
	memset(name, 'a', sizeof(name));
	strcpy(name + 509, "節");
	assert_false(error_set(&err, "%s", name));
	assert_int_equal(strlen(err.text), 509);
	assert_false(error_set(&err, "no such file"));
	assert_false(error_prefix(&err, "cannot read %s", "x"));
	assert_string_equal(err.text, "cannot read x: no such file");
	assert_false(error_set(NULL, "ignored"));
}

static void times_of_all_versions_are_read(void **state)
{
	static const struct {
		const char *text;
		bool utc;
		bool good;
		int64_t ms;
	} cases[] = {
		{ "Tue Jan  2 03:04:05 2024", true, true, 1704164645000 },
		{ "Tue Jan  2 03:04:05 2024", false, false, 0 },
		{ "2024-01-02 04:04:05 +01:00", false, true, 1704164645000 },
		{ "2024-01-02 03:04:05Z", false, true, 1704164645000 },
		{ "2024-01-02 04:04:05.516236 +01:00", false, true, 1704164645516 },
		{ "2024-01-02T03:04:05.5Z", false, true, 1704164645500 },
		{ "2024-01-02 03:04:05", true, false, 0 },
		{ "Tue Foo  2 03:04:05 2024", true, false, 0 },
		{ "2024-13-02 03:04:05Z", false, false, 0 },
		{ "", true, false, 0 },
		{ NULL, true, false, 0 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		int64_t ms = 0;
		const struct zone *zone = cases[i].utc ? &zone_utc : NULL;
		assert_int_equal(clock_parse(cases[i].text, zone, &ms), cases[i].good);
		assert_int_equal(ms, cases[i].ms);
	}
	char out[CLOCK_RFC3339_SIZE];
	assert_string_equal(clock_rfc3339(1704164645000, out, sizeof(out)), "2024-01-02T03:04:05Z");
	assert_string_equal(clock_ctime(1704164645000, out, sizeof(out)),
			    "Tue Jan  2 03:04:05 2024");
}

static void durations_read_well(void **state)
{
	static const struct {
		int64_t ms;
		const char *text;
	} cases[] = { { 85, "85ms" },       { 4000, "4s" },       { 120000, "2m" },
		      { 200000, "3m 20s" }, { 7500000, "2h 5m" }, { 529200000, "6d 3h" },
		      { 86400000, "1d" } };
	char out[32];
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_string_equal(clock_duration(cases[i].ms, out, sizeof(out)), cases[i].text);
}

static void older_ages_are_written_less_precisely(void **state)
{
	static const struct {
		int64_t ms;
		const char *text;
	} cases[] = { { 1999, "1s" },   { 19999, "19s" }, { 20000, "20s" }, { 29999, "20s" },
		      { 59999, "50s" }, { 60000, "1m" },  { 119999, "1m" }, { 7500000, "2h 5m" } };
	char out[32];
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_string_equal(clock_ago(cases[i].ms, out, sizeof(out)), cases[i].text);
}

static void seconds_that_are_no_time_are_none(void **state)
{
	assert_int_equal(clock_span_ms(0), 0);
	assert_int_equal(clock_span_ms(90), 90000);
	assert_int_equal(clock_span_ms(-1), -1);
	assert_int_equal(clock_span_ms(INT64_MAX / 1000), INT64_MAX / 1000 * 1000);
	assert_int_equal(clock_span_ms(INT64_MAX / 1000 + 1), -1);
}

static void programs_are_looked_for_in_path_and_sbin(void **state)
{
	static const struct {
		const char *before, *after;
	} cases[] = {
		{ "/usr/bin:/bin", "/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin" },
		{ "/usr/sbin:/usr/sbinary", "/usr/sbin:/usr/sbinary:/usr/local/sbin:/sbin" },
		{ "", "/usr/local/sbin:/usr/sbin:/sbin" },
		{ NULL, "/usr/bin:/bin:/usr/local/sbin:/usr/sbin:/sbin" },
	};
	char *path = xstrdup(getenv("PATH"));
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		if (cases[i].before == NULL)
			unsetenv("PATH");
		else
			setenv("PATH", cases[i].before, 1);
		program_search_sbin();
		program_search_sbin(); /* again adds nothing */
		/* The folder with holter's own sudo comes first. */
		const char *rest = strchr(getenv("PATH"), ':');
		assert_non_null(rest);
		assert_memory_equal(rest - strlen("/holter/path"), "/holter/path",
				    strlen("/holter/path"));
		assert_string_equal(rest + 1, cases[i].after);
	}
	setenv("PATH", "/nowhere::/bin", 1);
	assert_true(program_is_installed("sh"));
	assert_false(program_is_installed("no-such-program"));
	setenv("PATH", "/:/usr", 1); /* "bin" is there, and a folder */
	assert_false(program_is_installed("bin"));
	setenv("PATH", path, 1);
	free(path);
}

static void things_are_found_by_a_text(void **state)
{
	static const struct {
		int number;
		const char *name;
	} items[] = { { 1, NULL }, { 2, "b" }, { 3, "c" }, { 4, "c" } };
	assert_int_equal(FIND_BY(items, ARRAY_SIZE(items), name, "c")->number, 3);
	assert_null(FIND_BY(items, ARRAY_SIZE(items), name, "d"));
	assert_null(FIND_BY(items, ARRAY_SIZE(items), name, NULL));
	assert_null(FIND_BY(items, 0, name, "b"));
}

static void a_command_line_has_no_word_that_a_shell_or_terminal_would_run(void **state)
{
	static const char *const words[] = { "ls", "/srv" };
	struct arena *arena = arena_new();
	assert_string_equal(SHELL_COMMAND(arena, "ls", "a; b"), "ls 'a; b'");
	assert_string_equal(shell_command_on(arena, "n1", words, 2), "ssh n1 ls /srv");
	assert_null(SHELL_COMMAND(arena, "ls", "\x1b[2J"));
	assert_null(SHELL_COMMAND(arena, "ls", NULL));
	assert_null(shell_command_on(arena, "-oProxyCommand=id", words, 2));
	arena_free(arena);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_command_line_has_no_word_that_a_shell_or_terminal_would_run),
		cmocka_unit_test(arena_memory_is_zeroed_aligned_and_separate),
		cmocka_unit_test(arena_strings),
		cmocka_unit_test(arena_frees_what_it_adopted),
		cmocka_unit_test(arena_grow_keeps_items),
		cmocka_unit_test(intern_gives_one_copy),
		cmocka_unit_test(map_finds_what_was_added),
		cmocka_unit_test(map_reserve_keeps_what_is_there),
		cmocka_unit_test(bytes_append_and_consume),
		cmocka_unit_test(bytes_are_cut_into_lines),
		cmocka_unit_test(bytes_are_compared_whole),
		cmocka_unit_test(ring_keeps_the_last),
		cmocka_unit_test(ring_items_are_replaced_and_taken_away),
		cmocka_unit_test(fields_are_read_as_they_were_written),
		cmocka_unit_test(a_log_has_one_clean_line_for_each_message),
		cmocka_unit_test(errors_are_cut_at_a_character),
		cmocka_unit_test(times_of_all_versions_are_read),
		cmocka_unit_test(durations_read_well),
		cmocka_unit_test(older_ages_are_written_less_precisely),
		cmocka_unit_test(seconds_that_are_no_time_are_none),
		cmocka_unit_test(programs_are_looked_for_in_path_and_sbin),
		cmocka_unit_test(things_are_found_by_a_text),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
