/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/things.h"

#include "base/attr.h"
#include "support/test.h"

static const struct fake_row plane[] = {
	{ "web", 3, 0, MARK_OK },         { "web-b", 2, 1, MARK_OK },
	{ "web-a", 9, 1, MARK_CRITICAL }, { "web-a-x", 1, 2, MARK_OK },
	{ "db", 7, 0, MARK_OK },          { "db-2", -1, 1, MARK_OK },
	{ "db-1", 10, 1, MARK_WARNING },  { "alone", 5, 0, MARK_OFF },
};

const struct fake_row *things = plane;
size_t thing_count = ARRAY_SIZE(plane);
size_t thing_gets;

static size_t count(const struct world_cluster *wc)
{
	(void)wc;
	return thing_count;
}

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	(void)wc;
	(void)scratch;
	assert_true(row < thing_count);
	return things[row].name;
}

static int depth(const struct world_cluster *wc, size_t row)
{
	(void)wc;
	assert_true(row < thing_count);
	return things[row].depth;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	(void)wc;
	return things[row].mark;
}

static struct field get_name(const struct world_cluster *wc, size_t row, int64_t now_ms,
			     char *scratch)
{
	(void)wc;
	(void)now_ms;
	(void)scratch;
	thing_gets++;
	return (struct field){ .type = FIELD_TEXT, .text = things[row].name };
}

static struct field get_size(const struct world_cluster *wc, size_t row, int64_t now_ms,
			     char *scratch)
{
	(void)wc;
	(void)now_ms;
	(void)scratch;
	if (things[row].size < 0)
		return (struct field){ .type = FIELD_NONE };
	return (struct field){ .type = FIELD_COUNT, .number = things[row].size };
}

static const struct column columns[] = {
	{ "name", "NAME", 6, 30, 1, 1, ALIGN_LEFT, get_name, NULL },
	{ "size", "SIZE", 5, 8, 0, 2, ALIGN_RIGHT, get_size, NULL },
};

const struct table things_table = {
	.name = "things",
	.title = "Things",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.depth = depth,
	.mark = mark,
};

const struct world_cluster things_cluster = { .name = "test" };

void things_reset(void)
{
	things = plane;
	thing_count = ARRAY_SIZE(plane);
}
