/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opening a recorded history: directories of scheduler inputs, directories for each node, single
 * documents, and damaged files. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include <bzlib.h>
#include <ftw.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "history/archives/parts_found.h"
#include "history/archives/saved_history.h"
#include "support/test.h"

#define CIB_AT(seconds) \
	"<cib epoch=\"4\" execution-date=\"" seconds "\"><configuration/><status/></cib>\n"

static int set_up(void **state)
{
	char *base = xstrdup("/tmp/holter-test-past-XXXXXX");
	*state = base;
	return mkdtemp(base) == NULL;
}

static int drop(const char *path, const struct stat *st, int kind, struct FTW *at)
{
	(void)st;
	(void)kind;
	(void)at;
	return remove(path);
}

static int tear_down(void **state)
{
	int left = nftw(*state, drop, 8, FTW_DEPTH | FTW_PHYS);
	free(*state);
	return left;
}

static void write_bytes(const char *top, const char *name, const void *data, size_t len)
{
	char path[256];
	snprintf(path, sizeof(path), "%s/%s", top, name);
	for (char *slash = path + strlen(top) + 1; (slash = strchr(slash, '/')) != NULL; slash++) {
		*slash = '\0';
		mkdir(path, 0700);
		*slash = '/';
	}
	FILE *out = fopen(path, "we");
	assert_non_null(out);
	assert_int_equal(fwrite(data, 1, len, out), len);
	assert_int_equal(fclose(out), 0);
}

static void write_text(const char *top, const char *name, const char *text)
{
	write_bytes(top, name, text, strlen(text));
}

static void write_packed(const char *top, const char *name, const char *text)
{
	char plain[1024];
	char packed[2048];
	unsigned len = sizeof(packed);
	snprintf(plain, sizeof(plain), "%s", text);
	assert_int_equal(
		BZ2_bzBuffToBuffCompress(packed, &len, plain, (unsigned)strlen(text), 5, 0, 0),
		BZ_OK);
	write_bytes(top, name, packed, len);
}

static struct saved_history *open_history(const char *path)
{
	struct error err = { "" };
	struct saved_history *saved = saved_history_open(path, &err);
	if (saved == NULL)
		fail_msg("%s", err.text);
	return saved;
}

static void assert_text(const struct saved_history *saved, size_t index, const char *expected)
{
	struct error err = { "" };
	struct bytes text = { 0 };
	if (!saved_history_read(saved, index, &text, &err))
		fail_msg("%s", err.text);
	assert_string_equal(text.data, expected);
	bytes_done(&text);
}

/* The number in the name starts again after a limit, so the order is that of the times in the files. */
static void test_inputs_are_in_order_of_their_time(void **state)
{
	write_packed(*state, "pe-input-0.bz2", CIB_AT("2000000300"));
	write_packed(*state, "pe-input-3999.bz2", CIB_AT("2000000100"));
	write_text(*state, "pe-warn-7", CIB_AT("2000000200"));
	write_text(*state, "pe-input.last", "1");
	struct saved_history *saved = open_history(*state);
	assert_int_equal(saved->document_count, 3);
	assert_string_equal(saved->documents[0].source, "pe-input-3999.bz2");
	assert_string_equal(saved->documents[1].source, "pe-warn-7");
	assert_int_equal(saved->documents[2].at_ms, INT64_C(2000000300000));
	assert_int_equal(saved->documents[2].form, SAVED_CIB);
	assert_null(saved->documents[2].node);
	assert_text(saved, 2, CIB_AT("2000000300"));
	saved_history_free(saved);
}

/* A change and its effects can come within a second: their order is that of the CIB's versions, not of the files. */
static void test_inputs_of_one_second_are_sorted_by_version(void **state)
{
	static const char form[] =
		"<cib epoch=\"%d\" num_updates=\"%d\" execution-date=\"2000000100\">"
		"<configuration/><status/></cib>\n";
	static const int versions[][2] = { { 8, 11 }, { 7, 30 }, { 8, 0 }, { 7, 4 } };
	for (size_t i = 0; i < 4; i++) {
		char name[32];
		char text[256];
		snprintf(name, sizeof(name), "pe-input-%zu", i);
		snprintf(text, sizeof(text), form, versions[i][0], versions[i][1]);
		write_text(*state, name, text);
	}
	struct saved_history *saved = open_history(*state);
	assert_int_equal(saved->document_count, 4);
	assert_string_equal(saved->documents[0].source, "pe-input-3");
	assert_string_equal(saved->documents[1].source, "pe-input-1");
	assert_string_equal(saved->documents[2].source, "pe-input-2");
	assert_string_equal(saved->documents[3].source, "pe-input-0");
	saved_history_free(saved);
}

#define FAILED(resource, at) \
	"<lrm_rsc_op id=\"" resource "_last_failure_0\" rc-code=\"7\" last-rc-change=\"" at "\"/>"
#define STARTED(resource, at) \
	"<lrm_rsc_op id=\"" resource "_last_0\" operation=\"start\" last-rc-change=\"" at "\"/>"
#define STATE_AT(at, member, operations) \
	"<cib epoch=\"4\" execution-date=\"" at "\"><status><node_state id=\"1\" in_ccm=\"" member \
	"\"><lrm id=\"1\">" operations "</lrm></node_state></status></cib>\n"

/* The cluster may repair a failure within seconds, but the next input comes a day later, for another failure: the repair is
 * shown when it happened. */
static void test_a_repair_is_shown_at_its_own_time(void **state)
{
	write_text(*state, "pe-input-1",
		   STATE_AT("2000000100", "true", FAILED("web", "2000000099")));
	write_text(*state, "pe-input-2",
		   STATE_AT("2000086400", "false",
			    FAILED("web", "2000000099") STARTED("web", "2000000101")
				    FAILED("mail", "2000086399")));
	struct saved_history *saved = open_history(*state);
	saved_history_settle(saved, -1);
	assert_int_equal(saved->document_count, 5);
	assert_int_equal(saved->documents[1].at_ms, INT64_C(2000000101500));
	assert_int_equal(saved->documents[1].settled_ms, INT64_C(2000000101500));
	assert_text(saved, 1,
		    STATE_AT("2000000100", "true",
			     FAILED("web", "2000000099") STARTED("web", "2000000101")));
	assert_text(saved, 0, STATE_AT("2000000100", "true", FAILED("web", "2000000099")));
	saved_history_free(saved);
}

#define RESOURCE(name, operations) \
	"<lrm_resource id=\"" name "\" class=\"ocf\">" operations "</lrm_resource>"
#define DONE(task, at, took) \
	"<lrm_rsc_op id=\"x_last_0\" operation=\"" task "\" last-rc-change=\"" at \
	"\" exec-time=\"" took "\"/>"

#define WEB     RESOURCE("web", DONE("start", "2000000101", "500"))
#define OLD     RESOURCE("mail", DONE("stop", "2000000050", "10"))
#define NEW     RESOURCE("mail", DONE("start", "2000003700", "7000"))
#define LOOKED  RESOURCE("disk", DONE("monitor", "2000000130", "10"))
#define MINUTES ((int64_t)60000)

/* Each operation is shown at its own time, not a minute later or an hour earlier. */
static void test_later_operations_are_shown_at_their_own_time(void **state)
{
	static const char *const text[] = {
		STATE_AT("2000000100", "true", OLD),
		STATE_AT("2000000100", "true", WEB OLD LOOKED),
		STATE_AT("2000000100", "true", WEB OLD LOOKED),
		STATE_AT("2000000100", "true", WEB NEW LOOKED),
		STATE_AT("2000086400", "true", WEB NEW LOOKED),
	};
	write_text(*state, "pe-input-1", text[0]);
	write_text(*state, "pe-input-2", text[4]);
	struct saved_history *saved = open_history(*state);
	saved_history_settle(saved, -1);
	assert_int_equal(saved->document_count, 5);
	assert_int_equal(saved->documents[1].at_ms, INT64_C(2000000102000));
	assert_int_equal(saved->documents[3].at_ms, INT64_C(2000003707500));
	for (size_t i = 0; i < 5; i++)
		assert_text(saved, i, text[i]);
	saved_history_free(saved);
}

/* Without the time to look into each input, an operation is shown at roughly its time, and not only a day later. */
static void test_later_operations_have_an_approximate_time(void **state)
{
	write_text(*state, "pe-input-1", STATE_AT("2000000100", "true", OLD));
	write_text(*state, "pe-input-2", STATE_AT("2000086400", "true", WEB NEW LOOKED));
	struct saved_history *saved = open_history(*state);
	saved_history_settle(saved, 0);
	assert_int_equal(saved->document_count, 4);
	assert_int_equal(saved->documents[1].at_ms, INT64_C(2000000100000) + MINUTES / 6);
	assert_text(saved, 1, STATE_AT("2000000100", "true", WEB OLD LOOKED));
	assert_int_equal(saved->documents[2].at_ms, INT64_C(2000000100000) + MINUTES);
	assert_text(saved, 2, STATE_AT("2000000100", "true", WEB NEW LOOKED));
	saved_history_free(saved);
}

/* A failure in the second of its input was the reason for that input, so it was known. */
static void test_a_failure_of_the_same_second(void **state)
{
	const char *failed = STATE_AT("2000000100", "true", FAILED("web", "2000000100"));
	write_text(*state, "pe-input-1", failed);
	write_text(*state, "pe-input-2",
		   STATE_AT("2000086400", "true",
			    FAILED("web", "2000000100") FAILED("mail", "2000000101")));
	struct saved_history *saved = open_history(*state);
	saved_history_settle(saved, -1);
	assert_text(saved, 1, failed);
	saved_history_free(saved);
}

static void test_directories_name_their_nodes(void **state)
{
	write_packed(*state, "mars/pengine/pe-input-1.bz2", CIB_AT("2000000100"));
	write_text(*state, "venus/pacemaker.log", "a line\n");
	struct saved_history *saved = open_history(*state);
	assert_int_equal(saved->document_count, 2);
	for (size_t i = 0; i < 2; i++) {
		bool log = saved->documents[i].form == SAVED_LOG;
		assert_string_equal(saved->documents[i].node, log ? "venus" : "mars");
	}
	saved_history_free(saved);
}

static void test_a_single_cib_has_any_name(void **state)
{
	char path[256];
	write_text(*state, "saved", CIB_AT("2000000100"));
	snprintf(path, sizeof(path), "%s/saved", (const char *)*state);
	struct saved_history *saved = open_history(path);
	assert_int_equal(saved->document_count, 1);
	assert_text(saved, 0, CIB_AT("2000000100"));
	saved_history_free(saved);
}

/* Windows saves the output of a command like this. */
static void test_a_cib_in_utf_16(void **state)
{
	static const char text[] =
		"<?xml version=\"1.0\" encoding=\"UTF-16\"?>" CIB_AT("2000000100");
	char path[256];
	char wide[2 * sizeof(text)] = { '\xff', '\xfe' };
	for (size_t i = 0; i + 1 < sizeof(text); i++)
		wide[2 + 2 * i] = text[i];
	write_bytes(*state, "saved", wide, sizeof(wide));
	snprintf(path, sizeof(path), "%s/saved", (const char *)*state);
	struct saved_history *saved = open_history(path);
	struct bytes read = { 0 };
	assert_int_equal(saved->document_count, 1);
	assert_int_equal(saved->documents[0].at_ms, INT64_C(2000000100000));
	assert_true(saved_history_read(saved, 0, &read, NULL));
	assert_null(strstr(read.data, "<?xml"));
	assert_non_null(strstr(read.data, "<cib epoch"));
	bytes_done(&read);
	saved_history_free(saved);
}

static void test_a_single_log_has_any_name(void **state)
{
	char path[256];
	write_text(*state, "sent.txt", "Mar  2 10:00:01 mars crmd[7]: Quorum lost\n");
	snprintf(path, sizeof(path), "%s/sent.txt", (const char *)*state);
	struct saved_history *saved = open_history(path);
	assert_int_equal(saved->document_count, 1);
	assert_int_equal(saved->documents[0].form, SAVED_JOURNAL);
	saved_history_free(saved);
}

static void test_a_damaged_file_is_noted_and_the_rest_is_read(void **state)
{
	write_text(*state, "pe-input-1.bz2", "BZh51AY&SY no more");
	write_packed(*state, "pe-input-2.bz2", CIB_AT("2000000100"));
	struct saved_history *saved = open_history(*state);
	assert_int_equal(saved->document_count, 1);
	assert_int_equal(saved->note_count, 1);
	assert_non_null(strstr(saved->notes[0], "pe-input-1.bz2"));
	saved_history_free(saved);
}

/* A time after the year 9999 is too large to calculate with. */
static void test_a_time_that_cannot_be_is_unknown(void **state)
{
	write_text(*state, "pe-input-1", CIB_AT("9000000000000000"));
	struct saved_history *saved = open_history(*state);
	assert_int_equal(saved->document_count, 1);
	assert_int_equal(saved->documents[0].at_ms, CLOCK_UNKNOWN);
	saved_history_free(saved);
}

/* A section of a report can end after its title, and the report with it. */
static void test_sections_without_a_text(void **state)
{
	write_text(*state, "ha.txt",
		   "\n#==[ Log ]==\n# /var/log/pacemaker/pacemaker.log\na line\n"
		   "\n#==[ Command ]==\n#==[ Command ]==");
	struct saved_history *saved = open_history(*state);
	assert_int_equal(saved->document_count, 1);
	assert_text(saved, 0, "a line\n");
	saved_history_free(saved);
}

static void test_no_link_leads_out(void **state)
{
	char path[256];
	write_text(*state, "in/pe-input-1", CIB_AT("2000000100"));
	write_text(*state, "secret", CIB_AT("2000000200"));
	snprintf(path, sizeof(path), "%s/in/pe-input-2", (const char *)*state);
	assert_int_equal(symlink("../secret", path), 0);
	snprintf(path, sizeof(path), "%s/in/pe-input-3", (const char *)*state);
	assert_int_equal(symlink("pe-input-1", path), 0);
	snprintf(path, sizeof(path), "%s/in", (const char *)*state);
	struct saved_history *saved = open_history(path);
	assert_int_equal(saved->document_count, 2);
	assert_int_equal(saved->note_count, 1);
	saved_history_free(saved);
}

static void assert_refused(const char *path, const char *why)
{
	struct error err = { "" };
	assert_null(saved_history_open(path, &err));
	if (strstr(err.text, why) == NULL)
		fail_msg("%s", err.text);
}

static void test_a_path_without_cluster_data_is_refused(void **state)
{
	char path[256];
	assert_refused("/nowhere/at/all", "No such file");
	assert_refused("/dev/null", "not a file or directory");
	assert_refused(*state, "contains no cluster data");
	write_text(*state, "letter", "Dear all,\n");
	snprintf(path, sizeof(path), "%s/letter", (const char *)*state);
	assert_refused(path, "letter");
}

static void test_a_snapshot_with_another_schema_is_refused(void **state)
{
	char path[256];
	write_text(*state, "other.json", "{\"clusters\": [], \"schema\": \"other/1\"}\n");
	snprintf(path, sizeof(path), "%s/other.json", (const char *)*state);
	assert_refused(path, "is not a holter snapshot: its schema is other/1");
}

/* 2026-12-20T03:12:05Z in the form without a zone. */
#define TOLD    "<pacemaker-result><summary><last_update time=\"Sun Dec 20 03:12:05 2026\"/></summary>"
#define TOLD_MS INT64_C(1797736325000)

static int64_t told_ms(const char *text, int64_t modified_ms)
{
	return part_status_ms(text, strlen(text), modified_ms);
}

static void test_a_saved_status_names_its_time(void **state)
{
	const int64_t hour_ms = INT64_C(3600000);
	setenv("TZ", "UTC", 1);
	tzset();
	assert_int_equal(told_ms(TOLD, TOLD_MS + 800), TOLD_MS);
	/* The file was written at the same moment, on a host whose clock is in another zone. */
	assert_int_equal(told_ms(TOLD, TOLD_MS - hour_ms + 800), TOLD_MS - hour_ms);
	assert_int_equal(told_ms(TOLD, TOLD_MS + 5 * hour_ms + 1200), TOLD_MS + 5 * hour_ms);
	/* A copy that was made later. */
	assert_int_equal(told_ms(TOLD, TOLD_MS + 48 * hour_ms), TOLD_MS);
	assert_int_equal(told_ms(TOLD, TOLD_MS + 7 * 60000), TOLD_MS);
	/* Later versions write the zone. */
	assert_int_equal(told_ms("<pacemakerd sys_from=\"x\" last_updated=\"2026-12-20 04:12:05 "
				 "+01:00\"/>" TOLD,
				 9),
			 TOLD_MS);
	assert_int_equal(told_ms("<pacemaker-result/>", 9), 9);
	assert_int_equal(told_ms("<pacemaker-result><last_update time=\"soon\"/>", 9), 9);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_saved_status_names_its_time),
		cmocka_unit_test_setup_teardown(test_inputs_are_in_order_of_their_time, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_inputs_of_one_second_are_sorted_by_version,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_repair_is_shown_at_its_own_time, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_later_operations_are_shown_at_their_own_time,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_later_operations_have_an_approximate_time,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_failure_of_the_same_second, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_directories_name_their_nodes, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_a_single_cib_has_any_name, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_cib_in_utf_16, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_single_log_has_any_name, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_damaged_file_is_noted_and_the_rest_is_read,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_time_that_cannot_be_is_unknown, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_sections_without_a_text, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_no_link_leads_out, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_snapshot_with_another_schema_is_refused,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_path_without_cluster_data_is_refused, set_up,
						tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
