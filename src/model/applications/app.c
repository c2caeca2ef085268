/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Functions for all kinds of applications: their nodes, the constraints against a node, their attributes and
 * parameters. */

#include "model/applications/app.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"

/* No attribute has a longer name. */
#define NAME_SIZE 512

/* An agent's monitor writes its score within this time after a start. */
#define SCORED_MS INT64_C(120000)

const char *app_text(const struct app *a, const char *format, ...)
{
	char text[1024];
	TEXT_FORMAT(text, format);
	return arena_strdup(a->arena, text);
}

/* In a bundle, an application's tools and users exist only in the container. */
static const struct remedy_step *app_place(const struct app *a, const struct app_node *n,
					   const struct remedy_step *step)
{
	if (step == NULL || !a->is_bundled)
		return step;
	if (n->guest == NULL)
		return NULL;
	struct remedy_step inside = *step;
	inside.node = n->guest->name;
	return remedy_enter_replica(a->cluster, &inside, a->arena) ? advice_keep(a->arena, inside)
								   : NULL;
}

const struct remedy_step *app_look_at(const struct app *a, const struct app_node *n,
				      const char *const *words, size_t count)
{
	return app_place(a, n, advice_look(a->arena, n->node->name, words, count));
}

const struct remedy_step *app_look_as(const struct app *a, const struct app_node *n,
				      const char *user, const char *line)
{
	return app_look_at(a, n, REMEDY_WORDS("su", "-", user, "-c", line));
}

const struct remedy_step *app_run_as(const struct app *a, const struct app_node *n,
				     const char *user, const char *line)
{
	return app_place(a, n,
			 advice_run(a->arena, REMEDY_RISK_DATA, n->node->name,
				    REMEDY_WORDS("su", "-", user, "-c", line)));
}

void app_show_with_words(struct app *a, const char *const *words, size_t count)
{
	a->shows = arena_copy(a->arena, words, count, sizeof(*words));
	a->shows_count = count;
}

/* NULL for an empty value, and for one that must not be shown. */
static const char *app_shown_value(const char *value)
{
	return text_is_empty(value) || strcmp(value, CIB_MASK) == 0 ? NULL : value;
}

static const char *app_status_attribute(const struct cluster_node *node, const char *name)
{
	return node == NULL ? NULL : app_shown_value(pcmk_attribute(node->pcmk, name));
}

const char *app_attribute(const struct app_node *n, const char *format, ...)
{
	char name[NAME_SIZE];
	va_list args;
	va_start(args, format);
	int len = vsnprintf(name, sizeof(name), format, args);
	va_end(args);
	if (len < 0 || (size_t)len >= sizeof(name))
		return NULL;
	const char *value = app_status_attribute(n->guest, name);
	if (value == NULL)
		value = app_status_attribute(n->node, name);
	if (value == NULL && n->cib != NULL)
		value = app_shown_value(cib_value(&n->cib->attributes, name));
	return value;
}

const char *app_property(const struct app *a, const char *format, ...)
{
	char name[NAME_SIZE];
	va_list args;
	va_start(args, format);
	int len = vsnprintf(name, sizeof(name), format, args);
	va_end(args);
	if (len < 0 || (size_t)len >= sizeof(name))
		return NULL;
	return app_shown_value(cib_property(a->cluster->cib, name));
}

bool app_has_properties(const struct app *a)
{
	return a->cluster->cib != NULL && a->cluster->cib->properties.count > 0;
}

const char *app_parameter(const struct app *a, const char *name)
{
	return app_shown_value(cib_parameter(a->cib, name));
}

const char *app_meta(const struct app *a, const char *name)
{
	return app_shown_value(cib_meta(a->cib, name));
}

bool app_score(const struct app *a, const struct app_node *n, int64_t *score)
{
	const char *value = app_attribute(n, "master-%s", a->id);
	if (value == NULL)
		return false;
	if (strcasecmp(value, "INFINITY") == 0 || strcasecmp(value, "+INFINITY") == 0)
		*score = PCMK_INFINITY;
	else if (strcasecmp(value, "-INFINITY") == 0)
		*score = -PCMK_INFINITY;
	else
		return num_i64(value, -PCMK_INFINITY, INT32_MAX, score);
	return true;
}

bool app_hides_scores(const struct app *a)
{
	const struct app_node *leader = app_leader(a);
	int64_t score;
	return leader != NULL && !app_score(a, leader, &score);
}

bool app_is_listed(const char *list, const char *node)
{
	static const char separators[] = " \t\r\n,;";
	size_t len = strlen(node);
	for (const char *s = list; !text_is_empty(s);) {
		s += strspn(s, separators);
		size_t word = strcspn(s, separators);
		if (word == len && strncasecmp(s, node, len) == 0)
			return true;
		s += word;
	}
	return false;
}

bool app_has_run_for(const struct app *a, const struct app_node *n, int64_t ms)
{
	return n->since_ms < 0 || a->now_ms < 0 || a->now_ms - n->since_ms >= ms;
}

enum application_copy app_after_grace(const struct app *a, const struct app_node *n, int64_t ms,
				      enum application_copy copy)
{
	return app_has_run_for(a, n, ms) ? copy : COPY_BUSY;
}

bool app_has_followed_for(const struct app *a, const struct app_node *n, int64_t ms)
{
	const struct app_node *leader = app_leader(a);
	return leader != NULL && app_has_run_for(a, n, ms) && app_has_run_for(a, leader, ms);
}

bool app_is_promoted_soon(struct app *a, const struct app_node *n, int64_t ms)
{
	int64_t from_ms = n->since_ms;
	bool is_timed = true;
	for (size_t i = 0; i < a->count; i++) {
		const struct app_node *other = &a->nodes[i];
		if (other->out.role != APPLICATION_OFFLINE || other->standby)
			continue;
		int64_t lost_ms =
			pcmk_fenced_ms(a->cluster->pacemaker, other->node->name, INT64_MAX);
		is_timed = is_timed && lost_ms >= 0;
		from_ms = MAX(lost_ms, from_ms);
	}
	if (from_ms >= 0 && a->now_ms >= 0 && a->now_ms - from_ms < ms)
		return true;
	a->may_recover = a->may_recover || (!is_timed && !n->standby && !n->unmanaged);
	return false;
}

struct app_node *app_leader(const struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		if (app_is_leader(&a->nodes[i]))
			return &a->nodes[i];
	}
	return NULL;
}

bool app_has_other_leader(const struct app *a, const struct app_node *n)
{
	size_t own = app_is_leader(n);
	return app_count_leaders(a) > own;
}

size_t app_count_leaders(const struct app *a)
{
	size_t count = 0;
	for (size_t i = 0; i < a->count; i++)
		count += app_is_leader(&a->nodes[i]);
	return count;
}

size_t app_count(const struct app *a, enum application_copy copy)
{
	size_t count = 0;
	for (size_t i = 0; i < a->count; i++)
		count += a->nodes[i].out.copy == copy;
	return count;
}

/* The rank of a role: the highest counts if a node has several instances. */
static int app_role_rank(enum pcmk_role role)
{
	static const enum pcmk_role order[] = {
		PCMK_ROLE_UNKNOWN,  PCMK_ROLE_STOPPED,    PCMK_ROLE_STOPPING, PCMK_ROLE_MIGRATING,
		PCMK_ROLE_STARTED,  PCMK_ROLE_UNPROMOTED, PCMK_ROLE_STARTING, PCMK_ROLE_DEMOTING,
		PCMK_ROLE_PROMOTED, PCMK_ROLE_PROMOTING,
	};
	for (size_t i = 0; i < ARRAY_SIZE(order); i++) {
		if (order[i] == role)
			return (int)i;
	}
	return 0;
}

static struct app_node *app_find_node(const struct app *a, const char *name)
{
	for (size_t i = 0; i < a->count; i++) {
		if (same_text(a->nodes[i].node->name, name))
			return &a->nodes[i];
	}
	return NULL;
}

static void app_add_instance(struct app *a, const struct cluster_resource *r, const char *node_name)
{
	const struct cluster_node *node = cluster_node_find(a->cluster, node_name);
	struct app_node *n = app_find_node(a, bundle_host(a->cluster, node_name));
	if (n == NULL)
		return;
	if (n->node != node) {
		n->guest = node;
		a->is_bundled = true;
	}
	if (app_role_rank(r->pcmk->role) >= app_role_rank(n->role)) {
		n->role = r->pcmk->role;
		n->since_ms = r->since_ms;
	}
	n->unmanaged = n->unmanaged || r->pcmk->managed == TRI_FALSE;
	n->failing =
		n->failing || (r->pcmk->failed == TRI_TRUE && r->pcmk->failure_ignored != TRI_TRUE);
	n->blocked = n->blocked || r->pcmk->blocked == TRI_TRUE;
}

/* Pacemaker names no node for an instance whose only record is that of a pending demotion. */
static void app_add_demoting(struct app *a, size_t leaf)
{
	const struct cluster *c = a->cluster;
	for (size_t h = cluster_history_first(c, leaf); h != CLUSTER_NONE;
	     h = cluster_history_next(c, h)) {
		const struct pcmk_history *history = &c->pacemaker->history[h];
		for (size_t i = 0; i < history->operation_count; i++) {
			const struct pcmk_operation *op = &history->operations[i];
			if (op->call < 0 && same_text(op->task, "demote"))
				app_add_instance(a, &c->resources[leaf], history->node);
		}
	}
}

static void app_find_instances(struct app *a, size_t first)
{
	const struct pacemaker *p = a->cluster->pacemaker;
	size_t unit = p->grouped_by_node ? 0 : pcmk_unit(p, first);
	size_t unmanaged = 0;
	size_t disabled = 0;
	size_t following = 0;
	a->is_bundled = !p->grouped_by_node && p->resources[unit].kind == PCMK_BUNDLE;
	a->promotable = p->resources[unit].promotable == TRI_TRUE;
	for (size_t i = unit; i < p->resource_count; i++) {
		const struct cluster_resource *r = &a->cluster->resources[i];
		if (i > unit && !p->grouped_by_node && r->pcmk->depth <= p->resources[unit].depth)
			break;
		if (r->head != first || !pcmk_is_leaf(r->pcmk) || r->pcmk->orphaned == TRI_TRUE)
			continue;
		a->capacity++;
		unmanaged += r->pcmk->managed == TRI_FALSE;
		disabled += pcmk_is_disabled(r->pcmk) != 0;
		following += pcmk_is_told_to_follow(r->pcmk);
		a->promotable = a->promotable || r->pcmk->role == PCMK_ROLE_PROMOTED ||
				r->pcmk->role == PCMK_ROLE_UNPROMOTED ||
				r->pcmk->role == PCMK_ROLE_PROMOTING;
		for (uint32_t n = 0; n < r->pcmk->node_count; n++)
			app_add_instance(a, r, r->pcmk->nodes[n]);
		if (r->pcmk->role == PCMK_ROLE_DEMOTING && r->pcmk->node_count == 0)
			app_add_demoting(a, i);
		for (size_t f = 0; f < r->fail_count_count; f++) {
			const char *name = r->fail_counts[f]->node;
			struct app_node *n = app_find_node(a, bundle_host(a->cluster, name));
			if (n != NULL)
				n->has_failed = true;
		}
	}
	a->maintenance = a->capacity > 0 && unmanaged == a->capacity;
	a->disabled = a->capacity > 0 && disabled == a->capacity;
	a->only_follows = a->promotable && following == a->capacity;
	for (size_t i = 0; i < a->count; i++) {
		if (a->nodes[i].role <= PCMK_ROLE_STOPPED)
			continue;
		a->running++;
		a->types |= 1u << a->nodes[i].node->pcmk->type;
	}
}

/* Resources can be nested so deep: a bundle or clone, a group, a primitive. */
#define NESTED_MAX 4

/* Lists the ids of the application and its parents. */
static size_t app_list_ids(const struct app *a, const char *ids[static NESTED_MAX])
{
	const struct cib *cib = a->cluster->cib;
	size_t count = 0;
	for (const struct cib_resource *r = a->cib; r != NULL && count < NESTED_MAX;
	     r = cib_parent(cib, r))
		ids[count++] = r->id;
	size_t at = a->cib == NULL ? cluster_resource_first(a->cluster, a->id) : CLUSTER_NONE;
	while (at != CLUSTER_NONE && count < NESTED_MAX) {
		const struct pcmk_resource *r = a->cluster->resources[at].pcmk;
		ids[count++] = r->id;
		at = r->parent < 0 ? CLUSTER_NONE : (size_t)r->parent;
	}
	return count;
}

/* Recognises the constraints of tools by their ids. */
static enum app_bar app_bar_kind(const char *id)
{
	if (cib_is_drbd_fence(id))
		return BAR_STORAGE;
	return text_has_prefix(id, "cli-") ? BAR_LEFT : BAR_DESIGN;
}

static void app_bar(struct app_node *n, bool leads, enum app_bar by)
{
	enum app_bar *place = leads ? &n->leads : &n->runs;
	*place = MAX(by, *place);
}

/* Applies the score of a constraint that holds for a node: it bans the application there, or allows it where that is needed. */
static void app_apply_score(struct app_node *n, const char *score, const char *role,
			    enum app_bar by)
{
	bool leads = value_is_promoted(role);
	if (pcmk_infinity(score) < 0)
		app_bar(n, leads, by);
	else if (score == NULL || score[0] != '-')
		n->invited = true;
}

static void app_apply_location(const struct cluster *cluster, struct app_node *n,
			       const struct cib_constraint *c)
{
	if (c->rule_count == 0 && value_same(c->node, n->node->name))
		app_apply_score(n, c->score, c->role, app_bar_kind(c->id));
	for (size_t r = 0; r < c->rule_count; r++) {
		const struct cib_rule *rule = &c->rules[r];
		if (placement_rule_holds(cluster, rule, n->node, true) == TRI_TRUE)
			app_apply_score(n, rule->score, text_or(rule->role, c->role),
					app_bar_kind(c->id));
	}
}

/* Applies a ban that Pacemaker reports: also one by a pattern of names, by date, or by an agent's attribute. */
static void app_apply_ban(struct app *a, const struct pcmk_ban *ban)
{
	struct app_node *n = app_find_node(a, ban->node);
	if (n == NULL || ban->score > -PCMK_INFINITY)
		return;
	enum app_bar by = app_bar_kind(ban->id);
	const struct cib_constraint *constraint;
	const struct cib_rule *rule =
		by == BAR_DESIGN ? cib_rule_find(a->cluster->cib, ban->id, &constraint) : NULL;
	/* A rule that does not always hold depends on values that change: an agent's attribute, the time. */
	if (rule != NULL && placement_rule_holds(a->cluster, rule, n->node, true) != TRI_TRUE)
		by = BAR_NOW;
	app_bar(n, ban->promoted_only == TRI_TRUE, by);
}

static void app_apply_claim(struct app *a, const struct cluster_claim *claim)
{
	const struct cib_constraint *c = claim->constraint;
	if (c->kind == CIB_LOCATION) {
		/* Pacemaker does not run a resource where it does not probe for it. */
		a->by_invitation = a->by_invitation || same_text(c->discovery, "exclusive");
		for (size_t n = 0; n < a->count; n++)
			app_apply_location(a->cluster, &a->nodes[n], c);
	} else if (a->ticket == NULL && c->ticket != NULL &&
		   !pcmk_is_granted(a->cluster->pacemaker, c->ticket)) {
		/* In a geo cluster, only the site with the ticket serves. */
		a->ticket = c->ticket;
		a->ticket_leads = value_is_promoted(claim->role);
	}
}

static void app_find_bars(struct app *a)
{
	const struct cluster *cluster = a->cluster;
	const char *symmetric = app_property(a, "symmetric-cluster");
	const char *ids[NESTED_MAX];
	size_t count = app_list_ids(a, ids);
	a->by_invitation = pacemaker_value_is_off(symmetric);
	for (size_t i = 0; i < count; i++) {
		size_t claim = map_get(&cluster->claims_of, ids[i]);
		size_t ban = map_get(&cluster->bans_of, ids[i]);
		for (; claim != MAP_NONE; claim = (size_t)cluster->claims[claim].next - 1)
			app_apply_claim(a, &cluster->claims[claim]);
		for (; ban != MAP_NONE; ban = (size_t)cluster->bans[ban].next - 1)
			app_apply_ban(a, cluster->bans[ban].ban);
	}
}

/* Lists all nodes but those of bundles, which are represented by their hosts. */
static void app_list_nodes(struct app *a)
{
	const struct cluster *cluster = a->cluster;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		const struct pcmk_node *p = node->pcmk;
		if (p == NULL || p->type == PCMK_NODE_BUNDLE || p->type == PCMK_NODE_PING)
			continue;
		a->nodes[a->count++] = (struct app_node){
			.node = node,
			.cib = cib_node_find(cluster->cib, node->name),
			.offline = p->online == TRI_FALSE || p->pending == TRI_TRUE,
			.standby = p->standby == TRI_TRUE || p->standby_onfail == TRI_TRUE,
			.unmanaged = p->maintenance == TRI_TRUE,
			.since_ms = CLOCK_UNKNOWN,
			.out = { .node = node->name },
		};
	}
}

static int64_t app_status_time_ms(const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section != NULL && section->kind == SECTION_PACEMAKER)
			return section->taken_wall_ms;
	}
	return CLOCK_UNKNOWN;
}

/* The limit of promoted instances is only in the configuration. Without it, their present number counts as allowed. */
static void app_find_leaders_max(struct app *a)
{
	int64_t count;
	const struct cib *cib = a->cluster->cib;
	const char *max = text_or(app_meta(a, "promoted-max"), app_meta(a, "master-max"));
	/* A bundle has it in the element of its container. */
	for (int32_t up = a->cib == NULL ? -1 : a->cib->parent; up >= 0;
	     up = cib->resources[up].parent) {
		if (cib->resources[up].kind == CIB_BUNDLE)
			max = cib->resources[up].promoted_max;
	}
	a->leaders_max = 1;
	if (num_i64(max, 1, INT32_MAX, &count))
		a->leaders_max = (size_t)count;
	if (a->cib != NULL || a->kind->equals)
		return;
	size_t promoted = app_count_leaders(a);
	if (promoted < 2)
		return;
	a->leaders_max = promoted;
	a->doubt = "unknown whether multiple primaries are allowed (CIB unavailable)";
}

void app_prepare(struct app *a, const struct cluster *cluster, const struct cib_resource *cib,
		 const char *id)
{
	a->cluster = cluster;
	a->cib = cib;
	a->id = id;
	a->arena = cluster->arena;
	a->now_ms = app_status_time_ms(cluster);
	app_list_nodes(a);
	size_t first = cluster_resource_first(cluster, id);
	if (first != CLUSTER_NONE)
		app_find_instances(a, cluster->resources[first].head);
	app_find_bars(a);
	app_find_leaders_max(a);
	a->maintenance = a->maintenance || cluster->pacemaker->summary.maintenance_mode == TRI_TRUE;
}

void app_set(struct app_node *n, enum application_role role, enum application_copy copy,
	     const char *note)
{
	n->out.role = role;
	n->out.copy = copy;
	n->out.note = note;
	n->out.out_of_sync = false;
	n->out.current = copy == COPY_SERVES || copy == COPY_READY;
}

void app_set_out_of_sync(const struct app *a, struct app_node *n, enum application_role role,
			 const char *sync)
{
	app_say(a, n, role, COPY_BAD, "%s is out of sync (%s)", n->node->name, sync);
	n->out.out_of_sync = true;
}

void app_set_verdict(struct app *a, enum application_class class, const char *state,
		     const char *why)
{
	a->verdict.set = true;
	a->verdict.class = class;
	a->verdict.takeover = TAKEOVER_NO;
	a->verdict.state = state;
	a->verdict.why = why;
}

/* Whether a node without an instance should have one. */
static bool app_has_part(const struct app *a, const struct app_node *n)
{
	int64_t score;
	if (n->runs == BAR_DESIGN)
		return false;
	if (n->has_failed || n->runs != BAR_NONE || app_score(a, n, &score))
		return true;
	if (a->by_invitation && !n->invited)
		return false;
	/* As a rule, a resource runs on remote nodes or on members, not on both. */
	const struct pcmk_node *node = n->node == NULL ? NULL : n->node->pcmk;
	return node != NULL && a->running < a->capacity &&
	       (a->types != 0 ? (a->types & 1u << node->type) != 0
			      : n->invited || node->type == PCMK_NODE_MEMBER);
}

/* Only its node attributes show that an agent waits for an administrator. */
static void app_judge_failing(const struct app *a, struct app_node *n)
{
	const char *name = n->node->name;
	if (n->blocked || n->unmanaged)
		app_say(a, n, APPLICATION_STOPPED, COPY_BAD,
			"failed on %s but Pacemaker is not recovering it", name);
	else if (pacemaker_omits(a->cluster->pacemaker, PCMK_OMITS_ATTRIBUTES))
		app_say(a, n, APPLICATION_STOPPED, COPY_UNKNOWN,
			"failed on %s, and the status does not show whether it can recover", name);
	else
		app_say(a, n, APPLICATION_STOPPED, COPY_BUSY, "failed on %s and is being recovered",
			name);
}

bool app_judge_down(const struct app *a, struct app_node *n)
{
	const char *name = n->node->name;
	if (n->offline) {
		if (n->role <= PCMK_ROLE_STOPPED && !app_has_part(a, n))
			app_set(n, APPLICATION_NONE, COPY_NONE, NULL);
		else
			app_say(a, n, APPLICATION_OFFLINE, n->standby ? COPY_PLANNED : COPY_BAD,
				"%s is offline", name);
		return true;
	}
	/* Until the instance is stopped, its role is the one from before the failure. */
	if (n->failing && (n->role == PCMK_ROLE_PROMOTED || n->role == PCMK_ROLE_UNPROMOTED ||
			   n->role == PCMK_ROLE_STARTED)) {
		app_judge_failing(a, n);
		return true;
	}
	switch (n->role) {
	case PCMK_ROLE_STARTING:
		app_say(a, n, APPLICATION_STARTING, COPY_BUSY, "starting on %s", name);
		return true;
	case PCMK_ROLE_STOPPING:
	case PCMK_ROLE_MIGRATING:
		app_say(a, n, APPLICATION_STOPPED, COPY_BUSY, "stopping on %s", name);
		return true;
	case PCMK_ROLE_UNKNOWN:
	case PCMK_ROLE_STOPPED: break;
	default: return false;
	}
	if (!app_has_part(a, n))
		app_set(n, APPLICATION_NONE, COPY_NONE, NULL);
	else if (n->standby)
		app_say(a, n, APPLICATION_STOPPED, COPY_PLANNED, "%s is in standby", name);
	else if (a->disabled)
		app_say(a, n, APPLICATION_STOPPED, COPY_PLANNED, "stopped by its target-role");
	else
		app_say(a, n, APPLICATION_STOPPED, COPY_BAD, "stopped on %s%s", name,
			n->has_failed ? " after a failure" : "");
	return true;
}

/* Pacemaker promotes no instance without a score. */
static bool app_is_unscored(const struct app *a, struct app_node *n, enum application_role role)
{
	int64_t score;
	if (app_leader(a) == NULL || app_hides_scores(a) || app_score(a, n, &score))
		return false;
	app_say(a, n, role, app_after_grace(a, n, SCORED_MS, COPY_UNKNOWN),
		"%s has no promotion score", n->node->name);
	return true;
}

/* The id of the clone or bundle around it, which constraints use. */
static const char *app_whole_id(const struct app *a)
{
	const struct pacemaker *p = a->cluster->pacemaker;
	size_t first = cluster_resource_first(a->cluster, a->id);
	return first == CLUSTER_NONE || p->grouped_by_node ? a->id
							   : p->resources[pcmk_unit(p, first)].id;
}

bool app_judge_barred(const struct app *a, struct app_node *n, enum application_role role)
{
	const char *name = n->node->name;
	switch (n->leads) {
	case BAR_NONE: return app_is_unscored(a, n, role);
	case BAR_DESIGN:
		app_say(a, n, role, COPY_SPARE, "%s is configured not to take over", name);
		break;
	case BAR_NOW:
		app_say(a, n, role, COPY_BAD,
			"a constraint rule currently prevents %s from taking over", name);
		break;
	case BAR_LEFT:
		app_say(a, n, role, COPY_BAD, "a leftover constraint prevents %s from taking over",
			name);
		n->step = advice_for_resource(a->arena, DO_CLEAR, app_whole_id(a), name);
		break;
	case BAR_STORAGE:
		app_say(a, n, role, COPY_BAD, "DRBD prevents %s from taking over (outdated data)",
			name);
		break;
	}
	n->out.current = n->leads != BAR_STORAGE;
	return true;
}

bool app_judge_leader(const struct app *a, struct app_node *n)
{
	if (n->role == PCMK_ROLE_PROMOTED)
		app_set(n, APPLICATION_PRIMARY, COPY_SERVES, NULL);
	else if (n->role == PCMK_ROLE_PROMOTING)
		app_say(a, n, APPLICATION_PROMOTING, COPY_BUSY, "%s is being promoted",
			n->node->name);
	else
		return false;
	return true;
}

void app_judge_by_roles(struct app *a)
{
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (app_judge_down(a, n))
			continue;
		if (!app_judge_leader(a, n) && !app_judge_barred(a, n, APPLICATION_SECONDARY))
			app_set(n, APPLICATION_SECONDARY, COPY_READY, NULL);
	}
}

bool app_judge_without_attributes(struct app *a)
{
	const bool has_primary = a->promotable && !a->kind->equals;
	size_t unknown = 0;
	if (a->kind->agent == AGENT_PING)
		return false;
	a->alone = !a->promotable && !a->kind->equals;
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (app_judge_down(a, n) || app_judge_leader(a, n))
			continue;
		unknown++;
		app_say(a, n, has_primary ? APPLICATION_SECONDARY : APPLICATION_MEMBER,
			COPY_UNKNOWN, "the status does not show the attributes of %s",
			n->node->name);
	}
	const size_t serving = app_count(a, COPY_SERVES);
	if (a->promotable && unknown > 0 && serving == 0 && app_count(a, COPY_BUSY) == 0) {
		app_set_verdict(a, APPLICATION_NOT_SERVED, "not available on any node",
				"no node is promoted, and the status does not show why");
		a->verdict.takeover = TAKEOVER_UNKNOWN;
	}
	return unknown == 0 || a->verdict.set || (has_primary && serving > a->leaders_max);
}

bool app_judge_alone(struct app *a)
{
	if (a->promotable)
		return false;
	a->alone = true;
	a->design = "not replicated by its agent";
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		if (!app_judge_down(a, n))
			app_set(n, APPLICATION_PRIMARY, COPY_SERVES, NULL);
	}
	return true;
}
