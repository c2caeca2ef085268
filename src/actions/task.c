/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state machine of one action: plan, preview, confirm, lock, check again and run. */

#include "actions/task.h"

#include <stdlib.h>
#include <string.h>

#include "actions/agent_query.h"
#include "actions/commands/back.h"
#include "actions/commands/lookup.h"
#include "actions/interruption/measured.h"
#include "actions/lock.h"
#include "actions/request.h"
#include "actions/run.h"
#include "actions/sandbox/baseline.h"
#include "actions/sandbox/preview.h"
#include "actions/socket_level.h"
#include "actions/sudo_note.h"
#include "actions/text.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "engine/engine.h"
#include "engine/stored/owners.h"
#include "model/cluster.h"
#include "model/fencing.h"
#include "model/live_incident.h"
#include "model/override.h"
#include "model/snapshot.h"
#include "model/visibility.h"

/* How long a confirmed action waits for its sources to be read again. After that it goes by the CIB alone, which the preview reads. */
#define REREAD_MS      ((int64_t)5000)
#define REREAD_POLL_MS ((int64_t)10)

struct task *task_new(const struct task_options *options, const char *cluster)
{
	struct task *task = xcalloc(1, sizeof(*task));
	task->options = *options;
	task->cluster = xstrdup(cluster);
	task->arena = arena_new();
	task->stored_name = owners_find(OWNERS_ACTIONS(cluster), engine_world(options->engine).site,
					task->arena);
	return task;
}

void task_free(struct task *task)
{
	if (task == NULL)
		return;
	timer_stop(&task->timer);
	action_lock_free(task->lock);
	agent_query_free(task->query);
	socket_level_free(task->levels);
	preview_cancel(task->job);
	baseline_free(task->options.baseline);
	action_run_free(task->run);
	measured_free(task->measured);
	preview_free(task->preview);
	plan_free(task->plan);
	vec_done(&task->lines);
	vec_done(&task->confirmed);
	vec_done(&task->difference);
	arena_free(task->arena);
	free(task->cluster);
	journal_done(&task->journal);
	free(task);
}

/* Planning. */

static struct plan *task_plan_undo(const struct engine *engine, const struct journal_entry *entry,
				   int64_t now_ms)
{
	const struct back back = {
		.summary = entry->summary,
		.target = entry->target,
		.user = entry->user,
		.done_ms = entry->id,
		.undo = entry->undo,
		.undo_count = entry->undo_count,
		.left = entry->left,
		.left_count = entry->left_count,
	};
	struct plan *plan = back_plan(&back, engine_cluster(engine), now_ms);
	plan_date(plan, engine_cluster(engine));
	return plan;
}

static struct plan *task_plan_undo_again(const struct task *task, struct error *err)
{
	struct journal journal;
	struct plan *plan = NULL;
	if (journal_read(&journal, task->stored_name, err)) {
		const struct journal_entry *entry = journal_entry_of(&journal, task->undo_of);
		/* With the time of the first plan: the text contains the age of the action. */
		if (entry != NULL)
			plan = task_plan_undo(task->options.engine, entry, task->plan->planned_ms);
		else
			error_set(err, "the action is no longer in the journal");
	}
	journal_done(&journal);
	return plan;
}

/* Plans the command or the undo on the current cluster. The caller frees the plan. NULL with `err`. */
static struct plan *task_make_plan(const struct task *task, struct error *err)
{
	if (task->undo_of != 0)
		return task_plan_undo_again(task, err);
	struct command_input input = task->input;
	input.cluster = engine_cluster(task->options.engine);
	input.now_ms = clock_wall_ms();
	struct plan *plan = journal_plan(&input, task->stored_name, err);
	if (plan != NULL)
		sudo_note_add(plan, task->options.engine);
	return plan;
}

/* Whether Pacemaker has answered, if the plan needs it: its first answer may come after those of other sources. A
 * failed source is not waited for. */
static bool task_is_read(const struct plan *plan, const struct cluster *cluster, struct error *err)
{
	const struct snapshot *snapshot = cluster->snapshot;
	for (size_t i = 0; preview_asks(plan) && i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER &&
		    visibility_of(source) == VISIBILITY_AWAITED)
			return error_set(err, "Pacemaker has not responded yet");
	}
	return true;
}

bool task_command(struct task *task, const struct command_input *input, struct error *err)
{
	task->input = command_input_copy(input, task->arena);
	task->input.earlier = input->earlier;
	task->input.earlier_count = input->earlier_count;
	task->command = command_text(&task->input, task->arena);
	if (engine_cluster(task->options.engine) == NULL)
		return error_set(err, "no cluster data yet");
	task->plan = task_make_plan(task, err);
	/* A job goes on to stop the host, and has warned of the requests that this costs. */
	if (task->plan != NULL && task->plan->undrainable != NULL &&
	    !task->options.skips_service_verify)
		return error_set(err, "%s", task->plan->undrainable);
	return task->plan != NULL &&
	       task_is_read(task->plan, engine_cluster(task->options.engine), err);
}

bool task_continue(struct task *task, int64_t id, struct error *err)
{
	if (!journal_read(&task->journal, task->stored_name, err))
		return false;
	task->continues = journal_entry_of(&task->journal, id);
	if (task->continues == NULL)
		return error_set(err, "the action is no longer in the journal");
	struct command_input input = task->continues->input;
	if (input.command == NULL)
		return error_set(err, "the journal has no usable command for this action");
	/* The plan omits the steps that are done already, but its undo needs them. */
	input.earlier = task->continues->undo;
	input.earlier_count = task->continues->undo_count;
	return task_command(task, &input, err);
}

bool task_undo(struct task *task, const struct journal_entry *entry, struct error *err)
{
	if (engine_cluster(task->options.engine) == NULL)
		return error_set(err, "no cluster data yet");
	task->undo_of = entry->id;
	task_plan(task, task_plan_undo(task->options.engine, entry, clock_wall_ms()));
	return task_is_read(task->plan, engine_cluster(task->options.engine), err);
}

void task_plan(struct task *task, struct plan *plan)
{
	task->command = plan->command->name;
	task->plan = plan;
	plan_date(plan, engine_cluster(task->options.engine));
}

/* Previewing and checking. */

static void task_set_stage(struct task *task, enum task_stage stage)
{
	task->stage = stage;
	task->options.changed(task->options.user);
}

static void task_refresh_lines(struct task *task)
{
	task->lines.count = 0;
	task->difference.count = 0;
	const struct equivalents in = action_equivalents(task->options.engine);
	action_lines_in(task->plan, task->preview, &in, &task->lines);
}

static void task_start_run(struct task *task, const char *refusal);

/* Calls `released` once the lock is released, at once if there is none. */
static void task_unlock(struct task *task, void (*released)(void *user))
{
	if (task->lock == NULL)
		released(task);
	else
		action_lock_release(task->lock, released);
}

static void task_ask(void *user)
{
	struct task *task = user;
	action_lock_free(task->lock);
	task->lock = NULL;
	task_set_stage(task, TASK_ASKING);
}

static void task_previewed(void *user, struct preview *preview)
{
	struct task *task = user;
	struct preview *before = task->preview;
	bool checking = task->stage == TASK_CHECKING;
	task->job = NULL;
	task->preview = preview;
	preview_judge(preview, task->plan, engine_cluster(task->options.engine),
		      engine_path(task->options.engine));
	const struct names below_admin = socket_level_list_low(task->levels, task->arena);
	task->successors = successors_add(task->plan, preview, engine_cluster(task->options.engine),
					  &below_admin);
	bool too_long = task->options.at_most_ms >= 0 &&
			!preview_is_within(preview, task->options.at_most_ms, NULL);
	task->differs =
		checking && (task->differs || too_long || !preview_is_same(before, preview));
	task->effects_differ = checking && (too_long || !preview_only_starts_more(before, preview));
	if (task->differs) {
		char text[1024];
		action_changed_text(before, preview, engine_cluster(task->options.engine), text,
				    sizeof(text));
		task->meanwhile = arena_strdup(task->arena, text);
	}
	preview_free(before);
	task_refresh_lines(task);
	if (task->differs)
		action_difference(task->plan, &task->confirmed, &task->lines, &task->difference);
	if (checking && !task->differs)
		task_start_run(task, NULL);
	else
		task_unlock(task, task_ask);
}

/* Returns the baseline for the first preview. NULL: there is none, or it is out of date, so the preview reads its own. */
static struct baseline *task_take_baseline(struct task *task)
{
	struct baseline *baseline = task->options.baseline;
	task->options.baseline = NULL;
	if (baseline == NULL || baseline_is_fresh(baseline))
		return baseline;
	baseline_free(baseline);
	return NULL;
}

static void task_start_preview(struct task *task)
{
	const struct source *source = engine_source(task->options.engine, SECTION_PACEMAKER, NULL);
	struct preview_job *job =
		preview_start_on(task_take_baseline(task), task->options.io, source,
				 engine_recording(task->options.engine), task->plan,
				 engine_cluster(task->options.engine), task_previewed, task);
	/* NULL: the preview has ended inside the call. */
	if (job != NULL)
		task->job = job;
}

static void task_agent_read(void *user);

/* Returns whether the query is running. Otherwise the input has the reason why the metadata is unavailable. */
static bool task_query_agent(struct task *task)
{
	const struct source *source = engine_source(task->options.engine, SECTION_PACEMAKER, NULL);
	struct agent_parameters *agent = arena_array(task->arena, 1, sizeof(*agent));
	agent->agent = arena_strdup(task->arena, task->plan->unread_agent);
	agent->next = task->input.agents;
	task->input.agents = agent;
	agent_query_free(task->query);
	task->query = agent_query_start(task->options.io, source, agent, task->arena,
					task_agent_read, task);
	return task->query != NULL;
}

/* Replaces a provisional plan. False if the command is refused now. */
static bool task_replace_plan(struct task *task)
{
	struct plan *plan = task_make_plan(task, &task->refusal);
	task->lines.count = 0;
	if (plan == NULL) {
		task_set_stage(task, TASK_REFUSED);
		return false;
	}
	plan_free(task->plan);
	task->plan = plan;
	return true;
}

static void task_agent_read(void *user)
{
	if (task_replace_plan(user))
		task_preview(user);
}

/* Whether a command can do without the socket, and warns of the cost. A job has promised a drain. */
static bool task_can_skip_socket(const struct task *task)
{
	VEC_FOREACH (const struct step, step, &task->plan->steps) {
		if (step->change.kind == CHANGE_SERVICE)
			return !task->options.skips_service_verify;
	}
	return task->plan->renews != NULL;
}

static void task_levels_read(void *user, const struct error *refusal)
{
	struct task *task = user;
	if (refusal == NULL) {
		task_start_preview(task);
	} else if (task_can_skip_socket(task) && !task->input.lacks_admin_level) {
		task->input.lacks_admin_level = true;
		if (task_replace_plan(task))
			task_start_preview(task);
	} else {
		task_refuse(task, refusal);
	}
}

void task_preview(struct task *task)
{
	successors_remove(task->plan, &task->successors);
	while (task->plan->unread_agent != NULL) {
		if (task_query_agent(task)) {
			task_set_stage(task, TASK_PREVIEWING);
			return;
		}
		if (!task_replace_plan(task))
			return;
	}
	task_refresh_lines(task);
	task_set_stage(task, TASK_PREVIEWING);
	socket_level_free(task->levels);
	task->levels = NULL;
	if (task->options.simulation == NULL)
		task->levels = socket_level_check(task->options.io, task->options.engine,
						  task->plan, task_levels_read, task);
	if (task->levels == NULL)
		task_start_preview(task);
}

/* Plans the confirmed action again on the current cluster. */
static bool task_plan_again(struct task *task, struct error *err)
{
	if (task->input.command == NULL && task->undo_of == 0)
		return true;
	struct plan *plan = task_make_plan(task, err);
	if (plan == NULL)
		return false;
	task->differs = task->differs || !plan_is_same(task->plan, plan);
	plan_free(task->plan);
	task->plan = plan;
	task_refresh_lines(task); /* the old lines belonged to the old plan */
	return true;
}

static void task_check(struct task *task)
{
	struct error err;
	if (!task_plan_again(task, &err)) {
		task_start_run(task, err.text);
		return;
	}
	task_set_stage(task, TASK_CHECKING); /* the owner may still show texts of the old plan */
	task_start_preview(task);
}

static void task_await_reading(void *user)
{
	struct task *task = user;
	if (action_is_read_since(task->options.engine, task->locked_ms) ||
	    clock_mono_ms() - task->locked_ms >= REREAD_MS)
		task_check(task);
	else
		timer_start(task->options.io, &task->timer, REREAD_POLL_MS, task_await_reading,
			    task);
}

static void task_locked(void *user, const char *refusal)
{
	struct task *task = user;
	task->lock_progress = NULL;
	if (refusal != NULL) {
		task_start_run(task, refusal);
		return;
	}
	task->locked_ms = clock_mono_ms();
	engine_refresh(task->options.engine);
	task_await_reading(task);
}

static void task_lock_progress(void *user, const char *text)
{
	struct task *task = user;
	task->lock_progress = text;
	task->options.progress(task->options.user, text);
}

static void task_lock_lost(void *user)
{
	struct task *task = user;
	task->options.progress(task->options.user, ACTION_LOCK_LOST_TEXT);
	if (task->run != NULL)
		action_run_stop(task->run);
	else
		task->differs = true;
}

static void task_lock(struct task *task)
{
	task_set_stage(task, TASK_CHECKING);
	if (task->options.simulation == NULL)
		task->stored_name =
			owners_claim(OWNERS_ACTIONS(task->cluster),
				     engine_world(task->options.engine).site, task->arena);
	if (task->options.simulation != NULL || !action_lock_is_needed(task->plan)) {
		task_check(task);
		return;
	}
	const struct action_lock_options options = {
		.io = task->options.io,
		.engine = task->options.engine,
		.stored_name = task->stored_name,
		.plan = task->plan,
		.wait_ms = task->options.wait_ms >= 0 ? task->options.wait_ms : RUN_WAIT_MS,
		.progress = task_lock_progress,
		.done = task_locked,
		.lost = task_lock_lost,
		.user = task,
	};
	task->lock = action_lock_new(&options);
}

/* Keeps the lines that are confirmed, to show differences later. */
static void task_note_confirmed(struct task *task)
{
	task->differs = false;
	task->confirmed.count = 0;
	VEC_FOREACH (const struct action_line, line, &task->lines)
		VEC_ADD(&task->confirmed, struct action_line, .severity = line->severity,
			.text = arena_strdup(task->arena, line->text));
	successors_remove(task->plan, &task->successors);
}

bool task_wants_reason(const struct task *task)
{
	VEC_FOREACH (const struct step, step, &task->plan->steps) {
		const struct step_change *change = &step->change;
		const bool is_set = override_is_set(change->name, change->value);
		if (is_set || (change->kind == CHANGE_BAN && task->undo_of == 0) ||
		    (change->kind == CHANGE_SERVER_STATE && change->state == HAP_STATE_MAINT))
			return task->options.simulation == NULL;
	}
	return false;
}

void task_set_reason(struct task *task, const char *reason)
{
	task->reason = arena_strdup(task->arena, text_if_empty(reason, NULL));
}

bool task_is_named(const struct task *task, const char *word)
{
	const struct cluster *cluster = engine_cluster(task->options.engine);
	const char *target = task->plan->target;
	if (word == NULL || cluster == NULL)
		return same_text(word, target);
	if (same_text(word, target) || same_text(cluster_resolve_alias(cluster, word), target))
		return true;
	/* Unlike a command, a confirmation is case-sensitive. */
	return same_text(lookup_node_name(cluster, word), target) &&
	       (strstr(target, word) != NULL || strstr(word, target) != NULL);
}

bool task_confirm(struct task *task, struct error *err)
{
	task_note_confirmed(task);
	if (!task_plan_again(task, err))
		return false;
	task_lock(task);
	return true;
}

void task_refuse(struct task *task, const struct error *reason)
{
	task->refusal = *reason;
	task_set_stage(task, TASK_REFUSED);
}

void task_run(struct task *task)
{
	task_note_confirmed(task);
	task_lock(task);
}

/* Doing. */

static void task_end(void *user)
{
	struct task *task = user;
	task->stage = TASK_OVER;
	task->options.done(task->options.user, task->result);
}

static void task_run_done(void *user, const struct action_result *result)
{
	struct task *task = user;
	task->result = result;
	task_unlock(task, task_end);
}

/* The next action need not wait for the outcome of this one: its preview includes what the cluster has yet to do. */
static void task_run_acted(void *user)
{
	const struct task *task = user;
	if (task->lock != NULL)
		action_lock_release(task->lock, NULL);
}

static void task_run_progress(void *user, const char *text)
{
	const struct task *task = user;
	task->options.progress(task->options.user, text);
}

static void task_run_stepped(void *user, const struct step *step)
{
	const struct task *task = user;
	if (task->options.stepped != NULL)
		task->options.stepped(task->options.user, step);
}

static struct measured_look task_look(const struct task *task)
{
	struct engine *engine = task->options.engine;
	const struct problems *problems = engine_problems(engine);
	const struct path *path = engine_path(engine);
	struct measured_look look = { .cluster = engine_cluster(engine),
				      .path = path,
				      .incidents = live_incident_list(problems),
				      .wall_ms = clock_wall_ms() };
	for (size_t i = 0; path != NULL && i < path->services.count; i++) {
		const struct hop *service =
			path_hop(path, ((const uint32_t *)path->services.items)[i]);
		const struct request_meter_tally failed =
			request_meters_count_failed(engine_history(engine), service->name);
		look.failed_total += failed.total;
		look.failed_recent += failed.recent;
	}
	return look;
}

/* False if nothing is measured, or the cluster has not been read. */
static bool task_measure(struct task *task)
{
	if (task->measured == NULL || engine_cluster(task->options.engine) == NULL)
		return false;
	const struct measured_look look = task_look(task);
	measured_update(task->measured, &look);
	return true;
}

/* Adds a fencing that the preview did not have, with the failure that led to it. `text` may be NULL. */
static const char *task_add_fencing(const struct task *task, const char *text)
{
	const struct cluster *cluster = engine_cluster(task->options.engine);
	const struct pacemaker *pacemaker = cluster->pacemaker;
	if (pcmk_fenced_ms(pacemaker, NULL, INT64_MAX) <= task->fenced_ms)
		return text;
	const char *node = pcmk_last_fenced(pacemaker, NULL)->target;
	if (preview_loses_node(task->preview, task->plan, node))
		return text;
	const struct history *history = engine_history(task->options.engine);
	const struct pcmk_failure *failure =
		history == NULL ? NULL : nodes_fatal_failure(&history->nodes, cluster, node);
	const char *fencing =
		failure == NULL ? arena_printf(task->arena, "%s was fenced", node)
				: arena_printf(task->arena, "%s was fenced because %s %s", node,
					       failure->resource, fencing_failure_text(failure));
	return text == NULL ? fencing : arena_printf(task->arena, "%s; %s", fencing, text);
}

static const char *task_run_measured(void *user)
{
	struct task *task = user;
	if (!task_measure(task))
		return NULL;
	const struct measured_expected expected = {
		.forecast = task->preview->foreseen ? &task->preview->forecast : NULL,
		.of_clients = { .items = task->preview->traffic.outages,
				.count = task->preview->traffic.count },
		.durations = &task->preview->durations,
	};
	return task_add_fencing(task,
				measured_text(task->measured, engine_cluster(task->options.engine),
					      &expected, task->arena));
}

static const char *task_run_owed(void *user)
{
	struct task *task = user;
	/* The verification may use a newer reading than the last measured_update(). */
	if (!task->preview->foreseen || !task_measure(task))
		return NULL;
	return measured_interrupted(task->measured, &task->preview->forecast, task->arena);
}

static void task_start_run(struct task *task, const char *refusal)
{
	const struct measured_look look = task_look(task);
	const struct action_options options = {
		.io = task->options.io,
		.engine = task->options.engine,
		.simulation = task->options.simulation,
		.cluster = task->cluster,
		.stored_name = task->stored_name,
		.plan = task->plan,
		.command = task->command,
		.reason = task->reason,
		.input = task->input.command == NULL ? NULL : &task->input,
		.expected = task->preview->expected.items,
		.expected_count = task->preview->passing ? 0 : task->preview->expected.count,
		.wait_ms = task->options.wait_ms,
		.continues = task->continues,
		.undo_of = task->undo_of,
		.preview = task->preview,
		.lock = task->lock,
		.skips_service_verify = task->options.skips_service_verify,
		.refusal = arena_strdup(task->arena, refusal),
		.progress = task_run_progress,
		.acted = task_run_acted,
		.stepped = task_run_stepped,
		.measured = task_run_measured,
		/* Otherwise `expected` above waits for the final places. */
		.owed = task->preview->passing ? task_run_owed : NULL,
		.done = task_run_done,
		.user = task,
	};
	task->differs = false;
	/* A simulation has no real durations. */
	if (look.cluster != NULL && task->options.simulation == NULL && refusal == NULL) {
		task->measured = measured_new(&look, plan_reprobes(task->plan));
		task->fenced_ms = pcmk_fenced_ms(look.cluster->pacemaker, NULL, INT64_MAX);
	}
	task->run = action_run_new(&options);
	task_set_stage(task, TASK_RUNNING);
}

void task_interrupt(struct task *task, void (*recorded)(void *user), void *user)
{
	if (task != NULL && task->stage == TASK_RUNNING)
		action_run_interrupt(task->run, recorded, user);
	else
		recorded(user);
}

void task_update(struct task *task)
{
	if (task->stage == TASK_RUNNING)
		task_measure(task);
	if (task->run != NULL)
		action_run_update(task->run);
}
