/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps of decode.c that are in files of their own. Each takes pieces of any size, the last one with `end`. `*data` and
 * `*len` become the result, valid until the next call. */

#pragma once

#include "base/bytes.h"

/* Undoes the encodings of saved mails: quoted-printable and Base64, of the whole mail or of its parts. Other text is not changed. */
enum mail_position {
	MAIL_SOUGHT = 0, /* nothing has come */
	MAIL_HEAD, /* lines such as "Subject: …", of a mail or a part */
	MAIL_BODY,
	MAIL_NONE, /* this is no mail */
};

enum mail_encoding { MAIL_PLAIN = 0, MAIL_QUOTED, MAIL_BASE64 };

/* Zero-initialise. */
struct mail {
	enum mail_position position;
	enum mail_encoding encoding;
	bool is_mail; /* a head says how text is encoded */
	bool is_mailbox; /* "From …" begins each mail */
	bool is_picture; /* the part stays as it is */
	bool is_page; /* the part is HTML … */
	bool has_text; /* … and the same as the text before it */
	bool in_line; /* the start of a long line was passed on already */
	uint32_t bits; /* of Base64, which are no whole byte yet */
	unsigned bit_count;
	struct bytes held; /* an incomplete line */
	struct bytes out;
};

void mail_open(struct mail *mail, const char **data, size_t *len, bool end);

void mail_done(struct mail *mail);

/* Converts text from Windows-1252, which includes Latin-1, to UTF-8. A text is in Windows-1252 if its first byte beyond ASCII
 * begins no character of UTF-8. */

/* Zero-initialise. */
struct latin {
	bool is_utf8; /* the text has a UTF-8 character: any invalid one is damage, and stays */
	bool changed;
	struct bytes held; /* possibly an incomplete character */
	struct bytes out;
};

void latin_recode(struct latin *latin, const char **data, size_t *len, bool end);

void latin_done(struct latin *latin);

/* Joins rows of HAProxy's statistics that a terminal has broken at its width. Other text is not changed. */
enum folded_state {
	FOLDED_SOUGHT = 0, /* the table has not begun */
	FOLDED_HEADER, /* the header may continue in the next line */
	FOLDED_ROWS,
	FOLDED_NONE, /* nothing is broken */
};

/* Zero-initialise. */
struct decode_folded {
	enum folded_state state;
	size_t line_count; /* lines before the table */
	size_t width; /* length of the lines that continue */
	size_t cells; /* number of separators in a complete row */
	size_t count; /* … and so far in this one */
	bool quoted; /* inside a quoted cell */
	bool cr; /* the header's last line ended with CR LF, which is not written yet */
	bool joined; /* rows were joined */
	struct bytes held; /* an incomplete line */
	struct bytes out;
};

void folded_join(struct decode_folded *folded, const char **data, size_t *len, bool end);

void folded_done(struct decode_folded *folded);

/* Removes what tools write in front of each line: its number (`cat -n`, `grep -n`, `less -N`, editors), or a name (`clush`, compose) or
 * frame that is the same in all lines. */

/* Zero-initialise. */
struct decode_prefixes {
	bool are_known; /* the first two lines have come */
	bool are_there; /* … and begin alike */
	bool in_line; /* behind the start of a line */
	int64_t number; /* of the last line with a number */
	struct bytes word; /* in front of all lines; empty: numbers are */
	struct bytes held; /* the first lines, later the start of a line */
	struct bytes out;
};

void line_prefixes_cut(struct decode_prefixes *prefixes, const char **data, size_t *len, bool end);

void line_prefixes_done(struct decode_prefixes *prefixes);

/* Empties lines that were copied from a terminal or a page together with a file: a shell's prompts with their commands, and the
 * fences that Markdown puts around code. The numbers of the other lines stay. */

/* Zero-initialise. */
struct decode_prompt {
	bool in_line; /* inside a line that stays */
	struct bytes held; /* an incomplete line that may have to be emptied */
	struct bytes out;
};

void prompt_cut(struct decode_prompt *prompt, const char **data, size_t *len, bool end);

void prompt_done(struct decode_prompt *prompt);
