/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the tracker on chosen problems and the path of a healthy site, one look each second. */

#pragma once

#include "support/test.h"

#include "base/arena.h"
#include "base/mem.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/tracker.h"
#include "diagnosis/path/build.h"
#include "diagnosis/rules/problems.h"
#include "model/reason.h"
#include "model/running_transition.h"
#include "support/scenes.h"

static struct scene scene;
static struct problems *problems;
static int64_t now_ms;
static bool is_continuous;
static struct history *acks;
static void (*after_look)(void); /* or NULL */
static struct running_transition *transition; /* or NULL */
static const struct problem_held *held; /* or NULL */
static size_t services_hit; /* so many are down because of the first problem */
static enum mark services_mark; /* of those */
static void (*after_break)(struct path *path, uint32_t service); /* or NULL */

static inline struct problem make(enum problem_code id, struct entity about)
{
	const struct problem_rule *rule = problem_rule_of(id);
	return (struct problem){
		.id = id,
		.code = problem_code_name(id),
		.subject = about.name,
		.about = about,
		.severity = rule->severity,
		.kind = rule->kind,
		.statement = { .name = about.name,
			       .verb = VERB_IS,
			       .state = problem_code_name(id) },
		.text = "",
		.since_ms = -1,
		.cause = PROBLEM_NO_CAUSE,
	};
}

static inline struct problem on_node(enum problem_code id, const char *node)
{
	return make(id, (struct entity){ ENTITY_NODE, node, NULL, NULL });
}

static inline struct problem server_down(const char *backend, const char *node)
{
	const char *name = arena_printf(scene.arena, "%s/%s", backend, node);
	return make(PROBLEM_SERVER_DOWN, (struct entity){ ENTITY_SERVER, name, node, backend });
}

static inline struct problem errors(const char *backend)
{
	struct problem p = make(PROBLEM_APPLICATION_ERRORS,
				(struct entity){ ENTITY_BACKEND, backend, NULL, backend });
	p.of_clients = true;
	return p;
}

static inline struct problem because(struct problem p, enum reason_kind kind)
{
	const struct reason reason = { .kind = kind, .node = p.about.node };
	p.reason = arena_copy(scene.arena, &reason, 1, sizeof(reason));
	p.statement.why = reason_kind_word(kind);
	return p;
}

static inline struct problem effect(struct problem p)
{
	p.cause = 0;
	return p;
}

static inline void break_services(struct path *path)
{
	const uint32_t *services = path->services.items;
	assert_true(services_hit <= path->services.count);
	for (size_t i = 0; i < services_hit; i++) {
		struct hop *service = path_hop(path, services[i]);
		service->state = HOP_DOWN;
		service->mark = (uint8_t)services_mark;
		map_add(&path->service_causes, service->name, 0);
		if (after_break != NULL)
			after_break(path, services[i]);
	}
}

static inline void look(int seconds, const struct problem *found, size_t count)
{
	while (seconds-- > 0) {
		struct problems *next = xcalloc(1, sizeof(*next));
		next->arena = arena_new();
		struct problem *items = arena_copy(next->arena, found, count, sizeof(*found));
		next->items = items;
		next->count = count;
		struct path *path = path_build(scene.cluster);
		if (count > 0)
			break_services(path);
		next->path = path;
		next->transition = transition;
		next->held = held;
		next->held_count = held != NULL;
		now_ms += 1000;
		for (size_t i = 0; i < count; i++) {
			const struct history_ack *ack =
				history_ack(acks, items[i].code, items[i].subject, now_ms);
			if (ack != NULL)
				items[i].acked_until_ms = ack->until_ms;
		}
		const struct history history = {
			.acks = acks->acks,
			.since = acks->since,
			.is_continuous = is_continuous,
			.incidents = problems == NULL ? NULL : problems->incidents,
		};
		tracker_update(next, items, &history, now_ms);
		problems_free(problems);
		problems = next;
		if (after_look != NULL)
			after_look();
	}
}

#define SEE(seconds, ...) \
	look(seconds, (struct problem[]){ __VA_ARGS__ }, \
	     ARRAY_SIZE(((struct problem[]){ __VA_ARGS__ })))
#define CALM(seconds) look(seconds, NULL, 0)

static inline int set_up(void **state)
{
	scene_healthy(&scene);
	if (scene.arena == NULL)
		scene.arena = arena_new();
	now_ms = INT64_C(1800000000000);
	is_continuous = true;
	services_hit = 0;
	services_mark = MARK_CRITICAL;
	transition = NULL;
	held = NULL;
	after_break = NULL;
	acks = history_new();
	CALM(1);
	return 0;
}

static inline int tear_down(void **state)
{
	problems_free(problems);
	problems = NULL;
	history_free(acks);
	scene_done(&scene);
	return 0;
}
