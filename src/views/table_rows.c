/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "views/table_rows.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/intern.h"
#include "base/mem.h"
#include "base/text.h"
#include "report/tables/terms.h"
#include "views/sort_key.h"

/* All rows of a table in the order of one column. */

#define NONE ((size_t)-1)

/* A row's cell, as it is compared. */
struct cell {
	struct sort_key key; /* of a number: the number */
	const char *text; /* where it is one */
	size_t row;
	bool known;
};

struct sorting {
	struct arena *arena;
	struct intern *intern; /* texts that no model has: many rows say the same */
	bool descending;
};

static struct cell cell_of(struct sorting *s, struct field field, const char *scratch, size_t row)
{
	struct cell cell = { .row = row };
	if (field.type == FIELD_NONE || (field.type == FIELD_TEXT && field.text == NULL))
		return cell;
	cell.known = true;
	if (field.type != FIELD_TEXT) {
		cell.key = (struct sort_key){ .high = (uint64_t)field.number ^ UINT64_C(1) << 63,
					      .low = field.tenths };
		return cell;
	}
	bool passing = field.text >= scratch && field.text < scratch + SCRATCH_SIZE;
	cell.text = passing ? intern_string(s->intern, field.text) : field.text;
	cell.key = sort_key(cell.text);
	return cell;
}

/* As field_cmp() does. */
static int compare_known(const struct cell *a, const struct cell *b)
{
	if ((a->text != NULL) != (b->text != NULL))
		return a->text != NULL ? 1 : -1;
	int order = sort_key_cmp(&a->key, &b->key);
	/* Most that have one key are the same, which strcmp() sees sooner. */
	if (order != 0 || a->text == b->text || strcmp(a->text, b->text) == 0)
		return order;
	return strverscmp(a->text, b->text);
}

static int compare(const void *pa, const void *pb, void *user)
{
	const struct cell *a = pa;
	const struct cell *b = pb;
	const struct sorting *s = user;
	int order = 0;
	if (a->known != b->known)
		return a->known ? -1 : 1;
	if (a->known)
		order = s->descending ? compare_known(b, a) : compare_known(a, b);
	return order != 0 ? order : (a->row > b->row) - (a->row < b->row);
}

static void sort_flat(struct sorting *s, const struct table *table, const struct world_cluster *wc,
		      size_t column, int64_t now_ms, size_t count, size_t *order)
{
	char scratch[SCRATCH_SIZE];
	struct cell *cells = arena_array(s->arena, count, sizeof(*cells));
	for (size_t row = 0; row < count; row++)
		cells[row] = cell_of(s, table_screen_cell(table, wc, row, column, now_ms, scratch),
				     scratch, row);
	qsort_r(cells, count, sizeof(*cells), compare, s);
	for (size_t i = 0; i < count; i++)
		order[i] = cells[i].row;
}

/* A tree as lists of rows: what is below a row, and what is beside it. */
struct tree {
	size_t *above; /* NONE at the top */
	size_t *first_below;
	size_t *next;
	size_t first;
};

static struct tree tree_new(struct arena *arena, const struct table *table,
			    const struct world_cluster *wc, size_t count)
{
	struct tree tree = { .first = NONE };
	int *depths = arena_array(arena, count, sizeof(*depths));
	tree.above = arena_array(arena, count, sizeof(*tree.above));
	tree.first_below = arena_array(arena, count, sizeof(*tree.first_below));
	tree.next = arena_array(arena, count, sizeof(*tree.next));
	for (size_t row = 0; row < count; row++) {
		depths[row] = table->depth(wc, row);
		/* The last row that is less deep, which the row before it is or stands below. */
		size_t above = row == 0 ? NONE : row - 1;
		while (above != NONE && depths[above] >= depths[row])
			above = tree.above[above];
		tree.above[row] = above;
		tree.first_below[row] = NONE;
	}
	return tree;
}

/* Goes through the tree from above. */
static void tree_walk(const struct tree *tree, size_t *order)
{
	size_t at = 0;
	for (size_t row = tree->first; row != NONE;) {
		order[at++] = row;
		size_t next = tree->first_below[row];
		while (next == NONE && row != NONE) {
			next = tree->next[row];
			row = tree->above[row];
		}
		row = next;
	}
}

/* Gives each row what is below it, in the order that the rows have among all, and walks. */
static void sort_tree(struct arena *arena, const struct table *table,
		      const struct world_cluster *wc, size_t count, size_t *order)
{
	struct tree tree = tree_new(arena, table, wc, count);
	for (size_t i = count; i-- > 0;) {
		size_t row = order[i];
		size_t above = tree.above[row];
		size_t *list = above == NONE ? &tree.first : &tree.first_below[above];
		tree.next[row] = *list;
		*list = row;
	}
	tree_walk(&tree, order);
}

/* Puts what is below each row of a tree behind it again, in the order that the rows have among all. */
static void table_sort_tree(const struct table *table, const struct world_cluster *wc, size_t count,
			    size_t *order)
{
	struct arena *arena = arena_new();
	sort_tree(arena, table, wc, count, order);
	arena_free(arena);
}

/* Fills `order` with the rows 0 to `count` - 1: what is not known last in both directions, those that are alike
 * in the table's order, and in a tree each row before what is below it, siblings among themselves. Each cell is
 * asked for once; 20,000 rows take some milliseconds, which a key may wait for. */
static void table_sort(const struct table *table, const struct world_cluster *wc, size_t column,
		       bool descending, int64_t now_ms, size_t count, size_t *order)
{
	struct sorting s = { .arena = arena_new(), .descending = descending };
	s.intern = intern_new(s.arena);
	sort_flat(&s, table, wc, column, now_ms, count, order);
	if (table->depth != NULL)
		sort_tree(s.arena, table, wc, count, order);
	intern_free(s.intern);
	arena_free(s.arena);
}

/* What the filter says of a row by itself. */
enum { FOUND_UNKNOWN = 0, FOUND_NOT, FOUND };

/* Deeper rows are treated as if they were this deep. */
#define DEPTH_MAX 32

void table_rows_init(struct table_rows *rows, const struct table *table)
{
	*rows = (struct table_rows){ .table = table, .sort = TABLE_SORT_OFF, .changed = true };
}

void table_rows_done(struct table_rows *rows)
{
	filter_done(&rows->filter);
	keyset_done(&rows->folded);
	keyset_done(&rows->marked);
	free(rows->items);
	free(rows->order);
	free(rows->found);
	*rows = (struct table_rows){ 0 };
}

void table_rows_sort(struct table_rows *rows, size_t column, bool descending)
{
	assert(column == TABLE_SORT_OFF || column < rows->table->column_count);
	rows->sort = column;
	rows->descending = descending;
	rows->changed = true;
	rows->reordered = true;
}

void table_rows_worst_first(struct table_rows *rows, bool worst_first)
{
	if (rows->worst_first == worst_first)
		return;
	rows->changed = true;
	rows->reordered = true;
	rows->worst_first = worst_first;
}

void table_rows_only_wrong(struct table_rows *rows, bool only_wrong)
{
	rows->only_wrong = only_wrong;
	rows->changed = true;
}

bool table_rows_is_hidden(const struct table_rows *rows, const struct world_cluster *wc, size_t row)
{
	return rows->table->hides_row != NULL && !rows->shows_hidden && !rows->filter.is_set &&
	       rows->table->hides_row(wc, row);
}

void table_rows_show_hidden(struct table_rows *rows, bool shows_hidden)
{
	rows->shows_hidden = shows_hidden;
	rows->changed = true;
}

static bool is_wrong(const struct table_rows *rows, const struct world_cluster *wc, size_t row)
{
	return mark_severity(rows->table->mark(wc, row)) >= SEVERITY_UNKNOWN;
}

bool table_rows_filter(struct table_rows *rows, const char *expression, struct error *err)
{
	struct filter *filter = &rows->filter;
	char before[FILTER_SIZE];
	bool was_plain = filter->is_set && filter->plain && !filter->inverted;
	snprintf(before, sizeof(before), "%s", filter->text);
	if (!filter_set(filter, expression, err))
		return false;
	/* A word that goes on is found only where its beginning was, of which the rows must know. */
	rows->narrowed = (rows->narrowed || !rows->changed) && was_plain && filter->plain &&
			 !filter->inverted && text_has_prefix(expression, before);
	rows->changed = true;
	return true;
}

/* In the table's own order. */
static bool has_below(const struct table_rows *rows, const struct world_cluster *wc, size_t row)
{
	const struct table *table = rows->table;
	return table->depth != NULL && row + 1 < rows->total &&
	       table->depth(wc, row + 1) > table->depth(wc, row);
}

static bool table_rows_starts_folded(const struct table *table, const struct world_cluster *wc,
				     size_t row)
{
	return table->folds || (table->folds_row != NULL && table->folds_row(wc, row));
}

bool table_rows_is_folded(const struct table_rows *rows, const struct world_cluster *wc, size_t row)
{
	char scratch[SCRATCH_SIZE];
	if (!table_rows_starts_folded(rows->table, wc, row))
		return !keyset_is_empty(&rows->folded) &&
		       keyset_has(&rows->folded, rows->table->key(wc, row, scratch));
	/* What is looked for may be below. */
	return !rows->filter.is_set && !rows->only_wrong && has_below(rows, wc, row) &&
	       !keyset_has(&rows->folded, rows->table->key(wc, row, scratch));
}

void table_rows_fold(struct table_rows *rows, const struct world_cluster *wc, size_t row, bool fold)
{
	char scratch[SCRATCH_SIZE];
	if (keyset_put(&rows->folded, rows->table->key(wc, row, scratch),
		       fold != table_rows_starts_folded(rows->table, wc, row)))
		rows->changed = true;
}

bool table_rows_is_marked(const struct table_rows *rows, const struct world_cluster *wc, size_t row)
{
	char scratch[SCRATCH_SIZE];
	return !keyset_is_empty(&rows->marked) &&
	       keyset_has(&rows->marked, rows->table->key(wc, row, scratch));
}

void table_rows_mark(struct table_rows *rows, const struct world_cluster *wc, size_t row, bool mark)
{
	char scratch[SCRATCH_SIZE];
	if (keyset_put(&rows->marked, rows->table->key(wc, row, scratch), mark))
		rows->marked_count += mark ? 1 : (size_t)-1;
}

void table_rows_unmark_all(struct table_rows *rows)
{
	keyset_done(&rows->marked);
	rows->marked_count = 0;
}

static int depth_of(const struct table *table, const struct world_cluster *wc, size_t row)
{
	int depth = table->depth == NULL ? 0 : table->depth(wc, row);
	return depth < DEPTH_MAX ? depth : DEPTH_MAX - 1;
}

struct table_rows_search {
	const struct filter *filter;
	unsigned found;
};

static bool table_rows_search_term(void *user, const struct term *term)
{
	struct table_rows_search *search = user;
	search->found = filter_search(search->filter, term->text, search->found);
	return search->found == FILTER_ALL;
}

static bool look_for(const struct table_rows *rows, const struct world_cluster *wc, size_t row,
		     int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	const char *also;
	unsigned found = 0;
	for (size_t i = 0; i < rows->table->column_count && found != FILTER_ALL; i++) {
		struct field field = rows->table->columns[i].get(wc, row, now_ms, scratch);
		if (field.type != FIELD_NONE)
			found = filter_search(&rows->filter, field_text(&field, buffer), found);
		if (field.plain != NULL)
			found = filter_search(&rows->filter, field.plain, found);
		if (rows->table->screen_cell == NULL)
			continue;
		field = rows->table->screen_cell(wc, row, i, now_ms, scratch);
		if (field.type != FIELD_NONE)
			found = filter_search(&rows->filter, field_text(&field, buffer), found);
	}
	for (size_t i = 0; found != FILTER_ALL && rows->table->also != NULL &&
			   (also = rows->table->also(wc, row, i)) != NULL;
	     i++)
		found = filter_search(&rows->filter, also, found);
	if (found != FILTER_ALL && rows->table->full_name != NULL)
		found = filter_search(&rows->filter, rows->table->full_name(wc, row, scratch),
				      found);
	/* A pattern or an exclusion is written for the cells, and would hit terms by accident. */
	if (!rows->filter.plain || rows->filter.inverted)
		return found == FILTER_ALL;
	struct table_rows_search search = { .filter = &rows->filter, .found = found };
	const struct terms_visitor visitor = { .visit = table_rows_search_term, .user = &search };
	return found == FILTER_ALL || terms_of_row(rows->table, wc, row, &visitor);
}

/* Looks only at rows of which nothing is known. */
static bool is_found(struct table_rows *rows, const struct world_cluster *wc, size_t row,
		     int64_t now_ms)
{
	if (rows->found[row] != FOUND_NOT)
		rows->found[row] = look_for(rows, wc, row, now_ms) ? FOUND : FOUND_NOT;
	return rows->found[row] == FOUND;
}

/* Walks the items in their order. */
struct choice {
	size_t above[DEPTH_MAX]; /* the parents of the row at hand … */
	bool waiting[DEPTH_MAX]; /* … that are not kept yet */
	int folded_depth; /* of the row that hides what is deeper, or DEPTH_MAX */
	int found_depth; /* of the row whose finding holds for what is deeper, or DEPTH_MAX */
};

static bool is_wanted(struct table_rows *rows, const struct world_cluster *wc, size_t row,
		      int depth, struct choice *choice, int64_t now_ms)
{
	if (rows->filter.is_set) {
		if (depth <= choice->found_depth)
			choice->found_depth = is_found(rows, wc, row, now_ms) ? depth : DEPTH_MAX;
		bool found = choice->found_depth < DEPTH_MAX;
		if (found == rows->filter.inverted)
			return false;
	} else if (table_rows_is_hidden(rows, wc, row)) {
		rows->hidden_count++;
		return false;
	}
	return !rows->only_wrong || is_wrong(rows, wc, row);
}

/* Keeps the items that are wanted, with their parents, but not what is below a folded row. */
static void choose(struct table_rows *rows, const struct world_cluster *wc, int64_t now_ms)
{
	struct choice choice = { .folded_depth = DEPTH_MAX, .found_depth = DEPTH_MAX };
	size_t kept = 0;
	for (size_t i = 0; i < rows->total; i++) {
		size_t row = rows->items[i];
		int depth = depth_of(rows->table, wc, row);
		for (int d = depth; d < DEPTH_MAX; d++)
			choice.waiting[d] = false;
		bool wanted = is_wanted(rows, wc, row, depth, &choice, now_ms);
		if (depth > choice.folded_depth)
			continue;
		choice.folded_depth = table_rows_is_folded(rows, wc, row) ? depth : DEPTH_MAX;
		choice.above[depth] = row;
		choice.waiting[depth] = true;
		for (int d = 0; d <= depth && wanted; d++) {
			if (choice.waiting[d])
				rows->items[kept++] = choice.above[d];
			choice.waiting[d] = false;
		}
	}
	rows->count = kept;
}

/* The grave rows before the others, those that are alike in the table's order. */
static void put_worst_first(struct table_rows *rows, const struct world_cluster *wc)
{
	unsigned char *ranks = xcalloc(rows->total, sizeof(*ranks));
	size_t at = 0;
	for (size_t row = 0; row < rows->total; row++)
		ranks[row] = (unsigned char)table_rank(rows->table, wc, row);
	for (int rank = TABLE_RANKS - 1; rank >= 0; rank--) {
		for (size_t row = 0; row < rows->total; row++) {
			if (ranks[row] == rank)
				rows->order[at++] = row;
		}
	}
	free(ranks);
	if (rows->table->depth != NULL)
		table_sort_tree(rows->table, wc, rows->total, rows->order);
}

/* All rows in the order in which they are shown, whichever are. */
static void put_in_order(struct table_rows *rows, const struct world_cluster *wc, int64_t now_ms)
{
	if (rows->sort != TABLE_SORT_OFF) {
		table_sort(rows->table, wc, rows->sort, rows->descending, now_ms, rows->total,
			   rows->order);
		return;
	}
	for (size_t i = 0; i < rows->total; i++)
		rows->order[i] = i;
	if (rows->worst_first)
		put_worst_first(rows, wc);
}

static void make_room(struct table_rows *rows, size_t total)
{
	if (rows->items == NULL || total > rows->total) {
		size_t room = total > 0 ? total : 1;
		rows->items = xreallocarray(rows->items, room, sizeof(*rows->items));
		rows->order = xreallocarray(rows->order, room, sizeof(*rows->order));
		rows->found = xreallocarray(rows->found, room, sizeof(*rows->found));
	}
	rows->total = total;
}

bool table_rows_update(struct table_rows *rows, const struct world_cluster *wc, int64_t now_ms)
{
	size_t total = rows->table->count(wc);
	uint64_t seq = wc->cluster != NULL ? wc->cluster->snapshot->seq : 0;
	bool fresh = !rows->table->of_world && rows->cluster == wc->cluster &&
		     rows->problems == wc->problems && rows->seq == seq && rows->total == total &&
		     rows->items != NULL;
	if (!rows->changed && fresh)
		return false;
	rows->settings += rows->changed;
	rows->changed = false;
	rows->cluster = wc->cluster;
	rows->problems = wc->problems;
	rows->seq = seq;
	make_room(rows, total);
	/* A letter of a filter sorts nothing anew. */
	if (!fresh || rows->reordered)
		put_in_order(rows, wc, now_ms);
	rows->reordered = false;
	if (!fresh || !rows->narrowed)
		memset(rows->found, FOUND_UNKNOWN, total);
	rows->narrowed = false;
	memcpy(rows->items, rows->order, total * sizeof(*rows->items));
	rows->count = total;
	rows->hidden_count = 0;
	rows->marked_count = 0;
	for (size_t i = 0; i < total && !keyset_is_empty(&rows->marked); i++)
		rows->marked_count += table_rows_is_marked(rows, wc, i);
	if (rows->filter.is_set || rows->only_wrong || rows->table->folds ||
	    rows->table->folds_row != NULL || rows->table->hides_row != NULL ||
	    !keyset_is_empty(&rows->folded))
		choose(rows, wc, now_ms);
	return true;
}
