/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Watches the maps, certificates and error pages that haproxy.cfg refers to for changes. */

#include "helpers/haproxy_inputs.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/files/same_file.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/text.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/remote_mounts.h"
#include "parsers/haproxy_model.h"

/* Just under the 5s between two searches for a running HAProxy, so that each search has a look. */
#define LOOK_MS 4500

/* Beyond this, a change goes unnoticed. */
#define FILES_MAX 2048

/* The words that are followed by a file that HAProxy loads. Source: configuration.txt. */
static const char keywords[] = "-f|errorfile|file|lf-file|config|crt-list|key|tls-ticket-keys|"
			       "ssl-dh-param-file|h1-case-adjust-file";

/* The same for a file below ca-base. */
static const char ca_keywords[] = "ca-file|ca-verify-file|ca-sign-file|crl-file";

struct haproxy_inputs_list {
	const char *directory; /* of the configuration, where a relative name most likely leads */
	const char *ca_base; /* or NULL */
	struct arena *arena;
	struct map seen;
	struct vec files;
};

static void haproxy_inputs_add(struct haproxy_inputs_list *list, const char *base, const char *name)
{
	const char *path = name[0] == '/' ? arena_strdup(list->arena, name)
					  : arena_printf(list->arena, "%s/%s", base, name);
	if (path[0] == '/' && list->files.count < FILES_MAX && map_add(&list->seen, path, 0))
		VEC_PUSH(&list->files, const char *, path);
}

/* The files of the map converters in a word such as "%[path,map_beg(/etc/paths.map,web)]". */
static void haproxy_inputs_add_maps(struct haproxy_inputs_list *list, const char *word)
{
	while ((word = strstr(word, ",map")) != NULL) {
		word += 1 + strcspn(word + 1, "(,");
		if (*word == '(')
			haproxy_inputs_add(
				list, list->directory,
				arena_strndup(list->arena, word + 1, strcspn(word + 1, ",)")));
	}
}

static void haproxy_inputs_add_line(struct haproxy_inputs_list *list,
				    const struct haproxy_line *line)
{
	const char *const *words = line->words;
	/* Only as a directive does it have a status before its file. */
	if (line->count == 3 && strcmp(words[0], "errorfile") == 0) {
		haproxy_inputs_add(list, list->directory, words[2]);
		return;
	}
	for (size_t i = 1; i < line->count; i++) {
		if (strcmp(words[i - 1], "ca-base") == 0)
			list->ca_base = words[i];
		else if (text_is_choice(ca_keywords, words[i - 1]))
			haproxy_inputs_add(list, text_or(list->ca_base, list->directory), words[i]);
		else if (text_is_choice(keywords, words[i - 1]))
			haproxy_inputs_add(list, list->directory, words[i]);
		else
			haproxy_inputs_add_maps(list, words[i]);
	}
}

/* The removal of a file is dated by the nearest directory that is left. */
static bool haproxy_inputs_stat_above(const char *path, struct arena *arena, struct stat *info)
{
	char *above = arena_strdup(arena, path);
	for (char *slash; (slash = strrchr(above, '/')) != NULL && slash != above;) {
		*slash = '\0';
		if (stat(above, info) == 0)
			return true;
	}
	return false;
}

static void haproxy_inputs_note(struct haproxy_inputs_state *state, const char *path,
				struct arena *arena)
{
	struct stat info;
	const bool exists = stat(path, &info) == 0;
	if (!exists && (errno != ENOENT || !haproxy_inputs_stat_above(path, arena, &info)))
		return;
	if (!S_ISREG(info.st_mode) && !S_ISDIR(info.st_mode))
		return;
	/* A copy can keep its mtime. */
	const int64_t changed_ms =
		info.st_ctim.tv_sec * CLOCK_SECOND_MS + info.st_ctim.tv_nsec / 1000000;
	if (!exists)
		state->removed_ms = MAX(state->removed_ms, changed_ms);
	state->stamp = hash_mix(state->stamp, exists ? info.st_ino : 0);
	state->stamp = hash_mix(state->stamp, exists ? (uint64_t)changed_ms : 0);
}

static void haproxy_inputs_look(struct haproxy_inputs *inputs, struct arena *arena)
{
	inputs->latest = (struct haproxy_inputs_state){ 0 };
	inputs->looked_ms = clock_mono_ms();
	if (inputs->files.count == 0)
		return;
	/* A failover can mount one at any time. */
	const struct remote_mounts mounts = remote_mounts_read(getpid(), arena);
	for (size_t i = 0; i < inputs->files.count; i++) {
		if (!remote_mounts_contain(&mounts, inputs->files.items[i], arena))
			haproxy_inputs_note(&inputs->latest, inputs->files.items[i], arena);
	}
}

/* Debian's unit gives HAProxy its own mount namespace, but unlike a container, the same files. */
static bool haproxy_inputs_is_our_root(const char *root)
{
	return root[0] == '\0' || same_file_at(root, "/");
}

struct haproxy_inputs haproxy_inputs_find(const struct haproxy_model *model,
					  const struct daemon_process *process,
					  const struct names *certificates, struct arena *arena)
{
	struct haproxy_inputs inputs = { 0 };
	if (!haproxy_inputs_is_our_root(process->root))
		return inputs;
	const char *first = process->files.items[0];
	const char *slash = strrchr(first, '/');
	struct haproxy_inputs_list list = {
		.directory =
			arena_strndup(arena, first, slash == NULL ? 0 : (size_t)(slash - first)),
		.arena = arena,
	};
	for (size_t i = 0; i < model->line_count; i++)
		haproxy_inputs_add_line(&list, &model->lines[i]);
	for (size_t i = 0; i < certificates->count; i++) {
		/* HAProxy looks here for a key that the certificate's file lacks. */
		const char *key = arena_printf(arena, "%s.key", certificates->items[i]);
		haproxy_inputs_add(&list, list.directory, certificates->items[i]);
		if (access(key, F_OK) == 0)
			haproxy_inputs_add(&list, list.directory, key);
	}
	map_done(&list.seen);
	inputs.files = output_give_names(&list.files, arena);
	haproxy_inputs_look(&inputs, arena);
	inputs.state = inputs.latest;
	return inputs;
}

void haproxy_inputs_refresh(struct haproxy_inputs *inputs, struct arena *arena)
{
	if (clock_mono_ms() - inputs->looked_ms < LOOK_MS)
		return;
	inputs->state = inputs->latest;
	haproxy_inputs_look(inputs, arena);
}
