/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reduces a log record to the words that stay the same each time its message is logged. */

#include "model/units/log_kind.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/text.h"
#include "model/units/error_text.h"
#include "model/units/log_privacy.h"

#define DIGITS "0123456789"

/* The length of the variable part at the start of a text, or 0. `len` is that of its first word. */
static size_t log_kind_measure_variable(const char *text, size_t len, enum log_kind_match match)
{
	const size_t blank = strcspn(text, " ");
	/* The last character may be punctuation. */
	if (match == LOG_KIND_LOOSE)
		return strcspn(text, DIGITS " /'\"@<=[.") + 1 < blank ||
				       strcspn(text, DIGITS " ") < blank
			       ? blank
			       : 0;
	/* Mail servers put users, addresses and sessions in angle brackets. */
	const size_t close = strcspn(text, " >");
	if (*text == '<' && close < blank)
		return close + 1;
	return strcspn(text, DIGITS " ") < len ? len : 0;
}

const char *log_kind_make_shape(const char *text, enum log_kind_match match, struct bytes *out)
{
	bytes_reset(out);
	bytes_append_string(out, "");
	text = error_text_message(text);
	for (const char *end = text + log_privacy_measure_own(text); text < end;) {
		size_t len = 0;
		while (isalnum((unsigned char)text[len]) || text[len] == '-')
			len++;
		const size_t variable = log_kind_measure_variable(text, len, match);
		len = MAX(len, 1);
		if (variable > 0)
			bytes_append_string(out, "#");
		else
			bytes_append(out, text, len);
		text += variable > 0 ? variable : len;
	}
	return out->data;
}

bool log_kind_is_known_error(const char *text)
{
	char own[256];
	snprintf(own, sizeof(own), "%s", text_or(text, ""));
	const char *from = strstr(own, " from ");
	own[from == NULL ? strlen(own) : (size_t)(from - own)] = '\0';
	own[strcspn(own, "<'\"")] = '\0';
	return error_text_kind(own) != REASON_UNKNOWN;
}

bool log_kind_is_hang_up(const char *text)
{
	static const char *const phrases[] = {
		"Aborted connection ", /* MariaDB and MySQL */
		"could not receive data from client", /* PostgreSQL, as the next two */
		"could not send data to client",
		"unexpected EOF on client connection",
		"client unexpectedly closed TCP connection", /* RabbitMQ */
		"lost connection after ", /* Postfix */
	};
	for (size_t i = 0; i < ARRAY_SIZE(phrases); i++) {
		if (strstr(text, phrases[i]) != NULL)
			return true;
	}
	return false;
}
