/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Applies a later search of this host to the pollers. */

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/mem.h"
#include "engine/engine.h"
#include "engine/engine_private.h"
#include "engine/poller.h"
#include "engine/succession.h"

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
		if (known->surveyed)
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

/* A new search of this host, as succession.h applies it. */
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
		.reason = SUCCESSION_RETIRED,
	};
	engine_put_poller(engine, index, &item);
	engine_poller_changed(engine);
}

static bool engine_update_here(struct engine *engine, const struct discovery *discovery)
{
	static const struct succession_ops ops = { engine_add_here, engine_replace_here,
						   engine_retire_here };
	const struct haproxy_here *const *here = engine->found_here.items;
	struct succession_source *known = xcalloc(engine->pollers.count + 1, sizeof(*known));
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (here[i] == NULL)
			continue;
		const char *file = here[i]->origin.file;
		known[i] = (struct succession_source){
			.spec = here[i]->spec,
			.origin = here[i]->origin,
			.is_failing =
				poller_status(engine_poller(engine, i))->state == FETCH_FAILED,
			.is_file_removed =
				file != NULL && access(file, F_OK) == -1 && errno == ENOENT,
		};
	}
	const struct succession succession = { .known = known,
					       .known_count = engine->pollers.count,
					       .found = discovery->haproxy,
					       .found_count = discovery->haproxy_count,
					       .keeps_one = true };
	struct engine_search search = { .engine = engine, .discovery = discovery };
	succession_run(&succession, &ops, &search);
	free(known);
	return search.is_borrowed;
}

bool engine_add(struct engine *engine, const struct discovery *discovery)
{
	if (engine->follower != NULL)
		return false;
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
