/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/table.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/find_text.h"
#include "base/text.h"
#include "report/tables/list.h"

#define X(symbol) &symbol,
const struct table *const tables[] = { TABLES(X) };
#undef X
const size_t table_count = ARRAY_SIZE(tables);

const struct pacemaker *table_pacemaker(const struct world_cluster *wc)
{
	return wc->cluster == NULL ? NULL : wc->cluster->pacemaker;
}

void table_subject(const struct table *table, const struct world_cluster *wc, size_t row,
		   struct subject *out)
{
	char scratch[SCRATCH_SIZE];
	if (table->subject != NULL)
		table->subject(wc, row, out);
	else
		subject_set(out, table->kind, table->key(wc, row, scratch));
}

size_t table_find_subject(const struct table *table, const struct world_cluster *wc,
			  const struct subject *subject)
{
	size_t count = table->count(wc);
	size_t row = 0;
	if (table->subject == NULL && table->kind != subject->kind)
		return count;
	for (; row < count; row++) {
		struct subject at;
		table_subject(table, wc, row, &at);
		if (subject_is_same(&at, subject))
			break;
	}
	return row;
}

const struct column *table_column(const struct table *table, const char *name)
{
	const struct column *column = FIND_BY(table->columns, table->column_count, name, name);
	if (column != NULL)
		return column;
	return name[0] == '@' && table->name_column != NULL ? table->name_column(name) : NULL;
}

struct field table_screen_cell(const struct table *table, const struct world_cluster *wc,
			       size_t row, size_t column, int64_t now_ms, char *scratch)
{
	if (table->screen_cell != NULL)
		return table->screen_cell(wc, row, column, now_ms, scratch);
	return table->columns[column].get(wc, row, now_ms, scratch);
}

/* The least and the most that a column takes; `brief` is the most while lists are brief. */
struct room {
	int least;
	int brief;
	int most;
};

#define NO_LIMIT 100000

/* From this priority on a column is not worth cutting one of those before. */
#define PRIORITY_NICE 4

static int no_more_than(int width, int limit)
{
	return width < limit ? width : limit;
}

/* `content` is NULL where it is not known. A list is not brief that takes no more than a quarter of the width, nor a duration
 * that takes no more than a seventh. */
static struct room column_room(const struct column *column, const struct column_content *content,
			       int width)
{
	int limit = column->max_width > 0 ? column->max_width : NO_LIMIT;
	struct room room = { .least = column->min_width,
			     .most = column->weight > 0 ? NO_LIMIT : column->min_width };
	if (content != NULL) {
		int title = text_width(column->title);
		room.most = content->whole > title ? content->whole : title;
		room.brief = content->brief > title ? content->brief : title;
	}
	room.most = no_more_than(room.most, limit);
	room.least = no_more_than(room.least, room.most);
	room.brief = no_more_than(room.brief, room.most);
	if (content != NULL)
		room.least = no_more_than(room.least, room.brief);
	if (room.most <= width / (column->align == ALIGN_LIST ? 4 : 7))
		room.brief = room.most;
	return room;
}

/* Columns of the terminal that the shown ones take, with the blanks between them. */
static int total_width(const int *shown, size_t count)
{
	int total = 0;
	for (size_t i = 0; i < count; i++)
		total += shown[i] > 0 ? shown[i] + (total > 0) : 0;
	return total;
}

/* The shown column that goes first, or `count` where only those are left that never go. */
static size_t first_to_drop(const struct table *table, const int *shown)
{
	size_t drop = table->column_count;
	int priority = 1;
	for (size_t i = 0; i < table->column_count; i++) {
		if (shown[i] > 0 && table->columns[i].priority > 1 &&
		    table->columns[i].priority >= priority) {
			priority = table->columns[i].priority;
			drop = i;
		}
	}
	return drop;
}

/* The table while its columns get their widths. */
struct fitting {
	const struct table *table;
	struct room rooms[TABLE_COLUMNS_MAX];
	bool brief; /* lists are */
	int *shown;
	int width;
};

static int most_of(const struct fitting *fitting, size_t column)
{
	const struct room *room = &fitting->rooms[column];
	return fitting->brief ? room->brief : room->most;
}

/* The weight with which a column grows, 0 where it does not: it is not shown, wide enough, or of a
 * higher priority number than those whose turn it is. */
static int growing_weight(const struct fitting *fitting, size_t i, int priority)
{
	const struct column *column = &fitting->table->columns[i];
	if (fitting->shown[i] == 0 || fitting->shown[i] >= most_of(fitting, i) ||
	    column->priority > priority)
		return 0;
	return column->weight > 0 ? column->weight : 1;
}

static int spare_of(const struct fitting *fitting)
{
	return fitting->width - total_width(fitting->shown, fitting->table->column_count);
}

/* Gives what is spare to columns that may grow, by weight; what a full one leaves goes to the others. */
static void share_spare(const struct fitting *fitting, int priority)
{
	size_t count = fitting->table->column_count;
	int spare = spare_of(fitting);
	while (spare > 0) {
		int weight = 0;
		int round = spare;
		for (size_t i = 0; i < count; i++)
			weight += growing_weight(fitting, i, priority);
		if (weight == 0)
			return;
		for (size_t i = 0; i < count && spare > 0; i++) {
			int own = growing_weight(fitting, i, priority);
			if (own == 0)
				continue;
			int share = round * own / weight > 0 ? round * own / weight : 1;
			share = no_more_than(share, most_of(fitting, i) - fitting->shown[i]);
			share = no_more_than(share, spare);
			fitting->shown[i] += share;
			spare -= share;
		}
	}
}

/* The name of the row. */
static void grow_first(const struct fitting *fitting)
{
	int most = no_more_than(most_of(fitting, 0), fitting->width / 2);
	int spare = spare_of(fitting);
	if (fitting->shown[0] > 0 && fitting->shown[0] < most && spare > 0)
		fitting->shown[0] += no_more_than(spare, most - fitting->shown[0]);
}

/* Lists that matter and that fit as a whole into what is spare. */
static void grow_lists(const struct fitting *fitting)
{
	for (size_t i = 0; i < fitting->table->column_count; i++) {
		int more = fitting->rooms[i].most - fitting->shown[i];
		if (fitting->shown[i] > 0 && fitting->table->columns[i].priority < PRIORITY_NICE &&
		    more <= spare_of(fitting))
			fitting->shown[i] += more;
	}
}

/* What a shown column is to have at least: all that it takes where it never drops, as far as half of the width where it
 * matters, twice its least where it is nice to have; what goes first is glad of its least. */
static int wanted_of(const struct fitting *fitting, size_t i, size_t goes_first)
{
	int priority = fitting->table->columns[i].priority;
	int shown = fitting->shown[i];
	int limit = priority == 1              ? NO_LIMIT
		    : i == goes_first          ? shown
		    : priority < PRIORITY_NICE ? fitting->width / 2
					       : 2 * shown;
	int wanted = no_more_than(fitting->rooms[i].brief, limit);
	return wanted > shown ? wanted : shown;
}

static int wanted_width(const struct fitting *fitting, size_t goes_first)
{
	int wanted[TABLE_COLUMNS_MAX];
	for (size_t i = 0; i < fitting->table->column_count; i++)
		wanted[i] = fitting->shown[i] == 0 ? 0 : wanted_of(fitting, i, goes_first);
	return total_width(wanted, fitting->table->column_count);
}

/* Drops what is only nice to have where it would cut what is not. */
static void drop_for_the_first(const struct fitting *fitting)
{
	const struct table *table = fitting->table;
	size_t drop = first_to_drop(table, fitting->shown);
	while (drop < table->column_count && table->columns[drop].priority >= PRIORITY_NICE &&
	       wanted_width(fitting, drop) > fitting->width) {
		fitting->shown[drop] = 0;
		drop = first_to_drop(table, fitting->shown);
	}
}

/* Fills in the rooms and the least widths, and drops what these have no room for. */
static struct fitting begin(const struct table *table, int width,
			    const struct column_content *content, int *shown)
{
	struct fitting fitting = { .table = table, .shown = shown, .width = width };
	assert(table->column_count <= TABLE_COLUMNS_MAX);
	for (size_t i = 0; i < table->column_count; i++) {
		fitting.rooms[i] = column_room(&table->columns[i],
					       content == NULL ? NULL : &content[i], width);
		shown[i] = content != NULL && content[i].whole == 0 ? 0 : fitting.rooms[i].least;
	}
	if (content != NULL)
		drop_for_the_first(&fitting);
	while (spare_of(&fitting) < 0) {
		size_t drop = first_to_drop(table, shown);
		if (drop == table->column_count)
			break;
		shown[drop] = 0;
	}
	return fitting;
}

void table_layout(const struct table *table, int width, int *shown)
{
	const struct fitting fitting = begin(table, width, NULL, shown);
	share_spare(&fitting, INT_MAX);
}

void table_fit(const struct table *table, int width, const struct column_content *content,
	       int *shown)
{
	struct fitting fitting = begin(table, width, content, shown);
	fitting.brief = true;
	grow_first(&fitting);
	share_spare(&fitting, 1);
	share_spare(&fitting, PRIORITY_NICE - 1);
	grow_lists(&fitting);
	share_spare(&fitting, INT_MAX);
	fitting.brief = false;
	share_spare(&fitting, INT_MAX);
}

void table_fit_screen(const struct table *table, int width, const struct column_content *content,
		      int *shown)
{
	struct column columns[TABLE_COLUMNS_MAX];
	struct table strict = *table;
	strict.columns = columns;
	for (size_t i = 0; i < table->column_count; i++) {
		struct column *column = &columns[i];
		*column = table->columns[i];
		if (column->align != ALIGN_LEFT && column->align != ALIGN_LIST)
			continue;
		column->min_width = MAX(column->min_width, MIN(content[i].brief, width / 2));
		if (column->max_width > 0)
			column->max_width = MAX(column->max_width, column->min_width);
	}
	table_fit(&strict, width, content, shown);
	if (total_width(shown, table->column_count) > width)
		table_fit(table, width, content, shown);
}

int table_rank(const struct table *table, const struct world_cluster *wc, size_t row)
{
	int severity = (int)mark_severity(table->mark(wc, row));
	bool down = severity > SEVERITY_INFO && table->is_down != NULL && table->is_down(wc, row);
	return 2 * severity + (down ? 1 : 0);
}

/* The width of a list's first word with the count of the others beside it. */
static int brief_width(const char *text)
{
	char word[SCRATCH_SIZE];
	const char *last = strrchr(text, ' ');
	int others = 0;
	int digits = 1;
	if (last == NULL)
		return text_width(text);
	snprintf(word, sizeof(word), "%.*s", (int)strcspn(text, " "), text);
	text_trim_partial(word);
	for (const char *c = text; *c != '\0'; c++)
		others += *c == ' ';
	for (int n = others; n >= 10; n /= 10)
		digits++;
	/* "+62" counts others already. */
	int count = last[1] == '+' ? text_width(last) : digits + 2;
	return text_width(word) + count;
}

void column_measure(const struct column *column, int indent, const char *text,
		    struct column_content *content)
{
	int whole = text_width(text) + indent;
	int brief = column->align == ALIGN_LIST ? brief_width(text) + indent : whole;
	if (whole > content->whole)
		content->whole = whole;
	if (brief > content->brief)
		content->brief = brief;
}

void table_measure(const struct table *table, const struct world_cluster *wc, size_t row,
		   int64_t now_ms, struct column_content *content)
{
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	for (size_t i = 0; i < table->column_count; i++) {
		struct field field = table_screen_cell(table, wc, row, i, now_ms, scratch);
		int indent = 0;
		if (field.type == FIELD_NONE)
			continue;
		if (i == 0 && table->depth != NULL)
			indent += 2 * table->depth(wc, row);
		column_measure(&table->columns[i], indent, field_brief(&field, buffer),
			       &content[i]);
		if (field.type == FIELD_DURATION)
			content[i].whole = MAX(content[i].whole,
					       indent + text_width(field_text(&field, buffer)));
	}
}
