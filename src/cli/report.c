/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter report`: how long services, nodes and resources were available. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/moment.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/chosen_history.h"
#include "cli/past_outages.h"
#include "config/settings.h"
#include "engine/replay/replay_state.h"
#include "engine/stored/state.h"
#include "history/archives/saved_history.h"
#include "history/index/index_counters.h"
#include "history/recording/numbers.h"
#include "history/timeline/audit_read.h"
#include "history/timeline/past_trends.h"
#include "report/availability/uptime_phrases.h"
#include "report/availability/uptime_report.h"
#include "report/report.h"

#define MONTH_MS ((int64_t)30 * 24 * 3600 * 1000)

/* --month and --target; 0 where they are not given. */
struct request {
	int64_t month_from_ms;
	int64_t month_to_ms;
	int64_t target_ppm;
	int64_t from_ms; /* the span, from these or other options */
	int64_t to_ms;
};

static bool report_find_month_start(const struct settings *settings, int year, int month,
				    int64_t *out_ms, struct error *err)
{
	const char *date = arena_printf(settings->arena, "%04d-%02d-01", year, month);
	return moment_parse(date, 0, settings_zone(settings), out_ms, err);
}

static bool report_read_month(const struct settings *settings, struct request *request,
			      struct error *err)
{
	const char *text = settings_text(settings, OPT_MONTH);
	if (text == NULL)
		return true;
	if (settings_text(settings, OPT_SINCE) != NULL ||
	    settings_text(settings, OPT_UNTIL) != NULL)
		return error_set(err, "--month cannot be combined with --since or --until");
	const bool has_form = strlen(text) == strlen("2026-11") && text[4] == '-';
	const int year = has_form ? num_digits(text, 4) : -1;
	const int month = has_form ? num_digits(text + 5, 2) : -1;
	if (year <= 1970 || year >= 9999 || month < 1 || month > 12)
		return error_set(err, "--month: expected a month like 2026-11, not '%s'", text);
	return report_find_month_start(settings, year, month, &request->month_from_ms, err) &&
	       report_find_month_start(settings, year + month / 12, month % 12 + 1,
				       &request->month_to_ms, err);
}

static bool report_read_target(const struct settings *settings, struct request *request,
			       struct error *err)
{
	const char *text = settings_text(settings, OPT_TARGET);
	double percent = 0;
	if (text == NULL)
		return true;
	const size_t len = strlen(text);
	const char *number =
		arena_strndup(settings->arena, text, len - (len > 0 && text[len - 1] == '%'));
	/* Below 1, it is most likely a fraction: 0.999 would always be met. */
	if (!num_double(number, &percent) || percent < 1 || percent > 100)
		return error_set(
			err, "--target: expected a percentage from 1 to 100, like 99.9, not '%s'",
			text);
	request->target_ppm = (int64_t)(percent * UPTIME_ALL_PPM / 100 + 0.5);
	return true;
}

static struct chosen_past report_open_history(const struct settings *settings,
					      const struct request *request, struct error *err)
{
	if (settings->arg_count > 0)
		return (struct chosen_past){ .saved = saved_history_open(settings->args[0], err) };
	const int64_t now_ms = clock_wall_ms();
	int64_t from_ms = now_ms - MONTH_MS;
	int64_t to_ms = now_ms;
	if (request->month_to_ms != 0) {
		from_ms = request->month_from_ms;
		to_ms = MIN(request->month_to_ms, now_ms);
	}
	if (!chosen_moment(settings, OPT_SINCE, now_ms, &from_ms, err))
		return (struct chosen_past){ 0 };
	/* report_find_span() reports a mistake in this one. */
	chosen_moment(settings, OPT_UNTIL, now_ms, &to_ms, NULL);
	struct chosen_past past = chosen_past_read_recorded(settings, from_ms, to_ms, err);
	if (!past.is_live || chosen_gives_way(past.recording, past.saved, from_ms, to_ms))
		return past;
	/* Measured figures beat estimates for a slightly longer time. */
	saved_history_free(past.saved);
	return (struct chosen_past){ .saved = past.recording };
}

/* The time of the last state, or else of the last log line; CLOCK_UNKNOWN without either. */
static int64_t report_find_end_ms(const struct saved_history *saved)
{
	if (saved->until_ms != CLOCK_UNKNOWN)
		return saved->until_ms;
	const struct timeline_span all = { CLOCK_UNKNOWN, CLOCK_UNKNOWN };
	struct timeline *timeline = timeline_make(saved, &all, clock_shown_zone(), NULL);
	const int64_t end_ms = timeline_end_ms(timeline, INT64_MAX);
	timeline_free(timeline);
	return end_ms == INT64_MAX ? CLOCK_UNKNOWN : end_ms;
}

/* The default span ends now for a recording of the cluster, and with the data for a given path. */
static bool report_find_span(const struct settings *settings, const struct request *request,
			     const struct saved_history *saved, int64_t *from_ms, int64_t *to_ms,
			     struct error *err)
{
	int64_t now_ms = settings->arg_count > 0 ? report_find_end_ms(saved) : clock_wall_ms();
	if (now_ms == CLOCK_UNKNOWN)
		return error_set(err, "no cluster state or log was found");
	if (request->month_to_ms != 0) {
		*from_ms = request->month_from_ms;
		*to_ms = MIN(request->month_to_ms, now_ms);
		return (*from_ms < *to_ms && saved->from_ms < *to_ms) ||
		       error_set(err, "--month: nothing was recorded in %s",
				 settings_text(settings, OPT_MONTH));
	}
	*from_ms = now_ms - MONTH_MS;
	*to_ms = now_ms;
	if (!chosen_moment(settings, OPT_SINCE, now_ms, from_ms, err) ||
	    !chosen_moment(settings, OPT_UNTIL, now_ms, to_ms, err))
		return false;
	return *from_ms < *to_ms || error_set(err, "--since must be earlier than --until");
}

/* Adds the actions of this user with holter. The report is useful without them, too. */
static void report_add_actions(const struct settings *settings, const char *cluster,
			       struct uptime_report *report)
{
	struct vec all = { 0 };
	struct bytes text = { 0 };
	struct error err;
	const char *path = state_path("audit.log", NULL, settings->arena, &err);
	if (path == NULL || !state_read_text(path, &text, &err))
		log_info("operator actions are unavailable: %s", err.text);
	audit_read(text.data, text.len, settings->arena, &all);
	VEC_FOREACH (const struct audit_action, action, &all) {
		if (action->at_ms + 999 >= report->from_ms && action->at_ms < report->to_ms &&
		    (strcmp(action->cluster, cluster) == 0 ||
		     strcmp(action->cluster, report->cluster) == 0))
			VEC_PUSH(&report->actions, struct audit_action, *action);
	}
	vec_done(&all);
	bytes_done(&text);
}

/* Adds the name of the cluster, its sessions and the actions of people. */
static void report_add_details(const struct settings *settings, const struct saved_history *saved,
			       const struct recording_index *index, struct uptime_report *report)
{
	const bool is_json = strcmp(settings_text(settings, OPT_REPORT_FORMAT), "json") == 0;
	const struct numbers_source counters = index_counters_source(index);
	/* The sessions of each service are for a graph, if HAProxy's counters were recorded. */
	if (is_json)
		report->sessions = numbers_read_sessions(&counters, report->from_ms, report->to_ms,
							 settings->arena);
	/* Consoles plot a day. They also ask for a month, which has no plot to pay for. */
	if (is_json && report->to_ms - report->from_ms <= CLOCK_DAY_MS + CLOCK_HOUR_MS) {
		const struct trend day = trend_make(report->to_ms, CLOCK_DAY_MS, TREND_BUCKETS);
		report->trends = past_trends_read(&counters, &day, report->to_ms, settings->arena);
		const struct trend end = trend_make(report->to_ms, TREND_SPAN_MS, TREND_BUCKETS);
		report->recent = past_trends_read(&counters, &end, report->to_ms, settings->arena);
	}
	/* As released, JSON has "local" for a recording whose cluster the configuration does not name. */
	const char *own = replay_state_cluster_name(saved, settings->arena);
	const char *recorded = is_json ? report->availability->cluster : own;
	if (settings->clusters[0].name == NULL && recorded != NULL)
		report->cluster = recorded;
	/* A directory or an archive may be from any cluster. */
	if (settings->arg_count == 0)
		report_add_actions(
			settings,
			text_or(settings->clusters[0].name, text_or(own, report->cluster)), report);
}

static bool report_print(const struct settings *settings, const struct request *request,
			 const struct chosen_past *past, struct error *err)
{
	struct saved_history *saved = past->saved;
	const struct cluster_settings *cluster = &settings->clusters[0];
	struct bytes path = { 0 };
	if (settings->arg_count > 0)
		bytes_append_quoted(&path, settings->args[0]);
	const bool all = settings->arg_count > 0 && settings_text(settings, OPT_UNTIL) == NULL &&
			 request->month_to_ms == 0;
	const struct timeline_span span = { request->from_ms,
					    all ? CLOCK_UNKNOWN : request->to_ms };
	struct past_outages outages =
		past_outages_read_live(saved, past->recording, cluster, &span, CLOCK_UNKNOWN);
	/* Those of a small part of the period would pass for all. */
	if (past->recording == NULL)
		past_outages_count_requests(&outages, cluster);
	struct uptime_report report = {
		.cluster = cluster_settings_name(cluster),
		.path = path.data,
		.from_ms = outages.from_ms,
		.to_ms = outages.to_ms,
		.month_from_ms = request->month_from_ms,
		.month_to_ms = request->month_to_ms,
		.target_ppm = request->target_ppm,
		.availability = &outages.availability,
		.incidents = &outages.incidents,
		.timeline = outages.timeline,
		.is_estimate = !saved->watched,
		.notes = saved->notes,
		.note_count = saved->note_count,
	};
	report_add_details(settings, saved, &outages.index, &report);
	bool ok = uptime_report_write(&report, settings_text(settings, OPT_REPORT_FORMAT),
				      settings_text(settings, OPT_TABLE), stdout, err);
	if (report.is_estimate && report_is_table(settings_text(settings, OPT_REPORT_FORMAT)))
		fputs("holter: " UPTIME_ESTIMATE "\n", stderr);
	past_outages_done(&outages);
	vec_done(&report.sessions);
	vec_done(&report.actions);
	bytes_done(&path);
	return ok;
}

int report_run(const struct settings *settings)
{
	struct error err;
	struct request request = { 0 };
	if (!settings_check_one_cluster(settings, &err) ||
	    !report_read_month(settings, &request, &err) ||
	    !report_read_target(settings, &request, &err))
		return error_tell(&err, EXIT_USAGE);
	clock_show_zone(settings_zone(settings));
	struct chosen_past past = report_open_history(settings, &request, &err);
	if (past.saved == NULL)
		return error_tell(&err, EXIT_NOT_READ);
	const bool ok = report_find_span(settings, &request, past.saved, &request.from_ms,
					 &request.to_ms, &err) &&
			report_print(settings, &request, &past, &err);
	chosen_past_done(&past);
	return ok ? EXIT_SUCCESS : error_tell(&err, EXIT_USAGE);
}
