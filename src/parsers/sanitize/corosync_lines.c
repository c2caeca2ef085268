/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Comments out lines in a copy of corosync.conf before `corosync -t` checks it. */

#include "parsers/sanitize/corosync_lines.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

void corosync_lines_comment_out(char *text, const char *keys)
{
	for (char *line = text; *line != '\0'; line += strcspn(line, "\n")) {
		char key[256];
		line += strspn(line, " \t\n");
		snprintf(key, sizeof(key), "%.*s", (int)strcspn(line, ": \t\n"), line);
		/* A key can include its section: "logging.logfile". */
		const char *dot = strrchr(key, '.');
		if (key[0] != '\0' && text_is_choice(keys, dot == NULL ? key : dot + 1))
			*line = '#';
	}
}
