/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/text.h"
#include "parsers/haproxy_stats.h"
#include "support/test.h"

#define HTTP "defaults\n mode http\n"
#define SERVERS \
	"backend b\n server one 192.0.2.1:80\n server two [2001:db8::2]:81\n server dns db:82\n"

static char variables[] = "PASSWORD=se cret";
static const struct bytes environment = { .data = variables, .len = sizeof(variables) };

static void assert_pages(const char *text, const char *expected)
{
	struct arena *arena = arena_new();
	struct haproxy_stats stats = haproxy_stats_read(text, &environment, arena);
	const char *found = "";
	VEC_FOREACH (const struct haproxy_page, page, &stats.pages)
		found = arena_printf(arena, "%s%s:%d%s %s%s;", found, text_or(page->address, "?"),
				     (int)page->port, page->uri, text_or(page->login, "-"),
				     page->is_tls ? " tls" : "");
	assert_string_equal(found, expected);
	haproxy_stats_done(&stats);
	arena_free(arena);
}

static void pages_are_found_as_haproxy_would_serve_them(UNUSED void **state)
{
	assert_pages(HTTP "listen s :1936\n stats auth \"a:$PASSWORD\"\n",
		     "*:1936/haproxy?stats a:se cret;");
	assert_pages(HTTP "frontend s\n bind lb:1,/run/s\n bind 192.0.2.9:2 ssl\n stats uri /\n",
		     "?:1/ -;192.0.2.9:2/ - tls;");
	assert_pages("listen tcp\n bind :1\n stats enable\n", "");
	assert_pages(HTTP "frontend f\n bind :1\n default_backend b\nbackend b\n stats uri /b\n",
		     "*:1/b -;");
	assert_pages(HTTP " stats auth a:b\nlisten web\n bind :80\n server a b\nlisten s\n bind "
			  ":1\n stats uri /\n",
		     "*:1/ -;*:80/haproxy?stats a:b;");
	assert_pages("defaults d\n mode http\n stats uri /d\n" HTTP
		     "listen a\n bind :1\nlisten b from d\n bind :2\npeers p\n bind :3\n",
		     "*:2/d -;");
}

static void a_userlist_gives_a_login_only_to_a_proxy_without_clients(UNUSED void **state)
{
	assert_pages(HTTP " stats uri /\n"
			  "listen a\n bind :1\n acl ok http_auth_group(ops) g\n"
			  "listen b\n bind :2\n http-request auth unless { http_auth(hashed) }\n"
			  "listen c\n bind :3\n acl ok http_auth(ops)\n server a b\n"
			  "userlist hashed\n user h password x\n"
			  "userlist ops\n user h password x\n user u groups g insecure-password p\n"
			  " user v insecure-password q\n",
		     "*:1/ u:p;*:2/ -;*:3/ -;");
}

static void assert_completed(const char *csv, const char *expected)
{
	struct arena *arena = arena_new();
	struct haproxy_stats stats = haproxy_stats_read(SERVERS, &environment, arena);
	struct bytes out = { 0 };
	const bool ok = haproxy_stats_add_addresses(&stats, csv, &out);
	assert_string_equal(ok ? out.data : "refused", expected);
	bytes_done(&out);
	haproxy_stats_done(&stats);
	arena_free(arena);
}

static void only_missing_addresses_are_added(UNUSED void **state)
{
	assert_completed(
		"# pxname,svname,x,addr,\nb,one,\"a,\n\",,\nb,two,,given,\nb,dns,,,\n",
		"# pxname,svname,x,addr,\nb,one,\"a,\n\",192.0.2.1:80,\nb,two,,given,\nb,dns,,,\n");
	assert_completed("# pxname,svname,\nb,two,\n",
			 "# pxname,svname,addr,\nb,two,[2001:db8::2]:81,\n");
	assert_completed("# pxname,svname,\nb,tw", "refused");
	assert_completed("<html>\n", "refused");
}

static void a_chunked_body_needs_its_last_chunk(UNUSED void **state)
{
	char response[] =
		"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\na\n\r\n01\r\nb\r\n0\r\n";
	struct bytes body = { 0 };
	assert_true(haproxy_stats_read_body(response, &body));
	assert_true(haproxy_stats_read_body("HTTP/1.0 200 OK\r\n\r\nc", &body));
	assert_string_equal(body.data, "a\nbc");
	for (size_t len = strlen(response); len-- > 0;) {
		response[len] = '\0';
		assert_false(haproxy_stats_read_body(response, &body));
	}
	bytes_done(&body);
}

static void damage(char *text, uint64_t *seed)
{
	for (uint64_t i = 0; i < 3; i++) {
		*seed = hash_mix(*seed, i);
		text[(*seed >> 8) % strlen(text)] = " \n$,\xff\"#:"[(*seed >> 40) % 8];
	}
}

static void damaged_input_gives_valid_pages_and_no_password(UNUSED void **state)
{
	uint64_t seed = 101;
	for (int round = 0; round < 3000; round++) {
		char text[] = HTTP
			"listen s\n bind :1,::1:2\n stats uri /\n stats auth a:secret\n" SERVERS;
		char csv[] =
			"# "
			"pxname,svname,x,addr,\nb,one,\"a\",,\nb,two,,,\nb,dns,,,\ns,BACKEND,,,\n";
		struct arena *arena = arena_new();
		struct bytes out = { 0 };
		damage(text, &seed);
		damage(csv, &seed);
		struct haproxy_stats stats = haproxy_stats_read(text, &environment, arena);
		VEC_FOREACH (const struct haproxy_page, page, &stats.pages)
			assert_true(page->uri != NULL && page->port > 0);
		if (haproxy_stats_add_addresses(&stats, csv, &out))
			assert_null(strstr(out.data, "secret"));
		bytes_done(&out);
		haproxy_stats_done(&stats);
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pages_are_found_as_haproxy_would_serve_them),
		cmocka_unit_test(a_userlist_gives_a_login_only_to_a_proxy_without_clients),
		cmocka_unit_test(only_missing_addresses_are_added),
		cmocka_unit_test(a_chunked_body_needs_its_last_chunk),
		cmocka_unit_test(damaged_input_gives_valid_pages_and_no_password),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
