/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Seeded properties of the copies that crmsh and the daemons get of an untrusted file. */

#include "support/test.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "parsers/sanitize/conf_messages.h"
#include "parsers/sanitize/crm_show.h"
#include "parsers/sanitize/damage.h"
#include "parsers/sanitize/haproxy_cfg.h"
#include "parsers/sanitize/haproxy_effects.h"
#include "parsers/sanitize/keepalived_conf.h"
#include "parsers/sanitize/newer_keywords.h"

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
					      "\nno lua-load /x.lua",
					      "\nstats socket /s crt /x.lua",
					      "\nbind :1 name a\\\tcrt /x.lua",
					      "\nbind :1\fcrt\f/x.lua",
					      "\nlua-load\v/x.lua\v\xA0",
					      "\n\"lua\"-load /x.lua" };
	unsigned seed = 2;
	for (int round = 0; round < ROUNDS; round++) {
		struct bytes text = { 0 };
		struct haproxy_cfg cfg = { .has_preamble = false };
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
		"no\vlua-load a",
		"'#' lua-load a",
		"\"$WORD\" a",
		"lua\\x2dload a",
		"l'ua'-load a",
		"ring r\n backing-file a",
		"filter opentracing config a",
	};
	for (size_t i = 0; i < ARRAY_SIZE(texts); i++)
		assert_true(haproxy_effects_are_possible(texts[i]));
	assert_false(haproxy_effects_are_possible(
		"#lua-load 'a'\n\nno\nfilter compression\nbackend acme\n bind \"$A\""));
}

static void keepalived_gets_no_include_and_the_same_lines(UNUSED void **state)
{
	static const char *const pieces[] = { "\n", " ",  "\"", "#",    "{",
					      "}",  "@a", "$",  "user", "include" };
	unsigned seed = 3;
	for (int round = 0; round < ROUNDS; round++) {
		struct bytes text = { 0 };
		struct bytes copy = { 0 };
		bytes_append_string(&text, "");
		shuffle_into(&text, pieces, ARRAY_SIZE(pieces), &seed);
		assert_int_not_equal(keepalived_conf_copy(text.data, text.len, &copy),
				     KEEPALIVED_UNSAFE);
		assert_null(strstr(copy.data, "include"));
		assert_int_equal(count_lines(copy.data),
				 count_lines(text.data) + KEEPALIVED_CONF_ADDED_LINES);
		bytes_done(&text);
		bytes_done(&copy);
	}
}

static void parameters_cannot_spell_an_include(UNUSED void **state)
{
	for (int cut = 1; cut < (int)strlen("include"); cut++) {
		const char *const rest = &"include"[cut];
		struct bytes texts[3] = { { 0 } };
		bytes_printf(&texts[0], "$A=%.*s\n${A}%s /x\n", cut, "include", rest);
		bytes_printf(&texts[1], "$A=\n%.*s${A}%s /x\n", cut, "include", rest);
		bytes_printf(&texts[2], "~LST(A, %.*s) ${A}%s /x\n", cut, "include", rest);
		for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
			struct bytes copy = { 0 };
			assert_int_equal(keepalived_conf_copy(texts[i].data, texts[i].len, &copy),
					 KEEPALIVED_UNSAFE);
			bytes_done(&texts[i]);
			bytes_done(&copy);
		}
	}
}

static void harmless_lines_keep_their_bytes(UNUSED void **state)
{
	static const char text[] = "# caf\xE9\r\nglobal\r\n\ttune.bufsize  32768 # more\n \n"
				   " stats socket /run/a.sock level admin\nlisten a\n bind :80\n";
	struct haproxy_cfg cfg = { .has_preamble = false };
	haproxy_cfg_copy(&cfg, text, strlen(text));
	assert_string_equal(cfg.checked.data, text);
	haproxy_cfg_done(&cfg);
}

static void damage_is_found_on_its_line(UNUSED void **state)
{
	static const char *const pieces[] = { "\n",       "\r\n",        "a ",
					      "\xC3\xA0", "#\xC2\xA0\n", "\"\xC2\xA0\"" };
	unsigned seed = 4;
	for (int round = 0; round < ROUNDS; round++) {
		struct bytes text = { 0 };
		shuffle_into(&text, pieces, ARRAY_SIZE(pieces), &seed);
		const size_t len = text.len;
		bytes_append_string(&text, " \xE2\x80\x8B");
		assert_null(damage_find(text.data, len, "#").what);
		const struct damage damage = damage_find(text.data, text.len, "#");
		assert_non_null(damage.what);
		assert_int_equal(damage.line, count_lines(text.data) + 1);
		assert_false(damage_is_visible(text.data, len, text.data, text.len));
		bytes_done(&text);
	}
}

static void conf_messages_lack_the_path_and_are_listed_once(UNUSED void **state)
{
	static const char *const pieces[] = {
		"\n[ALERT] (7) : ", "\nparser error: ", "(", "[",       "/tmp/f", ":",
		": Line 3",         "proxy '",          "'", "unknown "
	};
	unsigned seed = 5;
	for (int round = 0; round < ROUNDS; round++) {
		struct bytes text = { 0 };
		struct conf_messages all = { .daemon =
						     (enum conf_daemon)(round % CONF_DAEMON_COUNT),
					     .arena = arena_new() };
		bytes_append_string(&text,
				    "haproxy version is 2.6.1\nparse error\n[ALERT] (7) : a");
		shuffle_into(&text, pieces, ARRAY_SIZE(pieces), &seed);
		conf_messages_read(&all, text.data, "/tmp/f", NULL);
		const size_t count = all.items.count;
		assert_true(count > 0);
		conf_messages_read(&all, text.data, "/tmp/f", NULL);
		assert_int_equal(all.items.count, count);
		VEC_FOREACH (const struct conf_message, message, &all.items)
			assert_null(strstr(message->text, "/tmp/f"));
		conf_messages_done(&all);
		arena_free(all.arena);
		bytes_done(&text);
	}
}

static void a_keyword_is_newer_only_before_its_release(UNUSED void **state)
{
	assert_true(newer_keywords_is_haproxy_word("guid", "2.8.15"));
	assert_false(newer_keywords_is_haproxy_word("guid", "3.0.1"));
	assert_true(newer_keywords_is_haproxy_word("tune.quic.fe.tx.pacing", "3.2.4"));
	assert_false(newer_keywords_is_haproxy_word("guidance", "2.6.12"));
	assert_false(newer_keywords_is_haproxy_word("gui", "2.6.12"));
	assert_false(newer_keywords_is_haproxy_word("", "2.2.9"));
	assert_true(newer_keywords_is_haproxy_line("\tmode \t log \r\n", "2.6.12"));
	assert_false(newer_keywords_is_haproxy_line("mode log", "3.0.1"));
	assert_false(newer_keywords_is_haproxy_line("mode logs", "2.6.12"));
}

static void a_comment_or_the_next_line_makes_no_line_newer(UNUSED void **state)
{
	static const char *const pieces[] = { "mode", "log", "abnsz@", "acl", "(", " ", "\t" };
	unsigned seed = 6;
	for (int round = 0; round < ROUNDS; round++) {
		struct bytes line = { 0 };
		bytes_append_string(&line, " ");
		shuffle_into(&line, pieces, ARRAY_SIZE(pieces), &seed);
		const bool is_newer = newer_keywords_is_haproxy_line(line.data, "2.6.12");
		assert_false(newer_keywords_is_haproxy_line(line.data, "3.4.0"));
		bytes_append_string(&line, round % 2 == 0 ? "# a abnsz@b" : "\nbind abnsz@b");
		assert_int_equal(newer_keywords_is_haproxy_line(line.data, "2.6.12"), is_newer);
		bytes_done(&line);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_directive_with_effects_is_found_in_any_spelling),
		cmocka_unit_test(crmsh_gets_no_shell_syntax_and_no_path),
		cmocka_unit_test(keepalived_gets_no_include_and_the_same_lines),
		cmocka_unit_test(parameters_cannot_spell_an_include),
		cmocka_unit_test(harmless_lines_keep_their_bytes),
		cmocka_unit_test(damage_is_found_on_its_line),
		cmocka_unit_test(conf_messages_lack_the_path_and_are_listed_once),
		cmocka_unit_test(a_keyword_is_newer_only_before_its_release),
		cmocka_unit_test(a_comment_or_the_next_line_makes_no_line_newer),
		cmocka_unit_test(a_value_survives_the_encoding),
		cmocka_unit_test(haproxy_gets_no_script_and_the_same_lines),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
