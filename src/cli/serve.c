/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter serve`: checks its options, and starts the HTTP service. */

#include "cli/list.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/log.h"
#include "base/shell.h"
#include "cli/serve/access.h"
#include "cli/serve/certificate.h"
#include "cli/serve/server.h"
#include "cli/serve/service.h"
#include "collectors/source.h"
#include "config/secret.h"
#include "config/settings.h"

/* Enough for a certificate with those of its authorities. */
#define PEM_MAX 1048576

/* Reads the file of an option. False with `err`, which names the option. */
static bool serve_read_pem(const struct settings *settings, enum option_id id, struct bytes *out,
			   struct error *err)
{
	return whole_file_read(settings_text(settings, id), PEM_MAX, out, err) ||
	       error_prefix(err, "%s", option_row(id)->name);
}

static bool serve_read_tls(const struct settings *settings, struct arena *arena,
			   struct bytes pem[2], struct error *err)
{
	const char *key = settings_text(settings, OPT_TLS_KEY);
	if ((settings_text(settings, OPT_TLS_CERT) == NULL) != (key == NULL))
		return error_set(err, "set both tls-cert and tls-key, or neither");
	if (key == NULL)
		return true;
	if (secret_read(key, arena, err) == NULL)
		return error_prefix(err, "%s", option_row(OPT_TLS_KEY)->name);
	return serve_read_pem(settings, OPT_TLS_CERT, &pem[0], err) &&
	       serve_read_pem(settings, OPT_TLS_KEY, &pem[1], err) &&
	       certificate_check(pem[0].data, pem[1].data, err);
}

static bool serve_read_login(const struct settings *settings, struct arena *arena,
			     const char **login, struct error *err)
{
	const char *path = settings_text(settings, OPT_LOGIN_FILE);
	*login = NULL;
	if (path == NULL)
		return true;
	const char *line = secret_read(path, arena, err);
	if (line != NULL)
		*login = access_login(line, arena, err);
	return *login != NULL || error_prefix(err, "%s", option_row(OPT_LOGIN_FILE)->name);
}

/* If other hosts can reach the address, it needs a login and encryption. */
static bool serve_check_reach(const struct settings *settings, const struct server_options *options,
			      struct error *err)
{
	if (options->listen->loopback)
		return true;
	if (options->login == NULL)
		return error_set(err,
				 "other hosts can reach %s: use --login-file with a file "
				 "containing USER:PASSWORD",
				 settings_text(settings, OPT_LISTEN));
	if (options->certificate == NULL && !settings_bool(settings, OPT_PLAIN_HTTP))
		return error_set(err,
				 "other hosts can reach %s: use --tls-cert and --tls-key, or "
				 "--plain-http on a trusted network",
				 settings_text(settings, OPT_LISTEN));
	return true;
}

/* Splits the command into words, without a shell, as for exec: sources. */
static bool serve_read_command(const struct settings *settings, struct arena *arena,
			       const char *const **argv, struct error *err)
{
	const char *command = settings_text(settings, OPT_ON_PROBLEM);
	if (command == NULL)
		return true;
	if (settings->exec_refused_by != NULL)
		return error_set(err, "on-problem is disabled by allow-exec in %s",
				 settings->exec_refused_by);
	*argv = shell_split(command, arena, err);
	return *argv != NULL || error_prefix(err, "%s", option_row(OPT_ON_PROBLEM)->name);
}

static bool serve_with_options(const struct settings *settings, const struct simulation *simulation,
			       struct arena *arena, struct bytes pem[2], struct error *err)
{
	struct listen_address address;
	struct service_options options = { .server = { .listen = &address },
					   .simulation = simulation };
	if (!access_listen_address_read(settings_text(settings, OPT_LISTEN), &address, err))
		return error_prefix(err, "%s", option_row(OPT_LISTEN)->name);
	if (!serve_read_tls(settings, arena, pem, err) ||
	    !serve_read_login(settings, arena, &options.server.login, err) ||
	    !serve_read_command(settings, arena, &options.on_problem, err))
		return false;
	options.server.certificate = pem[0].data;
	options.server.key = pem[1].data;
	return serve_check_reach(settings, &options.server, err) &&
	       service_run(settings, &options, err);
}

static int serve_clusters(const struct settings *settings, const struct simulation *simulation)
{
	struct error err;
	struct bytes pem[2] = { 0 };
	struct arena *arena = arena_new();
	log_to_errors("cli/serve/hook_runner.c");
	bool ok = serve_with_options(settings, simulation, arena, pem, &err);
	bytes_done(&pem[0]);
	bytes_done(&pem[1]);
	arena_free(arena);
	return ok ? EXIT_SUCCESS : error_tell(&err, EXIT_FAILURE);
}

int serve_run(const struct settings *settings)
{
	return demo_show_if_wanted(settings, serve_clusters);
}
