/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the helper that reports the changes of a source as they happen. */

#include "engine/poller.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/mem.h"

/* After this many missed heartbeats a helper counts as silent. */
#define SILENT_BEATS 3
#define RETRY_MS     1000
#define RETRY_MAX_MS 60000
/* Most frames are short lines, but some have a whole status. */
#define FRAME_MAX_LEN ((size_t)2 * 1024 * 1024)

struct notifier {
	struct poller *poller;
	struct io *io;
	const struct collector *collector;

	/* The running helper, if `job` is not NULL. */
	struct io_job *job;
	struct arena *arena;
	struct request request;
	bool sees; /* it reports each change */
	bool hangs; /* it did, but has been silent for too long */
	int64_t heard_mono_ms;

	int64_t retry_mono_ms;
	unsigned failures; /* in a row */
};

struct notifier *notifier_new(struct poller *poller, struct io *io)
{
	const struct source *source = poller_get_source(poller);
	const struct collector *collector = collector_for(source->section);
	if (collector->watch == NULL || !source_is_live(source))
		return NULL;
	/* The poller polls until the helper works, or for good if there is none. */
	poller_start_polling(poller, "no helper reports its changes");
	if (!collector->watch(source, NULL, NULL))
		return NULL;
	struct notifier *notifier = xcalloc(1, sizeof(*notifier));
	notifier->poller = poller;
	notifier->io = io;
	notifier->collector = collector;
	return notifier;
}

static void notifier_end(struct notifier *notifier)
{
	io_cancel(notifier->job);
	notifier->job = NULL;
	arena_free(notifier->arena);
	notifier->arena = NULL;
	notifier->sees = false;
	notifier->hangs = false;
}

void notifier_free(struct notifier *notifier)
{
	if (notifier == NULL)
		return;
	notifier_end(notifier);
	free(notifier);
}

/* Makes the poller poll until the helper works again. */
static void notifier_start_polling(struct notifier *notifier, const char *reason)
{
	notifier->sees = false;
	poller_start_polling(notifier->poller, reason);
}

/* From now on the helper reports each change. Earlier changes are read now. */
static void notifier_stop_polling(struct notifier *notifier)
{
	notifier->sees = true;
	notifier->hangs = false;
	notifier->failures = 0;
	poller_stop_polling(notifier->poller);
	poller_nudge(notifier->poller);
}

static bool notifier_on_frame(void *user, const char *data, size_t len)
{
	struct notifier *notifier = user;
	struct error why;
	notifier->heard_mono_ms = clock_mono_ms();
	/* A helper that hung does not announce again that it reports changes. */
	if (notifier->hangs)
		notifier_stop_polling(notifier);
	if (len == 0) {
		if (notifier->sees)
			poller_confirm(notifier->poller);
		return true;
	}
	switch (notifier->collector->watch_news(data, len, &why)) {
	case WATCH_BEGUN: notifier_stop_polling(notifier); break;
	case WATCH_CHANGED: poller_nudge(notifier->poller); break;
	case WATCH_LOST: notifier_start_polling(notifier, why.text); break;
	case WATCH_TOLD:
		poller_report(
			notifier->poller,
			notifier->collector->told(poller_get_source(notifier->poller), data, len));
		break;
	case WATCH_UNSURE: poller_report(notifier->poller, NULL); break;
	case WATCH_NOTHING: break;
	}
	return true;
}

/* Doubles the delay with each failure in a row. */
static void notifier_retry_later(struct notifier *notifier, const char *reason)
{
	log_info("%s: its helper: %s", poller_get_source(notifier->poller)->name, reason);
	notifier->job = NULL;
	notifier_end(notifier);
	notifier_start_polling(notifier, reason);
	notifier->retry_mono_ms =
		clock_mono_ms() + timer_backoff_ms(RETRY_MS, RETRY_MAX_MS, ++notifier->failures);
}

static void notifier_on_done(void *user, const struct outcome *outcome)
{
	struct error err;
	if (collector_outcome_check(outcome, -1, &err))
		error_set(&err, "exited");
	notifier_retry_later(user, err.text);
}

static void notifier_start(struct notifier *notifier)
{
	static const struct io_callbacks callbacks = { .frame = notifier_on_frame,
						       .done = notifier_on_done };
	const struct source *source = poller_get_source(notifier->poller);
	struct error err;
	notifier->arena = arena_new();
	notifier->request = (struct request){ .kind = REQUEST_STREAM,
					      .effect = EFFECT_READ,
					      .max_bytes = FRAME_MAX_LEN,
					      .host = source->host,
					      .gate = source->gate };
	notifier->collector->watch(source, notifier->arena, &notifier->request);
	notifier->heard_mono_ms = clock_mono_ms();
	notifier->job = io_start(notifier->io, &notifier->request, &callbacks, notifier, &err);
	if (notifier->job == NULL)
		notifier_retry_later(notifier, err.text);
}

void notifier_tick(struct notifier *notifier)
{
	if (notifier == NULL)
		return;
	int64_t now = clock_mono_ms();
	if (notifier->job != NULL &&
	    notifier->request.host != poller_get_source(notifier->poller)->host) {
		notifier_end(notifier);
		notifier_start_polling(notifier, "switched to another host");
	}
	if (notifier->job == NULL) {
		if (now >= notifier->retry_mono_ms)
			notifier_start(notifier);
		return;
	}
	if (notifier->sees &&
	    now - notifier->heard_mono_ms > SILENT_BEATS * COLLECTOR_HEARTBEAT_MS) {
		notifier->hangs = true;
		notifier_start_polling(notifier, "stopped sending");
	}
}
