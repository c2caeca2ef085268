/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Saved documents, before the parsers of XML. */

#include <string.h>

#include "base/attr.h"
#include "collectors/list.h"
#include "model/cib.h"
#include "support/pieces.h"
#include "support/test.h"

static const struct source cib_file = { .kind = SOURCE_CIB,
					.section = SECTION_CIB,
					.spec = "cib:x" };
static const struct source status_file = { .kind = SOURCE_FILE, .spec = "file:x" };
static const struct source live = { .kind = SOURCE_LOCAL, .section = SECTION_CIB, .spec = "local" };

#define CIB(epoch) \
	"<cib epoch=\"" epoch "\" admin_epoch=\"0\">\n <configuration>\n  <nodes/>\n" \
	" </configuration>\n</cib>"
#define STATUS(time) \
	"<pacemaker-result api-version=\"2.25\">\n <summary>\n  <last_update time=\"" time \
	"\"/>\n </summary>\n <nodes/>\n <resources/>\n <status code=\"0\" message=\"OK\"/>\n" \
	"</pacemaker-result>"

static struct section *read_pieces(const struct collector *collector, const struct source *source,
				   const char *text, size_t piece, struct error *err)
{
	return pieces_parse(collector, source, text, strlen(text), piece, NULL, err);
}

static void text_around_a_document_is_skipped(void **state)
{
	static const char *const texts[] = {
		CIB("7"),
		"\n\n" CIB("7") "\n\n",
		"root@north1:~# cibadmin --query\n" CIB("7") "\nroot@north1:~# ",
		"[ana@north1 ~]$ sudo cibadmin -Q\n[sudo] password for ana: \n" CIB(
			"7") "[ana@north1 ~]$ exit\n",
		"<?xml version=\"1.0\" encoding=\"UTF-16\"?>\n" CIB("7"),
		"```xml\n" CIB("7") "\n```\n",
		"> " CIB("7"),
		CIB("3") "\n" CIB("7"),
		CIB("3") CIB("7") "\n",
	};
	static const size_t pieces[] = { 1, 2, 3, 17, 4096 };
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		for (size_t p = 0; p < ARRAY_SIZE(pieces); p++) {
			struct error err = { "" };
			struct section *section =
				read_pieces(&cib_collector, &cib_file, texts[i], pieces[p], &err);
			if (section == NULL)
				fail_msg("%zu in pieces of %zu: %s", i, pieces[p], err.text);
			assert_int_equal(section->data.cib->epoch, 7);
			section_unref(section);
		}
	}
}

/* This is the output of a tool that holter runs itself. */
static void the_output_of_a_tool_must_be_a_single_document(void **state)
{
	struct error err = { "" };
	assert_null(read_pieces(&cib_collector, &live, "Warning\n" CIB("7"), 4096, &err));
	assert_null(read_pieces(&cib_collector, &live, CIB("7") "\n" CIB("8"), 4096, &err));
	assert_null(read_pieces(&cib_collector, &live, CIB("7") "\nx", 5, &err));
	struct section *section =
		read_pieces(&cib_collector, &live, CIB("7") "\n<!-- end -->\n", 4096, &err);
	assert_non_null(section);
	section_unref(section);
}

static void the_newest_of_several_readings_counts(void **state)
{
	static const char *const texts[] = {
		STATUS("2026-03-01 10:00:00Z") "\n" STATUS("2026-03-01 10:05:00Z") "\n",
		"$ crm_mon\n" STATUS("2026-03-01 10:05:00Z") "\n$ crm_mon\n" STATUS(
			"2026-03-01 10:00:00Z") "\n$",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct error err = { "" };
		struct section *section =
			read_pieces(&pacemaker_collector, &status_file, texts[i], 100, &err);
		if (section == NULL)
			fail_msg("%zu: %s", i, err.text);
		assert_int_equal(section->taken_wall_ms, INT64_C(1772359500000));
		assert_int_equal(section->note_count, 1);
		assert_string_equal(section->notes[0],
				    "2 samples found; using the newest, from 2026-03-01T10:05:00Z");
		section_unref(section);
	}
}

#define NODE(name, online) "<node name=\"" name "\" id=\"" name "\" online=\"" online "\"/>"
/* The status from one node of the pair: the DC, and whether each of the two is online. */
#define PAIR(time, dc, one, two) \
	"<pacemaker-result api-version=\"2.25\"><summary><last_update time=\"" time \
	"\"/><current_dc present=\"true\" name=\"" dc \
	"\" with_quorum=\"true\"/></summary><nodes>" NODE("one", one) \
		NODE("two", two) "</nodes><resources/><status code=\"0\" " \
				 "message=\"OK\"/></pacemaker-result>\n"
#define NAMED(cluster, node) \
	"<cib epoch=\"3\" admin_epoch=\"0\"><configuration><crm_config><cluster_property_set " \
	"id=\"o\"><nvpair id=\"n\" name=\"cluster-name\" value=\"" cluster \
	"\"/></cluster_property_set></crm_config><nodes><node id=\"1\" uname=\"" node \
	"\"/></nodes></configuration></cib>\n"

/* The newest of several readings is used only if all are from the same cluster and the same side of it. */
static void readings_of_two_clusters_are_refused(void **state)
{
	static const struct {
		const struct collector *collector;
		const char *text;
		const char *refused; /* NULL: it is read */
	} cases[] = {
		{ &pacemaker_collector,
		  PAIR("2026-03-01 10:00:00Z", "one", "true", "false")
			  PAIR("2026-03-01 10:00:02Z", "two", "true", "true"),
		  NULL },
		{ &pacemaker_collector,
		  PAIR("2026-03-01 10:00:00Z", "one", "true", "false")
			  PAIR("2026-03-01 10:00:02Z", "two", "false", "true"),
		  "two nodes that cannot see each other (DCs one and two)" },
		/* Another DC an hour later is no second side. */
		{ &pacemaker_collector,
		  PAIR("2026-03-01 10:00:00Z", "one", "true", "false")
			  PAIR("2026-03-01 11:00:00Z", "two", "false", "true"),
		  NULL },
		{ &cib_collector, NAMED("north", "one") NAMED("north", "one"), NULL },
		{ &cib_collector, NAMED("north", "one") NAMED("north", "two"),
		  "from two clusters" },
		{ &cib_collector, NAMED("north", "one") NAMED("south", "one"),
		  "from two clusters" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { "" };
		const struct source *source =
			cases[i].collector == &cib_collector ? &cib_file : &status_file;
		struct section *section =
			read_pieces(cases[i].collector, source, cases[i].text, 100, &err);
		if ((section == NULL) != (cases[i].refused != NULL) ||
		    (section == NULL && strstr(err.text, cases[i].refused) == NULL))
			fail_msg("%zu: %s", i, err.text);
		section_unref(section);
	}
}

static void a_document_that_is_cut_short_is_none(void **state)
{
	static const char text[] = "$ cibadmin -Q\n" CIB("3") "\n$ cibadmin -Q\n" CIB("7");
	struct error err;
	size_t end = strstr(text, "</cib>") + strlen("</cib>") - text;
	size_t next = strstr(text + end, "<cib") + strlen("<cib") - text;
	for (size_t len = 0; len < sizeof(text) - 1; len++) {
		struct section *section =
			collector_parse(&cib_collector, &cib_file, text, len, NULL, &err);
		if ((section != NULL) != (len >= end && len < next))
			fail_msg("%zu of %zu bytes", len, sizeof(text) - 1);
		section_unref(section);
	}
}

static void an_error_names_the_likely_kind_of_document(void **state)
{
	static const struct {
		const struct collector *collector;
		const struct source *source;
		const char *text;
		const char *words[2];
	} cases[] = {
		{ &pacemaker_collector,
		  &status_file,
		  "Cluster Summary:\n  * Stack: corosync\n",
		  { "crm_mon text output", "crm_mon --output-as=xml" } },
		{ &pacemaker_collector,
		  &status_file,
		  "Cluster name: north\nCluster Summary:\n",
		  { "pcs output", "crm_mon --output-as=xml" } },
		{ &pacemaker_collector,
		  &status_file,
		  "<!DOCTYPE html>\n<html><body/></html>\n",
		  { "an HTML page", "crm_mon --output-as=xml" } },
		{ &pacemaker_collector,
		  &status_file,
		  CIB("7"),
		  { "a CIB", "--pacemaker=cib:PATH" } },
		{ &cib_collector,
		  &cib_file,
		  STATUS("2026-03-01 10:00:00Z"),
		  { "crm_mon status output", "--pacemaker=file:PATH" } },
		{ &cib_collector,
		  &cib_file,
		  "<resources>\n  <primitive id=\"ip\"/>\n</resources>\n",
		  { "a CIB fragment", "cibadmin --query" } },
		{ &pacemaker_collector,
		  &status_file,
		  "<pacemaker-result api-version=\"2.25\" request=\"crm_simulate -L\">"
		  "<cluster_status/></pacemaker-result>\n",
		  { "crm_simulate output", "crm_mon --output-as=xml" } },
		{ &cib_collector,
		  &cib_file,
		  "Node List:\n  * Online: [ north1 ]\n",
		  { "crm_mon text output", "cibadmin --query" } },
		{ &cib_collector,
		  &cib_file,
		  "<cib epoch=\xe2\x80\x9c"
		  "7\xe2\x80\x9d>\n</cib>\n",
		  { "curly quotes", "line 1" } },
		{ &haproxy_collector, &status_file, "[{\"name\":\"shop\"}]\n", { "JSON", ";csv" } },
		{ &haproxy_collector,
		  &status_file,
		  "F.2.0.0.pxname.1:KNS:str:web\n",
		  { "show stat typed", "\"show stat\" on" } },
		{ &haproxy_collector,
		  &status_file,
		  "0.Name.1:POS:str:HAProxy\n1.Version.1:POS:str:2.8.5\n",
		  { "show info typed", "\"show stat\" on" } },
		{ &haproxy_collector,
		  &status_file,
		  "# table: shop, type: ip, size:5120, used:0\n",
		  { "show table", "\"show stat\" on" } },
		{ &corosync_collector,
		  &status_file,
		  "Mar 01 10:00:00 kim corosync[7]:  [QUORUM] Members[2]: 1 2\n",
		  { "a log", "holter events" } },
		{ &haproxy_collector,
		  &status_file,
		  "PK\x03\x04xl/workbook.xml",
		  { "a spreadsheet", "show stat" } },
		{ &corosync_collector,
		  &status_file,
		  "totem {\n  version: 2\n}\n",
		  { "a corosync configuration", "corosync-quorumtool -s" } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { "" };
		assert_null(read_pieces(cases[i].collector, cases[i].source, cases[i].text, 4096,
					&err));
		for (size_t w = 0; w < ARRAY_SIZE(cases[i].words); w++) {
			if (strstr(err.text, cases[i].words[w]) == NULL)
				fail_msg("'%s' is not in: %s", cases[i].words[w], err.text);
		}
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(text_around_a_document_is_skipped),
		cmocka_unit_test(the_output_of_a_tool_must_be_a_single_document),
		cmocka_unit_test(the_newest_of_several_readings_counts),
		cmocka_unit_test(readings_of_two_clusters_are_refused),
		cmocka_unit_test(a_document_that_is_cut_short_is_none),
		cmocka_unit_test(an_error_names_the_likely_kind_of_document),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
