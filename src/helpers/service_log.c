/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the log of a unit, container or resource agent, to find why it failed. */

#include "helpers/service_log.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hidden_args.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/log_access.h"
#include "helpers/log_read.h"
#include "helpers/proc/output_read.h"
#include "model/profile_names.h"
#include "model/units/unit_name.h"

/* Limits for the printed end of a log. */

#define SERVICE_LOG_TAIL  ((size_t)64 * 1024)
#define SERVICE_LOG_LINES 200
#define SERVICE_LOG_WIDTH 1000

static const char *service_log_newest(const char *const *paths, size_t count)
{
	const char *newest = NULL;
	time_t at = 0;
	for (size_t i = 0; i < count; i++) {
		struct stat info;
		if (!log_access_is_open(paths[i]) || stat(paths[i], &info) == -1 ||
		    info.st_size == 0 || info.st_mtim.tv_sec < at)
			continue;
		newest = paths[i];
		at = info.st_mtim.tv_sec;
	}
	return newest;
}

/* Whether --unit selects its whole journal. Other matches can neither join that, nor hide a name. */
static bool service_log_is_plain_unit(const struct owner *owner)
{
	return owner->unit != NULL && owner->container == NULL &&
	       strpbrk(owner->unit, "*?[") == NULL;
}

/* Returns the owner without its container, unless that has logged to the journal. journalctl has no
 * pattern for a container, so a search shows its name. */
static struct owner service_log_find_in_journal(struct owner owner, struct arena *arena)
{
	static const char *const argv[] = { "journalctl", "--quiet", "--no-pager",
					    "--field=CONTAINER_NAME", NULL };
	char *rest = owner.container == NULL ? NULL : output_run_text(arena, argv);
	for (const char *name; (name = output_next_line(&rest)) != NULL;) {
		if (same_text(name, owner.container))
			return owner;
	}
	owner.container = NULL;
	return owner;
}

/* Reads the journal of the unit and the container, with systemd's messages about the unit. */
static bool service_log_read_journal(const struct owner *owner, struct arena *arena,
				     struct bytes *out)
{
	const char *argv[16] = { "journalctl", "--quiet", "--no-pager", "--output=short-iso",
				 "--lines=200" };
	size_t count = 5;
	if (service_log_is_plain_unit(owner)) {
		argv[count++] = hidden_args_select_unit(owner->unit, arena);
	} else if (owner->unit != NULL) {
		argv[count++] = arena_printf(arena, "_SYSTEMD_UNIT=%s", owner->unit);
		argv[count++] = "+";
		argv[count++] = arena_printf(arena, "UNIT=%s", owner->unit);
	}
	if (owner->unit != NULL && owner->container != NULL)
		argv[count++] = "+";
	if (owner->container != NULL)
		argv[count++] = arena_printf(arena, "CONTAINER_NAME=%s", owner->container);
	return count > 5 && output_run(argv, out);
}

static void service_log_print_end(char *text)
{
	const char *lines[SERVICE_LOG_LINES];
	size_t count = 0;
	for (char *line; (line = output_next_line(&text)) != NULL;) {
		if (*line != '\0')
			lines[count++ % SERVICE_LOG_LINES] = line;
	}
	for (size_t i = count > SERVICE_LOG_LINES ? count - SERVICE_LOG_LINES : 0; i < count; i++) {
		char shown[SERVICE_LOG_WIDTH];
		const char *line = lines[i % SERVICE_LOG_LINES];
		printf("line %s\n", log_access_clean(line, strlen(line), shown, sizeof(shown)));
	}
}

/* Returns the owner without the names whose journal is closed to the caller. Through sudo, only journals with a verified claim
 * and those of deployments are open, since others may contain secrets. The caller chooses both names, so each is checked. */
static struct owner service_log_restrict(const struct owner *owner, enum service_claim claim,
					 struct arena *arena)
{
	struct owner open = *owner;
	if (!log_access_is_limited() || claim == CLAIM_LISTENS)
		return open;
	if (claim == CLAIM_NONE && !profile_names_is_openstack_unit(open.unit))
		open.unit = open.container = NULL;
	if (open.unit != NULL && open.container != NULL &&
	    !same_text(owner_guess_unit(open.container, arena), open.unit))
		open.container = NULL;
	return open;
}

void service_log_print(const struct service_args *asked, const struct owner *owner,
		       enum service_claim claim, struct arena *arena)
{
	struct bytes text = { 0 };
	const char *path = service_log_newest(asked->logs, asked->log_count);
	const struct owner open = service_log_restrict(owner, claim, arena);
	if (path != NULL) {
		log_access_read(path, SERVICE_LOG_TAIL, &text);
	} else {
		const struct owner logged = service_log_find_in_journal(open, arena);
		service_log_read_journal(&logged, arena, &text);
	}
	service_log_print_end(text.data);
	bytes_done(&text);
}

#define LOG_REASON_SIZE 400
#define MATCHES_MAX     3

/* The slice of the units that a socket unit starts, one for each connection. A pattern for their
 * names would match thousands. */
static const char *service_log_find_slice(const char *socket, struct arena *arena)
{
	struct bytes match = { 0 };
	bytes_append_string(&match, "system-");
	for (const char *c = socket, *end = strrchr(socket, '.'); c < end; c++) {
		if (*c == '-')
			bytes_append_string(&match, "\\x2d");
		else
			bytes_append(&match, c, 1);
	}
	bytes_append_string(&match, ".slice");
	return arena_take(arena, &match);
}

/* Selects what an owner's programs have logged to the journal. Returns the number of words. */
static size_t service_log_match(const struct owner *owner, struct arena *arena,
				const char *matches[static MATCHES_MAX])
{
	size_t count = 0;
	if (service_log_is_plain_unit(owner) && !unit_name_is_socket(owner->unit) &&
	    !shared_unit_is_inetd(owner->unit)) {
		matches[count++] = hidden_args_select_unit(owner->unit, arena);
		return count;
	}
	if (unit_name_is_socket(owner->unit)) {
		/* systemd itself opens the port. */
		matches[count++] = hidden_args_select_unit(owner->unit, arena);
		matches[count++] =
			hidden_args_select_unit(service_log_find_slice(owner->unit, arena), arena);
		return count;
	}
	if (owner->unit != NULL)
		matches[count++] = arena_printf(arena, "_SYSTEMD_UNIT=%s", owner->unit);
	if (shared_unit_is_inetd(owner->unit)) {
		/* A child that cannot run its program exits before journald looks up its unit. */
		const char *program = same_text(owner->unit, "xinetd.service") ? "xinetd" : "inetd";
		matches[count++] = "+";
		matches[count++] = arena_printf(arena, "SYSLOG_IDENTIFIER=%s", program);
		return count;
	}
	if (owner->unit != NULL && owner->container != NULL)
		matches[count++] = "+";
	if (owner->container != NULL)
		matches[count++] = arena_printf(arena, "CONTAINER_NAME=%s", owner->container);
	return count;
}

/* Moves the lines that were read into the search. */
static void service_log_add(struct log_ranking *ranking, const char *source, struct log_read *log,
			    const struct log_agent *agent)
{
	log_ranking_add_lines(ranking, source, &log->lines, agent);
	vec_done(&log->lines);
}

/* What a resource's agent has logged, and what the programs that it ran have printed. */
static void service_log_read_agent(const struct service_args *asked, struct log_ranking *ranking)
{
	const char *const paths[] = { asked->agent_log, LOG_ACCESS_PACEMAKER,
				      LOG_ACCESS_OLD_PACEMAKER };
	const char *const facility = "SYSLOG_FACILITY=3";
	const struct log_agent agent = { asked->resource, asked->action, asked->fence_agent };
	struct log_read log = { .arena = ranking->arena, .from_ms = ranking->healthy_ms };
	const size_t found = ranking->records;
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		if (paths[i] == NULL)
			continue;
		log_read_file(&log, log_access_open(paths[i]));
		service_log_add(ranking, paths[i], &log, &agent);
	}
	/* Without a log file, and from a bundle, agents reach only syslog: the facility daemon. */
	if (ranking->records == found && !log_access_is_limited()) {
		log_read_journal(&log, (struct names){ &facility, 1 });
		service_log_add(ranking, asked->resource, &log, &agent);
	}
}

void service_log_read(const struct service_args *asked, const struct owner *owner,
		      enum service_claim claim, struct log_ranking *ranking)
{
	struct arena *arena = ranking->arena;
	const struct owner open = service_log_restrict(owner, claim, arena);
	struct log_read log = { .arena = arena, .from_ms = ranking->healthy_ms };
	const char *matches[MATCHES_MAX];
	const struct owner logged = service_log_find_in_journal(open, arena);
	const size_t count = service_log_match(&logged, arena, matches);
	struct log_read journal = log;
	if (count > 0)
		log_read_journal(&journal, (struct names){ matches, count });
	log_ranking_skip_earlier_runs(ranking, &journal.lines);
	for (size_t i = 0; i < asked->log_count; i++) {
		log_read_path(&log, asked->logs[i]);
		service_log_add(ranking, asked->logs[i], &log, NULL);
	}
	service_log_add(ranking, text_or(open.container, open.unit), &journal, NULL);
	if (open.engine != NULL && open.container != NULL) {
		log_read_container(&log, open.engine, open.container);
		service_log_add(ranking, open.container, &log, NULL);
	}
	if (asked->resource != NULL)
		service_log_read_agent(asked, ranking);
	log_ranking_finish(ranking);
}

/* If nobody knows since when a service fails, only errors from this long ago are usual. */
#define UNKNOWN_ONSET_MS CLOCK_HOUR_MS

static int64_t service_log_find_healthy(const struct service_args *asked)
{
	if (asked->worked_ms != 0)
		return asked->worked_ms;
	if (asked->failing_ms != 0 && (asked->down || asked->resource != NULL))
		return asked->failing_ms;
	return clock_wall_ms() - UNKNOWN_ONSET_MS;
}

const char *service_log_find_reason(const struct service_args *asked, const struct owner *owner,
				    enum service_claim claim, int64_t since_ms, int64_t until_ms,
				    struct arena *arena)
{
	char line[LOG_REASON_SIZE];
	struct log_ranking ranking = {
		.arena = arena,
		.healthy_ms = MIN(service_log_find_healthy(asked), since_ms),
		.from_ms = since_ms,
		.until_ms = until_ms == 0 ? clock_wall_ms() : until_ms,
	};
	service_log_read(asked, owner, claim, &ranking);
	/* systemd reports that a unit has failed, and not why; but it opens a socket unit's port. */
	const struct log_ranking_kind *best = log_ranking_find_reason(
		&ranking, unit_name_is_socket(owner->unit) ? LOG_SENDER_SYSTEMD : LOG_SENDER_AGENT,
		claim != CLAIM_LISTENS);
	if (best == NULL)
		return NULL;
	const char *text = best->record.text;
	return arena_strdup(arena, log_access_clean(text, strlen(text), line, sizeof(line)));
}
