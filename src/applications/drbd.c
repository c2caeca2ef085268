/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* DRBD: judged by the promotion scores of its agent, by the constraint with which a primary keeps outdated data from being promoted, and by
 * DRBD's own tools if they are read. Source: LINBIT/drbd-utils, scripts/drbd.ocf, scripts/crm-fence-peer.9.sh. */

#include <string.h>
#include <strings.h>

#include "applications/app.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/text.h"
#include "model/node_tools.h"
#include "model/pacemaker.h"

/* After a start, the agent's monitor reports the score within this time. */
#define TOLD_MS INT64_C(60000)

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
		bool runs = !other->offline && other->role > PCMK_ROLE_STOPPED;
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

/* Judges a secondary with good data that does not know the state of a peer. */
static void drbd_judge_unconnected(const struct drbd *d, struct app_node *n)
{
	const char *name = n->node->name;
	enum missed missed = drbd_find_missed(d, n);
	if (missed == MISSES_ANOTHER)
		app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
	else
		app_say(d->a, n, APPLICATION_SECONDARY,
			missed == MISSES_PRIMARY ? COPY_BAD : COPY_UNKNOWN,
			missed == MISSES_PRIMARY ? "%s is disconnected from the primary"
						 : "unknown whether %s is connected to the primary",
			name);
}

/* Judges a secondary without a score: its data is bad, it has no quorum, or the agent is configured so. */
static void drbd_judge_unscored(const struct drbd *d, struct app_node *n)
{
	const char *name = n->node->name;
	struct app *a = d->a;
	if (n->leads == BAR_STORAGE)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s is disconnected and its data is outdated", name);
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
			app_leader(a) == NULL ? "" : ", and DRBD fencing is not configured");
}

static void drbd_judge_secondary(const struct drbd *d, struct app_node *n, int64_t score)
{
	const char *name = n->node->name;
	struct app *a = d->a;
	bool client = score == d->good - 1 || score == d->alone - 1;
	if (score < d->resync && app_leader(a) != NULL)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"%s is disconnected and its data may be outdated", name);
	else if (score == d->resync)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BUSY, "%s is resyncing", name);
	else if (client)
		app_say(a, n, APPLICATION_SECONDARY, COPY_SPARE, "%s is diskless", name);
	else if (n->leads == BAR_STORAGE)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			score < d->good ? "%s is disconnected and its data is outdated"
					: "%s reports up-to-date data, but a possibly stale DRBD "
					  "fencing constraint prevents it from taking over",
			name);
	else if (app_judge_barred(a, n, APPLICATION_SECONDARY))
		return;
	else if (app_leader(a) == NULL)
		app_say(a, n, APPLICATION_SECONDARY,
			app_is_promoted_soon(a, n, TOLD_MS) ? COPY_BUSY : COPY_BAD,
			"%s is not promoted", name);
	else if (score < d->good)
		drbd_judge_unconnected(d, n);
	else
		app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
}

/* A primary without good data of its own uses that of another node. */
static void drbd_judge_primary(const struct drbd *d, struct app_node *n, bool scored, int64_t score)
{
	const char *name = n->node->name;
	if (n->leads == BAR_STORAGE && app_has_other_leader(d->a, n)) {
		app_say(d->a, n, APPLICATION_PRIMARY, COPY_BAD,
			"%s is disconnected and its data is outdated", name);
		return;
	}
	app_set(n, APPLICATION_PRIMARY, COPY_SERVES, NULL);
	if (!scored)
		d->a->doubt =
			app_text(d->a, "%s is not reporting whether its data is up to date", name);
	else if (score <= d->resync)
		d->a->trouble = app_text(d->a, "%s is serving data from a peer's disk", name);
}

/* The resource as the tools of a node report it, or NULL. */
static const struct drbd_resource *drbd_tools_resource(const struct app *a,
						       const struct node_tools *tools)
{
	return tools == NULL ? NULL : FIND_BY(tools->drbd, tools->drbd_count, name, a->name);
}

/* The copy of a node as the leader sees it, or NULL. DRBD 8.4 calls its only peer "peer". */
static const struct drbd_peer *drbd_leader_peer(const struct app *a, const struct app_node *n)
{
	const struct app_node *leader = app_leader(a);
	const struct drbd_resource *r =
		leader == NULL ? NULL
			       : drbd_tools_resource(a, node_tools_find(a->cluster->snapshot,
									leader->node->name));
	for (size_t i = 0; r != NULL && i < r->peer_count; i++) {
		const struct drbd_peer *peer = &r->peers[i];
		size_t len = strcspn(n->node->name, ".");
		if (strcmp(peer->name, "peer") == 0 ||
		    (strcspn(peer->name, ".") == len &&
		     strncasecmp(peer->name, n->node->name, len) == 0))
			return peer;
	}
	return NULL;
}

static const char *drbd_progress(const struct app *a, const char *name,
				 const struct drbd_peer *peer)
{
	if (peer->done < 0)
		return app_text(a, "%s is resyncing", name);
	if (peer->left_s < 0)
		return app_text(a, "%s is resyncing, %d%% done", name, (int)peer->done);
	return app_text(a, "%s is resyncing, %d%% done, %s left", name, (int)peer->done,
			CLOCK_DURATION(clock_span_ms(peer->left_s)));
}

/* The tools are read once a minute, while the scores arrive at once: so the tools can only make the verdict worse. */
static void drbd_judge_by_tools(const struct app *a, struct app_node *n)
{
	const char *name = n->node->name;
	const struct drbd_peer *peer = drbd_leader_peer(a, n);
	const struct drbd_resource *own =
		drbd_tools_resource(a, node_tools_find(a->cluster->snapshot, name));
	if (n->out.copy == COPY_SERVES && own != NULL && own->suspended != NULL)
		app_say(a, n, APPLICATION_PRIMARY, COPY_BAD,
			"I/O is blocked on %s: DRBD is suspended (%s)", name, own->suspended);
	if (peer == NULL || n->out.role != APPLICATION_SECONDARY || peer->connection == NULL ||
	    n->out.copy == COPY_SPARE)
		return;
	const char *disk = text_or(peer->disk, "DUnknown");
	bool copies = peer->replication != NULL && strstr(peer->replication, "Sync") != NULL;
	if (strcmp(peer->connection, "StandAlone") == 0)
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"DRBD has stopped connecting to %s (StandAlone), possibly after a split "
			"brain",
			name);
	else if (copies && strcmp(disk, "UpToDate") != 0)
		app_set(n, APPLICATION_SECONDARY, COPY_BUSY, drbd_progress(a, name, peer));
	else if (n->out.copy == COPY_READY && text_is_choice("Outdated|Failed|Diskless", disk))
		app_say(a, n, APPLICATION_SECONDARY, COPY_BAD,
			"the data on %s is not up to date (%s)", name, disk);
	n->out.sync = app_text(a, "%s", disk);
}

static void drbd_judge_node(const struct drbd *d, struct app_node *n, bool down)
{
	int64_t score = 0;
	bool scored = app_score(d->a, n, &score);
	if (n->out.role == APPLICATION_NONE && down)
		return;
	n->out.sync = scored                    ? app_attribute(n, "master-%s", d->a->id)
		      : n->leads == BAR_STORAGE ? "fenced"
						: NULL;
	if (down)
		return;
	if (n->role == PCMK_ROLE_PROMOTED)
		drbd_judge_primary(d, n, scored, score);
	else if (app_judge_leader(d->a, n))
		return;
	else if (scored)
		drbd_judge_secondary(d, n, score);
	else
		drbd_judge_unscored(d, n);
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
	for (size_t i = 0; i < a->count; i++)
		drbd_judge_by_tools(a, &a->nodes[i]);
}

const struct application_kind drbd_application = {
	.name = "drbd",
	.title = "DRBD",
	.types = "drbd",
	.look = drbd_judge,
};
