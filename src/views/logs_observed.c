/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows all the evidence for a problem in the Logs view: log lines and differences from peers. */

#include "views/parts.h"

#include "base/arena.h"
#include "base/clock.h"
#include "diagnosis/wording/observations.h"
#include "model/live_incident.h"
#include "model/world.h"
#include "report/tables/list.h"
#include "ui/page.h"

#define TEXT_INDENT 11

static struct observations logs_observed_find(const struct world_cluster *wc,
					      const struct subject *subject, struct arena *arena)
{
	const struct observations none = { .count = 0 };
	if (subject->kind == SUBJECT_INCIDENT) {
		const struct live_incident *incident =
			live_incident_find(wc->problems, subject->key);
		return incident == NULL
			       ? none
			       : observations_all(&incident->cause, clock_wall_ms(), arena);
	}
	if (subject->kind != SUBJECT_PROBLEM)
		return none;
	const size_t row = table_find_subject(&problems_table, wc, subject);
	if (row >= problems_table.count(wc))
		return none;
	return observations_all(&wc->problems->items[row], clock_wall_ms(), arena);
}

bool logs_observed_add(const struct world_cluster *wc, const struct subject *subject,
		       struct page *page)
{
	struct arena *arena = arena_new();
	const struct observations all = logs_observed_find(wc, subject, arena);
	if (all.count > 0)
		page_add(page, ROLE_SECTION, 0, "New or different");
	for (size_t i = 0; i < all.count; i++)
		page_pair(page, ROLE_DIM, 2, observations_label(&all, i), ROLE_TEXT, TEXT_INDENT,
			  all.items[i].text);
	if (all.count > 0)
		page_gap(page);
	arena_free(arena);
	return all.count > 0;
}
