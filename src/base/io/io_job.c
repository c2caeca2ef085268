/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/io_job.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/size.h"
#include "base/text.h"

/* Limit for the output of a login shell before the answer, in bytes. */
#define GREETING_MAX 65536

/* A deadline that is noticed this late has passed while holter was stopped or starved. */
#define STALL_MS 1000

#define PULSE_MS 200

#define EXIT_SSH_FAILED 255

/* Describes a command for the log. Its arguments can hold secrets, as can the query of a URL, so only the names of
 * options are logged: "crm_mon -1 --output-as=…". */
static void io_job_describe_words(const char *const *argv, struct bytes *out)
{
	bytes_append_string(out, argv[0]);
	for (size_t i = 1; argv[i] != NULL; i++) {
		const char *word = argv[i];
		size_t tell = 0;
		if (word[0] == '-' && word[1] == '-')
			tell = strcspn(word, "=") + (strchr(word, '=') != NULL);
		else if (word[0] == '-' && word[1] != '\0')
			tell = 2;
		bytes_append_string(out, " ");
		bytes_append(out, word, tell);
		if (word[tell] != '\0')
			bytes_append_string(out, "…");
	}
}

static void io_job_log_end(const struct io_job *job, const char *how)
{
	const struct request *request = job->request;
	struct bytes what = { 0 };
	if (request->kind == REQUEST_COMMAND || request->kind == REQUEST_STREAM) {
		io_job_describe_words(request->argv, &what);
	} else {
		size_t tell = strcspn(request->target, "?");
		bytes_append(&what, request->target, tell);
		if (request->target[tell] != '\0')
			bytes_append_string(&what, "?…");
	}
	if (request->host != NULL)
		bytes_printf(&what, " on %s", request->host);
	log_debug("%s %s: %s, %zu bytes in %" PRId64 "ms", job->kind->name, what.data, how,
		  job->outcome.bytes, job->outcome.took_ms);
	bytes_done(&what);
}

static void io_job_log_outcome(const struct io_job *job)
{
	const struct outcome *outcome = &job->outcome;
	char how[320];
	if (outcome->transport != TRANSPORT_OK)
		snprintf(how, sizeof(how), "%s", outcome->reason);
	else if (outcome->signal != 0)
		snprintf(how, sizeof(how), "signal %d", outcome->signal);
	else if (outcome->http_status != 0)
		snprintf(how, sizeof(how), "HTTP status %d", outcome->http_status);
	else if (outcome->exit_status != -1)
		snprintf(how, sizeof(how), "exit status %d", outcome->exit_status);
	else
		snprintf(how, sizeof(how), "read to the end");
	io_job_log_end(job, how);
}

/* Removes a job from the engine; only its memory is left. */
static void io_job_stop(struct io_job *job)
{
	struct io *io = job->io;
	job->stopped = true;
	if (job->prev != NULL)
		job->prev->next = job->next;
	else
		io->jobs = job->next;
	if (job->next != NULL)
		job->next->prev = job->prev;
	io->job_count--;
	timer_stop(&job->timer);
	timer_stop(&job->pulse);
	job->kind->stop(job);
	bytes_done(&job->greeting);
	if (job->away != NULL)
		job->away->leave(job);
	job->outcome.took_ms = clock_mono_ms() - job->started_ms;
}

void io_job_end(struct io_job *job)
{
	if (job->away != NULL && job->away->goes_on(job))
		return;
	io_job_stop(job);
	io_job_log_outcome(job);
	if (job->note_end != NULL)
		job->note_end(job);
	job->callbacks->done(job->user, &job->outcome);
	free(job);
}

static void io_job_end_soon(void *user)
{
	io_job_end(user);
}

void io_job_note_errno(struct io_job *job, int error)
{
	if (error == EMFILE || error == ENFILE || error == ENOMEM || error == ENOBUFS ||
	    error == EAGAIN || error == ENOSPC)
		job->outcome.is_own_fault = true;
}

/* Libraries hide a lack of descriptors: libcurl reports it as "Couldn't connect to server". */
static void io_job_check_descriptors(struct io_job *job)
{
	const int fd = open("/", O_PATH | O_CLOEXEC);
	if (fd == -1)
		io_job_note_errno(job, errno);
	else
		close(fd);
}

static PRINTF_LIKE(3, 0) void io_job_set_failed(struct io_job *job, enum transport transport,
						const char *fmt, va_list args)
{
	char text[sizeof(job->outcome.reason) * 2];
	vsnprintf(text, sizeof(text), fmt, args);
	text_clean(text, job->outcome.reason, sizeof(job->outcome.reason));
	job->outcome.transport = transport;
	if (transport == TRANSPORT_FAILED)
		io_job_check_descriptors(job);
}

void io_job_fail(struct io_job *job, enum transport transport, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	io_job_set_failed(job, transport, fmt, args);
	va_end(args);
	io_job_end(job);
}

void io_job_fail_soon(struct io_job *job, const char *fmt, ...)
{
	va_list args;
	va_start(args, fmt);
	io_job_set_failed(job, TRANSPORT_FAILED, fmt, args);
	va_end(args);
	timer_start(job->io, &job->timer, 0, io_job_end_soon, job);
}

void io_job_fail_like(struct io_job *job, const struct outcome *end)
{
	job->outcome.is_own_fault = end->is_own_fault;
	job->outcome.lacks_session = end->lacks_session;
	if (end->exit_status == EXIT_SSH_FAILED)
		job->outcome.exit_status = EXIT_SSH_FAILED;
	io_job_fail_soon(job, "%s", end->reason);
}

void io_job_refuse_soon(struct io_job *job, const char *error)
{
	job->outcome.exit_status = EXIT_FAILURE;
	snprintf(job->outcome.stderr_text, sizeof(job->outcome.stderr_text), "%s\n", error);
	timer_start(job->io, &job->timer, 0, io_job_end_soon, job);
}

void io_job_fail_unstarted(struct io_job *job, const struct error *err)
{
	io_job_note_errno(job, errno);
	job->outcome.unstarted = true;
	io_job_fail_soon(job, "%s", err->text);
}

static void io_job_time_out(void *user)
{
	struct io_job *job = user;
	char limit[32];
	clock_duration(job->request->timeout_ms, limit, sizeof(limit));
	if (job->request->endless && job->outcome.bytes > 0)
		io_job_fail(job, TRANSPORT_TIMEOUT, "no data for %s", limit);
	else if (job->doing != NULL)
		io_job_fail(job, TRANSPORT_TIMEOUT, "timed out after %s (%s)", limit, job->doing);
	else
		io_job_fail(job, TRANSPORT_TIMEOUT, "timed out after %s", limit);
}

/* After a stall, the response may be waiting to be read. */
static void io_job_on_deadline(void *user)
{
	struct io_job *job = user;
	if (clock_mono_ms() - job->timer.due_us / 1000 >= STALL_MS)
		timer_start(job->io, &job->timer, STALL_MS, io_job_time_out, job);
	else
		io_job_time_out(job);
}

static int64_t io_job_pulse_ms(const struct io_job *job)
{
	return MIN(PULSE_MS, job->request->timeout_ms / 8 + 1);
}

/* Counts pulses rather than reading the clock: however long holter was stopped, that is one. */
static void io_job_on_pulse(void *user)
{
	struct io_job *job = user;
	if (job->outcome.was_sent)
		job->outcome.waited_ms += io_job_pulse_ms(job);
	timer_start(job->io, &job->pulse, io_job_pulse_ms(job), io_job_on_pulse, job);
}

int64_t io_job_time_left(const struct io_job *job)
{
	int64_t left = job->started_ms + job->request->timeout_ms - clock_mono_ms();
	return left > 0 ? left : 0;
}

bool io_job_skip_greeting(struct io_job *job, const char **data, size_t *len)
{
	const char *mark = job->request->mark;
	if (mark == NULL || job->begun)
		return true;
	struct bytes *greeting = &job->greeting;
	size_t size = strlen(mark);
	bytes_append(greeting, *data, *len);
	const char *at = memmem(greeting->data, greeting->len, mark, size);
	size_t end = at == NULL ? 0 : (size_t)(at - greeting->data) + size;
	if (at == NULL || end == greeting->len) {
		if (greeting->len > GREETING_MAX)
			io_job_fail(job, TRANSPORT_TOO_LARGE,
				    "more than %d bytes before the response", GREETING_MAX);
		return false;
	}
	/* A newline follows the mark. The rest came with this piece, since the mark was not there before. */
	job->begun = true;
	size_t left = greeting->len - end;
	*data += *len - left + 1;
	*len = left - 1;
	greeting->len = end - size;
	return *len > 0;
}

/* Counts the bytes, and passes them to the callback. False if the job is gone. */
static bool io_job_call(struct io_job *job, bool (*call)(void *user, const char *data, size_t len),
			const char *data, size_t len)
{
	job->outcome.bytes += len;
	if (call == NULL)
		return true;
	job->in_callback = true;
	bool more = call(job->user, data, len);
	job->in_callback = false;
	if (job->stopped) { /* cancelled from the callback */
		free(job);
		return false;
	}
	if (job->request->endless)
		timer_start(job->io, &job->timer, job->request->timeout_ms, io_job_on_deadline,
			    job);
	if (!more)
		io_job_cancel(job);
	return more;
}

bool io_job_data(struct io_job *job, const char *data, size_t len)
{
	size_t max = job->request->max_bytes;
	if (len > max - job->outcome.bytes) {
		char limit[32];
		io_job_fail(job, TRANSPORT_TOO_LARGE, "more than %s",
			    size_text(max, limit, sizeof(limit)));
		return false;
	}
	if (job->request->answer != NULL)
		bytes_append(job->request->answer, data, len);
	return io_job_call(job, job->callbacks->data, data, len);
}

bool io_job_frame(struct io_job *job, const char *data, size_t len)
{
	return io_job_call(job, job->callbacks->frame, data, len);
}

static bool io_job_check(const struct job_kind *kind, const struct request *request,
			 struct error *err)
{
	if (request->kind != REQUEST_STREAM && request->timeout_ms <= 0)
		return error_set(err, "the request has no deadline");
	if (request->max_bytes == 0)
		return error_set(err, "the request has no size limit");
	return kind->check(request, err);
}

struct io_job *io_job_begin(struct io *io, const struct job_kind *kind,
			    const struct request *request, const struct io_callbacks *callbacks,
			    void *user, struct error *err)
{
	if (!io_job_check(kind, request, err))
		return NULL;
	struct io_job *job = xcalloc(1, sizeof(*job));
	job->io = io;
	job->kind = kind;
	job->request = request;
	job->callbacks = callbacks;
	job->user = user;
	job->started_ms = clock_mono_ms();
	job->outcome.exit_status = -1;
	job->next = io->jobs;
	if (io->jobs != NULL)
		io->jobs->prev = job;
	io->jobs = job;
	io->job_count++;
	if (request->kind != REQUEST_STREAM)
		timer_start(io, &job->timer, request->timeout_ms, io_job_on_deadline, job);
	if (request->kind != REQUEST_STREAM && !request->endless)
		timer_start(io, &job->pulse, io_job_pulse_ms(job), io_job_on_pulse, job);
	job->kind->start(job);
	return job;
}

void io_job_cancel(struct io_job *job)
{
	if (job == NULL || job->stopped)
		return;
	io_job_stop(job);
	io_job_log_end(job, "cancelled");
	if (!job->in_callback)
		free(job);
}

const char *io_job_name_socket(struct io *io, struct arena *arena)
{
	return arena_printf(arena, "%s/%zu", folder_path(io->dir), ++io->dir_files);
}
