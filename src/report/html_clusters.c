/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page of several clusters: a tile for each. */

#include "report/html_parts.h"

#include "base/clock.h"
#include "report/html.h"
#include "report/tables/groups.h"
#include "report/tables/tile.h"

/* More clusters than this are shown in groups, and at most this many that are not OK have a tile of their own. */
#define CLUSTERS_MOST 100

static void html_clusters_put_tile(FILE *out, const struct tile *tile, const char *href,
				   int64_t now_ms)
{
	fprintf(out, "<li class=\"tile %s\">", html_class(tile->mark));
	if (tile->mark != MARK_OK)
		html_mark(out, tile->mark);
	html_link(out, href, tile->name);
	html_between(out, " <span class=\"is\">", tile->word, "");
	if (tile->since_ms != CLOCK_UNKNOWN && now_ms - tile->since_ms >= 1000)
		fprintf(out, " for %s", CLOCK_AGO(now_ms - tile->since_ms));
	fputs("</span>", out);
	if (tile->mark != MARK_OK && tile->text[0] != '\0')
		html_between(out, "<p>", tile->text, "</p>");
	fputs("</li>\n", out);
}

/* "1 critical, 8 OK" */
static void html_clusters_put_counts(FILE *out, const struct world *world, struct arena *arena)
{
	size_t counts[SEVERITY_COUNT] = { 0 };
	const char *joint = "";
	for (size_t i = 0; i < world->count; i++)
		counts[mark_severity(
			tile_cluster(&world->clusters[i], world->now_ms, arena).mark)]++;
	for (size_t i = SEVERITY_COUNT; i-- > 0;) {
		if (counts[i] == 0)
			continue;
		fprintf(out, "%s%zu %s", joint, counts[i],
			mark_word(mark_of_severity((enum severity)i)));
		joint = ", ";
	}
}

/* Links to the clusters in the tile of their group, without those that have a tile of their own. */
static void html_clusters_put_members(FILE *out, const struct world *world,
				      const struct cluster_groups *groups, size_t group,
				      const enum mark *marks, const char *const *hrefs)
{
	fputs("<p>", out);
	for (size_t i = 0; i < world->count; i++) {
		if (groups->of[i] != group ||
		    (marks[i] >= MARK_UNKNOWN && !groups->items[group].is_down))
			continue;
		html_link(out, hrefs[i], world->clusters[i].name);
		fputc('\n', out);
	}
	fputs("</p>", out);
}

/* Writes a link to the page of this group alone. A report in a file has no other pages. */
static void html_clusters_put_group_link(FILE *out, const struct world *world,
					 const struct cluster_group *group, const char *href,
					 struct arena *arena)
{
	const struct labels *labels = world->clusters[group->worst].labels;
	const char *value = labels == NULL || world->group_by == NULL
				    ? NULL
				    : labels_value(labels, world->group_by);
	if (value != NULL && href[0] != '#')
		fprintf(out, "<p><a href=\"?%s=%s\">Show only these</a></p>",
			html_url_encode(world->group_by, arena), html_url_encode(value, arena));
}

/* Writes the groups in which most clusters are wrong, or the others. */
static void html_clusters_put_groups(FILE *out, const struct world *world,
				     const struct cluster_groups *groups, bool down,
				     const enum mark *marks, const char *const *hrefs,
				     struct arena *arena)
{
	for (size_t g = 0; g < groups->count; g++) {
		const struct cluster_group *group = &groups->items[g];
		if (group->is_down != down)
			continue;
		fprintf(out, "<li class=\"tile %s\">", down ? html_class(group->mark) : "");
		html_begin_fold(out, "", arena_printf(arena, "group %s", group->name), false);
		if (down)
			html_mark(out, group->mark);
		html_between(out, "<b>", group->name, "</b> ");
		fprintf(out, "<span class=\"is\">%s</span></summary>", groups_text(group, arena));
		html_clusters_put_members(out, world, groups, g, marks, hrefs);
		html_clusters_put_group_link(out, world, group, hrefs[0], arena);
		fputs("</details></li>\n", out);
	}
}

/* For many clusters: a tile for each that is not OK, and one for each group. */
static void html_clusters_put_many(FILE *out, const struct world *world, const size_t *order,
				   const char *const *hrefs, struct arena *arena)
{
	enum mark *marks = arena_array(arena, world->count, sizeof(*marks));
	size_t put = 0;
	for (size_t i = 0; i < world->count; i++)
		marks[i] = tile_cluster(&world->clusters[i], world->now_ms, arena).mark;
	const struct cluster_groups groups = groups_find(world, marks, arena);
	fputs("<ul class=\"tiles told\">\n", out);
	html_clusters_put_groups(out, world, &groups, true, marks, hrefs, arena);
	for (size_t i = 0; i < world->count; i++) {
		size_t at = order[i];
		if (marks[at] < MARK_UNKNOWN || groups.items[groups.of[at]].is_down ||
		    put++ >= CLUSTERS_MOST)
			continue;
		const struct tile tile = tile_cluster(&world->clusters[at], world->now_ms, arena);
		html_clusters_put_tile(out, &tile, hrefs[at], world->now_ms);
	}
	if (put > CLUSTERS_MOST)
		fprintf(out, "<li class=\"tile\">and %zu more that are not OK</li>\n",
			put - CLUSTERS_MOST);
	fputs("</ul>\n<ul class=\"tiles\">\n", out);
	html_clusters_put_groups(out, world, &groups, false, marks, hrefs, arena);
	fputs("</ul></section>\n", out);
}

void html_cluster_tiles(FILE *out, const struct world *world, const size_t *order,
			const char *const *hrefs, struct arena *arena)
{
	bool large = true; /* clusters that are OK have smaller tiles, in a list of their own */
	fputs("<section data-key=\"clusters\"><h2>Clusters: ", out);
	html_clusters_put_counts(out, world, arena);
	fputs("</h2>\n", out);
	if (world->count > CLUSTERS_MOST || (world->count > WORLD_FEW && groups_are_named(world))) {
		html_clusters_put_many(out, world, order, hrefs, arena);
		return;
	}
	fputs("<ul class=\"tiles told\">\n", out);
	for (size_t i = 0; i < world->count; i++) {
		const struct tile tile =
			tile_cluster(&world->clusters[order[i]], world->now_ms, arena);
		if (large && tile.mark == MARK_OK) {
			fputs(i > 0 ? "</ul>\n<ul class=\"tiles\">\n" : "", out);
			large = false;
		}
		html_clusters_put_tile(out, &tile, hrefs[order[i]], world->now_ms);
	}
	fputs("</ul></section>\n", out);
}
