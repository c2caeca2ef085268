/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/proc/process.h"

#include <dirent.h>
#include <inttypes.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"

/* A server opens its listening sockets and logs before its clients' connections. */
#define FILES_MAX 8192

/* Fields of /proc/PID/stat, as proc(5) numbers them. */
enum { STAT_STATE = 3, STAT_PARENT = 4, STAT_STARTED = 22 };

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
	char target[PATH_MAX];
	const ssize_t len = readlink(process_path(pid, name, arena), target, sizeof(target));
	return len <= 0 ? "" : arena_strndup(arena, target, (size_t)len);
}

/* "PID (NAME) STATE PARENT ...", where the name can have blanks and parentheses. */
bool process_read(int64_t pid, struct arena *arena, struct process *out)
{
	char *stat = process_read_text(pid, "stat", arena);
	const char *open = strchr(stat, '(');
	char *rest = strrchr(stat, ')');
	if (open == NULL || rest == NULL || rest[1] != ' ')
		return false;
	*rest = '\0';
	rest += 2;
	*out = (struct process){ .pid = pid, .name = open + 1 };
	for (int field = STAT_STATE; field <= STAT_STARTED && rest != NULL; field++) {
		const char *value = strsep(&rest, " ");
		if (field == STAT_PARENT)
			num_i64(value, 0, INT64_MAX, &out->parent);
		else if (field == STAT_STARTED)
			num_i64(value, 0, INT64_MAX, &out->started);
	}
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

void process_list(struct arena *arena, struct vec *out)
{
	DIR *proc = opendir("/proc");
	if (proc == NULL)
		return;
	for (const struct dirent *entry; (entry = readdir(proc)) != NULL;) {
		struct process process;
		int64_t pid;
		if (num_i64(entry->d_name, 1, INT32_MAX, &pid) &&
		    process_read(pid, arena, &process))
			VEC_PUSH(out, struct process, process);
	}
	closedir(proc);
	vec_sort(out, sizeof(struct process), process_by_age);
}

void process_list_files(int64_t pid, struct arena *arena, struct vec *out)
{
	const size_t end = out->count + FILES_MAX;
	DIR *files = opendir(process_path(pid, "fd", arena));
	if (files == NULL)
		return;
	for (const struct dirent *entry; out->count < end && (entry = readdir(files)) != NULL;) {
		char target[PATH_MAX];
		int64_t fd;
		if (!num_i64(entry->d_name, 0, INT32_MAX, &fd))
			continue;
		const ssize_t len = readlinkat(dirfd(files), entry->d_name, target, sizeof(target));
		if (len > 0)
			VEC_ADD(out, struct process_file, fd,
				arena_strndup(arena, target, (size_t)len));
	}
	closedir(files);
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
			if (text_has_prefix(entry, variable))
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
