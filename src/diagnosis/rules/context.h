/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of a run through all rules, and the functions that they share. Those named rules_*() are in add.c and context.c. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/attr.h"
#include "base/map.h"
#include "base/slices.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/requests/lost_requests.h"
#include "diagnosis/rules/grade.h"
#include "diagnosis/rules/rule.h"
#include "diagnosis/transition/work.h"
#include "model/advice.h"
#include "model/cluster.h"
#include "model/placement/recovery.h"
#include "model/problem.h"

struct arena;
struct fencing;
struct path_builder;

/* Servers, or backends, of one name that have the same state in several instances. */
struct row_group {
	const char *subject;
	size_t row; /* of the first: index into cluster.proxies */
	size_t count; /* instances that report it */
	const char *instances; /* their names, the first few */
	const char *reason; /* why a server is out of use, if all of them say the same; else "" */
	size_t amount; /* that proxy_views_group_most() compares */
};

struct row_groups {
	struct map subjects;
	struct row_group *items;
	size_t count;
	size_t cap;
};

/* How the rules find hops (diagnosis/rules/hops.h). */
struct rule_hops {
	struct map named[HOP_KIND_COUNT];
	uint32_t *nodes; /* per cluster.nodes: its hop, plus 1 */
	struct map breaks; /* by service: the problem at which its path breaks */
};

/* What rules have found out about the impact on users. */
struct rule_impact {
	bool may_run_unseen; /* resources of a node that this one does not see, or that nobody monitors */
	struct map named_down; /* ids of resources that a node's problem names as down */
	bool moving_named; /* a node's problem names the resources that are moving */
	struct names down_vips; /* path_impact_down_vips() */
};

/* Indexes of Pacemaker's resources, from resource_facts.c. */
struct rule_resources {
	size_t *node_container; /* per node: the resource that a guest or bundle node runs in */
	size_t *node_connection; /* per node: the resource that connects a remote node */
	uint32_t *abnormal; /* leaves that are not simply running, in order */
	size_t abnormal_count;
	size_t leaf_count;
	uint32_t *units; /* clones and bundles that are in no other resource, in order */
	size_t unit_count;
	size_t unit_cap;
	struct recoveries recoveries; /* that the state calls for, found on demand */
	bool recoveries_known;
	struct map failures; /* by resource: its first failed action */
	size_t *failure_next; /* the next of the same resource, or MAP_NONE */
	uint8_t *failure_old; /* per failed action: the resource has succeeded since */
};

/* What the HAProxy instances report, and the problems about it. */
struct rule_haproxy {
	struct row_groups down; /* servers */
	struct row_groups maint;
	struct row_groups drain;
	struct row_groups backends_down;
	struct row_groups near; /* their limit of sessions */
	struct row_groups full;
	struct row_groups closed; /* frontends */
	struct row_groups
		free_slots; /* by backend; `count` is that of its servers without an address */
	struct map outdated; /* the instances that no longer respond */
	struct map current; /* if there are any: the backends and frontends of the others */
	struct served_proxy *proxies; /* frontends and backends */
	size_t proxy_count;
	size_t proxy_cap;
};

/* What the current rule keeps between its slices. It is cleared for the next rule. */
struct rule_run {
	uint8_t family; /* of its problems */
	size_t added; /* problems */
	struct map subjects; /* of its problems */
	struct map servers; /* its problems by "backend/server", if it needs them */
	struct row_groups row_groups; /* if it merges the reports of several HAProxys itself */
	void *state; /* of a type that only the rule knows, in `scratch`; NULL at first */
};

struct rule_context {
	const struct cluster *cluster;
	const struct pacemaker *pacemaker; /* of the cluster; NULL: never read */
	const struct corosync *corosync;
	const struct history *history; /* NULL: none */
	const struct history *acks; /* acknowledgements, and old counters of HAProxy; or NULL */
	const struct problem_limits *limits;
	int64_t now_ms;
	int64_t status_ms; /* the time of Pacemaker's status, if a saved document has it; or CLOCK_UNKNOWN */
	struct arena *arena; /* of the problems */
	struct arena *scratch;
	struct remedy_finder *remedies; /* in `scratch`; NULL until all problems are found */
	struct slices slices; /* of problems_step() */
	const struct problem_rule *rule; /* the current one */
	struct rule_run run;

	struct problem *items;
	size_t count;
	size_t cap;
	struct {
		uint32_t first;
		uint32_t end; /* 0: there is none */
	} families[UINT8_MAX + 1]; /* where the items of each problem.family are */
	struct problem_held *held;
	size_t held_count;
	size_t held_cap;
	const char **skipped; /* codes of rules that had no data */
	size_t skipped_count;
	size_t uncounted; /* the last ones that need two readings of HAProxy's counters … */
	size_t uncounted_first; /* … and the index of the first */

	struct path_builder *path_builder; /* until the path is complete */
	uint8_t *resource_uses; /* see service_path.c; NULL until it is needed */
	struct path *path; /* solved before the rules run */

	bool starting;
	bool pacemaker_now; /* its source answers: the data is current */
	bool corosync_now;
	bool haproxy_now; /* each HAProxy that was read answers */

	struct pacemaker_work work;
	struct rule_hops hops;
	struct rule_impact impact;
	struct rule_resources resources;
	struct rule_haproxy haproxy;
};

/* Adds a problem of the current rule about an entity, with its severity and nothing else; NULL if
 * the rule already has one on this subject. Valid until the next call. */
struct problem *rules_add(struct rule_context *ctx, enum entity_kind kind, const char *name);

/* The same, if the subject in reports is not just the name of the entity. */
struct problem *rules_add_about(struct rule_context *ctx, const char *subject, struct entity about);

/* The same about a resource on a node, which may be unknown (NULL): "galera@node2". */
struct problem *rules_add_on_node(struct rule_context *ctx, const char *resource, const char *node);

/* The same about a source, and about a HAProxy process. */
struct problem *rules_add_source(struct rule_context *ctx, const struct snapshot_source *source);
struct problem *rules_add_haproxy(struct rule_context *ctx, const char *instance);

/* The same with the subject "haproxy:node1", which cannot be mistaken for the node. */
struct problem *rules_add_balancer(struct rule_context *ctx, const char *instance);

/* Notes another entity that a problem concerns: the entity's page lists the problem, and the web
 * page links its name. A NULL name is ignored. */
void rules_concern(struct rule_context *ctx, struct problem *p, enum entity_kind kind,
		   const char *name);

/* The same for the entity that another problem, which may be PROBLEM_NO_CAUSE, is about. */
void rules_concern_subject_of(struct rule_context *ctx, struct problem *p, size_t other);

/* The current rule's problem on this subject, or NULL. Valid until the next rules_add(). */
struct problem *rules_added(struct rule_context *ctx, const char *subject);

/* Notes that the current rule has no data to check: a source could not report it. */
void rules_skip(struct rule_context *ctx);

/* The first problem with this code, unless it has no effect; else PROBLEM_NO_CAUSE. */
size_t rules_first(const struct rule_context *ctx, enum problem_code code);

static inline bool rules_has(const struct rule_context *ctx, enum problem_code code)
{
	return rules_first(ctx, code) != PROBLEM_NO_CAUSE;
}

/* Problems of a higher rank are listed first. With the same severity, failing clients come before
 * a lost replica, another fault, a standing risk, a lack of data, and what is over. */
unsigned rules_rank(const struct problem *problem, bool fails_clients);
#define RULES_RANKS_EACH 6
#define RULES_RANK_COUNT (RULES_RANKS_EACH * SEVERITY_COUNT)

/* The problem at the end of a chain of causes; PROBLEM_NO_CAUSE has none. */
size_t rules_root(const struct rule_context *ctx, size_t problem);

/* Whether a problem, which may be PROBLEM_NO_CAUSE, comes from the rule with this code. */
bool rules_has_code(const struct rule_context *ctx, size_t problem, enum problem_code code);

/* Formats a text in the arena of the problems. */
const char *rules_text(struct rule_context *ctx, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Joins strings to such a text: with thousands of problems printf takes most of the time. */
const char *rules_join(struct rule_context *ctx, const char *const *words, size_t count);
#define rules_words(ctx, ...) \
	rules_join((ctx), (const char *const[]){ __VA_ARGS__ }, \
		   ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ })))

/* A number for rules_words(). */
const char *rules_count(struct rule_context *ctx, size_t count);

/* The steps of a problem's advice (model/advice.h). */
#define rules_look(ctx, ...)          advice_look((ctx)->arena, NULL, REMEDY_WORDS(__VA_ARGS__))
#define rules_look_on(ctx, node, ...) advice_look((ctx)->arena, (node), REMEDY_WORDS(__VA_ARGS__))
#define rules_run(ctx, risk, node, ...) \
	advice_run((ctx)->arena, (risk), (node), REMEDY_WORDS(__VA_ARGS__))
#define rules_do(ctx, action, ...) \
	advice_keep((ctx)->arena, REMEDY_DO((ctx)->arena, (action), __VA_ARGS__))
#define rules_show(ctx, action) \
	advice_keep((ctx)->arena, remedy_act((ctx)->arena, (action), NULL, 0))
#define rules_with_tool(ctx, step, ...) \
	advice_with_tool((ctx)->arena, (step), REMEDY_WORDS(__VA_ARGS__))
#define rules_cleanup(ctx, id, node)   advice_for_resource((ctx)->arena, DO_CLEANUP, (id), (node))
#define rules_refresh(ctx, id, node)   advice_for_resource((ctx)->arena, DO_REFRESH, (id), (node))
#define rules_manual_step(ctx, text)   advice_manual_step((ctx)->arena, (text))
#define rules_if(ctx, condition, step) advice_if((ctx)->arena, (condition), (step))
#define rules_after(ctx, task, step)   advice_after((ctx)->arena, (task), (step))
#define rules_note(ctx, note, step)    advice_note((ctx)->arena, (note), (step))

/* Advises two steps that are both needed; only the first if `second` is NULL. */
void rules_in_turn(struct problem *p, const struct remedy_step *first,
		   const struct remedy_step *second);

/* Puts a step, or NULL, before the problem's. That one follows under a condition. */
void rules_put_first(struct rule_context *ctx, struct problem *p, const struct remedy_step *first,
		     const char *condition);

/* Gives a problem the next steps of another one, if that has a command. */
void rules_copy_steps(struct problem *p, const struct problem *from);

/* The command that finds lines with these words in Pacemaker's log on a node, or in the journal if it has none. `resource`: the lines that
 * its agent logs, and with `words` also those that this operation prints; NULL: no resource's. */
const struct remedy_step *rules_log_step(struct rule_context *ctx, const char *node,
					 const char *resource, const char *words);

/* The CIB if it is current, else NULL. */
const struct cib *rules_cib(const struct rule_context *ctx);

/* When a problem began, according to the history; or CLOCK_UNKNOWN. */
int64_t rules_since_ms(const struct rule_context *ctx, enum problem_code code, const char *subject);

/* When the current rule first had this finding, and whether the last run reported a problem. The first needs a history. */
int64_t rules_seen_ms(const struct rule_context *ctx, const char *subject);
bool rules_was_reported(const struct rule_context *ctx, enum problem_code code,
			const char *subject);

/* Whether a finding has lasted for `limit_ms`. If not, it is held back, so that the history notes it. Without a history
 * nothing is held back. */
bool rules_lasts(struct rule_context *ctx, const char *subject, int64_t limit_ms);

/* The same for a finding of this rule that may be a moment of a change: if the next check comes soon, the rule waits for its
 * end; a single check reports what it sees. */
bool rules_settles(struct rule_context *ctx, const char *subject, int64_t limit_ms);

/* Whether the cluster will be judged again within this time, going by the last judgment. */
bool rules_looks_again(const struct rule_context *ctx, int64_t within_ms);

/* Holds a finding back whatever its age, so that the history notes it though it is not the subject of a problem. */
void rules_hold_problem(struct rule_context *ctx, const char *subject);

/* Notes what the finding held back last is about. Call it when rules_lasts() or rules_settles() returns false. */
void rules_hold_for(struct rule_context *ctx, struct entity about);

/* Whether a node is only the remnant of a removed remote node. */
bool rules_is_trace(const struct rule_context *ctx, size_t i);

/* Whether an unfinished job of holter works on a node. */
bool jobs_is_working_on(const struct rule_context *ctx, const char *node);

bool rules_is_joining(const struct rule_context *ctx, const struct cluster_node *node);

/* Whether Pacemaker neither runs nor starts on a node. */
bool rules_is_without_pacemaker(const struct rule_context *ctx, const struct cluster_node *node);

/* The name of the node that was queried, or "this side" if that is unknown. Never "this host": the
 * reader may be elsewhere. */
const char *quorum_name_here(const struct rule_context *ctx);

/* Notes that a problem concerns that node. */
void quorum_concern_here(struct rule_context *ctx, struct problem *p);

/* Adds to the problem of a lost node that nothing can fence it, so that all of its resources wait for a device or a
 * person. `cause`: the problem of the device, or PROBLEM_NO_CAUSE. */
void nodes_mark_unfenceable(struct rule_context *ctx, const char *node, const char *why,
			    size_t cause);

/* Reports an online node that SBD cannot fence, or that has lost a device. A node that is off needs nothing. */
void sbd_check_node(struct rule_context *ctx, const struct fencing *fencing, const char *node);

/* Adds a fencing message in a node's slot, and the command that clears it, to the problem that Pacemaker is not running there. Runs
 * after all rules. */
void sbd_explain_slots(struct rule_context *ctx);

/* Adds which site holds a ticket to the problem that it is not granted here. Runs after all rules. */
void booth_explain_tickets(struct rule_context *ctx);

/* Adds resources that are down, and that Pacemaker does not start because it does not manage them. */
void kept_stopped_find_left_down(struct rule_context *ctx);

/* Finds out what Pacemaker is doing; before the rules. */
void waiting_prepare(struct rule_context *ctx);

/* The unit of a problem that only waits for Pacemaker, without a fault of its own; else NULL. */
const struct unit_work *waiting_unit(const struct rule_context *ctx, const struct problem *p);

/* Relates each resource that is being moved to the node that it has left, and to a failure in its
 * group. Runs after all rules. */
void transitions_relate_moves(struct rule_context *ctx);

/* Finds frontends and backends, with their counters; before the rules. */
void lost_requests_prepare(struct rule_context *ctx);
bool lost_requests_has_unclear_denials(const struct rule_context *ctx);

/* Whether a node's last fencing belongs to an incident that is over, so that no summary may name it again. */
bool nodes_is_past_fencing(const struct rule_context *ctx, const char *node);

/* Adds the effect of a node that takes no resources: it is lost, stopped or in standby. */
void nodes_add_effect(struct rule_context *ctx, struct problem *p, const struct cluster_node *node);

/* Whether or not the stop of a node was planned, clients fail until HAProxy stops using its unchecked servers: puts that step before
 * the start of the node. It is called after all rules, since other problems copy the start. */
void nodes_protect_clients(struct rule_context *ctx);

/* The last part of rule_resource_stopped(): reports the services that are down during a move or restart, unless a problem explains them. */
void interrupted_report(struct rule_context *ctx);

/* As rules_settles(), for the short time in which clients do not notice that a service is down. */
bool interrupted_is_noticed(struct rule_context *ctx, const char *subject);

/* Whether a stopped leaf is a VIP that clients miss, so that there is no move or reprobe to wait out. */
bool interrupted_is_vip_lost(const struct rule_context *ctx, size_t leaf);
