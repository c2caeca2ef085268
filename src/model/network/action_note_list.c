/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects a cluster's action notes from its network documents and its status. */

#include "model/network/action_note_list.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "base/zone.h"
#include "model/cluster.h"
#include "model/network/facts.h"
#include "model/pacemaker.h"
#include "model/shared_state.h"
#include "model/snapshot.h"

/* A cluster with more is not holter's work. */
#define NOTES_MAX 64

/* A time zone is a multiple of the first away from UTC, and less than the second. */
#define ZONE_STEP_MS (15 * CLOCK_MINUTE_MS)
#define ZONE_MAX_MS  (15 * CLOCK_HOUR_MS)

/* The CIB has whole seconds, by a clock that may differ from the operator's. */
#define SKEW_MS 2000

static int action_note_list_newest_first(const void *a, const void *b)
{
	return num_cmp(&((const struct action_note *)b)->id, &((const struct action_note *)a)->id);
}

static void action_note_list_add(struct action_notes *notes, const struct network_note *kept,
				 struct arena *arena)
{
	struct action_note note;
	if (notes->count == NOTES_MAX || !action_note_parse_begin(kept->begun, arena, &note))
		return;
	action_note_parse_end(text_or(kept->ended, ""), arena, &note);
	note.holder = kept->node;
	note.is_abandoned = kept->is_abandoned;
	if (notes->items == NULL)
		notes->items = arena_array(arena, NOTES_MAX, sizeof(*notes->items));
	notes->items[notes->count++] = note;
}

/* A status that was recorded with 1.1.0 has the notes among its attributes. */
static void action_note_list_add_recorded(struct action_notes *notes, const struct pcmk_node *node,
					  struct arena *arena)
{
	for (size_t i = 0; i < node->attribute_count; i++) {
		const struct pcmk_attribute *a = &node->attributes[i];
		if (!text_has_prefix(a->name, ACTION_NOTE_BEGUN))
			continue;
		const char *result = arena_printf(arena, ACTION_NOTE_ENDED "%s",
						  a->name + strlen(ACTION_NOTE_BEGUN));
		action_note_list_add(
			notes,
			&(struct network_note){ .node = node->name,
						.begun = text_or(a->value, ""),
						.ended = pcmk_attribute(node, result) },
			arena);
	}
}

struct action_notes action_note_list(const struct cluster *cluster, struct arena *arena)
{
	struct action_notes notes = { 0 };
	if (cluster == NULL || cluster->pacemaker == NULL)
		return notes;
	for (size_t i = 0; i < cluster->snapshot->network_count; i++) {
		const struct section *section = cluster->snapshot->network[i].section;
		for (size_t k = 0; section != NULL && k < section->data.network->note_count; k++)
			action_note_list_add(&notes, &section->data.network->notes[k], arena);
	}
	for (size_t i = 0; i < cluster->pacemaker->node_count; i++)
		action_note_list_add_recorded(&notes, &cluster->pacemaker->nodes[i], arena);
	if (notes.count > 1)
		qsort(notes.items, notes.count, sizeof(*notes.items),
		      action_note_list_newest_first);
	return notes;
}

/* The CIB's time is in the unknown zone of the node that wrote it. */
const struct action_note *action_note_list_at_last_change(const struct action_notes *notes,
							  const struct cluster *cluster)
{
	int64_t local_ms;
	if (notes->count == 0 ||
	    !clock_parse(cluster->pacemaker->summary.last_change.text, &zone_utc, &local_ms))
		return NULL;
	for (size_t i = 0; i < notes->count; i++) {
		const struct action_note *note = &notes->items[i];
		const int64_t after_ms = local_ms + SKEW_MS - note->id;
		if (llabs(after_ms) < ZONE_MAX_MS &&
		    (after_ms + ZONE_MAX_MS) % ZONE_STEP_MS <= action_note_span_ms(note) + SKEW_MS)
			return note;
	}
	return NULL;
}

const struct shared_state *action_note_list_shared(const struct cluster *cluster,
						   int64_t watched_ms, struct arena *arena)
{
	for (size_t i = 0; i < cluster->snapshot->network_count; i++) {
		const struct section *section = cluster->snapshot->network[i].section;
		if (section == NULL || section->data.network->shared_state == NULL)
			continue;
		struct shared_state state =
			shared_state_parse(section->data.network->shared_state, arena);
		state.watched_ms = watched_ms;
		state.epoch = shared_state_epoch(cluster);
		return arena_copy(arena, &state, 1, sizeof(state));
	}
	return NULL;
}
