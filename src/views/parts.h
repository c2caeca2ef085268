/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What several views draw alike. */

#pragma once

#include "base/arena.h"
#include "model/series.h"
#include "ui/chrome.h"
#include "views/view.h"

struct arena;
struct node_service;

/* Says why there is nothing to see: the source is off, failed, or is being read. `wc` may be NULL. */
void parts_missing(const struct world_cluster *wc, enum section_kind kind, struct surface *surface,
		   struct rect rect);

/* Hands a key to a view's table. */
enum view_result parts_table_key(const struct world *world, struct table_pane *pane,
				 const struct key *key);

/* `key`, `pane` and `done` of a view whose state is one table pane. */
enum view_result parts_pane_key(const struct world *world, void *state, const struct key *key);
struct table_pane *parts_pane(void *state);
void parts_pane_done(void *state);

/* `key`, `page` and `done` of a view whose state begins with a page: its text. */
enum view_result parts_text_key(const struct world *world, void *state, const struct key *key);
struct page *parts_text(void *state);
void parts_text_done(void *state);

/* The state of a view with several tables: one has the focus. */
#define PARTS_PANES_MAX 3
struct parts_panes {
	struct table_pane items[PARTS_PANES_MAX];
	size_t count;
	size_t focus;
};

/* Begins with these tables, of which the first has the focus. */
void parts_panes_init(struct parts_panes *panes, const struct table *const *shown, size_t count);

/* `pane`, `pane_at`, `focus` and `done` of such a view; and `key` where it shows one of two tables, and BINDING_BY_NODE the
 * other. */
struct table_pane *parts_panes_focused(void *state);
struct table_pane *parts_panes_at(void *state, size_t index);
void parts_panes_focus(void *state, size_t index);
void parts_panes_done(void *state);
enum view_result parts_panes_key(const struct world *world, void *state, const struct key *key);

/* Draws a page that does not scroll, and that it goes on where it does. */
void parts_page(struct page *page, struct surface *surface, struct rect rect);

/* Lines from which the page of an entity is worth its place. */
#define PARTS_DETAILS_LEAST 9

/* The place of a view's table: all of the rectangle, or its first lines where all rows need so few that there is room
 * for the page of the selected one. The second leaves that room at the right where the rows are many and the terminal
 * is wide. */
struct rect parts_table_place(struct table_pane *pane, const struct world_cluster *wc,
			      int64_t now_ms, struct rect rect);
struct rect parts_table_place_wide(struct table_pane *pane, const struct world_cluster *wc,
				   int64_t now_ms, struct rect rect);

/* A pane's title with a line to the end of the rectangle's first line. Returns what is left below it. */
struct rect parts_section(struct surface *surface, struct rect rect, const char *title);

/* Gives a frame the sources of a cluster, each with its age. Texts live in the arena. */
void parts_sources(const struct world_cluster *wc, int64_t now_ms, struct arena *arena,
		   struct chrome *chrome);

/* The servers on a node, each once: uint32_t indices into cluster.merged.rows. The caller frees the vec. */
struct vec parts_node_servers(const struct cluster *cluster, const struct cluster_node *node);

/* Shows the load of a cluster in space that would be empty: sessions that are near their limit, and a graph of
 * HAProxy's sessions. */

/* Draws as much as fits. Returns the lines that it took, with an empty one at the end; 0: there is nothing to show, or no room. */
int load_draw(const struct world_cluster *wc, struct surface *surface, struct rect rect);

/* The traffic of one row of HAProxy: what went through it lately, what it answered, how its check goes. */

/* A row of HAProxy, or the sum of its copies. */
struct traffic_source {
	size_t proxy; /* index into cluster.proxies; of a sum, the copy that is shown */
	const struct merged_row *merged; /* NULL: only that row */
};

void haproxy_traffic_draw(const struct world_cluster *wc, struct traffic_source source,
			  struct surface *surface, struct rect rect);

/* Its recent readings of HAP_SCUR or HAP_RATE. */
struct series haproxy_traffic_series(const struct world_cluster *wc, struct traffic_source source,
				     enum hap_number number);

/* The end of the log of the unit or container behind a server of HAProxy, as a page. */
struct logs_service {
	const struct node_service *service;
	const struct snapshot_source *node; /* the node that has reported it */
};

/* Finds the service behind a server, or behind the first server that a problem or an event is about. False if none is
 * known. */
bool logs_service_find(const struct world_cluster *wc, const struct subject *subject,
		       struct logs_service *out);

/* Writes the questions that the page needs answered to `needs`, and returns how many. `arena` holds `question`, the last one. */
size_t logs_service_need(const struct logs_service *service, const char **question,
			 struct arena **arena, struct need *needs);

void logs_service_draw(const struct logs_service *service, const struct subject *subject,
		       const struct world_cluster *wc, struct page *page, struct surface *surface,
		       struct rect rect);

/* logs_observed.c: adds the observations of a problem or an incident. False if it has none. */
bool logs_observed_add(const struct world_cluster *wc, const struct subject *subject,
		       struct page *page);

/* "node ctl1", but only "problem" for a subject whose key is no name. Returns a constant or `out`. */
const char *parts_subject_title(const struct subject *subject, char *out, size_t size);
