/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* holter's end of a channel (base/channel_wire.h). No job waits for one to open, and hosts without
 * holter-channel get each job's command. */

#include "base/io/list.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/channel_wire.h"
#include "base/clock.h"
#include "base/io/io_job.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/session_wire.h"

/* From a host's first query: a one-shot command would gain nothing from a channel. */
#define OPEN_AFTER_MS 3000

#define REOPEN_MS         30000
#define REOPEN_MISSING_MS 600000

#define EXIT_NOT_FOUND  127
#define EXIT_SSH_FAILED 255

struct channel_query {
	LIST_ENTRY(channel_query) entry;
	struct channel *channel;
	struct io_job *job;
	int64_t id;
};

struct channel {
	struct channel *next;
	char *host; /* NULL: this one */
	struct request request;
	struct io_job *stream; /* NULL: closed */
	bool is_ready;
	int64_t open_ms; /* monotonic: the earliest time to open it */
	struct timer closing;
	int64_t last_id;
	LIST_HEAD(channel_queries, channel_query) queries;
};

static void channel_forget(struct io_job *job)
{
	struct channel_query *query = job->state;
	if (query == NULL)
		return;
	LIST_REMOVE(query, entry);
	free(query);
	job->state = NULL;
}

/* Runs the job's command instead, within the same deadline. */
static void channel_bypass(struct io_job *job)
{
	channel_forget(job);
	if (job->outcome.bytes > 0) {
		io_job_fail_soon(job, CHANNEL_HELPER " sent an incomplete response");
		return;
	}
	job->outcome.was_sent = false;
	job->kind = &sudo_kind;
	job->kind->start(job);
}

static void channel_on_end(void *user, const struct outcome *outcome)
{
	struct channel *channel = user;
	const bool is_missing = outcome->exit_status == EXIT_NOT_FOUND;
	channel->stream = NULL;
	channel->is_ready = false;
	channel->open_ms = clock_mono_ms() + (is_missing ? REOPEN_MISSING_MS : REOPEN_MS);
	if (outcome->is_own_fault)
		channel->open_ms = clock_mono_ms() + OPEN_AFTER_MS;
	timer_stop(&channel->closing);
	struct channel_query *next;
	for (struct channel_query *query = LIST_FIRST(&channel->queries); query != NULL;
	     query = next) {
		struct io_job *job = query->job;
		next = LIST_NEXT(query, entry);
		/* A command would have to wait for a new connection to a host that may be dead. */
		if (outcome->exit_status == EXIT_SSH_FAILED || outcome->is_own_fault) {
			channel_forget(job);
			job->outcome.is_own_fault = outcome->is_own_fault;
			io_job_fail_soon(job, "%s", outcome->reason);
		} else {
			channel_bypass(job);
		}
	}
}

static void channel_close(void *user)
{
	const struct channel *channel = user;
	io_job_fail(channel->stream, TRANSPORT_TIMEOUT, "a query timed out");
}

static void channel_take_reply(struct io_job *job, char code, const char *data, size_t len)
{
	struct outcome *outcome = &job->outcome;
	switch (code) {
	case CHANNEL_PIECE: io_job_data(job, data, len); break;
	case CHANNEL_DONE:
		outcome->exit_status = EXIT_SUCCESS;
		if (len == 0 || io_job_data(job, data, len))
			io_job_end(job);
		break;
	case CHANNEL_FAILED:
		outcome->exit_status = EXIT_FAILURE;
		snprintf(outcome->stderr_text, sizeof(outcome->stderr_text), "%.*s", (int)len,
			 data);
		io_job_end(job);
		break;
	default: channel_bypass(job); break;
	}
}

static bool channel_on_frame(void *user, const char *data, size_t len)
{
	struct channel *channel = user;
	struct session_message reply;
	channel->is_ready = channel->is_ready || len == 0;
	if (!session_wire_read(data, len, &reply))
		return true;
	struct channel_query *query = LIST_FIRST(&channel->queries);
	while (query != NULL && query->id != reply.id)
		query = LIST_NEXT(query, entry);
	if (query != NULL)
		channel_take_reply(query->job, reply.code, reply.data, reply.len);
	return true;
}

static struct channel *channel_for(struct io *io, const struct request *request)
{
	static const char *const reader[] = { CHANNEL_HELPER, NULL };
	for (struct channel *channel = io->channels; channel != NULL; channel = channel->next) {
		if (same_or_none(channel->host, request->host))
			return channel;
	}
	struct channel *channel = xcalloc(1, sizeof(*channel));
	channel->host = xstrdup(request->host);
	channel->request = (struct request){ .kind = REQUEST_STREAM,
					     .argv = request->channel,
					     .reader = reader,
					     .host = channel->host,
					     .max_bytes = 2 * CHANNEL_PIECE_MAX };
	channel->open_ms = clock_mono_ms() + OPEN_AFTER_MS;
	channel->next = io->channels;
	io->channels = channel;
	return channel;
}

static void channel_open_if_due(struct io *io, struct channel *channel)
{
	static const struct io_callbacks callbacks = { .frame = channel_on_frame,
						       .done = channel_on_end };
	const bool is_remote = channel->host != NULL;
	if (channel->stream != NULL || clock_mono_ms() < channel->open_ms ||
	    (is_remote && ssh_connection(io, channel->host) == 0))
		return;
	channel->stream =
		io_job_begin(io, &sudo_kind, &channel->request, &callbacks, channel, NULL);
}

static bool channel_send(struct channel *channel, const char *const *words)
{
	struct bytes line = { 0 };
	bytes_printf(&line, "%" PRId64, ++channel->last_id);
	for (; *words != NULL && strpbrk(*words, "\t\n") == NULL; words++)
		bytes_printf(&line, "\t%s", *words);
	bytes_append_string(&line, "\n");
	const bool is_sent = *words == NULL && line.len <= PIPE_BUF &&
			     session_send(channel->stream, line.data, line.len);
	bytes_done(&line);
	return is_sent;
}

static bool channel_check(const struct request *request, struct error *err)
{
	return session_kind.check(request, err);
}

static void channel_start(struct io_job *job)
{
	struct channel *channel = channel_for(job->io, job->request);
	if (!channel->is_ready || !channel_send(channel, job->request->query)) {
		channel_bypass(job);
		channel_open_if_due(job->io, channel);
		return;
	}
	struct channel_query *query = xcalloc(1, sizeof(*query));
	*query = (struct channel_query){ .channel = channel, .job = job, .id = channel->last_id };
	LIST_INSERT_HEAD(&channel->queries, query, entry);
	job->state = query;
	job->outcome.was_sent = true;
}

/* After a timeout, it may be the channel that hangs. That must not look like a hung daemon. */
static void channel_stop(struct io_job *job)
{
	const struct channel_query *query = job->state;
	if (query != NULL && job->outcome.transport == TRANSPORT_TIMEOUT)
		timer_start(job->io, &query->channel->closing, 0, channel_close, query->channel);
	channel_forget(job);
}

void channel_free_all(struct io *io)
{
	while (io->channels != NULL) {
		struct channel *channel = io->channels;
		io->channels = channel->next;
		timer_stop(&channel->closing);
		free(channel->host);
		free(channel);
	}
}

const struct job_kind channel_kind = {
	.name = "channel",
	.check = channel_check,
	.start = channel_start,
	.stop = channel_stop,
};
