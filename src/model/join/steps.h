/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The join under way, which join.c takes from step to step: its state, and the steps of the files beside it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/memo.h"
#include "base/vec.h"
#include "model/applications/find.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/statement.h"

/* Items that a step handles before it looks at the clock again: some tens of microseconds. */
#define JOIN_SLICE 128

#define JOIN_NONE UINT32_MAX

/* What has a Pacemaker resource for a backend of this name. */
enum match_grade {
	MATCH_NONE = 0,
	MATCH_WEB_SERVER,
	MATCH_SIMILAR,
	MATCH_AGENT,
	MATCH_NAME,
	MATCH_EXACT,
	MATCH_ALIAS
};

/* The backends of one name, in all instances. */
struct backend_group {
	size_t first_service; /* chained by service_next */
	enum match_grade grade;
	size_t resource;
	bool ambiguous;
};

struct join_owner {
	struct link_owner *owner;
	int score; /* of the best resource so far */
};

/* Servers of one backend, seen so far, without a row of another kind between. */
struct server_run {
	const char *proxy; /* NULL: none */
	size_t first;
	size_t count;
	size_t up;
	size_t no_check;
	size_t serving; /* get clients, and are no backups */
	size_t backups; /* up or not */
	size_t backups_ready; /* would get clients */
	size_t spare; /* up, and of weight 0 */
};

struct cluster_join {
	struct cluster *cluster; /* its arrays are those below */
	struct arena *arena; /* the cluster's */
	struct arena *scratch; /* ends with the join */
	const struct cluster_alias *aliases;
	size_t alias_count;
	size_t step; /* in the table of join.c */
	size_t cursor; /* of the step */

	struct cluster_node *nodes;
	struct name_index node_names;
	struct memo nodes_seen; /* Pacemaker's names of nodes to these */
	struct map node_addresses; /* of corosync: keys of addresses to nodes */
	struct map node_claims; /* of attributes and names that are addresses */
	struct map node_reported; /* of what their hosts report, or last did */
	struct map node_resolved; /* of what their names resolve to */
	struct map virtual_addresses; /* keys of those that resources of the CIB bring along */

	struct cluster_resource *resources;
	uint32_t *placed;
	size_t *placed_counts; /* of each node, while they are placed */
	uint32_t *resource_next; /* the next of the same id, or JOIN_NONE */
	uint32_t *resource_tail; /* of a head: the last */
	uint32_t *history_next; /* the cluster's */
	uint32_t *history_tail; /* of a head: the last of its histories, plus 1; 0: none */
	uint32_t *clone_on_node; /* per node: the clone (plus 1) that last put an instance there */
	uint32_t *clone_on_node_count; /* … and how many */
	uint32_t clone_stopped_parent; /* the clone that clone_stopped counts for */
	uint32_t clone_stopped;

	struct fail_count {
		uint32_t resource;
		const struct pcmk_history *history;
	} * fail_counts;
	size_t fail_count_count;
	size_t fail_count_cap;

	struct cluster_proxy *proxies;
	size_t proxy_count; /* placed so far */
	uint32_t *odd_proxies;
	size_t odd_proxy_cap;
	size_t source; /* of the snapshot: the HAProxy whose rows are being read */
	struct server_run run;
	size_t instance_node; /* where this HAProxy runs, or CLUSTER_NONE */
	const struct server_states *states; /* of this HAProxy's servers, or NULL */
	size_t state_next; /* the row of these that is likely to be the next server's */
	struct memo servers_seen; /* names of servers to nodes */
	struct map alias_servers; /* server names to their first alias */
	size_t *alias_next;

	struct cluster_service *services;
	size_t service_count;
	size_t service_cap;
	uint32_t *service_on_node; /* per node: the service (plus 1) that last counted it */
	size_t *service_next;
	struct map backends_exact; /* names to groups */
	struct map backends_plain; /* names without decorations to the last of these: */
	struct vec backend_names; /* struct backend_name of services.c */
	struct backend_group *groups;
	size_t group_count;
	const struct network_host *conf_host; /* of the HAProxy whose backends are being profiled */
	bool is_conf_borrowed; /* that host has not reported, and another one stands in */
	struct map conf_proxies; /* names to indices into that host's proxies */
	struct map declarations; /* backends to indices into snapshot.purposes */
	struct map idle_backends;
	struct map quiet_backends;

	struct join_agent {
		const struct profile *profile; /* or NULL */
		size_t group; /* its plain name in backend_names, or MAP_NONE */
		int port; /* where its service listens if nothing is said, or -1 */
		bool is_haproxy;
		bool mentions_haproxy;
	} * agents;
	size_t agent_count;
	size_t agent_cap;
	struct map agent_names; /* to those */
	struct memo agents_seen;

	struct host {
		const char *key; /* in `host_keys` */
		const char *name;
		const char *address; /* NULL: not told */
		const char *node; /* the name of its node; NULL: it is another of these hosts */
		const char *alias; /* the same if no host had reported */
		bool many_names;
		bool is_reported; /* `name` is what the host calls itself */
	} * hosts; /* of a cluster that only HAProxy knows */
	size_t host_count;
	size_t host_cap;
	struct map host_keys;
	struct map host_reports; /* keys of addresses to indices into snapshot.network */

	struct cluster_vip *vips;
	size_t vip_cap;
	struct bound {
		uint32_t proxy;
		size_t before; /* the one before it of the same address, or MAP_NONE */
	} * bound; /* frontends and listeners that tell their address */
	struct map bound_to; /* keys of addresses to the last of those */
	size_t bound_count;
	size_t bound_cap;
	struct leaf {
		const struct cib_resource *cib; /* whose instances are like this; NULL: none */
		int port; /* that it listens on, or -1 */
		bool is_haproxy;
		bool is_fencing; /* a device, and its configuration is known */
		bool is_device;
	} leaf; /* that was looked at last */
	uint32_t *fencing; /* the cluster's */
	size_t fencing_cap;
	uint32_t *haproxy_leaves; /* resources that run a HAProxy */
	size_t haproxy_leaf_count;
	size_t haproxy_leaf_cap;
	struct listener {
		uint32_t resource;
		uint32_t next; /* of the same port, plus 1; 0: none */
	} * listeners; /* leaves that listen on a known port */
	uint32_t *listener_heads; /* by port: the last of them, plus 1; NULL: there are none */
	size_t listener_count;

	struct hard_constraint *hard_constraints;
	size_t hard_constraint_count;
	size_t hard_constraint_cap;

	struct cluster_ban *bans;
	struct cluster_claim *claims;
	size_t claim_count;
	size_t claim_cap;

	struct cluster_bar *bars;
	size_t bar_count;
	size_t bar_cap;

	int64_t *room; /* the cluster's */

	struct application_search applications;

	struct cluster_instance *instances; /* the cluster's */
	struct links *links; /* likewise */
	struct vec owners; /* struct join_owner */
	struct vec owner_keys; /* struct owner_key of owners.c */
	struct map owner_texts; /* to the last of those */
	struct map
		duplicates; /* the hashes of a backend's addresses to the first service with them */

	struct merge_search {
		struct merged_row *rows; /* the cluster's */
		struct merged_copy *copies; /* likewise */
		uint32_t *last; /* per row: its last copy so far */
		uint32_t *next_service; /* per service: its next copy; 0: none */
	} merge;

	size_t cib_next; /* the resource of the CIB that is likely to be the next one's */
	struct map cib_hosts; /* remote and guest nodes to the CIB's resource that connects them */
};

/* Puts item `at` at the head of the list of `id`. Returns the item's `next`: the former head plus 1, or 0. */
static inline uint32_t join_link(struct map *heads, const char *id, size_t at)
{
	size_t before = map_get(heads, id);
	map_set(heads, id, at);
	return before == MAP_NONE ? 0 : (uint32_t)before + 1;
}

/* The steps. Each does a slice of its work, as with base/slices.h, but by a source and a row; true: more to do. */

/* hosts.c */
bool join_hosts(struct cluster_join *join);

/* nodes.c */
bool join_nodes(struct cluster_join *join);
bool join_addresses(struct cluster_join *join);
bool join_reported_addresses(struct cluster_join *join);

/* The node that Pacemaker calls so, or MAP_NONE: as cluster->names has it. */
size_t join_node_named(struct cluster_join *join, const char *name);

/* The node of an address that is no local one, by its key: corosync's word, then the node's own, then what its name
 * resolves to. CLUSTER_NONE: nobody's, or not one node's alone. */
size_t join_node_of_address(const struct cluster_join *join, const char *key);

/* The node that a host is, by its name or else by its addresses; or CLUSTER_NONE. */
size_t join_node_of_host(const struct cluster_join *join, const char *name,
			 const struct names *addresses);

/* resources.c */
bool join_resources(struct cluster_join *join);
bool join_history(struct cluster_join *join);
bool join_fail_counts(struct cluster_join *join);

/* placed.c */
bool join_placed(struct cluster_join *join);
bool join_bundles(struct cluster_join *join);

/* proxies.c */
bool join_proxies(struct cluster_join *join);
bool join_node_servers(struct cluster_join *join);

/* services.c */
bool join_backends(struct cluster_join *join);
bool join_service_resources(struct cluster_join *join);
bool join_services(struct cluster_join *join);
bool join_ports(struct cluster_join *join);

/* The port that a leaf listens on, or -1. */
int join_leaf_port(struct cluster_join *join, const struct cluster_resource *r);

/* Notes a leaf that listens on a known port. */
void join_listener(struct cluster_join *join, size_t resource, int port);

/* What an agent's name tells. `name` may be NULL. */
struct join_agent join_agent(struct cluster_join *join, const char *name);

/* locations.c: notes where a history keeps the resource at `head` from running. */
void join_bar(struct cluster_join *join, size_t head, const struct pcmk_history *h);

/* cib.c */
bool join_cib_nodes(struct cluster_join *join);
bool join_configuration(struct cluster_join *join);
bool join_vips(struct cluster_join *join);
bool join_leaves(struct cluster_join *join);
bool join_instances(struct cluster_join *join);
bool join_unjoined(struct cluster_join *join);

/* locations.c */
bool join_locations(struct cluster_join *join);

/* placed.c: free capacity by utilization. */
bool join_room(struct cluster_join *join);

/* listeners.c */
bool join_listeners_hosts(struct cluster_join *join);
bool join_listeners(struct cluster_join *join);

/* owners.c */
bool join_owners_index(struct cluster_join *join);
bool join_owners(struct cluster_join *join);

/* linked.c */
bool join_linked_services(struct cluster_join *join);
bool join_linked_instances(struct cluster_join *join);

/* vip_flags.c */
bool join_vip_flags(struct cluster_join *join);

/* duplicates.c */
bool join_duplicates(struct cluster_join *join);
bool join_duplicates_recall(struct cluster_join *join);

/* profiles.c */
bool join_profiles(struct cluster_join *join);

/* purposes.c */
bool join_purposes(struct cluster_join *join);

/* Whether a backend has had neither a server nor a client. */
bool join_purposes_is_idle(const struct cluster_join *join, const struct cluster_service *s);

/* replicated.c */
bool join_replicated(struct cluster_join *join);

/* standbys.c */
bool join_standbys(struct cluster_join *join);

/* merge.c */
bool join_merge(struct cluster_join *join);

/* colocation.c */
bool join_hard_constraints(struct cluster_join *join);

/* counts.c: adding up what the contract counts. */
void counts_unknown(struct cluster_counts *counts);
void counts_pacemaker(struct cluster_counts *counts, const struct pacemaker *pacemaker);
void counts_resource(struct cluster_counts *counts, const struct pcmk_resource *resource);
void counts_haproxy(struct cluster_counts *counts, const struct haproxy *haproxy);
void counts_row(struct cluster_counts *counts, const struct hap_row *row);
