/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes the cluster's configuration as text or JSON for `holter config`. */

#include "report/configuration.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/listing/depends.h"
#include "diagnosis/listing/effective.h"
#include "diagnosis/listing/listing.h"
#include "diagnosis/listing/phrase.h"
#include "model/cib_rule.h"
#include "report/json.h"
#include "report/report.h"
#include "report/sheet.h"

static int64_t configuration_now_s(const struct configuration_report *report)
{
	return report->at_ms == CLOCK_UNKNOWN ? RULE_NO_TIME : report->at_ms / 1000;
}

/* Lines are never broken or cut, so that grep finds a value with its name, and an id can be copied. */
static void configuration_put_line(FILE *out, const struct listing_line *line)
{
	fprintf(out, "%*s%s%*s", line->indent, "", line->label,
		line->text_indent - line->indent - text_width(line->label), "");
	report_put(out, "", line->text, "");
	report_put(out, "  (", line->note, ")");
	fputc('\n', out);
}

static void configuration_text(FILE *out, const void *data)
{
	const struct configuration_report *report = data;
	const struct cib *cib = report->selection.cib;
	const struct listing listing =
		listing_make(&report->selection, configuration_now_s(report), report->arena);
	struct sheet sheet = { .out = out };
	report_put(out, "", report->cluster, "");
	if (cib->epoch >= 0)
		fprintf(out, ": epoch %lld", (long long)cib->epoch);
	report_put(out, ", last changed ", cib->last_written.text, "");
	report_put(out, " by ", cib->update_user, "");
	fputc('\n', out);
	for (size_t i = 0; i < listing.count; i++) {
		const struct listing_line *line = &listing.lines[i];
		if (line->kind == LISTING_HEADING) {
			sheet_heading(&sheet, "%s", line->text);
			continue;
		}
		if (line->has_gap)
			fputc('\n', out);
		configuration_put_line(out, line);
	}
	if (listing.count == 0)
		fputs("\nNothing is configured for this.\n", out);
}

static void configuration_emit_value(struct emitter *e, const struct effective *v,
				     struct arena *arena)
{
	emit_open(e, NULL, '{', true);
	emit_text(e, "name", v->name);
	emit_text(e, "value", v->value);
	emit_text(e, "origin", effective_origin_name(v->origin));
	emit_text(e, "from", v->from);
	emit_text(e, "rule", v->rule == NULL ? NULL : phrase_rule(v->rule, arena));
	emit_truth(e, "applies", v->applies);
	emit_truth(e, "masked", tri_of(v->masked));
	emit_close(e);
}

static void configuration_emit_values(struct emitter *e, const char *key, struct effectives values,
				      struct arena *arena)
{
	emit_open(e, key, '[', false);
	for (size_t i = 0; i < values.count; i++)
		configuration_emit_value(e, &values.items[i], arena);
	emit_close(e);
}

static void configuration_emit_resource(struct emitter *e, const struct effective_context *c,
					const struct cib_resource *r)
{
	size_t count;
	const struct effective_operation *operations = effective_operations(c, r, &count);
	emit_open(e, NULL, '{', false);
	emit_text(e, "id", r->id);
	emit_text(e, "kind", cib_kind_name(r->kind));
	emit_text(e, "agent", r->agent);
	emit_text(e, "parent", r->parent < 0 ? NULL : c->cib->resources[r->parent].id);
	emit_text(e, "template", r->template_id);
	emit_text(e, "description", r->description);
	emit_truth(e, "fencing", tri_of(cib_is_fencing(r)));
	for (size_t i = json_list(e, "container"); json_next(e, &i, r->container.count);) {
		emit_text(e, "element", r->container.items[i].name);
		emit_text(e, "text", r->container.items[i].value);
	}
	configuration_emit_values(e, "parameters", effective_pairs(c, r, &r->parameters), c->arena);
	configuration_emit_values(e, "meta", effective_meta(c, r), c->arena);
	configuration_emit_values(e, "utilization", effective_pairs(c, r, &r->utilization),
				  c->arena);
	emit_open(e, "operations", '[', false);
	for (size_t i = 0; i < count; i++) {
		emit_open(e, NULL, '{', false);
		emit_text(e, "id", operations[i].id);
		emit_text(e, "name", operations[i].name);
		configuration_emit_values(e, "attributes", operations[i].values, c->arena);
		emit_close(e);
	}
	emit_close(e);
	emit_close(e);
}

static void configuration_emit_constraint(struct emitter *e, const struct cib_constraint *c,
					  struct arena *arena)
{
	emit_open(e, NULL, '{', false);
	emit_text(e, "id", c->id);
	emit_text(e, "kind", cib_constraint_kind_name(c->kind));
	emit_text(e, "resource", c->resource);
	emit_text(e, "pattern", c->pattern);
	emit_text(e, "role", c->role);
	emit_text(e, "with", c->with);
	emit_text(e, "with_role", c->with_role);
	emit_text(e, "node", c->node);
	emit_text(e, "ticket", c->ticket);
	emit_text(e, "score", c->score);
	emit_open(e, "sets", '[', true);
	for (size_t i = 0; i < c->set_count; i++)
		emit_texts(e, NULL, c->sets[i].resources, c->sets[i].resource_count);
	emit_close(e);
	emit_text(e, "text", phrase_constraint(c, arena));
	emit_text(e, "xml", c->xml);
	emit_close(e);
}

static void configuration_emit_tree(struct emitter *e, const char *key,
				    const struct configuration_report *report,
				    enum depends_direction direction)
{
	const struct selection *s = &report->selection;
	if (s->resource == NULL) {
		emit_null(e, key);
		return;
	}
	const struct dependencies tree =
		depends_tree(s->cib, s->resource, direction, report->arena);
	for (size_t i = json_list(e, key); json_next(e, &i, tree.count);) {
		const struct dependency *d = &tree.items[i];
		emit_text(e, "resource", d->resource->id);
		emit_number(e, "depth", d->depth);
		emit_text(e, "group", d->group == NULL ? NULL : d->group->id);
		emit_open(e, "constraints", '[', true);
		for (size_t k = 0; k < d->pair_count; k++)
			emit_text(e, NULL, d->pairs[k].constraint->id);
		emit_close(e);
		emit_truth(e, "cut", tri_of(d->is_cut));
	}
}

static void configuration_emit_nodes(struct emitter *e, const struct effective_context *c,
				     const struct selection *s)
{
	emit_open(e, "nodes", '[', false);
	for (size_t i = 0; i < s->cib->node_count; i++) {
		const struct cib_node *node = &s->cib->nodes[i];
		if (!s->nodes[i])
			continue;
		emit_open(e, NULL, '{', false);
		emit_text(e, "name", node->name);
		emit_text(e, "id", node->id);
		configuration_emit_values(e, "attributes",
					  effective_pairs(c, NULL, &node->attributes), c->arena);
		configuration_emit_values(e, "utilization",
					  effective_pairs(c, NULL, &node->utilization), c->arena);
		emit_close(e);
	}
	emit_close(e);
}

static void configuration_emit_levels(struct emitter *e, const struct selection *s)
{
	emit_open(e, "fencing_levels", '[', false);
	for (size_t i = 0; i < s->cib->level_count; i++) {
		const struct cib_level *level = &s->cib->levels[i];
		if (!s->levels[i])
			continue;
		emit_open(e, NULL, '{', true);
		emit_text(e, "id", level->id);
		emit_number(e, "index", level->index);
		emit_text(e, "target", level->target);
		emit_text(e, "target_pattern", level->target_pattern);
		emit_text(e, "target_attribute", level->target_attribute);
		emit_text(e, "target_value", level->target_value);
		emit_text(e, "devices", level->devices);
		emit_close(e);
	}
	emit_close(e);
}

static void configuration_emit_tags(struct emitter *e, const struct selection *s)
{
	emit_open(e, "tags", '[', false);
	for (size_t i = 0; i < s->cib->tags.count; i++) {
		const struct cib_tag *tag = &s->cib->tags.items[i];
		if (!s->tags[i])
			continue;
		emit_open(e, NULL, '{', true);
		emit_text(e, "id", tag->id);
		emit_texts(e, "members", tag->members, tag->member_count);
		emit_close(e);
	}
	emit_close(e);
}

static void configuration_emit_properties(struct emitter *e, const struct effective_context *c,
					  const struct selection *s)
{
	static const struct cib_pairs none;
	const struct effectives properties = effective_properties(c);
	emit_open(e, "properties", '[', false);
	for (size_t i = 0; i < properties.count; i++) {
		if (selection_has_property(s, properties.items[i].name))
			configuration_emit_value(e, &properties.items[i], c->arena);
	}
	emit_close(e);
	configuration_emit_values(
		e, "resource_defaults",
		effective_defaults(c, s->defaults ? &s->cib->resource_defaults : &none), c->arena);
	configuration_emit_values(
		e, "operation_defaults",
		effective_defaults(c, s->defaults ? &s->cib->operation_defaults : &none), c->arena);
}

static void configuration_json(struct emitter *e, const void *data)
{
	const struct configuration_report *report = data;
	const struct selection *s = &report->selection;
	const struct effective_context c = { .cib = s->cib,
					     .now_s = configuration_now_s(report),
					     .builtin = true,
					     .arena = report->arena };
	emit_text(e, "cluster", report->cluster);
	emit_time(e, "time", report->at_ms);
	emit_number(e, "epoch", s->cib->epoch);
	emit_open(e, "resources", '[', false);
	for (size_t i = 0; i < s->cib->resource_count; i++) {
		if (s->resources[i])
			configuration_emit_resource(e, &c, &s->cib->resources[i]);
	}
	emit_close(e);
	emit_open(e, "constraints", '[', false);
	for (size_t i = 0; i < s->cib->constraint_count; i++) {
		if (s->constraints[i])
			configuration_emit_constraint(e, &s->cib->constraints[i], c.arena);
	}
	emit_close(e);
	configuration_emit_tree(e, "depends_on", report, DEPENDS_ON);
	configuration_emit_tree(e, "needed_by", report, DEPENDS_NEEDED_BY);
	configuration_emit_levels(e, s);
	configuration_emit_nodes(e, &c, s);
	configuration_emit_tags(e, s);
	configuration_emit_properties(e, &c, s);
}

bool configuration_write(const struct configuration_report *report, const char *format, FILE *out,
			 struct error *err)
{
	const struct report_content content = { .data = report,
						.schema = "holter-config/1",
						.json = configuration_json,
						.text = configuration_text };
	return report_write(&content, format, out, err);
}
