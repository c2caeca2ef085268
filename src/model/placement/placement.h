/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a resource may run on a node, and if not, why. The answers follow from status and CIB; only the scheduler knows for certain. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/pacemaker.h"
#include "model/placement/list.h"
#include "model/statement.h"

struct cib_expression;
struct cib_rule;
struct cib_constraint;
struct cib_resource;
struct cluster;
struct cluster_bar;
struct cluster_claim;
struct cluster_node;
struct cluster_vip;

enum placement_kind { PLACEMENT_RUNNING, PLACEMENT_PROMOTED };

/* PLACEMENT_OPEN: no known reason keeps the resource off. */
#define X(reason, ...) reason,
enum placement_reason { PLACEMENT_OPEN = 0, PLACEMENT_REASONS(X) PLACEMENT_REASON_COUNT };
#undef X

/* A reason and its details; model/placement/list.h has the members that each reason sets. */
struct placement_verdict {
	enum placement_reason reason;
	const char *what;
	int64_t needed;
	int64_t left;
	const struct pcmk_ban *ban; /* PLACEMENT_BANNED */
	/* PLACEMENT_NOT_LET: the one attribute value by which a node opts in; NULL: it is not that simple */
	const struct cib_expression *opt_in;
};

/* The first reason that keeps a resource off a node, or from being promoted there; both are indices into the cluster's arrays. For a group
 * or clone, the first reason of any member. */
struct placement_verdict placement_judge(const struct cluster *cluster, size_t resource,
					 size_t node, enum placement_kind kind);

/* The next reason behind `after`, to list all of them; PLACEMENT_OPEN: there is no other. */
struct placement_verdict placement_judge_after(const struct cluster *cluster, size_t resource,
					       size_t node, enum placement_kind kind,
					       enum placement_reason after);

/* Describes a reason, to follow the name of the node: "is in standby", "is forbidden by constraint no-db". Strings of the cluster are not
 * cleaned. Returns `out`. */
char *placement_describe(const struct placement_verdict *verdict, char *out, size_t size);

/* The same in parts, for a sentence about several nodes: VERB_IS, and "in standby". */
enum verb placement_verb(const struct placement_verdict *verdict);
char *placement_state(const struct placement_verdict *verdict, char *out, size_t size);

/* Whether the health of a node keeps a resource off it ("Pacemaker Explained", node health). `resource` is an index into cluster.resources;
 * CLUSTER_NONE: any without allow-unhealthy-nodes. */
bool placement_is_unhealthy(const struct cluster *cluster, const struct pcmk_node *node,
			    size_t resource);

/* Whether the type of a node can run a resource. */
bool placement_hosts(const struct cluster *cluster, const struct pcmk_node *node, size_t resource);

/* Whether the state of a node lets it run a resource; CLUSTER_NONE: any. `node` NULL: Pacemaker does not know it. */
bool placement_is_open(const struct cluster *cluster, const struct pcmk_node *node,
		       size_t resource);

/* The constraint that bans a resource or a parent from a node; `promoted`: also one that only bans promotion. NULL: none. */
const struct pcmk_ban *placement_ban(const struct cluster *cluster, size_t resource,
				     const char *node, bool promoted);

/* The next constraint on a resource or its parents; `*up` and `*next` begin as the resource and 0. NULL: there is none. */
const struct cluster_claim *placement_next_claim(const struct cluster *cluster, int32_t *up,
						 uint32_t *next);

/* The id of a location constraint on a resource or a parent that depends on the time; NULL: none. */
const char *placement_timed_constraint(const struct cluster *cluster, size_t resource);

/* Whether a rule of a location constraint holds for a node; TRI_UNKNOWN: data is missing. `lasting`: only by the node's name and permanent
 * attributes, which only a person changes. */
int8_t placement_rule_holds(const struct cluster *cluster, const struct cib_rule *rule,
			    const struct cluster_node *node, bool lasting);

/* Whether location constraints prefer the node for a resource or a parent. */
bool placement_is_preferred(const struct cluster *cluster, size_t resource, const char *node);

/* The probe of a resource on a node (NULL: any) that shows that its agent cannot work there. It applies to all instances of a clone. NULL:
 * none. */
const struct cluster_bar *placement_refusal(const struct cluster *cluster, size_t resource,
					    const char *node);

/* The highest role of a resource or its instances on a node (NULL: on any); PCMK_ROLE_STOPPED if none is active. */
enum pcmk_role placement_role(const struct cluster *cluster, size_t resource, const char *node);

/* A change that lets stopped instances start. */
struct placement_repair {
	size_t unit; /* whose instances, as from pcmk_unit(); CLUSTER_NONE: of any resource */
	const char *node; /* NULL: on any */
	bool opens_node; /* it brings that node online, or out of standby */
	bool lifts_bans;
};

/* Whether each instance of `first` that starts makes all instances of the clone `then` restart.
 * `role`: what the order waits for. It needs no status, and `first` may be NULL. */
bool placement_order_restarts(const struct cib_constraint *order, enum pcmk_role role,
			      const struct cib_resource *first, const struct cib_resource *then);

/* Whether a repair restarts all instances of a clone. It does if the clone is not interleaved, and
 * is ordered after one that gains an instance. */
bool placement_is_restarted_by(const struct cluster *cluster, size_t clone,
			       const struct placement_repair *repair);

/* Whether all instances of a clone are known to keep running if it is interleaved. */
bool placement_can_interleave(const struct cluster *cluster, size_t clone);

/* Whether a resource serves. Containers and addresses of a bundle are not enough if a resource should run in them. */
bool placement_serves(const struct cluster *cluster, size_t resource);

/* Whether a leaf is only the address, container or connection for the resource in a bundle. */
bool placement_carries(const struct cluster *cluster, size_t leaf);

/* Whether a constraint keeps a resource off a node because of another one there. */
bool placement_is_kept_apart(const struct cluster *cluster, size_t resource, const char *node);

/* Whether a stopped resource that must not run with this one is placed on the node first. */
bool placement_has_rival(const struct cluster *cluster, size_t resource, const char *node);

/* A resource that this one must run with, and that runs only on other nodes; CLUSTER_NONE: none. */
size_t placement_follows_elsewhere(const struct cluster *cluster, size_t resource,
				   const char *node);

/* Whether constraints keep a resource off a node, whatever the state of the node: by a ban, or by a resource that is there. `*needed`: the
 * one that it must run with, if that runs only on other nodes; else CLUSTER_NONE. */
bool placement_is_barred(const struct cluster *cluster, size_t resource, const char *node,
			 size_t *needed);

#define PLACEMENT_CIRCLE_MOST 4

/* Leaves that a stopped leaf waits for, and that wait for it in turn. */
struct placement_circle {
	size_t others[PLACEMENT_CIRCLE_MOST]; /* indices into cluster.resources */
	size_t count;
	/* a guest on which one would run, while another one is its machine; or NULL */
	const char *guest;
	bool on_guest; /* the leaf in question would run on `guest` */
};

/* Whether a stopped leaf waits for itself through others, so that none of them ever starts. */
bool placement_find_circle(const struct cluster *cluster, size_t leaf,
			   struct placement_circle *circle);

/* Whether a group or a mandatory colocation keeps a VIP and HAProxy together. */
bool placement_is_kept_with_haproxy(const struct cluster *cluster, const struct cluster_vip *vip);

/* Whether an address is known to lead to a HAProxy of the cluster, and not for example to a file server: a frontend listens on it, or a
 * group or constraint keeps it with HAProxy. */
bool placement_leads_to_haproxy(const struct cluster *cluster, const struct cluster_vip *vip);

/* The free capacity of a node for a kind of utilization; 0 if it has none. It can be negative. */
int64_t placement_free_capacity(const struct cluster *cluster, const struct cluster_node *node,
				const char *kind);

/* How many instances of a clone one node may have: more than one only if it is globally unique. */
size_t placement_max_on_node(const struct cluster *cluster, size_t unit);

/* Whether a node has that many instances of the leaf, or a replica of its bundle. */
bool placement_is_full(const struct cluster *cluster, size_t leaf, const struct cluster_node *node);

/* Sets homes[n] for each node on which instances of a clone or bundle belong: it has had one before, since most clones without an instance on
 * some node have none because somebody wanted it so. Without an operation history each node counts, except in an opt-in cluster. A remote
 * node counts only if an instance runs on one. `homes` is zeroed to begin. */
void placement_find_homes(const struct cluster *cluster, size_t unit, bool *homes);

/* How many instances a clone or bundle should have: one on each node that can run it, up to its limit. */
size_t placement_wanted(const struct cluster *cluster, size_t unit);
