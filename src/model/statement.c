/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/statement.h"

#include "base/arena.h"
#include "base/bytes.h"

void statement_append_names(struct bytes *out, const char *first, const struct names *others,
			    size_t most, const char *last)
{
	const size_t leading = first != NULL;
	const size_t count = leading + others->count;
	/* "and 1 more" takes as much room as the name. */
	const size_t named = count <= most + (most > 1) ? count : most;
	for (size_t i = 0; i < named; i++) {
		if (i > 0)
			bytes_append_string(out, i + 1 == count ? last : ", ");
		bytes_append_string(out, i < leading ? first : others->items[i - leading]);
	}
	if (named < count)
		bytes_printf(out, "%s%zu more", last, count - named);
}

const char *statement_list_names(const struct names *names, size_t most, struct arena *arena)
{
	struct bytes out = { 0 };
	statement_append_names(&out, NULL, names, most, " and ");
	return arena_take(arena, &out);
}
