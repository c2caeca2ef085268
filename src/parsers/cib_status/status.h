/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Internal to this directory: the nodes and resources while their status is computed. Each step reads the results of
 * earlier ones, so their order (cib_status.c) matters. Everything is in one arena, which is freed at the end; only the
 * model of output.c remains. The rules are Pacemaker's. They differ between versions: `feature_set` of the document
 * decides. If a document has too little information, the states that depend on it are marked doubtful and never
 * guessed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "model/cib.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/list.h"

struct element;
struct cib_document;
struct status_entry;
struct status_node_state;
struct status_operation;

struct st_node {
	const char *id;
	const char *name;
	enum pcmk_node_type type; /* MEMBER, REMOTE (a guest, too) or PING */
	size_t number; /* in the order in which nodes became known */
	struct pairs attributes; /* permanent and transient ones */
	const struct status_node_state *state; /* NULL: not in the status */
	struct map entries; /* indices into its history by resource; filled on first use */
	struct map fails; /* indices into `fail_list` by resource; filled on first use */
	struct list fail_list; /* struct st_fail */
	struct st_resource *connection; /* of a remote or guest node */
	struct st_resource *bundled; /* the resource in this node of a bundle */
	struct list pings; /* resources there that measure connectivity */
	int32_t running; /* number of active resources */
	bool online;
	bool standby;
	bool standby_onfail;
	bool maintenance;
	bool pending;
	bool unclean;
	bool shutdown;
	bool expected_up;
	bool is_dc;
	bool must_reset; /* a remote node that has to be fenced */
	bool is_fenced; /* a remote node that was fenced */
	bool is_read; /* its history was read */
	bool is_doubtful;
};

/* Online, and not waiting to be fenced. */
static inline bool status_node_is_well(const struct st_node *node)
{
	return node->online && !node->unclean;
}

/* The failures of one resource according to a node's attributes. */
struct st_fail {
	const char *id; /* may be that of an instance */
	int32_t count;
	int64_t last_s;
	struct st_fail *next; /* another instance's */
};

/* The reactions to a failure, the strongest last. */
enum on_fail {
	ON_FAIL_IGNORE = 0,
	ON_FAIL_DEMOTE,
	ON_FAIL_RECOVER,
	ON_FAIL_RESET_REMOTE,
	ON_FAIL_RESTART_CONTAINER,
	ON_FAIL_MIGRATE,
	ON_FAIL_BLOCK,
	ON_FAIL_STOP,
	ON_FAIL_STANDBY,
	ON_FAIL_FENCE,
};

/* A clone's child is read once, as a pattern of which each instance is a copy. */
struct st_clone {
	struct st_resource *pattern;
	int64_t max; /* instances that the configuration wants */
	bool must_be_anonymous; /* its agent does not distinguish instances */
	size_t idle; /* no instance before this one is free */
	struct list *at; /* the instances on each node, by st_node.number */
	size_t at_count;
};

struct st_replica {
	struct st_resource *ip; /* NULL: it has no address */
	struct st_resource *child; /* the resource in the container; NULL: none is managed */
	struct st_resource *container;
	struct st_resource *connection; /* to the container as a node; NULL: without a child */
};

struct st_bundle {
	const char *type; /* "podman" */
	const char *image;
	struct st_replica *replicas;
	size_t count;
};

struct st_resource {
	const char *id; /* an instance has its number: "web:0" */
	const char *plain_id; /* as the configuration has it */
	const char *past_id; /* its id in the history, if that is another; or NULL */
	const struct element *xml;
	struct pairs meta; /* its own meta attributes */
	bool meta_has_rules; /* they may differ for its children */
	const struct pairs *defaults; /* the defaults that apply to it */
	struct st_resource *parent;
	struct list children;
	size_t position; /* among its parent's children */
	struct st_node *first_node; /* of an instance: the first node that it is on */
	size_t placed; /* index of the member that decided `first_node` */
	struct st_clone *clone; /* CLONE only */
	struct st_bundle *bundle; /* BUNDLE only */
	struct st_resource *container; /* that it runs in, or connects to */
	struct list on; /* PRIMITIVE: the nodes that it is on (struct st_node) */
	const char *pending; /* the task of a pending operation, or NULL */
	struct st_node *locked_to;
	struct st_node *source; /* of an unfinished migration */
	const char *target_role; /* as it was written, or NULL */
	enum pcmk_kind kind; /* PRIMITIVE, GROUP, CLONE or BUNDLE */
	enum pcmk_role role;
	enum pcmk_role next_role; /* if known; matters for connections */
	int32_t priority;
	int32_t threshold; /* migration-threshold */
	int64_t failure_timeout_s; /* 0: none */
	bool reconnects; /* a connection with reconnect_interval */
	bool is_connection; /* ocf:pacemaker:remote */
	bool is_unique; /* its instances are distinguished */
	bool is_promotable;
	bool is_orphan;
	bool is_filler; /* an orphan that ran in a container */
	bool is_managed;
	bool is_maintained; /* in maintenance: not even monitored */
	bool is_blocked;
	bool has_failed;
	bool failure_ignored;
	bool needs_fencing; /* starts only after lost nodes were fenced */
	bool blocks_when_active_twice;
	bool is_doubtful;
};

enum quorum_policy { QUORUM_STOP = 0, QUORUM_FREEZE, QUORUM_IGNORE, QUORUM_DEMOTE, QUORUM_SUICIDE };

/* Scores of the words red, yellow and green, which node-health-strategy sets. */
struct st_health {
	bool is_used;
	int32_t red;
	int32_t yellow;
	int32_t green;
};

struct st_options {
	struct pairs all;
	struct st_health health;
	enum quorum_policy quorum_policy;
	const char *quorum_word; /* its name in crm_mon */
	int64_t lock_limit_s;
	int64_t pending_timeout_s;
	bool has_quorum;
	bool fencing;
	bool startup_fencing;
	bool has_fence_device;
	bool symmetric;
	bool maintenance;
	bool stop_orphans;
	bool stop_all;
	bool shutdown_lock;
};

/* A failed operation, as it is listed. */
struct st_failure {
	const struct status_operation *operation;
	const struct st_node *node;
};

/* A constraint with a negative score. */
struct st_ban {
	const char *id;
	const struct st_resource *resource;
	const struct st_node *node;
	int32_t score;
	bool promoted_only;
	size_t group; /* the same for all bans by one rule for one resource */
};

struct st_ticket {
	const char *id;
	const char *granted;
	const char *standby;
	const char *last_granted;
	const char *expires;
};

struct st_cluster {
	/* Reads a resource with its children; NULL if Pacemaker would reject it. */
	struct st_resource *(*read)(struct st_cluster *cluster, const struct element *xml,
				    struct st_resource *parent);
	struct arena *arena;
	const struct cib_document *document;
	int64_t now_s;
	int32_t features; /* CIB_FEATURES(…); 0: unknown */
	struct st_options options;

	struct list nodes; /* sorted by name */
	struct list node_numbers; /* by st_node.number */
	struct map nodes_by_name;
	struct map nodes_by_id;

	struct cib_tags tags; /* filled on first use */
	struct list resources; /* of the top level */
	struct list all; /* all that can be found; the maps below have indices into it */
	struct pairs defaults; /* rsc_defaults that have no rule */
	bool defaults_have_rules;
	struct map by_id;
	struct map by_past_id;

	struct list to_stop; /* containers in which something has failed */
	size_t made; /* resources made for a number in the document: see tree_may_make() */

	struct list failures;
	struct map failed; /* keys of the failures that are listed */
	struct list tickets;
	struct map tickets_by_id;
	struct list bans;
	bool is_doubtful; /* the whole status */
	bool has_doubtful_bans;
};
