/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The entities of a cluster that have details on its page, and the links to them. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/map.h"
#include "diagnosis/wording/item.h"
#include "history/incident/incident_link.h"
#include "model/world.h"

struct arena;
struct event;
struct problems;
struct table;

enum html_kind {
	HTML_NODE = 0,
	HTML_RESOURCE,
	HTML_SERVICE,
	HTML_SERVER,
	HTML_APPLICATION,
	HTML_ENTITY_COUNT,
	HTML_CLUSTER = HTML_ENTITY_COUNT, /* links to its own page, or to its part of this one */
	HTML_KIND_COUNT
};

struct html_entity {
	enum html_kind kind;
	const struct table *table;
	size_t row;
	const char *word; /* for its kind: "node" */
	const char *name;
	const char *href; /* link target: "#node-ctl1" */
};

struct html_links {
	struct html_entity *entities;
	size_t count;
	bool served; /* the page comes from a server, which has a page for each incident */
	/* Name → index into `entities`. If several have the name: `names` has the worst of each kind, `words` that of the first kind. */
	struct map names[HTML_KIND_COUNT];
	struct map words;
	struct map named; /* the same for the entities that the text is known to be about */
	const struct cluster *cluster; /* NULL: these are links to clusters */
};

/* Finds the entities that have details: of very many, the worst. `page` is the cluster's number on
 * the page, from 0. All memory is the arena's. */
struct html_links *html_links_make(const struct world_cluster *wc, size_t page, bool served,
				   struct arena *arena);

/* The links for the sentence of an item, for those of its effects, and for that of an event: they
 * also cover the entities that these concern and whose names are ordinary words. NULL for NULL. */
const struct html_links *html_links_of_problem(const struct html_links *links,
					       const struct item *item, struct arena *arena);
const struct html_links *html_links_of_effects(const struct html_links *links,
					       const struct item *item, struct arena *arena);
const struct html_links *html_links_of_event(const struct html_links *links,
					     const struct event *event, struct arena *arena);

/* Returns the link target of a table's row, or NULL. */
const char *html_links_row_href(const struct html_links *links, const struct table *table,
				size_t row);

/* Links the names of clusters to their entries in `hrefs`. */
struct html_links *html_links_to_clusters(const struct world *world, const char *const *hrefs,
					  struct arena *arena);

/* Begins a link to the incident at this time. Returns false, and writes nothing, if there is no page for it. */
bool html_incident(FILE *out, const struct html_links *links, struct incident_link link);

/* Returns the entity of this name, or NULL. `links` may be NULL. */
const struct html_entity *html_links_find(const struct html_links *links, enum html_kind kind,
					  const char *name);

/* Writes text as html_text() does, with a link for each name in it that is no ordinary word. `links` and `text` may be NULL. */
void html_linked(FILE *out, const struct html_links *links, const char *text);

/* The same for the name of an entity of this kind, or a list of such names, whatever they look
 * like. */
void html_linked_names(FILE *out, const struct html_links *links, enum html_kind kind,
		       const char *text);

/* The same for a cell of the table column with this name. */
void html_linked_cell(FILE *out, const struct html_links *links, const char *column,
		      const char *text);

/* Writes the details of all entities. The page shows only those that a link has opened. */
void html_details(FILE *out, const struct html_links *links, const struct world_cluster *wc,
		  int64_t now_ms);

/* The same for one service, as the content of a served page. */
void html_details_of_service(FILE *out, const struct world_cluster *wc, const char *service,
			     int64_t now_ms);
