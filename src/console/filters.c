/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores named filters, and expands "@NAME" where a filter is typed. */

#include "console/filters.h"

#include <stdlib.h>
#include <string.h>

#include "base/find_text.h"
#include "base/mem.h"
#include "views/view.h"

static struct saved_filter *filters_find(const struct vec *filters, const char *name)
{
	struct saved_filter *items = filters->items;
	return FIND_BY(items, filters->count, name, name);
}

bool filters_is_name(const char *name)
{
	return name[0] != '\0' && strchr(name, ' ') == NULL && strlen(name) + 1 < FILTER_SIZE;
}

void filters_save(struct vec *filters, const char *name, const char *expression, bool now)
{
	struct saved_filter *filter = filters_find(filters, name);
	if (filter == NULL) {
		filter = vec_push(filters, sizeof(*filter));
		*filter = (struct saved_filter){ .name = xstrdup(name) };
	} else if (filter->now && !now) {
		return;
	}
	free(filter->expression);
	filter->expression = xstrdup(expression);
	filter->now = now;
}

const char *filters_resolve(const struct vec *filters, const char *typed)
{
	const struct saved_filter *filter =
		typed[0] == '@' ? filters_find(filters, typed + 1) : NULL;
	return filter == NULL || filter->expression[0] == '\0' ? typed : filter->expression;
}

void filters_write(const struct vec *filters, struct bytes *out)
{
	VEC_FOREACH (const struct saved_filter, filter, filters)
		bytes_printf(out, "named %s %s\n", filter->name, filter->expression);
}

void filters_done(struct vec *filters)
{
	VEC_FOREACH (struct saved_filter, filter, filters) {
		free(filter->name);
		free(filter->expression);
	}
	vec_done(filters);
}
