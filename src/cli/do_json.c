/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter do --preview` as JSON (doc/formats/holter-preview-1.md). */

#include "cli/json.h"

#include "actions/commands/plan.h"
#include "actions/request.h"
#include "actions/sandbox/preview.h"
#include "actions/task.h"
#include "actions/text.h"
#include "base/vec.h"
#include "model/tri.h"
#include "report/json.h"

static void do_json_write_steps(struct emitter *e, const char *key, const struct task *task,
				const struct step *steps, size_t count)
{
	char command[1024];
	const struct equivalents in = action_equivalents(task->options.engine);
	for (size_t i = json_list(e, key); json_next(e, &i, count);) {
		emit_text(e, "text", steps[i].text);
		emit_text(e, "command",
			  steps[i].kind == STEP_WAIT
				  ? NULL
				  : step_command_text(&steps[i], command, sizeof(command)));
		const struct step shown = equivalent_step(&in, &steps[i], task->plan->arena);
		emit_text(e, "equivalent",
			  shown.argv == steps[i].argv
				  ? NULL
				  : step_command_text(&shown, command, sizeof(command)));
	}
}

static void do_json_write_interruption(struct emitter *e, const struct interruption *item)
{
	bool timed = interruption_is_timed(item);
	emit_text(e, "service", item->service);
	emit_truth(e, "leader", tri_of(item->leader));
	emit_truth(e, "lasts", tri_of(item->lasts));
	emit_number(e, "least_ms", timed ? item->span.least_ms : -1);
	emit_number(e, "likely_ms", timed ? item->span.likely_ms : -1);
	emit_number(e, "most_ms", timed ? item->span.most_ms : -1);
	emit_number(e, "limit_ms", interruption_is_bounded(item) ? item->span.most_ms : -1);
	emit_number(e, "after_ms", item->begin_ms);
	emit_number(e, "times", item->count);
}

static void do_json_write_interruptions(struct emitter *e, const char *key,
					const struct interruption *items, size_t count)
{
	for (size_t i = json_list(e, key); json_next(e, &i, count);)
		do_json_write_interruption(e, &items[i]);
}

static void do_json_write_services(struct emitter *e, const struct traffic_impact *t)
{
	for (size_t i = json_list(e, "services"); json_next(e, &i, t->count + t->direct_count);) {
		const struct interruption *item =
			i < t->count ? &t->outages[i] : &t->direct[i - t->count];
		do_json_write_interruption(e, item);
		emit_truth(e, "certain", tri_of(!item->is_uncertain));
		emit_truth(e, "partial", tri_of(item->is_partial));
	}
	emit_open(e, "impact_unknown", '[', false);
	for (size_t i = 0; i < t->unknown.count; i++)
		emit_text(e, NULL, t->unknown.items[i]);
	emit_close(e);
}

static void do_json_write_foresight(struct emitter *e, const struct preview *preview)
{
	const struct forecast *f = &preview->forecast;
	if (!preview->foreseen) {
		emit_null(e, "interruptions");
		emit_null(e, "when_undone");
		emit_null(e, "order");
		return;
	}
	do_json_write_interruptions(e, "interruptions", f->items, f->count);
	if (preview->back == NULL)
		emit_null(e, "when_undone");
	else
		do_json_write_interruptions(e, "when_undone", preview->again.items,
					    preview->again.count);
	for (size_t i = json_list(e, "order"); json_next(e, &i, f->order_count);) {
		emit_number(e, "after_ms", f->order[i].at_ms);
		emit_text(e, "text", f->order[i].text);
	}
}

static void do_json_write_changes(struct emitter *e, const struct preview *preview)
{
	const struct preview_fencing *fencing = preview->fencing.items;
	for (size_t i = json_list(e, "fencing"); json_next(e, &i, preview->fencing.count);) {
		emit_text(e, "node", fencing[i].fencing.node);
		emit_text(e, "task", fencing[i].fencing.task);
		emit_text(e, "reason", fencing[i].fencing.reason);
		emit_truth(e, "anyway", tri_of(fencing[i].anyway));
		struct span span = { .likely_ms = -1 };
		emit_number(e, "seen",
			    (int64_t)durations_fencing(&preview->durations, fencing[i].fencing.node,
						       &span));
		emit_number(e, "likely_ms", span.likely_ms);
	}
	for (size_t i = json_list(e, "changes"); json_next(e, &i, preview->changes.count);) {
		const struct preview_change *change = preview_change_at(preview, i);
		emit_text(e, "action", change->action.action);
		emit_text(e, "resource", change->action.resource);
		emit_text(e, "from", change->action.from);
		emit_text(e, "to", change->action.to);
		emit_text(e, "reason", change->action.reason);
		emit_truth(e, "blocked", tri_of(change->action.blocked));
		emit_truth(e, "anyway", tri_of(change->anyway));
	}
}

static void do_json_write_traffic(struct emitter *e, const struct preview *preview)
{
	const struct preview_address *addresses = preview->addresses.items;
	const struct preview_backend *backends = preview->backends.items;
	for (size_t i = json_list(e, "addresses"); json_next(e, &i, preview->addresses.count);) {
		emit_text(e, "address", addresses[i].address);
		emit_text(e, "from", addresses[i].from);
		emit_text(e, "to", addresses[i].to);
	}
	for (size_t i = json_list(e, "backends"); json_next(e, &i, preview->backends.count);) {
		emit_text(e, "haproxy", backends[i].instance);
		emit_text(e, "backend", backends[i].backend);
		emit_number(e, "servers_lost", (int64_t)backends[i].lost);
		emit_number(e, "servers_left", (int64_t)backends[i].left);
		emit_truth(e, "idle", tri_of(backends[i].is_idle));
	}
	const struct preview_dependent *dependents = preview->dependents.items;
	for (size_t i = json_list(e, "dependents"); json_next(e, &i, preview->dependents.count);) {
		emit_text(e, "service", dependents[i].service);
		emit_text(e, "needs", dependents[i].needs);
		emit_truth(e, "probable", tri_of(dependents[i].probable));
	}
}

static void do_json_write_lags(struct emitter *e, const struct preview *preview)
{
	static const char *const causes[] = {
		[LAG_SERVER_STOPS] = "server-stops",
		[LAG_ROLE_CHANGES] = "role-changes",
		[LAG_NEW_HAPROXY] = "new-haproxy",
	};
	for (size_t i = json_list(e, "check_lags"); json_next(e, &i, preview->lags.count);) {
		const struct check_lag *lag = &preview->lags.items[i];
		emit_text(e, "backend", lag->backend);
		emit_text(e, "cause", causes[lag->cause]);
		emit_number(e, "fall", lag->fall);
		emit_number(e, "estimate_ms", check_lag_estimate_ms(lag));
		emit_text(e, "text", check_lag_text(lag, preview->arena));
	}
}

void do_write_json(const struct task *task, FILE *out)
{
	struct emitter e = json_begin(out, "holter-preview/1");
	const struct plan *plan = task->plan;
	const struct preview *preview = task->preview;
	const struct action_line *lines = task->lines.items;
	emit_text(&e, "cluster", task->cluster);
	emit_text(&e, "action", plan->summary);
	emit_text(&e, "target", plan->target);
	emit_text(&e, "risk", risk_name(action_risk(plan, preview)));
	emit_text(&e, "error", preview->ok ? NULL : preview->error.text);
	emit_text(&e, "verdict", task->lines.count == 0 ? NULL : lines[0].text);
	do_json_write_services(&e, &preview->traffic);
	do_json_write_foresight(&e, preview);
	emit_text(&e, "better",
		  preview->better == NULL ? NULL
					  : arena_printf(preview->arena, "%s: %s", preview->better,
							 preview->better_gain));
	emit_open(&e, "warnings", '[', false);
	for (size_t i = 0; i < plan->warnings.count; i++)
		emit_text(&e, NULL, plan_warning(plan, i));
	VEC_FOREACH (const char *const, warning, &preview->warnings)
		emit_text(&e, NULL, *warning);
	if (preview->traffic.doubt != NULL)
		emit_text(
			&e, NULL,
			arena_printf(preview->arena, "impact unknown: %s", preview->traffic.doubt));
	emit_close(&e);
	emit_text(&e, "dialect", dialect_name(action_equivalents(task->options.engine).dialect));
	do_json_write_steps(&e, "steps", task, plan->steps.items, plan->steps.count);
	size_t count;
	const char *reason;
	const struct step *undo = plan_undo(plan, plan->steps.count, plan->arena, &count, &reason);
	if (undo == NULL)
		emit_null(&e, "undo");
	else
		do_json_write_steps(&e, "undo", task, undo, count);
	do_json_write_changes(&e, preview);
	do_json_write_traffic(&e, preview);
	do_json_write_lags(&e, preview);
	emit_close(&e);
	fputc('\n', out);
}
