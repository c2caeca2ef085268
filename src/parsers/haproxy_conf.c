/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lexer for haproxy.cfg: quoting, environment variables and .if conditions. */

#include "parsers/haproxy_conf.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/tri.h"

/* HAProxy has the same limit for nested ".if". */
#define CONDITIONS_MAX 16

/* Each "setenv" can double a value, so variables may add only so much to the text: bytes at the
 * start, and for each byte that is read. */
#define EXPANSION_START  ((size_t)1 << 20)
#define EXPANSION_FACTOR 16

#define BLANKS " \t\r\n"

/* One level of ".if". */
struct branch {
	int8_t taken; /* whether this branch is used */
	int8_t done; /* whether this one or an earlier one is */
};

struct variable {
	const char *value; /* NULL: unset */
	bool is_known;
};

struct haproxy_conf {
	struct arena *arena;
	struct vec variables; /* struct variable */
	struct map names; /* to indexes into `variables` */
	bool whole; /* the environment is known: a variable that is not in it is empty */
	size_t expansion_room;
	bool has_guessed; /* the current word has an unknown variable */
	struct branch branches[CONDITIONS_MAX];
	size_t depth;
};

static void haproxy_conf_set_variable(struct haproxy_conf *conf, const char *name,
				      struct variable variable)
{
	map_set(&conf->names, name, conf->variables.count);
	VEC_PUSH(&conf->variables, struct variable, variable);
}

struct haproxy_conf *haproxy_conf_new(struct arena *arena, const char *environment, size_t len)
{
	assert(environment != NULL || len == 0);
	struct haproxy_conf *conf = xcalloc(1, sizeof(*conf));
	conf->arena = arena;
	conf->whole = environment != NULL;
	conf->expansion_room = EXPANSION_START;
	for (size_t at = 0; at < len; at += strnlen(environment + at, len - at) + 1) {
		char *value =
			arena_strndup(arena, environment + at, strnlen(environment + at, len - at));
		const char *name = strsep(&value, "=");
		if (value != NULL)
			haproxy_conf_set_variable(conf, name, (struct variable){ value, true });
	}
	return conf;
}

void haproxy_conf_free(struct haproxy_conf *conf)
{
	if (conf == NULL)
		return;
	vec_done(&conf->variables);
	map_done(&conf->names);
	free(conf);
}

static struct variable haproxy_conf_find_variable(const struct haproxy_conf *conf, const char *name)
{
	/* HAProxy sets these itself, at times that depend on its version. */
	const bool is_builtin = text_is_choice("HAPROXY_MWORKER|HAPROXY_LOCALPEER|HAPROXY_CFGFILES|"
					       "HAPROXY_STARTUP_VERSION|HAPROXY_BRANCH",
					       name);
	const size_t at = map_get(&conf->names, name);
	if (at == MAP_NONE)
		return (struct variable){ NULL, conf->whole && !is_builtin };
	const struct variable *all = conf->variables.items;
	return (struct variable){ all[at].value, all[at].is_known && !is_builtin };
}

const char *haproxy_conf_variable(const struct haproxy_conf *conf, const char *name)
{
	return haproxy_conf_find_variable(conf, name).value;
}

/* Appends the value of "$NAME", "${NAME}" or "${NAME-DEFAULT}"; returns the text after it. An
 * unknown variable without a default stays as it is written. */
static const char *haproxy_conf_expand(struct haproxy_conf *conf, const char *at,
				       struct bytes *word)
{
	const char *start = at++;
	bool braces = *at == '{';
	at += braces ? 1 : 0;
	size_t len = 0;
	while (isalnum((unsigned char)at[len]) || at[len] == '_')
		len++;
	const char *end = at + len;
	const char *otherwise = braces && *end == '-' ? end + 1 : NULL;
	size_t otherwise_len = otherwise == NULL ? 0 : strcspn(otherwise, "}$");
	end += otherwise == NULL ? 0 : otherwise_len + 1;
	if (len == 0 || (braces && *end != '}')) {
		bytes_append(word, start, 1);
		return start + 1;
	}
	end += braces ? 1 : 0;
	struct variable v = haproxy_conf_find_variable(conf, arena_strndup(conf->arena, at, len));
	const size_t size = v.value == NULL ? 0 : strnlen(v.value, conf->expansion_room);
	if (v.value != NULL && size == conf->expansion_room)
		v = (struct variable){ NULL, false };
	conf->expansion_room -= size;
	conf->has_guessed |= !v.is_known;
	if (v.value != NULL)
		bytes_append_string(word, v.value);
	else if (otherwise != NULL)
		bytes_append(word, otherwise, otherwise_len);
	else if (!v.is_known)
		bytes_append(word, start, (size_t)(end - start));
	return end;
}

/* Appends the character that a backslash sequence stands for; returns the text after it. If HAProxy does not know the
 * sequence, as "\\d" in a regular expression, the backslash stays. */
static const char *haproxy_conf_unescape(const char *at, bool quoted, struct bytes *word)
{
	static const char signs[] = "nrt \\#'\"";
	static const char stand_for[] = "\n\r\t \\#'\"";
	const char *sign = at[1] == '\0' ? NULL : strchr(signs, at[1]);
	int high = at[1] == 'x' ? num_hex(at[2]) : -1;
	int low = high < 0 ? -1 : num_hex(at[3]);
	if (low >= 0) {
		const char c = (char)(high * 16 + low);
		bytes_append(word, &c, 1);
		return at + 4;
	}
	if (sign != NULL)
		bytes_append(word, &stand_for[sign - signs], 1);
	else
		bytes_append(word, quoted && at[1] == '$' ? "$" : at, 1);
	return at + (sign != NULL || (quoted && at[1] == '$') ? 2 : 1);
}

/* Reads one word; returns the text after it. Outside of quotes only "${NAME}" is a variable, as in
 * addresses. Without `conf`, nothing is expanded. */
static const char *haproxy_conf_read_word(struct haproxy_conf *conf, const char *at,
					  struct bytes *word)
{
	char quote = '\0';
	bytes_reset(word);
	while (*at != '\0' && (quote != '\0' || strchr(BLANKS "#", *at) == NULL)) {
		if (*at == '\\' && quote != '\'') {
			at = haproxy_conf_unescape(at, quote == '"', word);
		} else if (quote == '\0' ? *at == '"' || *at == '\'' : *at == quote) {
			quote = quote == '\0' ? *at : '\0';
			at++;
		} else if (conf != NULL && *at == '$' &&
			   (quote == '"' || (quote == '\0' && at[1] == '{'))) {
			at = haproxy_conf_expand(conf, at, word);
		} else {
			bytes_append(word, at++, 1);
		}
	}
	return at;
}

size_t haproxy_conf_word_len(const char *text)
{
	struct bytes word = { 0 };
	const char *end = haproxy_conf_read_word(NULL, text, &word);
	bytes_done(&word);
	return (size_t)(end - text);
}

bool haproxy_conf_is_section(const char *word)
{
	return text_is_choice(
		"backend|frontend|listen|defaults|global|userlist|peers|resolvers|mailers|cache|"
		"program|http-errors|ring|fcgi-app|log-forward|log-profile|crt-store|traces|acme|"
		"namespace_list|healthcheck|dynamic-update",
		word);
}

/* Whether a placeholder begins here. A log format has short names, as in %ST%B, and an IPv6 address
 * only hex digits. */
static bool haproxy_conf_begins_placeholder(const char *at)
{
	const size_t name = strspn(at + 1, "ABCDEFGHIJKLMNOPQRSTUVWXYZ_");
	if (*at == ':')
		return name > strspn(at + 1, "ABCDEF") && at[1 + name] == '\0';
	if (*at == '%' || *at == '@')
		return at[1] == '@' || (name > 3 && at[1 + name] == *at);
	return isalpha((unsigned char)at[1]) || text_has_prefix_of("{{|{%|<%|${|$(|$_", at);
}

bool haproxy_conf_has_placeholder(const char *word)
{
	for (const char *at = word; (at = strpbrk(at, "{<$@%:")) != NULL; at++) {
		if (haproxy_conf_begins_placeholder(at))
			return true;
	}
	return text_has_prefix(word, "__") || strstr(word, ":__") != NULL;
}

bool haproxy_conf_is_template_line(const char *word)
{
	return text_has_prefix_of("{|...|…", word) || haproxy_conf_has_placeholder(word);
}

static void haproxy_conf_split(struct haproxy_conf *conf, const char *line,
			       struct haproxy_words *out)
{
	struct bytes word = { 0 };
	out->count = 0;
	out->unknown = 0;
	for (line += strspn(line, BLANKS);
	     *line != '\0' && *line != '#' && out->count < HAPROXY_CONF_WORDS;
	     line += strspn(line, BLANKS)) {
		conf->has_guessed = false;
		line = haproxy_conf_read_word(conf, line, &word);
		const char *text = arena_strndup(conf->arena, text_or(word.data, ""), word.len);
		if (conf->has_guessed || haproxy_conf_has_placeholder(text))
			out->unknown |= UINT64_C(1) << out->count;
		out->items[out->count++] = text;
	}
	out->items[out->count] = NULL;
	bytes_done(&word);
}

static int8_t haproxy_conf_not(int8_t value)
{
	return value == TRI_UNKNOWN ? TRI_UNKNOWN : tri_of(value == TRI_FALSE);
}

static int8_t haproxy_conf_or(int8_t a, int8_t b)
{
	return haproxy_conf_not(tri_and(haproxy_conf_not(a), haproxy_conf_not(b)));
}

/* A number, defined(NAME), streq(A,B) or strneq(A,B). The others depend on HAProxy's build. */
static int8_t haproxy_conf_evaluate_term(const struct haproxy_conf *conf, const char *term)
{
	int64_t number;
	if (term[0] == '\0')
		return TRI_FALSE;
	if (num_i64(term, INT64_MIN, INT64_MAX, &number))
		return tri_of(number != 0);
	const char *open = strchr(term, '(');
	size_t len = open == NULL ? 0 : strlen(open);
	if (len < 2 || open[len - 1] != ')' || strchr(term, '$') != NULL)
		return TRI_UNKNOWN;
	const char *inside = arena_strndup(conf->arena, open + 1, len - 2);
	if (text_has_prefix(term, "defined(")) {
		const struct variable variable = haproxy_conf_find_variable(conf, inside);
		return variable.is_known ? tri_of(variable.value != NULL) : TRI_UNKNOWN;
	}
	const char *comma = strchr(inside, ',');
	bool equals = text_has_prefix(term, "streq(");
	if (comma == NULL || (!equals && !text_has_prefix(term, "strneq(")))
		return TRI_UNKNOWN;
	size_t first = (size_t)(comma - inside);
	bool same = strlen(comma + 1) == first && memcmp(inside, comma + 1, first) == 0;
	return tri_of(same == equals);
}

/* One level of parentheses. */
struct clause {
	int8_t any; /* of the alternatives before the last "||" */
	int8_t all; /* of the terms after it */
	bool is_negated; /* its next term */
};

static void haproxy_conf_add_term(struct clause *clause, int8_t value)
{
	clause->all = tri_and(clause->all, clause->is_negated ? haproxy_conf_not(value) : value);
	clause->is_negated = false;
}

/* `at` has no blanks. "&&" binds more tightly than "||". */
static int8_t haproxy_conf_evaluate(const struct haproxy_conf *conf, const char *at)
{
	static const struct clause empty = { TRI_FALSE, TRI_TRUE, false };
	struct clause stack[CONDITIONS_MAX] = { empty };
	struct clause *top = stack;
	for (;; at += 2) {
		for (; *at == '!' || (*at == '(' && top < stack + CONDITIONS_MAX - 1); at++) {
			if (*at == '!')
				top->is_negated = !top->is_negated;
			else
				*++top = empty;
		}
		size_t len = strcspn(at, "()&|");
		if (at[len] == '(') {
			len += strcspn(at + len, ")");
			len += at[len] == ')';
		}
		haproxy_conf_add_term(
			top, haproxy_conf_evaluate_term(conf, arena_strndup(conf->arena, at, len)));
		for (at += len; *at == ')' && top > stack; at++, top--)
			haproxy_conf_add_term(top - 1, haproxy_conf_or(top->any, top->all));
		if (text_has_prefix(at, "||"))
			*top = (struct clause){ haproxy_conf_or(top->any, top->all), TRI_TRUE,
						false };
		else if (!text_has_prefix(at, "&&"))
			break;
	}
	return *at == '\0' && top == stack ? haproxy_conf_or(top->any, top->all) : TRI_UNKNOWN;
}

/* Reads ".if", ".elif", ".else" and ".endif"; false for a line that is no directive. */
static bool haproxy_conf_read_condition(struct haproxy_conf *conf,
					const struct haproxy_words *words)
{
	const char *first = words->items[0];
	if (strcmp(first, ".endif") == 0 && conf->depth > 0)
		conf->depth--;
	if (strcmp(first, ".if") == 0 && conf->depth < CONDITIONS_MAX)
		conf->branches[conf->depth++] = (struct branch){ .done = TRI_FALSE };
	if (conf->depth == 0 || !text_is_choice(".if|.elif|.else", first))
		return first[0] == '.' && !haproxy_conf_is_template_line(first);
	struct bytes text = { 0 };
	for (size_t i = 1; i < words->count; i++)
		bytes_append_string(&text, words->items[i]);
	const char *condition = arena_take(conf->arena, &text);
	const int8_t holds =
		strcmp(first, ".else") == 0 ? TRI_TRUE : haproxy_conf_evaluate(conf, condition);
	struct branch *branch = &conf->branches[conf->depth - 1];
	branch->taken = tri_and(haproxy_conf_not(branch->done), holds);
	branch->done = haproxy_conf_or(branch->done, holds);
	return true;
}

/* "resetenv NAME..." keeps only these. */
static void haproxy_conf_reset_variables(struct haproxy_conf *conf,
					 const struct haproxy_words *words)
{
	struct variable kept[HAPROXY_CONF_WORDS];
	const size_t count = words->count;
	for (size_t i = 1; i < count; i++)
		kept[i] = haproxy_conf_find_variable(conf, words->items[i]);
	map_done(&conf->names);
	conf->whole = !words->is_conditional;
	for (size_t i = 1; i < count; i++)
		haproxy_conf_set_variable(conf, words->items[i], kept[i]);
}

/* Reads "setenv" and similar lines; false for another word. */
static bool haproxy_conf_read_variable(struct haproxy_conf *conf, const struct haproxy_words *words)
{
	const char *const *items = words->items;
	const bool is_known = !words->is_conditional && words->unknown == 0;
	if (strcmp(items[0], "resetenv") == 0) {
		haproxy_conf_reset_variables(conf, words);
	} else if (strcmp(items[0], "unsetenv") == 0) {
		for (size_t i = 1; i < words->count; i++)
			haproxy_conf_set_variable(conf, items[i],
						  (struct variable){ NULL, is_known });
	} else if (!text_is_choice("setenv|presetenv", items[0])) {
		return false;
	} else if (words->count > 2 && (strcmp(items[0], "setenv") == 0 ||
					haproxy_conf_variable(conf, items[1]) == NULL)) {
		haproxy_conf_set_variable(conf, items[1], (struct variable){ items[2], is_known });
	}
	return true;
}

bool haproxy_conf_line(struct haproxy_conf *conf, const char *line, struct haproxy_words *out)
{
	conf->expansion_room += EXPANSION_FACTOR * strlen(line);
	haproxy_conf_split(conf, line, out);
	if (out->count == 0 || haproxy_conf_read_condition(conf, out))
		return false;
	int8_t is_used = TRI_TRUE;
	for (size_t i = 0; i < conf->depth; i++)
		is_used = tri_and(is_used, conf->branches[i].taken);
	out->is_conditional = is_used == TRI_UNKNOWN;
	return is_used != TRI_FALSE && !haproxy_conf_read_variable(conf, out);
}
