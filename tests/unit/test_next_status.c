/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "collectors/next_status.h"
#include "support/fixture.h"
#include "support/pacemaker_dump.h"
#include "support/pacemaker_read.h"
#include "support/test.h"

static void read_next(struct next_status *status, const struct bytes *text)
{
	struct error err;
	if (next_status_read(status, &pacemaker_file, text->data, text->len, &err) == NULL)
		fail_msg("%s", err.text);
}

/* Replaces the first `old` after the first `after`. */
static void replace(struct bytes *text, const char *after, const char *old, const char *is)
{
	struct bytes changed = { 0 };
	const char *at = strstr(text->data, after);
	assert_non_null(at);
	at = strstr(at, old);
	assert_non_null(at);
	bytes_append(&changed, text->data, (size_t)(at - text->data));
	bytes_append_string(&changed, is);
	bytes_append_string(&changed, at + strlen(old));
	bytes_done(text);
	*text = changed;
}

static void only_the_operations_of_a_resource_are_new(void **state)
{
	struct bytes text = fixture_read("pacemaker/trouble.xml");
	struct next_status *status = next_status_new();
	read_next(status, &text);
	const struct status_news *news = next_status_news(status);
	assert_true(news->whole);
	replace(&text, "<resource_history ", "call=\"", "call=\"9");
	replace(&text, "<last_update ", "20", "19");
	read_next(status, &text);
	assert_false(news->whole);
	assert_false(news->resources);
	assert_int_equal(news->histories.count, 1);
	assert_int_equal(*(uint32_t *)news->histories.items, 0);
	next_status_free(status);
	bytes_done(&text);
}

static void a_resource_that_stops_is_new_and_a_new_node_is_anything(void **state)
{
	struct bytes text = fixture_read("pacemaker/trouble.xml");
	struct next_status *status = next_status_new();
	read_next(status, &text);
	const struct status_news *news = next_status_news(status);
	replace(&text, "<resource ", "role=\"Started\"", "role=\"Stopped\"");
	read_next(status, &text);
	assert_false(news->whole);
	assert_true(news->resources);
	replace(&text, "<resource ", "nodes_running_on=\"", "nodes_running_on=\"0");
	read_next(status, &text);
	assert_false(news->whole);
	assert_false(news->resources);
	replace(&text, "<resource ", "<node name=\"", "<node name=\"other-");
	read_next(status, &text);
	assert_false(news->whole);
	assert_true(news->resources);
	replace(&text, "<nodes>", "online=\"true\"", "online=\"false\"");
	read_next(status, &text);
	assert_true(news->whole);
	next_status_free(status);
	bytes_done(&text);
}

static void a_new_failure_keeps_the_rows_that_have_not_changed(void **state)
{
	struct bytes text = fixture_read("pacemaker/trouble.xml");
	struct next_status *status = next_status_new();
	struct section *first =
		section_ref(next_status_read(status, &pacemaker_file, text.data, text.len, NULL));
	const struct pacemaker *before = first->data.pacemaker;
	replace(&text, "<failures>", "<failure ", "<failure op_key=\"new_start_0\"/><failure ");
	const struct pacemaker *now =
		next_status_read(status, &pacemaker_file, text.data, text.len, NULL)
			->data.pacemaker;
	assert_true(next_status_news(status)->whole);
	assert_int_equal(now->failure_count, before->failure_count + 1);
	assert_non_null(before->history[0].operations);
	assert_ptr_equal(now->history[0].operations, before->history[0].operations);
	section_unref(first);
	next_status_free(status);
	bytes_done(&text);
}

/* Changes, adds or removes one character. */
static void change_a_sign(struct bytes *text, unsigned *seed)
{
	static const char signs[] = "0123456789abc <>\"&/\n";
	struct bytes changed = { 0 };
	size_t at = (size_t)rand_r(seed) % text->len;
	int how = rand_r(seed) % 8;
	bytes_append(&changed, text->data, at);
	if (how != 0)
		bytes_append(&changed, &signs[(size_t)rand_r(seed) % (sizeof(signs) - 1)], 1);
	if (how == 1)
		bytes_append(&changed, text->data + at, 1);
	bytes_append(&changed, text->data + at + 1, text->len - at - 1);
	bytes_done(text);
	*text = changed;
}

/* The start of a random line. */
static size_t choose_line(const struct bytes *text, unsigned *seed)
{
	size_t at = (size_t)rand_r(seed) % text->len;
	while (at > 0 && text->data[at - 1] != '\n')
		at--;
	return at;
}

/* The length of the line at `at`, and of the following ones that are nested in its element. */
static size_t measure_element(const char *at)
{
	const size_t indent = strspn(at, " ");
	const char *end = strchrnul(at, '\n');
	while (*end == '\n' && strspn(end + 1, " ") > indent)
		end = strchrnul(end + 1, '\n');
	if (*end == '\n' && strspn(end + 1, " ") == indent &&
	    text_has_prefix(end + 1 + indent, "</"))
		end = strchrnul(end + 1, '\n');
	return (size_t)(end - at) + (*end == '\n');
}

/* Copies or moves a small element to any line, also to one where crm_mon never prints it. */
static void move_an_element(struct bytes *text, unsigned *seed)
{
	struct bytes rest = { 0 };
	struct bytes changed = { 0 };
	const size_t from = choose_line(text, seed);
	const size_t len = measure_element(text->data + from);
	if (len > text->len / 8)
		return;
	bytes_append(&rest, text->data, from);
	bytes_append_string(&rest, text->data + from + (rand_r(seed) % 8 == 0 ? 0 : len));
	const size_t to = choose_line(&rest, seed);
	bytes_append(&changed, rest.data, to);
	bytes_append(&changed, text->data + from, len);
	bytes_append_string(&changed, rest.data + to);
	bytes_done(&rest);
	bytes_done(text);
	*text = changed;
}

/* The model is the same whether a document was parsed as a whole or as a change of the one before. */
static void follow(const char *name, unsigned seed, int turns,
		   void (*change)(struct bytes *text, unsigned *seed))
{
	struct bytes text = fixture_read(name);
	struct next_status *status = next_status_new();
	read_next(status, &text);
	for (int turn = 0; turn < turns; turn++) {
		struct bytes next = { 0 };
		struct bytes followed = { 0 };
		struct bytes parsed = { 0 };
		bytes_append(&next, text.data, text.len);
		for (int i = 0; i <= turn % 3; i++)
			change(&next, &seed);
		struct section *section =
			next_status_read(status, &pacemaker_file, next.data, next.len, NULL);
		struct section *whole =
			collector_parse(collector_for(SECTION_PACEMAKER), &pacemaker_file,
					next.data, next.len, NULL, NULL);
		if (whole == NULL) {
			assert_null(section);
			bytes_done(&next);
			continue;
		}
		assert_non_null(section);
		pacemaker_dump(section->data.pacemaker, &followed);
		pacemaker_dump(whole->data.pacemaker, &parsed);
		assert_string_equal(followed.data, parsed.data);
		section_unref(whole);
		bytes_done(&followed);
		bytes_done(&parsed);
		bytes_done(&text);
		text = next;
	}
	next_status_free(status);
	bytes_done(&text);
}

static const char *const fixtures[] = {
	"pacemaker/all-shapes.xml",
	"pacemaker/all-shapes.by-node.xml",
	"pacemaker/all-shapes.legacy.xml",
	"pacemaker/trouble.xml",
	"pacemaker/trouble.no-operations.xml",
};

static void applied_changes_give_the_same_as_a_whole_document(void **state)
{
	for (unsigned i = 0; i < ARRAY_SIZE(fixtures); i++)
		follow(fixtures[i], i + 1, 400, change_a_sign);
}

/* The rounds are short, because misplaced rows soon make the reader parse whole documents. */
static void moved_elements_give_the_same_as_a_whole_document(void **state)
{
	for (unsigned seed = 0; seed < 100; seed++)
		follow(fixtures[seed % ARRAY_SIZE(fixtures)], seed, 6, move_an_element);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_operations_of_a_resource_are_new),
		cmocka_unit_test(a_resource_that_stops_is_new_and_a_new_node_is_anything),
		cmocka_unit_test(a_new_failure_keeps_the_rows_that_have_not_changed),
		cmocka_unit_test(applied_changes_give_the_same_as_a_whole_document),
		cmocka_unit_test(moved_elements_give_the_same_as_a_whole_document),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
