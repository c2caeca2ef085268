/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Assembles the HTML status report for one cluster or many. */

#include "report/html_report.h"

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/wording/age.h"
#include "diagnosis/wording/headline.h"
#include "model/node_names.h"
#include "model/problem.h"
#include "report/doc.h"
#include "report/html_links.h"
#include "report/html_parts.h"
#include "report/list.h"
#include "report/node_grid.h"
#include "report/problems/effect_lines.h"
#include "report/problems/problem_card.h"
#include "report/report.h"
#include "report/table_report.h"
#include "report/tables/facts.h"
#include "report/tables/list.h"
#include "report/tables/tile.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"

#define SECTION_COLUMNS 8

/* A table of the page. If it has more rows than `limit`, only those that are not OK are shown. */
struct page_table {
	const struct table *table;
	const char *title; /* NULL: the table's */
	const char *columns[SECTION_COLUMNS + 1];
	size_t limit;
};

static const struct page_table page_tables[] = {
	{ &layers_table,
	  "Node status by component",
	  { "name", "corosync", "pacemaker", "resources", "servers" },
	  100 },
	{ &applications_table,
	  "Applications by node",
	  { "name", "role", "site", "sync", "takeover", "text" },
	  100 },
	{ &resources_table,
	  "Resources by node",
	  { "name", "state", "nodes", "flags", "fail_count", "since", "agent" },
	  150 },
	{ &proxies_table,
	  NULL,
	  { "name", "type", "instance", "status", "sessions", "rate", "queue", "check" },
	  150 },
	{ &votes_table, "Quorum", { "name", "member", "votes", "qdevice", "addresses" }, 100 },
	{ &links_table,
	  NULL,
	  { "peer", "link", "state", "latency", "down_count", "address" },
	  100 },
	{ &failures_table,
	  NULL,
	  { "resource", "operation", "node", "result", "when", "reason" },
	  60 },
	{ &fencing_table,
	  NULL,
	  { "target", "action", "status", "when", "delegate", "reason" },
	  60 },
	{ &bans_table, NULL, { "resource", "node", "score", "role", "id" }, 60 },
	{ &tickets_table, NULL, { "id", "status", "standby", "last_granted" }, 60 },
	{ &sources_table,
	  NULL,
	  { "name", "state", "age", "took", "kind", "reason", "notes" },
	  100 },
};

static void html_report_put_table(FILE *out, const struct page_table *part,
				  const struct world_cluster *wc, const struct html_links *links,
				  int64_t now_ms)
{
	struct grid_column columns[SECTION_COLUMNS];
	struct grid grid;
	char note[160];
	size_t hidden = table_grid(&grid, columns, part->table, part->columns, part->limit, wc,
				   links, now_ms);
	if (part->title != NULL)
		grid.title = part->title;
	grid.folds = true;
	grid.left_out = hidden;
	if (hidden > 0) {
		snprintf(note, sizeof(note),
			 "%zu more rows are not shown. To list all: holter snapshot --format=csv "
			 "--table=%s",
			 hidden, part->table->name);
		grid.note = note;
	}
	grid_html(out, grid);
}

/* Writes the problem, its duration, and the person who acknowledged it. */
static void html_report_put_sentence(FILE *out, const struct html_links *links,
				     const struct item *item, int64_t now_ms)
{
	const struct problem *problem = item->cause;
	struct arena *arena = arena_new();
	const char *known = arena_prefixed(arena, " · ", problem_card_known(item, now_ms, arena));
	html_mark(out, mark_of_severity(live_incident_severity_of(item->problems, item->lead)));
	html_linked(
		out, links,
		arena_printf(arena, "%s%s%s", problem->text, AGE_NOTE(item->age, now_ms), known));
	arena_free(arena);
}

/* Writes a problem. One that is only information needs neither evidence nor a next step. */
static void html_report_put_problem(FILE *out, const struct world_cluster *wc,
				    const struct html_links *links, size_t index, int64_t now_ms,
				    struct arena *arena)
{
	const struct problem *problem = &wc->problems->items[index];
	const struct item item = item_of_problem(wc->problems, index);
	html_report_put_sentence(out, html_links_of_problem(links, &item, arena), &item, now_ms);
	if (problem->severity < SEVERITY_UNKNOWN)
		return;
	const struct observations best = observations_best(problem, now_ms, arena);
	for (size_t i = 0; i < best.count; i++)
		html_between(out, "<div class=\"more\">", best.items[i].text, "</div>");
	if (problem_command(problem) != NULL) {
		fprintf(out, "<div class=\"more\">%s: ", problem_card_step(wc, index, arena));
		html_command(out,
			     remedy_shown_line(wc->cluster, problem_command_step(problem), arena));
		fputs("</div>", out);
	}
	html_between(out, "<div class=\"more dim\">evidence: ", problem->evidence, "");
	html_textf(out, " [%s]", problem->code);
	fputs("</div>", out);
}

/* Most problems that are listed; the others are counted. */
#define PROBLEMS_MOST 100

/* Writes the consequences of a problem below it, similar ones as one. */
static void html_report_put_consequences(FILE *out, const struct problems *problems,
					 const struct html_links *links, size_t cause,
					 struct arena *arena)
{
	struct effect_line effects[EFFECT_LINES_MAX];
	const struct item item = item_of_problem(problems, cause);
	const size_t count = effect_lines_list(&item, arena, effects);
	const struct html_links *named = html_links_of_effects(links, &item, arena);
	size_t shown_count = 0;
	for (size_t i = 0; i < count; i++) {
		if (effect_lines_repeats(&effects[i], &problems->items[cause]))
			continue;
		fputs(shown_count++ == 0 ? "<div class=\"more\">effects:</div>\n<ul><li>" : "<li>",
		      out);
		html_mark(out, mark_of_severity(effects[i].first->severity));
		html_linked(out, named, effects[i].words);
		fputs("</li>\n", out);
	}
	fputs(shown_count > 0 ? "</ul>" : "", out);
}

/* Writes the roots of an item, below its headline if there are several. Returns how many problems that
 * covers, and stops after `most`. */
static size_t html_report_put_item(FILE *out, const struct world_cluster *wc,
				   const struct html_links *links, const struct item *item,
				   size_t most, int64_t now_ms, struct arena *arena)
{
	const bool has_headline =
		item->incident != NULL && (item->incident->root_count > 1 || !item->is_current);
	size_t count = 0;
	if (has_headline) {
		fputs("<li>", out);
		html_mark(out, mark_of_severity(item->severity));
		html_between(out, "", headline_text(wc->problems->incidents, item->incident, arena),
			     "<ul>\n");
	}
	ITEM_FOREACH_ROOT (root, item) {
		if (count >= most)
			break;
		fputs("<li>", out);
		html_report_put_problem(out, wc, links, root, now_ms, arena);
		html_report_put_consequences(out, wc->problems, links, root, arena);
		fputs("</li>\n", out);
		count += problem_effects_end(wc->problems, root) - root;
	}
	fputs(has_headline ? "</ul></li>\n" : "", out);
	return count;
}

static void html_report_put_problems(FILE *out, const struct world_cluster *wc,
				     const struct html_links *links, const char *href,
				     int64_t now_ms, struct arena *arena)
{
	const struct problems *problems = wc->problems;
	if (problems == NULL || problems->count == 0)
		return;
	fprintf(out, "<section id=\"%s\"><h2>Problems</h2>\n<ul>\n", href);
	size_t listed = 0;
	ITEM_FOREACH (item, problems) {
		if (listed < PROBLEMS_MOST)
			listed += html_report_put_item(out, wc, links, &item,
						       PROBLEMS_MOST - listed, now_ms, arena);
	}
	fputs("</ul>\n", out);
	if (problems->count > listed)
		fprintf(out, "<p class=\"dim\">and %zu more</p>\n", problems->count - listed);
	fputs("</section>\n", out);
}

static void html_report_put_facts(FILE *out, const struct world_cluster *wc,
				  const struct html_links *links, struct arena *arena)
{
	struct fact facts[FACTS_MAX];
	size_t count = wc->cluster == NULL ? 0 : facts_make(wc, arena, facts);
	if (count == 0)
		return;
	html_begin_fold(out, "part", "facts", false);
	fputs("<h2>At a glance</h2></summary>\n<dl>\n", out);
	for (size_t i = 0; i < count; i++) {
		html_between(out, "<dt>", facts[i].label, "</dt><dd>");
		if (mark_severity(facts[i].mark) > SEVERITY_INFO)
			html_mark(out, facts[i].mark);
		html_linked(out, links, facts[i].text);
		fputs("</dd>\n", out);
	}
	fputs("</dl></details>\n", out);
}

static void html_report_put_grid(FILE *out, const struct world_cluster *wc,
				 const struct html_links *links, int64_t now_ms,
				 struct arena *arena)
{
	fputs("<div class=\"matrix\">", out);
	grid_html(out, node_grid_make(wc, NODE_GRID_COLUMNS_MOST, links, now_ms, arena));
	fputs("</div>\n", out);
}

/* Writes the first screen of a cluster, then all details. `served`: the page comes from a server, not from a file. */
static void html_report_put_cluster(FILE *out, const struct world_cluster *wc, size_t index,
				    bool served, int64_t now_ms, struct arena *arena)
{
	const char *problems = arena_printf(arena, "problems-%zu", index);
	const struct html_links *links = html_links_make(wc, index, served, arena);
	node_names_begin(wc, 1);
	html_now(out, wc, links, now_ms, problems, arena);
	fputs("<div class=\"board\"><div>\n", out);
	html_report_put_grid(out, wc, links, now_ms, arena);
	html_trends(out, wc, links, now_ms, arena);
	html_tiles(out, wc, links, HTML_NODE, now_ms, arena);
	html_tiles(out, wc, links, HTML_SERVICE, now_ms, arena);
	html_tiles(out, wc, links, HTML_APPLICATION, now_ms, arena);
	html_month_legend(out, wc->month);
	if (html_has_events(wc)) {
		fputs("</div><div>\n", out);
		html_events(out, wc, links, now_ms, arena);
	}
	fputs("</div></div>\n", out);
	html_tiles(out, wc, links, HTML_RESOURCE, now_ms, arena);
	html_report_put_problems(out, wc, links, problems, now_ms, arena);
	html_report_put_facts(out, wc, links, arena);
	for (size_t i = 0; i < ARRAY_SIZE(page_tables); i++)
		html_report_put_table(out, &page_tables[i], wc, links, now_ms);
	html_details(out, links, wc, now_ms);
	short_names_end();
}

/* Returns the link target of each cluster: in this file, or a page of its own. */
static const char **html_report_list_hrefs(const struct world *world, bool in_file,
					   struct arena *arena)
{
	const char **hrefs = arena_array(arena, world->count, sizeof(*hrefs));
	for (size_t i = 0; i < world->count; i++)
		hrefs[i] = in_file ? arena_printf(arena, "#cluster-%zu", i)
				   : arena_printf(arena, "%s%s", HTML_CLUSTER_PATH,
						  html_url_encode(world->clusters[i].name, arena));
	return hrefs;
}

/* Returns the clusters' indices, the worst first, and equals in the order of the world. */
static size_t *html_report_by_gravity(const struct world *world, struct arena *arena)
{
	size_t *order = arena_array(arena, world->count, sizeof(*order));
	enum mark *marks = arena_array(arena, world->count, sizeof(*marks));
	size_t count = 0;
	for (size_t i = 0; i < world->count; i++)
		marks[i] = tile_cluster(&world->clusters[i], world->now_ms, arena).mark;
	for (int mark = MARK_COUNT - 1; mark >= 0; mark--) {
		for (size_t i = 0; i < world->count; i++) {
			size_t at = world->worst_first != NULL ? world->worst_first[i] : i;
			if (marks[at] == (enum mark)mark)
				order[count++] = at;
		}
	}
	return order;
}

/* With several clusters, the page begins with the state of each. */
static void html_report_put_all(FILE *out, const struct world *world, bool in_file,
				struct arena *arena)
{
	static const struct page_table clusters = {
		&clusters_table,
		"Cluster summary",
		{ "name", "verdict", "quorum", "nodes", "resources", "servers", "age" },
		100,
	};
	const char *const *hrefs = html_report_list_hrefs(world, in_file, arena);
	const size_t *order = html_report_by_gravity(world, arena);
	node_names_begin(world->clusters, world->count);
	html_now_several(out, world, order[0], hrefs[order[0]], arena);
	html_cluster_tiles(out, world, order, hrefs, arena);
	html_report_put_table(out, &clusters, &world->clusters[0],
			      html_links_to_clusters(world, hrefs, arena), world->now_ms);
	short_names_end();
}

/* Browser tabs and mail lists show only the title, so that it includes the verdict. `wc`: NULL for all clusters. */
static void html_report_put_head(FILE *out, const struct world *world,
				 const struct world_cluster *wc, struct arena *arena)
{
	const char *state =
		wc == NULL ? verdict_of_all(world, arena).word : verdict_of(wc, arena).word;
	const char *title =
		wc != NULL ? arena_printf(arena, "Cluster %s", text_or(wc->label, wc->name))
			   : arena_printf(arena, "%zu cluster%s", world->count,
					  text_plural(world->count));
	html_head(out, arena_printf(arena, "%s: %s", state, title));
	html_between(out, "<header>\n<h1>", title, "</h1>\n");
}

/* Writes when the page was made, and whether the cluster is only a sandbox. */
static void html_report_put_time(FILE *out, const struct world *world)
{
	const struct world_cluster *wc = &world->clusters[0];
	fputs("<p>", out);
	if (wc->demo)
		html_textf(out, "%s: a sandbox, not a real cluster. ",
			   text_or(wc->demo_text, "DEMO"));
	fprintf(out, "<time>%.10s %s</time></p>\n</header>\n<main>\n",
		CLOCK_LOCAL(world->now_ms, CLOCK_STAMP), CLOCK_LOCAL(world->now_ms, CLOCK_SECONDS));
	if (world->list_error != NULL)
		html_textf(out, "%s; keeping the previous list of clusters", world->list_error);
}

/* Writes the link back to all clusters, with the number of others that are critical. */
static void html_report_put_back_link(FILE *out, const struct world *world, size_t index)
{
	struct world from_here = *world;
	from_here.current = index;
	const size_t others = verdict_others(&from_here);
	if (world->count == 1)
		return;
	fputs("<nav><a href=\"../\">", out);
	if (others == 0) {
		fprintf(out, "All %zu clusters", world->count);
	} else {
		html_mark(out, MARK_CRITICAL);
		fprintf(out, "%zu other cluster%s critical", others, others == 1 ? " is" : "s are");
	}
	fputs("</a></nav>\n", out);
}

static bool html_report_end_page(FILE *out, struct arena *arena, struct error *err)
{
	fputs("</main>\n", out);
	html_end(out);
	arena_free(arena);
	return report_flush(out, err);
}

static bool html_report_put_one(const struct world *world, size_t index, bool served, FILE *out,
				struct error *err)
{
	struct arena *arena = arena_new();
	html_report_put_head(out, world, &world->clusters[index], arena);
	html_report_put_back_link(out, world, index);
	html_report_put_time(out, world);
	html_report_put_cluster(out, &world->clusters[index], index, served, world->now_ms, arena);
	return html_report_end_page(out, arena, err);
}

bool html_cluster_page(const struct world *world, size_t index, FILE *out, struct error *err)
{
	return html_report_put_one(world, index, true, out, err);
}

bool html_service_page(const struct world *world, size_t index, const char *service, FILE *out,
		       struct error *err)
{
	struct arena *arena = arena_new();
	const struct world_cluster *wc = &world->clusters[index];
	html_report_put_head(out, world, wc, arena);
	fputs("<nav><a href=\"?\">Current status</a></nav>\n", out);
	html_report_put_time(out, world);
	node_names_begin(wc, 1);
	html_details_of_service(out, wc, service, world->now_ms);
	short_names_end();
	return html_report_end_page(out, arena, err);
}

/* Writes the page of all clusters, with their own ones behind it if all is `in_file`. `labels`: only these were selected; or NULL. */
static bool html_report_put_world(const struct world *world, const char *labels, bool in_file,
				  FILE *out, struct error *err)
{
	struct arena *arena = arena_new();
	html_report_put_head(out, world, NULL, arena);
	html_optional(out, "<nav><a href=\"./\">All clusters</a></nav>\n<p>Only clusters with ",
		      labels, "</p>\n");
	html_report_put_time(out, world);
	html_report_put_all(out, world, in_file, arena);
	for (size_t i = 0; in_file && i < world->count; i++) {
		const struct world_cluster *wc = &world->clusters[i];
		fprintf(out, "<h1 id=\"cluster-%zu\">", i);
		html_between(out, "", text_or(wc->label, wc->name), "</h1>\n");
		html_report_put_cluster(out, wc, i, false, world->now_ms, arena);
	}
	return html_report_end_page(out, arena, err);
}

bool html_selected_page(const struct world *world, const char *labels, FILE *out, struct error *err)
{
	return html_report_put_world(world, labels, false, out, err);
}

bool html_first_page(const struct world *world, FILE *out, struct error *err)
{
	return world->count == 1 ? html_cluster_page(world, 0, out, err)
				 : html_report_put_world(world, NULL, false, out, err);
}

static bool html_report_write_html(const struct world *world, FILE *out, struct error *err)
{
	return world->count == 1 ? html_report_put_one(world, 0, false, out, err)
				 : html_report_put_world(world, NULL, true, out, err);
}

const struct report_format html_report = {
	.name = "html",
	.includes_events = true,
	.write = html_report_write_html,
	.write_content = report_doc_write_html,
};
