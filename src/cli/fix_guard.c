/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps `holter fix` from running an action that is useless, disruptive or repeated too often. */

#include "cli/fix_guard.h"

#include "actions/journal.h"
#include "actions/sandbox/preview.h"
#include "actions/task.h"
#include "base/bytes.h"
#include "base/clock_stamp.h"
#include "base/same.h"
#include "base/text.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/remedy.h"
#include "model/tri.h"
#include "model/units/services.h"
#include "model/units/stateful.h"

/* How long a failed step is not taken again. */
#define FAILED_MS INT64_C(3600000)

/* A step that was needed this often within this time only hides the fault. */
#define REPEATS_MAX 3
#define REPEATS_MS  INT64_C(600000)

/* Whether a resource serves no client where it is: it has failed, or it is a VIP that is being moved away from a broken HAProxy. */
static bool fix_guard_is_useless(const struct task *task, const struct simulated_action *action)
{
	const struct cluster *c = engine_cluster(task->options.engine);
	for (size_t i = 0; i < c->resource_count; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		if (r->failed == TRI_TRUE && r->node_count > 0 &&
		    same_text(r->nodes[0], action->from) &&
		    cluster_resource_first(c, r->id) == cluster_resource_first(c, action->resource))
			return true;
	}
	for (size_t i = 0; same_text(task->plan->command->name, "move") && i < c->vip_count; i++) {
		if (same_text(c->vips[i].id, action->resource))
			return action->to != NULL && placement_leads_to_haproxy(c, &c->vips[i]);
	}
	return false;
}

static bool fix_guard_interrupts(const struct task *task, const struct simulated_action *action)
{
	const struct cluster *c = engine_cluster(task->options.engine);
	const size_t leaf = cluster_resource_first(c, action->resource);
	/* A fence device has no clients, and Pacemaker moves it just to balance the nodes. */
	if (leaf != CLUSTER_NONE && pacemaker_is_fence_device(c->resources[leaf].pcmk) &&
	    same_text(action->action, "move"))
		return false;
	if (same_text(action->action, "promote") ||
	    text_is_choice("Promoted|Master", action->next_role))
		return true;
	return !same_text(action->action, "start") && !fix_guard_is_useless(task, action);
}

/* The scheduler also starts whatever has been waiting for the step's target. */
static bool fix_guard_check_changes(const struct task *task, struct error *err)
{
	const struct cluster *c = engine_cluster(task->options.engine);
	char text[256];
	VEC_FOREACH (const struct preview_change, change, &task->preview->changes) {
		if (change->anyway)
			continue;
		const char *what = preview_change_text(change, text, sizeof(text));
		if (fix_guard_interrupts(task, &change->action))
			return error_set(err, "%s", what);
		if (!stateful_is_safe_resource(c,
					       cluster_resource_first(c, change->action.resource)))
			return error_set(err, "%s and may hold data (see safe-to-restart)", what);
	}
	return true;
}

/* Whether a server's unit is down. Without a health check, HAProxy still sends it clients. */
static bool fix_guard_is_dead(const struct cluster *c, const char *server)
{
	for (size_t i = 0; i < c->proxy_count; i++) {
		if (!hap_is_called(c->proxies[i].row, server))
			continue;
		const struct node_service *unit = service_behind(c, &c->proxies[i]);
		if (!service_is_down(unit) || unit->found == SERVICE_LISTENS)
			return false;
		if (c->proxies[i].row->state == HAP_STATE_NO_CHECK)
			return true;
	}
	return false;
}

bool fix_guard_is_harmless(const struct task *task, const struct remedy_step *step,
			   struct error *err)
{
	const struct plan *plan = task->plan;
	const struct preview *preview = task->preview;
	/* Somebody else may have repaired it while this action waited for the lock. */
	if (task->differs)
		return error_set(err, "the cluster has changed since the preview");
	if (!preview->ok)
		return error_set(err, "there is no preview: %s", preview->error.text);
	if (plan->unseen || preview->unsettled)
		return error_set(err, "its effects cannot be predicted now");
	if (preview->fencing.count > 0)
		return error_set(err, "a node may be fenced");
	if (plan->risk == RISK_DATA || preview->data_at_risk)
		return error_set(err, "it can destroy data");
	if (plan->warnings.count > 0)
		return error_set(err, "%s", plan_warning(plan, 0));
	if (task->successors.loses_drains)
		return error_set(err, "a server may get clients again, or lose its weight");
	if (preview->drift_count > 0)
		return error_set(err, "the running HAProxy differs from its haproxy.cfg");
	if (plan->renews != NULL && preview->lags.count > 0)
		return error_set(err, "%s", check_lag_text(preview->lags.items, plan->arena));
	VEC_FOREACH (const struct step, planned, &plan->steps) {
		if (planned->cuts > 0)
			return error_set(err, "it ends open sessions");
		if (planned->carries_over && planned->change.kind == CHANGE_SERVER_STATE)
			return error_set(
				err, "%s/%s is out of rotation, and may get clients for a moment",
				planned->change.entity, planned->change.name);
		if (planned->idles != NULL && step->goal == GOAL_SERVER_UP &&
		    !fix_guard_is_dead(engine_cluster(task->options.engine), planned->idles))
			return error_set(err, "%s is up", planned->idles);
	}
	VEC_FOREACH (const struct preview_backend, backend, &preview->backends) {
		if (backend->left == 0)
			return error_set(err, "backend %s loses its last server", backend->backend);
	}
	if (!fix_guard_check_changes(task, err))
		return false;
	/* The daemon of a dead server may still serve another backend on another port. */
	if (preview->traffic.count > 0 &&
	    (preview->traffic.outages[0].lasts || step->goal == GOAL_SERVER_UP))
		return error_set(err, "%s goes down", preview->traffic.outages[0].service);
	return preview->traffic.doubt == NULL ||
	       error_set(err, "its impact is unknown: %s", preview->traffic.doubt);
}

static bool fix_guard_check_journal(const struct journal *journal, const char *command,
				    struct error *err)
{
	const struct journal_entry *last = NULL;
	int64_t age_ms = 0;
	size_t repeats = 0;
	VEC_FOREACH (const struct journal_entry, entry, &journal->entries) {
		if (!same_text(entry->command, command))
			continue;
		last = entry;
		age_ms = clock_stamp_age_ms(entry->clocks, entry->id);
		repeats += age_ms < REPEATS_MS;
	}
	const bool is_recent = last != NULL && age_ms < FAILED_MS;
	if (is_recent && last->state == JOURNAL_STOPPED)
		return error_set(err, "it failed within the last hour");
	if (is_recent && last->state == JOURNAL_UNDONE)
		return error_set(err, "it was undone within the last hour");
	if (repeats >= REPEATS_MAX)
		return error_set(err, "it ran %zu times within 10 minutes", repeats);
	return true;
}

bool fix_guard_may_repeat(const char *cluster, const struct remedy_step *step, struct error *err)
{
	struct bytes command = { 0 };
	struct journal journal;
	for (size_t i = 1; i < step->words.count; i++)
		bytes_join(&command, " ", "%s", step->words.items[i]);
	const bool ok = journal_read(&journal, cluster, err) &&
			fix_guard_check_journal(&journal, command.data, err);
	journal_done(&journal);
	bytes_done(&command);
	return ok;
}
