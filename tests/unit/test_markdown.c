/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Markdown: what it says first, and that a cluster's text stays text in it. */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "report/markdown.h"
#include "report/table_report.h"
#include "support/golden.h"
#include "support/report_text.h"
#include "support/scenes.h"
#include "support/test.h"
#include "support/worlds.h"

#define SECRET "Tulip7"

/* Markup of CommonMark, GitHub and GitLab, and what a terminal must not get. */
static const char *const pieces[] = {
	"|",
	"\\",
	"`",
	"``",
	"```",
	"[",
	"]",
	"(",
	")",
	"![",
	"<",
	">",
	"<b>",
	"<!--",
	"&amp;",
	"&#35;",
	"@",
	"@root",
	"a@b.org",
	"#",
	"#12",
	"!12",
	"*",
	"**",
	"_",
	"__",
	"~~",
	"$",
	"\n",
	"\r\n",
	"\t",
	" ",
	" ",
	"    ",
	"-",
	"+",
	"=",
	"---",
	"1.",
	"2)",
	"/close",
	":",
	":smile:",
	"www.",
	"http://",
	",",
	"web",
	"x",
	"7",
	"\x1b[31m",
	"\xff",
	"\u202E",
	"ü",
	" password=" SECRET " ",
	" https://u:" SECRET "@h/ ",
};

static uint32_t next_random(uint32_t *seed)
{
	*seed = *seed * 1664525 + 1013904223;
	return *seed >> 8;
}

static void make_text(uint32_t *seed, struct bytes *out)
{
	for (uint32_t left = 1 + next_random(seed) % 10; left > 0; left--)
		bytes_append_string(out, pieces[next_random(seed) % ARRAY_SIZE(pieces)]);
}

/* Reads a code span as CommonMark does. Returns its end. */
static const char *read_span(const char *s, struct bytes *out)
{
	const size_t fence = strspn(s, "`");
	const char *from = s + fence;
	const char *to = from;
	while (strspn(to += strcspn(to, "`\n"), "`") != fence) {
		if (*to != '`')
			fail_msg("a code span is not closed: %s", s);
		to += strspn(to, "`");
	}
	const size_t pad = from[0] == ' ' && to[-1] == ' ';
	bytes_append(out, from + pad, (size_t)(to - from) - 2 * pad);
	return to + fence;
}

static bool is_alnum(char c)
{
	return c != '\0' &&
	       strchr("abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789", c);
}

/* Appends what a renderer shows, and fails on any markup that is not among `allowed`. */
static void read_markdown(const char *markdown, const char *allowed, struct bytes *out)
{
	for (const char *s = markdown; *s != '\0';) {
		if (*s == '`') {
			s = read_span(s, out);
			continue;
		}
		const bool is_emphasis =
			*s == '_' && (s == markdown || !is_alnum(s[-1]) || !is_alnum(s[1]));
		if (*s == '\\')
			assert_non_null(strchr("|-+=.)", *++s));
		else if (strchr(allowed, *s) == NULL &&
			 (is_emphasis || strchr("|[]<>@#*~$\n\r", *s) != NULL ||
			  text_has_prefix_of("://|www.|&amp;|:smile:|!1", s)))
			fail_msg("markup at \"%s\" in: %s", s, markdown);
		bytes_append(out, s++, 1);
	}
}

static char *written(void (*write)(FILE *, const char *, const char *, const char *),
		     const char *text)
{
	char *markdown = NULL;
	size_t size = 0;
	FILE *out = open_memstream(&markdown, &size);
	write(out, "", text, "");
	fclose(out);
	return markdown;
}

static void assert_shows(const char *markdown, const char *text)
{
	char clean[1024];
	struct bytes shown = { 0 };
	text_clean(text, clean, sizeof(clean));
	for (size_t len = strlen(clean); len > 0 && clean[len - 1] == ' ';)
		clean[--len] = '\0';
	read_markdown(markdown, "", &shown);
	assert_string_equal(shown.len == 0 ? "" : shown.data, clean + strspn(clean, " "));
	assert_null(strstr(markdown, SECRET));
	bytes_done(&shown);
}

static void any_text_is_shown_as_it_is(void **state)
{
	for (uint32_t seed = 1, round = 0; round < 20000; round++) {
		struct bytes text = { 0 };
		make_text(&seed, &text);
		char *prose = written(markdown_text, text.data);
		char *code = written(markdown_code, text.data);
		assert_shows(prose, text.data);
		assert_shows(code, text.data);
		if (text_has_prefix_of("- |+ |1. |2) |/| ", prose) ||
		    (prose[0] != '\0' && prose[strspn(prose, "-= ")] == '\0'))
			fail_msg("it begins a block: %s", prose);
		free(prose);
		free(code);
		bytes_done(&text);
	}
}

static void ordinary_words_get_no_markup(void **state)
{
	static const char text[] = "192.0.2.10 (nova_api/ctl-1) is down: 3 of 5 failed at "
				   "03:12:44, 99.9% & more! high-1 gh-pages";
	char *prose = written(markdown_text, text);
	assert_string_equal(prose, text);
	free(prose);
	prose = written(markdown_text, "failed (db@n1), see #12: :x:");
	assert_string_equal(prose, "failed (`db@n1`), see `#12`: `:x:`");
	free(prose);
	prose = written(markdown_text, "GH-12, (gh-3) and db/GL-45");
	assert_string_equal(prose, "`GH-12`, (`gh-3`) and `db/GL-45`");
	free(prose);
}

static size_t count_cells(const char *row)
{
	size_t count = 0;
	for (const char *s = row + 1; *s != '\0'; s++)
		count += *s == '|' && s[-1] != '\\';
	return count;
}

/* Each line has only holter's own markup, and each row of a table as many cells as the one before. */
static void assert_keeps_its_form(char *document)
{
	size_t cells = 0;
	assert_null(strstr(document, SECRET));
	for (char *line; (line = strsep(&document, "\n")) != NULL;) {
		struct bytes shown = { 0 };
		const bool is_row = line[0] == '|';
		assert_true(text_is_clean(line));
		if (is_row && cells > 0)
			assert_int_equal(count_cells(line), cells);
		cells = is_row ? count_cells(line) : 0;
		if (text_has_prefix(line, "- **"))
			line = strstr(line, ":** ") + strlen(":** ");
		else if (text_has_prefix_of("# |## ", line))
			line = strchr(line, ' ');
		read_markdown(line, is_row ? "|" : "", &shown);
		bytes_done(&shown);
	}
}

static char *table_text(const struct world *world, const char *name)
{
	char *text = NULL;
	size_t size = 0;
	struct error err;
	FILE *out = open_memstream(&text, &size);
	assert_true(
		table_report_write(table_report_find(name, &err), "markdown", world, out, &err));
	fclose(out);
	return text;
}

static void no_name_changes_the_form_of_a_report(void **state)
{
	for (uint32_t seed = 2, round = 0; round < 200; round++) {
		struct bytes names[4] = { 0 };
		struct made_world made = { 0 };
		for (size_t i = 0; i < ARRAY_SIZE(names); i++)
			make_text(&seed, &names[i]);
		struct builder *b = builder_members(names[0].data, "n2", NULL);
		builder_resource(b, NULL, PCMK_PRIMITIVE, names[1].data, "ocf:pacemaker:Dummy");
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, names[2].data, names[0].data, "DOWN");
		builder_row(b, HAP_BACKEND, names[2].data, "BACKEND", "DOWN");
		made_world_add_judged(&made, names[3].data, b);
		if (round % 4 == 0)
			made_world_add_judged(&made, "lost", world_node_lost());
		char *texts[] = { report_text(&made.world, "markdown"),
				  table_text(&made.world, "problems"),
				  table_text(&made.world, "servers") };
		assert_true(text_has_prefix(texts[0], "# CRITICAL"));
		for (size_t i = 0; i < ARRAY_SIZE(texts); i++) {
			assert_keeps_its_form(texts[i]);
			free(texts[i]);
		}
		made_world_done(&made);
		for (size_t i = 0; i < ARRAY_SIZE(names); i++)
			bytes_done(&names[i]);
	}
}

static void the_answer_comes_first(void **state)
{
	struct scene w;
	scene_lab(&w, "node-unclean");
	char *text = report_text(&w.world, "markdown");
	golden_check("report/node-unclean.md", text);
	free(text);
	scene_done(&w);
}

static void what_limits_the_answer_follows_it(void **state)
{
	static const struct {
		void (*make)(struct scene *w);
		bool has_caveat;
	} cases[] = { { scene_failing, false },
		      { scene_healthy, true /* it has TCP services */ },
		      { scene_stale, true },
		      { scene_logged_out, true } };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct scene w;
		cases[i].make(&w);
		char *text = report_text(&w.world, "markdown");
		char *page = report_text(&w.world, "html");
		const char *caveat = strstr(text, "**Caveat:**");
		const char *line = strstr(page, "<p class=\"lost");
		assert_int_equal(caveat != NULL, cases[i].has_caveat);
		assert_int_equal(line != NULL, cases[i].has_caveat);
		assert_true(caveat == NULL || caveat < strstr(text, "|---"));
		assert_true(line == NULL || (strstr(page, "<p class=\"what\"") < line &&
					     line < strstr(page, "<div class=\"matrix\"")));
		free(text);
		free(page);
		scene_done(&w);
	}
}

static void a_large_grid_counts_what_it_leaves_out(void **state)
{
	static char names[40][8];
	struct made_world made = { 0 };
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		snprintf(names[i], sizeof(names[i]), "be%02zu", i);
		builder_row(b, HAP_SERVER, names[i], "a", i < 10 ? "UP" : "DOWN");
		builder_row(b, HAP_BACKEND, names[i], "BACKEND", i < 10 ? "UP" : "DOWN");
	}
	made_world_add_judged(&made, "many", b);
	char *text = report_text(&made.world, "markdown");
	assert_non_null(strstr(text, "| ✗ be10 "));
	assert_null(strstr(text, "be00"));
	assert_non_null(strstr(text, "\n6 more failing: be34, be35, "));
	assert_non_null(strstr(text, "; 10 more rows (OK)"));
	free(text);
	made_world_done(&made);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(any_text_is_shown_as_it_is),
		cmocka_unit_test(ordinary_words_get_no_markup),
		cmocka_unit_test(no_name_changes_the_form_of_a_report),
		cmocka_unit_test(the_answer_comes_first),
		cmocka_unit_test(what_limits_the_answer_follows_it),
		cmocka_unit_test(a_large_grid_counts_what_it_leaves_out),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
