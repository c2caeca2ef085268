/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs `haproxy -c` on the node's configuration in a sandbox, and extracts the first alert. */

#include "helpers/haproxy_check.h"

#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/root_only.h"
#include "base/secret.h"
#include "base/text.h"
#include "helpers/daemon_check.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "model/tri.h"
#include "parsers/sanitize/haproxy_effects.h"
#include "parsers/sanitize/known_good.h"

#define ALERT_SIZE     300
#define FIRST_ALIAS_FD 500

struct haproxy_check {
	const struct daemon_process *process;
	struct names files; /* to pass with -f */
	bool has_aliases;
	bool may_show_name;
	const char *output; /* about those files */
	struct arena *arena;
};

static bool haproxy_check_are_protected(const struct names *files, struct arena *arena)
{
	bool all = true;
	for (size_t i = 0; all && i < files->count; i++) {
		glob_t found;
		all = root_only_can_change(files->items[i], arena);
		if (glob(arena_printf(arena, "%s/*.cfg", files->items[i]), 0, NULL, &found) != 0)
			continue;
		for (size_t k = 0; all && k < found.gl_pathc; k++)
			all = root_only_can_change(found.gl_pathv[k], arena);
		globfree(&found);
	}
	return all;
}

static void haproxy_check_set_variable(char *variable)
{
	if (strchr(variable, '=') != NULL &&
	    !text_has_prefix_of("HAPROXY_|NOTIFY_SOCKET=|LD_|PATH=", variable))
		putenv(variable);
}

/* The name under which the check gets a file, because its own would match a search for HAProxy. */
static char *haproxy_check_alias(size_t file, struct arena *arena)
{
	return arena_printf(arena, "/proc/self/fd/%zu", FIRST_ALIAS_FD + file);
}

static char **haproxy_check_make_argv(const struct names *files, bool has_aliases,
				      struct arena *arena)
{
	char **argv = arena_array(arena, 2 * files->count + 3, sizeof(*argv));
	size_t count = 0;
	argv[count++] = arena_strdup(arena, HIDDEN_ARGS_CHECK_NAME);
	argv[count++] = arena_strdup(arena, "-c");
	for (size_t i = 0; i < files->count; i++) {
		const int fd = has_aliases ? open(files->items[i], O_PATH | O_CLOEXEC) : -1;
		argv[count++] = arena_strdup(arena, "-f");
		if (fd != -1 && dup2(fd, FIRST_ALIAS_FD + (int)i) != -1)
			argv[count++] = haproxy_check_alias(i, arena);
		else
			argv[count++] = arena_strdup(arena, files->items[i]);
		if (fd != -1)
			close(fd);
	}
	return argv;
}

static const char *haproxy_check_restore_names(const char *text, const struct names *files,
					       struct arena *arena)
{
	for (size_t i = 0; i < files->count; i++) {
		const char *alias = haproxy_check_alias(i, arena);
		struct bytes restored = { 0 };
		for (const char *at; (at = strstr(text, alias)) != NULL; text = at + strlen(alias))
			bytes_printf(&restored, "%.*s%s", (int)(at - text), text, files->items[i]);
		bytes_append_string(&restored, text);
		text = arena_take(arena, &restored);
	}
	return text;
}

/* In the child. The configuration may use the variables and relative paths of its process. */
static void haproxy_check_exec(const struct haproxy_check *check, const char *known_good)
{
	static const char *const stand_in[] = { DAEMON_CHECK_FILE };
	const struct daemon_process *process = check->process;
	struct arena *arena = check->arena;
	struct names files = check->files;
	if (!check->has_aliases && !check->may_show_name)
		_exit(127);
	for (size_t i = 0; i < process->environment.count; i++)
		haproxy_check_set_variable(arena_strdup(arena, process->environment.items[i]));
	if (process->pid != 0) {
		const char *proc = arena_printf(arena, "/proc/%d", (int)process->pid);
		char *rest = output_read_text(arena, arena_printf(arena, "%s/environ", proc));
		for (char *variable; (variable = strsep(&rest, OUTPUT_WORD_END)) != NULL;)
			haproxy_check_set_variable(variable);
		if (chdir(arena_printf(arena, "%s/cwd", proc)) == -1)
			_exit(127);
	}
	if (geteuid() == 0 && !haproxy_check_are_protected(&process->files, arena))
		_exit(127);
	if (known_good != NULL) {
		daemon_check_make_file(known_good);
		files = (struct names){ stand_in, 1 };
	}
	daemon_check_exec("haproxy", haproxy_check_make_argv(&files, check->has_aliases, arena),
			  check->may_show_name, arena);
}

static int8_t haproxy_check_try(void *user, const char *known_good)
{
	struct haproxy_check *check = user;
	const char *output;
	int fd;
	const pid_t child = daemon_check_fork(&fd);
	if (child == -1)
		return TRI_UNKNOWN;
	if (child == 0)
		haproxy_check_exec(check, known_good);
	const int status = daemon_check_wait(child, fd, check->arena, &output);
	if (known_good == NULL)
		check->output = haproxy_check_restore_names(output, &check->files, check->arena);
	return status == 0 || status == 1 ? tri_of(status == 0) : TRI_UNKNOWN;
}

/* "[ALERT]    (77) : config : [/etc/haproxy/haproxy.cfg:14] : 'server shop/web2' : unknown keyword 'chekc'." */
const char *haproxy_check_find_alert(const char *output, struct arena *arena)
{
	const char *alert = strstr(output, "[ALERT]");
	const char *colon = alert == NULL ? NULL : strstr(alert, " : ");
	if (colon == NULL)
		return NULL;
	alert = colon + strlen(" : ");
	if (text_has_prefix(alert, "config : "))
		alert += strlen("config : ");

	struct bytes masked = { 0 };
	char line[ALERT_SIZE];
	secret_mask(&masked, alert, strcspn(alert, "\n"), NULL);
	text_one_line(text_or(masked.data, ""), masked.len, line, sizeof(line));
	bytes_done(&masked);
	return arena_strdup(arena, line);
}

/* The whole configuration, or NULL if it is not safe to check. */
static const char *haproxy_check_read(const struct daemon_process *process, struct arena *arena)
{
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	daemons_read_haproxy(process, arena, &files);
	const char *config = arena_take(arena, &text);
	if (config[0] == '\0' || !daemons_text_is_whole(&files) ||
	    haproxy_effects_are_possible(config))
		return NULL;
	return config;
}

/* A directory from which HAProxy loads just what it does from this path, or NULL. */
static const char *haproxy_check_find_directory(const char *path, struct arena *arena)
{
	struct stat info;
	struct vec matches = { 0 };
	if (path[0] != '/' || stat(path, &info) == -1)
		return NULL;
	if (S_ISDIR(info.st_mode))
		return path;
	const char *directory = arena_strndup(arena, path, (size_t)(strrchr(path, '/') - path));
	output_glob(arena_printf(arena, "%s/*.cfg", directory), arena, &matches);
	const struct names found = output_give_names(&matches, arena);
	if (stat(directory, &info) == -1 || (info.st_mode & (S_IWGRP | S_IWOTH)) != 0)
		return NULL;
	if (found.count != 1 || strcmp(found.items[0], path) != 0)
		return NULL;
	return directory;
}

/* False if aliases would change the configuration's meaning. With default-path, a file must keep
 * its directory, so that takes its place in `files`. */
static bool haproxy_check_allow_aliases(const char *config, struct names *files,
					struct arena *arena)
{
	if (strstr(config, ".FILE") != NULL)
		return false;
	if (strstr(config, "default-path") == NULL)
		return true;
	const char **directories = arena_array(arena, files->count, sizeof(*directories));
	for (size_t i = 0; i < files->count; i++) {
		directories[i] = haproxy_check_find_directory(files->items[i], arena);
		if (directories[i] == NULL)
			return false;
	}
	files->items = directories;
	return true;
}

bool haproxy_check_run(const struct daemon_process *process, bool is_running, struct arena *arena,
		       const char **alert)
{
	*alert = NULL;
	const char *config = haproxy_check_read(process, arena);
	if (config == NULL)
		return false;
	struct haproxy_check check = { .process = process,
				       .files = process->files,
				       .may_show_name = is_running,
				       .arena = arena };
	check.has_aliases = haproxy_check_allow_aliases(config, &check.files, arena);
	const int8_t is_valid = known_good_judge(CONF_HAPROXY, haproxy_check_try, &check);
	if (is_valid != TRI_FALSE)
		return is_valid == TRI_TRUE;
	/* Another file may define what this one refers to, but cannot excuse a syntax error. */
	if (process->knows_files ||
	    strstr(check.output, "Error(s) found in configuration file") != NULL)
		*alert = haproxy_check_find_alert(check.output, arena);
	return *alert != NULL;
}
