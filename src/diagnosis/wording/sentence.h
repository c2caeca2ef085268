/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes sentences of statements: as long as there is room for, each complete, and one for several entities with the same
 * state. The texts are in the arena. Names and reasons are as their source wrote them: the caller cleans them before it prints
 * them. */

#pragma once

#include <stddef.h>

#include "base/arena.h"
#include "model/statement.h"

/* "node3 is unclean: it must be fenced; down: web-ip and batch" */
const char *sentence_whole(const struct statement *statement, struct arena *arena);

/* The one line of an alert. holter's own words come first, then `impact`, which may be NULL, and the
 * reason is last, since it may be a daemon's text of any length. */
const char *sentence_alert(const struct statement *statement, const char *impact,
			   struct arena *arena);

/* The whole sentence, cut to a buffer; returns the buffer. */
char *sentence_print(const struct statement *statement, char *out, size_t size);

/* The same with the parts that fit into this many columns, the most important ones first. Only the shortest statement can be
 * longer. */
const char *sentence_within(const struct statement *statement, int columns, struct arena *arena);

/* The shortest statement: "node3 is unclean". */
const char *sentence_head(const struct statement *statement, struct arena *arena);

/* The same with shorter lists, if it does not fit. No name is cut, so it can still be longer. */
const char *sentence_head_within(const struct statement *statement, int columns,
				 struct arena *arena);

/* The rest of an alert's line: "it must be fenced; down: web-ip and batch"; "" if there is none. */
const char *sentence_rest(const struct statement *statement, struct arena *arena);

/* How two similar statements differ. */
enum likeness { UNLIKE, ALIKE_BUT_FOR_NAME, ALIKE_BUT_FOR_LOCATION };

enum likeness sentence_compare(const struct statement *a, const struct statement *b);

/* One statement for several that are similar in one way. Reasons that differ are left out. */
struct statement sentence_merge(const struct statement *const *all, size_t count,
				enum likeness likeness, struct arena *arena);

/* Short statements on several entities, with one for all that are similar: "ant and bee are in
 * standby; cat is offline". After `most` of them the rest is counted. */
const char *sentence_join(const struct statement *all, size_t count, size_t most,
			  struct arena *arena);
