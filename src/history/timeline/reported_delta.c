/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/timeline/reported_delta.h"

#include <assert.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "history/cache/stash.h"
#include "history/timeline/reported.h"

static_assert(sizeof(void *) != 8 || (sizeof(struct reported_event) == 216 &&
				      sizeof(struct reported_operation) == 136 &&
				      sizeof(struct reported_thing) == 40),
	      "list a new member below if it is a text");

/* Structs are stored raw, followed by the texts that these members point to. */
#define EVENT_TEXTS(e) \
	{ \
		&(e)->node, &(e)->by, &(e)->resource, &(e)->subject, &(e)->link, &(e)->peer, \
			&(e)->peer_id, &(e)->text, &(e)->changed, &(e)->settings, &(e)->change, \
			&(e)->author, &(e)->tool, &(e)->asked, &(e)->raw.line, NULL \
	}
#define OPERATION_TEXTS(o) \
	{ \
		&(o)->node, &(o)->by, &(o)->resource, &(o)->reason, &(o)->first_error, \
			&(o)->digest, &(o)->restart_digest, &(o)->decision, &(o)->raw.line, NULL \
	}
#define THING_TEXTS(t) \
	{ \
		&(t)->name, &(t)->unit, &(t)->agent, &(t)->companion, NULL \
	}

static void reported_delta_write_item(const void *item, size_t size, const char **const *texts,
				      struct bytes *out)
{
	bytes_append(out, item, size);
	for (; *texts != NULL; texts++)
		stash_write_text(out, **texts);
}

static void reported_delta_read_item(struct reported *said, void *item, size_t size,
				     const char **const *texts, struct stash_reader *in)
{
	stash_read_raw(in, item, size);
	for (; *texts != NULL; texts++)
		**texts = reported_text(said, stash_read_text(in));
}

/* A hash of the known nodes and private parameters. */
static uint64_t reported_delta_hash_names(const struct reported *said)
{
	uint64_t sum = 0;
	VEC_FOREACH (const char *const, id, &said->node_keys)
		sum += hash_text(hash_text(0, *id), reported_node_by_id(said, *id));
	VEC_FOREACH (const char *const, names, &said->privates)
		sum += hash_text(0, *names);
	return sum;
}

static void reported_delta_write_names(const struct reported *said, struct bytes *out)
{
	VEC_FOREACH (struct reported_thing, thing, &said->things) {
		const char **const texts[] = THING_TEXTS(thing);
		if ((thing->uses & (REPORTED_SET_TRAITS | REPORTED_SET_COMPANION)) == 0)
			continue;
		stash_write_number(out, true);
		reported_delta_write_item(thing, sizeof(*thing), texts, out);
	}
	stash_write_number(out, false);
	VEC_FOREACH (const char *const, id, &said->node_keys) {
		stash_write_text(out, *id);
		stash_write_text(out, reported_node_by_id(said, *id));
	}
	stash_write_text(out, NULL);
	VEC_FOREACH (const char *const, names, &said->privates)
		stash_write_text(out, *names);
	stash_write_text(out, NULL);
}

static void reported_delta_apply_thing(struct reported_thing *thing,
				       const struct reported_thing *from)
{
	if ((from->uses & REPORTED_SET_TRAITS) != 0)
		thing->traits = from->traits;
	if ((from->uses & REPORTED_SET_UNIT) != 0)
		thing->unit = from->unit;
	if ((from->uses & REPORTED_SET_AGENT) != 0)
		thing->agent = from->agent;
	if ((from->uses & REPORTED_SET_COMPANION) != 0)
		thing->companion = from->companion;
}

static void reported_delta_apply_names(struct reported *said, struct stash_reader *in)
{
	while (stash_read_number(in) != 0) {
		struct reported_thing thing;
		const char **const texts[] = THING_TEXTS(&thing);
		reported_delta_read_item(said, &thing, sizeof(thing), texts, in);
		reported_delta_apply_thing(reported_thing(said, thing.name), &thing);
	}
	for (const char *id; (id = stash_read_text(in)) != NULL;)
		reported_learn_node(said, reported_text(said, id),
				    reported_text(said, stash_read_text(in)));
	for (const char *names; (names = stash_read_text(in)) != NULL;)
		reported_learn_privates(said, names);
}

struct reported_delta reported_delta_begin(struct reported *said, uint32_t first_document)
{
	const struct reported_delta delta = {
		.said = said,
		.hash = reported_delta_hash_names(said),
		.first_document = first_document,
		.first_event = said->events.count,
		.first_operation = said->operations.count,
		.used_zone = said->assumed.is_used,
	};
	said->assumed.is_used = false;
	VEC_FOREACH (struct reported_thing, thing, &said->things)
		thing->uses = 0;
	return delta;
}

void reported_delta_end(const struct reported_delta *delta)
{
	if (delta->used_zone)
		delta->said->assumed.is_used = true;
}

void reported_delta_write_conditions(const struct reported_delta *delta, struct bytes *out)
{
	VEC_FOREACH (const struct reported_thing, thing, &delta->said->things) {
		if ((thing->uses & (REPORTED_WAS_SYSTEMD | REPORTED_WAS_OTHER)) == 0)
			continue;
		stash_write_text(out, thing->name);
		stash_write_number(out, (thing->uses & REPORTED_WAS_SYSTEMD) != 0);
	}
	stash_write_text(out, NULL);
}

bool reported_delta_check_conditions(const struct reported_delta *delta, struct stash_reader *in)
{
	for (const char *name; (name = stash_read_text(in)) != NULL;) {
		if (reported_is_systemd(delta->said, name) != (stash_read_number(in) != 0))
			return false;
	}
	return true;
}

void reported_delta_write(const struct reported_delta *delta, struct bytes *out)
{
	const struct reported *said = delta->said;
	stash_write_number(out, delta->first_document);
	stash_write_number(out, (int64_t)(said->events.count - delta->first_event));
	for (size_t i = delta->first_event; i < said->events.count; i++) {
		struct reported_event *event = (struct reported_event *)said->events.items + i;
		const char **const texts[] = EVENT_TEXTS(event);
		reported_delta_write_item(event, sizeof(*event), texts, out);
	}
	stash_write_number(out, (int64_t)(said->operations.count - delta->first_operation));
	for (size_t i = delta->first_operation; i < said->operations.count; i++) {
		struct reported_operation *operation =
			(struct reported_operation *)said->operations.items + i;
		const char **const texts[] = OPERATION_TEXTS(operation);
		reported_delta_write_item(operation, sizeof(*operation), texts, out);
	}
	stash_write_number(out, said->assumed.is_used);
	reported_delta_write_names(said, out);
}

void reported_delta_apply(const struct reported_delta *delta, struct stash_reader *in)
{
	struct reported *said = delta->said;
	const int64_t shift = delta->first_document - stash_read_number(in);
	for (int64_t count = stash_read_number(in); count > 0; count--) {
		struct reported_event *event = vec_push(&said->events, sizeof(*event));
		const char **const texts[] = EVENT_TEXTS(event);
		reported_delta_read_item(said, event, sizeof(*event), texts, in);
		event->source = (uint32_t)(event->source + shift);
	}
	for (int64_t count = stash_read_number(in); count > 0; count--) {
		struct reported_operation *operation =
			vec_push(&said->operations, sizeof(*operation));
		const char **const texts[] = OPERATION_TEXTS(operation);
		reported_delta_read_item(said, operation, sizeof(*operation), texts, in);
		operation->source = (uint32_t)(operation->source + shift);
	}
	if (stash_read_number(in) != 0)
		time_zones_use(&said->assumed);
	reported_delta_apply_names(said, in);
}
