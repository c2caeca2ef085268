/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Files, FIFOs and standard input. */

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/mem.h"
#include "base/text.h"
#include "support/io_run.h"
#include "support/test.h"

static struct request read_file(const char *path)
{
	return (struct request){ .kind = REQUEST_FILE,
				 .target = path,
				 .timeout_ms = AMPLE_MS,
				 .max_bytes = AMPLE_BYTES };
}

/* A file of `size` bytes in which each piece of 8 tells where it is. */
static char *make_large_file(const char *path, size_t size)
{
	char *content = xcalloc(size + 16, 1);
	for (size_t i = 0; i < size; i += 8)
		snprintf(content + i, 9, "%07zu ", i / 8 % 10000000);
	write_file(path, content, size, 0600);
	return content;
}

static void a_file_is_read_whole_in_small_pieces(void **state)
{
	struct io_run *run = *state;
	char path[128];
	const size_t size = 1000003;
	in_folder(run, "large", path, sizeof(path));
	char *content = make_large_file(path, size);
	struct request request = read_file(path);
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.bytes, size);
	assert_int_equal(answer.outcome.exit_status, -1);
	assert_int_equal(answer.outcome.http_status, 0);
	assert_string_equal(answer.outcome.reason, "");
	assert_int_equal(answer.data.len, size);
	assert_memory_equal(answer.data.data, content, size);
	assert_true(answer.largest <= 65536);
	assert_int_equal(answer.outcome.took_ms, 0);
	typed_answer_done(&answer);
	free(content);
}

static void the_limit_is_what_may_come_and_no_byte_more(void **state)
{
	struct io_run *run = *state;
	char path[128];
	in_folder(run, "ten", path, sizeof(path));
	write_file(path, "0123456789", 10, 0600);
	struct request request = read_file(path);
	request.max_bytes = 10;
	struct typed_answer fits = { 0 };
	ask_and_wait(run, &fits, &request);
	assert_int_equal(fits.outcome.transport, TRANSPORT_OK);
	assert_int_equal(fits.outcome.bytes, 10);
	typed_answer_done(&fits);

	request.max_bytes = 9;
	struct typed_answer exceeds = { 0 };
	ask_and_wait(run, &exceeds, &request);
	assert_int_equal(exceeds.outcome.transport, TRANSPORT_TOO_LARGE);
	assert_string_equal(exceeds.outcome.reason, "more than 9 bytes");
	assert_int_equal(exceeds.pieces, 0);
}

static void an_endless_device_is_too_large(void **state)
{
	struct io_run *run = *state;
	struct request request = read_file("/dev/zero");
	request.max_bytes = 1000000;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TOO_LARGE);
	assert_true(answer.data.len <= 1000000);
	typed_answer_done(&answer);
}

static void empty_files_are_read(void **state)
{
	struct io_run *run = *state;
	char path[128];
	in_folder(run, "empty", path, sizeof(path));
	write_file(path, "", 0, 0600);
	const char *const paths[] = { path, "/dev/null" };
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		struct request request = read_file(paths[i]);
		struct typed_answer answer = answer_to(run, &request);
		assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
		assert_int_equal(answer.outcome.bytes, 0);
		assert_int_equal(answer.pieces, 0);
	}
}

static void what_cannot_be_read_says_why(void **state)
{
	struct io_run *run = *state;
	char missing[128];
	char path[100];
	in_folder(run, "missing", missing, sizeof(missing));
	in_folder(run, "socket", path, sizeof(path));
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	snprintf(address.sun_path, sizeof(address.sun_path), "%s", path);
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	const void *name = &address;
	assert_int_equal(bind(fd, name, sizeof(address)), 0);

	const struct {
		const char *path;
		const char *says;
	} cases[] = {
		{ missing, "No such file or directory" },
		{ run->dir, "Is a directory" },
		{ path, "it is a socket" },
		{ "/dev/full", "it is a device" },
		{ "/dev/tty", "it is a device" },
		{ "/proc/self/mem", "error" },
		{ "/dev/null/x", "Not a directory" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct request request = read_file(cases[i].path);
		struct typed_answer answer = answer_to(run, &request);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		if (strstr(answer.outcome.reason, cases[i].says) == NULL)
			fail_msg("%s: \"%s\"", cases[i].path, answer.outcome.reason);
		assert_int_equal(answer.pieces, 0);
	}
	close(fd);
}

static void a_hostile_name_is_made_harmless_in_the_reason(void **state)
{
	struct io_run *run = *state;
	struct request request = read_file("/nowhere/\033[2J\n\xff");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_true(text_is_clean(answer.outcome.reason));
	assert_non_null(strstr(answer.outcome.reason, "No such file"));
}

static void a_fifo_without_a_writer_ends_at_the_deadline(void **state)
{
	struct io_run *run = *state;
	char path[128];
	in_folder(run, "fifo", path, sizeof(path));
	assert_int_equal(mkfifo(path, 0600), 0);
	struct request request = read_file(path);
	request.timeout_ms = 100;
	const struct outcome outcome = io_run_time_out(run, &request);
	assert_string_equal(outcome.reason, "timed out after 100ms (waiting for data)");
}

static bool has_a_piece(void *arg)
{
	const struct typed_answer *answer = arg;
	return answer->pieces > 0;
}

static void a_fifo_is_read_until_its_writer_closes(void **state)
{
	struct io_run *run = *state;
	char path[128];
	in_folder(run, "fifo", path, sizeof(path));
	assert_int_equal(mkfifo(path, 0600), 0);
	struct request request = read_file(path);
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	int fd = open(path, O_WRONLY | O_NONBLOCK | O_CLOEXEC);
	assert_int_not_equal(fd, -1);
	assert_int_equal(write(fd, "one ", 4), 4);
	run_until(run, has_a_piece, &answer);
	assert_false(answer.done);
	assert_int_equal(write(fd, "two", 3), 3);
	close(fd);
	run_until_done(run, &answer);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "one two");
	typed_answer_done(&answer);
}

/* Puts `fd` in the place of standard input while "-" is read. */
static void read_standard_input(struct io_run *run, int fd, struct typed_answer *answer)
{
	int saved = fcntl(STDIN_FILENO, F_DUPFD_CLOEXEC, 10);
	assert_int_equal(dup2(fd, STDIN_FILENO), STDIN_FILENO);
	struct request request = read_file("-");
	ask(run, answer, &request);
	run_until_done(run, answer);
	if (saved != -1) {
		assert_int_equal(dup2(saved, STDIN_FILENO), STDIN_FILENO);
		close(saved);
	} else {
		close(STDIN_FILENO);
	}
}

static void standard_input_is_read_whatever_it_is(void **state)
{
	struct io_run *run = *state;
	char path[128];
	in_folder(run, "input", path, sizeof(path));
	write_file(path, "from a file", 11, 0600);
	int file = open(path, O_RDONLY | O_CLOEXEC);
	struct typed_answer of_file = { 0 };
	read_standard_input(run, file, &of_file);
	assert_int_equal(of_file.outcome.transport, TRANSPORT_OK);
	assert_string_equal(of_file.data.data, "from a file");
	typed_answer_done(&of_file);
	close(file);

	int fds[2];
	assert_int_equal(pipe2(fds, O_CLOEXEC), 0);
	assert_int_equal(write(fds[1], "from a pipe", 11), 11);
	close(fds[1]);
	struct typed_answer of_pipe = { 0 };
	read_standard_input(run, fds[0], &of_pipe);
	assert_string_equal(of_pipe.data.data, "from a pipe");
	/* It is the shell's too: reading it does not make it non-blocking. */
	assert_int_equal(fcntl(fds[0], F_GETFL) & O_NONBLOCK, 0);
	typed_answer_done(&of_pipe);
	close(fds[0]);

	int null = open("/dev/null", O_RDONLY | O_CLOEXEC);
	struct typed_answer of_null = { 0 };
	read_standard_input(run, null, &of_null);
	assert_int_equal(of_null.outcome.transport, TRANSPORT_OK);
	assert_int_equal(of_null.outcome.bytes, 0);
	close(null);
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(a_file_is_read_whole_in_small_pieces),
		IO_TEST(the_limit_is_what_may_come_and_no_byte_more),
		IO_TEST(an_endless_device_is_too_large),
		IO_TEST(empty_files_are_read),
		IO_TEST(what_cannot_be_read_says_why),
		IO_TEST(a_hostile_name_is_made_harmless_in_the_reason),
		IO_TEST(a_fifo_without_a_writer_ends_at_the_deadline),
		IO_TEST(a_fifo_is_read_until_its_writer_closes),
		IO_TEST(standard_input_is_read_whatever_it_is),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
