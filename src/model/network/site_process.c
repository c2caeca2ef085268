/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells a site's real daemon from an ordinary user's process with the same name. */

#include "model/network/site_process.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/contents.h"
#include "base/files/descriptors.h"
#include "base/num.h"
#include "base/process_stat.h"
#include "base/same.h"
#include "base/text.h"
#include "model/profile.h"

/* UID_MIN of login.defs(5). */
#define FIRST_ORDINARY_UID 1000

/* The loginuid of a process that descends from no login and no cron job. */
#define NO_LOGIN "4294967295"

/* A daemon opens its listeners first. */
#define SOCKETS_MAX 64

struct site_process {
	struct arena *arena;
	const char *path;
	const char *status;
	int64_t uid; /* the real one; -1: the process is gone */
	const char *program; /* the name of its executable; NULL: we may not see it */
};

static char *site_read(const char *directory, const char *name, struct arena *arena)
{
	struct bytes text =
		contents_read_file(arena_printf(arena, "%s/%s", directory, name), SIZE_MAX);

	return arena_take(arena, &text);
}

/* The rest of the line after a key, or "". */
static const char *site_find_value(const char *text, const char *key, struct arena *arena)
{
	const char *at = strstr(text, key);
	if (at == NULL)
		return "";
	at += strlen(key);
	return arena_strndup(arena, at, strcspn(at, "\n"));
}

/* The number that a text begins with, or -1. */
static int64_t site_number(const char *text)
{
	int64_t number;
	return num_i64_bytes(text, strspn(text, "0123456789"), 0, INT64_MAX, &number) ? number : -1;
}

static struct site_process site_open(const char *path, struct arena *arena)
{
	char target[PATH_MAX] = "";
	struct site_process p = { .arena = arena,
				  .path = path,
				  .status = site_read(path, "status", arena) };
	p.uid = site_number(site_find_value(p.status, "\nUid:\t", arena));
	if (readlink(arena_printf(arena, "%s/exe", path), target, sizeof(target) - 1) != -1 ||
	    errno != EACCES)
		p.program = arena_strdup(arena, basename(target));
	return p;
}

static const char *site_parent(const struct site_process *p)
{
	return arena_printf(p->arena, "/proc/%s",
			    site_find_value(p->status, "\nPPid:\t", p->arena));
}

/* From the local file, since a directory service can hang. "": it is not there. */
static const char *site_find_account(const struct site_process *p)
{
	char *rest = site_read("/etc", "passwd", p->arena);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *name = strsep(&line, ":");
		strsep(&line, ":");
		if (line != NULL && site_number(line) == p->uid)
			return name;
	}
	return "";
}

/* By the first word: Debian's redis-server is redis-check-rdb, and an upgrade adds " (deleted)". */
static bool site_runs(const struct site_process *p, const char *programs)
{
	char *rest = arena_strdup(p->arena, programs);
	for (const char *name; (name = strsep(&rest, "|")) != NULL;) {
		if (p->program == NULL || strncmp(p->program, name, strcspn(name, "-.")) == 0)
			return true;
	}
	return false;
}

/* As haproxy is for haproxy, mysql for mysqld, and redis for redis-server. */
static bool site_is_dedicated(const char *account, const char *programs, struct arena *arena)
{
	return text_is_choice(programs, account) ||
	       text_is_choice(programs, arena_printf(arena, "%sd", account)) ||
	       text_is_choice(programs, arena_printf(arena, "%s-server", account));
}

static const char *site_find_group(const struct site_process *p)
{
	const char *lines = arena_printf(p->arena, "\n%s", site_read(p->path, "cgroup", p->arena));
	const char *group = site_find_value(lines, "\n0::", p->arena);
	return strlen(group) > 1 ? group : site_find_value(lines, ":name=systemd:", p->arena);
}

/* The oldest process of a control group, or "". */
static const char *site_find_first(const char *group, struct arena *arena)
{
	const char *file = arena_printf(arena, "%s/cgroup.procs", group);
	const char *first = "";
	int64_t earliest = INT64_MAX;
	char *rest = site_read("/sys/fs/cgroup", file, arena);
	if (*rest == '\0')
		rest = site_read("/sys/fs/cgroup/systemd", file, arena);
	for (int64_t pid; num_i64(strsep(&rest, "\n"), 0, INT32_MAX, &pid);) {
		struct process_stat stat;
		if (process_stat_read(pid, &stat) && stat.started < earliest) {
			earliest = stat.started;
			first = arena_printf(arena, "/proc/%" PRId64, pid);
		}
	}
	return first;
}

/* Whether a system unit exists to run it. Those of cron, sshd or a web server run anything. */
static bool site_has_unit(const struct site_process *p, const char *group)
{
	const char *unit = basename(group);
	if (!same_text(strrchr(unit, '.'), ".service") ||
	    site_number(site_read(p->path, "loginuid", p->arena)) == p->uid ||
	    site_number(text_or(getenv("SUDO_UID"), "")) == p->uid)
		return false;
	if (text_has_prefix(unit, "pacemaker") || strstr(unit, "haproxy") != NULL ||
	    profile_has(profile_of_unit(unit), PROFILE_DATA))
		return true;
	const char *first = site_find_first(group, p->arena);
	return (same_text(first, p->path) || same_text(first, site_parent(p))) &&
	       site_open(first, p->arena).uid == p->uid;
}

/* A user can create groups of any name below the user's own manager. */
static bool site_is_placed(const struct site_process *p, const char *group)
{
	if (text_has_prefix(group, "/user.slice/"))
		return text_has_prefix(
			group,
			arena_printf(p->arena, "/user.slice/user-%u.slice/user@", geteuid()));
	return strstr(group, "/libpod") != NULL || strstr(group, "/docker-") != NULL ||
	       strstr(group, "/docker/") != NULL || site_has_unit(p, group);
}

static bool site_has_root_socket(const struct site_process *p)
{
	struct descriptors walk;
	bool has = false;
	descriptors_open(&walk, p->path);
	for (int seen = 0; !has && seen < SOCKETS_MAX && descriptors_next(&walk);) {
		struct stat info;
		if (walk.inode == NULL || walk.fd <= STDERR_FILENO)
			continue;
		seen++;
		has = stat(arena_printf(p->arena, "%s/fd/%" PRId64, p->path, walk.fd), &info) ==
			      0 &&
		      S_ISSOCK(info.st_mode) && info.st_uid == 0;
	}
	descriptors_close(&walk);
	return has;
}

bool site_process_has_dropped_root(const char *process)
{
	char path[PATH_MAX];
	struct stat info;
	snprintf(path, sizeof(path), "%s/status", process);
	return stat(path, &info) == 0 && info.st_uid == 0;
}

/* Valid only in our user namespace: in another, anybody can create containers and change users. */
static bool site_is_started_by_root(const struct site_process *p, const char *group)
{
	const bool is_by_su = text_has_prefix(group, "/user.slice/") &&
			      strstr(group, "/session-c") != NULL &&
			      same_text(site_read(p->path, "loginuid", p->arena), NO_LOGIN);
	const bool is_contained =
		strchr(site_find_value(p->status, "\nNSpid:\t", p->arena), '\t') != NULL;
	if (is_by_su || is_contained)
		return true;
	if (p->program != NULL)
		return site_has_root_socket(p);
	/* Root in a sandbox cannot see the executable either, but must not rely on a fake. */
	return geteuid() != 0 && site_process_has_dropped_root(p->path);
}

static enum site_standing site_judge_alone(const struct site_process *p, const char *programs)
{
	struct stat file = { 0 };
	const bool has_file = stat(arena_printf(p->arena, "%s/exe", p->path), &file) == 0;
	/* A setuid program can become root, and takes any name through a link. */
	if (p->uid == -1 || (file.st_mode & S_ISUID) != 0)
		return SITE_FOREIGN;
	const bool is_genuine = programs == NULL || site_runs(p, programs);
	if (p->uid == 0 || p->uid == geteuid())
		return is_genuine && (p->program != NULL || geteuid() != 0) ? SITE_OWN
									    : SITE_DEPLOYED;
	if (!is_genuine)
		return SITE_FOREIGN;

	const char *account = site_find_account(p);
	const char *group = site_find_group(p);
	const bool is_shared = text_is_choice(SITE_SHARED_ACCOUNTS, account);
	/* A web server's scripts are in its unit, which may be Pacemaker's. */
	const bool may_be_script =
		is_shared && programs != NULL && strstr(group, "/pacemaker") != NULL;
	if (site_is_dedicated(account, programs, p->arena) ||
	    (!may_be_script && site_is_placed(p, group)))
		return SITE_DEPLOYED;
	if (!same_text(site_read(p->path, "uid_map", p->arena),
		       site_read("/proc/self", "uid_map", p->arena)))
		return SITE_FOREIGN;
	if (site_is_started_by_root(p, group))
		return SITE_DEPLOYED;
	if (p->uid >= FIRST_ORDINARY_UID || is_shared)
		return SITE_FOREIGN;
	/* The name of an account's own file proves nothing. */
	const bool is_installed = p->program == NULL || (has_file && file.st_uid != p->uid);
	return programs == NULL || is_installed ? SITE_ACCOUNT : SITE_FOREIGN;
}

/* A worker may have no evidence but its master. */
static bool site_has_master(const struct site_process *p, const char *programs)
{
	if (programs == NULL || !site_runs(p, programs))
		return false;
	const struct site_process parent = site_open(site_parent(p), p->arena);
	return text_is_choice(programs, site_find_value(parent.status, "Name:\t", p->arena)) &&
	       site_judge_alone(&parent, programs) >= SITE_DEPLOYED;
}

enum site_standing site_process_judge(const char *process, const char *programs)
{
	struct arena *arena = arena_new();
	const struct site_process p = site_open(process, arena);
	enum site_standing standing = site_judge_alone(&p, programs);
	if (standing < SITE_DEPLOYED && site_has_master(&p, programs))
		standing = SITE_DEPLOYED;
	arena_free(arena);
	return standing;
}
