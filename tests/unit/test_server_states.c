/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why servers are out of use: what a socket says of it, read, joined with the statistics of the same moment, told. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "diagnosis/rules/problems.h"
#include "model/cluster.h"
#include "model/server_state.h"
#include "model/world.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/fixture.h"
#include "support/pieces.h"
#include "support/recorded.h"
#include "support/test.h"

#define HEAD \
	"1\n# be_id be_name srv_id srv_name srv_addr srv_op_state srv_admin_state srv_uweight " \
	"srv_iweight\n"

static const struct source source = { .kind = SOURCE_UNIX,
				      .section = SECTION_SERVER_STATES,
				      .target = "/run/s" };
static const struct outcome good = { .transport = TRANSPORT_OK };

static struct section *read_text(const char *text, size_t piece, struct error *err)
{
	return pieces_parse(collector_for(SECTION_SERVER_STATES), &source, text, strlen(text),
			    piece, &good, err);
}

static const struct server_state *row_of(const struct section *section, const char *proxy,
					 const char *name)
{
	const struct server_states *states = section->data.server_states;
	for (size_t i = 0; i < states->count; i++) {
		if (strcmp(states->rows[i].proxy, proxy) == 0 &&
		    strcmp(states->rows[i].name, name) == 0)
			return &states->rows[i];
	}
	fail_msg("no %s/%s", proxy, name);
	return NULL;
}

static void a_real_answer_is_read_in_pieces_of_any_size(UNUSED void **state)
{
	static const size_t pieces[] = { 1, 7, 100, 65536 };
	struct bytes text = fixture_read("server-states/out-of-use.txt");
	struct error err = { "" };
	for (size_t i = 0; i < ARRAY_SIZE(pieces); i++) {
		struct section *section = read_text(text.data, pieces[i], &err);
		assert_non_null(section);
		const struct server_states *states = section->data.server_states;
		assert_true(states->told);
		assert_int_equal(states->count, 11);
		assert_int_equal(row_of(section, "base", "three")->admin,
				 SERVER_FORCED_MAINT | SERVER_CONFIGURED_MAINT);
		assert_int_equal(row_of(section, "base", "two")->admin, SERVER_FORCED_DRAIN);
		assert_int_equal(row_of(section, "base", "five")->initial_weight, 50);
		assert_int_equal(row_of(section, "follow", "three")->admin,
				 SERVER_FORCED_MAINT | SERVER_INHERITED_MAINT);
		assert_int_equal(row_of(section, "base", "five")->check_port, 0);
		assert_string_equal(row_of(section, "follow", "named")->fqdn, "nowhere.invalid");
		assert_null(row_of(section, "follow", "one")->fqdn);
		section_unref(section);
	}
	bytes_done(&text);
}

static void the_columns_of_an_old_version_are_found_by_name(UNUSED void **state)
{
	struct error err = { "" };
	struct section *section = read_text(
		"1\n# srv_name be_name srv_admin_state\ns1 web 5\ns2 web nonsense\ns3 web\n\n", 9,
		&err);
	assert_non_null(section);
	assert_int_equal(section->data.server_states->count, 1);
	assert_int_equal(row_of(section, "web", "s1")->admin, 5);
	assert_int_equal(row_of(section, "web", "s1")->initial_weight, -1);
	assert_int_equal(row_of(section, "web", "s1")->check_port, -1);
	section_unref(section);
}

static void a_socket_that_refuses_is_an_answer(UNUSED void **state)
{
	static const char *const refusals[] = {
		"Permission denied\n\n",
		("Unknown command. Please enter one of the following commands only :\n"
		 "  show info   : report information about the running process\n\n"),
		"\nUnknown command, but maybe one of the following ones is a better match:\n",
	};
	struct error err = { "" };
	for (size_t i = 0; i < ARRAY_SIZE(refusals); i++) {
		struct section *section = read_text(refusals[i], 5, &err);
		assert_non_null(section);
		assert_false(section->data.server_states->told);
		assert_int_equal(section->data.server_states->count, 0);
		section_unref(section);
	}
}

static void what_is_no_whole_answer_is_refused(UNUSED void **state)
{
	static const struct {
		const char *text;
		const char *reason;
	} bad[] = {
		{ "", "empty response" },
		{ HEAD "2 web 1 s1 127.0.0.1 0 1 1 1\n", "truncated" },
		{ HEAD "2 web 1 s1 127.0.0.1 0 1 1 1", "truncated" },
		{ "1\n# be_id srv_name srv_admin_state\n\n", "no column be_name" },
		{ "Can't find backend.\n\n", "the response was \"Can't find backend.\"" },
		{ "<html>\n\n", "the response was" },
		{ "a\x1b[31mb\n\n", "the response was \"a\xEF\xBF\xBD[31mb\"" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(bad); i++) {
		struct error err = { "" };
		assert_null(read_text(bad[i].text, 4, &err));
		if (strstr(err.text, bad[i].reason) == NULL)
			fail_msg("\"%s\" is not \"%s\"", err.text, bad[i].reason);
	}
}

static void only_a_socket_can_be_asked(UNUSED void **state)
{
	static const struct {
		enum source_kind kind;
		bool can;
	} kinds[] = {
		{ SOURCE_UNIX, true },  { SOURCE_TCP, true },   { SOURCE_SSH, true },
		{ SOURCE_HTTP, false }, { SOURCE_FILE, false }, { SOURCE_EXEC, false },
	};
	const struct collector *collector = collector_for(SECTION_SERVER_STATES);
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		struct error err = { "" };
		struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
		struct arena *arena = arena_new();
		const struct source asked = { .kind = kinds[i].kind, .target = "x" };
		size_t count = collector->request(&asked, arena, requests, &err);
		assert_int_equal(count, kinds[i].can);
		if (count > 0) {
			assert_int_equal(requests[0].effect, EFFECT_READ);
			assert_string_equal(requests[0].payload, "show servers state\n");
		}
		arena_free(arena);
	}
}

/* The statistics of a HAProxy with servers out of use, with why that is, or without. */
static struct cluster *join(const char *states)
{
	static const struct recorded file = { .kind = SECTION_HAPROXY,
					      .path = "haproxy/out-of-use.csv" };
	struct snapshot *snapshot = recorded_snapshot(&file, 1);
	if (states != NULL)
		recorded_server_states(snapshot, 0, states);
	return recorded_cluster(snapshot);
}

static const struct cluster_proxy *proxy_of(const struct cluster *cluster, const char *proxy,
					    const char *name)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (strcmp(p->row->proxy, proxy) == 0 && strcmp(p->row->name, name) == 0)
			return p;
	}
	fail_msg("no %s/%s", proxy, name);
	return NULL;
}

static const char *reason_of(const struct cluster *cluster, const char *proxy, const char *name)
{
	static char reason[SERVER_REASON_SIZE];
	const struct cluster_proxy *p = proxy_of(cluster, proxy, name);
	return server_reason(p->row, p->state, reason);
}

static void each_reason_has_its_words(UNUSED void **state)
{
	struct cluster *cluster = join("server-states/out-of-use.txt");
	static const char *const wanted[][3] = {
		{ "base", "one", "set by an operator" },
		{ "base", "two", "set by an operator" },
		{ "base", "three", "disabled in the configuration or set by an operator" },
		{ "base", "four", "" },
		{ "base", "BACKEND", "" },
		{ "follow", "one", "tracks base/one" },
		{ "follow", "two", "tracks base/two" },
		{ "follow", "three", "set by an operator and tracks base/one" },
		{ "follow", "named", "its name nowhere.invalid does not resolve" },
		{ "follow", "down", "also drained: set by an operator" },
		{ "follow", "agent", "set by an operator or by the agent" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(wanted); i++)
		assert_string_equal(reason_of(cluster, wanted[i][0], wanted[i][1]), wanted[i][2]);
	assert_null(proxy_of(cluster, "base", "BACKEND")->state);
	assert_true(server_is_drained(proxy_of(cluster, "follow", "down")->state));
	assert_false(server_is_drained(proxy_of(cluster, "base", "one")->state));
	cluster_free(cluster);
}

static void a_state_that_is_older_than_the_row_explains_nothing(UNUSED void **state)
{
	const struct hap_row row = { .type = HAP_SERVER, .state = HAP_STATE_DRAIN };
	const struct server_state old = { .proxy = "a", .name = "b", .admin = SERVER_FORCED_MAINT };
	struct hap_row known = row;
	char reason[SERVER_REASON_SIZE];
	known.numbers[HAP_UWEIGHT] = -1;
	assert_string_equal(server_reason(&known, &old, reason), "");
	known.state = HAP_STATE_UP;
	assert_string_equal(server_reason(&known, &old, reason), "");
	known.state = HAP_STATE_MAINT;
	assert_string_equal(server_reason(&known, &old, reason), "set by an operator");
	assert_string_equal(server_reason(&known, NULL, reason), "");
}

/* Servers that came or went between the two answers, and those behind them. */
static void servers_that_came_or_went_are_passed_over(UNUSED void **state)
{
	struct error err = { "" };
	struct cluster *whole = join("server-states/out-of-use.txt");
	struct snapshot *snapshot = snapshot_ref(whole->snapshot);
	cluster_free(whole);
	section_unref(snapshot->sources[0].server_states);
	snapshot->sources[0].server_states =
		read_text(HEAD "2 base 9 gone 127.0.0.1 0 1 1 1\n2 base 2 two 127.0.0.1 2 8 1 1\n"
			       "3 follow 5 down 127.0.0.1 0 8 1 1\n\n",
			  64, &err);
	struct cluster *cluster = recorded_cluster(snapshot);
	assert_null(proxy_of(cluster, "base", "one")->state);
	assert_string_equal(reason_of(cluster, "base", "two"), "set by an operator");
	assert_null(proxy_of(cluster, "follow", "one")->state);
	assert_string_equal(reason_of(cluster, "follow", "down"),
			    "also drained: set by an operator");
	cluster_free(cluster);
}

static const char *problem_text(const struct problems *problems, const char *code,
				const char *subject)
{
	for (size_t i = 0; i < problems->count; i++) {
		if (strcmp(problems->items[i].code, code) == 0 &&
		    strcmp(problems->items[i].subject, subject) == 0)
			return problems->items[i].text;
	}
	fail_msg("no %s of %s", code, subject);
	return NULL;
}

static void problems_and_left_overs_say_why(UNUSED void **state)
{
	struct cluster *cluster = join("server-states/out-of-use.txt");
	struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	assert_string_equal(problem_text(problems, "server-maint", "base/one"),
			    "server base/one is in maintenance (set by an operator)");
	assert_string_equal(problem_text(problems, "server-maint", "base/three"),
			    "server base/three is in maintenance (disabled in the configuration or "
			    "set by an operator)");
	assert_string_equal(problem_text(problems, "server-maint", "follow/one"),
			    "server follow/one is in maintenance (tracks base/one)");
	assert_string_equal(problem_text(problems, "server-drain", "base/two"),
			    "server base/two is draining (set by an operator)");
	assert_non_null(strstr(problem_text(problems, "server-down", "follow/down"),
			       ": also drained: set by an operator"));
	size_t told = 0;
	for (size_t i = 0; i < problems->leftover_count; i++)
		told += strstr(problems->items[problems->leftovers[i]].text,
			       "set by an operator") != NULL;
	assert_int_equal(told, 5);
	problems_free(problems);
	cluster_free(cluster);

	/* Without it all is as a status says it. */
	cluster = join(NULL);
	problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	assert_string_equal(problem_text(problems, "server-maint", "base/one"),
			    "server base/one is in maintenance");
	assert_string_equal(problem_text(problems, "server-maint", "follow/one"),
			    "server follow/one is in maintenance (tracks base/one)");
	assert_string_equal(problem_text(problems, "server-maint", "follow/named"),
			    "server follow/named is in maintenance (its name does not resolve)");
	problems_free(problems);
	cluster_free(cluster);
}

static void the_table_says_why_before_what_the_check_said(UNUSED void **state)
{
	struct cluster *cluster = join("server-states/out-of-use.txt");
	const struct world_cluster wc = { .cluster = cluster, .snapshot = cluster->snapshot };
	size_t check = 0;
	while (strcmp(proxies_table.columns[check].name, "check") != 0)
		check++;
	char scratch[SCRATCH_SIZE];
	size_t seen = 0;
	size_t down = 0;
	for (size_t i = 0; i < proxies_table.count(&wc); i++) {
		const struct field field =
			proxies_table.columns[check].get(&wc, i, RECORDED_NOW_MS, scratch);
		down += field.text != NULL && strncmp(field.text, "L4CON", 5) == 0 &&
			strstr(field.text, "; also drained: set by an operator") != NULL;
		seen += field.text != NULL && strncmp(field.text, "set by an operator; L", 21) == 0;
	}
	assert_int_equal(down, 1);
	assert_int_equal(seen, 1); /* base/two: in maintenance there is no check */
	cluster_free(cluster);
}
int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_real_answer_is_read_in_pieces_of_any_size),
		cmocka_unit_test(the_columns_of_an_old_version_are_found_by_name),
		cmocka_unit_test(a_socket_that_refuses_is_an_answer),
		cmocka_unit_test(what_is_no_whole_answer_is_refused),
		cmocka_unit_test(only_a_socket_can_be_asked),
		cmocka_unit_test(each_reason_has_its_words),
		cmocka_unit_test(a_state_that_is_older_than_the_row_explains_nothing),
		cmocka_unit_test(servers_that_came_or_went_are_passed_over),
		cmocka_unit_test(problems_and_left_overs_say_why),
		cmocka_unit_test(the_table_says_why_before_what_the_check_said),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
