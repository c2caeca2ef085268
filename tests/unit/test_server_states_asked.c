/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When HAProxies are asked why servers are out of use, and how long an answer is told. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "engine/engine.h"
#include "engine/list.h"
#include "model/cluster.h"
#include "model/server_state.h"
#include "support/fake_engine.h"
#include "support/recorded.h"
#include "support/test.h"

/* Without addresses, the states would be queried for those. */
#define STAT(one, two) \
	"Name: HAProxy\nPid: 1\n\n# pxname,svname,status,type,addr,\n" \
	"web,s1," one ",2,192.0.2.1:80,\nweb,s2," two ",2,192.0.2.2:80,\nweb,BACKEND,UP,1,,\n\n"
#define STATES(one, two) "1\n# be_name srv_name srv_admin_state\nweb s1 " one "\nweb s2 " two "\n\n"

#define QUERY    "show servers state"
#define QUERY_MS 5

#define BY_OPERATOR "set by an operator"
#define UNKNOWN     "(unknown)"

static void assert_reason(const struct fake_engine *fake, size_t server, const char *expected)
{
	char reason[SERVER_REASON_SIZE];
	const struct cluster_proxy *proxy = &engine_world(fake->engine).cluster->proxies[server];
	server_reason(proxy->row, proxy->state, reason);
	assert_string_equal(proxy->state == NULL ? UNKNOWN : reason, expected);
}

/* Advances to the next poll of the statistics. The states take QUERY_MS longer. */
static void next_poll(struct fake_engine *fake, const char *statistics, const char *states)
{
	fake_io_reply(fake->io, "show stat", (struct fake_reply){ .output = statistics });
	fake_io_reply(fake->io, QUERY, (struct fake_reply){ states, .delay_ms = QUERY_MS });
	fake_io_await(fake->io, "show stat");
}

static void assert_answer(struct fake_engine *fake, const char *one, const char *two)
{
	fake_io_advance(fake->io, QUERY_MS);
	assert_reason(fake, 0, one);
	assert_reason(fake, 1, two);
}

static void it_is_asked_while_a_server_is_out_of_use_and_does_not_flicker(void **state)
{
	struct fake_engine *fake = *state;
	fake_engine_add(fake, SECTION_HAPROXY, "lb=unix:/run/lb.sock");
	fake_engine_start(fake);
	next_poll(fake, STAT("UP", "UP"), STATES("1", "1"));
	assert_answer(fake, UNKNOWN, UNKNOWN);
	assert_int_equal(fake_io_count(fake->io, QUERY), 0);

	next_poll(fake, STAT("MAINT", "UP"), STATES("1", "0"));
	assert_answer(fake, BY_OPERATOR, "");
	next_poll(fake, STAT("MAINT", "MAINT"), STATES("1", "5"));
	assert_reason(fake, 0, BY_OPERATOR);
	assert_answer(fake, BY_OPERATOR, "disabled in the configuration or " BY_OPERATOR);
	/* An unreadable response drops the reasons, but the next change is queried at once. */
	next_poll(fake, STAT("MAINT", "DRAIN"), "<html>\n\n");
	assert_answer(fake, UNKNOWN, UNKNOWN);
	next_poll(fake, STAT("MAINT", "UP"), STATES("1", "0"));
	assert_answer(fake, BY_OPERATOR, "");
	next_poll(fake, STAT("UP", "UP"), STATES("1", "0"));
	assert_answer(fake, UNKNOWN, UNKNOWN);
	assert_int_equal(fake_io_count(fake->io, QUERY), 4);
}

/* The snapshot is of before the second source was added. */
static void a_source_that_a_snapshot_does_not_have_is_passed_over(UNUSED void **state)
{
	static const struct recorded files[] = {
		{ .kind = SECTION_HAPROXY, .path = "haproxy/out-of-use.csv" },
		{ .kind = SECTION_HAPROXY, .path = "haproxy/out-of-use.csv" },
	};
	struct fake_io *fake = fake_io_new();
	struct query_scheduler scheduler;
	query_start_alone(&scheduler, fake_io_get(fake));
	const struct source socket = { .kind = SOURCE_UNIX,
				       .section = SECTION_HAPROXY,
				       .name = "haproxy:lb",
				       .target = "/run/lb.sock" };
	struct haproxy_asked *asked = haproxy_asked_new(SECTION_SERVER_STATES, &scheduler);
	struct snapshot *snapshot = recorded_snapshot(files, ARRAY_SIZE(files));
	haproxy_asked_add(asked, 1, &socket);
	snapshot->source_count = 1;
	haproxy_follow_up.follow(asked, snapshot);
	assert_true(query_is_settled(&scheduler));
	snapshot->source_count = 2;
	haproxy_follow_up.follow(asked, snapshot);
	assert_false(query_is_settled(&scheduler));

	query_done(&scheduler);
	haproxy_follow_up.free(asked);
	/* What is given up before there was anything to ask begins nothing after. */
	asked = haproxy_asked_new(SECTION_SERVER_STATES, &scheduler);
	haproxy_asked_add(asked, 1, &socket);
	query_give_up(&scheduler, "no answer");
	haproxy_follow_up.follow(asked, snapshot);
	assert_true(query_is_settled(&scheduler));

	query_done(&scheduler);
	haproxy_follow_up.free(asked);
	snapshot_unref(snapshot);
	fake_io_free(fake);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(it_is_asked_while_a_server_is_out_of_use_and_does_not_flicker),
		cmocka_unit_test(a_source_that_a_snapshot_does_not_have_is_passed_over),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
