/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out why a resource that should run, or be promoted, has no node: constraints forbid some, and the others take
 * nothing now. */

#pragma once

#include "diagnosis/rules/context.h"
#include "model/placement/placement.h"

struct no_node_reasons {
	size_t cause; /* the gravest problem of a node that could take it, but takes nothing now; or PROBLEM_NO_CAUSE */
	size_t easiest; /* that of a node which takes it as soon as this problem has ended, or PROBLEM_NO_CAUSE */
	bool by_person; /* the command of `easiest` ends it, as for a standby; for a sick or lost node it only looks */
	size_t both[2]; /* those of two nodes that must both be opened: a rival takes one */
	const struct pcmk_ban *ban; /* the first constraint that forbids a node, or NULL */
	enum placement_reason held; /* why a node that could take it does not, or PLACEMENT_OPEN */
	size_t held_on; /* the node of `held` */
	bool kept_apart; /* a node runs a resource that must not be with it */
};

/* Whether no node can run leaf `i`, or promote it. */
bool no_node_can_take(const struct rule_context *ctx, size_t i, enum placement_kind kind,
		      struct no_node_reasons *why);

/* Relates a problem to the closed node that would take its resource. */
void no_node_relate(struct rule_context *ctx, const struct problem *p,
		    const struct no_node_reasons *why);

/* The reasons: "kim is in standby, and lea is offline". `it` stands for the resource, "each" if one sentence is about
 * several. The nodes and resources in them are added to those that `p` concerns, unless that is NULL. */
const char *no_node_text(struct rule_context *ctx, struct problem *p, size_t i,
			 const struct no_node_reasons *why, const char *it);

/* The command that shows them, if they are in the configuration or on a node that takes others; else NULL. */
const struct remedy_step *no_node_step(struct rule_context *ctx, const struct no_node_reasons *why,
				       const char *id);

/* Explains that no node can run leaf `i`, and sets the next step, unless it has failed: another node would not fix that. */
void no_node_explain(struct rule_context *ctx, struct problem *p, size_t i,
		     const struct no_node_reasons *why, bool failed);

/* If a problem has no reason yet, finds one for leaf `i` in the constraints: a circle, or one that applies only at certain times. */
void no_node_explain_circle(struct rule_context *ctx, struct problem *p, size_t i);

/* Returns why node `n` takes others, but not leaf `i`, until the configuration or the node changes: "lea has no room for
 * it (…)", and sets the command that shows more. NULL: no reason is known. */
const char *no_node_explain_held(struct rule_context *ctx, struct problem *p, size_t i, size_t n);

/* The resource that stopped leaf `i` needs, and that Pacemaker starts, stops or moves now: leaf `i` follows by itself.
 * CLUSTER_NONE: none. */
size_t no_node_follows(const struct rule_context *ctx, size_t i);

/* The reason why that leaf does not run yet: "db is still starting". */
const char *no_node_follows_text(struct rule_context *ctx, size_t needed);

/* The id of a ban's constraint: crm_mon reports that of its rule. */
const char *no_node_ban_name(const struct rule_context *ctx, const struct pcmk_ban *ban);

/* Whether a ban comes from a rule on this attribute of the node. */
bool no_node_is_ban_by(const struct rule_context *ctx, const struct pcmk_ban *ban,
		       const char *attribute);
