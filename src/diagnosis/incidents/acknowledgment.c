/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Applies acknowledgments to incidents. An acknowledgment names one problem, and also covers
 * whatever that turns into within its incident. It lasts until the problem or the incident gets
 * worse. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/fault_location.h"
#include "diagnosis/incidents/update.h"

#define STAGES_MAX 8

/* One for all subjects mutes a rule, and does not show that anybody knows of this fault. */
static bool acknowledgment_mutes_rule(const struct history_ack *ack, const char *subject)
{
	return ack != NULL && ack->subject == NULL && subject[0] != '\0';
}

static struct live_ack *acknowledgment_find(const struct live_incident *it, int64_t until_ms)
{
	for (size_t i = 0; i < it->ack_count; i++) {
		if (it->acks[i].until_ms == until_ms)
			return &it->acks[i];
	}
	return NULL;
}

/* The acknowledgment of a problem, unless there is none or the incident has outgrown it. */
static const struct history_ack *acknowledgment_get(const struct incident_update *update,
						    const struct live_incident *it,
						    enum problem_code code, const char *subject)
{
	const struct history_ack *ack =
		history_ack(update->history, problem_code_name(code), subject, update->now_ms);
	const struct live_ack *known = ack == NULL ? NULL : acknowledgment_find(it, ack->until_ms);
	return known != NULL && known->is_outgrown ? NULL : ack;
}

/* Scripts acknowledge ahead of their work, whose first symptom is rarely its worst. */
static bool acknowledgment_is_ahead(const struct incident_update *update,
				    const struct live_incident *it,
				    const struct incident_root *root)
{
	const struct live_incidents *before = update->before;
	if (before == NULL || it->is_from_start)
		return false;
	for (size_t i = 0; i < before->open_count; i++) {
		const struct names *members = &before->items[i].members;
		if (text_is_among(members->items, members->count, root->key))
			return false;
	}
	return true;
}

static void acknowledgment_clear(struct problem *p)
{
	p->acked_until_ms = 0;
	p->acked_by = NULL;
}

/* `it->acks` must have room for one more. */
static void acknowledgment_limit(const struct incident_update *update, struct live_incident *it,
				 const struct incident_root *root)
{
	struct problem *p = &update->items[root->index];
	struct live_ack *known = acknowledgment_find(it, p->acked_until_ms);
	const int64_t percent = problem_failing_percent(p);
	enum severity severity = p->severity;
	if (root->index == it->lead)
		severity = severity_worse(severity, live_incident_floor(update->after, it).current);
	/* A holter that has just started needs several polls to see all of the impact. */
	const bool is_learning = it->is_from_start && update->is_continuous &&
				 incident_is_within(update, it->seen_ms, INCIDENT_SPREAD_MS);
	if (known == NULL || is_learning) {
		if (known == NULL)
			known = &it->acks[it->ack_count++];
		known->until_ms = p->acked_until_ms;
		known->is_ahead = acknowledgment_is_ahead(update, it, root);
		known->severity = severity_worse(known->severity, severity);
		known->percent = MAX(known->percent, percent);
		known->services = MAX(it->cost_count, live_incident_count_hit(it));
	}
	const bool fails_more = problem_fails_much_more(percent, known->percent);
	/* Whoever expects some errors has not accepted an outage. */
	if (known->is_ahead)
		known->is_outgrown |= p->of_clients && severity == SEVERITY_CRITICAL;
	else if (severity > known->severity || fails_more ||
		 live_incident_count_hit(it) > known->services)
		known->is_outgrown = true;
	if (known->is_outgrown)
		acknowledgment_clear(p);
}

/* Records how bad each acknowledged problem is at first, and clears those that get worse. A muted
 * rule does not mute services that are worse off than its problem says. */
static void acknowledgment_limit_all(const struct incident_update *update,
				     struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	struct live_ack *acks =
		arena_array(update->scratch, it->ack_count + it->root_count, sizeof(*acks));
	size_t count = 0;
	for (size_t i = 0; i < it->ack_count && it->phase != LIVE_OVER; i++) {
		if (it->acks[i].until_ms > update->now_ms)
			acks[count++] = it->acks[i];
	}
	it->acks = acks;
	it->ack_count = count;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next) {
		struct problem *p = &update->items[root->index];
		if (p->acked_until_ms == 0)
			continue;
		const struct history_ack *ack =
			history_ack(update->history, p->code, p->subject, update->now_ms);
		if (!acknowledgment_mutes_rule(ack, p->subject))
			acknowledgment_limit(update, it, root);
		else if (root->index == it->lead &&
			 live_incident_floor(update->after, it).current > p->severity)
			acknowledgment_clear(p);
	}
}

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
		.location = it->location,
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
				      now.location.depth > stage->location.depth;
		if (!is_worse && !(is_present && acknowledgment_is_stage(stage, &it->cause)))
			stages[count++] = *stage;
	}
	it->stages = stages;
	it->stage_count = it->phase == LIVE_OVER ? 0 : count;
}

static bool acknowledgment_covers(const struct live_stage *stage, bool is_present,
				  const struct incident_root *root)
{
	const struct fault_location *known = &stage->location;
	const struct fault_location *location = &root->location;
	if (root->problem->id == stage->code || root->problem->severity > stage->severity)
		return false;
	/* Next to the problem itself, only its lesser symptoms are nothing new. */
	if (is_present && (location->depth >= known->depth || root->problem->kind == PROBLEM_LOSS))
		return false;
	if (known->is_standing && !location->is_standing && !location->is_passing)
		return false;
	if (known->at.node != NULL && !same_text(known->at.node, location->at.node))
		return false;
	return fault_location_overlaps(&known->at, &location->at) ||
	       (known->depth >= DEPTH_HOST && !location->is_primary);
}

static void acknowledgment_spread(const struct incident_update *update,
				  const struct incident_draft *draft,
				  const struct live_stage *stage)
{
	const struct history_ack *ack =
		acknowledgment_get(update, &draft->it, stage->code, stage->subject);
	if (ack == NULL || acknowledgment_mutes_rule(ack, stage->subject))
		return;
	bool is_present = false;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next)
		is_present = is_present || acknowledgment_is_stage(stage, root->problem);
	/* An aftermath that has become the cause is a fault of its own. */
	if (!is_present && stage->location.depth >= DEPTH_HOST &&
	    draft->it.location.depth < DEPTH_HOST)
		return;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next) {
		struct problem *p = &update->items[root->index];
		if (p->acked_until_ms != 0 || !acknowledgment_covers(stage, is_present, root))
			continue;
		p->acked_until_ms = ack->until_ms;
		p->acked_by = arena_strdup(update->problems->arena, ack->by == NULL ? "" : ack->by);
	}
}

/* Whether an incident without a problem is acknowledged. A level can outlast the acknowledgment of
 * its problem, and one that no rule has explained is not muted with any rule. */
static bool acknowledgment_remains(const struct incident_update *update,
				   const struct incident_draft *draft)
{
	const struct live_incident *it = &draft->it;
	if (it->is_acked && !draft->does_harm)
		return true;
	if (it->phase == LIVE_OVER || update->history == NULL)
		return false;
	const struct history_ack *ack =
		acknowledgment_get(update, it, it->cause.id, it->cause.subject);
	if (acknowledgment_mutes_rule(ack, it->cause.subject))
		return it->is_acked &&
		       live_incident_floor(update->after, it).current <= it->cause.severity;
	return ack != NULL;
}

void acknowledgment_follow(const struct incident_update *update, struct incident_draft *draft)
{
	struct live_incident *it = &draft->it;
	acknowledgment_note_stage(update, draft);
	if (update->history != NULL)
		acknowledgment_limit_all(update, draft);
	for (size_t i = 0; update->history != NULL && i < it->stage_count; i++)
		acknowledgment_spread(update, draft, &it->stages[i]);
	if (draft->first == NULL) {
		it->is_acked = acknowledgment_remains(update, draft);
		return;
	}
	it->is_acked = true;
	for (const struct incident_root *root = draft->first; root != NULL; root = root->next)
		it->is_acked = it->is_acked && root->problem->acked_until_ms > update->now_ms;
}
