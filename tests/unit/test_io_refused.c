/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the engine refuses to begin: to act where only reading is allowed, and what is no request. */

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "support/io_run.h"
#include "support/test.h"

static struct request read_file(const char *path)
{
	return (struct request){ .kind = REQUEST_FILE,
				 .target = path,
				 .timeout_ms = AMPLE_MS,
				 .max_bytes = AMPLE_BYTES };
}

static void acting_is_refused_where_only_reading_is_allowed(void **state)
{
	struct io_run *run = *state;
	char path[128];
	char script[160];
	const char *argv[4];
	in_folder(run, "acted", path, sizeof(path));
	snprintf(script, sizeof(script), ": > %s", path);
	struct request request = shell(script, argv);
	request.effect = EFFECT_ACT;
	struct error err = { .text = "" };
	assert_null(io_start(run->io, &request, &answer_callbacks, NULL, &err));
	assert_string_equal(err.text, "refused: this holter is read-only");
	assert_int_equal(io_refused(run->io), 1);
	assert_int_equal(io_pending(run->io), 0);

	/* An effect that nobody has heard of acts. */
	request.effect = (enum request_effect)7;
	assert_null(io_start(run->io, &request, &answer_callbacks, NULL, NULL));
	assert_int_equal(io_refused(run->io), 2);

	request.effect = EFFECT_READ;
	request.argv = (const char *const[]){ "true", NULL };
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.exit_status, 0);
	assert_int_equal(access(path, F_OK), -1);
	assert_int_equal(io_refused(run->io), 2);
}

static void every_kind_of_acting_is_refused(void **state)
{
	struct io_run *run = *state;
	const struct request requests[] = {
		{ .kind = REQUEST_COMMAND, .argv = (const char *const[]){ "true", NULL } },
		{ .kind = REQUEST_STREAM, .argv = (const char *const[]){ "true", NULL } },
		{ .kind = REQUEST_HTTP, .target = "http://127.0.0.1/" },
		{ .kind = REQUEST_SOCKET, .target = "unix:/run/x" },
		{ .kind = REQUEST_FILE, .target = "/dev/null" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(requests); i++) {
		struct request request = requests[i];
		request.effect = EFFECT_ACT;
		request.timeout_ms = AMPLE_MS;
		request.max_bytes = AMPLE_BYTES;
		assert_null(io_start(run->io, &request, &answer_callbacks, NULL, NULL));
		assert_int_equal(io_refused(run->io), i + 1);
	}
	assert_int_equal(io_pending(run->io), 0);
}

static void acting_is_carried_out_where_it_is_allowed(void **state)
{
	struct io_run *run = *state;
	char path[128];
	char script[160];
	const char *argv[4];
	in_folder(run, "acted", path, sizeof(path));
	snprintf(script, sizeof(script), ": > %s", path);
	struct request request = shell(script, argv);
	request.effect = EFFECT_ACT;
	request.cluster = io_add_cluster(run->io, false);
	struct typed_answer answer = answer_to(run, &request);
	assert_int_equal(answer.outcome.exit_status, 0);
	assert_int_equal(access(path, F_OK), 0);
	assert_int_equal(io_refused(run->io), 0);
}

static void acting_is_refused_for_a_read_only_cluster_and_for_none(void **state)
{
	struct io_run *run = *state;
	unsigned writable = io_add_cluster(run->io, false);
	unsigned read_only = io_add_cluster(run->io, true);
	struct request request = { .kind = REQUEST_COMMAND,
				   .effect = EFFECT_ACT,
				   .argv = (const char *const[]){ "true", NULL },
				   .timeout_ms = AMPLE_MS,
				   .max_bytes = AMPLE_BYTES };
	const struct {
		unsigned cluster;
		const char *says;
	} cases[] = {
		{ read_only, "refused: this cluster is read-only" },
		{ 0, "refused: the request names no cluster" },
		{ read_only + 1, "refused: the request names no cluster" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { .text = "" };
		request.cluster = cases[i].cluster;
		assert_null(io_start(run->io, &request, &answer_callbacks, NULL, &err));
		assert_string_equal(err.text, cases[i].says);
		assert_int_equal(io_refused(run->io), i + 1);
	}
	assert_true(io_may_act(run->io, writable));
	assert_false(io_may_act(run->io, read_only));
	struct typed_answer answer = { 0 };
	request.cluster = writable;
	ask_and_wait(run, &answer, &request);
	typed_answer_done(&answer);
	answer = (struct typed_answer){ 0 };
	request.effect = EFFECT_READ;
	request.cluster = read_only;
	ask_and_wait(run, &answer, &request);
	typed_answer_done(&answer);
	assert_int_equal(io_refused(run->io), ARRAY_SIZE(cases));
}

static void malformed_requests_are_refused_with_words(void **state)
{
	struct io_run *run = *state;
	static const char *const words[] = { "true", NULL };
	static const char *const no_words[] = { NULL };
	static const char *const empty_word[] = { "", NULL };
	char long_path[200];
	memset(long_path, 'a', sizeof(long_path) - 1);
	long_path[sizeof(long_path) - 1] = '\0';
	memcpy(long_path, "unix:/", 6);
	const struct {
		struct request request;
		const char *says;
	} cases[] = {
		{ { .kind = (enum request_kind)9 }, "kind 9" },
		{ { .kind = REQUEST_COMMAND }, "names no program" },
		{ { .kind = REQUEST_COMMAND, .argv = no_words }, "names no program" },
		{ { .kind = REQUEST_STREAM, .argv = empty_word }, "names no program" },
		{ { .kind = REQUEST_COMMAND, .argv = words, .nice = -1 }, "nice -1" },
		{ { .kind = REQUEST_FILE }, "names no file" },
		{ { .kind = REQUEST_FILE, .target = "" }, "names no file" },
		{ { .kind = REQUEST_SOCKET }, "names no socket" },
		{ { .kind = REQUEST_SOCKET, .target = "unix:" }, "names no socket" },
		{ { .kind = REQUEST_SOCKET, .target = "udp:a:1" }, "names no socket" },
		{ { .kind = REQUEST_SOCKET, .target = long_path }, "limited to 107 bytes" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:host" }, "not HOST:PORT" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:host:" }, "not HOST:PORT" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:host:0" }, "not HOST:PORT" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:host:65536" }, "not HOST:PORT" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp::80" }, "not a host name" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:-s:80" }, "not a host name" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:a b:80" }, "not a host name" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:a\033c:80" }, "not a host name" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:::1:80" }, "brackets: [::1]:80" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:[host]:80" }, "not an IPv6 address" },
		{ { .kind = REQUEST_SOCKET, .target = "tcp:[127.0.0.1]:80" },
		  "not an IPv6 address" },
		{ { .kind = REQUEST_HTTP }, "URL" },
		{ { .kind = REQUEST_HTTP, .target = "host/stats" }, "URL" },
		{ { .kind = REQUEST_HTTP, .target = "file:///etc/passwd" }, "http and https" },
		{ { .kind = REQUEST_HTTP, .target = "ftp://host/" }, "http and https" },
		{ { .kind = REQUEST_HTTP, .target = "http://a b/" }, "URL" },
		{ { .kind = REQUEST_HTTP, .target = "http://me:secret@host/" },
		  "user name and pass" },
		{ { .kind = REQUEST_HTTP, .target = "http://-h/" }, "not a host name" },
		{ { .kind = REQUEST_HTTP, .target = "http://k\xc3\xb6ln/" }, "must be ASCII" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct request request = cases[i].request;
		struct error err = { .text = "" };
		request.timeout_ms = 1000;
		request.max_bytes = 1000;
		if (io_start(run->io, &request, &answer_callbacks, NULL, &err) != NULL)
			fail_msg("case %zu was accepted", i);
		if (strstr(err.text, cases[i].says) == NULL)
			fail_msg("case %zu says \"%s\"", i, err.text);
		assert_null(strstr(err.text, "secret"));
	}
	assert_int_equal(io_pending(run->io), 0);
	assert_int_equal(io_refused(run->io), 0);
}

static void a_request_without_limits_is_refused(void **state)
{
	struct io_run *run = *state;
	struct error err = { .text = "" };
	struct request request = read_file("/dev/null");
	request.timeout_ms = 0;
	assert_null(io_start(run->io, &request, &answer_callbacks, NULL, &err));
	assert_string_equal(err.text, "the request has no deadline");
	request = read_file("/dev/null");
	request.max_bytes = 0;
	assert_null(io_start(run->io, &request, &answer_callbacks, NULL, &err));
	assert_string_equal(err.text, "the request has no size limit");
}

#define IO_TEST(f) cmocka_unit_test_setup_teardown(f, io_run_setup, io_run_teardown)
#define READ_ONLY_TEST(f) \
	cmocka_unit_test_setup_teardown(f, io_run_setup_read_only, io_run_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		READ_ONLY_TEST(acting_is_refused_where_only_reading_is_allowed),
		READ_ONLY_TEST(every_kind_of_acting_is_refused),
		IO_TEST(acting_is_carried_out_where_it_is_allowed),
		IO_TEST(acting_is_refused_for_a_read_only_cluster_and_for_none),
		IO_TEST(malformed_requests_are_refused_with_words),
		IO_TEST(a_request_without_limits_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
