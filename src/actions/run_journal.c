/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes an action's progress and its undo steps to the journal. */

#include "actions/run_journal.h"

#include <unistd.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"
#include "actions/journal.h"
#include "actions/journal_reserve.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/error.h"
#include "base/io/timer.h"
#include "base/user.h"
#include "base/vec.h"

/* While another process writes to the journal, a write is tried again: for how long, and how often. */
#define WAIT_MS  5000
#define AGAIN_MS 20

/* False with `err`; `*busy`: another process is writing. */
typedef bool write_fn(struct run_journal *journal, bool *busy, struct error *err);

struct run_journal {
	struct run_journal_options options;
	struct arena *arena;
	int64_t id;
	struct clock_stamp clocks;
	int64_t begun_ms; /* monotonic */
	int held; /* descriptor that marks the entry as under way, or -1 */
	struct journal_reserve reserve;

	enum run_journal_stage stage;
	size_t steps_done;
	const char *measured;

	/* The write that is under way. */
	write_fn *write;
	run_journal_fn *written;
	int64_t until_ms; /* monotonic */
	struct timer timer;
};

struct run_journal *run_journal_new(const struct run_journal_options *options)
{
	struct arena *arena = arena_new();
	struct run_journal *journal = arena_alloc(arena, sizeof(*journal));

	*journal = (struct run_journal){ .options = *options,
					 .arena = arena,
					 .id = clock_wall_ms(),
					 .clocks = clock_stamp_now(),
					 .begun_ms = clock_mono_ms(),
					 .held = -1 };
	return journal;
}

/* The number of steps that an undo must take back. */
static size_t run_journal_count_begun(const struct run_journal *journal)
{
	const struct plan *plan = journal->options.plan;
	const size_t done = journal->steps_done;

	if (done == plan->steps.count || journal->stage == RUN_JOURNAL_STOPPED)
		return done;
	/* The current step may have worked. But one that settles earlier steps may also have failed,
	 * and then those still need their undo. */
	return plan_step(plan, done)->settles == 0 ? done + 1 : done;
}

static struct journal_entry run_journal_make_entry(const struct run_journal *journal)
{
	const struct run_journal_options *o = &journal->options;
	const struct plan *plan = o->plan;
	struct journal_entry entry = {
		.id = journal->id,
		.clocks = journal->clocks,
		.state = JOURNAL_STOPPED,
		.done = journal->steps_done,
		.total = plan->steps.count,
		.summary = plan->summary,
		.command = o->command,
		.user = user_name(),
		.target = plan->target,
		.left = plan->expected.items,
		.measured = journal->measured,
	};

	if (o->input != NULL)
		entry.input = *o->input;
	if (journal->stage == RUN_JOURNAL_DONE) {
		entry.state = JOURNAL_DONE;
		entry.left_count = plan->expected.count;
		entry.took_ms = clock_mono_ms() - journal->begun_ms + 1;
	} else if (journal->stage == RUN_JOURNAL_RUNNING) {
		entry.state = JOURNAL_BEGUN;
		/* If the action is interrupted and continued, it must not repeat finished work. */
		if (o->input != NULL)
			entry.input =
				command_input_left(o->input, plan, entry.done, journal->arena);
	}
	entry.undo = plan_undo(plan, run_journal_count_begun(journal), journal->arena,
			       &entry.undo_count, &entry.undo_reason);
	journal_note_places(&entry, plan, o->engine, journal->arena);
	return entry;
}

static bool run_journal_write_first(struct run_journal *journal, bool *busy, struct error *err)
{
	const struct run_journal_options *o = &journal->options;
	struct journal_entry entry = run_journal_make_entry(journal);

	if (!journal_reserve_take(&journal->reserve, o->stored_name, entry.total, err))
		return false;
	journal->held =
		journal_begin(o->stored_name, &entry, o->continues == NULL ? 0 : o->continues->id,
			      o->undo_of, busy, err);
	journal->id = entry.id;
	return journal->held != -1;
}

static bool run_journal_write_progress(struct run_journal *journal, bool *busy, struct error *err)
{
	const struct journal_entry entry = run_journal_make_entry(journal);

	return journal_write(journal->options.stored_name, &entry, busy, err);
}

static bool run_journal_write_last(struct run_journal *journal, bool *busy, struct error *err)
{
	const struct journal_entry entry = run_journal_make_entry(journal);

	return journal_write_end(journal->options.stored_name, &entry, &journal->reserve, busy,
				 err);
}

static bool run_journal_withdraw(struct run_journal *journal, bool *busy, struct error *err)
{
	const struct run_journal_options *o = &journal->options;

	if (o->continues == NULL)
		return journal_forget(o->stored_name, journal->id, busy, err);

	/* The interrupted action stays interrupted. */
	struct journal_entry entry = *o->continues;
	entry.id = journal->id;
	entry.clocks = journal->clocks;
	return journal_write(o->stored_name, &entry, busy, err);
}

/* The action that an undo takes back keeps the steps that have failed or not begun. */
static bool run_journal_mark_undone(struct run_journal *journal, bool *busy, struct error *err)
{
	const struct run_journal_options *o = &journal->options;
	const struct plan *plan = o->plan;
	struct step *left = arena_array(journal->arena, plan->steps.count + 1, sizeof(*left));
	size_t count = 0;

	VEC_FOREACH (const struct step *, missed, o->missed) {
		if ((*missed)->kind != STEP_WAIT)
			left[count++] = **missed;
	}
	for (size_t i = journal->steps_done; i < plan->steps.count; i++) {
		if (plan_step(plan, i)->kind != STEP_WAIT)
			left[count++] = *plan_step(plan, i);
	}
	return journal_mark_undone(o->stored_name, o->undo_of, left, count, busy, err);
}

static void run_journal_try(void *user);

static void run_journal_start(struct run_journal *journal, write_fn *write, run_journal_fn *written)
{
	journal->write = write;
	journal->written = written;
	journal->until_ms = clock_mono_ms() + WAIT_MS;
	if (journal->options.is_simulated)
		written(journal->options.user, NULL);
	else
		run_journal_try(journal);
}

static void run_journal_try(void *user)
{
	struct run_journal *journal = user;
	const struct run_journal_options *o = &journal->options;
	struct error err;
	bool busy = false;
	const bool ok = journal->write(journal, &busy, &err);
	/* After its own entry, an undo updates the entry of the action that it takes back. */
	const bool undoes = o->undo_of > 0 && journal->stage != RUN_JOURNAL_REFUSED;

	if (!ok && busy && clock_mono_ms() < journal->until_ms)
		timer_start(o->io, &journal->timer, AGAIN_MS, run_journal_try, journal);
	else if (ok && undoes && journal->write != run_journal_mark_undone)
		run_journal_start(journal, run_journal_mark_undone, journal->written);
	else
		journal->written(o->user, ok ? NULL : &err);
}

void run_journal_begin(struct run_journal *journal, run_journal_fn *written)
{
	run_journal_start(journal, run_journal_write_first, written);
}

void run_journal_update(struct run_journal *journal, size_t steps_done, run_journal_fn *written)
{
	journal->steps_done = steps_done;
	run_journal_start(journal, run_journal_write_progress, written);
}

void run_journal_end(struct run_journal *journal, enum run_journal_stage stage,
		     const char *measured, run_journal_fn *written)
{
	journal->stage = stage;
	journal->measured = measured;
	if (stage != RUN_JOURNAL_REFUSED)
		run_journal_start(journal, run_journal_write_last, written);
	else if (journal->held != -1)
		run_journal_start(journal, run_journal_withdraw, written);
	else
		written(journal->options.user, NULL); /* it was refused before it had an entry */
}

void run_journal_cancel(struct run_journal *journal)
{
	timer_stop(&journal->timer);
}

void run_journal_release(struct run_journal *journal)
{
	if (journal->held != -1)
		close(journal->held);
	journal->held = -1;
	journal_reserve_drop(&journal->reserve);
}

void run_journal_free(struct run_journal *journal)
{
	run_journal_cancel(journal);
	run_journal_release(journal);
	arena_free(journal->arena);
}
