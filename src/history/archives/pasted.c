/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects whether pasted text has a Pacemaker status, log lines, or both. */

#include "history/archives/pasted.h"

#include "base/arena.h"
#include "history/archives/parts_found.h"
#include "model/pacemaker.h"
#include "parsers/status_text/status_text.h"

struct pasted pasted_find(const char *text, size_t len, int64_t modified_ms)
{
	struct pasted pasted = { .status_ms = modified_ms };
	struct status_text *statuses = status_text_new(text, len, NULL);
	struct status_text_sample sample;
	struct arena *arena = arena_new();
	while (status_text_next(statuses, arena, &sample)) {
		pasted.has_status = true;
		pasted.status_ms =
			part_time_ms(sample.model->summary.last_update.text, pasted.status_ms);
	}
	arena_free(arena);
	status_text_free(statuses);
	pasted.has_log = pasted.has_status && status_text_has_log(text, len);
	return pasted;
}
