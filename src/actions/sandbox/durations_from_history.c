/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads past operation durations from saved scheduler inputs and recordings in the background. */

#include "actions/sandbox/durations_from_history.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

#include "actions/interruption/durations.h"
#include "base/ascii.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/decode.h"
#include "base/io/io.h"
#include "base/io/request.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/vec.h"
#include "base/xml/edit.h"
#include "history/recording/numbers.h"
#include "history/recording/operations.h"
#include "history/recording/segments.h"

#define TIMEOUT_MS ((int64_t)5000)

/* An input of this packed size is read in a few milliseconds, so the console stays responsive. */
#define PACKED_MAX ((size_t)64 * 1024)
#define INPUT_MAX  ((size_t)2 * 1024 * 1024)

/* Pacemaker keeps 4,000 inputs. */
#define OLDEST 4000

struct earlier {
	struct io *io;
	const char *dir;
	struct durations *durations;
	struct io_job *job; /* NULL: it is over */
	struct request request;
	char path[512];
	struct bytes text;
	int64_t newest; /* -1: not known yet */
	int64_t age; /* of the current input, counted in inputs */
};

static void durations_from_inputs_learn(const struct earlier *e)
{
	struct bytes plain = { 0 };
	struct error err;
	if (decode_whole(e->text.data, e->text.len, INPUT_MAX, &plain, &err)) {
		struct xml_edit *cib = xml_edit_parse(plain.data, plain.len, &err);
		if (cib != NULL)
			durations_learn_all(e->durations, xml_edit_root(cib));
		xml_edit_free(cib);
	}
	bytes_done(&plain);
}

static void durations_from_inputs_read_next(struct earlier *e);

static void durations_from_inputs_on_done(void *user, const struct outcome *outcome)
{
	struct earlier *e = user;
	bool ok = outcome->transport == TRANSPORT_OK && e->text.len > 0;
	e->job = NULL;
	if (e->newest < 0) {
		/* "pe-input.last" has the number that the next input will get. */
		int64_t next;
		size_t len = e->text.len;
		while (len > 0 && !ascii_is_digit(e->text.data[len - 1]))
			len--;
		if (ok && num_i64_bytes(e->text.data, len, 1, INT32_MAX, &next)) {
			e->newest = next - 1;
			durations_from_inputs_read_next(e);
		}
		return;
	}
	if (ok)
		durations_from_inputs_learn(e);
	e->age = e->age == 0 ? 1 : e->age * 2;
	if (e->age <= e->newest && e->age < OLDEST)
		durations_from_inputs_read_next(e);
}

static void durations_from_inputs_read_next(struct earlier *e)
{
	static const struct io_callbacks callbacks = { .done = durations_from_inputs_on_done };
	struct error err;
	if (e->newest < 0)
		snprintf(e->path, sizeof(e->path), "%s/pe-input.last", e->dir);
	else
		snprintf(e->path, sizeof(e->path), "%s/pe-input-%lld.bz2", e->dir,
			 (long long)(e->newest - e->age));
	e->request = (struct request){ .kind = REQUEST_FILE,
				       .target = e->path,
				       .timeout_ms = TIMEOUT_MS,
				       .max_bytes = PACKED_MAX,
				       .answer = &e->text };
	bytes_reset(&e->text);
	e->job = io_start(e->io, &e->request, &callbacks, e, &err);
}

struct earlier *durations_from_inputs_new(struct io *io, const char *dir,
					  struct durations *durations)
{
	struct earlier *e = xcalloc(1, sizeof(*e));
	*e = (struct earlier){ .io = io, .dir = dir, .durations = durations, .newest = -1 };
	durations_from_inputs_read_next(e);
	return e;
}

bool durations_from_inputs_is_done(const struct earlier *e)
{
	return e->job == NULL;
}

void durations_from_inputs_free(struct earlier *e)
{
	if (e == NULL)
		return;
	io_cancel(e->job);
	bytes_done(&e->text);
	free(e);
}

/* No further segment is read after this time. */
#define TURN_US 2000

struct recorded {
	struct durations *durations;
	char dir[PATH_MAX];
	struct vec files; /* struct segment_file that were not read yet */
};

struct recorded *durations_from_recording_new(const char *dir, struct durations *durations)
{
	struct recorded *recorded = xcalloc(1, sizeof(*recorded));
	recorded->durations = durations;
	if (dir != NULL && segments_find(dir, recorded->dir))
		segments_list(recorded->dir, &recorded->files, NULL);
	return recorded;
}

void durations_from_recording_free(struct recorded *recorded)
{
	if (recorded == NULL)
		return;
	vec_done(&recorded->files);
	free(recorded);
}

static void durations_from_recording_learn(void *user, const struct recorded_operation *operation)
{
	struct recorded *recorded = user;
	char resource[256];
	char agent[256];
	char node[256];
	snprintf(resource, sizeof(resource), "%.*s", (int)operation->resource.len,
		 operation->resource.s);
	snprintf(agent, sizeof(agent), "%.*s", (int)operation->agent.len, operation->agent.s);
	snprintf(node, sizeof(node), "%.*s", (int)operation->node.len, operation->node.s);
	const struct done_operation done = {
		.resource = resource,
		.agent = agent,
		.node = node,
		.work = transition_work_of(operation->operation.s, operation->operation.len,
					   operation->interval_ms > 0),
		.at_ms = operation->at_ms,
		.took_ms = operation->took_ms + operation->waited_ms,
	};
	if (done.work != WORK_OTHER)
		durations_add(recorded->durations, &done);
}

void durations_from_recording_continue(struct recorded *recorded)
{
	const struct numbers_taker taker = { .operation = durations_from_recording_learn,
					     .user = recorded };
	const int64_t until_us = clock_mono_us() + TURN_US;
	while (recorded->files.count > 0 && clock_mono_us() < until_us) {
		const struct segment_file *file =
			vec_last(&recorded->files, sizeof(struct segment_file));
		char path[PATH_MAX + sizeof(file->name)];
		struct error unread;
		snprintf(path, sizeof(path), "%s/%s", recorded->dir, file->name);
		numbers_read_segment(path, 0, INT64_MAX, &taker, &unread);
		recorded->files.count--;
	}
}
