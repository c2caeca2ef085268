/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates a poller for each source that local or host discovery finds. */

#include "base/same.h"
#include "base/vec.h"
#include "engine/cib_poller.h"
#include "engine/engine.h"
#include "engine/engine_private.h"
#include "engine/host_discovery.h"
#include "engine/list.h"
#include "engine/network_hosts.h"
#include "engine/node_hosts.h"
#include "engine/poller.h"

size_t engine_find_slot(const struct engine *engine, const struct discovered *item)
{
	const struct source *source = &item->source;
	for (size_t i = 0; i < engine->pollers.count; i++) {
		const struct source *known = poller_get_source(engine_poller(engine, i));
		if (!same_text(known->name, source->name) ||
		    !same_or_none(known->host, source->host))
			continue;
		if (source->uses_host_discovery ? known->uses_host_discovery
						: item->here != NULL && known->kind == SOURCE_OFF)
			return i;
	}
	return engine->pollers.count;
}

static void engine_set_poller(struct engine *engine, size_t index, struct poller *poller,
			      const struct haproxy_here *here)
{
	if (index == engine->pollers.count) {
		VEC_PUSH(&engine->pollers, struct poller *, poller);
		VEC_PUSH(&engine->found_here, const struct haproxy_here *, here);
		return;
	}
	poller_free(engine_poller(engine, index));
	((struct poller **)engine->pollers.items)[index] = poller;
	((const struct haproxy_here **)engine->found_here.items)[index] = here;
}

struct poller *engine_put_poller(struct engine *engine, size_t index,
				 const struct discovered *found)
{
	struct discovered gated = *found;
	const struct discovered *item = &gated;
	/* A HAProxy need not run on a node. A single reading does not wait for a proof of corosync's host. */
	if (found->source.section == SECTION_PACEMAKER ||
	    (found->source.section == SECTION_COROSYNC && !engine->options.once))
		gated.source.gate = engine->scheduler.polling.gate;
	bool asked_more = !item->expected && !engine_is_tapped(engine);
	if (item->source.section == SECTION_PACEMAKER && !item->expected)
		cib_poller_init(&engine->cib, &item->source, &engine->scheduler);
	struct poller *poller = poller_new(item, &engine->scheduler.polling);
	node_hosts_follow(engine->scheduler.polling.gate, poller_get_source(poller));
	if (engine->network != NULL) {
		haproxy_asked_add(engine->server_states, index, &item->source);
		network_hosts_add(engine->network, item);
	}
	if (!engine_is_tapped(engine))
		certificate_ends_add(engine->certificate_ends, index, &item->source);
	if (engine->tables != NULL)
		haproxy_asked_add(engine->tables, index, &item->source);
	engine_set_poller(engine, index, poller, item->here);
	if (item->source.section == SECTION_PACEMAKER)
		cib_poller_set_status(&engine->cib, poller);
	if (item->source.cib != NULL)
		engine->beside = source_for_tools(&item->source);
	if (item->source.section == SECTION_PACEMAKER && asked_more && !engine->options.records)
		engine_add_questions(engine, poller);
	if (item->source.section == SECTION_PACEMAKER && !item->expected)
		engine_add_mounts(engine, &item->source);
	/* The machines of Pacemaker and corosync can resolve the names of nodes. */
	if (engine->addresses == NULL && item->source.section != SECTION_HAPROXY && asked_more &&
	    source_is_live(&item->source)) {
		engine->addresses = addresses_new(poller_get_source(poller), &engine->scheduler);
		engine_add_follow_up(engine, &addresses_follow_up, engine->addresses);
	}
	if (engine->notifier == NULL && !engine->options.once)
		engine->notifier = notifier_new(poller, engine->scheduler.polling.io);
	return poller;
}

struct poller *engine_add_poller(struct engine *engine, const struct discovered *item)
{
	return engine_put_poller(engine, engine_find_slot(engine, item), item);
}

static void engine_on_discovery_found(void *user, const struct discovered *item)
{
	struct engine *engine = user;
	poller_read(engine_add_poller(engine, item));
	engine_poller_changed(engine);
}

static void engine_on_discovery_absent(void *user, enum section_kind section, const char *reason)
{
	struct engine *engine = user;
	if (section == SECTION_PACEMAKER) {
		notifier_free(engine->notifier);
		engine->notifier = NULL;
		poller_turn_off(engine->cib.query.poller, reason);
	}
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (poller_get_source(engine_poller(engine, i))->section == section)
			poller_turn_off(engine_poller(engine, i), reason);
	}
}

static void engine_on_discovery_present(void *user, enum section_kind section)
{
	struct engine *engine = user;
	for (size_t i = 0; i < engine->pollers.count; i++) {
		struct poller *poller = engine_poller(engine, i);
		if (poller_get_source(poller)->section != section)
			continue;
		poller_turn_on(poller);
		if (engine->notifier == NULL)
			engine->notifier = notifier_new(poller, engine->scheduler.polling.io);
	}
	if (section == SECTION_PACEMAKER)
		poller_turn_on(engine->cib.query.poller);
}

static void engine_add_discovery(struct engine *engine)
{
	const struct host_discovery_options options = {
		.cluster = engine->settings,
		.finds_dialect = engine->options.acts && (engine->options.dialect == DIALECT_AUTO ||
							  engine->options.dialect == DIALECT_PCS),
		.found = engine_on_discovery_found,
		.absent = engine_on_discovery_absent,
		.present = engine_on_discovery_present,
		.user = engine,
	};
	size_t count;
	engine->host_discovery = host_discovery_new(&options, &engine->scheduler);
	engine_add_follow_up(engine, &host_discovery_follow_up, engine->host_discovery);
	const struct discovered *placeholders =
		host_discovery_placeholders(engine->host_discovery, &count);
	for (size_t i = 0; i < count; i++)
		engine_add_poller(engine, &placeholders[i]);
}

void engine_add_sources(struct engine *engine, const struct discovery *discovery)
{
	const struct engine_options *options = &engine->options;
	engine_add_follow_up(engine, &cib_follow_up, &engine->cib);
	engine->server_states = haproxy_asked_new(SECTION_SERVER_STATES, &engine->scheduler);
	engine_add_follow_up(engine, &haproxy_follow_up, engine->server_states);
	engine->certificate_ends = certificate_ends_new(&engine->scheduler);
	engine_add_follow_up(engine, &certificate_ends_follow_up, engine->certificate_ends);
	engine_add_follow_up(engine, &duplicate_haproxy_follow_up,
			     duplicate_haproxy_new(engine->joiner, options->once));
	engine_add_network(engine, discovery);
	if (options->acts)
		haproxy_asked_want_weights(engine->server_states);
	if (options->exports || options->acts) {
		engine->tables = haproxy_asked_new(SECTION_HAPROXY_TABLES, &engine->scheduler);
		engine_add_follow_up(engine, &haproxy_follow_up, engine->tables);
	}
	for (size_t i = 0; i < discovery->count; i++)
		engine_add_poller(engine, &discovery->items[i]);
	engine_add_discovery(engine);
	bool here = engine_is_asked_here(discovery);
	if ((!options->once || options->diagnoses) && !engine_is_tapped(engine)) {
		engine->views =
			node_polls_new(engine->settings, SECTION_OPINION, here, &engine->scheduler);
		engine_add_follow_up(engine, &node_polls_follow_up, engine->views);
	}
	if (!engine_is_tapped(engine)) {
		engine->tools =
			node_polls_new(engine->settings, SECTION_TOOLS, here, &engine->scheduler);
		engine_add_follow_up(engine, &node_polls_follow_up, engine->tools);
	}
	engine_add_services(engine, discovery);
	engine_add_clients(engine);
	engine_add_notes(engine);
}
