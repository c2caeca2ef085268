/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Preprocesses keepalived.conf: expands includes, $NAME parameters and @host conditions. */

#include "model/network/keepalived_lines.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"

#define BLANKS " \t"

/* Parameters and includes can refer to themselves, so their nesting and their total are limited. */
#define DEPTH_MAX    16
#define EXPANDED_MAX ((size_t)8 << 20)
#define INCLUDES_MAX 1000

struct expansion {
	const struct keepalived_input *input;
	struct arena *arena;
	struct bytes out;
	struct map names; /* of parameters, to indices into `values` */
	struct vec values; /* const char * */
	struct map known_ids;
	struct vec ids;
	bool has_negation;
	size_t expanded; /* bytes */
	size_t includes;
};

/* Where a line is from. */
struct origin {
	const char *directory;
	int depth;
};

static void keepalived_lines_read_file(struct expansion *e, const struct keepalived_file *file,
				       int depth);

bool keepalived_lines_is_include(const char *word)
{
	return text_is_choice("include|includer|includem|includew|includeb|includea", word);
}

static size_t keepalived_lines_name_len(const char *text)
{
	size_t len = 0;
	while (isalnum((unsigned char)text[len]) || text[len] == '_')
		len++;
	return len;
}

/* Cuts off the comment, and the blanks at both ends. */
static char *keepalived_lines_trim(char *line)
{
	bool in_quotes = false;
	size_t len = 0;
	line += strspn(line, BLANKS);
	for (; line[len] != '\0' && (in_quotes || strchr("#!", line[len]) == NULL); len++)
		in_quotes = in_quotes != (line[len] == '"');
	len = slice_trim_right((struct slice){ line, len }, SLICE_WHITESPACE).len;
	line[len] = '\0';
	return line;
}

/* The line without its "@host", or NULL if it is for other hosts. */
static char *keepalived_lines_select(struct expansion *e, char *line)
{
	if (line[0] != '@')
		return line;
	const bool is_negated = line[1] == '^';
	line += 1 + is_negated;
	const size_t len = strcspn(line, BLANKS);
	const char *id = arena_strndup(e->arena, line, len);
	if (map_add(&e->known_ids, id, 0))
		VEC_PUSH(&e->ids, const char *, id);
	e->has_negation = e->has_negation || is_negated;
	if (same_text(id, e->input->id) == is_negated)
		return NULL;
	return line + len + strspn(line + len, BLANKS);
}

static void keepalived_lines_define(struct expansion *e, const char *name, const char *value)
{
	map_set(&e->names, name, e->values.count);
	VEC_PUSH(&e->values, const char *, value);
}

/* The length of "$NAME=" at the start of a line, or 0. */
static size_t keepalived_lines_definition_len(const char *line)
{
	const size_t len = line[0] == '$' ? keepalived_lines_name_len(line + 1) : 0;
	return len > 0 && line[1 + len] == '=' ? len + 2 : 0;
}

/* The value of the parameter at a "$", and its end there; NULL if it is not defined. */
static const char *keepalived_lines_look_up(const struct expansion *e, char *sign,
					    const struct origin *origin, char **end)
{
	const bool has_brace = sign[1] == '{';
	char *name = sign + 1 + has_brace;
	char *after = name + keepalived_lines_name_len(name);
	const char next = *after;
	if (has_brace && next != '}')
		return NULL;
	*after = '\0';
	const size_t at = map_get(&e->names, name);
	const bool is_directory = strcmp(name, "_PWD") == 0;
	*after = next;
	*end = after + has_brace;
	if (at != MAP_NONE)
		return ((const char **)e->values.items)[at];
	return is_directory && origin->directory[0] == '/' ? origin->directory : NULL;
}

/* Replaces each defined parameter once. NULL if the line has none. */
static char *keepalived_lines_substitute(struct expansion *e, char *line,
					 const struct origin *origin)
{
	struct bytes out = { 0 };
	char *copied = line;
	for (char *sign = line; e->expanded < EXPANDED_MAX && (sign = strchr(sign, '$')) != NULL;) {
		char *end = NULL;
		const char *value = keepalived_lines_look_up(e, sign, origin, &end);
		if (value == NULL) {
			sign++;
			continue;
		}
		bytes_append(&out, copied, (size_t)(sign - copied));
		bytes_append_string(&out, value);
		e->expanded += strlen(value) + 1;
		copied = sign = end;
	}
	if (copied == line)
		return NULL;
	bytes_append_string(&out, copied);
	e->expanded += strlen(line); /* each level of nesting copies the line again */
	char *result = arena_strndup(e->arena, text_or(out.data, ""), out.len);
	bytes_done(&out);
	return result;
}

/* False if the line is no include, or one that cannot be resolved. */
static bool keepalived_lines_include(struct expansion *e, const char *line,
				     const struct origin *origin)
{
	const size_t len = strcspn(line, BLANKS);
	if (e->input->find == NULL || !text_has_prefix(line, "include") ||
	    !keepalived_lines_is_include(arena_strndup(e->arena, line, len)) ||
	    strchr(line, '$') != NULL || e->expanded >= EXPANDED_MAX ||
	    ++e->includes > INCLUDES_MAX)
		return false;
	const char *name = line + len + strspn(line + len, BLANKS "\"");
	const char *pattern = arena_strndup(e->arena, name, strcspn(name, "\""));
	if (pattern[0] != '/')
		pattern = arena_printf(e->arena, "%s/%s", origin->directory, pattern);
	struct vec files = { 0 };
	bool is_whole = e->input->find(e->input->user, pattern, &files);
	VEC_FOREACH (const struct keepalived_file, file, &files) {
		e->expanded += strlen(file->text) + 1;
		if (e->expanded < EXPANDED_MAX)
			keepalived_lines_read_file(e, file, origin->depth + 1);
		else
			is_whole = false;
	}
	vec_done(&files);
	return is_whole;
}

/* keepalived expands a parameter where it is used, and reads the result as lines again. */
static void keepalived_lines_read_line(struct expansion *e, char *line, struct origin origin)
{
	line = keepalived_lines_select(e, line + strspn(line, BLANKS));
	if (line == NULL)
		return;
	const size_t len = keepalived_lines_definition_len(line);
	if (len > 0) {
		keepalived_lines_define(e, arena_strndup(e->arena, line + 1, len - 2),
					line + len + strspn(line + len, BLANKS));
		return;
	}
	const bool may_nest = origin.depth < DEPTH_MAX;
	char *rest = may_nest ? keepalived_lines_substitute(e, line, &origin) : NULL;
	if (rest == NULL && !(may_nest && keepalived_lines_include(e, line, &origin)))
		bytes_printf(&e->out, "%s\n", line);
	origin.depth++;
	while (rest != NULL)
		keepalived_lines_read_line(e, strsep(&rest, "\n"), origin);
}

static char *keepalived_lines_next(const struct expansion *e, char **rest)
{
	char *line = strsep(rest, "\n");
	if (e->input->as_written != NULL && (*rest != NULL || line[0] != '\0'))
		bytes_printf(e->input->as_written, "%s\n", line);
	return keepalived_lines_trim(line);
}

/* A definition continues while its lines end with a backslash. */
static char *keepalived_lines_join(const struct expansion *e, char *line, char **rest)
{
	const char *statement = line[0] == '@' ? line + strcspn(line, BLANKS) : line;
	if (keepalived_lines_definition_len(statement + strspn(statement, BLANKS)) == 0)
		return line;
	struct bytes all = { 0 };
	bytes_append_string(&all, line);
	while (*rest != NULL && all.data[all.len - 1] == '\\') {
		all.data[all.len - 1] = '\n';
		bytes_append_string(&all, keepalived_lines_next(e, rest));
	}
	line = arena_strndup(e->arena, all.data, all.len);
	bytes_done(&all);
	return line;
}

static void keepalived_lines_read_file(struct expansion *e, const struct keepalived_file *file,
				       int depth)
{
	const char *slash = file->path == NULL ? NULL : strrchr(file->path, '/');
	struct origin origin = { .directory = ".", .depth = depth };
	if (slash != NULL)
		origin.directory =
			arena_strndup(e->arena, file->path, (size_t)(slash - file->path));
	for (char *rest = arena_strdup(e->arena, file->text); rest != NULL;) {
		char *line = keepalived_lines_next(e, &rest);
		keepalived_lines_read_line(e, keepalived_lines_join(e, line, &rest), origin);
	}
}

struct keepalived_lines keepalived_lines_expand(const struct keepalived_input *input,
						struct arena *arena)
{
	struct expansion e = { .input = input, .arena = arena };
	if (input->id != NULL)
		keepalived_lines_define(&e, "_INSTANCE", input->id);
	bytes_append_string(&e.out, "");
	keepalived_lines_read_file(&e, &input->file, 0);
	struct keepalived_lines lines = { .text = arena_take(arena, &e.out),
					  .ids.count = e.ids.count,
					  .has_negation = e.has_negation };
	lines.ids.items = vec_give(&e.ids, sizeof(const char *), arena);
	map_done(&e.names);
	map_done(&e.known_ids);
	vec_done(&e.values);
	return lines;
}
