/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/io_run.h"

#include <fcntl.h>
#include <ftw.h>
#include <netdb.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/io/io_job.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/num.h"
#include "support/fake_clock.h"
#include "support/test.h"

/* How often run_until() looks, where no answer wakes it. libqb spins through a timer's last millisecond. */
#define LOOK_MS 20

void io_run_freeze(struct io_run *run, bool is_frozen)
{
	clock_use_fake(NULL);
	run->clock.mono_us = clock_mono_us();
	run->clock.wall_ahead_us = clock_wall_ms() * 1000 - run->clock.mono_us;
	run->is_frozen = is_frozen;
	if (is_frozen)
		clock_use_fake(&run->clock);
}

void io_run_advance(struct io_run *run, int64_t ms)
{
	assert_true(run->is_frozen);
	fake_clock_advance(&run->clock, run->io, ms);
}

void io_run_assert_ends_after(struct typed_answer *answer, int64_t ms)
{
	io_run_advance(answer->run, ms - 1);
	assert_false(answer->done);
	io_run_advance(answer->run, 1);
	assert_true(answer->done);
}

struct outcome io_run_time_out(struct io_run *run, const struct request *request)
{
	struct typed_answer answer = { 0 };
	ask(run, &answer, request);
	io_run_assert_ends_after(&answer, request->timeout_ms);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TIMEOUT);
	assert_int_equal(answer.outcome.took_ms, request->timeout_ms);
	return answer.outcome;
}

static int setup(void **state, bool read_only)
{
	static bool logging;
	if (!logging)
		log_init();
	logging = true;
	struct io_run *run = xcalloc(1, sizeof(*run));
	snprintf(run->dir, sizeof(run->dir), "/tmp/holter-test-io-XXXXXX");
	if (mkdtemp(run->dir) == NULL)
		return -1;
	run->loop = qb_loop_create();
	run->io = io_new(run->loop, read_only);
	io_run_freeze(run, true);
	*state = run;
	return 0;
}

int io_run_setup(void **state)
{
	return setup(state, false);
}

int io_run_setup_read_only(void **state)
{
	return setup(state, true);
}

void io_run_need_localhost(void)
{
	struct addrinfo *found = NULL;
	if (getaddrinfo("localhost", NULL, NULL, &found) != 0) {
		print_message("localhost does not resolve here\n");
		skip();
	}
	freeaddrinfo(found);
}

static int remove_one(const char *path, const struct stat *st, int type, struct FTW *where)
{
	(void)st;
	(void)type;
	(void)where;
	return remove(path);
}

int io_run_teardown(void **state)
{
	struct io_run *run = *state;
	io_run_freeze(run, false);
	/* io_free() waits for whole process groups, and a container's init may be slow to reap
	 * their orphans. These two make them vanish at once. */
	prctl(PR_SET_CHILD_SUBREAPER, 1);
	signal(SIGCHLD, SIG_IGN);
	io_free(run->io);
	signal(SIGCHLD, SIG_DFL);
	prctl(PR_SET_CHILD_SUBREAPER, 0);
	qb_loop_destroy(run->loop);
	nftw(run->dir, remove_one, 8, FTW_DEPTH | FTW_PHYS);
	free(run);
	return 0;
}

static void check_not_starting(const struct typed_answer *answer)
{
	assert_false(answer->starting);
	assert_false(answer->done);
}

static bool on_piece(struct typed_answer *answer, size_t len)
{
	check_not_starting(answer);
	answer->pieces++;
	if (len > answer->largest)
		answer->largest = len;
	if (answer->stop_after == 0 || answer->pieces < answer->stop_after)
		return true;
	answer->job = NULL;
	return false;
}

static bool on_data(void *user, const char *data, size_t len)
{
	struct typed_answer *answer = user;
	assert_true(len > 0);
	bytes_append(&answer->data, data, len);
	return on_piece(answer, len);
}

static bool on_frame(void *user, const char *data, size_t len)
{
	struct typed_answer *answer = user;
	bytes_printf(&answer->data, "[%zu:", len);
	bytes_append(&answer->data, data, len);
	bytes_append_string(&answer->data, "]");
	return on_piece(answer, len);
}

static void on_done(void *user, const struct outcome *outcome)
{
	struct typed_answer *answer = user;
	check_not_starting(answer);
	answer->done = true;
	answer->job = NULL;
	answer->outcome = *outcome;
	if (answer->run->until == NULL || answer->run->until(answer->run->arg)) {
		answer->run->ended = true;
		qb_loop_stop(answer->run->loop);
	}
}

const struct io_callbacks answer_callbacks = { .data = on_data,
					       .frame = on_frame,
					       .done = on_done };

void ask(struct io_run *run, struct typed_answer *answer, const struct request *request)
{
	struct error err;
	if (request->kind == REQUEST_HTTP)
		io_run_freeze(run, false);
	answer->run = run;
	answer->starting = true;
	answer->job = io_start(run->io, request, &answer_callbacks, answer, &err);
	answer->starting = false;
	if (answer->job == NULL)
		fail_msg("refused: %s", err.text);
}

static void look(void *user)
{
	struct io_run *run = user;
	if (run->until(run->arg)) {
		run->ended = true;
		qb_loop_stop(run->loop);
		return;
	}
	qb_loop_timer_add(run->loop, QB_LOOP_LOW, LOOK_MS * 1000000ull, run, look, &run->looker);
}

static void watchdog(void *user)
{
	struct io_run *run = user;
	qb_loop_stop(run->loop);
}

void run_until(struct io_run *run, bool (*until)(void *arg), void *arg)
{
	qb_loop_timer_handle dog;
	if (until(arg))
		return;
	run->until = until;
	run->arg = arg;
	run->ended = false;
	qb_loop_timer_add(run->loop, QB_LOOP_HIGH, WATCHDOG_MS * 1000000ull, run, watchdog, &dog);
	qb_loop_timer_add(run->loop, QB_LOOP_LOW, LOOK_MS * 1000000ull, run, look, &run->looker);
	qb_loop_run(run->loop);
	qb_loop_timer_del(run->loop, dog);
	qb_loop_timer_del(run->loop, run->looker);
	run->until = NULL;
	if (!run->ended)
		fail_msg("still waiting after %d s", WATCHDOG_MS / 1000);
}

static bool is_done(void *arg)
{
	const struct typed_answer *answer = arg;
	return answer->done;
}

void run_until_done(struct io_run *run, struct typed_answer *answer)
{
	run_until(run, is_done, answer);
}

struct awaited_output {
	const struct bytes *output;
	const char *text;
};

static bool has_output(void *arg)
{
	const struct awaited_output *awaited = arg;
	return awaited->output->len > 0 && strstr(awaited->output->data, awaited->text) != NULL;
}

void run_until_output(struct typed_answer *answer, const char *text)
{
	run_until(answer->run, has_output, &(struct awaited_output){ &answer->data, text });
}

static bool has_timer(void *arg)
{
	const struct timer *awaited = arg;
	VEC_FOREACH (struct timer *const, timer, &awaited->io->timers) {
		if ((*timer)->due_us == awaited->due_us)
			return true;
	}
	return false;
}

void run_until_timer(struct io_run *run, int64_t ms)
{
	struct timer awaited = { .io = run->io, .due_us = clock_mono_us() + ms * 1000 };
	run_until(run, has_timer, &awaited);
}

uint64_t io_run_progress(const struct io_run *run)
{
	return run->io->timers_started;
}

uint64_t io_run_newest_request(const struct io_run *run)
{
	return run->io->jobs == NULL ? 0 : run->io->jobs->timer.number;
}

void ask_and_wait(struct io_run *run, struct typed_answer *answer, const struct request *request)
{
	ask(run, answer, request);
	run_until_done(run, answer);
}

struct typed_answer answer_to(struct io_run *run, const struct request *request)
{
	struct typed_answer answer = { 0 };
	ask_and_wait(run, &answer, request);
	return answer;
}

void typed_answer_done(struct typed_answer *answer)
{
	bytes_done(&answer->data);
}

struct request shell(const char *script, const char *argv[4])
{
	argv[0] = "/bin/sh";
	argv[1] = "-c";
	argv[2] = script;
	argv[3] = NULL;
	return (struct request){ .kind = REQUEST_COMMAND,
				 .argv = argv,
				 .timeout_ms = AMPLE_MS,
				 .max_bytes = AMPLE_BYTES };
}

/* A zombie whose parent does not wait (an init that is none, in a container) counts as gone. */
static bool is_gone(void *arg)
{
	const pid_t *pid = arg;
	char path[64];
	char line[256] = "";
	snprintf(path, sizeof(path), "/proc/%d/stat", (int)*pid);
	FILE *file = fopen(path, "re");
	if (file == NULL)
		return true;
	bool readable = fgets(line, sizeof(line), file) != NULL;
	fclose(file);
	const char *state = strrchr(line, ')');
	return !readable || (state != NULL && state[1] == ' ' && state[2] == 'Z');
}

void run_until_process_is_gone(struct io_run *run, pid_t pid)
{
	run_until(run, is_gone, &pid);
}

static bool is_idle(void *arg)
{
	const struct io_run *run = arg;
	return io_pending(run->io) == 0;
}

static bool has_no_jobs(void *arg)
{
	const struct io_run *run = arg;
	return run->io->job_count == 0;
}

void run_until_idle(struct io_run *run)
{
	run_until(run, has_no_jobs, run);
	if (run->is_frozen)
		io_run_advance(run, KILL_AFTER_MS);
	run_until(run, is_idle, run);
}

const char *in_folder(const struct io_run *run, const char *name, char *out, size_t size)
{
	int len = snprintf(out, size, "%s/%s", run->dir, name);
	assert_true(len > 0 && (size_t)len < size);
	return out;
}

void write_file(const char *path, const void *data, size_t len, mode_t mode)
{
	int fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, mode);
	assert_int_not_equal(fd, -1);
	const char *bytes = data;
	while (len > 0) {
		ssize_t n = write(fd, bytes, len);
		assert_true(n > 0);
		bytes += n;
		len -= (size_t)n;
	}
	assert_int_equal(close(fd), 0);
}

struct request question(const char *target, const char *text)
{
	return (struct request){ .kind = REQUEST_SOCKET,
				 .target = target,
				 .payload = text,
				 .payload_len = strlen(text),
				 .timeout_ms = AMPLE_MS,
				 .max_bytes = AMPLE_BYTES };
}

void run_script(struct io_run *run, struct typed_answer *answer, const char *script)
{
	const char *argv[4];
	struct request request = shell(script, argv);
	ask_and_wait(run, answer, &request);
}

pid_t printed_pid(const struct typed_answer *answer)
{
	char text[32];
	int64_t pid = 0;
	assert_non_null(answer->data.data);
	snprintf(text, sizeof(text), "%.*s", (int)strcspn(answer->data.data, "\n"),
		 answer->data.data);
	assert_true(num_i64(text, 2, INT32_MAX, &pid));
	return (pid_t)pid;
}
