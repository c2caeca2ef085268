/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/demo/story.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"

/* How often a kind is chosen, and after how many events an incident of it ends. */
static const struct {
	int weight;
	int64_t shortest, longest;
} kinds[] = {
	[STORY_MONITOR] = { 4, 1, 2 },   [STORY_PROMOTED] = { 2, 1, 2 },
	[STORY_NODE_LOST] = { 3, 1, 2 }, [STORY_SERVER] = { 4, 1, 2 },
	[STORY_STANDBY] = { 2, 1, 2 },   [STORY_BAN] = { 2, 1, 3 },
	[STORY_LINK] = { 2, 1, 2 },      [STORY_DATABASE] = { 0, 1, 1 },
};
_Static_assert(ARRAY_SIZE(kinds) == STORY_KIND_COUNT, "a row for each kind");

void story_init(struct story *story, uint64_t seed)
{
	*story = (struct story){ .random = { seed }, .last = STORY_KIND_COUNT };
}

static bool takes_node_away(enum story_kind kind)
{
	return kind == STORY_NODE_LOST || kind == STORY_STANDBY;
}

static bool is_node_away(const struct story *story)
{
	for (size_t i = 0; i < story->open_count; i++) {
		if (takes_node_away(story->open[i].event.kind))
			return true;
	}
	return false;
}

/* Whether something is open on a node that would make no sense any more without it. */
static bool is_busy(const struct story *story, size_t node)
{
	for (size_t i = 0; i < story->open_count; i++) {
		enum story_kind kind = story->open[i].event.kind;
		if (story->open[i].event.node == node &&
		    (kind == STORY_SERVER || kind == STORY_LINK || kind == STORY_BAN ||
		     story->open[i].event.guest[0] != '\0'))
			return true;
	}
	return false;
}

static size_t choose_node(struct story *story, const struct story_world *world)
{
	size_t candidates = 0;
	size_t chosen = STORY_NONE;
	for (size_t i = 0; i < world->node_count; i++) {
		if (!world->available[i] || is_busy(story, i))
			continue;
		/* Each of n candidates with the same chance, without counting them first. */
		candidates++;
		if (random_between(&story->random, 1, (int64_t)candidates) == 1)
			chosen = i;
	}
	return chosen;
}

static bool is_open_for(const struct story *story, const char *resource)
{
	for (size_t i = 0; i < story->open_count; i++) {
		if (strcmp(story->open[i].event.resource, resource) == 0)
			return true;
	}
	return false;
}

static bool fits(enum story_kind kind, const struct story_instance *instance)
{
	switch (kind) {
	case STORY_PROMOTED: return instance->promoted_galera;
	case STORY_BAN: return instance->single;
	default: return !instance->promoted_galera;
	}
}

static bool choose_instance(struct story *story, const struct story_world *world,
			    struct story_event *event)
{
	const struct story_instance *chosen = NULL;
	size_t candidates = 0;
	for (size_t i = 0; i < world->instance_count; i++) {
		const struct story_instance *instance = &world->instances[i];
		if (!fits(event->kind, instance) || !world->available[instance->node] ||
		    is_open_for(story, instance->resource))
			continue;
		candidates++;
		if (random_between(&story->random, 1, (int64_t)candidates) == 1)
			chosen = instance;
	}
	if (chosen == NULL)
		return false;
	event->node = chosen->node;
	snprintf(event->resource, sizeof(event->resource), "%s", chosen->resource);
	snprintf(event->operation, sizeof(event->operation), "%s", chosen->operation);
	snprintf(event->guest, sizeof(event->guest), "%s", text_or(chosen->guest, ""));
	return true;
}

static bool choose_server(struct story *story, const struct story_world *world,
			  struct story_event *event)
{
	size_t candidates = 0;
	event->node = choose_node(story, world);
	for (size_t i = 0; i < world->service_count; i++) {
		if (!world->http_services[i])
			continue;
		candidates++;
		if (random_between(&story->random, 1, (int64_t)candidates) == 1)
			event->service = i;
	}
	return event->node != STORY_NONE && event->service != STORY_NONE;
}

/* Fills in whom an event of this kind happens to. False where nobody fits now. */
static bool choose_target(struct story *story, const struct story_world *world,
			  struct story_event *event)
{
	bool away = is_node_away(story);
	switch (event->kind) {
	case STORY_MONITOR: return choose_instance(story, world, event);
	case STORY_PROMOTED:
	case STORY_BAN: return !away && choose_instance(story, world, event);
	case STORY_SERVER: return choose_server(story, world, event);
	case STORY_NODE_LOST:
	case STORY_STANDBY:
	case STORY_LINK:
		event->node = choose_node(story, world);
		return !away && event->node != STORY_NONE;
	case STORY_DATABASE: event->node = 0; return !away;
	case STORY_KIND_COUNT: break;
	}
	return false;
}

static enum story_kind choose_kind(struct story *story, const bool *excluded)
{
	int64_t total = 0;
	for (size_t i = 0; i < STORY_KIND_COUNT; i++)
		total += excluded[i] ? 0 : kinds[i].weight;
	if (total == 0)
		return STORY_KIND_COUNT;
	int64_t dice = random_between(&story->random, 1, total);
	size_t kind = 0;
	for (; kind < STORY_KIND_COUNT; kind++) {
		dice -= excluded[kind] ? 0 : kinds[kind].weight;
		if (dice <= 0)
			break;
	}
	return (enum story_kind)kind;
}

static void forget(struct story *story, size_t index)
{
	story->open_count--;
	memmove(&story->open[index], &story->open[index + 1],
		(story->open_count - index) * sizeof(story->open[0]));
	story->open[story->open_count].is_repaired = false;
}

void story_forget_failures(struct story *story, size_t node)
{
	for (size_t i = story->open_count; i-- > 0;) {
		enum story_kind kind = story->open[i].event.kind;
		if (story->open[i].event.node == node &&
		    (kind == STORY_MONITOR || kind == STORY_PROMOTED))
			forget(story, i);
	}
}

bool story_begin(struct story *story, const struct story_world *world, enum story_kind kind,
		 struct story_event *event)
{
	*event = (struct story_event){ .kind = kind, .node = STORY_NONE, .service = STORY_NONE };
	if (world->lacks_scheduler && kind != STORY_SERVER && kind != STORY_LINK &&
	    kind != STORY_DATABASE)
		return false;
	return choose_target(story, world, event);
}

/* The outage across layers is too instructive to leave to chance: it is the fourth incident, and each tenth after that. */
#define DATABASE_FIRST 3
#define DATABASE_EVERY 10

static bool story_begin_database(struct story *story, const struct story_world *world,
				 struct story_event *event)
{
	if (story->begun % DATABASE_EVERY != DATABASE_FIRST || world->instance_count == 0 ||
	    !story_begin(story, world, STORY_DATABASE, event))
		return false;
	story->open[story->open_count].event = *event;
	story->open[story->open_count++].left = kinds[STORY_DATABASE].shortest;
	return true;
}

static bool begin(struct story *story, const struct story_world *world, struct story_event *event)
{
	bool excluded[STORY_KIND_COUNT] = { false };
	if (story->last < STORY_KIND_COUNT)
		excluded[story->last] = true;
	for (;;) {
		enum story_kind kind = choose_kind(story, excluded);
		if (kind == STORY_KIND_COUNT)
			return false;
		if (story_begin(story, world, kind, event))
			break;
		excluded[kind] = true;
	}
	if (event->kind == STORY_NODE_LOST)
		story_forget_failures(story, event->node);
	story->last = event->kind;
	story->open[story->open_count].event = *event;
	story->open[story->open_count].left = random_between(
		&story->random, kinds[event->kind].shortest, kinds[event->kind].longest);
	story->open_count++;
	return true;
}

static void end(struct story *story, size_t index, struct story_event *event)
{
	*event = story->open[index].event;
	event->ends = true;
	forget(story, index);
}

bool story_repair(struct story *story, enum story_kind kind, size_t node)
{
	for (size_t i = 0; i < story->open_count; i++) {
		const struct story_event *event = &story->open[i].event;
		if (event->kind == kind && (node == STORY_NONE || event->node == node)) {
			story->open[i].is_repaired = true;
			return true;
		}
	}
	return false;
}

bool story_next(struct story *story, const struct story_world *world, struct story_event *event)
{
	for (size_t i = 0; i < story->open_count; i++) {
		if (story->open[i].is_repaired) {
			end(story, i, event);
			return true;
		}
	}
	size_t due = STORY_NONE;
	for (size_t i = story->open_count; i-- > 0;) {
		if (--story->open[i].left <= 0)
			due = i; /* the oldest one first */
	}
	if (due == STORY_NONE && story->open_count == STORY_OPEN_MAX)
		due = 0;
	if (due == STORY_NONE &&
	    (story_begin_database(story, world, event) || begin(story, world, event))) {
		story->begun++;
		return true;
	}
	if (due == STORY_NONE && story->open_count == 0)
		return false;
	end(story, due == STORY_NONE ? 0 : due, event);
	return true;
}
