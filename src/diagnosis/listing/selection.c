/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the parts of the configuration that match a name given to `holter config`. */

#include "diagnosis/listing/selection.h"

#include <regex.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/listing/depends.h"
#include "model/cib_option.h"
#include "model/names.h"

static const char *const sections[] = { "resources", "constraints", "properties", "defaults",
					"fencing",   "nodes",       "tags" };

bool selection_is_fencing(const struct cib *cib, const struct cib_resource *r)
{
	const struct cib_resource *end = cib->resources + cib->resource_count;
	const struct cib_resource *top = cib_top(cib, r);
	bool found = false;
	for (const struct cib_resource *m = top; m < end && (m == top || m->parent >= 0); m++) {
		if (m->kind == CIB_PRIMITIVE && !cib_is_fencing(m))
			return false;
		found = found || cib_is_fencing(m);
	}
	return found;
}

bool selection_has_property(const struct selection *s, const char *name)
{
	return s->properties || strcmp(cib_option_current(s->name), cib_option_current(name)) == 0;
}

/* Whether an id in a constraint, which may be NULL, names the resource, one around it or one within it. */
static bool selection_is_related(const struct cib *cib, const char *id,
				 const struct cib_resource *r)
{
	size_t count = 0;
	const char *const *ids = id == NULL ? NULL : cib_expand(&cib->tags, &id, &count);
	for (size_t i = 0; i < count; i++) {
		if (cib_is_kin(cib, r, ids[i]))
			return true;
	}
	return same_text(id, r->id);
}

bool selection_matches(const char *pattern, const char *id)
{
	regex_t regex;
	bool is_inverted = pattern[0] == '!';
	if (text_is_costly_pattern(pattern))
		return true;
	if (regcomp(&regex, pattern + is_inverted, REG_EXTENDED | REG_NOSUB) != 0)
		return false;
	bool matches = regexec(&regex, id, 0, NULL, 0) == 0;
	regfree(&regex);
	return matches != is_inverted;
}

static bool selection_constrains(const struct cib *cib, const struct cib_constraint *c,
				 const struct cib_resource *r)
{
	for (size_t s = 0; s < c->set_count; s++) {
		for (size_t i = 0; i < c->sets[s].resource_count; i++) {
			if (selection_is_related(cib, c->sets[s].resources[i], r))
				return true;
		}
	}
	return selection_is_related(cib, c->resource, r) || selection_is_related(cib, c->with, r) ||
	       (c->pattern != NULL && selection_matches(c->pattern, cib_top(cib, r)->id));
}

static bool selection_is_section(const struct selection *s, const char *section)
{
	return same_or_any(s->name, section);
}

static bool selection_has_device(const struct cib_level *level, const char *id)
{
	size_t len = strlen(id);
	for (const char *at = level->devices; at != NULL; at = strchr(at, ',')) {
		at += strspn(at, ", ");
		if (strcspn(at, ", ") == len && strncmp(at, id, len) == 0)
			return true;
	}
	return false;
}

static void selection_mark(struct selection *s)
{
	const struct cib *cib = s->cib;
	const struct cib_resource *named = s->resource;
	bool is_fencing = false;
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *r = &cib->resources[i];
		if (r->parent < 0)
			is_fencing = selection_is_fencing(cib, r);
		s->resources[i] = selection_is_section(s, is_fencing ? "fencing" : "resources") ||
				  (named != NULL && cib_is_within(cib, r, named));
	}
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		s->constraints[i] =
			selection_is_section(s, "constraints") || same_text(c->id, s->name) ||
			same_text(c->node, s->name) || same_text(c->ticket, s->name) ||
			same_text(c->resource, s->name) || same_text(c->with, s->name) ||
			(named != NULL && selection_constrains(cib, c, named));
	}
	for (size_t i = 0; i < cib->node_count; i++)
		s->nodes[i] =
			selection_is_section(s, "nodes") || same_text(cib->nodes[i].name, s->name);
	for (size_t i = 0; i < cib->level_count; i++) {
		const struct cib_level *level = &cib->levels[i];
		s->levels[i] = selection_is_section(s, "fencing") ||
			       same_text(level->id, s->name) || same_text(level->target, s->name) ||
			       (named != NULL && selection_has_device(level, named->id));
	}
	/* The CIB's list also has the templates. */
	for (size_t i = 0; i < cib->tags.count; i++) {
		const char *id = cib->tags.items[i].id;
		s->tags[i] = cib_resource_find(cib, id) == NULL &&
			     (selection_is_section(s, "tags") || same_text(id, s->name));
	}
	s->properties = selection_is_section(s, "properties");
	s->defaults = selection_is_section(s, "defaults") ||
		      text_is_choice("rsc_defaults|op_defaults", s->name);
}

static void selection_add_name(struct vec *names, const char *name)
{
	if (name != NULL)
		VEC_PUSH(names, const char *, name);
}

/* All that can be selected, ending with NULL. */
static const char *const *selection_names(const struct cib *cib, struct arena *arena)
{
	struct vec names = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(sections); i++)
		selection_add_name(&names, sections[i]);
	for (size_t i = 0; i < cib->resource_count; i++)
		selection_add_name(&names, cib->resources[i].id);
	for (size_t i = 0; i < cib->constraint_count; i++) {
		selection_add_name(&names, cib->constraints[i].id);
		selection_add_name(&names, cib->constraints[i].ticket);
	}
	for (size_t i = 0; i < cib->node_count; i++)
		selection_add_name(&names, cib->nodes[i].name);
	for (size_t i = 0; i < cib->level_count; i++)
		selection_add_name(&names, cib->levels[i].id);
	for (size_t i = 0; i < cib->tags.count; i++)
		selection_add_name(&names, cib->tags.items[i].id);
	for (size_t i = 0; i < cib->properties.count; i++)
		selection_add_name(&names, cib->properties.items[i].name);
	for (const char *const *name =
		     cib_option_names(CIB_OPTION_PROPERTY, cib_features(cib->feature_set), arena);
	     *name != NULL; name++)
		selection_add_name(&names, *name);
	selection_add_name(&names, "rsc_defaults");
	selection_add_name(&names, "op_defaults");
	VEC_PUSH(&names, const char *, NULL);
	return vec_give(&names, sizeof(const char *), arena);
}

static bool selection_check_name(const struct cib *cib, const char *name, struct arena *arena,
				 struct error *err)
{
	const char *const *names = selection_names(cib, arena);
	if (slice_is_one_of(slice_of(name), names))
		return true;
	const char *nearest = text_nearest(name, names);
	if (nearest != NULL)
		return error_set(err, "%s is not in the configuration; did you mean %s?", name,
				 nearest);
	return error_set(
		err,
		"%s is not in the configuration; specify an id, a node, a property, or one of "
		"resources, constraints, properties, defaults, fencing, nodes and tags",
		name);
}

bool selection_make(struct selection *out, const struct cib *cib, const char *name,
		    struct arena *arena, struct error *err)
{
	size_t resource = name_find_instance(&cib->resource_ids, name);
	if (name != NULL && resource == MAP_NONE && !selection_check_name(cib, name, arena, err))
		return false;
	*out = (struct selection){
		.cib = cib,
		.name = name,
		.resource = resource == MAP_NONE ? NULL : &cib->resources[resource],
		.resources = arena_array(arena, cib->resource_count, sizeof(bool)),
		.constraints = arena_array(arena, cib->constraint_count, sizeof(bool)),
		.nodes = arena_array(arena, cib->node_count, sizeof(bool)),
		.levels = arena_array(arena, cib->level_count, sizeof(bool)),
		.tags = arena_array(arena, cib->tags.count, sizeof(bool)),
	};
	selection_mark(out);
	return true;
}
