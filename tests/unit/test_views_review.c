/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page of a review: it is made in pieces between frames, with the same result as a review at once. */

#include <stdlib.h>
#include <string.h>

#include "diagnosis/review/review.h"
#include "model/problem.h"
#include "support/scenes.h"
#include "support/test.h"
#include "ui/page.h"
#include "ui/surface.h"
#include "views/list.h"
#include "views/view.h"

/* More frames than there are pieces. */
#define FRAMES_MAX 1000

static const struct review_wish wish = { .all = false };

static void a_review_in_pieces_has_the_same_findings(void **state)
{
	struct scene w;
	size_t steps = 1;
	scene_lab(&w, "ban");
	assert_non_null(w.cluster->cib);
	struct findings *whole = review_end(review_new(w.cluster, 0), &wish);
	struct review *review = review_new(w.cluster, 0);
	while (review_step(review, &wish, 0))
		steps++;
	struct findings *pieces = review_end(review, &wish);
	assert_true(steps > 1);
	assert_true(whole->count > 0);
	assert_int_equal(pieces->count, whole->count);
	for (size_t i = 0; i < whole->count; i++)
		assert_string_equal(pieces->items[i].text, whole->items[i].text);
	review_findings_free(pieces);
	review_findings_free(whole);
	scene_done(&w);
}

/* Whether the page contains a text. */
static bool has(void *view, const char *text)
{
	const struct page *page = review_view.page(view);
	return memmem(page->text.data, page->text.len, text, strlen(text)) != NULL;
}

static void a_page_continues_until_the_review_is_complete(void **state)
{
	struct scene w;
	struct surface surface;
	size_t frames = 0;
	scene_lab(&w, "ban");
	struct findings *findings = review_end(review_new(w.cluster, 0), &wish);
	const struct accepted known = { .code = findings->items[0].code,
					.subject = findings->items[0].subject,
					.by = "ann",
					.reason = "it is a test" };
	void *view = calloc(1, review_view.state_size);
	surface_init(&surface, 250, 200, false);
	do {
		review_view.draw(&w.world, view, &surface, surface_rect(&surface));
		assert_true(++frames < FRAMES_MAX);
	} while (review_view.is_unfinished(view));
	assert_true(has(view, findings->items[0].text));
	assert_false(has(view, "accepted"));
	w.wc.accepted = &known;
	w.wc.accepted_count = 1;
	do {
		review_view.draw(&w.world, view, &surface, surface_rect(&surface));
		assert_true(++frames < FRAMES_MAX);
	} while (review_view.is_unfinished(view));
	assert_false(has(view, findings->items[0].text));
	assert_true(has(view, "1 more is accepted."));
	review_findings_free(findings);
	review_view.done(view);
	free(view);
	surface_done(&surface);
	scene_done(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_review_in_pieces_has_the_same_findings),
		cmocka_unit_test(a_page_continues_until_the_review_is_complete),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
