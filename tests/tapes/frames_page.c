/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The web page as a browser would show it. */

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "tapes/frames.h"

/* What a tag or an entity leaves in the text. Other tags leave nothing. */
static const struct {
	const char *markup;
	const char *text;
} shown[] = {
	{ "<p", "\n" },       { "<li", "\n" },  { "<h", "\n" },
	{ "<div", "\n" },     { "<dt", "\n" },  { "<dd", "  " },
	{ "<summary", "\n" }, { "&lt;", "<" },  { "<span class=\"is\"", " " },
	{ "&gt;", ">" },      { "&amp;", "&" }, { "&quot;", "\"" },
	{ "&#39;", "'" },
};

static const char *frames_page_read_markup(const char *at, struct bytes *out)
{
	const char *next = strchr(at, *at == '<' ? '>' : ';') + 1;
	for (size_t i = 0; i < ARRAY_SIZE(shown); i++) {
		if (text_has_prefix(at, shown[i].markup))
			bytes_append_string(out, shown[i].text);
	}
	if (!text_has_prefix(at, "<span class=\"mark "))
		return next;
	const size_t len = strcspn(next, "<");
	bytes_printf(out, "%.*s ", (int)len, next);
	return next + len;
}

const char *frames_page_read(const char *html, struct arena *arena)
{
	struct bytes out = { 0 };
	const char *at = strstr(html, "<main>");
	while (!text_has_prefix(at, "<details class=\"part\"") && !text_has_prefix(at, "</main>")) {
		const size_t len = strcspn(at, "<&\n");
		bytes_append(&out, at, len);
		at += len;
		if (len == 0)
			at = *at == '\n' ? at + 1 : frames_page_read_markup(at, &out);
	}
	bytes_append_string(&out, "\n");
	return arena_take(arena, &out);
}
