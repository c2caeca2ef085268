/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "config/option.h"

#include <assert.h>
#include <ctype.h>
#include <getopt.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/attr.h"
#include "base/num.h"
#include "base/text.h"
#include "config/spelling.h"

static const struct option_row rows[] = {
#define X(id, name, type, argument, commands, configurable, fallback, help) \
	[id] = { name, type, argument, commands, configurable, fallback, help },
	OPTIONS(X)
#undef X
};
_Static_assert(ARRAY_SIZE(rows) == OPTION_COUNT, "one row for each option");

const struct option_row *option_row(enum option_id id)
{
	return &rows[id];
}

bool option_bool(const char *value, bool *out)
{
	static const struct {
		const char *word;
		bool value;
	} words[] = {
		{ "yes", true }, { "no", false },    { "true", true },
		{ "on", true },  { "false", false }, { "off", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (strcasecmp(value, words[i].word) == 0) {
			*out = words[i].value;
			return true;
		}
	}
	return false;
}

bool option_check(enum option_id id, const char *value, struct error *err)
{
	const struct option_row *row = &rows[id];
	bool truth;
	int64_t number;
	switch (row->type) {
	case OPTION_SWITCH:
		return option_bool(value, &truth) ||
		       error_set(err, "expected yes or no, not '%s'", value);
	case OPTION_DURATION:
		/* Nothing is a duration only where it means never: no events, no acknowledgement, no next
		 * page. */
		return (num_duration_ms(value, &number) &&
			(number > 0 || id == OPT_EVENT_EVERY || id == OPT_FOR ||
			 id == OPT_PAGE_TIME)) ||
		       error_set(err, "expected a duration such as 500ms, 10s or 2min, not '%s'",
				 value);
	case OPTION_NUMBER:
		return num_i64(value, 0, INT32_MAX, &number) ||
		       error_set(err, "expected a number from 0 to %d, not '%s'", INT32_MAX, value);
	case OPTION_CHOICE:
		return text_is_choice(row->argument, value) ||
		       error_set(err, "expected one of %s, not '%s'", row->argument, value);
	case OPTION_TEXT:
	case OPTION_PATH:
	case OPTION_SOURCE: return value[0] != '\0' || error_set(err, "expected a value");
	}
	return true;
}

/* Says what is wrong with a word that getopt_long() refused. */
static bool refuse(unsigned command, const char *word, struct error *err)
{
	char name[64];
	snprintf(name, sizeof(name), "%.*s", (int)strcspn(word, "="), word);
	const char *known[OPTION_COUNT + 1] = { 0 };
	size_t count = 0;
	bool elsewhere = false;
	for (size_t i = 0; i < OPTION_COUNT; i++) {
		bool same = strncmp(name, "--", 2) == 0 &&
			    strcmp(spelling_american(name + 2), rows[i].name) == 0;
		if ((rows[i].commands & command) == 0) {
			elsewhere |= same;
			continue;
		}
		if (same && rows[i].argument == NULL)
			return error_set(err, "%s takes no value", name);
		if (same)
			return error_set(err, "%s needs a value: %s=%s", name, name,
					 rows[i].argument);
		known[count++] = rows[i].name;
	}
	if (elsewhere)
		return error_set(err, "%s is not an option of this command", name);
	const char *nearest = strncmp(name, "--", 2) == 0 ? text_nearest(name + 2, known) : NULL;
	if (nearest != NULL)
		return error_set(err, "unknown option %s; did you mean --%s?", name, nearest);
	return error_set(err, "unknown option %s; see --help", name);
}

/* An argument in brackets may be left out. */
static bool is_optional(const struct option_row *row)
{
	return row->argument != NULL && row->argument[0] == '[' &&
	       row->argument[strlen(row->argument) - 1] == ']';
}

/* Whether a word is a value such as -1 or -INFINITY, which getopt_long() would take for options. */
static bool option_is_negative(const char *word)
{
	return word[0] == '-' &&
	       (isdigit((unsigned char)word[1]) || strcasecmp(word + 1, "INFINITY") == 0);
}

/* The value of a setting may be anything, such as "-p /run/pg". holter has no short option but -h. */
static bool option_is_value(const struct option_words *words, const char *word)
{
	return option_is_negative(word) ||
	       (words->count > 1 && text_has_prefix(words->items[0], "set-") && word[0] == '-' &&
		word[1] != '-' && strcmp(word, "-h") != 0);
}

/* Adds a word that is no option. `*extra` gets the first one for which there is no room. */
static void option_add_word(struct option_words *words, const char *word, const char **extra)
{
	if (words->count < words->room)
		words->items[words->count++] = word;
	else if (*extra == NULL)
		*extra = word;
}

bool options_parse(unsigned command, int argc, char **argv,
		   bool (*set)(void *user, enum option_id id, const char *value, struct error *err),
		   void *user, struct option_words *words, struct error *err)
{
	struct option longs[2 * OPTION_COUNT + 1] = { 0 }; /* with room for aliases */
	size_t count = 0;
	for (int i = 0; i < OPTION_COUNT; i++) {
		if ((rows[i].commands & command) == 0)
			continue;
		struct option option = {
			.name = rows[i].name,
			.has_arg = rows[i].argument == NULL ? no_argument
				   : is_optional(&rows[i])  ? optional_argument
							    : required_argument,
			.val = i + 256,
		};
		longs[count++] = option;
		option.name = spelling_other(option.name);
		if (option.name != NULL)
			longs[count++] = option;
	}

	const char *extra = NULL;
	opterr = 0;
	optind = 1;
	for (;;) {
		while (command == FOR_DO && optind < argc && option_is_value(words, argv[optind]))
			option_add_word(words, argv[optind++], &extra);
		int at = optind;
		int c = getopt_long(argc, argv, "-:h", longs,
				    NULL); /* "-": a word is returned as 1 */
		if (c == -1)
			break;
		if (c == 1) {
			option_add_word(words, optarg, &extra);
			continue;
		}
		if (c == 'h')
			c = OPT_HELP + 256;
		if (c < 256)
			return refuse(command,
				      strncmp(argv[optind - 1], "--", 2) == 0 ? argv[optind - 1]
									      : argv[at],
				      err);
		enum option_id id = (enum option_id)(c - 256);
		bool left_out = optarg == NULL && is_optional(&rows[id]);
		const char *value = left_out ? "" : optarg == NULL ? "yes" : optarg;
		if (!left_out && !option_check(id, value, err))
			return error_prefix(err, "--%s", rows[id].name);
		if (!set(user, id, value, err))
			return false;
	}
	while (optind < argc)
		option_add_word(words, argv[optind++], &extra);
	return extra == NULL || error_set(err, "unexpected argument '%s'; see --help", extra);
}

/* What a `cluster NAME { … }` section of a configuration file may hold: one table feeds the reading of it,
 * --print-config and the manual's check. */

static const struct cluster_option cluster_rows[] = {
#define X(id, name, type, fallback, help) [id] = { name, type, fallback, help },
	CLUSTER_OPTIONS(X)
#undef X
};

const struct cluster_option *cluster_option_row(enum cluster_option_id id)
{
	assert(id < CLUSTER_OPTION_COUNT);
	return &cluster_rows[id];
}

const char *cluster_config_text(const struct cluster_config *config, enum cluster_option_id id)
{
	return config->values[id].count == 0 ? NULL : config->values[id].items[0];
}

bool cluster_config_switch(const struct cluster_config *config, enum cluster_option_id id)
{
	const char *text = cluster_config_text(config, id);
	bool on = false;
	return option_bool(text_or(text, cluster_rows[id].fallback), &on) && on;
}
