/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The application and purpose of a backend, and which of its servers are down by design. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/counted.h"
#include "diagnosis/wording/role_change.h"
#include "model/profile.h"
#include "model/profile_agents.h"
#include "model/profile_names.h"
#include "model/remedy.h"
#include "model/units/services.h"
#include "model/units/triage.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"
#include "report/tables/words.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

#define PRIMARY "option httpchk GET /primary"
#define REPLICA "option httpchk GET /replica?lag=1MB"
#define MASTER  "tcp-check expect string role:master"
#define SLAVE   "tcp-check expect string role:slave"
#define HEALTH  "option httpchk GET /health"
#define ACTIVE  "option httpchk GET /active"
#define NOT_IN_RECOVERY \
	"tcp-check expect binary 70675f69735f696e5f7265636f7665727900\n" \
	"tcp-check expect binary 66"

#define FILLERS 12

/* The results of a health check, by letter. */
static const struct result {
	const char *status;
	int64_t code;
	const char *text;
} results[] = {
	['U'] = { "L7OK", 200, NULL },
	['r'] = { "L7OK", 200, NULL }, /* still DOWN */
	['i'] = { "INI", -1, NULL },
	['3'] = { "L7STS", 503, NULL },
	['f'] = { "L7STS", 503, NULL }, /* has been up */
	['P'] = { "L7OK", 200, NULL }, /* has been down */
	['b'] = { "L7RSP", -1, "TCPCHK did not match content (binary) at step 9" },
	['B'] = { "L7TOUT", -1, " at step 33 of tcp-check (expect binary 'f')" },
	['L'] = { "L7TOUT", -1, " at step 9 of tcp-check (expect binary 'R')" }, /* the login */
	['F'] = { "L7STS", -1, NULL }, /* has been up, and the next check is running */
	['4'] = { "L7STS", 404, NULL },
	['9'] = { "L7STS", 429, NULL },
	['c'] = { "L4CON", -1, "Connection refused" },
	['d'] = { "L4TOUT", -1, NULL },
	['t'] = { "L7TOUT", -1, NULL },
	['x'] = { "L7RSP", 200, "HTTP content check did not match" },
	['m'] = { "L7TOUT", -1, " at step 5 of tcp-check (expect string 'role:master')" },
	['s'] = { "L7RSP", -1, "TCPCHK did not match content 'role:slave' at step 2" },
	['p'] = { "L7TOUT", -1, " at step 3 of tcp-check (expect string '+PONG')" },
};

struct backend {
	const char *check; /* its line in haproxy.cfg; NULL: unknown */
	const char *results; /* of the servers n0, n1 and n2 */
	const char *standbys; /* expected: R for STANDBY_ROLE, A for STANDBY_ASSUMED */
};

/* One or two backends with the same servers. */
static const struct site {
	enum severity expected;
	const char *report; /* of n1, about its server */
	struct backend backends[2];
} sites[] = {
	{ SEVERITY_INFO, NULL, { { PRIMARY, "U33", "-AA" } } },
	{ SEVERITY_INFO, "found listens\nunit x.service\n", { { PRIMARY, "U33", "-RA" } } },
	{ SEVERITY_WARNING, "closed yes\n", { { PRIMARY, "U33", "--A" } } },
	{ SEVERITY_WARNING, "found noted\nunit x.service\n", { { PRIMARY, "U33", "--A" } } },
	{ SEVERITY_WARNING, NULL, { { PRIMARY, "Uct", "---" } } },
	{ SEVERITY_WARNING, NULL, { { PRIMARY, "U34", "-A-" } } },
	{ SEVERITY_CRITICAL, NULL, { { PRIMARY, "333", "---" } } },
	{ SEVERITY_CRITICAL, NULL, { { PRIMARY, "UU3", "--A" } } },
	{ SEVERITY_INFO, NULL, { { PRIMARY, "U33", "-RR" }, { REPLICA, "3UU", "R--" } } },
	{ SEVERITY_WARNING, NULL, { { PRIMARY, "U33", "-R-" }, { REPLICA, "3U3", "R--" } } },
	{ SEVERITY_INFO, NULL, { { PRIMARY, "U33", "-RR" }, { HEALTH, "UUU", "---" } } },
	{ SEVERITY_INFO, NULL, { { NULL, "U33", "-RR" }, { NULL, "3UU", "R--" } } },
	{ SEVERITY_WARNING, NULL, { { NULL, "U33", "-R-" }, { NULL, "3U3", "R--" } } },
	{ SEVERITY_INFO, NULL, { { NULL, "Umm", "-AA" } } },
	{ SEVERITY_INFO, NULL, { { MASTER, "Utt", "-AA" } } },
	{ SEVERITY_WARNING, NULL, { { MASTER, "Ump", "-A-" } } },
	{ SEVERITY_CRITICAL, NULL, { { MASTER, "cmm", "-AA" } } },
	{ SEVERITY_INFO, NULL, { { MASTER, "Umm", "-RR" }, { SLAVE, "sUU", "R--" } } },
	{ SEVERITY_INFO, NULL, { { "option httpchk GET /v1/sys/health", "U99", "-AA" } } },
	{ SEVERITY_WARNING, NULL, { { "option httpchk GET /v1/sys/health", "U93", "-A-" } } },
	{ SEVERITY_INFO, NULL, { { "http-check expect string ACTIVE", "Uxx", "-AA" } } },
	{ SEVERITY_WARNING, NULL, { { "http-check expect string ACTIVE", "UUx", "---" } } },
	{ SEVERITY_WARNING, NULL, { { "http-check expect string OK", "Uxx", "---" } } },
	{ SEVERITY_INFO, NULL, { { PRIMARY, "Ur3", "-AA" } } },
	{ SEVERITY_INFO, NULL, { { REPLICA, "3UU", "A--" } } },
	{ SEVERITY_WARNING, NULL, { { REPLICA, "33U", "---" } } },
	{ SEVERITY_INFO, NULL, { { "option httpchk GET /api/leader", "U44", "-AA" } } },
	{ SEVERITY_INFO, NULL, { { MASTER, "Uii", "---" }, { SLAVE, "sUU", "R--" } } },
	{ SEVERITY_WARNING, NULL, { { HEALTH, "U33", "---" } } },
	{ SEVERITY_WARNING, NULL, { { NOT_IN_RECOVERY, "UBL", "-A-" } } },
	{ SEVERITY_WARNING, NULL, { { "option httpchk GET /v1/sys/health", "UFF", "---" } } },
	{ SEVERITY_INFO, "found listens\nunit x.service\n", { { NOT_IN_RECOVERY, "Ubb", "-AA" } } },
	{ SEVERITY_CRITICAL, NULL, { { NOT_IN_RECOVERY, "UUb", "--A" } } },
	{ SEVERITY_WARNING, NULL, { { "tcp-check expect binary 66", "Ubb", "---" } } },
	{ SEVERITY_INFO, NULL, { { "http-check expect ! string PASSIVE", "Uxx", "-AA" } } },
	{ SEVERITY_INFO, NULL, { { "http-check expect string standby=false", "Uxx", "-AA" } } },
	{ SEVERITY_WARNING, NULL, { { "http-check expect string leader=false", "Uxx", "---" } } },
	{ SEVERITY_WARNING, NULL, { { NULL, "Uff", "---" } } },
	{ SEVERITY_WARNING, NULL, { { ACTIVE, "Uff", "---" } } },
	{ SEVERITY_INFO, NULL, { { ACTIVE, "Pf3", "-AA" } } },
	{ SEVERITY_WARNING, NULL, { { HEALTH, "Uff", "---" }, { HEALTH, "UUU", "---" } } },
	{ SEVERITY_INFO, NULL, { { HEALTH, "Pf3", "-RR" }, { HEALTH, "UUU", "---" } } },
};

struct building {
	struct arena *arena;
	struct builder *b;
	const char *mode; /* of the backends, or NULL */
	struct bytes document; /* the host's report of haproxy.cfg */
};

/* Returns the last server. */
static struct hap_row *add_backend(struct building *to, const struct backend *backend,
				   const char *name, int port)
{
	struct hap_row *row = NULL;
	for (int i = 0; i < 3; i++) {
		const char letter = backend->results[i];
		const struct result *result = &results[(size_t)letter];
		row = builder_row(to->b, HAP_SERVER, name, arena_printf(to->arena, "n%d", i),
				  strchr("UPi", letter) != NULL ? "UP" : "DOWN");
		row->texts[HAP_ADDR] = arena_printf(to->arena, "192.0.2.1%d:%d", i, port);
		row->texts[HAP_MODE] = "tcp";
		row->texts[HAP_CHECK_STATUS] = result->status;
		row->texts[HAP_LAST_CHK] = result->text;
		row->numbers[HAP_CHECK_CODE] = result->code;
		row->numbers[HAP_LASTCHG] = 600;
		row->numbers[HAP_CHKDOWN] = strchr("Ui", letter) == NULL;
		row->numbers[HAP_CHKFAIL] =
			strchr("fF", letter) != NULL ? 3 : row->numbers[HAP_CHKDOWN];
	}
	builder_row(to->b, HAP_BACKEND, name, "BACKEND",
		    strpbrk(backend->results, "UP") == NULL ? "DOWN" : "UP")
		->texts[HAP_MODE] = to->mode;
	if (backend->check == NULL)
		return row;
	size_t count;
	const char *text = arena_printf(to->arena, "backend %s\n  %s\n", name, backend->check);
	const struct network_proxy *conf = listening_read(
		haproxy_model_of_text(text, strlen(text), to->arena), to->arena, &count);
	bytes_printf(&to->document, "proxy\t%s\t\t%s\t%d\t-1\n", name,
		     conf->check_uri == NULL ? "" : conf->check_uri, (int)conf->check);
	return row;
}

/* Puts the backends of a site among healthy ones, with random names, ports and positions. */
static struct judged judge_disguised(const struct site *site, unsigned seed, size_t positions[2],
				     struct arena *arena)
{
	static const char *const names[] = { "web",   "be_mysql", "postgres", "pg_ro",
					     "redis", "db",       "vault",    "replicas" };
	static const int ports[] = { 80, 3306, 5432, 5433, 6379, 6432, 8200, 20000 };
	static const struct backend filler = { HEALTH, "UUU", "---" };
	struct building to = { .arena = arena, .b = builder_new() };
	const int port = ports[(size_t)rand_r(&seed) % ARRAY_SIZE(ports)];
	positions[0] = (size_t)rand_r(&seed) % FILLERS;
	positions[1] = (positions[0] + 1 + (size_t)rand_r(&seed) % (FILLERS - 1)) % FILLERS;
	builder_haproxy(to.b, "lb");
	bytes_append_string(&to.document, "host\tlb\tunknown\trunning\t\t\n");
	for (size_t i = 0; i < FILLERS; i++) {
		const char *name = arena_printf(
			arena, "%s%zu", names[(size_t)rand_r(&seed) % ARRAY_SIZE(names)], i);
		if (i == positions[0])
			add_backend(&to, &site->backends[0], name, port);
		else if (i == positions[1] && site->backends[1].results != NULL)
			add_backend(&to, &site->backends[1], name, port);
		else
			add_backend(&to, &filler, name, 30000 + (int)i);
	}
	struct snapshot *snapshot = builder_snapshot(to.b);
	remedies_add_network(snapshot, "network:lb", arena_take(arena, &to.document));
	if (site->report != NULL)
		remedies_add_units(
			snapshot, "n1",
			arena_printf(arena, "service 192.0.2.11:%d\n%s", port, site->report));
	return judge_snapshot(snapshot);
}

/* Returns a digest of the problems, without their names and order. */
static uint64_t assert_disguised(const struct site *site, unsigned seed)
{
	struct arena *arena = arena_new();
	size_t positions[2];
	struct judged judged = judge_disguised(site, seed, positions, arena);
	const struct cluster *c = judged.cluster;
	for (size_t k = 0; k < 2 && site->backends[k].results != NULL; k++) {
		char found[4] = "";
		for (size_t i = 0; i < 3; i++)
			found[i] = "-?RA"[c->proxies[c->services[positions[k]].first_server + i]
						  .standby];
		if (!same_text(found, site->backends[k].standbys))
			fail_msg("site %td, seed %u, backend %zu: %s", site - sites, seed, k,
				 found);
	}
	for (size_t i = 0; site->expected == SEVERITY_INFO && i < c->node_count; i++)
		assert_true(c->nodes[i].servers_mark <= MARK_OK);
	const struct problem *worst = &judged.problems->items[0];
	if (same_text(site->report, "closed yes\n"))
		assert_mentions(worst->text, "nothing is listening on 192.0.2.11:");
	if (worst->severity != site->expected)
		fail_msg("site %td, seed %u: %s", site - sites, seed, worst->text);
	uint64_t digest = 0;
	for (size_t i = 0; i < judged.problems->count; i++) {
		const struct problem *p = &judged.problems->items[i];
		const char *cause =
			p->cause == PROBLEM_NO_CAUSE ? "" : judged.problems->items[p->cause].code;
		digest += hash_text(hash_text(p->severity, p->code), cause);
	}
	judged_done(&judged);
	arena_free(arena);
	return digest;
}

static void names_ports_and_order_change_no_observed_result(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(sites); i++) {
		const uint64_t first = assert_disguised(&sites[i], 1);
		for (unsigned seed = 2; seed <= 24; seed++) {
			if (assert_disguised(&sites[i], seed) != first)
				fail_msg("site %zu: seeds 1 and %u have different problems", i,
					 seed);
		}
	}
}

static void a_file_that_is_not_loaded_makes_nothing_critical(void **state)
{
	struct building to = { .arena = arena_new(), .b = builder_new() };
	builder_haproxy(to.b, "lb");
	bytes_append_string(&to.document, "host\tlb\tunknown\trunning\t\t\n"
					  "edit\thaproxy\t/etc/haproxy/haproxy.cfg\t1\t0\t\t\t\n");
	add_backend(&to, &(struct backend){ PRIMARY, .results = "UUU" }, "orders", 7000);
	struct snapshot *snapshot = builder_snapshot(to.b);
	remedies_add_network(snapshot, "network:lb", arena_take(to.arena, &to.document));
	struct judged judged = judge_snapshot(snapshot);
	assert_judged(&judged, PROBLEM_TWO_WRITERS, SEVERITY_WARNING, "probably");
	judged_done(&judged);
	arena_free(to.arena);
}

static void a_port_or_name_is_only_an_inference(void **state)
{
	struct building to = { .arena = arena_new(), .b = builder_new() };
	builder_haproxy(to.b, "lb");
	add_backend(&to, &(struct backend){ .results = "U33" }, "postgres", 5433);
	add_backend(&to, &(struct backend){ .results = "U33" }, "be_mysql", 3316);
	add_backend(&to, &(struct backend){ .results = "Umm" }, "postgres2", 5432);
	add_backend(&to, &(struct backend){ .results = "UUU" }, "feedback", 11211);
	add_backend(&to, &(struct backend){ .results = "Utt" }, "cache", 6379);
	struct cluster *c = builder_join(to.b, NULL, 0);
	assert_int_equal(c->services[0].profile_basis, BASIS_INFERRED);
	assert_int_equal(c->proxies[1].standby, STANDBY_ASSUMED);
	assert_true(c->services[1].is_database);
	assert_int_equal(c->services[1].standbys, 0);
	assert_string_equal(c->services[2].profile->name, "Redis");
	assert_int_equal(c->services[2].profile_basis, BASIS_OBSERVED);
	assert_null(c->services[3].profile);
	assert_int_equal(c->services[4].standbys, 2);
	cluster_free(c);
	arena_free(to.arena);
}

static struct building begin_site(void)
{
	struct building to = { .arena = arena_new(), .b = builder_new() };
	builder_haproxy(to.b, "lb");
	bytes_append_string(&to.document, "host\tlb\tunknown\trunning\t\t\n");
	return to;
}

static struct snapshot *end_site(struct building *to)
{
	struct snapshot *snapshot = builder_snapshot(to->b);
	remedies_add_network(snapshot, "network:lb", arena_take(to->arena, &to->document));
	return snapshot;
}

static void only_an_optional_backend_can_be_unused(void **state)
{
	static const struct {
		struct backend backend;
		const char *route;
		bool is_idle;
		bool is_unused;
	} rows[] = {
		{ { HEALTH, .results = "ccc" }, "none", false, true },
		{ { HEALTH, .results = "ccc" }, "conditional", true, true },
		{ { HEALTH, .results = "ccc" }, "conditional", false, false },
		{ { HEALTH, .results = "ccc" }, "default", true, false },
		{ { REPLICA, .results = "33c" }, "default", true, true },
		{ { REPLICA, .results = "333" }, "default", false, false },
		{ { PRIMARY, .results = "333" }, "conditional", true, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct building to = begin_site();
		add_backend(&to, &rows[i].backend, "x", 7000);
		bytes_printf(&to.document, "route\t%s\n", rows[i].route);
		struct snapshot *snapshot = end_site(&to);
		remedies_add_network(snapshot, "usage", rows[i].is_idle ? "idle-backend\tx\n" : "");
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(judged.problems->items[0].id, strcmp(rows[i].route, "none") == 0
								       ? PROBLEM_BACKEND_UNUSED
								       : PROBLEM_BACKEND_DOWN);
		assert_int_equal(judged.problems->items[0].severity,
				 rows[i].is_unused ? SEVERITY_INFO : SEVERITY_CRITICAL);
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static struct network_proxy read_first_backend(const char *frontends)
{
	struct arena *arena = arena_new();
	const char *text = arena_printf(arena, "backend a\n%s", frontends);
	size_t count;
	const struct network_proxy first =
		*listening_read(haproxy_model_of_text(text, strlen(text), arena), arena, &count);
	arena_free(arena);
	return first;
}

static void a_loopback_frontend_counts_only_without_another_route(void **state)
{
#define SIDE_DOOR "frontend side\n bind 127.0.0.1:81\n default_backend a\n"
	assert_int_equal(read_first_backend(SIDE_DOOR).route, ROUTE_DEFAULT);
	assert_int_equal(
		read_first_backend(SIDE_DOOR "frontend f\n bind :80\n use_backend a if x\n").route,
		ROUTE_CONDITIONAL);
}

static void only_its_own_rules_change_the_routing_of_a_backend(void **state)
{
	const int64_t routing = read_first_backend("frontend f\n use_backend a if x\n").routing;
	assert_int_equal(
		read_first_backend("frontend f\n use_backend a if x\n default_backend b\n").routing,
		routing);
	assert_int_not_equal(read_first_backend("frontend f\n use_backend a if y\n").routing,
			     routing);
}

static void a_backend_has_its_rule_without_the_values(void **state)
{
	static const struct {
		const char *rules, *expected;
	} rows[] = {
		{ " use_backend a if x\n use_backend a if y\n", "f if x 1 - -" },
		{ " use_backend a if { str(shop),map(/s) -m str on }\n", "f - 0 /s shop" },
		{ " acl off path,map_beg(/s,no) -m str on\n use_backend a if off\n",
		  "f if off 0 /s -" },
		{ " use_backend a if { hdr(key) -m str secret }\n", "f - 0 - -" },
		{ " use_backend %[path,map(/m)]\n", "f - 0 /m -" },
		{ " use_backend %[path,map(/m)]\n use_backend %[var(txn.b)]\n", "- - 0 - -" },
		{ " default_backend a\n", "- - 0 - -" },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *text = arena_printf(arena, "backend a\nfrontend f\n%s", rows[i].rules);
		size_t count;
		const struct network_rule rule =
			listening_read(haproxy_model_of_text(text, strlen(text), arena), arena,
				       &count)
				->rule;
		assert_string_equal(arena_printf(arena, "%s %s %d %s %s",
						 text_or(rule.frontend, "-"),
						 text_or(rule.condition, "-"), (int)rule.others,
						 text_or(rule.map, "-"), text_or(rule.key, "-")),
				    rows[i].expected);
	}
	arena_free(arena);
}

static void rules_show_how_requests_get_to_each_backend(void **state)
{
	static const char text[] =
		"backend a\nbackend b\nbackend c\n"
		"frontend f\n use_backend a if x\n use_backend b if y\n default_backend a\n"
		" use_backend be_%[path,map(/m)]\n use_backend %[path,map_beg(/n,a)] if z\n";
	struct arena *arena = arena_new();
	size_t count;
	const struct network_proxy *all = listening_read(
		haproxy_model_of_text(text, (size_t)(strstr(text, " use_backend be_") - text),
				      arena),
		arena, &count);
	assert_int_equal(all[0].route, ROUTE_DEFAULT);
	assert_int_equal(all[1].route, ROUTE_CONDITIONAL);
	assert_int_equal(all[2].route, ROUTE_NONE);
	all = listening_read(haproxy_model_of_text(text, strlen(text), arena), arena, &count);
	assert_int_equal(all[2].route, ROUTE_CONDITIONAL);
	assert_int_equal(all[3].maps.count, 1);
	assert_string_equal(all[3].maps.items[0], "/n");
	static const char votes[] =
		"backend a\nbackend b\nlisten l\n bind :1\n use-server s if { nbsrv(a) ge 2 }\n";
	all = listening_read(haproxy_model_of_text(votes, strlen(votes), arena), arena, &count);
	assert_int_equal(all[0].route, ROUTE_NONE);
	assert_int_equal(all[1].route, ROUTE_DEFAULT);
	arena_free(arena);
}

static void a_sorry_page_does_not_serve_but_a_peer_does(void **state)
{
	static const struct purpose_declaration line = { "web", PURPOSE_FALLBACK, 0, 0 };
	static const struct {
		const char *address;
		enum hap_number responses;
		bool is_declared;
		enum problem_code code;
		enum severity severity;
		const char *words;
	} rows[] = {
		{ "192.0.2.2:80", HAP_HRSP_2XX, false, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING,
		  "only a backup" },
		{ "192.0.2.2:81", HAP_HRSP_2XX, false, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL,
		  "probably a sorry page" },
		{ "192.0.2.2:81", HAP_HRSP_5XX, false, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL,
		  "the sorry page" },
		{ "192.0.2.2:80", HAP_HRSP_2XX, true, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL,
		  "the sorry page" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "web", "a", "DOWN")->texts[HAP_ADDR] = "192.0.2.1:80";
		struct hap_row *backup = builder_row(b, HAP_SERVER, "web", "b", "no check");
		backup->texts[HAP_ADDR] = rows[i].address;
		backup->numbers[HAP_BCK] = 1;
		backup->numbers[rows[i].responses] = 3;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->texts[HAP_MODE] = "http";
		struct snapshot *snapshot = builder_snapshot(b);
		snapshot->purposes = &line;
		snapshot->purpose_count = rows[i].is_declared;
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(judged.problems->verdict, rows[i].severity);
		assert_judged(&judged, rows[i].code, rows[i].severity, rows[i].words);
		judged_done(&judged);
	}
}

static void an_odd_backup_that_passes_its_check_is_no_outage(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "a", "DOWN")->texts[HAP_ADDR] = "192.0.2.1:80";
	struct hap_row *backup = builder_row(b, HAP_SERVER, "web", "b", "UP");
	backup->texts[HAP_ADDR] = "127.0.0.1:8080";
	backup->numbers[HAP_BCK] = 1;
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->texts[HAP_MODE] = "http";
	struct judged judged = judge_snapshot(builder_snapshot(b));
	assert_int_equal(judged.cluster->services[0].purpose, PURPOSE_FALLBACK);
	assert_int_equal(judged.problems->verdict, SEVERITY_WARNING);
	assert_judged(&judged, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING, "only a backup server");
	judged_done(&judged);
}

static void roles_and_sessions_on_a_standby_are_shown(void **state)
{
	struct building to = begin_site();
	add_backend(&to, &(struct backend){ PRIMARY, .results = "Uc3" }, "x", 7000)
		->numbers[HAP_SCUR] = 25;
	struct judged judged = judge_snapshot(end_site(&to));
	assert_judged(&judged, PROBLEM_TWO_WRITERS, SEVERITY_WARNING,
		      "to n2: sessions stayed open");
	assert_judged(&judged, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING, "lost 1 of 2 standbys");
	assert_int_equal(judged.cluster->application_count, 1);
	assert_string_equal(judged.cluster->applications[0].title, "Backend x");
	assert_string_equal(judged.cluster->applications[0].text, "primary n0, 1 standby, n1 down");
	judged_done(&judged);
	arena_free(to.arena);
}

static void a_uri_alone_does_not_show_patroni(void **state)
{
	static const struct {
		int port; /* of the check */
		const char *title;
	} rows[] = { { 9200, "Backend x" }, { 800, "Backend x" }, { 8008, "Patroni x" } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct building to = begin_site();
		const char *check =
			arena_printf(to.arena, "default-server port %d\noption httpchk GET /master",
				     rows[i].port);
		add_backend(&to, &(struct backend){ check, .results = "U33" }, "x", 5432);
		struct judged judged = judge_snapshot(end_site(&to));
		const struct application *application = judged.cluster->applications;
		assert_string_equal(application->title, rows[i].title);
		assert_string_equal(application->text, "primary n0, 2 standbys");
		assert_null(application->advice.first); /* its configuration file is unknown */
		judged_done(&judged);
		arena_free(to.arena);
	}
}

/* The hosts have other names than their servers. */
static void sentinel_is_started_and_a_dead_master_is_not(void **state)
{
	struct building to = begin_site();
	add_backend(&to, &(struct backend){ MASTER, .results = "cmm" }, "x", 7000);
	struct snapshot *snapshot = end_site(&to);
	for (int i = 0; i < 3; i++)
		remedies_add_network(
			snapshot, arena_printf(to.arena, "network:kv%d", i),
			arena_printf(
				to.arena,
				"host\tkv%d\tunknown\tunknown\t\t\naddress\t192.0.2.1%d\n"
				"listener\tredis-sentinel.service\t*\t26379\tstopped\t0\t0\t0\n",
				i, i));
	remedies_add_units(snapshot, "kv0",
			   "service 192.0.2.10:7000\nfound noted\n"
			   "unit redis-server.service\nstate failed failed\n");
	struct judged judged = judge_snapshot(snapshot);
	const struct remedy *steps =
		&problem_with_steps(assert_judged(&judged, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL,
						  "no primary, and Redis Sentinel is down"))
			 ->steps;
	size_t starts = 0;
	for (size_t i = 0; i < steps->count; i++) {
		assert_int_not_equal(steps->items[i].action, DO_SERVICE_RESTART);
		assert_int_not_equal(steps->items[i].allow, ALLOW_YES);
		starts += steps->items[i].action == DO_UNIT_START;
	}
	assert_int_equal(starts, 3);
	assert_judged(&judged, PROBLEM_UNIT_DOWN, SEVERITY_WARNING, "failover depends on it");
	assert_string_equal(judged.cluster->applications[0].label, "Redis Sentinel");
	judged_done(&judged);
	arena_free(to.arena);
}

static void a_replica_without_a_connection_is_no_standby(void **state)
{
	struct building to = begin_site();
	add_backend(&to, &(struct backend){ MASTER, .results = "Umm" }, "x", 7000);
	struct snapshot *snapshot = end_site(&to);
	remedies_add_network(snapshot, "network:n1",
			     "host\tn1\tunknown\tunknown\t\t\n"
			     "listener\tredis.service\t*\t7000\trunning\t0\t0\t0\nno-upstream\n");
	remedies_add_units(snapshot, "n1",
			   "service 192.0.2.11:7000\nfound listens\nunit redis.service\n");
	struct judged judged = judge_snapshot(snapshot);
	assert_judged(&judged, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING, "not replicating");
	assert_judged(&judged, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING, "1 standby, n1 down");
	judged_done(&judged);
	arena_free(to.arena);
}

static void a_host_that_nobody_hears_is_the_cause(void **state)
{
	static const struct {
		const char *results;
		enum problem_code first;
		enum severity severity;
	} rows[] = {
		{ "Udm", PROBLEM_NODE_OFFLINE, SEVERITY_WARNING },
		{ "mdm", PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL },
		{ "cdc", PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL },
		{ "Ucm", PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct building to = begin_site();
		add_backend(&to, &(struct backend){ MASTER, .results = rows[i].results }, "x",
			    7000);
		struct snapshot *snapshot = end_site(&to);
		remedies_add_units(snapshot, "n1", "");
		snapshot->services[0].status.state = FETCH_FAILED;
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(judged.problems->items[0].id, rows[i].first);
		assert_int_equal(judged.problems->items[0].severity, rows[i].severity);
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void reloads_do_not_make_a_standby_flap(void **state)
{
	struct history *history = history_new();
	struct judged judged = { 0 };
	struct arena *arena = arena_new();
	for (int poll = 0; poll < 12; poll++) {
		struct building to = { .arena = arena, .b = builder_new() };
		builder_haproxy(to.b, "lb");
		struct hap_row *row = add_backend(
			&to, &(struct backend){ .results = poll % 2 ? "Umm" : "Umi" }, "x", 7000);
		row->numbers[HAP_CHKDOWN] = row->numbers[HAP_CHKFAIL] = poll % 2;
		row->numbers[HAP_CHECK_FALL] = 3;
		judge_poll(&judged, history, builder_snapshot(to.b), poll);
	}
	assert_null(judge_first(&judged, PROBLEM_SERVER_FLAPPING));
	judged_done(&judged);
	history_free(history);
	arena_free(arena);
}

/* The severity of past refusals, if n2 went DOWN this long before they began. Clients open new
 * connections until `last_poll`. */
static enum severity judge_after_gap(int64_t down_s, int64_t last_poll)
{
	struct history *history = history_new();
	struct judged judged = { 0 };
	struct arena *arena = arena_new();
	for (int64_t poll = 0; poll < 25; poll++) {
		struct building to = { .arena = arena, .b = builder_new() };
		builder_haproxy(to.b, "lb");
		struct hap_row *row = builder_row(to.b, HAP_SERVER, "x", "n1", "UP");
		row->numbers[HAP_LASTCHG] = poll;
		row->numbers[HAP_ECON] = 0;
		row = builder_row(to.b, HAP_SERVER, "x", "n2", "DOWN");
		row->texts[HAP_CHECK_STATUS] = results['m'].status;
		row->texts[HAP_LAST_CHK] = results['m'].text;
		row->numbers[HAP_LASTCHG] = down_s + poll;
		row->numbers[HAP_CHKDOWN] = 1;
		row->numbers[HAP_CHKFAIL] = row->numbers[HAP_CHECK_FALL] = 3;
		/* One connection times out late. */
		row->numbers[HAP_ECON] = 20 * (poll < 3 ? poll : 3) + (poll == 24);
		row = builder_row(to.b, HAP_BACKEND, "x", "BACKEND", "UP");
		row->numbers[HAP_STOT] = 20 * (poll < last_poll ? poll : last_poll);
		row->numbers[HAP_ECON] = 20 * (poll < 3 ? poll : 3);
		judge_poll(&judged, history, builder_snapshot(to.b), (int)poll);
	}
	enum severity severity = SEVERITY_OK;
	for (size_t i = 0; i < judged.problems->count; i++) {
		if (judged.problems->items[i].of_clients)
			severity = severity_worse(severity, judged.problems->items[i].severity);
	}
	judged_done(&judged);
	history_free(history);
	arena_free(arena);
	return severity;
}

static void a_completed_switchover_is_no_warning(void **state)
{
	assert_int_equal(judge_after_gap(600, 25), SEVERITY_WARNING);
	assert_int_equal(judge_after_gap(0, 25), SEVERITY_INFO);
	/* A connection pool */
	assert_int_equal(judge_after_gap(600, 3), SEVERITY_WARNING);
	assert_int_equal(judge_after_gap(0, 3), SEVERITY_INFO);
}

static void refusals_by_a_replica_are_a_notice_once_it_is_back(void **state)
{
	struct history *history = history_new();
	struct judged judged = { 0 };
	struct arena *arena = arena_new();
	for (int64_t poll = 0; poll < 6; poll++) {
		struct building to = { .arena = arena, .b = builder_new() };
		const int64_t refused = 20 * (poll < 3 ? poll : 3);
		builder_haproxy(to.b, "lb");
		struct hap_row *row = builder_row(to.b, HAP_SERVER, "x", "n1", "UP");
		row->numbers[HAP_LASTCHG] = poll < 4 ? 600 + poll : poll - 4;
		row->numbers[HAP_ECON] = refused;
		row = builder_row(to.b, HAP_BACKEND, "x", "BACKEND", "UP");
		row->numbers[HAP_STOT] = 20 * poll;
		row->numbers[HAP_ECON] = refused;
		static const struct purpose_declaration replicas = { .backend = "x",
								     .purpose = PURPOSE_REPLICAS };
		struct snapshot *snapshot = builder_snapshot(to.b);
		snapshot->purposes = &replicas;
		snapshot->purpose_count = 1;
		judge_poll(&judged, history, snapshot, (int)poll);
		if (poll == 3)
			assert_judged(&judged, PROBLEM_SERVERS_REFUSE, SEVERITY_CRITICAL, NULL);
	}
	assert_judged(&judged, PROBLEM_SERVERS_REFUSE, SEVERITY_INFO, NULL);
	judged_done(&judged);
	history_free(history);
	arena_free(arena);
}

/* n2 refuses until it is demoted at poll 3. n1 is promoted at poll 5, and refuses at `refuses_at`. */
static void assert_after_failover(int refuses_at, bool is_over)
{
	struct history *history = history_new();
	struct judged judged = { 0 };
	for (int poll = 0; poll < 20; poll++) {
		struct builder *b = builder_new();
		/* The last one times out late. */
		const int64_t by_old = 20 * (poll < 3 ? poll : 3) + (poll >= 15);
		const int64_t by_new = poll >= refuses_at ? 20 : 0;
		builder_haproxy(b, "lb");
		struct hap_row *row =
			builder_row(b, HAP_SERVER, "x", "n1", poll < 5 ? "DOWN" : "UP");
		row->numbers[HAP_LASTCHG] = poll < 5 ? 600 + poll : poll - 5;
		row->numbers[HAP_ECON] = by_new;
		row = builder_row(b, HAP_SERVER, "x", "n2", poll < 3 ? "UP" : "DOWN");
		row->texts[HAP_CHECK_STATUS] = results['m'].status;
		row->texts[HAP_LAST_CHK] = results['m'].text;
		row->numbers[HAP_LASTCHG] = poll < 3 ? 600 + poll : poll - 3;
		row->numbers[HAP_CHKDOWN] = 1;
		row->numbers[HAP_CHKFAIL] = 3;
		row->numbers[HAP_ECON] = by_old;
		row = builder_row(b, HAP_BACKEND, "x", "BACKEND", "UP");
		row->numbers[HAP_STOT] = row->numbers[HAP_ECON] = by_old + by_new;
		judge_poll(&judged, history, builder_snapshot(b), poll);
		if (poll >= 6)
			assert_judged(&judged, PROBLEM_SERVERS_REFUSE,
				      is_over ? SEVERITY_INFO : SEVERITY_CRITICAL, NULL);
	}
	judged_done(&judged);
	history_free(history);
}

static void a_failover_ends_refusals_unless_the_new_primary_refuses(void **state)
{
	assert_after_failover(6, false);
	/* In an earlier term as the primary */
	assert_after_failover(0, true);
}

static struct hap_row aged_row(const char *name, char letter, int64_t age_s)
{
	struct hap_row row = { .name = name, .type = HAP_SERVER };
	row.state = letter == 'U' || letter == 'i' ? HAP_STATE_UP : HAP_STATE_DOWN;
	row.texts[HAP_CHECK_STATUS] = results[(size_t)letter].status;
	row.numbers[HAP_CHECK_CODE] = results[(size_t)letter].code;
	row.numbers[HAP_LASTCHG] = age_s;
	row.numbers[HAP_CHKDOWN] = 1;
	return row;
}

static void a_switchover_is_one_event(void **state)
{
	static const struct {
		const char *before; /* of a and b */
		const char *now;
		int64_t b_s; /* the age of b's state before; a's is 600s */
		const char *text;
	} changes[] = {
		{ "U3", "33", 600, NULL },
		{ "33", "U3", 7, "switchover from b, no primary for 7s" },
		{ "3c", "Uc", 7, "switchover from b, no primary for 7s" },
		{ "3U", "U3", 600, "switchover from b, no primary for less than 1s" },
		{ "UU", "3U", 4, "switchover from a, two primaries for 4s" },
		{ "3U", "UU", 600, "a and b" },
		{ "cU", "UU", 600, "a and b" },
		{ "UU", "U3", 4, "a is the only primary again" },
		{ "33", "U3", 900, NULL },
		{ "U3", "ii", 600, NULL },
		{ "ii", "U3", 2, NULL },
		{ "33", "Ui", 900, NULL },
	};
	const struct cluster_service s = { .purpose = PURPOSE_PRIMARY,
					   .purpose_basis = BASIS_OBSERVED };
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(changes); i++) {
		struct hap_row now[3] = { [2] = { .type = HAP_BACKEND, .state = HAP_STATE_UP } };
		const struct haproxy table = { .rows = now, .row_count = 3 };
		struct role_tally tally = { 0 };
		for (size_t k = 0; k < 2; k++) {
			const struct hap_row before =
				aged_row(k == 0 ? "a" : "b", changes[i].before[k],
					 k == 0 ? 600 : changes[i].b_s);
			const char letter = changes[i].now[k];
			now[k] = letter == changes[i].before[k] ? before
								: aged_row(before.name, letter, 0);
			now[k].numbers[HAP_CHKDOWN] = strchr(changes[i].now, 'i') == NULL;
			role_change_tally(&tally, &s, &before, &now[k], 0);
		}
		const struct role_change change = role_change_conclude(&tally, &table, arena);
		assert_int_equal(change.row != NULL, changes[i].text != NULL);
		assert_mentions(change.text, changes[i].text);
	}
	arena_free(arena);
}

static void maintenance_on_a_standby_is_no_switchover(void **state)
{
	/* a comes up after 60s. b's state is 20s old. */
	static const struct {
		enum hap_state state;
		int64_t failed_checks, outage_s;
		bool is_switchover;
	} rows[] = {
		{ HAP_STATE_DOWN, 3, 20, true },   { HAP_STATE_MAINT, 0, 20, true },
		{ HAP_STATE_MAINT, 3, 60, false }, { HAP_STATE_DOWN, 3, 60, false }, /* drained */
		{ HAP_STATE_DOWN, 1, 20, false }, /* made ready, and so UP for one check */
	};
	const struct cluster_service s = { .purpose = PURPOSE_PRIMARY,
					   .purpose_basis = BASIS_OBSERVED };
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct hap_row b = aged_row("b", '3', 20);
		struct hap_row down = { .type = HAP_BACKEND, .state = HAP_STATE_DOWN };
		b.state = rows[i].state;
		b.numbers[HAP_CHECK_FALL] = 3;
		b.numbers[HAP_CHKFAIL] = rows[i].failed_checks;
		down.numbers[HAP_LASTCHG] = rows[i].outage_s;
		const struct hap_row before[] = { aged_row("a", '3', 60), b, down };
		const struct hap_row now[] = { aged_row("a", 'U', 0),
					       b,
					       { .type = HAP_BACKEND, .state = HAP_STATE_UP } };
		const struct haproxy table = { .rows = now, .row_count = ARRAY_SIZE(now) };
		struct role_tally tally = { 0 };
		for (size_t k = 0; k < ARRAY_SIZE(now); k++)
			role_change_tally(&tally, &s, &before[k], &now[k], 0);
		const struct role_change change = role_change_conclude(&tally, &table, arena);
		assert_int_equal(change.row != NULL, rows[i].is_switchover);
		if (rows[i].is_switchover)
			assert_mentions(change.text,
					"for 20s according to health checks; clients may");
	}
	arena_free(arena);
}

static void an_inferred_purpose_proves_no_second_primary(void **state)
{
	const struct cluster_service s = { .purpose = PURPOSE_PRIMARY,
					   .purpose_basis = BASIS_INFERRED,
					   .standbys = 1 };
	const struct hap_row before = aged_row("a", 'U', 600);
	const struct hap_row now[] = { aged_row("a", '3', 0),
				       aged_row("b", 'U', 4),
				       { .type = HAP_BACKEND, .state = HAP_STATE_UP } };
	const struct haproxy table = { .rows = now, .row_count = ARRAY_SIZE(now) };
	struct arena *arena = arena_new();
	struct role_tally tally = { 0 };
	role_change_tally(&tally, &s, &before, &now[0], 0);
	const struct role_change change = role_change_conclude(&tally, &table, arena);
	assert_mentions(change.text, "both in rotation for 4s");
	arena_free(arena);
}

static void an_overlap_between_two_polls_is_no_gap(void **state)
{
	const struct cluster_service s = { .purpose = PURPOSE_PRIMARY,
					   .purpose_basis = BASIS_OBSERVED };
	const struct hap_row before[] = { aged_row("a", 'U', 600), aged_row("b", '3', 600) };
	const struct hap_row now[] = { aged_row("a", '3', 1),
				       aged_row("b", 'U', 4),
				       { .type = HAP_BACKEND, .state = HAP_STATE_UP } };
	const struct haproxy table = { .rows = now, .row_count = ARRAY_SIZE(now) };
	struct arena *arena = arena_new();
	struct role_tally tally = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(before); i++)
		role_change_tally(&tally, &s, &before[i], &now[i], 5);
	const struct role_change change = role_change_conclude(&tally, &table, arena);
	assert_mentions(change.text, "from a, both in rotation for 3s");
	arena_free(arena);
}

static void patronis_log_is_no_reason_for_a_dead_postgresql(void **state)
{
	static const char *const api[] = { "0.0.0.0:8008" };
	struct node_service unit = { .unit = "patroni.service",
				     .active = "active",
				     .found = SERVICE_GUESSED,
				     .shares = { api, 1 },
				     .log_reason = "ERROR: get_postgresql_status" };
	struct arena *arena = arena_new();
	assert_null(triage_unit(&unit, "a", 0, arena).log_line);
	unit.active = "failed";
	assert_non_null(triage_unit(&unit, "a", 0, arena).log_line);
	arena_free(arena);
}

static void names_match_without_their_affixes(void **state)
{
	assert_true(profile_names_rate_unit("bk_redis", "redis-server.service") > 0);
	assert_true(profile_names_rate_unit("nova_osapi", "tripleo_nova_api.service") > 0);
	assert_int_equal(profile_names_rate_unit("bk_redis", "redis-sentinel.service"), 0);
	assert_int_equal(profile_names_rate_unit("", ""), 0);
	assert_false(profile_names_has_node("web/node12", "node1"));
}

/* A row that is out of order would hide itself or others from the binary search. */
static void every_agent_is_found_by_its_type(void **state)
{
	const struct profile_agent *row;
	size_t count = 0;
	for (; (row = profile_agents_at(count)) != NULL; count++)
		assert_ptr_equal(profile_agents_find(row->type), row);
	assert_true(count > 0);
	assert_false(profile_agents_has("IPaddr3", ~0U));
	assert_false(profile_agents_has(NULL, ~0U));
}

static void a_stock_agent_is_known_by_its_provider(void **state)
{
	assert_string_equal(profile_agents_find_stock("ocf:suse:SAPHana")->type, "SAPHana");
	assert_string_equal(profile_agents_find_stock("ocf:heartbeat:redis")->type, "redis");
	assert_string_equal(profile_agents_find_ocf("ocf:site:redis")->type, "redis");
	assert_int_equal(profile_agents_find_stock("ocf:site:redis")->flags, 0);
	assert_int_equal(profile_agents_find_stock("ocf:heartbeat:drbd")->flags, 0);
	assert_int_equal(profile_agents_find_stock("ocf:")->flags, 0);
	assert_int_equal(profile_agents_find_ocf("systemd:redis")->flags, 0);
}

static void agents_and_units_are_recognized_by_their_whole_name(void **state)
{
	assert_string_equal(profile_of_agent("ocf::heartbeat:pgsqlms")->name, "PostgreSQL");
	assert_string_equal(profile_of_agent("systemd:postgresql@15-main")->name, "PostgreSQL");
	assert_string_equal(profile_of_unit("postgresql-16.service")->name, "PostgreSQL");
	assert_string_equal(profile_of_unit("apache2.service")->name, "Apache");
	assert_null(profile_of_unit("apache-kafka.service"));
	assert_null(profile_of_unit("12.service"));
	assert_null(profile_of_agent("ocf:"));
}

static void an_ok_says_whether_the_standbys_were_checked(void **state)
{
	for (int has_replicas = 0; has_replicas < 2; has_replicas++) {
		struct building to = begin_site();
		struct bytes summary = { 0 };
		add_backend(&to, &(struct backend){ PRIMARY, .results = "U33" }, "x", 7000);
		if (has_replicas)
			add_backend(&to, &(struct backend){ REPLICA, .results = "3UU" }, "y", 7000);
		struct judged judged = judge_snapshot(end_site(&to));
		const char *unchecked = counted_unchecked(judged.cluster, NULL, to.arena);
		assert_int_equal(strstr(unchecked, "standbys") == NULL, has_replicas);
		counted_cluster(&summary, judged.cluster, false);
		assert_mentions(arena_take(to.arena, &summary),
				has_replicas ? "3 in another role"
					     : "2 presumably in another role");
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void two_primaries_are_found_by_an_http_check(void **state)
{
	static const struct {
		struct backend backend;
		enum severity severity;
	} rows[] = {
		{ { PRIMARY, .results = "UU3" }, SEVERITY_CRITICAL },
		{ { PRIMARY, .results = "UUU" }, SEVERITY_WARNING },
		{ { PRIMARY, .results = "UUc" }, SEVERITY_WARNING },
		{ { ACTIVE, .results = "UPc" }, SEVERITY_WARNING },
		{ { "http-check expect string ACTIVE", .results = "UUx" }, SEVERITY_WARNING },
		{ { "option httpchk GET /api/leader", .results = "UU4" }, SEVERITY_WARNING },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct building to = begin_site();
		to.mode = "http";
		add_backend(&to, &rows[i].backend, "x", 7000);
		struct judged judged = judge_snapshot(end_site(&to));
		assert_judged(&judged, PROBLEM_TWO_WRITERS, rows[i].severity, "n1");
		assert_int_equal(judged.problems->items[0].id, PROBLEM_TWO_WRITERS);
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void two_servers_that_were_always_active_are_a_pool(void **state)
{
	struct building to = begin_site();
	add_backend(&to, &(struct backend){ ACTIVE, .results = "UUc" }, "x", 7000);
	struct judged judged = judge_snapshot(end_site(&to));
	assert_int_equal(judged.cluster->services[0].purpose, PURPOSE_POOL);
	judged_done(&judged);
	arena_free(to.arena);
}

static void equally_long_responses_well_within_the_timeout_are_long_polls(void **state)
{
	static const struct {
		int64_t longest_ms, aborts;
		int timeout_ms;
		enum severity severity;
	} rows[] = {
		{ 8200, 0, 50000, SEVERITY_INFO },
		{ 20000, 0, 50000, SEVERITY_WARNING },
		{ 8200, 0, 10000, SEVERITY_WARNING },
		{ 8200, 30, 50000, SEVERITY_WARNING },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct building to = begin_site();
		builder_row(to.b, HAP_SERVER, "chat", "a", "UP");
		struct hap_row *backend = builder_row(to.b, HAP_BACKEND, "chat", "BACKEND", "UP");
		int64_t *numbers = backend->numbers;
		backend->counts =
			arena_array(to.arena, HAP_ALL_COUNT - HAP_NUMBER_COUNT, sizeof(int64_t));
		numbers[HAP_STOT] = 100;
		numbers[HAP_SCUR] = 5;
		numbers[HAP_RTIME] = 8000;
		backend->counts[HAP_RTIME_MAX - HAP_NUMBER_COUNT] = rows[i].longest_ms;
		numbers[HAP_CLI_ABRT] = rows[i].aborts;
		bytes_printf(&to.document, "proxy\tchat\t\t\t0\t-1\nresponse-timeout\t%d\n",
			     rows[i].timeout_ms);
		struct judged judged = judge_snapshot(end_site(&to));
		assert_judged(&judged, PROBLEM_ANSWERS_SLOW, rows[i].severity,
			      "responses are taking");
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void a_check_comes_from_the_defaults_that_a_backend_names(void **state)
{
	static const char text[] = "defaults web\n " HEALTH "\ndefaults db\n " PRIMARY
				   "\nbackend a from web\nbackend b\n";
	struct arena *arena = arena_new();
	size_t count;
	const struct network_proxy *all =
		listening_read(haproxy_model_of_text(text, strlen(text), arena), arena, &count);
	assert_string_equal(all[0].check_uri, "/health");
	assert_string_equal(all[1].check_uri, "/primary");
	arena_free(arena);
}

static void a_detour_serves_only_with_a_server_of_the_backend(void **state)
{
	for (int is_same = 0; is_same < 2; is_same++) {
		struct building to = begin_site();
		add_backend(&to, &(struct backend){ REPLICA, .results = "3cc" }, "readers", 7000);
		bytes_append_string(&to.document, "detour\tany\n");
		add_backend(&to, &(struct backend){ HEALTH, .results = "Ucc" }, "any",
			    is_same ? 7000 : 80);
		struct judged judged = judge_snapshot(end_site(&to));
		const enum severity expected = is_same ? SEVERITY_WARNING : SEVERITY_CRITICAL;
		assert_int_equal(judged.problems->verdict, expected);
		assert_judged(&judged, PROBLEM_BACKEND_DOWN, expected,
			      is_same ? "any is serving" : "readers");

		const struct world_cluster wc = { .cluster = judged.cluster,
						  .problems = judged.problems };
		assert_int_equal(service_mark(&wc, judged.cluster->services),
				 mark_of_severity(expected));
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void a_detour_hides_no_outage_elsewhere_on_the_path(void **state)
{
	struct building to = begin_site();
	builder_row(to.b, HAP_FRONTEND, "readers", "FRONTEND", "STOP")->state = HAP_STATE_STOPPED;
	add_backend(&to, &(struct backend){ REPLICA, .results = "3cc" }, "readers", 7000);
	bytes_append_string(&to.document, "detour\tany\n");
	add_backend(&to, &(struct backend){ HEALTH, .results = "Ucc" }, "any", 7000);
	struct judged judged = judge_snapshot(end_site(&to));
	const struct world_cluster wc = { .cluster = judged.cluster, .problems = judged.problems };
	assert_int_not_equal(judged.cluster->services->detour_server, 0);
	assert_int_equal(service_mark(&wc, judged.cluster->services), MARK_CRITICAL);
	judged_done(&judged);
	arena_free(to.arena);
}

static void a_detour_excuses_an_unknown_check_only_in_a_declared_pool(void **state)
{
	static const struct purpose_declaration pool = { .backend = "x", .purpose = PURPOSE_POOL };
	for (size_t is_declared = 0; is_declared < 2; is_declared++) {
		struct building to = begin_site();
		add_backend(&to, &(struct backend){ "option httpchk GET /rw", .results = "c33" },
			    "x", 7000);
		bytes_append_string(&to.document, "detour\tany\n");
		add_backend(&to, &(struct backend){ HEALTH, .results = "cUU" }, "any", 7000);
		struct snapshot *snapshot = end_site(&to);
		snapshot->purposes = &pool;
		snapshot->purpose_count = is_declared;
		struct judged judged = judge_snapshot(snapshot);
		assert_judged(&judged, PROBLEM_BACKEND_DOWN,
			      is_declared ? SEVERITY_WARNING : SEVERITY_CRITICAL, NULL);
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void a_detour_is_a_rule_that_depends_only_on_nbsrv(void **state)
{
	static const char *const rows[][2] = {
		{ "default_backend a\nuse_backend b if { nbsrv(a) eq 0 }", "b" },
		{ "default_backend a\nacl ok nbsrv(a) gt 0\nuse_backend b if !ok", "b" },
		{ "default_backend b\nacl few nbsrv(a) lt 2\nuse_backend a unless few", "b" },
		{ "default_backend a\nuse_backend b if { nbsrv(a) ge 1 }", NULL },
		{ "default_backend a\nuse_backend b if { nbsrv(a) eq 0 } LOCALHOST", NULL },
		{ "default_backend a\nuse_backend b if { nbsrv(c) eq 0 }", NULL },
		{ "default_backend a\nuse_backend b if { nbsrv(a) eq 0 }\n"
		  "frontend g\ndefault_backend a",
		  NULL },
	};
	struct arena *arena = arena_new();
	size_t count;
	unsigned seed = 1;
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		char *text = arena_printf(arena, "backend a\nfrontend f\n%s", rows[i][0]);
		const size_t len = strlen(text);
		const char *detour =
			listening_read(haproxy_model_of_text(text, len, arena), arena, &count)
				->detour;
		assert_string_equal(text_or(detour, ""), text_or(rows[i][1], ""));
		/* Whatever the damage, a detour is a name from the file. */
		for (int round = 0; round < 200; round++) {
			char *damaged = arena_strdup(arena, text);
			const size_t at = len - 1 - (size_t)rand_r(&seed) % strlen(rows[i][0]);
			damaged[at] = " !(){}\n0"[rand_r(&seed) % 8];
			detour = listening_read(haproxy_model_of_text(damaged, len, arena), arena,
						&count)
					 ->detour;
			assert_non_null(strstr(damaged, text_or(detour, "")));
		}
	}
	arena_free(arena);
}

static void a_host_with_a_working_instance_is_not_blamed(void **state)
{
	struct building to = begin_site();
	for (int i = 0; i < 3; i++)
		builder_row(to.b, HAP_SERVER, "web", arena_printf(to.arena, "w%d", i),
			    i == 0 ? "UP" : "DOWN")
			->texts[HAP_ADDR] = arena_printf(to.arena, "192.0.2.9:800%d", i);
	builder_row(to.b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct judged judged = judge_snapshot(end_site(&to));
	assert_int_not_equal(judged.cluster->proxies[1].node, CLUSTER_NONE);
	assert_int_equal(judged.problems->items[0].id, PROBLEM_BACKEND_DEGRADED);
	judged_done(&judged);
	arena_free(to.arena);
}

static void a_host_that_was_never_up_may_be_retired(void **state)
{
	for (int was_up = 0; was_up < 2; was_up++) {
		struct building to = begin_site();
		add_backend(&to, &(struct backend){ HEALTH, .results = "UUd" }, "api", 6443)
			->numbers[HAP_CHKFAIL] = was_up ? 3 : 1;
		struct judged judged = judge_snapshot(end_site(&to));
		struct problem worst = judged.problems->items[0];
		worst.steps.count = 0;
		assert_remedy(judged.cluster, worst, was_up ? "!fix-file" : "fix-file");
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void a_replica_is_named_after_its_bundle_and_engine(void **state)
{
	assert_int_equal(profile_names_bundle_len("redis-bundle-podman-10"),
			 strlen("redis-bundle"));
	assert_int_equal(profile_names_bundle_len("db-rkt-0"), strlen("db"));
	static const char *const others[] = {
		"", "-0", "podman-0", "-docker-0", "db-docker-", "db-docker-1a", "db-dockerd-1"
	};
	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		assert_int_equal(profile_names_bundle_len(others[i]), 0);
}

/* Expects both texts in the steps for a backend without a primary, given the reports of n1. */
static void assert_steps(struct backend backend, const char *listeners, const char *units,
			 const char *status, const char *promotion)
{
	struct building to = begin_site();
	add_backend(&to, &backend, "x", 7000);
	struct snapshot *snapshot = end_site(&to);
	remedies_add_network(snapshot, "network:n1",
			     arena_printf(to.arena,
					  "host\tn1\tunknown\tunknown\t\t\naddress\t192.0.2.11\n%s",
					  listeners));
	remedies_add_units(snapshot, "n1",
			   arena_printf(to.arena, "service 192.0.2.11:7000\n%s", units));
	struct judged judged = judge_snapshot(snapshot);
	const struct problem *down =
		assert_judged(&judged, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL, "no primary");
	const struct remedy *steps = &problem_with_steps(down)->steps;
	const char *all = "";
	for (size_t i = 0; i < steps->count; i++)
		all = arena_printf(to.arena, "%s%s\n", all,
				   text_or(steps->items[i].command, steps->items[i].text));
	if ((status != NULL && strstr(all, status) == NULL) || strstr(all, promotion) == NULL)
		fail_msg("%s", all);
	assert_int_equal(judged.cluster->applications[0].advice.first != NULL, status != NULL);
	judged_done(&judged);
	arena_free(to.arena);
}

static void patronictl_gets_the_file_of_this_cluster(void **state)
{
#define UNIT "unit patroni@b.service\nconfig /etc/patroni/b 1.yml\n"
	const struct backend backend = { "default-server port 8008\n" PRIMARY, .results = "333" };
	assert_steps(backend, "", "found listens\n" UNIT, "/etc/patroni/b 1.yml",
		     "ssh n1 \"patronictl -c '/etc/patroni/b 1.yml' resume\"");
	assert_steps(backend, "", "found listens\ncontainer db\nengine podman\n" UNIT,
		     "/etc/patroni/b 1.yml' list",
		     "podman exec -i db patronictl -c '/etc/patroni/b 1.yml' failover");
	assert_steps(backend, "", "found guessed\n" UNIT, NULL, "(with patronictl: resume");
	assert_steps(backend, "", "found listens\nsaid FATAL: the store is over its quota\n" UNIT,
		     "yml' list",
		     "fix the error logged by patroni@b on n1\nssh n1 \"patronictl -c "
		     "'/etc/patroni/b 1.yml' list");
	/* The search for the cause precedes the promotion. */
	assert_steps(backend, "", "found guessed\n" UNIT, NULL,
		     "log and quorum\npromote a standby");
}

static void redis_cli_gets_the_address_and_port(void **state)
{
#define SENTINEL(port) "listener\tredis-sentinel@" port ".service\t*\t" port "\trunning\t0\t0\t0\n"
	const struct backend backend = { MASTER, .results = "mmm" };
	assert_steps(backend, SENTINEL("5000"), "", "-p 7000 info replication",
		     "\nssh n1 redis-cli -h 192.0.2.11 -p 5000 sentinel masters\n");
	assert_steps(
		backend,
		SENTINEL("5000") "group\tother\t192.0.2.11\t7001\ngroup\tshop\t192.0.2.12\t7000\n",
		"", "-p 7000 info replication",
		"\nssh n1 redis-cli -h 192.0.2.11 -p 5000 sentinel failover shop\n");
	assert_steps(backend, SENTINEL("5000") SENTINEL("5001"), "", "redis-cli -h 192.0.2.1",
		     "(with a failover by Sentinel");
}

static void one_server_is_enough_for_an_idle_backend(void **state)
{
	for (int is_idle = 0; is_idle <= 1; is_idle++) {
		struct building to = begin_site();
		add_backend(&to, &(struct backend){ HEALTH, .results = "Ucc" }, "x", 7000);
		bytes_append_string(&to.document, "route\tconditional\n");
		struct snapshot *snapshot = end_site(&to);
		remedies_add_network(snapshot, "usage", is_idle ? "idle-backend\tx\n" : "");
		struct judged judged = judge_snapshot(snapshot);
		assert_no_problem(&judged, "backend-down");
		assert_int_equal(judged.problems->items[0].severity,
				 is_idle ? SEVERITY_INFO : SEVERITY_WARNING);
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void a_quiet_backend_is_a_warning_unless_it_is_a_default_route(void **state)
{
	for (int is_default = 0; is_default <= 1; is_default++) {
		const enum severity wanted = is_default ? SEVERITY_CRITICAL : SEVERITY_WARNING;
		struct building to = begin_site();
		add_backend(&to, &(struct backend){ HEALTH, .results = "ccc" }, "x", 7000);
		bytes_append_string(&to.document, is_default ? "" : "route\tconditional\n");
		struct snapshot *snapshot = end_site(&to);
		remedies_add_network(snapshot, "usage", "quiet-backend\tx\n");
		struct judged judged = judge_snapshot(snapshot);
		const struct path *path = judged.problems->path;
		assert_int_equal(judged_find(&judged, "backend-down", "x")->severity, wanted);
		assert_int_equal(judged.problems->verdict, wanted);
		assert_int_equal(path_hop(path, path_service(path, "x"))->mark,
				 mark_of_severity(wanted));
		assert_int_equal(path_hop(path, path_backend(path, 0))->mark,
				 mark_of_severity(wanted));
		judged_done(&judged);
		arena_free(to.arena);
	}
}

static void an_acme_backend_gets_nothing_but_challenges(void **state)
{
#define CHALLENGE "path_beg /.well-known/acme-challenge/"
#define WITH_ACL  "frontend f\n acl le " CHALLENGE "\n use_backend a "
	static const struct {
		const char *text;
		bool is_acme;
	} rows[] = {
		{ WITH_ACL "if le\n", true },
		{ WITH_ACL "if !tls le || { " CHALLENGE " }\n", true },
		{ WITH_ACL "if { path -i -m beg /.well-known/acme-challenge }\n", true },
		{ WITH_ACL "unless le\n", false },
		{ WITH_ACL "if ! le\n", false },
		{ WITH_ACL "if !{ " CHALLENGE " }\n", false },
		{ WITH_ACL "if shop or le\n", false },
		{ WITH_ACL "if { hdr(host) le }\n", false },
		{ WITH_ACL "if { " CHALLENGE " /shop }\n", false },
		{ WITH_ACL "if {\n", false },
		{ WITH_ACL "if le\n acl le path /shop\n", false },
		{ WITH_ACL "if le\n use_backend a if shop\n", false },
		{ WITH_ACL "if le\n use_backend %[path,map(/m)]\n", false },
		{ WITH_ACL "if le\n" SIDE_DOOR, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_int_equal(read_first_backend(rows[i].text).is_acme, rows[i].is_acme);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_acme_backend_gets_nothing_but_challenges),
		cmocka_unit_test(a_quiet_backend_is_a_warning_unless_it_is_a_default_route),
		cmocka_unit_test(a_replica_is_named_after_its_bundle_and_engine),
		cmocka_unit_test(names_ports_and_order_change_no_observed_result),
		cmocka_unit_test(a_file_that_is_not_loaded_makes_nothing_critical),
		cmocka_unit_test(a_port_or_name_is_only_an_inference),
		cmocka_unit_test(only_an_optional_backend_can_be_unused),
		cmocka_unit_test(a_loopback_frontend_counts_only_without_another_route),
		cmocka_unit_test(only_its_own_rules_change_the_routing_of_a_backend),
		cmocka_unit_test(a_backend_has_its_rule_without_the_values),
		cmocka_unit_test(rules_show_how_requests_get_to_each_backend),
		cmocka_unit_test(a_sorry_page_does_not_serve_but_a_peer_does),
		cmocka_unit_test(an_odd_backup_that_passes_its_check_is_no_outage),
		cmocka_unit_test(roles_and_sessions_on_a_standby_are_shown),
		cmocka_unit_test(sentinel_is_started_and_a_dead_master_is_not),
		cmocka_unit_test(a_replica_without_a_connection_is_no_standby),
		cmocka_unit_test(a_host_that_nobody_hears_is_the_cause),
		cmocka_unit_test(reloads_do_not_make_a_standby_flap),
		cmocka_unit_test(a_completed_switchover_is_no_warning),
		cmocka_unit_test(refusals_by_a_replica_are_a_notice_once_it_is_back),
		cmocka_unit_test(a_failover_ends_refusals_unless_the_new_primary_refuses),
		cmocka_unit_test(a_detour_excuses_an_unknown_check_only_in_a_declared_pool),
		cmocka_unit_test(a_uri_alone_does_not_show_patroni),
		cmocka_unit_test(a_switchover_is_one_event),
		cmocka_unit_test(maintenance_on_a_standby_is_no_switchover),
		cmocka_unit_test(an_inferred_purpose_proves_no_second_primary),
		cmocka_unit_test(an_overlap_between_two_polls_is_no_gap),
		cmocka_unit_test(patronis_log_is_no_reason_for_a_dead_postgresql),
		cmocka_unit_test(names_match_without_their_affixes),
		cmocka_unit_test(every_agent_is_found_by_its_type),
		cmocka_unit_test(a_stock_agent_is_known_by_its_provider),
		cmocka_unit_test(agents_and_units_are_recognized_by_their_whole_name),
		cmocka_unit_test(an_ok_says_whether_the_standbys_were_checked),
		cmocka_unit_test(two_primaries_are_found_by_an_http_check),
		cmocka_unit_test(two_servers_that_were_always_active_are_a_pool),
		cmocka_unit_test(equally_long_responses_well_within_the_timeout_are_long_polls),
		cmocka_unit_test(a_check_comes_from_the_defaults_that_a_backend_names),
		cmocka_unit_test(a_detour_hides_no_outage_elsewhere_on_the_path),
		cmocka_unit_test(a_detour_serves_only_with_a_server_of_the_backend),
		cmocka_unit_test(a_detour_is_a_rule_that_depends_only_on_nbsrv),
		cmocka_unit_test(a_host_with_a_working_instance_is_not_blamed),
		cmocka_unit_test(a_host_that_was_never_up_may_be_retired),
		cmocka_unit_test(patronictl_gets_the_file_of_this_cluster),
		cmocka_unit_test(redis_cli_gets_the_address_and_port),
		cmocka_unit_test(one_server_is_enough_for_an_idle_backend),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
