/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* corosync.conf and the output of corosync-cmapctl: the same settings under the same names, or a refusal that names the
 * line. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "parsers/corosync_conf.h"
#include "support/fixture.h"
#include "support/test.h"

static const struct corosync_conf *read_text(struct arena *arena, const char *text)
{
	struct error err;
	const struct corosync_conf *conf = corosync_conf_read(text, strlen(text), arena, &err);
	if (conf == NULL) {
		fail_msg("%s", err.text);
		abort(); /* gcc does not know that fail_msg() does not return */
	}
	return conf;
}

static void both_forms_of_the_configuration_are_equal(void **state)
{
	static const char *const names[] = { "corosync-conf/two-nodes.conf",
					     "corosync-conf/cmap.txt" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct arena *arena = arena_new();
		struct bytes text = fixture_read(names[i]);
		const struct corosync_conf *conf = read_text(arena, text.data);
		assert_string_equal(corosync_conf_get(conf, "totem.cluster_name"), "shop");
		assert_string_equal(corosync_conf_get(conf, "nodelist.node.1.ring0_addr"),
				    "2001:db8::12");
		assert_null(corosync_conf_get(conf, "totem.consensus"));
		assert_int_equal(conf->node_count, 2);
		assert_string_equal(conf->nodes[1].name, "beta");
		assert_int_equal(conf->nodes[1].votes, 1);
		assert_string_equal(conf->nodes[0].address, "2001:db8::11");
		bytes_done(&text);
		arena_free(arena);
	}
}

static void a_flawed_file_is_read_and_its_first_flaw_is_named(void **state)
{
	struct arena *arena = arena_new();
	struct bytes text = fixture_read("corosync-conf/flawed.conf");
	const struct corosync_conf *conf = read_text(arena, text.data);
	assert_string_equal(corosync_conf_get(conf, "totem.version"), "2");
	assert_string_equal(conf->flaw, "line 4 has text after its opening brace");
	bytes_done(&text);
	arena_free(arena);
}

static void settings_of_different_sections_are_distinguished(void **state)
{
	struct arena *arena = arena_new();
	struct bytes text = fixture_read("corosync-conf/two-nodes.conf");
	const struct corosync_conf *conf = read_text(arena, text.data);
	assert_string_equal(corosync_conf_get(conf, "quorum.device.net.host"), "qnetd.example");
	assert_string_equal(corosync_conf_get(conf, "totem.interface.1.linknumber"), "1");
	assert_int_equal(corosync_conf_number(conf, "quorum.device.votes", 0), 1);
	assert_int_equal(corosync_conf_number(conf, "totem.transport", 7), 7);
	assert_true(corosync_conf_is_on(conf, "quorum.two_node"));
	assert_true(corosync_conf_is_on(conf, "logging.to_syslog"));
	assert_false(corosync_conf_is_on(conf, "quorum.wait_for_all"));
	assert_int_equal(conf->nodes[0].votes, 2);
	assert_int_equal(conf->nodes[0].links, 2);
	bytes_done(&text);
	arena_free(arena);
}

static void a_refusal_names_the_place(void **state)
{
	static const struct {
		const char *text;
		const char *says;
	} rows[] = {
		{ "totem {\n token 3000\n}\n", "line 2 " },
		{ "totem {\n token: 3000\n}\n}\n", "line 4:" },
		{ "totem {\n token: 3000\n", "not closed" },
		{ "<cib/>\n", "line 1 " },
		{ "# nothing\n", "no corosync settings" },
		{ "", "no corosync settings" },
		{ "a {\nb {\nc {\nd {\ne {\nf {\ng {\nh {\ni {\n", "line 9:" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct arena *arena = arena_new();
		struct error err;
		assert_null(corosync_conf_read(rows[i].text, strlen(rows[i].text), arena, &err));
		assert_non_null(strstr(err.text, rows[i].says));
		arena_free(arena);
	}
}

static uint32_t next(uint32_t *seed)
{
	*seed = *seed * 1664525 + 1013904223;
	return *seed >> 16;
}

/* Settings are found by the names of their sections, with any blanks and comments around them. */
static void settings_are_found_by_their_sections(void **state)
{
	static const char *const blanks[] = { "", " ", "\t", "    " };
	for (uint32_t seed = 1; seed <= 300; seed++) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		uint32_t random = seed;
		unsigned sections = 1 + next(&random) % 5;
		for (unsigned s = 0; s < sections; s++) {
			bytes_printf(&text, "%ss%u%s{\n", blanks[next(&random) % 4], s,
				     blanks[next(&random) % 4]);
			bytes_printf(&text, "%skey:%sv %u:%u%s%s\n", blanks[next(&random) % 4],
				     blanks[next(&random) % 4], seed, s, blanks[next(&random) % 4],
				     next(&random) % 2 == 0 ? "\r" : "");
			bytes_printf(&text, "%s\n%s}\n", next(&random) % 2 == 0 ? "# key: no" : "",
				     blanks[next(&random) % 4]);
		}
		const struct corosync_conf *conf = read_text(arena, text.data);
		assert_int_equal(conf->count, sections);
		for (unsigned s = 0; s < sections; s++) {
			char name[32];
			char value[32];
			snprintf(name, sizeof(name), "s%u.key", s);
			snprintf(value, sizeof(value), "v %u:%u", seed, s);
			assert_string_equal(corosync_conf_get(conf, name), value);
		}
		bytes_done(&text);
		arena_free(arena);
	}
}

/* A file that is cut short is refused with an error, or all values that it still has are right. */
static void a_truncated_file_gives_no_wrong_values(void **state)
{
	struct bytes text = fixture_read("corosync-conf/two-nodes.conf");
	for (size_t len = 0; len < text.len; len++) {
		struct arena *arena = arena_new();
		struct error err = { "" };
		const struct corosync_conf *conf = corosync_conf_read(text.data, len, arena, &err);
		assert_true(conf != NULL || err.text[0] != '\0');
		/* The file can end only between two sections. */
		assert_true(conf == NULL || corosync_conf_get(conf, "totem.transport") != NULL);
		arena_free(arena);
	}
	bytes_done(&text);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(both_forms_of_the_configuration_are_equal),
		cmocka_unit_test(a_flawed_file_is_read_and_its_first_flaw_is_named),
		cmocka_unit_test(settings_of_different_sections_are_distinguished),
		cmocka_unit_test(a_refusal_names_the_place),
		cmocka_unit_test(settings_are_found_by_their_sections),
		cmocka_unit_test(a_truncated_file_gives_no_wrong_values),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
