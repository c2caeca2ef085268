/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The whole cluster on one screen: what is wrong, what is known at a glance, each node in all layers, the
 * services, the sources. */

#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/problem.h"
#include "report/problems/about.h"
#include "report/tables/facts.h"
#include "report/tables/list.h"
#include "report/tables/verdict.h"
#include "ui/keymap.h"
#include "ui/page.h"
#include "ui/spacing.h"
#include "views/details.h"
#include "views/event_lines.h"
#include "views/list.h"
#include "views/overview_problems.h"
#include "views/parts.h"

#define WIDE           150 /* columns from which panes stand side by side */
#define FACTS_INDENT   14
#define NODES_MIN      5 /* lines that are kept for nodes whatever is wrong */
#define SERVICES_MIN   6 /* the same for services, where something has changed */
#define SERVICES_LEAST 2 /* lines with which its worst row is seen */
#define EVENTS_MIN     3 /* the same for what has changed */
#define FACTS_LEAST    2 /* that are kept below a long problem */
#define PANE_LEAST     2 /* lines of a table with one row */
#define PANE_MIN       6 /* lines from which one more pane is worth its place */

/* What is older is in the view of the events. */
static const struct event_lines lately = {
	.title = "Recent changes",
	.kinds = EVENT_KINDS_ALL,
	.newer_than_ms = 900000,
};

/* What rows can be selected in, in the order in which the selection goes through them. */
enum part { PART_PROBLEMS = 0, PART_NODES, PART_RESOURCES, PART_SERVICES, PART_COUNT };

struct overview {
	struct overview_problems problems;
	enum part chosen; /* where a person has gone */
	enum part focus; /* where the selected row is: elsewhere while there is none */
	bool drawn[PART_COUNT];
	struct table_pane nodes;
	struct table_pane resources;
	struct table_pane services;
	struct table_pane sources;
	/* Whether something is wrong with a resource, of the join at which that was looked at last. */
	bool has_wrong;
	const struct cluster *judged;
	uint64_t judged_seq;
};

static void init(void *state)
{
	struct overview *o = state;
	table_pane_init(&o->nodes, &layers_table);
	table_pane_init(&o->resources, &resources_table);
	table_pane_init(&o->services, &services_table);
	table_pane_init(&o->sources, &sources_table);
}

static void done(void *state)
{
	struct overview *o = state;
	overview_problems_done(&o->problems);
	table_pane_done(&o->nodes);
	table_pane_done(&o->resources);
	table_pane_done(&o->services);
	table_pane_done(&o->sources);
}

static struct table_pane *pane_of(struct overview *o, enum part part)
{
	struct table_pane *const panes[PART_COUNT] = {
		[PART_NODES] = &o->nodes,
		[PART_RESOURCES] = &o->resources,
		[PART_SERVICES] = &o->services,
	};
	return panes[part];
}

/* How many rows a part has on the screen. */
static size_t rows_in(struct overview *o, enum part part)
{
	if (part == PART_PROBLEMS)
		return o->problems.count;
	return o->drawn[part] ? pane_of(o, part)->rows.count : 0;
}

/* The next part with rows, or the one before; the same where there is none. */
static enum part part_beside(struct overview *o, enum part part, int step)
{
	int at = (int)part + step;
	while (at >= 0 && at < PART_COUNT && rows_in(o, (enum part)at) == 0)
		at += step;
	return at < 0 || at >= PART_COUNT ? part : (enum part)at;
}

/* Where nothing is wrong the nodes have the selected row. */
static void settle_focus(struct overview *o)
{
	o->focus = rows_in(o, o->chosen) > 0 ? o->chosen : PART_PROBLEMS;
	if (rows_in(o, o->focus) == 0)
		o->focus = part_beside(o, PART_PROBLEMS, 1);
}

/* Before a frame: what the last one has drawn this one is taken to draw, too, and in any case the nodes. */
static void prepare_focus(struct overview *o, const struct world_cluster *wc, int64_t now_ms)
{
	struct subject problem;
	overview_problems_selected(&o->problems, wc, &problem);
	table_pane_height(&o->nodes, wc, now_ms);
	o->drawn[PART_NODES] = true;
	settle_focus(o);
	o->problems.idle = o->focus != PART_PROBLEMS;
	memset(o->drawn, 0, sizeof(o->drawn));
}

/* The first `height` lines of a rectangle; takes them and a gap away from it. */
static struct rect take(struct rect *rect, int height, int gap)
{
	if (height > rect->height)
		height = rect->height;
	struct rect top = { rect->x, rect->y, rect->width, height };
	rect->y += height + gap;
	rect->height -= height + gap;
	if (rect->height < 0)
		rect->height = 0;
	return top;
}

/* Where a table does not fit, a flat one has its grave rows first, and says which digit shows all. */
static void draw_pane(struct table_pane *pane, bool focus, const struct world_cluster *wc,
		      int64_t now_ms, struct surface *surface, struct rect rect, char digit)
{
	int more = table_pane_height(pane, wc, now_ms) - rect.height;
	bool flat = pane->rows.table->depth == NULL;
	if (rect.height < 2)
		return;
	table_rows_worst_first(&pane->rows, flat && more > 0);
	if (more <= 0 || rect.height == 2) {
		table_pane_draw(pane, wc, now_ms, surface, rect, focus);
		return;
	}
	struct rect rows = { rect.x, rect.y, rect.width, rect.height - 1 };
	table_pane_draw(pane, wc, now_ms, surface, rows, focus);
	surface_printf(surface, rect, rect.x + 2, rect.y + rows.height, ROLE_DIM,
		       flat ? "… and %d more, none worse; press %c for all"
			    : "… and %d more; press %c for all",
		       more + 1, digit);
}

static void draw_part(struct overview *o, enum part part, const struct world_cluster *wc,
		      int64_t now_ms, struct surface *surface, struct rect rect)
{
	static const char digits[PART_COUNT] = {
		[PART_NODES] = '2', [PART_RESOURCES] = '3', [PART_SERVICES] = '4'
	};
	o->drawn[part] = rect.height >= 2;
	draw_pane(pane_of(o, part), part == o->focus, wc, now_ms, surface, rect, digits[part]);
}

/* As many parts of a fact as there is room for; the text if not even the first one fits. */
static const char *fact_within(const struct fact *fact, int width, struct arena *arena)
{
	const char *best = fact->text;
	if (text_width(fact->text) <= width)
		return fact->text;
	for (size_t i = 0; i < fact->end_count; i++) {
		const char *parts = arena_printf(arena, "%.*s…", (int)fact->ends[i], fact->text);
		if (text_width(parts) > width)
			break;
		best = parts;
	}
	return best;
}

/* Columns of the first bytes of a text. */
static int width_of(const char *text, size_t bytes, struct arena *arena)
{
	return text_width(arena_strndup(arena, text, bytes));
}

/* Colours what is wrong in a fact that stands here in `width` columns. */
static void paint_wrong(const struct fact *fact, int width, struct arena *arena,
			struct surface *surface, struct rect place)
{
	int begin = width_of(fact->text, fact->wrong.begin, arena);
	int end = width_of(fact->text, fact->wrong.begin + fact->wrong.len, arena);
	place.width = (end < width ? end : width) - begin;
	place.x += begin;
	if (fact->wrong.len > 0 && place.width > 0)
		surface_paint(surface, place, role_of_mark(fact->mark));
}

static void draw_fact(const struct fact *fact, struct arena *arena, struct surface *surface,
		      struct rect place)
{
	const char *text = fact_within(fact, place.width, arena);
	int width = surface_cut(surface, place, place.x, place.y, place.width,
				fact->mark == MARK_OFF ? ROLE_DIM : ROLE_TEXT, text);
	paint_wrong(fact, width, arena, surface, place);
}

static int draw_facts(const struct world_cluster *wc, int64_t now_ms, struct surface *surface,
		      struct rect rect, size_t most)
{
	struct fact facts[FACTS_MAX];
	struct arena *arena = arena_new();
	size_t count = facts_make_merged(wc, arena, facts);
	if (count > most)
		count = most;
	for (size_t i = 0; i < count; i++) {
		int y = rect.y + (int)i;
		bool calm = facts[i].mark == MARK_OK || facts[i].mark == MARK_OFF;
		bool late = layer_is_late(wc, facts[i].layer, now_ms);
		char old[64];
		surface_sign(surface, rect, rect.x, y, late && calm ? MARK_UNKNOWN : facts[i].mark,
			     false);
		surface_text(surface, rect, rect.x + 2, y, -1, ROLE_DIM, facts[i].label);
		struct rect place = { rect.x + FACTS_INDENT, y, rect.width - FACTS_INDENT, 1 };
		/* What a source said that is gone is not how things are. */
		if (late) {
			int width = surface_printf(
				surface, place, place.x, y, ROLE_TEXT, "%s: ",
				layer_late_words(wc, facts[i].layer, now_ms, old, sizeof(old)));
			place.x += width;
			place.width -= width;
		}
		draw_fact(&facts[i], arena, surface, place);
		if (late)
			surface_fade(surface, (struct rect){ rect.x, y, rect.width, 1 });
	}
	arena_free(arena);
	return (int)count;
}

/* Lines from which a screen has room for all facts. */
#define ALL_FACTS 26

/* How many facts a screen of this height has room for; the first are the ones that change. */
static int facts_for(int height, const struct cluster *cluster)
{
	size_t applications = cluster->application_count;
	if (height < ALL_FACTS)
		return height >= 14 ? 4 : height >= 8 ? 2 : 0;
	return FACTS_MAX - FACTS_APPLICATIONS +
	       (int)(applications < FACTS_APPLICATIONS ? applications : FACTS_APPLICATIONS);
}

static int least(int a, int b)
{
	return a < b ? a : b;
}

static int most(int a, int b)
{
	return a > b ? a : b;
}

/* What the selected row is about: of a problem the thing that has it, if any, since all else stands with the problem. */
static void find_selected(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			  struct subject *out)
{
	struct vec things = { 0 };
	if (o->focus != PART_PROBLEMS) {
		table_pane_subject(pane_of(o, o->focus), wc, now_ms, out);
		return;
	}
	overview_problems_selected(&o->problems, wc, out);
	subjects_about(wc, out, &things);
	*out = things.count > 0 ? *(const struct subject *)things.items
				: (struct subject){ .kind = SUBJECT_NONE };
	/* The page of the whole cluster says what stands here already. */
	if (out->kind == SUBJECT_PROBLEM || out->kind == SUBJECT_INCIDENT ||
	    out->kind == SUBJECT_CLUSTER)
		out->kind = SUBJECT_NONE;
	vec_done(&things);
}

/* The page of the selected row, in a place that would be empty. */
static void draw_selected(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			  struct surface *surface, struct rect rect)
{
	struct subject subject;
	find_selected(o, wc, now_ms, &subject);
	details_below(&subject, wc, now_ms, surface, rect);
	/* It has signs and commands of the problems once more. */
	surface_repaint(surface, rect, ROLE_CRITICAL, ROLE_CRITICAL_TEXT);
	surface_repaint(surface, rect, ROLE_COMMAND, ROLE_KEY);
	if (o->focus == PART_PROBLEMS) /* green would deny the problem */
		surface_repaint(surface, rect, ROLE_OK, ROLE_DIM);
}

/* What has changed lately, and what the cluster carries. */
static void draw_changes(const struct world_cluster *wc, int64_t now_ms, struct surface *surface,
			 struct rect *rect)
{
	int events = least(event_lines_height(&lately, wc, now_ms), rect->height);
	if (events > 0)
		event_lines_draw(&lately, wc, now_ms, surface, take(rect, events, 1));
	take(rect, load_draw(wc, surface, *rect), 0);
}

/* Only where there is room for all: the last line of the screen says already how they are. */
static void draw_sources(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			 struct surface *surface, struct rect *rect)
{
	int lines = table_pane_height(&o->sources, wc, now_ms) + 1;
	if (rect->height >= lines)
		draw_pane(&o->sources, false, wc, now_ms, surface,
			  parts_section(surface, take(rect, lines, 1), "Sources"), '1');
}

/* Lines below the services, of so many for both: what changed, and then what the cluster carries, is worth more than the last of many
 * services. */
static int keep_below(const struct world_cluster *wc, int64_t now_ms, bool ascii, int height)
{
	int events = event_lines_height(&lately, wc, now_ms);
	int kept = events > 0 && height >= SERVICES_MIN + EVENTS_MIN
			   ? least(events, height - SERVICES_MIN) + 1
			   : 0;
	int load = load_height(wc, ascii);
	return height - kept - load >= SERVICES_MIN ? kept + load : kept;
}

/* The problems come first and tell of all this: it has its signs, but none is filled, and beside what is critical the words of a
 * warning are quiet. */
static void quieten(const struct overview *o, const struct world_cluster *wc,
		    struct surface *surface, struct rect rect)
{
	struct rect words = { rect.x + SPACE_SIGN, rect.y, rect.width - SPACE_SIGN, rect.height };
	if (o->problems.count == 0)
		return;
	surface_repaint(surface, rect, ROLE_CRITICAL, ROLE_CRITICAL_TEXT);
	if (wc->problems->verdict == SEVERITY_CRITICAL)
		surface_repaint(surface, words, ROLE_WARNING, ROLE_TEXT);
}

/* Takes the line above a pane of the stacked layout: a rule with its title below problems, and else an empty one. */
static void overview_begin_pane(const struct overview *o, struct surface *surface,
				struct rect *rect, const char *title)
{
	if (o->problems.framed && rect->height > PANE_LEAST)
		parts_section(surface, *rect, title);
	take(rect, 1, 0);
}

static void draw_stacked(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			 struct surface *surface, struct rect rect)
{
	int facts = facts_for(rect.height, wc->cluster);
	int nodes = table_pane_height(&o->nodes, wc, now_ms);
	int kept = facts + 1 + least(nodes, NODES_MIN);
	struct rect problems = rect;
	problems.height = most(rect.height - kept, rect.height / 2 + 2);
	const bool is_tall = rect.height >= ALL_FACTS;
	int services = table_pane_height(&o->services, wc, now_ms);
	bool has_services = services > 1;
	/* Whether services are still up is asked first of all where something is lost. */
	int wanted = is_tall + facts + 1 + nodes - (rect.height - problems.height);
	o->problems.below_least = most(wanted, 0);
	o->problems.below = most(wanted + 1 + (has_services ? SERVICES_LEAST : 0), 0);
	take(&rect, overview_problems_draw(&o->problems, wc, now_ms, surface, problems), 0);
	const struct rect others = rect;
	/* On a small screen, the bottom of the frame is rule enough. */
	if (is_tall || (o->problems.framed && o->problems.count > 1))
		overview_begin_pane(o, surface, &rect, "Cluster");
	/* The table of nodes says more than the last facts. */
	if (o->problems.framed)
		facts = least(facts, most(rect.height - 1 - least(nodes, NODES_MIN), FACTS_LEAST));
	if (facts > 0) {
		take(&rect, draw_facts(wc, now_ms, surface, rect, (size_t)facts), 0);
		overview_begin_pane(o, surface, &rect, "Nodes");
	}

	int room = has_services ? most(rect.height * 3 / 5, NODES_MIN) : rect.height;
	draw_part(o, PART_NODES, wc, now_ms, surface, take(&rect, least(nodes, room), 0));
	const int left = most(rect.height - 1, 0);
	const int lines = least(services, left - keep_below(wc, now_ms, surface->ascii, left));
	if (has_services) {
		overview_begin_pane(o, surface, &rect, "Backends");
		draw_part(o, PART_SERVICES, wc, now_ms, surface, take(&rect, lines, 0));
	}
	take(&rect, 1, 0);
	draw_changes(wc, now_ms, surface, &rect);
	quieten(o, wc, surface, others);
	draw_selected(o, wc, now_ms, surface, rect);
}

/* Whether a resource is marked as wrong, so that a list of those is not empty. Looks at them once for each join. */
static bool has_wrong_resources(struct overview *o, const struct world_cluster *wc)
{
	uint64_t seq = wc->cluster->snapshot->seq;
	if (o->judged != wc->cluster || o->judged_seq != seq)
		o->has_wrong = table_rows_has_wrong(&o->resources.rows, wc);
	o->judged = wc->cluster;
	o->judged_seq = seq;
	return o->has_wrong;
}

/* The tree; of one that does not fit what is wrong. */
static void draw_resources(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			   struct surface *surface, struct rect *rect)
{
	struct table_rows *rows = &o->resources.rows;
	bool fits = wc->cluster->resource_count + 2 <= (size_t)rect->height;
	bool only_wrong = !fits && has_wrong_resources(o, wc);
	if (rows->only_wrong != only_wrong)
		table_rows_only_wrong(rows, only_wrong);
	int lines = least(table_pane_height(&o->resources, wc, now_ms) + 1, rect->height);
	draw_part(o, PART_RESOURCES, wc, now_ms, surface,
		  parts_section(surface, take(rect, lines, 1), "Resources"));
}

/* Problems, nodes, resources. Returns what is left below them. */
static struct rect draw_left(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			     struct surface *surface, struct rect rect)
{
	int nodes = table_pane_height(&o->nodes, wc, now_ms) + 1;
	struct rect problems = rect;
	problems.width -=
		o->problems.count > 0; /* the frame stays clear of the line between the halves */
	problems.height = most(rect.height - nodes - 1, rect.height / 2);
	o->problems.below = o->problems.below_least = 0; /* services stand beside it */
	const int taken = overview_problems_draw(&o->problems, wc, now_ms, surface, problems);
	take(&rect, taken, o->problems.framed && o->problems.count == 1 ? 0 : 1);
	const struct rect others = rect;
	draw_part(o, PART_NODES, wc, now_ms, surface,
		  parts_section(surface, take(&rect, least(nodes, rect.height), 1), "Nodes"));
	if (rect.height >= PANE_MIN && wc->cluster->resource_count > 0)
		draw_resources(o, wc, now_ms, surface, &rect);
	quieten(o, wc, surface, others);
	return rect;
}

/* What is known at a glance, services, sources. Returns what is left below them. */
static struct rect draw_right(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			      struct surface *surface, struct rect rect)
{
	struct rect facts = parts_section(surface, rect, "Cluster");
	take(&rect, 1 + draw_facts(wc, now_ms, surface, facts, FACTS_MAX), 1);
	int sources = least(table_pane_height(&o->sources, wc, now_ms) + 1, rect.height / 3);
	int services =
		least(table_pane_height(&o->services, wc, now_ms) + 1, rect.height - sources - 1);
	if (services > 2)
		draw_part(o, PART_SERVICES, wc, now_ms, surface,
			  parts_section(surface, take(&rect, services, 1), "Backends"));
	draw_changes(wc, now_ms, surface, &rect);
	draw_sources(o, wc, now_ms, surface, &rect);
	return rect;
}

static void draw_beside(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			struct surface *surface, struct rect rect)
{
	struct rect left = { rect.x, rect.y, rect.width / 2 - 2, rect.height };
	struct rect right = { left.x + left.width + 3, rect.y, rect.width - left.width - 3,
			      rect.height };
	struct rect below_left = draw_left(o, wc, now_ms, surface, left);
	struct rect below_right = draw_right(o, wc, now_ms, surface, right);
	quieten(o, wc, surface, right);
	draw_selected(o, wc, now_ms, surface,
		      below_left.height > below_right.height ? below_left : below_right);
	surface_vline(surface, rect, left.x + left.width + 1, rect.y, rect.height, ROLE_BORDER);
}

/* Why nothing has answered yet, each reason whole, and what to do. */
static void add_failures(struct page *page, const struct world_cluster *wc)
{
	size_t awaited = 0;
	size_t failed = 0;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		awaited += source->status.state == FETCH_NEVER;
		if (source->status.state != FETCH_FAILED)
			continue;
		page_addf(page, ROLE_CRITICAL_TEXT, 0, "%s failed: %s", source->name,
			  source->status.reason);
		failed++;
	}
	if (failed > 0)
		page_gap(page);
	if (awaited > 0 || failed == 0)
		page_add(page, ROLE_TEXT, 0, "Waiting for the first responses.");
	else if (!wc->demo)
		page_add(page, ROLE_TEXT, 0,
			 "Retrying. To monitor a remote cluster, use --host=NODE,NODE. "
			 "\"holter doctor\" checks access, and \"holter demo\" needs "
			 "no cluster.");
}

/* Before the first answer: what is asked, or how to name what to ask. */
static void draw_reading(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			 struct surface *surface, struct rect rect)
{
	struct page page = { 0 };
	page_begin(&page, rect.width);
	if (wc == NULL || !snapshot_has_source(wc->snapshot)) {
		page_add(&page, ROLE_WARNING, 0,
			 "No Pacemaker, corosync or HAProxy found on this host.");
		page_gap(&page);
		page_add(&page, ROLE_TEXT, 0, VERDICT_NO_SOURCE);
	} else {
		add_failures(&page, wc);
	}
	rect.y++;
	rect.height--;
	page_draw(&page, surface, rect);
	take(&rect, (int)page.count, 1);
	page_done(&page);
	if (wc != NULL && wc->snapshot->source_count > 0)
		draw_pane(&o->sources, false, wc, now_ms, surface, rect, '1');
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct overview *o = state;
	const struct world_cluster *wc = view_cluster(world);
	bool empty = wc == NULL || wc->cluster == NULL ||
		     (wc->cluster->pacemaker == NULL && wc->cluster->corosync == NULL &&
		      wc->cluster->proxy_count == 0 && !snapshot_is_haproxy_only(wc->snapshot));
	if (!empty)
		prepare_focus(o, wc, world->now_ms);
	if (!empty && world->past != NULL)
		take(&rect, event_lines_before(wc, world, surface, rect), 0);
	if (empty)
		draw_reading(o, wc, world->now_ms, surface, rect);
	else if (rect.width >= WIDE)
		draw_beside(o, wc, world->now_ms, surface, rect);
	else
		draw_stacked(o, wc, world->now_ms, surface, rect);
}

static enum view_result click(struct overview *o, const struct world *world, const struct key *key)
{
	enum view_result result = overview_problems_key(&o->problems, view_cluster(world), key);
	if (result != VIEW_IGNORED)
		o->chosen = PART_PROBLEMS;
	for (int part = PART_NODES; part < PART_COUNT && result == VIEW_IGNORED; part++) {
		struct table_pane *pane = pane_of(o, (enum part)part);
		if (!o->drawn[part] || !table_pane_has(pane, key->x, key->y))
			continue;
		bool before = o->focus == (enum part)part;
		o->chosen = (enum part)part;
		result = parts_table_key(world, pane, key);
		if (!before && result == VIEW_OPEN)
			result = VIEW_DONE; /* it was not selected yet */
	}
	return result;
}

/* The selection leaves a part at its ends. */
static bool cross(struct overview *o, const struct world *world, const struct key *key)
{
	bool down = key->kind == KEY_ARROW_DOWN || key_binding(key) == BINDING_DOWN;
	bool up = key->kind == KEY_ARROW_UP || key_binding(key) == BINDING_UP;
	const struct table_pane *pane = pane_of(o, o->focus);
	size_t at = pane == NULL ? o->problems.list.cursor : pane->list.cursor;
	enum part next = part_beside(o, o->focus, down ? 1 : -1);
	if ((!down || at + 1 < rows_in(o, o->focus)) && (!up || at > 0))
		return false;
	if (next == o->focus)
		return false;
	const struct key end = { .kind = down ? KEY_FIRST : KEY_LAST };
	o->chosen = next;
	if (next == PART_PROBLEMS)
		overview_problems_key(&o->problems, view_cluster(world), &end);
	else
		table_pane_key(pane_of(o, next), view_cluster(world), world->now_ms, &end);
	return true;
}

static enum view_result key(const struct world *world, void *state, const struct key *key)
{
	struct overview *o = state;
	size_t target;
	if (view_cluster(world) == NULL)
		return VIEW_IGNORED;
	if (key->kind == KEY_MOUSE_CLICK)
		return click(o, world, key);
	settle_focus(o);
	if (!list_target(0, 2, 1, key, &target) || o->focus == PART_PROBLEMS)
		return cross(o, world, key)
			       ? VIEW_DONE
			       : overview_problems_key(&o->problems, view_cluster(world), key);
	if (!cross(o, world, key))
		parts_table_key(world, pane_of(o, o->focus), key);
	return VIEW_DONE;
}

static void selected(const struct world *world, void *state, struct subject *out)
{
	struct overview *o = state;
	const struct world_cluster *wc = view_cluster(world);
	*out = (struct subject){ .kind = SUBJECT_NONE };
	if (wc == NULL)
		return;
	settle_focus(o);
	if (o->focus == PART_PROBLEMS)
		overview_problems_selected(&o->problems, wc, out);
	else
		table_pane_subject(pane_of(o, o->focus), wc, world->now_ms, out);
}

static const struct view_key keys[] = {
	{ BINDING_DOWN, "next row",
	  "Selects the next problem and shows its evidence, effects and next command. After the "
	  "last problem, moves on to the nodes and the other tables.",
	  NULL },
	{ BINDING_UNFOLD, NULL,
	  "Expands the selected line into its problems and their effects; - collapses it.", NULL },
};

const struct view overview_view = {
	.name = "overview",
	.title = "Overview",
	.digit = '1',
	.help = "Problems, nodes, backends and sources on one screen.",
	.keys = keys,
	.key_count = sizeof(keys) / sizeof(keys[0]),
	.state_size = sizeof(struct overview),
	.init = init,
	.draw = draw,
	.key = key,
	.selected = selected,
	.done = done,
};
