/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The order in which the on-problem command runs. */

#include <stdlib.h>

#include "cli/serve/hook_runner.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "model/world.h"
#include "support/fake_io.h"
#include "support/test.h"

static struct fake_io *fake;
static struct hook_runner *hook_runner;

static int setup(void **state)
{
	static const char *const argv[] = { "hook", NULL };
	/* No queue is stored. */
	setenv("XDG_STATE_HOME", "/dev/null", 1);
	fake = fake_io_new();
	hook_runner = hook_runner_new(
		&(struct hook_runner_options){ fake_io_get(fake), argv, 0, 0 }, "lab", "lab");
	return 0;
}

static int teardown(void **state)
{
	hook_runner_free(hook_runner);
	fake_io_free(fake);
	return 0;
}

/* The first `count` of oak, elm and yew are offline. */
static void report(size_t count)
{
#define OFFLINE(node) \
	{ \
		.severity = SEVERITY_WARNING, .code = "node-offline", .subject = node, .text = "", \
		.since_ms = -1, .cause = PROBLEM_NO_CAUSE \
	}
	static const struct problem items[] = { OFFLINE("oak"), OFFLINE("elm"), OFFLINE("yew") };
	static struct snapshot snapshot;
	static struct cluster cluster = { .snapshot = &snapshot };
	static const size_t roots[] = { 0, 1, 2 };
	struct live_incident open[3];
	for (size_t i = 0; i < count; i++)
		open[i] = (struct live_incident){
			.id = items[i].subject,
			.phase = LIVE_CONTAINED,
			.cause = items[i],
			.lead = i,
			.roots = &roots[i],
			.root_count = 1,
		};
	struct live_incidents incidents = { .items = open, .count = count, .open_count = count };
	const struct problems problems = { .items = items,
					   .count = count,
					   .incidents = &incidents };
	const struct world_cluster wc = { .snapshot = &snapshot,
					  .cluster = &cluster,
					  .problems = &problems };
	hook_runner_run(hook_runner, &wc, FAKE_IO_START_MS);
}

static void a_backlog_is_sent_oldest_first(void **state)
{
	fake_io_reply(fake, "hook", (struct fake_reply){ .exit_status = 1 });
	for (size_t count = 1; count <= 3; count++) {
		report(count);
		fake_io_advance(fake, 60000);
	}
	fake_io_reply(fake, "hook", (struct fake_reply){ .delay_ms = 10 });
	report(3);
	assert_int_equal(fake_io_running(fake, "oak"), 1);
	fake_io_advance(fake, 10);
	assert_int_equal(fake_io_running(fake, "elm"), 1);
}

static void quick_commands_keep_their_order_beside_a_hung_one(void **state)
{
	fake_io_reply(fake, "hook", (struct fake_reply){ .delay_ms = 10 });
	fake_io_reply(fake, "oak", (struct fake_reply){ .delay_ms = FAKE_IO_NEVER });
	report(3);
	fake_io_advance(fake, 500);
	assert_int_equal(fake_io_running(fake, "elm"), 1);
	assert_int_equal(fake_io_count(fake, "yew"), 0);
	fake_io_advance(fake, 10);
	assert_int_equal(fake_io_count(fake, "yew"), 1);
}

static void further_hung_commands_add_little_delay(void **state)
{
	fake_io_reply(fake, "hook", (struct fake_reply){ .delay_ms = FAKE_IO_NEVER });
	report(3);
	fake_io_advance(fake, 600);
	assert_int_equal(fake_io_running(fake, "hook"), 3);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_backlog_is_sent_oldest_first, setup, teardown),
		cmocka_unit_test_setup_teardown(quick_commands_keep_their_order_beside_a_hung_one,
						setup, teardown),
		cmocka_unit_test_setup_teardown(further_hung_commands_add_little_delay, setup,
						teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
