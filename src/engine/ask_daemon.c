/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks sudo's rules before a query of a daemon, and recognizes a refusal afterward. */

#include "engine/ask_daemon.h"

#include <stdint.h>
#include <string.h>

#include "base/io/host_access.h"
#include "base/io/request.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "collectors/source.h"

#define DAEMON_TIMEOUT_MS ((int64_t)30000)
#define DAEMON_ANSWER_MAX ((size_t)1 << 20)

/* Pacemaker's tools have other statuses for a daemon that is down. */
#define EXIT_SUDO_REFUSED 1

bool ask_may_run(const struct source *source, const char *program, const char *role)
{
	const struct host_access *access = host_access_of(source->host);
	return !source->sudo || host_access_grant(access, program) != SUDO_GRANT_NONE ||
	       host_access_grant(access, role) != SUDO_GRANT_NONE;
}

bool ask_may_read(const struct source *source, const char *program)
{
	return ask_may_run(source, program, "holter-root-read");
}

bool ask_reaches_daemons(const struct source *source)
{
	return source != NULL && (source_has_daemons(source) || source_way(source) != SIZE_MAX);
}

bool ask_daemon(const struct source *source, const char *const *argv, struct arena *arena,
		struct bytes *answer, struct request *request, struct error *err)
{
	if (!ask_may_read(source, argv[0]))
		return error_set(err, "no sudo rule allows %s", argv[0]);
	*request = (struct request){ .host = source->host,
				     .gate = source->gate,
				     .timeout_ms = DAEMON_TIMEOUT_MS,
				     .max_bytes = DAEMON_ANSWER_MAX,
				     .answer = answer };
	ask_read(source, argv, arena, request);
	return true;
}

bool ask_was_refused(const char *tool, const struct request *request, const struct outcome *outcome)
{
	struct error err;
	return (request_calls_sudo(request) && outcome->exit_status == EXIT_SUDO_REFUSED &&
		strstr(outcome->stderr_text, ASK_NEVER_SET) == NULL) ||
	       collector_tool_is_missing(tool, outcome, &err);
}
