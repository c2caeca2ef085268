/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Constraints that contradict one another, have no effect, or are missing between storage and its users. */

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/review/check.h"
#include "diagnosis/review/list.h"
#include "model/pacemaker.h"

static bool constraints_is_plain(const struct constraint_pair *pair)
{
	return pair->first_role == NULL && pair->then_role == NULL;
}

/* Sorts by the two resources, in either direction, then by descending score. */
static int constraints_by_pair(const void *a, const void *b)
{
	const struct constraint_pair *x = *(const struct constraint_pair *const *)a;
	const struct constraint_pair *y = *(const struct constraint_pair *const *)b;
	if (MIN(x->first, x->then) != MIN(y->first, y->then))
		return MIN(x->first, x->then) < MIN(y->first, y->then) ? -1 : 1;
	if (MAX(x->first, x->then) != MAX(y->first, y->then))
		return MAX(x->first, x->then) < MAX(y->first, y->then) ? -1 : 1;
	if (x->score != y->score)
		return x->score > y->score ? -1 : 1;
	return x < y ? -1 : x > y;
}

static bool constraints_is_same_pair(const struct constraint_pair *a,
				     const struct constraint_pair *b)
{
	return (a->first == b->first && a->then == b->then) ||
	       (a->first == b->then && a->then == b->first);
}

void check_constraints_contradict(struct review *review)
{
	const struct constraint_pairs *all = &review->colocations;
	const struct constraint_pair **sorted =
		arena_array(review->arena, all->count, sizeof(*sorted));
	size_t count = 0;
	for (size_t i = 0; i < all->count; i++) {
		if (constraints_is_plain(&all->items[i]) &&
		    abs(all->items[i].score) == PCMK_INFINITY)
			sorted[count++] = &all->items[i];
	}
	qsort(sorted, count, sizeof(*sorted), constraints_by_pair);
	for (size_t i = 1; i < count; i++) {
		const struct constraint_pair *must = sorted[i - 1];
		const struct constraint_pair *forbidden = sorted[i];
		if (!constraints_is_same_pair(must, forbidden) || must->score < 0 ||
		    forbidden->score > 0)
			continue;
		struct finding *finding = review_add(
			review, forbidden->constraint->id,
			"%s contradicts %s on whether %s and %s share a node",
			review_id(forbidden->constraint->id), review_id(must->constraint->id),
			review_resource(review, must->first)->id,
			review_resource(review, must->then)->id);
		finding->evidence = "cib: the scores are -INFINITY and INFINITY";
		fix_command_constraint(
			review, finding, "remove one of the constraints",
			fix_command_delete(review, "rsc_colocation", forbidden->constraint->id));
	}
}

/* Whether an order delays a start until the other resource has started. */
static bool constraints_delays_start(const struct constraint_pair *pair)
{
	return pair->score > 0 && value_same(text_or(pair->first_role, "start"), "start") &&
	       value_same(text_or(pair->then_role, "start"), "start");
}

enum visit { NOT_SEEN = 0, UNDER_WAY, SEEN };

/* A search for circles in the orders. */
struct walk {
	const struct constraint_pair **out; /* sorted by `first` */
	size_t count;
	size_t *first; /* by resource: its first order in `out`, or SIZE_MAX */
	uint8_t *state; /* by resource: enum visit */
	struct vec path; /* const struct constraint_pair *: the orders that led here */
};

static int constraints_by_first(const void *a, const void *b)
{
	const struct constraint_pair *x = *(const struct constraint_pair *const *)a;
	const struct constraint_pair *y = *(const struct constraint_pair *const *)b;
	return x->first != y->first ? (x->first < y->first ? -1 : 1) : x < y ? -1 : x > y;
}

static void constraints_report_circle(struct review *review, const struct walk *walk,
				      const struct constraint_pair *last)
{
	const struct constraint_pair *const *path = walk->path.items;
	size_t begin = walk->path.count;
	const char *names[5];
	size_t count = 0;
	while (begin > 0 && path[begin - 1]->first != last->then)
		begin--;
	begin -= begin > 0;
	for (size_t i = begin; i < walk->path.count && count < ARRAY_SIZE(names) - 1; i++)
		names[count++] = review_resource(review, path[i]->first)->id;
	names[count++] = review_resource(review, last->first)->id;
	struct finding *finding =
		review_add(review, last->constraint->id, "%s are in an ordering loop",
			   review_names(review, names, count));
	finding->evidence =
		review_text(review, "cib: %s closes a loop of %zu order constraints",
			    review_id(last->constraint->id), walk->path.count - begin + 1);
	fix_command_constraint(review, finding, "remove one of the constraints",
			       fix_command_delete(review, "rsc_order", last->constraint->id));
}

/* Follows the orders from a resource, without recursion: a chain can be long. */
static void constraints_walk_from(struct review *review, struct walk *walk, uint32_t start)
{
	struct vec next = { 0 }; /* size_t: by resource on the path, the next order to follow */
	uint32_t here = start;
	walk->state[here] = UNDER_WAY;
	VEC_PUSH(&next, size_t, walk->first[here]);
	while (next.count > 0) {
		size_t *place = vec_last(&next, sizeof(size_t));
		const struct constraint_pair *pair =
			*place < walk->count ? walk->out[*place] : NULL;
		if (pair == NULL || pair->first != here) {
			walk->state[here] = SEEN;
			next.count--;
			const struct constraint_pair *const *path = walk->path.items;
			if (walk->path.count > 0)
				here = path[--walk->path.count]->first;
			continue;
		}
		(*place)++;
		if (walk->state[pair->then] == UNDER_WAY)
			constraints_report_circle(review, walk, pair);
		if (walk->state[pair->then] != NOT_SEEN)
			continue;
		here = pair->then;
		walk->state[here] = UNDER_WAY;
		VEC_PUSH(&walk->path, const struct constraint_pair *, pair);
		VEC_PUSH(&next, size_t, walk->first[here]);
	}
	vec_done(&next);
}

void check_order_circle(struct review *review)
{
	size_t resources = review->cib->resource_count;
	struct walk walk = { .out = arena_array(review->arena, review->orders.count,
						sizeof(*walk.out)),
			     .first = arena_array(review->arena, resources, sizeof(size_t)),
			     .state = arena_array(review->arena, resources, 1) };
	for (size_t i = 0; i < review->orders.count; i++) {
		if (constraints_delays_start(&review->orders.items[i]))
			walk.out[walk.count++] = &review->orders.items[i];
	}
	qsort(walk.out, walk.count, sizeof(*walk.out), constraints_by_first);
	for (size_t i = 0; i < resources; i++)
		walk.first[i] = SIZE_MAX;
	for (size_t i = walk.count; i-- > 0;)
		walk.first[walk.out[i]->first] = i;
	for (size_t i = 0; i < walk.count; i++) {
		if (walk.state[walk.out[i]->first] == NOT_SEEN)
			constraints_walk_from(review, &walk, walk.out[i]->first);
	}
	vec_done(&walk.path);
}

/* The layer of a resource: 0 devices, 1 volume groups, 2 file systems, 3 all others. */
static int constraints_layer(const struct cib_resource *resource)
{
	if (profile_agents_has(resource->type, AGENT_MIRROR))
		return 0;
	if (profile_agents_has(resource->type, AGENT_RAID | AGENT_VOLUMES))
		return 1;
	return profile_agents_has(resource->type, AGENT_FILESYSTEM) ? 2 : 3;
}

static bool constraints_needs_no_storage(const struct cib_resource *resource)
{
	return profile_agents_has(resource->type, AGENT_DISKLESS) ||
	       cib_is_address_agent(resource->agent) || cib_is_fencing(resource);
}

/* The lowest storage in a resource, or the highest member that can use storage; NULL: none. */
static const struct cib_resource *constraints_find_member(const struct review *review,
							  uint32_t resource, bool storage)
{
	const struct cib_resource *found = NULL;
	for (uint32_t i = resource; i < review->ends[resource]; i++) {
		const struct cib_resource *r = review_resource(review, i);
		if (r->kind != CIB_PRIMITIVE ||
		    (storage ? constraints_layer(r) == 3 : constraints_needs_no_storage(r)))
			continue;
		if (found == NULL || (storage ? constraints_layer(r) < constraints_layer(found)
					      : constraints_layer(r) > constraints_layer(found)))
			found = r;
	}
	return found;
}

/* Whether a resource contains a service that others can use from any node, and not only storage. */
static bool constraints_has_service(const struct review *review, uint32_t resource)
{
	const struct cib_resource *highest = constraints_find_member(review, resource, false);
	return highest != NULL && constraints_layer(highest) == 3;
}

/* Whether two resources each contain a service with its own storage. */
static bool constraints_have_own_storage(const struct review *review, uint32_t a, uint32_t b)
{
	return constraints_has_service(review, a) && constraints_has_service(review, b) &&
	       constraints_find_member(review, a, true) != NULL &&
	       constraints_find_member(review, b, true) != NULL;
}

#define NOTHING UINT32_MAX

/* By resource: for an address, the resource that it runs with, since a service may be tied to its storage through an
 * address; NOTHING for all others. */
static uint32_t *constraints_map_addresses(const struct review *review)
{
	size_t count = review->cib->resource_count;
	uint32_t *passages = arena_array(review->arena, count, sizeof(*passages));
	for (size_t i = 0; i < count; i++)
		passages[i] = NOTHING;
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		if (pair->score == PCMK_INFINITY &&
		    constraints_find_member(review, pair->first, true) == NULL &&
		    constraints_find_member(review, pair->first, false) == NULL)
			passages[pair->first] = pair->then;
	}
	return passages;
}

static void constraints_check_pair(struct review *review, const struct constraint_pair *pair,
				   uint32_t first, uint32_t then)
{
	const struct cib_resource *storage = constraints_find_member(review, first, true);
	const struct cib_resource *user = constraints_find_member(review, then, false);
	if (storage == NULL || user == NULL ||
	    constraints_layer(storage) >= constraints_layer(user) ||
	    constraints_have_own_storage(review, first, then) ||
	    constraint_paths_exist(review, first, then) ||
	    constraint_paths_exist(review, then, first))
		return;
	const char *before = fix_command_escape(review, cib_top(review->cib, storage)->id);
	const char *after = fix_command_escape(review, cib_top(review->cib, user)->id);
	bool promote = review_is_promotable(review, storage);
	struct finding *finding = review_add(
		review, user->id, "no order constraint starts %s before %s", storage->id, user->id);
	finding->evidence = review_text(review, "cib: %s keeps them on the same node",
					review_id(pair->constraint->id));
	const char *xml = arena_printf(
		review->arena, "<rsc_order id=\"order-%s-%s\" first=\"%s\" %sthen=\"%s\"/>", before,
		after, before, promote ? "first-action=\"promote\" then-action=\"start\" " : "",
		after);
	finding->command = fix_command_add_constraint(review, xml);
}

/* The most addresses between a service and its storage. */
#define PASSAGES_MOST 8

void check_together_without_order(struct review *review)
{
	const uint32_t *passages = constraints_map_addresses(review);
	struct map seen = { 0 };
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		uint32_t with = pair->then;
		for (int n = 0; n < PASSAGES_MOST && passages[with] != NOTHING; n++)
			with = passages[with];
		if (pair->score != PCMK_INFINITY || with == pair->first ||
		    !map_add(&seen, review_text(review, "%u %u", pair->first, with), i))
			continue;
		/* Storage that runs with an address need not belong to the service behind that address. */
		if (with == pair->then)
			constraints_check_pair(review, pair, pair->first, with);
		constraints_check_pair(review, pair, with, pair->first);
	}
	map_done(&seen);
}

/* The address in a resource that the standbys follow, or NULL. PAF does not name it, so any address counts. */
static const struct cib_resource *constraints_find_address(const struct review *review,
							   uint32_t resource,
							   const struct cib_resource *database)
{
	const char *wanted = cib_value(&database->parameters, "master_ip");
	for (uint32_t i = resource; i < review->ends[resource]; i++) {
		const struct cib_resource *r = review_resource(review, i);
		const char *ip = cib_value(&r->parameters, "ip");
		if (cib_is_address_agent(r->agent) && ip != NULL && same_or_any(wanted, ip))
			return r;
	}
	return NULL;
}

/* The order between these actions of a database and of its address, or NULL. */
static const struct constraint_pair *constraints_find_order(const struct review *review,
							    const struct constraint_pair *with,
							    const char *first, const char *then)
{
	for (size_t i = 0; i < review->orders.count; i++) {
		const struct constraint_pair *o = &review->orders.items[i];
		if (o->first == with->then && o->then == with->first &&
		    value_same(o->first_role, first) &&
		    value_same(text_or(o->then_role, then), then))
			return o;
	}
	return NULL;
}

/* The standbys get the end of the log only while the address is up. A symmetrical order is reversed at a stop, and then stops the address
 * before the demotion. */
void check_address_stops_first(struct review *review)
{
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *with = &review->colocations.items[i];
		const struct cib_resource *database =
			review_find_inside(review, with->then, AGENT_FOLLOWS_VIP);
		const struct cib_resource *address =
			database == NULL || with->score != PCMK_INFINITY
				? NULL
				: constraints_find_address(review, with->first, database);
		if (address == NULL ||
		    constraints_find_order(review, with, "demote", "stop") != NULL)
			continue;
		const struct constraint_pair *start =
			constraints_find_order(review, with, "promote", "start");
		const char *first =
			fix_command_escape(review, review_resource(review, with->then)->id);
		const char *then =
			fix_command_escape(review, review_resource(review, with->first)->id);
		const char *xml =
			arena_printf(review->arena,
				     "<rsc_order id=\"demote-%s-%s\" first=\"%s\" "
				     "first-action=\"demote\" then=\"%s\" then-action=\"stop\" "
				     "kind=\"Optional\" symmetrical=\"false\"/>",
				     first, then, first, then);
		struct finding *finding =
			review_add(review, address->id, "%s can stop before %s is demoted",
				   address->id, database->id);
		finding->evidence =
			"cib: no order constraint has first-action=demote and then-action=stop";
		finding->command = fix_command_add_constraint(review, xml);
		if (start == NULL || start->constraint->symmetrical == TRI_FALSE)
			continue;
		const char *id = start->constraint->id;
		finding->evidence = review_text(review, "cib: order constraint %s is symmetrical",
						review_id(id));
		finding->command = fix_command_both(
			review,
			fix_command_attribute(review, "rsc_order", id, "symmetrical", "false"),
			finding->command);
	}
}

/* Whether storage can be used on one node only. */
static bool constraints_is_local(const struct review *review, const struct cib_resource *storage)
{
	return storage != NULL &&
	       profile_agents_sharing(cib_value(&storage->parameters, "fstype")) !=
		       SHARING_NETWORK &&
	       constraints_layer(storage) > 0 && review_find_clone(review, storage) == NULL;
}

/* Whether an order waits for the promotion of a device that is promoted on one node only. */
static bool constraints_delays_until_promotion(const struct review *review,
					       const struct constraint_pair *pair,
					       const struct cib_resource *storage)
{
	return storage != NULL && constraints_layer(storage) == 0 && pair->score > 0 &&
	       value_same(pair->first_role, "promote") && review_is_promotable(review, storage) &&
	       review_is_promoted_once(review, storage);
}

void check_ordered_but_apart(struct review *review)
{
	for (size_t i = 0; !review->is_single_node && i < review->orders.count; i++) {
		const struct constraint_pair *pair = &review->orders.items[i];
		const struct cib_resource *storage =
			constraints_find_member(review, pair->first, true);
		const struct cib_resource *user =
			constraints_find_member(review, pair->then, false);
		bool promotes = constraints_delays_until_promotion(review, pair, storage);
		if ((!promotes &&
		     (!constraints_delays_start(pair) || !constraints_is_local(review, storage))) ||
		    user == NULL || constraints_has_service(review, pair->first) ||
		    review_find_clone(review, user) != NULL ||
		    constraint_paths_keep_together(review, pair->first, pair->then))
			continue;
		/* Assume the missing colocation from here on, so that its consequences are not reported, too. */
		constraint_paths_join(review, pair->first, pair->then);
		const char *with = fix_command_escape(review, cib_top(review->cib, storage)->id);
		const char *id = fix_command_escape(review, cib_top(review->cib, user)->id);
		struct finding *finding = review_add(
			review, user->id, "%s starts after %s but can run on a different node",
			user->id, storage->id);
		finding->evidence =
			review_text(review, "cib: order constraint %s has no matching colocation",
				    review_id(pair->constraint->id));
		const char *role = promotes ? review_text(review, "with-rsc-role=\"%s\" ",
							  fix_command_promoted(review))
					    : "";
		const char *xml =
			arena_printf(review->arena,
				     "<rsc_colocation id=\"with-%s-%s\" rsc=\"%s\" with-rsc=\"%s\" "
				     "%sscore=\"INFINITY\"/>",
				     id, with, id, with, role);
		finding->command = fix_command_add_constraint(review, xml);
	}
}

void check_colocation_no_effect(struct review *review)
{
	const struct cib_constraint *last = NULL;
	for (size_t i = 0; i < review->colocations.count; i++) {
		const struct constraint_pair *pair = &review->colocations.items[i];
		if (pair->score != 0 || pair->constraint == last)
			continue;
		last = pair->constraint;
		struct finding *finding =
			review_add(review, last->id, "colocation constraint %s has no effect",
				   review_id(last->id));
		finding->evidence = review_text(
			review, "cib: %s%s; it applies to %s and %s",
			last->score == NULL ? "it has no score" : "its score is ",
			text_or(last->score, ""), review_resource(review, pair->first)->id,
			review_resource(review, pair->then)->id);
		fix_command_constraint(review, finding, "give it a score",
				       fix_command_attribute(review, "rsc_colocation", last->id,
							     "score", "INFINITY"));
	}
}

void check_constraint_in_group(struct review *review)
{
	const struct constraint_pairs *const lists[] = { &review->orders, &review->colocations };
	for (size_t n = 0; n < ARRAY_SIZE(lists); n++) {
		for (size_t i = 0; i < lists[n]->count; i++) {
			const struct constraint_pair *pair = &lists[n]->items[i];
			const struct cib_resource *a = review_resource(review, pair->first);
			const struct cib_resource *b = review_resource(review, pair->then);
			if (a->parent < 0 || a->parent != b->parent ||
			    review->cib->resources[a->parent].kind != CIB_GROUP ||
			    !constraints_is_plain(pair))
				continue;
			struct finding *finding = review_add(review, pair->constraint->id,
							     "constraint %s is redundant",
							     review_id(pair->constraint->id));
			finding->evidence =
				review_text(review, "cib: %s and %s are both in group %s", a->id,
					    b->id, review->cib->resources[a->parent].id);
			finding->command =
				fix_command_delete(review, n == 0 ? "rsc_order" : "rsc_colocation",
						   pair->constraint->id);
		}
	}
}

void check_location_node_unknown(struct review *review)
{
	for (size_t i = 0; i < review->cib->constraint_count; i++) {
		const struct cib_constraint *c = &review->cib->constraints[i];
		if (c->kind != CIB_LOCATION || c->node == NULL || review_is_node(review, c->node))
			continue;
		const char *meant = review_nearest_name(c->node, review_nodes(review));
		struct finding *finding = review_add(
			review, c->id, "constraint %s refers to node %s, which does not exist",
			review_id(c->id), c->node);
		finding->severity = meant == NULL ? SEVERITY_INFO : SEVERITY_WARNING;
		finding->evidence =
			meant == NULL ? "cib: no node has this name"
				      : review_text(review, "cib: the closest match is %s", meant);
		if (meant == NULL)
			finding->command = fix_command_delete(review, "rsc_location", c->id);
		else if (c->rule_count == 0)
			finding->command =
				fix_command_attribute(review, "rsc_location", c->id, "node", meant);
		else
			finding->remedy = review_text(review, "use %s in its rule", meant);
	}
}

/* Whether a constraint always bans a resource from a node: it has no rule, or one that only names the node. */
static bool constraints_is_ban(const struct cib_constraint *c)
{
	return c->kind == CIB_LOCATION && c->node != NULL && c->role == NULL &&
	       c->resource != NULL && pcmk_infinity(c->score) < 0 &&
	       (c->rule_count == 0 || (c->rule_count == 1 && c->rules[0].expression_count == 1));
}

/* A ban of one resource, which the constraint may name through a tag or a template. */
struct ban {
	uint32_t resource;
	const struct cib_constraint *constraint;
};

static int constraints_by_ban(const void *a, const void *b)
{
	const struct ban *x = a;
	const struct ban *y = b;
	return x->resource != y->resource ? (x->resource < y->resource ? -1 : 1)
					  : strcasecmp(x->constraint->node, y->constraint->node);
}

/* Reports a resource whose bans leave `left` nodes: none or one. */
static void constraints_report_banned(struct review *review, const struct ban *bans, size_t count,
				      size_t left)
{
	const struct cib_resource *r = review_resource(review, bans[0].resource);
	const char *id = bans[0].constraint->id;
	size_t nodes = 0;
	for (size_t i = 0; i < count; i++) {
		const char *node = bans[i].constraint->node;
		nodes += (i == 0 || strcasecmp(node, bans[i - 1].constraint->node) != 0) &&
			 review_is_node(review, node);
	}
	review_nodes(review);
	if (nodes + left != review->node_names.used || nodes == 0 || cib_is_fencing(r) ||
	    review_is_disabled(r))
		return;
	struct finding *finding =
		review_add(review, r->id, "constraints %s %s %s", left > 0 ? "allow" : "ban", r->id,
			   left > 0 ? "on only one node" : "from every node");
	if (left > 0)
		finding->evidence =
			review_text(review, "cib: %s bans it from %s%s", review_id(id),
				    bans[0].constraint->node, nodes > 1 ? " and other nodes" : "");
	else
		finding->evidence = review_text(review, "cib: %s and %zu more with score -INFINITY",
						review_id(id), count - 1);
	finding->command = fix_command_delete(review, "rsc_location", id);
}

static void constraints_find_banned(struct review *review, size_t left)
{
	const struct cib *cib = review->cib;
	struct vec bans = { 0 };
	struct vec named = { 0 };
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		named.count = 0;
		if (constraints_is_ban(c))
			constraint_pair_add_named(review->cib, c->resource, &named);
		VEC_FOREACH (const uint32_t, resource, &named)
			VEC_ADD(&bans, struct ban, *resource, c);
	}
	vec_sort(&bans, sizeof(struct ban), constraints_by_ban);
	const struct ban *all = bans.items;
	for (size_t i = 0, end; i < bans.count; i = end) {
		for (end = i + 1; end < bans.count && all[end].resource == all[i].resource;)
			end++;
		constraints_report_banned(review, all + i, end - i, left);
	}
	vec_done(&named);
	vec_done(&bans);
}

/* For symmetric-cluster=false: marks the outermost resources that a constraint allows on a node. False if it is not known: a
 * constraint has a pattern. */
static bool constraints_find_allowed(const struct review *review, uint8_t *allowed)
{
	const struct cib *cib = review->cib;
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->kind != CIB_LOCATION || pcmk_infinity(c->score) < 0)
			continue;
		if (c->pattern != NULL)
			return false;
		if (c->resource != NULL)
			constraint_paths_mark_named(review, c->resource, allowed);
		for (size_t s = 0; s < c->set_count; s++) {
			for (size_t k = 0; k < c->sets[s].resource_count; k++)
				constraint_paths_mark_named(review, c->sets[s].resources[k],
							    allowed);
		}
	}
	/* A resource that runs with another one may be allowed by the constraint of that one. */
	for (size_t i = 0; i < review->colocations.count; i++) {
		if (review->colocations.items[i].score > 0)
			allowed[review->tops[review->colocations.items[i].first]] = 1;
	}
	return true;
}

void check_one_node_only(struct review *review)
{
	constraints_find_banned(review, 1);
}

void check_runs_nowhere(struct review *review)
{
	const char *symmetric = review_option(review, "symmetric-cluster", "true");
	uint8_t *allowed = arena_array(review->arena, review->cib->resource_count, 1);
	constraints_find_banned(review, 0);
	if (value_true(symmetric) || !constraints_find_allowed(review, allowed))
		return;
	for (uint32_t i = 0; i < review->cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		if (r->parent >= 0 || r->kind == CIB_TEMPLATE || allowed[i] != 0 ||
		    review_is_disabled(r))
			continue;
		struct finding *finding =
			review_add(review, r->id, "no constraint allows %s on any node", r->id);
		finding->evidence = "cib: symmetric-cluster=false";
		finding->remedy = review_text(
			review, "add a location constraint for each node that may run %s", r->id);
	}
}
