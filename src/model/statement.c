/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats the lists of names in a problem's statement. */

#include "model/statement.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/name_list.h"

void statement_append_names(struct bytes *out, const char *first, const struct names *others,
			    size_t most, const char *last)
{
	const size_t count = (first != NULL) + others->count;
	/* "and 1 more" takes as much room as the name. */
	struct name_list list = name_list_new(count <= most + (most > 1) ? count : most, last);
	if (first != NULL)
		name_list_add(&list, first);
	name_list_add_all(&list, others->items, others->count);
	name_list_append(&list, out);
}

const char *statement_list_names(const struct names *names, size_t most, struct arena *arena)
{
	struct bytes out = { 0 };
	statement_append_names(&out, NULL, names, most, " and ");
	return arena_take(arena, &out);
}
