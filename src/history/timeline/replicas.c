/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps bundle replicas in a log to the hosts that ran them at the time. */

#include "history/timeline/replicas.h"

#include <string.h>

#include "base/arena.h"
#include "base/map_find.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/sentence.h"
#include "history/timeline/reported.h"
#include "history/timeline/steps.h"
#include "model/bundle.h"
#include "model/profile_names.h"

struct past_replica {
	const char *guest;
	const char *inner; /* NULL: no operation has run in it */
	bool has_connection; /* without one, a node of that name is no guest */
};

/* "db-0" for "db-podman-0"; NULL for any other resource. */
static const char *replicas_guest_name(const char *id, struct arena *arena)
{
	const size_t len = profile_names_bundle_len(id);
	return len == 0 ? NULL : arena_printf(arena, "%.*s%s", (int)len, id, strrchr(id, '-'));
}

static struct past_replica *replicas_get(const struct replicas *replicas, const char *part)
{
	return map_find(&replicas->by_part, part, replicas->items.items,
			sizeof(struct past_replica));
}

static void replicas_note_container(struct replicas *replicas, const struct reported_operation *o)
{
	const char *guest = replicas_guest_name(o->resource, replicas->arena);
	if (guest == NULL)
		return;
	const size_t i = map_add_or_get(&replicas->by_part, guest, replicas->items.count);
	if (i == replicas->items.count)
		VEC_ADD(&replicas->items, struct past_replica, .guest = guest);
	map_add(&replicas->by_part, o->resource, i);
	node_times_add(&replicas->changes, guest, o->ended_ms,
		       o->task == OPERATION_START ? TIMELINE_START : TIMELINE_STOP);
	VEC_PUSH(&replicas->hosts, const char *, o->node);
}

struct replicas replicas_find(const struct vec *done, struct arena *arena)
{
	struct replicas replicas = { .arena = arena };
	VEC_FOREACH (const struct operation_done, operation, done) {
		if (operation->best.task == OPERATION_START ||
		    operation->best.task == OPERATION_STOP)
			replicas_note_container(&replicas, &operation->best);
	}
	node_times_sort(&replicas.changes);
	VEC_FOREACH (const struct operation_done, operation, done) {
		struct past_replica *replica = replicas_get(&replicas, operation->best.resource);
		if (replica != NULL && same_text(operation->best.resource, replica->guest))
			replica->has_connection = true;
	}
	VEC_FOREACH (const struct operation_done, operation, done) {
		struct past_replica *replica = replicas_get(&replicas, operation->best.node);
		if (replica != NULL && replica->has_connection &&
		    operation->best.task != OPERATION_PROBE)
			replica->inner = operation->best.resource;
	}
	return replicas;
}

void replicas_done(struct replicas *replicas)
{
	vec_done(&replicas->items);
	map_done(&replicas->by_part);
	vec_done(&replicas->changes);
	vec_done(&replicas->hosts);
}

/* Where a guest's container had last started, or else stopped next. NULL if neither is known. */
static const char *replicas_host(const struct replicas *replicas, const char *guest, int64_t at_ms)
{
	const struct past_replica *replica = replicas_get(replicas, guest);
	if (replica == NULL || !replica->has_connection)
		return NULL;
	const char *const *hosts = replicas->hosts.items;
	const struct node_time *last = node_times_last(&replicas->changes, guest, at_ms + 1);
	if (last != NULL && last->kind == TIMELINE_START)
		return hosts[last->order];
	const struct node_time *next = node_times_next(&replicas->changes, guest, at_ms);
	return next != NULL && next->kind == TIMELINE_STOP ? hosts[next->order] : NULL;
}

void replicas_label_operation(const struct replicas *replicas, struct timeline_event *event)
{
	const struct past_replica *replica = replicas_get(replicas, event->resource);
	event->host = replicas_host(replicas, event->node, event->at_ms);
	if (replica == NULL || replica->inner == NULL)
		return;
	const bool is_connection = same_text(event->resource, replica->guest);
	event->label = bundle_part_label(
		replica->inner, is_connection ? PART_CONNECTION : PART_CONTAINER, replicas->arena);
	if (event->kind != TIMELINE_FAILURE)
		event->flags |= TIMELINE_SUPPORT;
}

void replicas_label_guest(const struct replicas *replicas, struct timeline_event *event)
{
	const struct past_replica *replica = replicas_get(replicas, event->node);
	if (replica == NULL || replica->inner == NULL ||
	    !KIND_IN(event->kind, KINDS_GONE | KIND(NODE_JOINED)))
		return;
	if (KIND_IN(event->kind, KIND(NODE_LEFT) | KIND(NODE_JOINED)))
		event->flags |= TIMELINE_SUPPORT;
	event->host = replicas_host(replicas, event->node, event->at_ms);
	if (event->host == NULL)
		return;
	event->label = arena_printf(replicas->arena, "%s on %s", replica->inner, event->host);
	struct statement reported = change_statement(event->kind, event->label);
	reported.reason = event->detail;
	event->text = sentence_whole(&reported, replicas->arena);
}
