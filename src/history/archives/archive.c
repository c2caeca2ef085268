/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads a support archive: a tar (packed by gzip, bzip2, xz or not at all), or a zip that somebody repacked. Reads it once from
 * beginning to end and keeps only useful files, in memory: nothing is written to disk. */

#include "history/archives/archive.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include <archive.h>
#include <archive_entry.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/library.h"
#include "base/map.h"
#include "base/mem.h"
#include "history/archives/intake.h"
#include "history/archives/list.h"
#include "history/archives/parts_found.h"

/* libarchive is loaded when the first archive is read: most runs of holter read none. Its functions are called as
 * lib->read_new() and so on. */
#define LIBARCHIVE_FUNCTIONS(F) \
	F(archive_, read_new) \
	F(archive_, read_free) \
	F(archive_, read_support_filter_bzip2) \
	F(archive_, read_support_filter_gzip) \
	F(archive_, read_support_filter_xz) \
	F(archive_, read_support_filter_zstd) \
	F(archive_, read_support_format_tar) \
	F(archive_, read_support_format_zip) \
	F(archive_, read_open_filename) \
	F(archive_, read_open) \
	F(archive_, read_open_memory) \
	F(archive_, read_next_header) \
	F(archive_, read_data) \
	F(archive_, error_string) \
	F(archive_, filter_bytes) \
	F(archive_, entry_filetype) \
	F(archive_, entry_hardlink) \
	F(archive_, entry_mtime) \
	F(archive_, entry_pathname) \
	F(archive_, entry_symlink)

struct libarchive {
	LIBARCHIVE_FUNCTIONS(LIBRARY_MEMBER)
};

static const struct libarchive *archive_load_library(struct error *err)
{
	static const char *const files[] = { "libarchive.so.13", NULL };
	static const char *const functions[] = { LIBARCHIVE_FUNCTIONS(LIBRARY_SYMBOL) NULL };
	static struct libarchive table;
	return library_load("libarchive", files, functions, &table, err);
}

/* `sos collect` puts the archives of the nodes into one. */
#define NESTED_MAX 2

/* Limits, documented in doc/holter-past.1. A reporter's archive has some thousand files. */
#define FILES_MAX    200000
#define KEPT_MAX     ((size_t)512 * 1024 * 1024)
#define UNPACKED_MAX ((int64_t)8 * 1024 * 1024 * 1024)
/* Only the end of a longer file is kept: a log has its newest lines there. */
#define FILE_MAX_BYTES ((size_t)64 * 1024 * 1024)

#define PIECE ((size_t)65536)

struct kept_file {
	const char *path; /* in the archive */
	int64_t modified_ms;
	struct bytes data;
};

struct archive_state {
	struct arena *arena; /* of the paths and keys */
	struct vec files; /* struct kept_file */
	struct map known; /* index of a file by its hash and length */
	struct vec unnamed; /* struct kept_file: files with unknown names */
	size_t unnamed_bytes;
	size_t unnamed_skipped; /* beyond the limits */
	struct intake intake;
	size_t bytes;
	int64_t unpacked; /* bytes of the members that were read: filter_bytes() counts those of a zip packed */
};

struct reading {
	const struct libarchive *lib;
	struct archive *archive;
	struct archive_state *state;
	struct saved_list *list;
	const char *prefix; /* put in front of each name */
	int depth; /* number of enclosing archives */
};

static void archive_free_files(struct vec *kept)
{
	VEC_FOREACH (struct kept_file, file, kept)
		bytes_done(&file->data);
	vec_done(kept);
}

/* An archive that is read out of another one. */
struct nested {
	const struct reading *outer;
	char piece[PIECE];
};

bool archive_is_named(const char *path)
{
	static const char *const ends[] = { "*.tar", "*.tar.[gbx]z*", "*.tar.zst", "*.t[gbx]z*",
					    "*.zip" };
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		if (fnmatch(ends[i], path, FNM_CASEFOLD) == 0)
			return true;
	}
	return false;
}

void archive_state_free(void *user)
{
	struct archive_state *state = user;
	archive_free_files(&state->files);
	archive_free_files(&state->unnamed);
	map_done(&state->known);
	intake_done(&state->intake);
	arena_free(state->arena);
	free(state);
}

/* Whether a path is relative and never leads above its top. `from` is the path of a link to `name`. */
static bool archive_is_inside(const char *from, size_t from_len, const char *name)
{
	int depth = 0;
	if (name[0] == '/')
		return false;
	for (size_t i = 0; i < from_len; i++)
		depth += from[i] == '/';
	while (*name != '\0') {
		size_t len = strcspn(name, "/");
		if (len == 2 && memcmp(name, "..", 2) == 0)
			depth--;
		else if (len > 0 && !(len == 1 && *name == '.'))
			depth++;
		if (depth < 0)
			return false;
		name += len;
		name += *name == '/';
	}
	return true;
}

enum member { MEMBER_NONE = 0, MEMBER_PART, MEMBER_ARCHIVE, MEMBER_UNNAMED, MEMBER_SURPLUS };

static enum member archive_classify_name(const struct reading *r, const char *name)
{
	struct part part;
	const char *slash = strchr(name, '/');
	if (part_recognise(name, &part))
		return MEMBER_PART;
	if (archive_is_named(name) && r->depth < NESTED_MAX)
		return MEMBER_ARCHIVE;
	if (archive_is_named(name)) {
		store_note(r->list, "skipped %s%s: archives are nested too deeply", r->prefix,
			   name);
		return MEMBER_NONE;
	}
	/* Files at the top and one level below are preferred, as in a directory;
	 * "home/ana/night.txt" may be all that there is. */
	bool is_deep = slash != NULL && strchr(slash + 1, '/') != NULL;
	size_t most = is_deep ? UNNAMED_MAX / 2 : UNNAMED_MAX;
	if (r->depth == 0 && r->state->unnamed.count < most &&
	    r->state->unnamed_bytes < KEPT_MAX / 2)
		return MEMBER_UNNAMED;
	return MEMBER_SURPLUS;
}

/* Classifies a member; adds a note if one is skipped. Links are not read: the archive contains their targets, too. */
static enum member archive_classify_member(const struct reading *r, struct archive_entry *entry)
{
	const char *name = r->lib->entry_pathname(entry);
	enum member member = name == NULL ? MEMBER_NONE : archive_classify_name(r, name);
	if (member == MEMBER_NONE)
		return MEMBER_NONE;
	const char *link = r->lib->entry_symlink(entry);
	const char *hard = r->lib->entry_hardlink(entry);
	bool is_link = link != NULL || hard != NULL;
	const bool is_file = !is_link && r->lib->entry_filetype(entry) == AE_IFREG;
	r->state->unnamed_skipped += member == MEMBER_SURPLUS && is_file;
	if (member == MEMBER_SURPLUS || (member == MEMBER_UNNAMED && !is_file))
		return MEMBER_NONE;
	if (!archive_is_inside("", 0, name) ||
	    (link != NULL && !archive_is_inside(name, strlen(name), link)) ||
	    (hard != NULL && !archive_is_inside("", 0, hard))) {
		store_note(r->list, "skipped %s: it points outside the archive", name);
		return MEMBER_NONE;
	}
	if (is_link)
		return MEMBER_NONE;
	if (r->lib->entry_filetype(entry) != AE_IFREG) {
		store_note(r->list, "skipped %s: not a regular file", name);
		return MEMBER_NONE;
	}
	return member;
}

static bool archive_is_too_large(const struct reading *r)
{
	return r->state->unpacked > UNPACKED_MAX ||
	       r->lib->filter_bytes(r->archive, 0) > UNPACKED_MAX;
}

/* Reads the current member; of a long one only the end (`cut`). False if the archive is damaged there or too large. */
static bool archive_read_member(const struct reading *r, struct bytes *data, bool *cut)
{
	char piece[PIECE];
	la_ssize_t got;
	*cut = false;
	while ((got = r->lib->read_data(r->archive, piece, sizeof(piece))) > 0) {
		bytes_append(data, piece, (size_t)got);
		if (data->len > 2 * FILE_MAX_BYTES) {
			bytes_consume(data, data->len - FILE_MAX_BYTES);
			*cut = true;
		}
		r->state->unpacked += got;
		if (archive_is_too_large(r))
			return false;
	}
	return got == 0;
}

/* Several nodes can send the same file. */
static bool archive_is_known(struct archive_state *state, const struct bytes *data)
{
	const char *key =
		arena_printf(state->arena, "%x %zu", hash_bytes(data->data, data->len), data->len);
	size_t at = map_add_or_get(&state->known, key, state->files.count);
	const struct kept_file *files = state->files.items;
	return at < state->files.count && memcmp(files[at].data.data, data->data, data->len) == 0;
}

void archive_keep(struct archive_state *state, const char *path, int64_t modified_ms,
		  struct bytes *data)
{
	struct part part;
	/* Each node needs all files of its HAProxy, which are read together. */
	const bool is_haproxy = part_recognise(path, &part) && part.form == SAVED_HAPROXY_CONF;
	if (data->len > 0 && (is_haproxy || !archive_is_known(state, data))) {
		state->bytes += data->len;
		VEC_ADD(&state->files, struct kept_file, arena_strdup(state->arena, path),
			modified_ms, *data);
		*data = (struct bytes){ 0 };
	}
	bytes_done(data);
}

static bool archive_keep_nested(const struct reading *outer, const char *path);

static bool archive_keep_member(const struct reading *r, struct archive_entry *entry,
				enum member member)
{
	bool cut = false;
	struct bytes data = { 0 };
	const char *name = r->lib->entry_pathname(entry);
	int64_t modified_ms = clock_span_ms(r->lib->entry_mtime(entry));
	/* The name is only valid until the next member is read. */
	const char *path = arena_printf(r->state->arena, "%s%s%s", r->prefix, name,
					member == MEMBER_ARCHIVE ? "/" : "");
	if (member == MEMBER_ARCHIVE)
		return archive_keep_nested(r, path);
	bool whole = archive_read_member(r, &data, &cut);
	if (cut)
		store_note(r->list, "%s is too large: only the last %zu MiB were read", path,
			   data.len >> 20);
	if (member != MEMBER_UNNAMED) {
		archive_keep(r->state, path, modified_ms, &data);
	} else if (data.len > 0 && detect_is_text(data.data, data.len)) {
		r->state->unnamed_bytes += data.len;
		VEC_ADD(&r->state->unnamed, struct kept_file, path, modified_ms, data);
	} else {
		bytes_done(&data);
	}
	return whole;
}

/* Reads all members. Keeps those before damage or a limit. */
static void archive_read_members(const struct reading *r)
{
	struct archive_entry *entry;
	size_t seen = 0;
	bool is_full = false;
	int result;
	while (!is_full && ((result = r->lib->read_next_header(r->archive, &entry)) == ARCHIVE_OK ||
			    result == ARCHIVE_WARN)) {
		enum member member = archive_classify_member(r, entry);
		if (member != MEMBER_NONE && !archive_keep_member(r, entry, member))
			break;
		is_full = ++seen >= FILES_MAX || r->state->bytes > KEPT_MAX ||
			  archive_is_too_large(r);
	}
	if (result == ARCHIVE_EOF)
		return;
	if (is_full || archive_is_too_large(r))
		store_note(r->list, "the archive is too large: only its first %zu files were read",
			   seen);
	else
		store_note(r->list, "the archive is damaged after file %zu: %s", seen,
			   r->lib->error_string(r->archive));
}

size_t archive_top_length(const struct archive_state *state)
{
	const struct kept_file *files = state->files.items;
	if (state->files.count == 0)
		return 0;
	const char *slash = strchr(files[0].path, '/');
	size_t len = slash == NULL ? 0 : (size_t)(slash - files[0].path) + 1;
	for (size_t i = 1; i < state->files.count; i++) {
		if (strncmp(files[i].path, files[0].path, len) != 0)
			return 0;
	}
	return len;
}

/* Adds the useful files among those with unknown names. */
static void archive_list_unnamed(struct archive_state *state, struct saved_list *list)
{
	const struct unnamed_known known = intake_find_known(list);
	intake_note_skipped(list, state->unnamed_skipped);
	VEC_FOREACH (struct kept_file, kept, &state->unnamed) {
		const char *slash = strrchr(kept->path, '/');
		const struct bytes *data = &kept->data;
		struct intake_file file = {
			.part.name = slash == NULL ? kept->path : slash + 1,
			.number = state->files.count,
			.modified_ms = kept->modified_ms,
			.data = data->data,
			.len = data->len,
		};
		if (!intake_is_useful(&known, kept->path, data->data, data->len, &file.part.form))
			continue;
		VEC_PUSH(&state->files, struct kept_file, *kept);
		*kept = (struct kept_file){ .path = NULL };
		intake_add_file(&state->intake, &file);
	}
	archive_free_files(&state->unnamed);
}

void archive_add_documents(struct archive_state *state, struct saved_list *list, size_t top)
{
	const struct kept_file *files = state->files.items;
	state->intake.list = list;
	for (size_t i = 0; i < state->files.count; i++) {
		struct intake_file file = {
			.number = i,
			.modified_ms = files[i].modified_ms,
			.data = files[i].data.data,
			.len = files[i].data.len,
		};
		if (part_recognise(files[i].path + top, &file.part))
			intake_add_file(&state->intake, &file);
	}
	archive_list_unnamed(state, list);
}

/* Enables only the formats and filters of support archives: some of libarchive's filters run programs. */
static struct archive *archive_new_reader(const struct libarchive *lib)
{
	struct archive *archive = lib->read_new();
	if (archive == NULL)
		die("out of memory (archive)");
	lib->read_support_filter_gzip(archive);
	lib->read_support_filter_bzip2(archive);
	lib->read_support_filter_xz(archive);
	lib->read_support_filter_zstd(archive);
	lib->read_support_format_tar(archive);
	lib->read_support_format_zip(archive);
	return archive;
}

/* Callback of libarchive: reads the next piece of a nested archive. */
static la_ssize_t archive_read_nested(UNUSED struct archive *archive, void *user, const void **data)
{
	struct nested *nested = user;
	const struct reading *outer = nested->outer;
	la_ssize_t got =
		outer->lib->read_data(outer->archive, nested->piece, sizeof(nested->piece));
	*data = nested->piece;
	outer->state->unpacked += MAX(got, 0);
	return got < 0 ? -1 : got;
}

/* Reads an archive that is a member of another one. False if too much has been unpacked. */
static bool archive_keep_nested(const struct reading *outer, const char *path)
{
	struct nested *nested = xcalloc(1, sizeof(*nested));
	struct reading r = *outer;
	nested->outer = outer;
	r.prefix = path;
	r.depth++;
	r.archive = archive_new_reader(r.lib);
	if (r.lib->read_open(r.archive, nested, NULL, archive_read_nested, NULL) == ARCHIVE_OK)
		archive_read_members(&r);
	else
		store_note(r.list, "cannot read %s: %s", path, r.lib->error_string(r.archive));
	r.lib->read_free(r.archive);
	free(nested);
	return !archive_is_too_large(outer);
}

struct archive_state *archive_state_new(void)
{
	struct archive_state *state = xcalloc(1, sizeof(*state));
	state->arena = arena_new();
	return state;
}

/* Reads the archive at `path`, or the one in `data` if `path` is NULL. */
static bool archive_read_source(struct archive_state *state, struct saved_list *list,
				const char *prefix, const char *path, const char *data, size_t len,
				struct error *err)
{
	struct reading r = {
		.list = list, .prefix = prefix, .state = state, .lib = archive_load_library(err)
	};
	if (r.lib == NULL)
		return false;
	r.archive = archive_new_reader(r.lib);
	int opened = path != NULL ? r.lib->read_open_filename(r.archive, path, PIECE)
				  : r.lib->read_open_memory(r.archive, data, len);
	if (opened == ARCHIVE_OK)
		archive_read_members(&r);
	else
		error_set(err, "%s", r.lib->error_string(r.archive));
	r.lib->read_free(r.archive);
	return opened == ARCHIVE_OK;
}

bool archive_keep_tar(struct archive_state *state, struct saved_list *list, const char *prefix,
		      const char *data, size_t len, struct error *err)
{
	return archive_read_source(state, list, prefix, NULL, data, len, err);
}

bool archive_keep_file(struct archive_state *state, struct saved_list *list, const char *prefix,
		       const char *path, struct error *err)
{
	return archive_read_source(state, list, prefix, path, NULL, 0, err) ||
	       error_prefix(err, "cannot read %s", path);
}

static void *archive_open(const char *path, struct saved_list *list, struct error *err)
{
	struct archive_state *state = archive_state_new();
	if (!archive_keep_file(state, list, "", path, err)) {
		archive_state_free(state);
		return NULL;
	}
	archive_add_documents(state, list, archive_top_length(state));
	return state;
}

static bool archive_read_piece(const struct archive_state *state, size_t number, bool packed,
			       struct bytes *out, struct error *err)
{
	const struct intake_piece *piece =
		(const struct intake_piece *)state->intake.pieces.items + number;
	const struct kept_file *file = (const struct kept_file *)state->files.items + piece->file;
	return intake_read_piece(piece, packed, file->data.data, file->data.len, out, err) ||
	       error_prefix(err, "%s", file->path);
}

bool archive_read_document(void *state, size_t number, struct bytes *out, struct error *err)
{
	return archive_read_piece(state, number, false, out, err);
}

bool archive_read_packed(void *state, size_t number, struct bytes *out, struct error *err)
{
	return archive_read_piece(state, number, true, out, err);
}

const struct saved_store saved_store_archive = {
	.kind = FILE_ARCHIVE,
	.open = archive_open,
	.read = archive_read_document,
	.read_packed = archive_read_packed,
	.free = archive_state_free,
};
