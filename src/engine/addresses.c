/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/vec.h"
#include "model/cluster.h"
#include "model/names.h"

struct item {
	struct addresses_asked *asked;
	char *name;
	struct query query;
};

struct addresses_asked {
	const struct source *where; /* live: it may be another host by now */
	struct query_scheduler *scheduler;
	uint64_t key; /* of the names in `items`; 0: none is needed */
	int64_t begun_ms; /* monotonic: when that changed */
	struct vec items; /* struct item * */
};

struct addresses_asked *addresses_new(const struct source *source,
				      struct query_scheduler *scheduler)
{
	struct addresses_asked *asked = xcalloc(1, sizeof(*asked));
	asked->where = source;
	asked->scheduler = scheduler;
	return asked;
}

static void drop_items(struct vec *items)
{
	VEC_FOREACH (struct item *, item, items) {
		if (*item == NULL)
			continue;
		query_remove(&(*item)->query);
		free((*item)->name);
		free(*item);
	}
	vec_done(items);
}

static void addresses_free(void *user)
{
	struct addresses_asked *asked = user;
	drop_items(&asked->items);
	free(asked);
}

static void addresses_prepare(void *owner)
{
	struct item *item = owner;
	struct source source = *item->asked->where;
	source.section = SECTION_ADDRESSES;
	source.name = "addresses";
	source.subject = item->name;
	source.dialect = 0;
	query_set_source(&item->query, &source, true);
}

/* With a dead name server, a one-shot command must not wait for each name in turn. */
static void addresses_ended(void *owner)
{
	const struct addresses_asked *asked = ((const struct item *)owner)->asked;
	const int64_t limit_ms = query_timeout_ms(asked->scheduler, QUERY_ADDRESSES);
	if (!asked->scheduler->polling.once || clock_mono_ms() - asked->begun_ms < limit_ms)
		return;
	VEC_FOREACH (struct item *, item, &asked->items) {
		if (query_is_pending(&(*item)->query))
			query_want(&(*item)->query, 0);
	}
	query_publish(asked->scheduler);
}

/* Takes the item for a name out of `old`, or makes one. */
static struct item *addresses_get_item(struct addresses_asked *asked, struct vec *old,
				       const char *name)
{
	static const struct query_ops ops = { .prepare = addresses_prepare,
					      .ended = addresses_ended };
	VEC_FOREACH (struct item *, each, old) {
		struct item *item = *each;
		if (item != NULL && strcmp(item->name, name) == 0) {
			*each = NULL;
			return item;
		}
	}
	struct item *item = xcalloc(1, sizeof(*item));
	item->asked = asked;
	query_add(asked->scheduler, &item->query, QUERY_ADDRESSES, &ops, item);
	item->query.target = item->name = xstrdup(name);
	return item;
}

/* Whether a node's name is one that can be looked up: an address says itself what it is. */
static bool is_name(const struct cluster_node *node)
{
	char key[ADDRESS_KEY_SIZE];
	return node->name[0] != '\0' && node->name[0] != '-' && !address_key(node->name, key);
}

static uint64_t key_of(const struct cluster *cluster)
{
	uint64_t key = 1;
	for (size_t i = 0; i < cluster->node_count; i++) {
		if (is_name(&cluster->nodes[i]))
			key = hash_mix(key, hash_bytes(cluster->nodes[i].name,
						       strlen(cluster->nodes[i].name)));
	}
	return key == 0 ? 1 : key;
}

static void joined(void *user, const struct cluster *cluster)
{
	struct addresses_asked *asked = user;
	const bool is_needed =
		cluster->unjoined.addresses > 0 || cluster->snapshot->address_count > 0;
	const uint64_t key = is_needed ? key_of(cluster) : 0;
	if (key == asked->key)
		return;
	struct vec old = asked->items;
	asked->items = (struct vec){ 0 };
	asked->key = key;
	asked->begun_ms = clock_mono_ms();
	for (size_t i = 0; is_needed && i < cluster->node_count; i++) {
		if (!is_name(&cluster->nodes[i]))
			continue;
		struct item *item = addresses_get_item(asked, &old, cluster->nodes[i].name);
		query_want(&item->query, asked->key);
		VEC_PUSH(&asked->items, struct item *, item);
	}
	drop_items(&old);
}

static void publish(void *user, struct snapshot *snapshot)
{
	const struct addresses_asked *asked = user;
	if (asked->items.count == 0)
		return;
	snapshot->addresses = xcalloc(asked->items.count, sizeof(struct section *));
	VEC_FOREACH (struct item *const, item, &asked->items) {
		struct section *answer = (*item)->query.answer;
		if (answer != NULL && answer->data.addresses->count > 0)
			snapshot->addresses[snapshot->address_count++] = section_ref(answer);
	}
}

const struct follow_up_kind addresses_follow_up = {
	.publish = publish,
	.joined = joined,
	.free = addresses_free,
};
