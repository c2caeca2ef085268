/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The status that holter computes from a CIB. tests/oracles/compare_status.py compares it with crm_mon; here are the cases that it
 * cannot show: other versions than the installed one, the document's own time, and unknown values. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/xml/edit.h"
#include "base/xml/node.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cib.h"
#include "model/cib_rule.h"
#include "model/pacemaker.h"
#include "model/simulated.h"
#include "model/tri.h"
#include "parsers/cib_document/histories.h"
#include "parsers/cib_status/cib_status.h"
#include "parsers/cib_status/print.h"
#include "support/fixture.h"
#include "support/pacemaker_dump.h"
#include "support/pacemaker_read.h"
#include "support/test.h"

/* The time of all documents here: 2026-11-24 20:00:00 UTC. */
#define NOW_S 1795550400

#define ROOT(attributes) \
	"<cib epoch='1' num_updates='1' admin_epoch='0' have-quorum='1' dc-uuid='1' " attributes ">"
#define OPTION(name, value) "<nvpair id='o-" name "' name='" name "' value='" value "'/>"
#define CONFIGURATION(options, resources) \
	"<configuration><crm_config><cluster_property_set id='cib-bootstrap-options'>" options \
	"</cluster_property_set></crm_config><nodes><node id='1' uname='ctl1'/>" \
	"<node id='2' uname='ctl2'/></nodes><resources>" resources \
	"</resources><constraints/></configuration>"
#define STATE(id, name, said, operations) \
	"<node_state id='" id "' uname='" name "' " said \
	" join='member' expected='member'><lrm id='" id "'><lrm_resources>" operations \
	"</lrm_resources></lrm></node_state>"
#define OLD_WORDS "in_ccm='true' crmd='online'"
#define ADDRESS   "<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'/>"
#define STARTED \
	"<lrm_resource id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<lrm_rsc_op id='vip_last_0' operation_key='vip_start_0' operation='start' call-id='5' " \
	"rc-code='0' op-status='0' interval='0' last-rc-change='1795550000' " \
	"transition-key='3:1:0:a' transition-magic='0:0;3:1:0:a'/></lrm_resource>"

struct typed_answer {
	struct arena *arena;
	const struct pacemaker *model;
	struct cib_status_verdict verdict;
	struct error err;
};

/* Reads a document in pieces of `piece` bytes; 0: whole. */
static struct typed_answer read_pieces(const char *document, size_t len, size_t piece,
				       int64_t now_ms)
{
	struct typed_answer a = { .arena = arena_new() };
	struct cib_status *status = cib_status_new();
	bool good = true;
	piece = piece == 0 ? len : piece;
	for (size_t at = 0; good && at < len; at += piece)
		good = cib_status_feed(status, document + at, len - at < piece ? len - at : piece,
				       &a.err);
	if (good)
		a.model = cib_status_end(status, now_ms, a.arena, &a.verdict, &a.err);
	cib_status_free(status);
	return a;
}

static struct typed_answer read_document(const char *document)
{
	struct typed_answer a = read_pieces(document, strlen(document), 0, CLOCK_UNKNOWN);
	if (a.model == NULL)
		fail_msg("%s", a.err.text);
	return a;
}

static void the_presence_of_a_node_may_have_a_time(void **state)
{
	static const char *const words[] = {
		ROOT("crm_feature_set='3.19.0'") CONFIGURATION("", "") "<status>" STATE(
			"1", "ctl1", "in_ccm='1795540000' crmd='1795540001'", "")
			STATE("2", "ctl2", "in_ccm='0' crmd='0'", "") "</status></cib>",
		ROOT("crm_feature_set='3.16.1'")
			CONFIGURATION("", "") "<status>" STATE("1", "ctl1", OLD_WORDS, "") STATE(
				"2", "ctl2", "in_ccm='false' crmd='offline'", "") "</status></cib>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		struct typed_answer a = read_document(words[i]);
		assert_int_equal(a.model->node_count, 2);
		assert_int_equal(a.model->nodes[0].online, TRI_TRUE);
		assert_int_equal(a.model->nodes[0].unclean, TRI_FALSE);
		assert_int_equal(a.model->nodes[0].dc, TRI_TRUE);
		assert_int_equal(a.model->nodes[1].online, TRI_FALSE);
		assert_int_equal(a.model->nodes[1].unclean, TRI_TRUE);
		assert_int_equal(a.verdict.doubtful, 0);
		arena_free(a.arena);
	}
}

/* Pacemaker's fail counts have the name of the resource in theirs, and that can look like the name of a secret. */
static void a_resource_with_the_name_of_a_secret_has_its_failures(void **state)
{
	static const char document[] =
		"<cib crm_feature_set='3.16.1'><configuration><crm_config/><nodes>"
		"<node id='1' uname='ctl1'/></nodes><resources>"
		"<primitive id='login' class='ocf' provider='heartbeat' type='Dummy'/></resources>"
		"<constraints/></configuration><status>"
		"<node_state id='1' uname='ctl1' in_ccm='true' crmd='online' join='member' "
		"expected='member'><transient_attributes id='1'><instance_attributes id='s'>"
		"<nvpair id='s-1' name='fail-count-login#monitor_10000' value='4'/>"
		"</instance_attributes></transient_attributes><lrm id='1'><lrm_resources>"
		"<lrm_resource id='login' class='ocf' provider='heartbeat' type='Dummy'>"
		"<lrm_rsc_op id='login_last_0' operation_key='login_start_0' operation='start' "
		"call-id='5' rc-code='0' op-status='0' interval='0' transition-key='3:1:0:a' "
		"transition-magic='0:0;3:1:0:a'/></lrm_resource></lrm_resources></lrm></node_state>"
		"</status></cib>";
	struct typed_answer a = read_document(document);
	assert_int_equal(a.model->history_count, 1);
	assert_string_equal(a.model->history[0].resource, "login");
	assert_int_equal(a.model->history[0].fail_count, 4);
	arena_free(a.arena);
}

/* Whether a start has failed by a status that is `age_s` seconds younger than the failure. The failure-timeout is a
 * minute. */
static int8_t has_failed_after(int64_t age_s)
{
	struct bytes text = { 0 };
	bytes_printf(&text,
		     "<cib have-quorum='1' crm_feature_set='3.17.4' "
		     "execution-date='%lld'>" CONFIGURATION(
			     OPTION("stonith-enabled", "false"),
			     "<primitive id='vip' class='ocf' "
			     "provider='heartbeat' type='IPaddr2'>"
			     "<meta_attributes id='m'><nvpair "
			     "id='t' name='failure-timeout' "
			     "value='60s'/></meta_attributes></"
			     "primitive>") "<status>" STATE("1", "ctl1", OLD_WORDS,
							    "<lrm_"
							    "resourc"
							    "e "
							    "id='"
							    "vip' "
							    "class='"
							    "ocf' "
							    "provide"
							    "r='"
							    "heartbe"
							    "at' "
							    "type='"
							    "IPaddr2"
							    "'><lrm_"
							    "rsc_op "
							    "id='"
							    "vip_"
							    "last_0'"
							    " "
							    "operati"
							    "on_key="
							    "'vip_"
							    "start_"
							    "0' "
							    "operati"
							    "on='"
							    "start' "
							    "call-"
							    "id='5' "
							    "rc-"
							    "code='"
							    "1' "
							    "op-"
							    "status="
							    "'0' "
							    "interva"
							    "l='0' "
							    "last-"
							    "rc-"
							    "change="
							    "'179555"
							    "0000' "
							    "transit"
							    "ion-"
							    "key='3:"
							    "1:0:a'/"
							    ">"
							    "</"
							    "lrm_"
							    "resourc"
							    "e>") "<"
								  "/"
								  "s"
								  "t"
								  "a"
								  "t"
								  "u"
								  "s"
								  ">"
								  "<"
								  "/"
								  "c"
								  "i"
								  "b"
								  ">",
		     (long long)1795550000 + (long long)age_s);
	struct typed_answer a = read_document(text.data);
	int8_t failed = a.model->resources[0].failed;
	arena_free(a.arena);
	bytes_done(&text);
	return failed;
}

static void a_failure_expires_by_the_time_of_the_document(void **state)
{
	assert_int_equal(has_failed_after(30), TRI_TRUE);
	assert_int_equal(has_failed_after(60), TRI_FALSE);
}

static void a_document_without_a_time_is_as_old_as_its_latest(void **state)
{
	struct typed_answer a =
		read_document(ROOT("cib-last-written='Tue Nov 24 19:50:00 2026'")
				      CONFIGURATION("", ADDRESS) "<status>" STATE(
					      "1", "ctl1", OLD_WORDS, STARTED) "</status></cib>");
	assert_int_equal(a.verdict.now_ms, INT64_C(1795550000000));
	assert_int_equal(a.model->resources[0].role, PCMK_ROLE_STARTED);
	assert_string_equal(a.model->resources[0].nodes[0], "ctl1");
	arena_free(a.arena);
}

/* A later schema may have other rules, and a rule with a calendar needs the time zone of the cluster. */
static void unknown_rules_leave_states_unknown(void **state)
{
	static const char *const documents[] = {
		ROOT("validate-with='pacemaker-5.0'") CONFIGURATION("", ADDRESS) "<status>" STATE(
			"1", "ctl1", OLD_WORDS, STARTED) "</status></cib>",
		ROOT("") CONFIGURATION(
			"<rule id='r' score='0'><date_expression id='d' "
			"operation='date_spec'><date_spec id='s' hours='9-16'/>"
			"</date_expression></rule>" OPTION("maintenance-mode", "true"),
			ADDRESS) "<status>" STATE("1", "ctl1", OLD_WORDS,
						  STARTED) "</status></cib>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(documents); i++) {
		struct typed_answer a = read_document(documents[i]);
		assert_int_equal(a.verdict.doubtful, 3);
		assert_int_equal(a.verdict.is_unknown_schema, i == 0);
		assert_int_equal(a.model->nodes[0].online, TRI_UNKNOWN);
		assert_int_equal(a.model->nodes[0].unclean, TRI_UNKNOWN);
		assert_int_equal(a.model->resources[0].role, PCMK_ROLE_UNKNOWN);
		assert_int_equal(a.model->resources[0].managed, TRI_UNKNOWN);
		assert_int_equal(a.model->resources[0].nodes_running_on, -1);
		arena_free(a.arena);
	}
	/* The same rule for an option that changes no state. */
	struct typed_answer a = read_document(ROOT("") CONFIGURATION(
		"<rule id='r' score='0'><date_expression id='d' "
		"operation='date_spec'><date_spec id='s' hours='9-16'/>"
		"</date_expression></rule>" OPTION("batch-limit", "5"),
		ADDRESS) "<status>" STATE("1", "ctl1", OLD_WORDS, STARTED) "</status></cib>");
	assert_int_equal(a.verdict.doubtful, 0);
	arena_free(a.arena);
}

/* A mistyped number must not fill the memory, and all that depends on it is unknown. */
static void numbers_without_measure_are_not_followed(void **state)
{
	struct typed_answer a = read_document(ROOT("") CONFIGURATION(
		"", "<clone id='c'><meta_attributes id='m'>"
		    "<nvpair id='n' name='clone-max' value='2000000000'/>"
		    "</meta_attributes>" ADDRESS "</clone>"
		    "<bundle id='b'><podman image='i' replicas='2000000000'/>"
		    "</bundle>") "<status/></cib>");
	assert_true(a.model->resource_count < 500000);
	assert_int_equal(a.model->nodes[0].online, TRI_UNKNOWN);
	arena_free(a.arena);
}

static void references_that_lead_in_circles_end(void **state)
{
	struct typed_answer a = read_document(ROOT("") CONFIGURATION(
		"<rule id='r'><rule id-ref='r'/><rule id-ref='r'/></rule>" OPTION(
			"maintenance-mode", "true"),
		"") "<status/></cib>");
	assert_int_equal(a.model->nodes[0].online, TRI_UNKNOWN);
	arena_free(a.arena);
}

static void documents_that_are_none(void **state)
{
	static const struct {
		const char *document;
		const char *error;
	} cases[] = {
		{ "<html/>", "line 1: the root element is <html>, not <cib>" },
		{ "<pacemaker-result/>", "line 1: this is the output of crm_mon, not a CIB: use "
					 "file:PATH" },
		{ "<cib><status>", "line 1: the XML is truncated" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *document = cases[i].document;
		struct typed_answer a = read_pieces(document, strlen(document), 0, CLOCK_UNKNOWN);
		assert_null(a.model);
		assert_string_equal(a.err.text, cases[i].error);
		arena_free(a.arena);
	}
	/* All parts may be missing. */
	struct typed_answer a = read_document("<cib><status/></cib>");
	assert_int_equal(a.model->node_count, 0);
	assert_int_equal(a.model->resource_count, 0);
	arena_free(a.arena);
	/* Pacemaker's own file has no status: the state of its nodes is unknown. */
	a = read_document("<cib><configuration><nodes><node id='1' uname='n1'/></nodes>"
			  "</configuration></cib>");
	assert_true(a.verdict.has_no_status);
	assert_int_equal(a.model->nodes[0].online, TRI_UNKNOWN);
	assert_int_equal(a.model->nodes[0].unclean, TRI_UNKNOWN);
	arena_free(a.arena);
}

/* A failed monitor whose reason is not valid XML. */
#define FAILED(reason) \
	ROOT("") \
	CONFIGURATION("", ADDRESS) \
	"<!-- it's <a> & \"b --><status>" STATE( \
		"1", "ctl1", OLD_WORDS, \
		"<lrm_resource id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>" \
		"<lrm_rsc_op id='vip_monitor_0' operation_key='vip_monitor_10000' " \
		"operation='monitor' exit-reason=\"" reason "\" call-id='5' rc-code='1' " \
		"op-status='0' interval='10000' last-rc-change='1795550000' " \
		"transition-key='3:1:0:a'/></lrm_resource>") "</status></cib>"

static void characters_that_xml_does_not_allow(void **state)
{
	static const struct {
		const char *document;
		const char *reason;
		size_t repaired;
	} cases[] = {
		{ FAILED("3 &lt; 4 &amp; &#x41; > 2"), "3 < 4 & A > 2", 0 },
		{ FAILED("3 < 4"), "3 < 4", 1 },
		{ FAILED("see <a><b> there"), "see <a><b> there", 2 },
		{ FAILED("this & that"), "this & that", 1 },
		{ FAILED("a=1&b=2;"), "a=1&b=2;", 1 },
		{ FAILED("&"), "&", 1 },
		{ FAILED("one&#1;two"), "one&#1;two", 1 },
		{ FAILED("\x1b[1mred"), " [1mred", 1 },
	};
	static const size_t pieces[] = { 0, 1, 7, 64 };
	for (size_t i = 0; i < ARRAY_SIZE(cases) * ARRAY_SIZE(pieces); i++) {
		const char *document = cases[i / ARRAY_SIZE(pieces)].document;
		size_t len = strlen(document);
		size_t piece = pieces[i % ARRAY_SIZE(pieces)];
		struct typed_answer a = read_pieces(document, len, piece, CLOCK_UNKNOWN);
		if (a.model == NULL)
			fail_msg("case %zu: %s", i / ARRAY_SIZE(pieces), a.err.text);
		assert_int_equal(a.model->failure_count, 1);
		assert_string_equal(a.model->failures[0].exit_reason,
				    cases[i / ARRAY_SIZE(pieces)].reason);
		assert_int_equal(a.verdict.repaired, cases[i / ARRAY_SIZE(pieces)].repaired);
		arena_free(a.arena);
		/* A document that is cut short is still refused. */
		a = read_pieces(document, len - 8, piece, CLOCK_UNKNOWN);
		assert_null(a.model);
		arena_free(a.arena);
	}
	for (size_t i = 0; i < ARRAY_SIZE(pieces); i++) {
		static const char behind[] = FAILED("a -> <b>");
		struct typed_answer a =
			read_pieces(behind, strlen(behind), pieces[i], CLOCK_UNKNOWN);
		assert_null(a.model);
		arena_free(a.arena);
	}
	/* A document without one of its quotation marks is refused, too. */
	struct typed_answer a = read_pieces("<cib><status id=\"1><node_state/></status></cib>", 47,
					    0, CLOCK_UNKNOWN);
	assert_null(a.model);
	arena_free(a.arena);
}

/* Booth's expiry of a ticket is kept when the status is printed. */
static void when_a_ticket_expires_is_kept(void **state)
{
	struct typed_answer a =
		read_document("<cib><configuration/><status><tickets><ticket_state "
			      "id='t' granted='true' expires='1797740000'/><ticket_state "
			      "id='u' granted='true'/></tickets></status></cib>");
	struct bytes printed = { 0 };
	assert_int_equal(a.model->tickets[0].expires_ms, INT64_C(1797740000000));
	cib_status_print(a.model, &printed);
	struct section *s = collector_parse(&pacemaker_collector, &pacemaker_local, printed.data,
					    printed.len, NULL, &a.err);
	assert_non_null(s);
	assert_int_equal(s->data.pacemaker->tickets[0].expires_ms, INT64_C(1797740000000));
	assert_int_equal(s->data.pacemaker->tickets[1].expires_ms, CLOCK_UNKNOWN);
	section_unref(s);
	arena_free(a.arena);
	bytes_done(&printed);
}

static const char *const names[] = {
	"cib/all-shapes.xml",     "cib/trouble.xml",       "cib/starting.xml",
	"status/clones.xml",      "status/containers.xml", "status/migrations.xml",
	"status/constraints.xml", "status/failures.xml",   "status/nodes-since.xml",
};

/* Reads a document as a tree, which is how libcib holds a CIB. */
static struct typed_answer read_tree(const char *document, size_t len)
{
	struct typed_answer a = { .arena = arena_new() };
	struct cib_status *status = cib_status_new();
	struct xml_edit *edit = xml_edit_parse(document, len, &a.err);
	assert_non_null(edit);
	const void *root = xml_edit_root(edit);
	if (cib_status_walk(status, root, NULL, &a.err))
		a.model = cib_status_end(status, CLOCK_UNKNOWN, a.arena, &a.verdict, &a.err);
	xml_edit_free(edit);
	cib_status_free(status);
	return a;
}

static void a_tree_is_read_as_its_text(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct bytes document = fixture_read(names[i]);
		struct bytes text = { 0 };
		struct bytes tree = { 0 };
		struct typed_answer a = read_pieces(document.data, document.len, 0, CLOCK_UNKNOWN);
		struct typed_answer b = read_tree(document.data, document.len);
		if (b.model == NULL)
			fail_msg("%s: %s", names[i], b.err.text);
		pacemaker_dump(a.model, &text);
		pacemaker_dump(b.model, &tree);
		assert_string_equal(text.data, tree.data);
		assert_memory_equal(a.verdict.version, b.verdict.version,
				    sizeof(a.verdict.version));
		arena_free(a.arena);
		arena_free(b.arena);
		bytes_done(&document);
		bytes_done(&text);
		bytes_done(&tree);
	}
	static const char other[] = "<crm_mon version='1.1'><nodes/></crm_mon>";
	struct typed_answer refused = read_tree(other, strlen(other));
	assert_null(refused.model);
	assert_non_null(strstr(refused.err.text, "not a CIB"));
	arena_free(refused.arena);
}

static void release(struct _xmlNode *element)
{
	xml_node_remove(element);
}

/* The status of a tree whose histories are stored separately. */
static struct typed_answer read_kept(struct _xmlNode *cib, const struct histories *histories)
{
	struct typed_answer a = { .arena = arena_new() };
	struct cib_status *status = cib_status_new();
	if (cib_status_walk(status, cib, histories, &a.err))
		a.model =
			cib_status_end(status, NOW_S * INT64_C(1000), a.arena, &a.verdict, &a.err);
	assert_non_null(a.model);
	cib_status_free(status);
	return a;
}

static void dump_kept(struct _xmlNode *cib, const struct histories *histories, struct bytes *out)
{
	struct typed_answer a = read_kept(cib, histories);
	pacemaker_dump(a.model, out);
	arena_free(a.arena);
}

static void histories_outside_of_the_tree_give_the_same_status(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct error err;
		struct bytes document = fixture_read(names[i]);
		struct bytes before = { 0 };
		struct bytes after = { 0 };
		struct xml_edit *edit = xml_edit_parse(document.data, document.len, &err);
		void *cib = xml_edit_root(edit);
		struct histories *histories = histories_new(release);
		dump_kept(cib, NULL, &before);
		histories_take(histories, cib);
		assert_null(xml_edit_walk(xml_edit_root(edit), NULL, "lrm_resource"));
		dump_kept(cib, histories, &after);
		assert_string_equal(before.data, after.data);
		assert_false(histories_are_worn(histories));
		histories_free(histories);
		xml_edit_free(edit);
		bytes_done(&document);
		bytes_done(&before);
		bytes_done(&after);
	}
}

#define HISTORY  "/cib/status/node_state[@id='1']/lrm[@id='1']/lrm_resources"
#define ENTRY(x) HISTORY "/lrm_resource[@id='" x "']"
#define OPERATION(id, call, rc) \
	"<lrm_rsc_op id='" id "' operation='monitor' interval='10000' call-id='" call \
	"' rc-code='" rc "' op-status='0' transition-key='3:1:0:a'/>"
#define MADE(path, position, what) \
	"<change operation='create' path=\"" path "\" position='" position "'>" what "</change>"
#define GONE(path) "<change operation='delete' path=\"" path "\"/>"
#define SET(path, what) \
	"<change operation='modify' path=\"" path "\"><change-list/><change-result>" what \
	"</change-result></change>"

/* tests/cli/test_cib_watch.py has libcib, and many more changes. */
static void changes_of_histories(void **state)
{
	static const struct {
		const char *change;
		bool fits;
		bool is_for_the_tree; /* it stays in the patchset */
		enum pcmk_role role; /* of the address then */
	} cases[] = {
		{ GONE(ENTRY("vip")), true, false, PCMK_ROLE_STOPPED },
		{ SET(ENTRY("vip") "/lrm_rsc_op[@id='vip_last_0']",
		      OPERATION("vip_last_0", "5", "8")),
		  true, false, PCMK_ROLE_PROMOTED },
		{ MADE(ENTRY("vip"), "0", OPERATION("vip_monitor_10000", "7", "8")), true, false,
		  PCMK_ROLE_PROMOTED },
		{ MADE(HISTORY, "9", "<lrm_resource id='x'/>") GONE(ENTRY("vip")), true, false,
		  PCMK_ROLE_STOPPED },
		{ GONE("/cib/status/node_state[@id='1']/lrm[@id='1']"), true, true,
		  PCMK_ROLE_STOPPED },
		{ GONE(ENTRY("nothing")), true, false, PCMK_ROLE_STARTED },
		{ GONE("/cib/configuration/tags"), true, true, PCMK_ROLE_STARTED },
		{ SET(ENTRY("nothing"), "<lrm_resource id='nothing'/>"), false, false, 0 },
		{ MADE(ENTRY("vip"), "0", "<other/>"), false, false, 0 },
		{ MADE(ENTRY("vip"), "zero", OPERATION("y", "7", "0")), false, false, 0 },
		{ "<change operation='paint' path=\"" ENTRY("vip") "\"/>", false, false, 0 },
	};
	static const char document[] = ROOT("") CONFIGURATION("", ADDRESS) "<status>" STATE(
		"1", "ctl1", OLD_WORDS, STARTED) "</status></cib>";
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err;
		struct bytes patch = { 0 };
		struct histories *histories = histories_new(release);
		struct xml_edit *cib = xml_edit_parse(document, strlen(document), &err);
		bytes_printf(&patch, "<diff format='2'>%s</diff>", cases[i].change);
		struct xml_edit *diff = xml_edit_parse(patch.data, patch.len, &err);
		void *tree = xml_edit_root(cib);
		void *patchset = xml_edit_root(diff);
		histories_take(histories, tree);
		assert_int_equal(histories_change(histories, patchset), cases[i].fits);
		if (cases[i].fits) {
			struct typed_answer a = read_kept(tree, histories);
			if (a.model->resources[0].role != cases[i].role)
				fail_msg("case %zu: it is %s", i,
					 pcmk_role_name(a.model->resources[0].role));
			arena_free(a.arena);
			assert_int_equal(xml_edit_child(xml_edit_root(diff), "change") != NULL,
					 cases[i].is_for_the_tree);
		}
		histories_free(histories);
		xml_edit_free(cib);
		xml_edit_free(diff);
		bytes_done(&patch);
	}
}

/* A helper prints the status that it has computed: read again, it is the same. */
static void a_status_that_is_printed_is_read_as_the_same(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct bytes document = fixture_read(names[i]);
		struct bytes printed = { 0 };
		struct bytes before = { 0 };
		struct bytes after = { 0 };
		struct typed_answer a = read_pieces(document.data, document.len, 61, CLOCK_UNKNOWN);
		assert_non_null(a.model);
		pacemaker_dump(a.model, &before);
		cib_status_print(a.model, &printed);
		struct section *s = collector_parse(&pacemaker_collector, &pacemaker_local,
						    printed.data, printed.len, NULL, &a.err);
		if (s == NULL)
			fail_msg("%s: %s", names[i], a.err.text);
		pacemaker_dump(s->data.pacemaker, &after);
		assert_string_equal(before.data, after.data);
		section_unref(s);
		arena_free(a.arena);
		bytes_done(&document);
		bytes_done(&printed);
		bytes_done(&before);
		bytes_done(&after);
	}
}

/* No CIB has the fencing history: the helper adds it to the status. */
static void fencing_that_is_printed_is_read_as_the_same(void **state)
{
	static const struct pcmk_fencing fencing[] = {
		{ .target = "n3",
		  .action = "off",
		  .status = "pending",
		  .client = "a<b",
		  .origin = "n1" },
		{ .target = "n2",
		  .action = "reboot",
		  .status = "failed",
		  .delegate = "n1",
		  .exit_reason = "no \"device\"",
		  .completed = { .text = "2026-12-22 16:00:00Z" } },
	};
	struct bytes printed = { 0 };
	struct typed_answer a = read_document("<cib><configuration/><status/></cib>");
	struct pacemaker status = *a.model;
	status.fencing = fencing;
	status.fencing_count = ARRAY_SIZE(fencing);
	status.summary.daemon_state = "running";
	cib_status_print(&status, &printed);
	struct section *s = collector_parse(&pacemaker_collector, &pacemaker_local, printed.data,
					    printed.len, NULL, &a.err);
	assert_non_null(s);
	const struct pacemaker *read = s->data.pacemaker;
	assert_string_equal(read->summary.daemon_state, "running");
	assert_int_equal(read->fencing_count, 2);
	assert_string_equal(read->fencing[0].status, "pending");
	assert_string_equal(read->fencing[0].client, "a<b");
	assert_string_equal(read->fencing[1].exit_reason, "no \"device\"");
	assert_int_equal(read->fencing[1].completed.ms, INT64_C(1797955200000));
	section_unref(s);
	arena_free(a.arena);
	bytes_done(&printed);
}

static void fencing_of_a_sandbox_is_told_beside_its_cib(void **state)
{
	const struct fenced fenced = {
		.nodes = { { "n2", "reboot", 1780394400000 }, { "n1", "off", 1780394300000 } },
		.count = 2,
	};
	struct source cib = { .kind = SOURCE_CIB, .fenced = &fenced };
	struct section *s = pacemaker_read("cib/trouble.xml", &cib, 0);
	const struct pacemaker *p = s->data.pacemaker;
	assert_int_equal(p->fencing_unavailable, 0);
	assert_int_equal(p->fencing_count, 2);
	assert_string_equal(p->fencing[0].target, "n2");
	assert_string_equal(p->fencing[0].status, "success");
	assert_int_equal(p->fencing[0].completed.ms, 1780394400000);
	assert_string_equal(p->fencing[1].action, "off");
	section_unref(s);

	cib.fenced = NULL;
	s = pacemaker_read("cib/trouble.xml", &cib, 0);
	assert_true(s->data.pacemaker->fencing_unavailable);
	assert_string_equal(s->notes[0], "a CIB does not contain the fencing history");
	section_unref(s);
}

static void intervals_as_pacemaker_reads_them(void **state)
{
	static const struct {
		const char *text;
		int64_t ms;
	} cases[] = {
		{ "0", 0 },
		{ "10", 10000 },
		{ "10s", 10000 },
		{ "10sec", 10000 },
		{ " 2 min", 120000 },
		{ "3m", 180000 },
		{ "500ms", 500 },
		{ "1h", 3600000 },
		{ "1hr", 3600000 },
		{ "3.6", 3000 },
		{ "PT30S", 30000 },
		{ "P30S", 30000 },
		{ "PT1M30S", 90000 },
		{ "P1DT1S", 86401000 },
		{ "P1M", INT64_C(2592000000) },
		{ "PT300000S", 300000000 },
		{ "99999999999999999999h", INT64_C(9007199251200000) },
		{ "PT99999999999999999999S", -1 },
		{ "-5", -1 },
		{ "", -1 },
		{ "soon", -1 },
		{ "10x", -1 },
		{ "10 apples", -1 },
		{ "P", -1 },
		{ "PT", -1 },
		{ "PT1", -1 },
		{ "PX", -1 },
		{ NULL, -1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_int_equal(value_ms(cases[i].text, -1), cases[i].ms);
}

static void names_with_their_numbers_as_numbers(void **state)
{
	static const char *const sorted[] = {
		"a", "ctl1", "CTL01", "ctl2", "ctl10", "ctl10b", "d"
	};
	for (size_t i = 0; i + 1 < ARRAY_SIZE(sorted); i++) {
		assert_true(value_name_cmp(sorted[i], sorted[i + 1]) < 0);
		assert_true(value_name_cmp(sorted[i + 1], sorted[i]) > 0);
		assert_int_equal(value_name_cmp(sorted[i], sorted[i]), 0);
	}
}

/* The result of a time without a zone is known only if it is more than half a day away. */
static void dates_in_rules(void **state)
{
	static const struct {
		const char *operation;
		const char *start;
		const char *end;
		int8_t holds;
	} cases[] = {
		{ "gt", "2026-11-24 19:59:59Z", NULL, TRI_TRUE },
		{ "gt", "2026-11-24 20:00:00Z", NULL, TRI_FALSE },
		{ "gt", "2026-11-24 21:00:00 +02:00", NULL, TRI_TRUE },
		{ "gt", "2026-11-24 19:00:00", NULL, TRI_UNKNOWN },
		{ "gt", "2026-11-20", NULL, TRI_TRUE },
		{ "gt", "20261130", NULL, TRI_FALSE },
		{ "lt", NULL, "2026-11-24 20:00:01Z", TRI_TRUE },
		{ "lt", NULL, "2026-11-24 20:00:00Z", TRI_FALSE },
		{ NULL, "2026-11-24 20:00:00Z", "2026-11-24 20:00:00Z", TRI_TRUE },
		{ "in_range", "2026-001", "2026-360", TRI_TRUE },
		{ "in_range", "2025-01-01", "2025-12-31", TRI_FALSE },
		{ "in_range", NULL, NULL, TRI_FALSE },
		{ "in_range", "2026-W48-2", NULL, TRI_UNKNOWN },
		{ "date_spec", NULL, NULL, TRI_UNKNOWN },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const struct cib_expression e = { .operation = cases[i].operation,
						  .start = cases[i].start,
						  .end = cases[i].end };
		if (cib_rule_date_holds(&e, NOW_S) != cases[i].holds)
			fail_msg("case %zu: %d", i, cib_rule_date_holds(&e, NOW_S));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_presence_of_a_node_may_have_a_time),
		cmocka_unit_test(a_resource_with_the_name_of_a_secret_has_its_failures),
		cmocka_unit_test(a_failure_expires_by_the_time_of_the_document),
		cmocka_unit_test(a_document_without_a_time_is_as_old_as_its_latest),
		cmocka_unit_test(unknown_rules_leave_states_unknown),
		cmocka_unit_test(numbers_without_measure_are_not_followed),
		cmocka_unit_test(references_that_lead_in_circles_end),
		cmocka_unit_test(documents_that_are_none),
		cmocka_unit_test(characters_that_xml_does_not_allow),
		cmocka_unit_test(a_tree_is_read_as_its_text),
		cmocka_unit_test(histories_outside_of_the_tree_give_the_same_status),
		cmocka_unit_test(changes_of_histories),
		cmocka_unit_test(a_status_that_is_printed_is_read_as_the_same),
		cmocka_unit_test(when_a_ticket_expires_is_kept),
		cmocka_unit_test(fencing_that_is_printed_is_read_as_the_same),
		cmocka_unit_test(fencing_of_a_sandbox_is_told_beside_its_cib),
		cmocka_unit_test(intervals_as_pacemaker_reads_them),
		cmocka_unit_test(names_with_their_numbers_as_numbers),
		cmocka_unit_test(dates_in_rules),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
