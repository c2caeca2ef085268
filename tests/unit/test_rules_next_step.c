/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The step that the reason of a failure leads to, also if only the logs of the nodes have it. */

#include <stdio.h>
#include <stdlib.h>

#include "base/attr.h"
#include "base/vec.h"
#include "catalogue/catalogue.h"
#include "changes/events.h"
#include "changes/history.h"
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
	event->word = "failure";
	event->wall_ms = NOW - 1000;
	event_set_place(event, "node1");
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
		assert_string_equal(p->command, commands[i]);
		assert_string_equal(p->otherwise, others[i]);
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
		assert_string_equal(judged_find(&judged, "resource-stopped", "vip")->command,
				    steps[i][1]);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_logged_reason_chooses_the_step),
		cmocka_unit_test(a_slow_start_leads_to_the_log_and_a_slow_monitor_to_the_load),
	};
	char path[4096];
	const char *const folders[] = { path, NULL };
	snprintf(path, sizeof(path), "%s/messages", getenv("HOLTER_SRCDIR"));
	catalogue_share(folders);
	return cmocka_run_group_tests(tests, NULL, NULL);
}
