/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A self-contained HTML page: its style is included, it has no script and requests nothing. It is readable in mail, on a phone
 * and on paper, light and dark. */

#pragma once

#include <stdbool.h>
#include <stdio.h>

#include "base/attr.h"
#include "model/severity.h"

struct arena;

/* The CSS rule for paper, where nobody can open a fold. */
#define HTML_UNFOLDED "details::details-content{content-visibility:visible}\n"

/* Begins a page. html_begin() also writes the title as a heading, html_head() does not. */
void html_begin(FILE *out, const char *title);
void html_head(FILE *out, const char *title);
void html_end(FILE *out);

/* html_head() for a page with a style sheet of its own. */
void html_head_styled(FILE *out, const char *title, const char *css);

/* Writes text, cleaned and escaped, between tags or between the double quotes of an attribute. NULL writes nothing. */
void html_text(FILE *out, const char *text);
/* Writes escaped text between two pieces of HTML, which are written unchanged. */
void html_between(FILE *out, const char *before, const char *text, const char *after);
/* The same, but NULL writes neither piece. */
void html_optional(FILE *out, const char *before, const char *text, const char *after);
void html_textf(FILE *out, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Writes escaped text as a link. `href` is escaped for an attribute already. */
void html_link(FILE *out, const char *href, const char *text);

/* Begins a <details> element and its <summary>. A live page remembers by the key what the viewer has
 * opened, so it must not change with the content. `class` may be "". */
void html_begin_fold(FILE *out, const char *class, const char *key, bool is_open);

/* Writes a command that a narrow page does not break at its hyphens. On a live page it has a copy button. */
void html_command(FILE *out, const char *command);

const char *html_url_encode(const char *text, struct arena *arena);

/* Writes the symbol of a mark, which has its own shape and colour; nothing for MARK_NONE. */
void html_mark(FILE *out, enum mark mark);

/* The CSS class with the colour of a mark, like "critical"; "" for MARK_NONE. */
const char *html_class(enum mark mark);
