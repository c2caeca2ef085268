/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An application while it is examined: facts common to all kinds, and the findings of its kind. A kind is one file and
 * one row of list.h. Its `look` gives each node a role, a copy and a sync state, from which conclude_app() derives the
 * state of the application. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/attr.h"
#include "base/shell.h"
#include "model/advice.h"
#include "model/application.h"
#include "model/cluster.h"

/* The kind of constraint that keeps a resource off a node, or from being promoted there. */
enum app_bar {
	BAR_NONE = 0,
	BAR_DESIGN, /* a constraint that a person has configured */
	BAR_NOW, /* its rule depends on values that change: an agent's attribute, the time */
	BAR_LEFT, /* cli-…: left behind by a move or a ban */
	BAR_STORAGE, /* drbd-fence-by-handler-…: the node's data is outdated */
};

/* Size of the cache for lists of nodes, since many applications have the same. */
#define APP_LISTS 1024

/* A node from the application's point of view. */
struct app_node {
	const struct cluster_node *node;
	const struct cib_node *cib; /* its permanent attributes; NULL: not known */
	const struct cluster_node *guest; /* the bundle's node that the agent runs on; else NULL */
	enum pcmk_role role; /* of the instance there; UNKNOWN: there is none */
	enum app_bar runs; /* the constraint that keeps it from running there */
	enum app_bar leads; /* … from being promoted there */
	bool invited; /* a constraint lets it run there */
	bool offline;
	bool standby;
	bool unmanaged; /* the node is in maintenance, or the instance is not managed */
	bool has_failed; /* the resource has a fail count there */
	bool failing; /* the last operation there has failed, and the failure is not ignored */
	bool blocked; /* and Pacemaker does not recover it */
	int64_t since_ms; /* when the instance was started, promoted … last; -1 not known */

	struct application_node out; /* set by the kind */
	const struct remedy_step *step;
	const char *by_hand; /* see struct application */
};

/* On a node that is online. */
static inline bool app_is_running(const struct app_node *n)
{
	return !n->offline && n->role > PCMK_ROLE_STOPPED;
}

static inline bool app_is_leader(const struct app_node *n)
{
	return !n->offline && n->role == PCMK_ROLE_PROMOTED;
}

struct app {
	const struct application_kind *kind;
	/* for one that the configuration describes, else NULL */
	const struct application_rule *rule;
	const struct cluster *cluster;
	const struct cib_resource *cib; /* NULL: the configuration was not read */
	const char *id; /* of the primitive */
	struct arena *arena; /* the cluster's */
	/* the cache: APP_LISTS entries, each a list or NULL */
	const struct application_node **lists;
	struct app_node *nodes; /* valid until the next application is examined */
	size_t count;
	size_t capacity; /* how many instances there may be */
	size_t running;
	unsigned types; /* of the nodes that have an instance, a bit for each enum pcmk_node_type */
	bool by_invitation; /* it runs only where a constraint allows it */
	size_t leaders_max; /* how many may be promoted */
	bool promotable;
	bool is_bundled;
	bool maintenance; /* Pacemaker does not act on any of it */
	bool disabled; /* a person keeps it stopped */
	bool only_follows; /* a person keeps it from being promoted */
	const char *ticket; /* needed by the resource, but not granted here; NULL: none */
	bool ticket_leads; /* it needs the ticket only to be promoted */
	int64_t now_ms; /* when the status was read */

	/* For a kind to set. */
	const char *name; /* NULL: the id */
	const char *label; /* NULL: the kind's title */
	const char *primary_address; /* see struct application */
	bool alone; /* no second copy is expected */
	const char *design; /* a configured limit, which is no fault: "asynchronous"; or NULL */
	const char *fault; /* a fault outside of the nodes: a third site, a host; or NULL */
	const char *doubt; /* a report that the serving node lacks; or NULL */
	const char *frail; /* for equal members: how the loss of one affects the others; or NULL */
	struct advice advice;
	/* the words of the command that shows a copy on its node; NULL: none */
	const char *const *shows;
	size_t shows_count;
	int64_t normal_ms;
	bool may_recover; /* there is a good copy, and it is unknown when the primary was lost */
	struct {
		bool set;
		enum application_class class;
		enum application_takeover takeover;
		const char *state;
		const char *why; /* or NULL */
	} verdict; /* if set, replaces the general conclusion */
};

struct application_kind {
	enum application_agent agent;
	const char *name; /* "hana" */
	const char *title; /* "SAP HANA" */
	const char *types; /* of OCF agents, of whatever provider: "SAPHana|SAPHanaController" */
	bool equals; /* all nodes serve */
	bool writes; /* the agent writes into the configuration while it runs */
	void (*look)(struct app *a);
};

/* Fills everything that the kind does not set. `nodes` is set, and has room for each node of the cluster. `cib` may be NULL. */
void app_prepare(struct app *a, const struct cluster *cluster, const struct cib_resource *cib,
		 const char *id);

/* Derives the state of the application from its copies. */
void conclude_app(const struct app *a, struct application *out);

/* Joins the notes of all nodes with this state of their copy: "sued1 is offline; it is stopped on sued2"; NULL: none. */
const char *conclude_app_notes(const struct app *a, enum application_copy copy);

/* The value of a node's attribute; NULL: none, or it is secret. For offline nodes, only permanent attributes are known. */
const char *app_attribute(const struct app_node *n, const char *format, ...) PRINTF_LIKE(2, 3);

/* A cluster property, from any set; a parameter; a meta attribute. NULL: none. */
const char *app_property(const struct app *a, const char *format, ...) PRINTF_LIKE(2, 3);
const char *app_parameter(const struct app *a, const char *name);
const char *app_meta(const struct app *a, const char *name);

/* False: the cluster properties were not read, so a missing one means nothing. */
bool app_has_properties(const struct app *a);

/* The promotion score of a node. False: it has none. */
bool app_score(const struct app *a, const struct app_node *n, int64_t *score);

/* Whether even the leader has no promotion score, so that a missing one means nothing. */
bool app_hides_scores(const struct app *a);

/* Formats a text that lives as long as the cluster. */
const char *app_text(const struct app *a, const char *format, ...) PRINTF_LIKE(2, 3);

#define app_look(a, node, ...) advice_look((a)->arena, (node), REMEDY_WORDS(__VA_ARGS__))
#define app_command(a, ...)    SHELL_COMMAND((a)->arena, __VA_ARGS__)

/* Sets `shows`. */
void app_show_with_words(struct app *a, const char *const *words, size_t count);
#define app_show_with(a, ...) \
	app_show_with_words((a), (const char *const[]){ __VA_ARGS__ }, \
			    ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ })))

/* A step that runs a tool where a copy is: on its node, or in its bundle's container. May be NULL. */
const struct remedy_step *app_look_at(const struct app *a, const struct app_node *n,
				      const char *const *words, size_t count);

/* Steps in which a user runs a command line on a node: one that only reads, or one that replaces
 * data. NULL if `user` or `line` is NULL. */
const struct remedy_step *app_look_as(const struct app *a, const struct app_node *n,
				      const char *user, const char *line);
const struct remedy_step *app_run_as(const struct app *a, const struct app_node *n,
				     const char *user, const char *line);

/* Sets the role and the copy of a node. `note` may be NULL. */
void app_set(struct app_node *n, enum application_role role, enum application_copy copy,
	     const char *note);

/* The same with a formatted note. */
#define app_say(a, n, role, copy, ...) app_set((n), (role), (copy), app_text((a), __VA_ARGS__))

/* A copy runs, but does not follow its primary. `sync` is the agent's word for that. */
void app_set_out_of_sync(const struct app *a, struct app_node *n, enum application_role role,
			 const char *sync);

/* Replaces the general conclusion: no other node could take over. `why` may be NULL. */
void app_set_verdict(struct app *a, enum application_class class, const char *state,
		     const char *why);

/* Sets the role and the copy of an instance that is down, has failed, or is starting or stopping. False: it runs, and the
 * kind judges it. */
bool app_judge_down(const struct app *a, struct app_node *n);

/* Whether a list with blanks, "," or ";" between its words has this node. */
bool app_is_listed(const char *list, const char *node);

/* Whether the instance has run for so long that a missing report is a fault. */
bool app_has_run_for(const struct app *a, const struct app_node *n, int64_t ms);

/* COPY_BUSY until the instance has run for that long, and then `copy`. */
enum application_copy app_after_grace(const struct app *a, const struct app_node *n, int64_t ms,
				      enum application_copy copy);

/* The same for a standby and its leader: a state that lasts longer was not caused by the start of either. */
bool app_has_followed_for(const struct app *a, const struct app_node *n, int64_t ms);

/* While there is no primary: whether a good copy may still be promoted, since it was started, or a possible primary was lost, less than
 * `ms` ago. If the time of the loss is unknown, a takeover is not ruled out (`may_recover`). */
bool app_is_promoted_soon(struct app *a, const struct app_node *n, int64_t ms);

/* The first node that is promoted, or NULL. */
struct app_node *app_leader(const struct app *a);

/* Whether another node is promoted. */
bool app_has_other_leader(const struct app *a, const struct app_node *n);

/* Counts the nodes that are promoted. */
size_t app_count_leaders(const struct app *a);

/* Counts the nodes with this state of their copy. */
size_t app_count(const struct app *a, enum application_copy copy);

/* Sets the copy of a node that is kept from being promoted by a constraint, or by a missing score. False: nothing keeps it.
 * A node that only an operator's constraint keeps back counts as `current`, unless the kind then finds otherwise. */
bool app_judge_barred(const struct app *a, struct app_node *n, enum application_role role);

/* Sets the copy of a node that is promoted, or being promoted. False: it is neither, and the kind judges it. */
bool app_judge_leader(const struct app *a, struct app_node *n);

/* Judges a promotable resource by Pacemaker's roles alone. */
void app_judge_by_roles(struct app *a);

/* Takes the place of a kind's `look` if the status omits node attributes, since to a kind, a missing
 * attribute is a fact. False if Pacemaker's roles decide nothing: it is then not checked. */
bool app_judge_without_attributes(struct app *a);

/* Judges a resource that is not promotable, and so replicates nothing. False: it is promotable. */
bool app_judge_alone(struct app *a);
