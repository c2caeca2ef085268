/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/report_text.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "report/report.h"
#include "report/sheet.h"
#include "support/test.h"

char *report_text(const struct world *world, const char *format)
{
	char *text = NULL;
	size_t size = 0;
	struct error err;
	FILE *out = open_memstream(&text, &size);
	assert_non_null(out);
	assert_true(report_format_find(format)->write(world, out, &err));
	fclose(out);
	assert_int_equal(strlen(text), size);
	return text;
}

/* A command has a line of its own, behind at most a label. */
static bool report_is_command(const char *line)
{
	static const char programs[] = "ssh |crm_|cibadmin |stonith_admin |attrd_updater |holter ";
	const char *label = line + strspn(line, " ");
	const char *text = label + strcspn(label, " ");
	return text_has_prefix_of(programs, label) ||
	       text_has_prefix_of(programs, text + strspn(text, " "));
}

void report_check_lines(const char *text, bool ascii)
{
	char line[8192];
	assert_true(text[0] != '\0');
	while (*text != '\0') {
		size_t len = strcspn(text, "\n");
		assert_true(text[len] == '\n' && len < sizeof(line));
		memcpy(line, text, len);
		line[len] = '\0';
		if (text_width(line) > SHEET_WIDTH && !report_is_command(line))
			fail_msg("wider than 80 columns: %s", line);
		if (!text_is_clean(line))
			fail_msg("not clean: %s", line);
		assert_true(len == 0 || line[len - 1] != ' ');
		for (size_t i = 0; ascii && i < len; i++)
			assert_in_range((unsigned char)line[i], 0x20, 0x7E);
		text += len + 1;
	}
}
