/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Exports one of the console's tables, such as nodes or resources, for CSV and spreadsheets. */

#include "report/table_report.h"

#include <assert.h>
#include <inttypes.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/zone.h"
#include "report/html_links.h"
#include "report/report.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/text_table.h"

struct table_choice {
	const char *name; /* NULL: that of the table */
	const struct table *table;
	bool (*has)(const struct world_cluster *wc, size_t row); /* NULL: every row */
};

static bool table_report_is_server(const struct world_cluster *wc, size_t row)
{
	return wc->cluster->proxies[proxies_row_index(wc, row)].row->type == HAP_SERVER;
}

#define X(symbol) { .table = &symbol },
static const struct table_choice choices[] = { TABLES(X){
	.name = "servers", .table = &proxies_table, .has = table_report_is_server } };
#undef X

static const char *table_report_name(const struct table_choice *choice)
{
	return text_or(choice->name, choice->table->name);
}

const struct table_choice *table_report_find(const char *name, struct error *err)
{
	struct bytes names = { 0 };
	char shown[64];
	for (size_t i = 0; i < ARRAY_SIZE(choices); i++) {
		if (name != NULL && strcmp(table_report_name(&choices[i]), name) == 0) {
			bytes_done(&names);
			return &choices[i];
		}
		bytes_join(&names, ", ", "%s", table_report_name(&choices[i]));
	}
	if (name == NULL)
		error_set(err,
			  "this format holds a single table: choose one with --table=NAME. The "
			  "tables are %s",
			  names.data);
	else
		error_set(err, "table '%s' not found. The tables are %s",
			  text_clean(name, shown, sizeof(shown)), names.data);
	bytes_done(&names);
	return NULL;
}

bool table_report_has_events(const struct table_choice *choice)
{
	return choice->table == &events_table;
}

/* Writes a field without units. Durations are in seconds, unless the column's name ends in _ms. */
static void table_report_put_plain(struct grid *grid, const struct column *column,
				   const struct field *field)
{
	const size_t len = strlen(column->name);
	const bool ms = len > 3 && strcmp(column->name + len - 3, "_ms") == 0;
	switch (field->type) {
	case FIELD_NONE:
	case FIELD_TYPE_COUNT: grid_put(grid, NULL); break;
	/* Leading blanks only align the column. */
	case FIELD_TEXT:
		grid_put(grid, field->is_uncertain ? NULL : field->text + strspn(field->text, " "));
		break;
	case FIELD_DURATION:
		if (ms)
			grid_putf(grid, "%" PRId64, field->number);
		else
			grid_putf(grid, "%.3f", (double)field->number / 1000);
		break;
	case FIELD_COUNT:
	case FIELD_BYTES:
	case FIELD_RATE:
	case FIELD_PERCENT:
	case FIELD_SCORE: grid_putf(grid, "%" PRId64, field->number); break;
	}
}

/* Writes a cell as text for people; the first one of a tree's row is indented by the row's depth. */
static void table_report_put_text(struct grid *grid, const struct field *field, int depth)
{
	char buffer[FIELD_TEXT_SIZE];
	struct bytes text = { 0 };
	if (field->type == FIELD_NONE) {
		grid_put(grid, NULL);
		return;
	}
	for (int i = 0; i < depth; i++)
		bytes_append_string(&text, "\u00A0\u00A0\u00A0");
	bytes_append_string(&text, field_text(field, buffer));
	grid_put(grid, text.data);
	bytes_done(&text);
}

/* Columns that a user names (@…) are no part of a table with stable names. */
static bool table_report_is_stable(const struct column *column)
{
	return column->name[0] != '@';
}

/* How a table is written. People get units, marks and indented trees. */
struct table_form {
	bool is_for_people;
	bool has_cluster;
	bool has_key; /* which is unique to the row of a tree */
};

static void table_report_put_row(struct grid *grid, const struct table *table,
				 const struct table_form *form, const struct world_cluster *wc,
				 size_t row, int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	const enum mark mark = table->mark(wc, row);
	grid_row(grid, mark == MARK_OK ? MARK_NONE : mark);
	if (form->has_cluster)
		grid_put(grid, wc->name);
	if (form->has_key)
		grid_put(grid, table->full_name != NULL ? table->full_name(wc, row, scratch)
							: table->key(wc, row, scratch));
	for (size_t i = 0; i < table->column_count; i++) {
		if (!table_report_is_stable(&table->columns[i]))
			continue;
		struct field field = table->columns[i].get(wc, row, now_ms, scratch);
		if (form->is_for_people) {
			const bool is_indented = i == 0 && table->depth != NULL && !form->has_key;
			table_report_put_text(grid, &field,
					      is_indented ? table->depth(wc, row) : 0);
			continue;
		}
		if (field.plain != NULL)
			field = (struct field){ .type = FIELD_TEXT, .text = field.plain };
		table_report_put_plain(grid, &table->columns[i], &field);
	}
}

bool table_report_write(const struct table_choice *choice, const char *format,
			const struct world *world, FILE *out, struct error *err)
{
	const struct table *table = choice->table;
	const bool is_plain = report_is_table(format);
	const struct table_form form = {
		.is_for_people = !is_plain,
		.has_cluster = !table->of_world && (is_plain || world->count > 1),
		.has_key = table->depth != NULL && (is_plain || choice->has != NULL),
	};
	struct grid_column columns[TABLE_COLUMNS_MAX + 2] = { 0 };
	size_t count = 0;
	if (form.has_cluster)
		columns[count++] = (struct grid_column){ .name = "cluster", .title = "CLUSTER" };
	if (form.has_key)
		columns[count++] = (struct grid_column){ .name = "key", .title = "KEY" };
	for (size_t i = 0; i < table->column_count; i++) {
		const struct column *column = &table->columns[i];
		if (table_report_is_stable(column))
			columns[count++] = (struct grid_column){ column->name, column->title,
								 column->align == ALIGN_RIGHT };
	}
	struct grid grid = {
		.name = table_report_name(choice),
		.title = table->title,
		.columns = columns,
		.column_count = count,
	};
	const struct zone *shown = clock_show_zone(&zone_utc);
	for (size_t c = 0; c < world->count && !(table->of_world && c > 0); c++) {
		const struct world_cluster *wc = &world->clusters[c];
		for (size_t row = 0; row < table->count(wc); row++) {
			if (choice->has == NULL || choice->has(wc, row))
				table_report_put_row(&grid, table, &form, wc, row, world->now_ms);
		}
	}
	clock_show_zone(shown);
	return report_write_table(grid, format, out, err);
}

/* Returns the link target of a row's name. A frontend or backend may have the name of a resource that it has nothing to do with. */
static const char *table_report_href(const struct html_links *links, const struct table *table,
				     const struct world_cluster *wc, size_t row)
{
	if (table != &proxies_table || table_report_is_server(wc, row))
		return html_links_row_href(links, table, row);
	const struct cluster_service *service = proxies_row_service(wc, row);
	if (service == NULL)
		return GRID_NO_LINK;
	const size_t index = (size_t)(service - wc->cluster->services);
	return text_or(html_links_row_href(links, &services_table, index), GRID_NO_LINK);
}

size_t table_grid(struct grid *grid, struct grid_column *columns, const struct table *table,
		  const char *const *names, size_t limit, const struct world_cluster *wc,
		  const struct html_links *links, int64_t now_ms)
{
	const struct column *picked[TABLE_COLUMNS_MAX];
	size_t count = 0;
	for (; names[count] != NULL; count++) {
		picked[count] = table_column(table, names[count]);
		assert(picked[count] != NULL);
		columns[count] = (struct grid_column){
			.name = picked[count]->name,
			.title = picked[count]->title,
			.is_number = picked[count]->align == ALIGN_RIGHT,
		};
	}
	*grid = (struct grid){
		.name = table->name,
		.title = table->title,
		.columns = columns,
		.column_count = count,
		.links = links,
	};
	const size_t rows = table->count(wc);
	for (size_t row = 0; row < rows; row++) {
		bool wanted =
			rows <= limit || table->newest_first || mark_is_wrong(table->mark(wc, row));
		if (!wanted || grid->rows.count >= limit)
			continue;
		grid_row(grid, table->mark(wc, row));
		for (size_t i = 0; i < count; i++) {
			char scratch[SCRATCH_SIZE];
			const struct field field = picked[i]->get(wc, row, now_ms, scratch);
			int depth = i == 0 && table->depth != NULL ? table->depth(wc, row) : 0;
			table_report_put_text(grid, &field, depth);
		}
		grid_link_row(grid, table_report_href(links, table, wc, row));
	}
	return rows - grid->rows.count;
}
