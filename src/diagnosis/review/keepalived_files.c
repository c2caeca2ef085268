/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the saved files of keepalived into the VRRP instances of their hosts. An include is looked
 * up only among the files that were offered to the review. */

#include <fnmatch.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/review/check.h"
#include "diagnosis/review/review.h"
#include "model/network/keepalived.h"
#include "model/network/network.h"

/* The hosts of one file. Each costs a pass over it. */
#define IDS_MAX 8

#define OWN_DIRECTORY "/keepalived/"

struct saved_file {
	const char *name; /* for messages, or NULL */
	struct keepalived_file file;
};

struct saved_search {
	struct review *review;
	const char *main; /* the path of the file that is being read */
	struct map included; /* paths */
};

void review_add_keepalived(struct review *review, const char *name, const char *path,
			   const char *text)
{
	VEC_ADD(&review->keepalived_files, struct saved_file, arena_strdup(review->arena, name),
		{ arena_strdup(review->arena, path), arena_strdup(review->arena, text) });
}

void review_offer_file(struct review *review, const char *name, const char *path, const char *text)
{
	VEC_ADD(&review->offered_files, struct saved_file, arena_strdup(review->arena, name),
		{ arena_strdup(review->arena, path), arena_strdup(review->arena, text) });
}

static int keepalived_files_by_path(const void *a, const void *b)
{
	return strcmp(((const struct saved_file *)a)->file.path,
		      ((const struct saved_file *)b)->file.path);
}

/* An absolute path without "." and "..". */
static const char *keepalived_files_simplify(const char *path, struct arena *arena)
{
	char *out = arena_strdup(arena, path);
	size_t len = 0;
	for (char *rest = arena_strdup(arena, path + 1); rest != NULL;) {
		const char *part = strsep(&rest, "/");
		if (strcmp(part, "..") == 0) {
			while (len > 0 && out[--len] != '/')
				continue;
		} else if (part[0] != '\0' && strcmp(part, ".") != 0) {
			out[len++] = '/';
			len = (size_t)(stpcpy(out + len, part) - out);
		}
	}
	out[len] = '\0';
	return out;
}

static bool keepalived_files_match(struct saved_search *s, const char *pattern, struct vec *files)
{
	const char *last = s->main;
	bool is_whole = true;
	pattern = keepalived_files_simplify(pattern, s->review->arena);
	VEC_FOREACH (const struct saved_file, offered, &s->review->offered_files) {
		const char *path = offered->file.path;
		if (fnmatch(pattern, path, FNM_PATHNAME | FNM_PERIOD) != 0 ||
		    strcmp(path, s->main) == 0 || strcmp(path, last) == 0)
			continue;
		if (offered->file.text != NULL)
			VEC_PUSH(files, struct keepalived_file, offered->file);
		is_whole = is_whole && offered->file.text != NULL;
		map_add(&s->included, path, 0);
		last = path;
	}
	return is_whole && files->count > 0;
}

/* The directory of the main file stands for /etc/keepalived. Without a match, the files may exist
 * only on their host. */
static bool keepalived_files_find(void *user, const char *pattern, struct vec *files)
{
	struct saved_search *s = user;
	struct arena *arena = s->review->arena;
	const char *home =
		arena_strndup(arena, s->main, (size_t)(strrchr(s->main, '/') + 1 - s->main));
	const char *own = strstr(pattern, OWN_DIRECTORY);
	if (own != NULL && !text_has_prefix(pattern, home))
		pattern = arena_printf(arena, "%s%s", home, own + strlen(OWN_DIRECTORY));
	if (keepalived_files_match(s, pattern, files))
		return true;
	/* A file may have been saved without its directory. */
	const char *base = strrchr(pattern, '/') + 1;
	return files->count == 0 && strpbrk(base, "*?[") == NULL &&
	       keepalived_files_match(s, arena_printf(arena, "%s%s", home, base), files);
}

static struct keepalived_input keepalived_files_input(struct saved_search *s,
						      const struct saved_file *saved)
{
	s->main = saved->file.path;
	return (struct keepalived_input){ .file = saved->file,
					  .find = s->main == NULL ? NULL : keepalived_files_find,
					  .user = s };
}

static void keepalived_files_note(struct review *review, const struct saved_file *saved,
				  const char *text)
{
	check_add_note(review, saved->name == NULL
				       ? text
				       : review_text(review, "%s: %s", saved->name, text));
}

/* Returns what could not be resolved, or NULL. */
static const char *keepalived_files_add_host(struct review *review,
					     const struct keepalived_input *input, const char *name)
{
	const struct keepalived_conf conf = keepalived_read_conf(input, review->arena);
	struct network_host *host = arena_alloc(review->arena, sizeof(*host));
	*host = (struct network_host){ .name = name };
	for (size_t i = 0; i < conf.count; i++) {
		if (conf.instances[i].addresses.count > 0)
			VEC_ADD(&review->saved_instances, struct network_member, .host = host,
				.vrrp = &conf.instances[i]);
	}
	return conf.unresolved;
}

/* A file with "@" lines is that of each host that they name. */
static void keepalived_files_add_hosts(struct saved_search *s, const struct saved_file *saved)
{
	struct review *review = s->review;
	struct keepalived_input input = keepalived_files_input(s, saved);
	const struct keepalived_lines lines = keepalived_lines_expand(&input, review->arena);
	const char *prefix = text_or(saved->name, "");
	const char *unresolved = NULL;
	if (lines.ids.count == 0)
		unresolved = keepalived_files_add_host(review, &input,
						       text_or(saved->name, "the file's host"));
	else if (lines.ids.count == 1 && lines.has_negation)
		unresolved = keepalived_files_add_host(
			review, &input, review_text(review, "%s@^%s", prefix, lines.ids.items[0]));
	else if (lines.ids.count == 1 || lines.ids.count > IDS_MAX)
		keepalived_files_note(
			review, saved,
			review_text(review, "failover was not checked for hosts other than @%s",
				    review_names(review, lines.ids.items,
						 MIN(lines.ids.count, IDS_MAX))));
	for (size_t i = 0; i < MIN(lines.ids.count, IDS_MAX); i++) {
		input.id = lines.ids.items[i];
		const char *name = review_text(review, "%s@%s", prefix, input.id);
		unresolved = text_or(keepalived_files_add_host(review, &input, name), unresolved);
	}
	if (unresolved != NULL)
		keepalived_files_note(
			review, saved,
			review_text(review,
				    "failover was not fully checked: cannot resolve \"%s\" from "
				    "the given files",
				    unresolved));
}

/* Whether two texts differ at most in the newline at their end. */
static bool keepalived_files_is_same(const char *a, const char *b)
{
	const size_t len = MIN(strlen(a), strlen(b));
	return strncmp(a, b, len) == 0 && strlen(a) + strlen(b) <= 2 * len + 1;
}

/* A file from a directory comes without its path, and only once if several hosts have the same.
 * Appends those that it stands for, or else itself. */
static void keepalived_files_locate(const struct review *review, const struct saved_file *saved,
				    struct map *located, struct vec *all)
{
	bool is_offered = false;
	VEC_FOREACH (const struct saved_file, offered, &review->offered_files) {
		if (saved->file.path != NULL || offered->file.text == NULL ||
		    strcmp(strrchr(offered->file.path, '/'), "/keepalived.conf") != 0 ||
		    !keepalived_files_is_same(offered->file.text, saved->file.text))
			continue;
		is_offered = true;
		if (map_add(located, offered->file.path, 0))
			VEC_PUSH(all, struct saved_file, *offered);
	}
	if (!is_offered && (saved->file.path == NULL || map_add(located, saved->file.path, 0)))
		VEC_PUSH(all, struct saved_file, *saved);
}

/* Marks the files that one includes on any of its hosts. */
static void keepalived_files_mark_included(struct saved_search *s, const struct saved_file *saved)
{
	struct keepalived_input input = keepalived_files_input(s, saved);
	const struct names ids = keepalived_lines_expand(&input, s->review->arena).ids;
	for (size_t i = 0; i < MIN(ids.count, IDS_MAX); i++) {
		input.id = ids.items[i];
		keepalived_lines_expand(&input, s->review->arena);
	}
}

void keepalived_files_read(struct review *review)
{
	struct saved_search search = { .review = review };
	struct map located = { 0 };
	struct vec all = { 0 };
	vec_sort(&review->offered_files, sizeof(struct saved_file), keepalived_files_by_path);
	VEC_FOREACH (const struct saved_file, saved, &review->keepalived_files)
		keepalived_files_locate(review, saved, &located, &all);
	VEC_FOREACH (const struct saved_file, saved, &all) {
		if (saved->file.path != NULL &&
		    map_get(&search.included, saved->file.path) == MAP_NONE)
			keepalived_files_mark_included(&search, saved);
	}
	VEC_FOREACH (const struct saved_file, saved, &all) {
		if (map_get(&search.included, saved->file.path) == MAP_NONE)
			keepalived_files_add_hosts(&search, saved);
	}
	map_done(&search.included);
	map_done(&located);
	vec_done(&all);
}
