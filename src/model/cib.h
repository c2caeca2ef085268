/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a person configured: a CIB of Pacemaker, and of its status part only what crm_mon does not tell. Plain data in a section's
 * arena, in one vocabulary for all versions. Strings are as they were written (decoded, not cleaned for a terminal) and
 * NULL where nothing was; numbers are -1 where nothing was.
 *
 * No secret is here: the value of a pair whose name or value looks like one was replaced when it was read,
 * before any copy of it was made, and what only the resource's agent calls private at the end of the reading.
 * Source: the schemas in xml/ of Pacemaker, "Pacemaker Explained". */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/secret.h"
#include "model/pacemaker.h"
#include "model/stamp.h"
#include "model/tri.h"

/* Stands for a value that must not be shown. */
struct arena;
struct bytes;
struct cib_rule;

#define CIB_MASK SECRET_MASK

/* How the list of private parameters begins that a recording gives each operation, so that the scheduler compares none of them. No
 * agent has a parameter of this name. */
#define CIB_ALL_PRIVATE " CRM_meta_timeout "

/* The id of the property set in which a job of holter's is noted (actions/jobs/state.h): no option of Pacemaker's. */
#define CIB_JOB_SET "holter-job"

/* The attribute of <status> that holds the action lock's lease (actions/lease.h). */
#define CIB_LOCK_ATTRIBUTE "holter-lock"

/* A name with its value. */
struct cib_pair {
	const char *name;
	const char *value; /* CIB_MASK where masked */
	const char *
		from; /* inherited: the id of the resource that it is of, "rsc_defaults"; NULL: own */
	const struct cib_rule *rule; /* of its set, where `conditional` */
	bool masked;
	bool conditional; /* a rule decides whether it holds, which is not known here */
	bool repeated; /* its owner sets the name again with a lower priority, which is in no list */
	bool shared; /* it or its set is a reference to one that is defined elsewhere */
};

/* Pairs in the order in which Pacemaker looks: of two with one name the first holds. */
struct cib_pairs {
	const struct cib_pair *items;
	size_t count;
};

struct cib_operation {
	const char *id;
	const char *name; /* "monitor", "start" … */
	const char *role; /* verbatim, or NULL */
	const char *interval; /* verbatim */
	const char *timeout;
	const char *on_fail;
	const char *check_level; /* OCF_CHECK_LEVEL: how thoroughly a monitor looks; NULL: "0" */
	int64_t interval_ms; /* -1: not said, or not understood */
	int64_t timeout_ms;
	int8_t enabled; /* TRI_UNKNOWN: not said, which is enabled */
	const char *from; /* the id of the template or shared <operations> that has it; NULL: own */
	struct cib_pairs attributes; /* all of its <op> but the id, in document order */
	struct cib_pairs nested; /* of the sets in it, which the attributes override */
	const char *inner_xml; /* those sets; NULL: it has none */
};

enum cib_kind {
	CIB_PRIMITIVE = 0,
	CIB_GROUP,
	CIB_CLONE, /* also <master> of Pacemaker 1.1 */
	CIB_BUNDLE,
	CIB_TEMPLATE,
	CIB_KIND_COUNT
};

/* A <storage-mapping> with the same source on every host. */
struct cib_volume {
	const char *source; /* on the host */
	const char *target; /* in the container */
};

/* What a bundle's containers keep on their host. */
struct cib_storage {
	const struct cib_volume *volumes;
	size_t volume_count;
	const char *log; /* the file with their output, which outlives them; or NULL */
};

/* A resource as it is configured: a clone's primitive is there once. In document order; what is inside
 * another follows it. What a template gives is in its primitives. */
struct cib_resource {
	const char *id;
	const char *agent; /* "ocf:heartbeat:IPaddr2", "systemd:haproxy"; NULL where it has none */
	const char *class_name; /* "ocf", "systemd", "stonith" … */
	const char *provider;
	const char *type;
	const char *template_id;
	const char *description;
	const char *image; /* BUNDLE */
	const struct cib_storage *storage; /* BUNDLE; else NULL */
	const char *promoted_max; /* BUNDLE: how many of its copies are to lead; NULL: not said */
	/* By which it leads people to its node: "192.0.2.10", "shop.example"; NULL: it does not, or that is not known */
	const char *address;
	int32_t parent; /* index, or -1 */
	enum cib_kind kind;
	bool is_master; /* CLONE: <master> of Pacemaker 1.1, which is promotable */
	bool is_rkt; /* BUNDLE: its containers are those of rkt */
	struct cib_pairs parameters;
	struct cib_pairs meta; /* own, its template's, what is around it, rsc_defaults */
	struct cib_pairs utilization;
	struct cib_pairs
		container; /* BUNDLE: a pair for each element, "network" and "control-port=3123" */
	const struct cib_operation *operations;
	size_t operation_count;
};

struct cib_node {
	const char *id;
	const char *name;
	const char *type; /* "member", "remote", or NULL */
	bool is_condemned; /* somebody has asked for its fencing, by the attribute "terminate" that it has until it leaves */
	bool is_maintained; /* it has an attribute "maintenance" until it leaves; the configuration may have another one */
	int8_t without_pacemaker; /* TRI_*: corosync runs there, and Pacemaker does not */
	int64_t came_ms; /* since when its Pacemaker, or corosync alone, is there; -1: Pacemaker before 2.1.7 does not tell */
	int64_t left_after_ms; /* if it is expected to be down: its newest operation; else -1 */
	struct cib_pairs attributes;
	struct cib_pairs utilization;
};

enum cib_expression_kind {
	CIB_EXPRESSION_ATTRIBUTE =
		0, /* of a node: attribute, operation, value, value_source, type */
	CIB_EXPRESSION_DATE, /* operation, start, end, has_duration */
	CIB_EXPRESSION_RESOURCE, /* agent */
	CIB_EXPRESSION_OPERATION, /* name, interval */
	CIB_EXPRESSION_RULE, /* rule */
	CIB_EXPRESSION_UNKNOWN, /* of a later Pacemaker, or a reference that leads nowhere */
};

/* A condition of a rule, in document order. */
struct cib_expression {
	enum cib_expression_kind kind;
	bool has_duration;
	const struct cib_rule *rule; /* that must hold; NULL: of other kinds */
	const char *attribute; /* "#uname" … */
	const char *operation; /* "eq", "lt", "in_range", "defined" … */
	const char *value; /* masked where the attribute's name says so */
	const char *
		value_source; /* "param", "meta": the value is the name of one; NULL: the value itself */
	const char *type; /* by which values are compared: "number", "version" …; NULL: not said */
	const char *start;
	const char *end;
	const char *agent[3]; /* class, provider and type; NULL: any */
	const char *name;
	const char *interval;
	const char *
		calendar; /* the <date_spec> or <duration> of a date: "hours=9-16 weekdays=1-5"; or NULL */
};

struct cib_rule {
	const char *id;
	const char *role;
	const char *score; /* verbatim */
	const char *score_attribute;
	bool any; /* one condition is enough */
	const struct cib_expression *expressions;
	size_t expression_count;
	size_t size; /* the number of expressions, with those of the rules inside */
};

/* Resources that a constraint holds together. */
struct cib_set {
	const char *id;
	const char *role;
	const char *action;
	const char *score;
	int8_t sequential; /* TRI_UNKNOWN: not said */
	int8_t require_all;
	const char *const *resources;
	size_t resource_count;
};

enum cib_constraint_kind {
	CIB_LOCATION = 0,
	CIB_COLOCATION,
	CIB_ORDER,
	CIB_TICKET,
	CIB_CONSTRAINT_KIND_COUNT
};

struct cib_constraint {
	const char *id;
	enum cib_constraint_kind kind;
	const char *resource; /* LOCATION, COLOCATION, TICKET: rsc. ORDER: first. NULL with sets */
	const char *pattern; /* LOCATION: rsc-pattern */
	const char *with; /* COLOCATION: with-rsc. ORDER: then */
	const char *role; /* of the resource; ORDER: first-action */
	const char *with_role; /* ORDER: then-action */
	const char *node; /* LOCATION; also where its only rule is for one "#uname" */
	const char *score; /* verbatim, also of its only rule: "-INFINITY"; ORDER: kind too */
	const char *ticket;
	const char *loss_policy;
	const char *discovery; /* resource-discovery */
	int8_t symmetrical; /* ORDER; TRI_UNKNOWN: not said */
	bool needs_one; /* ORDER: require-all=false, so one instance of the first clone is enough */
	const struct cib_set *sets;
	size_t set_count;
	const struct cib_rule *rules;
	size_t rule_count;
	/* When its only rule ends by itself, as `crm_resource --lifetime` has it. text NULL: never. */
	struct stamp expires;
	struct cib_pairs others; /* attributes without a member here: node-attribute, influence … */
	const char *xml; /* all of it on one line; has CIB_MASK in place of a secret */
};

struct cib_level {
	const char *id;
	const char *target; /* a node, or NULL */
	const char *target_pattern;
	const char *target_attribute;
	const char *target_value;
	int32_t index;
	const char *devices; /* verbatim: ids with "," between */
};

/* An id that stands for other resources in a constraint: of a tag, or of the template that they are made from. */
struct cib_tag {
	const char *id;
	const char **members; /* ids */
	size_t member_count;
	size_t cap;
};

struct cib_tags {
	struct cib_tag *items;
	size_t count;
	size_t cap;
	struct map ids; /* to their index; the arena's */
};

/* What an agent gave as the reason when Pacemaker first looked for a resource, and it could not work there. Pacemaker counts that as no
 * failure. */
struct cib_refusal {
	const char *node;
	const char *reason;
	uint32_t next; /* of the same resource, plus 1; 0: none */
};

struct cib {
	const char *feature_set; /* crm_feature_set */
	const char *schema; /* validate-with */
	int64_t admin_epoch;
	int64_t epoch;
	int64_t num_updates;
	struct stamp last_written; /* cib-last-written; most often without a zone */
	uint64_t digest; /* of the configuration, without what agents write into it */
	const char *update_user;
	const char *update_client;
	const char *update_origin;
	struct cib_pairs properties;
	struct cib_pairs job; /* what the set CIB_JOB_SET has, which is in no other list */
	struct cib_pairs resource_defaults;
	struct cib_pairs operation_defaults;
	const struct cib_node *nodes;
	size_t node_count;
	const struct cib_resource *resources;
	size_t resource_count;
	struct map resource_ids; /* to their index; the arena's */
	const uint32_t *addresses; /* resources that have an address */
	size_t address_count;
	const uint32_t *connections; /* resources that connect a remote or guest node */
	size_t connection_count;
	const struct cib_constraint *constraints;
	size_t constraint_count;
	const struct cib_level *levels;
	size_t level_count;
	struct cib_tags tags;
	const struct cib_refusal *refusals;
	struct map
		refused; /* resources, without the number of an instance, to the last of their refusals; the arena's */
	size_t masked; /* pairs and conditions whose value was hidden */
	size_t nameless; /* resources without id, which Pacemaker ignores: they are in no list here */
};

const char *cib_kind_name(enum cib_kind kind); /* "primitive" … */
const char *cib_constraint_kind_name(enum cib_constraint_kind kind); /* "location" … */

/* The pair of a name that holds, or NULL. */
const struct cib_pair *cib_pair_find(const struct cib_pairs *pairs, const char *name);

/* The value that a name has, or NULL: it has none, a rule decides, or it was masked. */
const char *cib_value(const struct cib_pairs *pairs, const char *name);

/* The same for a resource's parameter or meta attribute, and for a cluster property. `r` and `cib`
 * may be NULL. */
const char *cib_parameter(const struct cib_resource *r, const char *name);
const char *cib_meta(const struct cib_resource *r, const char *name);
const char *cib_property(const struct cib *cib, const char *name);

/* The value that is written where the pairs are, and is neither inherited nor under a rule; CIB_MASK where masked. Or NULL. */
const char *cib_own_value(const struct cib_pairs *pairs, const char *name);

/* The resource's operation with this id, or NULL. Both may be NULL. */
const struct cib_operation *cib_operation_find(const struct cib_resource *r, const char *id);

/* Appends ` NAME="VALUE"` to the XML of an element; nothing if `value` is NULL. */
void cib_xml_attribute(struct bytes *out, const char *name, const char *value);

/* Whether its schema has the roles Promoted and Unpromoted, and not only Master and Slave. */
bool cib_has_new_roles(const struct cib *cib);

/* Whether DRBD's fence-peer handler has created the constraint of this id, which may be NULL. */
bool cib_is_drbd_fence(const char *id);

/* What `holter do set-parameter` sets: the parameters of an agent, or the options of a clone. */
static inline const struct cib_pairs *cib_settings(const struct cib_resource *r)
{
	return r->kind == CIB_CLONE ? &r->meta : &r->parameters;
}

/* Whether one of these can have this name. */
bool cib_is_setting(const struct cib_resource *r, const char *name);

/* After what time a resource's failures are forgotten, or -1: never, or that is not known. NULL is fine. */
int64_t cib_failure_timeout_ms(const struct cib_resource *r);

/* How many instances of a promotable clone or bundle should be promoted. NULL is fine. */
size_t cib_promoted_max(const struct cib_resource *r);

/* Whether an order must be kept, by its kind or by the score that it has in old CIBs. NULL is fine. */
bool cib_is_mandatory(const char *kind);

/* The resource of an id, or NULL. `cib` and `id` may be NULL. */
const struct cib_resource *cib_resource_find(const struct cib *cib, const char *id);

/* The resource that directly contains `r`, or NULL. */
const struct cib_resource *cib_parent(const struct cib *cib, const struct cib_resource *r);

/* The outermost resource around `r`, or `r` itself. */
const struct cib_resource *cib_top(const struct cib *cib, const struct cib_resource *r);

/* Whether `r` is `whole`, or within it. Both may be NULL. */
bool cib_is_within(const struct cib *cib, const struct cib_resource *r,
		   const struct cib_resource *whole);

/* Whether `r` is the resource with this id, contains it, or is within it. Both may be NULL. */
bool cib_is_kin(const struct cib *cib, const struct cib_resource *r, const char *id);

/* The ids that the id in a constraint stands for: itself, or the members of a tag or template. */
const char *const *cib_expand(const struct cib_tags *tags, const char *const *id, size_t *count);

/* A node by its name, or NULL. `cib` may be NULL. */
const struct cib_node *cib_node_find(const struct cib *cib, const char *name);

/* A rule of a constraint by its id, and the constraint; or NULL. `cib` and `id` may be NULL. */
const struct cib_rule *cib_rule_find(const struct cib *cib, const char *id,
				     const struct cib_constraint **constraint);

/* Whether a rule looks at an attribute of the nodes; the second: any rule of a constraint. `cib` may be NULL. */
bool cib_rule_asks_for(const struct cib_rule *rule, const char *attribute);
bool cib_asks_for_attribute(const struct cib *cib, const char *name);

/* The reason of the refusal of a resource on a node, or NULL. `cib` may be NULL. */
const char *cib_refusal_reason(const struct cib *cib, const char *resource, const char *node);

/* Whether a value of the attribute "terminate" asks for a node's fencing: a truth, or the time of the asking. NULL is fine. */
bool cib_condemns(const char *value);

/* Whether an agent leads people to the node that it runs on: it puts an address there, or has a cloud or a name server do
 * that. `agent` may be NULL. */
bool cib_is_address_agent(const char *agent);

/* Whether it leads them to the address that another member of its group has: it answers a load balancer, or turns a route. */
bool cib_shares_address(const struct cib_resource *resource);

/* The address that the parameters of a resource say, as it was written; NULL: none. */
const char *cib_address_parameter(const struct cib_resource *resource);

/* The remote or guest node that a resource connects, or NULL. */
const char *cib_connected_node(const struct cib_resource *resource);

/* Where the meta attribute of a resource is set: on itself, its template or what is around it. NULL where it is in
 * rsc_defaults, or nowhere. */
const struct cib_resource *cib_meta_set_on(const struct cib *cib, const struct cib_resource *r,
					   const char *name);

/* The value that a resource has of a meta attribute for as long as it has none of its own: its template's, that of what is
 * around it, or the default; or NULL. */
const char *cib_meta_around(const struct cib *cib, const struct cib_resource *r, const char *name);

/* Whether a resource, which may be NULL, is a fencing device. */
bool cib_is_fencing(const struct cib_resource *resource);

/* Whether a device says that it can fence a node, as "Pacemaker Explained" has it of pcmk_host_check.
 * TRI_UNKNOWN where only the device itself could tell, and of a node without a name (NULL). */
int8_t cib_can_fence(const struct cib_resource *device, const char *node);

/* Whether only HANA's agents write an attribute: the last time as primary, the state of each site. */
bool cib_is_agents(const char *name);

/* Whether it only tells that its writer was alive, as the time of each monitor does ("lpa_prd_lpt", "hana_prd_site_lpt_EAST"). */
bool cib_is_heartbeat(const char *name);

/* The parameters whose values are masked, as "NAME NAME": among them those that only their agents declare private. */
const char *cib_masked_names(const struct cib *cib, struct arena *arena);
