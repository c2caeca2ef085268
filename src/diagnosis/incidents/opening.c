/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens an incident for a fault that no existing one explains. */

#include <inttypes.h>

#include "base/arena.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/update.h"
#include "diagnosis/wording/sentence.h"

/* A first look can come right after a node's loss, while its effects are still spreading. */
static int64_t opening_date_onset(const struct incident_update *update,
				  const struct incident_root *root)
{
	const int64_t since_ms = root->problem->since_ms;
	return root->location.is_lost_node && since_ms <= update->now_ms ? since_ms : -1;
}

/* A notice can be days old when it turns into a fault. */
static bool opening_was_old_notice(const struct incident_update *update, const struct problem *p)
{
	return history_was_notice(update->history, p->code, p->subject) &&
	       !incident_is_within(update, p->since_ms, INCIDENT_SPREAD_MS);
}

struct incident_draft *opening_for_root(struct incident_update *update,
					const struct incident_root *root)
{
	const bool is_witnessed = update->before != NULL;
	struct incident_draft *draft = &update->drafts[update->count++];
	*draft = (struct incident_draft){ .is_new = true };
	draft->it = (struct live_incident){
		.id = root->key,
		.phase = LIVE_STANDING,
		.cause = *root->problem,
		.location = root->location,
		.began_ms = root->problem->since_ms,
		.is_from_start = !is_witnessed,
		.seen_ms = update->now_ms,
		.rose_ms = update->now_ms,
		.ended_ms = -1,
		.outage_ms = -1,
		.served_ms = -1,
		.active_ms = is_witnessed ? update->now_ms : opening_date_onset(update, root),
		.cause_gone_ms = -1,
		.better_ms = -1,
		.empty_ms = -1,
	};
	if (!is_witnessed)
		return draft;
	draft->it.id =
		arena_printf(update->scratch, "%s@%" PRId64, root->key, update->now_ms / 1000);
	if (draft->it.began_ms < 0 || opening_was_old_notice(update, root->problem))
		draft->it.began_ms = update->now_ms;
	return draft;
}

struct incident_draft *opening_for_level(struct incident_update *update,
					 const struct service_level *level)
{
	struct problem symptom = {
		.severity = level->severity,
		.id = level->was_down ? PROBLEM_BACKEND_DOWN : PROBLEM_BACKEND_DEGRADED,
		.about = { .kind = ENTITY_BACKEND,
			   .name = level->service,
			   .proxy = level->service },
		.service = level->service,
		.subject = level->service,
		.statement = { .name = level->service, .verb = VERB_IS, .state = "failing" },
		.evidence = "no problem explains its state",
		.since_ms = update->before == NULL ? -1 : update->now_ms,
		.basis = BASIS_OBSERVED,
		.cause = PROBLEM_NO_CAUSE,
	};
	if (!level->is_backend)
		symptom.id = PROBLEM_RESOURCE_STOPPED;
	symptom.code = problem_code_name(symptom.id);
	symptom.text = sentence_whole(&symptom.statement, update->scratch);
	const struct incident_root root = {
		.problem = &symptom,
		.key = arena_printf(update->scratch, "%s:%s", symptom.code, symptom.subject),
		.location = { .depth = DEPTH_CLIENTS, .at = symptom.about },
	};
	return opening_for_root(update, &root);
}
