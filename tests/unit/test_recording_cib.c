/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A CIB as it is kept in a recording: it has no secrets, and all that was left out can be restored from the rest. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ftw.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "engine/replay/replay_state.h"
#include "history/archives/saved_history.h"
#include "history/recording/cib.h"
#include "history/recording/recorder.h"
#include "model/cib.h"
#include "parsers/cib_status/cib_status.h"
#include "parsers/cib_status/print.h"
#include "support/fixture.h"
#include "support/test.h"

#define OP(id, operation, rc, more) \
	"<lrm_rsc_op id=\"" id "\" operation=\"" operation \
	"\" interval=\"0\" call-id=\"3\" rc-code=\"" rc \
	"\" op-status=\"0\" transition-key=\"1:1:" rc ":u\" op-digest=\"d1f7\" " more "/>"

#define RSC(id, what) \
	"<lrm_resource id=\"" id "\" type=\"T\" class=\"ocf\" provider=\"p\">" what \
	"</lrm_resource>"

/* "db" has a parameter that its agent calls private, and "pump" one with the name of a secret. */
static const char cib[] =
	"<cib epoch=\"4\" execution-date=\"9\"><configuration><crm_config/><nodes/><resources>"
	"<primitive id=\"db\" class=\"ocf\" type=\"T\"><instance_attributes id=\"a\">"
	"<nvpair id=\"a1\" name=\"knock\" value=\"tulip\"/><nvpair id=\"a2\" name=\"port\" "
	"value=\"5432\"/>"
	"</instance_attributes></primitive>"
	"<primitive id=\"pump\" class=\"stonith\" type=\"T\"><instance_attributes id=\"b\">"
	"<nvpair id=\"b1\" name=\"passwd\" value=\"orchid\"/></instance_attributes></primitive>"
	"<primitive id=\"web\" class=\"ocf\" "
	"type=\"T\"/></resources><constraints/></configuration><status>"
	"<node_state id=\"1\" uname=\"n1\"><lrm id=\"1\"><lrm_resources>" RSC(
		"db", OP("db_last_0", "start", "0", "op-secure-params=\" knock \""))
		RSC("pump", OP("pump_last_0", "monitor", "7", "")) RSC(
			"web",
			OP("web_last_0", "start", "0",
			   "exit-reason=\"5 &lt; 6\"")) "</lrm_resources></lrm></node_state>"
							"<node_state id=\"2\" uname=\"n2\"><lrm "
							"id=\"2\"><lrm_resources>" RSC(
								"db",
								OP("db_last_0", "monitor", "7",
								   "")) RSC("pump",
									    OP("pump_last_0",
									       "start", "0", ""))
								RSC("web",
								    OP("web_last_0", "monitor", "7",
								       "")) "</lrm_resources></"
									    "lrm></node_state></"
									    "status></cib>";

static bool has(const struct bytes *text, const char *what)
{
	return strstr(text->data, what) != NULL;
}

static size_t count(const struct bytes *text, const char *what)
{
	size_t found = 0;
	for (const char *at = text->data; (at = strstr(at, what)) != NULL; at++)
		found++;
	return found;
}

static void test_no_secret_is_kept(void **state UNUSED)
{
	static const char bundle[] =
		"<cib><configuration><resources><bundle id=\"sql\"><podman image=\"i\" "
		"options=\"-e DB_PASS=tulip\" run-command=\"/run --token=orchid\"/></bundle>"
		"<primitive id=\"p\" description=\"ask root:tulip@db\"><instance_attributes "
		"id=\"i\">"
		"<nvpair id=\"n\" name=\"extra\" value=\"-u admin -p "
		"tulip\"/></instance_attributes>"
		"</primitive></resources></configuration><status><node_state id=\"1\"><lrm "
		"id=\"1\"><lrm_resources>"
		"<lrm_resource id=\"sql-podman-0\" type=\"podman\" class=\"ocf\">" OP(
			"sql-podman-0_last_0", "start", "0",
			"") "</lrm_resource></lrm_resources></lrm></node_state></status></cib>";
	struct bytes kept = { 0 };
	struct error err;
	assert_true(cib_shorten(bundle, strlen(bundle), NULL, &kept, &err));
	assert_false(has(&kept, "tulip"));
	assert_false(has(&kept, "orchid"));
	assert_true(has(&kept, "image=\"i\""));
	assert_int_equal(count(&kept, "op-digest"), 0);
	bytes_done(&kept);
	assert_true(cib_shorten(cib, strlen(cib), NULL, &kept, &err));
	assert_false(has(&kept, "tulip"));
	assert_false(has(&kept, "orchid"));
	assert_true(has(&kept, "5432"));
	/* The digest of parameters is kept only if none of them is hidden. */
	assert_int_equal(count(&kept, "op-digest"), 1);
	bytes_done(&kept);
}

/* The scheduler needs the fail counts, whatever the name of the resource is. */
static void test_counts_are_kept(void **state UNUSED)
{
	static const char text[] =
		"<cib><configuration/><status><node_state id=\"1\"><transient_attributes id=\"1\">"
		"<instance_attributes id=\"status-1\">"
		"<nvpair id=\"status-1-fail-count-token.start_0\" "
		"name=\"fail-count-token#start_0\" "
		"value=\"INFINITY\"/>"
		"<nvpair id=\"status-1-master-token\" name=\"master-token\" value=\"10\"/>"
		"<nvpair id=\"status-1-token\" name=\"token\" value=\"4711\"/>"
		"</instance_attributes></transient_attributes></node_state></status></cib>";
	struct bytes kept = { 0 };
	struct error err;
	assert_true(cib_shorten(text, strlen(text), NULL, &kept, &err));
	assert_true(has(&kept, "value=\"INFINITY\""));
	assert_true(has(&kept, "value=\"10\""));
	assert_false(has(&kept, "4711"));
	bytes_done(&kept);
}

static void test_a_missing_cib_has_its_reason(void **state UNUSED)
{
	static const char *const texts[][2] = {
		{ RECORDED_CIB_NOT_KNOWN "\n", "the CIB could not be read at that time" },
		{ RECORDED_CIB_NOT_KNOWN ": it is larger than 32 MB\n",
		  "the CIB was not recorded: it is larger than 32 MB" },
		{ RECORDED_CIB_NOT_KNOWN, "the CIB could not be read at that time" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct bytes told = { 0 };
		struct error err;
		assert_false(cib_restore(texts[i][0], strlen(texts[i][0]), &told, &err));
		assert_string_equal(err.text, texts[i][1]);
		bytes_done(&told);
	}
}

static void test_no_comment_is_kept(void **state UNUSED)
{
	static const char text[] = "<cib><!-- <nvpair name=\"passwd\" value=\"tulip\"/> -->"
				   "<configuration/><!--orchid--><status/></cib>";
	struct bytes kept = { 0 };
	struct error err;
	assert_true(cib_shorten(text, strlen(text), NULL, &kept, &err));
	assert_false(has(&kept, "tulip"));
	assert_false(has(&kept, "orchid"));
	assert_true(has(&kept, "<configuration/>"));
	assert_true(has(&kept, "<status/>"));
	bytes_done(&kept);
}

/* For the scheduler, all parameters of a resource with a secret are marked as private; holter shows the others all the
 * same. */
static void test_plain_parameters_are_shown(void **state UNUSED)
{
	static const char text[] =
		"<cib><configuration><resources><group id=\"web\">"
		"<primitive id=\"vip\" class=\"ocf\" type=\"T\"><instance_attributes id=\"a\">"
		"<nvpair id=\"a1\" name=\"ip\" "
		"value=\"192.0.2.7\"/></instance_attributes></primitive>"
		"<primitive id=\"db\" class=\"ocf\" type=\"T\"><instance_attributes id=\"b\">"
		"<nvpair id=\"b1\" name=\"passwd\" "
		"value=\"tulip\"/></instance_attributes></primitive>"
		"</group></resources></configuration><status><node_state id=\"1\"><lrm id=\"1\">"
		"<lrm_resources>" RSC("vip", OP("vip_last_0", "start", "0", ""))
			RSC("db",
			    OP("db_last_0", "start", "0", "")) "</lrm_resources></lrm></node_state>"
							       "</status></cib>";
	const struct source from = { .kind = SOURCE_FILE, .section = SECTION_CIB, .name = "cib" };
	struct bytes kept = { 0 };
	struct bytes told = { 0 };
	struct error err;
	assert_true(cib_shorten(text, strlen(text), NULL, &kept, &err));
	assert_true(cib_restore(kept.data, kept.len, &told, &err));
	struct section *section =
		collector_parse(collector_for(SECTION_CIB), &from, told.data, told.len, NULL, &err);
	assert_non_null(section);
	const struct cib_resource *vip = cib_resource_find(section->data.cib, "vip");
	const struct cib_resource *db = cib_resource_find(section->data.cib, "db");
	assert_string_equal(cib_value(&vip->parameters, "ip"), "192.0.2.7");
	assert_true(cib_pair_find(&db->parameters, "passwd")->masked);
	section_unref(section);
	bytes_done(&kept);
	bytes_done(&told);
}

static void test_probes_come_back(void **state UNUSED)
{
	struct bytes kept = { 0 };
	struct bytes told = { 0 };
	struct error err;
	assert_true(cib_shorten(cib, strlen(cib), NULL, &kept, &err));
	assert_true(has(&kept, "<lrm_resources probed=\"db web\">"));
	assert_int_equal(count(&kept, "<lrm_resource "), 4);
	assert_true(cib_restore(kept.data, kept.len, &told, &err));
	assert_int_equal(count(&told, "<lrm_resource "), 6);
	assert_int_equal(count(&told, "rc-code=\"7\""), 3);
	assert_true(has(&told, "exit-reason=\"5 &lt; 6\""));
	assert_false(has(&told, "probed"));
	bytes_done(&kept);
	bytes_done(&told);
}

/* An empty history stays as it is, and yet the agent of its resource is known for other nodes. */
static void test_histories_that_are_empty(void **state UNUSED)
{
	static const char text[] =
		"<cib><status><node_state id=\"1\"><lrm id=\"1\"><lrm_resources>"
		"<lrm_resource id=\"a\" type=\"T\" class=\"ocf\"/>" RSC(
			"b", OP("b_last_0", "monitor", "7",
				"")) "</lrm_resources></lrm></node_state><node_state id=\"2\"><lrm "
				     "id=\"2\"><lrm_resources>"
				     "<lrm_resource id=\"b\"/>" RSC(
					     "a", OP("a_last_0", "monitor", "7",
						     "")) "</lrm_resources></lrm></node_state></"
							  "status></cib>";
	struct bytes kept = { 0 };
	struct bytes told = { 0 };
	struct bytes again = { 0 };
	struct error err;
	assert_true(cib_shorten(text, strlen(text), NULL, &kept, &err));
	assert_true(has(&kept, "<lrm_resources probed=\"a\">"));
	assert_true(cib_restore(kept.data, kept.len, &told, &err));
	assert_int_equal(count(&told, "<lrm_rsc_op "), 2);
	assert_true(has(&told, "<lrm_resource id=\"a\" type=\"T\" class=\"ocf\"><lrm_rsc_op "));
	assert_true(cib_shorten(told.data, told.len, NULL, &again, &err));
	bytes_done(&kept);
	bytes_done(&told);
	bytes_done(&again);
}

/* A lock stays on the node that was shut down, and not on nodes that were only probed. */
static void test_a_lock_stays_on_its_node(void **state UNUSED)
{
	static const char probed[] = "<node_state id=\"2\"><lrm id=\"2\"><lrm_resources>" RSC(
		"a", OP("a_last_0", "monitor", "7", "")) "</lrm_resources></lrm></node_state>";
	struct bytes text = { 0 };
	struct bytes kept = { 0 };
	struct bytes told = { 0 };
	struct error err;
	bytes_printf(&text,
		     "<cib><status><node_state id=\"1\"><lrm id=\"1\"><lrm_resources><lrm_resource "
		     "id=\"a\" type=\"T\" class=\"ocf\" shutdown-lock=\"5\"/></lrm_resources></lrm>"
		     "</node_state>%s%s</status></cib>",
		     probed, probed);
	assert_true(cib_shorten(text.data, text.len, NULL, &kept, &err));
	assert_int_equal(count(&kept, " probed=\"a\""), 1);
	assert_true(cib_restore(kept.data, kept.len, &told, &err));
	assert_int_equal(count(&told, "<lrm_rsc_op "), 2);
	assert_int_equal(count(&told, "shutdown-lock"), 1);
	bytes_done(&text);
	bytes_done(&kept);
	bytes_done(&told);
}

/* Removes an attribute from all elements. */
static void drop(struct bytes *text, const char *attribute)
{
	char *to = text->data;
	const char *from = text->data;
	for (const char *at; (at = strstr(from, attribute)) != NULL;) {
		memmove(to, from, (size_t)(at - from));
		to += at - from;
		from = at + strlen(attribute);
		from += strcspn(from, "\"") + 1;
	}
	memmove(to, from, strlen(from) + 1);
}

/* Prints the status that crm_mon would print for a CIB, without the durations of operations, which are not kept. */
static void print_status(const char *text, size_t len, struct bytes *out)
{
	struct cib_status_verdict verdict = { 0 };
	struct error err;
	struct arena *arena = arena_new();
	struct cib_status *status = cib_status_new();
	assert_true(cib_status_feed(status, text, len, &err));
	const struct pacemaker *model =
		cib_status_end(status, INT64_C(1797753600000), arena, &verdict, &err);
	assert_non_null(model);
	cib_status_print(model, out);
	cib_status_free(status);
	arena_free(arena);
	static const char *const times[] = { " exec-time=\"", " queue-time=\"", " exec=\"",
					     " queued=\"" };
	for (size_t i = 0; i < ARRAY_SIZE(times); i++)
		drop(out, times[i]);
}

static void test_status_is_the_same(void **state UNUSED)
{
	static const char *const names[] = { "lab/healthy/cib.xml", "lab/node-standby/cib.xml",
					     "status/clones.xml", "status/containers.xml",
					     "cib/remote-nodes.xml" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct bytes kept = { 0 };
		struct bytes told = { 0 };
		struct bytes before = { 0 };
		struct bytes after = { 0 };
		struct error err;
		struct bytes text = fixture_read(names[i]);
		assert_true(cib_shorten(text.data, text.len, NULL, &kept, &err));
		assert_true(cib_restore(kept.data, kept.len, &told, &err));
		print_status(text.data, text.len, &before);
		print_status(told.data, told.len, &after);
		assert_string_equal(before.data, after.data);
		bytes_done(&text);
		bytes_done(&kept);
		bytes_done(&told);
		bytes_done(&before);
		bytes_done(&after);
	}
}

static int drop_file(const char *path, UNUSED const struct stat *st, UNUSED int kind,
		     UNUSED struct FTW *at)
{
	return remove(path);
}

/* Whether the status at the end of a recording has its CIB. */
static bool shows_cib(const struct saved_history *saved, bool states_only)
{
	struct replay_state *state = replay_state_new(saved, NULL);
	state->states_only = states_only;
	replay_state_go_to(state, INT64_C(1797753700000));
	replay_state_read(state);
	struct snapshot *snapshot = replay_state_snapshot(state, 1);
	bool shown = snapshot->cib != NULL;
	assert_non_null(snapshot->sources[0].section);
	snapshot_unref(snapshot);
	replay_state_free(state);
	return shown;
}

/* The CIB belongs to the status of that moment. A reader of a whole saved history needs only the
 * states and skips it. */
static void test_a_moment_has_its_cib(void **state UNUSED)
{
	char dir[] = "/tmp/holter-test-recorded-XXXXXX";
	const struct record_time time = { INT64_C(1797753600000), 1000 };
	struct error err;
	assert_non_null(mkdtemp(dir));
	const struct recorder_options options = { dir, "", (uint64_t)1 << 30, INT64_MAX / 2 };
	struct bytes status = fixture_read("lab/healthy/crm_mon.xml");
	struct bytes text = fixture_read("lab/healthy/cib.xml");
	struct recorder *recorder = recorder_open(&options, time, &err);
	assert_non_null(recorder);
	assert_true(recorder_document(recorder, time, RECORDING_STATUS, "pacemaker", status.data,
				      status.len));
	/* Of two CIBs for one status the later one counts. */
	assert_true(recorder_document(recorder, time, RECORDING_CIB, "cib", NULL, 0));
	assert_true(recorder_document(recorder, time, RECORDING_CIB, "cib", text.data, text.len));
	assert_false(recorder_document(recorder, time, RECORDING_CIB, "cib", text.data, text.len));
	struct saved_history *saved = saved_history_open(dir, &err);
	assert_non_null(saved);
	assert_true(shows_cib(saved, false));
	assert_false(shows_cib(saved, true));
	saved_history_free(saved);
	/* A CIB that could not be read hides the one before. */
	const struct record_time later = { time.wall_ms + 5000, time.mono_ms + 5000 };
	assert_true(recorder_document(recorder, later, RECORDING_CIB, "cib", NULL, 0));
	assert_false(recorder_document(recorder, later, RECORDING_CIB, "cib", NULL, 0));
	saved = saved_history_open(dir, &err);
	assert_non_null(saved);
	assert_false(shows_cib(saved, false));
	saved_history_free(saved);
	recorder_close(recorder, later, "done");
	bytes_done(&status);
	bytes_done(&text);
	assert_int_equal(nftw(dir, drop_file, 8, FTW_DEPTH | FTW_PHYS), 0);
}

static void test_other_and_incomplete_texts_are_refused(void **state UNUSED)
{
	static const char *const texts[] = { "", "not known\n", "<html/>", "<cib><status>",
					     "<cib><lrm_resources></lrm_resources>" };
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct bytes out = { 0 };
		struct error err = { "" };
		assert_false(cib_shorten(texts[i], strlen(texts[i]), NULL, &out, &err));
		assert_false(cib_restore(texts[i], strlen(texts[i]), &out, &err));
		assert_string_not_equal(err.text, "");
		assert_int_equal(out.len, 0);
	}
}

/* A long tag that is repeated many times would fill the memory. */
static void test_a_huge_expansion_is_refused(void **state UNUSED)
{
	struct bytes kept = { 0 };
	struct bytes told = { 0 };
	struct error err;
	bytes_append_string(&kept, "<cib><lrm_resources><lrm_resource id=\"a\" type=\"");
	for (size_t i = 0; i < 100000; i++)
		bytes_append_string(&kept, "x");
	bytes_append_string(&kept, "\"/></lrm_resources><lrm_resources probed=\"a");
	for (size_t i = 0; i < 2000; i++)
		bytes_append_string(&kept, " a");
	bytes_append_string(&kept, "\"/></cib>");
	assert_false(cib_restore(kept.data, kept.len, &told, &err));
	bytes_done(&kept);
	bytes_done(&told);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_no_secret_is_kept),
		cmocka_unit_test(test_no_comment_is_kept),
		cmocka_unit_test(test_counts_are_kept),
		cmocka_unit_test(test_a_missing_cib_has_its_reason),
		cmocka_unit_test(test_plain_parameters_are_shown),
		cmocka_unit_test(test_probes_come_back),
		cmocka_unit_test(test_histories_that_are_empty),
		cmocka_unit_test(test_a_lock_stays_on_its_node),
		cmocka_unit_test(test_status_is_the_same),
		cmocka_unit_test(test_a_moment_has_its_cib),
		cmocka_unit_test(test_other_and_incomplete_texts_are_refused),
		cmocka_unit_test(test_a_huge_expansion_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
