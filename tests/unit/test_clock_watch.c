/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/clock_watch.h"
#include "support/test.h"

#define NOW INT64_C(1764000000000)

/* A clock that is looked at each second. */
struct clocks {
	struct clock_watch watch;
	int64_t wall_ms;
	int64_t mono_ms;
};

static struct clocks begin(void)
{
	struct clocks c = { .wall_ms = NOW, .mono_ms = 5000 };
	clock_watch(&c.watch, c.wall_ms, c.mono_ms);
	return c;
}

/* Lets time pass; the wall clock goes by `wall_ms` in each second. */
static void pass(struct clocks *c, int seconds, int64_t wall_ms)
{
	for (int i = 0; i < seconds; i++) {
		c->wall_ms += wall_ms;
		c->mono_ms += 1000;
		clock_watch(&c->watch, c->wall_ms, c->mono_ms);
	}
}

static const char *words(const struct clocks *c)
{
	static char text[CLOCK_WATCH_SIZE];
	return clock_watch_words(&c->watch, text);
}

static void a_clock_that_runs_is_not_told(void **state)
{
	struct clocks c = begin();
	assert_null(words(&c));
	pass(&c, 100000, 1000);
	assert_null(words(&c));
	/* Slewed by NTP, as fast as it may, for a day. */
	pass(&c, 86400, 1001);
	assert_null(words(&c));
	pass(&c, 86400, 999);
	assert_null(words(&c));
}

static void a_clock_that_is_set_is_told_for_some_minutes(void **state)
{
	struct clocks c = begin();
	c.wall_ms -= 180000;
	pass(&c, 1, 1000);
	assert_string_equal(words(&c), "clock set back 3m");
	pass(&c, 500, 1000);
	assert_non_null(words(&c));
	pass(&c, 200, 1000);
	assert_null(words(&c));
	c.wall_ms += 3600000;
	pass(&c, 1, 1000);
	assert_string_equal(words(&c), "clock set forward 1h");
}

/* What would be thought to be old for it is looked at right afterwards. */
static void a_step_is_found_at_the_next_look(void **state)
{
	struct clocks c = begin();
	for (int i = 0; i < 20; i++) {
		c.wall_ms += 30;
		c.mono_ms += 30;
		assert_int_equal(clock_watch(&c.watch, c.wall_ms, c.mono_ms), 0);
	}
	c.wall_ms += 7200010;
	c.mono_ms += 10;
	assert_in_range(clock_watch(&c.watch, c.wall_ms, c.mono_ms), 7199000, 7201000);
	assert_int_equal(clock_watch(&c.watch, c.wall_ms + 10, c.mono_ms + 10), 0);
	pass(&c, 10, 1000);
	assert_string_equal(words(&c), "clock set forward 2h");
}

static void a_clock_that_stands_still_is_told(void **state)
{
	struct clocks c = begin();
	pass(&c, 10, 1000);
	pass(&c, 2, 0);
	assert_null(words(&c));
	pass(&c, 10, 0);
	assert_string_equal(words(&c), "clock stopped for 12s");
	/* It goes on from where it stood: what it says is wrong by that. */
	pass(&c, 1, 1000);
	assert_non_null(strstr(words(&c), "set back 12s"));
}

static void looks_at_any_pace_see_the_same(void **state)
{
	struct clocks c = begin();
	for (int i = 0; i < 100000; i++) {
		c.wall_ms += 1;
		c.mono_ms += i % 2 == 0 ? 2 : 0;
		clock_watch(&c.watch, c.wall_ms, c.mono_ms);
	}
	assert_null(words(&c));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_clock_that_runs_is_not_told),
		cmocka_unit_test(a_clock_that_is_set_is_told_for_some_minutes),
		cmocka_unit_test(a_step_is_found_at_the_next_look),
		cmocka_unit_test(a_clock_that_stands_still_is_told),
		cmocka_unit_test(looks_at_any_pace_see_the_same),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
