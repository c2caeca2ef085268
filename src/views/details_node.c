/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page of a node: what runs there, what cannot and why, and how all layers see it. */

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/short_names.h"
#include "base/text.h"
#include "model/action_note.h"
#include "model/bundle.h"
#include "model/corosync.h"
#include "model/fencing.h"
#include "model/placement/placement.h"
#include "model/topology.h"
#include "model/tri.h"
#include "report/tables/datastore_status.h"
#include "report/tables/list.h"
#include "report/tables/words.h"
#include "views/details_page.h"
#include "views/parts.h"

/* Of a large cluster a page is long enough. */
#define ROWS_MAX 60

static void add_state(struct details *d, const struct cluster_node *node)
{
	const struct pcmk_node *p = node->pcmk;
	char flags[SCRATCH_SIZE];
	details_section_of(d, "State", SECTION_PACEMAKER);
	details_row(d, "flags", ROLE_TEXT, node_flags(node, flags, sizeof(flags)));
	struct short_names *names = short_names_suspend();
	for (size_t i = 0; i < node->address_count; i++)
		details_row(d, i == 0 ? "addresses" : "", ROLE_TEXT, node->addresses[i]);
	short_names_resume(names);
	if (p == NULL) {
		details_say(d, ROLE_DIM, "This node is unknown to Pacemaker.");
		return;
	}
	details_row(d, "type", ROLE_TEXT, pcmk_node_type_name(p->type));
	details_row(d, "id", ROLE_TEXT, p->id);
	details_row(d, "container", ROLE_TEXT, p->container);
	struct replica replica;
	if (bundle_replica_of_node(d->cluster, p->name, &replica))
		details_row(d, "host", ROLE_TEXT, replica.host);
	details_row(d, "feature set", ROLE_TEXT, p->feature_set);
	details_row(d, "health", ROLE_TEXT, p->health);
}

static void add_running(struct details *d, const struct cluster_node *node)
{
	size_t shown = 0;
	bool unclean = node->pcmk != NULL && node->pcmk->unclean == TRI_TRUE;
	details_section_of(
		d, unclean ? "Last seen running here; current state unknown" : "Running here",
		SECTION_PACEMAKER);
	for (size_t i = 0; i < d->cluster->resource_count; i++) {
		const struct cluster_resource *r = &d->cluster->resources[i];
		char scratch[SCRATCH_SIZE];
		if (!pcmk_is_leaf(r->pcmk) || !bundle_is_on(d->cluster, r->pcmk, node->name) ||
		    (r->is_support && words_resource_mark(d->wc, i) == MARK_OK))
			continue;
		if (shown++ >= ROWS_MAX)
			continue;
		/* The heading has said that it was so. */
		bool was = unclean && r->pcmk->failed != TRI_TRUE &&
			   r->pcmk->role != PCMK_ROLE_UNKNOWN;
		details_marked(d, words_resource_mark(d->wc, i),
			       was ? pcmk_role_name(r->pcmk->role)
				   : resource_state_word(d->wc, i, scratch),
			       details_resource_label(d, i));
		details_link(d, SUBJECT_RESOURCE, r->key);
	}
	if (shown > ROWS_MAX)
		details_say(d, ROLE_DIM, "… and %zu more.", shown - ROWS_MAX);
	if (shown == 0)
		details_say(d, ROLE_DIM, "None.");
}

/* Fail counts here that keep a resource away. */
static size_t add_failed_here(struct details *d, const struct cluster_node *node)
{
	size_t shown = 0;
	for (size_t i = 0; i < d->cluster->resource_count; i++) {
		const struct cluster_resource *r = &d->cluster->resources[i];
		for (size_t f = 0; f < r->fail_count_count; f++) {
			const struct pcmk_history *h = r->fail_counts[f];
			char count[32];
			char most[32] = "";
			char lag[64];
			if (strcmp(h->node, node->name) != 0 || shown >= ROWS_MAX)
				continue;
			if (r->migration_threshold > 0)
				details_score(r->migration_threshold, most, sizeof(most));
			details_rowf(d, "fail count", ROLE_WARNING, "%s: %s%s%s%s", h->resource,
				     details_score(h->fail_count, count, sizeof(count)),
				     most[0] != '\0' ? "/" : "", most,
				     pcmk_history_lag(d->cluster->pacemaker, lag, sizeof(lag)));
			details_link(d, SUBJECT_RESOURCE, r->key);
			shown++;
		}
	}
	return shown;
}

static size_t add_bans(struct details *d, const struct cluster_node *node)
{
	size_t shown = 0;
	const struct pacemaker *p = d->cluster->pacemaker;
	for (size_t i = 0; p != NULL && i < p->ban_count && shown < ROWS_MAX; i++) {
		const struct pcmk_ban *ban = &p->bans[i];
		char score[32];
		if (!same_text(ban->node, node->name))
			continue;
		/* A rule is as it was meant; what a person has left behind is told as a problem. */
		details_rowf(d, "banned", ROLE_TEXT, "%s%s by %s, score %s",
			     text_or(ban->resource, "?"),
			     ban->promoted_only == TRI_TRUE ? " (Promoted role)" : "",
			     text_or(ban->id, "a rule"),
			     details_score(ban->score, score, sizeof(score)));
		details_link_row(d, &bans_table, i);
		shown++;
	}
	return shown;
}

/* Rows of one resource: those of its instances follow one another. Returns the row behind the last. */
static size_t end_of_instances(const struct scores *scores, size_t row)
{
	const char *name = scores->rows[row].resource;
	size_t len = strcspn(name, ":");
	size_t end = row + 1;
	while (name[len] == ':' && end < scores->row_count &&
	       strncmp(scores->rows[end].resource, name, len + 1) == 0)
		end++;
	return end;
}

/* Whether the scheduler would never put any of these rows on a node. An instance may be kept away only since
 * another one is there. */
static bool is_kept_away(const struct scores *scores, size_t first, size_t end, size_t node)
{
	for (size_t i = first; i < end; i++) {
		int32_t score = score_at(&scores->rows[i], node);
		if (score > -PCMK_INFINITY || score == SCORE_NONE)
			return false;
	}
	return true;
}

/* Whether a rule that is shown already keeps a resource away from a node. */
static bool is_banned(const struct details *d, const char *resource, size_t len, const char *node)
{
	const struct pacemaker *p = d->cluster->pacemaker;
	for (size_t i = 0; p != NULL && i < p->ban_count; i++) {
		const struct pcmk_ban *ban = &p->bans[i];
		if (ban->node != NULL && ban->resource != NULL && ban->promoted_only != TRI_TRUE &&
		    ban->score <= -PCMK_INFINITY && strcmp(ban->node, node) == 0 &&
		    strlen(ban->resource) == len && memcmp(ban->resource, resource, len) == 0)
			return true;
	}
	return false;
}

/* Whether a row of the scores is a part of a bundle, which has a row of its own. */
static bool details_node_is_bundled(const struct details *d, const char *name, size_t len)
{
	struct replica replica;
	const char *id = arena_strndup(d->arena, name, len);
	const size_t first = cluster_resource_first(d->cluster, id);
	if (first != CLUSTER_NONE)
		return bundle_replica(d->cluster->pacemaker, first, &replica);
	/* The scheduler wraps the inner resource in a clone that no status lists: "db-bundle-master". */
	const char *dash = strrchr(id, '-');
	if (dash == NULL)
		return false;
	const size_t bundle = cluster_resource_first(
		d->cluster, arena_strndup(d->arena, id, (size_t)(dash - id)));
	return bundle != CLUSTER_NONE && d->cluster->resources[bundle].pcmk->kind == PCMK_BUNDLE;
}

static void add_kept_away(struct details *d, const struct scores *scores, size_t node)
{
	struct bytes text = { 0 };
	size_t found = 0;
	size_t end;
	for (size_t i = 0; i < scores->row_count; i = end) {
		const char *name = scores->rows[i].resource;
		end = end_of_instances(scores, i);
		size_t len = strcspn(name, ":");
		if (!is_kept_away(scores, i, end, node) || details_node_is_bundled(d, name, len) ||
		    is_banned(d, name, len, scores->nodes[node]) || found++ >= ROWS_MAX)
			continue;
		bytes_join(&text, ", ", "%.*s", (int)len, name);
	}
	if (found > ROWS_MAX)
		bytes_printf(&text, " and %zu more", found - ROWS_MAX);
	if (found > 0)
		details_row(d, "-INFINITY", ROLE_TEXT, text.data);
	else
		details_say(d, ROLE_DIM, "No others.");
	bytes_done(&text);
}

static void add_forbidden(struct details *d, const char *name)
{
	const struct section *section = details_asked(
		d, "Ruled out by the scheduler", "crm_simulate --show-scores", SECTION_SCORES, "");
	size_t node = 0;
	if (section == NULL)
		return;
	const struct scores *scores = section->data.scores;
	while (node < scores->node_count && strcmp(scores->nodes[node], name) != 0)
		node++;
	if (node < scores->node_count)
		add_kept_away(d, scores, node);
	else
		details_say(d, ROLE_DIM,
			    "The scheduler has no scores for this node, so nothing can run on it.");
}

static void add_could_not(struct details *d, const struct cluster_node *node)
{
	details_section_of(d, "Cannot run here", SECTION_PACEMAKER);
	size_t shown = 0;
	if (node_pacemaker_mark(d->cluster, node) != MARK_OK) {
		details_rowf(d, "the node", ROLE_WARNING, "is %s",
			     node_state_word(d->cluster, node));
		shown++;
	}
	shown += add_failed_here(d, node);
	shown += add_bans(d, node);
	if (shown == 0)
		details_say(d, ROLE_DIM, "No known bans or failures.");
	add_forbidden(d, node->name);
}

static void add_attributes(struct details *d, const struct cluster_node *node)
{
	details_section_of(d, "Attributes", SECTION_PACEMAKER);
	size_t count = node->pcmk == NULL ? 0 : node->pcmk->attribute_count;
	size_t shown = 0;
	struct short_names *names = short_names_suspend();
	for (size_t i = 0; i < count; i++) {
		const struct pcmk_attribute *a = &node->pcmk->attributes[i];
		if (action_note_is_attribute(a->name))
			continue;
		shown++;
		details_rowf(d, "", ROLE_TEXT, "%s = %s%s", a->name, text_or(a->value, ""),
			     arena_prefixed(d->arena, ", expected ", a->expected));
	}
	short_names_resume(names);
	if (shown == 0)
		details_say(d, ROLE_DIM, "None reported.");
}

static void add_configuration(struct details *d, const struct cluster_node *node)
{
	const struct cib *cib = d->cluster->cib;
	if (!details_section_cib(d, "Utilization"))
		return;
	size_t shown = 0;
	for (size_t i = 0; i < cib->node_count; i++) {
		const struct cib_node *n = &cib->nodes[i];
		if (!same_text(n->name, node->name))
			continue;
		for (size_t u = 0; u < n->utilization.count; u++) {
			const struct cib_pair *pair = &n->utilization.items[u];
			int64_t all = 0;
			num_i64(pair->value, INT_MIN, INT_MAX, &all);
			details_rowf(d, pair->name, ROLE_TEXT, "%" PRId64 " used of %s",
				     all - placement_free_capacity(d->cluster, node, pair->name),
				     pair->value);
			shown++;
		}
	}
	if (shown == 0)
		details_say(d, ROLE_DIM, "No capacity configured.");
}

static void add_corosync(struct details *d, const struct cluster_node *node)
{
	char text[128];
	const char *word = node_corosync_word(node);
	details_section_of(d, "Corosync", SECTION_COROSYNC);
	if (node->coro == NULL) {
		details_say(d, ROLE_DIM, "This node is unknown to corosync.");
		return;
	}
	details_row(d, "membership", ROLE_TEXT, word);
	if (node->coro->votes >= 0)
		details_rowf(d, "votes", ROLE_TEXT, "%d", (int)node->coro->votes);
	size_t first = 0;
	for (const struct coro_node *n = d->cluster->corosync->nodes; n < node->coro; n++)
		first += n->link_count;
	for (size_t row = first; row < first + node->coro->link_count; row++) {
		text[0] = '\0';
		for (size_t c = 0; c < links_table.column_count; c++) {
			char cell[SCRATCH_SIZE];
			char buffer[FIELD_TEXT_SIZE];
			const struct field f =
				links_table.columns[c].get(d->wc, row, d->now_ms, cell);
			size_t len = strlen(text);
			if (f.type != FIELD_NONE)
				snprintf(text + len, sizeof(text) - len, "%s%s",
					 len > 0 ? "  " : "", field_text(&f, buffer));
		}
		details_marked(d, links_table.mark(d->wc, row), "link", text);
		details_link_row(d, &links_table, row);
	}
}

static void add_servers(struct details *d, const struct cluster_node *node)
{
	details_section_of(d, "HAProxy servers", SECTION_HAPROXY);
	struct vec servers = parts_node_servers(d->cluster, node);
	const uint32_t *rows = servers.items;
	for (size_t i = 0; i < servers.count && i < ROWS_MAX; i++)
		details_merged_row(d, "", &d->cluster->merged.rows[rows[i]]);
	if (servers.count > ROWS_MAX)
		details_say(d, ROLE_DIM, "… and %zu more.", servers.count - ROWS_MAX);
	vec_done(&servers);
	for (size_t i = 0; i < d->cluster->instance_count; i++) {
		const struct cluster_instance *instance = &d->cluster->instances[i];
		if (instance->node != CLUSTER_NONE && &d->cluster->nodes[instance->node] == node)
			details_row(d, "runs HAProxy", ROLE_TEXT, instance->name);
	}
	if (node->server_count == 0)
		details_say(d, ROLE_DIM, "No known HAProxy servers on this node.");
}

/* Devices that can fence it, in the order of its levels where there are any. */
static void add_devices(struct details *d, const char *node)
{
	const struct cib *cib = d->cluster->cib;
	size_t shown = 0;
	if (!details_section_cib(d, "Fence devices"))
		return;
	struct vec levels = topology_find_levels(cib, node);
	VEC_FOREACH (const struct topology_level, found, &levels) {
		const struct cib_level *level = found->level;
		if (!found->is_match)
			continue;
		details_rowf(d, "level", ROLE_TEXT, "%d: %s", (int)level->index,
			     text_or(level->devices, "?"));
		shown++;
	}
	vec_done(&levels);
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *device = &cib->resources[i];
		int8_t covers = cib_is_fencing(device) ? cib_can_fence(device, node) : TRI_FALSE;
		if (covers == TRI_FALSE)
			continue;
		details_rowf(d, covers == TRI_TRUE ? "device" : "possible device", ROLE_TEXT,
			     "%s  %s", device->id, text_or(device->agent, ""));
		details_link_resource(d, device->id);
		shown++;
	}
	if (shown == 0)
		details_say(d, ROLE_WARNING,
			    "No configured device reports that it can fence this node.");
}

/* "ticket  shop is at 192.0.2.21, expires in 9 min" */
static void add_fact(struct details *d, const struct fencing_fact *fact)
{
	char age[32] = "";
	char text[600];
	int64_t past_ms = d->now_ms - fact->at_ms;
	if (fact->at_ms >= 0)
		details_age(past_ms < 0 ? -past_ms : past_ms, age, sizeof(age));
	snprintf(text, sizeof(text), "%s%s%s%s%s", fact->text,
		 fact->at_ms < 0 ? ""
		 : past_ms < 0   ? " in "
				 : " ",
		 age, fact->at_ms < 0 || past_ms < 0 ? "" : " ",
		 fact->at_ms < 0 || past_ms < 0 ? "" : clock_ago_word());
	text_trim_partial(text);
	details_marked(d,
		       fact->good == TRI_TRUE    ? MARK_OK
		       : fact->good == TRI_FALSE ? MARK_WARNING
						 : MARK_UNKNOWN,
		       fact->what, text);
}

/* One answer, and what says so. */
static void add_fenceable(struct details *d, const struct cluster_node *node)
{
	char age[32];
	struct arena *arena = arena_new();
	const struct fencing fencing = fencing_find(d->cluster, d->cluster->cib, arena);
	const struct fencing_answer answer = fencing_of_node(&fencing, node);
	details_section_of(d, "Would fencing work?", SECTION_PACEMAKER);
	details_marked(d,
		       answer.works == TRI_TRUE    ? MARK_OK
		       : answer.works == TRI_FALSE ? MARK_WARNING
						   : MARK_UNKNOWN,
		       answer.works == TRI_TRUE    ? "yes"
		       : answer.works == TRI_FALSE ? "no"
						   : "unknown",
		       answer.text);
	details_row(d, "evidence", ROLE_DIM, answer.evidence);
	for (size_t i = 0; i < answer.fact_count; i++)
		add_fact(d, &answer.facts[i]);
	if (answer.last_answer_ms >= 0)
		details_rowf(d, "last response", ROLE_TEXT, "%s %s",
			     details_age(d->now_ms - answer.last_answer_ms, age, sizeof(age)),
			     clock_ago_word());
	arena_free(arena);
}

static void add_applications(struct details *d, const char *node)
{
	bool any = false;
	for (size_t i = 0; i < d->cluster->application_count; i++) {
		const struct application *a = &d->cluster->applications[i];
		const struct application_node *part = application_part(a, node);
		if (part == NULL)
			continue;
		if (!any)
			details_section_of(d, "Applications",
					   a->service == NULL ? SECTION_PACEMAKER
							      : SECTION_HAPROXY);
		any = true;
		details_application_part(d, a, part);
	}
}

/* Those that belong to no application. */
static void details_node_add_stores(struct details *d, const char *node)
{
	const struct datastore_list *roster = datastore_list_of(d->cluster);
	size_t shown = 0;
	for (size_t i = 0; i < roster->other_count; i++) {
		const struct datastore_list_group *group = &roster->others[i];
		for (size_t k = 0; k < group->count; k++) {
			const struct datastore_list_member *member = &group->members[k];
			if (strcmp(member->node, node) != 0)
				continue;
			if (shown++ == 0)
				details_section(d, "Databases", "reported by the servers");
			details_marked(
				d, datastore_status_of_member(d->wc, member).mark, "",
				arena_printf(d->arena, "%s: %s", group->title, member->text));
		}
	}
}

static void add_fencing(struct details *d, const char *node)
{
	const struct pacemaker *p = d->cluster->pacemaker;
	size_t shown = 0;
	details_section_of(d, "Fencing history", SECTION_PACEMAKER);
	for (size_t i = 0; p != NULL && i < p->fencing_count && shown < ROWS_MAX; i++) {
		const struct pcmk_fencing *e = &p->fencing[i];
		struct bytes text = { 0 };
		char when[96];
		if (!same_text(e->target, node))
			continue;
		bytes_printf(&text, "%s %s", text_or(e->action, "fencing"), text_or(e->status, ""));
		if (e->delegate != NULL)
			bytes_printf(&text, " by %s", e->delegate);
		if (e->completed.text != NULL)
			bytes_printf(&text, ", %s",
				     details_when(d, &e->completed, when, sizeof(when)));
		if (e->exit_reason != NULL)
			bytes_printf(&text, ": %s", e->exit_reason);
		details_marked(d, fencing_table.mark(d->wc, i), "", text.data);
		details_link_row(d, &fencing_table, i);
		bytes_done(&text);
		shown++;
	}
	if (shown == 0)
		details_say(d, ROLE_DIM, "None reported.");
}

static void details_node_add_member(struct details *d, const struct cluster_node *node)
{
	add_running(d, node);
	add_could_not(d, node);
	add_state(d, node);
	add_attributes(d, node);
	add_configuration(d, node);
	add_corosync(d, node);
	add_servers(d, node);
	if (node->pcmk != NULL)
		add_fenceable(d, node);
	add_devices(d, node->name);
	add_fencing(d, node->name);
}

void details_node(struct details *d, const struct cluster_node *node)
{
	const bool is_plain_host = snapshot_is_haproxy_only(d->cluster->snapshot);
	char way[SCRATCH_SIZE];
	/* The title of its own page is where a node's real name can be looked up. */
	struct short_names *names = short_names_suspend();
	if (d->brief)
		short_names_resume(names);
	details_title(d, nodes_table.mark(d->wc, (size_t)(node - d->cluster->nodes)),
		      details_way("Nodes", node->name, way, sizeof(way)), "%s",
		      is_plain_host ? "" : node_state_word(d->cluster, node));
	short_names_resume(names);
	if (details_answer_begin(d))
		details_answer_dry_run(d, "safe to reboot?", DRY_RUN_STOP, node->name, NULL);
	DETAILS_PROBLEMS_OF(d, related_problems_of_node(d->wc, node, d->arena));
	add_applications(d, node->name);
	details_node_add_stores(d, node->name);
	if (is_plain_host)
		add_servers(d, node);
	else
		details_node_add_member(d, node);
	details_events(d, node->name);
	details_logs(d, node->name);
}
