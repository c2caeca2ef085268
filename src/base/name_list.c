/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds lists of names for sentences, such as "a, b and 3 more". */

#include "base/name_list.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"

#define COMMA ", "

struct name_list name_list_new(size_t most, const char *conjunction)
{
	return (struct name_list){ .most = most, .conjunction = conjunction };
}

void name_list_add(struct name_list *list, const char *name)
{
	if (list->count++ >= list->most)
		return;
	list->last_comma = list->text.len;
	if (list->count > 1)
		bytes_append_string(&list->text, COMMA);
	bytes_append_string(&list->text, name);
}

void name_list_add_all(struct name_list *list, const char *const *names, size_t count)
{
	const size_t total = list->count + count;
	for (size_t i = 0; i < count && list->count < list->most; i++)
		name_list_add(list, names[i]);
	list->count = total;
}

void name_list_append(struct name_list *list, struct bytes *out)
{
	const struct bytes *text = &list->text;
	const char *conjunction = list->conjunction;
	if (list->count > list->most) {
		bytes_append(out, text->data, text->len);
		bytes_printf(out, "%s%zu more", text_or(conjunction, " and "),
			     list->count - list->most);
	} else if (list->count > 1 && conjunction != NULL) {
		bytes_append(out, text->data, list->last_comma);
		bytes_append_string(out, conjunction);
		bytes_append_string(out, text->data + list->last_comma + strlen(COMMA));
	} else if (list->count > 0) {
		bytes_append(out, text->data, text->len);
	}
	name_list_done(list);
}

char *name_list_take(struct name_list *list, struct arena *arena)
{
	struct bytes out = { 0 };
	name_list_append(list, &out);
	return arena_take(arena, &out);
}

void name_list_done(struct name_list *list)
{
	bytes_done(&list->text);
}

char *name_list_join(const char *const *names, size_t count, size_t most, struct arena *arena)
{
	struct name_list list = name_list_new(most, " and ");
	name_list_add_all(&list, names, count);
	return name_list_take(&list, arena);
}
