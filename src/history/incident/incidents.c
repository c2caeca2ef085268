/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups a timeline's events into incidents, with their outages and end times. */

#include "history/incident/incidents.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/order.h"
#include "base/same.h"
#include "history/incident/attach.h"
#include "history/incident/incident_rank.h"
#include "history/outages/incident_log.h"
#include "history/timeline/timeline.h"
#include "model/profile_names.h"

/* Something that begins this soon after the end of an incident belongs to it. */
#define TOGETHER_MS 5000
/* Clocks of nodes differ by this much. */
#define CLOCKS_MS 2000
/* An incident ends when nothing happens for longer than this, even if something stays away for hours. */
#define PAUSE_MS 60000
/* An operator's work is an incident if a resource was down for this long, or a service for that long. */
#define PLANNED_MS 30000
#define NOTICED_MS 500
/* The same for an upper bound, such as the moment of a switchover with both servers in rotation. */
#define SUSPECTED_MS 3000
/* A time refers to the next incident if that begins within this time. */
#define LATER_MS ((int64_t)60 * 1000)

/* An event and all its effects. */
struct episode {
	int64_t from_ms; /* INT64_MAX: the event is no root */
	int64_t busy_ms; /* the end of its activity */
	int64_t to_ms; /* when everything was back */
	int rank; /* of the gravest event; 0: nothing was wrong */
	enum severity severity;
	enum severity shown;
	bool missed; /* something was unavailable for long, or still is */
	bool has_outage; /* however short */
	size_t root;
	size_t entry; /* in the incident log, or ATTACH_NONE */
	size_t incident;
};

/* The extent of an incident while episodes are added to it. */
struct grouped {
	int rank;
	int64_t end_ms;
	int64_t latest_ms; /* the latest end of this incident and all before it, where a search stops */
};

struct finder {
	const struct timeline *timeline;
	struct incidents *incidents;
	const struct availability *services; /* the states of their paths */
	const struct incident_log *incident_log;
	size_t *recorded; /* by its entries: the incident plus 1, or 0 */
	/* By backend: of the events so far, the one that keeps it or a server down for longest. */
	struct map weakened;
	struct episode *episodes; /* one for each event; only those of roots are used */
};

enum severity incident_event_severity(const struct timeline_event *event)
{
	bool is_grave = event->kind == TIMELINE_FAILURE &&
			(event->flags & (TIMELINE_DEVICE | TIMELINE_PROBED)) == 0;
	return is_grave ? SEVERITY_CRITICAL : event->severity;
}

/* The backend that an event takes down, or takes a server from; else NULL. */
static const char *incident_weakened_backend(const struct timeline_event *event)
{
	return KIND_IN(event->kind, KIND(SERVER_DOWN) | KIND(BACKEND_DOWN)) ? event->backend : NULL;
}

static int64_t incident_away_until_ms(const struct finder *f, size_t at)
{
	const int64_t back_ms = f->incidents->back[at];
	return back_ms == CLOCK_UNKNOWN ? INT64_MAX : MAX(back_ms, f->timeline->events[at].at_ms);
}

static void incident_note_weakened(struct finder *f, size_t at)
{
	const char *backend = incident_weakened_backend(&f->timeline->events[at]);
	const size_t last = map_get(&f->weakened, backend);
	if (backend != NULL &&
	    (last == MAP_NONE || incident_away_until_ms(f, at) > incident_away_until_ms(f, last)))
		map_set(&f->weakened, backend, at);
}

/* Whether failed requests begin while a server or a node is away, or shortly before that is noticed. */
static bool incident_are_failures_explained(const struct finder *f, size_t at)
{
	const struct timeline *t = f->timeline;
	const struct timeline_event *failed = &t->events[at];
	const size_t last = map_get(&f->weakened, failed->backend);
	if (last != MAP_NONE && incident_away_until_ms(f, last) >= failed->at_ms)
		return true;
	const int64_t until_ms = failed->at_ms + failed->within_ms + TOGETHER_MS;
	for (size_t i = timeline_first_since(t, failed->at_ms - TOGETHER_MS);
	     i < t->count && t->events[i].at_ms <= until_ms; i++) {
		const struct timeline_event *event = &t->events[i];
		if (event->kind == TIMELINE_NODE_LOST)
			return true;
		if (i > at && same_text(incident_weakened_backend(event), failed->backend))
			return true;
	}
	return false;
}

/* An operator who stops most of the nodes, or the last server, knows what happens to the quorum or the backend. */
static int incident_rank_in_group(const struct timeline_event *event,
				  const struct timeline_event *root)
{
	if (timeline_event_is_work(root) && event->kind == TIMELINE_QUORUM_LOST)
		return 0;
	if (timeline_event_is_work(root) &&
	    (event->kind == TIMELINE_BACKEND_DOWN || (event->flags & TIMELINE_CHECK_LAG) != 0))
		return RANK_OF_FAILURES;
	return incident_rank(event);
}

static void incident_make_episodes(struct finder *f)
{
	const struct timeline *t = f->timeline;
	for (size_t i = 0; i < t->count; i++)
		f->episodes[i] =
			(struct episode){ .from_ms = INT64_MAX, .incident = INCIDENT_NONE };
	for (size_t i = 0; i < t->count; i++) {
		const struct timeline_event *event = &t->events[i];
		size_t root = f->incidents->groups.roots[i];
		struct episode *episode = &f->episodes[root];
		int rank = incident_rank_in_group(event, &t->events[root]);
		incident_note_weakened(f, i);
		int64_t end_ms = MAX(f->incidents->back[i], event->at_ms);
		if (event->kind == TIMELINE_CLIENTS_FAILED &&
		    !incident_are_failures_explained(f, i)) {
			rank = RANK_OF_FAILURES;
			end_ms = event->at_ms + event->failures.span_ms;
		}
		if (event->failures.is_exact && event->failures.lost_ms >= AVAILABILITY_FAILURES_MS)
			episode->missed |= timeline_event_is_work(&t->events[root]);
		episode->missed |= timeline_event_stops_cluster(event);
		episode->root = root;
		episode->from_ms = MIN(episode->from_ms, event->at_ms);
		if (episode->busy_ms == 0 || event->at_ms - episode->busy_ms <= PAUSE_MS)
			episode->busy_ms = event->at_ms;
		episode->to_ms = MAX(end_ms, episode->to_ms);
		episode->rank = MAX(rank, episode->rank);
		if (rank == 0)
			continue;
		episode->severity = severity_worse(episode->severity, event->severity);
		episode->shown = severity_worse(episode->shown, incident_event_severity(event));
	}
}

/* The event with which an outage of a service began: the closest one within a few seconds that is about HAProxy, or any other
 * trouble. TIMELINE_NO_CAUSE: there is none. */
static size_t incident_find_trigger(const struct timeline *t, int64_t at_ms)
{
	size_t found = TIMELINE_NO_CAUSE;
	int gravest = 0;
	for (size_t i = timeline_first_since(t, at_ms - TOGETHER_MS);
	     i < t->count && t->events[i].at_ms <= at_ms + CLOCKS_MS; i++) {
		const int rank = incident_rank(&t->events[i]);
		if (rank > gravest) {
			gravest = rank;
			found = i;
		}
	}
	return found;
}

/* The last event of these kinds, and with these flags, from a few seconds before a time until `later_ms` after it; or TIMELINE_NO_CAUSE. */
static size_t incident_find_near(const struct timeline *t, int64_t at_ms, int64_t later_ms,
				 uint64_t kinds, unsigned flags)
{
	size_t found = TIMELINE_NO_CAUSE;
	for (size_t i = timeline_first_since(t, at_ms - TOGETHER_MS);
	     i < t->count && t->events[i].at_ms <= at_ms + later_ms; i++) {
		if (KIND_IN(t->events[i].kind, kinds) && (t->events[i].flags & flags) == flags)
			found = i;
	}
	return found;
}

/* Whether the outage of a service is that of a resource, which stands for all its services. */
static bool incident_is_of_resource(const struct timeline *t,
				    const struct availability_outage *outage)
{
	if (outage->of_resource && !outage->is_unlogged)
		return true;
	/* The hosts can report a stop before a status does. */
	if (outage->of_resource && outage->of_diagnosis)
		return incident_find_near(t, outage->from_ms, CLOCKS_MS, KIND(STOP), 0) !=
		       TIMELINE_NO_CAUSE;
	return outage->of_vip && incident_find_near(t, outage->from_ms, CLOCKS_MS, KIND(STOP),
						    TIMELINE_ADDRESS) != TIMELINE_NO_CAUSE;
}

/* Whether an outage has no event that explains it. Failed requests are only its symptom. */
static bool incident_lacks_event(const struct timeline *t, const struct availability *states,
				 const struct availability_outage *outage)
{
	if (!outage->is_unlogged || outage->from_ms <= states->begun_ms ||
	    outage->to_ms - outage->from_ms < (outage->at_most ? SUSPECTED_MS : NOTICED_MS) ||
	    incident_is_of_resource(t, outage))
		return false;
	const size_t trigger = incident_find_trigger(t, outage->from_ms);
	return trigger == TIMELINE_NO_CAUSE || incident_rank(&t->events[trigger]) < RANK_OF_FAULT;
}

void incidents_add_service_events(struct timeline *timeline, const struct availability *states)
{
	struct vec added = { 0 };
	VEC_FOREACH (const struct availability_entity, service, &states->entities) {
		VEC_FOREACH (const struct availability_outage, outage, &service->outages) {
			if (!incident_lacks_event(timeline, states, outage))
				continue;
			const bool is_lag = outage->at_most && !outage->open &&
					    outage->to_ms - outage->from_ms < PLANNED_MS;
			VEC_ADD(&added, struct timeline_event, .at_ms = outage->from_ms,
				.flags = is_lag ? TIMELINE_CHECK_LAG : 0,
				.began_ms = outage->from_ms, .within_ms = CLOCKS_MS / 2,
				.kind = TIMELINE_SERVICE_DOWN, .severity = SEVERITY_CRITICAL,
				.subject = service->name, .text = outage->cause, .source_count = 1,
				.cause = incident_find_near(timeline, outage->from_ms, 0,
							    KIND(CONFIGURATION), 0));
		}
	}
	timeline_insert(timeline, added.items, added.count);
	vec_done(&added);
}

/* The event that an outage of a service's path belongs to, or TIMELINE_NO_CAUSE. */
static size_t incident_find_beginning(const struct timeline *t,
				      const struct availability_outage *outage)
{
	const size_t trigger = incident_find_trigger(t, outage->from_ms);
	if (trigger != TIMELINE_NO_CAUSE || !outage->planned)
		return trigger;
	return incident_find_near(t, outage->from_ms, CLOCKS_MS,
				  KIND(SERVER_MAINTENANCE) | KIND(SERVER_DRAIN), 0);
}

/* Events do not show which HAProxy the clients use, or what a service needs. Adds the outages that only its path shows. */
static void incident_add_path_outages(struct finder *f)
{
	VEC_FOREACH (const struct availability_entity, service, &f->services->entities) {
		if (service->kind != AVAILABILITY_SERVICE)
			continue;
		const struct availability_entity *by_events = availability_find(
			&f->incidents->availability, AVAILABILITY_SERVICE, service->name);
		VEC_FOREACH (const struct availability_outage, o, &service->outages) {
			if (incident_is_of_resource(f->timeline, o) ||
			    availability_has_outage(f->services, by_events, o))
				continue;
			const size_t event = incident_find_beginning(f->timeline, o);
			if (event == TIMELINE_NO_CAUSE)
				continue;
			VEC_ADD(&f->incidents->missed, struct outage, .kind = AVAILABILITY_SERVICE,
				.name = service->name, .from_ms = o->from_ms,
				.to_ms = o->open ? CLOCK_UNKNOWN : o->to_ms,
				.lost_ms = o->to_ms - o->from_ms, .times = 1,
				.cause = arena_strdup(f->incidents->arena, o->cause),
				.at_most = o->at_most, .event = event);
		}
	}
}

/* Marks the episodes in which a resource was down during an outage of a service that needs it. `resource` may be NULL. */
static void incident_mark_needed(struct finder *f, const struct availability_entity *service,
				 const struct availability_entity *resource)
{
	if (resource == NULL)
		return;
	VEC_FOREACH (const struct availability_outage, o, &service->outages) {
		AVAILABILITY_FOREACH_DURING (down, &resource->outages, o->from_ms - CLOCKS_MS,
					     o->to_ms + CLOCKS_MS) {
			if (MAX(down->to_ms - down->from_ms, o->to_ms - o->from_ms) >= NOTICED_MS)
				f->episodes[f->incidents->groups.roots[down->event]].missed = true;
		}
	}
}

static void incident_mark_services(struct finder *f)
{
	const struct availability *events = &f->incidents->availability;
	VEC_FOREACH (const struct availability_entity, service, &f->services->entities) {
		VEC_FOREACH (const struct availability_need, need, &service->needs) {
			const char *id = availability_entity_at(f->services, need->resource)->name;
			incident_mark_needed(f, service,
					     availability_find(events, AVAILABILITY_RESOURCE, id));
			incident_mark_needed(f, service,
					     availability_find(events, AVAILABILITY_PROMOTED, id));
		}
	}
}

/* Lists the outages of the availability record, each on its own. */
static void incident_list_outages(struct finder *f)
{
	VEC_FOREACH (const struct availability_entity, entity,
		     &f->incidents->availability.entities) {
		if (entity->kind == AVAILABILITY_NODE || entity->bundle != NULL)
			continue;
		VEC_FOREACH (struct availability_outage, o, &entity->outages) {
			/* The resource may have run on a node without logs. */
			o->at_most = f->timeline->partial && o->from_within_ms != -1 &&
				     entity->kind != AVAILABILITY_SERVICE;
			VEC_ADD(&f->incidents->missed, struct outage, .kind = entity->kind,
				.name = entity->name, .from_ms = o->from_ms,
				.to_ms = o->open ? CLOCK_UNKNOWN : o->to_ms,
				.lost_ms = o->to_ms - o->from_ms, .times = 1,
				.within_ms = o->from_within_ms, .error = o->error,
				.cause = o->cause, .at_most = o->at_most, .event = o->event);
		}
	}
}

static void incident_add_outages(struct finder *f)
{
	VEC_FOREACH (const struct outage, outage, &f->incidents->missed) {
		struct episode *episode = &f->episodes[f->incidents->groups.roots[outage->event]];
		int64_t ms = outage->lost_ms;
		episode->has_outage = true;
		episode->missed |= (ms >= PLANNED_MS && !f->timeline->partial) ||
				   (ms >= NOTICED_MS && outage->kind == AVAILABILITY_SERVICE);
		/* An outage begins with a stop, whose event is at its end. */
		episode->from_ms = MIN(episode->from_ms, outage->from_ms);
		episode->to_ms = MAX(episode->to_ms, outage->from_ms + ms);
	}
}

static void incident_attach_episodes(struct finder *f)
{
	size_t *entries = attach_groups(f->timeline, &f->incidents->groups, f->incident_log);
	for (size_t i = 0; i < f->timeline->count; i++) {
		struct episode *episode = &f->episodes[i];
		/* In an incident, failures that an outage explains would count a second time. */
		const bool is_counted = f->timeline->events[i].kind == TIMELINE_CLIENTS_FAILED &&
					episode->rank == 0;
		episode->entry = is_counted ? ATTACH_NONE : entries[i];
		if (episode->entry == ATTACH_NONE)
			continue;
		/* A resource that a monitor finds stopped is dated by half of its interval, which
		 * can reach into an earlier incident. The recorder's start counts within such bounds. */
		const struct timeline_event *root = &f->timeline->events[i];
		const int64_t seen_ms = incident_log_at(f->incident_log, entries[i])->from_ms;
		const int64_t within_ms = episode->from_ms == root->at_ms ? root->within_ms : 0;
		if (seen_ms - MAX(within_ms, 0) <= episode->from_ms)
			episode->from_ms = seen_ms;
	}
	free(entries);
}

/* Where a recorder saw no incident there is none, unless harm was done between its polls. */
static bool incident_is_fault(const struct finder *f, const struct episode *episode)
{
	const struct timeline_event *root = &f->timeline->events[episode->root];
	if (episode->from_ms == INT64_MAX)
		return false;
	if (episode->entry != ATTACH_NONE || episode->missed)
		return true;
	if (episode->rank < (timeline_event_is_work(root) ? RANK_OF_FAULT : 1))
		return false;
	return !incident_log_covers(f->incident_log, root->at_ms) || episode->has_outage ||
	       episode->rank >= RANK_OF_FENCING ||
	       root->failures.lost_ms >= AVAILABILITY_FAILURES_MS;
}

static int incident_by_beginning(const void *a, const void *b)
{
	const struct episode *x = *(const struct episode *const *)a;
	const struct episode *y = *(const struct episode *const *)b;
	if (x->from_ms != y->from_ms)
		return order_of(x->from_ms, y->from_ms);
	return (x->root > y->root) - (x->root < y->root);
}

static bool incident_is_of_proxy(const struct timeline_event *event)
{
	return (event->kind >= TIMELINE_SERVER_DOWN && event->kind <= TIMELINE_BACKEND_UP) ||
	       KIND_IN(event->kind, KINDS_ROLES);
}

/* Whether an event is about the service that is down, or about its backend or one of its servers: their checks fail later. */
static bool incident_is_of_service(const struct timeline_event *down,
				   const struct timeline_event *event)
{
	const char *service = event->kind == TIMELINE_SERVICE_DOWN
				      ? event->subject
				      : incident_weakened_backend(event);
	return down->kind == TIMELINE_SERVICE_DOWN && same_text(down->subject, service);
}

/* Whether the agents of two resources, or the logs, give the same reason: an NFS server that is not responding. */
static bool incident_has_same_reason(const struct timeline_event *a, const struct timeline_event *b)
{
	if (a->resource == NULL || (a->exit_reason == NULL && a->reasons.items[0] == NULL))
		return false;
	return same_or_none(a->exit_reason, b->exit_reason) &&
	       clue_reasons_equal(&a->reasons, &b->reasons);
}

/* Whether two failures at one time have one cause, judging by their kinds. Several nodes that are lost at once do, such as a
 * power cut; so do servers of HAProxy, which go down with their node. */
static bool incident_has_same_cause(const struct timeline_event *a, const struct timeline_event *b)
{
	bool wide_a = incident_rank_is_of_node(a) || incident_is_of_proxy(a);
	bool wide_b = incident_rank_is_of_node(b) || incident_is_of_proxy(b);
	if (timeline_event_is_work(a) != timeline_event_is_work(b))
		return false;
	/* They are counted by the minute, and services fail together with the database that they need. */
	if (a->kind == TIMELINE_CLIENTS_FAILED || b->kind == TIMELINE_CLIENTS_FAILED)
		return a->kind == b->kind ||
		       KIND_IN(a->kind, KIND(BACKEND_DOWN) | KIND(SERVICE_DOWN)) ||
		       KIND_IN(b->kind, KIND(BACKEND_DOWN) | KIND(SERVICE_DOWN));
	if ((a->kind == TIMELINE_SERVICE_DOWN && b->kind == a->kind) ||
	    incident_is_of_service(a, b) || incident_is_of_service(b, a))
		return true;
	/* A daemon that was restarted took nothing away. */
	if (a->kind == TIMELINE_PACEMAKER_STARTED || b->kind == TIMELINE_PACEMAKER_STARTED)
		return a->kind == b->kind;
	if (a->kind == TIMELINE_NODE_LOST && b->kind == a->kind && !same_text(a->node, b->node))
		return llabs(a->at_ms - b->at_ms) <= TOGETHER_MS;
	if (a->kind == TIMELINE_LINK_DOWN || b->kind == TIMELINE_LINK_DOWN)
		return a->kind == b->kind || (wide_a && wide_b && same_text(a->node, b->node));
	if (wide_a && wide_b)
		return true;
	if (same_text(a->resource, b->resource))
		return true;
	return same_text(a->node, b->node) && (wide_a || wide_b || incident_has_same_reason(a, b));
}

/* Finds the last incident with the same cause that was still going on when the episode began; NULL: none. */
static struct grouped *incident_find_open(const struct finder *f, const struct vec *open,
					  const struct episode *episode)
{
	struct grouped *items = open->items;
	const struct incident *found = f->incidents->found.items;
	const struct timeline_event *events = f->timeline->events;
	for (size_t i = open->count;
	     i-- > 0 && episode->from_ms <= items[i].latest_ms + PAUSE_MS;) {
		const struct timeline_event *main = &events[found[i].main];
		const struct timeline_event *root = &events[episode->root];
		/* Repeated failures of a resource have one cause. */
		bool again = same_text(main->resource, root->resource);
		/* A server that goes down after the lost node was back has another cause. */
		if (main->kind == TIMELINE_NODE_LOST && incident_is_of_proxy(root) &&
		    root->at_ms > f->incidents->back[found[i].main] + CLOCKS_MS &&
		    f->incidents->back[found[i].main] != CLOCK_UNKNOWN)
			continue;
		again = again || incident_is_of_service(main, root);
		again = again || main->kind == TIMELINE_CLIENTS_FAILED ||
			root->kind == TIMELINE_CLIENTS_FAILED;
		if (episode->from_ms <= items[i].end_ms + (again ? PAUSE_MS : TOGETHER_MS) &&
		    incident_has_same_cause(main, root))
			return &items[i];
	}
	return NULL;
}

/* Finds the incident of a service that was already down when its health checks failed, however much
 * later; NULL: none. */
static struct grouped *incident_find_ongoing(const struct finder *f, const struct vec *open,
					     const struct timeline_event *root)
{
	const struct availability_entity *service = availability_find(
		f->services, AVAILABILITY_SERVICE, incident_weakened_backend(root));
	if (service == NULL || timeline_event_is_work(root))
		return NULL;
	AVAILABILITY_FOREACH_DURING (outage, &service->outages, root->at_ms, root->at_ms) {
		const size_t down =
			incident_find_near(f->timeline, outage->from_ms, 0, KIND(SERVICE_DOWN), 0);
		if (down == TIMELINE_NO_CAUSE)
			continue;
		const size_t incident = f->episodes[f->incidents->groups.roots[down]].incident;
		if (incident != INCIDENT_NONE)
			return (struct grouped *)open->items + incident;
	}
	return NULL;
}

/* The incident that an episode continues, or NULL. Time decides only if no recorder has. */
static struct grouped *incident_find_group(const struct finder *f, const struct vec *open,
					   const struct episode *episode)
{
	if (episode->entry != ATTACH_NONE) {
		const size_t number = f->recorded[episode->entry];
		return number == 0 ? NULL : (struct grouped *)open->items + number - 1;
	}
	struct grouped *of = incident_find_open(f, open, episode);
	return of != NULL ? of
			  : incident_find_ongoing(f, open, &f->timeline->events[episode->root]);
}

static void incident_add_episode(struct finder *f, struct vec *open, struct episode *episode)
{
	struct vec *found = &f->incidents->found;
	struct grouped *of = incident_find_group(f, open, episode);
	if (of == NULL) {
		VEC_ADD(found, struct incident, .from_ms = episode->from_ms, .main = episode->root,
			.planned = true);
		of = vec_push(open, sizeof(*of));
		*of = (struct grouped){ episode->rank, episode->busy_ms,
					open->count > 1 ? of[-1].latest_ms : 0 };
	}
	episode->incident = (size_t)(of - (struct grouped *)open->items);
	struct incident *incident = (struct incident *)found->items + episode->incident;
	if (episode->entry != ATTACH_NONE) {
		f->recorded[episode->entry] = episode->incident + 1;
		incident->recorded = incident_log_at(f->incident_log, episode->entry);
	}
	if (episode->rank > of->rank) {
		of->rank = episode->rank;
		incident->main = episode->root;
	}
	of->end_ms = MAX(episode->busy_ms, of->end_ms);
	for (struct grouped *later = of; later != vec_end(open, sizeof(*of)); later++)
		later->latest_ms = MAX(later->latest_ms, of->end_ms);
	incident->to_ms = MAX(episode->to_ms, incident->to_ms);
	incident->severity = severity_worse(incident->severity, episode->severity);
	incident->shown = severity_worse(incident->shown, episode->shown);
	incident->planned = incident->planned &&
			    timeline_event_is_work(&f->timeline->events[episode->root]) &&
			    episode->rank < RANK_OF_FAULT;
}

/* Makes incidents from episodes that overlap and have one cause. The gravest of them names the incident. */
static void incident_group(struct finder *f)
{
	struct vec wrong = { 0 };
	struct vec open = { 0 };
	for (size_t i = 0; i < f->timeline->count; i++) {
		if (incident_is_fault(f, &f->episodes[i]))
			VEC_PUSH(&wrong, struct episode *, &f->episodes[i]);
	}
	vec_sort(&wrong, sizeof(struct episode *), incident_by_beginning);
	VEC_FOREACH (struct episode *, episode, &wrong)
		incident_add_episode(f, &open, *episode);
	vec_done(&open);
	vec_done(&wrong);
}

/* An incident is not over while something is away. */
static void incident_assign_events(struct finder *f)
{
	size_t count = f->timeline->count;
	struct incident *items = f->incidents->found.items;
	size_t *of = xcalloc(count, sizeof(*of));
	size_t *next = xcalloc(count, sizeof(*next));
	for (size_t i = 0; i < f->incidents->found.count; i++)
		items[i].first = INCIDENT_NONE;
	for (size_t i = 0; i < count; i++) {
		of[i] = f->episodes[f->incidents->groups.roots[i]].incident;
		next[i] = INCIDENT_NONE;
		if (items == NULL || of[i] == INCIDENT_NONE)
			continue;
		struct incident *incident = &items[of[i]];
		if (incident->first == INCIDENT_NONE)
			incident->first = i;
		else
			next[incident->last] = i;
		incident->last = i;
		if (f->incidents->back[i] == CLOCK_UNKNOWN)
			incident->to_ms = CLOCK_UNKNOWN;
	}
	f->incidents->of = of;
	f->incidents->next = next;
}

/* The recorder knows better than the events how bad it was, and when it was over. */
static void incident_apply_recorded(struct incident *incident)
{
	const struct incident_log_entry *entry = incident->recorded;
	if (entry == NULL)
		return;
	incident->shown = entry->peak;
	incident->severity = MAX(entry->peak, SEVERITY_WARNING);
	if (!entry->is_cut || entry->to_ms == CLOCK_UNKNOWN)
		incident->to_ms = entry->to_ms;
	else if (incident->to_ms != CLOCK_UNKNOWN)
		incident->to_ms = MAX(incident->to_ms, entry->to_ms);
}

static int incident_by_kind(const struct outage *x, const struct outage *y)
{
	if (x->incident != y->incident)
		return order_of_unsigned(x->incident, y->incident);
	return (int)x->kind - (int)y->kind;
}

static int incident_by_entity(const void *a, const void *b)
{
	const struct outage *x = a;
	const struct outage *y = b;
	int order = incident_by_kind(x, y);
	if (order == 0)
		order = strcmp(x->name, y->name);
	return order != 0 ? order : (x->from_ms > y->from_ms) - (x->from_ms < y->from_ms);
}

static int incident_by_length(const void *a, const void *b)
{
	const struct outage *x = a;
	const struct outage *y = b;
	int order = incident_by_kind(x, y);
	return order != 0 ? order : (x->lost_ms < y->lost_ms) - (x->lost_ms > y->lost_ms);
}

/* Merges the outages of one entity in one incident, and drops those that are in none. */
static void incident_merge_outages(struct vec *missed)
{
	struct outage *items = missed->items;
	size_t kept = 0;
	vec_sort(missed, sizeof(*items), incident_by_entity);
	for (size_t i = 0; i < missed->count && items[i].incident != INCIDENT_NONE; i++) {
		struct outage *last = kept == 0 ? NULL : &items[kept - 1];
		if (last == NULL || last->incident != items[i].incident ||
		    last->kind != items[i].kind || strcmp(last->name, items[i].name) != 0) {
			items[kept++] = items[i];
			continue;
		}
		last->to_ms = items[i].to_ms;
		last->lost_ms += items[i].lost_ms;
		last->error.shorter_ms += items[i].error.shorter_ms;
		last->error.longer_ms += items[i].error.longer_ms;
		last->times += items[i].times;
	}
	missed->count = kept;
	vec_sort(missed, sizeof(*items), incident_by_length);
}

static size_t incident_count_services(const struct availability *states)
{
	size_t count = 0;
	VEC_FOREACH (const struct availability_entity, entity, &states->entities)
		count += entity->kind == AVAILABILITY_SERVICE && !entity->is_direct;
	return count;
}

/* `services`: the number that HAProxy has; 0 if their own outages are known. Events do not tell what a colocated resource runs, but its name mostly does. */
static void incident_mark_addresses(const struct timeline *timeline, size_t services,
				    struct vec *missed)
{
	struct map addresses = { 0 };
	for (size_t i = 0; i < timeline->count; i++) {
		const struct timeline_event *event = &timeline->events[i];
		if ((event->flags & TIMELINE_ADDRESS) != 0 && event->resource != NULL)
			map_set(&addresses, event->resource, i);
	}
	VEC_FOREACH (struct outage, outage, missed) {
		size_t at = outage->kind == AVAILABILITY_RESOURCE
				    ? map_get(&addresses, outage->name)
				    : MAP_NONE;
		outage->is_address = at != MAP_NONE;
		outage->colocated_with =
			at == MAP_NONE ? NULL : timeline->events[at].colocated_with;
		outage->services = profile_names_has_haproxy(outage->colocated_with) ? services : 0;
	}
	map_done(&addresses);
}

/* Keeps the outages that planned work has caused without becoming an incident. */
static void incident_keep_brief_outages(struct incidents *incidents)
{
	VEC_FOREACH (const struct outage, outage, &incidents->missed) {
		struct outage copy = *outage;
		copy.incident = incidents->groups.roots[outage->event];
		if (incidents->of[outage->event] == INCIDENT_NONE &&
		    outage->lost_ms >= NOTICED_MS && outage->to_ms != CLOCK_UNKNOWN &&
		    timeline_event_is_work(&incidents->timeline->events[copy.incident]))
			VEC_PUSH(&incidents->brief_outages, struct outage, copy);
	}
	incident_merge_outages(&incidents->brief_outages);
}

void incidents_assign_outages(struct incidents *incidents)
{
	struct vec *missed = &incidents->missed;
	struct incident *found = incidents->found.items;
	struct outage *items = missed->items;
	for (size_t i = 0; i < missed->count; i++)
		items[i].incident = incidents->of[items[i].event];
	VEC_FOREACH (struct incident, incident, &incidents->found)
		incident->outage_count = 0;
	incident_merge_outages(missed);
	for (size_t i = 0; found != NULL && i < missed->count; i++) {
		struct incident *incident = &found[items[i].incident];
		if (incident->outage_count++ == 0)
			incident->outages = &items[i];
		if (items[i].to_ms == CLOCK_UNKNOWN)
			incident->to_ms = CLOCK_UNKNOWN;
	}
	VEC_FOREACH (struct incident, incident, &incidents->found)
		incident_apply_recorded(incident);
}

/* Explains the outages for which no state shows a cause: by the event that led to all the others. In a state, a fenced node looks like one
 * that was stopped. */
static void incident_explain_outages(struct incidents *incidents)
{
	const struct timeline_event *events = incidents->timeline->events;
	VEC_FOREACH (const struct availability_entity, entity, &incidents->availability.entities) {
		VEC_FOREACH (struct availability_outage, outage, &entity->outages) {
			size_t incident = incidents->of[outage->event];
			size_t root = incidents->groups.roots[outage->event];
			bool is_lost = events[outage->event].kind == TIMELINE_NODE_LOST;
			if (!outage->unexplained && !(is_lost && outage->planned))
				continue;
			outage->planned =
				incident == INCIDENT_NONE || incidents->items[incident].planned;
			snprintf(outage->cause, sizeof(outage->cause), "%s", events[root].text);
		}
	}
}

struct incidents incidents_make(const struct timeline *timeline, int64_t now_ms,
				const struct availability *states,
				const struct availability *services,
				const struct incident_log *incident_log)
{
	struct incidents incidents = { .timeline = timeline,
				       .groups = event_groups_make(timeline),
				       .arena = arena_new(),
				       .back = xcalloc(timeline->count, sizeof(*incidents.back)) };
	struct finder f = {
		.timeline = timeline,
		.incidents = &incidents,
		.services = services,
		.incident_log = incident_log,
		.recorded =
			arena_array(incidents.arena, incident_log->entries.count, sizeof(size_t)),
		.episodes = xcalloc(timeline->count, sizeof(*f.episodes)),
	};
	still_missing_find(timeline, &states->removals, incidents.back);
	cluster_stops_find_ends(timeline, states, incidents.back);
	outages_find(timeline, states, incidents.back, now_ms, &incidents.availability);
	availability_complete(&incidents.availability, states, services);
	incident_list_outages(&f);
	incident_add_path_outages(&f);
	incident_make_episodes(&f);
	incident_add_outages(&f);
	incident_mark_services(&f);
	incident_attach_episodes(&f);
	incident_group(&f);
	incident_assign_events(&f);
	incident_keep_brief_outages(&incidents);
	incidents_assign_outages(&incidents);
	incident_mark_addresses(timeline,
				services->recorded ? 0 : incident_count_services(services),
				&incidents.missed);
	VEC_FOREACH (struct incident, incident, &incidents.found)
		incident_reasons_find(&incidents, incident);
	incidents.items = incidents.found.items;
	incidents.count = incidents.found.count;
	incident_explain_outages(&incidents);
	free(f.episodes);
	map_done(&f.weakened);
	return incidents;
}

void incidents_done(struct incidents *incidents)
{
	availability_done(&incidents->availability);
	vec_done(&incidents->missed);
	vec_done(&incidents->brief_outages);
	vec_done(&incidents->found);
	event_groups_done(&incidents->groups);
	free(incidents->of);
	free(incidents->next);
	free(incidents->back);
	arena_free(incidents->arena);
}

const struct incident *incidents_at(const struct incidents *incidents, int64_t at_ms)
{
	const struct incident *noticed = NULL;
	const struct incident *during = NULL;
	for (size_t i = 0; i < incidents->count; i++) {
		const struct incident *incident = &incidents->items[i];
		if (incident->from_ms / 1000 == at_ms / 1000)
			return incident;
		/* A console knows only when holter saw it begin, and `holter events` only its first event. */
		if (incident->recorded != NULL &&
		    (incident->recorded->from_ms / 1000 == at_ms / 1000 ||
		     incidents->timeline->events[incident->first].at_ms / 1000 == at_ms / 1000))
			noticed = incident;
		if (incident->from_ms <= at_ms &&
		    (incident->to_ms == CLOCK_UNKNOWN || incident->to_ms >= at_ms))
			during = incident;
		if (during == NULL && incident->from_ms > at_ms &&
		    incident->from_ms - at_ms <= LATER_MS)
			during = incident;
	}
	return noticed != NULL ? noticed : during;
}
