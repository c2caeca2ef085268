/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/io/child.h"
#include "base/io/io_job.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"

/* Digits of a length; more of them is no length that anybody means. */
#define DIGITS_MAX 10

/* A buffer that a large frame left behind is given back. */
#define KEEP_BUFFER 1048576

struct stream {
	struct child *child;
	struct bytes buffer; /* what came after the last whole frame */
};

enum header { HEADER_WHOLE, HEADER_PARTIAL, HEADER_BAD };

static enum header read_header(const char *data, size_t len, size_t *header_len,
			       uint64_t *frame_len)
{
	size_t digits = 0;
	while (digits < len && digits <= DIGITS_MAX && data[digits] >= '0' && data[digits] <= '9')
		digits++;
	if (digits > DIGITS_MAX)
		return HEADER_BAD;
	if (digits == len)
		return HEADER_PARTIAL;
	if (digits == 0 || data[digits] != '\n')
		return HEADER_BAD;

	char number[DIGITS_MAX + 1] = { 0 };
	int64_t value = 0;
	memcpy(number, data, digits);
	if (!num_i64(number, 0, INT64_MAX, &value))
		return HEADER_BAD;
	*header_len = digits + 1;
	*frame_len = (uint64_t)value;
	return HEADER_WHOLE;
}

/* Something else than a frame: a greeting of a login shell, an error on the wrong descriptor. The first
 * line of it helps a person more than its being wrong. */
static void fail_no_frame(struct io_job *job, const char *data, size_t len)
{
	char line[121];
	size_t size = 0;
	while (size < len && size < sizeof(line) - 1 && data[size] != '\n' && data[size] != '\0') {
		line[size] = data[size];
		size++;
	}
	line[size] = '\0';
	text_trim_partial(line);
	io_job_fail(job, TRANSPORT_FAILED, "printed something that is not a frame: \"%s\"", line);
}

/* Who logs in is told something, and let out again. */
static void fail_greeting(struct io_job *job)
{
	char line[121];
	snprintf(line, sizeof(line), "%.*s", (int)strcspn(job->greeting.data, "\r\n"),
		 job->greeting.data);
	text_trim_partial(line);
	io_job_fail(job, TRANSPORT_FAILED, "printed \"%s\" and exited", line);
}

bool stream_split(struct io_job *job, struct bytes *buffer, const char *data, size_t len)
{
	size_t at = 0;
	bytes_append(buffer, data, len);
	for (;;) {
		const char *next = buffer->data + at;
		size_t left = buffer->len - at;
		size_t header_len = 0;
		uint64_t frame_len = 0;
		enum header header = read_header(next, left, &header_len, &frame_len);
		if (header == HEADER_BAD) {
			fail_no_frame(job, next, left);
			return false;
		}
		if (header == HEADER_WHOLE && frame_len > job->request->max_bytes) {
			io_job_fail(job, TRANSPORT_TOO_LARGE, "a frame is larger than %zu bytes",
				    job->request->max_bytes);
			return false;
		}
		if (header == HEADER_PARTIAL || frame_len > left - header_len)
			break;
		if (!io_job_frame(job, next + header_len, (size_t)frame_len))
			return false;
		at += header_len + (size_t)frame_len;
	}
	bytes_consume(buffer, at);
	if (buffer->len == 0 && buffer->cap > KEEP_BUFFER)
		bytes_done(buffer);
	return true;
}

static bool stream_output(void *owner, const char *data, size_t len)
{
	struct io_job *job = owner;
	struct stream *stream = job->state;
	return !io_job_skip_greeting(job, &data, &len) ||
	       stream_split(job, &stream->buffer, data, len);
}

static void stream_ended(void *owner)
{
	struct io_job *job = owner;
	const struct stream *stream = job->state;
	if (!child_exited(stream->child))
		io_job_fail(job, TRANSPORT_FAILED, "closed its output but did not exit");
	else if (job->greeting.len > 0 && !job->begun)
		fail_greeting(job);
	else if (stream->buffer.len > 0)
		io_job_fail(job, TRANSPORT_FAILED, "exited in the middle of a frame");
	else
		io_job_end(job);
}

static void stream_errors(void *owner, const char *text)
{
	const struct io_job *job = owner;
	if (job->callbacks->errors != NULL)
		job->callbacks->errors(job->user, text);
}

static void stream_start(struct io_job *job)
{
	static const struct child_calls calls = { .output = stream_output,
						  .ended = stream_ended,
						  .errors = stream_errors };
	struct stream *stream = xcalloc(1, sizeof(*stream));
	struct error err;
	job->state = stream;
	stream->child = child_start(job->io, job->request, true, &calls, job, &err);
	if (stream->child == NULL)
		io_job_fail_unstarted(job, &err);
}

bool stream_send(struct io_job *job, const char *data, size_t len)
{
	const struct stream *stream = job->state;
	if (job->kind != &stream_kind || stream->child == NULL)
		return false;
	child_send(stream->child, data, len);
	return true;
}

bool stream_write(struct io_job *job, const char *data, size_t len)
{
	const struct stream *stream = job->state;
	return job->kind == &stream_kind && stream->child != NULL &&
	       child_write(stream->child, data, len);
}

pid_t stream_pid(const struct io_job *job)
{
	const struct stream *stream = job->state;
	return stream->child == NULL ? -1 : child_pid(stream->child);
}

void stream_keep_all_alive(struct io *io)
{
	for (struct io_job *job = io->jobs; job != NULL; job = job->next) {
		if (job->needs_heartbeat)
			stream_write(job, "0\n", 2);
	}
}

static void stream_stop(struct io_job *job)
{
	struct stream *stream = job->state;
	if (stream->child != NULL)
		child_outcome(stream->child, &job->outcome);
	child_release(stream->child);
	bytes_done(&stream->buffer);
	free(stream);
	job->state = NULL;
}

const struct job_kind stream_kind = {
	.name = "stream",
	.check = command_check,
	.start = stream_start,
	.stop = stream_stop,
};
