/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The sessions and requests that failed for users in a span of time, by HAProxy's counters. */

#include "base/arena.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "history/incident/client_errors.h"
#include "model/day.h"
#include "support/test.h"

#define MINUTE_MS ((int64_t)60000)

/* Counts of a backend; -1: HAProxy does not report this one. */
static struct traffic counts(const char *proxy, int64_t from_minute, int64_t to_minute,
			     int64_t sessions, int64_t requests, int64_t answers,
			     int64_t connections)
{
	return (struct traffic){
		.proxy = proxy,
		.name = "BACKEND",
		.from_ms = from_minute * MINUTE_MS,
		.to_ms = to_minute * MINUTE_MS,
		.counts = { [TRAFFIC_SESSIONS] = sessions,
			    [TRAFFIC_REQUESTS] = requests,
			    [TRAFFIC_ANSWERS_5XX] = answers,
			    [TRAFFIC_CONNECTION_ERRORS] = connections,
			    [TRAFFIC_RESPONSE_ERRORS] = -1 },
	};
}

static const struct client_errors *failed_of(const struct vec *found, const char *service)
{
	const struct client_errors *items = found->items;
	return FIND_BY(items, found->count, service, service);
}

static void assert_failed(const struct vec *found, const char *service, const char *words)
{
	struct arena *arena = arena_new();
	const struct client_errors *failed = failed_of(found, service);
	assert_non_null(failed);
	const char *text = client_errors_text(failed, arena);
	if (words == NULL)
		assert_null(text);
	else
		assert_string_equal(text, words);
	arena_free(arena);
}

static void only_failures_during_the_incident_count(UNUSED void **state)
{
	const struct traffic items[] = {
		counts("shop", 0, 60, 6000, 6000, -1, -1), counts("shop", 58, 59, -1, -1, 3, 0),
		counts("shop", 60, 61, -1, -1, 400, 410),  counts("shop", 61, 62, -1, -1, 1, 0),
		counts("shop", 60, 65, 90, 90, -1, -1),    counts("shop", 70, 71, -1, -1, 50, 50),
		counts("db", 0, 60, 100, 0, -1, -1),       counts("db", 60, 61, -1, -1, 0, 1),
		counts("db", 60, 65, 7, 0, -1, -1),        counts("quiet", 0, 65, 0, 0, -1, -1),
		counts("before", 0, 55, 9, 9, -1, -1),
	};
	struct vec found = client_errors_find(items, ARRAY_SIZE(items), 60 * MINUTE_MS + 20000,
					      62 * MINUTE_MS);
	assert_int_equal(found.count, 3);
	assert_string_equal(((const struct client_errors *)found.items)->service, "shop");
	assert_failed(&found, "shop", "401 requests failed, about 410 fewer sessions than usual");
	assert_failed(&found, "db", "1 connection failed");
	assert_failed(&found, "quiet", NULL);
	assert_null(failed_of(&found, "before"));
	vec_done(&found);
}

/* A night has fewer visitors than the evening, and a small number varies by chance. */
static void chance_is_no_loss(UNUSED void **state)
{
	const struct traffic items[] = {
		counts("night", 0, 60, 6000, 6000, -1, -1),
		counts("night", 60, 65, 400, 400, -1, -1),
		counts("few", 0, 60, 60, 60, -1, -1),
		counts("few", 60, 65, 0, 0, -1, -1),
	};
	struct vec found =
		client_errors_find(items, ARRAY_SIZE(items), 61 * MINUTE_MS, 62 * MINUTE_MS);
	assert_int_equal(found.count, 2);
	assert_failed(&found, "night", NULL);
	assert_failed(&found, "few", NULL);
	vec_done(&found);
}

static struct traffic series(int64_t from_minute, int64_t to_minute, int64_t requests)
{
	struct traffic row = counts("shop", from_minute, to_minute, -1, -1, -1, -1);
	row.counts[TRAFFIC_ENDED] = requests;
	return row;
}

/* The first HAProxy is lost in minute 60, and the second one has been passive since minute 10. */
static void a_failover_costs_only_the_sessions_of_its_outage(UNUSED void **state)
{
	const struct traffic items[] = {
		counts("shop", 0, 57, 5700, 5700, -1, -1),
		counts("shop", 10, 63, 0, 0, -1, -1),
		series(0, 59, 5900),
		series(59, 61, 150),
		series(62, 64, 150),
	};
	struct vec found = client_errors_find(items, ARRAY_SIZE(items), 60 * MINUTE_MS + 30000,
					      62 * MINUTE_MS + 30000);
	assert_failed(&found, "shop", "about 200 fewer sessions than usual");
	vec_done(&found);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_failures_during_the_incident_count),
		cmocka_unit_test(chance_is_no_loss),
		cmocka_unit_test(a_failover_costs_only_the_sessions_of_its_outage),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
