/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/haproxy.h"

#include <assert.h>
#include <string.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"

#define X(id, column, json) [id] = { column, json },
static const char *const numbers[][2] = { HAP_NUMBERS(X) };
static const char *const texts[][2] = { HAP_TEXTS(X) };
#undef X

static const char *const types[] = {
	[HAP_FRONTEND] = "frontend",
	[HAP_BACKEND] = "backend",
	[HAP_SERVER] = "server",
	[HAP_LISTENER] = "listener",
};
_Static_assert(ARRAY_SIZE(types) == HAP_TYPE_COUNT, "a name for each type");

static const char *const states[] = {
	[HAP_STATE_UNKNOWN] = "unknown",   [HAP_STATE_UP] = "up",
	[HAP_STATE_DOWN] = "down",         [HAP_STATE_MAINT] = "maint",
	[HAP_STATE_DRAIN] = "drain",       [HAP_STATE_NOLB] = "nolb",
	[HAP_STATE_NO_CHECK] = "no_check", [HAP_STATE_OPEN] = "open",
	[HAP_STATE_FULL] = "full",         [HAP_STATE_PAUSED] = "paused",
	[HAP_STATE_STOPPED] = "stopped",   [HAP_STATE_WAITING] = "waiting",
};
_Static_assert(ARRAY_SIZE(states) == HAP_STATE_COUNT, "a name for each state");

const char *hap_type_name(enum hap_type type)
{
	assert(type < HAP_TYPE_COUNT);
	return types[type];
}

const char *hap_state_name(enum hap_state state)
{
	assert(state < HAP_STATE_COUNT);
	return states[state];
}

int64_t haproxy_session_limit(const struct hap_row *row)
{
	return row->type == HAP_BACKEND ? -1 : row->numbers[HAP_SLIM];
}

bool hap_is_near_limit(const struct hap_row *row)
{
	int64_t limit = haproxy_session_limit(row);
	return limit > 0 && row->numbers[HAP_SCUR] >= limit - limit / 10;
}

bool hap_has_no_address(const struct hap_row *row)
{
	return row->type == HAP_SERVER && row->state == HAP_STATE_MAINT &&
	       text_contains(row->status, "(resolution)");
}

bool haproxy_is_unpublished(const struct hap_row *row)
{
	return row->type == HAP_BACKEND && text_contains(row->status, "(UNPUB)");
}

/* Whether no check has failed last: "L4OK", "L7OK", "L7OKC", "PROCOK", and "INI" before the first one. */
static bool haproxy_has_passed(const struct hap_row *row)
{
	const char *check = row->texts[HAP_CHECK_STATUS];
	return check != NULL && (strstr(check, "OK") != NULL || strcmp(check, "INI") == 0);
}

bool hap_is_turning(const struct hap_row *row)
{
	const char *count = row->status == NULL ? NULL : strchr(row->status, ' ');
	if (count == NULL)
		return false;
	/* One that has just started needs a check until it is up for good, "UP 1/3", and from 3.5 on several. */
	if (row->state == HAP_STATE_UP && haproxy_has_passed(row))
		return false;
	return (row->state == HAP_STATE_UP || row->state == HAP_STATE_DOWN) &&
	       ascii_is_digit(count[1]) && strchr(count, '/') != NULL;
}

enum mark hap_mark(const struct hap_row *row)
{
	static const enum mark of[] = {
		[HAP_STATE_UNKNOWN] = MARK_UNKNOWN, [HAP_STATE_UP] = MARK_OK,
		[HAP_STATE_DOWN] = MARK_CRITICAL,   [HAP_STATE_MAINT] = MARK_OFF,
		[HAP_STATE_DRAIN] = MARK_OFF,       [HAP_STATE_NOLB] = MARK_OFF,
		[HAP_STATE_NO_CHECK] = MARK_OK,     [HAP_STATE_OPEN] = MARK_OK,
		[HAP_STATE_FULL] = MARK_CRITICAL,   [HAP_STATE_PAUSED] = MARK_OFF,
		[HAP_STATE_STOPPED] = MARK_WARNING, [HAP_STATE_WAITING] = MARK_BUSY,
	};
	_Static_assert(ARRAY_SIZE(of) == HAP_STATE_COUNT, "each state has its mark");
	assert(row->state < HAP_STATE_COUNT);
	/* It still takes requests, and one that recovers was no problem. */
	if (row->state == HAP_STATE_UP && hap_is_turning(row))
		return MARK_INFO;
	/* A server that is down is a warning: its backend decides whether it is more. */
	if (row->state == HAP_STATE_DOWN && row->type == HAP_SERVER)
		return MARK_WARNING;
	return of[row->state];
}

bool hap_is_odd(const struct hap_row *row)
{
	return (row->state != HAP_STATE_UP && row->state != HAP_STATE_NO_CHECK &&
		row->state != HAP_STATE_OPEN) ||
	       hap_is_near_limit(row);
}

const char *hap_number_column(enum hap_number number)
{
	assert(number < HAP_NUMBER_COUNT);
	return numbers[number][0];
}

const char *hap_number_json(enum hap_number number)
{
	assert(number < HAP_NUMBER_COUNT);
	return numbers[number][1];
}

const char *hap_text_column(enum hap_text text)
{
	assert(text < HAP_TEXT_COUNT);
	return texts[text][0];
}

const char *hap_text_json(enum hap_text text)
{
	assert(text < HAP_TEXT_COUNT);
	return texts[text][1];
}

/* The stats page has no "Stopping", and a reload can fall between "show info" and "show stat". */
static size_t haproxy_count_stop_signs(const struct haproxy *haproxy)
{
	size_t count = haproxy->info != NULL && haproxy->info->stopping > 0;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		count += row->type == HAP_FRONTEND && row->state == HAP_STATE_STOPPED;
	}
	return count;
}

bool haproxy_has_begun_to_stop(const struct haproxy *haproxy, const struct haproxy *before)
{
	const size_t signs = haproxy_count_stop_signs(haproxy);
	return signs > 0 && (before == NULL || signs > haproxy_count_stop_signs(before));
}

bool hap_is_full(const struct hap_info *info)
{
	return info != NULL && info->max_connections > 0 &&
	       info->connections >= info->max_connections;
}

bool haproxy_is_at_limit(const struct hap_row *row)
{
	const int64_t limit = row->numbers[HAP_SLIM];
	return (row->type == HAP_FRONTEND || row->type == HAP_LISTENER) &&
	       (row->state == HAP_STATE_FULL || (limit > 0 && row->numbers[HAP_SCUR] >= limit));
}

/* Whether two rows are of one thing, in two readings. */
static bool is_same(const struct hap_row *a, const struct hap_row *b)
{
	return a->type == b->type && same_or_none(a->proxy, b->proxy) &&
	       same_or_none(a->name, b->name);
}

static const char *key_of(struct arena *arena, const struct hap_row *row)
{
	const char *proxy = text_or(row->proxy, "?");
	const char *name = text_or(row->name, "?");
	const size_t name_size = strlen(name) + 1;
	char *key = arena_alloc(arena, strlen(proxy) + name_size + 2);
	key[0] = (char)('A' + row->type);
	char *end = mempcpy(key + 1, proxy, strlen(proxy));
	*end = '\x1f';
	memcpy(end + 1, name, name_size);
	return key;
}

static size_t find_by_key(struct hap_finder *f, const struct hap_row *row)
{
	if (f->arena == NULL) {
		f->arena = arena_new();
		map_reserve(&f->indexes, f->count);
		for (size_t i = 0; i < f->count; i++)
			map_add(&f->indexes, key_of(f->arena, &f->rows[i]), i);
	}
	return map_get(&f->indexes, key_of(f->arena, row));
}

const struct hap_row *hap_find(struct hap_finder *f, const struct hap_row *row)
{
	size_t at = f->next;
	if (at >= f->count || !is_same(&f->rows[at], row))
		at = find_by_key(f, row);
	if (at == MAP_NONE)
		return NULL;
	f->next = at + 1;
	return &f->rows[at];
}

void hap_finder_done(struct hap_finder *f)
{
	map_done(&f->indexes);
	arena_free(f->arena);
	f->arena = NULL;
}

bool hap_is_called(const struct hap_row *row, const char *name)
{
	size_t len = strlen(row->proxy);
	return strncmp(name, row->proxy, len) == 0 && name[len] == '/' &&
	       strcmp(name + len + 1, row->name) == 0;
}

bool hap_is_starting_slowly(const struct hap_row *row)
{
	return row->numbers[HAP_THROTTLE] >= 0 && row->numbers[HAP_THROTTLE] < 100;
}
