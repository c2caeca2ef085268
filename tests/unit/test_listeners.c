/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Causes behind a service that neither HAProxy nor Pacemaker reports: suspended processes, units that others need, and databases that
 * cannot be reached or refuse logins. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "actions/commands/command.h"
#include "base/arena.h"
#include "base/attr.h"
#include "collectors/collector.h"
#include "diagnosis/causes/causes.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "helpers/proc/output_read.h"
#include "helpers/token_keys.h"
#include "history/outages/availability.h"
#include "model/join/join.h"
#include "model/live_incident.h"
#include "model/loss.h"
#include "model/network/network.h"
#include "model/remedy.h"
#include "model/tri.h"
#include "model/world.h"
#include "report/tables/facts.h"
#include "report/tables/tile.h"
#include "report/tables/words.h"
#include "support/judge.h"
#include "support/next_steps.h"
#include "support/plane.h"
#include "support/remedies.h"
#include "support/test.h"

#define N1 "host\tn1\tunknown\tunknown\t\t\naddress\t192.0.2.1\n"
#define N2 "host\tn2\tunknown\tunknown\t\t\naddress\t192.0.2.2\n"

#define UNIT(name, port, state) "listener\t" name ".service\t*\t" port "\t" state "\t0\t0\t0\n"
#define CACHE(state)            UNIT("cache", "6379", state)
#define CALLS(port)             "call\t*\t5000\t192.0.2.2\t" port "\t20000\n"
#define CALLS_CACHE             CALLS("6379")

static void add_document(struct snapshot *snapshot, const char *name, const char *lines)
{
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	const char *text = arena_printf(arena, "holter-network\t1\n%send\n", lines);
	struct error err;
	assert_true(facts_read(text, strlen(text), arena, facts, &err));
	struct section *section = section_new(SECTION_NETWORK, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, name, NULL, section);
	section_unref(section);
}

static struct judged judge(struct snapshot *snapshot, const char *n1, const char *n2,
			   const char *probes)
{
	add_document(snapshot, "network:n1", n1);
	add_document(snapshot, "network:n2", n2);
	add_document(snapshot, NETWORK_PROBES, probes);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_well_formed(judged.problems);
	assert_next_steps(judged.cluster, judged.problems);
	snapshot_unref(snapshot);
	return judged;
}

static const struct problem *assert_first(const struct judged *judged, const char *code,
					  const char *subject, enum severity severity)
{
	const struct problem *first = &judged->problems->items[0];
	assert_true(judged->problems->count > 0);
	assert_string_equal(first->code, code);
	assert_string_equal(first->subject, subject);
	assert_int_equal(first->severity, severity);
	return first;
}

static enum hop_state state_of(const struct judged *judged, const char *service)
{
	const struct path *path = judged->problems->path;
	return path_hop(path, path_service(path, service))->state;
}

/* The last step of a command, or its refusal. */
static void assert_planned(const struct judged *judged, const char *name, const char *node,
			   const char *unit, const char *expected)
{
	struct error err;
	const struct command_input input = { .cluster = judged->cluster,
					     .command = command_find(name, &err),
					     .values = { node, unit } };
	struct plan *plan = command_plan(&input, &err);
	const struct step *last = plan == NULL ? NULL : plan_step(plan, plan->steps.count - 1);
	if (last != NULL && last->kind == STEP_WAIT)
		error_set(&err, "%s", last->text);
	else if (last != NULL)
		step_command_text(last, err.text, sizeof(err.text));
	assert_string_equal(err.text, expected);
	plan_free(plan);
}

/* Units. */

static void add_backend(struct builder *b, const char *name, const char *first, const char *second,
			const char *status)
{
	builder_row(b, HAP_SERVER, name, "n1", status)->texts[HAP_ADDR] = first;
	builder_row(b, HAP_SERVER, name, "n2", status)->texts[HAP_ADDR] = second;
	builder_row(b, HAP_BACKEND, name, "BACKEND", status);
}

static struct builder *api_new(const char *status)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_haproxy(b, "lb");
	add_backend(b, "api", "192.0.2.1:5000", "192.0.2.2:5000", status);
	return b;
}

static struct judged judge_api(const char *status, const char *n1, const char *n2)
{
	return judge(builder_snapshot(api_new(status)), n1, n2, "");
}

static void a_unit_that_no_service_uses_may_be_down(void **state)
{
	struct judged judged = judge_api("UP", N1 CACHE("suspended"), N2 CACHE("failed"));
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 0);
	judged_done(&judged);
	judged = judge_api("UP", N1 CACHE("unknown") CALLS_CACHE, N2 CACHE("running"));
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 0);
	judged_done(&judged);
}

static void a_failed_cache_is_a_warning_while_its_users_work(void **state)
{
	struct judged judged = judge_api("UP", N1 CALLS_CACHE, N2 CACHE("failed"));
	const struct problem *p = assert_first(&judged, "unit-down", "cache@n2", SEVERITY_WARNING);
	assert_string_equal(p->text, "unit cache has failed on n2: it is used by api");
	assert_steps(p, "do unit-start n2 cache.service (stops)");
	assert_int_equal(state_of(&judged, "api"), HOP_OK);
	assert_planned(&judged, "unit-start", "n2", "cache", "systemctl start -- cache.service");
	assert_planned(&judged, "unit-start", "n2", "sshd", "n2 has not reported sshd as down");
	assert_planned(&judged, "unit-resume", "n2", NULL, "n2 has reported no unit as suspended");
	judged_done(&judged);

	judged = judge_api("UP", N1 CALLS("11211"), N2 UNIT("memcached", "11211", "failed"));
	assert_false(judged.problems->items[0].steps.items[0].allow == ALLOW_YES);
	judged_done(&judged);
	judged = judge_api("UP", N1 CALLS_CACHE, N2 CACHE("failed") "stateless\n");
	assert_true(judged.problems->items[0].steps.items[0].allow == ALLOW_YES);
	judged_done(&judged);
	judged = judge_api("UP", N1 CALLS_CACHE,
			   N2 CACHE("failed") "stateless\n" UNIT("cache", "3306", "failed"));
	assert_false(judged.problems->items[0].steps.items[0].allow == ALLOW_YES);
	judged_done(&judged);
	judged = judge_api("UP", N1 CALLS("11211"),
			   N2 UNIT("memcached", "11211", "stopped") "stateless\n");
	assert_steps(&judged.problems->items[0], "do unit-start n2 memcached.service (low)");
	judged_done(&judged);
}

static void a_unit_of_pacemaker_is_not_started_behind_its_back(void **state)
{
	struct builder *b = api_new("UP");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "mc", "systemd:cache"),
		    PCMK_ROLE_STARTED, "n1");
	struct judged judged = judge(builder_snapshot(b), N1 CALLS_CACHE, N2 CACHE("stopped"), "");
	assert_no_problem(&judged, "unit-down");
	assert_planned(&judged, "unit-start", "n2", "cache",
		       "Pacemaker manages cache.service as resource mc");
	judged_done(&judged);
}

static void a_suspended_cache_is_the_cause_of_its_users_outage(void **state)
{
	struct judged judged =
		judge_api("DOWN", N1 CACHE("suspended") CALLS_CACHE, N2 CACHE("suspended"));
	assert_steps(assert_first(&judged, "process-suspended", "cache", SEVERITY_CRITICAL),
		     "do unit-resume n1 cache.service (low); "
		     "do unit-resume n2 cache.service (low)");
	assert_cause(&judged, judged_find(&judged, "backend-down", "api"), "process-suspended",
		     "cache");
	assert_planned(&judged, "unit-resume", "n1", NULL,
		       "systemctl kill --signal=CONT -- cache.service");
	judged_done(&judged);
}

static void a_suspended_server_is_down_whatever_its_check_says(void **state)
{
	struct judged judged = judge_api("UP", N1, N2 UNIT("app", "5000", "suspended"));
	assert_first(&judged, "process-suspended", "api/n2", SEVERITY_WARNING);
	assert_int_equal(state_of(&judged, "api"), HOP_DEGRADED);
	assert_int_equal(live_incident_first(judged.problems)->failing.count, 1);
	assert_planned(&judged, "unit-resume", "n2", NULL,
		       "systemctl kill --signal=CONT -- app.service");
	judged_done(&judged);

	struct builder *b = builder_members("n1", "n2", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "api", "n1", "UP")->texts[HAP_ADDR] = "192.0.2.1:5000";
	builder_row(b, HAP_SERVER, "api", "n2", "DOWN")->texts[HAP_ADDR] = "192.0.2.2:5000";
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	judged = judge(builder_snapshot(b), N1, N2 UNIT("app", "5000", "suspended"), "");
	assert_first(&judged, "process-suspended", "api/n2", SEVERITY_WARNING);
	assert_int_equal(live_incident_first(judged.problems)->phase, LIVE_CONTAINED);
	judged_done(&judged);

	judged = judge_api("DOWN", N1,
			   N2 UNIT("app", "5000", "suspended") UNIT("app", "9100", "suspended"));
	assert_planned(&judged, "unit-resume", "n2", NULL,
		       "wait for api/n2 to be up in HAProxy lb");
	judged_done(&judged);

	static const char *const checks[] = { "UP", "DOWN" };
	for (size_t i = 0; i < ARRAY_SIZE(checks); i++) {
		judged = judge_api(checks[i], N1 UNIT("app", "5000", "suspended"),
				   N2 UNIT("app", "5000", "suspended"));
		assert_first(&judged, "process-suspended", "api", SEVERITY_CRITICAL);
		assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 1);
		assert_int_equal(state_of(&judged, "api"), HOP_DOWN);
		judged_done(&judged);
	}
}

/* api is down, and its unit has logged this line. */
static struct judged judge_logged(const char *line)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_SERVICES };
	struct arena *arena = arena_new();
	struct builder *b = api_new("DOWN");
	struct error err;
	add_backend(b, "mysql", "192.0.2.1:3306", "192.0.2.2:3306", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	const char *text =
		arena_printf(arena,
			     "holter-service 1\nroot yes\nservice 192.0.2.1:5000\nfound listens\n"
			     "unit app.service\nstate active running\nsaid %s\nend\n",
			     line);
	snapshot_add_services(snapshot, 1);
	snapshot->services[0] = (struct snapshot_source){
		.name = "n1",
		.section_kind = SECTION_SERVICES,
		.section = collector_parse(collector_for(SECTION_SERVICES), &source, text,
					   strlen(text), NULL, &err),
		.status = { .state = FETCH_OK },
	};
	arena_free(arena);
	return judge(snapshot, N1, N2, "need\tapi\tmysql\n");
}

static void a_database_that_refuses_a_login_is_the_cause(void **state)
{
	struct judged judged =
		judge_logged("OperationalError: (1045, \"Access denied for user 'app'\")");
	assert_steps(assert_first(&judged, "database-refuses", "mysql", SEVERITY_CRITICAL),
		     "repair-database; fix-file");
	assert_int_equal(state_of(&judged, "mysql"), HOP_DEGRADED);
	judged_done(&judged);
	judged = judge_logged("KeyError: 'name'");
	assert_first(&judged, "backend-down", "api", SEVERITY_CRITICAL);
	judged_done(&judged);
}

#define KEYS(primary, other) "keys\t/etc/keys\t" primary "\nkey\t" primary "\nkey\t" other "\n"
#define PORT(number)         "key-port\t" number "\n"

static struct judged judge_key_hosts(const char *n1, const char *n2)
{
	struct builder *b = builder_members("n1", "n2", "n3", NULL);
	builder_haproxy(b, "lb");
	add_backend(b, "keystone_docs", "192.0.2.1:80", "192.0.2.2:80", "UP");
	builder_row(b, HAP_SERVER, "identity", "n3", "UP")->texts[HAP_ADDR] = "192.0.2.3:5000";
	add_backend(b, "identity", "192.0.2.1:5000", "192.0.2.2:5000", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	add_document(snapshot, "network:n3", "host\tn3\tunknown\tunknown\t\t\n" KEYS("1", "2"));
	return judge(snapshot, n1, n2, "");
}

static struct judged judge_keys(const char *n2)
{
	return judge_key_hosts(N1 KEYS("1", "2"), n2);
}

static void keystone_is_found_by_its_process_and_then_by_its_port(void **state)
{
	struct judged judged =
		judge_key_hosts(N1 KEYS("1", "2") PORT("80"), N2 KEYS("9", "2") PORT("80"));
	assert_string_equal(judged.problems->items[0].about.proxy, "keystone_docs");
	judged_done(&judged);
	judged = judge_key_hosts(N1 KEYS("1", "2") PORT("80") PORT("5000"),
				 N2 KEYS("9", "2") PORT("80") PORT("5000"));
	assert_first(&judged, "keys-differ", "identity/n2", SEVERITY_WARNING);
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 1);
	judged_done(&judged);
}

static void the_server_with_other_keys_is_named_unless_they_are_rotated(void **state)
{
	struct judged judged = judge_keys(N2 KEYS("9", "2"));
	assert_steps(assert_first(&judged, "keys-differ", "identity/n2", SEVERITY_WARNING),
		     "fix-file");
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 1);
	assert_int_equal(state_of(&judged, "identity"), HOP_DEGRADED);
	judged_done(&judged);
	judged = judge_keys(N2 KEYS("2", "1") "key\t3\n");
	assert_no_problem(&judged, "keys-differ");
	judged_done(&judged);
}

static void write_file(const char *path, const char *text)
{
	FILE *file = fopen(path, "w");
	assert_non_null(file);
	fputs(text, file);
	fclose(file);
}

#define KEY(letter) letter "AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA="

static void the_key_with_the_highest_number_is_the_primary_one(void **state)
{
	struct arena *arena = arena_new();
	char directory[] = "/tmp/holter-keys-XXXXXX";
	assert_non_null(mkdtemp(directory));
	const char *nine = arena_printf(arena, "%s/9", directory);
	const char *ten = arena_printf(arena, "%s/10", directory);
	write_file(ten, KEY("B"));
	const uint16_t primary = token_keys_read(directory, arena).primary;
	write_file(nine, KEY("C") "\n");
	const struct network_keys keys = token_keys_read(directory, arena);
	assert_int_equal(keys.count, 2);
	assert_int_equal(keys.owner, geteuid());
	assert_int_equal(keys.primary, primary);
	assert_int_not_equal(keys.digests[0], keys.digests[1]);
	write_file(nine, "no key");
	assert_int_equal(token_keys_read(directory, arena).count, 0);
	assert_int_equal(unlink(nine) + unlink(ten) + rmdir(directory), 0);
	arena_free(arena);
}

static void a_program_that_hangs_is_ended_at_the_limit(void **state)
{
	struct bytes out = { 0 };
	output_limit_programs(20);
	assert_false(output_run((const char *const[]){ "sleep", "600", NULL }, &out));
	output_limit_programs(0);
	assert_true(output_run((const char *const[]){ "true", NULL }, &out));
	bytes_done(&out);
}

/* PostgreSQL. */

#define DB(state)              "listener\tdb\t*\t5432\t" state "\t1\t42\t1\n"
#define HOLDS                  "address\t192.0.2.5\n"
#define PROBE(address, reason) "probe\tpostgresql://app@" address "/db\tdb\t0\t" reason "\n"

struct replication {
	const char *status; /* of the standby; NULL: it is synchronous */
	const char *data;
	const char *vip_role; /* NULL: Promoted */
	int64_t vip_age_ms; /* 0: unknown */
	const char *vip_address; /* NULL: master_ip */
	bool has_failed; /* the standby */
	bool is_banned; /* from n3, where a third instance has stopped */
	const char *target_role; /* of the standby */
};

/* The primary is on n1. */
static struct snapshot *replication_new(struct replication r)
{
	struct arena *arena = arena_new();
	struct builder *b = builder_new();
	builder_attribute(b, builder_node(b, "n1", "1", PCMK_NODE_MEMBER), "db-status", "PRI");
	builder_attribute(b, builder_node(b, "n2", "2", PCMK_NODE_MEMBER), "db-status",
			  r.status == NULL ? "HS:sync" : r.status);
	builder_pacemaker(b)->last_update.ms = BUILDER_NOW_MS;
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:heartbeat:pgsql"),
		    PCMK_ROLE_PROMOTED, "n1");
	struct pcmk_resource *standby =
		builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:heartbeat:pgsql");
	builder_run(b, standby, PCMK_ROLE_UNPROMOTED, "n2");
	if (r.is_banned) {
		builder_node(b, "n3", "3", PCMK_NODE_MEMBER);
		builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:heartbeat:pgsql");
		builder_ban(b, "cli-ban-db-clone-on-n3", "db-clone", "n3");
	}
	standby->failed = tri_of(r.has_failed);
	standby->target_role = r.target_role;
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, r.vip_role == NULL ? "n1" : "n2");
	if (r.vip_age_ms > 0)
		builder_operation(b, builder_history(b, "vip", "n1", 0, PCMK_INFINITY), "start", 5,
				  0)
			->last_change.ms = BUILDER_NOW_MS - r.vip_age_ms;
	builder_cib(
		b,
		arena_printf(
			arena,
			"<nodes><node id='1' uname='n1'/><node id='2' "
			"uname='n2'><instance_attributes id='n'>"
			"<nvpair id='d' name='db-data-status' "
			"value='%s'/></instance_attributes></node></nodes>"
			"<resources><clone id='db-clone'><primitive id='db' class='ocf' "
			"provider='heartbeat' type='pgsql'>"
			"<instance_attributes id='i'><nvpair id='r' name='rep_mode' value='sync'/>"
			"<nvpair id='m' name='master_ip' value='192.0.2.5'/><nvpair id='l' "
			"name='logfile' value='/srv/log'/>"
			"</instance_attributes></primitive></clone>"
			"<primitive id='vip' class='ocf' provider='heartbeat' "
			"type='IPaddr2'><instance_attributes id='a'>"
			"<nvpair id='b' name='ip' "
			"value='%s'/></instance_attributes></primitive></resources>"
			"<constraints><rsc_colocation id='c' rsc='vip' with-rsc='db-clone' "
			"with-rsc-role='%s' score='INFINITY'/></constraints>",
			r.data == NULL ? "STREAMING|SYNC" : r.data,
			r.vip_address == NULL ? "192.0.2.5" : r.vip_address,
			r.vip_role == NULL ? "Promoted" : r.vip_role));
	struct snapshot *snapshot = builder_snapshot(b);
	arena_free(arena);
	return snapshot;
}

static struct judged judge_db(const char *n1, const char *n2, const char *probes)
{
	return judge(replication_new((struct replication){ .status = NULL }), n1, n2, probes);
}

static void a_suspended_primary_is_resumed_and_not_failed_over(void **state)
{
	struct judged judged =
		judge_db(N1 HOLDS DB("suspended"), N2, PROBE("192.0.2.5", "timed out"));
	assert_steps(assert_first(&judged, "process-suspended", "db@n1", SEVERITY_CRITICAL),
		     "do unit-resume n1 db (low)");
	assert_cause(&judged, judged_find(&judged, "probe-failed", "db"), "process-suspended",
		     "db@n1");
	assert_planned(&judged, "unit-resume", "n1", "db", "kill -CONT 42");
	judged_done(&judged);
}

static void only_a_synchronous_standby_blocks_writes(void **state)
{
	struct judged judged = judge_db(N1 HOLDS, N2 DB("suspended"), "");
	assert_first(&judged, "process-suspended", "db@n2", SEVERITY_CRITICAL);
	assert_int_equal(state_of(&judged, "vip"), HOP_DOWN);
	judged_done(&judged);
	judged = judge(replication_new((struct replication){ .data = "DISCONNECT" }), N1 HOLDS,
		       N2 DB("suspended"), "");
	assert_cause(&judged, judged_find(&judged, "data-unprotected", "db"), "process-suspended",
		     "db@n2");
	assert_int_equal(state_of(&judged, "vip"), HOP_OK);
	judged_done(&judged);
}

static void writes_wait_for_a_failed_standby_until_the_agent_notices(void **state)
{
	struct judged judged = judge(replication_new((struct replication){ .has_failed = true }),
				     N1 HOLDS, N2, "");
	assert_int_equal(state_of(&judged, "vip"), HOP_DOWN);
	assert_int_equal(judged.problems->verdict, SEVERITY_CRITICAL);
	judged_done(&judged);
	judged = judge(
		replication_new((struct replication){ .data = "DISCONNECT", .has_failed = true }),
		N1 HOLDS, N2, "");
	assert_int_equal(judged_find(&judged, "resource-failed", "db@n2")->severity,
			 SEVERITY_WARNING);
	assert_int_equal(state_of(&judged, "vip"), HOP_OK);
	judged_done(&judged);
}

static void a_role_that_prevents_promotion_is_replaced(void **state)
{
	struct judged judged =
		judge(replication_new((struct replication){ .target_role = "Unpromoted" }),
		      N1 HOLDS, N2, "");
	struct error err;
	const struct problem *p = &judged.problems->items[0];
	assert_int_equal(p->id, PROBLEM_TARGET_ROLE_UNPROMOTED);
	const char *const *words = p->steps.items[0].words.items;
	const struct command_input input = { .cluster = judged.cluster,
					     .command = command_find(words[1], &err),
					     .values = { words[2], words[3], words[4] } };
	if (!command_applies(&input, &err))
		fail_msg("%s", err.text);
	judged_done(&judged);
}

static void a_probe_without_a_connection_blames_the_vip(void **state)
{
	struct judged judged =
		judge_db(N1 HOLDS, N2, PROBE("192.0.2.5", "timed out") "unreached\n");
	assert_steps(assert_first(&judged, "vip-unreachable", "vip", SEVERITY_CRITICAL),
		     "unblock-traffic");
	judged_done(&judged);
	judged = judge_db(N1 HOLDS, N2, PROBE("192.0.2.50", "timed out") "unreached\n");
	assert_string_equal(
		judged.problems->items[0].text,
		"VIP 192.0.2.50 is unreachable (timed out): vip has the address 192.0.2.5");
	judged_done(&judged);
	judged = judge_db(N1 HOLDS, N2, PROBE("192.0.2.5", "timed out"));
	assert_steps(assert_first(&judged, "probe-failed", "db", SEVERITY_CRITICAL),
		     "inspect; repair-database");
	judged_done(&judged);
}

static void a_login_that_pg_hba_rejects_asks_for_that_file(void **state)
{
	struct judged judged =
		judge_db(N1 HOLDS, N2, PROBE("192.0.2.5", "no pg_hba.conf entry for host"));
	const struct remedy_step *step = &judged.problems->items[0].steps.items[0];
	assert_string_equal(step->subject, "pg_hba.conf");
	assert_string_equal(step->node, "n1");
	judged_done(&judged);
}

static void standbys_that_lost_their_vip_are_an_effect_of_it(void **state)
{
	static const struct {
		const char *address, *role, *n1, *n2, *probes, *cause;
	} rows[] = {
		{ "192.0.2.50", NULL, N1 "address\t192.0.2.50\n", N2,
		  PROBE("192.0.2.5", "timed out") "unreached\n", "vip-unreachable" },
		{ NULL, NULL, N1, N2, "", "vip-unheld" },
		{ NULL, "Unpromoted", N1, N2 HOLDS, "", "vip-on-replica" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct replication r = { "HS:alone", "DISCONNECT",
					       .vip_address = rows[i].address,
					       .vip_role = rows[i].role };
		struct judged judged =
			judge(replication_new(r), rows[i].n1, rows[i].n2, rows[i].probes);
		assert_string_equal(judged.problems->items[0].code, rows[i].cause);
		assert_int_equal(judged_find(&judged, "data-unprotected", "db")->cause, 0);
		judged_done(&judged);
	}
}

static void standbys_get_time_to_reconnect_to_a_restarted_vip(void **state)
{
	struct replication cut_off = { "HS:alone", "DISCONNECT", .vip_age_ms = 5000 };
	struct judged judged = judge(replication_new(cut_off), N1 HOLDS, N2, "");
	assert_int_equal(judged_count_top(&judged, SEVERITY_CRITICAL), 0);
	judged_done(&judged);
	cut_off.vip_age_ms = 60000;
	judged = judge(replication_new(cut_off), N1 HOLDS, N2, "");
	assert_steps(assert_first(&judged, "data-unprotected", "db", SEVERITY_CRITICAL),
		     "inspect; unblock-traffic");
	judged_done(&judged);
}

static void a_lone_standby_is_polled_until_time_has_shown_what_it_is(void **state)
{
	static const char *const statuses[] = { "HS:sync", "HS:alone" };
	for (size_t i = 0; i < ARRAY_SIZE(statuses); i++) {
		struct snapshot *snapshot =
			replication_new((struct replication){ .status = statuses[i] });
		assert_int_equal(collector_for(SECTION_PACEMAKER)
					 ->goes_on_untold(snapshot->sources[0].section),
				 i == 1);
		snapshot_unref(snapshot);
	}
}

static void a_ban_is_the_cause_of_a_missing_replica(void **state)
{
	struct judged judged =
		judge(replication_new((struct replication){ .is_banned = true }), N1 HOLDS, N2, "");
	assert_cause(&judged, judged_find(&judged, "replication-degraded", "db"),
		     "leftover-constraint", "cli-ban-db-clone-on-n3");
	judged_done(&judged);
}

static void a_vip_is_not_moved_against_its_colocation(void **state)
{
	struct judged judged =
		judge(replication_new((struct replication){ .vip_role = "Unpromoted" }), N1,
		      N2 HOLDS, "");
	const struct problem *p = assert_first(&judged, "vip-on-replica", "vip", SEVERITY_CRITICAL);
	assert_steps(p, "run-command");
	assert_string_equal(problem_command(p),
			    "cibadmin --modify --xml-text '<rsc_colocation id=\"c\" "
			    "with-rsc-role=\"Promoted\"/>'");
	judged_done(&judged);
}

static void the_scheduler_is_asked_again_when_a_standby_becomes_synchronous(void **state)
{
	struct judged before = judge(replication_new((struct replication){ .status = "HS:async" }),
				     N1 HOLDS, N2, "");
	struct judged after = judge_db(N1 HOLDS, N2, "");
	assert_true(loss_key(before.cluster) != loss_key(after.cluster));
	judged_done(&before);
	judged_done(&after);
}

/* Pacemaker. */

static void an_instance_that_rejoins_is_waited_for(void **state)
{
	struct plane p = plane_new();
	p.galera[1]->role = PCMK_ROLE_PROMOTED;
	builder_cib(p.b, "<resources><clone id='galera-clone'><meta_attributes id='m'><nvpair "
			 "id='p' name='promoted-max' value='3'/>"
			 "</meta_attributes><primitive id='galera' class='ocf' "
			 "provider='heartbeat' type='galera'/></clone></resources>");
	builder_failure(p.b, "galera", "monitor", "node3", 4, 7);
	builder_operation(p.b, builder_history(p.b, "galera", "node3", 1, PCMK_INFINITY), "start",
			  9, 0);
	struct judged judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "promoted-too-few", "galera-clone"),
		     "failed-action-old", "galera@node3");
	assert_steps(judged_find(&judged, "failed-action-old", "galera@node3"),
		     "inspect; wait; do cleanup galera node3 (unattended)");
	judged_done(&judged);
}

static void one_slow_reading_of_pacemaker_is_no_problem(void **state)
{
	struct history *history = history_new();
	struct snapshot *snapshot = builder_snapshot(plane_new().b);
	snapshot->sources[0].status.state = FETCH_STALE;
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	history_note(history, &(struct problems){ .count = 0 }, BUILDER_NOW_MS - 1000);
	for (int64_t s = 0; s <= 20; s += 10) {
		const int64_t now_ms = BUILDER_NOW_MS + s * 1000;
		struct judged judged = { cluster, problems_judge(cluster, history, now_ms, NULL) };
		assert_int_equal(judged_index(&judged, "source-stale", "pacemaker") !=
					 PROBLEM_NO_CAUSE,
				 s == 20);
		history_note(history, judged.problems, now_ms);
		problems_free(judged.problems);
	}
	judged_done(&(struct judged){ .cluster = cluster });
	snapshot_unref(snapshot);
	history_free(history);
}

/* Galera runs, and fails its health checks with this status. The API has connections to it. */
static struct judged judge_galera(int64_t status, const char *probes)
{
	struct builder *b = api_new("UP");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "galera-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_node(b, "n3", "3", PCMK_NODE_MEMBER);
	builder_cib(b, "<resources><clone id='galera-clone'><meta_attributes id='m'><nvpair id='p' "
		       "name='promoted-max' value='3'/></meta_attributes><primitive id='galera' "
		       "class='ocf' provider='heartbeat' type='galera'/></clone></resources>");
	for (int i = 0; i < 3; i++) {
		const char *node = (const char *const[]){ "n1", "n2", "n3" }[i];
		builder_run(b,
			    builder_resource(b, clone, PCMK_PRIMITIVE, "galera",
					     "ocf:heartbeat:galera"),
			    PCMK_ROLE_PROMOTED, node);
		struct hap_row *server = builder_row(b, HAP_SERVER, "galera", node, "DOWN");
		server->numbers[HAP_CHECK_CODE] = status;
	}
	builder_row(b, HAP_BACKEND, "galera", "BACKEND", "DOWN");
	return judge(builder_snapshot(b), N1,
		     N2 "proxy\tgalera\t\t\t0\t-1\nbind\t192.0.2.2\t3307\n" CALLS("3307"), probes);
}

static int64_t api_lost_ms(const char *probes)
{
	struct judged judged = judge_galera(503, probes);
	assert_int_equal(state_of(&judged, "api"), HOP_DOWN);
	struct availability availability = { .recorded = true };
	availability_update(&availability, judged.cluster, BUILDER_NOW_MS);
	availability_end(&availability, BUILDER_NOW_MS + 60000);
	assert_int_equal(
		availability_lost_ms(
			availability_find(&availability, AVAILABILITY_SERVICE, "galera"), false),
		60000);
	const int64_t lost_ms = availability_lost_ms(
		availability_find(&availability, AVAILABILITY_SERVICE, "api"), false);
	availability_done(&availability);
	judged_done(&judged);
	return lost_ms;
}

static void a_read_only_database_is_no_proof_of_downtime_of_its_callers(void **state)
{
	assert_int_equal(api_lost_ms(""), 0);
	assert_int_equal(api_lost_ms("need\tapi\tgalera\n"), 60000);
}

/* A health check that returns 404 says nothing about the database. */
static void a_read_only_database_is_not_shown_as_ok(void **state)
{
	for (int is_read_only = 0; is_read_only < 2; is_read_only++) {
		struct judged judged = judge_galera(is_read_only ? 503 : 404, "");
		const struct world_cluster wc = { .snapshot = judged.cluster->snapshot,
						  .cluster = judged.cluster,
						  .problems = judged.problems };
		const struct application *galera = &judged.cluster->applications[0];
		struct arena *arena = arena_new();
		const struct tile_set tiles = tile_applications(&wc, BUILDER_NOW_MS, arena);
		assert_int_equal(tiles.count, 1);
		const struct tile *tile = &tiles.items[0];
		assert_string_equal(tile->word, is_read_only ? "read-only" : "OK");
		assert_int_equal(tile->mark, is_read_only ? MARK_CRITICAL : MARK_OK);
		assert_string_equal(tile->text, is_read_only ? "probably read-only or not synced"
							     : galera->text);
		assert_int_equal(words_application_takeover(&wc, galera),
				 is_read_only ? TAKEOVER_UNKNOWN : TAKEOVER_YES);

		struct fact facts[FACTS_MAX];
		const size_t count = facts_make(&wc, arena, facts);
		size_t at = 0;
		while (at < count && strcmp(facts[at].label, galera->label) != 0)
			at++;
		assert_true(at < count);
		assert_string_equal(facts[at].text, tile->text);
		assert_int_equal(facts[at].mark, tile->mark);
		arena_free(arena);
		judged_done(&judged);
	}
}

static void the_node_of_a_probed_vip_is_examined(void **state)
{
	struct arena *arena = arena_new();
	struct evidence_query query;
	struct snapshot *snapshot = replication_new((struct replication){ 0 });
	remedies_add_network(snapshot, NETWORK_PROBES, PROBE("192.0.2.5", "timed out"));
	remedies_add_units(
		snapshot, "n1",
		"service 192.0.2.5:5432\nfound listens\npacemaker yes\nfault space /srv\n");
	struct judged judged = judge_snapshot(snapshot);
	const struct problem *p =
		assert_judged(&judged, PROBLEM_PROBE_FAILED, SEVERITY_CRITICAL, "/srv is full");
	assert_steps(p, "free-space");
	assert_true(causes_find_evidence_query(
		judged.cluster, causes_index_failures(judged.cluster, arena), p, arena, &query));
	assert_string_equal(query.question, "192.0.2.5:5432 ago=10");
	judged_done(&judged);
	arena_free(arena);
}

static void the_steps_for_a_failed_cache_follow_from_its_reason(void **state)
{
#define CACHE_FAILED \
	"service unit:cache.service\nfound noted\nunit cache.service\nstate failed failed\n"
	static const struct {
		const char *report, *steps;
	} rows[] = {
		{ CACHE_FAILED "fault space /var\n",
		  "free-space; do unit-start n2 cache.service (stops)" },
		{ CACHE_FAILED "result oom-kill 9\n",
		  "do unit-start n2 cache.service (stops); fix-file" },
		{ CACHE_FAILED "result signal 9\n",
		  "do unit-start n2 cache.service (stops); inspect" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot = builder_snapshot(api_new("UP"));
		remedies_add_units(snapshot, "n2", rows[i].report);
		struct judged judged = judge(snapshot, N1 CALLS_CACHE, N2 CACHE("failed"), "");
		assert_steps(judged_find(&judged, "unit-down", "cache@n2"), rows[i].steps);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_unit_that_no_service_uses_may_be_down),
		cmocka_unit_test(a_failed_cache_is_a_warning_while_its_users_work),
		cmocka_unit_test(a_unit_of_pacemaker_is_not_started_behind_its_back),
		cmocka_unit_test(a_suspended_cache_is_the_cause_of_its_users_outage),
		cmocka_unit_test(a_suspended_server_is_down_whatever_its_check_says),
		cmocka_unit_test(a_database_that_refuses_a_login_is_the_cause),
		cmocka_unit_test(the_server_with_other_keys_is_named_unless_they_are_rotated),
		cmocka_unit_test(keystone_is_found_by_its_process_and_then_by_its_port),
		cmocka_unit_test(the_key_with_the_highest_number_is_the_primary_one),
		cmocka_unit_test(a_suspended_primary_is_resumed_and_not_failed_over),
		cmocka_unit_test(only_a_synchronous_standby_blocks_writes),
		cmocka_unit_test(writes_wait_for_a_failed_standby_until_the_agent_notices),
		cmocka_unit_test(a_role_that_prevents_promotion_is_replaced),
		cmocka_unit_test(a_probe_without_a_connection_blames_the_vip),
		cmocka_unit_test(a_login_that_pg_hba_rejects_asks_for_that_file),
		cmocka_unit_test(standbys_that_lost_their_vip_are_an_effect_of_it),
		cmocka_unit_test(standbys_get_time_to_reconnect_to_a_restarted_vip),
		cmocka_unit_test(a_lone_standby_is_polled_until_time_has_shown_what_it_is),
		cmocka_unit_test(a_ban_is_the_cause_of_a_missing_replica),
		cmocka_unit_test(a_program_that_hangs_is_ended_at_the_limit),
		cmocka_unit_test(a_vip_is_not_moved_against_its_colocation),
		cmocka_unit_test(the_scheduler_is_asked_again_when_a_standby_becomes_synchronous),
		cmocka_unit_test(an_instance_that_rejoins_is_waited_for),
		cmocka_unit_test(one_slow_reading_of_pacemaker_is_no_problem),
		cmocka_unit_test(a_read_only_database_is_no_proof_of_downtime_of_its_callers),
		cmocka_unit_test(a_read_only_database_is_not_shown_as_ok),
		cmocka_unit_test(the_node_of_a_probed_vip_is_examined),
		cmocka_unit_test(the_steps_for_a_failed_cache_follow_from_its_reason),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
