/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the OSC 52 escape sequence that copies text, with wrappers for tmux and screen. */

#include "ui/clipboard.h"

#include <string.h>

#include "base/text.h"

#define ESCAPE     "\033"
#define STRING_END ESCAPE "\\"

/* The oldest screen in use accepts strings of 256 bytes, with their beginning and end. */
#define SCREEN_PART 252

enum clipboard_mode clipboard_mode(const char *term, const char *tmux, const char *sty)
{
	if (text_is_empty(term) || text_has_prefix(term, "linux"))
		return CLIPBOARD_NONE;
	if (!text_is_empty(tmux) || text_has_prefix(term, "tmux"))
		return CLIPBOARD_TMUX;
	return !text_is_empty(sty) || text_has_prefix(term, "screen") ? CLIPBOARD_SCREEN
								      : CLIPBOARD_DIRECT;
}

/* With allow-passthrough, tmux passes on the text between these codes, with each escape doubled. With set-clipboard, it
 * uses the plain sequence. Each setting ignores the other form, so both are sent. */
static void clipboard_add_for_tmux(struct bytes *out, const struct bytes *sequence)
{
	bytes_append(out, sequence->data, sequence->len);
	bytes_append_string(out, ESCAPE "Ptmux;" ESCAPE);
	bytes_append(out, sequence->data, sequence->len);
	bytes_append_string(out, STRING_END);
}

/* screen passes on each part unchanged. The plain sequence is for a tmux that calls itself screen. */
static void clipboard_add_for_screen(struct bytes *out, const struct bytes *sequence)
{
	bytes_append(out, sequence->data, sequence->len);
	for (size_t at = 0; at < sequence->len; at += SCREEN_PART) {
		size_t left = sequence->len - at;
		bytes_append_string(out, ESCAPE "P");
		bytes_append(out, sequence->data + at, left < SCREEN_PART ? left : SCREEN_PART);
		bytes_append_string(out, STRING_END);
	}
}

bool clipboard_write(enum clipboard_mode mode, const char *text, struct bytes *out)
{
	if (mode == CLIPBOARD_NONE || strlen(text) > CLIPBOARD_MAX)
		return false;
	struct bytes sequence = { 0 };
	bytes_append_string(&sequence, ESCAPE "]52;c;");
	bytes_append_base64(&sequence, text);
	bytes_append_string(&sequence, "\a");
	switch (mode) {
	case CLIPBOARD_TMUX: clipboard_add_for_tmux(out, &sequence); break;
	case CLIPBOARD_SCREEN: clipboard_add_for_screen(out, &sequence); break;
	default: bytes_append(out, sequence.data, sequence.len); break;
	}
	bytes_done(&sequence);
	return true;
}
