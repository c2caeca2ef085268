/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability record of a recording: how long each entity was well, why it was not, and the
 * unrecorded time. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <ftw.h>
#include <sys/stat.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "config/cluster.h"
#include "engine/replay/uptime_scan.h"
#include "history/archives/saved_history.h"
#include "history/recording/recorder.h"
#include "history/timeline/timeline.h"
#include "report/availability/uptime_report.h"
#include "support/fixture.h"
#include "support/test.h"

/* 2026-12-20T08:00:00Z */
#define BEGIN_MS ((int64_t)1797753600000)
#define SECOND   ((int64_t)1000)

struct bench {
	char dir[64];
	struct recorder *recorder;
	int64_t marked_s;
};

static struct record_time after(int64_t seconds)
{
	return (struct record_time){ BEGIN_MS + seconds * SECOND, seconds * SECOND };
}

static void begin(struct bench *bench, int64_t seconds)
{
	struct error err;
	char about[32];
	snprintf(about, sizeof(about), "begun %d\n", (int)seconds);
	const struct recorder_options options = {
		.dir = bench->dir, .about = about, .max_bytes = 1 << 20, .max_age_ms = INT64_MAX / 2
	};
	bench->recorder = recorder_open(&options, after(seconds), &err);
	assert_non_null(bench->recorder);
	bench->marked_s = seconds;
}

static int set_up(void **state)
{
	struct bench *bench = xcalloc(1, sizeof(*bench));
	snprintf(bench->dir, sizeof(bench->dir), "/tmp/holter-test-uptime-XXXXXX");
	*state = bench;
	return mkdtemp(bench->dir) == NULL;
}

static int drop(const char *path, UNUSED const struct stat *st, UNUSED int kind,
		UNUSED struct FTW *at)
{
	return remove(path);
}

static int tear_down(void **state)
{
	struct bench *bench = *state;
	int left = nftw(bench->dir, drop, 8, FTW_DEPTH | FTW_PHYS);
	free(bench);
	return left;
}

/* Writes the marks of a running recorder until this time. */
static void go_on(struct bench *bench, int64_t seconds)
{
	for (; bench->marked_s <= seconds; bench->marked_s += 20)
		recorder_tick(bench->recorder, after(bench->marked_s));
}

/* The variable parts of a status. */
struct status {
	const char *vip_on; /* NULL: it is stopped */
	const char *instead; /* the only resource, if the vip was removed */
	const char *node2; /* further attributes of node2 */
	const char *more; /* failures, fencing, bans */
	const char
		*cut_off; /* the node that reports this, without quorum; NULL: node1, with quorum */
	bool disabled;
	/* the first program that changed the configuration; NULL: no change */
	const char *client;
};

static void say_status(struct bench *bench, int64_t seconds, const struct status *status)
{
	struct bytes text = { 0 };
	go_on(bench, seconds);
	bytes_printf(
		&text,
		"<pacemaker-result api-version=\"2.25\" request=\"crm_mon\"><summary><stack "
		"type=\"corosync\"/><current_dc present=\"true\" version=\"2.1.5\" name=\"%s\" "
		"id=\"1\" with_quorum=\"%s\"/><last_change time=\"%s\" user=\"root\" "
		"client=\"%s\" origin=\"node1\"/></summary><nodes><node name=\"node1\" id=\"1\" "
		"online=\"true\" standby=\"false\" unclean=\"false\" pending=\"false\" "
		"type=\"member\"/><node name=\"node2\" id=\"2\" pending=\"false\" "
		"type=\"member\" %s/></nodes><resources><resource id=\"%s\" "
		"resource_agent=\"ocf:heartbeat:IPaddr2\" role=\"%s\" active=\"%s\" "
		"orphaned=\"false\" blocked=\"false\" managed=\"true\" failed=\"false\" "
		"failure_ignored=\"false\" %s nodes_running_on=\"%d\">",
		status->cut_off == NULL ? "node1" : status->cut_off,
		status->cut_off == NULL ? "true" : "false",
		status->client == NULL ? "Sun Dec 20 07:00:00 2026" : "Sun Dec 20 08:05:00 2026",
		status->client == NULL ? "cibadmin" : status->client,
		status->node2 == NULL ? "online=\"true\" standby=\"false\" unclean=\"false\""
				      : status->node2,
		status->instead == NULL ? "vip" : status->instead,
		status->vip_on == NULL ? "Stopped" : "Started",
		status->vip_on == NULL ? "false" : "true",
		status->disabled ? "target_role=\"Stopped\"" : "", status->vip_on != NULL);
	if (status->vip_on != NULL)
		bytes_printf(&text, "<node name=\"%s\" id=\"1\" cached=\"true\"/>", status->vip_on);
	bytes_printf(&text,
		     "</resource></resources><node_history/>%s<status code=\"0\" message=\"OK\"/>"
		     "</pacemaker-result>",
		     status->more == NULL ? "" : status->more);
	recorder_document(bench->recorder, after(seconds), RECORDING_STATUS, "pacemaker", text.data,
			  text.len);
	bytes_done(&text);
}

static void say_servers(struct bench *bench, int64_t seconds, const char *a, const char *b)
{
	char text[512];
	go_on(bench, seconds);
	snprintf(text, sizeof(text),
		 "# pxname,svname,status,weight,type,last_chk\nweb,a,%s,1,2,refused\n"
		 "web,b,%s,1,2,refused\nweb,BACKEND,%s,1,1,\n",
		 a, b, strcmp(a, "UP") == 0 || strcmp(b, "UP") == 0 ? "UP" : "DOWN");
	recorder_document(bench->recorder, after(seconds), RECORDING_HAPROXY, "haproxy:lb1", text,
			  strlen(text));
}

static void end(struct bench *bench, int64_t seconds)
{
	go_on(bench, seconds);
	recorder_close(bench->recorder, after(seconds), "done");
	bench->recorder = NULL;
}

static void scan(const struct bench *bench, int64_t from, int64_t to,
		 struct availability *availability)
{
	static const struct cluster_settings cluster = { .name = "lab" };
	struct error err;
	int64_t from_ms = BEGIN_MS + from * SECOND;
	struct saved_history *saved = saved_history_open(bench->dir, &err);
	assert_non_null(saved);
	*availability = (struct availability){ 0 };
	const struct timeline_span span = { from_ms, BEGIN_MS + to * SECOND };
	struct uptime_scan *beside =
		uptime_scan_begin(saved, &cluster, span.since_ms, span.until_ms, availability);
	const struct state_watcher watcher = uptime_scan_watcher(beside);
	timeline_free(timeline_make(saved, &span, NULL, &watcher));
	uptime_scan_end(beside, span.until_ms);
	saved_history_free(saved);
}

static void assert_interruption(const struct availability_entity *entity, size_t index,
				int64_t from, int64_t to, bool planned, const char *cause)
{
	assert_non_null(entity);
	assert_true(index < entity->outages.count);
	const struct availability_outage *what =
		(struct availability_outage *)entity->outages.items + index;
	assert_int_equal(what->from_ms, BEGIN_MS + from * SECOND);
	assert_int_equal(what->to_ms, BEGIN_MS + to * SECOND);
	assert_int_equal(what->planned, planned);
	assert_string_equal(what->cause, cause);
}

static char *written(const struct uptime_report *report, const char *format, const char *table)
{
	char *text = NULL;
	size_t size;
	struct error err;
	FILE *out = open_memstream(&text, &size);
	assert_non_null(out);
	assert_true(uptime_report_write(report, format, table, out, &err));
	fclose(out);
	return text;
}

static void assert_written(const struct uptime_report *report, const char *format,
			   const char *table, const char *part)
{
	char *text = written(report, format, table);
	if (strstr(text, part) == NULL)
		fail_msg("%s lacks \"%s\":\n%s", format, part, text);
	free(text);
}

#define LOST "online=\"false\" standby=\"false\" unclean=\"true\""
#define GONE "online=\"false\" standby=\"false\" unclean=\"false\""
#define AWAY "online=\"true\" standby=\"true\" unclean=\"false\""

/* A node is lost and fenced, and its resource goes to the other one. Later a person disables the resource, and puts its node
 * into standby. */
static void test_planned_and_unplanned(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node2" });
	say_status(bench, 100, &(struct status){ .node2 = LOST });
	say_status(bench, 106, &(struct status){ .node2 = GONE });
	say_status(bench, 107, &(struct status){ .node2 = GONE, .vip_on = "node1" });
	say_status(bench, 200, &(struct status){ .vip_on = "node1" });
	say_status(bench, 300, &(struct status){ .disabled = true });
	say_status(bench, 330, &(struct status){ .vip_on = "node2" });
	say_status(bench, 400, &(struct status){ .node2 = AWAY });
	say_status(bench, 402, &(struct status){ .node2 = AWAY, .vip_on = "node1" });
	end(bench, 1001);
	scan(bench, 1, 1001, &availability);

	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_interruption(vip, 0, 100, 107, false, "node2 was lost");
	assert_interruption(vip, 1, 300, 330, true, "it was disabled");
	assert_interruption(vip, 2, 400, 402, true, "node2 was put in standby");
	assert_int_equal(vip->outages.count, 3);
	assert_int_equal(vip->known_ms, 1000 * SECOND);
	assert_int_equal(vip->up_ms, (1000 - 7 - 30 - 2) * SECOND);
	assert_int_equal(vip->failovers, 1);
	assert_int_equal(vip->moves, 2);
	const struct availability_entity *node2 =
		availability_find(&availability, AVAILABILITY_NODE, "node2");
	assert_interruption(node2, 0, 100, 200, false, "node2 was lost");
	assert_interruption(node2, 1, 400, 1001, true, "node2 was put in standby");
	assert_int_equal(availability.blind.count, 0);
	availability_done(&availability);
}

/* Until a lost node is fenced, its resources are shown where they were, and it is unknown whether they run. */
static void test_lost_and_not_fenced(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node2" });
	say_status(bench, 100, &(struct status){ .node2 = LOST, .vip_on = "node2" });
	say_status(bench, 300, &(struct status){ .node2 = GONE, .vip_on = "node1" });
	end(bench, 400);
	scan(bench, 1, 400, &availability);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_interruption(vip, 0, 100, 300, false, "node2 was lost");
	assert_int_equal(vip->outages.count, 1);
	availability_done(&availability);
}

/* A node that has only just started calls all others unclean, because it does not know them yet. */
static void test_the_view_of_a_starting_node_is_no_outage(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node2" });
	go_on(bench, 100);
	struct bytes text = fixture_read("pacemaker/starting.xml");
	recorder_document(bench->recorder, after(100), RECORDING_STATUS, "pacemaker", text.data,
			  text.len);
	bytes_done(&text);
	say_status(bench, 110, &(struct status){ .vip_on = "node2" });
	end(bench, 400);
	scan(bench, 1, 400, &availability);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_int_equal(vip->outages.count, 0);
	assert_int_equal(vip->known_ms, (399 - 10) * SECOND);
	const struct availability_entity *node2 =
		availability_find(&availability, AVAILABILITY_NODE, "node2");
	assert_int_equal(node2->outages.count, 0);
	assert_null(availability_find(&availability, AVAILABILITY_NODE, "n2"));
	availability_done(&availability);
}

/* Pacemaker still shows a failure that it has repaired within a second: it is not the cause of a later stop. */
static void test_an_old_failure_is_no_cause(void **state)
{
	static const char failed[] = "<failures><failure op_key=\"vip_monitor_10000\" "
				     "node=\"node1\" exitstatus=\"not running\" "
				     "exitreason=\"\" exitcode=\"7\" call=\"9\" "
				     "status=\"complete\" last-rc-change=\"2026-12-20 "
				     "08:01:40 +00:00\" queued=\"0\" exec=\"0\" interval=\"10000\" "
				     "task=\"monitor\"/></failures>";
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node1" });
	say_status(bench, 100, &(struct status){ .more = failed });
	say_status(bench, 101, &(struct status){ .vip_on = "node1", .more = failed });
	say_status(bench, 300, &(struct status){ .more = failed });
	say_status(bench, 302, &(struct status){ .vip_on = "node2", .more = failed });
	end(bench, 400);
	scan(bench, 1, 400, &availability);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_interruption(vip, 0, 100, 101, false, "monitor failed on node1: not running");
	assert_interruption(vip, 1, 300, 302, false,
			    "the cluster stopped or moved it without an operator request");
	availability_done(&availability);
}

/* An interruption is planned only if a person has caused it. */
static void test_an_interruption_by_a_person_is_planned(void **state)
{
#define NOBODY   "the cluster stopped or moved it without an operator request"
#define HAS_LEFT "online=\"false\" standby=\"false\" unclean=\"false\" expected_up=\"false\""
#define NO_WORD  "online=\"false\" standby=\"false\" unclean=\"false\" expected_up=\"true\""
#define ON_FAIL  "online=\"true\" standby=\"true\" standby_onfail=\"true\" unclean=\"false\""
#define BANNED \
	"<bans><ban id=\"cli-ban-vip-on-node1\" resource=\"vip\" node=\"node1\" " \
	"weight=\"-1000000\" promoted-only=\"false\"/></bans>"
	static const struct {
		struct status moved;
		bool planned;
		const char *cause;
	} rows[] = {
		{ { .client = NULL }, false, NOBODY },
		{ { .client = "crm_resource" },
		  true,
		  "the cluster stopped or moved it after root changed the configuration with "
		  "crm_resource" },
		/* Agents write their results into the configuration, some each minute. */
		{ { .client = "crm_attribute" }, false, NOBODY },
		{ { .client = "pacemaker-controld" }, false, NOBODY },
		{ { .more = BANNED }, true, "it was banned from node1" },
		{ { .node2 = HAS_LEFT },
		  true,
		  "the cluster stopped or moved it after node2 was stopped" },
		{ { .node2 = NO_WORD },
		  false,
		  "the cluster stopped or moved it after node2 was lost" },
		{ { .node2 = ON_FAIL },
		  false,
		  "the cluster stopped or moved it after node2 was put in standby after a "
		  "failure" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability;
		void *own = NULL;
		assert_int_equal(set_up(&own), 0);
		begin(own, 0);
		say_status(own, 1, &(struct status){ .vip_on = "node1" });
		say_status(own, 300, &rows[i].moved);
		struct status after = rows[i].moved;
		after.vip_on = "node1";
		say_status(own, 302, &after);
		end(own, 400);
		scan(own, 1, 400, &availability);
		assert_interruption(availability_find(&availability, AVAILABILITY_RESOURCE, "vip"),
				    0, 300, 302, rows[i].planned, rows[i].cause);
		availability_done(&availability);
		assert_int_equal(tear_down(&own), 0);
	}
}

/* A person stops Pacemaker on a node: its resources leave it, and then the node looks as if it were in standby. */
static void test_a_clean_stop(void **state)
{
#define LEAVES \
	"online=\"true\" standby=\"false\" unclean=\"false\" shutdown=\"true\" " \
	"expected_up=\"false\""
#define STOPPED \
	"online=\"true\" standby=\"true\" unclean=\"false\" shutdown=\"false\" " \
	"expected_up=\"false\""
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node2" });
	say_status(bench, 100, &(struct status){ .node2 = LEAVES, .vip_on = "node2" });
	say_status(bench, 101, &(struct status){ .node2 = LEAVES });
	say_status(bench, 103, &(struct status){ .node2 = LEAVES, .vip_on = "node1" });
	say_status(bench, 120, &(struct status){ .node2 = STOPPED, .vip_on = "node1" });
	end(bench, 400);
	scan(bench, 1, 400, &availability);
	assert_interruption(availability_find(&availability, AVAILABILITY_RESOURCE, "vip"), 0, 101,
			    103, true, "node2 was stopped");
	assert_interruption(availability_find(&availability, AVAILABILITY_NODE, "node2"), 0, 100,
			    400, true, "node2 was stopped");
	availability_done(&availability);
}

/* The cause of a move back to a node is the reason why the node was away. */
static void test_moved_back(void **state)
{
	static const char *const away[] = { LOST, AWAY };
	for (size_t i = 0; i < ARRAY_SIZE(away); i++) {
		struct availability availability;
		void *own = NULL;
		assert_int_equal(set_up(&own), 0);
		begin(own, 0);
		say_status(own, 1, &(struct status){ .vip_on = "node1" });
		say_status(own, 100, &(struct status){ .vip_on = "node1", .node2 = away[i] });
		say_status(own, 300, &(struct status){ .vip_on = "node1" });
		say_status(own, 310, &(struct status){ .vip_on = NULL });
		say_status(own, 312, &(struct status){ .vip_on = "node2" });
		end(own, 400);
		scan(own, 1, 400, &availability);
		assert_interruption(availability_find(&availability, AVAILABILITY_RESOURCE, "vip"),
				    0, 310, 312, i == 1,
				    "the cluster stopped or moved it after node2 came back");
		availability_done(&availability);
		assert_int_equal(tear_down(&own), 0);
	}
}

/* A recording lasts until the end of its recorder, and an outage that begins with the last record counts, too. */
static void test_an_outage_may_last_until_the_end(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	struct error err;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node2" });
	say_status(bench, 100, &(struct status){ .node2 = LOST });
	end(bench, 1000);
	struct saved_history *saved = saved_history_open(bench->dir, &err);
	assert_int_equal(saved->from_ms, BEGIN_MS + SECOND);
	assert_int_equal(saved->until_ms, BEGIN_MS + 1000 * SECOND);
	saved_history_free(saved);
	scan(bench, 1, 1000, &availability);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_interruption(vip, 0, 100, 1000, false, "node2 was lost");
	assert_true(((struct availability_outage *)vip->outages.items)->open);
	availability_done(&availability);
	scan(bench, 1, 100, &availability);
	assert_interruption(availability_find(&availability, AVAILABILITY_RESOURCE, "vip"), 0, 100,
			    100, false, "node2 was lost");
	availability_done(&availability);
}

/* After its fencing the node is still cut off, and reports that nothing runs. */
static void test_a_node_that_is_cut_off_knows_nothing_of_the_others(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node2" });
	say_status(bench, 100, &(struct status){ .node2 = LOST });
	say_status(bench, 107, &(struct status){ .node2 = LOST, .vip_on = "node1" });
	say_status(bench, 120, &(struct status){ .cut_off = "node2" });
	say_status(bench, 160, &(struct status){ .vip_on = "node1" });
	end(bench, 1000);
	scan(bench, 1, 1000, &availability);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_int_equal(vip->outages.count, 1);
	assert_interruption(vip, 0, 100, 107, false, "node2 was lost");
	availability_done(&availability);
}

/* A person stops a resource and then deletes it. */
static void test_nobody_misses_what_was_removed(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 1, &(struct status){ .vip_on = "node2" });
	say_status(bench, 100, &(struct status){ .disabled = true });
	say_status(bench, 130, &(struct status){ .instead = "mail", .vip_on = "node2" });
	end(bench, 1000);
	scan(bench, 1, 1000, &availability);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_interruption(vip, 0, 100, 130, true, "it was disabled");
	assert_false(((struct availability_outage *)vip->outages.items)->open);
	availability_done(&availability);
}

static void test_services(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_servers(bench, 1, "UP", "UP");
	say_servers(bench, 10, "UP", "DOWN");
	say_servers(bench, 20, "DOWN", "DOWN");
	say_servers(bench, 61, "DOWN", "UP");
	say_servers(bench, 80, "MAINT", "MAINT");
	say_servers(bench, 90, "UP", "MAINT");
	end(bench, 101);
	scan(bench, 1, 101, &availability);
	const struct availability_entity *web =
		availability_find(&availability, AVAILABILITY_SERVICE, "web");
	assert_interruption(web, 0, 20, 61, false, "no server was left; b: refused");
	assert_interruption(web, 1, 80, 90, true, "all servers were in maintenance or draining");
	assert_int_equal(web->up_ms, 49 * SECOND);
	availability_done(&availability);
}

/* A server whose name cannot be resolved any more was not disabled by a person: this outage is not planned. */
static void test_names_that_do_not_resolve(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_servers(bench, 1, "UP", "UP");
	say_servers(bench, 20, "MAINT", "MAINT (resolution)");
	end(bench, 101);
	scan(bench, 1, 101, &availability);
	assert_interruption(availability_find(&availability, AVAILABILITY_SERVICE, "web"), 0, 20,
			    101, false, "no server was left; b: MAINT (resolution)");
	availability_done(&availability);
}

/* It is unknown whether an unreachable HAProxy still serves. That time is reported. */
static void test_a_silent_haproxy(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_servers(bench, 1, "UP", "UP");
	go_on(bench, 20);
	recorder_lost(bench->recorder, after(20), RECORDING_HAPROXY, "haproxy:lb1",
		      "No route to host");
	end(bench, 101);
	scan(bench, 1, 101, &availability);
	const struct availability_entity *web =
		availability_find(&availability, AVAILABILITY_SERVICE, "web");
	assert_int_equal(web->known_ms, 19 * SECOND);
	assert_int_equal(availability_unknown_ms(&availability, web), 81 * SECOND);
	const struct availability_unknown *unknown = web->unknown.items;
	assert_string_equal(unknown->cause, "HAProxy on lb1 did not respond: No route to host");
	const struct uptime_report report = {
		.cluster = "lab",
		.from_ms = BEGIN_MS + SECOND,
		.to_ms = BEGIN_MS + 101 * SECOND,
		.availability = &availability,
	};
	assert_written(&report, "text", NULL, "1m 21s");
	assert_written(&report, "text", NULL, "HAProxy on lb1 did not respond: No route to host");
	assert_written(&report, "csv", NULL,
		       "service,web,100.000,19.000,0.000,0,0.000,0,0,0,81.000\r\n");
	assert_written(&report, "csv", "interruptions",
		       "81.000,service,web,unknown,yes,HAProxy on lb1 did not respond");
	assert_written(&report, "html", NULL, "HAProxy on lb1 did not respond");
	assert_written(&report, "json", NULL, "\"unknown_ms\": 81000");
	assert_written(&report, "json", NULL, "\"not_answered\": [");
	availability_done(&availability);
}

/* Unrecorded time is neither up nor down, and a source that does not answer does not count as up. */
static void test_not_recorded(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	begin(bench, 0);
	say_status(bench, 0, &(struct status){ .vip_on = "node1" });
	end(bench, 100);
	begin(bench, 1000);
	say_status(bench, 1000, &(struct status){ .vip_on = "node1" });
	go_on(bench, 1100);
	recorder_lost(bench->recorder, after(1100), RECORDING_STATUS, "pacemaker", "timed out");
	say_status(bench, 1300, &(struct status){ .vip_on = "node1" });
	end(bench, 1400);
	scan(bench, 0, 2000, &availability);
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_int_equal(vip->outages.count, 0);
	assert_int_equal(vip->known_ms, (100 + 100 + 100) * SECOND);
	assert_int_equal(availability.blind.count, 2);
	const struct availability_unknown *blind = availability.blind.items;
	assert_int_equal(blind[0].from_ms, BEGIN_MS + 100 * SECOND);
	assert_int_equal(blind[0].to_ms, BEGIN_MS + 1000 * SECOND);
	assert_int_equal(blind[1].from_ms, BEGIN_MS + 1400 * SECOND);
	assert_int_equal(blind[1].to_ms, BEGIN_MS + 2000 * SECOND);
	availability_done(&availability);
}

static void set(struct availability *availability, int64_t at_ms, enum availability_state state,
		const char *cause)
{
	availability_set_time(availability, at_ms, 0);
	availability_set(availability, AVAILABILITY_RESOURCE, "vip", state, cause, NULL);
}

/* The states miss the end of the first outage: they still show it when the next one begins. The events have both. */
static void test_each_outage_has_its_own_cause(UNUSED void **state)
{
	struct availability states = { 0 };
	struct availability events = { 0 };
	set(&states, 1000, AVAILABILITY_UP, NULL);
	set(&states, 10000, AVAILABILITY_PLANNED, "it was disabled");
	set(&states, 14000, AVAILABILITY_UP, NULL);
	availability_end(&states, 60000);
	set(&events, 10000, AVAILABILITY_PLANNED, "ada had disabled it");
	set(&events, 11000, AVAILABILITY_UP, NULL);
	set(&events, 15000, AVAILABILITY_DOWN, "node2 was lost");
	set(&events, 19000, AVAILABILITY_UP, NULL);
	availability_end(&events, 60000);
	availability_complete(&events, &states, &states);
	availability_correct(&states, &events, 0);
	const struct availability_entity *vip =
		availability_find(&states, AVAILABILITY_RESOURCE, "vip");
	const struct availability_outage *outages = vip->outages.items;
	assert_int_equal(vip->outages.count, 2);
	assert_string_equal(outages[0].cause, "it was disabled");
	assert_string_equal(outages[1].cause, "node2 was lost");
	assert_false(outages[1].planned);
	assert_int_equal(availability_lost_ms(vip, true), 1000);
	assert_int_equal(availability_lost_ms(vip, false), 4000);
	availability_done(&states);
	availability_done(&events);
}

/* Events show an outage that goes on while nothing is recorded: that time stays unknown. */
static void test_an_outage_in_unrecorded_time(UNUSED void **state)
{
	struct availability states = { 0 };
	struct availability events = { 0 };
	states.begun_ms = 1000;
	set(&states, 1000, AVAILABILITY_UP, NULL);
	availability_blind(&states, 21000);
	availability_end(&states, 81000);
	set(&states, 81000, AVAILABILITY_UP, NULL);
	availability_end(&states, 101000);
	set(&events, 16000, AVAILABILITY_DOWN, "node2 was lost");
	set(&events, 82000, AVAILABILITY_UP, NULL);
	availability_end(&events, 101000);
	availability_correct(&states, &events, 0);
	const struct availability_entity *vip =
		availability_find(&states, AVAILABILITY_RESOURCE, "vip");
	assert_int_equal(availability_lost_ms(vip, false), 66000);
	assert_int_equal(vip->known_ms, 40000);
	assert_int_equal(vip->up_ms, 40000 - 5000 - 1000);
	availability_done(&states);
	availability_done(&events);
}

/* Sets the application db and its resource vip. */
static void set_both(struct availability *availability, int64_t at_ms,
		     enum availability_state application, enum availability_state resource)
{
	set(availability, at_ms, resource, "it failed");
	availability_set(availability, AVAILABILITY_APPLICATION, "db", application,
			 "not available on any node", NULL);
	availability_set_resource(availability, "db", "vip");
}

/* The first outage is that of the resource; the second goes on after it; the application has no part in the third. */
static void test_an_application_has_the_times_of_its_resource(UNUSED void **state)
{
	struct availability states = { 0 };
	struct availability events = { 0 };
	set_both(&states, 1000, AVAILABILITY_UP, AVAILABILITY_UP);
	set_both(&states, 10000, AVAILABILITY_DOWN, AVAILABILITY_DOWN);
	set_both(&states, 18000, AVAILABILITY_UP, AVAILABILITY_UP);
	set_both(&states, 110000, AVAILABILITY_DOWN, AVAILABILITY_DOWN);
	set_both(&states, 118000, AVAILABILITY_DOWN, AVAILABILITY_UP);
	set_both(&states, 170000, AVAILABILITY_UP, AVAILABILITY_UP);
	set_both(&states, 210000, AVAILABILITY_UP, AVAILABILITY_DOWN);
	set_both(&states, 218000, AVAILABILITY_UP, AVAILABILITY_UP);
	availability_end(&states, 300000);
	for (int64_t at_ms = 10000; at_ms < 300000; at_ms += 100000) {
		set(&events, at_ms, AVAILABILITY_DOWN, "node2 was lost");
		set(&events, at_ms + 14000, AVAILABILITY_UP, NULL);
	}
	availability_end(&events, 300000);
	availability_correct(&states, &events, 0);
	const struct availability_entity *db =
		availability_find(&states, AVAILABILITY_APPLICATION, "db");
	assert_int_equal(db->outages.count, 2);
	assert_int_equal(availability_lost_ms(db, false), 14000 + 60000);
	assert_int_equal(db->up_ms, db->known_ms - 14000 - 60000);
	availability_done(&states);
	availability_done(&events);
}

static void test_written(void **state)
{
	struct bench *bench = *state;
	struct availability availability;
	struct error err;
	begin(bench, 0);
	say_servers(bench, 0, "UP", "UP");
	say_servers(bench, 100, "DOWN", "DOWN");
	say_servers(bench, 141, "UP", "UP");
	end(bench, 1000);
	scan(bench, 0, 1000, &availability);
	const struct uptime_report report = {
		.cluster = "lab",
		.from_ms = BEGIN_MS,
		.to_ms = BEGIN_MS + 1000 * SECOND,
		.availability = &availability,
	};
	assert_written(
		&report, "text", NULL,
		"2026-12-20 08:01:40  41s          unplanned  service web: no server was left");
	assert_written(&report, "text", NULL, "95.900%");
	assert_written(&report, "csv", NULL,
		       "service,web,95.900,1000.000,41.000,1,0.000,0,0,0,0.000\r\n");
	assert_written(&report, "csv", "interruptions",
		       "2026-12-20T08:01:40Z,2026-12-20T08:02:21Z,41.000,service,web,no,yes,");
	assert_written(&report, "json", NULL, "\"available_ppm\": 959000");
	assert_written(&report, "html", NULL, "<!DOCTYPE html>");
	assert_false(uptime_report_write(&report, "csv", "nodes", stdout, &err));
	assert_written(&report, "html", NULL, "<rect class=\"down\" x=\"16\" y=\"0\" width=\"7\"");
	/* A budget that is used up exactly is still met. */
	struct uptime_report judged = report;
	judged.target_ppm = 959000;
	assert_written(&judged, "text", NULL,
		       "95.900%        41s      41s        -  met     none left\n");
	judged.target_ppm = 900000;
	assert_written(&judged, "text", NULL, "met     59s left (59%)\n");
	judged.target_ppm = 999000;
	assert_written(&judged, "html", NULL, "The 99.9% target was missed by web.");
	assert_written(&judged, "html", NULL,
		       ">missed</td><td data-title=\"Error budget\" class=\"number\">40s over<");
	assert_written(&judged, "csv", NULL, ",0,0,0,0.000,no,1.000,41.000\r\n");
	assert_written(&judged, "json", NULL, "\"budget_used_ms\": 41000");
	availability_done(&availability);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(test_planned_and_unplanned, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_lost_and_not_fenced, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_the_view_of_a_starting_node_is_no_outage,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_an_old_failure_is_no_cause, set_up, tear_down),
		cmocka_unit_test(test_an_interruption_by_a_person_is_planned),
		cmocka_unit_test_setup_teardown(test_a_clean_stop, set_up, tear_down),
		cmocka_unit_test(test_moved_back),
		cmocka_unit_test_setup_teardown(test_an_outage_may_last_until_the_end, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(
			test_a_node_that_is_cut_off_knows_nothing_of_the_others, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_nobody_misses_what_was_removed, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(test_services, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_names_that_do_not_resolve, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_a_silent_haproxy, set_up, tear_down),
		cmocka_unit_test_setup_teardown(test_not_recorded, set_up, tear_down),
		cmocka_unit_test(test_each_outage_has_its_own_cause),
		cmocka_unit_test(test_an_outage_in_unrecorded_time),
		cmocka_unit_test(test_an_application_has_the_times_of_its_resource),
		cmocka_unit_test_setup_teardown(test_written, set_up, tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
