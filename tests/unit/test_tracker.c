/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/tracked.h"

#include "diagnosis/incidents/adopt.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/item.h"
#include "diagnosis/wording/item_impact.h"

static const struct live_incident *only(void)
{
	assert_int_equal(problems->incidents->open_count, 1);
	return live_incident_first(problems);
}

static const char *only_id(void)
{
	return arena_strdup(scene.arena, only()->id);
}

static const char *headline(void)
{
	return headline_text(problems->incidents, live_incident_first(problems), scene.arena);
}

static void a_node_loss_keeps_the_identity_of_its_first_symptom(void **state)
{
	SEE(2, server_down("neutron", "ctl2"));
	const char *id = only_id();
	SEE(5, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"), server_down("neutron", "ctl2"));
	assert_string_equal(only()->id, id);
	assert_int_equal(only()->cause.id, PROBLEM_NODE_UNCLEAN);
	SEE(100, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(30, server_down("nova_osapi", "ctl2"));
	assert_string_equal(only()->id, id);
	assert_string_equal(headline(), "ctl2 is back and recovering");
	assert_int_equal(problems->items[0].steps.items[0].kind, REMEDY_WAIT);
	CALM(5);
	assert_int_equal(problems->incidents->count, 1);
	assert_string_equal(live_incident_last_ended(problems)->id, id);
}

static void an_aftermath_that_stays_gets_its_own_steps(void **state)
{
	SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(59, server_down("neutron", "ctl2"));
	assert_true(only()->is_waiting);
	SEE(3, server_down("neutron", "ctl2"));
	assert_false(only()->is_waiting);
	assert_string_equal(headline(), "neutron is unhealthy on ctl2");
}

static void an_aftermath_has_no_step_after_its_wait(void **state)
{
	struct problem down = server_down("neutron", "ctl2");
	remedy_add(&down.steps, scene.arena, remedy_wait(GOAL_SERVER_UP, down.subject, "wait"));
	remedy_add(&down.steps, scene.arena,
		   remedy_manual(MANUAL_OTHER, down.subject, NULL, "restart it"));
	SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(1, down);
	assert_int_equal(problems->items[0].steps.count, 1);
	assert_int_equal(problems->items[0].steps.items[0].goal, GOAL_SERVER_UP);
}

static void a_stopped_haproxy_still_explains_its_silent_socket_after_its_start(void **state)
{
	const struct entity socket = { ENTITY_SOURCE, "haproxy:ctl2", "ctl2", NULL };
	const struct problem silent = make(PROBLEM_SOURCE_FAILED, socket);
	const struct problem stopped = make(
		PROBLEM_HAPROXY_DOWN, (struct entity){ ENTITY_HAPROXY, "haproxy", NULL, NULL });
	SEE(30, stopped, effect(silent));
	const char *id = only_id();
	SEE(2, silent);
	assert_string_equal(only()->id, id);
}

static void a_missing_login_keeps_no_incident_open_and_is_no_item(void **state)
{
	struct problem unread =
		make(PROBLEM_SOURCE_FAILED,
		     (struct entity){ ENTITY_SOURCE, "haproxy:ctl2", "ctl2", NULL });
	SEE(30, on_node(PROBLEM_NODE_OFFLINE, "ctl2"), effect(unread));
	const char *id = only_id();
	SEE(10, unread);
	assert_string_equal(only()->id, id);
	unread.is_barred = true;
	SEE(10, unread);
	assert_string_not_equal(only()->id, id);
	assert_int_equal(problems->verdict, SEVERITY_WARNING);
	assert_int_equal(item_worst(problems), SEVERITY_OK);
	assert_null(item_first(problems).cause);
	assert_string_equal(item_last_incident(problems)->id, id);

	SEE(120, unread);
	SEE(1, unread, server_down("neutron", "ctl2"));
	assert_int_equal(item_first(problems).cause->id, PROBLEM_SERVER_DOWN);
	assert_int_equal(item_first(problems).incident->root_count, 1);
}

static void a_login_leaves_nothing_behind(void **state)
{
	struct problem unread =
		make(PROBLEM_SOURCE_FAILED,
		     (struct entity){ ENTITY_SOURCE, "haproxy:ctl2", "ctl2", NULL });
	unread.is_barred = true;
	CALM(5);
	SEE(60, unread);
	for (int second = 0; second < 10; second++) {
		CALM(1);
		assert_null(item_first(problems).cause);
		assert_int_equal(item_worst(problems), SEVERITY_OK);
		assert_null(item_last_incident(problems));
	}
}

static void a_second_fault_is_a_second_incident_at_once(void **state)
{
	const struct problem lost = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	SEE(1, lost, server_down("neutron", "ctl1"));
	assert_int_equal(problems->incidents->open_count, 2);
	SEE(60, lost);
	SEE(1, lost, errors("nova_osapi"));
	assert_int_equal(problems->incidents->open_count, 2);
	assert_int_equal(live_incident_first(problems)->cause.id, PROBLEM_APPLICATION_ERRORS);
}

static void the_last_servers_to_return_are_no_fault_of_their_node(void **state)
{
	const struct problem down =
		make(PROBLEM_BACKEND_DOWN,
		     (struct entity){ ENTITY_BACKEND, "neutron", NULL, "neutron" });
	struct problem node = on_node(PROBLEM_NODE_SERVERS_DOWN, "ctl2");
	node.severity = SEVERITY_WARNING;
	SEE(20, down);
	const char *id = only_id();
	SEE(2, node, effect(server_down("neutron", "ctl2")));
	assert_string_equal(only()->id, id);
	CALM(120);
	assert_int_equal(live_incident_in_hindsight(live_incident_last_ended(problems)).cause.id,
			 PROBLEM_BACKEND_DOWN);
	SEE(20, down);
	SEE(2, node, effect(server_down("nova_osapi", "ctl2")), down);
	assert_int_equal(problems->incidents->open_count, 2);
}

static struct problem unit_fails(const char *unit, const char *node)
{
	struct problem p = on_node(PROBLEM_NODE_SERVERS_DOWN, node);
	p.unit = unit;
	return p;
}

static struct problem haproxy_down(const char *node, enum severity severity)
{
	struct problem p =
		make(PROBLEM_HAPROXY_DOWN, (struct entity){ ENTITY_HAPROXY, node, node, NULL });
	p.severity = severity;
	return p;
}

static void a_daemon_that_fails_on_two_nodes_within_seconds_is_one_fault(void **state)
{
	const struct problem first = unit_fails("patroni", "ctl2");
	SEE(6, first);
	SEE(1, first, unit_fails("patroni", "ctl1"));
	assert_string_equal(headline(), "patroni is unhealthy on ctl2");
	assert_int_equal(only()->root_count, 2);
	CALM(120);
	SEE(2, haproxy_down("ctl1", SEVERITY_CRITICAL), haproxy_down("ctl2", SEVERITY_WARNING));
	assert_int_equal(only()->root_count, 2);
}

static void a_daemon_that_was_an_effect_is_part_of_the_aftermath(void **state)
{
	const struct entity database = { ENTITY_RESOURCE, "galera", NULL, NULL };
	const struct problem api = unit_fails("httpd", "ctl2");
	SEE(30, make(PROBLEM_RESOURCE_STOPPED, database), effect(api));
	SEE(5, api);
	assert_true(only()->is_waiting);
}

static void another_daemon_or_a_later_failure_is_a_second_fault(void **state)
{
	const struct problem first = unit_fails("patroni", "ctl2");
	SEE(6, first);
	SEE(1, first, unit_fails("httpd", "ctl1"));
	assert_int_equal(problems->incidents->open_count, 2);
	SEE(30, first);
	SEE(1, first, unit_fails("patroni", "ctl1"));
	assert_int_equal(problems->incidents->open_count, 2);
}

static void maintenance_owns_the_redundancy_that_it_costs(void **state)
{
	const struct problem closed = on_node(PROBLEM_NODE_MAINTENANCE, "ctl1");
	const struct problem risk = on_node(PROBLEM_NODE_LOSS_NOT_SURVIVED, "ctl2");
	SEE(4, closed);
	SEE(30, closed, risk);
	assert_int_equal(only()->cause.id, PROBLEM_NODE_MAINTENANCE);
	SEE(3, risk);
	assert_int_equal(only()->cause.id, PROBLEM_NODE_MAINTENANCE);
	CALM(10);
	SEE(1, closed);
	SEE(1, closed, server_down("neutron", "ctl1"));
	assert_int_equal(problems->incidents->open_count, 2);
}

static void a_returning_node_does_not_explain_a_full_disk(void **state)
{
	SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(1, because(server_down("neutron", "ctl2"), REASON_DISK_FULL));
	assert_false(live_incident_of(problems, &problems->items[0])->is_waiting);
}

static void the_servers_of_a_repaired_daemon_may_repeat_its_reason(void **state)
{
	const struct entity daemon = { ENTITY_RESOURCE, "neutron-server", "ctl2", NULL };
	const struct problem failed = because(make(PROBLEM_RESOURCE_FAILED, daemon), REASON_CONFIG);
	const struct problem down = server_down("neutron", "ctl2");
	SEE(30, failed, effect(down));
	SEE(2, because(down, REASON_CONFIG));
	assert_true(only()->is_waiting);
	CALM(120);
	SEE(30, failed, effect(down));
	SEE(2, because(down, REASON_DISK_FULL));
	assert_false(live_incident_of(problems, &problems->items[0])->is_waiting);
}

static void an_outage_with_its_own_reason_is_no_aftermath(void **state)
{
	struct problem replica = because(server_down("neutron", "ctl2"), REASON_READ_ONLY);
	replica.id = PROBLEM_DATABASE_IMPAIRED;
	SEE(5, on_node(PROBLEM_NODE_SERVERS_DOWN, "ctl2"));
	SEE(1, replica);
	assert_true(only()->is_waiting);
	replica.severity = SEVERITY_CRITICAL;
	SEE(1, replica);
	assert_false(only()->is_waiting);
	assert_int_equal(only()->cause.id, PROBLEM_DATABASE_IMPAIRED);
}

static void a_shown_reason_stays_while_its_host_is_silent(void **state)
{
	static const struct reason known = { REASON_CONFIG, .text = "bad option" };
	static const struct reason silent = { REASON_UNKNOWN, .gap = REASON_GAP_FAILED };
	struct problem down = server_down("neutron", "ctl2");
	down.reason = &known;
	down.statement.reason = known.text;
	SEE(5, down);
	down.reason = &silent;
	down.statement.reason = NULL;
	SEE(5, down);
	assert_string_equal(only()->cause.statement.reason, known.text);
	assert_int_equal(only()->cause.reason->kind, REASON_CONFIG);
}

static void a_node_loss_does_not_continue_an_old_fault(void **state)
{
	SEE(120, server_down("neutron", "ctl2"));
	const char *id = only_id();
	SEE(1, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"), effect(server_down("neutron", "ctl2")));
	assert_string_not_equal(only()->id, id);
	assert_string_equal(live_incident_find(problems, id)->merged_into, only()->id);
}

static void a_start_that_times_out_continues_the_wait_for_it(void **state)
{
	const struct problem starting = because(server_down("neutron", "ctl2"), REASON_STARTING);
	const struct entity daemon = { ENTITY_RESOURCE, "neutron-server", "ctl2", NULL };
	SEE(40, starting);
	const char *id = only_id();
	SEE(1, make(PROBLEM_RESOURCE_FAILED, daemon), effect(starting));
	assert_string_equal(only()->id, id);
	assert_int_equal(only()->cause.id, PROBLEM_RESOURCE_FAILED);
}

static void margins_that_are_lost_together_are_one_fault(void **state)
{
	struct problem first = on_node(PROBLEM_NODE_LOSS_NOT_SURVIVED, "ctl1");
	struct problem second = on_node(PROBLEM_NODE_LOSS_NOT_SURVIVED, "ctl2");
	SEE(1, first, second);
	assert_int_equal(only()->root_count, 2);
	SEE(1, first, second, on_node(PROBLEM_NODE_NOT_FENCEABLE, "ctl3"));
	assert_int_equal(problems->incidents->open_count, 2);
}

static struct problem vip_unreachable(const char *node)
{
	return make(PROBLEM_VIP_UNREACHABLE,
		    (struct entity){ ENTITY_VIP, "192.0.2.9", node, NULL });
}

static void a_vip_takes_its_outage_along(void **state)
{
	services_hit = 1;
	SEE(30, vip_unreachable("ctl1"));
	const char *id = only_id();
	SEE(1, errors("neutron"));
	SEE(1, vip_unreachable("ctl2"));
	assert_string_equal(only()->id, id);
}

static void a_cleanup_ends_nothing_before_the_start_has(void **state)
{
	struct running_transition starting = { 0 };
	map_add(&starting.resources, "db", 0);
	SEE(30,
	    make(PROBLEM_RESOURCE_FAILED, (struct entity){ ENTITY_RESOURCE, "db", "ctl2", NULL }));
	transition = &starting;
	CALM(50);
	assert_string_equal(headline(), "db is recovering");
	transition = NULL;
	CALM(1);
	assert_null(live_incident_first(problems));
	map_done(&starting.resources);
}

static void a_risk_that_remains_does_not_keep_a_node_loss_open(void **state)
{
	const struct problem risk = on_node(PROBLEM_NODE_LOSS_NOT_SURVIVED, "ctl1");
	SEE(30, on_node(PROBLEM_NODE_OFFLINE, "ctl2"), risk);
	const char *id = only_id();
	SEE(15, risk);
	assert_string_equal(live_incident_last_ended(problems)->id, id);
	assert_int_equal(only()->phase, LIVE_STANDING);
	assert_int_equal(problems->incidents->count, 2);
}

static void a_clean_stop_is_the_cause_of_the_moves_before_it(void **state)
{
	struct problem moving = make(PROBLEM_RESOURCE_STOPPED,
				     (struct entity){ ENTITY_RESOURCE, "vip", NULL, NULL });
	moving.under_way = true;
	struct problem stopping = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	stopping.severity = SEVERITY_WARNING;
	stopping.facts = GRADE_UNCONFIRMED;
	stopping.is_departure_known = true;
	SEE(1, moving);
	SEE(2, stopping);
	SEE(10, on_node(PROBLEM_NODE_RECOVERING, "ctl2"));
	assert_true(headline_is_clean_stop(only()));
	assert_string_equal(headline_summary(only(), scene.arena), "ctl2 left the cluster");
}

static void a_node_that_is_not_known_to_have_stopped_is_no_clean_stop(void **state)
{
	struct problem away = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	away.facts = GRADE_UNCONFIRMED;
	SEE(2, away);
	assert_false(headline_is_clean_stop(only()));
}

static void a_dead_link_leaves_the_services_in_doubt(void **state)
{
	assert_true(problems->incidents->are_all_served);
	SEE(1, on_node(PROBLEM_LINK_ALL_DOWN, "ctl2"));
	assert_false(problems->incidents->are_all_served);
}

static void a_stopped_fence_device_is_no_outage(void **state)
{
	struct problem lost = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	subject_add_thing(&lost.down,
			  (struct entity){ .kind = ENTITY_RESOURCE, .name = "fence-ctl1" },
			  scene.arena);
	SEE(1, lost);
	assert_int_equal(only()->phase, LIVE_CONTAINED);
	subject_add_thing(&lost.down, (struct entity){ .kind = ENTITY_RESOURCE, .name = "mail" },
			  scene.arena);
	SEE(1, lost);
	assert_int_equal(only()->phase, LIVE_FAILING);
}

static void what_starts_after_the_services_are_back_is_a_recovery(void **state)
{
	struct problem down = make(PROBLEM_RESOURCE_STOPPED,
				   (struct entity){ ENTITY_RESOURCE, "galera", NULL, NULL });
	services_hit = 1;
	SEE(30, down);
	down.under_way = true;
	SEE(30, down);
	assert_int_equal(only()->phase, LIVE_FAILING);
	services_hit = 0;
	SEE(5, down);
	assert_int_equal(only()->phase, LIVE_RECOVERING);
	assert_int_equal(live_incident_count_hit(only()), 0);
}

static void retries_give_way_to_failing_requests(void **state)
{
	struct problem retries = make(PROBLEM_CONNECTIONS_RETRIED, errors("neutron").about);
	retries.of_clients = true;
	SEE(1, retries);
	assert_string_equal(headline(), "neutron is connections-retried");
	problems->incidents->items[0].phase = LIVE_FAILING;
	assert_string_equal(headline(), "neutron is failing requests");
}

static void a_milder_last_moment_is_not_the_summary(void **state)
{
	struct problem down = make(PROBLEM_BACKEND_DOWN,
				   (struct entity){ ENTITY_BACKEND, "neutron", NULL, "neutron" });
	down.statement.state = "down";
	SEE(20, down);
	down.severity = SEVERITY_WARNING;
	down.statement.state = "down in an idle HAProxy";
	SEE(1, down);
	CALM(5);
	assert_string_equal(headline_summary(live_incident_last_ended(problems), scene.arena),
			    "neutron was down; over after 21s");
}

static void a_summary_omits_what_was_true_only_meanwhile(void **state)
{
	struct problem fenced = on_node(PROBLEM_NODE_RECOVERING, "ctl2");
	fenced.statement = (struct statement){ .name = "ctl2",
					       .verb = VERB_WAS,
					       .state = "fenced and is still recovering",
					       .past = "fenced" };
	SEE(20, fenced);
	assert_string_equal(headline(), "ctl2 was fenced and is still recovering");
	CALM(5);
	assert_string_equal(headline_summary(live_incident_last_ended(problems), scene.arena),
			    "ctl2 was fenced; over after 20s");
}

static const char *summary(void)
{
	CALM(5);
	return headline_summary(live_incident_last_ended(problems), scene.arena);
}

static struct problem on_resource(enum problem_code id, const char *name, enum severity severity)
{
	struct problem p = make(id, (struct entity){ ENTITY_RESOURCE, name, NULL, NULL });
	p.severity = severity;
	return p;
}

static void a_summary_blames_the_fault_and_not_a_long_aftermath(void **state)
{
	SEE(10, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(80, server_down("neutron", "ctl2"));
	assert_int_equal(only()->cause.id, PROBLEM_SERVER_DOWN);
	assert_string_equal(summary(), "ctl2 was node-offline; over after 1m 30s");
	CALM(20);
	SEE(1, server_down("neutron", "ctl2"));
	assert_int_equal(only()->relapses, 1);
}

static void a_summary_names_the_nodes_that_were_repaired_first(void **state)
{
	struct problem down = on_resource(PROBLEM_PROCESS_SUSPENDED, "db", SEVERITY_WARNING);
	down.statement.location = "ctl1";
	down.statement.also_on = (struct names){ (const char *[]){ "ctl2" }, 1 };
	SEE(10, down);
	down.statement.also_on.count = 0;
	SEE(20, down);
	assert_string_equal(headline(), "db is process-suspended on ctl1");
	assert_string_equal(summary(), "db was process-suspended on ctl1 and ctl2; over after 30s");
}

static void a_pending_finding_keeps_the_incident_of_its_resource_open(void **state)
{
	SEE(10, on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_WARNING));
	held = &(struct problem_held){ PROBLEM_REPLICATION_DEGRADED,
				       "db",
				       { .kind = ENTITY_RESOURCE, .name = "db" } };
	CALM(10);
	assert_int_equal(only()->severity, SEVERITY_WARNING);
	held = &(struct problem_held){ PROBLEM_REPLICATION_DEGRADED,
				       "mail",
				       { .kind = ENTITY_RESOURCE, .name = "mail" } };
	CALM(1);
	assert_null(live_incident_first(problems));
}

static void a_milder_cause_shows_together_with_the_milder_state(void **state)
{
	const struct problem down = on_resource(PROBLEM_RESOURCE_STOPPED, "db", SEVERITY_CRITICAL);
	SEE(10, on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_CRITICAL));
	SEE(3, down);
	for (int i = 0; i < 6; i++) {
		SEE(1, on_resource(PROBLEM_FAILED_ACTION_OLD, "db", SEVERITY_WARNING));
		assert_int_equal(only()->cause.severity, only()->severity);
	}
	assert_int_equal(only()->severity, SEVERITY_WARNING);
}

static const char *past_outage(void)
{
	const struct item item = item_first(problems);
	return item_impact_past(&item, scene.arena);
}

static void a_card_keeps_the_downtime_while_a_failure_stands(void **state)
{
	const struct problem record =
		on_resource(PROBLEM_FAILED_ACTION_OLD, "db", SEVERITY_WARNING);
	SEE(3, record);
	assert_string_equal(past_outage(), "");
	CALM(120);
	services_hit = 1;
	SEE(10, on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_CRITICAL));
	assert_null(past_outage());
	services_hit = 0;
	SEE(60, record);
	assert_string_equal(past_outage(), arena_printf(scene.arena, "%s was down for 10s",
							only()->costs[0].service));
}

static struct problem backend_down(const char *name)
{
	return make(PROBLEM_BACKEND_DOWN, (struct entity){ ENTITY_BACKEND, name, NULL, name });
}

static void a_second_outage_keeps_the_seconds_before_its_cause_was_found(void **state)
{
	const struct problem failed = on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_CRITICAL);
	const struct problem record =
		on_resource(PROBLEM_FAILED_ACTION_OLD, "db", SEVERITY_WARNING);
	services_hit = 1;
	SEE(4, failed);
	const struct problem down = backend_down(arena_strdup(scene.arena, only()->down.items[0]));
	services_hit = 0;
	SEE(120, record);
	services_hit = 1;
	SEE(3, down, record);
	SEE(5, failed, effect(down));
	services_hit = 0;
	SEE(20, record);
	assert_int_equal(live_incident_last_ended(problems)->costs[0].failing_ms, 4000);
	assert_int_equal(only()->costs[0].failing_ms, 8000);
}

static void a_cause_that_goes_within_seconds_of_a_lasting_outage_was_mistaken(void **state)
{
	const struct problem unreachable =
		make(PROBLEM_SERVER_UNREACHABLE,
		     (struct entity){ ENTITY_HAPROXY, "haproxy:ctl1", "ctl1", NULL });
	const struct problem down = backend_down("other");
	for (int seconds = 1; seconds <= 10; seconds += 9) {
		CALM(120);
		const size_t earlier = problems->incidents->count;
		services_hit = 1;
		SEE(seconds, unreachable, down);
		SEE(20, down);
		services_hit = 0;
		CALM(20);
		assert_int_equal(problems->incidents->count - earlier, 2);
		size_t unmerged = 0;
		int64_t failing_ms = 0;
		for (size_t i = 0; i < 2; i++) {
			const struct live_incident *it = &problems->incidents->items[i];
			unmerged += it->merged_into == NULL;
			failing_ms += it->merged_into == NULL ? it->costs[0].failing_ms : 0;
		}
		const struct live_incident last =
			live_incident_in_hindsight(live_incident_last_ended(problems));
		assert_int_equal(unmerged, seconds == 1 ? 1 : 2);
		assert_int_equal(last.cause.id, PROBLEM_BACKEND_DOWN);
		assert_int_equal(failing_ms, (seconds + 20) * 1000);
	}
}

static void an_outage_is_not_dated_from_a_critical_fault_that_left_a_record(void **state)
{
	const struct problem record =
		on_resource(PROBLEM_FAILED_ACTION_OLD, "db", SEVERITY_WARNING);
	SEE(10, on_resource(PROBLEM_FAILED_ACTION, "db", SEVERITY_CRITICAL));
	const char *id = only_id();
	SEE(120, record);
	assert_string_equal(only()->id, id);
	services_hit = 1;
	SEE(1, on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_CRITICAL), effect(record));
	assert_int_equal(only()->began_ms, now_ms);
	assert_string_equal(live_incident_last_ended(problems)->id, id);
}

static void blame_last_service(struct path *path, uint32_t service)
{
	path_hop(path, service)->via = *(uint32_t *)vec_last(&path->services, sizeof(uint32_t));
	path_hop(path, service)->probable = true;
}

static void a_guess_takes_a_service_only_after_the_aftermath_of_its_own_fault(void **state)
{
	const struct problem other = backend_down("other");
	SEE(30, other);
	const char *id = only_id();
	services_hit = 1;
	SEE(10, on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_CRITICAL), other);
	after_break = blame_last_service;
	SEE(3, other);
	assert_int_equal(live_incident_find(problems, id)->cost_count, 0);
	SEE(20, other);
	assert_int_equal(live_incident_find(problems, id)->cost_count, 1);
}

static void equal_codes_at_one_location_do_not_take_turns(void **state)
{
	const struct problem stopped =
		on_resource(PROBLEM_RESOURCE_STOPPED, "db", SEVERITY_WARNING);
	SEE(3, on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_WARNING));
	SEE(4, stopped);
	assert_int_equal(only()->cause.id, PROBLEM_RESOURCE_FAILED);
	SEE(1, stopped);
	assert_int_equal(only()->cause.id, PROBLEM_RESOURCE_STOPPED);
}

static void the_ban_that_ends_an_outage_is_not_its_cause(void **state)
{
	struct problem ban = on_resource(PROBLEM_LEFTOVER_CONSTRAINT, "db", SEVERITY_WARNING);
	ban.facts = GRADE_PLANNED;
	SEE(10, on_resource(PROBLEM_RESOURCE_DEAD, "db", SEVERITY_CRITICAL));
	SEE(10, ban);
	assert_string_equal(headline(), "db is leftover-constraint");
	SEE(20, ban);
	assert_int_equal(only()->cause.id, PROBLEM_LEFTOVER_CONSTRAINT);
	assert_string_equal(summary(), "db was resource-dead; over after 40s");
}

static void a_daemon_owns_its_aftermath_on_each_node_where_it_failed(void **state)
{
	const struct problem fault =
		make(PROBLEM_VRRP_FAULT, (struct entity){ ENTITY_VIP, "192.0.2.9", "ctl2", NULL });
	SEE(30, haproxy_down("ctl1", SEVERITY_CRITICAL), haproxy_down("ctl2", SEVERITY_WARNING));
	SEE(1, fault);
	assert_int_equal(problems->incidents->open_count, 1);
	CALM(120);
	SEE(30, haproxy_down("ctl1", SEVERITY_CRITICAL));
	SEE(1, fault);
	assert_int_equal(problems->incidents->open_count, 2);
}

static void an_aftermath_that_gets_worse_is_the_main_cause(void **state)
{
	struct problem down = server_down("neutron", "ctl2");
	SEE(10, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	SEE(80, down);
	assert_true(only()->has_main_cause);
	down.severity = SEVERITY_CRITICAL;
	SEE(10, down);
	assert_false(only()->has_main_cause);
}

static void a_lost_node_never_turns_into_a_clean_stop(void **state)
{
	struct pcmk_node *node =
		(struct pcmk_node *)(uintptr_t)cluster_node_find(scene.cluster, "ctl2")->pcmk;
	struct problem stopped = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	stopped.facts = GRADE_PLANNED;
	stopped.is_departure_known = true;
	node->online = TRI_FALSE;
	SEE(10, stopped);
	assert_true(headline_is_clean_stop(only()));
	CALM(600);
	SEE(10, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	SEE(20, stopped);
	assert_false(headline_is_clean_stop(only()));
	assert_true(live_incident_in_hindsight(only()).location.is_lost_node);
}

static void a_lost_host_owns_returning_servers_but_not_failing_ones(void **state)
{
	const struct problem lost = on_node(PROBLEM_NODE_OFFLINE, "ctl2");
	const struct problem down = on_node(PROBLEM_NODE_SERVERS_DOWN, "ctl1");
	SEE(60, lost);
	SEE(2, lost, because(down, REASON_STARTING));
	assert_int_equal(only()->root_count, 2);
	SEE(1, lost, down);
	assert_int_equal(problems->incidents->open_count, 2);
	SEE(90, lost);
	SEE(1, lost, because(server_down("neutron", "ctl1"), REASON_STARTING));
	assert_int_equal(problems->incidents->open_count, 2);
}

static void the_last_node_explains_the_servers_of_the_others(void **state)
{
	SEE(1, on_node(PROBLEM_LINK_ALL_DOWN, "ctl1"), on_node(PROBLEM_NODE_SERVERS_DOWN, "ctl2"));
	assert_int_equal(only()->root_count, 2);
}

static void the_ban_of_a_running_repair_is_no_second_incident(void **state)
{
	const struct problem down = haproxy_down("ctl1", SEVERITY_CRITICAL);
	struct problem ban = make(PROBLEM_LEFTOVER_CONSTRAINT,
				  (struct entity){ ENTITY_VIP, "192.0.2.9", "ctl1", NULL });
	ban.facts = GRADE_PLANNED | GRADE_HARMLESS;
	ban.severity = SEVERITY_INFO;
	SEE(30, down);
	SEE(2, down, ban);
	assert_int_equal(only()->cause.id, PROBLEM_HAPROXY_DOWN);
}

static void a_reason_does_not_pass_to_a_server_on_another_node(void **state)
{
	static const struct reason known = { REASON_CONFIG, .node = "ctl1" };
	struct problem degraded =
		make(PROBLEM_BACKEND_DEGRADED,
		     (struct entity){ ENTITY_BACKEND, "neutron", NULL, "neutron" });
	degraded.reason = &known;
	degraded.statement.why = "its unit on ctl1 has failed";
	SEE(5, degraded);
	SEE(90, make(PROBLEM_DRAIN_LOST, server_down("neutron", "ctl2").about));
	assert_int_equal(only()->cause.id, PROBLEM_DRAIN_LOST);
	assert_null(only()->cause.statement.why);
}

static void a_fault_is_not_dated_from_a_lost_drain(void **state)
{
	const struct problem lost = make(PROBLEM_DRAIN_LOST, server_down("neutron", "ctl2").about);
	SEE(300, lost);
	SEE(1, errors("neutron"), lost);
	assert_int_equal(live_incident_first(problems)->cause.id, PROBLEM_APPLICATION_ERRORS);
	assert_int_equal(live_incident_first(problems)->began_ms, now_ms);
}

static void a_fault_is_dated_from_its_notice_only_if_that_is_recent(void **state)
{
	struct problem rising = errors("neutron");
	history_add_since(acks, rising.code, rising.subject, now_ms, true)->is_notice = true;
	rising.since_ms = now_ms - 200000;
	SEE(1, rising);
	assert_int_equal(only()->began_ms, now_ms);
	CALM(120);
	rising.since_ms = now_ms - 3000;
	SEE(1, rising);
	assert_int_equal(only()->began_ms, rising.since_ms);
}

static void a_known_reason_is_kept(void **state)
{
	SEE(1, because(server_down("neutron", "ctl2"), REASON_DISK_FULL));
	SEE(120, server_down("neutron", "ctl2"));
	assert_int_equal(only()->cause.reason->kind, REASON_DISK_FULL);
	SEE(1, because(server_down("neutron", "ctl2"), REASON_CONFIG));
	assert_int_equal(only()->cause.reason->kind, REASON_CONFIG);
}

static void what_prevented_a_start_is_dropped_once_it_begins(void **state)
{
	struct problem stopped = make(PROBLEM_RESOURCE_STOPPED,
				      (struct entity){ ENTITY_RESOURCE, "db", NULL, NULL });
	struct problem blocked = because(stopped, REASON_CONFIG);
	blocked.statement.why = "Pacemaker cannot start it";
	SEE(30, blocked);
	SEE(10, stopped);
	assert_string_equal(only()->cause.statement.why, blocked.statement.why);
	stopped.under_way = true;
	SEE(10, stopped);
	assert_null(only()->cause.statement.why);
	assert_int_equal(only()->cause.reason->kind, REASON_CONFIG);
}

static void only_an_improvement_waits(void **state)
{
	SEE(1, server_down("neutron", "ctl2"));
	SEE(1, errors("neutron"), server_down("neutron", "ctl2"));
	assert_int_equal(only()->severity, SEVERITY_CRITICAL);
	CALM(3);
	assert_int_equal(problems->verdict, SEVERITY_CRITICAL);
	assert_true(problems->incidents->is_settling);
	CALM(2);
	assert_int_equal(problems->verdict, SEVERITY_OK);
	assert_false(problems->incidents->is_settling);
}

static void a_single_reading_does_not_wait(void **state)
{
	is_continuous = false;
	SEE(1, errors("neutron"));
	CALM(1);
	assert_null(live_incident_first(problems));
}

static void a_flapping_fault_is_one_incident(void **state)
{
	SEE(5, server_down("neutron", "ctl2"));
	const char *id = only_id();
	CALM(10);
	for (int i = 0; i < 5; i++) {
		SEE(5, server_down("neutron", "ctl2"));
		assert_string_equal(only()->id, id);
		CALM(10);
	}
	CALM(120);
	SEE(1, server_down("neutron", "ctl2"));
	assert_string_not_equal(only()->id, id);
}

static void a_standing_risk_hides_nothing(void **state)
{
	const struct problem risk = make(PROBLEM_STONITH_DISABLED, (struct entity){ .name = "" });
	SEE(1, risk);
	assert_int_equal(only()->phase, LIVE_STANDING);
	SEE(1, risk, server_down("neutron", "ctl2"));
	assert_int_equal(problems->incidents->open_count, 2);
	assert_int_equal(live_incident_first(problems)->lead, 1);
}

static struct problem no_socket(const char *source)
{
	struct problem p =
		make(PROBLEM_NO_STATS_SOCKET, (struct entity){ ENTITY_SOURCE, source, NULL, NULL });
	p.statement.why = "no stats socket was found";
	return p;
}

static void a_risk_that_a_fault_has_masked_returns_to_its_incident(void **state)
{
	const struct problem masked = no_socket("haproxy:ctl1");
	const struct problem other = no_socket("haproxy:ctl2");
	SEE(30, masked, other);
	const char *id = only_id();
	SEE(30, haproxy_down("ctl1", SEVERITY_CRITICAL), other);
	SEE(10, masked, other);
	assert_string_equal(only()->id, id);
	assert_int_equal(only()->root_count, 2);
}

static void losing_sight_of_hosts_is_one_incident(void **state)
{
	const struct entity first = { ENTITY_SOURCE, "haproxy:ctl1", "ctl1", NULL };
	const struct entity second = { ENTITY_SOURCE, "haproxy:ctl2", "ctl2", NULL };
	SEE(30, make(PROBLEM_SOURCE_STALE, first));
	const char *id = only_id();
	SEE(30, make(PROBLEM_SOURCE_FAILED, first), make(PROBLEM_SOURCE_STALE, second));
	assert_string_equal(only()->id, id);
}

static void a_clock_step_prolongs_nothing(void **state)
{
	SEE(1, errors("neutron"));
	CALM(1);
	now_ms -= 3600000;
	live_incidents_clock_set(problems->incidents, -3600000);
	CALM(4);
	assert_null(live_incident_first(problems));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

static void probes_are_one_incident_only_if_they_fail_together(void **state)
{
	const struct problem first = make(PROBLEM_PROBE_FAILED, errors("neutron").about);
	const struct problem second = make(PROBLEM_PROBE_FAILED, errors("nova_osapi").about);
	SEE(3, first, second);
	assert_int_equal(only()->root_count, 2);
	CALM(120);
	SEE(1, first);
	SEE(1, first, second);
	assert_int_equal(problems->incidents->open_count, 2);
}

static void a_repaired_node_leaves_the_headline_at_once(void **state)
{
	struct problem one = on_resource(PROBLEM_RESOURCE_STOPPED, "db", SEVERITY_WARNING);
	one.statement.location = "ctl1";
	struct problem two = one;
	two.statement.also_on = (struct names){ (const char *const[]){ "ctl2" }, 1 };
	SEE(10, one);
	SEE(1, two);
	assert_non_null(strstr(headline(), "ctl2"));
	SEE(1, one);
	assert_null(strstr(headline(), "ctl2"));
}

static void a_backend_with_a_new_primary_is_not_down(void **state)
{
	const struct entity backend = errors("mysql").about;
	SEE(3, because(make(PROBLEM_BACKEND_DOWN, backend), REASON_STARTING));
	SEE(6, make(PROBLEM_BACKEND_DEGRADED, backend));
	assert_string_equal(headline(), "mysql is backend-degraded");
}

static void a_link_has_recovered_after_two_readings(void **state)
{
	SEE(5, make(PROBLEM_LINK_DOWN, (struct entity){ ENTITY_LINK, "ctl2/link1", "ctl2", NULL }));
	CALM(6);
	assert_int_equal(only()->severity, SEVERITY_WARNING);
	CALM(1);
	assert_null(live_incident_first(problems));
}

static void a_cause_does_not_turn_milder_for_one_poll(void **state)
{
	const struct problem down =
		because(make(PROBLEM_BACKEND_DOWN, errors("neutron").about), REASON_KEPT_STOPPED);
	struct problem idle = down;
	idle.severity = SEVERITY_WARNING;
	struct problem failing = errors("neutron");
	failing.severity = SEVERITY_CRITICAL;
	SEE(3, down);
	SEE(1, idle, failing);
	assert_int_equal(only()->cause.severity, SEVERITY_CRITICAL);
}

static void a_failed_start_on_a_returning_node_is_not_awaited(void **state)
{
	struct problem stopped = on_resource(PROBLEM_RESOURCE_STOPPED, "db", SEVERITY_WARNING);
	stopped.node = "ctl2";
	SEE(5, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(5, stopped);
	assert_true(only()->is_waiting);
	SEE(1, stopped, effect(on_resource(PROBLEM_FAIL_COUNT_BAN, "db", SEVERITY_WARNING)));
	assert_false(only()->is_waiting);
	SEE(10, stopped);
	SEE(5, on_node(PROBLEM_NODE_RECOVERING, "ctl2"));
	assert_int_equal(live_incident_in_hindsight(only()).cause.id, PROBLEM_NODE_OFFLINE);
}

static void a_costly_restart_is_not_the_main_cause(void **state)
{
	struct problem impaired = on_node(PROBLEM_DATABASE_IMPAIRED, "ctl2");
	struct problem down = on_node(PROBLEM_UNIT_DOWN, "ctl2");
	impaired.unit = down.unit = "rabbitmq";
	impaired.severity = SEVERITY_CRITICAL;
	SEE(10, impaired);
	SEE(10, down);
	assert_int_equal(only()->severity, SEVERITY_WARNING);
	down.severity = SEVERITY_CRITICAL;
	SEE(10, down);
	assert_int_equal(live_incident_in_hindsight(only()).cause.id, PROBLEM_DATABASE_IMPAIRED);
}

static void a_level_is_the_floor_of_a_milder_explanation(void **state)
{
	services_hit = 1;
	SEE(30, server_down("neutron", "ctl2"));
	assert_int_equal(problems->verdict, SEVERITY_CRITICAL);
	services_hit = 0;
	SEE(4, server_down("neutron", "ctl2"));
	assert_int_equal(problems->verdict, SEVERITY_CRITICAL);
	SEE(1, server_down("neutron", "ctl2"));
	assert_int_equal(problems->verdict, SEVERITY_WARNING);
}

static void a_failing_service_without_a_problem_is_an_incident(void **state)
{
	struct problem notice = server_down("neutron", "ctl2");
	notice.severity = SEVERITY_INFO;
	services_hit = 1;
	SEE(1, notice);
	const char *id = only_id();
	SEE(100, notice);
	assert_string_equal(only()->id, id);
	assert_int_equal(only()->phase, LIVE_FAILING);
	assert_int_equal(problems->verdict, SEVERITY_CRITICAL);
	CALM(5);
	assert_int_equal(problems->verdict, SEVERITY_OK);
}

static void nothing_is_recovering_while_its_clients_fail(void **state)
{
	services_hit = 1;
	SEE(30, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	for (int second = 0; second < 10; second++) {
		SEE(1, server_down("neutron", "ctl2"));
		assert_true(only()->is_waiting);
		assert_false(only()->is_recovering);
		assert_int_equal(only()->health, HEALTH_DOWN);
		assert_null(strstr(headline(), "back"));
	}
	/* The node's daemons have had their minute to start. */
	SEE(55, server_down("neutron", "ctl2"));
	assert_false(only()->is_waiting);
	assert_non_null(strstr(headline(), " services down"));
	assert_int_equal(only()->cause.id, PROBLEM_SERVER_DOWN);
}

static void a_cause_that_gives_way_to_a_critical_problem_is_not_awaited(void **state)
{
	struct problem failed = on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_CRITICAL);
	failed.about.node = "ctl2";
	SEE(10, on_node(PROBLEM_NODE_SERVERS_DOWN, "ctl2"));
	SEE(1, failed);
	assert_false(only()->is_waiting);
	assert_int_equal(only()->cause.id, PROBLEM_RESOURCE_FAILED);
}

static void only_scripts_see_a_recovery_as_critical(void **state)
{
	services_hit = 1;
	SEE(30, make(PROBLEM_BACKEND_DOWN, errors("neutron").about));
	const char *service = arena_strdup(scene.arena, live_incident_hit(only(), 0));
	assert_int_equal(item_worst(problems), SEVERITY_CRITICAL);
	CALM(2);
	assert_int_equal(problems->verdict, SEVERITY_CRITICAL);
	assert_int_equal(only()->down.count, 1);
	assert_int_equal(item_worst(problems), SEVERITY_WARNING);
	assert_non_null(strstr(headline(), " services recovering"));
	const struct live_state *row = live_incidents_state(problems, ENTITY_BACKEND, service);
	assert_int_equal(row->health, HEALTH_RECOVERING);
	assert_int_equal(row->severity, SEVERITY_WARNING);

	SEE(1, make(PROBLEM_BACKEND_DOWN, errors("neutron").about));
	assert_int_equal(only()->health, HEALTH_DOWN);
	assert_int_equal(item_worst(problems), SEVERITY_CRITICAL);
}

static void a_failover_does_not_make_a_lost_node_recover(void **state)
{
	services_hit = 1;
	SEE(30, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	services_hit = 0;
	SEE(2, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	assert_int_equal(only()->health, HEALTH_RECOVERING);
	assert_int_equal(item_worst(problems), SEVERITY_CRITICAL);
	assert_null(strstr(headline(), "recovering"));
}

static void lost_sight_ends_no_outage(void **state)
{
	const struct problem stale =
		make(PROBLEM_SOURCE_STALE,
		     (struct entity){ .kind = ENTITY_SOURCE, .name = "pacemaker" });
	services_hit = 1;
	SEE(30, on_resource(PROBLEM_RESOURCE_DEAD, "db", SEVERITY_CRITICAL));
	services_mark = MARK_UNKNOWN;
	SEE(300, stale);
	assert_int_equal(problems->verdict, SEVERITY_CRITICAL);
	assert_non_null(strstr(headline(), "when last seen"));
	assert_false(live_incident_first(problems)->is_waiting);
	CALM(5);
	assert_int_equal(problems->verdict, SEVERITY_OK);
}

static void regained_access_makes_no_aftermath(void **state)
{
	SEE(30, make(PROBLEM_COROSYNC_DOWN, (struct entity){ .kind = ENTITY_CLUSTER, .name = "" }));
	SEE(6, server_down("neutron", "ctl2"));
	assert_false(only()->is_waiting);
	assert_int_equal(only()->cause.id, PROBLEM_SERVER_DOWN);
}

static void a_summary_names_no_stage_of_the_repair(void **state)
{
	const struct problem down = make(PROBLEM_BACKEND_DOWN, errors("mysql").about);
	SEE(240, down);
	SEE(10,
	    because(on_resource(PROBLEM_RESOURCE_FAILED, "db", SEVERITY_CRITICAL),
		    REASON_DISK_FULL),
	    effect(down));
	assert_non_null(strstr(summary(), "mysql was backend-down"));
}

static void an_acknowledgment_does_not_cover_a_much_larger_share(void **state)
{
	struct problem p = errors("neutron");
	p.statement.all = 100;
	p.statement.some = 15;
	SEE(30, p);
	history_acknowledge(acks, p.code, p.subject, now_ms + 600000, "anna", now_ms);
	SEE(1, p);
	p.statement.some = 25;
	SEE(1, p);
	assert_true(only()->is_acked);
	p.statement.some = 60;
	SEE(1, p);
	assert_false(only()->is_acked);
}

static const char *age(void)
{
	return arena_strdup(scene.arena, AGE_TEXT(item_first(problems).age, now_ms));
}

static void an_age_begins_again_only_with_its_statement(void **state)
{
	struct problem down = server_down("neutron", "ctl2");
	down.since_ms = now_ms - 2000;
	SEE(8, down);
	assert_string_equal(age(), "for 10s");
	down.since_ms = now_ms; /* a reload */
	SEE(5, down);
	assert_string_equal(age(), "for 15s");
	SEE(180, down);
	SEE(15, make(PROBLEM_BACKEND_DOWN, errors("neutron").about), effect(down));
	assert_string_equal(age(), "for 14s");
}

static void an_outage_is_not_as_old_as_the_fault_that_it_grew_out_of(void **state)
{
	const struct problem down = server_down("neutron", "ctl2");
	SEE(180, down);
	services_hit = 1;
	SEE(15, down);
	/* The headline names the service that fails, and not the one that has lost a server. */
	assert_non_null(strstr(headline(), live_incident_hit(only(), 0)));
	assert_null(strstr(headline(), "neutron is"));
	assert_non_null(strstr(headline(), " is failing requests"));
	assert_string_equal(age(), "for 14s");
}

static void a_recovery_has_its_own_age(void **state)
{
	SEE(100, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
	SEE(11, server_down("neutron", "ctl2"));
	assert_string_equal(headline(), "ctl2 is back and recovering");
	assert_string_equal(age(), "for 10s");
}

static void fail_for(int seconds, struct problem cause)
{
	services_hit = 1;
	SEE(seconds, cause);
	services_hit = 0;
}

static void a_lost_login_does_not_join_two_outages(void **state)
{
	const struct problem login =
		make(PROBLEM_SOURCE_FAILED,
		     (struct entity){ ENTITY_SOURCE, "haproxy:ctl2", "ctl2", NULL });
	fail_for(27, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"));
	const char *id = only_id();
	SEE(50, login);
	assert_string_equal(only()->id, id);
	SEE(250, login);
	assert_string_equal(item_last_incident(problems)->id, id);
	services_hit = 1;
	SEE(23, make(PROBLEM_BACKEND_DOWN, errors("neutron").about), login);
	services_hit = 0;
	SEE(10, login);
	const struct live_incident *last = item_last_incident(problems);
	assert_int_equal(last->costs[0].failing_ms, 23000);
	const struct live_incident *earlier = live_incident_earlier_outage(problems, last);
	assert_string_equal(earlier->id, id);
	assert_int_equal(earlier->costs[0].failing_ms, 27000);
	assert_null(live_incident_earlier_outage(problems, earlier));
}

/* The service is down, but only a notice says so. */
static void fail_unnoticed(int seconds)
{
	struct problem notice = server_down("neutron", "ctl2");
	notice.severity = SEVERITY_INFO;
	services_mark = MARK_OK;
	fail_for(seconds, notice);
	services_mark = MARK_CRITICAL;
}

static void an_incident_has_the_start_of_its_outage(void **state)
{
	static const struct {
		int unnoticed_s, healthy_s;
		int64_t failing_ms;
	} rows[] = { { 3, 0, 13000 }, { 3, 2, 10000 }, { 600, 0, 26000 } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		fail_unnoticed(rows[i].unnoticed_s);
		CALM(rows[i].healthy_s);
		fail_for(10, make(PROBLEM_BACKEND_DOWN, errors("neutron").about));
		CALM(100);
		assert_int_equal(item_last_incident(problems)->costs[0].failing_ms,
				 rows[i].failing_ms);
	}
}

/* Puts the first resource behind a backend, as a service of its own. */
static void add_resource(struct path *path, uint32_t service)
{
	struct cluster *c = scene.cluster;
	struct cluster_service *all =
		arena_copy(scene.arena, c->services, c->service_count, sizeof(*all));
	all[path_hop(path, service)->at].resource = 0;
	c->services = all;
	path_add(path, HOP_SERVICE, c->pacemaker->resources[0].id, PATH_NONE, CLUSTER_NONE);
}

static void stop_only_the_resource(struct path *path, uint32_t service)
{
	add_resource(path, service);
	struct hop *resource =
		path_hop(path, path_service(path, scene.cluster->pacemaker->resources[0].id));
	resource->state = HOP_DOWN;
	resource->mark = MARK_CRITICAL;
	path_hop(path, service)->state = HOP_OK;
	map_add(&path->service_causes, resource->name, 0);
}

static void checks_that_fail_just_after_a_move_continue_its_outage(void **state)
{
	static const struct {
		int healthy_s;
		int64_t failing_ms;
	} rows[] = { { 1, 6000 }, { 8, 3000 } };
	const struct problem down = make(PROBLEM_BACKEND_DOWN, errors("neutron").about);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		after_break = stop_only_the_resource;
		fail_for(2, down);
		after_break = add_resource;
		CALM(rows[i].healthy_s);
		fail_for(3, down);
		CALM(100);
		const struct live_incident *last = item_last_incident(problems);
		assert_int_equal(last->cost_count, 2);
		assert_int_equal(last->costs[1].failing_ms, rows[i].failing_ms);
	}
}

static void a_recovery_calls_nothing_down(void **state)
{
	static const char *const names[] = { "db" };
	struct problem standby = on_node(PROBLEM_NODE_STANDBY, "ctl2");
	struct problem moving = standby;
	moving.severity = SEVERITY_CRITICAL;
	moving.statement.missed = (struct names){ names, 1 };
	fail_for(5, moving);
	struct item item = item_first(problems);
	assert_int_equal(item_statement(&item).missed.count, 1);
	SEE(2, standby);
	item = item_first(problems);
	assert_true(item_has_recovery(&item));
	assert_int_equal(item_statement(&item).missed.count, 0);
}

static void blame_ctl2(struct path *path, uint32_t service)
{
	const size_t node = map_get(&path->cluster->names, "ctl2");
	const uint32_t lost = path_add(path, HOP_NODE, "ctl2", node, node);
	path_hop(path, lost)->root = path_hop(path, service)->root = lost;
}

static void the_services_of_a_lost_node_are_down_since_its_links(void **state)
{
	for (int is_on_it = 0; is_on_it <= 1; is_on_it++) {
		after_break = is_on_it ? blame_ctl2 : NULL;
		SEE(8, on_node(PROBLEM_LINK_ALL_DOWN, "ctl2"));
		fail_for(10, on_node(PROBLEM_NODE_OFFLINE, "ctl2"));
		CALM(200);
		assert_int_equal(item_last_incident(problems)->costs[0].failing_ms,
				 is_on_it ? 18000 : 10000);
	}
}

static void a_fencing_continues_the_outage_of_a_stop_but_a_loss_does_not(void **state)
{
	const struct problem stopping =
		make(PROBLEM_RESOURCE_STOPPED,
		     (struct entity){ ENTITY_RESOURCE, "neutron-server", "ctl2", NULL });
	struct problem unclean = on_node(PROBLEM_NODE_UNCLEAN, "ctl2");
	for (int is_online = 0; is_online < 2; is_online++) {
		unclean.id = is_online ? PROBLEM_NODE_UNCLEAN : PROBLEM_NODE_OFFLINE;
		fail_for(60, stopping);
		services_hit = 1;
		SEE(20, unclean, effect(stopping));
		services_hit = 0;
		CALM(100);
		const struct live_incident *last = item_last_incident(problems);
		assert_int_equal(last->costs[0].failing_ms, is_online ? 80000 : 20000);
		if (!is_online)
			assert_int_equal(
				live_incident_earlier_outage(problems, last)->costs[0].failing_ms,
				60000);
	}
}

/* The fencing can cut off the node's HAProxy a poll before Pacemaker reports the node as UNCLEAN. */
static void a_fencing_continues_that_outage_after_a_failed_poll(void **state)
{
	const struct problem stopping =
		make(PROBLEM_RESOURCE_STOPPED,
		     (struct entity){ ENTITY_RESOURCE, "neutron-server", NULL, NULL });
	const struct problem unread =
		make(PROBLEM_SOURCE_FAILED,
		     (struct entity){ ENTITY_SOURCE, "haproxy:ctl2", "ctl2", NULL });
	const struct problem busy =
		make(PROBLEM_TRANSITION_RUNNING, (struct entity){ ENTITY_CLUSTER, "", NULL, NULL });
	services_hit = 1;
	SEE(60, busy, effect(stopping));
	SEE(1, busy, effect(stopping), unread);
	SEE(20, on_node(PROBLEM_NODE_UNCLEAN, "ctl2"), effect(stopping), effect(unread));
	services_hit = 0;
	CALM(100);
	assert_int_equal(item_last_incident(problems)->costs[0].failing_ms, 81000);
}

static void only_outages_within_a_minute_are_one_incident(void **state)
{
	const struct problem left = server_down("neutron", "ctl2");
	const struct problem down = make(PROBLEM_BACKEND_DOWN, errors("neutron").about);
	fail_for(10, down);
	const char *id = only_id();
	SEE(30, left);
	fail_for(10, down);
	assert_int_equal(problems->incidents->count, 1);
	assert_int_equal(only()->outage_count, 2);
	SEE(70, left);
	fail_for(7, down);
	assert_string_not_equal(only()->id, id);
	assert_int_equal(live_incident_find(problems, id)->costs[0].failing_ms, 20000);
	CALM(10);
	const struct live_incident *last = item_last_incident(problems);
	assert_int_equal(last->costs[0].failing_ms, 7000);
	assert_int_equal(last->ended_ms - last->began_ms, 7000);
	assert_int_equal(live_incident_earlier_outage(problems, last)->costs[0].failing_ms, 20000);
}

static struct history *follower;

/* Gives the follower the current problems and incidents, without the recorder's acknowledgments. */
static void follow(void)
{
	struct problems own = *problems;
	own.arena = arena_new();
	struct problem *items = arena_copy(own.arena, own.items, own.count, sizeof(*items));
	own.items = items;
	for (size_t i = 0; i < own.count; i++) {
		const struct history_ack *ack =
			history_ack(follower, items[i].code, items[i].subject, now_ms);
		items[i].acked_until_ms = ack == NULL ? 0 : ack->until_ms;
	}
	own.incidents = live_incidents_new();
	struct live_incidents *sent = live_incidents_new();
	sent->count = problems->incidents->count;
	sent->open_count = problems->incidents->open_count;
	sent->items = arena_copy(sent->arena, problems->incidents->items, sent->count,
				 sizeof(*sent->items));
	for (size_t i = 0; i < sent->count; i++) {
		sent->items[i].ack_count = 0;
		live_incident_detach(&sent->items[i], sent->arena);
	}
	live_incidents_set_levels(sent, problems->incidents->levels,
				  problems->incidents->level_count);
	adopt_recorded(&own, items, sent, follower, now_ms);
	live_incidents_unref(follower->incidents);
	follower->incidents = own.incidents;
	arena_free(own.arena);
}

static void a_second_outage_ends_the_acknowledgment_of_a_follower_too(void **state)
{
	const struct problem left = server_down("neutron", "ctl2");
	const struct problem down = make(PROBLEM_BACKEND_DOWN, errors("neutron").about);
	follower = history_new();
	after_look = follow;
	fail_for(10, down);
	SEE(10, left);
	const char *id = only_id();
	history_acknowledge(acks, left.code, left.subject, now_ms + 600000, "anna", now_ms);
	history_acknowledge(follower, left.code, left.subject, now_ms + 600000, "anna", now_ms);
	SEE(70, left);
	assert_true(only()->is_acked);
	assert_true(follower->incidents->items[0].is_acked);
	services_hit = 2;
	SEE(5, down, left);
	assert_string_not_equal(follower->incidents->items[0].id, id);
	assert_false(follower->incidents->items[0].is_acked);
	services_hit = 0;
	SEE(20, left);
	assert_false(only()->is_acked);
	assert_false(follower->incidents->items[0].is_acked);
	after_look = NULL;
	history_free(follower);
}

static void an_unrelated_line_does_not_replace_the_decisive_one(void **state)
{
	static const struct quote quotes[] = {
		{ "cannot bind", "a.log", .score = QUOTE_SCORE_ERROR },
		{ "a client has left", "a.log", .score = 0 },
		{ "the disk is full", "a.log", .score = QUOTE_SCORE_ERROR },
	};
	static const char *const kept[] = { "cannot bind", "cannot bind", "the disk is full" };
	struct problem down = server_down("neutron", "ctl2");
	for (size_t i = 0; i < ARRAY_SIZE(quotes); i++) {
		down.quotes = (struct quotes){ &quotes[i], 1 };
		SEE(2, down);
		assert_string_equal(only()->cause.quotes.items[0].text, kept[i]);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_level_is_the_floor_of_a_milder_explanation,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_failing_service_without_a_problem_is_an_incident,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(nothing_is_recovering_while_its_clients_fail,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(
			a_cause_that_gives_way_to_a_critical_problem_is_not_awaited, set_up,
			tear_down),
		cmocka_unit_test_setup_teardown(only_scripts_see_a_recovery_as_critical, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(a_failover_does_not_make_a_lost_node_recover,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(lost_sight_ends_no_outage, set_up, tear_down),
		cmocka_unit_test_setup_teardown(regained_access_makes_no_aftermath, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(a_summary_names_no_stage_of_the_repair, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(
			an_acknowledgment_does_not_cover_a_much_larger_share, set_up, tear_down),
		TEST(a_node_loss_keeps_the_identity_of_its_first_symptom),
		TEST(an_aftermath_that_stays_gets_its_own_steps),
		TEST(an_aftermath_has_no_step_after_its_wait),
		TEST(a_stopped_haproxy_still_explains_its_silent_socket_after_its_start),
		TEST(a_missing_login_keeps_no_incident_open_and_is_no_item),
		TEST(a_login_leaves_nothing_behind),
		TEST(a_second_fault_is_a_second_incident_at_once),
		TEST(a_daemon_that_fails_on_two_nodes_within_seconds_is_one_fault),
		TEST(a_daemon_that_was_an_effect_is_part_of_the_aftermath),
		TEST(another_daemon_or_a_later_failure_is_a_second_fault),
		TEST(maintenance_owns_the_redundancy_that_it_costs),
		TEST(a_returning_node_does_not_explain_a_full_disk),
		TEST(the_servers_of_a_repaired_daemon_may_repeat_its_reason),
		TEST(an_outage_with_its_own_reason_is_no_aftermath),
		TEST(a_shown_reason_stays_while_its_host_is_silent),
		TEST(a_node_loss_does_not_continue_an_old_fault),
		TEST(an_incident_has_the_start_of_its_outage),
		TEST(the_services_of_a_lost_node_are_down_since_its_links),
		TEST(a_fencing_continues_the_outage_of_a_stop_but_a_loss_does_not),
		TEST(a_fencing_continues_that_outage_after_a_failed_poll),
		TEST(a_start_that_times_out_continues_the_wait_for_it),
		TEST(margins_that_are_lost_together_are_one_fault),
		TEST(a_vip_takes_its_outage_along),
		TEST(a_cause_that_goes_within_seconds_of_a_lasting_outage_was_mistaken),
		TEST(an_outage_is_not_dated_from_a_critical_fault_that_left_a_record),
		TEST(a_cleanup_ends_nothing_before_the_start_has),
		TEST(a_risk_that_remains_does_not_keep_a_node_loss_open),
		TEST(a_clean_stop_is_the_cause_of_the_moves_before_it),
		TEST(a_node_that_is_not_known_to_have_stopped_is_no_clean_stop),
		TEST(a_dead_link_leaves_the_services_in_doubt),
		TEST(a_stopped_fence_device_is_no_outage),
		TEST(what_starts_after_the_services_are_back_is_a_recovery),
		TEST(retries_give_way_to_failing_requests),
		TEST(a_milder_last_moment_is_not_the_summary),
		TEST(a_summary_omits_what_was_true_only_meanwhile),
		TEST(a_summary_blames_the_fault_and_not_a_long_aftermath),
		TEST(a_summary_names_the_nodes_that_were_repaired_first),
		TEST(a_pending_finding_keeps_the_incident_of_its_resource_open),
		TEST(a_milder_cause_shows_together_with_the_milder_state),
		TEST(a_card_keeps_the_downtime_while_a_failure_stands),
		TEST(the_last_servers_to_return_are_no_fault_of_their_node),
		TEST(checks_that_fail_just_after_a_move_continue_its_outage),
		TEST(a_recovery_calls_nothing_down),
		TEST(a_second_outage_ends_the_acknowledgment_of_a_follower_too),
		TEST(a_second_outage_keeps_the_seconds_before_its_cause_was_found),
		TEST(a_guess_takes_a_service_only_after_the_aftermath_of_its_own_fault),
		TEST(equal_codes_at_one_location_do_not_take_turns),
		TEST(the_ban_that_ends_an_outage_is_not_its_cause),
		TEST(a_daemon_owns_its_aftermath_on_each_node_where_it_failed),
		TEST(an_aftermath_that_gets_worse_is_the_main_cause),
		TEST(a_lost_node_never_turns_into_a_clean_stop),
		TEST(a_lost_host_owns_returning_servers_but_not_failing_ones),
		TEST(the_last_node_explains_the_servers_of_the_others),
		TEST(the_ban_of_a_running_repair_is_no_second_incident),
		TEST(a_reason_does_not_pass_to_a_server_on_another_node),
		TEST(a_fault_is_not_dated_from_a_lost_drain),
		TEST(a_fault_is_dated_from_its_notice_only_if_that_is_recent),
		TEST(a_known_reason_is_kept),
		TEST(what_prevented_a_start_is_dropped_once_it_begins),
		TEST(only_an_improvement_waits),
		TEST(a_single_reading_does_not_wait),
		TEST(a_flapping_fault_is_one_incident),
		TEST(a_standing_risk_hides_nothing),
		TEST(a_risk_that_a_fault_has_masked_returns_to_its_incident),
		TEST(losing_sight_of_hosts_is_one_incident),
		TEST(a_clock_step_prolongs_nothing),
		TEST(probes_are_one_incident_only_if_they_fail_together),
		TEST(a_repaired_node_leaves_the_headline_at_once),
		TEST(a_backend_with_a_new_primary_is_not_down),
		TEST(a_link_has_recovered_after_two_readings),
		TEST(a_cause_does_not_turn_milder_for_one_poll),
		TEST(a_failed_start_on_a_returning_node_is_not_awaited),
		TEST(a_costly_restart_is_not_the_main_cause),
		TEST(an_age_begins_again_only_with_its_statement),
		TEST(an_outage_is_not_as_old_as_the_fault_that_it_grew_out_of),
		TEST(a_recovery_has_its_own_age),
		TEST(a_lost_login_does_not_join_two_outages),
		TEST(only_outages_within_a_minute_are_one_incident),
		TEST(an_unrelated_line_does_not_replace_the_decisive_one),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
