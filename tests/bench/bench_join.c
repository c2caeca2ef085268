/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Joining and judging 128 nodes, 20,000 resources and 20,000 servers, in slices: the whole within 20 ms, no
 * slice longer than 2 ms, nor one of comparing it and of noting its counters. Counted is the time on a processor,
 * since the machine may be busy with other things, and of the rounds the best. */

#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "bench/bench.h"
#include "bench/big.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/build.h"
#include "diagnosis/rules/problems.h"
#include "model/join/join.h"
#include "model/network/facts.h"

#define ROUNDS         21
#define WHOLE_MS       20
#define TURN_MS        2
#define TURN_BUDGET_US 500

/* As many hosts as holter watches. */
#define HOSTS   16
#define DAEMONS 100

static int64_t cpu_us(void)
{
	struct timespec ts;
	clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &ts);
	return (int64_t)ts.tv_sec * 1000000 + ts.tv_nsec / 1000;
}

struct measure {
	int64_t whole_us;
	int64_t turn_us; /* the longest */
};

#define WORST ((struct measure){ INT64_MAX, INT64_MAX })

static void turn_done(struct measure *m, int64_t *began)
{
	int64_t now = cpu_us();
	if (now - *began > m->turn_us)
		m->turn_us = now - *began;
	*began = now;
}

static struct measure run(struct snapshot *snapshot, size_t *problem_count)
{
	struct measure m = { 0 };
	int64_t start = cpu_us();
	int64_t turn = start;
	bool more = true;
	struct cluster_join *join = join_begin(snapshot, NULL, 0);
	while (more) {
		more = join_cluster_step(join, TURN_BUDGET_US);
		turn_done(&m, &turn);
	}
	struct cluster *cluster = join_cluster_end(join);
	struct rule_context *context = problems_begin(cluster, NULL, 0, NULL);
	for (more = true; more;) {
		more = problems_step(context, TURN_BUDGET_US);
		turn_done(&m, &turn);
	}
	struct problems *problems = problems_end(context);
	turn_done(&m, &turn);
	m.whole_us = turn - start;

	if (cluster->resource_count != BIG_RESOURCES ||
	    cluster->proxy_count < BIG_BACKENDS * BIG_SERVERS)
		die("bench_join: the cluster is not whole");
	*problem_count = problems->count;
	problems_free(problems);
	cluster_free(cluster);
	return m;
}

static struct measure compare(const struct cluster *before, const struct cluster *now)
{
	struct measure m = { 0 };
	struct event_list list = { 0 };
	int64_t start = cpu_us();
	int64_t turn = start;
	bool more = true;
	struct diff *diff = diff_begin(before, now, &list);
	while (more) {
		more = diff_step(diff, TURN_BUDGET_US);
		turn_done(&m, &turn);
	}
	diff_end(diff);
	turn_done(&m, &turn);
	m.whole_us = turn - start;
	if (list.count > 0)
		die("bench_join: events of what has not changed: %s", list.items[0].text);
	event_list_done(&list);
	return m;
}

static struct measure note(struct history *history, const struct cluster *cluster, int64_t now_ms)
{
	struct measure m = { 0 };
	int64_t start = cpu_us();
	int64_t turn = start;
	bool more = true;
	struct observation *observation = history_observe_begin(history, cluster, now_ms);
	while (more) {
		more = history_observe_step(observation, TURN_BUDGET_US);
		turn_done(&m, &turn);
	}
	history_observe_end(observation);
	turn_done(&m, &turn);
	m.whole_us = turn - start;
	return m;
}

/* The better of two. */
static struct measure better(struct measure a, struct measure b)
{
	return (struct measure){
		.whole_us = a.whole_us < b.whole_us ? a.whole_us : b.whole_us,
		.turn_us = a.turn_us < b.turn_us ? a.turn_us : b.turn_us,
	};
}

/* Comparing two readings that say the same, and noting the counters of the second. */
static void run_changes(struct snapshot *snapshot)
{
	struct snapshot *later = big_snapshot();
	struct cluster *before = join_cluster_build(snapshot, NULL, 0);
	struct cluster *now = join_cluster_build(later, NULL, 0);
	struct history *history = history_new();
	struct measure compared = WORST;
	struct measure noted = WORST;
	history_observe(history, before, 1);
	for (int i = 0; i < ROUNDS; i++) {
		compared = better(compared, compare(before, now));
		later->sources[2].status.confirmed_ms = i + 2;
		noted = better(noted, note(history, now, i + 2));
	}
	history_free(history);
	cluster_free(before);
	cluster_free(now);
	snapshot_unref(later);
	bench_limit("comparing two readings of 128x20000, the longest turn",
		    (double)compared.turn_us / 1e3, TURN_MS);
	bench_limit("noting the counters of 20,000 servers, the longest turn",
		    (double)noted.turn_us / 1e3, TURN_MS);
}

/* The time to build and solve the service path alone. */
static int64_t run_path(struct snapshot *snapshot)
{
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	int64_t best_us = INT64_MAX;
	for (int i = 0; i < ROUNDS; i++) {
		const int64_t start = cpu_us();
		path_free(path_build(cluster));
		const int64_t took_us = cpu_us() - start;
		best_us = took_us < best_us ? took_us : best_us;
	}
	cluster_free(cluster);
	return best_us;
}

/* A host on which one of the resources has the servers' port, beside other daemons. */
static void add_report(struct snapshot *snapshot, int node)
{
	struct section *section = section_new(SECTION_NETWORK, arena_new());
	struct network_facts *facts = arena_alloc(section->arena, sizeof(*facts));
	struct bytes text = { 0 };
	struct error err;
	bytes_printf(&text, "holter-network\t1\nhost\tnode%03d\t\t\t\t\naddress\t10.0.0.%d\n", node,
		     node + 1);
	for (int i = 0; i < DAEMONS; i++)
		bytes_printf(&text, "daemon\td\trunning\nresource\trsc%05d\nsocket\t*\t%d\tany\n",
			     node * DAEMONS + i, 80 + i);
	bytes_append_string(&text, "all-sockets\nend\n");
	if (!facts_read(text.data, text.len, section->arena, facts, &err))
		die("bench_join: %s", err.text);
	section->data.network = facts;
	snapshot_add_network(snapshot, arena_printf(section->arena, "network:%d", node), NULL,
			     section);
	section_unref(section);
	bytes_done(&text);
}

static int64_t run_with_reports(struct snapshot *snapshot)
{
	struct measure best = WORST;
	size_t problems;
	for (int node = 0; node < HOSTS; node++)
		add_report(snapshot, node);
	for (int i = 0; i < ROUNDS; i++)
		best = better(best, run(snapshot, &problems));
	return best.whole_us;
}

int main(void)
{
	mem_keep();
	struct snapshot *snapshot = big_snapshot();
	struct measure best = WORST;
	size_t problems = 0;
	for (int i = 0; i < ROUNDS; i++)
		best = better(best, run(snapshot, &problems));
	run_changes(snapshot);
	const int64_t path_us = run_path(snapshot);
	const int64_t linked_us = run_with_reports(snapshot);
	snapshot_unref(snapshot);
	char what[128];
	snprintf(what, sizeof(what), "join and judge 128x20000 with 20,000 servers, %zu problems",
		 problems);
	bench_limit(what, (double)best.whole_us / 1e3, WHOLE_MS);
	bench_cost("its service path", (double)path_us / 1e3);
	bench_limit("its longest turn", (double)best.turn_us / 1e3, TURN_MS);
	bench_cost("the same join with 16 hosts of 100 daemons", (double)linked_us / 1e3);
	return EXIT_SUCCESS;
}
