/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tails RabbitMQ's log file across rotations. */

#include "helpers/datastores/rabbitmq_log.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "helpers/datastores/target.h"
#include "helpers/datastores/unprivileged.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"

#define LINE_MAX_LEN 1024

/* A search reads a link for each of the broker's connections. */
#define SEARCH_INTERVAL_MS 30000

static void rabbitmq_log_forget(struct rabbitmq_log *log)
{
	log->state = (struct rabbitmq_state){ 0 };
}

/* The unread part of a file, and the state at its start. */
struct rabbitmq_log_part {
	int fd;
	off_t offset;
	off_t end;
	int64_t started_ms;
	struct rabbitmq_state state;
};

/* Reads a part's whole lines, and writes the part that remains. */
static bool rabbitmq_log_parse(const void *input, struct bytes *out)
{
	struct rabbitmq_log_part part;
	struct bytes line = { 0 };
	char block[16384];
	memcpy(&part, input, sizeof(part));
	for (off_t at = part.offset; at < part.end;) {
		const ssize_t got = pread(part.fd, block, sizeof(block), at);
		if (got <= 0)
			break;
		const char *rest = block;
		size_t len = (size_t)got;
		at += got;
		while (bytes_take_line(&line, LINE_MAX_LEN, &rest, &len)) {
			if (line.len > 0)
				rabbitmq_state_read_line(&part.state, line.data, part.started_ms);
			bytes_reset(&line);
			part.offset = at - (off_t)len;
		}
	}
	bytes_done(&line);
	bytes_append(out, &part, sizeof(part));
	return true;
}

static bool rabbitmq_log_accept(struct rabbitmq_log *log, const struct bytes *parsed)
{
	struct rabbitmq_log_part rest;
	if (parsed->len != sizeof(rest))
		return false;
	memcpy(&rest, parsed->data, sizeof(rest));
	if (rest.offset < log->offset || rest.state.peer_count > RABBITMQ_PEERS_MAX)
		return false;
	for (size_t i = 0; i < RABBITMQ_PEERS_MAX; i++)
		rest.state.peers[i][RABBITMQ_NAME_SIZE - 1] = '\0';
	log->state = rest.state;
	log->offset = rest.offset;
	return true;
}

/* The broker logs what its clients send, so root does not parse it. */
static void rabbitmq_log_read(struct rabbitmq_log *log, int fd)
{
	const off_t size = lseek(fd, 0, SEEK_END);
	if (size <= log->offset)
		return;
	if (size - log->offset > RABBITMQ_LOG_MAX) {
		log->offset = size - RABBITMQ_LOG_MAX;
		rabbitmq_log_forget(log);
	}
	struct rabbitmq_log_part part;
	struct bytes parsed = { 0 };
	memset(&part, 0, sizeof(part)); /* the padding is sent too */
	part.fd = fd;
	part.offset = log->offset;
	part.end = size;
	part.started_ms = log->started_ms;
	part.state = log->state;
	if (!unprivileged_parse(rabbitmq_log_parse, &part, fd, &parsed) ||
	    !rabbitmq_log_accept(log, &parsed)) {
		rabbitmq_log_forget(log);
		log->offset = 0;
	}
	bytes_done(&parsed);
}

/* Whether a file has what has been read so far. */
static bool rabbitmq_log_continues(const struct rabbitmq_log *log, int fd)
{
	char head[sizeof(log->head)];
	return lseek(fd, 0, SEEK_END) >= log->offset &&
	       pread(fd, head, sizeof(head), 0) == (ssize_t)sizeof(head) &&
	       memcmp(head, log->head, sizeof(head)) == 0;
}

static const char *rabbitmq_log_fd_path(pid_t pid, int64_t fd, struct arena *arena)
{
	return arena_printf(arena, "/proc/%d/fd/%" PRId64, (int)pid, fd);
}

/* The broker's user controls the path, so root opens nothing but a regular file of that user. */
static int rabbitmq_log_open(const struct datastore_target *target, const char *path,
			     struct arena *arena)
{
	struct stat info;
	int fd = -1;
	const int handle = open(path, O_PATH | O_CLOEXEC);
	if (handle == -1)
		return -1;
	if (fstat(handle, &info) == 0 && S_ISREG(info.st_mode) && info.st_uid == target->uid)
		fd = open(rabbitmq_log_fd_path(getpid(), handle, arena), O_RDONLY | O_CLOEXEC);
	close(handle);
	return fd;
}

/* After a rotation, the lines since the last poll are in a file with a longer name. */
static bool rabbitmq_log_read_rotated(struct rabbitmq_log *log,
				      const struct datastore_target *target, struct arena *arena)
{
	struct vec matches = { 0 };
	bool is_found = false;
	output_glob(arena_printf(arena, "%s%s?*", target->root, log->stem), arena, &matches);
	const struct names paths = output_give_names(&matches, arena);
	for (size_t i = 0; i < paths.count && !is_found; i++) {
		const int fd = rabbitmq_log_open(target, paths.items[i], arena);
		if (fd == -1)
			continue;
		is_found = rabbitmq_log_continues(log, fd);
		if (is_found)
			rabbitmq_log_read(log, fd);
		close(fd);
	}
	return is_found;
}

static void rabbitmq_log_catch_up(struct rabbitmq_log *log, int fd,
				  const struct datastore_target *target, struct arena *arena)
{
	struct stat info;
	if (log->offset > 0 && !rabbitmq_log_continues(log, fd)) {
		if (!log->was_deleted && !rabbitmq_log_read_rotated(log, target, arena))
			rabbitmq_log_forget(log);
		log->offset = 0;
	}
	log->was_deleted = fstat(fd, &info) == 0 && info.st_nlink == 0;
	if (log->offset > 0 ||
	    pread(fd, log->head, sizeof(log->head), 0) == (ssize_t)sizeof(log->head))
		rabbitmq_log_read(log, fd);
}

/* The broker's descriptor for rabbit@HOST.log, or else for its only log; -1: none. Standard output
 * gets only the first lines of a start. A rotated file stays open until the next message. */
static int64_t rabbitmq_log_search(pid_t pid, struct arena *arena)
{
	struct vec files = { 0 };
	int64_t found = -1;
	size_t count = 0;
	process_list_files(pid, arena, &files);
	VEC_FOREACH (const struct process_file, file, &files) {
		const char *name = basename(file->target);
		if (file->fd <= STDERR_FILENO || strstr(name, ".log") == NULL ||
		    strstr(name, "upgrade.log") != NULL)
			continue;
		if (strchr(name, '@') != NULL) {
			found = file->fd;
			break;
		}
		found = ++count == 1 ? file->fd : -1;
	}
	vec_done(&files);
	return found;
}

static const char *rabbitmq_log_read_path(const struct rabbitmq_log *log, pid_t pid,
					  struct arena *arena)
{
	return process_read_link(pid, arena_printf(arena, "fd/%" PRId64, log->broker_fd), arena);
}

/* Opens the file that the broker has now, or returns -1. */
static int rabbitmq_log_open_current(struct rabbitmq_log *log,
				     const struct datastore_target *target, struct arena *arena)
{
	if (log->stem[0] == '\0' ||
	    !text_has_prefix(rabbitmq_log_read_path(log, target->pid, arena), log->stem)) {
		log->broker_fd = rabbitmq_log_search(target->pid, arena);
		log->started_ms = daemons_started_ms(target->pid);
		const char *path = rabbitmq_log_read_path(log, target->pid, arena);
		const char *suffix = strstr(basename(path), ".log");
		if (suffix == NULL)
			return -1;
		snprintf(log->stem, sizeof(log->stem), "%.*s.log", (int)(suffix - path), path);
	}
	return rabbitmq_log_open(target, rabbitmq_log_fd_path(target->pid, log->broker_fd, arena),
				 arena);
}

static bool rabbitmq_log_is_full(int fd)
{
	struct statvfs space;
	return fstatvfs(fd, &space) == 0 && space.f_blocks > 0 && space.f_bavail == 0;
}

void rabbitmq_log_follow(struct rabbitmq_log *log, const struct datastore_target *target,
			 struct arena *arena)
{
	if (clock_mono_ms() < log->next_search_ms)
		return;
	const int fd = rabbitmq_log_open_current(log, target, arena);
	if (fd == -1) {
		*log = (struct rabbitmq_log){ .next_search_ms =
						      clock_mono_ms() + SEARCH_INTERVAL_MS };
		return;
	}
	/* A full disk loses lines, but the alarm that preceded it is worth keeping until it ends. */
	const bool is_full = rabbitmq_log_is_full(fd);
	if (log->was_full && !is_full)
		rabbitmq_log_forget(log);
	log->was_full = is_full;
	rabbitmq_log_catch_up(log, fd, target, arena);
	close(fd);
	if (is_full && log->state.coverage == RABBITMQ_COMPLETE)
		log->state.coverage = RABBITMQ_PARTIAL;
}
