/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "support/fixture.h"
#include "support/pacemaker_read.h"
#include "support/test.h"

/* Asks for the words of a failure; `exit_status` and `stderr_text` are the command's. */
static void assert_fails_as(const struct source *source, const char *document, size_t len,
			    int exit_status, const char *stderr_text, const char *expected)
{
	struct error err = { "" };
	struct outcome outcome = { .exit_status = exit_status, .bytes = len };
	snprintf(outcome.stderr_text, sizeof(outcome.stderr_text), "%s", stderr_text);
	struct section *section =
		collector_parse(&pacemaker_collector, source, document, len, &outcome, &err);
	assert_null(section);
	assert_string_equal(err.text, expected);
}

static void assert_fails(const char *document, const char *expected)
{
	assert_fails_as(&pacemaker_local, document, strlen(document), 0, "", expected);
}

static void assert_fixture_fails(const char *name, int exit_status, const char *stderr_text,
				 const char *expected)
{
	struct bytes data = fixture_read(name);
	assert_fails_as(&pacemaker_local, data.data, data.len, exit_status, stderr_text, expected);
	bytes_done(&data);
}

static void nothing_at_all(void **state)
{
	assert_fails("", "crm_mon printed nothing");
	assert_fails(" \n\n", "crm_mon printed nothing");
	assert_fails_as(&pacemaker_file, "", 0, 0, "", "the file is empty");
	assert_fails_as(&pacemaker_local, "", 0, 127,
			"timeout: failed to run command 'crm_mon': No such file or directory\n",
			"crm_mon is not installed");
	assert_fails_as(
		&pacemaker_local, "", 0, 64, "crm_mon: unrecognized option '--x'\n",
		"crm_mon printed nothing; exit status 64: crm_mon: unrecognized option '--x'");
}

static void a_cluster_that_does_not_run(void **state)
{
	assert_fixture_fails("pacemaker/not-running.xml", 102, "",
			     "crm_mon reports: error: Could not connect to launcher: Connection "
			     "refused; crm_mon: Connection to cluster failed: Connection refused "
			     "(status 102, Not connected); exit status 102");
	assert_fixture_fails("pacemaker/by-hand/2.0.3-error.xml", 102, "",
			     "crm_mon reports: Error: cluster is not available on this node; "
			     "second <error> (status 102, Not connected); exit status 102");
	assert_fixture_fails("pacemaker/not-running.legacy.xml", 102,
			     "error: Could not connect to launcher: Connection refused\n",
			     "crm_mon returned XML without a status; exit status 102: error: Could "
			     "not connect to launcher: Connection refused");
	assert_fixture_fails("pacemaker/by-hand/disconnected.xml", 0, "",
			     "crm_mon is not connected to the cluster: Waiting for initial "
			     "connection (status 102, Not connected)");
}

static void a_good_exit_status_proves_nothing(void **state)
{
	assert_fixture_fails("pacemaker/not-valid.xml", 0, "",
			     "crm_mon reports: Could not connect to the CIB: Update does not "
			     "conform to the configured schema");
	assert_fixture_fails(
		"pacemaker/missing.xml", 0, "",
		"crm_mon reports: Could not connect to the CIB: No such device or address");
	assert_fixture_fails("pacemaker/not-valid.legacy.xml", 0,
			     "crm_mon: Could not connect to the CIB: Update does not conform\n",
			     "crm_mon returned XML without a status; stderr: crm_mon: Could not "
			     "connect to the CIB: Update does not conform");
}

static void text_in_place_of_xml(void **state)
{
	assert_fixture_fails("pacemaker/by-hand/2.0.2-not-running.txt", 102, "",
			     "crm_mon contains text instead of XML: Error: cluster is not "
			     "available on this node; exit status 102");
	assert_fixture_fails("pacemaker/by-hand/2.0.3-text-before.txt", 78, "",
			     "crm_mon contains text instead of XML: Upgrade failed: Update does "
			     "not conform to the configured schema; exit status 78");
	assert_fixture_fails("pacemaker/by-hand/simple-status.txt", 0, "",
			     "crm_mon contains text instead of XML: CLUSTER OK: 2 nodes online, 3 "
			     "resource instances configured");
	/* Escapes are not repeated. */
	assert_fails("\x1B[2J\x1B[1;1H",
		     "crm_mon contains text instead of XML: \xEF\xBF\xBD[2J\xEF\xBF\xBD[1;1H");
}

/* Who is in the group haclient may ask Pacemaker; a command of a person's own and a file have rights of their own. */
static void what_is_not_permitted_is_told_of_tools_of_the_cluster(void **state)
{
	static const char denied[] = "cat: status.xml: Permission denied\n";
	static const char *const argv[] = { "cat", "status.xml", NULL };
	struct source source = pacemaker_local;
	assert_fails_as(&source, "", 0, 1, denied,
			"crm_mon printed nothing; exit status 1: cat: status.xml: Permission "
			"denied (Pacemaker allows only root and the haclient group, subject to its "
			"ACLs; or use a rule from contrib/sudoers)");
	source.kind = SOURCE_EXEC;
	source.argv = argv;
	assert_fails_as(&source, "", 0, 1, denied,
			"the command printed nothing; exit status 1: cat: status.xml: Permission "
			"denied");
}

static void much_text_is_cut(void **state)
{
	const struct collector *c = &pacemaker_collector;
	struct error err = { "" };
	struct outcome outcome = { .bytes = 1 };
	void *parser = c->parse_begin(&pacemaker_local);
	char piece[4096];
	memset(piece, 'x', sizeof(piece));
	for (int i = 0; i < 1000; i++)
		assert_true(c->parse_feed(parser, piece, sizeof(piece), &err));
	assert_null(c->parse_end(parser, &outcome, 1, &err));
	assert_non_null(strstr(err.text, "text instead of XML: xxxxxxx"));
	assert_true(strlen(err.text) < 400);
}

static void another_document(void **state)
{
	assert_fails("<html><head/></html>",
		     "line 1: the root element is <html>, not <pacemaker-result> or <crm_mon>");
	assert_fails("\n<!-- c --><cib epoch='1'/>",
		     "line 1: this is a CIB, not the output of crm_mon: use "
		     "cib:PATH");
	assert_fails("<\xC2\x9B/>", "line 1: not well-formed XML: StartTag: invalid element name");
	assert_fails("<!DOCTYPE html>\n<html/>",
		     "line 1: a DOCTYPE is not accepted: Pacemaker writes none");
}

static void a_document_without_a_status(void **state)
{
	assert_fails("<crm_mon version='2.1.5'/>", "crm_mon returned XML without a status");
	assert_fails("<pacemaker-result><status code='0' message='OK'/></pacemaker-result>",
		     "crm_mon returned XML without a status");
	assert_fails("<pacemaker-result><status code='124' message='Timeout occurred'/>"
		     "</pacemaker-result>",
		     "crm_mon returned no status (status 124, Timeout occurred)");
	/* What crm_simulate prints has the same root, and its parts one level deeper. */
	assert_fails("<pacemaker-result request='crm_simulate'><cluster_status><nodes/>"
		     "</cluster_status></pacemaker-result>",
		     "crm_mon returned XML without a status");
}

static void a_document_cut_at_every_byte(void **state)
{
	struct bytes data = fixture_read("pacemaker/no-quorum.xml");
	size_t end = data.len - 1; /* the last newline may be missing */
	for (size_t len = 0; len < end; len++) {
		struct error err = { "" };
		assert_null(collector_parse(&pacemaker_collector, &pacemaker_local, data.data, len,
					    NULL, &err));
		bool is_cut = strstr(err.text, "the XML ends before its first element") != NULL ||
			      strstr(err.text, "the XML is truncated") != NULL;
		if (len == 0 ? strstr(err.text, "crm_mon printed nothing") == NULL : !is_cut)
			fail_msg("%zu bytes: %s", len, err.text);
		assert_true(strlen(err.text) > 0);
	}
	struct error err;
	struct section *section =
		collector_parse(&pacemaker_collector, &pacemaker_local, data.data, end, NULL, &err);
	assert_non_null(section);
	section_unref(section);
	bytes_done(&data);
}

static void bytes_changed_one_by_one_do_no_harm(void **state)
{
	static const char changes[] = { '\0', '<', '>', '"', '&', '\xFF', 'x', '-', '9' };
	struct bytes data = fixture_read("pacemaker/by-hand/3.0.2.xml");
	for (size_t at = 0; at < data.len; at++) {
		char was = data.data[at];
		data.data[at] = changes[at % sizeof(changes)];
		struct error err = { "" };
		struct section *section = collector_parse(&pacemaker_collector, &pacemaker_local,
							  data.data, data.len, NULL, &err);
		assert_true(section != NULL || strlen(err.text) > 0);
		section_unref(section);
		data.data[at] = was;
	}
	bytes_done(&data);
}

static void a_source_that_failed(void **state)
{
	static const struct {
		struct outcome outcome;
		const char *expected;
	} cases[] = {
		{ { .transport = TRANSPORT_TIMEOUT, .took_ms = 10000 },
		  "crm_mon: timed out after 10s" },
		{ { .transport = TRANSPORT_FAILED, .reason = "no program of that name on PATH" },
		  "crm_mon: no program of that name on PATH" },
		{ { .transport = TRANSPORT_TOO_LARGE, .reason = "more than 64 MiB" },
		  "crm_mon: size limit exceeded: more than 64 MiB" },
		{ { .exit_status = -1, .signal = 11 },
		  "crm_mon printed nothing; killed by signal 11" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { "" };
		assert_null(collector_parse(&pacemaker_collector, &pacemaker_local, "", 0,
					    &cases[i].outcome, &err));
		assert_string_equal(err.text, cases[i].expected);
	}
	/* What had come before the time was over is of no use. */
	struct bytes data = fixture_read("pacemaker/starting.xml");
	struct error err = { "" };
	assert_null(collector_parse(&pacemaker_collector, &pacemaker_local, data.data, data.len,
				    &cases[0].outcome, &err));
	assert_string_equal(err.text, cases[0].expected);
	bytes_done(&data);
}

static void a_reading_given_up_is_no_section(void **state)
{
	const struct collector *c = &pacemaker_collector;
	struct bytes data = fixture_read("pacemaker/starting.xml");
	struct error err = { "untouched" };
	void *parser = c->parse_begin(&pacemaker_local);
	assert_true(c->parse_feed(parser, data.data, data.len / 2, &err));
	assert_null(c->parse_end(parser, NULL, 0, &err));
	assert_string_equal(err.text, "untouched");
	/* Also where nobody asks for the reason. */
	assert_null(collector_parse(c, &pacemaker_local, "<a/>", 4, NULL, NULL));
	assert_null(collector_parse(c, &pacemaker_local, "", 0, NULL, NULL));
	bytes_done(&data);
}

static void a_status_with_a_bad_end_is_noted(void **state)
{
	const char *document =
		"<pacemaker-result><nodes/><status code='1' message='Error occurred'>"
		"<errors><error>something</error></errors></status></pacemaker-result>";
	struct outcome outcome = { .exit_status = 1, .stderr_text = "words\n" };
	struct error err;
	struct section *section = collector_parse(&pacemaker_collector, &pacemaker_local, document,
						  strlen(document), &outcome, &err);
	assert_non_null(section);
	assert_int_equal(section->note_count, 2);
	assert_string_equal(section->notes[0], "crm_mon also reports: something");
	assert_string_equal(section->notes[1], "exit status 1: words");
	section_unref(section);
}

/* A document that never ends: 200 MB of resources of one name take the memory of resources, but the parser
 * is asked to end at max_bytes, as the engine does. */
static void a_document_without_end(void **state)
{
	const struct collector *c = &pacemaker_collector;
	assert_true(c->max_bytes < (size_t)200 * 1024 * 1024);
	assert_true(c->max_bytes >= (size_t)32 * 1024 * 1024);
	struct error err = { "" };
	void *parser = c->parse_begin(&pacemaker_local);
	const char *begin = "<crm_mon><nodes/><status><errors>";
	assert_true(c->parse_feed(parser, begin, strlen(begin), &err));
	struct bytes piece = { 0 };
	while (piece.len < 65536)
		bytes_append_string(&piece, "<error>0123456789012345678901234567890</error>");
	size_t fed = 0;
	for (; fed < c->max_bytes; fed += piece.len)
		assert_true(c->parse_feed(parser, piece.data, piece.len, &err));
	struct outcome outcome = { .transport = TRANSPORT_TOO_LARGE,
				   .reason = "more than was asked for",
				   .bytes = fed };
	assert_null(c->parse_end(parser, &outcome, 1, &err));
	assert_non_null(strstr(err.text, "size limit exceeded"));
	bytes_done(&piece);
}

static void assert_request(const struct source *source, const struct request *r)
{
	assert_int_equal(r->effect, EFFECT_READ);
	assert_true(r->max_bytes >= pacemaker_collector.max_bytes);
	assert_int_equal(r->timeout_ms, pacemaker_collector.timeout_ms);
	assert_non_null(source);
}

static void what_is_asked_of_each_source(void **state)
{
	struct arena *arena = arena_new();
	const struct collector *c = &pacemaker_collector;
	struct error err;
	struct request r[COLLECTOR_REQUESTS_MAX] = { 0 };
	assert_int_equal(c->request(&pacemaker_local, arena, r, &err), 1);
	assert_request(&pacemaker_local, &r[0]);
	assert_int_equal(r[0].kind, REQUEST_COMMAND);
	assert_string_equal(r[0].argv[0], "crm_mon");
	assert_null(r[0].env);

	struct source cib = { .kind = SOURCE_CIB, .target = "/tmp/a b.xml" };
	memset(r, 0, sizeof(r));
	assert_int_equal(c->request(&cib, arena, r, &err), 1);
	assert_request(&cib, &r[0]);
	/* No tool is needed for it. */
	assert_int_equal(r[0].kind, REQUEST_FILE);
	assert_string_equal(r[0].target, "/tmp/a b.xml");

	struct source path = { .kind = SOURCE_FILE, .target = "-" };
	memset(r, 0, sizeof(r));
	assert_int_equal(c->request(&path, arena, r, &err), 1);
	assert_request(&path, &r[0]);
	assert_int_equal(r[0].kind, REQUEST_FILE);
	assert_string_equal(r[0].target, "-");

	const char *const argv[] = { "cat", "x", NULL };
	struct source exec = { .kind = SOURCE_EXEC, .argv = argv };
	memset(r, 0, sizeof(r));
	assert_int_equal(c->request(&exec, arena, r, &err), 1);
	assert_request(&exec, &r[0]);
	assert_ptr_equal(r[0].argv, argv);

	struct source off = { .kind = SOURCE_OFF };
	assert_int_equal(c->request(&off, arena, r, &err), 0);
	assert_string_equal(err.text, "cannot read Pacemaker from 'off'");
	arena_free(arena);
}

static bool asks_with(const struct request *r, const char *word)
{
	for (size_t i = 0; r->argv[i] != NULL; i++) {
		if (strcmp(r->argv[i], word) == 0)
			return true;
	}
	return false;
}

static void older_tools_are_asked_in_their_words(void **state)
{
	const struct collector *c = &pacemaker_collector;
	struct source source = pacemaker_local;
	struct error err;
	struct request r[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct outcome refused = { .exit_status = 64,
				   .stderr_text =
					   "crm_mon: unrecognized option '--output-as=xml'" };

	assert_int_equal(c->request(&source, NULL, r, &err), 1);
	assert_true(asks_with(&r[0], "--output-as=xml"));
	source.dialect = c->next_dialect(&source, &refused, 1);
	assert_int_equal(source.dialect, 1);
	assert_int_equal(c->request(&source, NULL, r, &err), 1);
	assert_true(asks_with(&r[0], "--as-xml"));
	assert_true(asks_with(&r[0], "--inactive"));
	assert_true(asks_with(&r[0], "--fence-history=3"));
	refused.exit_status = 1; /* as 1.1 does */
	source.dialect = c->next_dialect(&source, &refused, 1);
	assert_int_equal(source.dialect, 2);
	assert_int_equal(c->request(&source, NULL, r, &err), 1);
	assert_false(asks_with(&r[0], "--fence-history=3"));
	assert_true(asks_with(&r[0], "--tickets"));
	source.dialect = c->next_dialect(&source, &refused, 1);
	assert_int_equal(source.dialect, 3);
	assert_int_equal(c->request(&source, NULL, r, &err), 1);
	assert_false(asks_with(&r[0], "--tickets"));
	assert_true(asks_with(&r[0], "--inactive"));
	assert_int_equal(c->next_dialect(&source, &refused, 1), -1);
}

static void other_failures_are_no_matter_of_words(void **state)
{
	const struct collector *c = &pacemaker_collector;
	const char *option = "unknown option -- output-as";
	struct outcome o = { .exit_status = 102 };
	snprintf(o.stderr_text, sizeof(o.stderr_text), "%s", option);
	assert_int_equal(c->next_dialect(&pacemaker_local, &o, 1), -1);
	o.exit_status = 64;
	assert_int_equal(c->next_dialect(&pacemaker_local, &o, 1), 1);
	assert_int_equal(c->next_dialect(&pacemaker_file, &o, 1), -1);
	o.bytes = 10; /* it said something */
	assert_int_equal(c->next_dialect(&pacemaker_local, &o, 1), -1);
	o.bytes = 0;
	o.stderr_text[0] = '\0';
	assert_int_equal(c->next_dialect(&pacemaker_local, &o, 1), -1);
	snprintf(o.stderr_text, sizeof(o.stderr_text), "%s", option);
	o.transport = TRANSPORT_TIMEOUT;
	assert_int_equal(c->next_dialect(&pacemaker_local, &o, 1), -1);
}

static void crm_mon_is_used_if_the_helper_has_no_status(void **state)
{
	const struct collector *c = &pacemaker_collector;
	struct source source = pacemaker_local;
	struct error err;
	struct arena *arena = arena_new();
	struct request r[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct outcome ended = { .exit_status = 1 };
	source.helper = "/opt/helper";
	assert_false(c->has_single(&source));
	source.provides_status = true;
	assert_true(c->has_single(&source));
	source.dialect = COLLECTOR_SINGLE;
	assert_int_equal(c->request(&source, arena, r, &err), 1);
	assert_string_equal(r[0].argv[0], "/opt/helper");
	assert_true(asks_with(&r[0], "--once"));
	assert_int_equal(c->next_dialect(&source, &ended, 1), 0);
	ended.transport = TRANSPORT_TIMEOUT;
	assert_int_equal(c->next_dialect(&source, &ended, 1), -1);
	source.sudo = true;
	assert_false(c->has_single(&source));
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_at_all),
		cmocka_unit_test(a_cluster_that_does_not_run),
		cmocka_unit_test(a_good_exit_status_proves_nothing),
		cmocka_unit_test(text_in_place_of_xml),
		cmocka_unit_test(what_is_not_permitted_is_told_of_tools_of_the_cluster),
		cmocka_unit_test(much_text_is_cut),
		cmocka_unit_test(another_document),
		cmocka_unit_test(a_document_without_a_status),
		cmocka_unit_test(a_document_cut_at_every_byte),
		cmocka_unit_test(bytes_changed_one_by_one_do_no_harm),
		cmocka_unit_test(a_source_that_failed),
		cmocka_unit_test(a_reading_given_up_is_no_section),
		cmocka_unit_test(a_status_with_a_bad_end_is_noted),
		cmocka_unit_test(a_document_without_end),
		cmocka_unit_test(what_is_asked_of_each_source),
		cmocka_unit_test(older_tools_are_asked_in_their_words),
		cmocka_unit_test(other_failures_are_no_matter_of_words),
		cmocka_unit_test(crm_mon_is_used_if_the_helper_has_no_status),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
