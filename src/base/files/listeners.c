/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects two unrelated local processes that listen on the same TCP port. */

#include "base/files/listeners.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/files/descriptors.h"
#include "base/num.h"
#include "base/process_stat.h"
#include "base/same.h"
#include "base/vec.h"

/* A listening socket in /proc/net/tcp: "0100007F:1F90". */
struct listener {
	char address[48];
	char inode[24];
};

/* The kernel lists these sockets before all connections, of which there may be many. */
#define LISTENS "0A"

static void listeners_read(const char *proc, const char *table, struct vec *listeners)
{
	char path[PATH_MAX];
	char line[512];
	snprintf(path, sizeof(path), "%s/net/%s", proc, table);
	FILE *in = fopen(path, "re");
	if (in == NULL)
		return;
	const bool has_head = fgets(line, sizeof(line), in) != NULL;
	while (has_head && fgets(line, sizeof(line), in) != NULL) {
		struct listener one;
		char state[3];
		/* The fields: number, address, the other side, state, five others, and the inode. */
		if (sscanf(line, "%*s %47s %*s %2s %*s %*s %*s %*s %*s %23s", one.address, state,
			   one.inode) != 3 ||
		    strcmp(state, LISTENS) != 0)
			break;
		VEC_PUSH(listeners, struct listener, one);
	}
	fclose(in);
}

/* Whether two sockets listen on the same address. This is rare, so it is checked before the slower search. */
static bool listeners_have_shared(const struct vec *listeners)
{
	const struct listener *all = listeners->items;
	for (size_t i = 0; i < listeners->count; i++) {
		for (size_t k = 0; k < i; k++) {
			if (strcmp(all[i].address, all[k].address) == 0)
				return true;
		}
	}
	return false;
}

/* Adds the listening sockets of a process. */
static void listeners_list_own(const char *proc, int64_t pid, const struct vec *listeners,
			       struct vec *found)
{
	char process[PATH_MAX];
	struct descriptors walk;

	snprintf(process, sizeof(process), "%s/%" PRId64, proc, pid);
	descriptors_open(&walk, process);
	while (descriptors_next(&walk)) {
		VEC_FOREACH (const struct listener, one, listeners) {
			if (same_text(one->inode, walk.inode))
				VEC_PUSH(found, struct listener, *one);
		}
	}
	descriptors_close(&walk);
}

/* Finds an address of both whose sockets are different: a process that inherits a socket takes no clients away. */
static const struct listener *listeners_find_shared(const struct vec *own, const struct vec *other)
{
	VEC_FOREACH (const struct listener, a, own) {
		VEC_FOREACH (const struct listener, b, other) {
			if (strcmp(a->address, b->address) == 0 && strcmp(a->inode, b->inode) != 0)
				return a;
		}
	}
	return NULL;
}

/* Whether two processes belong together: one has started the other, or another process of that program has started both. */
static bool listeners_are_kin(const char *proc, const struct process_stat *a, int64_t a_pid,
			      const struct process_stat *b, int64_t b_pid)
{
	struct process_stat parent;
	return a->parent == b_pid || b->parent == a_pid ||
	       (a->parent == b->parent &&
		process_stat_read_at(AT_FDCWD, proc, a->parent, &parent) &&
		strcmp(parent.name, a->name) == 0);
}

static bool listeners_is_rival(const char *proc, int64_t pid, int64_t other,
			       const struct vec *listeners, struct listeners_rival *rival)
{
	struct process_stat mine;
	struct process_stat its;
	if (other == pid || !process_stat_read_at(AT_FDCWD, proc, pid, &mine) ||
	    !process_stat_read_at(AT_FDCWD, proc, other, &its) ||
	    strcmp(mine.name, its.name) != 0 || listeners_are_kin(proc, &mine, pid, &its, other))
		return false;
	struct vec own = { 0 };
	struct vec found = { 0 };
	listeners_list_own(proc, pid, listeners, &own);
	listeners_list_own(proc, other, listeners, &found);
	const struct listener *both = listeners_find_shared(&own, &found);
	if (both != NULL)
		*rival = (struct listeners_rival){
			.pid = other,
			.port = (int)strtol(strrchr(both->address, ':') + 1, NULL, 16),
		};
	vec_done(&own);
	vec_done(&found);
	return both != NULL;
}

bool listeners_find_rival(const char *proc, int64_t pid, struct listeners_rival *rival)
{
	struct vec listeners = { 0 };
	int64_t other;
	bool is_found = false;
	listeners_read(proc, "tcp", &listeners);
	listeners_read(proc, "tcp6", &listeners);
	DIR *dir = listeners_have_shared(&listeners) ? opendir(proc) : NULL;
	for (struct dirent *e; !is_found && dir != NULL && (e = readdir(dir)) != NULL;)
		is_found = num_i64(e->d_name, 1, INT32_MAX, &other) &&
			   listeners_is_rival(proc, pid, other, &listeners, rival);
	if (dir != NULL)
		closedir(dir);
	vec_done(&listeners);
	return is_found;
}
