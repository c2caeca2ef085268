/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs `holter events` in the background to load the events from before holter started. */

#include "engine/earlier_events.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/csv.h"
#include "base/hash.h"
#include "base/io/io.h"
#include "base/io/password_loan.h"
#include "base/log.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/program.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "config/cluster.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/old_values.h"
#include "engine/node_hosts.h"
#include "history/timeline/events_wire.h"

#define MAX_BYTES ((size_t)64 * 1024 * 1024)
/* Only the newest rows are added: all are inserted at once, between two key presses. */
#define RECALLED_MAX 2500

#define CELLS_MAX 32

/* How long a host may take to accept the sudo password. */
#define LOGIN_MS 10000

#define UNKNOWN_FORMAT "the output of holter events has an unknown format"

/* `holter events` exits with this status if it could not read anything, and its answer has the reason. */
#define EXIT_NOT_READ 2

struct row {
	char *cells[EVENTS_WIRE_COUNT]; /* never NULL */
	int64_t at_ms;
	int64_t began_ms; /* of its incident, which can be before its main event */
	bool is_grave;
	bool is_failed_stop;
	struct event_incident incident; /* without a headline: the event is the main one of none */
	int64_t lasted_ms;
};

/* The answer (history/timeline/events_wire.h), parsed while it arrives. */
struct rows {
	struct arena *arena;
	struct csv_reader reader;
	struct bytes scratch;
	bool headed; /* the names of the columns have come */
	struct vec items; /* struct row: the events */
	int64_t since_ms; /* CLOCK_UNKNOWN: no source covers anything */
	const char *covered_by; /* "Pacemaker's history, mars" */
	const char *missing; /* the first missing source; NULL: none */
	size_t missing_count;
	bool has_late_log; /* it does not reach back to the start of the period */
	int64_t all_since_ms; /* from then on, all sources cover the events */
	struct vec settings; /* struct old_value */
};

/* Becomes root on a host once, since only a password that it has accepted is handed over. */
struct first_login {
	struct earlier_events *earlier;
	struct request request;
	struct io_job *job; /* NULL: it is not running */
};

struct earlier_events {
	struct query query;
	const char *const *hosts; /* NULL-terminated; NULL for a recording */
	struct first_login *logins;
	size_t login_count;
	const char **argv;
	struct arena *arena;
	struct request request;
	struct rows rows;
	const char *remark; /* why the rows may cover nothing; NULL: there are none */
	bool is_recording;
	earlier_events_taker take;
	void *user;
};

#define X(column, name, ...) name,
static const char *const names[] = { EVENTS_WIRE_COLUMNS(X) };
#undef X

/* Whether the first record has the names of all columns. A newer holter, installed while this one runs, may have more. */
static bool earlier_events_has_columns(const struct csv_cells *cells)
{
	for (size_t i = 0; i < EVENTS_WIRE_COUNT; i++) {
		if (!slice_is(csv_cell(cells, i), names[i]))
			return false;
	}
	return true;
}

/* A cell without its first `skip` bytes; NULL if it is empty. */
static const char *earlier_events_cell(const struct row *row, enum events_wire_column column,
				       size_t skip)
{
	return row->cells[column][0] == '\0' ? NULL : row->cells[column] + skip;
}

/* Reads the change of a setting, which follows its event. */
static void earlier_events_read_setting(struct rows *rows, const struct row *row)
{
	struct old_value change = {
		.kind = old_values_kind_find(row->cells[EVENTS_WIRE_CHANGED]),
		.owner = earlier_events_cell(row, EVENTS_WIRE_RESOURCE, 0),
		.part = earlier_events_cell(row, EVENTS_WIRE_ID, 0),
		.name = row->cells[EVENTS_WIRE_SUBJECT],
		.is = earlier_events_cell(row, EVENTS_WIRE_TEXT, 1),
		.was = earlier_events_cell(row, EVENTS_WIRE_REASON, 1),
		.by = earlier_events_cell(row, EVENTS_WIRE_SOURCE, 0),
	};
	if (rows->items.count == 0 || change.kind > OLD_VALUE_NODE_ATTRIBUTE)
		return;
	change.at_ms = ((struct row *)vec_last(&rows->items, sizeof(*row)))->at_ms;
	VEC_PUSH(&rows->settings, struct old_value, change);
}

/* Reads a row that adds to the event above it. */
static void earlier_events_read_note(struct rows *rows, const struct row *note)
{
	const char *kind = note->cells[EVENTS_WIRE_KIND];
	const char *text = note->cells[EVENTS_WIRE_TEXT];
	if (rows->items.count == 0)
		return;
	struct row *above = vec_last(&rows->items, sizeof(*above));
	struct event_incident *incident = &above->incident;
	if (strcmp(kind, EVENTS_WIRE_GRAVE) == 0) {
		above->is_grave = true;
	} else if (strcmp(kind, EVENTS_WIRE_FATAL) == 0) {
		above->is_failed_stop = true;
	} else if (strcmp(kind, EVENTS_WIRE_ENDED) == 0) {
		num_i64(text, 0, INT64_MAX, &above->lasted_ms);
	} else if (strcmp(kind, EVENTS_WIRE_HEADLINE) == 0) {
		incident->headline = text;
		clock_parse(note->cells[EVENTS_WIRE_TIME], NULL, &above->began_ms);
		incident->reason = note->cells[EVENTS_WIRE_REASON];
	} else if (incident->outage_count < EVENT_OUTAGES_MAX) {
		incident->outages[incident->outage_count++] = text;
	}
}

static void earlier_events_read_record(struct rows *rows, const struct csv_cells *cells)
{
	struct row row = { .is_grave = false };
	for (size_t i = 0; i < EVENTS_WIRE_COUNT; i++) {
		struct slice cell = csv_cell(cells, i);
		row.cells[i] = arena_strndup(rows->arena, cell.s, cell.len);
	}
	const char *kind = row.cells[EVENTS_WIRE_KIND];
	if (strcmp(kind, EVENTS_WIRE_MISSING) == 0) {
		if (rows->missing_count++ == 0)
			rows->missing = row.cells[EVENTS_WIRE_TEXT];
	} else if (strcmp(kind, EVENTS_WIRE_LATE) == 0) {
		rows->has_late_log = true;
		rows->missing = text_or(rows->missing, row.cells[EVENTS_WIRE_TEXT]);
	} else if (text_is_choice(EVENTS_WIRE_GRAVE "|" EVENTS_WIRE_ENDED "|" EVENTS_WIRE_HEADLINE
						    "|" EVENTS_WIRE_OUTAGE "|" EVENTS_WIRE_FATAL,
				  kind)) {
		earlier_events_read_note(rows, &row);
	} else if (strcmp(kind, EVENTS_WIRE_SETTING) == 0) {
		earlier_events_read_setting(rows, &row);
	} else if (!clock_parse(row.cells[EVENTS_WIRE_TIME], NULL, &row.at_ms)) {
		return;
	} else if (strcmp(kind, EVENTS_WIRE_COVERED) == 0) {
		const bool first = rows->since_ms == CLOCK_UNKNOWN;
		const char *source = row.cells[EVENTS_WIRE_TEXT];
		if (first || row.at_ms < rows->since_ms)
			rows->since_ms = row.at_ms;
		rows->all_since_ms = MAX(rows->all_since_ms, row.at_ms);
		rows->covered_by =
			first ? source
			      : arena_printf(rows->arena, "%s, %s", rows->covered_by, source);
	} else {
		row.began_ms = row.at_ms;
		VEC_PUSH(&rows->items, struct row, row);
	}
}

static struct rows earlier_events_rows_begin(struct arena *arena)
{
	return (struct rows){ .arena = arena,
			      .reader = { .separator = ',', .quoting = true },
			      .since_ms = CLOCK_UNKNOWN };
}

static void earlier_events_rows_done(struct rows *rows)
{
	vec_done(&rows->items);
	vec_done(&rows->settings);
	bytes_done(&rows->scratch);
	csv_reader_done(&rows->reader);
}

/* Parses the next piece, of any size. False if this is not a table of events. */
static bool earlier_events_rows_feed(struct rows *rows, const char *text, size_t len)
{
	struct csv_record record;
	uint32_t ends[CELLS_MAX];
	const char *end = text + len;
	while (csv_reader_next(&rows->reader, &text, end, &record)) {
		struct csv_cells cells = { .separator = ',', .ends = ends, .max = CELLS_MAX };
		csv_split(&record, &cells, &rows->scratch);
		bool fits = cells.count >= EVENTS_WIRE_COUNT && cells.count <= CELLS_MAX;
		if (!rows->headed && !(fits && earlier_events_has_columns(&cells)))
			return false;
		if (rows->headed && fits)
			earlier_events_read_record(rows, &cells);
		rows->headed = true;
	}
	return true;
}

static enum severity earlier_events_severity(const char *word)
{
	for (int severity = 0; severity < SEVERITY_COUNT; severity++) {
		if (strcmp(word, severity_name((enum severity)severity)) == 0)
			return (enum severity)severity;
	}
	return SEVERITY_INFO;
}

/* Returns the id of the group of an event: its incident, else its first cause. That is the id of
 * the group's main event. */
static const char *earlier_events_group(const struct row *row)
{
	return text_if_empty(row->cells[EVENTS_WIRE_INCIDENT], row->cells[EVENTS_WIRE_STORY]);
}

static struct event *earlier_events_add(struct event_list *past, const struct row *row,
					enum event_part part)
{
	const char *subject = row->cells[EVENTS_WIRE_SUBJECT];
	enum timeline_kind kind = change_kind_find(row->cells[EVENTS_WIRE_KIND]);
	const char *text = part != EVENT_SUMMARY
				   ? row->cells[EVENTS_WIRE_TEXT]
				   : text_if_empty(row->cells[EVENTS_WIRE_INCIDENT_TOLD],
						   row->cells[EVENTS_WIRE_TOLD]);
	struct event *event =
		event_list_add(past, event_kind_for(kind),
			       earlier_events_severity(row->cells[EVENTS_WIRE_SEVERITY]),
			       strcmp(subject, "cluster") == 0 ? "" : subject, "%s", text);
	event->wall_ms = part == EVENT_SUMMARY ? row->began_ms : row->at_ms;
	event->part = part;
	/* holter-events/1 names a server as HAProxy does. */
	if (event->kind == EVENT_PROXY)
		event_set_owner(event, strcspn(subject, "/"));
	event->is_grave = row->is_grave;
	event->is_failed_stop = row->is_failed_stop;
	if (part == EVENT_SUMMARY && row->incident.headline != NULL)
		event_set_incident(event, &row->incident);
	event->lasted_ms = part == EVENT_SUMMARY ? row->lasted_ms : 0;
	/* Later events may continue the group, and need its last state. The reason that an agent gives would not fit
	 * besides. */
	const bool is_long = kind == TIMELINE_FAILURE || kind == TIMELINE_FENCING_FAILED;
	char why[EVENT_PARTS_SIZE - 16];
	snprintf(why, sizeof(why), "%s", row->cells[EVENTS_WIRE_REASON]);
	text_trim_partial(why);
	event_set_statement(
		event,
		&(struct statement){ .state = is_long ? "failed" : row->cells[EVENTS_WIRE_TEXT],
				     .why = is_long ? why : row->cells[EVENTS_WIRE_REASON] });
	event->logged = kind;
	event_set_location(event, row->cells[EVENTS_WIRE_NODE]);
	event_set_changed(event, row->cells[EVENTS_WIRE_CHANGED]);
	return event;
}

/* The event list is shown from its end, and a group stands above its events. So these are added first, the newest
 * before the others. `next[i]` is the event before row i in its group. */
static void earlier_events_add_groups(struct event_list *past, const struct rows *rows)
{
	const struct row *items = rows->items.items;
	size_t count = rows->items.count;
	size_t first = count > RECALLED_MAX ? count - RECALLED_MAX : 0;
	size_t *next = xcalloc(count, sizeof(*next));
	struct map newest = { 0 }; /* by group: its newest event */
	for (size_t i = first; i < count; i++) {
		const char *group = earlier_events_group(&items[i]);
		if (strcmp(items[i].cells[EVENTS_WIRE_ID], group) == 0)
			continue;
		next[i] = map_get(&newest, group);
		map_set(&newest, group, i);
	}
	for (size_t i = first; i < count; i++) {
		const char *id = items[i].cells[EVENTS_WIRE_ID];
		if (strcmp(id, earlier_events_group(&items[i])) != 0)
			continue;
		enum severity worst = SEVERITY_OK;
		bool is_grave = items[i].is_grave;
		for (size_t k = map_get(&newest, id); k != MAP_NONE; k = next[k]) {
			worst = severity_worse(
				worst, earlier_events_add(past, &items[k], EVENT_BELOW)->severity);
			is_grave = is_grave || items[k].is_grave;
		}
		struct event *group = earlier_events_add(past, &items[i], EVENT_SUMMARY);
		group->digest = hash_text(1, id);
		/* The severity of an incident is that of its worst event. An intended change is no incident. */
		if (items[i].cells[EVENTS_WIRE_INCIDENT][0] != '\0') {
			group->severity = severity_worse(group->severity, worst);
			group->is_grave = is_grave;
		}
	}
	map_done(&newest);
	free(next);
}

/* Returns the time and the sources that the events cover. If that is nothing, the text is the first missing source, or
 * else `reason`. Logs are not counted as missing from a recording, which never has any. */
static struct event_cover earlier_events_cover(const struct rows *rows, bool is_recording,
					       const char *reason)
{
	struct event_cover cover = { .since_ms = rows->since_ms };
	const size_t count = is_recording ? 0 : rows->missing_count;
	const bool is_late = rows->has_late_log && !is_recording;
	cover.is_partial = count > 0 || is_late;
	if (rows->since_ms == CLOCK_UNKNOWN)
		snprintf(cover.text, sizeof(cover.text), "%s", text_or(rows->missing, reason));
	else if (count == 0)
		snprintf(cover.text, sizeof(cover.text), "%s%s", rows->covered_by,
			 is_late && rows->all_since_ms - rows->since_ms > CLOCK_MINUTE_MS
				 ? "; some logs begin later"
				 : "");
	else
		snprintf(cover.text, sizeof(cover.text), "%s; %zu source%s missing",
			 rows->covered_by, count, count == 1 ? " is" : "s are");
	return cover;
}

bool earlier_events_read(const char *text, size_t len, struct event_list *past,
			 struct event_cover *cover)
{
	struct arena *arena = arena_new();
	struct rows rows = earlier_events_rows_begin(arena);
	bool ok = earlier_events_rows_feed(&rows, text, len) && rows.headed;
	if (ok)
		earlier_events_add_groups(past, &rows);
	*cover = earlier_events_cover(&rows, false, "");
	earlier_events_rows_done(&rows);
	arena_free(arena);
	return ok;
}

static void earlier_events_cancel_logins(struct earlier_events *earlier)
{
	for (; earlier->login_count > 0; earlier->login_count--)
		io_cancel(earlier->logins[earlier->login_count - 1].job);
}

static void earlier_events_ended(void *owner)
{
	struct earlier_events *earlier = owner;
	earlier_events_cancel_logins(earlier);
	const struct fetch_status *status = &earlier->query.status;
	const struct vec no_settings = { 0 };
	struct event_list past = { 0 };
	struct event_cover cover = { .since_ms = CLOCK_UNKNOWN, .is_partial = true };
	const bool has_rows = earlier->remark != NULL;
	if (has_rows) {
		earlier_events_add_groups(&past, &earlier->rows);
		cover = earlier_events_cover(&earlier->rows, earlier->is_recording,
					     earlier->remark);
	} else {
		log_warning("earlier events are unavailable: %s", status->reason);
		snprintf(cover.text, sizeof(cover.text), "%.*s", (int)sizeof(cover.text) - 1,
			 status->reason);
	}
	earlier->take(earlier->user, &past, has_rows ? &earlier->rows.settings : &no_settings,
		      &cover);
	event_list_done(&past);
}

static bool earlier_events_on_data(void *user, const char *data, size_t len)
{
	struct earlier_events *earlier = user;
	if (earlier_events_rows_feed(&earlier->rows, data, len))
		return true;
	query_end(&earlier->query, UNKNOWN_FORMAT, false);
	return false;
}

static void earlier_events_on_done(void *user, const struct outcome *outcome)
{
	struct earlier_events *earlier = user;
	struct error err = { "no node has reported its events" };
	if (!earlier->rows.headed) {
		if (collector_outcome_check(outcome, EXIT_SUCCESS, &err))
			error_set(&err, UNKNOWN_FORMAT);
		const bool says_why = outcome->exit_status > 0 && outcome->stderr_text[0] != '\0';
		query_end(&earlier->query, says_why ? outcome->stderr_text : err.text,
			  outcome->transport == TRANSPORT_TIMEOUT);
		return;
	}
	collector_outcome_check(outcome, EXIT_NOT_READ, &err);
	earlier->remark = arena_strdup(earlier->arena, err.text);
	query_end(&earlier->query, NULL, false);
}

/* Adds the options for the sources. Only the configuration shows that tools run with sudo: in that case it is read
 * again. */
static void earlier_events_add_sources(const struct source *pacemaker,
				       const struct cluster_settings *cluster, struct arena *arena,
				       const char **argv)
{
	const struct cluster_config *config = cluster->config;
	const char *from = config == NULL ? NULL : config->values[CLUSTER_SUDO].origin;
	const char *line = from == NULL ? NULL : strrchr(from, ':');
	if (pacemaker->sudo && line != NULL && config->name != NULL) {
		argv[0] = arena_printf(arena, "--config=%.*s", (int)(line - from), from);
		argv[1] = arena_printf(arena, "--cluster=%s", config->name);
		return;
	}
	argv[0] = arena_printf(arena, "--pacemaker=%s",
			       pacemaker->kind == SOURCE_LOCAL ? "local" : pacemaker->spec);
	/* A HAProxy that is asked through its socket knows its own last changes. */
	const char **hosts = argv + 1;
	for (size_t i = 0; i < cluster->haproxy_count; i++) {
		const struct source *source = &cluster->haproxy[i];
		if ((source->kind == SOURCE_AUTO && !source->uses_host_discovery) ||
		    ask_is_socket(source))
			*hosts++ = arena_printf(arena, "--haproxy=%s", source->spec);
	}
	if (hosts == argv + 1)
		*hosts++ = "--haproxy=off";
	for (size_t i = 0; i < cluster->host_count; i++)
		*hosts = i == 0 ? arena_printf(arena, "--hosts=%s", cluster->hosts[i])
				: arena_printf(arena, "%s,%s", *hosts, cluster->hosts[i]);
}

/* Starts the process, unless a login is still running. */
static void earlier_events_send(struct earlier_events *earlier)
{
	static const char *const env[] = { EVENTS_WIRE_VARIABLE "=1", NULL };
	static const struct io_callbacks callbacks = { .data = earlier_events_on_data,
						       .done = earlier_events_on_done };
	for (size_t i = 0; i < earlier->login_count; i++) {
		if (earlier->logins[i].job != NULL)
			return;
	}
	earlier->request = request_in_background(earlier->argv, 0, MAX_BYTES);
	earlier->request.env = env;
	earlier->request.inherits_access = !earlier->is_recording;
	earlier->request.logins = earlier->hosts;
	earlier->request.open_loan = password_loan_open;
	query_send(&earlier->query, &earlier->request, &callbacks);
}

static void earlier_events_on_login(void *user, UNUSED const struct outcome *outcome)
{
	struct first_login *login = user;
	login->job = NULL;
	if (login->earlier->query.is_running)
		earlier_events_send(login->earlier);
}

static void earlier_events_log_in(struct earlier_events *earlier, const char *host)
{
	static const char *const argv[] = { "true", NULL };
	static const struct io_callbacks callbacks = { .done = earlier_events_on_login };
	const struct query_scheduler *scheduler = earlier->query.scheduler;
	struct first_login *login = &earlier->logins[earlier->login_count++];
	*login = (struct first_login){
		.earlier = earlier,
		.request = request_in_background(argv, MAX(LOGIN_MS, scheduler->timeout_ms / 2),
						 OUTCOME_STDERR_SIZE),
	};
	login->request.as_root = argv;
	login->request.host = host;
	login->request.gate = scheduler->polling.gate;
	login->job = io_start(scheduler->polling.io, &login->request, &callbacks, login, NULL);
}

static void earlier_events_start(void *owner)
{
	struct earlier_events *earlier = owner;
	earlier->argv[0] = program_self();
	earlier->argv[1] = "events";
	earlier->argv[2] = arena_printf(earlier->arena, "--until=%s",
					CLOCK_RFC3339(clock_wall_ms() + clock_stands_back_ms()));
	size_t count = 0;
	while (earlier->hosts != NULL && earlier->hosts[count] != NULL)
		count++;
	earlier->logins = arena_array(earlier->arena, count + 1, sizeof(*earlier->logins));
	for (size_t i = 0; i < count; i++) {
		if (password_loan_awaits_login(earlier->hosts[i]))
			earlier_events_log_in(earlier, earlier->hosts[i]);
	}
	earlier_events_send(earlier);
}

struct earlier_events *earlier_events_new(struct query_scheduler *scheduler, enum query_id id,
					  const struct source *pacemaker,
					  const struct cluster_settings *cluster,
					  const char *recording, const char *watched,
					  const char *since, earlier_events_taker take, void *user)
{
	static const struct query_ops ops = { .start = earlier_events_start,
					      .ended = earlier_events_ended };
	const bool is_live = pacemaker != NULL && source_is_live(pacemaker);
	if (!is_live)
		recording = text_or(recording, watched);
	if ((recording == NULL && !is_live) || program_self() == NULL)
		return NULL;
	struct earlier_events *earlier = xcalloc(1, sizeof(*earlier));
	struct arena *arena = arena_new();
	*earlier = (struct earlier_events){
		.argv = arena_array(arena, 10 + cluster->haproxy_count, sizeof(*earlier->argv)),
		.hosts = recording == NULL ? node_hosts_list_logins(cluster, arena) : NULL,
		.arena = arena,
		.rows = earlier_events_rows_begin(arena),
		.is_recording = recording != NULL,
		.take = take,
		.user = user,
	};
	const char **word = earlier->argv + 3; /* after those of earlier_events_start() */
	*word++ = arena_printf(arena, "--since=%s", since);
	/* A host that hangs must leave time for the events of the others. */
	if (scheduler->timeout_ms != 0)
		*word++ = arena_printf(arena, "--timeout=%" PRId64 "ms",
				       query_patience_ms(scheduler, QUERY_HOST_LOGS));
	/* Its options do not identify the cluster, so it must not look for a recording itself. */
	*word++ = arena_printf(arena, "--watched=%s", text_or(watched, "/dev/null"));
	if (recording != NULL)
		*word = recording;
	else
		earlier_events_add_sources(pacemaker, cluster, arena, word);
	query_add(scheduler, &earlier->query, id, &ops, earlier);
	query_want(&earlier->query, 1);
	return earlier;
}

bool earlier_events_is_done(const struct earlier_events *earlier)
{
	return earlier == NULL || !query_is_pending(&earlier->query);
}

void earlier_events_free(struct earlier_events *earlier)
{
	if (earlier == NULL)
		return;
	earlier_events_cancel_logins(earlier);
	query_remove(&earlier->query);
	earlier_events_rows_done(&earlier->rows);
	arena_free(earlier->arena);
	free(earlier);
}
