/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes a zip file with libarchive. */

#include "base/files/zip.h"

#include <string.h>

#include <archive.h>
#include <archive_entry.h>

#include "base/attr.h"
#include "base/library.h"
#include "base/mem.h"
#include "base/text.h"

/* libarchive is loaded on demand: most runs of holter write no zip file. */
#define ZIP_FUNCTIONS(F) \
	F(archive_, write_new) \
	F(archive_, write_set_format_zip) \
	F(archive_, write_set_bytes_per_block) \
	F(archive_, write_open) \
	F(archive_, write_header) \
	F(archive_, write_data) \
	F(archive_, write_close) \
	F(archive_, write_free) \
	F(archive_, error_string) \
	F(archive_, entry_new) \
	F(archive_, entry_set_pathname) \
	F(archive_, entry_set_mode) \
	F(archive_, entry_set_size) \
	F(archive_, entry_free)

struct zip_library {
	ZIP_FUNCTIONS(LIBRARY_MEMBER)
};

static const struct zip_library *zip_load_library(struct error *err)
{
	static const char *const files[] = { "libarchive.so.13", NULL };
	static const char *const functions[] = { ZIP_FUNCTIONS(LIBRARY_SYMBOL) NULL };
	static struct zip_library table;
	return library_load("libarchive", files, functions, &table, err);
}

/* A failed write is left to ferror(), as in every other format. */
static la_ssize_t zip_put(UNUSED struct archive *zip, void *out, const void *data, size_t len)
{
	fwrite(data, 1, len, out);
	return (la_ssize_t)len;
}

static bool zip_add(const struct zip_library *lib, struct archive *zip, const struct zip_file *file)
{
	const size_t len = strlen(file->text);
	struct archive_entry *entry = lib->entry_new();
	if (entry == NULL)
		die("out of memory (zip)");
	lib->entry_set_pathname(entry, file->name);
	lib->entry_set_mode(entry, AE_IFREG | 0644);
	/* Without a size, libarchive writes Zip64, which some spreadsheet programs reject. */
	lib->entry_set_size(entry, (la_int64_t)len);
	const bool ok = lib->write_header(zip, entry) == ARCHIVE_OK &&
			lib->write_data(zip, file->text, len) == (la_ssize_t)len;
	lib->entry_free(entry);
	return ok;
}

bool zip_write(FILE *out, const struct zip_file *files, size_t count, struct error *err)
{
	const struct zip_library *lib = zip_load_library(err);
	if (lib == NULL)
		return false;
	struct archive *zip = lib->write_new();
	if (zip == NULL)
		die("out of memory (zip)");
	lib->write_set_format_zip(zip);
	lib->write_set_bytes_per_block(zip, 0); /* no padding after the directory */
	bool ok = lib->write_open(zip, out, NULL, zip_put, NULL) == ARCHIVE_OK;
	for (size_t i = 0; ok && i < count; i++)
		ok = zip_add(lib, zip, &files[i]);
	ok = ok && lib->write_close(zip) == ARCHIVE_OK;
	if (!ok)
		error_set(err, "cannot write the zip file: %s",
			  text_or(lib->error_string(zip), "unknown error"));
	lib->write_free(zip);
	return ok;
}
