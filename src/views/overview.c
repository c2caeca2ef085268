/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The whole cluster on one screen: what is wrong, the grid of resources and services by node, and as
 * much of the cluster's facts, recent changes and sources as fits. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/text.h"
#include "base/vec.h"
#include "diagnosis/wording/item.h"
#include "diagnosis/wording/login.h"
#include "diagnosis/wording/observations.h"
#include "diagnosis/wording/sentence.h"
#include "model/problem.h"
#include "model/source_title.h"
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
#include "views/matrix_pane.h"
#include "views/overview_problems.h"
#include "views/parts.h"

#define WIDE         150 /* columns from which the panes below the grid stand side by side */
#define FACTS_INDENT 14
#define FACTS_LEAST  2 /* that are worth a pane */
#define FACTS_FIRST  5 /* that come before the rest of a long grid */
#define GRID_LEAST   6 /* lines that are kept for the grid whatever is wrong */
#define GRID_BARE    3 /* the same below a card with observations */
#define GRID_FIRST   18 /* lines of it that come before anything but problems */
#define EVENTS_FIRST 4 /* lines of recent changes that come before the rest of a long grid */

/* What is older is in the view of the events. */
static const struct event_lines lately = {
	.title = "Recent changes",
	.kinds = EVENT_KINDS_ALL & ~EVENT_KIND(EVENT_SOURCE), /* those are holter's own */
	.newer_than_ms = 900000,
};

struct overview {
	struct overview_problems problems;
	struct matrix_pane grid;
	struct table_pane sources;
	struct served_loss loss;
	struct live_incidents *summed; /* the poll that `loss` is of */
	bool has_chosen_grid; /* the user has gone there */
	bool is_grid_shown; /* in the last frame */
};

static void init(void *state)
{
	struct overview *o = state;
	table_pane_init(&o->sources, &sources_table);
	o->is_grid_shown = true;
}

static void done(void *state)
{
	struct overview *o = state;
	overview_problems_done(&o->problems);
	matrix_pane_done(&o->grid);
	table_pane_done(&o->sources);
	live_incidents_unref(o->summed);
}

/* Brings the problems and the grid up to date. */
static void overview_update(struct overview *o, const struct world_cluster *wc, int64_t now_ms)
{
	struct subject problem;
	overview_problems_selected(&o->problems, wc, &problem);
	matrix_pane_update(&o->grid, wc, now_ms);
}

static bool overview_has_grid(const struct overview *o)
{
	return o->is_grid_shown && matrix_layout_height(&o->grid.matrix) > 0;
}

/* Where nothing is wrong, the grid has the selection. */
static bool overview_is_in_grid(const struct overview *o)
{
	return overview_has_grid(o) && (o->has_chosen_grid || o->problems.count == 0);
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

static void overview_draw_grid(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
			       struct surface *surface, struct rect rect)
{
	o->is_grid_shown = rect.height > 0;
	if (overview_has_grid(o))
		matrix_pane_draw(&o->grid, wc, now_ms, surface, rect, overview_is_in_grid(o));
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

/* Leaves at most `most` facts. The first to go are the healthy ones that the grid repeats. */
static size_t overview_choose_facts(struct fact *facts, size_t count, size_t most)
{
	size_t kept = 0;
	for (size_t i = 0; i < count; i++) {
		const bool is_spare = facts[i].is_summary && facts[i].mark <= MARK_OFF;
		if (!is_spare || kept + count - i <= most)
			facts[kept++] = facts[i];
	}
	return MIN(kept, most);
}

static int draw_facts(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
		      struct surface *surface, struct rect rect, size_t most)
{
	struct fact facts[FACTS_MAX];
	struct arena *arena = arena_new();
	if (overview_problems_note_poll(&o->summed, wc->problems))
		o->loss = facts_sum_loss(wc);
	const size_t count =
		overview_choose_facts(facts, facts_make_with_loss(wc, o->loss, arena, facts), most);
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

static int least(int a, int b)
{
	return a < b ? a : b;
}

static int most(int a, int b)
{
	return a > b ? a : b;
}

/* What the selected row is about: of a problem the thing that has it, if any, since all else stands with the problem. */
static void find_selected(struct overview *o, const struct world_cluster *wc, struct subject *out)
{
	struct vec things = { 0 };
	if (overview_is_in_grid(o)) {
		*out = matrix_pane_subject(&o->grid, wc);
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
	find_selected(o, wc, &subject);
	details_below(&subject, wc, now_ms, surface, rect);
	/* It has signs and commands of the problems once more. */
	surface_repaint(surface, rect, ROLE_CRITICAL, ROLE_CRITICAL_TEXT);
	surface_repaint(surface, rect, ROLE_COMMAND, ROLE_KEY);
	if (!overview_is_in_grid(o)) /* green would deny the problem */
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
		table_pane_draw(&o->sources, wc, now_ms, surface,
				parts_section(surface, take(rect, lines, 1), "Sources"), false);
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

/* The height at which the grid shows its most urgent rows, and a fold for the rest. */
static int overview_grid_height(const struct matrix *matrix, size_t rows)
{
	const size_t needed = (size_t)matrix_layout_header_height(matrix) + rows + 1;
	return (int)MIN(needed, (size_t)matrix_layout_height(matrix));
}

static int overview_critical_height(const struct matrix *matrix)
{
	const size_t rows = matrix->tally.marks[MARK_CRITICAL];
	return rows == 0 ? 0 : overview_grid_height(matrix, rows);
}

/* Takes the lines of the problems. Their cards are shortened for the grid's broken rows. */
static void overview_draw_problems(struct overview *o, const struct world_cluster *wc,
				   int64_t now_ms, struct surface *surface, struct rect *rect)
{
	const struct matrix *matrix = &o->grid.matrix;
	if (o->problems.count == 0) /* the headline says so */
		return;
	const int grid = matrix_layout_height(matrix);
	const int critical = overview_critical_height(matrix);
	const int urgent =
		most(overview_grid_height(matrix, MIN(matrix->urgent_rows, GRID_FIRST)), critical);
	struct rect place = *rect;
	const struct problem *first = item_first(wc->problems).cause;
	const bool has_observed =
		first != NULL && (observations_has_quote(first) || first->difference_count > 0);
	place.height = most(rect->height - least(grid, has_observed ? GRID_BARE : GRID_LEAST),
			    rect->height / 2 + 2);
	o->problems.idle = overview_is_in_grid(o);
	o->problems.reserved = most(urgent - (rect->height - place.height), 0);
	const int lines = overview_problems_draw(&o->problems, wc, now_ms, surface, place);
	take(rect, lines, 0);
	/* The bottom of a frame is gap enough. */
	const bool ends_in_frame = o->problems.framed && o->problems.count == 1;
	if (!ends_in_frame && rect->height > urgent)
		take(rect, 1, 0);
}

/* `kept` lines stay for the recent changes. */
static void overview_draw_stacked(struct overview *o, const struct world_cluster *wc,
				  int64_t now_ms, struct surface *surface, struct rect rect,
				  int kept)
{
	const struct rect others = rect;
	const int facts = most(rect.height - 1 - kept, least(rect.height - 1, FACTS_FIRST));
	if (facts >= FACTS_LEAST) {
		const struct rect inside = parts_section(surface, rect, "Cluster");
		take(&rect, 1 + draw_facts(o, wc, now_ms, surface, inside, (size_t)facts), 1);
	}
	draw_changes(wc, now_ms, surface, &rect);
	quieten(o, wc, surface, others);
	draw_selected(o, wc, now_ms, surface, rect);
}

/* The facts and sources are at the left, and the changes and the selected row at the right. */
static void overview_draw_beside(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
				 struct surface *surface, struct rect rect)
{
	struct rect left = { rect.x, rect.y, rect.width / 2, rect.height };
	struct rect right = { left.x + left.width + SPACE_BESIDE, rect.y,
			      rect.width - left.width - SPACE_BESIDE, rect.height };
	const struct rect facts = parts_section(surface, left, "Cluster");
	take(&left, 1 + draw_facts(o, wc, now_ms, surface, facts, (size_t)facts.height), 1);
	draw_sources(o, wc, now_ms, surface, &left);
	draw_changes(wc, now_ms, surface, &right);
	quieten(o, wc, surface, rect);
	draw_selected(o, wc, now_ms, surface, right);
	surface_vline(surface, rect, left.x + left.width + 1, rect.y, rect.height, ROLE_BORDER);
}

static void overview_draw_panes(struct overview *o, const struct world_cluster *wc, int64_t now_ms,
				struct surface *surface, struct rect rect)
{
	overview_draw_problems(o, wc, now_ms, surface, &rect);
	const int grid = matrix_layout_height(&o->grid.matrix);
	const int events = least(event_lines_height(&lately, wc, now_ms), EVENTS_FIRST);
	const int kept = events > 0 ? events + 1 : 0;
	const int first = most(GRID_FIRST, overview_critical_height(&o->grid.matrix));
	int lines = least(grid, most(first, rect.height - kept - FACTS_FIRST - 2));
	if (rect.height - lines < FACTS_LEAST + 1) /* too few for any other pane */
		lines = least(grid, rect.height);
	overview_draw_grid(o, wc, now_ms, surface, take(&rect, lines, lines > 0));
	if (rect.width >= WIDE && rect.height > FACTS_LEAST)
		overview_draw_beside(o, wc, now_ms, surface, rect);
	else
		overview_draw_stacked(o, wc, now_ms, surface, rect, kept);
}

/* The sources' own errors would only be its symptoms. */
static void overview_add_sole_cause(struct page *page, const struct world_cluster *wc,
				    const struct problem *cause)
{
	struct arena *arena = arena_new();
	const struct login_gap gap = login_find_gap(wc->problems, arena);
	const struct statement said =
		cause->is_barred ? login_statement(&gap, arena) : cause->statement;
	page_add(page, ROLE_TEXT, 0, sentence_rest(&said, arena));
	if (cause->id == PROBLEM_CLUSTER_UNREACHABLE && !cause->is_barred) {
		page_gap(page);
		page_add(page, ROLE_TEXT, 0,
			 "Retrying. Check the host names, and that ssh works from here.");
	}
	arena_free(arena);
}

/* Why nothing has answered yet, each reason whole, and what to do. */
static void add_failures(struct page *page, const struct world_cluster *wc)
{
	size_t awaited = 0;
	size_t failed = 0;
	bool is_remote = false;
	for (size_t i = 0; i < wc->snapshot->source_count; i++) {
		const struct snapshot_source *source = &wc->snapshot->sources[i];
		is_remote |= source->host != NULL;
		awaited += source->status.state == FETCH_NEVER;
		if (source->status.state != FETCH_FAILED)
			continue;
		page_addf(page, ROLE_CRITICAL_TEXT, 0, "holter cannot read %s: %s",
			  SOURCE_TITLE(source->name), source->status.reason);
		failed++;
	}
	if (failed > 0)
		page_gap(page);
	if (awaited > 0 || failed == 0)
		page_add(page, ROLE_TEXT, 0, "Waiting for the first responses.");
	else if (is_remote)
		page_add(page, ROLE_TEXT, 0, "Retrying. \"holter doctor\" checks access.");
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
	const struct problem *cause = wc == NULL ? NULL : verdict_sole_cause(wc);
	page_begin(&page, rect.width);
	if (wc == NULL || !snapshot_has_source(wc->snapshot)) {
		page_add(&page, ROLE_WARNING, 0,
			 "No Pacemaker, corosync or HAProxy found on this host.");
		page_gap(&page);
		page_add(&page, ROLE_TEXT, 0, VERDICT_NO_SOURCE);
	} else if (cause != NULL) {
		overview_add_sole_cause(&page, wc, cause);
	} else {
		add_failures(&page, wc);
	}
	rect.y++;
	rect.height--;
	page_draw(&page, surface, rect);
	take(&rect, (int)page.count, 1);
	page_done(&page);
	if (wc != NULL && wc->snapshot->source_count > 0 && cause == NULL)
		table_pane_draw(&o->sources, wc, now_ms, surface, rect, false);
}

static void draw(const struct world *world, void *state, struct surface *surface, struct rect rect)
{
	struct overview *o = state;
	const struct world_cluster *wc = view_cluster(world);
	bool empty = world_joined(wc) == NULL ||
		     (wc->cluster->pacemaker == NULL && wc->cluster->corosync == NULL &&
		      wc->cluster->proxy_count == 0 && !snapshot_is_haproxy_only(wc->snapshot));
	if (!empty)
		overview_update(o, wc, world->now_ms);
	if (!empty && world->past != NULL)
		take(&rect, event_lines_before(wc, world, surface, rect), 0);
	if (empty)
		draw_reading(o, wc, world->now_ms, surface, rect);
	else
		overview_draw_panes(o, wc, world->now_ms, surface, rect);
}

static enum view_result click(struct overview *o, const struct world_cluster *wc,
			      const struct key *key)
{
	const bool was_in_grid = overview_is_in_grid(o);
	enum view_result result = overview_problems_key(&o->problems, wc, key);
	const bool is_in_grid = result == VIEW_IGNORED;
	if (is_in_grid && overview_has_grid(o))
		result = matrix_pane_key(&o->grid, key);
	if (result == VIEW_IGNORED)
		return result;
	o->has_chosen_grid = is_in_grid;
	return is_in_grid == was_in_grid ? result : VIEW_DONE;
}

/* The selection goes from the last problem to the grid's header, and back. */
static bool cross(struct overview *o, const struct world_cluster *wc, const struct key *key)
{
	const bool down = key->kind == KEY_ARROW_DOWN || key_binding(key) == BINDING_DOWN;
	const bool up = key->kind == KEY_ARROW_UP || key_binding(key) == BINDING_UP;
	if (o->problems.count == 0 || !overview_has_grid(o))
		return false;
	if (down && !o->has_chosen_grid && o->problems.list.cursor + 1 >= o->problems.count)
		matrix_pane_key(&o->grid, &(struct key){ .kind = KEY_FIRST });
	else if (up && o->has_chosen_grid && o->grid.list.cursor == 0)
		overview_problems_key(&o->problems, wc, &(struct key){ .kind = KEY_LAST });
	else
		return false;
	o->has_chosen_grid = down;
	return true;
}

static enum view_result key(const struct world *world, void *state, const struct key *key)
{
	struct overview *o = state;
	const struct world_cluster *wc = view_cluster(world);
	if (wc == NULL)
		return VIEW_IGNORED;
	overview_update(o, wc, world->now_ms);
	if (key->kind == KEY_MOUSE_CLICK)
		return click(o, wc, key);
	if (cross(o, wc, key))
		return VIEW_DONE;
	if (overview_is_in_grid(o) && matrix_pane_key(&o->grid, key) != VIEW_IGNORED)
		return VIEW_DONE;
	return overview_problems_key(&o->problems, wc, key);
}

static void selected(const struct world *world, void *state, struct subject *out)
{
	struct overview *o = state;
	const struct world_cluster *wc = view_cluster(world);
	*out = (struct subject){ .kind = SUBJECT_NONE };
	if (wc == NULL)
		return;
	matrix_pane_update(&o->grid, wc, world->now_ms);
	overview_problems_selected(&o->problems, wc, out);
	if (overview_is_in_grid(o))
		*out = matrix_pane_subject(&o->grid, wc);
}

static const struct view_key keys[] = {
	{ BINDING_DOWN, "next row",
	  "Selects the next problem and shows its impact, reason and next command. After the "
	  "last problem, moves into the grid. There, the left and right arrow keys select a node, "
	  "a cell or a row's name, and show the next view at its edges.",
	  NULL },
	{ BINDING_UNFOLD, NULL,
	  "Expands the selected line into its problems and their effects; - collapses it.", NULL },
};

const struct view overview_view = {
	.name = "overview",
	.title = "Overview",
	.digit = '1',
	.help = "Problems, and a grid of resources and services by node, with their last 30 "
		"minutes.",
	.keys = keys,
	.key_count = sizeof(keys) / sizeof(keys[0]),
	.state_size = sizeof(struct overview),
	.init = init,
	.draw = draw,
	.key = key,
	.selected = selected,
	.done = done,
};
