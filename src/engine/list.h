/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The kinds of follow-up questions (follow_up.h), each in a file of its own. Their functions get the result of ..._new() as
 * `asked`. The scheduler and sources are borrowed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "collectors/source.h"
#include "config/settings.h"
#include "engine/follow_up.h"
#include "model/snapshot.h"

/* Resolves the names of nodes, on a machine of the cluster: only while the join finds no node for some servers or
 * HAProxy instances. */
extern const struct follow_up_kind addresses_follow_up;
struct addresses_asked;

/* Asks nothing yet. Names are resolved on the machine of `source`, which is live. */
struct addresses_asked *addresses_new(const struct source *source,
				      struct query_scheduler *scheduler);

/* Asks each HAProxy's socket for more than its statistics. A HAProxy that does not answer is no failure.
 *
 * - Why servers are out of use: only while some are, when these change, and again now and then.
 * - The addresses of its servers, if the level of its socket hides them in the statistics.
 * - Its stick tables and name servers, for metrics and previews.
 *
 * Skips sources that were added after the newest snapshot. */
extern const struct follow_up_kind haproxy_follow_up;
struct haproxy_asked;

/* Asks for one of these: SECTION_SERVER_STATES or SECTION_HAPROXY_TABLES. */
struct haproxy_asked *haproxy_asked_new(enum section_kind section,
					struct query_scheduler *scheduler);

/* From now on, asks each process of HAProxy once for the states of its servers, even if all are in use: a plan to set a
 * share of a server's weight needs the configured weight. */
void haproxy_asked_want_weights(struct haproxy_asked *asked);

/* Adds the source with this index in the snapshots, if it is a HAProxy socket. */
void haproxy_asked_add(struct haproxy_asked *asked, size_t index, const struct source *source);

/* Asks each HAProxy through its socket for expired certificates. */
extern const struct follow_up_kind certificate_ends_follow_up;
struct joiner;

struct query_lane *certificate_ends_new(struct query_scheduler *scheduler);

/* Adds the source with this index in the snapshots, if it is a HAProxy socket. Its strings are borrowed. */
void certificate_ends_add(struct query_lane *ends, size_t index, const struct source *source);

/* Keeps the inventory up to date, and publishes it as a network document. The file is borrowed. */
extern const struct follow_up_kind inventory_follow_up;
struct inventory_file;
struct inventory_watch;
struct inventory_watch *inventory_watch_new(struct inventory_file *file,
					    struct query_scheduler *scheduler);

/* Publishes the backends that are down but idle or quiet, as a network document. */
extern const struct follow_up_kind usage_follow_up;
struct usage;
struct usage *usage_new(struct inventory_file *inventory, const struct document_hook *tap,
			bool saves);

/* Reads the notes of the operators' actions (model/action_note.h). */
extern const struct follow_up_kind note_watch_follow_up;
struct note_watch;

struct note_watch_options {
	struct joiner *joiner;
	const struct source *(*find_pacemaker)(void *user); /* it can return NULL */
	void *user;
};

struct note_watch *note_watch_new(const struct note_watch_options *options,
				  struct query_scheduler *scheduler);

/* Checks whether another HAProxy of this machine listens on the same port as one that is read, and notes that in the joiner's history. */
extern const struct follow_up_kind duplicate_haproxy_follow_up;
struct duplicate_haproxy;
struct duplicate_haproxy *duplicate_haproxy_new(struct joiner *joiner, bool single);

/* Asks the scheduler for the effects of the loss of each node: two runs at a time, at the lowest priority, as soon as
 * the cluster has changed in a way that matters (loss_key()), also while it keeps changing. If that would take too
 * long, it is done only on request, or when everything is read again. */
extern const struct follow_up_kind node_loss_follow_up;
struct node_loss;

/* NULL if this source has no scheduler to ask. */
struct node_loss *node_loss_new(const struct source *pacemaker, struct query_scheduler *scheduler);

/* The same for a single reading of a live cluster: one round beside the other queries, or its
 * stored result. A large cluster gets none. */
extern const struct follow_up_kind loss_round_follow_up;
struct loss_round;
struct loss_round *loss_round_new(const struct source *pacemaker,
				  const struct cluster_settings *settings,
				  struct query_scheduler *scheduler);

/* The reports of the nodes and their tools about a cluster. Asks each node that can be reached: the ssh hosts of the
 * sources, and the further hosts of the configuration. Tools are asked as soon as the cluster has something for them.
 *
 * Nodes are asked at different moments, so a difference may only mean that one was asked earlier. It is a problem if the
 * same nodes still disagree in the next round. */
extern const struct follow_up_kind node_polls_follow_up;
struct node_polls;

/* Makes a poller for each host, for SECTION_OPINION or SECTION_TOOLS. Settings are borrowed. If sources are on this machine
 * (`here`), it is asked in addition to the hosts; for tools also if there are no hosts. */
struct node_polls *node_polls_new(const struct cluster_settings *cluster, enum section_kind section,
				  bool here, struct query_scheduler *scheduler);

/* See engine_allow_drbd_peers(). NULL is fine. */
void node_polls_allow_peers(struct node_polls *polls);

/* In a single reading: one more round, with the nodes that have responded. */
void node_polls_query_again(struct node_polls *polls);

/* Whether enough nodes have responded since then, all have failed, or the few seconds that they get are over. True for NULL. */
bool node_polls_are_read_since(const struct node_polls *polls, int64_t since_mono_ms);

/* Queries the file systems that the cluster has mounted, on this host and on the configured ones: at intervals, and at once after a
 * move. A tap gets them as one document. */
extern const struct follow_up_kind mounts_follow_up;
struct mounts_asked;

/* `recorded`: the file to read instead, or NULL. Returns NULL if there is none and the source is not live. */
struct mounts_asked *mounts_new(const struct source *pacemaker, const char *recorded,
				struct query_scheduler *scheduler);

/* Questions that are asked only while their answer is displayed: a poller for each (collector, subject), made when it
 * is wanted and dropped when it is not. At most two run at a time. The answers are not part of a snapshot, so the
 * ordinary readings neither wait for them nor begin again. */
extern const struct follow_up_kind questions_follow_up;
struct questions;

/* `changed` is called for each answer, with the scheduler's `user`. */
struct questions *questions_new(const struct source *pacemaker, struct query_scheduler *scheduler,
				void (*changed)(void *user));

/* Replaces the list of wanted answers. Questions that are still wanted continue. Strings are copied. */
void questions_want(struct questions *questions, const struct need *needs, size_t count);

/* The answers, `*count` of them; valid until the loop runs again. */
const struct asked *questions_answers(struct questions *questions, size_t *count);

/* Asks each HAProxy that has a backend for its sessions, failed requests and stick tables, only while
 * they are displayed. The answers bypass pollers and snapshots, so nothing records them. */
extern const struct follow_up_kind client_watch_follow_up;
struct client_watch;
struct clients;

/* The functions get the scheduler's `user`. */
struct client_watch_options {
	const struct joiner *joiner;
	const struct source *(*find_source)(void *user, const char *instance);
	void (*changed)(void *user);
};

struct client_watch *client_watch_new(const struct client_watch_options *options,
				      struct query_scheduler *scheduler);

/* `subject` is that of a need for SECTION_CLIENTS, or NULL. For both, `watch` may be NULL. */
void client_watch_want(struct client_watch *watch, const char *subject);
const struct clients *client_watch_get(const struct client_watch *watch);

/* Reads the recent versions of the CIB from the node of `pacemaker`, once, and notes their differences. The engine starts this when a
 * problem may be due to a change. */
struct old_values;
struct saved_cibs;

struct saved_cibs_options {
	struct query_scheduler *scheduler;
	struct old_values *old_values; /* borrowed */
	/* Called at most once, from the loop. `is_denied`: this user may list the files, but not read them. */
	void (*done)(void *user, bool is_denied);
	void *user;
};

/* Whether the source has such files, and its CIB, which may be NULL, was changed recently. */
bool saved_cibs_may_help(const struct source *pacemaker, const struct cib *cib);

struct saved_cibs *saved_cibs_new(const struct source *pacemaker,
				  const struct saved_cibs_options *options);

void saved_cibs_free(struct saved_cibs *saved); /* NULL is fine */

/* Finds out which unit or container serves each server of HAProxy. Asks the nodes that can be reached: rarely, and
 * again while a server is down there. Adds the listening services to the inventory.
 * The reasons of failed resources and units have their own query. */
extern const struct follow_up_kind services_follow_up;
extern const struct follow_up_kind services_noting_follow_up; /* for services_options.all */
struct services_asked;

/* Name of the installed helper. */
#define SERVICES_HELPER "holter-service-ask"

/* Prefix of a node's name in cluster_settings.services. */
#define SERVICES_FILE "services-"

struct services_options {
	const struct cluster_settings *cluster;
	const struct joiner *joiner;
	struct inventory_file *inventory;
	const char *helper; /* its path on this host; NULL: it is not installed */
	bool here; /* ask this host with its own tools */
	bool all; /* only note all that listens on the hosts, whether or not it is a server */
	bool live; /* the cluster is live: holter can log in to its nodes by their names */
	bool idle; /* ask nothing until a command needs it */
};

struct services_asked *services_new(const struct services_options *options,
				    struct query_scheduler *scheduler);

/* Also asks for the last error of the servers that are up, but fail requests according to these problems. Call it before `joined`. NULL is
 * fine for both. */
struct problems;
void services_suspect(struct services_asked *asked, const struct cluster *cluster,
		      const struct problems *problems);

/* See engine_want_service(). */
void services_want(struct services_asked *asked, const char *word);

/* Whether a command awaits an answer. NULL is fine. */
bool services_are_wanted(const struct services_asked *asked);

/* Queries the traits of the daemons on the service path. Keeps those of working daemons in the
 * inventory, and publishes how a failing one differs, as a network document. */
extern const struct follow_up_kind trait_watch_follow_up;
struct trait_watch;

/* Without `seeks_baselines`, a healthy site is not queried. */
struct trait_watch *trait_watch_new(const struct services_options *options, bool seeks_baselines,
				    struct query_scheduler *scheduler);
