/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Linear search of an array of structs by a string member. */

#include "base/find_text.h"

#include <stdint.h>

#include "base/same.h"

void *find_by_text(const void *items, size_t count, size_t size, size_t member, const char *text)
{
	const char *item = items;
	for (size_t i = 0; i < count; i++, item += size) {
		if (same_text(*(const char *const *)(const void *)(item + member), text))
			return (void *)(uintptr_t)item;
	}
	return NULL;
}
