/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Verifies the host of every node that a plan needs before the first step runs. */

#include "actions/preflight.h"

#include <stdlib.h>

#include "actions/request.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/same.h"
#include "engine/engine.h"

#define TIMEOUT_MS ((int64_t)60000)
#define ANSWER_MAX ((size_t)4096)

struct preflight {
	struct preflight_options options;
	size_t step; /* the next one to look at */
	struct request request;
	struct io_job *job;
	struct timer timer;
};

static void preflight_next(void *user);

static void preflight_on_done(void *user, const struct outcome *outcome)
{
	struct preflight *preflight = user;
	struct error err;
	preflight->job = NULL;
	if (outcome->transport == TRANSPORT_OK) {
		preflight_next(preflight);
		return;
	}
	error_set(&err, "%s", outcome->reason);
	preflight->options.done(preflight->options.user, &err);
}

static void preflight_next(void *user)
{
	static const struct io_callbacks callbacks = { .done = preflight_on_done };
	static const char *const argv[] = { "true", NULL };
	struct preflight *preflight = user;
	const struct preflight_options *o = &preflight->options;
	struct error err;
	while (preflight->step < o->plan->steps.count) {
		const struct step *step = plan_step(o->plan, preflight->step++);
		const char *node = action_node(step);
		/* The plan continues without a `go_on` step that fails. */
		if (node == NULL || step->go_on || same_text(node, preflight->request.node))
			continue;
		preflight->request = (struct request){
			.argv = argv,
			.node = node,
			.gate = engine_gate(o->engine),
			.timeout_ms = TIMEOUT_MS,
			.max_bytes = ANSWER_MAX,
		};
		preflight->job = io_start(o->io, &preflight->request, &callbacks, preflight, &err);
		if (preflight->job == NULL)
			o->done(o->user, &err);
		return;
	}
	o->done(o->user, NULL);
}

struct preflight *preflight_new(const struct preflight_options *options)
{
	struct preflight *preflight = xcalloc(1, sizeof(*preflight));
	preflight->options = *options;
	timer_start(options->io, &preflight->timer, 0, preflight_next, preflight);
	return preflight;
}

void preflight_free(struct preflight *preflight)
{
	if (preflight == NULL)
		return;
	timer_stop(&preflight->timer);
	io_cancel(preflight->job);
	free(preflight);
}
