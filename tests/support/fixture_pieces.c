/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/fixture_pieces.h"

#include <stdio.h>
#include <stdlib.h>

#include <dirent.h>

#include "base/attr.h"
#include "support/fixture.h"
#include "support/pieces.h"
#include "support/test.h"

static void compare(const struct collector *collector, const struct source *source,
		    const char *name, void (*dump)(const struct section *, struct bytes *))
{
	static const size_t pieces[] = { SIZE_MAX / 2, 1, 2, 3, 7, 64, 1000 };
	struct bytes data = fixture_read(name);
	struct bytes whole = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(pieces); i++) {
		struct error err = { "" };
		struct bytes out = { 0 };
		struct section *section =
			pieces_parse(collector, source, data.data, data.len, pieces[i], NULL, &err);
		if (section == NULL)
			bytes_printf(&out, "error %s\n", err.text);
		else
			dump(section, &out);
		section_unref(section);
		if (i == 0) {
			whole = out;
			continue;
		}
		assert_string_equal(out.data, whole.data);
		bytes_done(&out);
	}
	bytes_done(&whole);
	bytes_done(&data);
}

size_t fixture_pieces(const struct collector *collector, const struct source *source,
		      const char *directory, void (*dump)(const struct section *, struct bytes *))
{
	char path[512];
	size_t files = 0;
	snprintf(path, sizeof(path), "%s/tests/fixtures/%s", getenv("HOLTER_SRCDIR"), directory);
	DIR *dir = opendir(path);
	assert_non_null(dir);
	for (const struct dirent *entry; (entry = readdir(dir)) != NULL;) {
		if (entry->d_name[0] == '.')
			continue;
		snprintf(path, sizeof(path), "%s/%s", directory, entry->d_name);
		compare(collector, source, path, dump);
		files++;
	}
	closedir(dir);
	return files;
}
