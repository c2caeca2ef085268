/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The numbers that a recording keeps beside its documents: HAProxy's counters, and the durations of Pacemaker's
 * operations. */

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "history/recording/cib.h"
#include "history/recording/fencings.h"
#include "history/recording/operations.h"
#include "history/recording/traffic.h"
#include "model/day.h"
#include "support/test.h"

#define MINUTE_MS ((int64_t)60000)
#define COLUMNS   "# pxname,svname,stot,bin,econ,eresp,hrsp_5xx,req_tot,bout\n"

static const char first[] = "Name: HAProxy\n\n" COLUMNS "shop,FRONTEND,100,5000,,,2,120,9000\n"
			    "shop,web1,60,2500,1,0,1,70,5000\n"
			    "shop,web2,40,2500,0,0,1,50,4000\n"
			    "shop,BACKEND,100,5000,1,0,2,120,9000\n\n";
/* web1 was restarted, web3 is new, and there is an idle proxy before them. */
static const char second[] = COLUMNS "idle,FRONTEND,0,0,,,0,0,0\n"
				     "shop,FRONTEND,150,7000,,,9,180,12000\n"
				     "shop,web1,5,250,0,0,4,6,500\n"
				     "shop,web2,60,3500,0,0,1,80,6000\n"
				     "shop,web3,7,100,3,0,0,7,100\n"
				     "shop,BACKEND,150,7000,4,0,9,180,12000\n\n";

static bool keep(struct traffic_memory *memory, enum traffic_part part, const char *answer,
		 int64_t now_ms, struct bytes *out)
{
	bytes_reset(out);
	return traffic_keep(memory, part, answer, strlen(answer), now_ms, out);
}

static void test_counts_since_the_last_record(UNUSED void **state)
{
	static const char *const texts[TRAFFIC_PART_COUNT] = {
		"errors 600000 hrsp_5xx econ eresp srv_abrt\n2 7\n3 4\n5 0 3\n6 7 3\n",
		"proxies 600000 stot req_tot bin bout\n2 50 60 2000 3000\n6 50 60 2000 3000\n",
		("servers 600000 stot req_tot bin bout\n"
		 "3 5 6 250 500\n4 20 30 1000 2000\n5 7 7 100 100\n"),
	};
	struct bytes out = { 0 };
	for (int part = 0; part < TRAFFIC_PART_COUNT; part++) {
		struct traffic_memory memory = { 0 };
		assert_false(keep(&memory, (enum traffic_part)part, first, 1000, &out));
		assert_int_equal(out.len, 0);
		assert_true(keep(&memory, (enum traffic_part)part, second, 1000 + 10 * MINUTE_MS,
				 &out));
		assert_string_equal(out.data, texts[part]);
		traffic_memory_done(&memory);
	}
	bytes_done(&out);
}

/* Without errors nothing is recorded, but a time without visitors is. */
static void test_traffic_is_recorded_every_5_minutes_errors_at_once(UNUSED void **state)
{
	struct traffic_memory errors = { 0 };
	struct traffic_memory proxies = { 0 };
	struct bytes out = { 0 };
	for (int minute = 0; minute <= 10; minute++) {
		const int64_t now_ms = minute * MINUTE_MS;
		assert_false(keep(&errors, TRAFFIC_ERRORS, first, now_ms, &out));
		assert_int_equal(keep(&proxies, TRAFFIC_PROXIES, first, now_ms, &out),
				 minute == 5 || minute == 10);
	}
	assert_string_equal(out.data, "proxies 300000 stot req_tot bin bout\n");
	/* The quiet time before is not part of an error's span. */
	assert_true(keep(&errors, TRAFFIC_ERRORS, second, 11 * MINUTE_MS, &out));
	assert_memory_equal(out.data, "errors 60000 ", 13);
	assert_false(keep(&errors, TRAFFIC_ERRORS, first, 11 * MINUTE_MS + 59999, &out));
	traffic_memory_done(&errors);
	traffic_memory_done(&proxies);
	bytes_done(&out);
}

static void read_all(const char *answer, const struct bytes *text, struct arena *arena,
		     struct vec *out)
{
	struct vec rows = { 0 };
	traffic_read_rows(answer, strlen(answer), arena, &rows);
	assert_true(traffic_read(text->data, text->len, &rows, 900000, out));
	vec_done(&rows);
}

static void test_is_read_by_names(UNUSED void **state)
{
	struct traffic_memory memory = { 0 };
	struct bytes text = { 0 };
	struct vec all = { 0 };
	struct arena *arena = arena_new();
	keep(&memory, TRAFFIC_PROXIES, first, 0, &text);
	keep(&memory, TRAFFIC_PROXIES, second, 5 * MINUTE_MS, &text);
	read_all(second, &text, arena, &all);
	const struct traffic *traffic = all.items;
	assert_int_equal(all.count, 3);
	assert_string_equal(traffic[0].proxy, "idle");
	assert_int_equal(traffic[0].counts[TRAFFIC_SESSIONS], 0);
	assert_int_equal(traffic[0].counts[TRAFFIC_ANSWERS_5XX], -1);
	assert_string_equal(traffic[2].name, "BACKEND");
	assert_int_equal(traffic[2].from_ms, 600000);
	assert_int_equal(traffic[2].to_ms, 900000);
	assert_int_equal(traffic[2].counts[TRAFFIC_REQUESTS], 60);
	vec_done(&all);
	traffic_memory_done(&memory);
	bytes_done(&text);
	arena_free(arena);
}

/* A random number that is the same on every machine. */
static unsigned next_random(unsigned *seed)
{
	*seed = *seed * 1103515245U + 12345U;
	return *seed >> 16 & 0x7FFF;
}

/* The recorded numbers add up to HAProxy's counters, at whatever times they were recorded. */
static void test_nothing_is_lost(UNUSED void **state)
{
	enum { SERVERS = 30 };
	for (unsigned seed = 1; seed < 20; seed++) {
		struct traffic_memory memory = { 0 };
		struct bytes answer = { 0 };
		struct bytes text = { 0 };
		struct arena *arena = arena_new();
		unsigned random = seed;
		int64_t counted[SERVERS] = { 0 };
		int64_t sums[SERVERS] = { 0 };
		for (int turn = 0; turn < 40; turn++) {
			struct vec all = { 0 };
			bytes_reset(&answer);
			bytes_append_string(&answer, "# pxname,svname,econ\n");
			for (size_t i = 0; i < SERVERS; i++) {
				counted[i] += next_random(&random) % 3 * (turn > 0);
				bytes_printf(&answer, "p,s%zu,%lld\n", i, (long long)counted[i]);
			}
			bool told =
				keep(&memory, TRAFFIC_ERRORS, answer.data, turn * 3600000, &text);
			if (told)
				read_all(answer.data, &text, arena, &all);
			const struct traffic *traffic = all.items;
			for (size_t i = 0; i < all.count; i++)
				sums[atoi(traffic[i].name + 1)] +=
					traffic[i].counts[TRAFFIC_CONNECTION_ERRORS];
			vec_done(&all);
		}
		assert_memory_equal(sums, counted, sizeof(sums));
		traffic_memory_done(&memory);
		bytes_done(&answer);
		bytes_done(&text);
		arena_free(arena);
	}
}

/* A damaged text is refused, or has no numbers for unknown rows. */
static void test_damaged_texts(UNUSED void **state)
{
	static const char *const bad[] = { "",
					   "errors",
					   "errors 60000 hrsp_5xx",
					   "others 60000 stot\n1 2\n",
					   "proxies -1 stot\n1 2\n",
					   "proxies 60000 stot\n99 2\n",
					   "proxies 60000 stot\n2 2\n1 2\n",
					   "proxies 60000 stot\n0 2\n" };
	struct arena *arena = arena_new();
	struct vec rows = { 0 };
	struct vec out = { 0 };
	traffic_read_rows(first, strlen(first), arena, &rows);
	assert_int_equal(rows.count, 4);
	for (size_t i = 0; i < ARRAY_SIZE(bad); i++)
		assert_false(traffic_read(bad[i], strlen(bad[i]), &rows, 0, &out));
	/* A later holter may record more counters. */
	out.count = 0;
	static const char later[] = "proxies 60000 queued stot\n1 77 2\n";
	assert_true(traffic_read(later, strlen(later), &rows, 0, &out));
	assert_int_equal(((struct traffic *)out.items)->counts[TRAFFIC_SESSIONS], 2);
	vec_done(&rows);
	vec_done(&out);
	arena_free(arena);
}

#define OPERATION(id, operation, call, code, took) \
	"<lrm_rsc_op id=\"" id "\" operation=\"" operation "\" interval=\"0\" call-id=\"" call \
	"\" rc-code=\"" code "\" op-status=\"0\" last-rc-change=\"1797753600\" exec-time=\"" took \
	"\" queue-time=\"4\"/>"
#define CIB(operations) \
	"<cib><configuration/><status><node_state id=\"1\" uname=\"n1\"><lrm " \
	"id=\"1\"><lrm_resources>" \
	"<lrm_resource id=\"ip\" class=\"ocf\" provider=\"heartbeat\" " \
	"type=\"IPaddr2\">" operations \
	"</lrm_resource></lrm_resources></lrm></node_state></status></cib>"

static void test_operations_are_recorded_once(UNUSED void **state)
{
	static const char started[] = CIB(OPERATION("ip_last_0", "start", "9", "0", "350"));
	static const char stopped[] = CIB(OPERATION("ip_last_0", "stop", "12", "0", "80") OPERATION(
		"ip_last_failure_0", "start", "13", "1", "20000"));
	struct operations_memory memory = { 0 };
	struct recorded_operation done;
	struct bytes kept = { 0 };
	assert_true(cib_shorten(started, strlen(started), &memory, &kept, NULL));
	assert_string_equal(memory.fresh.data,
			    "operations\nn1 ip ocf:heartbeat:IPaddr2 start 0 1797753600 350 4\n");
	assert_null(strstr(kept.data, "exec-time"));
	assert_true(cib_shorten(started, strlen(started), &memory, &kept, NULL));
	assert_int_equal(memory.fresh.len, 0);
	assert_true(cib_shorten(stopped, strlen(stopped), &memory, &kept, NULL));

	struct slice rest = slice_of_bytes(&memory.fresh);
	assert_true(operations_next(&rest, &done));
	assert_memory_equal(done.operation.s, "stop", done.operation.len);
	assert_memory_equal(done.agent.s, "ocf:heartbeat:IPaddr2", done.agent.len);
	assert_int_equal(done.at_ms, 1797753600000);
	assert_int_equal(done.took_ms, 80);
	assert_int_equal(done.waited_ms, 4);
	assert_false(operations_next(&rest, &done));
	operations_memory_done(&memory);
	bytes_done(&kept);
}

/* Pacemaker 2.1.7 and later may leave out the name of a node in its state: the configuration has it, and the id of a remote
 * node is its name. */
static void test_operations_of_a_state_without_a_name(UNUSED void **state)
{
	static const char text[] =
		"<cib><configuration><nodes><node id=\"7\" uname=\"n7\"/></nodes></configuration>"
		"<status><node_state id=\"7\"><lrm><lrm_resources/></lrm></node_state>"
		"<node_state id=\"7\"><lrm><lrm_resources><lrm_resource id=\"a\" class=\"ocf\" "
		"type=\"T\"/>"
		"<lrm_resource id=\"b\" class=\"ocf\" type=\"T\">" OPERATION(
			"b_last_0", "start", "9", "0",
			"350") "</lrm_resource></lrm_resources></lrm></node_state>"
			       "<node_state id=\"moon\"><lrm><lrm_resources>"
			       "<lrm_resource id=\"c\" class=\"ocf\" type=\"T\">" OPERATION(
				       "c_last_0", "stop", "9", "0",
				       "80") "</lrm_resource></lrm_resources></lrm></node_state>"
					     "</status></cib>";
	struct operations_memory memory = { 0 };
	struct bytes kept = { 0 };
	assert_true(cib_shorten(text, strlen(text), &memory, &kept, NULL));
	assert_string_equal(memory.fresh.data, "operations\nn7 b ocf:T start 0 1797753600 350 4\n"
					       "moon c ocf:T stop 0 1797753600 80 4\n");
	operations_memory_done(&memory);
	bytes_done(&kept);
}

#define NODE(name, unclean) "<node name=\"" name "\" online=\"false\" unclean=\"" unclean "\"/>"
#define PENDING(node)       "<fence_event target=\"" node "\" status=\"pending\"/>"
#define ENDED(node, status, second) \
	"<fence_event target=\"" node "\" status=\"" status \
	"\" completed=\"2026-12-20 08:00:" second "Z\"/>"

/* The duration of a fencing is measured from the loss of its node to the status in which all fencings are done. */
static void test_how_long_a_fencing_took(UNUSED void **state)
{
	static const struct {
		const char *status;
		const char *told;
	} rows[] = {
		{ NODE("n0", "true") ENDED("n1", "success", "01"), "" },
		{ NODE("n0", "false") NODE("n1", "true") ENDED("n0", "success", "02")
			  ENDED("n1", "success", "01"),
		  "" }, /* the begin of n0's fencing was not seen */
		{ NODE("n1", "true") PENDING("n1") PENDING("n2") ENDED("n1", "success", "01"), "" },
		{ NODE("n1", "false") PENDING("n2") ENDED("n1", "success", "09")
			  ENDED("n1", "success", "01"),
		  "operations\nn1 n1 stonith stonith 0 1797753603 2000 0\n" },
		{ ENDED("n2", "failed", "11") PENDING("n2"), "" },
		{ ENDED("n2", "failed", "11") ENDED("n2", "success", "12"), "" },
		{ NODE("n1", "true") ENDED("n1", "success", "09"), "" },
		{ NODE("n1", "false") ENDED("n1", "success", "09"),
		  "" }, /* the node came back by itself */
		{ NODE("n1", "true") NODE("n2", "true") PENDING("n3"), "" },
		{ ENDED("n2", "success", "22") ENDED("n1", "success", "23")
			  ENDED("n3", "success", "24"), /* this one worked */
		  "operations\nn1 n1 stonith stonith 0 1797753609 1000 0\n"
		  "n2 n2 stonith stonith 0 1797753609 1000 0\n" },
	};
	struct fencings_memory memory = { 0 };
	struct bytes text = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const int64_t ms = (int64_t)i * 1000;
		bytes_reset(&text);
		bytes_printf(&text, "<pacemaker-result>%s</pacemaker-result>", rows[i].status);
		fencings_keep(&memory, (struct record_time){ 1797753600000 + ms, 5000 + ms },
			      text.data, text.len);
		if (strcmp(memory.fresh.len == 0 ? "" : memory.fresh.data, rows[i].told) != 0)
			fail_msg("%zu: %s", i, memory.fresh.data);
	}
	bytes_done(&text);
	fencings_memory_done(&memory);
}

static void test_a_reload_between_two_records_loses_no_session(UNUSED void **state)
{
	static const char reloaded[] = COLUMNS "shop,BACKEND,7,0,0,0,0,8,0\n";
	struct traffic_memory memory = { 0 };
	struct bytes out = { 0 };
	keep(&memory, TRAFFIC_PROXIES, first, 0, &out);
	assert_false(keep(&memory, TRAFFIC_PROXIES, second, 4 * MINUTE_MS, &out));
	assert_true(keep(&memory, TRAFFIC_PROXIES, reloaded, 5 * MINUTE_MS, &out));
	assert_string_equal(out.data, "proxies 300000 stot req_tot bin bout\n1 57 68 2000 3000\n");
	traffic_memory_done(&memory);
	bytes_done(&out);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_counts_since_the_last_record),
		cmocka_unit_test(test_traffic_is_recorded_every_5_minutes_errors_at_once),
		cmocka_unit_test(test_is_read_by_names),
		cmocka_unit_test(test_nothing_is_lost),
		cmocka_unit_test(test_damaged_texts),
		cmocka_unit_test(test_operations_are_recorded_once),
		cmocka_unit_test(test_operations_of_a_state_without_a_name),
		cmocka_unit_test(test_how_long_a_fencing_took),
		cmocka_unit_test(test_a_reload_between_two_records_loses_no_session),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
