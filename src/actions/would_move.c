/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks the scheduler in advance whether a step would move a resource again. */

#include "actions/verify.h"

#include <stdlib.h>

#include "actions/commands/command.h"
#include "actions/sandbox/preview.h"
#include "base/clock.h"
#include "base/error.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/source.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/names.h"

#define AGAIN_MS 1000

/* An agent updates its promotion scores only some time after a promotion; until then the old node seems better. */
#define SCORES_MS 15000

struct would_move {
	struct would_move_options options;
	struct plan *plan; /* only this step */
	struct preview_job *job; /* or NULL */
	struct timer timer;
	int64_t begun_ms; /* monotonic */
	int64_t settled_ms; /* when the cluster had first settled; -1: not yet */
};

static bool would_move_is_one_of(const char *const *ids, const char *id)
{
	for (size_t i = 0; id != NULL && ids[i] != NULL; i++) {
		if (name_is_of(id, ids[i]))
			return true;
	}
	return false;
}

/* Whether an operation of a resource that must stay has not ended: the scheduler would count it as done. */
static bool would_move_is_under_way(const struct would_move *would_move,
				    const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (pcmk_is_leaf(r) && pcmk_is_under_way(r) &&
		    would_move_is_one_of(would_move->options.step->stay, r->id))
			return true;
	}
	return false;
}

static bool would_move_is_promotable(const struct would_move *would_move,
				     const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->role == PCMK_ROLE_PROMOTED &&
		    would_move_is_one_of(would_move->options.step->stay, r->id))
			return true;
	}
	return false;
}

static void would_move_try_again(void *data);

static void would_move_set_timer(struct would_move *would_move, int64_t ms)
{
	timer_start(would_move->options.io, &would_move->timer, ms, would_move_try_again,
		    would_move);
}

/* Whether a later preview may give another answer. */
static bool would_move_may_change(struct would_move *would_move, const struct preview *preview)
{
	const struct cluster *cluster = engine_cluster(would_move->options.engine);
	int64_t now = clock_mono_ms();
	if (preview->unsettled)
		return now - would_move->begun_ms < would_move->options.limit_ms;
	if (would_move->settled_ms < 0)
		would_move->settled_ms = now;
	return preview->goes_back != NULL && cluster != NULL &&
	       would_move_is_promotable(would_move, cluster) &&
	       now - would_move->settled_ms < SCORES_MS;
}

static void would_move_tried(void *user, struct preview *preview)
{
	struct would_move *would_move = user;
	struct error err;
	would_move->job = NULL;
	if (!preview->ok)
		error_set(&err, "cannot predict what happens without it: %s", preview->error.text);
	else if (would_move_may_change(would_move, preview)) {
		preview_free(preview);
		would_move_set_timer(would_move, AGAIN_MS);
		return;
	} else if (preview->unsettled)
		error_set(&err, "the cluster has not settled");
	else if (preview->goes_back != NULL)
		error_set(&err, "without it, %s", preview->goes_back);
	else
		err.text[0] = '\0';
	preview_free(preview);
	would_move->options.done(would_move->options.user, text_if_empty(err.text, NULL));
}

static void would_move_try_again(void *data)
{
	struct would_move *would_move = data;
	const struct would_move_options *o = &would_move->options;
	const struct cluster *cluster = engine_cluster(o->engine);
	const struct source *source = engine_source(o->engine, SECTION_PACEMAKER, NULL);
	if (cluster == NULL || source == NULL) {
		o->done(o->user, "the cluster status is unavailable");
		return;
	}
	if (would_move_is_under_way(would_move, cluster) &&
	    clock_mono_ms() - would_move->begun_ms < o->limit_ms) {
		engine_read_again(o->engine);
		would_move_set_timer(would_move, AGAIN_MS);
		return;
	}
	struct preview_job *job = preview_start(o->io, source, NULL, would_move->plan, cluster,
						would_move_tried, would_move);
	/* If the preview has ended inside the call, `would_move` may be freed. */
	if (job != NULL)
		would_move->job = job;
}

struct would_move *would_move_new(const struct would_move_options *options)
{
	static const struct command simulated = { .name = "try" };
	struct would_move *would_move = xcalloc(1, sizeof(*would_move));
	would_move->options = *options;
	would_move->plan = plan_of_steps(&simulated, options->step->text, options->step, 1, 0);
	struct step *step = vec_last(&would_move->plan->steps, sizeof(*step));
	step->stay = options->step->stay;
	step->may_start = options->step->may_start;
	would_move->begun_ms = clock_mono_ms();
	would_move->settled_ms = -1;
	would_move_set_timer(would_move, 0);
	return would_move;
}

void would_move_free(struct would_move *would_move)
{
	if (would_move == NULL)
		return;
	timer_stop(&would_move->timer);
	preview_cancel(would_move->job);
	plan_free(would_move->plan);
	free(would_move);
}
