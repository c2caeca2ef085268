/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "growth/recorder_load.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/files/whole_file.h"
#include "base/mem.h"
#include "history/recording/recorder.h"

#define BEGUN_MS  ((int64_t)1797955200 * 1000) /* as in inputs.py */
#define APART_MS  60000
#define BYTES_MAX (64 << 20)

static void recorder_load_keep(struct recorder *recorder, struct record_time now, const char *label,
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
	if (!recorder_document(recorder, now, form, label, text.data, text.len) ||
	    recorder_error(recorder) != NULL)
		die("count: %s was not recorded", path);
	puts(path);
	bytes_done(&text);
}

int recorder_load_run(char *const *words)
{
	struct error err;
	char dir[PATH_MAX];
	struct record_time now = { .wall_ms = BEGUN_MS, .mono_ms = 1 };
	snprintf(dir, sizeof(dir), "%s/recorded-XXXXXX", words[0]);
	const struct recorder_options options = {
		.dir = mkdtemp(dir),
		.about = "host node1\n",
		.max_bytes = BYTES_MAX,
		.max_age_ms = BEGUN_MS,
	};
	if (options.dir == NULL)
		die("count: cannot create %s", dir);
	struct recorder *recorder = recorder_open(&options, now, &err);
	if (recorder == NULL)
		die("count: %s", err.text);
	for (size_t i = 1; words[i] != NULL && words[i + 1] != NULL; i += 2) {
		now.wall_ms += APART_MS;
		now.mono_ms += APART_MS;
		recorder_load_keep(recorder, now, words[i], words[i + 1]);
	}
	recorder_close(recorder, now, NULL);
	return EXIT_SUCCESS;
}
