/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Holds the latest sampled state of each entity, and tracks which ones have changed. */

#include "history/outages/sample_table.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/intern.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"

struct slot {
	struct sample_entity entity;
	uint64_t turn; /* of the last sample that had it */
	bool is_pending;
};

/* The entities of one kind. */
struct shelf {
	struct vec slots;
	struct map names; /* to slots */
	size_t next; /* the likely next slot: samples list entities in the same order */
	struct vec pending; /* int64_t: slots */
	bool is_sorted;
};

struct sample_table {
	struct sample_summary summary;
	struct shelf shelves[AVAILABILITY_KIND_COUNT];
	uint64_t turn;
	struct arena *arena;
	struct intern *texts;
};

struct sample_table *sample_table_new(void)
{
	struct sample_table *table = xcalloc(1, sizeof(*table));
	table->arena = arena_new();
	table->texts = intern_new(table->arena);
	return table;
}

void sample_table_free(struct sample_table *table)
{
	if (table == NULL)
		return;
	for (size_t i = 0; i < AVAILABILITY_KIND_COUNT; i++) {
		vec_done(&table->shelves[i].slots);
		vec_done(&table->shelves[i].pending);
		map_done(&table->shelves[i].names);
	}
	intern_free(table->texts);
	arena_free(table->arena);
	free(table);
}

static void sample_table_make_pending(struct shelf *shelf, struct slot *slot)
{
	if (slot->is_pending)
		return;
	slot->is_pending = true;
	shelf->is_sorted = false;
	VEC_PUSH(&shelf->pending, int64_t, slot - (struct slot *)shelf->slots.items);
}

static struct slot *sample_table_get_slot(struct sample_table *table,
					  const struct sample_entity *entity)
{
	struct shelf *shelf = &table->shelves[entity->kind];
	const struct slot *slots = shelf->slots.items;
	size_t at = shelf->next;
	if (at >= shelf->slots.count || strcmp(slots[at].entity.name, entity->name) != 0)
		at = map_get(&shelf->names, entity->name);
	if (at == MAP_NONE) {
		const char *name = intern_string(table->texts, entity->name);
		at = shelf->slots.count;
		map_add(&shelf->names, name, at);
		VEC_ADD(&shelf->slots, struct slot,
			.entity = { .kind = entity->kind, .name = name, .flags = SAMPLE_GONE });
	}
	shelf->next = at + 1;
	return (struct slot *)shelf->slots.items + at;
}

static bool sample_table_is_same(const struct sample_entity *a, const struct sample_entity *b)
{
	if (a->state != b->state || a->flags != b->flags || a->fact_count != b->fact_count)
		return false;
	if (a->since_ms != b->since_ms || a->lasted_ms != b->lasted_ms ||
	    a->haproxy != b->haproxy || a->tables != b->tables)
		return false;
	for (size_t i = 0; i < a->fact_count; i++) {
		const struct sample_fact *x = &a->facts[i], *y = &b->facts[i];
		if (x->kind != y->kind || x->at_ms != y->at_ms || strcmp(x->text, y->text) != 0)
			return false;
	}
	return same_or_none(a->cause, b->cause) && same_or_none(a->location, b->location) &&
	       same_or_none(a->resource, b->resource) && same_or_none(a->problem, b->problem) &&
	       same_or_none(a->root_cause, b->root_cause) && same_or_none(a->backend, b->backend);
}

static void sample_table_put(struct sample_table *table, struct sample_entity entity)
{
	struct slot *slot = sample_table_get_slot(table, &entity);
	slot->turn = table->turn;
	if (sample_table_is_same(&slot->entity, &entity))
		return;
	struct sample_fact *facts =
		arena_copy(table->arena, entity.facts, entity.fact_count, sizeof(*facts));
	for (size_t i = 0; i < entity.fact_count; i++)
		facts[i].text = intern_string(table->texts, facts[i].text);
	entity.facts = facts;
	entity.name = slot->entity.name;
	entity.cause = intern_string(table->texts, entity.cause);
	entity.problem = intern_string(table->texts, entity.problem);
	entity.root_cause = intern_string(table->texts, entity.root_cause);
	entity.location = intern_string(table->texts, entity.location);
	entity.resource = intern_string(table->texts, entity.resource);
	entity.backend = intern_string(table->texts, entity.backend);
	slot->entity = entity;
	sample_table_make_pending(&table->shelves[entity.kind], slot);
}

static void sample_table_mark_gone(struct shelf *shelf, uint64_t turn)
{
	VEC_FOREACH (struct slot, slot, &shelf->slots) {
		if (slot->turn == turn || slot->entity.flags == SAMPLE_GONE)
			continue;
		const struct sample_entity gone = { .kind = slot->entity.kind,
						    .name = slot->entity.name,
						    .flags = SAMPLE_GONE };
		slot->entity = gone;
		sample_table_make_pending(shelf, slot);
	}
}

void sample_table_update(struct sample_table *table, const struct sample *sample)
{
	struct sample_summary *summary = &table->summary;
	const char **const texts[] = { &summary->cluster, &summary->unheard, &summary->dc,
				       &summary->changed, &summary->change,  &summary->failure };
	*summary = sample->summary;
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		*texts[i] = intern_string(table->texts, *texts[i]);
	table->turn++;
	VEC_FOREACH (const struct sample_entity, entity, &sample->entities)
		sample_table_put(table, *entity);
	for (size_t i = 0; sample->is_whole && i < AVAILABILITY_KIND_COUNT; i++)
		sample_table_mark_gone(&table->shelves[i], table->turn);
}

const struct sample_summary *sample_table_summary(const struct sample_table *table)
{
	return &table->summary;
}

void sample_table_touch(struct sample_table *table)
{
	for (size_t i = 0; i < AVAILABILITY_KIND_COUNT; i++) {
		VEC_FOREACH (struct slot, slot, &table->shelves[i].slots)
			sample_table_make_pending(&table->shelves[i], slot);
	}
}

void sample_table_drain(struct sample_table *table, enum availability_kind kind,
			bool (*visit)(void *user, const struct sample_entity *entity), void *user)
{
	struct shelf *shelf = &table->shelves[kind];
	int64_t *pending = shelf->pending.items;
	size_t kept = 0;
	if (!shelf->is_sorted)
		vec_sort(&shelf->pending, sizeof(*pending), num_cmp);
	shelf->is_sorted = true;
	for (size_t i = 0; i < shelf->pending.count; i++) {
		struct slot *slot = (struct slot *)shelf->slots.items + pending[i];
		slot->is_pending = visit(user, &slot->entity);
		if (slot->is_pending)
			pending[kept++] = pending[i];
	}
	shelf->pending.count = kept;
}
