/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter report`: how long services, nodes and resources were available. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "archives/past.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/chosen_past.h"
#include "cli/past_outages.h"
#include "config/settings.h"
#include "recording/numbers.h"
#include "replay/scene.h"
#include "report/uptime_report.h"
#include "stored/state.h"
#include "timeline/audit_read.h"

#define MONTH_MS ((int64_t)30 * 24 * 3600 * 1000)

static struct past *report_open_past(const struct settings *settings, struct error *err)
{
	const char *path = settings->words[0]; /* or NULL */
	int64_t now_ms = clock_wall_ms();
	int64_t since_ms = now_ms - MONTH_MS;
	return chosen_moment(settings, OPT_SINCE, now_ms, &since_ms, err) || path != NULL
		       ? chosen_recording(settings, path, since_ms, err)
		       : NULL;
}

/* The default span ends now for a recording of the cluster, and at the last state for a given path. */
static bool report_find_span(const struct settings *settings, const struct past *past,
			     int64_t *from_ms, int64_t *to_ms, struct error *err)
{
	int64_t now_ms = settings->word_count > 0 ? past->until_ms : clock_wall_ms();
	/* Logs do not show how long something was available. */
	if (now_ms == CLOCK_UNKNOWN)
		return error_set(err, "only logs were found: use \"holter incident\" to read them");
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
static void report_add_details(const struct settings *settings, const struct past *past,
			       struct uptime_report *report)
{
	const bool is_json = strcmp(settings_text(settings, OPT_FORMAT), "json") == 0;
	struct error none;
	/* The sessions of each service are for a graph, if HAProxy's counters were recorded. */
	const char *path =
		is_json ? chosen_recording_path(settings, settings->words[0], &none) : NULL;
	if (path != NULL)
		report->sessions = numbers_read_sessions(path, report->from_ms, report->to_ms,
							 settings->arena);
	/* As released, JSON has "local" for a recording whose cluster the configuration does not name. */
	const char *own = scene_cluster_name(past, settings->arena);
	const char *recorded = is_json ? report->account->cluster : own;
	if (settings->clusters[0].name == NULL && recorded != NULL)
		report->cluster = recorded;
	/* A folder or an archive may be from any cluster. */
	if (settings->word_count == 0)
		report_add_actions(
			settings,
			text_or(settings->clusters[0].name, text_or(own, report->cluster)), report);
}

static int report_print(const struct settings *settings, struct past *past)
{
	const struct cluster_settings *cluster = &settings->clusters[0];
	struct error err;
	struct bytes path = { 0 };
	int64_t from_ms, to_ms;
	if (!report_find_span(settings, past, &from_ms, &to_ms, &err))
		return error_tell(&err, EXIT_USAGE);
	if (settings->word_count > 0)
		bytes_append_quoted(&path, settings->words[0]);
	const bool all = settings->word_count > 0 && settings_text(settings, OPT_UNTIL) == NULL;
	const struct timeline_span span = { from_ms, all ? CLOCK_UNKNOWN : to_ms };
	struct past_outages outages = past_outages_read(past, cluster, &span, CLOCK_UNKNOWN);
	struct uptime_report report = {
		.cluster = cluster_settings_name(cluster),
		.path = path.data,
		.from_ms = outages.from_ms,
		.to_ms = outages.to_ms,
		.account = &outages.account,
		.incidents = &outages.incidents,
		.timeline = outages.timeline,
		.notes = past->notes,
		.note_count = past->note_count,
	};
	report_add_details(settings, past, &report);
	bool ok = uptime_report_write(&report, settings_text(settings, OPT_FORMAT),
				      settings_text(settings, OPT_TABLE), stdout, &err);
	past_outages_done(&outages);
	vec_done(&report.sessions);
	vec_done(&report.actions);
	bytes_done(&path);
	return ok ? EXIT_SUCCESS : error_tell(&err, EXIT_USAGE);
}

int report_run(const struct settings *settings)
{
	struct error err;
	if (!settings_check_one_cluster(settings, &err))
		return error_tell(&err, EXIT_USAGE);
	clock_show_zone(settings_zone(settings));
	struct past *past = report_open_past(settings, &err);
	if (past == NULL)
		return error_tell(&err, EXIT_NOT_READ);
	int status = report_print(settings, past);
	past_free(past);
	return status;
}
