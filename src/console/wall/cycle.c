/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/cycle.h"

#include "console/wall/state.h"

static bool is_wanted(const struct cycle_scene *scene, size_t page, size_t cluster)
{
	const struct picture picture = { .world = scene->world,
					 .cluster = cluster,
					 .arena = scene->arena,
					 .ascii = scene->ascii,
					 .matrix = scene->matrix };
	return wall_pages[page]->is_wanted(&picture);
}

static enum wall_urgency cycle_urgency(const struct cycle_scene *scene, size_t cluster)
{
	return wall_state_urgency(&scene->world->clusters[cluster], scene->world->now_ms,
				  scene->arena);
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
	return scene->world->count <= CYCLE_MANY || cycle_urgency(scene, cluster) > URGENCY_CALM;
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
	cycle->is_chosen = false;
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

static void cycle_turn_page(struct cycle *cycle, const struct cycle_scene *scene, bool forward,
			    int64_t now_ms)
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

void cycle_step(struct cycle *cycle, const struct cycle_scene *scene, bool forward, int64_t now_ms)
{
	cycle_turn_page(cycle, scene, forward, now_ms);
	cycle->is_chosen = true;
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
	cycle->is_chosen = true;
}

static bool cycle_is_at_front(const struct cycle *cycle, const struct cycle_scene *scene)
{
	return cycle->page == page_from(scene, cycle->cluster, 0);
}

/* The clusters that share the highest urgency. */
struct cycle_urgent {
	enum wall_urgency urgency;
	size_t count;
	size_t next; /* the first of them from some cluster on */
};

static struct cycle_urgent cycle_find_urgent(const struct cycle_scene *scene, size_t from)
{
	struct cycle_urgent found = { .urgency = URGENCY_CALM };
	for (size_t i = 0; i < scene->world->count; i++) {
		const size_t at = (from + i) % scene->world->count;
		const enum wall_urgency urgency = cycle_urgency(scene, at);
		if (urgency > found.urgency)
			found = (struct cycle_urgent){ .urgency = urgency, .next = at };
		found.count += urgency == found.urgency;
	}
	return found;
}

static void cycle_tick_urgent(struct cycle *cycle, const struct cycle_scene *scene,
			      const struct cycle_urgent *urgent, bool is_due, int64_t now_ms)
{
	const bool of_all = wall_pages[cycle->page]->of_all;
	const bool is_crowded = urgent->count > CYCLE_FEW;
	const bool is_urgent = !of_all && cycle_urgency(scene, cycle->cluster) == urgent->urgency;
	const bool is_front = cycle_is_at_front(cycle, scene);
	if (!is_due && (cycle->is_chosen || (of_all ? is_crowded : is_urgent && is_front)))
		return;
	if (is_urgent && !is_front) {
		cycle_show(cycle, scene, cycle->cluster, now_ms);
		return;
	}
	cycle->round += is_urgent && urgent->next <= cycle->cluster;
	if (is_crowded && !of_all)
		go(cycle, page_of_all(scene), urgent->next, now_ms);
	else
		cycle_show(cycle, scene, urgent->next, now_ms);
}

void cycle_tick(struct cycle *cycle, const struct cycle_scene *scene, int64_t now_ms)
{
	if (cycle->cluster >= scene->world->count)
		cycle->cluster = 0;
	if (!is_wanted(scene, cycle->page, cycle->cluster))
		cycle->page = page_from(scene, cycle->cluster, 0);
	if (cycle->paused || cycle->page_ms <= 0)
		return;
	const bool is_due = now_ms - cycle->since_ms >= cycle->page_ms;
	const struct cycle_urgent urgent =
		cycle_find_urgent(scene, cycle->cluster + !wall_pages[cycle->page]->of_all);
	if (urgent.urgency > URGENCY_CALM) {
		cycle_tick_urgent(cycle, scene, &urgent, is_due, now_ms);
	} else if (is_due) {
		do
			cycle_turn_page(cycle, scene, true, now_ms);
		while (!wall_pages[cycle->page]->of_all && !cycle_is_at_front(cycle, scene));
	}
}
