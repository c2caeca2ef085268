/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maintains the HTTP connection to a followed host, and reconnects with backoff. */

#include "engine/following/link.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/io/io.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/text.h"
#include "config/follow.h"
#include "history/recording/record.h"
#include "history/recording/stream.h"

/* Three times the longest silence of a working server: any release, or one with heartbeats. */
#define SILENCE_MS           45000
#define HEARTBEAT_SILENCE_MS (3 * RECORD_HEARTBEAT_MS)

struct request link_request(const struct follow *follow, const char *target)
{
	return (struct request){
		.kind = REQUEST_HTTP,
		.effect = EFFECT_READ,
		.target = target,
		.user = follow->user,
		.password = follow->password,
		.ca_file = follow->ca_file,
		.cert = follow->cert,
		.key = follow->key,
		.endless = true,
		.timeout_ms = SILENCE_MS,
		.max_bytes = SIZE_MAX,
	};
}

void link_set_error(const struct follow *follow, int status, const char *text, size_t len,
		    struct error *out)
{
	char phrase[256];
	text_one_line(text_or(text, ""), len, phrase, sizeof(phrase));
	if (status == 200)
		error_set(out, "the response is not a recording");
	else if (status == 401 && follow->user == NULL)
		error_set(out, "login required: specify a credentials file with follow-login-file");
	else if (status == 401)
		error_set(out, "the user name or password was rejected");
	else if (phrase[0] != '\0')
		error_set(out, "%s", phrase);
	else
		error_set(out, "it responded with HTTP status %d", status);
}

/* Pauses before another attempt. */
#define PAUSE_LEAST_MS ((int64_t)1000)
#define PAUSE_MOST_MS  ((int64_t)60000)

/* Links that connect, or whose state is being parsed, at once. A thousand would hold up each other and keys, and their unparsed documents would
 * leave holes all over the heap. */
#define AT_ONCE 32
/* A host that has not answered after this time lets others have their turn. */
#define TURN_MS 3000

enum stage {
	STAGE_IDLE = 0, /* its turn is over, or it is not connected */
	STAGE_WAITS, /* for its turn */
	STAGE_BEGINS,
};

struct link {
	struct link_options options;
	struct request request;
	struct bytes target;
	struct io_job *job; /* NULL: there is no connection */
	bool stopped;
	uint64_t caught_up; /* stream_caught_up() when the connection began */
	bool has_begun; /* a recording comes by this connection */
	struct bytes words; /* an answer that is no recording */
	unsigned failures; /* in a row */
	bool is_own_fault; /* this host caused the last one */
	int64_t due_ms; /* the next attempt; monotonic */
	char error[256];
	enum stage stage;
	int64_t begun_ms; /* when its turn came; monotonic */
	TAILQ_ENTRY(link) entry; /* in the queue */
};

/* The queue of all links of this process. */
static struct {
	TAILQ_HEAD(, link) queue;
	unsigned begun; /* links whose turn it is */
} turns = { .queue = TAILQ_HEAD_INITIALIZER(turns.queue) };

static void link_leave_queue(struct link *link)
{
	if (link->stage == STAGE_BEGINS)
		turns.begun--;
	if (link->stage == STAGE_WAITS)
		TAILQ_REMOVE(&turns.queue, link, entry);
	link->stage = STAGE_IDLE;
}

static void link_connect_next(void);

struct link *link_open(const struct link_options *options)
{
	struct link *link = xcalloc(1, sizeof(*link));
	link->options = *options;
	return link;
}

void link_free(struct link *link)
{
	if (link == NULL)
		return;
	link_leave_queue(link);
	io_cancel(link->job);
	bytes_done(&link->target);
	bytes_done(&link->words);
	free(link);
}

/* Half of the pause is the same for all, the other half is different for each cluster, so that they do not connect again at the same time. */
static int64_t link_pause_ms(const struct link *link)
{
	const char *target = link->options.target;
	uint64_t key = hash_mix(link->failures, hash_bytes(target, strlen(target)));
	int64_t pause = timer_backoff_ms(PAUSE_LEAST_MS, PAUSE_MOST_MS, link->failures);
	return pause / 2 + (int64_t)(key % (uint64_t)pause) / 2;
}

static void link_fail(struct link *link, const char *why, bool is_own_fault)
{
	char error[sizeof(link->error)];
	snprintf(error, sizeof(error), "%s: %s", link->options.follow->host, why);
	text_clean(error, link->error, sizeof(link->error));
	log_info("%s: %s", link->options.target, why);
	link->job = NULL;
	link_leave_queue(link);
	link->failures++;
	link->is_own_fault = is_own_fault;
	/* Waiting for a hung server has been a pause already. */
	link->due_ms = (link->has_begun ? clock_mono_ms() : link->begun_ms) + link_pause_ms(link);
	stream_disconnected(link->options.stream);
	link->options.changed(link->options.user);
}

static void link_on_done(void *user, const struct outcome *outcome)
{
	struct link *link = user;
	struct error why;
	/* libcurl's own message would be about HTTP. */
	if (link->has_begun && outcome->transport != TRANSPORT_TIMEOUT)
		error_set(&why, "the connection was closed");
	else if (outcome->transport != TRANSPORT_OK)
		error_set(&why, "%s", outcome->reason);
	else
		link_set_error(link->options.follow, outcome->http_status, link->words.data,
			       link->words.len, &why);
	link_fail(link, why.text, outcome->is_own_fault);
	link_connect_next();
}

/* Collects an answer that is no recording. It is reported when it is complete, with the status. */
static bool link_on_text(struct link *link, const char *data, size_t len)
{
	if (link->words.len + len <= FOLLOW_WORDS_MAX) {
		bytes_append(&link->words, data, len);
		return true;
	}
	link_fail(link, "the response is not a recording", false);
	link_connect_next();
	return false;
}

static bool link_on_data(void *user, const char *data, size_t len)
{
	struct link *link = user;
	struct stream *stream = link->options.stream;
	struct error err;
	if (link->words.len > 0 || (!link->has_begun && !record_is_start(data, len)))
		return link_on_text(link, data, len);
	link->has_begun = true;
	if (!stream_feed(stream, data, len, &err)) {
		stream_reset_position(stream);
		link_fail(link, err.text, false);
		link_connect_next();
		return false;
	}
	/* The state comes in several pieces, and can be used when it is complete. */
	if (stream_caught_up(stream) == link->caught_up)
		return true;
	if (stream_has_heartbeat(stream))
		link->request.timeout_ms = HEARTBEAT_SILENCE_MS;
	link->failures = 0;
	link->error[0] = '\0';
	link->options.changed(link->options.user);
	/* The callback may have stopped this link. */
	link_connect_next();
	return true;
}

static void link_connect_now(struct link *link)
{
	static const struct io_callbacks callbacks = { .data = link_on_data, .done = link_on_done };
	const struct follow *follow = link->options.follow;
	struct error err;
	link->stage = STAGE_BEGINS;
	link->begun_ms = clock_mono_ms();
	turns.begun++;
	/* Sends the server the place where the last connection ended. */
	char place[STREAM_POSITION_SIZE];
	bytes_reset(&link->target);
	bytes_append_string(&link->target, link->options.target);
	if (stream_position(link->options.stream, place))
		bytes_printf(&link->target, "?after=%s", place);
	bytes_reset(&link->words);
	link->has_begun = false;
	link->caught_up = stream_caught_up(link->options.stream);
	link->request = link_request(follow, link->target.data);
	link->job = io_start(link->options.io, &link->request, &callbacks, link, &err);
	if (link->job == NULL)
		link_fail(link, err.text, false);
}

/* Connects the next links of the queue. One that fails at once has had its turn. */
static void link_connect_next(void)
{
	while (turns.begun < AT_ONCE && !TAILQ_EMPTY(&turns.queue)) {
		struct link *link = TAILQ_FIRST(&turns.queue);
		link_leave_queue(link);
		link_connect_now(link);
	}
}

void link_start(struct link *link)
{
	if (link->job != NULL || link->stopped || link->stage != STAGE_IDLE)
		return;
	link->stage = STAGE_WAITS;
	TAILQ_INSERT_TAIL(&turns.queue, link, entry);
	link_connect_next();
}

void link_end_turn(struct link *link)
{
	if (link == NULL || link->stage != STAGE_BEGINS ||
	    stream_caught_up(link->options.stream) == link->caught_up)
		return;
	link_leave_queue(link);
	link_connect_next();
}

void link_tick(struct link *link)
{
	if (link->stage == STAGE_BEGINS && clock_mono_ms() - link->begun_ms > TURN_MS)
		link_leave_queue(link);
	link_connect_next();
	if (link->job == NULL && clock_mono_ms() >= link->due_ms)
		link_start(link);
}

void link_stop(struct link *link)
{
	link_leave_queue(link);
	io_cancel(link->job);
	link->job = NULL;
	link->stopped = true;
}

const char *link_error(const struct link *link)
{
	return text_if_empty(link->error, NULL);
}

const char *link_own_fault(const struct link *link)
{
	return link->is_own_fault ? link_error(link) : NULL;
}
