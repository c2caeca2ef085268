/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Servers and nodes that work only intermittently, or lag. */

#include <stdlib.h>

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/unstable.h"
#include "model/join/join.h"
#include "model/reason.h"
#include "support/plane.h"
#include "support/remedies.h"
#include "support/test.h"

#define BACKENDS 2
#define NODES    3
#define POLL_MS  1800

struct counters {
	int64_t begun;
	int64_t answered;
	int64_t retried;
	int64_t failed_checks;
	int64_t downs;
	int64_t check_ms;
	int64_t mean_ms;
	int64_t connect_ms;
	const char *check;
	bool is_down;
};

struct site {
	struct counters of[BACKENDS][NODES];
	struct history *history;
	int64_t now_ms;
	struct judged judged;
	const char *report; /* of node3, or NULL */
};

static void site_add_server(struct builder *b, const char *backend, size_t node,
			    const struct counters *c)
{
	static const char *const addresses[NODES] = { "192.0.2.1:80", "192.0.2.2:80",
						      "192.0.2.3:80" };
	struct hap_row *row =
		builder_row(b, HAP_SERVER, backend, plane_names[node], c->is_down ? "DOWN" : "UP");
	int64_t *numbers = row->numbers;
	row->texts[HAP_ADDR] = addresses[node];
	row->texts[HAP_CHECK_STATUS] = c->check;
	numbers[HAP_CTIME] = c->connect_ms;
	numbers[HAP_STOT] = c->begun;
	numbers[HAP_SCUR] = c->begun - c->answered;
	numbers[HAP_HRSP_2XX] = c->answered;
	numbers[HAP_HRSP_5XX] = numbers[HAP_LASTSESS] = 0;
	numbers[HAP_WRETR] = c->retried;
	numbers[HAP_CHKFAIL] = c->failed_checks;
	numbers[HAP_CHKDOWN] = c->downs;
	numbers[HAP_CHECK_DURATION] = c->check_ms;
	numbers[HAP_RTIME] = c->mean_ms;
}

/* Each server gets and answers so many requests, and the site is read and judged. */
static void site_poll(struct site *s, int64_t requests)
{
	static const char *const backends[BACKENDS] = { "web", "api" };
	struct builder *b = builder_members("node1", "node2", "node3", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_UNKNOWN;
	builder_haproxy(b, "lb");
	for (size_t i = 0; i < BACKENDS; i++) {
		for (size_t n = 0; n < NODES; n++) {
			s->of[i][n].begun += requests;
			s->of[i][n].answered += requests;
			site_add_server(b, backends[i], n, &s->of[i][n]);
		}
		struct hap_row *row = builder_row(b, HAP_BACKEND, backends[i], "BACKEND", "UP");
		row->numbers[HAP_HRSP_5XX] = 0;
		row->numbers[HAP_STOT] = s->of[i][0].begun * NODES;
	}
	s->now_ms += POLL_MS;
	struct snapshot *snapshot = builder_snapshot(b);
	if (s->report != NULL)
		remedies_add_units(snapshot, "node3", s->report);
	for (size_t i = 0; i < snapshot->source_count; i++)
		snapshot->sources[i].status.confirmed_ms = s->now_ms;
	if (s->judged.cluster != NULL)
		judged_done(&s->judged);
	s->judged.cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	history_observe(s->history, s->judged.cluster, s->now_ms);
	s->judged.problems = problems_judge(s->judged.cluster, s->history, s->now_ms, NULL);
	history_note(s->history, s->judged.problems, s->now_ms);
	assert_well_formed(s->judged.problems);
}

static void site_begin(struct site *s)
{
	*s = (struct site){ .history = history_new(), .now_ms = BUILDER_NOW_MS };
	site_poll(s, 100);
	site_poll(s, 3);
}

static void site_done(struct site *s)
{
	judged_done(&s->judged);
	history_free(s->history);
}

static void assert_steady(const struct site *s)
{
	assert_no_problem(&s->judged, "server-outlier");
	assert_no_problem(&s->judged, "node-unstable");
}

static void a_server_that_alone_needs_retries_is_reported_until_they_end(void **state)
{
	struct site s;
	site_begin(&s);
	for (int i = 0; i < 3; i++) {
		assert_steady(&s);
		assert_int_equal(unstable_is_undecided(s.history, s.judged.cluster, 2), i > 0);
		s.of[0][2].retried++;
		site_poll(&s, 3);
	}
	assert_no_cause(judged_find(&s.judged, "server-outlier", "web/node3"));
	assert_no_problem(&s.judged, "node-unstable");
	for (int i = 0; i < 6; i++)
		site_poll(&s, 3);
	assert_steady(&s);
	site_done(&s);
}

static void a_node_whose_servers_all_have_intermittent_failures_is_their_cause(void **state)
{
	struct site s;
	site_begin(&s);
	for (int i = 0; i < 3; i++) {
		s.of[0][2].failed_checks++;
		s.of[1][2].check_ms = 1100 + i;
		site_poll(&s, 3);
	}
	assert_cause(&s.judged, judged_find(&s.judged, "server-outlier", "web/node3"),
		     "node-unstable", "node3");
	site_done(&s);
}

static void site_restart_node(struct site *s)
{
	for (size_t i = 0; i < BACKENDS; i++) {
		s->of[i][2].retried += 3;
		s->of[i][2].failed_checks++;
	}
	site_poll(s, 1);
	for (size_t i = 0; i < BACKENDS; i++) {
		s->of[i][2].failed_checks++;
		s->of[i][2].downs++;
		s->of[i][2].is_down = true;
	}
	site_poll(s, 0);
	for (size_t i = 0; i < BACKENDS; i++)
		s->of[i][2].is_down = false;
	site_poll(s, 3);
}

static void one_restart_is_no_instability_but_two_are(void **state)
{
	struct site s;
	site_begin(&s);
	site_restart_node(&s);
	assert_steady(&s);
	site_restart_node(&s);
	assert_no_cause(judged_find(&s.judged, "node-unstable", "node3"));
	site_done(&s);
}

/* From one request per poll to thousands, with as many retries on each server. */
static void evenly_spread_retries_are_no_alarm(void **state)
{
	static const int64_t loads[] = { 0, 1, 30, 5000 };
	for (unsigned seed = 0; seed < ARRAY_SIZE(loads); seed++) {
		struct site s;
		unsigned random = seed;
		site_begin(&s);
		for (int poll = 0; poll < 200; poll++) {
			for (size_t n = 0; n < NODES; n++) {
				for (int64_t i = 0; i < loads[seed]; i++)
					s.of[0][n].retried += rand_r(&random) % 200 == 0;
			}
			site_poll(&s, loads[seed]);
			assert_steady(&s);
		}
		site_done(&s);
	}
}

/* A server leaves three requests unanswered, and at the next poll has so many waiting. Its peers respond in this time. */
static bool is_lag_reported(int64_t waiting, int64_t peers_ms)
{
	struct site s;
	site_begin(&s);
	s.of[0][0].mean_ms = s.of[0][2].mean_ms = peers_ms;
	s.of[0][1].answered -= 3;
	site_poll(&s, 3);
	assert_steady(&s);
	s.of[0][1].answered -= waiting - 3;
	site_poll(&s, 3);
	const bool is_reported =
		judged_index(&s.judged, "server-outlier", "web/node2") != PROBLEM_NO_CAUSE;
	site_done(&s);
	return is_reported;
}

static void a_slow_server_shows_by_its_backlog(void **state)
{
	assert_true(is_lag_reported(5, 2));
	assert_false(is_lag_reported(0, 2)); /* it was a pause */
	assert_false(is_lag_reported(6, 2)); /* it may still be one */
	assert_false(is_lag_reported(5, 900)); /* some requests take long on any server */
}

static bool asks_for(const struct problem *p, enum remedy_task task)
{
	for (size_t i = 0; i < p->steps.count; i++) {
		if (p->steps.items[i].task == task)
			return true;
	}
	return false;
}

static void only_late_connections_point_to_the_link(void **state)
{
	static const struct {
		const char *check;
		int64_t rise_ms;
		enum reason_kind kind;
	} rows[] = {
		{ "L4TOUT", 0, REASON_BAD_LINK }, { "L7TOUT", 9, REASON_BAD_LINK },
		{ "L7TOUT", 0, REASON_STALLED },  { "L4CON", 9, REASON_UNKNOWN },
		{ "L7STS", 0, REASON_UNKNOWN },   { "L7TOUT", 2, REASON_STALLED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct site s;
		site_begin(&s);
		/* A server that rejects two checks in a row is going down, not unstable. */
		const int failing = strcmp(rows[i].check, "L7STS") == 0 ? 1 : 2;
		for (int poll = 0; poll < 3; poll++) {
			for (size_t k = 0; k < BACKENDS; k++) {
				s.of[k][2].failed_checks++;
				s.of[k][2].connect_ms += rows[i].rise_ms;
				s.of[k][2].check = poll < failing ? rows[i].check : "L7OK";
			}
			site_poll(&s, 3);
		}
		const struct problem *p = judged_find(&s.judged, "node-unstable", "node3");
		assert_int_equal(p->reason->kind, rows[i].kind);
		assert_int_equal(asks_for(p, MANUAL_REPAIR_LINK), rows[i].kind == REASON_BAD_LINK);
		assert_false(asks_for(p, MANUAL_POWER_ON));
		site_done(&s);
	}
}

#define LISTENS "service 192.0.2.3:80\nfound listens\nunit web.service\nstate active running\n"

static void retries_to_a_port_that_stayed_open_point_to_the_network(void **state)
{
	static const char *const reports[] = { LISTENS
					       "since 1\nhealthy listener\nfault connections \n",
					       LISTENS "since 1\nhealthy listener\n",
					       LISTENS "healthy listener\n", LISTENS "since 1\n" };
	for (size_t i = 0; i < ARRAY_SIZE(reports); i++) {
		struct site s;
		site_begin(&s);
		s.report = reports[i];
		for (int poll = 0; poll < 3; poll++) {
			s.of[0][2].retried++;
			site_poll(&s, 3);
		}
		const struct problem *p = judged_find(&s.judged, "server-outlier", "web/node3");
		assert_int_equal(asks_for(p, MANUAL_UNBLOCK), i <= 1);
		assert_false(asks_for(p, MANUAL_REPAIR_LINK));
		site_done(&s);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_server_that_alone_needs_retries_is_reported_until_they_end),
		cmocka_unit_test(
			a_node_whose_servers_all_have_intermittent_failures_is_their_cause),
		cmocka_unit_test(one_restart_is_no_instability_but_two_are),
		cmocka_unit_test(evenly_spread_retries_are_no_alarm),
		cmocka_unit_test(a_slow_server_shows_by_its_backlog),
		cmocka_unit_test(only_late_connections_point_to_the_link),
		cmocka_unit_test(retries_to_a_port_that_stayed_open_point_to_the_network),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
