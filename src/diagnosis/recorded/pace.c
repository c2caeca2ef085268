/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rate-limits how often the diagnosis is written to a recording. */

#include "diagnosis/recorded/pace.h"

#include <sys/param.h>

#include "base/clock.h"
#include "base/same.h"
#include "diagnosis/recorded/diagnosis.h"

#define FIRST_PAUSE_MS 5000
#define PAUSE_FACTOR   4

/* Returns whether the text has changed. It is kept as a copy, which has no room to spare: with many
 * open incidents, a buffer that has doubled wastes up to a megabyte. */
static bool pace_rewrite(struct bytes *text, const struct problems *problems,
			 enum diagnosis_detail detail)
{
	struct bytes next = { 0 };
	diagnosis_write(problems, detail, &next);
	const bool differs = !same_text(text->data, next.data);
	if (differs) {
		bytes_done(text);
		bytes_append(text, next.data, next.len);
	}
	bytes_done(&next);
	return differs;
}

bool pace_update(struct pace *pace, const struct problems *problems, bool is_new, int64_t now_ms)
{
	const bool has_new_facts = is_new && pace_rewrite(&pace->facts, problems, DIAGNOSIS_FACTS);
	pace->is_pending = pace->is_pending || is_new;
	if (!has_new_facts && (!pace->is_pending || now_ms - pace->compared_ms < pace->pause_ms))
		return false;
	pace->is_pending = false;
	pace->compared_ms = now_ms;
	if (!pace_rewrite(&pace->document, problems, DIAGNOSIS_WHOLE))
		return false;
	pace->pause_ms =
		has_new_facts ? FIRST_PAUSE_MS : MIN(pace->pause_ms * PAUSE_FACTOR, CLOCK_HOUR_MS);
	return true;
}

void pace_hurry(struct pace *pace)
{
	pace->pause_ms = FIRST_PAUSE_MS;
}

void pace_done(struct pace *pace)
{
	bytes_done(&pace->facts);
	bytes_done(&pace->document);
}
