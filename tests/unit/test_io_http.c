/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HTTP against a server of our own that also misbehaves. TLS is in test_io_tls.c. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "support/io_run.h"
#include "support/serve.h"
#include "support/serve_http.h"
#include "support/test.h"

#define LARGE SERVE_HTTP_LARGE

static struct server server;

static int start_server(void **state)
{
	return serve_tcp(&server, "127.0.0.1", serve_http) ? 0 : -1;
}

static int stop_server(void **state)
{
	serve_stop(&server);
	return 0;
}

/* The URL of a path at the server, in one of a few static buffers. */
static const char *url_at(const char *host, const char *path)
{
	static char urls[8][256];
	static size_t next;
	char *url = urls[next++ % ARRAY_SIZE(urls)];
	snprintf(url, sizeof(urls[0]), "http://%s:%d%s", host, server.port, path);
	return url;
}

static struct request get(const char *path)
{
	return (struct request){ .kind = REQUEST_HTTP,
				 .target = url_at("127.0.0.1", path),
				 .timeout_ms = AMPLE_MS,
				 .max_bytes = AMPLE_BYTES };
}

static void get_and_wait(struct io_run *run, struct typed_answer *answer, const char *path)
{
	struct request request = get(path);
	ask_and_wait(run, answer, &request);
}

static void a_page_is_read_with_status_and_type(void **state)
{
	struct io_run *run = *state;
	static const struct {
		const char *path;
		int status;
		const char *type;
		const char *body;
	} cases[] = {
		{ "/csv", 200, "text/plain", "# pxname,svname,\n" },
		{ "/old", 200, "text/plain", "until the end" },
		{ "/html", 200, "text/html", "<html>login</html>" },
		{ "/busy", 503, "", "later" },
		{ "/auth", 401, "", "no" },
		{ "/hostile-type", 200, "text/", NULL },
		{ "/long-type", 200,
		  "012345678901234567890123456789012345678901234567890123456789012", NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct typed_answer answer = { 0 };
		get_and_wait(run, &answer, cases[i].path);
		assert_string_equal(answer.outcome.reason, "");
		assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
		assert_int_equal(answer.outcome.http_status, cases[i].status);
		assert_string_equal(answer.outcome.content_type, cases[i].type);
		assert_int_equal(answer.outcome.exit_status, -1);
		if (cases[i].body != NULL)
			assert_string_equal(answer.data.data, cases[i].body);
		else
			assert_int_equal(answer.outcome.bytes, 0);
		typed_answer_done(&answer);
	}
}

static void what_is_sent_is_a_plain_get(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	get_and_wait(run, &answer, "/head");
	assert_int_equal(strncmp(answer.data.data, "GET /head HTTP/1.1\r\n", 20), 0);
	assert_non_null(strstr(answer.data.data, "\r\nUser-Agent: holter/"));
	assert_null(strstr(answer.data.data, "Authorization"));
	assert_null(strstr(answer.data.data, "Accept-Encoding"));
	typed_answer_done(&answer);
}

static void user_and_password_may_hold_anything(void **state)
{
	struct io_run *run = *state;
	struct request request = get("/auth");
	request.user = "us er";
	request.password = "p@s:s/%";
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.http_status, 200);
	typed_answer_done(&answer);

	request.password = "wrong";
	struct typed_answer refused = { 0 };
	ask_and_wait(run, &refused, &request);
	assert_int_equal(refused.outcome.transport, TRANSPORT_OK);
	assert_int_equal(refused.outcome.http_status, 401);
	typed_answer_done(&refused);

	/* A connection that is used again carries nobody's password into the next request. */
	struct typed_answer next = { 0 };
	get_and_wait(run, &next, "/head");
	assert_null(strstr(next.data.data, "Authorization"));
	typed_answer_done(&next);
}

static void a_large_page_comes_whole_in_small_pieces(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answer = { 0 };
	get_and_wait(run, &answer, "/large");
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.data.len, LARGE);
	assert_int_equal(answer.outcome.bytes, LARGE);
	for (size_t i = 0; i < LARGE; i++) {
		if (answer.data.data[i] != 'x')
			fail_msg("byte %zu is %d", i, answer.data.data[i]);
	}
	assert_true(answer.largest <= 65536);
	typed_answer_done(&answer);
}

static void a_flood_is_ended_at_the_limit(void **state)
{
	struct io_run *run = *state;
	struct request request = get("/flood");
	request.max_bytes = 1000000;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TOO_LARGE);
	assert_string_equal(answer.outcome.reason, "more than 1000000 bytes");
	assert_true(answer.data.len <= 1000000);
	typed_answer_done(&answer);
}

static void a_page_of_just_the_limit_fits(void **state)
{
	struct io_run *run = *state;
	struct request request = get("/large");
	request.max_bytes = LARGE;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
	assert_int_equal(answer.data.len, LARGE);
	typed_answer_done(&answer);
}

static void what_is_cut_short_is_a_failure(void **state)
{
	struct io_run *run = *state;
	static const struct {
		const char *path;
		int status;
		const char *came;
	} cases[] = {
		{ "/cut", 200, "0123456789" },
		{ "/cut-chunk", 200, "0123456789" },
		{ "/reset", 200, NULL },
		{ "/cut-head", 200, "" },
		{ "/nothing", 0, "" },
		{ "/ssh", 0, "" },
		{ "/bare", 0, "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct typed_answer answer = { 0 };
		get_and_wait(run, &answer, cases[i].path);
		if (answer.outcome.transport != TRANSPORT_FAILED)
			fail_msg("%s: transport %d", cases[i].path, answer.outcome.transport);
		assert_string_not_equal(answer.outcome.reason, "");
		assert_int_equal(answer.outcome.http_status, cases[i].status);
		if (cases[i].came != NULL)
			assert_string_equal(answer.data.data != NULL ? answer.data.data : "",
					    cases[i].came);
		typed_answer_done(&answer);
	}
}

static void a_server_that_hangs_ends_at_the_deadline(void **state)
{
	struct io_run *run = *state;
	struct request request = get("/hang");
	struct typed_answer answer = { 0 };
	ask(run, &answer, &request);
	run_until_output(&answer, "some");
	assert_false(answer.done);
	io_run_freeze(run, true);
	io_run_advance(run, request.timeout_ms);
	assert_int_equal(answer.outcome.transport, TRANSPORT_TIMEOUT);
	assert_string_equal(answer.outcome.reason, "timed out after 50s");
	assert_non_null(answer.data.data);
	assert_string_equal(answer.data.data, "some");
	typed_answer_done(&answer);
}

static void nobody_there_is_a_failure(void **state)
{
	struct io_run *run = *state;
	char url[64];
	int port = 0;
	close(listen_tcp("127.0.0.1", 0, 1, &port));
	snprintf(url, sizeof(url), "http://127.0.0.1:%d/;csv", port);
	struct request request = get("/");
	request.target = url;
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.transport, TRANSPORT_FAILED);
	assert_string_equal(answer.outcome.reason, "cannot connect: Connection refused");
	assert_int_equal(answer.outcome.http_status, 0);
}

static void redirects_are_not_followed(void **state)
{
	struct io_run *run = *state;
	static const char *const paths[] = { "/elsewhere", "/file" };
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		struct typed_answer answer = { 0 };
		get_and_wait(run, &answer, paths[i]);
		assert_int_equal(answer.outcome.transport, TRANSPORT_OK);
		assert_int_equal(answer.outcome.http_status, 302);
		assert_string_equal(answer.data.data, "there");
		typed_answer_done(&answer);
	}
}

static void proxies_of_the_environment_are_not_used(void **state)
{
	struct io_run *run = *state;
	static const char *const names[] = { "http_proxy", "HTTP_PROXY", "all_proxy", "ALL_PROXY" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		setenv(names[i], "http://127.0.0.1:1/", 1);
	struct typed_answer answer = { 0 };
	get_and_wait(run, &answer, "/head");
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		unsetenv(names[i]);
	assert_string_equal(answer.outcome.reason, "");
	assert_int_equal(strncmp(answer.data.data, "GET /head ", 10), 0);
	typed_answer_done(&answer);
}

static void a_connection_is_used_again(void **state)
{
	struct io_run *run = *state;
	struct typed_answer first = { 0 };
	struct typed_answer second = { 0 };
	get_and_wait(run, &first, "/connection");
	get_and_wait(run, &second, "/connection");
	assert_int_equal(strncmp(first.data.data, "connection ", 11), 0);
	assert_string_equal(first.data.data, second.data.data);
	typed_answer_done(&first);
	typed_answer_done(&second);
}

static void a_kept_connection_that_died_is_no_failure(void **state)
{
	struct io_run *run = *state;
	for (int i = 0; i < 5; i++) {
		struct typed_answer last = { 0 };
		get_and_wait(run, &last, "/last"); /* the server closes behind it */
		assert_string_equal(last.outcome.reason, "");
		typed_answer_done(&last);
	}
}

#define AT_ONCE 12

static bool all_are_done(void *arg)
{
	const struct typed_answer *answers = arg;
	for (size_t i = 0; i < AT_ONCE; i++) {
		if (!answers[i].done)
			return false;
	}
	return true;
}

static void requests_at_once_are_answered_each_for_itself(void **state)
{
	struct io_run *run = *state;
	struct typed_answer answers[AT_ONCE] = { 0 };
	static const char *const paths[] = { "/large", "/html", "/busy", "/cut" };
	struct request requests[ARRAY_SIZE(paths)];
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++)
		requests[i] = get(paths[i]);
	for (size_t i = 0; i < AT_ONCE; i++)
		ask(run, &answers[i], &requests[i % ARRAY_SIZE(paths)]);
	run_until(run, all_are_done, answers);
	for (size_t i = 0; i < AT_ONCE; i++) {
		static const int statuses[] = { 200, 200, 503, 200 };
		assert_int_equal(answers[i].outcome.http_status, statuses[i % 4]);
		assert_int_equal(answers[i].outcome.transport,
				 i % 4 == 3 ? TRANSPORT_FAILED : TRANSPORT_OK);
		typed_answer_done(&answers[i]);
	}
}

/* Callbacks that work on other requests while one is being answered. */
struct meddler {
	struct io_run *run;
	struct typed_answer *other; /* cancelled at the first piece */
	struct typed_answer *next; /* asked for then, too */
	const struct request *request;
	struct io_job *job; /* its own, cancelled last */
	size_t calls;
};

static bool meddle(void *user, const char *data, size_t len)
{
	struct meddler *meddler = user;
	(void)data;
	(void)len;
	meddler->calls++;
	io_cancel(meddler->other->job);
	ask(meddler->run, meddler->next, meddler->request);
	io_cancel(meddler->job);
	return true;
}

static void callbacks_may_cancel_and_start_requests(void **state)
{
	struct io_run *run = *state;
	static const struct io_callbacks callbacks = { .data = meddle,
						       .done = NULL /* never reached */ };
	struct request hang = get("/hang");
	struct request large = get("/large");
	struct request html = get("/html");
	struct typed_answer other = { 0 };
	struct typed_answer next = { 0 };
	struct meddler meddler = { .run = run, .other = &other, .next = &next, .request = &html };
	ask(run, &other, &hang);
	meddler.job = io_start(run->io, &large, &callbacks, &meddler, NULL);
	assert_non_null(meddler.job);
	run_until_done(run, &next);
	assert_int_equal(meddler.calls, 1);
	assert_false(other.done);
	assert_string_equal(next.data.data, "<html>login</html>");
	assert_int_equal(io_pending(run->io), 0);
	typed_answer_done(&other);
	typed_answer_done(&next);
}

static void having_enough_ends_the_request(void **state)
{
	struct io_run *run = *state;
	struct request request = get("/flood");
	struct typed_answer answer = { .stop_after = 3 };
	ask(run, &answer, &request);
	run_until_idle(run);
	assert_int_equal(answer.pieces, 3);
	assert_false(answer.done);
	typed_answer_done(&answer);
}

static void cancelling_is_possible_at_any_stage(void **state)
{
	struct io_run *run = *state;
	struct request requests[] = { get("/large"), get("/hang"), get("/x") };
	requests[2].target = url_at("localhost", "/x"); /* while it is being looked up */
	for (size_t i = 0; i < ARRAY_SIZE(requests); i++) {
		struct typed_answer answer = { 0 };
		ask(run, &answer, &requests[i]);
		io_cancel(answer.job);
		assert_false(answer.done);
	}
	struct typed_answer hanging = { 0 };
	ask(run, &hanging, &requests[1]);
	io_free(run->io);
	assert_false(hanging.done);
	run->io = io_new(run->loop, true);
	struct typed_answer answer = { 0 };
	get_and_wait(run, &answer, "/html");
	assert_int_equal(answer.outcome.http_status, 200);
	typed_answer_done(&answer);
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup_read_only, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		IO_TEST(a_page_is_read_with_status_and_type),
		IO_TEST(what_is_sent_is_a_plain_get),
		IO_TEST(user_and_password_may_hold_anything),
		IO_TEST(a_large_page_comes_whole_in_small_pieces),
		IO_TEST(a_flood_is_ended_at_the_limit),
		IO_TEST(a_page_of_just_the_limit_fits),
		IO_TEST(what_is_cut_short_is_a_failure),
		IO_TEST(a_server_that_hangs_ends_at_the_deadline),
		IO_TEST(nobody_there_is_a_failure),
		IO_TEST(redirects_are_not_followed),
		IO_TEST(proxies_of_the_environment_are_not_used),
		IO_TEST(a_connection_is_used_again),
		IO_TEST(a_kept_connection_that_died_is_no_failure),
		IO_TEST(requests_at_once_are_answered_each_for_itself),
		IO_TEST(callbacks_may_cancel_and_start_requests),
		IO_TEST(having_enough_ends_the_request),
		IO_TEST(cancelling_is_possible_at_any_stage),
	};
	return cmocka_run_group_tests(tests, start_server, stop_server);
}
