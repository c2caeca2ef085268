/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a running daemon's executable, configuration files, logs and pid file through /proc. */

#include "helpers/daemon_files.h"

#include <dirent.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/log_access.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/proc/remote_mounts.h"
#include "model/profile.h"
#include "model/profile_names.h"

#define PATHS_MAX 16

/* As in /run/resource-agents/app/app.pid. */
#define RUN_DEPTH 2

/* The kernel cuts a process's name to this length. */
#define NAME_LEN 15

#define CIB_FILE "/var/lib/pacemaker/cib/cib.xml"
#define CIB_MAX  ((size_t)4 << 20)

/* A pid file that is so much older than its process was left by an earlier one with that ID. */
#define STALE_MS 60000

#define CONFIG_OPTIONS  "-f|-c|--config|--config-file|--config-dir|--defaults-file|--use-file"
#define CONFIG_SUFFIXES ".conf|.cfg|.cnf|.ini|.toml|.yaml|.yml"
#define LOG_SUFFIXES    ".log|.err|.out"

static bool daemon_files_has_suffix(const char *suffixes, const char *path)
{
	return text_is_choice(suffixes, strrchr(path, '.'));
}

/* A worker may have lost its arguments, and HAProxy's is in a chroot. */
static struct process daemon_files_find_master(struct process process, struct arena *arena)
{
	struct process parent = process;
	while (!profile_names_is_interpreter(process.name) && process_ascend(&parent, arena) &&
	       strcmp(parent.name, process.name) == 0)
		process = parent;
	return process;
}

/* Also splits "--option=VALUE", and titles such as "nginx: master process nginx -c FILE". */
static struct names daemon_files_read_argv(int64_t pid, struct arena *arena)
{
	char *rest = process_read_text(pid, "cmdline", arena);
	const bool is_title = rest[strcspn(rest, " " OUTPUT_WORD_END)] == ' ';
	const char *separators = is_title ? " =" OUTPUT_WORD_END : "=" OUTPUT_WORD_END;
	struct vec words = { 0 };
	for (const char *word; (word = strsep(&rest, separators)) != NULL;) {
		if (*word != '\0')
			VEC_PUSH(&words, const char *, word);
	}
	return output_give_names(&words, arena);
}

static bool daemon_files_is_remote(int64_t pid, const char *path, struct arena *arena)
{
	const struct remote_mounts mounts = remote_mounts_read(pid, arena);
	return remote_mounts_contain(&mounts, path, arena);
}

/* Whether the user of a sudo role may have chosen its arguments. In a user namespace, that user's
 * processes can have other IDs. */
static bool daemon_files_is_callers(int64_t pid, struct arena *arena)
{
	if (!host_path_is_restricted())
		return false;
	/* In this order, a process that exits meanwhile counts as the caller's. */
	if (daemons_differs((pid_t)pid, "ns/user", arena))
		return true;
	const char *uid =
		output_find_value(arena, process_read_text(pid, "status", arena), "\nUid:");
	return uid == NULL || same_text(uid, getenv("SUDO_UID"));
}

/* For a file that must not be touched, the suffix has to show that a word is a file name. */
static const char *daemon_files_guess(const char *path)
{
	return path != NULL && daemon_files_has_suffix(CONFIG_SUFFIXES "|" LOG_SUFFIXES, path)
		       ? path
		       : NULL;
}

/* The host's path for a file that a process names, or else the process's own. NULL: it has none.
 * A remote file could hang, and a role must not learn whether a private one exists. */
static const char *daemon_files_locate(int64_t pid, const char *word, struct arena *arena)
{
	struct stat info;
	const char *path = word;
	if (word[0] != '/') {
		const char *directory = process_read_link(pid, "cwd", arena);
		if (directory[0] != '/')
			return NULL;
		path = arena_printf(arena, "%s/%s", directory[1] == '\0' ? "" : directory, word);
	}
	const char *here = host_path_find(pid, path, arena);
	if (daemon_files_is_callers(pid, arena)) {
		if (here == NULL || !host_path_may_test(here, arena))
			return daemon_files_guess(text_or(here, path));
		return lstat(here, &info) == 0 ? here : NULL;
	}
	if (daemon_files_is_remote(here == NULL ? pid : getpid(), text_or(here, path), arena))
		return daemon_files_guess(here);
	if (here != NULL)
		return stat(here, &info) == 0 ? here : NULL;
	if (stat(arena_printf(arena, "/proc/%" PRId64 "/root%s", pid, path), &info) == 0)
		return path;
	return NULL;
}

static const char *daemon_files_name_program(const struct process *process,
					     const struct names *words, struct arena *arena)
{
	const bool is_interpreter = profile_names_is_interpreter(process->name);
	for (size_t i = is_interpreter; i < words->count; i++) {
		const char *word = words->items[i];
		if (word[0] == '-')
			continue;
		const bool is_full_name = strlen(process->name) == NAME_LEN &&
					  text_has_prefix(basename(word), process->name);
		if ((is_interpreter || is_full_name) &&
		    daemon_files_locate(process->pid, word, arena) != NULL)
			return basename(word);
		if (is_interpreter)
			break;
	}
	return process->name;
}

static void daemon_files_add(struct vec *paths, const char *path)
{
	if (path != NULL && paths->count < PATHS_MAX &&
	    !text_is_among(paths->items, paths->count, path))
		VEC_PUSH(paths, const char *, path);
}

/* Databases also name their journals *.log, but do not open them for appending. */
bool daemon_files_is_log(int64_t pid, const struct process_file *file, struct arena *arena)
{
	if (!log_access_has_name(file->target))
		return false;
	const char *info =
		process_read_text(pid, arena_printf(arena, "fdinfo/%" PRId64, file->fd), arena);
	const char *flags = text_or(output_find_value(arena, info, "flags:"), "0");
	return file->fd <= 2 || (strtoul(flags, NULL, 8) & O_APPEND) != 0;
}

static void daemon_files_add_open_logs(int64_t pid, struct arena *arena, struct vec *logs)
{
	struct vec files = { 0 };
	process_list_own_files(pid, arena, &files);
	VEC_FOREACH (const struct process_file, file, &files) {
		if (daemon_files_is_log(pid, file, arena))
			daemon_files_add(logs, daemon_files_locate(pid, file->target, arena));
	}
	vec_done(&files);
}

static bool daemon_files_is_config(const struct names *words, size_t i)
{
	return daemon_files_has_suffix(CONFIG_SUFFIXES, words->items[i]) ||
	       text_is_choice(CONFIG_OPTIONS, words->items[i - 1]);
}

struct names daemon_files_name_configs(int64_t pid, struct arena *arena)
{
	const struct names words = daemon_files_read_argv(pid, arena);
	struct vec configs = { 0 };
	for (size_t i = 1; i < words.count; i++) {
		if (daemon_files_is_config(&words, i))
			daemon_files_add(&configs, words.items[i]);
	}
	return output_give_names(&configs, arena);
}

/* Root reads these files later, so a foreign process can name only its own. */
static const char *daemon_files_locate_argument(int64_t pid, const char *word, struct arena *arena)
{
	struct stat info;
	uid_t uid;
	gid_t gid;
	const char *path = daemon_files_locate(pid, word, arena);
	if (path == NULL || process_judge(pid, NULL, arena) != SITE_FOREIGN)
		return path;
	if (daemon_files_is_remote(getpid(), path, arena) || lstat(path, &info) == -1 ||
	    !S_ISREG(info.st_mode) || !process_read_user(pid, arena, &uid, &gid))
		return NULL;
	return info.st_uid == uid ? path : NULL;
}

void daemon_files_describe(int64_t pid, struct arena *arena, struct network_daemon *daemon)
{
	struct process process;
	if (!process_read(pid, arena, &process))
		return;
	const struct process master = daemon_files_find_master(process, arena);
	const struct names words = daemon_files_read_argv(master.pid, arena);
	struct vec configs = { 0 };
	struct vec logs = { 0 };
	for (size_t i = 1; i < words.count; i++) {
		const char *word = words.items[i];
		if (daemon_files_has_suffix(".log", word))
			daemon_files_add(&logs,
					 daemon_files_locate_argument(master.pid, word, arena));
		else if (daemon_files_is_config(&words, i))
			daemon_files_add(&configs,
					 daemon_files_locate_argument(master.pid, word, arena));
	}
	daemon_files_add_open_logs(master.pid, arena, &logs);
	vec_sort(&logs, sizeof(const char *), output_by_text);
	daemon->program = daemon_files_name_program(&master, &words, arena);
	/* These count by their names alone, even if no backend leads to them. */
	if (text_is_choice("haproxy|keepalived", daemon->program) &&
	    process_judge(master.pid, daemon->program, arena) < SITE_DEPLOYED)
		daemon->program = NULL;
	daemon->configs = output_give_names(&configs, arena);
	daemon->logs = output_give_names(&logs, arena);
}

/* Pid files. */

/* Appends the *.pid files down to `depth` subdirectories. glob() would enter remote mounts. */
static void daemon_files_search(const struct remote_mounts *mounts, const char *directory,
				int depth, struct arena *arena, struct vec *out)
{
	DIR *entries = remote_mounts_contain(mounts, directory, arena) ? NULL : opendir(directory);
	if (entries == NULL)
		return;
	for (const struct dirent *entry; (entry = readdir(entries)) != NULL;) {
		const bool descends = entry->d_type == DT_DIR && depth > 0;
		if (entry->d_name[0] == '.' ||
		    (!descends && !daemon_files_has_suffix(".pid", entry->d_name)))
			continue;
		const char *path = arena_printf(arena, "%s/%s", directory, entry->d_name);
		if (descends)
			daemon_files_search(mounts, path, depth - 1, arena, out);
		else if (!remote_mounts_contain(mounts, path, arena))
			VEC_PUSH(out, const char *, path);
	}
	closedir(entries);
}

/* Pacemaker writes each parameter on its own line: <nvpair id="..." name="pidfile" value="/a"/>. */
static void daemon_files_list_parameters(const struct remote_mounts *mounts, struct arena *arena,
					 struct vec *out)
{
	struct bytes cib = { 0 };
	output_read_tail(CIB_FILE, CIB_MAX, &cib);
	char *rest = cib.data;
	for (const char *line; (line = output_next_line(&rest)) != NULL;) {
		const char *value = strstr(line, " value=\"/");
		if (value == NULL)
			continue;
		value += strcspn(value, "/");
		const char *path = arena_strndup(arena, value, strcspn(value, "\""));
		const char *name = text_or(output_find_value(arena, line, " name=\""), "");
		if (strstr(name, "pid") != NULL && !remote_mounts_contain(mounts, path, arena))
			VEC_PUSH(out, const char *, path);
		else if (text_has_prefix(name, "rundir"))
			daemon_files_search(mounts, path, 0, arena, out);
	}
	bytes_done(&cib);
}

void daemon_files_list_pid_files(struct arena *arena, struct vec *out)
{
	const struct remote_mounts mounts = remote_mounts_read(getpid(), arena);
	daemon_files_search(&mounts, "/run", RUN_DEPTH, arena, out);
	daemon_files_list_parameters(&mounts, arena, out);
}

/* Whether `pid` is the process, its master, or a wrapper such as mysqld_safe. */
static bool daemon_files_leads(int64_t pid, struct process process, struct arena *arena)
{
	const char *name = process.name;
	while (process.pid != pid) {
		if (!process_ascend(&process, arena))
			return false;
		if (strcmp(process.name, name) != 0 && !profile_is_wrapper(process.name))
			return false;
	}
	return true;
}

/* Any user can put a link among the candidates, and root must not open its target. */
static bool daemon_files_read_pid(const char *path, int64_t *pid, struct stat *info)
{
	char text[16] = "";
	if (lstat(path, info) == -1 || !S_ISREG(info->st_mode))
		return false;
	const int fd = open(path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
	if (fd == -1)
		return false;
	const ssize_t len = read(fd, text, sizeof(text) - 1);
	close(fd);
	return len > 0 && num_i64_bytes(text, strcspn(text, " \n"), 2, INT32_MAX, pid);
}

static void daemon_files_match(const struct process *process, const struct vec *candidates,
			       struct arena *arena, struct vec *out)
{
	VEC_FOREACH (const char *const, path, candidates) {
		struct stat info;
		int64_t pid;
		if (!daemon_files_read_pid(*path, &pid, &info) ||
		    !daemon_files_leads(pid, *process, arena))
			continue;
		if (info.st_mtime < (daemons_started_ms((pid_t)pid) - STALE_MS) / 1000)
			continue;
		daemon_files_add(
			out, *path + (text_has_prefix(*path, "/var/run/") ? strlen("/var") : 0));
	}
}

void daemon_files_match_pid_files(int64_t pid, const struct vec *candidates, struct arena *arena,
				  struct network_daemon *daemon)
{
	struct process process;
	struct vec own = { 0 };
	struct vec matches = { 0 };
	if (!process_read(pid, arena, &process))
		return;
	const char *directory = process_read_link(pid, "cwd", arena);
	if (strlen(directory) > 1) {
		const struct remote_mounts mounts = remote_mounts_read(getpid(), arena);
		daemon->directory = directory;
		daemon_files_search(&mounts, directory, 0, arena, &own);
	}
	daemon_files_match(&process, candidates, arena, &matches);
	daemon_files_match(&process, &own, arena, &matches);
	vec_done(&own);
	vec_sort(&matches, sizeof(const char *), output_by_text);
	daemon->pid_files = output_give_names(&matches, arena);
}
