/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How often an engine queries pacemaker-attrd, which costs a node one process each time. */

#include "base/clock.h"
#include "engine/ask_daemon.h"
#include "model/problem.h"
#include "model/shared_state.h"
#include "support/fake_engine.h"
#include "support/test.h"

#define STATUS(standby) \
	"<pacemaker-result api-version='2.25'><summary><current_dc present='true' name='n1' " \
	"with_quorum='true'/></summary><nodes><node name='n1' id='1' online='true' " \
	"standby='" standby "' unclean='false' is_dc='true' type='member'/></nodes>" \
	"<status code='0' message='OK'/></pacemaker-result>"

#define LINE(value) "name=\"holter\" host=\"n1\" value=\"" value "\"\n"

static void set(struct fake_engine *fake, const char *pattern, const char *output)
{
	fake_io_reply(fake->io, pattern, (struct fake_reply){ .output = output });
}

static void start(struct fake_engine *fake, const char *status)
{
	fake_io_reply(fake->io, "attrd_updater",
		      (struct fake_reply){ .exit_status = 78, .error_output = ASK_NEVER_SET });
	set(fake, "crm_mon", status);
	set(fake, "cibadmin", "<cib epoch='1'><configuration/></cib>");
	fake_engine_add(fake, SECTION_PACEMAKER, "local");
	fake_engine_start(fake);
	fake_io_advance(fake->io, 10000);
}

static size_t count_in_an_hour(struct fake_engine *fake)
{
	const size_t before = fake_io_count(fake->io, "attrd_updater");
	fake_io_advance(fake->io, CLOCK_HOUR_MS);
	return fake_io_count(fake->io, "attrd_updater") - before;
}

static void an_idle_engine_makes_one_query_a_minute_or_two_with_notes(void **state)
{
	struct fake_engine *fake = *state;
	start(fake, STATUS("true"));
	assert_true(fake_engine_has_problem(fake, "node-standby"));
	assert_in_range(count_in_an_hour(fake), 50, 60);
	set(fake, "--name=holter-action", LINE("1/7/ada/standby,n1/"));
	set(fake, "--name=holter-result", LINE("1/7/done/1000/"));
	set(fake, "--name=holter-shared", LINE("1/4/"));
	assert_in_range(count_in_an_hour(fake), 100, 120);
	assert_int_equal(engine_problems(fake->engine)->shared->revision, 4);
}

static void in_a_new_incident_the_shared_state_arrives_within_seconds(void **state)
{
	struct fake_engine *fake = *state;
	start(fake, STATUS("false"));
	set(fake, "crm_mon", STATUS("true"));
	fake_io_advance(fake->io, 30000);
	assert_null(engine_problems(fake->engine)->shared);
	set(fake, "--name=holter-shared", LINE("1/4/"));
	fake_io_advance(fake->io, 4000);
	assert_non_null(engine_problems(fake->engine)->shared);
	fake_io_advance(fake->io, CLOCK_HOUR_MS);
	assert_in_range(count_in_an_hour(fake), 50, 60);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(an_idle_engine_makes_one_query_a_minute_or_two_with_notes),
		FAKE_ENGINE_TEST(in_a_new_incident_the_shared_state_arrives_within_seconds),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
