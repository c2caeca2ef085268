/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lays out the CIB's configuration as the lines of `holter config`. */

#include "diagnosis/listing/listing.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/listing/depends.h"
#include "diagnosis/listing/effective.h"
#include "diagnosis/listing/phrase.h"

#define LABEL_WIDTH 13
#define STEP        2 /* columns for each level */

struct writer {
	struct effective_context c;
	struct vec lines; /* struct listing_line */
	const char *
		heading; /* that is written before the next line, so that an empty section has none */
};

static void listing_add(struct writer *w, struct listing_line line)
{
	if (w->heading != NULL) {
		VEC_ADD(&w->lines, struct listing_line, .kind = LISTING_HEADING, .has_gap = true,
			.label = "", .text = w->heading);
		line.has_gap = false;
	}
	w->heading = NULL;
	VEC_PUSH(&w->lines, struct listing_line, line);
}

static void listing_row(struct writer *w, int indent, const char *label, const char *text,
			const char *note)
{
	listing_add(
		w, (struct listing_line){ .kind = LISTING_ROW,
					  .indent = indent,
					  .text_indent = indent + (label == NULL ? 0 : LABEL_WIDTH),
					  .label = text_or(label, ""),
					  .text = text,
					  .note = note });
}

static struct listing listing_end(struct writer *w)
{
	struct listing listing = { .count = w->lines.count };
	listing.lines = vec_give(&w->lines, sizeof(struct listing_line), w->c.arena);
	return listing;
}

/* Values. */

static void listing_append_value(struct bytes *out, const struct effective *v)
{
	const char *quote = v->value[0] == '\0' || strchr(v->value, ' ') != NULL ? "\"" : "";
	bytes_join(out, " ", "%s=%s%s%s", v->name, quote, v->value, quote);
}

/* "from rsc_defaults if site eq east"; NULL for a plain value of the owner itself. */
static const char *listing_origin(const struct writer *w, const struct effective *v)
{
	struct bytes text = { 0 };
	if (v->origin == EFFECTIVE_BUILTIN)
		return "by default";
	if (v->origin == EFFECTIVE_FORCED)
		bytes_printf(&text, "because of %s", v->from);
	else if (v->from != NULL)
		bytes_printf(&text, "from %s", v->from);
	if (v->rule != NULL)
		bytes_join(&text, " ", "if %s", phrase_rule(v->rule, w->c.arena));
	if (v->applies == TRI_FALSE)
		bytes_join(&text, ", ", "not in effect");
	return text.len == 0 ? NULL : arena_take(w->c.arena, &text);
}

static void listing_value(struct writer *w, int indent, const char *label,
			  const struct effective *v)
{
	struct bytes text = { 0 };
	listing_append_value(&text, v);
	listing_row(w, indent, label, arena_take(w->c.arena, &text), listing_origin(w, v));
}

static void listing_values(struct writer *w, int indent, const char *label,
			   struct effectives values)
{
	for (size_t i = 0; i < values.count; i++)
		listing_value(w, indent, i == 0 ? label : "", &values.items[i]);
}

static void listing_operation(struct writer *w, int indent, const char *label,
			      const struct effective_operation *op)
{
	struct bytes text = { 0 };
	struct bytes note = { 0 };
	bytes_append_string(&text, op->name);
	for (size_t i = 0; i < op->values.count; i++) {
		const struct effective *v = &op->values.items[i];
		const char *origin = listing_origin(w, v);
		if (strcmp(v->name, "interval") == 0 && value_ms(v->value, -1) == 0)
			continue;
		listing_append_value(&text, v);
		if (origin != NULL)
			bytes_join(&note, "; ", "%s %s", v->name, origin);
	}
	const char *origins = note.len == 0 ? NULL : arena_take(w->c.arena, &note);
	listing_row(w, indent, label, arena_take(w->c.arena, &text), origins);
}

/* Resources. */

static const char *listing_resource_kind(const struct writer *w, const struct cib_resource *r,
					 bool names_parent)
{
	struct bytes text = { 0 };
	if (r->kind == CIB_CLONE && (r->is_master || value_true(cib_value(&r->meta, "promotable"))))
		bytes_append_string(&text, "promotable ");
	bytes_append_string(&text, r->kind == CIB_PRIMITIVE ? text_or(r->agent, "primitive")
							    : cib_kind_name(r->kind));
	if (r->kind == CIB_TEMPLATE && r->agent != NULL)
		bytes_printf(&text, " for %s", r->agent);
	if (r->template_id != NULL)
		bytes_printf(&text, ", from template %s", r->template_id);
	if (names_parent && r->parent >= 0) {
		const struct cib_resource *parent = &w->c.cib->resources[r->parent];
		bytes_printf(&text, ", in %s %s", cib_kind_name(parent->kind), parent->id);
	}
	return arena_take(w->c.arena, &text);
}

static void listing_resource(struct writer *w, const struct cib_resource *r, int depth)
{
	const struct effective_context *c = &w->c;
	int indent = STEP * (depth + 1);
	size_t count;
	listing_add(w, (struct listing_line){ .kind = LISTING_TITLE,
					      .has_gap = depth == 0,
					      .indent = indent,
					      .text_indent = indent,
					      .label = "",
					      .text = r->id,
					      .note = listing_resource_kind(w, r, depth == 0),
					      .resource = r->id });
	indent += STEP;
	if (r->description != NULL)
		listing_row(w, indent, "description", r->description, NULL);
	for (size_t i = 0; i < r->container.count; i++)
		listing_row(w, indent, i == 0 ? "container" : "",
			    arena_printf(c->arena, "%s %s", r->container.items[i].name,
					 r->container.items[i].value),
			    NULL);
	listing_values(w, indent, "parameters", effective_pairs(c, r, &r->parameters));
	listing_values(w, indent, "meta", effective_meta(c, r));
	listing_values(w, indent, "utilization", effective_pairs(c, r, &r->utilization));
	const struct effective_operation *operations = effective_operations(c, r, &count);
	for (size_t i = 0; i < count; i++)
		listing_operation(w, indent, i == 0 ? "operations" : "", &operations[i]);
}

/* The resources of one section. Pacemaker's defaults are listed for the one that is named. */
static void listing_resources(struct writer *w, const struct selection *s, bool fencing)
{
	const struct cib *cib = s->cib;
	bool is_fencing = false;
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *r = &cib->resources[i];
		int depth = 0;
		if (r->parent < 0)
			is_fencing = selection_is_fencing(cib, r);
		if (!s->resources[i] || is_fencing != fencing)
			continue;
		/* No schema allows a deeper one. */
		for (int32_t up = r->parent; up >= 0 && s->resources[up] && depth < 4;
		     up = cib->resources[up].parent)
			depth++;
		w->c.builtin = r == s->resource;
		listing_resource(w, r, depth);
	}
}

/* Dependencies. */

/* "promote then start (db-first)", "with Promoted, score 100 (near-db)" */
static void listing_append_pair(struct bytes *out, const struct constraint_pair *pair)
{
	const struct cib_constraint *c = pair->constraint;
	if (out->len > 0)
		bytes_append_string(out, "; ");
	if (c->kind == CIB_ORDER) {
		bytes_append_string(out, pair->score == 0 ? "optional order" : "order");
		const char *first = text_or(pair->first_role, "start");
		const char *then = text_or(pair->then_role, first);
		if (strcmp(first, "start") != 0 || strcmp(then, "start") != 0)
			bytes_printf(out, " %s then %s", first, then);
	} else {
		bytes_append_string(out, pair->score < 0 ? "anti-colocation" : "colocation");
		if (pair->first_role != NULL)
			bytes_printf(out, " of %s", pair->first_role);
		if (pair->then_role != NULL)
			bytes_printf(out, " with %s", pair->then_role);
		if (pair->score > -PCMK_INFINITY && pair->score < PCMK_INFINITY)
			bytes_printf(out, ", score %d", pair->score);
	}
}

static const char *listing_dependency_note(const struct dependency *d, struct arena *arena)
{
	struct bytes text = { 0 };
	if (d->group != NULL)
		bytes_printf(&text, "group %s", d->group->id);
	for (size_t i = 0; i < d->pair_count; i++)
		listing_append_pair(&text, &d->pairs[i]);
	if (d->is_cut)
		bytes_printf(&text, "; for the rest, see %s", d->resource->id);
	return arena_take(arena, &text);
}

static void listing_tree(struct writer *w, const struct cib_resource *root,
			 enum depends_direction direction)
{
	const struct dependencies tree = depends_tree(w->c.cib, root, direction, w->c.arena);
	bool is_open[DEPENDS_DEPTH_MAX] = { false };
	w->heading = direction == DEPENDS_ON ? "Depends on" : "Needed by";
	for (size_t i = 0; i < tree.count; i++) {
		const struct dependency *d = &tree.items[i];
		struct bytes branches = { 0 };
		for (int level = 0; level < d->depth; level++)
			bytes_append_string(&branches, is_open[level] ? "│  " : "   ");
		bytes_append_string(&branches, d->is_last ? "└─" : "├─");
		is_open[d->depth] = !d->is_last;
		listing_add(w,
			    (struct listing_line){ .kind = LISTING_ROW,
						   .indent = STEP,
						   .text_indent = STEP + 3 * (d->depth + 1),
						   .label = arena_take(w->c.arena, &branches),
						   .text = d->resource->id,
						   .note = listing_dependency_note(d, w->c.arena),
						   .resource = d->resource->id });
	}
}

struct listing listing_dependencies(const struct cib *cib, const struct cib_resource *r,
				    struct arena *arena)
{
	struct writer w = { .c = { .cib = cib, .arena = arena } };
	listing_tree(&w, r, DEPENDS_ON);
	listing_tree(&w, r, DEPENDS_NEEDED_BY);
	return listing_end(&w);
}

/* The other sections. */

static void listing_constraints(struct writer *w, const struct selection *s)
{
	w->heading = "Constraints";
	for (int kind = 0; kind < CIB_CONSTRAINT_KIND_COUNT; kind++) {
		for (size_t i = 0; i < s->cib->constraint_count; i++) {
			const struct cib_constraint *c = &s->cib->constraints[i];
			if (s->constraints[i] && (int)c->kind == kind)
				listing_row(w, STEP, cib_constraint_kind_name(c->kind),
					    phrase_constraint(c, w->c.arena),
					    text_or(c->id, "no id"));
		}
	}
}

static void listing_levels(struct writer *w, const struct selection *s)
{
	bool is_first = true;
	for (size_t i = 0; i < s->cib->level_count; i++) {
		const struct cib_level *level = &s->cib->levels[i];
		if (!s->levels[i])
			continue;
		listing_add(w, (struct listing_line){
				       .kind = LISTING_ROW,
				       .has_gap = is_first,
				       .indent = STEP,
				       .text_indent = STEP + LABEL_WIDTH,
				       .label = arena_printf(w->c.arena, "level %d", level->index),
				       .text = arena_printf(w->c.arena, "%s by %s",
							    phrase_level_target(level, w->c.arena),
							    text_or(level->devices, "?")),
				       .note = level->id });
		is_first = false;
	}
}

static void listing_nodes(struct writer *w, const struct selection *s)
{
	w->heading = "Nodes";
	for (size_t i = 0; i < s->cib->node_count; i++) {
		const struct cib_node *node = &s->cib->nodes[i];
		if (!s->nodes[i])
			continue;
		listing_add(w, (struct listing_line){
				       .kind = LISTING_TITLE,
				       .indent = STEP,
				       .text_indent = STEP,
				       .label = "",
				       .text = text_or(node->name, "?"),
				       .note = same_text(node->type, "remote")
						       ? "remote"
						       : arena_printf(w->c.arena, "id %s",
								      text_or(node->id, "?")) });
		listing_values(w, 2 * STEP, "attributes",
			       effective_pairs(&w->c, NULL, &node->attributes));
		listing_values(w, 2 * STEP, "utilization",
			       effective_pairs(&w->c, NULL, &node->utilization));
	}
}

static void listing_tags(struct writer *w, const struct selection *s)
{
	w->heading = "Tags";
	for (size_t i = 0; i < s->cib->tags.count; i++) {
		const struct cib_tag *tag = &s->cib->tags.items[i];
		struct bytes text = { 0 };
		if (!s->tags[i])
			continue;
		bytes_printf(&text, "%s:", tag->id);
		for (size_t k = 0; k < tag->member_count; k++)
			bytes_printf(&text, " %s", tag->members[k]);
		listing_row(w, STEP, NULL, arena_take(w->c.arena, &text), NULL);
	}
}

static void listing_properties(struct writer *w, const struct selection *s)
{
	w->c.builtin = s->name != NULL;
	const struct effectives values = effective_properties(&w->c);
	w->heading = "Properties";
	for (size_t i = 0; i < values.count; i++) {
		if (selection_has_property(s, values.items[i].name))
			listing_value(w, STEP, NULL, &values.items[i]);
	}
	if (!s->defaults)
		return;
	w->heading = "Defaults";
	listing_values(w, STEP, "resources", effective_defaults(&w->c, &s->cib->resource_defaults));
	listing_values(w, STEP, "operations",
		       effective_defaults(&w->c, &s->cib->operation_defaults));
}

struct listing listing_make(const struct selection *s, int64_t now_s, struct arena *arena)
{
	struct writer w = { .c = { .cib = s->cib, .now_s = now_s, .arena = arena },
			    .heading = "Resources" };
	listing_resources(&w, s, false);
	w.heading = "Fencing";
	listing_resources(&w, s, true);
	listing_levels(&w, s);
	listing_nodes(&w, s);
	listing_constraints(&w, s);
	if (s->resource != NULL) {
		listing_tree(&w, s->resource, DEPENDS_ON);
		listing_tree(&w, s->resource, DEPENDS_NEEDED_BY);
	}
	listing_tags(&w, s);
	listing_properties(&w, s);
	return listing_end(&w);
}
