/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter events`: prints a timeline of what happened in a cluster. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "cli/chosen_history.h"
#include "cli/past_outages.h"
#include "config/settings.h"
#include "history/archives/saved_history.h"
#include "history/timeline/events_wire.h"
#include "report/report.h"
#include "report/timeline.h"

/* `now_ms`: as for past_outages_read() */
static int events_print(const struct settings *settings, const struct chosen_past *past,
			const struct timeline_span *span, int64_t now_ms)
{
	struct saved_history *saved = past->saved;
	struct error err;
	const struct cluster_settings *cluster = &settings->clusters[0];
	const char *format = settings_text(settings, OPT_FORMAT);
	const bool wire = getenv(EVENTS_WIRE_VARIABLE) != NULL;
	/* The other formats name the incident of each event. */
	const bool is_text = !wire && strcmp(format, "text") == 0;
	struct past_outages outages =
		is_text && past->recording == NULL
			? past_outages_read_events(saved, cluster, span, now_ms)
			: past_outages_read_live(saved, past->recording, cluster, span, now_ms);
	const struct timeline *timeline = outages.timeline;
	const struct focus focus = past_outages_focus(&outages, settings);
	outages.incidents.shown = focus_events(&focus, &outages.incidents, settings->arena);
	bool ok = wire ? timeline_write_wire(&outages.incidents, stdout, &err)
		       : timeline_write(&outages.incidents, format, stdout, &err);
	if (ok && !wire && report_is_table(format))
		timeline_write_cover(timeline, stderr);
	/* The data may be damaged, or too large. */
	bool read = timeline->count > 0 || timeline->cover_count > 0 || timeline->note_count == 0;
	past_outages_done(&outages);
	if (!ok)
		return error_tell(&err, EXIT_USAGE);
	return saved->document_count == 0 || !read ? EXIT_NOT_READ : EXIT_SUCCESS;
}

static bool events_read_span(const struct settings *settings, int64_t now_ms,
			     struct timeline_span *span, struct error *err)
{
	*span = (struct timeline_span){ CLOCK_UNKNOWN, CLOCK_UNKNOWN };
	if (!chosen_moment(settings, OPT_SINCE, now_ms, &span->since_ms, err) ||
	    !chosen_moment(settings, OPT_UNTIL, now_ms, &span->until_ms, err))
		return false;
	if (span->since_ms != CLOCK_UNKNOWN && span->until_ms != CLOCK_UNKNOWN &&
	    span->since_ms >= span->until_ms)
		return error_set(err, "--since must be earlier than --until");
	return true;
}

static int events_print_cluster(const struct settings *settings)
{
	struct error err;
	struct timeline_span span;
	int64_t now_ms = clock_wall_ms();
	if (!settings_check_one_cluster(settings, &err) ||
	    !events_read_span(settings, now_ms, &span, &err))
		return error_tell(&err, EXIT_USAGE);
	const int64_t until_ms = span.until_ms == CLOCK_UNKNOWN ? now_ms : span.until_ms;
	/* For a live cluster, the default span is the last day. */
	if (span.since_ms == CLOCK_UNKNOWN)
		span.since_ms = until_ms - CLOCK_DAY_MS;
	struct chosen_past past = chosen_past_read(settings, span.since_ms, until_ms, &err);
	if (past.saved == NULL)
		return error_tell(&err, EXIT_USAGE);
	int status = events_print(settings, &past, &span, past.is_live ? now_ms : CLOCK_UNKNOWN);
	chosen_past_done(&past);
	return status;
}

static int events_print_path(const struct settings *settings, const char *path)
{
	struct error err;
	struct timeline_span span;
	struct saved_history *saved = saved_history_open(path, &err);
	if (saved == NULL)
		return error_tell(&err, EXIT_NOT_READ);
	int status = events_read_span(settings, chosen_end_ms(saved), &span, &err)
			     ? events_print(settings, &(struct chosen_past){ .saved = saved },
					    &span, CLOCK_UNKNOWN)
			     : error_tell(&err, EXIT_USAGE);
	saved_history_free(saved);
	return status;
}

int events_run(const struct settings *settings)
{
	return settings->arg_count == 0 ? events_print_cluster(settings)
					: events_print_path(settings, settings->args[0]);
}
