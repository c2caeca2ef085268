/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/service_log.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/neutral.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/container_engine.h"
#include "helpers/failure_reason.h"
#include "helpers/log_access.h"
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
	       strpbrk(owner->unit, "*?[") == NULL && !unit_name_is_socket(owner->unit) &&
	       !holder_is_inetd(owner->unit);
}

/* Reads the journal of the unit and the container, with systemd's messages about the unit. */
static bool service_log_read_journal(const struct owner *owner, struct arena *arena,
				     struct bytes *out)
{
	const char *argv[16] = { "journalctl", "--quiet", "--no-pager", "--output=short-iso",
				 "--lines=200" };
	size_t count = 5;
	if (service_log_is_plain_unit(owner)) {
		argv[count++] = neutral_select_unit(owner->unit, arena);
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

void service_log_print(const struct service_asked *asked, const struct owner *owner,
		       enum service_claim claim, struct arena *arena)
{
	struct bytes text = { 0 };
	const char *path = service_log_newest(asked->logs, asked->log_count);
	const struct owner open = service_log_restrict(owner, claim, arena);
	if (path != NULL)
		log_access_read(path, SERVICE_LOG_TAIL, &text);
	else
		service_log_read_journal(&open, arena, &text);
	service_log_print_end(text.data);
	bytes_done(&text);
}

#define LOG_REASON_SIZE 400
#define MATCHES_MAX     3

/* --unit adds systemd's reports of a failure, which are not its reason. */
static char *service_log_drop_systemd(char *rest, struct arena *arena)
{
	struct bytes own = { 0 };
	bool is_own = true;
	for (const char *line; (line = output_next_line(&rest)) != NULL;) {
		if (line[0] != ' ')
			is_own = strstr(line, " systemd[1]: ") == NULL &&
				 strstr(line, " systemd-coredump[") == NULL;
		if (is_own)
			bytes_printf(&own, "%s\n", line);
	}
	return arena_take(arena, &own);
}

/* `matches` select the journal's entries, and end with NULL. */
static void service_log_search_journal(const char *const *matches, bool drops_systemd,
				       struct arena *arena, struct failure_reason *words)
{
	struct bytes text = { 0 };
	const char *argv[12] = { "journalctl", "--quiet", "--no-pager", "--output=short-iso",
				 "--lines=2000" };
	size_t count = 5;
	argv[count++] = arena_printf(arena, "--since=@%" PRId64 ".%03d", words->since_ms / 1000,
				     (int)(words->since_ms % 1000));
	if (words->until_ms != 0)
		argv[count++] = arena_printf(arena, "--until=@%" PRId64, words->until_ms / 1000);
	while (*matches != NULL)
		argv[count++] = *matches++;
	if (output_run(argv, &text))
		failure_reason_read(words,
				    drops_systemd ? service_log_drop_systemd(text.data, arena)
						  : text.data,
				    LOG_JOURNAL);
	bytes_done(&text);
}

/* The slice of the units that a socket unit starts, one for each connection. A pattern for their
 * names would match thousands. */
static const char *service_log_match_instances(const char *socket, struct arena *arena)
{
	struct bytes match = { 0 };
	bytes_append_string(&match, "_SYSTEMD_SLICE=system-");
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
	if (service_log_is_plain_unit(owner)) {
		matches[count++] = neutral_select_unit(owner->unit, arena);
		return count;
	}
	if (owner->unit != NULL && unit_name_is_socket(owner->unit)) {
		/* systemd itself opens the port. */
		matches[count++] = arena_printf(arena, "UNIT=%s", owner->unit);
		matches[count++] = "+";
		matches[count++] = service_log_match_instances(owner->unit, arena);
		return count;
	}
	if (owner->unit != NULL)
		matches[count++] = arena_printf(arena, "_SYSTEMD_UNIT=%s", owner->unit);
	if (holder_is_inetd(owner->unit)) {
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

/* Searches the files first, then the journal, then the output of the container. */
static void service_log_search(const struct service_asked *asked, const struct owner *owner,
			       struct arena *arena, struct failure_reason *words)
{
	struct bytes text = { 0 };
	const char *matches[MATCHES_MAX + 1] = { NULL };
	const size_t count = service_log_match(owner, arena, matches);
	for (size_t i = 0; i < asked->log_count; i++) {
		struct stat info;
		bytes_reset(&text);
		/* Not every log has a time in its lines. */
		if (stat(asked->logs[i], &info) == 0 &&
		    info.st_mtim.tv_sec >= words->since_ms / 1000 &&
		    log_access_read(asked->logs[i], SERVICE_LOG_TAIL, &text))
			failure_reason_read(words, text.data, LOG_FILE);
	}
	if (words->rank < ERROR_RANK_STRONG && count > 0)
		service_log_search_journal(matches, service_log_is_plain_unit(owner), arena, words);
	bytes_reset(&text);
	if (words->rank < ERROR_RANK_WEAK && owner->engine != NULL && owner->container != NULL &&
	    container_engine_read_log(owner->engine, owner->container, words->since_ms, arena,
				      &text))
		failure_reason_read(words, text.data, LOG_CONTAINER);
	bytes_done(&text);
}

/* Frees a search, and returns its line, masked, if that has at least this rank; else NULL. */
static const char *service_log_take_error(struct failure_reason *words, enum error_rank least,
					  struct arena *arena)
{
	char line[LOG_REASON_SIZE];
	const char *found = NULL;
	if (words->rank >= least)
		found = arena_strdup(arena, log_access_clean(words->text.data, words->text.len,
							     line, sizeof(line)));
	bytes_done(&words->text);
	return found;
}

const char *service_log_find_reason(const struct service_asked *asked, const struct owner *owner,
				    enum service_claim claim, int64_t since_ms, int64_t until_ms,
				    struct arena *arena)
{
	const struct owner open = service_log_restrict(owner, claim, arena);
	struct failure_reason words = { .since_ms = since_ms,
					.until_ms = until_ms,
					.has_ended = claim != CLAIM_LISTENS };
	service_log_search(asked, &open, arena, &words);
	return service_log_take_error(&words, ERROR_RANK_WEAK, arena);
}

/* Pacemaker's log grows fast during a recovery. */
#define AGENT_LOG_TAIL ((size_t)2 << 20)

/* The error that a resource's agent, or a program that it ran, logged during the failed operation;
 * or NULL. */
static const char *service_log_find_agent_error(const struct service_asked *asked,
						struct arena *arena)
{
	static const char *const logs[] = { "/var/log/pacemaker/pacemaker.log",
					    "/var/log/cluster/corosync.log" };
	struct failure_reason words = { .since_ms = asked->failing_ms,
					.until_ms = asked->until_ms,
					.resource = asked->resource,
					.action = asked->action,
					.has_ended = true };
	struct bytes text = { 0 };
	if (asked->agent_log != NULL && log_access_read(asked->agent_log, AGENT_LOG_TAIL, &text))
		failure_reason_read(&words, text.data, LOG_FILE);
	for (size_t i = 0; i < ARRAY_SIZE(logs) && words.rank == ERROR_RANK_NONE; i++) {
		bytes_reset(&text);
		if (output_read_tail(logs[i], AGENT_LOG_TAIL, &text))
			failure_reason_read(&words, text.data, LOG_FILE);
	}
	bytes_done(&text);
	/* Without a log file, and from a bundle, agents reach only syslog: the facility daemon. */
	if (words.rank == ERROR_RANK_NONE && words.until_ms != 0 && !log_access_is_limited())
		service_log_search_journal((const char *const[]){ "SYSLOG_FACILITY=3", NULL },
					   false, arena, &words);
	return service_log_take_error(&words, ERROR_RANK_STRONG, arena);
}

const char *service_log_find_resource_error(const struct service_asked *asked,
					    const struct owner *owner, enum service_claim claim,
					    struct arena *arena)
{
	const char *own = service_log_find_reason(asked, owner, claim, asked->failing_ms,
						  asked->until_ms, arena);
	const enum error_rank rank = own == NULL ? ERROR_RANK_NONE : error_text_rank(own);
	const char *agent =
		rank == ERROR_RANK_KNOWN ? NULL : service_log_find_agent_error(asked, arena);
	if (agent == NULL || (own != NULL && error_text_rank(agent) <= rank))
		return own;
	return agent;
}
