/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts events from a series of saved CIBs, such as Pacemaker's scheduler inputs. */

#include "history/timeline/cib_read.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/zone.h"
#include "diagnosis/wording/compare.h"
#include "diagnosis/wording/configured.h"
#include "history/timeline/own_actions.h"
#include "history/timeline/reported.h"
#include "model/action_note.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"

struct member {
	struct node_seen seen; /* only the fields that show whether the node is there */
	bool fenced; /* its state was written by a fencing */
	bool in_corosync;
};

struct attribute {
	const char *node;
	const char *name;
	const char *value;
};

/* The parts of a document that are compared with those of its neighbour. */
struct state {
	int64_t at_ms;
	int64_t written_ms; /* cib-last-written, as if it were UTC; 0: none */
	int64_t updates;
	char version[48]; /* of the configuration */
	const char *user;
	const char *client;
	const char *origin;
	const char *dc; /* id */
	int8_t quorum; /* or TRI_UNKNOWN */
	struct vec nodes; /* struct member */
	struct vec attributes; /* struct attribute */
};

/* Hashes of known operations: each document repeats nearly all of the last one's. */
struct known {
	uint64_t *slots;
	size_t mask;
	size_t used;
};

/* No operation is later, so that sums of times do not overflow. */
#define SECONDS_MAX (INT64_C(1) << 40)

struct cib_reader {
	struct reported *reported;
	struct known known;
	struct state last; /* the document before */
	struct state before; /* the last one with quorum, if `last` has none; else empty */
	struct configured last_configured;
	bool any;
	struct document_follower follower;
	struct document_reader *document;
	struct arena *arena; /* of the current document */
	/* The current document. */
	struct state now;
	struct configured configured;
	uint32_t source;
	bool wants_configuration;
	bool wants_nothing_else;
	const char *node; /* whose state is being read; or NULL */
	const char *entry; /* its resource, in the memory of the document */
	const char *resource; /* a copy of `entry` */
	const char *listed; /* its private parameters, in the memory of the document */
	/* `last` and `now` in the order of time, while they are compared. */
	const struct state *older;
	const struct state *newer;
};

static const char *cib_read_text(const struct cib_reader *r, const struct element *element,
				 int word)
{
	return reported_text(r->reported, element_get(element, word));
}

static const char *cib_read_attribute(const struct cib_reader *r,
				      const struct record_source *source, int word)
{
	struct slice slice = xml_attribute(source->attributes, word);
	return reported_name(r->reported, slice.s, slice.len);
}

/* Adds a hash. False if it is known. */
static bool cib_read_add_hash(struct known *known, uint64_t hash)
{
	hash += hash == 0;
	if (known->used * 2 >= known->mask) {
		struct known larger = { .mask = known->mask == 0 ? 1023 : known->mask * 2 + 1 };
		larger.slots = xcalloc(larger.mask + 1, sizeof(*larger.slots));
		for (size_t i = 0; known->slots != NULL && i <= known->mask; i++) {
			if (known->slots[i] != 0)
				cib_read_add_hash(&larger, known->slots[i]);
		}
		free(known->slots);
		*known = larger;
	}
	size_t at = hash & known->mask;
	while (known->slots[at] != 0) {
		if (known->slots[at] == hash)
			return false;
		at = (at + 1) & known->mask;
	}
	known->slots[at] = hash;
	known->used++;
	return true;
}

/* PCMK_EXEC_TIMEOUT, an op-status. */
#define EXEC_TIMEOUT 2

static const char *cib_read_reason(const struct cib_reader *r, const struct record_source *source,
				   int32_t status)
{
	const char *reason = cib_read_attribute(r, source, SW_EXIT_REASON);
	return text_if_empty(reason, status == EXEC_TIMEOUT ? "timed out" : NULL);
}

static const struct member *cib_read_find_node(const struct state *state, const char *name)
{
	static const struct member unknown = { .seen = { .standing = NODE_UNKNOWN } };
	VEC_FOREACH (const struct member, node, &state->nodes) {
		if (node->seen.node.name == name)
			return node;
	}
	return &unknown;
}

static bool cib_read_is_here(const struct state *state, const char *name)
{
	return cib_read_find_node(state, name)->seen.standing == NODE_HERE;
}

/* Checks the node's clock: an operation that is not in the document before was done since, if the node was there in both. A monitor can be
 * recorded anew without having run. */
static void cib_read_check_clock(const struct cib_reader *r,
				 const struct reported_operation *operation, int64_t began_ms)
{
	const char *dc = reported_node_by_id(r->reported, r->now.dc);
	bool since = r->any && r->last.at_ms <= r->now.at_ms &&
		     operation->task != OPERATION_MONITOR && cib_read_is_here(&r->last, r->node) &&
		     cib_read_is_here(&r->now, r->node);
	if (dc == r->node || r->now.at_ms == CLOCK_UNKNOWN)
		return;
	clocks_add_sample(&r->reported->clocks, r->node, began_ms,
			  since ? r->last.at_ms - CLOCK_SECOND_MS : INT64_MIN,
			  r->now.at_ms + CLOCK_SECOND_MS);
}

static void cib_read_operation(void *user, const struct status_entry *entry,
			       const struct status_operation *o, const struct record_source *source)
{
	struct cib_reader *r = user;
	enum operation_task task;
	if (entry->privates != r->listed) {
		r->listed = entry->privates;
		reported_learn_privates(r->reported, entry->privates);
	}
	if (r->entry != entry->id) {
		r->entry = entry->id;
		r->resource = reported_text(r->reported, entry->id);
	}
	/* Pending operations have not happened yet. */
	if (r->node == NULL || r->resource == NULL || o->changed_s <= 0 ||
	    o->changed_s > SECONDS_MAX || o->call < 0 || o->rc < 0 || o->rc > 255 ||
	    o->status == -1 || !reported_recorded_task(o->task, o->interval_ms, &task))
		return;
	/* Pacemaker records a reload as a start. */
	if (task == OPERATION_RELOAD)
		return;
	uint64_t hash = hash_mix((uint64_t)(uintptr_t)r->node, (uint64_t)(uintptr_t)r->resource);
	hash = hash_text(hash, o->task);
	hash = hash_mix(hash_mix(hash, (uint64_t)o->interval_ms), (uint64_t)o->call);
	hash = hash_mix(hash_mix(hash, (uint64_t)o->changed_s), (uint64_t)o->rc);
	if (!cib_read_add_hash(&r->known, hash))
		return;
	int64_t took = record_number(source, SW_EXEC_TIME, 0);
	took = took < 0 || took > INT32_MAX ? -1 : took;
	struct reported_operation *operation =
		vec_add(&r->reported->operations, sizeof(*operation));
	*operation = (struct reported_operation){
		.ended_ms = reported_ended_ms(task, same_text(entry->class, "systemd"),
					      o->changed_s * 1000, took),
		.within_ms = 500,
		.took_ms = (int32_t)took,
		.task = task,
		.result = o->rc,
		.interval_ms = o->interval_ms,
		.call = o->call,
		.node = r->node,
		.by = r->node,
		.resource = r->resource,
		.reason = cib_read_reason(r, source, o->status),
		.has_timed_out = o->status == EXEC_TIMEOUT,
		.digest = cib_read_attribute(r, source, SW_OP_DIGEST),
		.restart_digest = cib_read_attribute(r, source, SW_OP_RESTART_DIGEST),
		.source = r->source,
	};
	struct slice key = xml_attribute(source->attributes, SW_TRANSITION_KEY);
	operation->decision = reported_decision(r->reported, key.s, key.len, &operation->expected);
	cib_read_check_clock(r, operation, o->changed_s * 1000);
}

static void cib_read_configuration(void *user, const struct element *configuration)
{
	struct cib_reader *r = user;
	map_reserve(&r->configured.ids, r->last_configured.ids.used);
	map_reserve(&r->configured.pairs, r->last_configured.pairs.used);
	cib_list_configured(r->reported, configuration, &r->configured);
}

/* A configuration of the same version is the same, and is not read again. */
static bool cib_read_root(void *user, const struct element *cib)
{
	struct cib_reader *r = user;
	struct state *now = &r->now;
	now->updates = value_int(element_get(cib, SW_NUM_UPDATES), -1);
	snprintf(now->version, sizeof(now->version), "%lld.%lld",
		 (long long)value_int(element_get(cib, SW_ADMIN_EPOCH), -1),
		 (long long)value_int(element_get(cib, SW_EPOCH), -1));
	now->user = cib_read_text(r, cib, SW_UPDATE_USER);
	now->client = pcmk_change_client(now->user, cib_read_text(r, cib, SW_UPDATE_CLIENT));
	now->origin = cib_read_text(r, cib, SW_UPDATE_ORIGIN);
	now->dc = cib_read_text(r, cib, SW_DC_UUID);
	now->quorum = value_tri(element_get(cib, SW_HAVE_QUORUM));
	clock_parse(element_get(cib, SW_CIB_LAST_WRITTEN), &zone_utc, &now->written_ms);
	r->wants_configuration = !r->any || strcmp(now->version, r->last.version) != 0;
	return r->wants_configuration;
}

/* Since 2.1.7 a state may have no name. The id of a remote node is its name, not a number. */
static const char *cib_read_node_name(const struct cib_reader *r,
				      const struct status_node_state *state)
{
	const char *id = text_or(state->id, "");
	if (state->name != NULL)
		return reported_text(r->reported, state->name);
	return id[strspn(id, "0123456789")] != '\0' ? reported_text(r->reported, id)
						    : reported_node_by_id(r->reported, id);
}

static void cib_read_node(void *user, const struct status_node_state *state)
{
	struct cib_reader *r = user;
	r->node = r->wants_nothing_else ? NULL : cib_read_node_name(r, state);
	if (r->node == NULL)
		return;
	reported_learn_node(r->reported, reported_text(r->reported, state->id), r->node);
	if (state->corosync_s == -1)
		return;
	bool works = state->corosync_s != 0 && state->pacemaker_s != 0;
	bool awaited = !same_text(state->expected, "down");
	const struct pcmk_node node = { .name = r->node,
					.online = tri_of(works),
					.unclean = tri_of(!works && awaited),
					.expected_up = tri_of(awaited) };
	VEC_ADD(&r->now.nodes, struct member, .seen = change_see_node(&node, NULL),
		.in_corosync = state->corosync_s != 0,
		.fenced = !works && !awaited && same_text(state->origin, "send_stonith_update"));
}

static void cib_read_node_attributes(struct cib_reader *r, const struct status_node_state *state)
{
	const char *node = cib_read_node_name(r, state);
	const struct element *set = element_child(state->attributes, SW_INSTANCE_ATTRIBUTES);
	for (; node != NULL && set != NULL; set = element_next(set)) {
		for (const struct element *e = element_child(set, SW_NVPAIR); e != NULL;
		     e = element_next(e)) {
			const char *name = cib_read_text(r, e, SW_NAME);
			if (name != NULL && configured_is_meaningful(name))
				VEC_ADD(&r->now.attributes, struct attribute, node, name,
					cib_read_text(r, e, SW_VALUE));
		}
	}
}

/* Adds an event that happened between two documents. */
static struct reported_event *cib_read_add_event(struct cib_reader *r, enum timeline_kind kind,
						 const char *node)
{
	struct reported_event *event =
		reported_add(r->reported, kind, r->newer->at_ms, node, r->source);
	int64_t gap = r->newer->at_ms - r->older->at_ms;
	event->earlier_ms = (int32_t)MIN(gap, INT32_MAX);
	event->by = reported_node_by_id(r->reported, r->newer->dc);
	return event;
}

static void cib_read_compare_nodes(struct cib_reader *r)
{
	VEC_FOREACH (const struct member, now, &r->newer->nodes) {
		const char *name = now->seen.node.name;
		const struct member *before = cib_read_find_node(r->older, name);
		bool is_fenced =
			before->seen.standing != NODE_UNKNOWN && now->fenced && !before->fenced;
		enum timeline_kind kind = compare_node(&before->seen, &now->seen, is_fenced).kind;
		/* The next scheduler input is written as soon as the fencing is done. */
		if (is_fenced)
			cib_read_add_event(r, TIMELINE_FENCED, name);
		/* The exit of a controller is seen at once: no token timeout has passed. */
		if (kind != TIMELINE_KIND_COUNT)
			cib_read_add_event(r, kind, name)->noticed =
				kind == TIMELINE_NODE_LOST && !now->in_corosync;
	}
}

static const char *cib_read_find_value(const struct state *state, const struct attribute *like)
{
	VEC_FOREACH (const struct attribute, attribute, &state->attributes) {
		if (attribute->node == like->node && attribute->name == like->name)
			return attribute->value;
	}
	return NULL;
}

static void cib_read_add_attribute(struct cib_reader *r, const struct attribute *attribute,
				   const char *before, const char *after)
{
	struct reported_event *event = cib_read_add_event(r, TIMELINE_ATTRIBUTE, attribute->node);
	if (action_note_is_attribute(attribute->name)) {
		own_actions_report(r->reported, event, attribute->name, text_or(after, ""));
		return;
	}
	event->subject = attribute->name;
	event->text = reported_change(r->reported, attribute->name, text_or(before, "(unset)"),
				      text_or(after, "(unset)"));
}

/* The attributes of a node that is not there are gone with it: that is no change. */
static void cib_read_compare_attributes(struct cib_reader *r)
{
	VEC_FOREACH (const struct attribute, now, &r->newer->attributes) {
		const char *before = cib_read_find_value(r->older, now);
		if (before != now->value && cib_read_is_here(r->older, now->node))
			cib_read_add_attribute(r, now, before, now->value);
	}
	VEC_FOREACH (const struct attribute, old, &r->older->attributes) {
		if (cib_read_find_value(r->newer, old) == NULL && old->value != NULL &&
		    cib_read_is_here(r->newer, old->node))
			cib_read_add_attribute(r, old, old->value, NULL);
	}
}

/* Between documents that are further apart, several people may have made changes. */
#define TOGETHER_MS INT64_C(60000)

/* The number of configuration changes between two documents, from their epochs; 1 if that is unknown. */
static long long cib_read_count_changes(const struct cib_reader *r)
{
	const char *before = strchr(r->older->version, '.');
	const char *now = strchr(r->newer->version, '.');
	if (before == NULL || now == NULL ||
	    strncmp(r->older->version, r->newer->version,
		    (size_t)(before + 1 - r->older->version)) != 0)
		return 1;
	return value_int(now + 1, -1) - value_int(before + 1, -1);
}

/* The author of a configuration change. Of several changes only the time and author of the last one are recorded. */
static const char *cib_read_author(struct cib_reader *r)
{
	const char *by =
		reported_author(r->reported, r->newer->user, r->newer->client, r->newer->origin);
	long long count = cib_read_count_changes(r);
	if (count < 2 || by[0] == '\0' || r->newer->at_ms - r->older->at_ms < TOGETHER_MS)
		return by;
	return arena_printf(r->reported->arena, "the last of %lld changes: %s", count, by);
}

static void cib_read_add_change(struct cib_reader *r, const struct configured_change *change)
{
	struct reported_event *event = cib_read_add_event(r, TIMELINE_CONFIGURATION, change->node);
	const char *tool = NULL;
	if (r->newer->client != NULL && r->newer->origin != NULL)
		tool = arena_printf(r->reported->arena, "%s on %s", r->newer->client,
				    r->newer->origin);
	reported_set_change(r->reported, event, change, cib_read_author(r), tool);
	event->severity = change->severity;
	event->local_ms = r->newer->written_ms;
	event->since_ms = r->older->at_ms;
	/* The document was written at once: nothing else has happened since the change. */
	if (r->newer->updates == 0 && event->earlier_ms > 1500)
		event->earlier_ms = 1500;
	event->subject = reported_text(r->reported, r->newer->version);
	event->several = cib_read_count_changes(r) > 1;
}

static bool cib_read_has_removal(const struct configured *before, const struct configured *after)
{
	VEC_FOREACH (const struct configured_item, item, &before->items) {
		if (text_is_choice("node|primitive|bundle", item->element) &&
		    map_get(&after->ids, item->id) == MAP_NONE)
			return true;
	}
	return false;
}

static void cib_read_compare(struct cib_reader *r)
{
	bool forward = r->last.at_ms <= r->now.at_ms;
	r->older = forward ? &r->last : &r->now;
	r->newer = forward ? &r->now : &r->last;
	cib_read_compare_nodes(r);
	cib_read_compare_attributes(r);
	if (r->older->dc != NULL && r->newer->dc != NULL && r->older->dc != r->newer->dc)
		cib_read_add_event(r, TIMELINE_NEW_DC,
				   reported_node_by_id(r->reported, r->newer->dc));
	enum timeline_kind quorum = compare_quorum(r->older->quorum, r->newer->quorum);
	if (quorum != TIMELINE_KIND_COUNT)
		cib_read_add_event(r, quorum, NULL);
	if (!r->wants_configuration)
		return;
	struct configured_change change;
	const struct configured *before = forward ? &r->last_configured : &r->configured;
	const struct configured *after = forward ? &r->configured : &r->last_configured;
	configured_compare(before, after, &change);
	r->reported->has_removals =
		r->reported->has_removals || cib_read_has_removal(before, after);
	if (change.count > 0)
		cib_read_add_change(r, &change);
}

static void cib_read_state_done(struct state *state)
{
	vec_done(&state->nodes);
	vec_done(&state->attributes);
	*state = (struct state){ .quorum = -1 };
}

static bool cib_read_has_lost_dc(const struct cib_reader *r, const struct state *state,
				 const struct state *other)
{
	const char *dc = reported_node_by_id(r->reported, other->dc);
	return dc != NULL && cib_read_find_node(state, dc)->seen.standing == NODE_LOST;
}

/* The part with quorum is the cluster: its documents are compared with one another. False if the current document is from the other part. */
static bool cib_read_choose_side(struct cib_reader *r)
{
	/* If each document shows the other's DC as lost, they are from the two parts of a split cluster. */
	if (!r->any || !(cib_read_has_lost_dc(r, &r->last, &r->now) &&
			 cib_read_has_lost_dc(r, &r->now, &r->last)))
		return true;
	if (r->now.quorum == 0 && r->last.quorum != 0)
		return false;
	if (r->last.quorum == 0 && r->now.quorum != 0 && r->before.nodes.count > 0) {
		memcpy(r->before.version, r->last.version, sizeof(r->before.version));
		cib_read_state_done(&r->last);
		r->last = r->before;
		r->before = (struct state){ .quorum = -1 };
	}
	return true;
}

/* Compares the document with the one before, and keeps it for the next. */
static void cib_read_keep(struct cib_reader *r)
{
	if (!cib_read_choose_side(r)) {
		cib_read_state_done(&r->now);
		configured_done(&r->configured);
		return;
	}
	if (r->any)
		cib_read_compare(r);
	if (r->last.quorum != 0 && r->now.quorum == 0) {
		cib_read_state_done(&r->before);
		r->before = r->last;
	} else {
		cib_read_state_done(&r->last);
		if (r->now.quorum != 0)
			cib_read_state_done(&r->before);
	}
	r->last = r->now;
	r->now = (struct state){ .quorum = -1 };
	if (r->wants_configuration) {
		configured_done(&r->last_configured);
		r->last_configured = r->configured;
		r->configured = (struct configured){ .ids = { 0 } };
	}
	r->any = true;
}

struct cib_reader *cib_reader_new(struct reported *reported)
{
	struct cib_reader *reader = xcalloc(1, sizeof(*reader));
	reader->reported = reported;
	reader->follower = (struct document_follower){
		reader, cib_read_root, cib_read_configuration, cib_read_node, cib_read_operation,
	};
	reader->arena = arena_new();
	reader->document = document_reader_new(reader->arena, NULL, &reader->follower);
	return reader;
}

void cib_reader_free(struct cib_reader *reader)
{
	if (reader == NULL)
		return;
	cib_read_state_done(&reader->last);
	cib_read_state_done(&reader->before);
	configured_done(&reader->last_configured);
	free(reader->known.slots);
	document_reader_free(reader->document);
	arena_free(reader->arena);
	free(reader);
}

static bool cib_read_document(struct cib_reader *r, const char *text, size_t len, struct error *err)
{
	const struct cib_document *document = NULL;
	r->entry = NULL;
	r->resource = NULL;
	r->listed = NULL;
	r->node = NULL;
	arena_free(r->arena);
	r->arena = arena_new();
	document_reader_restart(r->document, r->arena);
	if (document_reader_feed(r->document, text, len, err))
		document = document_reader_end(r->document, err);
	for (size_t i = 0; document != NULL && i < document->state_count; i++)
		cib_read_node_attributes(r, &document->states[i]);
	/* Only the status, which comes after the configuration, shows which of its values are private. */
	struct configured_item *items = r->configured.items.items;
	for (size_t i = 0; r->reported->privates.count > 0 && i < r->configured.items.count; i++)
		reported_hide_private(r->reported, &items[i]);
	return document != NULL;
}

bool cib_reader_read(struct cib_reader *r, const char *document, size_t len, int64_t at_ms,
		     uint32_t source, struct error *err)
{
	r->now = (struct state){ .at_ms = at_ms, .quorum = -1 };
	r->source = source;
	if (cib_read_document(r, document, len, err)) {
		/* A change that has just been recorded shows the time zone of the clock that recorded it. */
		const struct state *now = &r->now;
		int64_t offset_ms;
		if (now->updates == 0 && now->written_ms != 0 && now->at_ms != CLOCK_UNKNOWN &&
		    time_zones_offset(now->written_ms, now->at_ms, &offset_ms))
			time_zones_learn(&r->reported->offsets, now->at_ms, offset_ms);
		cib_read_keep(r);
		return true;
	}
	cib_read_state_done(&r->now);
	configured_done(&r->configured);
	return false;
}

bool cib_read_configured(struct reported *reported, const char *text, size_t len,
			 struct configured *out, struct error *err)
{
	struct cib_reader *r = cib_reader_new(reported);
	r->wants_nothing_else = true;
	bool ok = cib_read_document(r, text, len, err);
	*out = r->configured;
	cib_read_state_done(&r->now);
	cib_reader_free(r);
	return ok;
}
