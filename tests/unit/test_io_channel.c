/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* holter's end of a channel, with a stand-in that replies with the query's own words. */

#include "config.h"

#include <string.h>

#include "base/io/io_job.h"
#include "support/io_run.h"
#include "support/test.h"

static const char stand_in[] =
	"echo 0; printf '1\\nx'; while read id replies; do for r in $replies; do case $r in "
	"exit) exit 1;; raw:*) f=${r#raw:};; *) f=\"$id\t$r\";; esac; "
	"printf '%s\\n%s' ${#f} \"$f\"; done; done";

static struct typed_answer poll_with(struct io_run *run, const char *replies, bool times_out)
{
	static const char *const channel[] = { "sh", "-c", stand_in, NULL };
	const char *const query[] = { replies, NULL };
	const char *argv[4];
	struct request request = shell("printf command", argv);
	request.channel = channel;
	request.query = query;
	request.max_bytes = 10;
	if (times_out)
		return (struct typed_answer){ .outcome = io_run_time_out(run, &request) };
	return answer_to(run, &request);
}

static bool prints(struct io_run *run, const char *replies, const char *output)
{
	struct typed_answer answer = poll_with(run, replies, false);
	assert_int_equal(answer.outcome.exit_status, 0);
	const bool is_same = strcmp(answer.data.data, output) == 0;
	typed_answer_done(&answer);
	return is_same;
}

static struct outcome outcome_of(struct io_run *run, const char *replies)
{
	struct typed_answer answer = poll_with(run, replies, false);
	const struct outcome outcome = answer.outcome;
	typed_answer_done(&answer);
	return outcome;
}

/* Between queries, the channel is the only job. Its greeting is empty, so a byte follows it. */
static bool has_greeted(void *arg)
{
	const struct io *io = arg;
	return io->jobs->outcome.bytes > 0;
}

static void open_channel(struct io_run *run)
{
	assert_true(prints(run, "0channel", "command"));
	io_run_advance(run, 2999);
	assert_true(prints(run, "0channel", "command"));
	assert_int_equal(io_pending(run->io), 0);
	io_run_advance(run, 1);
	assert_true(prints(run, "0channel", "command"));
	assert_int_equal(io_pending(run->io), 1);
	run_until(run, has_greeted, run->io);
	assert_true(prints(run, "0channel", "channel"));
}

static void replies_become_outcomes(void **state)
{
	open_channel(*state);
	assert_true(prints(*state, "+a +b 0c 0late", "abc"));
	assert_true(prints(*state, "raw: raw:7 raw:x 0a", "a"));
	assert_true(prints(*state, "-", "command"));
	assert_true(prints(*state, "newer", "command"));
	assert_true(prints(*state, "0two\nlines", "command"));
	const struct outcome failed = outcome_of(*state, "1refused");
	assert_int_equal(failed.exit_status, 1);
	assert_string_equal(failed.stderr_text, "refused");
	assert_int_equal(outcome_of(*state, "+123456 +123456 0").transport, TRANSPORT_TOO_LARGE);
	assert_int_equal(outcome_of(*state, "+half -").transport, TRANSPORT_FAILED);
	assert_true(prints(*state, "exit", "command"));
}

static void a_silent_channel_is_closed(void **state)
{
	open_channel(*state);
	assert_int_equal(poll_with(*state, "", true).outcome.transport, TRANSPORT_TIMEOUT);
	assert_true(prints(*state, "", "command"));
	run_until_idle(*state);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(replies_become_outcomes, io_run_setup,
						io_run_teardown),
		cmocka_unit_test_setup_teardown(a_silent_channel_is_closed, io_run_setup,
						io_run_teardown),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
