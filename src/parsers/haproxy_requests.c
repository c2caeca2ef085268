/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts one backend's failed requests from HAProxy's access log. */

#include "parsers/haproxy_requests.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/logged_request.h"
#include "parsers/haproxy_dumps.h"

static struct clients_failure haproxy_requests_keep(const struct logged_request *request,
						    struct arena *arena)
{
	struct clients_failure failure = {
		.status = (int)MAX(request->status, 0),
		.request = logged_request_mask(request, arena),
		.count = 1,
		.last_ms = request->ended_ms,
	};
	if (haproxy_dumps_is_name(request->server))
		failure.server = arena_strdup(arena, request->server);
	if (request->termination[0] != '-')
		memcpy(failure.termination, request->termination, sizeof(failure.termination) - 1);
	return failure;
}

/* Collects the failures, and sets the period of all lines. False if there is no request. */
static bool haproxy_requests_scan(char *text, const struct clients_scope *scope, struct vec *failed,
				  struct clients_answer *answer)
{
	answer->from_ms = INT64_MAX;
	for (char *line; (line = strsep(&text, "\n")) != NULL && text != NULL;) {
		struct logged_request request;
		if (!logged_request_split(line, &request) ||
		    !same_text(request.backend, scope->backend))
			continue;
		answer->from_ms = MIN(answer->from_ms, request.ended_ms);
		answer->to_ms = MAX(answer->to_ms, request.ended_ms);
		if (logged_request_has_failed(&request) &&
		    same_or_any(scope->server, request.server))
			VEC_PUSH(failed, struct logged_request, request);
	}
	return answer->from_ms != INT64_MAX;
}

void haproxy_requests_read(char *text, const struct clients_scope *scope, struct arena *arena,
			   struct clients_answer *answer)
{
	char log[256];
	struct vec failed = { 0 };
	const char *header = strsep(&text, "\n");
	const bool is_cut = text_has_prefix(text, HAPROXY_REQUESTS_CUT "\n");
	if (!text_has_prefix(header, HAPROXY_REQUESTS_HEADER) ||
	    !haproxy_requests_scan(text, scope, &failed, answer)) {
		answer->state = CLIENTS_NO_LOG;
		return;
	}
	text_clean(header + strlen(HAPROXY_REQUESTS_HEADER), log, sizeof(log));
	answer->state = CLIENTS_READ;
	answer->log = arena_strdup(arena, log);
	answer->is_sample = is_cut && answer->to_ms - answer->from_ms < HAPROXY_REQUESTS_PERIOD_MS;
	answer->from_ms = MAX(answer->from_ms, answer->to_ms - HAPROXY_REQUESTS_PERIOD_MS);
	struct clients_failure *failures = arena_array(arena, failed.count, sizeof(*failures));
	VEC_FOREACH (const struct logged_request, request, &failed) {
		if (request->ended_ms >= answer->from_ms)
			failures[answer->failure_count++] = haproxy_requests_keep(request, arena);
	}
	answer->failures = failures;
	vec_done(&failed);
}
