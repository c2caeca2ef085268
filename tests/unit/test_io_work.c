/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Work in slices, beside what is read. */

#include <sys/resource.h>

#include "base/io/work.h"
#include "support/io_run.h"
#include "support/test.h"

#define SLICES 20

struct job {
	struct work *work; /* NULL once it has ended itself */
	size_t left; /* slices until it ends itself */
	size_t slices;
	const struct typed_answer *answer; /* or NULL: nothing is read */
	size_t pieces; /* that had come before its last slice */
};

static void slice(void *user, int64_t budget_us)
{
	struct job *job = user;
	assert_true(budget_us > 0);
	assert_non_null(job->work);
	job->slices++;
	if (job->answer != NULL)
		job->pieces = job->answer->pieces;
	if (--job->left > 0)
		return;
	work_end(job->work);
	job->work = NULL;
}

static bool is_over(void *arg)
{
	const struct job *job = arg;
	return job->work == NULL;
}

static void it_has_slices_until_it_ends(void **state)
{
	struct io_run *run = *state;
	struct job job = { .left = SLICES };
	job.work = work_begin(run->io, slice, &job);
	assert_int_equal(job.slices, 0); /* never from inside */
	run_until(run, is_over, &job);
	assert_int_equal(job.slices, SLICES);
}

static void two_take_turns(void **state)
{
	struct io_run *run = *state;
	struct job one = { .left = SLICES };
	struct job other = { .left = SLICES };
	one.work = work_begin(run->io, slice, &one);
	other.work = work_begin(run->io, slice, &other);
	run_until(run, is_over, &one);
	assert_true(other.slices >= SLICES - 1);
	run_until(run, is_over, &other);
}

static bool is_gone(void *arg)
{
	const struct typed_answer *answer = arg;
	return answer->job == NULL;
}

static void what_is_read_goes_on_beside_it(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	const char *argv[4];
	struct request flood = shell("exec cat /dev/zero", argv);
	ask(run, &answer, &flood);
	answer.stop_after = SLICES;
	struct job job = { .left = SIZE_MAX, .answer = &answer };
	job.work = work_begin(run->io, slice, &job);
	run_until(run, is_gone, &answer);
	assert_true(job.slices >= SLICES / 2);
	assert_true(job.pieces >= SLICES / 2);
	work_end(job.work);
	typed_answer_done(&answer);
}

static void it_can_be_ended_before_its_first_slice(void **state)
{
	struct io_run *run = *state;
	struct job job = { .left = SLICES };
	struct typed_answer answer = { 0 };
	work_end(work_begin(run->io, slice, &job));
	work_end(NULL);
	run_script(run, &answer, "echo");
	assert_int_equal(job.slices, 0);
	typed_answer_done(&answer);
}

/* A shortage that passes is no reason to end. */
static void it_needs_no_descriptor(void **state)
{
	struct io_run *run = *state;
	struct rlimit saved;
	assert_int_equal(getrlimit(RLIMIT_NOFILE, &saved), 0);
	struct rlimit none = saved;
	none.rlim_cur = 0;
	struct job job = { .left = SLICES };
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &none), 0);
	job.work = work_begin(run->io, slice, &job);
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &saved), 0);
	run_until(run, is_over, &job);
	assert_int_equal(job.slices, SLICES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(it_has_slices_until_it_ends, io_run_setup,
						io_run_teardown),
		cmocka_unit_test_setup_teardown(two_take_turns, io_run_setup, io_run_teardown),
		cmocka_unit_test_setup_teardown(what_is_read_goes_on_beside_it, io_run_setup,
						io_run_teardown),
		cmocka_unit_test_setup_teardown(it_can_be_ended_before_its_first_slice,
						io_run_setup, io_run_teardown),
		cmocka_unit_test_setup_teardown(it_needs_no_descriptor, io_run_setup,
						io_run_teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
