/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/xml/edit.h"
#include "support/test.h"

static struct xml_edit *parse(const char *text)
{
	struct error err = { "" };
	struct xml_edit *edit = xml_edit_parse(text, strlen(text), &err);
	if (edit == NULL)
		fail_msg("%s", err.text);
	return edit;
}

static void assert_written(const struct xml_edit *edit, const char *expected)
{
	struct bytes out = { 0 };
	xml_edit_write(edit, &out);
	assert_string_equal(out.data, expected);
	bytes_done(&out);
}

static void assert_refused(const char *text, size_t len, const char *words)
{
	struct error err = { "" };
	assert_null(xml_edit_parse(text, len, &err));
	if (strstr(err.text, words) == NULL)
		fail_msg("'%s' does not say '%s'", err.text, words);
}

static void a_document_comes_back_without_comments_and_blanks(void **state UNUSED)
{
	struct xml_edit *edit =
		parse("<!-- a -->\n<?pi x?><cib a=\"1\">\n  <!-- b --><x/>\n\n</cib>\n");
	assert_written(edit, "<cib a=\"1\">\n  <x/>\n</cib>\n");
	xml_edit_free(edit);
}

static void attributes_are_read_decoded_and_written_encoded(void **state UNUSED)
{
	struct xml_edit *edit =
		parse("<a one=\"a&amp;b\" two=\"&lt;3.15.1\" three=\"\" four=\"&#xE9;&#10;\"/>");
	struct xml_element *root = xml_edit_root(edit);
	assert_string_equal(xml_edit_get(root, "one"), "a&b");
	assert_string_equal(xml_edit_get(root, "two"), "<3.15.1");
	assert_string_equal(xml_edit_get(root, "three"), "");
	assert_string_equal(xml_edit_get(root, "four"), "\xc3\xa9\n");
	assert_null(xml_edit_get(root, "five"));

	xml_edit_set(root, "one", "<\"&'>");
	assert_string_equal(xml_edit_get(root, "one"), "<\"&'>");
	xml_edit_set(root, "three", NULL);
	assert_null(xml_edit_get(root, "three"));
	xml_edit_set(root, "not-there", NULL);

	struct bytes out = { 0 };
	xml_edit_write(edit, &out);
	xml_edit_free(edit);
	edit = parse(out.data);
	assert_string_equal(xml_edit_get(xml_edit_root(edit), "one"), "<\"&'>");
	assert_string_equal(xml_edit_get(xml_edit_root(edit), "four"), "\xc3\xa9\n");
	xml_edit_free(edit);
	bytes_done(&out);
}

static void unescaped_characters_are_accepted_and_escaped(void **state UNUSED)
{
	struct xml_edit *edit = parse("<a one=\"2 < 3 & 4\" two='&lt;'/>");
	assert_string_equal(xml_edit_get(xml_edit_root(edit), "one"), "2 < 3 & 4");
	assert_written(edit, "<a one=\"2 &lt; 3 &amp; 4\" two=\"&lt;\"/>\n");
	xml_edit_free(edit);
}

static void elements_are_found_added_and_removed(void **state UNUSED)
{
	struct xml_edit *edit =
		parse("<r><a id=\"1\"/>text<b id=\"2\"><a id=\"3\"/></b><a id=\"4\"/></r>");
	struct xml_element *root = xml_edit_root(edit);
	struct xml_element *a = xml_edit_child(root, "a");
	assert_string_equal(xml_edit_get(a, "id"), "1");
	assert_string_equal(xml_edit_get(xml_edit_next(a, "a"), "id"), "4");
	assert_string_equal(xml_edit_name(xml_edit_next(a, NULL)), "b");
	assert_null(xml_edit_child(root, "c"));
	assert_null(xml_edit_child(NULL, "c"));
	assert_ptr_equal(xml_edit_child_with(root, "a", "id", "4"), xml_edit_next(a, "a"));
	assert_null(xml_edit_child_with(root, "a", "id", "3"));

	xml_edit_remove(xml_edit_by_id(root, "a", "3"));
	assert_null(xml_edit_by_id(root, "a", "3"));
	xml_edit_set(xml_edit_add(xml_edit_need(root, "b"), "c"), "id", "5");
	assert_non_null(xml_edit_need(root, "d"));
	assert_non_null(xml_edit_by_id(root, "c", "5"));
	xml_edit_free(edit);
}

static void a_walk_visits_every_element_once_and_stays_inside(void **state UNUSED)
{
	struct xml_edit *edit = parse(
		"<r><x><o n=\"1\"/><y><o n=\"2\"/></y></x><z/><o n=\"3\"><o n=\"4\"/></o></r>");
	struct xml_element *root = xml_edit_root(edit);
	char seen[8] = "";
	struct xml_element *at = NULL;
	while ((at = xml_edit_walk(root, at, "o")) != NULL)
		strncat(seen, xml_edit_get(at, "n"), sizeof(seen) - strlen(seen) - 1);
	assert_string_equal(seen, "1234");

	const struct xml_element *x = xml_edit_child(root, "x");
	size_t count = 0;
	at = NULL;
	while ((at = xml_edit_walk(x, at, "o")) != NULL)
		count++;
	assert_int_equal(count, 2);
	assert_null(xml_edit_walk(NULL, NULL, "o"));
	xml_edit_free(edit);
}

static void what_is_not_well_formed_is_refused_with_its_line(void **state UNUSED)
{
	assert_refused("", 0, "empty");
	assert_refused("nothing", 7, "not XML");
	assert_refused("<a>\n<b>\n</a>", 12, "line 3");
	assert_refused("<a b=\"1\"", 8, "not XML");
	assert_refused("<a/><b/>", 8, "not XML");
	assert_refused("<a b=\"\xff\"/>", 10, "not XML");
	assert_refused("<a\0/>", 5, "not XML");
}

static void a_doctype_is_refused_before_an_entity_exists(void **state UNUSED)
{
	static const char bomb[] =
		"<!DOCTYPE a [<!ENTITY x \"y\"><!ENTITY z \"&x;&x;\">]><a>&z;</a>";
	static const char file[] = "<!DOCTYPE a SYSTEM \"file:///etc/passwd\"><a/>";
	assert_refused(bomb, strlen(bomb), "DOCTYPE");
	assert_refused(file, strlen(file), "DOCTYPE");
}

static void a_document_nested_without_end_is_refused(void **state UNUSED)
{
	struct bytes deep = { 0 };
	for (int i = 0; i < 100000; i++)
		bytes_append_string(&deep, "<a>");
	assert_refused(deep.data, deep.len, "not XML");
	bytes_done(&deep);
}

static void a_large_document_is_read(void **state UNUSED)
{
	struct bytes large = { 0 };
	bytes_append_string(&large, "<cib>");
	for (int i = 0; i < 300000; i++)
		bytes_printf(&large, "<node id=\"%d\" uname=\"a-name-of-a-node-%d\"/>", i, i);
	bytes_append_string(&large, "</cib>");
	assert_true(large.len > (size_t)12 << 20);
	struct xml_edit *edit = parse(large.data);
	assert_non_null(xml_edit_by_id(xml_edit_root(edit), "node", "299999"));
	xml_edit_free(edit);
	bytes_done(&large);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_document_comes_back_without_comments_and_blanks),
		cmocka_unit_test(attributes_are_read_decoded_and_written_encoded),
		cmocka_unit_test(unescaped_characters_are_accepted_and_escaped),
		cmocka_unit_test(elements_are_found_added_and_removed),
		cmocka_unit_test(a_walk_visits_every_element_once_and_stays_inside),
		cmocka_unit_test(what_is_not_well_formed_is_refused_with_its_line),
		cmocka_unit_test(a_doctype_is_refused_before_an_entity_exists),
		cmocka_unit_test(a_document_nested_without_end_is_refused),
		cmocka_unit_test(a_large_document_is_read),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
