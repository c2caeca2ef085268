/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores the recorded incidents in a recording's index, and reads them back. */

#include "history/index/index_incidents.h"

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/recorded/stored.h"
#include "history/archives/saved_history.h"
#include "history/index/codec.h"
#include "history/outages/incident_log.h"
#include "model/trait.h"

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

static void index_incidents_code_costs(struct codec *c, struct incident_log_entry *e,
				       struct arena *arena)
{
	struct service_cost *all = arena_array(arena, e->services.count, sizeof(*all));
	for (size_t i = 0; i < e->services.count; i++) {
		struct service_cost *cost = &all[i];
		if (e->costs != NULL)
			*cost = e->costs[i];
		cost->service = e->services.items[i];
		cost->was_down = codec_flag(c, cost->was_down);
		cost->is_alias = codec_flag(c, cost->is_alias);
		cost->failing_ms = codec_number(c, cost->failing_ms, 0, CLOCK_END_MS);
		cost->spared_ms = codec_number(c, cost->spared_ms, 0, CLOCK_END_MS);
		cost->failed_requests = codec_number(c, cost->failed_requests, 0, CLOCK_END_MS);
		cost->down_from_ms = codec_number(c, cost->down_from_ms, -1, CLOCK_END_MS);
		cost->down_to_ms = codec_number(c, cost->down_to_ms, 0, CLOCK_END_MS);
	}
	e->costs = all;
}

/* Only what a summary shows of them. */
static void index_incidents_code_quotes(struct codec *c, struct quotes *quotes, struct arena *arena)
{
	struct vec all = { 0 };
	for (size_t i = 0; codec_flag(c, i < quotes->count); i++) {
		struct quote *quote = vec_add(&all, sizeof(*quote));
		if (i < quotes->count)
			*quote = quotes->items[i];
		quote->text = codec_name(c, quote->text);
		quote->host = codec_text(c, quote->host);
		quote->first_ms = codec_number(c, quote->first_ms, 0, CLOCK_END_MS);
		quote->kind = (size_t)codec_number(c, (int64_t)quote->kind, 0, INT32_MAX);
		quote->score = (size_t)codec_number(c, (int64_t)quote->score, 0, INT32_MAX);
	}
	quotes->count = all.count;
	quotes->items = vec_give(&all, sizeof(struct quote), arena);
}

static void index_incidents_code_differences(struct codec *c, struct incident_log_entry *e,
					     struct arena *arena)
{
	struct vec all = { 0 };
	for (size_t i = 0; codec_flag(c, i < e->difference_count); i++) {
		struct difference *d = vec_add(&all, sizeof(*d));
		if (i < e->difference_count)
			*d = e->differences[i];
		const char **const names[] = { &d->host, &d->daemon, &d->name, &d->value };
		for (size_t k = 0; k < ARRAY_SIZE(names); k++)
			*names[k] = codec_name(c, *names[k]);
		d->before = codec_text(c, d->before);
		d->on_peers = codec_text(c, d->on_peers);
		d->kind = (enum trait_kind)codec_number(c, d->kind, 0, TRAIT_KIND_COUNT - 1);
		d->peer_count = (size_t)codec_number(c, (int64_t)d->peer_count, 0, INT32_MAX);
		d->modified_ms = codec_number(c, d->modified_ms, 0, CLOCK_END_MS);
	}
	e->difference_count = all.count;
	e->differences = vec_give(&all, sizeof(struct difference), arena);
}

static void index_incidents_code(struct codec *c, struct incident_log_entry *e, struct arena *arena)
{
	const char **const names[] = { &e->id, &e->code, &e->subject, &e->what, &e->name };
	const char **const texts[] = { &e->merged_into, &e->why, &e->summary, &e->node };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		*names[i] = codec_name(c, *names[i]);
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		*texts[i] = codec_text(c, *texts[i]);
	e->touched = index_incidents_code_names(c, e->touched, arena);
	e->services = index_incidents_code_names(c, e->services, arena);
	index_incidents_code_costs(c, e, arena);
	index_incidents_code_quotes(c, &e->quotes, arena);
	index_incidents_code_differences(c, e, arena);
	e->depth = (enum fault_depth)codec_number(c, e->depth, 0, FAULT_DEPTH_COUNT - 1);
	e->peak = (enum severity)codec_number(c, e->peak, 0, SEVERITY_COUNT - 1);
	e->is_withdrawn = codec_flag(c, e->is_withdrawn);
	e->is_standing = codec_flag(c, e->is_standing);
	e->is_planned = codec_flag(c, e->is_planned);
	e->sees_outages = codec_flag(c, e->sees_outages);
	e->seen_ms = codec_number(c, e->seen_ms, 0, CLOCK_END_MS);
	e->from_ms = codec_number(c, e->from_ms, 0, CLOCK_END_MS);
	e->to_ms = codec_number(c, e->to_ms, CLOCK_UNKNOWN, CLOCK_END_MS);
}

static void index_incidents_add(struct codec *c, const struct saved_history *saved, size_t document,
				int64_t at_ms)
{
	struct error ignored;
	struct bytes text = { 0 };
	struct live_incidents *all =
		saved_history_read(saved, document, &text, &ignored) ? stored_read(&text) : NULL;
	bytes_done(&text);
	codec_time(c, at_ms);
	codec_flag(c, all != NULL);
	live_incidents_clock_set(all, saved->documents[document].moved_ms);
	for (size_t i = 0; all != NULL && i <= all->count; i++) {
		struct incident_log_entry entry =
			i < all->count ? incident_log_describe(&all->items[i], all->arena)
				       : incident_log_describe_rest(all);
		entry.sees_outages = all->sees_outages;
		codec_flag(c, true);
		index_incidents_code(c, &entry, all->arena);
	}
	codec_flag(c, false);
	live_incidents_unref(all);
}

struct bytes index_incidents_write(const struct saved_history *saved,
				   const struct index_period *period)
{
	struct codec c = { 0 };
	if (period->diagnosis != SIZE_MAX)
		index_incidents_add(&c, saved, period->diagnosis, period->from_ms);
	for (size_t i = 0; i < period->document_count; i++) {
		const size_t at = period->first_document + i;
		if (saved->documents[at].form == SAVED_DIAGNOSIS)
			index_incidents_add(&c, saved, at, saved->documents[at].at_ms);
	}
	return codec_take(&c);
}

static void index_incidents_read_moment(struct codec *c, struct incident_log *incident_log)
{
	struct vec entries = { 0 };
	const int64_t at_ms = codec_time(c, 0);
	const bool has_list = codec_flag(c, false);
	while (codec_flag(c, false))
		index_incidents_code(c, vec_add(&entries, sizeof(struct incident_log_entry)),
				     incident_log->arena);
	if (!c->is_damaged)
		incident_log_note(incident_log, at_ms, has_list ? &entries : NULL);
	vec_done(&entries);
}

void index_incidents_read(const struct recording_index *index, struct incident_log *incident_log)
{
	incident_log->arena = arena_new();
	VEC_FOREACH (const struct index_period, period, &index->periods) {
		struct codec c = { .in = &period->parts[INDEX_INCIDENTS] };
		while (codec_has_more(&c))
			index_incidents_read_moment(&c, incident_log);
		codec_done(&c);
	}
}
