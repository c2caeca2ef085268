/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of a review: risks in the configuration. Findings that are problems now are listed there, and only counted here. */

#include "diagnosis/review/review.h"
#include "base/attr.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/short_names.h"
#include "model/problem.h"
#include "ui/page.h"
#include "views/list.h"
#include "views/parts.h"

#define TEXT_INDENT 3
#define MORE_INDENT 13

/* The review runs again when the configuration has changed, or after this time. */
#define AGAIN_MS 300000
/* The review of a large configuration takes some hundredths of a second, so it runs for this long in each frame, to
 * keep keys responsive. */
#define SLICE_US 2000

struct reviewed {
	struct page page; /* first: it is the view's text */
	struct findings *findings; /* NULL: no review has ended yet */
	uint64_t cluster; /* whose findings they are: a hash of its name, which a poll frees */
	int64_t version[2]; /* of its configuration */
	size_t accepted; /* number of accepted findings then */
	int64_t looked_ms;
	struct review *review; /* under way; NULL: none */
	/* the cluster that it looks at, which may be freed by now */
	const struct cluster *reviewed;
	uint64_t reviewed_seq; /* data_seq of that cluster */
};

static bool review_is_current(const struct reviewed *s, const struct world_cluster *wc,
			      int64_t now_ms)
{
	const struct cib *cib = wc->cluster->cib;
	return s->findings != NULL && s->cluster == hash_text(1, wc->name) &&
	       s->version[0] == cib->admin_epoch && s->version[1] == cib->epoch &&
	       s->accepted == wc->accepted_count && now_ms >= s->looked_ms &&
	       now_ms - s->looked_ms < AGAIN_MS;
}

static void review_stop(struct reviewed *s)
{
	review_cancel(s->review);
	s->review = NULL;
}

/* Continues the review, or starts a new one if the cluster has been read again. */
static void review_continue(struct reviewed *s, const struct world_cluster *wc, int64_t now_ms)
{
	uint64_t seq = wc->cluster->snapshot->data_seq;
	if (s->review != NULL && s->reviewed == wc->cluster && s->reviewed_seq == seq)
		return;
	review_stop(s);
	s->review = review_new(wc->cluster, now_ms);
	s->reviewed = wc->cluster;
	s->reviewed_seq = seq;
	for (size_t i = 0; i < wc->accepted_count; i++)
		review_accept(s->review, &wc->accepted[i]);
}

/* The old findings stay until the new review has ended. */
static void review_update(struct reviewed *s, const struct world_cluster *wc, int64_t now_ms)
{
	const struct review_wish wish = { .all = false };
	if (review_is_current(s, wc, now_ms)) {
		review_stop(s);
		return;
	}
	review_continue(s, wc, now_ms);
	if (review_step(s->review, &wish, SLICE_US))
		return;
	review_findings_free(s->findings);
	s->findings = review_end(s->review, &wish);
	s->review = NULL;
	s->cluster = hash_text(1, wc->name);
	s->version[0] = wc->cluster->cib->admin_epoch;
	s->version[1] = wc->cluster->cib->epoch;
	s->accepted = wc->accepted_count;
	s->looked_ms = now_ms;
}

static bool review_is_unfinished(const void *state)
{
	const struct reviewed *s = state;
	return s->review != NULL;
}

/* Whether the finding is listed among the problems. */
static bool review_is_problem(const struct problems *problems, const struct finding *finding)
{
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		if (problems->items[i].id == finding->problem)
			return true;
	}
	return false;
}

static void review_add_more(struct page *page, const char *label, const char *text)
{
	if (text != NULL)
		page_pair(page, ROLE_DIM, TEXT_INDENT, label, ROLE_TEXT, MORE_INDENT, text);
}

static void review_add_finding(struct page *page, const struct world_cluster *wc,
			       const struct finding *finding, bool ascii)
{
	enum mark mark = mark_of_severity(finding->severity);
	size_t resource = cluster_resource_first(wc->cluster, finding->subject);
	/* A finding may be about how a name is spelled. */
	struct short_names *names = short_names_suspend();
	page_gap(page);
	page_pair(page, role_of_mark(mark), 1, mark_glyph(mark, ascii), ROLE_TEXT, TEXT_INDENT,
		  finding->text);
	if (resource != CLUSTER_NONE) {
		struct subject subject;
		subject_set(&subject, SUBJECT_RESOURCE, wc->cluster->resources[resource].key);
		page_link(page, &subject);
	}
	review_add_more(page, "evidence", finding->evidence);
	review_add_more(page, "risk", finding->effect);
	review_add_more(page, "fix", finding->remedy);
	review_add_more(page, finding->remedy == NULL ? "fix" : "", finding->command);
	short_names_resume(names);
}

static void review_draw(const struct world *world, void *state, struct surface *surface,
			struct rect rect)
{
	struct reviewed *s = state;
	const struct world_cluster *wc = view_cluster(world);
	size_t known = 0;
	page_begin(&s->page, rect.width);
	if (cluster_cib(world_joined(wc)) == NULL) {
		review_stop(s);
		page_add(&s->page, ROLE_DIM, 1, "The Pacemaker configuration is unavailable.");
		page_draw(&s->page, surface, rect);
		return;
	}
	review_update(s, wc, world->now_ms);
	page_addf(&s->page, ROLE_SECTION, 1, "Configuration risks");
	if (s->findings == NULL || s->cluster != hash_text(1, wc->name)) {
		page_add(&s->page, ROLE_DIM, 1, "Reviewing the configuration…");
		page_draw(&s->page, surface, rect);
		return;
	}
	for (size_t i = 0; i < s->findings->count; i++) {
		if (review_is_problem(wc->problems, &s->findings->items[i]))
			known++;
		else
			review_add_finding(&s->page, wc, &s->findings->items[i], surface->ascii);
	}
	page_gap(&s->page);
	if (s->findings->count == 0)
		page_add(&s->page, ROLE_TEXT, 1,
			 s->findings->is_partial ? "Partly checked, without findings."
						 : "No risks found.");
	if (known > 0)
		page_addf(&s->page, ROLE_DIM, 1, "%zu more %s listed under Problems.", known,
			  known == 1 ? "is" : "are");
	if (s->findings->accepted_count > 0)
		page_addf(&s->page, ROLE_DIM, 1, "%zu more %s accepted.",
			  s->findings->accepted_count,
			  s->findings->accepted_count == 1 ? "is" : "are");
	page_add(&s->page, ROLE_DIM, 1,
		 "To also check per-node settings and the loss of each node, run: holter review");
	page_draw(&s->page, surface, rect);
}

static void review_selected(UNUSED const struct world *world, void *state, struct subject *out)
{
	const struct reviewed *s = state;
	if (!page_linked(&s->page, out))
		out->kind = SUBJECT_NONE;
}

static void review_done(void *state)
{
	struct reviewed *s = state;
	review_stop(s);
	review_findings_free(s->findings);
	page_done(&s->page);
}

const struct view review_view = {
	.name = "review",
	.title = "Review",
	.aside = true,
	.help = "Risks and mistakes in the configuration.",
	.state_size = sizeof(struct reviewed),
	.draw = review_draw,
	.key = parts_text_key,
	.page = parts_text,
	.selected = review_selected,
	.is_unfinished = review_is_unfinished,
	.done = review_done,
};
