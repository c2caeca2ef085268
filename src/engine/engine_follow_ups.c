/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which follow-ups a command and its sources need. */

#include "base/clock.h"
#include "base/vec.h"
#include "engine/engine.h"
#include "engine/engine_private.h"
#include "engine/follow_up.h"
#include "engine/joiner.h"
#include "engine/list.h"
#include "engine/network_hosts.h"
#include "engine/poller.h"
#include "engine/probes.h"
#include "engine/stored/inventory_file.h"
#include "engine/stored/requests_file.h"

void engine_add_follow_up(struct engine *engine, const struct follow_up_kind *kind, void *asked)
{
	VEC_ADD(&engine->follow_ups, struct follow_up, kind, asked);
}

static void engine_add_losses(struct engine *engine, const struct source *asked)
{
	const struct engine_options *options = &engine->options;
	if (engine->queries_loss || options->is_one_shot || options->for_job)
		return;
	if (!options->once || options->still) {
		struct node_loss *node_loss = node_loss_new(asked, &engine->scheduler);
		engine->queries_loss = node_loss != NULL;
		if (node_loss != NULL)
			engine_add_follow_up(engine, &node_loss_follow_up, node_loss);
	} else if (options->diagnoses && source_is_live(asked)) {
		engine->queries_loss = true;
		engine_add_follow_up(engine, &loss_round_follow_up,
				     loss_round_new(asked, engine->settings, &engine->scheduler));
	}
}

void engine_add_questions(struct engine *engine, const struct poller *pacemaker)
{
	const struct source *asked = engine_tools_source(engine, poller_get_source(pacemaker));
	engine_add_losses(engine, asked);
	if (engine->questions == NULL && asked->kind != SOURCE_OFF) {
		engine->questions = questions_new(asked, &engine->scheduler, engine_shown_changed);
		engine_add_follow_up(engine, &questions_follow_up, engine->questions);
	}
}

static const struct source *engine_find_haproxy(void *user, const char *instance)
{
	return engine_source(user, SECTION_HAPROXY, instance);
}

void engine_add_clients(struct engine *engine)
{
	const struct client_watch_options options = { .joiner = engine->joiner,
						      .find_source = engine_find_haproxy,
						      .changed = engine_shown_changed };
	if (engine->options.once)
		return;
	engine->clients = client_watch_new(&options, &engine->scheduler);
	engine_add_follow_up(engine, &client_watch_follow_up, engine->clients);
}

static const struct source *engine_find_pacemaker(void *user)
{
	return engine_source(user, SECTION_PACEMAKER, NULL);
}

void engine_add_notes(struct engine *engine)
{
	const struct note_watch_options options = { .joiner = engine->joiner,
						    .find_pacemaker = engine_find_pacemaker,
						    .user = engine };
	/* `status` shows a running action. `check` does not, and has no time to spare. */
	const bool is_shown = !engine->options.once || engine->options.explains_fencing;
	if (is_shown && !engine_is_tapped(engine))
		engine_add_follow_up(engine, &note_watch_follow_up,
				     note_watch_new(&options, &engine->scheduler));
}

void engine_add_mounts(struct engine *engine, const struct source *pacemaker)
{
	const struct engine_options *options = &engine->options;
	if (engine->mounts != NULL || (options->is_one_shot && options->acts) ||
	    engine_is_tapped(engine))
		return;
	engine->mounts = mounts_new(pacemaker, engine->settings->mounts, &engine->scheduler);
	if (engine->mounts != NULL)
		engine_add_follow_up(engine, &mounts_follow_up, engine->mounts);
}

bool engine_is_asked_here(const struct discovery *discovery)
{
	for (size_t i = 0; i < discovery->count; i++) {
		if (discovery->items[i].source.section == SECTION_PACEMAKER)
			return discovery->items[i].source.kind == SOURCE_LOCAL;
	}
	return false;
}

/* Whether services behind HAProxy may run on this machine: it is a node, or has a HAProxy and there is no Pacemaker. */
static bool engine_is_served_here(const struct discovery *discovery)
{
	bool balancer = discovery->locator != NULL;
	bool pacemaker = false;
	for (size_t i = 0; i < discovery->count; i++) {
		const struct source *source = &discovery->items[i].source;
		balancer = balancer || source->kind == SOURCE_UNIX;
		pacemaker = pacemaker ||
			    (source->section == SECTION_PACEMAKER && source->kind != SOURCE_OFF);
	}
	return engine_is_asked_here(discovery) || (balancer && !pacemaker);
}

/* Whether the cluster is live, so that holter can log in to its nodes by their names. */
static bool engine_is_live(const struct discovery *discovery)
{
	for (size_t i = 0; i < discovery->count; i++) {
		if (source_is_live(&discovery->items[i].source))
			return true;
	}
	return engine_is_served_here(discovery);
}

void engine_add_services(struct engine *engine, const struct discovery *discovery)
{
	const struct engine_options *options = &engine->options;
	if (engine_is_tapped(engine))
		return;
	struct services_options services = {
		.cluster = engine->settings,
		.joiner = engine->joiner,
		.inventory = engine->inventory,
		.helper = discovery->service_helper,
		.here = engine_is_served_here(discovery),
		.live = engine_is_live(discovery),
		.idle = options->is_one_shot && options->acts,
	};
	engine->services = services_new(&services, &engine->scheduler);
	engine_add_follow_up(engine, &services_follow_up, engine->services);
	/* `status` has time for baselines, as it has for logs. `check` does not. */
	const bool seeks_baselines = !options->once || options->explains_fencing;
	if (!options->is_one_shot && !options->for_job && engine->settings->services == NULL &&
	    engine->settings->network_count == 0)
		engine_add_follow_up(
			engine, &trait_watch_follow_up,
			trait_watch_new(&services, seeks_baselines, &engine->scheduler));
	if (!options->records)
		return;
	services.all = true;
	engine_add_follow_up(engine, &services_noting_follow_up,
			     services_new(&services, &engine->scheduler));
}

/* Saved files may be of any cluster, a demo leaves no state, and a replay has its own inventory. */
static void engine_add_inventory(struct engine *engine, const struct discovery *discovery)
{
	const struct cluster_settings *c = engine->settings;
	bool has_hosts = engine_is_live(discovery) || c->host_count > 0;
	bool has_counters = false;
	for (size_t i = 0; i < c->haproxy_count; i++) {
		const enum source_kind kind = c->haproxy[i].kind;
		has_hosts |= c->haproxy[i].uses_host_discovery || kind == SOURCE_AUTO ||
			     kind == SOURCE_UNIX;
		has_counters |= kind != SOURCE_FILE && kind != SOURCE_OFF;
	}
	const bool is_live = (has_hosts || has_counters) && c->services == NULL &&
			     c->network_count == 0 && !clock_stands();
	engine->inventory = is_live ? inventory_file_open_site(c) : inventory_file_open(NULL);
	if (is_live && !engine->options.once)
		engine->requests = requests_file_open(c, joiner_history(engine->joiner));
	/* A preview leaves nothing behind. */
	if (engine->options.acts && engine->options.once)
		inventory_file_detach(engine->inventory);
	if (is_live && has_hosts)
		engine_add_follow_up(engine, &inventory_follow_up,
				     inventory_watch_new(engine->inventory, &engine->scheduler));
}

void engine_add_network(struct engine *engine, const struct discovery *discovery)
{
	if (engine_is_tapped(engine))
		return;
	engine_add_inventory(engine, discovery);
	engine->network =
		network_hosts_new(engine->settings, engine->inventory, discovery->service_helper,
				  engine_is_asked_here(discovery), &engine->scheduler);
	if (engine->options.database_login)
		network_hosts_allow_database_login(engine->network);
	engine_add_follow_up(engine, &network_hosts_follow_up, engine->network);
	engine_add_follow_up(engine, &usage_follow_up,
			     usage_new(engine->inventory, &engine->scheduler.polling.tap,
				       !engine->options.is_one_shot));
	engine->probes = probes_new(engine->settings, &engine->scheduler);
	if (engine->probes != NULL)
		engine_add_follow_up(engine, &probes_follow_up, engine->probes);
}
