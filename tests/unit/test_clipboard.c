/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "support/test.h"
#include "ui/clipboard.h"

static void assert_written(enum clipboard_mode mode, const char *text, const char *wanted)
{
	struct bytes out = { 0 };
	assert_true(clipboard_write(mode, text, &out));
	assert_string_equal(out.data, wanted);
	bytes_done(&out);
}

static void a_text_is_sent_as_base64(UNUSED void **state)
{
	assert_written(CLIPBOARD_DIRECT, "", "\033]52;c;\a");
	assert_written(CLIPBOARD_DIRECT, "a", "\033]52;c;YQ==\a");
	assert_written(CLIPBOARD_DIRECT, "ab", "\033]52;c;YWI=\a");
	assert_written(CLIPBOARD_DIRECT, "abc", "\033]52;c;YWJj\a");
	assert_written(CLIPBOARD_DIRECT, "n1 ✗", "\033]52;c;bjEg4pyX\a");
}

static void tmux_and_screen_pass_the_text_on(UNUSED void **state)
{
	assert_written(CLIPBOARD_TMUX, "a", "\033]52;c;YQ==\a\033Ptmux;\033\033]52;c;YQ==\a\033\\");
	assert_written(CLIPBOARD_SCREEN, "a", "\033]52;c;YQ==\a\033P\033]52;c;YQ==\a\033\\");
}

static void screen_gets_a_long_text_in_parts(UNUSED void **state)
{
	char text[1001];
	struct bytes plain = { 0 };
	struct bytes parts = { 0 };
	struct bytes joined = { 0 };
	memset(text, 'x', sizeof(text) - 1);
	text[sizeof(text) - 1] = '\0';
	assert_true(clipboard_write(CLIPBOARD_DIRECT, text, &plain));
	assert_true(clipboard_write(CLIPBOARD_SCREEN, text, &parts));
	for (const char *at = parts.data + plain.len; *at != '\0';) {
		const char *end = strstr(at, "\033\\");
		assert_non_null(end);
		assert_memory_equal(at, "\033P", 2);
		assert_true(end - at <= 254);
		bytes_append(&joined, at + 2, (size_t)(end - at) - 2);
		at = end + 2;
	}
	assert_string_equal(joined.data, plain.data);
	bytes_done(&plain);
	bytes_done(&parts);
	bytes_done(&joined);
}

static void too_much_is_refused(UNUSED void **state)
{
	struct bytes out = { 0 };
	char *text = malloc(CLIPBOARD_MAX + 2);
	assert_non_null(text);
	memset(text, 'x', CLIPBOARD_MAX + 1);
	text[CLIPBOARD_MAX + 1] = '\0';
	assert_false(clipboard_write(CLIPBOARD_DIRECT, text, &out));
	assert_int_equal(out.len, 0);
	assert_true(clipboard_write(CLIPBOARD_DIRECT, text + 1, &out));
	assert_false(clipboard_write(CLIPBOARD_NONE, "a", &out));
	bytes_done(&out);
	free(text);
}

static void the_environment_shows_tmux_and_screen(UNUSED void **state)
{
	static const struct {
		const char *term;
		const char *tmux;
		const char *sty;
		enum clipboard_mode mode;
	} cases[] = {
		{ "xterm-256color", NULL, NULL, CLIPBOARD_DIRECT },
		{ "xterm-256color", "", "", CLIPBOARD_DIRECT },
		{ "screen-256color", "/tmp/tmux-0/default,1,0", NULL, CLIPBOARD_TMUX },
		{ "tmux-256color", NULL, NULL, CLIPBOARD_TMUX }, /* over ssh */
		{ "screen", NULL, NULL, CLIPBOARD_SCREEN },
		{ "xterm", NULL, "4711.pts-0.lab", CLIPBOARD_SCREEN },
		{ "linux", NULL, NULL, CLIPBOARD_NONE },
		{ NULL, NULL, NULL, CLIPBOARD_NONE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_int_equal(clipboard_mode(cases[i].term, cases[i].tmux, cases[i].sty),
				 cases[i].mode);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_text_is_sent_as_base64),
		cmocka_unit_test(tmux_and_screen_pass_the_text_on),
		cmocka_unit_test(screen_gets_a_long_text_in_parts),
		cmocka_unit_test(too_much_is_refused),
		cmocka_unit_test(the_environment_shows_tmux_and_screen),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
