/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a directory with cluster files or support archives, or a single such file. Follows links
 * only inside the directory. */

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/contents.h"
#include "base/files/unpack.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "base/text.h"
#include "history/archives/archive.h"
#include "history/archives/input_detect.h"
#include "history/archives/intake.h"
#include "history/archives/list.h"
#include "history/archives/parts_found.h"

/* An unpacked sosreport has some ten thousand files. */
#define FILES_MAX 200000
#define DEPTH_MAX 16
/* Logs often have arbitrary names: such files are checked by their contents. Those here and one
 * level below (a directory per node) are preferred. */
#define OTHERS_DEPTH 1
/* Documents in archives are numbered from here. */
#define ARCHIVED (SIZE_MAX / 2)
/* A scheduler input is read several times, and bzip2 takes longer than all the rest. So those up to this size stay unpacked … */
#define UNPACKED_FILE_MAX ((size_t)1 << 20)
/* … as long as they fit into this much memory. */
#define UNPACKED_MAX ((size_t)32 << 20)

struct directory_file {
	const char *path;
	const char *unpacked; /* its contents, or NULL */
	size_t len;
};

struct directory_state {
	struct arena *arena; /* the list's */
	char *top; /* real path of the directory that is being listed */
	struct intake intake;
	struct vec files; /* struct directory_file, indexed by file number */
	size_t unpacked_room; /* what is left of UNPACKED_MAX */
	struct archive_state *archives; /* those in the directory itself; NULL: none */
	struct vec others; /* const char *: files with unknown names */
	size_t others_skipped; /* beyond the limit */
	size_t seen;
};

/* Keeps a packed file unpacked, if it is whole and there is room. A failed attempt uses up room, too, because it has taken time. */
static void directory_keep_unpacked(struct directory_state *state, const struct bytes *packed,
				    struct directory_file *file)
{
	const struct unpack_kind *kind = unpack_detect(packed->data, packed->len);
	if (kind == NULL || state->unpacked_room < UNPACKED_FILE_MAX)
		return;
	struct bytes text = { 0 };
	struct error ignored;
	if (unpack_all(kind, packed, UNPACKED_FILE_MAX, &text, &ignored) && text.len > 0) {
		file->unpacked = arena_copy(state->arena, text.data, text.len + 1, 1);
		file->len = text.len;
	}
	state->unpacked_room -= MIN(text.len, UNPACKED_FILE_MAX);
	bytes_done(&text);
}

/* Adds a file. Reads it if its time is in its contents, because copying changes the time of the file. */
static void directory_add_file(struct directory_state *state, const char *path,
			       const struct part *part, const struct stat *st)
{
	struct bytes bytes = { 0 };
	struct error err;
	if (intake_needs_data(part) && !whole_file_read(path, SAVED_DOCUMENT_MAX, &bytes, &err)) {
		store_note(state->intake.list, "%s", err.text);
		return;
	}
	struct directory_file kept = { .path = arena_strdup(state->arena, path) };
	if (part->form == SAVED_CIB && bytes.len > 0)
		directory_keep_unpacked(state, &bytes, &kept);
	const struct intake_file file = {
		.part = *part,
		.number = state->files.count,
		.modified_ms = (int64_t)st->st_mtim.tv_sec * 1000 + st->st_mtim.tv_nsec / 1000000,
		.data = kept.unpacked != NULL ? kept.unpacked : bytes.data,
		.len = kept.unpacked != NULL ? kept.len : bytes.len,
	};
	VEC_PUSH(&state->files, struct directory_file, kept);
	intake_add_file(&state->intake, &file);
	bytes_done(&bytes);
}

/* Whether a path is inside the directory after all links are resolved. */
static bool directory_is_inside(const struct directory_state *state, const char *path)
{
	char real[PATH_MAX];
	size_t len = strlen(state->top);
	return realpath(path, real) != NULL && strncmp(real, state->top, len) == 0 &&
	       (real[len] == '/' || strcmp(state->top, "/") == 0);
}

static const char *directory_file_name(const char *path)
{
	return basename(path);
}

/* Adds an archive as if it were unpacked into a directory of its name: each host may have sent its
 * own. */
static void directory_add_archive(struct directory_state *state, struct saved_list *list,
				  const char *path)
{
	struct error err;
	if (state->archives == NULL)
		state->archives = archive_state_new();
	const char *name = directory_file_name(path);
	if (!archive_keep_file(state->archives, list, arena_printf(state->arena, "%s/", name), path,
			       &err))
		store_note(list, "%s", err.text);
}

static void directory_list_archives(struct directory_state *state, struct saved_list *list)
{
	size_t own = list->documents.count;
	if (state->archives == NULL)
		return;
	archive_add_documents(state->archives, list, archive_top_length(state->archives));
	struct saved_document *documents = list->documents.items;
	for (size_t i = own; i < list->documents.count; i++)
		documents[i].number += ARCHIVED;
}

/* Takes a file whose name is not that of a document. */
static void directory_add_other(struct directory_state *state, struct saved_list *list,
				const char *path, int depth)
{
	const bool is_archive = archive_is_named(path);
	if (is_archive && depth == 0)
		directory_add_archive(state, list, path);
	else if (is_archive)
		store_note(list, "skipped %s: archives in subdirectories are not read", path);
	else if (state->others.count < (depth <= OTHERS_DEPTH ? UNNAMED_MAX : UNNAMED_MAX / 2))
		VEC_PUSH(&state->others, const char *, arena_strdup(state->arena, path));
	else
		state->others_skipped++;
}

static void directory_walk(struct directory_state *state, struct saved_list *list, const char *path,
			   int depth);

static void directory_add_entry(struct directory_state *state, struct saved_list *list,
				const char *path, int depth)
{
	struct stat st;
	struct part part;
	if (lstat(path, &st) == -1)
		return;
	if (S_ISDIR(st.st_mode)) {
		directory_walk(state, list, path, depth + 1);
		return;
	}
	if (!part_recognise(path + strlen(state->top) + (strcmp(state->top, "/") != 0), &part)) {
		if (S_ISREG(st.st_mode) && st.st_size > 0)
			directory_add_other(state, list, path, depth);
		return;
	}
	if (S_ISLNK(st.st_mode)) {
		if (!directory_is_inside(state, path)) {
			store_note(list, "skipped %s: the link points outside the directory", path);
			return;
		}
		if (stat(path, &st) == -1)
			return;
	}
	if (S_ISREG(st.st_mode) && st.st_size > 0)
		directory_add_file(state, path, &part, &st);
}

static void directory_walk(struct directory_state *state, struct saved_list *list, const char *path,
			   int depth)
{
	if (depth > DEPTH_MAX) {
		store_note(list, "skipped %s: more than %d directories deep", path, DEPTH_MAX);
		return;
	}
	DIR *dir = opendir(path);
	if (dir == NULL) {
		store_note(list, "cannot read %s: %s", path, strerror(errno));
		return;
	}
	const struct dirent *entry;
	while ((entry = readdir(dir)) != NULL) {
		char below[PATH_MAX];
		if (text_is_choice(".|..", entry->d_name))
			continue;
		if (state->seen++ >= FILES_MAX) {
			store_note(list, "the directory has too many files: only %d were read",
				   FILES_MAX);
			break;
		}
		const char *slash = strcmp(path, "/") == 0 ? "" : "/";
		if (snprintf(below, sizeof(below), "%s%s%s", path, slash, entry->d_name) <
		    (int)sizeof(below))
			directory_add_entry(state, list, below, depth);
	}
	closedir(dir);
}

static bool directory_begins_as_text(const char *path)
{
	char head[DETECT_TEXT_HEAD + 1];
	const size_t len = contents_read_start(AT_FDCWD, path, head, sizeof(head));

	return len > 0 && detect_is_text(head, len);
}

/* Adds the useful files among those with unknown names. */
static void directory_list_others(struct directory_state *state, struct saved_list *list)
{
	const struct unnamed_known known = intake_find_known(list);
	intake_note_skipped(list, state->others_skipped);
	VEC_FOREACH (const char *const, path, &state->others) {
		struct stat st;
		struct bytes bytes = { 0 };
		struct part part = { .name = strrchr(*path, '/') + 1 };
		struct error err;
		if (stat(*path, &st) == -1 || !directory_begins_as_text(*path))
			continue;
		const bool is_read = whole_file_read(*path, SAVED_DOCUMENT_MAX, &bytes, &err);
		if (!is_read)
			store_note(list, "%s", err.text);
		const bool wanted = is_read && intake_is_useful(&known, *path, bytes.data,
								bytes.len, &part.form);
		bytes_done(&bytes);
		if (wanted)
			directory_add_file(state, *path, &part, &st);
	}
}

/* Adds a file that the user has named, if it has a known name or one of the `wanted` kinds. */
static bool directory_add_document(struct directory_state *state, const char *path,
				   const struct detected *detected, unsigned wanted,
				   struct error *err)
{
	struct stat st;
	struct part part;
	const char *name = directory_file_name(path);
	if (stat(path, &st) == -1)
		return error_set(err, "cannot open %s: %s", path, strerror(errno));
	const bool is_named =
		part_recognise(name, &part) && !part.is_date && part.form != SAVED_CIB &&
		part.form != SAVED_STATUS &&
		(part.form != SAVED_HAPROXY_CONF || (detected->kinds & wanted) == 0) &&
		(detected->kinds & (FILE_CIB | FILE_STATUS_XML)) == 0;
	if (!is_named) {
		part = (struct part){ .name = name };
		if (!intake_choose_form(detected->kinds & wanted, &part.form))
			return detect_refuse(detected, path, err);
	}
	/* Each file of statistics is an instance of its own. */
	if (part.form == SAVED_HAPROXY && (wanted & FILE_STATISTICS) != 0) {
		part.node = path;
		part.node_len = strlen(path);
	}
	directory_add_file(state, path, &part, &st);
	return true;
}

static bool directory_add_path(struct directory_state *state, const char *path, unsigned wanted,
			       struct error *err)
{
	struct detected detected;
	if (!input_detect(path, &detected, err))
		return false;
	if ((detected.kinds & (FILE_RECORDING | FILE_SNAPSHOT)) != 0)
		return error_set(err, "%s is %s, which cannot be combined with other files", path,
				 detected.what);
	if (detected.kinds == FILE_ARCHIVE) {
		directory_add_archive(state, state->intake.list, path);
		return true;
	}
	if (detected.kinds != FILE_DIRECTORY)
		return directory_add_document(state, path, &detected, wanted, err);
	free(state->top);
	state->top = realpath(path, NULL);
	if (state->top == NULL)
		return error_set(err, "cannot open %s: %s", path, strerror(errno));
	directory_walk(state, state->intake.list, state->top, 0);
	return true;
}

static void directory_state_free(void *user)
{
	struct directory_state *state = user;
	vec_done(&state->files);
	vec_done(&state->others);
	intake_done(&state->intake);
	if (state->archives != NULL)
		archive_state_free(state->archives);
	free(state->top);
	free(state);
}

void *directory_open_all(const char *const *paths, size_t count, struct saved_list *list,
			 struct error *err)
{
	const unsigned wanted = count == 1 ? INTAKE_DATED : FILES_STATE | FILE_LOG;
	struct directory_state *state = xcalloc(1, sizeof(*state));
	state->arena = list->arena;
	state->intake.list = list;
	state->unpacked_room = UNPACKED_MAX;
	for (size_t i = 0; i < count; i++) {
		if (!directory_add_path(state, paths[i], wanted, err)) {
			directory_state_free(state);
			return NULL;
		}
	}
	directory_list_archives(state, list);
	directory_list_others(state, list);
	return state;
}

static void *directory_open(const char *path, struct saved_list *list, struct error *err)
{
	return directory_open_all(&path, 1, list, err);
}

static bool directory_read_piece(const struct directory_state *state, size_t number, bool packed,
				 struct bytes *out, struct error *err)
{
	if (number >= ARCHIVED && packed)
		return archive_read_packed(state->archives, number - ARCHIVED, out, err);
	if (number >= ARCHIVED)
		return archive_read_document(state->archives, number - ARCHIVED, out, err);
	const struct intake_piece *piece =
		(const struct intake_piece *)state->intake.pieces.items + number;
	const struct directory_file *file =
		(const struct directory_file *)state->files.items + piece->file;
	const char *path = file->path;
	if (file->unpacked != NULL)
		return intake_read_piece(piece, packed, file->unpacked, file->len, out, err) ||
		       error_prefix(err, "%s", path);
	struct bytes bytes = { 0 };
	bool ok = whole_file_read(path, SAVED_DOCUMENT_MAX, &bytes, err) &&
		  ((!packed && intake_adopt_piece(piece, &bytes, out)) ||
		   intake_read_piece(piece, packed, bytes.data, bytes.len, out, err) ||
		   error_prefix(err, "%s", path));
	bytes_done(&bytes);
	return ok;
}

static bool directory_read_document(void *state, size_t number, struct bytes *out,
				    struct error *err)
{
	return directory_read_piece(state, number, false, out, err);
}

static bool directory_read_packed(void *state, size_t number, struct bytes *out, struct error *err)
{
	return directory_read_piece(state, number, true, out, err);
}

const struct saved_store saved_store_directory = {
	.open = directory_open,
	.read = directory_read_document,
	.read_packed = directory_read_packed,
	.free = directory_state_free,
};
