/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The outages of services, where a recorder has watched them. */

#include "base/attr.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "history/outages/watched_outages.h"
#include "support/test.h"

static void sample(struct availability *availability, int64_t at_s, enum availability_state state)
{
	availability_set_time(availability, at_s * 1000, 0);
	availability_set(availability, AVAILABILITY_SERVICE, "web", state, "a cause", NULL);
}

/* The samples have web as down from 110s to 132s, and as `next` until 160s. The card has it as down
 * until 130s. */
static const struct availability_entity *watch(struct availability *availability,
					       enum availability_state next)
{
	*availability = (struct availability){ .begun_ms = 100000 };
	sample(availability, 100, AVAILABILITY_UP);
	sample(availability, 110, AVAILABILITY_DOWN);
	sample(availability, 132, next);
	sample(availability, 160, AVAILABILITY_UP);
	availability_end(availability, 200000);

	struct incident_log recorded = { 0 };
	VEC_ADD(&recorded.outages, struct incident_log_outage, .service = "web", .id = "an-id",
		.what = "web failed", .from_ms = 110000, .to_ms = 130000, .seen_ms = 130000,
		.was_down = true, .is_certain = true, .earlier = MAP_NONE);
	map_add(&recorded.latest_outages, "web", 0);
	VEC_PUSH(&recorded.complete, int64_t, 100000);
	VEC_PUSH(&recorded.complete, int64_t, 130000);
	VEC_PUSH(&recorded.complete, int64_t, 160000);
	watched_outages_apply(availability, &availability->blind, &recorded);
	incident_log_done(&recorded);
	return availability_find(availability, AVAILABILITY_SERVICE, "web");
}

static void the_time_between_losing_sight_and_the_next_sample_is_unknown(void **state)
{
	struct availability availability;
	const struct availability_entity *web = watch(&availability, AVAILABILITY_UNKNOWN);
	assert_int_equal(availability_lost_ms(web, false), 20000);
	assert_int_equal(availability_unknown_ms(&availability, web), 30000);
	assert_int_equal(web->up_ms, 50000);
	assert_int_equal(web->known_ms, 70000);
	availability_done(&availability);
}

static void a_sample_that_only_lags_behind_a_recovery_leaves_nothing_unknown(void **state)
{
	struct availability availability;
	const struct availability_entity *web = watch(&availability, AVAILABILITY_UP);
	assert_int_equal(availability_lost_ms(web, false), 20000);
	assert_int_equal(availability_unknown_ms(&availability, web), 0);
	assert_int_equal(web->up_ms, 80000);
	availability_done(&availability);
}

/* The unreached time of an outage from 110s to 130s that no state shows, and whose incident has had
 * 80 failed requests. */
static int64_t unreached_ms(bool is_watched)
{
	struct availability availability = { .begun_ms = 100000 };
	sample(&availability, 100, AVAILABILITY_UP);
	availability_end(&availability, 200000);

	struct service_cost cost = { .service = "web",
				     .was_down = true,
				     .failed_requests = 80,
				     .down_from_ms = 110000,
				     .down_to_ms = CLOCK_END_MS };
	struct vec entries = { 0 };
	VEC_ADD(&entries, struct incident_log_entry, .id = "an-id", .what = "web failed",
		.from_ms = 110000, .to_ms = CLOCK_UNKNOWN, .services = { &cost.service, 1 },
		.costs = &cost);
	struct incident_log recorded = { 0 };
	if (is_watched)
		incident_log_note(&recorded, 114000, &entries);
	cost.down_to_ms = 130000;
	incident_log_note(&recorded, 130000, &entries);
	watched_outages_apply(&availability, &availability.blind, &recorded);

	const struct availability_entity *web =
		availability_find(&availability, AVAILABILITY_SERVICE, "web");
	assert_int_equal(availability_lost_ms(web, false), 20000);
	const int64_t ms = availability_unreached_ms(web);
	incident_log_done(&recorded);
	vec_done(&entries);
	availability_done(&availability);
	return ms;
}

static void requests_that_haproxy_has_counted_are_not_also_estimated(void **state)
{
	assert_int_equal(unreached_ms(true), 0);
	/* An outage between two polls leaves only a lull. */
	assert_int_equal(unreached_ms(false), 20000);
}

static void a_group_is_left_out_only_beside_its_own_backend(void **state)
{
	const struct outage outages[] = {
		{ .kind = AVAILABILITY_SERVICE,
		  .name = "wiki",
		  .lost_ms = 30000,
		  .is_recorded = true },
		{ .kind = AVAILABILITY_SERVICE,
		  .name = "wiki-group",
		  .backend = "wiki",
		  .lost_ms = 28000 },
		{ .kind = AVAILABILITY_SERVICE,
		  .name = "mail-group",
		  .backend = "mail",
		  .lost_ms = 4000 },
	};
	const struct incident incident = { .outages = outages,
					   .outage_count = ARRAY_SIZE(outages) };
	char text[256];
	assert_string_equal(incident_missed(&incident, text, sizeof(text)),
			    "wiki down for 30s and mail-group down for 4s");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_time_between_losing_sight_and_the_next_sample_is_unknown),
		cmocka_unit_test(a_sample_that_only_lags_behind_a_recovery_leaves_nothing_unknown),
		cmocka_unit_test(requests_that_haproxy_has_counted_are_not_also_estimated),
		cmocka_unit_test(a_group_is_left_out_only_beside_its_own_backend),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
