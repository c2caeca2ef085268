/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The application and purpose of a backend, and which of its servers are down by design. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "model/profile.h"
#include "parsers/listening.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

#define PRIMARY "option httpchk GET /primary"
#define REPLICA "option httpchk GET /replica?lag=1MB"
#define MASTER  "tcp-check expect string role:master"
#define SLAVE   "tcp-check expect string role:slave"
#define HEALTH  "option httpchk GET /health"

#define FILLERS 12

/* The results of a health check, by letter. */
static const struct result {
	const char *status;
	int64_t code;
	const char *text;
} results[] = {
	['U'] = { "L7OK", 200, NULL },
	['3'] = { "L7STS", 503, NULL },
	['4'] = { "L7STS", 404, NULL },
	['9'] = { "L7STS", 429, NULL },
	['c'] = { "L4CON", -1, "Connection refused" },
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
	{ SEVERITY_WARNING, NULL, { { HEALTH, "U33", "---" } } },
};

struct building {
	struct arena *arena;
	struct builder *b;
	struct bytes document; /* the host's report of haproxy.cfg */
};

static void add_backend(struct building *to, const struct backend *backend, const char *name,
			int port)
{
	for (int i = 0; i < 3; i++) {
		const char letter = backend->results[i];
		const struct result *result = &results[(size_t)letter];
		struct hap_row *row =
			builder_row(to->b, HAP_SERVER, name, arena_printf(to->arena, "n%d", i),
				    letter == 'U' ? "UP" : "DOWN");
		row->texts[HAP_ADDR] = arena_printf(to->arena, "192.0.2.1%d:%d", i, port);
		row->texts[HAP_MODE] = "tcp";
		row->texts[HAP_CHECK_STATUS] = result->status;
		row->texts[HAP_LAST_CHK] = result->text;
		row->numbers[HAP_CHECK_CODE] = result->code;
		row->numbers[HAP_LASTCHG] = 600;
	}
	builder_row(to->b, HAP_BACKEND, name, "BACKEND",
		    strchr(backend->results, 'U') == NULL ? "DOWN" : "UP");
	if (backend->check == NULL)
		return;
	size_t count;
	const char *text = arena_printf(to->arena, "backend %s\n  %s\n", name, backend->check);
	const struct network_proxy *conf = listening_read(text, strlen(text), to->arena, &count);
	bytes_printf(&to->document, "proxy\t%s\t\t%s\t%d\t-1\n", name,
		     conf->check_uri == NULL ? "" : conf->check_uri, (int)conf->check);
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

static void assert_disguised(const struct site *site, unsigned seed)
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
	judged_done(&judged);
	arena_free(arena);
}

static void names_ports_and_order_change_no_observed_result(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(sites); i++) {
		for (unsigned seed = 1; seed <= 24; seed++)
			assert_disguised(&sites[i], seed);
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
	struct cluster *c = builder_join(to.b, NULL, 0);
	assert_int_equal(c->services[0].profile_basis, BASIS_INFERRED);
	assert_int_equal(c->proxies[1].standby, STANDBY_ASSUMED);
	assert_true(c->services[1].is_database);
	assert_int_equal(c->services[1].standbys, 0);
	assert_string_equal(c->services[2].profile->name, "Redis");
	assert_int_equal(c->services[2].profile_basis, BASIS_OBSERVED);
	assert_null(c->services[3].profile);
	cluster_free(c);
	arena_free(to.arena);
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(names_ports_and_order_change_no_observed_result),
		cmocka_unit_test(a_file_that_is_not_loaded_makes_nothing_critical),
		cmocka_unit_test(a_port_or_name_is_only_an_inference),
		cmocka_unit_test(agents_and_units_are_recognized_by_their_whole_name),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
