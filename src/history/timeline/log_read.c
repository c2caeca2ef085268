/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a log, and gives each line to the parts that look for events and clues. */

#include <ctype.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "history/clocks/time_zones.h"
#include "history/timeline/log_clock.h"
#include "history/timeline/log_reader.h"

#define PARTS_MAX 8

const char *log_read_name(struct log_reader *r, struct slice piece)
{
	return reported_name(r->reported, piece.s, piece.len);
}

struct log_position log_read_position(const struct log_reader *r)
{
	return (struct log_position){ r->host, r->at_ms, r->origin->source, r->whole, r->number };
}

/* Secrets are masked later, because few of these lines are ever shown. */
struct log_quote log_read_quote(const struct log_reader *r)
{
	size_t len = MIN(r->whole.len, LOG_QUOTE_MAX);
	return (struct log_quote){ arena_strndup(r->reported->arena, r->whole.s, len), r->number };
}

struct reported_event *log_read_add_event(struct log_reader *r, enum timeline_kind kind,
					  const char *node)
{
	struct reported_event *event =
		reported_add(r->reported, kind, r->at_ms, node, r->origin->source);
	event->earlier_ms = r->within_ms;
	event->later_ms = r->within_ms;
	event->by = r->host;
	event->raw = log_read_quote(r);
	return event;
}

static void log_read_configuration(struct log_reader *r, struct slice text)
{
	const char *by;
	struct configured_change *change = &r->changes.change;
	if (!log_changes_read(&r->changes, r->reported, text, &by))
		return;
	struct reported_event *event = log_read_add_event(r, TIMELINE_CONFIGURATION, change->node);
	reported_set_change(r->reported, event, change, by, by);
	event->subject = reported_text(r->reported, r->changes.version);
	event->vague = true;
	*change = (struct configured_change){ .count = 0 };
}

static unsigned log_read_writer(struct slice program)
{
	static const struct {
		const char *name;
		unsigned by;
	} writers[] = {
		{ "pacemaker", BY_PACEMAKER },     { "pacemaker-controld", BY_CONTROLLER },
		{ "pacemaker-fenced", BY_FENCER }, { "pacemaker-attrd", BY_ATTRIBUTES },
		{ "pacemakerd", BY_PACEMAKERD },   { "pacemaker-schedulerd", BY_SCHEDULER },
		{ "pacemaker-based", BY_CIB },     { "corosync", BY_COROSYNC },
	};
	for (size_t i = 0; i < ARRAY_SIZE(writers); i++) {
		if (slice_is(program, writers[i].name))
			return writers[i].by;
	}
	return BY_OTHER;
}

static bool log_read_is_address(struct slice host)
{
	bool has_letter = false;
	for (size_t i = 0; i < host.len; i++)
		has_letter = has_letter || (!isdigit((unsigned char)host.s[i]) && host.s[i] != '.');
	return slice_has(host, ":") || (!has_letter && slice_has(host, "."));
}

/* Finds a node's name in the cluster by that in its log, which may have a domain, be an address, or be "localhost". */
static const char *log_read_find_host(struct log_reader *r, struct slice host)
{
	const bool is_address = log_read_is_address(host);
	const char *known =
		is_address ? reported_node_by_id(r->reported, log_read_name(r, host)) : NULL;
	if (known != NULL)
		return known;
	for (int with_domain = 1; with_domain >= 0; with_domain--) {
		VEC_FOREACH (const char *const, name, &r->reported->node_names) {
			if (slice_is(host, *name))
				return *name;
		}
		if (!is_address)
			host = slice_before(host, ".");
	}
	if (r->origin->node != NULL)
		return r->origin->node;
	return host.len == 0 ? "localhost" : log_read_name(r, host);
}

/* Sets the host of a line. A central log has the lines of several nodes: each covers the time of its own. */
static void log_read_set_host(struct log_reader *r, struct slice host)
{
	const struct vec *names = &r->reported->node_names;
	if (r->host == NULL || host.len != r->logged_host.len ||
	    memcmp(host.s, r->logged_host.s, host.len) != 0) {
		if (r->host != NULL && text_is_among(names->items, names->count, r->host))
			reported_cover(r->reported, r->host, r->last_from_ms, r->last_to_ms);
		r->host = log_read_find_host(r, host);
		r->logged_host = host;
		r->last_from_ms = r->at_ms;
	}
	r->last_to_ms = r->at_ms;
}

const char *log_read_join(struct reported *reported, struct slice result, struct slice reason)
{
	return reported_text(reported, arena_printf(reported->arena, "%.*s: %.*s", (int)result.len,
						    result.s, (int)reason.len, reason.s));
}

/* Notes what the line says about a failure that follows. `is_late`: also about one just before, as the controller logs it. */
static void log_read_failure_lines(struct log_reader *r, bool is_late)
{
	struct failure_line parsed;
	if (!failure_lines_parse(r->line, &parsed) ||
	    !failure_lines_add(&r->failure_lines, r->line, &parsed, r->at_ms, 0) || !is_late)
		return;
	struct reported_operation *operations = r->reported->operations.items;
	const size_t end = r->reported->operations.count;
	for (size_t i = end; i > 0 && end - i < FAILURE_SPEAKERS_MAX; i--) {
		struct reported_operation *o = &operations[i - 1];
		if (!slice_is(parsed.speaker, o->resource) ||
		    r->at_ms - o->ended_ms > FAILURE_OUTPUT_MS)
			continue;
		const struct slice result = slice_of(text_or(o->reason, ""));
		if (o->result > 0 && result.len > 0 && failure_lines_exit_reason(result).len == 0)
			o->reason = log_read_join(r->reported, result, parsed.text);
		return;
	}
}

static void log_read_line(struct log_reader *r, const struct log_line *line)
{
	static const struct log_row *const tables[] = { log_rows_of_operations, log_rows_of_nodes,
							log_rows_of_haproxy };
	struct slice parts[PARTS_MAX];
	unsigned by = log_read_writer(log_daemon(line->program));
	struct slice text = line->text;
	log_read_set_host(r, line->host);
	r->line = line;
	if (by == BY_OTHER && slice_begins(text, "Backup Server "))
		text = slice_skip(text, strlen("Backup "));
	if ((by & BY_CIB) != 0)
		log_read_configuration(r, text);
	if ((by & (BY_CONTROLLER | BY_FENCER | BY_OTHER)) != 0)
		log_read_failure_lines(r, (by & BY_CONTROLLER) != 0);
	for (size_t i = 0; i < ARRAY_SIZE(tables); i++) {
		for (const struct log_row *row = tables[i]; row->pattern != NULL; row++) {
			if ((row->by & by) == 0 || !log_match(text, row->pattern, parts))
				continue;
			r->kind = row->kind;
			if (row->take != NULL)
				row->take(r, parts);
			return;
		}
	}
	/* The line of an event has its own reason. */
	const struct log_position position = log_read_position(r);
	log_clues_read(r->reported, &position, line);
}

/* Places a line with whole seconds near the middle of its second, and after the line before it. */
static void log_read_set_time(struct log_reader *r)
{
	r->in_second = r->at_ms == r->second_ms ? r->in_second + 1 : 0;
	r->second_ms = r->at_ms;
	r->at_ms += 500 + MIN(r->in_second, 400);
	r->within_ms = 500;
}

/* Whether a log was cut off within the result in its last line: "ok" would become a failure called "o". */
static bool log_read_is_cut_in_result(const struct log_line *line, const char *end)
{
	const struct slice *text = &line->text;
	const char *colon = memrchr(text->s, ':', text->len);
	if (end[-1] == '\n' || colon == NULL || colon + 2 >= text->s + text->len)
		return false;
	const struct slice word = slice_between(colon + 2, text->s + text->len);
	for (size_t i = 0; log_results[i] != NULL; i++) {
		if (word.len < strlen(log_results[i]) &&
		    memcmp(word.s, log_results[i], word.len) == 0)
			return true;
	}
	return false;
}

size_t log_read(struct reported *reported, const struct log_origin *origin, const char *text,
		size_t len, struct time_zones *offsets)
{
	struct log_reader r = { .reported = reported, .origin = origin };
	struct log_clock clock;
	struct log_steps steps = { .started = false };
	struct log_boots boots = { .marked = false };
	size_t lines = 0;
	size_t reversed;
	int64_t first = 0;
	text = log_clock_order(text, len, reported->arena, &reversed);
	struct slice rest = { text, len };
	const struct log_wrap wrap = log_wrap_find(text, len);
	log_clock_begin(&clock, text, len, origin->until_ms, origin->zone, &reported->assumed);
	for (size_t joined, before = 0; rest.len > 0; before += joined) {
		struct log_line line;
		r.whole = log_wrap_join(&wrap, &rest, reported->arena, &joined);
		r.number = (uint32_t)(reversed > 0 ? reversed - before - joined : before) + 1;
		if (log_line_split(r.whole.s, r.whole.len, &line) &&
		    (rest.len > 0 || !log_read_is_cut_in_result(&line, text + len))) {
			r.at_ms = log_clock_next(&clock, &line);
			r.within_ms = 50;
			if (!line.has_fraction)
				log_read_set_time(&r);
			log_corosync_drop_location(&line, reported->arena);
			log_steps_read(&steps, reported, &line, r.at_ms);
			log_read_line(&r, &line);
			const struct log_position position = log_read_position(&r);
			log_boots_read_line(&boots, reported, &position, &line);
			first = lines++ == 0 ? r.at_ms : first;
		} else {
			log_boots_read_mark(&boots, r.whole);
		}
	}
	if (lines > 0) {
		reported_cover(reported, r.host, first, r.at_ms);
		VEC_ADD(&reported->logs, struct reported_log, origin->source, first, r.at_ms);
	}
	log_clock_share_zone(&clock, offsets);
	map_done(&r.remotes);
	log_clock_done(&clock);
	return lines;
}
