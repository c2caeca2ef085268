/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Small queries on a timeline event, such as its log quotes. */

#include "history/timeline/event.h"

#include "base/same.h"

bool timeline_event_repeats(const struct timeline_event *a, const struct timeline_event *b)
{
	if (a->kind != b->kind || a->severity != b->severity || a->flags != b->flags)
		return false;
	if (!same_or_none(a->node, b->node) || !same_or_none(a->subject, b->subject))
		return false;
	if (!(a->has_only_reasons && b->has_only_reasons) && !same_or_none(a->detail, b->detail))
		return false;
	return same_or_none(a->attribute, b->attribute) &&
	       clue_reasons_equal(&a->reasons, &b->reasons);
}

bool timeline_event_quotes(const struct timeline_event *event, const struct timeline_clue *clue)
{
	for (size_t i = 0; i < CLUES_TOLD; i++) {
		if (event->reasons.facts[i] == clue_fact(clue))
			return true;
	}
	return false;
}

bool timeline_event_is_work(const struct timeline_event *event)
{
	switch (event->kind) {
	case TIMELINE_ACTION:
	case TIMELINE_CONFIGURATION:
	case TIMELINE_NODE_LEFT: return true;
	/* These have a reason only if nobody asked for them. */
	case TIMELINE_SERVER_MAINTENANCE:
	case TIMELINE_SERVER_DRAIN:
	case TIMELINE_PACEMAKER_STOPPED: return event->detail == NULL;
	default: return false;
	}
}
