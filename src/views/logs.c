/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of logs: the lines of all reachable nodes around the failure of one entity, by time,
 * with the agents' own messages first. For a server of HAProxy, the log of its unit or
 * container. */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/map.h"
#include "base/same.h"
#include "base/short_names.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/sentence.h"
#include "history/timeline/nearby.h"
#include "model/cluster_log.h"
#include "model/live_incident.h"
#include "model/names.h"
#include "model/operation_key.h"
#include "model/problem.h"
#include "parsers/catalogue/catalogue.h"
#include "report/problems/about.h"
#include "report/tables/list.h"
#include "views/list.h"
#include "views/parts.h"
#include "views/view.h"

#define BEFORE_MS   INT64_C(120000)
#define AFTER_MS    INT64_C(180000)
#define LATELY_MS   INT64_C(300000)
#define TEXT_INDENT 24 /* at least; more for long names of nodes */
#define INDENT_MOST 40
#define LINE_SIZE   2048

struct logs {
	struct page page; /* first: it is the view's text */
	struct subject subject;
	/* of the failure; -1: none is known, and the last minutes are shown; 0: not searched yet */
	int64_t moment_ms;
	char node[SUBJECT_KEY_SIZE]; /* where it failed; "": not known */
	char operation[SUBJECT_KEY_SIZE]; /* that failed, or "" */
	char window[64]; /* the times as the nodes are asked for them */
	struct nearby nearby; /* its arena is NULL before the first answer */
	uint64_t made_of; /* hash of the answers that are in `nearby` */
	size_t event_line; /* the first line of the page at the moment or after it; 0: none */
	size_t placed; /* the line that the page was scrolled to because of that */
	struct arena *arena; /* of `question`, about the service behind a server; else NULL */
	const char *question;
};

static void logs_open(void *state, const struct subject *subject)
{
	struct logs *s = state;
	s->subject = *subject;
	s->moment_ms = 0;
	s->node[0] = s->operation[0] = '\0';
	s->made_of = 0;
	s->placed = 0;
	s->page.top = 0;
}

/* The row of a subject in its own table, or SIZE_MAX. */
static size_t logs_row(const struct world_cluster *wc, const struct subject *subject,
		       const struct table *table)
{
	size_t row = table_find_subject(table, wc, subject);
	return row < table->count(wc) ? row : SIZE_MAX;
}

static const struct live_incident *logs_find_incident(const struct world_cluster *wc,
						      const struct subject *subject)
{
	return subject->kind == SUBJECT_INCIDENT ? live_incident_find(wc->problems, subject->key)
						 : NULL;
}

/* The time of an incident, a fencing or an event, or -1. */
static int64_t logs_row_ms(const struct world_cluster *wc, const struct subject *subject)
{
	const struct live_incident *incident = logs_find_incident(wc, subject);
	if (incident != NULL)
		return incident->began_ms;
	const struct table *table = subject->kind == SUBJECT_FENCING ? &fencing_table
				    : subject->kind == SUBJECT_EVENT ? &events_table
								     : NULL;
	size_t row = table == NULL ? SIZE_MAX : logs_row(wc, subject, table);
	if (row == SIZE_MAX)
		return -1;
	return table == &fencing_table ? wc->cluster->pacemaker->fencing[row].completed.ms
				       : event_rows_at(wc->events, row).event->wall_ms;
}

static void logs_set_failure(struct logs *s, const struct pcmk_failure *f)
{
	s->moment_ms = f->last_change.ms;
	snprintf(s->node, sizeof(s->node), "%s", text_or(f->node, ""));
	snprintf(s->operation, sizeof(s->operation), "%s", text_or(f->key, ""));
}

/* The name of a node, or the ID of a resource; "" for anything else. */
static const char *logs_name(const struct cluster *c, const struct subject *entity)
{
	if (entity->kind != SUBJECT_RESOURCE)
		return entity->kind == SUBJECT_NODE ? entity->key : "";
	const struct cluster_resource *r =
		FIND_BY(c->resources, c->resource_count, key, entity->key);
	return r == NULL ? "" : text_or(r->pcmk->id, "");
}

/* The last failure of this entity, or on this node, or NULL. */
static const struct pcmk_failure *logs_last_failure(const struct cluster *c,
						    const struct subject *entity)
{
	const struct pacemaker *pacemaker = c->pacemaker;
	const struct entity resource = { .kind = ENTITY_RESOURCE, .name = logs_name(c, entity) };
	const struct pcmk_failure *last = NULL;
	for (size_t i = 0; pacemaker != NULL && i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &pacemaker->failures[i];
		bool same = entity->kind == SUBJECT_NODE
				    ? same_text(f->node, entity->key)
				    : subject_is_of_resource(&resource, f->resource);
		if (same && f->last_change.ms >= 0 &&
		    (last == NULL || f->last_change.ms > last->last_change.ms))
			last = f;
	}
	return last;
}

/* Finds the last failure that the subject is about, else when its node was fenced. False: neither. */
static bool logs_find_failure(struct logs *s, const struct world_cluster *wc)
{
	const struct pacemaker *pacemaker = wc->cluster->pacemaker;
	struct vec entities = { 0 };
	size_t row = s->subject.kind == SUBJECT_FAILURE ? logs_row(wc, &s->subject, &failures_table)
							: SIZE_MAX;
	if (row != SIZE_MAX) {
		logs_set_failure(s, &pacemaker->failures[row]);
		return true;
	}
	subjects_about(wc, &s->subject, &entities);
	const struct subject *items = entities.items;
	for (size_t i = 0; i < entities.count && s->moment_ms < 0; i++) {
		const struct pcmk_failure *failure = logs_last_failure(wc->cluster, &items[i]);
		if (failure != NULL)
			logs_set_failure(s, failure);
		else if (items[i].kind == SUBJECT_NODE)
			s->moment_ms = pcmk_fenced_ms(pacemaker, items[i].key, INT64_MAX);
	}
	vec_done(&entities);
	return s->moment_ms >= 0;
}

/* Chooses the minutes to ask for, once. */
static void logs_choose_window(struct logs *s, const struct world_cluster *wc, int64_t now_ms)
{
	if (s->moment_ms != 0)
		return;
	s->moment_ms = logs_row_ms(wc, &s->subject);
	if (s->moment_ms < 0 && !logs_find_failure(s, wc) && s->subject.kind == SUBJECT_PROBLEM) {
		size_t row = logs_row(wc, &s->subject, &problems_table);
		if (row != SIZE_MAX)
			s->moment_ms = wc->problems->items[row].since_ms;
	}
	if (s->moment_ms <= 0 || s->moment_ms > now_ms)
		s->moment_ms = -1;
	/* Without a failure: the last minutes, and those to come while the view is open. */
	int64_t from_ms = s->moment_ms < 0 ? now_ms - LATELY_MS : s->moment_ms - BEFORE_MS;
	int64_t to_ms = (s->moment_ms < 0 ? now_ms : s->moment_ms) + AFTER_MS;
	s->nearby.from_ms = from_ms / 1000 * 1000;
	s->nearby.to_ms = to_ms / 1000 * 1000;
	snprintf(s->window, sizeof(s->window), "@%" PRId64 "-@%" PRId64, s->nearby.from_ms / 1000,
		 s->nearby.to_ms / 1000);
}

/* Whether an opinion is from the node where it failed. */
static bool logs_is_failed_node(const struct logs *s, const struct world_cluster *wc,
				const struct snapshot_source *opinion)
{
	size_t node = opinion->host == NULL
			      ? MAP_NONE
			      : map_get(&wc->cluster->names, host_name(opinion->host));
	return node != MAP_NONE && strcmp(wc->cluster->nodes[node].name, s->node) == 0;
}

/* Asks every node that reports its own opinion of the cluster for its log, the one with the failure first. If there
 * is none, asks the host that answers for all. */
static size_t logs_needs(const struct world *world, void *state, struct need needs[NEEDS_MAX])
{
	struct logs *s = state;
	const struct world_cluster *wc = view_cluster(world);
	size_t count = 0;
	if (world_joined(wc) == NULL)
		return 0;
	struct logs_service service;
	if (logs_service_find(wc, &s->subject, &service))
		return logs_service_need(&service, &s->question, &s->arena, needs);
	logs_choose_window(s, wc, world->now_ms);
	const struct snapshot_source *opinions = wc->snapshot->opinions;
	for (int first = 1; first >= 0; first--) {
		for (size_t i = 0; i < wc->snapshot->opinion_count && count < NEEDS_MAX; i++) {
			if (logs_is_failed_node(s, wc, &opinions[i]) == first)
				needs[count++] = (struct need){ .kind = SECTION_LOG_WINDOW,
								.subject = s->window,
								.host = opinions[i].host };
		}
	}
	if (count == 0)
		needs[count++] = (struct need){ .kind = SECTION_LOG_WINDOW, .subject = s->window };
	return count;
}

static bool logs_is_answer(const struct logs *s, const struct asked *asked)
{
	return asked->kind == SECTION_LOG_WINDOW && strcmp(asked->subject, s->window) == 0;
}

/* Merges the answers, if they have changed. */
static void logs_merge(struct logs *s, const struct world_cluster *wc)
{
	uint64_t made_of = 1;
	for (size_t i = 0; i < wc->asked_count; i++) {
		if (logs_is_answer(s, &wc->asked[i]) && wc->asked[i].section != NULL)
			made_of = made_of * 31 + (uint64_t)wc->asked[i].section->begun_mono_ms + 1;
	}
	if (made_of == s->made_of)
		return;
	s->made_of = made_of;
	arena_free(s->nearby.arena);
	nearby_done(&s->nearby);
	s->nearby.arena = arena_new();
	s->nearby.left_out = 0;
	/* The local time zone, which is assumed for times without one. */
	time_t seconds = (time_t)(s->nearby.from_ms / 1000);
	struct tm tm;
	s->nearby.offset_ms = localtime_r(&seconds, &tm) == NULL ? 0 : (int64_t)tm.tm_gmtoff * 1000;
	for (size_t i = 0; i < wc->asked_count; i++) {
		const struct section *section = wc->asked[i].section;
		if (!logs_is_answer(s, &wc->asked[i]) || section == NULL)
			continue;
		for (size_t l = 0; l < section->data.log->count; l++)
			nearby_add(&s->nearby, section->data.log->lines[l]);
	}
	nearby_sort(&s->nearby);
	nearby_explain(&s->nearby, catalogue_shared());
}

/* Writes a line's time and node. */
static char *logs_write_origin(const struct nearby_line *line, char out[static LINE_SIZE])
{
	snprintf(out, LINE_SIZE, "%s %.*s", CLOCK_LOCAL(line->at_ms, CLOCK_TIME),
		 (int)line->node.len, line->node.s);
	return out;
}

/* Names that are cut could look the same. */
static int logs_find_indent(const struct logs *s)
{
	char origin[LINE_SIZE];
	int indent = TEXT_INDENT;
	struct map seen = { 0 };
	struct arena *arena = arena_new();
	VEC_FOREACH (const struct nearby_line, line, &s->nearby.lines) {
		if (map_add(&seen, arena_strndup(arena, line->node.s, line->node.len), 0))
			indent = MAX(indent, text_width(logs_write_origin(line, origin)) + 3);
	}
	map_done(&seen);
	arena_free(arena);
	return MIN(indent, MAX(MIN(INDENT_MOST, s->page.width / 2), TEXT_INDENT));
}

static void logs_add_line(struct logs *s, const struct nearby_line *line, const char *name,
			  int indent)
{
	char left[INDENT_MOST * 4];
	char text[LINE_SIZE];
	static const char prefix[] = "pacemaker-"; /* is not shown */
	struct slice program = line->program;
	if (program.len >= sizeof(prefix) && memcmp(program.s, prefix, sizeof(prefix) - 1) == 0) {
		program.s += sizeof(prefix) - 1;
		program.len -= sizeof(prefix) - 1;
	}
	text_shorten(logs_write_origin(line, text), indent - 3, true, left, sizeof(left));
	snprintf(text, sizeof(text), "%.*s: %.*s", (int)program.len, program.s, (int)line->text.len,
		 line->text.s);
	text_trim_partial(text);
	bool named = name[0] != '\0' && log_names(line->text.s, line->text.len, name);
	page_quote(&s->page, ROLE_DIM, 2, left, named ? ROLE_STRONG : ROLE_TEXT, indent, text);
	if (line->means != NULL)
		page_addf(&s->page, ROLE_INFO, indent + 2, "= %s", line->means);
}

/* Returns how many lines there are. */
static size_t logs_add_lines(struct logs *s, bool agents, const char *name)
{
	const int indent = logs_find_indent(s);
	size_t count = 0;
	VEC_FOREACH (const struct nearby_line, line, &s->nearby.lines) {
		if (agents && !line->agent)
			continue;
		if (!agents && s->event_line == 0 && line->at_ms >= s->moment_ms / 1000 * 1000)
			s->event_line = s->page.count;
		logs_add_line(s, line, name, indent);
		count++;
	}
	return count;
}

/* Adds the heading with the nodes that the lines are from: "Messages from node1, node2, by time". */
static void logs_add_nodes(struct logs *s)
{
	struct arena *arena = arena_new();
	const char *nodes = "";
	struct map seen = { 0 };
	VEC_FOREACH (const struct nearby_line, line, &s->nearby.lines) {
		const char *node = arena_strndup(arena, line->node.s, line->node.len);
		if (node[0] != '\0' && map_add(&seen, node, 0))
			nodes = arena_printf(arena, "%s%s, ", nodes, node);
	}
	page_addf(&s->page, ROLE_SECTION, 0, "Messages%s%sby time",
		  nodes[0] == '\0' ? " " : " from ", nodes);
	map_done(&seen);
	arena_free(arena);
}

/* Scrolls to the event, unless it is on the first page anyway, or the person has scrolled. Later answers may add
 * lines before it. */
static void logs_draw_page(struct logs *s, struct surface *surface, struct rect rect)
{
	bool follows = s->moment_ms >= 0 && s->event_line >= (size_t)rect.height &&
		       s->page.top == s->placed;
	if (follows)
		s->page.top = s->event_line - 1;
	page_draw(&s->page, surface, rect);
	if (follows)
		s->placed = s->page.top;
}

static bool logs_has_lines_of(const struct logs *s, const char *node)
{
	size_t len = strlen(node);
	VEC_FOREACH (const struct nearby_line, line, &s->nearby.lines) {
		if (line->node.len >= len && memcmp(line->node.s, node, len) == 0 &&
		    (line->node.len == len || line->node.s[len] == '.'))
			return true;
	}
	return false;
}

/* Adds a note on how to read the log of the node with the failure if no line is from there: mostly only that log has
 * the reason. */
static void logs_add_ssh_hint(struct logs *s, const struct world_cluster *wc)
{
	const char *log = PCMK_LOG;
	if (s->node[0] == '\0' || s->made_of <= 1 || logs_has_lines_of(s, s->node) ||
	    !host_check(s->node, strlen(s->node), NULL))
		return;
	for (size_t i = 0; i < wc->snapshot->source_count; i++)
		log = text_or(wc->snapshot->sources[i].log, log);
	bool none = strcmp(log, "none") == 0;
	const char *const journal[] = { "journalctl", "-u", "pacemaker", "-g", s->operation };
	/* As rules_log_step() does. */
	struct pcmk_key key = { 0 };
	char agent[SUBJECT_KEY_SIZE + 3];
	char output[SUBJECT_KEY_SIZE + 6];
	operation_key_split(s->operation, strlen(s->operation), &key);
	snprintf(agent, sizeof(agent), "(%.*s)", (int)key.resource_len, s->operation);
	snprintf(output, sizeof(output), "%s[[@ ]", s->operation);
	const char *const file[] = { "grep", "-e", agent, "-e", output, log };
	struct arena *arena = arena_new();
	struct names words = { file, ARRAY_SIZE(file) };
	if (none)
		words = (struct names){ journal, ARRAY_SIZE(journal) };
	const char *command =
		logins_command(&wc->snapshot->logins, s->node, LOGIN_READS, words, arena);
	page_addf(&s->page, ROLE_WARNING, 2,
		  "No lines from %s, where it failed. To see that node's log here, add it to hosts "
		  "in holter.conf.%s",
		  s->node, command == NULL ? "" : " Or run:");
	if (command != NULL)
		page_add(&s->page, ROLE_TEXT, 4, short_names_keep(command));
	arena_free(arena);
}

/* Lists the hosts that were asked, and those that failed. */
static void logs_add_hosts(struct logs *s, const struct world_cluster *wc)
{
	page_gap(&s->page);
	page_add(&s->page, ROLE_SECTION, 0, "Log sources");
	for (size_t i = 0; i < wc->asked_count; i++) {
		const struct asked *asked = &wc->asked[i];
		if (!logs_is_answer(s, asked))
			continue;
		const char *host = asked->host == NULL ? "the host queried for all nodes"
						       : host_name(asked->host);
		if (asked->section != NULL)
			page_addf(&s->page, ROLE_TEXT, 2, "%s: %s", host,
				  asked->section->data.log->where);
		else if (asked->status.reason[0] != '\0')
			page_addf(&s->page, ROLE_WARNING, 2, "%s: %s", host, asked->status.reason);
		else
			page_addf(&s->page, ROLE_DIM, 2, "%s: loading…", host);
	}
	logs_add_ssh_hint(s, wc);
	if (s->nearby.left_out > 0)
		page_addf(&s->page, ROLE_DIM, 2,
			  "%zu repeated lines from the scheduler and other daemons are hidden.",
			  s->nearby.left_out);
}

/* What the log is about. Some subjects have only a code or a number for a key. */
static const char *logs_describe(const struct world_cluster *wc, const struct subject *subject,
				 struct arena *arena)
{
	char name[SUBJECT_KEY_SIZE + 32];
	const struct live_incident *incident = logs_find_incident(wc, subject);
	if (incident != NULL)
		return incident->phase == LIVE_OVER
			       ? headline_summary(incident, arena)
			       : headline_text(wc->problems->incidents, incident, arena);
	size_t row;
	if (subject->kind == SUBJECT_PROBLEM &&
	    (row = logs_row(wc, subject, &problems_table)) != SIZE_MAX)
		return sentence_head(&wc->problems->items[row].statement, arena);
	if (subject->kind == SUBJECT_EVENT &&
	    (row = logs_row(wc, subject, &events_table)) != SIZE_MAX)
		return event_rows_at(wc->events, row).event->text;
	return arena_strdup(arena, parts_subject_title(subject, name, sizeof(name)));
}

static void logs_add_title(struct logs *s, const struct world_cluster *wc, int64_t now_ms)
{
	struct arena *arena = arena_new();
	const char *from = CLOCK_LOCAL(s->nearby.from_ms, CLOCK_TIME);
	const char *to = CLOCK_LOCAL(s->nearby.to_ms, CLOCK_TIME);
	page_add(&s->page, ROLE_STRONG, 0, logs_describe(wc, &s->subject, arena));
	if (s->moment_ms < 0)
		page_addf(&s->page, ROLE_DIM, 0, "Recent logs, %s to %s", from, to);
	else
		page_addf(&s->page, ROLE_DIM, 0, "Logs around the failure %s %s, %s to %s",
			  CLOCK_AGO(now_ms - s->moment_ms), clock_ago_word(), from, to);
	arena_free(arena);
}

/* Why there are no lines. Only a log that was read can be empty. */
static const char *logs_explain_absence(const struct logs *s, const struct world_cluster *wc)
{
	size_t read = 0;
	size_t failed = 0;
	for (size_t i = 0; i < wc->asked_count; i++) {
		const struct asked *asked = &wc->asked[i];
		if (!logs_is_answer(s, asked))
			continue;
		if (asked->section == NULL && asked->status.reason[0] == '\0')
			return "Reading the logs…";
		read += asked->section != NULL;
		failed += asked->section == NULL;
	}
	if (read > 0)
		return "The logs that were read have no messages from this period.";
	return failed > 0 ? "No log could be read." : "Reading the logs…";
}

static void logs_add_messages(struct logs *s, const struct world_cluster *wc)
{
	char name[SUBJECT_KEY_SIZE];
	const char *id = logs_name(wc->cluster, &s->subject);
	snprintf(name, sizeof(name), "%.*s", (int)name_base_len(id), id);
	s->event_line = 0;
	if (s->nearby.lines.count == 0) {
		page_add(&s->page, ROLE_TEXT, 0, logs_explain_absence(s, wc));
		return;
	}
	page_add(&s->page, ROLE_SECTION, 0, "Resource agent messages");
	if (logs_add_lines(s, true, name) == 0)
		page_add(&s->page, ROLE_DIM, 2, "None in the logs that were read.");
	page_gap(&s->page);
	logs_add_nodes(s);
	logs_add_lines(s, false, name);
}

static void logs_draw(const struct world *world, void *state, struct surface *surface,
		      struct rect rect)
{
	struct logs *s = state;
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL) {
		parts_missing(wc, SECTION_PACEMAKER, surface, rect);
		return;
	}
	struct logs_service service;
	if (logs_service_find(wc, &s->subject, &service)) {
		logs_service_draw(&service, &s->subject, wc, &s->page, surface, rect);
		return;
	}
	logs_choose_window(s, wc, world->now_ms);
	logs_merge(s, wc);
	page_begin(&s->page, rect.width);
	logs_add_title(s, wc, world->now_ms);
	page_gap(&s->page);
	const bool has_observed = logs_observed_add(wc, &s->subject, &s->page);
	logs_add_messages(s, wc);
	logs_add_hosts(s, wc);
	if (has_observed)
		s->event_line = 0;
	logs_draw_page(s, surface, rect);
}

/* A key that scrolls ends the following of the event, even if the page is already there. */
static enum view_result logs_key(const struct world *world, void *state, const struct key *key)
{
	struct logs *s = state;
	const enum view_result result = parts_text_key(world, state, key);
	if (result == VIEW_DONE)
		s->placed = SIZE_MAX;
	return result;
}

static void logs_selected(UNUSED const struct world *world, void *state, struct subject *out)
{
	const struct logs *s = state;
	*out = s->subject;
}

static void logs_done(void *state)
{
	struct logs *s = state;
	page_done(&s->page);
	nearby_done(&s->nearby);
	arena_free(s->nearby.arena);
	arena_free(s->arena);
}

const struct view logs_view = {
	.name = "logs",
	.title = "Logs",
	.help = "Logs from all nodes around a failure, resource agent messages first. For a "
		"server, the log of its unit or container.",
	.state_size = sizeof(struct logs),
	.draw = logs_draw,
	.key = logs_key,
	.page = parts_text,
	.open = logs_open,
	.selected = logs_selected,
	.needs = logs_needs,
	.done = logs_done,
};
