/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/report.h"

#include <assert.h>
#include <errno.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "report/grid.h"
#include "report/list.h"

#define X(name) &name##_report,
const struct report_format *const report_formats[] = { ALL_FORMATS(X) };
#undef X
const size_t report_format_count = ARRAY_SIZE(report_formats);

const struct report_format *report_format_find(const char *name)
{
	for (size_t i = 0; i < report_format_count; i++) {
		if (strcmp(report_formats[i]->name, name) == 0)
			return report_formats[i];
	}
	return NULL;
}

/* The options have checked the name already. */
static const struct report_format *report_format_get(const char *name)
{
	const struct report_format *format = report_format_find(name);
	assert(format != NULL);
	return format;
}

bool report_write(const struct report_content *content, const char *format, FILE *out,
		  struct error *err)
{
	if (report_is_table(format))
		return report_write_table(content->table(content->data), format, out, err);
	report_format_get(format)->write_content(content, out);
	return report_flush(out, err);
}

bool report_write_table(struct grid grid, const char *format, FILE *out, struct error *err)
{
	bool ok = report_format_get(format)->write_table(&grid, out, err) && report_flush(out, err);
	grid_done(&grid);
	return ok;
}

bool report_is_table(const char *format)
{
	const struct report_format *found = report_format_get(format);
	return found->write == NULL && found->write_content == NULL;
}

bool report_check_table(const char *format, const char *table, struct error *err)
{
	return table == NULL || report_format_get(format)->write_table != NULL ||
	       error_set(err, "--table requires --format=%s|markdown",
			 &(TABLE_FORMATS(FORMAT_CHOICE))[1]);
}

void report_put(FILE *out, const char *before, const char *text, const char *after)
{
	char clean[REPORT_TEXT_SIZE];
	if (text != NULL)
		fprintf(out, "%s%s%s", before, text_clean(text, clean, sizeof(clean)), after);
}

bool report_flush(FILE *out, struct error *err)
{
	errno = 0;
	if (fflush(out) == 0 && ferror(out) == 0)
		return true;
	/* A write that failed earlier has left only its mark: the next one fails for the same reason. */
	if (errno == 0 && fputc('\n', out) != EOF)
		fflush(out);
	if (errno == EPIPE && out == stdout)
		return error_set(err, "%s", "");
	return error_set(err, "cannot write: %s", errno != 0 ? strerror(errno) : "write error");
}
