/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks that each HAProxy stats socket has the level, such as admin, that a plan needs. */

#include "actions/socket_level.h"

#include <stdlib.h>
#include <string.h>

#include "actions/commands/carry_over.h"
#include "actions/commands/servers.h"
#include "actions/sandbox/preview.h"
#include "base/bytes.h"
#include "base/io/io.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "engine/engine.h"

#define TIMEOUT_MS ((int64_t)5000)
#define ANSWER_MAX ((size_t)65536) /* an HAProxy before 1.9 responds with its help */

struct level_query {
	struct level_check *check;
	const char *instance;
	const char *step; /* the first one that needs this socket, or NULL */
	struct request request;
	struct bytes answer;
	struct io_job *job;
};

struct level_check {
	struct arena *arena;
	struct vec queries; /* struct level_query * */
	size_t pending;
	void (*done)(void *user, const struct error *refusal);
	void *user;
};

static bool socket_level_is_low(const struct level_query *query)
{
	return text_has_prefix_of("user\n|operator\n", text_or(query->answer.data, ""));
}

static bool socket_level_is_enough(const struct level_check *check, struct error *err)
{
	VEC_FOREACH (struct level_query *, query, &check->queries) {
		const char *level = (*query)->answer.data;
		if ((*query)->step != NULL && socket_level_is_low(*query))
			return error_set(err,
					 "cannot %s: the socket needs admin level, but HAProxy %s "
					 "grants level %.*s; run \"holter doctor\" for the fix",
					 (*query)->step, (*query)->instance,
					 (int)strcspn(level, "\n"), level);
	}
	return true;
}

static void socket_level_ended(void *user, UNUSED const struct outcome *outcome)
{
	struct level_query *query = user;
	struct level_check *check = query->check;
	struct error err;
	query->job = NULL;
	if (--check->pending == 0)
		check->done(check->user, socket_level_is_enough(check, &err) ? NULL : &err);
}

static void socket_level_query(struct level_check *check, struct io *io,
			       const struct engine *engine, const char *instance, const char *step)
{
	static const struct io_callbacks callbacks = { .done = socket_level_ended };
	const struct source *source = engine_source(engine, SECTION_HAPROXY, instance);
	if (source == NULL || source->is_page || !ask_is_socket(source) ||
	    server_is_awaited(engine_cluster(engine), instance))
		return;
	const struct source admin = source_for_actions(source);
	struct level_query *query = arena_alloc(check->arena, sizeof(*query));
	struct error err;
	*query = (struct level_query){
		.check = check,
		.instance = arena_strdup(check->arena, instance),
		.step = arena_strdup(check->arena, step),
		.request = { .effect = EFFECT_READ,
			     .host = source->host,
			     .gate = source->gate,
			     .timeout_ms = TIMEOUT_MS,
			     .max_bytes = ANSWER_MAX,
			     .answer = &query->answer },
	};
	ask_socket(&admin, "show cli level\n", check->arena, &query->request);
	query->job = io_start(io, &query->request, &callbacks, query, &err);
	check->pending += query->job != NULL;
	VEC_PUSH(&check->queries, struct level_query *, query);
}

/* A plan continues without a `go_on` step, but must not promise to carry a setting over. A user's
 * own command may only read. */
static bool socket_level_matters(const struct step *step)
{
	return step->kind == STEP_SOCKET && (!step->go_on || step->carries_over) &&
	       (step->change.kind != CHANGE_OTHER || step->cuts > 0);
}

struct level_check *socket_level_check(struct io *io, const struct engine *engine,
				       const struct plan *plan,
				       void (*done)(void *user, const struct error *refusal),
				       void *user)
{
	struct level_check *check = xcalloc(1, sizeof(*check));
	struct map seen = { 0 };
	*check = (struct level_check){ .arena = arena_new(), .done = done, .user = user };
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (socket_level_matters(step) && map_add(&seen, step->instance, 0))
			socket_level_query(check, io, engine, step->instance, step->text);
	}
	/* The preview may add steps for an HAProxy that is not running yet (actions/successors.h). */
	const struct cluster *c = engine_cluster(engine);
	const bool may_move_haproxy = c != NULL && c->balancer_count > 0 && preview_asks(plan);
	for (size_t i = 0; may_move_haproxy && i < c->instance_count; i++) {
		const char *instance = c->instances[i].name;
		if (carry_over_is_needed(c, instance) && map_add(&seen, instance, 0))
			socket_level_query(check, io, engine, instance, NULL);
	}
	map_done(&seen);
	if (check->pending > 0)
		return check;
	socket_level_free(check);
	return NULL;
}

struct names socket_level_list_low(const struct level_check *check, struct arena *arena)
{
	if (check == NULL)
		return (struct names){ 0 };
	const char **low = arena_array(arena, check->queries.count, sizeof(*low));
	size_t count = 0;
	VEC_FOREACH (struct level_query *, query, &check->queries) {
		if (socket_level_is_low(*query))
			low[count++] = arena_strdup(arena, (*query)->instance);
	}
	return (struct names){ low, count };
}

void socket_level_free(struct level_check *check)
{
	if (check == NULL)
		return;
	VEC_FOREACH (struct level_query *, query, &check->queries) {
		io_cancel((*query)->job);
		bytes_done(&(*query)->answer);
	}
	vec_done(&check->queries);
	arena_free(check->arena);
	free(check);
}
