/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides from a systemd unit's processes whether the unit is the server on a port. */

#include "helpers/unit_processes.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/files/descriptors.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/unit_show.h"
#include "model/profile.h"
#include "model/profile_names.h"

/* A program that starts later than this after the unit's first process was not started by the unit's own start. */
#define UNIT_START_S 120

#define UNIT_ANCESTORS 32

struct unit_process {
	int64_t pid;
	int64_t parent;
	int64_t started; /* clock ticks since boot */
	const char *name;
	const char *program; /* the name, or for an interpreter its command line */
	bool listens;
};

static bool unit_processes_read_one(int64_t pid, struct arena *arena, struct unit_process *out)
{
	struct process process;
	if (!process_read(pid, arena, &process))
		return false;
	*out = (struct unit_process){ .pid = pid,
				      .parent = process.parent,
				      .started = process.started,
				      .name = process.name,
				      .program = process.name };
	if (profile_names_is_interpreter(out->name))
		out->program = process_read_text(pid, "cmdline", arena);
	return true;
}

static int unit_processes_compare(const void *a, const void *b)
{
	const struct unit_process *x = a;
	const struct unit_process *y = b;
	return (x->pid > y->pid) - (x->pid < y->pid);
}

/* Reads the processes into `out`, sorted by ID. */
static void unit_processes_read(char *pids, struct arena *arena, struct vec *out)
{
	for (const char *line; (line = output_next_line(&pids)) != NULL;) {
		struct unit_process process;
		int64_t pid;
		if (num_i64(line, 1, INT32_MAX, &pid) &&
		    unit_processes_read_one(pid, arena, &process))
			VEC_PUSH(out, struct unit_process, process);
	}
	vec_sort(out, sizeof(struct unit_process), unit_processes_compare);
}

static const struct unit_process *unit_processes_find(const struct vec *all, int64_t pid)
{
	const struct unit_process key = { .pid = pid };
	return bsearch(&key, all->items, all->count, sizeof(key), unit_processes_compare);
}

/* Only root and the process's own user can see its open files. */
static bool unit_processes_has_socket(int64_t pid, const char *inode, struct arena *arena)
{
	struct descriptors walk;
	bool found = false;
	descriptors_open(&walk, process_directory(pid, arena));
	while (!found && !output_programs_are_late() && descriptors_next(&walk))
		found = same_text(walk.inode, inode);
	descriptors_close(&walk);
	return found;
}

/* Marks the processes with the socket, and returns the oldest one, or NULL. */
static const struct unit_process *unit_processes_find_listener(struct vec *all, const char *inode,
							       struct arena *arena)
{
	const struct unit_process *oldest = NULL;
	VEC_FOREACH (struct unit_process, process, all) {
		process->listens = unit_processes_has_socket(process->pid, inode, arena);
		if (process->listens && (oldest == NULL || process->started < oldest->started))
			oldest = process;
	}
	return oldest;
}

static bool unit_processes_descends(const struct vec *all, const struct unit_process *process,
				    int64_t ancestor)
{
	for (int i = 0; i < UNIT_ANCESTORS && process != NULL; i++) {
		if (process->pid == ancestor || process->parent == ancestor)
			return true;
		process = unit_processes_find(all, process->parent);
	}
	return false;
}

static bool unit_processes_is_wrapper(const struct unit_process *process)
{
	return profile_is_wrapper(process->name);
}

/* Whether all processes but wrappers run the same program. */
static bool unit_processes_are_one_program(const struct vec *all)
{
	const char *program = NULL;
	VEC_FOREACH (const struct unit_process, process, all) {
		if (unit_processes_is_wrapper(process))
			continue;
		if (program != NULL && strcmp(program, process->program) != 0)
			return false;
		program = process->program;
	}
	return true;
}

/* Whether the unit runs nothing but the listener, its workers and children, and what started it together with the unit. */
static bool unit_processes_serve_only(const struct vec *all, const struct unit_process *listener)
{
	int64_t start_ticks = UNIT_START_S * (int64_t)sysconf(_SC_CLK_TCK);
	VEC_FOREACH (const struct unit_process, process, all) {
		if (process->listens || unit_processes_is_wrapper(process) ||
		    strcmp(process->program, listener->program) == 0 ||
		    unit_processes_descends(all, process, listener->pid))
			continue;
		if (!unit_processes_descends(all, listener, process->pid) ||
		    listener->started - process->started > start_ticks)
			return false;
	}
	return true;
}

static enum shared_unit unit_processes_decide(const char *unit, int64_t main_pid, struct vec *all,
					      const char *inode, struct arena *arena)
{
	const struct unit_process *first = all->items;
	if (all->count == 1)
		return shared_unit_of_program(first->name);
	if (main_pid == 0)
		main_pid = unit_processes_main(unit, arena);
	const struct unit_process *leader = unit_processes_find(all, main_pid);
	if (leader != NULL && shared_unit_of_program(leader->name) != SHARED_UNIT_NONE)
		return shared_unit_of_program(leader->name);
	if (leader != NULL && unit_processes_has_socket(main_pid, inode, arena))
		return SHARED_UNIT_NONE;
	VEC_FOREACH (const struct unit_process, process, all) {
		if (shared_unit_of_program(process->name) != SHARED_UNIT_NONE)
			return shared_unit_of_program(process->name);
	}
	const struct unit_process *listener = unit_processes_find_listener(all, inode, arena);
	if (listener == NULL)
		return unit_processes_are_one_program(all) ? SHARED_UNIT_NONE : SHARED_UNIT_UNKNOWN;
	/* A unit made from an init script has no main process. */
	if (main_pid != 0 && !unit_processes_descends(all, listener, main_pid))
		return SHARED_UNIT_LAUNCHER;
	return unit_processes_serve_only(all, listener) ? SHARED_UNIT_NONE : SHARED_UNIT_LAUNCHER;
}

enum shared_unit unit_processes_judge(const char *unit, int64_t main_pid, char *pids,
				      const char *inode, struct arena *arena)
{
	struct vec all = { 0 };
	/* Patroni detaches its PostgreSQL, and may start it at any time. */
	if (*pids == '\0' || profile_child_of_unit(unit) != NULL)
		return SHARED_UNIT_NONE;
	unit_processes_read(pids, arena, &all);
	/* The mount option hidepid hides them from users. */
	enum shared_unit shared_unit =
		all.count == 0 ? SHARED_UNIT_UNKNOWN
			       : unit_processes_decide(unit, main_pid, &all, inode, arena);
	vec_done(&all);
	return shared_unit;
}

int64_t unit_processes_main(const char *unit, struct arena *arena)
{
	return unit_show_number(unit_show_one("MainPID", unit, arena), "MainPID", arena);
}

const char *unit_processes_find_config(const char *unit, struct arena *arena)
{
	const struct profile *profile = profile_of_unit(unit);
	if (profile == NULL || profile->manager == NULL || profile->manager->program == NULL)
		return NULL;
	/* "[INTERPRETER [OPTION]...] PROGRAM FILE". After any other word, such as "docker", the
	 * path may not be the host's. */
	char *rest = process_read_text(unit_processes_main(unit, arena), "cmdline", arena);
	const char *word = strsep(&rest, "\032");
	while (rest != NULL && (word[0] == '-' || profile_names_is_interpreter(basename(word))))
		word = strsep(&rest, "\032");
	if (rest == NULL || strcmp(basename(word), profile->manager->program) != 0)
		return NULL;
	const char *path = strsep(&rest, "\032");
	return path[0] == '/' && text_is_clean(path) ? path : NULL;
}
