/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The resource tree, with the instances of clones and bundles folded by role where nothing is special
 * about them. A large cluster's tree shows what is wrong and counts the rest. Nothing is kept: widths and
 * the number of rows come from a first walk that only measures. */

#include <inttypes.h>
#include <string.h>

#include "base/bytes.h"
#include "base/text.h"
#include "report/tables/cell.h"
#include "report/tables/words.h"
#include "report/text_sections.h"
#include "report/text_table.h"

/* Rows of a tree that is printed whole, and of one that is not. */
#define ROWS_WHOLE 150
#define ROWS_WRONG 100

/* Instances of a clone below this depth are printed one by one. */
#define FOLD_DEPTH_MAX 4

enum tree_column { COLUMN_NAME = 0, COLUMN_STATE, COLUMN_NODES, COLUMN_AGENT, COLUMN_COUNT };

static const struct column tree_columns[COLUMN_COUNT] = {
	[COLUMN_NAME] = { .title = "RESOURCE",
			  .min_width = 16,
			  .max_width = 40,
			  .weight = 3,
			  .priority = 1 },
	[COLUMN_STATE] = { .title = "STATE",
			   .min_width = 36,
			   .max_width = 36,
			   .weight = 3,
			   .priority = 1 },
	[COLUMN_NODES] = { .title = "NODE",
			   .min_width = 10,
			   .max_width = 60,
			   .weight = 3,
			   .priority = 1,
			   .align = ALIGN_LIST },
	[COLUMN_AGENT] = { .title = "AGENT",
			   .min_width = 12,
			   .max_width = 36,
			   .weight = 1,
			   .priority = 4 },
};

static const struct table tree_table = { .columns = tree_columns, .column_count = COLUMN_COUNT };

struct tree {
	struct sheet *sheet; /* NULL: only measure */
	const struct world_cluster *wc;
	const struct cluster *cluster;
	bool wrong_only;
	enum mark turn; /* of this walk, where wrong_only: which top-level resources it prints */
	size_t rows;
	struct column_content content[COLUMN_COUNT];
	int shown[COLUMN_COUNT];
	struct mark_counts hidden; /* top-level resources */
};

/* One line; `cells` are the texts of the columns, "" for none. */
static void put_row(struct tree *tree, enum mark mark, int depth, const char *const *cells)
{
	int indent = 2 * (depth > FOLD_DEPTH_MAX ? FOLD_DEPTH_MAX : depth);
	tree->rows++;
	if (tree->sheet == NULL) {
		for (int i = 0; i < COLUMN_COUNT; i++) {
			bool named = i == COLUMN_NAME && cells[i][0] != '\0';
			column_measure(&tree_columns[i], named ? indent : 0, cells[i],
				       &tree->content[i]);
		}
		return;
	}
	sheet_to(tree->sheet, TEXT_MARGIN);
	sheet_mark(tree->sheet, mark);
	for (int i = 0; i < COLUMN_COUNT; i++) {
		int width = tree->shown[i];
		if (i == COLUMN_NAME) {
			sheet_to(tree->sheet, TEXT_INDENT + indent);
			width -= indent;
		}
		text_cell(tree->sheet, cells[i], width, tree_columns[i].align);
	}
	sheet_end(tree->sheet);
}

/* A line below a row that says more of it. */
static void put_note(struct tree *tree, int depth, const char *text)
{
	tree->rows++;
	if (tree->sheet == NULL)
		return;
	int indent = TEXT_INDENT + 2 * (depth > FOLD_DEPTH_MAX ? FOLD_DEPTH_MAX : depth) + 2;
	sheet_line(tree->sheet, indent, "%s", text);
}

static void print_score(struct bytes *text, int32_t score)
{
	if (score >= PCMK_INFINITY)
		bytes_append_string(text, "INFINITY");
	else
		bytes_printf(text, "%" PRId32, score);
}

/* "fail count 3 of 3 on ctl1, last 2026-11-24 21:15:46" for each node that has one. */
static void put_fail_counts(struct tree *tree, size_t index)
{
	const struct cluster_resource *resource = &tree->cluster->resources[index];
	char scratch[SCRATCH_SIZE];
	for (size_t i = 0; i < resource->fail_count_count; i++) {
		const struct pcmk_history *history = resource->fail_counts[i];
		struct bytes text = { 0 };
		bytes_append_string(&text, "fail count ");
		print_score(&text, history->fail_count);
		if (history->migration_threshold > 0 &&
		    history->migration_threshold < PCMK_INFINITY)
			bytes_printf(&text, " of %" PRId32, history->migration_threshold);
		bytes_printf(&text, " on %s", text_or(history->node, "?"));
		struct field last = cell_stamp(&history->last_failure, scratch);
		if (last.type == FIELD_TEXT)
			bytes_printf(&text, ", last failure %s", last.text);
		put_note(tree, tree->cluster->resources[index].pcmk->depth, text.data);
		bytes_done(&text);
	}
}

/* What runs in a clone or a bundle. */
static const char *agent_of(const struct cluster *cluster, size_t index)
{
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	if (r->kind == PCMK_BUNDLE) {
		const char *name = r->image == NULL ? NULL : strrchr(r->image, '/');
		return name == NULL ? r->image : name + 1;
	}
	if (r->kind != PCMK_CLONE || index + 1 >= resource_end(cluster, index))
		return r->agent;
	return cluster->resources[index + 1].pcmk->agent;
}

/* One resource with its state, without what is below it. */
static void put_resource(struct tree *tree, size_t index, bool with_nodes)
{
	const struct pcmk_resource *r = tree->cluster->resources[index].pcmk;
	char name[SCRATCH_SIZE];
	char scratch[SCRATCH_SIZE];
	char flags[SCRATCH_SIZE];
	char state[2 * SCRATCH_SIZE + 4];
	char nodes[SCRATCH_SIZE];
	snprintf(name, sizeof(name), "%s%s", r->kind == PCMK_REPLICA ? "replica " : "", r->id);
	text_trim_partial(name);
	const char *word = resource_state_word(tree->wc, index, scratch);
	resource_flags(tree->cluster, index, flags, sizeof(flags));
	bool flags_fit = flags[0] != '\0' && text_width(word) + text_width(flags) + 3 <=
						     tree_columns[COLUMN_STATE].max_width;
	if (flags_fit)
		snprintf(state, sizeof(state), "%s (%s)", word, flags);
	else
		snprintf(state, sizeof(state), "%s", word);
	const char *agent = resource_agent_short(agent_of(tree->cluster, index));
	const char *const cells[COLUMN_COUNT] = {
		[COLUMN_NAME] = name,
		[COLUMN_STATE] = state,
		[COLUMN_NODES] =
			with_nodes ? resource_nodes(tree->cluster, index, nodes, sizeof(nodes))
				   : "",
		[COLUMN_AGENT] = text_or(agent, ""),
	};
	put_row(tree, words_resource_mark(tree->wc, index), r->depth, cells);
	if (flags[0] != '\0' && !flags_fit)
		put_note(tree, r->depth, flags);
	put_fail_counts(tree, index);
}

/* The role by which an instance may be folded with others, or UNKNOWN where it is to be seen alone. */
static enum pcmk_role fold_role(const struct cluster *cluster, size_t index, bool managed)
{
	struct resource_sum sum = resource_sum(cluster, index);
	if (sum.leaves == 0 || sum.failed + sum.blocked + sum.busy + sum.orphaned > 0 ||
	    sum.unclean > 0 || sum.fail_counts > 0 || (managed && sum.unmanaged > 0))
		return PCMK_ROLE_UNKNOWN;
	if (sum.stopped == sum.leaves && sum.running == 0)
		return PCMK_ROLE_STOPPED;
	if (sum.running < sum.leaves)
		return PCMK_ROLE_UNKNOWN;
	if (sum.promoted > 0)
		return PCMK_ROLE_PROMOTED;
	return sum.unpromoted > 0 ? PCMK_ROLE_UNPROMOTED : PCMK_ROLE_STARTED;
}

#define ROLE_WIDTH 12

/* A line for the instances of one role: the role and their nodes. */
static void put_role(struct tree *tree, size_t index, enum pcmk_role role, bool managed)
{
	const struct cluster *cluster = tree->cluster;
	struct node_set set = { 0 };
	char nodes[SHEET_TEXT_SIZE / 4];
	size_t end = resource_end(cluster, index);
	for (size_t i = index + 1; i < end; i = resource_end(cluster, i)) {
		if (fold_role(cluster, i, managed) == role)
			node_set_add(&set, cluster, i);
	}
	if (node_set_text(&set, cluster, nodes, sizeof(nodes))[0] == '\0')
		return;
	tree->rows++;
	if (tree->sheet == NULL)
		return;
	/* Its own columns: the names of the nodes have the rest of the line. */
	sheet_to(tree->sheet, TEXT_INDENT + 2);
	sheet_cell(tree->sheet, pcmk_role_name(role), ROLE_WIDTH, ALIGN_LEFT);
	sheet_list(tree->sheet, nodes, SHEET_WIDTH);
	sheet_end(tree->sheet);
}

/* In which turn a resource of a large tree is printed: by its mark; those that only have a fail count
 * come last. MARK_NONE: not at all. */
static enum mark turn_of(const struct world_cluster *wc, size_t index)
{
	enum mark mark = words_resource_mark(wc, index);
	if (mark_is_wrong(mark))
		return mark;
	return resource_sum(wc->cluster, index).fail_counts > 0 ? MARK_INFO : MARK_NONE;
}

static void walk(struct tree *tree, size_t index, size_t end);

/* Whether the nodes of a resource do not fit into their column. */
static bool are_nodes_cut(const struct tree *tree, size_t index)
{
	char nodes[SCRATCH_SIZE];
	return tree->sheet != NULL &&
	       text_width(resource_nodes(tree->cluster, index, nodes, sizeof(nodes))) >
		       tree->shown[COLUMN_NODES];
}

/* A clone or bundle with its instances. */
static void put_instances(struct tree *tree, size_t index)
{
	const struct cluster *cluster = tree->cluster;
	struct resource_sum sum = resource_sum(cluster, index);
	bool managed = cluster->resources[index].pcmk->managed != TRI_FALSE;
	bool by_role = sum.promoted + sum.unpromoted > 0 || are_nodes_cut(tree, index);
	size_t end = resource_end(cluster, index);
	put_resource(tree, index, !by_role);
	if (by_role) {
		put_role(tree, index, PCMK_ROLE_PROMOTED, managed);
		put_role(tree, index, PCMK_ROLE_UNPROMOTED, managed);
		put_role(tree, index, PCMK_ROLE_STARTED, managed);
	}
	for (size_t i = index + 1; i < end; i = resource_end(cluster, i)) {
		if (fold_role(cluster, i, managed) == PCMK_ROLE_UNKNOWN)
			walk(tree, i, resource_end(cluster, i));
	}
}

/* Whether a resource is left out, with what is below it; counts it where its row does not tell of it. */
static bool is_left_out(struct tree *tree, size_t index)
{
	bool top = tree->cluster->resources[index].pcmk->parent < 0;
	if (!tree->wrong_only)
		return tree->rows > ROWS_WHOLE;
	enum mark turn = turn_of(tree->wc, index);
	if (top && turn != tree->turn)
		return true;
	/* A parent's row counts what is merely unmanaged or stopped below it. */
	if (!top && turn == MARK_WARNING)
		return true;
	if (turn != MARK_NONE && tree->rows < ROWS_WRONG)
		return false;
	if (turn != MARK_NONE || top)
		tree->hidden.of[words_resource_mark(tree->wc, index)]++;
	return true;
}

/* The resources from `index` up to `end`, with what is below them. */
static void walk(struct tree *tree, size_t index, size_t end)
{
	const struct cluster *cluster = tree->cluster;
	while (index < end) {
		const struct pcmk_resource *r = cluster->resources[index].pcmk;
		if (is_left_out(tree, index)) {
			index = resource_end(cluster, index);
		} else if (pacemaker_has_instances(r->kind) && r->depth < FOLD_DEPTH_MAX) {
			put_instances(tree, index);
			index = resource_end(cluster, index);
		} else {
			put_resource(tree, index, true);
			index++;
		}
	}
}

static void walk_all(struct tree *tree)
{
	static const enum mark turns[] = { MARK_CRITICAL, MARK_WARNING, MARK_UNKNOWN,
					   MARK_BUSY,     MARK_INFO,    MARK_NONE };
	tree->rows = 0;
	tree->hidden = (struct mark_counts){ 0 };
	for (size_t i = 0; i < (tree->wrong_only ? ARRAY_SIZE(turns) : 1); i++) {
		tree->turn = turns[i];
		walk(tree, 0, tree->cluster->resource_count);
	}
}

void text_resources(struct sheet *sheet, const struct world_cluster *wc)
{
	if (wc->cluster == NULL || wc->cluster->resource_count == 0)
		return;
	struct tree tree = { .wc = wc, .cluster = wc->cluster };
	walk_all(&tree);
	if (tree.rows > ROWS_WHOLE) {
		tree = (struct tree){ .wc = wc, .cluster = wc->cluster, .wrong_only = true };
		walk_all(&tree);
	}
	sheet_heading(sheet, "Resources");
	table_fit(&tree_table, SHEET_WIDTH - TEXT_INDENT, tree.content, tree.shown);
	tree.sheet = sheet;
	if (tree.rows > 0)
		text_titles(sheet, &tree_table, tree.shown);
	walk_all(&tree);
	text_not_shown(sheet, &tree.hidden, "Resources");
}
