/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The paths of services on a web page. */

#include "base/arena.h"
#include "base/same.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/item.h"
#include "model/problem.h"
#include "report/html.h"
#include "report/html_parts.h"
#include "report/problems/path_line.h"
#include "report/tables/service_status.h"

/* Further paths are folded, so that the next step stays on the first screen. */
#define UNFOLDED_MOST 3

static void html_path_put(FILE *out, const struct world_cluster *wc, const char *service,
			  struct arena *arena)
{
	const struct path_line line = path_line_find(wc, service, arena);
	fputs("<div>", out);
	for (size_t i = 0; i < line.count; i++) {
		const struct path_stop *stop = &line.stops[i];
		fprintf(out, "%s<span class=\"hop%s\">", i == 0 ? "" : " → ",
			stop->mark == MARK_CRITICAL ? " broken" : "");
		html_mark(out, stop->mark);
		html_between(out, "", stop->name, "");
		if (stop->detail[0] != '\0')
			html_between(out, " <span class=\"dim\">", stop->detail, "</span>");
		fputs("</span>", out);
	}
	fputs("</div>", out);
}

static void html_path_put_all(FILE *out, const struct world_cluster *wc, struct names services,
			      struct arena *arena)
{
	const bool folds = services.count > UNFOLDED_MOST + 1;
	if (services.count == 0)
		return;
	fprintf(out, "<dt>Path%s</dt><dd class=\"path\">", services.count > 1 ? "s" : "");
	for (size_t i = 0; i < services.count; i++) {
		if (folds && i == UNFOLDED_MOST) {
			html_begin_fold(out, "", "paths", false);
			fprintf(out, "%zu more paths</summary>", services.count - i);
		}
		html_path_put(out, wc, services.items[i], arena);
	}
	fputs(folds ? "</details></dd>\n" : "</dd>\n", out);
}

static bool html_path_exists(const struct world_cluster *wc, const char *service,
			     struct arena *arena)
{
	return path_line_find(wc, service, arena).count > 0;
}

void html_path(FILE *out, const struct world_cluster *wc, const char *service, struct arena *arena)
{
	if (html_path_exists(wc, service, arena))
		html_path_put_all(out, wc, (struct names){ &service, 1 }, arena);
}

void html_path_of_outages(FILE *out, const struct world_cluster *wc, struct arena *arena)
{
	const struct problems *problems = wc->problems;
	const struct path *path = problems->path;
	if (path == NULL)
		return;
	const char *first = item_first(problems).cause->service;
	const char **names = arena_array(arena, path->services.count + 1, sizeof(*names));
	size_t count = 0;
	if (html_path_exists(wc, first, arena))
		names[count++] = first;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const bool is_broken = hop->state == HOP_DOWN ||
				       service_status_of(wc, *service).health > HEALTH_RECOVERING;
		if (is_broken && !same_text(hop->name, first) &&
		    html_path_exists(wc, hop->name, arena))
			names[count++] = hop->name;
	}
	html_path_put_all(out, wc, (struct names){ names, count }, arena);
}
