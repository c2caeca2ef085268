/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which traits count as different, whose are compared, and their documents. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/text.h"
#include "diagnosis/causes/daemon_list.h"
#include "diagnosis/wording/observations.h"
#include "model/traits/daemon_diff.h"
#include "model/traits/daemon_logs.h"
#include "model/traits/effect.h"
#include "model/traits/trait_documents.h"
#include "model/tri.h"
#include "support/judge.h"
#include "support/site.h"
#include "support/test.h"

static struct arena *arena;

/* A daemon in this run with one more trait. NULL without a value. */
static const struct traits *make(const char *run, enum trait_kind kind, const char *value)
{
	const struct trait items[] = {
		{ .kind = kind, .name = kind == TRAIT_USER ? "" : "/a", .value = value },
		{ .kind = TRAIT_STARTED, .name = "", .value = run }
	};
	const struct traits traits = { arena_copy(arena, items, 2, sizeof(*items)), 2 };
	return value == NULL ? NULL : arena_copy(arena, &traits, 1, sizeof(traits));
}

static const char *describe(struct vec *found)
{
	daemon_diff_select(found);
	const char *text = trait_describe_differences(found->items, found->count, arena);
	vec_done(found);
	return text == NULL ? "" : text + strlen("d on n1: ");
}

static void drift_and_disagreeing_peers_are_no_difference(void **state)
{
	static const struct {
		enum trait_kind kind;
		const char *now, *before, *first, *second, *text;
	} cases[] = {
		{ TRAIT_FILE, "x", "y", "y", "y",
		  "/a is x (y when it worked and on 2 healthy peers)" },
		{ TRAIT_FILE, "x", "y", "z", NULL,
		  "/a is x (y when it worked, z on its healthy peer)" },
		{ TRAIT_FILE, "x", "x", "y", "z", "" },
		{ TRAIT_FILE, "x", NULL, "y", "x", "" },
		{ TRAIT_CONTENT, "1", "2", "3", "4", "/a has changed" },
		{ TRAIT_CONTENT, "1", NULL, "2", "2", "/a differs from 2 healthy peers" },
		{ TRAIT_CONTENT, "1", NULL, "2", NULL, "" },
		{ TRAIT_CONTENT, "", "2", "2", "2", "" },
		{ TRAIT_SPACE, "80", "10", "10", "10", "" },
		{ TRAIT_SPACE, "95", "93", "10", "96", "" },
		{ TRAIT_SPACE, "99", "93", NULL, NULL,
		  "disk usage of /a is 99% (93% when it worked)" },
		{ TRAIT_PROCESSES, "7", "9", "3", "3", "" },
		{ TRAIT_USER, "dovecot, root", "dovecot, dovenull, root, vmail", NULL, NULL, "" },
		{ TRAIT_USER, "dovecot, root, vmail", NULL, "dovecot, root", "dovecot, root", "" },
		{ TRAIT_USER, "mail, root", "root, vmail", NULL, NULL,
		  "running as mail, root (root, vmail when it worked)" },
		{ TRAIT_USER, "root", NULL, "www", "www",
		  "running as root (www on 2 healthy peers)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const enum trait_kind kind = cases[i].kind;
		struct daemon_diff c = { .host = "n1",
					 .daemon = "d",
					 .now = make("1", kind, cases[i].now),
					 .baseline = make("2", kind, cases[i].before),
					 .peers = { make("3", kind, cases[i].first),
						    make("3", kind, cases[i].second) } };
		struct vec found = { 0 };
		while (c.peers[c.peer_count] != NULL)
			c.peer_count++;
		daemon_diff_find(&c, &found);
		assert_string_equal(describe(&found), cases[i].text);
	}
}

static void a_change_hides_what_is_older_or_implied(void **state)
{
	struct vec found = { 0 };
	VEC_ADD(&found, struct difference, "n1", "d", TRAIT_USER, "", "a", NULL, "b", 2, 0);
	VEC_ADD(&found, struct difference, "n1", "d", TRAIT_FILE, "/a/b", "missing", "x", NULL, 0,
		0);
	VEC_ADD(&found, struct difference, "n2", "d", TRAIT_FILE, "/a", "missing", "y", NULL, 0, 0);
	VEC_ADD(&found, struct difference, "n1", "d", TRAIT_FILE, "/a", "missing", "y", NULL, 0, 0);
	assert_string_equal(describe(&found), "/a is missing (y when it worked)");
}

static bool renews(enum trait_kind kind, const char *run, const char *value)
{
	struct traits next;
	return daemon_diff_renew_baseline(make("1", kind, "10"), make(run, kind, value), arena,
					  &next);
}

static void a_restart_proves_a_file(void **state)
{
	assert_false(renews(TRAIT_CONTENT, "1", "11"));
	assert_true(renews(TRAIT_CONTENT, "2", "11"));
	assert_true(renews(TRAIT_LIMIT, "1", "11"));
	assert_false(renews(TRAIT_SPACE, "1", "60"));
	assert_true(renews(TRAIT_SPACE, "1", "95"));
}

#define ONSET_S 1000000
#define AGO(s)  ((s) == 0 ? 0 : (ONSET_S - (s)) * INT64_C(1000))

/* Ages are in seconds before the fault; 0: there is no such event. */
struct edit {
	const char *path;
	int edited, forked, logged_reload;
	bool is_blamed;
	const char *error;
	int error_age;
	bool is_dead, responds, is_undated, cannot_start;
	int lag;
};

static struct traits edit_traits(const struct edit *e, const char *value)
{
	const struct trait items[] = {
		{ effect_is_log(e->path) ? TRAIT_FILE : TRAIT_CONTENT, e->path, value, NULL,
		  AGO(e->edited) },
		{ TRAIT_STARTED, "", "1", NULL, AGO(9000) },
		{ TRAIT_STARTED, EFFECT_WORKERS, TRAIT_NONE, NULL, AGO(e->forked) },
	};
	return (struct traits){ arena_copy(arena, items, 3, sizeof(*items)),
				e->is_dead ? 1 : 2 + (e->forked != 0) };
}

static void a_log_that_cannot_be_written_is_no_rotation(void **state)
{
	const struct trait_daemon report = { .onset_ms = AGO(1) };
	struct trait log = { TRAIT_FILE, "/a.log", "root:root 0400", NULL, 0 };
	assert_true(effect_may_lock_out(&report, &log, 0));
	log.value = "root:a 0b00";
	assert_false(effect_may_lock_out(&report, &log, 0));
	log.value = "root:adm 0640";
	assert_false(effect_may_lock_out(&report, &log, 0));
}

static void a_change_is_on_the_card_only_if_the_fault_followed_its_effect(void **state)
{
	static const struct edit rows[] = {
		{ "/a.conf", 200, 190, 0, .is_blamed = false },
		{ "/a.conf", 200, 5, 0, .is_blamed = true },
		{ "/a.conf", 5, 9000, 0, .is_blamed = false },
		{ "/a.conf", 5, 9000, 0, .is_blamed = true, .is_dead = true },
		{ "/a.conf", 200, 190, 0, .is_blamed = true, "cannot use /a.conf", 1 },
		{ "/a.conf", 200, 190, 0, .is_blamed = false, "cannot use /a.conf.d", 1 },
		{ "/a.conf", 200, 190, 0, .is_blamed = true, "it broke", 189 },
		{ "/a.conf", 15, 15, 0, .is_blamed = true },
		{ "/a.conf", 15, 15, 0, .is_blamed = false, "it broke", 2 },
		{ "/a.conf", 200, 5, 190, .is_blamed = false },
		{ "/a.conf", 200, -300, 5, .is_blamed = true },
		{ "/a.conf", -300, 9000, 0, .is_blamed = false },
		{ "/a.conf", -300, -301, 5, .is_blamed = true },
		{ "/a.conf", 200, 0, 0, .is_blamed = false },
		{ "/a.conf", 200, 0, 5, .is_blamed = true },
		{ "/a.conf", 5, 0, 0, .is_blamed = true },
		{ "/a.php", 5, 9000, 0, .is_blamed = true },
		{ "/a.pem", 5, 4, 0, .is_blamed = true },
		{ "/a.pem", 5, 4, 0, .is_blamed = false, .responds = true },
		{ "/a.conf", 3000, 2990, 0, .is_blamed = true, .is_undated = true },
		{ "/a.conf", 3000, 2990, 0, .is_blamed = true, "it broke", 899,
		  .is_undated = true },
		{ "/a.conf", 3000, 2990, 0, .is_blamed = false, "it broke", 60,
		  .is_undated = true },
		{ "/a.conf", 28, 28, 0, .is_blamed = true, .lag = 30 },
		{ "/a.conf", 28, 28, 0, .is_blamed = false, .lag = 6 },
		{ "/a.conf", 15, 15, 0, .is_blamed = false, .lag = 10 },
		{ "/a.conf", 6, 6, 0, .is_blamed = true, .lag = 10 },
		{ "/a.conf", 40, 40, 0, .is_blamed = false, .lag = 30 },
		{ "/a.conf", 28, 28, 0, .is_blamed = false, "it broke", 2, .lag = 30 },
		{ "/a.log", 5, 4, 0, .is_blamed = true },
		{ "/a.log", 200, 4, 0, .is_blamed = true },
		{ "/a.log", 200, 190, 0, .is_blamed = false },
		{ "/a.log", 0, 4, 0, .is_blamed = false },
		{ "/a.log", 5, 0, 0, .is_blamed = true, .is_dead = true },
		{ "/a.log", 200, 0, 0, .is_blamed = false, .is_dead = true },
		{ "/a.log", 200, 0, 0, .is_blamed = true, "it broke", 1, true,
		  .cannot_start = true },
		{ "/a.log", 0, 0, 0, .is_blamed = false, "it broke", 1, true,
		  .cannot_start = true },
		{ "/a.log", 5, 4, 0, .is_blamed = true, "cannot open /a.log", 1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct edit *e = &rows[i];
		const struct traits baseline = edit_traits(e, "old");
		const int64_t reload_s = ONSET_S - e->logged_reload;
		const struct quote quote = { e->error,
					     "a",
					     AGO(e->error_age),
					     .count = 9,
					     .score = QUOTE_SCORE_ERROR,
					     .is_of_failed_start = e->cannot_start };
		const struct trait_daemon report = { .traits = edit_traits(e, "new"),
						     .onset_ms = ONSET_S * INT64_C(1000),
						     .is_undated = e->is_undated,
						     .quotes = { &quote, e->error != NULL },
						     .reloads_s = &reload_s,
						     .reload_count = e->logged_reload != 0 };
		struct vec found = { 0 };
		daemon_diff_find(&(struct daemon_diff){ "n1", "d", &report.traits, &baseline,
							.report = &report, .responds = e->responds,
							.lag_ms = e->lag * INT64_C(1000) },
				 &found);
		const struct problem p = { .differences = found.items,
					   .difference_count = found.count };
		if (observations_best(&p, 0, arena).count != e->is_blamed)
			fail_msg("row %zu", i);
		assert_int_equal(observations_all(&p, 0, arena).count,
				 e->is_blamed || !effect_is_log(e->path));
		vec_done(&found);
	}
}

static void a_reload_proves_the_files_that_it_has_read(void **state)
{
	const struct traits last =
		edit_traits(&(struct edit){ "/a.conf", 9000, .forked = 9000 }, "old");
	const struct traits loaded =
		edit_traits(&(struct edit){ "/a.conf", 200, .forked = 190 }, "new");
	const struct traits pending =
		edit_traits(&(struct edit){ "/a.conf", 100, .forked = 190 }, "new");
	struct traits next;
	assert_true(daemon_diff_renew_baseline(&last, &loaded, arena, &next));
	assert_string_equal(next.items[0].value, "new");
	assert_false(daemon_diff_renew_baseline(&last, &pending, arena, &next));
	assert_string_equal(next.items[0].value, "old");
}

static void last_words_count_even_if_a_peer_survives_them(void **state)
{
	static const struct quote quote = { "it broke", "a", .kind = 7,
					    .score = QUOTE_SCORE_ERROR };
	const struct trait_daemon peer = { .usual_kinds = &quote.kind, .usual_count = 1 };
	struct trait_daemon own = { .quotes = { &quote, 1 } };
	struct daemon_log both[] = { { "n1", DAEMON_LOG_FAILING, &own, NULL },
				     { "n2", DAEMON_LOG_PEER, &peer, NULL } };
	assert_int_equal(daemon_logs_merge(&(struct vec){ both, 2, 0 }, arena).count, 0);
	own.last_kind = quote.kind;
	assert_int_equal(daemon_logs_merge(&(struct vec){ both, 2, 0 }, arena).count, 1);
}

static void an_incomplete_baseline_is_completed_without_a_restart(void **state)
{
	const struct traits *now = make("1", TRAIT_FILE, "x");
	const struct traits *hung = make("1", TRAIT_FILE, TRAIT_HUNG);
	struct traits next;
	assert_true(daemon_diff_renew_baseline(make("1", TRAIT_LIMIT, "9"), now, arena, &next));
	assert_int_equal(next.count, 3);
	assert_true(daemon_diff_renew_baseline(hung, now, arena, &next));
	assert_string_equal(trait_find(&next, TRAIT_FILE, "/a")->value, "x");
	assert_false(daemon_diff_renew_baseline(now, hung, arena, &next));
	assert_false(daemon_diff_renew_baseline(hung, hung, arena, &next));
}

static void damaged_documents_are_refused_or_usable(void **state)
{
	const struct trait_daemon daemon = { "a\tb", .traits = *make("1", TRAIT_SPACE, "99") };
	const struct difference one = { "n1", "d", TRAIT_CONTENT, "/a\n", "1", "2", "3", 2, 1000 };
	const struct problem_differences problem = { "server-down", "a/b", &one, .count = 1 };
	struct bytes texts[2] = { 0 };
	unsigned seed = 1;
	trait_documents_write_traits(&(struct trait_report){ &daemon, 1 }, &texts[0]);
	trait_documents_write_differences(&(struct difference_report){ &problem, 1 }, &texts[1]);
	assert_string_equal(trait_documents_read_traits(&texts[0], arena)->daemons->key, "a\tb");
	assert_string_equal(
		trait_documents_read_differences(&texts[1], arena)->problems->items->name, "/a\n");
	for (int i = 0; i < 2000; i++) {
		struct bytes copy = { .data = arena_strdup(arena, texts[i % 2].data),
				      .len = texts[i % 2].len };
		const size_t at = (size_t)rand_r(&seed) % (copy.len - 1);
		copy.data[at] = "\t\n%9x-"[rand_r(&seed) % 7];
		copy.len = strlen(copy.data);
		const struct trait_report *traits = trait_documents_read_traits(&copy, arena);
		const struct difference_report *found =
			trait_documents_read_differences(&copy, arena);
		assert_true(copy.len > at || (traits == NULL && found == NULL));
		if (traits != NULL && traits->count > 0) {
			const struct traits *read = &traits->daemons->traits;
			struct vec none = { 0 };
			daemon_diff_find(&(struct daemon_diff){ .now = read, .baseline = read },
					 &none);
			assert_int_equal(none.count, 0);
		}
		if (found != NULL && found->count > 0 && found->problems->count > 0)
			assert_non_null(
				trait_describe_differences(found->problems->items, 1, arena));
	}
	bytes_done(&texts[0]);
	bytes_done(&texts[1]);
}

static void a_failed_resource_is_compared_with_where_it_runs(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_cib(b, "<resources/>");
	site_resource(b, NULL, "r", "systemd:web", "n2");
	builder_failure(b, "r", "start", "n1", 5, 1)->last_change.ms = BUILDER_NOW_MS - 1000;
	struct judged judged =
		judge_snapshot(site_snapshot(b, "", SITE_UNIT("web.service", "* 80"), NULL));
	const struct daemon_list list = daemon_list_find(judged.cluster, judged.problems, 0, arena);
	assert_int_equal(list.members.count, 2);
	const struct daemon_list_member *running = list.members.items;
	const struct daemon_list_member *failed = running + 1;
	assert_string_equal(failed->host, "n1");
	assert_string_equal(failed->key, "web.service");
	assert_int_equal(failed->problems, 1);
	assert_true(daemon_list_is_peer(failed, running));
	assert_false(daemon_list_is_peer(running, failed));
	judged_done(&judged);
}

static void a_neighbor_is_quoted_only_for_an_error_that_goes_with_the_fault(void **state)
{
	static const struct quote quotes[] = {
		{ "long before", "a", 1000, .count = 1, .kind = 1, .score = QUOTE_SCORE_ERROR },
		{ "ever since", "a", 1000, .count = 9, .kind = 2, .score = QUOTE_SCORE_ERROR },
		{ "harmless", "a", 60000, .count = 9, .kind = 3, .score = QUOTE_SCORE_PLAIN },
	};
	const struct trait_daemon report = { .onset_ms = 60000, .quotes = { quotes, 3 } };
	struct daemon_log neighbor = { "n1", DAEMON_LOG_NEIGHBOR, &report, NULL };
	const struct quotes merged = daemon_logs_merge(&(struct vec){ &neighbor, 1, 0 }, arena);
	assert_int_equal(merged.count, 1);
	assert_string_equal(merged.items[0].text, "ever since");
}

static void the_log_of_a_guessed_unit_is_marked_and_decides_nothing(void **state)
{
	static const struct quote quote = { "no disk", "backup.service", 1000,
					    .score = 2 * QUOTE_SCORE_ERROR,
					    .is_of_failed_start = true };
	const struct trait_daemon report = { .quotes = { &quote, 1 } };
	struct daemon_log guessed = { "n1", DAEMON_LOG_FAILING, &report, "backup.service" };
	const struct quotes merged = daemon_logs_merge(&(struct vec){ &guessed, 1, 0 }, arena);
	assert_int_equal(merged.count, 1);
	assert_string_equal(merged.items[0].text, "may be unrelated: backup.service: no disk");
	assert_true(merged.items[0].score < QUOTE_SCORE_NEW_WARNING);
	assert_false(merged.items[0].is_of_failed_start);
}

static void a_stopped_node_is_asked_for_its_logs(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER)->online = TRI_FALSE;
	struct snapshot *snapshot = site_snapshot(b, "", "", NULL);
	snapshot->network[1].host = "ann@n2";
	struct judged judged = judge_snapshot(snapshot);
	const struct daemon_list list = daemon_list_find(judged.cluster, judged.problems, 0, arena);
	const struct daemon_list_member *own =
		FIND_BY((const struct daemon_list_member *)list.members.items, list.members.count,
			host, "n2");
	assert_non_null(own);
	assert_string_equal(own->key, "corosync.service");
	assert_string_equal(own->login, "ann@n2");
	snapshot->network[1].status.state = FETCH_FAILED;
	const struct daemon_list later =
		daemon_list_find(judged.cluster, judged.problems, 0, arena);
	assert_int_equal(later.members.count, list.members.count - 2);
	judged_done(&judged);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(drift_and_disagreeing_peers_are_no_difference),
		cmocka_unit_test(a_change_hides_what_is_older_or_implied),
		cmocka_unit_test(a_restart_proves_a_file),
		cmocka_unit_test(a_log_that_cannot_be_written_is_no_rotation),
		cmocka_unit_test(a_change_is_on_the_card_only_if_the_fault_followed_its_effect),
		cmocka_unit_test(a_reload_proves_the_files_that_it_has_read),
		cmocka_unit_test(last_words_count_even_if_a_peer_survives_them),
		cmocka_unit_test(an_incomplete_baseline_is_completed_without_a_restart),
		cmocka_unit_test(damaged_documents_are_refused_or_usable),
		cmocka_unit_test(a_failed_resource_is_compared_with_where_it_runs),
		cmocka_unit_test(a_neighbor_is_quoted_only_for_an_error_that_goes_with_the_fault),
		cmocka_unit_test(the_log_of_a_guessed_unit_is_marked_and_decides_nothing),
		cmocka_unit_test(a_stopped_node_is_asked_for_its_logs),
	};
	arena = arena_new();
	const int failed = cmocka_run_group_tests(tests, NULL, NULL);
	arena_free(arena);
	return failed;
}
