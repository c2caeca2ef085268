/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Renders a step as a command line. */

#include "base/arena.h"
#include "base/same.h"
#include "base/shell.h"
#include "base/short_names.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/remedy.h"
#include "model/visibility.h"

/* The operands follow a subcommand and a name, as in "do set-parameter". */
#define FIRST_OPERAND 2

static const char *remedy_line_of_holter(const struct names *words, struct arena *arena)
{
	bool looks_like_option = false;
	for (size_t i = FIRST_OPERAND; i < words->count; i++) {
		if (text_has_prefix(words->items[i], "--") || same_text(words->items[i], "-h"))
			looks_like_option = true;
	}
	const char **line = arena_array(arena, words->count + 2, sizeof(*line));
	size_t count = 0;
	line[count++] = "holter";
	for (size_t i = 0; i < words->count; i++) {
		if (i == FIRST_OPERAND && looks_like_option)
			line[count++] = "--";
		line[count++] = words->items[i];
	}
	return shell_command(arena, line, count);
}

static const struct names *remedy_line_argv(const struct remedy_step *step)
{
	return step->tool.count > 0 ? &step->tool : &step->words;
}

/* `holter do` cannot act on a saved status, so there the tool is of more use. */
static bool remedy_shows_holter(const struct snapshot *snapshot, const struct remedy_step *step)
{
	if (step->action == DO_NOTHING)
		return false;
	if (step->tool.count == 0)
		return true;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_PACEMAKER)
			return source->is_live && visibility_of(source) == VISIBILITY_SEEN;
	}
	return false;
}

bool remedy_needs_node(const struct snapshot *snapshot, const struct remedy_step *step)
{
	const struct names *words = remedy_line_argv(step);
	if (remedy_host(step) != NULL || remedy_shows_holter(snapshot, step))
		return false;
	return words->count == 0 || logins_any_host(&snapshot->logins, words->items[0]) == NULL;
}

const char *remedy_line(const struct cluster *cluster, const struct remedy_step *step,
			struct arena *arena)
{
	if (step == NULL || step->words.count == 0)
		return NULL;
	if (step->action != DO_NOTHING && step->tool.count == 0)
		return remedy_line_of_holter(&step->words, arena);
	return logins_command(&cluster->snapshot->logins, remedy_host(step),
			      step->kind == REMEDY_INSPECT ? LOGIN_READS : LOGIN_CHANGES,
			      *remedy_line_argv(step), arena);
}

const char *remedy_shown_line(const struct cluster *cluster, const struct remedy_step *step,
			      struct arena *arena)
{
	if (step == NULL)
		return NULL;
	if (step->tool.count > 0 && remedy_shows_holter(cluster->snapshot, step))
		return short_names_keep(remedy_line_of_holter(&step->words, arena));
	return short_names_keep(step->command != NULL ? step->command
						      : remedy_line(cluster, step, arena));
}

const char *remedy_line_or_help(struct remedy_step action, struct arena *arena)
{
	if (!remedy_is_valid(&action))
		return "holter do --help";
	return remedy_line_of_holter(&action.words, arena);
}
