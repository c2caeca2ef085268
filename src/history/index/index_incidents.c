/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/index/index_incidents.h"

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/recorded/stored.h"
#include "history/archives/past.h"
#include "history/index/codec.h"
#include "history/outages/ledger.h"

static struct names index_incidents_code_names(struct codec *c, struct names names,
					       struct arena *arena)
{
	struct vec all = { 0 };
	for (size_t i = 0; codec_flag(c, i < names.count); i++)
		VEC_PUSH(&all, const char *,
			 codec_name(c, i < names.count ? names.items[i] : NULL));
	names.count = all.count;
	names.items = vec_give(&all, sizeof(const char *), arena);
	return names;
}

static void index_incidents_code(struct codec *c, struct ledger_entry *e, struct arena *arena)
{
	const char **const names[] = { &e->id, &e->code, &e->subject, &e->what, &e->name };
	const char **const texts[] = { &e->merged_into, &e->why, &e->summary, &e->node };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		*names[i] = codec_name(c, *names[i]);
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		*texts[i] = codec_text(c, *texts[i]);
	e->touched = index_incidents_code_names(c, e->touched, arena);
	e->services = index_incidents_code_names(c, e->services, arena);
	e->depth = (enum fault_depth)codec_number(c, e->depth, 0, FAULT_DEPTH_COUNT - 1);
	e->peak = (enum severity)codec_number(c, e->peak, 0, SEVERITY_COUNT - 1);
	e->is_withdrawn = codec_flag(c, e->is_withdrawn);
	e->is_standing = codec_flag(c, e->is_standing);
	e->seen_ms = codec_number(c, e->seen_ms, 0, CLOCK_END_MS);
	e->from_ms = codec_number(c, e->from_ms, 0, CLOCK_END_MS);
	e->to_ms = codec_number(c, e->to_ms, CLOCK_UNKNOWN, CLOCK_END_MS);
}

static void index_incidents_add(struct codec *c, const struct past *past, size_t document,
				int64_t at_ms)
{
	struct error ignored;
	struct bytes text = { 0 };
	struct live_incidents *all =
		past_read(past, document, &text, &ignored) ? stored_read(&text) : NULL;
	bytes_done(&text);
	codec_time(c, at_ms);
	codec_flag(c, all != NULL);
	live_incidents_clock_set(all, past->documents[document].moved_ms);
	for (size_t i = 0; all != NULL && i < all->count; i++) {
		struct ledger_entry entry = ledger_describe(&all->items[i], all->arena);
		codec_flag(c, true);
		index_incidents_code(c, &entry, all->arena);
	}
	codec_flag(c, false);
	live_incidents_unref(all);
}

struct bytes index_incidents_write(const struct past *past, const struct index_period *period)
{
	struct codec c = { 0 };
	if (period->diagnosis != SIZE_MAX)
		index_incidents_add(&c, past, period->diagnosis, period->from_ms);
	for (size_t i = 0; i < period->document_count; i++) {
		const size_t at = period->first_document + i;
		if (past->documents[at].form == PAST_DIAGNOSIS)
			index_incidents_add(&c, past, at, past->documents[at].at_ms);
	}
	return codec_take(&c);
}

static void index_incidents_read_moment(struct codec *c, struct ledger *ledger)
{
	struct vec entries = { 0 };
	const int64_t at_ms = codec_time(c, 0);
	const bool has_list = codec_flag(c, false);
	while (codec_flag(c, false))
		index_incidents_code(c, vec_add(&entries, sizeof(struct ledger_entry)),
				     ledger->arena);
	if (!c->is_damaged)
		ledger_note(ledger, at_ms, has_list ? &entries : NULL);
	vec_done(&entries);
}

void index_incidents_read(const struct recording_index *index, struct ledger *ledger)
{
	ledger->arena = arena_new();
	VEC_FOREACH (const struct index_period, period, &index->periods) {
		struct codec c = { .in = &period->parts[INDEX_INCIDENTS] };
		while (codec_has_more(&c))
			index_incidents_read_moment(&c, ledger);
		codec_done(&c);
	}
}
