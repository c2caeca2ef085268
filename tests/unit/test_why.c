/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The collectors on demand: what crm_resource and crm_simulate say, of versions with XML and without. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "model/why.h"
#include "support/fixture.h"
#include "support/pieces.h"
#include "support/test.h"

#define FOLDER "lab/why/"

static struct source source_of(enum source_kind kind, int dialect)
{
	return (struct source){
		.kind = kind, .target = "/tmp/cib.xml", .subject = "mail", .dialect = dialect
	};
}

/* Reads a fixture whole, and byte by byte, which must give the same errors. */
static struct section *read_fixture(const struct collector *collector, const char *name,
				    int dialect, const struct outcome *outcome, struct error *err)
{
	const struct outcome good = { .transport = TRANSPORT_OK };
	const struct source source = source_of(SOURCE_LOCAL, dialect);
	struct bytes data = fixture_read(name);
	struct error again = { .text = "" };
	err->text[0] = '\0';
	outcome = outcome == NULL ? &good : outcome;
	struct section *section =
		pieces_parse(collector, &source, data.data, data.len, data.len + 1, outcome, err);
	struct section *pieces =
		pieces_parse(collector, &source, data.data, data.len, 1, outcome, &again);
	assert_string_equal(again.text, err->text);
	assert_true((section == NULL) == (pieces == NULL));
	section_unref(section);
	bytes_done(&data);
	return pieces;
}

static struct section *good(const struct collector *collector, const char *name, int dialect)
{
	struct error err;
	struct section *section = read_fixture(collector, name, dialect, NULL, &err);
	if (section == NULL)
		fail_msg("%s: %s", name, err.text);
	return section;
}

/* As if a tool had printed this text. */
static struct section *said(const struct collector *collector, const char *text, struct error *err)
{
	const struct outcome outcome = { .transport = TRANSPORT_OK, .bytes = strlen(text) };
	const struct source source = source_of(SOURCE_LOCAL, 1);
	return pieces_parse(collector, &source, text, strlen(text), 5, &outcome, err);
}

/* XML and text say the same. */
static void why_of_each_state(UNUSED void **state)
{
	const struct {
		const char *resource;
		int8_t running;
		int8_t remain_stopped;
		int8_t unmanaged;
	} rows[] = {
		{ "mail", TRI_FALSE, TRI_TRUE, TRI_UNKNOWN },
		{ "batch", TRI_FALSE, TRI_UNKNOWN, TRI_UNKNOWN },
		{ "web-cache", TRI_TRUE, TRI_UNKNOWN, TRI_TRUE },
		{ "database-clone", TRI_TRUE, TRI_UNKNOWN, TRI_UNKNOWN },
	};
	for (size_t i = 0; i < 2 * ARRAY_SIZE(rows); i++) {
		char name[128];
		snprintf(name, sizeof(name), FOLDER "why-%s.%s", rows[i / 2].resource,
			 i % 2 == 0 ? "xml" : "txt");
		struct section *section = good(&why_collector, name, (int)i % 2);
		const struct why *why = section->data.why;
		assert_int_equal(section->kind, SECTION_WHY);
		assert_int_equal(why->running, rows[i / 2].running);
		assert_int_equal(why->remain_stopped, rows[i / 2].remain_stopped);
		assert_int_equal(why->unmanaged, rows[i / 2].unmanaged);
		assert_int_equal(why->unpromotable, TRI_UNKNOWN);
		assert_int_equal(why->lines.count, 0);
		section_unref(section);
	}
}

/* What is checked is the outermost resource. */
static void why_names_what_was_checked(UNUSED void **state)
{
	struct section *section = good(&why_collector, FOLDER "why-web-cache.xml", 0);
	assert_string_equal(section->data.why->checked, "web");
	section_unref(section);
}

/* Sentences of all versions since 1.1.17, with bullets and without. */
static void why_of_older_versions(UNUSED void **state)
{
	struct error err;
	struct section *section = said(&why_collector,
				       "Resource db is running\n"
				       "  * Configuration specifies 'db' should not be promoted\n"
				       "  * 'db' is locked to node ctl1 due to shutdown\n"
				       "'db' cannot run on unhealthy nodes due to "
				       "node-health-strategy='only-green'\n"
				       "Something new",
				       &err);
	const struct why *why = section->data.why;
	assert_int_equal(why->running, TRI_TRUE);
	assert_int_equal(why->unpromotable, TRI_TRUE);
	assert_int_equal(why->unhealthy, TRI_TRUE);
	assert_string_equal(why->locked_to, "ctl1");
	assert_int_equal(why->lines.count, 1);
	assert_string_equal(why->lines.items[0], "Something new");
	section_unref(section);
}

static void constraints_in_xml(UNUSED void **state)
{
	struct section *section = good(&constraints_collector, FOLDER "constraints-web.xml", 0);
	const struct why_constraints *c = section->data.constraints;
	assert_int_equal(c->location_count, 0);
	assert_int_equal(c->colocation_count, 1);
	assert_string_equal(c->colocations[0].id, "web-with-haproxy");
	assert_string_equal(c->colocations[0].resource, "web");
	assert_string_equal(c->colocations[0].with, "haproxy-clone");
	assert_string_equal(c->colocations[0].score, "INFINITY");
	assert_null(c->colocations[0].role);
	section_unref(section);

	section = good(&constraints_collector, FOLDER "constraints-database-clone.xml", 0);
	c = section->data.constraints;
	assert_int_equal(c->location_count, 1);
	assert_string_equal(c->locations[0].id, "cli-ban-database-clone-on-node1");
	assert_string_equal(c->locations[0].node, "node1");
	assert_string_equal(c->locations[0].score, "-INFINITY");
	section_unref(section);
}

/* Where there are none, XML says so and text says nothing. */
static void no_constraints(UNUSED void **state)
{
	const char *const names[] = { FOLDER "constraints-mail.xml",
				      FOLDER "constraints-mail.txt" };
	for (int i = 0; i < 2; i++) {
		struct section *section = good(&constraints_collector, names[i], i);
		assert_int_equal(section->data.constraints->location_count, 0);
		assert_int_equal(section->data.constraints->colocation_count, 0);
		assert_int_equal(section->data.constraints->lines.count, 0);
		section_unref(section);
	}
}

static void constraints_in_text_are_kept(UNUSED void **state)
{
	struct section *section =
		good(&constraints_collector, FOLDER "constraints-database-clone.txt", 1);
	const struct why_lines *lines = &section->data.constraints->lines;
	assert_int_equal(lines->count, 2);
	assert_string_equal(lines->items[0], "Locations:");
	assert_non_null(strstr(lines->items[1], "Node node1 (score=-INFINITY"));
	section_unref(section);
}

/* The tool's own words are the error, in XML and on standard error. */
static void what_is_not_there(UNUSED void **state)
{
	struct error err;
	struct outcome outcome = { .transport = TRANSPORT_OK, .exit_status = 105 };
	assert_null(read_fixture(&why_collector, FOLDER "why-nobody.xml", 0, &outcome, &err));
	assert_non_null(strstr(err.text, "Resource 'nobody' not found"));
	snprintf(outcome.stderr_text, sizeof(outcome.stderr_text), "%s",
		 "crm_resource: Resource 'nobody' not found\n");
	assert_null(read_fixture(&constraints_collector, FOLDER "constraints-nobody.txt", 1,
				 &outcome, &err));
	assert_string_equal(err.text, "crm_resource: exit status 105: crm_resource: Resource "
				      "'nobody' not found");
}

static const struct score_row *row_of(const struct scores *scores, const char *resource)
{
	for (size_t i = 0; i < scores->row_count; i++) {
		if (strcmp(scores->rows[i].resource, resource) == 0)
			return &scores->rows[i];
	}
	fail_msg("no scores of %s", resource);
	return NULL;
}

static size_t node_of(const struct scores *scores, const char *node)
{
	for (size_t i = 0; i < scores->node_count; i++) {
		if (strcmp(scores->nodes[i], node) == 0)
			return i;
	}
	fail_msg("no scores on %s", node);
	return 0;
}

static int32_t score(const struct scores *scores, const char *resource, const char *node)
{
	return score_at(row_of(scores, resource), node_of(scores, node));
}

/* Of scores that are told again the last holds; both forms say the same. */
static void scores_of_both_forms(UNUSED void **state)
{
	const char *const names[] = { FOLDER "scores.xml", FOLDER "scores.txt" };
	for (int i = 0; i < 2; i++) {
		struct section *section = good(&scores_collector, names[i], i);
		const struct scores *scores = section->data.scores;
		assert_int_equal(scores->node_count, 3);
		assert_int_equal(score(scores, "batch", "node2"), -PCMK_INFINITY);
		assert_int_equal(score(scores, "database:0", "node2"), 11);
		assert_int_equal(score(scores, "database:1", "node2"), -PCMK_INFINITY);
		assert_int_equal(score(scores, "database:1", "node3"), 6);
		const struct score_row *row = row_of(scores, "database:0");
		assert_int_equal(score_promotion_at(row, node_of(scores, "node2")), 10);
		assert_int_equal(score_promotion_at(row, node_of(scores, "node1")), SCORE_NONE);
		assert_int_equal(score_at(row, 1000), SCORE_NONE);
		section_unref(section);
	}
}

/* Words of 1.1 and 2.0, and of a list with bullets. */
static void scores_of_older_versions(UNUSED void **state)
{
	struct error err;
	struct section *section = said(&scores_collector,
				       "\nCurrent cluster status:\nOnline: [ a b ]\n\n"
				       " vip\t(ocf::heartbeat:IPaddr2):\tStarted a\n\n"
				       "Allocation scores:\n"
				       "native_color: vip allocation score on a: 200\n"
				       "  * native_color: vip allocation score on b: -INFINITY\n"
				       "db:0 promotion score on a: +INFINITY\n"
				       "db:1 promotion score on none: 0\n"
				       "broken allocation score on\n"
				       "broken allocation score on b: many\n"
				       "\nTransition Summary:\n",
				       &err);
	const struct scores *scores = section->data.scores;
	assert_int_equal(scores->node_count, 2);
	assert_int_equal(scores->row_count, 2);
	assert_int_equal(score(scores, "vip", "a"), 200);
	assert_int_equal(score(scores, "vip", "b"), -PCMK_INFINITY);
	assert_int_equal(score_promotion_at(row_of(scores, "db:0"), 0), PCMK_INFINITY);
	section_unref(section);
}

/* A resource that was told of before the last node was keeps its scores. */
static void scores_of_many_nodes(UNUSED void **state)
{
	struct error err;
	struct bytes text = { 0 };
	bytes_append_string(&text, "Allocation scores:\n");
	for (int node = 0; node < 100; node++)
		bytes_printf(&text, "f: vip allocation score on n%d: %d\n", node, node);
	struct section *section = said(&scores_collector, text.data, &err);
	const struct scores *scores = section->data.scores;
	assert_int_equal(scores->node_count, 100);
	for (int node = 0; node < 100; node++)
		assert_int_equal(score_at(&scores->rows[0], (size_t)node), node);
	section_unref(section);
	bytes_done(&text);
}

/* Half a document is no answer, wherever it ends. */
static void cut_short(UNUSED void **state)
{
	const struct {
		const struct collector *collector;
		const char *name;
	} documents[] = {
		{ &why_collector, FOLDER "why-mail.xml" },
		{ &constraints_collector, FOLDER "constraints-web.xml" },
		{ &scores_collector, FOLDER "scores.xml" },
	};
	const struct outcome outcome = { .transport = TRANSPORT_OK };
	const struct source source = source_of(SOURCE_LOCAL, 0);
	for (size_t d = 0; d < ARRAY_SIZE(documents); d++) {
		struct bytes data = fixture_read(documents[d].name);
		size_t whole = data.len;
		while (data.data[whole - 1] == '\n')
			whole--;
		for (size_t len = 0; len < whole; len += d == 2 ? 37 : 1) {
			struct error err = { .text = "" };
			assert_null(pieces_parse(documents[d].collector, &source, data.data, len,
						 64, &outcome, &err));
			assert_string_not_equal(err.text, "");
		}
		bytes_done(&data);
	}
}

static void other_documents_are_refused(UNUSED void **state)
{
	static const char *const texts[] = {
		"<pacemaker-result><status code=\"0\" message=\"OK\"/></pacemaker-result>",
		"<html><body>",
		"good morning\n",
		"<!DOCTYPE x [<!ENTITY a \"b\">]><x>&a;</x>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct error err = { .text = "" };
		assert_null(said(&why_collector, texts[i], &err));
		assert_string_not_equal(err.text, "");
		assert_null(said(&scores_collector, texts[i], &err));
	}
}

static void words_of_request(const struct collector *collector, enum source_kind kind, int dialect,
			     const char *expected)
{
	struct error err;
	struct bytes words = { 0 };
	struct arena *arena = arena_new();
	struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
	const struct source source = source_of(kind, dialect);
	assert_int_equal(collector->request(&source, arena, requests, &err), 1);
	assert_int_equal(requests[0].kind, REQUEST_COMMAND);
	assert_int_equal(requests[0].effect, EFFECT_READ);
	for (size_t i = 0; requests[0].env != NULL && requests[0].env[i] != NULL; i++)
		bytes_printf(&words, "%s|", requests[0].env[i]);
	for (size_t i = 0; requests[0].argv[i] != NULL; i++)
		bytes_printf(&words, "%s%s", i > 0 ? "|" : "", requests[0].argv[i]);
	assert_string_equal(words.data, expected);
	bytes_done(&words);
	arena_free(arena);
}

#define IN_PRIVATE_FOLDER "sh|-c|" ASK_DIR_SCRIPT "CIB_shadow_dir=\"$d\" \"$@\"|holter|"

static void what_is_asked(UNUSED void **state)
{
	words_of_request(&why_collector, SOURCE_LOCAL, 0,
			 "crm_resource|--why|--resource=mail|--output-as=xml");
	words_of_request(&why_collector, SOURCE_LOCAL, 1, "crm_resource|--why|--resource=mail");
	words_of_request(&constraints_collector, SOURCE_CIB, 0,
			 "CIB_file=/tmp/cib.xml|CIB_shadow=|crm_resource|--constraints|"
			 "--resource=mail|--output-as=xml");
	/* crm_simulate writes a copy of the CIB, which goes into a private folder. */
	words_of_request(&scores_collector, SOURCE_LOCAL, 0,
			 IN_PRIVATE_FOLDER
			 "crm_simulate|--show-scores|--live-check|--output-as=xml");
	words_of_request(&scores_collector, SOURCE_CIB, 1,
			 "CIB_file=/tmp/cib.xml|CIB_shadow=|" IN_PRIVATE_FOLDER
			 "crm_simulate|--show-scores|--xml-file=/tmp/cib.xml");
}

static void who_cannot_be_asked(UNUSED void **state)
{
	static const struct collector *const all[] = { &why_collector, &constraints_collector,
						       &scores_collector, &log_collector,
						       &journal_collector };
	static const enum source_kind kinds[] = { SOURCE_FILE, SOURCE_EXEC };
	for (size_t i = 0; i < ARRAY_SIZE(all) * ARRAY_SIZE(kinds); i++) {
		struct error err = { .text = "" };
		struct arena *arena = arena_new();
		struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
		const struct source source = source_of(kinds[i % ARRAY_SIZE(kinds)], 0);
		assert_int_equal(
			all[i / ARRAY_SIZE(kinds)]->request(&source, arena, requests, &err), 0);
		assert_non_null(strstr(err.text, "cannot run"));
		arena_free(arena);
	}
}

static void an_older_tool_is_asked_for_text(UNUSED void **state)
{
	struct outcome outcome = { .transport = TRANSPORT_OK, .exit_status = 64 };
	struct source source = source_of(SOURCE_LOCAL, 0);
	snprintf(outcome.stderr_text, sizeof(outcome.stderr_text),
		 "crm_resource: unrecognized option '--output-as=xml'\n");
	assert_int_equal(why_collector.next_dialect(&source, &outcome, 1), 1);
	assert_int_equal(scores_collector.next_dialect(&source, &outcome, 1), 1);
	source.dialect = 1;
	assert_int_equal(why_collector.next_dialect(&source, &outcome, 1), -1);
	source.dialect = 0;
	outcome.exit_status = 105;
	assert_int_equal(why_collector.next_dialect(&source, &outcome, 1), -1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(why_of_each_state),
		cmocka_unit_test(why_names_what_was_checked),
		cmocka_unit_test(why_of_older_versions),
		cmocka_unit_test(constraints_in_xml),
		cmocka_unit_test(no_constraints),
		cmocka_unit_test(constraints_in_text_are_kept),
		cmocka_unit_test(what_is_not_there),
		cmocka_unit_test(scores_of_both_forms),
		cmocka_unit_test(scores_of_older_versions),
		cmocka_unit_test(scores_of_many_nodes),
		cmocka_unit_test(cut_short),
		cmocka_unit_test(other_documents_are_refused),
		cmocka_unit_test(what_is_asked),
		cmocka_unit_test(who_cannot_be_asked),
		cmocka_unit_test(an_older_tool_is_asked_for_text),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
