/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An acknowledgment names one problem. It also covers what that problem turns into within its
 * incident, until the incident gets worse. */

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/fault_place.h"
#include "diagnosis/incidents/update.h"

#define STAGES_MAX 8

static bool acknowledgment_is_stage(const struct live_stage *stage, const struct problem *p)
{
	return stage->code == p->id && same_text(stage->subject, p->subject);
}

static struct live_stage acknowledgment_make_stage(const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	return (struct live_stage){
		.code = it->cause.id,
		.subject = it->cause.subject,
		.place = it->place,
		.severity = it->cause.severity,
		.harm = draft->does_harm + draft->down.count + draft->failing.count,
	};
}

/* Puts the current cause first, and drops the stages that the incident has outgrown. */
static void acknowledgment_note_stage(const struct incident_update *update,
				      struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	const struct live_stage now = acknowledgment_make_stage(draft);
	const bool is_present = it->cause_gone_ms < 0;
	struct live_stage *stages = arena_array(update->scratch, it->stage_count + 1, sizeof(now));
	size_t count = 0;
	if (is_present)
		stages[count++] = now;
	for (size_t i = 0; i < it->stage_count && count < STAGES_MAX; i++) {
		const struct live_stage *stage = &it->stages[i];
		const bool is_worse = now.severity > stage->severity || now.harm > stage->harm ||
				      now.place.depth > stage->place.depth;
		if (!is_worse && !(is_present && acknowledgment_is_stage(stage, &it->cause)))
			stages[count++] = *stage;
	}
	it->stages = stages;
	it->stage_count = it->phase == LIVE_OVER ? 0 : count;
}

static bool acknowledgment_covers(const struct live_stage *stage, bool is_present,
				  const struct incident_root *root)
{
	const struct fault_place *known = &stage->place;
	const struct fault_place *place = &root->place;
	if (root->problem->id == stage->code || root->problem->severity > stage->severity)
		return false;
	/* Next to the problem itself, only its lesser symptoms are nothing new. */
	if (is_present && (place->depth >= known->depth || root->problem->kind == PROBLEM_LOSS))
		return false;
	if (known->is_standing && !place->is_standing && !place->is_passing)
		return false;
	if (known->at.node != NULL && !same_text(known->at.node, place->at.node))
		return false;
	return fault_place_overlaps(&known->at, &place->at) ||
	       (known->depth >= DEPTH_HOST && !place->is_primary);
}

static void acknowledgment_spread(const struct incident_update *update,
				  const struct incident_draft *draft,
				  const struct live_stage *stage)
{
	const struct history_ack *ack = history_ack(update->history, problem_code_name(stage->code),
						    stage->subject, update->now_ms);
	/* One for all subjects mutes a rule, and does not show that anybody knows of this fault. */
	if (ack == NULL || (ack->subject == NULL && stage->subject[0] != '\0'))
		return;
	bool is_present = false;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next)
		is_present = is_present || acknowledgment_is_stage(stage, root->problem);
	/* An aftermath that has become the cause is a fault of its own. */
	if (!is_present && stage->place.depth >= DEPTH_HOST && draft->it.place.depth < DEPTH_HOST)
		return;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next) {
		struct problem *p = &update->items[root->index];
		if (p->acked_until_ms != 0 || !acknowledgment_covers(stage, is_present, root))
			continue;
		p->acked_until_ms = ack->until_ms;
		p->acked_by = arena_strdup(update->problems->arena, ack->by == NULL ? "" : ack->by);
	}
}

void acknowledgment_follow(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	acknowledgment_note_stage(update, draft);
	for (size_t i = 0; update->history != NULL && i < it->stage_count; i++)
		acknowledgment_spread(update, draft, &it->stages[i]);
	/* An acknowledgment also covers the time after the last problem. */
	if (draft->first == NULL) {
		if (it->phase != LIVE_OVER && update->history != NULL)
			it->is_acked |= history_ack(update->history, it->cause.code,
						    it->cause.subject, update->now_ms) != NULL;
		return;
	}
	it->is_acked = true;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next)
		it->is_acked = it->is_acked && root->problem->acked_until_ms > update->now_ms;
}
