/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/cycle.h"

#include "report/tables/verdict.h"

static bool is_wanted(const struct cycle_scene *scene, size_t page, size_t cluster)
{
	const struct picture picture = { scene->world, cluster, scene->arena, scene->ascii,
					 scene->matrix };
	const struct wall_page *p = wall_pages[page];
	return p->is_wanted(p, &picture, scene->place(scene->user, &picture, p));
}

/* The page of all clusters where that has a turn, or wall_page_count. */
static size_t page_of_all(const struct cycle_scene *scene)
{
	size_t page = 0;
	while (page < wall_page_count && !(wall_pages[page]->of_all && is_wanted(scene, page, 0)))
		page++;
	return page;
}

/* The first page of a cluster from `page` on that has a turn, or wall_page_count. */
static size_t page_from(const struct cycle_scene *scene, size_t cluster, size_t page)
{
	while (page < wall_page_count &&
	       (wall_pages[page]->of_all || !is_wanted(scene, page, cluster)))
		page++;
	return page;
}

/* The last one before `page`, or wall_page_count. */
static size_t page_before(const struct cycle_scene *scene, size_t cluster, size_t page)
{
	while (page-- > 0) {
		if (!wall_pages[page]->of_all && is_wanted(scene, page, cluster))
			return page;
	}
	return wall_page_count;
}

static bool has_turn(const struct cycle_scene *scene, size_t cluster)
{
	const struct world_cluster *wc = &scene->world->clusters[cluster];
	return scene->world->count <= CYCLE_MANY || verdict_mark(wc) >= MARK_UNKNOWN;
}

/* The cluster from this one on, in either direction, that has a turn; the world's count where none has. */
static size_t cluster_from(const struct cycle_scene *scene, size_t cluster, bool forward)
{
	size_t count = scene->world->count;
	for (size_t i = 0; i < count; i++) {
		size_t at = (cluster + (forward ? i : count - i)) % count;
		if (has_turn(scene, at))
			return at;
	}
	return count;
}

static void go(struct cycle *cycle, size_t page, size_t cluster, int64_t now_ms)
{
	cycle->page = page;
	cycle->cluster = cluster;
	cycle->since_ms = now_ms;
}

void cycle_show(struct cycle *cycle, const struct cycle_scene *scene, size_t cluster,
		int64_t now_ms)
{
	go(cycle, page_from(scene, cluster, 0), cluster, now_ms);
}

void cycle_begin(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms)
{
	size_t all = page_of_all(scene);
	go(cycle, all < wall_page_count ? all : page_from(scene, 0, 0), 0, now_ms);
}

static void show_last(struct cycle *cycle, const struct cycle_scene *scene, size_t cluster,
		      int64_t now_ms)
{
	go(cycle, page_before(scene, cluster, wall_page_count), cluster, now_ms);
}

/* From the last page of a cluster to the next one, or to the page of all. */
static void leave_forward(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms)
{
	size_t all = page_of_all(scene);
	size_t count = scene->world->count;
	size_t next = cluster_from(scene, (cycle->cluster + 1) % count, true);
	bool round = next <= cycle->cluster || next == count;
	if (next == count)
		next = 0;
	if (all < wall_page_count && (count > CYCLE_FEW || round))
		go(cycle, all, next, now_ms);
	else
		cycle_show(cycle, scene, next, now_ms);
}

static void leave_backward(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms)
{
	size_t all = page_of_all(scene);
	size_t count = scene->world->count;
	if (all < wall_page_count && (count > CYCLE_FEW || cycle->cluster == 0))
		go(cycle, all, cycle->cluster, now_ms);
	else
		show_last(cycle, scene, (cycle->cluster + count - 1) % count, now_ms);
}

/* From the page of all to that of a cluster; it stays where none has a turn. */
static void enter(struct cycle *cycle, const struct cycle_scene *scene, bool forward,
		  int64_t now_ms)
{
	size_t count = scene->world->count;
	size_t from = forward ? cycle->cluster : (cycle->cluster + count - 1) % count;
	size_t cluster = cluster_from(scene, from, forward);
	if (cluster == count)
		cycle->since_ms = now_ms;
	else if (forward)
		cycle_show(cycle, scene, cluster, now_ms);
	else
		show_last(cycle, scene, cluster, now_ms);
}

void cycle_step(struct cycle *cycle, const struct cycle_scene *scene, bool forward, int64_t now_ms)
{
	if (scene->world->count == 0)
		return;
	if (wall_pages[cycle->page]->of_all) {
		enter(cycle, scene, forward, now_ms);
		return;
	}
	size_t page = forward ? page_from(scene, cycle->cluster, cycle->page + 1)
			      : page_before(scene, cycle->cluster, cycle->page);
	if (page < wall_page_count)
		go(cycle, page, cycle->cluster, now_ms);
	else if (forward)
		leave_forward(cycle, scene, now_ms);
	else
		leave_backward(cycle, scene, now_ms);
}

void cycle_step_cluster(struct cycle *cycle, const struct cycle_scene *scene, bool forward,
			int64_t now_ms)
{
	size_t count = scene->world->count;
	if (count == 0)
		return;
	bool of_all = wall_pages[cycle->page]->of_all;
	size_t next = forward ? cycle->cluster + (of_all ? 0 : 1) : cycle->cluster + count - 1;
	cycle_show(cycle, scene, next % count, now_ms);
}

void cycle_tick(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms)
{
	if (cycle->cluster >= scene->world->count)
		cycle->cluster = 0;
	if (!is_wanted(scene, cycle->page, cycle->cluster))
		cycle->page = page_from(scene, cycle->cluster, 0);
	if (cycle_left_ms(cycle, now_ms) == 0)
		cycle_step(cycle, scene, true, now_ms);
}

int64_t cycle_left_ms(const struct cycle *cycle, int64_t now_ms)
{
	if (cycle->paused || cycle->page_ms <= 0)
		return -1;
	int64_t left = cycle->since_ms + cycle->page_ms - now_ms;
	return left > 0 ? left : 0;
}

size_t cycle_turn(const struct cycle *cycle, const struct cycle_scene *scene, size_t *count)
{
	size_t turn = 1;
	*count = 0;
	for (size_t page = 0; page < wall_page_count; page++) {
		if (wall_pages[page]->of_all || !is_wanted(scene, page, cycle->cluster))
			continue;
		++*count;
		if (page == cycle->page)
			turn = *count;
	}
	return turn;
}
