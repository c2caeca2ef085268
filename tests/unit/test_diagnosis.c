/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/recorded/pace.h"
#include "diagnosis/recorded/schema.h"
#include "diagnosis/recorded/stored.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/headline.h"
#include "support/scenes.h"
#include "support/test.h"

static struct problems *replay(struct scene *w, const char *text)
{
	w->history->is_replay = true;
	bytes_reset(&w->history->diagnosis);
	bytes_append_string(&w->history->diagnosis, text);
	return problems_judge(w->cluster, w->history, w->world.now_ms, NULL);
}

static bool is_readable(const char *text)
{
	struct arena *arena = arena_new();
	struct bytes bytes = { 0 };
	struct diagnosis diagnosis;
	bytes_append_string(&bytes, text);
	const bool ok = diagnosis_read(&bytes, arena, &diagnosis);
	if (ok)
		diagnosis_done(&diagnosis);
	bytes_done(&bytes);
	arena_free(arena);
	return ok;
}

static void assert_same_incidents(const struct live_incidents *shown,
				  const struct live_incidents *wanted, struct arena *arena)
{
	assert_int_equal(shown->open_count, wanted->open_count);
	assert_int_equal(shown->count, wanted->count);
	for (size_t i = 0; i < wanted->count; i++) {
		const struct live_incident *a = &shown->items[i], *b = &wanted->items[i];
		assert_string_equal(a->id, b->id);
		assert_string_equal(a->cause.text, b->cause.text);
		assert_string_equal(headline_text(shown, a, arena),
				    headline_text(wanted, b, arena));
		assert_string_equal(headline_summary(a, arena), headline_summary(b, arena));
		assert_int_equal(a->phase, b->phase);
		assert_int_equal(a->lead, b->lead);
		assert_int_equal(a->root_count, b->root_count);
	}
}

/* Replays the diagnosis of `live` on the documents of `on`. */
static void assert_replayed(const struct scene *live, struct scene *on)
{
	const struct problems *wanted = live->problems;
	struct bytes text = { 0 };
	diagnosis_write(wanted, DIAGNOSIS_WHOLE, &text);
	assert_true(is_readable(text.data));
	struct problems *shown = replay(on, text.data);
	assert_int_equal(shown->verdict, wanted->verdict);
	assert_string_equal(text_or(shown->users, ""), text_or(wanted->users, ""));
	assert_int_equal(shown->count, wanted->count);
	assert_same_incidents(shown->incidents, wanted->incidents, shown->arena);
	assert_memory_equal(shown->lines, wanted->lines, sizeof(shown->lines));
	for (size_t i = 0; i < wanted->count; i++) {
		const struct problem *a = &shown->items[i], *b = &wanted->items[i];
		assert_string_equal(a->code, b->code);
		assert_string_equal(a->text, b->text);
		assert_int_equal(a->cause, b->cause);
		assert_int_equal(a->incident, b->incident);
		if (live == on)
			assert_string_equal(text_or(problem_command(a), ""),
					    text_or(problem_command(b), ""));
	}
	VEC_FOREACH (const uint32_t, service, &wanted->path->services) {
		const struct hop *hop = path_hop(wanted->path, *service);
		const uint32_t same = path_service(shown->path, hop->name);
		if (same == PATH_NONE && live != on)
			continue;
		assert_int_equal(path_hop(shown->path, same)->state, hop->state);
		assert_int_equal(path_hop(shown->path, same)->mark, hop->mark);
	}
	problems_free(shown);
	bytes_done(&text);
}

static void a_replay_shows_what_was_recorded_whatever_the_documents_say(void **state)
{
	static const char *const situations[] = { "ban",
						  "disabled",
						  "failed-blocked",
						  "failed-start",
						  "fencing-failed",
						  "http-all-down",
						  "http-down",
						  "link-down",
						  "maintenance-mode",
						  "no-quorum",
						  "node-offline",
						  "node-unclean",
						  "server-drain-maint",
						  "ticket" };
	struct scene healthy, broken;
	scene_lab(&healthy, "healthy");
	for (size_t i = 0; i < ARRAY_SIZE(situations); i++) {
		scene_lab(&broken, situations[i]);
		assert_replayed(&broken, &broken);
		assert_replayed(&broken, &healthy);
		assert_replayed(&healthy, &broken);
		scene_done(&broken);
	}
	scene_hostile(&broken);
	assert_replayed(&broken, &broken);
	scene_done(&broken);
	scene_done(&healthy);
}

#define OFFLINE \
	SCHEMA_HEAD "cluster\twarning\nproblem\tnode-" \
		    "offline\nsubject\tn1\nabout\tnode\tn1\t\t\nsays\toffline\n"

static void unknown_keys_are_skipped_and_wrong_values_refused(void **state)
{
	assert_true(is_readable(OFFLINE "color\tred\n"));
	assert_false(is_readable(OFFLINE "severity\tfatal\n"));
	assert_false(is_readable(OFFLINE "below\t1\n"));
	assert_false(is_readable(OFFLINE "service\tweb\ncause\t1\n"));
	assert_false(is_readable(OFFLINE "problem\tno-dc\n"));
	assert_false(is_readable(OFFLINE "why\tcut off"));
	assert_false(is_readable(SCHEMA_HEAD "cluster\tcritical\n"));
	assert_false(is_readable("holter-diagnosis 2\ncluster\tok\n"));
	assert_false(is_readable(""));
}

static void a_document_with_random_damage_is_refused_or_consistent(void **state)
{
	struct scene w;
	struct bytes text = { 0 };
	unsigned seed = 85;
	size_t accepted = 0;
	scene_failing(&w);
	diagnosis_write(w.problems, DIAGNOSIS_WHOLE, &text);
	for (int i = 0; i < 500; i++) {
		char *damaged = arena_strdup(w.arena, text.data);
		for (int k = 0; k < 4; k++) {
			const size_t at = (size_t)rand_r(&seed) % text.len;
			damaged[at] = "\t\n%09x"[rand_r(&seed) % 6];
		}
		struct problems *shown = replay(&w, damaged);
		if (is_readable(damaged))
			accepted++;
		else
			assert_int_equal(shown->verdict, w.problems->verdict);
		for (size_t k = 0; k < shown->count; k++)
			assert_true(shown->items[k].cause == PROBLEM_NO_CAUSE ||
				    shown->items[k].cause < k);
		for (size_t k = 0; k < shown->incidents->count; k++) {
			const struct live_incident *it = &shown->incidents->items[k];
			assert_int_equal(it->phase != LIVE_OVER, k < shown->incidents->open_count);
			assert_non_null(headline_text(shown->incidents, it, shown->arena));
			for (size_t n = 0; n < it->root_count; n++)
				assert_int_equal(shown->items[it->roots[n]].incident, k + 1);
		}
		problems_free(shown);
	}
	assert_in_range(accepted, 1, 499);
	bytes_done(&text);
	scene_done(&w);
}

static void figures_are_recorded_rarely_and_facts_at_once(void **state)
{
	struct problem p = { .id = PROBLEM_APPLICATION_ERRORS,
			     .cause = PROBLEM_NO_CAUSE,
			     .evidence = "password=tulip" };
	const struct problems problems = { .items = &p, .count = 1, .path = &(struct path){ 0 } };
	struct pace pace = { 0 };
	int64_t now_ms = 0;
	int records = 0;
	for (; now_ms < CLOCK_DAY_MS; now_ms += 5000, p.statement.all++)
		records += pace_update(&pace, &problems, true, now_ms);
	assert_int_equal(records, 29);
	assert_null(strstr(pace.document.data, "tulip"));

	pace_hurry(&pace);
	assert_true(pace_update(&pace, &problems, false, now_ms));
	p.severity = SEVERITY_CRITICAL;
	assert_true(pace_update(&pace, &problems, true, now_ms));
	assert_false(pace_update(&pace, &problems, true, now_ms + CLOCK_DAY_MS));
	pace_done(&pace);
}

static struct problems *track(struct history *history, const struct scene *on, int64_t now_ms)
{
	history->is_continuous = true;
	history_observe(history, on->cluster, now_ms);
	struct problems *problems = problems_judge(on->cluster, history, now_ms, NULL);
	history_note(history, problems, now_ms);
	return problems;
}

/* One history is kept in memory, and the incidents of the other pass through text at each step. */
static void stored_incidents_continue_as_if_they_were_kept(void **state)
{
	static const char *const names[] = { "healthy",      "http-down",    "http-all-down",
					     "node-unclean", "node-offline", "failed-start" };
	struct scene scenes[ARRAY_SIZE(names)];
	struct history *kept = history_new(), *stored = history_new();
	unsigned seed = 103;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		scene_lab(&scenes[i], names[i]);
	int64_t now_ms = scenes[0].world.now_ms;
	for (size_t step = 0, at = 0; step < 200; step++) {
		struct bytes text = { 0 };
		if (rand_r(&seed) % 3 == 0)
			at = (size_t)rand_r(&seed) % ARRAY_SIZE(names);
		now_ms += rand_r(&seed) % 9000;
		struct problems *wanted = track(kept, &scenes[at], now_ms);
		struct problems *shown = track(stored, &scenes[at], now_ms);
		assert_same_incidents(shown->incidents, wanted->incidents, shown->arena);
		stored_write(stored->incidents, STORED_MEMORY, &text);
		live_incidents_unref(stored->incidents);
		stored->incidents = stored_read(&text);
		assert_non_null(stored->incidents);
		problems_free(shown);
		problems_free(wanted);
		bytes_done(&text);
	}
	history_free(kept);
	history_free(stored);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		scene_done(&scenes[i]);
}

static void the_memory_of_the_tracker_is_no_change_and_has_no_secret(void **state)
{
	struct scene w;
	struct pace pace = { 0 };
	scene_lab(&w, "http-down");
	struct live_incidents *all = w.problems->incidents;
	all->items[0].cause.statement.why = "password=tulip";
	assert_true(pace_update(&pace, w.problems, true, 0));
	assert_non_null(strstr(pace.document.data, "password="));
	assert_null(strstr(pace.document.data, "tulip"));
	all->items[0].active_ms = all->updated_ms += CLOCK_DAY_MS;
	assert_false(pace_update(&pace, w.problems, true, CLOCK_DAY_MS));
	all->items[0].phase = LIVE_RECOVERING;
	assert_true(pace_update(&pace, w.problems, true, CLOCK_DAY_MS));
	pace_done(&pace);
	scene_done(&w);
}

static void a_problem_in_later_words_keeps_its_code_severity_and_text(void **state)
{
#define LATER(live, key) \
	live key "\tapplication-unknown\t1=disk-melted\n" live "subject\tsda\n" live \
		 "severity\tcritical\n" live "reason\theat\n" live "about\tdisk\tsda\t\t\n" live \
		 "name\tsda\n" live "verb\tseems\n" live "says\tmolten\n"
	static const char problem[] = LATER("", "problem");
	static const char cause[] = LATER(STORED_KEY, "cause");
	static const char incident[] =
		"live\tincident\ti1\nlive\tphase\tcooling\nlive\tseverity\tcritical\n"
		"live\tdepth\track\nlive\tat\tdisk\tsda\t\nlive\tmember\tdisk-melted:sda\n"
		"live\tseen\t1\n";
	struct scene w;
	scene_lab(&w, "healthy");
	struct problems *shown = replay(
		&w, arena_printf(w.arena,
				 SCHEMA_HEAD "cluster\tcritical\nimpact\tsmoke\n%s%s%slive\tend\n",
				 problem, incident, cause));
	assert_int_equal(shown->verdict, SEVERITY_CRITICAL);
	assert_int_equal(shown->items[0].severity, SEVERITY_CRITICAL);
	assert_string_equal(shown->items[0].code, "disk-melted");
	assert_string_equal(shown->items[0].text, "sda seems molten");
	assert_int_equal(shown->incidents->count, 1);
	assert_string_equal(shown->incidents->items[0].id, "i1");
	assert_string_equal(shown->incidents->items[0].cause.text, shown->items[0].text);
	problems_free(shown);
	scene_done(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_problem_in_later_words_keeps_its_code_severity_and_text),
		cmocka_unit_test(a_replay_shows_what_was_recorded_whatever_the_documents_say),
		cmocka_unit_test(unknown_keys_are_skipped_and_wrong_values_refused),
		cmocka_unit_test(a_document_with_random_damage_is_refused_or_consistent),
		cmocka_unit_test(figures_are_recorded_rarely_and_facts_at_once),
		cmocka_unit_test(stored_incidents_continue_as_if_they_were_kept),
		cmocka_unit_test(the_memory_of_the_tracker_is_no_change_and_has_no_secret),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
