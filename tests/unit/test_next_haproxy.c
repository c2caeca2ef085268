/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A recorded table that is updated row by row is the same as one that is parsed whole. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "collectors/collector.h"
#include "collectors/next_haproxy.h"
#include "history/recording/haproxy_state.h"
#include "model/snapshot.h"
#include "support/test.h"

#define HEADER  "# pxname,svname,since,status,weight,type,last_chk,agent_status,last_agt\n"
#define BACKEND "web,BACKEND,100,UP,1,1,,,\n"
#define SERVERS 6

static struct section *parse(const struct bytes *kept, int64_t at_s, struct section *last)
{
	const struct source source = {
		.kind = SOURCE_FILE, .section = SECTION_HAPROXY, .spec = "", .last = last
	};
	struct bytes text = { 0 };
	struct error err;
	haproxy_state_restore(kept->data, kept->len, at_s * 1000, &text);
	struct section *section = collector_parse(collector_for(SECTION_HAPROXY), &source,
						  text.data, text.len, NULL, &err);
	assert_non_null(section);
	bytes_done(&text);
	return section;
}

/* Returns the number of replaced rows; -1: the table must be parsed whole. */
static int update(struct next_haproxy *next, const struct bytes *before, const struct bytes *kept,
		  int64_t at_s, int64_t elapsed_s)
{
	struct bytes changes = { 0 };
	struct bytes text = { 0 };
	struct vec replaced = { 0 };
	int count = -1;
	if (haproxy_state_find_changes(before, kept, &changes)) {
		haproxy_state_restore(changes.data, changes.len, at_s * 1000, &text);
		if (next_haproxy_apply(next, &text, elapsed_s, &replaced))
			count = (int)replaced.count;
	}
	vec_done(&replaced);
	bytes_done(&text);
	bytes_done(&changes);
	return count;
}

static void assert_same_rows(const struct haproxy *a, const struct haproxy *b)
{
	assert_int_equal(a->row_count, b->row_count);
	for (size_t i = 0; i < a->row_count; i++) {
		const struct hap_row *x = &a->rows[i];
		const struct hap_row *y = &b->rows[i];
		assert_string_equal(x->name, y->name);
		assert_string_equal(x->status, y->status);
		assert_int_equal(x->state, y->state);
		assert_memory_equal(x->numbers, y->numbers, sizeof(x->numbers));
		for (size_t k = 0; k < HAP_TEXT_COUNT; k++)
			assert_true(same_or_none(x->texts[k], y->texts[k]));
	}
}

static struct bytes write_table(const size_t *states, const int *since_s)
{
	static const char *const cells[] = {
		"UP,1,2,,L7OK,ready",
		"UP,0,2,,* L7OK,",
		"UP 1/3,1,2,timeout,,",
		"DOWN,1,2,\"refused, \"\"twice\"\"\nso far\",,",
	};
	struct bytes kept = { 0 };
	bytes_append_string(&kept, "Name: HAProxy\nnode: lb1\n\n" HEADER);
	for (size_t i = 0; i < SERVERS; i++)
		bytes_printf(&kept, "web,s%zu,%d,%s\n", i, since_s[i],
			     cells[states[i] % ARRAY_SIZE(cells)]);
	bytes_append_string(&kept, BACKEND);
	return kept;
}

static void random_changes_give_the_rows_of_the_whole_table(void **state)
{
	unsigned seed = 70;
	size_t states[SERVERS] = { 0 };
	int since_s[SERVERS] = { 0 };
	struct next_haproxy next;
	struct bytes before = write_table(states, since_s);
	struct section *updated = parse(&before, 1000, NULL);
	struct section *whole = parse(&before, 1000, NULL);
	next_haproxy_begin(&next, updated);
	for (int at_s = 1007; at_s < 3000; at_s += 7) {
		int changed = 0;
		for (size_t i = 0; i < SERVERS; i++) {
			if (rand_r(&seed) % 4 != 0)
				continue;
			states[i] = (size_t)rand_r(&seed);
			since_s[i] = at_s - 1;
			changed++;
		}
		const struct bytes kept = write_table(states, since_s);
		struct section *last = whole;
		whole = parse(&kept, at_s, last);
		assert_int_equal(update(&next, &before, &kept, at_s, 7), changed);
		assert_same_rows(updated->data.haproxy, whole->data.haproxy);
		section_unref(last);
		bytes_done(&before);
		before = kept;
	}
	bytes_done(&before);
	section_unref(whole);
	section_unref(updated);
}

static void other_changes_need_the_whole_table(void **state)
{
#define ROW(name, status) "web," name ",100," status ",1,2,,,\n"
#define TWINS             ROW("c", "UP") ROW("c", "UP")
	static const char *const tables[] = {
		HEADER ROW("b", "UP") TWINS BACKEND,
		HEADER TWINS BACKEND,
		HEADER ROW("a", "UP") TWINS BACKEND BACKEND,
		HEADER ROW("a", "UP") ROW("c", "UP") ROW("c", "DOWN") BACKEND,
		HEADER ROW("a", "D\xd6WN") TWINS BACKEND,
		HEADER "web,a,100,DOWN\n" TWINS BACKEND,
		"Pid: 7\n\n" HEADER ROW("a", "UP") TWINS BACKEND,
		"",
	};
	struct bytes before = { 0 };
	struct next_haproxy next;
	bytes_append_string(&before, HEADER ROW("a", "UP") TWINS BACKEND);
	struct section *updated = parse(&before, 1000, NULL);
	struct section *whole = parse(&before, 1000, NULL);
	next_haproxy_begin(&next, updated);
	for (size_t i = 0; i < ARRAY_SIZE(tables); i++) {
		struct bytes kept = { 0 };
		bytes_append_string(&kept, tables[i]);
		assert_int_equal(update(&next, &before, &kept, 1001, 1), -1);
		assert_same_rows(updated->data.haproxy, whole->data.haproxy);
		bytes_done(&kept);
	}
	bytes_done(&before);
	section_unref(whole);
	section_unref(updated);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(random_changes_give_the_rows_of_the_whole_table),
		cmocka_unit_test(other_changes_need_the_whole_table),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
