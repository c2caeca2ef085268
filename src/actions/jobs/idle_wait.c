/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks the DC's controller for its state. The last status may be out of date, and shows no
 * transition between two operations, so it decides only where the controller cannot. */

#include "actions/jobs/idle_wait.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/ask_daemon.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "model/tri.h"

/* The pause doubles between these, since the controller logs each query. */
#define FIRST_PAUSE_MS ((int64_t)125)
#define LAST_PAUSE_MS  ((int64_t)1000)

struct idle_wait {
	struct idle_wait_options options;
	bool has_warned; /* since the controller last answered */
	int64_t held_until_ms; /* monotonic: the end of the pause after a refusal */
	struct arena *arena; /* of one query */
	struct request request;
	struct bytes answer;
	struct io_job *job;
	struct timer timer;
	int64_t pause_ms; /* the next one */
};

/* A resource with a running operation, or NULL. One on a lost node ends only with its fencing. */
static const struct pcmk_resource *idle_wait_find_busy(const struct cluster *cluster)
{
	const struct pacemaker *status = cluster->pacemaker;
	for (size_t i = 0; i < status->resource_count; i++) {
		const struct pcmk_resource *r = &status->resources[i];
		if (!pcmk_is_under_way(r))
			continue;
		const char *node = pacemaker_first_node(r);
		if (pacemaker_node_is_working(cluster_pacemaker_node(cluster, node)))
			return r;
	}
	return NULL;
}

static bool idle_wait_has_lost_node(const struct pacemaker *status)
{
	for (size_t i = 0; i < status->node_count; i++) {
		if (status->nodes[i].unclean == TRI_TRUE)
			return true;
	}
	return false;
}

static void idle_wait_look(void *user);

static void idle_wait_pause(struct idle_wait *wait)
{
	timer_start(wait->options.io, &wait->timer, wait->pause_ms, idle_wait_look, wait);
	wait->pause_ms = MIN(wait->pause_ms * 2, LAST_PAUSE_MS);
}

/* The status has shown no operation, and has to do. */
static void idle_wait_fall_back(struct idle_wait *wait, const char *why)
{
	if (!wait->has_warned)
		wait->options.warns(
			wait->options.user,
			arena_printf(
				wait->arena,
				"cannot ask Pacemaker whether it is idle (crmadmin: %s); going by "
				"the last status, so updating the CIB may abort a transition",
				why));
	wait->has_warned = true;
	wait->options.idle(wait->options.user);
}

static void idle_wait_on_state(void *user, const struct outcome *outcome)
{
	/* A node that is no longer the DC knows nothing; the next status names the new one. */
	static const char *const busy[] = { " S_TRANSITION_ENGINE", " S_POLICY_ENGINE",
					    " S_NOT_DC" };
	struct idle_wait *wait = user;
	struct error err;
	bool is_busy = false;
	wait->job = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(busy); i++)
		is_busy = is_busy || strstr(text_or(wait->answer.data, ""), busy[i]) != NULL;
	if (!is_busy && !collector_outcome_check(outcome, 0, &err)) {
		if (ask_was_refused("crmadmin", &wait->request, outcome))
			wait->held_until_ms = clock_mono_ms() + ASK_REFUSED_MS;
		idle_wait_fall_back(wait, err.text);
		return;
	}
	wait->has_warned = false;
	if (!is_busy) {
		wait->options.idle(wait->options.user);
		return;
	}
	idle_wait_pause(wait);
	/* The previous write causes a brief, empty transition, which is not worth a message. */
	if (wait->pause_ms == LAST_PAUSE_MS)
		wait->options.waits(wait->options.user, "Pacemaker is running a transition");
}

static void idle_wait_ask(struct idle_wait *wait, const struct source *source, const char *dc)
{
	static const struct io_callbacks callbacks = { .done = idle_wait_on_state };
	struct error err;
	arena_free(wait->arena);
	wait->arena = arena_new();
	bytes_reset(&wait->answer);
	const char *const argv[] = { "crmadmin", arena_printf(wait->arena, "--status=%s", dc),
				     NULL };
	if (ask_daemon(source, arena_copy(wait->arena, argv, ARRAY_SIZE(argv), sizeof(*argv)),
		       wait->arena, &wait->answer, &wait->request, &err))
		wait->job = io_start(wait->options.io, &wait->request, &callbacks, wait, &err);
	if (wait->job == NULL)
		idle_wait_fall_back(wait, err.text);
}

static void idle_wait_look(void *user)
{
	struct idle_wait *wait = user;
	const struct idle_wait_options *o = &wait->options;
	const struct source *source = engine_source(o->engine, SECTION_PACEMAKER, NULL);
	const struct cluster *cluster = engine_cluster(o->engine);
	/* Without a status, nothing is waited for. */
	const struct pacemaker *status =
		cluster == NULL || o->rule == IDLE_WAIT_NEVER ? NULL : cluster->pacemaker;
	const bool is_current =
		status != NULL && snapshot_is_current(cluster->snapshot, SECTION_PACEMAKER);
	const struct pcmk_resource *busy = is_current ? idle_wait_find_busy(cluster) : NULL;
	if (busy != NULL) {
		char why[512];
		snprintf(why, sizeof(why), "Pacemaker is running an operation of %s on %s",
			 busy->id, busy->nodes[0]);
		idle_wait_pause(wait);
		o->waits(o->user, why);
	} else if (status == NULL || status->summary.dc == NULL || !ask_reaches_daemons(source) ||
		   clock_mono_ms() < wait->held_until_ms ||
		   (o->rule == IDLE_WAIT_UNLESS_UNCLEAN && idle_wait_has_lost_node(status))) {
		o->idle(o->user);
	} else {
		idle_wait_ask(wait, source, status->summary.dc);
	}
}

void idle_wait_inherit(struct idle_wait *wait, const struct idle_wait *other)
{
	wait->has_warned = other->has_warned;
	wait->held_until_ms = other->held_until_ms;
}

void idle_wait_start(struct idle_wait *wait)
{
	wait->pause_ms = FIRST_PAUSE_MS;
	timer_start(wait->options.io, &wait->timer, 0, idle_wait_look, wait);
}

void idle_wait_cancel(struct idle_wait *wait)
{
	io_cancel(wait->job);
	wait->job = NULL;
	timer_stop(&wait->timer);
}

bool idle_wait_is_running(const struct idle_wait *wait)
{
	return wait->job != NULL || timer_runs(&wait->timer);
}

struct idle_wait *idle_wait_new(const struct idle_wait_options *options)
{
	struct idle_wait *wait = xcalloc(1, sizeof(*wait));
	wait->options = *options;
	return wait;
}

void idle_wait_free(struct idle_wait *wait)
{
	if (wait == NULL)
		return;
	idle_wait_cancel(wait);
	bytes_done(&wait->answer);
	arena_free(wait->arena);
	free(wait);
}
