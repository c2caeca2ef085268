/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up what the history knows about one HAProxy frontend, backend or server. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"

/* Separates the parts of a row's key. */
#define KEY_GAP '\x1f'

char *history_row_key(const char *instance, const struct hap_row *row)
{
	const char *names[] = { instance, text_or(row->proxy, ""), text_or(row->name, "") };
	size_t total = 0;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		total += strlen(names[i]) + 1;
	char *key = xcalloc(2 * total + 1, 1);
	char *at = key;
	char *copy = key + total + 1;
	*at++ = (char)('a' + (int)row->type);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		size_t len = strlen(names[i]);
		memcpy(at, names[i], len);
		memcpy(copy, names[i], len + 1);
		at += len;
		copy += len + 1;
		if (i + 1 < ARRAY_SIZE(names))
			*at++ = KEY_GAP;
	}
	return key;
}

const struct history_row *history_row_find(const struct history *history, const char *instance,
					   const struct hap_row *as)
{
	char *key = history_row_key(instance, as);
	const struct history_row *row = keyed_find(&history->rows, key);
	free(key);
	return row;
}

struct outlier_server *history_row_peer(struct history_row *row)
{
	if (row->peer == NULL)
		row->peer = xcalloc(1, sizeof(*row->peer));
	return row->peer;
}
