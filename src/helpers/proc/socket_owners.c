/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the process behind each listening socket by searching /proc. */

#include "helpers/proc/socket_owners.h"

#include <inttypes.h>

#include "base/arena.h"
#include "base/files/descriptors.h"
#include "base/map.h"
#include "base/same.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"

/* Most of a host's processes are workers, so the search begins with the oldest few of each name. */
#define NAMESAKES_FIRST 16

/* A quick pass leaves a process after so many files in a row that are no listeners. */
#define QUICK_PASS_FILES 64

struct socket_owner {
	int64_t pid;
	int64_t fd;
	bool is_unheld; /* only systemd has it, or nobody that we can see: it needs no full pass */
};

struct socket_owners {
	struct arena *arena;
	struct map by_inode; /* indexes into `all` */
	struct socket_owner *all;
	size_t unknown; /* those without a process */
	size_t unheld; /* of those */
};

static bool socket_owners_has(int64_t pid, int64_t fd, const char *inode, struct arena *arena)
{
	return same_text(process_read_link(pid, arena_printf(arena, "fd/%" PRId64, fd), arena),
			 arena_printf(arena, "socket:[%s]", inode));
}

static struct socket_owner socket_owners_recall(const struct socket_owners *last, const char *inode)
{
	const size_t at = map_get(&last->by_inode, inode);
	if (at == MAP_NONE)
		return (struct socket_owner){ 0 };
	const struct socket_owner known = last->all[at];
	if (known.pid != 0 && !socket_owners_has(known.pid, known.fd, inode, last->arena))
		return (struct socket_owner){ 0 };
	return known;
}

static bool socket_owners_is_systemd(const struct process *process)
{
	return process->pid == 1 && same_text(process->name, "systemd");
}

/* The process may have inherited the socket from one that has not been examined yet. */
static struct socket_owner socket_owners_find_origin(struct process process,
						     const struct descriptors *file,
						     struct arena *arena)
{
	struct socket_owner origin = { .pid = process.pid, .fd = file->fd };
	while (process_ascend(&process, arena) &&
	       socket_owners_has(process.pid, file->fd, file->inode, arena))
		origin.pid = process.pid;
	return origin;
}

static void socket_owners_examine(struct socket_owners *s, const struct process *process,
				  size_t misses_max)
{
	struct descriptors walk;
	descriptors_open(&walk, process_directory(process->pid, s->arena));
	for (size_t misses = 0; s->unknown > 0 && misses < misses_max && descriptors_next(&walk);) {
		const size_t at = map_get(&s->by_inode, walk.inode);
		misses = at == MAP_NONE ? misses + 1 : 0;
		if (misses > QUICK_PASS_FILES && output_programs_are_late())
			break;
		if (at == MAP_NONE || s->all[at].pid != 0)
			continue;
		s->unheld -= s->all[at].is_unheld;
		if (socket_owners_is_systemd(process)) {
			s->all[at].is_unheld = true;
			s->unheld++;
		} else {
			s->all[at] = socket_owners_find_origin(*process, &walk, s->arena);
			s->unknown--;
		}
	}
	descriptors_close(&walk);
}

static void socket_owners_pass_quickly(struct socket_owners *s, const struct vec *processes,
				       bool is_first)
{
	struct map counts = { 0 }; /* by name */
	VEC_FOREACH (const struct process, process, processes) {
		const size_t older = map_add_or_get(&counts, process->name, 0);
		const size_t misses_max =
			socket_owners_is_systemd(process) ? SIZE_MAX : QUICK_PASS_FILES;
		map_set(&counts, process->name, older + 1);
		if (s->unknown > 0 && (older < NAMESAKES_FIRST) == is_first)
			socket_owners_examine(s, process, misses_max);
	}
	map_done(&counts);
}

static void socket_owners_search(struct socket_owners *s)
{
	struct vec processes = { 0 };
	process_list(s->arena, &processes);
	socket_owners_pass_quickly(s, &processes, true);
	socket_owners_pass_quickly(s, &processes, false);
	VEC_FOREACH (const struct process, process, &processes) {
		if (s->unknown > s->unheld && !output_programs_are_late())
			socket_owners_examine(s, process, SIZE_MAX);
	}
	vec_done(&processes);
}

void socket_owners_find(const char *const *inodes, size_t count, int64_t *pids)
{
	static struct socket_owners last; /* lives until the process exits */
	struct socket_owners s = { .arena = arena_new() };
	s.all = arena_array(s.arena, count, sizeof(*s.all));
	for (size_t i = 0; i < count; i++) {
		/* The kernel's own listeners, such as NFS, have no inode. */
		if (inodes[i] == NULL || same_text(inodes[i], "0") ||
		    !map_add(&s.by_inode, arena_strdup(s.arena, inodes[i]), i))
			continue;
		s.all[i] = socket_owners_recall(&last, inodes[i]);
		s.unknown += s.all[i].pid == 0;
		s.unheld += s.all[i].is_unheld;
	}
	if (s.unknown > 0)
		socket_owners_search(&s);
	for (size_t i = 0; i < count; i++) {
		pids[i] = s.all[i].pid;
		s.all[i].is_unheld |= pids[i] == 0 && !output_programs_are_late();
	}
	map_done(&last.by_inode);
	arena_free(last.arena);
	last = s;
}
