/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the logs that the node reader follows, and reports the new errors in each. */

#include "helpers/log_watch.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/log_access.h"
#include "helpers/log_follow.h"
#include "helpers/proc/remote_mounts.h"
#include "model/network/declared.h"
#include "model/units/log_tally.h"

#define LOGS_MAX   16
#define QUOTE_SIZE 400

/* A single check needs the samples in the first document. Later, they delay the heartbeat. */
#define FIRST_SAMPLES_MS 700
#define LATER_SAMPLES_MS 100

/* Programs on a host without haproxy.cfg that HAProxy rarely reaches in TCP mode. */
#define UNLIKELY "ssh|systemd|rpc|pcsd|nginx|apache2|httpd|haproxy|pacemaker|corosync"

struct watched_log {
	struct log_follow follow;
	struct log_tally *tally; /* NULL: it is on a network file system, which could hang */
	char *name;
	int64_t wanted_ms; /* monotonic: when its daemon last listened */
};

static bool log_watch_is_tcp_port(const struct network_facts *facts, int64_t port)
{
	for (size_t i = 0; i < facts->declared_count; i++) {
		const struct declared_proxy *proxy = &facts->declared[i];
		for (size_t k = 0; !proxy->is_http && k < proxy->server_count; k++) {
			if (proxy->servers[k].port == port)
				return true;
		}
	}
	return false;
}

static bool log_watch_may_serve(const struct network_facts *facts,
				const struct network_daemon *daemon,
				const struct network_endpoint *at)
{
	const char *name = text_or(daemon->program, text_or(daemon->unit, ""));
	if (facts->declared_count > 0)
		return !text_has_prefix(name, "haproxy") && log_watch_is_tcp_port(facts, at->port);
	return !text_has_prefix_of("127.|::1|/", at->address) &&
	       !text_has_prefix_of(UNLIKELY, name);
}

static void log_watch_drop(struct watched_log *log)
{
	log_follow_done(&log->follow);
	if (log->tally != NULL)
		log_tally_done(log->tally);
	free(log->tally);
	free(log->name);
}

/* A log stays while its daemon restarts, and so does what is usual in it. NULL: there are too many. */
static struct watched_log *log_watch_get(struct log_watch *watch, enum log_form form,
					 const char *name, struct arena *arena)
{
	VEC_FOREACH (struct watched_log, log, &watch->logs) {
		if (same_text(log->name, name))
			return log;
	}
	if (watch->logs.count == LOGS_MAX)
		return NULL;
	struct watched_log *log = vec_add(&watch->logs, sizeof(*log));
	log->name = xstrdup(name);
	log->follow = (struct log_follow){ .form = form, .name = log->name };
	const struct remote_mounts mounts = remote_mounts_read(getpid(), arena);
	if (form == LOG_JOURNAL || !remote_mounts_contain(&mounts, name, arena)) {
		log->tally = xcalloc(1, sizeof(*log->tally));
		log->tally->start_ms = clock_wall_ms();
	}
	return log;
}

/* Nothing drains the journalctl of a log that this round has skipped. A blocked one would keep
 * deleted journal files open. */
static void log_watch_release(struct log_watch *watch, int64_t round_ms)
{
	struct watched_log *logs = watch->logs.items;
	for (size_t i = watch->logs.count; i-- > 0;) {
		if (logs[i].wanted_ms < round_ms)
			log_follow_done(&logs[i].follow);
		if (round_ms - logs[i].wanted_ms < LOG_TALLY_PAST_MS)
			continue;
		log_watch_drop(&logs[i]);
		logs[i] = logs[--watch->logs.count];
	}
}

struct log_watch_round {
	struct log_watch *watch;
	struct arena *arena;
	int64_t journals_ms; /* monotonic deadlines for samples */
	int64_t files_ms; /* later, so that a slow journal leaves time for them */
	struct vec reports; /* struct network_log */
};

static void log_watch_read(const struct log_watch_round *round, struct watched_log *log)
{
	struct log_read read = { .arena = arena_new(),
				 .from_ms = clock_wall_ms() - LOG_TALLY_PAST_MS };
	struct vec records = { 0 };
	log_follow_read(&log->follow,
			log->follow.form == LOG_FILE ? round->files_ms : round->journals_ms, &read);
	log_record_split(&read.lines, NULL, read.arena, &records);
	VEC_FOREACH (const struct log_record, record, &records)
		log_tally_add(log->tally, record, read.arena);
	vec_done(&records);
	vec_done(&read.lines);
	arena_free(read.arena);
}

static void log_watch_add(struct log_watch_round *round, const struct network_daemon *daemon,
			  enum log_form form, const char *name)
{
	struct watched_log *log = log_watch_get(round->watch, form, name, round->arena);
	if (log == NULL)
		return;
	log->wanted_ms = clock_mono_ms();
	if (log->tally == NULL)
		return;
	log_watch_read(round, log);
	if (!log->follow.is_readable)
		return;
	const struct log_tally_result result = log_tally_read(log->tally, clock_wall_ms());
	struct network_log report = { .sockets = daemon->sockets,
				      .socket_count = daemon->socket_count,
				      .count = result.count % INT32_MAX,
				      .rate = MIN(result.rate, INT32_MAX) };
	if (result.text != NULL)
		report.line = log_access_clean(result.text, strlen(result.text),
					       arena_alloc(round->arena, QUOTE_SIZE), QUOTE_SIZE);
	VEC_PUSH(&round->reports, struct network_log, report);
}

static void log_watch_add_daemon(struct log_watch_round *round, const struct host_scan *scan,
				 const struct network_daemon *daemon)
{
	if (daemon->unit != NULL && daemon->shared_unit == SHARED_UNIT_NONE) {
		host_scan_as_root(scan);
		log_watch_add(round, daemon, LOG_JOURNAL, daemon->unit);
	}
	for (size_t i = 0; i < daemon->logs.count; i++) {
		if (!log_access_is_of_clients(daemon->logs.items[i]))
			log_watch_add(round, daemon, LOG_FILE, daemon->logs.items[i]);
	}
}

void log_watch_report(struct log_watch *watch, const struct host_scan *scan, struct arena *arena,
		      struct network_facts *facts)
{
	if (watch->is_off)
		return;
	const int64_t begun_ms = clock_mono_ms();
	const int64_t limit_ms = watch->has_reported ? LATER_SAMPLES_MS : FIRST_SAMPLES_MS;
	struct log_watch_round round = { .watch = watch,
					 .arena = arena,
					 .journals_ms = begun_ms + limit_ms,
					 .files_ms = begun_ms + 2 * limit_ms };
	watch->has_reported = true;
	for (size_t i = 0; i < facts->daemon_count; i++) {
		const struct network_daemon *daemon = &facts->daemons[i];
		size_t k = 0;
		while (k < daemon->socket_count &&
		       !log_watch_may_serve(facts, daemon, &daemon->sockets[k].at))
			k++;
		if (k < daemon->socket_count)
			log_watch_add_daemon(&round, scan, daemon);
	}
	log_watch_release(watch, begun_ms);
	facts->log_count = round.reports.count;
	facts->logs = vec_give(&round.reports, sizeof(*facts->logs), arena);
}
