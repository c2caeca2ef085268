/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads the catalog of known log messages, and finds the row that matches a message. A row is a
 * block of "FIELD: VALUE" lines in a file, and an empty line separates two rows. */

#include "parsers/catalogue/catalogue.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/files/decode.h"
#include "base/files/dir_files.h"
#include "base/files/whole_file.h"
#include "base/lines.h"
#include "base/log.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/units/error_text.h"
#include "parsers/catalogue/gap.h"
#include "parsers/catalogue/termination.h"
#include "parsers/catalogue/windows.h"

#define FILE_MAX_BYTES (16 << 20)

static const char *const field_names[ROW_FIELD_COUNT + 1] = {
	[ROW_AGENT] = "agent",
	[ROW_PROGRAM] = "program",
	[ROW_OPERATION] = "operation",
	[ROW_CODE] = "code",
	[ROW_TEXT] = "text",
	[ROW_KIND] = "kind",
	[ROW_PARAMETER] = "parameter",
	[ROW_MEANS] = "means",
	[ROW_EXPLAINS] = "explains",
	[ROW_LASTS] = "lasts",
	[ROW_LOOK] = "look",
	[ROW_CHANGE] = "change",
	[ROW_ADVICE] = "advice",
	[ROW_EXAMPLE] = "example",
	[ROW_BEGINS] = "begins",
	[ROW_CLUE] = "clue",
	[ROW_REASON] = "reason",
	[ROW_STATE] = "state",
	[ROW_RUN] = "run",
};

struct reader {
	struct arena *arena;
	struct vec *rows;
	struct vec *errors;
	const char *path;
	unsigned line;
	bool is_sites;

	/* The current row, and its lists until it ends. */
	struct catalogue_row row;
	struct vec lines;
	struct vec texts;
	struct vec examples;
	struct vec steps;
	unsigned row_line; /* 0: between rows */
	bool is_bad; /* a mistake in the row was reported already */
};

static void catalogue_add_error(struct vec *errors, struct arena *arena, const char *path,
				unsigned line, const char *text)
{
	if (errors->count < CATALOGUE_MISTAKES_MAX)
		VEC_PUSH(errors, const char *, arena_printf(arena, "%s:%u: %s", path, line, text));
}

static void PRINTF_LIKE(3, 4) catalogue_error(struct reader *r, unsigned line, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	catalogue_add_error(r->errors, r->arena, r->path, line, text);
	r->is_bad = true;
}

/* The longest part of a text without a gap, which the index has. */
static struct windows_word catalogue_longest_part(const char *text)
{
	struct windows_word longest = { 0 };
	while (text != NULL) {
		struct catalogue_gap gap = catalogue_find_gap(text);
		if (gap.before > longest.len)
			longest = (struct windows_word){ .s = text, .len = gap.before };
		text = gap.behind;
	}
	return longest;
}

static void catalogue_set_once(struct reader *r, enum catalogue_field field, const char **member,
			       const char *value)
{
	if (*member != NULL)
		catalogue_error(r, r->line,
				"%s is given twice; rows need an empty line between them",
				field_names[field]);
	*member = value;
}

static void catalogue_add_text(struct reader *r, const char *text)
{
	if (catalogue_longest_part(text).len < WINDOW_MIN)
		catalogue_error(r, r->line, "the text \"%s\" needs %d consecutive characters", text,
				WINDOW_MIN);
	VEC_PUSH(&r->texts, const char *, text);
}

static void catalogue_add_state(struct reader *r, const char *state)
{
	if (strcspn(state, " ") != TERMINATION_LEN)
		catalogue_error(r, r->line, "\"%s\" is not a termination state, such as sH or K*",
				state);
	VEC_PUSH(&r->texts, const char *, state);
}

static void catalogue_add_step(struct reader *r, enum catalogue_step_kind kind, const char *words)
{
	if (r->steps.count < CATALOGUE_STEPS_MAX)
		VEC_ADD(&r->steps, struct catalogue_step, kind, words);
}

/* A change is never shown without the advice that says when to make it. */
static void catalogue_add_run(struct reader *r, const char *words)
{
	const struct catalogue_line *lines = r->lines.items;
	if (r->lines.count < 2 || lines[r->lines.count - 2].field != ROW_ADVICE)
		catalogue_error(r, r->line,
				"run must directly follow the advice that it carries out");
	catalogue_add_step(r, CATALOGUE_RUN, words);
}

static void catalogue_store(struct reader *r, enum catalogue_field field, const char *value)
{
	struct catalogue_row *row = &r->row;
	VEC_ADD(&r->lines, struct catalogue_line, field, r->line, value);
	switch (field) {
	case ROW_AGENT: catalogue_set_once(r, field, &row->agent, value); break;
	case ROW_PROGRAM: catalogue_set_once(r, field, &row->program, value); break;
	case ROW_OPERATION: catalogue_set_once(r, field, &row->operation, value); break;
	case ROW_CODE: catalogue_set_once(r, field, &row->code, value); break;
	case ROW_KIND: catalogue_set_once(r, field, &row->kind, value); break;
	case ROW_PARAMETER: catalogue_set_once(r, field, &row->parameter, value); break;
	case ROW_MEANS: catalogue_set_once(r, field, &row->means, value); break;
	case ROW_EXPLAINS: catalogue_set_once(r, field, &row->explains, value); break;
	case ROW_CLUE: catalogue_set_once(r, field, &row->clue, value); break;
	case ROW_REASON: catalogue_set_once(r, field, &row->reason, value); break;
	case ROW_BEGINS:
	case ROW_TEXT: catalogue_add_text(r, value); break;
	case ROW_STATE: catalogue_add_state(r, value); break;
	case ROW_EXAMPLE: VEC_PUSH(&r->examples, const char *, value); break;
	case ROW_LOOK: catalogue_add_step(r, CATALOGUE_LOOK, value); break;
	case ROW_CHANGE: catalogue_add_step(r, CATALOGUE_CHANGE, value); break;
	case ROW_ADVICE: catalogue_add_step(r, CATALOGUE_ADVICE, value); break;
	case ROW_RUN: catalogue_add_run(r, value); break;
	case ROW_LASTS:
		if (!num_duration_ms(value, &row->lasts_ms))
			catalogue_error(r, r->line, "\"%s\" is not a duration, such as 30s or 2min",
					value);
		break;
	case ROW_FIELD_COUNT: break;
	}
}

static void catalogue_read_field(struct reader *r, const char *name, const char *value)
{
	enum catalogue_field field = 0;
	while (field < ROW_FIELD_COUNT && strcmp(field_names[field], name) != 0)
		field++;
	const char *nearest = field == ROW_FIELD_COUNT ? text_nearest(name, field_names) : NULL;
	if (nearest != NULL)
		catalogue_error(r, r->line, "unknown field \"%s\"; did you mean %s?", name,
				nearest);
	else if (field == ROW_FIELD_COUNT)
		catalogue_error(r, r->line, "unknown field \"%s\"", name);
	else if (*value == '\0')
		catalogue_error(r, r->line, "%s has no value", name);
	else
		catalogue_store(r, field, value);
}

static struct catalogue_texts catalogue_move_texts(struct vec *texts, struct arena *arena)
{
	const size_t count = texts->count;
	return (struct catalogue_texts){ vec_move(texts, sizeof(char *), arena), count };
}

static enum catalogue_role catalogue_role(const char *kind)
{
	static const char *const kinds[] = {
		[CATALOGUE_HARMLESS] = "harmless",
		[CATALOGUE_ROUTINE] = "routine",
		[CATALOGUE_RECOVERY] = "recovery",
		[CATALOGUE_SUSPECT] = "suspect",
		[CATALOGUE_FAILED_OPERATION] = "failed-operation",
		[CATALOGUE_FAILED_FENCING] = "failed-fencing",
	};
	for (size_t role = 0; role < ARRAY_SIZE(kinds); role++) {
		if (same_text(kind, kinds[role]))
			return (enum catalogue_role)role;
	}
	return CATALOGUE_FAULT;
}

static void catalogue_keep_row(struct reader *r)
{
	struct catalogue_row *row = &r->row;
	row->texts = catalogue_move_texts(&r->texts, r->arena);
	row->examples = catalogue_move_texts(&r->examples, r->arena);
	row->step_count = r->steps.count;
	row->steps = vec_move(&r->steps, sizeof(*row->steps), r->arena);
	row->line_count = r->lines.count;
	row->lines = vec_move(&r->lines, sizeof(*row->lines), r->arena);
	row->role = catalogue_role(row->kind);
	row->path = r->path;
	row->origin = arena_printf(r->arena, "%s:%u", r->path, r->row_line);
	row->is_sites = r->is_sites;
	VEC_PUSH(r->rows, struct catalogue_row, *row);
}

static void catalogue_end_row(struct reader *r)
{
	if (r->row_line == 0)
		return;
	/* After another mistake, the missing field may be the one that was misspelled. */
	if (!r->is_bad && r->row.kind == NULL) {
		if (r->texts.count == 0)
			catalogue_error(r, r->row_line,
					"a row needs a text, or a kind that it describes");
		else if (r->row.means == NULL && r->steps.count == 0)
			catalogue_error(r, r->row_line, "a row needs a kind, a meaning or a step");
	}
	if (!r->is_bad)
		catalogue_keep_row(r);
	r->row = (struct catalogue_row){ 0 };
	r->lines.count = r->texts.count = r->examples.count = r->steps.count = 0;
	r->row_line = 0;
	r->is_bad = false;
}

static void catalogue_read_line(struct reader *r, const char *line, size_t len)
{
	len = slice_trim_right((struct slice){ line, len }, SLICE_WHITESPACE).len;
	if (len == 0) {
		catalogue_end_row(r);
		return;
	}
	if (*line == '#')
		return;
	if (r->row_line == 0)
		r->row_line = r->line;
	if (isspace((unsigned char)*line)) {
		catalogue_error(r, r->line, "lines cannot be indented or continued");
		return;
	}
	char *name = arena_strndup(r->arena, line, len);
	char *value = strchr(name, ':');
	if (value == NULL) {
		catalogue_error(r, r->line, "expected \"FIELD: VALUE\"");
		return;
	}
	*value++ = '\0';
	value += strspn(value, SLICE_WHITESPACE);
	if (memchr(line, '\0', len) != NULL || !text_is_clean(name) || !text_is_clean(value))
		catalogue_error(r, r->line, "the line has a control character or is not UTF-8");
	else
		catalogue_read_field(r, name, value);
}

/* Adds the rows of a file (struct catalogue_row), and the mistakes in others (const char *), which are left out. */
static void catalogue_read_file(const char *path, bool is_sites, struct vec *rows,
				struct vec *errors, struct arena *arena)
{
	struct reader r = {
		.arena = arena,
		.rows = rows,
		.errors = errors,
		.path = arena_strdup(arena, path),
		.is_sites = is_sites,
	};
	struct bytes text = { 0 };
	struct error err;
	if (!whole_file_read(path, FILE_MAX_BYTES, &text, &err))
		VEC_PUSH(errors, const char *, arena_strdup(arena, err.text));
	decode_own_file(&text);
	LINES_FOREACH (line, slice_of_bytes(&text)) {
		r.line++;
		catalogue_read_line(&r, line.s, line.len);
	}
	catalogue_end_row(&r);
	vec_done(&r.lines);
	vec_done(&r.texts);
	vec_done(&r.examples);
	vec_done(&r.steps);
	bytes_done(&text);
}

#define ENDING ".messages"

struct catalogue_text {
	const char *pattern;
	size_t words; /* its length without the gaps */
	const struct catalogue_row *row;
	bool begins; /* it matches only where the message or a clause begins */
};

struct catalogue_index {
	const struct windows *windows;
	const struct catalogue_text *texts;
	const struct catalogue_text *states;
	size_t state_count;
	size_t text_count;
};

static size_t catalogue_count_words(const char *pattern)
{
	size_t words = 0;
	while (pattern != NULL) {
		struct catalogue_gap gap = catalogue_find_gap(pattern);
		words += gap.before;
		pattern = gap.behind;
	}
	return words;
}

/* With less fixed text than this, a pattern without its level would claim other messages. */
#define WORDS_WITHOUT_LEVEL 12

/* A log line is matched without its level, so a pattern that begins with one loses it too. */
static const char *catalogue_skip_level(const char *pattern)
{
	static const char *const levels[] = { "crit: ", "error: ", "warning: ", "notice: " };
	for (size_t i = 0; i < ARRAY_SIZE(levels); i++) {
		const size_t len = strlen(levels[i]);
		if (strncasecmp(pattern, levels[i], len) == 0 &&
		    catalogue_count_words(pattern + len) >= WORDS_WITHOUT_LEVEL)
			return pattern + len;
	}
	return pattern;
}

static const struct catalogue_index *catalogue_index(const struct catalogue_row *rows, size_t count,
						     struct arena *arena)
{
	struct vec texts = { 0 };
	struct vec words = { 0 };
	struct vec states = { 0 };
	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; !rows[i].is_left_out && k < rows[i].line_count; k++) {
			const enum catalogue_field field = rows[i].lines[k].field;
			const char *whole = rows[i].lines[k].value;
			/* The fields around a state identify the sender. */
			if (field == ROW_STATE)
				VEC_ADD(&states, struct catalogue_text, .pattern = whole,
					.words = CATALOGUE_UNIQUE + strcspn(whole, "*"),
					.row = &rows[i]);
			if (field != ROW_TEXT && field != ROW_BEGINS)
				continue;
			const char *pattern = catalogue_skip_level(whole);
			struct windows_word word = catalogue_longest_part(pattern);
			word.owner = (uint32_t)texts.count;
			VEC_PUSH(&words, struct windows_word, word);
			VEC_ADD(&texts, struct catalogue_text, pattern,
				catalogue_count_words(pattern), &rows[i],
				field == ROW_BEGINS || pattern != whole);
		}
	}
	struct catalogue_index *index = arena_alloc(arena, sizeof(*index));
	index->windows = windows_new(words.items, words.count, arena);
	index->text_count = texts.count;
	index->texts = vec_give(&texts, sizeof(struct catalogue_text), arena);
	index->state_count = states.count;
	index->states = vec_give(&states, sizeof(struct catalogue_text), arena);
	vec_done(&words);
	return index;
}

static void catalogue_inherit_steps(struct catalogue_row *row, const struct catalogue_row *kind,
				    struct arena *arena)
{
	const size_t count = MIN(row->step_count + kind->step_count, CATALOGUE_STEPS_MAX);
	struct catalogue_step *steps = arena_array(arena, count, sizeof(*steps));
	for (size_t i = 0; i < count; i++)
		steps[i] = i < row->step_count ? row->steps[i] : kind->steps[i - row->step_count];
	row->steps = steps;
	row->kind_step_count = count - MIN(row->step_count, count);
	row->step_count = count;
}

static void catalogue_refuse_kind(struct catalogue_row *row, struct vec *errors,
				  struct arena *arena)
{
	const struct catalogue_line *line = row->lines;
	while (line->field != ROW_KIND)
		line++;
	catalogue_add_error(
		errors, arena, row->path, line->number,
		arena_printf(arena, "unknown kind \"%s\"; see kinds.messages", row->kind));
	row->is_left_out = true;
}

/* Gives each row the meaning and steps of its kind. The last description of a kind is valid, which may be the site's. */
static void catalogue_inherit(struct catalogue_row *rows, size_t count, struct vec *errors,
			      struct arena *arena)
{
	struct map kinds = { 0 };
	for (size_t i = 0; i < count; i++) {
		if (rows[i].texts.count == 0)
			map_set(&kinds, rows[i].kind, i);
	}
	for (size_t i = 0; i < count; i++) {
		struct catalogue_row *row = &rows[i];
		size_t at = map_get(&kinds, row->kind);
		if (row->texts.count == 0 || row->kind == NULL)
			continue;
		if (at == MAP_NONE) {
			catalogue_refuse_kind(row, errors, arena);
			continue;
		}
		row->means = text_or(row->means, rows[at].means);
		catalogue_inherit_steps(row, &rows[at], arena);
	}
	map_done(&kinds);
}

const struct catalogue *catalogue_read(const char *const *dirs, struct arena *arena)
{
	struct catalogue *catalogue = arena_alloc(arena, sizeof(*catalogue));
	struct vec rows = { 0 };
	struct vec errors = { 0 };
	for (; *dirs != NULL; dirs++) {
		struct error err;
		catalogue->site_directory = arena_strdup(arena, *dirs);
		if (access(*dirs, F_OK) != 0)
			continue;
		const char *const *paths = dir_files(*dirs, ENDING, arena, &err);
		if (paths == NULL)
			VEC_PUSH(&errors, const char *, arena_strdup(arena, err.text));
		for (; paths != NULL && *paths != NULL; paths++)
			catalogue_read_file(*paths, dirs[1] == NULL, &rows, &errors, arena);
	}
	catalogue->count = rows.count;
	struct catalogue_row *all = vec_give(&rows, sizeof(*all), arena);
	catalogue_inherit(all, catalogue->count, &errors, arena);
	catalogue->rows = all;
	catalogue->index = catalogue_index(all, catalogue->count, arena);
	catalogue->errors.count = errors.count;
	catalogue->errors.items = vec_give(&errors, sizeof(char *), arena);
	return catalogue;
}

/* Whether two neighbouring characters are in one word. */
static bool catalogue_is_inside(char before, char behind)
{
	return isalnum((unsigned char)before) && isalnum((unsigned char)behind);
}

/* Whether a message begins here, or goes on after a prefix: "[TOTEM ] ", "ERROR: ". */
static bool catalogue_is_clause(const char *text, size_t at)
{
	at = slice_trim_right((struct slice){ text, at }, " ").len;
	return at == 0 || text[at - 1] == ':' || text[at - 1] == ']';
}

/* Text between two gaps. */
struct catalogue_piece {
	const char *s;
	size_t len;
	bool is_first; /* it must begin where a word does … */
	bool begins; /* … or a clause */
	bool is_last; /* it must end where a word does */
};

/* Returns the position of a piece in a text from `at` on, whatever the case of letters; SIZE_MAX: not found. */
static size_t catalogue_find_piece(const struct catalogue_query *query, size_t at,
				   const struct catalogue_piece *piece)
{
	const char *text = query->text;
	if (piece->len == 0)
		return piece->is_last ? query->len : at;
	const int first = *piece->s | 0x20;
	for (; at + piece->len <= query->len; at++) {
		size_t end = at + piece->len;
		if ((text[at] | 0x20) == first &&
		    strncasecmp(text + at, piece->s, piece->len) == 0 &&
		    !(piece->is_first && at > 0 && catalogue_is_inside(text[at - 1], text[at])) &&
		    !(piece->begins && !catalogue_is_clause(text, at)) &&
		    !(piece->is_last && end < query->len &&
		      catalogue_is_inside(text[end - 1], text[end])))
			return at;
	}
	for (; query->is_cut && piece->is_last && at + CATALOGUE_DISTINCT <= query->len; at++) {
		if (strncasecmp(text + at, piece->s, query->len - at) == 0)
			return at;
	}
	return SIZE_MAX;
}

static bool catalogue_is_named(const struct catalogue_part *part, const char *name)
{
	return slice_is((struct slice){ part->name, part->name_len }, name);
}

/* A name is one word, although the message may have others before or after it. */
static void catalogue_trim_part(struct catalogue_part *part, bool is_first, bool is_last)
{
	static const char *const one_word[] = { "node", "resource", "key", "user", NULL };
	size_t word = 0;
	if (catalogue_is_named(part, "parameter")) {
		while (word < part->len &&
		       (isalnum((unsigned char)part->s[word]) || strchr("_-.", part->s[word])))
			word++;
		part->len = word;
		return;
	}
	if (!slice_is_one_of((struct slice){ part->name, part->name_len }, one_word) &&
	    !(is_first && catalogue_is_named(part, "unit")))
		return;
	const char *blank = is_first ? memrchr(part->s, ' ', part->len) : NULL;
	if (blank != NULL) {
		part->len -= (size_t)(blank + 1 - part->s);
		part->s = blank + 1;
	}
	if (!is_last)
		return;
	word = slice_before((struct slice){ part->s, part->len }, " ").len;
	while (word > 0 && strchr(":,.!", part->s[word - 1]) != NULL)
		word--;
	part->len = word;
}

static bool catalogue_match(const struct catalogue_text *text, const struct catalogue_query *query,
			    struct catalogue_part *parts)
{
	struct catalogue_gap gap = { .behind = text->pattern };
	size_t count = 0;
	size_t at = 0; /* after the last piece that was found */
	while (gap.behind != NULL) {
		const struct catalogue_gap next = catalogue_find_gap(gap.behind);
		const bool is_first = gap.behind == text->pattern;
		const struct catalogue_piece piece = { gap.behind, next.before, is_first,
						       is_first && text->begins,
						       next.behind == NULL };
		size_t found = catalogue_find_piece(query, at, &piece);
		if (found == SIZE_MAX)
			return false;
		if (!is_first && count < CATALOGUE_PARTS_MAX) {
			parts[count] = (struct catalogue_part){ gap.name, gap.name_len,
								query->text + at, found - at };
			catalogue_trim_part(&parts[count++], at == 0,
					    piece.is_last && piece.len == 0);
		}
		at = found + next.before;
		gap = next;
	}
	return true;
}

/* Whether a list of words ("kernel pacemaker-*") has this name, or the part after its last colon. */
static bool catalogue_has_name(const char *words, const char *name, size_t len)
{
	const char *colon = name == NULL ? NULL : memrchr(name, ':', len);
	while (name != NULL && *words != '\0') {
		size_t word = strcspn(words, " ");
		bool is_whole = colon == NULL || memchr(words, ':', word) != NULL;
		const char *with = is_whole ? name : colon + 1;
		size_t with_len = (size_t)(name + len - with);
		if (words[word - 1] == '*'
			    ? word - 1 <= with_len && memcmp(words, with, word - 1) == 0
			    : word == with_len && memcmp(words, with, word) == 0)
			return true;
		words += word + strspn(words + word, " ");
	}
	return false;
}

#define PACEMAKER "pacemaker"

/* These log what users have typed, or are never a tag of another program. */
#define QUOTING_PROGRAMS \
	"pacemaker* corosync kernel systemd sshd* sudo su CRON crond audit* ansible*"

static bool catalogue_is_pacemakers(const struct catalogue_row *row)
{
	return text_has_prefix(row->program, PACEMAKER);
}

static bool catalogue_has_program(const struct catalogue_row *row,
				  const struct catalogue_query *query)
{
	if (catalogue_is_pacemakers(row) &&
	    slice_is((struct slice){ query->program, query->program_len }, PACEMAKER))
		return true;
	return catalogue_has_name(row->program, query->program, query->program_len);
}

static bool catalogue_fits_failure(const struct catalogue_row *row,
				   const struct catalogue_query *query)
{
	char code[16];
	if (row->operation != NULL && query->operation != NULL &&
	    !text_has_word(row->operation, query->operation))
		return false;
	if (row->code == NULL || query->code < 0)
		return true;
	snprintf(code, sizeof(code), "%" PRId32, query->code);
	return text_has_word(row->code, code);
}

static bool catalogue_is_from(const struct catalogue_row *row, const struct catalogue_query *query)
{
	return (row->agent == NULL ||
		catalogue_has_name(row->agent, query->agent,
				   query->agent == NULL ? 0 : strlen(query->agent))) &&
	       (row->program == NULL || catalogue_has_program(row, query));
}

static bool catalogue_is_for_any_agent(const struct catalogue_row *row)
{
	return text_is_choice("*|ocf:*", row->agent);
}

/* Whether a text may claim a message if it matches. The less is known about the sender, the more the words have to prove. Only the
 * author of a site's row knows how distinct it is. */
static bool catalogue_may_claim(const struct catalogue_text *text,
				const struct catalogue_query *query)
{
	const struct catalogue_row *row = text->row;
	const bool is_named = query->sender <= CATALOGUE_LOGGED;
	if ((query->only_clues && row->clue == NULL) || !catalogue_fits_failure(row, query))
		return false;
	if (query->sender == CATALOGUE_EXIT_REASON || row->is_sites)
		return !is_named || catalogue_is_from(row, query);
	if (catalogue_is_for_any_agent(row))
		return (query->agent != NULL || query->sender == CATALOGUE_SOME_AGENT) &&
		       text->words >= CATALOGUE_DISTINCT &&
		       (row->operation == NULL || query->operation != NULL);
	if (is_named || (row->agent == NULL && row->program == NULL))
		return catalogue_is_from(row, query);
	if (row->code != NULL && query->code < 0)
		return false;
	if (text->words >= CATALOGUE_UNIQUE)
		return true;
	/* A whole message: "Quorum lost", and "failed" as the state of a systemd unit. */
	return text->words == query->len &&
	       (query->sender == CATALOGUE_SOME_AGENT || strchr(text->pattern, ' ') != NULL);
}

/* A row with the name of the agent or program has priority over one with "NAME*", then comes "*", then a row without a name. */
static unsigned catalogue_rank(const struct catalogue_row *row)
{
	const char *name = text_or(row->agent, row->program);
	unsigned knows = name == NULL                ? 0
			 : strcmp(name, "*") == 0    ? 1
			 : strchr(name, '*') != NULL ? 2
						     : 3;
	return knows * 2 + row->is_sites;
}

/* The kind of failures with this exit code, whatever the agent says; NULL: there is none. */
static const struct catalogue_row *catalogue_find_code(const struct catalogue *catalogue,
						       const struct catalogue_query *query)
{
	for (size_t i = 0; query->agent != NULL && query->code > 0 && i < catalogue->count; i++) {
		const struct catalogue_row *row = &catalogue->rows[i];
		if (row->texts.count == 0 && row->code != NULL && catalogue_is_from(row, query) &&
		    catalogue_fits_failure(row, query))
			return row;
	}
	return NULL;
}

/* Makes a text that matches the result, unless that is better. Returns false for a tie between two senders. */
static bool catalogue_choose(struct catalogue_found *found, const struct catalogue_text *text,
			     const struct catalogue_part *parts)
{
	const struct catalogue_row *best = found->row;
	const int order =
		best == NULL ? 1 : (int)catalogue_rank(text->row) - (int)catalogue_rank(best);
	const bool is_rival = order == 0 && text->row != best;
	const bool is_tie = is_rival && text->words == found->words &&
			    !(catalogue_is_pacemakers(best) && catalogue_is_pacemakers(text->row));
	if (order < 0 || (order == 0 && text->words <= found->words)) {
		if (is_rival)
			found->rival = text->row;
		return !is_tie;
	}
	if (order > 0 || is_rival)
		found->rival = is_rival ? best : NULL;
	found->row = text->row;
	found->text = text->pattern;
	found->words = text->words;
	memcpy(found->parts, parts, sizeof(found->parts));
	return true;
}

/* "SC", "S*", or "SC <NOSRV>" with a text that precedes the state. */
static bool catalogue_match_state(const char *pattern, const char *message, const char *state)
{
	if (pattern[0] != state[0] || (pattern[1] != '*' && pattern[1] != state[1]))
		return false;
	const char *text = pattern + TERMINATION_LEN + strspn(pattern + TERMINATION_LEN, " ");
	return memmem(message, (size_t)(state - message), text, strlen(text)) != NULL;
}

static void catalogue_search_states(const struct catalogue_index *index,
				    const struct catalogue_query *query,
				    struct catalogue_found *found)
{
	static const struct catalogue_part no_parts[CATALOGUE_PARTS_MAX];
	if (query->sender != CATALOGUE_ANYONE &&
	    !catalogue_has_name("haproxy*", query->program, query->program_len))
		return;
	const char *state = query->len == 0 ? NULL : termination_find(query->text, query->len);
	for (size_t i = 0; state != NULL && i < index->state_count; i++) {
		const struct catalogue_text *text = &index->states[i];
		if (catalogue_match_state(text->pattern, query->text, state) &&
		    catalogue_may_claim(text, query))
			catalogue_choose(found, text, no_parts);
	}
	/* "S*" is meant to yield to "SC". */
	found->rival = NULL;
}

/* Returns false if the best text is that of several senders. */
static bool catalogue_search(const struct catalogue *catalogue, const struct catalogue_query *query,
			     struct catalogue_found *found)
{
	const char *tied = NULL;
	struct windows_search search = { .index = catalogue->index->windows,
					 .text = query->text,
					 .len = query->len };
	*found = (struct catalogue_found){ 0 };
	catalogue_search_states(catalogue->index, query, found);
	for (uint32_t at; windows_next(&search, &at);) {
		const struct catalogue_text *text = &catalogue->index->texts[at];
		const bool is_suspect = text->row->role == CATALOGUE_SUSPECT;
		if (text->pattern == found->text || (is_suspect && found->is_suspect) ||
		    !catalogue_may_claim(text, query))
			continue;
		struct catalogue_part parts[CATALOGUE_PARTS_MAX] = { 0 };
		if (!catalogue_match(text, query, parts))
			continue;
		found->is_suspect |= is_suspect;
		found->has_clue |= text->row->clue != NULL;
		if (!is_suspect && !catalogue_choose(found, text, parts))
			tied = found->text;
	}
	return tied == NULL || tied != found->text;
}

/* Whether a line's program may be only a log tag or a container's name. */
static bool catalogue_is_under_tag(const struct catalogue_query *query)
{
	return query->sender == CATALOGUE_LOGGED && query->agent == NULL && !query->only_clues &&
	       query->program_len > 0 &&
	       !catalogue_has_name(QUOTING_PROGRAMS, query->program, query->program_len);
}

static void catalogue_search_by_text(const struct catalogue *catalogue,
				     struct catalogue_query query, struct catalogue_found *found)
{
	struct catalogue_found other = { 0 };
	query.sender = CATALOGUE_ANYONE;
	if (query.is_request)
		catalogue_search_states(catalogue->index, &query, &other);
	else if (!catalogue_search(catalogue, &query, &other))
		return;
	if (other.row != NULL && other.row->program != NULL && other.words >= CATALOGUE_UNIQUE)
		*found = other;
}

#define SCREEN_WIDTH_MAX 300

/* The length of the mark with which less or systemctl ends a line that it has cut, or 0. */
static size_t catalogue_measure_cut_mark(const struct catalogue_query *query)
{
	static const char *const marks[] = { ">", "\u2026" };
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		const size_t len = strlen(marks[i]);
		if (query->len > len && memcmp(query->text + query->len - len, marks[i], len) == 0)
			return memchr(query->text, '<', query->len) == NULL ? len : 0;
	}
	return 0;
}

/* The index has only whole texts. What is left of the message must fit a single row. */
static void catalogue_search_cut(const struct catalogue *catalogue, struct catalogue_query query,
				 struct catalogue_found *found)
{
	struct catalogue_found only = { 0 };
	const size_t mark = catalogue_measure_cut_mark(&query);
	if (mark == 0 || query.len > SCREEN_WIDTH_MAX || query.only_clues)
		return;
	query.len -= mark;
	query.is_cut = true;
	if (catalogue_is_under_tag(&query))
		query.sender = CATALOGUE_ANYONE;
	for (size_t i = 0; i < catalogue->index->text_count; i++) {
		const struct catalogue_text *text = &catalogue->index->texts[i];
		struct catalogue_part parts[CATALOGUE_PARTS_MAX] = { 0 };
		if (text->row->role == CATALOGUE_SUSPECT || !catalogue_may_claim(text, &query) ||
		    !catalogue_match(text, &query, parts))
			continue;
		if (only.row != NULL && only.row != text->row)
			return;
		catalogue_choose(&only, text, parts);
	}
	if (only.row != NULL)
		*found = only;
}

/* An error further into a message is ignored. */
#define CAUSE_MAX_BYTES 1024

static enum reason_kind catalogue_classify(const struct catalogue_row *row, const char *text)
{
	const enum reason_kind kind = same_text(row->kind, "failed-connection")
					      ? error_text_connection_kind(text)
					      : REASON_UNKNOWN;
	return kind != REASON_UNKNOWN ? kind : error_text_kind(text);
}

/* The kind "because-REASON" for an error that the message has, and its row's text has not. The
 * diagnosis of a running cluster reads errors with the same functions, so the two agree. */
static const struct catalogue_row *catalogue_find_cause(const struct catalogue *catalogue,
							const struct catalogue_query *query,
							const struct catalogue_found *found)
{
	const struct catalogue_row *row = found->row;
	char text[CAUSE_MAX_BYTES];
	if (row->role != CATALOGUE_FAULT || row->is_sites || query->is_request || query->only_clues)
		return NULL;
	snprintf(text, sizeof(text), "%.*s", (int)MIN(query->len, sizeof(text) - 1), query->text);
	const enum reason_kind kind = catalogue_classify(row, text);
	if (kind == REASON_UNKNOWN || kind == catalogue_classify(row, found->text))
		return NULL;
	snprintf(text, sizeof(text), "because-%s", reason_kind_word(kind));
	for (size_t i = catalogue->count; i-- > 0;) {
		const struct catalogue_row *cause = &catalogue->rows[i];
		if (cause->texts.count == 0 && cause->means != NULL && same_text(cause->kind, text))
			return cause;
	}
	return NULL;
}

bool catalogue_find(const struct catalogue *catalogue, const struct catalogue_query *query,
		    struct catalogue_found *found)
{
	/* Apache and nginx have the same words, but not the same steps: only a row for anyone is safe then. */
	if (!catalogue_search(catalogue, query, found) && query->sender > CATALOGUE_LOGGED) {
		const struct catalogue_query any = { .sender = CATALOGUE_LOGGED,
						     .agent = query->sender == CATALOGUE_SOME_AGENT
								      ? ""
								      : NULL,
						     .operation = query->operation,
						     .code = -1,
						     .text = query->text,
						     .len = query->len };
		catalogue_search(catalogue, &any, found);
	}
	const bool is_general =
		found->row == NULL || (found->row->program == NULL && !found->row->is_sites);
	if (is_general && catalogue_is_under_tag(query))
		catalogue_search_by_text(catalogue, *query, found);
	if (found->row == NULL && !query->is_request)
		catalogue_search_cut(catalogue, *query, found);
	if (found->row == NULL)
		found->row = catalogue_find_code(catalogue, query);
	else
		found->cause = catalogue_find_cause(catalogue, query, found);
	return found->row != NULL;
}

const char *catalogue_text_of(const struct catalogue *catalogue, const struct catalogue_row *row,
			      const char *message)
{
	const struct catalogue_query query = { .text = message, .len = strlen(message) };
	struct windows_search search = { .index = catalogue->index->windows,
					 .text = query.text,
					 .len = query.len };
	for (uint32_t at; windows_next(&search, &at);) {
		const struct catalogue_text *text = &catalogue->index->texts[at];
		struct catalogue_part parts[CATALOGUE_PARTS_MAX];
		if (text->row == row && catalogue_match(text, &query, parts))
			return text->pattern;
	}
	const char *state = termination_find(query.text, query.len);
	for (size_t i = 0; state != NULL && i < row->line_count; i++) {
		const struct catalogue_line *line = &row->lines[i];
		if (line->field == ROW_STATE && catalogue_match_state(line->value, message, state))
			return line->value;
	}
	return NULL;
}

static const char *const *shared_dirs;

void catalogue_share(const char *const *dirs)
{
	shared_dirs = dirs;
}

const struct catalogue *catalogue_shared(void)
{
	static const char *const none[] = { NULL };
	static struct arena *volatile arena; /* leak checkers find it here */
	static const struct catalogue *shared;
	if (shared != NULL)
		return shared;
	arena = arena_new();
	shared = catalogue_read(shared_dirs == NULL ? none : shared_dirs, arena);
	for (size_t i = 0; i < shared->errors.count; i++)
		log_warning("%s", shared->errors.items[i]);
	return shared;
}
