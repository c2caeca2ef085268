/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Attaches to each problem how its failing daemon differs from its peers or its earlier self. */

#include "diagnosis/causes/causes.h"

#include "base/find_text.h"
#include "base/same.h"
#include "diagnosis/causes/relevance.h"
#include "model/cluster.h"
#include "model/network/facts.h"
#include "model/traits/trait_documents.h"

bool causes_wants_differences(const struct problem *p)
{
	return p->cause == PROBLEM_NO_CAUSE && p->severity >= SEVERITY_UNKNOWN &&
	       (!p->over || p->id == PROBLEM_FAILED_ACTION_OLD) && relevance_has_daemon_fault(p);
}

void causes_add_differences(const struct causes *causes)
{
	const struct snapshot *snapshot = causes->cluster->snapshot;
	const struct snapshot_source *source =
		FIND_BY(snapshot->network, snapshot->network_count, name, DIFFERENCES_SOURCE);
	if (source == NULL || source->section == NULL)
		return;
	const struct difference_report *report = source->section->data.network->differences;
	for (size_t i = 0; report != NULL && i < report->count; i++) {
		const struct problem_differences *found = &report->problems[i];
		for (size_t k = 0; k < causes->count; k++) {
			struct problem *p = &causes->problems[k];
			if (!causes_wants_differences(p) ||
			    !same_text(p->subject, found->subject) ||
			    !same_text(problem_code_name(p->id), found->code))
				continue;
			p->differences = found->items;
			p->difference_count = found->count;
			p->quotes = relevance_sort_quotes(causes, p, found->quotes);
		}
	}
}
