/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps for the backend "web", whose servers are on oak and elm. */

#include <stdio.h>
#include <string.h>

#include "actions/commands/command.h"
#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/causes/causes.h"
#include "model/network/network.h"
#include "model/reason.h"
#include "model/remedy.h"
#include "model/server_state.h"
#include "model/trait.h"
#include "model/tri.h"
#include "model/units/services.h"
#include "report/problems/problem_card.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define UNIT(port, found, name, state) \
	"service 192.0.2.1:" port "\nfound " found "\nunit " name ".service\nstate " state "\n"
#define RUNS    UNIT("80", "listens", "web", "active running")
#define FAILED  UNIT("80", "noted", "web", "failed failed")
#define STOPPED UNIT("80", "noted", "web", "inactive dead")

struct site {
	struct builder *b;
	struct pcmk_node *node; /* oak */
	struct hap_row *oak;
	struct hap_row *elm;
};

static struct hap_row *add_server(struct builder *b, const char *name, const char *address,
				  const char *status, const char *check)
{
	struct hap_row *row = builder_row(b, HAP_SERVER, "web", name, status);
	row->texts[HAP_ADDR] = address;
	row->texts[HAP_CHECK_STATUS] = check;
	row->numbers[HAP_WEIGHT] = 1;
	row->numbers[HAP_LASTCHG] = 30;
	return row;
}

static struct site site_new(const char *oak_status, const char *check, const char *elm_status)
{
	struct site site = { .b = builder_new() };
	site.node = builder_node(site.b, "oak", "1", PCMK_NODE_MEMBER);
	builder_node(site.b, "elm", "2", PCMK_NODE_MEMBER);
	builder_haproxy(site.b, "lb");
	site.oak = add_server(site.b, "oak", "192.0.2.1:80", oak_status, check);
	site.elm = add_server(site.b, "elm", "192.0.2.2:80", elm_status, NULL);
	builder_row(site.b, HAP_BACKEND, "web", "BACKEND", "UP")->texts[HAP_MODE] = "http";
	return site;
}

/* `units`: what oak reports; NULL: it is not monitored. */
static void assert_site(struct builder *b, const char *units, struct problem problem,
			const char *expected)
{
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->permits.safe_to_restart = "web.service";
	if (units != NULL)
		remedies_add_units(snapshot, "oak", units);
	struct cluster *cluster = recorded_cluster(snapshot);
	assert_remedy(cluster, problem, expected);
	cluster_free(cluster);
}

static struct problem about_oak(enum problem_code id)
{
	return (struct problem){ .id = id,
				 .severity = SEVERITY_WARNING,
				 .kind = PROBLEM_LESS,
				 .haproxy = "lb",
				 .about = { ENTITY_SERVER, "web/oak", "oak", "web" } };
}

static struct problem about_web(enum problem_code id)
{
	return (struct problem){ .id = id,
				 .severity = SEVERITY_CRITICAL,
				 .kind = PROBLEM_LOSS,
				 .of_clients = true,
				 .haproxy = "lb",
				 .about = { ENTITY_BACKEND, "web", .proxy = "web" } };
}

static void a_unit_is_restarted_unattended_only_if_nothing_that_works_is_hit(void **state)
{
	static const struct {
		const char *units, *expected;
	} rows[] = {
		{ FAILED, "service-restart web/oak (unattended); inspect on oak; "
			  "!fix-file; !repair-database; !unblock-traffic" },
		{ FAILED "shares 192.0.2.1:81\n", "service-restart web/oak (unattended)" },
		{ RUNS "since 1\n", "service-restart web/oak (unattended)" },
		{ STOPPED, "service-restart web/oak (low)" },
		{ RUNS "shares 192.0.2.1:81\n", "service-restart web/oak (stops)" },
		{ RUNS "stops api.service\n", "service-restart web/oak (stops)" },
		{ UNIT("80", "guessed", "web", "active running"),
		  "!service-restart; other web/oak on oak" },
		{ FAILED "pacemaker yes\n", "!service-restart; inspect on oak" },
		{ FAILED "taken nginx.service\n",
		  "free-port nginx.service on oak; service-restart" },
		{ FAILED "taken nginx.service\ncontrolled yes\n", "free-port; !service-restart" },
		{ NULL, "!service-restart; !power-on; !fix-file" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_site(site_new("DOWN", "L7TOUT", "UP").b, rows[i].units,
			    about_oak(PROBLEM_SERVER_DOWN), rows[i].expected);
}

static struct hap_row *add_redis_failover(struct builder *b, const char *haproxy,
					  const char *successor)
{
	builder_haproxy(b, haproxy);
	struct hap_row *former = add_server(b, "oak", "192.0.2.1:80", "DOWN", "L4CON");
	former->numbers[HAP_CHKFAIL] = 3;
	former->numbers[HAP_CHKDOWN] = 1;
	add_server(b, "elm", "192.0.2.2:80", successor, "L7OK");
	add_server(b, "ash", "192.0.2.3:80", "DOWN", "L7TOUT")->texts[HAP_LAST_CHK] =
		" at step 4 of tcp-check (expect string 'role:master')";
	builder_row(b, HAP_BACKEND, "web", "BACKEND", successor);
	return former;
}

static void a_former_redis_primary_is_never_just_started(void **state)
{
	for (int seen_by = 0; seen_by < 4; seen_by++) {
		struct builder *b = builder_new();
		builder_node(b, "oak", "1", PCMK_NODE_MEMBER);
		add_redis_failover(b, "lb", (seen_by & 1) != 0 ? "UP" : "DOWN");
		add_redis_failover(b, "lb2", (seen_by & 2) != 0 ? "UP" : "DOWN");
		assert_site(b, UNIT("80", "noted", "redis-server", "inactive dead"),
			    about_oak(PROBLEM_SERVER_DOWN),
			    seen_by == 0 ? "repair-database web on oak; service-restart web/oak"
					 : "repair-database web on oak; !service-restart");
	}
}

static void redis_is_just_started_only_if_haproxy_saw_it_as_a_replica(void **state)
{
	char units[200];
	snprintf(units, sizeof(units),
		 UNIT("80", "noted", "redis-server", "inactive dead") "since %lld\n",
		 (long long)BUILDER_NOW_MS - 60000);
	for (int was_reloaded = 0; was_reloaded <= 1; was_reloaded++) {
		struct builder *b = builder_new();
		builder_node(b, "oak", "1", PCMK_NODE_MEMBER);
		struct hap_row *oak = add_redis_failover(b, "lb", "UP");
		oak->numbers[HAP_CHKFAIL] = 1;
		oak->numbers[HAP_LASTCHG] = was_reloaded ? 30 : 600;
		assert_site(b, units, about_oak(PROBLEM_SERVER_DOWN),
			    was_reloaded ? "repair-database web on oak; !service-restart"
					 : "service-restart web/oak (stops); !repair-database");
	}
}

static void the_preview_of_a_redis_restart_warns_of_lost_writes(void **state)
{
	static const char *const server = "web/oak";
	static const struct {
		const char *successor, *unit, *warning;
	} rows[] = {
		{ "UP", UNIT("80", "noted", "redis-server", "inactive dead"),
		  "if oak returns as a second primary" },
		{ "DOWN", UNIT("80", "noted", "redis-server", "inactive dead"),
		  "if oak returns as the primary" },
		{ "UP", UNIT("80", "listens", "redis-server", "active running"), NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct builder *b = builder_new();
		builder_node(b, "oak", "1", PCMK_NODE_MEMBER);
		add_redis_failover(b, "lb", rows[i].successor);
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_units(snapshot, "oak", rows[i].unit);
		struct cluster *cluster = recorded_cluster(snapshot);
		struct command_input input = { .cluster = cluster, .now_ms = BUILDER_NOW_MS };
		assert_true(command_read(command_find("service-restart", &err), &server, 1, &input,
					 &err));
		struct plan *plan = command_plan(&input, &err);
		assert_non_null(plan);
		assert_int_equal(plan->warnings.count, rows[i].warning != NULL);
		if (rows[i].warning != NULL)
			assert_non_null(strstr(plan_warning(plan, 0), rows[i].warning));
		plan_free(plan);
		cluster_free(cluster);
	}
}

static void a_unit_on_a_node_in_maintenance_is_not_restarted_unattended(void **state)
{
	for (int is_standby = 0; is_standby <= 1; is_standby++) {
		struct site site = site_new("DOWN", "L4CON", "UP");
		*(is_standby ? &site.node->standby : &site.node->maintenance) = TRI_TRUE;
		assert_site(site.b, FAILED, about_oak(PROBLEM_SERVER_DOWN),
			    "service-restart web/oak (low)");
	}
}

static void a_check_without_any_response_points_to_the_network_or_the_host(void **state)
{
	static const char network[] = "unblock-traffic web/oak; repair-link oak; !power-on";
	static const char local[] = "unblock-traffic web/oak; !repair-link; !power-on";
	static const struct {
		const char *check, *result, *units, *expected;
	} rows[] = {
		{ "L4TOUT", NULL, RUNS, network },
		{ "L4CON", "No route to host", RUNS, network },
		{ "L4CON", "Network is unreachable", RUNS, local },
		{ "L4CON", "Permission denied", RUNS, local },
		{ "L4CON", "Permission denied", NULL, local },
		{ "L4CON", "Connection refused", FAILED, "service-restart; !unblock-traffic" },
		{ "L4TOUT", NULL, NULL, "power-on oak; repair-link oak; !unblock-traffic" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct site site = site_new("DOWN", rows[i].check, "UP");
		site.node->online = TRI_UNKNOWN;
		site.oak->texts[HAP_LAST_CHK] = rows[i].result;
		assert_site(site.b, rows[i].units, about_oak(PROBLEM_SERVER_DOWN),
			    rows[i].expected);
	}
}

static void a_server_that_another_haproxy_reaches_is_not_restarted(void **state)
{
	static const char restart[] = "service-restart web/oak; !unblock-traffic";
	static const struct {
		const char *check;
		int64_t down_s;
		const char *other_address, *other_status, *units, *expected;
	} rows[] = {
		{ "L4CON", 30, "192.0.2.1:80", "UP", RUNS,
		  "unblock-traffic web/oak on lb; !service-restart" },
		{ "L4CON", 1, "192.0.2.1:80", "UP", RUNS, restart },
		{ "L7STS", 30, "192.0.2.1:80", "UP", RUNS, restart },
		{ "L4CON", 30, "192.0.2.1:81", "UP", RUNS, restart },
		{ "L4CON", 30, "192.0.2.1:80", "DOWN", RUNS, restart },
		{ "L4CON", 30, "192.0.2.1:80", "UP", FAILED, restart },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct site site = site_new("DOWN", rows[i].check, "UP");
		site.oak->numbers[HAP_LASTCHG] = rows[i].down_s;
		builder_haproxy(site.b, "lb2");
		add_server(site.b, "oak", rows[i].other_address, rows[i].other_status, NULL);
		builder_row(site.b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct problem problem = about_oak(PROBLEM_NODE_SERVERS_DOWN);
		problem.about = (struct entity){ .kind = ENTITY_NODE, .name = "oak" };
		assert_site(site.b, rows[i].units, problem, rows[i].expected);
	}
}

static void running_units_that_all_fail_the_same_check_point_to_haproxy_cfg(void **state)
{
	static const char config[] = "fix-file /etc/haproxy/haproxy.cfg; !service-restart";
	static const char units[] = "!fix-file /etc; service-restart web/a; service-restart web/b";
	static const struct {
		const char *check;
		int64_t code;
		const char *found, *unit_state, *expected;
	} rows[] = {
		{ "L7STS", 404, "listens", "active running", config },
		{ "L7STS", 503, "listens", "active running", units },
		{ "L4CON", -1, "noted", "active running\nshares *:88", config },
		{ "L4CON", -1, "noted", "active running", units },
		{ "L4CON", -1, "listens", "active running", units },
		{ "L4CON", -1, "noted", "failed failed", units },
		{ "L7RSP", -1, "noted", "active running", units },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", NULL);
		builder_corosync_node(b, 1, "oak", "192.0.2.1");
		builder_haproxy(b, "lb");
		add_server(b, "a", "192.0.2.1:80", "DOWN", rows[i].check)->numbers[HAP_CHECK_CODE] =
			rows[i].code;
		add_server(b, "b", "192.0.2.1:81", "DOWN", rows[i].check)->numbers[HAP_CHECK_CODE] =
			rows[i].code;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
		assert_site(b,
			    arena_printf(arena,
					 UNIT("80", "%s", "a", "%s") UNIT("81", "%s", "b", "%s"),
					 rows[i].found, rows[i].unit_state, rows[i].found,
					 rows[i].unit_state),
			    about_web(PROBLEM_BACKEND_DOWN), rows[i].expected);
	}
	arena_free(arena);
}

/* Both servers pass their checks. */
static struct builder *site_with_errors(int64_t errors_of_oak)
{
	struct site site = site_new("UP", "L7OK", "UP");
	site.oak->numbers[HAP_HRSP_5XX] = errors_of_oak;
	return site.b;
}

static void working_servers_are_restarted_last_and_never_unattended(void **state)
{
	static const struct {
		enum problem_code id;
		const char *expected;
	} rows[] = {
		{ PROBLEM_PROBE_FAILED, "unblock-traffic web; fix-file /etc; !service-restart" },
		{ PROBLEM_TRAFFIC_STOPPED, "!unblock-traffic; !service-restart" },
		{ PROBLEM_APPLICATION_ERRORS,
		  "wait; service-restart web/oak (stops); !unblock-traffic; !fix-file" },
		{ PROBLEM_ANSWERS_MISSING, "fix-file /etc; service-restart web/oak (stops)" },
		{ PROBLEM_CONNECTIONS_RETRIED, "unblock-traffic web; !service-restart" },
		{ PROBLEM_CONNECTIONS_SLOW, "unblock-traffic web; !service-restart" },
		{ PROBLEM_SERVERS_REFUSE, "unblock-traffic web; !service-restart" },
		{ PROBLEM_ANSWERS_CUT, "!unblock-traffic web; service-restart" },
		{ PROBLEM_BACKEND_WAS_DOWN, "wait; !service-restart" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_site(site_with_errors(9), RUNS, about_web(rows[i].id), rows[i].expected);
}

static void a_server_without_errors_of_its_own_is_not_restarted(void **state)
{
	assert_site(site_with_errors(0), RUNS, about_web(PROBLEM_APPLICATION_ERRORS),
		    "inspect on oak; !service-restart");
	struct problem probe = about_web(PROBLEM_PROBE_FAILED);
	probe.reason = &(struct reason){ .kind = REASON_UNKNOWN };
	assert_site(site_with_errors(0), RUNS "said ERROR it broke\n", probe, "!service-restart");
	assert_site(site_with_errors(9), RUNS "said ERROR it broke\n", probe, "service-restart");
}

static void a_failed_probe_restarts_only_servers_that_are_failing_now(void **state)
{
	struct snapshot *snapshot = builder_snapshot(site_with_errors(9));
	remedies_add_units(snapshot, "oak", RUNS);
	remedies_add_network(snapshot, NETWORK_PROBES, "probe\thttp://web/\tweb\t0\tHTTP 500\n");
	struct cluster *cluster = recorded_cluster(snapshot);
	const struct problem probe = about_web(PROBLEM_PROBE_FAILED);
	struct problem errors = about_web(PROBLEM_APPLICATION_ERRORS);
	assert_remedy(cluster, probe, "inspect on oak; !service-restart");
	assert_remedy_below(cluster, errors, probe, "service-restart web/oak");
	errors.over = true;
	assert_remedy_below(cluster, errors, probe, "!service-restart");
	cluster_free(cluster);
}

static void a_running_unit_that_cannot_reach_another_is_not_restarted(void **state)
{
	static const struct {
		const char *units, *expected;
	} rows[] = {
		{ RUNS "said ERROR no connection to the database\n",
		  "unblock-traffic web on oak; !service-restart; !fix-file" },
		{ RUNS "said ERROR AMQP server on elm:5672 is unreachable\n", "!service-restart" },
		{ RUNS "said [error] upstream sent too big header\n", "!service-restart" },
		{ RUNS "said ERROR cannot open /srv/a: Permission denied\n", "!service-restart" },
		{ FAILED "said ERROR cannot open /srv/a: Permission denied\n", "service-restart" },
		{ RUNS "said ERROR connection pool is corrupt\n", "service-restart" },
		{ RUNS "said ERROR relation \"a\" does not exist\n", "!service-restart" },
		{ RUNS "said ERROR prepared statement \"a1\" does not exist\n",
		  "service-restart; fix-file" },
		{ RUNS "said TypeError: Cannot read properties of undefined\n",
		  "service-restart; fix-file" },
		{ RUNS "said ERROR the request took too long\n", "service-restart; fix-file" },
		{ RUNS "said ERROR certificate has expired\n", "fix-file; service-restart" },
		{ RUNS "said ERROR No module named 'a'\n", "fix-file; service-restart" },
		{ RUNS "said ERROR /srv/r1/a: No such file or directory\n",
		  "fix-file; service-restart" },
		{ FAILED "said ERROR no connection to the database\n", "service-restart" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		assert_site(site_new("DOWN", "L7STS", "UP").b, rows[i].units,
			    about_oak(PROBLEM_SERVER_DOWN), rows[i].expected);
		assert_site(site_with_errors(9), rows[i].units, about_oak(PROBLEM_SERVER_OUTLIER),
			    rows[i].expected);
	}
}

static void no_firewall_is_suspected_beside_another_reason(void **state)
{
	struct problem refused = about_web(PROBLEM_SERVERS_REFUSE);
	refused.reason = &(struct reason){ .kind = REASON_BACKLOG, .name = "web" };
	assert_site(site_with_errors(0), RUNS, refused, "!unblock-traffic");
	refused.reason = &(struct reason){ .kind = REASON_FILTERED, .name = "web" };
	assert_site(site_with_errors(0), RUNS, refused, "unblock-traffic");
}

static void a_unit_that_systemd_cannot_start_is_not_started(void **state)
{
	struct snapshot *snapshot = builder_snapshot(site_new("DOWN", "L4CON", "UP").b);
	remedies_add_units(snapshot, "oak", STOPPED);
	remedies_add_network(snapshot, "network:oak",
			     "host\toak\tunknown\tunknown\t\t\ndaemon\tweb\tstopped\n"
			     "unit\tweb.service\tnone\nsetup\tremoved\n");
	struct cluster *cluster = recorded_cluster(snapshot);
	assert_remedy(cluster, about_oak(PROBLEM_SERVER_DOWN),
		      "fix-file web.service on oak; !service-restart");
	cluster_free(cluster);
	assert_site(site_new("DOWN", "L4CON", "UP").b, UNIT("80", "noted", "web@", "inactive dead"),
		    about_oak(PROBLEM_SERVER_DOWN), "fix-file web@.service; !service-restart");
}

static void a_problem_that_is_over_or_minor_restarts_nothing(void **state)
{
	struct problem over = about_oak(PROBLEM_SERVER_DOWN);
	struct problem minor = over;
	over.over = true;
	minor.severity = SEVERITY_INFO;
	assert_site(site_new("DOWN", "L4CON", "UP").b, FAILED, over, "wait; !service-restart");
	assert_site(site_new("DOWN", "L4CON", "UP").b, FAILED, minor, "!");
}

static void an_outlier_still_serves_but_a_failing_server_does_not(void **state)
{
	assert_site(site_new("UP", "L7OK", "UP").b, RUNS, about_oak(PROBLEM_SERVER_OUTLIER),
		    "service-restart web/oak (stops)");
	assert_site(site_new("UP", "L7OK", "UP").b, RUNS, about_oak(PROBLEM_SERVER_FAILS_REQUESTS),
		    "service-restart web/oak (low); inspect on oak; !unblock-traffic");
}

static void a_drain_comes_after_a_restart_unless_none_is_possible(void **state)
{
	struct problem problem = about_oak(PROBLEM_SERVER_FAILS_REQUESTS);
	problem.advice.first = STEP_DO(DO_SERVER_DRAIN, "web/oak");
	assert_site(site_new("UP", "L7OK", "UP").b, RUNS, problem,
		    "service-restart web/oak; server-drain web/oak");
	assert_site(site_new("UP", "L7OK", "UP").b, NULL, problem,
		    "server-drain web/oak; !fix-file");
}

static void only_what_an_operator_took_out_is_put_back(void **state)
{
	static const struct {
		enum problem_code id;
		const char *status;
		int64_t weight;
		uint32_t admin;
		const char *expected;
	} rows[] = {
		{ PROBLEM_SERVER_MAINT, "MAINT", 1, 0,
		  "server-ready web/oak (low); !server-weight" },
		{ PROBLEM_SERVER_DRAIN, "DRAIN", 1, 0, "server-ready web/oak (low)" },
		{ PROBLEM_SERVER_DRAIN, "DRAIN", 0, 0, "server-weight web/oak 100% (low)" },
		{ PROBLEM_SERVER_MAINT, "MAINT (resolution)", 1, 0, "!server-" },
		{ PROBLEM_SERVER_MAINT, "MAINT", 1, SERVER_CONFIGURED_MAINT, "!server-" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct site site = site_new(rows[i].status, NULL, "UP");
		site.oak->numbers[HAP_WEIGHT] = rows[i].weight;
		if (rows[i].admin != 0)
			builder_server_state(site.b, site.oak, rows[i].admin);
		assert_site(site.b, RUNS, about_oak(rows[i].id), rows[i].expected);
	}
}

static void all_servers_are_put_back_only_if_all_were_taken_out(void **state)
{
	static const struct {
		const char *oak, *elm;
		int64_t weight;
		const char *expected;
	} rows[] = {
		{ "MAINT", "DRAIN", 1, "server-ready web/* (if named); !server-weight" },
		{ "DRAIN", "DRAIN", 0, "server-weight web/* 100% (if named); !server-ready" },
		{ "DOWN", "MAINT", 1, "!server-ready web/*; service-restart web/oak" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct site site = site_new(rows[i].oak, "L4CON", rows[i].elm);
		site.oak->numbers[HAP_WEIGHT] = site.elm->numbers[HAP_WEIGHT] = rows[i].weight;
		assert_site(site.b, FAILED, about_web(PROBLEM_BACKEND_DOWN), rows[i].expected);
	}
}

static void a_flapping_server_is_not_restarted(void **state)
{
	struct arena *arena = arena_new();
	const struct problem flapping = about_oak(PROBLEM_SERVER_FLAPPING);
	assert_site(
		site_new("UP", "L7OK", "UP").b, RUNS, flapping,
		"inspect on oak; !repair-link; !fix-file; !stop-interference; !service-restart");
	assert_site(site_new("DOWN", "L4CON", "UP").b,
		    arena_printf(arena, STOPPED "stopped %lld\nstopped %lld\n",
				 (long long)BUILDER_NOW_MS - 9000,
				 (long long)BUILDER_NOW_MS - 3000),
		    flapping, "stop-interference web on oak; !repair-link");
	struct builder *managed = site_new("DOWN", "L4CON", "UP").b;
	builder_resource(managed, NULL, PCMK_PRIMITIVE, "web", "systemd:web");
	assert_site(managed,
		    arena_printf(arena, STOPPED "stopped %lld\nstopped %lld\n",
				 (long long)BUILDER_NOW_MS - 9000,
				 (long long)BUILDER_NOW_MS - 3000),
		    flapping, "!stop-interference");
	arena_free(arena);
}

static void a_haproxy_that_alone_misses_a_server_has_a_firewall_or_another_address(void **state)
{
	static const struct {
		const char *other_address, *expected;
	} rows[] = {
		{ "192.0.2.1:80", "unblock-traffic web/oak on lb; fix-file; !service-restart" },
		{ "192.0.2.1:81", "fix-file /etc/haproxy/haproxy.cfg on lb; !unblock-traffic" },
	};
	struct entity server = about_oak(PROBLEM_SERVER_DOWN).about;
	const struct problem unreachable = { .id = PROBLEM_SERVER_UNREACHABLE,
					     .severity = SEVERITY_WARNING,
					     .about = { .kind = ENTITY_HAPROXY, .name = "lb" },
					     .also = { .items = &server, .count = 1 },
					     .haproxy = "lb" };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct site site = site_new("DOWN", "L4CON", "UP");
		builder_haproxy(site.b, "lb2");
		add_server(site.b, "oak", rows[i].other_address, "UP", NULL);
		assert_site(site.b, RUNS, unreachable, rows[i].expected);
	}
}

static void a_database_is_restarted_only_if_it_has_failed(void **state)
{
	static const struct {
		const char *units, *expected;
	} rows[] = {
		{ UNIT("3306", "listens", "mariadb", "active running"),
		  "repair-database mysql on oak; !service-restart" },
		{ UNIT("3306", "noted", "mariadb", "inactive dead"),
		  "service-restart mysql/oak (stops)" },
		{ UNIT("3306", "noted", "mariadb", "failed failed"),
		  "service-restart mysql/oak; !repair-database" },
	};
	struct problem down = about_oak(PROBLEM_SERVER_DOWN);
	down.about = (struct entity){ ENTITY_SERVER, "mysql/oak", "oak", "mysql" };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", NULL);
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "mysql", "oak", "DOWN")->texts[HAP_ADDR] =
			"192.0.2.1:3306";
		builder_row(b, HAP_BACKEND, "mysql", "BACKEND", "DOWN");
		assert_site(b, rows[i].units, down, rows[i].expected);
	}
}

static void a_unit_with_two_ports_is_restarted_once(void **state)
{
	struct builder *b = builder_members("oak", NULL);
	builder_corosync_node(b, 1, "oak", "192.0.2.1");
	builder_haproxy(b, "lb");
	add_server(b, "a", "192.0.2.1:80", "DOWN", "L4CON");
	add_server(b, "b", "192.0.2.1:81", "DOWN", "L4CON");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
	assert_site(b, FAILED UNIT("81", "noted", "web", "failed failed"),
		    about_web(PROBLEM_BACKEND_DOWN),
		    "service-restart web/a; !service-restart web/b");
}

static void a_resource_whose_probe_fails_is_restarted_unless_it_is_unmanaged(void **state)
{
	static const struct {
		int8_t is_managed;
		const char *reason, *expected;
		bool is_unreached;
	} rows[] = {
		{ TRI_TRUE, "timed out", "unblock-traffic; !restart app", true },
		{ TRI_TRUE, "timed out",
		  "restart app (stops); !unblock-traffic; !manage; !fix-file", false },
		{ TRI_FALSE, "failed", "manage app; !restart", false },
		{ TRI_TRUE, "no pg_hba.conf entry", "fix-file pg_hba.conf", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", NULL);
		struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
		builder_run(
			b,
			builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
			PCMK_ROLE_STARTED, "oak");
		struct pcmk_resource *app =
			builder_resource(b, group, PCMK_PRIMITIVE, "app", "systemd:app");
		builder_run(b, app, PCMK_ROLE_STARTED, "oak");
		app->managed = rows[i].is_managed;
		builder_cib(
			b,
			"<resources><group id='shop'><primitive id='vip' class='ocf' "
			"provider='heartbeat' type='IPaddr2'><instance_attributes id='a'><nvpair "
			"id='b' name='ip' value='192.0.2.5'/></instance_attributes></primitive>"
			"<primitive id='app' class='systemd' type='app'/></group></resources>");
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_network(
			snapshot, NETWORK_PROBES,
			arena_printf(remedies_arena(), "probe\ttcp://192.0.2.5:80\tapp\t0\t%s\n%s",
				     rows[i].reason, rows[i].is_unreached ? "unreached\n" : ""));
		struct cluster *cluster = recorded_cluster(snapshot);
		struct problem failed = about_web(PROBLEM_PROBE_FAILED);
		failed.about = (struct entity){ ENTITY_BACKEND, "app", .proxy = "app" };
		assert_remedy(cluster, failed, rows[i].expected);
		cluster_free(cluster);
	}
}

/* The site has a database too, which is up or down. */
static struct cluster *with_database(const char *status, const char *probes)
{
	struct builder *b = site_with_errors(9);
	builder_row(b, HAP_SERVER, "mysql", "elm", status);
	builder_row(b, HAP_BACKEND, "mysql", "BACKEND", status);
	struct snapshot *snapshot = builder_snapshot(b);
	remedies_add_units(snapshot, "oak", RUNS);
	remedies_add_network(snapshot, NETWORK_PROBES, probes);
	return recorded_cluster(snapshot);
}

static void
errors_of_all_servers_point_to_their_database_and_are_awaited_unless_a_probe_fails(void **state)
{
	static const struct {
		const char *probes, *expected;
	} rows[] = {
		{ "need\tweb\tmysql\n", "repair-database mysql; wait; !service-restart" },
		{ "probe\thttp://web/\tweb\t1\t\n", "!repair-database; wait; service-restart" },
		{ "probe\thttp://web/\tweb\t0\tHTTP 500\n", "!wait; service-restart" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct cluster *cluster = with_database("UP", rows[i].probes);
		assert_remedy(cluster, about_web(PROBLEM_APPLICATION_ERRORS), rows[i].expected);
		cluster_free(cluster);
	}
}

static void a_logged_error_restarts_no_working_client_of_a_database(void **state)
{
	struct cluster *cluster = with_database("UP", "need\tweb\tmysql\n");
	struct reason reason = { .kind = REASON_ERROR,
				 .node = "oak",
				 .name = "web",
				 .text = "Lost connection to MySQL server" };
	for (size_t i = 0; i < cluster->proxy_count && reason.unit == NULL; i++)
		reason.unit = service_behind(cluster, &cluster->proxies[i]);
	assert_non_null(reason.unit);
	struct problem errors = about_web(PROBLEM_APPLICATION_ERRORS);
	errors.reason = &reason;
	assert_remedy(cluster, errors, "repair-database mysql; wait; !service-restart");
	reason.text = "Fernet key must be 32 url-safe base64-encoded bytes";
	assert_remedy(cluster, errors, "fix-file web on oak; !repair-database; !service-restart");
	cluster_free(cluster);
}

static void a_service_whose_database_is_down_gets_only_the_steps_for_that(void **state)
{
	struct cluster *cluster = with_database("DOWN", "need\tweb\tmysql\n");
	const struct problem disabled = { .id = PROBLEM_TARGET_ROLE_STOPPED,
					  .advice.first = STEP_DO(DO_START, "galera") };
	assert_remedy_below(cluster, disabled, about_web(PROBLEM_APPLICATION_ERRORS),
			    "start galera; !service-restart");
	cluster_free(cluster);
}

static void lost_requests_are_fixed_where_another_problem_has_found_the_fault(void **state)
{
	static const struct {
		enum problem_code id;
		bool is_over;
		const char *haproxy, *expected;
	} rows[] = {
		{ PROBLEM_SERVER_FAILS_REQUESTS, false, "lb",
		  "service-restart web/oak (low); !wait" },
		{ PROBLEM_SERVER_FLAPPING, false, "lb", "service-restart web/oak (stops); !wait" },
		{ PROBLEM_SERVER_FLAPPING, true, "lb", "wait" },
		{ PROBLEM_SERVER_UNREACHABLE, false, "lb",
		  "unblock-traffic web/oak on lb; !service-restart" },
		{ PROBLEM_SERVER_UNREACHABLE, false, "lb2", "wait; !unblock-traffic" },
	};
	struct cluster *cluster = with_database("UP", "");
	struct entity server = about_oak(PROBLEM_NONE).about;
	struct problem errors = about_web(PROBLEM_APPLICATION_ERRORS);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct problem other = about_oak(rows[i].id);
		other.over = rows[i].is_over;
		other.haproxy = rows[i].haproxy;
		other.also = (struct entities){ .items = &server, .count = 1 };
		assert_remedy_below(cluster, other, errors, rows[i].expected);
	}
	errors.kind = PROBLEM_LESS;
	errors.also = (struct entities){ .items = &server, .count = 1 };
	assert_remedy(cluster, errors, "service-restart web/oak (low); !wait");
	cluster_free(cluster);
}

static void one_dead_server_does_not_explain_a_failed_probe(void **state)
{
	assert_site(site_new("DOWN", "L4CON", "UP").b, FAILED, about_web(PROBLEM_PROBE_FAILED),
		    "service-restart web/oak; unblock-traffic web");
}

static void a_server_in_maintenance_without_weight_needs_both_steps(void **state)
{
	struct site site = site_new("MAINT", NULL, "UP");
	site.oak->numbers[HAP_WEIGHT] = 0;
	assert_site(site.b, RUNS, about_oak(PROBLEM_SERVER_MAINT), "server-weight; server-ready");
}

static void a_server_that_haproxy_cfg_disables_is_not_put_back_with_the_others(void **state)
{
	struct site site = site_new("MAINT", NULL, "MAINT");
	builder_server_state(site.b, site.oak, SERVER_CONFIGURED_MAINT);
	assert_site(site.b, RUNS, about_web(PROBLEM_BACKEND_DOWN), "!server-ready");
}

static void a_stopped_unit_is_started_and_its_server_must_come_up(void **state)
{
	struct snapshot *snapshot = builder_snapshot(site_new("DOWN", "L4CON", "UP").b);
	remedies_add_units(snapshot, "oak", STOPPED);
	struct judged judged = judge_snapshot(snapshot);
	const struct remedy *steps = &judged_find(&judged, "server-down", "web/oak")->steps;
	assert_int_equal(steps->count, 1);
	assert_string_equal(steps->items[0].text, "start web on oak");
	assert_int_equal(steps->items[0].goal, GOAL_SERVER_UP);
	judged_done(&judged);
}

static void the_reason_survives_the_other_facts_and_decides_the_steps(void **state)
{
	static const struct {
		const char *check, *units;
		enum reason_kind kind;
		const char *text, *steps;
	} rows[] = {
		{ "L7STS", RUNS "fault space /srv\nsaid ERROR it broke\n", REASON_DISK_FULL,
		  "(/srv is full)", "free-space /srv on oak; !service-restart; !fix-file" },
		{ "L4CON", FAILED "fault inodes /srv\n", REASON_NO_INODES, "no free inodes",
		  "free-space /srv on oak; service-restart" },
		{ "L7TOUT", RUNS "fault files 1024\n", REASON_FILE_LIMIT, "limit 1024",
		  "service-restart; fix-file web on oak" },
		{ "L4CON", FAILED "result signal 9\nfault oom\n", REASON_NO_MEMORY,
		  "(out of memory)", "service-restart; fix-file web" },
		{ "L4CON", FAILED "result signal 9\nsaid ERROR it broke\n", REASON_KILLED,
		  "(killed by SIGKILL)", "service-restart; !fix-file" },
		{ "L4CON", FAILED "since 5000\nstopped 5000\nsaid ERROR it broke\n", REASON_STOPPED,
		  "(L4CON): unit web on oak was stopped", "service-restart; !fix-file" },
		{ "L4CON", FAILED "said ERROR cannot parse /etc/web.conf\n", REASON_CONFIG,
		  "(cannot parse", "fix-file web; service-restart; !inspect" },
		{ "L4CON", RUNS "filtered yes\n", REASON_FILTERED, "probably blocked",
		  "unblock-traffic; !service-restart; !repair-link" },
		{ "L4CON", RUNS "filtered yes\nfirewall INPUT -j DROP\n", REASON_FILTERED,
		  "iptables rule INPUT -j DROP has matched packets",
		  "unblock-traffic web/oak on oak; !service-restart" },
		{ "L7TOUT", RUNS "fault connections\n", REASON_PACKET_LOSS, "large packets",
		  "repair-link oak; !service-restart" },
		/* A released helper reports the last line, whatever it is. */
		{ "L4CON", FAILED "result exit-code 1\nsaid     ^^^^\n", REASON_UNKNOWN,
		  "(exit status 1)", "service-restart; inspect; !fix-file" },
		{ "L7STS", RUNS "full /backup\nsaid login failed for ann\n", REASON_UNKNOWN,
		  "(L7STS)", "inspect on oak; !free-space; !fix-file" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot =
			builder_snapshot(site_new("DOWN", rows[i].check, "UP").b);
		remedies_add_units(snapshot, "oak", rows[i].units);
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(judged.problems->items[0].reason->kind, rows[i].kind);
		assert_mentions(judged_find(&judged, "server-down", "web/oak")->text, rows[i].text);
		assert_remedy(judged.cluster, about_oak(PROBLEM_SERVER_DOWN), rows[i].steps);
		judged_done(&judged);
	}
}

static void a_server_that_is_coming_back_is_not_failing_its_check(void **state)
{
	struct snapshot *snapshot = builder_snapshot(site_new("DOWN 1/2", "L7OK", "UP").b);
	remedies_add_units(snapshot, "oak", RUNS);
	struct judged judged = judge_snapshot(snapshot);
	assert_string_equal(judged_find(&judged, "server-down", "web/oak")->text,
			    "server web/oak is down in HAProxy (health checks are passing again)");
	assert_remedy(judged.cluster, about_oak(PROBLEM_SERVER_DOWN), "!service-restart");
	judged_done(&judged);
}

static void an_unknown_cause_says_what_was_ruled_out_and_where_to_look(void **state)
{
	struct arena *arena = arena_new();
	struct snapshot *snapshot = builder_snapshot(site_new("DOWN", "L7STS", "UP").b);
	remedies_add_units(snapshot, "oak", RUNS "healthy log\nhealthy space\nhealthy novelty\n");
	struct judged judged = judge_snapshot(snapshot);
	const struct world_cluster wc = { .snapshot = judged.cluster->snapshot,
					  .cluster = judged.cluster,
					  .problems = judged.problems };
	const struct item first = item_first(wc.problems);
	assert_string_equal(problem_card(&wc, &first, BUILDER_NOW_MS, arena).why,
			    "cause unknown for web on oak, and the log does not say why; ruled "
			    "out: disk space");
	assert_mentions(problem_otherwise_command(judged.problems->items), "--unit=web.service");
	judged_done(&judged);
	arena_free(arena);
}

static void the_unit_behind_a_separate_check_port_is_started_in_place_of_the_server(void **state)
{
	struct site site = site_new("DOWN", "L4CON", "UP");
	builder_server_state(site.b, site.oak, 0)->check_port = 9200;
	struct snapshot *snapshot = builder_snapshot(site.b);
	remedies_add_units(snapshot, "oak", RUNS UNIT("9200", "noted", "check", "inactive dead"));
	struct judged judged = judge_snapshot(snapshot);
	assert_mentions(judged.problems->items->text, "unit check on oak was stopped");
	assert_mentions(problem_command(judged.problems->items), "systemctl start check.service");
	assert_remedy(judged.cluster, about_oak(PROBLEM_SERVER_DOWN), "!service-restart");
	judged_done(&judged);
}

static void the_error_of_a_separate_check_is_the_reason_of_a_healthy_server(void **state)
{
#define SOCKET   "service 192.0.2.1:9200\nfound listens\nunit check.socket\nstate active listening\n"
#define XINETD   "service 192.0.2.1:9200\nheld launcher xinetd.service\n"
#define NO_LOGIN "said ERROR 1045 (28000): Access denied for user 'a'\n"
	static const char *const rows[][2] = {
		{ RUNS SOCKET NO_LOGIN, "Access denied" },
		{ RUNS SOCKET "said check: line 3: mysql: command not found\n", "not found" },
		{ RUNS XINETD "said execv( /usr/bin/check ) failed: No such file\n", "execv" },
		{ RUNS SOCKET "said check: line 9: echo: write error: Broken pipe\n", NULL },
		{ RUNS "said ERROR its own\n" SOCKET NO_LOGIN, "its own" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct site site = site_new("DOWN", "L7STS", "UP");
		builder_server_state(site.b, site.oak, 0)->check_port = 9200;
		struct snapshot *snapshot = builder_snapshot(site.b);
		remedies_add_units(snapshot, "oak", rows[i][0]);
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *p = judged.problems->items;
		if (rows[i][1] == NULL)
			assert_int_equal(p->reason->kind, REASON_UNKNOWN);
		else
			assert_mentions(p->text, rows[i][1]);
		assert_int_equal(p->reason->is_of_checker, i < 3);
		judged_done(&judged);
	}
}

static void curl_is_not_advised_for_the_port_of_a_database(void **state)
{
	struct builder *b = builder_members("oak", NULL);
	builder_haproxy(b, "lb");
	builder_server_state(b, add_server(b, "oak", "192.0.2.1:3306", "DOWN", "L7STS"), 0);
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
	struct judged judged = judge_snapshot(builder_snapshot(b));
	assert_null(problem_command(judged_find(&judged, "server-down", "web/oak")));
	judged_done(&judged);
}

static void an_outage_keeps_its_reason_while_a_server_is_still_down(void **state)
{
	struct arena *arena = arena_new();
	struct snapshot *snapshot = builder_snapshot(site_new("DOWN", "L4CON", "UP").b);
	remedies_add_units(snapshot, "oak", FAILED "said ERROR it broke\n");
	struct cluster *cluster = recorded_cluster(snapshot);
	struct problem outage = about_web(PROBLEM_BACKEND_WAS_DOWN);
	outage.cause = PROBLEM_NO_CAUSE;
	causes_find_reasons(&(struct causes){
		.cluster = cluster, .problems = &outage, .count = 1, .arena = arena });
	assert_mentions(outage.statement.reason, "it broke");
	cluster_free(cluster);
	arena_free(arena);
}

static void a_listening_unit_is_restarted_only_if_its_response_is_at_fault(void **state)
{
	static const char *const checks[] = { "L7TOUT", "L4CON", "SOCKERR", "L7OK" };
	for (size_t i = 0; i < ARRAY_SIZE(checks); i++)
		assert_site(site_new("DOWN", checks[i], "UP").b, RUNS "healthy listener\n",
			    about_oak(PROBLEM_SERVER_DOWN),
			    i == 0 ? "service-restart" : "!service-restart; inspect on oak");
}

#define RESTART "service-restart web/oak (unattended)"
#define EXITED  "result exit-code 1\n"
#define LOGGED  "said FATAL: the license has expired\n"

static void a_start_that_has_just_failed_follows_the_repair(void **state)
{
	static const struct {
		long long ran_s, ago_s;
		const char *facts, *expected;
	} rows[] = {
		{ 2, 5, EXITED LOGGED, "=fix-file web on oak; " RESTART },
		{ 2, 5, EXITED, "=inspect on oak; fix-file web on oak; " RESTART },
		{ 3600, 5, EXITED LOGGED, "=" RESTART "; fix-file web on oak" },
		{ 2, 3600, EXITED LOGGED, "=" RESTART "; fix-file web on oak" },
		{ 2, 5, EXITED LOGGED "galera a 7 0\n", "=fix-file web on oak; " RESTART },
		{ 2, 40, EXITED LOGGED "galera a 7 0\n",
		  "=" RESTART "; fix-file web on oak; " RESTART },
		{ 90, 5, EXITED LOGGED, "=" RESTART "; fix-file web on oak; " RESTART },
		{ 2, 5, "result signal 9\n", "=" RESTART "; inspect on oak" },
		{ 2, 5, EXITED "masked yes\n",
		  "=run-command ssh oak systemctl unmask web.service on oak" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const long long ended_ms = BUILDER_NOW_MS - rows[i].ago_s * 1000;
		assert_site(site_new("DOWN", "L4CON", "UP").b,
			    arena_printf(remedies_arena(), FAILED "since %lld\nbegun %lld\n%s",
					 ended_ms, ended_ms - rows[i].ran_s * 1000, rows[i].facts),
			    about_oak(PROBLEM_SERVER_DOWN), rows[i].expected);
	}
}

static void a_unit_in_a_restart_loop_is_repaired_first(void **state)
{
	const long long now_ms = BUILDER_NOW_MS;
	const char *facts =
		arena_printf(remedies_arena(),
			     UNIT("80", "noted", "web", "activating auto-restart") LOGGED
			     "restarts 5\nsince %lld\nstopped %lld\nstopped %lld\n",
			     now_ms - 1000, now_ms - 32000, now_ms - 15000);
	assert_site(site_new("DOWN", "L4CON", "UP").b, facts, about_oak(PROBLEM_SERVER_DOWN),
		    "=fix-file web on oak; service-restart web/oak (low)");
}

static void a_start_that_its_journal_shows_to_fail_follows_the_repair(void **state)
{
	struct problem problem = about_oak(PROBLEM_SERVER_FLAPPING);
	const struct quote quote = { "no file", "corosync.service", BUILDER_NOW_MS, .host = "oak",
				     .is_of_failed_start = true };
	problem.quotes = (struct quotes){ &quote, 1 };
	remedy_add(&problem.steps, remedies_arena(),
		   remedy_act(remedies_arena(), DO_PACEMAKER_START, REMEDY_WORDS("oak")));
	assert_site(site_new("UP", "L4OK", "UP").b, "", problem,
		    "fix-file corosync.service on oak; pacemaker-start oak");
}

static void a_changed_file_comes_first_unless_the_reason_is_another(void **state)
{
	static const struct {
		const char *before;
		struct reason reason;
		const char *expected;
	} rows[] = {
		{ "abc",
		  { .kind = REASON_UNKNOWN },
		  "=fix-file /etc/web.conf on oak; " RESTART "; inspect on oak" },
		{ "abc", { .kind = REASON_KILLED }, RESTART "; !fix-file" },
		{ NULL,
		  { .kind = REASON_ERROR, .log_line = "bad /etc/web.conf" },
		  "fix-file /etc/web.conf on oak; " RESTART },
		{ NULL, { .kind = REASON_UNKNOWN }, RESTART "; !fix-file" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct problem problem = about_oak(PROBLEM_SERVER_DOWN);
		problem.reason = &rows[i].reason;
		problem.differences = &(struct difference){ .host = "oak",
							    .kind = TRAIT_CONTENT,
							    .name = "/etc/web.conf",
							    .value = "def",
							    .before = rows[i].before,
							    .on_peers = "abc" };
		problem.difference_count = 1;
		assert_site(site_new("DOWN", "L4CON", "UP").b, FAILED, problem, rows[i].expected);
	}
}

static void only_a_complaint_about_the_very_file_overrules_the_reason(void **state)
{
	static const struct {
		struct quote quote;
		const char *expected;
	} rows[] = {
		{ { "cannot parse /etc/web.conf.", .score = QUOTE_SCORE_ERROR },
		  "fix-file /etc/web.conf on oak; " RESTART },
		{ { "loading /etc/web.conf", .score = QUOTE_SCORE_PLAIN }, RESTART "; !fix-file" },
		{ { "cannot list /etc/web.conf.d", .score = QUOTE_SCORE_ERROR },
		  RESTART "; !fix-file" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct problem problem = about_oak(PROBLEM_SERVER_DOWN);
		problem.reason = &(struct reason){ .kind = REASON_KILLED };
		problem.quotes = (struct quotes){ &rows[i].quote, 1 };
		problem.differences = &(struct difference){
			.host = "oak", .kind = TRAIT_CONTENT, .name = "/etc/web.conf", .value = "a"
		};
		problem.difference_count = 1;
		assert_site(site_new("DOWN", "L4CON", "UP").b, FAILED, problem, rows[i].expected);
	}
}

static void a_stopped_galera_is_bootstrapped_where_its_data_is_newest(void **state)
{
	static const char on_elm[] = "=repair-database web on elm; run-command ssh elm "
				     "galera_new_cluster on elm; service-restart web/oak (stops)";
	static const char unnamed[] = "=repair-database web";
	static const struct {
		const char *members[2], *expected;
	} rows[] = {
		{ { "galera a 7 0", "galera a 8 1" }, on_elm },
		{ { "galera a 7 0", "galera a -1 1" }, on_elm },
		{ { "galera a 7 0", "galera a 8 0" }, unnamed },
		{ { "galera a -1 0", "galera a 8 0" }, unnamed },
		{ { "galera a 9 0", "galera a 8 1" }, unnamed },
		{ { "galera a 8 1", "galera a 8 1" }, unnamed },
		{ { "galera b 7 0", "galera a 8 1" }, unnamed },
		{ { "", "galera a 8 1" }, unnamed },
		{ { "found listens\nstate active running", "galera a 8 1" },
		  "service-restart web/elm; !repair-database" },
		{ { "galera a 7 0\nstate activating start", "galera a 8 1" }, "=wait; other web" },
		{ { "", "" }, "service-restart web/oak; !repair-database" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct site site = site_new("DOWN", "L4CON", "DOWN");
		struct snapshot *snapshot = builder_snapshot(site.b);
		for (int k = 0; k < 2; k++)
			remedies_add_units(
				snapshot, k == 0 ? "oak" : "elm",
				arena_printf(remedies_arena(),
					     "service 192.0.2.%d:80\nfound noted\nunit "
					     "mariadb.service\nstate failed failed\n%s\n",
					     k + 1, rows[i].members[k]));
		struct cluster *cluster = recorded_cluster(snapshot);
		assert_remedy(cluster, about_web(PROBLEM_BACKEND_DOWN), rows[i].expected);
		cluster_free(cluster);
	}
}

static void a_galera_that_may_run_in_another_backend_is_not_bootstrapped(void **state)
{
	const struct site site = site_new("DOWN", "L4CON", "DOWN");
	builder_row(site.b, HAP_SERVER, "write", "ash", "UP")->texts[HAP_ADDR] = "192.0.2.3:80";
	builder_row(site.b, HAP_BACKEND, "write", "BACKEND", "UP");
	assert_site(site.b, STOPPED "galera a 7 0\n", about_web(PROBLEM_BACKEND_DOWN),
		    "service-restart web/oak; !repair-database");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_galera_that_may_run_in_another_backend_is_not_bootstrapped),
		cmocka_unit_test(a_start_that_has_just_failed_follows_the_repair),
		cmocka_unit_test(a_unit_in_a_restart_loop_is_repaired_first),
		cmocka_unit_test(a_start_that_its_journal_shows_to_fail_follows_the_repair),
		cmocka_unit_test(a_changed_file_comes_first_unless_the_reason_is_another),
		cmocka_unit_test(only_a_complaint_about_the_very_file_overrules_the_reason),
		cmocka_unit_test(a_stopped_galera_is_bootstrapped_where_its_data_is_newest),
		cmocka_unit_test(a_server_without_errors_of_its_own_is_not_restarted),
		cmocka_unit_test(a_failed_probe_restarts_only_servers_that_are_failing_now),
		cmocka_unit_test(a_running_unit_that_cannot_reach_another_is_not_restarted),
		cmocka_unit_test(no_firewall_is_suspected_beside_another_reason),
		cmocka_unit_test(a_unit_that_systemd_cannot_start_is_not_started),
		cmocka_unit_test(a_logged_error_restarts_no_working_client_of_a_database),
		cmocka_unit_test(an_outage_keeps_its_reason_while_a_server_is_still_down),
		cmocka_unit_test(curl_is_not_advised_for_the_port_of_a_database),
		cmocka_unit_test(a_server_that_is_coming_back_is_not_failing_its_check),
		cmocka_unit_test(an_unknown_cause_says_what_was_ruled_out_and_where_to_look),
		cmocka_unit_test(
			the_unit_behind_a_separate_check_port_is_started_in_place_of_the_server),
		cmocka_unit_test(the_error_of_a_separate_check_is_the_reason_of_a_healthy_server),
		cmocka_unit_test(the_reason_survives_the_other_facts_and_decides_the_steps),
		cmocka_unit_test(a_unit_is_restarted_unattended_only_if_nothing_that_works_is_hit),
		cmocka_unit_test(a_former_redis_primary_is_never_just_started),
		cmocka_unit_test(redis_is_just_started_only_if_haproxy_saw_it_as_a_replica),
		cmocka_unit_test(the_preview_of_a_redis_restart_warns_of_lost_writes),
		cmocka_unit_test(a_unit_on_a_node_in_maintenance_is_not_restarted_unattended),
		cmocka_unit_test(a_check_without_any_response_points_to_the_network_or_the_host),
		cmocka_unit_test(a_server_that_another_haproxy_reaches_is_not_restarted),
		cmocka_unit_test(running_units_that_all_fail_the_same_check_point_to_haproxy_cfg),
		cmocka_unit_test(working_servers_are_restarted_last_and_never_unattended),
		cmocka_unit_test(a_problem_that_is_over_or_minor_restarts_nothing),
		cmocka_unit_test(an_outlier_still_serves_but_a_failing_server_does_not),
		cmocka_unit_test(a_drain_comes_after_a_restart_unless_none_is_possible),
		cmocka_unit_test(only_what_an_operator_took_out_is_put_back),
		cmocka_unit_test(all_servers_are_put_back_only_if_all_were_taken_out),
		cmocka_unit_test(a_flapping_server_is_not_restarted),
		cmocka_unit_test(
			a_haproxy_that_alone_misses_a_server_has_a_firewall_or_another_address),
		cmocka_unit_test(a_database_is_restarted_only_if_it_has_failed),
		cmocka_unit_test(a_unit_with_two_ports_is_restarted_once),
		cmocka_unit_test(a_resource_whose_probe_fails_is_restarted_unless_it_is_unmanaged),
		cmocka_unit_test(
			errors_of_all_servers_point_to_their_database_and_are_awaited_unless_a_probe_fails),
		cmocka_unit_test(a_service_whose_database_is_down_gets_only_the_steps_for_that),
		cmocka_unit_test(lost_requests_are_fixed_where_another_problem_has_found_the_fault),
		cmocka_unit_test(one_dead_server_does_not_explain_a_failed_probe),
		cmocka_unit_test(a_server_in_maintenance_without_weight_needs_both_steps),
		cmocka_unit_test(
			a_server_that_haproxy_cfg_disables_is_not_put_back_with_the_others),
		cmocka_unit_test(a_stopped_unit_is_started_and_its_server_must_come_up),
		cmocka_unit_test(a_listening_unit_is_restarted_only_if_its_response_is_at_fault),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
