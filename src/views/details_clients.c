/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows a backend's or server's clients and failed requests on its details page. */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "model/clients.h"
#include "views/details_page.h"

#define COLUMNS_MAX 5
#define INDENT      2
#define GAP         2
#define SHARED_ROWS 5 /* of a stick table that is one of several */

/* A heading and its rows, aligned when all are known. */
struct clients_grid {
	const char *cells[CLIENTS_ROWS_MAX + 2][COLUMNS_MAX];
	enum role roles[CLIENTS_ROWS_MAX + 2];
	size_t rows;
	const char *alignment; /* 'l' or 'r' for each column */
};

static void details_clients_add_row(struct clients_grid *grid, enum role role,
				    const char *const cells[COLUMNS_MAX])
{
	memcpy(grid->cells[grid->rows], cells, sizeof(grid->cells[0]));
	grid->roles[grid->rows++] = role;
}

/* 0 if only its heading has a text. */
static int details_clients_measure(const struct clients_grid *grid, size_t column)
{
	int width = 0;
	for (size_t row = 1; row < grid->rows; row++)
		width = MAX(width, text_width(text_or(grid->cells[row][column], "")));
	return width == 0 ? 0 : MAX(width, text_width(grid->cells[0][column]));
}

static void details_clients_draw(struct details *d, const struct clients_grid *grid)
{
	int widths[COLUMNS_MAX];
	for (size_t column = 0; column < COLUMNS_MAX; column++)
		widths[column] = details_clients_measure(grid, column);
	for (size_t row = 0; grid->rows > 1 && row < grid->rows; row++) {
		struct bytes line = { 0 };
		size_t last = 0; /* where the last column begins, which may wrap */
		for (size_t column = 0; column < COLUMNS_MAX; column++) {
			if (widths[column] == 0)
				continue;
			last = line.len;
			bytes_printf(&line, "%*s%*s",
				     grid->alignment[column] == 'r' ? widths[column]
								    : -widths[column],
				     text_or(grid->cells[row][column], ""), GAP, "");
		}
		while (line.len > last && line.data[line.len - 1] == ' ')
			bytes_truncate(&line, line.len - 1);
		if (INDENT + (int)last < d->page->width * 3 / 4)
			page_pair(d->page, grid->roles[row], INDENT,
				  arena_strndup(d->arena, line.data, last), grid->roles[row],
				  INDENT + (int)last, line.data + last);
		else
			page_add(d->page, grid->roles[row], INDENT, line.data);
		bytes_done(&line);
	}
}

static const char *details_clients_explain(const struct clients_answer *answer)
{
	static const char *const reasons[] = {
		[CLIENTS_LOADING] = "Loading…",
		[CLIENTS_NO_LOG] = "No recent requests found. The log must be readable and in a "
				   "default format.",
		[CLIENTS_NOT_LOGGED] = "HAProxy is not configured to log requests.",
		[CLIENTS_NO_HOST] = "Reading the log needs a login on HAProxy's host.",
		[CLIENTS_NO_SOCKET] = "Listing clients needs a stats socket.",
		[CLIENTS_LOW_LEVEL] = "Listing clients needs a socket at level operator or admin.",
		[CLIENTS_DENIED] =
			"Listing clients needs access to the socket; no sudo role grants that.",
	};
	if (answer->state == CLIENTS_FAILED)
		return answer->reason;
	return answer->state < ARRAY_SIZE(reasons) ? reasons[answer->state] : NULL;
}

/* The answers that make up one section. */
struct clients_view {
	const struct clients_answer **answers;
	size_t count;
	size_t read; /* how many of them have data */
	bool names_instances;
};

static struct clients_view details_clients_select(struct details *d, enum clients_part part,
						  const char *table)
{
	const struct clients *clients = d->wc->clients;
	struct clients_view view = { .answers = arena_array(d->arena, clients->answer_count,
							    sizeof(struct clients_answer *)) };
	for (size_t i = 0; i < clients->answer_count; i++) {
		const struct clients_answer *answer = &clients->answers[i];
		view.names_instances |= !same_text(answer->instance, clients->answers[0].instance);
		if (answer->part != part || !same_or_none(answer->table.name, table))
			continue;
		/* Where nothing fails, nobody misses a log. */
		if (answer->state == CLIENTS_NO_LOG && clients->failed == 0 &&
		    d->mark < MARK_UNKNOWN)
			continue;
		view.answers[view.count++] = answer;
		view.read += answer->state == CLIENTS_READ;
	}
	return view;
}

/* Begins a section, with the age of its oldest answer. */
static void details_clients_begin(struct details *d, const struct clients_view *view,
				  const char *title, const char *note)
{
	char age[32];
	int64_t age_ms = 0;
	for (size_t i = 0; i < view->count; i++) {
		if (view->answers[i]->state == CLIENTS_READ)
			age_ms = MAX(age_ms, d->now_ms - view->answers[i]->taken_ms);
	}
	if (view->read > 0)
		note = arena_printf(d->arena, "%s, %s old", note,
				    details_age(age_ms, age, sizeof(age)));
	details_section(d, title, view->read > 0 ? note : "");
}

/* One line for each reason why instances are missing. It names them unless it is true of all. */
static void details_clients_add_gaps(struct details *d, const struct clients_view *view)
{
	bool *is_listed = arena_array(d->arena, view->count, sizeof(bool));
	for (size_t i = 0; i < view->count; i++) {
		const struct clients_answer *first = view->answers[i];
		const char *text = details_clients_explain(first);
		struct name_list instances = name_list_new(SIZE_MAX, NULL);
		if (text == NULL || is_listed[i])
			continue;
		for (size_t k = i; k < view->count; k++) {
			if (view->answers[k]->state != first->state ||
			    (first->state == CLIENTS_FAILED &&
			     !same_text(view->answers[k]->reason, first->reason)))
				continue;
			is_listed[k] = true;
			name_list_add(&instances, view->answers[k]->instance);
		}
		const char *names = name_list_take(&instances, d->arena);
		if (instances.count == view->count)
			details_say(d, ROLE_DIM, "%s", text);
		else
			details_say(d, ROLE_DIM, "%s: %s", names, text);
	}
}

/* " on lb1", if there are several. */
static const char *details_clients_location(struct details *d, const struct clients_view *view,
					    const struct clients_answer *answer)
{
	return view->names_instances ? arena_printf(d->arena, " on %s", answer->instance) : "";
}

/* The time of day as HAProxy has logged it. */
static const char *details_clients_time(struct details *d, int64_t logged_ms)
{
	const int seconds = (int)(logged_ms % CLOCK_DAY_MS / CLOCK_SECOND_MS);
	return arena_printf(d->arena, "%02d:%02d:%02d", seconds / 3600, seconds / 60 % 60,
			    seconds % 60);
}

static void details_clients_add_failure(struct details *d, struct clients_grid *grid,
					const struct clients_failure *failure)
{
	const char *status = failure->termination;
	if (failure->status > 0)
		status = arena_printf(d->arena, "%d %s", failure->status, failure->termination);
	const char *const cells[COLUMNS_MAX] = {
		arena_printf(d->arena, "%" PRId64, failure->count),
		details_clients_time(d, failure->last_ms),
		text_or(failure->server, "no server"),
		status,
		failure->request,
	};
	details_clients_add_row(grid, clients_is_own_fault(failure) ? ROLE_DIM : ROLE_TEXT, cells);
}

/* One line for each log, which is usually the same on all hosts. */
static void details_clients_add_logs(struct details *d, const struct clients_view *view)
{
	const char **logs = arena_array(d->arena, view->count, sizeof(*logs));
	size_t count = 0;
	for (size_t i = 0; i < view->count; i++) {
		const char *log = view->answers[i]->log;
		int64_t from_ms = INT64_MAX, to_ms = 0;
		if (log == NULL || text_is_among(logs, count, log))
			continue;
		logs[count++] = log;
		for (size_t k = i; k < view->count; k++) {
			if (!same_text(view->answers[k]->log, log))
				continue;
			from_ms = MIN(from_ms, view->answers[k]->from_ms);
			to_ms = MAX(to_ms, view->answers[k]->to_ms);
		}
		details_say(d, ROLE_DIM, "%s, %s to %s", log, details_clients_time(d, from_ms),
			    details_clients_time(d, to_ms));
	}
	for (size_t i = 0; i < view->count; i++) {
		if (view->answers[i]->is_sample)
			details_say(d, ROLE_DIM, "Sample: failures%s before %s were not read.",
				    details_clients_location(d, view, view->answers[i]),
				    details_clients_time(d, view->answers[i]->from_ms));
	}
}

/* Whether it covers less than all instances and all of their output. */
static bool details_clients_is_partial(const struct clients_view *view)
{
	for (size_t i = 0; i < view->count; i++) {
		if (view->answers[i]->is_sample)
			return true;
	}
	return view->read < view->count;
}

static void details_clients_add_failures(struct details *d)
{
	static const char *const heading[] = { "COUNT", "LAST", "SERVER", "STATUS", "REQUEST" };
	const struct clients *clients = d->wc->clients;
	const struct clients_view view = details_clients_select(d, CLIENTS_FAILURES, NULL);
	struct clients_grid grid = { .alignment = "rllll" };
	const char *bound =
		details_clients_is_partial(&view) && clients->failed > 0 ? "at least " : "";
	if (view.count == 0)
		return;
	details_clients_begin(
		d, &view, "Failed requests",
		arena_printf(d->arena, "%s%" PRId64 " logged", bound, clients->failed));
	details_clients_add_row(&grid, ROLE_HEADING, heading);
	for (size_t i = 0; i < clients->failure_count && i < CLIENTS_ROWS_MAX; i++)
		details_clients_add_failure(d, &grid, &clients->failures[i]);
	details_clients_draw(d, &grid);
	if (clients->failure_count == 0 && !details_clients_is_partial(&view))
		details_say(d, ROLE_DIM, "None.");
	if (clients->failure_count > CLIENTS_ROWS_MAX)
		details_say(d, ROLE_DIM, "… and %zu more.",
			    clients->failure_count - CLIENTS_ROWS_MAX);
	details_clients_add_logs(d, &view);
	details_clients_add_gaps(d, &view);
}

static const char *details_clients_age(struct details *d, int64_t ms)
{
	char age[32];
	return ms < 0 ? "?" : arena_strdup(d->arena, details_age(ms, age, sizeof(age)));
}

static void details_clients_add_peer(struct details *d, struct clients_grid *grid,
				     const struct clients_peer *peer)
{
	struct bytes servers = { 0 };
	for (size_t i = 0; i < peer->server_count; i++)
		bytes_join(&servers, " ", "%s", peer->servers[i]);
	if (peer->has_more_servers)
		bytes_append_string(&servers, " and more");
	const char *const cells[COLUMNS_MAX] = {
		arena_printf(d->arena, "%zu", peer->sessions),
		peer->client,
		details_clients_age(d, peer->oldest_ms),
		details_clients_age(d, peer->newest_ms),
		arena_take(d->arena, &servers),
	};
	details_clients_add_row(grid, ROLE_TEXT, cells);
}

static void details_clients_add_sessions(struct details *d)
{
	static const char *const heading[] = { "COUNT", "CLIENT", "OLDEST", "NEWEST", "SERVERS" };
	const struct clients *clients = d->wc->clients;
	const struct clients_view view = details_clients_select(d, CLIENTS_SESSIONS, NULL);
	struct clients_grid grid = { .alignment = "rlrrl" };
	const bool is_partial = details_clients_is_partial(&view);
	details_clients_begin(
		d, &view, "Sessions",
		arena_printf(d->arena, "%s%zu open",
			     is_partial && clients->session_count > 0 ? "at least " : "",
			     clients->session_count));
	details_clients_add_row(&grid, ROLE_HEADING, heading);
	for (size_t i = 0; i < clients->peer_count && i < CLIENTS_ROWS_MAX; i++)
		details_clients_add_peer(d, &grid, &clients->peers[i]);
	/* A drain waits for the oldest session, however few its client has. */
	if (clients->peer_count > 0 && clients->oldest - clients->peers >= CLIENTS_ROWS_MAX)
		details_clients_add_peer(d, &grid, clients->oldest);
	details_clients_draw(d, &grid);
	if (clients->peer_count == 0 && !is_partial)
		details_say(d, ROLE_DIM, "None.");
	if (clients->peer_count >= grid.rows)
		details_say(d, ROLE_DIM, "… and %zu more.", clients->peer_count - (grid.rows - 1));
	for (size_t i = 0; i < view.count; i++) {
		if (view.answers[i]->is_sample)
			details_say(
				d, ROLE_DIM,
				"Sample: only the first %zu sessions of all backends%s were read.",
				view.answers[i]->scanned,
				details_clients_location(d, &view, view.answers[i]));
	}
	details_clients_add_gaps(d, &view);
}

static void details_clients_add_entry(struct details *d, struct clients_grid *grid,
				      const struct clients_entry *entry)
{
	struct bytes counters = { 0 };
	for (size_t i = 0; i < entry->counter_count; i++) {
		const struct clients_counter *counter = &entry->counters[i];
		bytes_join(&counters, " ", "%s=%" PRId64, counter->name, counter->value);
		if (counter->period_ms > 0)
			bytes_printf(&counters, "/%s", CLOCK_DURATION(counter->period_ms));
	}
	const char *const cells[COLUMNS_MAX] = {
		entry->key,
		entry->server,
		entry->expires_ms > 0 ? details_clients_age(d, entry->expires_ms) : NULL,
		arena_take(d->arena, &counters),
	};
	details_clients_add_row(grid, ROLE_TEXT, cells);
}

/* Peers synchronize their tables, so the entries of several instances cannot be summed. */
static void details_clients_add_entries(struct details *d, const struct clients_view *view,
					const struct clients_answer *answer, size_t rows_max)
{
	static const char *const heading[COLUMNS_MAX] = { "KEY", "SERVER", "EXPIRES", "COUNTERS" };
	const struct clients_table *table = &answer->table;
	struct clients_grid grid = { .alignment = "llrll" };
	details_clients_add_row(&grid, ROLE_HEADING, heading);
	for (size_t i = 0; i < table->entry_count && i < rows_max; i++)
		details_clients_add_entry(d, &grid, &table->entries[i]);
	details_say(d, ROLE_DIM, "%" PRId64 " of %" PRId64 " entries used%s", table->used,
		    table->size, details_clients_location(d, view, answer));
	details_clients_draw(d, &grid);
	if (answer->is_sample)
		details_say(d, ROLE_DIM, "Sample: only the first %zu entries were read.",
			    answer->scanned);
}

static void details_clients_add_table(struct details *d, const char *name, size_t rows_max)
{
	const struct clients_view view = details_clients_select(d, CLIENTS_TABLE, name);
	const char *type = NULL;
	bool is_empty = true;
	for (size_t i = 0; i < view.count; i++) {
		if (view.answers[i]->state != CLIENTS_NO_TABLE)
			type = text_or(view.answers[i]->table.type, type);
		is_empty = is_empty && view.answers[i]->table.used == 0;
	}
	/* If no instance could be asked, the sessions give the reason. */
	if (type == NULL)
		return;
	details_clients_begin(d, &view, arena_printf(d->arena, "Stick table %s", name),
			      arena_printf(d->arena, "type %s", type));
	for (size_t i = 0; i < view.count; i++) {
		if (view.answers[i]->state == CLIENTS_READ && view.answers[i]->table.used > 0)
			details_clients_add_entries(d, &view, view.answers[i], rows_max);
	}
	if (view.read > 0 && is_empty)
		details_say(d, ROLE_DIM, "None.");
	details_clients_add_gaps(d, &view);
}

static void details_clients_add_tables(struct details *d)
{
	const struct clients *clients = d->wc->clients;
	const char **names = arena_array(d->arena, clients->answer_count, sizeof(*names));
	size_t count = 0, filled = 0;
	for (size_t i = 0; i < clients->answer_count; i++)
		filled += clients->answers[i].table.entry_count > 0;
	for (size_t i = 0; i < clients->answer_count; i++) {
		const char *name = clients->answers[i].table.name;
		if (name == NULL || text_is_among(names, count, name))
			continue;
		names[count++] = name;
		details_clients_add_table(d, name, filled > 1 ? SHARED_ROWS : CLIENTS_ROWS_MAX);
	}
}

void details_clients(struct details *d, const struct cluster_service *service, const char *server)
{
	const struct clients *clients = d->wc->clients;
	if (d->clients == NULL || service == NULL)
		return;
	snprintf(d->clients, SUBJECT_KEY_SIZE, "%s%s%s", service->shared_name,
		 server == NULL ? "" : "/", text_or(server, ""));
	if (clients == NULL || clients->answer_count == 0 ||
	    !same_text(clients->subject, d->clients))
		return;
	details_clients_add_failures(d);
	details_clients_add_sessions(d);
	details_clients_add_tables(d);
}
