/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When an engine reads the configuration beside the status, and what comes of it. */

#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "model/cib.h"
#include "support/engine_run.h"
#include "support/fake_engine.h"
#include "support/test.h"

#define CHANGED(time) \
	"<pacemaker-result api-version='2.25'><summary><last_change time='" time "'/></summary>" \
	"<status code='0' message='OK'/></pacemaker-result>"

#define CIB(epoch) "<cib epoch='" epoch "'><configuration/></cib>"

#define CRM_MON     "local: crm_mon"
#define CIBADMIN    "local: cibadmin"
#define INTERVAL_MS 400

static void set_cluster(struct fake_engine *fake, const char *status, const char *cib)
{
	fake_io_reply(fake->io, CRM_MON, (struct fake_reply){ .output = status });
	fake_io_reply(fake->io, CIBADMIN, (struct fake_reply){ .output = cib });
}

static const struct snapshot *start(struct fake_engine *fake, const char *spec, bool once)
{
	fake->options.once = once;
	fake->options.interval_ms = INTERVAL_MS;
	fake_engine_add(fake, SECTION_PACEMAKER, spec);
	fake_engine_start(fake);
	assert_true(engine_is_settled(fake->engine));
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	return fake_engine_snapshot(fake);
}

/* Asserts the CIB's epoch after this time, and how often it has been read since the start. */
static void assert_cib_after(struct fake_engine *fake, int64_t ms, int64_t epoch, size_t reads)
{
	fake_io_advance(fake->io, ms);
	const struct snapshot *snapshot = fake_engine_snapshot(fake);
	assert_int_equal(snapshot->cib_status.state, FETCH_OK);
	assert_int_equal(snapshot->cib->data.cib->epoch, epoch);
	assert_int_equal(fake_io_count(fake->io, CIBADMIN), reads);
}

static void a_single_reading_has_the_configuration_beside_it(void **state)
{
	struct fake_engine *fake = *state;
	set_cluster(fake, GOOD, CIB("7"));
	assert_int_equal(start(fake, "local", true)->source_count, 1);
	assert_cib_after(fake, 0, 7, 1);
}

/* Checks the result of a single reading with this helper, and the number of calls of cibadmin. */
static void read_with_helper(struct engine_run *run, const char *helper, int64_t epoch, int asked)
{
	struct stat st;
	const char *calls = engine_run_write(run, "cibadmin.calls", "");
	engine_run_write(run, "status.xml", GOOD);
	engine_run_write(run, "crm_mon", "#!/bin/sh\necho \"" GOOD "\"\n");
	engine_run_write(run, "cibadmin", "#!/bin/sh\necho >>$0.calls\necho \"" CIB("7") "\"\n");
	struct source source = engine_run_parse(run, SECTION_PACEMAKER, "local");
	source.helper = engine_run_write(
		run, "helper", arena_printf(run->arena, "#!/bin/sh\ncd ${0%%/*}\n%s\n", helper));
	source.provides_status = true;
	const struct snapshot *snapshot = engine_run_read(run, source).snapshot;
	assert_int_equal(snapshot->sources[0].status.state, FETCH_OK);
	assert_int_equal(snapshot->cib_status.state, FETCH_OK);
	assert_int_equal(snapshot->cib->data.cib->epoch, epoch);
	assert_int_equal(stat(calls, &st), 0);
	assert_int_equal(st.st_size, asked);
	run_until_idle(run->io);
}

static void the_helper_brings_the_configuration_with_the_status(void **state)
{
#define NINTH "printf '<cib epoch=\"9\"><configuration/></cib>"
	read_with_helper(*state, NINTH "\\n'; cat status.xml", 9, 0);
	/* It comes in pieces of any size, and its end is not waited for. */
	read_with_helper(*state, NINTH "'; sleep 0.05; cat status.xml; exec >&-; exec sleep 1000",
			 9, 0);
	/* If the helper has no status, crm_mon is asked, and without a whole CIB both tools are asked. */
	read_with_helper(*state, NINTH "\\n'; exit 1", 9, 0);
	read_with_helper(*state, "echo '<cib epoch='; cat status.xml", 7, 1);
	read_with_helper(*state, "exit 1", 7, 1);
#undef NINTH
}

static void a_configuration_that_cannot_be_read_is_a_note(void **state)
{
	struct fake_engine *fake = *state;
	set_cluster(fake, GOOD, NULL);
	fake_io_reply(fake->io, CIBADMIN,
		      (struct fake_reply){ .exit_status = 4,
					   .error_output = "cibadmin: Permission denied" });
	const struct snapshot *snapshot = start(fake, "local", true);
	assert_null(snapshot->cib);
	assert_non_null(
		strstr(snapshot_cib_error(snapshot, &snapshot->sources[0]), "Permission denied"));
}

static void a_document_has_no_configuration(void **state)
{
	struct fake_engine *fake = *state;
	fake_io_reply(fake->io, "/status.xml", (struct fake_reply){ .output = GOOD });
	const struct snapshot *snapshot = start(fake, "file:/status.xml", true);
	assert_int_equal(snapshot->cib_status.state, FETCH_OFF);
	assert_string_not_equal(snapshot->cib_status.reason, "");
	assert_null(snapshot_cib_error(snapshot, &snapshot->sources[0]));
	assert_int_equal(fake_io_count(fake->io, CIBADMIN), 0);
}

static void the_configuration_is_read_again_when_the_status_says_so(void **state)
{
	struct fake_engine *fake = *state;
	set_cluster(fake, CHANGED("Tue Nov 24 20:15:46 2026"), CIB("7"));
	start(fake, "local", false);
	assert_cib_after(fake, 0, 7, 1);
	/* Each poll reads it again, up to the first one that is a second after the change. */
	assert_cib_after(fake, 20 * INTERVAL_MS, 7, 4);

	set_cluster(fake, CHANGED("Tue Nov 24 20:15:47 2026"), CIB("8"));
	assert_cib_after(fake, INTERVAL_MS, 8, 5);
	assert_cib_after(fake, 20 * INTERVAL_MS, 8, 8);
}

/* A status names a change by its second. */
static void a_second_change_within_a_second_is_read(void **state)
{
	struct fake_engine *fake = *state;
	set_cluster(fake, CHANGED("Tue Nov 24 20:15:46 2026"), CIB("6"));
	start(fake, "local", false);
	set_cluster(fake, CHANGED("Tue Nov 24 20:15:47 2026"), CIB("7"));
	assert_cib_after(fake, INTERVAL_MS, 7, 2);
	assert_cib_after(fake, 999, 7, 4);
	set_cluster(fake, CHANGED("Tue Nov 24 20:15:47 2026"), CIB("8"));
	assert_cib_after(fake, 20 * INTERVAL_MS, 8, 5);
}

#define UNCLEAN(word) \
	"<pacemaker-result api-version='2.25'><summary><last_change time='Tue Nov 24 20:15:46 " \
	"2026'/>" \
	"</summary><nodes><node name='n1' id='1' type='member' online='true' unclean='" word \
	"'/></nodes><status code='0' message='OK'/></pacemaker-result>"

/* Only the status part of the CIB explains why a node that answers is to be fenced. */
static void an_unclean_online_node_has_the_cib_read_again(void **state)
{
	struct fake_engine *fake = *state;
	set_cluster(fake, UNCLEAN("false"), CIB("7"));
	start(fake, "local", false);
	assert_cib_after(fake, 20 * INTERVAL_MS, 7, 4);
	set_cluster(fake, UNCLEAN("true"), CIB("8"));
	assert_cib_after(fake, INTERVAL_MS, 8, 5);
	assert_cib_after(fake, 20 * INTERVAL_MS, 8, 5);
}

/* The status does not show that the configuration can be read now. */
static void a_configuration_that_could_not_be_read_is_read_once_more(void **state)
{
	struct fake_engine *fake = *state;
	set_cluster(fake, GOOD, NULL);
	fake_io_reply(fake->io, CIBADMIN, (struct fake_reply){ .exit_status = 1 });
	fake->options.interval_ms = CLOCK_HOUR_MS;
	fake_engine_add(fake, SECTION_PACEMAKER, "local");
	fake_engine_start(fake);
	assert_int_equal(fake_io_await(fake->io, CIBADMIN), 1000);
	set_cluster(fake, GOOD, CIB("7"));
	assert_int_equal(fake_io_await(fake->io, CIBADMIN), 2000);
	assert_cib_after(fake, CLOCK_MINUTE_MS, 7, 3);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(a_single_reading_has_the_configuration_beside_it),
		ENGINE_RUN_TEST(the_helper_brings_the_configuration_with_the_status),
		FAKE_ENGINE_TEST(a_configuration_that_cannot_be_read_is_a_note),
		FAKE_ENGINE_TEST(a_document_has_no_configuration),
		FAKE_ENGINE_TEST(the_configuration_is_read_again_when_the_status_says_so),
		FAKE_ENGINE_TEST(a_second_change_within_a_second_is_read),
		FAKE_ENGINE_TEST(an_unclean_online_node_has_the_cib_read_again),
		FAKE_ENGINE_TEST(a_configuration_that_could_not_be_read_is_read_once_more),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
