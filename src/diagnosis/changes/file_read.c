/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads the history, also as earlier releases have saved it. */

#include "diagnosis/changes/file_format.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/fields.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/recorded/stored.h"

#define SET(member) item->member = (__typeof__(item->member))*n++;

/* False if the field is neither a word nor an index of `words`. */
static bool file_read_word(const char *field, const struct word *words, size_t count, int *value)
{
	int64_t place;
	if (num_i64(field, 0, (int64_t)count - 1, &place)) {
		*value = words[place].value;
		return true;
	}
	for (size_t i = 0; i < count; i++) {
		if (strcmp(field, words[i].word) != 0)
			continue;
		*value = words[i].value;
		return true;
	}
	return false;
}

struct reading {
	struct history *history;
	struct fields line; /* the current one */
	int64_t numbers[PEER_NUMBERS]; /* numbers of the line: no line has more */
	struct history_row *row; /* the last one */
	struct request_meter *meter; /* likewise */
	struct bytes incidents; /* their lines */
	bool wanted; /* the lines belong to the cluster that is asked for */
	size_t lines; /* read for it */
	size_t number; /* of the current line in the file */
	bool damaged;
	struct error *err; /* of the first damage */
};

/* Reads numbers from field `first` on; there must be exactly `count` of them. NULL: one is missing or invalid. */
static const int64_t *file_read_numbers(struct reading *r, size_t first, size_t count)
{
	bool good = r->line.count == first + count && count <= ARRAY_SIZE(r->numbers) &&
		    fields_numbers(&r->line, first, r->numbers, count);
	return good ? r->numbers : NULL;
}

static bool file_read_clocks(struct reading *r)
{
	struct clock_stamp *item = &r->history->saved;
	const int64_t *n = file_read_numbers(r, 1, 3);
	if (n == NULL || MIN(n[1], n[2]) < 0 || MAX(n[1], n[2]) >= CLOCK_END_MS)
		return false;
	CLOCKS(SET)
	return true;
}

static bool file_read_seen(struct reading *r)
{
	struct history *item = r->history;
	const int64_t *n = file_read_numbers(r, 1, 2);
	if (n == NULL)
		return false;
	SEEN(SET)
	return true;
}

static bool file_read_since(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 2, 2);
	if (n == NULL || n[1] < 0 || n[1] > 1)
		return false;
	char *code = r->line.items[1];
	bool held = text_has_prefix(code, HELD);
	if (held)
		code += strlen(HELD);
	char *subject = strchr(code, ':');
	if (subject == NULL)
		return false;
	*subject++ = '\0';
	history_add_since(r->history, code, subject, n[0], !held)->exact = n[1] == 1;
	return true;
}

static bool file_read_ack(struct reading *r)
{
	int64_t until;
	if (r->line.count != 5 || !num_i64(r->line.items[3], 0, INT64_MAX, &until))
		return false;
	bool all = strcmp(r->line.items[0], "ack-all") == 0;
	history_acknowledge(r->history, r->line.items[1], all ? NULL : r->line.items[2], until,
			    r->line.items[4], -1);
	return true;
}

static bool file_read_node(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 3, 1);
	int left;
	if (n == NULL || !file_read_word(r->line.items[2], lefts, ARRAY_SIZE(lefts), &left))
		return false;
	struct history_node *node = nodes_history_add(&r->history->nodes, r->line.items[1]);
	node->left = (enum history_left)left;
	node->fenced_ms = n[0];
	return true;
}

static bool file_read_fails(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 2, 4);
	char *node = n == NULL ? NULL : strrchr(r->line.items[1], '@');
	if (node == NULL || n[0] < 0 || n[1] < n[0] || n[1] > INT32_MAX)
		return false;
	*node++ = '\0';
	struct history_fails *item = nodes_add_fails(&r->history->nodes, r->line.items[1], node);
	FAILS(SET)
	return true;
}

static bool file_read_instance(struct reading *r)
{
	/* Older files have no process. */
	size_t count = r->line.count == 6 ? 4 : 5;
	const int64_t *n = file_read_numbers(r, 2, count);
	if (n == NULL)
		return false;
	r->numbers[4] = count == 4 ? -1 : n[4];
	struct history_instance *item = history_instance_add(r->history, r->line.items[1]);
	INSTANCE(SET)
	return true;
}

static bool file_read_tallies(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 2, 4);
	if (n == NULL)
		return false;
	struct history_instance *item = history_instance_add(r->history, r->line.items[1]);
	TALLIES(SET)
	return true;
}

static bool file_read_strain(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 2, 6);
	if (n == NULL)
		return false;
	struct history_instance *item = history_instance_add(r->history, r->line.items[1]);
	STRAIN(SET)
	return true;
}

/* The row of a line with at least five fields: its instance, its two names and its type; NULL: the type is not known. */
static struct history_row *file_row(struct reading *r)
{
	int type;
	if (!file_read_word(r->line.items[4], types, ARRAY_SIZE(types), &type))
		return NULL;
	const struct hap_row as = {
		.type = (enum hap_type)type,
		.proxy = r->line.items[2],
		.name = r->line.items[3],
	};
	return history_row_add(r->history, r->line.items[1], &as);
}

static bool file_read_row(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 6, 8);
	int state;
	r->row = NULL;
	if (n == NULL || !file_read_word(r->line.items[5], states, ARRAY_SIZE(states), &state) ||
	    n[6] < 0 || n[6] > UINT32_MAX)
		return false;
	struct history_row *item = file_row(r);
	if (item == NULL)
		return false;
	item->state = (enum hap_state)state;
	ROW(SET)
	r->row = item;
	return true;
}

static bool file_read_maint_lost(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 5, 1);
	struct history_row *item = n == NULL ? NULL : file_row(r);
	if (item == NULL)
		return false;
	item->was_maint = true;
	return true;
}

static bool file_read_drained(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 5, 2);
	struct history_row *item = n == NULL ? NULL : file_row(r);
	if (item == NULL || MAX(n[0], n[1]) >= CLOCK_END_MS)
		return false;
	DRAINED(SET)
	return true;
}

/* Reads `count` numbers, and bounds them so that their sums cannot overflow. */
static const int64_t *file_read_counts(struct reading *r, size_t first, size_t count)
{
	if (!fields_numbers(&r->line, first, r->numbers, count))
		return NULL;
	for (size_t i = 0; i < count; i++)
		r->numbers[i] = MIN(MAX(r->numbers[i], 0), SERVED_MOST);
	return r->numbers;
}

static bool file_read_sum(struct reading *r, size_t first, struct request_sum *sum)
{
	const int64_t *n = file_read_counts(r, first, 3);
	if (n == NULL || n[0] > n[1])
		return false;
	*sum = (struct request_sum){ n[0], n[1], n[2] };
	return true;
}

/* Reads the rest of a line. */
static bool file_read_record(struct reading *r, size_t first, struct detector_record *item)
{
	*item = (struct detector_record){ 0 };
	const int64_t *n = file_read_counts(r, first + 1, 5);
	int level;
	if (n == NULL || !file_read_word(r->line.items[first], levels, ARRAY_SIZE(levels), &level))
		return false;
	item->level = (enum severity)level;
	RECORD(SET)
	if (!file_read_sum(r, first + 6, &item->usual) || !file_read_sum(r, first + 9, &item->past))
		return false;
	for (size_t at = first + 12; at < r->line.count; at += 3) {
		if (item->count == DETECTOR_SLICES ||
		    !file_read_sum(r, at, &item->slices[item->count++]))
			return false;
	}
	return true;
}

/* The same for a server, whose detector is added if it is missing. */
static bool file_read_detector(struct reading *r, size_t first, struct share_detector **detector)
{
	struct detector_record record;
	if (!file_read_record(r, first, &record))
		return false;
	if (*detector == NULL)
		*detector = xcalloc(1, sizeof(**detector));
	share_detector_restore(*detector, &record);
	return true;
}

/* The index of a failure mode. A later release's is read as the first, until new failures rename
 * it. */
static size_t file_read_failure_mode(const char *code)
{
	for (size_t i = 0; requests_mode_at(i)->refusal.kind == REFUSAL_NONE; i++) {
		if (strcmp(code, problem_code_name(requests_mode_at(i)->code)) == 0)
			return i;
	}
	return 0;
}

static bool file_read_series(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 5, 4);
	int type;
	r->meter = NULL;
	if (n == NULL || n[0] < 0 || n[0] >= CLOCK_END_MS ||
	    !file_read_word(r->line.items[2], types, ARRAY_SIZE(types), &type))
		return false;
	struct request_meter *item =
		request_meters_get(r->history, (enum hap_type)type, r->line.items[1]);
	METER(SET)
	item->series.dominant = item->series.latest = file_read_failure_mode(r->line.items[3]);
	item->series.past = file_read_failure_mode(r->line.items[4]);
	r->meter = item;
	return true;
}

/* Releases up to ce83af368 wrote two samples: the time, the responses and their 5xx. They matter only
 * if they show an alarm, whose errors would otherwise pass for the usual ones. */
static bool file_read_answers(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 5, 6) == NULL ? NULL : file_read_counts(r, 5, 6);
	if (n == NULL)
		return false;
	const struct request_sum before = { n[2], n[1], 0 };
	const struct request_sum more = { n[5] - n[2], n[4] - n[1], n[3] - n[0] };
	const struct history_row *row = file_row(r);
	if (row == NULL || row->type != HAP_BACKEND || row->read_ms <= 0 ||
	    row->read_ms >= CLOCK_END_MS || before.failed > before.all || more.failed <= 0 ||
	    more.failed > more.all || more.ms <= 0)
		return true;
	struct share_detector detector = { 0 };
	share_detector_seed(&detector, before);
	share_detector_add(
		&detector, more,
		&(struct share_rules){ .pace = DETECTOR_PERIODIC, .suspect = SHARE_CRAWLER });
	struct request_meter *meter =
		request_verdict_is_alarm(&detector.verdict)
			? request_meters_get(r->history, HAP_BACKEND, row->proxy)
			: NULL;
	if (meter == NULL || meter->seen_ms != 0)
		return true;
	meter->seen_ms = row->read_ms;
	meter->series.failures = detector;
	meter->series.dominant = meter->series.latest =
		request_series_index(PROBLEM_APPLICATION_ERRORS);
	return true;
}

static bool file_read_track(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 1, 1);
	if (n == NULL || r->meter == NULL)
		return false;
	const size_t track = (size_t)*n;
	struct detector_record record;
	if (track >= REQUEST_TRACKS)
		return true;
	if (!file_read_record(r, 2, &record))
		return false;
	request_series_restore(&r->meter->series, track, &record);
	return true;
}

static bool file_read_runs(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 2, 5);
	if (n == NULL)
		return false;
	const size_t track = (size_t)n[1];
	if (r->meter == NULL || track >= REQUEST_TRACKS)
		return true;
	struct detector_record record = request_series_save(&r->meter->series, track);
	record.recent.failed = (double)n[2];
	record.idle_failed = n[3];
	record.slack_ms = n[4];
	for (size_t i = 0; i < DETECTOR_RUNS; i++) {
		if (!file_read_sum(r, 7 + 3 * i, &record.runs[i]))
			return false;
	}
	request_series_restore(&r->meter->series, track, &record);
	return true;
}

/* Release 1.1.0 has the recent refusals of all tracks in one line. */
static bool file_read_knocks(struct reading *r)
{
	const size_t count = r->line.count < 4 ? 0 : MIN(r->line.count - 3, REQUEST_TRACKS);
	const int64_t *n = count == 0 ? NULL : file_read_counts(r, 2, 1 + count);
	for (size_t i = 0; n != NULL && r->meter != NULL && i < count; i++) {
		struct detector_record record = request_series_save(&r->meter->series, i);
		record.recent.failed = (double)n[1 + i];
		request_series_restore(&r->meter->series, i, &record);
	}
	return n != NULL;
}

static bool file_read_sessions(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 2, 8);
	if (n == NULL)
		return false;
	struct request_meter *meter =
		request_meters_find(r->history, HAP_BACKEND, r->line.items[1]);
	if (meter != NULL) {
		struct session_length *item = &meter->series.sessions;
		n++; /* the series' time */
		SESSIONS(SET)
	}
	return true;
}

static bool file_read_outcomes(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 5, 3);
	struct history_row *item = n == NULL ? NULL : file_row(r);
	if (item == NULL)
		return false;
	TRAIL(SET)
	item->trail.is_read = true;
	return r->line.count == 8 || file_read_detector(r, 8, &item->trail.detector);
}

static bool file_read_latest(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 5, 2);
	struct history_row *row = n == NULL ? NULL : file_row(r);
	if (row == NULL)
		return false;
	struct served_counts last = { .ms = n[1] };
	memset(last.of, 0xff, sizeof(last.of)); /* all -1 */
	if (!fields_numbers(&r->line, 7, last.of, MIN(r->line.count - 7, SERVED_COUNT)))
		return false;
	requests_bound(&last);
	if (row->served != NULL) {
		row->served->last = last;
		row->meter.backlog.hung = n[0];
	}
	return true;
}

/* Release cf3f8bcd wrote numbers below -1 for a server with more open sessions than HAProxy had counted. */
static bool file_read_silence(struct reading *r)
{
	if (r->line.count != 5 + 4)
		return false;
	for (size_t i = 0; i < 4; i++) {
		int64_t number;
		if (!num_i64(r->line.items[5 + i], INT64_MIN, INT64_MAX, &number))
			return false;
		r->numbers[i] = MIN(MAX(number, -1), SERVED_MOST);
	}
	const int64_t *n = r->numbers;
	struct history_row *item = file_row(r);
	if (item == NULL)
		return false;
	SILENCE(SET)
	return true;
}

static struct outlier_server *file_peer(struct reading *r)
{
	struct history_row *row = file_row(r);
	return row == NULL ? NULL : history_row_peer(row);
}

static bool file_read_responses(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 5, 9);
	struct outlier_server *item = n == NULL ? NULL : file_peer(r);
	if (item == NULL)
		return false;
	PEER(SET)
	item->is_read = true;
	return true;
}

/* Releases up to ce83af368 wrote three samples of seven numbers. Only the last one is needed. */
static bool file_read_peer(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 5, PEER_NUMBERS);
	struct outlier_server *item = n == NULL ? NULL : file_peer(r);
	if (item == NULL)
		return false;
	item->last.requests = n[15];
	n += 17;
	PEER_BAD(SET)
	PEER_TIMES(SET)
	item->is_read = true;
	return true;
}

static bool file_read_outlier_sums(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 5, 2);
	struct outlier_server *server = n == NULL ? NULL : file_peer(r);
	if (server == NULL || n[0] >= OUTLIER_FAULTS)
		return server != NULL;
	struct outlier_track *track = &server->tracks[n[0]];
	const bool is_proven = n[1] != 0;
	if (!file_read_sum(r, 7, &track->shared))
		return false;
	if (r->line.count == 10)
		return true;
	track->is_proven = is_proven;
	return file_read_detector(r, 10, &track->detector);
}

static bool file_read_delay(struct reading *r)
{
	const int64_t *n = file_read_counts(r, 1, 4);
	if (n == NULL || r->meter == NULL)
		return false;
	struct served_delay *item = &r->meter->series.delay;
	DELAY(SET)
	return true;
}

/* Another version may save fewer counters, or more after them. */
static bool file_read_served(struct reading *r)
{
	size_t half = r->line.count < 5 ? 0 : (r->line.count - 5) / 2;
	struct history_row *row = half == 0 || 5 + 2 * half != r->line.count ? NULL : file_row(r);
	if (row == NULL)
		return false;
	struct served_counts kept[2];
	for (size_t k = 0; k < ARRAY_SIZE(kept); k++) {
		size_t count = half - 1 < SERVED_COUNT ? half - 1 : SERVED_COUNT;
		memset(kept[k].of, 0xff, sizeof(kept[k].of)); /* all -1 */
		if (!fields_numbers(&r->line, 5 + k * half, &kept[k].ms, 1) ||
		    !fields_numbers(&r->line, 6 + k * half, kept[k].of, count))
			return false;
		requests_bound(&kept[k]);
	}
	struct served_readings *served = history_row_served(row);
	served->first = kept[0];
	served->last = served->next = kept[1];
	return true;
}

static bool file_read_failed_checks(struct reading *r)
{
	const int64_t *n = file_read_numbers(r, 5, 2);
	struct history_row *item = n == NULL ? NULL : file_row(r);
	if (item == NULL)
		return false;
	item->failed_checks = MAX(n[1], 0);
	return true;
}

static bool file_read_downs(struct reading *r)
{
	size_t count = r->line.count - 1;
	const int64_t *n =
		r->row == NULL || count > FLAPPING_KEPT ? NULL : file_read_numbers(r, 1, count);
	if (n == NULL)
		return false;
	r->row->downs.count = 0;
	for (size_t i = 0; i < count; i++)
		flapping_add(&r->row->downs, MIN(MAX(n[i], 0), CLOCK_END_MS));
	return true;
}

/* Notes that a line is damaged; the others are still read. */
static void file_report_damage(struct reading *r, const char *what)
{
	if (!r->damaged)
		error_set(r->err, "line %zu of the history %s", r->number, what);
	r->damaged = true;
}

static bool file_read_end(struct reading *r)
{
	const int64_t *lines = file_read_numbers(r, 1, 1);
	r->wanted = false;
	return lines != NULL && (size_t)*lines == r->lines - 1;
}

/* Reads a line of the cluster that is asked for. */
static void file_read_line(struct reading *r, struct slice line)
{
	static const struct {
		const char *name;
		bool (*read)(struct reading *r);
	} kinds[] = {
		{ "seen", file_read_seen },
		{ "since", file_read_since },
		{ "ack", file_read_ack },
		{ "ack-all", file_read_ack },
		{ "instance", file_read_instance },
		{ "row", file_read_row },
		{ "downs", file_read_downs },
		{ "node", file_read_node },
		{ "clocks", file_read_clocks },
		{ "end", file_read_end },
		{ "fails", file_read_fails },
		{ "answers", file_read_answers },
		{ "served", file_read_served },
		{ "tallies", file_read_tallies },
		{ "silence", file_read_silence },
		{ "strain", file_read_strain },
		{ "peer", file_read_peer },
		{ "maint-lost", file_read_maint_lost },
		{ "drained", file_read_drained },
		{ "failed-checks", file_read_failed_checks },
		{ "series", file_read_series },
		{ "track", file_read_track },
		{ "outcomes", file_read_outcomes },
		{ "latest", file_read_latest },
		{ "responses", file_read_responses },
		{ "suspicion", file_read_outlier_sums },
		{ "delay", file_read_delay },
		{ "knocks", file_read_knocks },
		{ "runs", file_read_runs },
		{ "sessions", file_read_sessions },
	};
	const struct slice word = slice_before(line, "\t");
	r->lines++;
	if (slice_begins(line, STORED_KEY)) {
		bytes_append(&r->incidents, line.s, line.len);
		bytes_append_string(&r->incidents, "\n");
		return;
	}
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		if (!slice_is(word, kinds[i].name))
			continue;
		if (!fields_read(&r->line, line.s, line.len) || !kinds[i].read(r))
			file_report_damage(r, "is damaged");
		return;
	}
	/* A line from a later version also begins with a word. */
	const bool is_word =
		word.len >= 2 && slice_trim_left(word, "abcdefghijklmnopqrstuvwxyz-").len == 0;
	if (!is_word || word.len == line.len || memchr(line.s, '\0', line.len) != NULL)
		file_report_damage(r, "is damaged");
	else
		VEC_PUSH(&r->history->kept, char *,
			 memcpy(xcalloc(line.len + 1, 1), line.s, line.len));
}

/* The decoded name of the cluster whose part begins with this line, or NULL. */
static const char *file_title(struct reading *r, struct slice line)
{
	if (!slice_begins(line, TITLE "\t") || !fields_read(&r->line, line.s, line.len) ||
	    r->line.count < 3)
		return NULL;
	return r->line.items[2];
}

static struct request_increase file_count_handshakes(const struct served_counts *before,
						     const struct served_counts *now, int64_t ms)
{
	const int64_t good = requests_increase(before, now, SERVED_TLS);
	struct request_increase more = { .ms = MAX(ms, 0), .all = good, .handshakes = good };
	more.lost[request_series_index(PROBLEM_TLS_REFUSED)] =
		requests_increase(before, now, SERVED_TLS_FAILED);
	return more;
}

/* Releases up to 1.0.0 judged handshakes by a row's readings, and have no tracks for them. Their
 * alarm goes on in the track until successes end it. Of several HAProxys, the worst counts. */
static void file_inherit_tls_alarm(struct history *history, const struct history_row *row)
{
	const struct served_readings *r = row->served;
	if (row->type != HAP_FRONTEND || r == NULL || r->first.ms < 0 ||
	    r->last.ms <= r->first.ms || r->last.ms >= CLOCK_END_MS ||
	    !history_was_reported(history, problem_code_name(PROBLEM_TLS_REFUSED), row->proxy))
		return;
	const struct history_instance *instance = history_instance(history, row->instance);
	const size_t track = request_series_track(requests_mode_find(PROBLEM_TLS_REFUSED));
	struct request_series *series =
		&request_meters_get(history, HAP_FRONTEND, row->proxy)->series;
	if (instance == NULL ||
	    !request_verdict_is_blank(&request_series_all_refusals(series)->verdict) ||
	    requests_more(r, SERVED_TLS_FAILED) <=
		    request_series_verdict(series, track)->current.failed)
		return;
	const int64_t span_ms = requests_span_ms(r);
	const int64_t uptime_ms = requests_clamp(clock_span_ms(instance->uptime_s));
	const struct request_increase before =
		file_count_handshakes(&(struct served_counts){ 0 }, &r->first, uptime_ms - span_ms);
	const struct request_increase more = file_count_handshakes(&r->first, &r->last, span_ms);
	struct request_series seeded = { .type = HAP_FRONTEND };
	request_series_seed(&seeded, &before, DETECTOR_PERIODIC);
	struct detector_record record = request_series_save(&seeded, track);
	record.level = SEVERITY_WARNING;
	record.slices[record.count++] = request_series_sum(&more, HAP_FRONTEND, track);
	request_series_restore(series, track, &record);
}

bool file_history_load(const char *data, size_t len, const char *cluster, struct history **out,
		       struct error *err)
{
	struct reading r = { .history = history_new(), .err = err };
	bool any = len == 0;
	LINES_FOREACH (line, (struct slice){ data, len }) {
		r.number++;
		const char *name = file_title(&r, line);
		if (name != NULL) {
			if (r.wanted)
				file_report_damage(&r, "follows a truncated section");
			r.wanted = strcmp(name, cluster) == 0;
			r.lines = 0;
			any = true;
		} else if (!any) {
			file_report_damage(&r, "is damaged");
		} else if (r.wanted) {
			file_read_line(&r, line);
		}
	}
	if (r.wanted)
		file_report_damage(&r, "is the last line of a truncated section");
	fields_done(&r.line);
	for (size_t i = 0; i < r.history->rows.count; i++)
		file_inherit_tls_alarm(r.history, r.history->rows.items[i]);
	/* Unreadable ones are no damage: they may have a problem code of a later release. */
	r.history->incidents = stored_read(&r.incidents);
	bytes_done(&r.incidents);
	*out = r.history;
	return !r.damaged;
}

bool file_history_has(const char *data, size_t len, const char *cluster)
{
	struct reading r = { 0 };
	bool has = false;
	for (struct slice rest = { data, len }; rest.len > 0 && !has;)
		has = same_text(file_title(&r, lines_take(&rest)), cluster);
	fields_done(&r.line);
	return has;
}

bool file_history_copy_others(const char *data, size_t len, const char *const *clusters,
			      size_t count, FILE *out)
{
	struct reading r = { 0 };
	bool copy = false;
	LINES_FOREACH (line, (struct slice){ data, len }) {
		const char *name = file_title(&r, line);
		if (name != NULL)
			copy = !text_is_among(clusters, count, name);
		if (copy)
			fprintf(out, "%.*s\n", (int)line.len, line.s);
	}
	fields_done(&r.line);
	return ferror(out) == 0;
}
