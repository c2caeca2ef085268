/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/page.h"

#include "base/attr.h"
#include "base/clock.h"
#include "console/wall/list.h"

#define X(symbol) &symbol,
const struct wall_page *const wall_pages[] = { WALL_PAGES(X) };
#undef X
const size_t wall_page_count = ARRAY_SIZE(wall_pages);

const char *wall_age(int64_t since_ms, int64_t now_ms, struct arena *arena)
{
	char age[32];
	int64_t age_ms = now_ms - since_ms;
	if (since_ms == CLOCK_UNKNOWN || age_ms < 0)
		return "";
	if (age_ms < 1000)
		return "now";
	return arena_strdup(arena, clock_ago(age_ms, age, sizeof(age)));
}
