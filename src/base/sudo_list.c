/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses `sudo -l` to tell whether a command is allowed, and whether it needs a password. */

#include "base/sudo_list.h"

#include <ctype.h>
#include <fnmatch.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"

/* A rule is "    (USER, ... : GROUP) [OPTION=VALUE]... [TAG:]... [DIGEST] [!]COMMAND, ...". sudo
 * continues a long one on lines that are indented further. */
#define RULE_START   "\n    ("
#define CONTINUATION "\n        "

#define KEYWORD_LETTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZ_"

enum sudo_match { MATCH_NO = 0, MATCH_MAYBE, MATCH_YES };

struct sudo_search {
	const char *program; /* without a directory */
	bool is_exempt; /* the user may need no password even without a tag */
	enum sudo_grant grant; /* so far */
};

/* Cuts off the next item of a list with commas; NULL at its end. */
static char *sudo_list_next_item(char **rest)
{
	char *item = *rest;
	if (item == NULL)
		return NULL;
	char *end = item;
	while (*end != '\0' && !text_has_prefix(end, ", "))
		end += end[0] == '\\' && end[1] != '\0' ? 2 : 1;
	*rest = *end == '\0' ? NULL : end + 1;
	*end = '\0';
	return item + strspn(item, " ");
}

/* A group could contain root, and so could an alias, which sudo-rs does not expand. */
static enum sudo_match sudo_list_match_root(char *users)
{
	enum sudo_match match = MATCH_NO;
	char *groups = strstr(users, " : ");
	if (groups != NULL)
		*groups = '\0';
	for (const char *user; (user = sudo_list_next_item(&users)) != NULL;) {
		const bool is_negated = user[0] == '!';
		if (text_is_choice("ALL|root|#0", user + is_negated))
			match = is_negated ? MATCH_NO : MATCH_YES;
		else if (match == MATCH_NO &&
			 (user[0] == '%' || user[0] == '+' || isupper((unsigned char)user[0])))
			match = MATCH_MAYBE;
	}
	return match;
}

/* sudo follows links, so only the file name counts. A regular expression and a directory could be
 * any program. */
static enum sudo_match sudo_list_match_command(char *command, const char *program)
{
	const char *path = strsep(&command, " ");
	const char *name = basename(path);
	if (strcmp(path, "ALL") == 0 || (strcmp(name, program) == 0 && command == NULL))
		return MATCH_YES;
	if (path[0] == '^' || (path[0] == '/' && (name[0] == '\0' || !fnmatch(name, program, 0))))
		return MATCH_MAYBE;
	return MATCH_NO;
}

/* Returns what follows the options, tags and digest. A tag applies until its opposite. */
static char *sudo_list_read_tags(char *item, bool *is_waived)
{
	for (;;) {
		const size_t len = strspn(item, KEYWORD_LETTERS);
		const bool is_keyword = len > 0 && (item[len] == '=' || item[len] == ':');
		if (!is_keyword && !text_has_prefix_of("sha224:|sha256:|sha384:|sha512:", item))
			return item;
		if (text_has_prefix_of("NOPASSWD:|PASSWD:", item))
			*is_waived = item[0] == 'N';
		item += strcspn(item, " ");
		item += strspn(item, " ");
	}
}

/* The last command that matches counts. */
static void sudo_list_search_rule(struct sudo_search *search, char *rule)
{
	const enum sudo_match as_root = sudo_list_match_root(strsep(&rule, ")"));
	bool is_waived = search->is_exempt;
	for (char *item; as_root != MATCH_NO && (item = sudo_list_next_item(&rule)) != NULL;) {
		char *command = sudo_list_read_tags(item, &is_waived);
		const bool is_negated = command[0] == '!';
		const enum sudo_match match =
			sudo_list_match_command(command + is_negated, search->program);
		if (match != MATCH_NO && is_waived && !is_negated)
			search->grant = SUDO_GRANT_MAY_WAIVE;
		else if (match == MATCH_YES && as_root == MATCH_YES)
			search->grant = is_negated ? SUDO_GRANT_NONE : SUDO_GRANT_PASSWORD;
	}
}

static char *sudo_list_unwrap(const char *list, struct arena *arena)
{
	char *text = arena_strdup(arena, list);
	char *to = text;
	for (; *list != '\0'; list++) {
		if (text_has_prefix(list, CONTINUATION))
			list += strlen(CONTINUATION) - 1;
		*to++ = *list;
	}
	*to = '\0';
	return text;
}

/* Without a NOPASSWD rule or listpw, the listing has worked because sudo is not asking this user. */
static bool sudo_list_is_exempt(const char *list)
{
	return strstr(list, "!authenticate") != NULL || strstr(list, "exempt_group=") != NULL ||
	       (strstr(list, "NOPASSWD:") == NULL && strstr(list, "listpw") == NULL);
}

enum sudo_grant sudo_list_judge(const char *list, const char *program)
{
	struct arena *arena = arena_new();
	struct sudo_search search = { .program = basename(program),
				      .is_exempt = sudo_list_is_exempt(list) };
	const char *rule = sudo_list_unwrap(list, arena);
	while ((rule = strstr(rule, RULE_START)) != NULL) {
		rule += strlen(RULE_START);
		sudo_list_search_rule(&search, arena_strndup(arena, rule, strcspn(rule, "\n")));
	}
	arena_free(arena);
	return search.grant;
}

/* No rule for a single program matches this name. */
bool sudo_list_grants_all(const char *list)
{
	return sudo_list_judge(list, "holter-none") != SUDO_GRANT_NONE;
}

bool sudo_list_denies_any(const char *list)
{
	return fnmatch("* ![/^]*", list, 0) == 0;
}
