/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes and rewrites the sudo calls in holter's commands and scripts. */

#include "base/sudo_command.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/hidden_args.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"

/* A rule such as "ALL, !/usr/sbin/reboot" must hold. $run is "env" or "setsid env". */
/* clang-format off */
#define SUDO_FUNCTION \
	"sudo() { [ \"$1\" = -n ] && shift; " \
		"command sudo -n -l -U \"$SUDO_USER\" \"$@\" >/dev/null </dev/null || " \
			"{ echo \"sudo: $1 is not allowed for $SUDO_USER\" >&2; return 1; }; " \
		"case $1 in -*) set -- sudo \"$@\";; esac; " \
		"$run \"$@\"; return; }; "
/* clang-format on */

bool sudo_command_needs_password(const char *errors)
{
	return strstr(errors, SUDO_NEEDS_PASSWORD) != NULL ||
	       strstr(errors, "interactive authentication is required") != NULL; /* sudo-rs */
}

/* The end of a simple command. NULL if the shell would expand or redirect anything in it, which is
 * the login's business, not root's. */
static const char *sudo_command_skip_command(const char *line)
{
	char quote = '\0';
	for (; *line != '\0'; line++) {
		if (*line == quote)
			quote = '\0';
		else if (quote != '\'' && strchr("$`\\", *line) != NULL)
			return NULL;
		else if (quote != '\0')
			continue;
		else if (*line == '\'' || *line == '"')
			quote = *line;
		else if (strchr(";&|\n", *line) != NULL)
			return line;
		else if (strchr("<>()~*?[#", *line) != NULL)
			break;
	}
	return *line == '\0' ? line : NULL;
}

static bool sudo_command_is_all_sudo(const char *line)
{
	for (line += strspn(line, " "); text_has_prefix(line, "sudo ");) {
		line = sudo_command_skip_command(line);
		if (line == NULL)
			return false;
		line += strspn(line, ";&|\n ");
		if (*line == '\0')
			return true;
	}
	return false;
}

const char *const *sudo_command_as_root(const char *const *argv, bool outlives, struct arena *arena)
{
	const bool is_line =
		hidden_args_is_script(argv) && argv[3] == NULL && sudo_command_is_all_sudo(argv[2]);
	if (!is_line && !same_text(argv[0], "sudo"))
		return NULL;
	const char *script = arena_printf(arena, "%s; " SUDO_FUNCTION "%s",
					  outlives ? "trap '' PIPE; run='setsid env'" : "run=env",
					  is_line ? argv[2] : "\"$@\"");
	const char *const words[] = { "sh", "-c", script, "holter" };
	return program_join_arguments(words, ARRAY_SIZE(words), is_line ? argv + 3 : argv, arena);
}
