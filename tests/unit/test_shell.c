/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Real shells read a printed command back into the words that it was made of. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/shell.h"
#include "support/test.h"

#define COMMANDS  200
#define WORDS_MAX 4

/* As ssh does, this joins its arguments with blanks, and passes them to a shell. */
#define FAKE_SSH "ssh() { shift; $INNER -c \"$*\"; }\n"

static unsigned next_random(unsigned *seed, unsigned below)
{
	*seed = *seed * 1103515245u + 12345u;
	return (*seed >> 16) % below;
}

static const char *random_word(unsigned *seed, struct arena *arena)
{
	static const char *const parts[] = { "'",  "'", "\"", "\\", "\\", "$",  "`",   "!",
					     "!!", " ", " ",  "#",  "*",  "~",  "{,}", "$(q)",
					     ";",  "&", "|",  "=",  "é",  "$x", "q",   "G" };
	const char *word = "";
	for (unsigned left = next_random(seed, 5); left > 0; left--)
		word = arena_printf(arena, "%s%s", word,
				    parts[next_random(seed, ARRAY_SIZE(parts))]);
	return word;
}

static void assert_output(const char *shell, const char *script, const char *expected)
{
	struct bytes output = { 0 };
	char block[4096];
	setenv("SCRIPT", script, 1);
	FILE *pipe = popen(shell, "r"); /* NOLINT(cert-env33-c) */
	assert_non_null(pipe);
	for (size_t len; (len = fread(block, 1, sizeof(block), pipe)) > 0;)
		bytes_append(&output, block, len);
	assert_int_equal(pclose(pipe), 0);
	assert_string_equal(output.data, expected);
	bytes_done(&output);
}

static void shells_read_any_words_back(void **state)
{
	struct arena *arena = arena_new();
	struct bytes script = { 0 };
	struct bytes expected = { 0 };
	unsigned seed = 1;
	bytes_append_string(&script, FAKE_SSH);
	for (int i = 0; i < COMMANDS; i++) {
		const char *words[2 + WORDS_MAX] = { "printf", "%s:" };
		const size_t count = 3 + next_random(&seed, WORDS_MAX);
		const char *output = "";
		for (size_t w = 2; w < count; w++) {
			words[w] = random_word(&seed, arena);
			output = arena_printf(arena, "%s%s:", output, words[w]);
		}
		bytes_printf(&script, "%s; echo\n%s; echo\n", shell_command(arena, words, count),
			     shell_command_on(arena, "admin@host", words, count));
		bytes_printf(&expected, "%s\n%s\n", output, output);
	}
	assert_output("printf %s \"$SCRIPT\" | INNER=bash sh", script.data, expected.data);
	/* With history expansion, as at a prompt. */
	assert_output("printf 'set -H -o history\\n%s' \"$SCRIPT\" | HISTFILE= INNER=sh bash",
		      script.data, expected.data);
	bytes_done(&script);
	bytes_done(&expected);
	arena_free(arena);
}

static void a_tcsh_login_runs_no_word(void **state)
{
	static const char *const words[] = {
		"printf", "%s:", "`echo ran;`", "a $HOME#", "a b", "!x"
	};
	if (access("/usr/bin/tcsh", X_OK) != 0)
		skip();
	struct arena *arena = arena_new();
	assert_output("printf %s \"$SCRIPT\" | INNER='tcsh -f' sh",
		      arena_printf(arena, FAKE_SSH "%s",
				   shell_command_on(arena, "host", words, ARRAY_SIZE(words))),
		      "`echo ran;`:a $HOME#:a b:!x:");
	arena_free(arena);
}

static const char *random_daemon_word(unsigned *seed, struct arena *arena)
{
	static const char *const names[] = { "", "haproxy", "my_sql", "ab__", "_", "6379", "\t" };
	const char *before = random_word(seed, arena);
	const char *name = names[next_random(seed, ARRAY_SIZE(names))];
	return arena_printf(arena, "%s%s%s", before, name, random_word(seed, arena));
}

static void assert_names_no_daemon(const char *text)
{
	assert_null(strstr(text, "hap"));
	assert_null(strstr(text, "sql"));
	assert_null(strstr(text, "637"));
}

static void login_shells_join_split_words(void **state)
{
	static const char *const shells[] = { "/bin/sh", "/bin/bash", "/usr/bin/tcsh",
					      "/usr/bin/zsh", "/usr/bin/fish" };
	struct arena *arena = arena_new();
	struct bytes line = { 0 };
	struct bytes expected = { 0 };
	unsigned seed = 2;
	bytes_append_string(&line, "env printf '%s:'");
	for (int i = 0; i < COMMANDS; i++) {
		const char *word = random_daemon_word(&seed, arena);
		hidden_args_append_word(&line, word);
		bytes_printf(&expected, "%s:", word);
	}
	assert_names_no_daemon(line.data);
	for (size_t i = 0; i < ARRAY_SIZE(shells); i++) {
		if (access(shells[i], X_OK) == 0)
			assert_output(arena_printf(arena,
						   "HOME=/dev/null %s -c \"$SCRIPT\" 2>/dev/null",
						   shells[i]),
				      line.data, expected.data);
	}
	bytes_done(&line);
	bytes_done(&expected);
	arena_free(arena);
}

static void a_helper_joins_split_words(void **state)
{
	struct arena *arena = arena_new();
	unsigned seed = 3;
	for (int i = 0; i < 10 * COMMANDS; i++) {
		const char *const words[] = { random_daemon_word(&seed, arena), NULL };
		const char *const *split = hidden_args_split(words, arena);
		char *argv[] = { arena_strdup(arena, "helper"), arena_strdup(arena, split[0]),
				 arena_strdup(arena, split[1]), NULL };
		assert_names_no_daemon(split[1]);
		assert_int_equal(hidden_args_join(3, argv), 2);
		assert_string_equal(argv[1], words[0]);
		assert_null(argv[2]);
	}
	arena_free(arena);
}

static void a_wrapped_script_gets_its_arguments_and_shows_none(void **state)
{
	struct arena *arena = arena_new();
	struct bytes line = { 0 };
	const char *words[4 + COMMANDS + 1] = {
		"sh", "-c", "printf %s: \"$0\" \"$@\"; grep -c haproxy /proc/$$/cmdline; :", "name"
	};
	const char *expected = "name:";
	unsigned seed = 4;
	for (int i = 4; i < 4 + COMMANDS; i++) {
		words[i] = random_daemon_word(&seed, arena);
		expected = arena_printf(arena, "%s%s:", expected, words[i]);
	}
	for (const char *const *word = hidden_args_wrap(words, arena); *word != NULL; word++)
		hidden_args_append_word(&line, *word);
	assert_output("eval \"$SCRIPT\"", line.data, arena_printf(arena, "%s0\n", expected));
	bytes_done(&line);
	arena_free(arena);
}

static void quotes_are_nested_at_most_once(void **state)
{
	static const struct {
		const char *word;
		const char *here;
		const char *there;
	} cases[] = {
		{ "web", "web", "x web" },
		{ " web/", "' web/'", "\"x ' web/'\"" },
		{ "show status\\G", "'show status\\G'", "'x show\\ status\\\\G'" },
		{ "a$b", "'a$b'", "'x a\\$b'" },
		{ "like 'a%'", "\"like 'a%'\"", "\"x like\\ \\'a%\\'\"" },
		{ "<a id=\"b\"/>", "'<a id=\"b\"/>'", "'x \\<a\\ id=\\\"b\\\"/\\>'" },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		const char *const words[] = { "x", cases[i].word };
		assert_string_equal(SHELL_COMMAND(arena, cases[i].word), cases[i].here);
		assert_string_equal(shell_command_on(arena, "h", words, ARRAY_SIZE(words)),
				    arena_printf(arena, "ssh h %s", cases[i].there));
	}
	arena_free(arena);
}

static void a_script_is_not_escaped_space_by_space(void **state)
{
	static const char *const words[] = { "sh", "-c", "true && true && printf %s: 'a b' c" };
	struct arena *arena = arena_new();
	const char *line = shell_command_on(arena, "h", words, ARRAY_SIZE(words));
	assert_null(strchr(line, '\\'));
	assert_output("printf %s \"$SCRIPT\" | INNER=sh sh",
		      arena_printf(arena, FAKE_SSH "%s", line), "a b:c:");
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(shells_read_any_words_back),
		cmocka_unit_test(a_tcsh_login_runs_no_word),
		cmocka_unit_test(login_shells_join_split_words),
		cmocka_unit_test(a_helper_joins_split_words),
		cmocka_unit_test(a_wrapped_script_gets_its_arguments_and_shows_none),
		cmocka_unit_test(quotes_are_nested_at_most_once),
		cmocka_unit_test(a_script_is_not_escaped_space_by_space),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
