/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The nodes in all layers; below them what is wrong with the one that is selected, and what runs on it. */

#include <inttypes.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/short_names.h"
#include "base/text.h"
#include "model/action_note.h"
#include "model/bundle.h"
#include "model/merged.h"
#include "report/tables/list.h"
#include "report/tables/words.h"
#include "ui/page.h"
#include "views/details.h"
#include "views/list.h"
#include "views/parts.h"

#define DETAIL_MIN   6 /* lines that the lower pane needs to be worth its place */
#define HIGH         40 /* lines from which the upper one gets more of them */
#define PAGE_FROM    30 /* lines from which the whole page of the selected node has room */
#define PROBLEMS_MAX 3 /* the page of the node has all */
#define LABEL_INDENT 2
#define TEXT_INDENT  14

static void init(void *state)
{
	table_pane_init(state, &nodes_table);
}

static void add_list(struct page *page, const char *label, const struct bytes *text)
{
	if (text->len > 0)
		page_pair(page, ROLE_DIM, LABEL_INDENT, label, ROLE_TEXT, TEXT_INDENT, text->data);
}

static void append_word(struct bytes *text, const char *word)
{
	bytes_join(text, ", ", "%s", word);
}

/* Each leaf on the node, with its role where that says more than Started. On one that is UNCLEAN nobody knows what runs. */
static void add_resources(struct page *page, const struct cluster *cluster,
			  const struct cluster_node *node)
{
	struct bytes running = { 0 };
	struct bytes unknown = { 0 };
	struct bytes failed = { 0 };
	for (size_t i = 0; i < node->instances; i++) {
		const size_t leaf =
			bundle_shown_leaf(cluster, cluster->placed[node->first_placed + i]);
		if (leaf == CLUSTER_NONE)
			continue;
		const struct cluster_resource *resource = &cluster->resources[leaf];
		const struct pcmk_resource *r = resource->pcmk;
		struct bytes *list = r->failed == TRI_TRUE  ? &failed
				     : resource->on_unclean ? &unknown
							    : &running;
		append_word(list, r->id);
		if (r->role != PCMK_ROLE_STARTED && r->role != PCMK_ROLE_UNKNOWN)
			bytes_printf(list, " (%s)", pcmk_role_name(r->role));
	}
	if (failed.len > 0)
		page_pair(page, ROLE_CRITICAL_TEXT, LABEL_INDENT, "FAILED", ROLE_CRITICAL_TEXT,
			  TEXT_INDENT, failed.data);
	if (unknown.len > 0)
		page_pair(page, role_of_mark(MARK_UNKNOWN), LABEL_INDENT, "was running",
			  role_of_mark(MARK_UNKNOWN), TEXT_INDENT, unknown.data);
	add_list(page, "running", &running);
	bytes_done(&running);
	bytes_done(&unknown);
	bytes_done(&failed);
}

static void add_servers(struct page *page, const struct world_cluster *wc,
			const struct cluster_node *node)
{
	const struct cluster *cluster = wc->cluster;
	struct bytes up = { 0 };
	struct bytes other = { 0 };
	struct bytes standby = { 0 };
	struct vec servers = parts_node_servers(cluster, node);
	VEC_FOREACH (const uint32_t, row, &servers) {
		const struct cluster_proxy *server =
			&cluster->proxies[cluster->merged.rows[*row].worst];
		const struct hap_row *r = server->row;
		if (r->state == HAP_STATE_UP)
			append_word(&up, r->proxy);
		else if (merged_server_use(server) == SERVER_STANDBY)
			append_word(&standby, r->proxy);
		else
			bytes_join(&other, ", ", "%s/%s %s", r->proxy, r->name,
				   text_or(r->status, "?"));
	}
	if (other.len > 0)
		page_pair(page, ROLE_WARNING, LABEL_INDENT, "not up", ROLE_WARNING, TEXT_INDENT,
			  other.data);
	add_list(page, words_node_is_outdated(wc, node) ? "UP (stale)" : "servers up", &up);
	add_list(page, "standby in", &standby);
	vec_done(&servers);
	bytes_done(&standby);
	bytes_done(&up);
	bytes_done(&other);
}

static void add_links(struct page *page, const struct cluster_node *node)
{
	struct bytes text = { 0 };
	if (node->coro == NULL)
		return;
	for (size_t i = 0; i < node->coro->link_count; i++) {
		const struct coro_link *link = &node->coro->links[i];
		bytes_join(&text, ", ", "link %d %s", (int)link->id,
			   link->connected == TRI_TRUE    ? "connected"
			   : link->connected == TRI_FALSE ? "DISCONNECTED"
							  : "unknown");
		/* Of a link that is down it is what was measured before. */
		if (link->connected == TRI_TRUE && link->latency_us >= 0)
			bytes_printf(&text, " (%" PRId64 "us)", link->latency_us);
	}
	add_list(page, "links", &text);
	bytes_done(&text);
}

static void add_attributes(struct page *page, const struct cluster_node *node)
{
	struct bytes text = { 0 };
	if (node->pcmk == NULL)
		return;
	for (size_t i = 0; i < node->pcmk->attribute_count; i++) {
		const struct pcmk_attribute *a = &node->pcmk->attributes[i];
		if (action_note_is_attribute(a->name))
			continue;
		bytes_join(&text, ", ", "%s=%s", a->name, text_or(a->value, ""));
	}
	struct short_names *names = short_names_suspend();
	add_list(page, "attributes", &text);
	short_names_resume(names);
	bytes_done(&text);
}

/* What is wrong with the node itself, the gravest first. */
static void add_problems(struct page *page, const struct problems *problems, const char *node)
{
	size_t shown = 0;
	for (size_t i = 0; problems != NULL && i < problems->count && shown < PROBLEMS_MAX; i++) {
		const struct problem *problem = &problems->items[i];
		struct bytes text = { 0 };
		if (!subject_thing_is(&problem->about, ENTITY_NODE, node))
			continue;
		bytes_append_string(&text, problem->text);
		page_pair(page, ROLE_DIM, LABEL_INDENT, shown++ == 0 ? "problems" : "",
			  role_of_severity(problem->severity), TEXT_INDENT, text.data);
		bytes_done(&text);
	}
}

static void draw_detail(const struct world_cluster *wc, const struct cluster_node *node,
			struct surface *surface, struct rect rect)
{
	const struct cluster *cluster = wc->cluster;
	struct page page = { 0 };
	struct bytes addresses = { 0 };
	page_begin(&page, rect.width);
	add_problems(&page, wc->problems, node->name);
	add_resources(&page, cluster, node);
	add_servers(&page, wc, node);
	add_links(&page, node);
	for (size_t i = 0; i < node->address_count; i++)
		append_word(&addresses, node->addresses[i]);
	add_list(&page, "addresses", &addresses);
	add_attributes(&page, node);
	if (page.count == 0)
		page_add(&page, ROLE_DIM, LABEL_INDENT, "No information about this node.");
	parts_page(&page, surface, parts_section(surface, rect, node->name));
	bytes_done(&addresses);
	page_done(&page);
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct table_pane *pane = state;
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL || wc->cluster->node_count == 0) {
		parts_missing(wc, SECTION_PACEMAKER, surface, rect);
		return;
	}
	struct rect upper = parts_table_place_wide(pane, wc, world->now_ms, rect);
	bool beside = upper.width < rect.width;
	if (beside || (rect.height >= PAGE_FROM && upper.height < rect.height)) {
		table_pane_draw(pane, wc, world->now_ms, surface, upper, true);
		details_beside(pane, wc, world->now_ms, surface, rect, upper);
		return;
	}
	upper = rect;
	int wanted = table_pane_height(pane, wc, world->now_ms);
	int most = rect.height >= HIGH ? rect.height * 3 / 4 : rect.height * 3 / 5;
	upper.height = wanted < most ? wanted : most;
	struct rect lower = { rect.x, rect.y + upper.height + 1, rect.width,
			      rect.height - upper.height - 1 };
	if (lower.height < DETAIL_MIN)
		upper = rect;
	table_pane_draw(pane, wc, world->now_ms, surface, upper, true);
	size_t row = table_pane_selected(pane);
	if (lower.height < DETAIL_MIN || row == TABLE_ROW_NONE)
		return;
	draw_detail(wc, &wc->cluster->nodes[row], surface, lower);
	if (layer_is_late(wc, LAYER_PACEMAKER, world->now_ms))
		surface_fade(surface, lower);
}

static const struct view_key keys[] = {
	{ BINDING_UNFOLD, NULL, "Also lists the guest nodes of bundle replicas.", NULL },
	{ BINDING_FOLD, NULL, "Hides the bundle replicas again.", NULL },
};

static const char *nodes_key_label(const struct world_cluster *wc, void *state,
				   enum binding binding, UNUSED const char *label)
{
	const struct table_pane *pane = state;
	if (wc->cluster->counts.support.nodes == 0)
		return NULL;
	if (pane->rows.shows_hidden)
		return binding == BINDING_FOLD ? "hide replicas" : NULL;
	return binding == BINDING_UNFOLD ? "replicas" : NULL;
}

const struct view nodes_view = {
	.name = "nodes",
	.title = "Nodes",
	.digit = '2',
	.help = "Each node's state in Pacemaker, corosync and HAProxy, and what is running on it.",
	.keys = keys,
	.key_count = ARRAY_SIZE(keys),
	.state_size = sizeof(struct table_pane),
	.init = init,
	.draw = draw,
	.key = parts_pane_key,
	.key_label = nodes_key_label,
	.pane = parts_pane,
	.done = parts_pane_done,
};
