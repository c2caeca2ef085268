/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The Redis driver, on the replies of real servers with some lines overridden. */

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "helpers/datastores/redis.h"
#include "helpers/datastores/redis_conf.h"
#include "helpers/sentinel_conf.h"
#include "support/fixture.h"
#include "support/test.h"

#define LIMIT "maxmemory:100000000\n"

static struct arena *arena;
static struct clock_fake fake;
static void *memory;

static int set_up(void **state)
{
	arena = arena_new();
	memory = arena_alloc(arena, redis_driver.memory_size);
	fake = (struct clock_fake){ .mono_us = 1 };
	clock_use_fake(&fake);
	return 0;
}

static int tear_down(void **state)
{
	clock_use_fake(NULL);
	arena_free(arena);
	return 0;
}

/* One poll, 4s after the last. */
static struct datastore_report ask(const char *reply, size_t len)
{
	int ends[2];
	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
	struct datastore_link link = { .fd = ends[0] };
	struct datastore_poll poll = { .link = &link, .memory = memory, .arena = arena };
	fake.mono_us += 4000000;
	link_begin(&link, 2000);
	assert_int_equal(write(ends[1], reply, len), len);
	shutdown(ends[1], SHUT_WR);
	poll.report.access = redis_query(&poll);
	link_close(&link);
	close(ends[1]);
	return poll.report;
}

static struct datastore_report query_with(const char *role, const char *lines)
{
	struct bytes real = fixture_read(arena_printf(arena, "redis/%s.reply", role));
	const char *info = arena_printf(arena, "\n%s%s", lines, strchr(real.data, '\n'));
	const char *reply = arena_printf(arena, "$%zu\r\n%s\r\n-MISCONF\r\n", strlen(info), info);
	bytes_done(&real);
	return ask(reply, strlen(reply));
}

static enum datastore_condition_kind condition_with(const char *role, const char *lines)
{
	const struct datastore_report report = query_with(role, lines);
	assert_int_equal(report.access, DATASTORE_CHECKED);
	assert_in_range(report.condition_count, 0, 1);
	return report.condition_count == 0 ? DATASTORE_CONDITION_UNKNOWN
					   : report.conditions[0].kind;
}

static void one_poll_shows_each_condition(void **state)
{
	static const struct {
		const char *role;
		const char *lines;
		enum datastore_condition_kind expected;
	} cases[] = {
		{ "primary", "", 0 },
		{ "primary", "maxmemory:9", DATASTORE_OUT_OF_MEMORY },
		{ "replica", "maxmemory:9", 0 },
		{ "primary", "maxmemory:9\nmaxmemory_policy:allkeys-lru", 0 },
		{ "primary", "maxmemory:9\nmaxmemory_policy:volatile-lru",
		  DATASTORE_OUT_OF_MEMORY },
		{ "primary", "maxmemory:9\nmaxmemory_policy:volatile-lru\ndb1:keys=1,expires=1",
		  0 },
		{ "primary", LIMIT "used_memory:99990000", 0 },
		{ "primary", LIMIT "used_memory:99990000\nerrorstat_OOM:count=1",
		  DATASTORE_OUT_OF_MEMORY },
		{ "primary", LIMIT "used_memory:100000001\nmem_not_counted_for_evict:9", 0 },
		{ "primary", "aof_enabled:1\naof_last_write_status:err", DATASTORE_CANNOT_SAVE },
		{ "primary", "maxclients:1", 0 },
		{ "replica", "master_link_status:down\nmaster_link_down_since_seconds:1700000000",
		  0 },
		{ "replica",
		  "master_link_status:down\nmaster_link_down_since_seconds:9\nuptime_in_seconds:60",
		  DATASTORE_REPLICATION_STOPPED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		memset(memory, 0, redis_driver.memory_size);
		if (condition_with(cases[i].role, cases[i].lines) != cases[i].expected)
			fail_msg("%s with %s", cases[i].role, cases[i].lines);
	}
}

static void refusals_near_the_limit_count_while_they_are_recent(void **state)
{
	assert_int_equal(
		condition_with("primary", LIMIT "used_memory:95000000\nerrorstat_OOM:count=1"), 0);
	for (int i = 0; i < 4; i++)
		assert_int_equal(condition_with("primary", LIMIT
						"used_memory:95000000\nerrorstat_OOM:count=2"),
				 i < 3 ? DATASTORE_OUT_OF_MEMORY : 0);
}

static void a_new_link_has_time_to_come_up(void **state)
{
	for (int i = 0; i < 3; i++)
		assert_int_equal(condition_with("replica", "master_link_status:down"),
				 i < 2 ? 0 : DATASTORE_REPLICATION_STOPPED);
	assert_int_equal(
		condition_with("replica", "master_link_status:down\nmaster_sync_in_progress:1"), 0);
}

static struct datastore_lag lag_at(int written, int acknowledged)
{
	const char *lines = arena_printf(
		arena, "master_repl_offset:%d\nslave0:ip=::1,port=1,state=online,offset=%d,lag=1",
		written, acknowledged);
	return query_with("primary", lines).followers[0].lag;
}

static void a_replica_lags_only_if_it_lacks_an_earlier_polls_writes(void **state)
{
	for (int i = 1; i <= 200; i++)
		assert_int_equal(lag_at(i * 1000, i * 1000 - 500).bytes, 0);
	assert_int_equal(lag_at(201000, 199500).seconds, 4);
	assert_int_equal(lag_at(202000, 199500).seconds, 8);
	assert_int_equal(lag_at(203456, 199500).bytes, 3900);
	assert_int_equal(lag_at(203456, 203456).seconds, 0);
}

static void a_cut_or_damaged_reply_raises_no_alarm(void **state)
{
	struct bytes real = fixture_read("redis/primary.reply");
	unsigned seed = 104;
	for (int i = 0; i < 500; i++) {
		const size_t at = (size_t)rand_r(&seed) % real.len;
		assert_int_not_equal(ask(real.data, at).access, DATASTORE_CHECKED);
		char *damaged = arena_strdup(arena, real.data);
		damaged[at] = "\0\xff-x$"[rand_r(&seed) % 5];
		assert_int_equal(ask(damaged, real.len).condition_count, 0);
	}
	bytes_done(&real);
}

static void any_password_survives_quoting(void **state)
{
	unsigned seed = 104;
	for (int i = 0; i < 500; i++) {
		char password[12] = "";
		struct bytes text = { 0 };
		bytes_append_string(&text, " \"");
		for (size_t k = 0; k < (size_t)i % sizeof(password); k++) {
			const char c = password[k] = (char)(1 + rand_r(&seed) % 255);
			if (rand_r(&seed) % 4 == 0)
				bytes_printf(&text, "\\x%02x", (unsigned char)c);
			else
				bytes_printf(&text, "%s%c", c == '"' || c == '\\' ? "\\" : "", c);
		}
		bytes_append_string(&text, "\"\t'it\\'s' \"\\t\"\r");
		char *line = arena_take(arena, &text);
		assert_string_equal(redis_conf_next_word(&line), password);
		assert_string_equal(redis_conf_next_word(&line), "it's");
		assert_string_equal(redis_conf_next_word(&line), "\t");
		assert_null(redis_conf_next_word(&line));
	}
}

static void a_sentinel_names_its_groups(void **state)
{
	char text[] = "# sentinel monitor old 192.0.2.9 6379 2\nsentinel monitor\n"
		      "sentinel auth-pass shop secret 1\nsentinel monitor shop 192.0.2.1 6379 2\r\n"
		      "  SENTINEL  MONITOR \"a b\" ::1 7000 1\nsentinel monitor c 192.0.2.1 x 2";
	struct network_listener listener = { 0 };
	sentinel_conf_parse(text, &listener, arena);
	assert_int_equal(listener.group_count, 2);
	const struct network_group *groups = sentinel_conf_copy(&listener, arena);
	assert_string_equal(groups[0].name, "shop");
	assert_string_equal(groups[0].member.address, "192.0.2.1");
	assert_string_equal(groups[1].name, "a b");
	assert_int_equal(groups[1].member.port, 7000);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(one_poll_shows_each_condition),
		TEST(refusals_near_the_limit_count_while_they_are_recent),
		TEST(a_new_link_has_time_to_come_up),
		TEST(a_replica_lags_only_if_it_lacks_an_earlier_polls_writes),
		TEST(a_cut_or_damaged_reply_raises_no_alarm),
		TEST(any_password_survives_quoting),
		TEST(a_sentinel_names_its_groups),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
