/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The stages of the story of `holter demo hana`, each with the class that the applications page is to show. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/program.h"
#include "cli/demo/hana.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "support/io_run.h"
#include "support/stage.h"
#include "support/test.h"

#define START_MS INT64_C(1797750000000)

/* Prints the demo's messages, which have the reason if it gives up. */
static void say(void *user, enum severity severity, const char *subject, const char *text)
{
	(void)user;
	print_message("%s: %s: %s\n", severity_name(severity), subject, text);
}

/* The class of HANA at this moment of the story, as the ordinary readers find it. */
static enum application_class class_now(const struct hana_demo *demo, int64_t now_ms,
					const char *primary)
{
	struct bytes text = { 0 };
	struct error err;
	const struct source source = { .target = hana_demo_cib(demo) };
	stage_read_path(&source, &text);
	static const struct source status = { .kind = SOURCE_CIB, .section = SECTION_PACEMAKER };
	static const struct source cib = { .kind = SOURCE_CIB, .section = SECTION_CIB };
	struct section *section =
		collector_parse(&pacemaker_collector, &status, text.data, text.len, NULL, &err);
	assert_non_null(section);
	section->taken_wall_ms = now_ms; /* as the engine does for a file that is live */
	struct snapshot *snapshot = snapshot_new(1);
	snapshot->sources[0] = (struct snapshot_source){
		.name = "pacemaker",
		.section_kind = SECTION_PACEMAKER,
		.section = section,
		.status = { .state = FETCH_OK },
	};
	snapshot->cib = collector_parse(&cib_collector, &cib, text.data, text.len, NULL, &err);
	assert_non_null(snapshot->cib);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	assert_int_equal(cluster->application_count, 1);
	const struct application *a = &cluster->applications[0];
	enum application_class class = a->class;
	print_message("%s: %s\n", application_class_word(class), a->text);
	if (primary != NULL)
		assert_int_equal(application_on(a, primary)->role, APPLICATION_PRIMARY);
	cluster_free(cluster);
	snapshot_unref(snapshot);
	bytes_done(&text);
	return class;
}

static void a_takeover_ends_when_a_person_registers(void **state)
{
	static const struct {
		int after_s;
		enum application_class class;
		const char *primary;
	} stages[] = {
		{ 0, APPLICATION_HEALTHY, "halle1" },
		{ 20, APPLICATION_UNPROTECTED, "halle1" },
		{ 40, APPLICATION_HEALTHY, "halle1" },
		{ 25, APPLICATION_TRANSITIONAL, NULL }, /* the node is lost, and taken over */
		{ 25, APPLICATION_UNPROTECTED, "jena1" },
		{ 15, APPLICATION_UNPROTECTED, "jena1" }, /* it waits for a person */
		{ 60, APPLICATION_TRANSITIONAL, "jena1" },
		{ 25, APPLICATION_HEALTHY, "jena1" },
		{ 20, APPLICATION_UNPROTECTED, "jena1" }, /* the same with the sites exchanged */
	};
	struct error err = { "" };
	struct io_run *run = *state;
	const struct demo_options options = { .now_ms = START_MS, .say = say };
	setenv("XDG_RUNTIME_DIR", run->dir, 1);
	struct hana_demo *demo = hana_demo_new(run->io, &options, &err);
	if (demo == NULL)
		fail_msg("%s", err.text);
	int64_t now_ms = START_MS;
	for (size_t i = 0; i < ARRAY_SIZE(stages); i++) {
		/* Second by second, because each step waits until the scheduler has finished the one before. */
		for (int s = 0; s <= stages[i].after_s; s++) {
			hana_demo_tick(demo, now_ms + (int64_t)s * 1000);
			run_until_idle(run);
		}
		now_ms += (int64_t)stages[i].after_s * 1000;
		enum application_class found = class_now(demo, now_ms, stages[i].primary);
		assert_string_equal(application_class_word(found),
				    application_class_word(stages[i].class));
	}
	hana_demo_free(demo);
}

/* A disk that is full for a while, or a scheduler that got no time, delays the demo by seconds, but does not end it. */
static void a_step_that_fails_is_tried_again(void **state)
{
	struct error err = { "" };
	struct io_run *run = *state;
	const struct demo_options options = { .now_ms = START_MS, .say = say };
	char obstacle[300];
	setenv("XDG_RUNTIME_DIR", run->dir, 1);
	struct hana_demo *demo = hana_demo_new(run->io, &options, &err);
	if (demo == NULL)
		fail_msg("%s", err.text);
	const char *cib = hana_demo_cib(demo);
	snprintf(obstacle, sizeof(obstacle), "%.*s/new", (int)(strrchr(cib, '/') - cib), cib);
	assert_int_equal(mkdir(obstacle, 0700), 0);
	for (int s = 0; s < 3; s++) {
		hana_demo_tick(demo, START_MS + (int64_t)s * 1000);
		run_until_idle(run);
	}
	assert_int_equal(rmdir(obstacle), 0);
	hana_demo_tick(demo, START_MS + 3000);
	run_until_idle(run);
	assert_int_equal(class_now(demo, START_MS + 3000, "halle1"), APPLICATION_HEALTHY);
	hana_demo_free(demo);
}

int main(void)
{
	program_search_sbin();
	if (!program_is_installed("crm_simulate")) {
		puts("SKIPPED: crm_simulate is not installed (package pacemaker-cli-utils)");
		return 77;
	}
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_takeover_ends_when_a_person_registers,
						io_run_setup, io_run_teardown),
		cmocka_unit_test_setup_teardown(a_step_that_fails_is_tried_again, io_run_setup,
						io_run_teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
