/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds and parses a running server's redis.conf, for its password and TLS files. */

#include "helpers/datastores/redis_conf.h"

#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"

/* Redis overwrites its arguments with a title, so its file has to be searched for. */
#define USUAL_FILES "/etc/{redis*,valkey*,redis*/*,valkey*/*,keydb/*}.conf"

#define DEFAULT_PORT 6379
#define FILES_MAX    32 /* in one configuration; this also ends a loop of includes */
#define BLANKS       " \t\r"

struct redis_conf {
	const struct datastore_target *target;
	struct arena *arena;
	int file_count;
	int64_t port;
	int64_t tls_port;
	struct redis_identity as_server;
	struct redis_identity as_client;
	const char *directory;
	const char *password;
};

/* `*at` follows a backslash in double quotes. */
static char redis_conf_unescape(char **at)
{
	static const char letters[] = "abnrt";
	const char *s = (*at)++;
	if (s[0] == 'x' && num_hex(s[1]) >= 0 && num_hex(s[2]) >= 0) {
		*at += 2;
		return (char)(num_hex(s[1]) * 16 + num_hex(s[2]));
	}
	const char *letter = strchr(letters, s[0]);
	if (letter == NULL)
		return s[0];
	return "\a\b\n\r\t"[letter - letters];
}

const char *redis_conf_next_word(char **line)
{
	char *word = *line + strspn(*line, BLANKS);
	char *in = word;
	char *out = word;
	char quote = '\0';
	if (*word == '\0')
		return NULL;
	while (*in != '\0') {
		const char c = *in++;
		if (c == quote || (quote == '\0' && strchr(BLANKS, c) != NULL))
			break;
		if (quote == '\0' && (c == '"' || c == '\''))
			quote = c;
		else if (c == '\\' && quote == '"' && *in != '\0')
			*out++ = redis_conf_unescape(&in);
		else if (c == '\\' && quote == '\'' && *in == '\'')
			*out++ = *in++;
		else
			*out++ = c;
	}
	*out = '\0';
	*line = in;
	return word;
}

static struct names redis_conf_glob(const struct datastore_target *target, const char *pattern,
				    struct arena *arena)
{
	struct vec paths = { 0 };
	output_glob(
		arena_printf(arena, "%s%s", target->root, target_absolute(target, pattern, arena)),
		arena, &paths);
	VEC_FOREACH (const char *, path, &paths)
		*path += strlen(target->root);
	return output_give_names(&paths, arena);
}

static void redis_conf_read(struct redis_conf *conf, const char *path)
{
	if (++conf->file_count > FILES_MAX)
		return;
	char *rest = target_read_file(conf->target, path, conf->arena);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *key = redis_conf_next_word(&line);
		const char *value = redis_conf_next_word(&line);
		if (key == NULL || value == NULL)
			continue;
		if (strcasecmp(key, "port") == 0) {
			num_i64(value, 0, UINT16_MAX, &conf->port);
		} else if (strcasecmp(key, "tls-port") == 0) {
			num_i64(value, 0, UINT16_MAX, &conf->tls_port);
		} else if (strcasecmp(key, "tls-cert-file") == 0) {
			conf->as_server.certificate = value;
		} else if (strcasecmp(key, "tls-key-file") == 0) {
			conf->as_server.key = value;
		} else if (strcasecmp(key, "tls-client-cert-file") == 0) {
			conf->as_client.certificate = value;
		} else if (strcasecmp(key, "tls-client-key-file") == 0) {
			conf->as_client.key = value;
		} else if (strcasecmp(key, "dir") == 0) {
			conf->directory = value;
		} else if (strcasecmp(key, "requirepass") == 0) {
			conf->password = text_if_empty(value, NULL);
		} else if (strcasecmp(key, "include") == 0) {
			const struct names files =
				redis_conf_glob(conf->target, value, conf->arena);
			for (size_t i = 0; i < files.count; i++)
				redis_conf_read(conf, files.items[i]);
		}
	}
}

/* A file must have the server's port. Among several, one with its directory wins. */
static struct redis_conf redis_conf_find(const struct datastore_target *target,
					 bool (*is_wanted)(const struct redis_conf *),
					 struct arena *arena)
{
	const struct names lists[] = { target->configs, redis_conf_glob(target, "*.conf", arena),
				       redis_conf_glob(target, USUAL_FILES, arena) };
	const int64_t port = target->sockets[0].at.port;
	struct redis_conf first = { 0 };
	for (size_t list = 0; list < ARRAY_SIZE(lists); list++) {
		for (size_t i = 0; i < lists[list].count; i++) {
			struct redis_conf conf = { .target = target,
						   .arena = arena,
						   .port = DEFAULT_PORT };
			redis_conf_read(&conf, lists[list].items[i]);
			if (!is_wanted(&conf) ||
			    (list > 0 && conf.port != port && conf.tls_port != port))
				continue;
			if (list == 0 || same_text(conf.directory, target->directory))
				return conf;
			if (first.target == NULL)
				first = conf;
		}
	}
	return first;
}

static bool redis_conf_has_password(const struct redis_conf *conf)
{
	return conf->password != NULL;
}

const char *redis_conf_find_password(const struct datastore_target *target, struct arena *arena)
{
	return redis_conf_find(target, redis_conf_has_password, arena).password;
}

static bool redis_conf_has_key(const struct redis_conf *conf)
{
	return conf->as_server.key != NULL;
}

struct redis_identity redis_conf_find_identity(const struct datastore_target *target,
					       struct arena *arena)
{
	const struct redis_conf conf = redis_conf_find(target, redis_conf_has_key, arena);
	return conf.as_client.key != NULL ? conf.as_client : conf.as_server;
}
