/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* holter-taped: holter, which also writes all that it gets from outside to the file $HOLTER_TAPE.
 * The linker puts the wrappers between base/io and its callers. README.md has the format. */

#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/clock_stamp.h"
#include "base/io/gate.h"
#include "base/io/io.h"
#include "base/io/io_job.h"
#include "base/io/process_tag.h"
#include "base/mem.h"
#include "base/text.h"
#include "tapes/outcome.h"

int holter_main(int argc, char **argv);
__typeof__(io_start) __real_io_start, __wrap_io_start;
__typeof__(io_cancel) __real_io_cancel, __wrap_io_cancel;
__typeof__(io_gate_pass) __real_io_gate_pass, __wrap_io_gate_pass;
__typeof__(io_host_is_up) __real_io_host_is_up, __wrap_io_host_is_up;
__typeof__(process_tag_is_dead) __real_process_tag_is_dead, __wrap_process_tag_is_dead;

/* Stands between a job and its owner. */
struct capture_tap {
	int id;
	bool is_probe;
	struct io *io;
	const struct io_callbacks *callbacks;
	void *user;
};

static struct {
	FILE *out; /* NULL: nothing is captured */
	struct arena *arena; /* of the taps, since a callback may cancel its own job */
	int requests;
	json_t *hosts; /* the last record of each host, by name; "" is this one */
	json_t *files; /* the last content of each file, by its name on the tape */
	const char *walked; /* the variable that names the directory that is being read */
	int64_t walked_ms;
} capture;

/* Takes `fields`. */
static void capture_write(const char *type, json_t *fields, const char *body, size_t size)
{
	json_t *record =
		json_pack("{ss sI sI sI}", "type", type, "ms", (json_int_t)clock_mono_ms(),
			  "wall_ms", (json_int_t)clock_wall_ms(), "size", (json_int_t)size);
	json_object_update(record, fields);
	json_dumpf(record, capture.out, JSON_COMPACT);
	fputc('\n', capture.out);
	if (size > 0) {
		fwrite(body, 1, size, capture.out);
		fputc('\n', capture.out);
	}
	if (fflush(capture.out) != 0)
		die("cannot write the tape: %s", strerror(errno));
	json_decref(record);
	json_decref(fields);
}

/* Takes `value`, and returns whether it differs from the last one with this name. */
static bool capture_is_new(json_t *known, const char *name, json_t *value)
{
	const bool is_new = !json_equal(json_object_get(known, name), value);
	json_object_set_new(known, name, value);
	return is_new;
}

static void capture_file(const char *name, const char *path)
{
	FILE *in = fopen(path, "re");
	if (in == NULL)
		return;
	struct bytes text = { 0 };
	char piece[4096];
	for (size_t len; (len = fread(piece, 1, sizeof(piece), in)) > 0;)
		bytes_append(&text, piece, len);
	fclose(in);
	if (capture_is_new(capture.files, name,
			   json_stringn_nocheck(text_or(text.data, ""), text.len)))
		capture_write("file", json_pack("{ss}", "name", name), text.data, text.len);
	bytes_done(&text);
}

bool __wrap_process_tag_is_dead(const char *tag)
{
	const bool is_dead = __real_process_tag_is_dead(tag);
	if (is_dead && capture.out != NULL &&
	    capture_is_new(capture.files, "exited", json_string_nocheck(tag)))
		capture_write("file", json_pack("{ss}", "name", "exited"), tag, strlen(tag));
	return is_dead;
}

static int capture_entry(const char *path, const struct stat *info, int flag,
			 UNUSED struct FTW *place)
{
	struct bytes name = { 0 };
	bytes_printf(&name, "%s%s", capture.walked, path + strlen(getenv(capture.walked)));
	if (flag == FTW_F && S_ISREG(info->st_mode))
		capture_file(name.data, path);
	bytes_done(&name);
	return 0;
}

static void capture_directory(const char *variable)
{
	if (getenv(variable) == NULL)
		die("%s is not set", variable);
	struct bytes path = { 0 };
	bytes_printf(&path, "%s/holter", getenv(variable));
	capture.walked = variable;
	capture.walked_ms = clock_mono_ms();
	nftw(path.data, capture_entry, 8, FTW_PHYS);
	bytes_done(&path);
}

static void capture_host(const struct io *io, const char *host)
{
	json_t *fields =
		json_pack("{ss si si ss}", "host", text_or(host, ""), "connection",
			  host == NULL ? 0 : (int)io_host_connection(io, host), "reader",
			  (int)io_reader_state(io, host), "detail", io_reader_detail(io, host));
	if (fields != NULL && capture_is_new(capture.hosts, text_or(host, ""), fields))
		capture_write("host", json_incref(fields), NULL, 0);
}

/* Writes what has changed without a callback. */
static void capture_surroundings(const struct io *io)
{
	const char *host;
	json_t *last;
	json_object_foreach(capture.hosts, host, last)
		capture_host(io, host[0] == '\0' ? NULL : host);
	if (clock_mono_ms() - capture.walked_ms >= CLOCK_SECOND_MS)
		capture_directory("XDG_STATE_HOME");
}

static json_t *capture_words(const char *const *words)
{
	json_t *list = words == NULL ? NULL : json_array();
	for (; words != NULL && *words != NULL; words++)
		json_array_append_new(list, json_string(*words));
	return list;
}

static void capture_request(int id, const struct request *request)
{
	json_t *fields =
		json_pack("{si si sI sb}", "id", id, "kind", (int)request->kind, "timeout_ms",
			  (json_int_t)request->timeout_ms, "is_probe", request->is_probe);
	json_object_set_new(fields, "host", json_string(request->host));
	json_object_set_new(fields, "node", json_string(request->node));
	json_object_set_new(fields, "target", json_string(request->target));
	json_object_set_new(fields, "argv", capture_words(request->argv));
	json_object_set_new(fields, "env", capture_words(request->env));
	json_object_set_new(fields, "query", capture_words(request->query));
	json_object_set_new(fields, "reader", capture_words(request->reader));
	capture_write("start", fields, request->payload, request->payload_len);
}

static void capture_outcome(const char *type, int id, const struct outcome *outcome)
{
	json_t *fields = json_pack("{si}", "id", id);
#define X(name) \
	if (outcome->name != 0) \
		json_object_set_new(fields, #name, json_integer(outcome->name));
	OUTCOME_NUMBERS(X)
#undef X
	json_object_set_new(fields, "reason", json_string(outcome->reason));
	json_object_set_new(fields, "content_type", json_string(outcome->content_type));
	capture_write(type, fields, outcome->stderr_text, strlen(outcome->stderr_text));
}

static bool capture_piece(const struct capture_tap *tap, const char *type,
			  bool (*pass)(void *, const char *, size_t), const char *data, size_t len)
{
	capture_surroundings(tap->io);
	capture_write(type, json_pack("{si}", "id", tap->id), data, len);
	if (pass == NULL || pass(tap->user, data, len))
		return true;
	capture_outcome("cancel", tap->id, &(struct outcome){ .was_sent = true });
	return false;
}

static bool capture_on_data(void *user, const char *data, size_t len)
{
	const struct capture_tap *tap = user;
	return capture_piece(tap, "data", tap->callbacks->data, data, len);
}

static bool capture_on_frame(void *user, const char *data, size_t len)
{
	const struct capture_tap *tap = user;
	return capture_piece(tap, "frame", tap->callbacks->frame, data, len);
}

static void capture_on_done(void *user, const struct outcome *outcome)
{
	const struct capture_tap *tap = user;
	capture_surroundings(tap->io);
	if (tap->is_probe)
		capture_file("/proc/net/arp", "/proc/net/arp");
	capture_outcome("done", tap->id, outcome);
	tap->callbacks->done(tap->user, outcome);
}

static const struct io_callbacks tapped = { .data = capture_on_data,
					    .frame = capture_on_frame,
					    .done = capture_on_done };

struct io_job *__wrap_io_start(struct io *io, const struct request *request,
			       const struct io_callbacks *callbacks, void *user, struct error *err)
{
	if (capture.out == NULL)
		return __real_io_start(io, request, callbacks, user, err);
	struct capture_tap *tap = arena_alloc(capture.arena, sizeof(*tap));
	*tap = (struct capture_tap){ ++capture.requests, request->is_probe, io, callbacks, user };
	capture_host(io, request->host);
	capture_surroundings(io);
	capture_request(tap->id, request);
	return __real_io_start(io, request, &tapped, tap, err);
}

void __wrap_io_cancel(struct io_job *job)
{
	if (job != NULL && !job->stopped && job->callbacks == &tapped)
		capture_outcome("cancel", ((struct capture_tap *)job->user)->id, &job->outcome);
	__real_io_cancel(job);
}

void __wrap_io_gate_pass(struct io_job *job, const char *host)
{
	const struct capture_tap *tap = job->user;
	if (job->callbacks == &tapped)
		capture_write("pass",
			      json_pack("{si ss}", "id", tap->id, "host", text_or(host, "")), NULL,
			      0);
	__real_io_gate_pass(job, host);
}

bool __wrap_io_host_is_up(const struct io *io, const char *host)
{
	if (capture.out != NULL)
		capture_host(io, host);
	return __real_io_host_is_up(io, host);
}

int main(int argc, char **argv)
{
	const char *path = getenv("HOLTER_TAPE");
	/* holter also starts itself as a child. */
	if (path == NULL)
		return holter_main(argc, argv);
	capture.out = fopen(path, "we");
	if (capture.out == NULL)
		die("cannot write %s: %s", path, strerror(errno));
	unsetenv("HOLTER_TAPE");
	capture.arena = arena_new();
	capture.hosts = json_object();
	capture.files = json_object();
	char stamp[CLOCK_STAMP_SIZE];
	capture_write("holter-tape-1",
		      json_pack("{so ss}", "argv", capture_words((const char *const *)argv),
				"stamp", clock_stamp_format(clock_stamp_now(), stamp)),
		      NULL, 0);
	capture_directory("XDG_CONFIG_HOME");
	capture_directory("XDG_STATE_HOME");
	return holter_main(argc, argv);
}
