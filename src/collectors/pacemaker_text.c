/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects Pacemaker's status from saved text, such as the output of `pcs status`. */

#include "collectors/pacemaker_text.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/zone.h"
#include "collectors/source.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "parsers/status_text/status_text.h"

/* Takes over `arena`. */
static struct section *pacemaker_text_section(struct arena *arena,
					      const struct status_text_sample *sample)
{
	const struct stamp *updated = &sample->model->summary.last_update;
	struct section *section = section_new(SECTION_PACEMAKER, arena);
	section->data.pacemaker = sample->model;
	section->taken_wall_ms = updated->ms;
	if (updated->ms == CLOCK_UNKNOWN)
		clock_parse(updated->text, &zone_utc, &section->zoneless_ms);
	section_note(section, "read from text, which has no cluster properties or constraints");
	if (sample->model->grouped_by_node == TRI_TRUE)
		section_note(section, "grouped_by_node");
	if (sample->is_flat)
		section_note(section, "the text is not indented, so group members are inferred");
	if (sample->unread > 0)
		section_note(section, "%zu %s of the status could not be read", sample->unread,
			     sample->unread == 1 ? "line" : "lines");
	return section;
}

bool pacemaker_text_parse(const struct source *source, const struct bytes *text,
			  bool (*take)(void *user, struct section *section, struct error *err),
			  void *user, struct error *err)
{
	struct status_text *statuses = status_text_new(text->data, text->len, source->zone);
	struct status_text_sample sample;
	struct arena *arena = arena_new();
	bool ok = true;
	while (ok && status_text_next(statuses, arena, &sample)) {
		ok = take(user, pacemaker_text_section(arena, &sample), err);
		arena = arena_new();
	}
	arena_free(arena);
	status_text_free(statuses);
	return ok;
}
