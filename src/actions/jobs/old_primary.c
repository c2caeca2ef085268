/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Job stages that remove PGSQL.lock once a former PostgreSQL primary can safely rejoin. */

#include "actions/jobs/old_primary.h"

#include <string.h>

#include "actions/commands/lookup.h"
#include "actions/jobs/list.h"
#include "actions/jobs/recover.h"
#include "actions/jobs/values.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/tri.h"

/* Runs a script as the database's user, whose password file the replication uses, too. $1: the data directory, $2: the address of the
 * primary, $3: the replication user, $4: pg_ctl, $5: the directory of the lock. The scripts must not have braces, which mark values. */
#define AS_POSTGRES(script) \
	"runuser -u {pgdba} -- sh -c 'cd /; PATH=\"$(dirname \"$4\"):$PATH\"; " script \
	"' holter {pgdata} {master_ip} {repuser} {pgctl} {tmpdir}"

/* n: converts a position such as "0/5000028" to a number. */
#define NUMBER \
	"n() (echo $((0x$(echo \"$1\" | cut -d / -f 1) * 4294967296 + " \
	"0x$(echo \"$1\" | cut -d / -f 2)))); "

/* Reads where the log of the old primary ends, and whether it was shut down. */
#define LOOK_HERE \
	"c=$(LC_ALL=C pg_controldata \"$1\") || exit 2; " \
	"down=$(echo \"$c\" | grep -c \"^Database cluster state: *shut down$\"); " \
	"at=$(echo \"$c\" | sed -n \"s/^Latest checkpoint location: *//p\"); " \
	"old=$(echo \"$c\" | sed -n \"s/^Latest checkpoint.s TimeLineID: *//p\"); "

/* Reads where the new primary left the timeline of the old one: later timelines may have followed. */
#define LOOK_THERE \
	"ask=\"host=$2 user=$3 replication=1 connect_timeout=10\"; " \
	"line=$(psql -XAtc IDENTIFY_SYSTEM \"$ask\" | cut -d \"|\" -f 2); " \
	"[ -n \"$line\" ] || exit 2; " \
	"fork=$(psql -XAtc \"TIMELINE_HISTORY $line\" \"$ask\" | " \
	"sed \"s/^[0-9A-F]*[.]history.//\" | grep \"^$old[^0-9]\" | " \
	"grep -o \"[0-9A-F]*/[0-9A-F]*\" | head -n 1); [ -n \"$fork\" ] || exit 2; "

/* If the address moves before the database stops, the new primary lacks only the record of the shutdown, and nothing that a client
 * wrote. */
#define LOOK_BEHIND \
	"log=$(pg_waldump -p \"$1/pg_wal\" -t \"$old\" -s \"$fork\" -n 1000 2>/dev/null); " \
	"ends=$(echo \"$log\" | tail -n 1 | grep -c CHECKPOINT_SHUTDOWN); " \
	"written=$(echo \"$log\" | grep -Ecv \"^rmgr: (XLOG|Standby) \"); "

/* Prints "follows", "rewinds" (it has diverged, but by no client's writes) or "diverged", with the end of the old primary's data and the point where the new one began. Only reads from
 * both. */
const char old_primary_compare[] = AS_POSTGRES(
	"if [ ! -e \"$5/PGSQL.lock\" ]; then echo follows=yes; exit; fi; " NUMBER LOOK_HERE
		LOOK_THERE LOOK_BEHIND
	"if [ \"$down\" = 1 ] && [ \"$(n \"$at\")\" -lt \"$(n \"$fork\")\" ]; then "
	"echo follows=yes; "
	"elif [ \"$down\" = 1 ] && [ \"$ends\" -gt 0 ] && [ \"$written\" = 0 ]; then "
	"echo rewinds=yes; else echo diverged=yes; fi; echo \"at=$at fork=$fork\"");

#define MANUAL_WAY "back it up, run pg_rewind, then holter job resume --skip"

/* The first check is for a node that was repaired after a failed attempt. */
#define CHECK_DIRECTORY \
	"if pg_ctl -D \"$d\" status >/dev/null 2>&1; then " \
	"echo \"PostgreSQL is running on $d\"; exit 2; fi; " \
	"if mountpoint -q \"$d\"; then echo \"$d is a mount point; " MANUAL_WAY "\"; exit 2; fi; "

/* Removes the partial copy of a killed attempt. Without $d, a copy may be complete, so it stays.
 * The old data tells the size of the new one, to which a tenth is added for the WAL. */
#define CHECK_ROOM \
	"if [ -d \"$d\" ]; then rm -rf -- " \
	"\"$d\".new-[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]; " \
	"need=$(($(du -smx \"$d\" | cut -f 1) * 11 / 10)); " \
	"free=$(df -m --output=avail \"$d/..\" | tail -n 1 | tr -d \" \"); " \
	"if [ \"$free\" -lt \"$need\" ]; then " \
	"echo \"a copy of $d needs $need MiB, but only $free MiB are free; free up space, " \
	"or " MANUAL_WAY "\"; exit 2; fi; fi; "

/* Keeps the old data, since it can have changes that the new primary lacks; pg_rewind would
 * overwrite it. The copy gets its final name when it is complete: the agent, as root, writes into
 * the configuration there. */
const char old_primary_copy[] = AS_POSTGRES(
	"d=$(readlink -f \"$1\") || exit 2; t=$(date +%s); " CHECK_DIRECTORY CHECK_ROOM
	"pg_basebackup -h \"$2\" -U \"$3\" -D \"$d.new-$t\" -X stream -c fast || exit 2; "
	"if [ -e \"$d\" ]; then mv \"$d\" \"$d.old-$t\" || exit 2; "
	"echo \"the old data is kept in $d.old-$t\"; fi; mv \"$d.new-$t\" \"$d\"");

/* Whether a node (NULL: any) is the primary of this application, if that is PostgreSQL with a lock. */
static bool old_primary_is_led(const struct application *a, const char *node)
{
	if (a->agent != AGENT_PGSQL)
		return false;
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].role == APPLICATION_PRIMARY && same_or_any(node, a->nodes[i].node))
			return true;
	}
	return false;
}

bool old_primary_next(const struct cluster *cluster, struct job_values *values)
{
	static const char *const of_last_node[] = { "follows", "rewinds", "diverged", "at",
						    "fork" };
	struct error err;
	const char *names = job_value(values, OLD_PRIMARIES);
	const char *next = text_is_empty(names)
				   ? NULL
				   : arena_strndup(values->arena, names, strcspn(names, " "));
	for (size_t i = 0; i < ARRAY_SIZE(of_last_node); i++)
		job_value_set(values, of_last_node[i], NULL);
	job_value_set(values, OLD_PRIMARY, next);
	job_value_set(values, OLD_PRIMARIES,
		      next == NULL ? NULL : job_words_without(names, next, values->arena));
	return next != NULL &&
	       recover_set_parameters(job_recover_pgsql.recovery, cluster, next, values, &err);
}

void old_primary_set_values(const struct cluster *cluster, struct job_values *values)
{
	struct error err;
	const char *node = job_value(values, JOB_NODE);
	const bool has_rounds = job_value(values, JOB_TODO) != NULL;
	/* The stages run scripts on the node, and a login shows by the boot ID that it has read.
	 * Without a node, the job is only being described. */
	const bool has_login = job_value(values, "boot") != NULL;
	const bool applies = node == NULL ? has_rounds : has_login;

	job_value_set(values, OLD_PRIMARIES, NULL);
	for (size_t i = 0; applies && i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		/* An application without copies has no address of a primary (master_ip). */
		if (!old_primary_is_led(a, node) ||
		    !recover_set_parameters(job_recover_pgsql.recovery, cluster, a->resource,
					    values, &err))
			continue;
		job_value_add(values, OLD_PRIMARIES, a->resource);
		job_value_add(values, JOB_FIXES, a->resource);
		job_value_set(values, "other", "the new primary");
	}
	old_primary_next(cluster, values);
}

bool old_primary_is_barred(const struct cluster *cluster, size_t resource)
{
	const char *id = cluster->resources[resource].pcmk->id;
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		if (old_primary_is_led(a, NULL) && lookup_is_within(cluster, a->resource, id))
			return cluster->resources[resource].pcmk->promotable == TRI_TRUE;
	}
	return false;
}
