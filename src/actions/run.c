/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Executes a plan's steps, audits them, and waits for the expected outcome. */

#include "actions/run.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "actions/announce.h"
#include "actions/audit.h"
#include "actions/commands/carry_over.h"
#include "actions/commands/command.h"
#include "actions/commands/servers.h"
#include "actions/lock.h"
#include "actions/preflight.h"
#include "actions/request.h"
#include "actions/run_journal.h"
#include "actions/sandbox/preview.h"
#include "actions/service_verify.h"
#include "actions/temp_change_notes.h"
#include "actions/verify.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/error.h"
#include "base/io/io.h"
#include "base/io/request.h"
#include "base/io/timer.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/source.h"
#include "engine/engine.h"
#include "engine/simulation.h"
#include "model/tri.h"

/* How long a stop is waited for while the cluster makes no progress. */
#define STOP_STALL_MS ((int64_t)120000)

#define LOCK_POLL_MS 20

struct action_run {
	struct action_options options;
	struct arena *arena;
	struct run_journal *journal;
	size_t step; /* the current or next one; after the last: the outcome is verified */
	/* end of the last step that changes something, as older data does not show its effect; wall clock */
	int64_t acted_ms;
	int64_t acted_mono_ms;
	int64_t begun_ms; /* monotonic */
	int64_t begun_wall_ms;
	struct preflight *preflight; /* NULL: a simulation has no hosts */
	struct verification *verification; /* of a wait or of the outcome, or NULL */
	struct service_verify
		*service_verify; /* follows the verification of the outcome, or NULL */
	bool service_down; /* the services have failed their verification */
	const char *unseen; /* see struct action_result */
	struct temp_change_notes *temp_changes; /* NULL: none are kept */
	struct announcement *announcement; /* NULL: the cluster gets no record */
	struct would_move *would_move; /* tests whether the next step can be done, or NULL */
	const char *kept; /* see struct action_result */
	struct vec skipped; /* of const struct step *: those steps */
	struct action_result result;
	bool settling; /* the outcome has held once, and the scheduler's reaction is awaited */
	bool ended;
	bool stopping; /* before the next step */
	bool simulation_acts; /* the simulation runs a step */

	struct vec learned; /* of struct condition: expected too, known only from finished steps */
	struct vec missed; /* of const struct step *: failed, but the plan continued */
	struct bytes missed_why;
	const char *surprise; /* an effect that the person was not warned of, or NULL */
	enum action_outcome missed_as; /* outcome if everything else worked */

	const struct step *due; /* the current step as it is sent */
	struct io_job *job;
	struct request request;
	struct bytes answer;
	struct timer timer; /* for the next step, or this step's deadline */
};

static void run_set_timer(struct action_run *run, int64_t ms, void (*function)(void *))
{
	timer_start(run->options.io, &run->timer, ms, function, run);
}

static PRINTF_LIKE(2, 3) void run_report(struct action_run *run, const char *fmt, ...)
{
	char text[1024];
	TEXT_FORMAT(text, fmt);
	run->options.progress(run->options.user, text);
}

/* Writes a step, or the whole action (NULL), to the audit log. False with `err` if that is not possible. */
static bool run_audit(const struct action_run *run, const char *step, const char *outcome,
		      struct error *err)
{
	if (run->options.simulation != NULL)
		return true;
	const struct audit_record record = {
		.cluster = run->options.cluster,
		.command = run->options.command,
		.reason = step == NULL ? run->options.reason : NULL,
		.step = step,
		.outcome = outcome,
	};
	return audit_write(&record, clock_wall_ms(), err);
}

static enum run_journal_stage run_final_stage(const struct action_result *result)
{
	static const enum run_journal_stage stages[] = {
		[RUN_DONE] = RUN_JOURNAL_DONE,     [RUN_REFUSED] = RUN_JOURNAL_REFUSED,
		[RUN_FAILED] = RUN_JOURNAL_FAILED, [RUN_DIFFERENT] = RUN_JOURNAL_FAILED,
		[RUN_LATE] = RUN_JOURNAL_FAILED,   [RUN_STOPPED] = RUN_JOURNAL_STOPPED,
	};
	_Static_assert(ARRAY_SIZE(stages) == RUN_OUTCOME_COUNT, "one for each outcome");
	return result->service_down ? RUN_JOURNAL_DONE : stages[result->outcome];
}

static void run_report_done(void *data)
{
	struct action_run *run = data;
	run_journal_release(run->journal);
	run->options.done(run->options.user, &run->result);
}

static enum note_outcome run_note_outcome(enum action_outcome outcome)
{
	static const enum note_outcome outcomes[] = {
		[RUN_DONE] = NOTE_DONE,     [RUN_REFUSED] = NOTE_REFUSED,
		[RUN_FAILED] = NOTE_FAILED, [RUN_DIFFERENT] = NOTE_DIFFERENT,
		[RUN_LATE] = NOTE_LATE,     [RUN_STOPPED] = NOTE_STOPPED,
	};
	_Static_assert(ARRAY_SIZE(outcomes) == RUN_OUTCOME_COUNT, "one for each outcome");
	return outcomes[outcome];
}

static void run_end_written(void *user, const struct error *err)
{
	struct action_run *run = user;
	if (err != NULL)
		run_report(run, "could not write the journal: %s", err->text);
	timer_stop(&run->timer);
	if (run->announcement != NULL)
		announce_end(run->announcement, run_note_outcome(run->result.outcome),
			     clock_mono_ms() - run->begun_ms, run_report_done, run);
	else
		run_set_timer(run, 0, run_report_done);
}

static void run_finish(struct action_run *run, enum action_outcome outcome, const char *text)
{
	struct error err;
	if (run->ended)
		return;
	run->ended = true;
	if (run->missed.count > 0) {
		outcome = outcome == RUN_DONE || outcome == RUN_LATE ? run->missed_as : outcome;
		text = arena_printf(run->arena, "%s%s%s", run->missed_why.data,
				    text[0] == '\0' ? "" : "; ", text);
	}
	/* Requests through another HAProxy are not affected: report that. */
	if (outcome == RUN_DONE && run->options.plan->unheard != NULL)
		text = run->options.plan->unheard;
	if (outcome == RUN_DONE && run->surprise != NULL) {
		outcome = RUN_DIFFERENT;
		text = run->surprise;
	}
	run->result = (struct action_result){
		.outcome = outcome,
		.text = arena_strdup(run->arena, text),
		.measured = run->options.measured == NULL
				    ? NULL
				    : run->options.measured(run->options.user),
		.kept = run->kept,
		.steps_done = run->step,
		.service_down = run->service_down,
		.unseen = run->missed.count == 0 && run->surprise == NULL ? run->unseen : NULL,
	};
	if (run->temp_changes != NULL)
		temp_change_notes_save(run->temp_changes, run->step, outcome == RUN_DONE);
	verify_free(run->verification);
	run->verification = NULL;
	const char *word = action_note_audit_word(run_note_outcome(outcome));
	const char *audit_text =
		text[0] == '\0' ? word : arena_printf(run->arena, "%s: %s", word, text);
	if (run->result.measured != NULL)
		audit_text = arena_printf(run->arena, "%s%s%s", audit_text,
					  text[0] == '\0' ? ": " : "; ", run->result.measured);
	if (outcome == RUN_DONE && run->unseen != NULL)
		audit_text =
			arena_printf(run->arena, "%s; not verified: %s", audit_text, run->unseen);
	if (run->kept != NULL)
		audit_text = arena_printf(run->arena, "%s; %s", audit_text, run->kept);
	if (!run_audit(run, NULL, audit_text, &err))
		run_report(run, "%s", err.text);
	run_journal_end(run->journal, run_final_stage(&run->result), run->result.measured,
			run_end_written);
}

static void run_next_step(void *data);

/* Times are in whole milliseconds, so a poll with the same time as the end of a step may have
 * preceded it. Only those from the next millisecond on count. */
#define CLOCK_TICK_MS 1

static void run_continue(void *data)
{
	struct action_run *run = data;
	engine_read_again(run->options.engine);
	run_next_step(run);
}

static void run_step_written(void *user, const struct error *err)
{
	struct action_run *run = user;
	if (err != NULL)
		run_report(run, "could not write the journal: %s", err->text);
	run_set_timer(run, CLOCK_TICK_MS, run_continue);
}

static void run_advance(struct action_run *run)
{
	run->step++;
	run_journal_update(run->journal, run->step, run_step_written);
}

static void run_step_done(struct action_run *run)
{
	const struct step *step = plan_step(run->options.plan, run->step);
	if (step->kind != STEP_WAIT) {
		run->acted_ms = clock_wall_ms();
		run->acted_mono_ms = clock_mono_ms() + CLOCK_TICK_MS;
	}
	if (step->stay != NULL)
		VEC_PUSH(&run->learned, struct condition, step->until);
	if (run->temp_changes != NULL)
		temp_change_notes_step_done(run->temp_changes, run->step);
	if (run->options.stepped != NULL)
		run->options.stepped(run->options.user, step);
	run_advance(run);
}

/* Continues without this step, which the outcome reports. */
static void run_miss_step(struct action_run *run, enum action_outcome as, const char *why)
{
	const struct step *step = plan_step(run->options.plan, run->step);
	char text[512];
	VEC_PUSH(&run->missed, const struct step *, step);
	run->missed_as = as;
	bytes_join(&run->missed_why, "; ", "%s: %s", plan_step_text(step, text, sizeof(text)), why);
	run_report(run, "step not completed: %s", why);
	run_advance(run);
}

static void run_step_failed(struct action_run *run, const char *why)
{
	const struct step *step = plan_step(run->options.plan, run->step);
	const char *tool = step->kind == STEP_TOOL ? step->argv[0] : step->instance;
	const char *text = arena_printf(run->arena, "%s: %s", tool, why);
	if (step->silent != NULL)
		run_finish(run, RUN_REFUSED, why);
	else if (step->go_on)
		run_miss_step(run, RUN_FAILED, text);
	else
		run_finish(run, RUN_FAILED, text);
}

#define OUTPUT_LINES_MAX 200

/* Reports the output of the tool, at most OUTPUT_LINES_MAX lines. */
static void run_report_output(struct action_run *run)
{
	struct slice rest = slice_of(run->answer.len == 0 ? "" : run->answer.data);
	struct slice line;
	for (size_t i = 0; i < OUTPUT_LINES_MAX && lines_next(&rest, &line); i++)
		run_report(run, "%.*s", (int)line.len, line.s);
	if (rest.len > 0)
		run_report(run, "(output truncated)");
}

static void run_tool_done(void *user, const struct outcome *outcome)
{
	struct action_run *run = user;
	struct error err;
	run->job = NULL;
	timer_stop(&run->timer);
	const struct step *step = plan_step(run->options.plan, run->step);
	int64_t number;
	if (!action_answer(step, outcome, run->answer.data, run->answer.len, &number, &err)) {
		run_step_failed(run, err.text);
		return;
	}
	if (err.text[0] != '\0')
		run_report(run, "%s", err.text);
	if (step->shows_output)
		run_report_output(run);
	if (step->question != NULL) {
		struct condition *learned = vec_push(&run->learned, sizeof(*learned));
		*learned = step->until;
		learned->number = number;
		if (number == 0 && step->share > 0 && step->idles == NULL)
			run->surprise =
				arena_printf(run->arena,
					     "%s/%s now has weight 0 (%lld%% of its configured "
					     "weight) and gets no new clients",
					     learned->place, learned->name, (long long)step->share);
	}
	run_step_done(run);
}

static void run_deadline(void *data)
{
	struct action_run *run = data;
	const struct step *step = plan_step(run->options.plan, run->step);
	run_report(
		run,
		"%s is taking longer than %ds; still waiting, because killing it could be unsafe",
		step->kind == STEP_TOOL ? step->argv[0] : step->instance,
		(int)(RUN_DEADLINE_MS / 1000));
}

static void run_simulation_done(void *user, const struct error *err)
{
	struct action_run *run = user;
	run->simulation_acts = false;
	if (err == NULL)
		run_step_done(run);
	else
		run_step_failed(run, err->text);
}

static void run_stop_here(struct action_run *run)
{
	const struct plan *plan = run->options.plan;
	run_finish(run, RUN_STOPPED,
		   arena_printf(run->arena, "step %zu of %zu: %s", run->step + 1, plan->steps.count,
				plan_step(plan, run->step)->text));
}

static void run_lock_lost(void *data)
{
	struct action_run *run = data;
	io_cancel(run->job);
	run->job = NULL;
	if (run->step == 0)
		run_finish(run, RUN_REFUSED, ACTION_LOCK_LOST_TEXT);
	else
		run_stop_here(run);
}

/* Whether the step may be sent now. If the lock is lost, this also ends the run, from the loop. */
static bool run_check_lock(void *user)
{
	struct action_run *run = user;
	if (run->options.lock == NULL)
		return true;
	const int8_t is_held = action_lock_is_held(run->options.lock);
	if (is_held == TRI_FALSE)
		run_set_timer(run, 0, run_lock_lost);
	return is_held == TRI_TRUE;
}

static bool run_start_step(struct action_run *run, const struct step *step, struct error *err)
{
	const struct simulation *simulation = run->options.simulation;
	if (simulation != NULL) {
		run->simulation_acts = simulation->act != NULL
					       ? simulation->act(simulation->user, step,
								 run_simulation_done, run, err)
					       : error_set(err, "actions are not available here");
		return run->simulation_acts;
	}
	/* The step itself may prompt for a password, so the lock is checked again after that. */
	static const struct io_callbacks callbacks = { .done = run_tool_done,
						       .may_send = run_check_lock };
	char shown[2048];
	const struct source *source = action_source(step, run->options.engine);
	if (!action_request(step, source, engine_gate(run->options.engine),
			    run->options.plan->command->killable, run->arena, &run->request, err)) {
		if (step->go_on)
			run_miss_step(run, RUN_FAILED, err->text);
		return step->go_on;
	}
	if (!run_audit(run, step_command_text(step, shown, sizeof(shown)),
		       action_note_audit_word(NOTE_OPEN), err))
		return false;
	bytes_reset(&run->answer);
	run->request.cluster = engine_io_cluster(run->options.engine);
	run->request.answer = &run->answer;
	run->job = io_start(run->options.io, &run->request, &callbacks, run, err);
	if (run->job == NULL)
		return false;
	run_set_timer(run, RUN_DEADLINE_MS, run_deadline);
	return true;
}

static void run_verified(void *user, enum verify_verdict verdict, const char *why);

static void run_waits_longer(void *user, const char *what)
{
	run_report(user, "%s", what);
}

static const char *run_owed(void *user)
{
	const struct action_run *run = user;
	return run->options.owed(run->options.user);
}

/* `strict`: end at the time limit, even if an operation is under way. */
static void run_start_verification(struct action_run *run,
				   const struct condition *const *conditions, size_t count,
				   int64_t limit_ms, bool strict)
{
	bool at_end = run->step >= run->options.plan->steps.count;
	const struct verify_options options = {
		.io = run->options.io,
		.engine = run->options.engine,
		.conditions = conditions,
		.count = count,
		.since_mono_ms = run->acted_mono_ms,
		.since_ms = run->acted_ms,
		.acted_ms = run->begun_wall_ms,
		.limit_ms = limit_ms,
		.settles = run->settling,
		.preview = run->options.preview,
		.is_outcome = at_end,
		/* Pacemaker's operations delay nothing that is done without it. */
		.waits = strict || !preview_asks(run->options.plan) ? NULL : run_waits_longer,
		.owed = at_end && run->options.owed != NULL ? run_owed : NULL,
		.done = run_verified,
		.user = run,
	};
	run->verification = verify_new(&options);
}

static int64_t run_limit_ms(const struct action_run *run)
{
	const struct action_options *o = &run->options;
	return o->wait_ms >= 0 ? o->wait_ms : RUN_WAIT_MS + o->plan->slack_ms;
}

static void run_verify(struct action_run *run)
{
	const struct action_options *o = &run->options;
	const struct vec *watched =
		run->settling && o->preview != NULL ? &o->preview->watched : &(struct vec){ 0 };
	const size_t count =
		o->plan->expected.count + o->expected_count + watched->count + run->learned.count;
	const struct condition **all = arena_array(run->arena, count + 1, sizeof(*all));
	size_t n = 0;
	for (size_t i = 0; i < o->plan->expected.count; i++) {
		const struct condition *c = plan_expected(o->plan, i);
		/* A simulation has no fencing history. */
		if (run->options.simulation == NULL || c->kind != CONDITION_FENCED)
			all[n++] = c;
	}
	/* The preview covers one transition: a promotion, for one, may follow it. */
	for (size_t i = 0; !run->settling && i < o->expected_count; i++) {
		if (!preview_is_bystander(o->preview, o->expected[i].name))
			all[n++] = &o->expected[i];
	}
	VEC_FOREACH (const struct condition, place, watched)
		all[n++] = place;
	VEC_FOREACH (const struct condition, learned, &run->learned)
		all[n++] = learned;
	/* After a failed step the expected outcome cannot come. */
	if ((n == 0 && !run->settling) || (run->missed.count > 0 && run->missed_as == RUN_FAILED)) {
		run_finish(run, RUN_DONE, "");
		return;
	}
	if (run->options.simulation == NULL &&
	    action_ends_reading(o->plan, engine_source(o->engine, SECTION_PACEMAKER, NULL))) {
		run->options.measured = NULL;
		run->unseen = "holter reads the cluster on that node";
		run->kept = "check on another node where its resources are running now";
		run_finish(run, RUN_DONE, "");
		return;
	}
	run_report(run,
		   run->settling ? "waiting for the cluster to settle" : "verifying the result");
	run_start_verification(run, all, n, run_limit_ms(run), o->wait_ms >= 0);
}

/* Returns, in words, a server that is not in the state that was set, or NULL. HAProxy may accept a line without effect. */
static const char *run_find_unproven(const struct action_run *run, const struct step *step)
{
	const struct plan *plan = run->options.plan;
	const struct cluster *cluster = engine_cluster(run->options.engine);
	char wanted[512];
	char found[512];
	for (size_t i = 0; cluster != NULL && i < step->proves; i++) {
		const struct condition *c = plan_expected(plan, i);
		if (c->kind == CONDITION_SERVER &&
		    action_has_data_since(cluster->snapshot, c, run->acted_mono_ms,
					  run->acted_ms) &&
		    condition_judge(cluster, c) == TRI_FALSE)
			return arena_printf(run->arena, "expected that %s, but %s",
					    condition_text(c, wanted, sizeof(wanted)),
					    condition_found(cluster, c, found, sizeof(found)));
	}
	return NULL;
}

/* Adds to the outcome something that remains as it is, although the action has worked. */
static void run_note_kept(struct action_run *run, const char *text)
{
	run->kept = arena_join(run->arena, run->kept, "; ", text);
}

static void run_proven(void *user, const struct service_verify_result *result)
{
	struct action_run *run = user;
	const char *why = result->failure;
	if (why == NULL && result->held != NULL)
		run_note_kept(run, result->held);
	run->unseen = result->unseen;
	run->service_down = why != NULL && run->missed.count == 0;
	run_finish(run, why == NULL ? RUN_DONE : RUN_DIFFERENT, text_or(why, ""));
}

static void run_prove(struct action_run *run)
{
	service_verify_start(run->service_verify,
			     &(struct service_verify_options){
				     .io = run->options.io,
				     .engine = run->options.engine,
				     .limit_ms = MIN(run_limit_ms(run), RUN_WAIT_MS),
				     .done = run_proven,
				     .user = run,
			     });
}

static void run_outcome_holds(struct action_run *run)
{
	const struct action_options *o = &run->options;
	const bool goes_on =
		plan_reprobes(o->plan) || (o->preview != NULL && o->preview->feeds_back);
	if (!run->settling && o->simulation == NULL && goes_on) {
		run->settling = true;
		run_verify(run);
	} else if (run->service_verify != NULL) {
		run_prove(run);
	} else {
		run_finish(run, RUN_DONE, "");
	}
}

static void run_verified(void *user, enum verify_verdict verdict, const char *why)
{
	struct action_run *run = user;
	const struct plan *plan = run->options.plan;
	enum action_outcome outcome = verdict == VERIFY_DIFFERENT ? RUN_DIFFERENT : RUN_LATE;
	verify_free(run->verification);
	run->verification = NULL;
	if (run->step >= plan->steps.count) {
		if (verdict == VERIFY_UNSEEN)
			run->unseen = arena_strdup(run->arena, why);
		if (verdict == VERIFY_HOLDS)
			run_outcome_holds(run);
		else
			run_finish(run, outcome, why);
		return;
	}
	const struct step *step = plan_step(plan, run->step);
	const char *unproven = run_find_unproven(run, step);
	if (unproven != NULL) {
		run_finish(run, RUN_DIFFERENT, unproven);
	} else if (verdict == VERIFY_HOLDS) {
		run_step_done(run);
	} else if (!step->go_on) {
		run_finish(run, outcome, why);
	} else if (step->needed) {
		run_miss_step(run, outcome, why);
	} else {
		run_report(run, "stopped waiting: %s", why);
		run_step_done(run);
	}
}

/* All servers were taken out before the first wait for their sessions, so these share one limit. */
static int64_t run_step_limit_ms(const struct action_run *run, const struct step *step)
{
	if (step->until.kind != CONDITION_SERVER_IDLE)
		return step->limit_ms;
	return MAX(step->limit_ms - (clock_mono_ms() - run->acted_mono_ms), 0);
}

static void run_report_step(struct action_run *run, const struct step *step)
{
	char text[512];
	const struct cluster *cluster = engine_cluster(run->options.engine);
	const int64_t open = step->kind == STEP_WAIT && cluster != NULL
				     ? condition_count_sessions(cluster, &step->until)
				     : 0;
	const char *wait =
		open == 0 ? ""
			  : arena_printf(run->arena, " (%lld open, up to %llds)", (long long)open,
					 (long long)(run_step_limit_ms(run, step) + 500) / 1000);
	run_report(run, "step %zu of %zu: %s%s", run->step + 1, run->options.plan->steps.count,
		   plan_step_text(step, text, sizeof(text)), wait);
}

static void run_act_when_locked(void *data)
{
	struct action_run *run = data;
	struct error err;
	if (run->stopping) {
		run_stop_here(run);
		return;
	}
	run_set_timer(run, LOCK_POLL_MS, run_act_when_locked);
	if (!run_check_lock(run))
		return;
	timer_stop(&run->timer);
	if (!run_start_step(run, run->due, &err))
		run_finish(run, run->step == 0 ? RUN_REFUSED : RUN_FAILED, err.text);
}

static void run_act(struct action_run *run, const struct step *step)
{
	run->due = step;
	run_act_when_locked(run);
}

/* Runs the step, or leaves it out because of `why`, which the outcome reports. */
static void run_stay_tested(void *user, const char *why)
{
	struct action_run *run = user;
	const struct step *step = plan_step(run->options.plan, run->step);
	would_move_free(run->would_move);
	run->would_move = NULL;
	if (why == NULL) {
		run_report_step(run, step);
		run_act(run, step);
		return;
	}
	run_note_kept(run, arena_printf(run->arena, "%s: %s", step->kept, why));
	VEC_PUSH(&run->skipped, const struct step *, step);
	if (run->temp_changes != NULL)
		temp_change_notes_step_skipped(run->temp_changes, run->step);
	run_report(run, "%s: %s", step->kept, why);
	run_advance(run);
}

static void run_carry_over(struct action_run *run, const struct step *step)
{
	const struct cluster *cluster = engine_cluster(run->options.engine);
	struct step *aimed = arena_copy(run->arena, step, 1, sizeof(*step));
	const char *obstacle = cluster == NULL ? NULL : carry_over_aim(cluster, aimed, run->arena);
	if (obstacle == NULL) {
		VEC_PUSH(&run->learned, struct condition, aimed->until);
		run_act(run, aimed);
		return;
	}
	if (server_is_awaited(cluster, step->instance)) {
		run_miss_step(run, RUN_DIFFERENT, obstacle);
		return;
	}
	run_report(run, "skipped: %s", obstacle);
	/* Another host may have the server under a name that holter cannot match. */
	if (step->change.value != NULL &&
	    server_find_changed(cluster, step->instance, &step->change) == NULL)
		run_note_kept(run,
			      arena_printf(run->arena, "did not %s: %s", step->text, obstacle));
	run_advance(run);
}

static void run_next_step(void *data)
{
	struct action_run *run = data;
	const struct plan *plan = run->options.plan;
	if (run->step >= plan->steps.count) {
		if (run->options.acted != NULL)
			run->options.acted(run->options.user);
		run_verify(run);
		return;
	}
	if (run->stopping) {
		run_stop_here(run);
		return;
	}
	const struct step *step = plan_step(plan, run->step);
	/* A step with `stay` may still be left out. */
	if (step->stay == NULL)
		run_report_step(run, step);
	if (step->kind == STEP_WAIT) {
		const struct condition **one = arena_array(run->arena, 1, sizeof(*one));
		one[0] = &step->until;
		/* Going on early would cancel a restart, so --wait does not cut its stop short. */
		if (step->limit_ms == 0 && step->until.kind == CONDITION_STOPPED)
			run_start_verification(run, one, 1, STOP_STALL_MS, false);
		else if (step->limit_ms == 0)
			run_start_verification(run, one, 1, run_limit_ms(run),
					       run->options.wait_ms >= 0);
		else
			run_start_verification(run, one, 1, run_step_limit_ms(run, step), true);
	} else if (step->stay != NULL) {
		const struct would_move_options options = {
			.io = run->options.io,
			.engine = run->options.engine,
			.step = step,
			.limit_ms = run_limit_ms(run),
			.done = run_stay_tested,
			.user = run,
		};
		run->would_move = would_move_new(&options);
	} else if (step->carries_over) {
		run_carry_over(run, step);
	} else {
		run_act(run, step);
	}
}

static void run_begin_written(void *user, const struct error *err)
{
	struct action_run *run = user;
	if (err != NULL) {
		run_finish(run, RUN_REFUSED, err->text);
		return;
	}
	const struct action_options *o = &run->options;
	if (o->simulation == NULL)
		run->announcement = announce_new(&(struct announce_options){
			.io = o->io,
			.engine = o->engine,
			.plan = o->plan,
			.preview = o->preview,
			.command = o->command,
			.reason = o->reason,
		});
	if (run->announcement != NULL)
		announce_begin(run->announcement, run_next_step, run);
	else
		run_next_step(run);
}

static void run_start(void *data)
{
	struct action_run *run = data;
	struct error err;
	if (run->options.refusal != NULL)
		run_finish(run, RUN_REFUSED, run->options.refusal);
	else if (run_audit(run, NULL, action_note_audit_word(NOTE_OPEN), &err))
		run_journal_begin(run->journal, run_begin_written);
	else
		run_finish(run, RUN_REFUSED, err.text);
}

static void run_preflight_done(void *user, const struct error *err)
{
	struct action_run *run = user;
	if (err != NULL)
		run_finish(run, RUN_REFUSED, err->text);
	else
		run_start(run);
}

/* Notes what the end of the run compares with. A simulation has no clients, and leaves nothing behind. */
static void run_note_start(struct action_run *run)
{
	const struct action_options *o = &run->options;
	const struct world_cluster world = engine_world(o->engine);
	if (o->simulation != NULL || o->refusal != NULL || world.cluster == NULL)
		return;
	run->temp_changes = temp_change_notes_new(o->plan, &world);
	if (!o->skips_service_verify)
		run->service_verify =
			service_verify_new(engine_path(o->engine), o->plan, o->preview);
}

struct action_run *action_run_new(const struct action_options *options)
{
	struct action_run *run = xcalloc(1, sizeof(*run));
	run->options = *options;
	run->arena = arena_new();
	run->acted_ms = run->begun_wall_ms = clock_wall_ms();
	run->acted_mono_ms = run->begun_ms = clock_mono_ms();
	run->journal = run_journal_new(&(struct run_journal_options){
		.io = options->io,
		.engine = options->engine,
		.is_simulated = options->simulation != NULL,
		.stored_name = options->stored_name,
		.plan = options->plan,
		.command = options->command,
		.input = options->input,
		.continues = options->continues,
		.undo_of = options->undo_of,
		.missed = &run->missed,
		.user = run,
	});
	run_note_start(run);
	if (options->simulation != NULL || options->refusal != NULL)
		run_set_timer(run, 0, run_start);
	else
		run->preflight = preflight_new(&(struct preflight_options){
			.io = options->io,
			.engine = options->engine,
			.plan = options->plan,
			.done = run_preflight_done,
			.user = run,
		});
	return run;
}

void action_run_update(struct action_run *run)
{
	if (run->verification != NULL)
		verify_update(run->verification);
	/* A move takes seconds to test and remove its constraint, while clients are already served. */
	const struct plan *plan = run->options.plan;
	if (run->service_verify != NULL && run->step + 1 == plan->steps.count &&
	    plan_step(plan, run->step)->stay != NULL && engine_cluster(run->options.engine) != NULL)
		service_verify_observe(run->service_verify, engine_path(run->options.engine));
}

bool action_run_can_stop(const struct action_run *run)
{
	const struct plan *plan = run->options.plan;
	size_t left = plan->steps.count - run->step;
	return !run->ended && !run->stopping &&
	       (left > 1 || run->would_move != NULL ||
		(left == 1 && plan_step(plan, run->step)->kind == STEP_WAIT));
}

void action_run_stop(struct action_run *run)
{
	if (!action_run_can_stop(run))
		return;
	run->stopping = true;
	if (run->verification != NULL || run->would_move != NULL) {
		verify_free(run->verification);
		would_move_free(run->would_move);
		run->verification = NULL;
		run->would_move = NULL;
		run_stop_here(run);
	} else {
		run_report(run, "stopping after this step");
	}
}

size_t action_run_steps_done(const struct action_run *run)
{
	return run->step;
}

bool action_run_has_kept(const struct action_run *run, const struct step *step)
{
	VEC_FOREACH (const struct step *, skipped, &run->skipped) {
		if (*skipped == step)
			return true;
	}
	return false;
}

bool action_run_has_missed(const struct action_run *run, const struct step *step)
{
	VEC_FOREACH (const struct step *, missed, &run->missed) {
		if (*missed == step)
			return true;
	}
	return false;
}

bool action_run_is_acting(const struct action_run *run)
{
	return run->job != NULL || run->simulation_acts;
}

/* Ends all that could continue the run, including an unfinished write to the journal. */
static void run_cancel(struct action_run *run)
{
	timer_stop(&run->timer);
	run_journal_cancel(run->journal);
	preflight_free(run->preflight);
	service_verify_free(run->service_verify);
	verify_free(run->verification);
	would_move_free(run->would_move);
	io_cancel(run->job);
	run->preflight = NULL;
	run->service_verify = NULL;
	run->verification = NULL;
	run->would_move = NULL;
	run->job = NULL;
}

void action_run_interrupt(struct action_run *run, void (*recorded)(void *user), void *user)
{
	struct error err;
	run_cancel(run);
	if (!run->ended) {
		run->ended = true;
		run->result.outcome = RUN_STOPPED;
		const char *outcome = arena_printf(run->arena, "%s: holter was interrupted",
						   action_note_audit_word(NOTE_STOPPED));
		if (!run_audit(run, NULL, outcome, &err))
			run_report(run, "%s", err.text);
	}
	if (run->announcement == NULL)
		recorded(user);
	else
		announce_end(run->announcement, run_note_outcome(run->result.outcome),
			     clock_mono_ms() - run->begun_ms, recorded, user);
}

void action_run_free(struct action_run *run)
{
	if (run == NULL)
		return;
	run_cancel(run);
	announce_free(run->announcement);
	temp_change_notes_free(run->temp_changes);
	run_journal_free(run->journal);
	vec_done(&run->learned);
	vec_done(&run->missed);
	vec_done(&run->skipped);
	bytes_done(&run->missed_why);
	bytes_done(&run->answer);
	arena_free(run->arena);
	free(run);
}
