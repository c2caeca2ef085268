/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists of hosts in the format of Prometheus. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "config/targets.h"
#include "support/test.h"

static struct arena *arena;

static int begin(void **state)
{
	arena = arena_new();
	return 0;
}

static int end(void **state)
{
	arena_free(arena);
	return 0;
}

static bool read_text(const char *text, struct targets *targets, struct error *err)
{
	*targets = (struct targets){ 0 };
	return targets_read(text, strlen(text), "list.json", arena, targets, err);
}

static const char *follow_of(const struct cluster_config *config)
{
	return cluster_config_text(config, CLUSTER_FOLLOW);
}

static void each_target_is_a_cluster(void **state)
{
	struct targets targets;
	struct error err;
	assert_true(read_text(
		"[\n { \"targets\": [\"a:1\", \"[::1]:2\"] },\n"
		" { \"labels\": { \"cluster\": \"db\", \"site\": \"berlin\", \"rack\": \"\",\n"
		"  \"__scheme__\": \"http\", \"__x\": \"y\" }, \"targets\": [\"b:3\"] } ] \n",
		&targets, &err));
	assert_int_equal(targets.count, 3);
	assert_string_equal(targets.items[0].name, "a:1");
	assert_string_equal(follow_of(&targets.items[0]), "https://a:1/");
	assert_string_equal(follow_of(&targets.items[1]), "https://[::1]:2/");
	assert_string_equal(targets.items[2].name, "db");
	assert_string_equal(follow_of(&targets.items[2]), "http://b:3/");
	assert_int_equal(targets.items[2].values[CLUSTER_LABELS].count, 1);
	assert_string_equal(targets.items[2].values[CLUSTER_LABELS].items[0], "site:berlin");
	assert_string_equal(targets.items[2].values[CLUSTER_FOLLOW].origin, "list.json:3");
	assert_true(read_text("[]", &targets, &err));
	assert_int_equal(targets.count, 0);
}

/* A target that Prometheus accepts, but cannot reach, does not affect the others, and cannot lead to another host. */
static void any_text_is_a_target(void **state)
{
	static const struct {
		const char *target;
		const char *follow;
	} cases[] = {
		{ "a", "https://a/" },
		{ "[::1]", "https://[::1]/" },
		{ "a:http", "https://a%3Ahttp/" },
		{ "a:1/x", "https://a%3A1%2Fx/" },
		{ "u:p@a:1", "https://u%3Ap%40a:1/" },
		{ "a b\u00e9:1", "https://a%20b%C3%A9:1/" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct targets targets;
		struct error err = { "" };
		char text[128];
		snprintf(text, sizeof(text), "[{\"targets\": [\"%s\", \"b:3\"]}]", cases[i].target);
		assert_true(read_text(text, &targets, &err));
		assert_int_equal(targets.count, 2);
		assert_string_equal(follow_of(&targets.items[0]), cases[i].follow);
	}
}

static void labels_may_have_any_name(void **state)
{
	struct targets targets;
	struct error err = { "" };
	assert_true(read_text("[{\"targets\": null, \"labels\": {\"a\": null}}]", &targets, &err));
	assert_int_equal(targets.count, 0);
	assert_true(read_text("[{\"targets\": [\"a:1\"], \"labels\": null},"
			      "{\"targets\": [\"b:1\"], \"labels\": {\"k8s.io/zone\": \"x\", "
			      "\"1st\": \"y\", \"k8s_io_zone\": \"z\"}}]",
			      &targets, &err));
	const struct cluster_value *labels = &targets.items[1].values[CLUSTER_LABELS];
	assert_int_equal(targets.items[0].values[CLUSTER_LABELS].count, 0);
	assert_int_equal(labels->count, 2);
	assert_string_equal(labels->items[0], "k8s_io_zone:x");
	assert_string_equal(labels->items[1], "_st:y");
}

static void an_error_names_its_line(void **state)
{
	static const struct {
		const char *text;
		const char *words;
	} cases[] = {
		{ "", "list.json:1: expected a list" },
		{ "{}", "list.json:1: expected a list" },
		{ "[\n\n", "list.json:3: expected a target group" },
		{ "[\n{\"targets\": []}\n{}]", "list.json:3: expected , or ]" },
		{ "[\n{\"targets\": []},\n]", "list.json:3: expected a target group" },
		{ "[]\nx", "list.json:2: unexpected text after the list" },
		{ "[\n{\"targets\": \"a:1\"}]", "list.json:2: expected { \"targets\"" },
		{ "[{},\n{\"targets\": [1]}]", "list.json:1: expected { \"targets\"" },
		{ "[{\"targets\": []},\n{\"targets\": [1]}]", "list.json:2: expected HOST:PORT" },
		{ "[{\"targets\": [\"\"]}]", "expected HOST:PORT" },
		{ "[{\"targets\": [], \"labels\": {\"a\": 1}}]", "expected a string for each" },
		{ "[\n{\"targets\": [],\n\"labels\": {\"a\": }}]", "list.json:3: " },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct targets targets;
		struct error err = { "" };
		assert_false(read_text(cases[i].text, &targets, &err));
		if (strstr(err.text, cases[i].words) == NULL)
			fail_msg("'%s' does not say '%s'", err.text, cases[i].words);
	}
}

static uint32_t next(uint32_t *random)
{
	*random = *random * 1103515245 + 12345;
	return *random >> 16;
}

/* Random lists, with blanks anywhere, are read completely; a list that is cut off is refused. */
static void lists_at_random_are_read_whole(void **state)
{
	static const char *const blanks[] = { "", " ", "\n", "\t\r\n " };
	for (uint32_t seed = 1; seed <= 200; seed++) {
		uint32_t random = seed;
		unsigned groups = next(&random) % 6;
		unsigned written = 0;
		struct bytes text = { 0 };
		struct targets targets;
		struct error err = { "" };
		bytes_append_string(&text, "[");
		for (unsigned g = 0; g < groups; g++) {
			unsigned count = next(&random) % 4;
			bytes_printf(&text, "%s%s{%s\"targets\":%s[", g == 0 ? "" : ",",
				     blanks[next(&random) % 4], blanks[next(&random) % 4],
				     blanks[next(&random) % 4]);
			for (unsigned t = 0; t < count; t++)
				bytes_printf(&text, "%s\"h%u:%u\"%s", t == 0 ? "" : ",", written++,
					     1 + next(&random) % 60000, blanks[next(&random) % 4]);
			bytes_printf(&text, "],\"labels\":{\"site\":\"s%u\"}}%s", g,
				     blanks[next(&random) % 4]);
		}
		bytes_append_string(&text, "]");
		if (!read_text(text.data, &targets, &err))
			fail_msg("seed %u: %s in %s", seed, err.text, text.data);
		assert_int_equal(targets.count, written);
		for (unsigned i = 0; i < written; i++) {
			char host[32];
			snprintf(host, sizeof(host), "https://h%u:", i);
			assert_ptr_equal(strstr(follow_of(&targets.items[i]), host),
					 follow_of(&targets.items[i]));
		}
		text.data[next(&random) % text.len] = '\0';
		assert_false(read_text(text.data, &targets, &err));
		assert_non_null(strstr(err.text, "list.json:"));
		bytes_done(&text);
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(each_target_is_a_cluster, begin, end),
		cmocka_unit_test_setup_teardown(any_text_is_a_target, begin, end),
		cmocka_unit_test_setup_teardown(labels_may_have_any_name, begin, end),
		cmocka_unit_test_setup_teardown(an_error_names_its_line, begin, end),
		cmocka_unit_test_setup_teardown(lists_at_random_are_read_whole, begin, end),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
