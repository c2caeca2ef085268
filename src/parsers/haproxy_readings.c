/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the newest of several HAProxy statistics dumps in one file, and refuses a mix of hosts. */

#include "parsers/haproxy_readings.h"

#include <string.h>

#include "base/clock.h"
#include "base/map.h"
#include "base/num.h"

/* The most rows of a table that are compared with another one: enough to see whether they are of the same HAProxy. */
#define COMPARED_MOST 64

/* The most seconds between two ages that HAProxy counted from the same moment: it prints whole seconds, and needs time for a long table. */
#define AGES_APART 2

static bool haproxy_readings_refuse_others(struct error *err)
{
	return error_set(err, "this is output from two HAProxy instances: put each in its own "
			      "file, with its own --haproxy");
}

/* How a table relates to an earlier one with the same process number. */
enum relation {
	RELATION_NEWER = 0, /* a later reading of the same process */
	RELATION_MORE, /* other proxies of the same HAProxy, which was asked for each */
	RELATION_OTHER, /* another HAProxy */
	RELATION_UNLIKE, /* another HAProxy, or the same one after a restart */
};

/* The rows of one table. */
struct rows {
	const struct hap_row *first;
	size_t count;
	const struct haproxy_reading *reading;
};

/* Whether another proxy in `rows` has the number of this row's proxy. */
static bool haproxy_readings_has_clash(const struct hap_row *rows, size_t count,
				       const struct hap_row *row)
{
	int64_t id = row->numbers[HAP_IID];
	for (size_t i = 0; i < count && id >= 0; i++) {
		if (rows[i].numbers[HAP_IID] == id && strcmp(rows[i].proxy, row->proxy) != 0)
			return true;
	}
	return false;
}

/* Whether a table has backends, but lacks one of the older table. */
static bool haproxy_readings_has_lost_backend(const struct hap_row *old, size_t old_count,
					      const struct hap_row *rows, size_t count)
{
	struct map backends = { 0 };
	bool lost = false;
	for (size_t i = 0; i < count; i++) {
		if (rows[i].type == HAP_BACKEND)
			map_add(&backends, rows[i].proxy, i);
	}
	for (size_t i = 0; i < old_count && !lost && backends.used > 0; i++)
		lost = old[i].type == HAP_BACKEND && map_get(&backends, old[i].proxy) == MAP_NONE;
	map_done(&backends);
	return lost;
}

/* The seconds between two readings, by "show info" or the clock in front of their tables; -1: not known. */
static int64_t haproxy_readings_between_s(const struct haproxy_reading *old,
					  const struct haproxy_reading *reading)
{
	if (old->made_s >= 0 && reading->made_s >= old->made_s)
		return reading->made_s - old->made_s;
	if (old->clock_s < 0 || reading->clock_s < 0)
		return -1;
	return (reading->clock_s - old->clock_s + CLOCK_DAY_S) % CLOCK_DAY_S;
}

/* Whether a counter that HAProxy never decreases has become smaller. */
static bool haproxy_readings_has_decreased(const struct hap_row *row, const struct hap_row *before)
{
	static const enum hap_number added[] = { HAP_STOT,     HAP_BIN,     HAP_BOUT,     HAP_ECON,
						 HAP_CHKFAIL,  HAP_CHKDOWN, HAP_DOWNTIME, HAP_LBTOT,
						 HAP_HRSP_2XX, HAP_HRSP_5XX };
	for (size_t i = 0; i < ARRAY_SIZE(added); i++) {
		if (row->numbers[added[i]] >= 0 &&
		    row->numbers[added[i]] < before->numbers[added[i]])
			return true;
	}
	return false;
}

/* Whether a server or backend went up or down between two readings, as far as its row shows. */
static bool haproxy_readings_has_changed_state(const struct hap_row *row,
					       const struct hap_row *before)
{
	bool up = row->state == HAP_STATE_UP && before->state == HAP_STATE_DOWN;
	bool down = row->state == HAP_STATE_DOWN && before->state == HAP_STATE_UP;
	return up || down || row->numbers[HAP_CHKDOWN] > before->numbers[HAP_CHKDOWN];
}

/* The seconds that a server or backend has been in its state, or -1. */
static int64_t haproxy_readings_state_age(const struct hap_row *row)
{
	bool has = row->type == HAP_SERVER || row->type == HAP_BACKEND;
	return has ? row->numbers[HAP_LASTCHG] : -1;
}

/* The time between two tables, as far as their common rows show it. */
struct ages {
	int64_t grown_s; /* the most that a state has aged; INT64_MIN: no row has an age */
	bool less; /* a counter has become smaller */
	bool renewed; /* a state has become younger, and its row does not show why */
};

static void haproxy_readings_compare_ages(struct ages *ages, const struct hap_row *row,
					  const struct hap_row *before)
{
	int64_t age = haproxy_readings_state_age(row);
	int64_t old_age = haproxy_readings_state_age(before);
	ages->less = ages->less || haproxy_readings_has_decreased(row, before);
	if (age < 0 || old_age < 0)
		return;
	bool turned = haproxy_readings_has_changed_state(row, before);
	bool uncounted = row->state == HAP_STATE_DOWN && before->state == HAP_STATE_UP &&
			 row->numbers[HAP_CHKDOWN] == before->numbers[HAP_CHKDOWN] &&
			 row->numbers[HAP_CHKDOWN] >= 0;
	ages->renewed = ages->renewed || uncounted || (!turned && age < old_age);
	if (!turned && age - old_age > ages->grown_s)
		ages->grown_s = age - old_age;
}

/* Whether `gap_s` can be the time between two tables: each state has aged by that, or has begun since. `anew`: all must have begun
 * since. */
static bool haproxy_readings_can_follow(const struct rows *old, const struct rows *rows,
					int64_t gap_s, bool anew)
{
	struct hap_finder finder = { .rows = old->first, .count = old->count };
	bool can = true;
	for (size_t i = 0; can && i < rows->count && i < COMPARED_MOST; i++) {
		const struct hap_row *row = &rows->first[i];
		const struct hap_row *before = hap_find(&finder, row);
		if (before == NULL || haproxy_readings_state_age(before) < 0 ||
		    haproxy_readings_state_age(row) <= gap_s + AGES_APART)
			continue;
		int64_t off = haproxy_readings_state_age(row) - haproxy_readings_state_age(before) -
			      gap_s;
		can = !anew && !haproxy_readings_has_changed_state(row, before) &&
		      off <= AGES_APART && off >= -AGES_APART;
	}
	hap_finder_done(&finder);
	return can;
}

/* Whether a table is a later reading of the same process. Two HAProxys of one configuration have the same rows, but only within one process
 * do the counters grow and all states age alike. */
static bool haproxy_readings_is_later(const struct rows *old, const struct rows *rows,
				      const struct ages *ages)
{
	if (old->reading->pid >= 0 && old->reading->pid == rows->reading->pid)
		return true;
	int64_t gap_s = haproxy_readings_between_s(old->reading, rows->reading);
	if (gap_s < 0) {
		/* Without times, only the tables can show that there was no restart. */
		if (ages->less || ages->renewed)
			return false;
		return ages->grown_s == INT64_MIN ||
		       haproxy_readings_can_follow(old, rows, ages->grown_s, false);
	}
	/* A time of day does not include the days between. */
	if (ages->grown_s > gap_s + AGES_APART)
		gap_s += (ages->grown_s - gap_s + AGES_APART) / CLOCK_DAY_S * CLOCK_DAY_S;
	return haproxy_readings_can_follow(old, rows, gap_s, ages->less);
}

/* Two tables are of different HAProxys if they have no common row and give one number to different proxies, if a backend is missing, or if
 * the later values cannot follow from the earlier ones. */
static enum relation haproxy_readings_relation(const struct rows *old, const struct rows *rows)
{
	bool common = old->count == 0 || rows->count == 0;
	bool clash = false;
	struct ages ages = { .grown_s = INT64_MIN };
	struct hap_finder finder = { .rows = old->first, .count = old->count };
	for (size_t i = 0; i < rows->count && i < COMPARED_MOST; i++) {
		const struct hap_row *row = &rows->first[i];
		const struct hap_row *before = hap_find(&finder, row);
		if (before == NULL) {
			clash = clash || haproxy_readings_has_clash(old->first, old->count, row);
			continue;
		}
		common = true;
		haproxy_readings_compare_ages(&ages, row, before);
	}
	hap_finder_done(&finder);
	if (!common)
		return clash ? RELATION_OTHER : RELATION_MORE;
	if (haproxy_readings_has_lost_backend(old->first, old->count, rows->first, rows->count))
		return RELATION_OTHER;
	return haproxy_readings_is_later(old, rows, &ages) ? RELATION_NEWER : RELATION_UNLIKE;
}

/* Whether the end of a table is missing. HAProxy ends each backend with its own row, so a table that has such rows, or those of frontends,
 * cannot end with a server. A person may have asked for servers alone, or have sorted the rows. */
static bool haproxy_readings_is_truncated(const struct hap_row *rows, size_t count)
{
	bool whole = false;
	const struct hap_row *last = count == 0 ? NULL : &rows[count - 1];
	/* A row of totals does not come from HAProxy. */
	if (last == NULL || last->type != HAP_SERVER || last->name[0] == '\0' ||
	    last->state == HAP_STATE_UNKNOWN)
		return false;
	for (size_t i = 0; i < count; i++) {
		if (rows[i].type == HAP_BACKEND && strcmp(rows[i].proxy, last->proxy) == 0)
			return false;
		whole = whole || rows[i].type != HAP_SERVER;
	}
	return whole;
}

/* Removes the rows of an older reading. */
static void haproxy_readings_drop(struct haproxy_readings *readings, struct haproxy_table *table,
				  size_t index)
{
	struct haproxy_reading *items = readings->items.items;
	size_t rows = items[index + 1].first - items[index].first;
	size_t malformed = items[index + 1].malformed - items[index].malformed;
	haproxy_table_drop(table, items[index].first, rows, items[index].malformed, malformed);
	for (size_t i = index; i + 1 < readings->items.count; i++) {
		items[i] = items[i + 1];
		items[i].first -= rows;
		items[i].malformed -= malformed;
	}
	readings->items.count--;
	readings->replaced++;
}

/* The rows of a reading, which end before `end`. An empty table has none to point to. */
static struct rows haproxy_readings_rows(const struct haproxy_table *table,
					 const struct haproxy_reading *reading, size_t end)
{
	static const struct hap_row none;
	return (struct rows){ .first = table->row_count == 0 ? &none : &table->rows[reading->first],
			      .count = end - reading->first,
			      .reading = reading };
}

bool haproxy_readings_end(struct haproxy_readings *readings, struct haproxy_table *table,
			  struct error *err)
{
	if (!readings->open)
		return true;
	readings->open = false;
	struct haproxy_reading *items = readings->items.items;
	struct haproxy_reading *last = &items[readings->items.count - 1];
	struct rows rows = haproxy_readings_rows(table, last, table->row_count);
	/* A last row without a name may be the missing one of the backend. */
	if (!table->ends_nameless && haproxy_readings_is_truncated(rows.first, rows.count))
		return error_set(err, "truncated: the row for backend %s is missing",
				 rows.first[rows.count - 1].proxy);
	last->process = rows.count == 0 ? -1 : rows.first[0].numbers[HAP_PID];
	for (size_t i = 0; i + 1 < readings->items.count; i++) {
		if (items[i].process != last->process)
			continue;
		struct rows old = haproxy_readings_rows(table, &items[i], items[i + 1].first);
		switch (haproxy_readings_relation(&old, &rows)) {
		case RELATION_OTHER: return haproxy_readings_refuse_others(err);
		case RELATION_UNLIKE:
			return error_set(err, "this is output from two HAProxy instances, or from "
					      "one that restarted in between: put each in its own "
					      "file, with its own --haproxy");
		case RELATION_NEWER: haproxy_readings_drop(readings, table, i); return true;
		case RELATION_MORE: break;
		}
	}
	return true;
}

bool haproxy_readings_next(struct haproxy_readings *readings, struct haproxy_table *table,
			   struct error *err)
{
	if (!haproxy_readings_end(readings, table, err))
		return false;
	const struct hap_info *info = readings->info;
	bool timed = info != NULL && info->start_time_s >= 0 && info->uptime_s >= 0;
	struct haproxy_reading *reading = vec_add(&readings->items, sizeof(*reading));
	reading->first = table->row_count;
	reading->malformed = table->malformed_count;
	reading->pid = info == NULL ? -1 : info->pid;
	reading->made_s = timed ? info->start_time_s + info->uptime_s : -1;
	reading->clock_s = readings->clocked ? readings->clock_s : -1;
	readings->open = true;
	readings->used = info;
	readings->info = NULL;
	readings->clocked = false;
	return true;
}

bool haproxy_readings_info(struct haproxy_readings *readings, const struct hap_info *info,
			   struct error *err)
{
	readings->info = info == readings->used ? NULL : info;
	if (info->node == NULL)
		return true;
	if (readings->node != NULL && strcmp(readings->node, info->node) != 0) {
		haproxy_readings_refuse_others(err);
		return error_prefix(err, "%s and %s", readings->node, info->node);
	}
	readings->node = info->node;
	return true;
}

void haproxy_readings_read_time(struct haproxy_readings *readings, const char *line, size_t len)
{
	const size_t time_len = strlen("00:00:00");
	for (size_t i = 0; i + time_len <= len; i++) {
		const char *time = line + i;
		int32_t hours = num_digits(time, 2);
		int32_t minutes = num_digits(time + 3, 2);
		int32_t seconds = num_digits(time + 6, 2);
		if (time[2] != ':' || time[5] != ':' || hours < 0 || minutes < 0 || seconds < 0)
			continue;
		readings->clock_s = ((int64_t)hours * 60 + minutes) * 60 + seconds;
		readings->clocked = true;
		return;
	}
}

void haproxy_readings_done(struct haproxy_readings *readings)
{
	vec_done(&readings->items);
}
