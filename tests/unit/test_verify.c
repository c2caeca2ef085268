/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When an idle scheduler decides the outcome of an action, and when it does not. */

#include <string.h>

#include "actions/sandbox/preview.h"
#include "actions/verify.h"
#include "base/arena.h"
#include "base/clock.h"
#include "support/fake_engine.h"
#include "support/test.h"

#define LIMIT_MS 60000
#define PENDING  (-1)

#define STATUS    "crm_mon"
#define SCHEDULER "crm_simulate*--live-check"

#define ONLINE  "online='true' pending='false'"
#define JOINING "online='true' pending='true'"
#define OFFLINE "online='false' pending='false'"

static const struct condition vip_on_n2 = {
	.kind = CONDITION_ON_NODE, .name = "vip", .place = "n2", .wanted = true
};
static const struct condition vip_runs = { .kind = CONDITION_RUNNING, .name = "vip" };
static const struct condition vip_demoted = {
	.kind = CONDITION_ON_NODE, .name = "vip", .place = "n2", .as_promoted = true
};
static const struct condition n1_online = { .kind = CONDITION_ONLINE,
					    .name = "n1",
					    .wanted = true };

static struct verification *verification;
static struct preview settling; /* with `feeds_back`, the next verification waits for that */
static int verdict;
static const char *reason;

static void on_done(void *user, enum verify_verdict found, const char *why)
{
	struct fake_engine *fake = user;
	verdict = (int)found;
	reason = arena_strdup(fake->arena, why);
	verify_free(verification);
	verification = NULL;
}

static struct fake_reply status(struct fake_engine *fake, const char *n1, const char *vip_role,
				const char *vip_node)
{
	const char *text = arena_printf(
		fake->arena,
		"<pacemaker-result api-version='2.25'><summary>"
		"<current_dc present='true' name='n2' with_quorum='true'/></summary><nodes>"
		"<node name='n1' id='1' %s standby='false' unclean='false' type='member'/>"
		"<node name='n2' id='2' " ONLINE " standby='false' unclean='false' type='member'/>"
		"</nodes><resources><resource id='vip' resource_agent='ocf:heartbeat:IPaddr2' "
		"role='%s' active='true' managed='true' failed='false' nodes_running_on='1'>"
		"<node name='%s'/></resource></resources>"
		"<status code='0' message='OK'/></pacemaker-result>",
		n1, vip_role, vip_node);
	return (struct fake_reply){ .output = text };
}

/* The scheduler is idle from the start. */
static void begin(struct fake_engine *fake, const struct condition *expected,
		  struct fake_reply before)
{
	static const struct condition *conditions[1];
	conditions[0] = expected;
	fake->options.timeout_ms = LIMIT_MS;
	fake_engine_add(fake, SECTION_PACEMAKER, "local");
	fake_io_reply(fake->io, STATUS, before);
	fake_io_reply(fake->io, SCHEDULER,
		      (struct fake_reply){ .output = "<pacemaker-result><cluster_status><nodes/>"
						     "<resources/></cluster_status><actions/>"
						     "</pacemaker-result>" });
	fake_engine_start(fake);
	fake_io_advance(fake->io, 1000);
	verdict = PENDING;
	verification = verify_new(&(struct verify_options){ .io = fake_io_get(fake->io),
							    .engine = fake->engine,
							    .conditions = conditions,
							    .count = 1,
							    .since_mono_ms = clock_mono_ms(),
							    .since_ms = clock_wall_ms(),
							    .acted_ms = clock_wall_ms(),
							    .limit_ms = LIMIT_MS,
							    .settles = settling.feeds_back,
							    .preview = &settling,
							    .is_outcome = true,
							    .done = on_done,
							    .user = fake });
	settling.feeds_back = false;
}

/* Twice as long as the scheduler needs to decide. */
static void assert_waits(struct fake_engine *fake, struct fake_reply meanwhile)
{
	const size_t queries = fake_io_count(fake->io, SCHEDULER);
	fake_io_reply(fake->io, STATUS, meanwhile);
	fake_io_advance(fake->io, 14000);
	assert_int_equal(verdict, PENDING);
	assert_true(fake_io_count(fake->io, SCHEDULER) >= queries + 5);
}

static void assert_holds(struct fake_engine *fake)
{
	fake_io_reply(fake->io, STATUS, status(fake, ONLINE, "Started", "n2"));
	fake_io_advance(fake->io, LIMIT_MS / 3);
	assert_int_equal(verdict, VERIFY_HOLDS);
	assert_string_equal(reason, "");
}

static void an_idle_scheduler_ends_the_wait(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &vip_on_n2, status(fake, ONLINE, "Started", "n1"));
	fake_io_advance(fake->io, 7000);
	assert_int_equal(verdict, VERIFY_DIFFERENT);
	assert_string_equal(reason, "expected that vip is running on n2, but vip is running on n1");
}

/* The status of a large cluster takes seconds, and lacks what the scheduler has done meanwhile. */
static void a_status_that_began_before_the_scheduler_was_idle_decides_nothing(void **state)
{
	struct fake_engine *fake = *state;
	struct fake_reply slow = status(fake, ONLINE, "Started", "n1");
	begin(fake, &vip_on_n2, slow);
	slow.delay_ms = 8000;
	fake_io_reply(fake->io, STATUS, slow);
	fake_io_advance(fake->io, 7000);
	assert_int_equal(fake_io_running(fake->io, STATUS), 1);
	assert_int_equal(verdict, PENDING);
	assert_holds(fake);
}

static void a_status_that_cannot_be_read_is_no_other_outcome(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &vip_on_n2, status(fake, ONLINE, "Started", "n1"));
	assert_waits(fake, (struct fake_reply){ .exit_status = 1 });
	assert_holds(fake);
}

static void an_operation_in_progress_is_waited_for(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &vip_on_n2, status(fake, ONLINE, "Started", "n1"));
	assert_waits(fake, status(fake, ONLINE, "Stopping", "n1"));
	assert_holds(fake);
}

static void a_start_that_has_only_begun_is_not_verified(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &vip_on_n2, status(fake, ONLINE, "Started", "n1"));
	assert_waits(fake, status(fake, ONLINE, "Starting", "n2"));
	assert_holds(fake);
}

static void a_resource_that_is_starting_is_not_running_yet(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &vip_runs, status(fake, ONLINE, "Starting", "n2"));
	assert_waits(fake, status(fake, ONLINE, "Starting", "n2"));
	assert_waits(fake, status(fake, ONLINE, "Stopping", "n2"));
	assert_holds(fake);
}

static void a_failed_start_is_not_verified(void **state)
{
	struct fake_engine *fake = *state;
	struct fake_reply failed = status(fake, ONLINE, "Started", "n2");
	const char *flag = strstr(failed.output, "failed='false'");
	failed.output =
		arena_printf(fake->arena, "%.*sfailed='true'%s", (int)(flag - failed.output),
			     failed.output, flag + strlen("failed='false'"));
	begin(fake, &vip_runs, failed);
	fake_io_advance(fake->io, 7000);
	assert_int_equal(verdict, VERIFY_DIFFERENT);
	assert_string_equal(reason, "expected that vip is running, but vip has failed on n2");
}

static void a_demotion_that_has_only_begun_is_not_verified(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &vip_demoted, status(fake, ONLINE, "Promoted", "n2"));
	assert_waits(fake, status(fake, ONLINE, "Demoting", "n2"));
	assert_holds(fake);
}

static void a_node_that_is_still_joining_is_waited_for(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &n1_online, status(fake, OFFLINE, "Started", "n2"));
	assert_waits(fake, status(fake, OFFLINE, "Started", "n2"));
	assert_waits(fake, status(fake, JOINING, "Started", "n2"));
	assert_holds(fake);
}

static void a_node_that_never_joins_fails_at_the_limit(void **state)
{
	struct fake_engine *fake = *state;
	begin(fake, &n1_online, status(fake, JOINING, "Started", "n2"));
	fake_io_advance(fake->io, LIMIT_MS - 1);
	assert_int_equal(verdict, PENDING);
	fake_io_advance(fake->io, 1000);
	assert_int_equal(verdict, VERIFY_LATE);
	assert_non_null(strstr(reason, "expected that n1 is online"));
}

static void schedule_start(struct fake_engine *fake, const char *resource)
{
	const char *text = arena_printf(
		fake->arena,
		"<pacemaker-result><cluster_status><nodes/><resources/></cluster_status><actions>"
		"<rsc_action action='start' resource='%s' node='n1'/></actions></pacemaker-result>",
		resource);
	fake_io_reply(fake->io, SCHEDULER, (struct fake_reply){ .output = text });
}

static void a_move_after_the_dampening_is_reported(void **state)
{
	struct fake_engine *fake = *state;
	settling = (struct preview){ .feeds_back = true, .dampen_ms = 5000 };
	begin(fake, &vip_on_n2, status(fake, ONLINE, "Started", "n2"));
	fake_io_advance(fake->io, 5000);
	assert_int_equal(verdict, PENDING);
	fake_io_reply(fake->io, STATUS, status(fake, ONLINE, "Started", "n1"));
	fake_io_advance(fake->io, 3000);
	assert_int_equal(verdict, VERIFY_DIFFERENT);
}

static void the_dampening_does_not_use_up_the_limit(void **state)
{
	struct fake_engine *fake = *state;
	settling = (struct preview){ .feeds_back = true, .dampen_ms = LIMIT_MS };
	begin(fake, &vip_on_n2, status(fake, ONLINE, "Started", "n2"));
	fake_io_advance(fake->io, LIMIT_MS + 3000);
	assert_int_equal(verdict, VERIFY_HOLDS);
}

static void a_later_transition_that_never_ends_is_not_verified(void **state)
{
	struct fake_engine *fake = *state;
	settling = (struct preview){ .feeds_back = true };
	begin(fake, &vip_on_n2, status(fake, ONLINE, "Started", "n2"));
	schedule_start(fake, "db:1");
	fake_io_advance(fake->io, LIMIT_MS * 3);
	assert_int_equal(verdict, VERIFY_LATE);
	assert_string_equal(reason, "the cluster has not settled yet");
}

static void the_recovery_of_a_bystander_is_not_waited_for(void **state)
{
	struct fake_engine *fake = *state;
	settling = (struct preview){ .feeds_back = true };
	map_add(&settling.bystanders, "vip", 0);
	map_add(&settling.bystanders, "db", 0);
	begin(fake, &n1_online, status(fake, ONLINE, "Starting", "n2"));
	schedule_start(fake, "db:1");
	fake_io_advance(fake->io, 3000);
	assert_int_equal(verdict, VERIFY_HOLDS);
	map_done(&settling.bystanders);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(an_idle_scheduler_ends_the_wait),
		FAKE_ENGINE_TEST(a_status_that_began_before_the_scheduler_was_idle_decides_nothing),
		FAKE_ENGINE_TEST(a_status_that_cannot_be_read_is_no_other_outcome),
		FAKE_ENGINE_TEST(an_operation_in_progress_is_waited_for),
		FAKE_ENGINE_TEST(a_start_that_has_only_begun_is_not_verified),
		FAKE_ENGINE_TEST(a_resource_that_is_starting_is_not_running_yet),
		FAKE_ENGINE_TEST(a_failed_start_is_not_verified),
		FAKE_ENGINE_TEST(a_demotion_that_has_only_begun_is_not_verified),
		FAKE_ENGINE_TEST(a_node_that_is_still_joining_is_waited_for),
		FAKE_ENGINE_TEST(a_node_that_never_joins_fails_at_the_limit),
		FAKE_ENGINE_TEST(a_move_after_the_dampening_is_reported),
		FAKE_ENGINE_TEST(the_dampening_does_not_use_up_the_limit),
		FAKE_ENGINE_TEST(a_later_transition_that_never_ends_is_not_verified),
		FAKE_ENGINE_TEST(the_recovery_of_a_bystander_is_not_waited_for),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
