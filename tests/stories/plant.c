/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/plant.h"

#include <sys/param.h>

void plant_start(struct plant *plant, const struct story *story)
{
	plant->story = story;
	plant->dice.state = ~story->seed;
	plant->strangers.state = story->seed << 32;
	crm_start(&plant->crm, story);
	for (int node = 0; node < (story->has_cluster ? STORY_BALANCERS : 1); node++) {
		struct balancer *balancer = &plant->balancers[node];
		balancer->story = story;
		balancer->node = balancer->pid = node;
		balancer_start(balancer, -story->uptime_s, node == 0);
		plant->is_running[node] = true;
	}
}

static void plant_break(struct crm_instance *instance, const struct story_event *event)
{
	if (instance->fault != CRM_BROKEN)
		instance->fault = event->share < 1 ? CRM_CRASHED : CRM_BROKEN;
}

static void plant_worsen(struct app *app, enum app_state state)
{
	app->state = MAX(app->state, state);
}

static void plant_apply(struct plant *plant, const struct story_event *event, int service, int node)
{
	struct app *app = &plant->apps[service][node];
	struct crm *crm = &plant->crm;
	switch (event->kind) {
	case STORY_DEAD: plant_worsen(app, APP_REFUSING); break;
	case STORY_HANG: plant_worsen(app, APP_HANGING); break;
	case STORY_FREEZE: plant_worsen(app, APP_FROZEN); break;
	case STORY_ERRORS: app->fault_share = MAX(app->fault_share, event->share); break;
	case STORY_TLS: plant->doors[service].fails_tls = true; break;
	case STORY_DENY: plant->doors[service].denies = true; break;
	case STORY_RETURN: plant->doors[service].returns = true; break;
	case STORY_SCAN: plant->doors[service].knocks += event->share; break;
	case STORY_NOISE: app->noise_share += event->share; break;
	case STORY_DEPLOY: app->is_in_maintenance = true; break;
	case STORY_RESOURCE: plant_break(&crm->apps[service][node], event); break;
	case STORY_VIP: plant_break(&crm->vips[service][node % STORY_BALANCERS], event); break;
	case STORY_HAPROXY: plant_break(&crm->haproxy[node % STORY_BALANCERS], event); break;
	case STORY_STUCK: crm->vips[service][node % STORY_BALANCERS].is_stuck = true; break;
	case STORY_NODE: crm->nodes[node].has_fault = true; break;
	default: break;
	}
}

static void plant_apply_events(struct plant *plant, int now_s)
{
	const struct story *story = plant->story;
	const struct story_event *events = story->events.items;
	plant->kinds = 0;
	for (size_t i = plant->first_event; i < story->events.count && events[i].from_s <= now_s;
	     i++) {
		const struct story_event *event = &events[i];
		if (now_s >= (event->kind == STORY_RELOAD ? event->from_s + 1 : event->until_s)) {
			plant->first_event += i == plant->first_event;
			continue;
		}
		plant->kinds |= 1U << event->kind;
		for (int service = 0; service < story->service_count; service++) {
			for (int node = 0; node < STORY_NODES; node++) {
				if (story_has(event->services, service) &&
				    story_has(event->nodes, node))
					plant_apply(plant, event, service, node);
			}
		}
	}
}

static void plant_begin_second(struct plant *plant, int now_s)
{
	const struct story *story = plant->story;
	for (int i = 0; i < story->service_count; i++) {
		plant->doors[i] = (struct door){ .knocks = story->services[i].knocks };
		for (int node = 0; node < STORY_NODES; node++)
			plant->apps[i][node] =
				(struct app){ .noise_share = story->services[i].usual_share };
	}
	plant_apply_events(plant, now_s);
	operator_tick(&plant->operator, & plant->crm, now_s);
	crm_tick(&plant->crm, now_s);
	for (int i = 0; i < story->service_count; i++) {
		for (int node = 0; node < STORY_NODES; node++) {
			if (!plant->crm.apps[i][node].works)
				plant_worsen(&plant->apps[i][node],
					     plant->crm.nodes[node].lost_s > 0 ? APP_UNREACHABLE
									       : APP_REFUSING);
		}
	}
	for (int node = 0; node < (story->has_cluster ? STORY_BALANCERS : 1); node++) {
		const bool works = plant->crm.haproxy[node].works;
		if (works && !plant->is_running[node])
			balancer_start(&plant->balancers[node], now_s, false);
		else if (works && story_has(plant->kinds, STORY_RELOAD))
			balancer_reload(&plant->balancers[node], now_s);
		plant->is_running[node] = works;
	}
}

static void plant_step_service(struct plant *plant, int service, struct truth *truth)
{
	const struct app *apps = plant->apps[service];
	const int requests =
		dice_poisson(&plant->dice, plant->story->services[service].rate / STORY_STEPS);
	for (int node = 0; node < STORY_BALANCERS; node++) {
		if (!plant->is_running[node])
			continue;
		balancer_tick(&plant->balancers[node], service, apps, &truth->traffic);
		truth->has_no_server |= !plant->balancers[node].backends[service].row.is_up;
	}
	double risk = 1;
	truth->entry = crm_find_entry(&plant->crm, service);
	if (truth->entry < 0) {
		truth->traffic.failed += requests;
		truth->is_shown_down &= crm_shows_no_entry(&plant->crm, service);
	} else {
		struct balancer *balancer = &plant->balancers[truth->entry];
		const struct door *door = &plant->doors[service];
		truth->fails_tls |= door->fails_tls;
		truth->is_denied |= door->denies;
		balancer->backends[service].failed_handshakes +=
			dice_poisson(&plant->strangers, door->knocks / STORY_STEPS);
		if (!balancer_refuse(balancer, service, door, requests, &truth->traffic)) {
			balancer_serve(balancer, service, apps, requests, &plant->dice,
				       &truth->traffic);
			risk = balancer_risk(balancer, service, apps);
			truth->is_aborted |= plant->story->variant == VARIANT_TCP &&
					     balancer_stalls(balancer, service, apps);
		}
		truth->is_shown_down &= !balancer->backends[service].row.is_up;
	}
	truth->least_risk = MIN(truth->least_risk, risk);
	truth->most_risk = MAX(truth->most_risk, risk);
}

void plant_step(struct plant *plant, struct truth *truths)
{
	const bool is_new_second = plant->step % STORY_STEPS == 0;
	for (int node = 0; node < STORY_BALANCERS; node++)
		plant->balancers[node].step = plant->step;
	if (is_new_second)
		plant_begin_second(plant, plant->step / STORY_STEPS);
	for (int i = 0; i < plant->story->service_count; i++) {
		if (is_new_second)
			truths[i] = (struct truth){ .least_risk = 1, .is_shown_down = true };
		plant_step_service(plant, i, &truths[i]);
	}
	plant->step++;
}
