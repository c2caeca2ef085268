/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Asks PostgreSQL, as its own user on its Unix socket. A new session costs the server a process and
 * often a log line, so one is kept, except when slots are scarce or the server is stopping. */

#include <errno.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/stores/asker.h"
#include "helpers/stores/postgresql_queries.h"
#include "helpers/stores/postgresql_titles.h"
#include "helpers/stores/postgresql_wire.h"
#include "helpers/stores/trend.h"

/* The session is kept only while clients have this many slots left. */
#define FREE_SLOTS_MIN 5

/* The server logs each failure. */
#define FAILED_QUERY_PAUSE_MS 60000

#define PID_FILE_STATUS_LINE 8

#define WAL_PAGE_SIZE      8192
#define PARTIAL_RECORD_MAX 65536

/* A single check has no second poll, so the first one gives a replica this long to catch up. */
#define CATCH_UP_MS 300

struct postgresql_memory {
	bool wants_password;
	size_t clients_with_room; /* the most with which it has still asked for a password */
	int64_t max_connections;
	int64_t replayed;
	int64_t sampled_ms;
	int64_t retry_ms;
	char upstream[256]; /* the server names it only while it is connected */
	struct postgresql_titles titles;
	struct trend_refusal refusal;
	struct trend_log wal;
	struct trend_state paused;
	struct trend_state disconnected;
};

struct postgresql_sample {
	struct sql_table state;
	struct sql_table followers;
};

static bool postgresql_get_flag(const struct postgresql_sample *sample, const char *column)
{
	return sql_cell_is(&sample->state, 0, column, "t");
}

static int64_t postgresql_get_number(const struct postgresql_sample *sample, const char *column)
{
	return sql_get_number(&sample->state, 0, column);
}

/* WAL is flushed in pages, so an idle replica can hold the start of a record that it cannot replay. */
static int64_t postgresql_get_replayed(const struct postgresql_sample *sample)
{
	const int64_t end = postgresql_get_number(sample, "wal_end");
	const int64_t replayed = postgresql_get_number(sample, "replayed");
	if (!postgresql_get_flag(sample, "is_replica") ||
	    (end % WAL_PAGE_SIZE == 0 && end - replayed < PARTIAL_RECORD_MAX))
		return end;
	return replayed;
}

static enum sql_outcome postgresql_take_sample(struct store_poll *poll,
					       struct postgresql_sample *out)
{
	struct postgresql_memory *memory = poll->memory;
	enum sql_outcome outcome = postgresql_wire_query(poll->link, POSTGRESQL_EXECUTE_STATE,
							 poll->arena, &out->state);
	if (outcome == SQL_OK)
		outcome = postgresql_wire_query(poll->link, POSTGRESQL_EXECUTE_FOLLOWERS,
						poll->arena, &out->followers);
	if (outcome != SQL_OK)
		return outcome;
	int64_t slowest = postgresql_get_replayed(out);
	for (size_t row = 0; row < sql_count_rows(&out->followers); row++)
		slowest = MIN(slowest, sql_get_number(&out->followers, row, "received"));
	memory->sampled_ms = clock_mono_ms();
	trend_extend_log(&memory->wal, postgresql_get_number(out, "wal_end"), slowest,
			 memory->sampled_ms);
	return SQL_OK;
}

static struct store_lag postgresql_measure_lag(const struct postgresql_memory *memory,
					       int64_t position, int64_t delay_s)
{
	const int64_t due_ms = memory->sampled_ms - MIN(delay_s, INT32_MAX) * 1000;
	const struct store_lag lag = trend_measure_lag(&memory->wal, position, due_ms);
	return (struct store_lag){ asker_round(lag.seconds), asker_round(lag.bytes) };
}

static void postgresql_check_replica(struct store_poll *poll,
				     const struct postgresql_sample *sample)
{
	struct postgresql_memory *memory = poll->memory;
	const char *upstream = sql_get_text(&sample->state, 0, "upstream");
	if (upstream[0] != '\0')
		snprintf(memory->upstream, sizeof(memory->upstream), "%s", upstream);
	if (memory->upstream[0] != '\0')
		poll->report.upstream = memory->upstream;
	const bool is_delaying = postgresql_get_flag(sample, "is_delaying");
	if (!is_delaying)
		poll->report.lag = postgresql_measure_lag(memory, postgresql_get_replayed(sample),
							  postgresql_get_number(sample, "delay_s"));

	/* A replica connects only once it has replayed the WAL on its disk and in the archive. */
	const int64_t replayed = postgresql_get_number(sample, "replayed");
	const bool has_wal = is_delaying || (memory->replayed != 0 && replayed > memory->replayed);
	memory->replayed = replayed;
	const bool is_disconnected = postgresql_get_flag(sample, "should_stream") &&
				     !sql_cell_is(&sample->state, 0, "receiver", "streaming");
	if (trend_lasts(&memory->disconnected, is_disconnected) && !has_wal)
		asker_report(poll, STORE_REPLICATION_STOPPED, "WAL receiver", 0);
	if (trend_lasts(&memory->paused, postgresql_get_flag(sample, "is_paused")))
		asker_report(poll, STORE_REPLICATION_STOPPED, "WAL replay", 0);
}

static void postgresql_check_followers(struct store_poll *poll, const struct sql_table *followers)
{
	for (size_t row = 0; row < sql_count_rows(followers); row++) {
		const int64_t received = sql_get_number(followers, row, "received");
		const struct store_follower follower = {
			.address = sql_get_text(followers, row, "address"),
			.lag = postgresql_measure_lag(poll->memory, received, 0),
		};
		asker_add_follower(poll, follower);
	}
}

static enum sql_outcome postgresql_check_waits(struct store_poll *poll,
					       const struct postgresql_sample *sample)
{
	/* Commits that wait for a standby keep their locks, so they come first. */
	const int64_t commits = postgresql_get_number(sample, "commit_waiters");
	if (commits > 0)
		asker_report(poll, STORE_BLOCKED, "synchronous replication", asker_round(commits));
	if (commits > 0 || postgresql_get_number(sample, "lock_waiters") == 0)
		return SQL_OK;
	struct sql_table blocker;
	const enum sql_outcome outcome =
		postgresql_wire_query(poll->link, POSTGRESQL_BLOCKER, poll->arena, &blocker);
	if (outcome != SQL_OK || sql_count_rows(&blocker) == 0)
		return outcome;
	const char *state = sql_get_text(&blocker, 0, "state");
	const char *user = sql_get_text(&blocker, 0, "usename");
	const struct store_condition blocked = {
		.kind = STORE_BLOCKED,
		.subject = state[0] == '\0' ? NULL : state,
		.figure = asker_round(sql_get_number(&blocker, 0, "waiters")),
		.session = sql_get_number(&blocker, 0, "pid"),
		.user = user[0] == '\0' ? NULL : user,
	};
	asker_add_condition(poll, blocked);
	return SQL_OK;
}

static void postgresql_check_slots(struct store_poll *poll, const struct postgresql_sample *sample)
{
	struct postgresql_memory *memory = poll->memory;
	/* Negative if this session has a reserved slot. */
	const int64_t left =
		postgresql_get_number(sample, "slots") - postgresql_get_number(sample, "clients");
	memory->max_connections = postgresql_get_number(sample, "max_connections");
	if (left < 0)
		asker_report(poll, STORE_CONNECTIONS_FULL, "max_connections",
			     memory->max_connections);
	if (left < FREE_SLOTS_MIN)
		postgresql_wire_quit(poll->link);
}

static enum sql_outcome postgresql_ask_state(struct store_poll *poll)
{
	const struct postgresql_memory *memory = poll->memory;
	const bool is_first = memory->sampled_ms == 0;
	struct postgresql_sample sample = { 0 };
	enum sql_outcome outcome = postgresql_take_sample(poll, &sample);
	if (outcome == SQL_OK && is_first && memory->wal.count > 0) {
		usleep(CATCH_UP_MS * 1000);
		outcome = postgresql_take_sample(poll, &sample);
	}
	if (outcome == SQL_OK)
		outcome = postgresql_check_waits(poll, &sample);
	if (outcome != SQL_OK)
		return outcome;
	poll->report.role =
		postgresql_get_flag(&sample, "is_replica") ? STORE_REPLICA : STORE_PRIMARY;
	if (poll->report.role == STORE_REPLICA)
		postgresql_check_replica(poll, &sample);
	if (postgresql_get_flag(&sample, "is_read_only"))
		asker_report(poll, STORE_READ_ONLY, "default_transaction_read_only", 0);
	postgresql_check_followers(poll, &sample.followers);
	postgresql_check_slots(poll, &sample);
	return SQL_OK;
}

/* initdb names the superuser after its own user, whom a container has in its own passwd file. */
static const char *postgresql_find_user(const struct store_poll *poll)
{
	char *rest = target_read_file(poll->target, "/etc/passwd", poll->arena);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *name = strsep(&line, ":");
		strsep(&line, ":");
		int64_t uid;
		if (num_i64(strsep(&line, ":"), 0, UINT32_MAX, &uid) && uid == poll->target->uid)
			return name;
	}
	return "postgres";
}

static enum sql_outcome postgresql_prepare(struct store_poll *poll)
{
	struct sql_table session;
	enum sql_outcome outcome =
		postgresql_wire_query(poll->link, POSTGRESQL_SETTINGS, poll->arena, &session);
	if (outcome == SQL_OK)
		outcome = postgresql_wire_query(poll->link, POSTGRESQL_PREPARE, poll->arena,
						&session);
	if (outcome != SQL_OK || sql_cell_is(&session, 0, "sees_all", "t"))
		return outcome;
	postgresql_wire_quit(poll->link);
	return SQL_DENIED;
}

static enum sql_outcome postgresql_connect(struct store_poll *poll)
{
	struct postgresql_memory *memory = poll->memory;
	const struct store_target *target = poll->target;
	const size_t clients = memory->titles.clients;
	if (clock_mono_ms() < memory->retry_ms)
		return SQL_UNSUPPORTED;
	if (trend_refusal_stands(&memory->refusal, clients, clock_mono_ms()))
		return SQL_FULL;
	/* Without the password, all that a connection can show is that no slot is left. */
	if (memory->wants_password && clients <= memory->clients_with_room)
		return SQL_UNSUPPORTED;
	const char *user = postgresql_find_user(poll);
	if (target->unix_sockets.count == 0 || target_was_denied(target, user, ""))
		return SQL_UNSUPPORTED;
	if (!link_open_unix(poll->link, target, target->unix_sockets.items[0], target->uid))
		return sql_judge_connect_error(errno);
	enum sql_outcome outcome = postgresql_wire_log_in(poll->link, user, poll->arena);
	memory->refusal =
		(struct trend_refusal){ outcome == SQL_FULL ? clock_mono_ms() : 0, clients };
	memory->wants_password = outcome == SQL_UNSUPPORTED;
	memory->clients_with_room = clients;
	if (outcome == SQL_OK)
		outcome = postgresql_prepare(poll);
	if (outcome == SQL_DENIED)
		target_note_denial(target, user, "");
	return outcome;
}

/* The text from the status line of postmaster.pid on; "": unknown. */
static const char *postgresql_read_status(const struct store_poll *poll)
{
	char *rest = target_read_file(poll->target, "postmaster.pid", poll->arena);
	for (int line = 1; line < PID_FILE_STATUS_LINE; line++)
		strsep(&rest, "\n");
	return text_or(rest, "");
}

static enum store_access postgresql_report_titles(struct store_poll *poll, enum sql_outcome outcome)
{
	const struct postgresql_memory *memory = poll->memory;
	poll->report.role = memory->titles.role;
	if (memory->titles.blocked > 0)
		asker_report(poll, STORE_BLOCKED, NULL, asker_round(memory->titles.blocked));
	if (outcome == SQL_FULL)
		asker_report(poll, STORE_CONNECTIONS_FULL, "max_connections",
			     memory->max_connections);
	return STORE_PARTLY_CHECKED;
}

static enum store_access postgresql_ask(struct store_poll *poll)
{
	struct postgresql_memory *memory = poll->memory;
	/* The server would log a connection now, and a smart shutdown waits for all sessions. */
	const char *status = postgresql_read_status(poll);
	if (text_has_prefix_of("starting|stopping", status)) {
		postgresql_wire_quit(poll->link);
		return STORE_NOT_ASKED;
	}
	enum sql_outcome outcome = SQL_OK;
	if (!link_is_open(poll->link)) {
		postgresql_titles_update(&memory->titles, poll->target->pid, poll->arena);
		/* This status means that hot_standby is off. */
		outcome = text_has_prefix(status, "standby") ? SQL_UNSUPPORTED
							     : postgresql_connect(poll);
	}
	if (outcome == SQL_OK)
		outcome = postgresql_ask_state(poll);
	/* Without the status, a shutdown would go unnoticed. */
	if (!text_has_prefix(status, "ready"))
		postgresql_wire_quit(poll->link);
	if (outcome == SQL_DENIED)
		memory->retry_ms = clock_mono_ms() + FAILED_QUERY_PAUSE_MS;
	if (outcome == SQL_DENIED || outcome == SQL_UNSUPPORTED || outcome == SQL_FULL)
		return postgresql_report_titles(poll, outcome);
	return sql_to_access(outcome);
}

const struct store_asker postgresql_asker = { sizeof(struct postgresql_memory), postgresql_ask };
