/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Passes holter's queries to workers, and their replies back (base/channel_wire.h). It has no
 * privileges; a worker that needs root runs sudo itself. All end when standard input is closed. */

#include <inttypes.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/corosync_check.h"
#include "helpers/discovery_worker.h"
#include "helpers/frame.h"
#include "helpers/mounts_worker.h"
#include "helpers/proc/child.h"
#include "helpers/reader.h"
#include "helpers/worker.h"

#define WORKERS_MAX 32

/* A worker ends after this long without a query. */
#define UNUSED_MS 180000

/* A worker that never replied may have been refused by sudo, which logs each attempt. */
#define RETRY_MS 600000

/* statfs takes microseconds. If a mount blocks it, holter's script finds out which. */
#define MOUNTS_PATIENCE_MS 250

/* For one reply of this program's own workers. */
#define OWN_LIMIT_S 3

struct worker {
	char *query; /* NULL: the slot is free */
	bool is_running;
	int fd; /* its standard input and output */
	struct bytes frame; /* as much as has arrived */
	bool has_replied;
	bool is_busy;
	int64_t id; /* of the query that awaits a reply; 0: none */
	int64_t asked_ms; /* monotonic */
};

static struct worker workers[WORKERS_MAX];

static void holter_channel_reply(int64_t id, char code, const char *data, size_t len)
{
	struct bytes reply = { 0 };
	bytes_printf(&reply, "%" PRId64 "\t%c", id, code);
	bytes_append(&reply, data, len);
	frame_print(reply.data, reply.len);
	bytes_done(&reply);
}

/* Replies to the worker's query, unless that has been done. */
static void holter_channel_finish(struct worker *worker, char code, const char *data, size_t len)
{
	if (worker->id == 0)
		return;
	for (; len > CHANNEL_PIECE_MAX; data += CHANNEL_PIECE_MAX, len -= CHANNEL_PIECE_MAX)
		holter_channel_reply(worker->id, CHANNEL_PIECE, data, CHANNEL_PIECE_MAX);
	holter_channel_reply(worker->id, code, data, len);
	worker->id = 0;
}

/* Returns if the query names no helper. */
static void holter_channel_exec(char *query)
{
	struct arena *arena = arena_new();
	struct vec argv = { 0 };
	VEC_PUSH(&argv, char *, strsep(&query, "\t"));
	VEC_PUSH(&argv, char *, arena_strdup(arena, CHANNEL_REPEAT));
	while (query != NULL)
		VEC_PUSH(&argv, char *, strsep(&query, "\t"));
	VEC_PUSH(&argv, char *, NULL);
	signal(SIGCHLD, SIG_DFL);
	reader_exec(vec_give(&argv, sizeof(char *), arena));
	arena_free(arena);
}

/* A worker gets none of our streams: blocked in the kernel, it would keep the ssh session open. */
static bool holter_channel_start(struct worker *worker, char *query)
{
	int fd;
	const pid_t pid = child_fork(CHILD_STREAM, &fd);
	if (pid == -1)
		return false;
	if (pid == 0) {
		if (dup2(fd, STDIN_FILENO) != -1 && dup2(fd, STDOUT_FILENO) != -1 &&
		    freopen("/dev/null", "w", stderr) != NULL)
			holter_channel_exec(query);
		_exit(EXIT_FAILURE);
	}
	*worker = (struct worker){ .query = xstrdup(query), .is_running = true, .fd = fd };
	return true;
}

static void holter_channel_stop(struct worker *worker)
{
	holter_channel_finish(worker, CHANNEL_DECLINED, "", 0);
	close(worker->fd);
	bytes_done(&worker->frame);
	worker->is_running = false;
}

/* For NULL, returns a free slot. */
static struct worker *holter_channel_find(const char *query)
{
	for (size_t i = 0; i < WORKERS_MAX; i++) {
		if (same_or_none(workers[i].query, query))
			return &workers[i];
	}
	return NULL;
}

/* Returns the worker that has begun to answer the query, or NULL. */
static struct worker *holter_channel_wake(char *query)
{
	struct worker *worker = holter_channel_find(query);
	if (worker != NULL) {
		const bool is_idle = worker->is_running && !worker->is_busy;
		return is_idle && write(worker->fd, "\n", 1) == 1 ? worker : NULL;
	}
	worker = holter_channel_find(NULL);
	return worker != NULL && holter_channel_start(worker, query) ? worker : NULL;
}

static void holter_channel_take_query(char *line)
{
	int64_t id;
	if (!num_i64(strsep(&line, "\t"), 1, INT64_MAX, &id) || line == NULL)
		return;
	struct worker *worker = holter_channel_wake(line);
	if (worker == NULL) {
		holter_channel_reply(id, CHANNEL_DECLINED, "", 0);
		return;
	}
	worker->id = id;
	worker->is_busy = true;
	worker->asked_ms = clock_mono_ms();
}

/* False at the end of the input. */
static bool holter_channel_read_queries(void)
{
	static struct bytes line;
	char piece[PIPE_BUF];
	const ssize_t count = read(STDIN_FILENO, piece, sizeof(piece));
	if (count <= 0)
		return false;
	const char *data = piece;
	for (size_t len = (size_t)count; bytes_take_line(&line, PIPE_BUF, &data, &len);) {
		holter_channel_take_query(line.data);
		bytes_reset(&line);
	}
	return true;
}

/* False if the worker has ended, or sent anything but one frame. */
static bool holter_channel_read_reply(struct worker *worker)
{
	char piece[CHANNEL_PIECE_MAX];
	struct bytes *frame = &worker->frame;
	const ssize_t count = read(worker->fd, piece, sizeof(piece));
	if (count <= 0)
		return false;
	bytes_append(frame, piece, (size_t)count);
	const size_t digits = strcspn(frame->data, "\n");
	int64_t len;
	if (!num_i64_bytes(frame->data, digits, 1, INT32_MAX, &len))
		return false;
	const size_t size = digits + 1 + (size_t)len;
	if (frame->len != size)
		return frame->len < size;
	const char *reply = frame->data + digits + 1;
	holter_channel_finish(worker, reply[0], reply + 1, (size_t)len - 1);
	bytes_done(frame);
	worker->has_replied = true;
	worker->is_busy = false;
	return true;
}

static bool holter_channel_is_urgent(const struct worker *worker)
{
	return worker->id != 0 &&
	       text_has_prefix(worker->query, CHANNEL_HELPER "\t" CHANNEL_MOUNTS);
}

static void holter_channel_expire(struct worker *worker)
{
	const int64_t age_ms = clock_mono_ms() - worker->asked_ms;
	if (holter_channel_is_urgent(worker) && age_ms >= MOUNTS_PATIENCE_MS)
		holter_channel_finish(worker, CHANNEL_DECLINED, "", 0);
	if (worker->is_running && !worker->is_busy && age_ms >= UNUSED_MS)
		holter_channel_stop(worker);
	if (!worker->is_running && (worker->has_replied || age_ms >= RETRY_MS)) {
		free(worker->query);
		worker->query = NULL;
	}
}

/* Waits for something to do, and does it. False when holter has gone. */
static bool holter_channel_turn(void)
{
	struct pollfd fds[WORKERS_MAX + 1];
	int wait_ms = UNUSED_MS;
	for (size_t i = 0; i < WORKERS_MAX; i++) {
		fds[i] = (struct pollfd){ .fd = workers[i].is_running ? workers[i].fd : -1,
					  .events = POLLIN };
		if (holter_channel_is_urgent(&workers[i]))
			wait_ms = MOUNTS_PATIENCE_MS;
	}
	fds[WORKERS_MAX] = (struct pollfd){ .fd = STDIN_FILENO, .events = POLLIN };
	if (poll(fds, WORKERS_MAX + 1, wait_ms) == -1)
		return false;
	for (size_t i = 0; i < WORKERS_MAX; i++) {
		if (fds[i].revents != 0 && !holter_channel_read_reply(&workers[i]))
			holter_channel_stop(&workers[i]);
		if (workers[i].query != NULL)
			holter_channel_expire(&workers[i]);
	}
	return fds[WORKERS_MAX].revents == 0 || holter_channel_read_queries();
}

static enum channel_reply holter_channel_answer_ping(UNUSED void *user, UNUSED struct bytes *out)
{
	return CHANNEL_DONE;
}

static int holter_channel_check_conf(void)
{
	struct arena *arena = arena_new();
	const char *error = corosync_check_find_error(arena);
	const int status = error == NULL ? EXIT_SUCCESS : CHANNEL_CONF_INVALID;
	fputs(text_or(error, ""), stderr);
	arena_free(arena);
	return status;
}

int holter_channel_main(int argc, char **argv)
{
	reader_begin(CHANNEL_HELPER, &argc, &argv);
	const char *subject = worker_is_wanted(argc, argv) ? argv[2] : NULL;
	if (same_text(subject, CHANNEL_MOUNTS)) {
		worker_run(mounts_worker_answer, argv + 3, OWN_LIMIT_S);
	} else if (same_text(subject, CHANNEL_DISCOVERY)) {
		worker_run(discovery_worker_answer, &(struct discovery_worker){ 0 }, OWN_LIMIT_S);
	} else if (same_text(subject, CHANNEL_PING)) {
		worker_run(holter_channel_answer_ping, NULL, OWN_LIMIT_S);
	} else if (argc == 2 && same_text(argv[1], CHANNEL_CHECK_CONF)) {
		return holter_channel_check_conf();
	} else if (argc == 1) {
		signal(SIGPIPE, SIG_IGN);
		signal(SIGCHLD, SIG_IGN);
		frame_print(NULL, 0);
		while (holter_channel_turn())
			;
	} else {
		fprintf(stderr, "usage: %s\nholter starts this program to poll this node.\n",
			argv[0]);
		return EXIT_FAILURE;
	}
	return EXIT_SUCCESS;
}
READER_DEFAULT_MAIN(holter_channel_main);
