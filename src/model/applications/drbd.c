/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* DRBD: judged by its own state (drbd_replica.h). Where that is unknown, by the promotion scores of its agent, which lag by a monitor
 * interval, and by the constraint with which a primary keeps outdated data from being promoted.
 * Source: LINBIT/drbd-utils, scripts/drbd.ocf, scripts/crm-fence-peer.9.sh. */

#include <string.h>

#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/applications/drbd_replica.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "model/units/log_step.h"

/* After a start, the agent's monitor reports the score within this time. */
#define TOLD_MS INT64_C(60000)

/* A report of drbdsetup that is at most this much older than the status counts as read with it. */
#define FRESH_MS INT64_C(10000)

/* The scores that the agent reports, lowest first, as in its parameter adjust_master_score: "0 10 1000 10000". */
struct drbd {
	struct app *a;
	/* local data is bad, a peer's is good; below: consistent, but maybe outdated */
	int64_t resync;
	int64_t alone; /* local data is good, the state of a peer is unknown */
	int64_t good;
	bool removes; /* a secondary has no score while there is a primary */
};

static void drbd_read_scores(struct drbd *d)
{
	int64_t *const places[] = { NULL, &d->resync, &d->alone, &d->good };
	const char *s = app_parameter(d->a, "adjust_master_score");
	d->resync = 10;
	d->alone = 1000;
	d->good = 10000;
	for (size_t i = 0; s != NULL && i < ARRAY_SIZE(places); i++) {
		s += strspn(s, " ");
		size_t len = strcspn(s, " ");
		if (places[i] != NULL)
			num_i64_bytes(s, len, 0, PCMK_INFINITY, places[i]);
		s += len;
	}
	d->removes = value_true(app_parameter(d->a, "remove_master_score_if_peer_primary"));
}

/* Sets a secondary that lacks, or may lack, writes of the primary. */
static void drbd_set_stale(struct app_node *n, const char *note)
{
	app_set(n, APPLICATION_SECONDARY, COPY_BAD, note);
	n->out.out_of_sync = true;
}

/* The peer that a secondary has no connection to. */
enum missed {
	MISSES_PRIMARY = 0,
	MISSES_SOMEBODY,
	MISSES_ANOTHER, /* another secondary, which is down or cut off: the primary may still be connected */
};

static enum missed drbd_find_missed(const struct drbd *d, const struct app_node *n)
{
	enum missed missed = MISSES_PRIMARY;
	for (size_t i = 0; i < d->a->count; i++) {
		const struct app_node *other = &d->a->nodes[i];
		bool runs = app_is_running(other);
		int64_t score = 0;
		if (other == n || other->role == PCMK_ROLE_PROMOTED ||
		    (!runs && other->out.role == APPLICATION_NONE))
			continue;
		if (!runs || other->leads == BAR_STORAGE)
			return MISSES_ANOTHER;
		if (!app_score(d->a, other, &score) || score < d->good - 1)
			missed = MISSES_SOMEBODY;
	}
	return missed;
}

/* Judges a secondary with good data that does not know the state of a peer. False: it still follows the primary. */
static bool drbd_judge_unconnected(const struct drbd *d, struct app_node *n)
{
	const char *name = n->node->name;
	enum missed missed = drbd_find_missed(d, n);
	if (missed == MISSES_PRIMARY)
		drbd_set_stale(n, app_text(d->a, "%s is disconnected from the primary", name));
	else if (missed == MISSES_SOMEBODY)
		app_say(d->a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"unknown whether %s is connected to the primary", name);
	return missed != MISSES_ANOTHER;
}

/* Judges a secondary without a score: its data is bad, it has no quorum, or the agent is configured so. */
static void drbd_judge_unscored(const struct drbd *d, struct app_node *n)
{
	const char *name = n->node->name;
	struct app *a = d->a;
	if (n->leads == BAR_STORAGE)
		drbd_set_stale(n, app_text(a, "%s is disconnected and its data is outdated", name));
	else if (d->removes && app_leader(a) != NULL)
		app_say(a, n, APPLICATION_SECONDARY, COPY_SPARE,
			"the agent reports no promotion score although there is a primary");
	else if (!app_has_run_for(a, n, TOLD_MS))
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY,
			"%s has not reported its disk state yet", name);
	else if (app_hides_scores(a))
		app_say(a, n, APPLICATION_SECONDARY, COPY_UNKNOWN,
			"the agent does not report whether %s has up-to-date data", name);
	else if (n->leads != BAR_NONE)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s has no up-to-date data, and a constraint prevents it from taking over",
			name);
	else
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD, "%s has no up-to-date data%s", name,
			app_leader(a) == NULL || a->cib == NULL
				? ""
				: ", and DRBD fencing is not configured");
}

static bool drbd_is_client(const struct drbd *d, int64_t score)
{
	return score == d->good - 1 || score == d->alone - 1;
}

static void drbd_judge_scored(const struct drbd *d, struct app_node *n, int64_t score)
{
	const char *name = n->node->name;
	struct app *a = d->a;
	bool has_primary = app_leader(a) != NULL;
	if (score < d->resync && has_primary) {
		drbd_set_stale(
			n, app_text(a, "%s is disconnected and its data may be outdated", name));
	} else if (score == d->resync) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY,
			"%s is resyncing or has lost its disk", name);
	} else if (drbd_is_client(d, score)) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_SPARE, "%s is diskless", name);
		n->out.current = true;
	} else if (n->leads == BAR_STORAGE && score < d->good) {
		drbd_set_stale(n, app_text(a, "%s is disconnected and its data is outdated", name));
	} else if (n->leads == BAR_STORAGE) {
		/* The score stays high until the next monitor, and after a split brain. */
		drbd_set_stale(
			n, app_text(a, "DRBD has fenced %s, so its data may be outdated", name));
	} else if (has_primary && score < d->good && drbd_judge_unconnected(d, n)) {
		return;
	} else if (!app_judge_barred(a, n, APPLICATION_SECONDARY)) {
		if (has_primary)
			app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
		else
			app_say(a, n, APPLICATION_SECONDARY,
				app_is_promoted_soon(a, n, TOLD_MS) ? COPY_BUSY : COPY_BAD,
				"%s is not promoted", name);
	}
}

static const char *drbd_progress(const struct app *a, const char *name,
				 const struct drbd_replica *replica)
{
	if (replica->done < 0)
		return app_text(a, "%s is resyncing", name);
	if (replica->left_s < 0)
		return app_text(a, "%s is resyncing, %d%% done", name, (int)replica->done);
	return app_text(a, "%s is resyncing, %d%% done, %s left", name, (int)replica->done,
			CLOCK_DURATION(clock_span_ms(replica->left_s)));
}

/* What DRBD reports to be wrong with a replica; NULL: nothing. */
static const char *drbd_fault(const struct app *a, const struct app_node *n,
			      const struct drbd_replica *replica)
{
	const char *name = n->node->name;
	switch (replica->state) {
	case REPLICA_UNKNOWN:
	case REPLICA_IN_SYNC: break;
	case REPLICA_RESYNCING: return drbd_progress(a, name, replica);
	case REPLICA_OUTDATED:
		return app_text(a, "the data on %s is not up to date (%s)", name, replica->disk);
	case REPLICA_DISCONNECTED:
		return app_text(a,
				"the replication link to %s is down (%s), so its data is outdated",
				name, replica->connection);
	case REPLICA_DISKLESS:
		return app_text(a, "the disk on %s has failed or is detached (%s)", name,
				replica->disk);
	case REPLICA_STANDALONE:
		return app_text(a,
				"DRBD has stopped replicating to %s (StandAlone), possibly after a "
				"split brain",
				name);
	case REPLICA_SPLIT_BRAIN:
		return app_text(a, "DRBD has stopped replicating to %s after a split brain", name);
	}
	return NULL;
}

/* The kernel logs why a disk has failed. DRBD never attaches it again by itself. */
static void drbd_offer_attach(struct app *a, const char *node)
{
	a->advice.first = log_step_advise(a->arena, node, &log_step_kernel_warnings);
	a->advice.then = advice_if(a->arena, "once the disk works again, attach it",
				   advice_run(a->arena, REMEDY_RISK_DATA, node,
					      REMEDY_WORDS("drbdadm", "attach", a->name)));
}

/* A node that is Connecting cannot tell a cut link from a peer that has gone StandAlone, unless its kernel has logged a split brain. */
static void drbd_offer_other_end(struct app *a, const struct app_node *secondary)
{
	const struct app_node *other =
		drbd_replica_has_report(a, secondary) ? app_leader(a) : secondary;
	if (other == NULL || drbd_replica_has_report(a, other))
		return;
	const char *node = other->node->name;
	a->advice.first = app_look(a, node, "drbdadm", "status", a->name);
	a->advice.then =
		advice_if(a->arena, "if it is StandAlone there, resolve the split brain",
			  advice_keep(a->arena, REMEDY_DO(a->arena, DO_JOB_RECOVER, a->id)));
}

/* Sets the next steps, which are those of the first replica that has some. */
static void drbd_offer_steps(struct app *a, const struct app_node *n,
			     const struct drbd_replica *replica)
{
	if (a->advice.first != NULL)
		return;
	if (replica->state == REPLICA_DISKLESS)
		drbd_offer_attach(a, n->node->name);
	else if (replica->state == REPLICA_DISCONNECTED)
		drbd_offer_other_end(a, n);
}

/* drbdsetup runs only once a minute: a report that a replica is in sync must not hide a later sign of a fault. */
static bool drbd_is_overtaken(const struct drbd *d, const struct app_node *n,
			      const struct drbd_replica *replica)
{
	int64_t score;
	const struct section *cib = d->a->cluster->snapshot->cib;
	bool is_old = replica->read_ms < d->a->now_ms - FRESH_MS;
	if (is_old && (!app_score(d->a, n, &score) || score < d->good))
		return true;
	/* The constraint may be as new as the CIB, which is read again at each change. */
	return n->leads == BAR_STORAGE && (cib == NULL || replica->read_ms < cib->taken_wall_ms);
}

/* Whether DRBD's fencing constraint protects nothing: each replica is Connected and UpToDate. */
static bool drbd_is_fence_left_over(const struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *n = &a->nodes[i];
		if (n->out.role == APPLICATION_NONE && n->role <= PCMK_ROLE_STOPPED)
			continue;
		if (!app_is_running(n))
			return false;
		enum drbd_replica_state state = drbd_replica_find(a, n).state;
		/* A primary has no state unless something is wrong with it. */
		if (state != REPLICA_IN_SYNC &&
		    (state != REPLICA_UNKNOWN || n->role != PCMK_ROLE_PROMOTED))
			return false;
	}
	return true;
}

static void drbd_judge_in_sync(const struct drbd *d, struct app_node *n)
{
	const char *name = n->node->name;
	struct app *a = d->a;
	if (n->leads == BAR_STORAGE && drbd_is_fence_left_over(a))
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s is Connected and UpToDate, but a leftover DRBD fencing constraint "
			"prevents it from taking over",
			name);
	else if (n->leads == BAR_STORAGE)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"DRBD's fencing constraint prevents %s from taking over", name);
	else if (!app_judge_barred(a, n, APPLICATION_SECONDARY))
		app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
	n->out.current = true;
}

static void drbd_judge_secondary(const struct drbd *d, struct app_node *n)
{
	struct app *a = d->a;
	int64_t score = 0;
	bool scored = app_score(a, n, &score);
	struct drbd_replica replica = drbd_replica_find(a, n);
	if (replica.state == REPLICA_IN_SYNC && drbd_is_overtaken(d, n, &replica))
		replica.state = REPLICA_UNKNOWN;
	if (replica.state != REPLICA_UNKNOWN)
		n->out.sync = app_text(a, "%s", replica.disk);
	/* Only the score shows that a node is not meant to take over. */
	bool is_client = scored && drbd_is_client(d, score);
	bool is_spare = is_client || (!scored && d->removes && n->leads != BAR_STORAGE);
	bool is_connecting =
		replica.state == REPLICA_DISCONNECTED && !app_has_run_for(a, n, TOLD_MS);
	if (replica.state == REPLICA_UNKNOWN || is_client ||
	    (replica.state == REPLICA_IN_SYNC && is_spare)) {
		if (scored)
			drbd_judge_scored(d, n, score);
		else
			drbd_judge_unscored(d, n);
	} else if (replica.state == REPLICA_IN_SYNC) {
		drbd_judge_in_sync(d, n);
	} else if (replica.state == REPLICA_RESYNCING) {
		app_set(n, APPLICATION_SECONDARY, COPY_BUSY, drbd_fault(a, n, &replica));
	} else if (is_connecting) {
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is connecting to the primary",
			n->node->name);
		drbd_offer_steps(a, n, &replica);
	} else {
		drbd_set_stale(n, drbd_fault(a, n, &replica));
		drbd_offer_steps(a, n, &replica);
	}
}

/* Whether a primary is one of several that are meant to share their data, and not the one that is taken for the good side. */
static bool drbd_is_second_primary(const struct app *a, const struct app_node *n)
{
	for (const struct app_node *other = a->nodes; a->leaders_max > 1 && other < n; other++) {
		if (other->out.copy == COPY_SERVES)
			return true;
	}
	return false;
}

/* A primary without good data of its own uses that of another node. */
static void drbd_judge_primary(const struct drbd *d, struct app_node *n)
{
	const char *name = n->node->name;
	struct app *a = d->a;
	int64_t score = 0;
	bool scored = app_score(a, n, &score);
	const struct drbd_replica replica = drbd_replica_find(a, n);
	const char *fault = drbd_fault(a, n, &replica);
	bool is_cut = replica.state == REPLICA_DISCONNECTED || replica.state >= REPLICA_STANDALONE;
	app_set(n, APPLICATION_PRIMARY, COPY_SERVES, NULL);
	if (!is_cut && !(scored && drbd_is_client(d, score)))
		drbd_offer_steps(a, n, &replica);
	if (n->leads == BAR_STORAGE && app_has_other_leader(a, n))
		app_say(a, n, APPLICATION_PRIMARY, COPY_BAD,
			"%s is disconnected and its data is outdated", name);
	else if (replica.suspended != NULL)
		app_say(a, n, APPLICATION_PRIMARY, COPY_BAD,
			"I/O is blocked on %s: DRBD is suspended (%s)", name, replica.suspended);
	else if (is_cut && drbd_is_second_primary(a, n))
		app_set(n, APPLICATION_PRIMARY, COPY_BAD, fault);
	else if (fault != NULL && !is_cut)
		a->fault = app_text(a, "%s, so it is serving data from a peer's disk", fault);
	else if (!scored)
		a->doubt = app_text(a, "%s is not reporting whether its data is up to date", name);
	else if (score <= d->resync)
		a->fault = app_text(a, "%s is serving data from a peer's disk", name);
}

static void drbd_judge_node(const struct drbd *d, struct app_node *n, bool down)
{
	int64_t score = 0;
	if (n->out.role == APPLICATION_NONE && down)
		return;
	if (app_score(d->a, n, &score))
		n->out.sync = app_attribute(n, "master-%s", d->a->id);
	else if (n->leads == BAR_STORAGE)
		n->out.sync = "fenced";
	if (down)
		return;
	if (n->role == PCMK_ROLE_PROMOTED)
		drbd_judge_primary(d, n);
	else if (!app_judge_leader(d->a, n))
		drbd_judge_secondary(d, n);
}

static void drbd_judge(struct app *a)
{
	struct drbd d = { .a = a };
	drbd_read_scores(&d);
	a->name = app_parameter(a, "drbd_resource");
	app_show_with(a, "drbdadm", "status", text_or(a->name, "all"));
	/* Nodes that are down come first: the others are judged by them. */
	for (size_t i = 0; i < a->count; i++)
		app_judge_down(a, &a->nodes[i]);
	for (size_t i = 0; i < a->count; i++)
		drbd_judge_node(&d, &a->nodes[i], app_judge_down(a, &a->nodes[i]));
}

const struct application_kind drbd_application = {
	.agent = AGENT_DRBD,
	.name = "drbd",
	.title = "DRBD",
	.types = "drbd",
	.look = drbd_judge,
};
