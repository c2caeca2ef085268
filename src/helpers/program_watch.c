/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notices that a Pacemaker resource's server process has died, before the next monitor does. */

#include "helpers/program_watch.h"

#include <errno.h>
#include <limits.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/contents.h"
#include "base/map.h"
#include "helpers/owner.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "model/network/facts.h"
#include "model/profile.h"

/* Between two searches. For this long after an exit, each report searches: it may be a restart. */
#define SEARCH_MS 5000

struct watched_program {
	const struct profile *profile;
	pid_t pid; /* any of its processes; 0: it has none */
	int64_t absent_ms; /* wall clock: when that was first noticed */
};

/* By the executable, since servers rename their processes. */
static const struct profile *program_watch_identify(pid_t pid, struct arena *arena)
{
	const char *path = contents_read_link(arena_printf(arena, "/proc/%d/exe", (int)pid), arena);

	if (path != NULL)
		return profile_of_program(basename(path));
	/* Without CAP_SYS_PTRACE, as in a container, even root sees only the name. */
	if (errno != EACCES)
		return NULL;
	return profile_of_program(
		output_read_text(arena, arena_printf(arena, "/proc/%d/comm", (int)pid)));
}

static bool program_watch_is_known(const char *program, struct map *others)
{
	if (map_get(others, program) != MAP_NONE)
		return false;
	if (profile_of_program(program) != NULL)
		return true;
	map_add(others, program, 0);
	return false;
}

static bool program_watch_search(struct program_watch *watch, struct arena *arena)
{
	struct vec all = { 0 };
	struct map others = { 0 }; /* programs without a profile */
	process_list(arena, &all);
	VEC_FOREACH (const struct process, process, &all) {
		if (!program_watch_is_known(process->program, &others) &&
		    !program_watch_is_known(process->name, &others))
			continue;
		const struct profile *profile = program_watch_identify((pid_t)process->pid, arena);
		VEC_FOREACH (struct watched_program, item, &watch->items) {
			if (item->profile == profile && item->pid == 0 &&
			    process_judge(process->pid, NULL, arena) != SITE_FOREIGN)
				item->pid = (pid_t)process->pid;
		}
	}
	const bool is_listed = all.count > 0;
	map_done(&others);
	vec_done(&all);
	watch->searched_ms = clock_mono_ms();
	return is_listed;
}

static void program_watch_begin(struct program_watch *watch)
{
	const struct profile *profile;
	for (size_t i = 0; (profile = profile_at(i)) != NULL; i++) {
		if (profile->agents != NULL && profile->programs != NULL)
			VEC_ADD(&watch->items, struct watched_program, profile, 0, clock_wall_ms());
	}
	watch->changed_ms = clock_mono_ms();
}

void program_watch_report(struct program_watch *watch, struct arena *arena,
			  struct network_facts *facts)
{
	const int64_t now_ms = clock_mono_ms();
	if (now_ms < watch->idle_until_ms || geteuid() != 0)
		return;
	if (!owner_is_clustered(arena)) {
		if (watch->items.count == 0)
			watch->idle_until_ms = now_ms + SEARCH_MS;
		return;
	}
	if (watch->items.count == 0)
		program_watch_begin(watch);
	VEC_FOREACH (struct watched_program, item, &watch->items) {
		if (item->pid == 0 || program_watch_identify(item->pid, arena) == item->profile)
			continue;
		item->pid = 0;
		item->absent_ms = clock_wall_ms();
		watch->changed_ms = now_ms;
	}
	const bool is_due =
		now_ms - watch->changed_ms < SEARCH_MS || now_ms - watch->searched_ms >= SEARCH_MS;
	if (is_due && !program_watch_search(watch, arena))
		return;
	struct network_absence *absences =
		arena_array(arena, watch->items.count, sizeof(*absences));
	facts->absences = absences;
	VEC_FOREACH (const struct watched_program, item, &watch->items) {
		if (item->pid == 0)
			absences[facts->absence_count++] =
				(struct network_absence){ item->profile->name, item->absent_ms };
	}
}
