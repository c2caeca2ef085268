/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "actions/interruption/forecast.h"
#include "actions/interruption/measured.h"
#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/path/build.h"
#include "model/live_incident.h"
#include "support/built.h"
#include "support/test.h"

#define IP    "ocf:heartbeat:IPaddr2"
#define DUMMY "ocf:pacemaker:Dummy"
#define IP_XML \
	"<primitive id='ip' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a'><nvpair id='b' name='ip' value='192.0.2.1'/>" \
	"</instance_attributes></primitive>"

/* A cluster, the durations that are known, and the actions that its scheduler plans. */
struct scene {
	struct arena *arena;
	struct builder *builder;
	struct durations durations;
	struct transition_action actions[16];
	struct transition transition;
	const char *lost;
	bool fences;
	struct forecast forecast;
	int64_t last_ms; /* when the last line of the order happens */
};

static void scene_begin(struct scene *s)
{
	*s = (struct scene){ .arena = arena_new(), .builder = builder_new() };
	s->durations.arena = s->arena;
	s->transition.actions = s->actions;
	s->transition.fencing_ms = -1;
	for (size_t i = 0; i < 3; i++) {
		static const char *const names[] = { "n1", "n2", "n3" };
		builder_node(s->builder, names[i], names[i], PCMK_NODE_MEMBER);
	}
}

static void took(struct scene *s, const char *resource, const char *agent, enum work work,
		 int64_t ms)
{
	const struct done_operation done = {
		.resource = resource, .agent = agent, .node = "n1", .work = work, .took_ms = ms - 30
	};
	durations_add(&s->durations, &done);
}

/* Adds an action that waits for up to two earlier ones; -1: none. */
static void act(struct scene *s, enum work work, const char *resource, const char *agent,
		const char *node, int first, int second)
{
	uint32_t *after = arena_array(s->arena, 2, sizeof(*after));
	struct transition_action *a = &s->actions[s->transition.count++];
	*a = (struct transition_action){ .work = work,
					 .resource = resource,
					 .agent = agent,
					 .node = node,
					 .timeout_ms = 40000,
					 .after = after };
	if (first >= 0)
		after[a->after_count++] = (uint32_t)first;
	if (second >= 0)
		after[a->after_count++] = (uint32_t)second;
}

/* The forecast: each interruption as a sentence, then the order of the actions. */
static const char *scene_end(struct scene *s)
{
	static char said[1024];
	const struct transition *const one[] = { &s->transition };
	struct built built = built_new(s->builder);
	const struct forecast_input input = {
		.cluster = built.cluster,
		.transitions = one,
		.transition_count = 1,
		.durations = &s->durations,
		.lost = &s->lost,
		.lost_count = s->lost != NULL,
		.fences = s->fences,
		.notice = { 2000, 4000, 6000 },
	};
	char text[256];
	size_t len = 0;
	said[0] = '\0';
	forecast_compute(&input, s->arena, &s->forecast);
	for (size_t i = 0; i < s->forecast.count; i++)
		len += (size_t)snprintf(
			said + len, sizeof(said) - len, "%s\n",
			interruption_text(&s->forecast.items[i], text, sizeof(text)));
	for (size_t i = 0; i < s->forecast.order_count; i++) {
		len += (size_t)snprintf(said + len, sizeof(said) - len, "%s\n",
					s->forecast.order[i].text);
		s->last_ms = s->forecast.order[i].at_ms;
	}
	durations_done(&s->durations);
	arena_free(s->arena);
	built_done(&built);
	return said;
}

static struct pcmk_resource *run_on(struct scene *s, struct pcmk_resource *parent, const char *id,
				    const char *agent, enum pcmk_role role, const char *node)
{
	struct pcmk_resource *r = builder_resource(s->builder, parent, PCMK_PRIMITIVE, id, agent);
	builder_run(s->builder, r, role, node);
	return r;
}

/* The interruption lasts from the begin of the stop to the end of the start. */
static void a_move_is_a_stop_and_a_start(void **state)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "mail", DUMMY, PCMK_ROLE_STARTED, "n1");
	took(&s, "mail", DUMMY, WORK_STOP, 1000);
	took(&s, "mail", DUMMY, WORK_START, 3000);
	act(&s, WORK_STOP, "mail", DUMMY, "n1", -1, -1);
	act(&s, WORK_START, "mail", DUMMY, "n2", 0, -1);
	assert_string_equal(scene_end(&s), "mail is down for about 4s (2s to 8s)\n"
					   "mail moves from n1 to n2\n");
}

/* The address answers until the end of its stop, so a slow stop costs nothing. */
static void an_address_answers_until_its_stop_has_ended(void **state)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "ip", IP, PCMK_ROLE_STARTED, "n1");
	builder_cib(s.builder, "<resources>" IP_XML "</resources>");
	took(&s, "ip", IP, WORK_STOP, 10000);
	took(&s, "ip", IP, WORK_START, 2000);
	act(&s, WORK_STOP, "ip", IP, "n1", -1, -1);
	act(&s, WORK_START, "ip", IP, "n2", 0, -1);
	assert_string_equal(scene_end(&s), "ip (VIP) is down for about 2s (1s to 4s)\n"
					   "ip moves from n1 to n2\n");
}

/* Users need all members of a group. The longest interruption comes first. */
static void a_group_is_back_with_its_last_member(void **state)
{
	struct scene s;
	scene_begin(&s);
	struct pcmk_resource *web = builder_resource(s.builder, NULL, PCMK_GROUP, "web", NULL);
	run_on(&s, web, "disk", DUMMY, PCMK_ROLE_STARTED, "n1");
	run_on(&s, web, "site", DUMMY, PCMK_ROLE_STARTED, "n1");
	run_on(&s, NULL, "batch", DUMMY, PCMK_ROLE_STARTED, "n1");
	took(&s, "disk", DUMMY, WORK_STOP, 1000);
	took(&s, "disk", DUMMY, WORK_START, 1000);
	act(&s, WORK_STOP, "site", DUMMY, "n1", -1, -1);
	act(&s, WORK_STOP, "disk", DUMMY, "n1", 0, -1);
	act(&s, WORK_START, "disk", DUMMY, "n2", 1, -1);
	act(&s, WORK_START, "site", DUMMY, "n2", 2, -1);
	act(&s, WORK_STOP, "batch", DUMMY, "n1", -1, -1);
	act(&s, WORK_START, "batch", DUMMY, "n2", 4, -1);
	assert_string_equal(scene_end(&s), "web is down for about 4s (2s to 8s)\n"
					   "batch is down for about 2s (1s to 4s)\n"
					   "batch and web move from n1 to n2\n");
}

static void a_group_with_a_stopped_member_is_down_while_the_others_move(void **state)
{
	struct scene s;
	scene_begin(&s);
	struct pcmk_resource *web = builder_resource(s.builder, NULL, PCMK_GROUP, "web", NULL);
	run_on(&s, web, "site", DUMMY, PCMK_ROLE_STARTED, "n1");
	builder_resource(s.builder, web, PCMK_PRIMITIVE, "backup", DUMMY);
	took(&s, "site", DUMMY, WORK_STOP, 1000);
	took(&s, "site", DUMMY, WORK_START, 3000);
	act(&s, WORK_STOP, "site", DUMMY, "n1", -1, -1);
	act(&s, WORK_START, "site", DUMMY, "n2", 0, -1);
	assert_string_equal(scene_end(&s), "web is down for about 4s (2s to 8s)\n"
					   "web moves from n1 to n2\n");
}

/* `app` is on n1, and must be in the same room as `db`. One of them restarts. */
static const char *restart_in_a_room(const char *db_node, const char *resource)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "app", DUMMY, PCMK_ROLE_STARTED, "n1");
	run_on(&s, NULL, "db", DUMMY, PCMK_ROLE_STARTED, db_node);
	builder_cib(s.builder, "<constraints><rsc_colocation id='c' rsc='app' with-rsc='db' "
			       "score='INFINITY' node-attribute='room'/></constraints>");
	const char *node = strcmp(resource, "db") == 0 ? db_node : "n1";
	took(&s, resource, DUMMY, WORK_STOP, 1000);
	took(&s, resource, DUMMY, WORK_START, 3000);
	act(&s, WORK_STOP, resource, DUMMY, node, -1, -1);
	act(&s, WORK_START, resource, DUMMY, node, 0, -1);
	return scene_end(&s);
}

static void a_colocated_resource_is_a_part_only_on_the_same_node(void **state)
{
	assert_non_null(strstr(restart_in_a_room("n2", "app"), "app is down for about 4s"));
	assert_non_null(strstr(restart_in_a_room("n1", "db"), "app is down for about 4s"));
	assert_null(strstr(restart_in_a_room("n2", "db"), "app"));
}

/* Any instance of a clone can serve; of a promotable clone only the promoted one. */
static void a_clone_serves_as_long_as_one_instance_does(void **state)
{
	for (int all = 0; all < 2; all++) {
		struct scene s;
		scene_begin(&s);
		struct pcmk_resource *clone =
			builder_resource(s.builder, NULL, PCMK_CLONE, "http-clone", NULL);
		run_on(&s, clone, "http", DUMMY, PCMK_ROLE_STARTED, "n1");
		run_on(&s, clone, "http", DUMMY, PCMK_ROLE_STARTED, "n2");
		took(&s, "http", DUMMY, WORK_STOP, 500);
		took(&s, "http", DUMMY, WORK_START, 500);
		act(&s, WORK_STOP, "http", DUMMY, "n1", -1, -1);
		act(&s, WORK_STOP, "http", DUMMY, "n2", all ? -1 : 2, -1);
		act(&s, WORK_START, "http", DUMMY, "n1", 0, -1);
		act(&s, WORK_START, "http", DUMMY, "n2", 1, -1);
		const char *said = scene_end(&s);
		if (all)
			assert_string_equal(said, "http is down for about 1s (up to 2s)\n"
						  "http restarts on 2 nodes\n");
		else
			assert_null(strstr(said, " is down"));
	}
}

static void a_new_leader_is_waited_for(void **state)
{
	struct scene s;
	scene_begin(&s);
	struct pcmk_resource *clone =
		builder_resource(s.builder, NULL, PCMK_CLONE, "db-clone", NULL);
	run_on(&s, clone, "db", DUMMY, PCMK_ROLE_PROMOTED, "n1");
	run_on(&s, clone, "db", DUMMY, PCMK_ROLE_UNPROMOTED, "n2");
	took(&s, "db", DUMMY, WORK_DEMOTE, 4000);
	took(&s, "db", DUMMY, WORK_PROMOTE, 6000);
	act(&s, WORK_DEMOTE, "db", DUMMY, "n1", -1, -1);
	act(&s, WORK_PROMOTE, "db", DUMMY, "n2", 0, -1);
	assert_string_equal(scene_end(&s), "db accepts no writes for about 10s (5s to 20s)\n"
					   "db is demoted on n1\n"
					   "db is promoted on n2\n");
}

static void a_live_migration_is_no_interruption(void **state)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "vm", "ocf:heartbeat:VirtualDomain", PCMK_ROLE_STARTED, "n1");
	act(&s, WORK_MIGRATE_TO, "vm", NULL, "n1", -1, -1);
	act(&s, WORK_MIGRATE_FROM, "vm", NULL, "n2", 0, -1);
	act(&s, WORK_STOP, "vm", NULL, "n1", 1, -1);
	assert_null(strstr(scene_end(&s), " is down"));
}

/* No such start was measured: its timeout is the limit. */
static void an_unknown_duration_has_a_limit(void **state)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "mail", DUMMY, PCMK_ROLE_STARTED, "n1");
	took(&s, "mail", DUMMY, WORK_STOP, 1000);
	act(&s, WORK_STOP, "mail", DUMMY, "n1", -1, -1);
	act(&s, WORK_START, "mail", DUMMY, "n2", 0, -1);
	assert_non_null(strstr(scene_end(&s), "mail is down for up to 42s (no timings yet)\n"));
}

/* Before anything starts elsewhere, the cluster has to notice the loss and to fence the node. */
static void the_loss_of_a_node_interrupts_its_resources_at_once(void **state)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "mail", DUMMY, PCMK_ROLE_STARTED, "n1");
	took(&s, "mail", DUMMY, WORK_START, 1000);
	took(&s, "n1", NULL, WORK_FENCE, 2000);
	act(&s, WORK_FENCE, NULL, NULL, "n1", -1, -1);
	act(&s, WORK_START, "mail", DUMMY, "n3", 0, -1);
	s.lost = "n1";
	assert_string_equal(scene_end(&s), "mail is down for about 7s (3s to 12s)\n"
					   "n1 is fenced\n"
					   "mail starts on n3\n");
}

/* The same holds if a person has the node fenced: the other nodes do nothing until they notice its loss. */
static void a_requested_fencing_takes_the_time_to_notice_it(void **state)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "mail", DUMMY, PCMK_ROLE_STARTED, "n1");
	took(&s, "mail", DUMMY, WORK_START, 1000);
	took(&s, "n1", NULL, WORK_FENCE, 2000);
	act(&s, WORK_FENCE, NULL, NULL, "n1", -1, -1);
	act(&s, WORK_STOP, "mail", DUMMY, "n1", 0, -1);
	s.actions[1].joins = true;
	act(&s, WORK_START, "mail", DUMMY, "n3", 1, -1);
	s.fences = true;
	assert_string_equal(scene_end(&s), "mail is down for about 7s (3s to 12s)\n"
					   "n1 is fenced\n"
					   "mail starts on n3\n");
}

/* The time of an action is unknown if it waits for another one of unknown length. The time to notice a loss is only a part
 * of that. */
static void an_action_after_one_of_unknown_length_has_no_time(void **state)
{
	for (int known = 0; known <= 1; known++) {
		struct scene s;
		scene_begin(&s);
		run_on(&s, NULL, "mail", DUMMY, PCMK_ROLE_STARTED, "n1");
		if (known)
			took(&s, "n1", NULL, WORK_FENCE, 2000);
		act(&s, WORK_FENCE, NULL, NULL, "n1", -1, -1);
		act(&s, WORK_START, "mail", DUMMY, "n3", 0, -1);
		s.fences = true;
		assert_non_null(strstr(scene_end(&s), "n1 is fenced\nmail starts on n3\n"));
		assert_int_equal(s.last_ms, known ? 6000 : -1);
	}
}

static void a_resource_that_stops_for_good_comes_first(void **state)
{
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "mail", DUMMY, PCMK_ROLE_STARTED, "n1");
	run_on(&s, NULL, "fencing", "stonith:fence_ipmilan", PCMK_ROLE_STARTED, "n1");
	act(&s, WORK_STOP, "mail", DUMMY, "n1", -1, -1);
	act(&s, WORK_STOP, "fencing", "stonith:fence_ipmilan", "n1", -1, -1);
	assert_string_equal(scene_end(&s), "mail is stopped afterward\n"
					   "mail stops on n1\n");
}

/* The state of a group of an address and a site in one reading. */
struct reading {
	enum pcmk_role ip, site;
	const char *node;
	int64_t at_ms;
	int64_t start_ms; /* how long the site's last start took; 0: it has not ended yet */
	int64_t errors; /* all failed requests so far */
	int64_t unusual; /* the recent ones of those, beyond the usual */
};

static const char *relayed; /* the mode of a busy backend, or NULL */
static bool has_address = true; /* else the group is no service of the path */

static struct built built_like(const struct reading *reading)
{
	struct scene s;
	scene_begin(&s);
	struct pcmk_resource *web = builder_resource(s.builder, NULL, PCMK_GROUP, "web", NULL);
	run_on(&s, web, "ip", IP, reading->ip, reading->node);
	struct pcmk_resource *site = run_on(&s, web, "site", DUMMY, reading->site, reading->node);
	if (reading->site == PCMK_ROLE_STOPPED)
		site->node_count = site->nodes_running_on = 0;
	run_on(&s, NULL, "batch", DUMMY, PCMK_ROLE_STARTED, "n3");
	struct pcmk_history *history = builder_history(s.builder, "site", "n2", 0, 0);
	builder_operation(s.builder, history, "start", 5, 0)->exec_ms = 60000;
	if (reading->start_ms > 0)
		builder_operation(s.builder, history, "start", 9, 0)->exec_ms = reading->start_ms;
	if (has_address)
		builder_cib(s.builder, "<resources><group id='web'>" IP_XML "</group></resources>");
	builder_haproxy(s.builder, "lb");
	if (relayed != NULL) {
		struct hap_row *row = builder_row(s.builder, HAP_BACKEND, "imap", "BACKEND", "UP");
		row->texts[HAP_MODE] = relayed;
		row->numbers[HAP_STOT] = 40;
	}
	arena_free(s.arena);
	return built_new(s.builder);
}

static bool reprobes;

/* The incidents have the group down from the first time until the second. Zeroed: never. */
static int64_t down_ms[2];
static int64_t unnoticed_ms; /* of that */

/* That outage, with a poll each 100ms. */
static struct live_outage outage_at(int64_t at_ms)
{
	return (struct live_outage){
		.service = "web",
		.time = { { down_ms[0] - 100, down_ms[0] },
			  { down_ms[1] - 100, at_ms < down_ms[1] ? DOWNTIME_OPEN : down_ms[1] },
			  DOWNTIME_BY_PACEMAKER },
		.was_down = true,
	};
}

/* What an action reports after these readings. */
static const char *measure(const struct reading *readings, size_t count,
			   const struct interruption *web)
{
	static char said[512];
	struct arena *arena = arena_new();
	struct durations durations = { .arena = arena };
	const struct done_operation usual = { .resource = "site",
					      .work = WORK_START,
					      .took_ms = 1000 };
	const struct forecast forecast = { .items = web, .count = web != NULL };
	const struct measured_expected expected = { .forecast = &forecast,
						    .durations = &durations };
	struct measured *measured = NULL;
	const char *text = NULL;
	durations_add(&durations, &usual);
	for (size_t i = 0; i < count; i++) {
		struct built built = built_like(&readings[i]);
		struct path *path = path_build(built.cluster);
		const int64_t at_ms = readings[i].at_ms;
		struct live_outage outage = outage_at(at_ms);
		const struct live_incidents incidents = {
			.outages = { &outage, down_ms[1] != 0 && at_ms >= down_ms[0] + unnoticed_ms,
				     1 },
			.updated_ms = at_ms,
		};
		const struct measured_look look = { built.cluster,      path,
						    &incidents,         at_ms,
						    readings[i].errors, readings[i].unusual };
		if (measured == NULL)
			measured = measured_new(&look, reprobes);
		measured_update(measured, &look);
		text = measured_text(measured, built.cluster, &expected, arena);
		assert_true(i > 0 || text == NULL);
		path_free(path);
		built_done(&built);
	}
	snprintf(said, sizeof(said), "%s", text == NULL ? "nothing" : text);
	measured_free(measured);
	durations_done(&durations);
	arena_free(arena);
	return said;
}

static void an_interruption_is_measured(void **state)
{
	static const struct reading moves[] = {
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n1", 1000, 0, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STOPPING, "n1", 2000, 0, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTING, "n2", 4000, 0, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n2", 5800, 9200, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n2", 9000, 9200, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STOPPING, "n2", 9500, 9200, 7, 4 },
	};
	const struct interruption fits = { .service = "web",
					   .span = { 1, 4000, 9000 },
					   .known = true };
	const struct interruption less = { .service = "web",
					   .span = { 1, 800, 2000 },
					   .known = true };
	const struct interruption more = { .service = "web",
					   .span = { 5000, 8000, 9000 },
					   .known = true };
	down_ms[0] = 2000;
	down_ms[1] = 5800;
	assert_string_equal(measure(moves, 5, &fits), "web was down for 4s (expected 4s)");
	assert_string_equal(
		measure(moves, 5, &less),
		"web was down for 4s, longer than expected (1s to 2s): site start on n2 took 9s");
	assert_string_equal(measure(moves, 5, &more),
			    "web was down for 4s, shorter than expected (5s to 9s)");
	assert_string_equal(measure(moves, 3, &fits), "web is still down");
	assert_string_equal(measure(moves, 6, &fits),
			    "web was down for 4s (expected 4s); web is down again");
	/* Clients can return later than the resources. */
	down_ms[1] = 9000;
	assert_string_equal(measure(moves, 5, &fits), "web was down for 7s (expected 4s)");
	/* This outage is older than the action. */
	down_ms[0] = 500;
	assert_string_equal(measure(moves, 5, &fits), "nothing");
	/* This one is only dated so, because its clients had paused. */
	unnoticed_ms = 1500;
	assert_string_equal(measure(moves, 5, &fits), "web was down for 9s (expected 4s)");
	down_ms[0] = down_ms[1] = unnoticed_ms = 0;
}

static void a_resource_that_no_service_needs_is_timed_by_its_roles(void **state)
{
	struct reading moves[] = {
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n1", 1000, 0, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STOPPING, "n1", 2000, 0, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTING, "n2", 2010, 0, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n2", 5000, 0, 7, 4 },
	};
	const struct interruption web = { .service = "web",
					  .span = { 1, 4000, 9000 },
					  .known = true };
	/* A service has only the outages of its card. */
	assert_string_equal(measure(moves, 4, &web), "nothing");
	has_address = false;
	assert_string_equal(measure(moves, 3, &web), "web is still down");
	assert_string_equal(measure(moves, 4, &web), "web was down for 3s (expected 4s)");
	moves[3].at_ms = 2020;
	assert_string_equal(measure(moves, 4, &web), "nothing");
	has_address = true;
}

/* After a cleanup, Pacemaker calls a resource stopped until it has probed it again, even if the
 * node has a history, as n2 does. */
static void a_probe_after_a_cleanup_is_no_interruption(void **state)
{
	static const enum pcmk_role roles[] = { PCMK_ROLE_STOPPED, PCMK_ROLE_STOPPING };
	reprobes = true;
	for (size_t i = 0; i < ARRAY_SIZE(roles); i++) {
		const struct reading readings[] = {
			{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n2", 1000, 0, 7, 4 },
			{ PCMK_ROLE_STARTED, roles[i], "n2", 2000, 0, 7, 4 },
			{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n2", 5000, 0, 7, 4 },
		};
		assert_string_equal(measure(readings, 2, NULL),
				    i == 0 ? "nothing" : "web is still down");
		assert_string_equal(measure(readings, 3, NULL), "nothing");
	}
	reprobes = false;
}

/* Pacemaker does not see failed requests. */
static void requests_that_fail_in_haproxy_are_counted(void **state)
{
	static const struct reading readings[] = {
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n1", 1000, 0, 7, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n1", 2000, 0, 9, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n1", 3000, 0, 9, 4 },
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n1", 4000, 0, 10, 5 },
		/* These are the backend's usual errors. */
		{ PCMK_ROLE_STARTED, PCMK_ROLE_STARTED, "n1", 5000, 0, 500, 0 },
	};
	assert_string_equal(measure(readings, 5, NULL), "3 requests failed meanwhile");
	relayed = "tcp";
	assert_string_equal(measure(readings, 5, NULL),
			    "3 requests failed meanwhile, not counting errors in sessions of imap");
	relayed = "http";
	assert_string_equal(measure(readings, 5, NULL), "3 requests failed meanwhile");
	relayed = NULL;
}

/* The estimate is the median of the newest three, in any order of adding. */
static void a_time_is_learnt_from_the_newest(void **state)
{
	struct durations d = { .arena = arena_new() };
	static const int64_t ms[] = { 500, 100, 900, 300, 40000 };
	static const int64_t at[] = { 5, 4, 3, 2, 1 };
	const struct transition_action start = { .work = WORK_START, .resource = "web" };
	struct span span;
	assert_false(durations_estimate(&d, &start, -1, &span));
	for (size_t i = 0; i < 2 * ARRAY_SIZE(ms); i++) {
		const struct done_operation done = {
			.resource = "web:0",
			.node = "n1",
			.work = WORK_START,
			.at_ms = at[i % ARRAY_SIZE(ms)],
			.took_ms = ms[i % ARRAY_SIZE(ms)],
		};
		durations_add(&d, &done);
	}
	assert_true(durations_estimate(&d, &start, -1, &span));
	assert_int_equal(span.likely_ms, 530);
	assert_int_equal(span.least_ms, 130);
	assert_int_equal(span.most_ms, 40030);

	/* Pacemaker records no duration of a notification: it is taken to be about as long as a monitor. */
	const struct transition_action notify = { .work = WORK_NOTIFY,
						  .resource = "web",
						  .timeout_ms = 60000 };
	durations_add(&d, &(struct done_operation){
				  .resource = "web", .work = WORK_MONITOR, .took_ms = 70 });
	assert_true(durations_estimate(&d, &notify, -1, &span));
	assert_int_equal(span.likely_ms, 100);
	assert_int_equal(span.most_ms, 200);
	durations_done(&d);
	arena_free(d.arena);
}

/* A node that was never fenced is estimated by the others. */
static void the_time_of_a_fencing_is_learnt(void **state)
{
	struct durations d = { .arena = arena_new() };
	struct span span = { 0 };
	assert_int_equal(durations_fencing(&d, "n1", &span), 0);
	for (int i = 0; i < 4; i++)
		durations_add(&d, &(struct done_operation){ .resource = i == 0 ? "n1" : "n2",
							    .agent = DURATIONS_FENCER,
							    .work = WORK_FENCE,
							    .at_ms = i,
							    .took_ms = i == 0 ? 20000 : 8000 });
	assert_int_equal(durations_fencing(&d, "n1", &span), 1);
	assert_int_equal(span.likely_ms, 20030);
	assert_int_equal(durations_fencing(&d, "n3", &span), 4);
	assert_int_equal(span.likely_ms, 8030);
	assert_int_equal(span.most_ms, 20030);
	durations_done(&d);
	arena_free(d.arena);
}

/* Several sockets of a frontend count once. */
static void an_address_with_frontends_leads_to_haproxy(void **state)
{
	static const char *const bound[][2] = { { "web", "192.0.2.1:80" },
						{ "web", "192.0.2.1:443" },
						{ "api", "192.0.2.1:81" },
						{ "other", "192.0.2.2:80" } };
	struct scene s;
	scene_begin(&s);
	run_on(&s, NULL, "ip", IP, PCMK_ROLE_STARTED, "n1");
	builder_cib(s.builder, "<resources>" IP_XML "</resources>");
	builder_haproxy(s.builder, "lb");
	for (size_t i = 0; i < ARRAY_SIZE(bound); i++)
		builder_row(s.builder, HAP_LISTENER, bound[i][0], bound[i][1], "OPEN")
			->texts[HAP_ADDR] = bound[i][1];
	act(&s, WORK_STOP, "ip", IP, "n1", -1, -1);
	assert_non_null(strstr(scene_end(&s), "ip (to HAProxy) is stopped afterward\n"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_move_is_a_stop_and_a_start),
		cmocka_unit_test(an_address_answers_until_its_stop_has_ended),
		cmocka_unit_test(a_group_is_back_with_its_last_member),
		cmocka_unit_test(a_group_with_a_stopped_member_is_down_while_the_others_move),
		cmocka_unit_test(a_colocated_resource_is_a_part_only_on_the_same_node),
		cmocka_unit_test(a_clone_serves_as_long_as_one_instance_does),
		cmocka_unit_test(a_new_leader_is_waited_for),
		cmocka_unit_test(a_live_migration_is_no_interruption),
		cmocka_unit_test(an_unknown_duration_has_a_limit),
		cmocka_unit_test(the_loss_of_a_node_interrupts_its_resources_at_once),
		cmocka_unit_test(a_requested_fencing_takes_the_time_to_notice_it),
		cmocka_unit_test(an_action_after_one_of_unknown_length_has_no_time),
		cmocka_unit_test(a_resource_that_stops_for_good_comes_first),
		cmocka_unit_test(an_interruption_is_measured),
		cmocka_unit_test(a_resource_that_no_service_needs_is_timed_by_its_roles),
		cmocka_unit_test(a_probe_after_a_cleanup_is_no_interruption),
		cmocka_unit_test(requests_that_fail_in_haproxy_are_counted),
		cmocka_unit_test(a_time_is_learnt_from_the_newest),
		cmocka_unit_test(the_time_of_a_fencing_is_learnt),
		cmocka_unit_test(an_address_with_frontends_leads_to_haproxy),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
