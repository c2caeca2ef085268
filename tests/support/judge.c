/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/judge.h"

#include <string.h>

#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/problems.h"
#include "support/recorded.h"
#include "support/test.h"

struct judged judge_snapshot(struct snapshot *snapshot)
{
	struct judged judged = { .cluster = recorded_cluster(snapshot) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_well_formed(judged.problems);
	return judged;
}

void judge_poll(struct judged *judged, struct history *history, struct snapshot *snapshot,
		int64_t after_s)
{
	const int64_t now_ms = BUILDER_NOW_MS + after_s * 1000;
	for (size_t i = 0; i < snapshot->source_count; i++)
		snapshot->sources[i].status.confirmed_ms = now_ms;
	judged_done(judged);
	judged->cluster = recorded_cluster(snapshot);
	history_observe(history, judged->cluster, now_ms);
	judged->problems = problems_judge(judged->cluster, history, now_ms, NULL);
	history_note(history, judged->problems, now_ms);
	assert_well_formed(judged->problems);
}

const struct problem *judge_first(const struct judged *judged, enum problem_code id)
{
	for (size_t i = 0; i < judged->problems->count; i++) {
		if (judged->problems->items[i].id == id)
			return problem_with_steps(&judged->problems->items[i]);
	}
	return NULL;
}

const struct problem *assert_judged(const struct judged *judged, enum problem_code id,
				    enum severity severity, const char *part)
{
	const struct problem *p = judge_first(judged, id);
	if ((p == NULL ? SEVERITY_OK : p->severity) != severity) {
		for (size_t i = 0; i < judged->problems->count; i++) {
			const struct problem *found = &judged->problems->items[i];
			print_error("  %s %s: %s\n", severity_name(found->severity), found->code,
				    found->text);
		}
		fail_msg("%s should be %s: %s", problem_code_name(id), severity_name(severity),
			 text_or(part, ""));
	}
	if (p != NULL && part != NULL)
		assert_mentions(p->text, part);
	return p;
}

void assert_mentions(const char *text, const char *part)
{
	const bool matches =
		text == NULL || part == NULL ? text == part : strstr(text, part) != NULL;
	if (!matches)
		fail_msg("expected \"%s\" in \"%s\"", text_or(part, "(none)"),
			 text_or(text, "(none)"));
}
