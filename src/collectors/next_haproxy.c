/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Speeds up replay by parsing only the HAProxy rows that changed since the last recorded table. */

#include "collectors/next_haproxy.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/csv.h"
#include "model/snapshot.h"
#include "parsers/haproxy_table.h"

/* Each changed row is searched among all, so a table with more changes is parsed whole. */
#define CHANGED_MAX 32
/* The texts of replaced rows stay in the section's arena. */
#define REPLACED_MAX 10000

struct changed {
	size_t index;
	struct hap_row row;
};

void next_haproxy_begin(struct next_haproxy *next, struct section *section)
{
	const struct haproxy *parsed = section->data.haproxy;
	*next = (struct next_haproxy){ 0 };
	if (parsed->malformed_count > 0 || parsed->row_count == 0)
		return;
	struct haproxy *own = arena_copy(section->arena, parsed, 1, sizeof(*own));
	next->rows = arena_copy(section->arena, own->rows, own->row_count, sizeof(*own->rows));
	next->section = section;
	own->rows = next->rows;
	section->data.haproxy = own;
}

/* The index of the only row with the same names, or SIZE_MAX. */
static size_t next_haproxy_find(const struct haproxy *haproxy, const struct hap_row *row)
{
	size_t found = SIZE_MAX;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *known = &haproxy->rows[i];
		if (strcmp(known->name, row->name) != 0 || strcmp(known->proxy, row->proxy) != 0)
			continue;
		if (found != SIZE_MAX)
			return SIZE_MAX;
		found = i;
	}
	return found;
}

/* Parses a record as if it were the only row. `last`: the same row in the reading before, or NULL. */
static bool next_haproxy_parse_row(struct haproxy_table *table, const struct csv_record *record,
				   const struct hap_row *last, struct hap_row *out)
{
	const struct haproxy reading = { .rows = last, .row_count = last != NULL };
	struct error ignored;
	table->last = &reading;
	table->row_count = 0;
	const bool ok = haproxy_table_row(table, record, &ignored) && table->row_count == 1;
	table->last = NULL;
	if (ok)
		*out = table->rows[0];
	return ok;
}

static bool next_haproxy_read_row(const struct haproxy *haproxy, struct haproxy_table *table,
				  const struct csv_record *record, struct changed *out)
{
	if (!next_haproxy_parse_row(table, record, NULL, &out->row))
		return false;
	out->index = next_haproxy_find(haproxy, &out->row);
	if (out->index == SIZE_MAX || haproxy->rows[out->index].type != out->row.type)
		return false;
	/* While a check is running, its last result comes from the reading before. */
	return next_haproxy_parse_row(table, record, &haproxy->rows[out->index], &out->row);
}

static bool next_haproxy_read_rows(const struct section *section, const struct bytes *changes,
				   struct vec *changed)
{
	struct haproxy_table table = { 0 };
	struct csv_reader reader = { .separator = ',', .quoting = true };
	struct csv_record record;
	struct error ignored;
	const char *at = changes->data;
	const char *end = at + changes->len;
	haproxy_table_init(&table, section->arena);
	bool ok = csv_reader_next(&reader, &at, end, &record) &&
		  haproxy_table_header(&table, &record, &ignored);
	while (ok && at < end)
		ok = changed->count < CHANGED_MAX && csv_reader_next(&reader, &at, end, &record) &&
		     next_haproxy_read_row(section->data.haproxy, &table, &record,
					   vec_add(changed, sizeof(struct changed)));
	csv_reader_done(&reader);
	haproxy_table_done(&table);
	return ok;
}

/* Other bytes need the decoder of whole documents. */
static bool next_haproxy_is_plain(const struct bytes *text)
{
	for (size_t i = 0; i < text->len; i++) {
		if (text->data[i] != '\n' && (text->data[i] < ' ' || text->data[i] > '~'))
			return false;
	}
	return true;
}

static void next_haproxy_age_rows(struct next_haproxy *next, int64_t elapsed_s)
{
	for (size_t i = 0; i < next->section->data.haproxy->row_count; i++) {
		int64_t *age_s = &next->rows[i].numbers[HAP_LASTCHG];
		if (*age_s >= 0 && *age_s <= INT32_MAX)
			*age_s += elapsed_s;
	}
}

bool next_haproxy_apply(struct next_haproxy *next, const struct bytes *changes, int64_t elapsed_s,
			struct vec *replaced)
{
	struct vec changed = { 0 };
	if (next->section == NULL || next->replaced > REPLACED_MAX || changes->len == 0 ||
	    !next_haproxy_is_plain(changes))
		return false;
	const bool ok = next_haproxy_read_rows(next->section, changes, &changed);
	if (ok) {
		next_haproxy_age_rows(next, elapsed_s);
		VEC_FOREACH (const struct changed, one, &changed) {
			struct hap_row *row = &next->rows[one->index];
			VEC_ADD(replaced, struct replaced_row, *row, row);
			*row = one->row;
		}
		next->replaced += changed.count;
	}
	vec_done(&changed);
	return ok;
}
