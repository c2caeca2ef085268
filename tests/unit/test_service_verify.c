/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A service that an action interrupts must come back. */

#include <string.h>

#include "actions/commands/plan.h"
#include "actions/run.h"
#include "actions/sandbox/preview.h"
#include "actions/service_verify.h"
#include "base/arena.h"
#include "base/text.h"
#include "engine/simulation.h"
#include "support/fake_engine.h"
#include "support/test.h"

#define LIMIT_MS 60000

static struct service_verify *verify;
static const char *result;

static void on_done(void *user, const struct service_verify_result *found)
{
	struct fake_engine *fake = user;
	result = arena_strdup(fake->arena,
			      text_or(found->failure, text_or(found->unseen, "verified")));
}

/* Reports these totals for two seconds. */
static void report(struct fake_engine *fake, const char *status, int good, int errors, int rate)
{
	const char *stat =
		arena_printf(fake->arena,
			     "Name: HAProxy\nPid: 1\n\n# "
			     "pxname,svname,status,type,addr,stot,hrsp_2xx,hrsp_5xx,rate,\n"
			     "web,s1,%s,2,192.0.2.1:80,%d,%d,%d,,\nweb,BACKEND,%s,1,,9,9,0,%d,\n\n",
			     status, good + errors, good, errors, status, rate);
	fake_io_reply(fake->io, "show stat", (struct fake_reply){ .output = stat });
	fake_io_advance(fake->io, 2000);
}

static void serve(struct fake_engine *fake, const char *status, int errors)
{
	report(fake, status, 9, errors, errors > 0);
}

/* With these totals before the action. */
static void prepare(struct fake_engine *fake, int good, int errors)
{
	static const struct interruption outage = { .service = "web", .count = 1 };
	static const struct preview preview = { .traffic = { .outages = &outage, .count = 1 } };
	static const struct plan plan;
	fake_engine_add(fake, SECTION_HAPROXY, "lb=unix:/run/lb.sock");
	report(fake, "UP", good, errors, errors > 0);
	fake_engine_start(fake);
	report(fake, "UP", good, errors, errors > 0);
	verify = service_verify_new(engine_path(fake->engine), &plan, &preview);
	assert_non_null(verify);
}

static void start(struct fake_engine *fake)
{
	result = "pending";
	service_verify_start(verify,
			     &(struct service_verify_options){ fake_io_get(fake->io), fake->engine,
							       LIMIT_MS, on_done, fake });
	fake_io_advance(fake->io, 1);
}

static void begin(struct fake_engine *fake, const char *status, int errors, int rate)
{
	prepare(fake, 9, 0);
	report(fake, status, 9, errors, rate);
	start(fake);
}

static void interrupt(struct fake_engine *fake)
{
	begin(fake, "DOWN", 0, 0);
	fake_io_advance(fake->io, LIMIT_MS / 2);
	assert_string_equal(result, "pending");
}

static void assert_result(const char *prefix)
{
	service_verify_free(verify);
	if (!text_has_prefix(result, prefix))
		fail_msg("%s", result);
}

static void a_service_that_returns_is_verified(void **state)
{
	interrupt(*state);
	serve(*state, "UP", 0);
	assert_result("verified");
}

static void a_service_that_stays_down_fails(void **state)
{
	struct fake_engine *fake = *state;
	interrupt(fake);
	fake_io_advance(fake->io, LIMIT_MS);
	assert_result("web is down: ");
}

static void a_service_that_returns_only_errors_fails(void **state)
{
	interrupt(*state);
	for (int i = 1; i <= LIMIT_MS / 2000; i++)
		serve(*state, "UP", 10 * i);
	assert_result("web has failed ");
}

static void successes_from_before_the_action_prove_nothing(void **state)
{
	begin(*state, "UP", 0, 5);
	for (int i = 0; i < LIMIT_MS / 1000; i++)
		report(*state, "UP", 500, 10 * i, 5);
	assert_result("web has failed ");
}

static void most_responses_must_succeed(void **state)
{
	begin(*state, "UP", 1, 5);
	for (int i = 1; i < LIMIT_MS / 1000; i++)
		report(*state, "UP", 9 + 3 * i, 10 * i, 5);
	assert_result("web has failed ");
}

static void failures_may_last_until_the_health_checks_notice(void **state)
{
	begin(*state, "UP", 0, 5);
	for (int i = 1; i <= 4; i++)
		report(*state, "UP", 9 + 5 * i, 5 * i, 5);
	assert_string_equal(result, "pending");
	for (int i = 1; i <= 3; i++)
		report(*state, "UP", 29 + 10 * i, 20, 5);
	assert_result("verified");
}

static void usual_errors_neither_fail_nor_delay_it(void **state)
{
	begin(*state, "UP", 0, 50);
	report(*state, "UP", 109, 2, 50);
	report(*state, "UP", 209, 4, 50);
	assert_result("verified");
}

static void a_share_that_raises_the_alarm_fails(void **state)
{
	begin(*state, "UP", 0, 50);
	for (int i = 1; i < LIMIT_MS / 1000; i++)
		report(*state, "UP", 9 + 70 * i, 30 * i, 50);
	assert_result("web has failed ");
}

static void an_outage_before_the_action_is_not_usual(void **state)
{
	prepare(*state, 6000, 4000);
	start(*state);
	for (int i = 1; i < LIMIT_MS / 1000; i++)
		report(*state, "UP", 6000 + 2 * i, 4000 + 3 * i, 2);
	assert_result("web has failed ");
}

static void a_service_out_of_sight_is_not_verified(void **state)
{
	struct fake_engine *fake = *state;
	interrupt(fake);
	fake_io_reply(fake->io, "show stat",
		      (struct fake_reply){ .output = "Permission denied\n" });
	fake_io_advance(fake->io, 4000);
	assert_result("holter cannot read the HAProxy that serves web");
}

/* The action starts the only HAProxy, and has no forecast for its services. */
static void begin_blind(struct fake_engine *fake)
{
	static struct preview_change start_of_haproxy;
	static const struct preview preview = { .changes = { .items = &start_of_haproxy,
							     .count = 1 } };
	static const struct plan plan;
	fake_engine_add(fake, SECTION_HAPROXY, "lb=unix:/run/lb.sock");
	fake_io_reply(fake->io, "show stat",
		      (struct fake_reply){ .output = "Permission denied\n" });
	fake_engine_start(fake);
	fake_io_advance(fake->io, 100);
	verify = service_verify_new(engine_path(fake->engine), &plan, &preview);
	assert_non_null(verify);
}

static void an_haproxy_that_comes_into_sight_verifies_its_services(void **state)
{
	begin_blind(*state);
	start(*state);
	serve(*state, "UP", 0);
	serve(*state, "UP", 0);
	assert_result("verified");
}

static void an_haproxy_that_stays_out_of_sight_verifies_nothing(void **state)
{
	struct fake_engine *fake = *state;
	begin_blind(fake);
	start(fake);
	fake_io_advance(fake->io, 4000);
	assert_result("holter could not read HAProxy");
}

static void a_service_that_is_down_at_first_sight_is_named(void **state)
{
	struct fake_engine *fake = *state;
	begin_blind(fake);
	start(fake);
	serve(fake, "DOWN", 5);
	fake_io_advance(fake->io, LIMIT_MS / 4);
	assert_non_null(strstr(result, "; holter could not see it before the action"));
	assert_result("web is down: ");
}

static void a_drained_server_is_no_failure_of_a_start(void **state)
{
	static const char stat[] = "Name: HAProxy\nPid: 1\n\n# pxname,svname,status,type,\n"
				   "web,s1,DOWN,2,\nweb,s2,DRAIN,2,\nweb,BACKEND,DOWN,1,\n\n";
	struct fake_engine *fake = *state;
	struct plan plan = { .arena = arena_new() };
	fake_engine_add(fake, SECTION_HAPROXY, "lb=unix:/run/lb.sock");
	fake_io_reply(fake->io, "show stat", (struct fake_reply){ .output = stat });
	fake_engine_start(fake);
	fake_io_advance(fake->io, 2000);
	plan_expect(&plan, &(struct condition){
				   .kind = CONDITION_FRONTEND, .name = "web", .wanted = true });
	verify = service_verify_new(engine_path(fake->engine), &plan, NULL);
	vec_done(&plan.expected);
	arena_free(plan.arena);
	result = "pending";
	service_verify_start(verify,
			     &(struct service_verify_options){ fake_io_get(fake->io), fake->engine,
							       LIMIT_MS, on_done, fake });
	fake_io_advance(fake->io, 1);
	assert_result("verified");
}

static void observe(struct fake_engine *fake, const char *last_status)
{
	prepare(fake, 9, 0);
	for (int good = 20; good <= 50; good += 10) {
		report(fake, good == 50 ? last_status : "UP", good, 0, 5);
		service_verify_observe(verify, engine_path(fake->engine));
	}
	report(fake, "UP", 50, 0, 5);
	start(fake);
}

static void responses_during_the_last_step_count(void **state)
{
	observe(*state, "UP");
	assert_result("verified");
}

static void responses_from_before_an_outage_do_not_count(void **state)
{
	observe(*state, "DOWN");
	assert_result("pending");
}

static void an_idle_service_is_verified_at_once(void **state)
{
	begin(*state, "UP", 1, 0);
	assert_result("verified");
}

static void note_line(void *user, const char *text)
{
	*(int *)user += text_has_prefix(text, "stopped waiting");
}

static void ignore_result(void *user, const struct action_result *ended)
{
}

/* These statistics have no count of sessions, so neither wait ends early. */
static void the_servers_of_a_restart_share_one_wait_for_their_sessions(void **state)
{
	static const struct simulation without_journal;
	static const struct condition idle = {
		.kind = CONDITION_SERVER_IDLE, .instance = "lb", .place = "web", .name = "s1"
	};
	struct fake_engine *fake = *state;
	struct plan plan = { .arena = fake->arena };
	int expired = 0;
	plan_wait(&plan, "first", &idle, LIMIT_MS)->go_on = true;
	plan_wait(&plan, "second", &idle, LIMIT_MS)->go_on = true;
	fake_engine_add(fake, SECTION_HAPROXY, "lb=unix:/run/lb.sock");
	serve(fake, "MAINT", 0);
	fake_engine_start(fake);
	struct action_run *run = action_run_new(&(struct action_options){
		.io = fake_io_get(fake->io),
		.engine = fake->engine,
		.simulation = &without_journal,
		.plan = &plan,
		.progress = note_line,
		.done = ignore_result,
		.user = &expired,
	});
	fake_io_advance(fake->io, LIMIT_MS - 2000);
	assert_int_equal(expired, 0);
	fake_io_advance(fake->io, 4000);
	assert_int_equal(expired, 2);
	action_run_free(run);
	vec_done(&plan.steps);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(a_service_that_returns_is_verified),
		FAKE_ENGINE_TEST(a_service_that_stays_down_fails),
		FAKE_ENGINE_TEST(a_service_that_returns_only_errors_fails),
		FAKE_ENGINE_TEST(successes_from_before_the_action_prove_nothing),
		FAKE_ENGINE_TEST(most_responses_must_succeed),
		FAKE_ENGINE_TEST(failures_may_last_until_the_health_checks_notice),
		FAKE_ENGINE_TEST(usual_errors_neither_fail_nor_delay_it),
		FAKE_ENGINE_TEST(a_share_that_raises_the_alarm_fails),
		FAKE_ENGINE_TEST(an_outage_before_the_action_is_not_usual),
		FAKE_ENGINE_TEST(a_service_out_of_sight_is_not_verified),
		FAKE_ENGINE_TEST(an_haproxy_that_comes_into_sight_verifies_its_services),
		FAKE_ENGINE_TEST(an_haproxy_that_stays_out_of_sight_verifies_nothing),
		FAKE_ENGINE_TEST(a_service_that_is_down_at_first_sight_is_named),
		FAKE_ENGINE_TEST(a_drained_server_is_no_failure_of_a_start),
		FAKE_ENGINE_TEST(responses_during_the_last_step_count),
		FAKE_ENGINE_TEST(responses_from_before_an_outage_do_not_count),
		FAKE_ENGINE_TEST(an_idle_service_is_verified_at_once),
		FAKE_ENGINE_TEST(the_servers_of_a_restart_share_one_wait_for_their_sessions),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
