/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the labeled lines of a problem card, such as its impact and cause. */

#include "report/problems/answers.h"

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/sentence.h"
#include "model/reason.h"

#define X(id, label, heading) [id] = { (label), (heading) },
static const struct {
	const char *label;
	const char *heading;
} kinds[] = { ANSWER_KINDS(X) };
#undef X

static void answers_add(struct answers *all, enum answer_kind kind, const char *text)
{
	if (!text_is_empty(text))
		all->items[all->count++] = (struct answer){ kind, text };
}

struct answers answers_find(const struct item *item, const struct problem_card *card,
			    const struct statement *rest, const char *impact, struct arena *arena)
{
	const struct statement users = { .state = impact,
					 .missed = rest->missed,
					 .is_down = rest->is_down };
	const char *why = rest->also.count > 0 ? text_or(rest->whys, rest->why) : rest->why;
	const bool is_logged = reason_is_logged(item->cause->reason, rest->reason);
	const bool is_explained =
		!text_is_empty(rest->reason) || (!text_is_empty(why) && !rest->is_effect);
	const bool is_aftermath = rest->is_effect && item->cause->over;
	struct answers all = { .count = 0 };
	answers_add(&all, ANSWER_IMPACT, sentence_whole(&users, arena));
	answers_add(&all, ANSWER_IMPACT, card->past_outage);
	if (!is_aftermath)
		answers_add(&all, rest->is_effect ? ANSWER_IMPACT : ANSWER_WHY, why);
	answers_add(&all, ANSWER_WHY, is_logged ? NULL : rest->reason);
	answers_add(&all, ANSWER_WHY, is_explained ? rest->then : NULL);
	/* An agent's exit reason is in the status and in the log. */
	answers_add(&all, ANSWER_WHY, same_text(card->why, rest->reason) ? NULL : card->why);
	if (is_aftermath)
		answers_add(&all, ANSWER_NOTE, why);
	answers_add(&all, ANSWER_NOTE, is_explained ? NULL : rest->then);
	answers_add(&all, ANSWER_LOG, is_logged ? rest->reason : NULL);
	return all;
}

const char *answers_label(const struct answers *all, size_t index)
{
	const enum answer_kind kind = all->items[index].kind;
	return index > 0 && all->items[index - 1].kind == kind ? "" : kinds[kind].label;
}

const char *answers_heading(enum answer_kind kind)
{
	return kinds[kind].heading;
}
