/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a process's state, children, open files and environment from /proc. */

#include "helpers/proc/process.h"

#include <dirent.h>
#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/contents.h"
#include "base/files/descriptors.h"
#include "base/num.h"
#include "base/process_stat.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"

/* A server opens its listening sockets and logs before its clients' connections. */
#define FILES_MAX 8192

/* After so many sockets in a row, the rest are taken for clients. */
#define SOCKET_RUN_MAX 256

#define REREAD_MAX_S 120

/* A start script can wait for any time, and then exec its daemon. */
#define SHELLS "sh|bash|dash|ksh|busybox"

struct process_entry {
	int64_t pid;
	ino_t inode; /* of its directory: changes if the ID is reused */
	struct process_stat stat;
	int64_t due; /* when to read it again, in clock ticks since boot */
	char program[64];
};

const char *process_directory(int64_t pid, struct arena *arena)
{
	return arena_printf(arena, "/proc/%" PRId64, pid);
}

enum site_standing process_judge(int64_t pid, const char *programs, struct arena *arena)
{
	return site_process_judge(process_directory(pid, arena), programs);
}

static const char *process_path(int64_t pid, const char *name, struct arena *arena)
{
	return arena_printf(arena, "/proc/%" PRId64 "/%s", pid, name);
}

char *process_read_text(int64_t pid, const char *name, struct arena *arena)
{
	return output_read_text(arena, process_path(pid, name, arena));
}

const char *process_read_link(int64_t pid, const char *name, struct arena *arena)
{
	return text_or(contents_read_link(process_path(pid, name, arena), arena), "");
}

bool process_read(int64_t pid, struct arena *arena, struct process *out)
{
	struct process_stat stat;

	if (!process_stat_read(pid, &stat))
		return false;
	*out = (struct process){ .pid = pid,
				 .parent = stat.parent,
				 .started = stat.started,
				 .name = arena_strdup(arena, stat.name) };
	return true;
}

bool process_read_user(int64_t pid, struct arena *arena, uid_t *uid, gid_t *gid)
{
	const char *status = process_read_text(pid, "status", arena);
	int64_t user;
	int64_t group;
	if (!num_i64(output_find_value(arena, status, "\nUid:"), 0, UINT32_MAX, &user) ||
	    !num_i64(output_find_value(arena, status, "\nGid:"), 0, UINT32_MAX, &group))
		return false;
	*uid = (uid_t)user;
	*gid = (gid_t)group;
	return true;
}

bool process_ascend(struct process *process, struct arena *arena)
{
	return process->parent > 1 && process_read(process->parent, arena, process);
}

static int process_by_age(const void *a, const void *b)
{
	const struct process *x = a;
	const struct process *y = b;
	if (x->pid == 1 || y->pid == 1)
		return (x->pid == 1) - (y->pid == 1);
	if (x->started != y->started)
		return num_cmp(&x->started, &y->started);
	return num_cmp(&x->pid, &y->pid);
}

static int64_t process_now_ticks(void)
{
	struct timespec up;
	clock_gettime(CLOCK_BOOTTIME, &up);
	return ((int64_t)up.tv_sec * 1000 + up.tv_nsec / 1000000) * sysconf(_SC_CLK_TCK) / 1000;
}

/* This runs for each process of the host, so it makes as few system calls as it can. */
static bool process_read_entry(int proc, int64_t now, struct process_entry *entry)
{
	char path[32];
	char text[PATH_MAX];

	if (!process_stat_read_at(proc, ".", entry->pid, &entry->stat))
		return false;

	snprintf(path, sizeof(path), "%" PRId64 "/exe", entry->pid);
	const ssize_t len = readlinkat(proc, path, text, sizeof(text) - 1);
	text[MAX(len, 0)] = '\0';
	if (len == -1 && errno == EACCES) {
		snprintf(path, sizeof(path), "%" PRId64 "/cmdline", entry->pid);
		contents_read_start(proc, path, text, sizeof(text));
	}
	snprintf(entry->program, sizeof(entry->program), "%.63s", basename(text));

	entry->due = now;
	if (!text_is_choice(SHELLS, entry->program))
		entry->due +=
			MIN((now - entry->stat.started) / 2, REREAD_MAX_S * sysconf(_SC_CLK_TCK));
	return true;
}

/* Both tables are in ascending order, like /proc. */
static struct vec process_scan(const struct vec *last)
{
	const struct process_entry *known = last->items;
	const int64_t now = process_now_ticks();
	struct vec table = { 0 };
	size_t at = 0;
	DIR *proc = opendir("/proc");
	if (proc == NULL)
		return table;
	for (const struct dirent *file; (file = readdir(proc)) != NULL;) {
		struct process_entry entry = { .inode = file->d_ino };
		if (!num_i64(file->d_name, 1, INT32_MAX, &entry.pid))
			continue;
		while (at < last->count && known[at].pid < entry.pid)
			at++;
		if (at < last->count && known[at].pid == entry.pid &&
		    known[at].inode == entry.inode)
			entry = known[at];
		if (now < entry.due || process_read_entry(dirfd(proc), now, &entry))
			VEC_PUSH(&table, struct process_entry, entry);
	}
	closedir(proc);
	return table;
}

void process_list(struct arena *arena, struct vec *out)
{
	static struct vec table; /* lives until the process exits */
	struct vec last = table;
	table = process_scan(&last);
	vec_done(&last);
	VEC_FOREACH (const struct process_entry, entry, &table)
		VEC_ADD(out, struct process, entry->pid, entry->stat.parent, entry->stat.started,
			arena_strdup(arena, entry->stat.name), arena_strdup(arena, entry->program));
	vec_sort(out, sizeof(struct process), process_by_age);
}

static bool process_walk_files(int64_t pid, size_t run_max, struct arena *arena, struct vec *out)
{
	const size_t end = out->count + FILES_MAX;
	struct descriptors walk;
	descriptors_open(&walk, process_directory(pid, arena));
	for (size_t run = 0; run < run_max && out->count < end && descriptors_next(&walk);) {
		run = walk.inode == NULL ? 0 : run + 1;
		VEC_ADD(out, struct process_file, walk.fd, arena_strdup(arena, walk.target));
	}
	const bool is_whole = !descriptors_next(&walk);
	descriptors_close(&walk);
	return is_whole;
}

void process_list_files(int64_t pid, struct arena *arena, struct vec *out)
{
	process_walk_files(pid, FILES_MAX, arena, out);
}

bool process_list_own_files(int64_t pid, struct arena *arena, struct vec *out)
{
	return process_walk_files(pid, SOCKET_RUN_MAX, arena, out);
}

void process_list_sockets(int64_t pid, struct arena *arena, struct vec *out)
{
	struct vec files = { 0 };
	process_list_files(pid, arena, &files);
	VEC_FOREACH (const struct process_file, file, &files) {
		if (!text_has_prefix(file->target, "socket:["))
			continue;
		const char *inode = file->target + strlen("socket:[");
		VEC_PUSH(out, const char *, arena_strndup(arena, inode, strcspn(inode, "]")));
	}
	vec_done(&files);
}

const char *process_find_variable(int64_t pid, const char *name, struct arena *arena)
{
	const char *variable = arena_printf(arena, "%s=", name);
	for (struct process process = { .parent = pid }; process_ascend(&process, arena);) {
		char *rest = process_read_text(process.pid, "environ", arena);
		for (const char *entry; (entry = strsep(&rest, OUTPUT_WORD_END)) != NULL;) {
			if (text_has_prefix(entry, variable) &&
			    process_judge(process.pid, NULL, arena) != SITE_FOREIGN)
				return entry + strlen(variable);
		}
	}
	return NULL;
}

const char *process_find_resource(int64_t pid, struct arena *arena)
{
	const char *resource = process_find_variable(pid, "OCF_RESOURCE_INSTANCE", arena);
	return resource != NULL && strpbrk(resource, " \n") == NULL ? resource : NULL;
}

void process_list_children(int64_t pid, struct arena *arena, struct vec *out)
{
	char *rest = process_read_text(pid, arena_printf(arena, "task/%" PRId64 "/children", pid),
				       arena);
	if (rest[0] != '\0') {
		for (int64_t child; num_i64(strsep(&rest, " "), 1, INT32_MAX, &child);)
			VEC_PUSH(out, int64_t, child);
		return;
	}
	/* Not every kernel has that file. */
	struct vec all = { 0 };
	process_list(arena, &all);
	VEC_FOREACH (const struct process, process, &all) {
		if (process->parent == pid)
			VEC_PUSH(out, int64_t, process->pid);
	}
	vec_done(&all);
}
