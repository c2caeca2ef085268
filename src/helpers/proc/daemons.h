/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the processes of HAProxy and keepalived in this network namespace, also in containers, and reads their configuration. */
#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "base/vec.h"
#include "model/statement.h"

struct arena;
struct bytes;

struct daemon_process {
	pid_t pid;
	uid_t uid;
	/* Below SITE_OWN: it shows that a daemon is running, but root parses no file for it. */
	bool untrusted;
	int64_t started_ms; /* wall clock */
	const char *root; /* in front of its paths: "/proc/PID/root" in a container, else "" */
	struct names files; /* its configuration files and directories, as it names them */
	bool knows_files; /* otherwise they are a guess, to which there may be more */
	struct names environment; /* of its unit, if `pid` is 0 */
	const char *config_id; /* keepalived's --config-id, or NULL */
};

/* The processes of one program: struct daemon_process, the oldest first. */
struct daemons {
	struct vec haproxy;
	struct vec keepalived;
	struct vec any_haproxy; /* also replaced workers, which have closed their listeners */
};

/* Finds those of the site. False if /proc hides the processes of other users. */
bool daemons_find(struct arena *arena, struct daemons *out);
void daemons_done(struct daemons *daemons);

/* The site's HAProxy processes in all namespaces: struct daemon_process, the oldest first. */
struct vec daemons_list_haproxy(struct arena *arena);

/* False if the process has exited, is not the site's, or only validates a configuration. */
bool daemons_describe(pid_t pid, const char *program, struct arena *arena,
		      struct daemon_process *out);

/* Whether a file of a process in /proc is known to be another one than ours. */
bool daemons_differs(pid_t pid, const char *name, struct arena *arena);

/* The path under which we find a file of a process. */
const char *daemons_path(const struct daemon_process *process, const char *path,
			 struct arena *arena);

/* That path for each of its files, or none if their own names lead to the same files here. */
struct names daemons_locate_files(const struct daemon_process *process, struct arena *arena);

/* The oldest process that is trusted, or NULL. */
const struct daemon_process *daemons_first_trusted(const struct vec *processes);

/* The state of a process as ps prints it, such as 'T'; 0: it has exited. */
char daemons_state(pid_t pid);

/* Whether a signal has stopped a process, or its control group is frozen, as by podman pause. */
bool daemons_is_suspended(pid_t pid, struct arena *arena);

/* Whether a container engine has started a process. Any user can see that. */
bool daemons_is_contained(pid_t pid, struct arena *arena);

/* The words of a command line, up to the first empty one. */
struct names daemons_read_command(pid_t pid, struct arena *arena);

/* The configuration files in a command line of HAProxy or keepalived. */
struct names daemons_list_files(const struct names *words, struct arena *arena);

/* When a process started, by the wall clock. */
int64_t daemons_started_ms(pid_t pid);

/* Whether Docker's daemon is running in this network namespace. */
bool daemons_has_dockerd(struct arena *arena);

/* Whether a process runs a HAProxy program that root has installed on this host. Its name and its user prove nothing: anybody can start
 * a setuid program through a link with that name. */
bool daemons_runs_our_haproxy(pid_t pid, struct arena *arena);

/* The configuration of a HAProxy. */
struct daemons_text {
	struct bytes *text; /* gets the files; NULL: they are not read */
	int64_t changed_ms; /* of the newest file */
	bool denied; /* this user may not read one */
	bool is_cut; /* one is too large, and only its end is read */
};

static inline bool daemons_text_is_whole(const struct daemons_text *files)
{
	return !files->denied && !files->is_cut;
}

void daemons_read_haproxy(const struct daemon_process *process, struct arena *arena,
			  struct daemons_text *out);

/* As in /proc/PID/environ; empty if that is unreadable. The caller frees it. */
struct bytes daemons_read_environment(pid_t pid);

/* Adds one file, by a path from daemons_path(). */
void daemons_read_file(const char *path, struct daemons_text *out);

/* Whether a program that a daemon is to run is known to be missing or not executable. */
bool daemons_lacks_program(const struct daemon_process *process, const char *program,
			   struct arena *arena);

/* The most recently changed file in HAProxy's files and directories, as it names it; or NULL. */
const char *daemons_find_newest_file(const struct daemon_process *process, struct arena *arena);
