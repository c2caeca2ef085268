/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What may happen to a demo from outside. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <unistd.h>

#include "actions/sandbox/sandbox.h"
#include "base/files/private_folder.h"
#include "base/mem.h"
#include "cli/demo/demo.h"
#include "cli/demo/demo_state.h"
#include "model/haproxy.h"
#include "support/io_run.h"
#include "support/stage.h"
#include "support/test.h"

static void a_clock_that_jumps_does_no_harm(void **state)
{
	struct stage *stage = *state;
	stage_start(stage);
	struct section *before = stage_haproxy(stage);
	demo_tick(stage->demo, STAGE_START_MS - 5000000);
	demo_tick(stage->demo, 0);
	demo_tick(stage->demo, STAGE_START_MS + INT64_C(31536000000));
	demo_tick(stage->demo, INT64_MAX / 2);
	demo_tick(stage->demo, STAGE_START_MS);
	struct section *after = stage_haproxy(stage);
	for (size_t i = 0; i < after->data.haproxy->row_count; i++)
		assert_true(after->data.haproxy->rows[i].numbers[HAP_STOT] >=
			    before->data.haproxy->rows[i].numbers[HAP_STOT]);
	section_unref(before);
	section_unref(after);
}

static void a_cib_that_was_spoilt_is_set_up_anew(void **state)
{
	struct stage *stage = *state;
	stage_start(stage);
	const char *path = sandbox_cib_path(stage->demo->sandbox);
	for (int i = 0; i < 6; i++) {
		write_file(path, "<cib", 4, 0600);
		stage_event(stage);
		assert_int_equal(stage_status(stage)->node_count, STAGE_NODES);
	}
	assert_non_null(strstr(stage->said.data, "warning|demo|the cluster was reset: "));
	assert_null(strstr(stage->said.data, "critical|demo"));
	while (stage->demo->story.open_count > 0)
		stage_event(stage);
	stage_pass(stage, 6);
	stage_assert_well(stage);
}

static void a_folder_that_was_removed_is_said_once(void **state)
{
	struct stage *stage = *state;
	stage_start(stage);
	static const char *const files[] = { "cib.xml", DEMO_CIB, "corosync.txt", "pe-input-0.bz2",
					     "pe-input.last" };
	for (size_t i = 0; i < ARRAY_SIZE(files); i++)
		folder_remove(sandbox_folder(stage->demo->sandbox), files[i]);
	for (size_t n = 0; n < DEMO_NODES; n++) {
		char name[64];
		assert_int_equal(unlink(demo_sources(stage->demo)->haproxy[n].target), 0);
		assert_int_equal(unlink(demo_sources(stage->demo)->network[n].target), 0);
		snprintf(name, sizeof(name), DEMO_SERVICES "%s", stage->demo->nodes[n].name);
		folder_remove(sandbox_folder(stage->demo->sandbox), name);
	}
	assert_int_equal(rmdir(folder_path(sandbox_folder(stage->demo->sandbox))), 0);
	for (int i = 0; i < 4; i++)
		stage_event(stage);
	stage_pass(stage, 4);
	const char *said = strstr(stage->said.data, "critical|demo|cannot write");
	assert_non_null(said);
	assert_null(strstr(said + 1, "critical|demo|cannot write"));
	assert_non_null(strstr(stage->said.data, "critical|demo|the demo has stopped"));
	assert_false(demo_is_busy(stage->demo));
}

static void it_can_be_freed_at_any_time(void **state)
{
	struct stage *stage = *state;
	for (int i = 0; i < 4; i++) {
		if (i > 0)
			stage_begin(stage);
		if (i > 1)
			run_until_idle(stage->run);
		if (i > 2)
			demo_event(stage->demo, stage->now_ms + 1000);
		demo_free(stage->demo);
		run_until_idle(stage->run);
		assert_int_equal(stage_entries(stage->run->dir), 0);
		stage_open(stage, 1);
	}
	assert_int_equal(stage_entries(stage->run->dir), 1);
}

static void without_the_scheduler_the_story_leaves_pacemaker_alone(void **state)
{
	struct stage *stage = *state;
	char *path = xstrdup(getenv("PATH"));
	setenv("PATH", "/nowhere", 1);
	stage_start(stage);
	setenv("PATH", path, 1);
	free(path);
	assert_non_null(strstr(demo_scheduler_error(stage->demo), "crm_simulate is not installed"));
	stage_assert_well(stage);
	for (int i = 0; i < 10; i++) {
		stage_event(stage);
		assert_int_equal(stage_count(stage_status(stage)).running, STAGE_INSTANCES);
		assert_int_equal(stage_status(stage)->failure_count, 0);
	}
	assert_non_null(strstr(stage->said.data, "is returning 503"));
	assert_null(strstr(stage->said.data, "|demo|"));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, stage_set_up, stage_tear_down)

int main(void)
{
	if (!stage_is_possible())
		return 77;
	const struct CMUnitTest tests[] = {
		TEST(a_clock_that_jumps_does_no_harm),
		TEST(a_cib_that_was_spoilt_is_set_up_anew),
		TEST(a_folder_that_was_removed_is_said_once),
		TEST(without_the_scheduler_the_story_leaves_pacemaker_alone),
		TEST(it_can_be_freed_at_any_time),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
