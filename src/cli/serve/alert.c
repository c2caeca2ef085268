/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Matches the alerts that on-problem has been sent to the current incidents, even if ids change. */

#include "cli/serve/alert.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/incidents/levels.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/reason.h"
#include "model/visibility.h"
#include "model/world.h"

/* What is still found this long after a source was lost does not depend on fresh data from it. */
#define OUTLAST_MS 300000

#define TOPICS_MAX 64

static const char *alert_key(const char *code, const char *subject, struct arena *arena)
{
	return arena_printf(arena, "%s:%s", code, subject);
}

static bool alert_is_all_read(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (visibility_expects_data(source) && !visibility_was_ever_seen(source))
			return false;
	}
	return true;
}

/* Nothing was found with a source that has never been read, so nothing vanishes with it. */
static bool alert_is_loss_of_visibility(const struct snapshot *snapshot, const struct problem *p)
{
	if (p->kind != PROBLEM_UNREAD)
		return false;
	const struct snapshot_source *source = snapshot_source_find(snapshot, p->subject, 0);
	return source == NULL || visibility_was_ever_seen(source);
}

struct alert_index alert_index_make(const struct world_cluster *wc, int64_t now_ms)
{
	const struct live_incidents *all = live_incident_list(wc->problems);
	struct alert_index index = {
		.problems = wc->problems,
		.arena = arena_new(),
		.is_whole = alert_is_all_read(wc->cluster->snapshot),
	};
	index.urgencies = arena_array(index.arena, all->open_count, sizeof(*index.urgencies));
	for (size_t i = 0; i < all->open_count; i++) {
		index.urgencies[i] = urgency_of(wc->problems, &all->items[i], now_ms, index.arena);
		const struct names outage = index.urgencies[i].held.outage;
		for (size_t k = 0; k < outage.count; k++)
			map_add(&index.services, outage.items[k], i);
	}
	for (size_t i = 0; i < all->count; i++) {
		const struct live_incident *incident = &all->items[i];
		map_add(&index.ids, incident->id, i);
		if (incident->phase > LIVE_STANDING && incident->cause.subject[0] != '\0')
			map_add(&index.subjects, incident->cause.subject, i);
	}
	for (size_t i = 0; i < wc->problems->count; i++) {
		const struct problem *p = &wc->problems->items[i];
		const struct live_incident *incident = live_incident_of(wc->problems, p);
		if (incident == NULL || p->severity <= SEVERITY_INFO)
			continue;
		map_add(p->cause == PROBLEM_NO_CAUSE ? &index.roots : &index.related,
			alert_key(p->code, p->subject, index.arena), p->incident - 1);
		if (p->acked_until_ms == 0 && !incident->is_acked &&
		    alert_is_loss_of_visibility(wc->cluster->snapshot, p))
			VEC_ADD(&index.unread, size_t, i);
	}
	return index;
}

void alert_index_done(struct alert_index *index)
{
	map_done(&index->ids);
	map_done(&index->roots);
	map_done(&index->related);
	map_done(&index->subjects);
	map_done(&index->services);
	vec_done(&index->unread);
	arena_free(index->arena);
}

void alert_done(struct alert *alert)
{
	VEC_FOREACH (struct alert_service, service, &alert->services)
		free(service->name);
	vec_done(&alert->services);
	vec_done(&alert->topics);
	message_done(&alert->message);
}

void alert_add_services(struct alert *alert, struct names services, int64_t now_ms)
{
	struct map known = { 0 };
	VEC_FOREACH (const struct alert_service, service, &alert->services)
		map_add(&known, service->name, known.used);
	for (size_t i = 0; i < services.count; i++) {
		const size_t at = map_get(&known, services.items[i]);
		if (at == MAP_NONE) {
			VEC_ADD(&alert->services, struct alert_service,
				.name = xstrdup(services.items[i]), .served_ms = -1,
				.outages = { 1, { now_ms } });
			continue;
		}
		struct alert_service *service = (struct alert_service *)alert->services.items + at;
		if (service->is_released)
			flapping_add(&service->outages, now_ms);
		service->is_released = false;
	}
	map_done(&known);
}

/* Files store these, so they are made of fixed words. */
static uint32_t alert_hash_topic(const struct problem *cause, enum reason_kind reason,
				 const struct remedy_step *step)
{
	uint64_t hash = hash_text(hash_text(0, cause->code), cause->subject);
	if (step != NULL)
		return (uint32_t)hash_text(hash_text(hash, remedy_kind_word(step->kind)),
					   text_or(remedy_task_word(step->task), ""));
	if (reason != REASON_UNKNOWN)
		hash = hash_text(hash, text_or(reason_kind_word(reason), ""));
	return (uint32_t)hash;
}

static bool alert_has_topic_hash(const struct alert *alert, uint32_t hash)
{
	VEC_FOREACH (const uint32_t, topic, &alert->topics) {
		if (*topic == hash)
			return true;
	}
	return false;
}

void alert_add_topic_hash(struct alert *alert, uint32_t hash)
{
	uint32_t *topics = alert->topics.items;
	if (alert_has_topic_hash(alert, hash))
		return;
	if (alert->topics.count == TOPICS_MAX)
		memmove(topics, topics + 1, --alert->topics.count * sizeof(*topics));
	VEC_PUSH(&alert->topics, uint32_t, hash);
}

void alert_add_topic(struct alert *alert, const struct problem *cause,
		     const struct remedy_step *step)
{
	/* The next time, its reason may not be known yet. */
	alert_add_topic_hash(alert, alert_hash_topic(cause, REASON_UNKNOWN, step));
	alert_add_topic_hash(alert, alert_hash_topic(cause, reason_kind_of(cause->reason), step));
}

bool alert_has_topic(const struct alert *alert, const struct problem *cause,
		     const struct remedy_step *step)
{
	return alert_has_topic_hash(alert,
				    alert_hash_topic(cause, reason_kind_of(cause->reason), step));
}

/* Tries two keys, each of which may be NULL. */
static const struct live_incident *alert_look_up(const struct alert_index *index,
						 const struct map *map, const char *key,
						 const char *other)
{
	size_t at = map_get(map, key);
	if (at == MAP_NONE)
		at = map_get(map, other);
	return at == MAP_NONE ? NULL : &index->problems->incidents->items[at];
}

const struct live_incident *alert_find_outage(const struct alert *alert,
					      const struct alert_index *index)
{
	VEC_FOREACH (const struct alert_service, service, &alert->services) {
		const struct live_incident *incident =
			alert_look_up(index, &index->services, service->name, NULL);
		if (incident != NULL && (!service->is_released || alert->state == ALERT_ENDED))
			return incident;
	}
	return NULL;
}

bool alert_has_outage(const struct alert *alert, const struct alert_index *index,
		      const struct live_incident *incident)
{
	const size_t at = (size_t)(incident - index->problems->incidents->items);
	size_t named = 0;
	VEC_FOREACH (const struct alert_service, service, &alert->services)
		named += map_get(&index->services, service->name) == at;
	return named == index->urgencies[at].held.outage.count &&
	       (named > 0 || alert->services.count == 0);
}

bool alert_is_served(const struct alert *alert, const struct alert_index *index)
{
	VEC_FOREACH (const struct alert_service, service, &alert->services) {
		if (!levels_is_served(index->problems->path, service->name))
			return false;
	}
	return alert->services.count > 0;
}

static const struct live_incident *alert_find_by_id(struct alert *alert,
						    const struct alert_index *index)
{
	const char *id = alert->message.texts[MESSAGE_INCIDENT];
	for (size_t merges = 0; merges < index->ids.used; merges++) {
		const struct live_incident *incident = alert_look_up(index, &index->ids, id, NULL);
		if (incident == NULL || incident->merged_into == NULL)
			return incident;
		alert->is_merged = true;
		id = incident->merged_into;
	}
	return NULL;
}

const struct live_incident *alert_find_incident(struct alert *alert, struct alert_index *index)
{
	const struct live_incident *outage = alert_find_outage(alert, index);
	char *const *texts = alert->message.texts;
	if (outage != NULL) {
		const struct live_incident *former =
			alert_look_up(index, &index->ids, texts[MESSAGE_INCIDENT], NULL);
		alert->was_handed_over |=
			former != NULL && former != outage && former->merged_into == NULL;
		alert->is_merged = false;
		return outage;
	}
	const char *first = alert_key(texts[MESSAGE_CODE], texts[MESSAGE_SUBJECT], index->arena);
	const struct live_incident *known = alert_find_by_id(alert, index);
	const bool is_open = known != NULL && known->phase != LIVE_OVER;
	/* Receivers pair messages by code and subject, so a namesake must not end before it. */
	if (is_open && alert->state == ALERT_BEGUN)
		map_add(&index->related, first, map_get(&index->ids, known->id));
	if (is_open && !alert->is_merged)
		return known;

	const char *last = is_open ? NULL : texts[MESSAGE_CAUSE];
	const struct live_incident *found = alert_look_up(index, &index->roots, last, first);
	if (found != NULL) {
		alert->is_merged = false;
		return found;
	}
	if (is_open || alert->state != ALERT_BEGUN)
		return known;

	found = alert_look_up(index, &index->related, last, first);
	/* The code may have changed while holter was not running. */
	if (found == NULL && alert->is_restored)
		found = alert_look_up(index, &index->subjects, texts[MESSAGE_SUBJECT], NULL);
	if (found == NULL)
		return known;
	alert->is_merged = true;
	return found;
}

static uint64_t alert_hash_node(const struct live_incident *incident)
{
	return hash_text(0, text_or(incident->location.at.node, ""));
}

bool alert_follow(struct alert *alert, const struct live_incident *incident, struct arena *arena)
{
	struct message *message = &alert->message;
	const char *cause = alert_key(incident->cause.code, incident->cause.subject, arena);
	const bool is_new_cause = !same_text(cause, message->texts[MESSAGE_CAUSE]);
	if (alert->state == ALERT_BEGUN && alert->gone_ms >= 0 &&
	    !same_text(incident->id, message->texts[MESSAGE_INCIDENT]))
		alert->extent =
			MAX(alert->extent,
			    incident->seen_ms >= alert->gone_ms ? ALERT_LATEST : ALERT_GAPS);
	alert->is_restored = false;
	alert->node = alert_hash_node(incident);
	message_set(message, MESSAGE_INCIDENT, incident->id);
	message_set(message, MESSAGE_CAUSE, cause);
	return is_new_cause;
}

static bool alert_is_hidden_by(const struct alert *alert, const struct problem *unread,
			       const struct live_incident *incident)
{
	const int64_t blind_ms = MAX(unread->since_ms, incident->began_ms);
	/* A later fault was found without that source, so its end is real. */
	if (blind_ms <= alert->present_ms)
		return false;
	if (unread->about.kind == ENTITY_CLUSTER)
		return true;
	if (incident->location.depth != DEPTH_VIEW && incident->location.at.node != NULL &&
	    alert_hash_node(incident) != alert->node)
		return false;
	return alert->gone_ms - blind_ms < OUTLAST_MS;
}

/* A level outlasts lost access, but not a restart. */
static bool alert_awaits_services(const struct alert *alert, const struct alert_index *index)
{
	const struct path *path = index->problems->path;
	VEC_FOREACH (const struct alert_service, service, &alert->services) {
		const uint32_t hop = path_service(path, service->name);
		if (hop == PATH_NONE || path_hop(path, hop)->state == HOP_UNKNOWN)
			return alert->is_restored && !index->is_whole;
	}
	return false;
}

bool alert_is_hidden(const struct alert *alert, const struct alert_index *index)
{
	if (alert->services.count > 0)
		return alert_awaits_services(alert, index);
	VEC_FOREACH (const size_t, at, &index->unread) {
		const struct problem *unread = &index->problems->items[*at];
		if (alert_is_hidden_by(alert, unread, live_incident_of(index->problems, unread)))
			return true;
	}
	return alert->is_restored && !index->is_whole;
}
