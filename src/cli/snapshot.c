/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter snapshot`: reads clusters once, and prints a report. */

#include "cli/list.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/files/whole_file.h"
#include "base/text.h"
#include "cli/serve/redacted.h"
#include "config/settings.h"
#include "engine/read_once.h"
#include "model/visibility.h"
#include "report/report.h"
#include "report/table_report.h"

enum {
	EXIT_SOME_FAILED = 2,
	EXIT_NONE_READ = 3,
};

/* 0, EXIT_SOME_FAILED or EXIT_NONE_READ by the states of all sources. */
static int snapshot_exit_status(const struct world *world)
{
	size_t asked = 0;
	size_t read = 0;
	for (size_t c = 0; c < world->count; c++) {
		const struct snapshot *snapshot = world->clusters[c].snapshot;
		for (size_t i = 0; i < snapshot->source_count; i++) {
			const struct snapshot_source *source = &snapshot->sources[i];
			asked += visibility_expects_data(source);
			read += visibility_is_current(source) || visibility_is_stale(source);
		}
	}
	if (read == 0)
		return EXIT_NONE_READ;
	return read == asked ? EXIT_SUCCESS : EXIT_SOME_FAILED;
}

/* Whether the path exists and is no regular file: a device, a FIFO, a name of an open file. Such a path must not be
 * replaced. */
static bool snapshot_is_special(const char *path)
{
	struct stat st;
	return text_has_prefix_of("/dev/std|/dev/fd/|/proc/", path) ||
	       (stat(path, &st) == 0 && !S_ISREG(st.st_mode) && !S_ISDIR(st.st_mode));
}

/* The format of the output: a report, or one table. */
struct form {
	const struct report_format *format;
	const struct table_choice *table; /* NULL: the whole report */
};

/* Checks the options before anything is read. False with `err` if they do not fit together. */
static bool snapshot_choose_form(const struct settings *settings, struct form *form,
				 struct error *err)
{
	const char *table = settings_text(settings, OPT_TABLE);
	form->format = report_format_find(settings_text(settings, OPT_SNAPSHOT_FORMAT));
	if (form->format->write_table == NULL || (table == NULL && form->format->write != NULL))
		return report_check_table(form->format->name, table, err);
	form->table = table_report_find(table, err);
	return form->table != NULL;
}

static bool snapshot_write_form(const struct form *form, const struct world *world, FILE *out,
				struct error *err)
{
	return form->table == NULL
		       ? form->format->write(world, out, err)
		       : table_report_write(form->table, form->format->name, world, out, err);
}

static bool snapshot_write_special(const struct form *form, const struct world *world,
				   const char *path, struct error *err)
{
	FILE *out = fopen(path, "we");
	if (out == NULL)
		return error_set(err, "cannot write %s: %s", path, strerror(errno));
	bool ok = snapshot_write_form(form, world, out, err);
	if (fclose(out) == EOF && ok)
		return error_set(err, "cannot write %s: %s", path, strerror(errno));
	return ok || error_prefix(err, "%s", path);
}

static bool snapshot_write_file(const struct form *form, const struct world *world,
				const char *path, struct error *err)
{
	struct whole_file file;
	if (snapshot_is_special(path))
		return snapshot_write_special(form, world, path, err);
	if (!whole_file_begin(&file, path, err))
		return false;
	mode_t mask = umask(0);
	umask(mask);
	/* node_exporter serves a file of metrics to anyone. */
	struct redacted redacted = { 0 };
	if (form->format->is_metrics)
		world = redacted_make(&redacted, world, REDACTED_ALL);
	const bool ok = snapshot_write_form(form, world, file.out, err);
	redacted_done(&redacted);
	if (ok)
		return whole_file_end(&file, 0666 & ~mask, WHOLE_FILE_REPLACE, err);
	whole_file_end(&file, 0, WHOLE_FILE_DROP, NULL);
	return error_prefix(err, "%s", path);
}

int snapshot_batch_show(const struct settings *settings, const struct simulation *simulation)
{
	struct error err;
	struct read_once_options options = {
		.simulation = simulation,
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, -1),
		.acks = simulation == NULL,
		.counts = simulation == NULL,
	};
	struct form form = { 0 };
	struct read_once *reading = NULL;
	if (snapshot_choose_form(settings, &form, &err)) {
		bool has_events = form.table == NULL ? form.format->includes_events
						     : table_report_has_events(form.table);
		options.recalls = simulation == NULL && has_events;
		options.wants_day = options.recalls && form.table == NULL;
		options.exports = form.format->is_metrics;
		options.explains_fencing = simulation == NULL && !options.exports;
		reading = read_once_run(settings, &options, &err);
	}
	if (reading == NULL)
		return error_tell(&err, EXIT_USAGE);
	const struct world world = read_once_world(reading);
	const char *path = settings_text(settings, OPT_OUTPUT);
	bool ok = path == NULL ? snapshot_write_form(&form, &world, stdout, &err)
			       : snapshot_write_file(&form, &world, path, &err);
	int status = ok ? snapshot_exit_status(&world) : error_tell(&err, EXIT_USAGE);
	read_once_save_counts(reading);
	read_once_free(reading);
	return status;
}

int snapshot_batch(const struct settings *settings)
{
	return snapshot_batch_show(settings, NULL);
}
