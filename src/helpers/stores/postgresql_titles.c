/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/stores/postgresql_titles.h"

#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/stores/trend.h"

/* Between two polls. One long wait has a deadlock check and a rare signal; a series of short waits
 * has the same title, but more wakeups. */
#define WAKEUPS_MAX 2

/* "postgres: [CLUSTER: ]USER DATABASE HOST(PORT) COMMAND[ waiting]", or a background process. */
enum postgresql_title postgresql_titles_parse(const char *title)
{
	if (!text_has_prefix(title, "postgres: "))
		return POSTGRESQL_TITLE_OTHER;
	for (const char *colon; (colon = strstr(title, ": ")) != NULL;)
		title = colon + strlen(": ");
	const char *activity = strpbrk(title, ")]");
	if (activity == NULL && text_has_prefix_of("walwriter|wal writer", title))
		return POSTGRESQL_TITLE_WAL_WRITER;
	if (activity == NULL && text_has_prefix_of("walreceiver|wal receiver", title))
		return POSTGRESQL_TITLE_WAL_RECEIVER;
	if (activity == NULL || text_has_prefix_of("walsender |wal sender ", title))
		return POSTGRESQL_TITLE_OTHER;
	/* With CONCURRENTLY, these wait for all older transactions by design. */
	if (text_has_prefix_of(" CREATE INDEX| DROP INDEX| REINDEX", activity + 1) ||
	    strstr(activity, " waiting") == NULL)
		return POSTGRESQL_TITLE_CLIENT;
	return POSTGRESQL_TITLE_WAITING_CLIENT;
}

static void postgresql_titles_add_waiter(struct postgresql_titles *titles,
					 const struct postgresql_titles *last, int64_t pid,
					 struct arena *arena)
{
	if (titles->waiter_count == ARRAY_SIZE(titles->waiters))
		return;
	const int64_t now_ms = clock_mono_ms();
	struct postgresql_waiter waiter = { .pid = pid, .since_ms = now_ms };
	const char *status = process_read_text(pid, "status", arena);
	if (!num_i64(output_find_value(arena, status, "\nvoluntary_ctxt_switches:\t"), 0, INT64_MAX,
		     &waiter.wakeups))
		return;
	for (size_t i = 0; i < last->waiter_count; i++) {
		if (last->waiters[i].pid == pid &&
		    waiter.wakeups - last->waiters[i].wakeups <= WAKEUPS_MAX)
			waiter.since_ms = last->waiters[i].since_ms;
	}
	titles->waiters[titles->waiter_count++] = waiter;
	if (now_ms - waiter.since_ms >= TREND_LASTING_MS)
		titles->blocked++;
}

void postgresql_titles_update(struct postgresql_titles *titles, int64_t postmaster,
			      struct arena *arena)
{
	const struct postgresql_titles last = *titles;
	*titles = (struct postgresql_titles){ 0 };
	struct vec children = { 0 };
	process_list_children(postmaster, arena, &children);
	VEC_FOREACH (const int64_t, pid, &children) {
		char *words = process_read_text(*pid, "cmdline", arena);
		switch (postgresql_titles_parse(strsep(&words, OUTPUT_WORD_END))) {
		case POSTGRESQL_TITLE_OTHER: break;
		case POSTGRESQL_TITLE_WAL_WRITER: titles->role = STORE_PRIMARY; break;
		case POSTGRESQL_TITLE_WAL_RECEIVER: titles->role = STORE_REPLICA; break;
		case POSTGRESQL_TITLE_CLIENT: titles->clients++; break;
		case POSTGRESQL_TITLE_WAITING_CLIENT:
			titles->clients++;
			postgresql_titles_add_waiter(titles, &last, *pid, arena);
			break;
		}
	}
	vec_done(&children);
}
