/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the configuration files with the command line, and prints the result. */

#include "config/settings.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/files/dir_files.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/text.h"
#include "base/user.h"
#include "base/zone.h"
#include "config/chosen.h"
#include "config/config_file.h"
#include "config/follow.h"

#define DEFAULT_ORIGIN "default"
#define LINE_ORIGIN    "command line"

/* Texts in an arena. */
struct text_list {
	const char **items;
	size_t count;
	size_t cap;
};

/* Values from the command line, until the configuration files have been read. */
struct command_line {
	struct arena *arena;
	const char *values[OPTION_COUNT];
	struct text_list haproxy;
	struct text_list follow;
	struct text_list clusters;
};

static void settings_list_add(struct text_list *list, const char *text, struct arena *arena)
{
	list->items = arena_grow(arena, list->items, list->count, &list->cap, sizeof(*list->items));
	list->items[list->count++] = text;
}

/* Replaces "~/" in the value of an option that names a file. */
static const char *settings_expand(enum option_id id, const char *value, struct arena *arena)
{
	if (id == OPT_THEME)
		return user_name_or_path(value, arena);
	return option_row(id)->type == OPTION_PATH ? user_path(value, arena) : value;
}

static bool settings_on_option(void *user, enum option_id id, const char *value,
			       UNUSED struct error *err)
{
	struct command_line *line = user;
	value = settings_expand(id, value, line->arena);
	/* Repeated options with lists are joined. */
	static const bool is_list[OPTION_COUNT] = {
		[OPT_ONLY] = true,     [OPT_IGNORE] = true, [OPT_WARNING] = true,
		[OPT_CRITICAL] = true, [OPT_HOST] = true,
	};
	if (is_list[id] && line->values[id] != NULL)
		value = arena_printf(line->arena, "%s,%s", line->values[id], value);
	line->values[id] = value;
	if (id == OPT_HAPROXY)
		settings_list_add(&line->haproxy, value, line->arena);
	if (id == OPT_FOLLOW && !text_is_among(line->follow.items, line->follow.count, value))
		settings_list_add(&line->follow, value, line->arena);
	if (id == OPT_CLUSTER && !text_is_among(line->clusters.items, line->clusters.count, value))
		settings_list_add(&line->clusters, value, line->arena);
	return true;
}

/* Once read-only is set, nothing later unsets it. */
static void settings_set_value(struct settings *settings, enum option_id id, const char *value,
			       const char *origin)
{
	if (id == OPT_READ_ONLY && settings_bool(settings, id))
		return;
	settings->values[id] = value;
	settings->origins[id] = origin;
}

/* Configuration files in the order of reading. */
struct files {
	struct config_file *items;
	size_t count;
	size_t cap;
	const char *exec_refused_by; /* the first with allow-exec = no, or NULL */
	struct text_list dirs; /* directories whose files are in `items` */
};

/* `missing`: whether the file does not exist. */
static bool settings_read_file(struct files *files, const char *path, struct arena *arena,
			       bool *missing, struct error *err)
{
	files->items =
		arena_grow(arena, files->items, files->count, &files->cap, sizeof(*files->items));
	struct config_file *file = &files->items[files->count];
	if (!config_read(path, arena, file, missing, err))
		return false;
	if (!file->allow_exec && files->exec_refused_by == NULL)
		files->exec_refused_by = file->path;
	files->count++;
	return true;
}

/* Reads the files of a directory. They cannot include others: the origin of a value must be easy to
 * find. `origin` names the directory. */
static bool settings_read_dir(struct files *files, const char *path, const char *origin,
			      struct arena *arena, struct error *err)
{
	const char *const *paths = dir_files(path, ".conf", arena, err);
	if (paths == NULL)
		return error_prefix(err, "%s", origin);
	settings_list_add(&files->dirs, path, arena);
	for (; *paths != NULL; paths++) {
		bool missing;
		if (!settings_read_file(files, *paths, arena, &missing, err))
			return false;
		const struct config_file *file = &files->items[files->count - 1];
		if (file->values[OPT_INCLUDE] != NULL)
			return error_set(err, "%s: include: not allowed in an included file",
					 file->origins[OPT_INCLUDE]);
	}
	return true;
}

static bool settings_read_files(struct files *files, const struct command_line *line,
				struct arena *arena, struct error *err)
{
	const char *const named = line->values[OPT_CONFIG];
	const char *const paths[] = { HOLTER_SYSCONFDIR "/holter/holter.conf",
				      user_config_path("holter.conf", arena), named };
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		bool missing;
		if (paths[i] == NULL)
			continue;
		if (!settings_read_file(files, paths[i], arena, &missing, err)) {
			if (missing && paths[i] != named)
				continue;
			return false;
		}
		const struct config_file *file = &files->items[files->count - 1];
		const char *dir = file->values[OPT_INCLUDE];
		if (dir != NULL && !settings_read_dir(files, user_path(dir, arena),
						      file->origins[OPT_INCLUDE], arena, err))
			return false;
	}
	const char *dir = line->values[OPT_INCLUDE];
	return dir == NULL || settings_read_dir(files, dir, "--include", arena, err);
}

static struct cluster_value settings_from_line(const char *const *items, size_t count)
{
	return (struct cluster_value){ .items = items, .count = count, .origin = LINE_ORIGIN };
}

static bool settings_unnamed_cluster(const struct settings *settings,
				     const struct command_line *line, struct chosen *out,
				     struct error *err)
{
	struct cluster_config *config = arena_alloc(settings->arena, sizeof(*config));
	const char **texts = arena_array(settings->arena, 3, sizeof(*texts));
	texts[0] = line->values[OPT_PACEMAKER];
	texts[1] = line->values[OPT_COROSYNC];
	texts[2] = line->values[OPT_HOST];
	config->values[CLUSTER_HOST] = settings_from_line(&texts[2], texts[2] != NULL);
	config->values[CLUSTER_PACEMAKER] = settings_from_line(&texts[0], texts[0] != NULL);
	config->values[CLUSTER_COROSYNC] = settings_from_line(&texts[1], texts[1] != NULL);
	config->values[CLUSTER_HAPROXY] =
		settings_from_line(line->haproxy.items, line->haproxy.count);
	*out = (struct chosen){ arena_array(settings->arena, 1, sizeof(*out->clusters)), 1 };
	return cluster_settings_make(out->clusters, config, settings->arena, err);
}

static bool settings_followed_clusters(const struct settings *settings,
				       const struct command_line *line, struct chosen *out,
				       struct error *err)
{
	struct arena *arena = settings->arena;
	*out = (struct chosen){ arena_array(arena, line->follow.count, sizeof(*out->clusters)), 0 };
	for (; out->count < line->follow.count; out->count++) {
		struct cluster_config *config = arena_alloc(arena, sizeof(*config));
		struct cluster_settings *cluster = &out->clusters[out->count];
		config->values[CLUSTER_FOLLOW] =
			settings_from_line(&line->follow.items[out->count], 1);
		if (!cluster_settings_make(cluster, config, arena, err))
			return false;
		/* A single one has the name from its data. */
		if (line->follow.count == 1 && !follow_is_named(cluster->follow))
			continue;
		const char *name = follow_name(cluster->follow);
		if (FIND_BY(out->clusters, out->count, name, name) != NULL)
			name = arena_printf(arena, "%s %s", name, cluster->follow->url);
		config->name = cluster->name = name;
	}
	return true;
}

static bool settings_choose_clusters(struct settings *settings, unsigned command,
				     const struct files *files, const struct command_line *line,
				     struct error *err)
{
	const bool sources = line->values[OPT_HOST] != NULL ||
			     line->values[OPT_PACEMAKER] != NULL ||
			     line->values[OPT_COROSYNC] != NULL || line->haproxy.count > 0;
	const bool lists = (option_row(OPT_TARGETS)->commands & command) != 0;
	const struct choice choice = {
		.files = files->items,
		.file_count = files->count,
		.dirs = files->dirs.items,
		.dir_count = files->dirs.count,
		.exec_refused_by = files->exec_refused_by,
		.names = line->clusters.items,
		.name_count = line->clusters.count,
		.targets = lists ? settings_text(settings, OPT_TARGETS) : NULL,
		.filter = line->values[OPT_FILTER],
		.follow_login_file = settings_text(settings, OPT_FOLLOW_LOGIN_FILE),
		.follow_ca_file = settings_text(settings, OPT_FOLLOW_CA_FILE),
		.permits = { settings_text(settings, OPT_SAFE_TO_RESTART),
			     settings_bool(settings, OPT_FIX_REVERTS) },
	};
	struct chosen chosen = { 0 };
	if (line->follow.count > 0 && (sources || line->clusters.count > 0))
		return error_set(err,
				 "--follow cannot be combined with --cluster or source options");
	if (sources && line->clusters.count > 0)
		return error_set(err, "--cluster cannot be combined with source options");
	bool ok;
	if (line->clusters.count > 0 ||
	    (!sources && line->follow.count == 0 && chosen_has_clusters(&choice))) {
		ok = chosen_make(&choice, settings->arena, &chosen, err);
		settings->choice = arena_copy(settings->arena, &choice, 1, sizeof(choice));
	} else if (choice.filter != NULL) {
		ok = error_set(err, "--filter requires clusters in the configuration");
	} else if (line->follow.count > 0) {
		ok = settings_followed_clusters(settings, line, &chosen, err);
	} else {
		ok = settings_unnamed_cluster(settings, line, &chosen, err);
	}
	if (!ok)
		return false;
	settings->clusters = chosen.clusters;
	settings->cluster_count = chosen.count;
	return chosen_finish(&choice, settings->arena, &chosen, err);
}

static bool settings_is_default(const struct settings *settings, enum binding binding)
{
	return strcmp(settings->key_origins[binding], DEFAULT_ORIGIN) == 0;
}

static void settings_add_keys(struct settings *settings, const struct config_file *file)
{
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		/* Keys were checked when their line was read. */
		if (file->keys[i] != NULL &&
		    keymap_bind(&settings->keymap, (enum binding)i, file->keys[i], NULL))
			settings->key_origins[i] = file->key_origins[i];
	}
}

/* Of two commands with the same name, the one in the later file counts. */
static void settings_add_commands(struct settings *settings, const struct config_file *file)
{
	for (size_t i = 0; i < file->command_count; i++) {
		size_t at = 0;
		while (at < settings->command_count &&
		       strcmp(settings->commands[at].name, file->commands[i].name) != 0)
			at++;
		settings->commands =
			arena_grow(settings->arena, settings->commands, settings->command_count,
				   &settings->command_cap, sizeof(*settings->commands));
		settings->commands[at] = file->commands[i];
		settings->command_count += at == settings->command_count;
	}
}

/* The same for jobs. */
static void settings_add_jobs(struct settings *settings, const struct config_file *file)
{
	for (size_t i = 0; i < file->job_count; i++) {
		size_t at = 0;
		while (at < settings->job_count &&
		       strcmp(settings->jobs[at].name, file->jobs[i].name) != 0)
			at++;
		settings->jobs = arena_grow(settings->arena, settings->jobs, settings->job_count,
					    &settings->job_cap, sizeof(*settings->jobs));
		settings->jobs[at] = file->jobs[i];
		settings->job_count += at == settings->job_count;
	}
}

static bool settings_is_same_key(const struct key *a, const struct key *b)
{
	return a->kind == b->kind && a->code == b->code;
}

/* A command may take its key from a default binding, but not from one that the user has set. */
static bool settings_check_commands(struct settings *settings, struct error *err)
{
	for (size_t i = 0; i < settings->command_count; i++) {
		const struct own_command *command = &settings->commands[i];
		for (size_t other = 0; other < i; other++) {
			if (settings_is_same_key(&settings->commands[other].key, &command->key))
				return error_set(err, "%s: key %s is already bound to \"%s\"",
						 command->origin, command->key_text,
						 settings->commands[other].name);
		}
		for (int a = BINDING_NONE + 1; a < BINDING_COUNT; a++) {
			if (!settings_is_same_key(&settings->keymap.keys[a], &command->key))
				continue;
			if (!settings_is_default(settings, (enum binding)a))
				return error_set(err, "%s: key %s is already bound to %s",
						 command->origin, command->key_text,
						 binding_row((enum binding)a)->name);
			keymap_unbind(&settings->keymap, (enum binding)a);
			settings->key_origins[a] = command->origin;
		}
	}
	return true;
}

/* The user's keys win: a default binding with the same key, perhaps new in this version, loses it. False with `err` if the user
 * has given one key to two bindings. */
static bool settings_check_keys(struct settings *settings, struct error *err)
{
	enum binding first;
	enum binding second;
	char name[KEY_NAME_SIZE];
	while (keymap_doubled(&settings->keymap, &first, &second)) {
		bool other = settings_is_default(settings, first);
		const char *a = settings->key_origins[first];
		const char *b = settings->key_origins[second];
		/* The user should change the later of the two lines. */
		if (!other && !settings_is_default(settings, second))
			return error_set(
				err, "%s: key %s is bound to both %s and %s",
				strverscmp(a, b) > 0 ? a : b,
				key_label(&settings->keymap.keys[second], name, sizeof(name)),
				binding_row(first)->name, binding_row(second)->name);
		keymap_unbind(&settings->keymap, other ? first : second);
		settings->key_origins[other ? first : second] = other ? b : a;
	}
	return true;
}

static void settings_print_keys(const struct settings *settings, FILE *out)
{
	fputs("keys {\n", out);
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		char name[KEY_NAME_SIZE];
		const struct binding_row *row = binding_row((enum binding)i);
		if (row->name == NULL)
			continue;
		key_label(&settings->keymap.keys[i], name, sizeof(name));
		if (settings->keymap.keys[i].kind == KEY_NOTHING) {
			fprintf(out,
				"\t# %s\n\t# %s is unbound: %s binds its key to another action\n",
				row->help, row->name, settings->key_origins[i]);
			continue;
		}
		fprintf(out, "\t# %s\n\t%s = \"%s%s\" # from: %s\n", row->help, row->name,
			name[0] == '"' || name[0] == '\\' ? "\\" : "", name,
			settings->key_origins[i]);
	}
	fputs("}\n\n", out);
}

/* Maximum number of words that are not options. */
static size_t settings_max_args(unsigned command)
{
	static const struct {
		unsigned commands;
		size_t most;
	} limits[] = {
		{ FOR_ACK | FOR_FIX | FOR_DEMO | FOR_REHEARSE | FOR_EVENTS | FOR_REPORT |
			  FOR_HANDOVER | FOR_REPLAY,
		  1 },
		{ FOR_CONFIG | FOR_DIFF, 2 },
		{ FOR_INCIDENT, 3 },
		{ FOR_CONSOLE | FOR_SNAPSHOT | FOR_CHECK | FOR_REVIEW | FOR_JOB | FOR_EXPLAIN |
			  FOR_DO,
		  SETTINGS_ARGS_MAX },
	};
	for (size_t i = 0; i < ARRAY_SIZE(limits); i++) {
		if ((limits[i].commands & command) != 0)
			return limits[i].most;
	}
	return 0;
}

/* The dialect is also a matter of personal habit, like $EDITOR. */
static bool settings_read_environment(struct settings *settings, struct error *err)
{
	static const char name[] = "HOLTER_DIALECT";
	const char *value = getenv(name);
	if (text_is_empty(value) || (option_row(OPT_DIALECT)->commands & settings->command) == 0)
		return true;
	if (!option_check(OPT_DIALECT, value, err))
		return error_prefix(err, "%s", name);
	settings_set_value(settings, OPT_DIALECT, value, name);
	return true;
}

static bool settings_read_command_line(struct settings *settings, struct command_line *line,
				       struct error *err)
{
	const unsigned command = settings->command;
	const size_t most = settings_max_args(command);
	/* A long list gets room for all, so that the error can name the limit. */
	struct option_words words = { .room = most == SETTINGS_ARGS_MAX ? (size_t)settings->argc
									: most };
	words.items = arena_array(settings->arena, words.room + 1, sizeof(*words.items));
	if (!options_parse(command, settings->argc, settings->argv, settings_on_option, line,
			   &words, err))
		return false;
	if (words.count > most && (command & (FOR_DO | FOR_JOB)) != 0)
		return error_set(err, "more than %zu arguments", most);
	if (words.count > most)
		return error_set(err, "more than %zu files: name their directory instead", most);
	memcpy(settings->args, words.items, words.count * sizeof(*words.items));
	settings->arg_count = words.count;
	return true;
}

bool settings_load(struct settings *settings, unsigned command, int argc, char **argv,
		   struct error *err)
{
	*settings = (struct settings){
		.arena = arena_new(), .command = command, .argc = argc, .argv = argv
	};
	for (enum option_id id = 0; id < OPTION_COUNT; id++)
		settings_set_value(settings, id, option_row(id)->fallback, DEFAULT_ORIGIN);

	keymap_init(&settings->keymap);
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++)
		settings->key_origins[i] = DEFAULT_ORIGIN;
	struct command_line line = { .arena = settings->arena };
	if (!settings_read_command_line(settings, &line, err))
		return false;
	if (line.values[OPT_HELP] != NULL || line.values[OPT_VERSION] != NULL) {
		settings->values[OPT_HELP] = line.values[OPT_HELP];
		settings->values[OPT_VERSION] = line.values[OPT_VERSION];
		return true;
	}

	struct files files = { 0 };
	if (!settings_read_files(&files, &line, settings->arena, err))
		return false;
	for (size_t f = 0; f < files.count; f++) {
		const struct config_file *file = &files.items[f];
		for (enum option_id id = 0; id < OPTION_COUNT; id++) {
			if (file->values[id] != NULL)
				settings_set_value(
					settings, id,
					settings_expand(id, file->values[id], settings->arena),
					file->origins[id]);
		}
		settings_add_keys(settings, file);
		settings_add_commands(settings, file);
		settings_add_jobs(settings, file);
	}
	if (!settings_read_environment(settings, err))
		return false;
	for (enum option_id id = 0; id < OPTION_COUNT; id++) {
		if (line.values[id] != NULL)
			settings_set_value(settings, id, line.values[id], LINE_ORIGIN);
	}
	settings->exec_refused_by = files.exec_refused_by;
	return ((command & FOR_SCREEN) == 0 ||
		(settings_check_keys(settings, err) && settings_check_commands(settings, err))) &&
	       settings_choose_clusters(settings, command, &files, &line, err);
}

bool settings_load_again(const struct settings *settings, struct settings *now, struct error *err)
{
	return settings_load(now, settings->command, settings->argc, settings->argv, err);
}

void config_settings_done(struct settings *settings)
{
	arena_free(settings->arena);
	*settings = (struct settings){ 0 };
}

bool settings_bool(const struct settings *settings, enum option_id id)
{
	bool value = false;
	return settings->values[id] != NULL && option_bool(settings->values[id], &value) && value;
}

int64_t settings_ms(const struct settings *settings, enum option_id id, int64_t unset)
{
	int64_t ms = unset;
	num_duration_ms(settings->values[id], &ms);
	return ms;
}

int64_t settings_number(const struct settings *settings, enum option_id id)
{
	int64_t number = 0;
	num_i64(settings->values[id], 0, INT64_MAX, &number);
	return number;
}

bool settings_is_given(const struct settings *settings, enum option_id id)
{
	return strcmp(settings->origins[id], DEFAULT_ORIGIN) != 0;
}

bool settings_check_one_cluster(const struct settings *settings, struct error *err)
{
	return settings->cluster_count == 1 ||
	       error_set(err, "which cluster? select one with --cluster");
}

bool settings_is_read_only(const struct settings *settings)
{
	bool all = settings->cluster_count > 0;
	for (size_t i = 0; i < settings->cluster_count; i++)
		all = all && settings->clusters[i].read_only;
	return all || settings_bool(settings, OPT_READ_ONLY);
}

const struct zone *settings_zone(const struct settings *settings)
{
	const struct zone *zone = settings->cluster_count > 0 ? settings->clusters[0].zone : NULL;
	for (size_t i = 0; i < settings->cluster_count && zone != NULL; i++) {
		const struct zone *other = settings->clusters[i].zone;
		if (other == NULL || strcmp(other->name, zone->name) != 0)
			zone = NULL;
	}
	return zone;
}

const char *settings_text(const struct settings *settings, enum option_id id)
{
	return settings->values[id];
}

const char *const *settings_pass_on(const struct settings *settings, unsigned command,
				    const struct cluster_config *config, const char *const *first,
				    size_t count, struct arena *arena)
{
	const size_t balancers = config == NULL ? 0 : config->values[CLUSTER_HAPROXY].count;
	const char **words =
		arena_array(arena, count + OPTION_COUNT + balancers + 2, sizeof(*words));
	size_t n = 0;
	for (size_t i = 0; i < count; i++) {
		if (first[i] != NULL)
			words[n++] = arena_strdup(arena, first[i]);
	}
	for (int i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = option_row((enum option_id)i);
		if (i == OPT_CLUSTER || i == OPT_FOLLOW || (row->commands & command) == 0 ||
		    strcmp(settings->origins[i], LINE_ORIGIN) != 0)
			continue;
		for (size_t k = 0; i == OPT_HAPROXY && k < balancers; k++)
			words[n++] = arena_printf(arena, "--haproxy=%s",
						  config->values[CLUSTER_HAPROXY].items[k]);
		if (i != OPT_HAPROXY || balancers == 0)
			words[n++] = row->type == OPTION_SWITCH
					     ? arena_printf(arena, "--%s", row->name)
					     : arena_printf(arena, "--%s=%s", row->name,
							    settings->values[i]);
	}
	bool is_typed = config != NULL && config->values[CLUSTER_FOLLOW].count > 0 &&
			strcmp(config->values[CLUSTER_FOLLOW].origin, LINE_ORIGIN) == 0;
	if (is_typed && (option_row(OPT_FOLLOW)->commands & command) != 0)
		words[n++] = arena_printf(arena, "--follow=%s",
					  cluster_config_text(config, CLUSTER_FOLLOW));
	else if (!is_typed && config != NULL && config->name != NULL)
		words[n++] = arena_printf(arena, "--cluster=%s", config->name);
	return words;
}

const char *const *settings_select_cluster(const struct settings *settings,
					   const struct cluster_settings *cluster,
					   struct arena *arena)
{
	static const enum option_id files[] = { OPT_CONFIG, OPT_INCLUDE };
	if (cluster->config == NULL || cluster->config->name == NULL)
		return NULL;
	const char **words = arena_array(arena, ARRAY_SIZE(files) + 2, sizeof(*words));
	size_t count = 0;
	words[count++] = arena_printf(arena, "--cluster=%s", cluster->config->name);
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		if (strcmp(settings->origins[files[i]], LINE_ORIGIN) == 0)
			words[count++] = arena_printf(arena, "--%s=%s", option_row(files[i])->name,
						      settings->values[files[i]]);
	}
	return words;
}

/* Prints a value behind `before`, as in a configuration file. There, an unescaped "${NAME}" is an environment variable, and blanks at both ends
 * are dropped. */
static void settings_print_quoted(FILE *out, const char *before, const char *value)
{
	fprintf(out, "%s\"", before);
	for (const char *s = value; *s != '\0'; s++) {
		bool at_end = s == value || s[1] == '\0';
		if ((unsigned char)*s < ' ' || *s == '\x7f') {
			fprintf(out, "\\x%02x", (unsigned)*s);
			continue;
		}
		if (strchr("\"\\$", *s) != NULL || (*s == ' ' && at_end))
			fputc('\\', out);
		fputc(*s, out);
	}
	fputc('"', out);
}

/* Prints a text, a switch or a list as in a configuration file. */
static void settings_print_items(FILE *out, const char *const *items, size_t count,
				 enum cluster_option_type type)
{
	if (type == CLUSTER_SWITCH) {
		fputs(items[0], out);
	} else if (type == CLUSTER_TEXT) {
		settings_print_quoted(out, "", items[0]);
	} else {
		for (size_t i = 0; i < count; i++)
			settings_print_quoted(out, i == 0 ? "{" : ", ", items[i]);
		fputc('}', out);
	}
}

/* The value of an option that is not set, or NULL. A source is "off" if another is elsewhere, or the cluster is followed. */
static const char *settings_unset_value(const struct cluster_settings *cluster,
					enum cluster_option_id id)
{
	switch (id) {
	case CLUSTER_PACEMAKER:
		return cluster->pacemaker.uses_host_discovery ? "auto" : cluster->pacemaker.spec;
	case CLUSTER_COROSYNC:
		return cluster->corosync.uses_host_discovery ? "auto" : cluster->corosync.spec;
	case CLUSTER_HAPROXY: return cluster->haproxy[0].spec;
	default: return cluster_option_row(id)->fallback;
	}
}

static void settings_print_cluster(FILE *out, const struct cluster_settings *cluster)
{
	settings_print_quoted(out, "cluster ", cluster_settings_name(cluster));
	fputs(" {\n", out);
	for (int i = 0; i < CLUSTER_OPTION_COUNT; i++) {
		if (i > 0)
			fputc('\n', out);
		/* Options without a value are printed as comments. */
		enum cluster_option_id id = (enum cluster_option_id)i;
		const struct cluster_option *row = cluster_option_row(id);
		const struct cluster_value *value = &cluster->config->values[id];
		bool set = value->count > 0;
		const char *items[] = { settings_unset_value(cluster, id) };
		fprintf(out, "\t# %s\n\t# from: %s\n", row->help,
			set ? value->origin : DEFAULT_ORIGIN);
		fprintf(out, "\t%s%s = ", set || items[0] != NULL ? "" : "# ", row->name);
		if (set)
			settings_print_items(out, value->items, value->count, row->type);
		else if (items[0] != NULL)
			settings_print_items(out, items, 1, row->type);
		fputs("\n", out);
	}
	fputs("}\n", out);
}

static void settings_print_application(FILE *out, const struct application_rule *rule)
{
	const struct {
		const char *name;
		const char *const *items;
		size_t count;
		enum cluster_option_type type;
	} values[] = {
		{ "agent", &rule->agent, 1, CLUSTER_TEXT },
		{ "role", &rule->role, rule->role != NULL, CLUSTER_TEXT },
		{ "sync", &rule->sync, rule->sync != NULL, CLUSTER_TEXT },
		{ "good", rule->good, rule->good_count, CLUSTER_LIST },
		{ "bad", rule->bad, rule->bad_count, CLUSTER_LIST },
	};
	settings_print_quoted(out, "\napplication ", rule->name);
	fputs(" {\n", out);
	for (size_t i = 0; i < ARRAY_SIZE(values); i++) {
		if (values[i].count == 0)
			continue;
		fprintf(out, "\t%s = ", values[i].name);
		settings_print_items(out, values[i].items, values[i].count, values[i].type);
		fputc('\n', out);
	}
	fputs("}\n", out);
}

static void settings_print_command(FILE *out, const struct own_command *command)
{
	settings_print_quoted(out, "command ", command->name);
	fprintf(out, " { # from: %s\n\tkey = ", command->origin);
	settings_print_quoted(out, "", command->key_text);
	settings_print_quoted(out, "\n\trun = ", command->run);
	fputs("\n}\n\n", out);
}

static void settings_print_job(FILE *out, const struct own_job *job)
{
	settings_print_quoted(out, "job ", job->name);
	fprintf(out, " { # from: %s\n", job->origin);
	if (job->help != NULL) {
		settings_print_quoted(out, "\thelp = ", job->help);
		fputc('\n', out);
	}
	fputs("\tstages = {", out);
	for (size_t i = 0; i < job->count; i++)
		settings_print_quoted(out, i == 0 ? "\n\t\t" : ",\n\t\t", job->stages[i]);
	fputs("\n\t}\n}\n\n", out);
}

/* Whether an option is printed as a comment: it is not allowed in files, it is not set, or it names files with clusters of
 * which only some were chosen. */
static bool settings_is_remark(const struct settings *settings, enum option_id id)
{
	const struct choice *choice = settings->choice;
	bool some = choice == NULL || choice->name_count > 0 || choice->filter != NULL;
	return !option_row(id)->configurable || settings->values[id] == NULL ||
	       ((id == OPT_INCLUDE || id == OPT_TARGETS) && some);
}

void settings_print(const struct settings *settings, unsigned command, FILE *out)
{
	for (int i = 0; i < OPTION_COUNT; i++) {
		const struct option_row *row = option_row((enum option_id)i);
		if ((row->commands & command) == 0 || row->type == OPTION_SOURCE ||
		    i == OPT_CLUSTER || i == OPT_PRINT_CONFIG || i == OPT_HELP || i == OPT_VERSION)
			continue;
		fprintf(out, "# %s\n# from: %s\n", row->help, settings->origins[i]);
		fprintf(out, "%s%s = ", settings_is_remark(settings, (enum option_id)i) ? "# " : "",
			row->name);
		if (settings->values[i] != NULL)
			settings_print_quoted(out, "", settings->values[i]);
		fputs("\n\n", out);
	}
	fprintf(out,
		"# allow sources that run a command (exec:); once disabled, no later file can "
		"enable it\n# from: %s\nallow-exec = %s\n\n",
		text_or(settings->exec_refused_by, DEFAULT_ORIGIN),
		settings->exec_refused_by == NULL ? "yes" : "no");
	if ((command & FOR_SCREEN) != 0) {
		settings_print_keys(settings, out);
		for (size_t i = 0; i < settings->command_count; i++)
			settings_print_command(out, &settings->commands[i]);
	}
	for (size_t i = 0; i < settings->job_count && (command & FOR_JOB) != 0; i++)
		settings_print_job(out, &settings->jobs[i]);
	if ((command & (FOR_DEMO | FOR_REHEARSE)) != 0)
		return;
	for (size_t i = 0; i < settings->cluster_count; i++) {
		if (i > 0)
			fputc('\n', out);
		settings_print_cluster(out, &settings->clusters[i]);
	}
	for (size_t i = 0; i < settings->clusters[0].application_count; i++)
		settings_print_application(out, &settings->clusters[0].applications[i]);
}
