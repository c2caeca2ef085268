/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/details_page.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "model/source_title.h"
#include "report/problems/problem_card.h"
#include "report/tables/cell.h"
#include "report/tables/freshness.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"
#include "views/path_row.h"

#define LABEL_INDENT 2
#define TEXT_INDENT  18
#define CARD_LABEL   4
#define CARD_TEXT    12
#define TEXT_SIZE    1024

void details_title(struct details *d, enum mark mark, const char *name, const char *fmt, ...)
{
	char text[TEXT_SIZE];
	char title[TEXT_SIZE * 2];
	TEXT_FORMAT(text, fmt);
	snprintf(title, sizeof(title), "%s  %s", name, text);
	text_trim_partial(title);
	d->mark = mark;
	page_pair(d->page, role_of_sign(mark), 0, mark_glyph(mark, d->ascii), ROLE_STRONG, 2,
		  title);
}

const char *details_way(const char *view, const char *key, char *out, size_t size)
{
	static const char step[] = " › ";
	struct bytes way = { 0 };
	bytes_printf(&way, "%s%s", view, step);
	for (; *key != '\0'; key++) {
		if (*key == '/' || *key == '@')
			bytes_append_string(&way, step);
		else
			bytes_append(&way, key, 1);
	}
	snprintf(out, size, "%s", way.data);
	text_trim_partial(out);
	bytes_done(&way);
	return out;
}

static bool details_is_empty_section(const struct details *d)
{
	return d->heading > 0 && d->page->count == d->section + d->heading + d->nothing;
}

bool details_is_full(const struct details *d)
{
	return d->room > 0 && (details_is_empty_section(d) ? d->section : d->page->count) > d->room;
}

void details_section_end(struct details *d)
{
	if (d->brief && details_is_empty_section(d))
		page_drop(d->page, d->section);
	d->heading = 0;
	d->in_card = false;
}

void details_section(struct details *d, const char *title, const char *note)
{
	details_section_end(d);
	d->section = d->page->count;
	page_gap(d->page);
	page_pair(d->page, ROLE_SECTION, 0, title, ROLE_DIM, text_width(title) + 2, note);
	d->heading = d->page->count - d->section;
	d->nothing = 0;
}

/* The one whose data the page shows. NULL if there is none, or several HAProxys have a part in it. */
static const struct snapshot_source *source_of(const struct details *d, enum section_kind kind)
{
	const struct snapshot *snapshot = d->wc->snapshot;
	const struct snapshot_source *found = NULL;
	size_t count = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != kind || snapshot_is_passive(&source->status))
			continue;
		found = source;
		count++;
	}
	return count == 1 ? found : NULL;
}

const char *details_host(const struct details *d)
{
	const struct snapshot_source *source = source_of(d, SECTION_PACEMAKER);
	return source != NULL && source->host != NULL ? source->host : "this host";
}

void details_section_of(struct details *d, const char *title, enum section_kind kind)
{
	char words[64];
	const struct snapshot_source *source = source_of(d, kind);
	const char *note = "";
	if (source != NULL && !freshness_is_live(&source->status, d->now_ms))
		note = arena_printf(d->arena, "%s, %s", SOURCE_TITLE(source->name),
				    source_words(source, d->now_ms, words, sizeof(words)));
	else if (source != NULL && source->instance != NULL)
		note = arena_printf(d->arena, "from %s", SOURCE_TITLE(source->name));
	details_section(d, title, note);
}

/* A name that is longer than the place of a label has a line of its own: one may want to copy it. */
static void add_pair(struct details *d, const char *label, enum role role, const char *text)
{
	char shown[SCRATCH_SIZE];
	text_clean(label, shown, sizeof(shown));
	const int left = d->in_card ? CARD_LABEL : LABEL_INDENT;
	const int indent = d->in_card ? CARD_TEXT : TEXT_INDENT;
	if (text_width(shown) >= indent - left) {
		page_add(d->page, ROLE_DIM, left, shown);
		shown[0] = '\0';
	}
	page_pair(d->page, ROLE_DIM, left, shown, role, indent, text);
}

void details_path(struct details *d, const char *service)
{
	path_row_add(d->page, d->wc,
		     &(struct path_row){ .service = service,
					 .label_indent = d->in_card ? CARD_LABEL : LABEL_INDENT,
					 .indent = d->in_card || d->brief ? CARD_TEXT : TEXT_INDENT,
					 .ascii = d->ascii });
}

void details_card(struct details *d, enum mark mark, enum role role, const char *headline)
{
	if (d->in_card && !d->brief)
		page_gap(d->page);
	d->in_card = true;
	page_pair(d->page, role_of_sign(mark), LABEL_INDENT, mark_glyph(mark, d->ascii), role,
		  CARD_LABEL, headline);
}

void details_row(struct details *d, const char *label, enum role role, const char *text)
{
	if (!text_is_empty(text))
		add_pair(d, label, role, text);
}

void details_command(struct details *d, const char *label, const struct remedy_step *step)
{
	const char *command = remedy_shown_line(d->cluster, step, d->arena);
	char place[128];
	const char *where = problem_card_location(d->wc, step, place, sizeof(place));
	if (command == NULL || !clock_stands())
		details_row(d, label, d->has_command ? ROLE_KEY : ROLE_COMMAND, command);
	else
		details_rowf(d, "then", ROLE_TEXT, "%s  (suggested at the time)", command);
	d->has_command = d->has_command || command != NULL;
	if (where != NULL && !clock_stands())
		page_tail(d->page, ROLE_DIM, arena_printf(d->arena, "(%s)", where));
}

void details_rowf(struct details *d, const char *label, enum role role, const char *fmt, ...)
{
	char text[TEXT_SIZE];
	TEXT_FORMAT(text, fmt);
	details_row(d, label, role, text);
}

void details_marked_as(struct details *d, enum mark mark, const char *label, enum role role,
		       const char *text)
{
	char both[TEXT_SIZE];
	snprintf(both, sizeof(both), "%s %s", mark_glyph(mark, d->ascii), text);
	text_trim_partial(both);
	add_pair(d, label, role, both);
	page_sign(d->page, mark == MARK_OK ? ROLE_DIM : role_of_sign(mark));
}

void details_marked(struct details *d, enum mark mark, const char *label, const char *text)
{
	details_marked_as(d, mark, label, mark == MARK_OFF ? ROLE_OFF : ROLE_TEXT, text);
}

void details_say(struct details *d, enum role role, const char *fmt, ...)
{
	char text[TEXT_SIZE];
	TEXT_FORMAT(text, fmt);
	size_t before = d->page->count;
	page_add(d->page, role, LABEL_INDENT, text);
	if (role == ROLE_DIM)
		d->nothing += d->page->count - before;
}

void details_link(struct details *d, enum subject_kind kind, const char *key)
{
	struct subject subject;
	if (subject_set(&subject, kind, key))
		page_link(d->page, &subject);
}

void details_link_resource(struct details *d, const char *id)
{
	size_t first = id == NULL ? CLUSTER_NONE : cluster_resource_first(d->cluster, id);
	if (first != CLUSTER_NONE)
		details_link(d, SUBJECT_RESOURCE, d->cluster->resources[first].key);
}

void details_link_row(struct details *d, const struct table *table, size_t row)
{
	struct subject subject;
	table_subject(table, d->wc, row, &subject);
	if (subject.kind != SUBJECT_NONE)
		page_link(d->page, &subject);
}

char *details_when(const struct details *d, const struct stamp *stamp, char *out, size_t size)
{
	return stamp_words(stamp, d->now_ms, out, size);
}

/* An age in whole seconds, as milliseconds would tick and say nothing. */
char *details_age(int64_t ms, char *out, size_t size)
{
	if (ms < 1000)
		snprintf(out, size, "0s");
	else
		clock_duration(ms / 1000 * 1000, out, size);
	return out;
}

/* "4 s old", "failed, data 3 min old"; "" where there is no answer yet. */
static const char *asked_words(const struct details *d, const struct asked *asked, char *out,
			       size_t size)
{
	char age[32];
	int64_t age_ms = fetch_age_ms(&asked->status, d->now_ms);
	details_age(age_ms, age, sizeof(age));
	out[0] = '\0';
	if (asked->status.state == FETCH_FAILED)
		snprintf(out, size,
			 age_ms < VERDICT_AGE_SHOWN_MS ? ", failed" : ", failed, data %s old", age);
	else if (asked->section != NULL)
		snprintf(out, size, ", %s old", age);
	return out;
}

/* Nobody has asked yet: the page is drawn for the first time, or there is nobody to ask. */
static void say_not_asked(struct details *d)
{
	const struct snapshot_source *source = source_of(d, SECTION_PACEMAKER);
	if (source == NULL || source->status.state == FETCH_OFF)
		details_say(d, ROLE_DIM, "Unavailable: Pacemaker is not monitored.");
	else
		details_say(d, ROLE_DIM, "Loading…");
}

const struct section *details_asked(struct details *d, const char *title, const char *source,
				    enum section_kind kind, const char *subject)
{
	char words[64];
	char note[256];
	if (d->brief)
		return NULL;
	const struct asked *asked = asked_find(d->wc->asked, d->wc->asked_count, kind, subject);
	if (asked == NULL) {
		details_section(d, title, source);
		say_not_asked(d);
		return NULL;
	}
	if (asked->status.state == FETCH_OFF) {
		bytes_join(&d->missing, ", ", "%s", title);
		d->missing_reason = asked->status.reason;
		return NULL;
	}
	snprintf(note, sizeof(note), "%s%s", source, asked_words(d, asked, words, sizeof(words)));
	details_section(d, title, note);
	if (asked->status.state == FETCH_FAILED)
		details_say(d, ROLE_WARNING, "%s", asked->status.reason);
	else if (asked->section == NULL)
		details_say(d, ROLE_DIM, "Loading…");
	for (size_t i = 0; asked->section != NULL && i < asked->section->note_count; i++)
		details_say(d, ROLE_DIM, "%s", asked->section->notes[i]);
	return asked->section;
}

void details_missing(struct details *d)
{
	if (d->missing.len > 0) {
		details_section(d, "Not available", d->missing.data);
		details_say(d, ROLE_DIM, "%s", d->missing_reason);
	}
	bytes_done(&d->missing);
}

bool details_section_cib(struct details *d, const char *title)
{
	char age[32];
	char note[64] = "CIB";
	const struct snapshot *snapshot = d->wc->snapshot;
	int64_t age_ms = fetch_age_ms(&snapshot->cib_status, d->now_ms);
	/* It is read when it changes: that it is old says nothing against it. */
	if (age_ms >= 0 && !clock_stands())
		snprintf(note, sizeof(note), "CIB, read %s ago",
			 details_age(age_ms, age, sizeof(age)));
	details_section(d, title, note);
	if (d->cluster->cib != NULL)
		return true;
	if (snapshot->cib_status.reason[0] != '\0')
		details_say(d, ROLE_DIM, "Unavailable: %s.", snapshot->cib_status.reason);
	else
		details_say(d, ROLE_DIM, "Reading…");
	return false;
}

/* A title of a table as a label of a page. */
static char *as_label(const char *title, char *out, size_t size)
{
	size_t len = 0;
	for (; title[len] != '\0' && len + 1 < size; len++)
		out[len] = (char)tolower((unsigned char)title[len]);
	out[len] = '\0';
	return out;
}

/* Adds a time behind the age of the same thing: "1 min ago (2026-11-24 21:15:46)". False where one of the two is not known. */
static bool add_age(struct details *d, const struct table *table, size_t row)
{
	char scratch[2][SCRATCH_SIZE];
	char buffer[2][FIELD_TEXT_SIZE];
	const struct column *age = table_column(table, "age");
	const struct column *when = table_column(table, "when");
	if (age == NULL || when == NULL)
		return false;
	const struct field span = age->get(d->wc, row, d->now_ms, scratch[0]);
	const struct field time = when->get(d->wc, row, d->now_ms, scratch[1]);
	if (span.type == FIELD_NONE || time.type == FIELD_NONE)
		return false;
	details_rowf(d, "when", ROLE_TEXT, "%s %s (%s)", field_text(&span, buffer[0]),
		     clock_ago_word(), field_text(&time, buffer[1]));
	return true;
}

void details_columns(struct details *d, const struct table *table, size_t row)
{
	bool aged = add_age(d, table, row);
	for (size_t i = 0; i < table->column_count; i++) {
		char scratch[SCRATCH_SIZE];
		char buffer[FIELD_TEXT_SIZE];
		char label[32];
		const struct column *column = &table->columns[i];
		const struct field field = column->get(d->wc, row, d->now_ms, scratch);
		bool told = aged && text_is_choice("age|when", column->name);
		if (field.type == FIELD_NONE || told)
			continue;
		details_row(d, as_label(column->title, label, sizeof(label)),
			    field.severity == SEVERITY_OK ? ROLE_TEXT
							  : role_of_severity(field.severity),
			    field_text(&field, buffer));
	}
}

char *details_score(int32_t score, char *out, size_t size)
{
	const struct field field = cell_score(score);
	char buffer[FIELD_TEXT_SIZE];
	snprintf(out, size, "%s", score == SCORE_NONE ? "" : field_text(&field, buffer));
	return out;
}

const char *details_tool_name(const struct cluster *cluster, size_t index)
{
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	if (r->kind == PCMK_REPLICA && r->parent >= 0)
		r = cluster->resources[r->parent].pcmk;
	return r->id;
}

const char *details_log_name(const struct cluster *cluster, size_t index)
{
	const char *name = NULL;
	for (size_t i = index; i < resource_end(cluster, index); i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (!pcmk_is_leaf(r) || r->id == NULL)
			continue;
		if (name != NULL && strcmp(name, r->id) != 0)
			return cluster->resources[index].pcmk->id;
		name = r->id;
	}
	return name;
}

size_t details_find_resource(const struct cluster *cluster, const char *key)
{
	size_t i = 0;
	while (i < cluster->resource_count && strcmp(cluster->resources[i].key, key) != 0)
		i++;
	return i;
}
