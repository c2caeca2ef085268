/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The outage of the service "web" takes its times from that of the resource "vip", which it needs. */

#include "base/attr.h"
#include "history/outages/availability.h"
#include "support/test.h"

#define BEGIN_MS 100000

static struct availability_entity *add_entity(struct availability *availability,
					      enum availability_kind kind, const char *name,
					      const struct availability_outage *outages,
					      size_t count)
{
	availability_add(availability, kind, name);
	struct availability_entity *entity =
		availability_entity_at(availability, availability->entities.count - 1);
	for (size_t i = 0; i < count && outages[i].to_ms > 0; i++)
		VEC_PUSH(&entity->outages, struct availability_outage, outages[i]);
	return entity;
}

/* An outage that ends at 0 is none. `needed_ms`: when the need was last seen; 0: there is none. */
static const struct vec *align(struct availability *availability, struct availability_outage vip,
			       const struct availability_outage *web, size_t count,
			       int64_t needed_ms)
{
	*availability = (struct availability){ .begun_ms = BEGIN_MS };
	add_entity(availability, AVAILABILITY_RESOURCE, "vip", &vip, 1);
	struct availability_entity *service =
		add_entity(availability, AVAILABILITY_SERVICE, "web", web, count);
	if (needed_ms > 0)
		VEC_ADD(&service->needs, struct availability_need, .seen_ms = needed_ms);
	availability_align(availability, service);
	return &service->outages;
}

#define SPAN(from_s, to_s) .from_ms = INT64_C(1000) * (from_s), .to_ms = INT64_C(1000) * (to_s)
#define LATE               SPAN(1005, 1035), .ends_with_resource = true

static void a_late_status_is_corrected_by_the_times_of_the_resource(void **state)
{
	static const struct {
		const char *what;
		struct availability_outage vip, web;
		int64_t from_s, to_s;
	} rows[] = {
		{ "both times", { SPAN(1000, 1030) }, { LATE }, 1000, 1030 },
		{ "the first sign", { SPAN(1000, 1030), .sign_ms = 997000 }, { LATE }, 997, 1030 },
		{ "only its sign came earlier",
		  { SPAN(1009, 1030), .sign_ms = 1002000 },
		  { LATE },
		  1002,
		  1030 },
		{ "another fault ended it",
		  { SPAN(1000, 1030) },
		  { SPAN(1005, 1035) },
		  1000,
		  1035 },
		{ "it lasted much longer", { SPAN(1000, 1010) }, { LATE }, 1000, 1035 },
		{ "the resource is still down",
		  { SPAN(1000, 1030), .open = true },
		  { LATE },
		  1000,
		  1035 },
		{ "the service is still down",
		  { SPAN(1000, 1030) },
		  { LATE, .open = true },
		  1000,
		  1035 },
		{ "the resource came later", { SPAN(1020, 1030) }, { LATE }, 1005, 1030 },
		{ "another fault outlasted it",
		  { SPAN(1000, 1030) },
		  { LATE, .other_fault_ms = 1032000 },
		  1000,
		  1035 },
		{ "it was not needed at first", { SPAN(200, 1030) }, { LATE }, 1005, 1030 },
		{ "another outage", { SPAN(500, 530) }, { LATE }, 1005, 1035 },
		{ "a move to a broken HAProxy",
		  { SPAN(1004, 1006) },
		  { SPAN(1005, 1015), .ends_with_resource = true, .haproxy = 1 },
		  1004,
		  1015 },
		{ "before the first look", { SPAN(90, 130) }, { SPAN(105, 130) }, 100, 130 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability;
		const struct vec *outages =
			align(&availability, rows[i].vip, &rows[i].web, 1, INT64_MAX);
		const struct availability_outage *outage = outages->items;
		assert_int_equal(outages->count, 1);
		if (outage->from_ms != rows[i].from_s * 1000 ||
		    outage->to_ms != rows[i].to_s * 1000)
			fail_msg("%s", rows[i].what);
		availability_done(&availability);
	}
}

static void a_systemd_unit_serves_before_pacemaker_has_checked_it(void **state)
{
	struct availability availability = { .begun_ms = BEGIN_MS };
	add_entity(&availability, AVAILABILITY_RESOURCE, "app",
		   &(struct availability_outage){ SPAN(1000, 1030) }, 1);
	struct availability_entity *web = add_entity(&availability, AVAILABILITY_SERVICE, "web",
						     &(struct availability_outage){ LATE }, 1);
	VEC_ADD(&web->needs, struct availability_need, .seen_ms = 1030000, .is_systemd = true);
	availability_align(&availability, web);
	assert_int_equal(availability_lost_ms(web, false), 28500);
	availability_done(&availability);
}

static void a_resource_that_is_not_needed_changes_nothing(void **state)
{
	static const int64_t needed_ms[] = { 0, 500000 };
	for (size_t i = 0; i < ARRAY_SIZE(needed_ms); i++) {
		struct availability availability;
		const struct vec *outages =
			align(&availability, (struct availability_outage){ SPAN(1000, 1030) },
			      &(struct availability_outage){ LATE }, 1, needed_ms[i]);
		assert_int_equal(outages->count, 1);
		assert_int_equal(((const struct availability_outage *)outages->items)->from_ms,
				 1005000);
		availability_done(&availability);
	}
}

static void a_resource_that_was_only_missing_from_the_status_is_no_outage(void **state)
{
	static const struct {
		struct availability_outage web;
		size_t kept;
	} rows[] = {
		{ { LATE, .of_resource = true, .unexplained = true }, 0 },
		{ { LATE, .of_resource = true, .guessed = true }, 0 },
		{ { LATE, .of_resource = true }, 1 },
		{ { LATE, .unexplained = true }, 1 },
		{ { SPAN(1005, 1035), .of_resource = true, .unexplained = true }, 1 },
		{ { LATE, .of_resource = true, .unexplained = true, .of_vip = true }, 1 },
		{ { LATE, .of_resource = true, .unexplained = true, .is_unlogged = true }, 1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability;
		const struct vec *outages = align(&availability, (struct availability_outage){ 0 },
						  &rows[i].web, 1, INT64_MAX);
		assert_int_equal(outages->count, rows[i].kept);
		availability_done(&availability);
	}
}

static void a_missing_vip_is_planned_if_its_resource_was_stopped_on_purpose(void **state)
{
	for (int is_planned = 0; is_planned <= 1; is_planned++) {
		struct availability availability;
		const struct availability_outage vip = { SPAN(1005, 1030), .planned = is_planned };
		const struct availability_outage web = { LATE, .of_vip = true,
							 .planned = !is_planned };
		const struct availability_outage *outage =
			align(&availability, vip, &web, 1, INT64_MAX)->items;
		assert_int_equal(outage->planned, is_planned);
		availability_done(&availability);
	}
}

static void outages_that_reach_each_other_are_one_unless_the_state_was_unknown(void **state)
{
	for (int is_open = 0; is_open <= 1; is_open++) {
		struct availability availability;
		const struct availability_outage web[] = {
			{ SPAN(1000, 1010), .open = is_open, .planned = true },
			{ SPAN(1015, 1018) },
			{ SPAN(1020, 1030) },
		};
		const struct vec *outages =
			align(&availability, (struct availability_outage){ SPAN(1000, 1030) }, web,
			      ARRAY_SIZE(web), INT64_MAX);
		const struct availability_outage *last = vec_last(outages, sizeof(*last));
		assert_int_equal(outages->count, is_open ? 2 : 1);
		assert_int_equal(last->from_ms, is_open ? 1010000 : 1000000);
		assert_int_equal(last->to_ms, 1030000);
		assert_false(last->planned);
		availability_done(&availability);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_late_status_is_corrected_by_the_times_of_the_resource),
		cmocka_unit_test(a_systemd_unit_serves_before_pacemaker_has_checked_it),
		cmocka_unit_test(a_resource_that_is_not_needed_changes_nothing),
		cmocka_unit_test(a_resource_that_was_only_missing_from_the_status_is_no_outage),
		cmocka_unit_test(a_missing_vip_is_planned_if_its_resource_was_stopped_on_purpose),
		cmocka_unit_test(
			outages_that_reach_each_other_are_one_unless_the_state_was_unknown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
