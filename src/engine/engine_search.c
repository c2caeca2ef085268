/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Applies a later search of this host to the pollers. If this user cannot read haproxy.cfg, a helper
 * first locates the sockets as root, which takes too long to do in the loop. */

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/process_names.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "engine/engine.h"
#include "engine/engine_private.h"
#include "engine/poller.h"
#include "engine/rediscovery.h"
#include "model/page_wire.h"

/* sudo logs each query, so only a start or a reload of HAProxy brings one sooner. */
#define LOCATE_MS (10 * CLOCK_MINUTE_MS)

#define LOCATED_MAX ((size_t)1 << 20)

struct engine_locator {
	struct engine *engine;
	struct arena *arena;
	struct query query;
	struct request request;
	struct bytes answer;
	size_t placeholder; /* the poller that waits for the first response; or SIZE_MAX */
	struct vec searches; /* struct arena *: those whose strings a poller has */
};

/* Whether a source is known. One that was not found on this machine is only added if there is no other of its kind. */
static bool engine_has_source(const struct engine *engine, const struct discovered *item)
{
	const struct source *source = &item->source;
	bool nothing = source->kind == SOURCE_OFF && !item->expected;
	for (size_t i = 0; i < engine->pollers.count; i++) {
		const struct source *known = poller_get_source(engine_poller(engine, i));
		if (known->section == source->section &&
		    (strcmp(known->spec, source->spec) == 0 || nothing))
			return true;
	}
	return false;
}

/* A HAProxy that could not be asked may be found in another way now, or be gone. */
static void engine_find_again(struct engine *engine, const struct discovery *discovery)
{
	for (size_t i = 0; i < engine->pollers.count; i++) {
		const struct source *known = poller_get_source(engine_poller(engine, i));
		const struct discovered *found = NULL;
		if (known->uses_host_discovery)
			continue;
		for (size_t k = 0; k < discovery->count; k++) {
			const struct source *source = &discovery->items[k].source;
			if (source->section == known->section &&
			    strcmp(source->spec, known->spec) == 0)
				found = &discovery->items[k];
		}
		poller_expect(engine_poller(engine, i), found);
	}
}

/* A new search of this host, as rediscovery.h applies it. */
struct engine_search {
	struct engine *engine;
	const struct discovery *discovery;
	bool is_borrowed; /* a poller has its strings */
};

/* `index` is that of the predecessor, whose name stays; or SIZE_MAX. */
static void engine_replace_here(void *user, size_t index, const struct haproxy_here *found)
{
	struct engine_search *search = user;
	struct engine *engine = search->engine;
	for (size_t i = 0; i < search->discovery->count; i++) {
		struct discovered item = search->discovery->items[i];
		if (item.here != found || engine_has_source(engine, &item))
			continue;
		if (index == SIZE_MAX) {
			index = engine_find_slot(engine, &item);
		} else {
			const struct source *old = poller_get_source(engine_poller(engine, index));
			item.source.name = old->name;
			item.source.instance = old->instance;
		}
		poller_read(engine_put_poller(engine, index, &item));
		engine_poller_changed(engine);
		search->is_borrowed = true;
	}
}

static void engine_add_here(void *user, const struct haproxy_here *found)
{
	engine_replace_here(user, SIZE_MAX, found);
}

static void engine_retire_here(void *user, size_t index)
{
	struct engine *engine = ((const struct engine_search *)user)->engine;
	const struct source *old = poller_get_source(engine_poller(engine, index));
	const struct discovered item = {
		.source = { .kind = SOURCE_OFF,
			    .section = SECTION_HAPROXY,
			    .name = old->name,
			    .instance = old->instance,
			    .spec = "off" },
		.reason = REDISCOVERY_RETIRED,
	};
	engine_put_poller(engine, index, &item);
	engine_poller_changed(engine);
}

static bool engine_update_here(struct engine *engine, const struct discovery *discovery)
{
	static const struct rediscovery_ops ops = { engine_add_here, engine_replace_here,
						    engine_retire_here };
	const struct haproxy_here *const *here = engine->found_here.items;
	struct rediscovery_source *known = xcalloc(engine->pollers.count + 1, sizeof(*known));
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (here[i] == NULL)
			continue;
		const char *file = here[i]->origin.file;
		known[i] = (struct rediscovery_source){
			.spec = here[i]->spec,
			.origin = here[i]->origin,
			.is_failing =
				poller_status(engine_poller(engine, i))->state == FETCH_FAILED,
			.is_file_removed =
				file != NULL && access(file, F_OK) == -1 && errno == ENOENT,
		};
	}
	const struct rediscovery rediscovery = { .known = known,
						 .known_count = engine->pollers.count,
						 .found = discovery->haproxy,
						 .found_count = discovery->haproxy_count,
						 .keeps_one = true };
	struct engine_search search = { .engine = engine, .discovery = discovery };
	rediscovery_run(&rediscovery, &ops, &search);
	free(known);
	return search.is_borrowed;
}

static bool engine_apply_search(struct engine *engine, const struct discovery *discovery)
{
	engine_find_again(engine, discovery);
	bool added = engine_update_here(engine, discovery);
	for (size_t i = 0; i < discovery->count; i++) {
		if (discovery->items[i].here != NULL ||
		    engine_has_source(engine, &discovery->items[i]))
			continue;
		poller_read(engine_add_poller(engine, &discovery->items[i]));
		engine_poller_changed(engine);
		added = true;
	}
	return added;
}

/* The locator. */

static void engine_replace_placeholder(struct engine *engine, size_t index,
				       const struct discovery *discovery)
{
	const struct discovered *item = discovery->items;
	while (item->source.section != SECTION_HAPROXY)
		item++;
	poller_read(engine_put_poller(engine, index, item));
	engine_poller_changed(engine);
}

/* After a failure, the search reports the files that it cannot read. */
static void engine_take_located(void *owner)
{
	struct engine_locator *locator = owner;
	struct engine *engine = locator->engine;
	const bool is_first = locator->placeholder != SIZE_MAX;
	struct arena *arena = arena_new();
	struct discover_paths paths = discover_here(arena);
	paths.located = text_or(locator->answer.data, "");
	const struct discovery discovery = discover(engine->settings, &paths, arena);
	if (is_first)
		engine_replace_placeholder(engine, locator->placeholder, &discovery);
	locator->placeholder = SIZE_MAX;
	if (engine_apply_search(engine, &discovery) || is_first)
		VEC_PUSH(&locator->searches, struct arena *, arena);
	else
		arena_free(arena);
	query_publish(&engine->scheduler);
}

static void engine_on_located(void *owner, const struct outcome *outcome)
{
	struct engine_locator *locator = owner;
	const bool has_run = outcome->transport == TRANSPORT_OK;
	if (!has_run)
		bytes_reset(&locator->answer);
	query_end(&locator->query, has_run ? NULL : outcome->reason,
		  outcome->transport == TRANSPORT_TIMEOUT);
}

static void engine_locate(void *owner)
{
	static const struct io_callbacks callbacks = { .done = engine_on_located };
	struct engine_locator *locator = owner;
	bytes_reset(&locator->answer);
	query_send(&locator->query, &locator->request, &callbacks);
}

void engine_free_locator(struct engine_locator *locator)
{
	if (locator == NULL)
		return;
	VEC_FOREACH (struct arena *, arena, &locator->searches)
		arena_free(*arena);
	vec_done(&locator->searches);
	bytes_done(&locator->answer);
	arena_free(locator->arena);
}

static struct engine_locator *engine_new_locator(struct engine *engine, const char *helper)
{
	static const struct query_ops ops = { .start = engine_locate,
					      .ended = engine_take_located };
	static const char *const words[] = { PAGE_WIRE_TARGET, PAGE_WIRE_LOCATE };
	struct arena *arena = arena_new();
	struct engine_locator *locator = arena_alloc(arena, sizeof(*locator));
	*locator = (struct engine_locator){
		.engine = engine,
		.arena = arena,
		.request = { .max_bytes = LOCATED_MAX, .answer = &locator->answer },
		.placeholder = SIZE_MAX,
	};
	ask_helper(arena_strdup(arena, helper), words, ARRAY_SIZE(words), arena, &locator->request);
	query_add(&engine->scheduler, &locator->query, QUERY_DISCOVERY, &ops, locator);
	query_set_interval(&locator->query, LOCATE_MS);
	return locator;
}

/* Never 0. */
static uint64_t engine_hash_haproxy_processes(void)
{
	struct arena *arena = arena_new();
	struct vec processes = process_names_find("/proc", "haproxy", arena);
	uint64_t hash = 0;
	VEC_FOREACH (const char *const, process, &processes)
		hash = hash_text(hash, *process);
	vec_done(&processes);
	arena_free(arena);
	return hash | 1;
}

static void engine_update_locator(struct engine *engine, const char *helper)
{
	if (engine->locator == NULL && helper != NULL)
		engine->locator = engine_new_locator(engine, helper);
	if (engine->locator != NULL)
		query_want(&engine->locator->query,
			   helper == NULL ? 0 : engine_hash_haproxy_processes());
}

void engine_add_locator(struct engine *engine, const struct discovery *discovery)
{
	engine_update_locator(engine, discovery->locator);
	for (size_t i = 0; engine->locator != NULL && i < discovery->count; i++) {
		if (discovery->items[i].pending)
			engine->locator->placeholder = i;
	}
}

bool engine_add(struct engine *engine, const struct discovery *discovery)
{
	if (engine->follower != NULL)
		return false;
	engine_update_locator(engine, discovery->locator);
	return discovery->locator == NULL && engine_apply_search(engine, discovery);
}
