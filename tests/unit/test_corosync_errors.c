/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/corosync.h"
#include "model/tri.h"
#include "support/corosync_dump.h"
#include "support/fixture.h"
#include "support/fixture_pieces.h"
#include "support/test.h"

static const struct source file = { .kind = SOURCE_FILE, .spec = "file:x", .target = "x" };
static const struct source tools = { .kind = SOURCE_LOCAL, .spec = "local" };

/* Reads what the two tools said as the engine would: their output, one after the other, and outcomes. */
static struct section *read_tools(const char *text, int quorum_status, const char *quorum_stderr,
				  int cfg_status, struct error *err)
{
	struct outcome outcomes[2] = { { .exit_status = quorum_status },
				       { .exit_status = cfg_status } };
	snprintf(outcomes[0].stderr_text, sizeof(outcomes[0].stderr_text), "%s", quorum_stderr);
	void *parser = corosync_collector.parse_begin(&tools);
	assert_true(corosync_collector.parse_feed(parser, text, strlen(text), err));
	return corosync_collector.parse_end(parser, outcomes, 2, err);
}

static void assert_file_fails(const char *text, const char *words)
{
	struct error err = { "" };
	assert_null(collector_parse(&corosync_collector, &file, text, strlen(text), NULL, &err));
	if (strstr(err.text, words) == NULL)
		fail_msg("\"%s\" does not hold \"%s\"", err.text, words);
}

static void what_is_nothing_of_corosync(void **state)
{
	assert_file_fails("", "empty response");
	assert_file_fails("\n \n", "empty response");
	assert_file_fails("hello\nworld\n", "\"hello\"");
	assert_file_fails("\n\x1b[2J\x07x\n", "\"\xEF\xBF\xBDx\"");
	assert_file_fails("Cannot initialize CMAP service\n",
			  "corosync is not running, or this user");
	assert_file_fails("Could not initialize corosync configuration API error 2\n",
			  "corosync is not running, or this user");
	assert_file_fails("Could not initialize corosync configuration API error 11\n",
			  "corosync denied access to this user");
}

static void not_running_is_said_in_words(void **state)
{
	struct error err = { "" };
	assert_null(read_tools("", 1, "Cannot initialize CMAP service\n", 1, &err));
	assert_string_equal(err.text, "corosync is not running, or this user cannot connect to it "
				      "(Cannot initialize CMAP service)");
	assert_null(read_tools("", 1, "Something else\n", 1, &err));
	assert_string_equal(err.text, "corosync-quorumtool: Something else");
	assert_null(read_tools("", 3, "", 1, &err));
	assert_non_null(strstr(err.text, "corosync-quorumtool: exit status 3"));
	/* cfgtool's words alone are no reading of a local corosync. */
	assert_null(read_tools("Local node ID 1, transport knet\n", 1, "odd\n", 0, &err));
}

static void a_lost_quorum_exits_with_2_and_is_valid(void **state)
{
	struct error err = { "" };
	struct bytes data = fixture_read("corosync/no-quorum.txt");
	struct section *section = read_tools(data.data, 2, "", 0, &err);
	assert_non_null(section);
	assert_int_equal(section->data.corosync->quorate, TRI_FALSE);
	assert_int_equal(section->note_count, 0);
	section_unref(section);
	/* Quorum without links is a reading, and says so. A faulty ring is exit status 1. */
	section = read_tools(data.data, 2, "", 1, &err);
	assert_int_equal(section->note_count, 0);
	section_unref(section);
	section = read_tools(data.data, 2, "", 127, &err);
	assert_int_equal(section->note_count, 1);
	assert_string_equal(section->notes[0], "links_not_read: exit status 127");
	section_unref(section);
	bytes_done(&data);
}

#define QUORUM \
	"Quorum information\n------------------\nQuorum provider:  corosync_votequorum\n" \
	"Nodes:            1\nQuorate:          Yes\n\nMembership information\n" \
	"----------------------\n    Nodeid      Votes Name\n         7          1 ctl7 (local)\n"

static void assert_no_links(struct section *section, const char *note)
{
	assert_non_null(section);
	assert_int_equal(section->data.corosync->node_count, 1);
	assert_int_not_equal(section->data.corosync->links_known, TRI_TRUE);
	assert_int_equal(section->note_count, note == NULL ? 0 : 1);
	if (note != NULL)
		assert_string_equal(section->notes[0], note);
	section_unref(section);
}

static void links_that_could_not_be_read_are_missed(void **state)
{
	static const char refused[] =
		QUORUM "Could not initialize corosync configuration API error 11\n";
	static const char halfway[] = QUORUM "Printing ring status.\nLocal node ID 7\n"
					     "Could not get the ring status, the error is: 6\n";
	struct error err = { "" };
	assert_no_links(read_tools(refused, 0, "", 1, &err),
			"links_not_read: Could not initialize corosync configuration API error 11");
	assert_no_links(read_tools(halfway, 0, "", 0, &err),
			"links_not_read: Could not get the ring status, the error is: 6");
	/* A status that says "a ring is faulty" where rings are told. */
	assert_no_links(read_tools(QUORUM, 0, "", 1, &err), "links_not_read: exit status 1");
	assert_no_links(read_tools(QUORUM, 0, "", 0, &err),
			"links_not_read: corosync-cfgtool reported none");
	assert_no_links(
		collector_parse(&corosync_collector, &file, refused, strlen(refused), NULL, &err),
		"links_not_read: Could not initialize corosync configuration API error 11");
	assert_no_links(
		collector_parse(&corosync_collector, &file, QUORUM, strlen(QUORUM), NULL, &err),
		NULL);
}

static void no_provider_is_told_by_standard_error(void **state)
{
	struct error err = { "" };
	struct section *section = read_tools("Local node ID 1, transport knet\n", 1,
					     "Unable to start votequorum status tracking: "
					     "CS_ERR_BAD_HANDLE\n",
					     0, &err);
	assert_non_null(section);
	assert_string_equal(section->notes[0], "no_quorum_provider");
	section_unref(section);
}

static void a_record_cut_short_at_any_byte_fails(void **state)
{
	struct bytes data = fixture_read("corosync/qdevice.record");
	struct error err;
	for (size_t len = 0; len < data.len - 1; len++)
		assert_null(
			collector_parse(&corosync_collector, &file, data.data, len, NULL, &err));
	struct section *section =
		collector_parse(&corosync_collector, &file, data.data, data.len, NULL, &err);
	assert_non_null(section);
	section_unref(section);
	bytes_done(&data);
}

/* Up to the last member's row; a cut inside its name cannot be seen. */
static void tools_cut_short_fail(void **state)
{
	struct bytes data = fixture_read("corosync/qdevice.txt");
	struct error err;
	size_t last_row = (size_t)(strstr(data.data, "node2") - data.data);
	for (size_t len = 0; len < last_row - 30; len++) {
		if (collector_parse(&corosync_collector, &file, data.data, len, NULL, &err) != NULL)
			fail_msg("accepted %zu bytes", len);
	}
	for (size_t len = last_row; len <= data.len; len++)
		section_unref(
			collector_parse(&corosync_collector, &file, data.data, len, NULL, &err));
	bytes_done(&data);
}

static void byte_by_byte_equals_whole(void **state)
{
	assert_true(fixture_pieces(&corosync_collector, &file, "corosync", corosync_dump) >= 35);
}

static void records_of_other_builds(void **state)
{
	struct error err = { "" };
	static const char future[] =
		"holter-corosync 1\nweather fine today\nlocal 7\nnode 7 1 1 1 a b\nend\n";
	struct section *section =
		collector_parse(&corosync_collector, &file, future, sizeof(future) - 1, NULL, &err);
	assert_non_null(section);
	assert_string_equal(section->data.corosync->nodes[0].name, "a b");
	assert_int_equal(section->data.corosync->nodes[0].local, TRI_TRUE);
	assert_int_equal(section->data.corosync->expected_votes, -1);
	section_unref(section);
	assert_file_fails("holter-corosync 2\nend\n", "version 2");
	assert_file_fails("holter-corosync x\nend\n", "no version");
	assert_file_fails("holter-corosync 1\nerror it is away\nend\n", "it is away");
	assert_file_fails("holter-corosync 1\nlocal 1\n", "truncated");
}

static void hostile_records(void **state)
{
	struct bytes text = { 0 };
	struct error err = { "" };
	bytes_append_string(&text,
			    "holter-corosync 1\nquorate 7\nlocal 99999999999\nvotes 1 x -5\n"
			    "qdevice\nnode 0 1 1 1 zero\nnode -1 1 1 1 minus\nnode\nlink\n"
			    "link 5 99999999999 1 1 1 1 a\nlink 5 -1 1 1 1 1 b\naddress 5\n");
	for (int i = 1; i <= 5000; i++)
		bytes_printf(&text, "node %d 1 1 1 n\n", i);
	for (int i = 0; i < 5000; i++)
		bytes_printf(&text, "link 3 %d 1 1 1 1 a\naddress 3 a%d\nflag f%d\n", i, i, i);
	bytes_append_string(&text, "end\n");
	struct section *section =
		collector_parse(&corosync_collector, &file, text.data, text.len, NULL, &err);
	assert_non_null(section);
	const struct corosync *c = section->data.corosync;
	assert_int_equal(c->quorate, TRI_UNKNOWN);
	assert_int_equal(c->local_id, -1);
	assert_int_equal(c->expected_votes, 1);
	assert_int_equal(c->highest_expected, -1);
	assert_int_equal(c->total_votes, -1);
	assert_int_equal(c->qdevice->votes, -1);
	assert_int_equal(c->node_count, 1024);
	assert_int_equal(c->nodes[0].id, 1);
	assert_int_equal(c->nodes[2].link_count, 64);
	assert_int_equal(c->nodes[2].address_count, 64);
	assert_int_equal(c->flag_count, 32);
	section_unref(section);
	bytes_done(&text);
}

static void hostile_text(void **state)
{
	static const char text[] =
		"Local node ID 0\nLINK ID 99999999999999\nLINK ID -1\nLINK ID 3\n\tstatus\t= n99\n"
		"Local node ID 5, transport \nLINK ID 2\n\taddr\t=\n\tstatus\t= \n\t\tnodeid:\n"
		"\t\tnodeid: x: connected\n\t\tnodeid: 6:\n\t\tnodeid: 99999999999: connected\n"
		"nodeid: 7 reachable\n LINK: x\n LINK: 1 (\n LINK: 2 )(\n LINK: 3 (->) enabled\n"
		"Membership information\n    Nodeid      Votes    Qdevice Name\n 9 1\n 0x\n "
		"0xfffffffff 1 NR a\n"
		" 0\n 0 x Qdevice (votes \n 0 1 Qdevice (votes x)\n 10 -1 NR  (local)\n 11 1 NR "
		"b\0c\x1b[2J\n"
		"Quorum: x\nFlags:\nQuorate: Maybe\n";
	struct error err = { "" };
	struct section *section =
		collector_parse(&corosync_collector, &file, text, sizeof(text) - 1, NULL, &err);
	assert_non_null(section);
	const struct corosync *c = section->data.corosync;
	assert_int_equal(c->quorate, TRI_UNKNOWN);
	assert_int_equal(c->quorum, -1);
	for (size_t i = 0; i < c->node_count; i++) {
		assert_in_range(c->nodes[i].id, 1, UINT32_MAX);
		if (c->nodes[i].id == 11)
			assert_string_equal(c->nodes[i].name, "b\x1a"
							      "c");
		if (c->nodes[i].id == 10)
			assert_int_equal(c->nodes[i].votes, -1);
	}
	section_unref(section);
}

#define WORDS_OF(date, id, quorate, total) \
	"Quorum information\n------------------\nDate:             " date \
	"\nQuorum provider:  corosync_votequorum\nNodes:            1\nNode ID:          " id \
	"\nRing ID:          1.15\nQuorate:          " quorate \
	"\n\nVotequorum information\n----------------------\nExpected votes:   3\n" \
	"Highest expected: 3\nTotal votes:      " total \
	"\nQuorum:           2  \nFlags:            " \
	"\n\nMembership information\n----------------------\n    Nodeid      Votes Name\n" \
	"         " id "          1 north" id " (local)\n"

static void assert_quorate(const char *text, int8_t quorate, size_t notes)
{
	struct error err = { "" };
	struct section *section =
		collector_parse(&corosync_collector, &file, text, strlen(text), NULL, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	assert_int_equal(section->data.corosync->quorate, quorate);
	assert_int_equal(section->note_count, notes);
	section_unref(section);
}

static void the_newest_of_several_quorum_statuses_counts(void **state)
{
#define OLD WORDS_OF("Sun Mar  1 10:00:00 2026", "1", "Yes", "2")
#define NEW WORDS_OF("Sun Mar  1 10:05:00 2026", "1", "No", "1")
	assert_quorate(OLD, TRI_TRUE, 0);
	assert_quorate(OLD "\n" NEW, TRI_FALSE, 1);
	assert_quorate(NEW OLD "$ ", TRI_FALSE, 1);
	assert_quorate("Local node ID 1, transport knet\n" NEW, TRI_FALSE, 0);
	assert_file_fails(OLD WORDS_OF("Sun Mar  1 10:00:00 2026", "2", "No", "1"),
			  "output from two nodes (1 and 2)");
	/* The newest is cut short. */
	assert_file_fails(OLD "\nQuorum information\nDate: Sun Mar  1 10:05:00 2026\nQuorum "
			      "provider:  corosync_votequorum\n",
			  "truncated");
}

static void empty_lines_between_all_lines(void **state)
{
	static const char *const ends[] = { " \n\n", "\n\n\n", "\r\n \r\n\r\n" };
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		struct bytes text = { 0 };
		for (const char *s = NEW; *s != '\0'; s++)
			bytes_append_string(&text, *s == '\n' ? ends[i] : (char[]){ *s, '\0' });
		assert_quorate(text.data, TRI_FALSE, 0);
		bytes_done(&text);
	}
}

static void requests(void **state)
{
	struct arena *arena = arena_new();
	struct error err = { "" };
	struct request r[COLLECTOR_REQUESTS_MAX] = { 0 };
	assert_int_equal(corosync_collector.request(&tools, arena, r, &err), 2);
	assert_int_equal(r[0].kind, REQUEST_COMMAND);
	/* Each runs behind the test of whether corosync would refuse this user. */
	assert_non_null(strstr(r[0].argv[2], "uidgid"));
	assert_string_equal(r[0].argv[4], "corosync-quorumtool");
	assert_string_equal(r[1].argv[2], r[0].argv[2]);
	assert_string_equal(r[1].argv[4], "corosync-cfgtool");
	assert_int_equal(r[1].effect, EFFECT_READ);

	struct request stream[COLLECTOR_REQUESTS_MAX] = { 0 };
	const struct source helper = { .kind = SOURCE_LOCAL, .helper = "/usr/libexec/x" };
	assert_int_equal(corosync_collector.request(&helper, arena, stream, &err), 1);
	assert_int_equal(stream[0].kind, REQUEST_STREAM);
	assert_string_equal(stream[0].argv[0], "/usr/libexec/x");
	assert_null(stream[0].argv[1]);

	struct request other[COLLECTOR_REQUESTS_MAX] = { 0 };
	assert_int_equal(corosync_collector.request(&file, arena, other, &err), 1);
	assert_int_equal(other[0].kind, REQUEST_FILE);
	const struct source odd = { .kind = SOURCE_UNIX, .spec = "unix:x" };
	assert_int_equal(corosync_collector.request(&odd, arena, other, &err), 0);
	assert_non_null(strstr(err.text, "unix:x"));
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_nothing_of_corosync),
		cmocka_unit_test(not_running_is_said_in_words),
		cmocka_unit_test(a_lost_quorum_exits_with_2_and_is_valid),
		cmocka_unit_test(links_that_could_not_be_read_are_missed),
		cmocka_unit_test(no_provider_is_told_by_standard_error),
		cmocka_unit_test(a_record_cut_short_at_any_byte_fails),
		cmocka_unit_test(tools_cut_short_fail),
		cmocka_unit_test(byte_by_byte_equals_whole),
		cmocka_unit_test(records_of_other_builds),
		cmocka_unit_test(hostile_records),
		cmocka_unit_test(hostile_text),
		cmocka_unit_test(the_newest_of_several_quorum_statuses_counts),
		cmocka_unit_test(empty_lines_between_all_lines),
		cmocka_unit_test(requests),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
