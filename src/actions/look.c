/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a read-only command for the operator, and captures its output. */

#include "actions/look.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/source.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/tool.h"

#define TIMEOUT_MS ((int64_t)30000)
#define OUTPUT_MAX ((size_t)1 << 20)

struct look {
	struct look_options options;
	struct arena *arena; /* of the request */
	struct request request;
	struct io_job *job; /* NULL: it has ended */
	struct bytes text;
	char error[1024];
};

static void look_done(void *user, const struct outcome *outcome)
{
	struct look *look = user;
	look->job = NULL;
	if (outcome->transport != TRANSPORT_OK)
		text_clean(outcome->reason, look->error, sizeof(look->error));
	else if (outcome->stderr_text[0] != '\0')
		text_one_line(outcome->stderr_text, strlen(outcome->stderr_text), look->error,
			      sizeof(look->error));
	else if (outcome->exit_status > 0)
		snprintf(look->error, sizeof(look->error), "Exited with status %d.",
			 outcome->exit_status);
	look->options.ended(look->options.user);
}

static bool look_make_request(struct look *look, const char *node, const char *const *argv,
			      struct error *err)
{
	const struct source *source = engine_source(look->options.engine, SECTION_PACEMAKER, NULL);
	bool is_live = source != NULL && !look->options.is_simulated &&
		       (source_is_live(source) || source_way(source) != SIZE_MAX);
	if (!is_live && (source == NULL || node != NULL || !tool_has(argv[0], TOOL_READS_CIB_FILE)))
		return error_set(err, "this command needs a live cluster");
	if (!ask_tool(source, argv, look->arena, &look->request, err))
		return false;
	look->request.host = source->host;
	look->request.gate = engine_gate(look->options.engine);
	if (node != NULL) {
		const struct logins *logins =
			&engine_cluster(look->options.engine)->snapshot->logins;
		const struct source there = {
			.kind = SOURCE_SSH,
			.sudo = logins_need_sudo(logins, node, LOGIN_READS, argv[0]),
		};
		ask_read(&there, argv, look->arena, &look->request);
		look->request.node = arena_strdup(look->arena, node);
	}
	look->request.timeout_ms = TIMEOUT_MS;
	look->request.max_bytes = OUTPUT_MAX;
	look->request.answer = &look->text;
	return true;
}

struct look *look_begin(const struct look_options *options, const char *node,
			const char *const *argv, struct error *err)
{
	static const struct io_callbacks callbacks = { .done = look_done };
	struct look *look = xcalloc(1, sizeof(*look));
	look->options = *options;
	look->arena = arena_new();
	const char *const *words = program_join_arguments(NULL, 0, argv, look->arena);
	if (look_make_request(look, node, words, err))
		look->job = io_start(options->io, &look->request, &callbacks, look, err);
	if (look->job != NULL)
		return look;
	look_free(look);
	return NULL;
}

void look_free(struct look *look)
{
	if (look == NULL)
		return;
	io_cancel(look->job);
	bytes_done(&look->text);
	arena_free(look->arena);
	free(look);
}

bool look_is_running(const struct look *look)
{
	return look->job != NULL;
}

const char *look_text(const struct look *look, size_t *len)
{
	*len = look->text.len;
	return text_or(look->text.data, "");
}

const char *look_error(const struct look *look)
{
	return text_if_empty(look->error, NULL);
}
