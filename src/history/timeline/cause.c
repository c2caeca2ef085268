/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the cause of each event among the earlier ones. */

#include "history/timeline/steps.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "history/timeline/event.h"
#include "model/profile.h"
#include "model/profile_names.h"

/* The cluster acts for one reason until it pauses for longer than this. */
#define PAUSE_MS 20000
/* The cluster reacts to a changed configuration within this time. */
#define CHANGE_MS 5000
/* HAProxy notices the loss of a node this much before or after the cluster. */
#define HAPROXY_LAG_MS 15000
/* A fenced node is back within this time. */
#define BOOT_MS ((int64_t)30 * 60 * 1000)
/* A lost node may wait this long for a person to confirm that it is off. */
#define LOST_MS ((int64_t)24 * 3600 * 1000)
/* Fencing is retried for this long. */
#define FENCING_MS ((int64_t)10 * 60 * 1000)

/* A backend that has no primary for longer, or two, had more than a switchover. */
#define SWITCHOVER_MS 30000
/* HAProxys see the same change this far apart. */
#define CHECKS_MS 5000

/* How many events back the failure of a server is searched. */
#define LOOKED_AT_MAX 5000
/* If decisions are unknown, actions of one decision are no further apart than this. */
#define TOGETHER_MS 10000

/* How many possible triggers are remembered. */
#define TRIGGERS_MAX 8

/* The most earlier events of a resource that are searched for its last place, or for a failure that it repeats. */
#define EARLIER_MAX 8

/* The rest of a longer name is not compared with the backends'. */
#define NAME_SIZE 256

/* Clocks of nodes differ by this much. */
#define SLACK_MS 2000

/* An event that made the cluster act. */
struct trigger {
	size_t at; /* index of the event */
	int64_t acted_ms; /* when the cluster last acted for it */
};

struct finder {
	struct timeline_event *events;
	size_t count;
	/* For each event, its neighbour of the same resource, or TIMELINE_NO_CAUSE. */
	size_t *earlier;
	size_t *later;
	size_t *above; /* … its cause, or a cause of that; itself if it has none */
	size_t *earlier_in_backend; /* … the event before it of its backend or one of its servers */
	size_t *next_stop; /* … the next clean stop of a node, or the number of events */
	size_t *switchover; /* … the switchover of its backend that it is part of */
	struct map backend_states; /* by backend: its last event of KINDS_OF_BACKENDS */
	/* Events that can take a server down are chained by cause_suspect_key(). */
	size_t *next_suspect;
	struct map first_suspects; /* by that key: the first one that is not too old */
	struct map decided; /* by decision: its last action with a cause */
	struct map presence; /* by node: its last event of being lost or joining */
	size_t quorum_lost; /* the last such event, or TIMELINE_NO_CAUSE */
	struct trigger triggers[TRIGGERS_MAX]; /* the newest first */
	size_t trigger_count;
};

static bool cause_is_action(enum timeline_kind kind)
{
	return KIND_IN(kind,
		       KIND(START) | KIND(STOP) | KIND(PROMOTE) | KIND(DEMOTE) | KIND(RELOAD));
}

/* `at` may be TIMELINE_NO_CAUSE, or a map's MAP_NONE. */
static bool cause_has_kind(const struct finder *f, size_t at, enum timeline_kind kind)
{
	return at != TIMELINE_NO_CAUSE && f->events[at].kind == kind;
}

static size_t cause_first_near(const struct finder *f, size_t at)
{
	size_t i = at;
	while (i > 0 && f->events[at].at_ms - f->events[i - 1].at_ms <= HAPROXY_LAG_MS)
		i--;
	return i;
}

static bool cause_is_near(const struct finder *f, size_t at, size_t i)
{
	return i < f->count && f->events[i].at_ms - f->events[at].at_ms <= HAPROXY_LAG_MS;
}

/* Finds an event of one of the kinds on the node, shortly before or after `at`. */
static size_t cause_find_near(const struct finder *f, size_t at, uint64_t kinds, const char *node)
{
	for (size_t i = cause_first_near(f, at); cause_is_near(f, at, i); i++) {
		if (KIND_IN(f->events[i].kind, kinds) && same_text(f->events[i].node, node))
			return i;
	}
	return TIMELINE_NO_CAUSE;
}

static size_t cause_find_before(const struct finder *f, size_t at, uint64_t kinds, const char *node,
				int64_t within_ms)
{
	for (size_t i = at; i-- > 0 && f->events[at].at_ms - f->events[i].at_ms <= within_ms;) {
		if (KIND_IN(f->events[i].kind, kinds) && same_text(f->events[i].node, node))
			return i;
	}
	return TIMELINE_NO_CAUSE;
}

/* The cluster acts after these, whatever their cause is. */
#define KINDS_OF_TRIGGERS (KINDS_LOSS | KIND(NODE_JOINED) | KIND(FAILURE) | KIND(RAN_TWICE))

/* Finds the last event of the same resource on the same node within a time before `at` began. */
static size_t cause_find_last_there(const struct finder *f, size_t at, int64_t within_ms)
{
	const struct timeline_event *event = &f->events[at];
	for (size_t i = f->earlier[at];
	     i != TIMELINE_NO_CAUSE && event->began_ms - f->events[i].at_ms <= within_ms;
	     i = f->earlier[i]) {
		if (same_text(f->events[i].node, event->node))
			return i;
	}
	return TIMELINE_NO_CAUSE;
}

/* A resource that fails, is started and fails again is in a loop. Returns the first failure of the loop, or TIMELINE_NO_CAUSE if `at` is
 * the first. */
static size_t cause_find_loop(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	size_t i = f->earlier[at];
	for (int n = 0; n < EARLIER_MAX && i != TIMELINE_NO_CAUSE &&
			event->began_ms - f->events[i].at_ms <= PAUSE_MS;
	     n++, i = f->earlier[i]) {
		const struct timeline_event *before = &f->events[i];
		if (!timeline_event_repeats(before, event))
			continue;
		size_t first = before->cause;
		bool repeats = first != TIMELINE_NO_CAUSE &&
			       timeline_event_repeats(&f->events[first], event);
		return repeats ? first : i;
	}
	return TIMELINE_NO_CAUSE;
}

/* Agents set attributes when they start or promote a resource, and nodes do when they join. */
static size_t cause_find_attribute(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	for (size_t i = at; i-- > 0 && event->at_ms - f->events[i].at_ms <= PAUSE_MS;) {
		const struct timeline_event *before = &f->events[i];
		if (!same_text(before->node, event->node))
			continue;
		if (KIND_IN(before->kind, KIND(NODE_JOINED) | KIND(PACEMAKER_STARTED)))
			return i;
		if (cause_is_action(before->kind))
			return before->cause != TIMELINE_NO_CAUSE ? before->cause : i;
	}
	return TIMELINE_NO_CAUSE;
}

/* The database whose agent a resource is named after, or NULL: "galera", or its container
 * "galera-bundle-podman-0". */
static const struct profile *cause_database(const char *resource)
{
	const struct profile *profile = profile_of_name(resource);
	if (!profile_has(profile, PROFILE_DATA) ||
	    !profile_name_has_word(resource, profile->agents))
		return NULL;
	return profile;
}

/* Whether a resource, with its cause_database(), serves a backend. A log has only their names:
 * "web" and "web", "galera" and "be_mysql". */
static bool cause_is_behind(const char *resource, const struct profile *database,
			    const char *backend)
{
	return strcmp(resource, backend) == 0 ||
	       (database != NULL && database == profile_of_name(backend));
}

#define KINDS_OF_ENDS      (KIND(STOP) | KIND(DEMOTE) | KIND(FAILURE))
#define SUSPECTED_NODES    "/nodes"
#define SUSPECTED_DATABASE "/database"
#define SUSPECTED_STARTS   "/starts" /* of HAProxy, whose first checks follow */

/* The last event of the first backend whose name is a part of this one, as in "wiki-app" or "g_wiki"; or MAP_NONE. */
static size_t cause_find_namesake(const struct map *backends, const char *name)
{
	char copy[NAME_SIZE];
	size_t found = map_get(backends, name);
	snprintf(copy, sizeof(copy), "%s", text_or(name, ""));
	for (char *rest = copy; found == MAP_NONE && rest != NULL;)
		found = map_get(backends, strsep(&rest, "-_"));
	return found;
}

/* NULL: the event cannot take a server down. `backends` has an event of each, by its name. */
static const char *cause_suspect_key(const struct finder *f, const struct map *backends,
				     const struct timeline_event *event)
{
	if (KIND_IN(event->kind, KINDS_LOSS))
		return SUSPECTED_NODES;
	if (event->kind == TIMELINE_NODE_JOINED ||
	    (event->kind == TIMELINE_START && profile_names_has_haproxy(event->resource)))
		return SUSPECTED_STARTS;
	if (!KIND_IN(event->kind, KINDS_OF_ENDS) || event->resource == NULL)
		return NULL;
	if (cause_database(event->resource) != NULL)
		return SUSPECTED_DATABASE;
	size_t named = cause_find_namesake(backends, event->resource);
	if (named == MAP_NONE)
		named = cause_find_namesake(backends, event->unit);
	return named == MAP_NONE ? NULL : f->events[named].backend;
}

/* Whether an event takes a server away: its node goes, or its resource there. */
static bool cause_takes_server(const struct timeline_event *event,
			       const struct timeline_event *server)
{
	if (event->node == NULL ||
	    !profile_names_has_node(server->server, timeline_event_location(event)))
		return false;
	return (KIND_IN(event->kind, KINDS_LOSS) && event->host == NULL) ||
	       (KIND_IN(event->kind, KINDS_OF_ENDS) && event->at_ms <= server->at_ms &&
		event->resource != NULL &&
		cause_is_behind(event->resource, cause_database(event->resource), server->backend));
}

/* The first event of one chain that is not too old. Call it for events in their order. */
static size_t cause_first_suspect(struct finder *f, size_t at, const char *key)
{
	size_t i = map_get(&f->first_suspects, key);
	while (i != MAP_NONE && f->events[at].at_ms - f->events[i].at_ms > HAPROXY_LAG_MS)
		i = f->next_suspect[i];
	map_set(&f->first_suspects, key, i);
	return i;
}

/* The first event of one chain, from `since_ms` on, that took the server down. */
static size_t cause_find_suspect(struct finder *f, size_t at, const char *key, int64_t since_ms)
{
	const struct timeline_event *event = &f->events[at];
	for (size_t i = cause_first_suspect(f, at, key); cause_is_near(f, at, i);
	     i = f->next_suspect[i]) {
		if (f->events[i].at_ms >= since_ms && cause_takes_server(&f->events[i], event))
			return i;
	}
	return TIMELINE_NO_CAUSE;
}

/* An HAProxy that has just started finds what the others have reported already. */
static size_t cause_find_earlier_report(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	const size_t last = f->earlier[at];
	if (!cause_has_kind(f, last, TIMELINE_SERVER_DOWN) ||
	    event->at_ms - f->events[last].at_ms <= HAPROXY_LAG_MS)
		return TIMELINE_NO_CAUSE;
	for (size_t i = cause_first_suspect(f, at, SUSPECTED_STARTS); cause_is_near(f, at, i);
	     i = f->next_suspect[i]) {
		if (same_text(f->events[i].node, event->node))
			return last;
	}
	return TIMELINE_NO_CAUSE;
}

/* The event that took the server away, near in time. If the server was up since then, it has another cause. */
static size_t cause_find_server(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	size_t last = f->earlier[at];
	int64_t up_ms =
		cause_has_kind(f, last, TIMELINE_SERVER_UP) ? f->events[last].at_ms : INT64_MIN;
	const char *const keys[] = { SUSPECTED_NODES, SUSPECTED_DATABASE, event->backend };
	size_t first = TIMELINE_NO_CAUSE;
	for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
		const size_t found = cause_find_suspect(f, at, keys[i], up_ms);
		if (found < first)
			first = found;
	}
	return first != TIMELINE_NO_CAUSE ? first : cause_find_earlier_report(f, at);
}

/* The cause of a server's or link's return is the event that took it down. */
static size_t cause_find_server_down(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	size_t end = at > LOOKED_AT_MAX ? at - LOOKED_AT_MAX : 0;
	for (size_t i = at; i-- > end;) {
		const struct timeline_event *before = &f->events[i];
		if (same_text(before->subject, event->subject) &&
		    same_text(before->node, event->node))
			return before->kind == event->kind ? TIMELINE_NO_CAUSE : i;
	}
	return TIMELINE_NO_CAUSE;
}

/* A server that moves with its resource is named after no node. If it was its backend's last one, the end of the resource or group that is
 * named after that backend explains it. A monitor can be later than the health checks. */
static void cause_explain_last_server(struct finder *f, size_t at, size_t server)
{
	const size_t ended = cause_first_suspect(f, at, f->events[at].backend);
	if (f->events[server].cause == TIMELINE_NO_CAUSE &&
	    f->events[server].kind == TIMELINE_SERVER_DOWN && cause_is_near(f, at, ended) &&
	    (f->events[ended].began_ms <= f->events[server].at_ms + SLACK_MS ||
	     f->events[ended].severity >= SEVERITY_WARNING))
		f->events[server].cause = f->above[server] = ended;
}

static size_t cause_find_backend(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	for (size_t i = f->earlier_in_backend[at];
	     i != MAP_NONE && event->at_ms - f->events[i].at_ms <= HAPROXY_LAG_MS;
	     i = f->earlier_in_backend[i]) {
		const struct timeline_event *before = &f->events[i];
		if (KIND_IN(before->kind,
			    KIND(SERVER_DOWN) | KIND(SERVER_MAINTENANCE) | KIND(SERVER_DRAIN)) &&
		    same_text(before->node, event->node)) {
			cause_explain_last_server(f, at, i);
			return i;
		}
	}
	return f->switchover[at];
}

#define KINDS_OF_BACKENDS (KIND(BACKEND_DOWN) | KIND(BACKEND_UP) | KINDS_ROLES)

/* The event that left the backend in the state that this one ends or confirms: without a primary,
 * or with two. If another HAProxy has just seen the same end, that has the same cause. */
static size_t cause_find_backend_state(const struct finder *f, size_t at, uint64_t kinds)
{
	const size_t last = map_get(&f->backend_states, f->events[at].backend);
	if (last == MAP_NONE || KIND_IN(f->events[last].kind, kinds))
		return last;
	const size_t cause = f->events[last].cause;
	if (f->events[at].at_ms - f->events[last].at_ms > CHECKS_MS || cause == TIMELINE_NO_CAUSE)
		return TIMELINE_NO_CAUSE;
	return KIND_IN(f->events[cause].kind, kinds) ? cause : TIMELINE_NO_CAUSE;
}

/* The end of two primaries, or else of the outage that the same HAProxy has reported. */
static size_t cause_find_backend_return(const struct finder *f, size_t at)
{
	const size_t cause = cause_find_backend_state(f, at, KIND(TWO_PRIMARIES));
	if (cause != TIMELINE_NO_CAUSE || f->events[at].kind != TIMELINE_BACKEND_UP)
		return cause;
	const size_t down = cause_find_server_down(f, at);
	return cause_has_kind(f, down, TIMELINE_BACKEND_DOWN) ? down : TIMELINE_NO_CAUSE;
}

/* Requests fail until HAProxy notices that a node is lost, or that a server of their backend is down. */
static size_t cause_find_failed_requests(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	const struct profile *database = cause_database(event->subject);
	size_t server = TIMELINE_NO_CAUSE;
	for (size_t i = cause_first_near(f, at);
	     event->failures.is_exact && cause_is_near(f, at, i); i++) {
		const struct timeline_event *near = &f->events[i];
		if (near->kind == TIMELINE_NODE_LOST)
			return i;
		if (server == TIMELINE_NO_CAUSE && near->kind == TIMELINE_SERVER_DOWN &&
		    cause_is_behind(event->subject, database, near->backend))
			server = i;
	}
	return server != TIMELINE_NO_CAUSE ? server : f->switchover[at];
}

/* Links go down a moment before the cluster notices the loss of a node: those to the node, and its own if it is cut off. */
static size_t cause_find_link(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	const size_t of_peer = cause_find_near(f, at, KINDS_LOSS, event->peer);
	const size_t of_node = cause_find_near(f, at, KINDS_LOSS, event->node);
	return MIN(of_peer, of_node);
}

/* After a failure the cluster acts for the resource and for what depends on it: by one decision or, if decisions are unknown, at about the
 * same time. */
static bool cause_follows_failure(const struct finder *f, size_t trigger, size_t at)
{
	const struct timeline_event *failure = &f->events[trigger];
	const struct timeline_event *event = &f->events[at];
	if (same_text(failure->resource, event->resource))
		return true;
	/* What runs in a guest is recovered with its connection. */
	if (event->host != NULL && same_text(failure->resource, event->node))
		return true;
	for (size_t i = f->later[trigger];
	     i != TIMELINE_NO_CAUSE && f->events[i].began_ms - event->at_ms <= PAUSE_MS;
	     i = f->later[i]) {
		const struct timeline_event *own = &f->events[i];
		bool known = event->decision != NULL && own->decision != NULL;
		bool acted = cause_is_action(own->kind) || (own->flags & TIMELINE_ATTEMPT) != 0;
		if (acted && (known ? event->decision == own->decision
				    : own->began_ms - event->at_ms <= TOGETHER_MS &&
					      event->began_ms - own->at_ms <= TOGETHER_MS))
			return true;
	}
	return false;
}

/* Whether the resource ran again after the trigger, and a newer trigger stops it now. */
static bool cause_is_over(const struct finder *f, const struct trigger *trigger, size_t at)
{
	const struct trigger *newest = &f->triggers[0];
	size_t last = f->earlier[at];
	return f->events[at].kind == TIMELINE_STOP && cause_has_kind(f, last, TIMELINE_START) &&
	       f->events[last].at_ms > f->events[trigger->at].at_ms &&
	       f->events[newest->at].at_ms > f->events[last].at_ms &&
	       f->events[newest->at].at_ms <= f->events[at].began_ms + SLACK_MS;
}

/* The latest trigger that fits in time. One that concerns the resource itself, or its node, goes first. */
static struct trigger *cause_find_trigger(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	for (int own = 1; own >= 0; own--) {
		for (size_t i = 0; i < f->trigger_count; i++) {
			struct trigger *trigger = &f->triggers[i];
			const struct timeline_event *why = &f->events[trigger->at];
			bool failure = why->kind == TIMELINE_FAILURE;
			bool concerns = failure ? same_text(why->resource, event->resource) &&
							  !cause_is_over(f, trigger, at)
						: why->kind == TIMELINE_PACEMAKER_STOPPED &&
							  same_text(why->node, event->node);
			if (event->began_ms - trigger->acted_ms <= PAUSE_MS &&
			    why->at_ms <= event->began_ms + SLACK_MS &&
			    (own ? concerns
				 : !failure || cause_follows_failure(f, trigger->at, at)))
				return trigger;
		}
	}
	return NULL;
}

/* The latest change that a person has just made to the resource itself, whatever else the same decision is for; NULL: none. After a newer
 * change of something else, or when Pacemaker stops on the node, it counts only if the resource has not started since. */
static struct trigger *cause_find_own_change(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	const struct timeline_event *newest =
		f->trigger_count == 0 ? event : &f->events[f->triggers[0].at];
	bool is_newer = newest->kind == TIMELINE_CONFIGURATION ||
			(newest->kind == TIMELINE_PACEMAKER_STOPPED &&
			 same_text(newest->node, event->node));
	for (size_t i = 0; event->resource != NULL && i < f->trigger_count; i++) {
		struct trigger *trigger = &f->triggers[i];
		const struct timeline_event *why = &f->events[trigger->at];
		if (why->kind == TIMELINE_CONFIGURATION &&
		    (same_text(why->resource, event->resource) ||
		     same_text(why->resource, event->unit)) &&
		    event->began_ms - why->at_ms <= CHANGE_MS &&
		    why->at_ms <= event->began_ms + SLACK_MS &&
		    !(is_newer && cause_is_over(f, trigger, at)))
			return trigger;
	}
	return NULL;
}

/* A resource that stops and starts at once is moved or restarted, even if no source says why. */
static size_t cause_find_move(const struct finder *f, size_t at)
{
	size_t last = f->earlier[at];
	bool moved = f->events[at].kind == TIMELINE_START &&
		     cause_has_kind(f, last, TIMELINE_STOP) &&
		     f->events[at].began_ms - f->events[last].at_ms <= PAUSE_MS;
	return moved ? last : TIMELINE_NO_CAUSE;
}

/* A resource that ran or was promoted on a lost node starts or is promoted elsewhere after the fencing, which takes time and is not in all
 * sources. */
static size_t cause_find_lost_location(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	enum timeline_kind end = event->kind == TIMELINE_START ? TIMELINE_STOP : TIMELINE_DEMOTE;
	size_t i = f->earlier[at];
	if (event->kind != TIMELINE_START && event->kind != TIMELINE_PROMOTE)
		return TIMELINE_NO_CAUSE;
	for (int n = 0; n < EARLIER_MAX && i != TIMELINE_NO_CAUSE && f->events[i].kind != end;
	     n++, i = f->earlier[i]) {
		size_t last = map_get(&f->presence, f->events[i].node);
		if (f->events[i].kind == event->kind &&
		    cause_has_kind(f, last, TIMELINE_NODE_LOST) && last > i &&
		    !same_text(f->events[i].node, event->node) &&
		    event->began_ms - f->events[last].at_ms <= FENCING_MS)
			return last;
	}
	return TIMELINE_NO_CAUSE;
}

/* Without a node's own log, its clean stop is known only after its first effects. Finds that of
 * `node`, or of any if that is NULL. */
static size_t cause_find_coming_stop(const struct finder *f, size_t at, const char *node)
{
	for (size_t i = f->next_stop[at];
	     i < f->count && f->events[i].at_ms - f->events[at].at_ms <= CHANGE_MS;
	     i = f->next_stop[i]) {
		if (same_or_any(node, f->events[i].node))
			return i;
	}
	return TIMELINE_NO_CAUSE;
}

/* An action follows from the last trigger, until the cluster has been quiet for a while. */
static size_t cause_find_action(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	struct trigger *changed = cause_find_own_change(f, at);
	if (changed != NULL) {
		changed->acted_ms = event->at_ms;
		return changed->at;
	}
	size_t decided = map_get(&f->decided, event->decision);
	if (decided != MAP_NONE && event->at_ms - f->events[decided].at_ms <= FENCING_MS) {
		for (size_t i = 0; i < f->trigger_count; i++) {
			if (f->triggers[i].at == f->events[decided].cause)
				f->triggers[i].acted_ms = event->at_ms;
		}
		return f->events[decided].cause;
	}
	if (event->kind == TIMELINE_START && (event->flags & TIMELINE_CONNECTION) != 0) {
		size_t gone = cause_find_before(f, at, KIND(NODE_LOST), event->resource, BOOT_MS);
		if (gone != TIMELINE_NO_CAUSE)
			return gone;
	}
	struct trigger *trigger = cause_find_trigger(f, at);
	if (trigger == NULL && KIND_IN(event->kind, KIND(STOP) | KIND(DEMOTE)) &&
	    event->node != NULL)
		return cause_find_coming_stop(f, at, event->node);
	if (trigger == NULL) {
		size_t lost = cause_find_lost_location(f, at);
		return lost != TIMELINE_NO_CAUSE ? lost : cause_find_move(f, at);
	}
	trigger->acted_ms = event->at_ms;
	return trigger->at;
}

/* A failed attempt of the cluster has a trigger, too. */
static size_t cause_find_failure(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	size_t cause = TIMELINE_NO_CAUSE;
	size_t last = cause_find_last_there(f, at, FENCING_MS);
	const struct timeline_event *before = &f->events[last == TIMELINE_NO_CAUSE ? at : last];
	/* The connection to a remote node fails when that node is lost, and a monitor if its resource has ended. */
	if ((event->flags & TIMELINE_CONNECTION) != 0)
		cause = cause_find_near(f, at, KIND(NODE_LOST), event->resource);
	else if (before->kind == TIMELINE_STOP && before->severity == SEVERITY_WARNING)
		cause = last;
	/* The reaction to a failure can fail, too. */
	if (cause == TIMELINE_NO_CAUSE && before->kind == TIMELINE_FAILURE &&
	    event->began_ms - before->at_ms <= PAUSE_MS)
		cause = last;
	return cause == TIMELINE_NO_CAUSE && (event->flags & TIMELINE_ATTEMPT) != 0
		       ? cause_find_action(f, at)
		       : cause;
}

static void cause_add_trigger(struct finder *f, size_t trigger, size_t at)
{
	memmove(&f->triggers[1], &f->triggers[0], sizeof(f->triggers) - sizeof(f->triggers[0]));
	f->trigger_count += f->trigger_count < TRIGGERS_MAX;
	f->triggers[0] = (struct trigger){ trigger, f->events[at].at_ms };
}

/* Finds a resource that could not be stopped on the node since the node joined: the reason for fencing. A loss is dated back to the node's
 * last sign of life, which can put it just before that failure. */
static size_t cause_find_unstopped(const struct finder *f, size_t at)
{
	const char *node = f->events[at].node;
	size_t i = at;
	while (i < f->count && f->events[i].at_ms - f->events[at].at_ms <= SLACK_MS)
		i++;
	while (i-- > 0 && f->events[at].at_ms - f->events[i].at_ms <= FENCING_MS) {
		const struct timeline_event *before = &f->events[i];
		if (i == at || !same_text(before->node, node))
			continue;
		/* An earlier fencing has settled it, even if nobody saw the node return. */
		if (KIND_IN(before->kind, KIND(NODE_JOINED) | KIND(NODE_LOST)) ||
		    (before->kind == TIMELINE_FENCED &&
		     f->events[at].at_ms - before->at_ms > PAUSE_MS))
			return TIMELINE_NO_CAUSE;
		if ((before->flags & TIMELINE_DID_NOT_STOP) != 0)
			return i;
	}
	return TIMELINE_NO_CAUSE;
}

/* Finds a loss of the node for which it has not been fenced yet, although it is back: SBD reports success only after msgwait, and a node
 * can boot in less. */
static size_t cause_find_unfenced_loss(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	if ((event->flags & TIMELINE_WANTED) != 0)
		return TIMELINE_NO_CAUSE;
	size_t last =
		cause_find_before(f, at, KIND(NODE_LOST) | KIND(FENCED), event->node, FENCING_MS);
	return cause_has_kind(f, last, TIMELINE_NODE_LOST) ? last : TIMELINE_NO_CAUSE;
}

/* A node is fenced because it was lost, because a resource could not be stopped there, or for a failure just before if the cluster is
 * configured to fence for that. */
static size_t cause_find_fencing(const struct finder *f, size_t at)
{
	const char *node = f->events[at].node;
	size_t last = map_get(&f->presence, node);
	if (cause_has_kind(f, last, TIMELINE_NODE_LOST) &&
	    f->events[at].at_ms - f->events[last].at_ms <= LOST_MS)
		return last;
	size_t cause = cause_find_unstopped(f, at);
	if (cause == TIMELINE_NO_CAUSE)
		cause = cause_find_before(f, at, KIND(FAILURE), node, PAUSE_MS);
	return cause != TIMELINE_NO_CAUSE ? cause : cause_find_unfenced_loss(f, at);
}

/* The other nodes see a fenced node go before they learn that the fencing succeeded. */
static size_t cause_find_loss(const struct finder *f, size_t at)
{
	size_t fenced = cause_find_before(f, at, KIND(FENCED), f->events[at].node, PAUSE_MS);
	if (fenced != TIMELINE_NO_CAUSE)
		return fenced;
	size_t near = cause_find_near(f, at, KIND(FENCED), f->events[at].node);
	size_t unstopped = cause_find_unstopped(f, at);
	/* A fence device can take much longer to confirm than to cut the power. */
	if (unstopped != TIMELINE_NO_CAUSE &&
	    (near != TIMELINE_NO_CAUSE ||
	     f->events[at].at_ms - f->events[unstopped].at_ms <= PAUSE_MS))
		return unstopped;
	/* If a person wanted the fencing, nothing was wrong with the node. */
	return near != TIMELINE_NO_CAUSE && (f->events[near].flags & TIMELINE_WANTED) != 0
		       ? near
		       : TIMELINE_NO_CAUSE;
}

/* Nodes that come and go change the DC and quorum. */
static size_t cause_find_node_change(const struct finder *f, size_t at)
{
	for (size_t i = at; i-- > 0 && f->events[at].at_ms - f->events[i].at_ms <= PAUSE_MS;) {
		if (KIND_IN(f->events[i].kind,
			    KINDS_LOSS | KIND(NODE_JOINED) | KIND(PACEMAKER_STOPPED)))
			return i;
	}
	return TIMELINE_NO_CAUSE;
}

/* Finds the event that took the node away, since its last return. */
static size_t cause_find_absence(const struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	size_t last = cause_find_before(f, at, KINDS_GONE | UINT64_C(1) << event->kind, event->node,
					BOOT_MS);
	bool is_gone = last != TIMELINE_NO_CAUSE && f->events[last].kind != event->kind;
	return is_gone ? last : TIMELINE_NO_CAUSE;
}

/* DRBD adds its fencing constraint in the course of a failover from a lost node. Any other change is a trigger itself. */
static size_t cause_find_configuration(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	for (size_t i = 0; (event->flags & TIMELINE_BY_DRBD) != 0 && i < f->trigger_count; i++) {
		const struct trigger *trigger = &f->triggers[i];
		if (KIND_IN(f->events[trigger->at].kind, KINDS_GONE) &&
		    event->at_ms - trigger->acted_ms <= PAUSE_MS)
			return trigger->at;
	}
	cause_add_trigger(f, at, at);
	return TIMELINE_NO_CAUSE;
}

static size_t cause_find_of_event(struct finder *f, size_t at)
{
	struct timeline_event *event = &f->events[at];
	size_t cause;
	switch (event->kind) {
	case TIMELINE_FENCED:
	case TIMELINE_FENCING_FAILED:
		cause = cause_find_fencing(f, at);
		/* A failure concerns its own resource, fencing everything on the node. */
		bool is_of_node =
			cause != TIMELINE_NO_CAUSE && f->events[cause].kind != TIMELINE_FAILURE;
		cause_add_trigger(f, is_of_node ? cause : at, at);
		return cause;
	case TIMELINE_NODE_LOST: return cause_find_loss(f, at);
	case TIMELINE_NODE_LEFT:
		if ((event->flags & TIMELINE_SUPPORT) != 0)
			return cause_find_action(f, at);
		return cause_find_before(f, at, KIND(PACEMAKER_STOPPED), event->node, FENCING_MS);
	case TIMELINE_PACEMAKER_STARTED:
	case TIMELINE_NODE_JOINED: return cause_find_absence(f, at);
	case TIMELINE_FAILURE:
		cause = cause_find_failure(f, at);
		return cause != TIMELINE_NO_CAUSE ? cause : cause_find_loop(f, at);
	case TIMELINE_ATTRIBUTE:
		cause = cause_find_attribute(f, at);
		if (cause == TIMELINE_NO_CAUSE)
			cause_add_trigger(f, at, at);
		return cause;
	case TIMELINE_PACEMAKER_STOPPED:
		/* A node that learns of its own fencing stops Pacemaker. */
		cause = cause_find_near(f, at, KIND(FENCED), f->events[at].node);
		if (cause == TIMELINE_NO_CAUSE)
			cause_add_trigger(f, at, at);
		return cause;
	case TIMELINE_CONFIGURATION: return cause_find_configuration(f, at);
	case TIMELINE_NEW_DC:
		cause = cause_find_node_change(f, at);
		return cause != TIMELINE_NO_CAUSE ? cause : cause_find_coming_stop(f, at, NULL);
	case TIMELINE_QUORUM_LOST:
	case TIMELINE_QUORUM_GAINED:
		cause = cause_find_node_change(f, at);
		if (cause == TIMELINE_NO_CAUSE && event->kind == TIMELINE_QUORUM_GAINED)
			cause = f->quorum_lost;
		cause_add_trigger(f, cause != TIMELINE_NO_CAUSE ? cause : at, at);
		return cause;
	case TIMELINE_SERVER_DOWN: return cause_find_server(f, at);
	case TIMELINE_SERVER_UP: return cause_find_server_down(f, at);
	case TIMELINE_BACKEND_DOWN: return cause_find_backend(f, at);
	case TIMELINE_SWITCHOVER:
		return cause_find_backend_state(f, at, KIND(BACKEND_DOWN) | KIND(TWO_PRIMARIES));
	case TIMELINE_TWO_PRIMARIES:
	case TIMELINE_BACKEND_UP:
		if (f->switchover[at] != TIMELINE_NO_CAUSE)
			return f->switchover[at];
		return cause_find_backend_return(f, at);
	case TIMELINE_CLIENTS_FAILED: return cause_find_failed_requests(f, at);
	case TIMELINE_LINK_DOWN:
		cause = cause_find_link(f, at);
		/* A node that is gone has no links: that needs no warning. */
		if (cause != TIMELINE_NO_CAUSE)
			event->severity = SEVERITY_INFO;
		return cause;
	case TIMELINE_LINK_UP:
		cause = cause_find_server_down(f, at);
		return cause != TIMELINE_NO_CAUSE
			       ? cause
			       : cause_find_near(f, at, KIND(NODE_JOINED), event->node);
	default:
		/* The cluster did not decide on a stop that happened by itself. */
		if (!cause_is_action(event->kind))
			return TIMELINE_NO_CAUSE;
		if (event->kind == TIMELINE_STOP && event->severity == SEVERITY_WARNING)
			return cause_find_loop(f, at);
		return cause_find_action(f, at);
	}
}

/* The first cause of an event. Shortens the way to it: a resource that fails each second has a chain of thousands. */
static size_t cause_find_first(size_t *above, size_t at)
{
	while (above[at] != at)
		at = above[at] = above[above[at]];
	return at;
}

/* Makes `at` the event of `key`, and returns the one that it replaces. A key of NULL has none. */
static size_t cause_chain(struct map *heads, const char *key, size_t at)
{
	const size_t replaced = map_get(heads, key);
	if (key != NULL)
		map_set(heads, key, at);
	return replaced;
}

/* Thousands of resources may change at once: no event may search those of all others. */
static void cause_link_resources(struct finder *f)
{
	struct map last = { 0 };
	f->earlier = xreallocarray(NULL, f->count + 1, sizeof(*f->earlier));
	f->later = xreallocarray(NULL, f->count + 1, sizeof(*f->later));
	f->above = xreallocarray(NULL, f->count + 1, sizeof(*f->above));
	for (size_t i = 0; i < f->count; i++) {
		f->earlier[i] = cause_chain(&last, f->events[i].resource, i);
		f->later[i] = TIMELINE_NO_CAUSE;
		f->above[i] = i;
		if (f->earlier[i] != MAP_NONE)
			f->later[f->earlier[i]] = i;
	}
	map_done(&last);
}

/* So may thousands of servers. */
static void cause_link_servers(struct finder *f)
{
	struct map last = { 0 };
	f->earlier_in_backend = xcalloc(f->count + 1, sizeof(*f->earlier_in_backend));
	f->next_suspect = xcalloc(f->count + 1, sizeof(*f->next_suspect));
	for (size_t i = 0; i < f->count; i++)
		f->earlier_in_backend[i] = cause_chain(&last, f->events[i].backend, i);
	for (size_t i = f->count; i-- > 0;) {
		const char *key = cause_suspect_key(f, &last, &f->events[i]);
		f->next_suspect[i] = cause_chain(&f->first_suspects, key, i);
	}
	map_done(&last);
}

static void cause_link_stops(struct finder *f)
{
	size_t next = f->count;
	f->next_stop = xcalloc(f->count + 1, sizeof(*f->next_stop));
	for (size_t i = f->count; i-- > 0;) {
		const struct timeline_event *event = &f->events[i];
		f->next_stop[i] = next;
		if (KIND_IN(event->kind, KIND(PACEMAKER_STOPPED) | KIND(NODE_LEFT)) &&
		    event->host == NULL && timeline_event_is_work(event))
			next = i;
	}
}

/* A switchover is known only at its end, so most of its parts precede it. */
static void cause_link_switchovers(struct finder *f)
{
	f->switchover = xcalloc(f->count + 1, sizeof(*f->switchover));
	for (size_t i = 0; i < f->count; i++) {
		const int64_t at_ms = f->events[i].at_ms;
		size_t k = f->earlier_in_backend[i];
		const size_t last = k == MAP_NONE ? TIMELINE_NO_CAUSE : f->switchover[k];
		f->switchover[i] = TIMELINE_NO_CAUSE;
		if (last != TIMELINE_NO_CAUSE && at_ms - f->events[last].at_ms <= CHECKS_MS)
			f->switchover[i] = last;
		if (f->events[i].kind != TIMELINE_SWITCHOVER)
			continue;
		f->switchover[i] = i;
		for (; k != MAP_NONE && f->switchover[k] == TIMELINE_NO_CAUSE &&
		       at_ms - f->events[k].at_ms <= SWITCHOVER_MS;
		     k = f->earlier_in_backend[k])
			f->switchover[k] = i;
	}
}

/* A switchover may follow the return of its backend by a moment, and still ends the outage. */
static void cause_note_backend_state(struct finder *f, size_t at)
{
	const struct timeline_event *event = &f->events[at];
	if (KIND_IN(event->kind, KINDS_OF_BACKENDS) && event->backend != NULL &&
	    (event->kind != TIMELINE_BACKEND_UP || f->switchover[at] == TIMELINE_NO_CAUSE))
		map_set(&f->backend_states, event->backend, at);
}

void cause_find(struct timeline_event *events, size_t count)
{
	struct finder f = { .events = events, .count = count, .quorum_lost = TIMELINE_NO_CAUSE };
	cause_link_resources(&f);
	cause_link_servers(&f);
	cause_link_stops(&f);
	cause_link_switchovers(&f);
	for (size_t i = 0; i < count; i++) {
		size_t cause = cause_find_of_event(&f, i);
		if (KIND_IN(events[i].kind, KINDS_OF_TRIGGERS))
			cause_add_trigger(&f, i, i);
		/* An effect of the event as its cause would close a circle. */
		if (cause != TIMELINE_NO_CAUSE && cause_find_first(f.above, cause) != i)
			events[i].cause = f.above[i] = cause;
		if (cause_is_action(events[i].kind) && events[i].decision != NULL &&
		    events[i].cause != TIMELINE_NO_CAUSE)
			map_set(&f.decided, events[i].decision, i);
		cause_note_backend_state(&f, i);
		if (events[i].kind == TIMELINE_QUORUM_LOST)
			f.quorum_lost = i;
		if (KIND_IN(events[i].kind, KIND(NODE_LOST) | KIND(NODE_JOINED)) &&
		    events[i].node != NULL)
			map_set(&f.presence, events[i].node, i);
	}
	map_done(&f.decided);
	map_done(&f.presence);
	map_done(&f.first_suspects);
	map_done(&f.backend_states);
	free(f.next_stop);
	free(f.switchover);
	free(f.next_suspect);
	free(f.earlier_in_backend);
	free(f.earlier);
	free(f.later);
	free(f.above);
}
