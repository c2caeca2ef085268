/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reruns a helper through sudo when it needs root and the sudoers rules allow it. */

#include "helpers/as_root.h"

#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/channel_wire.h"
#include "base/files/same_file.h"
#include "base/hidden_args.h"
#include "base/program.h"
#include "base/same.h"
#include "base/sudo_command.h"
#include "base/sudo_list.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/rights/rights.h"
#include "model/sudo_wire.h"

static bool needs_tty;

/* Returns "sudo -n [OPTION] PROGRAM ARGUMENT…". `option` and `arguments` can be NULL. */
static char *const *as_root_sudo_argv(const char *option, const char *program,
				      const char *const *arguments, struct arena *arena)
{
	size_t count = 0;
	while (arguments != NULL && arguments[count] != NULL)
		count++;
	char **words = arena_array(arena, count + 5, sizeof(*words));
	char **at = words;
	*at++ = arena_strdup(arena, "sudo");
	*at++ = arena_strdup(arena, "-n");
	if (option != NULL)
		*at++ = arena_strdup(arena, option);
	*at++ = arena_strdup(arena, program);
	for (size_t i = 0; i < count; i++)
		*at++ = arena_strdup(arena, arguments[i]);
	*at = NULL;
	return words;
}

/* Runs a command and returns its exit status, 1 if it cannot be started. Unless `errors` is -1,
 * that is its standard error, and it gets none of our streams. */
static int as_root_wait_for(char *const *words, int errors)
{
	/* Not child_fork(): the command keeps our streams or gets none, so it needs no link. */
	pid_t child = fork();
	if (child == 0) {
		int null = open("/dev/null", O_RDWR | O_CLOEXEC);
		for (int fd = STDIN_FILENO; errors != -1 && fd <= STDERR_FILENO; fd++)
			dup2(fd == STDERR_FILENO ? errors : null, fd);
		signal(SIGPIPE, SIG_DFL);
		execvp(words[0], words);
		_exit(EXIT_FAILURE);
	}
	int status;
	if (child == -1 || waitpid(child, &status, 0) != child)
		return EXIT_FAILURE;
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

/* Runs sudo quietly, and returns whether it succeeded. */
static bool as_root_try(char *const *words)
{
	char text[1024] = "";
	if (getenv(SUDO_ANY_VARIABLE) != NULL)
		return false;
	const int errors = memfd_create("stderr", MFD_CLOEXEC);
	if (errors == -1)
		return false;
	const int status = as_root_wait_for(words, errors);
	needs_tty =
		pread(errors, text, sizeof(text) - 1, 0) > 0 && strstr(text, SUDO_WIRE_TTY) != NULL;
	close(errors);
	return status == 0;
}

bool as_root_is_login(void)
{
	return geteuid() == 0 && getenv("SUDO_UID") == NULL && getenv("SUDO_USER") == NULL;
}

bool as_root_shows(const char *words)
{
	return strstr(text_or(getenv("SUDO_COMMAND"), ""), words) != NULL;
}

bool as_root_needs_tty(void)
{
	return needs_tty;
}

void as_root_exit_if_noexec(void)
{
	if (strstr(text_or(getenv("LD_PRELOAD"), ""), "sudo_noexec") == NULL)
		return;
	fputs(SUDO_WIRE_NOEXEC "\n", stderr);
	exit(EXIT_FAILURE);
}

/* Whether a sudo rule matches the command. This includes rules that need a password. */
static bool as_root_is_listed(const char *program, const char *const *arguments,
			      struct arena *arena)
{
	return as_root_try(as_root_sudo_argv("-l", program, arguments, arena));
}

/* The output of `sudo -l`, or NULL. Call it only after as_root_is_listed() has succeeded. */
static const char *as_root_list_rules(void)
{
	static const char *const argv[] = { "sudo", "-n", "-l", NULL };
	static struct bytes list; /* lives until we exit */
	if (list.len == 0 && !output_run(argv, &list))
		bytes_done(&list);
	return list.data;
}

/* sudo logs each refusal as a security event, so the rules must give some hope. */
static bool as_root_is_futile(const char *program)
{
	const char *rules = as_root_list_rules();
	return rules != NULL && sudo_list_judge(rules, program) == SUDO_GRANT_PASSWORD;
}

/* Whether sudo runs a program without a password. With AS_ROOT_PROBE, the program must do nothing and succeed. */
static bool as_root_probe(const char *program, struct arena *arena)
{
	static const char *const arguments[] = { AS_ROOT_PROBE, NULL };
	return !as_root_is_futile(program) &&
	       as_root_try(as_root_sudo_argv(NULL, program, arguments, arena));
}

/* Returns the path of one of holter's helpers, and any other name unchanged. */
static const char *as_root_locate(const char *self, const char *name, struct arena *arena)
{
	if (!text_has_prefix(name, "holter-"))
		return name;
	return arena_printf(arena, "%.*s%s", (int)(strrchr(self, '/') + 1 - self), self, name);
}

/* Whether a role's program returns less than the command itself does, in a way that holter would notice. */
static bool as_root_is_reduced(const char *const *words)
{
	if (strcmp(words[0], "cibadmin") == 0)
		return strcmp(words[1], "--query") == 0 && words[2] == NULL;
	return rights_is_reduced(words);
}

/* Whether a command should go through a role although another rule matches, probably one for ALL.
 * Without a password, that grants more than the role. With one, it grants nothing. */
static bool as_root_prefers(const char *role, const char *const *words, struct arena *arena)
{
	if (as_root_is_reduced(words) && as_root_probe("true", arena))
		return false;
	return as_root_probe(role, arena);
}

/* The arguments for a role's program, or NULL if the command should not go through it. */
static const char *const *as_root_try_role(const char *self, const char *role,
					   const char *const *words, struct arena *arena)
{
	if (access(role, X_OK) == -1)
		return NULL;
	const bool is_query = text_has_prefix(words[0], "holter-") && rights_may_split(words);
	const char *const *split = hidden_args_split(words, arena);
	/* A site's rule may restrict a role's arguments. */
	const bool may_split = is_query && as_root_is_listed(role, split, arena);
	const char *rules = may_split ? as_root_list_rules() : NULL;
	bool is_only_rule;
	/* A query is repeated while its daemon is down, so even `sudo -l` should not show that name.
	 * But a rule that denies a query matches only its plain words. */
	if (rules != NULL && !sudo_list_denies_any(rules))
		is_only_rule = sudo_list_judge(rules, role) == SUDO_GRANT_MAY_WAIVE &&
			       !sudo_list_grants_all(rules);
	else if (as_root_is_listed(role, words, arena))
		is_only_rule =
			!as_root_is_listed(as_root_locate(self, words[0], arena), words + 1, arena);
	else
		return NULL;
	if (!is_only_rule && !as_root_prefers(role, words, arena))
		return NULL;
	return may_split ? split : words;
}

void as_root_run(const char *const *words)
{
	const char *self = program_self();
	const enum rights needed = rights_for(words);
	struct arena *arena = arena_new();
	for (enum rights role = 0; self != NULL && role < RIGHTS_NONE; role++) {
		if (!rights_include(role, needed))
			continue;
		const char *path = as_root_locate(self, rights_program(role), arena);
		const char *const *arguments = as_root_try_role(self, path, words, arena);
		if (arguments == NULL)
			continue;
		char *const *sudo = as_root_sudo_argv(NULL, path, arguments, arena);
		signal(SIGPIPE, SIG_DFL);
		execvp(sudo[0], sudo);
		signal(SIGPIPE, SIG_IGN);
	}
	arena_free(arena);
}

void as_root_by_own_rule(const char *program, const char *const *arguments)
{
	struct arena *arena = arena_new();
	int status = EXIT_FAILURE;
	if (as_root_is_listed(program, arguments, arena) && !as_root_is_futile(program))
		status = as_root_wait_for(as_root_sudo_argv(NULL, program, arguments, arena), -1);
	arena_free(arena);
	/* sudo exits with 1 if the rule needs a password. */
	if (status != EXIT_FAILURE)
		_exit(status);
}

/* The same for this helper. sudo stays its parent and shows the command, so that is split as far as
 * the rules allow. Returns true if a worker was not started because they do not. */
static bool as_root_continue(const char *self, const char *const *words, struct arena *arena)
{
	const char *const *arguments = words + 1;
	const bool is_worker = same_text(arguments[0], CHANNEL_REPEAT);
	/* One line to HAProxy is brief, and may be an action, which sudo must log in plain words. */
	if (rights_find_socket(words) != NULL && !is_worker) {
		as_root_by_own_rule(self, arguments);
		return false;
	}
	if (strcmp(words[0], "holter-service-ask") == 0)
		as_root_by_own_rule(self, hidden_args_split(arguments, arena));
	if (!as_root_is_listed(self, arguments, arena))
		return false;

	/* Under noexec, the shell exits as if sudo had refused it. */
	struct bytes script = { 0 };
	bytes_append_string(&script, "env true 2>/dev/null || exit 1; exec");
	hidden_args_append_word(&script, self);
	for (size_t i = 0; arguments[i] != NULL; i++)
		hidden_args_append_word(&script, arguments[i]);
	as_root_by_own_rule("sh", (const char *const[]){ "-c", arena_take(arena, &script), NULL });
	if (!is_worker)
		as_root_by_own_rule(self, arguments);
	return is_worker;
}

void as_root(int argc, char **argv)
{
	static bool asked;
	const char *self = program_self();
	if (asked || geteuid() == 0 || self == NULL)
		return;
	asked = true;
	struct arena *arena = arena_new();
	const char **words = arena_array(arena, (size_t)argc + 1, sizeof(*words));
	for (int i = 1; i <= argc; i++)
		words[i] = argv[i];
	words[0] = strrchr(self, '/') + 1;
	/* A site's own rule may allow a socket that a role would refuse. */
	const char *socket = text_or(rights_find_socket(words), "");
	const bool prefers_role = socket[0] != '/' || rights_is_haproxy_directory(socket);
	if (prefers_role)
		as_root_run(words);
	const bool needs_single_queries = as_root_continue(self, words, arena);
	if (!prefers_role)
		as_root_run(words);
	arena_free(arena);
	if (needs_single_queries)
		exit(EXIT_FAILURE);
}

/* Whether the directory has this program under the name "sudo". */
static bool as_root_is_self(const char *dir, size_t len, const struct stat *self)
{
	struct bytes path = { 0 };
	struct stat found;
	bytes_printf(&path, "%.*s/sudo", (int)len, dir);
	bool same = stat(path.data, &found) == 0 && same_file(&found, self);
	bytes_done(&path);
	return same;
}

void as_root_leave_path(void)
{
	struct bytes rest = { 0 };
	struct stat self;
	const char *path = getenv("PATH");
	if (path == NULL || stat("/proc/self/exe", &self) == -1)
		return;
	for (size_t len; *path != '\0'; path += len + (path[len] == ':')) {
		len = strcspn(path, ":");
		if (!as_root_is_self(path, len, &self))
			bytes_join(&rest, ":", "%.*s", (int)len, path);
	}
	setenv("PATH", text_or(rest.data, "/usr/bin:/bin"), 1);
	bytes_done(&rest);
}
