/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a probe, and refuses one that could change something or reveal a password. */

#include "config/probe_settings.h"

#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/shell.h"
#include "base/text.h"
#include "base/user.h"
#include "config/dependencies.h"
#include "config/option.h"

#define BLANKS " \t"

/* libcurl decodes "%" in a command, and the others could end the address. */
#define NOT_IN_RECIPIENT "%<>"

static bool probe_settings_check_path(enum scheme_protocol protocol, const char *path,
				      struct error *err)
{
	/* For SMTP, it is the name in EHLO. A query would widen an LDAP search. */
	if (protocol == SCHEME_SMTP || protocol == SCHEME_LDAP)
		return strpbrk(path, "?#") == NULL ||
		       error_set(err, "this probe's URL cannot have a query");
	/* A path would select a mailbox, fetch a message or download a file. */
	return protocol <= SCHEME_HTTP || path[strspn(path, "/")] == '\0' ||
	       error_set(err, "this probe's URL cannot have a path");
}

static bool probe_settings_check_url(const struct probe_settings *probe, struct error *err)
{
	int64_t number;
	const char *host = probe->url + strlen(probe->scheme->prefix);
	if (probe->scheme->protocol == SCHEME_POSTGRESQL) {
		const size_t user = strcspn(host, "@:/");
		if (user == 0 || host[user] != '@' || strpbrk(host, "?#") != NULL)
			return error_set(err, "expected postgresql://USER@HOST[:PORT][/DATABASE], "
					      "without a password");
		host += user + 1;
	}
	const size_t len = strcspn(host, "/?#");
	if (memchr(host, '@', len) != NULL)
		return error_set(err, "remove the user and password from the URL, and add "
				      "login-file=FILE");
	if (len == 0 || host[0] == ':')
		return error_set(err, "the URL has no host");

	const char *colon = memrchr(host, ':', len);
	const bool has_port = colon != NULL && host[len - 1] != ']';
	if (has_port &&
	    !num_i64_bytes(colon + 1, (size_t)(host + len - colon - 1), 1, UINT16_MAX, &number))
		return error_set(err, "the port must be a number from 1 to 65535");
	if (probe->scheme->protocol == SCHEME_TCP && (!has_port || host[len] != '\0'))
		return error_set(err, "expected tcp://HOST:PORT");
	return probe_settings_check_path(probe->scheme->protocol, host + len, err);
}

static bool probe_settings_read_options(const char *const *words, struct arena *arena,
					struct probe_settings *out, struct error *err)
{
	const enum scheme_protocol protocol = out->scheme->protocol;
	const char *tls = NULL;
	for (; *words != NULL; words++) {
		const char *value = strchrnul(*words, '=') + 1;
		if (protocol >= SCHEME_HTTP && text_has_prefix(*words, "login-file="))
			out->login_file = user_path(value, arena);
		else if (protocol >= SCHEME_HTTP && text_has_prefix(*words, "tls="))
			tls = value;
		else if (protocol == SCHEME_SMTP && text_has_prefix(*words, "to=") &&
			 strpbrk(value, NOT_IN_RECIPIENT) == NULL && text_is_clean(value))
			out->recipient = value;
		else
			return error_set(err, "after a URL, expected login-file=FILE, tls=SWITCH "
					      "or, for SMTP, to=ADDRESS");
	}
	/* libcurl would log in as anonymous, and only a login from a file pauses after a rejection. */
	if (protocol == SCHEME_FTP && out->login_file == NULL)
		return error_set(err, "an FTP probe needs login-file=FILE");
	out->needs_tls = out->login_file != NULL;
	if (tls != NULL && !option_bool(tls, &out->needs_tls))
		return error_set(err, "expected tls=yes or tls=no");
	/* Before 8.6, libcurl sends an LDAP password unencrypted even if it is told to use StartTLS. */
	if ((protocol == SCHEME_HTTP || protocol == SCHEME_LDAP) && out->needs_tls &&
	    !out->scheme->is_tls)
		return error_set(
			err, "use https or ldaps, or add tls=no to send the password unencrypted");
	return true;
}

static bool probe_settings_read_command(const char *line, struct arena *arena,
					struct probe_settings *out, struct error *err)
{
	out->argv = shell_split(line, arena, NULL);
	if (out->service == NULL || out->argv == NULL || out->argv[0][0] != '/')
		return error_set(err, "expected BACKEND=exec:/PATH [ARGUMENT]...");
	out->url = arena_printf(arena, "%s%s", out->scheme->prefix, strrchr(out->argv[0], '/') + 1);
	return true;
}

bool probe_settings_read(const char *text, struct arena *arena, struct probe_settings *out,
			 struct error *err)
{
	static const char *const none[] = { NULL };
	const char *rest = text;
	const char *name = dependencies_take_name(&rest, arena);
	const bool is_named = name != NULL && *rest == '=';
	const char *url = is_named ? rest + 1 + strspn(rest + 1, BLANKS) : text;
	*out = (struct probe_settings){ .text = text,
					.service = is_named ? name : NULL,
					.scheme = scheme_of_url(url) };
	if (out->scheme == NULL)
		return error_set(err, "expected [BACKEND=]URL with http, smtp, imap, pop3, ldap or "
				      "ftp (or their forms with s), tcp://HOST:PORT, "
				      "postgresql://USER@HOST or BACKEND=exec:COMMAND");
	if (out->scheme->protocol == SCHEME_COMMAND)
		return probe_settings_read_command(url + strlen(out->scheme->prefix), arena, out,
						   err);
	const size_t len = strcspn(url, BLANKS);
	out->url = arena_strndup(arena, url, len);
	const char *const *options = url[len] == '\0' ? none : shell_split(url + len, arena, NULL);
	if (options == NULL)
		return error_set(err, "the URL is followed by a space or an unbalanced quote");
	return probe_settings_check_url(out, err) &&
	       probe_settings_read_options(options, arena, out, err);
}

struct probe_login probe_settings_split_login(const char *url, struct arena *arena)
{
	const struct scheme *scheme = scheme_of_url(url);
	const char *user = url + strlen(scheme->prefix);
	const char *host = user + strcspn(user, "@") + 1;
	const char *end = host + strcspn(host, "/");
	const bool has_port = end[-1] != ']' && memchr(host, ':', (size_t)(end - host)) != NULL;
	const char *port = arena_printf(arena, ":%d", scheme->port);
	return (struct probe_login){
		.user = arena_strndup(arena, user, (size_t)(host - 1 - user)),
		.address = arena_printf(arena, "%.*s%s", (int)(end - host), host,
					has_port ? "" : port),
		.database = end[0] == '\0' || end[1] == '\0' ? "postgres" : end + 1,
	};
}
