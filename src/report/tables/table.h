/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Column tables over the model: the screen, the sort, the filter and the reports show the same
 * columns because they are these. Adding a table is one file and one row in list.h; adding a column is
 * a getter and a row in its table. */

#pragma once

#include <assert.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/attr.h"
#include "model/field.h"
#include "model/severity.h"
#include "model/subject.h"
#include "model/world.h"

enum column_align {
	ALIGN_LEFT = 0,
	ALIGN_RIGHT,
	ALIGN_LIST, /* left; words, of which those that do not fit are better counted than cut */
	ALIGN_PROSE, /* left; a sentence, of which the beginning says more than both ends */
};

/* A column. `get` begins with an assert that the row exists. A text of the field is borrowed from the
 * model, or stands in `scratch` (SCRATCH_SIZE bytes of the caller) and lasts as long as that does. Texts
 * are as the source wrote them: whoever prints cleans them. */
struct column {
	const char *name; /* for sort, configuration and reports: "fail_count" */
	const char *title; /* on the screen: "FAILS" */
	int min_width; /* in terminal columns */
	int max_width; /* 0: none */
	int weight; /* share of spare width; 0 takes none */
	int priority; /* 1 never drops; the highest number drops first, the rightmost of equals */
	enum column_align align;
	struct field (*get)(const struct world_cluster *wc, size_t row, int64_t now_ms,
			    char *scratch);
	const char *
		old_title; /* the title in earlier releases, which commands still accept; or NULL */
};

/* The head of a function for `get`, whatever it uses of what it is given. */
#define CELL(name) \
	static struct field name(UNUSED const struct world_cluster *wc, UNUSED size_t row, \
				 UNUSED int64_t now_ms, UNUSED char *scratch)

/* The whole function where it is one expression. */
#define CELL_IS(name, expression) \
	CELL(name) \
	{ \
		return expression; \
	}

/* `count` of a table whose rows are the items of a list, as "wc->cluster" has several, and NAME(): what a row is of. `owner` may be NULL. */
#define ROWS(name, type, owner, items, item_count) \
	static size_t count(const struct world_cluster *wc) \
	{ \
		return (owner) == NULL ? 0 : (owner)->item_count; \
	} \
\
	static const type *name(const struct world_cluster *wc, size_t row) \
	{ \
		assert(row < count(wc)); \
		return &(owner)->items[row]; \
	}

/* The status of Pacemaker, or NULL. */
const struct pacemaker *table_pacemaker(const struct world_cluster *wc);

#define TABLE_COLUMNS_MAX 32

/* Whose word a row or a column is: it is late where that source is. */
enum layer {
	LAYER_NONE = 0, /* holter's own */
	LAYER_PACEMAKER,
	LAYER_HISTORY, /* what Pacemaker remembers of operations, which may be older than its status */
	LAYER_COROSYNC,
	LAYER_HAPROXY,
};

struct table {
	const char *name; /* "nodes" */
	const char *title; /* "Nodes" */
	const struct column *columns;
	size_t column_count; /* at most TABLE_COLUMNS_MAX */
	/* Makes a column of what a person names, which begins with "@"; NULL: takes these columns away. Of more than there is
	 * room for the oldest goes. Returns NULL where the name cannot be one. May be NULL. */
	const struct column *(*name_column)(const char *name);
	/* Rows there are now; 0 where the data was never read. */
	size_t (*count)(const struct world_cluster *wc);
	/* A row's key, which stays the same while the entity lives: the selection follows it.
	 * Borrowed from the model or standing in `scratch`, as in a getter. */
	const char *(*key)(const struct world_cluster *wc, size_t row, char *scratch);
	/* What a row is called where it does not stand below another, for who looks for that; NULL: as its cells say. */
	const char *(*full_name)(const struct world_cluster *wc, size_t row, char *scratch);
	/* What a filter finds a row by besides, though no cell shows it all, one after the other up to NULL. May be NULL. */
	const char *(*also)(const struct world_cluster *wc, size_t row, size_t which);
	bool newest_first; /* the first row is the newest item */
	bool of_world; /* its rows are not of the one cluster alone, which says nothing of when they change */
	/* A row's depth in a tree, or NULL for a flat table. A row's children follow it. */
	int (*depth)(const struct world_cluster *wc, size_t row);
	bool folds; /* what is below a row is hidden until a person asks for it */
	bool (*folds_row)(const struct world_cluster *wc,
			  size_t row); /* the same for some, or NULL */
	/* Whether the console shows a row only on request, or to a filter; or NULL. */
	bool (*hides_row)(const struct world_cluster *wc, size_t row);
	/* What its rows are about: the entity of this kind with the row's key, where `subject` is
	 * NULL. */
	enum subject_kind kind;
	/* Says it where rows are about different kinds of entities, or their keys are not those of
	 * the entities. */
	void (*subject)(const struct world_cluster *wc, size_t row, struct subject *out);
	/* How the whole row stands. */
	enum mark (*mark)(const struct world_cluster *wc, size_t row);
	/* Whether nothing is left of what a row is about, which is worse than a row of the same mark that works in part.
	 * May be NULL. */
	bool (*is_down)(const struct world_cluster *wc, size_t row);
	enum layer layer; /* whose word its rows are */
	/* Whose a column is, where not all are the table's. May be NULL. */
	enum layer (*column_layer)(size_t column);
	/* Whether how a row stands follows from something else, so that its changes are not worth a mark. May be NULL. */
	bool (*follows)(const struct world_cluster *wc, size_t row);
	/* What a cell says where its text is wider than these columns, as in a getter; NULL: the text, cut. May be NULL. */
	const char *(*shorter)(const struct world_cluster *wc, size_t row, size_t column, int width,
			       char *scratch);
	/* A cell as screens show it, where they count once what reports list several times; as in a getter. May be NULL. */
	struct field (*screen_cell)(const struct world_cluster *wc, size_t row, size_t column,
				    int64_t now_ms, char *scratch);
	/* What screens add to a row's name, in at most `width` columns if possible; NULL or "": nothing. May be NULL. */
	const char *(*note)(const struct world_cluster *wc, size_t row, int width, char *scratch);
	/* Whether a column says the same of every row here, so that a screen does without it. May be NULL. */
	bool (*column_is_idle)(const struct world_cluster *wc, size_t column);
	/* The instance of HAProxy that a row is of, or NULL if it is of `layer`. May be NULL. */
	const char *(*instance)(const struct world_cluster *wc, size_t row);
};

/* All tables, as list.h has them. */
extern const struct table *const tables[];
extern const size_t table_count;

/* What a row is about; SUBJECT_NONE where that cannot be said. */
void table_subject(const struct table *table, const struct world_cluster *wc, size_t row,
		   struct subject *out);

/* The first row that is about this, or `table->count(wc)`. Looks at each row. */
size_t table_find_subject(const struct table *table, const struct world_cluster *wc,
			  const struct subject *subject);

/* Whether a layer is late or lost: every source of it is. */
bool layer_is_late(const struct world_cluster *wc, enum layer layer, int64_t now_ms);

/* "stale 14s", "failed", "2 of 3 stale": how late a layer is. NULL where it is not.
 * Returns `out`. */
const char *layer_late_words(const struct world_cluster *wc, enum layer layer, int64_t now_ms,
			     char *out, size_t size);

/* Whether a row, or one of its cells, is of a source that is late or lost. */
bool table_row_is_late(const struct table *table, const struct world_cluster *wc, size_t row,
		       int64_t now_ms);
bool table_cell_is_late(const struct table *table, const struct world_cluster *wc, size_t row,
			size_t column, int64_t now_ms);

/* A number that changes when a source has answered for the first time: what is new then is no change. */
uint64_t table_epoch(const struct world_cluster *wc);

/* The column of this name, or NULL. "@ATTRIBUTE" makes one in a table that has such. */
const struct column *table_column(const struct table *table, const char *name);

/* A cell for a screen. Reports call the column's getter. */
struct field table_screen_cell(const struct table *table, const struct world_cluster *wc,
			       size_t row, size_t column, int64_t now_ms, char *scratch);

/* How wide what a column holds is: its widest cell, 0 for an empty column; and the same where only the first word of a
 * list is said and the others are counted, and a duration is brief. */
struct column_content {
	int whole;
	int brief;
};

/* Which columns fit into `width` terminal columns with one blank between them (and a tree's indent in
 * the first): fills `shown` (column_count entries) with their widths, 0 for a column that was dropped.
 * Never drops priority 1; widths sum to at most `width` where that is possible at all, and each is then
 * at least its min_width. Spare width is shared by weight. */
void table_layout(const struct table *table, int width, int *shown);

/* The same for a known content, of which what is empty is dropped. A column gets no more than its content and title
 * need, so that the table may be narrower than `width`. The first column, which names the row, gets that first, up to
 * half of the width; then the others of priority 1, then those of 2 and 3: columns of priority 4 and more are dropped
 * rather than cutting one of these that takes less than half. A list is whole where it takes no more than a quarter, or
 * where there is room for all of it, and else gets what nobody else takes: half a list says hardly more than its
 * beginning. */
void table_fit(const struct table *table, int width, const struct column_content *content,
	       int *shown);

/* The same for a screen, which drops columns rather than cut a name, or the first name of a list.
 * Only names that take more than half of the width are cut, or those of columns that never drop. */
void table_fit_screen(const struct table *table, int width, const struct column_content *content,
		      int *shown);

/* Widens `content` (zeroed at first) to a cell, which begins so many columns into its column; and to those of one
 * row. */
void column_measure(const struct column *column, int indent, const char *text,
		    struct column_content *content);
void table_measure(const struct table *table, const struct world_cluster *wc, size_t row,
		   int64_t now_ms, struct column_content *content);

/* How bad a row is: by its mark, and of those that are alike what is down is worse than what works in part. */
#define TABLE_RANKS (2 * SEVERITY_COUNT)
int table_rank(const struct table *table, const struct world_cluster *wc, size_t row);

/* The index into cluster.proxies of a row of the proxies table, which has each backend before its
 * servers; HAProxy writes it behind them. */
size_t proxies_row_index(const struct world_cluster *wc, size_t row);

/* The service that a backend's row of the proxies table stands for; NULL for other rows. */
const struct cluster_service *proxies_row_service(const struct world_cluster *wc, size_t row);

/* The subject of an item of cluster.proxies. */
void proxies_subject(const struct cluster_proxy *proxy, struct subject *out);
