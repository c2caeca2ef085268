/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Searches a log file or the journal on holter's request, and prints the matching lines. */

#include "helpers/log_answer.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hidden_args.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/log_access.h"
#include "helpers/log_read.h"
#include "helpers/proc/output_read.h"
#include "model/profile_names.h"
#include "model/units/log_select.h"

#define FILES_MAX 8
#define LINE_SIZE 400

/* False if it had to leave out a file. */
static bool log_answer_read_files(const struct log_search *search, struct log_read *r)
{
	struct vec paths = { 0 };
	size_t count = 0;
	for (size_t i = 0; i < search->paths.count; i++) {
		const char *path = search->paths.items[i];
		if (search->includes.count == 0)
			VEC_PUSH(&paths, const char *, path);
		for (size_t k = 0; k < search->includes.count; k++)
			output_glob(arena_printf(r->arena, "%s/{,*/,*/*/}%s", path,
						 search->includes.items[k]),
				    r->arena, &paths);
	}
	bool is_whole = true;
	VEC_FOREACH (const char *const, path, &paths) {
		struct stat info;
		if (stat(*path, &info) != 0 || info.st_mtim.tv_sec < r->from_ms / 1000)
			continue;
		const int fd = count < FILES_MAX ? log_access_open(*path) : -1;
		is_whole = is_whole && fd != -1;
		count += fd != -1;
		log_read_file(r, fd);
	}
	vec_done(&paths);
	return is_whole;
}

/* A sudo role opens the same journals here as for the end of a log, and the cluster's. Not
 * HAProxy's, which has the clients' requests. */
static bool log_answer_is_journal_open(const struct log_search *search)
{
	static const char units[] = "pacemaker|pacemaker_remote|corosync|sbd";
	if (!log_access_is_limited())
		return true;
	for (size_t i = 0; i < search->units.count; i++) {
		const char *unit = search->units.items[i];
		if (strpbrk(unit, "*?[") != NULL ||
		    (!text_is_choice(units, unit) && !profile_names_is_openstack_unit(unit)))
			return false;
	}
	for (size_t i = 0; i < search->identifiers.count; i++) {
		if (!text_has_prefix(search->identifiers.items[i], "pacemaker"))
			return false;
	}
	return search->units.count + search->identifiers.count > 0;
}

static void log_answer_read_journal(const struct log_search *search, struct log_read *r)
{
	const char *argv[2 * LOG_SEARCH_LIST_MAX + 3];
	size_t count = 0;
	for (size_t i = 0; i < search->units.count; i++)
		argv[count++] = hidden_args_select_unit(search->units.items[i], r->arena);
	for (size_t i = 0; i < search->identifiers.count; i++)
		argv[count++] =
			arena_printf(r->arena, "--identifier=%s", search->identifiers.items[i]);
	if (search->priority != NULL)
		argv[count++] = arena_printf(r->arena, "--priority=%s", search->priority);
	if (search->is_of_kernel)
		argv[count++] = "--dmesg";
	if (search->is_of_last_boot)
		argv[count++] = "--boot=-1";
	if (log_answer_is_journal_open(search))
		log_read_journal(r, (struct names){ argv, count });
}

/* False if the user may see only a part of the log. */
static bool log_answer_read(const struct log_search *search, struct log_read *r)
{
	if (search->form == LOG_FILE)
		return log_answer_read_files(search, r);
	if (search->form == LOG_JOURNAL)
		log_answer_read_journal(search, r);
	else if (!log_access_is_limited())
		log_read_container(r, search->engine, search->container);
	return geteuid() == 0;
}

void log_answer_print(const char *command, int64_t from_ms, int64_t until_ms, struct arena *arena)
{
	struct log_read r = { .arena = arena, .from_ms = from_ms };
	struct log_search search;
	bool reaches_back = false;
	if (from_ms <= 0 || !log_search_parse(log_search_decode(command, arena), &search))
		return;
	const bool is_whole = log_answer_read(&search, &r);
	/* Masks before the search, or a caller's patterns could spell out a secret. */
	VEC_FOREACH (struct excerpt_line, line, &r.lines) {
		struct bytes masked = { 0 };
		secret_mask(&masked, line->text, strlen(line->text), NULL);
		line->text = arena_take(arena, &masked);
		reaches_back |= line->at_ms != 0 && line->at_ms < from_ms;
	}
	struct log_picks picks;
	log_select(&search, &r.lines, from_ms, until_ms == 0 ? clock_wall_ms() : until_ms, arena,
		   &picks);
	if (picks.count > 0 || (is_whole && reaches_back && !picks.has_usual))
		printf("searched yes\n");
	for (size_t i = 0; i < picks.count; i++) {
		const struct excerpt_line *pick = &picks.lines[i];
		char line[LINE_SIZE];
		log_access_clean(pick->text, strlen(pick->text), line, sizeof(line));
		printf("entry %" PRId64 " %s\n", pick->at_ms, line);
	}
	vec_done(&r.lines);
}
