/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which incident a time refers to, as in a link or `holter incident TIME`. */

#include "base/attr.h"
#include "base/mem.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "support/test.h"

static void the_time_that_holter_saw_opens_that_incident(UNUSED void **state)
{
	/* The second one was seen 3s before its first event, while the first was still going on. */
	const struct incident_log_entry seen = { .from_ms = 120400 };
	const struct incident items[] = {
		{ .from_ms = 1000, .to_ms = 200000 },
		{ .from_ms = 123400, .to_ms = 150000, .recorded = &seen },
	};
	const struct incidents all = { .items = items, .count = ARRAY_SIZE(items) };
	assert_ptr_equal(incidents_at(&all, 120000), &items[1]);
	assert_ptr_equal(incidents_at(&all, 123000), &items[1]);
	assert_ptr_equal(incidents_at(&all, 119000), &items[0]);
	assert_null(incidents_at(&all, 300000));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_time_that_holter_saw_opens_that_incident),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
