/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page of a resource: what is wrong with it, and why it runs where it does, or does not. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/vip_uses.h"
#include "model/inventory/datastore_list.h"
#include "model/mounts/mounts.h"
#include "model/remedy.h"
#include "model/tri.h"
#include "report/tables/paths.h"
#include "report/tables/service_status.h"
#include "report/tables/words.h"
#include "views/configuration.h"
#include "views/details_page.h"

/* Members of a large clone; the view of the resources has all. */
#define MEMBERS_SHOWN 40

/* Where its target role is set: on itself, its template, what is around it, or by default. */
static void add_target_role(struct details *d, const struct cluster_resource *r)
{
	const struct cib_pair *pair =
		r->cib == NULL ? NULL : cib_pair_find(&r->cib->meta, "target-role");
	const char *role = r->pcmk->target_role;
	if (pair == NULL) {
		if (role != NULL)
			details_row(d, "target role", ROLE_TEXT, role);
		return;
	}
	if (role == NULL)
		role = pair->value;
	const struct cib_resource *from = cib_meta_set_on(d->cluster->cib, r->cib, "target-role");
	details_rowf(d, "target role", ROLE_TEXT, "%s, set %s%s %s%s", role,
		     from != NULL ? "on " : "", from != NULL ? cib_kind_name(from->kind) : "in",
		     from != NULL ? from->id : "rsc_defaults",
		     pair->conditional ? " by a rule" : "");
}

static void add_members(struct details *d, size_t index)
{
	size_t end = resource_end(d->cluster, index);
	size_t shown = 0;
	for (size_t i = index + 1; i < end; i++) {
		char scratch[SCRATCH_SIZE];
		char nodes[SCRATCH_SIZE];
		char text[SCRATCH_SIZE * 3];
		const struct cluster_resource *member = &d->cluster->resources[i];
		if (shown == MEMBERS_SHOWN)
			continue;
		snprintf(text, sizeof(text), "%s  %s  %s", member->key,
			 resource_state_word(d->wc, i, scratch),
			 resource_nodes(d->cluster, i, nodes, sizeof(nodes)));
		details_marked(d, words_resource_mark(d->wc, i), shown == 0 ? "members" : "", text);
		details_link(d, SUBJECT_RESOURCE, member->key);
		shown++;
	}
	if (end - index - 1 > shown)
		details_say(d, ROLE_DIM, "… and %zu more.", end - index - 1 - shown);
}

static void details_resource_add_mounts(struct details *d, const struct pcmk_resource *r)
{
	const struct section *section = d->cluster->snapshot->mounts;
	for (size_t i = 0; section != NULL && i < section->data.mounts->count; i++) {
		char left[FIELD_TEXT_SIZE];
		const struct mount *mount = &section->data.mounts->items[i];
		const struct mount_facts *facts = &mount->facts;
		const struct field bytes = { .type = FIELD_BYTES, .number = facts->bytes.free };
		if (!same_text(mount->resource, r->id) || !pcmk_is_on(r, mount->node))
			continue;
		if (facts->state != MOUNT_MEASURED)
			details_rowf(d, "usage", ROLE_DIM, "unknown (%s)", facts->reason);
		else if (mounts_percent(facts->bytes) >= 0)
			details_rowf(d, "usage", ROLE_TEXT, "%d%%, %s free%s",
				     mounts_percent(facts->bytes), field_text(&bytes, left),
				     facts->read_only ? ", read-only" : "");
	}
}

static void add_state(struct details *d, size_t index)
{
	const struct cluster_resource *r = &d->cluster->resources[index];
	char flags[SCRATCH_SIZE];
	details_section_of(d, "State", SECTION_PACEMAKER);
	for (uint32_t i = 0; i < r->pcmk->node_count; i++) {
		details_row(d, i == 0 ? "on" : "", ROLE_TEXT, r->pcmk->nodes[i]);
		details_link(d, SUBJECT_NODE, r->pcmk->nodes[i]);
	}
	details_row(d, "kind", ROLE_TEXT, pcmk_kind_name(r->pcmk->kind));
	details_row(d, "agent", ROLE_TEXT, r->pcmk->agent);
	details_row(d, "image", ROLE_TEXT, r->pcmk->image);
	details_row(d, "flags", ROLE_WARNING,
		    resource_flags(d->cluster, index, flags, sizeof(flags)));
	details_resource_add_mounts(d, r->pcmk);
	add_target_role(d, r);
	if (r->pcmk->parent >= 0) {
		const char *parent = d->cluster->resources[r->pcmk->parent].key;
		details_row(d, "part of", ROLE_TEXT, parent);
		details_link(d, SUBJECT_RESOURCE, parent);
	}
	if (r->cib != NULL)
		details_row(d, "description", ROLE_TEXT, r->cib->description);
	add_members(d, index);
}

/* A shutdown lock is the one reason of `crm_resource --why` that the answers lack. */
static void details_resource_add_lock(struct details *d, const char *name)
{
	const struct asked *asked = asked_find(d->wc->asked, d->wc->asked_count, SECTION_WHY, name);
	if (asked == NULL || asked->section == NULL || asked->section->data.why->locked_to == NULL)
		return;
	const char *node = asked->section->data.why->locked_to;
	details_rowf(d, "locked", ROLE_WARNING,
		     "It is locked to %s, which was shut down (shutdown-lock).", node);
	details_link(d, SUBJECT_NODE, node);
}

static void add_colocation(struct details *d, const struct why_colocation *c)
{
	details_rowf(d, "colocation", ROLE_TEXT, "%s%s%s with %s%s%s, score %s%s%s  (%s)",
		     text_or(c->role, ""), c->role != NULL ? " " : "", text_or(c->resource, "?"),
		     text_or(c->with_role, ""), c->with_role != NULL ? " " : "",
		     text_or(c->with, "?"), text_or(c->score, "?"),
		     c->node_attribute != NULL ? ", node-attribute " : "",
		     text_or(c->node_attribute, ""), text_or(c->id, "no id"));
}

static void add_asked_constraints(struct details *d, const char *name)
{
	const struct section *section = details_asked(
		d, "Active constraints", "crm_resource --constraints", SECTION_CONSTRAINTS, name);
	if (section == NULL)
		return;
	const struct why_constraints *c = section->data.constraints;
	for (size_t i = 0; i < c->location_count; i++) {
		const struct why_location *l = &c->locations[i];
		details_rowf(d, "location", ROLE_TEXT, "%s on %s, score %s  (%s)",
			     text_or(l->resource, "?"), text_or(l->node, "?"),
			     text_or(l->score, "?"), text_or(l->id, "no id"));
		details_link(d, SUBJECT_NODE, l->node);
	}
	for (size_t i = 0; i < c->colocation_count; i++)
		add_colocation(d, &c->colocations[i]);
	for (size_t i = 0; i < c->lines.count; i++)
		details_say(d, ROLE_TEXT, "%s", c->lines.items[i]);
	if (c->location_count + c->colocation_count + c->lines.count == 0)
		details_say(d, ROLE_DIM, "None.");
}

/* Whether the id in a constraint stands for a resource. */
static bool is_meant(const struct cib *cib, const char *word, const char *id)
{
	size_t count;
	const char *const *ids = cib_expand(&cib->tags, &word, &count);
	while (count > 0 && !same_text(ids[count - 1], id))
		count--;
	return count > 0;
}

/* Whether a constraint is about a resource itself or as what is around it. */
static bool holds(const struct cib *cib, const struct cib_constraint *c, const char *id)
{
	bool held = is_meant(cib, c->resource, id) || is_meant(cib, c->with, id);
	for (size_t s = 0; s < c->set_count; s++) {
		for (size_t i = 0; i < c->sets[s].resource_count; i++)
			held = held || is_meant(cib, c->sets[s].resources[i], id);
	}
	return held;
}

/* Which resources fit a pattern Pacemaker has told: one from a cluster is not run here, as it may take all memory. */
static bool is_told(const struct details *d, const struct cib_constraint *c, const char *id)
{
	const struct asked *asked =
		asked_find(d->wc->asked, d->wc->asked_count, SECTION_CONSTRAINTS, text_or(id, ""));
	if (c->pattern == NULL || asked == NULL || asked->section == NULL)
		return false;
	const struct why_constraints *told = asked->section->data.constraints;
	return FIND_BY(told->locations, told->location_count, id, c->id) != NULL;
}

static void add_configured_constraints(struct details *d, const struct cluster_resource *r)
{
	const struct cib *cib = d->cluster->cib;
	size_t shown = 0;
	if (!details_section_cib(d, "Configured constraints"))
		return;
	for (size_t c = 0; c < cib->constraint_count; c++) {
		const struct cib_constraint *constraint = &cib->constraints[c];
		bool held =
			holds(cib, constraint, r->pcmk->id) || is_told(d, constraint, r->pcmk->id);
		for (int32_t p = r->pcmk->parent; p >= 0 && !held;
		     p = d->cluster->resources[p].pcmk->parent)
			held = holds(cib, constraint, d->cluster->resources[p].pcmk->id);
		if (!held)
			continue;
		details_constraint(d, constraint);
		shown++;
	}
	if (shown == 0)
		details_say(d, ROLE_DIM, "None.");
}

static void details_resource_dependencies(struct details *d, const struct cluster_resource *r)
{
	if (r->cib == NULL)
		return;
	const struct listing listing = listing_dependencies(d->cluster->cib, r->cib, d->arena);
	for (size_t i = 0; i < listing.count; i++) {
		if (listing.lines[i].kind == LISTING_HEADING)
			details_section_cib(d, listing.lines[i].text);
		else
			view_configuration_add(d->page, d->cluster, &listing.lines[i]);
	}
}

/* The application that this resource is, or that it is around or an instance of. */
static void add_application(struct details *d, size_t index)
{
	const struct cluster *cluster = d->cluster;
	size_t unit = pcmk_unit(cluster->pacemaker, index);
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		const char *id = cluster->resources[index].pcmk->id;
		if (a->unit != unit ||
		    (index != unit && (id == NULL || strcmp(id, a->resource) != 0)))
			continue;
		details_section_of(d, a->title, SECTION_PACEMAKER);
		details_marked(d, words_application_mark(d->wc, a),
			       words_application_state(d->wc, a), words_application_text(d->wc, a));
		details_row(d, "takeover", ROLE_TEXT,
			    application_takeover_word(words_application_takeover(d->wc, a)));
		for (size_t n = 0; n < a->node_count; n++) {
			const struct application_node *part = &a->nodes[n];
			if (part->role == APPLICATION_NONE)
				continue;
			const struct datastore_list_member *member =
				datastore_list_find(cluster, a, part->node);
			details_rowf(d, part->node, ROLE_TEXT, "%s%s%s%s%s",
				     application_role_word(part->role),
				     arena_prefixed(d->arena, ", site ", part->site),
				     arena_prefixed(d->arena, ", ", part->sync),
				     member == NULL ? "" : "; server: ",
				     member == NULL ? "" : member->text);
			details_link(d, SUBJECT_NODE, part->node);
		}
		details_command(d, d->has_command ? "also" : "next", a->advice.first);
	}
}

static void details_resource_add_uses(struct details *d, size_t index)
{
	const struct path *path = world_path(d->wc);
	const char *address = vip_uses_address(path, index);
	const struct names uses = vip_uses_list(path, address);
	if (uses.count == 0)
		return;
	details_section(d, "Serves", address);
	for (size_t i = 0; i < uses.count && i < MEMBERS_SHOWN; i++) {
		const uint32_t service = path_service(path, uses.items[i]);
		if (service == PATH_NONE) {
			details_row(d, "", ROLE_TEXT, uses.items[i]);
			details_link_resource(d, uses.items[i]);
			continue;
		}
		details_marked(d, service_status_of(d->wc, service).mark, "",
			       arena_printf(d->arena, "%s  %s", uses.items[i],
					    service_status_of(d->wc, service).word));
		details_link(d, SUBJECT_PATH, uses.items[i]);
	}
	if (uses.count > MEMBERS_SHOWN)
		details_say(d, ROLE_DIM, "… and %zu more.", uses.count - MEMBERS_SHOWN);
}

void details_resource(struct details *d, size_t index)
{
	const struct cluster_resource *r = &d->cluster->resources[index];
	const char *name = details_tool_name(d->cluster, index);
	char scratch[SCRATCH_SIZE];
	char nodes[SCRATCH_SIZE];
	char way[SCRATCH_SIZE];
	details_title(d, words_resource_mark(d->wc, index),
		      details_way("Resources", r->key, way, sizeof(way)), "%s  %s",
		      resource_state_word(d->wc, index, scratch),
		      resource_nodes(d->cluster, index, nodes, sizeof(nodes)));
	details_placement_answers(d, index);
	if (name != NULL && !d->brief)
		details_resource_add_lock(d, name);
	DETAILS_PROBLEMS_OF(d, related_problems_of_resource(d->wc, index, d->arena));
	add_application(d, index);
	details_resource_add_uses(d, index);
	details_places(d, index);
	if (details_is_full(d))
		return;
	add_state(d, index);
	details_scores(d, index);
	if (name != NULL)
		add_asked_constraints(d, name);
	add_configured_constraints(d, r);
	details_resource_dependencies(d, r);
	details_history(d, index);
	details_traffic(d, index);
	details_configuration(d, index);
	if (name != NULL)
		details_events(d, name);
	if (details_log_name(d->cluster, index) != NULL)
		details_logs(d, details_log_name(d->cluster, index));
}
