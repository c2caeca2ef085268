/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes an entity's availability and its status bar for the last day or month. */

#include "model/day.h"

#include <inttypes.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

static int day_compare_entities(const void *left, const void *right)
{
	const struct day_entity *a = left, *b = right;
	const int order = strcmp(a->name, b->name);
	return order != 0 ? order : strcmp(a->kind, b->kind);
}

static int day_compare_trends(const void *left, const void *right)
{
	/* The key of a search is only the first member. */
	return strcmp(*(const char *const *)left, *(const char *const *)right);
}

/* An empty list is NULL, which qsort() does not accept. */
static void day_sort_list(void *items, size_t count, size_t size,
			  int (*compare)(const void *, const void *))
{
	if (count > 0)
		qsort(items, count, size, compare);
}

void day_sort(struct day *day)
{
	day_sort_list(day->entities, day->entity_count, sizeof(*day->entities),
		      day_compare_entities);
	day_sort_list(day->trends.items, day->trends.count, sizeof(struct day_trend),
		      day_compare_trends);
	day_sort_list(day->recent.items, day->recent.count, sizeof(struct day_trend),
		      day_compare_trends);
}

const struct day_entity *day_find(const struct day *day, const char *kind, const char *name)
{
	if (day == NULL || kind == NULL || day->entity_count == 0)
		return NULL;
	const struct day_entity key = { .kind = kind, .name = name };
	return bsearch(&key, day->entities, day->entity_count, sizeof(key), day_compare_entities);
}

const struct trend *day_find_trend(const struct day_trends *trends, const char *service)
{
	const struct day_trend *found = trends->count == 0
						? NULL
						: bsearch(&service, trends->items, trends->count,
							  sizeof(*found), day_compare_trends);
	return found == NULL ? NULL : &found->trend;
}

const char *day_availability(const struct day_entity *entity, char out[static 32])
{
	const int64_t ppm = entity->available_ppm;
	out[0] = '\0';
	if (ppm == 1000000)
		snprintf(out, 32, "100%%");
	else if (ppm >= 0)
		snprintf(out, 32, "%" PRId64 ".%03" PRId64 "%%", ppm / 10000, ppm % 10000 / 10);
	return out;
}

/* An outage is worse than a planned interruption, and a long one worse than a short one. */
static bool day_is_worse(const struct day_span *span, const struct day_span *other)
{
	if (other == NULL || span->state != other->state)
		return other == NULL || span->state == DAY_DOWN;
	return day_span_ms(span) > day_span_ms(other);
}

/* Adds each span to the pieces that it overlaps. */
static void day_add_spans(struct day_bar *bar, const struct day_spans *spans)
{
	for (size_t i = 0; i < spans->count; i++) {
		const struct day_span *span = &spans->items[i];
		for (int k = 0; k < bar->count; k++) {
			struct day_piece *piece = &bar->pieces[k];
			const int64_t begin_ms = bar->first_ms + k * bar->step_ms;
			const int64_t end_ms = begin_ms + bar->step_ms;
			const int64_t from_ms = MAX(span->from_ms, MAX(begin_ms, bar->from_ms));
			const int64_t to_ms = MIN(span->to_ms, end_ms);
			if (to_ms < from_ms || span->from_ms >= end_ms)
				continue;
			piece->ms[span->state] += to_ms - from_ms;
			if (span->state != DAY_UNKNOWN && day_is_worse(span, piece->worst))
				piece->worst = span;
		}
	}
}

/* An entity may be newer than the recording: counts all but its last `known_ms` as unknown. */
static void day_add_before(struct day_bar *bar, int64_t known_ms)
{
	for (int i = bar->count; i-- > 0;) {
		struct day_piece *piece = &bar->pieces[i];
		const int64_t seen_ms = MAX(piece->length_ms - piece->ms[DAY_UNKNOWN], 0);
		const int64_t own_ms = MIN(seen_ms, known_ms);
		piece->ms[DAY_UNKNOWN] = piece->length_ms - own_ms;
		known_ms -= own_ms;
	}
}

void day_fill_bar(struct day_bar *bar, const struct day *day, const struct day_entity *entity)
{
	for (int i = 0; i < bar->count; i++) {
		const int64_t begin_ms = bar->first_ms + i * bar->step_ms;
		const int64_t end_ms = MIN(begin_ms + bar->step_ms, day->to_ms);
		bar->pieces[i].length_ms = MAX(end_ms - MAX(begin_ms, bar->from_ms), 0);
	}
	day_add_spans(bar, &day->not_recorded);
	day_add_spans(bar, &entity->spans);
	day_add_before(bar, entity->known_ms);
}

enum day_state day_piece_state(const struct day_piece *piece)
{
	if (piece->worst != NULL)
		return piece->worst->state;
	return piece->ms[DAY_UNKNOWN] > piece->length_ms / 2 ? DAY_UNKNOWN : DAY_STATE_COUNT;
}
