/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Replaces long names in the text of a picture. While a set is shown, whatever measures, shortens
 * or draws text for people sees the short names: text_width(), text_shorten(), and the surface,
 * page, sheet and HTML functions. So no rule or table has to know them, and all that is written
 * outside of a picture keeps the real ones. */

#pragma once

#include "base/bytes.h"

struct short_names;

/* Shows a new, empty set until short_names_end(), which frees it. Such pairs can nest. */
void short_names_begin(void);
void short_names_end(void);

/* Ends the set that is shown without freeing it, so that later pictures can use it. */
struct short_names *short_names_detach(void);
void short_names_free(struct short_names *names); /* NULL is fine */

/* Shows a detached set until short_names_end(), which forgets what was exempted in between. No
 * spelling can be added. */
void short_names_begin_with(const struct short_names *base);

/* Adds a spelling to the set that is shown. Both texts are copied. */
void short_names_add(const char *spelling, const char *name);

/* Returns the set, and shows none until short_names_resume(): for a part that needs real names. */
struct short_names *short_names_suspend(void);
void short_names_resume(struct short_names *names);

/* Exempts a command or a daemon's words, also where they become part of a longer text. Returns
 * `text`, which may be NULL. */
const char *short_names_keep(const char *text);

/* Returns `text` itself, or its short form in `out`, which must be empty. Only whole names are
 * replaced, and none in a path, a URL or quotation marks. */
const char *short_names_apply(const char *text, struct bytes *out);

/* Appends the short form of some whole words of a text. What is exempt in all of it is so here. */
void short_names_append_part(const char *text, const char *from, const char *end,
			     struct bytes *out);

/* The same, for a text that must last until short_names_end(). */
const char *short_names_in(const char *text);
