/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the results of polls and queries into snapshots, and passes on each joined cluster. */

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/io/process_tag.h"
#include "base/io/timer.h"
#include "diagnosis/changes/history.h"
#include "engine/engine.h"
#include "engine/engine_private.h"
#include "engine/following/follower.h"
#include "engine/joiner.h"
#include "engine/list.h"
#include "engine/network_hosts.h"
#include "engine/node_hosts.h"
#include "engine/poller.h"
#include "engine/recall.h"
#include "engine/stored/inventory_file.h"
#include "engine/stored/requests_file.h"
#include "model/cib.h"
#include "model/network/passive.h"
#include "model/visibility.h"

void engine_notify(struct engine *engine, bool news)
{
	const struct engine_options *options = &engine->options;
	if (news || options->renewed == NULL)
		options->changed(options->user);
	else
		options->renewed(options->user);
}

static void engine_mark_passive(struct engine *engine, const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	for (size_t i = 0; i < engine->pollers.count && i < snapshot->source_count; i++)
		poller_set_passive(engine_poller(engine, i),
				   passive_explains(cluster, &snapshot->sources[i]),
				   passive_is_unused(cluster, &snapshot->sources[i]));
}

void engine_joined(void *user, const struct cluster *cluster, bool differs)
{
	struct engine *engine = user;
	const bool is_changing = network_hosts_take_change(engine->network) || differs;
	for (size_t i = 0; is_changing && i < engine->pollers.count; i++)
		poller_expect_changes(engine_poller(engine, i));
	engine_mark_passive(engine, cluster);
	if (inventory_file_identify(engine->inventory, joiner_site(engine->joiner)))
		query_publish(&engine->scheduler);
	services_suspect(engine->services, cluster, joiner_problems(engine->joiner));
	requests_file_update(engine->requests, joiner_history(engine->joiner),
			     joiner_site(engine->joiner));
	FOLLOW_UPS_CALL(engine, joined, f->asked, cluster);
	recall_causes(engine->recall, engine_pacemaker(engine));
	engine_notify(engine, differs || engine->has_news);
	/* If a newer snapshot came during the join, its news is still to be passed on. */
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

void engine_publish(struct engine *engine)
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
	/* `seq` counts all snapshots, and `data_seq` is the last one whose data was new. Only new
	 * data is joined again. It is also news, unless only unwatched counters have changed. */
	const bool same = !is_rejudged && engine->snapshot != NULL &&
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

/* While no source responds, a timeout is no evidence against any one of them. They return one by
 * one, and an HAProxy that is still to be read would seem to hang. */
static void engine_follow_return(struct engine *engine)
{
	const struct snapshot *before = engine->snapshot;
	bool is_back = false;
	for (size_t i = 0; i < MIN(engine->pollers.count, before->source_count); i++) {
		const struct snapshot_source *source = &before->sources[i];
		if (!visibility_expects_data(source))
			continue;
		if (!visibility_is_lost(source))
			return;
		is_back |= visibility_has_failed(source) &&
			   poller_status(engine_poller(engine, i))->state == FETCH_OK;
	}
	for (size_t i = 0; is_back && i < engine->pollers.count; i++)
		poller_excuse_timeout(engine_poller(engine, i));
}

static void engine_publish_now(void *data)
{
	struct engine *engine = data;
	engine_give_up_suspended(engine);
	if (engine->snapshot != NULL && !engine->options.once)
		engine_follow_return(engine);
	engine_publish(engine);
	engine_notify(engine, engine->has_news);
	if (!engine_is_tapped(engine) && (!engine->options.once || engine_is_answered(engine)))
		joiner_follow(engine->joiner, engine->snapshot);
}

void engine_poller_changed(void *user)
{
	struct engine *engine = user;
	if (!timer_runs(&engine->publish_timer))
		timer_start(engine->scheduler.polling.io, &engine->publish_timer, 0,
			    engine_publish_now, engine);
}

void engine_shown_changed(void *user)
{
	engine_notify(user, true);
}

void engine_set_fault(struct engine *engine, enum own_task task, const char *reason)
{
	if (snapshot_set_fault(&engine->own_faults[task], reason))
		engine_poller_changed(engine);
}
