/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers the previous value of each changed setting, so that a bad change can be reverted. */

#include "diagnosis/changes/old_values.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/cib_option.h"
#include "model/cluster.h"
#include "model/network/action_note_list.h"

/* An operator may try several values within this time: the value before the first of them is kept. */
#define TRIES_MS INT64_C(1800000)

/* Operators change few settings in the days that holter remembers. */
#define OLD_VALUES_MOST 200

/* A change is seen within this time, by a clock that may differ from the operator's. */
#define SEEN_MS INT64_C(5000)
#define SKEW_MS INT64_C(3000)

/* Comparing more rows of HAProxy would delay a key. */
#define ROWS_MOST 5000

struct kept_former {
	struct arena *arena;
	struct old_value *old_value;
};

#define X(id, word) word,
static const char *const kind_words[] = { OLD_VALUE_KINDS(X) };
#undef X

const char *old_values_kind_word(enum old_value_kind kind)
{
	return kind_words[kind];
}

enum old_value_kind old_values_kind_find(const char *word)
{
	size_t kind = 0;
	while (kind < OLD_VALUE_KIND_COUNT && !same_text(kind_words[kind], word))
		kind++;
	return (enum old_value_kind)kind;
}

const struct old_value *old_values_at(const struct old_values *old_values, size_t index)
{
	return ((const struct kept_former *)old_values->kept.items)[index].old_value;
}

struct old_value *old_values_copy(const struct old_value *old_value, struct arena *arena)
{
	struct old_value *copy = arena_copy(arena, old_value, 1, sizeof(*copy));
	const char **texts[] = { &copy->owner, &copy->part, &copy->name,  &copy->was,
				 &copy->is,    &copy->by,   &copy->action };
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		*texts[i] = arena_strdup(arena, *texts[i]);
	return copy;
}

/* Keeping changes. */

static void old_values_drop(struct old_values *old_values, struct kept_former *kept)
{
	const struct kept_former *last = vec_last(&old_values->kept, sizeof(*last));
	arena_free(kept->arena);
	memmove(kept, kept + 1, (size_t)(last - kept) * sizeof(*kept));
	old_values->kept.count--;
}

static struct kept_former *old_values_find(const struct old_values *old_values,
					   const struct old_value *like)
{
	VEC_FOREACH (struct kept_former, kept, &old_values->kept) {
		const struct old_value *f = kept->old_value;
		if (f->kind == like->kind && same_text(f->name, like->name) &&
		    (f->kind == OLD_VALUE_CONSTRAINT ||
		     (same_or_none(f->owner, like->owner) && same_or_none(f->part, like->part))))
			return kept;
	}
	return NULL;
}

/* Continues the last change of a setting with the next one. False if no former value that has worked is left. */
static bool old_values_merge(const struct old_value *last, struct old_value *next)
{
	const bool is_another_try =
		next->was_failing || (!last->is_return && next->at_ms - last->at_ms < TRIES_MS);
	if (same_or_none(last->was, next->is)) {
		next->is_return = true;
		return !next->was_failing;
	}
	if (is_another_try)
		next->was = last->was;
	return true;
}

static void old_values_note_latest(struct old_values *old_values, const struct old_value *change)
{
	if (old_values->latest != NULL && change->at_ms < old_values->latest->at_ms)
		return;
	struct arena *arena = arena_new();
	old_values->latest = old_values_copy(change, arena);
	arena_free(old_values->latest_arena);
	old_values->latest_arena = arena;
}

void old_values_note(struct old_values *old_values, const struct old_value *change)
{
	struct kept_former *last = old_values_find(old_values, change);
	struct old_value next = *change;
	/* Recalled changes are read after the first observed ones, and from several sources. */
	if (last != NULL && change->is_recalled &&
	    (change->at_ms < last->old_value->at_ms ||
	     same_or_none(change->is, last->old_value->is)))
		return;
	old_values->is_new = true;
	/* One change can be both recalled and observed. */
	if (last != NULL)
		next.earlier_ms = same_or_none(last->old_value->is, change->was)
					  ? last->old_value->at_ms
					  : last->old_value->earlier_ms;
	old_values_note_latest(old_values, &next);
	struct kept_former kept = { .arena = NULL };
	if (last == NULL ? !change->was_failing : old_values_merge(last->old_value, &next)) {
		kept.arena = arena_new();
		kept.old_value = old_values_copy(&next, kept.arena);
	}
	if (last != NULL)
		old_values_drop(old_values, last);
	if (kept.arena == NULL)
		return;
	if (old_values->kept.count == OLD_VALUES_MOST)
		old_values_drop(old_values, old_values->kept.items);
	VEC_PUSH(&old_values->kept, struct kept_former, kept);
}

void old_values_done(struct old_values *old_values)
{
	arena_free(old_values->latest_arena);
	old_values->latest_arena = NULL;
	old_values->latest = NULL;
	VEC_FOREACH (struct kept_former, kept, &old_values->kept)
		arena_free(kept->arena);
	vec_done(&old_values->kept);
	old_values->is_new = false;
}

/* Comparing configurations. */

struct comparison {
	struct old_values *old_values;
	const struct cib *older;
	const struct cib *newer;
	const struct cluster *before; /* NULL: the status is unknown */
	struct old_value common; /* what all changes share */
	struct arena *scratch;
};

/* crm_mon's last status. A helper's is newer, but does not show which change it comes after. */
static const struct pacemaker *old_values_polled_status(const struct cluster *cluster)
{
	const struct snapshot_source *source =
		snapshot_source_find(cluster->snapshot, "pacemaker", 0);
	if (source == NULL || source->section == NULL || source->section->beside == NULL)
		return cluster->pacemaker;
	return source->section->whole->data.pacemaker;
}

/* Whether a resource is down after a failure. */
static bool old_values_is_failing(const struct cluster *cluster, const char *id)
{
	const struct pacemaker *pacemaker = cluster == NULL ? NULL : cluster->pacemaker;
	size_t i = pacemaker == NULL ? CLUSTER_NONE : cluster_resource_first(cluster, id);
	if (i == CLUSTER_NONE || pcmk_is_running(&pacemaker->resources[i]))
		return false;
	const struct pacemaker *polled = old_values_polled_status(cluster);
	for (size_t f = 0; f < polled->failure_count; f++) {
		if (cluster_resource_first(cluster, polled->failures[f].resource) == i)
			return true;
	}
	return false;
}

/* The CIB is fetched once the status shows a change, so that status can already have its effect. */
static bool old_values_is_status_ahead(const struct comparison *c)
{
	const char *changed = c->before->pacemaker->summary.last_change.text;
	return same_text(changed, c->newer->last_written.text) &&
	       !same_text(changed, c->older->last_written.text);
}

/* Agents keep their state in properties and node attributes, and sites their notes in meta attributes. */
static bool old_values_is_setting(const struct cib *cib, const struct old_value *f)
{
	const struct cib_option *option;
	switch (f->kind) {
	case OLD_VALUE_META: return cib_option_is_meta(f->name);
	case OLD_VALUE_PROPERTY:
		option = cib_option_find(CIB_OPTION_PROPERTY, 0, f->name);
		return option != NULL && !option->generated;
	case OLD_VALUE_NODE_ATTRIBUTE:
		return text_is_choice("standby|maintenance", f->name) ||
		       cib_asks_for_attribute(cib, f->name);
	default: return true;
	}
}

static void old_values_add(const struct comparison *c, struct old_value change)
{
	if (same_or_none(change.was, change.is) || !old_values_is_setting(c->newer, &change))
		return;
	change.by = c->common.by;
	change.at_ms = c->common.at_ms;
	change.is_recalled = c->common.is_recalled;
	change.was_failing =
		(change.kind == OLD_VALUE_PARAMETER || change.kind == OLD_VALUE_OPERATION) &&
		old_values_is_failing(c->before, change.owner) && !old_values_is_status_ahead(c);
	old_values_note(c->old_values, &change);
}

/* Whether the value of a pair is known. NULL, which is no pair, is. */
static bool old_values_is_open(const struct cib_pair *pair)
{
	return pair == NULL || (!pair->masked && !pair->conditional);
}

static const char *old_values_own_value(const struct cib_pair *pair)
{
	return pair == NULL || pair->from != NULL ? NULL : pair->value;
}

static void old_values_compare_pair(const struct comparison *c, struct old_value change,
				    const struct cib_pairs *older, const struct cib_pairs *newer)
{
	const struct cib_pair *was = cib_pair_find(older, change.name);
	const struct cib_pair *is = cib_pair_find(newer, change.name);
	change.was = old_values_own_value(was);
	change.is = old_values_own_value(is);
	if (old_values_is_open(was) && old_values_is_open(is))
		old_values_add(c, change);
}

/* `of` names the settings but for their own names. */
static void old_values_compare_pairs(const struct comparison *c, struct old_value of,
				     const struct cib_pairs *older, const struct cib_pairs *newer)
{
	for (size_t i = 0; i < older->count; i++) {
		of.name = older->items[i].name;
		if (cib_pair_find(older, of.name) == &older->items[i])
			old_values_compare_pair(c, of, older, newer);
	}
	for (size_t i = 0; i < newer->count; i++) {
		of.name = newer->items[i].name;
		if (cib_pair_find(older, of.name) == NULL &&
		    cib_pair_find(newer, of.name) == &newer->items[i])
			old_values_compare_pair(c, of, older, newer);
	}
}

/* Whether an operation is the one that `holter do` calls "start" or "monitor:10s". */
static bool old_values_is_operation(const struct cib_operation *op, const char *selector)
{
	const size_t len = strcspn(selector, ":");
	const int64_t interval_ms = selector[len] == ':' ? value_ms(selector + len + 1, 0) : 0;
	return op->name != NULL && slice_is((struct slice){ selector, len }, op->name) &&
	       value_ms(op->interval, 0) == interval_ms;
}

static const struct cib_pairs *old_values_operation_pairs(const struct cib_resource *r,
							  const char *selector)
{
	static const struct cib_pairs none;
	for (size_t i = 0; i < r->operation_count; i++) {
		if (r->operations[i].from == NULL &&
		    old_values_is_operation(&r->operations[i], selector))
			return &r->operations[i].attributes;
	}
	return &none;
}

static void old_values_compare_operation(const struct comparison *c,
					 const struct cib_resource *older,
					 const struct cib_resource *newer,
					 const struct cib_operation *op)
{
	static const char *const names[] = { "timeout", "on-fail", "enabled", "start-delay" };
	struct old_value change = { .kind = OLD_VALUE_OPERATION,
				    .owner = newer->id,
				    .part = op->name };
	if (value_ms(op->interval, 0) > 0)
		change.part = arena_printf(c->scratch, "%s:%s", op->name, op->interval);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		change.name = names[i];
		old_values_compare_pair(c, change, old_values_operation_pairs(older, change.part),
					old_values_operation_pairs(newer, change.part));
	}
}

static bool old_values_is_same_operation(const struct cib_operation *a,
					 const struct cib_operation *b)
{
	return same_text(a->name, b->name) && value_ms(a->interval, 0) == value_ms(b->interval, 0);
}

static void old_values_compare_operations(const struct comparison *c,
					  const struct cib_resource *older,
					  const struct cib_resource *newer)
{
	for (size_t i = 0; i < newer->operation_count; i++) {
		if (newer->operations[i].name != NULL)
			old_values_compare_operation(c, older, newer, &newer->operations[i]);
	}
	for (size_t i = 0; i < older->operation_count; i++) {
		const struct cib_operation *op = &older->operations[i];
		/* Without a recurring operation, nothing can time out. */
		bool is_gone = op->name != NULL && value_ms(op->interval, 0) == 0;
		for (size_t k = 0; is_gone && k < newer->operation_count; k++)
			is_gone = !old_values_is_same_operation(op, &newer->operations[k]);
		if (is_gone)
			old_values_compare_operation(c, older, newer, op);
	}
}

static void old_values_compare_resources(const struct comparison *c)
{
	for (size_t i = 0; i < c->newer->resource_count; i++) {
		const struct cib_resource *is = &c->newer->resources[i];
		/* Most resources have the same index in both. */
		const bool is_there = i < c->older->resource_count &&
				      same_text(c->older->resources[i].id, is->id);
		const struct cib_resource *was =
			is_there ? &c->older->resources[i] : cib_resource_find(c->older, is->id);
		if (was == NULL)
			continue;
		old_values_compare_pairs(
			c, (struct old_value){ .kind = OLD_VALUE_PARAMETER, .owner = is->id },
			&was->parameters, &is->parameters);
		old_values_compare_pairs(
			c, (struct old_value){ .kind = OLD_VALUE_META, .owner = is->id },
			&was->meta, &is->meta);
		old_values_compare_operations(c, was, is);
	}
}

/* One of the two may be NULL. */
static void old_values_add_constraint(const struct comparison *c, const struct cib_constraint *was,
				      const struct cib_constraint *is)
{
	const struct cib_constraint *named = is == NULL ? was : is;
	if (named->id != NULL)
		old_values_add(c, (struct old_value){ .kind = OLD_VALUE_CONSTRAINT,
						      .owner = named->resource,
						      .part = named->with,
						      .name = named->id,
						      .was = was == NULL ? NULL : was->xml,
						      .is = is == NULL ? NULL : is->xml });
}

static void old_values_compare_constraints(const struct comparison *c)
{
	const struct cib *older = c->older;
	bool *is_kept = arena_array(c->scratch, older->constraint_count, sizeof(*is_kept));
	struct map indexes = { 0 };
	for (size_t i = 0; i < older->constraint_count; i++)
		map_add(&indexes, text_or(older->constraints[i].id, ""), i);
	for (size_t i = 0; i < c->newer->constraint_count; i++) {
		const struct cib_constraint *is = &c->newer->constraints[i];
		const size_t index = map_get(&indexes, is->id);
		if (index != MAP_NONE)
			is_kept[index] = true;
		old_values_add_constraint(c, index == MAP_NONE ? NULL : &older->constraints[index],
					  is);
	}
	for (size_t i = 0; i < older->constraint_count; i++) {
		if (!is_kept[i])
			old_values_add_constraint(c, &older->constraints[i], NULL);
	}
	map_done(&indexes);
}

static void old_values_compare_nodes(const struct comparison *c)
{
	for (size_t i = 0; i < c->newer->node_count; i++) {
		const struct cib_node *is = &c->newer->nodes[i];
		const struct cib_node *was = cib_node_find(c->older, is->name);
		const struct old_value of = { .kind = OLD_VALUE_NODE_ATTRIBUTE, .owner = is->name };
		if (was != NULL)
			old_values_compare_pairs(c, of, &was->attributes, &is->attributes);
	}
}

/* A CIB has only the author of its last change. */
static const char *old_values_author(const struct cib *older, const struct cib *newer,
				     struct arena *arena)
{
	const char *tool = newer->update_client;
	const char *node = newer->update_origin;
	if (newer->update_user == NULL || pcmk_is_own_change(newer->update_user, tool))
		return NULL;
	return arena_printf(arena, "%s%s%s%s", newer->epoch - older->epoch > 1 ? "possibly " : "",
			    newer->update_user, arena_prefixed(arena, " via ", tool),
			    arena_prefixed(arena, " on ", node));
}

static void old_values_compare_cibs(struct comparison c)
{
	const struct cib *older = c.older;
	const struct cib *newer = c.newer;
	if (older == NULL || newer == NULL || older == newer)
		return;
	c.scratch = arena_new();
	c.common.by = old_values_author(older, newer, c.scratch);
	old_values_compare_pairs(&c, (struct old_value){ .kind = OLD_VALUE_PROPERTY },
				 &older->properties, &newer->properties);
	old_values_compare_pairs(
		&c, (struct old_value){ .kind = OLD_VALUE_DEFAULT, .part = "rsc_defaults" },
		&older->resource_defaults, &newer->resource_defaults);
	old_values_compare_pairs(
		&c, (struct old_value){ .kind = OLD_VALUE_DEFAULT, .part = "op_defaults" },
		&older->operation_defaults, &newer->operation_defaults);
	old_values_compare_nodes(&c);
	old_values_compare_resources(&c);
	old_values_compare_constraints(&c);
	arena_free(c.scratch);
}

void old_values_recall(struct old_values *old_values, const struct cib *older,
		       const struct cib *newer, int64_t at_ms)
{
	old_values_compare_cibs((struct comparison){
		.old_values = old_values,
		.older = older,
		.newer = newer,
		.common = { .at_ms = at_ms, .is_recalled = true },
	});
}

/* The pairs among which a setting is, or NULL. */
static const struct cib_pairs *old_values_pairs(const struct old_value *f, const struct cib *cib)
{
	const struct cib_resource *r = cib_resource_find(cib, f->owner);
	const struct cib_node *node;
	switch (f->kind) {
	case OLD_VALUE_PARAMETER: return r == NULL ? NULL : &r->parameters;
	case OLD_VALUE_META: return r == NULL ? NULL : &r->meta;
	case OLD_VALUE_OPERATION:
		return r == NULL || f->part == NULL ? NULL : old_values_operation_pairs(r, f->part);
	case OLD_VALUE_PROPERTY: return &cib->properties;
	case OLD_VALUE_NODE_ATTRIBUTE:
		node = cib_node_find(cib, f->owner);
		return node == NULL ? NULL : &node->attributes;
	case OLD_VALUE_DEFAULT:
		return same_text(f->part, "op_defaults") ? &cib->operation_defaults
							 : &cib->resource_defaults;
	default: return NULL;
	}
}

bool old_values_is_in_effect(const struct old_value *old_value, const struct cib *cib)
{
	if (old_value->kind == OLD_VALUE_CONSTRAINT)
		return (FIND_BY(cib->constraints, cib->constraint_count, id, old_value->name) !=
			NULL) == (old_value->is != NULL);
	const struct cib_pairs *pairs = old_values_pairs(old_value, cib);
	const struct cib_pair *pair = pairs == NULL ? NULL : cib_pair_find(pairs, old_value->name);
	return pairs != NULL && old_values_is_open(pair) && old_values_is_setting(cib, old_value) &&
	       same_or_none(old_values_own_value(pair), old_value->is);
}

/* Comparing HAProxy's rows. */

/* Whether each HAProxy is the same process in both, so that only a runtime command can have changed it. */
static bool old_values_has_same_processes(const struct snapshot *before, const struct snapshot *now)
{
	if (before->source_count != now->source_count)
		return false;
	for (size_t i = 0; i < now->source_count; i++) {
		const struct section *was = before->sources[i].section;
		const struct section *is = now->sources[i].section;
		if (now->sources[i].section_kind != SECTION_HAPROXY || was == is)
			continue;
		if (was == NULL || is == NULL || was->kind != SECTION_HAPROXY)
			return false;
		const struct hap_info *older = was->data.haproxy->info;
		const struct hap_info *newer = is->data.haproxy->info;
		if (older == NULL || newer == NULL || older->pid != newer->pid ||
		    older->uptime_s > newer->uptime_s)
			return false;
	}
	return true;
}

static void old_values_add_number(struct old_values *old_values, struct old_value change,
				  int64_t was, int64_t is)
{
	char texts[2][24];
	snprintf(texts[0], sizeof(texts[0]), "%" PRId64, was);
	snprintf(texts[1], sizeof(texts[1]), "%" PRId64, is);
	change.was = texts[0];
	change.is = texts[1];
	old_values_note(old_values, &change);
}

static void old_values_compare_row(struct old_values *old_values, const struct hap_row *was,
				   const struct hap_row *is, int64_t now_ms)
{
	const int64_t weights[] = { was->numbers[HAP_WEIGHT], is->numbers[HAP_WEIGHT] };
	const int64_t limits[] = { was->numbers[HAP_SLIM], is->numbers[HAP_SLIM] };
	const bool is_server = is->type == HAP_SERVER;
	struct old_value change = { .kind = OLD_VALUE_RUNTIME,
				    .owner = is->proxy,
				    .part = is_server ? is->name : NULL,
				    .at_ms = now_ms };
	/* Agent checks change weights all the time, but only a weight of 0 takes a server out. */
	change.name = "weight";
	if (is_server && weights[0] > 0 && weights[1] == 0)
		old_values_add_number(old_values, change, weights[0], weights[1]);
	change.name = "maxconn";
	if (is->type != HAP_BACKEND && limits[0] > 0 && limits[1] > 0 && limits[0] != limits[1])
		old_values_add_number(old_values, change, limits[0], limits[1]);
	change.name = "address";
	change.was = was->texts[HAP_ADDR];
	change.is = is->texts[HAP_ADDR];
	if (is_server && change.was != NULL && change.is != NULL &&
	    strcmp(change.was, change.is) != 0)
		old_values_note(old_values, &change);
}

static void old_values_compare_rows(struct old_values *old_values, const struct cluster *before,
				    const struct cluster *now, int64_t now_ms)
{
	if (now->proxy_count != before->proxy_count || now->proxy_count > ROWS_MOST ||
	    !old_values_has_same_processes(before->snapshot, now->snapshot))
		return;
	for (size_t i = 0; i < now->proxy_count; i++) {
		const struct hap_row *was = before->proxies[i].row;
		const struct hap_row *is = now->proxies[i].row;
		if (was != is && was->type == is->type && same_text(was->name, is->name) &&
		    same_text(was->proxy, is->proxy))
			old_values_compare_row(old_values, was, is, now_ms);
	}
}

/* Crediting actions. The CIB names only root and a tool, and a note can be read after its change. */

/* An action owns the first change of each setting that its note names. A further one may be its own
 * while it runs, as when a move removes its constraint, and afterward is somebody else's. */
static void old_values_credit_to(struct old_value *f, struct arena *arena,
				 const struct action_note *note)
{
	const bool is_first = f->earlier_ms < note->id;
	const int64_t until_ms = note->id + action_note_span_ms(note) + is_first * SEEN_MS;
	if (f->action != NULL || f->at_ms > until_ms)
		return;
	const char *doubt = is_first ? "" : "possibly ";
	f->by = arena_printf(arena, "%s%s", doubt, note->user);
	f->action = arena_printf(arena, "%s%s", doubt, action_note_author(note, NULL, arena));
	f->is_intended = is_first;
}

static void old_values_credit(struct old_value *f, struct arena *arena,
			      const struct action_notes *notes, struct arena *scratch)
{
	const char *prefix = arena_printf(scratch, "%s@", f->name);
	for (size_t i = 0; i < notes->count; i++) {
		const struct action_note *note = &notes->items[i];
		if (!text_has_word(note->changed, f->name) &&
		    !action_note_has(note->changed, prefix, f->owner))
			continue;
		if (f->at_ms >= note->id - SKEW_MS) {
			old_values_credit_to(f, arena, note);
		} else if (note->outcome == NOTE_DONE) {
			/* It has changed the setting since, so whoever has restored it was not seen. */
			f->by = f->action = NULL;
			f->is_intended = false;
			return;
		}
	}
}

static void old_values_credit_all(struct old_values *old_values, const struct cluster *cluster)
{
	if (old_values->latest == NULL)
		return;
	struct arena *scratch = arena_new();
	const struct action_notes notes = action_note_list(cluster, scratch);
	old_values_credit(old_values->latest, old_values->latest_arena, &notes, scratch);
	VEC_FOREACH (struct kept_former, kept, &old_values->kept)
		old_values_credit(kept->old_value, kept->arena, &notes, scratch);
	arena_free(scratch);
}

const char *old_values_operator(const struct old_values *old_values, int64_t changed_ms)
{
	const struct old_value *latest = old_values->latest;
	if (latest == NULL || latest->action == NULL || llabs(changed_ms - latest->at_ms) > SEEN_MS)
		return NULL;
	return latest->by;
}

void old_values_compare(struct old_values *old_values, const struct cluster *before,
			const struct cluster *now, int64_t now_ms)
{
	old_values_compare_cibs((struct comparison){
		.old_values = old_values,
		.older = before->cib,
		.newer = now->cib,
		.before = before,
		.common = { .at_ms = now_ms },
	});
	old_values_compare_rows(old_values, before, now, now_ms);
	old_values_credit_all(old_values, now);
}
