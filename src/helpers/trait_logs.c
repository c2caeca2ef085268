/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Locates a daemon's logs, and extracts the messages that first appeared with a fault. */

#include "helpers/trait_logs.h"

#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/log_access.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/remote_mounts.h"
#include "helpers/service_log.h"
#include "helpers/unit_show.h"
#include "model/profile_names.h"

/* A fault is logged up to this long before it shows, and before now if nobody saw it begin. */
#define LEAD_MS         CLOCK_MINUTE_MS
#define UNKNOWN_LEAD_MS (15 * CLOCK_MINUTE_MS)
#define QUOTE_SIZE      400
/* A shorter name would begin those of other programs. */
#define NAME_LEN_MIN 4

struct trait_logs {
	struct arena *arena;
	struct remote_mounts mounts;
	int64_t from_ms;
	struct service_args asked;
};

static bool trait_logs_is_local(const struct trait_logs *logs, const char *path)
{
	return path[0] == '/' && !remote_mounts_contain(&logs->mounts, path, logs->arena);
}

/* A link could lead to a log that the daemon's user may not read. */
static void trait_logs_add_file(struct trait_logs *logs, const char *path)
{
	struct service_args *asked = &logs->asked;
	struct stat info;
	if (asked->log_count < SERVICE_LOGS_MAX && log_access_has_name(path) &&
	    !log_access_is_of_clients(path) &&
	    !text_is_among(asked->logs, asked->log_count, path) &&
	    trait_logs_is_local(logs, path) && log_access_is_open(path) &&
	    lstat(path, &info) == 0 && S_ISREG(info.st_mode) &&
	    (info.st_size > 0 || log_access_find_rotated(path, logs->arena) != NULL) &&
	    info.st_mtime >= logs->from_ms / 1000)
		asked->logs[asked->log_count++] = path;
}

/* The pattern has no slash, so that no unchecked directory is entered. */
static struct names trait_logs_list(const struct trait_logs *logs, const char *directory,
				    const char *pattern)
{
	struct vec paths = { 0 };
	if (strpbrk(directory, "*?[{\\") == NULL && trait_logs_is_local(logs, directory))
		output_glob(arena_printf(logs->arena, "%s/%s", directory, pattern), logs->arena,
			    &paths);
	return output_give_names(&paths, logs->arena);
}

/* Adds the matches, and the files in those that are directories. */
static void trait_logs_add_matches(struct trait_logs *logs, const char *directory,
				   const char *pattern)
{
	const struct names matches = trait_logs_list(logs, directory, pattern);
	for (size_t i = 0; i < matches.count; i++) {
		const struct names entries = trait_logs_list(logs, matches.items[i], "*");
		trait_logs_add_file(logs, matches.items[i]);
		for (size_t k = 0; k < entries.count; k++)
			trait_logs_add_file(logs, entries.items[k]);
	}
}

/* A dead daemon has no open files. The first word of its name leads to the usual places. */
static void trait_logs_add_by_name(struct trait_logs *logs, const char *name)
{
	static const char *const places[] = { "/var/log", "/var/log/containers", "/var/log/kolla" };
	const int len = (int)strspn(text_or(name, ""), "abcdefghijklmnopqrstuvwxyz");
	if (len < NAME_LEN_MIN || profile_names_is_interpreter(name))
		return;
	for (size_t i = 0; i < ARRAY_SIZE(places); i++)
		trait_logs_add_matches(logs, places[i],
				       arena_printf(logs->arena, "%.*s*", len, name));
}

/* A log, or a directory: of logs, of a database, or one in /etc that gives away the name. */
static void trait_logs_add_by_path(struct trait_logs *logs, const char *path)
{
	if (log_access_has_name(path)) {
		trait_logs_add_file(logs, path);
	} else if (text_has_prefix(path, "/etc/")) {
		if (strchr(path + strlen("/etc/"), '/') == NULL)
			trait_logs_add_by_name(logs, path + strlen("/etc/"));
	} else if (text_has_prefix(path, "/var/log/")) {
		trait_logs_add_matches(logs, path, "*{[._]log,.err}");
	} else if (text_has_prefix_of("/var/lib/|/srv/|/opt/|/data", path)) {
		/* With a bracket, glob() reads the directory, and does not touch the entry. */
		trait_logs_add_matches(logs, path, "{*.err,[l]og,[l]ogs,[p]g_log}");
	}
}

static void trait_logs_find_files(struct trait_logs *logs, const struct trait_target *t,
				  const struct traits *traits)
{
	VEC_FOREACH (const char *const, hint, &t->hints)
		trait_logs_add_file(logs, *hint);
	for (size_t i = 0; i < traits->count; i++) {
		if (traits->items[i].kind == TRAIT_FILE &&
		    !same_text(traits->items[i].value, TRAIT_HUNG))
			trait_logs_add_by_path(logs, traits->items[i].name);
	}
	VEC_FOREACH (const char *const, hint, &t->hints)
		trait_logs_add_by_name(logs, *hint);
	trait_logs_add_by_name(logs, t->daemon.program);
	trait_logs_add_by_name(logs, text_or(t->daemon.container, t->daemon.unit));
}

/* By this host's clock; 0: unknown. */
static int64_t trait_logs_find_onset(const struct trait_target *t, int64_t skew_ms)
{
	if (t->since_ms != 0)
		return MAX(t->since_ms + skew_ms, LEAD_MS);
	const int64_t ended_us =
		unit_show_number(t->unit, "InactiveEnterTimestampMonotonic", t->arena);
	if (t->pid != 0 || ended_us == 0)
		return 0;
	return clock_wall_ms() - clock_mono_ms() + ended_us / 1000;
}

static struct quote trait_logs_quote(const struct log_ranking *ranking,
				     const struct log_ranking_kind *kind, struct arena *arena)
{
	char text[QUOTE_SIZE];
	const char *message = error_text_message(kind->record.text);
	log_access_clean(message, strlen(message), text, sizeof(text));
	return (struct quote){ .text = arena_strdup(arena, text),
			       .source = kind->source,
			       .first_ms = kind->first_ms,
			       .count = kind->count,
			       .kind = kind->id,
			       .score = kind->score,
			       .is_of_failed_start = ranking->has_failed_to_start };
}

/* The search has an arena of its own, which holds all the lines. */
static void trait_logs_report(const struct log_ranking *ranking, struct arena *arena,
			      struct trait_daemon *report)
{
	struct quote *quotes = arena_array(arena, QUOTES_MAX, sizeof(*quotes));
	size_t *usual = arena_array(arena, TRAIT_LIST_MAX, sizeof(*usual));
	report->onset_ms = ranking->onset_ms;
	report->quotes.items = quotes;
	report->usual_kinds = usual;
	report->reload_count = ranking->reload_count;
	report->reloads_s =
		arena_copy(arena, ranking->reloads_s, ranking->reload_count, sizeof(int64_t));
	VEC_FOREACH (const struct log_ranking_kind, kind, &ranking->kinds) {
		if (kind->is_last_error)
			report->last_kind = kind->id;
		if (kind->is_usual && report->usual_count < TRAIT_LIST_MAX)
			usual[report->usual_count++] = kind->id;
		if (!kind->is_usual && kind->score > 0 && report->quotes.count < QUOTES_MAX)
			quotes[report->quotes.count++] = trait_logs_quote(ranking, kind, arena);
	}
}

void trait_logs_examine(const struct trait_target *t, int64_t skew_ms, struct trait_daemon *report)
{
	const int64_t now_ms = clock_wall_ms();
	const int64_t onset_ms = MIN(trait_logs_find_onset(t, skew_ms), now_ms);
	const int64_t from_ms = onset_ms == 0 ? now_ms - UNKNOWN_LEAD_MS : onset_ms - LEAD_MS;
	/* The journal knows no aliases. */
	const char *id = unit_show_text(t->unit, "Id", t->arena);
	const struct owner owner = { .unit = *id == '\0' ? t->daemon.unit : id,
				     .container = t->daemon.container,
				     .engine = t->daemon.engine };
	struct trait_logs logs = { .arena = t->arena,
				   .mounts = remote_mounts_read(getpid(), t->arena),
				   .from_ms = from_ms,
				   .asked = { .resource = t->daemon.resource } };
	struct log_ranking ranking = { .arena = arena_new(),
				       .healthy_ms = from_ms,
				       .from_ms = MAX(from_ms, t->worked_ms + skew_ms),
				       .until_ms = now_ms,
				       .onset_ms = onset_ms == 0 ? now_ms : onset_ms };
	if (t->agent_log != NULL && trait_logs_is_local(&logs, t->agent_log))
		logs.asked.agent_log = t->agent_log;
	trait_logs_find_files(&logs, t, &report->traits);
	service_log_read(&logs.asked, &owner, CLAIM_NONE, &ranking);
	trait_logs_report(&ranking, t->arena, report);
	report->is_undated = onset_ms == 0;
	arena_free(ranking.arena);
}
