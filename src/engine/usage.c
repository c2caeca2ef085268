/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows the demand for each backend, and keeps it in the inventory. Recordings have no counters,
 * so the idle backends are published as a document. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/vec.h"
#include "collectors/collector.h"
#include "engine/stored/inventory_file.h"
#include "model/inventory/demand.h"
#include "model/network/network.h"

/* Failing requests change a demand at each poll. */
#define SAVE_MS CLOCK_MINUTE_MS

/* A backend that no HAProxy lists is forgotten after this long. */
#define KEPT_MS (7 * CLOCK_DAY_MS)

/* The others leave room in the inventory, and are remembered only until holter exits. */
#define SAVED_MAX (INVENTORY_ITEMS_MAX / 4)

struct usage_backend {
	char *name; /* as in the inventory */
	struct demand demand;
	int64_t seen_ms;
	bool is_unsaved;
};

struct usage {
	struct inventory_file *inventory; /* NULL: nothing is saved */
	struct document_hook tap;
	struct vec backends; /* struct usage_backend */
	struct map names; /* to their indexes */
	int64_t save_due_ms; /* monotonic */
	char *text; /* of `section` */
	struct section *section; /* NULL: no backend has been idle */
};

/* One pass over all HAProxys. */
struct usage_pass {
	struct arena *arena;
	int64_t site_ms;
	struct map busy; /* the backends that are not idle in one of them */
	struct vec candidates; /* const char * */
};

static struct usage_backend *usage_find(const struct usage *usage, const char *name)
{
	const size_t at = map_get(&usage->names, name);
	return at == MAP_NONE ? NULL : (struct usage_backend *)usage->backends.items + at;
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

static void usage_put(struct inventory_draft *draft, const struct usage_backend *backend,
		      int64_t now_ms)
{
	inventory_put(draft,
		      &(struct inventory_item){ .kind = INVENTORY_BACKEND,
						.host = "",
						.name = arena_strdup(draft->arena, backend->name),
						.presence = PRESENCE_PRESENT,
						.seen_ms = backend->seen_ms,
						.changed_ms = now_ms,
						.demand = backend->demand });
}

static void usage_save(struct usage *usage)
{
	if (usage->inventory == NULL || usage->backends.count == 0)
		return;
	const int64_t now_ms = clock_wall_ms();
	struct arena *arena = arena_new();
	struct inventory_draft draft = inventory_begin(inventory_file_get(usage->inventory), arena);
	struct usage_backend *backends = usage->backends.items;
	size_t kept = 0;
	map_done(&usage->names);
	for (size_t i = 0; i < usage->backends.count; i++) {
		if (now_ms - backends[i].seen_ms > KEPT_MS) {
			free(backends[i].name);
			continue;
		}
		if (backends[i].is_unsaved && kept < SAVED_MAX)
			usage_put(&draft, &backends[i], now_ms);
		backends[i].is_unsaved = false;
		map_add(&usage->names, backends[i].name, kept);
		backends[kept++] = backends[i];
	}
	usage->backends.count = kept;
	const struct inventory next = inventory_end(&draft, now_ms);
	inventory_file_set(usage->inventory, &next, now_ms);
	arena_free(arena);
}

static bool usage_is_idle(struct usage *usage, const struct snapshot_source *source,
			  const struct demand_reading *reading, struct arena *arena)
{
	const struct demand none = { 0 };
	/* A file may be of any cluster. */
	if (same_text(source->kind, "file"))
		return demand_update(&(struct demand){ 0 }, reading) &&
		       reading->row->numbers[HAP_STOT] == 0;
	const char *name = arena_printf(arena, "%s %s", source->instance, reading->row->proxy);
	struct usage_backend *backend = usage_find(usage, name);
	if (backend == NULL) {
		const struct usage_backend *imported = usage_find(usage, reading->row->proxy);
		backend = usage_add(usage, name, imported == NULL ? none : imported->demand, 0);
	}
	const struct demand before = backend->demand;
	const bool is_idle = demand_update(&backend->demand, reading);
	backend->is_unsaved |= !demand_is_same(&before, &backend->demand);
	backend->seen_ms = reading->at_ms;
	return is_idle;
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
						  .at_ms = source->section->taken_wall_ms,
						  .site_ms = pass->site_ms };
		const size_t at = map_get(&routed, row->proxy);
		if (facts == NULL && snapshot->awaits_hosts)
			reading.route = ROUTE_CONDITIONAL;
		if (facts != NULL && at != MAP_NONE) {
			reading.route = facts->proxies[at].route;
			reading.routing = is_own ? facts->proxies[at].routing : 0;
		}
		if (usage_is_idle(usage, source, &reading, pass->arena))
			VEC_PUSH(&pass->candidates, const char *, row->proxy);
		else if (i > 0 && row[-1].type == HAP_SERVER)
			map_add(&pass->busy, row->proxy, 0);
	}
	map_done(&routed);
}

/* A stats page is a backend without servers, and its visitors are no clients. */
static int64_t usage_find_last_request(const struct snapshot *snapshot)
{
	const struct haproxy *haproxy;
	int64_t last_ms = 0;
	for (size_t i = 0; (haproxy = snapshot_haproxy(snapshot, &i)) != NULL; i++) {
		const int64_t at_ms = snapshot->sources[i].section->taken_wall_ms;
		for (size_t k = 1; k < haproxy->row_count; k++) {
			const struct hap_row *row = &haproxy->rows[k];
			if (row->type == HAP_BACKEND && row[-1].type == HAP_SERVER)
				last_ms = MAX(last_ms, demand_last_request_ms(row, at_ms));
		}
	}
	return last_ms;
}

static void usage_set_idle(struct usage *usage, struct names idle)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = NETWORK_USAGE };
	struct bytes text = { 0 };
	struct error err;
	facts_write(&(struct network_facts){ .idle_backends = idle }, &text);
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
	struct usage_pass pass = { .arena = arena_new(),
				   .site_ms = usage_find_last_request(snapshot) };
	struct vec idle = { 0 };
	for (size_t i = 0; snapshot_haproxy(snapshot, &i) != NULL; i++)
		usage_read_haproxy(usage, snapshot, &snapshot->sources[i], &pass);
	VEC_FOREACH (const char *const, name, &pass.candidates) {
		if (map_add(&pass.busy, *name, 0))
			VEC_PUSH(&idle, const char *, *name);
	}
	if (idle.count > 0 || usage->section != NULL) {
		usage_set_idle(usage, (struct names){ idle.items, idle.count });
		snapshot_add_network(snapshot, NETWORK_USAGE, NULL, usage->section);
	}
	vec_done(&idle);
	vec_done(&pass.candidates);
	map_done(&pass.busy);
	arena_free(pass.arena);
}

static void usage_tick(void *user, const struct cluster *cluster)
{
	struct usage *usage = user;
	if (cluster == NULL || clock_mono_ms() < usage->save_due_ms)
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
