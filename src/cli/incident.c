/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter incident`: the incidents of the last days, or one of them on one page. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/moment.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/chosen_history.h"
#include "cli/past_outages.h"
#include "config/settings.h"
#include "engine/read_once.h"
#include "engine/replay/replay.h"
#include "engine/replay/replay_state.h"
#include "history/archives/saved_history.h"
#include "history/incident/client_errors.h"
#include "history/incident/incident_link.h"
#include "history/incident/incident_trends.h"
#include "history/outages/incident_log.h"
#include "history/recording/numbers.h"
#include "model/day.h"
#include "model/problem.h"
#include "report/incident.h"

/* Default span for a live cluster. */
#define DAYS       3
#define TIMEOUT_MS 10000
/* The recorder saves HAProxy's counters some minutes later. */
#define LATE_MS ((int64_t)10 * 60 * 1000)

struct wish {
	const char *path; /* NULL: the cluster is read */
	char *time; /* NULL: the incidents are listed */
	uint32_t tag; /* that followed it, as in struct incident_link */
	struct saved_history *saved;
	struct saved_history *recording; /* of a live cluster, besides `saved`; or NULL */
	bool live; /* the data is from the live cluster, up to now */
	int64_t now_ms;
	int64_t since_ms;
	int64_t at_ms; /* `time`, parsed */
};

/* The name of a file is the path. All other words are the time, which may contain a blank: "2026-12-20 08:38:43". */
static bool incident_read_args(const struct settings *settings, struct wish *wish,
			       struct error *err)
{
	for (size_t i = 0; i < settings->arg_count; i++) {
		const char *word = settings->args[i];
		if (access(word, F_OK) != 0)
			wish->time = wish->time == NULL ? arena_strdup(settings->arena, word)
							: arena_printf(settings->arena, "%s %s",
								       wish->time, word);
		else if (wish->path == NULL)
			wish->path = word;
		else
			return error_set(err, "expected one path, got \"%s\" and \"%s\"",
					 wish->path, word);
	}
	if (wish->time == NULL)
		return true;
	wish->tag = incident_link_take_tag(wish->time);
	if (settings_is_given(settings, OPT_RESOURCE) || settings_is_given(settings, OPT_NODE))
		return error_set(err,
				 "--resource and --node narrow the list, and cannot be combined "
				 "with a time (%s)",
				 wish->time);
	return true;
}

static bool incident_read_times(const struct settings *settings, struct wish *wish,
				struct error *err)
{
	wish->since_ms = wish->path == NULL ? wish->now_ms - DAYS * CLOCK_DAY_MS : CLOCK_UNKNOWN;
	if (!chosen_moment(settings, OPT_SINCE, wish->now_ms, &wish->since_ms, err))
		return false;
	/* For saved data, incident_choose() parses the time, relative to the end of the data. */
	if (wish->time == NULL || wish->path != NULL)
		return true;
	if (!moment_parse(wish->time, wish->now_ms, settings_zone(settings), &wish->at_ms, err))
		return false;
	/* The causes are earlier. */
	if (wish->since_ms != CLOCK_UNKNOWN && wish->at_ms - CLOCK_HOUR_MS < wish->since_ms)
		wish->since_ms = wish->at_ms - CLOCK_HOUR_MS;
	return true;
}

/* Reads the data that the nodes have kept, and the recording, which takes its place if they have nothing. */
static int incident_read_cluster(const struct settings *settings, struct wish *wish,
				 struct error *err)
{
	if (!settings_check_one_cluster(settings, err) || !incident_read_times(settings, wish, err))
		return EXIT_USAGE;
	const struct chosen_past past =
		chosen_past_read(settings, wish->since_ms, wish->now_ms, err);
	wish->saved = past.saved;
	wish->recording = past.recording;
	wish->live = past.is_live;
	return wish->saved == NULL ? EXIT_USAGE : EXIT_SUCCESS;
}

static int incident_read_history(const struct settings *settings, struct wish *wish,
				 struct error *err)
{
	if (wish->path == NULL)
		return incident_read_cluster(settings, wish, err);
	wish->saved = saved_history_open(wish->path, err);
	if (wish->saved == NULL)
		return EXIT_NOT_READ;
	wish->now_ms = chosen_end_ms(wish->saved);
	return incident_read_times(settings, wish, err) ? EXIT_SUCCESS : EXIT_USAGE;
}

static void incident_add_open(struct incident_report *report, const struct world_cluster *cluster,
			      struct arena *arena)
{
	const struct problems *problems = cluster->problems;
	const int64_t to_ms = report->incident->to_ms;
	const int64_t until_ms = to_ms == CLOCK_UNKNOWN ? INT64_MAX : to_ms + INCIDENT_BEHIND_MS;
	if (cluster->snapshot != NULL)
		report->logins = logins_copy(&cluster->snapshot->logins, arena);
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		const struct problem *problem = &problems->items[i];
		bool left = false;
		for (size_t k = 0; k < problems->leftover_count; k++)
			left = left || problems->leftovers[k] == i;
		if (problem->over || problem->since_ms > until_ms ||
		    (!left &&
		     (problem->severity < SEVERITY_WARNING || problem->cause != PROBLEM_NO_CAUSE)))
			continue;
		VEC_ADD(&report->open, struct incident_open, arena_strdup(arena, problem->text),
			arena_strdup(arena, problem_command(problem)));
	}
}

/* Finds problems and leftovers: now, or at the end of the saved data. */
static void incident_find_problems(const struct settings *settings, const struct wish *wish,
				   struct incident_report *report)
{
	struct error err;
	struct cluster_settings like = { .zone = settings_zone(settings) };
	struct replay *replay = NULL;
	struct read_once_options options = {
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS),
		.acks = wish->live,
	};
	if (!wish->live) {
		replay = replay_new(wish->saved, &like, false);
		options.simulation = replay_simulation(replay);
	}
	const bool only_logs = replay != NULL && replay_to_ms(replay) == CLOCK_UNKNOWN;
	struct read_once *reading = only_logs ? NULL : read_once_run(settings, &options, &err);
	if (reading == NULL) {
		report->not_open = only_logs ? "only logs were found"
					     : arena_strdup(settings->arena, err.text);
	} else {
		const struct world world = read_once_world(reading);
		incident_add_open(report, &world.clusters[0], settings->arena);
	}
	read_once_free(reading);
	replay_free(replay);
}

/* HAProxy's counters for backends, from a recording. */
struct counts {
	struct vec items; /* struct traffic */
	struct arena *arena;
};

static void incident_add_traffic(void *user, UNUSED const char *haproxy,
				 const struct traffic *items, size_t count)
{
	struct counts *counts = user;
	for (size_t i = 0; i < count; i++) {
		struct traffic *item = vec_push(&counts->items, sizeof(*item));
		*item = items[i];
		item->proxy = arena_strdup(counts->arena, items[i].proxy);
		item->name = arena_strdup(counts->arena, items[i].name);
	}
}

static const struct saved_history *incident_recording(const struct wish *wish)
{
	return wish->recording != NULL ? wish->recording : wish->saved;
}

/* Finds the clients' errors during the incident, if `holter record` recorded them. */
static void incident_find_failed(const struct settings *settings, const struct wish *wish,
				 const struct incident *incident, struct incident_report *report)
{
	const int64_t to_ms = incident->to_ms == CLOCK_UNKNOWN ? report->now_ms : incident->to_ms;
	struct counts counts = { .arena = settings->arena };
	const struct numbers_taker taker = { .traffic = incident_add_traffic, .user = &counts };
	saved_history_read_numbers(incident_recording(wish), incident->from_ms - FAILED_BEFORE_MS,
				   to_ms + LATE_MS, &taker);
	report->failed = client_errors_find(counts.items.items, counts.items.count,
					    incident->from_ms, to_ms);
	vec_done(&counts.items);
	const struct incident_log_entry *entry = incident->recorded;
	/* A silent source or a lost margin fails no request, so those are another incident's. */
	if (entry != NULL && (entry->depth <= DEPTH_MARGIN || incident_log_has_outages(entry)))
		client_errors_take_costs(&report->failed, entry->costs, entry->services.count);
}

/* Chooses the incident at the time that the user asks for, and adds the data for its page. False with `err` if there is none. */
static bool incident_choose(const struct settings *settings, const struct wish *wish,
			    struct incident_report *report, struct error *err)
{
	int64_t at_ms = wish->at_ms;
	if (wish->path != NULL &&
	    !moment_parse(wish->time, report->now_ms, settings_zone(settings), &at_ms, err))
		return false;
	report->incident =
		incident_link_follow(report->incidents, (struct incident_link){ at_ms, wish->tag });
	if (report->incident == NULL)
		return error_set(err, "no incident at %s: \"holter incident\" lists them",
				 CLOCK_LOCAL(at_ms, CLOCK_STAMP));
	incident_find_problems(settings, wish, report);
	incident_find_failed(settings, wish, report->incident, report);
	report->trends =
		incident_trends_read(incident_recording(wish), report->incidents, report->incident,
				     &report->failed, report->now_ms, settings->arena);
	return true;
}

static const char *incident_name_cluster(const struct settings *settings, const struct wish *wish)
{
	const char *own = replay_state_cluster_name(wish->saved, settings->arena);
	if (wish->path == NULL)
		return text_or(settings->clusters[0].name, text_or(own, CLUSTER_UNNAMED));
	/* In JSON, the name of saved data is its path. */
	if (strcmp(settings_text(settings, OPT_INCIDENT_FORMAT), "json") == 0)
		return wish->path;
	return text_or(own, wish->path);
}

static int incident_print_past(const struct settings *settings, const struct wish *wish)
{
	struct error err;
	const struct timeline_span span = { wish->since_ms, CLOCK_UNKNOWN };
	struct bytes path = { 0 };
	if (wish->path != NULL)
		bytes_append_quoted(&path, wish->path);
	struct past_outages outages =
		past_outages_read_live(wish->saved, wish->recording, &settings->clusters[0], &span,
				       wish->live ? wish->now_ms : CLOCK_UNKNOWN);
	const struct timeline *timeline = outages.timeline;
	const char *format = settings_text(settings, OPT_INCIDENT_FORMAT);
	struct incident_report report = {
		.cluster = incident_name_cluster(settings, wish),
		.focus = past_outages_focus(&outages, settings),
		.path = path.data,
		.live = wish->live,
		.incidents = &outages.incidents,
		.from_ms = wish->since_ms != CLOCK_UNKNOWN ? wish->since_ms
			   : timeline->count > 0           ? timeline->events[0].at_ms
							   : outages.to_ms,
		.now_ms = outages.to_ms,
	};
	bool ok = (wish->time == NULL || incident_choose(settings, wish, &report, &err)) &&
		  incident_write(&report, format, stdout, &err);
	vec_done(&report.open);
	vec_done(&report.failed);
	past_outages_done(&outages);
	bytes_done(&path);
	return ok ? EXIT_SUCCESS : error_tell(&err, EXIT_USAGE);
}

int incident_run(const struct settings *settings)
{
	struct error err;
	struct wish wish = { .now_ms = clock_wall_ms() };
	clock_show_zone(settings_zone(settings));
	if (!incident_read_args(settings, &wish, &err))
		return error_tell(&err, EXIT_USAGE);
	int status = incident_read_history(settings, &wish, &err);
	if (status == EXIT_USAGE || status == EXIT_NOT_READ)
		error_tell(&err, status);
	else if (status == EXIT_SUCCESS)
		status = incident_print_past(settings, &wish);
	if (status == EXIT_SUCCESS && wish.saved->document_count == 0)
		status = EXIT_NOT_READ;
	saved_history_free(wish.saved);
	saved_history_free(wish.recording);
	return status;
}
