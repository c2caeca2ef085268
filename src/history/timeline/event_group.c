/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Summarizes an event with its consequences, such as a lost node, its fencing and the failover. */

#include "history/timeline/event_group.h"

#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/timeline/timeline.h"

/* Something that happens this often for the same reason is a loop. */
#define LOOP_TIMES 3

/* At most this many entities are named; more are counted. */
#define NAMED_MAX 2
/* Events that are this close together can belong together. */
#define TOGETHER_MS 10000

/* The events of a resource in sum. */
struct fate {
	const char *resource;
	const char *stopped; /* the node where it stopped first, or NULL */
	const char *away; /* where else it started first, or NULL */
	const char *started; /* where it started last, or NULL */
	const char *promoted;
	const char *stuck; /* the node where it did not stop, or NULL */
	const char *refused[NAMED_MAX]; /* nodes where it did not start */
	size_t refused_count; /* including those not in `refused` */
};

enum outcome { MOVED = 0, RESTARTED, STARTED, STOPPED, REFUSED, OUTCOME_COUNT };

struct event_group {
	const struct timeline_event *events;
	const size_t *next; /* as in struct event_groups */
	const struct timeline_event *root;
	const struct timeline_event *first; /* the earliest other event, or NULL */
	/* the first node that was lost, left or was fenced, or NULL */
	const struct timeline_event *gone;
	const struct timeline_event *back; /* its return, or NULL */
	struct vec fates;
	struct map fate_indexes; /* by resource */
	uint64_t undated; /* the kinds of outage whose length it omits */
	char *out;
	size_t size;
	const char
		*subject; /* the root's resource, until the sentence names another one; or NULL */
};

/* Kinds of events that belong together if several happen at once: nodes that join, servers of one host or one backend. */
enum company { ALONE = 0, ARRIVALS, SERVERS, LINKS };

static const enum company companies[TIMELINE_KIND_COUNT] = {
	[TIMELINE_NODE_JOINED] = ARRIVALS,       [TIMELINE_PACEMAKER_STARTED] = ARRIVALS,
	[TIMELINE_QUORUM_GAINED] = ARRIVALS,     [TIMELINE_LINK_UP] = ARRIVALS,
	[TIMELINE_SERVER_DOWN] = SERVERS,        [TIMELINE_SERVER_UP] = SERVERS,
	[TIMELINE_SERVER_MAINTENANCE] = SERVERS, [TIMELINE_SERVER_DRAIN] = SERVERS,
	[TIMELINE_BACKEND_DOWN] = SERVERS,       [TIMELINE_LINK_DOWN] = LINKS,
};

static bool event_group_is_one_entity(const struct timeline_event *a,
				      const struct timeline_event *b)
{
	enum company company = companies[a->kind];
	if (company == ALONE || company != companies[b->kind])
		return false;
	if (company != SERVERS)
		return true;
	if (a->kind != b->kind)
		return false;
	if (same_text(a->server, b->server))
		return true;
	return KIND_IN(a->kind, KIND(SERVER_DOWN) | KIND(BACKEND_DOWN)) &&
	       same_text(a->backend, b->backend);
}

/* The root of an event just before this one that it belongs to, or `at`. */
static size_t event_group_find_company(const struct timeline *t, const size_t *roots, size_t at)
{
	const struct timeline_event *event = &t->events[at];
	if (companies[event->kind] == ALONE)
		return at;
	for (size_t i = at; i-- > 0 && event->at_ms - t->events[i].at_ms <= TOGETHER_MS;) {
		if (t->events[i].cause == TIMELINE_NO_CAUSE &&
		    event_group_is_one_entity(&t->events[i], event))
			return roots[i];
	}
	return at;
}

static size_t *event_group_find_roots(const struct timeline *t)
{
	size_t *roots = xcalloc(t->count, sizeof(*roots));
	for (size_t i = 0; i < t->count; i++)
		roots[i] = t->events[i].cause == TIMELINE_NO_CAUSE
				   ? event_group_find_company(t, roots, i)
				   : i;
	/* When nodes come, their joining describes the group best: make it the root. */
	for (size_t i = 0; i < t->count; i++) {
		size_t old = roots[i];
		if (t->events[i].kind != TIMELINE_NODE_JOINED || old == i ||
		    t->events[old].kind == TIMELINE_NODE_JOINED ||
		    companies[t->events[old].kind] != ARRIVALS)
			continue;
		roots[i] = i;
		for (size_t k = old;
		     k < t->count && t->events[k].at_ms <= t->events[old].at_ms + 2 * TOGETHER_MS;
		     k++)
			roots[k] = roots[k] == old ? i : roots[k];
	}
	for (size_t i = 0; i < t->count; i++) {
		if (t->events[i].cause != TIMELINE_NO_CAUSE)
			roots[i] = t->events[i].cause;
	}
	/* Events that belong together have the first of them as their root. Chains of causes are long, so the way through them is shortened. */
	for (size_t i = 0; i < t->count; i++) {
		size_t at = i;
		while (roots[at] != at)
			at = roots[at] = roots[roots[at]];
		roots[i] = at;
	}
	return roots;
}

struct event_groups event_groups_make(const struct timeline *t)
{
	struct event_groups groups = {
		.roots = event_group_find_roots(t),
		.first = xcalloc(t->count, sizeof(*groups.first)),
		.next = xcalloc(t->count, sizeof(*groups.next)),
	};
	for (size_t i = 0; i < t->count; i++)
		groups.first[i] = TIMELINE_NO_CAUSE;
	for (size_t i = t->count; i-- > 0;) {
		size_t root = groups.roots[i];
		groups.next[i] = TIMELINE_NO_CAUSE;
		if (root == i)
			continue;
		groups.next[i] = groups.first[root];
		groups.first[root] = i;
	}
	return groups;
}

void event_groups_done(struct event_groups *groups)
{
	free(groups->roots);
	free(groups->first);
	free(groups->next);
}

static void PRINTF_LIKE(2, 3) event_group_append(struct event_group *s, const char *fmt, ...)
{
	size_t len = strlen(s->out);
	va_list args;
	va_start(args, fmt);
	vsnprintf(s->out + len, s->size - len, fmt, args);
	va_end(args);
}

static void PRINTF_LIKE(2, 3) event_group_add_clause(struct event_group *s, const char *fmt, ...)
{
	if (s->out[0] != '\0')
		event_group_append(s, "; ");
	size_t len = strlen(s->out);
	va_list args;
	va_start(args, fmt);
	vsnprintf(s->out + len, s->size - len, fmt, args);
	va_end(args);
}

/* The next event of a group by time, or NULL. The root is left out: a server can be down before the loss of its node is known. */
static const struct timeline_event *event_group_after(const struct event_group *s,
						      const struct timeline_event *e)
{
	size_t next = s->next[e - s->events];
	return next == TIMELINE_NO_CAUSE ? NULL : &s->events[next];
}

static struct fate *event_group_find_fate(struct event_group *s, const char *resource)
{
	struct fate *fates = s->fates.items;
	size_t index = map_add_or_get(&s->fate_indexes, resource, s->fates.count);
	if (index < s->fates.count)
		return &fates[index];
	struct fate *fate = vec_add(&s->fates, sizeof(*fate));
	fate->resource = resource;
	return fate;
}

static const struct timeline_event *event_group_find_gone(const struct event_group *s)
{
	if (KIND_IN(s->root->kind, KINDS_LOSS))
		return s->root;
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e)) {
		if (KIND_IN(e->kind, KINDS_GONE) && (e->flags & TIMELINE_SUPPORT) == 0)
			return e;
	}
	return NULL;
}

static const struct timeline_event *event_group_find_back(const struct event_group *s)
{
	for (const struct timeline_event *e = s->first; s->gone != NULL && e != NULL;
	     e = event_group_after(s, e)) {
		if (e->kind == TIMELINE_NODE_JOINED && strcmp(e->node, s->gone->node) == 0)
			return e;
	}
	return NULL;
}

/* Whether the root is the requested stop of a node, which has then left. */
static bool event_group_is_clean_stop(const struct event_group *s)
{
	return KIND_IN(s->root->kind, KIND(PACEMAKER_STOPPED) | KIND(NODE_LEFT)) &&
	       timeline_event_is_work(s->root) && s->gone != NULL &&
	       s->gone->kind == TIMELINE_NODE_LEFT && s->gone->host == NULL &&
	       same_text(s->gone->node, s->root->node);
}

static void event_group_note_refusal(struct fate *fate, const char *node)
{
	if (text_is_among(fate->refused, MIN(fate->refused_count, NAMED_MAX), node))
		return;
	if (fate->refused_count < NAMED_MAX)
		fate->refused[fate->refused_count] = node;
	fate->refused_count++;
}

/* Whether the resource ran on the node where it stops, by the failure that is the root: after a failed migration it is stopped on both
 * nodes. */
static bool event_group_failed_there(const struct event_group *s, const struct timeline_event *stop)
{
	return s->root->kind == TIMELINE_FAILURE &&
	       strcmp(s->root->resource, stop->resource) == 0 &&
	       (strcmp(s->root->node, stop->node) == 0) ==
		       ((s->root->flags & TIMELINE_DID_NOT_START) == 0);
}

static void event_group_note_fate(struct event_group *s, const struct timeline_event *e)
{
	if ((e->flags & TIMELINE_SUPPORT) != 0)
		return;
	const char *node = timeline_event_location(e);
	struct fate *fate = event_group_find_fate(s, timeline_event_name(e));
	if (e->kind == TIMELINE_PROMOTE) {
		fate->promoted = node;
	} else if ((e->flags & TIMELINE_DID_NOT_STOP) != 0) {
		fate->stuck = node;
	} else if (e->kind == TIMELINE_FAILURE) {
		event_group_note_refusal(fate, node);
	} else if (e->kind == TIMELINE_STOP) {
		if (fate->started == NULL) {
			if (fate->stopped == NULL || event_group_failed_there(s, e))
				fate->stopped = node;
		} else if (fate->stopped == NULL && (e->flags & TIMELINE_CLONED) == 0 &&
			   strcmp(fate->started, node) != 0) {
			/* This stop ends a live migration. */
			fate->stopped = node;
			fate->away = fate->started;
		}
	} else {
		/* A resource that starts elsewhere ran on the node that is gone. */
		if (s->gone != NULL && fate->stopped == NULL && e->at_ms >= s->gone->at_ms &&
		    strcmp(node, timeline_event_location(s->gone)) != 0)
			fate->stopped = timeline_event_location(s->gone);
		if (fate->away == NULL && fate->stopped != NULL && strcmp(node, fate->stopped) != 0)
			fate->away = node;
		fate->started = node;
	}
}

/* The connection of the node that was gone is left out: its return is reported anyway. */
static void event_group_note_fates(struct event_group *s)
{
	if (s->root->kind == TIMELINE_STOP)
		event_group_note_fate(s, s->root);
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e)) {
		if ((KIND_IN(e->kind, KIND(START) | KIND(STOP) | KIND(PROMOTE)) ||
		     (e->flags & (TIMELINE_DID_NOT_START | TIMELINE_DID_NOT_STOP)) != 0) &&
		    (s->gone == NULL || (e->flags & TIMELINE_CONNECTION) == 0 ||
		     strcmp(e->resource, s->gone->node) != 0))
			event_group_note_fate(s, e);
	}
}

/* OUTCOME_COUNT: nothing to report. Resources that start on a node that comes back are part of its return. */
static enum outcome event_group_outcome(const struct event_group *s, const struct fate *fate)
{
	if (fate->started == NULL && fate->refused_count > 0)
		return REFUSED;
	if (fate->started == NULL)
		/* The text of the root says that the resource stopped. */
		return fate->stopped == NULL || s->root->kind == TIMELINE_STOP ? OUTCOME_COUNT
									       : STOPPED;
	if (fate->away != NULL)
		return MOVED;
	if (fate->stopped == NULL)
		return s->gone != NULL ? OUTCOME_COUNT : STARTED;
	if (event_group_is_clean_stop(s) && same_text(fate->stopped, s->gone->node))
		return OUTCOME_COUNT;
	return RESTARTED;
}

static void event_group_add_refusals(struct event_group *s, const struct fate *fate)
{
	for (size_t i = 0; i < fate->refused_count && i < NAMED_MAX; i++) {
		const char *link = i + 1 < fate->refused_count ? ", " : " and ";
		event_group_append(s, "%s%s", i == 0 ? " on " : link, fate->refused[i]);
	}
	if (fate->refused_count > NAMED_MAX)
		event_group_append(s, " and %zu more", fate->refused_count - NAMED_MAX);
}

/* Names the resource, unless it is still the subject of the sentence. */
static void event_group_add_resource(struct event_group *s, const struct fate *fate,
				     const char *word)
{
	if (same_text(s->subject, fate->resource)) {
		event_group_add_clause(s, "%s", word);
		return;
	}
	event_group_add_clause(s, "%s %s", fate->resource, word);
	s->subject = NULL;
}

/* If a resource does not stop, its node is fenced, or the resource stays as it is. */
static void event_group_add_stuck(struct event_group *s)
{
	size_t count = 0;
	VEC_FOREACH (const struct fate, fate, &s->fates) {
		if (fate->stuck == NULL || count++ >= NAMED_MAX)
			continue;
		event_group_add_resource(s, fate, "failed to stop");
		event_group_append(s, " on %s", fate->stuck);
	}
	if (count > NAMED_MAX)
		event_group_add_clause(s, "%zu more failed to stop", count - NAMED_MAX);
}

static void event_group_add_fates(struct event_group *s)
{
	static const char *const words[] = { [MOVED] = "moved",
					     [RESTARTED] = "restarted",
					     [STARTED] = "started",
					     [STOPPED] = "stopped",
					     [REFUSED] = "failed to start" };
	for (enum outcome outcome = MOVED; outcome < OUTCOME_COUNT; outcome++) {
		size_t count = 0;
		VEC_FOREACH (const struct fate, fate, &s->fates)
			count += event_group_outcome(s, fate) == outcome;
		if (count > NAMED_MAX) {
			event_group_add_clause(s, "%zu resources %s", count, words[outcome]);
			s->subject = NULL;
		}
		VEC_FOREACH (const struct fate, fate, &s->fates) {
			if (count > NAMED_MAX || event_group_outcome(s, fate) != outcome)
				continue;
			event_group_add_resource(s, fate, words[outcome]);
			if (fate->started == NULL)
				event_group_add_refusals(s, fate);
			else if (fate->away != NULL)
				event_group_append(
					s, " to %s%s", fate->away,
					same_text(fate->started, fate->stopped) ? " and back" : "");
		}
	}
	VEC_FOREACH (const struct fate, fate, &s->fates) {
		if (fate->promoted != NULL)
			event_group_add_clause(s, "%s promoted on %s", fate->resource,
					       fate->promoted);
	}
}

static void event_group_add_fencing(struct event_group *s)
{
	size_t failed = 0;
	const struct timeline_event *e = s->first;
	for (; e != NULL && e->kind != TIMELINE_FENCED; e = event_group_after(s, e))
		failed += e->kind == TIMELINE_FENCING_FAILED;
	if (failed > 0)
		event_group_add_clause(s, "fencing failed %zu time%s", failed,
				       text_plural((int64_t)failed));
	if (e == NULL)
		return;
	if (same_text(e->node, s->root->node))
		event_group_add_clause(s, "fenced");
	else
		event_group_add_clause(s, "%s fenced", e->node);
	event_group_append(s, " after %s", EVENT_GROUP_SECONDS(e->at_ms - s->root->at_ms));
}

/* Without quorum a cluster starts no resources, and stops those that run. */
static void event_group_add_quorum(struct event_group *s)
{
	const struct timeline_event *lost = s->root->kind == TIMELINE_QUORUM_LOST ? s->root : NULL;
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e)) {
		if (lost == NULL && e->kind == TIMELINE_QUORUM_LOST)
			lost = e;
		if (lost == NULL || e->kind != TIMELINE_QUORUM_GAINED)
			continue;
		int64_t ms = e->at_ms - lost->at_ms;
		event_group_add_clause(s, lost == s->root ? "back after %s" : "no quorum for %s",
				       EVENT_GROUP_SECONDS(ms));
		return;
	}
	if (lost != NULL && lost != s->root)
		event_group_add_clause(s, "quorum lost");
}

/* An outage of a server or backend, which several balancers can report. */
struct outage {
	const struct timeline_event *down;
	int64_t longest_ms; /* of all reports; 0: it is not over */
};

struct outages {
	struct vec items; /* of struct outage */
	struct map indexes; /* by subject */
};

/* Notes that a server or backend is down, or up again after that. */
static void event_group_read_outage(const struct event_group *s, struct outages *outages,
				    const struct timeline_event *e, enum timeline_kind down)
{
	const struct timeline_event *begun =
		e->kind == down || e->cause == TIMELINE_NO_CAUSE ? e : &s->events[e->cause];
	if (begun->kind != down || strcmp(begun->subject, e->subject) != 0)
		return;
	size_t i = map_add_or_get(&outages->indexes, e->subject, outages->items.count);
	struct outage *outage = i < outages->items.count
					? (struct outage *)outages->items.items + i
					: vec_add(&outages->items, sizeof(*outage));
	outage->down = begun;
	outage->longest_ms = MAX(outage->longest_ms, e->at_ms - begun->at_ms);
}

/* Adds what all servers have in common: their host or their backend. */
static void event_group_add_common(struct event_group *s, const struct outage *items, size_t count)
{
	const struct timeline_event *first = items[0].down;
	size_t of_host = 0;
	size_t of_backend = 0;
	for (size_t i = 0; i < count; i++) {
		of_host += same_text(items[i].down->server, first->server);
		of_backend += same_text(items[i].down->backend, first->backend);
	}
	if (of_host == count)
		event_group_append(s, " on %s", first->server);
	else if (of_backend == count)
		event_group_append(s, " in %s", first->backend);
}

/* Adds which servers or backends were down, and for how long. */
static void event_group_add_proxies(struct event_group *s, enum timeline_kind down)
{
	const char *noun = down == TIMELINE_SERVER_DOWN ? "server" : "backend";
	struct outages outages = { 0 };
	int64_t longest = 0;
	size_t over = 0;
	bool is_root = s->root->kind == down;
	event_group_read_outage(s, &outages, s->root, down);
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e))
		event_group_read_outage(s, &outages, e, down);
	const struct outage *items = outages.items.items;
	for (size_t i = 0; i < outages.items.count; i++) {
		longest = MAX(longest, items[i].longest_ms);
		over += items[i].longest_ms > 0;
	}
	if (outages.items.count == 1)
		event_group_add_clause(s, "%s %s down", noun, items[0].down->subject);
	else if (outages.items.count > 1) {
		event_group_add_clause(s, "%zu %ss", outages.items.count, noun);
		if (is_root)
			event_group_add_common(s, items, outages.items.count);
		event_group_append(s, " down");
	}
	if (longest >= 1000 && over == outages.items.count && !KIND_IN(down, s->undated))
		event_group_append(s, " for %s", CLOCK_DURATION(longest / 1000 * 1000));
	if (is_root && s->root->detail != NULL)
		event_group_append(s, " (%s)", s->root->detail);
	vec_done(&outages.items);
	map_done(&outages.indexes);
}

/* Replaces the text of the root with all nodes that joined together. */
static void event_group_add_arrivals(struct event_group *s)
{
	size_t count = 1;
	if (s->root->kind != TIMELINE_NODE_JOINED)
		return;
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e))
		count += e->kind == TIMELINE_NODE_JOINED;
	if (count == 1)
		return;
	size_t named = 1;
	snprintf(s->out, s->size, "%s", s->root->node);
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e)) {
		if (e->kind == TIMELINE_NODE_JOINED && named <= NAMED_MAX && ++named > 0)
			event_group_append(s, "%s%s", named == count ? " and " : ", ", e->node);
	}
	if (count > named)
		event_group_append(s, " and %zu more nodes", count - named);
	event_group_append(s, " joined the cluster");
}

static void event_group_add_switchover(struct event_group *s)
{
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e)) {
		if (e->kind != TIMELINE_SWITCHOVER)
			continue;
		event_group_add_clause(s, "%s took over after %s", e->server,
				       EVENT_GROUP_SECONDS(e->at_ms - s->root->at_ms));
		return;
	}
}

static void event_group_add_return(struct event_group *s)
{
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e)) {
		if (s->root->kind != TIMELINE_LINK_DOWN || e->kind != TIMELINE_LINK_UP)
			continue;
		event_group_add_clause(s, "up again after %s",
				       EVENT_GROUP_SECONDS(e->at_ms - s->root->at_ms));
		return;
	}
	if (s->back != NULL)
		event_group_add_clause(s, "%sback after %s",
				       s->gone == s->root || event_group_is_clean_stop(s) ? ""
											  : "node ",
				       EVENT_GROUP_SECONDS(s->back->at_ms - s->gone->at_ms));
}

/* How often the root happened in its group. */
static size_t event_group_count_again(const struct event_group *s)
{
	size_t times = 1;
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e))
		times += timeline_event_repeats(e, s->root);
	return times;
}

static struct event_group event_group_of_root(const struct timeline *timeline,
					      const struct event_groups *groups, size_t root)
{
	size_t first = groups->first[root];
	return (struct event_group){
		.events = timeline->events,
		.next = groups->next,
		.root = &timeline->events[root],
		.first = first == TIMELINE_NO_CAUSE ? NULL : &timeline->events[first],
	};
}

struct vec event_group_lines(const struct timeline *timeline, const struct event_groups *groups,
			     size_t root)
{
	const struct event_group s = event_group_of_root(timeline, groups, root);
	struct vec lines = { 0 };
	struct map known = { 0 };
	bool loops = event_group_count_again(&s) >= LOOP_TIMES;
	for (const struct timeline_event *e = s.first; e != NULL; e = event_group_after(&s, e)) {
		if (loops && timeline_event_repeats(e, s.root))
			continue;
		/* Lines that would look the same are listed once. */
		size_t same = loops ? map_add_or_get(&known, e->text, lines.count) : lines.count;
		if (same < lines.count)
			((struct event_group_line *)lines.items)[same].times++;
		else
			VEC_ADD(&lines, struct event_group_line, (size_t)(e - s.events), 1);
	}
	map_done(&known);
	return lines;
}

/* A loop is reported once: "…, 38 times in 36 s". */
static void event_group_add_loop(struct event_group *s)
{
	size_t times = event_group_count_again(s);
	int64_t end_ms = 0;
	if (times < LOOP_TIMES)
		return;
	for (const struct timeline_event *e = s->first; e != NULL; e = event_group_after(s, e)) {
		if (timeline_event_repeats(e, s->root))
			end_ms = e->at_ms;
	}
	int64_t ms = end_ms - s->root->at_ms;
	event_group_append(s, ", %zu times in %s", times, EVENT_GROUP_SECONDS(ms));
}

static bool event_group_is_of_proxies(const struct event_group *s)
{
	return KIND_IN(s->root->kind, KIND(SERVER_DOWN) | KIND(BACKEND_DOWN));
}

/* Begins the sentence with the root, in these words. */
static void event_group_add_root(struct event_group *s, const char *text)
{
	if (event_group_is_of_proxies(s)) {
		event_group_add_proxies(s, s->root->kind);
		return;
	}
	if (event_group_is_clean_stop(s) && s->back != NULL &&
	    (s->back->flags & TIMELINE_BOOTED) != 0)
		event_group_append(s, "%s rebooted", s->root->node);
	else if (event_group_is_clean_stop(s) && s->gone != s->root)
		event_group_append(s, "%s left the cluster", s->root->node);
	else
		event_group_append(s, "%s", s->root->action != NULL ? s->root->headline : text);
	event_group_add_arrivals(s);
	event_group_add_loop(s);
}

static void event_group_add_escalation(struct event_group *s)
{
	event_group_add_stuck(s);
	event_group_add_fencing(s);
}

static void event_group_add_effects(struct event_group *s)
{
	/* For a reboot, its length is the news. */
	if (event_group_is_clean_stop(s))
		event_group_add_return(s);
	if (!event_group_is_of_proxies(s)) {
		event_group_note_fates(s);
		event_group_add_quorum(s);
		event_group_add_escalation(s);
		event_group_add_fates(s);
	}
	if (!KIND_IN(s->root->kind, KIND(BACKEND_DOWN) | KIND(SWITCHOVER)))
		event_group_add_proxies(s, TIMELINE_BACKEND_DOWN);
	if (s->root->kind != TIMELINE_SERVER_DOWN)
		event_group_add_proxies(s, TIMELINE_SERVER_DOWN);
	event_group_add_switchover(s);
	if (!event_group_is_clean_stop(s))
		event_group_add_return(s);
}

char *event_group_part(const struct timeline *timeline, const struct event_groups *groups,
		       size_t root, enum event_group_part part, char *out, size_t size)
{
	struct event_group s = event_group_of_root(timeline, groups, root);
	s.gone = event_group_find_gone(&s);
	s.back = event_group_find_back(&s);
	/* These stand beside an incident's downtime, which health checks would give a second figure. */
	static const uint64_t undated[] = { [EVENT_GROUP_CAUSE] =
						    KIND(SERVER_DOWN) | KIND(BACKEND_DOWN),
					    [EVENT_GROUP_EFFECTS] = KIND(BACKEND_DOWN) };
	s.undated = undated[part];
	s.out = out;
	s.size = size;
	out[0] = '\0';
	switch (part) {
	case EVENT_GROUP_HEADLINE:
		event_group_add_root(&s, text_or(s.root->headline, s.root->text));
		break;
	case EVENT_GROUP_CAUSE:
	case EVENT_GROUP_ROOT: event_group_add_root(&s, s.root->text); break;
	case EVENT_GROUP_ABSENCE:
		if (event_group_is_clean_stop(&s))
			event_group_add_return(&s);
		break;
	case EVENT_GROUP_ESCALATION:
		event_group_note_fates(&s);
		event_group_add_escalation(&s);
		break;
	case EVENT_GROUP_EFFECTS: event_group_add_effects(&s); break;
	case EVENT_GROUP_WHOLE:
		if (KIND_IN(s.root->kind, KIND(STOP) | KIND(FAILURE)))
			s.subject = timeline_event_name(s.root);
		event_group_add_root(&s, s.root->text);
		event_group_add_effects(&s);
		break;
	}
	vec_done(&s.fates);
	map_done(&s.fate_indexes);
	return out;
}

char *event_group_text(const struct timeline *timeline, const struct event_groups *groups,
		       size_t root, char *out, size_t size)
{
	return event_group_part(timeline, groups, root, EVENT_GROUP_WHOLE, out, size);
}
