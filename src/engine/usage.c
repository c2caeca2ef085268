/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows the demand for each backend, and keeps it in the inventory. Recordings have no counters,
 * so the idle and the quiet backends are published as a document. */

#include "engine/list.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/map_find.h"
#include "base/mem.h"
#include "base/order.h"
#include "base/same.h"
#include "base/vec.h"
#include "collectors/collector.h"
#include "engine/stored/inventory_file.h"
#include "model/inventory/demand.h"
#include "model/network/network.h"

/* Failing requests change a demand at each poll. */
#define SAVE_MS CLOCK_MINUTE_MS

struct usage_backend {
	char *name; /* as in the inventory */
	struct demand demand;
	int64_t seen_ms;
	uint64_t pass; /* the last one that listed it, or 0 */
	bool is_unsaved;
};

struct usage {
	struct inventory_file *inventory; /* NULL: nothing is saved */
	struct document_hook tap;
	struct vec backends; /* struct usage_backend */
	struct map names; /* to their indexes */
	uint64_t passes;
	int64_t save_due_ms; /* monotonic */
	size_t trimmed_count; /* of `backends`, after the last save */
	char *text; /* of `section` */
	struct section *section; /* NULL: no backend has been idle or quiet */
};

/* One pass over all HAProxys. */
struct usage_pass {
	struct arena *arena;
	struct map levels; /* each backend's highest enum demand_level */
	struct vec candidates; /* const char *: idle or quiet in one of them */
};

static struct usage_backend *usage_find(const struct usage *usage, const char *name)
{
	return map_find(&usage->names, name, usage->backends.items, sizeof(struct usage_backend));
}

static struct usage_backend *usage_add(struct usage *usage, const char *name, struct demand demand,
				       int64_t seen_ms)
{
	struct usage_backend *backend = vec_push(&usage->backends, sizeof(*backend));
	*backend = (struct usage_backend){ .name = xstrdup(name),
					   .demand = demand,
					   .seen_ms = seen_ms };
	map_add(&usage->names, backend->name, usage->backends.count - 1);
	return backend;
}

struct usage *usage_new(struct inventory_file *inventory, const struct document_hook *tap,
			bool saves)
{
	struct usage *usage = xcalloc(1, sizeof(*usage));
	usage->inventory = saves ? inventory : NULL;
	usage->tap = *tap;
	INVENTORY_FOREACH(item, inventory_file_get(inventory))
	{
		if (item->kind == INVENTORY_BACKEND && item->presence != PRESENCE_RETIRED)
			usage_add(usage, item->name, item->demand, item->seen_ms);
	}
	return usage;
}

static void usage_put(struct inventory_draft *draft, const struct usage_backend *backend)
{
	inventory_put(draft,
		      &(struct inventory_item){ .kind = INVENTORY_BACKEND,
						.host = "",
						.name = arena_strdup(draft->arena, backend->name),
						.presence = PRESENCE_PRESENT,
						.seen_ms = backend->seen_ms,
						.changed_ms = backend->seen_ms,
						.demand = backend->demand });
}

static int usage_by_recency(const void *first, const void *second)
{
	const struct usage_backend *a = first;
	const struct usage_backend *b = second;
	if (a->pass != b->pass)
		return order_of_unsigned(b->pass, a->pass);
	return order_of(b->seen_ms, a->seen_ms);
}

/* Forgets the backends that were seen longest ago, but none that an HAProxy still lists. */
static void usage_trim(struct usage *usage)
{
	const size_t count = usage->backends.count;
	if (count <= INVENTORY_BACKENDS_MAX)
		return;
	vec_sort(&usage->backends, sizeof(struct usage_backend), usage_by_recency);
	struct usage_backend *all = usage->backends.items;
	size_t kept = count;
	map_done(&usage->names);
	while (kept > INVENTORY_BACKENDS_MAX && all[kept - 1].pass != usage->passes)
		free(all[--kept].name);
	usage->backends.count = kept;
	for (size_t i = 0; i < kept; i++) {
		map_add(&usage->names, all[i].name, i);
		/* The inventory needs the exact times to drop the same ones. */
		all[i].is_unsaved |= kept < count;
	}
}

static void usage_save(struct usage *usage)
{
	usage_trim(usage);
	usage->trimmed_count = usage->backends.count;
	if (usage->inventory == NULL || usage->backends.count == 0)
		return;
	const int64_t now_ms = clock_wall_ms();
	struct arena *arena = arena_new();
	struct inventory_draft draft = inventory_begin(inventory_file_get(usage->inventory), arena);
	VEC_FOREACH (struct usage_backend, backend, &usage->backends) {
		if (backend->is_unsaved)
			usage_put(&draft, backend);
		backend->is_unsaved = false;
	}
	const struct inventory next = inventory_end(&draft, now_ms);
	inventory_file_set(usage->inventory, &next, now_ms);
	arena_free(arena);
}

static enum demand_level usage_judge(struct usage *usage, const struct snapshot_source *source,
				     const struct demand_reading *reading, struct arena *arena)
{
	const struct demand none = { 0 };
	/* A file may be of any cluster. */
	if (same_text(source->kind, "file")) {
		if (reading->row->numbers[HAP_STOT] != 0)
			return DEMAND_WANTED;
		return demand_update(&(struct demand){ 0 }, reading);
	}
	const char *name = arena_printf(arena, "%s %s", source->instance, reading->row->proxy);
	struct usage_backend *backend = usage_find(usage, name);
	if (backend == NULL) {
		const struct usage_backend *imported = usage_find(usage, reading->row->proxy);
		backend = usage_add(usage, name, imported == NULL ? none : imported->demand, 0);
	}
	const struct demand before = backend->demand;
	const enum demand_level level = demand_update(&backend->demand, reading);
	/* The inventory retires what is not saved now and then. */
	backend->is_unsaved |= !demand_is_same(&before, &backend->demand) ||
			       backend->seen_ms / CLOCK_DAY_MS != reading->at_ms / CLOCK_DAY_MS;
	backend->seen_ms = reading->at_ms;
	backend->pass = usage->passes;
	return level;
}

/* The report of an HAProxy's own host, or else any with a haproxy.cfg; or NULL. */
static const struct network_facts *usage_find_facts(const struct snapshot *snapshot,
						    const struct snapshot_source *haproxy,
						    bool *is_own)
{
	const struct network_facts *found = NULL;
	*is_own = false;
	for (size_t i = 0; i < snapshot->network_count && !*is_own; i++) {
		const struct snapshot_source *host = &snapshot->network[i];
		if (host->section == NULL || host->section->data.network->proxy_count == 0)
			continue;
		found = host->section->data.network;
		*is_own = same_or_none(host->host, haproxy->host);
	}
	return found;
}

static void usage_read_haproxy(struct usage *usage, const struct snapshot *snapshot,
			       const struct snapshot_source *source, struct usage_pass *pass)
{
	const struct haproxy *haproxy = source->section->data.haproxy;
	bool is_own;
	const struct network_facts *facts = usage_find_facts(snapshot, source, &is_own);
	const bool is_loaded = is_own && facts_is_haproxy_conf_loaded(facts);
	struct map routed = { 0 };
	for (size_t i = 0; facts != NULL && i < facts->proxy_count; i++) {
		if (facts->proxies[i].route != ROUTE_DEFAULT || facts->proxies[i].routing != 0)
			map_add(&routed, facts->proxies[i].name, i);
	}
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		if (row->type != HAP_BACKEND)
			continue;
		struct demand_reading reading = { .haproxy = haproxy,
						  .row = row,
						  .at_ms = source->section->taken_wall_ms };
		const size_t at = map_get(&routed, row->proxy);
		if (facts == NULL && snapshot->awaits_hosts)
			reading.route = ROUTE_CONDITIONAL;
		if (facts != NULL && at != MAP_NONE) {
			reading.route = facts->proxies[at].route;
			reading.is_acme = facts->proxies[at].is_acme;
			reading.routing = is_loaded ? facts->proxies[at].routing : 0;
		}
		if (reading.route == ROUTE_NONE && is_own && !is_loaded)
			reading.route = ROUTE_CONDITIONAL;
		const enum demand_level level = usage_judge(usage, source, &reading, pass->arena);
		if (level == DEMAND_IDLE || level == DEMAND_QUIET)
			VEC_PUSH(&pass->candidates, const char *, row->proxy);
		if (i > 0 && row[-1].type == HAP_SERVER &&
		    map_add_or_get(&pass->levels, row->proxy, level) < level)
			map_set(&pass->levels, row->proxy, level);
	}
	map_done(&routed);
}

static void usage_set_document(struct usage *usage, const struct network_facts *facts)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = NETWORK_USAGE };
	struct bytes text = { 0 };
	struct error err;
	facts_write(facts, &text);
	if (same_text(text.data, usage->text)) {
		bytes_done(&text);
		return;
	}
	free(usage->text);
	usage->text = text.data;
	section_unref(usage->section);
	usage->section = collector_parse(collector_for(SECTION_NETWORK), &source, text.data,
					 text.len, NULL, &err);
	if (usage->tap.document != NULL)
		usage->tap.document(usage->tap.user, usage->tap.cluster, &source, usage->section,
				    text.data, text.len);
}

static void usage_publish(void *user, struct snapshot *snapshot)
{
	struct usage *usage = user;
	struct usage_pass pass = { .arena = arena_new() };
	struct vec idle = { 0 };
	struct vec quiet = { 0 };
	usage->passes++;
	for (size_t i = 0; snapshot_haproxy(snapshot, &i) != NULL; i++)
		usage_read_haproxy(usage, snapshot, &snapshot->sources[i], &pass);
	VEC_FOREACH (const char *const, name, &pass.candidates) {
		const size_t level = map_add_or_get(&pass.levels, *name, DEMAND_IDLE);
		if (level != DEMAND_WANTED)
			VEC_PUSH(level == DEMAND_IDLE ? &idle : &quiet, const char *, *name);
		map_set(&pass.levels, *name, DEMAND_WANTED); /* so that it is listed once */
	}
	if (idle.count + quiet.count > 0 || usage->section != NULL) {
		const struct network_facts facts = { .idle_backends = { idle.items, idle.count },
						     .quiet_backends = { quiet.items,
									 quiet.count } };
		usage_set_document(usage, &facts);
		snapshot_add_network(snapshot, NETWORK_USAGE, NULL, usage->section);
	}
	vec_done(&idle);
	vec_done(&quiet);
	vec_done(&pass.candidates);
	map_done(&pass.levels);
	arena_free(pass.arena);
}

static void usage_tick(void *user, const struct cluster *cluster)
{
	struct usage *usage = user;
	/* Only a save trims the list, and any number of names can come and go in a minute. */
	const bool is_crowded =
		usage->backends.count >= 2 * MAX(usage->trimmed_count, INVENTORY_BACKENDS_MAX);
	if (cluster == NULL || (clock_mono_ms() < usage->save_due_ms && !is_crowded))
		return;
	usage->save_due_ms = clock_mono_ms() + SAVE_MS;
	usage_save(usage);
}

static void usage_free(void *user)
{
	struct usage *usage = user;
	section_unref(usage->section);
	free(usage->text);
	usage_save(usage);
	VEC_FOREACH (struct usage_backend, backend, &usage->backends)
		free(backend->name);
	vec_done(&usage->backends);
	map_done(&usage->names);
	free(usage);
}

const struct follow_up_kind usage_follow_up = {
	.publish = usage_publish,
	.tick = usage_tick,
	.free = usage_free,
};
