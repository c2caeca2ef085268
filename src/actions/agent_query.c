/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fetches a resource agent's metadata to learn which parameters and actions it supports. */

#include "actions/agent_query.h"

#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/xml/edit.h"
#include "collectors/ask.h"
#include "collectors/collector.h"

#define TIMEOUT_MS ((int64_t)15000)
#define OUTPUT_MAX ((size_t)1 << 20)

struct agent_query {
	struct agent_parameters *out;
	struct arena *arena;
	struct request request;
	struct io_job *job; /* NULL: it has ended */
	struct bytes answer;
	void (*done)(void *user);
	void *user;
};

static void agent_query_read_actions(const struct xml_element *root, struct agent_parameters *out,
				     struct arena *arena)
{
	struct vec actions = { 0 };
	for (const struct xml_element *at = NULL;
	     (at = xml_edit_walk(root, at, "action")) != NULL;) {
		const char *name = xml_edit_get(at, "name");
		if (name != NULL)
			VEC_ADD(&actions, struct agent_action, .name = arena_strdup(arena, name),
				.timeout_ms = value_ms(xml_edit_get(at, "timeout"), -1));
	}
	out->action_count = actions.count;
	out->actions = vec_give(&actions, sizeof(struct agent_action), arena);
}

bool agent_query_parse(const char *metadata, struct agent_parameters *out, struct arena *arena,
		       struct error *err)
{
	/* Agents print a DOCTYPE first, which the XML reader refuses. */
	const char *start = strstr(metadata, "<resource-agent");
	if (start == NULL)
		return error_set(err, "the agent returned no metadata");
	struct xml_edit *xml = xml_edit_parse(start, strlen(start), err);
	if (xml == NULL)
		return false;
	struct vec names = { 0 };
	const struct xml_element *root = xml_edit_root(xml);
	for (const struct xml_element *at = NULL;
	     (at = xml_edit_walk(root, at, "parameter")) != NULL;) {
		const char *name = xml_edit_get(at, "name");
		if (name != NULL)
			VEC_PUSH(&names, const char *, arena_strdup(arena, name));
	}
	VEC_PUSH(&names, const char *, NULL);
	out->names = vec_give(&names, sizeof(const char *), arena);
	agent_query_read_actions(root, out, arena);
	xml_edit_free(xml);
	return true;
}

static void agent_query_ended(void *user, const struct outcome *outcome)
{
	struct agent_query *query = user;
	struct error err;
	query->job = NULL;
	if (!collector_outcome_check(outcome, 0, &err) ||
	    !agent_query_parse(text_or(query->answer.data, ""), query->out, query->arena, &err))
		query->out->error = arena_strdup(query->arena, err.text);
	query->done(query->user);
}

struct agent_query *agent_query_start(struct io *io, const struct source *source,
				      struct agent_parameters *out, struct arena *arena,
				      void (*done)(void *user), void *user)
{
	static const struct io_callbacks callbacks = { .done = agent_query_ended };
	struct error err = { "Pacemaker is not monitored" };
	struct agent_query *query = xcalloc(1, sizeof(*query));
	*query = (struct agent_query){ .out = out, .arena = arena, .done = done, .user = user };
	const char **argv = arena_array(arena, 3, sizeof(*argv));
	argv[0] = "crm_resource";
	argv[1] = arena_printf(arena, "--show-metadata=%s", out->agent);
	if (source != NULL && ask_tool(source, argv, arena, &query->request, &err)) {
		query->request.argv = argv; /* without sudo: metadata needs no rights */
		query->request.host = source->host;
		query->request.timeout_ms = TIMEOUT_MS;
		query->request.max_bytes = OUTPUT_MAX;
		query->request.answer = &query->answer;
		query->job = io_start(io, &query->request, &callbacks, query, &err);
	}
	if (query->job != NULL)
		return query;
	out->error = arena_strdup(arena, err.text);
	agent_query_free(query);
	return NULL;
}

void agent_query_free(struct agent_query *query)
{
	if (query == NULL)
		return;
	io_cancel(query->job);
	bytes_done(&query->answer);
	free(query);
}
