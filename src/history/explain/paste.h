/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the lines of a log as they are pasted: quoted or wrapped by a mail program, without their time or host, or with other text in
 * front. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"
#include "history/timeline/log_line.h"

struct paste_line {
	struct slice whole;
	struct log_line parts; /* those that the line lacks are empty */
	bool has_time;
};

/* Any text is a line: at worst, all of it is the message. */
void paste_split(struct slice line, struct paste_line *out);

/* Set `take` and `user`, and leave the rest zero. */
struct paste {
	void (*take)(void *user, const struct paste_line *line); /* valid only during the call */
	void *user;
	struct log_wrap wrap; /* as log_wrap_find() sees it; without a width, that of a mail */
	struct bytes held; /* a line whose rest may follow */
	size_t last_len; /* of its last part */
	bool is_in_warnings; /* the paragraph that pcs begins with "WARNINGS:" */
};

void paste_add(struct paste *paste, struct slice line);

/* Passes on a line that is held back. Call it at the end, which frees all memory. */
void paste_flush(struct paste *paste);
