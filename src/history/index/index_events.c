/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores a period's events and resource operations in a recording's index, and reads them back, so
 * that a timeline needs no replay. */

#include "history/index/index_events.h"

#include "base/attr.h"
#include "history/archives/saved_history.h"
#include "history/index/codec.h"
#include "history/timeline/reported.h"

enum item_kind { ITEM_EVENT, ITEM_OPERATION, ITEM_RESOURCE, ITEM_NODE, ITEM_NOTE };

/* It counts from the start of the period, since numbers shift when old segments are deleted. */
static uint32_t index_events_code_document(struct codec *c, uint32_t document,
					   const struct index_period *period)
{
	const int64_t first = (int64_t)period->first_document;
	return (uint32_t)(first + codec_number(c, document - first, 0,
					       (int64_t)period->document_count - 1));
}

/* The other members come only from logs, scheduler inputs and counters. */
static void index_events_code_event(struct codec *c, struct reported_event *e,
				    const struct index_period *period)
{
	const char **const texts[] = { &e->node,   &e->resource, &e->subject, &e->link,
				       &e->peer,   &e->text,     &e->changed, &e->settings,
				       &e->change, &e->author,   &e->asked };
	e->source = index_events_code_document(c, e->source, period);
	e->at_ms = codec_time(c, e->at_ms);
	e->earlier_ms = codec_int(c, e->earlier_ms);
	e->later_ms = codec_int(c, e->later_ms);
	e->kind = (enum timeline_kind)codec_number(c, e->kind, 0, TIMELINE_KIND_COUNT - 1);
	e->severity = (enum severity)codec_number(c, e->severity, 0, SEVERITY_COUNT - 1);
	e->watch = (enum configured_watch)codec_number(c, e->watch, 0, WATCH_BEGINS);
	e->by_drbd = codec_flag(c, e->by_drbd);
	e->own = codec_flag(c, e->own);
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		*texts[i] = codec_text(c, *texts[i]);
}

static void index_events_code_operation(struct codec *c, struct reported_operation *o,
					const struct index_period *period)
{
	o->source = index_events_code_document(c, o->source, period);
	o->ended_ms = codec_time(c, o->ended_ms);
	o->within_ms = codec_int(c, o->within_ms);
	o->took_ms = codec_int(c, o->took_ms);
	o->task = (enum operation_task)codec_number(c, o->task, 0, OPERATION_COUNT - 1);
	o->result = codec_int(c, o->result);
	o->interval_ms = codec_ms(c, o->interval_ms);
	o->call = codec_number(c, o->call, -1, INT64_MAX / 2);
	o->has_timed_out = codec_flag(c, o->has_timed_out);
	o->logged = codec_flag(c, o->logged);
	o->node = codec_name(c, o->node);
	o->by = codec_text(c, o->by);
	o->resource = codec_name(c, o->resource);
	o->reason = codec_text(c, o->reason);
}

static void index_events_code_resource(struct codec *c, struct reported_entity *entity)
{
	entity->name = codec_name(c, entity->name);
	entity->flags = (unsigned)codec_number(c, entity->flags, 0, UINT32_MAX);
	entity->unit = codec_text(c, entity->unit);
	entity->agent = codec_text(c, entity->agent);
	entity->colocated_with = codec_text(c, entity->colocated_with);
}

struct events_mark index_events_begin(struct reported *reported)
{
	VEC_FOREACH (struct reported_entity, entity, &reported->entities) {
		entity->is_learned = false;
		entity->colocated_with = NULL;
	}
	reported->assumed.is_used = false;
	return (struct events_mark){ reported->events.count, reported->operations.count };
}

struct bytes index_events_write(struct reported *reported, struct events_mark mark,
				const struct vec *notes, const struct index_period *period)
{
	struct codec c = { 0 };
	struct reported_event *events = reported->events.items;
	struct reported_operation *operations = reported->operations.items;
	for (size_t i = mark.event; i < reported->events.count; i++) {
		codec_int(&c, ITEM_EVENT);
		index_events_code_event(&c, &events[i], period);
	}
	for (size_t i = mark.operation; i < reported->operations.count; i++) {
		codec_int(&c, ITEM_OPERATION);
		index_events_code_operation(&c, &operations[i], period);
	}
	VEC_FOREACH (struct reported_entity, entity, &reported->entities) {
		if (!entity->is_learned && entity->colocated_with == NULL)
			continue;
		codec_int(&c, ITEM_RESOURCE);
		index_events_code_resource(&c, entity);
	}
	VEC_FOREACH (const char *const, id, &reported->node_keys) {
		codec_int(&c, ITEM_NODE);
		codec_text(&c, *id);
		codec_text(&c, reported_node_by_id(reported, *id));
	}
	VEC_FOREACH (const char *const, note, notes) {
		codec_int(&c, ITEM_NOTE);
		codec_text(&c, *note);
	}
	return codec_take(&c);
}

struct events_reader {
	struct codec codec;
	const struct index_period *period;
	size_t first_wanted; /* document */
	struct reported *reported;
	struct vec *notes;
};

static void index_events_read_item(struct events_reader *r)
{
	struct codec *c = &r->codec;
	const int64_t kind = codec_number(c, 0, ITEM_EVENT, ITEM_NOTE);
	if (kind == ITEM_EVENT) {
		struct reported_event event = { 0 };
		index_events_code_event(c, &event, r->period);
		if (!c->is_damaged && event.source >= r->first_wanted)
			VEC_PUSH(&r->reported->events, struct reported_event, event);
	} else if (kind == ITEM_OPERATION) {
		struct reported_operation operation = { 0 };
		index_events_code_operation(c, &operation, r->period);
		if (!c->is_damaged && operation.source >= r->first_wanted)
			VEC_PUSH(&r->reported->operations, struct reported_operation, operation);
	} else if (kind == ITEM_RESOURCE) {
		struct reported_entity entity = { 0 };
		index_events_code_resource(c, &entity);
		reported_learn_resource(r->reported, entity.name, entity.unit, entity.agent,
					entity.flags);
		if (entity.colocated_with != NULL)
			reported_learn_colocation(r->reported, entity.name, entity.colocated_with);
	} else if (kind == ITEM_NODE) {
		const char *id = codec_text(c, NULL);
		reported_learn_node(r->reported, id, codec_text(c, NULL));
	} else {
		VEC_PUSH(r->notes, const char *, codec_name(c, NULL));
	}
}

void index_events_read(const void *user, int64_t since_ms, struct reported *reported,
		       struct vec *notes)
{
	const struct recording_index *index = user;
	struct events_reader r = { .reported = reported, .notes = notes };
	VEC_FOREACH (const struct index_period, period, &index->periods) {
		if (period->to_ms <= since_ms)
			continue;
		for (size_t i = 0; i < period->document_count; i++) {
			const size_t at = period->first_document + i;
			const struct saved_document *document = &index->saved->documents[at];
			if (document->at_ms < since_ms)
				r.first_wanted = at + 1;
			else if (saved_history_is_state(document))
				reported_cover(reported, NULL, document->at_ms, document->at_ms);
		}
		if (period->parts[INDEX_ZONE].len > 0)
			time_zones_use(&reported->assumed);
		r.period = period;
		r.codec = (struct codec){ .in = &period->parts[INDEX_EVENTS],
					  .intern = reported->intern };
		while (codec_has_more(&r.codec))
			index_events_read_item(&r);
		codec_done(&r.codec);
	}
}
