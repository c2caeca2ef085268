/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/pacemaker_value.h"

#include <ctype.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/profile_names.h"

/* A word and what it means. */
struct word {
	const char *text;
	size_t len;
	int value;
};

#define WORD(word, meaning) \
	{ \
		.text = (word), .len = sizeof(word) - 1, .value = (meaning) \
	}

static int word_find(const struct word *words, size_t count, const char *s, size_t len, int other)
{
	for (size_t i = 0; i < count; i++) {
		if (words[i].len == len && memcmp(words[i].text, s, len) == 0)
			return words[i].value;
	}
	return other;
}

enum pcmk_role pcmk_role_read(const char *s, size_t len)
{
	static const struct word words[] = {
		WORD("Started", PCMK_ROLE_STARTED),     WORD("Stopped", PCMK_ROLE_STOPPED),
		WORD("Promoted", PCMK_ROLE_PROMOTED),   WORD("Unpromoted", PCMK_ROLE_UNPROMOTED),
		WORD("Master", PCMK_ROLE_PROMOTED),     WORD("Slave", PCMK_ROLE_UNPROMOTED),
		WORD("Starting", PCMK_ROLE_STARTING),   WORD("Stopping", PCMK_ROLE_STOPPING),
		WORD("Migrating", PCMK_ROLE_MIGRATING), WORD("Promoting", PCMK_ROLE_PROMOTING),
		WORD("Demoting", PCMK_ROLE_DEMOTING),
	};
	return (enum pcmk_role)word_find(words, ARRAY_SIZE(words), s, len, PCMK_ROLE_UNKNOWN);
}

enum pcmk_node_type pcmk_node_type_read(const char *s, size_t len)
{
	static const struct word words[] = {
		WORD("member", PCMK_NODE_MEMBER),
		WORD("remote", PCMK_NODE_REMOTE),
		WORD("ping", PCMK_NODE_PING),
	};
	return (enum pcmk_node_type)word_find(words, ARRAY_SIZE(words), s, len, PCMK_NODE_UNKNOWN);
}

int32_t pcmk_int_read(const char *s, size_t len, bool *ok)
{
	*ok = true;
	int32_t number = num_digits(s, len);
	if (number >= 0)
		return number;

	int64_t value;
	if (num_i64_bytes(s, len, INT64_MIN, INT64_MAX, &value))
		return value > INT32_MAX   ? INT32_MAX
		       : value < INT32_MIN ? INT32_MIN
					   : (int32_t)value;

	bool negative = len > 0 && s[0] == '-';
	if (negative || (len > 0 && s[0] == '+'))
		s++, len--;
	if (len == strlen("INFINITY") && memcmp(s, "INFINITY", len) == 0)
		return negative ? -PCMK_INFINITY : PCMK_INFINITY;
	*ok = false;
	return -1;
}

int64_t pcmk_ms_read(const char *s, size_t len)
{
	if (len > 2 && memcmp(s + len - 2, "ms", 2) == 0)
		len -= 2;
	int32_t number = num_digits(s, len);
	if (number >= 0)
		return number;
	int64_t value;
	return num_i64_bytes(s, len, 0, INT64_MAX, &value) ? value : -1;
}

void pcmk_agent_append(struct bytes *out, const char *s, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		if (s[i] != ':' || i == 0 || s[i - 1] != ':')
			bytes_append(out, s + i, 1);
	}
}

/* Reads "&lt;" or "&#xE9;" or "&#233;" at `s`; returns its bytes and the character, or 0. */
static size_t entity_read(const char *s, size_t len, uint32_t *code)
{
	static const struct word named[] = {
		WORD("amp", '&'),  WORD("lt", '<'),    WORD("gt", '>'),
		WORD("quot", '"'), WORD("apos", '\''),
	};
	const char *end = memchr(s, ';', len < 12 ? len : 12);
	if (end == NULL)
		return 0;
	size_t inner = (size_t)(end - s) - 1;
	if (s[1] != '#') {
		*code = (uint32_t)word_find(named, ARRAY_SIZE(named), s + 1, inner, 0);
		return *code == 0 ? 0 : inner + 2;
	}

	bool hex = s[2] == 'x';
	uint32_t value = 0;
	const char *digit = s + (hex ? 3 : 2);
	if (digit == end)
		return 0;
	for (; digit < end; digit++) {
		bool decimal = isdigit((unsigned char)*digit);
		if (!decimal && !(hex && isxdigit((unsigned char)*digit)))
			return 0;
		int d = decimal ? *digit - '0' : tolower((unsigned char)*digit) - 'a' + 10;
		value = value * (hex ? 16 : 10) + (uint32_t)d;
		if (value > 0x10FFFF)
			return 0;
	}
	*code = value;
	return value == 0 || (value >= 0xD800 && value <= 0xDFFF) ? 0 : inner + 2;
}

/* Reads "\37777777703": a byte above 127 that was printed as a negative int. Returns its bytes, or 0. */
static size_t octal_read(const char *s, size_t len, char *byte)
{
	static const char sign[] = "\\37777777";
	const size_t prefix = sizeof(sign) - 1;
	if (len < prefix + 3 || memcmp(s, sign, prefix) != 0)
		return 0;
	unsigned value = 0;
	for (size_t i = prefix; i < prefix + 3; i++) {
		if (s[i] < '0' || s[i] > '7')
			return 0;
		value = value * 8 + (unsigned)(s[i] - '0');
	}
	if ((value & 0xFF) == 0)
		return 0;
	*byte = (char)(value & 0xFF);
	return prefix + 3;
}

void pcmk_exit_reason_append(struct bytes *out, const char *s, size_t len)
{
	for (size_t i = 0, n; i < len; i += n) {
		char utf8[4];
		uint32_t code;
		if (s[i] == '&' && (n = entity_read(s + i, len - i, &code)) > 0) {
			bytes_append(out, utf8, text_encode(code, utf8));
		} else if (s[i] == '\\' && (n = octal_read(s + i, len - i, utf8)) > 0) {
			bytes_append(out, utf8, 1);
		} else {
			bytes_append(out, s + i, 1);
			n = 1;
		}
	}
}

bool pcmk_is_bundle_guest(const char *node, const char *container)
{
	if (node == NULL || container == NULL)
		return false;
	const size_t len = profile_names_bundle_len(container);
	return len > 0 && strncmp(node, container, len) == 0 &&
	       same_text(node + len, strrchr(container, '-'));
}
