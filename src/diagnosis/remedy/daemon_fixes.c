/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Suggests the manual steps for a database or broker fault, such as ending a blocking session. */

#include "diagnosis/remedy/daemon_fixes.h"

#include <inttypes.h>
#include <libgen.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/daemon_faults.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/names.h"
#include "model/units/log_step.h"

#define ARGUMENTS_MAX 5
#define WORDS_MAX     24

enum daemon_fix_form {
	DAEMON_FIX_LOOK,
	DAEMON_FIX_RUN,
	DAEMON_FIX_OPEN, /* it changes the setting that the condition names, and so lets writes in */
	DAEMON_FIX_END_SESSION, /* its argument is followed by the session's ID in parentheses */
	DAEMON_FIX_MANUAL,
};

/* Each row that fits is a step. Its text follows "on HOST, ". */
static const struct daemon_fix {
	enum reason_kind reason;
	enum daemon_fix_form form;
	const char *profile; /* NULL: any */
	const char *text;
	const char *arguments[ARGUMENTS_MAX]; /* for the application's client */
} fixes[] = {
	{ REASON_READ_ONLY,
	  DAEMON_FIX_OPEN,
	  "MySQL",
	  "turn off read_only",
	  { "SET GLOBAL read_only = OFF" } },
	{ REASON_READ_ONLY,
	  DAEMON_FIX_OPEN,
	  "PostgreSQL",
	  "turn off default_transaction_read_only",
	  { "ALTER SYSTEM SET default_transaction_read_only = off", "-c",
	    "SELECT pg_reload_conf()" } },
	{ REASON_READ_ONLY,
	  DAEMON_FIX_MANUAL,
	  NULL,
	  "leave the server read-only until you know that no other copy is the primary",
	  { 0 } },
	{ REASON_REJECTING,
	  DAEMON_FIX_OPEN,
	  "MySQL",
	  "accept queries again",
	  { "SET GLOBAL wsrep_reject_queries = NONE" } },
	{ REASON_REJECTING,
	  DAEMON_FIX_OPEN,
	  "MySQL",
	  "leave offline mode",
	  { "SET GLOBAL offline_mode = OFF" } },
	{ REASON_REJECTING,
	  DAEMON_FIX_LOOK,
	  "Redis",
	  "show how many replicas are connected",
	  { "info", "replication" } },
	{ REASON_REJECTING,
	  DAEMON_FIX_MANUAL,
	  NULL,
	  "find out from its log why it is not ready for clients",
	  { 0 } },

	{ REASON_PARTITIONED,
	  DAEMON_FIX_LOOK,
	  "MySQL",
	  "show the members that it sees",
	  { "SHOW STATUS LIKE \"wsrep%\"" } },
	{ REASON_PARTITIONED,
	  DAEMON_FIX_MANUAL,
	  "MySQL",
	  "restore the connection to the other members; bootstrap only if you know that none "
	  "of them is Primary",
	  { 0 } },
	{ REASON_PARTITIONED,
	  DAEMON_FIX_LOOK,
	  "RabbitMQ",
	  "show the partitions",
	  { "cluster_status" } },
	{ REASON_PARTITIONED,
	  DAEMON_FIX_MANUAL,
	  "RabbitMQ",
	  "restore the connection to the other members, then restart those on the side whose "
	  "changes can be lost",
	  { 0 } },

	{ REASON_DONOR,
	  DAEMON_FIX_LOOK,
	  "MySQL",
	  "look for a backup or a state transfer",
	  { "SHOW PROCESSLIST" } },
	{ REASON_DONOR,
	  DAEMON_FIX_MANUAL,
	  "MySQL",
	  "let a backup or state transfer finish; without one, release the read lock or turn off "
	  "wsrep_desync",
	  { 0 } },
	{ REASON_FLOW_CONTROL,
	  DAEMON_FIX_LOOK,
	  "MySQL",
	  "show what replication is waiting for",
	  { "SHOW PROCESSLIST" } },
	{ REASON_FLOW_CONTROL,
	  DAEMON_FIX_MANUAL,
	  "MySQL",
	  "end the lock or load that is delaying replication",
	  { 0 } },

	{ REASON_CONNECTIONS_FULL,
	  DAEMON_FIX_LOOK,
	  "MySQL",
	  "show who has the connections",
	  { "SHOW PROCESSLIST" } },
	{ REASON_CONNECTIONS_FULL,
	  DAEMON_FIX_LOOK,
	  "PostgreSQL",
	  "show who has the connections",
	  { "SELECT usename, client_addr, state, count(*) FROM pg_stat_activity GROUP BY 1, 2, "
	    "3" } },
	{ REASON_CONNECTIONS_FULL,
	  DAEMON_FIX_MANUAL,
	  NULL,
	  "close the unneeded connections, or raise the limit",
	  { 0 } },

	{ REASON_LOCKED, DAEMON_FIX_LOOK, "MySQL", "show the sessions", { "SHOW PROCESSLIST" } },
	{ REASON_LOCKED,
	  DAEMON_FIX_LOOK,
	  "PostgreSQL",
	  "show who is blocking whom",
	  { "SELECT pid, pg_blocking_pids(pid), usename, state, xact_start FROM "
	    "pg_stat_activity" } },
	{ REASON_LOCKED,
	  DAEMON_FIX_END_SESSION,
	  "PostgreSQL",
	  "end the blocking session, which rolls back its transaction",
	  { "SELECT pg_terminate_backend" } },
	{ REASON_LOCKED,
	  DAEMON_FIX_MANUAL,
	  "Redis",
	  "let the failover finish; only without one, end the pause with CLIENT UNPAUSE",
	  { 0 } },
	{ REASON_LOCKED,
	  DAEMON_FIX_MANUAL,
	  "MySQL",
	  "end the blocking backup or transaction, or restore the replica that commits wait for",
	  { 0 } },
	{ REASON_LOCKED,
	  DAEMON_FIX_MANUAL,
	  "PostgreSQL",
	  "end the blocking transaction, or restore the standby that commits wait for",
	  { 0 } },

	{ REASON_MEMORY_ALARM,
	  DAEMON_FIX_LOOK,
	  "RabbitMQ",
	  "show the memory use and its limit",
	  { "status" } },
	{ REASON_MEMORY_ALARM,
	  DAEMON_FIX_MANUAL,
	  "RabbitMQ",
	  "drain the longest queues, or raise vm_memory_high_watermark",
	  { 0 } },
	{ REASON_DISK_ALARM,
	  DAEMON_FIX_LOOK,
	  "RabbitMQ",
	  "show the free space and its limit",
	  { "status" } },
	{ REASON_DISK_ALARM,
	  DAEMON_FIX_MANUAL,
	  "RabbitMQ",
	  "free up space in the data directory, or lower disk_free_limit",
	  { 0 } },

	{ REASON_NO_MEMORY, DAEMON_FIX_LOOK, "Redis", "show the memory use", { "info", "memory" } },
	{ REASON_NO_MEMORY,
	  DAEMON_FIX_MANUAL,
	  "Redis",
	  "raise maxmemory, or delete unneeded keys",
	  { 0 } },
	{ REASON_CANNOT_SAVE,
	  DAEMON_FIX_LOOK,
	  "Redis",
	  "show the data directory",
	  { "config", "get", "dir" } },
	{ REASON_CANNOT_SAVE,
	  DAEMON_FIX_MANUAL,
	  "Redis",
	  "check the space and permissions of the data directory; a restart would lose the unsaved "
	  "data",
	  { 0 } },
	{ REASON_CANNOT_SAVE, DAEMON_FIX_RUN, "Redis", "save again", { "bgsave" } },

	{ REASON_NO_RESPONSE,
	  DAEMON_FIX_MANUAL,
	  NULL,
	  "check its log, its storage and the load, and end any command that is blocking it",
	  { 0 } },
	{ REASON_NO_MAJORITY,
	  DAEMON_FIX_LOOK,
	  "RabbitMQ",
	  "show the running members",
	  { "cluster_status" } },
	{ REASON_NO_MAJORITY,
	  DAEMON_FIX_MANUAL,
	  NULL,
	  "restore the connection to the other members, or start them",
	  { 0 } },

	{ REASON_DETACHED,
	  DAEMON_FIX_MANUAL,
	  NULL,
	  "unless it was promoted, fix what has stopped replication, and resume it",
	  { 0 } },
	{ REASON_LAGGING,
	  DAEMON_FIX_MANUAL,
	  NULL,
	  "check for paused replay, locks and a slow disk or link; do not promote it meanwhile",
	  { 0 } },
};

/* The first step for anything about replication or roles. */
static const struct daemon_fix replication_looks[] = {
	{ .profile = "MySQL", .arguments = { "SHOW SLAVE STATUS", "--vertical" } },
	{ .profile = "PostgreSQL",
	  .arguments = { "SELECT pg_is_in_recovery(), pg_last_wal_receive_lsn(), "
			 "pg_last_wal_replay_lsn()" } },
	{ .profile = "Redis", .arguments = { "info", "replication" } },
};

struct daemon_fix_line {
	const char *words[WORDS_MAX];
	size_t count;
};

static void daemon_fixes_append(struct daemon_fix_line *line, const char *const *words,
				size_t count)
{
	for (size_t i = 0; i < count && words[i] != NULL; i++)
		line->words[line->count++] = words[i];
}

#define APPEND(line, ...) daemon_fixes_append((line), REMEDY_WORDS(__VA_ARGS__))

/* The command that reaches a server from its host, up to the statement. */
static struct daemon_fix_line daemon_fixes_client(const struct daemon_fault *a, struct arena *arena)
{
	const struct datastore_report *report = a->datastore.report;
	const struct network_daemon *daemon =
		a->daemon == NULL ? &(struct network_daemon){ 0 } : a->daemon;
	const char *port = arena_printf(arena, "%" PRId64, datastore_local_port(report));
	const char *address = datastore_local_address(report);
	const bool is_postgresql = same_text(report->profile, "PostgreSQL");
	struct daemon_fix_line line = { .count = 0 };
	if (daemon->container != NULL && text_is_choice("podman|docker", daemon->engine))
		APPEND(&line, daemon->engine, "exec",
		       is_postgresql ? "--user=postgres" : "--user=root", daemon->container);
	else if (is_postgresql)
		APPEND(&line, "runuser", "--user=postgres", "--");

	if (is_postgresql) {
		APPEND(&line, "psql");
		if (report->socket != NULL)
			APPEND(&line, "-h", dirname(arena_strdup(arena, report->socket)));
		APPEND(&line, "-p", port, "-c");
	} else if (reports_has(report, PROFILE_MYSQL_PROTOCOL)) {
		APPEND(&line, same_text(daemon->program, "mariadbd") ? "mariadb" : "mysql");
		/* Only the socket lets root in without a password. */
		if (report->socket != NULL)
			APPEND(&line, "-S", report->socket);
		else if (datastore_local_port(report) !=
			 profile_with(PROFILE_MYSQL_PROTOCOL)->ports[0])
			APPEND(&line, "-h", address, "-P", port);
		APPEND(&line, "-e");
	} else if (same_text(report->profile, "Redis")) {
		APPEND(&line,
		       same_text(daemon->program, "valkey-server") ? "valkey-cli" : "redis-cli",
		       "-h", address, "-p", port);
	} else {
		APPEND(&line, "rabbitmqctl");
	}
	return line;
}

static struct remedy_step daemon_fixes_manual_step(const struct daemon_fault *a, const char *text,
						   struct arena *arena)
{
	const char *host = a->datastore.host->name;
	struct remedy_step step = remedy_manual(MANUAL_REPAIR_DATABASE, daemon_faults_name(a), host,
						arena_printf(arena, "on %s, %s", host, text));
	step.goal = GOAL_PROBLEM_GONE;
	return step;
}

static struct remedy_step daemon_fixes_command(const struct daemon_fault *a,
					       const struct daemon_fix *fix, struct arena *arena)
{
	const char *host = a->datastore.host->name;
	const char *text = arena_printf(arena, "on %s, %s", host,
					text_or(fix->text, "show the state of replication"));
	struct daemon_fix_line line = daemon_fixes_client(a, arena);
	if (fix->form == DAEMON_FIX_END_SESSION)
		APPEND(&line, arena_printf(arena, "%s(%" PRId64 ")", fix->arguments[0],
					   a->condition->session));
	else
		daemon_fixes_append(&line, fix->arguments, ARGUMENTS_MAX);
	const enum remedy_risk risk =
		fix->form == DAEMON_FIX_END_SESSION ? REMEDY_RISK_DATA : REMEDY_RISK_STOPS;
	struct remedy_step step =
		fix->form == DAEMON_FIX_LOOK
			? remedy_inspect(arena, host, text, line.words, line.count)
			: remedy_run(arena, risk, host, text, line.words, line.count);
	if (same_text(a->datastore.report->profile, "Redis"))
		step.note = "a password needs the askpass option";
	return step;
}

static bool daemon_fixes_fits(const struct daemon_fault *a, const struct daemon_fix *fix)
{
	if (fix->reason != a->kind->reason ||
	    !same_or_any(fix->profile, a->datastore.report->profile))
		return false;
	if (fix->form == DAEMON_FIX_END_SESSION)
		return a->condition->session > 0;
	if (fix->form != DAEMON_FIX_OPEN)
		return true;
	return a->opening == DAEMON_OPENING_SAFE && a->condition->subject != NULL &&
	       text_has_word(fix->arguments[0], a->condition->subject);
}

/* The instance that Pacemaker has promoted on a primary's host, or NULL. */
static const struct pcmk_resource *daemon_fixes_find_promoted(const struct cluster *c,
							      const struct daemon_fault *a)
{
	if (a->leaf == CLUSTER_NONE || a->datastore.report->role != DATASTORE_PRIMARY)
		return NULL;
	const size_t unit = pcmk_unit(c->pacemaker, a->leaf);
	for (size_t i = unit, end = pcmk_subtree_end(c->pacemaker, unit); i < end; i++) {
		const struct pcmk_resource *r = &c->pacemaker->resources[i];
		if (r->id != NULL && r->role == PCMK_ROLE_PROMOTED &&
		    bundle_is_on(c, r, a->datastore.host->name))
			return r;
	}
	return NULL;
}

static void daemon_fixes_append_script(struct bytes *script, const char *before,
				       const char *const *words, size_t count)
{
	bytes_append_string(script, before);
	for (size_t i = 0; i < count; i++) {
		bytes_append_string(script, " ");
		bytes_append_quoted(script, words[i]);
	}
}

/* Only the scheduler knows every reason for a demotion that has not begun, and its wait also
 * succeeds after a switchover. The check is part of the command, so that it cannot be skipped or
 * grow stale. */
static void daemon_fixes_guard(const struct cluster *c, const struct daemon_fault *a,
			       struct remedy_step *step, struct arena *arena)
{
	const struct pcmk_resource *r = daemon_fixes_find_promoted(c, a);
	if (r == NULL)
		return;
	struct bytes script = { 0 };
	bytes_append_string(&script, "crm_resource --wait && ");
	daemon_fixes_append_script(&script, "crm_resource --locate -r",
				   REMEDY_WORDS(arena_strndup(arena, r->id, name_base_len(r->id))));
	bytes_append_string(&script, " | ");
	daemon_fixes_append_script(
		&script, "grep -F",
		REMEDY_WORDS("-e", arena_printf(arena, ": %s Promoted", r->nodes[0]), "-e",
			     arena_printf(arena, ": %s Master", r->nodes[0])));
	daemon_fixes_append_script(&script, " || { echo not promoted; exit 1; };",
				   step->words.items, step->words.count);
	const char *const words[] = { "sh", "-c", arena_take(arena, &script) };
	step->words = remedy_copy_argv(arena, words, ARRAY_SIZE(words));
	step->text = arena_printf(arena, "%s if it is still promoted", step->text);
}

static void daemon_fixes_add_disk(const struct daemon_fault *a, struct remedy *steps,
				  struct arena *arena)
{
	const char *host = a->datastore.host->name;
	const char *mount = daemon_faults_mount(a);
	const enum unwritable state = a->daemon->unwritable;
	struct remedy_step repair;
	if (state == UNWRITABLE_FULL || state == UNWRITABLE_NO_INODES) {
		remedy_add(steps, arena,
			   REMEDY_LOOK(arena, host,
				       arena_printf(arena, "show what is filling %s on %s", mount,
						    host),
				       "du", "-x", state == UNWRITABLE_FULL ? "-ah" : "--inodes",
				       "--max-depth=2", "--", mount));
		repair = remedy_manual(
			MANUAL_FREE_SPACE, mount, host,
			arena_printf(arena, "free up space in %s on %s", mount, host));
	} else {
		remedy_add(steps, arena,
			   log_step_make(arena, host,
					 arena_printf(arena, "look for I/O errors on %s", host),
					 &log_step_kernel_warnings));
		repair = remedy_manual(MANUAL_REPAIR_STORAGE, mount, host,
				       arena_printf(arena,
						    "repair %s on %s, and remount it read-write",
						    mount, host));
	}
	repair.goal = GOAL_PROBLEM_GONE;
	remedy_add(steps, arena, repair);
}

/* NULL unless a server has the wrong role. */
static const char *daemon_fixes_role_text(const struct daemon_fault *a, struct arena *arena)
{
	const enum reason_kind reason = a->kind->reason;
	if (a->kind->code == PROBLEM_TWO_PRIMARIES)
		return arena_printf(
			arena,
			"save any data that only this server has, then make it a replica of %s",
			a->primary);
	if (a->primary != NULL && (reason == REASON_WRONG_ROLE || reason == REASON_READ_ONLY))
		return arena_printf(
			arena,
			"leave the server read-only, and send its clients to the primary on %s",
			a->primary);
	if (reason == REASON_WRONG_ROLE)
		return "send the clients to the primary; promote this replica only if that one "
		       "cannot return";
	return NULL;
}

/* Whether the steps for a fault may let writes in, or change a role. */
static bool daemon_fixes_is_about_roles(const struct daemon_fault *a)
{
	const enum reason_kind reason = a->kind->reason;
	return reason == REASON_READ_ONLY || reason == REASON_REJECTING ||
	       reason == REASON_WRONG_ROLE;
}

void daemon_fixes_add(const struct cluster *c, const struct daemon_fault *a, bool is_idle,
		      struct remedy *steps, struct arena *arena)
{
	if (daemon_faults_mount(a) != NULL)
		daemon_fixes_add_disk(a, steps, arena);
	if (a->datastore.report == NULL)
		return;
	const bool is_early =
		daemon_fixes_is_about_roles(a) && (!is_idle || a->opening == DAEMON_OPENING_EARLY);
	if (is_early)
		remedy_add(
			steps, arena,
			remedy_wait(GOAL_PROBLEM_GONE, NULL,
				    arena_printf(arena,
						 "wait for Pacemaker, which may be changing the "
						 "role of %s on %s",
						 daemon_faults_name(a), a->datastore.host->name)));
	const char *role_text = daemon_fixes_role_text(a, arena);
	for (size_t i = 0; i < ARRAY_SIZE(replication_looks); i++) {
		if ((role_text != NULL || a->kind->code == PROBLEM_REPLICA_BEHIND) &&
		    same_text(replication_looks[i].profile, a->datastore.report->profile))
			remedy_add(steps, arena,
				   daemon_fixes_command(a, &replication_looks[i], arena));
	}
	if (role_text != NULL)
		remedy_add(steps, arena, daemon_fixes_manual_step(a, role_text, arena));
	for (const struct daemon_fix *fix = fixes; fix < fixes + ARRAY_SIZE(fixes); fix++) {
		if (!daemon_fixes_fits(a, fix) || (is_early && fix->form == DAEMON_FIX_OPEN))
			continue;
		struct remedy_step step = fix->form == DAEMON_FIX_MANUAL
						  ? daemon_fixes_manual_step(a, fix->text, arena)
						  : daemon_fixes_command(a, fix, arena);
		if (fix->form == DAEMON_FIX_OPEN)
			daemon_fixes_guard(c, a, &step, arena);
		remedy_add(steps, arena, step);
		/* The remaining rows are for a setting that is unknown. */
		if (fix->form == DAEMON_FIX_OPEN)
			return;
	}
}
