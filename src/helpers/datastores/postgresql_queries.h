/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All that holter sends to PostgreSQL 10 or later. A column of a later version is read through
 * to_jsonb(), which makes it NULL where it is missing. WAL positions are in bytes. */

#pragma once

/* The search path keeps a user's functions from running as the superuser. A standby refuses
 * serializable transactions. */
#define POSTGRESQL_SETTINGS \
	"SET search_path = pg_catalog; SET statement_timeout = '2s';" \
	"SET default_transaction_isolation = 'read committed'"

#define POSTGRESQL_PRIVILEGES \
	"SELECT pg_has_role('pg_monitor', 'USAGE') AS sees_all," \
	" current_setting('is_superuser') AS is_superuser"

/* Where all statements are logged, this one stands for the 3 kB that follow. It takes a superuser. */
#define POSTGRESQL_QUIET "SET log_statement=none;SET log_min_duration_statement=-1"

/* Applications wait for advisory locks by design, and CREATE INDEX CONCURRENTLY for virtualxid. */
#define POSTGRESQL_IS_WAITING \
	" backend_type = 'client backend' AND wait_event_type = 'Lock'" \
	" AND wait_event NOT IN ('advisory', 'virtualxid') "

#define POSTGRESQL_A_WHILE_AGO " now() - interval '1s' "
#define POSTGRESQL_LONG_AGO    " now() - interval '5s' "

/* One read-only database or role is ordinary, so it takes all databases; postgres counts only if
 * there is no other. pg_settings is costly, and is read only if this session is read-only. */
#define POSTGRESQL_IS_READ_ONLY \
	"SELECT bool_and(coalesce(" \
	"  (SELECT split_part(item, '=', 2)::bool FROM pg_db_role_setting, unnest(setconfig) item" \
	"   WHERE setdatabase = d.oid AND setrole = 0" \
	"   AND item LIKE 'default_transaction_read_only=%')," \
	"  current_setting('default_transaction_read_only')::bool AND" \
	"  (SELECT source IN ('configuration file', 'command line') FROM pg_settings" \
	"   WHERE name = 'default_transaction_read_only')))" \
	" FROM pg_database d WHERE NOT datistemplate" \
	" GROUP BY datname = 'postgres' ORDER BY datname = 'postgres' LIMIT 1"

#define POSTGRESQL_STATE \
	"SELECT pg_is_in_recovery() AS is_replica, (" POSTGRESQL_IS_READ_ONLY ") AS is_read_only," \
	" current_setting('max_connections') AS max_connections," \
	" current_setting('max_connections')::int" \
	"  - current_setting('superuser_reserved_connections')::int" \
	"  - coalesce(current_setting('reserved_connections', true)::int, 0) AS slots," \
	" count(*) FILTER (WHERE backend_type = 'client backend') AS clients," \
	" count(*) FILTER (WHERE" POSTGRESQL_IS_WAITING ") AS lock_waiters," \
	" min(xact_start) <" POSTGRESQL_A_WHILE_AGO "AS has_old_transaction," \
	" EXISTS (SELECT FROM pg_database WHERE datconnlimit > 0) AS has_limits," \
	" count(*) FILTER (WHERE wait_event = 'SyncRep'" \
	"  AND query_start <" POSTGRESQL_LONG_AGO ") AS commit_waiters," \
	" bool_or(backend_type = 'walsender') AS has_senders," \
	" bool_or(wait_event = 'RecoveryApplyDelay') AS is_delaying," \
	" extract(epoch FROM current_setting('recovery_min_apply_delay', true)::interval)::int" \
	"  AS delay_s," \
	" CASE WHEN pg_is_in_recovery() THEN pg_is_wal_replay_paused() END AS is_paused," \
	" current_setting('primary_conninfo', true) <> ''" \
	"  AND pg_postmaster_start_time() <" POSTGRESQL_LONG_AGO "AS should_stream," \
	" (SELECT status FROM pg_stat_wal_receiver) AS receiver," \
	" (SELECT to_jsonb(r) ->> 'sender_host' FROM pg_stat_wal_receiver r) AS upstream," \
	" CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn()" \
	"  ELSE pg_current_wal_flush_lsn() END - '0/0' AS wal_end," \
	" pg_last_wal_replay_lsn() - '0/0' AS replayed" \
	" FROM pg_stat_get_activity(NULL)"

/* Backups replay nothing, and logical subscribers have a database. Only a replica knows whether it
 * delays its replay on purpose, so the primary looks at what it has received. */
#define POSTGRESQL_FOLLOWERS \
	"SELECT host(client_addr) AS address, flush_lsn - '0/0' AS received" \
	" FROM pg_stat_get_wal_senders() s, pg_stat_get_activity(s.pid)" \
	" WHERE replay_lsn IS NOT NULL AND flush_lsn IS NOT NULL AND datid IS NULL" \
	" AND client_addr IS NOT NULL ORDER BY client_addr, s.pid LIMIT 64"

/* A rejected connection counts as a rollback. A limit of 0 closes a database on purpose. */
#define POSTGRESQL_FULL_DATABASE \
	"SELECT datname, datconnlimit FROM pg_database d WHERE datconnlimit > 0" \
	" AND pg_stat_get_db_xact_rollback(oid) > 0 AND datconnlimit <=" \
	"  (SELECT count(*) FROM pg_stat_get_activity(NULL) WHERE datid = d.oid" \
	"   AND backend_type = 'client backend' AND pid <> pg_backend_pid())" \
	" ORDER BY datname LIMIT 1"

/* Follows the longest wait to the head of its chain. A prepared transaction has process ID 0. */
#define POSTGRESQL_BLOCKER \
	"WITH RECURSIVE waits AS (" \
	"  SELECT pid, CASE WHEN to_jsonb(l) ? 'waitstart'" \
	"   THEN (to_jsonb(l) ->> 'waitstart')::timestamptz ELSE query_start END AS since" \
	"  FROM pg_locks l JOIN pg_stat_activity USING (pid)" \
	"  WHERE NOT granted AND" POSTGRESQL_IS_WAITING ")," \
	" chain(pid) AS (" \
	"  SELECT unnest(pg_blocking_pids((SELECT pid FROM waits ORDER BY since LIMIT 1)))" \
	"  UNION SELECT unnest(pg_blocking_pids(pid)) FROM chain)" \
	" SELECT pid, usename, (SELECT count(*) FROM waits) AS waiters," \
	"  (SELECT count(*) FROM waits WHERE since <" POSTGRESQL_LONG_AGO ") AS lasting," \
	"  xact_start, coalesce(xact_start <" POSTGRESQL_A_WHILE_AGO ", pid = 0) AS is_old," \
	"  CASE pid WHEN 0 THEN 'prepared transaction' ELSE state END AS state" \
	" FROM chain LEFT JOIN pg_stat_activity USING (pid)" \
	" WHERE pg_blocking_pids(pid) = '{}' ORDER BY xact_start, pid LIMIT 1"
