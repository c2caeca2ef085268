/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Consults the journal for a new plan: how long the same action took last time, and which undo
 * steps remain from earlier evacuations, stops and moves. */

#include <string.h>

#include "actions/journal.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"

static bool journal_recall_is_same_input(const struct command_input *a,
					 const struct command_input *b)
{
	for (size_t i = 0; i < COMMAND_ARGUMENTS_MAX; i++) {
		if (!same_or_none(a->values[i], b->values[i]))
			return false;
	}
	return a->command == b->command && a->keep == b->keep && a->off == b->off &&
	       a->target_count < 2 && b->target_count < 2;
}

void journal_note_last(struct plan *plan, const struct command_input *input, const char *cluster)
{
	struct journal journal;
	struct error err;
	int64_t last_ms = 0;
	const char *measured = NULL;
	bool read = journal_read(&journal, cluster, &err);
	for (size_t i = 0; read && i < journal.entries.count; i++) {
		const struct journal_entry *entry = journal_entry_at(&journal, i);
		if (entry->took_ms <= 0 || !journal_recall_is_same_input(&entry->input, input))
			continue;
		last_ms = entry->took_ms;
		measured = entry->measured;
	}
	if (last_ms > 0)
		plan_note_add(plan, "last run took %s", CLOCK_DURATION(last_ms));
	if (measured != NULL)
		plan_note_add(plan, "last time, %s", measured);
	journal_done(&journal);
}

static bool journal_recall_is_command(const struct journal_entry *entry, const char *command)
{
	return entry->input.command != NULL && strcmp(entry->input.command->name, command) == 0;
}

/* Whether a command was run for several nodes. An interrupted entry lists only the remaining ones. */
static bool journal_recall_has_several_nodes(const struct journal_entry *entry)
{
	return entry->input.target_count > (entry->state == JOURNAL_BEGUN ? 0 : 1);
}

/* Whether a command with a node argument was run for this node. */
static bool journal_recall_has_node(const struct journal_entry *entry, const char *node)
{
	return same_text(entry->target, node) || same_text(entry->input.values[0], node) ||
	       text_is_among(entry->input.targets, entry->input.target_count, node);
}

static void journal_recall_add_undo(const struct journal_entry *entry, struct vec *steps)
{
	for (size_t i = 0; i < entry->undo_count; i++)
		VEC_PUSH(steps, struct step, entry->undo[i]);
}

/* Collects the undo steps of all evacuations since the node was last restored: a new evacuation may continue an
 * interrupted one. The steps of an evacuation of several nodes cannot be assigned to one, so it discards the steps
 * collected before. Returns when the first one began. */
static int64_t journal_recall_evacuations(const struct journal *journal, const char *node,
					  struct vec *steps)
{
	int64_t begun_ms = 0;
	VEC_FOREACH (const struct journal_entry, entry, &journal->entries) {
		if (steps->count == 0)
			begun_ms = entry->id;
		bool evacuated = journal_recall_is_command(entry, "evacuate");
		bool restored =
			journal_recall_is_command(entry, "restore") && entry->state == JOURNAL_DONE;
		if ((evacuated && journal_recall_has_several_nodes(entry)) ||
		    (restored && journal_recall_has_node(entry, node)))
			steps->count = 0;
		else if (evacuated && journal_recall_has_node(entry, node) &&
			 entry->state != JOURNAL_UNDONE)
			journal_recall_add_undo(entry, steps);
	}
	return begun_ms;
}

/* Whether a later command has changed a meta attribute that `left` would take back. */
static bool journal_recall_overrides(const struct journal_entry *later,
				     const struct journal_entry *left)
{
	for (size_t i = 0; i < left->undo_count; i++) {
		const struct step_change *change = &left->undo[i].change;
		for (size_t j = 0; change->kind == CHANGE_META && j < later->undo_count; j++) {
			if (step_change_overlaps(change, &later->undo[j].change))
				return true;
		}
	}
	return false;
}

/* An interrupted move leaves its constraint, a service's restart leaves servers out of use, and a
 * cleanup leaves a guest unmanaged. Passes the steps that take this back to the same command. */
static void journal_recall_interrupted(const struct journal *journal, struct command_input *input)
{
	static const char self_reverting[] = "service-restart cleanup refresh node-cleanup";
	const bool reverts = text_has_word(self_reverting, input->command->name);
	const struct journal_entry *left = NULL;
	for (size_t i = 0; input->earlier_count == 0 && i < journal->entries.count; i++) {
		const struct journal_entry *entry = journal_entry_at(journal, i);
		if (left != NULL && journal_recall_overrides(entry, left))
			left = NULL;
		if (entry->under_way || !journal_recall_is_same_input(&entry->input, input) ||
		    (!reverts && !journal_recall_is_command(entry, "move")))
			continue;
		/* Only its verification has failed. */
		const bool has_reverted = entry->state == JOURNAL_STOPPED &&
					  entry->done == entry->total && entry->undo_count == 0;
		if (entry->state == JOURNAL_DONE || entry->state == JOURNAL_UNDONE || has_reverted)
			left = NULL;
		else if (left == NULL && entry->undo_count > 0 &&
			 (reverts || entry->state == JOURNAL_BEGUN))
			left = entry;
	}
	if (left != NULL) {
		input->earlier = left->undo;
		input->earlier_count = left->undo_count;
	}
}

struct plan *journal_plan(const struct command_input *input, const char *cluster, struct error *err)
{
	struct command_input knowing = *input;
	struct journal journal;
	struct error ignored;
	struct vec steps = { 0 };
	struct vec stops = { 0 };
	bool read = journal_read(&journal, cluster, &ignored);
	if (read && input->values[0] != NULL && input->target_count < 2)
		knowing.evacuated_ms =
			journal_recall_evacuations(&journal, input->values[0], &steps);
	/* The undo steps of earlier stops have the role that each resource had before. */
	for (size_t i = 0; read && i < journal.entries.count; i++) {
		const struct journal_entry *entry = journal_entry_at(&journal, i);
		if (journal_recall_is_command(entry, "stop"))
			journal_recall_add_undo(entry, &stops);
	}
	if (read)
		journal_recall_interrupted(&journal, &knowing);
	knowing.stopped = stops.items;
	knowing.stopped_count = stops.count;
	knowing.evacuated = steps.count == 0 ? NULL : steps.items;
	knowing.evacuated_count = steps.count;
	struct plan *plan = command_plan(&knowing, err);
	/* The earlier steps are part of `journal`, which is freed below. */
	if (plan != NULL && input->earlier_count == 0)
		plan->earlier_count = 0;
	if (plan != NULL && journal.notice != NULL)
		plan_note_add(plan, "%s", journal.notice);
	if (plan != NULL)
		journal_note_last(plan, input, cluster);
	vec_done(&steps);
	vec_done(&stops);
	journal_done(&journal);
	return plan;
}
