/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds two resources that manage the same address, device, configuration file or systemd unit. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/check.h"
#include "diagnosis/review/list.h"

/* A thing that a resource manages. */
struct managed {
	const char *value;
	const char *parameter; /* NULL: it is the type of the resource */
	const char *what;
};

/* Whether several resources may mount a file system. */
static bool unique_can_share_mount(const struct cib_resource *resource)
{
	const char *options = cib_value(&resource->parameters, "options");
	return profile_agents_sharing(cib_value(&resource->parameters, "fstype")) != SHARING_NONE ||
	       text_contains(options, "bind");
}

/* Finds the next thing that a resource manages; false: none. `*at` begins at 0. */
static bool unique_next_managed(const struct cib_resource *resource, size_t *at,
				struct managed *out)
{
	if (*at == 0 && text_is_choice("systemd|lsb|service|upstart", resource->class_name) &&
	    resource->type != NULL) {
		*out = (struct managed){ resource->type, NULL, "service" };
		*at = PROFILE_PARAMETERS;
		return true;
	}
	const struct profile_unique *unique = profile_agents_find_stock(resource->agent)->unique;
	while (*at < PROFILE_PARAMETERS && unique[*at].parameter != NULL) {
		size_t i = (*at)++;
		const char *value = cib_value(&resource->parameters, unique[i].parameter);
		bool may_share = strcmp(unique[i].parameter, "device") == 0 &&
				 unique_can_share_mount(resource);
		if (text_is_empty(value) || may_share)
			continue;
		*out = (struct managed){ value, unique[i].parameter, unique[i].what };
		return true;
	}
	return false;
}

/* Whether a colocation of one resource, or of one that contains it, keeps it with the other (`apart`: away from it). */
static bool unique_is_tied(const struct review *review, const struct cib_resource *a,
			   const struct cib_resource *b, bool apart)
{
	const struct cluster *cluster = review->cluster;
	const struct cib *cib = review->cib;
	for (; a != NULL; a = cib_parent(cib, a)) {
		size_t at = map_get(&cluster->hard_constraints_of, a->id);
		for (; at != MAP_NONE; at = (size_t)cluster->hard_constraints[at].next - 1) {
			const struct hard_constraint *constraint = &cluster->hard_constraints[at];
			for (size_t i = 0; constraint->apart == apart && !constraint->order &&
					   i < constraint->with_count;
			     i++) {
				if (cib_is_within(cib, b,
						  cib_resource_find(cib, constraint->with[i])))
					return true;
			}
		}
	}
	return false;
}

static bool unique_is_either_tied(const struct review *review, const struct cib_resource *a,
				  const struct cib_resource *b, bool apart)
{
	return unique_is_tied(review, a, b, apart) || unique_is_tied(review, b, a, apart);
}

/* Whether two resources may manage the same thing: they replace each other on purpose, are parts of one file system on one node, or export
 * one directory to different clients. */
static bool unique_may_share(const struct review *review, const struct cib_resource *a,
			     const struct cib_resource *b, const struct managed *managed)
{
	bool device = same_text(managed->parameter, "device");
	bool group = a->parent >= 0 && a->parent == b->parent;
	bool export = same_text(managed->parameter, "fsid");
	return unique_is_either_tied(review, a, b, true) ||
	       (export && same_text(cib_value(&a->parameters, "directory"),
				    cib_value(&b->parameters, "directory"))) ||
	       (device && (group || unique_is_either_tied(review, a, b, false)));
}

static void unique_report(struct review *review, const struct cib_resource *a,
			  const struct cib_resource *b, const struct managed *managed)
{
	size_t count_a;
	size_t count_b;
	const char *const *on_a = review_active_nodes(review, a, &count_a);
	const char *const *on_b = review_active_nodes(review, b, &count_b);
	bool now = count_a > 0 && count_b > 0 && strcmp(on_a[0], on_b[0]) != 0;
	struct finding *finding = review_add(review, b->id, "%s and %s manage the same %s, %s",
					     a->id, b->id, managed->what, managed->value);
	finding->evidence = review_text(
		review, "cib: %s%s in both%s%s%s%s", managed->parameter == NULL ? "the same " : "",
		text_or(managed->parameter, "unit"), now ? "; pacemaker: active on " : "",
		now ? on_a[0] : "", now ? " and " : "", now ? on_b[0] : "");
	if (now) {
		finding->problem =
			cib_is_address_agent(a->agent) ? PROBLEM_ADDRESS_TWICE : PROBLEM_NONE;
		finding->severity = SEVERITY_CRITICAL;
		finding->effect = "both are active now: clients reach either one at random, or "
				  "data is corrupted";
	}
	if (managed->parameter == NULL)
		finding->remedy = "delete one of the two";
	else
		finding->remedy = review_text(review, "change %s in one of the two, or delete one",
					      managed->parameter);
}

void check_same_value_twice(struct review *review)
{
	uint8_t *located = arena_array(review->arena, review->cib->resource_count, 1);
	/* Resources that location constraints name may share a value: a file system may have one resource for each site, and a unit one for
	 * controllers and one for other nodes. */
	const struct cib *cib = review->cib;
	for (size_t i = 0; i < cib->constraint_count; i++) {
		if (cib->constraints[i].kind == CIB_LOCATION &&
		    cib->constraints[i].resource != NULL)
			constraint_paths_mark_named(review, cib->constraints[i].resource, located);
	}
	struct map users = { 0 };
	for (size_t i = 0; i < review->cib->resource_count; i++) {
		const struct cib_resource *r = &review->cib->resources[i];
		struct managed managed;
		for (size_t at = 0;
		     r->kind == CIB_PRIMITIVE && unique_next_managed(r, &at, &managed);) {
			const char *key =
				review_text(review, "%s %s %s", r->agent,
					    text_or(managed.parameter, ""), managed.value);
			size_t first = map_add_or_get(&users, key, i);
			const struct cib_resource *other = &review->cib->resources[first];
			bool elsewhere = !cib_is_address_agent(r->agent) &&
					 located[review->tops[i]] != 0 &&
					 located[review->tops[first]] != 0;
			if (first != i && !elsewhere &&
			    !unique_may_share(review, other, r, &managed))
				unique_report(review, other, r, &managed);
		}
	}
	map_done(&users);
}
