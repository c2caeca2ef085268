/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives an application's overall state from its replicas, worst case first, for all kinds
 * alike. */

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/pacemaker.h"

/* The normal duration of a start or takeover if the kind does not set one. */
#define NORMAL_MS INT64_C(300000)

/* Most nodes to name in one sentence. */
#define NAMED 3

struct tally {
	size_t copies[COPY_BAD + 1];
	bool could; /* another copy could take over */
};

/* Describes why Pacemaker does not use or manage the copy of a node. */
static const char *conclude_planned_note(const struct app *a, const struct app_node *n)
{
	const char *name = n->node->name;
	return n->standby                               ? app_text(a, "%s is in standby", name)
	       : n->node->pcmk->maintenance == TRI_TRUE ? app_text(a, "%s is in maintenance", name)
							: app_text(a, "unmanaged on %s", name);
}

/* Marks good copies as planned if a person has taken their node or instance out of use: Pacemaker does not promote them, and an unmanaged
 * one among equal members protects nothing. */
static void conclude_mark_planned(const struct app *a, bool equals)
{
	size_t watched = 0;
	for (size_t i = 0; i < a->count; i++)
		watched += a->nodes[i].out.copy == COPY_SERVES && !a->nodes[i].unmanaged;
	for (size_t i = 0; i < a->count && !a->maintenance; i++) {
		struct app_node *n = &a->nodes[i];
		bool is_ready = n->out.copy == COPY_READY && (n->standby || n->unmanaged);
		bool is_member =
			equals && watched > 0 && n->out.copy == COPY_SERVES && n->unmanaged;
		if (!is_ready && !is_member)
			continue;
		n->out.copy = COPY_PLANNED;
		n->out.note = conclude_planned_note(a, n);
	}
}

/* A node that serves, but is not managed, so that Pacemaker would not react to its loss; NULL: none. */
static const struct app_node *conclude_find_unmanaged(const struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *n = &a->nodes[i];
		if (n->out.copy == COPY_SERVES && n->unmanaged &&
		    (n->out.role == APPLICATION_PRIMARY || n->out.role == APPLICATION_MEMBER))
			return n;
	}
	return NULL;
}

static bool conclude_are_equal(const struct app *a)
{
	return a->kind->equals || a->leaders_max > 1;
}

/* Whether a member still serves, though it is not managed. */
static bool conclude_has_unmanaged_member(const struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		if (a->nodes[i].out.copy == COPY_PLANNED &&
		    a->nodes[i].out.role == APPLICATION_MEMBER)
			return true;
	}
	return false;
}

static struct tally conclude_tally(const struct app *a)
{
	struct tally t = { .could = false };
	for (size_t i = 0; i < a->count; i++)
		t.copies[a->nodes[i].out.copy]++;
	bool equals = conclude_are_equal(a);
	t.could = t.copies[COPY_READY] > 0 || (equals && t.copies[COPY_SERVES] > 1);
	return t;
}

/* Whether an earlier node has the same note. */
static bool conclude_is_repeated(const struct app *a, size_t node)
{
	const struct application_node *out = &a->nodes[node].out;
	for (size_t i = 0; i < node; i++) {
		const struct application_node *before = &a->nodes[i].out;
		if (before->copy == out->copy && same_text(before->note, out->note))
			return true;
	}
	return false;
}

const char *conclude_app_notes(const struct app *a, enum application_copy copy)
{
	char text[768] = "";
	size_t len = 0;
	size_t count = 0;
	for (size_t i = 0; i < a->count; i++) {
		const struct application_node *out = &a->nodes[i].out;
		if (out->copy != copy || out->note == NULL || conclude_is_repeated(a, i) ||
		    ++count > NAMED)
			continue;
		int n = snprintf(text + len, sizeof(text) - len, "%s%s", count == 1 ? "" : "; ",
				 out->note);
		len += (size_t)n < sizeof(text) - len ? (size_t)n : sizeof(text) - len - 1;
	}
	if (count > NAMED)
		return app_text(a, "%s; %zu more", text, count - NAMED);
	return count == 0 ? NULL : app_text(a, "%s", text);
}

/* Names of nodes: "nord1 and sued1". */
static const char *conclude_names(const struct app *a, enum application_copy copy)
{
	struct name_list names = name_list_new(2, " and ");
	for (size_t i = 0; i < a->count; i++) {
		if (a->nodes[i].out.copy == copy)
			name_list_add(&names, a->nodes[i].node->name);
	}
	return name_list_take(&names, a->arena);
}

static void conclude_set(struct application *out, enum application_class class, const char *state,
			 const char *why)
{
	out->class = class;
	out->state = state;
	out->why = why;
}

static const char *conclude_first_bad(const struct app *a)
{
	return text_or(conclude_app_notes(a, COPY_BAD), a->fault);
}

/* The notes of unknown copies, with those of bad ones before them. */
static const char *conclude_doubts(const struct app *a)
{
	const char *unknown = conclude_app_notes(a, COPY_UNKNOWN);
	const char *bad = conclude_app_notes(a, COPY_BAD);
	return unknown == NULL || bad == NULL ? unknown : app_text(a, "%s; %s", bad, unknown);
}

/* No node is known to serve. If the promoted one is down, none serves, whatever the state of the others. */
static void conclude_down(const struct app *a, const struct tally *t, struct application *out)
{
	const struct app_node *leader = app_leader(a);
	bool down = leader != NULL && leader->out.copy == COPY_BAD;
	out->takeover = t->could ? TAKEOVER_YES : a->may_recover ? TAKEOVER_UNKNOWN : TAKEOVER_NO;
	if (t->copies[COPY_UNKNOWN] > 0)
		out->takeover = TAKEOVER_UNKNOWN;
	if (t->copies[COPY_UNKNOWN] > 0 && !down) {
		conclude_set(out, APPLICATION_UNKNOWN, "availability unknown", conclude_doubts(a));
	} else if (a->disabled) {
		conclude_set(out, APPLICATION_PLANNED, "stopped by its target-role", NULL);
	} else {
		conclude_set(out, APPLICATION_NOT_SERVED, "not available on any node",
			     text_or(conclude_first_bad(a), conclude_app_notes(a, COPY_PLANNED)));
	}
}

/* A node serves, and no other one could take over. */
static void conclude_alone(const struct app *a, const struct tally *t, struct application *out)
{
	if (t->copies[COPY_UNKNOWN] > 0) {
		conclude_set(out, APPLICATION_UNKNOWN,
			     "unknown whether another node could take over", conclude_doubts(a));
	} else if (t->copies[COPY_BAD] > 0) {
		conclude_set(out, APPLICATION_UNPROTECTED, "no other node can take over",
			     conclude_first_bad(a));
	} else {
		conclude_set(out, APPLICATION_BY_DESIGN, "no other node is configured to take over",
			     text_or(a->design, conclude_app_notes(a, COPY_SPARE)));
	}
}

/* A node serves, and another one could take over. */
static void conclude_covered(const struct app *a, const struct tally *t, struct application *out)
{
	bool equals = a->kind->equals || t->copies[COPY_READY] == 0;
	const char *who = equals ? app_text(a, "%zu nodes up", t->copies[COPY_SERVES])
				 : app_text(a, "%s could take over", conclude_names(a, COPY_READY));
	if (t->copies[COPY_UNKNOWN] > 0 || a->doubt != NULL) {
		const char *notes = text_or(conclude_app_notes(a, COPY_UNKNOWN), a->doubt);
		conclude_set(out, APPLICATION_UNKNOWN, app_text(a, "%s; %s", who, notes), NULL);
	} else if (t->copies[COPY_BAD] > 0 || a->fault != NULL) {
		conclude_set(out, APPLICATION_DEGRADED,
			     app_text(a, "%s, but %s", who, conclude_first_bad(a)), NULL);
	} else if (a->design != NULL || equals != a->kind->equals) {
		conclude_set(out, APPLICATION_BY_DESIGN, who, a->design);
	} else {
		conclude_set(out, APPLICATION_HEALTHY, who, NULL);
	}
}

/* Members that are a majority only together do not survive the loss of one. */
static void conclude_weigh_majority(const struct app *a, struct application *out)
{
	if (a->frail == NULL || out->takeover != TAKEOVER_YES)
		return;
	out->takeover = TAKEOVER_NO;
	if (out->why == NULL)
		out->state = app_text(a, "%s; %s", out->state, a->frail);
	else
		out->why = app_text(a, "%s; %s", out->why, a->frail);
	if (out->class == APPLICATION_HEALTHY)
		out->class = APPLICATION_BY_DESIGN;
}

static void conclude_from_copies(const struct app *a, const struct tally *t,
				 struct application *out)
{
	size_t serves = t->copies[COPY_SERVES];
	out->takeover = t->copies[COPY_UNKNOWN] > 0 ? TAKEOVER_UNKNOWN : TAKEOVER_NO;
	if (t->could)
		out->takeover = TAKEOVER_YES;
	if (!a->kind->equals && !a->alone && serves > a->leaders_max) {
		out->takeover = TAKEOVER_NO;
		conclude_set(out, APPLICATION_TWO_PRIMARIES,
			     app_text(a, "%s are primary at the same time",
				      conclude_names(a, COPY_SERVES)),
			     NULL);
	} else if (t->copies[COPY_BUSY] > 0) {
		conclude_set(out, APPLICATION_TRANSITIONAL, conclude_app_notes(a, COPY_BUSY), NULL);
		if (serves == 0)
			out->takeover = TAKEOVER_UNKNOWN;
	} else if (serves == 0) {
		conclude_down(a, t, out);
	} else if (a->maintenance) {
		out->takeover = TAKEOVER_NO;
		conclude_set(out, APPLICATION_PLANNED, "in maintenance",
			     "Pacemaker would not start it elsewhere");
	} else if (conclude_find_unmanaged(a) != NULL) {
		out->takeover = TAKEOVER_NO;
		conclude_set(out, APPLICATION_PLANNED,
			     app_text(a, "%s, so Pacemaker would not fail over",
				      conclude_planned_note(a, conclude_find_unmanaged(a))),
			     NULL);
	} else if (t->copies[COPY_PLANNED] > 0 && t->copies[COPY_BAD] == 0) {
		conclude_set(out, APPLICATION_PLANNED,
			     !t->could                          ? "no other node can take over"
			     : conclude_has_unmanaged_member(a) ? "a replica is not monitored"
								: "a replica is out of service",
			     conclude_app_notes(a, COPY_PLANNED));
	} else if (a->alone) {
		conclude_set(out, APPLICATION_BY_DESIGN, text_or(a->design, "single instance"),
			     NULL);
	} else if (t->could) {
		conclude_covered(a, t, out);
	} else {
		conclude_alone(a, t, out);
	}
	if (a->alone)
		out->takeover = TAKEOVER_NONE;
	conclude_weigh_majority(a, out);
}

/* A partition without quorum cannot tell whether the nodes beyond it are serving. */
static void conclude_weigh_partition(const struct app *a, struct application *out)
{
	if (out->class != APPLICATION_NOT_SERVED || out->agent == AGENT_PING ||
	    !cluster_lacks_quorum(a->cluster))
		return;
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *n = &a->nodes[i];
		if (n->out.role != APPLICATION_OFFLINE || n->node->pcmk->unclean != TRI_TRUE)
			continue;
		out->takeover = TAKEOVER_UNKNOWN;
		conclude_set(out, APPLICATION_UNKNOWN, "not available in this partition",
			     "it may be running on the other nodes");
		return;
	}
}

/* The reason why no node serves, if that is intended; NULL: a node serves, or should. */
static const char *conclude_intended_stop(const struct app *a)
{
	bool leads = false;
	for (size_t i = 0; i < a->count; i++)
		leads = leads || a->nodes[i].role == PCMK_ROLE_PROMOTED ||
			a->nodes[i].role == PCMK_ROLE_PROMOTING;
	if (a->running == 0 && a->cluster->pacemaker->summary.stop_all_resources == TRI_TRUE)
		return "stopped by the cluster property stop-all-resources";
	if (a->only_follows && !leads)
		return "its target-role prevents promotion";
	if (a->ticket != NULL && (a->ticket_leads ? a->promotable && !leads : a->running == 0))
		return app_text(a, "this site is passive: ticket %s is not granted", a->ticket);
	return NULL;
}

/* The state of those copies that caused the class: the application takes its time and command from them. */
static enum application_copy conclude_decisive_copy(const struct application *out)
{
	switch (out->class) {
	case APPLICATION_TRANSITIONAL: return COPY_BUSY;
	case APPLICATION_UNKNOWN: return COPY_UNKNOWN;
	case APPLICATION_TWO_PRIMARIES: return COPY_SERVES;
	case APPLICATION_PLANNED: return COPY_PLANNED;
	default: return COPY_BAD;
	}
}

/* Whether a change began with the last start, stop or promotion of the instance. A running copy may have lost its primary or its connection
 * at any time since. */
static bool conclude_began_with_operation(const struct app_node *n)
{
	switch (n->role) {
	case PCMK_ROLE_STARTING:
	case PCMK_ROLE_STOPPING:
	case PCMK_ROLE_PROMOTING:
	case PCMK_ROLE_DEMOTING:
	case PCMK_ROLE_MIGRATING: return true;
	default: return n->out.role == APPLICATION_WAITING;
	}
}

/* The command that shows a copy. */
static const struct remedy_step *conclude_show(const struct app *a, const struct app_node *n)
{
	const struct remedy_step *step =
		a->shows == NULL || n == NULL ? NULL : app_look_at(a, n, a->shows, a->shows_count);
	return step == NULL ? app_look(a, NULL, "crm_mon", "-1", "-A") : step;
}

static void conclude_set_details(const struct app *a, struct application *out)
{
	enum application_copy copy = conclude_decisive_copy(out);
	const struct app_node *shown = NULL;
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *n = &a->nodes[i];
		if (!n->offline && (shown == NULL || shown->out.copy != copy))
			shown = n;
		if (n->out.copy != copy)
			continue;
		int64_t *time = conclude_began_with_operation(n) ? &out->since_ms : &out->after_ms;
		if (copy == COPY_BUSY && n->since_ms > *time)
			*time = n->since_ms;
		if (out->advice.first == NULL) {
			out->advice.first = n->step;
			out->by_hand = n->by_hand;
		}
	}
	if (out->advice.first != NULL || application_severity(out) == SEVERITY_OK)
		return;
	out->advice = a->advice;
	if (out->advice.first == NULL)
		out->advice.first = conclude_show(a, shown);
}

static void conclude_list_parts(const struct app *a, struct application *out)
{
	for (size_t i = 0; i < out->node_count; i++)
		out->part_count += out->nodes[i].role != APPLICATION_NONE;
	uint32_t *parts = arena_array(a->arena, out->part_count, sizeof(*parts));
	for (size_t i = 0, at = 0; i < out->node_count; i++) {
		if (out->nodes[i].role != APPLICATION_NONE)
			parts[at++] = (uint32_t)i;
	}
	out->parts = parts;
}

static bool conclude_is_same(const struct application_node *x, const struct application_node *y)
{
	return x->node == y->node && x->site == y->site && x->sync == y->sync &&
	       x->note == y->note && x->role == y->role && x->copy == y->copy &&
	       x->needs_person == y->needs_person && x->successor == y->successor &&
	       x->rejoin == y->rejoin && x->current == y->current &&
	       x->out_of_sync == y->out_of_sync && x->is_synchronous == y->is_synchronous;
}

/* The nodes with their roles. Thousands of applications on the same nodes share one list, which is as long as the cluster's. */
static const struct application_node *conclude_nodes(const struct app *a)
{
	size_t hash = 0;
	for (size_t i = 0; i < a->count; i++) {
		if (a->nodes[i].out.role != APPLICATION_NONE)
			hash = hash * 31 + i + 1;
	}
	const struct application_node **known = &a->lists[hash % APP_LISTS];
	size_t same = 0;
	while (*known != NULL && same < a->count &&
	       conclude_is_same(&(*known)[same], &a->nodes[same].out))
		same++;
	if (*known != NULL && same == a->count)
		return *known;
	struct application_node *nodes = arena_array(a->arena, a->count, sizeof(*nodes));
	for (size_t i = 0; i < a->count; i++)
		nodes[i] = a->nodes[i].out;
	return *known = nodes;
}

void conclude_app(const struct app *a, struct application *out)
{
	conclude_mark_planned(a, conclude_are_equal(a));
	struct tally t = conclude_tally(a);
	const char *name = text_or(a->name, a->id);
	const char *label = text_or(a->label, a->kind->title);
	size_t first = cluster_resource_first(a->cluster, a->id);
	*out = (struct application){
		.agent = a->kind->agent,
		.kind = a->kind->name,
		.label = label,
		.title = strcasecmp(label, name) == 0 ? label : app_text(a, "%s %s", label, name),
		.name = name,
		.resource = a->id,
		.primary_address = a->primary_address,
		.nodes = conclude_nodes(a),
		.node_count = a->count,
		.since_ms = CLOCK_UNKNOWN,
		.after_ms = CLOCK_UNKNOWN,
		.read_ms = a->now_ms,
		.equals = a->kind->equals,
		.writes = a->kind->writes,
		.normal_ms = a->normal_ms > 0 ? a->normal_ms : NORMAL_MS,
		.unit = first == CLUSTER_NONE ? CLUSTER_NONE
					      : pcmk_unit(a->cluster->pacemaker, first),
	};
	conclude_list_parts(a, out);
	const char *rest = conclude_intended_stop(a);
	if (a->count == 0) {
		/* The CIB has no status. */
		out->takeover = TAKEOVER_UNKNOWN;
		conclude_set(out, APPLICATION_UNKNOWN, "availability unknown", NULL);
	} else if (rest != NULL) {
		out->takeover = a->alone ? TAKEOVER_NONE : TAKEOVER_NO;
		conclude_set(out, APPLICATION_PLANNED, rest, NULL);
	} else if (a->verdict.set) {
		out->takeover = a->verdict.takeover;
		conclude_set(out, a->verdict.class, a->verdict.state, a->verdict.why);
	} else {
		conclude_from_copies(a, &t, out);
	}
	conclude_weigh_partition(a, out);
	out->text = out->why == NULL ? out->state : app_text(a, "%s: %s", out->state, out->why);
	conclude_set_details(a, out);
}
