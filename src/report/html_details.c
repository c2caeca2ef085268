/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The details of nodes, services and resources that the links of the page open. */

#include "report/html_links.h"

#include <string.h>

#include "base/attr.h"
#include "base/find_text.h"
#include "base/short_names.h"
#include "model/problem.h"
#include "report/html.h"
#include "report/html_parts.h"
#include "report/problems/problem_card.h"
#include "report/problems/related_problems.h"
#include "report/tables/copies.h"
#include "report/tables/list.h"
#include "report/tables/services.h"
#include "report/tables/table.h"
#include "report/text_table.h"

#define COLUMNS_MOST   12
#define PROBLEMS_MOST  3
#define RESOURCES_MOST 60
#define SERVERS_MOST   60

/* The columns of the console's tables that the details of each kind show. */
static const char *const columns[][COLUMNS_MOST + 1] = {
	[HTML_NODE] = { "state", "corosync", "links", "votes", "servers", "type", "addresses",
			"health" },
	[HTML_RESOURCE] = { "state", "nodes", "flags", "fail_count", "threshold", "since",
			    "last_failure", "kind", "agent", "target_role", "description" },
	[HTML_SERVICE] = { "status", "sessions", "queue", "rate", "resource", "nodes", "instance" },
	[HTML_SERVER] = { "status", "check", "since", "node", "address", "sessions", "queue",
			  "weight", "instance", "lost_why" },
	[HTML_APPLICATION] = { "role", "site", "sync", "takeover", "since", "text" },
};
_Static_assert(ARRAY_SIZE(columns) == HTML_ENTITY_COUNT, "each kind has its columns");

static void html_details_put_columns(FILE *out, const struct html_links *links,
				     const struct world_cluster *wc,
				     const struct html_entity *entity, int64_t now_ms)
{
	char scratch[SCRATCH_SIZE];
	char buffer[FIELD_TEXT_SIZE];
	/* A service's figures are those of all HAProxys, since any one of them may be idle. */
	const struct cluster *c = wc->cluster;
	const uint32_t merged = entity->kind == HTML_SERVICE
					? c->merged.copies[c->services[entity->row].backend_row].row
					: MERGED_NONE;
	const struct table *table = merged == MERGED_NONE ? entity->table : &served_table;
	const size_t row = merged == MERGED_NONE ? entity->row : merged;
	for (const char *const *name = columns[entity->kind]; *name != NULL; name++) {
		const struct column *column = table_column(table, *name);
		const struct field field = column->get(wc, row, now_ms, scratch);
		const char *text = field.type == FIELD_NONE ? "" : field_text(&field, buffer);
		if (text[0] == '\0')
			continue;
		html_between(out, "<dt>", column->title, "</dt><dd>");
		html_linked_cell(out, links, column->name, text);
		fputs("</dd>", out);
	}
}

/* The id of the resource behind the application with this title, or NULL. */
static const char *html_details_application(const struct world_cluster *wc, const char *title)
{
	const struct application *a =
		FIND_BY(wc->cluster->applications, wc->cluster->application_count, title, title);
	return a == NULL ? NULL : a->resource;
}

static const enum problem_relation *html_details_relations(const struct world_cluster *wc,
							   const struct html_entity *entity,
							   enum mark mark, struct arena *arena)
{
	switch (entity->kind) {
	case HTML_NODE:
		return related_problems_of_node(wc, &wc->cluster->nodes[entity->row], arena);
	case HTML_RESOURCE: return related_problems_of_resource(wc, entity->row, arena);
	case HTML_SERVICE:
		return related_problems_of_service(wc, &wc->cluster->services[entity->row], arena);
	case HTML_SERVER:
		return related_problems_of_proxy(wc, proxies_row_index(wc, entity->row), arena);
	default:
		return related_problems_of_entity(wc, ENTITY_RESOURCE,
						  html_details_application(wc, entity->name), mark,
						  arena);
	}
}

/* Writes the problems that give the entity its mark, each with its next step. */
static void html_details_put_problems(FILE *out, const struct world_cluster *wc,
				      const struct html_entity *entity, enum mark mark)
{
	const struct problems *problems = wc->problems;
	struct arena *arena = arena_new();
	const enum problem_relation *relations = html_details_relations(wc, entity, mark, arena);
	struct map commands = { 0 };
	size_t count = 0;
	for (size_t i = 0; problems != NULL && i < problems->count && count < PROBLEMS_MOST; i++) {
		const struct problem *problem = &problems->items[i];
		if (relations[i] == RELATED_NONE)
			continue;
		fputs(count++ == 0 ? "<ul><li>" : "<li>", out);
		html_mark(out, mark_of_severity(problem->severity));
		html_text(out, problem->text);
		if (problem_command(problem) != NULL &&
		    map_add(&commands, problem_command(problem), i)) {
			fprintf(out, "<div class=\"more\">%s: ",
				commands.used > 1 ? "also" : problem_card_step(wc, i, arena));
			html_command(out, remedy_shown_line(wc->cluster,
							    problem_command_step(problem), arena));
			fputs("</div>", out);
		}
		fputs("</li>", out);
	}
	fputs(count > 0 ? "</ul>\n" : "", out);
	map_done(&commands);
	arena_free(arena);
}

/* Writes the resources on a node, each once. */
static void html_details_put_resources(FILE *out, const struct html_links *links,
				       const struct world_cluster *wc, const char *name)
{
	const struct cluster *cluster = wc->cluster;
	const struct cluster_node *node = cluster_node_find(cluster, name);
	if (node == NULL || node->instances == 0)
		return;
	fputs("<dt>RESOURCES</dt><dd>", out);
	for (size_t i = 0; i < node->instances && i < RESOURCES_MOST; i++) {
		const uint32_t at = cluster->placed[node->first_placed + i];
		fputs(i > 0 ? ", " : "", out);
		html_linked_names(out, links, HTML_RESOURCE, cluster->resources[at].pcmk->id);
	}
	if (node->instances > RESOURCES_MOST)
		fprintf(out, " and %zu more", node->instances - RESOURCES_MOST);
	fputs("</dd>", out);
}

static void html_details_put_servers(FILE *out, const struct html_links *links,
				     const struct world_cluster *wc, size_t index)
{
	const struct cluster *cluster = wc->cluster;
	const struct cluster_service *service = &cluster->services[index];
	char name[SCRATCH_SIZE];
	if (service->servers_total == 0)
		return;
	fputs("<dt>SERVERS</dt><dd>", out);
	for (size_t i = 0; i < service->servers_total && i < SERVERS_MOST; i++) {
		const struct hap_row *row = cluster->proxies[service->first_server + i].row;
		const uint32_t merged = cluster->merged.copies[service->first_server + i].row;
		const struct hap_row *worst =
			merged == MERGED_NONE
				? row
				: copies_shown(wc, &cluster->merged.rows[merged])->row;
		snprintf(name, sizeof(name), "%s/%s", row->proxy, row->name);
		fputs(i > 0 ? ", " : "", out);
		html_linked_names(out, links, HTML_SERVER, name);
		html_between(out, " ", worst->status, "");
	}
	if (service->servers_total > SERVERS_MOST)
		fprintf(out, " and %zu more", service->servers_total - SERVERS_MOST);
	fputs("</dd>", out);
}

/* Ends the list of terms, and adds the charts. */
static void html_details_put_service(FILE *out, const struct html_links *links,
				     const struct world_cluster *wc,
				     const struct html_entity *entity, int64_t now_ms)
{
	struct arena *arena = arena_new();
	html_details_put_servers(out, links, wc, entity->row);
	if (mark_is_wrong(entity->table->mark(wc, entity->row)))
		html_path(out, wc, entity->name, arena);
	fputs("</dl>", out);
	html_trends_of_service(out, wc, entity->name, now_ms, arena);
	arena_free(arena);
}

static void html_details_put(FILE *out, const struct html_links *links,
			     const struct world_cluster *wc, const struct html_entity *entity,
			     int64_t now_ms)
{
	const enum mark mark = entity->table->mark(wc, entity->row);
	fputs("<h3>", out);
	html_mark(out, mark);
	/* This is where a node's real name can be looked up. */
	struct short_names *names = short_names_suspend();
	html_text(out, entity->name);
	short_names_resume(names);
	fprintf(out, " <span class=\"dim\">%s</span></h3>\n", entity->word);
	if (mark_is_wrong(mark))
		html_details_put_problems(out, wc, entity, mark);
	fputs("<dl>", out);
	html_details_put_columns(out, links, wc, entity, now_ms);
	if (entity->kind == HTML_NODE)
		html_details_put_resources(out, links, wc, entity->name);
	if (entity->kind == HTML_SERVICE)
		html_details_put_service(out, links, wc, entity, now_ms);
	else
		fputs("</dl>", out);
	html_month_list(out, wc->month, links, entity->word, entity->name);
}

void html_details(FILE *out, const struct html_links *links, const struct world_cluster *wc,
		  int64_t now_ms)
{
	for (size_t i = 0; i < links->count; i++) {
		const struct html_entity *entity = &links->entities[i];
		fprintf(out,
			"<article id=\"%s\" class=\"%s\"><a class=\"close\" href=\"#-\">Close</a>",
			entity->href + 1, html_class(entity->table->mark(wc, entity->row)));
		html_details_put(out, links, wc, entity, now_ms);
		fputs("</article>\n", out);
	}
}

void html_details_of_service(FILE *out, const struct world_cluster *wc, const char *service,
			     int64_t now_ms)
{
	const struct cluster *c = world_joined(wc);
	const struct cluster_service *first =
		c == NULL ? NULL : FIND_BY(c->services, c->service_count, name, service);
	if (first == NULL) {
		html_between(out, "<p>No HAProxy is reporting a backend named ", service,
			     ".</p>\n");
		return;
	}
	struct html_entity entity = { .kind = HTML_SERVICE,
				      .table = &services_table,
				      .word = "service",
				      .name = service,
				      .row = (size_t)(first - c->services) };
	/* As on its tile, the HAProxy with the worst state decides, whatever it calls the service. */
	for (size_t i = 0; i < c->service_count; i++) {
		if (strcmp(c->services[i].shared_name, first->shared_name) == 0 &&
		    services_table.mark(wc, i) > services_table.mark(wc, entity.row))
			entity.row = i;
	}
	fputs("<section>", out);
	html_details_put(out, &(struct html_links){ .served = true, .cluster = c }, wc, &entity,
			 now_ms);
	fputs("</section>\n", out);
}
