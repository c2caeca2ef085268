/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores each entity's state changes in a recording's index, and plays them back. */

#include "history/index/index_transitions.h"

#include "base/arena.h"
#include "history/outages/availability.h"
#include "history/outages/sample_table.h"
#include "history/outages/sample_take.h"

enum moment_kind { MOMENT_GAP, MOMENT_WHOLE, MOMENT_CHANGES };

static void index_transitions_code_summary(struct codec *c, struct sample_summary *s)
{
	s->cluster = codec_text(c, s->cluster);
	s->is_named = codec_flag(c, s->is_named);
	s->has_status = codec_flag(c, s->has_status);
	s->unheard = codec_text(c, s->unheard);
	s->stop = (enum cluster_stop)codec_number(c, s->stop, 0, CLUSTER_STOP_CLEAN);
	s->is_starting = codec_flag(c, s->is_starting);
	s->lists_resources = codec_flag(c, s->lists_resources);
	s->lacks_backends = codec_flag(c, s->lacks_backends);
	s->lacks_quorum = codec_flag(c, s->lacks_quorum);
	s->dc = codec_text(c, s->dc);
	s->stops_all = codec_flag(c, s->stops_all);
	s->changed = codec_text(c, s->changed);
	s->change = codec_text(c, s->change);
	s->failed_ms = codec_ms(c, s->failed_ms);
	s->failure = codec_text(c, s->failure);
	s->hung_ms = codec_ms(c, s->hung_ms);
}

static void index_transitions_code_entity(struct codec *c, struct sample_entity *t)
{
	t->kind = (enum availability_kind)codec_number(c, t->kind, 0, AVAILABILITY_RESOURCE);
	t->name = codec_name(c, t->name);
	t->state = (enum availability_state)codec_number(c, t->state, 0, AVAILABILITY_DOWN);
	t->flags = (unsigned)codec_number(c, t->flags, 0, UINT32_MAX);
	t->cause = codec_text(c, t->cause);
	t->problem = codec_text(c, t->problem);
	t->root_cause = codec_text(c, t->root_cause);
	t->location = codec_text(c, t->location);
	t->resource = codec_text(c, t->resource);
	t->backend = codec_text(c, t->backend);
	t->since_ms = codec_ms(c, t->since_ms);
	t->lasted_ms = codec_ms(c, t->lasted_ms);
	t->tables = (uint32_t)codec_number(c, t->tables, 0, UINT32_MAX);
	t->haproxy = (uint32_t)codec_number(c, t->haproxy, 0, UINT32_MAX);
}

static void index_transitions_code_fact(struct codec *c, struct sample_fact *fact)
{
	fact->kind = (enum sample_fact_kind)codec_number(c, fact->kind, 0, SAMPLE_BAN);
	fact->text = codec_name(c, fact->text);
	fact->at_ms = codec_ms(c, fact->at_ms);
}

static bool index_transitions_write_entity(void *user, const struct sample_entity *changed)
{
	struct codec *c = user;
	struct sample_entity entity = *changed;
	codec_flag(c, true);
	index_transitions_code_entity(c, &entity);
	for (size_t i = 0; i < entity.fact_count; i++) {
		struct sample_fact fact = entity.facts[i];
		codec_flag(c, true);
		index_transitions_code_fact(c, &fact);
	}
	codec_flag(c, false);
	return false;
}

void index_transitions_write(struct transitions_writer *writer, const struct sample *sample,
			     int64_t at_ms)
{
	struct codec *c = &writer->codec;
	codec_time(c, at_ms);
	if (sample == NULL) {
		codec_int(c, MOMENT_GAP);
		return;
	}
	codec_int(c, writer->table == NULL ? MOMENT_WHOLE : MOMENT_CHANGES);
	if (writer->table == NULL)
		writer->table = sample_table_new();
	struct sample_summary summary = sample->summary;
	index_transitions_code_summary(c, &summary);
	sample_table_update(writer->table, sample);
	for (enum availability_kind kind = 0; kind < AVAILABILITY_KIND_COUNT; kind++)
		sample_table_drain(writer->table, kind, index_transitions_write_entity, c);
	codec_flag(c, false);
}

struct bytes index_transitions_end(struct transitions_writer *writer)
{
	sample_table_free(writer->table);
	writer->table = NULL;
	return codec_take(&writer->codec);
}

struct playback {
	struct availability *availability;
	int64_t from_ms;
	int64_t to_ms;
	bool has_begun;
	/* Until then, samples are only loaded. */
	bool is_in_gap;
	int64_t loaded_ms;
};

static void index_transitions_read_sample(struct codec *c, struct sample *sample)
{
	index_transitions_code_summary(c, &sample->summary);
	sample->entities.count = 0;
	while (codec_flag(c, false)) {
		struct sample_entity *entity = vec_add(&sample->entities, sizeof(*entity));
		struct vec facts = { 0 };
		index_transitions_code_entity(c, entity);
		while (codec_flag(c, false))
			index_transitions_code_fact(c, vec_add(&facts, sizeof(struct sample_fact)));
		entity->fact_count = facts.count;
		entity->facts = vec_give(&facts, sizeof(struct sample_fact), sample->arena);
	}
}

/* Notes the state at the start of the span. One from the very moment at which a gap begins counts. */
static void index_transitions_begin(struct playback *p)
{
	if (p->has_begun)
		return;
	p->has_begun = true;
	if (!p->is_in_gap || p->loaded_ms == p->from_ms)
		availability_look(p->availability, p->from_ms);
	if (p->is_in_gap && p->from_ms < p->to_ms)
		availability_blind(p->availability, p->from_ms);
}

/* `sample`: NULL for a gap. */
static void index_transitions_play(struct playback *p, const struct sample *sample, int64_t at_ms)
{
	if (at_ms > p->from_ms)
		index_transitions_begin(p);
	p->is_in_gap = sample == NULL;
	if (p->is_in_gap) {
		if (p->has_begun && at_ms < p->to_ms)
			availability_blind(p->availability, at_ms);
		return;
	}
	availability_load(p->availability, sample);
	p->loaded_ms = at_ms;
	if (p->has_begun)
		availability_look(p->availability, at_ms);
}

static void index_transitions_read_period(struct playback *p, const struct index_period *period)
{
	struct codec c = { .in = &period->parts[INDEX_TRANSITIONS] };
	struct sample sample = { .arena = arena_new() };
	while (codec_has_more(&c)) {
		const int64_t at_ms = codec_time(&c, 0);
		const int64_t kind = codec_number(&c, 0, MOMENT_GAP, MOMENT_CHANGES);
		sample.is_whole = kind == MOMENT_WHOLE;
		if (kind != MOMENT_GAP)
			index_transitions_read_sample(&c, &sample);
		if (c.is_damaged || at_ms > p->to_ms)
			break;
		index_transitions_play(p, kind == MOMENT_GAP ? NULL : &sample, at_ms);
	}
	sample_done(&sample);
	codec_done(&c);
}

void index_transitions_read(const struct recording_index *index, int64_t from_ms, int64_t to_ms,
			    struct availability *availability)
{
	struct playback p = { .availability = availability, .from_ms = from_ms, .to_ms = to_ms };
	availability->recorded = true;
	availability_load(availability, &(struct sample){ .is_whole = true });
	VEC_FOREACH (const struct index_period, period, &index->periods)
		index_transitions_read_period(&p, period);
	index_transitions_begin(&p);
}
