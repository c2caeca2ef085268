/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the edits of haproxy.cfg and keepalived.conf from the recorded reports of the hosts. */

#include "history/timeline/steps.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/causes/change_text.h"
#include "history/timeline/clue.h"
#include "history/timeline/reported.h"
#include "model/network/edits.h"
#include "model/network/facts.h"

/* Each report repeats the last edit. */
static bool file_edits_is_known(const struct reported *reported, const struct timeline_clue *clue)
{
	VEC_FOREACH (const struct timeline_clue, known, &reported->clues) {
		if (known->kind == CLUE_EDITED && known->at_ms == clue->at_ms &&
		    known->values == clue->values)
			return true;
	}
	return false;
}

static void file_edits_add(struct reported *reported, const char *host,
			   const struct network_edit *edit, uint32_t source, struct arena *scratch)
{
	const struct old_value change = { .kind = OLD_VALUE_FILE,
					  .owner = host,
					  .part = edit->section,
					  .name = edit->file,
					  .was = edit->was,
					  .is = edit->is };
	struct timeline_clue clue = {
		.kind = CLUE_EDITED,
		.at_ms = edit->at_ms,
		.from_ms = edit->at_ms,
		.to_ms = edit->at_ms + CLOCK_MINUTE_MS / 2,
		.text = reported_text(reported, causes_change_text(&change, NULL, scratch)),
		.names_node = true,
		.source = source,
		.count = 1,
	};
	const char *const values[] = { host, edit->file, edit->section, edit->was, edit->is };
	for (size_t i = 0; i < ARRAY_SIZE(values); i++)
		clue.values = hash_text(clue.values, values[i]);
	if (edit->section != NULL && text_has_prefix_of("backend |listen ", edit->section))
		clue.resource = reported_text(reported, strchr(edit->section, ' ') + 1);
	if (!file_edits_is_known(reported, &clue))
		VEC_PUSH(&reported->clues, struct timeline_clue, clue);
}

static bool file_edits_can_harm(const struct network_edit *edit)
{
	const bool is_known = edit->was != NULL || edit->is != NULL;
	return edit->is_loaded && (!is_known || edits_effects(edit) != 0);
}

void file_edits_read(struct reported *reported, const char *text, size_t len, uint32_t source)
{
	static const char mark[] = "\nedit\t";
	struct network_facts facts;
	struct error err;
	if (memmem(text, len, mark, strlen(mark)) == NULL)
		return;
	struct arena *scratch = arena_new();
	const bool ok = facts_read(text, len, scratch, &facts, &err) && facts.host != NULL;
	const struct network_edit *last = NULL;
	for (size_t i = 0; ok && i < facts.edit_count; i++) {
		const struct network_edit *edit = &facts.edits[i];
		if (!file_edits_can_harm(edit))
			continue;
		/* The first line stands for the others in its section. */
		if (last == NULL || last->program != edit->program ||
		    !same_or_none(last->section, edit->section))
			file_edits_add(reported, facts.host, edit, source, scratch);
		last = edit;
	}
	arena_free(scratch);
}
