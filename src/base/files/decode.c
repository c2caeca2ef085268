/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns a saved or pasted file into clean UTF-8 text, whether it was compressed, mailed or copied
 * from a terminal. */

#include "base/files/decode.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/decode_steps.h"
#include "base/mem.h"
#include "base/slice.h"
#include "base/text.h"

/* The margin of text that was copied from a page or a terminal: blanks before all its lines, or after them up to the width of
 * the window. The first line with text shows it. Zero-initialise. */

/* More blanks than this at the end of a line are text: no window is so wide. */
#define PADDING_MAX 4096

struct margin {
	bool known; /* the first line with text has ended */
	bool padded; /* blanks at the ends of lines are removed */
	size_t indent; /* this many blanks at their starts, too */
	size_t column; /* blanks at the start of this line so far */
	size_t held; /* blanks that may be the last ones of this line */
	bool in_text;
	struct bytes out;
};

static void decode_margin_end_line(struct margin *margin)
{
	margin->padded = margin->padded || (!margin->known && margin->held > 0);
	if (!margin->in_text && !margin->known)
		margin->indent = 0; /* an empty line shows no margin */
	margin->known = margin->known || margin->in_text;
	margin->in_text = false;
	margin->column = 0;
	margin->held = 0;
}

/* Whether a blank in front of the text belongs to the margin. */
static bool decode_margin_has(struct margin *margin, char c)
{
	if (margin->in_text || (c != ' ' && c != '\t'))
		return false;
	if (!margin->known)
		margin->indent++;
	return margin->column++ < margin->indent;
}

static void decode_margin_add(struct margin *margin, char c)
{
	if (c == '\n') {
		decode_margin_end_line(margin);
	} else if (decode_margin_has(margin, c)) {
		return;
	} else if (c == ' ' && (margin->padded || !margin->known) && margin->held < PADDING_MAX) {
		margin->in_text = true;
		margin->held++;
		return;
	} else if (c != '\r') {
		margin->in_text = true;
		for (; margin->held > 0; margin->held--)
			bytes_append(&margin->out, " ", 1);
	}
	bytes_append(&margin->out, &c, 1);
}

/* Copies the text of a line at once, up to the blanks at its end. Returns the rest. */
static const char *decode_margin_add_text(struct margin *margin, const char *p, const char *end)
{
	const char *to = memchr(p, '\n', (size_t)(end - p));
	to = to == NULL ? end : to;
	const char *cr = memchr(p, '\r', (size_t)(to - p));
	to = cr == NULL ? to : cr;
	while (to > p && to[-1] == ' ')
		to--;
	bytes_append(&margin->out, p, (size_t)(to - p));
	return to;
}

/* Removes the margin from a piece of any size. `*data` and `*len` become the rest, valid until the next call. */
static void decode_margin_cut(struct margin *margin, const char **data, size_t *len)
{
	const char *p = *data;
	const char *end = p + *len;
	bool copied = false; /* the text of this line */
	if (margin->known && margin->indent == 0 && !margin->padded)
		return;
	bytes_reset(&margin->out);
	while (p < end && !(margin->known && margin->indent == 0 && !margin->padded)) {
		copied = copied && *p != '\n';
		decode_margin_add(margin, *p++);
		if (!copied && margin->in_text && margin->held == 0) {
			p = decode_margin_add_text(margin, p, end);
			copied = true;
		}
	}
	/* Most documents have no margin, and need no copy. */
	if (margin->out.len == (size_t)(p - *data) &&
	    (p == *data || memcmp(margin->out.data, *data, margin->out.len) == 0))
		return;
	bytes_append(&margin->out, p, (size_t)(end - p));
	*data = margin->out.data;
	*len = margin->out.len;
}

/* In a mail, the first quoted line is within this many lines; further down, a ">" belongs to the document. */
#define QUOTE_LINES 20

/* A terminal's title is no longer than this; anything longer is no code. */
#define CODE_MAX 256

enum encoding { ENCODING_UTF8 = 0, ENCODING_UTF16_LE, ENCODING_UTF16_BE };

enum line_ends {
	LINE_ENDS_UNKNOWN = 0,
	LINE_ENDS_LF, /* or CR LF */
	LINE_ENDS_CR,
};

/* Whether lines are quoted; the starts of the first lines show it. */
enum quoting { QUOTING_SOUGHT = 0, QUOTING_NONE, QUOTING_ALL };

/* Position in a terminal's code. A shell sends a CR behind one, to begin its line anew, and some terminals a SI. */
enum code {
	CODE_NONE = 0,
	CODE_BEGUN,
	CODE_CSI,
	CODE_STRING,
	CODE_STRING_ESC,
	CODE_SHORT,
	CODE_OVER
};

/* First bytes of everything that may be changed. */
static const char marks[] = { '\x1b', '\xc2', '\xe2', '\xef' };

struct decode {
	text_taker take;
	void *user;
	size_t max;

	struct bytes head; /* first bytes, until they are enough to detect the format */
	struct mail mail;
	struct unpack *unpack; /* NULL: not packed */
	struct unpack *inner; /* NULL: not packed twice */
	bool detected; /* it is known whether the data is packed, or packed twice */
	bool begun; /* … and in which encoding it is */
	enum encoding encoding;
	bool is_own; /* for decode_own_file(): only the encoding and the ends of lines are changed */

	unsigned char half; /* UTF-16: the first byte of an incomplete unit */
	bool has_half;
	uint32_t high; /* first unit of a surrogate pair, or 0 */
	struct bytes utf8;
	struct latin latin;

	enum line_ends line_ends;
	size_t held_crs; /* at the end of the first line; the next other byte decides */
	struct bytes lines;

	enum quoting quoting;
	size_t line_count;
	bool in_line; /* the last line has no end yet, and if it is quoted, its ">" are over */
	bool after_sign; /* the last byte was the ">" of a quoted line */
	struct bytes unquoted;

	enum code code;
	size_t code_len;
	struct bytes partial; /* an incomplete character */
	struct bytes clean;

	struct decode_prefixes prefixes;
	struct margin margin;
	struct decode_prompt prompt;
	struct decode_folded folded;
};

struct decode *decode_new(size_t max, text_taker take, void *user)
{
	struct decode *decode = xcalloc(1, sizeof(*decode));
	decode->max = max;
	decode->take = take;
	decode->user = user;
	return decode;
}

void decode_free(struct decode *decode)
{
	if (decode == NULL)
		return;
	unpack_free(decode->unpack);
	unpack_free(decode->inner);
	bytes_done(&decode->head);
	bytes_done(&decode->utf8);
	bytes_done(&decode->lines);
	bytes_done(&decode->unquoted);
	bytes_done(&decode->partial);
	bytes_done(&decode->clean);
	bytes_done(&decode->margin.out);
	mail_done(&decode->mail);
	line_prefixes_done(&decode->prefixes);
	prompt_done(&decode->prompt);
	folded_done(&decode->folded);
	latin_done(&decode->latin);
	free(decode);
}

/* The last step: a terminal's codes, and special blanks. */

/* Takes a byte of a terminal's code (ECMA-48); returns whether it belongs to the code. */
static bool decode_skip_code(struct decode *decode, char byte)
{
	unsigned char c = (unsigned char)byte;
	enum code was = decode->code;
	if (was == CODE_OVER || ++decode->code_len > CODE_MAX || c == '\n') {
		decode->code = CODE_NONE;
		return was == CODE_OVER && (c == '\r' || c == 0x0f);
	}
	switch (was) {
	case CODE_BEGUN:
		decode->code = c == '['                                       ? CODE_CSI
			       : c == ']' || c == 'P' || c == '_' || c == '^' ? CODE_STRING
			       : c >= 0x20 && c <= 0x2f                       ? CODE_SHORT
									      : CODE_OVER;
		break;
	case CODE_CSI:
	case CODE_SHORT:
		if (c >= (was == CODE_CSI ? 0x40 : 0x30))
			decode->code = CODE_OVER;
		break;
	case CODE_STRING:
		decode->code = c == '\a' ? CODE_OVER : c == 0x1b ? CODE_STRING_ESC : CODE_STRING;
		break;
	case CODE_STRING_ESC:
	case CODE_OVER:
	case CODE_NONE: decode->code = CODE_OVER; break;
	}
	return true;
}

/* The replacement of a character: NULL (it stays), a blank or nothing. Its first byte is one of the marks. */
static const char *decode_replacement(const char *s, size_t len)
{
	static const struct {
		const char *character;
		const char *becomes;
	} table[] = {
		{ "\xc2\xa0", " " }, /* no-break space */
		{ "\xe2\x80\x87", " " }, /* figure space */
		{ "\xe2\x80\xaf", " " }, /* narrow no-break space */
		{ "\xe2\x80\x8b", "" }, /* zero width space */
		{ "\xef\xbb\xbf", "" }, /* byte-order mark, from an appended file */
	};
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		if (slice_is((struct slice){ s, len }, table[i].character))
			return table[i].becomes;
	}
	return NULL;
}

/* Returns the next byte that may have to be changed. `next` has the next place of each mark, so that a rare one is not searched
 * again and again. */
static const char *decode_next_mark(const char *from, const char *end, const char *next[])
{
	const char *nearest = end;
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		if (next[i] == NULL || next[i] < from) {
			next[i] = memchr(from, marks[i], (size_t)(end - from));
			if (next[i] == NULL)
				next[i] = end;
		}
		if (next[i] < nearest)
			nearest = next[i];
	}
	return nearest;
}

/* Takes the character at `p`, which begins with one of the marks; returns the text after it. An incomplete one is
 * held. */
static const char *decode_replace_marked(struct decode *decode, const char *p, const char *end)
{
	if (*p == '\x1b') {
		decode->code = CODE_BEGUN;
		decode->code_len = 0;
		return p + 1;
	}
	size_t len = *p == '\xc2' ? 2 : 3;
	if ((size_t)(end - p) < len) {
		bytes_append(&decode->partial, p, (size_t)(end - p));
		return end;
	}
	const char *new_text = decode_replacement(p, len);
	if (new_text == NULL) {
		bytes_append(&decode->clean, p, 1); /* the following bytes may be anything */
		return p + 1;
	}
	bytes_append_string(&decode->clean, new_text);
	return p + len;
}

/* Passes on text without what is in front of its lines, its margin and prompts, and with its broken rows joined. */
static bool decode_pass_on(struct decode *decode, const char *data, size_t len, bool end,
			   struct error *err)
{
	line_prefixes_cut(&decode->prefixes, &data, &len, end);
	decode_margin_cut(&decode->margin, &data, &len);
	prompt_cut(&decode->prompt, &data, &len, end);
	folded_join(&decode->folded, &data, &len, end);
	return len == 0 || decode->take(decode->user, data, len, err);
}

static bool decode_pass_on_clean(struct decode *decode, const char *data, size_t len,
				 struct error *err)
{
	const char *end = data + len;
	const char *next[ARRAY_SIZE(marks)] = { NULL };
	const char *mark = decode_next_mark(data, end, next);
	if (mark == end && decode->code == CODE_NONE && decode->partial.len == 0)
		return decode_pass_on(decode, data, len, false, err);

	struct bytes *clean = &decode->clean;
	bytes_reset(clean);
	for (const char *p = data; p < end;) {
		if (decode->code != CODE_NONE) {
			p += decode_skip_code(decode, *p);
			continue;
		}
		mark = decode_next_mark(p, end, next);
		bytes_append(clean, p, (size_t)(mark - p));
		p = mark == end ? end : decode_replace_marked(decode, mark, end);
	}
	return decode_pass_on(decode, clean->data, clean->len, false, err);
}

/* Completes a character that came in pieces. Its bytes may turn out to begin another one, which is held again. */
static bool decode_clean(struct decode *decode, const char *data, size_t len, struct error *err)
{
	struct bytes *partial = &decode->partial;
	while (partial->len > 0 && len > 0) {
		char whole[3];
		size_t held = partial->len;
		size_t need = (partial->data[0] == '\xc2' ? 2 : 3) - held;
		size_t more = len < need ? len : need;
		memcpy(whole, partial->data, held);
		memcpy(whole + held, data, more);
		bytes_reset(partial);
		if (!decode_pass_on_clean(decode, whole, held + more, err))
			return false;
		data += more;
		len -= more;
	}
	return len == 0 || decode_pass_on_clean(decode, data, len, err);
}

/* The step before it: quoted lines. */

/* Looks at the starts of lines until it is known whether they are quoted. Returns the first quoted line, or `end`. */
static const char *decode_seek_quoting(struct decode *decode, const char *p, const char *end)
{
	while (p < end && decode->quoting == QUOTING_SOUGHT) {
		if (!decode->in_line && *p == '>') {
			decode->quoting = QUOTING_ALL;
			return p;
		}
		/* A document begins here without a ">": it is not quoted. */
		if (!decode->in_line && strchr("<#[{\"", *p) != NULL && *p != '\0')
			decode->quoting = QUOTING_NONE;
		const char *newline = memchr(p, '\n', (size_t)(end - p));
		decode->in_line = newline == NULL;
		if (newline != NULL && ++decode->line_count == QUOTE_LINES)
			decode->quoting = QUOTING_NONE;
		p = newline == NULL ? end : newline + 1;
	}
	return end;
}

static bool decode_unquote(struct decode *decode, const char *data, size_t len, struct error *err)
{
	if (decode->is_own)
		return decode->take(decode->user, data, len, err);
	const char *end = data + len;
	const char *quoted = data;
	if (decode->quoting == QUOTING_SOUGHT)
		quoted = decode_seek_quoting(decode, data, end);
	if (decode->quoting != QUOTING_ALL)
		return decode_clean(decode, data, len, err);

	struct bytes *out = &decode->unquoted;
	bytes_reset(out);
	bytes_append(out, data, (size_t)(quoted - data));
	for (const char *p = quoted; p < end;) {
		/* "> > text": one blank after each ">" is from the mail program. */
		if (!decode->in_line && (*p == '>' || (*p == ' ' && decode->after_sign))) {
			decode->after_sign = *p++ == '>';
			continue;
		}
		const char *newline = memchr(p, '\n', (size_t)(end - p));
		const char *to = newline == NULL ? end : newline + 1;
		bytes_append(out, p, (size_t)(to - p));
		decode->in_line = newline == NULL;
		decode->after_sign = false;
		p = to;
	}
	return decode_clean(decode, out->data, out->len, err);
}

/* The step before that: lines that end with CR alone. */

static bool decode_release_crs(struct decode *decode, enum line_ends line_ends, struct error *err)
{
	decode->line_ends = line_ends;
	for (; decode->held_crs > 0; decode->held_crs--) {
		if (!decode_unquote(decode, line_ends == LINE_ENDS_CR ? "\n" : "\r", 1, err))
			return false;
	}
	return true;
}

/* The first line decides. Its CRs are held, and cut from `*len`, until it is clear whether an LF
 * follows them: two may be a terminal's CR CR LF, or an empty line. */
static bool decode_learn_line_ends(struct decode *decode, const char *data, size_t *len,
				   struct error *err)
{
	size_t text = 0;
	while (decode->held_crs == 0 && text < *len && data[text] != '\r' && data[text] != '\n')
		text++;
	size_t next = text;
	while (next < *len && data[next] == '\r')
		next++;
	if (next < *len)
		return decode_release_crs(decode, data[next] == '\n' ? LINE_ENDS_LF : LINE_ENDS_CR,
					  err);
	decode->held_crs += next - text;
	*len = text;
	return true;
}

static bool decode_end_lines(struct decode *decode, const char *data, size_t len, struct error *err)
{
	if (len == 0)
		return true;
	if (decode->line_ends == LINE_ENDS_UNKNOWN &&
	    !decode_learn_line_ends(decode, data, &len, err))
		return false;
	if (decode->line_ends != LINE_ENDS_CR || memchr(data, '\r', len) == NULL)
		return len == 0 || decode_unquote(decode, data, len, err);

	bytes_reset(&decode->lines);
	bytes_append(&decode->lines, data, len);
	for (char *p = decode->lines.data;
	     (p = memchr(p, '\r', len - (size_t)(p - decode->lines.data)));)
		*p = '\n';
	return decode_unquote(decode, decode->lines.data, len, err);
}

/* UTF-16. */

static void decode_add_unit(struct decode *decode, uint32_t unit)
{
	char text[4];
	bool low = unit >= 0xdc00 && unit < 0xe000;
	if (decode->high != 0 && low)
		unit = 0x10000 + ((decode->high - 0xd800) << 10) + (unit - 0xdc00);
	else if (decode->high != 0)
		bytes_append(&decode->utf8, text, text_encode(0xfffd, text));
	else if (low)
		unit = 0xfffd;
	decode->high = unit >= 0xd800 && unit < 0xdc00 ? unit : 0;
	if (decode->high == 0)
		bytes_append(&decode->utf8, text, text_encode(unit, text));
}

static bool decode_recode(struct decode *decode, const char *data, size_t len, bool end,
			  struct error *err)
{
	if (decode->encoding == ENCODING_UTF8) {
		if (!decode->is_own)
			latin_recode(&decode->latin, &data, &len, end);
		return decode_end_lines(decode, data, len, err);
	}
	bool little = decode->encoding == ENCODING_UTF16_LE;
	bytes_reset(&decode->utf8);
	for (size_t i = 0; i < len; i++) {
		unsigned char c = (unsigned char)data[i];
		if (decode->has_half)
			decode_add_unit(decode, little ? decode->half | (uint32_t)c << 8
						       : (uint32_t)decode->half << 8 | c);
		decode->half = c;
		decode->has_half = !decode->has_half;
	}
	return decode_end_lines(decode, decode->utf8.data, decode->utf8.len, err);
}

/* Detects the encoding of a text by its beginning; `*mark` is the length of its byte-order mark. Without a mark, every second
 * byte of UTF-16 is zero. */
static enum encoding decode_detect_encoding(const char *s, size_t len, size_t *mark)
{
	*mark = slice_begins((struct slice){ s, len }, "\xef\xbb\xbf") ? 3 : 0;
	if (*mark > 0 || len < 2)
		return ENCODING_UTF8;
	*mark = 2;
	if (memcmp(s, "\xff\xfe", 2) == 0)
		return ENCODING_UTF16_LE;
	if (memcmp(s, "\xfe\xff", 2) == 0)
		return ENCODING_UTF16_BE;
	*mark = 0;
	if (len >= 4 && s[0] != '\0' && s[1] == '\0' && s[2] != '\0' && s[3] == '\0')
		return ENCODING_UTF16_LE;
	if (len >= 4 && s[0] == '\0' && s[1] != '\0' && s[2] == '\0' && s[3] != '\0')
		return ENCODING_UTF16_BE;
	return ENCODING_UTF8;
}

/* Begins with the first bytes, which show the encoding. */
static bool decode_begin_text(struct decode *decode, const char *data, size_t len,
			      struct error *err)
{
	size_t mark;
	decode->begun = true;
	decode->encoding = decode_detect_encoding(data, len, &mark);
	return decode_recode(decode, data + mark, len - mark, false, err);
}

/* Takes unpacked bytes, the last ones with `end`. Holds the first ones until they show the encoding. */
static bool decode_open_mail(struct decode *decode, const char *data, size_t len, bool end,
			     struct error *err)
{
	struct bytes *head = &decode->head;
	if (!decode->is_own)
		mail_open(&decode->mail, &data, &len, end);
	if (len == 0)
		return true;
	if (decode->begun)
		return decode_recode(decode, data, len, false, err);
	bool held = head->len > 0;
	if (held || len < 4) {
		bytes_append(head, data, len);
		if (head->len < 4)
			return true;
		data = head->data;
		len = head->len;
	}
	return decode_begin_text(decode, data, len, err);
}

static bool decode_feed_text(void *user, const char *data, size_t len, struct error *err)
{
	return decode_open_mail(user, data, len, false, err);
}

/* The first step: detects packed data by its first bytes. It may be packed twice, as a browser saves a packed file. */

static bool decode_feed_unpacked(void *user, const char *data, size_t len, struct error *err);

static bool decode_begin(struct decode *decode, const char *data, size_t len, struct error *err)
{
	const struct unpack_kind *kind = unpack_detect(data, len);
	bool is_inner = decode->unpack != NULL;
	decode->detected = kind == NULL || is_inner;
	if (kind == NULL)
		return decode_feed_text(decode, data, len, err);
	struct unpack *unpack = unpack_new(
		kind, decode->max, is_inner ? decode_feed_text : decode_feed_unpacked, decode);
	*(is_inner ? &decode->inner : &decode->unpack) = unpack;
	return unpack_feed(unpack, data, len, err);
}

/* Begins with the held bytes. Empties `head` first, since the next step also holds some. */
static bool decode_begin_held(struct decode *decode, struct error *err)
{
	struct bytes held = decode->head;
	decode->head = (struct bytes){ 0 };
	bool ok = decode_begin(decode, text_or(held.data, ""), held.len, err);
	bytes_done(&held);
	return ok;
}

static bool decode_feed_unpacked(void *user, const char *data, size_t len, struct error *err)
{
	struct decode *decode = user;
	if (decode->inner != NULL)
		return unpack_feed(decode->inner, data, len, err);
	if (decode->detected)
		return decode_feed_text(decode, data, len, err);
	if (decode->head.len == 0 && len >= UNPACK_HEAD)
		return decode_begin(decode, data, len, err);
	bytes_append(&decode->head, data, len);
	return decode->head.len < UNPACK_HEAD || decode_begin_held(decode, err);
}

bool decode_feed(struct decode *decode, const char *data, size_t len, struct error *err)
{
	if (len == 0)
		return true;
	return decode->unpack != NULL ? unpack_feed(decode->unpack, data, len, err)
				      : decode_feed_unpacked(decode, data, len, err);
}

bool decode_end(struct decode *decode, struct error *err)
{
	if (!decode->detected && !decode_begin_held(decode, err))
		return false;
	if ((decode->unpack != NULL && !unpack_end(decode->unpack, err)) ||
	    (decode->inner != NULL && !unpack_end(decode->inner, err)) ||
	    !decode_open_mail(decode, "", 0, true, err))
		return false;
	if (!decode->begun && decode->head.len > 0 &&
	    !decode_begin_text(decode, decode->head.data, decode->head.len, err))
		return false;
	if (decode->begun && !decode_recode(decode, "", 0, true, err))
		return false;
	if (!decode_release_crs(decode, LINE_ENDS_CR, err))
		return false;
	const struct bytes *partial = &decode->partial;
	return decode->is_own || decode_pass_on(decode, partial->len == 0 ? "" : partial->data,
						partial->len, true, err);
}

static bool decode_append(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(user, data, len);
	return true;
}

/* A step that changes or looks ahead copies its piece, so a large document is fed in slices. */
#define SLICE_BYTES ((size_t)65536)

static bool decode_feed_all(struct decode *decode, const char *data, size_t len, struct error *err)
{
	for (size_t at = 0; at < len; at += SLICE_BYTES) {
		if (!decode_feed(decode, data + at, MIN(len - at, SLICE_BYTES), err))
			return false;
	}
	return decode_end(decode, err);
}

bool decode_whole(const char *data, size_t len, size_t max, struct bytes *out, struct error *err)
{
	struct decode *decode = decode_new(max, decode_append, out);
	bool ok = decode_feed_all(decode, data, len, err);
	decode_free(decode);
	return ok;
}

/* `user` is the slice of the input that the text has not repeated yet. */
static bool decode_compare(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	struct slice *rest = user;
	if (len > rest->len || (len > 0 && data != rest->s && memcmp(data, rest->s, len) != 0))
		return false;
	*rest = slice_skip(*rest, len);
	return true;
}

bool decode_is_text(const char *data, size_t len)
{
	struct error err = { "" };
	struct slice rest = { data, len };
	struct decode *decode = decode_new(len, decode_compare, &rest);
	bool same = decode_feed_all(decode, data, len, &err);
	decode_free(decode);
	return same && rest.len == 0;
}

/* Appends text without the CR before each newline. */
static bool decode_append_lines(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	for (const char *end = data + len; data < end;) {
		const char *cr = memchr(data, '\r', (size_t)(end - data));
		bytes_append(user, data, (size_t)((cr == NULL ? end : cr) - data));
		data = cr == NULL ? end : cr + 1;
	}
	return true;
}

void decode_own_file(struct bytes *text)
{
	struct bytes raw = *text;
	struct error err;
	*text = (struct bytes){ 0 };
	struct decode *decode = decode_new(SIZE_MAX, decode_append_lines, text);
	decode->is_own = true;
	decode->detected = true; /* it is never packed */
	if (raw.len > 0 && decode_feed(decode, raw.data, raw.len, &err))
		decode_end(decode, &err);
	decode_free(decode);
	bytes_done(&raw);
}
