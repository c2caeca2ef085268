/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the text that `crm_mon -1`, `pcs status` and `crm status` print, from Pacemaker 1.1 to 3.0, and that of
 * SAPHanaSR-showAttr and `stonith_admin --history`. The text may be a part of that, and may
 * stand in a mail or a log. What it does not say is unknown, and the sections that it lacks are in `omitted` of the model. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct pacemaker;
struct status_text;
struct zone;

struct status_text_sample {
	const struct pacemaker *model;
	size_t unread; /* lines in it that were not understood */
	bool is_flat; /* it has lost its indentation, so the members of groups are inferred */
};

/* Finds the statuses in a decoded text (base/files/decode.h). `zone` is that of its times, and borrowed; NULL: unknown. */
struct status_text *status_text_new(const char *data, size_t len, const struct zone *zone);
void status_text_free(struct status_text *text);

/* Reads the next status into `arena`. False if there is no more. */
bool status_text_next(struct status_text *text, struct arena *arena,
		      struct status_text_sample *sample);

/* Whether a text has log lines. The times in a status do not count. */
bool status_text_has_log(const char *text, size_t len);
