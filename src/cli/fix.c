/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter fix`: walks the operator through each problem's steps, or runs the safe ones
 * unattended. */

#include "cli/fix.h"

#include <ctype.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/do.h"
#include "cli/file_state.h"
#include "cli/fix_guard.h"
#include "cli/typed_answer.h"
#include "config/follow.h"
#include "config/settings.h"
#include "diagnosis/incidents/tracker.h"
#include "diagnosis/remedy/allow.h"
#include "diagnosis/remedy/sequence.h"
#include "diagnosis/wording/counted.h"
#include "diagnosis/wording/login.h"
#include "diagnosis/wording/sentence.h"
#include "engine/read_once.h"
#include "engine/replay/resume.h"
#include "engine/stored/owners.h"
#include "engine/stored/recordings.h"
#include "engine/stored/state.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "model/reason.h"
#include "model/remedy.h"
#include "model/source_title.h"
#include "model/tri.h"
#include "model/visibility.h"

enum fix_status {
	FIX_HEALED = 0,
	FIX_REFUSED = 1,
	FIX_FAILED = 2,
	FIX_PERSISTS = 3,
	FIX_NEEDS_OPERATOR = 4,
	FIX_SIGNALED = 128,
};

/* Health checks and monitors take this long to notice a repair. */
#define SETTLE_MS INT64_C(10000)

/* How long an unattended run waits for another one. */
#define TURN_MS INT64_C(900000)

/* A returning node gets a minute after Pacemaker's last action, which --wait alone would cut short. */
#define AFTERMATH_MS INT64_C(60000)

/* A running recorder writes at least a mark each minute. */
#define RECORDED_MS (2 * CLOCK_MINUTE_MS)

#define READ_TRIES 3

/* Ends a run in which new problems keep appearing. */
#define TURNS_MAX 100

/* A problem for which no further step is taken. */
struct fix_left {
	uint64_t key;
	enum fix_status status;
};

struct fixing {
	const struct settings *settings;
	const struct simulation *simulation; /* that replays a saved history, or NULL */
	bool is_saved; /* the state is that of a file */
	struct arena *arena;
	bool is_unattended;
	int lock; /* held by an unattended run; else -1 */

	/* The problem that was named, or NULL for all. */
	const char *code;
	const char *subject; /* NULL: any */
	/* Of const char *: what that problem and its root cause were about. On the way they may turn into other problems. */
	struct vec followed;

	struct read_once *reading; /* or NULL */
	const struct world_cluster *now; /* of that reading */
	const size_t *order; /* of its problems, by incident */
	bool *is_aftermath; /* for each of its root causes: it should pass by itself */
	struct live_incidents *incidents; /* followed across all readings; or NULL */
	const char *journal_name;

	struct remedy_sequence sequence;
	struct vec left; /* of struct fix_left */
	uint64_t announced; /* the key of the problem whose text was printed last */
	size_t seen_at_first; /* the number of sources, before any step */
	bool has_acted;
	bool has_failed;
	bool counts_anew; /* the last action was verified, or an operator has done a manual step */
	bool was_repaired; /* an operator has done a manual step, so an action that failed may work now */
	int signal_status; /* of a step that a signal has ended, or 0 */
};

static PRINTF_LIKE(1, 2) void fix_say(const char *fmt, ...)
{
	char text[2048];
	char shown[4096];
	TEXT_FORMAT(text, fmt);
	printf("%s\n", text_clean(text, shown, sizeof(shown)));
	fflush(stdout);
}

static uint64_t fix_key(const struct problem *p)
{
	return hash_text(hash_text(0, p->code), p->subject);
}

static void fix_release(struct fixing *f)
{
	read_once_free(f->reading);
	f->reading = NULL;
	f->now = NULL;
}

/* Reads the cluster. Requests that failed before a repair must not count after it. Otherwise each
 * reading continues the last one: a few seconds on their own can miss a fault by chance. */
static void fix_read_once(struct fixing *f)
{
	const struct read_once_options options = {
		.timeout_ms = settings_ms(f->settings, OPT_TIMEOUT, -1),
		.simulation = f->simulation,
		.acks = !f->is_saved,
		.counts = !f->is_saved,
		.counts_anew = f->counts_anew,
		.explains_fencing = !f->is_saved,
	};
	fix_release(f);
	struct error err;
	f->reading = read_once_run(f->settings, &options, &err);
	if (f->reading == NULL)
		exit(error_tell(&err, FIX_REFUSED));
	read_once_save_counts(f->reading);
	f->now = read_once_world(f->reading).clusters;
	f->journal_name = owners_find(OWNERS_ACTIONS(f->now->name), f->now->site, f->arena);
}

static bool fix_lacks_units(const struct cluster *cluster)
{
	for (size_t i = 0; cluster != NULL && i < cluster->snapshot->service_count; i++) {
		const struct snapshot_source *units = &cluster->snapshot->services[i];
		if (visibility_has_failed(units) && units->status.failure == FAILURE_LATE)
			return true;
	}
	return false;
}

/* A single reading cannot tell an aftermath from a fault, but a recorder has seen the cause. */
static void fix_resume_incidents(struct fixing *f)
{
	const char *dir = recordings_find(f->settings, f->now->site, f->arena, NULL);
	if (dir != NULL)
		f->incidents = resume_incidents(dir, RECORDED_MS, clock_wall_ms());
}

static void fix_track_incidents(struct fixing *f)
{
	const struct problems *problems = f->now->problems;
	struct live_incidents *all = tracker_follow(problems, f->incidents, clock_wall_ms());
	live_incidents_unref(f->incidents);
	f->incidents = all;
	f->order = live_incident_order(problems, all->arena);
	f->is_aftermath = arena_array(all->arena, problems->count, sizeof(bool));
	for (size_t n = 0; n < all->open_count; n++) {
		const struct live_incident *incident = &all->items[n];
		for (size_t i = 0; incident->is_waiting && i < incident->root_count; i++) {
			const struct problem *p = &problems->items[incident->roots[i]];
			/* Pacemaker keeps a past failure until it is cleaned up. */
			f->is_aftermath[incident->roots[i]] = !p->over || p->of_clients;
		}
	}
}

/* Failures that have stopped remain a warning for a minute, which can outlast their steps. */
static bool fix_is_fading(const struct fixing *f, const struct problem *p)
{
	if (!p->over || !p->of_clients || p->severity <= SEVERITY_INFO)
		return false;
	const size_t next = sequence_next(&f->sequence, problem_with_steps(p));
	return next == p->steps.count;
}

static bool fix_is_aftermath(const struct fixing *f, const struct problem *root)
{
	return f->is_aftermath[root - f->now->problems->items] || fix_is_fading(f, root);
}

static size_t fix_count_seen(const struct fixing *f)
{
	size_t seen = 0;
	for (size_t i = 0; i < f->now->snapshot->source_count; i++)
		seen += visibility_of(&f->now->snapshot->sources[i]) == VISIBILITY_SEEN;
	return seen;
}

/* A reading gives a node only seconds to report its units. Without them, a busy node would get no restart. */
static void fix_read(struct fixing *f)
{
	fix_read_once(f);
	for (size_t tries = 1; tries < READ_TRIES && fix_lacks_units(f->now->cluster); tries++)
		fix_read_once(f);
	if (f->announced == 0)
		f->seen_at_first = fix_count_seen(f);
	if (f->incidents == NULL && !f->is_saved)
		fix_resume_incidents(f);
	fix_track_incidents(f);
}

static const struct problem *fix_root(const struct problems *problems, const struct problem *p)
{
	while (p->cause != PROBLEM_NO_CAUSE)
		p = &problems->items[p->cause];
	return p;
}

static bool fix_is_named(const struct fixing *f, const struct problem *p)
{
	return same_text(p->code, f->code) && problem_has_subject(p, f->subject);
}

static bool fix_is_followed(const struct fixing *f, const char *name)
{
	return name != NULL && text_is_among(f->followed.items, f->followed.count, name);
}

static void fix_follow(struct fixing *f, const struct problem *p)
{
	const char *name = p->about.name;
	if (text_is_empty(name) || fix_is_followed(f, name))
		return;
	const char **slot = vec_add(&f->followed, sizeof(*slot));
	*slot = arena_strdup(f->arena, name);
}

static void fix_follow_named(struct fixing *f)
{
	const struct problems *problems = f->now->problems;
	for (size_t i = 0; i < problems->count; i++) {
		if (!fix_is_named(f, &problems->items[i]))
			continue;
		fix_follow(f, &problems->items[i]);
		fix_follow(f, fix_root(problems, &problems->items[i]));
	}
}

/* Whether a problem is to be fixed. A notice or an acknowledged problem is only if it was named. */
static bool fix_is_wanted(const struct fixing *f, const struct problem *p)
{
	if (fix_is_named(f, p))
		return true;
	if (p->severity <= SEVERITY_INFO || p->acked_until_ms != 0)
		return false;
	if (f->code == NULL)
		return p->cause == PROBLEM_NO_CAUSE;
	/* A node that is back has resources to lose again. */
	return f->has_acted && p->id != PROBLEM_NODE_LOSS_NOT_SURVIVED &&
	       (fix_is_followed(f, p->about.name) || fix_is_followed(f, p->about.proxy));
}

static const struct fix_left *fix_find_left(const struct fixing *f, const struct problem *p)
{
	VEC_FOREACH (const struct fix_left, left, &f->left) {
		if (left->key == fix_key(p))
			return left;
	}
	return NULL;
}

static void fix_leave(struct fixing *f, uint64_t key, enum fix_status status)
{
	VEC_ADD(&f->left, struct fix_left, key, status);
}

/* The root cause of the first wanted problem that has not been left, or NULL. An aftermath is last. */
static const struct problem *fix_choose(const struct fixing *f)
{
	const struct problems *problems = f->now->problems;
	const struct problem *aftermath = NULL;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[f->order[i]];
		const struct problem *root = fix_root(problems, p);
		if (!fix_is_wanted(f, p) || fix_find_left(f, root) != NULL)
			continue;
		if (!fix_is_aftermath(f, root))
			return problem_with_steps(root);
		if (aftermath == NULL)
			aftermath = problem_with_steps(root);
	}
	return aftermath;
}

static const struct problem *fix_find(const struct fixing *f, uint64_t key)
{
	const struct problems *problems = f->now->problems;
	for (size_t i = 0; i < problems->count; i++) {
		if (fix_key(&problems->items[i]) == key)
			return problem_with_steps(&problems->items[i]);
	}
	return NULL;
}

static void fix_print_problem(const struct problem *p)
{
	fix_say("%s: %s [%s%s%s]", severity_name(p->severity), p->text, p->code,
		p->subject[0] == '\0' ? "" : ":", p->subject);
	struct arena *arena = arena_new();
	const char *unknown = reason_unknown_text(p->reason, arena);
	if (unknown != NULL)
		fix_say("  %s", unknown);
	arena_free(arena);
}

static void fix_print_step(const struct fixing *f, const struct remedy *steps, size_t index)
{
	const struct remedy_step *step = &steps->items[index];
	fix_say("Step %zu of %zu%s: %s", index + 1, steps->count,
		step->kind == REMEDY_MANUAL ? " (manual)" : "", step->text);
	if (step->command != NULL)
		fix_say("  %s", remedy_shown_line(f->now->cluster, step, f->arena));
}

/* Reads the cluster until a goal holds or is unknown, for at most this long. */
static bool fix_await_goal(struct fixing *f, uint64_t problem, const struct remedy_step *step,
			   int64_t limit_ms)
{
	const int64_t end_ms = clock_mono_ms() + limit_ms;
	f->has_acted = true;
	for (;;) {
		fix_read(f);
		if (sequence_judge_goal(f->now->cluster, fix_find(f, problem), step->goal,
					step->goal_subject) != TRI_FALSE)
			return true;
		if (clock_mono_ms() >= end_ms)
			return false;
		fix_release(f);
		sleep(1);
	}
}

/* A copy that outlives the reading. */
static struct remedy_step fix_copy_step(struct fixing *f, const struct remedy_step *step)
{
	struct remedy_step copy = {
		.kind = step->kind,
		.action = step->action,
		.words = remedy_copy_argv(f->arena, step->words.items, step->words.count),
		.risk = step->risk,
		.goal = step->goal,
		.goal_subject = arena_strdup(f->arena, step->goal_subject),
		.text = arena_strdup(f->arena, step->text),
	};
	/* Without the step's tool, this is holter's command, which has a preview. */
	copy.command = remedy_line(f->now->cluster, &copy, f->arena);
	return copy;
}

static void fix_wait(struct fixing *f, uint64_t problem, const struct remedy_step *listed)
{
	const struct remedy_step step = fix_copy_step(f, listed);
	if (!fix_await_goal(f, problem, &step, settings_ms(f->settings, OPT_WAIT, -1)))
		fix_say("%s", sequence_goal_text(step.goal, step.goal_subject, f->arena));
}

/* The first letter of the answer; 'n' at the end of input. */
static char fix_ask(const char *question)
{
	char line[64];
	printf("%s", question);
	fflush(stdout);
	if (fgets(line, sizeof(line), stdin) == NULL)
		return 'n';
	return (char)tolower((unsigned char)line[0]);
}

static void fix_ask_operator(struct fixing *f, uint64_t problem, const struct remedy_step *listed)
{
	/* What follows a power-off is safe only if the node is off. */
	const bool may_skip = listed->task != MANUAL_POWER_OFF;
	const struct remedy_step step = fix_copy_step(f, listed);
	if (f->is_unattended) {
		fix_leave(f, problem, FIX_NEEDS_OPERATOR);
		return;
	}
	fix_release(f);
	for (;;) {
		const char answer = fix_ask(may_skip ? "Done? [y/N, s to skip] " : "Done? [y/N] ");
		if (answer == 's' && may_skip)
			return;
		if (answer != 'y') {
			fix_leave(f, problem, FIX_NEEDS_OPERATOR);
			return;
		}
		f->was_repaired = f->counts_anew = true;
		if (fix_await_goal(f, problem, &step, SETTLE_MS))
			return;
		fix_say("%s", sequence_goal_text(step.goal, step.goal_subject, f->arena));
		if (step.goal == GOAL_PROBLEM_GONE)
			return;
		fix_release(f);
	}
}

/* Runs `holter do` or `holter job` with the arguments of a step, and returns its exit status. */
static int fix_run(struct fixing *f, const struct remedy_step *step)
{
	struct settings settings = *f->settings;
	if (step->words.count > SETTINGS_ARGS_MAX)
		return FIX_REFUSED;
	memset(settings.args, 0, sizeof(settings.args));
	settings.arg_count = step->words.count - 1;
	memcpy(settings.args, step->words.items + 1, settings.arg_count * sizeof(*settings.args));
	fix_release(f);
	if (!remedy_is_operator_command(step->action))
		return job_main(&settings);
	if (!f->is_unattended)
		return do_run(&settings);
	settings.values[OPT_YES] = "";
	return do_run_unattended(&settings, step);
}

static bool fix_is_allowed(const struct fixing *f, const struct remedy_step *step)
{
	return step->allow == ALLOW_YES || (step->allow == ALLOW_IF_NAMED && f->code != NULL);
}

static void fix_hand_over(struct fixing *f, uint64_t problem, const struct remedy_step *step)
{
	fix_say("To preview and confirm it yourself: %s", step->command);
	fix_leave(f, problem, FIX_NEEDS_OPERATOR);
}

static void fix_act(struct fixing *f, const struct problem *p, const struct remedy_step *listed)
{
	const uint64_t problem = fix_key(p);
	const struct remedy_step step = fix_copy_step(f, listed);
	struct error err;
	if (f->is_unattended && !fix_is_allowed(f, listed)) {
		fix_say("Not run unattended: %s", allow_reason(listed->allow));
		fix_hand_over(f, problem, &step);
		return;
	}
	if (!f->was_repaired && !settings_bool(f->settings, OPT_RETRY) &&
	    !fix_guard_may_repeat(f->journal_name, &step, &err)) {
		fix_say("Skipped: %s; --retry runs it again", err.text);
		return;
	}
	const int status = fix_run(f, &step);
	if (status > FIX_SIGNALED) {
		f->signal_status = status;
	} else if (status == FIX_REFUSED && f->is_unattended) {
		fix_hand_over(f, problem, &step);
	} else if (status == FIX_REFUSED) {
		fix_leave(f, problem, FIX_REFUSED);
	} else {
		f->has_failed = f->has_failed || status == FIX_FAILED;
		f->counts_anew = status == EXIT_SUCCESS;
		fix_await_goal(f, problem, &step, status == EXIT_SUCCESS ? SETTLE_MS : 0);
	}
}

static bool fix_has_action(const struct problem *p)
{
	for (size_t i = 0; i < p->steps.count; i++) {
		if (p->steps.items[i].kind == REMEDY_ACT)
			return true;
	}
	return false;
}

/* Waits until an aftermath is gone, or there is something to do. */
static void fix_await_recovery(struct fixing *f, const struct problem *p)
{
	const uint64_t problem = fix_key(p);
	const int64_t begun_wall_ms = clock_wall_ms();
	const int64_t end_ms =
		clock_mono_ms() + AFTERMATH_MS + settings_ms(f->settings, OPT_WAIT, -1);
	fix_say("Waiting: %s", p->over ? "this has stopped, and should clear automatically"
				       : "the cause is gone, and its effects should clear");
	while (clock_mono_ms() < end_ms) {
		fix_release(f);
		sleep(1);
		fix_read(f);
		const struct problem *next = fix_choose(f);
		if (next == NULL || !fix_is_aftermath(f, next) || fix_find(f, problem) == NULL)
			return;
	}
	fix_leave(f, problem, FIX_PERSISTS);
	/* Others that had stopped before the wait have had the same time. */
	for (size_t i = 0; i < f->now->problems->count; i++) {
		const struct problem *other = &f->now->problems->items[i];
		if (fix_is_fading(f, other) && other->since_ms <= begun_wall_ms)
			fix_leave(f, fix_key(other), FIX_PERSISTS);
	}
}

/* Takes the next step of a problem. An inspection is only shown. */
static void fix_take_turn(struct fixing *f, const struct problem *p)
{
	const size_t next = sequence_next(&f->sequence, p);
	if (f->announced != fix_key(p))
		fix_print_problem(p);
	f->announced = fix_key(p);
	if (fix_is_aftermath(f, p)) {
		fix_await_recovery(f, p);
		return;
	}
	if (next == p->steps.count) {
		fix_say("holter has no further step for this problem");
		fix_leave(f, fix_key(p), fix_has_action(p) ? FIX_PERSISTS : FIX_NEEDS_OPERATOR);
		return;
	}
	const struct remedy_step *step = &p->steps.items[next];
	fix_print_step(f, &p->steps, next);
	sequence_take(&f->sequence, sequence_key(step), 0);
	if (step->kind == REMEDY_ACT)
		fix_act(f, p, step);
	else if (step->kind == REMEDY_MANUAL)
		fix_ask_operator(f, fix_key(p), step);
	else if (step->kind == REMEDY_WAIT)
		fix_wait(f, fix_key(p), step);
}

/* Lists the sources that could hide the named problem, and returns whether there are any. */
static bool fix_list_unread(const struct fixing *f)
{
	const struct snapshot *snapshot = f->now->snapshot;
	bool has_unread = false;
	/* The sources that showed a problem also show that it is gone. */
	if (f->code == NULL || (f->announced != 0 && fix_count_seen(f) >= f->seen_at_first))
		return false;
	struct arena *arena = arena_new();
	const struct login_gap gap = login_find_gap(f->now->problems, arena);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (!visibility_is_lost(source) || source->status.failure == FAILURE_PAGE_ELSEWHERE)
			continue;
		has_unread = true;
		if (gap.barrier == BARRIER_NONE || visibility_barrier(source) == BARRIER_NONE)
			fix_say("Not checked: %s cannot be read: %s", SOURCE_TITLE(source->name),
				source->status.reason);
	}
	if (gap.barrier != BARRIER_NONE) {
		const struct statement statement = login_statement(&gap, arena);
		fix_say("%s", sentence_whole(&statement, arena));
	}
	arena_free(arena);
	return has_unread;
}

/* Ends a run that has no problem left, and returns the exit status. */
static int fix_report_clear(const struct fixing *f)
{
	if (fix_list_unread(f))
		return FIX_NEEDS_OPERATOR;
	const char *unchecked = counted_unchecked(f->now->cluster, f->now->problems, f->arena);
	if (f->announced != 0)
		fix_say("Fixed");
	else if (unchecked != NULL)
		fix_say("Nothing to fix (%s)", unchecked);
	else
		fix_say("Nothing to fix");
	return FIX_HEALED;
}

/* Prints what remains, and returns the exit status. */
static int fix_conclude(const struct fixing *f)
{
	const struct problems *problems = f->now->problems;
	enum fix_status status = FIX_HEALED;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (!fix_is_wanted(f, p))
			continue;
		const struct fix_left *left = fix_find_left(f, fix_root(problems, p));
		const enum fix_status own = left == NULL ? FIX_PERSISTS : left->status;
		status = own > status ? own : status;
		fix_say("Not fixed: %s", p->text);
	}
	if (status == FIX_HEALED)
		return fix_report_clear(f);
	return f->has_failed ? FIX_FAILED : (int)status;
}

static int fix_walk(struct fixing *f)
{
	for (size_t turn = 0; turn < TURNS_MAX; turn++) {
		const struct problem *p = fix_choose(f);
		if (p == NULL)
			break;
		fix_take_turn(f, p);
		if (f->signal_status != 0)
			return f->signal_status;
		if (f->now == NULL)
			fix_read(f);
	}
	return fix_conclude(f);
}

/* Lists all steps, and previews the action that would come first. Later ones depend on its outcome. */
static int fix_preview(struct fixing *f)
{
	struct remedy_step first = { .kind = REMEDY_INSPECT };
	const struct problems *problems = f->now->problems;
	struct map listed = { 0 };
	for (size_t at = 0; at < problems->count; at++) {
		const struct problem *root = fix_root(problems, &problems->items[f->order[at]]);
		if (!fix_is_wanted(f, &problems->items[f->order[at]]) ||
		    !map_add(&listed, arena_printf(f->arena, "%s:%s", root->code, root->subject),
			     0))
			continue;
		const struct problem *p = problem_with_steps(root);
		fix_print_problem(p);
		if (fix_is_aftermath(f, p)) {
			fix_say("Wait: the cause is gone, and its effects should clear");
			continue;
		}
		for (size_t i = 0; i < p->steps.count; i++) {
			const struct remedy_step *step = &p->steps.items[i];
			fix_print_step(f, &p->steps, i);
			if (step->kind == REMEDY_ACT && !fix_is_allowed(f, step))
				fix_say("  not with --yes: %s", allow_reason(step->allow));
			if (first.kind == REMEDY_INSPECT && step->kind == REMEDY_ACT)
				first = fix_copy_step(f, step);
			else if (first.kind == REMEDY_INSPECT)
				first.kind = step->kind;
		}
	}
	if (listed.used == 0)
		return fix_report_clear(f);
	map_done(&listed);
	const char *unseen = counted_blind_spots(f->now->cluster, f->arena);
	if (unseen != NULL)
		fix_say("Note: %s", unseen);
	if (first.kind != REMEDY_ACT)
		return EXIT_SUCCESS;
	putchar('\n');
	if (f->is_saved && (f->simulation != NULL || f->now->cluster->cib == NULL)) {
		fix_say("To preview the effects, give holter the output of cibadmin --query");
		return EXIT_SUCCESS;
	}
	return fix_run(f, &first);
}

static bool fix_is_code(struct slice word)
{
	for (enum problem_code id = PROBLEM_NONE + 1; id < PROBLEM_CODE_COUNT; id++) {
		if (slice_is(word, problem_code_name(id)))
			return true;
	}
	return false;
}

static bool fix_parse_name(struct fixing *f, struct error *err)
{
	if (f->settings->arg_count == 0 || f->is_saved)
		return true;
	char *code = arena_strdup(f->arena, f->settings->args[0]);
	char *colon = strchr(code, ':');
	if (colon != NULL) {
		*colon = '\0';
		f->subject = colon + 1;
	}
	f->code = code;
	return fix_is_code(slice_of(code)) ||
	       error_set(err,
			 "unknown problem code '%s'; holter fix --preview shows the current ones",
			 code);
}

static bool fix_check_settings(const struct fixing *f, struct error *err)
{
	const struct settings *settings = f->settings;
	const struct follow *follow = settings->clusters[0].follow;
	if (!settings_check_one_cluster(settings, err))
		return false;
	if (follow != NULL)
		return error_set(err, "refused: this host only follows the cluster; log in to %s",
				 follow->host);
	if (settings_bool(settings, OPT_PREVIEW))
		return true;
	if (settings_is_read_only(settings))
		return error_set(err, "refused: holter is read-only; --preview shows the steps");
	if (!f->is_unattended && !typed_answer_is_possible())
		return error_set(err, "not confirmed: no terminal to prompt on and no --yes");
	return true;
}

/* on-problem starts a run for each incident at once. They take turns, so that each sees what the others have done. */
static bool fix_await_turn(struct fixing *f, struct error *err)
{
	const struct site_id site = owners_recall(&f->settings->clusters[0]);
	const struct owners_slot slot = { .kind = "fixing", .usual = "" };
	const char *cluster = owners_claim(&slot, &site, f->arena);
	const char *path = state_path("fixing-", cluster, f->arena, err);
	f->lock = path == NULL ? -1 : state_lock_within(path, TURN_MS, err);
	return f->lock != -1;
}

static int fix_begin(struct fixing *f)
{
	struct error err;
	if (!fix_parse_name(f, &err) || !fix_check_settings(f, &err))
		return error_tell(&err, FIX_REFUSED);
	if (f->is_unattended && !settings_bool(f->settings, OPT_PREVIEW) &&
	    !fix_await_turn(f, &err))
		return error_tell(&err, FIX_REFUSED);
	fix_read(f);
	fix_follow_named(f);
	return settings_bool(f->settings, OPT_PREVIEW) ? fix_preview(f) : fix_walk(f);
}

static int fix_perform(const struct settings *settings, const struct simulation *simulation,
		       bool is_saved)
{
	struct fixing f = {
		.settings = settings,
		.simulation = simulation,
		.is_saved = is_saved,
		.arena = arena_new(),
		.lock = -1,
		.is_unattended = settings_bool(settings, OPT_FIX_YES),
	};
	const int status = fix_begin(&f);
	fix_release(&f);
	if (f.lock != -1)
		close(f.lock);
	live_incidents_unref(f.incidents);
	sequence_done(&f.sequence);
	vec_done(&f.followed);
	vec_done(&f.left);
	arena_free(f.arena);
	return status;
}

int fix_main(const struct settings *settings)
{
	return fix_perform(settings, NULL, false);
}

static int fix_show_saved(const struct settings *settings, const struct simulation *simulation)
{
	return fix_perform(settings, simulation, true);
}

int fix_with_argument(const struct settings *settings, struct inputs *inputs)
{
	struct error err;
	const char *word = settings->args[0];
	const struct slice code = slice_before(slice_of(word), ":");
	/* A subject can have a slash, and a file's name a colon. */
	const bool is_file = subcommand_is_file(arena_strndup(settings->arena, code.s, code.len)) ||
			     access(word, F_OK) == 0;
	if (fix_is_code(code) || !is_file)
		return fix_main(settings);
	if (!settings_bool(settings, OPT_PREVIEW)) {
		error_set(&err, "refused: holter cannot act on a file; --preview shows the steps");
		return error_tell(&err, FIX_REFUSED);
	}
	const int status = file_state_show(settings, inputs, fix_show_saved, &err);
	return status < 0 ? error_tell(&err, FIX_REFUSED) : status;
}
