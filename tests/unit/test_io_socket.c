/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Questions over UNIX and TCP sockets, and the names of hosts. */

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "support/io_run.h"
#include "support/serve.h"
#include "support/test.h"

#define LARGE 3000000

static struct server on_tcp; /* obeys words */
static struct server on_tcp6; /* the same, where there is IPv6 */
static struct server on_unix; /* the same */
static struct server rude; /* closes before it has heard anything */
static char folder[64];
static char unix_target[128];
static char tcp_target[64];

/* Does what the first line of the question says. */
static void obey(int fd, unsigned number)
{
	static char large[LARGE];
	char word[64];
	(void)number;
	if (!serve_read(fd, "\n", word, sizeof(word)))
		return;
	if (strcmp(word, "hello\n") == 0) {
		serve_text(fd, "hello yourself\n\n");
	} else if (strcmp(word, "silence\n") == 0) {
		return;
	} else if (strcmp(word, "hang\n") == 0) {
		serve_text(fd, "some");
		serve_hang(fd);
	} else if (strcmp(word, "reset\n") == 0) {
		serve_text(fd, "some");
		serve_reset(fd);
	} else if (strcmp(word, "flood\n") == 0) {
		for (;;)
			serve_write(fd, large, sizeof(large));
	} else if (strcmp(word, "large\n") == 0) {
		memset(large, 'x', sizeof(large));
		serve_write(fd, large, sizeof(large));
	} else if (strcmp(word, "open?\n") == 0) {
		/* Would be readable at once if the other side had ended its writing. */
		struct pollfd end = { .fd = fd, .events = POLLIN };
		serve_text(fd, poll(&end, 1, 200) == 0 ? "open" : "ended");
	} else if (strcmp(word, "count\n") == 0) {
		size_t len = 0;
		ssize_t n;
		while (len < LARGE && (n = read(fd, large, sizeof(large))) > 0)
			len += (size_t)n;
		snprintf(word, sizeof(word), "%zu", len);
		serve_text(fd, word);
	}
}

static void say_and_close(int fd, unsigned number)
{
	(void)number;
	serve_text(fd, "go away\n");
}

static int start_servers(void **state)
{
	char path[96];
	snprintf(folder, sizeof(folder), "/tmp/holter-test-serve-XXXXXX");
	if (mkdtemp(folder) == NULL)
		return -1;
	snprintf(path, sizeof(path), "%s/socket", folder);
	serve_unix(&on_unix, path, obey);
	snprintf(unix_target, sizeof(unix_target), "unix:%s", path);
	assert_true(serve_tcp(&on_tcp, "127.0.0.1", obey));
	snprintf(tcp_target, sizeof(tcp_target), "tcp:127.0.0.1:%d", on_tcp.port);
	serve_tcp(&on_tcp6, "::1", obey);
	assert_true(serve_tcp(&rude, "127.0.0.1", say_and_close));
	return 0;
}

static int stop_servers(void **state)
{
	char path[96];
	serve_stop(&on_tcp);
	serve_stop(&on_tcp6);
	serve_stop(&on_unix);
	serve_stop(&rude);
	snprintf(path, sizeof(path), "%s/socket", folder);
	unlink(path);
	return rmdir(folder);
}

static void a_question_is_answered(void **state)
{
	struct io_run *run = *state;
	const char *const targets[] = { unix_target, tcp_target };
	for (size_t i = 0; i < ARRAY_SIZE(targets); i++) {
		struct request request = question(targets[i], "hello\n");
		struct typed_answer answer = answer_to(run, &request);
		assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
		assert_string_equal(answer.outcome.reason, "");
		assert_string_equal(answer.data.data, "hello yourself\n\n");
		assert_int_equal(answer.outcome.bytes, 16);
		assert_int_equal(answer.outcome.exit_status, -1);
		typed_answer_done(&answer);
	}
}

static void ipv6_addresses_are_written_in_brackets(void **state)
{
	struct io_run *run = *state;
	char target[64];
	if (on_tcp6.pid == 0) {
		print_message("there is no IPv6 here\n");
		skip();
	}
	snprintf(target, sizeof(target), "tcp:[::1]:%d", on_tcp6.port);
	struct request request = question(target, "hello\n");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "hello yourself\n\n");
	typed_answer_done(&answer);
}

static void an_empty_answer_is_an_answer(void **state)
{
	struct io_run *run = *state;
	struct request request = question(unix_target, "silence\n");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.outcome.bytes, 0);
}

static void a_large_answer_comes_whole(void **state)
{
	struct io_run *run = *state;
	struct request request = question(unix_target, "large\n");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.data.len, LARGE);
	assert_true(answer.largest <= 65536);
	typed_answer_done(&answer);
}

static void a_large_question_is_sent_whole(void **state)
{
	struct io_run *run = *state;
	static char text[LARGE + 6];
	memcpy(text, "count\n", 6);
	struct request request = question(tcp_target, "");
	request.payload = text;
	request.payload_len = sizeof(text);
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "3000000");
	typed_answer_done(&answer);
}

static void the_write_side_stays_open(void **state)
{
	struct io_run *run = *state;
	const char *const targets[] = { unix_target, tcp_target };
	for (size_t i = 0; i < ARRAY_SIZE(targets); i++) {
		struct request request = question(targets[i], "open?\n");
		struct typed_answer answer = answer_to(run, &request);
		assert_string_equal(answer.data.data, "open");
		typed_answer_done(&answer);
	}
}

static void a_server_that_hangs_ends_at_the_deadline(void **state)
{
	struct io_run *run = *state;
	struct request request = question(unix_target, "hang\n");
	request.timeout_ms = 200;
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until_output(&answer, "some");
	io_run_assert_ends_after(&answer, 200);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TIMEOUT);
	assert_string_equal(answer.outcome.reason,
			    "timed out after 200ms (waiting for the response)");
	assert_string_equal(answer.data.data, "some");
	typed_answer_done(&answer);
}

static void a_reset_is_a_failure(void **state)
{
	struct io_run *run = *state;
	struct request request = question(tcp_target, "reset\n");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_non_null(strstr(answer.outcome.reason, "Connection reset by peer"));
	typed_answer_done(&answer);
}

static void a_flood_is_ended_at_the_limit(void **state)
{
	struct io_run *run = *state;
	struct request request = question(unix_target, "flood\n");
	request.max_bytes = 1000000;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TOO_LARGE);
	assert_true(answer.data.len <= 1000000);
	typed_answer_done(&answer);
}

static void a_server_that_does_not_listen_to_the_end_is_a_failure(void **state)
{
	struct io_run *run = *state;
	static char text[LARGE];
	char target[64];
	snprintf(target, sizeof(target), "tcp:127.0.0.1:%d", rude.port);
	struct request request = question(target, "");
	request.payload = text;
	request.payload_len = sizeof(text);
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_true(strstr(answer.outcome.reason, "whole request") != NULL ||
		    strstr(answer.outcome.reason, "reset") != NULL);
	typed_answer_done(&answer);
}

static void an_answer_before_the_question_is_read(void **state)
{
	struct io_run *run = *state;
	char target[64];
	snprintf(target, sizeof(target), "tcp:127.0.0.1:%d", rude.port);
	struct request request = question(target, "");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "go away\n");
	typed_answer_done(&answer);
}

static void what_cannot_be_connected_says_why(void **state)
{
	struct io_run *run = *state;
	char plain[100];
	char file_target[128];
	char missing_target[128];
	char refused_target[64];
	int port = 0;
	in_folder(run, "plain", plain, sizeof(plain));
	write_file(plain, "", 0, 0600);
	snprintf(file_target, sizeof(file_target), "unix:%s", plain);
	snprintf(missing_target, sizeof(missing_target), "unix:%s/missing", run->dir);
	int fd = listen_tcp("127.0.0.1", 0, 1, &port);
	close(fd);
	snprintf(refused_target, sizeof(refused_target), "tcp:127.0.0.1:%d", port);
	const struct {
		const char *target;
		const char *says;
	} cases[] = { { file_target, "Connection refused" },
		      { missing_target, "No such file or directory" },
		      { refused_target, "Connection refused" } };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct request request = question(cases[i].target, "hello\n");
		struct typed_answer answer = { 0 };
		char expected[256];
		ask_and_wait(run, &answer, &request);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		snprintf(expected, sizeof(expected), "cannot connect to %s: %s", cases[i].target,
			 cases[i].says);
		assert_string_equal(answer.outcome.reason, expected);
		assert_int_equal(answer.outcome.unreached, cases[i].target == missing_target);
	}
}

static void a_socket_without_permission_says_so(void **state)
{
	struct io_run *run = *state;
	char path[96];
	char target[128];
	if (geteuid() == 0) {
		print_message("permissions do not hold for root\n");
		skip();
	}
	in_folder(run, "socket", path, sizeof(path));
	int fd = listen_unix(path, 1);
	assert_int_equal(chmod(path, 0), 0);
	snprintf(target, sizeof(target), "unix:%s", path);
	struct request request = question(target, "hello\n");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_non_null(strstr(answer.outcome.reason, "Permission denied"));
	close(fd);
}

/* Returns the number of connections that were waiting. */
static size_t empty_backlog(int listening)
{
	size_t count = 0;
	for (int fd; (fd = accept4(listening, NULL, NULL, SOCK_CLOEXEC)) != -1; count++)
		close(fd);
	return count;
}

static void a_busy_socket_is_tried_again(void **state)
{
	struct io_run *run = *state;
	char path[96];
	char target[128];
	int fds[16];
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	in_folder(run, "socket", path, sizeof(path));
	memcpy(address.sun_path, path, strlen(path));
	snprintf(target, sizeof(target), "unix:%s", path);
	struct typed_answer answer = { 0 };
	const int listening = listen_unix(path, 2);
	assert_int_equal(fcntl(listening, F_SETFL, O_NONBLOCK), 0);
	size_t count = fill_backlog(&address, sizeof(address), AF_UNIX, fds, ARRAY_SIZE(fds));
	assert_true(count < ARRAY_SIZE(fds));

	struct request request = question(target, "ab\n");
	request.timeout_ms = 150;
	const struct outcome in_vain = io_run_time_out(run, &request);
	assert_string_equal(in_vain.reason,
			    "timed out after 150ms (busy (its connection backlog is full))");

	ask(run, &answer, &request);
	io_run_advance(run, 100);
	assert_int_equal(empty_backlog(listening), count - 1); /* the last one got EAGAIN */
	io_run_advance(run, 19);
	assert_int_equal(empty_backlog(listening), 0);
	io_run_advance(run, 1);
	const int fd = accept4(listening, NULL, NULL, SOCK_CLOEXEC);
	assert_int_not_equal(fd, -1);
	serve_text(fd, "late\n");
	assert_int_equal(shutdown(fd, SHUT_WR), 0);
	run_until_done(run, &answer);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "late\n");
	assert_int_equal(answer.outcome.took_ms, 120);
	close(fd);
	for (size_t i = 0; i < count; i++)
		close(fds[i]);
	close(listening);
	typed_answer_done(&answer);
}

static void cancelling_closes_at_any_stage(void **state)
{
	struct io_run *run = *state;
	const struct request requests[] = { question("tcp:localhost:80", "x"),
					    question(unix_target, "hang\n"),
					    question(tcp_target, "hang\n"),
					    question("unix:/nowhere", "x") };
	int before = dup(STDERR_FILENO);
	close(before);
	for (size_t i = 0; i < ARRAY_SIZE(requests); i++) {
		struct typed_answer answer = { 0 };
		ask(run, &answer, &requests[i]);
		io_cancel(answer.job);
		run_until_idle(run);
		assert_false(answer.done);
	}
	int after = dup(STDERR_FILENO);
	close(after);
	assert_int_equal(after, before);
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(a_question_is_answered),
		IO_TEST(ipv6_addresses_are_written_in_brackets),
		IO_TEST(an_empty_answer_is_an_answer),
		IO_TEST(a_large_answer_comes_whole),
		IO_TEST(a_large_question_is_sent_whole),
		IO_TEST(the_write_side_stays_open),
		IO_TEST(a_server_that_hangs_ends_at_the_deadline),
		IO_TEST(a_reset_is_a_failure),
		IO_TEST(a_flood_is_ended_at_the_limit),
		IO_TEST(a_server_that_does_not_listen_to_the_end_is_a_failure),
		IO_TEST(an_answer_before_the_question_is_read),
		IO_TEST(what_cannot_be_connected_says_why),
		IO_TEST(a_socket_without_permission_says_so),
		IO_TEST(a_busy_socket_is_tried_again),
		IO_TEST(cancelling_closes_at_any_stage),
	};
	return cmocka_run_group_tests(tests, start_servers, stop_servers);
}
