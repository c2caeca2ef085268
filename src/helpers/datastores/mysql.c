/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries MariaDB, MySQL and Galera. It uses only the Unix socket, where max_connect_errors does not
 * apply. */

#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/datastores/denials.h"
#include "helpers/datastores/mysql_batch.h"
#include "helpers/datastores/mysql_logins.h"
#include "helpers/datastores/mysql_root.h"
#include "helpers/datastores/mysql_wire.h"
#include "helpers/datastores/sql_login.h"
#include "helpers/datastores/trend.h"
#include "helpers/proc/process.h"
#include "model/network/mysql_protocol.h"

/* How soon a new privilege is noticed. */
#define DENIED_QUERY_PAUSE_MS 600000

/* The default of gcs.fc_limit. */
#define GALERA_QUEUE_LIMIT 16

/* Values of wsrep_local_state. */
enum { GALERA_DONOR = 2, GALERA_SYNCED = 4 };

/* Each can fail, since not every server has these variables. */
static const char *const session_settings[] = {
	"SET SESSION wsrep_sync_wait = 0",
	"SET SESSION max_statement_time = 2",
};

/* A Galera member that rejects queries still allows SHOW, which also needs no privilege. */
static const char variables_query[] =
	"SHOW GLOBAL VARIABLES WHERE Variable_name IN ('version', 'max_connections', 'read_only', "
	"'innodb_read_only', 'transaction_read_only', 'tx_read_only', 'wsrep_on', "
	"'wsrep_reject_queries', 'offline_mode')";

static const char status_query[] =
	"SHOW GLOBAL STATUS WHERE Variable_name IN ('Threads_connected', 'wsrep_provider_name', "
	"'wsrep_cluster_status', 'wsrep_cluster_size', 'wsrep_ready', 'wsrep_local_state', "
	"'wsrep_local_recv_queue', 'wsrep_flow_control_paused_ns', 'wsrep_flow_control_sent', "
	"'wsrep_flow_control_requested', 'wsrep_flow_control_active', 'Uptime', 'Threads_running', "
	"'Innodb_row_lock_current_waits', 'Connection_errors_max_connections')";

/* The most common wait of clients. A backup that waits for its own lock is no client, and GET_LOCK()
 * has the state "User lock". Brief waits for a MyISAM table or a replica never cease on a busy server. */
static const char waits_query[] =
	"SELECT SUBSTRING(state, 13) AS awaited, COUNT(*) AS sessions, SUM(time >= 5) AS lasting "
	"FROM information_schema.processlist WHERE command IN ('Query', 'Execute') "
	"AND user <> 'system user' AND UPPER(LEFT(info, 6)) NOT IN ('FLUSH ', 'BACKUP') "
	"AND (state LIKE 'Waiting for % lock' AND state NOT LIKE '% level lock' "
	"AND state NOT LIKE '% cache lock' OR time >= 2 AND (state LIKE 'Waiting for table %' "
	"OR state LIKE 'Waiting for semi-sync ACK%')) GROUP BY state ORDER BY 3 DESC, 2 DESC LIMIT "
	"1";

/* InnoDB gives its times in the system's zone, and the process list has no state for these waits. */
static const char row_waits_query[] =
	"SELECT 'row lock' AS awaited, SUM(waited >= 2) AS sessions, SUM(waited >= 5) AS lasting "
	"FROM "
	"(SELECT TIMESTAMPDIFF(SECOND, trx_wait_started, CONVERT_TZ(NOW(), @@time_zone, 'SYSTEM')) "
	"AS waited FROM information_schema.innodb_trx WHERE trx_state = 'LOCK WAIT') waits";

struct mysql_memory {
	bool has_just_started;
	bool counts_empty_password; /* toward a lockout */
	bool root_may_use_socket;
	bool has_examined_lockout;
	bool may_lock_out;
	bool has_examined_root;
	bool prefers_root; /* to a known login, which may lack privileges */
	bool has_tls_failed;
	uint64_t user_hash;
	int64_t max_connections;
	int64_t replication_due_ms;
	int64_t pauses_requested;
	struct trend_refusal refusal;
	struct trend_pauses pauses;
	struct trend_state non_primary;
	struct trend_state donor;
	struct trend_symptom waits;
	struct trend_counter refusals;
	struct trend_state unready;
	struct trend_state stopped;
	struct trend_state lagging;
};

static enum sql_outcome mysql_run_query(struct datastore_poll *poll, const char *query,
					struct sql_table *out)
{
	if (poll->tls_client != NULL)
		return mysql_batch_query(poll->tls_client, poll->link, query, poll->arena, out);
	return mysql_wire_query(poll->link, query, poll->arena, out);
}

static const char *mysql_get_text(const struct sql_table *shown, const char *name)
{
	for (size_t row = 0; row < sql_count_rows(shown); row++) {
		if (sql_cell_is(shown, row, "Variable_name", name))
			return sql_get_text(shown, row, "Value");
	}
	return "";
}

static int64_t mysql_get_number(const struct sql_table *shown, const char *name)
{
	int64_t number = 0;
	num_i64(mysql_get_text(shown, name), 0, INT64_MAX, &number);
	return number;
}

static bool mysql_is_set(const struct sql_table *shown, const char *name)
{
	const char *value = mysql_get_text(shown, name);
	return value[0] != '\0' && !text_is_choice("OFF|NONE|none|false", value);
}

static bool mysql_lasts(const struct mysql_memory *memory, struct trend_state *state, bool holds)
{
	return trend_lasts(state, holds) && !memory->has_just_started;
}

static void mysql_report_full(struct datastore_poll *poll)
{
	const struct mysql_memory *memory = poll->memory;
	driver_report(poll, DATASTORE_CONNECTIONS_FULL, "max_connections", memory->max_connections);
}

/* The setting that forbids writes, or NULL. */
static const char *mysql_find_read_only(const struct sql_table *variables)
{
	static const char *const settings[] = { "read_only", "innodb_read_only",
						"transaction_read_only", "tx_read_only" };
	for (size_t i = 0; i < ARRAY_SIZE(settings); i++) {
		if (mysql_is_set(variables, settings[i]))
			return settings[i];
	}
	return NULL;
}

static bool mysql_requests_pause(const struct sql_table *status)
{
	if (mysql_get_text(status, "wsrep_flow_control_requested")[0] != '\0')
		return mysql_is_set(status, "wsrep_flow_control_requested");
	/* An older Galera does not say. */
	return mysql_get_number(status, "wsrep_local_state") == GALERA_SYNCED &&
	       mysql_get_number(status, "wsrep_local_recv_queue") > GALERA_QUEUE_LIMIT;
}

static void mysql_check_flow_control(struct datastore_poll *poll, const struct sql_table *status)
{
	struct mysql_memory *memory = poll->memory;
	const int64_t paused_ms =
		mysql_get_number(status, "wsrep_flow_control_paused_ns") / 1000000;
	const int64_t percent = trend_measure_pauses(&memory->pauses, paused_ms, clock_mono_ms());
	const int64_t requested = mysql_get_number(status, "wsrep_flow_control_sent");
	if (percent > 0) {
		driver_report(poll, DATASTORE_FLOW_CONTROL, NULL, percent);
		if (requested > memory->pauses_requested || mysql_requests_pause(status))
			driver_report(poll, DATASTORE_THROTTLING, NULL, 0);
	}
	if (percent == 0 &&
	    (memory->pauses.streak_ms > 0 || mysql_is_set(status, "wsrep_flow_control_active")))
		poll->report.is_undecided = true;
	memory->pauses_requested = requested;
}

/* Empty without the PROCESS privilege. */
static struct sql_table mysql_find_waits(struct datastore_poll *poll,
					 const struct sql_table *status)
{
	struct sql_table waits;
	if (mysql_get_number(status, "Threads_running") > 1 &&
	    mysql_run_query(poll, waits_query, &waits) == SQL_OK && sql_count_rows(&waits) > 0)
		return waits;
	if (mysql_get_number(status, "Innodb_row_lock_current_waits") > 0 &&
	    mysql_run_query(poll, row_waits_query, &waits) == SQL_OK)
		return waits;
	return (struct sql_table){ 0 };
}

static void mysql_check_waits(struct datastore_poll *poll, const struct sql_table *status)
{
	struct mysql_memory *memory = poll->memory;
	const struct sql_table waits = mysql_find_waits(poll, status);
	const int64_t sessions = sql_get_number(&waits, 0, "sessions");
	const char *awaited = sessions == 0 ? NULL : sql_get_text(&waits, 0, "awaited");
	const int64_t blocked = driver_count_blocked(
		poll, &memory->waits,
		(struct driver_waits){ .cause = sessions > 0,
				       .sessions = sessions,
				       .lasting = sql_get_number(&waits, 0, "lasting") });
	const bool is_donor = mysql_get_number(status, "wsrep_local_state") == GALERA_DONOR;
	if (mysql_lasts(memory, &memory->donor, is_donor))
		driver_report(poll, DATASTORE_DONOR, NULL, blocked);
	else if (blocked > 0)
		driver_report(poll, DATASTORE_BLOCKED, awaited, blocked);
}

static void mysql_check_galera(struct datastore_poll *poll, const struct sql_table *variables,
			       const struct sql_table *status)
{
	struct mysql_memory *memory = poll->memory;
	const bool is_primary =
		strcmp(mysql_get_text(status, "wsrep_cluster_status"), "Primary") == 0;
	const bool is_unready = is_primary && !mysql_is_set(status, "wsrep_ready");
	poll->report.role = DATASTORE_MEMBER;
	if (mysql_lasts(memory, &memory->non_primary, !is_primary))
		driver_report(poll, DATASTORE_NON_PRIMARY, NULL,
			      mysql_get_number(status, "wsrep_cluster_size"));
	if (mysql_is_set(variables, "wsrep_reject_queries"))
		driver_report(poll, DATASTORE_REJECTING, "wsrep_reject_queries", 0);
	else if (mysql_lasts(memory, &memory->unready, is_unready))
		driver_report(poll, DATASTORE_REJECTING, "wsrep_ready", 0);
	mysql_check_flow_control(poll, status);
}

/* The result has no subject if both threads work. */
static struct datastore_condition mysql_find_stopped_thread(const struct sql_table *sources,
							    size_t row)
{
	const int64_t io_error = sql_get_number(sources, row, "Last_IO_Errno");
	const int64_t sql_error = sql_get_number(sources, row, "Last_SQL_Errno");
	const bool receives = sql_cell_is(sources, row, "Slave_IO_Running", "Yes");
	const bool applies = sql_cell_is(sources, row, "Slave_SQL_Running", "Yes");
	struct datastore_condition stopped = { .kind = DATASTORE_REPLICATION_STOPPED,
					       .figure = sql_error != 0 ? sql_error : io_error };
	if (!receives && !applies)
		stopped.subject = "replication";
	else if (!receives)
		stopped.subject = "I/O thread";
	else if (!applies)
		stopped.subject = "SQL thread";
	return stopped;
}

/* A promotion with RESET SLAVE leaves the former primary's row, without a position. */
static bool mysql_is_reset(const struct sql_table *sources, size_t row)
{
	return sql_cell_is(sources, row, "Master_Log_File", "") &&
	       sql_cell_is(sources, row, "Slave_IO_Running", "No") &&
	       sql_cell_is(sources, row, "Slave_SQL_Running", "No");
}

static void mysql_check_sources(struct datastore_poll *poll, const struct sql_table *sources,
				bool is_writable)
{
	struct mysql_memory *memory = poll->memory;
	struct datastore_report *report = &poll->report;
	struct datastore_condition stopped = { 0 };
	int64_t lag_s = 0;
	for (size_t row = 0; row < sql_count_rows(sources); row++) {
		if (is_writable && mysql_is_reset(sources, row))
			continue;
		const int64_t late_s = sql_get_number(sources, row, "Seconds_Behind_Master") -
				       sql_get_number(sources, row, "SQL_Delay");
		lag_s = MAX(lag_s, late_s);
		if (stopped.subject == NULL) {
			stopped = mysql_find_stopped_thread(sources, row);
			report->upstream = sql_get_text(sources, row, "Master_Host");
		}
	}
	if (report->role != DATASTORE_MEMBER)
		report->role = report->upstream == NULL ? DATASTORE_PRIMARY : DATASTORE_REPLICA;
	if (mysql_lasts(memory, &memory->stopped, stopped.subject != NULL))
		driver_add_condition(poll, stopped);
	/* The figure spikes for a moment when a long transaction arrives. */
	if (mysql_lasts(memory, &memory->lagging, lag_s > 0) && lag_s >= TREND_LASTING_MS / 1000)
		report->lag.seconds = driver_round(lag_s);
}

/* MySQL 8.0.22 has introduced new words, and 8.4 has dropped the old ones. */
static const char *mysql_choose_replication_query(const char *version)
{
	if (strstr(version, "MariaDB") != NULL)
		return "SHOW ALL SLAVES STATUS";
	return strverscmp(version, "8.0.22") < 0 ? "SHOW SLAVE STATUS" : "SHOW REPLICA STATUS";
}

static void mysql_use_old_columns(struct sql_table *sources)
{
	static const char *const names[][2] = {
		{ "Replica_IO_Running", "Slave_IO_Running" },
		{ "Replica_SQL_Running", "Slave_SQL_Running" },
		{ "Seconds_Behind_Source", "Seconds_Behind_Master" },
		{ "Source_Host", "Master_Host" },
		{ "Source_Log_File", "Master_Log_File" },
	};
	for (size_t column = 0; column < sources->width; column++) {
		for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
			if (strcmp(sources->cells[column], names[i][0]) == 0)
				sources->cells[column] = names[i][1];
		}
	}
}

static enum datastore_access mysql_query_replication(struct datastore_poll *poll,
						     const struct sql_table *variables)
{
	struct mysql_memory *memory = poll->memory;
	if (clock_mono_ms() < memory->replication_due_ms)
		return DATASTORE_PARTLY_CHECKED;
	const char *query = mysql_choose_replication_query(mysql_get_text(variables, "version"));
	struct sql_table sources;
	const enum sql_outcome outcome = mysql_run_query(poll, query, &sources);
	if (outcome == SQL_REFUSED || outcome == SQL_DENIED)
		memory->replication_due_ms = clock_mono_ms() + DENIED_QUERY_PAUSE_MS;
	if (outcome != SQL_OK)
		return DATASTORE_PARTLY_CHECKED;
	mysql_use_old_columns(&sources);
	mysql_check_sources(poll, &sources, mysql_find_read_only(variables) == NULL);
	return DATASTORE_CHECKED;
}

static enum datastore_access mysql_query_state(struct datastore_poll *poll)
{
	struct mysql_memory *memory = poll->memory;
	struct sql_table variables;
	struct sql_table status;
	for (size_t i = 0; i < ARRAY_SIZE(session_settings); i++)
		mysql_run_query(poll, session_settings[i], &status);
	enum sql_outcome outcome = mysql_run_query(poll, variables_query, &variables);
	if (outcome == SQL_OK)
		outcome = mysql_run_query(poll, status_query, &status);
	if (outcome != SQL_OK)
		return outcome == SQL_REFUSED ? DATASTORE_UNSUPPORTED : sql_to_access(outcome);
	memory->has_just_started = mysql_get_number(&status, "Uptime") < TREND_LASTING_MS / 1000;
	const char *read_only = mysql_find_read_only(&variables);
	if (read_only != NULL)
		driver_report(poll, DATASTORE_READ_ONLY, read_only, 0);
	/* The count includes this connection, which then has the administrator's extra slot. */
	memory->max_connections = mysql_get_number(&variables, "max_connections");
	const bool is_refusing = driver_confirms_rise(
		poll, &memory->refusals,
		mysql_get_number(&status, "Connection_errors_max_connections"));
	if (is_refusing || mysql_get_number(&status, "Threads_connected") > memory->max_connections)
		mysql_report_full(poll);
	if (mysql_is_set(&variables, "offline_mode"))
		driver_report(poll, DATASTORE_REJECTING, "offline_mode", 0);
	if (mysql_is_set(&variables, "wsrep_on") && mysql_is_set(&status, "wsrep_provider_name"))
		mysql_check_galera(poll, &variables, &status);
	mysql_check_waits(poll, &status);
	return mysql_query_replication(poll, &variables);
}

/* NULL if there is none. MySQL's X plug-in has another protocol. */
static const char *mysql_find_socket(const struct datastore_target *target)
{
	for (size_t i = 0; i < target->unix_sockets.count; i++) {
		if (strstr(target->unix_sockets.items[i], "mysqlx.") == NULL)
			return target->unix_sockets.items[i];
	}
	return NULL;
}

/* Another user can have the privilege that the last one lacked. */
static void mysql_note_user(struct mysql_memory *memory, const char *user)
{
	const uint64_t hash = hash_text(0, user);
	if (hash != memory->user_hash)
		memory->replication_due_ms = 0;
	memory->user_hash = hash;
}

/* A login without a user is root's if that cannot count toward a lockout. */
static enum sql_outcome mysql_talk(struct datastore_poll *poll, const struct sql_login *login,
				   struct login_client *client)
{
	struct mysql_memory *memory = poll->memory;
	struct mysql_greeting greeting;
	enum sql_outcome outcome = mysql_wire_read_greeting(poll->link, poll->arena, &greeting);
	if (outcome != SQL_OK)
		return outcome;
	/* FAILED_LOGIN_ATTEMPTS counts it, but MariaDB's max_password_errors does not. */
	memory->counts_empty_password = strstr(greeting.version, "MariaDB") == NULL &&
					strverscmp(greeting.version, "8.0.19") >= 0;
	const char *user =
		text_or(login->user, memory->counts_empty_password ? MYSQL_PROBE_USER : "root");
	if (client != NULL)
		outcome = mysql_wire_relay_login(poll->link, &client->link, &greeting, user,
						 poll->arena);
	else
		outcome = mysql_wire_log_in(poll->link, user, poll->arena);
	if (outcome == SQL_ENCRYPTED) {
		poll->tls_client = client;
		outcome = mysql_batch_log_in(client, poll->link, poll->arena);
	}
	if (outcome == SQL_UNSUPPORTED)
		memory->has_tls_failed = true;
	if (outcome == SQL_INTERRUPTED && login->user == NULL)
		return SQL_NO_RESPONSE;
	if (outcome != SQL_OK)
		return outcome;
	mysql_note_user(memory, user);
	poll->report.access = mysql_query_state(poll);
	if (poll->tls_client != NULL)
		login_client_finish(poll->tls_client, poll->link, poll->arena);
	else
		mysql_wire_quit(poll->link);
	return SQL_OK;
}

static bool mysql_may_lock_out(const struct datastore_poll *poll)
{
	struct mysql_memory *memory = poll->memory;
	if (!memory->has_examined_lockout)
		memory->may_lock_out = mysql_root_may_lock_out(poll->target, poll->arena);
	memory->has_examined_lockout = true;
	return memory->may_lock_out;
}

/* A server rejects a login without TLS like a wrong password, so there is no second try. With TLS,
 * the user must be among the arguments, where a name such as "mysql" could match a health check.
 * So only root gets the client's default; another user's credentials must ask for TLS. */
static const char *const *mysql_make_arguments(const struct datastore_poll *poll, const char *user,
					       bool wants_tls)
{
	/* MariaDB's and MySQL's clients each know some of the loose options. The peer is verified by
	 * its process ID, so its certificate need not be. */
	static const char *const common[] = {
		LOGIN_CLIENT_NAME,
		"--no-defaults",
		"--socket=socket",
		"--batch",
		"--force",
		"--unbuffered",
		"--loose-skip-ssl-verify-server-cert",
	};
	static const char *const plain[] = { "--user=holter", "--loose-ssl-mode=DISABLED",
					     "--loose-skip-ssl", NULL };
	static const char *const by_default[] = { "--user=root", NULL };
	const char *const encrypted[] = { arena_printf(poll->arena, "--user=%s", text_or(user, "")),
					  "--loose-ssl", "--loose-ssl-mode=REQUIRED", NULL };
	const struct mysql_memory *memory = poll->memory;
	const char *const *more = plain;
	if (wants_tls)
		more = encrypted;
	else if (same_text(user, "root") && !memory->has_tls_failed)
		more = by_default;
	return program_join_arguments(common, ARRAY_SIZE(common), more, poll->arena);
}

static enum sql_outcome mysql_try_login(struct datastore_poll *poll, const char *user,
					const char *password, bool wants_tls)
{
	const char *const *arguments = mysql_make_arguments(poll, user, wants_tls);
	const char *const environment[] = { arena_printf(poll->arena, "MYSQL_PWD=%s", password),
					    LOGIN_CLIENT_NO_AUTHORITIES, NULL };
	const struct login_program program = { .names = "{mariadb,mysql}",
					       .directories = "",
					       .can_use_container = true,
					       .socket = "socket",
					       .arguments = arguments,
					       .environment = environment };
	const struct sql_login login = { .socket = mysql_find_socket(poll->target),
					 .user = user,
					 .may_lock_out = user != NULL && mysql_may_lock_out(poll),
					 .program = password[0] == '\0' ? NULL : &program,
					 .memory_size = sizeof(struct mysql_memory),
					 .talk = mysql_talk };
	return sql_login_attempt(poll, &login,
				 denials_key(poll->target, text_or(user, ""), password));
}

/* A Unix socket counts as a secure transport, so most accounts can do without TLS. */
static enum sql_outcome mysql_try_known(struct datastore_poll *poll,
					const struct mysql_login *login)
{
	const struct mysql_memory *memory = poll->memory;
	const bool had_tls_failed = memory->has_tls_failed;
	const enum sql_outcome outcome =
		mysql_try_login(poll, login->user, login->password, login->wants_tls);
	if (login->wants_tls || memory->has_tls_failed == had_tls_failed)
		return outcome;
	return mysql_try_login(poll, login->user, login->password, false);
}

/* "root" if it is likely to log in by its user ID, or else NULL. */
static const char *mysql_find_socket_user(const struct datastore_poll *poll,
					  const struct vec *logins)
{
	VEC_FOREACH (const struct mysql_login, login, logins) {
		if (strcmp(login->user, "root") == 0)
			return NULL;
	}
	struct mysql_memory *memory = poll->memory;
	if (!memory->has_examined_root)
		memory->root_may_use_socket = mysql_root_may_use_socket(poll->target, poll->arena);
	memory->has_examined_root = true;
	return memory->root_may_use_socket ? "root" : NULL;
}

/* Whether another login could fare better. */
static bool mysql_is_shut_out(enum sql_outcome outcome)
{
	return outcome == SQL_DENIED || outcome == SQL_REFUSED || outcome == SQL_UNSUPPORTED;
}

/* Whether root could see more than the user who has just logged in. */
static bool mysql_should_prefer_root(const struct datastore_poll *poll, const char *user,
				     const char *socket_user)
{
	const struct mysql_memory *memory = poll->memory;
	if (memory->prefers_root || strcmp(user, "root") == 0)
		return false;
	return !memory->counts_empty_password ||
	       (socket_user != NULL && poll->report.access == DATASTORE_PARTLY_CHECKED);
}

/* Under a lockout policy, an account gets only its first password, and never an empty one. */
static bool mysql_is_risky(const struct datastore_poll *poll, const struct vec *logins,
			   const struct mysql_login *login)
{
	bool is_guess = login->password[0] == '\0';
	for (const struct mysql_login *tried = logins->items; tried < login; tried++)
		is_guess |= tried->password[0] != '\0' && strcmp(tried->user, login->user) == 0;
	return is_guess && mysql_may_lock_out(poll);
}

/* If all are shut out, `denial` says what is missing. */
static enum sql_outcome mysql_try_logins(struct datastore_poll *poll, const struct vec *logins,
					 enum datastore_access *denial)
{
	struct mysql_memory *memory = poll->memory;
	const char *socket_user = mysql_find_socket_user(poll, logins);
	if (memory->prefers_root) {
		const enum sql_outcome outcome = mysql_try_login(poll, socket_user, "", false);
		if (!mysql_is_shut_out(outcome))
			return outcome;
	}
	VEC_FOREACH (const struct mysql_login, login, logins) {
		if (mysql_is_risky(poll, logins, login))
			continue;
		const enum sql_outcome outcome = mysql_try_known(poll, login);
		if (outcome == SQL_OK && mysql_should_prefer_root(poll, login->user, socket_user)) {
			memory->prefers_root = true;
			return mysql_try_logins(poll, logins, denial);
		}
		if (!mysql_is_shut_out(outcome))
			return outcome;
		*denial = sql_to_access(outcome);
	}
	return mysql_try_login(poll, socket_user, "", false);
}

static size_t mysql_count_sockets(const struct datastore_poll *poll)
{
	struct vec sockets = { 0 };
	process_list_sockets(poll->target->pid, poll->arena, &sockets);
	const size_t count = sockets.count;
	vec_done(&sockets);
	return count;
}

static enum sql_outcome mysql_connect(struct datastore_poll *poll, enum datastore_access *denial)
{
	struct mysql_memory *memory = poll->memory;
	/* Counting is costly, so it begins only after a refusal. */
	const size_t sockets = memory->refusal.at_ms == 0 ? 0 : mysql_count_sockets(poll);
	if (trend_refusal_stands(&memory->refusal, sockets, clock_mono_ms()))
		return SQL_FULL;
	struct vec logins = { 0 };
	mysql_logins_find(poll->target, poll->arena, &logins);
	const enum sql_outcome outcome = mysql_try_logins(poll, &logins, denial);
	vec_done(&logins);
	memory->refusal =
		(struct trend_refusal){ outcome == SQL_FULL ? clock_mono_ms() : 0, sockets };
	return outcome;
}

static enum datastore_access mysql_poll(struct datastore_poll *poll)
{
	if (geteuid() != 0)
		return DATASTORE_NEEDS_ROOT;
	if (mysql_find_socket(poll->target) == NULL)
		return DATASTORE_UNSUPPORTED;
	enum datastore_access denial =
		poll->target->may_log_in ? DATASTORE_NO_CREDENTIALS : DATASTORE_NEEDS_LOGIN;
	const enum sql_outcome outcome = mysql_connect(poll, &denial);
	if (outcome == SQL_DENIED || outcome == SQL_REFUSED)
		return denial;
	if (outcome == SQL_FULL)
		mysql_report_full(poll);
	return outcome == SQL_OK ? poll->report.access : sql_to_access(outcome);
}

const struct datastore_driver mysql_driver = { sizeof(struct mysql_memory), mysql_poll };
