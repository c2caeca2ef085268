/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/sudo_list.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "base/mem.h"

/* sudo follows links, so only the file name counts. ALL, an alias, a digest, a regular expression
 * and a directory could be any program. */
static bool sudo_list_may_match(const char *command, const char *program)
{
	const char *name = basename(command);
	return command[0] != '/' || name[0] == '\0' || fnmatch(name, basename(program), 0) == 0;
}

/* "NOPASSWD: SETENV: /bin/a -x, /bin/b, PASSWD: /bin/c": a tag applies until its opposite. */
static bool sudo_list_search_rule(char *rule, const char *program)
{
	bool is_waived = false;
	bool is_argument = false;
	for (char *word; (word = strsep(&rule, " ")) != NULL;) {
		if (word[0] == '\0')
			continue;
		char *last = word + strlen(word) - 1;
		if (strcmp(word, "NOPASSWD:") == 0)
			is_waived = true;
		if (strcmp(word, "PASSWD:") == 0)
			is_waived = false;
		if (*last == ':')
			continue;
		const bool ends_command = *last == ',';
		if (ends_command)
			*last = '\0';
		if (is_waived && !is_argument && sudo_list_may_match(word, program))
			return true;
		is_argument = !ends_command;
	}
	return false;
}

bool sudo_list_may_waive_password(const char *list, const char *program)
{
	char *copy = xstrdup(list);
	bool is_waived = strstr(list, "!authenticate") != NULL;
	for (char *rest = copy; rest != NULL && !is_waived;) {
		char *rule = strstr(strsep(&rest, "\n"), "NOPASSWD:");
		is_waived = rule != NULL && sudo_list_search_rule(rule, program);
	}
	free(copy);
	return is_waived;
}

bool sudo_list_grants_all(const char *list)
{
	return fnmatch("*[):] ALL[,\n]*", list, 0) == 0;
}

bool sudo_list_denies_any(const char *list)
{
	return fnmatch("* ![/^]*", list, 0) == 0;
}
