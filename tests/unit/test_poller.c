/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which polls count as evidence. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "engine/poller.h"
#include "model/haproxy.h"
#include "support/io_run.h"
#include "support/serve.h"
#include "support/test.h"

#define INFO(stopping) "Name: HAProxy\nStopping: " stopping "\n\n"
#define STAT(status)   "# pxname,svname,status,type,\nweb,FRONTEND," status ",0,\n\n"

/* A poller, and the HAProxy at its socket. */
static struct {
	struct io_run *run;
	struct arena *arena;
	struct server server;
	struct discovered item;
	struct poller *poller;
	const char *first, *later; /* responses; NULL: it hangs */
	unsigned tapped;
	int64_t step_ms; /* of the wall clock, between a document's time and its delivery */
} rig;

static void respond(int fd, unsigned number)
{
	char request[256];
	const char *response = number == 1 ? rig.first : rig.later;
	serve_read(fd, "\n", request, sizeof(request));
	if (response == NULL)
		serve_hang(fd);
	else
		serve_text(fd, response);
}

static void rig_begin(const char *first, const char *later)
{
	void *run;
	rig.first = first;
	rig.later = later;
	rig.tapped = 0;
	rig.step_ms = 0;
	rig.arena = arena_new();
	assert_true(serve_tcp(&rig.server, "127.0.0.1", respond));
	assert_int_equal(io_run_setup_read_only(&run), 0);
	rig.run = run;
	assert_true(source_parse(arena_printf(rig.arena, "lb=tcp:127.0.0.1:%d", rig.server.port),
				 SECTION_HAPROXY, rig.arena, &rig.item.source, NULL));
}

static void rig_end(void)
{
	void *run = rig.run;
	poller_free(rig.poller);
	io_run_teardown(&run);
	serve_stop(&rig.server);
	arena_free(rig.arena);
}

static void ignore_change(void *user)
{
}

static void step_clock(int64_t by_ms)
{
	rig.run->clock.wall_ahead_us += by_ms * 1000;
}

static void count_document(void *user, size_t cluster, const struct source *source,
			   const struct section *section, const char *text, size_t len)
{
	rig.tapped++;
	step_clock(rig.step_ms);
}

static void start_poll(int64_t interval_ms, int64_t timeout_ms)
{
	const struct poller_options options = { .io = rig.run->io,
						.interval_ms = interval_ms,
						.timeout_ms = timeout_ms,
						.tap.document = count_document,
						.changed = ignore_change };
	rig.poller = poller_new(&rig.item, &options);
	poller_read(rig.poller);
}

static bool is_answered(void *unused)
{
	return poller_is_answered(rig.poller);
}

static bool is_blamed(void)
{
	const struct snapshot_source source = { .kind = "tcp",
						.status = *poller_status(rig.poller) };
	assert_true(snapshot_is_silent(&source));
	return snapshot_is_unresponsive(&source);
}

static bool is_blamed_when_stale(void)
{
	poller_tick(rig.poller, clock_wall_ms() + CLOCK_HOUR_MS);
	return is_blamed();
}

static void a_poll_of_a_stopping_process_is_repeated(void **state)
{
	static const struct {
		const char *first, *later;
		bool is_stopping;
	} rows[] = {
		{ INFO("1") STAT("STOP"), INFO("0") STAT("OPEN"), false },
		{ INFO("1") STAT("OPEN"), INFO("0") STAT("OPEN"), false },
		{ INFO("0") STAT("STOP"), INFO("0") STAT("OPEN"), false },
		{ INFO("1") STAT("STOP"), INFO("1") STAT("STOP"), true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		rig_begin(rows[i].first, rows[i].later);
		start_poll(CLOCK_HOUR_MS, AMPLE_MS);
		run_until(rig.run, is_answered, NULL);
		const struct haproxy *haproxy = poller_section(rig.poller)->data.haproxy;
		assert_int_equal(haproxy->info->stopping, rows[i].is_stopping);
		assert_string_equal(haproxy->rows[0].status, rows[i].is_stopping ? "STOP" : "OPEN");
		assert_int_equal(rig.tapped, 1);
		rig_end();
	}
}

#define NODE(name, running) \
	"<node name=\"" name "\" online=\"true\" resources_running=\"" running "\"/>"
#define HISTORY(node) "<node name=\"" node "\"><resource_history id=\"vip\"/></node>"
#define STATUS(running, histories) \
	"<pacemaker-result><summary><stack type=\"corosync\"/></summary><nodes>" NODE("n1", \
										      running) \
		NODE("n2", "0") "</nodes><resources/><node_history>" histories \
				"</node_history><status code=\"0\"/></pacemaker-result>"

static int32_t running_after_report(const char *frame)
{
	struct section *section =
		collector_for(SECTION_PACEMAKER)->told(&rig.item.source, frame, strlen(frame));
	assert_non_null(section);
	poller_report(rig.poller, section);
	return poller_section(rig.poller)->data.pacemaker->nodes[0].resources_running;
}

static void a_status_from_the_middle_of_a_join_is_not_shown(void **state)
{
	rig_begin(NULL, NULL);
	setenv("FIRST_STATUS", STATUS("1", HISTORY("n1") HISTORY("n2")), 1);
	assert_true(source_parse("exec:printenv FIRST_STATUS", SECTION_PACEMAKER, rig.arena,
				 &rig.item.source, NULL));
	start_poll(CLOCK_HOUR_MS, AMPLE_MS);
	run_until(rig.run, is_answered, NULL);
	assert_int_equal(running_after_report("status\n" STATUS("0", HISTORY("n2"))), 1);
	/* A resource that has really stopped leaves its history. */
	assert_int_equal(running_after_report("status\n" STATUS("0", HISTORY("n1") HISTORY("n2"))),
			 0);
	rig_end();
}

static void stale_data_counts_only_once_a_request_has_waited(void **state)
{
	rig_begin(INFO("0") STAT("OPEN"), NULL);
	start_poll(500, AMPLE_MS);
	run_until(rig.run, is_answered, NULL);
	assert_false(is_blamed_when_stale());
	/* The next poll, and two fifths of three intervals. */
	io_run_advance(rig.run, 500 + 599);
	assert_false(is_blamed_when_stale());
	io_run_advance(rig.run, 1);
	assert_true(is_blamed_when_stale());
	assert_int_equal(poller_status(rig.poller)->state, FETCH_STALE);
	rig_end();
}

/* Time passes without the loop, as after SIGSTOP. */
static void stall(int64_t ms)
{
	rig.run->clock.mono_us += ms * 1000;
}

static void a_timeout_counts_only_if_holter_was_running(void **state)
{
	rig_begin(NULL, NULL);
	start_poll(500, 400);
	stall(400);
	poller_give_up(rig.poller, "no response within --timeout");
	assert_false(is_blamed());
	poller_read(rig.poller);
	io_run_advance(rig.run, 399);
	assert_false(is_blamed());
	io_run_advance(rig.run, 1);
	assert_true(is_blamed());
	rig_end();
}

static void a_timeout_does_not_count_while_ssh_is_connecting(void **state)
{
	rig_begin(NULL, NULL);
	setenv("PATH",
	       arena_printf(rig.arena, "%s/tests/support/bin:%s", getenv("HOLTER_SRCDIR"),
			    getenv("PATH")),
	       1);
	io_allow_ssh(rig.run->io);
	rig.item.source.host = "hung"; /* for the stand-in */
	start_poll(CLOCK_HOUR_MS, 300);
	io_run_advance(rig.run, 300);
	assert_true(poller_is_answered(rig.poller));
	assert_false(is_blamed());
	rig_end();
}

static void a_suspended_haproxy_counts_at_once(void **state)
{
	rig_begin(NULL, NULL);
	start_poll(500, AMPLE_MS);
	poller_give_up_suspended(rig.poller);
	assert_true(is_blamed());
	rig_end();
}

static bool has_data(void *unused)
{
	return poller_section(rig.poller) != NULL;
}

static void a_response_that_is_read_after_a_stall_is_discarded(void **state)
{
	rig_begin(INFO("0") STAT("OPEN"), INFO("0") STAT("FULL"));
	start_poll(500, 300);
	stall(1400);
	io_run_advance(rig.run, 0); /* the deadline fires before the response is read */
	run_until(rig.run, has_data, NULL);
	assert_string_equal(poller_section(rig.poller)->data.haproxy->rows[0].status, "FULL");
	rig_end();
}

static void assert_state_after_tick(enum fetch_state expected)
{
	poller_tick(rig.poller, clock_wall_ms());
	assert_int_equal(poller_status(rig.poller)->state, expected);
}

static void a_clock_step_during_delivery_keeps_the_age(void **state)
{
	for (int sign = -1; sign <= 1; sign += 2) {
		rig_begin(INFO("0") STAT("OPEN"), NULL);
		rig.step_ms = sign * CLOCK_HOUR_MS;
		start_poll(500, AMPLE_MS);
		run_until(rig.run, has_data, NULL);
		assert_state_after_tick(FETCH_OK);
		stall(CLOCK_MINUTE_MS);
		assert_int_equal(fetch_age_ms(poller_status(rig.poller), clock_wall_ms()),
				 CLOCK_MINUTE_MS);
		assert_state_after_tick(FETCH_STALE);
		rig_end();
	}
}

static void an_unnoticed_clock_step_neither_causes_nor_hides_stale_data(void **state)
{
	rig_begin(INFO("0") STAT("OPEN"), NULL);
	start_poll(500, AMPLE_MS);
	run_until(rig.run, has_data, NULL);
	step_clock(CLOCK_HOUR_MS);
	assert_state_after_tick(FETCH_OK);
	step_clock(-CLOCK_HOUR_MS);
	stall(CLOCK_MINUTE_MS);
	assert_state_after_tick(FETCH_STALE);
	rig_end();
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_poll_of_a_stopping_process_is_repeated),
		cmocka_unit_test(a_status_from_the_middle_of_a_join_is_not_shown),
		cmocka_unit_test(stale_data_counts_only_once_a_request_has_waited),
		cmocka_unit_test(a_timeout_counts_only_if_holter_was_running),
		cmocka_unit_test(a_timeout_does_not_count_while_ssh_is_connecting),
		cmocka_unit_test(a_suspended_haproxy_counts_at_once),
		cmocka_unit_test(a_response_that_is_read_after_a_stall_is_discarded),
		cmocka_unit_test(a_clock_step_during_delivery_keeps_the_age),
		cmocka_unit_test(an_unnoticed_clock_step_neither_causes_nor_hides_stale_data),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
