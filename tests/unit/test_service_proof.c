/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A service that an action interrupts must come back. */

#include "actions/commands/plan.h"
#include "actions/sandbox/preview.h"
#include "actions/service_proof.h"
#include "base/arena.h"
#include "base/text.h"
#include "support/fake_engine.h"
#include "support/test.h"

#define LIMIT_MS 60000

static struct service_proof *proof;
static const char *result;

static void on_done(void *user, const char *why, const char *held)
{
	struct fake_engine *fake = user;
	result = arena_strdup(fake->arena, text_or(why, "verified"));
}

/* For two seconds. */
static void serve(struct fake_engine *fake, const char *status, int errors)
{
	const char *stat =
		arena_printf(fake->arena,
			     "Name: HAProxy\nPid: 1\n\n# "
			     "pxname,svname,status,type,addr,stot,hrsp_2xx,hrsp_5xx,\n"
			     "web,s1,%s,2,192.0.2.1:80,%d,9,%d,\nweb,BACKEND,%s,1,,9,9,0,\n\n",
			     status, 9 + errors, errors, status);
	fake_io_reply(fake->io, "show stat", (struct fake_reply){ .output = stat });
	fake_io_advance(fake->io, 2000);
}

static void interrupt(struct fake_engine *fake)
{
	static const struct interruption outage = { .service = "web", .count = 1 };
	static const struct preview preview = { .traffic = { .outages = &outage, .count = 1 } };
	static const struct plan plan;
	fake_engine_add(fake, SECTION_HAPROXY, "lb=unix:/run/lb.sock");
	serve(fake, "UP", 0);
	fake_engine_start(fake);
	serve(fake, "UP", 0);
	proof = service_proof_new(engine_path(fake->engine), &plan, &preview);
	assert_non_null(proof);
	serve(fake, "DOWN", 0);
	result = "pending";
	service_proof_start(proof,
			    &(struct service_proof_options){ fake_io_get(fake->io), fake->engine,
							     LIMIT_MS, on_done, fake });
	fake_io_advance(fake->io, LIMIT_MS / 2);
	assert_string_equal(result, "pending");
}

static void assert_result(const char *prefix)
{
	service_proof_free(proof);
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		FAKE_ENGINE_TEST(a_service_that_returns_is_verified),
		FAKE_ENGINE_TEST(a_service_that_stays_down_fails),
		FAKE_ENGINE_TEST(a_service_that_returns_only_errors_fails),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
