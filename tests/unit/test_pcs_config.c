/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The fixtures are what each version of pcs prints for pcs-config/cib.xml. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/xml/edit.h"
#include "parsers/pcs_config/pcs_config.h"
#include "support/fixture.h"
#include "support/test.h"

static const char *const outputs[] = { "pcs-config/0.10.txt", "pcs-config/0.11.5.txt",
				       "pcs-config/0.11.7.txt", "pcs-config/0.11.7-wrapped.txt" };

struct converted {
	bool ok;
	struct error err;
	struct bytes cib;
	struct bytes notes;
};

static struct converted convert(const char *text, size_t len)
{
	struct converted c = { .ok = false };
	struct vec notes = { 0 };
	struct arena *arena = arena_new();
	c.ok = pcs_config_convert(text, len, &c.cib, &notes, arena, &c.err);
	bytes_append_string(&c.notes, "");
	VEC_FOREACH (const char *const, note, &notes)
		bytes_printf(&c.notes, "%s\n", *note);
	vec_done(&notes);
	arena_free(arena);
	return c;
}

static void converted_done(struct converted *c)
{
	bytes_done(&c->cib);
	bytes_done(&c->notes);
}

/* pcs prints some Booleans as numbers, and not every ID. */
static bool has_attributes(const struct xml_element *got, const struct xml_element *wanted)
{
	const char *kind = xml_edit_name(wanted);
	const char *name;
	for (size_t i = 0; (name = xml_edit_attribute_name(wanted, i)) != NULL; i++) {
		const char *value = xml_edit_get(wanted, name);
		if (same_text(name, "id") &&
		    text_is_choice(
			    "nvpair|fencing-level|instance_attributes|meta_attributes|utilization|"
			    "cluster_property_set",
			    kind))
			continue;
		if (!same_text(xml_edit_get(got, name), value) &&
		    !(same_text(value, "false") && same_text(xml_edit_get(got, name), "0")))
			return false;
	}
	return true;
}

/* The first element from `wanted` down that `got` lacks, or NULL. */
static const struct xml_element *find_missing(const struct xml_element *got,
					      const struct xml_element *wanted)
{
	if (!has_attributes(got, wanted))
		return wanted;
	for (const struct xml_element *child = xml_edit_child(wanted, NULL); child != NULL;
	     child = xml_edit_next(child, NULL)) {
		const char *name = xml_edit_name(child);
		const struct xml_element *missing = child;
		for (const struct xml_element *at = xml_edit_child(got, name);
		     at != NULL && missing != NULL; at = xml_edit_next(at, name)) {
			if (has_attributes(at, child))
				missing = find_missing(at, child);
		}
		if (missing != NULL)
			return missing;
	}
	return NULL;
}

static size_t count_elements(const struct xml_element *root)
{
	size_t count = 0;
	for (const struct xml_element *at = NULL; (at = xml_edit_walk(root, at, NULL)) != NULL;)
		count++;
	return count;
}

static void each_version_gives_the_original_cib(UNUSED void **state)
{
	struct bytes xml = fixture_read("pcs-config/cib.xml");
	struct xml_edit *original = xml_edit_parse(xml.data, xml.len, NULL);
	const struct xml_element *wanted = xml_edit_child(xml_edit_root(original), "configuration");
	for (size_t i = 0; i < ARRAY_SIZE(outputs); i++) {
		struct bytes text = fixture_read(outputs[i]);
		struct converted c = convert(text.data, text.len);
		assert_string_equal(c.notes.data, "");
		struct xml_edit *edit = xml_edit_parse(c.cib.data, c.cib.len, NULL);
		const struct xml_element *got =
			xml_edit_child(xml_edit_root(edit), "configuration");
		const struct xml_element *missing = find_missing(got, wanted);
		if (missing != NULL)
			fail_msg("%s lacks %s", outputs[i],
				 text_or(xml_edit_get(missing, "id"), "a part"));
		assert_int_equal(count_elements(got), count_elements(wanted));
		xml_edit_free(edit);
		converted_done(&c);
		bytes_done(&text);
	}
	xml_edit_free(original);
	bytes_done(&xml);
}

/* Inserts a line above a random one, with its indentation. */
static void a_strange_line_is_named_or_kept(UNUSED void **state)
{
	unsigned seed = 106;
	for (size_t round = 0; round < 400; round++) {
		struct bytes text = fixture_read(outputs[round % ARRAY_SIZE(outputs)]);
		struct bytes changed = { 0 };
		size_t at = (size_t)rand_r(&seed) % text.len;
		while (at > 0 && text.data[at - 1] != '\n')
			at--;
		bytes_append(&changed, text.data, at + strspn(text.data + at, " "));
		bytes_printf(&changed, "Novelty password=\"sesame\n%s", text.data + at);
		struct converted c = convert(changed.data, changed.len);
		assert_true(c.ok);
		if (c.notes.len == 0 && strstr(c.cib.data, "Novelty") == NULL)
			fail_msg("it is lost above: %.60s", text.data + at);
		assert_null(strstr(c.notes.data, "sesame"));
		converted_done(&c);
		bytes_done(&changed);
		bytes_done(&text);
	}
}

static void damaged_bytes_give_a_well_formed_cib(UNUSED void **state)
{
	static const char strange[] = "<>&\"'()=: \n\t\xff\x01";
	unsigned seed = 106;
	for (size_t round = 0; round < 200; round++) {
		struct bytes text = fixture_read(outputs[round % ARRAY_SIZE(outputs)]);
		for (size_t i = 0; i < 40; i++)
			text.data[(size_t)rand_r(&seed) % text.len] =
				strange[(size_t)rand_r(&seed) % sizeof(strange)];
		struct converted c = convert(text.data, text.len);
		struct xml_edit *edit = c.ok ? xml_edit_parse(c.cib.data, c.cib.len, NULL) : NULL;
		assert_true(c.ok ? edit != NULL : c.err.text[0] != '\0');
		xml_edit_free(edit);
		converted_done(&c);
		bytes_done(&text);
	}
}

static void the_forms_of_pcs_0_9(UNUSED void **state)
{
	static const char text[] =
		"Resources: \n Master: m\n  Resource: a (class=lsb type=a)\n   Attributes: list=x "
		"y z=1\n"
		"   Utilization: cpu=2\n"
		"Fencing Levels: \n\n Node: ash\n  Level 1 - f,g\nLocation Constraints:\n  "
		"Resource: m\n"
		"    Disabled on: ash (score:-INFINITY) (role: Started) (id:cli-ban)\n"
		"Resources Defaults:\n resource-stickiness: 100\nCluster Properties:\n"
		"Quorum:\n  Options:\n    wait_for_all: 1\n";
	static const char *const wanted[] = {
		"<master id=\"m\">",
		"<utilization ",
		"name=\"list\" value=\"x y\"",
		"index=\"1\" devices=\"f,g\" target=\"ash\"",
		"id=\"cli-ban\" rsc=\"m\" node=\"ash\" score=\"-INFINITY\" role=\"Started\"",
		"name=\"resource-stickiness\" value=\"100\"",
	};
	struct converted c = convert(text, strlen(text));
	for (size_t i = 0; i < ARRAY_SIZE(wanted); i++)
		assert_non_null(strstr(c.cib.data, wanted[i]));
	assert_non_null(strstr(c.notes.data, "line 17 of pcs config "));
	converted_done(&c);
}

static void what_would_give_false_findings_is_refused(UNUSED void **state)
{
	static const char *const cases[][2] = {
		{ "Resources:\n Resource: a (class=lsb type=a)\n",
		  "\"Cluster Properties\" is missing" },
		{ "Stonith Devices:\nCluster Properties:\n", "\"Resources\" is missing" },
		{ "Resources:\nGroup: g\nCluster Properties:\n",
		  "line 2 has lost its indentation" },
		{ "Resources:\nCluster Properties:\nCluster Name: b\n", "begins in line 3" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct converted c = convert(cases[i][0], strlen(cases[i][0]));
		assert_false(c.ok);
		assert_non_null(strstr(c.err.text, cases[i][1]));
		converted_done(&c);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_version_gives_the_original_cib),
		cmocka_unit_test(a_strange_line_is_named_or_kept),
		cmocka_unit_test(damaged_bytes_give_a_well_formed_cib),
		cmocka_unit_test(the_forms_of_pcs_0_9),
		cmocka_unit_test(what_would_give_false_findings_is_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
