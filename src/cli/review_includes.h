/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Offers a review the files that a saved keepalived.conf may include. Only what the user has named
 * is read: no path comes from a file's text. */

#pragma once

struct arena;
struct inputs;
struct review;

/* Offers the given keepalived files, and from each given directory those that are next to or below
 * a keepalived.conf. Links in a directory are not followed. */
void review_includes_offer(struct review *review, const struct inputs *inputs, struct arena *arena);

/* The absolute path under which a given file is offered; NULL for a pipe. */
const char *review_includes_path(const char *word, struct arena *arena);
