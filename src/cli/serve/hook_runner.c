/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queues notifications, runs the on-problem command for each, and retries with backoff. */

#include "cli/serve/hook_runner.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/text.h"
#include "cli/serve/messages_file.h"
#include "cli/serve/notification_filter.h"
#include "engine/stored/state.h"
#include "model/world.h"

/* Time limit of the command. */
#define TIMEOUT_MS 30000

/* Most messages that wait. Beyond that the oldest is lost, which is logged. */
#define WAITING_MAX 1000

#define PAUSE_FIRST_MS 5000
#define PAUSE_MOST_MS  600000

/* Limit of the command's output, which is ignored. */
#define OUTPUT_MAX 1048576

/* Commands run one at a time, which keeps all messages in order, until one has taken SLOW_MS. While
 * that one runs, each further command has only a head start, so that many hung ones cost little. */
#define SLOW_MS       500
#define HEAD_START_MS 100

/* Most commands that run at once. Retries leave room for new messages. */
#define RUNNING_MAX  32
#define RETRYING_MAX 8

/* One run of the command. */
struct delivery {
	struct hook_runner *hook_runner;
	struct io_job *job;
	struct request request;
	struct arena *environment;
	char *payload;
	struct timer patience; /* runs while the next command waits for this one */
	bool is_slow;
};

struct hook_runner {
	struct hook_runner_options options;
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
	size_t running; /* deliveries */
	size_t slow; /* of those */
	struct error failure; /* the last one; "": none since the start */
};

/* State file. */

static void hook_runner_load(struct hook_runner *m)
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

/* Restores the lock and the file if they were removed. If another process has taken the new lock
 * first, it reports the problems from now on, and this one only empties its queue. */
static void hook_runner_restore_files(struct hook_runner *m)
{
	if (!m->sends || m->path == NULL)
		return;
	if (!state_is_held(m->path, m->lock)) {
		state_unlock(m->lock);
		m->sends = state_hold(m->path, &m->lock);
	}
	if (!m->sends)
		notification_filter_done(&m->filter);
	else if (m->filter.count + m->waiting.count > 0 && access(m->path, F_OK) == -1)
		m->changed = true;
}

/* Whether this process sends the messages. If another one does, this one takes over when that ends, with the messages that are
 * left, so that each is sent once. */
static bool hook_runner_take_over(struct hook_runner *m)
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
		hook_runner_load(m);
	if (m->yields)
		log_warning(
			"on-problem: this holter serve is now sending notifications for cluster %s",
			m->cluster);
	m->sends = true;
	m->yields = false;
	return true;
}

static void hook_runner_save(struct hook_runner *m)
{
	struct error err = { "out of memory" };
	char *text = NULL;
	size_t len;
	FILE *out = m->changed && m->sends && m->path != NULL ? open_memstream(&text, &len) : NULL;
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

/* Only the log gets the command's standard error, which may show a webhook's secret URL. */
static void hook_runner_fail(struct hook_runner *m, struct waiting *waiting,
			     const struct outcome *outcome)
{
	const char *command = m->options.argv[0];
	if (outcome->transport != TRANSPORT_OK)
		error_set(&m->failure, "on-problem: %s", outcome->reason);
	else if (outcome->signal != 0)
		error_set(&m->failure, "on-problem: %.100s was killed by signal %d", command,
			  outcome->signal);
	else
		error_set(&m->failure, "on-problem: %.100s: exit status %d", command,
			  outcome->exit_status);
	const int64_t pause_ms =
		timer_backoff_ms(PAUSE_FIRST_MS, PAUSE_MOST_MS, ++waiting->failures);
	waiting->due_ms = clock_mono_ms() + pause_ms;
	log_warning("%s%s%.200s; %zu queued, retrying in %s", m->failure.text,
		    outcome->stderr_text[0] == '\0' ? "" : ": ", outcome->stderr_text,
		    m->waiting.count, CLOCK_DURATION(pause_ms));
}

static void hook_runner_end_delivery(struct hook_runner *m, struct waiting *waiting)
{
	struct delivery *delivery = waiting->delivery;
	if (delivery == NULL)
		return;
	m->running--;
	m->slow -= delivery->is_slow;
	io_cancel(delivery->job);
	timer_stop(&delivery->patience);
	arena_free(delivery->environment);
	free(delivery->payload);
	free(delivery);
	waiting->delivery = NULL;
}

static void hook_runner_deliver(struct hook_runner *m);

static void hook_runner_done(void *user, const struct outcome *outcome)
{
	struct delivery *delivery = user;
	struct hook_runner *m = delivery->hook_runner;
	size_t at = 0;
	while (m->waiting.items[at].delivery != delivery)
		at++;
	delivery->job = NULL;
	hook_runner_end_delivery(m, &m->waiting.items[at]);
	m->changed = true;
	if (request_succeeded(outcome)) {
		messages_file_waiting_remove(&m->waiting, at);
		hook_runner_save(m);
		/* The command works again. */
		for (size_t i = 0; i < m->waiting.count; i++)
			m->waiting.items[i].due_ms = 0;
	} else {
		hook_runner_fail(m, &m->waiting.items[at], outcome);
	}
	hook_runner_deliver(m);
}

static void hook_runner_on_slow(void *user)
{
	struct delivery *delivery = user;
	delivery->is_slow = true;
	delivery->hook_runner->slow++;
	hook_runner_deliver(delivery->hook_runner);
}

/* Whether an older message about the same problem has to be sent first. */
static bool hook_runner_is_behind(const struct waiting_list *list, size_t index)
{
	for (size_t i = 0; i < index; i++) {
		if (message_has_same_problem(&list->items[i].message, &list->items[index].message))
			return true;
	}
	return false;
}

/* Of the messages that can start now, returns the oldest new one, else the oldest, or NULL. */
static struct waiting *hook_runner_find_next(const struct hook_runner *m)
{
	const int64_t now_ms = clock_mono_ms();
	struct waiting *next = NULL;
	if (m->running >= RUNNING_MAX || m->running > m->slow)
		return NULL;
	for (size_t i = 0; i < m->waiting.count; i++) {
		struct waiting *each = &m->waiting.items[i];
		if (each->delivery != NULL || each->due_ms > now_ms ||
		    (each->failures > 0 && m->running >= RETRYING_MAX))
			continue;
		const bool is_new = each->failures == 0;
		if ((!is_new && next != NULL) || hook_runner_is_behind(&m->waiting, i))
			continue;
		if (is_new)
			return each;
		next = each;
	}
	return next;
}

static void hook_runner_start_delivery(struct hook_runner *m, struct waiting *waiting)
{
	static const struct io_callbacks callbacks = { .done = hook_runner_done };
	struct error err;
	size_t len;
	struct delivery *delivery = xcalloc(1, sizeof(*delivery));
	delivery->hook_runner = m;
	delivery->environment = arena_new();
	FILE *out = open_memstream(&delivery->payload, &len);
	if (out == NULL)
		die("out of memory");
	message_write_json(&waiting->message, out);
	if (fclose(out) != 0)
		die("out of memory");
	delivery->request = (struct request){
		.kind = REQUEST_COMMAND,
		.argv = m->options.argv,
		.needs_workdir = true,
		.env = message_environment(&waiting->message, delivery->environment),
		.payload = delivery->payload,
		.payload_len = len,
		.timeout_ms = TIMEOUT_MS,
		.max_bytes = OUTPUT_MAX,
	};
	waiting->delivery = delivery;
	m->running++;
	timer_start(m->options.io, &delivery->patience, m->slow == 0 ? SLOW_MS : HEAD_START_MS,
		    hook_runner_on_slow, delivery);
	delivery->job = io_start(m->options.io, &delivery->request, &callbacks, delivery, &err);
	if (delivery->job == NULL) {
		struct outcome outcome = { .transport = TRANSPORT_FAILED };
		snprintf(outcome.reason, sizeof(outcome.reason), "%.255s", err.text);
		hook_runner_fail(m, waiting, &outcome);
		hook_runner_end_delivery(m, waiting);
	}
}

static void hook_runner_deliver(struct hook_runner *m)
{
	for (struct waiting *next; (next = hook_runner_find_next(m)) != NULL;)
		hook_runner_start_delivery(m, next);
}

/* The hook runner. */

static void hook_runner_add_message(void *user, const struct message *message)
{
	struct hook_runner *m = user;
	struct message copy = message_copy(message);
	m->changed = true;
	if (m->waiting.count >= WAITING_MAX) {
		size_t oldest = 0;
		while (m->waiting.items[oldest].delivery != NULL)
			oldest++;
		log_error("on-problem: the queue is full; dropped this notification: %s",
			  m->waiting.items[oldest].message.texts[MESSAGE_TEXT]);
		messages_file_waiting_remove(&m->waiting, oldest);
	}
	messages_waiting_add(&m->waiting, &copy, 0);
}

static void hook_runner_queue_changes(struct hook_runner *m, const struct world_cluster *wc,
				      int64_t now_ms)
{
	m->filter.cluster = text_or(wc->name, m->cluster);
	notification_filter_clock_set(&m->filter, clock_was_set(&m->ahead_ms));
	if (notification_filter_run(&m->filter, wc, now_ms, hook_runner_add_message, m))
		m->changed = true;
}

void hook_runner_run(struct hook_runner *m, const struct world_cluster *wc, int64_t now_ms)
{
	hook_runner_restore_files(m);
	if (wc->problems != NULL && hook_runner_take_over(m))
		hook_runner_queue_changes(m, wc, now_ms);
	hook_runner_save(m);
	hook_runner_deliver(m);
}

struct hook_runner *hook_runner_new(const struct hook_runner_options *options, const char *cluster,
				    const char *state_name)
{
	struct error err;
	struct hook_runner *m = xcalloc(1, sizeof(*m));
	m->options = *options;
	m->arena = arena_new();
	m->filter.cluster = m->cluster = arena_strdup(m->arena, cluster);
	m->filter.settle_ms = options->settle_ms;
	m->filter.warning_ms = options->warning_ms;
	m->lock = -1;
	m->path = state_path("messages-", state_name, m->arena, &err);
	if (m->path == NULL)
		log_warning("the list of sent notifications will not survive a restart: %s",
			    err.text);
	return m;
}

void hook_runner_free(struct hook_runner *m)
{
	if (m == NULL)
		return;
	for (size_t i = 0; i < m->waiting.count; i++)
		hook_runner_end_delivery(m, &m->waiting.items[i]);
	m->changed = m->sends;
	hook_runner_save(m);
	state_unlock(m->lock);
	notification_filter_done(&m->filter);
	messages_file_waiting_done(&m->waiting);
	arena_free(m->arena);
	free(m);
}

const char *hook_runner_cluster(const struct hook_runner *m)
{
	return m->cluster;
}

const char *hook_runner_fault(const struct hook_runner *m)
{
	for (size_t i = 0; m->failure.text[0] != '\0' && i < m->waiting.count; i++) {
		if (m->waiting.items[i].failures > 0)
			return m->failure.text;
	}
	return NULL;
}
