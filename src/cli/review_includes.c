/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the files that a reviewed keepalived.conf may include. */

#include "cli/review_includes.h"

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files/decode.h"
#include "base/files/whole_file.h"
#include "base/text.h"
#include "cli/inputs.h"
#include "diagnosis/review/review.h"

#define FILE_MAX  ((size_t)4 << 20)
#define TOTAL_MAX ((size_t)32 << 20)
#define DEPTH_MAX 8

struct offer {
	struct review *review;
	struct arena *arena;
	size_t total; /* bytes */
};

const char *review_includes_path(const char *word, struct arena *arena)
{
	char directory[PATH_MAX];
	struct stat info;
	const char *base = basename(word);
	if (strcmp(word, "-") == 0 || stat(word, &info) == -1 || !S_ISREG(info.st_mode) ||
	    realpath(arena_printf(arena, "%.*s.", (int)(base - word), word), directory) == NULL)
		return NULL;
	return arena_printf(arena, "%s/%s", directory[1] == '\0' ? "" : directory, base);
}

static void review_includes_offer_file(struct offer *o, const char *name)
{
	struct error err;
	struct bytes raw = { 0 };
	struct bytes text = { 0 };
	const char *path = review_includes_path(name, o->arena);
	if (path == NULL)
		return;
	const bool ok = o->total < TOTAL_MAX && whole_file_read(path, FILE_MAX, &raw, &err) &&
			(raw.len == 0 || decode_whole(raw.data, raw.len, FILE_MAX, &text, &err));
	review_offer_file(o->review, name, path, ok ? text_or(text.data, "") : NULL);
	o->total += raw.len + text.len;
	bytes_done(&raw);
	bytes_done(&text);
}

static void review_includes_walk(struct offer *o, const char *directory, bool is_wanted, int depth)
{
	DIR *entries = depth > DEPTH_MAX ? NULL : opendir(directory);
	if (entries == NULL)
		return;
	const char *slash = directory[strlen(directory) - 1] == '/' ? "" : "/";
	is_wanted = is_wanted || faccessat(dirfd(entries), "keepalived.conf", F_OK, 0) == 0;
	for (const struct dirent *entry; (entry = readdir(entries)) != NULL;) {
		struct stat info;
		if (entry->d_name[0] == '.' || (!is_wanted && entry->d_type == DT_REG))
			continue;
		const char *name =
			arena_printf(o->arena, "%s%s%s", directory, slash, entry->d_name);
		if (lstat(name, &info) == -1)
			continue;
		const char *link = is_wanted && S_ISLNK(info.st_mode)
					   ? review_includes_path(name, o->arena)
					   : NULL;
		if (S_ISDIR(info.st_mode))
			review_includes_walk(o, name, is_wanted, depth + 1);
		else if (is_wanted && S_ISREG(info.st_mode))
			review_includes_offer_file(o, name);
		else if (link != NULL)
			review_offer_file(o->review, name, link, NULL);
	}
	closedir(entries);
}

void review_includes_offer(struct review *review, const struct inputs *inputs, struct arena *arena)
{
	struct offer offer = { .review = review, .arena = arena };
	for (size_t i = 0; i < inputs->count; i++) {
		const struct input *input = &inputs->items[i];
		if ((input->detected.kinds & FILE_KEEPALIVED_CONF) != 0 && !input->is_part)
			review_includes_offer_file(&offer, input->word);
		review_includes_walk(&offer, input->path, false, 0);
	}
}
