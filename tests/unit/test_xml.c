/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/bytes.h"
#include "base/error.h"
#include "base/xml/reader.h"
#include "support/test.h"

enum { W_A, W_B, W_ID, W_NAME, W_STOP, W_TEXT, W_COUNT };
static const char *const words[W_COUNT] = { "a", "b", "id", "name", "stop", "text" };

/* What a reader told, as one line of text. */
struct log {
	struct xml_reader *reader;
	struct bytes text;
};

static void log_value(struct log *log, const char *name, int word)
{
	struct slice value = xml_attribute(xml_reader_attributes(log->reader), word);
	if (value.s != NULL)
		bytes_printf(&log->text, " %s=%.*s", name, (int)value.len, value.s);
}

static bool on_start(void *user, int word, const char *name, struct error *err)
{
	struct log *log = user;
	if (word == W_STOP)
		return error_set(err, "enough of <%s>", name);
	bytes_printf(&log->text, "<%d", word);
	log_value(log, "id", W_ID);
	log_value(log, "name", W_NAME);
	bytes_append_string(&log->text, ">");
	xml_reader_want_text(log->reader, word == W_TEXT);
	return true;
}

static bool on_end(void *user, int word, struct error *err)
{
	(void)err;
	struct log *log = user;
	bytes_printf(&log->text, "</%d>", word);
	xml_reader_want_text(log->reader, false);
	return true;
}

static void on_text(void *user, struct slice text)
{
	struct log *log = user;
	bytes_append(&log->text, text.s, text.len);
}

static const struct xml_handler handler = { on_start, on_end, on_text };

static void log_begin(struct log *log)
{
	*log = (struct log){ 0 };
	log->reader = xml_reader_new(words, W_COUNT, &handler, log);
	bytes_append_string(&log->text, "");
}

static void log_done(struct log *log)
{
	xml_reader_free(log->reader);
	bytes_done(&log->text);
}

/* Reads a document in pieces of `piece` bytes; what was told is in the log, which the caller ends. */
static bool read_pieces(struct log *log, const char *document, size_t len, size_t piece,
			struct error *err)
{
	log_begin(log);
	for (size_t at = 0; at < len; at += piece) {
		size_t n = len - at < piece ? len - at : piece;
		if (!xml_reader_feed(log->reader, document + at, n, err))
			return false;
	}
	return xml_reader_end(log->reader, err);
}

/* Both the whole and byte by byte: the result is to be the same. */
static void assert_reads(const char *document, const char *expected)
{
	struct error err = { "" };
	for (size_t piece = 1; piece <= 4096; piece *= 64) {
		struct log log;
		bool good = read_pieces(&log, document, strlen(document), piece, &err);
		if (!good)
			fail_msg("%s: %s", document, err.text);
		assert_string_equal(log.text.data, expected);
		log_done(&log);
	}
}

static void assert_fails(const char *document, const char *words_of_error)
{
	for (size_t piece = 1; piece <= 4096; piece *= 64) {
		struct error err = { "" };
		struct log log;
		assert_false(read_pieces(&log, document, strlen(document), piece, &err));
		if (strstr(err.text, words_of_error) == NULL)
			fail_msg("'%s' is not in: %s", words_of_error, err.text);
		log_done(&log);
	}
}

static void elements_and_attributes_come_as_words(void **state)
{
	assert_reads("<a id='1' name=\"x\"><b name='y'/><b/></a>",
		     "<0 id=1 name=x><1 name=y></1><1></1></0>");
}

static void unknown_names_are_told_as_unknown(void **state)
{
	assert_reads("<a><zzz id='7' qqq='8'/></a>", "<0><-1 id=7></-1></0>");
}

static void attributes_of_an_earlier_element_are_gone(void **state)
{
	assert_reads("<a id='1'><b/><b id=''/></a>", "<0 id=1><1></1><1 id=></1></0>");
}

static void attributes_may_come_in_any_order_and_number(void **state)
{
	assert_reads(
		"<a id='1' name='x'><a name='y' id='2'/><a id='3' q='' n:name='z' name='4'/>"
		"<a id='5' n:name='z'/><a id='6' name='7'/><a q='' r='' s='' t='' u='' name='8'/>"
		"<a name='9' id='10'/><a/></a>",
		"<0 id=1 name=x><0 id=2 name=y></0><0 id=3 name=4></0><0 id=5></0>"
		"<0 id=6 name=7></0><0 name=8></0><0 id=10 name=9></0><0></0></0>");
}

static void names_with_a_prefix_are_nobodys(void **state)
{
	assert_reads("<a xmlns:n='urn:x'><n:b id='1' n:name='2'/></a>", "<0><-1 id=1></-1></0>");
	assert_reads("<a xmlns='urn:y'><b/></a>", "<0><1></1></0>");
	/* A prefix that was never bound is no reason to refuse a document. */
	assert_reads("<a><q:b/></a>", "<0><-1></-1></0>");
}

static void references_are_decoded_once(void **state)
{
	assert_reads("<a id='a&amp;b'/>", "<0 id=a&b></0>");
	assert_reads("<a id='&lt;3.15.1'/>", "<0 id=<3.15.1></0>");
	assert_reads("<a id='&amp;quot;'/>", "<0 id=&quot;></0>");
	assert_reads("<a id='caf&#xE9; &#233;'/>", "<0 id=caf\xC3\xA9 \xC3\xA9></0>");
	assert_reads("<a id='&#x1F600;'/>", "<0 id=\xF0\x9F\x98\x80></0>");
	assert_reads("<a id='x&#10;y&#9;z'/>", "<0 id=x\ny\tz></0>");
	assert_reads("<a id='&quot;&apos;&gt;'/>", "<0 id=\"'>></0>");
}

static void control_characters_are_no_xml(void **state)
{
	assert_fails("<a id='\x1B[2J'/>", "line 1: ");
	assert_fails("<a id='&#x1B;[2J'/>", "line 1: ");
	assert_fails("<a id='&#0;'/>", "line 1: ");
	/* C1 is XML, and the terminal's affair. */
	assert_reads("<a id='&#x9B;2J'/>", "<0 id=\xC2\x9B"
					   "2J></0>");
}

static void text_is_told_while_it_is_wanted(void **state)
{
	assert_reads("<a>none<text>one &amp; <![CDATA[<two>]]></text>none</a>",
		     "<0><5>one & <two></5></0>");
}

static void declarations_comments_and_marks_are_passed_over(void **state)
{
	assert_reads("<?xml version=\"1.0\"?>\n<!-- <b/> --><a><?pi b?></a>\n<!-- end -->\n",
		     "<0></0>");
	assert_reads("\xEF\xBB\xBF<a/>", "<0></0>");
	assert_reads("<?xml version='1.0' encoding='ISO-8859-1'?><a id='\xE9'/>",
		     "<0 id=\xC3\xA9></0>");
}

static void nothing_is_no_document(void **state)
{
	assert_fails("", "ends before its first element");
	assert_fails("\n \n", "ends before its first element");
	assert_fails("<?xml version='1.0'?>", "ends before its first element");
	assert_fails("<!-- only -->", "ends before its first element");
}

static void text_is_no_document(void **state)
{
	assert_fails("Error: cluster is not available on this node\n", "");
	assert_fails("{ \"json\": true }", "");
}

static void a_line_is_named(void **state)
{
	assert_fails("<a>\n<b>\n</a>", "line 3: not well-formed XML: ");
	assert_fails("<a>\n\n<b id='x' id='y'/></a>", "line 3: ");
	assert_fails("<a>\n<stop/></a>", "line 2: enough of <stop>");
}

static void what_follows_the_document_is_an_error(void **state)
{
	assert_fails("<a/><b/>", "line 1: ");
	assert_fails("<a/>text", "line 1: ");
	assert_fails("<a/><!-- no end", "line 1: ");
}

static void a_document_cut_anywhere_ends_early(void **state)
{
	const char *whole = "<?xml version=\"1.0\"?>\n<!-- c --><a id='1&amp;2'>\n"
			    "<b name=\"x\"/><text>t &lt; <![CDATA[u]]></text></a>";
	size_t root = (size_t)(strstr(whole, "<a") - whole);
	for (size_t len = 0; len < strlen(whole); len++) {
		struct error err = { "" };
		struct log log;
		assert_false(read_pieces(&log, whole, len, 64, &err));
		assert_non_null(strstr(err.text, len <= root + 17 ? "" : "the XML is truncated"));
		assert_true(strlen(err.text) > 0);
		log_done(&log);
	}
}

static void a_doctype_ends_the_reading(void **state)
{
	assert_fails("<!DOCTYPE a><a/>", "DOCTYPE");
	assert_fails("<!DOCTYPE html PUBLIC '-//W3C//DTD HTML 4.01//EN' "
		     "'http://127.0.0.1:1/x.dtd'>\n<html></html>",
		     "DOCTYPE");
	assert_fails("<!DOCTYPE a SYSTEM 'file:///etc/passwd'><a/>", "DOCTYPE");
}

static void an_entity_bomb_does_not_go_off(void **state)
{
	assert_fails("<!DOCTYPE a [<!ENTITY x \"aaaaaaaaaa\">"
		     "<!ENTITY y \"&x;&x;&x;&x;&x;&x;&x;&x;&x;&x;\">"
		     "<!ENTITY z \"&y;&y;&y;&y;&y;&y;&y;&y;&y;&y;\">]><a id='&z;'>&z;</a>",
		     "DOCTYPE");
}

static void an_external_entity_is_not_read(void **state)
{
	assert_fails("<!DOCTYPE a [<!ENTITY x SYSTEM \"file:///etc/passwd\">]><a>&x;</a>",
		     "DOCTYPE");
	assert_fails("<!DOCTYPE a [<!ENTITY % x SYSTEM \"http://127.0.0.1:1/\"> %x;]><a/>",
		     "DOCTYPE");
}

static void an_undefined_entity_is_an_error(void **state)
{
	assert_fails("<a id='&nbsp;'/>", "line 1: ");
	assert_fails("<a>&nbsp;</a>", "line 1: ");
}

static void bytes_that_are_not_utf8_are_an_error(void **state)
{
	assert_fails("<a id='\xFF\xFE'/>", "line 1: ");
	assert_fails("<a id='\xC3'/>", "line 1: ");
	assert_fails("<a>\n<text>\xC0\xAF</text></a>", "line 2: ");
	assert_fails("<a id='\xED\xA0\x80'/>", "line 1: ");
}

static void the_error_itself_is_clean(void **state)
{
	struct error err;
	struct log log;
	const char *document = "<a></\xC2\x9B"
			       "2J></a>";
	assert_false(read_pieces(&log, document, strlen(document), 4096, &err));
	assert_null(strstr(err.text, "\xC2\x9B"));
	assert_null(strchr(err.text, '\n'));
	log_done(&log);
}

static void errors_stay(void **state)
{
	struct error first;
	struct error second;
	struct log log;
	assert_false(read_pieces(&log, "<a></b>", 7, 4096, &first));
	assert_false(xml_reader_feed(log.reader, "<a/>", 4, &second));
	assert_string_equal(first.text, second.text);
	assert_false(xml_reader_end(log.reader, &second));
	assert_string_equal(first.text, second.text);
	log_done(&log);
}

/* Feeds `piece` again and again until the reader refuses; returns the bytes that it took. */
static size_t feed_forever(struct log *log, const char *piece, size_t most, struct error *err)
{
	size_t fed = 0;
	while (fed < most && xml_reader_feed(log->reader, piece, strlen(piece), err))
		fed += strlen(piece);
	return fed;
}

static void a_huge_tag_is_refused_early(void **state)
{
	char piece[4097];
	memset(piece, 'x', sizeof(piece) - 1);
	piece[sizeof(piece) - 1] = '\0';
	static const char *const begins[] = { "<a id='", "<a><!-- ", "<a", "<a><" };
	for (size_t i = 0; i < sizeof(begins) / sizeof(begins[0]); i++) {
		struct error err = { "" };
		struct log log;
		log_begin(&log);
		assert_true(xml_reader_feed(log.reader, begins[i], strlen(begins[i]), &err));
		size_t fed = feed_forever(&log, piece, (size_t)200 * 1024 * 1024, &err);
		assert_true(fed <= XML_READER_TOKEN_MAX + sizeof(piece));
		assert_true(strlen(err.text) > 0);
		log_done(&log);
	}
}

static void a_long_attribute_is_read(void **state)
{
	struct bytes document = { 0 };
	struct error err = { "" };
	struct log log;
	bytes_append_string(&document, "<a id='");
	for (int i = 0; i < 50000; i++)
		bytes_append_string(&document, "0123456789");
	bytes_append_string(&document, "'/>");
	assert_true(read_pieces(&log, document.data, document.len, 65536, &err));
	assert_int_equal(log.text.len, 500000 + strlen("<0 id=></0>"));
	log_done(&log);
	bytes_done(&document);
}

static void deep_nesting_is_refused(void **state)
{
	struct error err = { "" };
	struct log log;
	log_begin(&log);
	size_t fed = feed_forever(&log, "<a>", (size_t)1024 * 1024, &err);
	assert_true(fed < 3 * 1000);
	assert_true(strlen(err.text) > 0);
	log_done(&log);
}

static void many_elements_take_no_memory(void **state)
{
	struct error err = { "" };
	struct log log;
	log_begin(&log);
	assert_true(xml_reader_feed(log.reader, "<a>", 3, &err));
	size_t fed = feed_forever(&log, "<text>x</text>", (size_t)4 * 1024 * 1024, &err);
	assert_true(fed >= (size_t)4 * 1024 * 1024);
	assert_int_equal(xml_reader_line(log.reader), 1);
	assert_true(xml_reader_feed(log.reader, "\n\n</a>", 6, &err));
	assert_true(xml_reader_end(log.reader, &err));
	assert_int_equal(xml_reader_line(log.reader), 3);
	log_done(&log);
}

/* Reads a document, which may be damaged, and another with the same reader. */
static void assert_reads_after(const char *before, size_t len)
{
	static const char next[] = "\xEF\xBB\xBF<a id='2'>\n<b name='\xC3\xA9&amp;'/></a>";
	struct error err = { "" };
	struct log log;
	(void)read_pieces(&log, before, len, 3, &err);
	xml_reader_restart(log.reader);
	bytes_reset(&log.text);
	if (!xml_reader_feed(log.reader, next, strlen(next), &err) ||
	    !xml_reader_end(log.reader, &err))
		fail_msg("after %.*s: %s", (int)len, before, err.text);
	assert_string_equal(log.text.data, "<0 id=2><1 name=\xC3\xA9&></1></0>");
	assert_int_equal(xml_reader_line(log.reader), 2);
	log_done(&log);
}

static void another_document_is_read_as_by_a_new_reader(void **state)
{
	static const char *const before[] = {
		"<a id='1'/>",
		"<a/>x",
		"<a><stop/></a>",
		"<!DOCTYPE a><a/>",
	};
	static const char cut[] =
		"<?xml version='1.0' encoding='ISO-8859-1'?>\n<!-- > --><?p ?>"
		"<a id='\xE9&amp;' xmlns:x='u'>\n<x:b x:c='\"'/><![CDATA[<]]></a>\n";
	for (size_t i = 0; i < sizeof(before) / sizeof(before[0]); i++)
		assert_reads_after(before[i], strlen(before[i]));
	for (size_t len = 0; len < sizeof(cut); len++)
		assert_reads_after(cut, len);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(elements_and_attributes_come_as_words),
		cmocka_unit_test(unknown_names_are_told_as_unknown),
		cmocka_unit_test(attributes_of_an_earlier_element_are_gone),
		cmocka_unit_test(attributes_may_come_in_any_order_and_number),
		cmocka_unit_test(names_with_a_prefix_are_nobodys),
		cmocka_unit_test(references_are_decoded_once),
		cmocka_unit_test(control_characters_are_no_xml),
		cmocka_unit_test(text_is_told_while_it_is_wanted),
		cmocka_unit_test(declarations_comments_and_marks_are_passed_over),
		cmocka_unit_test(nothing_is_no_document),
		cmocka_unit_test(text_is_no_document),
		cmocka_unit_test(a_line_is_named),
		cmocka_unit_test(what_follows_the_document_is_an_error),
		cmocka_unit_test(a_document_cut_anywhere_ends_early),
		cmocka_unit_test(a_doctype_ends_the_reading),
		cmocka_unit_test(an_entity_bomb_does_not_go_off),
		cmocka_unit_test(an_external_entity_is_not_read),
		cmocka_unit_test(an_undefined_entity_is_an_error),
		cmocka_unit_test(bytes_that_are_not_utf8_are_an_error),
		cmocka_unit_test(the_error_itself_is_clean),
		cmocka_unit_test(errors_stay),
		cmocka_unit_test(a_huge_tag_is_refused_early),
		cmocka_unit_test(a_long_attribute_is_read),
		cmocka_unit_test(deep_nesting_is_refused),
		cmocka_unit_test(many_elements_take_no_memory),
		cmocka_unit_test(another_document_is_read_as_by_a_new_reader),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
