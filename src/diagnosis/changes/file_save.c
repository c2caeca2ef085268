/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Saves the history. */

#include "diagnosis/changes/file_format.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "base/fields.h"
#include "base/text.h"
#include "diagnosis/recorded/stored.h"

#define PUT(member) file_put_number(w, (int64_t)item->member);

struct writing {
	FILE *out;
	size_t lines; /* after the title */
};

/* Ends the line before, and begins one of this kind. */
static void file_begin_line(struct writing *w, const char *kind)
{
	fprintf(w->out, "\n%s", kind);
	w->lines++;
}

static void file_put_text(struct writing *w, const char *text)
{
	putc('\t', w->out);
	fields_put(w->out, text);
}

static void file_put_number(struct writing *w, int64_t number)
{
	fprintf(w->out, "\t%" PRId64, number);
}

static void file_put_word(struct writing *w, const struct word *words, int value)
{
	while (words->value != value)
		words++;
	file_put_text(w, words->word);
}

static void file_save_instance(struct writing *w, const struct history_instance *item)
{
	file_begin_line(w, "instance");
	file_put_text(w, item->name);
	INSTANCE(PUT)
	file_begin_line(w, "tallies");
	file_put_text(w, item->name);
	TALLIES(PUT)
	file_begin_line(w, "strain");
	file_put_text(w, item->name);
	STRAIN(PUT)
}

static void file_begin_row(struct writing *w, const char *kind, const struct history_row *row)
{
	file_begin_line(w, kind);
	file_put_text(w, row->instance);
	file_put_text(w, row->proxy);
	file_put_text(w, row->name);
	file_put_word(w, types, (int)row->type);
}

static void file_save_row(struct writing *w, const struct history_row *item)
{
	file_begin_row(w, "row", item);
	file_put_word(w, states, (int)item->state);
	ROW(PUT)
	if (item->downs.count > 0)
		file_begin_line(w, "downs"); /* of the row above */
	for (size_t k = 0; k < item->downs.count; k++)
		file_put_number(w, item->downs.at_ms[k]);
	if (item->failed_checks > 0) {
		file_begin_row(w, "failed-checks", item);
		file_put_number(w, item->read_ms);
		file_put_number(w, item->failed_checks);
	}
	if (item->drained_ms >= 0) {
		file_begin_row(w, "drained", item);
		DRAINED(PUT)
	}
	if (item->drain_lost_ms < 0 || !item->was_maint)
		return;
	file_begin_row(w, "maint-lost", item);
	file_put_number(w, item->drain_lost_ms);
}

static void file_put_sum(struct writing *w, struct request_sum sum)
{
	fprintf(w->out, "\t%" PRId64 "\t%" PRId64 "\t%" PRId64, sum.failed, sum.all, sum.ms);
}

static void file_put_record(struct writing *w, const struct detector_record *item)
{
	file_put_word(w, levels, (int)item->level);
	RECORD(PUT)
	file_put_sum(w, item->usual);
	file_put_sum(w, item->past);
	for (size_t i = 0; i < item->count; i++)
		file_put_sum(w, item->slices[i]);
}

static void file_save_delay(struct writing *w, const struct served_delay *item)
{
	if (item->before_ms == 0)
		return;
	file_begin_line(w, "delay"); /* of the series above */
	DELAY(PUT)
}

/* NULL adds nothing. */
static void file_put_detector(struct writing *w, const struct share_detector *detector)
{
	if (detector == NULL)
		return;
	const struct detector_record record = share_detector_save(detector);
	file_put_record(w, &record);
}

static void file_save_track(struct writing *w, const struct request_meter *meter, size_t track)
{
	const struct detector_record record = request_series_save(&meter->series, track);
	file_begin_line(w, "track"); /* of the series above */
	file_put_number(w, (int64_t)track);
	file_put_record(w, &record);
	int64_t refusals = llround(record.recent.failed);
	for (size_t i = 0; i < DETECTOR_RUNS; i++)
		refusals += record.runs[i].failed;
	if (refusals == 0)
		return;
	file_begin_line(w, "runs");
	file_put_text(w, meter->name);
	file_put_number(w, meter->seen_ms);
	file_put_number(w, (int64_t)track);
	file_put_number(w, llround(record.recent.failed));
	file_put_number(w, record.idle_failed);
	file_put_number(w, record.slack_ms);
	for (size_t i = 0; i < DETECTOR_RUNS; i++)
		file_put_sum(w, record.runs[i]);
}

static void file_save_sessions(struct writing *w, const struct request_meter *meter)
{
	const struct session_length *item = &meter->series.sessions;
	if (meter->series.type != HAP_BACKEND || item->usual.open_ms < 1)
		return;
	file_begin_line(w, "sessions");
	file_put_text(w, meter->name);
	file_put_number(w, meter->seen_ms);
	SESSIONS(PUT)
}

static void file_save_meter(struct writing *w, const struct request_meter *item)
{
	const struct request_series *series = &item->series;
	if (request_verdict_is_blank(&series->failures.verdict) &&
	    request_verdict_is_blank(&request_series_all_refusals(series)->verdict))
		return;
	file_begin_line(w, "series");
	file_put_text(w, item->name);
	file_put_word(w, types, (int)series->type);
	file_put_text(w, problem_code_name(requests_mode_at(series->dominant)->code));
	file_put_text(w, problem_code_name(requests_mode_at(series->past)->code));
	METER(PUT)
	file_save_delay(w, &series->delay);
	const size_t tracks =
		series->type == HAP_FRONTEND ? REQUEST_TRACKS : REQUEST_BACKEND_TRACKS;
	for (size_t i = 0; i < tracks; i++)
		file_save_track(w, item, i);
	file_save_sessions(w, item);
}

static void file_save_trail(struct writing *w, const struct history_row *item)
{
	if (!item->trail.is_read || item->trail.served + item->trail.lost == 0)
		return;
	file_begin_row(w, "outcomes", item);
	TRAIL(PUT)
	file_put_detector(w, item->trail.detector);
}

static void file_save_silence(struct writing *w, const struct history_row *item)
{
	if (item->silence.ms < 0)
		return;
	file_begin_row(w, "silence", item);
	SILENCE(PUT)
}

static void file_save_outlier_sums(struct writing *w, const struct history_row *row, int fault)
{
	const struct outlier_track *item = &row->peer->tracks[fault];
	if (item->detector == NULL && item->shared.all == 0)
		return;
	file_begin_row(w, "suspicion", row);
	file_put_number(w, fault);
	file_put_number(w, item->is_proven);
	file_put_sum(w, item->shared);
	file_put_detector(w, item->detector);
}

static void file_save_peer(struct writing *w, const struct history_row *row)
{
	const struct outlier_server *item = row->peer;
	if (item == NULL)
		return;
	file_begin_row(w, "responses", row);
	PEER(PUT)
	for (int fault = 0; fault < OUTLIER_FAULTS; fault++)
		file_save_outlier_sums(w, row, fault);
}

static void file_save_served(struct writing *w, const struct history_row *row)
{
	if (row->served == NULL || row->served->first.ms < 0)
		return;
	const struct served_counts *kept[] = { &row->served->first, &row->served->next };
	file_begin_row(w, "served", row);
	for (size_t k = 0; k < ARRAY_SIZE(kept); k++) {
		file_put_number(w, kept[k]->ms);
		for (size_t n = 0; n < SERVED_COUNT; n++)
			file_put_number(w, kept[k]->of[n]);
	}
	if (row->served->last.ms < 0)
		return;
	file_begin_row(w, "latest", row);
	file_put_number(w, row->meter.backlog.hung);
	file_put_number(w, row->served->last.ms);
	for (size_t n = 0; n < SERVED_COUNT; n++)
		file_put_number(w, row->served->last.of[n]);
}

static void file_save_nodes(struct writing *w, const struct history_nodes *nodes)
{
	for (size_t i = 0; i < nodes->members.count; i++) {
		const struct history_node *node = nodes->members.items[i];
		file_begin_line(w, "node");
		file_put_text(w, node->name);
		file_put_word(w, lefts, (int)node->left);
		file_put_number(w, node->fenced_ms);
	}
	for (size_t i = 0; i < nodes->fails.count; i++) {
		const struct history_fails *item = nodes->fails.items[i];
		file_begin_line(w, "fails");
		file_put_text(w, item->key);
		FAILS(PUT)
	}
}

static void file_save_findings(struct writing *w, const struct history *item)
{
	file_begin_line(w, "seen");
	SEEN(PUT)
	for (size_t i = 0; i < item->since.count; i++) {
		const struct history_since *since = item->since.items[i];
		file_begin_line(w, "since");
		file_put_text(w, since->told ? "" : HELD);
		fields_put(w->out, since->key);
		file_put_number(w, since->seen_ms);
		file_put_number(w, since->exact);
	}
	for (size_t i = 0; i < item->acks.count; i++) {
		const struct history_ack *ack = item->acks.items[i];
		file_begin_line(w, ack->subject == NULL ? "ack-all" : "ack");
		file_put_text(w, ack->code);
		file_put_text(w, text_or(ack->subject, ""));
		file_put_number(w, ack->until_ms);
		file_put_text(w, text_or(ack->by, ""));
	}
}

static void file_save_clocks(struct writing *w, const struct clock_stamp *item)
{
	if (item->boot == 0)
		return;
	file_begin_line(w, "clocks");
	CLOCKS(PUT)
}

static void file_save_incidents(struct writing *w, const struct live_incidents *incidents)
{
	struct bytes text = { 0 };
	stored_write(incidents, STORED_MEMORY, &text);
	for (char *rest = text.data; !text_is_empty(rest);)
		file_begin_line(w, strsep(&rest, "\n"));
	bytes_done(&text);
}

bool file_history_save(const struct history *history, const char *cluster, FILE *out)
{
	const struct keyed *rows = &history->rows;
	struct writing w = { .out = out };
	fputs(TITLE "\t" VERSION, out);
	file_put_text(&w, cluster);
	/* A single reading does not need these. */
	if (!history->single) {
		file_save_findings(&w, history);
		file_save_incidents(&w, history->incidents);
		file_save_clocks(&w, &history->saved);
		file_save_nodes(&w, &history->nodes);
		for (size_t i = 0; i < rows->count; i++)
			file_save_row(&w, rows->items[i]);
		for (size_t i = 0; i < rows->count; i++)
			file_save_trail(&w, rows->items[i]);
	}
	for (size_t i = 0; i < history->instances.count; i++)
		file_save_instance(&w, history->instances.items[i]);
	for (size_t i = 0; i < rows->count; i++)
		file_save_served(&w, rows->items[i]);
	for (size_t i = 0; i < rows->count; i++)
		file_save_silence(&w, rows->items[i]);
	for (size_t i = 0; i < rows->count; i++)
		file_save_peer(&w, rows->items[i]);
	for (size_t i = 0; i < history->meters.count; i++)
		file_save_meter(&w, history->meters.items[i]);
	VEC_FOREACH (char *const, line, &history->kept)
		file_begin_line(&w, *line);
	fprintf(out, "\nend\t%zu\n", w.lines);
	return ferror(out) == 0;
}
