/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs `holter report` in the background to get the availability of the last day or month. */

#include "engine/day_summary.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/io.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/program.h"
#include "engine/day_reader.h"
#include "model/day.h"

/* A report has 4 kB for each backend. */
#define MAX_BYTES ((size_t)1 << 30)

#define SLICE_US 2000

/* Without a change, a report is repeated no sooner than after this multiple of its duration. */
#define COST         50
#define SPARING_COST 10000
/* A recorder writes failed requests 5s after the last one. */
#define CHANGED_MS 6000

struct day_summary {
	struct day_summary_options options;
	struct query query;
	struct arena *question; /* strings of `request` */
	struct request request;
	struct bytes answer;
	struct error complaint; /* the reason if that turns out to be no report */
	bool is_late;
	struct day_reader *reader; /* of `answer`, or NULL */
	struct arena *next; /* of the day that it reads */
	struct timer timer;
	struct arena *arena; /* of `day` */
	const struct day *day;
	int64_t changed_ms; /* when the recording will have the last change; monotonic, and never 0 */
};

/* Drops the report that is being read. */
static void day_summary_cancel(void *owner)
{
	struct day_summary *summary = owner;
	timer_stop(&summary->timer);
	if (summary->reader != NULL)
		day_reader_end(summary->reader);
	arena_free(summary->next);
	summary->reader = NULL;
	summary->next = NULL;
	bytes_done(&summary->answer);
}

static void day_summary_read(void *user)
{
	struct day_summary *summary = user;
	if (day_reader_step(summary->reader, SLICE_US)) {
		timer_start(summary->options.scheduler->polling.io, &summary->timer, 0,
			    day_summary_read, summary);
		return;
	}
	const struct day *day = day_reader_end(summary->reader);
	summary->reader = NULL;
	if (day != NULL) {
		struct arena *old = summary->arena;
		summary->arena = summary->next;
		summary->next = old;
		summary->day = day;
	}
	day_summary_cancel(summary);
	query_end(&summary->query, day == NULL ? summary->complaint.text : NULL, summary->is_late);
}

static void day_summary_on_done(void *user, const struct outcome *outcome)
{
	struct day_summary *summary = user;
	const int64_t interval_ms = query_kinds[summary->options.id].interval_ms;
	const int64_t cost = summary->options.is_sparing ? SPARING_COST : COST;
	query_set_interval(&summary->query, MAX(outcome->took_ms * cost, interval_ms));
	summary->query.job = NULL;
	error_set(&summary->complaint, "%s", request_complaint(outcome));
	summary->is_late = outcome->transport == TRANSPORT_TIMEOUT;
	summary->next = arena_new();
	summary->reader = day_reader_new(summary->answer.data, summary->answer.len,
					 summary->options.length_ms, summary->next);
	day_summary_read(summary);
}

static void day_summary_ended(void *owner)
{
	const struct day_summary *summary = owner;
	if (summary->query.status.state == FETCH_FAILED)
		log_notice("%s did not provide recent history: %s", summary->options.path,
			   summary->query.status.reason);
	else
		summary->options.changed(summary->options.user);
}

static void day_summary_query(void *owner)
{
	static const struct io_callbacks callbacks = { .done = day_summary_on_done };
	struct day_summary *summary = owner;
	const int64_t now_ms = clock_wall_ms();
	char since[CLOCK_MOMENT_SIZE];
	char until[CLOCK_MOMENT_SIZE];
	arena_free(summary->question);
	struct arena *arena = summary->question = arena_new();
	const char *const argv[] = { program_self(),
				     "report",
				     "--format=json",
				     arena_printf(arena, "--since=%s",
						  clock_moment(now_ms - summary->options.length_ms,
							       since)),
				     arena_printf(arena, "--until=%s", clock_moment(now_ms, until)),
				     summary->options.path };
	summary->request = request_in_background(
		program_join_arguments(argv, ARRAY_SIZE(argv), summary->options.words, arena), 0,
		MAX_BYTES);
	summary->request.answer = &summary->answer;
	query_send(&summary->query, &summary->request, &callbacks);
}

struct day_summary *day_summary_new(const struct day_summary_options *options)
{
	static const struct query_ops ops = { .start = day_summary_query,
					      .cancel = day_summary_cancel,
					      .ended = day_summary_ended };
	struct day_summary *summary = xcalloc(1, sizeof(*summary));
	summary->options = *options;
	summary->changed_ms = 1;
	query_add(options->scheduler, &summary->query, options->id, &ops, summary);
	query_want(&summary->query, (uint64_t)summary->changed_ms);
	return summary;
}

void day_summary_tick(struct day_summary *summary, uint64_t state)
{
	if (summary == NULL)
		return;
	const int64_t now_ms = clock_mono_ms();
	/* A replay needs no recorder, and waits only until its moment stays the same. */
	if (state != summary->options.state)
		summary->changed_ms = now_ms + (clock_stands() ? 1 : CHANGED_MS);
	summary->options.state = state;
	if (now_ms >= summary->changed_ms)
		query_want(&summary->query, (uint64_t)summary->changed_ms);
}

void day_summary_pause(struct day_summary *summary)
{
	if (summary != NULL)
		query_want(&summary->query, 0);
}

const struct day *day_summary_get(const struct day_summary *summary)
{
	return summary == NULL ? NULL : summary->day;
}

void day_summary_free(struct day_summary *summary)
{
	if (summary == NULL)
		return;
	query_remove(&summary->query);
	arena_free(summary->question);
	arena_free(summary->arena);
	day_summary_cancel(summary);
	free(summary);
}
