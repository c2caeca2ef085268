/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the reports of several sources about one event. */

#include "history/timeline/steps.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/wording/sentence.h"
#include "history/timeline/event.h"
#include "history/timeline/reported.h"
#include "history/timeline/sorted.h"

/* Clocks of nodes differ, and so do the moments at which nodes notice an event. */
#define SLACK_MS 2000
/* A node logs "Shutting down Pacemaker" at most this long before it is gone. */
#define SHUTDOWN_MS 180000

/* A fencing on request is done within this time, even with the delays of sbd. */
#define REQUEST_MS 180000

/* All reports of one event. */
struct group {
	struct reported_event best; /* the one with the most exact time */
	int64_t from_ms; /* the event happened between these */
	int64_t to_ms;
	struct seen_by heard;
	bool left; /* a source reports that the node left on purpose */
	bool certain; /* a source knows whether the node was lost or left */
	enum timeline_kind certain_kind;
};

/* Not all sources know whether a node was lost or left: both are one class. */
static enum timeline_kind merge_class(enum timeline_kind kind)
{
	return kind == TIMELINE_NODE_LEFT ? TIMELINE_NODE_LOST : kind;
}

static int merge_compare_entities(const struct reported_event *a, const struct reported_event *b)
{
	int x = (int)merge_class(a->kind);
	int y = (int)merge_class(b->kind);
	if (x != y)
		return x - y;
	const uint64_t of_cluster = KIND(QUORUM_LOST) | KIND(QUORUM_GAINED) | KIND(CONFIGURATION);
	int order = KIND_IN(a->kind, of_cluster) ? 0 : sorted_compare_names(a->node, b->node);
	return order != 0 ? order : sorted_compare_names(a->subject, b->subject);
}

static int merge_by_entity_and_time(const void *a, const void *b)
{
	const struct reported_event *x = a;
	const struct reported_event *y = b;
	int order = merge_compare_entities(x, y);
	int64_t from_x = x->at_ms - x->earlier_ms;
	int64_t from_y = y->at_ms - y->earlier_ms;
	return order != 0 ? order : (from_x > from_y) - (from_x < from_y);
}

/* Two lines of one log are two events, unless they are closer than this. */
static int64_t merge_twice_ms(enum timeline_kind kind)
{
	return KIND_IN(kind, KINDS_GONE | KIND(FENCING_FAILED) | KIND(NODE_JOINED)) ? 1000 : 50;
}

/* Whether a node that was lost had returned before it was reported as lost again. `joined`: struct node_time. */
static bool merge_was_back(const struct vec *joined, const struct reported_event *lost,
			   const struct reported_event *again)
{
	const struct node_time *back = merge_class(lost->kind) != TIMELINE_NODE_LOST
					       ? NULL
					       : node_times_next(joined, lost->node, lost->at_ms);
	return back != NULL && back->at_ms < again->at_ms - SLACK_MS;
}

static bool merge_is_same_event(const struct group *group, const struct reported_event *event,
				const struct vec *joined)
{
	if (merge_compare_entities(&group->best, event) != 0 ||
	    merge_was_back(joined, &group->best, event) ||
	    event->at_ms - event->earlier_ms > group->to_ms + SLACK_MS ||
	    event->at_ms + event->later_ms < group->from_ms - SLACK_MS)
		return false;
	return event->earlier_ms > SLACK_MS || group->to_ms - group->from_ms > SLACK_MS ||
	       !reported_seen_before(&group->heard, event->source, event->at_ms,
				     merge_twice_ms(event->kind));
}

/* A report of this one change is better than a summary of several. A log names each change with its tool, and a CIB the person behind the
 * last one: that person made the change with the same tool. */
static void merge_keep_own(struct arena *arena, struct group *group, const struct reported_event *a,
			   const struct reported_event *b)
{
	const struct reported_event *own = a->several ? b : a;
	const struct reported_event *all = a->several ? a : b;
	if (a->several == b->several || a->text == NULL || b->text == NULL)
		return;
	group->best.several = false;
	group->best.text = same_text(own->tool, all->tool)
				   ? reported_with_author(arena, own->change, all->author)
				   : own->text;
	group->best.changed = own->changed;
	group->best.change = own->change;
	group->best.tool = own->tool;
	group->best.by_drbd = own->by_drbd;
	group->best.node = own->node;
	group->best.resource = own->resource;
}

static void merge_add_report(struct arena *arena, struct group *group,
			     const struct reported_event *event)
{
	int64_t from = event->at_ms - event->earlier_ms;
	int64_t to = event->at_ms + event->later_ms;
	struct reported_event known = group->best;
	bool is_better = event->text != NULL && (known.text == NULL || known.vague);
	if (to - from < group->to_ms - group->from_ms) {
		group->best = *event;
		group->from_ms = from;
		group->to_ms = to;
		is_better = is_better || (event->text != NULL && !event->vague);
	}
	group->best.asked = text_or(group->best.asked, text_or(known.asked, event->asked));
	group->best.text = is_better ? event->text : known.text;
	group->best.vague = is_better ? event->vague : known.vague;
	group->best.resource =
		is_better ? event->resource : text_or(known.resource, event->resource);
	group->best.settings =
		text_or(group->best.settings, text_or(known.settings, event->settings));
	merge_keep_own(arena, group, &known, event);
	if (event->kind == TIMELINE_NODE_JOINED)
		group->best.own = known.own && event->own;
	group->left = group->left || event->kind == TIMELINE_NODE_LEFT;
	if (event->certain) {
		group->certain = true;
		group->certain_kind = event->kind;
	}
	reported_seen_add(&group->heard, event->source, event->at_ms);
}

/* Fills `joined` with the times at which nodes were back: struct node_time. */
static void merge_group(struct reported *reported, struct vec *groups, struct vec *joined)
{
	VEC_FOREACH (const struct reported_event, event, &reported->events) {
		if (event->kind == TIMELINE_NODE_JOINED)
			node_times_add(joined, event->node, event->at_ms, event->kind);
	}
	node_times_sort(joined);
	vec_sort(&reported->events, sizeof(struct reported_event), merge_by_entity_and_time);
	VEC_FOREACH (const struct reported_event, event, &reported->events) {
		struct group *last = groups->count > 0 ? vec_last(groups, sizeof(*last)) : NULL;
		if (last == NULL || !merge_is_same_event(last, event, joined)) {
			last = vec_add(groups, sizeof(*last));
			last->best = *event;
			last->from_ms = event->at_ms - event->earlier_ms;
			last->to_ms = event->at_ms + event->later_ms;
		}
		merge_add_report(reported->arena, last, event);
	}
}

/* Lists the times at which nodes announced their shutdown, and at which they were back. */
static struct vec merge_find_shutdowns(const struct vec *groups)
{
	struct vec shutdowns = { 0 };
	VEC_FOREACH (const struct group, group, groups) {
		const struct reported_event *event = &group->best;
		bool is_back = event->kind == TIMELINE_NODE_JOINED;
		/* A node that is back at once must not seem to have joined before it left. */
		if (is_back || event->kind == TIMELINE_PACEMAKER_STOPPED)
			node_times_add(&shutdowns, event->node,
				       event->at_ms + (is_back ? 2 * SLACK_MS : 0), event->kind);
	}
	node_times_sort(&shutdowns);
	return shutdowns;
}

/* Whether the node announced its shutdown and had not returned since. */
static bool merge_was_shut_down(const struct vec *shutdowns, const struct group *lost)
{
	const struct node_time *last =
		node_times_last(shutdowns, lost->best.node, lost->to_ms + SLACK_MS + 1);
	return last != NULL && last->kind == TIMELINE_PACEMAKER_STOPPED &&
	       last->at_ms >= lost->from_ms - SHUTDOWN_MS;
}

static enum timeline_kind merge_kind(const struct vec *shutdowns, const struct group *group)
{
	if (merge_class(group->best.kind) != TIMELINE_NODE_LOST)
		return group->best.kind;
	if (group->certain)
		return group->certain_kind;
	return group->left || merge_was_shut_down(shutdowns, group) ? TIMELINE_NODE_LEFT
								    : TIMELINE_NODE_LOST;
}

/* Whether the sentence is about the node, so that details of a source follow as the reason. */
static bool merge_is_of_node(enum timeline_kind kind)
{
	return (kind >= TIMELINE_NODE_LOST && kind <= TIMELINE_PACEMAKER_STOPPED) ||
	       kind == TIMELINE_NEW_DC;
}

static bool merge_is_of_proxy(enum timeline_kind kind)
{
	return (kind >= TIMELINE_SERVER_DOWN && kind <= TIMELINE_BACKEND_UP) ||
	       KIND_IN(kind, KIND(SERVER_REMOVED) | KIND(SERVER_ADDED) | KINDS_ROLES);
}

/* HAProxy calls a server BACKEND/SERVER, and allows no slash in either name. */
static const char *merge_backend(struct reported *reported, const struct reported_event *e)
{
	if (!merge_is_of_proxy(e->kind) && e->kind != TIMELINE_CLIENTS_FAILED)
		return NULL;
	const char *subject = text_or(e->subject, "");
	return reported_name(reported, subject, strcspn(subject, "/"));
}

static const char *merge_server(const struct reported_event *e)
{
	if (!merge_is_of_proxy(e->kind) ||
	    KIND_IN(e->kind, KIND(BACKEND_DOWN) | KIND(BACKEND_UP) | KIND(TWO_PRIMARIES)))
		return NULL;
	const char *subject = text_or(e->subject, "");
	const char *slash = strchr(subject, '/');
	return slash == NULL ? subject : slash + 1;
}

static const char *merge_sentence(struct reported *reported, const struct reported_event *e)
{
	const char *node = text_or(e->node, "?");
	const bool proxy = merge_is_of_proxy(e->kind);
	if (KIND_IN(e->kind, KIND(CONFIGURATION) | KIND(ACTION) | KIND(CLIENTS_FAILED)))
		return e->text;
	if (e->kind == TIMELINE_ATTRIBUTE)
		return arena_printf(reported->arena, "attribute %s on %s: %s", e->subject, node,
				    e->text);
	struct statement words =
		change_statement(e->kind, merge_is_of_node(e->kind) ? node : e->subject);
	if (merge_is_of_node(e->kind))
		words.reason = e->text;
	else if (e->subject != NULL)
		words.reason = arena_printf(reported->arena, "reported by %s%s",
					    proxy ? "HAProxy on " : "", node);
	if (proxy)
		words.why = e->text;
	return sentence_whole(&words, reported->arena);
}

/* Facts from earlier events of the node. */
struct merge_past {
	int64_t same_ms; /* when the same happened before, or the node was back; 0: never */
	bool was_tried; /* an earlier fencing failed */
	bool was_requested; /* an operator had the node fenced: that is why it is gone */
};

/* "reboot by node1: billing-app failed there" */
static struct clue_reasons merge_add_reasons(struct reported *reported,
					     struct reported_event *event,
					     const struct merge_past *past)
{
	const struct clue_question question = {
		.kind = event->kind,
		.node = event->node,
		.resource = event->kind == TIMELINE_SERVER_DOWN ? event->subject : NULL,
		.backend = merge_backend(reported, event),
		.at_ms = event->at_ms,
		.after_ms = past->same_ms,
		.known = past->was_tried ? CLUE_WAS_TRIED : 0,
	};
	const struct clue_reasons reasons = reported_reasons(reported, &question, NULL);
	const char *why = clue_reasons_format(&reasons, reported->arena);
	if (why == NULL || event->text == NULL)
		event->text = text_or(why, event->text);
	else
		event->text = arena_printf(reported->arena, "%s: %s", event->text, why);
	return reasons;
}

static const char *merge_subject(const struct reported_event *e)
{
	if (e->kind == TIMELINE_CONFIGURATION)
		return text_or(e->resource, text_or(e->node, ""));
	if ((merge_is_of_node(e->kind) || e->kind == TIMELINE_ATTRIBUTE) && e->node != NULL)
		return e->node;
	return text_or(e->subject, "");
}

static void merge_add_event(struct reported *reported, const struct group *group,
			    enum timeline_kind kind, const struct merge_past *past,
			    struct vec *events)
{
	struct reported_event e = group->best;
	struct clue_reasons reasons = { 0 };
	e.kind = kind;
	if (e.asked != NULL)
		e.text = arena_printf(reported->arena, "%s, requested by %s", e.text, e.asked);
	/* What a node logs after the request is only its effect. */
	const bool is_taken_down = kind == TIMELINE_NODE_LOST && past->was_requested;
	if (!is_taken_down && (merge_is_of_node(kind) || kind == TIMELINE_SERVER_DOWN))
		reasons = merge_add_reasons(reported, &e, past);
	/* The log gives a reason only if nobody wanted the stop. */
	if (kind == TIMELINE_PACEMAKER_STOPPED && e.text != NULL)
		e.severity = SEVERITY_WARNING;
	/* The writer's clock is more exact than the moment at which somebody read the configuration. */
	const struct zone *zone = time_zones_zone(&reported->offsets);
	int64_t written = zone == NULL ? 0 : zone_instant(zone, e.local_ms);
	if (e.local_ms != 0 && zone != NULL && written <= e.at_ms + SLACK_MS &&
	    written >= e.since_ms - SLACK_MS) {
		/* Whole seconds: effects came later. */
		e.at_ms = written;
		e.earlier_ms = 0;
		e.later_ms = 1000;
	}
	if (kind == TIMELINE_NODE_LOST && e.noticed)
		e.at_ms -= reported->silence_ms;
	const bool is_wanted = e.asked != NULL || (kind == TIMELINE_FENCED && past->was_requested);
	struct timeline_event *event = vec_add(events, sizeof(*event));
	*event = (struct timeline_event){
		.at_ms = e.at_ms,
		.began_ms = e.at_ms,
		.within_ms = MAX(e.earlier_ms, e.later_ms),
		.kind = kind,
		.severity = e.severity != SEVERITY_OK ? e.severity : change_kind_severity(kind),
		.node = e.node,
		.resource = e.resource,
		.flags = (is_wanted ? TIMELINE_WANTED : 0) | (e.by_drbd ? TIMELINE_BY_DRBD : 0),
		.subject = merge_subject(&e),
		.backend = merge_backend(reported, &e),
		.server = merge_server(&e),
		.peer = e.peer,
		.attribute = kind == TIMELINE_ATTRIBUTE ? e.subject : NULL,
		.failures = e.failures,
		.reasons = reasons,
		.text = merge_sentence(reported, &e),
		.changed = e.changed,
		.settings = e.settings,
		.change = e.change,
		.tool = e.tool,
		.detail = e.text,
		.has_only_reasons = group->best.text == NULL && e.asked == NULL,
		.source = e.source,
		.source_count = group->heard.count,
		.raw = e.raw,
		.cause = TIMELINE_NO_CAUSE,
	};
	if (is_taken_down)
		event->text = arena_printf(reported->arena, "%s went down for a requested fencing",
					   e.node);
}

/* Fencing is retried for one reason. `failed`: the times of failed attempts, by node. An event before the return of a node
 * does not explain its next loss. */
static struct merge_past merge_find_past(const struct group *items, size_t at,
					 const struct vec *failed, const struct vec *joined)
{
	const struct reported_event *event = &items[at].best;
	struct merge_past past = { 0 };
	if (event->kind == TIMELINE_FENCING_FAILED)
		return past;
	if (at > 0 && merge_compare_entities(&items[at - 1].best, event) == 0)
		past.same_ms = items[at - 1].best.at_ms;
	if (merge_class(event->kind) == TIMELINE_NODE_LOST ||
	    event->kind == TIMELINE_PACEMAKER_STOPPED) {
		const struct node_time *back = node_times_last(joined, event->node, event->at_ms);
		if (back != NULL && back->at_ms > past.same_ms)
			past.same_ms = back->at_ms;
	}
	if (event->kind == TIMELINE_FENCED) {
		const struct node_time *tried =
			node_times_next(failed, event->node, past.same_ms + 1);
		past.was_tried = tried != NULL && tried->at_ms < event->at_ms;
	}
	return past;
}

/* Lists when operators requested the fencing of nodes: struct node_time. */
static struct vec merge_find_requests(const struct reported *reported)
{
	struct vec requests = { 0 };
	VEC_FOREACH (const struct timeline_clue, clue, &reported->clues)
		node_times_add(&requests, clue->fences, clue->at_ms, TIMELINE_FENCED);
	node_times_sort(&requests);
	return requests;
}

/* Whether the node's fencing was requested before it was gone, and has not failed. */
static bool merge_was_requested(const struct vec *requests, const struct vec *failed,
				const struct reported_event *event, int64_t since_ms)
{
	if (!KIND_IN(event->kind, KINDS_GONE) || event->node == NULL)
		return false;
	const struct node_time *request =
		node_times_last(requests, event->node, event->at_ms + event->later_ms + 1);
	if (request == NULL || request->at_ms <= since_ms ||
	    event->at_ms - request->at_ms > REQUEST_MS)
		return false;
	const struct node_time *failure = node_times_next(failed, event->node, request->at_ms);
	return failure == NULL || failure->at_ms > event->at_ms;
}

void merge_events(struct reported *reported, struct vec *events)
{
	struct vec groups = { 0 };
	struct vec failed = { 0 };
	struct vec joined = { 0 };
	reported->clues.count = clues_sort(reported->clues.items, reported->clues.count);
	merge_group(reported, &groups, &joined);
	struct vec shutdowns = merge_find_shutdowns(&groups);
	struct vec requests = merge_find_requests(reported);
	const struct group *items = groups.items;
	for (size_t i = 0; i < groups.count; i++) {
		if (items[i].best.kind == TIMELINE_FENCING_FAILED)
			node_times_add(&failed, items[i].best.node, items[i].best.at_ms,
				       TIMELINE_FENCING_FAILED);
	}
	node_times_sort(&failed);
	for (size_t i = 0; i < groups.count; i++) {
		struct merge_past past = merge_find_past(items, i, &failed, &joined);
		past.was_requested =
			merge_was_requested(&requests, &failed, &items[i].best, past.same_ms);
		if (!items[i].best.own)
			merge_add_event(reported, &items[i], merge_kind(&shutdowns, &items[i]),
					&past, events);
	}
	vec_done(&requests);
	vec_done(&failed);
	vec_done(&joined);
	vec_done(&shutdowns);
	vec_done(&groups);
}
