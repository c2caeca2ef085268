/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts between a structured log search and a command line such as journalctl or grep. */

#include "model/units/log_search.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/fields.h"
#include "base/num.h"
#include "base/percent.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/units/unit_name.h"

enum log_option {
	OPTION_IGNORED = 0,
	OPTION_SINCE,
	OPTION_LINES,
	OPTION_UNIT,
	OPTION_IDENTIFIER,
	OPTION_PRIORITY,
	OPTION_KERNEL,
	OPTION_BOOT,
	OPTION_PATTERN,
	OPTION_EXTENDED,
	OPTION_FIXED,
	OPTION_ANY_CASE,
	OPTION_INCLUDE,
};

static const struct log_option_row {
	const char *programs;
	const char *names;
	bool has_value;
	enum log_option option;
} options[] = {
	{ "journalctl", "-u|--unit", true, OPTION_UNIT },
	{ "journalctl", "-t|--identifier", true, OPTION_IDENTIFIER },
	{ "journalctl", "-p|--priority", true, OPTION_PRIORITY },
	{ "journalctl", "-k|--dmesg", false, OPTION_KERNEL },
	{ "journalctl", "--boot", true, OPTION_BOOT },
	{ "journalctl", "-g|--grep", true, OPTION_PATTERN },
	{ "journalctl", "-S|--since", true, OPTION_SINCE },
	{ "journalctl", "--no-pager|--quiet", false, OPTION_IGNORED },
	{ "journalctl|tail", "-n|--lines", true, OPTION_LINES },
	{ "grep", "-e|--regexp", true, OPTION_PATTERN },
	{ "grep", "-E|--extended-regexp", false, OPTION_EXTENDED },
	{ "grep", "-F|--fixed-strings", false, OPTION_FIXED },
	{ "grep", "-i|--ignore-case", false, OPTION_ANY_CASE },
	{ "grep", "--include", true, OPTION_INCLUDE },
	{ "grep", "-r|--recursive|-s|--no-messages", false, OPTION_IGNORED },
	{ "podman|docker", "--tail", true, OPTION_LINES },
};

static bool log_search_add(struct log_search_list *list, const char *item)
{
	if (list->count == LOG_SEARCH_LIST_MAX)
		return false;
	list->items[list->count++] = item;
	return true;
}

static bool log_search_apply(struct log_search *search, enum log_option option, const char *value)
{
	switch (option) {
	case OPTION_UNIT: return log_search_add(&search->units, value);
	case OPTION_IDENTIFIER: return log_search_add(&search->identifiers, value);
	case OPTION_PATTERN: return log_search_add(&search->patterns, value);
	case OPTION_INCLUDE:
		return value[0] != '.' && strpbrk(value, "/{\\") == NULL &&
		       log_search_add(&search->includes, value);
	case OPTION_BOOT: search->is_of_last_boot = true; return same_text(value, "-1");
	case OPTION_LINES: return num_i64(value, 1, INT32_MAX, &search->lines);
	case OPTION_SINCE: search->since = value; break;
	case OPTION_PRIORITY: search->priority = value; break;
	case OPTION_KERNEL: search->is_of_kernel = true; break;
	case OPTION_EXTENDED: search->syntax = LOG_SYNTAX_EXTENDED; break;
	case OPTION_FIXED: search->syntax = LOG_SYNTAX_FIXED; break;
	case OPTION_ANY_CASE: search->ignores_case = true; break;
	case OPTION_IGNORED: break;
	}
	return true;
}

/* Parses the option at `*at`, and advances that to its value if that is a word of its own. */
static bool log_search_parse_option(struct names words, size_t *at, struct log_search *search)
{
	const char *word = words.items[*at];
	const size_t len = strcspn(word, "=");
	char name[32];
	snprintf(name, sizeof(name), "%.*s", (int)len, word);
	for (size_t i = 0; i < ARRAY_SIZE(options); i++) {
		const struct log_option_row *row = &options[i];
		if (!text_is_choice(row->programs, words.items[0]) ||
		    !text_is_choice(row->names, name))
			continue;
		if (word[len] == '=')
			return row->has_value &&
			       log_search_apply(search, row->option, word + len + 1);
		if (!row->has_value)
			return log_search_apply(search, row->option, "");
		return ++*at < words.count &&
		       log_search_apply(search, row->option, words.items[*at]);
	}
	return false;
}

static bool log_search_take_files(const char *program, const struct log_search_list *operands,
				  struct log_search *search)
{
	size_t i = 0;
	if (same_text(program, "grep") && search->patterns.count == 0 && operands->count > 0)
		log_search_add(&search->patterns, operands->items[i++]);
	while (i < operands->count)
		log_search_add(&search->paths, operands->items[i++]);
	return search->paths.count > 0;
}

static bool log_search_take_operands(const char *program, const struct log_search_list *operands,
				     struct log_search *search)
{
	if (text_is_choice("grep|tail", program))
		return log_search_take_files(program, operands, search);
	if (same_text(program, "journalctl")) {
		search->form = LOG_JOURNAL;
		search->syntax = LOG_SYNTAX_EXTENDED;
		return operands->count == 0;
	}
	search->form = LOG_CONTAINER;
	search->engine = program;
	search->container = operands->items[1];
	return text_is_choice("podman|docker", program) && operands->count == 2 &&
	       same_text(operands->items[0], "logs");
}

bool log_search_is_allowed(const struct log_search *search)
{
	for (size_t i = 0; i < search->paths.count; i++) {
		const char *path = search->paths.items[i];
		if ((!text_has_prefix(path, "/var/log/") && !same_text(path, "/var/log")) ||
		    strpbrk(path, "*?[{\\") != NULL || strstr(path, "/..") != NULL)
			return false;
	}
	for (size_t i = 0; search->syntax != LOG_SYNTAX_FIXED && i < search->patterns.count; i++) {
		if (text_is_costly_pattern(search->patterns.items[i]))
			return false;
	}
	return unit_name_is_valid(search->container);
}

bool log_search_parse(struct names words, struct log_search *out)
{
	struct log_search_list operands = { .count = 0 };
	*out = (struct log_search){ .form = LOG_FILE };
	for (size_t i = 1; i < words.count; i++) {
		if (words.items[i][0] == '-' ? !log_search_parse_option(words, &i, out)
					     : !log_search_add(&operands, words.items[i]))
			return false;
	}
	return words.count > 0 && log_search_take_operands(words.items[0], &operands, out) &&
	       log_search_is_allowed(out);
}

static void log_search_put(struct vec *words, const char *word)
{
	VEC_PUSH(words, const char *, word);
}

/* Each item follows `option`, unless that is NULL. */
static void log_search_put_list(struct vec *words, const char *option,
				const struct log_search_list *list)
{
	for (size_t i = 0; i < list->count; i++) {
		if (option != NULL)
			log_search_put(words, option);
		log_search_put(words, list->items[i]);
	}
}

static void log_search_put_options(struct vec *words, const char *option,
				   const struct log_search_list *list, struct arena *arena)
{
	for (size_t i = 0; i < list->count; i++) {
		/* An unknown value stays NULL, which makes its step invalid. */
		const char *value = list->items[i];
		log_search_put(words,
			       value == NULL ? NULL : arena_printf(arena, "%s=%s", option, value));
	}
}

static void log_search_put_journal(struct vec *words, const struct log_search *search,
				   struct arena *arena)
{
	log_search_put(words, "journalctl");
	if (search->is_of_kernel)
		log_search_put(words, "--dmesg");
	log_search_put_options(words, "--unit", &search->units, arena);
	log_search_put_options(words, "--identifier", &search->identifiers, arena);
	if (search->is_of_last_boot)
		log_search_put(words, "--boot=-1");
	if (search->since != NULL)
		log_search_put(words, arena_printf(arena, "--since=%s", search->since));
	if (search->priority != NULL)
		log_search_put(words, arena_printf(arena, "--priority=%s", search->priority));
	log_search_put_options(words, "--grep", &search->patterns, arena);
	if (search->lines > 0)
		log_search_put(words, arena_printf(arena, "--lines=%" PRId64, search->lines));
}

static void log_search_put_files(struct vec *words, const struct log_search *search,
				 struct arena *arena)
{
	const struct log_search_list *patterns = &search->patterns;
	if (patterns->count == 0) {
		log_search_put(words, "tail");
		if (search->lines > 0) {
			log_search_put(words, "-n");
			log_search_put(words, arena_printf(arena, "%" PRId64, search->lines));
		}
		log_search_put_list(words, NULL, &search->paths);
		return;
	}
	log_search_put(words, "grep");
	if (search->includes.count > 0)
		log_search_put(words, "-r");
	log_search_put_options(words, "--include", &search->includes, arena);
	if (search->syntax != LOG_SYNTAX_BASIC)
		log_search_put(words, search->syntax == LOG_SYNTAX_FIXED ? "-F" : "-E");
	if (search->ignores_case)
		log_search_put(words, "-i");
	const bool is_plain = patterns->count == 1 && *text_or(patterns->items[0], "") != '-';
	log_search_put_list(words, is_plain ? NULL : "-e", patterns);
	log_search_put_list(words, NULL, &search->paths);
}

static void log_search_put_container(struct vec *words, const struct log_search *search,
				     struct arena *arena)
{
	log_search_put(words, search->engine);
	log_search_put(words, "logs");
	if (search->lines > 0)
		log_search_put(words, arena_printf(arena, "--tail=%" PRId64, search->lines));
	log_search_put(words, search->container);
}

struct names log_search_argv(const struct log_search *search, struct arena *arena)
{
	struct vec words = { 0 };
	switch (search->form) {
	case LOG_FILE: log_search_put_files(&words, search, arena); break;
	case LOG_JOURNAL: log_search_put_journal(&words, search, arena); break;
	case LOG_CONTAINER: log_search_put_container(&words, search, arena); break;
	}
	const size_t count = words.count;
	log_search_put(&words, NULL);
	return (struct names){ vec_give(&words, sizeof(const char *), arena), count };
}

const char *log_search_source(const struct log_search *search)
{
	const struct log_search_list *const lists[] = { &search->includes, &search->paths,
							&search->units, &search->identifiers };
	for (size_t i = 0; i < ARRAY_SIZE(lists); i++) {
		if (lists[i]->count > 0)
			return lists[i]->items[0];
	}
	return text_or(search->container, search->is_of_kernel ? "kernel" : "journal");
}

const char *log_search_encode(struct names words, struct arena *arena)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < words.count; i++) {
		bytes_append_string(&text, i == 0 ? "" : ",");
		percent_append(&text, slice_of(words.items[i]), "-_./=");
	}
	return arena_take(arena, &text);
}

struct names log_search_decode(const char *text, struct arena *arena)
{
	struct fields fields = { 0 };
	char *line = arena_strdup(arena, text);
	for (char *comma = line; (comma = strchr(comma, ',')) != NULL;)
		*comma = '\t';
	const size_t count = fields_read(&fields, line, strlen(line)) ? fields.count : 0;
	const char **words = arena_array(arena, count + 1, sizeof(*words));
	for (size_t i = 0; i < count; i++)
		words[i] = arena_strdup(arena, fields.items[i]);
	fields_done(&fields);
	return (struct names){ words, count };
}
