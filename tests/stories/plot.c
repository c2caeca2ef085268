/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/plot.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "stories/crm.h"
#include "stories/dice.h"

#define ALL      UINT32_MAX
#define FIRST_S  15
#define PAUSE_S  115 /* holter reads a returned host within 40s, and reopens an incident for 60s */
#define TAIL_S   60
#define SETTLE_S 300 /* the hook gets the end of a third outage four minutes late */

/* One chapter, while it is drawn. */
struct plot {
	struct story *story;
	struct story_chapter *chapter;
	struct dice *dice;
	uint32_t service, node; /* sets of one */
};

const char *plot_word(enum story_plot plot)
{
#define X(id, word) word,
	static const char *const words[] = { STORY_PLOTS(X) };
#undef X
	return words[plot];
}

bool plot_parse(const char *word, enum story_plot *plot)
{
	for (*plot = 0; *plot < PLOT_COUNT; ++*plot) {
		if (strcmp(word, plot_word(*plot)) == 0)
			return true;
	}
	return false;
}

/* The time counts from the chapter's start. Returns when the event ends. */
static int plot_add(const struct plot *plot, struct story_event event, int after_s, int length_s)
{
	event.from_s = plot->chapter->from_s + after_s;
	event.until_s = event.from_s + length_s;
	VEC_PUSH(&plot->story->events, struct story_event, event);
	plot->chapter->until_s = MAX(plot->chapter->until_s, event.until_s);
	return after_s + length_s;
}

static int plot_add_to_service(const struct plot *plot, enum story_kind kind, int after_s,
			       int length_s)
{
	return plot_add(
		plot, (struct story_event){ .kind = kind, .services = plot->service, .nodes = ALL },
		after_s, length_s);
}

static int plot_lose_node(const struct plot *plot, int after_s)
{
	return plot_add(
		plot,
		(struct story_event){ .kind = STORY_NODE, .services = ALL, .nodes = plot->node },
		after_s, dice_between(plot->dice, 25, 45));
}

/* No instance of the service's clone can start. */
static int plot_break_service(const struct plot *plot, uint32_t service, int after_s, int least_s)
{
	return plot_add(
		plot,
		(struct story_event){
			.kind = STORY_RESOURCE, .services = service, .nodes = ALL, .share = 1 },
		after_s, dice_between(plot->dice, least_s, least_s + 25));
}

/* The first stop of the service's VIP from now on times out. Returns when its node is back. */
static int plot_jam_stop(const struct plot *plot)
{
	const int back_s = CRM_MONITOR_S + CRM_STOP_TIMEOUT_S + plot->story->fence_s +
			   plot->story->reboot_s + 5;
	plot_add_to_service(plot, STORY_STUCK, 0, CRM_MONITOR_S + 3);
	plot->chapter->until_s = plot->chapter->from_s + back_s;
	return back_s;
}

static void plot_fail_stop(const struct plot *plot)
{
	plot_add_to_service(plot, STORY_VIP, 0, plot_jam_stop(plot));
}

static void plot_put_in_standby(const struct plot *plot, int length_s)
{
	plot_add(plot,
		 (struct story_event){ .kind = STORY_STANDBY, .services = 1, .nodes = plot->node },
		 0, length_s);
}

static void plot_draw(const struct plot *plot)
{
	struct dice *dice = plot->dice;
	const int while_s = dice_between(dice, 20, 45);
	switch (plot->chapter->plot) {
	case PLOT_CRASH: plot_add_to_service(plot, STORY_VIP, 0, while_s); break;
	case PLOT_BROKEN: plot_break_service(plot, plot->service, 0, 20); break;
	case PLOT_LOST: plot_lose_node(plot, 0); break;
	case PLOT_FAILED_STOP: plot_fail_stop(plot); break;
	case PLOT_LOST_TWICE: plot_lose_node(plot, plot_lose_node(plot, 0) + while_s); break;
	case PLOT_AFTERSHOCK:
		plot_break_service(plot, plot->service, plot_lose_node(plot, 0) + while_s, 15);
		break;
	case PLOT_OVERLAP:
		plot_break_service(plot, plot->service, 0, while_s + 10);
		plot_lose_node(plot, while_s);
		break;
	case PLOT_TWO_FAULTS:
		plot_break_service(plot, 1, 0, while_s + 10);
		plot_break_service(plot, 2, while_s, 20);
		break;
	case PLOT_MOVE: plot_add_to_service(plot, STORY_MOVE, 0, 10); break;
	case PLOT_BAD_MOVE: plot_add_to_service(plot, STORY_BAD_MOVE, 0, while_s); break;
	case PLOT_STUCK_MOVE: plot_add_to_service(plot, STORY_MOVE, 0, plot_jam_stop(plot)); break;
	case PLOT_STANDBY: plot_put_in_standby(plot, while_s); break;
	case PLOT_STUCK_STANDBY: plot_put_in_standby(plot, plot_jam_stop(plot) + 10); break;
	case PLOT_STOP: plot_add_to_service(plot, STORY_STOP, 0, while_s); break;
	case PLOT_BLIND: plot_add_to_service(plot, STORY_NO_ACCESS, 0, while_s + 20); break;
	case PLOT_AWAY: plot_add_to_service(plot, STORY_RESTART, 0, while_s + 20); break;
	case PLOT_UNSEEN_FENCING:
		plot_fail_stop(plot);
		plot_add_to_service(plot, STORY_NO_ACCESS, while_s / 2,
				    plot->chapter->until_s - plot->chapter->from_s - while_s / 2);
		break;
	case PLOT_COUNT: break;
	}
}

static void plot_draw_site(struct story *story, struct dice *dice)
{
	static const char *const names[] = { "web", "api" };
	static const double rates[] = { 10, 30, 100 };
	static const int intervals[] = { 0, 0, 1 }, reboots[] = { 1, 1, 15, 15, 30, 75 };
	story->redispatches = dice_one_in(dice, 2);
	story->interval_s = DICE_PICK(dice, intervals);
	story->fence_s = dice_between(dice, 2, 8);
	story->reboot_s = DICE_PICK(dice, reboots);
	story->service_count = ARRAY_SIZE(names);
	for (int i = 0; i < story->service_count; i++) {
		snprintf(story->services[i].name, sizeof(story->services[i].name), "%s", names[i]);
		story->services[i].rate = DICE_PICK(dice, rates);
	}
	story_name_nodes(story);
}

struct story plot_make_story(uint64_t seed, enum story_plot wanted)
{
	static const int nodes[] = { 0, 0, 0, 1, 2 }; /* the first one begins with all VIPs */
	struct dice dice = { seed << 24 };
	struct story story = { .seed = seed,
			       .variant = VARIANT_PLAIN,
			       .uptime_s = 86400,
			       .has_cluster = true,
			       .delay_s = 2,
			       .settle_s = SETTLE_S,
			       .first_fault_s = FIRST_S };
	plot_draw_site(&story, &dice);
	story.chapter_count =
		wanted == PLOT_COUNT && dice_one_in(&dice, 3) ? STORY_CHAPTERS_MAX : 1;
	int at_s = FIRST_S;
	for (int i = 0; i < story.chapter_count; i++) {
		struct plot plot = { &story, &story.chapters[i], &dice, 0, 0 };
		plot.service = 1U << dice_between(&dice, 0, story.service_count - 1);
		plot.node = 1U << DICE_PICK(&dice, nodes);
		plot.chapter->from_s = at_s + dice_between(&dice, 0, 10);
		plot.chapter->plot = (enum story_plot)dice_between(&dice, 0, PLOT_COUNT - 1);
		if (wanted != PLOT_COUNT)
			plot.chapter->plot = wanted;
		plot_draw(&plot);
		at_s = plot.chapter->until_s + PAUSE_S;
		story.seconds = plot.chapter->until_s + TAIL_S;
	}
	story_sort_events(&story);
	return story;
}
