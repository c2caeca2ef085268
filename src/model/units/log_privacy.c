/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Masks secrets and client data in log messages before they are shown or stored. */

#include "model/units/log_privacy.h"

#include <ctype.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/secret.h"
#include "base/slice.h"
#include "base/text.h"
#include "model/logged_request.h"

#define DIGITS         "0123456789"
#define DUMP_PAIRS_MIN 10
#define REDIS_ECHO     ">>> '"

/* What begins a client's data, which then lasts until the end of the record. */
static const char *const tails[] = {
	/* nginx and Apache */
	", client: ",
	", referer: ",
	/* PostgreSQL */
	"DETAIL:  Key (",
	"DETAIL:  Failing row",
	"DETAIL:  Process ",
	"DETAIL:  Token ",
	"DETAIL:  Failed process was running",
	"DETAIL:  parameters",
	"DETAIL:  Parameters",
	/* MySQL */
	"Query: '",
	"Query (0x",
	"Statement: ",
	/* SQLAlchemy and Rails */
	"[SQL: ",
	"[parameters: ",
	"Parameters: {",
};

/* What precedes a client's value in quotes. */
static const char *const values[] = { "Duplicate entry ", "invalid input ", " near ",
				      " value: ", ":  value " };

static const char *const statements[] = {
	"STATEMENT:  ",      "CONTEXT:  ",     "QUERY:  ",
	"LOG:  statement: ", "LOG:  execute ", "LOG:  duration: "
};

/* The length of a text before the first of these marks. */
static size_t log_privacy_span(const char *text, const char *const *marks, size_t count)
{
	size_t len = strlen(text);
	for (size_t i = 0; i < count; i++) {
		const char *at = strstr(text, marks[i]);
		if (at != NULL)
			len = MIN(len, (size_t)(at - text));
	}
	return len;
}

bool log_privacy_is_request(const char *text, struct arena *arena)
{
	/* An access log has `"GET / HTTP/1.1" 200`, and an error log `HTTP/1.1", upstream`. */
	const char *version = strstr(text, " HTTP/");
	if (version != NULL && text_has_prefix(version + 1 + strcspn(version + 1, "\" "), "\" "))
		return true;
	if (text[log_privacy_span(text, statements, ARRAY_SIZE(statements))] != '\0' ||
	    text_has_prefix_of("[pid: |[GIN] |Connect from |Started GET |Started POST ", text))
		return true;
	struct logged_request request;
	return isxdigit((unsigned char)*text) &&
	       logged_request_split(arena_strdup(arena, text), &request);
}

/* Not "user@host", a RabbitMQ node, or a unit such as "postgresql@15-main.service". */
static bool log_privacy_is_mail(const char *word, size_t len)
{
	const char *at = memchr(word, '@', len);
	const char *dot = memrchr(word, '.', len);
	return at != NULL && dot != NULL && at > word && dot > at &&
	       isalpha((unsigned char)dot[1]) && memchr(word, '/', len) == NULL &&
	       !text_has_prefix_of(".service|.socket", dot) &&
	       memmem(word, len, "rabbit@", strlen("rabbit@")) == NULL;
}

static bool log_privacy_is_address(const char *word)
{
	const size_t len = strspn(word, DIGITS "abcdef.:");
	size_t dots = 0;
	size_t colons = 0;
	for (size_t i = 0; i < len; i++) {
		dots += word[i] == '.';
		colons += word[i] == ':';
	}
	return dots == 3 || colons > 2;
}

/* The length of a long run of "KEY=VALUE " at the start of a text, or 0. It describes a session or
 * a packet, and would push the message out of sight. */
static size_t log_privacy_measure_dump(const char *text)
{
	size_t len = 0;
	size_t count = 0;
	for (; text[len + strcspn(text + len, "= \"")] == '='; count++) {
		const size_t word = strcspn(text + len, " \"");
		if (text[len + word] != ' ')
			break;
		len += word + 1;
	}
	return count >= DUMP_PAIRS_MIN ? len : 0;
}

static void log_privacy_append_words(const char *text, struct bytes *out)
{
	/* HAProxy begins a line about a connection with its client. */
	bool expects_client = text_has_prefix_of(" [| - ", text + strcspn(text, " "));
	const bool has_client = strstr(text, "[client ") != NULL;
	while (*text != '\0') {
		const size_t dump_len = log_privacy_measure_dump(text);
		bytes_append_string(out, dump_len > 0 ? "... " : "");
		text += dump_len;
		const size_t len = strcspn(text, " \"']");
		const size_t path_len = MIN(strcspn(text, "? "), len);
		if (log_privacy_is_mail(text, len) ||
		    (expects_client && log_privacy_is_address(text)))
			bytes_append_string(out, "*");
		else
			bytes_append(out, text,
				     memchr(text, '/', path_len) == NULL ? len : path_len);
		expects_client = text_has_prefix_of("client |[client |[remote ", text) ||
				 (has_client && text_has_prefix(text, "from "));
		bytes_append(out, text + len, text[len] != '\0');
		text += len + (text[len] != '\0');
	}
}

size_t log_privacy_measure_own(const char *text)
{
	return log_privacy_span(text, tails, ARRAY_SIZE(tails));
}

const char *log_privacy_mask(const char *text, struct arena *arena)
{
	struct bytes masked = { 0 };
	struct bytes kept = { 0 };
	const size_t lead = log_privacy_span(text, values, ARRAY_SIZE(values));
	size_t len = log_privacy_measure_own(text);
	/* A syntax error in a file is the operator's own. */
	if (strstr(text, " file ") == NULL)
		len = MIN(len, lead + strcspn(text + lead, "'\""));
	/* Redis echoes the line that it rejects, which can be a password behind a mistyped name. */
	if (text_has_prefix(text, REDIS_ECHO))
		len = strlen(REDIS_ECHO) + strcspn(text + strlen(REDIS_ECHO), " ");
	len = slice_trim_right((struct slice){ text, len }, " ").len;
	secret_mask(&masked, text, len, NULL);
	log_privacy_append_words(text_or(masked.data, ""), &kept);
	bytes_done(&masked);
	return arena_take(arena, &kept);
}
