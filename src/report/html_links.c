/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Links the names of nodes, services and resources in the HTML report to their details. */

#include "report/html_links.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/short_names.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "model/names.h"
#include "model/problem.h"
#include "report/html.h"
#include "report/problems/effect_lines.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/text_table.h"

/* Most entities of a kind that have details. */
#define ENTITIES_MOST 100

#define WORD_SIZE 256

static bool html_links_is_server(const struct world_cluster *wc, size_t row)
{
	return wc->cluster->proxies[proxies_row_index(wc, row)].row->type == HAP_SERVER;
}

/* Neither the parts of an application nor the databases that follow the last one have details. */
static bool html_links_is_application(const struct world_cluster *wc, size_t row)
{
	const struct cluster *c = wc->cluster;
	return applications_table.depth(wc, row) == 0 && c->application_count > 0 &&
	       row <= c->applications[c->application_count - 1].first_row;
}

static const struct html_links_kind {
	const char *word;
	const struct table *table;
	bool (*has)(const struct world_cluster *wc, size_t row); /* NULL: every row */
} kinds[] = {
	[HTML_NODE] = { "node", &nodes_table, NULL },
	[HTML_RESOURCE] = { "resource", &resources_table, NULL },
	[HTML_SERVICE] = { "service", &services_table, NULL },
	[HTML_SERVER] = { "server", &proxies_table, html_links_is_server },
	[HTML_APPLICATION] = { "application", &applications_table, html_links_is_application },
};
_Static_assert(ARRAY_SIZE(kinds) == HTML_ENTITY_COUNT, "each kind has its table");

/* Returns the name of an entity; for a server "nova_api/ctl2", since its first cell is only
 * "ctl2". */
static const char *html_links_name(const struct world_cluster *wc, enum html_kind kind, size_t row,
				   struct arena *arena)
{
	const struct table *table = kinds[kind].table;
	char scratch[SCRATCH_SIZE];
	if (kind == HTML_SERVER)
		return arena_strdup(arena, table->full_name(wc, row, scratch));
	return arena_strdup(arena, table_column(table, "name")->get(wc, row, 0, scratch).text);
}

static void html_links_add(struct html_links *links, const struct world_cluster *wc,
			   enum html_kind kind, size_t row, size_t page, struct arena *arena)
{
	const struct html_links_kind *of = &kinds[kind];
	char scratch[SCRATCH_SIZE];
	const char *name = html_links_name(wc, kind, row, arena);
	const char *key = html_url_encode(of->table->key(wc, row, scratch), arena);
	/* A server's key has this prefix already. */
	const char *word = kind == HTML_SERVER ? "" : arena_printf(arena, "%s-", of->word);
	if (name == NULL)
		return;
	map_add(&links->names[kind], name, links->count);
	map_add(&links->words, name, links->count);
	links->entities[links->count++] = (struct html_entity){
		.kind = kind,
		.table = of->table,
		.row = row,
		.word = of->word,
		.name = name,
		.href = page == 0 ? arena_printf(arena, "#%s%s", word, key)
				  : arena_printf(arena, "#%zu-%s%s", page, word, key),
	};
}

/* Adds the entities that are wrong, or the others, while there is room. */
static void html_links_add_some(struct html_links *links, const struct world_cluster *wc,
				enum html_kind kind, bool wrong, size_t page, struct arena *arena)
{
	const struct html_links_kind *of = &kinds[kind];
	const size_t rows = of->table->count(wc);
	const size_t end = (kind + 1) * ENTITIES_MOST;
	for (size_t row = 0; row < rows && links->count < end; row++) {
		if (mark_is_wrong(of->table->mark(wc, row)) == wrong &&
		    (of->has == NULL || of->has(wc, row)))
			html_links_add(links, wc, kind, row, page, arena);
	}
}

struct html_links *html_links_make(const struct world_cluster *wc, size_t page, bool served,
				   struct arena *arena)
{
	struct html_links *links = arena_alloc(arena, sizeof(*links));
	links->entities =
		arena_array(arena, HTML_ENTITY_COUNT * ENTITIES_MOST, sizeof(*links->entities));
	links->served = served;
	links->cluster = wc->cluster;
	for (enum html_kind kind = 0; kind < HTML_ENTITY_COUNT; kind++) {
		html_links_add_some(links, wc, kind, true, page, arena);
		html_links_add_some(links, wc, kind, false, page, arena);
		map_give(&links->names[kind], arena);
	}
	map_give(&links->words, arena);
	return links;
}

const char *html_links_row_href(const struct html_links *links, const struct table *table,
				size_t row)
{
	for (size_t i = 0; links != NULL && i < links->count; i++) {
		if (links->entities[i].table == table && links->entities[i].row == row)
			return links->entities[i].href;
	}
	return NULL;
}

struct html_links *html_links_to_clusters(const struct world *world, const char *const *hrefs,
					  struct arena *arena)
{
	struct html_links *links = arena_alloc(arena, sizeof(*links));
	links->entities = arena_array(arena, world->count, sizeof(*links->entities));
	links->count = world->count;
	for (size_t i = 0; i < world->count; i++) {
		links->entities[i] = (struct html_entity){
			.kind = HTML_CLUSTER,
			.name = world->clusters[i].name,
			.href = hrefs[i],
		};
		map_add(&links->words, links->entities[i].name, i);
	}
	map_give(&links->words, arena);
	return links;
}

bool html_incident(FILE *out, const struct html_links *links, struct incident_link link)
{
	if (links == NULL || !links->served)
		return false;
	fprintf(out, "<a href=\"?incident=%s\">", INCIDENT_LINK_TEXT(link));
	return true;
}

const struct html_entity *html_links_find(const struct html_links *links, enum html_kind kind,
					  const char *name)
{
	const size_t at = links == NULL ? MAP_NONE : map_get(&links->names[kind], name);
	return at == MAP_NONE ? NULL : &links->entities[at];
}

static void html_links_allow(struct html_links *narrow, enum html_kind kind, const char *name)
{
	const struct html_entity *entity = html_links_find(narrow, kind, name);
	if (entity != NULL)
		map_add(&narrow->named, entity->name, (size_t)(entity - narrow->entities));
}

/* The rows of an anonymous clone have no instance number: "web" for "web:1". */
static void html_links_allow_resource(struct html_links *narrow, const char *id)
{
	char base[WORD_SIZE];
	if (id == NULL)
		return;
	snprintf(base, sizeof(base), "%.*s", (int)name_base_len(id), id);
	html_links_allow(narrow, HTML_RESOURCE, id);
	html_links_allow(narrow, HTML_RESOURCE, base);
}

static void html_links_allow_entity(struct html_links *narrow, const struct entity *entity)
{
	const struct cluster *c = narrow->cluster;
	if (entity->kind == ENTITY_APPLICATION) {
		const struct application *a =
			FIND_BY(c->applications, c->application_count, resource, entity->name);
		html_links_allow(narrow, HTML_APPLICATION, a == NULL ? NULL : a->title);
	}
	html_links_allow(narrow, HTML_NODE, subject_node(entity));
	html_links_allow_resource(narrow, subject_resource(entity));
	html_links_allow(narrow, HTML_SERVER, entity->kind == ENTITY_SERVER ? entity->name : NULL);
	html_links_allow(narrow, HTML_SERVICE, entity->proxy);
	html_links_allow(narrow, HTML_NODE, entity->node);
}

static void html_links_allow_problem(struct html_links *narrow, const struct problem *problem)
{
	const struct entity *entity;
	for (size_t i = 0; (entity = problem_entity(problem, i)) != NULL; i++)
		html_links_allow_entity(narrow, entity);
}

static struct html_links *html_links_narrow(const struct html_links *links, struct arena *arena)
{
	struct html_links *narrow = arena_copy(arena, links, 1, sizeof(*links));
	narrow->named = (struct map){ 0 };
	return narrow;
}

const struct html_links *html_links_of_problem(const struct html_links *links,
					       const struct item *item, struct arena *arena)
{
	if (links == NULL)
		return NULL;
	struct html_links *narrow = html_links_narrow(links, arena);
	html_links_allow_problem(narrow, item->cause);
	ITEM_FOREACH_ROOT (root, item) {
		if (item_covers(item, root))
			html_links_allow_problem(narrow, &item->problems->items[root]);
	}
	map_give(&narrow->named, arena);
	return narrow;
}

const struct html_links *html_links_of_effects(const struct html_links *links,
					       const struct item *item, struct arena *arena)
{
	if (links == NULL)
		return NULL;
	struct html_links *narrow = html_links_narrow(links, arena);
	ITEM_FOREACH_ROOT (root, item) {
		const size_t end = problem_effects_end(item->problems, root);
		for (size_t i = effect_lines_begin(item, root); i < end; i++)
			html_links_allow_problem(narrow, &item->problems->items[i]);
	}
	map_give(&narrow->named, arena);
	return narrow;
}

const struct html_links *html_links_of_event(const struct html_links *links,
					     const struct event *event, struct arena *arena)
{
	static const enum html_kind subjects[EVENT_KIND_COUNT] = {
		[EVENT_RESOURCE] = HTML_RESOURCE, [EVENT_STARTED] = HTML_RESOURCE,
		[EVENT_STOPPED] = HTML_RESOURCE,  [EVENT_FORGOTTEN] = HTML_RESOURCE,
		[EVENT_PROXY] = HTML_SERVICE,     [EVENT_FLAPPING] = HTML_SERVICE,
	};
	if (links == NULL)
		return NULL;
	struct html_links *narrow = html_links_narrow(links, arena);
	const struct statement statement = event_statement(event);
	char owner[EVENT_SUBJECT_SIZE];
	const char *name = event_is_of_proxy(event) ? event->subject : event_owner(event, owner);
	html_links_allow(narrow, subjects[event->kind], arena_strdup(arena, name));
	html_links_allow(narrow, HTML_NODE, event->location);
	html_links_allow(narrow, HTML_NODE, statement.location);
	html_links_allow(narrow, HTML_NODE, statement.from);
	map_give(&narrow->named, arena);
	return narrow;
}

/* Whether the name is no ordinary word: "database" in a sentence need not be the service of this name. */
static bool html_links_is_clear(const char *name)
{
	size_t letters = 0;
	while (isalpha((unsigned char)name[letters]))
		letters++;
	return name[letters] != '\0';
}

/* Returns the entity that a word names, or NULL. `whole`: the word is all of the text. */
static const struct html_entity *html_links_find_word(const struct html_links *links,
						      const char *text, size_t len, bool whole)
{
	char word[WORD_SIZE];
	if (len == 0 || len >= sizeof(word))
		return NULL;
	memcpy(word, text, len);
	word[len] = '\0';
	size_t at = map_get(&links->named, word);
	if (at != MAP_NONE)
		return &links->entities[at];
	at = map_get(&links->words, word);
	const struct html_entity *entity = at == MAP_NONE ? NULL : &links->entities[at];
	if (entity == NULL || (whole && entity->kind == HTML_CLUSTER))
		return entity;
	/* A sentence does not tell which is meant if a resource and a service have this name. */
	if (entity->kind == HTML_RESOURCE && html_links_find(links, HTML_SERVICE, word) != NULL)
		return NULL;
	return html_links_is_clear(word) ? entity : NULL;
}

/* Writes a part of a text, as a link if `entity` is not NULL. Only the whole text shows which names stay long. */
static void html_links_put_part(FILE *out, const char *text, const char *from, const char *end,
				const struct html_entity *entity)
{
	struct bytes part = { 0 };
	if (from == end)
		return;
	short_names_append_part(text, from, end, &part);
	struct short_names *names = short_names_suspend();
	if (entity != NULL)
		html_link(out, entity->href, part.data);
	else
		html_text(out, part.data);
	short_names_resume(names);
	bytes_done(&part);
}

void html_linked(FILE *out, const struct html_links *links, const char *text)
{
	static const char around[] = " ,;()\"'\n\t";
	static const char within[] = " ,;()\"'\n\t/@:";
	const char *written = text;
	if (links == NULL || text == NULL) {
		html_text(out, text);
		return;
	}
	const struct html_entity *entity = html_links_find_word(links, text, strlen(text), true);
	if (entity != NULL) {
		html_link(out, entity->href, entity->name);
		return;
	}
	for (const char *at = text; *at != '\0'; at += *at != '\0') {
		/* Tries "web/n1" first, which is a server, then "web" alone, which also finds the name in "web:". */
		size_t len = strcspn(at, around);
		entity = html_links_find_word(links, at, len, false);
		if (entity == NULL) {
			len = strcspn(at, within);
			entity = html_links_find_word(links, at, len, false);
		}
		if (entity != NULL) {
			html_links_put_part(out, text, written, at, NULL);
			html_links_put_part(out, text, at, at + len, entity);
			written = at + len;
		}
		at += len;
	}
	html_links_put_part(out, text, written, written + strlen(written), NULL);
}

void html_linked_names(FILE *out, const struct html_links *links, enum html_kind kind,
		       const char *text)
{
	if (links == NULL || text == NULL) {
		html_text(out, text);
		return;
	}
	struct html_links of_kind = *links;
	of_kind.named = links->names[kind];
	html_linked(out, &of_kind, text);
}

void html_linked_cell(FILE *out, const struct html_links *links, const char *column,
		      const char *text)
{
	if (text_is_choice("node|nodes|target|delegate|origin|peer", column))
		html_linked_names(out, links, HTML_NODE, text);
	else if (text_is_choice("resource", column))
		html_linked_names(out, links, HTML_RESOURCE, text);
	else
		html_linked(out, links, text);
}
