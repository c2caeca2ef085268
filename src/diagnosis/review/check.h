/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The interface of a check, the data that it reads, and helpers for all checks. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/attr.h"
#include "base/map.h"
#include "base/slices.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/finding.h"
#include "model/cluster.h"
#include "model/placement/constraint_pair.h"
#include "model/problem.h"
#include "model/profile_agents.h"
#include "parsers/corosync_conf.h"
#include "parsers/machine.h"
#include "parsers/sanitize/conf_messages.h"

struct review;

/* A row of list.h. */
struct review_check {
	const char *code;
	enum severity severity; /* a finding may have another one */
	void (*find)(struct review *review);
	const char *effect; /* the future effect: a sentence without its full stop */
	const char *source;
	enum problem_code problem; /* of the rule that also reports it, or PROBLEM_NONE */
	const char *refuser; /* a critical finding means that this daemon refuses its file */
	bool needs_conf; /* skipped without a corosync.conf */
	bool is_of_conf; /* needs a corosync.conf, and no CIB */
	bool is_upgrade; /* only for the review of an upgrade */
	bool is_balancing; /* needs no CIB: it checks HAProxy or the machines */
	bool suits_excerpt; /* its findings hold whatever other resources and constraints exist */
};

struct review_conf_message {
	struct conf_message conf_message;
	const char *source;
};

struct review {
	const struct cluster *cluster;
	const struct cib *cib; /* NULL: only checks with is_balancing or is_of_conf run */
	const struct corosync_conf *conf; /* the first one, or NULL */
	struct vec confs; /* struct corosync_conf *, of all nodes */
	struct vec machines; /* struct machine: each node's data about itself */
	int64_t now_ms; /* time of the reviewed state, or CLOCK_UNKNOWN */
	struct vec simulations; /* struct review_simulation */
	struct vec conf_messages; /* struct review_conf_message */
	struct map complained; /* their indexes, by what they say */
	struct vec keepalived_files; /* of keepalived_files.c, as the next */
	struct vec offered_files;
	struct vec saved_instances; /* struct network_member, of saved keepalived.conf files */
	struct vec experiments; /* of experiments.c */
	const char **settled; /* by resource: its node before them, or NULL */
	struct vec accepted; /* struct finding: code, subject and the person who accepted it */
	struct vec slow; /* struct slow_run: actions near their time limit */
	struct map runs; /* runs that are noted, and actions to their index in `slow` */
	struct map uneven; /* backends whose servers differ between the balancers */
	struct map judged_pools; /* "BACKEND SERVERS": haproxy.cfg shows how they are checked */
	struct slices slices; /* of review_step() */
	bool upgrade; /* only checks for an upgrade run */
	const struct review_check *check; /* the running one */
	struct arena *arena; /* of the findings */
	struct vec findings; /* struct finding */
	struct vec untried; /* const char *: see review_note() */
	size_t limit_count; /* those of review_note_limit() among them */
	const char *refuser; /* a daemon that refuses its file, or NULL */
	bool has_balancer_file; /* of HAProxy or keepalived */

	const struct cib_node **members; /* cluster nodes, without remote ones */
	size_t member_count; /* 0: the configuration lists none, as many files for crmsh */
	bool is_single_node; /* the cluster is known to have only one member */
	bool is_corosync_2; /* a corosync.conf has a setting that corosync 3 refuses */
	bool fencing; /* whether it is on */
	bool lacks_level_ids; /* those in `cib` are made up */
	bool is_excerpt; /* `cib` has only some resources or constraints */

	/* By resource, indices into cib.resources: */
	uint32_t *tops; /* the outermost resource that contains it */
	uint32_t *ends; /* index after the last resource inside it */
	const char **nodes; /* of review_nodes(); NULL: not listed yet */
	struct map node_names; /* the same in lower case */

	/* Set by constraint_paths_find(): */
	struct constraint_pairs colocations;
	struct constraint_pairs orders;
	uint32_t *edges; /* by resource: the last order that begins there, index into `orders` */
	uint32_t *next_edge; /* by order: the previous one that begins at the same resource */
	uint32_t *together; /* by resource: another one that is kept on the same node */
	uint32_t *seen; /* by resource: number of the last search that reached it */
	uint32_t search;
	size_t steps; /* of all searches */
};

/* Adds a finding of the running check for each refusal of a file. `quoted`: also for those in the
 * daemon's own words. */
void verdicts_report_refusals(struct review *review, enum conf_daemon daemon, bool quoted);

/* Says what a check could not decide. The review is then partial. */
void check_add_note(struct review *review, const char *text);

/* Sets `saved_instances`, and notes what the files leave open. */
void keepalived_files_read(struct review *review);

/* Adds the findings about servers without checks in haproxy.cfg, and sets `judged_pools`. */
void haproxy_pools_find_unchecked(struct review *review);

/* Adds a finding of the running check, with the values of its row and this text; the caller sets the rest. Valid until the next call. */
struct finding *review_add(struct review *review, const char *subject, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

bool review_is_reported(const struct review *review, const char *code, const char *subject);

/* The id of an element for a sentence. A CIB that no schema has checked may lack it. */
static inline const char *review_id(const char *id)
{
	return text_or(id, "without id");
}

/* A fencing level's ID, or else "1 of node1". NULL if the CIB lacks the ID. */
const char *fencing_level_name(struct review *review, const struct cib_level *level);

/* A text that lives as long as the findings. */
const char *review_text(struct review *review, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Names for a sentence: "a, b and c", "a, b, c and 12 more". */
const char *review_names(struct review *review, const char *const *names, size_t count);

/* A duration for a sentence: "18.5 s", "10 min". */
const char *review_time(struct review *review, int64_t ms);

/* The `*count` machines that reported this kind of text. */
const struct machine **review_machines(struct review *review, enum machine_text what,
				       size_t *count);

/* The name of a machine for a sentence. */
static inline const char *review_machine_name(const struct machine *machine)
{
	return text_or(machine->name, "a node");
}

/* Whether only one instance of a promotable clone or bundle is promoted at a time. */
bool review_is_promoted_once(const struct review *review, const struct cib_resource *resource);

/* The value of a cluster option by its current name; `other` if it is not set. */
const char *review_option(const struct review *review, const char *name, const char *other);

/* The known name that `name` probably misspells, or NULL. Digits are never misspelt: node3 is not node2. `known` ends with NULL. */
const char *review_nearest_name(const char *name, const char *const *known);

/* Whether the agent of a resource is one of "a|b": each "PROVIDER:TYPE" of OCF, or with another
 * class ("stonith:fence_sbd"). */
bool review_is_agent(const struct cib_resource *resource, const char *agents);

/* Whether a resource has a stock agent with one of these flags (enum agent_flag). */
bool review_has_flag(const struct cib_resource *resource, unsigned flags);

/* The first such one within a resource, or NULL. */
const struct cib_resource *review_find_inside(const struct review *review, uint32_t resource,
					      unsigned flags);

/* The clone or bundle around a resource, or NULL. */
const struct cib_resource *review_find_clone(const struct review *review,
					     const struct cib_resource *resource);

static inline const struct cib_resource *review_resource(const struct review *review, uint32_t i)
{
	return &review->cib->resources[i];
}

#define REVIEW_FOREACH_RESOURCE(r, review) \
	for (const struct cib_resource *r = (review)->cib->resources; \
	     r != NULL && r < (review)->cib->resources + (review)->cib->resource_count; r++)

/* The names of all nodes, with remote and guest nodes. Ends with NULL. */
const char *const *review_nodes(struct review *review);

/* Whether a node has this name, in any case. Includes the nodes of bundles. */
bool review_is_node(struct review *review, const char *name);

bool review_is_promotable(const struct review *review, const struct cib_resource *resource);

/* Whether Pacemaker manages a resource. It does not manage templates. */
bool review_is_managed(const struct cib_resource *resource);

/* Whether the target-role of a resource is Stopped. */
bool review_is_disabled(const struct cib_resource *resource);

/* The names of the nodes where a resource is active, according to Pacemaker's status. */
const char *const *review_active_nodes(const struct review *review,
				       const struct cib_resource *resource, size_t *count);

/* The database in a resource that accepts writes only on its promoted instance, or NULL. */
const struct cib_resource *clones_find_primary(const struct review *review, uint32_t resource);

/* Notes the actions in a current or earlier status that came near their present time limit. */
void operations_note_slow(struct review *review, const struct pacemaker *pacemaker);

/* The commands that fix a finding. They are those of `holter do`, which previews, verifies and can undo them, and Pacemaker's own tools
 * where it has none. NULL where a name must not reach a terminal. */

/* In place of a resource: the defaults of all resources. */
#define FIX_COMMAND_DEFAULTS "rsc_defaults"

/* Sets a cluster option, by the name that this Pacemaker reads; value NULL deletes it. */
const char *fix_command_option(struct review *review, const char *name, const char *value);

/* Set or delete a meta attribute, or a parameter of the agent. `resource` may be a template; for a meta attribute also FIX_COMMAND_DEFAULTS. */
const char *fix_command_meta(struct review *review, const char *resource, const char *name,
			     const char *value);
const char *fix_command_parameter(struct review *review, const char *resource, const char *name,
				  const char *value);

/* Sets a default of all resources or operations: `section` is "rsc_defaults" or "op_defaults". */
const char *fix_command_default(struct review *review, const char *section, const char *name,
				const char *value);

/* Sets a meta attribute where its present value is set: in the resource, or where it inherits from. */
const char *fix_command_inherited(struct review *review, const struct cib_resource *resource,
				  const char *name, const char *value);

/* Sets a remedy that ends in a command for an operator to run: "WORDS: COMMAND". Only the words if `command` is NULL. */
void fix_command_manually(struct review *review, struct finding *finding, const char *words,
			  const char *command);

/* The second command runs if the first one succeeds. NULL if either is NULL. */
const char *fix_command_both(struct review *review, const char *first, const char *then);

/* Sets an attribute of any element that has an id: an operation, a constraint. */
const char *fix_command_attribute(struct review *review, const char *element, const char *id,
				  const char *name, const char *value);

const char *fix_command_operation_attribute(struct review *review,
					    const struct cib_resource *resource,
					    const struct cib_operation *op, const char *name,
					    const char *value);

const char *fix_command_delete(struct review *review, const char *element, const char *id);

/* Sets the finding's fix: it changes an attribute of a fencing level, or deletes the level if
 * `value` is NULL. */
void fix_command_level(struct review *review, struct finding *finding,
		       const struct cib_level *level, const char *name, const char *value);

/* Sets the finding's command. An excerpt can lack the IDs of constraints, so it gets the words. */
void fix_command_constraint(const struct review *review, struct finding *finding, const char *words,
			    const char *command);

/* Creates a constraint from its XML. */
const char *fix_command_add_constraint(struct review *review, const char *xml);

/* Adds an operation to a resource; if it has one of this name and interval, changes the timeout of that. `role` may be NULL. */
const char *fix_command_operation(struct review *review, const struct cib_resource *resource,
				  const char *name, int64_t interval_ms, int64_t timeout_ms,
				  const char *role);

/* "Promoted", or "Master" where the schema of the CIB is older. */
const char *fix_command_promoted(const struct review *review);

/* Escapes a text for an XML attribute. */
const char *fix_command_escape(struct review *review, const char *text);

/* The constraints between resources as pairs: sets, tags and templates are expanded. */

/* Expands all constraints of the CIB into the fields of struct review. */
void constraint_paths_find(struct review *review);

/* Sets `tops`, by resource, to 1 for the outermost resources around those that an id in a
 * constraint names. */
void constraint_paths_mark_named(const struct review *review, const char *id, uint8_t *tops);

/* Whether orders lead from one resource to the other, directly or through others; members of one group count as ordered. True if the search
 * is given up after very many steps, so that no missing order is reported by mistake. */
bool constraint_paths_exist(struct review *review, uint32_t from, uint32_t to);

/* Marks two resources as kept on one node. */
void constraint_paths_join(struct review *review, uint32_t a, uint32_t b);

/* Whether colocations keep two resources on one node, directly or through others. */
bool constraint_paths_keep_together(const struct review *review, uint32_t a, uint32_t b);
