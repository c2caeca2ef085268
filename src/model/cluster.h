/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The node/resource model: what the three layers said, joined. A Pacemaker node, a corosync member and
 * the HAProxy servers that live on it are one node; a HAProxy backend and the Pacemaker resource behind
 * it are one service. Built from one snapshot, which it keeps; pointers lead into its sections. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "model/application.h"
#include "model/basis.h"
#include "model/cib.h"
#include "model/corosync.h"
#include "model/haproxy.h"
#include "model/merged_row.h"
#include "model/pacemaker.h"
#include "model/purpose.h"
#include "model/server_state.h"
#include "model/snapshot.h"

struct links;
struct network;
struct profile;
struct datastore_list;

#define CLUSTER_NONE ((size_t)-1)

struct cluster_node {
	const char *name;
	/* What its servers call a host that has reported another name. None can mean another host. */
	const char *const *aliases;
	size_t alias_count;
	const struct pcmk_node *pcmk; /* NULL: Pacemaker does not know it (or was not read) */
	const struct coro_node *coro; /* NULL: corosync does not (remote and guest nodes never) */
	const struct cib_node *cib; /* as it is configured; NULL: not known */
	const char *const *addresses;
	size_t address_count;
	const uint32_t *servers; /* indices into cluster.proxies, of the servers that live here */
	size_t server_count;
	size_t servers_up; /* state up: their checks say so */
	size_t servers_no_check; /* in use, and nobody checks them */
	size_t servers_failing; /* see cluster_proxy.failing */
	enum mark servers_mark; /* of the worst of them; MARK_NONE: it has none */
	struct server_tally servers_once; /* the counts above have each HAProxy's copy */
	size_t instances; /* leaf resources on it */
	size_t instances_failed;
	size_t failures_mild; /* of those that failed: they are only a warning */
	size_t first_placed; /* those leaves are cluster.placed[first_placed …], `instances` of them */
	const struct pcmk_operation *done; /* its newest operation; NULL: none is known */
};

struct cluster_resource {
	const struct pcmk_resource *pcmk;
	const struct cib_resource *cib; /* as it is configured; NULL: not known */
	/* Unique path that stays with the entity: "web/vip"; an instance of an anonymous clone is
	 * named by the node it is on, "galera-clone/galera@node1", or where it is on none by its
	 * number among those, "galera-clone/galera#1". */
	const char *key;
	const struct pcmk_history *const
		*fail_counts; /* of leaves; those with a fail count above 0 */
	uint32_t fail_count_count;
	int32_t migration_threshold; /* -1 not known */
	bool is_keyed_by_node; /* its key or that of a parent names a node */
	bool on_unclean; /* a leaf on a node that is to be fenced: nobody knows what runs there */
	/* A leaf that is on no node with Pacemaker: on an unclean one, or on one that was stopped while the leaf was not managed. Its
	 * role and nodes are those that it had then. */
	bool last_known;
	/* Runs on a node with Pacemaker, and is in maintenance: its monitors have stopped, and nobody sees it fail. */
	bool unwatched;
	/* A leaf that ran last on a node that is gone. An unclean node that is online keeps its
	 * resources, and so does one on which Pacemaker was stopped while they were unmanaged. */
	bool is_lost;
	bool is_support; /* a leaf that summaries leave out: see cluster_counts.support */
	/* Of leaves, by the history of where they run, or where they ran last: when they were started, stopped,
	 * promoted, demoted or moved last. Wall clock, -1 not known. */
	int64_t since_ms;
	uint32_t head; /* the first resource of this id, index into cluster.resources */
	uint32_t history; /* of a head: the first history of its id, plus 1; 0: none */
	uint32_t
		application; /* of a unit: its first application, plus 1; 0: none. The others follow it. */
};

/* Why a server is DOWN by design. */
enum standby {
	STANDBY_NONE = 0, /* it is not DOWN, or that is a fault */
	STANDBY_RESOURCE, /* Pacemaker runs or has promoted its resource elsewhere */
	STANDBY_ROLE, /* it declines a role check, and is up in another backend or is listening */
	STANDBY_ASSUMED, /* it seems to be one of these; whether it would work is unknown */
	STANDBY_UNNEEDED, /* its backend is unused, or has as many servers as were declared */
};

/* A row of one HAProxy, with the node that it was placed on: by alias, by the server's name, by that name
 * without its domain, by its address, and last by what the nodes' names resolve to. Where one of these fits more than one node it places nothing. */
struct cluster_proxy {
	const char *instance;
	const struct hap_row *row;
	size_t node; /* index into cluster.nodes, or CLUSTER_NONE */
	const struct server_state *state; /* of a server: why it is out of use; NULL: not told */
	uint32_t
		service; /* of a server: its backend's index into cluster.services, plus 1; 0: none */
	/* A server that is up and gets no new clients: its weight is 0, or it is a backup and others serve. */
	bool spare;
	bool failing; /* a server that is still up, and its last checks have failed */
	bool has_address : 1; /* a server that was looked up by a non-local address, not by name */
	bool is_detached : 1; /* a standby whose host reports no connection to the primary */
	bool is_timed : 1; /* a backend whose responses all take equally long, as long polls do */
	bool has_errors : 1; /* it has counted 5xx responses or unanswered requests */
	bool is_stale : 1; /* its HAProxy has stopped responding */
	uint8_t mark : 4; /* hap_mark(), except for a standby */
	uint8_t standby : 4; /* enum standby */
};

/* Spares a healthy server the cache miss for its row. */
static inline bool cluster_is_down(const struct cluster_proxy *server)
{
	return server->mark != MARK_OK && server->row->state == HAP_STATE_DOWN;
}

/* A backend and what Pacemaker runs behind it: the resource that its servers are linked to
 * (model/inventory/links.h), or else the one that names and ports suggest (join/services.c). A
 * clone's or bundle's instances are found as the clone or bundle. */
struct cluster_service {
	const char *name;
	const char *backend;
	const char *shared_name; /* what the first HAProxy with the same service calls it */
	const char *instance;
	size_t resource; /* index into cluster.resources, or CLUSTER_NONE */
	size_t first_server; /* its servers are proxies first_server … first_server + servers_total - 1 */
	size_t servers_up; /* state up: their checks say so */
	size_t servers_no_check; /* in use, and nobody checks them */
	size_t servers_total;
	size_t servers_spare; /* of those that are up or not checked: see cluster_proxy.spare */
	size_t servers_serving; /* that get clients and are no backups */
	size_t backups; /* backup servers, up or not */
	size_t backups_ready; /* of them: get clients where no other server does */
	size_t backend_row; /* index into cluster.proxies */
	const char *const *nodes; /* names of the nodes that its servers are on */
	size_t node_count;
	size_t standbys; /* see cluster_proxy.standby */
	const struct profile *profile; /* the application behind it; NULL: unknown */
	enum basis profile_basis;
	enum purpose purpose;
	enum basis purpose_basis;
	enum purpose_reason purpose_reason;
	const char *detour; /* while it is down: the backend that haproxy.cfg uses instead */
	uint32_t detour_server; /* one of its own that works there: index into proxies, plus 1 */
	uint32_t servers_wanted; /* as declared; 0: all */
	uint8_t resource_basis; /* enum basis */
	bool has_several_resources; /* its servers differ in that, so `resource` is CLUSTER_NONE */
	bool is_http; /* its mode, whatever its check speaks */
	bool is_database; /* others are likely to fail with it */
	bool is_checked_by_string; /* its role check is a "tcp-check expect" */
	bool check_names_role; /* with a word such as "leader" */
	bool is_acme; /* as in struct network_proxy */
	bool is_last_resort; /* likewise */
	bool is_unpublished; /* and has no bind line of its own, so it gets no new clients */
	bool is_quiet; /* it is down, but no client is known to miss it */
	uint8_t route; /* enum network_route */
};

#define SERVICE_FOREACH_SERVER(server, cluster, s) \
	for (const struct cluster_proxy *server = &(cluster)->proxies[(s)->first_server]; \
	     server < &(cluster)->proxies[(s)->first_server + (s)->servers_total]; server++)

/* A virtual address: a resource that leads people to its node, as the CIB has it. */
struct cluster_vip {
	const char *id; /* of the resource */
	const char *address;
	bool again; /* an earlier one has the same address: a cloud leads it to the node, and IPaddr2 puts it there */
	size_t resource; /* index into cluster.resources, or CLUSTER_NONE */
	size_t node; /* the one that it is on, index into cluster.nodes; CLUSTER_NONE: none, or several */
	const uint32_t *proxies; /* frontends and listeners whose address this is, indices */
	size_t proxy_count;
};

/* A HAProxy that is read: the node that it says it is on (else its name or address), and the Pacemaker
 * resource that runs it there. */
struct cluster_instance {
	const char *name;
	size_t node; /* index into cluster.nodes, or CLUSTER_NONE */
	size_t resource; /* the leaf, index into cluster.resources; CLUSTER_NONE: none, or several */
};

/* Servers on no node that are told by name. */
#define CLUSTER_UNJOINED_NAMED 3

/* What found no counterpart, and is not guessed. */
struct cluster_unjoined {
	size_t servers; /* on no node */
	size_t unaddressed; /* of them: HAProxy tells no address, so that only the name could place them */
	size_t named
		[CLUSTER_UNJOINED_NAMED]; /* the first of them, each once: indices into cluster.proxies */
	size_t named_count;
	bool more; /* there are others */
	size_t services; /* without a resource */
	size_t vips; /* on no node */
	size_t instances; /* on no node */
	size_t addresses; /* of the servers and instances: with an address that a node's name may resolve to */
};

/* Exactly as the contract counts them, so that anyone can check them against the source. -1 where the
 * source was never read, or could not tell. */
struct cluster_counts {
	struct {
		int64_t total, online, standby, maintenance, unclean, pending;
		int64_t joined; /* online and not pending: what a person calls online */
	} nodes;
	struct {
		int64_t instances, stopped, failed, orphaned, blocked, unmanaged, disabled;
		int64_t running; /* for certain */
		int64_t faulty; /* of those that run: failed */
		int64_t grave; /* failed or blocked, and critical: pacemaker_failure_severity() */
		int64_t unknown; /* ran last on a node that has no Pacemaker now: cluster_resource.last_known */
		int64_t unwatched; /* of those that run: cluster_resource.unwatched */
		int64_t promoted, groups, clones, bundles;
	} resources;
	/* Of the nodes and instances above, those that only support a bundle's replica, and clone
	 * instances that its guest node adds. Summaries subtract them. Never -1. */
	struct {
		int64_t nodes, joined;
		int64_t instances, running, faulty, unknown, unwatched;
	} support;
	int64_t failed_actions;
	int64_t fencing_events;
	int64_t bans;
	int64_t tickets;
	struct {
		int64_t frontends, backends, listeners, servers;
		int64_t servers_up, servers_down, servers_maint, servers_drain, servers_nolb;
		int64_t servers_no_check, sessions, rows_malformed;
	} haproxy;
};

/* What a constraint asks of a resource without any choice: to run only where others are, or only where they are not. */
struct hard_constraint {
	const char *of; /* the key in hard_constraints_of */
	const char *const *with; /* ids of the others */
	size_t with_count;
	enum pcmk_role
		role; /* that they must have there; PCMK_ROLE_STARTED: any in which they run */
	bool apart;
	bool order; /* of clones: who starts later on a node needs the other there if it is interleaved */
	bool of_set; /* of an order: clone-min of the others is not looked at */
	uint32_t next; /* of the same resource, plus 1; 0: none */
	const struct cib_constraint *constraint; /* of an order */
};

/* A ban, as the status lists them. */
struct cluster_ban {
	const struct pcmk_ban *ban;
	uint32_t next; /* of the same resource, plus 1; 0: none */
};

/* A location or ticket constraint of the CIB that names a resource, by itself, by a tag or in a set. */
struct cluster_claim {
	const struct cib_constraint *constraint;
	const char *role; /* for which it holds, as it is written; NULL: any */
	const char *score; /* the same; NULL: rules say it */
	uint32_t next; /* of the same resource, plus 1; 0: none */
};

/* A result that keeps a resource off until somebody cleans it up, or its failure-timeout is over. */
struct cluster_bar {
	const char *node; /* NULL: off all nodes */
	const struct pcmk_history *history;
	const struct pcmk_operation
		*operation; /* whose result it is; NULL: it has failed too often */
	const char *
		result; /* then: "not installed", with what its agent gave as the reason of a probe */
	uint32_t next; /* of the same resource, plus 1; 0: none */
};

/* An alias of the configuration: "backend/server=node", or "backend/=resource", which serves it. */
struct cluster_alias {
	const char *backend; /* NULL: any */
	const char *server; /* "": the backend itself */
	const char *node;
	const char *resource; /* of a backend */
};

struct cluster {
	struct snapshot *snapshot; /* a reference */
	struct arena *arena;
	const char *name;
	const struct pacemaker *pacemaker; /* NULL: never read */
	const struct corosync *corosync; /* NULL: never read */
	struct coro_own_links own_links; /* of corosync */
	const struct cib *cib; /* NULL: never read */
	/* By name, members before remote and guest nodes. Where neither Pacemaker nor corosync was read:
	 * the hosts of the HAProxy servers, one for each address, or name where no address is told. */
	const struct cluster_node *nodes;
	size_t node_count;
	const struct cluster_resource
		*resources; /* in Pacemaker's order: index i is pacemaker->resources[i] */
	size_t resource_count;
	/* Leaves by the node that they are on, indices into resources; behind them those that are on none. */
	const uint32_t *placed;
	size_t placed_count;
	size_t first_unplaced;
	const uint32_t *
		history_next; /* per history of Pacemaker's: the next of the same id, plus 1; 0: none */
	const uint32_t *fail_counted; /* leaves with a fail count above 0, indices into resources */
	size_t fail_counted_count;
	const struct cluster_proxy *proxies; /* every instance's rows, in their order */
	size_t proxy_count;
	const uint32_t
		*odd_proxies; /* those that are not simply up, or near a limit: hap_is_odd() */
	size_t odd_proxy_count;
	size_t servers_failing; /* see cluster_proxy.failing */
	size_t servers_standby; /* DOWN because they have another role */
	size_t servers_unneeded; /* STANDBY_UNNEEDED */
	bool has_assumed_standbys;
	const struct cluster_service *services;
	size_t service_count;
	struct merged merged;
	const struct cluster_vip *vips; /* in the CIB's order */
	size_t vip_count;
	const struct cluster_instance *instances; /* in the order of their sources */
	size_t instance_count;
	const uint32_t *balancers; /* leaves that run a HAProxy, indices into resources */
	size_t balancer_count;
	bool mentions_haproxy; /* there are such leaves, or a unit or a container is named after HAProxy */
	/* Leaves that are fencing devices, the instances of a clone as one; indices into resources */
	const uint32_t *fencing;
	size_t fencing_count;
	bool has_fence_device; /* one is known to Pacemaker, whether its configuration was read or not */
	bool has_unfencing; /* one lets nodes to shared storage: what needs that starts only then */
	bool has_patterns; /* a location constraint names its resources by a pattern, which is not followed */
	const struct application *applications; /* what it is for, in the CIB's order */
	size_t application_count;
	const struct network *network; /* NULL: no host or probe reports; see network_of() */
	const struct links *links; /* NULL: no host reports or is remembered */
	const struct datastore_list
		*datastore_list; /* NULL: no database or broker reports; see datastore_list_of() */
	const struct hard_constraint *hard_constraints;
	size_t hard_constraint_count;
	const struct cluster_ban *bans;
	const struct cluster_claim *claims;
	const struct cluster_bar *bars;
	/* What is left of each node's capacity (utilization): per node one number for each of `room_kinds`, "cpu", "memory" … */
	const int64_t *room;
	size_t unclean; /* the first node that is to be fenced, or CLUSTER_NONE */
	size_t on_unclean; /* see cluster_resource.on_unclean */
	size_t under_way; /* leaves that something is being done with: pcmk_is_under_way() */
	struct cluster_unjoined unjoined;
	struct cluster_counts counts;
	struct map names; /* node names to indices */
	struct map resource_ids; /* to the first resource of an id */
	struct map
		hard_constraints_of; /* ids of resources to the last of their hard constraints; cluster_promoted_key() for those of being promoted */
	struct map bans_of; /* the same of the others */
	struct map claims_of;
	struct map
		bars_of; /* the same of bars; all of a clone stand under its id, unless its instances differ */
	struct map room_kinds; /* names of capacities to their place */
	struct map source_nodes; /* HAProxy instance to node, where that needs no statistics */
};

void cluster_free(struct cluster *cluster); /* NULL is fine */

/* Stands for a resource in its promoted role, where its id stands for it in any role: no resource's id has a line break. */
const char *cluster_promoted_key(struct arena *arena, const char *id);

/* The first resource of an id, which may bear the number of an instance that the status leaves out; CLUSTER_NONE: none.
 * `id` may be NULL. */
size_t cluster_resource_first(const struct cluster *cluster, const char *id);

/* The histories of a resource's id, which may bear the number of an instance: indices into pacemaker.history in their
 * order, CLUSTER_NONE behind the last. */
size_t cluster_history_first(const struct cluster *cluster, size_t resource);
size_t cluster_history_next(const struct cluster *cluster, size_t history);

/* NULL if the CIB has not been read. `cluster` may be NULL. */
static inline const struct cib *cluster_cib(const struct cluster *cluster)
{
	return cluster == NULL ? NULL : cluster->cib;
}

/* The node with exactly this name or alias, or NULL. `name` may be NULL. */
const struct cluster_node *cluster_node_find(const struct cluster *cluster, const char *name);

/* What Pacemaker reports of that node; NULL if it knows none. */
const struct pcmk_node *cluster_pacemaker_node(const struct cluster *cluster, const char *name);

/* The name of the node at this index; NULL for CLUSTER_NONE. */
const char *cluster_node_name(const struct cluster *cluster, size_t node);

/* The name of the node that has this alias. Any other word is returned as it is. */
const char *cluster_resolve_alias(const struct cluster *cluster, const char *word);

/* The node of an HAProxy source by its name, its host or the local node; or CLUSTER_NONE. */
size_t cluster_locate_source(const struct cluster *cluster, const struct snapshot_source *source);

/* The same, but what its statistics say comes first. */
size_t cluster_source_node(const struct cluster *cluster, const struct snapshot_source *source);

/* Whether a clone or bundle has the Promoted role. Pacemaker's status says so only of a clone. */
bool cluster_is_promotable(const struct cluster *cluster, size_t resource);

/* On how many nodes a leaf is active. What starts elsewhere before a lost node is fenced, as fencing devices do, is not counted
 * there: pe__find_active_requires() of Pacemaker. */
size_t cluster_active_count(const struct cluster *cluster, size_t leaf);

/* Whether who changed the configuration is the agent of an application, which does so again and again, and no person. */
bool cluster_is_agent(const struct cluster *cluster, const char *user, const char *client);

/* Whether a fencing was over some seconds before this status was read, which would tell it if it knew. */
bool cluster_is_fenced_before(const struct cluster *cluster, const struct pcmk_fencing *fencing);

/* When a node that is online in this status was fenced last and came back; -1 never. For some seconds after a fencing the
 * status may be from before it: that one does not count. */
int64_t cluster_outlived_ms(const struct cluster *cluster, const char *node);

/* Whether this side has no quorum: it cannot tell a node that is down from one that it has lost sight of, and on which all goes on. */
bool cluster_lacks_quorum(const struct cluster *cluster);

/* Whether there is a fencing device; SBD's watchdog counts as one. */
bool cluster_can_fence(const struct cluster *cluster);
