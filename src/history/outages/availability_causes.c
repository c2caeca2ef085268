/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Assigns a root cause to each service outage from the recorded diagnosis. */

#include "history/outages/availability_causes.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/same.h"
#include "base/text.h"

/* The diagnosis follows a change by up to a poll. */
#define LAG_MS 2000

/* A time in which a service was down because of one problem. The sample table owns the texts. */
struct held_cause {
	const char *problem;
	int64_t from_ms;
	int64_t to_ms;
	const char *current; /* the sentence that it has had since `to_ms`; NULL: it is over */
	const char *longest; /* the sentence that it had longest */
	int64_t longest_ms;
};

static void availability_causes_end_sentence(struct held_cause *held, int64_t at_ms)
{
	if (held->longest == NULL || at_ms - held->to_ms >= held->longest_ms) {
		held->longest = held->current;
		held->longest_ms = at_ms - held->to_ms;
	}
	held->to_ms = at_ms;
	held->current = NULL;
}

void availability_causes_note(struct availability_entity *service,
			      const struct sample_entity *sample, int64_t at_ms)
{
	const char *sentence = sample == NULL ? NULL : sample->root_cause;
	struct held_cause *last =
		service->causes.count == 0 ? NULL : vec_last(&service->causes, sizeof(*last));
	if (last != NULL && last->current != NULL) {
		const bool continues =
			sentence != NULL && same_text(last->problem, sample->problem);
		if (!continues || !same_text(last->current, sentence))
			availability_causes_end_sentence(last, at_ms);
		if (continues) {
			last->current = sentence;
			return;
		}
	}
	if (sentence != NULL)
		VEC_ADD(&service->causes, struct held_cause, .problem = sample->problem,
			.from_ms = at_ms, .to_ms = at_ms, .current = sentence);
}

static void availability_causes_offer(const struct held_cause *held,
				      struct availability_outage *outage)
{
	const int64_t held_ms =
		MIN(held->to_ms, outage->to_ms + LAG_MS) - MAX(held->from_ms, outage->from_ms);
	if (held_ms < MAX(outage->diagnosed_ms, 1) ||
	    held_ms < (outage->to_ms - outage->from_ms) / 4)
		return;
	outage->diagnosed_ms = held_ms;
	const size_t kept = outage->counts_len;
	snprintf(outage->cause + kept, sizeof(outage->cause) - kept, "%s%s", kept == 0 ? "" : "; ",
		 held->longest);
	text_trim_partial(outage->cause);
}

void availability_causes_assign(struct availability *availability)
{
	VEC_FOREACH (struct availability_entity, entity, &availability->entities) {
		VEC_FOREACH (struct availability_outage, outage, &entity->outages)
			outage->diagnosed_ms = 0;
		VEC_FOREACH (const struct held_cause, held, &entity->causes) {
			AVAILABILITY_FOREACH_DURING (outage, &entity->outages,
						     held->from_ms - LAG_MS, held->to_ms)
				availability_causes_offer(held, outage);
		}
	}
}
