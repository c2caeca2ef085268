/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* From names to addresses: by getent, for sockets and URLs. */

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/io/resolve.h"
#include "support/io_run.h"
#include "support/serve.h"
#include "support/serve_http.h"
#include "support/test.h"

static struct server on_tcp; /* answers a line */
static struct server on_http;

static void answer_line(int fd, unsigned number)
{
	char line[64];
	(void)number;
	if (serve_read(fd, "\n", line, sizeof(line)))
		serve_text(fd, "hello yourself\n\n");
}

static int start_servers(void **state)
{
	return serve_tcp(&on_tcp, "127.0.0.1", answer_line) &&
			       serve_tcp(&on_http, "127.0.0.1", serve_http)
		       ? 0
		       : -1;
}

static int stop_servers(void **state)
{
	serve_stop(&on_tcp);
	serve_stop(&on_http);
	return 0;
}

/* A request to the HTTP server; its URL is in one of two static buffers. */
static struct request get(const char *host, const char *path)
{
	static char urls[2][256];
	static size_t next;
	char *url = urls[next++ % ARRAY_SIZE(urls)];
	snprintf(url, sizeof(urls[0]), "http://%s:%d%s", host, on_http.port, path);
	return (struct request){ .kind = REQUEST_HTTP,
				 .target = url,
				 .timeout_ms = AMPLE_MS,
				 .max_bytes = AMPLE_BYTES };
}

/* Puts a "getent" of our own on PATH, and takes it away again. */
static void start_with_getent(struct io_run *run, const char *script, struct typed_answer *answer,
			      const struct request *request)
{
	char program[128];
	char *saved = strdup(getenv("PATH"));
	char *path = NULL;
	if (script != NULL) {
		in_folder(run, "getent", program, sizeof(program));
		write_file(program, script, strlen(script), 0755);
		assert_true(asprintf(&path, "%s:%s", run->dir, saved) > 0);
		setenv("PATH", path, 1);
	} else {
		setenv("PATH", "/nowhere", 1);
	}
	ask(run, answer, request);
	setenv("PATH", saved, 1);
	free(saved);
	free(path);
}

static void ask_with_getent(struct io_run *run, const char *script, struct typed_answer *answer,
			    const struct request *request)
{
	start_with_getent(run, script, answer, request);
	run_until_done(run, answer);
}

static void a_name_is_looked_up(void **state)
{
	struct io_run *run = *state;
	char target[64];
	io_run_need_localhost();
	snprintf(target, sizeof(target), "tcp:localhost:%d", on_tcp.port);
	struct request request = question(target, "hello\n");
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_string_equal(answer.data.data, "hello yourself\n\n");
	typed_answer_done(&answer);
}

static void a_name_is_handed_to_getent_alone(void **state)
{
	struct io_run *run = *state;
	char target[64];
	snprintf(target, sizeof(target), "tcp:ctl-1.example.:%d", on_tcp.port);
	struct request request = question(target, "hello\n");
	struct typed_answer answer = { 0 };
	ask_with_getent(run,
			"#!/bin/sh\n[ \"$#,$1,$2\" = 2,ahosts,ctl-1.example. ] || exit 1\n"
			"echo '127.0.0.1       STREAM ctl-1.example.'\n",
			&answer, &request);
	assert_string_equal(answer.outcome.reason, "");
	assert_string_equal(answer.data.data, "hello yourself\n\n");
	typed_answer_done(&answer);
}

static void each_address_of_a_name_is_tried(void **state)
{
	struct io_run *run = *state;
	char target[64];
	snprintf(target, sizeof(target), "tcp:two.example:%d", on_tcp.port);
	struct request request = question(target, "hello\n");
	struct typed_answer answer = { 0 };
	/* Nobody listens at 127.0.0.9; 0.0.0.0 would do as an address, but is no STREAM line. */
	ask_with_getent(run,
			"#!/bin/sh\n"
			"echo '127.0.0.9 STREAM two'; echo '127.0.0.9 DGRAM'; echo junk; echo\n"
			"echo 'not-an-address STREAM'; printf '127.0.0.1\\tSTREAM'\n",
			&answer, &request);
	assert_string_equal(answer.outcome.reason, "");
	assert_string_equal(answer.data.data, "hello yourself\n\n");
	typed_answer_done(&answer);
}

static void the_last_address_gives_the_reason(void **state)
{
	struct io_run *run = *state;
	char target[64];
	int port = 0;
	close(listen_tcp("127.0.0.1", 0, 1, &port));
	snprintf(target, sizeof(target), "tcp:two.example:%d", port);
	struct request request = question(target, "hello\n");
	struct typed_answer answer = { 0 };
	ask_with_getent(run,
			"#!/bin/sh\necho '127.0.0.9 STREAM two'; echo '127.0.0.1 STREAM two'\n",
			&answer, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_non_null(strstr(answer.outcome.reason, "two.example"));
	assert_non_null(strstr(answer.outcome.reason, "Connection refused"));
}

static void an_address_that_swallows_packets_leaves_time_for_the_next(void **state)
{
	struct io_run *run = *state;
	char target[64];
	int fds[8];
	int port = 0;
	struct address silent;
	/* A full backlog of a TCP socket drops what comes. */
	int listening = listen_tcp("127.0.0.9", on_tcp.port, 0, &port);
	assert_int_not_equal(listening, -1);
	assert_true(address_parse("127.0.0.9", (uint16_t)port, &silent));
	size_t count = fill_backlog(&silent.socket, silent.socket_len, AF_INET, fds, 8);
	assert_int_equal(count, 8);

	snprintf(target, sizeof(target), "tcp:two.example:%d", port);
	struct request request = question(target, "hello\n");
	request.timeout_ms = 4000;
	struct typed_answer answer = { 0 };
	start_with_getent(run,
			  "#!/bin/sh\necho '127.0.0.9 STREAM two'; echo '127.0.0.1 STREAM two'\n",
			  &answer, &request);
	run_until_timer(run, 2000);
	io_run_advance(run, 2000);
	run_until_done(run, &answer);
	assert_string_equal(answer.outcome.reason, "");
	assert_string_equal(answer.data.data, "hello yourself\n\n");
	assert_int_equal(answer.outcome.took_ms, 2000);

	snprintf(target, sizeof(target), "tcp:127.0.0.9:%d", port);
	request.target = target;
	request.timeout_ms = 200;
	const struct outcome alone = io_run_time_out(run, &request);
	assert_string_equal(alone.reason, "timed out after 200ms (connecting)");
	for (size_t i = 0; i < count; i++)
		close(fds[i]);
	close(listening);
	typed_answer_done(&answer);
}

static void a_name_that_is_not_found_says_so(void **state)
{
	struct io_run *run = *state;
	struct request request = question("tcp:nobody.example:80", "hello\n");
	static const struct {
		const char *script; /* NULL: no getent */
		const char *says;
	} cases[] = {
		{ "#!/bin/sh\nexit 2\n", "nobody.example: no such host" },
		{ "#!/bin/sh\nexit 1\n", "cannot resolve nobody.example" },
		{ "#!/bin/sh\nkill -9 $$\n", "cannot resolve nobody.example" },
		{ "#!/bin/sh\nexec head -c 1000000 /dev/zero\n", "cannot resolve nobody.example" },
		{ NULL, "cannot resolve nobody.example: getent: not found" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct typed_answer answer = { 0 };
		ask_with_getent(run, cases[i].script, &answer, &request);
		assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
		assert_string_equal(answer.outcome.reason, cases[i].says);
	}
}

static void a_look_up_that_hangs_is_ended(void **state)
{
	struct io_run *run = *state;
	struct request request = question("tcp:slow.example:80", "hello\n");
	request.timeout_ms = 200;
	struct typed_answer answer = { 0 };
	start_with_getent(run, "#!/bin/sh\nexec sleep 1000\n", &answer, &request);
	io_run_assert_ends_after(&answer, 200);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TIMEOUT);
	assert_string_equal(answer.outcome.reason,
			    "timed out after 200ms (resolving the host name)");
	run_until_idle(run);
}

static void addresses_are_read_strictly(void **state)
{
	struct address address;
	static const char *const good[] = { "127.0.0.1", "::1", "fe80::1%1", "fe80::1%lo",
					    "::ffff:10.0.0.1" };
	static const char *const bad[] = { "",      "localhost", "127.1",    "127.0.0.1%lo",
					   "[::1]", "::1%",      "::1%nope", "1.2.3.4 " };
	for (size_t i = 0; i < ARRAY_SIZE(good); i++) {
		assert_true(address_parse(good[i], 80, &address));
		assert_string_equal(address.text, good[i]);
	}
	for (size_t i = 0; i < ARRAY_SIZE(bad); i++) {
		if (address_parse(bad[i], 80, &address))
			fail_msg("\"%s\" was taken for an address", bad[i]);
	}
}

static void a_name_in_a_url_is_looked_up(void **state)
{
	struct io_run *run = *state;
	io_run_need_localhost();
	struct request request = get("localhost", "/html");
	struct typed_answer answer = answer_to(run, &request);
	assert_string_equal(answer.outcome.reason, "");
	assert_int_equal(answer.outcome.http_status, 200);
	typed_answer_done(&answer);
}

static void a_name_in_a_url_is_looked_up_by_getent_alone(void **state)
{
	struct io_run *run = *state;
	static const char script[] = "#!/bin/sh\necho '127.0.0.9 STREAM x'\n"
				     "echo '127.0.0.1 STREAM'; echo '127.0.0.1 DGRAM'\n";
	static const char *const hosts[] = { "ctl1.holter.invalid", "CTL1.holter.invalid",
					     "ctl1.holter.invalid." };
	for (size_t i = 0; i < ARRAY_SIZE(hosts); i++) {
		struct typed_answer answer = { 0 };
		struct request request = get(hosts[i], "/head");
		ask_with_getent(run, script, &answer, &request);
		assert_string_equal(answer.outcome.reason, "");
		assert_non_null(strstr(answer.data.data, "\r\nHost: "));
		typed_answer_done(&answer);
	}
}

static void an_address_that_changed_is_used(void **state)
{
	struct io_run *run = *state;
	struct typed_answer before = { 0 };
	struct request request = get("moved.holter.invalid", "/html");
	ask_with_getent(run, "#!/bin/sh\necho '127.0.0.9 STREAM x'\n", &before, &request);
	assert_int_equal(before.outcome.transport, TRANSPORT_FAILED);
	struct typed_answer after = { 0 };
	request = get("moved.holter.invalid", "/html");
	ask_with_getent(run, "#!/bin/sh\necho '127.0.0.1 STREAM x'\n", &after, &request);
	assert_string_equal(after.outcome.reason, "");
	assert_int_equal(after.outcome.http_status, 200);
	typed_answer_done(&after);
}

/* Answers one request after the other with its own address, on a connection that is kept. */
static void serve_kept(int fd, unsigned number)
{
	char head[4096];
	char text[128];
	struct sockaddr_in own = { 0 };
	socklen_t len = sizeof(own);
	(void)number;
	getsockname(fd, (struct sockaddr *)&own, &len);
	const char *address = inet_ntoa(own.sin_addr);
	snprintf(text, sizeof(text), "HTTP/1.1 200 OK\r\nContent-Length: %zu\r\n\r\n%s",
		 strlen(address), address);
	while (serve_read(fd, "\r\n\r\n", head, sizeof(head)))
		serve_text(fd, text);
}

/* As where a name moves to another load balancer, and the old one still runs. */
static void a_kept_connection_does_not_outlive_an_address(void **state)
{
	struct io_run *run = *state;
	static const char *const addresses[] = { "127.0.0.1", "127.0.0.2", "127.0.0.2",
						 "127.0.0.1" };
	struct server servers[2] = { 0 };
	char url[128];
	char script[128];
	assert_true(serve_tcp(&servers[0], "127.0.0.1", serve_kept));
	assert_true(serve_tcp_at(&servers[1], "127.0.0.2", servers[0].port, serve_kept));
	snprintf(url, sizeof(url), "http://balancer.holter.invalid:%d/", servers[0].port);
	for (size_t i = 0; i < ARRAY_SIZE(addresses); i++) {
		struct typed_answer answer = { 0 };
		struct request request = { .kind = REQUEST_HTTP,
					   .target = url,
					   .timeout_ms = AMPLE_MS,
					   .max_bytes = AMPLE_BYTES };
		snprintf(script, sizeof(script), "#!/bin/sh\necho '%s STREAM x'\n", addresses[i]);
		ask_with_getent(run, script, &answer, &request);
		assert_string_equal(answer.outcome.reason, "");
		assert_string_equal(answer.data.data, addresses[i]);
		typed_answer_done(&answer);
	}
	serve_stop(&servers[0]);
	serve_stop(&servers[1]);
}

static void a_name_in_a_url_that_is_not_found_says_so(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	struct request request = get("nobody.invalid", "/");
	ask_with_getent(run, "#!/bin/sh\nexit 2\n", &answer, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_string_equal(answer.outcome.reason, "nobody.invalid: no such host");
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(a_name_is_looked_up),
		IO_TEST(a_name_is_handed_to_getent_alone),
		IO_TEST(each_address_of_a_name_is_tried),
		IO_TEST(the_last_address_gives_the_reason),
		IO_TEST(an_address_that_swallows_packets_leaves_time_for_the_next),
		IO_TEST(a_name_that_is_not_found_says_so),
		IO_TEST(a_look_up_that_hangs_is_ended),
		cmocka_unit_test(addresses_are_read_strictly),
		IO_TEST(a_name_in_a_url_is_looked_up),
		IO_TEST(a_name_in_a_url_is_looked_up_by_getent_alone),
		IO_TEST(an_address_that_changed_is_used),
		IO_TEST(a_kept_connection_does_not_outlive_an_address),
		IO_TEST(a_name_in_a_url_that_is_not_found_says_so),
	};
	return cmocka_run_group_tests(tests, start_servers, stop_servers);
}
