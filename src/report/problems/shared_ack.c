/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Ties a shared acknowledgment to the incident that it was given for, as bad as that was then. */

#include "report/problems/shared_ack.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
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

static bool shared_ack_is_worse(struct shared_harm now, struct shared_harm then)
{
	return now.severity > then.severity || now.services > then.services ||
	       now.causes > MAX(then.causes, 1) ||
	       problem_fails_much_more(now.percent, then.percent);
}

static bool shared_ack_names(const struct shared_entry *ack, enum problem_code id,
			     const char *subject)
{
	const char *code = problem_code_name(id);
	const size_t len = strlen(code);
	return strncmp(ack->what, code, len) == 0 && ack->what[len] == ':' &&
	       strcmp(ack->what + len + 1, subject) == 0;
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

enum shared_cover shared_ack_find(const struct item *item, int64_t now_ms,
				  const struct shared_entry **ack)
{
	const struct shared_state *state = item->problems->shared;
	for (size_t i = 0; state != NULL && i < state->count; i++) {
		const struct shared_entry *e = &state->entries[i];
		if (e->kind != SHARED_ACK || e->until_ms <= now_ms ||
		    e->from_ms > now_ms + SKEW_MS || !shared_ack_is_about(e, item))
			continue;
		const struct live_incident *incident =
			item->incident != NULL ? item->incident
					       : live_incident_of(item->problems, item->cause);
		if (shared_ack_is_worse(shared_ack_measure(item->problems, item->cause, incident),
					e->harm))
			continue;
		*ack = e;
		return shared_ack_judge_start(e, item, incident);
	}
	return SHARED_COVERS_NOT;
}

struct shared_change shared_ack_make(const struct world_cluster *wc, const char *code,
				     const char *subject, struct shared_entry like,
				     struct arena *arena)
{
	const struct problems *problems = wc->problems;
	struct shared_entry *added = arena_array(arena, problems->count, sizeof(*added));
	struct shared_change change = { .added = added,
					.code = arena_strdup(arena, code),
					.subject = arena_strdup(arena, subject) };
	/* Every node logs it. */
	char masked[512];
	const char *reason = text_or(like.reason, "");
	like.reason = arena_strdup(
		arena, secret_mask_line(reason, strlen(reason), masked, sizeof(masked)));
	like.user = arena_strdup(arena, like.user);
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
