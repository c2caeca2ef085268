/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a daemon's rlimits and cgroup limits, and how close it is to each. */

#include "helpers/trait_limits.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"

/* Version 1 of control groups writes "no limit" as a number near 2^63. */
#define UNLIMITED (INT64_C(1) << 56)

/* Workers are alike, and listing their files is costly. */
#define PROCESSES_MAX 16

/* The defaults for processes and tasks follow a host's memory, so peers differ above this. */
#define PROCESSES_AMPLE 2048

/* As /proc/PID/limits calls them. */
static const char *const rlimits[] = { "open files",    "processes", "file size", "data size",
				       "address space", "cpu time",  "stack size" };

static const struct {
	const char *name;
	const char *controller; /* in version 1; NULL: version 2 */
	const char *limit_file;
	const char *usage_file; /* or NULL */
	const char *usage_key; /* page cache is left out, because it fills any limit */
} cgroup_limits[] = {
	{ "cgroup memory", NULL, "memory.max", "memory.stat", "anon " },
	{ "cgroup memory.high", NULL, "memory.high", "memory.stat", "anon " },
	{ "cgroup tasks", NULL, "pids.max", "pids.current", "" },
	{ "cgroup CPU quota", NULL, "cpu.max", NULL, NULL },
	{ "cgroup memory", "memory", "memory.limit_in_bytes", "memory.stat", "\nrss " },
	{ "cgroup tasks", "pids", "pids.max", "pids.current", "" },
	{ "cgroup CPU quota", "cpu", "cpu.cfs_quota_us", NULL, NULL },
};

static int64_t trait_limits_number(const char *text, const char *key, int64_t otherwise,
				   struct arena *arena)
{
	num_i64(text_or(output_find_value(arena, text, key), ""), 0, UNLIMITED, &otherwise);
	return otherwise;
}

static void trait_limits_add(struct trait_target *t, const char *name, int64_t limit)
{
	struct trait *trait = trait_target_add(t, TRAIT_LIMIT, name, "unlimited");
	if (limit > PROCESSES_AMPLE && text_is_choice("processes|cgroup tasks", name))
		trait->value = arena_printf(t->arena, "above %d", PROCESSES_AMPLE);
	else if (limit < UNLIMITED)
		trait->value = arena_printf(t->arena, "%" PRId64, limit);
}

static int trait_limits_percent(int64_t used, int64_t limit)
{
	return used >= limit ? 100 : (int)(used * 100 / limit);
}

static void trait_limits_add_rlimits(struct trait_target *t)
{
	const struct process *processes = t->processes.items;
	int64_t lowest[ARRAY_SIZE(rlimits)];
	int files_percent = -1;
	for (size_t i = 0; i < MIN(t->processes.count, PROCESSES_MAX); i++) {
		const char *text = process_read_text(processes[i].pid, "limits", t->arena);
		struct vec files = { 0 };
		if (i == 0 && *text == '\0')
			return;
		process_list_files(processes[i].pid, t->arena, &files);
		for (size_t k = 0; k < ARRAY_SIZE(rlimits); k++) {
			const char *key = arena_printf(t->arena, "Max %s", rlimits[k]);
			const int64_t limit = trait_limits_number(text, key, UNLIMITED, t->arena);
			lowest[k] = i == 0 ? limit : MIN(lowest[k], limit);
			if (k == 0 && files.count > 0)
				files_percent =
					MAX(files_percent,
					    trait_limits_percent((int64_t)files.count, limit));
		}
		vec_done(&files);
	}
	for (size_t k = 0; t->processes.count > 0 && k < ARRAY_SIZE(rlimits); k++)
		trait_limits_add(t, rlimits[k], lowest[k]);
	if (files_percent >= 0)
		trait_target_add(t, TRAIT_USAGE, rlimits[0],
				 arena_printf(t->arena, "%d", files_percent));
}

/* Lines of /proc/PID/cgroup are "4:cpu,cpuacct:/PATH" or "0::/PATH". NULL: it has no such line. */
static const char *trait_limits_find_cgroup(const struct trait_target *t, const char *controller)
{
	char *rest = process_read_text(t->pid, "cgroup", t->arena);
	controller = text_or(controller, "");
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		strsep(&line, ":");
		for (char *names = strsep(&line, ":"); names != NULL && line != NULL;) {
			if (strcmp(strsep(&names, ","), controller) == 0)
				return arena_printf(t->arena, "/sys/fs/cgroup/%s%s", controller,
						    line);
		}
	}
	return NULL;
}

static const char *trait_limits_read(const char *directory, const char *file, struct arena *arena)
{
	if (directory == NULL || file == NULL)
		return "";
	return output_read_text(arena, arena_printf(arena, "%s/%s", directory, file));
}

void trait_limits_examine(struct trait_target *t)
{
	struct arena *arena = t->arena;
	trait_limits_add_rlimits(t);
	for (size_t i = 0; i < ARRAY_SIZE(cgroup_limits); i++) {
		const char *name = cgroup_limits[i].name;
		const char *group = trait_limits_find_cgroup(t, cgroup_limits[i].controller);
		if (*trait_limits_read(group, "cgroup.procs", arena) == '\0')
			continue;
		/* The file is absent until a limit turns its controller on. */
		const char *text = trait_limits_read(group, cgroup_limits[i].limit_file, arena);
		const int64_t limit = trait_limits_number(text, "", UNLIMITED, arena);
		trait_limits_add(t, name, limit);
		text = trait_limits_read(group, cgroup_limits[i].usage_file, arena);
		if (limit == UNLIMITED || *text == '\0')
			continue;
		const int64_t used =
			trait_limits_number(text, cgroup_limits[i].usage_key, 0, arena);
		trait_target_add(t, TRAIT_USAGE, name,
				 arena_printf(arena, "%d", trait_limits_percent(used, limit)));
	}
}
