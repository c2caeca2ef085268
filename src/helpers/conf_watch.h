/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows the versions of a daemon's configuration, to report what its last edit has changed. */
#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/network/facts.h"

struct arena;

/* Zero-initialize it. It lives until the process exits. */
struct conf_watch {
	char *text; /* the present version; NULL: none was read yet */
	char *base; /* the one that was in effect before; NULL: unknown */
	bool is_loaded; /* `text` is in effect */
	struct arena *arena; /* of the edits */
	struct network_edit *edits;
	size_t edit_count;
};

/* Takes the text of the files. `like` has their name and the time of their last change. `started_ms`: when the daemon was started,
 * not counting reloads; 0: it is not running. */
void conf_watch_read(struct conf_watch *watch, const char *text, const struct network_edit *like,
		     int64_t started_ms);

/* Notes that the daemon has loaded the present version, at this time unless it had before. */
void conf_watch_load(struct conf_watch *watch, int64_t at_ms);
