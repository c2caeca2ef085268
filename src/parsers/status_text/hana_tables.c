/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the tables of SAPHanaSR-showAttr into the nodes and attributes that they abbreviate.
 * Source: SUSE/SAPHanaSR, man/SAPHanaSR-showAttr.8. */

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/hana_shown.h"
#include "parsers/status_text/reader.h"

#define BLANKS      " \t\r>"
#define COLUMNS_MAX 32

/* Stands in if no table names the SID, as in "sidadm". */
#define UNKNOWN_SID "sid"

#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

enum hana_table { TABLE_GLOBAL, TABLE_RESOURCES, TABLE_SITES, TABLE_HOSTS, TABLE_COUNT };

/* How the header of each table begins. Its columns are in alphabetical order. */
static const char *const headers[TABLE_COUNT] = {
	[TABLE_GLOBAL] = "Global cib-",
	[TABLE_RESOURCES] = "Resource is-managed|Resource maintenance|Resource promotable",
	[TABLE_SITES] = "Sites b |Sites lpt|Sites lss|Sites srHook|Site lpt|Site lss|Site srHook",
	[TABLE_HOSTS] = "Hosts clone_state|Host clone_state|Hosts lpa_",
};

/* The first cell of a row has its name as its value, and no column. */
struct hana_cell {
	enum hana_table table;
	const char *row;
	const char *column;
	const char *value;
};

static enum hana_table hana_tables_find(const char *words)
{
	enum hana_table table = 0;
	while (table < TABLE_COUNT && !text_has_prefix_of(headers[table], words))
		table++;
	return table;
}

bool hana_tables_is_header(const char *words)
{
	return hana_tables_find(words) != TABLE_COUNT;
}

static size_t hana_tables_split(const char *line, struct slice words[static COLUMNS_MAX])
{
	size_t count = 0;
	for (line += strspn(line, BLANKS); *line != '\0' && count < COLUMNS_MAX;
	     line += strspn(line, BLANKS)) {
		words[count] = (struct slice){ line, strcspn(line, BLANKS) };
		line += words[count++].len;
	}
	return count;
}

/* Only its position shows the column of a word, since cells can be empty. Returns whether each word
 * has found one. The time in the first column of the global table is several words. */
static bool hana_tables_align(const char *header, const char *line, bool has_time,
			      struct slice cells[static COLUMNS_MAX])
{
	struct slice titles[COLUMNS_MAX] = { { header, 0 } };
	struct slice words[COLUMNS_MAX];
	const size_t columns = hana_tables_split(header, titles);
	const size_t count = hana_tables_split(line, words);
	size_t column = 0;
	size_t placed = 0;
	memset(cells, 0, COLUMNS_MAX * sizeof(*cells));
	for (size_t i = 0; i < count; i++) {
		while (column + 1 < columns && titles[column + 1].s - header <= words[i].s - line)
			column++;
		const bool is_aligned = titles[column].s - header == words[i].s - line;
		if (is_aligned)
			cells[column] = words[i];
		placed += is_aligned || (has_time && column == 1);
	}
	/* A full row needs no positions, which tabs and mail programs change. */
	if (placed < count && count == columns && !has_time)
		memcpy(cells, words, count * sizeof(*cells));
	return placed == count || (count == columns && !has_time);
}

/* False if the line is no row, or its columns are unclear. */
static bool hana_tables_read_row(struct status_reader *reader, const char *line)
{
	struct status_tables *tables = &reader->tables;
	const enum hana_table table = tables->current;
	struct slice titles[COLUMNS_MAX];
	struct slice cells[COLUMNS_MAX];
	const char *name = line + strspn(line, BLANKS);
	const size_t name_len = strspn(name, NAME_CHARACTERS);
	/* The line under the header, or a prompt. */
	if (!isalnum((unsigned char)*name) || name_len != strcspn(name, BLANKS))
		return false;
	if (!hana_tables_align(tables->header, line, table == TABLE_GLOBAL, cells)) {
		reader->unread++;
		return false;
	}
	const char *row = status_text_reader_copy(reader, (struct slice){ name, name_len });
	const size_t columns = hana_tables_split(tables->header, titles);
	VEC_ADD(&tables->cells, struct hana_cell, table, row, NULL, row);
	for (size_t i = 1; i < columns; i++) {
		if (cells[i].len > 0)
			VEC_ADD(&tables->cells, struct hana_cell, table, row,
				status_text_reader_copy(reader, titles[i]),
				status_text_reader_copy(reader, cells[i]));
	}
	return true;
}

enum status_read hana_tables_read(struct status_reader *reader, const struct status_entry *entry)
{
	struct status_tables *tables = &reader->tables;
	char words[64];
	text_copy_words(entry->text + strspn(entry->text, BLANKS),
			strlen(entry->text) - strspn(entry->text, BLANKS), words, sizeof(words));
	const enum hana_table table = hana_tables_find(words);
	if (table == TABLE_COUNT) {
		if (tables->header != NULL && !hana_tables_read_row(reader, entry->text))
			tables->lacks_host |= strstr(entry->text, "MOTED") != NULL;
		return STATUS_READ_OK;
	}
	if ((tables->seen & 1U << table) != 0)
		return STATUS_READ_REPEATED;
	tables->seen |= 1U << table;
	tables->current = table;
	tables->header = entry->text;
	return STATUS_READ_OK;
}

/* The classic agents have it in a column's name, "lpa_qa1_lpt", and SAPHanaSR-angi in a cell. */
static const char *hana_tables_find_sid(struct status_reader *reader)
{
	VEC_FOREACH (const struct hana_cell, cell, &reader->tables.cells) {
		const bool is_in_name = text_has_prefix(cell->column, "lpa_");
		if (!is_in_name && !same_text(cell->column, "sid"))
			continue;
		const char *text = is_in_name ? cell->column + strlen("lpa_") : cell->value;
		char *sid = arena_strndup(reader->arena, text, strcspn(text, "_"));
		for (char *c = sid; *c != '\0'; c++)
			*c = (char)tolower((unsigned char)*c);
		return sid;
	}
	return UNKNOWN_SID;
}

static void hana_tables_put(struct status_reader *reader, const char *name, const char *value)
{
	VEC_ADD(&reader->attributes, struct pcmk_attribute, .name = name, .value = value);
}

static void hana_tables_put_properties(struct status_reader *reader, const char *sid)
{
	VEC_FOREACH (const struct hana_cell, cell, &reader->tables.cells) {
		if (cell->column != NULL && cell->table == TABLE_GLOBAL)
			hana_tables_put(
				reader,
				arena_printf(reader->arena, "hana_%s_glob_%s", sid, cell->column),
				cell->value);
		else if (cell->column != NULL && cell->table == TABLE_SITES)
			hana_tables_put(reader,
					arena_printf(reader->arena, "hana_%s_site_%s_%s", sid,
						     cell->column, cell->row),
					cell->value);
	}
	/* An excerpt may lack the hook's state, which overrules the polled one. */
	if ((reader->tables.seen & (1U << TABLE_GLOBAL | 1U << TABLE_SITES)) != 0)
		hana_tables_put(reader, HANA_SHOWN_ATTRIBUTE, "true");
}

/* The attribute of the promotion score, if the text also lists exactly one promotable clone; or NULL. */
static const char *hana_tables_name_score(struct status_reader *reader)
{
	const struct pcmk_resource *all = reader->resources.items;
	const char *id = NULL;
	size_t count = 0;
	for (size_t i = 1; i < reader->resources.count; i++) {
		if (all[i - 1].promotable == TRI_TRUE) {
			id = all[i].id;
			count++;
		}
	}
	return count == 1 ? arena_printf(reader->arena, "master-%s", id) : NULL;
}

/* Reads the cells of a host, from its first one on. Returns the end of them. */
static const struct hana_cell *hana_tables_put_host(struct status_reader *reader, const char *sid,
						    const struct hana_cell *cell)
{
	const struct hana_cell *end =
		(const struct hana_cell *)reader->tables.cells.items + reader->tables.cells.count;
	const char *score = hana_tables_name_score(reader);
	const char *state = NULL;
	bool has_roles = false;
	bool is_standby = false;
	reader->node = cell->row;
	for (cell++; cell < end && cell->column != NULL; cell++) {
		has_roles |= same_text(cell->column, "roles");
		is_standby |= same_text(cell->column, "standby") && value_true(cell->value);
		if (same_text(cell->column, "node_state"))
			state = cell->value;
		else if (same_text(cell->column, "score") && score != NULL)
			hana_tables_put(reader, score, cell->value);
		else if (!text_has_prefix_of("lpa_|score|standby", cell->column))
			hana_tables_put(
				reader,
				arena_printf(reader->arena, "hana_%s_%s", sid, cell->column),
				cell->value);
	}
	/* From Pacemaker 2.1.7 on, the state is a time or 0. A node that has left has no roles. */
	const int8_t online = state != NULL ? tri_of(!text_is_choice("offline|0", state))
			      : has_roles   ? TRI_TRUE
					    : TRI_UNKNOWN;
	status_text_nodes_add_unlisted(reader, reader->node, online, is_standby);
	return cell;
}

bool hana_tables_end(struct status_reader *reader)
{
	struct vec *cells = &reader->tables.cells;
	const char *sid = hana_tables_find_sid(reader);
	bool has_hosts = false;
	/* Without a PROMOTED or DEMOTED host, the others would give a wrong picture. */
	for (size_t i = 0; !reader->tables.lacks_host && i < cells->count;) {
		const struct hana_cell *all = cells->items;
		if (all[i].table != TABLE_HOSTS) {
			i++;
			continue;
		}
		status_text_nodes_give_attributes(reader);
		i = (size_t)(hana_tables_put_host(reader, sid, &all[i]) - all);
		if (!has_hosts)
			hana_tables_put_properties(reader, sid);
		has_hosts = true;
	}
	vec_done(cells);
	return has_hosts;
}
