/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/xml/found.h"
#include "support/test.h"

#define ROUNDS 400

static unsigned random_below(unsigned *seed, unsigned below)
{
	*seed = *seed * 1103515245U + 12345U;
	return (*seed >> 16) % below;
}

/* Collects the documents of a text, with a "|" before each. */
static bool note_begin(void *user, UNUSED struct error *err)
{
	bytes_append_string(user, "|");
	return true;
}

static bool note_text(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(user, data, len);
	return true;
}

/* Reads a text in pieces of random sizes. */
static void read_text(const char *text, size_t len, unsigned *seed, struct bytes *out)
{
	static const struct xml_found_handler handler = { note_begin, note_text };
	struct error err;
	struct xml_found *found = xml_found_new(&handler, out);
	bytes_append_string(out, "");
	while (len > 0) {
		size_t piece = 1 + random_below(seed, len < 300 ? (unsigned)len : 300);
		assert_true(xml_found_feed(found, text, piece, &err));
		text += piece;
		len -= piece;
	}
	assert_true(xml_found_end(found, &err));
	xml_found_free(found);
}

static void documents_are_found_among_text(void **state)
{
	static const struct {
		const char *text;
		const char *documents;
	} cases[] = {
		{ "<cib a='1'><x/></cib>", "|<cib a='1'><x/></cib>" },
		{ "The CIB of Monday:\n\n  <cib>\n</cib >\n$ ", "|<cib>\n</cib >" },
		{ "<?xml version='1.0' encoding='UTF-16'?>\n<cib></cib><cib b='2'></cib>",
		  "|<cib></cib>|<cib b='2'></cib>" },
		{ "<pacemaker-result request=\"cibadmin --output-as=xml --query\">\n"
		  "  <output><![CDATA[<cib><a/></cib>\n]]></output>\n  <status code=\"0\"/>\n"
		  "</pacemaker-result>",
		  "|<cib><a/></cib>" },
		{ "<pacemaker-result request=\"crm_mon\"><a/></pacemaker-result>x",
		  "|<pacemaker-result request=\"crm_mon\"><a/></pacemaker-result>" },
		/* A document at the beginning of the text counts, whatever its root is. */
		{ "<html><p></html>\n", "|<html><p></html>" },
		{ "a <cib/>\n<b/>\n", "" },
		{ "", "" },
	};
	unsigned seed = 1;
	for (size_t i = 0; i < 20 * ARRAY_SIZE(cases); i++) {
		const char *text = cases[i % ARRAY_SIZE(cases)].text;
		struct bytes out = { 0 };
		read_text(text, strlen(text), &seed, &out);
		assert_string_equal(out.data, cases[i % ARRAY_SIZE(cases)].documents);
		bytes_done(&out);
	}
}

static void add_word(struct bytes *out, unsigned *seed)
{
	for (unsigned len = 1 + random_below(seed, 12); len > 0; len--)
		bytes_append(out, &"abcdefghijklmnopqrstuvwxyz"[random_below(seed, 26)], 1);
}

/* A CIB of random elements, with characters of several bytes. */
static void make_document(unsigned *seed, struct bytes *out)
{
	bytes_append_string(out, "<cib have-quorum=\"1\">\n");
	for (unsigned lines = 20 + random_below(seed, 400); lines > 0; lines--) {
		bytes_append_string(out, "  <primitive");
		for (unsigned i = 3 + random_below(seed, 6); i > 0; i--) {
			bytes_append_string(out, " ");
			add_word(out, seed);
			bytes_append_string(out, "=\"\xc3\xbc ");
			add_word(out, seed);
			bytes_append_string(out, "\"");
		}
		bytes_append_string(out, "/>\n");
	}
	bytes_append_string(out, "</cib>");
}

/* Breaks lines as a terminal of this width does. */
static void break_lines(const struct bytes *text, size_t width, struct bytes *out)
{
	size_t column = 0;
	for (size_t i = 0; i < text->len; i++) {
		bool begins = ((unsigned char)text->data[i] & 0xc0) != 0x80;
		if (column == width && begins && text->data[i] != '\n') {
			bytes_append_string(out, "\n");
			column = 0;
		}
		bytes_append(out, &text->data[i], 1);
		column = text->data[i] == '\n' ? 0 : column + begins;
	}
}

static size_t skip_newlines(const char *s)
{
	return strspn(s, "\n");
}

/* Compares all but the line ends: a line that is exactly as wide as the terminal looks like a broken one. */
static void assert_same(const char *text, const char *expected, unsigned seed)
{
	while (*text != '\0' || *expected != '\0') {
		text += skip_newlines(text);
		expected += skip_newlines(expected);
		if (*text != *expected)
			fail_msg("seed %u: %.60s instead of %.60s", seed, text, expected);
		text += *text != '\0';
		expected += *expected != '\0';
	}
}

static void lines_that_a_terminal_has_broken_are_joined(void **state)
{
	for (unsigned round = 0; round < ROUNDS; round++) {
		unsigned seed = round;
		struct bytes document = { 0 };
		struct bytes broken = { 0 };
		struct bytes out = { 0 };
		make_document(&seed, &document);
		break_lines(&document, 60 + random_below(&seed, 100), &broken);
		read_text(broken.data, broken.len, &seed, &out);
		assert_same(out.data + 1, document.data, round);
		/* An unbroken document stays as it is. */
		bytes_reset(&out);
		read_text(document.data, document.len, &seed, &out);
		assert_string_equal(out.data + 1, document.data);
		bytes_done(&document);
		bytes_done(&broken);
		bytes_done(&out);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(documents_are_found_among_text),
		cmocka_unit_test(lines_that_a_terminal_has_broken_are_joined),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
