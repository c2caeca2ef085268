/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The clients that `holter serve` answers, and its live page. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "cli/serve/access.h"
#include "cli/serve/live.h"
#include "support/test.h"

static void the_address_to_listen_on_is_parsed(void **state)
{
	static const struct {
		const char *text;
		const char *told; /* NULL: refused */
		bool loopback;
	} cases[] = {
		{ "127.0.0.1:9664", "127.0.0.1:9664", true },
		{ "localhost:80", "127.0.0.1:80", true },
		{ "127.8.8.8:0", "127.8.8.8:0", true },
		{ "[::1]:9664", "[::1]:9664", true },
		{ "192.0.2.7:9664", "192.0.2.7:9664", false },
		{ "0.0.0.0:9664", "0.0.0.0:9664", false },
		{ "[::]:9664", "[::]:9664", false },
		{ "[::ffff:127.0.0.1]:1", "[::ffff:127.0.0.1]:1", false },
		{ "9664", NULL, false },
		{ ":9664", NULL, false },
		{ "[]:1", NULL, false },
		{ "[:1", NULL, false },
		{ "::1:9664", NULL, false },
		{ "db.example:9664", NULL, false },
		{ "127.0.0.1:65536", NULL, false },
		{ "127.0.0.1:", NULL, false },
		{ "[1111:2222:3333:4444:5555:6666:7777:8888:9999:aaaa:bbbb]:1", NULL, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct listen_address address;
		struct error err;
		char text[LISTEN_ADDRESS_SIZE];
		bool good = access_listen_address_read(cases[i].text, &address, &err);
		assert_int_equal(good, cases[i].told != NULL);
		if (!good)
			continue;
		assert_string_equal(access_address_text(&address.address, text), cases[i].told);
		assert_int_equal(address.loopback, cases[i].loopback);
	}
}

static void only_names_of_this_host_are_answered(void **state)
{
	static const char *const own[] = { "localhost",      "LOCALHOST:9664", "127.0.0.1:9664",
					   "127.0.0.1:8080", "[::1]:9664",     "[::1]",
					   "127.0.0.1" };
	static const char *const others[] = {
		"",          "db.example",           "db.example:9664",
		":9664",     "localhost.db.example", "192.0.2.1:9664",
		"[::2]:9664"
	};
	assert_true(access_host_is_local(NULL));
	for (size_t i = 0; i < ARRAY_SIZE(own); i++)
		assert_true(access_host_is_local(own[i]));
	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		assert_false(access_host_is_local(others[i]));
}

static void a_login_is_the_header_that_a_client_sends(void **state)
{
	/* The first one is the example of RFC 7617. */
	static const char *const cases[][2] = {
		{ "Aladdin:open sesame", "Basic QWxhZGRpbjpvcGVuIHNlc2FtZQ==" },
		{ "a:b", "Basic YTpi" },
		{ "a:b:", "Basic YTpiOg==" },
		{ "a:b:c", "Basic YTpiOmM=" },
	};
	struct arena *arena = arena_new();
	struct error err;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_string_equal(access_login(cases[i][0], arena, &err), cases[i][1]);
	assert_null(access_login("no colon", arena, &err));
	assert_null(access_login(":password", arena, &err));
	assert_null(access_login("user:", arena, &err));

	const char *login = access_login("a:b", arena, &err);
	assert_true(access_is_allowed(login, "Basic YTpi"));
	assert_true(access_is_allowed(login, "basic YTpi"));
	static const char *const wrong[] = {
		"",           "Basic",          "Basic ",           "Basic YTp",
		"Basic YTpj", "Basic YTpiYTpi", "Basic ytpi",       "Bearer YTpi",
		"YTpi",       "Basic YTpi ",    "Digest Basic YTpi"
	};
	assert_false(access_is_allowed(login, NULL));
	for (size_t i = 0; i < ARRAY_SIZE(wrong); i++)
		assert_false(access_is_allowed(login, wrong[i]));
	arena_free(arena);
}

static void assert_live(const char *html, const char *wanted)
{
	struct bytes out = { 0 };
	bytes_append_string(&out, "");
	live_page(html, strlen(html), "N0", &out);
	assert_string_equal(out.data, wanted);
	bytes_done(&out);
}

static void a_live_page_has_one_script_and_the_style_of_the_report(void **state)
{
	assert_live("<html><head><meta http-equiv=\"Content-Security-Policy\" content=\"x\">"
		    "<title>a</title><style>b{}</style></head><body><style></head></body>",
		    "<html><head><title>a</title><style nonce=\"N0\">b{}</style>"
		    "<script src=\"/live.js\" defer></script>"
		    "<noscript><meta http-equiv=\"refresh\" content=\"10\"></noscript>"
		    "</head><body><style></head></body>");
	assert_live("no page <", "no page <");
	assert_live("<</head>",
		    "<<script src=\"/live.js\" defer></script>"
		    "<noscript><meta http-equiv=\"refresh\" content=\"10\"></noscript></head>");
	assert_live("", "");
}

static void gzip_is_for_clients_that_accept_it(void **state)
{
	static const char *const takes[] = { "gzip",         "deflate, GZIP;q=0.5",
					     "br,gzip",      "gzip; q=1.0",
					     "gzip;q=0.001", "identity, gzip ;q=1" };
	static const char *const others[] = { "",       "identity", "gzip;q=0", "gzip; q=0.000, br",
					      "x-gzip", "gzipped",  ",,;" };
	assert_false(access_accepts_gzip(NULL));
	for (size_t i = 0; i < ARRAY_SIZE(takes); i++)
		assert_true(access_accepts_gzip(takes[i]));
	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		assert_false(access_accepts_gzip(others[i]));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_address_to_listen_on_is_parsed),
		cmocka_unit_test(only_names_of_this_host_are_answered),
		cmocka_unit_test(gzip_is_for_clients_that_accept_it),
		cmocka_unit_test(a_login_is_the_header_that_a_client_sends),
		cmocka_unit_test(a_live_page_has_one_script_and_the_style_of_the_report),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
