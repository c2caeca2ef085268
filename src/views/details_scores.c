/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Where a resource can run: for each node what speaks against it, and the scheduler's scores. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/tri.h"
#include "report/tables/words.h"
#include "views/details_page.h"

#define NODES_IN_ORDER 12 /* of more they are not */
#define COLUMNS_MAX    12 /* nodes that get one; of more the table is too wide to be read */
#define ROWS_MAX       64
#define NAME_WIDTH     24
#define SCORE_WIDTH    10

/* What is asked of each node. */
struct places {
	size_t index; /* of the resource */
	const struct scores *scores; /* NULL: not told */
	int32_t *best; /* per node of these */
};

/* The resource and what is in it: its own scores, and those of its instances and members. */
static bool is_row_of(const struct cluster *cluster, size_t index, const char *resource)
{
	size_t len = strcspn(resource, ":");
	for (size_t i = index; i < resource_end(cluster, index); i++) {
		const char *id = cluster->resources[i].pcmk->id;
		if (id != NULL && (strcmp(id, resource) == 0 ||
				   (strlen(id) == len && memcmp(id, resource, len) == 0)))
			return true;
	}
	return false;
}

/* Only what is inside a replica runs on its guest node. A bundle itself is placed on hosts. */
static bool details_scores_is_candidate(const struct cluster *cluster, size_t index,
					const struct cluster_node *node)
{
	struct replica own;
	struct replica guest;
	if (!bundle_replica(cluster->pacemaker, index, &own) || own.inner != index)
		return !bundle_is_guest(node);
	return bundle_replica_of_node(cluster, node->name, &guest) && guest.bundle == own.bundle;
}

/* The nodes that get a column of scores. */
struct score_columns {
	size_t nodes[COLUMNS_MAX]; /* indices into scores.nodes */
	size_t count;
	size_t more;
};

/* Leaves out the guest nodes of other bundles. */
static struct score_columns details_scores_choose(const struct cluster *cluster, size_t index,
						  const struct scores *scores)
{
	struct score_columns columns = { .count = 0 };
	const size_t unit = pcmk_unit(cluster->pacemaker, index);
	for (size_t n = 0; n < scores->node_count; n++) {
		struct replica guest;
		if (bundle_replica_of_node(cluster, scores->nodes[n], &guest) &&
		    guest.bundle != unit)
			continue;
		if (columns.count < COLUMNS_MAX)
			columns.nodes[columns.count++] = n;
		else
			columns.more++;
	}
	return columns;
}

/* A cell that ends in its last column: names and scores are right of one another. */
static void append_cell(struct bytes *line, const char *text, int width)
{
	char shown[128];
	text_shorten(text, width, false, shown, sizeof(shown));
	bytes_printf(line, " %*s%s", width - text_width(shown), "", shown);
}

static void append_name(struct bytes *line, const char *text)
{
	char clean[128];
	char shown[128];
	text_shorten(text_clean(text, clean, sizeof(clean)), NAME_WIDTH, false, shown,
		     sizeof(shown));
	bytes_printf(line, "  %s%*s", shown, NAME_WIDTH - text_width(shown), "");
}

static int column_width(const char *node)
{
	int width = text_width(node);
	return width < SCORE_WIDTH ? SCORE_WIDTH : width > NAME_WIDTH ? NAME_WIDTH : width;
}

static void add_line(struct details *d, enum role role, struct bytes *line)
{
	bytes_append(line, "", 0);
	page_add(d->page, role, 0, line->data);
	bytes_reset(line);
}

static void add_scores_row(struct details *d, const struct scores *scores,
			   const struct score_columns *columns, const struct score_row *row,
			   bool promotion, struct bytes *line)
{
	char name[128];
	char text[32];
	snprintf(name, sizeof(name), "%s%s", row->resource, promotion ? " promoted" : "");
	append_name(line, name);
	for (size_t i = 0; i < columns->count; i++) {
		const size_t n = columns->nodes[i];
		append_cell(line,
			    details_score(promotion ? score_promotion_at(row, n) : score_at(row, n),
					  text, sizeof(text)),
			    column_width(scores->nodes[n]));
	}
	add_line(d, ROLE_TEXT, line);
}

static bool has_promotions(const struct score_row *row)
{
	for (size_t n = 0; n < row->width; n++) {
		if (row->promotions[n] != SCORE_NONE)
			return true;
	}
	return false;
}

static void add_table(struct details *d, size_t index, const struct scores *scores)
{
	struct bytes line = { 0 };
	const struct score_columns columns = details_scores_choose(d->cluster, index, scores);
	size_t shown = 0;
	append_name(&line, "");
	for (size_t i = 0; i < columns.count; i++) {
		const char *node = scores->nodes[columns.nodes[i]];
		append_cell(&line, node, column_width(node));
	}
	page_cut(d->page, true);
	add_line(d, ROLE_HEADING, &line);
	for (size_t i = 0; i < scores->row_count; i++) {
		const struct score_row *row = &scores->rows[i];
		if (!is_row_of(d->cluster, index, row->resource))
			continue;
		if (shown++ >= ROWS_MAX)
			continue;
		add_scores_row(d, scores, &columns, row, false, &line);
		if (has_promotions(row))
			add_scores_row(d, scores, &columns, row, true, &line);
	}
	page_cut(d->page, false);
	bytes_done(&line);
	if (shown == 0)
		details_say(d, ROLE_DIM, "The scheduler reports no scores for this resource.");
	else if (shown > ROWS_MAX)
		details_say(d, ROLE_DIM, "… and %zu more.", shown - ROWS_MAX);
	if (columns.more > 0)
		details_say(d, ROLE_DIM, "… and scores for %zu more nodes.", columns.more);
}

static void append_reason(struct bytes *text, const char *fmt, ...) PRINTF_LIKE(2, 3);
static void append_reason(struct bytes *text, const char *fmt, ...)
{
	char reason[256];
	TEXT_FORMAT(reason, fmt);
	bytes_join(text, "; ", "%s", reason);
}

/* How it stands on a node: MARK_NONE where it is not there, MARK_UNKNOWN where that was so before the node became UNCLEAN. */
static enum mark mark_on(const struct cluster *cluster, size_t index, const char *node)
{
	enum mark mark = MARK_NONE;
	for (size_t i = index; i < resource_end(cluster, index); i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (!pcmk_is_leaf(r) || !pcmk_is_on(r, node))
			continue;
		if (r->failed == TRI_TRUE)
			return MARK_CRITICAL;
		mark = cluster->resources[i].on_unclean ? MARK_UNKNOWN : MARK_OK;
	}
	return mark;
}

static const char *words_on(enum mark mark)
{
	return mark == MARK_OK        ? "running here"
	       : mark == MARK_UNKNOWN ? "was running here"
				      : "failed here";
}

/* The best score on each node of the resource and of what is in it, in an array of the caller's; NULL: not told. */
static int32_t *best_scores(const struct details *d, size_t index, const struct scores *scores)
{
	if (scores == NULL)
		return NULL;
	int32_t *best = xcalloc(scores->node_count + 1, sizeof(*best));
	for (size_t n = 0; n < scores->node_count; n++)
		best[n] = SCORE_NONE;
	for (size_t i = 0; i < scores->row_count; i++) {
		const struct score_row *row = &scores->rows[i];
		if (!is_row_of(d->cluster, index, row->resource))
			continue;
		for (size_t n = 0; n < scores->node_count; n++)
			best[n] = score_at(row, n) > best[n] ? score_at(row, n) : best[n];
	}
	return best;
}

static bool is_ruled_out(const struct places *places, const char *node)
{
	for (size_t n = 0; places->best != NULL && n < places->scores->node_count; n++) {
		if (strcmp(places->scores->nodes[n], node) == 0)
			return places->best[n] == -PCMK_INFINITY;
	}
	return false;
}

/* Whether nothing is wrong where this keeps a resource off a node: what runs elsewhere with what it needs need not run here. */
static bool is_meant(const struct pcmk_resource *resource, enum placement_reason reason)
{
	switch (reason) {
	case PLACEMENT_TARGET_ROLE:
	case PLACEMENT_TAKEN: return true;
	case PLACEMENT_FOLLOWS:
	case PLACEMENT_APART: return pcmk_is_running(resource);
	default: return false;
	}
}

/* All that is known to keep the resource off a node, and how the node stands for it. */
static enum mark append_places(struct bytes *text, const struct details *d, size_t index,
			       const struct cluster_node *node)
{
	size_t n = (size_t)(node - d->cluster->nodes);
	enum mark mark = node_pacemaker_mark(d->cluster, node);
	char words[SCRATCH_SIZE];
	struct placement_verdict place = placement_judge(d->cluster, index, n, PLACEMENT_PROMOTED);
	while (place.reason != PLACEMENT_OPEN) {
		append_reason(text, "%s", placement_describe(&place, words, sizeof(words)));
		if (mark == MARK_OK || mark == MARK_OFF)
			mark = is_meant(d->cluster->resources[index].pcmk, place.reason)
				       ? MARK_OFF
				       : MARK_WARNING;
		place = placement_judge_after(d->cluster, index, n, PLACEMENT_PROMOTED,
					      place.reason);
	}
	return mark;
}

/* What is known for and against a node, and how it stands for it. */
static enum mark node_reasons(struct details *d, const struct places *places,
			      const struct cluster_node *node, struct bytes *out)
{
	struct bytes text = { 0 };
	enum mark here = mark_on(d->cluster, places->index, node->name);
	if (here != MARK_NONE)
		append_reason(&text, "%s", words_on(here));
	enum mark mark = append_places(&text, d, places->index, node);
	/* The scheduler's word goes without its reason, and is told where no other is known. */
	if (mark == MARK_OK && is_ruled_out(places, node->name)) {
		append_reason(&text, "ruled out by the scheduler (score -INFINITY)");
		mark = MARK_WARNING;
	}
	if (text.len == 0)
		append_reason(&text, "eligible");
	*out = text;
	return here != MARK_NONE ? here : mark;
}

/* The nodes that are well for it, or the others. */
static void add_nodes(struct details *d, const struct places *places, bool well, bool ill)
{
	for (size_t i = 0; i < d->cluster->node_count && !details_is_full(d); i++) {
		const struct cluster_node *node = &d->cluster->nodes[i];
		struct bytes text = { 0 };
		if (!details_scores_is_candidate(d->cluster, places->index, node))
			continue;
		enum mark mark = node_reasons(d, places, node, &text);
		if (mark == MARK_OK ? well : ill) {
			details_marked(d, mark, node->name, text.data);
			details_link(d, SUBJECT_NODE, node->name);
		}
		bytes_done(&text);
	}
}

void details_places(struct details *d, size_t index)
{
	const struct asked *asked =
		asked_find(d->wc->asked, d->wc->asked_count, SECTION_SCORES, "");
	struct places places = { .index = index };
	if (asked != NULL && asked->section != NULL)
		places.scores = asked->section->data.scores;
	places.best = best_scores(d, index, places.scores);
	details_section_of(d, "Where it can run", SECTION_PACEMAKER);
	/* Of many nodes those come first where it cannot run: they are what is asked for. */
	bool many =
		d->cluster->node_count > NODES_IN_ORDER + (size_t)d->cluster->counts.support.nodes;
	add_nodes(d, &places, !many, true);
	if (many)
		add_nodes(d, &places, true, false);
	free(places.best);
}

void details_scores(struct details *d, size_t index)
{
	const struct section *section =
		details_asked(d, "Scores", "crm_simulate --show-scores", SECTION_SCORES, "");
	if (section != NULL)
		add_table(d, index, section->data.scores);
}
