/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A backend with one server, polled once a second through deploys, crashes and quiet nights. */

#include "base/clock.h"
#include "model/inventory/demand.h"
#include "support/test.h"

enum { SERVER, BACKEND };
enum { NO_REQUESTS = 0, EACH_SECOND = 1, MINUTE = 60, HOUR = 3600, DAY = 86400 };

static struct site {
	struct hap_row rows[2];
	struct hap_info info;
	struct haproxy haproxy;
	struct demand_reading reading;
	struct demand demand;
	bool is_quiet; /* the other backends get no requests */
} site;

static void set_state(enum hap_state state)
{
	site.rows[SERVER].state = state;
	site.rows[BACKEND].state = state == HAP_STATE_UP ? state : HAP_STATE_DOWN;
	site.rows[BACKEND].numbers[HAP_LASTCHG] = 0;
}

static void reload(enum hap_state state)
{
	site.rows[SERVER] = (struct hap_row){ .type = HAP_SERVER };
	site.rows[BACKEND] = (struct hap_row){ .type = HAP_BACKEND, .numbers[HAP_LASTSESS] = -1 };
	site.info.uptime_s = 0;
	set_state(state);
}

static int set_up(void **state)
{
	site = (struct site){
		.haproxy = { .info = &site.info, .rows = site.rows, .row_count = 2 },
		.reading = { .haproxy = &site.haproxy,
			     .row = &site.rows[BACKEND],
			     .route = ROUTE_CONDITIONAL,
			     .routing = 1,
			     .at_ms = 20000 * CLOCK_DAY_MS },
	};
	reload(HAP_STATE_UP);
	return 0;
}

/* Lets time pass, with a request every `gap_s`. Returns for how many seconds it was idle. */
static int pass(int seconds, int gap_s)
{
	int64_t *numbers = site.rows[BACKEND].numbers;
	const bool is_down = site.rows[BACKEND].state == HAP_STATE_DOWN;
	int idle_s = 0;
	for (int i = 1; i <= seconds; i++) {
		const bool has_request = gap_s != NO_REQUESTS && i % gap_s == 0;
		site.reading.at_ms += CLOCK_SECOND_MS;
		site.info.uptime_s++;
		numbers[HAP_LASTCHG]++;
		numbers[HAP_LASTSESS] += numbers[HAP_LASTSESS] >= 0;
		numbers[HAP_DOWNTIME] += is_down;
		numbers[HAP_STOT] += has_request;
		numbers[HAP_ECON] += has_request && is_down;
		if (has_request && !is_down)
			numbers[HAP_LASTSESS] = 0;
		if (!site.is_quiet)
			site.reading.site_ms = site.reading.at_ms;
		idle_s += demand_update(&site.demand, &site.reading);
	}
	return idle_s;
}

static void a_renewal_leaves_no_demand(void **state)
{
	assert_int_equal(pass(5, EACH_SECOND), 0);
	set_state(HAP_STATE_DOWN);
	assert_int_equal(pass(HOUR, NO_REQUESTS), HOUR);
}

static void a_failed_request_is_demand_for_a_while(void **state)
{
	reload(HAP_STATE_DOWN);
	assert_int_equal(pass(MINUTE, MINUTE), MINUTE - 1);
	assert_int_equal(pass(15 * MINUTE, NO_REQUESTS), 1);
}

static void rare_requests_make_one_unbroken_outage(void **state)
{
	pass(DAY, HOUR / 2);
	set_state(HAP_STATE_DOWN);
	assert_int_equal(pass(DAY, HOUR / 2), 0);
}

static void demand_outlasts_a_reload_and_a_quiet_night(void **state)
{
	pass(HOUR, EACH_SECOND);
	site.is_quiet = true;
	pass(HOUR, NO_REQUESTS);
	reload(HAP_STATE_DOWN);
	assert_int_equal(pass(8 * HOUR, NO_REQUESTS), 0);
}

static void traffic_that_left_first_was_switched_away(void **state)
{
	pass(HOUR, EACH_SECOND);
	pass(MINUTE, NO_REQUESTS);
	set_state(HAP_STATE_MAINT);
	assert_int_equal(pass(MINUTE, NO_REQUESTS), MINUTE);
	site.demand = (struct demand){ 0 };
	assert_int_equal(pass(MINUTE, NO_REQUESTS), MINUTE);
}

static void new_routing_ends_demand_at_once(void **state)
{
	pass(HOUR, EACH_SECOND);
	site.reading.routing++;
	pass(1, NO_REQUESTS);
	set_state(HAP_STATE_DOWN);
	assert_int_equal(pass(MINUTE, NO_REQUESTS), MINUTE);
	assert_int_equal(pass(MINUTE, EACH_SECOND), 0);
}

static void late_news_of_the_routing_hides_no_failure(void **state)
{
	reload(HAP_STATE_DOWN);
	pass(1, EACH_SECOND);
	site.reading.routing++;
	assert_false(demand_update(&site.demand, &site.reading));
}

static void clients_that_got_errors_may_back_off(void **state)
{
	pass(HOUR, EACH_SECOND);
	set_state(HAP_STATE_DOWN);
	pass(3, EACH_SECOND);
	assert_int_equal(pass(15 * MINUTE, NO_REQUESTS), 1);
}

static void an_earlier_outage_is_no_demand(void **state)
{
	reload(HAP_STATE_DOWN);
	pass(MINUTE, EACH_SECOND);
	set_state(HAP_STATE_UP);
	pass(MINUTE, NO_REQUESTS);
	set_state(HAP_STATE_DOWN);
	assert_int_equal(pass(MINUTE, NO_REQUESTS), MINUTE);
}

static void a_default_route_needs_no_traffic(void **state)
{
	site.reading.route = ROUTE_DEFAULT;
	pass(1, NO_REQUESTS);
	reload(HAP_STATE_DOWN);
	assert_int_equal(pass(DAY, NO_REQUESTS), 0);
}

static void presumed_demand_ends_without_requests(void **state)
{
	site.demand = demand_presume(site.reading.at_ms);
	reload(HAP_STATE_DOWN);
	assert_int_equal(pass(15 * MINUTE, NO_REQUESTS), 1);
}

static void a_clock_that_was_set_back_prolongs_nothing(void **state)
{
	reload(HAP_STATE_DOWN);
	pass(1, EACH_SECOND);
	site.reading.at_ms -= CLOCK_DAY_MS;
	assert_int_equal(pass(16 * MINUTE, NO_REQUESTS), MINUTE);
}

static void a_server_that_never_worked_is_missed_only_under_demand(void **state)
{
	struct hap_row rows[] = { { .type = HAP_SERVER, .state = HAP_STATE_DOWN },
				  site.rows[SERVER],
				  site.rows[BACKEND] };
	site.haproxy.rows = rows;
	site.haproxy.row_count = 3;
	site.reading.row = &rows[2];
	assert_true(demand_update(&site.demand, &site.reading));

	struct demand busy = demand_presume(site.reading.at_ms);
	assert_false(demand_update(&busy, &site.reading));
	site.reading.route = ROUTE_DEFAULT;
	assert_false(demand_update(&site.demand, &site.reading));
	site.reading.route = ROUTE_CONDITIONAL;
	rows[0].numbers[HAP_CHKFAIL] = 3;
	assert_false(demand_update(&site.demand, &site.reading));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_renewal_leaves_no_demand, set_up),
		cmocka_unit_test_setup(a_failed_request_is_demand_for_a_while, set_up),
		cmocka_unit_test_setup(rare_requests_make_one_unbroken_outage, set_up),
		cmocka_unit_test_setup(demand_outlasts_a_reload_and_a_quiet_night, set_up),
		cmocka_unit_test_setup(traffic_that_left_first_was_switched_away, set_up),
		cmocka_unit_test_setup(new_routing_ends_demand_at_once, set_up),
		cmocka_unit_test_setup(late_news_of_the_routing_hides_no_failure, set_up),
		cmocka_unit_test_setup(clients_that_got_errors_may_back_off, set_up),
		cmocka_unit_test_setup(an_earlier_outage_is_no_demand, set_up),
		cmocka_unit_test_setup(a_default_route_needs_no_traffic, set_up),
		cmocka_unit_test_setup(presumed_demand_ends_without_requests, set_up),
		cmocka_unit_test_setup(a_clock_that_was_set_back_prolongs_nothing, set_up),
		cmocka_unit_test_setup(a_server_that_never_worked_is_missed_only_under_demand,
				       set_up),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
