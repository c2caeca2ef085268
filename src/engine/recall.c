/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads recent history at startup, so that a problem's cause is found even if it predates
 * holter. */

#include "engine/recall.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/io/host_access.h"
#include "base/mem.h"
#include "diagnosis/causes/causes.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "engine/earlier_events.h"
#include "engine/list.h"
#include "engine/logged_reasons.h"
#include "engine/stored/watched_files.h"
#include "model/problem.h"

struct recall {
	struct recall_options options;
	struct earlier_events *earlier; /* NULL: not read */
	struct arena *arena;
	const char *watched; /* the recording of earlier consoles, or NULL */
	bool asked_early; /* `earlier` was started before Pacemaker was read */
	int64_t first_ms; /* wall clock: when `earlier` was started with a status, for the first time */
	int64_t until_ms; /* the same once it is repeated: holter has seen the later events itself */
	int64_t read_ms; /* monotonic: when `earlier` ended */
	struct logged_reasons *reasons; /* NULL: not read */
	struct saved_cibs *saved_cibs; /* NULL: not needed so far */
	const struct source *cibs_source; /* the latest one that recall_causes() was given */
	struct events *past; /* earlier events of a single reading, or NULL */
};

struct recall *recall_new(const struct recall_options *options)
{
	struct recall *recall = xcalloc(1, sizeof(*recall));
	recall->options = *options;
	recall->arena = arena_new();
	return recall;
}

void recall_free(struct recall *recall)
{
	earlier_events_free(recall->earlier);
	logged_reasons_free(recall->reasons);
	saved_cibs_free(recall->saved_cibs);
	events_free(recall->past);
	arena_free(recall->arena);
	free(recall);
}

static void recall_judge_again(struct recall *recall)
{
	joiner_judge_again(recall->options.joiner);
	recall->options.changed(recall->options.user);
}

static void recall_on_reasons(void *user, const struct event_list *past)
{
	struct recall *recall = user;
	struct history *history = joiner_history(recall->options.joiner);
	if (history != NULL)
		recalled_reasons(history, past);
	recall_judge_again(recall);
}

static void recall_on_events(void *user, const struct event_list *past, const struct vec *settings,
			     const struct event_cover *cover)
{
	struct recall *recall = user;
	struct history *history = joiner_history(recall->options.joiner);
	struct events *events = joiner_events(recall->options.joiner);
	if (events == NULL)
		events = recall->past = events_new();
	if (history != NULL)
		recalled_old_values(&history->old_values, past, settings);
	struct event_list unseen = *past;
	for (size_t i = past->count; recall->until_ms != 0 && i-- > 0;) {
		if (past->items[i].part == EVENT_SUMMARY &&
		    past->items[i].wall_ms < recall->until_ms)
			break;
		unseen.count = i;
	}
	/* A repeat that fails leaves what the first reading has found. */
	if (recall->until_ms == 0 || cover->since_ms != CLOCK_UNKNOWN)
		events_add_past(events, &unseen, cover);
	recall->read_ms = clock_mono_ms();
	recall_on_reasons(recall, past);
}

static void recall_start(struct recall *recall, const struct source *pacemaker,
			 const char *recording, const char *span, enum query_id id)
{
	if (recall->earlier != NULL)
		return;
	recall->earlier = earlier_events_new(recall->options.scheduler, id, pacemaker,
					     recall->options.settings, recording, recall->watched,
					     span, recall_on_events, recall);
}

void recall_events(struct recall *recall, const struct source *pacemaker, const char *recording)
{
	const struct events *events = joiner_events(recall->options.joiner);
	/* A recording that turns up later also has what holter has seen by then. */
	if (recording != NULL && recall->earlier == NULL && events != NULL)
		recall->until_ms = events->watched_ms;
	if (recall->options.recalls)
		recall_start(recall, pacemaker, recording, recall->options.patient ? "72h" : "24h",
			     recall->options.patient ? QUERY_EVENTS_OF_DAYS : QUERY_EVENTS);
}

/* Whether the user has logged in since the earlier events were read without some host. */
static bool recall_may_know_more(const struct recall *recall)
{
	const struct events *events = joiner_events(recall->options.joiner);
	return recall->earlier != NULL && earlier_events_is_done(recall->earlier) &&
	       events != NULL && events->cover.is_partial &&
	       host_access_input_ms() > recall->read_ms;
}

void recall_after_poll(struct recall *recall, const struct source *pacemaker, bool has_status)
{
	/* Only the status shows whose history this is. */
	const struct cluster *cluster = joiner_cluster(recall->options.joiner);
	if (cluster == NULL || (has_status && cluster->pacemaker == NULL))
		return;
	/* Later, it would find what this console has seen itself. */
	if (recall->options.keeps_watched && recall->first_ms == 0)
		recall->watched =
			watched_files_find(recall->options.settings,
					   joiner_site(recall->options.joiner), recall->arena);
	if (has_status && recall->asked_early && earlier_events_is_done(recall->earlier) &&
	    joiner_events(recall->options.joiner)->cover.since_ms == CLOCK_UNKNOWN) {
		earlier_events_free(recall->earlier);
		recall->earlier = NULL;
	}
	if (has_status && recall_may_know_more(recall)) {
		earlier_events_free(recall->earlier);
		recall->earlier = NULL;
		recall->until_ms = recall->first_ms;
	}
	if (recall->earlier != NULL)
		return;
	if (recall->until_ms == 0)
		recall->first_ms = clock_wall_ms();
	recall_events(recall, pacemaker, NULL);
	recall->asked_early = !has_status && recall->earlier != NULL;
}

/* Only root can read the saved versions of the CIB. Members of haclient have the scheduler inputs,
 * among the earlier events. */
static void recall_on_saved_cibs(void *user, bool is_denied)
{
	struct recall *recall = user;
	if (is_denied && recall->options.once)
		recall_start(recall, recall->cibs_source, NULL, "24h", QUERY_CHANGES);
	recall_judge_again(recall);
}

static bool recall_has_recent_fencing(const struct pacemaker *status)
{
	if (status == NULL || status->fencing_count == 0)
		return false;
	for (size_t i = 0; i < status->node_count; i++) {
		const int64_t fenced_ms = pcmk_fenced_ms(status, status->nodes[i].name, INT64_MAX);
		if (clock_wall_ms() - fenced_ms < CLOCK_HOUR_MS)
			return true;
	}
	return false;
}

void recall_causes(struct recall *recall, const struct source *pacemaker)
{
	const struct cluster *cluster = joiner_cluster(recall->options.joiner);
	const struct problems *problems = joiner_problems(recall->options.joiner);
	struct history *history = joiner_history(recall->options.joiner);
	recall->cibs_source = pacemaker;
	if (pacemaker == NULL || cluster == NULL || history == NULL)
		return;

	/* Fencing erases the failure that caused it, so a single reading needs the logs. */
	if (recall->options.explains_fencing && recall->earlier == NULL &&
	    recall_has_recent_fencing(cluster->pacemaker))
		recall_start(recall, pacemaker, NULL, "2h", QUERY_FENCING);

	if (recall->saved_cibs != NULL || recall->options.is_one_shot || problems == NULL ||
	    !saved_cibs_may_help(pacemaker, cluster->cib))
		return;
	const struct saved_cibs_options options = {
		.scheduler = recall->options.scheduler,
		.old_values = &history->old_values,
		.done = recall_on_saved_cibs,
		.user = recall,
	};
	for (size_t i = 0; i < problems->count && recall->saved_cibs == NULL; i++) {
		if (causes_may_be_in_cib(&problems->items[i]))
			recall->saved_cibs = saved_cibs_new(pacemaker, &options);
	}
}

void recall_reasons(struct recall *recall, const struct source *pacemaker)
{
	struct world_cluster world = { 0 };
	joiner_show(recall->options.joiner, &world);
	if (recall->earlier == NULL || pacemaker == NULL || world.problems == NULL ||
	    world.history == NULL)
		return;
	if (recall->reasons == NULL)
		recall->reasons =
			logged_reasons_new(recall->options.scheduler, recall->options.settings,
					   recall_on_reasons, recall);
	logged_reasons_tick(recall->reasons, pacemaker, world.problems, world.history);
}

void recall_show(const struct recall *recall, struct world_cluster *world)
{
	if (recall->past != NULL)
		world->events = recall->past;
	world->logged = logged_reasons_events(recall->reasons);
}
