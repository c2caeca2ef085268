/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/engine.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/io/process_tag.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/vec.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/suspicion.h"
#include "diagnosis/path/graph.h"
#include "engine/cib_poller.h"
#include "engine/day_summary.h"
#include "engine/follow_up.h"
#include "engine/following/follower.h"
#include "engine/joiner.h"
#include "engine/list.h"
#include "engine/network_hosts.h"
#include "engine/node_hosts.h"
#include "engine/poller.h"
#include "engine/probes.h"
#include "engine/recall.h"
#include "engine/stored/inventory_file.h"
#include "engine/stored/requests_file.h"
#include "engine/succession.h"
#include "engine/survey.h"
#include "model/cib.h"
#include "model/day.h"
#include "model/network/passive.h"
#include "model/problem.h"

struct follow_up {
	const struct follow_up_kind *kind;
	void *asked;
};

struct engine {
	struct engine_options options;
	const struct cluster_settings *settings;
	unsigned io_cluster; /* from io_add_cluster() */
	struct query_scheduler scheduler;
	struct source beside; /* the CIB that belongs to a saved status, if there is one */
	bool has_news; /* in snapshots that are not joined yet */

	struct vec pollers; /* struct poller *: one for each source of a snapshot */
	struct vec found_here; /* const struct haproxy_here *: discovered.here of each poller */

	struct follower *follower; /* replaces pollers and follow-ups, or NULL */

	struct notifier *notifier; /* for Pacemaker's poller; NULL: nothing reports its changes */

	struct vec follow_ups; /* struct follow_up */
	/* These are also used directly: */
	struct cib_poller cib;
	struct haproxy_asked *server_states;
	struct query_lane *certificate_ends;
	struct haproxy_asked *tables; /* NULL: no metrics are written */
	struct addresses_asked *addresses; /* NULL: no live Pacemaker or corosync */
	struct questions *questions; /* NULL: no source to ask */
	struct client_watch *clients; /* NULL: the cluster is followed, or read only once */
	struct network_hosts *network; /* NULL: a tap wants only the sources themselves */
	struct requests_file *requests; /* NULL: the series are not kept */
	struct inventory_file *inventory; /* NULL like `network` */
	struct services_asked *services; /* NULL: not needed */
	struct opinions *views; /* NULL: not needed */
	struct opinions *tools; /* NULL: the nodes cannot be queried */
	struct mounts_asked *mounts; /* NULL: not needed, or the nodes cannot be queried */
	struct probes *probes; /* NULL: none is configured */
	struct survey *survey; /* NULL: the cluster is followed */
	bool asks_loss; /* there is a node_loss_follow_up */

	struct own_fault own_faults[OWN_TASK_COUNT]; /* from engine_set_fault() */

	uint64_t seq;
	struct snapshot *snapshot; /* the newest */
	struct timer publish_timer;

	struct joiner *joiner;
	struct recall *recall;
	bool is_open;
	struct day_summary *day;
	struct day_summary *month;
};

static struct poller *engine_poller(const struct engine *engine, size_t index)
{
	return ((struct poller **)engine->pollers.items)[index];
}

/* Whether documents go only to a tap: then nothing is joined, and no follow-up queries run. */
static bool engine_is_tapped(const struct engine *engine)
{
	return engine->options.tap.document != NULL && !engine->options.records;
}

static void engine_add_follow_up(struct engine *engine, const struct follow_up_kind *kind,
				 void *asked)
{
	VEC_ADD(&engine->follow_ups, struct follow_up, kind, asked);
}

/* Calls this function of all follow-up questions that have it. The arguments can use `f->asked`. */
#define FOLLOW_UPS_CALL(engine, what, ...) \
	do { \
		VEC_FOREACH (const struct follow_up, f, &(engine)->follow_ups) { \
			if (f->kind->what != NULL) \
				f->kind->what(__VA_ARGS__); \
		} \
	} while (0)

static bool engine_is_answered(const struct engine *engine)
{
	if (engine->follower != NULL)
		return follower_is_answered(engine->follower);
	if (!query_has_facts(&engine->scheduler) || probes_are_awaited(engine->probes))
		return false;
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (!poller_is_answered(engine_poller(engine, i)))
			return false;
	}
	return true;
}

static void engine_notify(struct engine *engine, bool news)
{
	const struct engine_options *options = &engine->options;
	if (news || options->renewed == NULL)
		options->changed(options->user);
	else
		options->renewed(options->user);
}

static const struct source *engine_pacemaker(const struct engine *engine)
{
	return engine_source(engine, SECTION_PACEMAKER, NULL);
}

static void engine_mark_passive(struct engine *engine, const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	for (size_t i = 0; i < engine->pollers.count && i < snapshot->source_count; i++)
		poller_set_passive(engine_poller(engine, i),
				   passive_explains(cluster, &snapshot->sources[i]));
}

/* Called for each newly joined cluster. If it differs, more changes are likely, so the sources are read more often. */
static void engine_joined(void *user, const struct cluster *cluster, bool differs)
{
	struct engine *engine = user;
	const bool is_changing = network_hosts_take_change(engine->network) || differs;
	for (size_t i = 0; is_changing && i < engine->pollers.count; i++)
		poller_expect_changes(engine_poller(engine, i));
	engine_mark_passive(engine, cluster);
	if (inventory_file_identify(engine->inventory, joiner_site(engine->joiner)))
		query_publish(&engine->scheduler);
	services_suspect(engine->services, cluster, joiner_problems(engine->joiner));
	requests_file_update(engine->requests, joiner_history(engine->joiner));
	FOLLOW_UPS_CALL(engine, joined, f->asked, cluster);
	recall_causes(engine->recall, engine_pacemaker(engine));
	engine_notify(engine, differs || engine->has_news);
	if (joiner_seq(engine->joiner) == engine->snapshot->data_seq)
		engine->has_news = false;
}

/* Whether a snapshot with other data has news. Changed counters are news only while a source is displayed. */
static bool engine_is_news(const struct engine *engine, const struct snapshot *snapshot)
{
	if (engine->snapshot == NULL)
		return true;
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (poller_is_looked_at(engine_poller(engine, i)))
			return true;
	}
	return !snapshot_same_but_counts(engine->snapshot, snapshot);
}

static bool engine_is_job_orphaned(const struct snapshot *snapshot)
{
	const struct cib *cib = snapshot->cib == NULL ? NULL : snapshot->cib->data.cib;
	return cib != NULL && cib_value(&cib->job, "holter-job-stopped") == NULL &&
	       process_tag_is_dead(cib_value(&cib->job, "holter-job-owner"));
}

static void engine_publish_faults(const struct engine *engine, struct snapshot *snapshot)
{
	memcpy(snapshot->own_faults, engine->own_faults, sizeof(snapshot->own_faults));
	for (size_t i = 0; i < snapshot->source_count && !snapshot_cannot_poll(snapshot); i++) {
		const struct fetch_status *status = &snapshot->sources[i].status;
		if (snapshot_failed_here(status))
			snapshot_set_fault(&snapshot->own_faults[OWN_POLL], status->reason);
	}
}

/* Returns whether a followed recorder has a new diagnosis. */
static bool engine_follow_diagnosis(struct engine *engine)
{
	struct history *history = engine->follower == NULL ? NULL : joiner_history(engine->joiner);
	return history != NULL && follower_copy_diagnosis(engine->follower, &history->diagnosis,
							  &history->diagnosis_shift_ms);
}

static void engine_publish(struct engine *engine)
{
	struct snapshot *snapshot = engine->follower != NULL ? follower_snapshot(engine->follower)
							     : snapshot_new(engine->pollers.count);
	for (size_t i = 0; i < engine->pollers.count; i++)
		snapshot->sources[i] = poller_source(engine_poller(engine, i));
	snapshot->seq = ++engine->seq;
	snapshot->wall_ms = clock_wall_ms();
	snapshot->cluster_name = engine->settings->name;
	snapshot->permits = engine->settings->permits;
	snapshot->rules = engine->settings->applications;
	snapshot->rule_count = engine->settings->application_count;
	snapshot->purposes = engine->settings->purposes;
	snapshot->purpose_count = engine->settings->purpose_count;
	engine_publish_faults(engine, snapshot);
	FOLLOW_UPS_CALL(engine, publish, f->asked, snapshot);
	query_list_unanswered(&engine->scheduler, snapshot);
	node_hosts_publish(engine_gate(engine), snapshot);
	snapshot->is_job_orphaned = !clock_stands() && engine_is_job_orphaned(snapshot);
	const bool is_rejudged = engine_follow_diagnosis(engine);
	bool same = !is_rejudged && engine->snapshot != NULL &&
		    snapshot_same_data(engine->snapshot, snapshot);
	snapshot->data_seq = same ? engine->snapshot->data_seq : snapshot->seq;
	engine->has_news =
		engine->has_news || is_rejudged || (!same && engine_is_news(engine, snapshot));
	snapshot_unref(engine->snapshot);
	engine->snapshot = snapshot;
	FOLLOW_UPS_CALL(engine, follow, f->asked, snapshot);
}

/* A single or first reading does not wait for a HAProxy that cannot respond. */
static void engine_give_up_suspended(struct engine *engine)
{
	for (size_t i = 0; i < engine->pollers.count; i++) {
		struct poller *poller = engine_poller(engine, i);
		if (!engine->options.once && poller_status(poller)->state != FETCH_NEVER)
			continue;
		if (network_hosts_is_suspended(engine->network, poller_get_source(poller)))
			poller_give_up_suspended(poller);
	}
}

static void engine_publish_now(void *data)
{
	struct engine *engine = data;
	engine_give_up_suspended(engine);
	engine_publish(engine);
	engine_notify(engine, engine->has_news);
	if (!engine_is_tapped(engine) && (!engine->options.once || engine_is_answered(engine)))
		joiner_follow(engine->joiner, engine->snapshot);
}

/* Pollers that change in the same turn of the loop share one snapshot. */
static void engine_poller_changed(void *user)
{
	struct engine *engine = user;
	if (!timer_runs(&engine->publish_timer))
		timer_start(engine->scheduler.polling.io, &engine->publish_timer, 0,
			    engine_publish_now, engine);
}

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

/* Answers on demand and the last days are not joined, but shown as they are. */
static void engine_shown_changed(void *user)
{
	engine_notify(user, true);
}

/* Returns the source that tools ask: this one, which may change its host, or the CIB that belongs to a saved status. */
static const struct source *engine_tools_source(const struct engine *engine,
						const struct source *source)
{
	bool beside = source->section == SECTION_PACEMAKER && source->cib != NULL;
	return beside ? &engine->beside : source;
}

static void engine_add_questions(struct engine *engine, const struct poller *pacemaker)
{
	const struct source *asked = engine_tools_source(engine, poller_get_source(pacemaker));
	if (!engine->asks_loss && !engine->options.brief && !engine->options.for_job &&
	    (!engine->options.once || engine->options.still)) {
		struct node_loss *node_loss = node_loss_new(asked, &engine->scheduler);
		engine->asks_loss = node_loss != NULL;
		if (node_loss != NULL)
			engine_add_follow_up(engine, &node_loss_follow_up, node_loss);
	}
	if (engine->questions == NULL && asked->kind != SOURCE_OFF) {
		engine->questions = questions_new(asked, &engine->scheduler, engine_shown_changed);
		engine_add_follow_up(engine, &questions_follow_up, engine->questions);
	}
}

static const struct source *engine_find_haproxy(void *user, const char *instance)
{
	return engine_source(user, SECTION_HAPROXY, instance);
}

static void engine_add_clients(struct engine *engine)
{
	const struct client_watch_options options = { .joiner = engine->joiner,
						      .find_source = engine_find_haproxy,
						      .changed = engine_shown_changed };
	if (engine->options.once)
		return;
	engine->clients = client_watch_new(&options, &engine->scheduler);
	engine_add_follow_up(engine, &client_watch_follow_up, engine->clients);
}

static void engine_add_mounts(struct engine *engine, const struct source *pacemaker)
{
	const struct engine_options *options = &engine->options;
	if (engine->mounts != NULL || (options->brief && options->acts) || engine_is_tapped(engine))
		return;
	engine->mounts = mounts_new(pacemaker, engine->settings->mounts, &engine->scheduler);
	if (engine->mounts != NULL)
		engine_add_follow_up(engine, &mounts_follow_up, engine->mounts);
}

/* The index for a new poller: that of the one that it replaces, or the end. */
static size_t engine_find_slot(const struct engine *engine, const struct discovered *item)
{
	const struct source *source = &item->source;
	for (size_t i = 0; i < engine->pollers.count; i++) {
		const struct source *known = poller_get_source(engine_poller(engine, i));
		if (!same_text(known->name, source->name) ||
		    !same_or_none(known->host, source->host))
			continue;
		if (source->surveyed ? known->surveyed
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

static struct poller *engine_put_poller(struct engine *engine, size_t index,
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

static struct poller *engine_add_poller(struct engine *engine, const struct discovered *item)
{
	return engine_put_poller(engine, engine_find_slot(engine, item), item);
}

/* Whether this machine is a node, and asked with its own tools. */
static bool engine_is_asked_here(const struct discovery *discovery)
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
	bool balancer = false;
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

static void engine_add_services(struct engine *engine, const struct discovery *discovery)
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
		.idle = options->brief && options->acts,
	};
	engine->services = services_new(&services, &engine->scheduler);
	engine_add_follow_up(engine, &services_follow_up, engine->services);
	/* `status` has time for baselines, as it has for logs. `check` does not. */
	const bool seeks_baselines = !options->once || options->explains_fencing;
	if (!options->brief && !options->for_job && engine->settings->services == NULL &&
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
		has_hosts |= c->haproxy[i].surveyed || kind == SOURCE_AUTO || kind == SOURCE_UNIX;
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

static void engine_add_network(struct engine *engine, const struct discovery *discovery)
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
				       !engine->options.brief));
	engine->probes = probes_new(engine->settings, &engine->scheduler);
	if (engine->probes != NULL)
		engine_add_follow_up(engine, &probes_follow_up, engine->probes);
}

static void engine_on_survey_found(void *user, const struct discovered *item)
{
	struct engine *engine = user;
	poller_read(engine_add_poller(engine, item));
	engine_poller_changed(engine);
}

static void engine_on_survey_absent(void *user, enum section_kind section, const char *reason)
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

static void engine_on_survey_present(void *user, enum section_kind section)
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

static void engine_add_survey(struct engine *engine)
{
	const struct survey_options options = {
		.cluster = engine->settings,
		.finds_dialect = engine->options.acts && (engine->options.dialect == DIALECT_AUTO ||
							  engine->options.dialect == DIALECT_PCS),
		.found = engine_on_survey_found,
		.absent = engine_on_survey_absent,
		.present = engine_on_survey_present,
		.user = engine,
	};
	size_t count;
	engine->survey = survey_new(&options, &engine->scheduler);
	engine_add_follow_up(engine, &survey_follow_up, engine->survey);
	const struct discovered *placeholders = survey_placeholders(engine->survey, &count);
	for (size_t i = 0; i < count; i++)
		engine_add_poller(engine, &placeholders[i]);
}

static void engine_add_sources(struct engine *engine, const struct discovery *discovery)
{
	const struct engine_options *options = &engine->options;
	engine_add_follow_up(engine, &cib_follow_up, &engine->cib);
	engine->server_states = haproxy_asked_new(SECTION_SERVER_STATES, &engine->scheduler);
	engine_add_follow_up(engine, &haproxy_follow_up, engine->server_states);
	engine->certificate_ends = certificate_ends_new(&engine->scheduler);
	engine_add_follow_up(engine, &certificate_ends_follow_up, engine->certificate_ends);
	engine_add_follow_up(engine, &rivals_follow_up, rivals_new(engine->joiner, options->once));
	engine_add_network(engine, discovery);
	if (options->acts)
		haproxy_asked_want_weights(engine->server_states);
	if (options->exports) {
		engine->tables = haproxy_asked_new(SECTION_HAPROXY_TABLES, &engine->scheduler);
		engine_add_follow_up(engine, &haproxy_follow_up, engine->tables);
	}
	for (size_t i = 0; i < discovery->count; i++)
		engine_add_poller(engine, &discovery->items[i]);
	engine_add_survey(engine);
	bool here = engine_is_asked_here(discovery);
	if ((!options->once || options->diagnoses) && !engine_is_tapped(engine)) {
		engine->views =
			opinions_new(engine->settings, SECTION_OPINION, here, &engine->scheduler);
		engine_add_follow_up(engine, &opinions_follow_up, engine->views);
	}
	if (!engine_is_tapped(engine)) {
		engine->tools =
			opinions_new(engine->settings, SECTION_TOOLS, here, &engine->scheduler);
		engine_add_follow_up(engine, &opinions_follow_up, engine->tools);
	}
	engine_add_services(engine, discovery);
	engine_add_clients(engine);
}

struct engine *engine_new(struct io *io, const struct cluster_settings *cluster,
			  const struct discovery *discovery, const struct engine_options *options)
{
	struct engine *engine = xcalloc(1, sizeof(*engine));
	engine->options = *options;
	engine->settings = cluster;
	engine->io_cluster = io_add_cluster(io, cluster->read_only);
	const struct poller_options polling = {
		.io = io,
		.gate = node_hosts_new(io, cluster, !options->once, options->query_timeout_ms / 2),
		.interval_ms = options->interval_ms,
		.timeout_ms = options->timeout_ms,
		.once = options->once,
		.exports = options->exports,
		.tap = options->tap,
		.changed = engine_poller_changed,
		.user = engine,
	};
	query_init(&engine->scheduler, &polling, options->query_timeout_ms);
	engine->joiner = joiner_new(&(struct joiner_options){
		.io = io,
		.settings = cluster,
		.once = options->once,
		.done = engine_joined,
		.user = engine,
	});
	engine->recall = recall_new(&(struct recall_options){
		.scheduler = &engine->scheduler,
		.settings = cluster,
		.once = options->once,
		.brief = options->brief,
		.recalls = options->recalls,
		.patient = options->patient,
		.explains_fencing = options->explains_fencing,
		.joiner = engine->joiner,
		.changed = engine_shown_changed,
		.user = engine,
	});
	if (cluster->follow == NULL)
		engine_add_sources(engine, discovery);
	else
		engine->follower = follower_new(&(struct follower_options){
			.io = io,
			.cluster = cluster,
			.once = options->once,
			.changed = engine_poller_changed,
			.user = engine,
		});
	engine_publish(engine);
	return engine;
}

void engine_free(struct engine *engine)
{
	if (engine == NULL)
		return;
	query_done(&engine->scheduler);
	FOLLOW_UPS_CALL(engine, free, f->asked);
	requests_file_close(engine->requests, joiner_history(engine->joiner));
	inventory_file_close(engine->inventory);
	notifier_free(engine->notifier);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_free(engine_poller(engine, i));
	survey_free(engine->survey);
	node_hosts_free(engine->scheduler.polling.gate);
	timer_stop(&engine->publish_timer);
	recall_free(engine->recall);
	day_summary_free(engine->day);
	day_summary_free(engine->month);
	joiner_free(engine->joiner);
	snapshot_unref(engine->snapshot);
	follower_free(engine->follower);
	vec_done(&engine->pollers);
	vec_done(&engine->found_here);
	vec_done(&engine->follow_ups);
	free(engine);
}

const char *const *engine_report_options(const struct engine *engine)
{
	/* Without these, the commands would select the configured clusters. */
	static const char *const plain[] = { "--pacemaker=off", "--corosync=off", "--haproxy=off",
					     NULL };
	return engine->options.report_options != NULL ? engine->options.report_options : plain;
}

static struct day_summary *engine_start_summary(struct engine *engine, int64_t length_ms)
{
	return day_summary_new(&(struct day_summary_options){
		.scheduler = &engine->scheduler,
		.id = length_ms == CLOCK_DAY_MS ? QUERY_DAY : QUERY_MONTH,
		.path = engine->options.recording,
		.words = engine_report_options(engine),
		.length_ms = length_ms,
		.changed = engine_shown_changed,
		.user = engine,
	});
}

/* Changes when a service goes down or recovers. */
static uint64_t engine_hash_outages(const struct engine *engine)
{
	const struct path *path = engine->day == NULL ? NULL : engine_path(engine);
	uint64_t hash = 0;
	if (path == NULL)
		return 0;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		if (path_hop(path, *service)->state == HOP_DOWN)
			hash = hash_text(hash, path_hop(path, *service)->name);
	}
	return hash;
}

static void engine_start_summaries(struct engine *engine)
{
	if (engine->options.recording == NULL)
		return;
	if (engine->options.tells_day && engine->day == NULL)
		engine->day = engine_start_summary(engine, CLOCK_DAY_MS);
	if (engine->options.tells_month && engine->month == NULL &&
	    (engine->is_open || engine->options.once))
		engine->month = engine_start_summary(engine, DAY_MONTH_MS);
}

void engine_take_recording(struct engine *engine, const char *path)
{
	engine->options.recording = path;
	recall_events(engine->recall, engine_pacemaker(engine), path);
	engine_start_summaries(engine);
}

void engine_start(struct engine *engine)
{
	if (engine->options.once)
		recall_events(engine->recall, engine_pacemaker(engine), NULL);
	engine_start_summaries(engine);
	engine_poller_changed(engine);
	engine_refresh(engine);
	notifier_tick(engine->notifier);
	probes_start(engine->probes);
}

void engine_refresh(struct engine *engine)
{
	query_refresh(&engine->scheduler);
	engine_refresh_sources(engine);
}

void engine_refresh_sources(struct engine *engine)
{
	if (engine->follower != NULL)
		follower_refresh(engine->follower);
	FOLLOW_UPS_CALL(engine, refresh, f->asked);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_read(engine_poller(engine, i));
}

void engine_read_cib(struct engine *engine)
{
	cib_poller_forget(&engine->cib);
}

void engine_read_again(struct engine *engine)
{
	if (engine->survey != NULL && engine_cluster(engine) != NULL)
		survey_find_started(engine->survey, engine_cluster(engine));
	engine_read_cib(engine);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_read_again(engine_poller(engine, i));
}

static bool engine_has_counters(const struct source *source)
{
	return source->section == SECTION_HAPROXY && source->kind != SOURCE_FILE &&
	       source->kind != SOURCE_OFF;
}

static bool engine_counts(const struct engine *engine)
{
	for (size_t i = 0; i < engine->pollers.count; i++) {
		if (engine_has_counters(poller_get_source(engine_poller(engine, i))))
			return true;
	}
	return false;
}

static bool engine_doubts_views(const struct engine *engine)
{
	const struct problems *problems = joiner_problems(engine->joiner);
	for (size_t i = 0; engine->views != NULL && problems != NULL && i < problems->held_count;
	     i++) {
		if (problems->held[i].id == PROBLEM_VIEWS_DIFFER)
			return true;
	}
	return false;
}

bool engine_is_in_doubt(const struct engine *engine, bool is_first_look)
{
	const struct cluster *cluster = joiner_cluster(engine->joiner);
	const struct history *history = joiner_history(engine->joiner);
	if (cluster == NULL || history == NULL || engine->follower != NULL)
		return false;
	if (engine_counts(engine) && (suspicion_of_traffic(history, cluster) ||
				      (is_first_look && suspicion_lacks_counts(history, cluster))))
		return true;
	/* Otherwise an outage would only be reported later. */
	return joiner_problems(engine->joiner)->verdict != SEVERITY_CRITICAL &&
	       (engine_doubts_views(engine) || suspicion_of_stores(cluster));
}

/* The hosts report their changes by themselves. */
void engine_look_again(struct engine *engine)
{
	if (engine_doubts_views(engine))
		opinions_ask_again(engine->views);
	engine_poller_changed(engine);
	for (size_t i = 0; i < engine->pollers.count; i++) {
		struct poller *poller = engine_poller(engine, i);
		const struct fetch_status *status = poller_status(poller);
		const bool hangs = status->state == FETCH_FAILED && status->failure == FAILURE_LATE;
		if (engine_has_counters(poller_get_source(poller)) && !hangs)
			poller_read_anew(poller);
	}
}

/* Sources are not asked on demand, but read more often while they are wanted. */
void engine_want(struct engine *engine, const struct need *needs, size_t count)
{
	struct need asked[NEEDS_MAX];
	size_t asked_count = 0;
	const char *clients = NULL;
	assert(count <= NEEDS_MAX);
	for (size_t i = 0; i < count; i++) {
		enum section_kind kind = needs[i].kind;
		if (kind == SECTION_CLIENTS)
			clients = needs[i].subject;
		else if (kind != SECTION_PACEMAKER && kind != SECTION_COROSYNC &&
			 kind != SECTION_HAPROXY)
			asked[asked_count++] = needs[i];
	}
	for (size_t i = 0; i < engine->pollers.count; i++) {
		bool wanted = false;
		for (size_t k = 0; k < count; k++)
			wanted = wanted ||
				 needs[k].kind ==
					 poller_get_source(engine_poller(engine, i))->section;
		poller_set_looked_at(engine_poller(engine, i), wanted);
	}
	if (engine->questions != NULL)
		questions_want(engine->questions, asked, asked_count);
	client_watch_want(engine->clients, clients);
}

void engine_open(struct engine *engine, bool open)
{
	engine->is_open = open;
	if (engine->follower != NULL)
		follower_open(engine->follower, open);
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

void engine_set_fault(struct engine *engine, enum own_task task, const char *reason)
{
	if (snapshot_set_fault(&engine->own_faults[task], reason))
		engine_poller_changed(engine);
}

void engine_clock_set(struct engine *engine)
{
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_clock_set(engine_poller(engine, i));
	query_clock_set(&engine->scheduler);
	engine_publish(engine);
}

static void engine_recall(struct engine *engine)
{
	const struct snapshot *snapshot = engine->snapshot;
	const struct source *pacemaker = engine_pacemaker(engine);
	for (size_t i = 0; i < engine->pollers.count && i < snapshot->source_count; i++) {
		if (snapshot->sources[i].section_kind == SECTION_PACEMAKER &&
		    poller_is_answered(engine_poller(engine, i)))
			recall_after_poll(engine->recall, pacemaker,
					  snapshot->sources[i].section != NULL);
	}
	recall_reasons(engine->recall, pacemaker);
	recall_causes(engine->recall, pacemaker);
}

void engine_tick(struct engine *engine)
{
	int64_t now = clock_wall_ms();
	const struct cluster *cluster = joiner_cluster(engine->joiner);
	notifier_tick(engine->notifier);
	engine_start_summaries(engine);
	const uint64_t outages = engine_hash_outages(engine);
	day_summary_tick(engine->day, outages);
	if (engine->is_open)
		day_summary_tick(engine->month, outages);
	else
		day_summary_pause(engine->month);
	if (engine->follower != NULL)
		follower_tick(engine->follower);
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_tick(engine_poller(engine, i), now);
	query_tick(&engine->scheduler);
	FOLLOW_UPS_CALL(engine, tick, f->asked, cluster);
	if (joiner_judge_again(engine->joiner))
		engine_notify(engine, true);
	engine_recall(engine);
}

struct history *engine_history(struct engine *engine)
{
	return joiner_history(engine->joiner);
}

void engine_read_acks(struct engine *engine)
{
	joiner_read_acks(engine->joiner);
}

void engine_take_history(struct engine *engine, struct history *history)
{
	joiner_take_history(engine->joiner, history);
}

void engine_hold(struct engine *engine, bool hold)
{
	joiner_hold(engine->joiner, hold ? engine->snapshot : NULL);
}

bool engine_is_joined(const struct engine *engine)
{
	return engine_is_answered(engine) && !timer_runs(&engine->publish_timer) &&
	       (engine_is_tapped(engine) ||
		joiner_seq(engine->joiner) == engine->snapshot->data_seq);
}

bool engine_is_settled(const struct engine *engine)
{
	return engine_is_joined(engine) && query_is_settled(&engine->scheduler);
}

bool engine_has_server_states(const struct engine *engine)
{
	return !timer_runs(&engine->publish_timer) &&
	       !query_is_awaited(&engine->scheduler, QUERY_SERVER_STATES);
}

void engine_want_service(struct engine *engine, const char *word)
{
	if (engine->services != NULL)
		services_want(engine->services, word);
}

bool engine_has_services(const struct engine *engine)
{
	return !services_are_wanted(engine->services);
}

void engine_allow_drbd_peers(struct engine *engine)
{
	opinions_allow_peers(engine->tools);
}

bool engine_has_survey(const struct engine *engine)
{
	return !query_is_awaited(&engine->scheduler, QUERY_SURVEY);
}

bool engine_has_network(const struct engine *engine)
{
	return !query_is_awaited(&engine->scheduler, QUERY_NETWORK);
}

enum dialect engine_dialect(const struct engine *engine)
{
	return survey_dialect(engine->survey, engine->options.dialect);
}

bool engine_has_tools(const struct engine *engine, int64_t since_mono_ms)
{
	return opinions_are_read_since(engine->tools, since_mono_ms);
}

void engine_give_up(struct engine *engine, const char *reason)
{
	for (size_t i = 0; i < engine->pollers.count; i++)
		poller_give_up(engine_poller(engine, i), reason);
	probes_give_up(engine->probes, reason);
	query_give_up(&engine->scheduler, reason);
	if (engine->follower != NULL)
		follower_give_up(engine->follower, reason);
}

const char *engine_recording(const struct engine *engine)
{
	return engine->options.recording;
}

const struct source *engine_source(const struct engine *engine, enum section_kind section,
				   const char *instance)
{
	for (size_t i = 0; i < engine->pollers.count; i++) {
		const struct source *source = poller_get_source(engine_poller(engine, i));
		if (source->section == section && source->kind != SOURCE_OFF &&
		    (instance == NULL || same_text(source->instance, instance)))
			return engine_tools_source(engine, source);
	}
	return NULL;
}

bool engine_is_read_only(const struct engine *engine)
{
	return !io_may_act(engine->scheduler.polling.io, engine->io_cluster);
}

struct io_gate *engine_gate(const struct engine *engine)
{
	return engine->scheduler.polling.gate;
}

unsigned engine_io_cluster(const struct engine *engine)
{
	return engine->io_cluster;
}

struct world_cluster engine_world(const struct engine *engine)
{
	struct world_cluster world = { .snapshot = engine->snapshot,
				       .day = day_summary_get(engine->day),
				       .month = day_summary_get(engine->month) };
	joiner_show(engine->joiner, &world);
	recall_show(engine->recall, &world);
	if (engine->follower != NULL)
		world.no_action = follower_no_action(engine->follower);
	if (engine->questions != NULL)
		world.asked = questions_answers(engine->questions, &world.asked_count);
	world.clients = client_watch_get(engine->clients);
	world.name = world.cluster != NULL ? world.cluster->name
					   : cluster_settings_name(engine->settings);
	return world;
}

const struct cluster *engine_cluster(const struct engine *engine)
{
	return joiner_cluster(engine->joiner);
}

const struct path *engine_path(const struct engine *engine)
{
	const struct problems *problems = joiner_problems(engine->joiner);
	return problems == NULL ? NULL : problems->path;
}
