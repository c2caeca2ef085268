/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/haproxy_conf.h"

#include <assert.h>
#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "model/tri.h"

/* HAProxy has the same limit for nested ".if". */
#define CONDITIONS_MAX 16

/* One level of ".if". */
struct branch {
	int8_t taken; /* whether this branch is used */
	bool done; /* an earlier branch is used for certain */
};

struct variable {
	struct variable *next;
	const char *name;
	const char *value; /* NULL: unset */
};

struct haproxy_conf {
	struct arena *arena;
	struct variable *variables; /* newest first */
	bool whole; /* the environment is known: a variable that is not in it is empty */
	struct branch branches[CONDITIONS_MAX];
	size_t depth;
};

static void haproxy_conf_set_variable(struct haproxy_conf *conf, const char *name, size_t len,
				      const char *value)
{
	struct variable *variable = arena_alloc(conf->arena, sizeof(*variable));
	variable->name = arena_strndup(conf->arena, name, len);
	variable->value = arena_strdup(conf->arena, value);
	variable->next = conf->variables;
	conf->variables = variable;
}

struct haproxy_conf *haproxy_conf_new(struct arena *arena, const char *environment, size_t len)
{
	assert(environment != NULL || len == 0);
	struct haproxy_conf *conf = xcalloc(1, sizeof(*conf));
	conf->arena = arena;
	conf->whole = environment != NULL;
	for (size_t at = 0; at < len; at += strnlen(environment + at, len - at) + 1) {
		const char *text =
			arena_strndup(arena, environment + at, strnlen(environment + at, len - at));
		const char *equals = strchr(text, '=');
		if (equals != NULL)
			haproxy_conf_set_variable(conf, text, (size_t)(equals - text), equals + 1);
	}
	return conf;
}

void haproxy_conf_free(struct haproxy_conf *conf)
{
	free(conf);
}

/* Returns NULL with `*known` false if the variable is not known. */
static const char *haproxy_conf_find_variable(const struct haproxy_conf *conf, const char *name,
					      size_t len, bool *known)
{
	for (const struct variable *v = conf->variables; v != NULL; v = v->next) {
		if (strlen(v->name) == len && memcmp(v->name, name, len) == 0) {
			*known = true;
			return v->value;
		}
	}
	*known = conf->whole;
	return NULL;
}

const char *haproxy_conf_variable(const struct haproxy_conf *conf, const char *name)
{
	bool known;
	return haproxy_conf_find_variable(conf, name, strlen(name), &known);
}

/* Appends the value of "$NAME", "${NAME}" or "${NAME-DEFAULT}"; returns the text after it. An unknown variable stays as
 * it is written. */
static const char *haproxy_conf_expand(const struct haproxy_conf *conf, const char *at,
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
	size_t otherwise_len = otherwise == NULL ? 0 : strcspn(otherwise, "}");
	end += otherwise == NULL ? 0 : otherwise_len + 1;
	if (len == 0 || (braces && *end != '}')) {
		bytes_append(word, start, 1);
		return start + 1;
	}
	bool known;
	const char *value = haproxy_conf_find_variable(conf, at, len, &known);
	end += braces ? 1 : 0;
	if (value != NULL)
		bytes_append_string(word, value);
	else if (otherwise != NULL)
		bytes_append(word, otherwise, otherwise_len);
	else if (!known)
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

/* Reads one word; returns the text after it. Outside of quotes only "${NAME}" is a variable, as in addresses. */
static const char *haproxy_conf_read_word(const struct haproxy_conf *conf, const char *at,
					  struct bytes *word)
{
	char quote = '\0';
	bytes_reset(word);
	while (*at != '\0' && (quote != '\0' || strchr(" \t\r\n#", *at) == NULL)) {
		if (*at == '\\' && quote != '\'') {
			at = haproxy_conf_unescape(at, quote == '"', word);
		} else if (quote == '\0' ? *at == '"' || *at == '\'' : *at == quote) {
			quote = quote == '\0' ? *at : '\0';
			at++;
		} else if (*at == '$' && (quote == '"' || (quote == '\0' && at[1] == '{'))) {
			at = haproxy_conf_expand(conf, at, word);
		} else {
			bytes_append(word, at++, 1);
		}
	}
	return at;
}

static size_t haproxy_conf_split(const struct haproxy_conf *conf, const char *line,
				 const char *words[HAPROXY_CONF_WORDS + 1])
{
	struct bytes word = { 0 };
	size_t count = 0;
	for (line += strspn(line, " \t\r\n"); *line != '\0' && *line != '#';
	     line += strspn(line, " \t\r\n")) {
		line = haproxy_conf_read_word(conf, line, &word);
		if (count < HAPROXY_CONF_WORDS)
			words[count++] =
				arena_strndup(conf->arena, text_or(word.data, ""), word.len);
	}
	words[count] = NULL;
	bytes_done(&word);
	return count;
}

static int8_t haproxy_conf_tri_not(int8_t value)
{
	return value == TRI_UNKNOWN ? TRI_UNKNOWN : tri_of(value == TRI_FALSE);
}

/* One term of a condition: a number, defined(NAME), streq(A,B), strneq(A,B). */
static int8_t haproxy_conf_evaluate_term(const struct haproxy_conf *conf, const char *term)
{
	int64_t number;
	if (term[0] == '!')
		return haproxy_conf_tri_not(haproxy_conf_evaluate_term(conf, term + 1));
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
		bool known;
		const char *value =
			haproxy_conf_find_variable(conf, inside, strlen(inside), &known);
		return known ? tri_of(value != NULL) : TRI_UNKNOWN;
	}
	const char *comma = strchr(inside, ',');
	bool equals = text_has_prefix(term, "streq(");
	if (comma == NULL || (!equals && !text_has_prefix(term, "strneq(")))
		return TRI_UNKNOWN;
	size_t first = (size_t)(comma - inside);
	bool same = strlen(comma + 1) == first && memcmp(inside, comma + 1, first) == 0;
	return tri_of(same == equals);
}

/* Terms with "&&" or "||" between them. TRI_UNKNOWN for both together, or with parentheses. */
static int8_t haproxy_conf_evaluate(const struct haproxy_conf *conf, const char *const *words,
				    size_t count)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < count; i++)
		bytes_append_string(&text, words[i]);
	const char *all = arena_take(conf->arena, &text);
	bool either = strstr(all, "||") != NULL;
	if (either && strstr(all, "&&") != NULL)
		return TRI_UNKNOWN;
	int8_t result = either ? TRI_FALSE : TRI_TRUE;
	for (const char *next = all; next != NULL;) {
		const char *end = strstr(next, either ? "||" : "&&");
		int8_t one = haproxy_conf_evaluate_term(
			conf, end == NULL ? next
					  : arena_strndup(conf->arena, next, (size_t)(end - next)));
		next = end == NULL ? NULL : end + 2;
		if (one == tri_of(either))
			return one;
		result = one == TRI_UNKNOWN ? one : result;
	}
	return result;
}

/* Reads ".if", ".elif", ".else" and ".endif"; false for another word. */
static bool haproxy_conf_read_condition(struct haproxy_conf *conf, const char *const *words,
					size_t count)
{
	bool opens = strcmp(words[0], ".if") == 0;
	bool again = strcmp(words[0], ".elif") == 0;
	bool last = strcmp(words[0], ".else") == 0;
	if (strcmp(words[0], ".endif") == 0) {
		conf->depth -= conf->depth > 0 ? 1 : 0;
		return true;
	}
	if (!opens && !again && !last)
		return words[0][0] == '.'; /* .notice and similar ones */
	if (opens && conf->depth < CONDITIONS_MAX)
		conf->branches[conf->depth++] = (struct branch){ 0 };
	if (conf->depth == 0)
		return true;
	struct branch *branch = &conf->branches[conf->depth - 1];
	branch->taken = branch->done ? TRI_FALSE
			: last       ? TRI_TRUE
				     : haproxy_conf_evaluate(conf, words + 1, count - 1);
	branch->done = branch->done || branch->taken == TRI_TRUE;
	return true;
}

/* Reads "setenv" and similar lines; false for another word. */
static bool haproxy_conf_read_variable(struct haproxy_conf *conf, const char *const *words,
				       size_t count)
{
	bool sets = strcmp(words[0], "setenv") == 0;
	bool presets = strcmp(words[0], "presetenv") == 0;
	if (strcmp(words[0], "unsetenv") == 0) {
		for (size_t i = 1; i < count; i++)
			haproxy_conf_set_variable(conf, words[i], strlen(words[i]), NULL);
		return true;
	}
	if (!sets && !presets)
		return false;
	if (count > 2 && (sets || haproxy_conf_variable(conf, words[1]) == NULL))
		haproxy_conf_set_variable(conf, words[1], strlen(words[1]), words[2]);
	return true;
}

size_t haproxy_conf_line(struct haproxy_conf *conf, const char *line,
			 const char *words[HAPROXY_CONF_WORDS + 1])
{
	size_t count = haproxy_conf_split(conf, line, words);
	if (count == 0 || haproxy_conf_read_condition(conf, words, count))
		return 0;
	for (size_t i = 0; i < conf->depth; i++) {
		if (conf->branches[i].taken == TRI_FALSE)
			return 0;
	}
	return haproxy_conf_read_variable(conf, words, count) ? 0 : count;
}
