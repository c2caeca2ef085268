/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The path of a service on a web page. */

#include "base/arena.h"
#include "report/html.h"
#include "report/html_parts.h"
#include "tables/path_line.h"

void html_path(FILE *out, const struct problems *problems, const char *service, struct arena *arena)
{
	struct path_line *line = arena_array(arena, 1, sizeof(*line));
	*line = path_line_find(problems, service, arena);
	if (line->count == 0)
		return;
	fputs("<dt>Path</dt><dd class=\"path\">", out);
	for (size_t i = 0; i < line->count; i++) {
		const struct path_stop *stop = &line->stops[i];
		fprintf(out, "%s<span class=\"hop%s\">", i == 0 ? "" : " → ",
			stop->mark == MARK_CRITICAL ? " broken" : "");
		html_mark(out, stop->mark);
		html_between(out, "", stop->name, "");
		if (stop->detail[0] != '\0')
			html_between(out, " <span class=\"dim\">", stop->detail, "</span>");
		fputs("</span>", out);
	}
	fputs("</dd>\n", out);
}
