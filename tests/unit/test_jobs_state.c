/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A job resumes after an upgrade that has only reworded it. */

#include <stdint.h>
#include <string.h>

#include "actions/jobs/consent.h"
#include "actions/jobs/job.h"
#include "actions/jobs/state.h"
#include "base/arena.h"
#include "base/attr.h"
#include "support/test.h"

static void every_released_job_resumes_at_its_stage(UNUSED void **state)
{
	static const char *const released[][2] = {
		{ "patch", "6ce00def8746e07a" },           { "drill", "60486ab0c340276f" },
		{ "restart", "1f7b5174c8ad2f1d" },         { "recover-quorum", "110fe52ca1f1b3be" },
		{ "recover-fencing", "5ef4d3dce54e3afa" }, { "recover-node", "5eec3f9e2dd90179" },
		{ "recover-stop", "39909d5f8d1e6631" },    { "recover-galera", "8049cdbfd950a711" },
		{ "recover-drbd", "0dc128536cddae8e" },    { "recover-hana", "91b37286e1922bd0" },
		{ "recover-pgsql", "a2fb83f8fff02123" },   { "recover-paf", "90bdf806655fe6dd" },
		{ "recover-mysql", "6818dae0bd2f1ade" },   { "patch", "fa029be726e24520" },
		{ "drill", "aa4802c1dca87aa0" },           { "recover-drbd", "fc180fbd4d165d28" },
		{ "recover-hana", "6717997608f0ba67" },    { "recover-pgsql", "4bd6979bccef3e04" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(released); i++) {
		struct error err;
		struct job_state read;
		job_state_init(&read);
		const char *copy =
			arena_printf(read.arena, "name\t%s\nowner\t1.2.3\ndigest\t%s\nstage\t1\n",
				     released[i][0], released[i][1]);
		assert_true(job_state_read_text(&read, copy, strlen(copy), &err));
		if (job_of_state(&read, NULL, 0, &err) == NULL)
			fail_msg("%s", err.text);
		assert_int_equal(read.stage, 1);
		job_state_done(&read);
	}
}

static void no_job_runs_a_command_that_discards_data(UNUSED void **state)
{
	static const char *const words[] = { "--discard-my-data", "{register}", "pg_rewind -" };
	for (size_t i = 0; i < job_count(); i++) {
		const struct job *job = job_at(i);
		for (const struct job_stage *s = job->stages; s < job->stages + job->stage_count;
		     s++) {
			for (size_t k = 0; k < ARRAY_SIZE(words); k++) {
				assert_true(s->kind != JOB_RUN ||
					    strstr(s->words, words[k]) == NULL);
				/* --yes answers a question without a sentence. */
				if (s->shows != NULL && strstr(s->shows, words[k]) != NULL)
					assert_non_null(s->sentence);
			}
		}
	}
}

static uint64_t digest_of(enum job_stage_kind kind, const char *words, bool is_configured)
{
	const struct job_stage stage = { .kind = kind, .words = words };
	const struct job job = {
		.name = "j", .stages = &stage, .stage_count = 1, .is_configured = is_configured
	};
	return job_digest(&job);
}

static void only_the_questions_of_built_in_jobs_may_change(UNUSED void **state)
{
	assert_int_equal(digest_of(JOB_ASK, "a", false), digest_of(JOB_ASK, "b", false));
	assert_int_not_equal(digest_of(JOB_ASK, "a", true), digest_of(JOB_ASK, "b", true));
	assert_int_not_equal(digest_of(JOB_RUN, "a", false), digest_of(JOB_RUN, "b", false));
}

static void consent_does_not_reach_past_a_confirmation_of_data_loss(UNUSED void **state)
{
	const struct job *job = job_find("recover-hana", NULL, 0, NULL);
	struct job_state own;
	struct job_state stored;
	job_state_init(&own);
	job_state_init(&stored);
	own.name = job->name;
	job_value_set(&own.values, "register", "hdbnsutil");
	while (job->stages[own.stage].sentence == NULL)
		own.stage++;
	job_state_copy(&stored, &own);
	assert_true(job_consent_is_given(job, &stored, &own, NULL));
	stored.stage++;
	assert_false(job_consent_is_given(job, &stored, &own, &stored.values));
	own.stage++;
	assert_true(job_consent_is_given(job, &stored, &own, NULL));
	job_value_set(&stored.values, JOB_NODE, "other");
	assert_false(job_consent_is_given(job, &stored, &own, NULL));
	job_state_done(&own);
	job_state_done(&stored);
}

static void control_characters_hide_nothing_of_a_stored_command(UNUSED void **state)
{
	struct job_state stored;
	struct vec lines = { 0 };
	job_state_init(&stored);
	job_value_set(&stored.values, "run", "id\r\033[2K#\nls");
	assert_true(job_consent_lines(job_find("patch", NULL, 0, NULL), &stored, stored.arena,
				      &lines, NULL));
	assert_int_equal(lines.count, 1);
	assert_string_equal(*(const char **)lines.items, "  run: id\\x0d\\x1b[2K#\n    ls");
	vec_done(&lines);
	job_state_done(&stored);
}

static void operator_commands_need_consent_too(UNUSED void **state)
{
	const struct job_state none = { .name = NULL };
	const struct job *fencing = job_find("recover-fencing", NULL, 0, NULL);
	struct job_state stored;
	struct vec lines = { 0 };
	job_state_init(&stored);
	job_value_set(&stored.values, JOB_NODE, "n1");
	assert_true(job_consent_is_given(fencing, &stored, &none, NULL));
	stored.stage++;
	assert_false(job_consent_is_given(fencing, &stored, &none, NULL));
	assert_true(job_consent_lines(fencing, &stored, stored.arena, &lines, NULL));
	assert_string_equal(*(const char **)lines.items, "  confirmed earlier: n1 is off");
	job_value_set(&stored.values, "service", "db");
	assert_false(
		job_consent_is_given(job_find("restart", NULL, 0, NULL), &stored, &none, NULL));
	vec_done(&lines);
	job_state_done(&stored);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(operator_commands_need_consent_too),
		cmocka_unit_test(control_characters_hide_nothing_of_a_stored_command),
		cmocka_unit_test(consent_does_not_reach_past_a_confirmation_of_data_loss),
		cmocka_unit_test(every_released_job_resumes_at_its_stage),
		cmocka_unit_test(no_job_runs_a_command_that_discards_data),
		cmocka_unit_test(only_the_questions_of_built_in_jobs_may_change),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
