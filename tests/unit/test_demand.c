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
	site.rows[BACKEND] = (struct hap_row){ .type = HAP_BACKEND,
					       .proxy = "pay",
					       .numbers[HAP_LASTSESS] = -1 };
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
			     .routing = 7,
			     .at_ms = 20000 * CLOCK_DAY_MS },
	};
	reload(HAP_STATE_UP);
	return 0;
}

/* Lets time pass, with a request every `gap_s`, and expects this level at each poll. */
static void pass(int seconds, int gap_s, enum demand_level level)
{
	int64_t *numbers = site.rows[BACKEND].numbers;
	const bool is_down = site.rows[BACKEND].state == HAP_STATE_DOWN;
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
		assert_int_equal(demand_update(&site.demand, &site.reading), level);
	}
}

static void a_backend_that_has_worked_is_never_idle(void **state)
{
	pass(5, EACH_SECOND, DEMAND_SERVED);
	set_state(HAP_STATE_DOWN);
	pass(HOUR, NO_REQUESTS, DEMAND_QUIET);
	reload(HAP_STATE_DOWN);
	site.reading.at_ms += 30 * CLOCK_DAY_MS;
	pass(MINUTE, NO_REQUESTS, DEMAND_QUIET);
}

static void the_counters_can_show_that_it_has_worked(void **state)
{
	reload(HAP_STATE_DOWN);
	pass(1, NO_REQUESTS, DEMAND_IDLE);
	site.rows[SERVER].numbers[HAP_CHKFAIL] = 3;
	pass(1, NO_REQUESTS, DEMAND_QUIET);
}

static void an_acme_backend_is_idle_even_with_stray_requests(void **state)
{
	site.reading.is_acme = true;
	pass(MINUTE, EACH_SECOND, DEMAND_IDLE);
	set_state(HAP_STATE_DOWN);
	pass(MINUTE, EACH_SECOND, DEMAND_IDLE);
}

static void a_name_excuses_no_failed_request(void **state)
{
	site.rows[BACKEND].proxy = "certbot-back";
	pass(5, EACH_SECOND, DEMAND_IDLE);
	set_state(HAP_STATE_DOWN);
	pass(MINUTE, NO_REQUESTS, DEMAND_IDLE);
	pass(1, EACH_SECOND, DEMAND_WANTED);
}

static void a_failed_request_expires_if_it_has_never_worked(void **state)
{
	reload(HAP_STATE_DOWN);
	pass(1, EACH_SECOND, DEMAND_WANTED);
	pass(15 * MINUTE - 1, NO_REQUESTS, DEMAND_WANTED);
	pass(1, NO_REQUESTS, DEMAND_IDLE);
}

static void only_a_working_server_ends_an_outage(void **state)
{
	pass(1, NO_REQUESTS, DEMAND_SERVED);
	set_state(HAP_STATE_DOWN);
	pass(MINUTE, EACH_SECOND, DEMAND_WANTED);
	reload(HAP_STATE_DOWN);
	pass(DAY, NO_REQUESTS, DEMAND_WANTED);
	set_state(HAP_STATE_UP);
	pass(MINUTE, NO_REQUESTS, DEMAND_SERVED);
	set_state(HAP_STATE_DOWN);
	pass(MINUTE, NO_REQUESTS, DEMAND_QUIET);
}

static void rare_requests_make_one_unbroken_outage(void **state)
{
	pass(DAY, HOUR / 2, DEMAND_SERVED);
	set_state(HAP_STATE_DOWN);
	pass(DAY, HOUR / 2, DEMAND_WANTED);
}

static void demand_outlasts_a_reload_and_a_quiet_night(void **state)
{
	pass(HOUR, EACH_SECOND, DEMAND_SERVED);
	pass(HOUR, NO_REQUESTS, DEMAND_SERVED);
	reload(HAP_STATE_DOWN);
	pass(8 * HOUR, NO_REQUESTS, DEMAND_WANTED);
}

static void traffic_that_left_first_is_not_steady(void **state)
{
	pass(HOUR, EACH_SECOND, DEMAND_SERVED);
	pass(MINUTE, NO_REQUESTS, DEMAND_SERVED);
	set_state(HAP_STATE_MAINT);
	pass(MINUTE, NO_REQUESTS, DEMAND_QUIET);
	site.demand = (struct demand){ 0 };
	pass(MINUTE, NO_REQUESTS, DEMAND_QUIET);
}

static void only_the_loss_of_its_last_route_ends_demand(void **state)
{
	pass(HOUR, EACH_SECOND, DEMAND_SERVED);
	set_state(HAP_STATE_DOWN);
	site.reading.routing++;
	pass(MINUTE, NO_REQUESTS, DEMAND_WANTED);
	site.reading.routing = NETWORK_NO_ROUTING;
	pass(MINUTE, NO_REQUESTS, DEMAND_IDLE);
	pass(MINUTE, EACH_SECOND, DEMAND_WANTED);
}

static void late_news_of_the_routing_hides_no_failure(void **state)
{
	reload(HAP_STATE_DOWN);
	pass(1, EACH_SECOND, DEMAND_WANTED);
	site.reading.routing = NETWORK_NO_ROUTING;
	assert_int_equal(demand_update(&site.demand, &site.reading), DEMAND_WANTED);
}

static void a_default_route_needs_no_traffic(void **state)
{
	site.reading.route = ROUTE_DEFAULT;
	pass(1, NO_REQUESTS, DEMAND_SERVED);
	reload(HAP_STATE_DOWN);
	pass(DAY, NO_REQUESTS, DEMAND_WANTED);
}

static void a_clock_that_was_set_back_prolongs_nothing(void **state)
{
	reload(HAP_STATE_DOWN);
	pass(1, EACH_SECOND, DEMAND_WANTED);
	site.reading.at_ms -= CLOCK_DAY_MS;
	pass(15 * MINUTE, NO_REQUESTS, DEMAND_WANTED);
	pass(1, NO_REQUESTS, DEMAND_IDLE);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_backend_that_has_worked_is_never_idle, set_up),
		cmocka_unit_test_setup(the_counters_can_show_that_it_has_worked, set_up),
		cmocka_unit_test_setup(an_acme_backend_is_idle_even_with_stray_requests, set_up),
		cmocka_unit_test_setup(a_name_excuses_no_failed_request, set_up),
		cmocka_unit_test_setup(a_failed_request_expires_if_it_has_never_worked, set_up),
		cmocka_unit_test_setup(only_a_working_server_ends_an_outage, set_up),
		cmocka_unit_test_setup(rare_requests_make_one_unbroken_outage, set_up),
		cmocka_unit_test_setup(demand_outlasts_a_reload_and_a_quiet_night, set_up),
		cmocka_unit_test_setup(traffic_that_left_first_is_not_steady, set_up),
		cmocka_unit_test_setup(only_the_loss_of_its_last_route_ends_demand, set_up),
		cmocka_unit_test_setup(late_news_of_the_routing_hides_no_failure, set_up),
		cmocka_unit_test_setup(a_default_route_needs_no_traffic, set_up),
		cmocka_unit_test_setup(a_clock_that_was_set_back_prolongs_nothing, set_up),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
