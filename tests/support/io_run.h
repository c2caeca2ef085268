/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An io with real children and sockets, and the result of a request. Its clock is frozen, so no
 * timeout expires on a busy host: a test waits for a condition, and advances the clock itself. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include <qb/qbloop.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/error.h"
#include "base/io/io.h"
#include "base/io/request.h"

/* More than any answer takes, also under valgrind on a busy machine. */
#define WATCHDOG_MS 120000

/* Limits for requests that are not about limits. */
#define AMPLE_MS    50000
#define AMPLE_BYTES (64u << 20)

/* From SIGTERM to SIGKILL. */
#define KILL_AFTER_MS 1000

struct io_run {
	qb_loop_t *loop;
	struct io *io;
	struct clock_fake clock;
	bool is_frozen;
	char dir[64]; /* a private one, removed at the end */
	bool (*until)(void *arg);
	void *arg;
	bool ended;
	qb_loop_timer_handle looker;
};

/* Everything that a job said. */
struct typed_answer {
	struct io_run *run;
	struct io_job *job; /* NULL once it is gone */
	struct bytes data; /* all pieces; of frames "[LEN:BYTES]" each */
	size_t pieces;
	size_t largest; /* of the pieces */
	size_t stop_after; /* return false from this piece on; 0: never */
	bool starting; /* io_start() has not returned */
	bool done;
	struct outcome outcome;
};

/* Fixtures for cmocka: *state is a struct io_run. */
int io_run_setup(void **state);
int io_run_setup_read_only(void **state);
int io_run_teardown(void **state);

/* Freezes the clock at the real time, or returns to that. */
void io_run_freeze(struct io_run *run, bool is_frozen);

/* Advances the frozen clock and fires the timers that are due, but reads nothing. */
void io_run_advance(struct io_run *run, int64_t ms);

/* Advances it, and asserts that the request ends after exactly this time. */
void io_run_assert_ends_after(struct typed_answer *answer, int64_t ms);

/* Starts a request that never responds, and asserts that it times out on time. */
struct outcome io_run_time_out(struct io_run *run, const struct request *request);

/* Skips the test where "localhost" has no address: a small system can lack /etc/hosts. */
void io_run_need_localhost(void);

/* Starts a request; fails the test where it is refused. One for HTTP unfreezes the clock, because
 * libcurl's timers follow the real one. */
void ask(struct io_run *run, struct typed_answer *answer, const struct request *request);

/* The callbacks that ask() uses. */
extern const struct io_callbacks answer_callbacks;

/* Runs the loop until `until` is true or the answer is there; fails the test after WATCHDOG_MS. */
void run_until(struct io_run *run, bool (*until)(void *arg), void *arg);
void run_until_done(struct io_run *run, struct typed_answer *answer);

/* Until the request's output contains this text. */
void run_until_output(struct typed_answer *answer, const char *text);

/* Until a timer is due in exactly this time of the frozen clock. */
void run_until_timer(struct io_run *run, int64_t ms);

/* A count that grows with the work done, not with time; and its value when the newest running
 * request began, or 0. */
uint64_t io_run_progress(const struct io_run *run);
uint64_t io_run_newest_request(const struct io_run *run);

/* ask() and run_until_done(). */
void ask_and_wait(struct io_run *run, struct typed_answer *answer, const struct request *request);
struct typed_answer answer_to(struct io_run *run, const struct request *request);

/* Gives back what an answer holds. */
void typed_answer_done(struct typed_answer *answer);

/* A request for "/bin/sh -c SCRIPT"; `argv` has room for its words. */
struct request shell(const char *script, const char *argv[4]);

/* A request that sends a text to a socket ("unix:PATH", "tcp:HOST:PORT"); both are borrowed. */
struct request question(const char *target, const char *text);

/* Runs a script to its end. */
void run_script(struct io_run *run, struct typed_answer *answer, const char *script);

/* The number that a script printed first, alone on its line. */
pid_t printed_pid(const struct typed_answer *answer);

/* Waits, with the loop running, until no process has this number (or it is a zombie of somebody). */
void run_until_process_is_gone(struct io_run *run, pid_t pid);

/* Until the engine has neither jobs nor children. Skips the time from SIGTERM to SIGKILL. */
void run_until_idle(struct io_run *run);

/* "FOLDER/NAME" in a static buffer of the run's private directory. */
const char *in_folder(const struct io_run *run, const char *name, char *out, size_t size);

/* Writes a file, executable where `mode` says so. */
void write_file(const char *path, const void *data, size_t len, mode_t mode);
