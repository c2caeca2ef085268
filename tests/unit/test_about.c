/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a problem, an event, a failed action or a fencing is about. */

#include <string.h>

#include "base/attr.h"
#include "base/vec.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/rules/problems.h"
#include "report/problems/about.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/built.h"
#include "support/test.h"

static void check_about(const struct built *built, const struct table *table, size_t row,
			enum subject_kind kind, const char *key)
{
	struct subject subject;
	struct vec about = { 0 };
	table_subject(table, &built->wc, row, &subject);
	subjects_about(&built->wc, &subject, &about);
	const struct subject *thing = about.items;
	assert_int_equal(about.count, 1);
	assert_int_equal(thing->kind, kind);
	assert_string_equal(thing->key, key != NULL ? key : subject.key);
	vec_done(&about);
}

static void what_happened_is_about_a_thing(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "web-clone", NULL);
	for (int i = 0; i < 2; i++)
		builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "web", NULL),
			    PCMK_ROLE_STARTED, i == 0 ? "n1" : "n2");
	builder_failure(b, "web", "monitor", "n1", 7, 1);
	builder_failure(b, "gone", "monitor", "n1", 8, 1);
	builder_fencing(b, "n2", "success");
	builder_haproxy(b, "lb");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	builder_row(b, HAP_SERVER, "api", "s1", "DOWN");
	struct built built = built_new(b);
	struct events *events = events_new();
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_NODE, SEVERITY_INFO, "n1", "%s", "one");
	event_set_owner(event_list_add(&list, EVENT_STARTED, SEVERITY_INFO, "web@n2", "%s", "two"),
			strlen("web"));
	event_set_owner(event_list_add(&list, EVENT_PROXY, SEVERITY_INFO, "api/s1", "%s", "three"),
			strlen("api"));
	event_list_add(&list, EVENT_CLUSTER, SEVERITY_INFO, "", "%s", "four");
	events_add(events, &list, NULL, BUILDER_NOW_MS);
	built.wc.events = events;

	check_about(&built, &failures_table, 0, SUBJECT_RESOURCE, "web-clone/web@n1");
	check_about(&built, &failures_table, 1, SUBJECT_FAILURE, NULL);
	check_about(&built, &fencing_table, 0, SUBJECT_NODE, "n2");
	check_about(&built, &nodes_table, 0, SUBJECT_NODE, NULL);
	check_about(&built, &events_table, 0, SUBJECT_CLUSTER, "");
	check_about(&built, &events_table, 1, SUBJECT_PROXY, "server lb api/s1");
	check_about(&built, &events_table, 2, SUBJECT_RESOURCE, "web-clone/web@n2");
	check_about(&built, &events_table, 3, SUBJECT_NODE, "n1");
	event_list_done(&list);
	events_free(events);
	built_done(&built);
}

/* Which has commands of its own: maintenance-mode off. */
static void a_problem_of_the_whole_is_about_the_cluster(void **state)
{
	struct builder *b = builder_new();
	builder_pacemaker(b)->maintenance_mode = TRI_TRUE;
	struct built built = built_new(b);
	struct problems *problems = problems_judge(built.cluster, NULL, BUILDER_NOW_MS, NULL);
	built.wc.problems = problems;
	size_t row = 0;
	while (strcmp(problems->items[row].code, "maintenance-mode") != 0)
		row++;
	check_about(&built, &problems_table, row, SUBJECT_CLUSTER, "");
	problems_free(problems);
	built_done(&built);
}

static void a_problem_is_of_the_haproxy_that_has_it(void **state)
{
	static const struct problem items[] = {
		{ .id = PROBLEM_SERVER_DOWN,
		  .about = { .kind = ENTITY_SERVER, .name = "api/web1" },
		  .code = "server-down",
		  .subject = "api/web1",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_SERVER_FLAPPING,
		  .about = { .kind = ENTITY_SERVER, .name = "api/web1" },
		  .code = "server-flapping",
		  .subject = "api/web1",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_SERVER_MAINT,
		  .about = { .kind = ENTITY_SERVER, .name = "api/web1" },
		  .code = "server-maint",
		  .subject = "api/web1",
		  .cause = PROBLEM_NO_CAUSE },
	};
	static const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	struct builder *b = builder_new();
	static const char *const instances[] = { "lb1", "lb2", "lb3" };
	for (size_t i = 0; i < ARRAY_SIZE(instances); i++) {
		builder_haproxy(b, instances[i]);
		builder_row(b, HAP_SERVER, "api", "web1",
			    i == 1   ? "DOWN"
			    : i == 2 ? "MAINT"
				     : "UP");
		builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	}
	struct built built = built_new(b);
	struct events *events = events_new();
	struct event_list list = { 0 };
	event_set_location(event_set_owner(event_list_add(&list, EVENT_PROXY, SEVERITY_INFO,
							  "api/web1", "%s", "one"),
					   strlen("api")),
			   "lb2");
	event_set_location(event_set_owner(event_list_add(&list, EVENT_PROXY, SEVERITY_INFO,
							  "api/web1", "%s", "two"),
					   strlen("api")),
			   "gone");
	event_set_location(event_set_owner(event_list_add(&list, EVENT_FLAPPING, SEVERITY_INFO,
							  "api/web1", "%s", "x"),
					   strlen("api")),
			   "lb3");
	events_add(events, &list, NULL, BUILDER_NOW_MS);
	built.wc.events = events;
	built.wc.problems = &problems;

	check_about(&built, &problems_table, 0, SUBJECT_PROXY, "server lb2 api/web1");
	check_about(&built, &problems_table, 1, SUBJECT_PROBLEM, NULL); /* in which? */
	check_about(&built, &problems_table, 2, SUBJECT_PROXY, "server lb3 api/web1");
	check_about(&built, &events_table, 0, SUBJECT_PROXY, "server lb3 api/web1");
	check_about(&built, &events_table, 1, SUBJECT_EVENT, NULL);
	check_about(&built, &events_table, 2, SUBJECT_PROXY, "server lb2 api/web1");
	event_list_done(&list);
	events_free(events);
	built_done(&built);
}

static void a_problem_of_several_haproxies_is_about_each(void **state)
{
	static const struct problem items[] = {
		{ .id = PROBLEM_SERVER_DOWN,
		  .about = { .kind = ENTITY_SERVER, .name = "api/web1" },
		  .code = "server-down",
		  .subject = "api/web1",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_SERVER_DOWN_BUT_STARTED,
		  .about = { .kind = ENTITY_SERVER, .name = "api/web1" },
		  .code = "server-down-but-started",
		  .subject = "api/web1",
		  .cause = PROBLEM_NO_CAUSE },
	};
	static const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "api", "web1", "DOWN");
	builder_haproxy(b, "lb2");
	builder_row(b, HAP_SERVER, "api", "web1", "DOWN");
	struct built built = built_new(b);
	built.wc.problems = &problems;
	struct vec about = { 0 };
	for (size_t row = 0; row < ARRAY_SIZE(items); row++) {
		struct subject subject;
		table_subject(&problems_table, &built.wc, row, &subject);
		subjects_about(&built.wc, &subject, &about);
	}
	const struct subject *things = about.items;
	assert_int_equal(about.count, 2); /* not four: a thing is taken once */
	assert_string_equal(things[0].key, "server lb1 api/web1");
	assert_string_equal(things[1].key, "server lb2 api/web1");
	vec_done(&about);
	built_done(&built);
}

static void a_connection_is_not_its_remote_node(void **state)
{
	static const struct problem items[] = {
		{ .id = PROBLEM_RESOURCE_FAILED,
		  .about = { .kind = ENTITY_RESOURCE, .name = "rem1" },
		  .code = "resource-failed",
		  .subject = "rem1",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_NODE_OFFLINE,
		  .about = { .kind = ENTITY_NODE, .name = "rem1" },
		  .code = "node-offline",
		  .subject = "rem1",
		  .cause = PROBLEM_NO_CAUSE },
	};
	static const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "rem1", "rem1", PCMK_NODE_REMOTE);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "rem1", "ocf:pacemaker:remote"),
		    PCMK_ROLE_STARTED, "n1");
	builder_failure(b, "rem1", "monitor", "n1", 7, 1);
	struct built built = built_new(b);
	struct events *events = events_new();
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_NODE, SEVERITY_INFO, "rem1", "%s", "one");
	event_list_add(&list, EVENT_RESOURCE, SEVERITY_INFO, "rem1", "%s", "two");
	events_add(events, &list, NULL, BUILDER_NOW_MS);
	built.wc.events = events;
	built.wc.problems = &problems;

	check_about(&built, &failures_table, 0, SUBJECT_RESOURCE, "rem1");
	check_about(&built, &problems_table, 0, SUBJECT_RESOURCE, "rem1");
	check_about(&built, &problems_table, 1, SUBJECT_NODE, "rem1");
	check_about(&built, &events_table, 0, SUBJECT_RESOURCE, "rem1");
	check_about(&built, &events_table, 1, SUBJECT_NODE, "rem1");
	event_list_done(&list);
	events_free(events);
	built_done(&built);
}

/* A group, a node, a backend, a frontend and a ticket may have one name. */
static void a_problem_belongs_to_the_kind_of_thing_of_its_rule(void **state)
{
	static const struct problem items[] = {
		{ .id = PROBLEM_BACKEND_DEGRADED,
		  .about = { .kind = ENTITY_BACKEND, .name = "shop" },
		  .code = "backend-degraded",
		  .subject = "shop",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_FRONTEND_FULL,
		  .about = { .kind = ENTITY_FRONTEND, .name = "shop" },
		  .code = "frontend-full",
		  .subject = "shop",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_RESOURCE_STOPPED,
		  .about = { .kind = ENTITY_RESOURCE, .name = "shop" },
		  .code = "resource-stopped",
		  .subject = "shop",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_NODE_STANDBY,
		  .about = { .kind = ENTITY_NODE, .name = "shop" },
		  .code = "node-standby",
		  .subject = "shop",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_TICKET_NOT_GRANTED,
		  .about = { .kind = ENTITY_TICKET, .name = "shop" },
		  .code = "ticket-not-granted",
		  .subject = "shop",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_HAPROXY_RELOADED,
		  .about = { .kind = ENTITY_HAPROXY, .name = "shop" },
		  .code = "haproxy-reloaded",
		  .subject = "shop",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_BACKEND_DOWN,
		  .about = { .kind = ENTITY_BACKEND, .name = "mail" },
		  .code = "backend-down",
		  .subject = "mail",
		  .cause = PROBLEM_NO_CAUSE },
	};
	static const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	struct builder *b = builder_members("shop", NULL);
	builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
	builder_resource(b, NULL, PCMK_GROUP, "mail", NULL);
	builder_ticket(b, "shop", "revoked");
	builder_haproxy(b, "lb");
	builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "FULL");
	builder_row(b, HAP_SERVER, "shop", "s1", "UP");
	builder_row(b, HAP_SERVER, "shop", "s2", "DOWN");
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	struct built built = built_new(b);
	struct events *events = events_new();
	struct event_list list = { 0 };
	event_set_location(event_list_add(&list, EVENT_PROXY, SEVERITY_INFO, "shop", "%s", "one"),
			   "lb");
	events_add(events, &list, NULL, BUILDER_NOW_MS);
	built.wc.events = events;
	built.wc.problems = &problems;
	check_about(&built, &problems_table, 0, SUBJECT_PROXY, "server lb shop/s2");
	check_about(&built, &problems_table, 1, SUBJECT_PROXY, "frontend lb shop/FRONTEND");
	check_about(&built, &problems_table, 2, SUBJECT_RESOURCE, "shop");
	check_about(&built, &problems_table, 3, SUBJECT_NODE, "shop");
	check_about(&built, &problems_table, 4, SUBJECT_TICKET, "shop");
	check_about(&built, &problems_table, 5, SUBJECT_PROBLEM, NULL);
	check_about(&built, &problems_table, 6, SUBJECT_PROBLEM, NULL);
	check_about(&built, &events_table, 0, SUBJECT_PROXY, "server lb shop/s2");
	event_list_done(&list);
	events_free(events);
	built_done(&built);
}

/* What can be done about a left-over is done with the resource: clear. */
static void a_constraint_is_about_its_resource(void **state)
{
	static const struct problem items[] = {
		{ .id = PROBLEM_LEFTOVER_CONSTRAINT,
		  .about = { .kind = ENTITY_RESOURCE, .name = "vip" },
		  .code = "leftover-constraint",
		  .subject = "cli-ban-vip-on-n2",
		  .cause = PROBLEM_NO_CAUSE },
		{ .id = PROBLEM_LEFTOVER_CONSTRAINT,
		  .about = { .kind = ENTITY_RESOURCE, .name = "vip" },
		  .code = "leftover-constraint",
		  .subject = "cli-prefer-vip",
		  .cause = PROBLEM_NO_CAUSE },
	};
	static const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "n1");
	builder_ban(b, "cli-ban-vip-on-n2", "vip", "n2");
	builder_cib(b, "<constraints><rsc_location id='cli-prefer-vip' rsc='vip' node='n1'"
		       " score='INFINITY'/></constraints>");
	struct built built = built_new(b);
	built.wc.problems = &problems;
	check_about(&built, &problems_table, 0, SUBJECT_RESOURCE, "vip");
	check_about(&built, &problems_table, 1, SUBJECT_RESOURCE, "vip");
	check_about(&built, &bans_table, 0, SUBJECT_RESOURCE, "vip");
	built_done(&built);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_happened_is_about_a_thing),
		cmocka_unit_test(a_problem_of_the_whole_is_about_the_cluster),
		cmocka_unit_test(a_problem_is_of_the_haproxy_that_has_it),
		cmocka_unit_test(a_problem_of_several_haproxies_is_about_each),
		cmocka_unit_test(a_connection_is_not_its_remote_node),
		cmocka_unit_test(a_problem_belongs_to_the_kind_of_thing_of_its_rule),
		cmocka_unit_test(a_constraint_is_about_its_resource),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
