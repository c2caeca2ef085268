/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the opening lines of a status: the first problem, lost sources and caveats. */

#include "report/problems/status_head.h"

#include "base/arena.h"
#include "diagnosis/wording/counted.h"
#include "diagnosis/wording/login.h"
#include "diagnosis/wording/sentence.h"
#include "diagnosis/wording/unprobed.h"
#include "model/visibility.h"
#include "report/tables/verdict.h"

static void status_head_add_caveat(struct status_head *head, enum mark mark, const char *text)
{
	if (text != NULL)
		head->caveats[head->caveat_count++] = (struct status_caveat){ mark, text };
}

static void status_head_add_lost(struct status_head *head, const struct world_cluster *wc,
				 int64_t now_ms, struct arena *arena)
{
	const struct login_gap gap = login_find_gap(wc->problems, arena);
	if (gap.barrier != BARRIER_NONE) {
		const struct statement statement = login_statement(&gap, arena);
		status_head_add_caveat(head, MARK_UNKNOWN, sentence_whole(&statement, arena));
		if (gap.total != NULL || !verdict_has_unexplained_loss(wc, now_ms))
			return;
	}
	/* Without any data, the card has said why, and nothing can look current. */
	const bool is_stated = head->first.cause != NULL &&
			       head->first.cause->id == PROBLEM_CLUSTER_UNREACHABLE &&
			       visibility_has_nothing(wc->snapshot);
	if (is_stated || verdict_sole_cause(wc) != NULL)
		return;
	enum mark mark = MARK_NONE;
	const char *lost = verdict_lost(wc, now_ms, arena, &mark);
	status_head_add_caveat(head, mark, lost);
}

struct status_head status_head_find(const struct world_cluster *wc, int64_t now_ms,
				    struct arena *arena)
{
	const struct verdict verdict = verdict_of(wc, arena);
	struct status_head head = { .mark = verdict.mark,
				    .state = verdict_state(&verdict, arena),
				    .text = verdict.text,
				    .subject = verdict.text,
				    .age = "",
				    .impact = "",
				    .others = "" };
	if (verdict.first.cause != NULL) {
		head.first = verdict.first;
		const struct statement subject = item_subject(&head.first);
		const char *impact = item_headline_impact(&head.first, arena);
		head.subject = sentence_head(&subject, arena);
		head.age = arena_strdup(arena, AGE_NOTE(head.first.age, now_ms));
		head.impact = arena_prefixed(arena, "; ", impact);
		head.text = arena_printf(arena, "%s%s", head.subject, head.impact);
		head.others = item_counts(wc->problems, &head.first, arena);
	}
	status_head_add_lost(&head, wc, now_ms, arena);
	/* The text of an OK has them already. */
	if (verdict.mark >= MARK_UNKNOWN && verdict_sole_cause(wc) == NULL)
		status_head_add_caveat(&head, MARK_UNKNOWN,
				       counted_blind_spots(wc->cluster, arena));
	/* A demo takes no probes. */
	if (verdict.mark < MARK_UNKNOWN && !wc->demo)
		status_head_add_caveat(&head, MARK_INFO, unprobed_caveat(wc->cluster, arena));
	return head;
}

bool status_head_lists(const struct status_head *head, const struct item *item)
{
	return head->first.cause == NULL ||
	       (item->severity > SEVERITY_INFO &&
		(item->cause != head->first.cause || item->incident != head->first.incident));
}
