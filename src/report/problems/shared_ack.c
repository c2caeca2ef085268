/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Ties a shared acknowledgment to the incident that it was given for, as bad as that was then. */

#include "report/problems/shared_ack.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "diagnosis/changes/old_values.h"
#include "report/problems/author.h"

/* The clocks of the operators and the nodes may differ by this much. */
#define SKEW_MS 3000

/* It counts only causes of the same kind, since consoles that began at different times can group
 * the others differently. */
static struct shared_harm shared_ack_measure(const struct problems *problems,
					     const struct problem *p,
					     const struct live_incident *incident)
{
	struct shared_harm harm = { .severity = p->severity,
				    .percent = problem_failing_percent(p) };
	if (incident != NULL) {
		harm.severity = severity_worse(p->severity, incident->severity);
		harm.services = (int64_t)live_incident_count_hit(incident);
		for (size_t i = 0; i < incident->root_count; i++)
			harm.causes += problems->items[incident->roots[i]].id == p->id;
	}
	return harm;
}

static bool shared_ack_has_code(const struct shared_entry *ack, enum problem_code id)
{
	const char *code = problem_code_name(id);
	return text_has_prefix(ack->what, code) && ack->what[strlen(code)] == ':';
}

static bool shared_ack_is_worse(const struct shared_entry *ack, const struct item *item,
				const struct live_incident *incident)
{
	const struct shared_harm now = shared_ack_measure(item->problems, item->cause, incident);
	const struct shared_harm *then = &ack->harm;
	/* One fault can leave many lesser ones behind, but a further node is always news. */
	const bool are_causes_alike =
		shared_ack_has_code(ack, item->cause->id) || item->cause->about.kind == ENTITY_NODE;
	return now.severity > then->severity || now.services > then->services ||
	       (are_causes_alike && now.causes > MAX(then->causes, 1)) ||
	       problem_fails_much_more(now.percent, then->percent);
}

static bool shared_ack_names(const struct shared_entry *ack, enum problem_code id,
			     const char *subject)
{
	return shared_ack_has_code(ack, id) && strcmp(strchr(ack->what, ':') + 1, subject) == 0;
}

/* An incident keeps its acknowledgment while its cause turns into another, as when a lost node has
 * been fenced. */
static bool shared_ack_is_about(const struct shared_entry *ack, const struct item *item)
{
	for (size_t i = 0; item->incident != NULL && i < item->incident->stage_count; i++) {
		const struct live_stage *stage = &item->incident->stages[i];
		if (shared_ack_names(ack, stage->code, stage->subject))
			return true;
	}
	return shared_ack_names(ack, item->cause->id, item->cause->subject);
}

static enum shared_cover shared_ack_judge_start(const struct shared_entry *ack,
						const struct item *item,
						const struct live_incident *incident)
{
	const int64_t limit_ms = ack->from_ms + SKEW_MS;
	int64_t began_ms = incident == NULL ? item->cause->since_ms : incident->began_ms;
	const int64_t watched_ms = item->problems->shared->watched_ms;
	const bool is_found_late = began_ms > limit_ms && watched_ms > limit_ms &&
				   began_ms >= watched_ms &&
				   began_ms - watched_ms <= SHARED_STATE_LEARNING_MS;
	if (is_found_late)
		began_ms = -1;
	/* An override is as old as its setting's last change. */
	if (began_ms < 0 && ack->settings[0] != '\0' && item->cause->change != NULL)
		began_ms = item->cause->change->at_ms;
	if (began_ms >= 0)
		return began_ms <= limit_ms ? SHARED_COVERS : SHARED_COVERS_NOT;
	const bool was_seen = incident != NULL && incident->seen_ms <= limit_ms;
	return was_seen || shared_state_is_untouched(item->problems->shared, ack)
		       ? SHARED_COVERS
		       : SHARED_MAY_COVER;
}

static enum shared_cover shared_ack_judge(const struct shared_entry *ack, const struct item *item)
{
	const bool is_known =
		item->incident != NULL && same_text(ack->incident, item->incident->id);
	if (ack->kind != SHARED_ACK || ack->cover == SHARED_OUTGROWN ||
	    !(is_known || shared_ack_is_about(ack, item)))
		return SHARED_COVERS_NOT;
	const struct live_incident *incident =
		item->incident != NULL ? item->incident
				       : live_incident_of(item->problems, item->cause);
	const enum shared_cover cover = is_known && ack->cover == SHARED_COVERS
						? SHARED_COVERS
						: shared_ack_judge_start(ack, item, incident);
	return cover != SHARED_COVERS_NOT && shared_ack_is_worse(ack, item, incident)
		       ? SHARED_OUTGROWN
		       : cover;
}

enum shared_cover shared_ack_find(const struct item *item, int64_t now_ms,
				  const struct shared_entry **ack)
{
	const struct shared_state *state = item->problems->shared;
	for (size_t i = 0; state != NULL && i < state->count; i++) {
		*ack = &state->entries[i];
		const enum shared_cover cover = shared_ack_judge(*ack, item);
		if (cover != SHARED_COVERS_NOT && cover != SHARED_OUTGROWN &&
		    (*ack)->until_ms > now_ms && (*ack)->from_ms <= now_ms + SKEW_MS)
			return cover;
	}
	return SHARED_COVERS_NOT;
}

static void shared_ack_recall(struct shared_entry *ack, const struct shared_state *before,
			      struct arena *arena)
{
	for (size_t i = 0; before != NULL && i < before->count; i++) {
		const struct shared_entry *old = &before->entries[i];
		if (old->from_ms == ack->from_ms && strcmp(old->what, ack->what) == 0) {
			ack->cover = old->cover;
			ack->incident = arena_strdup(arena, old->incident);
		}
	}
}

void shared_ack_follow(struct problems *problems, const struct problems *before)
{
	const struct shared_state *state = problems->shared;
	const struct live_incidents *all = live_incident_list(problems);
	for (size_t i = 0; state != NULL && i < state->count; i++) {
		struct shared_entry *ack = &state->entries[i];
		shared_ack_recall(ack, before == NULL ? NULL : before->shared, problems->arena);
		for (size_t k = 0; k < all->open_count; k++) {
			const struct item item = item_of_incident(problems, &all->items[k]);
			const enum shared_cover cover = shared_ack_judge(ack, &item);
			if (cover == SHARED_COVERS_NOT)
				continue;
			ack->cover = cover;
			ack->incident = all->items[k].id;
			break;
		}
	}
}

struct shared_change shared_ack_make(const struct world_cluster *wc, const char *code,
				     const char *subject, struct shared_entry like,
				     struct arena *arena)
{
	const struct problems *problems = wc->problems;
	struct shared_entry *added = arena_array(arena, problems->count, sizeof(*added));
	struct shared_change change = { .added = added,
					.code = arena_strdup(arena, code),
					.subject = arena_strdup(arena, subject),
					.user = arena_strdup(arena, like.user) };
	/* Every node logs it. */
	char masked[512];
	const char *reason = text_or(like.reason, "");
	like.reason = arena_strdup(
		arena, secret_mask_line(reason, strlen(reason), masked, sizeof(masked)));
	like.user = change.user;
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (strcmp(p->code, code) != 0 || !problem_has_subject(p, subject))
			continue;
		/* `subject` can be another name of its node. */
		if (subject != NULL)
			change.subject = arena_strdup(arena, p->subject);
		const char *setting = author_setting(wc, i, arena);
		const bool is_configured = setting != NULL && setting[0] != '#';
		like.what = arena_printf(arena, "%s:%s", code, p->subject);
		like.settings = arena_strdup(arena, text_or(setting, ""));
		like.epoch = is_configured ? shared_state_epoch(wc->cluster) : 0;
		like.harm = shared_ack_measure(problems, p, live_incident_of(problems, p));
		if (like.until_ms > like.from_ms)
			added[change.added_count++] = like;
	}
	change.is_ahead = like.until_ms > like.from_ms && change.added_count == 0;
	return change;
}
