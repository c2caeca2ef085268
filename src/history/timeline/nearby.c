/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the lines of several logs around one moment, without Pacemaker's routine noise. */

#include "history/timeline/nearby.h"

#include <string.h>

#include "base/arena.h"
#include "base/order.h"
#include "base/same.h"
#include "history/timeline/log_meaning.h"

/* Whether a line is by an agent. Agents log as "IPaddr2(vip)". The executor logs their other output: "vip_start_0[123] error
 * output [ … ]", formerly "vip_start_0:123:stderr [ … ]". */
static bool nearby_is_by_agent(const struct log_line *line)
{
	static const char *const passed_on[] = { " output [ ", ":stderr [ ", ":stdout [ ", NULL };
	return slice_has(line->program, "(") || slice_has_one_of(line->text, passed_on);
}

/* Whether a line is left out: the scheduler repeats its plans with each transition (but nodes that it wants to fence are of interest), and
 * some steps of the controller say no more than their results. */
static bool nearby_is_noise(const struct log_line *line)
{
	const struct slice daemon = log_daemon(line->program);
	static const char *const steps[] = {
		"State transition ",
		"Transition ",
		"Initiating ",
		"Requesting local execution",
		"Asking ",
		"High CPU load",
		"Throttle mode",
		"Set fencing delay",
		NULL,
	};
	if (slice_is(daemon, "pacemaker-schedulerd"))
		return !slice_has(line->text, "will be fenced") &&
		       !slice_has(line->text, "for fencing");
	return slice_is(daemon, "pacemaker-based") || slice_begins_one_of(line->text, steps);
}

void nearby_add(struct nearby *nearby, const char *text)
{
	struct log_line line;
	if (!log_line_split(text, strlen(text), &line))
		return;
	int64_t offset_ms = line.has_zone ? line.offset_ms : nearby->offset_ms;
	/* The last line may have been written a moment after the request. */
	int64_t until_ms = nearby->to_ms + offset_ms + 60000;
	int64_t local_ms =
		line.has_year ? line.local_ms : log_line_with_year(line.local_ms, until_ms);
	/* The name can stand for two months, of which only one is near. */
	if (line.croatian_ms != line.local_ms && local_ms - offset_ms < nearby->from_ms)
		local_ms = log_line_with_year(line.croatian_ms, until_ms);
	int64_t at_ms = local_ms - offset_ms;
	if (at_ms < nearby->from_ms || at_ms > nearby->to_ms)
		return;
	if (nearby_is_noise(&line)) {
		nearby->left_out++;
		return;
	}
	const char *copy = arena_strdup(nearby->arena, text);
	log_line_split(copy, strlen(copy), &line); /* its pieces are in the copy then */
	size_t order = nearby->lines.count;
	VEC_ADD(&nearby->lines, struct nearby_line, .at_ms = at_ms, .node = line.host,
		.program = line.program, .text = line.text, .level = line.level,
		.agent = nearby_is_by_agent(&line), .order = order);
}

static int nearby_compare(const void *pa, const void *pb)
{
	const struct nearby_line *a = pa;
	const struct nearby_line *b = pb;
	if (a->at_ms != b->at_ms)
		return order_of(a->at_ms, b->at_ms);
	return order_of_unsigned(a->order, b->order);
}

void nearby_sort(struct nearby *nearby)
{
	vec_sort(&nearby->lines, sizeof(struct nearby_line), nearby_compare);
}

void nearby_explain(struct nearby *nearby, const struct catalogue *catalogue)
{
	const char *last = NULL;
	VEC_FOREACH (struct nearby_line, line, &nearby->lines) {
		struct log_meaning meaning;
		struct log_meaning cause;
		const struct log_line parts = { .program = line->program,
						.text = line->text,
						.level = line->level };
		if (!log_meaning_find(catalogue, &parts, nearby->arena, &meaning) ||
		    meaning.row->role == CATALOGUE_HARMLESS)
			continue;
		if (log_meaning_find_exit_reason(catalogue, &meaning, NULL, nearby->arena, &cause))
			meaning = cause;
		if (!same_text(meaning.means, last))
			line->means = meaning.means;
		last = meaning.means;
	}
}

void nearby_done(struct nearby *nearby)
{
	vec_done(&nearby->lines);
}
