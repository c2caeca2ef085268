/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which log lines a problem shows, and which only `L` does. */

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "diagnosis/causes/mentions.h"
#include "diagnosis/causes/relevance.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/wording/observations.h"
#include "model/excerpt.h"
#include "model/live_incident.h"
#include "model/network/facts.h"
#include "model/reason.h"
#include "model/traits/trait_documents.h"
#include "model/units/services.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/site.h"
#include "support/test.h"

#define AGO(s)    (BUILDER_NOW_MS - (s)*INT64_C(1000))
#define DOWN_S    70
#define SHOP_DOWN "Server shop/s2 is DOWN, reason: Layer4 connection problem"
#define WIKI_DOWN "backend 'wiki' has no server available!"

static const struct entity shop = { ENTITY_BACKEND, "shop", NULL, "shop" };

/* shop has lost s2, and wiki is up. */
static struct builder *make_site(void)
{
	struct builder *b = builder_members("n1", "n2", "n3", NULL);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "lb", NULL);
	site_resource(b, group, "vip", "ocf:heartbeat:IPaddr2", "n1");
	site_resource(b, group, "proxy", "systemd:haproxy", "n1");
	site_resource(b, NULL, "db", "ocf:heartbeat:mysql", "n1");
	site_resource(b, NULL, "ipmi", "stonith:fence_ipmilan", "n1");
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "shop", "s1", "UP");
	builder_row(b, HAP_SERVER, "shop", "s2", "DOWN")->numbers[HAP_LASTCHG] = DOWN_S;
	builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	site_backend(b, "wiki", "10.0.0.1:80", NULL);
	return b;
}

static const char *log_line(const char *text, int age_s, int score)
{
	return arena_printf(remedies_arena(),
			    "log\t%s\thaproxy.service\t%" PRId64 "\t1\t%d\t%d\tn1\t0\n", text,
			    AGO(age_s), score, score);
}

/* With these lines of a document of differences. */
static struct judged judge_logged(struct builder *b, const char *code, const char *subject,
				  const char *lines)
{
	struct snapshot *snapshot = builder_snapshot(b);
	struct arena *arena = arena_new();
	struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
	struct section *section = section_new(SECTION_NETWORK, arena);
	struct bytes text = { 0 };
	bytes_printf(&text, "holter-network\t1\ndifferences\t1\nproblem\t%s\t%s\n%send\n", code,
		     subject, lines);
	facts->differences = trait_documents_read_differences(&text, arena);
	section->data.network = facts;
	snapshot_add_network(snapshot, DIFFERENCES_SOURCE, NULL, section);
	section_unref(section);
	bytes_done(&text);
	return judge_snapshot(snapshot);
}

static void another_services_old_fault_does_not_lead_the_card(UNUSED void **state)
{
	struct arena *arena = remedies_arena();
	const char *lines =
		arena_printf(arena, "%s%s%s", log_line(WIKI_DOWN, 510, 170),
			     log_line("Current worker (2346) exited with code 143", 560, 160),
			     log_line(SHOP_DOWN, DOWN_S, 125));
	struct judged judged = judge_logged(make_site(), "backend-degraded", "shop", lines);
	const struct problem *p = judged_find(&judged, "backend-degraded", "shop");
	const struct observations best = observations_best(p, BUILDER_NOW_MS, arena);
	assert_int_equal(best.count, 1);
	assert_mentions(best.items[0].text, SHOP_DOWN);
	assert_null(strstr(observations_append(NULL, p, BUILDER_NOW_MS, arena), "wiki"));
	const struct observations all = observations_all(p, BUILDER_NOW_MS, arena);
	assert_int_equal(all.count, 3);
	assert_mentions(all.items[1].text, WIKI_DOWN);
	judged_done(&judged);
}

static void a_leftover_constraint_has_no_log(UNUSED void **state)
{
	struct builder *b = make_site();
	builder_ban(b, "cli-ban-lb-on-n2", "lb", "n2");
	struct judged judged = judge_logged(b, "leftover-constraint", "cli-ban-lb-on-n2",
					    log_line("cannot bind socket", 1, 170));
	const struct problem *p = judged_find(&judged, "leftover-constraint", "cli-ban-lb-on-n2");
	assert_false(causes_wants_differences(p));
	assert_int_equal(p->quotes.count, 0);
	judged_done(&judged);
}

static void a_node_that_was_stopped_may_still_fail_to_start(UNUSED void **state)
{
	const struct problem p = { .id = PROBLEM_NODE_OFFLINE, .facts = GRADE_PLANNED };
	assert_true(relevance_has_daemon_fault(&p));
}

static void a_line_must_not_name_another_subject(UNUSED void **state)
{
#define PCMK "/var/log/pacemaker/pacemaker.log"
	const struct entity s2 = { ENTITY_SERVER, "shop/s2", NULL, "shop" };
	const struct entity proxy = { .kind = ENTITY_RESOURCE, .name = "proxy" };
	const struct entity n2 = { .kind = ENTITY_NODE, .name = "n2" };
	const struct {
		struct entity about;
		struct mention line;
		bool is_of_other;
	} rows[] = {
		{ shop, { "haproxy", "n1", SHOP_DOWN }, false },
		{ shop, { "haproxy", "n1", "Connect() failed for backend shop: no ports" }, false },
		{ shop, { "haproxy", "n1", WIKI_DOWN }, true },
		{ shop, { "haproxy", "n1", "Server shop/s1 is DOWN" }, true },
		{ shop, { "haproxy", "n1", "Server shop-old/s2 is DOWN" }, true },
		{ shop, { "haproxy", "n1", "Server wiki/shop is DOWN" }, true },
		{ shop, { "haproxy", "n1", "Former worker (7) exited with code 143" }, true },
		{ shop, { "shop.service", "n1", "cannot reach backend wiki on n3" }, false },
		{ s2, { "haproxy", "n1", SHOP_DOWN }, false },
		{ s2, { "haproxy", "n1", "Server shop/s1 is DOWN" }, true },
		{ proxy, { "haproxy", "n1", "parsing: backend 'wiki': unknown keyword" }, false },
		{ proxy, { "haproxy", "n1", WIKI_DOWN }, true },
		{ proxy, { "haproxy", "n1", SHOP_DOWN }, true },
		{ proxy, { PCMK, "n1", "Result of start operation for vip on n1: error" }, false },
		{ proxy, { PCMK, "n1", "Result of start operation for db on n1: error" }, true },
		{ proxy, { PCMK, "n1", "db_start_0[812] error output" }, true },
		{ proxy, { PCMK, "n1", "ERROR: the db does not answer" }, false },
		{ n2, { PCMK, "n1", "Node n2 state is now lost" }, false },
		{ n2, { PCMK, "n1", "Node n3 state is now lost" }, true },
		{ n2, { PCMK, "n2", "Node n3 state is now lost" }, false },
		{ n2, { PCMK, "n1", "Unexpected result for stop of db on n2" }, false },
		{ n2, { PCMK, "n1", "Unexpected result for stop of db on n1" }, true },
		{ n2, { PCMK, "n1", "Result of start operation for ipmi on n1: error" }, false },
	};
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct problem p = { .about = rows[i].about };
		if (mentions_is_of_other(cluster, &p, &rows[i].line, remedies_arena()) !=
		    rows[i].is_of_other)
			fail_msg("%s: %s", p.about.name, rows[i].line.text);
	}
	const struct node_service unit = { .unit = "haproxy.service" };
	const struct problem chained = { .about = shop,
					 .reason = &(struct reason){ .unit = &unit } };
	const struct mention own = { unit.unit, "n2", "cannot bind socket" };
	assert_false(mentions_is_of_other(cluster, &chained, &own, remedies_arena()));
	cluster_free(cluster);
}

static struct causes make_causes(const struct cluster *cluster)
{
	return (struct causes){ .cluster = cluster,
				.now_ms = BUILDER_NOW_MS,
				.arena = remedies_arena(),
				.scratch = remedies_arena() };
}

static void what_precedes_the_fault_and_its_best_line_is_left_out(UNUSED void **state)
{
	static const struct {
		int since_s; /* 0: unknown */
		int best_s, second_s;
		bool is_shown;
	} rows[] = {
		{ 5, 6, 9, true },     { 5, 6, 30, false }, { 5, 50, 55, true },
		{ 5, 50, 2, true },    { 40, 2, 45, true }, { 0, 600, 605, true },
		{ 0, 20, 600, false },
	};
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	const struct causes causes = make_causes(cluster);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct problem p = { .about = shop,
					   .of_clients = true,
					   .since_ms =
						   rows[i].since_s ? AGO(rows[i].since_s) : -1 };
		const struct quote quotes[] = {
			{ "no workers", "a.log", AGO(rows[i].best_s), .score = 150 },
			{ "no file", "a.log", AGO(rows[i].second_s), .score = 140 },
		};
		const struct quotes sorted =
			relevance_sort_quotes(&causes, &p, (struct quotes){ quotes, 2 });
		assert_int_equal(sorted.items[0].score, 150);
		assert_int_equal(sorted.items[1].score, rows[i].is_shown ? 140 : 0);
	}
	cluster_free(cluster);
}

static void a_plain_line_counts_only_with_the_fault(UNUSED void **state)
{
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	const struct causes causes = make_causes(cluster);
	const struct problem p = { .about = shop, .since_ms = AGO(5) };
	struct quote quote = { "resuming normal operations", "a.log", AGO(25), .score = 107 };
	const struct quotes one = { &quote, 1 };
	assert_int_equal(relevance_sort_quotes(&causes, &p, one).items->score, 0);
	quote.first_ms = AGO(8);
	assert_int_equal(relevance_sort_quotes(&causes, &p, one).items->score, 107);
	cluster_free(cluster);
}

static void a_first_look_dates_a_fault_by_its_health_checks(UNUSED void **state)
{
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	struct problem p = { .about = shop, .since_ms = -1 };
	assert_int_equal(relevance_onset_ms(cluster, &p, BUILDER_NOW_MS), AGO(DOWN_S));
	p.about.proxy = "wiki";
	assert_int_equal(relevance_onset_ms(cluster, &p, BUILDER_NOW_MS), 0);
	cluster_free(cluster);
}

static void only_its_own_recovery_shows_when_a_service_worked(UNUSED void **state)
{
	struct service_cost cost = { .service = "shop" };
	struct live_incident it = { .cause.about = { ENTITY_RESOURCE, "db", NULL, NULL },
				    .ended_ms = AGO(40) };
	const struct live_incidents all = { .items = &it, .count = 1 };
	const struct problem p = { .about = shop };
	assert_int_equal(relevance_worked_ms(&all, &p, AGO(5)), 0);
	it.costs = &cost;
	it.cost_count = 1;
	assert_int_equal(relevance_worked_ms(&all, &p, AGO(5)), AGO(40));
	/* The next fault may have begun while the recovery was being confirmed. */
	assert_int_equal(relevance_worked_ms(&all, &p, AGO(38)), AGO(48));
	assert_int_equal(relevance_worked_ms(&all, &p, AGO(60)), 0);
	assert_int_equal(relevance_worked_ms(&all, &p, 0), 0);
}

static void an_ordinary_start_or_stop_is_no_evidence(UNUSED void **state)
{
	static const struct excerpt_line lines[] = {
		{ AGO(1), "Stopped web.service." },
		{ AGO(1), "web.service: Deactivated successfully." },
		{ AGO(1), "Starting the pool failed" },
		{ AGO(1), "web.service: Consumed 1.378s CPU time." },
	};
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	const struct causes causes = make_causes(cluster);
	struct excerpt excerpt = { "n1", "web.service", .lines = lines, .count = 4 };
	const struct problem p = { .about = shop, .excerpts = &excerpt, .excerpt_count = 1 };
	relevance_sort_excerpt(&causes, &p, &(struct remedy_step){ 0 }, &excerpt);
	const struct observations best = observations_best(&p, BUILDER_NOW_MS, causes.arena);
	assert_int_equal(best.count, 1);
	assert_mentions(best.items[0].text, "the pool");
	assert_int_equal(observations_all(&p, BUILDER_NOW_MS, causes.arena).count, 4);
	cluster_free(cluster);
}

static void a_line_without_a_cause_is_no_evidence(UNUSED void **state)
{
	static const struct {
		const char *text;
		enum problem_code id;
		bool is_shown;
	} rows[] = {
		{ "Proxy www stopped (cumulated conns: FE: 9, BE: 0).", PROBLEM_NO_BACKEND, false },
		{ "Proxy www stopped (cumulated conns: FE: 9, BE: 0).", PROBLEM_FRONTEND_CLOSED,
		  true },
		{ "Former worker (807) exited with code 0 (Exit)", PROBLEM_NO_BACKEND, false },
		{ "Former worker (807) exited with code 139", PROBLEM_NO_BACKEND, true },
		{ "New worker (3693) forked", PROBLEM_NO_BACKEND, false },
		{ "Loading success.", PROBLEM_NO_BACKEND, false },
		{ "Loading failure!", PROBLEM_NO_BACKEND, true },
		{ "AH00094: Command line: '/usr/sbin/apache2'", PROBLEM_RESOURCE_FAILED, false },
		{ "AH00491: caught SIGTERM, shutting down", PROBLEM_RESOURCE_FAILED, true },
		{ "AH00491: caught SIGTERM, shutting down", PROBLEM_TRANSITION_RUNNING, false },
		{ "Failed to receive the leave message. failed: 2", PROBLEM_NODE_UNCLEAN, false },
		{ "Corosync main process was not scheduled for 9000 ms", PROBLEM_NODE_UNCLEAN,
		  true },
	};
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	const struct causes causes = make_causes(cluster);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct problem p = { .id = rows[i].id };
		const struct quote quote = { rows[i].text, "haproxy.service", AGO(1),
					     .score = 150 };
		const struct quotes sorted =
			relevance_sort_quotes(&causes, &p, (struct quotes){ &quote, 1 });
		if ((sorted.items[0].score > 0) != rows[i].is_shown)
			fail_msg("row %zu: %s", i, rows[i].text);
	}
	cluster_free(cluster);
}

static void systemds_verdict_is_shown_only_without_a_better_line(UNUSED void **state)
{
	static const struct quote quotes[] = {
		{ "cannot raise the limit", "a.service", AGO(1), .score = 150 },
		{ "a.service: Failed with result 'signal'.", "a.service", AGO(1), .score = 127 },
	};
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	const struct causes causes = make_causes(cluster);
	const struct problem p = { .about = shop };
	const struct quotes both = { quotes, 2 };
	const struct quotes alone = { &quotes[1], 1 };
	assert_int_equal(relevance_sort_quotes(&causes, &p, both).items[1].score, 0);
	assert_int_equal(relevance_sort_quotes(&causes, &p, alone).items[0].score, 127);
	cluster_free(cluster);
}

static size_t count_requests(const struct causes *causes, size_t cause)
{
	static const struct excerpt_line line = { AGO(1), "shop/s1 503 ---- GET /" };
	const struct problem p = { .about = shop, .of_clients = true, .cause = cause };
	struct excerpt excerpt = { "n1", "haproxy", .lines = &line, .count = 1 };
	relevance_sort_excerpt(causes, &p, &(struct remedy_step){ .reads_requests = true },
			       &excerpt);
	return excerpt.related_count;
}

static void a_victims_requests_are_no_evidence(UNUSED void **state)
{
	struct service_cost cost = { .service = "shop" };
	struct live_incident it = { .cause.about = shop, .costs = &cost, .cost_count = 1 };
	struct live_incidents all = { .items = &it, .count = 1, .open_count = 1 };
	const struct history history = { .incidents = &all };
	struct cluster *cluster = builder_join(make_site(), NULL, 0);
	struct causes causes = make_causes(cluster);
	causes.history = &history;
	assert_int_equal(count_requests(&causes, PROBLEM_NO_CAUSE), 1);
	assert_int_equal(count_requests(&causes, 0), 0);
	it.cause.about = (struct entity){ .kind = ENTITY_RESOURCE, .name = "db" };
	assert_int_equal(count_requests(&causes, PROBLEM_NO_CAUSE), 0);
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(another_services_old_fault_does_not_lead_the_card),
		cmocka_unit_test(a_leftover_constraint_has_no_log),
		cmocka_unit_test(a_node_that_was_stopped_may_still_fail_to_start),
		cmocka_unit_test(a_line_must_not_name_another_subject),
		cmocka_unit_test(what_precedes_the_fault_and_its_best_line_is_left_out),
		cmocka_unit_test(a_plain_line_counts_only_with_the_fault),
		cmocka_unit_test(a_first_look_dates_a_fault_by_its_health_checks),
		cmocka_unit_test(only_its_own_recovery_shows_when_a_service_worked),
		cmocka_unit_test(an_ordinary_start_or_stop_is_no_evidence),
		cmocka_unit_test(a_line_without_a_cause_is_no_evidence),
		cmocka_unit_test(systemds_verdict_is_shown_only_without_a_better_line),
		cmocka_unit_test(a_victims_requests_are_no_evidence),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
