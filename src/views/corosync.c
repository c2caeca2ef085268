/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Corosync: the quorum's arithmetic in words, the votes, and the links from this node to each other; what each node says
 * of it, what more losses would do and what has changed; below, the page of the selected node. */

#include <inttypes.h>
#include <stdio.h>

#include "base/arena.h"
#include "base/text.h"
#include "report/tables/facts.h"
#include "report/tables/list.h"
#include "report/tables/words.h"
#include "ui/page.h"
#include "views/details.h"
#include "views/event_lines.h"
#include "views/list.h"
#include "views/parts.h"

#define LINKS_MAX    8 /* of knet */
#define NAME_WIDTH   24
#define CELL_WIDTH   34
#define FACTS_INDENT 14
#define WORDS_FROM   17 /* lines */
#define LOSS_INDENT  16
#define WIDE         160 /* columns from which what may happen and what did stand beside what is */
#define PANE_MIN     3 /* lines from which one more pane is worth its place */

static const struct event_lines changes = {
	.title = "Membership and link changes",
	.kinds = EVENT_KIND(EVENT_QUORUM) | EVENT_KIND(EVENT_NODE) | EVENT_KIND(EVENT_FENCING) |
		 EVENT_KIND(EVENT_LINK),
	.newer_than_ms = EVENT_LINES_ANY_AGE,
};

struct corosync_state {
	struct table_pane votes; /* first: the keys are its */
	struct table_pane opinions;
};

static void init(void *state)
{
	struct corosync_state *s = state;
	table_pane_init(&s->votes, &votes_table);
	table_pane_init(&s->opinions, &opinions_table);
}

static void done(void *state)
{
	struct corosync_state *s = state;
	table_pane_done(&s->votes);
	table_pane_done(&s->opinions);
}

static void add_fact(struct page *page, const char *label, const char *text)
{
	if (!text_is_empty(text))
		page_pair(page, ROLE_DIM, 2, label, ROLE_TEXT, FACTS_INDENT, text);
}

static const char *local_name(const struct corosync *c)
{
	for (size_t i = 0; i < c->node_count; i++) {
		if (c->nodes[i].local == TRI_TRUE)
			return c->nodes[i].name;
	}
	return NULL;
}

static struct rect draw_facts(const struct cluster *cluster, struct surface *surface,
			      struct rect rect)
{
	const struct corosync *c = cluster->corosync;
	struct arena *arena = arena_new();
	struct page page = { 0 };
	enum mark mark = MARK_UNKNOWN;
	page_begin(&page, rect.width);
	const char *quorum = facts_quorum(cluster, arena, &mark);
	page_pair(&page, ROLE_DIM, 2, "quorum", ROLE_STRONG, FACTS_INDENT,
		  text_or(quorum, "unknown"));
	/* Where there is room to learn from it. */
	if (rect.height >= WORDS_FROM)
		add_fact(&page, "votes", facts_arithmetic(c, arena));
	add_fact(&page, "cluster", c->cluster_name);
	add_fact(&page, "ring", c->ring_id);
	if (c->transport != NULL || c->provider != NULL)
		add_fact(&page, "transport",
			 arena_printf(arena, "%s%s%s", text_or(c->transport, ""),
				      c->transport != NULL && c->provider != NULL ? ", " : "",
				      text_or(c->provider, "")));
	add_fact(&page, "local node", local_name(c));
	int height = (int)page.count < rect.height ? (int)page.count : rect.height;
	page_draw(&page, surface, (struct rect){ rect.x, rect.y, rect.width, height });
	surface_sign(surface, rect, rect.x, rect.y, mark, false);
	page_done(&page);
	arena_free(arena);
	return (struct rect){ rect.x, rect.y + height + 1, rect.width, rect.height - height - 1 };
}

/* Which links there are, in order. Returns how many. */
static int find_links(const struct corosync *c, int32_t ids[static LINKS_MAX])
{
	int count = 0;
	for (size_t n = 0; n < c->node_count; n++) {
		for (size_t i = 0; i < c->nodes[n].link_count; i++) {
			int32_t id = c->nodes[n].links[i].id;
			int at = 0;
			while (at < count && ids[at] < id)
				at++;
			if ((at < count && ids[at] == id) || count == LINKS_MAX)
				continue;
			for (int j = count; j > at; j--)
				ids[j] = ids[j - 1];
			ids[at] = id;
			count++;
		}
	}
	return count;
}

/* In so many columns: the address, where there is room for it the latency, and then how often the link was down. The
 * latency is of the last answer, so that of a link that is down says nothing any more. */
static void link_words(const struct coro_link *link, const char *word, int columns, char *out,
		       size_t size)
{
	char latency[32] = "";
	char downs[32] = "";
	const char *gap = link->address != NULL ? " " : "";
	const char *address = text_or(link->address, "");
	if (link->connected == TRI_TRUE && link->latency_us >= 0)
		snprintf(latency, sizeof(latency), " %" PRId64 "us", link->latency_us);
	if (link->down_count > 0)
		snprintf(downs, sizeof(downs), ", %" PRId64 " %s", link->down_count,
			 link->down_count == 1 ? "down" : "downs");
	snprintf(out, size, "%s%s%s%s%s", word, latency, gap, address, downs);
	if (text_width(out) > columns)
		snprintf(out, size, "%s%s%s%s", word, latency, gap, address);
	if (text_width(out) > columns)
		snprintf(out, size, "%s%s%s", word, gap, address);
}

static void draw_link(const struct coro_link *link, enum mark mark, struct surface *surface,
		      struct rect cell)
{
	const bool is_down = mark >= MARK_WARNING;
	const char *word = mark == MARK_OK    ? "connected"
			   : is_down          ? "DISCONNECTED"
			   : mark == MARK_OFF ? "disabled"
					      : "unknown";
	char text[256];
	int room = cell.width - 3;
	link_words(link, word, room, text, sizeof(text));
	surface_sign(surface, cell, cell.x, cell.y, mark, false);
	surface_fit(surface, cell, cell.x + 2, cell.y, room,
		    is_down ? role_of_mark(mark) : ROLE_TEXT, text);
}

/* Returns the lines that it took. */
static int draw_links(const struct world_cluster *wc, struct surface *surface, struct rect rect)
{
	const struct cluster *cluster = wc->cluster;
	const struct corosync *c = cluster->corosync;
	int32_t ids[LINKS_MAX];
	int count = find_links(c, ids);
	if (count == 0 || rect.height < 2)
		return 0;
	int name_width = rect.width / 4 < NAME_WIDTH ? rect.width / 4 : NAME_WIDTH;
	int width = (rect.width - name_width - 2) / count;
	if (width > CELL_WIDTH)
		width = CELL_WIDTH;
	surface_text(surface, rect, rect.x + 2, rect.y, -1, ROLE_HEADING, "LINKS TO");
	for (int i = 0; i < count; i++)
		surface_printf(surface, rect, rect.x + 2 + name_width + i * width, rect.y,
			       ROLE_HEADING, "LINK %d", (int)ids[i]);
	int y = rect.y + 1;
	size_t row = 0; /* of links_table */
	for (size_t n = 0; n < c->node_count && y < rect.y + rect.height; n++) {
		const struct coro_node *node = &c->nodes[n];
		if (node->link_count == 0)
			continue;
		char id[32];
		const char *name = corosync_node_name(cluster, node);
		snprintf(id, sizeof(id), "node %" PRId64, node->id);
		surface_fit(surface, rect, rect.x + 2, y, name_width - 1, ROLE_STRONG,
			    text_or(name, id));
		for (size_t i = 0; i < node->link_count; i++, row++) {
			int at = 0;
			while (at < count && ids[at] != node->links[i].id)
				at++;
			struct rect cell = { rect.x + 2 + name_width + at * width, y, width, 1 };
			if (at < count)
				draw_link(&node->links[i], links_table.mark(wc, row), surface,
					  cell);
		}
		y++;
	}
	return y - rect.y;
}

/* What is left below so many lines and a blank one. */
static struct rect rest_below(struct rect rect, int lines)
{
	int taken = lines > 0 ? lines + 1 : 0;
	return (struct rect){ rect.x, rect.y + taken, rect.width, rect.height - taken };
}

/* What more losses would do. Returns the lines that it took. */
static int draw_losses(const struct cluster *cluster, struct surface *surface, struct rect rect)
{
	struct fact facts[LOSSES_MAX];
	int at[LOSSES_MAX];
	struct arena *arena = arena_new();
	struct page page = { 0 };
	size_t count = facts_losses(cluster, arena, facts);
	page_begin(&page, rect.width);
	for (size_t i = 0; i < count; i++) {
		page_pair(&page, ROLE_DIM, 2, facts[i].label, ROLE_TEXT, LOSS_INDENT,
			  facts[i].text);
		at[i] = (int)page.added;
	}
	int lines = count > 0 ? (int)page.count + 1 : 0;
	if (lines > 0 && lines <= rect.height) {
		bool quorate = cluster->corosync->quorate == TRI_TRUE;
		struct rect place = parts_section(
			surface, rect, quorate ? "If more nodes fail" : "If nodes rejoin");
		page_draw(&page, surface, place);
		for (size_t i = 0; i < count; i++)
			surface_sign(surface, place, place.x, place.y + at[i], facts[i].mark,
				     false);
	}
	page_done(&page);
	arena_free(arena);
	return lines <= rect.height ? lines : 0;
}

/* What each node says, where several can be asked. Returns the lines that it took. */
static int draw_opinions(const struct world_cluster *wc, int64_t now_ms, struct table_pane *pane,
			 struct surface *surface, struct rect rect)
{
	if (opinions_table.count(wc) == 0 || rect.height < PANE_MIN)
		return 0;
	int wanted = table_pane_height(pane, wc, now_ms);
	if (wanted < rect.height)
		rect.height = wanted;
	table_pane_draw(pane, wc, now_ms, surface, rect, false);
	return rect.height;
}

/* What is: votes, links, and what each node says of it. Returns what is left below. */
static struct rect draw_state(struct corosync_state *s, const struct world_cluster *wc,
			      int64_t now_ms, struct surface *surface, struct rect rect)
{
	bool late = layer_is_late(wc, LAYER_COROSYNC, now_ms);
	struct rect below = draw_facts(wc->cluster, surface, rect);
	if (late)
		surface_fade(surface,
			     (struct rect){ rect.x, rect.y, rect.width, below.y - rect.y });
	struct rect votes = below;
	int wanted = table_pane_height(&s->votes, wc, now_ms);
	votes.height = wanted < below.height / 2 ? wanted : below.height / 2;
	table_pane_draw(&s->votes, wc, now_ms, surface, votes, true);
	below = rest_below(below, votes.height);
	int links = draw_links(wc, surface, below);
	if (late)
		surface_fade(surface, below); /* opinions are drawn over it: they are others' */
	below = rest_below(below, links);
	return rest_below(below, draw_opinions(wc, now_ms, &s->opinions, surface, below));
}

/* What may happen, and what did. Returns what is left below. */
static struct rect draw_changes(const struct world_cluster *wc, int64_t now_ms,
				struct surface *surface, struct rect rect)
{
	int losses = draw_losses(wc->cluster, surface, rect);
	if (layer_is_late(wc, LAYER_COROSYNC, now_ms))
		surface_fade(surface, (struct rect){ rect.x, rect.y, rect.width, losses });
	rect = rest_below(rect, losses);
	int events = event_lines_height(&changes, wc, now_ms);
	if (events == 0 || rect.height < PANE_MIN)
		return rect;
	struct rect lines = { rect.x, rect.y, rect.width,
			      events < rect.height ? events : rect.height };
	event_lines_draw(&changes, wc, now_ms, surface, lines);
	return rest_below(rect, lines.height);
}

static struct rect draw_beside(struct corosync_state *s, const struct world_cluster *wc,
			       int64_t now_ms, struct surface *surface, struct rect rect)
{
	int width = (rect.width - 3) / 2;
	struct rect left = { rect.x, rect.y, width, rect.height };
	struct rect right = { rect.x + width + 3, rect.y, rect.width - width - 3, rect.height };
	struct rect below_left = draw_state(s, wc, now_ms, surface, left);
	struct rect below_right = draw_changes(wc, now_ms, surface, right);
	int end = below_left.y > below_right.y ? below_left.y : below_right.y;
	for (int y = rect.y; y < end - 1; y++)
		surface_text(surface, rect, rect.x + width + 1, y, 1, ROLE_BORDER, "│");
	return (struct rect){ rect.x, end, rect.width, rect.y + rect.height - end };
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct corosync_state *s = state;
	const struct world_cluster *wc = view_cluster(world);
	if (world_joined(wc) == NULL || wc->cluster->corosync == NULL) {
		parts_missing(wc, SECTION_COROSYNC, surface, rect);
		return;
	}
	struct rect below = rect.width >= WIDE
				    ? draw_beside(s, wc, world->now_ms, surface, rect)
				    : draw_changes(wc, world->now_ms, surface,
						   draw_state(s, wc, world->now_ms, surface, rect));
	/* The line of the details takes the place of a blank one. */
	below.y--;
	below.height++;
	details_beside(&s->votes, wc, world->now_ms, surface, rect,
		       (struct rect){ rect.x, rect.y, rect.width, below.y - rect.y });
}

const struct view corosync_view = {
	.name = "corosync",
	.title = "Corosync",
	.digit = '5',
	.of_pacemaker = true,
	.help = "Quorum, votes, membership and the links between nodes.",
	.state_size = sizeof(struct corosync_state),
	.init = init,
	.draw = draw,
	.key = parts_pane_key,
	.pane = parts_pane,
	.done = done,
};
