/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Locates elements and attributes in a CIB's raw text, for edits that must keep the rest intact. */

#include "base/xml/span.h"

#include <string.h>

#include "base/bytes.h"

static const struct xml_span none = { NULL, NULL };

const char *xml_span_find(struct xml_span in, const char *what)
{
	return xml_span_is_empty(in) ? NULL
				     : memmem(in.s, (size_t)(in.end - in.s), what, strlen(what));
}

struct xml_span xml_span_between(struct xml_span in, const char *open, const char *close)
{
	const char *begin = xml_span_find(in, open);
	const char *end =
		begin == NULL ? NULL : xml_span_find((struct xml_span){ begin, in.end }, close);
	return end == NULL ? none : (struct xml_span){ begin, end + strlen(close) };
}

struct xml_span xml_span_element(struct xml_span in, const char *open, const char *close)
{
	const char *begin = xml_span_find(in, open);
	const char *tag = begin == NULL ? NULL : memchr(begin, '>', (size_t)(in.end - begin));
	if (tag != NULL && tag[-1] == '/')
		return (struct xml_span){ begin, tag + 1 };
	return begin == NULL ? none
			     : xml_span_between((struct xml_span){ begin, in.end }, open, close);
}

struct xml_span xml_span_attribute(struct xml_span element, const char *name)
{
	if (xml_span_is_empty(element))
		return none;
	const char *close = memchr(element.s, '>', (size_t)(element.end - element.s));
	const char *tag = close == NULL ? element.end : close;
	const char *found = xml_span_find((struct xml_span){ element.s, tag }, name);
	if (found == NULL)
		return none;
	found += strlen(name);
	const char *quote = memchr(found, '"', (size_t)(tag - found));
	return (struct xml_span){ found, quote == NULL ? found : quote };
}

void xml_span_put(const char *from, const char *to, struct bytes *out)
{
	if (to > from)
		bytes_append(out, from, (size_t)(to - from));
}
