/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/log_answer.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/neutral.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/container_engine.h"
#include "helpers/log_access.h"
#include "helpers/log_text.h"
#include "helpers/proc/output_read.h"
#include "model/profile_names.h"
#include "model/units/log_select.h"

#define FILE_TAIL     ((size_t)2 << 20)
#define FILES_MAX     8
#define JOURNAL_LINES "--lines=5000"
#define LINE_SIZE     400

struct log_reading {
	struct log_search search;
	int64_t from_ms;
	int64_t until_ms;
	struct arena *arena;
	struct vec lines; /* struct excerpt_line */
	bool reaches_back; /* it has a line from before the time, so that none of it was missed */
};

/* Masks before the search, or a caller's patterns could spell out a secret. */
static void log_answer_add(struct log_reading *r, char *text)
{
	struct log_text log = { .rest = text, .form = r->search.form, .near_ms = r->from_ms };
	while (log_text_next(&log)) {
		if (log.at_ms != 0 && log.at_ms < r->from_ms)
			r->reaches_back = true;
		if (log.at_ms < r->from_ms || (r->until_ms != 0 && log.at_ms > r->until_ms))
			continue;
		struct bytes masked = { 0 };
		secret_mask(&masked, log.line, strlen(log.line), NULL);
		VEC_ADD(&r->lines, struct excerpt_line, log.at_ms, arena_take(r->arena, &masked));
	}
}

static void log_answer_read_files(struct log_reading *r)
{
	const struct log_search *search = &r->search;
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
		struct bytes text = { 0 };
		struct stat info;
		if (stat(*path, &info) != 0 || info.st_mtim.tv_sec < r->from_ms / 1000)
			continue;
		if (count < FILES_MAX && log_access_read(*path, FILE_TAIL, &text)) {
			log_answer_add(r, text.data);
			count++;
		} else {
			is_whole = false;
		}
		bytes_done(&text);
	}
	/* The lines may be in a file that was left out. */
	r->reaches_back &= is_whole;
	vec_done(&paths);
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

/* With --since, many versions of journalctl print the first lines, and not the last. */
static void log_answer_read_journal(struct log_reading *r)
{
	const struct log_search *search = &r->search;
	const char *argv[2 * LOG_SEARCH_LIST_MAX + 12] = { "journalctl", "--quiet", "--no-pager",
							   "--output=short-iso", JOURNAL_LINES };
	size_t count = 5;
	if (r->until_ms != 0) {
		argv[count++] = arena_printf(r->arena, "--since=@%" PRId64, r->from_ms / 1000);
		argv[count++] = arena_printf(r->arena, "--until=@%" PRId64, r->until_ms / 1000);
	}
	for (size_t i = 0; i < search->units.count; i++)
		argv[count++] = neutral_select_unit(search->units.items[i], r->arena);
	for (size_t i = 0; i < search->identifiers.count; i++)
		argv[count++] =
			arena_printf(r->arena, "--identifier=%s", search->identifiers.items[i]);
	if (search->priority != NULL)
		argv[count++] = arena_printf(r->arena, "--priority=%s", search->priority);
	if (search->is_of_kernel)
		argv[count++] = "--dmesg";
	if (search->is_of_last_boot)
		argv[count++] = "--boot=-1";
	struct bytes text = { 0 };
	if (log_answer_is_journal_open(search) && output_run(argv, &text))
		log_answer_add(r, text.data);
	bytes_done(&text);
	/* Other users may see only a part of the journal. */
	r->reaches_back &= geteuid() == 0;
}

static void log_answer_read_container(struct log_reading *r)
{
	struct bytes text = { 0 };
	if (!log_access_is_limited() &&
	    container_engine_read_log(r->search.engine, r->search.container, r->from_ms, r->arena,
				      &text))
		log_answer_add(r, text.data);
	bytes_done(&text);
}

void log_answer_print(const char *command, int64_t from_ms, int64_t until_ms, struct arena *arena)
{
	struct log_reading r = { .from_ms = from_ms, .until_ms = until_ms, .arena = arena };
	if (from_ms <= 0 || !log_search_parse(log_search_decode(command, arena), &r.search))
		return;
	switch (r.search.form) {
	case LOG_FILE: log_answer_read_files(&r); break;
	case LOG_JOURNAL: log_answer_read_journal(&r); break;
	case LOG_CONTAINER: log_answer_read_container(&r); break;
	}
	struct excerpt_line picked[EXCERPT_LINES_MAX];
	const size_t count = log_select(&r.search, r.lines.items, r.lines.count, arena, picked);
	if (count > 0 || r.reaches_back)
		printf("searched yes\n");
	for (size_t i = 0; i < count; i++) {
		char line[LINE_SIZE];
		log_access_clean(picked[i].text, strlen(picked[i].text), line, sizeof(line));
		printf("entry %" PRId64 " %s\n", picked[i].at_ms, line);
	}
	vec_done(&r.lines);
}
