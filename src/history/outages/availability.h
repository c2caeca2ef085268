/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The availability record: which entities did not work, from when to when, and why. States of a cluster, events
 * and a simulated transition each fill one. Time in which nobody looked, or the source did not answer, is neither
 * good nor bad: it is reported as unknown. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"
#include "history/outages/kinds.h"
#include "history/outages/removals.h"
#include "history/outages/sample.h"

struct cluster;
struct sample_table;

/* A time in which the state of something is unknown. */
struct availability_unknown {
	int64_t from_ms;
	int64_t to_ms;
	char cause
		[AVAILABILITY_CAUSE_SIZE]; /* "HAProxy on lb1 did not respond: No route to host" */
	bool is_across; /* a resource was on the other side of a partition */
};

/* By how much an outage that only events date can differ from its figure. Zero for any other. */
struct availability_error {
	int64_t shorter_ms;
	int64_t longer_ms;
};

struct availability_outage {
	int64_t from_ms;
	int64_t to_ms;
	int64_t from_within_ms; /* it may have begun this much earlier; -1: unknown */
	struct availability_error error;
	bool planned; /* all of it */
	bool open; /* it was not over when its state was last known */
	bool until_removal; /* … which was when the entity was removed from the configuration */
	bool unexplained; /* the states show no cause */
	bool guessed; /* the cause is the last event before */
	bool at_most; /* the resource may have run on a node without logs; a service had other VIPs */
	bool of_resource; /* a service was down because a VIP or another resource was */
	bool is_unlogged; /* … because of a fault that no event reports, such as a hung HAProxy */
	bool of_vip; /* … at first because no host had a VIP of Pacemaker */
	bool of_start; /* … at first because a resource was starting, for a reason that only events show */
	bool ends_with_resource; /* in the end it waited only for a resource to start or move */
	bool follows_stray; /* until it began, a VIP served although its resource was down */
	bool of_halt; /* it began when a host reported its HAProxy as stopped or suspended */
	bool lacked_quorum; /* when it began, so no operator asked for the stop behind it */
	bool is_only_late; /* all of its samples had SAMPLE_ONLY_LATE */
	bool of_diagnosis; /* at first only the recorded diagnosis showed it */
	bool spans_stop; /* of the whole cluster, which erases the history of operations */
	bool is_unreached; /* one of its samples had SAMPLE_UNREACHED … */
	int64_t reached_ms; /* … and for this long they did not */
	bool is_apart; /* it began where planned work met a diagnosed fault */
	uint32_t haproxy; /* a hash of the HAProxy that it began with; else 0 */
	bool is_assumed; /* an event's: no stop was recorded, only a second start */
	int64_t sign_ms; /* the first sign of the loss of a node, before the cluster noticed it; else 0 */
	int64_t other_fault_ms; /* when it was last seen with a cause that no resource's start ends; else 0 */
	size_t counts_len; /* so much of the cause has the counts of failed requests */
	int64_t diagnosed_ms; /* how long the recorder had this cause for it; 0: it had none */
	size_t event; /* availability.event when it began */
	const char *incident; /* the id of the one that a recorder charged it to, or NULL */
	char cause[AVAILABILITY_CAUSE_SIZE];
};

/* A resource that a service needed when it was down, or at any time if it has no HAProxy
 * or this is its only VIP. */
struct availability_need {
	size_t resource; /* index of availability.entities */
	int64_t seen_ms; /* for the last time; INT64_MAX: it still does */
	bool is_systemd;
	int64_t only_vip_ms; /* since when it is the only VIP that leads to the service; else 0 */
};

struct availability_entity {
	enum availability_kind kind;
	char *key; /* "resource:vip" */
	const char *name; /* in the key */
	char *location; /* the only node that it runs on, or ran on last; NULL: several, or unknown */
	char *resource; /* the one that runs an application; else NULL */
	const char *bundle; /* of a container, and stands for it in texts and totals; else NULL */
	enum availability_state state;
	int64_t since_ms; /* of the state */
	int64_t known_ms; /* for how long its state was known … */
	int64_t up_ms; /* … and up */
	int64_t requests; /* that reached a service's backend; 0: none were counted */
	int64_t failed; /* of these */
	double tolerated; /* the declared share of failed requests; 0: none */
	int64_t seen_from_ms; /* the first and the last time at which it was known; 0: never */
	int64_t seen_to_ms;
	struct vec outages; /* struct availability_outage */
	struct vec needs; /* struct availability_need */
	struct vec causes; /* see availability_causes.h */
	struct vec
		unknown; /* struct availability_unknown, without the times in which nobody looked */
	bool in_unknown; /* the last of these is not over */
	size_t failovers; /* how often it went to another node because something was wrong */
	size_t moves; /* … and without that */
	int64_t events_since_ms; /* events contain all its outages since then; INT64_MAX: never */
	unsigned flags; /* of a service at the last look: enum sample_flag */
	int64_t signs_ms[AVAILABILITY_SIGNS]; /* since when it has had each sign among them */
	const char *holder; /* the last `location` in its samples, or NULL */
	struct sample_entity
		claim; /* a state that only the diagnosis has, and that is not noted yet */
	int64_t claim_ms; /* since when; 0: there is none */
	uint32_t tables; /* as in the last sample in which a responding HAProxy listed it */
	bool is_direct; /* a service without HAProxy */
	const char *backend; /* … and the last one in its samples, or NULL */
	bool partial; /* events are of some of its instances: only the states can confirm an outage */
};

/* Whether an outage lasts until the entity's data ends, and not merely until a gap in it. */
static inline bool availability_is_ongoing(const struct availability_entity *entity,
					   const struct availability_outage *outage)
{
	return outage->open && outage->to_ms >= entity->seen_to_ms;
}

/* A recorder restarts within this time. */
#define AVAILABILITY_RESTART_MS 15000

/* Whether only a short gap in the data separates one of an entity's outages from the one before. */
static inline bool availability_is_continued(const struct availability_entity *entity,
					     const struct availability_outage *outage)
{
	if (outage == entity->outages.items)
		return false;
	const struct availability_outage *last = outage - 1;
	return last->open && last->planned == outage->planned &&
	       outage->from_ms - last->to_ms <= AVAILABILITY_RESTART_MS;
}

/* The reason for the cluster's present actions: the last action of a person, or the last failure. It counts until the
 * cluster pauses for too long. */
struct availability_trigger {
	int64_t at_ms; /* when the cluster last acted for it */
	bool planned; /* a person did it */
	char words[AVAILABILITY_CAUSE_SIZE]; /* "" before the first */
};

/* A stop of the whole cluster, including any time in which its hosts did not respond. */
struct availability_stop {
	int64_t shutdown_ms; /* when its last node began to shut down */
	int64_t to_ms;
	bool is_planned;
	bool is_over;
};

/* Zero-initialise. */
struct availability {
	struct vec entities; /* struct availability_entity, in the order of their appearance */
	struct map names[AVAILABILITY_KIND_COUNT]; /* from names to indexes of `entities` */
	struct vec blind; /* struct availability_unknown, without causes: nobody looked */
	/* struct availability_unknown: when sources did not answer; only a scan of past data adds them. */
	struct vec silent;
	struct vec stops; /* struct availability_stop */
	struct vec
		stopped; /* struct availability_unknown: the parts of these that hosts confirmed */
	struct removals removals;
	struct availability_trigger trigger;
	int64_t failed_ms; /* when something failed last; 0: before the first look */
	struct sample_table *samples; /* owns the next two; NULL before the first sample */
	const char *cluster; /* its own name, as in the log of actions; or NULL */
	const char *changed; /* as in struct sample_summary */
	int64_t sampled_ms; /* of the last complete look */
	int64_t begun_ms; /* the time of the first look; 0: there was none */
	int64_t events_since_ms; /* events contain each start of a resource since then; 0: never */
	int64_t looked_ms;
	/* a change that is seen by then happened at most this much earlier; or -1 */
	int64_t within_ms;
	int64_t works_ms; /* an entity that is up for less than this does not work yet; 0: it does */
	int64_t hung_ms; /* the latest time since which a HAProxy was silent at the last look */
	size_t event; /* the number of the event that is noted next, for its caller */
	bool lists_resources; /* a sample has listed all of them */
	bool is_stopped; /* the last of `stopped` is not over */
	bool is_blind;
	bool recorded; /* the states are from a recorder, which misses none for long */
	bool guesses; /* the cause that is noted next is guessed */
};

void availability_done(struct availability *availability);

/* Notes the state of a cluster from a moment on. If a source has failed then, the state of its
 * entities is unknown. */
void availability_update(struct availability *availability, const struct cluster *cluster,
			 int64_t at_ms);

/* The same in two steps, from samples (sample.h). A look notes all that was loaded before it, which
 * must be at least one sample. */
void availability_load(struct availability *availability, const struct sample *sample);
void availability_look(struct availability *availability, int64_t at_ms);

/* The cluster is not observed from this moment on, until the next update. */
void availability_blind(struct availability *availability, int64_t at_ms);

/* Ends the time that is reported. */
void availability_end(struct availability *availability, int64_t at_ms);

/* "HAProxy on lb1 did not respond: No route to host". Returns `out`. */
char *availability_format_silence(char out[static AVAILABILITY_CAUSE_SIZE], const char *source,
				  const char *reason);

/* Sets the time of the states that are noted next. They had changed at most `within_ms` earlier; -1: unknown. A time before
 * the last change of an entity counts as the time of that change. */
void availability_set_time(struct availability *availability, int64_t at_ms, int64_t within_ms);

/* Sets the state of an entity. `cause` is for people; NULL if the entity is up, or unknown because
 * it is not there. `location` may be NULL. */
void availability_set(struct availability *availability, enum availability_kind kind,
		      const char *name, enum availability_state state, const char *cause,
		      const char *location);

/* Counts a change of the node: as a failover if it ends an unplanned outage, else as a move. Both
 * `location` and that outage may be NULL. */
void availability_note_location(struct availability_entity *entity, const char *location,
				const struct availability_outage *last);

/* The index of the first of these outages, which are in order, that lasts until a time. */
size_t availability_first_until(const struct vec *outages, int64_t at_ms);

/* The outage at an index if it has begun by a time; else NULL. */
static inline struct availability_outage *availability_begun_by(const struct vec *outages,
								size_t index, int64_t at_ms)
{
	struct availability_outage *items = outages->items;
	return index < outages->count && items[index].from_ms <= at_ms ? &items[index] : NULL;
}

/* The first of them that touches a period, or NULL. */
static inline struct availability_outage *availability_find_during(const struct vec *outages,
								   int64_t from_ms, int64_t to_ms)
{
	return availability_begun_by(outages, availability_first_until(outages, from_ms), to_ms);
}

/* NULL if there is none. */
static inline struct availability_outage *availability_last(const struct vec *outages)
{
	return outages->count == 0 ? NULL : vec_last(outages, sizeof(struct availability_outage));
}

/* Loops over the outages that touch a period. The body must not add or remove any. */
#define AVAILABILITY_FOREACH_DURING(outage, outages, from_ms, to_ms) \
	for (struct availability_outage *outage = availability_begun_by( \
		     outages, availability_first_until(outages, from_ms), to_ms); \
	     outage != NULL; \
	     outage = availability_begun_by( \
		     outages, \
		     (size_t)(outage - (struct availability_outage *)(outages)->items) + 1, \
		     to_ms))

static inline struct availability_entity *
availability_entity_at(const struct availability *availability, size_t index)
{
	return (struct availability_entity *)availability->entities.items + index;
}

/* The outage that an entity is in, to add details to it; NULL if it is in none. */
struct availability_outage *availability_current_outage(struct availability *availability,
							enum availability_kind kind,
							const char *name);

/* Failed requests that amount to less are no outage of their own. */
#define AVAILABILITY_FAILURES_MS 2000

/* Adds the time for which all requests to a service would have failed, if as many had failed at once as did from `from_ms` to `to_ms`.
 * Its outages in that time are subtracted, and begin earlier by the rest. */
void availability_add_failures(struct availability *availability, const char *service,
			       int64_t from_ms, int64_t to_ms, int64_t lost_ms, bool planned,
			       const char *cause);

/* Does nothing for a backend that is no service. */
void availability_add_requests(struct availability *availability, const char *service,
			       int64_t requests, int64_t failed);

/* Notes which resource runs an application: it has no events of its own. `resource` may be NULL. */
void availability_set_resource(struct availability *availability, const char *application,
			       const char *resource);

/* Notes that an entity is not observed from now on. */
void availability_end_entity(const struct availability *availability,
			     struct availability_entity *entity);

/* Takes back that an entity is down: nothing came of the failure. */
void availability_take_back(struct availability *availability, enum availability_kind kind,
			    const char *name);

/* Adds an entity that is in no state, such as a backend of HAProxy if there is only a log: it was
 * up, except for outages by events. */
void availability_add(struct availability *availability, enum availability_kind kind,
		      const char *name);

/* Notes that events contain all outages of an entity since `since_ms`, or earlier if that was noted; INT64_MAX: they are only of some of
 * its instances. Other outages in the states do not count, because nobody noticed them, for example while a daemon of Pacemaker was restarted. */
void availability_set_events_since(struct availability *availability, enum availability_kind kind,
				   const char *name, int64_t since_ms);

/* Completes the outages of events by what the states of the same time show. If these have no cause for one, it is `unexplained`. Drops
 * those of a service that another HAProxy served, and of a clone that another instance served. `services`: the states for these. */
void availability_complete(struct availability *events, const struct availability *others,
			   const struct availability *services);

/* Whether an outage of the states is one that these events of an entity, which may be NULL, have as
 * well. */
bool availability_has_outage(const struct availability *states,
			     const struct availability_entity *by_events,
			     const struct availability_outage *seen);

/* Corrects the outages found in states by those of events, which know the exact times, and also
 * outages that were too short to be seen. An entity that was down at the first look had gone down
 * earlier, but not before `from_ms`. An application gets the outages of its resource, where the
 * states show the same for both. */
void availability_correct(struct availability *availability, const struct availability *events,
			  int64_t from_ms);

/* The sum of an entity's outages, as far as the states show it. */
int64_t availability_seen_lost_ms(const struct availability *states,
				  const struct availability_entity *entity);

/* Adjusts the uptime and the unknown time of an entity whose outages have been replaced.
 * `before_ms` is from availability_seen_lost_ms(). */
void availability_recount(const struct availability *availability,
			  struct availability_entity *entity, int64_t before_ms);

/* By their start, for qsort(). */
int availability_outage_order(const void *a, const void *b);

/* Gives the outages of a service the times and causes of the resources that it needed, which are corrected already. */
void availability_align(const struct availability *availability,
			struct availability_entity *service);

/* Returns NULL if there is none. */
struct availability_entity *availability_find(const struct availability *availability,
					      enum availability_kind kind, const char *name);

/* A new entity is in an unknown state. The pointer is valid until the next one is added. */
struct availability_entity *availability_find_or_add(struct availability *availability,
						     enum availability_kind kind, const char *name);

/* Sum of its outages. */
int64_t availability_lost_ms(const struct availability_entity *entity, bool planned);

/* How long the clients of a service could not reach its backend, so that HAProxy counted no request. */
int64_t availability_unreached_ms(const struct availability_entity *service);

/* The time for which the state of an entity is unknown, in the whole time that is reported. */
int64_t availability_unknown_ms(const struct availability *availability,
				const struct availability_entity *entity);

/* Appends the parts of a span that are outside of `cuts`, a sorted list of the same type. */
void availability_subtract(const struct availability_unknown *span, const struct vec *cuts,
			   struct vec *kept);

/* Sum of the times in which nobody looked. */
int64_t availability_blind_ms(const struct availability *availability);

const char *availability_kind_word(enum availability_kind kind);
