/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "model/cluster.h"
#include "model/names.h"

struct addresses_asked {
	const struct source *where; /* live: it may be another host by now */
	struct query_lane *names;
	uint64_t key; /* of `names`; 0: none is needed */
	int64_t begun_ms; /* monotonic: when that changed */
};

static void addresses_prepare(void *owner)
{
	struct query *query = owner;
	struct source source = *((const struct addresses_asked *)query->context)->where;
	source.section = SECTION_ADDRESSES;
	source.name = "addresses";
	source.subject = query->target;
	source.dialect = 0;
	query_set_source(query, &source, true);
}

/* With a dead name server, a one-shot command must not wait for each name in turn. */
static void addresses_ended(void *owner)
{
	const struct addresses_asked *asked = ((const struct query *)owner)->context;
	const struct query_scheduler *scheduler = asked->names->scheduler;
	if (!scheduler->polling.once ||
	    clock_mono_ms() - asked->begun_ms < query_timeout_ms(scheduler, QUERY_ADDRESSES))
		return;
	QUERY_FOREACH (struct query, query, asked->names) {
		if (query_is_pending(query))
			query_want(query, 0);
	}
	query_publish(scheduler);
}

struct addresses_asked *addresses_new(const struct source *source,
				      struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .prepare = addresses_prepare,
					      .ended = addresses_ended,
					      .size = sizeof(struct query) };
	struct addresses_asked *asked = xcalloc(1, sizeof(*asked));
	asked->where = source;
	asked->names = query_open_lane(scheduler, QUERY_ADDRESSES, &ops, asked);
	return asked;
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
	asked->key = key;
	asked->begun_ms = clock_mono_ms();
	for (size_t i = 0; is_needed && i < cluster->node_count; i++) {
		if (is_name(&cluster->nodes[i]))
			query_want(query_get(asked->names, cluster->nodes[i].name), key);
	}
	query_sweep(asked->names);
}

static void publish(void *user, struct snapshot *snapshot)
{
	const struct addresses_asked *asked = user;
	if (asked->names->count == 0)
		return;
	snapshot->addresses = xcalloc(asked->names->count, sizeof(struct section *));
	QUERY_FOREACH (const struct query, query, asked->names) {
		if (query->answer != NULL && query->answer->data.addresses->count > 0)
			snapshot->addresses[snapshot->address_count++] = section_ref(query->answer);
	}
}

const struct follow_up_kind addresses_follow_up = {
	.publish = publish,
	.joined = joined,
	.free = free,
};
