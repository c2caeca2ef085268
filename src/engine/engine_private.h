/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the files behind engine.h share. Each calls only those above it here. */

#pragma once

#include "base/io/timer.h"
#include "base/vec.h"
#include "engine/cib_poller.h"
#include "engine/discover.h"
#include "engine/engine_options.h"
#include "engine/follow_up.h"
#include "engine/query.h"

struct follow_up {
	const struct follow_up_kind *kind;
	void *asked;
};

struct engine {
	struct engine_options options;
	const struct cluster_settings *settings;
	unsigned io_cluster; /* from io_add_cluster() */
	struct query_scheduler scheduler;
	struct source beside; /* the CIB that belongs to a saved status, if there is one */
	int64_t login_ms; /* the last host_access_input_ms() that has led to a retry */
	bool has_news; /* in snapshots that are not joined yet */

	struct vec pollers; /* struct poller *: one for each source of a snapshot */
	struct vec found_here; /* const struct haproxy_here *: discovered.here of each poller */

	struct follower *follower; /* replaces pollers and follow-ups, or NULL */

	struct notifier *notifier; /* for Pacemaker's poller; NULL: nothing reports its changes */

	struct vec follow_ups; /* struct follow_up */
	/* These are also used directly: */
	struct cib_poller cib;
	struct haproxy_asked *server_states;
	struct query_lane *certificate_ends;
	struct haproxy_asked *tables; /* NULL: it neither writes metrics nor acts */
	struct addresses_asked *addresses; /* NULL: no live Pacemaker or corosync */
	struct questions *questions; /* NULL: no source to ask */
	struct client_watch *clients; /* NULL: the cluster is followed, or read only once */
	struct network_hosts *network; /* NULL: a tap wants only the sources themselves */
	struct requests_file *requests; /* NULL: the series are not kept */
	struct inventory_file *inventory; /* NULL like `network` */
	struct services_asked *services; /* NULL: not needed */
	struct node_polls *views; /* NULL: not needed */
	struct node_polls *tools; /* NULL: the nodes cannot be queried */
	struct mounts_asked *mounts; /* NULL: not needed, or the nodes cannot be queried */
	struct probes *probes; /* NULL: none is configured */
	struct host_discovery *host_discovery; /* NULL: the cluster is followed */
	struct engine_locator *locator; /* NULL: this user has never needed one */
	bool queries_loss; /* there is a follow-up for the loss of nodes */

	struct own_fault own_faults[OWN_TASK_COUNT]; /* from engine_set_fault() */

	uint64_t seq;
	struct snapshot *snapshot; /* the newest */
	struct timer publish_timer;

	struct joiner *joiner;
	struct recall *recall;
	bool is_open;
	char *watched; /* the consoles' recording, or NULL */
	struct day_summary *day;
	struct day_summary *month;
};

/* Calls this function of all follow-up questions that have it. The arguments can use `f->asked`. */
#define FOLLOW_UPS_CALL(engine, what, ...) \
	do { \
		VEC_FOREACH (const struct follow_up, f, &(engine)->follow_ups) { \
			if (f->kind->what != NULL) \
				f->kind->what(__VA_ARGS__); \
		} \
	} while (0)

/* engine_state.c */

struct poller *engine_poller(const struct engine *engine, size_t index);

/* Whether documents go only to a tap: then nothing is joined, and no follow-up queries run. */
bool engine_is_tapped(const struct engine *engine);

bool engine_is_answered(const struct engine *engine);
const struct source *engine_pacemaker(const struct engine *engine);

/* Returns the source that tools ask: this one, which may change its host, or the CIB that belongs to a saved status. */
const struct source *engine_tools_source(const struct engine *engine, const struct source *source);

/* engine_publish.c */

void engine_notify(struct engine *engine, bool news);

/* Called for each newly joined cluster. If it differs, more changes are likely, so the sources are read more often. */
void engine_joined(void *user, const struct cluster *cluster, bool differs);

void engine_publish(struct engine *engine);

/* Pollers that change in the same turn of the loop share one snapshot. */
void engine_poller_changed(void *user);

/* Answers on demand and the last days are not joined, but shown as they are. */
void engine_shown_changed(void *user);

/* engine_follow_ups.c */

void engine_add_follow_up(struct engine *engine, const struct follow_up_kind *kind, void *asked);
void engine_add_questions(struct engine *engine, const struct poller *pacemaker);
void engine_add_clients(struct engine *engine);
void engine_add_notes(struct engine *engine);
void engine_add_mounts(struct engine *engine, const struct source *pacemaker);

/* Whether this machine is a node, and asked with its own tools. */
bool engine_is_asked_here(const struct discovery *discovery);

void engine_add_services(struct engine *engine, const struct discovery *discovery);
void engine_add_network(struct engine *engine, const struct discovery *discovery);

/* engine_search.c */

/* Starts the search as root, if the first discovery needs one. Its items must be the first pollers. */
void engine_add_locator(struct engine *engine, const struct discovery *discovery);
void engine_free_locator(struct engine_locator *locator); /* after all pollers; NULL is fine */

/* engine_sources.c */

/* The index for a new poller: that of the one that it replaces, or the end. */
size_t engine_find_slot(const struct engine *engine, const struct discovered *item);

struct poller *engine_put_poller(struct engine *engine, size_t index,
				 const struct discovered *found);
struct poller *engine_add_poller(struct engine *engine, const struct discovered *item);
void engine_add_sources(struct engine *engine, const struct discovery *discovery);
