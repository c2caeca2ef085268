/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A web server, its application on a UNIX socket, a pool on loopback, and a database on a VIP. */

#include <inttypes.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "diagnosis/causes/daemon_list.h"
#include "diagnosis/causes/relevance.h"
#include "diagnosis/path/needs.h"
#include "model/inventory/recall.h"
#include "model/network/chain.h"
#include "model/reason.h"
#include "model/traits/trait_documents.h"
#include "support/judge.h"
#include "support/next_steps.h"
#include "support/remedies.h"
#include "support/site.h"
#include "support/test.h"

#define LISTENS(name, at) \
	"listener " name ".service " at " running 0 0 0\ndaemon " name " running\nunit " name \
	".service none\nsocket " at " any\n"
#define FAILED(name, at) \
	"listener " name ".service " at " failed 0 0 0\n" SITE_DOWN(name ".service", "remains")

#define APP_AT     "/run/app.sock 0"
#define POOL_AT    "127.0.0.1 6432"
#define WEB        LISTENS("web", "* 80")
#define APP        LISTENS("app", APP_AT)
#define POOL       LISTENS("pool", POOL_AT)
#define WEB_CALLS  "call * 80 " APP_AT " 30000\n"
#define APP_CALLS  "call " APP_AT " " POOL_AT " 30000\n"
#define POOL_CALLS "call " POOL_AT " 10.0.0.9 5432 30000\n"
#define CALLS      WEB_CALLS APP_CALLS POOL_CALLS
#define STACK      WEB APP POOL CALLS
#define PRIMARY \
	"address 10.0.0.9\n" SITE_DAEMON("resource pg\n", \
					 "* 5432") "store PostgreSQL * 5432 checked primary\n"
#define BLOCKED "condition sessions-blocked  1 0 \n"

/* The last `down` servers fail their checks with this status code. */
static struct builder *shop_new(int down, int code, const char *primary)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	site_resource(b, NULL, "pg", "ocf:site:db", primary);
	site_resource(b, NULL, "vip", "ocf:heartbeat:IPaddr2", primary);
	site_resource(b, NULL, "fence", "stonith:fence_xvm", "n1");
	builder_cib(b, "<resources><primitive id='pg' class='ocf' provider='site' type='db'/>"
		       "<primitive id='fence' class='stonith' type='fence_xvm'/>"
		       "<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		       "<instance_attributes id='a'><nvpair id='ip' name='ip' value='10.0.0.9'/>"
		       "</instance_attributes></primitive></resources><constraints>"
		       "<rsc_colocation id='c' rsc='vip' with-rsc='pg' score='INFINITY'/>"
		       "</constraints>");
	builder_haproxy(b, "lb1")->idle_percent = 100;
	for (int i = 0; i < 2; i++) {
		const bool is_up = i < 2 - down;
		struct hap_row *row = builder_row(b, HAP_SERVER, "shop", i == 0 ? "n1" : "n2",
						  is_up ? "UP" : "DOWN");
		row->texts[HAP_ADDR] = i == 0 ? "10.0.0.1:80" : "10.0.0.2:80";
		row->texts[HAP_CHECK_STATUS] = is_up ? "L7OK" : "L7STS";
		row->numbers[HAP_CHECK_CODE] = is_up ? 200 : code;
	}
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", down < 2 ? "UP" : "DOWN");
	return b;
}

/* `said`: what the web server on n2 has logged, as a line of its report. */
static struct snapshot *observe(struct builder *b, const char *n1, const char *n2, const char *said)
{
	struct arena *arena = arena_new();
	struct snapshot *snapshot = site_snapshot(b, n1, n2, NULL);
	remedies_add_units(snapshot, "n2",
			   arena_printf(arena,
					"service 10.0.0.2:80\nfound listens\nunit web.service\n"
					"state active running\n%s",
					said));
	arena_free(arena);
	return snapshot;
}

static struct judged judge(struct builder *b, const char *n1, const char *n2, const char *said)
{
	return judge_snapshot(observe(b, n1, n2, said));
}

static const struct problem *lost_server(const struct judged *judged)
{
	return problem_with_steps(judged_find(judged, "backend-degraded", "shop"));
}

static size_t count_links(const char *n1, const char *n2)
{
	struct cluster *cluster = site_join(shop_new(0, 0, "n1"), n1, n2, NULL);
	struct chain chain;
	chain_follow_address(network_of(cluster), "n2", "10.0.0.2:80", &chain);
	cluster_free(cluster);
	return chain.count;
}

static void a_chain_has_only_what_a_request_can_reach(void **state)
{
	assert_int_equal(count_links(STACK PRIMARY, STACK), 3);
	/* Another host's loopback, a scraper, a database's peers, and a loop. */
	assert_int_equal(count_links(STACK PRIMARY, WEB_CALLS APP_CALLS), 2);
	assert_int_equal(count_links(PRIMARY, STACK "call * 9127 " POOL_AT " 30000\n"), 3);
	assert_int_equal(count_links(PRIMARY "call * 5432 10.0.0.7 5432 30000\n", STACK), 3);
	assert_int_equal(count_links(PRIMARY, STACK "call " POOL_AT " 127.0.0.1 80 30000\n"), 4);
	assert_int_equal(count_links("address 10.0.0.9\ncall * 5432 10.0.0.7 5432 30000\n", STACK),
			 4);
}

static void a_dead_inner_unit_is_the_cause_and_its_start_the_step(void **state)
{
	struct judged judged = judge(shop_new(1, 502, "n1"), STACK PRIMARY,
				     WEB FAILED("app", APP_AT) POOL CALLS, "");
	assert_cause(&judged, lost_server(&judged), "unit-down", "app@n2");
	assert_steps(lost_server(&judged), "do unit-start n2 app.service (stops)");
	judged_done(&judged);

	judged = judge(shop_new(1, 500, "n1"), STACK PRIMARY, WEB APP FAILED("pool", POOL_AT) CALLS,
		       "");
	assert_cause(&judged, lost_server(&judged), "unit-down", "pool@n2");
	assert_steps(lost_server(&judged), "do unit-start n2 pool.service (stops)");
	judged_done(&judged);

	judged = judge(shop_new(1, 500, "n1"), WEB PRIMARY,
		       WEB APP FAILED("pool", POOL_AT) WEB_CALLS POOL_CALLS, "");
	assert_no_problem(&judged, "unit-down");
	judged_done(&judged);
}

static void a_failing_database_takes_the_service_as_its_effect(void **state)
{
	struct judged judged = judge(shop_new(1, 504, "n1"), STACK PRIMARY BLOCKED, STACK, "");
	assert_cause(&judged, lost_server(&judged), "database-impaired", "pg@n1");
	judged_done(&judged);
	judged = judge(shop_new(2, 504, "n1"), STACK PRIMARY BLOCKED, STACK, "");
	assert_cause(&judged, judged_find(&judged, "backend-down", "shop"), "database-impaired",
		     "pg@n1");
	judged_done(&judged);

	judged = judge(shop_new(1, 504, "n1"), WEB PRIMARY BLOCKED, WEB POOL POOL_CALLS, "");
	assert_int_equal(lost_server(&judged)->cause, PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

static void a_stopped_database_explains_a_failure_but_predicts_none(void **state)
{
	struct judged judged = judge(shop_new(2, 500, NULL), STACK, STACK, "");
	const struct path *path = judged.problems->path;
	assert_int_equal(path_failed_need(path, path_service(path, "shop")),
			 path_service(path, "vip"));
	assert_int_not_equal(judged_find(&judged, "backend-down", "shop")->cause, PROBLEM_NO_CAUSE);
	judged_done(&judged);

	judged = judge(shop_new(0, 0, NULL), STACK, STACK, "");
	path = judged.problems->path;
	assert_int_equal(path_hop(path, path_service(path, "shop"))->state, HOP_OK);
	judged_done(&judged);
}

static size_t count_restarts(const struct problem *p)
{
	size_t count = 0;
	for (size_t i = 0; i < p->steps.count; i++)
		count += p->steps.items[i].action == DO_SERVICE_RESTART;
	return count;
}

static void a_gateway_is_not_restarted(void **state)
{
	struct judged judged = judge(shop_new(1, 504, "n1"), STACK PRIMARY, STACK, "");
	assert_int_equal(count_restarts(lost_server(&judged)), 0);
	assert_string_equal(lost_server(&judged)->steps.items[0].text, "read the log of app on n2");
	judged_done(&judged);

	const char *by_tcp = WEB POOL "call * 80 " POOL_AT " 30000\n" POOL_CALLS;
	judged = judge(shop_new(1, 503, "n1"), PRIMARY, by_tcp, "");
	assert_int_equal(count_restarts(lost_server(&judged)), 0);
	assert_string_equal(lost_server(&judged)->steps.items[0].text,
			    "read the log of pool on n2");
	judged_done(&judged);

	judged = judge(shop_new(1, 503, "n1"), PRIMARY,
		       WEB LISTENS("apache2", POOL_AT) "call * 80 " POOL_AT " 30000\n", "");
	assert_int_equal(count_restarts(lost_server(&judged)), 0);
	judged_done(&judged);
	judged = judge(shop_new(1, 503, "n1"), PRIMARY,
		       WEB LISTENS("memcached", POOL_AT) "call * 80 " POOL_AT " 30000\n", "");
	assert_int_equal(count_restarts(lost_server(&judged)), 1);
	judged_done(&judged);

	/* It has an error of its own, or calls nothing. */
	judged = judge(shop_new(1, 503, "n1"), PRIMARY, by_tcp, "said ERROR: worker is stuck\n");
	assert_int_equal(count_restarts(lost_server(&judged)), 1);
	judged_done(&judged);
	judged = judge(shop_new(1, 503, "n1"), PRIMARY, WEB POOL POOL_CALLS, "");
	assert_int_equal(count_restarts(lost_server(&judged)), 1);
	judged_done(&judged);
}

static const char *logged(const char *unit, const char *host, int age_s, int count, int score)
{
	return arena_printf(remedies_arena(),
			    "log\tit broke\t%s.service\t%" PRId64 "\t%d\t%d\t%d\t%s\t0\n", unit,
			    BUILDER_NOW_MS - age_s * INT64_C(1000), count, score, score, host);
}

#define STORE "address 10.0.0.9\n" LISTENS("store", "* 5432")
#define RESET "said ERROR: connection reset by peer\n"

/* `lines`: the quotes in a document of differences. */
static void assert_blamed(int down, const char *said, const char *lines, const char *name,
			  const char *first_step)
{
	const char *code = down == 2 ? "backend-down" : "backend-degraded";
	struct snapshot *snapshot = observe(shop_new(down, 502, "n1"), WEB STORE, STACK, said);
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	struct section *section = section_new(SECTION_NETWORK, arena);
	struct bytes text = { 0 };
	bytes_printf(&text, "holter-network\t1\ndifferences\t1\nproblem\t%s\tshop\n%send\n", code,
		     lines);
	facts->differences = trait_documents_read_differences(&text, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, DIFFERENCES_SOURCE, NULL, section);
	section_unref(section);
	bytes_done(&text);
	struct judged judged = judge_snapshot(snapshot);
	const struct problem *p = problem_with_steps(judged_find(&judged, code, "shop"));
	assert_string_equal(p->reason->name, name);
	if (first_step != NULL) {
		assert_string_equal(p->steps.items[0].text, first_step);
		assert_int_equal(count_restarts(p), 0);
	}
	judged_done(&judged);
}

static const char *after_app(const char *line)
{
	return arena_printf(remedies_arena(), "%s%s", logged("app", "n2", 2, 9, 165), line);
}

static void the_deepest_new_error_is_the_reason(void **state)
{
	const char *app = "fix the error logged by app on n2";
	assert_blamed(1, RESET, after_app(""), "app", app);
	assert_blamed(1, "", after_app(logged("pool", "n2", 2, 9, 150)), "pool",
		      "fix the error logged by pool on n2");
	assert_blamed(2, RESET, after_app(logged("store", "n1", 2, 9, 130)), "store",
		      "fix the error logged by store on n1");

	/* An old error, a stray one, a warning, one off the chain, and one of a shared daemon. */
	assert_blamed(1, RESET, after_app(logged("pool", "n2", 90, 9, 150)), "app", app);
	assert_blamed(1, RESET, after_app(logged("pool", "n2", 2, 1, 150)), "app", app);
	assert_blamed(1, RESET, after_app(logged("pool", "n2", 2, 9, 125)), "app", app);
	assert_blamed(1, RESET, after_app(logged("pool", "n1", 2, 9, 150)), "app", app);
	assert_blamed(1, RESET, after_app(logged("store", "n1", 2, 9, 130)), "app", app);
	/* The server alone has errors, or has a fault of its own. */
	assert_blamed(1, RESET, logged("web", "n2", 2, 9, 165), "web", NULL);
	assert_blamed(1, "said ERROR: accept: Too many open files\n", after_app(""), "web", NULL);
}

static void errors_from_well_before_a_fault_are_not_searched(void **state)
{
	struct problem p = { .since_ms = BUILDER_NOW_MS };
	assert_int_equal(relevance_errors_from_ms(NULL, &p), BUILDER_NOW_MS - 30000);
	p.since_ms = 0;
	assert_int_equal(relevance_errors_from_ms(NULL, &p), 0);
}

static void a_relayed_refusal_is_about_the_last_connection(void **state)
{
	struct judged judged =
		judge(shop_new(1, 500, "n1"), STACK PRIMARY, STACK,
		      "said ERROR: cannot execute INSERT in a read-only transaction\n");
	assert_string_equal(lost_server(&judged)->steps.items[0].text,
			    "check that pool on n2 is connected to a writable database at "
			    "10.0.0.9:5432");
	judged_done(&judged);
}

static void inner_daemons_are_examined_with_their_server(void **state)
{
	struct arena *arena = arena_new();
	struct judged judged = judge(shop_new(1, 504, "n1"), STACK PRIMARY, STACK, "");
	const struct daemon_list list =
		daemon_list_find(judged.cluster, judged.problems, BUILDER_NOW_MS, arena);
	struct bytes text = { 0 };
	VEC_FOREACH (const struct daemon_list_member, m, &list.members) {
		if (m->problems != 0 || (m->neighbors != 0 && m->port == 5432))
			bytes_printf(&text, "%s@%s%s ", m->key, m->host, m->problems ? "!" : "");
	}
	assert_string_equal(arena_take(arena, &text),
			    "pg@n1 app.service@n2! pool.service@n2! web.service@n2! ");
	judged_done(&judged);
	arena_free(arena);
}

static void paths_are_recalled_in_arguments_that_older_hosts_skip(void **state)
{
	struct arena *arena = arena_new();
	struct inventory known = { .count = 0 };
	struct bytes text = { 0 };
	site_learn(&known, site_join(shop_new(0, 0, "n1"), PRIMARY, STACK, NULL), 0, arena);
	inventory_recall_host(&known, "n2", &text);
	assert_mentions(text.data, "\nunix-listener=app.service,/run/app.sock");
	assert_mentions(text.data, "\nunix-call=*:80,/run/app.sock,30000");
	assert_mentions(text.data, "\nunix-call=/run/app.sock,127.0.0.1:6432,30000");
	assert_mentions(text.data, "\ncall=127.0.0.1:6432,10.0.0.9:5432,30000");
	bytes_done(&text);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_chain_has_only_what_a_request_can_reach),
		cmocka_unit_test(a_dead_inner_unit_is_the_cause_and_its_start_the_step),
		cmocka_unit_test(a_failing_database_takes_the_service_as_its_effect),
		cmocka_unit_test(a_stopped_database_explains_a_failure_but_predicts_none),
		cmocka_unit_test(a_gateway_is_not_restarted),
		cmocka_unit_test(the_deepest_new_error_is_the_reason),
		cmocka_unit_test(errors_from_well_before_a_fault_are_not_searched),
		cmocka_unit_test(a_relayed_refusal_is_about_the_last_connection),
		cmocka_unit_test(inner_daemons_are_examined_with_their_server),
		cmocka_unit_test(paths_are_recalled_in_arguments_that_older_hosts_skip),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
