/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives clusters with the same name separate state files, and remembers which owns which. */

#include "engine/stored/owners.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/fields.h"
#include "base/log.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/vec.h"
#include "engine/stored/state.h"

#define FILE_NAME ".owners"

static const char *const key_words[SITE_KEY_COUNT] = {
	[SITE_ROUTE] = "route", [SITE_HOST] = "host", [SITE_NODE] = "node",
	[SITE_RING] = "ring",   [SITE_VIP] = "vip",
};

struct owners_entry {
	const char *kind;
	const char *usual;
	const char *name;
	struct site_id site;
};

struct owners {
	struct arena *arena;
	const char *path; /* NULL: there is no state directory */
	struct vec items; /* struct owners_entry, the oldest first */
};

/* Returns the owner that the next line continues, or NULL. */
static struct owners_entry *owners_read_line(struct owners *all, struct owners_entry *owner,
					     const struct fields *line)
{
	int64_t keys[FIELDS_MAX];
	if (line->count >= 4 && same_text(line->items[0], "owner")) {
		owner = vec_add(&all->items, sizeof(*owner));
		*owner = (struct owners_entry){ .kind = arena_strdup(all->arena, line->items[1]),
						.usual = arena_strdup(all->arena, line->items[2]),
						.name = arena_strdup(all->arena, line->items[3]) };
		return owner;
	}
	/* What follows a damaged line may be of the next owner. */
	if (owner == NULL || line->count < 2 || !fields_numbers(line, 1, keys, line->count - 1))
		return NULL;
	for (size_t kind = 0; kind < SITE_KEY_COUNT; kind++) {
		if (!same_text(line->items[0], key_words[kind]))
			continue;
		for (size_t i = 0; i + 1 < line->count; i++)
			site_add_key(&owner->site.keys[kind], (uint32_t)keys[i]);
	}
	return owner;
}

static void owners_read(struct owners *all)
{
	struct bytes text = { 0 };
	struct fields fields = { 0 };
	struct owners_entry *owner = NULL;
	struct error err;
	vec_done(&all->items);
	if (all->path != NULL && !state_read_text(all->path, &text, &err))
		log_debug("%s", err.text);
	for (char *rest = text.data, *line; (line = strsep(&rest, "\n")) != NULL;) {
		const bool ok = fields_read(&fields, line, strlen(line));
		owner = ok ? owners_read_line(all, owner, &fields) : NULL;
	}
	fields_done(&fields);
	bytes_done(&text);
}

static struct owners owners_open(const char *directory)
{
	struct error err;
	struct owners all = { .arena = arena_new() };
	all.path = directory == NULL ? state_path(FILE_NAME, NULL, all.arena, &err)
				     : arena_printf(all.arena, "%s/" FILE_NAME, directory);
	owners_read(&all);
	return all;
}

static void owners_close(struct owners *all)
{
	vec_done(&all->items);
	arena_free(all->arena);
}

static void owners_write(const struct owners *all)
{
	struct bytes text = { 0 };
	struct error err;
	bytes_append_string(&text, "holter-owners 1\n");
	VEC_FOREACH (const struct owners_entry, owner, &all->items) {
		FIELDS_PUT(&text, NULL, "owner", owner->kind, owner->usual, owner->name);
		for (size_t kind = 0; kind < SITE_KEY_COUNT; kind++) {
			const struct site_keys *keys = &owner->site.keys[kind];
			if (keys->count == 0)
				continue;
			bytes_append_string(&text, key_words[kind]);
			for (size_t i = 0; i < keys->count; i++)
				bytes_printf(&text, "\t%" PRIu32, keys->items[i]);
			bytes_append_string(&text, "\n");
		}
	}
	if (!state_write_text(all->path, text.data, text.len, &err))
		log_debug("%s", err.text);
	bytes_done(&text);
}

static bool owners_is_in(const struct owners_entry *owner, const struct owners_slot *slot)
{
	return same_text(owner->kind, slot->kind) &&
	       (!slot->is_per_name || same_text(owner->usual, slot->usual));
}

static struct owners_entry *owners_get(const struct owners *all, const struct owners_slot *slot,
				       const char *name)
{
	VEC_FOREACH (struct owners_entry, owner, &all->items) {
		if (same_text(owner->kind, slot->kind) && same_text(owner->name, name))
			return owner;
	}
	return NULL;
}

static bool owners_knows_addresses(const struct site_id *site)
{
	return site->keys[SITE_RING].count > 0 || site->keys[SITE_VIP].count > 0;
}

/* A jump host reports itself, too, so a host alone is no cluster. */
static bool owners_knows_cluster(const struct site_id *site)
{
	return site->keys[SITE_NODE].count > 0 || owners_knows_addresses(site);
}

/* Node names can arrive before the addresses that tell clusters from one template apart. A route
 * that is stored by then would tie them together for good. */
static bool owners_is_tentative(const struct owners_entry *owner, const struct site_id *site)
{
	return site_compare(&owner->site, site) == SITE_SAME_PARTS &&
	       owners_knows_addresses(&owner->site) && !owners_knows_addresses(site);
}

static unsigned owners_rate(const struct owners_entry *owner, const struct owners_slot *slot,
			    const struct site_id *site)
{
	const unsigned evidence = owners_is_in(owner, slot) ? site_compare(&owner->site, site) : 0;
	if (evidence != SITE_SAME_PARTS || slot->is_in_use == NULL)
		return evidence;
	return owners_is_tentative(owner, site) || slot->is_in_use(slot, owner->name) ? 0
										      : evidence;
}

static const char *owners_choose(const struct owners *all, const struct owners_slot *slot,
				 const struct site_id *site)
{
	const char *name = NULL;
	unsigned best = SITE_SAME_ROUTE;
	VEC_FOREACH (const struct owners_entry, owner, &all->items) {
		const unsigned evidence = owners_rate(owner, slot, site);
		if (evidence >= best) {
			best = evidence;
			name = owner->name;
		}
	}
	if (name != NULL)
		return name;
	name = slot->usual;
	for (uint32_t n = site->keys[SITE_ROUTE].items[0]; owners_get(all, slot, name) != NULL; n++)
		name = arena_printf(all->arena, "%s-%08" PRIx32, slot->usual, n);
	return name;
}

const char *owners_find(const struct owners_slot *slot, const struct site_id *site,
			struct arena *arena)
{
	if (site->name != NULL)
		return site->name;
	struct owners all = owners_open(slot->directory);
	const char *name = arena_strdup(arena, owners_choose(&all, slot, site));
	owners_close(&all);
	return name;
}

/* One reading of hosts from two clusters, as after a typing error, must not tie those together. */
static bool owners_is_mixture(const struct owners *all, const struct owners_slot *slot,
			      const struct site_id *site)
{
	size_t count = 0;
	VEC_FOREACH (const struct owners_entry, owner, &all->items)
		count += owners_is_in(owner, slot) &&
			 site_compare(&owner->site, site) >= SITE_SAME_PARTS;
	return count > 1;
}

/* Returns whether the list has changed. */
static bool owners_put(struct owners *all, const struct owners_slot *slot,
		       const struct site_id *site, const char *name)
{
	struct owners_entry *own = owners_get(all, slot, name);
	if (own == NULL)
		VEC_ADD(&all->items, struct owners_entry, slot->kind, slot->usual, name, *site);
	else if (owners_is_mixture(all, slot, site) || owners_is_tentative(own, site) ||
		 !site_update(&own->site, site))
		return false;
	VEC_FOREACH (struct owners_entry, other, &all->items) {
		if (owners_is_in(other, slot) && !same_text(other->name, name))
			site_drop_routes(&other->site, site);
	}
	return true;
}

/* Chooses a name if `name` is NULL, and returns it. Only a change takes the lock. */
static const char *owners_save(struct owners *all, const struct owners_slot *slot,
			       const struct site_id *site, const char *name)
{
	struct error err;
	const char *chosen = name != NULL ? name : owners_choose(all, slot, site);
	if (all->path == NULL || !owners_put(all, slot, site, chosen))
		return chosen;
	const int lock = state_lock(all->path, &err);
	if (lock == -1) {
		log_debug("%s", err.text);
		return chosen;
	}
	owners_read(all);
	chosen = name != NULL ? name : owners_choose(all, slot, site);
	if (owners_put(all, slot, site, chosen))
		owners_write(all);
	state_unlock(lock);
	return chosen;
}

void owners_note(const struct owners_slot *slot, const struct site_id *site, const char *name)
{
	if (site->name != NULL)
		return;
	struct owners all = owners_open(slot->directory);
	owners_save(&all, slot, site, name);
	owners_close(&all);
}

const char *owners_claim(const struct owners_slot *slot, const struct site_id *site,
			 struct arena *arena)
{
	if (site->name != NULL)
		return site->name;
	struct owners all = owners_open(slot->directory);
	const char *name = arena_strdup(arena, owners_save(&all, slot, site, NULL));
	owners_close(&all);
	return name;
}

bool owners_is_new_route(const struct owners_slot *slot, const struct site_id *site)
{
	if (site->name != NULL)
		return false;
	struct owners all = owners_open(slot->directory);
	bool is_known = false;
	bool may_match = false;
	VEC_FOREACH (const struct owners_entry, owner, &all.items) {
		if (!owners_is_in(owner, slot) || !site_has_parts(&owner->site))
			continue;
		is_known |= (site_compare(&owner->site, site) & SITE_SAME_ROUTE) != 0;
		may_match = true;
	}
	owners_close(&all);
	return may_match && !is_known;
}

const char *owners_list_others(const struct owners_slot *slot, const struct site_id *site,
			       const char *name, struct arena *arena)
{
	struct owners all = owners_open(slot->directory);
	struct name_list list = name_list_new(SIZE_MAX, NULL);
	VEC_FOREACH (const struct owners_entry, owner, &all.items) {
		if (!owners_is_in(owner, slot) || same_text(owner->name, name) ||
		    (site_has_parts(site) && site_compare(&owner->site, site) == 0))
			continue;
		name_list_add(&list, owner->name);
	}
	owners_close(&all);
	return list.count == 0 ? NULL : name_list_take(&list, arena);
}

bool owners_is_foreign(const struct owners_slot *slot, const struct site_id *site, const char *name)
{
	struct owners all = owners_open(slot->directory);
	const struct owners_entry *owner = owners_get(&all, slot, name);
	const bool is_foreign = owner != NULL && site_compare(&owner->site, site) == 0;
	owners_close(&all);
	return is_foreign;
}

struct site_id owners_recall(const struct cluster_settings *settings)
{
	const struct site_id given = site_of_settings(settings);
	struct site_id site = given;
	if (site.name != NULL)
		return site;
	struct owners all = owners_open(NULL);
	VEC_FOREACH (const struct owners_entry, owner, &all.items) {
		if (!site_has_parts(&owner->site) || site_compare(&owner->site, &given) == 0)
			continue;
		site = given;
		if (owners_knows_cluster(&owner->site))
			site.is_implied = false;
		site_update(&site, &owner->site);
	}
	owners_close(&all);
	return site;
}

bool owners_resolve(struct site_id *site)
{
	if (!site->is_implied)
		return true;
	struct owners all = owners_open(NULL);
	struct site_id known = { 0 };
	size_t count = 0;
	bool is_here = false;
	VEC_FOREACH (const struct owners_entry, owner, &all.items) {
		const bool is_own = site_compare(&owner->site, site) != 0;
		is_here |= is_own && owners_knows_cluster(&owner->site);
		if (is_own || owner->site.keys[SITE_ROUTE].count == 0)
			continue;
		count += site_compare(&owner->site, &known) == 0;
		site_update(&known, &owner->site);
	}
	owners_close(&all);
	if (is_here)
		site->is_implied = false;
	else if (count == 1)
		*site = known;
	return is_here || count <= 1;
}

uint64_t owners_stamp(void)
{
	return state_stamp(FILE_NAME, NULL);
}
