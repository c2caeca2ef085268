/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What Pacemaker said: one crm_mon document, of any version from 1.1 to 3.0, in one vocabulary.
 * Plain data in a section's arena. Strings are as the source wrote them (decoded, not cleaned for a
 * terminal) and NULL where it said nothing; numbers are -1 where it said nothing. Nodes always have a name, and resources,
 * their histories and tickets an id: the parser refuses a document without.
 * Source: the schemas in xml/api of Pacemaker; the older documents were observed. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "model/severity.h"
#include "model/stamp.h"
#include "model/tri.h"

struct arena;

/* Where it logs unless it is told otherwise. */
#define PCMK_LOG "/var/log/pacemaker/pacemaker.log"

/* Pacemaker's INFINITY: a count or score of this size or more has no number. */
#define PCMK_INFINITY 1000000

enum pcmk_node_type {
	PCMK_NODE_UNKNOWN = 0,
	PCMK_NODE_MEMBER,
	PCMK_NODE_REMOTE, /* runs pacemaker_remoted, is no resource's container */
	PCMK_NODE_GUEST, /* remote, made by a resource (a virtual machine) */
	PCMK_NODE_BUNDLE, /* remote, made by a bundle's container */
	PCMK_NODE_PING, /* Pacemaker 1.1 */
	PCMK_NODE_TYPE_COUNT
};

/* Roles, always by their modern names. The last five are operations under way, which crm_mon
 * prints in the place of a role. */
enum pcmk_role {
	PCMK_ROLE_UNKNOWN = 0,
	PCMK_ROLE_STOPPED,
	PCMK_ROLE_STARTED,
	PCMK_ROLE_UNPROMOTED, /* "Slave" before 2.1 */
	PCMK_ROLE_PROMOTED, /* "Master" before 2.1 */
	PCMK_ROLE_STARTING,
	PCMK_ROLE_STOPPING,
	PCMK_ROLE_MIGRATING,
	PCMK_ROLE_PROMOTING,
	PCMK_ROLE_DEMOTING,
	PCMK_ROLE_COUNT
};

enum pcmk_kind {
	PCMK_PRIMITIVE = 0,
	PCMK_GROUP,
	PCMK_CLONE,
	PCMK_BUNDLE,
	PCMK_REPLICA,
	PCMK_KIND_COUNT
};

struct pcmk_attribute {
	const char *name; /* never NULL */
	const char *value; /* may be ""; CIB_MASK where it looks like a secret */
	const char *expected; /* of a ping attribute, or NULL */
};

struct pcmk_node {
	const char *name;
	const char *id; /* text: a corosync number, a UUID or the name */
	const char *container; /* GUEST, BUNDLE: the resource that it runs in */
	const char *health; /* "green", "yellow", "red" */
	const char *feature_set; /* may be "<3.15.1" */
	enum pcmk_node_type type;
	int8_t online;
	int8_t standby;
	int8_t standby_onfail;
	int8_t maintenance;
	int8_t pending;
	int8_t unclean;
	int8_t shutdown;
	int8_t expected_up;
	int8_t dc;
	bool never_unfenced; /* a CIB tells that it was not let to shared storage since it came */
	int32_t resources_running;
	const struct pcmk_attribute *attributes;
	size_t attribute_count;
};

/* One element below <resources>, in document order, so that an item's children follow it with a
 * greater depth: the tree is this list. */
struct pcmk_resource {
	const char *id;
	const char *agent; /* "ocf:heartbeat:IPaddr2": the separator is always one colon */
	const char *target_role; /* verbatim: "Started", "stopped", "Master" … */
	const char *pending; /* "Monitoring" */
	const char *locked_to;
	const char *image; /* BUNDLE */
	const char *bundle_type; /* BUNDLE: "podman", "docker" … */
	const char *description;
	const char *const *nodes; /* names of the nodes it is on */
	uint32_t node_count;
	int32_t parent; /* index, or -1 */
	uint16_t depth;
	int32_t instance; /* a member's number among its clone's children, a replica's id; -1 */
	int32_t nodes_running_on;
	int32_t declared_members; /* GROUP: number_resources; -1 */
	enum pcmk_kind kind;
	enum pcmk_role role; /* PRIMITIVE only */
	int8_t active;
	int8_t orphaned; /* "removed" since 3.0.2 */
	int8_t blocked;
	int8_t managed;
	int8_t maintenance;
	int8_t disabled; /* the attribute of group and clone; a leaf's follows from target_role */
	int8_t failed;
	int8_t failure_ignored;
	int8_t promotable; /* CLONE: multi_state */
	int8_t unique; /* CLONE, BUNDLE */
	int8_t by_node; /* printed below its node (crm_mon -n) */
};

struct pcmk_operation {
	const char *task; /* "monitor", "start", "probe" … */
	const char *rc_text;
	struct stamp last_change;
	int64_t interval_ms;
	int64_t exec_ms;
	int64_t queue_ms;
	int32_t call;
	int32_t rc;
};

/* A resource's history on one node. */
struct pcmk_history {
	const char *node;
	const char *resource;
	int32_t migration_threshold; /* PCMK_INFINITY or more: none; -1 not said */
	int32_t fail_count; /* PCMK_INFINITY or more: infinite; -1 not said, which is none */
	struct stamp last_failure;
	int8_t orphaned;
	const struct pcmk_operation *operations; /* in document order */
	size_t operation_count;
};

struct pcmk_failure {
	const char *resource; /* taken from the operation key; NULL where the key is not one */
	const char *task; /* "monitor" … from the attribute, else from the key */
	const char *key; /* as written: "vip_monitor_10000"; NULL where Pacemaker has lost it */
	const char *node;
	const char *rc_text; /* exitstatus: "not running" */
	const char *
		exit_reason; /* decoded once more, since 2.0.3 to 3.0.2 escape it twice; NULL: none */
	const char *status; /* "complete", "Timed Out" … */
	struct stamp last_change;
	int64_t interval_ms;
	int64_t exec_ms;
	int64_t queue_ms;
	int32_t rc;
	int32_t call;
};

/* What an entry of the fencing history means. Pacemaker calls the first three a success, but only the first proves that fencing works. */
enum pcmk_fencing_outcome {
	PCMK_FENCING_UNKNOWN = 0,
	PCMK_FENCING_FENCED, /* a device has fenced the node */
	PCMK_FENCING_CONFIRMED, /* an operator has confirmed that the node is off */
	PCMK_FENCING_UNFENCED,
	PCMK_FENCING_FAILED, /* also an unfencing */
	PCMK_FENCING_PENDING, /* also an unfencing */
};

struct pcmk_fencing {
	enum pcmk_fencing_outcome outcome;
	const char *target;
	const char *action; /* "reboot", "off", "on" */
	const char *status; /* "success", "failed", "pending": for output */
	const char *delegate;
	const char *client;
	const char *origin;
	const char *exit_reason;
	struct stamp completed;
};

struct pcmk_ban {
	const char *id;
	const char *resource;
	const char *node;
	int32_t score; /* negative; -PCMK_INFINITY or less is -INFINITY */
	int8_t promoted_only;
};

struct pcmk_ticket {
	const char *id;
	const char *status; /* "granted", "revoked" */
	int8_t standby;
	struct stamp last_granted;
	int64_t expires_ms; /* booth's word: it ends then unless booth renews it; 0 or less: not told */
};

struct pcmk_summary {
	const char *stack;
	const char *daemon_state; /* "running", "starting_daemons" …; 2.1.5 and later */
	const char *dc; /* name, NULL where there is none */
	const char *dc_version;
	const char *no_quorum_policy; /* as written; "fence" of 3.0 is "suicide" before */
	int8_t dc_present;
	int8_t quorate;
	int8_t mixed_version;
	int8_t stonith_enabled;
	int8_t symmetric;
	int8_t maintenance_mode;
	int8_t stop_all_resources;
	struct stamp last_update;
	struct stamp last_change; /* in the zone of the node that wrote it: no instant */
	const char *change_user;
	const char *change_client; /* NULL: not known */
	const char *change_origin;
	int32_t nodes_configured;
	int32_t resources_configured;
	int32_t resources_disabled;
	int32_t resources_blocked;
};

/* What a status that was read from text does not list, or not completely. An empty list does not mean "none" then. */
enum pcmk_omitted {
	PCMK_OMITS_QUORUM = 1 << 0, /* and the DC */
	PCMK_OMITS_NODES = 1 << 1,
	PCMK_OMITS_RESOURCES = 1 << 2,
	PCMK_OMITS_INACTIVE = 1 << 3, /* stopped resources; the others are all listed */
	PCMK_OMITS_FAILURES = 1 << 4,
	PCMK_OMITS_ATTRIBUTES = 1 << 5,
	PCMK_OMITS_TICKETS = 1 << 6,
	PCMK_OMITS_BANS = 1 << 7,
};

struct pacemaker {
	const char *version; /* crm_mon@version of the older document, or NULL */
	const char *api_version; /* pacemaker-result@api-version, or NULL */
	struct pcmk_summary summary;
	const struct pcmk_node *nodes;
	size_t node_count;
	const struct pcmk_resource *resources;
	size_t resource_count;
	const struct pcmk_history *history;
	size_t history_count;
	const struct pcmk_failure *failures;
	size_t failure_count;
	const struct pcmk_fencing *fencing;
	size_t fencing_count;
	const struct pcmk_ban *bans;
	size_t ban_count;
	const struct pcmk_ticket *tickets;
	size_t ticket_count;
	/* That the history was read with, where that was an earlier one than the rest; else NULL. */
	const struct pacemaker *history_of;
	int64_t history_lag_ms; /* by how much */
	int8_t has_history; /* the document had a <node_history> */
	int8_t fencing_unavailable; /* fence_history@status is not 0: it could not be fetched */
	int8_t grouped_by_node; /* written by crm_mon -n */
	bool is_text; /* read from text, which abridges clones and bundles (parsers/status_text/status_text.h) */
	unsigned omitted; /* enum pcmk_omitted */
};

/* A summary of which nothing is known yet. */
struct pcmk_summary pacemaker_unknown_summary(void);

/* Whether a status may lack some of these: any of `parts`, which are of enum pcmk_omitted. */
static inline bool pacemaker_omits(const struct pacemaker *pacemaker, unsigned parts)
{
	return (pacemaker->omitted & parts) != 0;
}

/* Words for the enumerations above; never NULL. */
const char *pcmk_role_name(enum pcmk_role role);
const char *pcmk_kind_name(enum pcmk_kind kind);
const char *pcmk_node_type_name(enum pcmk_node_type type);

/* These five are false for NULL: a node that is not in the status. */

/* A full cluster node, whether online or not: no remote or guest node. */
static inline bool pacemaker_node_is_member(const struct pcmk_node *node)
{
	return node != NULL && node->type == PCMK_NODE_MEMBER;
}

/* It runs inside a resource: a virtual machine, or a bundle's container. */
static inline bool pacemaker_node_is_inner(const struct pcmk_node *node)
{
	return node != NULL && (node->type == PCMK_NODE_GUEST || node->type == PCMK_NODE_BUNDLE);
}

static inline bool pacemaker_node_is_online(const struct pcmk_node *node)
{
	return node != NULL && node->online == TRI_TRUE;
}

static inline bool pacemaker_node_is_offline(const struct pcmk_node *node)
{
	return node != NULL && node->online == TRI_FALSE;
}

static inline bool pacemaker_node_is_unclean(const struct pcmk_node *node)
{
	return node != NULL && node->unclean == TRI_TRUE;
}

/* Online, and no longer pending. */
static inline bool pacemaker_node_has_joined(const struct pcmk_node *node)
{
	return pacemaker_node_is_online(node) && node->pending != TRI_TRUE;
}

/* Online, and not about to be fenced. */
static inline bool pacemaker_node_is_working(const struct pcmk_node *node)
{
	return pacemaker_node_is_online(node) && node->unclean != TRI_TRUE;
}

/* A clone or a bundle. */
static inline bool pacemaker_has_instances(enum pcmk_kind kind)
{
	return kind == PCMK_CLONE || kind == PCMK_BUNDLE;
}

/* The first node that a resource is on, or NULL. */
static inline const char *pacemaker_first_node(const struct pcmk_resource *r)
{
	return r->node_count == 0 ? NULL : r->nodes[0];
}

/* The outermost resource around resource `i`, or `i` itself. */
static inline size_t pacemaker_top(const struct pacemaker *pacemaker, size_t i)
{
	while (pacemaker->resources[i].parent >= 0)
		i = (size_t)pacemaker->resources[i].parent;
	return i;
}

/* True for a leaf that is placed on nodes by itself (PCMK_PRIMITIVE). */
static inline int pcmk_is_leaf(const struct pcmk_resource *r)
{
	return r->kind == PCMK_PRIMITIVE;
}

/* Whether something is being done with a leaf: it starts, stops, moves or is looked at. */
static inline int pcmk_is_under_way(const struct pcmk_resource *r)
{
	return pcmk_is_leaf(r) &&
	       (r->role >= PCMK_ROLE_STARTING || (r->pending != NULL && r->pending[0] != '\0'));
}

/* Whether a leaf runs somewhere: nodes_running_on, where that is missing its nodes, where those are
 * missing too `active` (product contract, "instances"). */
int pcmk_is_running(const struct pcmk_resource *r);

/* Whether a resource is a fencing device. Nobody misses one before a node is lost. */
bool pacemaker_is_fence_device(const struct pcmk_resource *r);

/* How grave it is that a resource has failed or is blocked: the same for a problem, an event and a row. */
enum severity pacemaker_failure_severity(const struct pcmk_resource *r);

/* Whether a resource is on a node of this name. */
bool pcmk_is_on(const struct pcmk_resource *r, const char *node);

/* Whether corosync has a node as a member and Pacemaker does not: there it has stopped, or has only just started. Both
 * read the same. */
bool pcmk_is_without_pacemaker(const struct pcmk_node *node);

/* Whether the node that was asked has only just started: it knows no DC and no other node yet, and calls all of them
 * unclean. What it says of them is not known. */
bool pcmk_is_starting(const struct pacemaker *pacemaker);

/* Whether an online node has lost its resources and its whole operation history since `before`.
 * At each join, the DC erases every node's history and writes it again, in two CIB updates. */
bool pacemaker_has_erased_history(const struct pacemaker *now, const struct pacemaker *before);

/* Whether a node that is not there was lost: nobody had asked it to leave, or it was fenced since then (CLOCK_UNKNOWN: whenever). */
bool pcmk_is_lost(const struct pacemaker *pacemaker, const struct pcmk_node *node,
		  int64_t since_ms);

/* Whether this client is a daemon of the cluster, which writes into the configuration what nobody has asked for. */
bool pcmk_is_daemon(const char *client);

/* The program that this user has changed the configuration with, or NULL: Pacemaker 2.1.7 to 3.0.1 write the user in its
 * place. */
const char *pcmk_change_client(const char *user, const char *client);

/* Whether a daemon of the cluster has changed the configuration, or nobody is known to have. Where the program is not known,
 * the user tells. */
bool pcmk_is_own_change(const char *user, const char *client);

/* Whether target_role is Stopped, in any case. */
int pcmk_is_disabled(const struct pcmk_resource *r);

/* Whether that is so for the resource of an index, or for anything around it. */
bool pcmk_is_kept_stopped(const struct pacemaker *pacemaker, size_t i);

/* A score that leaves no choice: 1 is INFINITY, -1 is -INFINITY; 0: any other, or none (NULL). */
int pcmk_infinity(const char *score);

/* Whether a person keeps a resource from being promoted by its target-role. */
bool pcmk_is_told_to_follow(const struct pcmk_resource *r);

/* Behind the last resource below `i`. */
size_t pcmk_subtree_end(const struct pacemaker *pacemaker, size_t i);

/* The outermost clone or bundle around a resource, or the resource itself. */
size_t pcmk_unit(const struct pacemaker *pacemaker, size_t i);

/* Whether an instance is none: beside those that a clone may have, Pacemaker makes one more for the history of nodes where it
 * never ran, and calls it an orphan. crm_mon's text leaves it out. */
bool pcmk_is_spare(const struct pacemaker *pacemaker, size_t i);

/* " (8 s before the rest)" of what is told by a history that is older than the rest, "" otherwise. Returns `out`. */
const char *pcmk_history_lag(const struct pacemaker *pacemaker, char *out, size_t size);

/* What has failed: the resource, or where the operation's key does not tell it, that; NULL: not known. */
const char *pcmk_failed_name(const struct pcmk_failure *failure);

/* What a failed action came to. Where its agent ran to the end that is its exit, unless that was good; where not, the
 * status says why: "Timed Out", and exit codes are any. Never NULL. */
const char *pcmk_failure_result(const struct pcmk_failure *failure);

bool pacemaker_has_timed_out(const struct pcmk_failure *failure);

/* A node by its name, which may be NULL; or NULL. */
const struct pcmk_node *pcmk_node_find(const struct pacemaker *pacemaker, const char *name);

/* The value of an attribute that the status tells of a node; NULL: none, or there is no node. */
const char *pcmk_attribute(const struct pcmk_node *node, const char *name);

/* Whether this site has a ticket, and uses it. */
bool pcmk_is_granted(const struct pacemaker *pacemaker, const char *ticket);

/* The outcome for Pacemaker's words, each of which may be NULL. */
enum pcmk_fencing_outcome pacemaker_fencing_classify(const char *status, const char *action,
						     const char *delegate);

/* Whether it was meant to give the node its access back, whatever its outcome. */
bool pacemaker_is_unfencing(const struct pcmk_fencing *fencing);

/* Whether Pacemaker has taken the node for safely down: it was fenced, or confirmed to be off. */
bool pacemaker_fencing_is_down(const struct pcmk_fencing *fencing);

/* The newest fencing of a node, or of any (NULL), with this outcome; or NULL. */
const struct pcmk_fencing *pcmk_fencing_of(const struct pacemaker *pacemaker, const char *node,
					   enum pcmk_fencing_outcome outcome);

/* The newest entry that shows whether a device works for this node: it has fenced it, or has failed. Or NULL. */
const struct pcmk_fencing *pacemaker_fencing_last_try(const struct pacemaker *pacemaker,
						      const char *node);

/* Whether a resource has failed so often on a node that it may not run there. */
bool pcmk_is_given_up(const struct pcmk_history *history);

/* When an operation ended, by the clock of its node; -1: not known. */
int64_t pcmk_done_ms(const struct pcmk_operation *op);

/* The newer of two operations on one node; either may be NULL. Pacemaker numbers them, while the clock may have been set
 * between them. */
const struct pcmk_operation *pcmk_newer(const struct pcmk_operation *a,
					const struct pcmk_operation *b);

/* The failed stop of a resource on a node, for which that is fenced, or NULL. `pacemaker` may be NULL. */
const struct pcmk_failure *pcmk_failed_stop(const struct pacemaker *pacemaker, const char *node);

/* The latest fencing of a node, or of any (NULL), for which pacemaker_fencing_is_down() holds; or NULL. */
const struct pcmk_fencing *pcmk_last_fenced(const struct pacemaker *pacemaker, const char *node);

/* When that was, at the latest at `until_ms` (INT64_MAX: whenever); -1 never. `pacemaker` may be NULL. */
int64_t pcmk_fenced_ms(const struct pacemaker *pacemaker, const char *node, int64_t until_ms);

/* What a resource needs before it starts. Each includes those before it. */
enum pcmk_requirement {
	PCMK_REQUIRES_NOTHING = 0,
	PCMK_REQUIRES_QUORUM,
	PCMK_REQUIRES_FENCING,
	PCMK_REQUIRES_UNFENCING,
};

struct pcmk_requirement_facts {
	const char *meta; /* the resource's meta attribute `requires`, or NULL */
	bool is_fence_device;
	bool is_remote_connection;
	bool fencing_enabled;
	bool has_unfencing;
	bool ignores_quorum;
};

/* Source: "requires" in Pacemaker Explained, and lib/pengine/complex.c. */
enum pcmk_requirement pacemaker_requirement_of(const struct pcmk_requirement_facts *facts);

/* Values of a CIB as Pacemaker reads them, which accepts more spellings than holter does in its own files. NULL means no value. */

/* true, on, yes, y, 1 and their opposites, in any case; else TRI_UNKNOWN. */
int8_t value_tri(const char *s);
bool value_true(const char *s);

/* For a setting that is on by default: whether it is set, and to anything but true. */
bool pacemaker_value_is_off(const char *s);

/* The digits at the begin; `other` where there are none. */
int64_t value_int(const char *s, int64_t other);

/* "10", "10s", "2min", "500ms", "1h", "PT30S" in milliseconds; `other` for what is none. */
int64_t value_ms(const char *s, int64_t other);

/* A role by its old or new name; PCMK_ROLE_UNKNOWN for what is none. */
enum pcmk_role value_role(const char *s);

static inline bool value_is_promoted(const char *role)
{
	return value_role(role) == PCMK_ROLE_PROMOTED;
}

/* What a constraint names: a role, or the action that leads there ("promote"). Where it names nothing, any role that
 * runs will do: PCMK_ROLE_STARTED. */
enum pcmk_role value_role_named(const char *s);

/* "100", "INFINITY", "-INFINITY"; no more than these, and 0 for what is none. */
int32_t value_score(const char *s);

/* -INFINITY wins any sum, then INFINITY. */
int32_t value_score_add(int32_t a, int32_t b);

/* Equal but for the case of ASCII letters; nothing is equal to NULL. */
bool value_same(const char *a, const char *b);

/* Names in any case, with their numbers as numbers: "node9" is before "Node10". */
int value_name_cmp(const char *a, const char *b);

/* In lower case: the string itself where it is, else a copy in the arena. */
const char *value_fold(const char *s, struct arena *arena);

/* Whether a rule's <expression> holds for the value that a node has, or has not (NULL): compared as `type` says, or its operation
 * suggests. */
bool pacemaker_expression_holds(const char *is, const char *operation, const char *wanted,
				const char *type);
