/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "catalogue/catalogue.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/log.h"
#include "base/map.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "catalogue/windows.h"
#include "files/decode.h"
#include "files/folder_files.h"
#include "files/whole_file.h"

/* Reads the files of the catalogue, and finds messages in it. A file has rows of lines "FIELD: VALUE", with an empty line
 * between them. */

/* A place in a text where the messages differ: "{}", or "{NAME}" with a name of small letters, digits, "-" and "_". */
struct catalogue_gap {
	size_t before; /* bytes before it, or of the whole text */
	const char *name;
	size_t name_len;
	const char *behind; /* the text after it; NULL: there is no gap */
};

#define FILE_MAX_BYTES (16 << 20)

/* How a value is stored. */
enum field_kind {
	FIELD_TEXT, /* a single text */
	FIELD_TEXTS, /* each line adds one */
	FIELD_STEP,
	FIELD_SPAN, /* a duration, in milliseconds */
};

static const struct field {
	const char *name;
	enum field_kind kind;
	size_t to; /* the member, or the kind of step */
} fields[] = {
#define MEMBER(name) offsetof(struct catalogue_row, name)
	{ "agent", FIELD_TEXT, MEMBER(agent) },
	{ "program", FIELD_TEXT, MEMBER(program) },
	{ "operation", FIELD_TEXT, MEMBER(operation) },
	{ "code", FIELD_TEXT, MEMBER(code) },
	{ "text", FIELD_TEXTS, MEMBER(texts) },
	{ "kind", FIELD_TEXT, MEMBER(kind) },
	{ "parameter", FIELD_TEXT, MEMBER(parameter) },
	{ "means", FIELD_TEXT, MEMBER(means) },
	{ "explains", FIELD_TEXT, MEMBER(explains) },
	{ "lasts", FIELD_SPAN, MEMBER(lasts_ms) },
	{ "look", FIELD_STEP, CATALOGUE_LOOK },
	{ "change", FIELD_STEP, CATALOGUE_CHANGE },
	{ "advice", FIELD_STEP, CATALOGUE_ADVICE },
	{ "example", FIELD_TEXTS, MEMBER(examples) },
#undef MEMBER
};

struct reader {
	struct arena *arena;
	struct vec *rows;
	struct vec *errors;
	const char *path;
	unsigned line;
	struct catalogue_row row;
	unsigned row_line; /* 0: between rows */
	bool is_bad; /* a mistake in the row was reported already */
	bool is_sites;
};

static void PRINTF_LIKE(3, 4) catalogue_error(struct reader *r, unsigned line, const char *fmt, ...)
{
	char text[512];
	TEXT_FORMAT(text, fmt);
	const char *error = arena_printf(r->arena, "%s:%u: %s", r->path, line, text);
	if (!r->is_bad)
		VEC_PUSH(r->errors, const char *, error);
	r->is_bad = true;
}

/* A copy of two arrays, one after the other. Lists are short, so each new item copies them. */
static void *catalogue_concat(struct arena *arena, const void *a, size_t a_count, const void *b,
			      size_t b_count, size_t size)
{
	char *all = arena_array(arena, a_count + b_count, size);
	if (a_count > 0)
		memcpy(all, a, a_count * size);
	if (b_count > 0)
		memcpy(all + a_count * size, b, b_count * size);
	return all;
}

static void catalogue_add_text(struct reader *r, struct catalogue_texts *texts, const char *value)
{
	texts->items =
		catalogue_concat(r->arena, texts->items, texts->count, &value, 1, sizeof(value));
	texts->count++;
}

/* Appends steps to those of a row. Of each sort, the first step whose names are all known is used. */
static void catalogue_add_steps(struct catalogue_row *row, const struct catalogue_step *steps,
				size_t count, struct arena *arena)
{
	row->steps =
		catalogue_concat(arena, row->steps, row->step_count, steps, count, sizeof(*steps));
	row->step_count += count;
}

static void catalogue_read_field(struct reader *r, const char *name, size_t name_len,
				 const char *value)
{
	const struct field *field = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(fields) && field == NULL; i++) {
		if (strlen(fields[i].name) == name_len &&
		    memcmp(fields[i].name, name, name_len) == 0)
			field = &fields[i];
	}
	if (field == NULL) {
		catalogue_error(r, r->line, "there is no field \"%.*s\"", (int)name_len, name);
		return;
	}
	if (*value == '\0') {
		catalogue_error(r, r->line, "%s has no value", field->name);
		return;
	}
	char *member = (char *)&r->row + field->to;
	const struct catalogue_step step = { (enum catalogue_step_kind)field->to, value };
	if (field->kind == FIELD_STEP)
		catalogue_add_steps(&r->row, &step, 1, r->arena);
	else if (field->kind == FIELD_SPAN && !num_duration_ms(value, (int64_t *)(void *)member))
		catalogue_error(r, r->line, "\"%s\" is no duration, such as 30s or 2min", value);
	else if (field->kind == FIELD_SPAN)
		return;
	else if (field->kind == FIELD_TEXTS)
		catalogue_add_text(r, (struct catalogue_texts *)(void *)member, value);
	else if (*(const char **)(void *)member != NULL)
		catalogue_error(r, r->line, "%s is given twice", field->name);
	else
		*(const char **)(void *)member = value;
}

static struct catalogue_gap catalogue_find_gap(const char *text)
{
	for (const char *open = strchr(text, '{'); open != NULL; open = strchr(open + 1, '{')) {
		size_t len = strspn(open + 1, "abcdefghijklmnopqrstuvwxyz0123456789-_");
		if (open[1 + len] == '}')
			return (struct catalogue_gap){ (size_t)(open - text), open + 1, len,
						       open + len + 2 };
	}
	return (struct catalogue_gap){ .before = strlen(text) };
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

static void catalogue_end_row(struct reader *r)
{
	const struct catalogue_row *row = &r->row;
	if (r->row_line == 0)
		return;
	for (size_t i = 0; i < row->texts.count; i++) {
		if (catalogue_longest_part(row->texts.items[i]).len < WINDOW_MIN)
			catalogue_error(r, r->row_line,
					"the text \"%s\" needs %d characters in a row",
					row->texts.items[i], WINDOW_MIN);
	}
	if (row->texts.count == 0 && row->kind == NULL)
		catalogue_error(r, r->row_line, "a row needs a text, or a kind that it describes");
	else if (row->kind == NULL && row->means == NULL && row->step_count == 0)
		catalogue_error(r, r->row_line, "a row needs a kind, a meaning or a step");
	if (!r->is_bad) {
		r->row.origin = arena_printf(r->arena, "%s:%u", r->path, r->row_line);
		r->row.is_sites = r->is_sites;
		VEC_PUSH(r->rows, struct catalogue_row, r->row);
	}
	r->row = (struct catalogue_row){ 0 };
	r->row_line = 0;
	r->is_bad = false;
}

static void catalogue_read_line(struct reader *r, const char *line, size_t len)
{
	while (len > 0 && isspace((unsigned char)line[len - 1]))
		len--;
	if (len == 0) {
		catalogue_end_row(r);
		return;
	}
	if (*line == '#')
		return;
	if (r->row_line == 0)
		r->row_line = r->line;
	const char *colon = memchr(line, ':', len);
	if (colon == NULL) {
		catalogue_error(r, r->line, "expected \"FIELD: VALUE\"");
		return;
	}
	const char *value = colon + 1;
	while (value < line + len && isspace((unsigned char)*value))
		value++;
	const char *copy = arena_strndup(r->arena, value, (size_t)(line + len - value));
	if (memchr(line, '\0', len) != NULL || !text_is_clean(copy))
		catalogue_error(r, r->line, "the value has characters that are not text");
	else
		catalogue_read_field(r, line, (size_t)(colon - line), copy);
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
	for (size_t at = 0; at < text.len;) {
		const char *end = memchr(text.data + at, '\n', text.len - at);
		size_t len = (end == NULL ? text.len : (size_t)(end - text.data)) - at;
		r.line++;
		catalogue_read_line(&r, text.data + at, len);
		at += len + 1;
	}
	catalogue_end_row(&r);
	bytes_done(&text);
}

#define ENDING ".messages"

struct catalogue_text {
	const char *pattern;
	size_t words; /* its length without the gaps */
	const struct catalogue_row *row;
};

struct catalogue_index {
	const struct windows *windows;
	const struct catalogue_text *texts;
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

static const struct catalogue_index *catalogue_index(const struct catalogue_row *rows, size_t count,
						     struct arena *arena)
{
	struct vec texts = { 0 };
	struct vec words = { 0 };
	for (size_t i = 0; i < count; i++) {
		for (size_t k = 0; k < rows[i].texts.count; k++) {
			const char *pattern = rows[i].texts.items[k];
			struct windows_word word = catalogue_longest_part(pattern);
			word.owner = (uint32_t)texts.count;
			VEC_PUSH(&words, struct windows_word, word);
			VEC_ADD(&texts, struct catalogue_text, pattern,
				catalogue_count_words(pattern), &rows[i]);
		}
	}
	struct catalogue_index *index = arena_alloc(arena, sizeof(*index));
	index->windows = windows_new(words.items, words.count, arena);
	index->texts = vec_give(&texts, sizeof(struct catalogue_text), arena);
	vec_done(&words);
	return index;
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
			VEC_PUSH(errors, const char *,
				 arena_printf(arena, "%s: the kind \"%s\" is described nowhere",
					      row->origin, row->kind));
			row->texts.count = 0;
			continue;
		}
		row->means = text_or(row->means, rows[at].means);
		catalogue_add_steps(row, rows[at].steps, rows[at].step_count, arena);
	}
	map_done(&kinds);
}

const struct catalogue *catalogue_read(const char *const *folders, struct arena *arena)
{
	struct catalogue *catalogue = arena_alloc(arena, sizeof(*catalogue));
	struct vec rows = { 0 };
	struct vec errors = { 0 };
	for (; *folders != NULL; folders++) {
		struct error err;
		if (access(*folders, F_OK) != 0)
			continue;
		const char *const *paths = folder_files(*folders, ENDING, arena, &err);
		if (paths == NULL)
			VEC_PUSH(&errors, const char *, arena_strdup(arena, err.text));
		for (; paths != NULL && *paths != NULL; paths++)
			catalogue_read_file(*paths, folders[1] == NULL, &rows, &errors, arena);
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

/* Returns the position of a piece in a text from `at` on, whatever the case of letters; SIZE_MAX: not found. The first
 * piece must begin, and the last one end, where a word does. */
static size_t catalogue_find_piece(const struct catalogue_said *said, size_t at, const char *piece,
				   size_t len, bool is_first, bool is_last)
{
	const char *text = said->text;
	for (; at + len <= said->len; at++) {
		size_t end = at + len;
		if (tolower((unsigned char)text[at]) == tolower((unsigned char)*piece) &&
		    strncasecmp(text + at, piece, len) == 0 &&
		    !(is_first && at > 0 && catalogue_is_inside(text[at - 1], text[at])) &&
		    !(is_last && end < said->len && catalogue_is_inside(text[end - 1], text[end])))
			return at;
	}
	return SIZE_MAX;
}

/* The name of a parameter is one word, though the message may go on behind it. */
static size_t catalogue_part_len(const struct catalogue_gap *gap, const char *text, size_t len)
{
	static const char name[] = "parameter";
	size_t word = 0;
	if (gap->name_len != strlen(name) || memcmp(gap->name, name, strlen(name)) != 0)
		return len;
	while (word < len && (isalnum((unsigned char)text[word]) || strchr("_-.", text[word])))
		word++;
	return word;
}

static bool catalogue_match(const char *pattern, const struct catalogue_said *said,
			    struct catalogue_part *parts)
{
	struct catalogue_gap gap = { .behind = pattern };
	size_t count = 0;
	size_t at = 0; /* after the last piece that was found */
	while (gap.behind != NULL) {
		const char *piece = gap.behind;
		struct catalogue_gap next = catalogue_find_gap(piece);
		bool is_last = next.behind == NULL;
		size_t found = next.before > 0 ? catalogue_find_piece(said, at, piece, next.before,
								      piece == pattern, is_last)
			       : is_last       ? said->len
					       : at;
		if (found == SIZE_MAX)
			return false;
		if (piece != pattern && count < CATALOGUE_PARTS_MAX)
			parts[count++] =
				(struct catalogue_part){ gap.name, gap.name_len, said->text + at,
							 catalogue_part_len(&gap, said->text + at,
									    found - at) };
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

static bool catalogue_is_from(const struct catalogue_row *row, const struct catalogue_said *said)
{
	char code[16];
	if (said->is_anyones)
		return row->program == NULL || said->program == NULL ||
		       !catalogue_has_name(row->program, said->program, said->program_len);
	if (row->code != NULL)
		snprintf(code, sizeof(code), "%" PRId32, said->code);
	return (row->agent == NULL ||
		catalogue_has_name(row->agent, said->agent,
				   said->agent == NULL ? 0 : strlen(said->agent))) &&
	       (row->program == NULL ||
		catalogue_has_name(row->program, said->program, said->program_len)) &&
	       (row->operation == NULL || said->operation == NULL ||
		text_has_word(row->operation, said->operation)) &&
	       (row->code == NULL || said->code < 0 || text_has_word(row->code, code));
}

/* A row with the name of the agent or program has priority over one with "NAME*", then comes "*", then a row without a name. */
static unsigned catalogue_rank(const struct catalogue_row *row)
{
	const char *name = row->agent != NULL ? row->agent : row->program;
	unsigned knows = name == NULL                ? 0
			 : strcmp(name, "*") == 0    ? 1
			 : strchr(name, '*') != NULL ? 2
						     : 3;
	return knows * 2 + row->is_sites;
}

/* The kind of failures with this exit code, whatever the agent says; NULL: there is none. */
static const struct catalogue_row *catalogue_find_code(const struct catalogue *catalogue,
						       const struct catalogue_said *said)
{
	for (size_t i = 0; said->agent != NULL && said->code > 0 && i < catalogue->count; i++) {
		const struct catalogue_row *row = &catalogue->rows[i];
		if (row->texts.count == 0 && row->code != NULL && catalogue_is_from(row, said))
			return row;
	}
	return NULL;
}

bool catalogue_find(const struct catalogue *catalogue, const struct catalogue_said *said,
		    struct catalogue_found *found)
{
	const struct catalogue_text *best = NULL;
	struct windows_search search = { .index = catalogue->index->windows,
					 .text = said->text,
					 .len = said->len };
	uint32_t at;
	found->rival = NULL;
	while (windows_next(&search, &at)) {
		const struct catalogue_text *text = &catalogue->index->texts[at];
		struct catalogue_part parts[CATALOGUE_PARTS_MAX] = { 0 };
		unsigned rank = catalogue_rank(text->row);
		if (text == best || (best != NULL && rank < catalogue_rank(best->row)) ||
		    !catalogue_is_from(text->row, said) ||
		    !catalogue_match(text->pattern, said, parts))
			continue;
		bool is_equal = best != NULL && rank == catalogue_rank(best->row);
		bool is_better = !is_equal || text->words > best->words;
		if (!is_equal)
			found->rival = NULL;
		else if (text->row != best->row)
			found->rival = is_better ? best->row : text->row;
		if (is_better) {
			best = text;
			memcpy(found->parts, parts, sizeof(parts));
		}
	}
	if (best == NULL)
		memset(found->parts, 0, sizeof(found->parts));
	found->row = best == NULL ? catalogue_find_code(catalogue, said) : best->row;
	return found->row != NULL;
}

static const char *const *shared_folders;

void catalogue_share(const char *const *folders)
{
	shared_folders = folders;
}

const struct catalogue *catalogue_shared(void)
{
	static const char *const none[] = { NULL };
	static struct arena *volatile arena; /* leak checkers find it here */
	static const struct catalogue *shared;
	if (shared != NULL)
		return shared;
	arena = arena_new();
	shared = catalogue_read(shared_folders == NULL ? none : shared_folders, arena);
	for (size_t i = 0; i < shared->errors.count; i++)
		log_warning("%s", shared->errors.items[i]);
	return shared;
}
