/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups a problem's effects into a few lines, such as "services api and web have lost 1
 * server". */

#include "report/problems/effect_lines.h"

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/sentence.h"

/* Problems that share a line. */
struct effect_group {
	const struct problem *first;
	const struct statement **statements;
	enum likeness likeness;
	size_t count;
	size_t cap;
};

/* Whether a problem belongs to a group: servers with one cause are counted together, whatever their checks report. */
static bool effect_lines_belongs(const struct effect_group *group, const struct problem *problem,
				 enum likeness *likeness)
{
	*likeness = sentence_compare(&group->first->statement, &problem->statement);
	return group->first->id == problem->id && *likeness != UNLIKE &&
	       (group->likeness == UNLIKE || group->likeness == *likeness);
}

/* Adds a problem to the group that it belongs to, or to a new one if there is room. Returns the number of groups. */
static size_t effect_lines_add(struct effect_group groups[EFFECT_LINES_MAX], size_t count,
			       const struct problem *problem, struct arena *arena)
{
	enum likeness likeness = UNLIKE;
	size_t i = 0;
	while (i < count && !effect_lines_belongs(&groups[i], problem, &likeness))
		i++;
	if (i == EFFECT_LINES_MAX)
		return count;
	struct effect_group *group = &groups[i];
	if (i == count)
		*group = (struct effect_group){ .first = problem };
	else
		group->likeness = likeness;
	group->statements = arena_grow(arena, group->statements, group->count, &group->cap,
				       sizeof(const struct statement *));
	group->statements[group->count++] = &problem->statement;
	return i == count ? count + 1 : count;
}

static void effect_lines_describe(struct effect_line *line, const struct effect_group *group,
				  struct arena *arena)
{
	const struct statement statement =
		group->count == 1
			? group->first->statement
			: sentence_merge(group->statements, group->count, group->likeness, arena);
	line->words = sentence_whole(&statement, arena);
	line->brief = sentence_head(&statement, arena);
}

static bool effect_lines_is_lost(const struct problem *effect)
{
	return effect->id == PROBLEM_RESOURCE_NOT_PROMOTED ||
	       (effect->id == PROBLEM_RESOURCE_STOPPED && effect->was_lost);
}

/* The causes whose sentence can include an effect: a lost node names the resources that are down, a node counts its servers, and a
 * failed resource names the action. */
static bool effect_lines_can_include(const struct problem *cause)
{
	return cause->id == PROBLEM_NODE_UNCLEAN || cause->id == PROBLEM_NODE_SERVERS_DOWN ||
	       cause->id == PROBLEM_RESOURCE_FAILED;
}

bool effect_lines_repeats(const struct effect_line *line, const struct problem *cause)
{
	const struct problem *first = line->first;
	if (cause->id == PROBLEM_NODE_UNCLEAN)
		return effect_lines_is_lost(first);
	if (cause->id == PROBLEM_NODE_SERVERS_DOWN)
		return first->kind == PROBLEM_SIGN;
	return cause->id == PROBLEM_RESOURCE_FAILED && line->count == 1 &&
	       first->id == PROBLEM_FAILED_ACTION &&
	       subject_thing_is(&first->about, ENTITY_RESOURCE, cause->about.name) &&
	       same_text(first->about.node, cause->node);
}

/* Problems that people notice come first; of the others, the line that stands for most problems. */
static bool effect_lines_is_before(const struct effect_group *a, const struct effect_group *b)
{
	if (a->first->kind != b->first->kind)
		return a->first->kind < b->first->kind;
	return a->first->kind > PROBLEM_LESS && a->count > b->count;
}

bool effect_lines_is_folded(const struct problems *problems, size_t effect)
{
	const struct problem *p = &problems->items[effect];
	return p->id == PROBLEM_RESOURCE_FAILED && p->kind == PROBLEM_SIGN &&
	       p->cause != PROBLEM_NO_CAUSE &&
	       problems->items[p->cause].id == PROBLEM_RESOURCE_FAILED;
}

size_t effect_lines_begin(const struct item *item, size_t root)
{
	return item_covers(item, root) ? root + 1 : root;
}

static size_t effect_lines_add_all(struct effect_group groups[EFFECT_LINES_MAX], size_t count,
				   const struct item *item, bool felt, struct arena *arena)
{
	const struct problems *problems = item->problems;
	ITEM_FOREACH_ROOT (root, item) {
		const size_t end = problem_effects_end(problems, root);
		for (size_t i = effect_lines_begin(item, root); i < end; i++) {
			if ((problems->items[i].kind <= PROBLEM_LESS) == felt &&
			    !effect_lines_is_folded(problems, i))
				count = effect_lines_add(groups, count, &problems->items[i], arena);
		}
	}
	return count;
}

bool effect_lines_is_same(const struct statement *a, const struct statement *b)
{
	return same_text(a->name, b->name) && same_or_none(a->location, b->location) &&
	       sentence_compare(a, b) != UNLIKE;
}

/* Two rules can state the same about the same entities. */
static bool effect_lines_is_duplicate(const struct effect_group *a, const struct effect_group *b)
{
	for (size_t i = 0; a->count == b->count && i < a->count; i++) {
		if (!effect_lines_is_same(a->statements[i], b->statements[i]))
			return false;
	}
	return a->count == b->count;
}

/* Returns the number of lines, and leaves the group of each at its index. */
static size_t effect_lines_make_all(struct effect_group *groups, size_t count,
				    struct effect_line out[EFFECT_LINES_MAX])
{
	size_t lines = 0;
	for (size_t i = 0; i < count; i++) {
		size_t same = 0;
		while (same < lines && !effect_lines_is_duplicate(&groups[same], &groups[i]))
			same++;
		if (same < lines) {
			out[same].count += groups[i].count;
			continue;
		}
		groups[lines] = groups[i];
		out[lines++] =
			(struct effect_line){ .first = groups[i].first,
					      .count = groups[i].count,
					      .felt = groups[i].first->kind <= PROBLEM_LESS };
	}
	return lines;
}

/* The lines without their words, which cost the most. */
static size_t effect_lines_find(const struct item *item, struct arena *arena,
				struct effect_group groups[EFFECT_LINES_MAX],
				struct effect_line out[EFFECT_LINES_MAX])
{
	/* If there are too many kinds, those that people notice come first. */
	size_t count = effect_lines_add_all(groups, 0, item, true, arena);
	count = effect_lines_add_all(groups, count, item, false, arena);
	for (size_t i = 1; i < count; i++) {
		struct effect_group group = groups[i];
		size_t at = i;
		for (; at > 0 && effect_lines_is_before(&group, &groups[at - 1]); at--)
			groups[at] = groups[at - 1];
		groups[at] = group;
	}
	return effect_lines_make_all(groups, count, out);
}

size_t effect_lines_list(const struct item *item, struct arena *arena,
			 struct effect_line out[EFFECT_LINES_MAX])
{
	struct effect_group groups[EFFECT_LINES_MAX];
	const size_t count = effect_lines_find(item, arena, groups, out);
	for (size_t i = 0; i < count; i++)
		effect_lines_describe(&out[i], &groups[i], arena);
	return count;
}

size_t effect_lines_count(const struct item *item)
{
	const struct problem *problem = item->cause;
	size_t left = 0;
	ITEM_FOREACH_ROOT (root, item) {
		const size_t end = problem_effects_end(item->problems, root);
		for (size_t i = effect_lines_begin(item, root); i < end; i++)
			left += !effect_lines_is_folded(item->problems, i);
	}
	if (left == 0 || !effect_lines_can_include(problem))
		return left;
	struct effect_line effects[EFFECT_LINES_MAX];
	struct effect_group groups[EFFECT_LINES_MAX];
	struct arena *arena = arena_new();
	size_t count = effect_lines_find(item, arena, groups, effects);
	for (size_t i = 0; i < count; i++)
		left -= effect_lines_repeats(&effects[i], problem) ? effects[i].count : 0;
	arena_free(arena);
	return left;
}

const char *effect_lines_note(size_t count, struct arena *arena)
{
	return count == 0 ? "" : arena_printf(arena, " (+%zu effect%s)", count, text_plural(count));
}
