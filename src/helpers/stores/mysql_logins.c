/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/mysql_logins.h"

#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/proc/process.h"
#include "helpers/stores/target.h"

#define BLANKS " \t\r"

#define CLIENT_GROUPS "[client]|[mysql]|[mariadb-client]|[client-mariadb]"

static const struct {
	const char *path;
	struct mysql_login (*parse)(char *text);
} files[] = {
	{ "/root/.my.cnf", mysql_logins_parse_options },
	{ "/etc/sysconfig/clustercheck", mysql_logins_parse_variables },
	{ "/etc/default/clustercheck", mysql_logins_parse_variables },
	/* Kolla mounts the first directory at the second in its container. */
	{ "/etc/kolla/mariadb/healthcheck.cnf", mysql_logins_parse_options },
	{ "/var/lib/kolla/config_files/healthcheck.cnf", mysql_logins_parse_options },
};

/* The parameters of the agents galera and mysql. */
static const struct mysql_login parameters[] = {
	{ "OCF_RESKEY_check_user", "OCF_RESKEY_check_passwd" },
	{ "OCF_RESKEY_replication_user", "OCF_RESKEY_replication_passwd" },
	{ "OCF_RESKEY_test_user", "OCF_RESKEY_test_passwd" },
};

/* The client and the agents default to root. */
static struct mysql_login mysql_logins_complete(const char *user, const char *password)
{
	if (user[0] != '\0')
		return (struct mysql_login){ user, password };
	return (struct mysql_login){ password[0] == '\0' ? NULL : "root", password };
}

static char *mysql_logins_trim(char *text)
{
	for (size_t len = strlen(text); len > 0 && strchr(BLANKS, text[len - 1]) != NULL; len--)
		text[len - 1] = '\0';
	return text + strspn(text, BLANKS);
}

static const char *mysql_logins_unquote_option(char *value)
{
	static const char escapes[] = "btnrs\\'\"";
	static const char meanings[] = "\b\t\n\r \\'\"";
	char quote = '\0';
	value = mysql_logins_trim(value);
	if (value[0] == '"' || value[0] == '\'')
		quote = *value++;
	else
		value = mysql_logins_trim(strsep(&value, "#"));
	char *out = value;
	for (const char *at = value; *at != '\0' && *at != quote; at++) {
		const char *escape = at[1] == '\0' ? NULL : strchr(escapes, at[1]);
		if (*at == '\\' && escape != NULL) {
			*out++ = meanings[escape - escapes];
			at++;
		} else {
			*out++ = *at;
		}
	}
	*out = '\0';
	return value;
}

struct mysql_login mysql_logins_parse_options(char *text)
{
	const char *user = "";
	const char *password = "";
	bool is_for_client = false;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *key = mysql_logins_trim(strsep(&line, "="));
		if (key[0] == '[')
			is_for_client = text_has_prefix_of(CLIENT_GROUPS, key);
		if (!is_for_client || line == NULL)
			continue;
		if (strcmp(key, "user") == 0)
			user = mysql_logins_unquote_option(line);
		else if (strcmp(key, "password") == 0)
			password = mysql_logins_unquote_option(line);
	}
	return mysql_logins_complete(user, password);
}

/* NULL if only a shell could tell its value. */
static const char *mysql_logins_unquote_word(char *word)
{
	char quote = '\0';
	char *out = word;
	for (const char *at = word; *at != '\0'; at++) {
		if (quote == '\0' && strchr(BLANKS ";", *at) != NULL)
			break;
		if (quote != '\'' && (*at == '$' || *at == '`'))
			return NULL;
		const bool can_escape =
			quote == '\0' || (quote == '"' && strchr("$`\"\\", at[1]) != NULL);
		if (*at == quote)
			quote = '\0';
		else if (quote == '\0' && (*at == '"' || *at == '\''))
			quote = *at;
		else if (*at == '\\' && at[1] != '\0' && can_escape)
			*out++ = *++at;
		else
			*out++ = *at;
	}
	*out = '\0';
	return quote == '\0' ? word : NULL;
}

struct mysql_login mysql_logins_parse_variables(char *text)
{
	const char *user = "";
	const char *password = "";
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *name = mysql_logins_trim(strsep(&line, "="));
		if (line == NULL)
			continue;
		if (text_has_prefix(name, "export "))
			name += strlen("export ");
		if (strcmp(name, "MYSQL_USERNAME") == 0)
			user = mysql_logins_unquote_word(line);
		else if (strcmp(name, "MYSQL_PASSWORD") == 0)
			password = mysql_logins_unquote_word(line);
	}
	if (user == NULL || password == NULL)
		return mysql_logins_complete("", "");
	return mysql_logins_complete(user, password);
}

static void mysql_logins_add(struct vec *logins, struct mysql_login login)
{
	if (login.user != NULL)
		VEC_PUSH(logins, struct mysql_login, login);
}

void mysql_logins_find(const struct store_target *target, struct arena *arena, struct vec *out)
{
	if (!target->may_log_in)
		return;
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		char *text = target_read_credentials(target, files[i].path, arena);
		if (text != NULL)
			mysql_logins_add(out, files[i].parse(text));
	}
	/* An agent starts the server through su, so only an ancestor has its environment. */
	for (size_t i = 0; i < ARRAY_SIZE(parameters); i++) {
		const char *user = process_find_variable(target->pid, parameters[i].user, arena);
		const char *password =
			process_find_variable(target->pid, parameters[i].password, arena);
		mysql_logins_add(out,
				 mysql_logins_complete(text_or(user, ""), text_or(password, "")));
	}
}
