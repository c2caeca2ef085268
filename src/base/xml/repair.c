/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fixes the invalid characters that Pacemaker's tools write into XML attributes, such as a bare
 * "<". */

#include "base/xml/repair.h"

#include <string.h>
#include <sys/param.h>

#include "base/ascii.h"
#include "base/num.h"

#define LAST(a, b, c, d) \
	((uint32_t)(a) << 24 | (uint32_t)(b) << 16 | (uint32_t)(c) << 8 | (uint32_t)(d))

static bool xml_repair_is_control(char c)
{
	return (unsigned char)c < ' ' && c != '\t' && c != '\n' && c != '\r';
}

static bool xml_repair_is_blank(char c)
{
	return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

/* Updates the position by one character. */
static void xml_repair_step(struct xml_repair *repair, char c)
{
	repair->last = repair->last << 8 | (unsigned char)c;
	if (!xml_repair_is_blank(c))
		repair->before = c;
	switch (repair->position) {
	case XML_REPAIR_TEXT:
		if (c == '<')
			repair->position = XML_REPAIR_TAG;
		break;
	case XML_REPAIR_TAG:
		if (c == '>') {
			repair->position = XML_REPAIR_TEXT;
		} else if (c == '"' || c == '\'') {
			repair->position = XML_REPAIR_VALUE;
			repair->quote = c;
			repair->has_tag = false;
		} else if (repair->last == LAST('<', '!', '-', '-')) {
			repair->position = XML_REPAIR_COMMENT;
		}
		break;
	case XML_REPAIR_VALUE:
		if (c == repair->quote)
			repair->position = XML_REPAIR_TAG;
		break;
	case XML_REPAIR_COMMENT:
		if ((repair->last & 0xffffff) == LAST(0, '-', '-', '>'))
			repair->position = XML_REPAIR_TEXT;
		break;
	}
}

enum reference { REFERENCE_NONE, REFERENCE_WHOLE, REFERENCE_CUT };

/* Whether a numeric reference is a character that XML allows. */
static bool xml_repair_is_allowed(const char *digits, size_t len, unsigned base)
{
	uint32_t code = 0;
	for (size_t i = 0; i < len; i++) {
		unsigned digit = (unsigned)num_hex(digits[i]);
		if (digit >= base || code > 0x10ffff)
			return false;
		code = code * base + digit;
	}
	return len > 0 && code <= 0x10ffff && code != 0xfffe && code != 0xffff &&
	       (code < 0xd800 || code > 0xdfff) && (code >= ' ' || xml_repair_is_blank((char)code));
}

static bool xml_repair_is_name(const char *s, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		if (i == 0 ? !ascii_is_letter(s[i]) : !ascii_is_alnum(s[i]))
			return false;
	}
	return len > 0;
}

/* The kind of reference that begins with this "&". A name that XML does not know counts as one: the parser refuses it. */
static enum reference xml_repair_reference(const char *s, size_t len)
{
	size_t most = MIN(len, XML_REPAIR_HELD);
	const char *end = memchr(s, ';', most);
	const char *other = memchr(s, '"', most);
	if (end == NULL)
		return len < XML_REPAIR_HELD && other == NULL ? REFERENCE_CUT : REFERENCE_NONE;
	const char *name = s + 1;
	size_t len_of_name = (size_t)(end - name);
	bool is_good = xml_repair_is_name(name, len_of_name);
	if (len_of_name > 2 && name[0] == '#' && name[1] == 'x')
		is_good = xml_repair_is_allowed(name + 2, len_of_name - 2, 16);
	else if (len_of_name > 1 && name[0] == '#')
		is_good = xml_repair_is_allowed(name + 1, len_of_name - 1, 10);
	return is_good ? REFERENCE_WHOLE : REFERENCE_NONE;
}

/* The replacement of a character in a value, or NULL. */
static const char *xml_repair_replacement(struct xml_repair *repair, const char *s, size_t len)
{
	if (*s == '<') {
		repair->has_tag = repair->has_tag || repair->before != '>';
		return repair->has_tag ? "&lt;" : NULL;
	}
	if (*s == '&' && xml_repair_reference(s, len) == REFERENCE_NONE)
		return "&amp;";
	return xml_repair_is_control(*s) ? " " : NULL;
}

static size_t xml_repair_text(struct xml_repair *repair, const char *data, size_t len, size_t most,
			      struct bytes *out)
{
	size_t end = out->len + most;
	size_t i = 0;
	for (; i < len && out->len < end; i++) {
		bool in_value = repair->position == XML_REPAIR_VALUE;
		if (in_value && data[i] == '&' &&
		    xml_repair_reference(data + i, len - i) == REFERENCE_CUT) {
			repair->held = len - i;
			memcpy(repair->hold, data + i, repair->held);
			return len;
		}
		const char *other =
			in_value ? xml_repair_replacement(repair, data + i, len - i) : NULL;
		if (other != NULL) {
			bytes_append_string(out, other);
			repair->count++;
		} else {
			bytes_append(out, data + i, 1);
		}
		xml_repair_step(repair, data[i]);
	}
	return i;
}

size_t xml_repair_piece(struct xml_repair *repair, const char *data, size_t len, size_t most,
			struct bytes *out)
{
	if (repair->held == 0)
		return xml_repair_text(repair, data, len, most, out);
	struct bytes joined = { 0 };
	size_t held = repair->held;
	repair->held = 0;
	bytes_append(&joined, repair->hold, held);
	bytes_append(&joined, data, len);
	size_t done = xml_repair_text(repair, joined.data, joined.len, most, out);
	bytes_done(&joined);
	return done < held ? 0 : done - held;
}

/* Whether a "<" may be in a value or a comment. In a CIB, a tag follows a tag: other text before "<" shows that. */
static bool xml_repair_may_have_stray_tag(const struct xml_repair *repair, const char *data,
					  size_t len)
{
	const char *end = data + len;
	for (const char *s = data; (s = memchr(s, '<', (size_t)(end - s))) != NULL; s++) {
		const char *at = s;
		while (at > data && xml_repair_is_blank(at[-1]))
			at--;
		char before = at == data ? repair->before : at[-1];
		if ((before != '>' && before != '\0') || s + 1 == end || s[1] == '!')
			return true;
	}
	return false;
}

static bool xml_repair_has_broken_reference(const char *data, size_t len)
{
	const char *end = data + len;
	for (const char *s = data; (s = memchr(s, '&', (size_t)(end - s))) != NULL; s++) {
		if (xml_repair_reference(s, (size_t)(end - s)) != REFERENCE_WHOLE)
			return true;
	}
	return false;
}

/* Checks eight characters at a time. */
static bool xml_repair_has_control(const char *data, size_t len)
{
	size_t i = 0;
	for (; i + 8 <= len; i += 8) {
		uint64_t all;
		memcpy(&all, data + i, sizeof(all));
		if (((all - UINT64_C(0x2020202020202020)) & ~all & UINT64_C(0x8080808080808080)) ==
		    0)
			continue;
		for (size_t k = 0; k < 8; k++) {
			if (xml_repair_is_control(data[i + k]))
				return true;
		}
	}
	for (; i < len; i++) {
		if (xml_repair_is_control(data[i]))
			return true;
	}
	return false;
}

bool xml_repair_is_clean(struct xml_repair *repair, const char *data, size_t len)
{
	bool is_known = repair->held == 0 && repair->position != XML_REPAIR_COMMENT &&
			(repair->position != XML_REPAIR_VALUE || !repair->has_tag);
	if (!is_known || xml_repair_may_have_stray_tag(repair, data, len) ||
	    xml_repair_has_broken_reference(data, len) || xml_repair_has_control(data, len))
		return false;
	/* The last tag determines the position at the end. */
	const char *last = memrchr(data, '<', len);
	if (last != NULL)
		repair->position = XML_REPAIR_TEXT;
	for (const char *s = last == NULL ? data : last; s < data + len; s++)
		xml_repair_step(repair, *s);
	return true;
}
