/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Masks the query string and likely personal data in a logged HTTP request. */

#include "model/request_path.h"

#include <stdbool.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/secret.h"
#include "base/text.h"

#define LOWER  "abcdefghijklmnopqrstuvwxyz"
#define UPPER  "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define DIGITS "0123456789"

#define METHOD_MAX 16
#define SHOWN_MAX  100 /* further segments are left out */

/* The limits for a segment that is probably a name. */
#define SEGMENT_MAX    32
#define WORD_MAX       18
#define DIGITS_MAX     3
#define HUMPS_MAX      3 /* capitals, and letters after a digit */
#define CONSONANTS_MAX 5 /* in a row */

static bool request_path_is_name(const char *segment, size_t len)
{
	size_t digits = 0, humps = 0, word = 0, consonants = 0;
	if (len > SEGMENT_MAX || strspn(segment, LOWER UPPER DIGITS "._~-") < len)
		return false;
	for (size_t i = 0; i < len; i++) {
		const bool is_upper = strchr(UPPER, segment[i]) != NULL;
		const bool is_letter = is_upper || strchr(LOWER, segment[i]) != NULL;
		const bool follows_digit = i > 0 && strchr(DIGITS, segment[i - 1]) != NULL;
		digits += strchr(DIGITS, segment[i]) != NULL;
		humps += is_upper + 2 * (is_letter && follows_digit);
		word = strchr("._~-", segment[i]) == NULL ? word + 1 : 0;
		consonants = is_letter && strchr("aeiouyAEIOUY", segment[i]) == NULL
				     ? consonants + 1
				     : 0;
		if (word > WORD_MAX || consonants > CONSONANTS_MAX)
			return false;
	}
	return digits <= DIGITS_MAX && humps <= HUMPS_MAX;
}

/* Up to the query, parameters or fragment. HAProxy logs "#" as "#23", and other bytes likewise. */
static size_t request_path_measure(const char *path)
{
	size_t len = strcspn(path, "?;# \"");
	while (path[len] == '#' && strspn(path + len + 1, DIGITS "ABCDEF") >= 2 &&
	       !text_has_prefix(path + len, "#23"))
		len += 1 + strcspn(path + len + 1, "?;# \"");
	return len;
}

/* HTTP/2 requests are logged with a scheme and an authority. */
static const char *request_path_skip_origin(const char *target)
{
	const char *rest = target + strspn(target, LOWER UPPER);
	if (!text_has_prefix(rest, "://"))
		return target;
	rest += strlen("://");
	return rest + strcspn(rest, "/?# \"");
}

static void request_path_append(const char *path, struct bytes *out)
{
	bool follows_secret_name = false;
	while (*path == '/' && out->len < SHOWN_MAX) {
		const size_t len = strcspn(++path, "/");
		bytes_append_string(out, "/");
		if (len == 0 || (!follows_secret_name && request_path_is_name(path, len)))
			bytes_append(out, path, len);
		else
			bytes_append_string(out, "*");
		follows_secret_name = secret_is_name(path, len);
		path += len;
	}
	if (*path != '\0')
		bytes_append_string(out, "/...");
}

const char *request_path_mask(const char *line, struct arena *arena)
{
	const size_t method_len = strspn(line, UPPER "-");
	if (method_len == 0 || method_len > METHOD_MAX || line[method_len] != ' ')
		return "";
	const char *target = request_path_skip_origin(line + method_len + 1);
	struct bytes path = { 0 };
	struct bytes out = { 0 };
	bytes_append(&out, line, method_len);
	if (*target == '/') {
		bytes_append(&path, target, request_path_measure(target));
		bytes_append_string(&out, " ");
		request_path_append(path.data, &out);
	}
	bytes_done(&path);
	return arena_take(arena, &out);
}
