/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Servers that are down by design, because a health check selects one role of a database. */

#include "base/attr.h"
#include "diagnosis/path/graph.h"
#include "support/judge.h"
#include "support/test.h"

/* The status with which each server responds to its check. None for 0. */
static void add_backend(struct builder *b, const char *name, const char *const *addresses,
			const int64_t codes[static 3])
{
	if (codes[0] == 0)
		return;
	for (size_t i = 0; i < 3; i++) {
		struct hap_row *row = builder_row(b, HAP_SERVER, name, plane_names[i],
						  codes[i] == 200 ? "UP" : "DOWN");
		row->texts[HAP_ADDR] = addresses[i];
		row->texts[HAP_MODE] = "tcp";
		row->texts[HAP_CHECK_STATUS] = codes[i] == 200 ? "L7OK" : "L7STS";
		row->numbers[HAP_CHECK_CODE] = codes[i];
	}
	builder_row(b, HAP_BACKEND, name, "BACKEND", "UP");
}

static void a_replica_that_fails_the_check_for_the_primary_is_healthy(void **state)
{
	static const char *const postgres[] = { "192.0.2.1:5432", "192.0.2.2:5432",
						"192.0.2.3:5432" };
	static const char *const other[] = { "192.0.2.1:7000", "192.0.2.2:7000", "192.0.2.3:7000" };
	static const struct {
		const char *const *addresses;
		int64_t primary[3], readers[3];
		bool is_healthy;
	} rows[] = {
		{ postgres, { 200, 503, 503 }, { 0 }, true },
		{ postgres, { 200, 503, 500 }, { 0 }, false },
		{ postgres, { 200, 200, 503 }, { 0 }, false },
		{ postgres, { 200, 503, 503 }, { 503, 200, 503 }, false },
		{ other, { 200, 503, 503 }, { 0 }, false },
		{ other, { 200, 503, 503 }, { 503, 200, 200 }, true },
		{ other, { 200, 503, 503 }, { 200, 200, 200 }, true },
		{ other, { 200, 200, 503 }, { 200, 200, 200 }, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		add_backend(b, "primary", rows[i].addresses, rows[i].primary);
		add_backend(b, "readers", rows[i].addresses, rows[i].readers);
		struct judged judged = judged_build(b);
		const struct path *path = judged.problems->path;
		assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING) == 0,
				 rows[i].is_healthy);
		assert_int_equal(path_hop(path, path_service(path, "primary"))->state,
				 rows[i].is_healthy ? HOP_OK : HOP_DEGRADED);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_replica_that_fails_the_check_for_the_primary_is_healthy),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
