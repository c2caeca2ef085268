/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/serve/messenger.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/text.h"
#include "cli/serve/messages_file.h"
#include "cli/serve/notification_filter.h"
#include "engine/stored/state.h"
#include "model/problem.h"
#include "model/world.h"
#include "report/problems/recovery.h"

/* Time limit of the command. */
#define TIMEOUT_MS 30000

/* Most messages that wait. Beyond that the oldest is lost, which is logged. */
#define WAITING_MAX 1000

#define PAUSE_FIRST_MS 5000
#define PAUSE_MOST_MS  600000

/* Limit of the command's output, which is ignored. */
#define OUTPUT_MAX 1048576

#define NOTHING ((size_t)-1)

struct messenger {
	struct messenger_options options;
	const char *cluster;
	struct arena *arena;
	bool sends; /* this process sends the messages, and no other */
	bool yields; /* it was logged that another process does */
	int lock; /* on the state file, -1: none needed */
	const char *path; /* of the state file, or NULL */
	bool unwritten; /* it was logged that the file cannot be written */
	bool changed; /* since the file was written */
	struct notification_filter filter;
	struct waiting_list waiting;
	int64_t ahead_ms; /* for clock_was_set() */
	int64_t pause_ms; /* after the last failure; 0: the last attempt succeeded */
	int64_t again_ms; /* time of the next attempt, monotonic */

	/* The message that is being delivered. */
	size_t current; /* index, or NOTHING */
	struct io_job *job;
	struct request request;
	struct arena *environment;
	char *payload;
};

/* State file. */

static void messenger_load(struct messenger *m)
{
	struct error err;
	struct bytes text = { 0 };
	char aside[PATH_MAX];
	if (!state_read_text(m->path, &text, &err)) {
		log_warning("cannot read the list of sent notifications: %s", err.text);
	} else if (!messages_load(text.data, text.len, &m->filter, &m->waiting, &err)) {
		log_warning("%s: %s", m->path, err.text);
		if (!state_set_aside(m->path, aside, &err))
			log_warning("%s", err.text);
	}
	bytes_done(&text);
}

/* Whether this process sends the messages. If another one does, this one takes over when that ends, with the messages that are
 * left, so that each is sent once. */
static bool messenger_take_over(struct messenger *m)
{
	if (m->sends)
		return true;
	if (m->path != NULL && !state_hold(m->path, &m->lock)) {
		if (!m->yields)
			log_warning("on-problem: another holter serve is sending notifications for "
				    "cluster %s; this one will take over if it exits",
				    m->cluster);
		m->yields = true;
		return false;
	}
	if (m->path != NULL)
		messenger_load(m);
	if (m->yields)
		log_warning(
			"on-problem: this holter serve is now sending notifications for cluster %s",
			m->cluster);
	m->sends = true;
	return true;
}

static void messenger_save(struct messenger *m)
{
	struct error err = { "out of memory" };
	char *text = NULL;
	size_t len;
	FILE *out = m->changed && m->path != NULL ? open_memstream(&text, &len) : NULL;
	if (out == NULL)
		return;
	messages_save(&m->filter, &m->waiting, out);
	bool ok = fclose(out) == 0 && state_write_text(m->path, text, len, &err);
	if (!ok && !m->unwritten)
		log_warning("cannot save the list of sent notifications: %s", err.text);
	m->unwritten = !ok;
	m->changed = !ok;
	free(text);
}

/* Delivering. */

static void messenger_fail(struct messenger *m, const struct outcome *outcome)
{
	char why[400];
	struct waiting *waiting = &m->waiting.items[m->current];
	if (outcome->transport != TRANSPORT_OK)
		snprintf(why, sizeof(why), "%s", outcome->reason);
	else if (outcome->signal != 0)
		snprintf(why, sizeof(why), "%.100s was killed by signal %d", m->options.argv[0],
			 outcome->signal);
	else
		snprintf(why, sizeof(why), "%.100s: exit status %d: %.200s", m->options.argv[0],
			 outcome->exit_status, outcome->stderr_text);
	/* A big failure begins many problems at once. If all of their messages fail for the first time, that is one failure. */
	bool again = waiting->failures++ > 0;
	if (m->pause_ms == 0)
		m->pause_ms = PAUSE_FIRST_MS;
	else if (again)
		m->pause_ms = MIN(2 * m->pause_ms, PAUSE_MOST_MS);
	m->again_ms = clock_mono_ms() + m->pause_ms;
	log_warning("on-problem: %s; %zu queued, retrying in %s", why, m->waiting.count,
		    CLOCK_DURATION(m->pause_ms));
}

static void messenger_end_delivery(struct messenger *m)
{
	arena_free(m->environment);
	free(m->payload);
	m->environment = NULL;
	m->payload = NULL;
	m->job = NULL;
	m->current = NOTHING;
}

static void messenger_deliver(struct messenger *m);

static void messenger_done(void *user, const struct outcome *outcome)
{
	struct messenger *m = user;
	if (outcome->transport == TRANSPORT_OK && outcome->exit_status == 0) {
		messages_file_waiting_remove(&m->waiting, m->current);
		m->pause_ms = 0;
		m->again_ms = 0;
	} else {
		messenger_fail(m, outcome);
	}
	m->changed = true;
	messenger_end_delivery(m);
	messenger_save(m);
	messenger_deliver(m);
}

/* Whether an older message about the same problem has to be sent first. */
static bool messenger_is_behind(const struct waiting_list *list, size_t index)
{
	for (size_t i = 0; i < index; i++) {
		if (message_has_same_problem(&list->items[i].message, &list->items[index].message))
			return true;
	}
	return false;
}

/* Returns the oldest of the messages that failed least often, or NOTHING. */
static size_t messenger_find_next(const struct messenger *m)
{
	const struct waiting *items = m->waiting.items;
	size_t next = NOTHING;
	for (size_t i = 0; i < m->waiting.count; i++) {
		if ((next == NOTHING || items[i].failures < items[next].failures) &&
		    !messenger_is_behind(&m->waiting, i))
			next = i;
	}
	if (next != NOTHING && items[next].failures > 0 && clock_mono_ms() < m->again_ms)
		return NOTHING;
	return next;
}

static void messenger_deliver(struct messenger *m)
{
	static const struct io_callbacks callbacks = { .done = messenger_done };
	struct error err;
	size_t next = m->job != NULL ? NOTHING : messenger_find_next(m);
	if (next == NOTHING)
		return;
	const struct message *message = &m->waiting.items[next].message;
	m->current = next;
	m->environment = arena_new();
	size_t len;
	FILE *out = open_memstream(&m->payload, &len);
	if (out == NULL)
		die("out of memory");
	message_write_json(message, out);
	if (fclose(out) != 0)
		die("out of memory");
	m->request = (struct request){
		.kind = REQUEST_COMMAND,
		.argv = m->options.argv,
		.env = message_environment(message, m->environment),
		.payload = m->payload,
		.payload_len = len,
		.timeout_ms = TIMEOUT_MS,
		.max_bytes = OUTPUT_MAX,
	};
	m->job = io_start(m->options.io, &m->request, &callbacks, m, &err);
	if (m->job == NULL) {
		struct outcome outcome = { .transport = TRANSPORT_FAILED };
		snprintf(outcome.reason, sizeof(outcome.reason), "%.255s", err.text);
		messenger_fail(m, &outcome);
		messenger_end_delivery(m);
	}
}

/* The messenger. */

static void messenger_add_message(void *user, const struct message *message)
{
	struct messenger *m = user;
	struct message copy = message_copy(message);
	m->changed = true;
	if (m->waiting.count >= WAITING_MAX) {
		/* The message that is being delivered stays. */
		size_t oldest = m->current == 0;
		log_error("on-problem: the queue is full; dropped this notification: %s",
			  m->waiting.items[oldest].message.texts[MESSAGE_TEXT]);
		messages_file_waiting_remove(&m->waiting, oldest);
		if (m->current != NOTHING && m->current > oldest)
			m->current--;
	}
	messages_waiting_add(&m->waiting, &copy, 0);
}

static bool messenger_is_whole(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->status.state != FETCH_OFF && source->section == NULL)
			return false;
	}
	return true;
}

void messenger_run(struct messenger *m, const struct world_cluster *wc, int64_t now_ms)
{
	if (wc->problems == NULL || !messenger_take_over(m))
		return;
	m->filter.cluster = text_or(wc->name, m->cluster);
	notification_filter_clock_set(&m->filter, clock_was_set(&m->ahead_ms));
	struct arena *arena = arena_new();
	const char *done = wc->problems->count == 0 ? NULL : recovery_words(wc, 0, now_ms, arena);
	notification_filter_run(&m->filter, wc->problems, done,
				messenger_is_whole(wc->cluster->snapshot), now_ms,
				messenger_add_message, m);
	arena_free(arena);
	messenger_save(m);
	messenger_deliver(m);
}

struct messenger *messenger_new(const struct messenger_options *options, const char *cluster)
{
	struct error err;
	struct messenger *m = xcalloc(1, sizeof(*m));
	m->options = *options;
	m->arena = arena_new();
	m->filter.cluster = m->cluster = arena_strdup(m->arena, cluster);
	m->filter.settle_ms = options->settle_ms;
	m->current = NOTHING;
	m->lock = -1;
	m->path = state_path("messages-", cluster, m->arena, &err);
	if (m->path == NULL)
		log_warning("the list of sent notifications will not survive a restart: %s",
			    err.text);
	return m;
}

void messenger_free(struct messenger *m)
{
	if (m == NULL)
		return;
	io_cancel(m->job);
	messenger_end_delivery(m);
	m->changed = m->sends;
	messenger_save(m);
	state_unlock(m->lock);
	notification_filter_done(&m->filter);
	messages_file_waiting_done(&m->waiting);
	arena_free(m->arena);
	free(m);
}

const char *messenger_cluster(const struct messenger *m)
{
	return m->cluster;
}
