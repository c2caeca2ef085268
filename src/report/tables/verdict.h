/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a cluster stands as a whole, and how its sources do: one place for the frame around the views, lists of
 * clusters and the wall. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "diagnosis/wording/item.h"
#include "model/statement.h"
#include "model/world.h"
#include "report/tables/table.h"

/* What to do where there is no source to read. */
#define VERDICT_NO_SOURCE \
	"Name the nodes with --host=NODE,NODE, or a source with --pacemaker=ssh:HOST, " \
	"--corosync=ssh:HOST or " \
	"--haproxy=unix:/run/haproxy/admin.sock, or name a cluster from the configuration file. " \
	"See holter(1) for all forms. \"holter demo\" needs no cluster."

/* Texts are constants or live in the arena of the call. */
struct verdict {
	enum mark mark;
	const char *word; /* "CRITICAL", "OK", "READING" … */
	const char *text; /* "2 critical, 1 warning", "no problems" … */
	struct item first; /* without a `cause` if nothing is known to be wrong */
	const char *
		earlier; /* the end of `text` if that says when users were hit before a calm moment; or NULL */
	const char *unread; /* with `first`: what holter cannot see on some hosts; or NULL */
	const char *ack; /* of `first`, for verdict_line(); or NULL */
	const char *brief_ack; /* replaces it on a narrow screen */
	bool is_explained; /* the reason and the impact of `first` are right below, so verdict_line() leaves them out */
};

/* The verdict on a cluster. Not to know is not to be well: while a source has not answered yet it is no OK.
 * `wc` may be NULL. */
struct verdict verdict_of(const struct world_cluster *wc, struct arena *arena);

/* The same without a pass over all problems: if there is a `first`, `text` and `unread` are NULL. */
struct verdict verdict_uncounted(const struct world_cluster *wc, struct arena *arena);

/* "CRITICAL"; information is "OK". */
const char *verdict_word(enum severity severity);

/* Its mark alone, without a word: a thousand clusters are counted with each key. */
enum mark verdict_mark(const struct world_cluster *wc);

/* The first of the clusters with the highest severity; NULL: there is none. */
const struct world_cluster *verdict_worst_cluster(const struct world *world);

/* The state in front of the headline. If something else is more severe, it has both: "CRITICAL risk, WARNING". */
const char *verdict_state(const struct verdict *verdict, struct arena *arena);

/* The verdict in one line that is never cut: "CRITICAL  ctl2 was lost · 1 more critical, 2 warnings". */
const char *verdict_line(const struct verdict *verdict, int columns, struct arena *arena);

/* That on all clusters of a world: "CRITICAL  3 of 8 clusters: berlin, bonn and ulm". */
struct verdict verdict_of_all(const struct world *world, struct arena *arena);

/* How many clusters beside the current one are critical. */
size_t verdict_others(const struct world *world);

/* What broke in the only one of these: "site6: node3 was lost". NULL where there is none, or more. */
const char *verdict_other(const struct world *world, struct arena *arena);

/* Which of a cluster's sources are late or lost, and why the first is: "HOLTER CANNOT READ ANY
 * SOURCE: all data shown may be stale; pacemaker unreadable, data 3m old: …". Sets `mark` to its
 * severity. A missing login comes before all else. NULL if all respond in time, or if the
 * headline names those that do not. */
const char *verdict_lost(const struct world_cluster *wc, int64_t now_ms, struct arena *arena,
			 enum mark *mark);

/* Whether a source is overdue for another reason than a login, and the headline does not say so. */
bool verdict_has_unexplained_loss(const struct world_cluster *wc, int64_t now_ms);

/* The same as verdict_lost(), in parts. */
const struct statement *verdict_lost_saying(const struct world_cluster *wc, int64_t now_ms,
					    struct arena *arena, enum mark *mark);

/* If nothing was ever read, the problem that explains each source's error; else NULL. */
const struct problem *verdict_sole_cause(const struct world_cluster *wc);

/* The mark of a source: that of the sources table, and a warning where its data is older than the state
 * says, so that a stuck program is seen. */
enum mark source_mark(const struct snapshot_source *source, int64_t now_ms);

/* "live", "stale 14 s", "failed, data 3 min old": how a source stands; over ssh with the host that is asked in
 * front, "node2 live". Returns `out`. */
const char *source_words(const struct snapshot_source *source, int64_t now_ms, char *out,
			 size_t size);

/* A failed source's data has its age shown from this on. A source can fail right after a response,
 * and "data 0s old" would read as if it still responded. */
#define VERDICT_AGE_SHOWN_MS 5000

/* Whether what a source says is late, or it has failed. */
bool source_is_lost(const struct snapshot_source *source, int64_t now_ms);

/* From this age on, what a person has set may have been forgotten. */
#define VERDICT_FORGOTTEN_MS 600000

/* The least age of a maintenance mode whose beginning is not known, in whole days from the first on. -1: it is another problem, or
 * it may be new. */
int64_t verdict_least_age(const struct world_cluster *wc, const struct problem *problem,
			  int64_t now_ms);
