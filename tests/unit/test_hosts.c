/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which host is asked, by a clock of the test's own. */

#include <string.h>

#include "engine/hosts.h"
#include "support/test.h"

#define MINUTE_MS 60000

static const char *const names[] = { "ctl1", "root@ctl2", "ctl3" };

struct fixture {
	struct hosts hosts;
	struct source source;
	const char *up; /* the names of those that have a connection */
};

static struct fixture three_hosts(void)
{
	return (struct fixture){
		.source = { .name = "pacemaker",
			    .hosts = names,
			    .host_count = 3,
			    .host = names[0] },
		.up = "",
	};
}

static bool is_up(void *user, const char *host)
{
	const struct fixture *f = user;
	return strstr(f->up, host) != NULL;
}

static size_t earlier(struct fixture *f, int64_t now_ms)
{
	return hosts_earlier(&f->hosts, &f->source, is_up, f, now_ms);
}

static bool fails(struct fixture *f, const char **reason, int64_t now_ms)
{
	*reason = "timed out";
	return hosts_failed(&f->hosts, &f->source, FAILURE_LATE, reason, now_ms);
}

static void the_next_one_is_asked_and_then_the_first_again(void **state)
{
	const char *reason;
	struct fixture f = three_hosts();
	assert_true(fails(&f, &reason, 0));
	assert_string_equal(f.source.host, "root@ctl2");
	assert_true(fails(&f, &reason, 0));
	assert_string_equal(f.source.host, "ctl3");
	assert_false(fails(&f, &reason, 0));
	assert_string_equal(f.source.host, "ctl1");
	assert_string_equal(reason, "ctl1: timed out; ctl2: timed out; ctl3: timed out");
}

static void an_earlier_one_is_taken_again_after_a_minute(void **state)
{
	const char *reason;
	struct fixture f = three_hosts();
	assert_true(fails(&f, &reason, 5000));
	assert_int_equal(f.hosts.at, 1);
	hosts_begin_round(&f.hosts); /* it answers */
	f.up = "ctl1 root@ctl2 ctl3";
	assert_int_equal(earlier(&f, 5000 + MINUTE_MS - 1), 1);
	assert_int_equal(earlier(&f, 5000 + MINUTE_MS), 0);
	f.up = "root@ctl2 ctl3"; /* not while it has no connection */
	assert_int_equal(earlier(&f, 5000 + 10 * MINUTE_MS), 1);
}

static void of_several_that_are_back_it_is_the_first(void **state)
{
	struct fixture f = three_hosts();
	hosts_use(&f.hosts, &f.source, 2, 0);
	assert_string_equal(f.source.host, "ctl3");
	f.up = "root@ctl2";
	assert_int_equal(earlier(&f, MINUTE_MS), 1);
	f.up = "root@ctl2 ctl1";
	assert_int_equal(earlier(&f, MINUTE_MS), 0);

	/* From the second one the way to the first takes a minute more. */
	hosts_use(&f.hosts, &f.source, 1, MINUTE_MS);
	assert_int_equal(earlier(&f, 2 * MINUTE_MS - 1), 1);
	assert_int_equal(earlier(&f, 2 * MINUTE_MS), 0);
}

static void nobody_goes_back_from_the_first(void **state)
{
	struct fixture f = three_hosts();
	f.up = "ctl1 root@ctl2 ctl3";
	assert_int_equal(earlier(&f, 100 * MINUTE_MS), 0);
}

static void stopped_daemons_are_counted_in_each_round(void **state)
{
	static const enum fetch_failure failures[] = { FAILURE_NOT_RUNNING, FAILURE_SSH,
						       FAILURE_MAYBE_DENIED };
	struct fixture f = three_hosts();
	for (int round = 0; round < 2; round++) {
		for (size_t i = 0; i < f.source.host_count; i++)
			hosts_failed(&f.hosts, &f.source, failures[i], &(const char *){ "" }, 0);
		assert_int_equal(f.hosts.stopped, 2);
		hosts_begin_round(&f.hosts);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_next_one_is_asked_and_then_the_first_again),
		cmocka_unit_test(an_earlier_one_is_taken_again_after_a_minute),
		cmocka_unit_test(of_several_that_are_back_it_is_the_first),
		cmocka_unit_test(stopped_daemons_are_counted_in_each_round),
		cmocka_unit_test(nobody_goes_back_from_the_first),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
