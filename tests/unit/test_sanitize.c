/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Seeded properties of the copies that crmsh and HAProxy get of an untrusted file. */

#include "support/test.h"

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "parsers/sanitize/crm_show.h"
#include "parsers/sanitize/haproxy_cfg.h"

#define ROUNDS 2000

/* Appends pieces in random order. */
static void shuffle_into(struct bytes *text, const char *const *pieces, size_t count,
			 unsigned *seed)
{
	for (int n = rand_r(seed) % 40; n > 0; n--)
		bytes_append_string(text, pieces[(size_t)rand_r(seed) % count]);
}

static void crmsh_gets_no_shell_syntax_and_no_path(void **state)
{
	static const char *const pieces[] = { "\nprimitive a ",
					      "\nnode ",
					      "lsb:",
					      "/sbin/x",
					      "..",
					      " ",
					      " ",
					      "\"",
					      "'",
					      "\\",
					      " \\\n",
					      "\n",
					      "`",
					      "$",
					      ";",
					      "|",
					      "&",
					      ">",
					      "=",
					      "H0LT",
					      "\r" };
	unsigned seed = 1;
	for (int round = 0; round < ROUNDS; round++) {
		struct bytes text = { 0 };
		struct bytes copy = { 0 };
		bytes_append_string(&text, "primitive b ");
		bytes_append_string(&copy, "");
		shuffle_into(&text, pieces, ARRAY_SIZE(pieces), &seed);
		crm_show_encode(text.data, text.len, &copy);
		assert_null(strpbrk(copy.data, "`$;|&<>\\\"'/\r"));
		assert_null(strstr(copy.data, ".."));
		bytes_done(&text);
		bytes_done(&copy);
	}
}

static void a_value_survives_the_encoding(void **state)
{
	static const char text[] = "primitive a lsb:x params p=\"/a b;H0LT41\"\n";
	struct bytes copy = { 0 };
	struct bytes back = { 0 };
	assert_int_equal(crm_show_encode(text, strlen(text), &copy), 0);
	assert_null(strstr(copy.data, "lsb:x"));
	crm_show_decode(copy.data, &back);
	assert_string_equal(back.data, "primitive a lsb:x params p=/a b;H0LT41\n");
	bytes_done(&copy);
	bytes_done(&back);
}

static size_t count_lines(const char *s)
{
	size_t count = 0;
	for (; *s != '\0'; s++)
		count += *s == '\n';
	return count;
}

static void haproxy_gets_no_script_and_the_same_lines(void **state)
{
	static const char *const pieces[] = { "\n",
					      "\n",
					      "\r",
					      " ",
					      "\"",
					      "'",
					      "\\",
					      "#",
					      "global",
					      "backend b",
					      "maxconn",
					      "server s h:1",
					      "bind :1",
					      ".if 0",
					      "acl a src",
					      "\nlua-load /x.lua",
					      "\n\"lua\"-load /x.lua" };
	unsigned seed = 2;
	for (int round = 0; round < ROUNDS; round++) {
		struct bytes text = { 0 };
		struct haproxy_cfg cfg = { .skipped = { 0 } };
		bytes_append_string(&text, "global\n");
		shuffle_into(&text, pieces, ARRAY_SIZE(pieces), &seed);
		bytes_append_string(&text, "\n");
		haproxy_cfg_copy(&cfg, text.data, text.len);
		assert_null(strstr(cfg.checked.data, "x.lua"));
		assert_null(strstr(cfg.keywords.data, "x.lua"));
		assert_int_equal(count_lines(cfg.checked.data), count_lines(text.data));
		assert_int_equal(count_lines(cfg.keywords.data), count_lines(text.data));
		haproxy_cfg_done(&cfg);
		bytes_done(&text);
	}
}

static void a_directive_with_effects_is_found_in_any_spelling(UNUSED void **state)
{
	static const char *const texts[] = {
		"global\r\n\tlua-load a.lua\r\n",
		".if 0\nlua-load-per-thread a\n.endif",
		"no lua-load a",
		"\"$WORD\" a",
		"lua\\x2dload a",
		"l'ua'-load a",
		"ring r\n backing-file a",
		"filter opentracing config a",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		assert_true(haproxy_cfg_has_effects(texts[i]));
	assert_false(haproxy_cfg_has_effects(
		"#lua-load 'a'\n\nno\nfilter compression\nbackend acme\n bind \"$A\""));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_directive_with_effects_is_found_in_any_spelling),
		cmocka_unit_test(crmsh_gets_no_shell_syntax_and_no_path),
		cmocka_unit_test(a_value_survives_the_encoding),
		cmocka_unit_test(haproxy_gets_no_script_and_the_same_lines),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
