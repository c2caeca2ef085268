/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/story.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "stories/dice.h"

#define ALL          UINT32_MAX
#define SETTLE_S     1500 /* a flapping alert and a flapping server can each take ten minutes */
#define DRAIN_LOST_S 3600 /* how long holter warns of it */
#define BLIND_S      40 /* a timeout and the longest backoff */
#define TAIL_S       50
#define HEALTHY_S    600
#define TWIN_AHEAD_S 15
#define DAY_S        86400
#define DEPLOY_S     20 /* for each server */

const char *story_kind_word(enum story_kind kind)
{
#define X(id, word) word,
	static const char *const words[] = { STORY_EVENTS(X) };
#undef X
	return words[kind];
}

const char *story_variant_word(enum story_variant variant)
{
#define X(id, word) [id] = word,
	static const char *const words[] = { STORY_VARIANTS(X) };
#undef X
	return words[variant];
}

static void story_add(struct story *story, struct story_event event)
{
	VEC_PUSH(&story->events, struct story_event, event);
	if (event.kind > STORY_NODE)
		return;
	story->seconds = MAX(story->seconds, event.until_s + TAIL_S);
	story->has_cluster = story->has_cluster || event.kind >= STORY_RESOURCE;
	story->has_backend_rules = story->has_backend_rules || event.kind == STORY_RETURN;
	if (story->first_fault_s < 0 || event.from_s < story->first_fault_s)
		story->first_fault_s = event.from_s;
}

static void story_draw_site(struct story *story, const struct story_options *options,
			    struct dice *dice)
{
	static const char *const names[] = { "web", "api", "shop" };
	static const double rates[] = { 0.1, 1, 3, 10, 10, 10, 30, 30, 100, 100, 1000 };
	static const int intervals[] = { 0, 0, 1, 2, 3, 5 }, delays[] = { 2, 5, 5 };
	story->has_cluster = dice_one_in(dice, 3) && options->events.count == 0;
	story->redispatches = dice_one_in(dice, 2);
	story->interval_s =
		options->interval_s > 0 ? options->interval_s : DICE_PICK(dice, intervals);
	story->delay_s = options->is_healthy ? 0 : DICE_PICK(dice, delays);
	story->service_count = options->services > 0 ? options->services : dice_between(dice, 1, 3);
	for (int i = 0; i < story->service_count; i++) {
		struct story_service *service = &story->services[i];
		if (i < (int)ARRAY_SIZE(names))
			snprintf(service->name, sizeof(service->name), "%s", names[i]);
		else
			snprintf(service->name, sizeof(service->name), "app%02d", i + 1);
		service->rate = options->rate > 0 ? options->rate : DICE_PICK(dice, rates);
		service->usual_share = options->usual_share;
	}
}

static struct story_event story_draw_fault(const struct story *story, struct dice *dice)
{
	static const enum story_kind of_servers[] = { STORY_DEAD,   STORY_DEAD,   STORY_DEAD,
						      STORY_ERRORS, STORY_ERRORS, STORY_ERRORS,
						      STORY_HANG,   STORY_FREEZE };
	static const enum story_kind of_clusters[] = { STORY_RESOURCE, STORY_RESOURCE, STORY_VIP,
						       STORY_VIP,      STORY_HAPROXY,  STORY_NODE,
						       STORY_NODE };
	static const double shares[] = { 0.15, 0.35, 0.6, 1, 1, 1 };
	struct story_event fault = { .kind = DICE_PICK(dice, of_servers) };
	if (story->has_cluster && !dice_one_in(dice, 3))
		fault.kind = DICE_PICK(dice, of_clusters);
	fault.share = DICE_PICK(dice, shares);
	fault.services =
		dice_one_in(dice, 5) ? ALL : 1U << dice_between(dice, 0, story->service_count - 1);
	fault.nodes = dice_one_in(dice, 2) ? ALL : (uint32_t)dice_between(dice, 1, 6);
	/* Always the same node, so that the cluster keeps its quorum. */
	if (fault.kind == STORY_NODE)
		fault.nodes = 1U << story->seed % STORY_NODES;
	return fault;
}

/* Each fault overlaps the one before, replaces it, or follows a pause. Some are its relapse. */
static void story_draw_faults(struct story *story, struct dice *dice)
{
	const bool is_warm = dice_one_in(dice, 6);
	int at_s = is_warm ? dice_between(dice, 90, 200) : dice_between(dice, 12, 30);
	if (is_warm)
		story->twin_s = at_s - TWIN_AHEAD_S;
	struct story_event fault = story_draw_fault(story, dice);
	for (int left = dice_between(dice, 1, 4); left > 0; left--) {
		fault.from_s = at_s;
		fault.until_s = at_s + dice_between(dice, fault.kind == STORY_NODE ? 25 : 5,
						    dice_one_in(dice, 6) ? 150 : 50);
		story_add(story, fault);
		const bool relapses = dice_one_in(dice, 4);
		if (relapses || dice_one_in(dice, 4))
			at_s = fault.until_s + dice_between(dice, 3, 45);
		else if (dice_one_in(dice, 3))
			at_s = fault.until_s;
		else
			at_s += dice_between(dice, 0, 30);
		if (!relapses)
			fault = story_draw_fault(story, dice);
	}
}

static void story_draw_disturbances(struct story *story, struct dice *dice)
{
	static const enum story_kind kinds[] = { STORY_RELOAD,    STORY_RELOAD,  STORY_NO_STATS,
						 STORY_NO_ACCESS, STORY_RESTART, STORY_RESTART };
	for (int left = dice_between(dice, 0, 2); left > 0; left--) {
		const enum story_kind kind = DICE_PICK(dice, kinds);
		const int at_s = dice_between(dice, story->first_fault_s, story->seconds - TAIL_S);
		const int length_s = dice_between(dice, 1, kind == STORY_RESTART ? 10 : 45);
		story_add(story, (struct story_event){ kind, at_s, at_s + length_s, ALL, ALL, 0 });
	}
}

/* Steady errors and a burst stay below 10% together. */
static void story_draw_noise(struct story *story, int service, struct dice *dice)
{
	static const double shares[] = { 0, 0.001, 0.005, 0.01, 0.02, 0.06 };
	const double usual = story->services[service].usual_share = DICE_PICK(dice, shares);
	const bool is_bursty = dice_one_in(dice, 2);
	for (int at_s = dice_between(dice, 0, 300); is_bursty && at_s < story->seconds;
	     at_s += dice_between(dice, 30, 600)) {
		const int until_s = at_s + dice_between(dice, 1, 10);
		story_add(story, (struct story_event){ STORY_NOISE, at_s, until_s, 1U << service,
						       ALL, dice_uniform(dice) * (0.1 - usual) });
	}
	for (int at_s = dice_between(dice, 0, 1200); at_s < story->seconds;
	     at_s += dice_between(dice, 300, 3600)) {
		for (int node = 0; node < STORY_NODES; node++, at_s += DEPLOY_S + 5)
			story_add(story, (struct story_event){ STORY_DEPLOY, at_s, at_s + DEPLOY_S,
							       1U << service, 1U << node, 0 });
		if (dice_one_in(dice, 3))
			story_add(story, (struct story_event){ STORY_RELOAD, at_s, at_s + 1, ALL,
							       ALL, 0 });
	}
}

/* This throws no dice, so that it changes nothing else about a seed. */
void story_name_nodes(struct story *story)
{
	const bool is_long = story->has_cluster && story->seed % 4 == 2;
	for (int i = 0; i < STORY_NODES; i++) {
		snprintf(story->hosts[i], sizeof(story->hosts[i]), "%snode%c",
			 is_long ? "ams-ops-" : "", '1' + i);
		snprintf(story->nodes[i], sizeof(story->nodes[i]), "%snode%c%s",
			 is_long ? "ams-ops-" : "", '1' + i, is_long ? ".dc1.example.com" : "");
	}
}

/* Port checks, and scans of up to 30s. */
static void story_draw_handshakes(struct story *story, int service, struct dice *dice)
{
	static const double knocks[] = { 0, 0, 0.1, 0.5, 1.5 }, scans[] = { 1, 3, 10, 50 };
	story->services[service].knocks = DICE_PICK(dice, knocks);
	for (int at_s = dice_between(dice, 0, 1200); at_s < story->seconds;
	     at_s += dice_between(dice, 300, 3600)) {
		const int until_s = at_s + dice_between(dice, 1, 30);
		story_add(story, (struct story_event){ STORY_SCAN, at_s, until_s, 1U << service, 1,
						       DICE_PICK(dice, scans) });
	}
}

/* Moves half of the servers' faults to the frontend. */
static void story_draw_frontend_faults(struct story *story, struct dice *dice)
{
	VEC_FOREACH (struct story_event, event, &story->events) {
		if (event->kind < STORY_TLS && dice_one_in(dice, 2))
			event->kind = dice_one_in(dice, 3) ? STORY_DENY : STORY_TLS;
	}
}

static void story_vary_site(struct story *story, const struct story_options *options,
			    struct dice *dice)
{
	static const double knocks[] = { 0.5, 1.5, 6, 12, 50 }, quiet_rates[] = { 0.3, 0.5, 1 };
	switch (story->variant) {
	/* Without haproxy.cfg, only a `listen` section tells holter which VIP leads to a backend. */
	case VARIANT_RETURN: story->has_cluster = false; break;
	case VARIANT_PORT_CHECKS:
		story->services[0].rate = story->services[0].usual_share = 0;
		story->services[0].knocks = DICE_PICK(dice, knocks);
		story->uptime_s = dice_one_in(dice, 2) ? dice_between(dice, 1, 60) : DAY_S;
		break;
	case VARIANT_QUIET_TLS:
		if (options->rate <= 0)
			story->services[0].rate = DICE_PICK(dice, quiet_rates);
		break;
	/* The totals of a young process could all be new. */
	case VARIANT_KEPT:
		story->uptime_s = dice_one_in(dice, 4) ? DAY_S : dice_between(dice, 10, 60);
		break;
	default: break;
	}
}

/* The reload comes once the recovery is due. holter may not look again for some minutes. */
static void story_draw_late_reload(struct story *story, struct dice *dice)
{
	static const enum story_kind gaps[] = { STORY_RELOAD, STORY_NO_STATS, STORY_RESTART };
	const enum story_kind gap = DICE_PICK(dice, gaps);
	const int at_s = story->seconds + dice_between(dice, -20, 20);
	const int until_s = at_s + (gap == STORY_RELOAD ? 1 : dice_between(dice, 5, 240));
	story_add(story, (struct story_event){ STORY_RELOAD, at_s, at_s + 1, ALL, ALL, 0 });
	if (gap != STORY_RELOAD)
		story_add(story, (struct story_event){ gap, at_s, until_s, ALL, ALL, 0 });
	story->seconds = until_s + BLIND_S + TAIL_S;
}

static void story_draw_dying_hosts(struct story *story, struct dice *dice)
{
	const int first = dice_between(dice, 0, STORY_NODES - 1);
	const int gap_s = dice_between(dice, 2, 30), from_s = dice_between(dice, 12, 30);
	const int until_s = from_s + STORY_NODES * gap_s + 2 * TAIL_S;
	for (int i = 0; i < STORY_NODES; i++)
		story_add(story, (struct story_event){ STORY_DEAD, from_s + i * gap_s, until_s, ALL,
						       1U << (first + i) % STORY_NODES, 1 });
	story->seconds = until_s;
}

/* Changes the faults that the seed has drawn. */
static void story_vary_faults(struct story *story, struct dice *dice)
{
	static const enum story_kind of_tcp[] = { STORY_DEAD, STORY_HANG, STORY_FREEZE };
	struct story_event *first = story->events.items;
	VEC_FOREACH (struct story_event, event, &story->events) {
		if (story->variant == VARIANT_TCP && event->kind == STORY_ERRORS)
			event->kind = DICE_PICK(dice, of_tcp);
		if (story->variant == VARIANT_RETURN && (event == first || dice_one_in(dice, 3))) {
			event->kind = STORY_RETURN;
			story->has_backend_rules = true;
		}
	}
	if (story->variant == VARIANT_QUIET_TLS) {
		first->kind = STORY_TLS;
		first->services = 1;
		first->until_s = first->from_s + dice_between(dice, 50, 120);
		story->seconds = MAX(story->seconds, first->until_s + TAIL_S);
	}
}

static void story_draw_events(struct story *story, struct dice *dice, struct dice *variant_dice)
{
	if (story->variant == VARIANT_ONE_BY_ONE) {
		story_draw_dying_hosts(story, variant_dice);
		story_draw_disturbances(story, dice);
		return;
	}
	story_draw_faults(story, dice);
	story_vary_faults(story, variant_dice);
	story_draw_disturbances(story, dice);
	story->settle_s = dice_one_in(dice, 12) ? SETTLE_S : 0;
	if (story->variant == VARIANT_KEPT)
		story_draw_late_reload(story, variant_dice);
}

/* Drops the options that contradict the variant, or would hide what it shows. */
static struct story_options story_fit_options(struct story_options options)
{
	const enum story_variant variant = options.variant = MAX(options.variant, VARIANT_PLAIN);
	options.is_healthy |= variant == VARIANT_PORT_CHECKS;
	options.has_noise &=
		variant != VARIANT_PORT_CHECKS && variant != VARIANT_TCP && variant != VARIANT_KEPT;
	options.has_frontend_faults &= variant == VARIANT_PLAIN || variant == VARIANT_RETURN ||
				       variant == VARIANT_QUIET_TLS;
	if (variant == VARIANT_TCP || variant == VARIANT_KEPT)
		options.usual_share = 0;
	return options;
}

static int story_compare_events(const void *a, const void *b)
{
	return ((const struct story_event *)a)->from_s - ((const struct story_event *)b)->from_s;
}

void story_sort_events(struct story *story)
{
	if (story->events.count > 0)
		qsort(story->events.items, story->events.count, sizeof(struct story_event),
		      story_compare_events);
}

/* Whether holter last sees a server in maintenance, and next sees it ready in a new process. That is
 * all that it would see if the reload had ended the maintenance. */
static bool story_seems_to_lose_drain(const struct story *story)
{
	VEC_FOREACH (const struct story_event, blind, &story->events) {
		if (blind->kind != STORY_NO_STATS && blind->kind != STORY_NO_ACCESS)
			continue;
		bool has_deploy = false, has_reload = false;
		VEC_FOREACH (const struct story_event, event, &story->events) {
			has_deploy |= event->kind == STORY_DEPLOY &&
				      event->from_s < blind->from_s &&
				      event->until_s >= blind->from_s;
			has_reload |= event->kind == STORY_RELOAD &&
				      event->from_s >= blind->from_s &&
				      event->from_s <= blind->until_s + BLIND_S;
		}
		if (has_deploy && has_reload)
			return true;
	}
	return false;
}

struct story_options story_mix(uint64_t seed, struct story_options options)
{
	struct dice dice = { seed << 16 };
	options.has_frontend_faults |= dice_one_in(&dice, 3);
	options.kills |= dice_one_in(&dice, 2);
	options.reroutes |= dice_one_in(&dice, 2);
	options.is_healthy |= dice_one_in(&dice, 20);
	options.has_noise |= dice_one_in(&dice, 5) || options.is_healthy;
	if (options.variant == VARIANT_UNSET && !options.is_healthy && dice_one_in(&dice, 4))
		options.variant = (enum story_variant)dice_between(&dice, VARIANT_PLAIN + 1,
								   VARIANT_COUNT - 1);
	return options;
}

struct story story_make(uint64_t seed, const struct story_options *wanted)
{
	const struct story_options fitted = story_fit_options(*wanted), *options = &fitted;
	struct dice dice = { seed }, variant_dice = { ~seed << 8 };
	struct story story = { .seed = seed,
			       .variant = options->variant,
			       .uptime_s = DAY_S,
			       .kills = options->kills,
			       .reroutes = options->reroutes,
			       .first_fault_s = -1 };
	story_draw_site(&story, options, &dice);
	story_vary_site(&story, options, &variant_dice);
	VEC_FOREACH (const struct story_event, event, &options->events)
		story_add(&story, *event);
	if (!options->is_healthy && options->events.count == 0)
		story_draw_events(&story, &dice, &variant_dice);
	story_name_nodes(&story);
	if (options->seconds > 0)
		story.seconds = MAX(story.seconds, options->seconds);
	else if (story.first_fault_s < 0)
		story.seconds = HEALTHY_S;
	for (int i = 0; options->has_noise && i < story.service_count; i++)
		story_draw_noise(&story, i, &dice);
	/* These come last, so that they change nothing else of a seed's story. */
	for (int i = 0; options->has_noise && i < story.service_count; i++)
		story_draw_handshakes(&story, i, &dice);
	if (options->has_frontend_faults)
		story_draw_frontend_faults(&story, &dice);
	if (story.settle_s > 0 && story_seems_to_lose_drain(&story))
		story.settle_s += DRAIN_LOST_S;
	story_sort_events(&story);
	return story;
}

void story_done(struct story *story)
{
	vec_done(&story->events);
}

bool story_parse_variant(const char *word, enum story_variant *variant)
{
	for (*variant = VARIANT_PLAIN; *variant < VARIANT_COUNT; ++*variant) {
		if (strcmp(word, story_variant_word(*variant)) == 0)
			return true;
	}
	return false;
}

static uint32_t story_parse_set(char **at, char separator)
{
	if (**at != separator)
		return ALL;
	uint32_t set = 0;
	for (++*at; **at >= '1' && **at <= '9'; ++*at)
		set |= 1U << (**at - '1');
	return set;
}

bool story_parse_event(const char *text, struct story_event *event)
{
	char *at;
	*event = (struct story_event){ .from_s = (int)strtol(text, &at, 10), .share = 1 };
	if (*at++ != '-')
		return false;
	event->until_s = (int)strtol(at, &at, 10);
	if (*at++ != ':')
		return false;
	while (strstr(at, story_kind_word(event->kind)) != at) {
		if (++event->kind == STORY_KIND_COUNT)
			return false;
	}
	at += strlen(story_kind_word(event->kind));
	event->services = story_parse_set(&at, ':');
	event->nodes = story_parse_set(&at, '/');
	if (*at == ':')
		event->share = strtod(at + 1, &at);
	return *at == '\0' && event->from_s >= 0 && event->until_s > event->from_s;
}
