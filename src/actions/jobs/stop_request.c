/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sets and polls the private attribute with which `holter job stop` reaches a running job. */

#include "actions/jobs/stop_request.h"

#include <stdlib.h>
#include <string.h>

#include "actions/private_attribute.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/ask_daemon.h"
#include "engine/engine.h"

#define ATTRIBUTE   "holter-job-stop"
#define NAME_OPTION ("--name=" ATTRIBUTE)
#define POLL_MS     ((int64_t)1000)

struct stop_request {
	struct stop_request_options options;
	char *owner;
	bool has_warned; /* of a refusal, since a query last got through */
	struct arena *arena; /* of one command */
	struct request request;
	struct bytes answer;
	struct io_job *job;
	struct timer timer;
};

static struct stop_request *stop_request_new(const struct stop_request_options *options,
					     void (*begin)(void *stop))
{
	struct stop_request *stop = xcalloc(1, sizeof(*stop));
	stop->options = *options;
	stop->owner = xstrdup(options->owner);
	stop->arena = arena_new();
	timer_start(options->io, &stop->timer, 0, begin, stop);
	return stop;
}

static void stop_request_on_set(void *user, const struct outcome *outcome)
{
	struct stop_request *stop = user;
	struct error err;
	stop->job = NULL;
	stop->options.done(stop->options.user,
			   collector_outcome_check(outcome, 0, &err) ? NULL : err.text);
}

static void stop_request_set(void *user)
{
	static const struct io_callbacks callbacks = { .done = stop_request_on_set };
	struct stop_request *stop = user;
	const struct stop_request_options *o = &stop->options;
	struct error err;
	if (private_attribute_request(o->engine, ATTRIBUTE, stop->owner, NULL, stop->arena,
				      &stop->request, &err))
		stop->job = io_start(o->io, &stop->request, &callbacks, stop, &err);
	if (stop->job == NULL)
		o->done(o->user, err.text);
}

struct stop_request *stop_request_send(const struct stop_request_options *options)
{
	return stop_request_new(options, stop_request_set);
}

static void stop_request_query(void *user);

static void stop_request_hold(struct stop_request *stop, const char *why)
{
	const bool is_new = !stop->has_warned;
	stop->has_warned = true;
	timer_start(stop->options.io, &stop->timer, ASK_REFUSED_MS, stop_request_query, stop);
	if (is_new)
		stop->options.done(stop->options.user, why);
}

/* The query fails as long as nobody has set the attribute, and while the node is down. */
static void stop_request_on_answer(void *user, const struct outcome *outcome)
{
	struct stop_request *stop = user;
	struct error err;
	const char *wanted = arena_printf(stop->arena, " value=\"%s\"", stop->owner);
	stop->job = NULL;
	if (strstr(text_or(stop->answer.data, ""), wanted) != NULL) {
		stop->options.done(stop->options.user, NULL);
	} else if (!collector_outcome_check(outcome, 0, &err) &&
		   ask_was_refused("attrd_updater", &stop->request, outcome)) {
		stop_request_hold(stop, err.text);
	} else {
		stop->has_warned = false;
		timer_start(stop->options.io, &stop->timer, POLL_MS, stop_request_query, stop);
	}
}

static void stop_request_query(void *user)
{
	static const struct io_callbacks callbacks = { .done = stop_request_on_answer };
	static const char *const argv[] = { "attrd_updater", "--query", "--all", NAME_OPTION,
					    NULL };
	struct stop_request *stop = user;
	const struct stop_request_options *o = &stop->options;
	const struct source *source = engine_source(o->engine, SECTION_PACEMAKER, NULL);
	struct error err;
	arena_free(stop->arena);
	stop->arena = arena_new();
	bytes_reset(&stop->answer);
	if (ask_reaches_daemons(source)) {
		if (!ask_daemon(source, argv, stop->arena, &stop->answer, &stop->request, &err)) {
			stop_request_hold(stop, err.text);
			return;
		}
		stop->job = io_start(o->io, &stop->request, &callbacks, stop, &err);
	}
	if (stop->job == NULL)
		timer_start(o->io, &stop->timer, POLL_MS, stop_request_query, stop);
}

struct stop_request *stop_request_watch(const struct stop_request_options *options)
{
	return stop_request_new(options, stop_request_query);
}

void stop_request_free(struct stop_request *stop)
{
	if (stop == NULL)
		return;
	io_cancel(stop->job);
	timer_stop(&stop->timer);
	bytes_done(&stop->answer);
	arena_free(stop->arena);
	free(stop->owner);
	free(stop);
}
