/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "config/theme_file.h"

#include <assert.h>
#include <confuse.h>
#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/text.h"
#include "base/user.h"
#include "base/vec.h"
#include "config/conf_text.h"
#include "config/spelling.h"

#define SUFFIX ".theme"

static const struct theme *const builtin[] = { &theme_default, &theme_mono };

/* The theme of this name that needs no file, or NULL. */
static const struct theme *find_builtin(const char *name)
{
	for (size_t i = 0; i < ARRAY_SIZE(builtin); i++) {
		if (strcmp(name, builtin[i]->name) == 0)
			return builtin[i];
	}
	return NULL;
}

/* libconfuse's error function gets no pointer of ours. */
static struct {
	const char *path;
	struct error *err;
	bool failed;
} reading;

/* The roles' names and NULL, for the nearest one to a mistyped name. */
static const char *const role_names[] = {
#define X(id, name, letter, help) name,
	ROLES(X)
#undef X
		"base",
	"ground",
	NULL,
};

/* Keeps the first complaint: what follows is a consequence. libconfuse's type for it has no format
 * attribute, so that ours cannot have it either. */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wmissing-format-attribute"
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
static void complain(cfg_t *cfg, const char *fmt, va_list args)
{
	static const char unknown[] = "no such option '";
	char text[256];
	char word[THEME_NAME_SIZE];
	if (reading.failed)
		return;
	reading.failed = true;
	vsnprintf(text, sizeof(text), fmt, args);
	text_trim_partial(text);
	if (text_has_prefix(text, unknown)) {
		const char *name = text + sizeof(unknown) - 1;
		snprintf(word, sizeof(word), "%.*s", (int)strcspn(name, "'"), name);
		const char *nearest = text_nearest(word, role_names);
		snprintf(text, sizeof(text),
			 "expected a role, \"base\" or \"ground\", found \"%s\"%s%s%s", word,
			 nearest != NULL ? "; did you mean \"" : "", text_or(nearest, ""),
			 nearest != NULL ? "\"?" : "");
	}
	error_set(reading.err, "%s:%d: %s", reading.path, cfg->line, text);
}
#pragma GCC diagnostic pop

static int check_style(cfg_t *cfg, cfg_opt_t *opt)
{
	struct style style;
	struct error err;
	if (style_parse(cfg_opt_getnstr(opt, 0), &style, &err))
		return 0;
	cfg_error(cfg, "%s: %s", opt->name, err.text);
	return -1;
}

static int check_base(cfg_t *cfg, cfg_opt_t *opt)
{
	const char *name = cfg_opt_getnstr(opt, 0);
	if (find_builtin(name) != NULL)
		return 0;
	cfg_error(cfg, "base: expected default or mono, found \"%s\"", name);
	return -1;
}

static void take_styles(cfg_t *cfg, struct theme *theme)
{
	const struct theme *base = find_builtin(cfg_getstr(cfg, "base"));
	assert(base != NULL); /* check_base() has seen it */
	*theme = *base;
	bool told[ROLE_COUNT];
	struct style ground = { .foreground = THEME_DEFAULT, .background = THEME_DEFAULT };
	style_parse(cfg_getstr(cfg, "ground"), &ground, NULL);
	for (int i = 0; i < ROLE_COUNT; i++) {
		const char *text = cfg_getstr(cfg, role_name((enum role)i));
		told[i] = text != NULL;
		if (told[i])
			style_parse(text, &theme->styles[i], NULL);
		theme->styles[i] = style_on(theme->styles[i], ground);
	}
	theme_complete(theme, told);
}

static void name_of_path(const char *path, char name[static THEME_NAME_SIZE])
{
	const char *slash = strrchr(path, '/');
	const char *file = slash != NULL ? slash + 1 : path;
	size_t len = strlen(file);
	size_t suffix = strlen(SUFFIX);
	if (len > suffix && strcmp(file + len - suffix, SUFFIX) == 0)
		len -= suffix;
	snprintf(name, THEME_NAME_SIZE, "%.*s",
		 (int)(len < THEME_NAME_SIZE ? len : THEME_NAME_SIZE - 1), file);
	text_trim_partial(name);
}

bool theme_file_read(const char *path, struct theme *out, struct error *err)
{
	cfg_opt_t options[] = {
#define X(id, name, letter, help) CFG_STR(name, NULL, CFGF_NODEFAULT),
		ROLES(X)
#undef X
			CFG_STR("base", "default", CFGF_NONE),
		CFG_STR("ground", "", CFGF_NONE),
		CFG_END(),
	};
	struct bytes text = { 0 };
	bool good = conf_text_read(path, &text, NULL, err);
	if (good) {
		cfg_t *cfg = cfg_init(options, CFGF_NONE);
		if (cfg == NULL)
			die("out of memory");
		reading.path = path;
		reading.err = err;
		reading.failed = false;
		cfg_set_error_function(cfg, complain);
		cfg_set_validate_func(cfg, "base", check_base);
		cfg_set_validate_func(cfg, "ground", check_style);
		for (int i = 0; i < ROLE_COUNT; i++)
			cfg_set_validate_func(cfg, role_name((enum role)i), check_style);
		good = cfg_parse_buf(cfg, text.data) == CFG_SUCCESS;
		if (good) {
			take_styles(cfg, out);
			name_of_path(path, out->name);
		} else if (!reading.failed) {
			error_set(err, "%s: not a theme file", path);
		}
		cfg_free(cfg);
	}
	bytes_done(&text);
	return good;
}

#define FOLDERS 2

/* The folders that themes are in, the user's first. That is NULL if there is none. */
static void folders(const char *out[static FOLDERS], struct arena *arena)
{
	struct bytes path = { 0 };
	program_data_folder(&path, "themes");
	out[0] = user_config_path("themes", arena);
	out[1] = arena_take(arena, &path);
}

static int compare_names(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void theme_file_list_folder(const char *path, struct vec *names, struct arena *arena)
{
	DIR *dir = opendir(text_or(path, ""));
	if (dir == NULL)
		return;
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;) {
		char name[THEME_NAME_SIZE];
		name_of_path(entry->d_name, name);
		if (strlen(name) + strlen(SUFFIX) == strlen(entry->d_name) && name[0] != '.' &&
		    text_is_clean(name) &&
		    !text_is_among(names->items, names->count, spelling_american(name)))
			VEC_PUSH(names, const char *, arena_strdup(arena, spelling_american(name)));
	}
	closedir(dir);
}

const char *const *theme_names(struct arena *arena, size_t *count)
{
	struct vec names = { 0 };
	const char *paths[FOLDERS];
	folders(paths, arena);
	for (size_t i = 0; i < ARRAY_SIZE(builtin); i++)
		VEC_PUSH(&names, const char *, builtin[i]->name);
	for (size_t i = 0; i < FOLDERS; i++)
		theme_file_list_folder(paths[i], &names, arena);
	vec_sort(&names, sizeof(const char *), compare_names);
	*count = names.count;
	return vec_give(&names, sizeof(const char *), arena);
}

/* Whether a directory has the file of a theme, in either spelling of its name. Only then does `path` have its path. */
static bool theme_file_find_in(const char *directory, const char *name, struct bytes *path)
{
	const char *const spellings[] = { name, spelling_other(name) };
	for (size_t i = 0; i < ARRAY_SIZE(spellings) && spellings[i] != NULL; i++) {
		bytes_printf(path, "%s/%s%s", directory, spellings[i], SUFFIX);
		if (access(path->data, F_OK) == 0)
			return true;
		bytes_reset(path);
	}
	return false;
}

/* The file of this name, or "" where none has it. The caller frees `path`. */
static void find_file(const char *name, struct bytes *path)
{
	struct arena *arena = arena_new();
	const char *paths[FOLDERS];
	folders(paths, arena);
	if (paths[0] == NULL || !theme_file_find_in(paths[0], name, path))
		theme_file_find_in(paths[1], name, path);
	arena_free(arena);
}

/* Whether the file exists. The path of a theme that an earlier release installed under another spelling leads to today's file. */
static bool theme_file_find_path(const char *given, struct bytes *path)
{
	char name[THEME_NAME_SIZE];
	if (access(given, F_OK) == 0) {
		bytes_append_string(path, given);
		return true;
	}
	const char *slash = strrchr(given, '/');
	name_of_path(given, name);
	if (spelling_other(name) == NULL || strcmp(slash + 1 + strlen(name), SUFFIX) != 0)
		return false;
	char *directory = xstrdup(given);
	directory[slash - given] = '\0';
	bool found = theme_file_find_in(directory, name, path);
	free(directory);
	return found;
}

/* Whether there is a theme of this name, be it broken. `path` gets its file's, or nothing for one that needs none; the
 * caller frees it. */
static bool find(const char *name, struct bytes *path, struct error *err)
{
	if (strchr(name, '/') != NULL)
		return theme_file_find_path(name, path) ||
		       error_set(err, "theme file %s not found", name);
	find_file(name, path);
	if (path->len > 0 || find_builtin(name) != NULL)
		return true;
	struct arena *arena = arena_new();
	size_t count;
	const char *const *names = theme_names(arena, &count);
	const char *list = NULL;
	for (size_t i = 0; i < count; i++)
		list = arena_join(arena, list, ", ", names[i]);
	error_set(err, "theme \"%s\" not found; the themes are %s", name, list);
	arena_free(arena);
	return false;
}

bool theme_exists(const char *name, struct error *err)
{
	struct bytes path = { 0 };
	bool found = find(name, &path, err);
	bytes_done(&path);
	return found;
}

enum theme_found theme_load(const char *name, struct theme *out, struct error *err)
{
	struct bytes path = { 0 };
	const struct theme *in = find_builtin(name);
	enum theme_found found = THEME_LOADED;
	if (!find(name, &path, err))
		found = THEME_NONE;
	else if (path.len == 0 && in != NULL)
		*out = *in;
	else if (!theme_file_read(path.data, out, err))
		found = THEME_BROKEN;
	bytes_done(&path);
	return found;
}

bool theme_load_or_default(const char *name, struct theme *out, struct error *err)
{
	struct error why;
	if (theme_load(name, out, &why) == THEME_LOADED)
		return true;
	*out = theme_default;
	snprintf(out->name, sizeof(out->name), "%s", name);
	text_trim_partial(out->name);
	return error_set(err, "%s; using the default theme", why.text);
}

bool theme_next(const char *name, struct theme *out, struct error *err)
{
	struct arena *arena = arena_new();
	size_t count;
	const char *const *names = theme_names(arena, &count);
	size_t at = 0;
	while (at < count && strcmp(names[at], spelling_american(name)) <= 0)
		at++;
	bool good = theme_load_or_default(names[at % count], out, err);
	arena_free(arena);
	return good;
}
