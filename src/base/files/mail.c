/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A step of decode.h: undoes the encodings of a saved mail and its parts. */

#include "base/files/decode_steps.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"

/* A longer line is passed on in pieces. */
#define HELD_MAX ((size_t)64 * 1024)

/* "=3D" in quoted-printable text. */
#define ESCAPE_LEN 3

static bool mail_begins(const char *line, size_t len, const char *words)
{
	return len >= strlen(words) && strncasecmp(line, words, strlen(words)) == 0;
}

/* Whether a line, or its beginning, can be in the head of a mail: "Subject: …", its continuation, and the "From …" of a mailbox. */
static bool mail_is_header(const char *line, size_t len)
{
	size_t name = 0;
	while (name < len && (isalnum((unsigned char)line[name]) || line[name] == '-'))
		name++;
	return name == len || (name > 0 && line[name] == ':') || *line == ' ' || *line == '\t' ||
	       mail_begins(line, len, "From ");
}

/* Returns how much of the line stays: without its encoding, nobody decodes the text once more. */
static size_t mail_read_header(struct mail *mail, const char *line, size_t len)
{
	static const char encoding[] = "Content-Transfer-Encoding: ";
	size_t kept = len;
	mail->is_mailbox = mail->is_mailbox || mail_begins(line, len, "From ");
	if (mail_begins(line, len, encoding)) {
		kept = strlen(encoding) - 1;
		const char *value = line + strlen(encoding);
		size_t left = len - strlen(encoding);
		mail->encoding = mail_begins(value, left, "quoted-printable") ? MAIL_QUOTED
				 : mail_begins(value, left, "base64")         ? MAIL_BASE64
									      : MAIL_PLAIN;
		mail->is_mail = true;
	}
	mail->is_mail = mail->is_mail || mail_begins(line, len, "MIME-Version:");
	mail->is_picture = mail->is_picture || mail_begins(line, len, "Content-Type: image/");
	mail->is_page = mail->is_page || mail_begins(line, len, "Content-Type: text/html");
	mail->has_text = mail->has_text || mail_begins(line, len, "Content-Type: text/plain");
	if (len == 0)
		mail->position = mail->is_mail ? MAIL_BODY : MAIL_NONE;
	else if (!mail->is_mail && !mail_is_header(line, len))
		mail->position = MAIL_NONE;
	return kept;
}

/* "=3D" is a byte, and a "=" at the end of a line joins it to the next one. */
static void mail_add_quoted(struct mail *mail, const char *line, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		int high = line[i] == '=' && i + 2 < len ? num_hex(line[i + 1]) : -1;
		int low = high < 0 ? -1 : num_hex(line[i + 2]);
		char c = low < 0 ? line[i] : (char)(high << 4 | low);
		i += low < 0 ? 0 : 2;
		bytes_append(&mail->out, &c, 1);
	}
}

static void mail_add_base64(struct mail *mail, const char *line, size_t len)
{
	static const char digits[] =
		"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
	for (size_t i = 0; i < len; i++) {
		const char *digit = line[i] == '\0' ? NULL : strchr(digits, line[i]);
		if (digit == NULL)
			continue;
		mail->bits = mail->bits << 6 | (uint32_t)(digit - digits);
		mail->bit_count += 6;
		if (mail->bit_count < 8)
			continue;
		mail->bit_count -= 8;
		char byte = (char)(mail->bits >> mail->bit_count);
		bytes_append(&mail->out, &byte, 1);
	}
}

/* Whether a line is between two parts. Its text is free, but programs write no blank in it, and more than dashes. "--=20" is the "-- " above
 * a signature. */
static bool mail_is_boundary(const char *line, size_t len)
{
	size_t dashes = 0;
	while (dashes < len && line[dashes] == '-')
		dashes++;
	return dashes >= 2 && dashes < len && memchr(line, ' ', len) == NULL &&
	       !slice_is((struct slice){ line, len }, "--=20");
}

/* Whether a line begins a mail of a mailbox. */
static bool mail_is_next(const struct mail *mail, const char *line, size_t len)
{
	return mail->is_mailbox && mail_begins(line, len, "From ");
}

/* Takes a line or a piece of one, with its end if it has one. */
static void mail_add_line(struct mail *mail, const char *line, size_t whole)
{
	size_t len = whole;
	while (len > 0 && strchr("\r\n", line[len - 1]) != NULL)
		len--;
	if (mail->position == MAIL_BODY && !mail->in_line && whole < HELD_MAX - ESCAPE_LEN &&
	    (mail_is_boundary(line, len) || mail_is_next(mail, line, len))) {
		mail->position = MAIL_HEAD;
		mail->encoding = MAIL_PLAIN;
		mail->is_picture = false;
		mail->is_page = false;
		mail->has_text = mail->has_text && !mail_is_next(mail, line, len);
		mail->bit_count = 0;
		bytes_append(&mail->out, "\n", 1);
	} else if (mail->position == MAIL_HEAD) {
		bytes_append(&mail->out, line,
			     mail->in_line ? len : mail_read_header(mail, line, len));
		line += len;
		whole -= len;
	} else if (mail->is_page && mail->has_text) {
		line += len;
		whole -= len;
	} else if (mail->encoding != MAIL_PLAIN && !mail->is_picture) {
		if (mail->encoding == MAIL_BASE64) {
			mail_add_base64(mail, line, len);
			return;
		}
		bool joins = len > 0 && line[len - 1] == '=';
		mail_add_quoted(mail, line, len - joins);
		if (!joins)
			bytes_append(&mail->out, line + len, whole - len);
		return;
	}
	bytes_append(&mail->out, line, whole);
}

/* Passes on the held bytes. A piece of a longer line must not end within an escape or a soft line break. */
static void mail_flush(struct mail *mail, bool is_line_end)
{
	struct bytes *held = &mail->held;
	size_t len = held->len;
	if (!is_line_end && mail->position == MAIL_BODY) {
		const char *escape =
			memchr(held->data + len - (ESCAPE_LEN - 1), '=', ESCAPE_LEN - 1);
		if (escape != NULL)
			len = (size_t)(escape - held->data);
	}
	mail_add_line(mail, held->data, len);
	bytes_consume(held, len);
	mail->in_line = !is_line_end;
}

void mail_open(struct mail *mail, const char **data, size_t *len, bool end)
{
	const char *at = *data;
	const char *last = at + *len;
	struct bytes *held = &mail->held;
	if (mail->position == MAIL_SOUGHT && *len > 0)
		mail->position = mail_is_header(at, *len) ? MAIL_HEAD : MAIL_NONE;
	if (mail->position == MAIL_NONE || mail->position == MAIL_SOUGHT)
		return;
	bytes_reset(&mail->out);
	while (at < last && mail->position != MAIL_NONE) {
		const size_t room = MIN((size_t)(last - at), HELD_MAX - held->len);
		const char *newline = memchr(at, '\n', room);
		const char *next = newline == NULL ? at + room : newline + 1;
		bytes_append(held, at, (size_t)(next - at));
		at = next;
		if (newline != NULL || held->len == HELD_MAX)
			mail_flush(mail, newline != NULL);
	}
	if (end && held->len > 0)
		mail_flush(mail, true);
	if (at < last)
		bytes_append(&mail->out, at, (size_t)(last - at));
	*data = text_or(mail->out.data, "");
	*len = mail->out.len;
}

void mail_done(struct mail *mail)
{
	bytes_done(&mail->held);
	bytes_done(&mail->out);
}
