/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the boots of machines, and those that had not shut down before. */

#include "history/timeline/log_reader.h"

#include <string.h>

#include "base/attr.h"
#include "history/timeline/event.h"

/* A machine that shuts down is off after this time … */
#define ENDING_MS (10 * CLOCK_MINUTE_MS)
/* … and one that boots logs several signs of that within this time. */
#define STARTING_MS CLOCK_MINUTE_MS
/* By their clocks, the other nodes can have lost or reset the machine this long before the last line in its log. */
#define SLACK_MS CLOCK_MINUTE_MS
/* No machine goes down and boots within this time. */
#define BOOT_LEAST_MS 10000

/* Whether the line shows that the machine, or the cluster software on it, shuts down. */
static bool log_boots_is_ending(const struct log_line *line)
{
	static const struct {
		const char *program;
		const char *words;
	} rows[] = {
		{ "systemd", "Shutting down" },
		{ "systemd", "Reached target Shutdown" },
		{ "systemd", "Reached target shutdown.target" },
		{ "systemd", "Reached target Reboot" },
		{ "systemd", "Reached target reboot.target" },
		{ "systemd", "Reached target System Reboot" },
		{ "systemd", "Reached target Power" },
		{ "systemd-logind", "ystem is " },
		{ "systemd-logind", "ystem will " },
		{ "systemd-shutdown", "" },
		{ "systemd-journald", "Journal stopped" },
		{ "rsyslogd", "exiting on signal" },
		{ "syslog-ng", "syslog-ng shutting down" },
		{ "shutdown", "shutting down" },
		/* "Shutting down Pacemaker", in old versions "Shuting …", and "Shutdown complete" */
		{ "pacemakerd", "Shut" },
		{ "corosync", "Unloading all Corosync service engines" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (slice_is(line->program, rows[i].program) &&
		    slice_has(line->text, rows[i].words))
			return true;
	}
	return false;
}

/* A log of the cluster software alone has no kernel lines: there Pacemaker starts without having stopped. */
static bool log_boots_is_start(const struct log_boots *boots, const struct log_line *line)
{
	return boots->has_kernel ? slice_is(line->program, "kernel") &&
					   slice_has(line->text, "Linux version ")
				 : slice_is(line->program, "pacemakerd") &&
					   slice_has(line->text, "Starting Pacemaker ");
}

void log_boots_read_mark(struct log_boots *boots, struct slice line)
{
	static const char *const marks[] = { "-- Boot ", "-- Reboot --", NULL };
	boots->marked = boots->marked || slice_begins_one_of(line, marks);
}

void log_boots_read_line(struct log_boots *boots, struct reported *reported,
			 const struct log_position *position, const struct log_line *line)
{
	int64_t at_ms = position->at_ms;
	boots->has_kernel = boots->has_kernel || slice_is(line->program, "kernel");
	bool boot = boots->marked || log_boots_is_start(boots, line);
	/* A journal that is read without the kernel's lines still has logind's first one. */
	if (boots->marked || (boot && boots->has_kernel) ||
	    (slice_is(line->program, "systemd-logind") &&
	     slice_begins(line->text, "New seat seat0")))
		node_times_add(&reported->boots, position->host, at_ms, TIMELINE_KIND_COUNT);
	boots->marked = false;
	if (boot && (boots->booted_ms == 0 || at_ms - boots->booted_ms > STARTING_MS)) {
		boots->clue = 0;
		if (boots->last_ms != 0 &&
		    (boots->ending_ms == 0 || at_ms - boots->ending_ms > ENDING_MS)) {
			struct timeline_clue clue = log_clues_make(position, CLUE_DEAD, 0);
			clue.from_ms = boots->last_ms;
			clue.text = "it went down without logging a shutdown";
			clue.quote = reported_quote(reported, position->whole.s,
						    position->whole.len, position->number);
			VEC_PUSH(&reported->clues, struct timeline_clue, clue);
			boots->clue = reported->clues.count;
		}
		boots->booted_ms = at_ms;
		boots->ending_ms = 0;
	} else if (log_boots_is_ending(line)) {
		boots->ending_ms = at_ms;
	} else if (slice_is(line->program, "pacemakerd") &&
		   slice_has(line->text, "Tracking existing ")) {
		/* Only pacemakerd had ended: its daemons and the machine kept running. */
		struct timeline_clue *clues = reported->clues.items;
		if (boots->clue > 0)
			clues[boots->clue - 1] = clues[--reported->clues.count];
		boots->clue = 0;
	}
	/* pacemakerd logs other lines before "Starting Pacemaker". */
	if (boots->has_kernel || !slice_is(line->program, "pacemakerd"))
		boots->last_ms = at_ms;
}

/* Times at which machines went down, or Pacemaker ran there: lists of struct node_time. */
struct signs {
	/* A node was lost, left or was fenced; TIMELINE_KIND_COUNT: its fencing was decided. */
	struct vec ends;
	struct vec runs; /* Pacemaker started or stopped there */
	struct vec returns; /* it joined, or Pacemaker started there */
	struct map first_runs; /* by node: its first operation, if it has no `runs` */
};

static struct signs log_boots_find_signs(const struct reported *reported)
{
	const struct reported_operation *operations = reported->operations.items;
	struct signs signs = { 0 };
	VEC_FOREACH (const struct reported_event, event, &reported->events) {
		enum timeline_kind kind = event->kind;
		if (KIND_IN(kind, KIND(NODE_JOINED) | KIND(PACEMAKER_STARTED)))
			node_times_add(&signs.returns, event->node, event->at_ms, kind);
		if (KIND_IN(kind, KIND(PACEMAKER_STARTED) | KIND(PACEMAKER_STOPPED)))
			node_times_add(&signs.runs, event->node, event->at_ms, kind);
		else if (KIND_IN(kind, KINDS_GONE))
			node_times_add(&signs.ends, event->node, event->at_ms, kind);
	}
	VEC_FOREACH (const struct timeline_clue, clue, &reported->clues) {
		if (clue->kind == CLUE_FENCING)
			node_times_add(&signs.ends, clue->node, clue->at_ms, TIMELINE_KIND_COUNT);
	}
	for (size_t i = 0; i < reported->operations.count; i++) {
		size_t first = map_get(&signs.first_runs, operations[i].by);
		if (operations[i].by != NULL &&
		    (first == MAP_NONE || operations[i].ended_ms < operations[first].ended_ms))
			map_set(&signs.first_runs, operations[i].by, i);
	}
	node_times_sort(&signs.ends);
	node_times_sort(&signs.runs);
	node_times_sort(&signs.returns);
	return signs;
}

/* The time of the node's first event of this kind in the span of the clue; INT64_MAX: there was none. */
static int64_t log_boots_find_first(const struct signs *signs, enum timeline_kind kind,
				    const struct timeline_clue *clue)
{
	const struct node_time *ends = signs->ends.items;
	for (size_t i = node_times_find(&signs->ends, clue->node, clue->from_ms - SLACK_MS);
	     i < signs->ends.count && ends[i].at_ms <= clue->to_ms &&
	     strcmp(ends[i].node, clue->node) == 0;
	     i++) {
		if (ends[i].kind == kind)
			return ends[i].at_ms;
	}
	return INT64_MAX;
}

/* Whether the node was silent when the others lost it, before any fencing was decided or done. */
static bool log_boots_was_dead(const struct signs *signs, const struct timeline_clue *clue,
			       int64_t lost_ms)
{
	return clue->from_ms <= lost_ms &&
	       lost_ms < log_boots_find_first(signs, TIMELINE_FENCED, clue) &&
	       lost_ms < log_boots_find_first(signs, TIMELINE_KIND_COUNT, clue);
}

/* Whether Pacemaker ran on the node until then. A start just before that is of the same boot, from another log. */
static bool log_boots_was_in_cluster(const struct reported *reported, const struct signs *signs,
				     const struct timeline_clue *clue)
{
	const struct reported_operation *operations = reported->operations.items;
	const struct node_time *runs = signs->runs.items;
	size_t i = node_times_find(&signs->runs, clue->node, clue->from_ms + 1);
	for (; i > 0 && strcmp(runs[i - 1].node, clue->node) == 0; i--) {
		if (runs[i - 1].kind == TIMELINE_PACEMAKER_STOPPED)
			return false;
		if (clue->from_ms - runs[i - 1].at_ms > STARTING_MS)
			return true;
	}
	size_t first = map_get(&signs->first_runs, clue->node);
	return first != MAP_NONE && operations[first].ended_ms <= clue->from_ms;
}

/* Whether no source reports the loss of the node: all nodes went down at once, or the logs of the others are missing. */
static bool log_boots_is_unseen(const struct reported *reported, const struct signs *signs,
				const struct timeline_clue *clue)
{
	return log_boots_find_first(signs, TIMELINE_NODE_LOST, clue) == INT64_MAX &&
	       log_boots_find_first(signs, TIMELINE_NODE_LEFT, clue) == INT64_MAX &&
	       log_boots_find_first(signs, TIMELINE_FENCED, clue) == INT64_MAX &&
	       log_boots_was_in_cluster(reported, signs, clue);
}

/* Whether the others had lost the node long before its last line, and not seen it since. */
static bool log_boots_was_away(const struct signs *signs, const struct timeline_clue *clue)
{
	const struct node_time *end = node_times_last(&signs->ends, clue->node, clue->to_ms);
	if (end == NULL || end->at_ms >= clue->from_ms - SLACK_MS)
		return false;
	const struct node_time *back = node_times_next(&signs->returns, clue->node, end->at_ms);
	return back == NULL || back->at_ms >= clue->from_ms;
}

/* Whether a machine was dead before anybody noticed. Adds the loss if only the machine's own log shows it. */
static bool log_boots_settle_clue(struct reported *reported, const struct signs *signs,
				  const struct timeline_clue *clue)
{
	if (!log_boots_is_unseen(reported, signs, clue))
		return log_boots_was_dead(signs, clue,
					  log_boots_find_first(signs, TIMELINE_NODE_LOST, clue));
	int64_t away_ms = clue->to_ms - clue->from_ms;
	struct reported_event *event =
		reported_add(reported, TIMELINE_NODE_LOST, clue->from_ms, clue->node, clue->source);
	event->later_ms = away_ms > INT32_MAX ? INT32_MAX : (int32_t)away_ms;
	event->by = clue->by;
	event->raw = clue->quote;
	return log_boots_was_dead(signs, clue, clue->from_ms);
}

void log_boots_settle(struct reported *reported)
{
	struct timeline_clue *clues = reported->clues.items;
	struct signs signs = log_boots_find_signs(reported);
	size_t kept = 0;
	for (size_t i = 0; i < reported->clues.count; i++) {
		const struct timeline_clue *clue = &clues[i];
		if (clue->kind != CLUE_DEAD) {
			clues[kept++] = *clue;
			continue;
		}
		const bool was_away = log_boots_was_away(&signs, clue);
		/* Without the kernel's lines, the first ones of a boot look like the last before it. */
		if (!was_away || clue->to_ms - clue->from_ms >= BOOT_LEAST_MS)
			node_times_add(&reported->last_lines, clue->node, clue->from_ms,
				       TIMELINE_KIND_COUNT);
		if (clue->node != NULL && !was_away &&
		    log_boots_settle_clue(reported, &signs, clue))
			clues[kept++] = *clue;
	}
	reported->clues.count = kept;
	node_times_sort(&reported->last_lines);
	vec_done(&signs.ends);
	vec_done(&signs.runs);
	vec_done(&signs.returns);
	map_done(&signs.first_runs);
}

void log_boots_mark_returns(struct reported *reported, struct timeline_event *events, size_t count)
{
	node_times_sort(&reported->boots);
	for (size_t i = 0; i < count; i++) {
		struct timeline_event *back = &events[i];
		if (back->kind != TIMELINE_NODE_JOINED || back->cause == TIMELINE_NO_CAUSE ||
		    events[back->cause].kind != TIMELINE_NODE_LEFT)
			continue;
		const struct node_time *boot =
			node_times_next(&reported->boots, back->node, events[back->cause].at_ms);
		if (boot != NULL && boot->at_ms <= back->at_ms)
			back->flags |= TIMELINE_BOOTED;
	}
}
