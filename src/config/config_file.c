/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "config/config_file.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <confuse.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/text.h"
#include "base/user.h"
#include "config/conf_text.h"
#include "config/theme_file.h"
#include "ui/keymap.h"

/* State for one config_read(): libconfuse's callbacks have no user pointer. */
static struct {
	struct arena *arena;
	struct config_file *file;
	const char *text; /* contents of the file */
	struct error *err; /* gets the first error */
	bool failed;
	const char *origins[CLUSTER_OPTION_COUNT]; /* for the current section */
	struct list {
		const char **items;
		const char **origins;
		size_t size; /* libconfuse's number of items at the last call */
		size_t count;
		size_t cap;
		size_t origin_cap;
	} lists[CLUSTER_OPTION_COUNT]; /* for the current section */
	size_t cluster_cap;
	size_t application_cap;
	size_t command_cap;
	struct list stages; /* for the current section `job` */
	size_t job_cap;
	struct map titles; /* "KIND TITLE" of the sections so far */
} reading;

static const char *config_file_origin_here(const cfg_t *cfg)
{
	return arena_printf(reading.arena, "%s:%d", reading.file->path, cfg->line);
}

/* Replaces the message about an unknown option with a suggestion. */
static void config_file_suggest_option(const cfg_t *cfg, char *text, size_t size)
{
	static const char unknown[] = "no such option '";
	char word[64];
	if (!text_has_prefix(text, unknown))
		return;
	const char *name = text + sizeof(unknown) - 1;
	snprintf(word, sizeof(word), "%.*s", (int)strcspn(name, "':"), name);
	/* Find the option of the section whose name is nearest to the word. */
	const char *names[OPTION_COUNT + BINDING_COUNT + 1];
	size_t count = 0;
	for (const cfg_opt_t *opt = cfg->opts;
	     opt != NULL && opt->name != NULL && count + 1 < ARRAY_SIZE(names); opt++)
		names[count++] = opt->name;
	names[count] = NULL;
	const char *nearest = text_nearest(word, names);
	if (word[0] != '\0' && name[strlen(word)] == ':')
		snprintf(text, size, "use = instead of : after %s", word);
	else if (nearest != NULL)
		snprintf(text, size, "no such option '%s'; did you mean %s?", word, nearest);
}

/* Keeps only the first error: others are consequences of it. libconfuse's type for this function has no format attribute, so
 * ours cannot have one either. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wmissing-format-attribute"
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
static void config_file_on_error(cfg_t *cfg, const char *fmt, va_list args)
{
	if (reading.failed)
		return;
	reading.failed = true;
	char text[400];
	vsnprintf(text, sizeof(text), fmt, args);
	if (conf_text_has_blank_value(reading.text, cfg->line))
		snprintf(text, sizeof(text), "a value that contains spaces must be quoted");
	config_file_suggest_option(cfg, text, sizeof(text));
	error_set(reading.err, "%s:%d: %s", reading.file->path, cfg->line, text);
}
#pragma GCC diagnostic pop

/* The theme must exist. If its file is broken, holter later shows the default and a message. */
static bool config_file_check_theme(cfg_t *cfg, cfg_opt_t *opt)
{
	const char *name = cfg_opt_getnstr(opt, 0);
	struct error err = { "expected a name" };
	if (name != NULL && theme_exists(user_name_or_path(name, reading.arena), &err))
		return true;
	cfg_error(cfg, "%s: %s", cfg_opt_name(opt), err.text);
	return false;
}

/* Called for each general option, while the parser is on its line. */
static int config_file_check_option(cfg_t *cfg, cfg_opt_t *opt)
{
	const char *value = cfg_opt_getnstr(opt, 0);
	struct error err;
	for (int i = 0; i < OPTION_COUNT; i++) {
		enum option_id id = (enum option_id)i;
		/* An option that only the command line has may have the same name. */
		if (!option_row(id)->configurable ||
		    strcmp(option_row(id)->name, cfg_opt_name(opt)) != 0)
			continue;
		if (value == NULL || !option_check(id, value, &err)) {
			cfg_error(cfg, "%s: %s", cfg_opt_name(opt),
				  value == NULL ? "expected a value" : err.text);
			return -1;
		}
		if (id == OPT_THEME && !config_file_check_theme(cfg, opt))
			return -1;
		reading.file->values[i] = arena_strdup(reading.arena, value);
		reading.file->origins[i] = config_file_origin_here(cfg);
	}
	return 0;
}

/* Called for each key of the section `keys`. */
static int config_file_check_key(cfg_t *cfg, cfg_opt_t *opt)
{
	const char *value = cfg_opt_getnstr(opt, 0);
	enum binding binding = binding_find(cfg_opt_name(opt));
	struct keymap keymap;
	struct error err = { "expected a key" };
	keymap_init(&keymap);
	if (value == NULL || !keymap_bind(&keymap, binding, value, &err)) {
		cfg_error(cfg, "%s: %s", cfg_opt_name(opt), err.text);
		return -1;
	}
	reading.file->keys[binding] = arena_strdup(reading.arena, value);
	reading.file->key_origins[binding] = config_file_origin_here(cfg);
	return 0;
}

/* The options of the section `keys`; `opts` has BINDING_COUNT entries. */
static void config_file_describe_keys(cfg_opt_t *opts)
{
	size_t n = 0;
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		const char *name = binding_row((enum binding)i)->name;
		if (name != NULL)
			opts[n++] = (cfg_opt_t)CFG_STR(name, NULL, CFGF_NODEFAULT);
	}
	opts[n] = (cfg_opt_t)CFG_END();
}

static void config_file_check_keys(cfg_t *cfg)
{
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		char path[64];
		const char *name = binding_row((enum binding)i)->name;
		if (name == NULL)
			continue;
		snprintf(path, sizeof(path), "keys|%s", name);
		cfg_set_validate_func(cfg, path, config_file_check_key);
	}
}

/* Adds an item to a list. libconfuse drops the items of earlier lines when an option comes again, but a user with two
 * lines wants both. */
static void config_file_add_item(cfg_opt_t *opt, struct list *list, const char *origin)
{
	size_t size = cfg_opt_size(opt);
	const char *value = cfg_opt_getnstr(opt, (unsigned)size - 1);
	/* libconfuse also calls this at the } of a list. */
	if (size == list->size && (size > 1 || strcmp(value, list->items[list->count - 1]) == 0))
		return;
	list->size = size;
	list->items = arena_grow(reading.arena, list->items, list->count, &list->cap,
				 sizeof(*list->items));
	list->origins = arena_grow(reading.arena, list->origins, list->count, &list->origin_cap,
				   sizeof(*list->origins));
	list->items[list->count] = arena_strdup(reading.arena, value);
	list->origins[list->count++] = origin;
}

/* Called for each option of a section `cluster`, while the parser is on its line. */
static int config_file_on_value(cfg_t *cfg, cfg_opt_t *opt)
{
	for (int i = 0; i < CLUSTER_OPTION_COUNT; i++) {
		if (strcmp(cluster_option_row((enum cluster_option_id)i)->name,
			   cfg_opt_name(opt)) != 0)
			continue;
		if (i == CLUSTER_THEME && !config_file_check_theme(cfg, opt))
			return -1;
		reading.origins[i] = config_file_origin_here(cfg);
		if (cluster_option_row((enum cluster_option_id)i)->type == CLUSTER_LIST &&
		    cfg_opt_size(opt) > 0)
			config_file_add_item(opt, &reading.lists[i], reading.origins[i]);
	}
	return 0;
}

static void config_file_read_value(cfg_t *cfg, enum cluster_option_id id, struct cluster_value *out)
{
	const struct cluster_option *row = cluster_option_row(id);
	const struct list *list = &reading.lists[id];
	if (row->type == CLUSTER_LIST) {
		*out = (struct cluster_value){ .items = list->items,
					       .count = list->count,
					       .origin = reading.origins[id],
					       .origins = list->origins };
		return;
	}
	cfg_opt_t *opt = cfg_getopt(cfg, row->name);
	size_t count = reading.origins[id] == NULL ? 0 : cfg_opt_size(opt);
	const char **items = arena_array(reading.arena, count + 1, sizeof(*items));
	for (size_t i = 0; i < count; i++) {
		if (row->type == CLUSTER_SWITCH)
			items[i] = cfg_opt_getnbool(opt, (unsigned)i) == cfg_true ? "yes" : "no";
		else
			items[i] = arena_strdup(reading.arena, cfg_opt_getnstr(opt, (unsigned)i));
	}
	*out = (struct cluster_value){ .items = items,
				       .count = count,
				       .origin = reading.origins[id] };
}

/* Deletes a section that has been read, because libconfuse compares each title with all earlier
 * ones. Returns as a callback. */
static int config_file_end_section(cfg_t *cfg, cfg_opt_t *opt)
{
	const char *title = cfg_title(cfg_opt_getnsec(opt, 0));
	if (!map_add(&reading.titles,
		     arena_printf(reading.arena, "%s %s", cfg_opt_name(opt), title), 0)) {
		cfg_error(cfg, "found duplicate title '%s'", title);
		return -1;
	}
	return cfg_opt_rmnsec(opt, 0);
}

/* Called at the end of each section `cluster`, while the origins of its values are known. */
static int config_file_add_cluster(cfg_t *cfg, cfg_opt_t *opt)
{
	struct config_file *file = reading.file;
	cfg_t *section = cfg_opt_getnsec(opt, 0);
	file->clusters = arena_grow(reading.arena, file->clusters, file->cluster_count,
				    &reading.cluster_cap, sizeof(*file->clusters));
	struct cluster_config *out = &file->clusters[file->cluster_count++];
	out->name = arena_strdup(reading.arena, cfg_title(section));
	for (int i = 0; i < CLUSTER_OPTION_COUNT; i++)
		config_file_read_value(section, (enum cluster_option_id)i, &out->values[i]);
	memset(reading.origins, 0, sizeof(reading.origins));
	memset(reading.lists, 0, sizeof(reading.lists));
	return config_file_end_section(cfg, opt);
}

static const char *const *config_file_read_words(cfg_t *section, const char *name, size_t *count)
{
	*count = cfg_size(section, name);
	const char **words = arena_array(reading.arena, *count, sizeof(*words));
	for (size_t i = 0; i < *count; i++)
		words[i] = arena_strdup(reading.arena, cfg_getnstr(section, name, (unsigned)i));
	return words;
}

/* Returns the mistake in a description of an application, or NULL. */
static const char *config_file_application_error(const struct application_rule *rule)
{
	if (rule->agent == NULL || strchr(rule->agent, ':') == NULL ||
	    strstr(rule->agent, "::") != NULL)
		return "agent: expected CLASS:PROVIDER:TYPE or CLASS:TYPE, such as ocf:acme:store";
	if (rule->sync == NULL && rule->good_count + rule->bad_count > 0)
		return "good and bad require sync, the attribute that holds these values";
	for (size_t g = 0; g < rule->good_count; g++) {
		for (size_t b = 0; b < rule->bad_count; b++) {
			if (strcmp(rule->good[g], rule->bad[b]) == 0)
				return "a value is listed as both good and bad";
		}
	}
	return NULL;
}

/* Called at the end of each section `application`. */
static int config_file_add_application(cfg_t *cfg, cfg_opt_t *opt)
{
	struct config_file *file = reading.file;
	cfg_t *section = cfg_opt_getnsec(opt, 0);
	struct application_rule rule = {
		.name = arena_strdup(reading.arena, cfg_title(section)),
		.agent = arena_strdup(reading.arena, cfg_getstr(section, "agent")),
		.role = arena_strdup(reading.arena, cfg_getstr(section, "role")),
		.sync = arena_strdup(reading.arena, cfg_getstr(section, "sync")),
	};
	rule.good = config_file_read_words(section, "good", &rule.good_count);
	rule.bad = config_file_read_words(section, "bad", &rule.bad_count);
	const char *wrong = config_file_application_error(&rule);
	if (wrong != NULL) {
		cfg_error(cfg, "application \"%s\": %s", rule.name, wrong);
		return -1;
	}
	file->applications = arena_grow(reading.arena, file->applications, file->application_count,
					&reading.application_cap, sizeof(*file->applications));
	file->applications[file->application_count++] = rule;
	return config_file_end_section(cfg, opt);
}

/* Called at the end of each section `command`. */
static int config_file_add_command(cfg_t *cfg, cfg_opt_t *opt)
{
	struct config_file *file = reading.file;
	cfg_t *section = cfg_opt_getnsec(opt, 0);
	struct own_command command;
	struct error err;
	if (!own_command_read(cfg_title(section), cfg_getstr(section, "key"),
			      cfg_getstr(section, "run"), reading.arena, &command, &err)) {
		cfg_error(cfg, "command \"%s\": %s", cfg_title(section), err.text);
		return -1;
	}
	command.origin = config_file_origin_here(cfg);
	file->commands = arena_grow(reading.arena, file->commands, file->command_count,
				    &reading.command_cap, sizeof(*file->commands));
	file->commands[file->command_count++] = command;
	return config_file_end_section(cfg, opt);
}

/* Called for each stage of a job. */
static int config_file_on_stage(cfg_t *cfg, cfg_opt_t *opt)
{
	if (cfg_opt_size(opt) > 0)
		config_file_add_item(opt, &reading.stages, config_file_origin_here(cfg));
	return 0;
}

/* Called at the end of each section `job`. */
static int config_file_add_job(cfg_t *cfg, cfg_opt_t *opt)
{
	struct config_file *file = reading.file;
	cfg_t *section = cfg_opt_getnsec(opt, 0);
	file->jobs = arena_grow(reading.arena, file->jobs, file->job_count, &reading.job_cap,
				sizeof(*file->jobs));
	file->jobs[file->job_count++] = (struct own_job){
		.name = arena_strdup(reading.arena, cfg_title(section)),
		.help = arena_strdup(reading.arena, cfg_getstr(section, "help")),
		.origin = config_file_origin_here(cfg),
		.stages = reading.stages.items,
		.origins = reading.stages.origins,
		.count = reading.stages.count,
	};
	reading.stages = (struct list){ 0 };
	return config_file_end_section(cfg, opt);
}

/* Fills `opts` (CLUSTER_OPTION_COUNT + 1 entries) with the options of a section `cluster`. */
static void config_file_describe_section(cfg_opt_t *opts)
{
	for (int i = 0; i < CLUSTER_OPTION_COUNT; i++) {
		const struct cluster_option *row = cluster_option_row((enum cluster_option_id)i);
		switch (row->type) {
		case CLUSTER_LIST:
			opts[i] = (cfg_opt_t)CFG_STR_LIST(row->name, NULL, CFGF_NODEFAULT);
			break;
		case CLUSTER_SWITCH:
			opts[i] = (cfg_opt_t)CFG_BOOL(row->name, cfg_false, CFGF_NODEFAULT);
			break;
		case CLUSTER_TEXT:
		default: opts[i] = (cfg_opt_t)CFG_STR(row->name, NULL, CFGF_NODEFAULT); break;
		}
	}
	opts[CLUSTER_OPTION_COUNT] = (cfg_opt_t)CFG_END();
}

/* Fills `opts` (OPTION_COUNT + 7 entries) with the options and sections of a file. */
static void config_file_describe(cfg_opt_t *opts, cfg_opt_t *section, cfg_opt_t *keys,
				 cfg_opt_t *application, cfg_opt_t *command, cfg_opt_t *job)
{
	size_t n = 0;
	for (int i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = option_row((enum option_id)i);
		if (row->configurable)
			opts[n++] = (cfg_opt_t)CFG_STR(row->name, NULL, CFGF_NODEFAULT);
	}
	opts[n++] = (cfg_opt_t)CFG_BOOL("allow-exec", cfg_true, CFGF_NONE);
	opts[n++] = (cfg_opt_t)CFG_SEC("cluster", section, CFGF_MULTI | CFGF_TITLE);
	opts[n++] = (cfg_opt_t)CFG_SEC("keys", keys, CFGF_NONE);
	opts[n++] = (cfg_opt_t)CFG_SEC("application", application, CFGF_MULTI | CFGF_TITLE);
	opts[n++] = (cfg_opt_t)CFG_SEC("command", command, CFGF_MULTI | CFGF_TITLE);
	opts[n++] = (cfg_opt_t)CFG_SEC("job", job, CFGF_MULTI | CFGF_TITLE);
	opts[n] = (cfg_opt_t)CFG_END();
}

static void config_file_set_callbacks(cfg_t *cfg)
{
	char path[64];
	cfg_set_error_function(cfg, config_file_on_error);
	for (int i = 0; i < OPTION_COUNT; i++) {
		if (option_row((enum option_id)i)->configurable)
			cfg_set_validate_func(cfg, option_row((enum option_id)i)->name,
					      config_file_check_option);
	}
	for (int i = 0; i < CLUSTER_OPTION_COUNT; i++) {
		snprintf(path, sizeof(path), "cluster|%s",
			 cluster_option_row((enum cluster_option_id)i)->name);
		cfg_set_validate_func(cfg, path, config_file_on_value);
	}
	cfg_set_validate_func(cfg, "cluster", config_file_add_cluster);
	cfg_set_validate_func(cfg, "application", config_file_add_application);
	cfg_set_validate_func(cfg, "command", config_file_add_command);
	cfg_set_validate_func(cfg, "job|stages", config_file_on_stage);
	cfg_set_validate_func(cfg, "job", config_file_add_job);
}

bool config_read(const char *path, struct arena *arena, struct config_file *out, bool *missing,
		 struct error *err)
{
	struct bytes text = { 0 };
	if (!conf_text_read(path, &text, missing, err)) {
		bytes_done(&text);
		return false;
	}

	struct config_file file = { .path = path };
	reading.arena = arena;
	reading.file = &file;
	reading.text = text.data;
	reading.err = err;
	reading.failed = false;
	reading.cluster_cap = 0;
	reading.application_cap = 0;
	reading.command_cap = 0;
	reading.job_cap = 0;
	reading.stages = (struct list){ 0 };
	memset(reading.origins, 0, sizeof(reading.origins));
	memset(reading.lists, 0, sizeof(reading.lists));

	cfg_opt_t opts[OPTION_COUNT + 7];
	cfg_opt_t application[] = {
		CFG_STR("agent", NULL, CFGF_NONE),    CFG_STR("role", NULL, CFGF_NONE),
		CFG_STR("sync", NULL, CFGF_NONE),     CFG_STR_LIST("good", NULL, CFGF_NONE),
		CFG_STR_LIST("bad", NULL, CFGF_NONE), CFG_END(),
	};
	cfg_opt_t command[] = {
		CFG_STR("key", NULL, CFGF_NONE),
		CFG_STR("run", NULL, CFGF_NONE),
		CFG_END(),
	};
	cfg_opt_t job[] = {
		CFG_STR("help", NULL, CFGF_NONE),
		CFG_STR_LIST("stages", NULL, CFGF_NODEFAULT),
		CFG_END(),
	};
	cfg_opt_t section[CLUSTER_OPTION_COUNT + 1];
	cfg_opt_t keys[BINDING_COUNT];
	config_file_describe_section(section);
	config_file_describe_keys(keys);
	config_file_describe(opts, section, keys, application, command, job);
	cfg_t *cfg = cfg_init(opts, CFGF_NONE);
	config_file_set_callbacks(cfg);
	config_file_check_keys(cfg);
	bool ok = cfg_parse_buf(cfg, text.data) == CFG_SUCCESS && !reading.failed;
	if (ok) {
		file.allow_exec = cfg_getbool(cfg, "allow-exec") == cfg_true;
		*out = file;
	} else if (!reading.failed) {
		error_set(err, "cannot read %s: not a configuration file", path);
	}
	cfg_free(cfg);
	map_done(&reading.titles);
	bytes_done(&text);
	reading.arena = NULL;
	return ok;
}
