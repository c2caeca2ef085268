/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts how long a plan interrupts each service, from the scheduler's transitions. */

#include "actions/sandbox/preview.h"
#include "actions/sandbox/traffic.h"
#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"

/* Corosync notices a lost member after its token timeout, and the others agree on that within 1.2 times as long: for
 * three nodes 8 s with the defaults of version 3, and 4 s with those of version 2. The defaults are used if corosync
 * does not report its own values. Source: corosync.conf(5). */
#define TOKEN_LEAST_MS 1000
#define TOKEN_MS       3000
#define TOKEN_MORE_MS  650
#define AGREED_FACTOR  22
#define AGREED_DIVISOR 10

/* The share of a timeout from which a duration is near it. */
#define NEAR_TENTHS 7

/* How long the other members take to notice a lost one. */
static struct span preview_predict_notice(const struct cluster *cluster)
{
	/* Members of corosync; it has no remote or guest nodes. */
	const struct pacemaker *pacemaker = cluster->pacemaker;
	int64_t members = 0;
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->node_count; i++)
		members += pacemaker->nodes[i].type <= PCMK_NODE_MEMBER;
	int64_t more = members > 2 ? (members - 2) * TOKEN_MORE_MS : 0;
	int64_t likely_ms = (TOKEN_MS + more) * AGREED_FACTOR / AGREED_DIVISOR;
	if (cluster->corosync != NULL && cluster->corosync->loss_ms > 0)
		return (struct span){ cluster->corosync->loss_ms / 2, cluster->corosync->loss_ms,
				      cluster->corosync->loss_ms * 3 / 2 };
	return (struct span){ TOKEN_LEAST_MS, likely_ms, likely_ms * 3 / 2 };
}

/* Warns of operations that take nearly as long as their timeout, after which they fail. */
static void preview_predict_warn_of_limits(struct preview *preview,
					   const struct transition *transition)
{
	for (size_t i = 0; i < transition->count; i++) {
		const struct transition_action *a = &transition->actions[i];
		bool counts = a->work >= WORK_START && a->work <= WORK_DEMOTE && !a->joins;
		struct span span;
		if (!counts || a->timeout_ms <= 0 || a->resource == NULL ||
		    !durations_estimate(&preview->durations, a, -1, &span) ||
		    span.likely_ms < a->timeout_ms / 10 * NEAR_TENTHS)
			continue;
		const char *text = arena_printf(
			preview->arena, "%s %s takes about %llds, and its timeout is %llds",
			a->resource, transition_work_name(a->work),
			(long long)(span.likely_ms + 500) / 1000, (long long)a->timeout_ms / 1000);
		if (!text_is_among(preview->warnings.items, preview->warnings.count, text))
			VEC_PUSH(&preview->warnings, const char *, text);
	}
}

/* Appends the interruptions that `all` has beyond those of its `earlier` part. */
static void preview_predict_subtract(const struct forecast *all, const struct forecast *earlier,
				     struct vec *out)
{
	for (size_t i = 0; i < all->count; i++) {
		const struct interruption *first = forecast_find(earlier, all->items[i].service);
		struct interruption again = all->items[i];
		if (first != NULL && (first->lasts || again.count <= first->count))
			continue;
		if (first != NULL) {
			again.count -= first->count;
			again.span.least_ms -= first->span.least_ms;
			again.span.likely_ms -= first->span.likely_ms;
			again.span.most_ms -= first->span.most_ms;
		}
		VEC_PUSH(out, struct interruption, again);
	}
}

struct forecast preview_predict_part(struct preview *preview, const struct cluster *cluster,
				     size_t first, size_t end)
{
	struct forecast_input input = { .cluster = cluster,
					.transitions = preview->transitions.items,
					.transition_count = first,
					.durations = &preview->durations };
	struct forecast earlier = { 0 };
	struct forecast part = { 0 };
	struct vec added = { 0 };
	forecast_compute(&input, preview->arena, &earlier);
	input.transition_count = end;
	forecast_compute(&input, preview->arena, &part);
	preview_predict_subtract(&part, &earlier, &added);
	part.count = added.count;
	part.items = vec_give(&added, sizeof(*part.items), preview->arena);
	return part;
}

/* Finds the further interruptions by the undo: each move is an interruption of its own. */
static void preview_predict_return(struct preview *preview, const struct path *path,
				   const struct forecast_input *there)
{
	struct forecast_input both = *there;
	struct forecast all = { 0 };
	const struct transition **transitions =
		arena_array(preview->arena, there->transition_count + 1, sizeof(*transitions));
	preview->again.count = 0;
	if (!preview->foreseen || preview->back == NULL)
		return;
	for (size_t i = 0; i < there->transition_count; i++)
		transitions[i] = there->transitions[i];
	transitions[both.transition_count++] = preview->back;
	both.transitions = transitions;
	forecast_compute(&both, preview->arena, &all);
	preview_predict_subtract(&all, &preview->forecast, &preview->again);
	traffic_replace_outages(&preview->undo_traffic, path, &both, preview->arena);
}

/* Whether the plan fences a working member. Corosync has to notice only the loss of such a node. */
static bool preview_predict_fences_member(const struct plan *plan, const struct cluster *cluster)
{
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (plan_step_fences(step) && step->simulate_resource == NULL &&
		    pacemaker_node_is_online(cluster_pacemaker_node(cluster, step->simulate_node)))
			return true;
	}
	return false;
}

void preview_predict_lags(struct preview *preview, const struct plan *plan,
			  const struct cluster *cluster)
{
	const struct check_lag_input input = {
		.cluster = cluster,
		.transitions = &preview->transitions,
		.failing_over = &preview->traffic.lagging,
		.renews = plan->renews,
	};
	preview->lags = check_lag_find(&input, preview->arena);
}

void preview_predict(struct preview *preview, const struct plan *plan, const struct path *path)
{
	const struct cluster *cluster = path->cluster;
	const struct transition *const *transitions = preview->transitions.items;
	struct forecast_input input = {
		.cluster = cluster,
		.transitions = transitions,
		.transition_count = preview->transitions.count,
		.durations = &preview->durations,
		.notice = preview_predict_notice(cluster),
	};
	const char **lost = arena_array(preview->arena, plan->steps.count + 1, sizeof(*lost));
	for (size_t i = 0; plan->supposed && i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (plan_step_fences(step))
			lost[input.lost_count++] = step->simulate_node;
	}
	input.lost = lost;
	input.fences = !plan->supposed && preview_predict_fences_member(plan, cluster);
	preview->foreseen = preview->ok;
	for (size_t i = 0; i < input.transition_count; i++)
		preview->foreseen = preview->foreseen && transitions[i] != NULL;
	preview->forecast = (struct forecast){ 0 };
	if (preview->foreseen)
		forecast_compute(&input, preview->arena, &preview->forecast);
	else
		input.transition_count = 0;
	traffic_judge(preview, plan, path, &input);
	preview_predict_lags(preview, plan, cluster);
	preview_predict_return(preview, path, &input);
	for (size_t i = 0; i < input.transition_count; i++)
		preview_predict_warn_of_limits(preview, transitions[i]);
	preview_find_better(preview, plan, &input);
}

static bool preview_predict_check(const struct interruption *items, size_t count, int64_t limit_ms,
				  struct error *err)
{
	char text[256];
	for (size_t i = 0; i < count; i++) {
		if (!interruption_is_timed(&items[i]) || items[i].span.most_ms > limit_ms)
			return error_set(err, "%s",
					 interruption_text(&items[i], text, sizeof(text)));
	}
	return true;
}

bool preview_is_within(const struct preview *preview, int64_t limit_ms, struct error *err)
{
	if (!preview->ok)
		return error_set(err, "downtime is unknown: %s", preview->error.text);
	if (!preview->foreseen)
		return error_set(err, "downtime is unknown");
	if (preview->traffic.doubt_ms == INT64_MAX || preview->traffic.doubt_ms > limit_ms)
		return error_set(err, "the impact is unknown: %s", preview->traffic.doubt);
	if (!preview_predict_check(preview->forecast.items, preview->forecast.count, limit_ms, err))
		return false;
	VEC_FOREACH (const struct preview_backend, backend, &preview->backends) {
		if (backend->left == 0)
			return error_set(err, "service %s would have no servers left",
					 backend->backend);
	}
	if (!preview_predict_check(preview->traffic.outages, preview->traffic.count, limit_ms, err))
		return false;
	for (size_t i = 0; i < preview->lags.count; i++) {
		if (check_lag_estimate_ms(&preview->lags.items[i]) > limit_ms)
			return error_set(err, "%s",
					 check_lag_text(&preview->lags.items[i], preview->arena));
	}
	return (!preview->ends_quorum || error_set(err, "the cluster loses quorum")) &&
	       (preview->unrecovered == 0 || error_set(err, "some resources are not recovered"));
}
