/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds HAProxy and keepalived processes in /proc, and reads their arguments and files. */

#include "helpers/proc/daemons.h"

#include <ctype.h>
#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/same_file.h"
#include "base/order.h"
#include "base/process_stat.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"

#define FILE_MAX ((size_t)4 << 20)

char daemons_state(pid_t pid)
{
	struct process_stat stat;

	if (!process_stat_read(pid, &stat) || stat.state == 'Z')
		return 0;
	return stat.state;
}

int64_t daemons_started_ms(pid_t pid)
{
	struct process_stat stat;
	struct timespec up;

	process_stat_read(pid, &stat);
	clock_gettime(CLOCK_BOOTTIME, &up);
	int64_t booted_ms = clock_wall_ms() - up.tv_sec * 1000 - up.tv_nsec / 1000000;
	return booted_ms + stat.started * 1000 / sysconf(_SC_CLK_TCK);
}

bool daemons_differs(pid_t pid, const char *name, struct arena *arena)
{
	struct stat ours;
	struct stat theirs;
	return stat(arena_printf(arena, "/proc/self/%s", name), &ours) == 0 &&
	       stat(arena_printf(arena, "/proc/%d/%s", (int)pid, name), &theirs) == 0 &&
	       ours.st_ino != theirs.st_ino;
}

bool daemons_runs_our_haproxy(pid_t pid, struct arena *arena)
{
	struct stat ours;
	struct stat theirs;
	const char *exe = arena_printf(arena, "/proc/%d/exe", (int)pid);
	const char *path = process_read_link(pid, "exe", arena);
	return text_has_prefix(text_or(strrchr(path, '/'), ""), "/haproxy") &&
	       stat(exe, &theirs) == 0 && stat(path, &ours) == 0 && ours.st_ino == theirs.st_ino &&
	       ours.st_uid == 0 && (theirs.st_mode & S_ISUID) == 0;
}

static const char *daemons_read_groups(pid_t pid, struct arena *arena)
{
	return output_read_text(arena, arena_printf(arena, "/proc/%d/cgroup", (int)pid));
}

bool daemons_is_suspended(pid_t pid, struct arena *arena)
{
	if (daemons_state(pid) == 'T')
		return true;
	const char *groups = daemons_read_groups(pid, arena);
	const char *v1 = output_find_value(arena, groups, ":freezer:");
	const char *v2 = text_or(output_find_value(arena, groups, "0::"), "");
	const char *path =
		v1 != NULL ? arena_printf(arena, "/sys/fs/cgroup/freezer%s/freezer.state", v1)
			   : arena_printf(arena, "/sys/fs/cgroup%s/cgroup.events", v2);
	return strstr(output_read_text(arena, path), v1 != NULL ? "FROZEN" : "frozen 1") != NULL;
}

bool daemons_is_contained(pid_t pid, struct arena *arena)
{
	const char *groups = daemons_read_groups(pid, arena);
	return strstr(groups, "/libpod") != NULL || strstr(groups, "/docker") != NULL;
}

struct names daemons_read_command(pid_t pid, struct arena *arena)
{
	char *rest = output_read_text(arena, arena_printf(arena, "/proc/%d/cmdline", (int)pid));
	struct vec words = { 0 };
	for (const char *word; (word = strsep(&rest, OUTPUT_WORD_END)) != NULL && *word != '\0';)
		VEC_PUSH(&words, const char *, word);
	return output_give_names(&words, arena);
}

static const char *daemons_find_config_id(const struct names *words)
{
	for (size_t i = 0; i < words->count; i++) {
		const char *word = words->items[i];
		if (text_is_choice("-i|--config-id", word))
			return i + 1 < words->count ? words->items[i + 1] : NULL;
		if (text_has_prefix(word, "--config-id="))
			return strchr(word, '=') + 1;
		if (text_has_prefix(word, "-i"))
			return word + strlen("-i");
	}
	return NULL;
}

/* Whether a process only validates a configuration, as for a deployment or `holter review`. */
static bool daemons_is_validating(const char *program, const struct names *words)
{
	const bool is_haproxy = strcmp(program, "haproxy") == 0;
	for (size_t i = 1; i < words->count; i++) {
		if (text_has_prefix(words->items[i], is_haproxy ? "-c" : "-t") ||
		    text_has_prefix(words->items[i], "--config-test"))
			return true;
	}
	return false;
}

struct names daemons_list_files(const struct names *words, struct arena *arena)
{
	struct vec files = { 0 };
	bool is_file = false;
	bool all_are = false;
	for (size_t i = 0; i < words->count; i++) {
		const char *word = words->items[i];
		if (is_file || all_are)
			VEC_PUSH(&files, const char *, word);
		else if (text_has_prefix(word, "--use-file="))
			VEC_PUSH(&files, const char *, strchr(word, '=') + 1);
		is_file = text_is_choice("-f|--use-file", word);
		all_are = all_are || strcmp(word, "--") == 0;
	}
	return output_give_names(&files, arena);
}

const struct daemon_process *daemons_first_trusted(const struct vec *processes)
{
	VEC_FOREACH (const struct daemon_process, process, processes) {
		if (!process->untrusted)
			return process;
	}
	return NULL;
}

static bool daemons_read(pid_t pid, const char *program, enum site_standing standing,
			 struct arena *arena, struct daemon_process *out)
{
	uid_t uid;
	gid_t gid;
	if (!process_read_user(pid, arena, &uid, &gid) || daemons_state(pid) == 0)
		return false;
	const struct names words = daemons_read_command(pid, arena);
	if (daemons_is_validating(program, &words))
		return false;
	bool apart = daemons_differs(pid, "ns/mnt", arena);
	*out = (struct daemon_process){
		.pid = pid,
		.uid = uid,
		.untrusted = standing != SITE_OWN,
		.started_ms = daemons_started_ms(pid),
		.root = apart ? arena_printf(arena, "/proc/%d/root", (int)pid) : "",
		.files = daemons_list_files(&words, arena),
		.knows_files = true,
		.config_id = daemons_find_config_id(&words),
	};
	return true;
}

bool daemons_describe(pid_t pid, const char *program, struct arena *arena,
		      struct daemon_process *out)
{
	const enum site_standing standing = process_judge(pid, program, arena);
	return standing >= SITE_DEPLOYED && daemons_read(pid, program, standing, arena, out);
}

static void daemons_add(pid_t pid, const char *program, struct arena *arena, struct daemons *out)
{
	const bool is_haproxy = strcmp(program, "haproxy") == 0;
	struct daemon_process process;
	if (daemons_differs(pid, "net/dev", arena))
		return;
	if (daemons_describe(pid, program, arena, &process))
		VEC_PUSH(is_haproxy ? &out->haproxy : &out->keepalived, struct daemon_process,
			 process);
	else if (!site_process_has_dropped_root(process_directory(pid, arena)) ||
		 !daemons_read(pid, program, SITE_FOREIGN, arena, &process))
		return;
	if (is_haproxy)
		VEC_PUSH(&out->any_haproxy, struct daemon_process, process);
}

static int daemons_by_start(const void *a, const void *b)
{
	const struct daemon_process *x = a;
	const struct daemon_process *y = b;
	/* Start times are exact to a tick. */
	if (llabs(x->started_ms - y->started_ms) > 5)
		return order_of(x->started_ms, y->started_ms);
	return x->pid - y->pid;
}

struct vec daemons_list_haproxy(struct arena *arena)
{
	struct vec list = { 0 };
	struct vec all = { 0 };
	process_list(arena, &all);
	VEC_FOREACH (const struct process, one, &all) {
		struct daemon_process process;
		if (strcmp(one->name, "haproxy") == 0 &&
		    daemons_describe((pid_t)one->pid, "haproxy", arena, &process))
			VEC_PUSH(&list, struct daemon_process, process);
	}
	vec_done(&all);
	vec_sort(&list, sizeof(struct daemon_process), daemons_by_start);
	return list;
}

static bool daemons_is_dockerd(const struct process *process, struct arena *arena)
{
	const pid_t pid = (pid_t)process->pid;
	return text_is_choice("dockerd|dockerd-current", process->name) &&
	       daemons_state(pid) != 0 && !daemons_differs(pid, "net/dev", arena) &&
	       process_judge(pid, "dockerd", arena) >= SITE_DEPLOYED;
}

/* Its pid file proves nothing: that outlasts a crash, and can be anywhere. */
bool daemons_has_dockerd(struct arena *arena)
{
	struct vec all = { 0 };
	bool is_found = false;
	process_list(arena, &all);
	VEC_FOREACH (const struct process, process, &all)
		is_found = is_found || daemons_is_dockerd(process, arena);
	vec_done(&all);
	return is_found;
}

/* process_name in keepalived.conf does not change the program. */
static bool daemons_is_keepalived(const struct process *process)
{
	return strcmp(process->name, "keepalived") == 0 ||
	       text_is_choice("keepalived|keepalived (deleted)", process->program);
}

static bool daemons_ends_with_site(const struct vec *haproxy, struct arena *arena)
{
	const struct daemon_process *newest = vec_last(haproxy, sizeof(*newest));
	return process_judge(newest->pid, "haproxy", arena) >= SITE_DEPLOYED;
}

bool daemons_find(struct arena *arena, struct daemons *out)
{
	struct vec all = { 0 };
	process_list(arena, &all);
	VEC_FOREACH (const struct process, process, &all) {
		if (strcmp(process->name, "haproxy") == 0)
			daemons_add((pid_t)process->pid, "haproxy", arena, out);
		else if (daemons_is_keepalived(process))
			daemons_add((pid_t)process->pid, "keepalived", arena, out);
	}
	vec_done(&all);
	vec_sort(&out->haproxy, sizeof(struct daemon_process), daemons_by_start);
	vec_sort(&out->any_haproxy, sizeof(struct daemon_process), daemons_by_start);
	vec_sort(&out->keepalived, sizeof(struct daemon_process), daemons_by_start);
	/* What has replaced a worker is the site's, and newer. */
	while (out->any_haproxy.count > 0 && !daemons_ends_with_site(&out->any_haproxy, arena))
		out->any_haproxy.count--;
	return daemons_state(1) != 0;
}

void daemons_done(struct daemons *daemons)
{
	vec_done(&daemons->haproxy);
	vec_done(&daemons->any_haproxy);
	vec_done(&daemons->keepalived);
}

const char *daemons_path(const struct daemon_process *process, const char *path,
			 struct arena *arena)
{
	if (path[0] == '/')
		return arena_printf(arena, "%s%s", process->root, path);
	return arena_printf(arena, "/proc/%d/cwd/%s", (int)process->pid, path);
}

struct names daemons_locate_files(const struct daemon_process *process, struct arena *arena)
{
	const char **paths = arena_array(arena, process->files.count, sizeof(*paths));
	bool are_here = true;
	for (size_t i = 0; i < process->files.count; i++) {
		const char *name = process->files.items[i];
		paths[i] = daemons_path(process, name, arena);
		are_here = are_here && name[0] == '/' && same_file_at(name, paths[i]);
	}
	return (struct names){ paths, are_here ? 0 : process->files.count };
}

void daemons_read_file(const char *path, struct daemons_text *out)
{
	struct bytes *text = out->text;
	struct stat info;
	if (stat(path, &info) == -1 || access(path, R_OK) == -1) {
		out->denied = out->denied || errno == EACCES;
		return;
	}
	out->changed_ms =
		MAX(out->changed_ms, info.st_ctim.tv_sec * 1000 + info.st_ctim.tv_nsec / 1000000);
	out->is_cut = out->is_cut || (size_t)info.st_size > FILE_MAX;
	if (text != NULL && S_ISREG(info.st_mode) && output_read_tail(path, FILE_MAX, text))
		bytes_append_string(text, "\n");
}

void daemons_read_haproxy(const struct daemon_process *process, struct arena *arena,
			  struct daemons_text *out)
{
	for (size_t i = 0; i < process->files.count; i++) {
		const char *path = daemons_path(process, process->files.items[i], arena);
		glob_t found;
		daemons_read_file(path, out);
		if (glob(arena_printf(arena, "%s/*.cfg", path), 0, NULL, &found) != 0)
			continue;
		for (size_t k = 0; k < found.gl_pathc; k++)
			daemons_read_file(found.gl_pathv[k], out);
		globfree(&found);
	}
}

struct bytes daemons_read_environment(pid_t pid)
{
	char path[32];
	struct bytes text = { 0 };
	snprintf(path, sizeof(path), "/proc/%d/environ", (int)pid);
	output_read_tail(path, FILE_MAX, &text);
	/* output_read_tail() has replaced the NUL after each variable. */
	for (size_t i = 0; i < text.len; i++) {
		if (text.data[i] == OUTPUT_WORD_END[0])
			text.data[i] = '\0';
	}
	if (text.len == 0)
		bytes_done(&text);
	return text;
}

bool daemons_lacks_program(const struct daemon_process *process, const char *program,
			   struct arena *arena)
{
	struct stat info;
	/* The daemon has its own PATH, and expands parameters and quotes. */
	if (program[0] != '/' || strpbrk(program, "$'\\") != NULL ||
	    daemons_state(process->pid) == 0)
		return false;
	if (lstat(daemons_path(process, program, arena), &info) == -1)
		return errno == ENOENT;
	return (info.st_mode & (S_IXUSR | S_IXGRP | S_IXOTH)) == 0;
}

const char *daemons_find_newest_file(const struct daemon_process *process, struct arena *arena)
{
	const char *newest = NULL;
	struct daemons_text seen = { .text = NULL };
	for (size_t i = 0; i < process->files.count; i++) {
		const char *name = process->files.items[i];
		const char *path = daemons_path(process, name, arena);
		const char *slash = path[strlen(path) - 1] == '/' ? "" : "/";
		glob_t found;
		if (glob(arena_printf(arena, "%s%s*.cfg", path, slash), 0, NULL, &found) != 0 &&
		    glob(path, 0, NULL, &found) != 0)
			continue;
		for (size_t k = 0; k < found.gl_pathc; k++) {
			const int64_t before_ms = seen.changed_ms;
			daemons_read_file(found.gl_pathv[k], &seen);
			if (seen.changed_ms > before_ms)
				newest = arena_strdup(arena, found.gl_pathv[k] + strlen(path) -
								     strlen(name));
		}
		globfree(&found);
	}
	return newest;
}
