/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "diagnosis/changes/events.h"
#include "model/problem.h"
#include "report/problems/finding.h"
#include "support/built.h"
#include "support/remedies.h"
#include "support/test.h"

static struct remedy_step why = { STEP_SHOWN("crm_resource --why --resource=vip") };
static const struct remedy_step cleanup = { STEP_SHOWN("crm_resource --cleanup -r vip"),
					    .lead_in = "once the cause is fixed" };
static struct remedy_step unstandby = { STEP_SHOWN("pcs node unstandby n1") };
static const struct problem items[] = {
	{ .severity = SEVERITY_CRITICAL,
	  .id = PROBLEM_NODE_UNCLEAN,
	  .about = { .kind = ENTITY_NODE, .name = "n1" },
	  .code = "node-unclean",
	  .subject = "n1",
	  .text = "n1 is unclean",
	  .evidence = "pacemaker: n1 unclean=true",
	  .since_ms = BUILDER_NOW_MS - 180000,
	  .cause = PROBLEM_NO_CAUSE },
	{ .severity = SEVERITY_WARNING,
	  .id = PROBLEM_RESOURCE_STOPPED,
	  .about = { .kind = ENTITY_RESOURCE, .name = "vip" },
	  .code = "resource-stopped",
	  .subject = "vip",
	  .text = "vip is stopped\033[31m",
	  .steps = { &why, 1, 1 },
	  .advice = { &why, &cleanup },
	  .since_ms = -1,
	  .cause = 0 },
	{ .severity = SEVERITY_WARNING,
	  .id = PROBLEM_NODE_STANDBY,
	  .about = { .kind = ENTITY_NODE, .name = "n1" },
	  .code = "node-standby",
	  .subject = "n1",
	  .text = "n1 is in standby",
	  .steps = { &unstandby, 1, 1 },
	  .since_ms = -1,
	  .cause = PROBLEM_NO_CAUSE },
};
static const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };

static struct built two_nodes(void)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", NULL);
	struct built built = built_new(b);
	built.wc.problems = &problems;
	return built;
}

static const struct problem *find(const struct built *built, enum subject_kind kind,
				  const char *key, bool command)
{
	struct subject subject;
	assert_true(subject_set(&subject, kind, key));
	return finding_worst_problem(&built->wc, &subject, command);
}

static void an_entity_has_its_gravest_problem(UNUSED void **state)
{
	struct built built = two_nodes();
	assert_ptr_equal(find(&built, SUBJECT_NODE, "n1", false), &items[0]);
	assert_ptr_equal(find(&built, SUBJECT_NODE, "n1", true), &items[2]);
	assert_ptr_equal(find(&built, SUBJECT_RESOURCE, "vip", true), &items[1]);
	assert_ptr_equal(find(&built, SUBJECT_PROBLEM, "node-standby:n1", true), &items[2]);
	assert_null(find(&built, SUBJECT_PROBLEM, "node-unclean:n1", true));
	assert_null(find(&built, SUBJECT_NODE, "n2", false));
	built_done(&built);
}

static void a_finding_has_its_cause_effects_and_next_step(UNUSED void **state)
{
	struct built built = two_nodes();
	struct arena *arena = arena_new();
	const char *text = finding_text(&built.wc, &items[0], BUILDER_NOW_MS, arena);
	assert_ptr_equal(strstr(text, "critical: n1 is unclean (node-unclean)\n"), text);
	assert_non_null(strstr(text, "\n"
				     "  evidence  pacemaker: n1 unclean=true\n"));
	assert_non_null(strstr(text, "\n"
				     "  since     3m ago"));
	assert_non_null(strstr(text, "\n    warning: vip is stopped\xEF\xBF\xBD[31m (resource"));
	assert_null(strstr(text, "standby"));
	text = finding_text(&built.wc, &items[1], BUILDER_NOW_MS, arena);
	assert_non_null(strstr(text, "\n  cause     n1 is unclean\n"));
	assert_non_null(strstr(
		text, "\n"
		      "  next      crm_resource --why --resource=vip\n"
		      "  then      once the cause is fixed: crm_resource --cleanup -r vip\n"));
	arena_free(arena);
	built_done(&built);
}

/* An event group from the logs of the last day is the reason only if it is about the same kind of
 * problem, and that is not over. */
static void a_summary_from_the_logs_is_the_reason(UNUSED void **state)
{
	static const struct {
		enum timeline_kind kind;
		bool is_over;
		bool is_why;
	} rows[] = { { TIMELINE_NODE_LOST, false, true },
		     { TIMELINE_NODE_LOST, false, true },
		     { TIMELINE_NODE_LOST, true, false },
		     { TIMELINE_CONFIGURATION, false, false } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct built built = two_nodes();
		struct arena *arena = arena_new();
		struct event_list past = { 0 };
		struct events *events = events_new();
		const struct event_cover cover = { .since_ms = BUILDER_NOW_MS - 3600000 };
		struct event *event = event_list_add(&past, EVENT_NODE, SEVERITY_CRITICAL, "n1",
						     "n1 was lost (its power failed)");
		event->wall_ms = BUILDER_NOW_MS - 200000;
		event->part = EVENT_SUMMARY;
		event->logged = rows[i].kind;
		event_set_statement(event,
				    &(struct statement){ .state = "n1 was lost (its power failed)",
							 .why = "its power failed" });
		if (rows[i].is_over) {
			event = event_list_add(&past, EVENT_NODE, SEVERITY_OK, "n1", "n1 joined");
			event->part = EVENT_SUMMARY;
			event->wall_ms = BUILDER_NOW_MS - 100000;
		}
		events_add_past(events, &past, &cover);
		/* Event groups that were read at the start count, and so do those that were read
		 * since then. */
		*(i % 2 == 0 ? &built.wc.logged : &built.wc.events) = events;
		const char *text = finding_text(&built.wc, &items[0], BUILDER_NOW_MS, arena);
		assert_int_equal(strstr(text, "\n"
					      "  reason    its power failed\n") != NULL,
				 rows[i].is_why);
		event_list_done(&past);
		events_free(events);
		arena_free(arena);
		built_done(&built);
	}
}

static void a_logged_error_of_an_agent_is_the_reason(UNUSED void **state)
{
	const struct problem failed = {
		.severity = SEVERITY_CRITICAL,
		.id = PROBLEM_FAILED_ACTION,
		.about = { .kind = ENTITY_RESOURCE, .name = "vip", .node = "n1" },
		.code = "failed-action",
		.subject = "vip@n1",
		.text = "vip failed on n1 (start: error)",
		.statement.reason = "start: error",
		.lacks_reason = true,
		.since_ms = -1,
		.cause = PROBLEM_NO_CAUSE
	};
	const struct problems one = { .items = &failed, .count = 1 };
	const struct event_cover cover = { .since_ms = BUILDER_NOW_MS - 3600000 };
	struct built built = two_nodes();
	struct arena *arena = arena_new();
	struct event_list past = { 0 };
	struct events *events = events_new();
	struct event *event = event_list_add(&past, EVENT_RESOURCE, SEVERITY_WARNING, "vip",
					     "start of vip failed on n1");
	event->part = EVENT_BELOW;
	event->logged = TIMELINE_FAILURE;
	event_set_statement(event, &(struct statement){ .state = "start of vip failed on n1",
							.why = "error: no such file" });
	events_add_past(events, &past, &cover);
	built.wc.events = events;
	built.wc.problems = &one;
	assert_non_null(strstr(finding_text(&built.wc, &failed, BUILDER_NOW_MS, arena),
			       "\n"
			       "  reason    error: no such file\n"));
	event_list_done(&past);
	events_free(events);
	arena_free(arena);
	built_done(&built);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_entity_has_its_gravest_problem),
		cmocka_unit_test(a_finding_has_its_cause_effects_and_next_step),
		cmocka_unit_test(a_summary_from_the_logs_is_the_reason),
		cmocka_unit_test(a_logged_error_of_an_agent_is_the_reason),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
