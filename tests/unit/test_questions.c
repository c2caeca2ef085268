/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The queries that an engine runs while a view needs them, on the fake clock. */

#include <string.h>

#include "base/clock.h"
#include "model/why.h"
#include "support/fake_engine.h"
#include "support/test.h"

#define TOOL "local: crm_resource"

static const struct need vip = { .kind = SECTION_WHY, .subject = "vip" };
static const struct need other = { .kind = SECTION_WHY, .subject = "other" };

static const struct fake_reply stopped = {
	.output = "<pacemaker-result><reason running='false'/></pacemaker-result>"
};
static const struct fake_reply hung = { .hangs = true };

static struct fake_engine *start(void **state, const char *spec, struct fake_reply reply)
{
	struct fake_engine *fake = *state;
	fake->options.interval_ms = CLOCK_HOUR_MS;
	fake_engine_add(fake, SECTION_PACEMAKER, spec);
	fake_io_reply(fake->io, "crm_mon", (struct fake_reply){ .output = GOOD });
	fake_io_reply(fake->io, TOOL, reply);
	fake_engine_start(fake);
	assert_non_null(engine_world(fake->engine).cluster->pacemaker);
	return fake;
}

/* Makes this the only need, and returns its answer so far. */
static const struct asked *want(struct fake_engine *fake, const struct need *need)
{
	engine_want(fake->engine, need, 1);
	fake_io_advance(fake->io, 0);
	const struct world_cluster world = engine_world(fake->engine);
	assert_int_equal(world.asked_count, 1);
	const struct asked *asked = asked_find(world.asked, 1, need->kind, need->subject);
	assert_non_null(asked);
	return asked;
}

/* It is queried once, and dropped when no longer needed. Nothing is joined again for it. */
static void what_is_wanted_is_asked(void **state)
{
	struct fake_engine *fake = start(state, "local", stopped);
	assert_int_equal(engine_world(fake->engine).asked_count, 0);
	const struct cluster *cluster = engine_world(fake->engine).cluster;
	const uint64_t seq = fake_engine_snapshot(fake)->seq;

	const struct asked asked = *want(fake, &vip);
	assert_int_equal(asked.status.state, FETCH_OK);
	assert_false(asked.reading);
	assert_int_equal(asked.section->data.why->running, 0);
	assert_int_equal(fake_io_count(fake->io, TOOL " --why --resource=vip --output-as=xml"), 1);

	engine_tick(fake->engine);
	assert_ptr_equal(want(fake, &vip)->section, asked.section);
	assert_int_equal(fake_io_count(fake->io, TOOL), 1);
	assert_ptr_equal(engine_world(fake->engine).cluster, cluster);
	assert_int_equal(fake_engine_snapshot(fake)->seq, seq);

	engine_want(fake->engine, NULL, 0);
	assert_int_equal(engine_world(fake->engine).asked_count, 0);
}

static void two_are_asked_at_a_time(void **state)
{
	static const struct need needs[] = { { .kind = SECTION_WHY, .subject = "a" },
					     { .kind = SECTION_WHY, .subject = "b" },
					     { .kind = SECTION_CONSTRAINTS, .subject = "a" },
					     { .kind = SECTION_WHY, .subject = "c" },
					     { .kind = SECTION_WHY, .subject = "d" } };
	struct fake_engine *fake = start(state, "local", hung);
	engine_want(fake->engine, needs, ARRAY_SIZE(needs));
	fake_io_advance(fake->io, 1000);
	for (size_t left = ARRAY_SIZE(needs); left > 0; left--) {
		assert_int_equal(fake_io_running(fake->io, TOOL), left == 1 ? 1 : 2);
		fake_io_finish(fake->io, TOOL, stopped);
	}
	assert_int_equal(fake_io_count(fake->io, TOOL), ARRAY_SIZE(needs));
	for (size_t i = 0; i < ARRAY_SIZE(needs); i++)
		assert_false(engine_world(fake->engine).asked[i].reading);
}

static void what_runs_is_ended(void **state)
{
	struct fake_engine *fake = start(state, "local", stopped);
	fake_io_reply(fake->io, "--resource=vip", hung);
	assert_true(want(fake, &vip)->reading);
	assert_int_equal(fake_io_running(fake->io, TOOL), 1);
	assert_int_equal(want(fake, &other)->status.state, FETCH_OK);
	assert_int_equal(fake_io_running(fake->io, TOOL), 0);
}

static void an_older_tool_is_known_from_then_on(void **state)
{
	struct fake_engine *fake =
		start(state, "local", (struct fake_reply){ .output = "Resource vip is running\n" });
	fake_io_reply(
		fake->io, TOOL "*xml",
		(struct fake_reply){ .exit_status = 64, .error_output = "unrecognized option" });
	assert_int_equal(want(fake, &vip)->section->data.why->running, 1);
	assert_int_equal(want(fake, &other)->section->data.why->running, 1);
	assert_int_equal(fake_io_count(fake->io, TOOL "*xml"), 1);
}

static void the_scheduler_is_niced(void **state)
{
	struct fake_engine *fake = start(state, "local", stopped);
	fake_io_reply(fake->io, "crm_simulate", hung);
	want(fake, &(struct need){ .kind = SECTION_SCORES, .subject = "" });
	assert_int_equal(fake_io_request(fake->io, "crm_simulate")->nice, 10);
}

static void a_refresh_asks_again(void **state)
{
	struct fake_engine *fake = start(state, "local", stopped);
	want(fake, &vip);
	engine_refresh(fake->engine);
	fake_io_advance(fake->io, 0);
	assert_int_equal(fake_io_count(fake->io, TOOL), 2);
}

static void a_failure_says_why(void **state)
{
	const struct fake_reply failure = { .exit_status = 105, .error_output = "no such thing" };
	const struct asked *asked = want(start(state, "local", failure), &vip);
	assert_int_equal(asked->status.state, FETCH_FAILED);
	assert_non_null(strstr(asked->status.reason, "no such thing"));
}

/* A document has no scheduler and no log, and says so. */
static void a_document_cannot_be_asked(void **state)
{
	const struct need needs[] = { vip, { .kind = SECTION_LOG, .subject = "vip" } };
	struct fake_engine *fake = start(state, "exec:sh -c 'exec crm_mon'", stopped);
	for (size_t i = 0; i < ARRAY_SIZE(needs); i++) {
		const struct asked *asked = want(fake, &needs[i]);
		assert_int_equal(asked->status.state, FETCH_OFF);
		assert_false(asked->reading);
		assert_non_null(strstr(asked->status.reason, "cannot run "));
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(what_is_wanted_is_asked),
		FAKE_ENGINE_TEST(two_are_asked_at_a_time),
		FAKE_ENGINE_TEST(what_runs_is_ended),
		FAKE_ENGINE_TEST(an_older_tool_is_known_from_then_on),
		FAKE_ENGINE_TEST(the_scheduler_is_niced),
		FAKE_ENGINE_TEST(a_refresh_asks_again),
		FAKE_ENGINE_TEST(a_failure_says_why),
		FAKE_ENGINE_TEST(a_document_cannot_be_asked),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
