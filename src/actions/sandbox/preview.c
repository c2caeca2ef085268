/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/sandbox/preview.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/back.h"
#include "actions/interruption/durations.h"
#include "actions/interruption/transition.h"
#include "actions/sandbox/alternatives.h"
#include "actions/sandbox/baseline.h"
#include "actions/sandbox/durations_from_history.h"
#include "actions/sandbox/log_durations.h"
#include "actions/sandbox/placement.h"
#include "actions/sandbox/sandbox.h"
#include "actions/sandbox/tool.h"
#include "actions/sandbox/trial.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/log.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "collectors/source.h"
#include "model/cluster.h"
#include "model/names.h"
#include "parsers/simulate.h"

/* What the answer under way is of. */
enum stage {
	STAGE_STEP = 0, /* a step of the plan, on the copy */
	STAGE_STAY, /* the scheduler, after a step that is done only where something stays */
	STAGE_WAIT, /* the scheduler, before a wait of the plan */
	STAGE_END, /* the scheduler, after all */
	/* What follows where it is undone. That this cannot be found out is no failure. */
	STAGE_AFTER, /* the copy becomes what the scheduler wants */
	STAGE_UNDO, /* a step of the undo, on the copy */
	STAGE_BACK, /* the scheduler, after these */
};

struct preview_job {
	struct io *io;
	const struct plan *plan;
	preview_done_fn done;
	void *user;

	struct preview *preview;
	struct baseline *baseline;
	struct sandbox *sandbox; /* of the ground; NULL: the copy is not there yet */
	struct earlier *earlier; /* what it has learnt when the scheduler has answered counts */
	struct recorded *recorded; /* the same */
	struct log_durations *logged; /* read only if a duration is still missing then; or NULL */
	struct placement placement;
	enum stage stage;
	bool waits; /* the stage has ended, and what happens without the plan is not known yet */
	size_t step; /* of the plan, the next one */
	const struct step *undo; /* of the plan */
	size_t undo_count;
	size_t undone; /* of these steps */
	unsigned phase;
	bool changed; /* the copy is another than the scheduler saw last */
	struct bytes kept; /* the copy before a step that may be left out */
	const struct simulated_action *moved; /* by that step, as it seems; or NULL */
	int64_t begun_ms;

	const char *argv[6];
	struct others *others; /* NULL: there is nothing to compare a step with */
	struct baseline_run *
		check; /* whether the cluster would accept the copy; NULL: the tools compare it themselves */
	bool ended; /* but for these two, and the log */
	bool settles; /* the scheduler also makes what the copy becomes */
	bool judges; /* it also tells whether what is to stay does so */
	bool hastens; /* a wait was taken for over when all had happened that the scheduler wanted at first */
};

void preview_free(struct preview *preview)
{
	if (preview == NULL)
		return;
	vec_done(&preview->changes);
	vec_done(&preview->fencing);
	vec_done(&preview->expected);
	map_done(&preview->expected_ids);
	vec_done(&preview->began);
	vec_done(&preview->ended);
	vec_done(&preview->backends);
	vec_done(&preview->dependents);
	vec_done(&preview->balancers);
	vec_done(&preview->addresses);
	vec_done(&preview->warnings);
	vec_done(&preview->notes);
	vec_done(&preview->doubts);
	vec_done(&preview->watched);
	map_done(&preview->bystanders);
	vec_done(&preview->stopped);
	vec_done(&preview->prevented);
	vec_done(&preview->transitions);
	vec_done(&preview->again);
	vec_done(&preview->others);
	durations_done(&preview->durations);
	arena_free(preview->arena);
	free(preview);
}

/* Equal for two actions that differ at most in their reason and their present role. */
static const char *preview_action_key(const struct simulated_action *a, struct arena *arena)
{
	return arena_printf(arena, "%s\n%s\n%s\n%s\n%s\n%d", a->action, a->resource,
			    text_or(a->from, ""), text_or(a->to, ""), text_or(a->next_role, ""),
			    a->blocked);
}

static void preview_take_actions(struct preview *preview, const struct simulated *simulated,
				 const struct simulated *before, unsigned phase)
{
	struct arena *arena = arena_new();
	struct map pending = { 0 };
	struct map blocked = { 0 };
	for (size_t i = 0; i < before->action_count; i++)
		map_add(&pending, preview_action_key(&before->actions[i], arena), i);
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		if (change->action.blocked)
			map_add(&blocked, preview_action_key(&change->action, arena), 0);
	}
	for (size_t i = 0; i < simulated->action_count; i++) {
		const struct simulated_action *action = &simulated->actions[i];
		const char *key = preview_action_key(action, arena);
		/* What is blocked is so before each wait of the plan, and is listed once. */
		if (action->blocked && !map_add(&blocked, key, 0))
			continue;
		VEC_ADD(&preview->changes, struct preview_change, .action = *action,
			.anyway = map_get(&pending, key) != MAP_NONE, .phase = phase);
	}
	map_done(&pending);
	map_done(&blocked);
	arena_free(arena);
}

void preview_take(struct preview *preview, const struct simulated *simulated,
		  const struct simulated *before, unsigned phase)
{
	preview_take_actions(preview, simulated, before, phase);
	for (size_t i = 0; i < simulated->fencing_count; i++) {
		struct preview_fencing *fencing = vec_add(&preview->fencing, sizeof(*fencing));
		fencing->fencing = simulated->fencing[i];
		for (size_t k = 0; k < before->fencing_count && !fencing->anyway; k++)
			fencing->anyway =
				strcmp(fencing->fencing.node, before->fencing[k].node) == 0;
	}
}

void preview_expect(struct preview *preview, const struct placement *placement)
{
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		if (preview_find_expected(preview, change->action.resource) != NULL)
			continue;
		const struct condition end =
			placement_condition(placement, change->action.resource);
		preview_add_expected(preview, &end);
	}
}

static void job_free(struct preview_job *job)
{
	alternatives_free(job->others);
	baseline_run_free(job->check);
	durations_from_inputs_free(job->earlier);
	durations_from_recording_free(job->recorded);
	log_durations_free(job->logged);
	baseline_free(job->baseline);
	placement_done(&job->placement);
	bytes_done(&job->kept);
	free(job);
}

void preview_cancel(struct preview_job *job)
{
	if (job == NULL)
		return;
	/* What is running borrows its words from the preview. */
	struct preview *preview = job->preview;
	job_free(job);
	preview_free(preview);
}

/* A resource that an earlier action is moving runs nowhere for a moment. If the plan takes its new place away, the scheduler has no
 * action for it at all. */
static void preview_find_prevented(const struct preview_job *job)
{
	struct preview *preview = job->preview;
	const struct simulated *pending = baseline_before(job->baseline);
	for (size_t i = 0; pending != NULL && i < pending->action_count; i++) {
		const struct simulated_action *action = &pending->actions[i];
		if (action->blocked || strcmp(action->action, "start") != 0 ||
		    preview_find_expected(preview, action->resource) != NULL)
			continue;
		const struct condition end = placement_condition(&job->placement, action->resource);
		if (end.nodes.count == 0 &&
		    !text_is_among(preview->prevented.items, preview->prevented.count, end.name))
			VEC_PUSH(&preview->prevented, const char *, end.name);
	}
}

static bool preview_lacks_durations(const struct preview *preview)
{
	VEC_FOREACH (const struct transition *const, each, &preview->transitions) {
		const struct transition *t = *each;
		struct span span;
		for (size_t i = 0; t != NULL && i < t->count; i++) {
			if (!durations_estimate(&preview->durations, &t->actions[i], -1, &span))
				return true;
		}
	}
	return false;
}

static void finish(struct preview_job *job, const struct error *err);

static void preview_on_log(void *user)
{
	finish(user, NULL);
}

/* Ends the job; `err` NULL: there is a preview. */
static void finish(struct preview_job *job, const struct error *err)
{
	struct preview *preview = job->preview;
	job->ended = err == NULL && ((job->others != NULL && !alternatives_are_done(job->others)) ||
				     !baseline_run_is_done(job->check));
	if (err == NULL && !job->ended && preview_lacks_durations(preview))
		job->ended = log_durations_await(job->logged, preview_on_log, job);
	if (job->ended)
		return;
	preview->ok = err == NULL;
	if (err != NULL) {
		preview->error = *err;
		/* Tools run side by side, so it is chance how much of this was known when one failed. */
		preview->changes.count = 0;
		preview->fencing.count = 0;
	} else if (preview->asked) {
		preview_expect(preview, &job->placement);
		preview_find_prevented(job);
	}
	placement_copy(&job->placement, &preview->ended);
	preview->took_ms = clock_mono_ms() - job->begun_ms;
	preview_done_fn done = job->done;
	void *user = job->user;
	log_debug("preview: %zu changes in %lld ms%s%s", preview->changes.count,
		  (long long)preview->took_ms, err == NULL ? "" : ": ",
		  err == NULL ? "" : err->text);
	job_free(job);
	done(user, preview);
}

static void fail(struct preview_job *job, const struct error *err)
{
	finish(job, err);
}

static void tool_ended(void *user, const struct outcome *outcome);

/* Runs a tool on the copy; `written` is the file that it changes or makes, or NULL. */
static bool run(struct preview_job *job, enum stage stage, const char *const *argv,
		const char *written, struct error *err)
{
	job->stage = stage;
	bool ok = tool_run(sandbox_tool(job->sandbox), argv, written, tool_ended, job, err);
	if (ok)
		durations_from_recording_continue(job->recorded);
	return ok;
}

static bool ask_scheduler(struct preview_job *job, enum stage stage, struct error *err)
{
	return run(job, stage,
		   tool_graph_words(sandbox_tool(job->sandbox), job->settles, job->preview->arena),
		   TOOL_GRAPH, err);
}

/* Whether the scheduler can make what the copy becomes while it says what follows: from a host only one file comes back. */
static bool is_here(struct preview_job *job)
{
	return sandbox_tool(job->sandbox)->host == NULL;
}

static void checked(void *user)
{
	struct preview_job *job = user;
	struct error err;
	if (baseline_run_answer(job->check, &err) == NULL)
		fail(job, &err);
	else if (job->ended)
		finish(job, NULL);
}

/* Asks whether the cluster would accept what the steps have made of the copy: comparing it takes as long as all that is asked of it
 * meanwhile. What a step takes away that may be left out changes nothing in that. */
static bool check_copy(struct preview_job *job, struct error *err)
{
	const struct schema *schema = baseline_schema(job->baseline);
	struct xml_edit *cib = sandbox_cib(job->sandbox);
	if (schema->name[0] == '\0' || job->check != NULL)
		return true;
	baseline_schema_apply(schema, xml_edit_root(cib), true);
	job->check = baseline_run_start(job->io, sandbox_tool(job->sandbox)->host, cib, checked,
					job, err);
	baseline_schema_apply(schema, xml_edit_root(cib), false);
	return job->check != NULL;
}

/* A stop, a start and a monitor. */
#define ACTIONS_PER_MOVE 3

/* Asks what follows after all steps. The same run makes what the way back begins with, unless that could delay the answer. */
static bool ask_for_end(struct preview_job *job, struct error *err)
{
	const char *reason;
	const size_t most_actions = job->hastens ? 0 : job->preview->began.count * ACTIONS_PER_MOVE;
	job->undo = plan_undo(job->plan, job->plan->steps.count, job->preview->arena,
			      &job->undo_count, &reason);
	job->settles = job->undo != NULL && !job->plan->supposed && is_here(job) &&
		       sandbox_settles_quickly(job->sandbox, most_actions);
	return check_copy(job, err) && ask_scheduler(job, STAGE_END, err);
}

/* Whether something runs elsewhere in the end than before. */
static bool moves(const struct preview *preview)
{
	for (size_t i = 0; i < preview->changes.count; i++) {
		const struct preview_change *change = preview_change_at(preview, i);
		if (!change->anyway && !change->action.blocked &&
		    text_is_choice("move|migrate", change->action.action))
			return true;
	}
	return false;
}

/* The actions that the scheduler has listed last, without pseudo-actions; 0 if that is unknown. */
static size_t preview_count_last_actions(const struct preview *preview)
{
	const struct transition *const *last = vec_last(&preview->transitions, sizeof(*last));
	size_t count = 0;
	for (size_t i = 0; *last != NULL && i < (*last)->count; i++)
		count += !(*last)->actions[i].joins;
	return count;
}

/* Begins to find out whether what moves comes back, and is interrupted once more, when the plan is undone. False: there is nothing to
 * find out, or it would take too long. */
static bool look_back(struct preview_job *job)
{
	struct tool *tool = sandbox_tool(job->sandbox);
	struct arena *arena = job->preview->arena;
	struct error err;
	if (job->undo == NULL || job->plan->supposed || !moves(job->preview))
		return false;
	job->preview->back_skipped =
		!sandbox_settles_quickly(job->sandbox, preview_count_last_actions(job->preview));
	if (job->preview->back_skipped)
		return false;
	job->argv[0] = "crm_simulate";
	job->argv[1] = "--simulate";
	job->argv[2] = "--quiet";
	job->argv[3] = arena_printf(arena, "--xml-file=%s", tool_path(tool, TOOL_CIB));
	job->argv[4] = arena_printf(arena, "--save-output=%s", tool_path(tool, TOOL_NEXT));
	job->argv[5] = NULL;
	return run(job, STAGE_AFTER, job->argv, TOOL_NEXT, &err);
}

/* Carries out the next step of the undo on the copy, or asks the scheduler what follows. False: that is not possible. */
static bool undo_next(struct preview_job *job)
{
	struct error err;
	while (job->undone < job->undo_count && job->undo[job->undone].kind != STEP_TOOL)
		job->undone++;
	if (job->undone == job->undo_count)
		return ask_scheduler(job, STAGE_BACK, &err);
	const struct step *step = &job->undo[job->undone];
	/* When the constraint of a move back is removed, all stays where it is. */
	job->undone += back_is_move(step, job->undo_count - job->undone) ? 2 : 1;
	bool edits_cib = step->simulate == SIMULATE_SAME || step->simulate == SIMULATE_PARAMETER;
	return edits_cib && run(job, STAGE_UNDO, step->argv, TOOL_CIB, &err);
}

static bool next_step(struct preview_job *job, struct error *err);

/* The sandbox has carried out what the scheduler wants before a wait, or an injection. */
static void on_sandbox(void *user, const struct sandbox_result *result)
{
	struct preview_job *job = user;
	struct error err = result->error;
	if (!result->ok || !next_step(job, &err))
		fail(job, &err);
}

static void others_done(void *user)
{
	struct preview_job *job = user;
	if (job->ended)
		finish(job, NULL);
}

/* Begins to try a step for other nodes. Of several targets none is compared. */
static void begin_others(struct preview_job *job, const struct step *step)
{
	struct bytes cib = { 0 };
	if (step->other_count == 0 || job->plan->ends.count > 1)
		return;
	xml_edit_write(sandbox_cib(job->sandbox), &cib);
	job->others = alternatives_new(&(struct alternatives_options){
		.io = job->io,
		.host = sandbox_tool(job->sandbox)->host,
		.cib = cib.data,
		.len = cib.len,
		.step = step,
		.arena = job->preview->arena,
		.found = &job->preview->others,
		.done = others_done,
		.user = job,
	});
	bytes_done(&cib);
}

/* Whether a step to come changes something of Pacemaker's; where none does the scheduler's last word is that of the wait. */
static bool has_more_tools(const struct preview_job *job)
{
	for (size_t i = job->step; i < job->plan->steps.count; i++) {
		if (plan_step(job->plan, i)->kind == STEP_TOOL)
			return true;
	}
	return false;
}

/* A step of the plan on the copy. True where something runs now; false where it is done (`err` empty) or failed. */
static bool try_step(struct preview_job *job, const struct step *step, struct error *err)
{
	err->text[0] = '\0';
	if (step->kind == STEP_WAIT) {
		if (!job->changed || !has_more_tools(job))
			return false;
		job->changed = false;
		job->settles = is_here(job);
		return ask_scheduler(job, STAGE_WAIT, err);
	}
	if (step->kind != STEP_TOOL || step->simulate == SIMULATE_NOTHING)
		return false;
	job->changed = true;
	baseline_run_free(job->check);
	job->check = NULL;
	if (step->simulate == SIMULATE_FORGET || step->simulate == SIMULATE_PARAMETER) {
		trial_forget(sandbox_cib(job->sandbox), step->simulate_resource,
			     step->simulate_node);
		trial_erase_history(sandbox_cib(job->sandbox), step->simulate_erased);
		if (!sandbox_save(job->sandbox, err) || step->simulate == SIMULATE_FORGET)
			return false;
	}
	if (step->simulate == SIMULATE_LEAVE) {
		trial_leave(sandbox_cib(job->sandbox), step->simulate_node);
		sandbox_save(job->sandbox, err);
		return false;
	}
	if (step->simulate == SIMULATE_CONFIRM) {
		trial_confirm(sandbox_cib(job->sandbox), step->simulate_node);
		placement_clear(&job->placement, step->simulate_node);
		sandbox_save(job->sandbox, err);
		return false;
	}
	struct sandbox_injection injection;
	if (trial_injection(step, &injection))
		return sandbox_inject(job->sandbox, &injection, on_sandbox, job, err);
	if (step->stay != NULL) {
		bytes_reset(&job->kept);
		xml_edit_write(sandbox_cib(job->sandbox), &job->kept);
		if (!check_copy(job, err))
			return false;
	}
	begin_others(job, step);
	return run(job, STAGE_STEP, step->argv, TOOL_CIB, err);
}

/* Goes on with the plan: something runs then. False with `err`. */
static bool next_step(struct preview_job *job, struct error *err)
{
	while (job->step < job->plan->steps.count) {
		const struct step *step = plan_step(job->plan, job->step++);
		if (try_step(job, step, err))
			return true;
		if (err->text[0] != '\0')
			return false;
	}
	return ask_for_end(job, err);
}

/* The copy is there. */
static bool begin_steps(struct preview_job *job, struct error *err)
{
	struct preview *preview = job->preview;
	job->sandbox = baseline_sandbox(job->baseline);
	const struct xml_element *root = xml_edit_root(sandbox_cib(job->sandbox));
	durations_learn_all(&preview->durations, root);
	if (!num_i64(xml_edit_get(root, "admin_epoch"), 0, INT64_MAX, &preview->admin_epoch))
		preview->admin_epoch = -1;
	if (!num_i64(xml_edit_get(root, "epoch"), 0, INT64_MAX, &preview->epoch))
		preview->epoch = -1;
	return next_step(job, err);
}

/* Whether the plan says that a node is off which nobody could fence. */
static bool confirms(const struct plan *plan)
{
	for (size_t i = 0; i < plan->steps.count; i++) {
		if (plan_step(plan, i)->simulate == SIMULATE_CONFIRM)
			return true;
	}
	return false;
}

/* What happens without the plan. */
static const struct simulated *before(const struct preview_job *job)
{
	static const struct simulated nothing = { 0 };
	/* What waits for a fencing that does not come does not happen anyway. */
	return confirms(job->plan) ? &nothing : baseline_before(job->baseline);
}

/* Takes in what waits for what. Without that nothing is said of times. */
static void take_transition(struct preview_job *job)
{
	const struct transition *transition =
		tool_graph_take(sandbox_folder(job->sandbox), job->preview->arena);
	if (job->stage == STAGE_BACK)
		job->preview->back = transition;
	else
		*(const struct transition **)vec_push(&job->preview->transitions,
						      sizeof(transition)) = transition;
}

/* Takes in what the scheduler says. */
static bool take_scheduler(struct preview_job *job, struct error *err)
{
	struct simulated simulated = { 0 };
	const struct tool *tool = sandbox_tool(job->sandbox);
	if (!simulate_parse(tool_output(tool), tool->output.len, job->preview->arena, &simulated,
			    err))
		return error_prefix(err, "crm_simulate");
	take_transition(job);
	const size_t first = job->preview->changes.count;
	preview_take(job->preview, &simulated, before(job), job->phase);
	struct preview_change *changes = job->preview->changes.items;
	for (size_t i = first; i < job->preview->changes.count; i++)
		changes[i].from_host = placement_host(&job->placement, changes[i].action.from);
	placement_apply(&job->placement, &simulated);
	for (size_t i = first; i < job->preview->changes.count; i++)
		changes[i].to_host = placement_host(&job->placement, changes[i].action.to);
	job->phase++;
	return true;
}

/* The first thing that the scheduler does to one of these resources, or NULL. `may_start`: a start does not count. */
static const struct simulated_action *find_action(const struct simulated *simulated,
						  const char *const *ids, bool may_start)
{
	for (size_t i = 0; i < simulated->action_count; i++) {
		const struct simulated_action *action = &simulated->actions[i];
		if (action->blocked || (may_start && strcmp(action->action, "start") == 0))
			continue;
		for (size_t k = 0; ids[k] != NULL; k++) {
			if (name_is_of(action->resource, ids[k]))
				return action;
		}
	}
	return NULL;
}

/* Leaves a step out that would move something: the copy is again what it was. */
static bool leave_out(struct preview_job *job, const struct step *step,
		      const struct simulated_action *action, struct error *err)
{
	char text[512];
	struct preview *preview = job->preview;
	const struct preview_change change = { .action = { .action = action->action,
							   .resource = action->resource,
							   .from = action->from,
							   .to = action->to } };
	preview->goes_back =
		arena_strdup(preview->arena, preview_change_text(&change, text, sizeof(text)));
	/* Who is the better leader an agent tells anew after a promotion. */
	bool may_stay = text_is_choice("promote|demote", action->action);
	if (!may_stay) {
		const char **warning = vec_push(&preview->warnings, sizeof(*warning));
		*warning = arena_printf(preview->arena, "%s: without it, %s", step->kept,
					preview->goes_back);
	}
	return sandbox_load(job->sandbox, job->kept.data, job->kept.len, err);
}

/* Judges the last step, which is done only where something stays: else it is left out, and `stays` is false. */
static bool judge_stay(struct preview_job *job, bool *stays, struct error *err)
{
	struct preview *preview = job->preview;
	const struct tool *tool = sandbox_tool(job->sandbox);
	const struct step *step = plan_step(job->plan, job->step - 1);
	struct simulated simulated = { 0 };
	if (!simulate_parse(tool_output(tool), tool->output.len, preview->arena, &simulated, err))
		return error_prefix(err, "crm_simulate");
	const struct simulated_action *action =
		find_action(&simulated, step->stay, step->may_start);
	/* Behind a wait, all that the cluster had left to do before the plan is done. */
	if (job->phase == 0 && find_action(before(job), step->stay, false) != NULL)
		preview->unsettled = true;
	*stays = action == NULL;
	return *stays || leave_out(job, step, action, err);
}

/* The copy becomes what the scheduler has made of it. */
static bool take_next(struct preview_job *job, struct error *err)
{
	char *next = folder_file(sandbox_folder(job->sandbox), TOOL_NEXT);
	bool ok = sandbox_load_file(job->sandbox, next, err);
	free(next);
	return ok;
}

/* … or what a tool has. */
static bool take_changed(struct preview_job *job, struct error *err)
{
	return sandbox_load_file(job->sandbox, sandbox_cib_path(job->sandbox), err);
}

/* What follows a stage of the way back that has ended well. */
static void go_back(struct preview_job *job)
{
	struct error err;
	if (job->stage == STAGE_BACK) {
		take_transition(job);
		finish(job, NULL);
		return;
	}
	bool taken = job->stage == STAGE_AFTER ? take_next(job, &err) : take_changed(job, &err);
	if (!taken || !undo_next(job))
		finish(job, NULL);
}

/* Goes on after a step that a tool has carried out on the copy. */
static bool take_step(struct preview_job *job, struct error *err)
{
	if (!take_changed(job, err))
		return false;
	if (plan_step(job->plan, job->step - 1)->stay == NULL)
		return next_step(job, err);
	job->judges = !has_more_tools(job);
	return job->judges ? ask_for_end(job, err) : ask_scheduler(job, STAGE_STAY, err);
}

/* Whether the one step that is left is done only where something stays: the run for the end then tells whether a wait was really over. */
static bool can_hasten(const struct preview_job *job)
{
	size_t tools = 0;
	bool stays = false;
	for (size_t i = job->step; i < job->plan->steps.count; i++) {
		const struct step *step = plan_step(job->plan, i);
		tools += step->kind == STEP_TOOL;
		stays = stays || step->stay != NULL;
	}
	return tools == 1 && stays;
}

/* What a wait of the plan waits for is carried out on the copy. */
static bool take_wait(struct preview_job *job, struct error *err)
{
	bool settles = job->settles;
	job->settles = false;
	if (!take_scheduler(job, err) || (settles && !take_next(job, err)))
		return false;
	job->hastens = settles && can_hasten(job);
	if (!job->hastens)
		return sandbox_settle(job->sandbox, on_sandbox, job, err);
	return next_step(job, err);
}

/* Goes on without the last step, behind which all would be as it is: but for what the way back does. */
static bool end_without(struct preview_job *job, struct error *err)
{
	const struct step *step = plan_step(job->plan, job->step++);
	if (!leave_out(job, step, job->moved, err))
		return false;
	if (job->undo == NULL || !moves(job->preview) || !undo_next(job))
		finish(job, NULL);
	return true;
}

/* The copy has settled behind a wait. Where there was nothing left to do, the last step alone has moved what is to stay. */
static void on_settled(void *user, const struct sandbox_result *result)
{
	struct preview_job *job = user;
	struct error err;
	if (!result->ok || result->actions > 0 || job->moved == NULL)
		on_sandbox(job, result);
	else if (!end_without(job, &err))
		fail(job, &err);
}

/* Takes the last step back, and lets the copy settle first: the wait before it may not have been over. */
static bool settle_first(struct preview_job *job, const struct simulated *simulated,
			 struct error *err)
{
	job->hastens = job->judges = job->settles = false;
	const struct step *step = plan_step(job->plan, --job->step);
	job->moved = find_action(simulated, step->stay, step->may_start);
	return sandbox_load(job->sandbox, job->kept.data, job->kept.len, err) &&
	       sandbox_settle(job->sandbox, on_settled, job, err);
}

static bool take_end(struct preview_job *job, struct error *err)
{
	struct simulated simulated = { 0 };
	const struct tool *tool = sandbox_tool(job->sandbox);
	bool stays = true;
	if (job->hastens && !simulate_parse(tool_output(tool), tool->output.len,
					    job->preview->arena, &simulated, err))
		return error_prefix(err, "crm_simulate");
	if (simulated.action_count + simulated.fencing_count > 0)
		return settle_first(job, &simulated, err);
	if (job->judges && !judge_stay(job, &stays, err))
		return false;
	job->judges = false;
	if (!stays)
		return ask_for_end(job, err);
	if (!take_scheduler(job, err))
		return false;
	if (job->settles && moves(job->preview)) {
		job->settles = false;
		job->stage = STAGE_AFTER;
		go_back(job);
	} else if (!look_back(job)) {
		finish(job, NULL);
	}
	return true;
}

/* What follows the stage that has ended well. False with `err`. */
static bool go_on(struct preview_job *job, struct error *err)
{
	bool stays;
	job->waits = job->stage != STAGE_STEP && baseline_before(job->baseline) == NULL;
	if (job->waits)
		return true;
	switch (job->stage) {
	case STAGE_STEP: return take_step(job, err);
	case STAGE_STAY: return judge_stay(job, &stays, err) && next_step(job, err);
	case STAGE_WAIT: return take_wait(job, err);
	case STAGE_END: return take_end(job, err);
	default: go_back(job); return true;
	}
}

/* Asks the scheduler once more where it has failed at what only saves time: at the way to the end, which it may not find. */
static bool ask_otherwise(struct preview_job *job, struct error *err)
{
	bool settles = job->settles;
	job->settles = false;
	return settles && ask_scheduler(job, job->stage, err);
}

static void tool_ended(void *user, const struct outcome *outcome)
{
	struct preview_job *job = user;
	const struct tool *tool = sandbox_tool(job->sandbox);
	struct error err;
	bool steps = job->stage == STAGE_STEP;
	bool ok =
		steps ? tool_check(tool, outcome, &err) : tool_check_scheduler(tool, outcome, &err);
	if (!ok && job->stage > STAGE_END) {
		finish(job, NULL);
		return;
	}
	if (!ok && ask_otherwise(job, &err))
		return;
	if (!ok && steps)
		error_prefix(&err, "%s", plan_step(job->plan, job->step - 1)->argv[0]);
	if (!ok || !go_on(job, &err))
		fail(job, &err);
}

static void ground_changed(void *user)
{
	struct preview_job *job = user;
	struct error err;
	if (baseline_has_failed(job->baseline, &err) ||
	    (job->sandbox == NULL && !begin_steps(job, &err)) || (job->waits && !go_on(job, &err)))
		fail(job, &err);
}

bool preview_asks(const struct plan *plan)
{
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		/* A person's own command may change the cluster from here. */
		bool elsewhere =
			step->from_here && step->simulate == SIMULATE_NOTHING && !plan->unseen;
		if (step->kind == STEP_TOOL && !elsewhere)
			return true;
	}
	return false;
}

/* The cluster connects others than members again by itself. */
static bool comes_back(const struct step *step)
{
	return step->simulate == SIMULATE_REBOOT || step->simulate_erased != NULL ||
	       (step->simulate == SIMULATE_FENCE && step->simulate_resource != NULL);
}

/* Goes on with what is there of the ground. */
static bool begin(struct preview_job *job, const struct source *source,
		  const struct cluster *cluster, struct error *err)
{
	const char *inputs = source->kind == SOURCE_LOCAL ? EARLIER_DIR : source->inputs;
	/* The scheduler names what changes only: who leads, and goes on, is known by what runs now. */
	if (cluster->pacemaker == NULL)
		return error_set(err,
				 "Pacemaker status is unavailable, so resource state is unknown");
	if (job->baseline == NULL)
		job->baseline = baseline_new(job->io, source);
	baseline_set_changed(job->baseline, ground_changed, job);
	job->logged = log_durations_new(job->io, source, &job->preview->durations);
	if (inputs != NULL)
		job->earlier = durations_from_inputs_new(job->io, inputs, &job->preview->durations);
	return !baseline_has_failed(job->baseline, err) &&
	       (baseline_sandbox(job->baseline) == NULL || begin_steps(job, err));
}

struct preview_job *preview_start_on(struct baseline *baseline, struct io *io,
				     const struct source *source, const char *recording,
				     const struct plan *plan, const struct cluster *cluster,
				     preview_done_fn done, void *user)
{
	static const struct source off = { .kind = SOURCE_OFF, .name = "pacemaker" };
	struct preview_job *job = xcalloc(1, sizeof(*job));
	struct preview *preview = xcalloc(1, sizeof(*preview));
	struct error err;
	preview->arena = preview->durations.arena = arena_new();
	preview->admin_epoch = preview->epoch = -1;
	preview->asked = preview_asks(plan);
	*job = (struct preview_job){
		.io = io,
		.baseline = baseline,
		.plan = plan,
		.done = done,
		.user = user,
		.preview = preview,
		.begun_ms = clock_mono_ms(),
	};
	for (size_t i = 0; i < plan->steps.count; i++)
		preview->passing = preview->passing || comes_back(plan_step(plan, i));
	job->recorded = durations_from_recording_new(recording, &preview->durations);
	placement_init(&job->placement, preview->arena, cluster);
	placement_copy(&job->placement, &preview->began);
	placement_add_stopped(&job->placement, cluster, &preview->began);
	if (preview->asked && begin(job, source == NULL ? &off : source, cluster, &err))
		return job;
	finish(job, preview->asked ? &err : NULL);
	return NULL;
}

struct preview_job *preview_start(struct io *io, const struct source *source, const char *recording,
				  const struct plan *plan, const struct cluster *cluster,
				  preview_done_fn done, void *user)
{
	return preview_start_on(NULL, io, source, recording, plan, cluster, done, user);
}

char *preview_change_text(const struct preview_change *change, char *out, size_t size)
{
	const struct simulated_action *a = &change->action;
	const char *to = text_or(change->to_host, text_or(a->to, "nowhere"));
	const char *from = text_or(change->from_host, text_or(a->from, "nowhere"));
	const char *r = a->resource;
	if (text_is_choice("move|migrate", a->action))
		snprintf(out, size, "%s moves from %s to %s", r, from, to);
	else if (strcmp(a->action, "start") == 0)
		snprintf(out, size, "%s starts on %s", r, to);
	else if (strcmp(a->action, "stop") == 0)
		snprintf(out, size, "%s stops on %s", r, from);
	else if (strcmp(a->action, "promote") == 0)
		snprintf(out, size, "%s is promoted on %s", r, to);
	else if (strcmp(a->action, "demote") == 0)
		snprintf(out, size, "%s is demoted on %s", r, from);
	else
		snprintf(out, size, "%s: %s on %s", r, a->action, from);
	size_t len = strlen(out);
	if (a->reason != NULL)
		snprintf(out + len, size - len, " (%s)", a->reason);
	len = strlen(out);
	if (a->blocked)
		snprintf(out + len, size - len, " (blocked)");
	return out;
}

bool preview_stops(const struct preview *preview)
{
	for (size_t i = 0; i < preview->changes.count; i++) {
		const struct preview_change *change = preview_change_at(preview, i);
		if (!change->anyway && strcmp(change->action.action, "stop") == 0)
			return true;
	}
	return false;
}
