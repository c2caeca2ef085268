/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A source that cannot be read, or shows only a part of the cluster, never passes for a healthy one. */

#include "base/arena.h"
#include "base/attr.h"
#include "model/network/facts.h"
#include "model/network/network.h"
#include "model/network/passive.h"
#include "report/tables/tile.h"
#include "report/tables/verdict.h"
#include "support/judge.h"
#include "support/test.h"

/* The sources of plane_new(). */
enum { PACEMAKER, COROSYNC, HAPROXY, SOURCES };

static void fail_source(struct snapshot *snapshot, size_t source, enum fetch_failure failure)
{
	snapshot->sources[source].status.state = FETCH_FAILED;
	snapshot->sources[source].status.failure = failure;
}

static void a_failed_source_has_the_advice_for_its_kind_of_failure(void **state)
{
	static const struct {
		size_t source;
		enum fetch_failure failure;
		const char *text, *command;
	} rows[] = {
		{ PACEMAKER, FAILURE_DENIED, "haclient or the sudo role", "holter doctor" },
		{ PACEMAKER, FAILURE_SUDO_DENIED, "sudo denied", "holter doctor" },
		{ COROSYNC, FAILURE_DENIED, "haclient and install", "holter doctor" },
		{ HAPROXY, FAILURE_DENIED, "owns the HAProxy socket", "holter doctor" },
		{ COROSYNC, FAILURE_MAYBE_DENIED, "reason unknown", "holter doctor" },
		{ PACEMAKER, FAILURE_LATE, "older data", "systemctl status pacemaker --no-pager" },
		{ COROSYNC, FAILURE_LATE, "older data", "systemctl status corosync --no-pager" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot = builder_snapshot(plane_new().b);
		fail_source(snapshot, rows[i].source, rows[i].failure);
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *p = judged_find(&judged, "source-failed",
						      snapshot->sources[rows[i].source].name);
		assert_mentions(p->text, rows[i].text);
		assert_mentions(problem_command(p), rows[i].command);
		judged_done(&judged);
	}
}

static void an_ambiguous_error_is_a_denial_if_pacemaker_denies_access_too(void **state)
{
	struct snapshot *snapshot = builder_snapshot(plane_new().b);
	for (size_t i = 0; i < SOURCES; i++)
		fail_source(snapshot, i, i == PACEMAKER ? FAILURE_DENIED : FAILURE_MAYBE_DENIED);
	struct judged judged = judge_snapshot(snapshot);
	assert_judged(&judged, PROBLEM_PERMISSION_DENIED, SEVERITY_UNKNOWN, "ACL role");
	assert_mentions(judged_find(&judged, "source-failed", "corosync")->text,
			"permission denied");
	assert_cause(&judged, judged_find(&judged, "source-failed", "corosync"),
		     "permission-denied", "");
	judged_done(&judged);
}

static void a_lost_login_is_holters_own_trouble(void **state)
{
	struct snapshot *snapshot = builder_snapshot(plane_new().b);
	struct snapshot_source *source = &snapshot->sources[PACEMAKER];
	fail_source(snapshot, PACEMAKER, FAILURE_LATE);
	source->host = "ops@ctl1";
	source->barrier = BARRIER_LOGIN;
	struct judged judged = judge_snapshot(snapshot);
	const struct problem *p = judged_find(&judged, "source-failed", "pacemaker");
	assert_string_equal(p->text,
			    "holter cannot log in to ctl1: the ssh login was denied; "
			    "Pacemaker there is not monitored; check the user name; without a "
			    "terminal, use a key, and ssh-add if it has a passphrase");
	assert_int_equal(p->severity, SEVERITY_WARNING);
	assert_true(p->is_barred);
	judged_done(&judged);
}

static void a_missing_sudo_hides_no_daemon_that_was_read_without_it(void **state)
{
	static const struct {
		enum fetch_failure failure;
		bool by_sudo, is_barred;
	} rows[] = {
		{ FAILURE_DENIED, false, true },        { FAILURE_MAYBE_DENIED, true, true },
		{ FAILURE_MAYBE_DENIED, false, false }, { FAILURE_NO_LISTENER, true, false },
		{ FAILURE_LATE, true, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot = builder_snapshot(plane_new().b);
		struct snapshot_source *source = &snapshot->sources[HAPROXY];
		fail_source(snapshot, HAPROXY, rows[i].failure);
		source->host = "ctl1";
		source->barrier = BARRIER_SUDO_PASSWORD;
		source->status.by_sudo = rows[i].by_sudo;
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(judged_find(&judged, "source-failed", source->name)->is_barred,
				 rows[i].is_barred);
		assert_true(judged.problems->verdict > SEVERITY_INFO);
		judged_done(&judged);
	}
}

static void an_unread_configuration_is_a_problem(void **state)
{
	struct snapshot *snapshot = builder_snapshot(plane_new().b);
	snapshot->cib_status =
		(struct fetch_status){ .state = FETCH_FAILED, .reason = "timed out" };
	struct judged judged = judge_snapshot(snapshot);
	assert_mentions(judged_find(&judged, "configuration-unread", "")->text,
			"holter cannot read Pacemaker's configuration: timed out");
	judged_done(&judged);
}

static void a_haproxy_that_never_responded_is_explained_by_its_node(void **state)
{
	static const struct {
		const char *kind, *host;
		bool is_explained;
	} rows[] = {
		{ "ssh", "node1", true }, { "ssh", "node2", false }, { "unix", NULL, true },
		{ "local", NULL, true },  { "auto", NULL, true },    { "http", NULL, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		p.nodes[0]->standby = TRI_TRUE;
		plane_stop(p.proxy);
		builder_run(p.b, p.proxy, PCMK_ROLE_STARTED, "node2");
		builder_failed_source(p.b, "haproxy:lb", rows[i].kind, SECTION_HAPROXY, "timeout");
		struct snapshot *snapshot = builder_snapshot(p.b);
		snapshot->sources[SOURCES].status.failure = FAILURE_LATE;
		snapshot->sources[SOURCES].instance = "lb";
		snapshot->sources[SOURCES].host = rows[i].host;
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(judged_find(&judged, "source-failed", "haproxy:lb")->cause !=
					 PROBLEM_NO_CAUSE,
				 rows[i].is_explained);
		judged_done(&judged);
	}
}

static void haproxy_is_expected_only_where_pacemaker_runs_it(void **state)
{
	for (int is_active = 0; is_active <= 1; is_active++) {
		struct plane p = plane_new();
		plane_stop(p.proxy);
		builder_run(p.b, p.proxy, PCMK_ROLE_STARTED, "node2");
		builder_failed_source(p.b, "haproxy:lb", "ssh", SECTION_HAPROXY, "refused");
		struct snapshot *snapshot = builder_snapshot(p.b);
		snapshot->sources[SOURCES].instance = "lb";
		snapshot->sources[SOURCES].host = is_active ? "node2" : "node1";
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(passive_explains(judged.cluster, &snapshot->sources[SOURCES]),
				 !is_active);
		judged_done(&judged);
	}
}

static void a_source_without_any_state_is_unknown(void **state)
{
	static const char *const texts[] = { "no backend or server", "no nodes", "only links" };
	struct builder *builders[] = { builder_new(), builder_new(), builder_new() };
	builder_haproxy(builders[0], "lb");
	builder_corosync(builders[1])->quorate = builder_corosync(builders[2])->quorate =
		TRI_UNKNOWN;
	builder_corosync_node(builders[2], 1, "oak", NULL);
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
		struct judged judged = judged_build(builders[i]);
		assert_judged(&judged, PROBLEM_SOURCE_EMPTY, SEVERITY_UNKNOWN, texts[i]);
		judged_done(&judged);
	}
}

static void a_status_that_lists_less_than_it_counts_is_partial(void **state)
{
	static const struct {
		int32_t nodes, resources, running;
		unsigned omitted;
		const char *text;
	} rows[] = {
		{ 1, 0, 0, 0, NULL },
		{ 3, 0, 0, 0, "1 of 3 nodes" },
		{ 1, 4, 0, 0, "0 of 4 resources" },
		{ 1, 4, 2, 0, "none of the running resources" },
		{ 1, 0, 0, PCMK_OMITS_BANS, NULL },
		{ 1, 0, 0, PCMK_OMITS_QUORUM | PCMK_OMITS_NODES | PCMK_OMITS_INACTIVE,
		  "quorum, all nodes or stopped resources" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->resources_running =
			rows[i].running;
		struct snapshot *snapshot = builder_snapshot(b);
		struct section *section = snapshot->sources[PACEMAKER].section;
		struct pacemaker status = *section->data.pacemaker;
		status.api_version = "2.25";
		status.summary.nodes_configured = rows[i].nodes;
		status.summary.resources_configured = rows[i].resources;
		status.omitted = rows[i].omitted;
		status.is_text = rows[i].omitted != 0;
		section->data.pacemaker = arena_copy(section->arena, &status, 1, sizeof(status));
		struct judged judged = judge_snapshot(snapshot);
		assert_judged(&judged, PROBLEM_STATUS_PARTIAL,
			      rows[i].text == NULL ? SEVERITY_OK : SEVERITY_WARNING, rows[i].text);
		judged_done(&judged);
	}
}

static void hidden_servers_and_unrecognized_states_are_reported(void **state)
{
	static const struct {
		const char *server, *backend;
		enum problem_code id;
		const char *text;
	} rows[] = {
		{ "UP", "UP (1/3)", PROBLEM_SERVERS_HIDDEN, "3 servers" },
		{ "UP", "UP (1/1)", PROBLEM_SERVERS_HIDDEN, NULL },
		{ "ACTIF", "UP", PROBLEM_SERVER_STATE_UNKNOWN, "ACTIF" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "web", "a", rows[i].server);
		builder_row(b, HAP_BACKEND, "web", "BACKEND", rows[i].backend);
		struct judged judged = judged_build(b);
		const struct problem *p = judge_first(&judged, rows[i].id);
		assert_mentions(p == NULL ? NULL : p->text, rows[i].text);
		judged_done(&judged);
	}
}

static void a_page_on_a_vip_is_a_notice_only_while_another_host_is_read(void **state)
{
	for (size_t holders = 0; holders <= 1; holders++) {
		struct builder *b = builder_new();
		for (size_t i = 0; i <= holders; i++) {
			builder_haproxy(b, i == 0 ? "standby" : "holder");
			builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		}
		struct snapshot *snapshot = builder_snapshot(b);
		struct snapshot_source *standby = &snapshot->sources[0];
		standby->name = "haproxy:standby"; /* the builder's is in the section */
		section_unref(standby->section);
		standby->section = NULL;
		standby->status.state = FETCH_OFF;
		standby->status.failure = FAILURE_PAGE_ELSEWHERE;
		struct judged judged = judge_snapshot(snapshot);
		assert_judged(&judged, PROBLEM_NO_STATS_SOCKET,
			      holders > 0 ? SEVERITY_INFO : SEVERITY_UNKNOWN, "holter doctor");
		assert_int_equal(judged.problems->verdict,
				 holders > 0 ? SEVERITY_OK : SEVERITY_UNKNOWN);
		judged_done(&judged);
	}
}

static void a_dead_haproxy_is_not_called_unmonitored(void **state)
{
	for (int is_dead = 0; is_dead <= 1; is_dead++) {
		struct builder *b = builder_members("n1", "n2", NULL);
		builder_failed_source(b, "haproxy:n1", "ssh", SECTION_HAPROXY, "refused");
		struct snapshot *snapshot = builder_snapshot(b);
		snapshot->sources[snapshot->source_count - 1].instance = "n1";
		struct arena *arena = arena_new();
		struct network_facts *facts = arena_alloc(arena, sizeof(*facts));
		struct section *section = section_new(SECTION_NETWORK, arena);
		facts->host = "n1";
		facts->haproxy = is_dead ? PROCESS_STOPPED : PROCESS_RUNNING;
		section->data.network = facts;
		snapshot_add_network(snapshot, NETWORK_PREFIX "n1", "n1", section);
		section_unref(section);
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *p = judge_first(&judged, PROBLEM_SOURCE_FAILED);
		assert_non_null(p);
		const struct item item =
			item_of_problem(judged.problems, (size_t)(p - judged.problems->items));
		assert_string_equal(tile_short_title(&item),
				    is_dead ? "NO HAPROXY" : "NOT MONITORED");
		judged_done(&judged);
	}
}

static void a_passive_haproxy_says_so(void **state)
{
	char words[64];
	struct snapshot_source source = { .kind = "unix", .status.state = FETCH_OFF };
	assert_string_equal(source_words(&source, 0, words, sizeof(words)), "not monitored");
	source.status.failure = FAILURE_PASSIVE;
	assert_string_equal(source_words(&source, 0, words, sizeof(words)), "passive");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_failed_source_has_the_advice_for_its_kind_of_failure),
		cmocka_unit_test(an_ambiguous_error_is_a_denial_if_pacemaker_denies_access_too),
		cmocka_unit_test(a_page_on_a_vip_is_a_notice_only_while_another_host_is_read),
		cmocka_unit_test(a_lost_login_is_holters_own_trouble),
		cmocka_unit_test(a_missing_sudo_hides_no_daemon_that_was_read_without_it),
		cmocka_unit_test(an_unread_configuration_is_a_problem),
		cmocka_unit_test(a_haproxy_that_never_responded_is_explained_by_its_node),
		cmocka_unit_test(haproxy_is_expected_only_where_pacemaker_runs_it),
		cmocka_unit_test(a_source_without_any_state_is_unknown),
		cmocka_unit_test(a_status_that_lists_less_than_it_counts_is_partial),
		cmocka_unit_test(hidden_servers_and_unrecognized_states_are_reported),
		cmocka_unit_test(a_dead_haproxy_is_not_called_unmonitored),
		cmocka_unit_test(a_passive_haproxy_says_so),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
