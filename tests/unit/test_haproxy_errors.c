/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "collectors/list.h"
#include "model/haproxy.h"
#include "support/fixture.h"
#include "support/fixture_pieces.h"
#include "support/haproxy_dump.h"
#include "support/test.h"

static const struct source file = { .kind = SOURCE_FILE, .spec = "file:x", .target = "x" };
static const struct source unix_socket = { .kind = SOURCE_UNIX, .spec = "unix:x", .target = "x" };
static const struct source http = { .kind = SOURCE_HTTP, .spec = "http://x", .target = "http://x" };

/* Parses and expects words of a failure. */
static void assert_fails(const struct source *source, const char *data, size_t len,
			 const struct outcome *outcome, const char *words)
{
	struct error err = { "" };
	struct section *section =
		collector_parse(&haproxy_collector, source, data, len, outcome, &err);
	assert_null(section);
	if (strstr(err.text, words) == NULL)
		fail_msg("\"%s\" does not hold \"%s\"", err.text, words);
}

static void assert_text_fails(const struct source *source, const char *text, const char *words)
{
	assert_fails(source, text, strlen(text), NULL, words);
}

static void assert_fixture_fails(const struct source *source, const char *name,
				 const struct outcome *outcome, const char *words)
{
	char path[128];
	snprintf(path, sizeof(path), "haproxy/%s", name);
	struct bytes data = fixture_read(path);
	assert_fails(source, data.data, data.len, outcome, words);
	bytes_done(&data);
}

static void what_is_no_table_is_said(void **state)
{
	assert_text_fails(&unix_socket, "", "empty response");
	assert_text_fails(&unix_socket, "\n", "empty response");
	assert_fixture_fails(&unix_socket, "permission-denied.txt", NULL, "\"Permission denied\"");
	assert_fixture_fails(&unix_socket, "no-such-proxy.txt", NULL, "\"No such proxy.\"");
	assert_fixture_fails(&unix_socket, "unknown-command.txt", NULL, "does not support");
	assert_fixture_fails(&unix_socket, "master-socket.txt", NULL,
			     "is it HAProxy's master socket?");
	assert_fixture_fails(&unix_socket, "info-only.txt", NULL,
			     "HAProxy responded to show info but not to show stat");
	assert_fixture_fails(&unix_socket, "resolvers.txt", NULL, "no pxname column");
	assert_fixture_fails(&unix_socket, "typed.txt", NULL, "no statistics");
	assert_text_fails(&file, "# pxname,status,\n", "no svname column");
	assert_text_fails(&file, "\x1b[31mred\x07\n", "\"red\xEF\xBF\xBD\"");
	/* Enough commas for a row, and no type where the type would be. */
	assert_text_fails(&file,
			  "a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p,q,r,s,t,u,v,w,x,y,z,1,2,3,4,5,6,7,8\n",
			  "no statistics");
}

/* It stays open, so that waiting for its end would last to the deadline. */
static void a_masters_refusal_ends_the_reading(void **state)
{
	struct error err = { "" };
	struct bytes data = fixture_read("haproxy/master-socket.txt");
	void *parser = haproxy_collector.parse_begin(&unix_socket);
	assert_false(haproxy_collector.parse_feed(parser, data.data, data.len, &err));
	assert_null(haproxy_collector.parse_end(parser, NULL, 0, NULL));
	bytes_done(&data);
}

static void http_refusals(void **state)
{
	struct outcome outcome = { .http_status = 401, .content_type = "text/html" };
	assert_fixture_fails(&http, "http-401.html", &outcome, "user name and password required");
	const struct source with_user = { .kind = SOURCE_HTTP, .spec = "http://x", .user = "oper" };
	assert_fixture_fails(&with_user, "http-401.html", &outcome, "wrong user name or password");
	outcome.http_status = 503;
	assert_fixture_fails(&http, "http-503.html", &outcome, "HTTP 503");
	outcome.http_status = 404;
	assert_fixture_fails(&http, "http-503.html", &outcome, "HTTP 404");
	outcome.http_status = 403;
	assert_fixture_fails(&http, "http-503.html", &outcome, "HTTP 403");
	outcome.http_status = 500;
	assert_fixture_fails(&http, "http-503.html", &outcome, "HTTP 500");
	/* HTML with status 200, whatever it says of itself. */
	outcome.http_status = 200;
	assert_fixture_fails(&http, "http-wrong-case.html", &outcome, "HTML page");
	assert_fixture_fails(&http, "http.csv", &outcome, "HTML page");
	snprintf(outcome.content_type, sizeof(outcome.content_type), "text/plain");
	assert_fixture_fails(&http, "http-wrong-case.html", &outcome, "HTML page");
	assert_fixture_fails(&file, "http-wrong-case.html", NULL, "HTML page");
}

static void a_transport_that_failed(void **state)
{
	struct bytes data = fixture_read("haproxy/all-up.csv");
	struct outcome outcome = { .transport = TRANSPORT_TIMEOUT, .took_ms = 10000 };
	assert_fails(&unix_socket, data.data, data.len, &outcome, "timed out");
	outcome = (struct outcome){ .transport = TRANSPORT_FAILED };
	snprintf(outcome.reason, sizeof(outcome.reason), "connection refused");
	assert_fails(&unix_socket, "", 0, &outcome, "connection refused");
	const struct source exec = { .kind = SOURCE_EXEC, .spec = "exec:x" };
	outcome = (struct outcome){ .exit_status = 7, .stderr_text = "no route" };
	assert_fails(&exec, data.data, data.len, &outcome, "no route");
	bytes_done(&data);
}

/* A dump that a slow reader lost the rest of ends without its empty line, and nothing else tells. */
static void an_answer_cut_short_at_any_byte_fails_on_a_socket(void **state)
{
	struct bytes data = fixture_read("haproxy/agent-down-quoted.csv");
	struct error err;
	for (size_t len = 0; len < data.len; len++) {
		struct section *section = collector_parse(&haproxy_collector, &unix_socket,
							  data.data, len, NULL, &err);
		if (section != NULL)
			fail_msg("accepted %zu of %zu bytes", len, data.len);
	}
	struct section *section =
		collector_parse(&haproxy_collector, &unix_socket, data.data, data.len, NULL, &err);
	assert_non_null(section);
	section_unref(section);
	bytes_done(&data);
}

/* Over HTTP, and in a file, only a cut inside a row can be seen. */
static void a_file_cut_short_fails_but_at_the_end_of_a_row(void **state)
{
	struct bytes data = fixture_read("haproxy/http.csv");
	struct error err;
	size_t good = 0;
	for (size_t len = 0; len < data.len; len++) {
		struct section *section =
			collector_parse(&haproxy_collector, &file, data.data, len, NULL, &err);
		bool at_end = len > 0 && (data.data[len - 1] == '\n' || data.data[len] == '\n');
		if (section != NULL && !at_end)
			fail_msg("accepted %zu of %zu bytes", len, data.len);
		good += section != NULL;
		section_unref(section);
	}
	assert_true(good > 10);
	bytes_done(&data);
}

static void byte_by_byte_equals_whole(void **state)
{
	assert_true(fixture_pieces(&haproxy_collector, &file, "haproxy", haproxy_dump) >= 30);
}

static void floods_end_the_reading(void **state)
{
	struct bytes text = { 0 };
	for (int i = 0; i < 300000; i++)
		bytes_append(&text, "x", 1);
	assert_fails(&file, text.data, text.len, NULL, "longer than 256 KiB");

	bytes_reset(&text);
	bytes_append_string(&text, "# pxname,svname,\n");
	for (int i = 0; i < 10001; i++)
		bytes_append_string(&text, "a\n");
	assert_fails(&file, text.data, text.len, NULL, "do not match the header");

	bytes_reset(&text);
	bytes_append_string(&text, "# pxname,svname,\n");
	for (int i = 0; i < 250001; i++)
		bytes_append_string(&text, "a,b,\n");
	assert_fails(&file, text.data, text.len, NULL, "more than 250000 rows");

	bytes_reset(&text);
	bytes_append_string(&text, "# pxname,svname");
	for (int i = 0; i < 1100; i++)
		bytes_append_string(&text, ",c");
	bytes_append_string(&text, "\n");
	assert_fails(&file, text.data, text.len, NULL, "1102 columns");

	/* A quote that is never closed. */
	bytes_reset(&text);
	bytes_append_string(&text, "# pxname,svname,\n\"a,b,\n");
	assert_fails(&file, text.data, text.len, NULL, "truncated");
	for (int i = 0; i < 300000; i++)
		bytes_append(&text, "\n", 1);
	assert_fails(&file, text.data, text.len, NULL, "longer than 256 KiB");
	bytes_done(&text);
}

static void requests(void **state)
{
	struct arena *arena = arena_new();
	struct error err = { "" };
	struct request r[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct source source = { .kind = SOURCE_UNIX, .target = "/run/haproxy/admin.sock" };
	assert_int_equal(haproxy_collector.request(&source, arena, r, &err), 1);
	assert_int_equal(r[0].kind, REQUEST_SOCKET);
	assert_int_equal(r[0].effect, EFFECT_READ);
	assert_string_equal(r[0].target, "unix:/run/haproxy/admin.sock");
	assert_int_equal(r[0].payload_len, strlen("show info; show stat\n"));
	assert_memory_equal(r[0].payload, "show info; show stat\n", r[0].payload_len);

	source = (struct source){ .kind = SOURCE_TCP, .target = "[::1]:9999" };
	assert_int_equal(haproxy_collector.request(&source, arena, r, &err), 1);
	assert_string_equal(r[0].target, "tcp:[::1]:9999");

	struct request page[COLLECTOR_REQUESTS_MAX] = { 0 };
	source = (struct source){ .kind = SOURCE_HTTP,
				  .target = "https://x/s;csv",
				  .user = "us er",
				  .password = "p@ss/%",
				  .tls_insecure = true };
	assert_int_equal(haproxy_collector.request(&source, arena, page, &err), 1);
	assert_int_equal(page[0].kind, REQUEST_HTTP);
	assert_string_equal(page[0].target, "https://x/s;csv");
	assert_string_equal(page[0].user, "us er");
	assert_string_equal(page[0].password, "p@ss/%");
	assert_true(page[0].tls_insecure);

	struct request other[COLLECTOR_REQUESTS_MAX] = { 0 };
	assert_int_equal(haproxy_collector.request(&file, arena, other, &err), 1);
	assert_int_equal(other[0].kind, REQUEST_FILE);
	static const char *const argv[] = { "cat", "x", NULL };
	source = (struct source){ .kind = SOURCE_EXEC, .argv = argv };
	assert_int_equal(haproxy_collector.request(&source, arena, other, &err), 1);
	assert_int_equal(other[0].kind, REQUEST_COMMAND);
	assert_ptr_equal(other[0].argv, argv);
	source = (struct source){ .kind = SOURCE_CIB, .spec = "cib:x" };
	assert_int_equal(haproxy_collector.request(&source, arena, other, &err), 0);
	assert_non_null(strstr(err.text, "cib:x"));
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_no_table_is_said),
		cmocka_unit_test(a_masters_refusal_ends_the_reading),
		cmocka_unit_test(http_refusals),
		cmocka_unit_test(a_transport_that_failed),
		cmocka_unit_test(an_answer_cut_short_at_any_byte_fails_on_a_socket),
		cmocka_unit_test(a_file_cut_short_fails_but_at_the_end_of_a_row),
		cmocka_unit_test(byte_by_byte_equals_whole),
		cmocka_unit_test(floods_end_the_reading),
		cmocka_unit_test(requests),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
