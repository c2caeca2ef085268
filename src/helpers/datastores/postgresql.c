/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries PostgreSQL, as its own user on its Unix socket. Each poll has its own session, because a
 * kept one would take a slot, and block DROP DATABASE and a smart shutdown. */

#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/datastores/denials.h"
#include "helpers/datastores/pgpass.h"
#include "helpers/datastores/postgresql_queries.h"
#include "helpers/datastores/postgresql_wire.h"
#include "helpers/datastores/sql_login.h"
#include "helpers/datastores/trend.h"

#define RECHECK_MS 60000

#define PID_FILE_STATUS_LINE 8

#define WAL_PAGE_SIZE      8192
#define PARTIAL_RECORD_MAX 65536

/* A single check has no second poll, so the first one gives a replica this long to catch up. */
#define CATCH_UP_MS 300

struct postgresql_memory {
	bool wants_password;
	bool is_superuser;
	bool was_replica; /* in the last sample */
	bool uses_template; /* in place of the database postgres */
	size_t children_with_room; /* the most with which it has still asked for a password */
	int64_t max_connections;
	int64_t replayed;
	int64_t sampled_ms;
	int64_t recheck_ms; /* when to see whether it still wants a password */
	char upstream[256]; /* the server names it only while it is connected */
	struct trend_refusal refusal;
	struct trend_growth wal;
	struct trend_symptom waits;
	struct trend_state limited;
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

static enum sql_outcome postgresql_take_sample(struct datastore_poll *poll,
					       struct postgresql_sample *out)
{
	struct postgresql_memory *memory = poll->memory;
	enum sql_outcome outcome =
		postgresql_wire_query(poll->link, POSTGRESQL_STATE, poll->arena, &out->state);
	if (outcome == SQL_OK && postgresql_get_flag(out, "has_senders"))
		outcome = postgresql_wire_query(poll->link, POSTGRESQL_FOLLOWERS, poll->arena,
						&out->followers);
	if (outcome != SQL_OK)
		return outcome;
	int64_t slowest = postgresql_get_replayed(out);
	for (size_t row = 0; row < sql_count_rows(&out->followers); row++)
		slowest = MIN(slowest, sql_get_number(&out->followers, row, "received"));
	memory->was_replica = postgresql_get_flag(out, "is_replica");
	memory->sampled_ms = clock_mono_ms();
	trend_extend_log(&memory->wal, postgresql_get_number(out, "wal_end"), slowest,
			 memory->sampled_ms);
	return SQL_OK;
}

static struct datastore_lag postgresql_measure_lag(const struct postgresql_memory *memory,
						   int64_t position, int64_t delay_s)
{
	const int64_t due_ms = memory->sampled_ms - MIN(delay_s, INT32_MAX) * 1000;
	const struct datastore_lag lag = trend_measure_lag(&memory->wal, position, due_ms);
	return (struct datastore_lag){ driver_round(lag.seconds), driver_round(lag.bytes) };
}

static void postgresql_check_replica(struct datastore_poll *poll,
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
		driver_report(poll, DATASTORE_REPLICATION_STOPPED, "WAL receiver", 0);
	if (trend_lasts(&memory->paused, postgresql_get_flag(sample, "is_paused")))
		driver_report(poll, DATASTORE_REPLICATION_STOPPED, "WAL replay", 0);
}

static void postgresql_check_followers(struct datastore_poll *poll,
				       const struct sql_table *followers)
{
	for (size_t row = 0; row < sql_count_rows(followers); row++) {
		const int64_t received = sql_get_number(followers, row, "received");
		const struct datastore_follower follower = {
			.address = sql_get_text(followers, row, "address"),
			.lag = postgresql_measure_lag(poll->memory, received, 0),
		};
		driver_add_follower(poll, follower);
	}
}

/* Many short waits for changing transactions are ordinary, so the cause is the blocking one. */
static void postgresql_check_blocker(struct datastore_poll *poll, const struct sql_table *blocker)
{
	struct postgresql_memory *memory = poll->memory;
	struct driver_waits waits = { .sessions = sql_get_number(blocker, 0, "waiters"),
				      .lasting = sql_get_number(blocker, 0, "lasting") };
	if (sql_cell_is(blocker, 0, "is_old", "t"))
		waits.cause = hash_text(0, sql_get_text(blocker, 0, "xact_start")) | 1;
	const char *state = sql_get_text(blocker, 0, "state");
	const char *user = sql_get_text(blocker, 0, "usename");
	struct datastore_condition blocked = { .kind = DATASTORE_BLOCKED,
					       .figure = driver_count_blocked(poll, &memory->waits,
									      waits) };
	/* In a gap, a passing blocker must not get the blame. */
	if (waits.cause != 0 || waits.lasting > 0) {
		blocked.subject = text_if_empty(state, NULL);
		blocked.session = sql_get_number(blocker, 0, "pid");
		blocked.user = text_if_empty(user, NULL);
	}
	if (blocked.figure > 0)
		driver_add_condition(poll, blocked);
}

static enum sql_outcome postgresql_check_waits(struct datastore_poll *poll,
					       const struct postgresql_sample *sample)
{
	/* Commits that wait for a standby keep their locks, so they come first. */
	const int64_t commits = postgresql_get_number(sample, "commit_waiters");
	if (commits > 0) {
		driver_report(poll, DATASTORE_BLOCKED, "synchronous replication",
			      driver_round(commits));
		return SQL_OK;
	}
	struct sql_table blocker = { 0 };
	enum sql_outcome outcome = SQL_OK;
	if (postgresql_get_number(sample, "lock_waiters") > 0 &&
	    postgresql_get_flag(sample, "has_old_transaction"))
		outcome = postgresql_wire_query(poll->link, POSTGRESQL_BLOCKER, poll->arena,
						&blocker);
	if (outcome == SQL_OK)
		postgresql_check_blocker(poll, &blocker);
	return outcome;
}

static enum sql_outcome postgresql_check_limits(struct datastore_poll *poll)
{
	struct postgresql_memory *memory = poll->memory;
	struct sql_table full;
	const enum sql_outcome outcome =
		postgresql_wire_query(poll->link, POSTGRESQL_FULL_DATABASE, poll->arena, &full);
	if (outcome == SQL_OK && trend_lasts(&memory->limited, sql_count_rows(&full) > 0))
		driver_report(poll, DATASTORE_DATABASE_FULL, sql_get_text(&full, 0, "datname"),
			      sql_get_number(&full, 0, "datconnlimit"));
	return outcome;
}

static void postgresql_check_slots(struct datastore_poll *poll,
				   const struct postgresql_sample *sample)
{
	struct postgresql_memory *memory = poll->memory;
	/* Negative if this session has a reserved slot. */
	const int64_t left =
		postgresql_get_number(sample, "slots") - postgresql_get_number(sample, "clients");
	memory->max_connections = postgresql_get_number(sample, "max_connections");
	if (left < 0)
		driver_report(poll, DATASTORE_CONNECTIONS_FULL, "max_connections",
			      memory->max_connections);
}

static enum sql_outcome postgresql_query_state(struct datastore_poll *poll)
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
	if (outcome == SQL_OK && postgresql_get_flag(&sample, "has_limits"))
		outcome = postgresql_check_limits(poll);
	if (outcome != SQL_OK)
		return outcome;
	poll->report.role =
		postgresql_get_flag(&sample, "is_replica") ? DATASTORE_REPLICA : DATASTORE_PRIMARY;
	if (poll->report.role == DATASTORE_REPLICA)
		postgresql_check_replica(poll, &sample);
	if (postgresql_get_flag(&sample, "is_read_only"))
		driver_report(poll, DATASTORE_READ_ONLY, "default_transaction_read_only", 0);
	postgresql_check_followers(poll, &sample.followers);
	postgresql_check_slots(poll, &sample);
	return SQL_OK;
}

static enum sql_outcome postgresql_prepare(struct datastore_poll *poll)
{
	struct postgresql_memory *memory = poll->memory;
	struct sql_table session;
	enum sql_outcome outcome = SQL_OK;
	if (memory->is_superuser)
		outcome =
			postgresql_wire_query(poll->link, POSTGRESQL_QUIET, poll->arena, &session);
	if (outcome == SQL_OK)
		outcome = postgresql_wire_query(poll->link, POSTGRESQL_SETTINGS, poll->arena,
						&session);
	if (outcome == SQL_OK && memory->is_superuser)
		return SQL_OK;
	if (outcome == SQL_OK)
		outcome = postgresql_wire_query(poll->link, POSTGRESQL_PRIVILEGES, poll->arena,
						&session);
	memory->is_superuser = outcome == SQL_OK && sql_cell_is(&session, 0, "is_superuser", "on");
	if (outcome != SQL_OK)
		return outcome;
	return sql_cell_is(&session, 0, "sees_all", "t") ? SQL_OK : SQL_REFUSED;
}

static enum sql_outcome postgresql_talk(struct datastore_poll *poll, const struct sql_login *login,
					struct login_client *client)
{
	const struct postgresql_memory *memory = poll->memory;
	enum sql_outcome outcome =
		postgresql_wire_log_in(poll->link, client == NULL ? NULL : &client->link,
				       login->user, login->database, poll->arena);
	if (outcome == SQL_NO_DATABASE && memory->uses_template)
		return SQL_REFUSED;
	if (outcome != SQL_OK)
		return outcome;
	outcome = postgresql_prepare(poll);
	if (outcome == SQL_OK)
		outcome = postgresql_query_state(poll);
	postgresql_wire_quit(poll->link);
	return outcome == SQL_NO_DATABASE ? SQL_REFUSED : outcome;
}

struct postgresql_account {
	const char *name;
	const char *home;
};

/* initdb names the superuser after its own user, whom a container has in its own passwd file. */
static struct postgresql_account postgresql_find_account(const struct datastore_poll *poll)
{
	enum { NAME = 0, UID = 2, HOME = 5 };
	char *rest = target_read_file(poll->target, "/etc/passwd", poll->arena);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *fields[HOME + 1];
		int64_t uid;
		for (size_t i = 0; i < ARRAY_SIZE(fields); i++)
			fields[i] = text_or(strsep(&line, ":"), "");
		if (num_i64(fields[UID], 0, UINT32_MAX, &uid) && uid == poll->target->uid)
			return (struct postgresql_account){ fields[NAME], fields[HOME] };
	}
	return (struct postgresql_account){ "postgres", "/var/lib/postgresql" };
}

static enum sql_outcome postgresql_try_password(struct datastore_poll *poll, struct sql_login login,
						const char *password)
{
	static const char *const arguments[] = { LOGIN_CLIENT_NAME, "-Xw", NULL };
	const char *const environment[] = { "PGHOST=/proc/self/cwd", "PGPORT=1",
					    arena_printf(poll->arena, "PGUSER=%s", login.user),
					    arena_printf(poll->arena, "PGPASSWORD=%s", password),
					    NULL };
	/* Debian's /usr/bin/psql is a script that goes by its own name. */
	login.program = &(struct login_program){
		.names = "psql",
		.directories = "/usr/lib/postgresql/[1-8]*/bin:/usr/pgsql-[1-8]*/bin",
		.socket = ".s.PGSQL.1",
		.arguments = arguments,
		.environment = environment,
	};
	return sql_login_attempt(poll, &login, denials_key(poll->target, login.user, password));
}

/* The server names its method first, so this guesses nothing. */
static enum sql_outcome postgresql_try_peer(struct datastore_poll *poll,
					    const struct sql_login *login, size_t children)
{
	struct postgresql_memory *memory = poll->memory;
	/* Without the password, all that a connection can show is that no slot is left. */
	if (memory->wants_password && children <= memory->children_with_room &&
	    clock_mono_ms() < memory->recheck_ms)
		return SQL_NEEDS_PASSWORD;
	/* A restarted server gets another try, since pg_hba.conf may have changed. */
	const char *role =
		arena_printf(poll->arena, "%s/peer/%d", login->user, (int)poll->target->pid);
	const enum sql_outcome outcome =
		sql_login_attempt(poll, login, denials_key(poll->target, role, ""));
	memory->wants_password = outcome == SQL_NEEDS_PASSWORD;
	memory->children_with_room = children;
	memory->recheck_ms = clock_mono_ms() + RECHECK_MS;
	return outcome;
}

static enum sql_outcome postgresql_log_in(struct datastore_poll *poll, size_t children)
{
	const struct postgresql_memory *memory = poll->memory;
	const struct datastore_target *target = poll->target;
	const struct postgresql_account account = postgresql_find_account(poll);
	const struct sql_login login = { .socket = target->unix_sockets.items[0],
					 .peer = target->uid,
					 .user = account.name,
					 .database =
						 memory->uses_template ? "template1" : "postgres",
					 .memory_size = sizeof(*memory),
					 .talk = postgresql_talk };
	const enum sql_outcome outcome = postgresql_try_peer(poll, &login, children);
	if (!target->may_log_in || (outcome != SQL_NEEDS_PASSWORD && outcome != SQL_DENIED))
		return outcome;
	const char *path = arena_printf(poll->arena, "%s/.pgpass", account.home);
	const char *password = pgpass_find(target_read_file(target, path, poll->arena), target,
					   login.database, login.user, poll->arena);
	return password == NULL ? outcome : postgresql_try_password(poll, login, password);
}

static size_t postgresql_count_children(const struct datastore_poll *poll)
{
	struct vec children = { 0 };
	process_list_children(poll->target->pid, poll->arena, &children);
	const size_t count = children.count;
	vec_done(&children);
	return count;
}

static enum sql_outcome postgresql_connect(struct datastore_poll *poll)
{
	struct postgresql_memory *memory = poll->memory;
	const size_t children = postgresql_count_children(poll);
	if (trend_refusal_stands(&memory->refusal, children, clock_mono_ms()))
		return SQL_FULL;
	enum sql_outcome outcome = postgresql_log_in(poll, children);
	if (outcome == SQL_NO_DATABASE) {
		memory->uses_template = true;
		outcome = postgresql_log_in(poll, children);
	}
	if (outcome != SQL_OK)
		memory->uses_template = false;
	memory->refusal =
		(struct trend_refusal){ outcome == SQL_FULL ? clock_mono_ms() : 0, children };
	return outcome;
}

/* The text from the status line of postmaster.pid on; "": unknown. */
static const char *postgresql_read_status(const struct datastore_poll *poll)
{
	char *rest = target_read_file(poll->target, "postmaster.pid", poll->arena);
	for (int line = 1; line < PID_FILE_STATUS_LINE; line++)
		strsep(&rest, "\n");
	return text_or(rest, "");
}

static enum datastore_access postgresql_poll(struct datastore_poll *poll)
{
	const struct postgresql_memory *memory = poll->memory;
	const struct datastore_target *target = poll->target;
	if (geteuid() != 0 && geteuid() != target->uid)
		return DATASTORE_NEEDS_ROOT;
	/* The server would refuse and log a connection now. */
	const char *status = postgresql_read_status(poll);
	if (text_has_prefix_of("starting|stopping", status))
		return DATASTORE_NOT_ASKED;
	/* This status means that hot_standby is off. */
	if (text_has_prefix(status, "standby")) {
		poll->report.role = DATASTORE_REPLICA;
		return DATASTORE_PARTLY_CHECKED;
	}
	if (target->unix_sockets.count == 0)
		return DATASTORE_UNSUPPORTED;
	const enum sql_outcome outcome = postgresql_connect(poll);
	if (outcome == SQL_NEEDS_PASSWORD)
		return target->may_log_in ? DATASTORE_NO_CREDENTIALS : DATASTORE_NEEDS_LOGIN;
	if (outcome == SQL_FULL && memory->sampled_ms != 0)
		poll->report.role = memory->was_replica ? DATASTORE_REPLICA : DATASTORE_PRIMARY;
	if (outcome == SQL_FULL)
		driver_report(poll, DATASTORE_CONNECTIONS_FULL, "max_connections",
			      memory->max_connections);
	return sql_to_access(outcome);
}

const struct datastore_driver postgresql_driver = { sizeof(struct postgresql_memory),
						    postgresql_poll };
