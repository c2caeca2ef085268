/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a plan would do, before it is done: its steps are carried out on a copy of the CIB, and Pacemaker's own
 * scheduler says what follows. What follows for HAProxy is worked out from where its servers and addresses are.
 * The result is data; nothing blocks. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/commands/plan.h"
#include "actions/interruption/check_lag.h"
#include "actions/interruption/forecast.h"
#include "base/error.h"
#include "base/map.h"
#include "base/vec.h"
#include "model/simulated.h"

struct path;
struct cluster;
struct baseline;
struct io;
struct renewed_row;
struct source;

struct preview_change {
	struct simulated_action action;
	/* The action's nodes, with hosts for the guests of bundles; NULL: as in the action. */
	const char *from_host;
	const char *to_host;
	bool is_support; /* of a replica whose inner resource changes too; by preview_judge() */
	bool anyway; /* it would happen without the plan, too */
	unsigned phase; /* 0: before the plan's first wait */
};

struct preview_fencing {
	struct simulated_fencing fencing;
	bool anyway;
};

/* A backend that has fewer servers in use afterwards. */
struct preview_backend {
	const char *instance;
	const char *node; /* where that HAProxy runs; NULL: unknown */
	const char *backend;
	const char *service; /* the name that it shares with its duplicates */
	size_t lost;
	size_t left; /* in use afterwards */
	bool on_backup; /* only backup servers are, and were not needed before */
	bool is_idle; /* no VIP leads to this HAProxy, and others serve the clients */
};

/* A service that fails afterwards because it needs a backend that has no server left. */
struct preview_dependent {
	const char *service;
	const char *needs;
	bool probable; /* what it needs is not known */
};

/* A HAProxy that Pacemaker runs and that is not on its node afterwards. */
struct preview_balancer {
	const char *node;
};

/* What runs or is about to start, and runs nowhere afterwards. */
struct preview_stop {
	const char *resource;
	bool meant; /* the plan is to stop it */
};

/* What the simulation cannot know, although clients may notice it. */
struct preview_doubt {
	const char *subject; /* a resource or a backend */
	const char *reason;
};

struct preview_address {
	const char *address;
	const char *from; /* a node, or NULL: it was on none */
	const char *to; /* NULL: it is on none afterwards */
};

/* What clients lose (traffic.h). Duplicate backends are one service, under their shared name. */
struct traffic_impact {
	const struct interruption *outages; /* lasting ones first, then the longest */
	size_t count;
	struct map indexes; /* their services, to their indices */
	const struct interruption *direct; /* resources whose clients use their own VIP */
	size_t direct_count;
	struct map lagging; /* services that send requests to a server after it has stopped */
	struct map resources; /* the IDs of what stops on the routes of `outages` */
	struct names unknown; /* the services that may fail, too */
	struct names cut; /* the TCP services that lose open sessions */
	int64_t cut_sessions; /* their number now, in all of these */
	const char *doubt; /* why the impact is incomplete, or NULL */
	int64_t doubt_ms; /* the most downtime that this can hide; INT64_MAX: no bound */
	bool sees_all; /* that is only by preview.doubts, so a verification can tell */
};

/* The outage of a service, or NULL. */
static inline const struct interruption *preview_find_outage(const struct traffic_impact *traffic,
							     const char *service)
{
	const size_t at = map_get(&traffic->indexes, service);
	return at == MAP_NONE ? NULL : &traffic->outages[at];
}

struct preview {
	struct arena *arena;
	bool asked; /* the scheduler was: the plan changes something of Pacemaker's */
	bool ok; /* false: `error` says why there is no preview of it */
	struct error error;
	struct vec changes; /* of struct preview_change, in the scheduler's order */
	struct vec fencing; /* of struct preview_fencing */
	struct vec expected; /* of struct condition: where what changes will be */
	struct map expected_ids; /* their names to their indices */
	/* Of struct placed_instance (placement.h): where everything was when it began (node NULL: it was stopped), and is in the end. */
	struct vec began;
	struct vec ended;
	bool passing; /* that is a passing state, and nothing to wait for: a node that was fenced comes back */
	struct vec backends; /* of struct preview_backend, by preview_judge() as the next three */
	struct vec dependents; /* of struct preview_dependent */
	struct vec balancers; /* of struct preview_balancer */
	struct vec addresses; /* of struct preview_address */
	struct vec warnings; /* of const char * */
	struct vec notes; /* the same */
	struct vec doubts; /* struct preview_doubt, one for each subject; `traffic` has them too */
	/* From feedback_judge(): */
	bool feeds_back; /* an agent sets a node attribute that the scheduler reads */
	int64_t dampen_ms; /* the longest that attrd holds one back */
	struct vec watched; /* struct condition: the places that depend on those */
	struct map bystanders; /* the IDs of the resources that the plan has no effect on */
	const struct renewed_row
		*renewed; /* from renewal_judge(), for the cluster of preview_judge() */
	size_t drift_count; /* how often a new HAProxy process differs from the running one */
	bool reroutes; /* by losing a run-time change that decides where clients go */
	struct vec stopped; /* of struct preview_stop */
	struct vec
		prevented; /* of const char *: resources that start without the plan, and run nowhere with it */
	struct vec
		transitions; /* of const struct transition *: what follows, one after the other */
	const struct transition *
		back; /* what follows when it is undone afterwards; NULL: that is not known, or nothing moves */
	bool back_skipped; /* `back` is NULL because it would take crm_simulate too long */
	struct vec others; /* struct other_node: the same plan for other nodes */
	struct durations durations; /* as the CIB has them */
	struct forecast forecast; /* by preview_judge(), too */
	struct traffic_impact traffic; /* the same */
	struct traffic_impact undo_traffic; /* only its outages */
	struct check_lags lags; /* the same */
	struct vec
		again; /* struct interruption: of what is interrupted once more when it is undone; the same */
	bool foreseen; /* that is known */
	const char *
		goes_back; /* what a step with `stay` would move, which is therefore left out: "web moves from n2 to n1"; NULL: none */
	bool unsettled; /* the cluster is still acting by itself, so nobody can say yet */
	const char *better; /* a way that costs clients less: "move web to node1"; or NULL */
	const char *better_gain; /* … and why: "batch is then not interrupted" */
	const char *
		better_command; /* a command that costs less, too: "evacuate"; NULL: there is none */
	const char *better_label; /* … and what it does, for a button */
	bool no_balancer; /* Pacemaker runs HAProxy, and nowhere afterwards */
	bool ends_quorum;
	bool is_last; /* the loss of one more node would end it */
	size_t unrecovered; /* what runs on a node that is lost, and is not managed; by preview_judge(), too */
	size_t leaderless; /* what runs on with nobody to lead it; by preview_judge(), too */
	bool data_at_risk; /* the only good data may stop, or stale data be promoted; by preview_judge(), too */
	const char *
		data_loss; /* the worst case of that: how data is lost, for the headline; or NULL */
	int64_t admin_epoch; /* of the CIB that was copied, or -1 */
	int64_t epoch;
	int64_t took_ms;
};

void preview_free(struct preview *preview); /* NULL is fine */

struct preview_job;

/* Whether the scheduler has something to say about a plan: some step of it is Pacemaker's. */
bool preview_asks(const struct plan *plan);

/* Called once, with the preview, which the receiver owns. The job is gone afterwards. */
typedef void (*preview_done_fn)(void *user, struct preview *preview);

/* Begins a preview. `source` (Pacemaker's, from which the CIB is read) and `recording` may be NULL; `plan` must stay until
 * `done` is called or the preview is cancelled. It always comes to an end, with a reason where there is no preview;
 * where that is at once `done` has been called when this returns NULL. */
struct preview_job *preview_start(struct io *io, const struct source *source, const char *recording,
				  const struct plan *plan, const struct cluster *cluster,
				  preview_done_fn done, void *user);
void preview_cancel(struct preview_job *job); /* NULL is fine */

/* The same on a ground of the source's that has begun already, which it takes; NULL: it begins with one itself. */
struct preview_job *preview_start_on(struct baseline *baseline, struct io *io,
				     const struct source *source, const char *recording,
				     const struct plan *plan, const struct cluster *cluster,
				     preview_done_fn done, void *user);

/* Adds what one run of the scheduler said; what the run before the plan said already is marked. */
void preview_take(struct preview *preview, const struct simulated *simulated,
		  const struct simulated *before, unsigned phase);

/* Adds a condition for each resource that a change names: where it is in the end. */
struct placement;
void preview_expect(struct preview *preview, const struct placement *placement);

/* Adds one such condition. Its name has no instance number, and lives as long as the preview. */
void preview_add_expected(struct preview *preview, const struct condition *condition);

/* The condition for a resource or one of its instances; NULL if the plan does not change it, or `id` is NULL. */
const struct condition *preview_find_expected(const struct preview *preview, const char *id);

/* Adds a doubt, unless the subject has one. The texts are copied. */
void preview_add_doubt(struct preview *preview, const char *subject, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* Whether the plan has no effect on a resource or its instance. `preview` may be NULL. */
bool preview_is_bystander(const struct preview *preview, const char *id);

/* Whether a node is off afterward: by the plan, or because the scheduler has it fenced. */
bool preview_loses_node(const struct preview *preview, const struct plan *plan, const char *node);

/* Whether a node has a new HAProxy process in the end. */
bool preview_starts_haproxy(const struct preview *preview, const struct cluster *c,
			    const char *node);

/* Works out what a preview means for HAProxy's servers and for addresses, and the warnings; `cluster` is the newest. For
 * the receiver of a preview, which may have come after the cluster that it began with was replaced.
 * `judged` is its path with failed requests, or NULL. */
void preview_judge(struct preview *preview, const struct plan *plan, const struct cluster *cluster,
		   const struct path *judged);

/* The part of that for which services and resources are interrupted, and for how long. */
void preview_predict(struct preview *preview, const struct plan *plan, const struct path *path);

/* The part that sets `lags`, from the transitions and `traffic`. */
void preview_predict_lags(struct preview *preview, const struct plan *plan,
			  const struct cluster *cluster);

/* The interruptions that the transitions from `first` up to `end` add to those before them. */
struct forecast preview_predict_part(struct preview *preview, const struct cluster *cluster,
				     size_t first, size_t end);

/* preview_better.c: looks for a way that costs clients less; `input` is what the foresight was made from. */
void preview_find_better(struct preview *preview, const struct plan *plan,
			 const struct forecast_input *input);

/* Whether no service is interrupted for longer; else `err` names the first. What is not known is too long. */
bool preview_is_within(const struct preview *preview, int64_t limit_ms, struct error *err);

/* The part of that for databases and storage: warns where they would have no leader, or one without the data. */
void preview_judge_applications(struct preview *preview, const struct cluster *cluster,
				const struct path *judged);

/* lock_table.c: warns where SAP loses the locks of its users. */
void lock_table_judge(struct preview *preview, const struct cluster *cluster);

/* left_behind.c: warns of what does not work again by itself when the node comes back. */
void left_behind_judge(struct preview *preview, const struct plan *plan,
		       const struct cluster *cluster);

/* Whether who has confirmed the first preview need not be asked about the second, which is newer: nothing more is interrupted
 * or fenced, all ends in the same places, and no backend loses its last server that keeps one in the first. What happens
 * without the plan, as where a resource fails again and again, is no difference. */
bool preview_is_same(const struct preview *a, const struct preview *b);

/* Whether the second preview differs at most in that more resources start, none of them promoted. */
bool preview_only_starts_more(const struct preview *a, const struct preview *b);

/* Whether something stops that runs, and is not moved, since it is done. */
bool preview_stops(const struct preview *preview);

/* One change in words: "web-ip moves from node1 to node2 (node availability)". Cut to fit; not cleaned. */
char *preview_change_text(const struct preview_change *change, char *out, size_t size);

/* Its parts, for a caller that walks them. */
static inline const struct preview_change *preview_change_at(const struct preview *p, size_t i)
{
	const struct preview_change *items = p->changes.items;
	return &items[i];
}
