/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns about likely mistakes in catalog rows, such as a misspelled placeholder. */

#include "parsers/catalogue/lint.h"

#include <ctype.h>
#include <fnmatch.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/files/dir_files.h"
#include "base/map.h"
#include "base/num.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "parsers/catalogue/fill.h"
#include "parsers/catalogue/gap.h"

/* What the cluster supplies for a failed resource, besides its parameters. */
static const char *const cluster_names[] = {
	"node", "resource", "clone", "agent", "unit", "parameter", "bundle-log", NULL,
};

/* The operations of resource agents and fence agents. */
static const char operations[] = "start stop monitor probe promote demote notify reload "
				 "reload-agent migrate_to migrate_from validate-all meta-data "
				 "restart status on off reboot list";

/* Comes with text that was copied from a web page. */
#define NO_BREAK_SPACE "\xc2\xa0"

struct lint {
	const struct catalogue *catalogue;
	const struct lint_vocabulary *vocabulary;
	struct arena *arena;
	struct vec warnings;
	struct map seen; /* index of the row with a text, by the text and its conditions */

	/* The current row. */
	const struct catalogue_row *row;
	const struct catalogue_line *line;
	struct arena *scratch;
	struct map gaps; /* number of texts that have a gap, by its name */
	struct map proven; /* texts that match an example, however odd they look */
	size_t step_count;
};

static void lint_add(struct lint *lint, const char *place, const char *text)
{
	if (lint->warnings.count < CATALOGUE_MISTAKES_MAX)
		VEC_PUSH(&lint->warnings, const char *,
			 arena_printf(lint->arena, "%s: warning: %s", place, text));
}

static void PRINTF_LIKE(2, 3) lint_warn(struct lint *lint, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	lint_add(lint, arena_printf(lint->scratch, "%s:%u", lint->row->path, lint->line->number),
		 text);
}

/* Lists of words */

static void lint_sender(struct lint *lint, const char *word)
{
	const char *star = strchr(word, '*');
	if (star != NULL && star[1] != '\0')
		lint_warn(lint, "\"%s\": a * only works at the end of a name", word);
	else if (strpbrk(word, "[\"") != NULL || word[strlen(word) - 1] == ':')
		lint_warn(lint, "\"%s\": write only the name, without a PID, colon or quotes",
			  word);
	else if (strstr(word, "::") != NULL)
		lint_warn(lint, "\"%s\": separate the parts with single colons", word);
}

static void lint_word(struct lint *lint, const char *word)
{
	int64_t code;
	switch (lint->line->field) {
	case ROW_OPERATION:
		if (!text_has_word(operations, word))
			lint_warn(lint, "unknown operation \"%s\"", word);
		break;
	case ROW_CODE:
		if (!num_i64_bytes(word, strlen(word), 0, 255, &code))
			lint_warn(lint, "\"%s\" is not an exit code from 0 to 255", word);
		break;
	case ROW_EXPLAINS:
		if (!lint->vocabulary->is_event(word))
			lint_warn(lint, "unknown event \"%s\"; see holter-events-1.md", word);
		break;
	default: lint_sender(lint, word); break;
	}
}

static void lint_list(struct lint *lint)
{
	if (strpbrk(lint->line->value, ",;|") != NULL) {
		lint_warn(lint, "separate the words with spaces only");
		return;
	}
	char *rest = arena_strdup(lint->scratch, lint->line->value);
	for (const char *word; (word = strsep(&rest, " ")) != NULL;) {
		if (*word != '\0')
			lint_word(lint, word);
	}
}

/* Texts */

static bool lint_has_comment(const char *value)
{
	return strstr(value, " # ") != NULL || strstr(value, "  #") != NULL;
}

/* Whether a brace looks like an attempt at a gap: "{Node}", "{ node }", "{node|x}", or an unclosed "{node". */
static bool lint_has_broken_gap(const char *text)
{
	for (const char *open = strchr(text, '{'); open != NULL; open = strchr(open + 1, '{')) {
		if (open[1 + strspn(open + 1, GAP_NAME_CHARACTERS)] != '}' && open[1] != '"')
			return true;
	}
	return false;
}

static bool lint_is_regex(const char *text)
{
	static const char *const signs[] = { ".*",    ".+", "\\d", "\\w", "\\s", "\\S",
					     "[0-9]", "%s", "%d",  " * ", NULL };
	return *text == '^' || slice_has_one_of(slice_of(text), signs);
}

/* Whether a text was pasted together with the timestamp or the program of its log line. */
static bool lint_has_log_prefix(const struct catalogue_row *row, const char *text,
				struct arena *arena)
{
	if (fnmatch("*[0-9]:[0-9][0-9]:[0-9][0-9]*", text, 0) == 0)
		return true;
	size_t len = strcspn(text, "[ ");
	return text[len] == '[' && text_has_word(row->program, arena_strndup(arena, text, len));
}

/* Why a text probably matches nothing, or NULL. */
static const char *lint_text_flaw(const struct lint *lint, const char *text)
{
	if (lint_has_comment(text))
		return "a comment needs its own line; here it is part of the text";
	if (lint_has_broken_gap(text))
		return "a gap is {} or {name}, with lowercase letters, digits, - and _ only";
	if (lint_is_regex(text))
		return "a text is not a regular expression or a format; use {} for the parts that "
		       "vary";
	if (fnmatch("\"*\"", text, 0) == 0 || fnmatch("'*'", text, 0) == 0)
		return "the quotes are part of the text; remove them unless the message has them";
	if (lint_has_log_prefix(lint->row, text, lint->scratch))
		return "a text is matched without the time, host and program of the log line";
	return NULL;
}

static void lint_gaps(struct lint *lint, const char *text)
{
	size_t count = 0;
	for (struct catalogue_gap gap = catalogue_find_gap(text); gap.behind != NULL;
	     gap = catalogue_find_gap(gap.behind)) {
		if (++count > CATALOGUE_PARTS_MAX && gap.name_len > 0) {
			lint_warn(lint, "only the first %d gaps can be named", CATALOGUE_PARTS_MAX);
			return;
		}
		if (count > 1 && gap.before == 0) {
			lint_warn(lint, "two gaps need text between them");
			return;
		}
	}
}

static void lint_duplicate(struct lint *lint, const char *text)
{
	const struct catalogue_row *row = lint->row;
	const size_t index = (size_t)(row - lint->catalogue->rows);
	if (!row->is_sites)
		return;
	/* The key is cut to a fixed size, so a long list of programs is not copied for each text. */
	char key[1024];
	int len = snprintf(key, sizeof(key), "%s\n%s\n%s\n%s\n%s", text, text_or(row->program, ""),
			   text_or(row->agent, ""), text_or(row->operation, ""),
			   text_or(row->code, ""));
	if (len < 0 || (size_t)len >= sizeof(key))
		return;
	size_t first = map_add_or_get(&lint->seen, arena_strdup(lint->arena, key), index);
	if (first != index)
		lint_warn(lint, "the row at %s has the same text; only one of them is used",
			  lint->catalogue->rows[first].origin);
}

static void lint_text(struct lint *lint, const char *text)
{
	const char *flaw = lint_text_flaw(lint, text);
	if (flaw != NULL && map_get(&lint->proven, text) == MAP_NONE)
		lint_warn(lint, "%s", flaw);
	lint_gaps(lint, text);
	lint_duplicate(lint, text);
}

/* Meanings and steps */

/* The name in the row's texts or of the cluster that this one is probably a typo of, or NULL. */
static const char *lint_nearest_name(const struct lint *lint, const char *name)
{
	const char *names[CATALOGUE_PARTS_MAX + 1] = { NULL };
	struct catalogue_gap gap = { .behind = "" };
	if (lint->row->texts.count > 0)
		gap.behind = lint->row->texts.items[0];
	for (size_t i = 0; i < CATALOGUE_PARTS_MAX; i++) {
		gap = catalogue_find_gap(gap.behind);
		if (gap.behind == NULL)
			break;
		names[i] = arena_strndup(lint->scratch, gap.name, gap.name_len);
	}
	return text_or(text_nearest(name, names), text_nearest(name, cluster_names));
}

static bool lint_is_cluster_name(const char *name)
{
	return slice_is_one_of(slice_of(name), cluster_names);
}

/* Short parameter names, such as "name" or "init", are a typo away from other words. */
#define TYPO_MIN_LEN 5

static void lint_name(struct lint *lint, const char *name)
{
	const struct catalogue_row *row = lint->row;
	const bool is_meaning = lint->line->field == ROW_MEANS || lint->line->field == ROW_REASON;
	/* An exit reason comes with its resource; a log line has only its own words. */
	const bool has_resource = row->program == NULL;
	const size_t texts = map_get(&lint->gaps, name);
	if ((has_resource && lint_is_cluster_name(name)) || strcmp(name, "sender") == 0)
		return;
	/* An operation's key includes its resource. */
	if (!is_meaning && strcmp(name, "resource") == 0 && map_get(&lint->gaps, "key") != MAP_NONE)
		return;
	if (texts != MAP_NONE) {
		if (is_meaning && row->agent == NULL && texts < row->texts.count)
			lint_warn(lint,
				  "{%s} is missing from some texts; add a default: {%s|VALUE}",
				  name, name);
		return;
	}
	const char *nearest = lint_nearest_name(lint, name);
	const bool is_typo = nearest != NULL && strcmp(nearest, name) != 0;
	const bool may_be_parameter =
		has_resource && (!is_meaning || row->agent != NULL || row->texts.count == 0);
	if (is_typo && (!may_be_parameter || strlen(name) >= TYPO_MIN_LEN))
		lint_warn(lint, "no text has the gap {%s}; did you mean {%s}?", name, nearest);
	else if (!may_be_parameter || *name == '\0')
		lint_warn(lint, "no text has the gap {%s}, so this line is never shown", name);
}

static void lint_names(struct lint *lint, const char *value)
{
	for (const char *open = strchr(value, '{'); open != NULL; open = strchr(open, '{')) {
		const char *close = strchr(++open, '}');
		if (close == NULL) {
			lint_warn(lint, "a { is not closed, so this line is never shown");
			return;
		}
		const size_t len = (size_t)(close - open);
		if (memchr(open, '|', len) == NULL)
			lint_name(lint, arena_strndup(lint->scratch, open, len));
		open = close;
	}
}

static void lint_shell_syntax(struct lint *lint, const char *command)
{
	bool is_quoted = false;
	bool in_name = false;
	for (const char *c = command; *c != '\0'; c++) {
		in_name = *c == '{' || (in_name && *c != '}');
		if (in_name)
			continue;
		is_quoted = is_quoted != (*c == '"');
		const bool is_variable = *c == '$' && (isalpha((unsigned char)c[1]) || c[1] == '(');
		if (!is_quoted && (is_variable || strchr("|&;<>`'", *c) != NULL)) {
			lint_warn(lint,
				  "no shell runs this command, so %c is passed on literally; "
				  "only double quotes group words",
				  *c);
			return;
		}
	}
	if (is_quoted)
		lint_warn(lint, "a double quote is not closed");
}

static const char *lint_any_value(UNUSED void *user, UNUSED const char *name)
{
	return LINT_ANY_VALUE;
}

static void lint_change(struct lint *lint, const char *command)
{
	static const struct catalogue_found nothing;
	const struct catalogue_names names = { .found = &nothing, .find = lint_any_value };
	struct error err;
	size_t count;
	const char *const *words = catalogue_fill_command(command, &names, lint->scratch, &count);
	if (words == NULL || count == 0)
		return;
	if (text_is_choice("holter|do", words[0]))
		lint_warn(lint, "write the operator command without \"holter do\"");
	else if (!lint->vocabulary->check_change(words, count, &err))
		lint_warn(lint, "%s", err.text);
}

static void lint_step(struct lint *lint, const char *step)
{
	if (++lint->step_count == CATALOGUE_STEPS_MAX + 1)
		lint_warn(lint, "only the first %d steps of a row are used", CATALOGUE_STEPS_MAX);
	lint_names(lint, step);
	if (lint->line->field != ROW_ADVICE)
		lint_shell_syntax(lint, step);
	if (lint->line->field == ROW_CHANGE)
		lint_change(lint, step);
}

/* Rows */

/* Why the current field has no effect in its row, or NULL. */
static const char *lint_missing_field(const struct lint *lint)
{
	const struct catalogue_row *row = lint->row;
	const bool is_kind = row->texts.count == 0;
	switch (lint->line->field) {
	case ROW_OPERATION:
	case ROW_CODE:
		if (!is_kind && row->agent == NULL)
			return "operation and code only apply to a row with an agent";
		return NULL;
	case ROW_LASTS: return row->explains == NULL ? "lasts needs the field explains" : NULL;
	case ROW_REASON: return row->clue == NULL ? "reason needs the field clue" : NULL;
	case ROW_CLUE: return row->reason == NULL ? "clue needs the field reason" : NULL;
	case ROW_EXPLAINS:
		if (row->means == NULL)
			return "explains needs the field means, which is shown as the reason";
		break;
	case ROW_PROGRAM:
	case ROW_EXAMPLE: break;
	default: return NULL;
	}
	return is_kind ? "this row has no text, so it only describes a kind" : NULL;
}

static void lint_line(struct lint *lint)
{
	const enum catalogue_field field = lint->line->field;
	const char *value = lint->line->value;
	const char *missing = lint_missing_field(lint);
	if (missing != NULL) {
		lint_warn(lint, "%s", missing);
		return;
	}
	if (field != ROW_TEXT && field != ROW_BEGINS && field != ROW_EXAMPLE &&
	    lint_has_comment(value)) {
		lint_warn(lint, "a comment needs its own line; here it is part of the value");
		return;
	}
	if (field != ROW_MEANS && field != ROW_ADVICE && strstr(value, NO_BREAK_SPACE) != NULL) {
		lint_warn(lint, "replace the no-break space with an ordinary one");
		return;
	}
	switch (field) {
	case ROW_AGENT:
	case ROW_PROGRAM:
	case ROW_OPERATION:
	case ROW_CODE:
	case ROW_EXPLAINS: lint_list(lint); break;
	case ROW_BEGINS:
	case ROW_TEXT: lint_text(lint, value); break;
	case ROW_CLUE:
		if (!lint->vocabulary->is_clue(value))
			lint_warn(lint, "unknown kind of evidence \"%s\"; see holter-events-1.md",
				  value);
		break;
	case ROW_REASON:
	case ROW_MEANS: lint_names(lint, value); break;
	case ROW_LOOK:
	case ROW_CHANGE:
	case ROW_RUN:
	case ROW_ADVICE: lint_step(lint, value); break;
	case ROW_EXAMPLE:
		if (catalogue_text_of(lint->catalogue, lint->row, value) == NULL)
			lint_warn(lint, "no text of this row matches the example");
		break;
	case ROW_PARAMETER:
		if (strchr(value, ' ') != NULL)
			lint_warn(lint, "a row is about one parameter");
		break;
	case ROW_KIND:
	case ROW_STATE:
	case ROW_LASTS:
	case ROW_FIELD_COUNT: break;
	}
}

static void lint_count_gaps(struct lint *lint, const char *text)
{
	for (struct catalogue_gap gap = catalogue_find_gap(text); gap.behind != NULL;
	     gap = catalogue_find_gap(gap.behind)) {
		const char *name = arena_strndup(lint->scratch, gap.name, gap.name_len);
		if (gap.name_len > 0)
			map_set(&lint->gaps, name, map_add_or_get(&lint->gaps, name, 0) + 1);
	}
}

static void lint_row(struct lint *lint, const struct catalogue_row *row)
{
	lint->row = row;
	lint->scratch = arena_new();
	lint->step_count = 0;
	for (size_t i = 0; i < row->texts.count; i++)
		lint_count_gaps(lint, row->texts.items[i]);
	for (size_t i = 0; i < row->examples.count; i++) {
		const char *text = catalogue_text_of(lint->catalogue, row, row->examples.items[i]);
		if (text != NULL)
			map_set(&lint->proven, text, 0);
	}
	for (size_t i = 0; i < row->line_count; i++) {
		lint->line = &row->lines[i];
		lint_line(lint);
	}
	map_done(&lint->gaps);
	map_done(&lint->proven);
	arena_free(lint->scratch);
}

/* Finds files that were probably meant to be read. Editors and package managers leave others behind. */
static void lint_file_names(struct lint *lint, const char *directory)
{
	static const char *const misnamed[] = {
		"*.[Mm]essage", "*.Messages", "*.MESSAGES", "*.msg", "*.conf", "*.txt",
	};
	struct error err;
	const char *const *paths = dir_files(directory, "", lint->arena, &err);
	for (; paths != NULL && *paths != NULL; paths++) {
		const char *name = *paths + strlen(directory) + 1;
		bool is_misnamed = strchr(name, '.') == NULL;
		for (size_t i = 0; i < ARRAY_SIZE(misnamed); i++)
			is_misnamed = is_misnamed || fnmatch(misnamed[i], name, 0) == 0;
		if (is_misnamed && !text_has_prefix(name, "README"))
			lint_add(lint, *paths,
				 "ignored because its name does not end in .messages");
	}
}

struct catalogue_texts catalogue_lint(const struct catalogue *catalogue,
				      const struct lint_vocabulary *vocabulary, struct arena *arena)
{
	struct lint lint = { .catalogue = catalogue, .vocabulary = vocabulary, .arena = arena };
	if (catalogue->site_directory != NULL)
		lint_file_names(&lint, catalogue->site_directory);
	for (size_t i = 0; i < catalogue->count; i++) {
		if (!catalogue->rows[i].is_left_out)
			lint_row(&lint, &catalogue->rows[i]);
	}
	map_done(&lint.seen);
	const size_t count = lint.warnings.count;
	return (struct catalogue_texts){ vec_give(&lint.warnings, sizeof(char *), arena), count };
}
