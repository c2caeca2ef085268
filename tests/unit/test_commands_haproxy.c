/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "actions/commands/servers.h"
#include "actions/journal_change.h"
#include "actions/request.h"
#include "actions/sandbox/preview.h"
#include "actions/text.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/io/request.h"
#include "base/mem.h"
#include "collectors/source.h"
#include "model/tri.h"
#include "support/plan.h"
#include "support/test.h"

static void add_server(struct builder *b, const char *backend, const char *name, const char *status,
		       int64_t weight)
{
	struct hap_row *row = builder_row(b, HAP_SERVER, backend, name, status);
	row->numbers[HAP_UWEIGHT] = weight;
	row->numbers[HAP_SCUR] = 3;
}

/* Two balancers before two nodes. */
static struct builder *two_balancers(void)
{
	static const char *const instances[] = { "lb1", "lb2" };
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	builder_cib(b, "<nodes><node id=\"1\" uname=\"node1\"/></nodes>");
	for (size_t i = 0; i < ARRAY_SIZE(instances); i++) {
		builder_haproxy(b, instances[i]);
		builder_row(b, HAP_FRONTEND, "public", "FRONTEND", "OPEN");
		add_server(b, "web", "node1", "UP", 10);
		add_server(b, "web", "node2", i == 0 ? "DRAIN" : "UP", 20);
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		add_server(b, "db", "node1", i == 0 ? "MAINT" : "DOWN", -1);
		add_server(b, "db", "spare", "MAINT (via web/node1)", 1);
		builder_row(b, HAP_BACKEND, "db", "BACKEND", "UP");
	}
	return b;
}

static void servers(void **state)
{
	static const struct planned lines[] = {
		{ "server-drain web/node1", "drain web/node1 (2 HAProxy instances)" },
		{ "server-maint lb2\001web/node1", "put web/node1 in maintenance (HAProxy lb2)" },
		{ "server-maint node1", "put node1 in maintenance (3 servers)" },
		{ "server-ready web/node2", NULL },
		{ "server-ready server\001lb1\001db/node1", NULL },
		{ "server-weight web/node1 0", NULL },
		{ "server-weight lb1\001web/node2 50%", NULL },
		{ "server-weight lb1\001db/node1 7", "its current weight is unknown" },
		{ "server-sessions-shutdown web/node2", "closed sessions cannot be restored" },
		{ "server-health lb1\001web/node1 stopping", NULL },
		{ "frontend-disable public", "public is not accepting connections in HAProxy lb1" },
	};
	plan_check(two_balancers(), "commands/servers.txt", lines, ARRAY_SIZE(lines));
}

/* What would be done in each HAProxy is not done in one that cannot be read. */
static void a_balancer_that_was_not_read_is_told(void **state)
{
	static const struct {
		const char *line;
		size_t warnings;
	} rows[] = {
		{ "evacuate node1", 1 },     { "restore node2", 1 },
		{ "server-drain node1", 1 }, { "server-drain lb1\001web/node1", 0 },
		{ "standby node1", 0 },
	};
	struct built built = built_new(two_balancers());
	for (size_t i = 0; i < built.snapshot->source_count; i++) {
		struct snapshot_source *source = &built.snapshot->sources[i];
		if (source->instance != NULL && strcmp(source->instance, "lb2") == 0)
			source->status.state = FETCH_FAILED;
	}
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct plan *plan = plan_words(&built, rows[i].line, &err);
		assert_non_null(plan);
		assert_int_equal(plan->warnings.count, rows[i].warnings);
		plan_free(plan);
	}
	built_done(&built);
}

/* And not as the moment in which it was planned. */
static void a_plan_is_as_old_as_its_oldest_source(void **state)
{
	struct error err;
	char text[256];
	struct built built = built_new(two_balancers());
	for (size_t i = 0; i < built.snapshot->source_count; i++) {
		struct snapshot_source *source = &built.snapshot->sources[i];
		source->status.confirmed_ms = BUILDER_NOW_MS - (int64_t)(i + 1) * 60000;
	}
	struct plan *plan = plan_words(&built, "server-drain web/node1", &err);
	action_age_text(plan, BUILDER_NOW_MS + 60000, text, sizeof(text));
	assert_string_equal(text, "Based on data up to 4m old (HAProxy on lb2)");
	plan_free(plan);
	built_done(&built);
}

/* Whichever way it gets no more sessions. */
static void the_loss_of_the_last_server_is_told(void **state)
{
	static const struct {
		const char *line;
		size_t warnings;
	} rows[] = {
		{ "server-drain web/node1", 1 },       { "server-weight web/node1 0", 1 },
		{ "server-weight web/node1 0%", 1 },   { "server-weight web/node1 50%", 0 },
		{ "server-health web/node1 down", 1 }, { "server-health web/node1 stopping", 1 },
		{ "server-health web/node1 up", 0 },
	};
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	add_server(b, "web", "node1", "UP", 10);
	add_server(b, "web", "node2", "DRAIN", 10);
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct plan *plan = plan_words(&built, rows[i].line, &err);
		struct preview *preview = xcalloc(1, sizeof(*preview));
		preview->arena = arena_new();
		preview_judge(preview, plan, built.cluster, NULL);
		const struct preview_backend *backends = preview->backends.items;
		size_t down = 0;
		for (size_t k = 0; k < preview->backends.count; k++)
			down += backends[k].left == 0;
		if (down != rows[i].warnings)
			fail_msg("%s: %zu backends go down", rows[i].line, down);
		preview_free(preview);
		plan_free(plan);
	}
	built_done(&built);
}

/* The preview of a command. */
static struct preview *preview_of(const struct built *built, const char *line)
{
	struct error err;
	struct plan *plan = plan_words(built, line, &err);
	assert_non_null(plan);
	struct preview *preview = xcalloc(1, sizeof(*preview));
	preview->arena = arena_new();
	preview_judge(preview, plan, built->cluster, NULL);
	plan_free(plan);
	return preview;
}

/* Takes the builder. */
static struct preview *preview_once(struct builder *b, const char *line)
{
	struct built built = built_new(b);
	struct preview *preview = preview_of(&built, line);
	built_done(&built);
	return preview;
}

/* A preview of draining web/node1, while its only neighbour is in this state. */
static struct preview *preview_beside(const char *status)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	add_server(b, "web", "node1", "UP", 10);
	add_server(b, "web", "node2", status, 10);
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	return preview_once(b, "server-drain web/node1");
}

/* Who confirms one drain does not confirm that somebody else has drained the other server meanwhile. */
static void the_loss_of_what_was_not_the_last_server_is_another_preview(void **state)
{
	struct preview *both = preview_beside("UP");
	struct preview *last = preview_beside("DRAIN");
	assert_false(preview_is_same(both, last));
	assert_true(preview_is_same(last, last));
	/* What is less to be feared is no reason to ask again. */
	assert_true(preview_is_same(last, both));
	preview_free(both);
	preview_free(last);
}

/* HAProxy takes most of these, or sets something else. */
static void what_haproxy_should_not_be_asked(void **state)
{
	static const struct plan_refusal rows[] = {
		{ "server-weight web/node1 257",
		  "expected a weight from 0 to 256, or 0% to 100%, not '257'" },
		{ "server-weight web/node1 -1",
		  "expected a weight from 0 to 256, or 0% to 100%, not '-1'" },
		{ "server-weight web/node1 200%",
		  "expected a weight from 0 to 256, or 0% to 100%, not '200%'" },
		{ "server-weight web/node1 5;x",
		  "expected a weight from 0 to 256, or 0% to 100%, not '5;x'" },
		{ "server-weight web/node1 %",
		  "expected a weight from 0 to 256, or 0% to 100%, not '%'" },
		{ "server-health web/node1 off", "expected one of up|stopping|down, not 'off'" },
		{ "server-ready web/node1", "node1 is already ready" },
		{ "server-drain lb1\001web/node2", "node2 is already draining" },
		{ "server-ready db/spare",
		  "db/spare tracks another server and is MAINT (via web/node1)" },
		{ "server-drain web/nod1", "server web/nod1 not found; did you mean web/node1?" },
		{ "server-ready WEB/Node1", "node1 is already ready" },
		{ "frontend-enable Public", "public is already open" },
		{ "server-drain nod1", "server nod1 not found; did you mean node1?" },
		{ "frontend-enable public", "public is already open" },
		{ "frontend-disable web", "frontend web not found" },
	};
	plan_check_refused(two_balancers(), rows, ARRAY_SIZE(rows));
}

/* As crm_standby sets it with --lifetime=reboot: no node has an attribute that could be taken away. */
static void a_standby_until_the_next_start_is_ended(void **state)
{
	struct error err;
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	builder_cib(b, "<nodes><node id=\"1\" uname=\"node1\"/></nodes>");
	struct built built = built_new(b);
	struct plan *plan = plan_words(&built, "restore node1", &err);
	assert_string_equal(plan_step(plan, 0)->argv[4], "--lifetime=reboot");
	plan_free(plan);
	built_done(&built);
}

/* A status does not tell it, but the servers' state may. */
static void a_server_that_is_down_may_be_drained_already(void **state)
{
	static const struct plan_refusal rows[] = {
		{ "server-drain web/s1", "s1 is already draining" },
	};
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_server_state(b, builder_row(b, HAP_SERVER, "web", "s1", "DOWN"),
			     SERVER_FORCED_DRAIN);
	plan_check_refused(b, rows, ARRAY_SIZE(rows));
}

/* A drain that a server has from the one that it tracks was not given to it, and is no state to go back to. */
static void an_inherited_drain_is_nobodys_wish(void **state)
{
	static const char *const statuses[] = { "DOWN", "DRAIN" };
	for (size_t i = 0; i < ARRAY_SIZE(statuses); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_server_state(b, builder_row(b, HAP_SERVER, "web", "s1", statuses[i]),
				     SERVER_INHERITED_DRAIN);
		struct cluster *cluster = builder_join(b, NULL, 0);
		assert_int_equal(server_settings_state(cluster, &cluster->proxies[0]),
				 HAP_STATE_UP);
		cluster_free(cluster);
	}
}

static void names_that_are_none(void **state)
{
	static const struct plan_refusal rows[] = {
		{ "server-drain a;shutdown\001frontend\001x",
		  "'a;shutdown frontend x' is not a valid name for the HAProxy socket" },
		{ "server-weight b\nc 1", "'b\n"
					  "c' is not a valid name for the HAProxy socket" },
		{ "server-sessions-shutdown \\x",
		  "'\\x' is not a valid name for the HAProxy socket" },
		{ "frontend-disable f\001f", "'f f' is not a valid name for the HAProxy socket" },
	};
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_FRONTEND, "f f", "FRONTEND", "OPEN");
	builder_row(b, HAP_SERVER, "web", "a;shutdown frontend x", "UP");
	builder_row(b, HAP_SERVER, "web", "b\nc", "UP");
	builder_row(b, HAP_SERVER, "web", "\\x", "UP");
	plan_check_refused(b, rows, ARRAY_SIZE(rows));
}

static void a_node_is_left_by_both_layers(void **state)
{
	static const struct planned lines[] = {
		{ "evacuate node1", NULL },
		{ "restore node2", "web/node2 is ready in HAProxy lb1" },
	};
	plan_check(two_balancers(), "commands/evacuate.txt", lines, ARRAY_SIZE(lines));
}

/* A drained server still has the clients with its cookie, until maintenance sends them to others. */
static void clients_with_a_cookie_are_sent_away(void **state)
{
	static const struct planned lines[] = {
		{ "server-drain web/node1", "clients with a persistence cookie for web/node1 still "
					    "reach it; use server-maint to send them elsewhere" },
		{ "evacuate node1", "wait for the sessions on node1 to finish" },
	};
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "web", "node1", "UP")->texts[HAP_COOKIE] = "one";
	builder_row(b, HAP_SERVER, "api", "node1", "UP");
	builder_row(b, HAP_SERVER, "web", "node2", "UP")->texts[HAP_COOKIE] = "two";
	plan_check(b, "commands/evacuate-cookie.txt", lines, ARRAY_SIZE(lines));
}

static void a_node_in_standby_is_restored(void **state)
{
	static const struct planned lines[] = {
		{ "restore node1", NULL },
		{ "unstandby node1",
		  "1 of its servers stays drained; use restore to undo the drain as well" },
	};
	static const struct plan_refusal refused[] = {
		{ "evacuate node1", "node1 is already evacuated" },
		{ "restore node2", "node2 is online and none of its servers are drained" },
	};
	for (int pass = 0; pass < 2; pass++) {
		struct builder *b = builder_new();
		builder_pacemaker(b);
		builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
		builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
		builder_cib(b,
			    "<nodes><node id=\"1\" uname=\"node1\"><instance_attributes id=\"i\">"
			    "<nvpair id=\"s\" name=\"standby\" value=\"on\"/>"
			    "</instance_attributes></node></nodes>");
		builder_haproxy(b, "lb");
		add_server(b, "web", "node1", "DRAIN", 1);
		add_server(b, "web", "node2", "MAINT", 1);
		if (pass == 0)
			plan_check(b, "commands/restore.txt", lines, ARRAY_SIZE(lines));
		else
			plan_check_refused(b, refused, ARRAY_SIZE(refused));
	}
}

/* What is expected holds when the rows say it, and is unknown where there is no such row. */
static void conditions_are_judged_by_rows(void **state)
{
	struct built built = built_new(two_balancers());
	struct condition c = { .kind = CONDITION_SERVER,
			       .instance = "lb1",
			       .place = "web",
			       .name = "node2",
			       .state = HAP_STATE_DRAIN };
	assert_int_equal(condition_judge(built.cluster, &c), TRI_TRUE);
	c.state = HAP_STATE_UP;
	assert_int_equal(condition_judge(built.cluster, &c), TRI_FALSE);
	c.name = "node9";
	assert_int_equal(condition_judge(built.cluster, &c), TRI_UNKNOWN);
	c = (struct condition){ .kind = CONDITION_WEIGHT,
				.instance = "lb2",
				.place = "web",
				.name = "node2",
				.number = 20 };
	assert_int_equal(condition_judge(built.cluster, &c), TRI_TRUE);
	c.number = 21;
	assert_int_equal(condition_judge(built.cluster, &c), TRI_FALSE);
	c = (struct condition){ .kind = CONDITION_NO_SESSIONS, .name = "node1" };
	assert_int_equal(condition_judge(built.cluster, &c), TRI_FALSE);
	c = (struct condition){ .kind = CONDITION_FRONTEND, .instance = "lb1", .name = "public" };
	assert_int_equal(condition_judge(built.cluster, &c), TRI_FALSE);
	c.wanted = true;
	assert_int_equal(condition_judge(built.cluster, &c), TRI_TRUE);
	built_done(&built);
}

/* HAProxy 2.3.0 to 2.3.2 leave cells empty at random, which is no proof of anything. */
static void a_server_of_no_known_state_proves_nothing(void **state)
{
	char text[128];
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "web", "node1", "")->status = NULL;
	struct built built = built_new(b);
	struct condition c = {
		.kind = CONDITION_SERVER, .instance = "lb1", .place = "web", .name = "node1"
	};
	static const enum hap_state wanted[] = { HAP_STATE_UP, HAP_STATE_DRAIN, HAP_STATE_MAINT };
	for (size_t i = 0; i < ARRAY_SIZE(wanted); i++) {
		c.state = wanted[i];
		assert_int_equal(condition_judge(built.cluster, &c), TRI_UNKNOWN);
	}
	assert_string_equal(condition_found(built.cluster, &c, text, sizeof(text)),
			    "web/node1 is in an unknown state");
	built_done(&built);
}

/* HAProxy 2.3.0 to 2.3.2 leave cells of their statistics empty at random. */
static void a_server_of_no_known_state_is_told_another(void **state)
{
	static const char *const lines[] = { "server-drain web/node1", "evacuate node1" };
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "web", "node1", "")->status = NULL;
	struct built built = built_new(b);
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		struct error err;
		struct plan *plan = plan_words(&built, lines[i], &err);
		assert_non_null(plan);
		assert_string_equal(plan_step(plan, 0)->line, "set server web/node1 state drain");
		plan_free(plan);
	}
	built_done(&built);
}

/* What takes something back says itself what is to come of it. */
static void lines_that_take_back_are_expected_to_work(void **state)
{
	static const char *const lines[] = {
		"set server web/node1 state drain", "set server web/node1 state ready",
		"set server web/node1 weight 10",   "set server db/node1 state maint",
		"disable frontend public",          "shutdown sessions server web/node1",
		"set server web state ready",       "set server web/node1 health up",
		"set server web/node1 weight 50%",  "enable frontend",
	};
	static const char *const expected[] = {
		"web/node1 is ready in HAProxy lb1",
		"web/node1 has weight 10 in HAProxy lb1",
		"db/node1 is in maintenance in HAProxy lb1",
		"public is not accepting connections in HAProxy lb1",
	};
	struct step steps[ARRAY_SIZE(lines)];
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		steps[i] = (struct step){
			.kind = STEP_SOCKET, .text = "t", .instance = "lb1", .line = lines[i]
		};
		steps[i].change = journal_change_parse(&steps[i], arena);
	}
	struct plan *plan = plan_of_steps(NULL, "take back", steps, ARRAY_SIZE(lines), 0);
	arena_free(arena);
	assert_int_equal(plan->expected.count, ARRAY_SIZE(expected));
	for (size_t i = 0; i < ARRAY_SIZE(expected); i++) {
		char text[256];
		assert_string_equal(condition_text(plan_expected(plan, i), text, sizeof(text)),
				    expected[i]);
	}
	plan_free(plan);
}

/* Adds a server with its row and its state. `follows` is the server that it tracks, or NULL. */
static struct server_state *add_told(struct builder *b, const char *backend, const char *name,
				     const char *status, const char *follows, uint32_t admin)
{
	struct hap_row *row = builder_row(b, HAP_SERVER, backend, name, status);
	row->numbers[HAP_UWEIGHT] = row->numbers[HAP_WEIGHT] = 1;
	row->texts[HAP_TRACKED] = follows;
	row->texts[HAP_CHECK_STATUS] = follows == NULL ? "L4OK" : NULL;
	return builder_server_state(b, row, admin);
}

/* A chain of servers, each of which tracks the one before, and a server without checks. */
static struct builder *a_chain(const char *state, uint32_t admin)
{
	uint32_t inherited = admin == 0 ? 0 : SERVER_INHERITED_DRAIN;
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	add_told(b, "base", "s1", state, NULL, admin);
	add_told(b, "base", "s2", "UP", NULL, 0);
	builder_row(b, HAP_BACKEND, "base", "BACKEND", "UP");
	add_told(b, "mid", "m1", state, "base/s1", inherited);
	builder_row(b, HAP_BACKEND, "mid", "BACKEND", "UP");
	add_told(b, "top", "t1", state, "mid/m1", inherited);
	builder_row(b, HAP_BACKEND, "top", "BACKEND", "UP");
	add_told(b, "plain", "p1", "DOWN", NULL, 0)->checked = TRI_FALSE;
	builder_row(b, HAP_BACKEND, "plain", "BACKEND", "DOWN");
	add_told(b, "spare", "a1", "UP", NULL, 0);
	builder_row(b, HAP_BACKEND, "spare", "BACKEND", "UP");
	return b;
}

static void commands_handle_tracking_and_unchecked_servers(void **state)
{
	static const struct planned lines[] = {
		{ "server-maint mid/m1", NULL },
		{ "server-ready plain/p1", NULL },
		{ "server-maint plain/p1", NULL },
		{ "server-health plain/p1 up", "plain/p1 has no health check, so this setting "
					       "stays until it is changed manually" },
		{ "server-health base/s1 down", "the next health check overrides it" },
		{ "server-weight base/s1 50%",
		  "base/s1 gets no new clients: 50% of its configured weight 1 is 0" },
		{ "server-weight base/s1 100%", "base/s1 has weight 1 in HAProxy lb" },
	};
	static const struct plan_refusal up[] = {
		{ "server-health top/t1 down",
		  "top/t1 tracks mid/m1: set the health of that server instead" },
	};
	static const struct plan_refusal drained[] = {
		{ "server-ready top/t1", "top/t1 tracks another server and is DRAIN (via mid/m1); "
					 "run server-ready base/s1 to clear this" },
	};
	plan_check(a_chain("UP", 0), "commands/followers.txt", lines, ARRAY_SIZE(lines));
	plan_check_refused(a_chain("UP", 0), up, ARRAY_SIZE(up));
	plan_check_refused(a_chain("DRAIN", SERVER_FORCED_DRAIN), drained, ARRAY_SIZE(drained));
}

static void a_preview_names_the_apis_of_a_database(void **state)
{
	static const char *const balancers[] = { "lb1", "lb2", "lb3" };
	struct builder *b = builder_new();
	for (size_t i = 0; i < ARRAY_SIZE(balancers); i++) {
		builder_haproxy(b, balancers[i]);
		add_server(b, "mysql", "db1", "UP", 1);
		builder_row(b, HAP_BACKEND, "mysql", "BACKEND", "UP");
		add_server(b, "keystone", "api1", "UP", 1);
		builder_row(b, HAP_BACKEND, "keystone", "BACKEND", "UP")->texts[HAP_MODE] = "http";
	}
	struct error err;
	struct vec lines = { 0 };
	struct built built = built_new(b);
	struct plan *plan = plan_words(&built, "server-maint mysql/db1", &err);
	struct preview *preview = preview_of(&built, "server-maint mysql/db1");
	action_lines(plan, preview, &lines);
	size_t named = 0;
	VEC_FOREACH (const struct action_line, line, &lines) {
		named += strcmp(line->text, "  may fail without mysql: keystone") == 0;
		assert_null(strstr(line->text, "mysql, mysql"));
	}
	assert_int_equal(named, 1);
	vec_done(&lines);
	preview_free(preview);
	plan_free(plan);
	built_done(&built);
}

static void a_preview_includes_servers_that_track_another(void **state)
{
	static const struct {
		const char *line;
		size_t backends;
		size_t warnings; /* of backends that go down */
	} rows[] = {
		{ "server-drain base/s1", 3, 2 },
		{ "server-maint base/s1", 3, 2 },
		{ "server-health base/s1 down", 3, 2 },
		{ "server-drain mid/m1", 2, 2 },
		{ "server-drain base/s2", 1, 0 },
		/* A weight is a server's own. */
		{ "server-weight base/s1 0", 1, 0 },
		{ "server-weight spare/a1 50%", 1, 1 },
		{ "server-weight spare/a1 100%", 0, 0 },
	};
	struct built built = built_new(a_chain("UP", 0));
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct preview *preview = preview_of(&built, rows[i].line);
		const struct preview_backend *backends = preview->backends.items;
		size_t down = 0;
		for (size_t k = 0; k < preview->backends.count; k++)
			down += backends[k].left == 0;
		if (preview->backends.count != rows[i].backends || down != rows[i].warnings)
			fail_msg("%s: %zu backends, %zu down", rows[i].line,
				 preview->backends.count, down);
		preview_free(preview);
	}
	built_done(&built);
}

/* The state of the tracked server was not set for the server that tracks it: that one counts as ready, and no undo
 * restores the state. */
static void a_tracking_server_keeps_its_own_state(void **state)
{
	struct built built = built_new(a_chain("DRAIN", SERVER_FORCED_DRAIN));
	struct condition c = { .kind = CONDITION_SERVER,
			       .instance = "lb",
			       .place = "top",
			       .name = "t1",
			       .state = HAP_STATE_UP };
	assert_int_equal(condition_judge(built.cluster, &c), TRI_TRUE);
	c.place = "base";
	c.name = "s1";
	assert_int_equal(condition_judge(built.cluster, &c), TRI_FALSE);
	built_done(&built);
}

/* HAProxy 1.5 calls a server of weight 0 drained, reports no states of servers, and of a slow start only the current
 * weight. */
static void old_versions_of_haproxy_report_less(void **state)
{
	struct error err;
	struct builder *b = builder_new();
	builder_haproxy(b, "lb")->version = "1.5.19";
	struct hap_row *light = builder_row(b, HAP_SERVER, "web", "light", "DRAIN");
	light->numbers[HAP_WEIGHT] = 0;
	struct hap_row *slow = builder_row(b, HAP_SERVER, "web", "slow", "UP");
	slow->numbers[HAP_WEIGHT] = 13;
	slow->numbers[HAP_THROTTLE] = 12;
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);

	struct plan *plan = plan_words(&built, "server-maint web/light", &err);
	assert_string_equal(plan_step(plan, 0)->undo[0].line, "set server web/light state ready");
	plan_free(plan);
	assert_null(plan_words(&built, "server-ready web/light", &err));
	assert_string_equal(
		err.text,
		"light is already ready, but its weight is 0 (change it with server-weight)");
	plan = plan_words(&built, "server-weight web/slow 50", &err);
	assert_string_equal(plan_step(plan, 0)->undo_reason, "its current weight is unknown");
	plan_free(plan);

	struct condition c = { .kind = CONDITION_WEIGHT,
			       .instance = "lb",
			       .place = "web",
			       .name = "slow",
			       .number = 100 };
	assert_int_equal(condition_judge(built.cluster, &c), TRI_TRUE);
	c.number = 20;
	assert_int_equal(condition_judge(built.cluster, &c), TRI_FALSE);
	built_done(&built);
}

/* HAProxy 2.3 to 2.6.5 reports a disabled frontend as OPEN. */
static void some_versions_do_not_report_a_paused_frontend(void **state)
{
	static const struct {
		const char *version;
		int8_t disabled;
	} rows[] = {
		{ "2.2.0", TRI_FALSE }, { "2.3.1", TRI_TRUE },   { "2.4.22-1", TRI_TRUE },
		{ "2.5.0", TRI_TRUE },  { "2.6.0", TRI_TRUE },   { "2.6.5-1", TRI_TRUE },
		{ "2.6.6", TRI_FALSE }, { "2.6.12", TRI_FALSE }, { "2.40", TRI_FALSE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct builder *b = builder_new();
		builder_haproxy(b, "lb")->version = rows[i].version;
		builder_row(b, HAP_FRONTEND, "public", "FRONTEND", "OPEN");
		struct built built = built_new(b);
		const struct condition c = { .kind = CONDITION_FRONTEND,
					     .instance = "lb",
					     .name = "public" };
		assert_int_equal(condition_judge(built.cluster, &c), rows[i].disabled);
		struct plan *plan = plan_words(&built, "frontend-enable public", &err);
		assert_int_equal(plan != NULL, rows[i].disabled == TRI_TRUE);
		plan_free(plan);
		built_done(&built);
	}
}

#define ADDRESS(id, ip) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='" id "-a'><nvpair id='" id "-ip' name='ip' value='" ip "'/>" \
	"</instance_attributes></primitive>"

/* HAProxy runs on three nodes, and `read` are read. `site` is on node1 and kept with HAProxy, `files` on node3 is not. */
static struct built three_balancers(const char *const *read, size_t count)
{
	static const char *const nodes[] = { "node1", "node2", "node3" };
	struct builder *b = builder_new();
	builder_pacemaker(b);
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++)
		builder_node(b, nodes[i], nodes[i] + 4, PCMK_NODE_MEMBER);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "lb-clone", NULL);
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++)
		builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
			    PCMK_ROLE_STARTED, nodes[i]);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "site", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "node1");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "files", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "node3");
	builder_cib(b,
		    "<resources>" ADDRESS("site", "192.0.2.10") ADDRESS(
			    "files",
			    "192.0.2.30") "<clone id='lb-clone'><primitive id='lb' class='systemd' "
					  "type='haproxy'/>"
					  "</clone></resources><constraints><rsc_colocation id='c' "
					  "rsc='site' "
					  "with-rsc='lb-clone' score='INFINITY'/></constraints>");
	for (size_t i = 0; i < count; i++) {
		builder_haproxy(b, read[i])->node = read[i];
		add_server(b, "web", "node2", "UP", 1);
		add_server(b, "web", "node3", "UP", 1);
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	}
	return built_new(b);
}

/* A drain in a HAProxy that gets no requests has no effect, whichever command begins it. */
static void a_plan_names_the_node_that_gets_the_requests(void **state)
{
	static const char *const first[] = { "node1", "node2" };
	static const struct {
		const char *const *read;
		size_t count;
		const char *line;
		bool heard;
	} rows[] = {
		{ first, 1, "server-drain web/node3", true },
		{ first, 1, "server-drain node1\001web/node3", true },
		{ first + 1, 1, "server-drain web/node3", false },
		{ first + 1, 1, "server-drain node2\001web/node3", false },
		{ first + 1, 1, "server-maint server\001node2\001web/node3", false },
		{ first + 1, 1, "evacuate node3", false },
		{ first, 2, "server-drain web/node3", true },
		{ first, 2, "server-drain node2\001web/node3", false },
		{ first, 2, "evacuate node3", true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct built built = three_balancers(rows[i].read, rows[i].count);
		struct plan *plan = plan_words(&built, rows[i].line, &err);
		assert_non_null(plan);
		char *text = plan_words_of(plan);
		if ((plan->unheard == NULL) != rows[i].heard)
			fail_msg("%s: %s", rows[i].line, text);
		assert_non_null(strstr(text, "192.0.2.10 is on node1"));
		assert_null(strstr(text, "192.0.2.30"));
		free(text);
		plan_free(plan);
		built_done(&built);
	}
}

/* Up to 2.4 a HAProxy may have several processes, and a socket leads to one of them. */
static void each_process_of_haproxy_needs_the_command(void **state)
{
	for (size_t read = 1; read <= 2; read++) {
		static const char *const names[] = { "lb1", "lb2" };
		struct error err;
		struct builder *b = builder_new();
		for (size_t i = 0; i < read; i++) {
			struct hap_info *info = builder_haproxy(b, names[i]);
			info->node = "balancer";
			info->processes = 2;
			info->process_num = (int64_t)i + 1;
			info->pid = 70 + (int64_t)i;
			add_server(b, "web", "s1", "UP", 1);
			builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		}
		struct built built = built_new(b);
		struct plan *plan = plan_words(&built, "server-drain web/s1", &err);
		assert_int_equal(plan->unheard == NULL, read == 2);
		plan_free(plan);
		built_done(&built);
	}
}

/* Also in a command whose tools are never ended, such as the restart of a service. */
static void a_haproxy_that_hangs_is_not_waited_for(UNUSED void **state)
{
	static const struct source source = { .kind = SOURCE_UNIX, .target = "/run/lb.sock" };
	const struct step step = { .kind = STEP_SOCKET, .instance = "lb", .line = "show info" };
	struct arena *arena = arena_new();
	struct request request;
	struct error err;
	assert_true(action_request(&step, &source, NULL, false, arena, &request, &err));
	assert_int_equal(request.timeout_ms, RUN_DEADLINE_MS);
	arena_free(arena);
}

static void a_sorry_page_does_not_replace_the_last_server(void **state)
{
	for (int is_checked = 0; is_checked <= 1; is_checked++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "web", "a", "UP")->texts[HAP_ADDR] = "192.0.2.1:80";
		struct hap_row *backup =
			builder_row(b, HAP_SERVER, "web", "b", is_checked ? "UP" : "no check");
		backup->texts[HAP_ADDR] = "127.0.0.1:81";
		backup->numbers[HAP_BCK] = 1;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->texts[HAP_MODE] = "http";
		struct preview *preview = preview_once(b, "server-drain web/a");
		const struct preview_backend *web = preview->backends.items;
		assert_int_equal(preview->backends.count, 1);
		assert_int_equal(web->left, is_checked);
		assert_int_equal(web->on_backup, is_checked);
		preview_free(preview);
	}
}

static void dependents_fail_only_if_no_haproxy_has_the_database(void **state)
{
	for (int has_spare = 0; has_spare <= 1; has_spare++) {
		struct builder *b = builder_new();
		for (int i = 0; i < 2; i++) {
			builder_haproxy(b, i == 0 ? "lb1" : "lb2");
			add_server(b, "mysql", "a", "UP", 10);
			add_server(b, "mysql", "b", i == 1 && has_spare ? "UP" : "MAINT", 10);
			builder_row(b, HAP_BACKEND, "mysql", "BACKEND", "UP")->texts[HAP_MODE] =
				"tcp";
			add_server(b, "web", "a", "UP", 10);
			builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->texts[HAP_MODE] =
				"http";
		}
		struct preview *preview = preview_once(b, "server-drain mysql/a");
		assert_int_equal(preview->dependents.count, !has_spare);
		preview_free(preview);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(servers),
		cmocka_unit_test(a_balancer_that_was_not_read_is_told),
		cmocka_unit_test(the_loss_of_the_last_server_is_told),
		cmocka_unit_test(the_loss_of_what_was_not_the_last_server_is_another_preview),
		cmocka_unit_test(a_standby_until_the_next_start_is_ended),
		cmocka_unit_test(a_plan_is_as_old_as_its_oldest_source),
		cmocka_unit_test(what_haproxy_should_not_be_asked),
		cmocka_unit_test(a_server_that_is_down_may_be_drained_already),
		cmocka_unit_test(an_inherited_drain_is_nobodys_wish),
		cmocka_unit_test(names_that_are_none),
		cmocka_unit_test(a_node_is_left_by_both_layers),
		cmocka_unit_test(clients_with_a_cookie_are_sent_away),
		cmocka_unit_test(a_node_in_standby_is_restored),
		cmocka_unit_test(conditions_are_judged_by_rows),
		cmocka_unit_test(a_server_of_no_known_state_proves_nothing),
		cmocka_unit_test(a_server_of_no_known_state_is_told_another),
		cmocka_unit_test(lines_that_take_back_are_expected_to_work),
		cmocka_unit_test(commands_handle_tracking_and_unchecked_servers),
		cmocka_unit_test(a_preview_names_the_apis_of_a_database),
		cmocka_unit_test(a_preview_includes_servers_that_track_another),
		cmocka_unit_test(a_tracking_server_keeps_its_own_state),
		cmocka_unit_test(old_versions_of_haproxy_report_less),
		cmocka_unit_test(some_versions_do_not_report_a_paused_frontend),
		cmocka_unit_test(a_plan_names_the_node_that_gets_the_requests),
		cmocka_unit_test(each_process_of_haproxy_needs_the_command),
		cmocka_unit_test(a_haproxy_that_hangs_is_not_waited_for),
		cmocka_unit_test(a_sorry_page_does_not_replace_the_last_server),
		cmocka_unit_test(dependents_fail_only_if_no_haproxy_has_the_database),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
