/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/fetch.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "collectors/document.h"
#include "engine/document_hook.h"

/* How often a watcher's first output is looked for. */
#define SILENCE_STEP_MS 250

/* Two missed heartbeats. After the third, the data would be stale. */
#define SILENCE_MS (COLLECTOR_HEARTBEAT_MS * 5 / 2)

struct fetch {
	struct io *io;
	const struct collector *collector;
	const struct source *source;
	const struct document_hook *tap;
	const struct fetch_callbacks *callbacks;
	void *user;

	struct arena *arena; /* of the requests' strings */
	struct request requests[COLLECTOR_REQUESTS_MAX];
	struct outcome outcomes[COLLECTOR_REQUESTS_MAX];
	size_t request_count;
	size_t request_at;
	struct io_job *job;
	struct document *document;
	struct bytes text; /* of the document, where the tap wants it */
	char head[2048]; /* the start of the output, which may be an error document */
	size_t head_len;
	int64_t begun_mono_ms;

	/* For a watcher, which the host's tools replace if it cannot start or is silent. */
	int tools_dialect; /* -1: this is no watcher */
	bool has_output;
	bool is_silent;
	int64_t silence_left_ms;
	struct timer silence;
};

/* Frees it; its job is gone. */
static void fetch_free(struct fetch *fetch)
{
	timer_stop(&fetch->silence);
	document_drop(fetch->document);
	bytes_done(&fetch->text);
	arena_free(fetch->arena);
	free(fetch);
}

void fetch_cancel(struct fetch *fetch)
{
	if (fetch == NULL)
		return;
	io_cancel(fetch->job);
	fetch_free(fetch);
}

bool fetch_is_stream(const struct fetch *fetch)
{
	return fetch != NULL && fetch->requests[0].kind == REQUEST_STREAM;
}

int64_t fetch_begun_ms(const struct fetch *fetch)
{
	return fetch->begun_mono_ms;
}

int64_t fetch_waited_ms(const struct fetch *fetch)
{
	if (fetch == NULL)
		return 0;
	int64_t waited_ms = fetch->job == NULL ? 0 : io_waited_ms(fetch->job);
	for (size_t i = 0; i < fetch->request_at; i++)
		waited_ms += fetch->outcomes[i].waited_ms;
	return waited_ms;
}

bool fetch_is_overdue(const struct fetch *fetch)
{
	for (size_t i = 0; i < fetch->request_at; i++) {
		const struct outcome *outcome = &fetch->outcomes[i];
		if (outcome->transport == TRANSPORT_OK &&
		    outcome->took_ms > fetch->requests[i].timeout_ms)
			return true;
	}
	return false;
}

static enum fetch_failure fetch_classify(const struct fetch *fetch)
{
	enum fetch_failure failure = FAILURE_OTHER;
	for (size_t i = fetch->request_at; i-- > 0 && failure == FAILURE_OTHER;)
		failure =
			collector_classify(fetch->source, &fetch->requests[i], &fetch->outcomes[i]);
	const bool is_vague = failure == FAILURE_OTHER || failure == FAILURE_NOT_RUNNING;
	if (!is_vague || fetch->source->kind == SOURCE_FILE ||
	    fetch->collector->classify_frame == NULL)
		return failure;
	/* Like a helper, a tool can report a failure in its output alone. */
	const enum fetch_failure printed =
		fetch->collector->classify_frame(fetch->head, fetch->head_len);
	return printed == FAILURE_OTHER ? failure : printed;
}

static bool fetch_lacks_socket(const struct fetch *fetch)
{
	if (fetch->request_at == 0 || !source_has_socket_file(fetch->source))
		return false;
	const char *errors = fetch->outcomes[fetch->request_at - 1].stderr_text;
	const char *socket = strstr(errors, fetch->source->target);
	return socket != NULL && text_has_prefix(socket + strlen(fetch->source->target),
						 ": No such file or directory");
}

/* Tells the end, when nothing of it is left. */
static void end(struct fetch *fetch, const char *reason, int next_dialect)
{
	const struct fetch_callbacks *callbacks = fetch->callbacks;
	const struct fetch_end how = {
		.reason = reason,
		.next_dialect = next_dialect,
		.is_silent = fetch->is_silent,
		.had_output = fetch->has_output,
		.failure = reason == NULL ? FAILURE_OTHER : fetch_classify(fetch),
		.lacks_socket = fetch_lacks_socket(fetch),
		.waited_ms = fetch_waited_ms(fetch),
	};
	void *user = fetch->user;
	fetch_free(fetch);
	callbacks->ended(user, &how);
}

/* A stream never counts as sent, so it is taken to run once its host is connected. */
static bool fetch_is_running(const struct fetch *fetch)
{
	const char *host = fetch->source->host;
	if (!fetch_is_stream(fetch))
		return io_was_sent(fetch->job);
	return host == NULL || io_host_is_up(fetch->io, host);
}

/* Counts steps rather than reading the clock, so that neither a slow login nor a stalled holter is
 * taken for the watcher's silence. */
static void fetch_on_silence(void *user)
{
	struct fetch *fetch = user;
	if (fetch_is_running(fetch))
		fetch->silence_left_ms -= SILENCE_STEP_MS;
	if (fetch->silence_left_ms > 0) {
		timer_start(fetch->io, &fetch->silence, SILENCE_STEP_MS, fetch_on_silence, fetch);
		return;
	}
	io_cancel(fetch->job);
	fetch->job = NULL;
	fetch->is_silent = true;
	end(fetch, "its helper is silent", fetch->tools_dialect);
}

/* With several hosts, the poller replaces a stream that has stopped with the next host's. */
static void fetch_note_output(struct fetch *fetch)
{
	fetch->has_output = true;
	timer_stop(&fetch->silence);
	if (fetch->tools_dialect < 0 || !fetch_is_stream(fetch) || fetch->source->host_count > 1)
		return;
	fetch->silence_left_ms = 2 * SILENCE_STEP_MS;
	timer_start(fetch->io, &fetch->silence, SILENCE_MS, fetch_on_silence, fetch);
}

/* Whether a watcher has ended without any output, on a host that could be reached. */
static bool fetch_watcher_did_not_start(const struct fetch *fetch, const struct outcome *outcome)
{
	return fetch->tools_dialect >= 0 && !fetch->has_output &&
	       (outcome->transport == TRANSPORT_OK || outcome->lacks_session ||
		fetch->source->host == NULL);
}

/* A file is as old as it says itself, and of unknown age where it does not; everything else is as old as its reading. */
static void set_times(const struct fetch *fetch, struct section *section)
{
	section->took_ms = clock_mono_ms() - fetch->begun_mono_ms;
	/* By the clock as it is now: it may have been set since. */
	if (fetch->source->made_ms > 0)
		section->taken_wall_ms = fetch->source->made_ms;
	else if (fetch->source->kind != SOURCE_FILE || fetch->source->fresh) {
		section->taken_wall_ms = clock_wall_ms() - section->took_ms;
		section->begun_mono_ms = fetch->begun_mono_ms;
	}
}

/* Parses a document that ended with these outcomes, and hands it on. */
static bool finish_document(struct fetch *fetch, const struct outcome *outcomes, size_t count,
			    struct error *err)
{
	struct document *document = fetch->document;
	fetch->document = NULL;
	struct section *beside = document_parse_beside(document);
	struct section *section = document_end(document, outcomes, count, err);
	if (beside != NULL) {
		set_times(fetch, beside);
		fetch->callbacks->beside(fetch->user, beside);
	}
	if (section == NULL)
		return false;
	if (!fetch->callbacks->accepts(fetch->user, section)) {
		section_unref(section);
		return true;
	}
	set_times(fetch, section);
	if (fetch->tap->document != NULL && fetch->text.len > 0)
		fetch->tap->document(fetch->tap->user, fetch->tap->cluster, fetch->source, section,
				     fetch->text.data, fetch->text.len);
	fetch->callbacks->section(fetch->user, section);
	return true;
}

static void keep_text(struct fetch *fetch, const char *data, size_t len)
{
	if (fetch->tap->document != NULL && !fetch->source->quick)
		bytes_append(&fetch->text, data, len);
}

static bool on_data(void *user, const char *data, size_t len)
{
	struct fetch *fetch = user;
	struct error err;
	const size_t kept = MIN(len, sizeof(fetch->head) - fetch->head_len);
	memcpy(fetch->head + fetch->head_len, data, kept);
	fetch->head_len += kept;
	fetch_note_output(fetch);
	keep_text(fetch, data, len);
	if (document_feed(fetch->document, data, len, &err))
		return true;
	/* The job is let go first: it has the requests, which go with the fetch. */
	io_cancel(fetch->job);
	fetch->job = NULL;
	end(fetch, err.text, -1);
	return false;
}

/* A helper's frame is a whole document; an empty one says that the last is still true. */
static bool on_frame(void *user, const char *data, size_t len)
{
	static const struct outcome whole = { .transport = TRANSPORT_OK };
	struct fetch *fetch = user;
	struct error err;
	fetch_note_output(fetch);
	if (len == 0) {
		fetch->callbacks->still(fetch->user);
		return true;
	}
	fetch->begun_mono_ms = clock_mono_ms();
	bytes_reset(&fetch->text);
	keep_text(fetch, data, len);
	fetch->document = document_begin(fetch->collector, fetch->source);
	if (!document_feed(fetch->document, data, len, &err)) {
		document_drop(fetch->document);
		fetch->document = NULL;
		fetch->callbacks->unreadable(fetch->user, err.text, FAILURE_OTHER);
	} else if (!finish_document(fetch, &whole, 1, &err)) {
		enum fetch_failure failure = FAILURE_OTHER;
		if (fetch->collector->classify_frame != NULL)
			failure = fetch->collector->classify_frame(data, len);
		fetch->callbacks->unreadable(fetch->user, err.text, failure);
	}
	return true;
}

static bool start_request(struct fetch *fetch, struct error *err);

static void on_done(void *user, const struct outcome *outcome)
{
	struct fetch *fetch = user;
	struct error err;
	int next_dialect = -1;
	bool stream = fetch_is_stream(fetch);
	fetch->job = NULL;
	fetch->outcomes[fetch->request_at++] = *outcome;
	if (fetch->request_at < fetch->request_count) {
		if (!start_request(fetch, &err))
			end(fetch, err.text, -1);
		return;
	}
	bool ok = stream ? collector_outcome_check(outcome, -1, &err)
			 : finish_document(fetch, fetch->outcomes, fetch->request_count, &err);
	/* What ssh says has nothing to do with the tool that was asked for. */
	if (!ok && fetch->source->host != NULL && outcome->transport == TRANSPORT_FAILED)
		error_set(&err, "%s", outcome->reason);
	if (!ok && !outcome->is_own_fault && fetch_watcher_did_not_start(fetch, outcome))
		next_dialect = fetch->tools_dialect;
	else if (!ok && !outcome->is_own_fault && fetch->collector->next_dialect != NULL)
		next_dialect = fetch->collector->next_dialect(fetch->source, fetch->outcomes,
							      fetch->request_count);
	end(fetch, ok ? NULL : err.text, next_dialect);
}

static bool start_request(struct fetch *fetch, struct error *err)
{
	static const struct io_callbacks callbacks = {
		.data = on_data,
		.frame = on_frame,
		.done = on_done,
	};
	fetch->job =
		io_start(fetch->io, &fetch->requests[fetch->request_at], &callbacks, fetch, err);
	return fetch->job != NULL;
}

struct fetch *fetch_begin(struct io *io, const struct source *source, int64_t timeout_ms, int nice,
			  const struct document_hook *tap, const struct fetch_callbacks *callbacks,
			  void *user, struct error *err)
{
	const struct collector *collector = collector_for(source->section);
	struct fetch *fetch = xcalloc(1, sizeof(*fetch));
	fetch->io = io;
	fetch->collector = collector;
	fetch->source = source;
	fetch->tap = tap;
	fetch->callbacks = callbacks;
	fetch->user = user;
	fetch->arena = arena_new();
	fetch->begun_mono_ms = clock_mono_ms();
	fetch->request_count = collector->request(source, fetch->arena, fetch->requests, err);
	for (size_t i = 0; i < fetch->request_count; i++) {
		fetch->requests[i].timeout_ms = timeout_ms;
		if (fetch->requests[i].max_bytes == 0)
			fetch->requests[i].max_bytes = collector->max_bytes;
		fetch->requests[i].host = source->host;
		fetch->requests[i].node = source->node;
		fetch->requests[i].gate = source->gate;
		fetch->requests[i].nice += nice;
	}
	if (fetch->request_count == 0 || !start_request(fetch, err)) {
		fetch_free(fetch);
		return NULL;
	}
	fetch->tools_dialect =
		collector->tools_dialect == NULL ? -1 : collector->tools_dialect(source);
	/* The tools get the other half of the time. Nothing is polled while a stream starts. */
	fetch->silence_left_ms = timeout_ms / 2;
	if (fetch_is_stream(fetch))
		fetch->silence_left_ms = MIN(timeout_ms / 2, COLLECTOR_HEARTBEAT_MS);
	if (fetch->tools_dialect >= 0)
		timer_start(io, &fetch->silence, SILENCE_STEP_MS, fetch_on_silence, fetch);
	/* The answer comes with the loop's next turn. A program starts meanwhile. */
	if (!fetch_is_stream(fetch))
		fetch->document = document_begin(collector, source);
	return fetch;
}

bool fetch_is_possible(const struct source *source, struct error *err)
{
	struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct arena *arena = arena_new();
	const size_t count = collector_for(source->section)->request(source, arena, requests, err);
	arena_free(arena);
	return count > 0;
}

void fetch_salvage(struct fetch *fetch)
{
	static const struct outcome late = { .transport = TRANSPORT_TIMEOUT, .exit_status = -1 };
	struct error err;
	if (fetch != NULL && fetch->document != NULL && fetch->request_count == 1)
		finish_document(fetch, &late, 1, &err);
}
