/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds MySQL credentials in option files, health check settings and resource parameters. */

#include "helpers/datastores/mysql_logins.h"

#include <string.h>

#include "base/attr.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/datastores/target.h"
#include "helpers/proc/process.h"

#define BLANKS " \t\r"

#define CLIENT_GROUPS "[client]|[client-server]|[mysql]|[mariadb-client]|[client-mariadb]"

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
static const struct {
	const char *user;
	const char *password;
} parameters[] = {
	{ "OCF_RESKEY_check_user", "OCF_RESKEY_check_passwd" },
	{ "OCF_RESKEY_replication_user", "OCF_RESKEY_replication_passwd" },
	{ "OCF_RESKEY_test_user", "OCF_RESKEY_test_passwd" },
};

static const struct mysql_login blank = { "", "", "", "", "", false };

/* The client and the agents default to root. */
static struct mysql_login mysql_logins_complete(struct mysql_login login)
{
	if (login.user[0] == '\0')
		login.user = login.password[0] == '\0' ? NULL : "root";
	return login;
}

/* The member that an option or a variable sets, or NULL. */
static const char **mysql_logins_find_member(struct mysql_login *login, const char *name)
{
	if (text_is_choice("user|MYSQL_USERNAME", name))
		return &login->user;
	if (text_is_choice("password|MYSQL_PASSWORD", name))
		return &login->password;
	if (text_is_choice("host|MYSQL_HOST", name))
		return &login->host;
	if (text_is_choice("port|MYSQL_PORT", name))
		return &login->port;
	return strcmp(name, "socket") == 0 ? &login->socket : NULL;
}

static char *mysql_logins_trim(char *text)
{
	text[slice_trim_right(slice_of(text), BLANKS).len] = '\0';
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

/* `value` is NULL for an option without one. */
static bool mysql_logins_enables_tls(const char *key, char *value)
{
	if (!text_is_choice("ssl|ssl-mode|ssl_mode|ssl-ca|ssl_ca", key))
		return false;
	return value == NULL ||
	       !text_is_choice("0|off|OFF|false|FALSE|disabled|DISABLED|preferred|PREFERRED",
			       mysql_logins_unquote_option(value));
}

struct mysql_login mysql_logins_parse_options(char *text)
{
	struct mysql_login login = blank;
	bool is_for_client = false;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *key = mysql_logins_trim(strsep(&line, "="));
		if (key[0] == '[')
			is_for_client = text_has_prefix_of(CLIENT_GROUPS, key);
		const char **member = mysql_logins_find_member(&login, key);
		if (is_for_client && line != NULL && member != NULL)
			*member = mysql_logins_unquote_option(line);
		if (is_for_client && mysql_logins_enables_tls(key, line))
			login.wants_tls = true;
	}
	return mysql_logins_complete(login);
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
	struct mysql_login login = blank;
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		const char *name = mysql_logins_trim(strsep(&line, "="));
		if (line == NULL)
			continue;
		if (text_has_prefix(name, "export "))
			name += strlen("export ");
		const char **member = mysql_logins_find_member(&login, name);
		if (member != NULL && text_has_prefix(name, "MYSQL_"))
			*member = mysql_logins_unquote_word(line);
	}
	if (login.user == NULL || login.password == NULL || login.host == NULL ||
	    login.port == NULL)
		return mysql_logins_complete(blank);
	return mysql_logins_complete(login);
}

/* As in the client, a socket applies only to localhost, and then the port does not. */
static bool mysql_logins_is_for(const struct mysql_login *login,
				const struct datastore_target *target, struct arena *arena)
{
	if (login->socket[0] != '\0' &&
	    (login->host[0] == '\0' || strcmp(login->host, "localhost") == 0))
		return target_has_socket(target, login->socket, arena);
	return target_is_at(target, login->host, login->port);
}

void mysql_logins_find(const struct datastore_target *target, struct arena *arena, struct vec *out)
{
	if (!target->may_log_in)
		return;
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		char *text = target_read_credentials(target, files[i].path, arena);
		const struct mysql_login login = files[i].parse(text);
		if (login.user != NULL && mysql_logins_is_for(&login, target, arena))
			VEC_PUSH(out, struct mysql_login, login);
	}
	/* An agent starts the server through su, so only an ancestor has its environment. */
	for (size_t i = 0; i < ARRAY_SIZE(parameters); i++) {
		const char *user = process_find_variable(target->pid, parameters[i].user, arena);
		const char *password =
			process_find_variable(target->pid, parameters[i].password, arena);
		struct mysql_login login = blank;
		login.user = text_or(user, "");
		login.password = text_or(password, "");
		login = mysql_logins_complete(login);
		if (login.user != NULL)
			VEC_PUSH(out, struct mysql_login, login);
	}
}
