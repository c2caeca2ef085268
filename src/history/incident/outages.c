/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fills an availability record from the events of a time line, which show where resources run and
 * are promoted, which backends of HAProxy have a server, and which nodes are there. */

#include "history/incident/incidents.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "history/timeline/timeline.h"
#include "model/names.h"

/* The lost node is searched among this many causes of an event. */
#define CAUSES_MAX 8
/* A lost node is fenced within this time. */
#define FENCING_MS ((int64_t)10 * 60 * 1000)
/* A resource that fails this soon after its start has never worked. */
#define WORKS_MS 3000
/* Links and servers go down at most this long before their node is lost. */
#define SIGN_MS 15000
/* A node that has only missed the token is back within this time. */
#define REJOIN_MS 15000
/* The first operation of a new resource can seem to precede its first state by this much. */
#define CREATED_MS 2000

enum state { STATE_UNKNOWN = 0, STATE_OFF, STATE_FAILED, STATE_RUNS };

/* A resource on a node, or a backend in one HAProxy. */
struct instance {
	size_t entity;
	const char *node;
	enum state state;
	bool promoted;
	bool returns; /* it keeps running on a lost node that is about to rejoin */
	bool returns_promoted;
	bool role_known; /* also before its first promotion or demotion */
	size_t next; /* the next instance on the same node, or MAP_NONE */
	size_t sibling; /* the next instance of the same entity, or MAP_NONE */
	bool is_colocated; /* it is an address, and listed in `colocated_vips` */
	size_t next_address; /* the next instance in that list, or MAP_NONE */
};

struct entity {
	const char *name;
	const char *unit; /* the outermost group or clone around it, or its name */
	const char *colocated_with; /* of an address: see struct timeline_event */
	bool backend;
	bool cloned;
	size_t running; /* nodes where it runs; backend: HAProxys that have a server for it */
	size_t failed; /* backend: HAProxys that have none */
	size_t promoted;
	size_t first_instance; /* or MAP_NONE */
	size_t earlier_instance; /* of its last event before the span, or MAP_NONE */
	bool promotes;
	bool doubtful; /* it is down for a failure that had no effect yet */
	int64_t events_since_ms; /* since when events have each of its starts; INT64_MAX: they do not */
};

struct walk {
	const struct timeline *timeline;
	const struct availability *states;
	size_t removed; /* how many of their removals have been applied */
	size_t stopped; /* likewise, of their periods with a stopped cluster */
	size_t stop; /* the last event of such a stop, or TIMELINE_NO_CAUSE */
	struct availability *availability;
	struct arena *arena; /* for the keys */
	struct vec entities;
	struct vec instances;
	struct map entity_indexes; /* by name */
	struct map instance_indexes; /* by name and node */
	struct map nodes; /* by node: its first instance */
	struct map gone; /* a set of the nodes that have left, while earlier states are inferred */
	size_t loss; /* the event that `sign_ms` is of, or TIMELINE_NO_CAUSE */
	int64_t sign_ms;
	struct map
		colocated_vips; /* by unit: the first instance of an address that must run with it */
	int64_t *
		within_ms; /* by event: outages_within_ms(); a lost node begins thousands of outages */
};

static struct entity *outages_entity_at(struct walk *w, size_t at)
{
	return (struct entity *)w->entities.items + at;
}

static struct instance *outages_instance_at(struct walk *w, size_t at)
{
	return (struct instance *)w->instances.items + at;
}

static const char *outages_entity_key(const struct walk *w, const char *name, bool backend)
{
	return arena_printf(w->arena, "%d %s", backend, name);
}

/* `event`: of a resource; NULL for a backend, which can have the same name. */
static size_t outages_find_entity(struct walk *w, const char *name,
				  const struct timeline_event *event)
{
	const bool backend = event == NULL;
	const char *key = outages_entity_key(w, name, backend);
	size_t at = map_add_or_get(&w->entity_indexes, key, w->entities.count);
	if (at == w->entities.count)
		VEC_ADD(&w->entities, struct entity, .events_since_ms = INT64_MAX,
			.first_instance = MAP_NONE, .earlier_instance = MAP_NONE);
	struct entity *entity = outages_entity_at(w, at);
	entity->name = name;
	entity->backend = backend;
	if (event != NULL) {
		entity->unit = text_or(event->unit, name);
		entity->colocated_with = event->colocated_with;
		entity->cloned = (event->flags & TIMELINE_CLONED) != 0;
	}
	return at;
}

static size_t outages_find_instance(struct walk *w, size_t entity, const char *node)
{
	const char *key = arena_printf(w->arena, "%zu %s", entity, node);
	size_t at = map_add_or_get(&w->instance_indexes, key, w->instances.count);
	if (at == w->instances.count) {
		VEC_ADD(&w->instances, struct instance, .entity = entity, .node = node,
			.next = map_get(&w->nodes, node),
			.sibling = outages_entity_at(w, entity)->first_instance);
		outages_entity_at(w, entity)->first_instance = at;
		map_set(&w->nodes, node, at);
	}
	struct instance *instance = outages_instance_at(w, at);
	const char *colocated_with = outages_entity_at(w, entity)->colocated_with;
	if (colocated_with != NULL && !instance->is_colocated) {
		instance->is_colocated = true;
		instance->next_address = map_get(&w->colocated_vips, colocated_with);
		map_set(&w->colocated_vips, colocated_with, at);
	}
	return at;
}

/* How exactly the beginning of an outage is known; -1: it had begun earlier. A fenced node was lost before, and a resource that does not
 * start ran nowhere. A node without power looks like one whose corosync hangs, on which everything works until the node is fenced. */
static int64_t outages_within_ms(const struct timeline *t, size_t event)
{
	const struct timeline_event *begun = &t->events[event];
	if ((begun->flags & (TIMELINE_EARLIER | TIMELINE_DID_NOT_START)) != 0 ||
	    (begun->kind == TIMELINE_FENCED && begun->cause == TIMELINE_NO_CAUSE &&
	     (begun->flags & TIMELINE_WANTED) == 0))
		return -1;
	for (size_t i = event + 1; begun->kind == TIMELINE_NODE_LOST && i < t->count &&
				   t->events[i].at_ms <= begun->at_ms + FENCING_MS;
	     i++) {
		if (t->events[i].kind == TIMELINE_FENCED &&
		    same_text(t->events[i].node, begun->node))
			return t->events[i].at_ms - begun->at_ms + begun->within_ms;
	}
	return begun->within_ms;
}

static bool outages_is_down(const struct walk *w, enum availability_kind kind, const char *name)
{
	const struct availability_entity *known = availability_find(w->availability, kind, name);
	return known != NULL && known->state >= AVAILABILITY_PLANNED;
}

/* When a lost node had stopped responding to corosync or to a health check; 0 for any other event. */
static int64_t outages_sign_ms(struct walk *w, size_t event)
{
	const struct timeline_event *events = w->timeline->events;
	if (events[event].kind != TIMELINE_NODE_LOST)
		return 0;
	if (w->loss == event)
		return w->sign_ms;
	w->loss = event;
	w->sign_ms = events[event].at_ms;
	for (size_t i = event; i-- > 0 && events[event].at_ms - events[i].at_ms <= SIGN_MS;) {
		if (events[i].cause == event &&
		    KIND_IN(events[i].kind, KIND(LINK_DOWN) | KIND(SERVER_DOWN)))
			w->sign_ms = events[i].at_ms;
	}
	return w->sign_ms;
}

/* Pacemaker stops a deleted resource as an orphan, which is no outage. */
static bool outages_is_removed(const struct walk *w, enum availability_kind kind, const char *name,
			       int64_t at_ms)
{
	const struct removal *removal = removals_find(
		&w->states->removals, kind == AVAILABILITY_PROMOTED ? AVAILABILITY_RESOURCE : kind,
		name, at_ms);
	return removal != NULL && removal->from_ms <= at_ms && at_ms < removal->to_ms - CREATED_MS;
}

/* The first event of an outage is the one that counts. */
static void outages_begin(struct walk *w, enum availability_kind kind, const char *name,
			  size_t event, int64_t at_ms)
{
	const struct timeline_event *why = &w->timeline->events[event];
	if (outages_is_down(w, kind, name) ||
	    outages_is_removed(w, kind, name, MAX(at_ms, why->at_ms)))
		return;
	w->availability->event = event;
	/* If a node is lost, a resource that had just started there counts as working. */
	w->availability->works_ms = why->resource == NULL ? 0 : WORKS_MS;
	availability_set_time(w->availability, at_ms,
			      kind == AVAILABILITY_NODE ? why->within_ms : w->within_ms[event]);
	availability_set(w->availability, kind, name,
			 why->severity < SEVERITY_WARNING ? AVAILABILITY_PLANNED
							  : AVAILABILITY_DOWN,
			 why->text, NULL);
	struct availability_outage *outage =
		availability_current_outage(w->availability, kind, name);
	if (outage != NULL && outage->event == event) {
		outage->is_assumed = (why->flags & TIMELINE_EARLIER) != 0;
		outage->spans_stop = event == w->stop;
		outage->sign_ms = outages_sign_ms(w, event);
		if (outage->from_within_ms >= 0)
			outage->error = (struct availability_error){ outage->from_within_ms,
								     why->within_ms };
	}
}

static void outages_end(struct walk *w, enum availability_kind kind, const char *name,
			int64_t at_ms)
{
	if (!outages_is_down(w, kind, name))
		return;
	availability_set_time(w->availability, at_ms, 0);
	availability_set(w->availability, kind, name, AVAILABILITY_UP, NULL, NULL);
}

/* Nobody can use an address without the resource that it must run with, such as HAProxy. */
static void outages_set_addresses(struct walk *w, const struct instance *with, size_t event,
				  int64_t at_ms)
{
	const char *unit = outages_entity_at(w, with->entity)->unit;
	for (size_t i = map_get(&w->colocated_vips, unit); i != MAP_NONE;
	     i = outages_instance_at(w, i)->next_address) {
		const struct instance *instance = outages_instance_at(w, i);
		struct entity *address = outages_entity_at(w, instance->entity);
		if (instance->state != STATE_RUNS || !same_text(instance->node, with->node) ||
		    !same_text(address->colocated_with, unit))
			continue;
		address->doubtful = with->state == STATE_FAILED;
		if (with->state == STATE_RUNS)
			outages_end(w, AVAILABILITY_RESOURCE, address->name, at_ms);
		else
			outages_begin(w, AVAILABILITY_RESOURCE, address->name, event, at_ms);
	}
}

/* Sets the state of a resource on a node. */
static void outages_set(struct walk *w, size_t at, enum state state, size_t event, int64_t at_ms)
{
	struct instance *instance = outages_instance_at(w, at);
	struct entity *t = outages_entity_at(w, instance->entity);
	bool ran = instance->state == STATE_RUNS;
	instance->state = state;
	instance->returns = false;
	outages_set_addresses(w, instance, event, at_ms);
	if (state == STATE_RUNS) {
		t->running += !ran;
		t->doubtful = false;
		t->events_since_ms = MIN(t->events_since_ms, at_ms);
		outages_end(w, AVAILABILITY_RESOURCE, t->name, at_ms);
		return;
	}
	t->running -= ran;
	if (instance->promoted && state != STATE_FAILED) {
		instance->promoted = false;
		if (--t->promoted == 0)
			outages_begin(w, AVAILABILITY_PROMOTED, t->name, event, at_ms);
	}
	if (ran && t->running == 0 && !(t->cloned && t->promotes)) {
		outages_begin(w, AVAILABILITY_RESOURCE, t->name, event, at_ms);
		t->doubtful = state == STATE_FAILED;
	} else if (state == STATE_OFF) {
		t->doubtful = false;
	}
}

static void outages_set_promoted(struct walk *w, size_t at, bool promoted, size_t event,
				 int64_t at_ms)
{
	struct instance *instance = outages_instance_at(w, at);
	struct entity *t = outages_entity_at(w, instance->entity);
	instance->returns_promoted = promoted;
	if (instance->promoted == promoted)
		return;
	instance->promoted = promoted;
	t->promoted += promoted ? 1 : (size_t)-1;
	if (promoted)
		outages_end(w, AVAILABILITY_PROMOTED, t->name, at_ms);
	else if (t->promoted == 0)
		outages_begin(w, AVAILABILITY_PROMOTED, t->name, event, at_ms);
}

/* Fencing devices and the connections to remote nodes have no users. */
static bool outages_is_used(const struct timeline_event *event)
{
	return event->resource != NULL && event->node != NULL &&
	       (event->flags & (TIMELINE_DEVICE | TIMELINE_CONNECTION)) == 0;
}

typedef void outages_step_fn(struct walk *w, size_t event, size_t entity);

/* Calls `step` for each entity that an event of a resource is about. A container is an instance of
 * its bundle, and can have a row of its own as well. */
static void outages_each_entity(struct walk *w, size_t at, outages_step_fn *step)
{
	const struct timeline_event *event = &w->timeline->events[at];
	const char *name = event->resource;
	if (event->kind > TIMELINE_FAILURE || !outages_is_used(event))
		return;
	const bool is_part = event->unit != NULL && (event->flags & TIMELINE_CLONED) != 0 &&
			     name_is_of_bundle(name, strlen(name), event->unit);
	if (is_part)
		step(w, at, outages_find_entity(w, event->unit, event));
	if (!is_part || availability_find(w->states, AVAILABILITY_RESOURCE, name) != NULL)
		step(w, at, outages_find_entity(w, name, event));
}

/* The instance of the backend that an event of HAProxy is about: "web" for the server
 * "web/node3". */
static size_t outages_find_backend(struct walk *w, const struct timeline_event *event)
{
	return outages_find_instance(w, outages_find_entity(w, event->backend, NULL), event->node);
}

/* Concludes the earlier state of a backend on a node from its first event there. */
static void outages_infer_backend(struct walk *w, const struct timeline_event *event)
{
	if (event->node == NULL)
		return;
	if (KIND_IN(event->kind, KINDS_GONE))
		map_add(&w->gone, event->node, 0);
	/* One that loses a server had some. But one that starts after its node's return takes them all
	 * for up at first, and knows nothing of the time before. */
	if (KIND_IN(event->kind, KIND(SERVER_DOWN) | KIND(SERVER_MAINTENANCE) | KIND(SERVER_DRAIN) |
					 KIND(BACKEND_DOWN)) &&
	    map_get(&w->gone, event->node) == MAP_NONE) {
		struct instance *instance = outages_instance_at(w, outages_find_backend(w, event));
		outages_entity_at(w, instance->entity)->running += instance->state == STATE_UNKNOWN;
		instance->state = STATE_RUNS;
	}
}

/* The same for a resource. */
static void outages_infer_resource(struct walk *w, size_t at, size_t entity)
{
	const struct timeline_event *event = &w->timeline->events[at];
	struct instance *instance =
		outages_instance_at(w, outages_find_instance(w, entity, event->node));
	struct entity *t = outages_entity_at(w, entity);
	/* A resource that is demoted first was promoted before, whatever had failed there. */
	bool demoted = event->kind == TIMELINE_DEMOTE || (event->flags & TIMELINE_NOT_DEMOTED) != 0;
	if (!instance->role_known && (event->kind == TIMELINE_PROMOTE || demoted ||
				      (event->flags & TIMELINE_NOT_PROMOTED) != 0)) {
		instance->role_known = t->promotes = true;
		instance->promoted = demoted;
		t->promoted += demoted;
	}
	if (instance->state != STATE_UNKNOWN)
		return;
	bool off = event->kind == TIMELINE_START ||
		   (event->flags & (TIMELINE_DID_NOT_START | TIMELINE_PROBED)) != 0;
	instance->state = off ? STATE_OFF : STATE_RUNS;
	t->running += !off;
	if (!off)
		t->events_since_ms = INT64_MIN;
}

/* Whether a resource was deleted before the first state. */
static bool outages_is_unlisted(const struct availability *states, const char *resource)
{
	return states->lists_resources &&
	       availability_find(states, AVAILABILITY_RESOURCE, resource) == NULL;
}

/* Finds where addresses ran before the first event: they can have run there for weeks when their HAProxy fails. */
static void outages_infer_earlier(struct walk *w)
{
	for (size_t i = 0; i < w->timeline->earlier_count; i++) {
		const struct timeline_event *event = &w->timeline->earlier[i];
		if (event->colocated_with == NULL ||
		    outages_is_unlisted(w->states, event->resource) ||
		    (event->kind != TIMELINE_START && event->kind != TIMELINE_STOP))
			continue;
		size_t entity = outages_find_entity(w, event->resource, event);
		size_t instance = outages_find_instance(w, entity, event->node);
		struct entity *address = outages_entity_at(w, entity);
		if (address->earlier_instance != MAP_NONE)
			outages_instance_at(w, address->earlier_instance)->state = STATE_OFF;
		address->earlier_instance = instance;
		address->running = event->kind == TIMELINE_START;
		outages_instance_at(w, instance)->state =
			address->running > 0 ? STATE_RUNS : STATE_OFF;
	}
}

/* Finds the loss of the node for which the cluster did this; or TIMELINE_NO_CAUSE. */
static size_t outages_find_loss(const struct timeline *t, size_t at)
{
	const char *node = t->events[at].node;
	for (size_t i = 0; i < CAUSES_MAX && t->events[at].cause != TIMELINE_NO_CAUSE; i++) {
		at = t->events[at].cause;
		const struct timeline_event *event = &t->events[at];
		if (KIND_IN(event->kind, KINDS_GONE) && (event->flags & TIMELINE_SERVES_ON) == 0 &&
		    event->node != NULL && !same_text(event->node, node))
			return at;
	}
	return TIMELINE_NO_CAUSE;
}

/* A resource that is started or promoted because a node was lost was on that node, unless it is somewhere else. */
static void outages_infer_from_loss(struct walk *w, const struct entity *t, size_t at,
				    enum availability_kind kind)
{
	bool anywhere =
		kind == AVAILABILITY_PROMOTED ? t->promoted > 0 : t->running > 0 || t->cloned;
	size_t loss = anywhere ? TIMELINE_NO_CAUSE : outages_find_loss(w->timeline, at);
	if (loss != TIMELINE_NO_CAUSE)
		outages_begin(w, kind, t->name, loss, w->timeline->events[loss].at_ms);
}

/* When a resource became unavailable: at the beginning of its stop, however long that takes; but an address answers until the end. */
static int64_t outages_gone_ms(const struct timeline_event *event)
{
	if (event->kind == TIMELINE_STOP && (event->flags & TIMELINE_ADDRESS) != 0)
		return event->at_ms;
	bool takes_time = (event->flags & TIMELINE_ATTEMPT) != 0 ||
			  KIND_IN(event->kind, KIND(STOP) | KIND(DEMOTE));
	return takes_time ? event->began_ms : event->at_ms;
}

/* A node that is fenced for a failed stop can seem lost just before that stop has ended. The
 * resource has been down since the stop began. */
static void outages_backdate(struct walk *w, const char *name, size_t stop)
{
	const struct timeline_event *events = w->timeline->events;
	const int64_t gone_ms = outages_gone_ms(&events[stop]);
	struct availability_outage *outage =
		availability_current_outage(w->availability, AVAILABILITY_RESOURCE, name);
	if (outage == NULL || outage->from_ms <= gone_ms)
		return;
	const struct vec *all =
		&availability_find(w->availability, AVAILABILITY_RESOURCE, name)->outages;
	if (availability_find_during(all, gone_ms, outage->from_ms) != outage)
		return;
	outage->from_ms = gone_ms;
	outage->from_within_ms = w->within_ms[stop];
	outage->error = (struct availability_error){ 0 };
	outage->sign_ms = 0;
}

static void outages_apply_resource(struct walk *w, size_t at, size_t entity)
{
	const struct timeline_event *event = &w->timeline->events[at];
	size_t instance = outages_find_instance(w, entity, event->node);
	const struct entity *t = outages_entity_at(w, entity);
	int64_t gone_ms = outages_gone_ms(event);
	switch (event->kind) {
	case TIMELINE_START:
		outages_infer_from_loss(w, t, at, AVAILABILITY_RESOURCE);
		outages_set(w, instance, STATE_RUNS, at, event->at_ms);
		break;
	case TIMELINE_STOP: outages_set(w, instance, STATE_OFF, at, gone_ms); break;
	case TIMELINE_PROMOTE:
		outages_infer_from_loss(w, t, at, AVAILABILITY_PROMOTED);
		outages_set_promoted(w, instance, true, at, event->at_ms);
		break;
	case TIMELINE_DEMOTE: outages_set_promoted(w, instance, false, at, gone_ms); break;
	case TIMELINE_FAILURE:
		/* A resource that the cluster tries to start runs nowhere. */
		if ((event->flags & TIMELINE_DID_NOT_START) != 0 && t->running == 0 && !t->cloned)
			outages_begin(w, AVAILABILITY_RESOURCE, t->name, at, gone_ms);
		/* After a failed demotion the role is unknown. */
		if ((event->flags & TIMELINE_NOT_DEMOTED) != 0)
			outages_set_promoted(w, instance, false, at, gone_ms);
		/* After a failed stop the resource is unusable; after a failed promotion or migration it still runs. */
		bool is_stuck = (event->flags & TIMELINE_DID_NOT_STOP) != 0;
		if (is_stuck)
			outages_backdate(w, t->name, at);
		if (outages_instance_at(w, instance)->state == STATE_RUNS &&
		    (is_stuck || (event->flags & TIMELINE_ATTEMPT) == 0))
			outages_set(w, instance, is_stuck ? STATE_OFF : STATE_FAILED, at, gone_ms);
		break;
	default: break;
	}
}

/* A backend works while one of the HAProxys that have it has a server for it. A HAProxy on a lost node does not count. */
static void outages_set_backend(struct walk *w, size_t at, enum state state, size_t event,
				int64_t at_ms)
{
	struct instance *instance = outages_instance_at(w, at);
	struct entity *t = outages_entity_at(w, instance->entity);
	t->running -= instance->state == STATE_RUNS;
	t->running += state == STATE_RUNS;
	t->failed -= instance->state == STATE_FAILED;
	t->failed += state == STATE_FAILED;
	instance->state = state;
	if (t->running == 0 && t->failed > 0)
		outages_begin(w, AVAILABILITY_SERVICE, t->name, event, at_ms);
	else
		outages_end(w, AVAILABILITY_SERVICE, t->name, at_ms);
}

static bool outages_has_log(const struct timeline *t, const char *node, int64_t from_ms,
			    int64_t to_ms)
{
	for (size_t i = 0; i < t->cover_count; i++) {
		const struct timeline_cover *cover = &t->covers[i];
		if (same_text(cover->node, node) && cover->from_ms <= from_ms &&
		    cover->to_ms >= to_ms)
			return true;
	}
	return false;
}

/* Whether a lost node rejoined with its resources still running: it was not fenced for this loss, and its log shows no new start. */
static bool outages_has_survived(const struct timeline *t, size_t at)
{
	const struct timeline_event *loss = &t->events[at];
	int64_t back_ms = INT64_MAX;
	if (loss->kind != TIMELINE_NODE_LOST)
		return false;
	for (size_t i = at + 1; i < t->count && t->events[i].at_ms <= loss->at_ms + FENCING_MS;
	     i++) {
		const struct timeline_event *event = &t->events[i];
		if (!same_text(event->node, loss->node))
			continue;
		if (event->kind == TIMELINE_NODE_LOST)
			break;
		if (event->kind == TIMELINE_FENCED ||
		    (event->kind == TIMELINE_PACEMAKER_STARTED &&
		     event->at_ms <= loss->at_ms + 2 * (int64_t)REJOIN_MS))
			return false;
		if (event->kind == TIMELINE_NODE_JOINED)
			back_ms = MIN(back_ms, event->at_ms);
	}
	return back_ms <= loss->at_ms + REJOIN_MS &&
	       outages_has_log(t, loss->node, loss->at_ms, back_ms);
}

/* Ends everything on the lost node, and the reports of its HAProxy. */
static void outages_apply_loss(struct walk *w, size_t at)
{
	const struct timeline_event *event = &w->timeline->events[at];
	const bool has_survived = outages_has_survived(w->timeline, at);
	for (size_t i = map_get(&w->nodes, event->node); i != MAP_NONE;
	     i = outages_instance_at(w, i)->next) {
		struct instance *instance = outages_instance_at(w, i);
		const struct instance before = *instance;
		if (outages_entity_at(w, instance->entity)->backend) {
			outages_set_backend(w, i, STATE_UNKNOWN, at, event->at_ms);
			continue;
		}
		if (instance->state == STATE_RUNS || instance->state == STATE_FAILED)
			outages_set(w, i, STATE_OFF, at, event->at_ms);
		instance->returns = has_survived && before.state == STATE_RUNS;
		instance->returns_promoted = before.promoted;
	}
}

/* No start ends the outage of a resource that has kept running: it is back with its node. */
static void outages_apply_return(struct walk *w, size_t at)
{
	const struct timeline_event *event = &w->timeline->events[at];
	for (size_t i = map_get(&w->nodes, event->node); i != MAP_NONE;
	     i = outages_instance_at(w, i)->next) {
		const struct instance *instance = outages_instance_at(w, i);
		if (!instance->returns)
			continue;
		outages_set(w, i, STATE_RUNS, at, event->at_ms);
		outages_set_promoted(w, i, instance->returns_promoted, at, event->at_ms);
	}
}

static void outages_apply(struct walk *w, size_t at)
{
	const struct timeline_event *event = &w->timeline->events[at];
	if (timeline_event_stops_cluster(event))
		w->stop = at;
	else if (KIND_IN(event->kind, KINDS_GONE) && (event->flags & TIMELINE_SERVES_ON) == 0)
		outages_apply_loss(w, at);
	else if (event->kind == TIMELINE_NODE_JOINED)
		outages_apply_return(w, at);
	else if (event->kind == TIMELINE_BACKEND_DOWN && event->node != NULL)
		outages_set_backend(w, outages_find_backend(w, event), STATE_FAILED, at,
				    event->at_ms);
	/* A backend is back with its first server. */
	else if (KIND_IN(event->kind, KIND(SERVER_UP) | KIND(BACKEND_UP)) && event->node != NULL)
		outages_set_backend(w, outages_find_backend(w, event), STATE_RUNS, at,
				    event->at_ms);
	else
		outages_each_entity(w, at, outages_apply_resource);
}

/* A lost node is down until it is back, whatever events it has meanwhile. */
static void outages_apply_node(struct walk *w, size_t at, int64_t back_ms)
{
	const struct timeline_event *event = &w->timeline->events[at];
	if (event->kind != TIMELINE_NODE_LOST || event->node == NULL)
		return;
	outages_begin(w, AVAILABILITY_NODE, event->node, at, event->at_ms);
	if (back_ms != CLOCK_UNKNOWN)
		outages_end(w, AVAILABILITY_NODE, event->node, back_ms);
}

/* The outage stays open for now, because the states may show an earlier end. */
static void outages_cut(struct walk *w, enum availability_kind kind, const struct removal *removal)
{
	struct availability_outage *outage =
		availability_current_outage(w->availability, kind, removal->name);
	if (outage == NULL)
		return;
	outage->until_removal = true;
	availability_set_time(w->availability, removal->from_ms, 0);
	availability_set(w->availability, kind, removal->name, AVAILABILITY_UNKNOWN, NULL, NULL);
}

/* Takes a resource or backend off all nodes, so that nothing that happens there affects it. */
static void outages_remove(struct walk *w, const struct removal *removal)
{
	const bool backend = removal->kind == AVAILABILITY_SERVICE;
	const size_t at =
		map_get(&w->entity_indexes, outages_entity_key(w, removal->name, backend));
	if (at == MAP_NONE)
		return;
	struct entity *t = outages_entity_at(w, at);
	for (size_t i = t->first_instance; i != MAP_NONE; i = outages_instance_at(w, i)->sibling) {
		struct instance *instance = outages_instance_at(w, i);
		instance->state = STATE_OFF;
		instance->promoted = instance->returns = false;
	}
	t->running = t->failed = t->promoted = 0;
	t->doubtful = false;
	outages_cut(w, removal->kind, removal);
	if (!backend)
		outages_cut(w, AVAILABILITY_PROMOTED, removal);
}

static void outages_apply_removals(struct walk *w, int64_t until_ms)
{
	const struct vec *all = &w->states->removals.all;
	for (; w->removed < all->count; w->removed++) {
		const struct removal *removal = (const struct removal *)all->items + w->removed;
		if (removal->from_ms > until_ms)
			return;
		if (removal->kind == AVAILABILITY_RESOURCE || removal->kind == AVAILABILITY_SERVICE)
			outages_remove(w, removal);
	}
}

/* A cluster stop erases the last operations, so only the states show what went down with it. */
static void outages_stop_resource(struct walk *w, const struct entity *t, int64_t at_ms)
{
	const struct availability_entity *known =
		availability_find(w->states, AVAILABILITY_RESOURCE, t->name);
	if (t->backend || known == NULL)
		return;
	const struct availability_outage *seen =
		availability_find_during(&known->outages, at_ms + 1, at_ms);
	if (seen == NULL)
		return;
	for (size_t i = t->first_instance; i != MAP_NONE; i = outages_instance_at(w, i)->sibling)
		outages_set(w, i, STATE_OFF, w->stop, at_ms);
	/* Only its next start can end an outage whose end the states have missed. */
	if (seen->open && seen->from_ms == at_ms)
		outages_begin(w, t->promotes ? AVAILABILITY_PROMOTED : AVAILABILITY_RESOURCE,
			      t->name, w->stop, at_ms);
}

static void outages_apply_stops(struct walk *w, int64_t until_ms)
{
	const struct availability_unknown *periods = w->states->stopped.items;
	if (w->stop == TIMELINE_NO_CAUSE)
		return;
	for (; w->stopped < w->states->stopped.count && periods[w->stopped].from_ms < until_ms;
	     w->stopped++) {
		VEC_FOREACH (const struct entity, entity, &w->entities)
			outages_stop_resource(w, entity, periods[w->stopped].from_ms);
	}
}

static void outages_conclude(struct walk *w, const struct entity *t)
{
	/* The cluster did not react to the last failed monitor: nothing was unavailable. */
	if (t->doubtful)
		availability_take_back(w->availability, AVAILABILITY_RESOURCE, t->name);
	/* Not each instance of a clone has events. */
	if (t->cloned && !t->promotes)
		availability_set_events_since(w->availability, AVAILABILITY_RESOURCE, t->name,
					      INT64_MAX);
	else if (t->events_since_ms != INT64_MAX)
		availability_set_events_since(w->availability, AVAILABILITY_RESOURCE, t->name,
					      t->events_since_ms);
}

void outages_find(const struct timeline *timeline, const struct availability *states,
		  const int64_t *back, int64_t now_ms, struct availability *availability)
{
	struct walk w = { .timeline = timeline,
			  .states = states,
			  .availability = availability,
			  .arena = arena_new(),
			  .stop = TIMELINE_NO_CAUSE,
			  .loss = TIMELINE_NO_CAUSE };
	/* Notes for each node with a log the time from which on its events are complete. */
	for (size_t i = 0; i < timeline->cover_count && !timeline->partial; i++) {
		const struct timeline_cover *cover = &timeline->covers[i];
		if (cover->node == NULL)
			continue;
		availability_set_events_since(availability, AVAILABILITY_NODE, cover->node,
					      cover->from_ms);
		availability->events_since_ms = MAX(availability->events_since_ms, cover->from_ms);
	}
	outages_infer_earlier(&w);
	w.within_ms = arena_array(w.arena, timeline->count + 1, sizeof(*w.within_ms));
	for (size_t i = 0; i < timeline->count; i++) {
		w.within_ms[i] = outages_within_ms(timeline, i);
		outages_infer_backend(&w, &timeline->events[i]);
		outages_each_entity(&w, i, outages_infer_resource);
	}
	for (size_t i = 0; i < timeline->count; i++) {
		outages_apply_stops(&w, timeline->events[i].at_ms);
		outages_apply_removals(&w, timeline->events[i].at_ms);
		outages_apply(&w, i);
		outages_apply_node(&w, i, back[i]);
	}
	outages_apply_stops(&w, INT64_MAX);
	outages_apply_removals(&w, INT64_MAX);
	VEC_FOREACH (const struct entity, entity, &w.entities)
		outages_conclude(&w, entity);
	availability_end(availability, now_ms);
	vec_done(&w.entities);
	vec_done(&w.instances);
	map_done(&w.entity_indexes);
	map_done(&w.instance_indexes);
	map_done(&w.nodes);
	map_done(&w.gone);
	map_done(&w.colocated_vips);
	arena_free(w.arena);
}
