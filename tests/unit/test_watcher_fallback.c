/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When the host's tools replace a watcher that is silent, and when it gets another try. */

#include "support/fake_engine.h"
#include "support/test.h"

#define WATCHER    "/opt/watcher"
#define QUORUMTOOL "corosync-quorumtool"

#define RECORD "holter-corosync 1\nprovider corosync_votequorum\nquorate 1\nnode 1 1 1 -1 n1\nend\n"

#define QUORUM \
	"Quorum information\n------------------\nNodes: 1\nQuorate: Yes\n\n" \
	"Membership information\n----------------------\n" \
	"    Nodeid      Votes Name\n         1          1 n1 (local)\n"

#define SECOND_MS INT64_C(1000)

static const struct fake_reply silence = { .delay_ms = FAKE_IO_NEVER };

static void start_corosync(struct fake_engine *fake, const char *spec, struct fake_reply watcher)
{
	fake_io_reply(fake->io, WATCHER, watcher);
	fake_io_reply(fake->io, QUORUMTOOL, (struct fake_reply){ .output = QUORUM });
	fake_io_reply(fake->io, "corosync-cfgtool", (struct fake_reply){ .output = "" });
	fake_engine_add(fake, SECTION_COROSYNC, spec)->helper = WATCHER;
	fake_engine_start(fake);
}

static void a_watcher_that_never_prints_is_replaced_within_the_timeout(void **state)
{
	struct fake_engine *fake = *state;
	fake->options.once = true;
	start_corosync(fake, "ssh:n1", silence);
	fake_io_advance(fake->io, 4 * SECOND_MS);
	assert_false(engine_is_settled(fake->engine));
	fake_io_advance(fake->io, 2 * SECOND_MS);
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	assert_int_equal(fake_io_running(fake->io, WATCHER), 0);
}

static void a_watcher_with_heartbeats_is_kept(void **state)
{
	struct fake_engine *fake = *state;
	start_corosync(fake, "local", (struct fake_reply){ .output = RECORD });
	for (int i = 0; i < 20; i++) {
		fake_io_advance(fake->io, 5 * SECOND_MS);
		fake_io_push(fake->io, WATCHER, "");
	}
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	assert_int_equal(fake_io_count(fake->io, WATCHER), 1);
	assert_int_equal(fake_io_count(fake->io, QUORUMTOOL), 0);
}

static void a_watcher_that_hangs_is_replaced_before_the_data_is_stale(void **state)
{
	struct fake_engine *fake = *state;
	start_corosync(fake, "local", (struct fake_reply){ .output = RECORD });
	for (int i = 0; i < 30; i++) {
		fake_io_advance(fake->io, SECOND_MS);
		assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	}
	assert_string_equal(fake_engine_status(fake, 0)->polled, "its helper is silent");

	assert_in_range(fake_io_await(fake->io, WATCHER), 30 * SECOND_MS, 60 * SECOND_MS);
	fake_io_advance(fake->io, SECOND_MS);
	assert_true(fake_engine_status(fake, 0)->pushed);
	assert_string_equal(fake_engine_status(fake, 0)->polled, "");
}

static void a_corosync_that_hangs_is_still_reported(void **state)
{
	struct fake_engine *fake = *state;
	start_corosync(fake, "local", (struct fake_reply){ .output = RECORD });
	fake_io_reply(fake->io, "corosync-", silence);
	fake_io_advance(fake->io, 17 * SECOND_MS);
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_STALE);
}

/* corosync hangs for 20s. Returns how long after its first response the watcher is started. */
static int64_t await_watcher_after_pause(struct fake_engine *fake, struct fake_reply watcher)
{
	start_corosync(fake, "local", watcher);
	fake_io_reply(fake->io, "corosync-", silence);
	fake_io_advance(fake->io, 20 * SECOND_MS);
	assert_int_not_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	fake_io_reply(fake->io, QUORUMTOOL, (struct fake_reply){ .output = QUORUM });
	fake_io_reply(fake->io, "corosync-cfgtool", (struct fake_reply){ .output = "" });
	for (int i = 0; i < 30 && fake_engine_status(fake, 0)->state != FETCH_OK; i++)
		fake_io_advance(fake->io, SECOND_MS);
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	assert_false(fake_engine_status(fake, 0)->pushed);
	return fake_io_await(fake->io, WATCHER);
}

static void a_watcher_returns_with_its_daemon(void **state)
{
	struct fake_engine *fake = *state;
	assert_in_range(await_watcher_after_pause(fake, (struct fake_reply){ .output = RECORD }), 0,
			6 * SECOND_MS);
	fake_io_advance(fake->io, SECOND_MS);
	assert_true(fake_engine_status(fake, 0)->pushed);
}

static void a_watcher_that_never_worked_waits_for_its_turn(void **state)
{
	assert_in_range(await_watcher_after_pause(*state, silence), 15 * SECOND_MS, 60 * SECOND_MS);
}

static void crm_mon_replaces_a_silent_cib_watcher(void **state)
{
	struct fake_engine *fake = *state;
	fake_io_reply(fake->io, WATCHER, silence);
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = GOOD });
	struct source *source = fake_engine_add(fake, SECTION_PACEMAKER, "local");
	source->helper = WATCHER;
	source->provides_status = true;
	fake->options.once = true;
	fake_engine_start(fake);
	assert_int_equal(fake_io_count(fake->io, "crm_mon"), 0);
	fake_io_advance(fake->io, 6 * SECOND_MS);
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
}

static void stale_data_alone_recalls_no_watcher(void **state)
{
	struct fake_engine *fake = *state;
	start_corosync(fake, "local", (struct fake_reply){ .output = RECORD });
	fake_io_reply(fake->io, QUORUMTOOL, (struct fake_reply){ QUORUM, .delay_ms = 4800 });
	for (int i = 0; i < 300 && fake_engine_status(fake, 0)->state != FETCH_STALE; i++)
		fake_io_advance(fake->io, 100);
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_STALE);
	assert_in_range(fake_io_await(fake->io, WATCHER), 30 * SECOND_MS, 70 * SECOND_MS);
}

static void a_cib_watcher_that_prints_once_is_not_restarted_in_a_loop(void **state)
{
	struct fake_engine *fake = *state;
	fake_io_reply(fake->io, WATCHER, (struct fake_reply){ .output = "holter-cib 2" });
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ GOOD, .delay_ms = 1500 });
	struct source *source = fake_engine_add(fake, SECTION_PACEMAKER, "local");
	source->helper = WATCHER;
	source->provides_status = true;
	fake_engine_start(fake);
	for (int i = 0; i < 300; i++)
		fake_io_advance(fake->io, SECOND_MS);
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	assert_in_range(fake_io_count(fake->io, WATCHER), 1, 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(a_watcher_that_never_prints_is_replaced_within_the_timeout),
		FAKE_ENGINE_TEST(a_watcher_with_heartbeats_is_kept),
		FAKE_ENGINE_TEST(a_watcher_that_hangs_is_replaced_before_the_data_is_stale),
		FAKE_ENGINE_TEST(a_corosync_that_hangs_is_still_reported),
		FAKE_ENGINE_TEST(a_watcher_returns_with_its_daemon),
		FAKE_ENGINE_TEST(a_watcher_that_never_worked_waits_for_its_turn),
		FAKE_ENGINE_TEST(crm_mon_replaces_a_silent_cib_watcher),
		FAKE_ENGINE_TEST(stale_data_alone_recalls_no_watcher),
		FAKE_ENGINE_TEST(a_cib_watcher_that_prints_once_is_not_restarted_in_a_loop),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
