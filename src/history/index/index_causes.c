/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/index/index_causes.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/recorded/diagnosis.h"
#include "diagnosis/wording/sentence.h"
#include "history/archives/past.h"
#include "history/index/codec.h"
#include "history/outages/account_diagnosed.h"

static void index_causes_code(struct codec *c, struct diagnosed_outage *down)
{
	down->from_ms = codec_time(c, down->from_ms);
	down->to_ms = codec_time(c, down->to_ms);
	down->service = codec_name(c, down->service);
	down->problem = codec_name(c, down->problem);
	down->cause = codec_name(c, down->cause);
	down->is_observed = codec_flag(c, down->is_observed);
}

/* A problem's sentence without its effects, and without counts that hold only for a moment. */
static const char *index_causes_sentence(const struct problem *root, struct arena *arena)
{
	struct statement said = root->said;
	said.missed.count = 0;
	said.then = NULL;
	if (root->of_clients && said.all > 0) {
		said.all = 0;
		said.verb = VERB_WAS;
		said.state = "failing requests";
		said.states = NULL;
	}
	return sentence_within(&said, ACCOUNT_CAUSE_SIZE - 1, arena);
}

static void index_causes_write_services(struct codec *c, const struct diagnosis *diagnosis,
					struct diagnosed_outage down, struct arena *arena)
{
	VEC_FOREACH (const struct diagnosed_service, service, &diagnosis->services) {
		if (service->state != HOP_DOWN || service->cause == PROBLEM_NO_CAUSE)
			continue;
		const struct problem *root = diagnosis_problem(diagnosis, service->cause);
		/* A stop or start that is under way says nothing about why it began. */
		if (root->severity < SEVERITY_WARNING ||
		    (root->id == PROBLEM_RESOURCE_STOPPED && root->under_way))
			continue;
		down.service = service->name;
		down.problem =
			arena_printf(arena, "%s:%s", problem_code_name(root->id), root->subject);
		down.cause = index_causes_sentence(root, arena);
		down.is_observed =
			service->severity == SEVERITY_CRITICAL && !service->probable &&
			service->root_fault != FAULT_ERRORS && !root->of_clients &&
			(service->root_kind != HOP_RESOURCE || root->id == PROBLEM_RESOURCE_DEAD);
		index_causes_code(c, &down);
	}
}

/* Writes what a document says about the time from its own to `to_ms`. */
static void index_causes_write_document(struct codec *c, const struct past *past,
					const struct index_period *period, size_t document,
					int64_t to_ms)
{
	if (document == SIZE_MAX)
		return;
	const struct diagnosed_outage span = {
		.from_ms = MAX(past->documents[document].at_ms, period->from_ms), .to_ms = to_ms
	};
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct diagnosis diagnosis;
	struct error ignored;
	if (span.from_ms < to_ms && past_read(past, document, &text, &ignored) &&
	    diagnosis_read(&text, arena, &diagnosis)) {
		index_causes_write_services(c, &diagnosis, span, arena);
		diagnosis_done(&diagnosis);
	}
	bytes_done(&text);
	arena_free(arena);
}

struct bytes index_causes_write(const struct past *past, const struct index_period *period)
{
	struct codec c = { 0 };
	size_t current = period->first_diagnosis;
	for (size_t i = 0; i < period->document_count; i++) {
		const size_t next = period->first_document + i;
		if (past->documents[next].form != PAST_DIAGNOSIS)
			continue;
		index_causes_write_document(&c, past, period, current, past->documents[next].at_ms);
		current = next;
	}
	index_causes_write_document(&c, past, period, current, period->to_ms);
	return codec_take(&c);
}

/* A problem that goes on keeps the sentence that it had longest. `lasts`: by service. */
static void index_causes_add(struct vec *all, struct map *lasts,
			     const struct diagnosed_outage *down)
{
	const size_t at = map_get(lasts, down->service);
	struct diagnosed_outage *last =
		at < all->count ? (struct diagnosed_outage *)all->items + at : NULL;
	if (last != NULL && last->to_ms == down->from_ms &&
	    same_text(last->problem, down->problem)) {
		last->to_ms = down->to_ms;
		if (down->cause_ms >= last->cause_ms) {
			last->cause = down->cause;
			last->cause_ms = down->cause_ms;
		}
		last->is_observed = last->is_observed && down->is_observed;
		return;
	}
	map_set(lasts, down->service, all->count);
	VEC_PUSH(all, struct diagnosed_outage, *down);
}

struct vec index_causes_read(const struct recording_index *index)
{
	const struct index_period *periods = index->periods.items;
	struct vec all = { 0 };
	struct map lasts = { 0 };
	for (size_t i = 0; i < index->periods.count; i++) {
		struct codec c = { .in = &periods[i].parts[INDEX_CAUSES] };
		/* Periods without a change are not listed. */
		const int64_t next_ms = i + 1 < index->periods.count ? periods[i + 1].from_ms
								     : index->past->until_ms;
		while (codec_has_more(&c)) {
			struct diagnosed_outage down = { 0 };
			index_causes_code(&c, &down);
			if (down.to_ms == periods[i].to_ms)
				down.to_ms = next_ms;
			down.cause_ms = down.to_ms - down.from_ms;
			if (!c.is_damaged)
				index_causes_add(&all, &lasts, &down);
		}
		codec_done(&c);
	}
	map_done(&lasts);
	return all;
}
