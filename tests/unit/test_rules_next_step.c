/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The step that the reason of a failure leads to, also if only the logs of the nodes have it. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "parsers/catalogue/catalogue.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/test.h"

#define NOW BUILDER_NOW_MS

/* The agent gives no reason, and only the log of another node was read. A change that can have caused the failure is taken back first. */
static void a_logged_reason_chooses_the_step(void **state)
{
	struct history *h = history_new();
	struct builder *b = builder_members("node1", "node2", NULL);
	struct event_list past = { 0 };
	plane_stop(builder_resource(b, NULL, PCMK_PRIMITIVE, "stamp", "ocf:pacemaker:Dummy"));
	builder_cib(b, "<resources><primitive id='stamp' class='ocf' provider='pacemaker' "
		       "type='Dummy'><instance_attributes id='a'><nvpair id='s' name='state' "
		       "value='/srv/own/state'/></instance_attributes></primitive></resources>");
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	struct pcmk_failure *failure = builder_failure(b, "stamp", "start", "node2", 9, 1);
	failure->key = "stamp_start_0";
	failure->last_change.ms = NOW;
	struct event *event = event_list_add(&past, EVENT_RESOURCE, SEVERITY_WARNING, "stamp",
					     "start of stamp failed on node1");
	event->logged = TIMELINE_FAILURE;
	event->wall_ms = NOW - 1000;
	event_set_location(event, "node1");
	event_set_statement(event, &(struct statement){ .state = "failed",
							.why = "error: touch: cannot touch "
							       "'/srv/own/state': No such file or "
							       "directory" });
	struct cluster *cluster = builder_join(b, NULL, 0);
	static const char *const commands[] = {
		("ssh node2 \"grep -e '(stamp)' -e 'stamp_start_0[[@ ]' "
		 "/var/log/pacemaker/pacemaker.log\""),
		"ssh node2 namei --long /srv/own/state",
		"holter do delete-parameter stamp state",
	};
	static const char *const others[] = {
		"once you know the cause",
		"create the missing path on every node, or fix state on stamp, then",
		"then",
	};
	struct old_value added = { OLD_VALUE_PARAMETER, "stamp", .name = "state",
				   .is = "/srv/own/state", .at_ms = NOW - 2000 };
	const struct vec settings = { .items = &added, .count = 1 };
	for (size_t i = 0; i < ARRAY_SIZE(commands); i++) {
		if (i == 1)
			recalled_reasons(h, &past);
		else if (i == 2)
			recalled_old_values(&h->old_values, &past, &settings);
		struct judged judged = { cluster, problems_judge(cluster, h, NOW + 60000, NULL) };
		const struct problem *p = judged_find(&judged, "resource-stopped", "stamp");
		assert_string_equal(problem_command(p), commands[i]);
		assert_string_equal(PROBLEM_OTHERWISE(p), others[i]);
		problems_free(judged.problems);
	}
	event_list_done(&past);
	cluster_free(cluster);
	history_free(h);
}

static void a_slow_start_leads_to_the_log_and_a_slow_monitor_to_the_load(void **state)
{
	static const char *const steps[][2] = {
		{ "start", "ssh node1 journalctl --unit=pacemaker --lines=50" },
		{ "monitor", "ssh node1 uptime" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(steps); i++) {
		struct plane p = plane_new();
		plane_stop(p.vip);
		builder_failure(p.b, "vip", steps[i][0], "node1", 40, 1)->exit_reason =
			"it timed out";
		struct judged judged = judged_build(p.b);
		assert_string_equal(
			problem_command(judged_find(&judged, "resource-stopped", "vip")),
			steps[i][1]);
		judged_done(&judged);
	}
}

#define PARAMETER(name, value) "<nvpair id='" name "' name='" name "' value='" value "'/>"

/* "db" has failed to start on the only node. */
static struct judged judge_failed_start(const char *agent, const char *parameters,
					const char *reason, struct arena *arena)
{
	struct builder *b = builder_members("node1", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE; /* there is no device */
	builder_resource(b, NULL, PCMK_PRIMITIVE, "db", agent);
	builder_history(b, "db", "node1", PCMK_INFINITY, PCMK_INFINITY);
	builder_failure(b, "db", "start", "node1", 5, 1)->exit_reason = reason;
	builder_cib(b, arena_printf(arena,
				    "<resources><primitive id='db' class='ocf' "
				    "provider='heartbeat' type='%s'><instance_attributes "
				    "id='a'>%s</instance_attributes></primitive></resources>",
				    strrchr(agent, ':') + 1, parameters));
	return judge_snapshot(builder_snapshot(b));
}

/* Otherwise the operator is asked for the value. */
static void a_parameter_is_changed_only_if_that_makes_a_difference(void **state)
{
	static const char lvs[] = "The IPv6 does not support lvs_support";
	static const char mode[] = "external_standby_node_list requires rep_mode=sync.";
	static const struct {
		const char *agent, *parameters, *reason, *command;
	} rows[] = {
		{ "ocf:heartbeat:IPaddr2", PARAMETER("lvs_support", "true"), lvs,
		  "holter do delete-parameter db lvs_support" },
		{ "ocf:heartbeat:IPaddr2", "", lvs, "holter do set-parameter db lvs_support" },
		{ "ocf:heartbeat:pgsql", "", mode, "holter do set-parameter db rep_mode sync" },
		{ "ocf:heartbeat:pgsql", PARAMETER("rep_mode", "async"), mode,
		  "holter do set-parameter db rep_mode sync" },
		{ "ocf:heartbeat:pgsql", PARAMETER("rep_mode", "sync"), mode,
		  "holter do set-parameter db rep_mode" },
		{ "ocf:heartbeat:pgsql", "",
		  "Replication(rep_mode=async or sync) requires Master/Slave configuration.",
		  "crm_resource --resource=db --query-xml-raw" },
		{ "systemd:mariadb", "", "failed",
		  "ssh node1 journalctl --unit=mariadb --lines=50" },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_failed_start(rows[i].agent, rows[i].parameters,
							  rows[i].reason, arena);
		const struct problem *p = judged_find(&judged, "resource-stopped", "db");
		assert_string_equal(text_or(problem_command(p), ""), rows[i].command);
		assert_mentions(problem_otherwise_command(p), "cleanup");
		judged_done(&judged);
	}
	arena_free(arena);
}

static void a_known_reason_is_explained(void **state)
{
	struct arena *arena = arena_new();
	struct judged judged =
		judge_failed_start("ocf:heartbeat:Filesystem", "",
				   "DANGER! ext4 on /dev/sdb is NOT cluster-aware!", arena);
	assert_mentions(judged.problems->items[0].text, "would be corrupted");
	judged_done(&judged);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_logged_reason_chooses_the_step),
		cmocka_unit_test(a_slow_start_leads_to_the_log_and_a_slow_monitor_to_the_load),
		cmocka_unit_test(a_parameter_is_changed_only_if_that_makes_a_difference),
		cmocka_unit_test(a_known_reason_is_explained),
	};
	char path[4096];
	const char *const dirs[] = { path, NULL };
	snprintf(path, sizeof(path), "%s/messages", getenv("HOLTER_SRCDIR"));
	catalogue_share(dirs);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
