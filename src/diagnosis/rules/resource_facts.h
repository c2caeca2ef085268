/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Facts about resources that several rules need: their names, their failures, and whether they should run. */

#pragma once

#include "diagnosis/rules/context.h"

/* The outermost resource around leaf `i` whose leaves all have the property; at least `i` itself. */
size_t resource_facts_whole(const struct pacemaker *pacemaker, size_t i,
			    bool (*has)(const struct pcmk_resource *leaf));

/* The name of a resource, never NULL. */
const char *resource_facts_id(const struct pcmk_resource *resource);

/* The name of the outermost clone or bundle around resource `i`, else its own. */
const char *resource_facts_unit_id(const struct rule_context *ctx, size_t i);

/* The first member of the group that resource `i` is in; `i` if it is in none. */
size_t resource_facts_first_member(const struct rule_context *ctx, size_t i);

/* Resource `i` in the CIB if that is current, else NULL. */
const struct cib_resource *resource_facts_cib(const struct rule_context *ctx, size_t i);

/* Lowers the problem of a fencing device to a risk: Pacemaker can fence with a device that is down. */
void resource_facts_grade_fence_device(struct problem *p, const struct pcmk_resource *r);

/* "ID", or "ID@NODE" for an instance of a clone or bundle that is on a node. */
const char *resource_facts_instance(struct rule_context *ctx, size_t i);

/* The id of a resource without the number of an instance, which a failed action may have. */
const char *resource_facts_base(const struct rule_context *ctx, const char *id);

/* The latest failed action of a resource, on a node (NULL: on any), or NULL. */
const struct pcmk_failure *resource_facts_failure(const struct rule_context *ctx,
						  const char *resource, const char *node);

/* Whether a resource only connects a remote or guest node, and has its name: users miss what runs on that node. */
bool resource_facts_is_connection(const struct rule_context *ctx, const char *id);

/* Whether a node is unclean and offline, or a guest whose container is down: users can use nothing that runs there. */
bool resource_facts_is_lost_node(const struct rule_context *ctx, size_t n);

/* Whether a leaf is on a lost node. Pacemaker reports it as running, or promoted, until the node is fenced, but users have
 * lost it. */
bool resource_facts_is_lost(const struct rule_context *ctx, const struct pcmk_resource *r);

/* The container of the lost guest that a resource is listed on: its history stays for a while. CLUSTER_NONE: it is on none. */
size_t resource_facts_lost_container(const struct rule_context *ctx, const struct pcmk_resource *r);

/* The next command for a resource: a cleanup, once the reason of its failure is gone; without a failure the scheduler's
 * scores, which show why it does not run. */
const struct remedy_step *resource_facts_next_step(struct rule_context *ctx, const char *resource,
						   bool failed);

/* Whether somebody has put a resource into maintenance; an older crm_mon only reports that it is not managed. */
bool resource_facts_is_in_maintenance(const struct rule_context *ctx, size_t i);

/* Whether Pacemaker lets a resource run more than once, as configured (multiple-active): no cleanup ends that. */
bool resource_facts_is_left_multiple(const struct rule_context *ctx, size_t i);

/* The resource to name in a command about resource `i`: the machine of a guest for its connection, which Pacemaker makes from that and no
 * person can configure. */
size_t resource_facts_configured(const struct rule_context *ctx, size_t i);

/* The command that makes Pacemaker manage a resource, by a change where this is configured. */
const struct remedy_step *resource_facts_manage_step(struct rule_context *ctx, size_t i);

/* The reason that the agent gave for a failure; NULL if it is missing or empty. */
const char *resource_facts_exit_reason(const struct pcmk_failure *failure);

/* "monitor: not running, REASON" with the agent's own words; NULL if there is no failure. */
const char *resource_facts_failure_reason(struct rule_context *ctx,
					  const struct pcmk_failure *failure);

/* Whether the last check reported this resource as down or not promoted. A problem lasts until it is seen to be over. */
bool resource_facts_was_down(const struct rule_context *ctx, const char *subject);

/* Whether this may be a moment of a move that is under way. If the next check comes soon, the rule waits for its end; a
 * single check reports what it sees. A failure (NULL: none) is reported at once. */
bool resource_facts_may_be_moving(struct rule_context *ctx, const char *subject,
				  const struct pcmk_failure *failure);

/* Whether leaf `i` is down, and nobody wants it so. */
bool resource_facts_is_wanted(const struct rule_context *ctx, size_t i);

/* The time at which Pacemaker forgets a failure by itself, in words; NULL: never, or that is not known. It does so at its
 * first check after the failure-timeout. `failure`: the failed action, or NULL. */
const char *resource_facts_expiry_text(struct rule_context *ctx, const struct cib_resource *r,
				       const struct pcmk_failure *failure, int64_t failed_ms);

/* The command that begins the guided recovery of a resource on a node (NULL: on any), or NULL: none is needed. */
const struct remedy_step *resource_facts_recovery_step(struct rule_context *ctx,
						       const char *resource, const char *node);

/* Prepare the data that the rules share, in this order: the leaves that are not simply
 * running; the containers and connections of guest and remote nodes; failed actions by resource, and which are old. */
void resource_facts_prepare_leaves(struct rule_context *ctx);
void resource_facts_prepare_remotes(struct rule_context *ctx);
void resource_facts_prepare_failures(struct rule_context *ctx);

/* rules_add() about a leaf, with the subject of resource_facts_instance(). */
struct problem *resource_facts_add_leaf(struct rule_context *ctx, size_t i);

/* Whether a leaf that is down is in a bundle that still serves. */
bool resource_facts_other_replica_serves(const struct rule_context *ctx, size_t leaf);

/* Whether a leaf (or CLUSTER_NONE) is in a replica on a host that this partition, which has no
 * quorum, cannot see. Pacemaker lists it as failed, but it may be healthy. */
bool resource_facts_is_unseen_replica(const struct rule_context *ctx, size_t leaf);
