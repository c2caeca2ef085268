/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/fake_io.h"

#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/io/io_job.h"
#include "base/mem.h"
#include "base/text.h"
#include "support/fake_clock.h"
#include "support/test.h"

/* Code takes a monotonic time of 0 for "never". */
#define UPTIME_US (CLOCK_DAY_MS * 1000)

struct fake_rule {
	const char *pattern;
	struct fake_reply reply;
};

struct fake_call {
	const char *text;
	struct fake_reply reply;
	struct io_job *job; /* NULL: it has ended */
	struct timer timer;
};

struct fake_io {
	qb_loop_t *loop; /* never runs */
	struct io *io;
	struct clock_fake clock;
	struct arena *arena;
	struct vec rules; /* struct fake_rule */
	struct vec calls; /* struct fake_call * */
};

static struct fake_io *current;

static bool fake_io_matches(const char *pattern, const char *text)
{
	char anywhere[256];
	snprintf(anywhere, sizeof(anywhere), "*%s*", pattern);
	if (strpbrk(pattern, "*?[") == NULL)
		return strstr(text, pattern) != NULL;
	return fnmatch(anywhere, text, 0) == 0;
}

static const char *fake_io_describe(const struct request *request, struct arena *arena)
{
	struct bytes text = { 0 };
	bytes_printf(&text, "%s:", text_or(request->node, text_or(request->host, "local")));
	/* The script that runs a helper has its words split up. */
	const bool is_helper =
		request->reader != NULL && text_has_prefix(request->reader[0], "holter-");
	const char *const *words = is_helper ? request->reader : request->argv;
	for (size_t i = 0; words != NULL && words[i] != NULL; i++)
		bytes_printf(&text, " %s", words[i]);
	bytes_printf(&text, " %s %.*s", text_or(request->target, ""), (int)request->payload_len,
		     text_or(request->payload, ""));
	return arena_take(arena, &text);
}

static void fake_io_respond(void *user)
{
	const struct fake_call *call = user;
	const struct fake_reply *reply = &call->reply;
	struct io_job *job = call->job;
	const enum request_kind kind = job->request->kind;
	if (reply->failure != NULL) {
		io_job_fail(job, TRANSPORT_FAILED, "%s", reply->failure);
		return;
	}
	if (reply->output != NULL && kind == REQUEST_STREAM) {
		io_job_frame(job, reply->output, strlen(reply->output));
		return;
	}
	if (reply->output != NULL && !io_job_data(job, reply->output, strlen(reply->output)))
		return;
	if (reply->hangs)
		return;
	if (kind == REQUEST_HTTP)
		job->outcome.http_status = 200;
	else if (job->request->argv != NULL)
		job->outcome.exit_status = reply->exit_status;
	snprintf(job->outcome.stderr_text, OUTCOME_STDERR_SIZE, "%s",
		 text_or(reply->error_output, ""));
	io_job_end(job);
}

static bool fake_io_check(UNUSED const struct request *request, UNUSED struct error *err)
{
	return true;
}

static void fake_io_start(struct io_job *job)
{
	struct fake_call *call = arena_alloc(current->arena, sizeof(*call));
	*call = (struct fake_call){ .text = fake_io_describe(job->request, current->arena),
				    .reply.failure = "the test has no reply",
				    .job = job };
	VEC_FOREACH (const struct fake_rule, rule, &current->rules) {
		if (fake_io_matches(rule->pattern, call->text))
			call->reply = rule->reply;
	}
	job->state = call;
	job->outcome.was_sent = call->reply.failure == NULL;
	VEC_PUSH(&current->calls, struct fake_call *, call);
	if (call->reply.delay_ms != FAKE_IO_NEVER)
		timer_start(job->io, &call->timer, call->reply.delay_ms, fake_io_respond, call);
}

static void fake_io_stop(struct io_job *job)
{
	struct fake_call *call = job->state;
	timer_stop(&call->timer);
	call->job = NULL;
}

struct fake_io *fake_io_new(void)
{
	static const struct job_kind transport = { "fake", fake_io_check, fake_io_start,
						   fake_io_stop };
	struct fake_io *fake = current = xcalloc(1, sizeof(*fake));
	fake->clock = (struct clock_fake){ .mono_us = UPTIME_US,
					   .wall_ahead_us = FAKE_IO_START_MS * 1000 - UPTIME_US };
	clock_use_fake(&fake->clock);
	fake->arena = arena_new();
	fake->loop = qb_loop_create();
	fake->io = io_new(fake->loop, false);
	fake->io->fake = &transport;
	return fake;
}

void fake_io_free(struct fake_io *fake)
{
	clock_use_fake(NULL);
	io_free(fake->io);
	qb_loop_destroy(fake->loop);
	vec_done(&fake->rules);
	vec_done(&fake->calls);
	arena_free(fake->arena);
	free(fake);
	current = NULL;
}

struct io *fake_io_get(const struct fake_io *fake)
{
	return fake->io;
}

void fake_io_reply(struct fake_io *fake, const char *pattern, struct fake_reply reply)
{
	VEC_ADD(&fake->rules, struct fake_rule, arena_strdup(fake->arena, pattern), reply);
}

void fake_io_push(struct fake_io *fake, const char *pattern, const char *frame)
{
	/* A callback may start further requests. */
	for (size_t i = 0, count = fake->calls.count; i < count; i++) {
		const struct fake_call *call = ((struct fake_call **)fake->calls.items)[i];
		if (call->job != NULL && call->job->request->kind == REQUEST_STREAM &&
		    fake_io_matches(pattern, call->text))
			io_job_frame(call->job, frame, strlen(frame));
	}
}

static struct fake_call *fake_io_find_running(const struct fake_io *fake, const char *pattern)
{
	VEC_FOREACH (struct fake_call *const, call, &fake->calls) {
		if ((*call)->job != NULL && fake_io_matches(pattern, (*call)->text))
			return *call;
	}
	fail_msg("no running request matches %s", pattern);
}

const struct request *fake_io_request(const struct fake_io *fake, const char *pattern)
{
	return fake_io_find_running(fake, pattern)->job->request;
}

void fake_io_finish(struct fake_io *fake, const char *pattern, struct fake_reply reply)
{
	struct fake_call *call = fake_io_find_running(fake, pattern);
	call->reply = reply;
	timer_start(fake->io, &call->timer, reply.delay_ms, fake_io_respond, call);
	fake_io_advance(fake, reply.delay_ms);
}

void fake_io_advance(struct fake_io *fake, int64_t ms)
{
	fake_clock_advance(&fake->clock, fake->io, ms);
}

void fake_io_step_clock(struct fake_io *fake, int64_t by_ms)
{
	fake->clock.wall_ahead_us += by_ms * 1000;
}

size_t fake_io_count(const struct fake_io *fake, const char *pattern)
{
	size_t count = 0;
	VEC_FOREACH (struct fake_call *const, call, &fake->calls)
		count += fake_io_matches(pattern, (*call)->text);
	return count;
}

size_t fake_io_running(const struct fake_io *fake, const char *pattern)
{
	size_t count = 0;
	VEC_FOREACH (struct fake_call *const, call, &fake->calls)
		count += (*call)->job != NULL && fake_io_matches(pattern, (*call)->text);
	return count;
}

int64_t fake_io_await(struct fake_io *fake, const char *pattern)
{
	const size_t before = fake_io_count(fake, pattern);
	size_t seen = fake->calls.count;
	for (int64_t ms = 0; ms <= CLOCK_HOUR_MS; ms++) {
		fake_io_advance(fake, ms == 0 ? 0 : 1);
		if (fake->calls.count > seen && fake_io_count(fake, pattern) > before)
			return ms;
		seen = fake->calls.count;
	}
	fail_msg("no request matched %s for an hour", pattern);
}
