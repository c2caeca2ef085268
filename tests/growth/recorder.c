/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "growth/recorder.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "history/recording/keeper.h"

#define BEGUN_MS  ((int64_t)1797955200 * 1000) /* as in inputs.py */
#define APART_MS  60000
#define BYTES_MAX (64 << 20)

static void recorder_keep(struct keeper *keeper, struct record_time now, const char *label,
			  const char *path)
{
	struct error err;
	struct bytes text = { 0 };
	enum recording_form form = 0;
	while (form < RECORDING_FORM_COUNT && strcmp(recording_form_word(form), label) != 0)
		form++;
	if (form == RECORDING_FORM_COUNT)
		die("count: unknown form %s", label);
	if (!whole_file_read(path, BYTES_MAX, &text, &err))
		die("count: %s", err.text);
	if (!keeper_document(keeper, now, form, label, text.data, text.len) ||
	    keeper_trouble(keeper) != NULL)
		die("count: %s was not recorded", path);
	puts(path);
	bytes_done(&text);
}

int recorder_run(char *const *words)
{
	struct error err;
	char folder[PATH_MAX];
	struct record_time now = { .wall_ms = BEGUN_MS, .mono_ms = 1 };
	snprintf(folder, sizeof(folder), "%s/recorded-XXXXXX", words[0]);
	const struct keeper_options options = {
		.folder = mkdtemp(folder),
		.about = "host node1\n",
		.max_bytes = BYTES_MAX,
		.max_age_ms = BEGUN_MS,
	};
	if (options.folder == NULL)
		die("count: cannot create %s", folder);
	struct keeper *keeper = keeper_open(&options, now, &err);
	if (keeper == NULL)
		die("count: %s", err.text);
	for (size_t i = 1; words[i] != NULL && words[i + 1] != NULL; i += 2) {
		now.wall_ms += APART_MS;
		now.mono_ms += APART_MS;
		recorder_keep(keeper, now, words[i], words[i + 1]);
	}
	keeper_close(keeper, now, NULL);
	return EXIT_SUCCESS;
}
