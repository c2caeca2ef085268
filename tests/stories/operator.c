/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/operator.h"

#include <strings.h>

#include "base/arena.h"
#include "base/mem.h"
#include "base/same.h"

#define LEAST_S 3 /* for the change to show, and to be verified */
#define LIMIT_S 120

static void operator_change(const struct operator_action *action, struct crm *crm, bool is_set)
{
	switch (action->event->kind) {
	case STORY_STANDBY: crm->nodes[action->node].is_in_standby = is_set; break;
	case STORY_STOP: crm->is_disabled[action->service] = is_set; break;
	default: crm->vips[action->service][action->node].is_preferred = is_set; break;
	}
	crm->epoch++;
	crm->edited_s = crm->now_s + 1;
}

static void operator_begin(struct operator_log *log, const struct crm *crm,
			   const struct story_event *event, enum action_verb verb, int now_s)
{
	if (log->count == OPERATOR_ACTIONS_MAX)
		die("a story has too many actions");
	const int service = ffs((int)event->services) - 1;
	const int other = crm->vips[service][0].role != CRM_STOPPED;
	log->actions[log->count++] = (struct operator_action){
		.event = event,
		.verb = verb,
		.service = service,
		.node = verb == ACTION_MOVE ? other : ffs((int)event->nodes) - 1,
		.from_s = now_s,
	};
}

static void operator_follow(struct operator_action *action, struct crm *crm, int now_s)
{
	struct crm_instance *target = &crm->vips[action->service][action->node % STORY_BALANCERS];
	if (action->event->kind == STORY_BAD_MOVE && now_s < action->event->until_s)
		target->fault = CRM_BROKEN;
	if (now_s == action->from_s + 1)
		operator_change(action, crm,
				action->verb != ACTION_TAKE && action->verb != ACTION_START);
	if (action->outcome != NOTE_OPEN || now_s < action->from_s + LEAST_S || !crm_is_idle(crm))
		return;
	const bool is_move = action->verb == ACTION_MOVE;
	action->until_s = now_s;
	action->outcome = is_move && target->role != CRM_STARTED ? NOTE_DIFFERENT : NOTE_DONE;
	if (is_move)
		operator_change(action, crm, false);
}

/* A node loses its note when it leaves. That of a running action is then written on another. */
static void operator_keep_notes(struct operator_log *log, const struct crm *crm)
{
	const struct operator_action *last = &log->actions[log->count - 1];
	bool is_held = last->outcome != NOTE_OPEN;
	for (int node = 0; node < STORY_NODES; node++) {
		if (crm->nodes[node].membership == CRM_OFFLINE)
			log->notes[node] = NULL;
		is_held |= log->notes[node] == last;
	}
	for (int i = 0; i < STORY_NODES && !is_held; i++) {
		const int node = (log->count + i) % STORY_NODES;
		is_held = crm->nodes[node].membership == CRM_ONLINE;
		if (is_held)
			log->notes[node] = last;
	}
}

void operator_tick(struct operator_log *log, struct crm *crm, int now_s)
{
	static const enum action_verb verbs[STORY_KIND_COUNT][2] = {
		[STORY_MOVE] = { ACTION_MOVE },
		[STORY_BAD_MOVE] = { ACTION_MOVE },
		[STORY_STANDBY] = { ACTION_PUT, ACTION_TAKE },
		[STORY_STOP] = { ACTION_STOP, ACTION_START },
	};
	VEC_FOREACH (const struct story_event, event, &crm->story->events) {
		const enum action_verb verb = verbs[event->kind][now_s == event->until_s];
		if (verb != ACTION_OTHER && (now_s == event->from_s || now_s == event->until_s))
			operator_begin(log, crm, event, verb, now_s);
	}
	for (int i = 0; i < log->count; i++)
		operator_follow(&log->actions[i], crm, now_s);
	if (log->count > 0)
		operator_keep_notes(log, crm);
}

static void operator_describe(const struct operator_action *action, const struct story *story,
			      struct action_note *note, struct arena *arena)
{
	const char *service = story->services[action->service].name;
	const char *node = story->nodes[action->node];
	const bool is_put = action->verb == ACTION_PUT;
	if (action->verb == ACTION_MOVE) {
		const char *vip = arena_printf(arena, CRM_VIP, action->service + 1);
		note->command = arena_printf(arena, "move %s %s", vip, node);
		note->object = arena_printf(arena, "%s to %s", vip, node);
		note->changed = arena_printf(arena, "cli-prefer-%s", vip);
		note->effects = arena_printf(arena, "%s %s", vip, service);
		note->services = service;
		note->likely_ms = 3000;
		note->most_ms = 40000;
	} else if (action->event->kind == STORY_STANDBY) {
		note->command = arena_printf(arena, "%sstandby %s", is_put ? "" : "un", node);
		note->object = arena_printf(arena, "%s %s standby", node, is_put ? "in" : "out of");
		note->changed = arena_printf(arena, "standby@%s", node);
		note->node = node;
		note->tools = "crm_attribute";
		note->effects = "haproxy haproxy-clone";
		for (int i = 0; i < story->service_count; i++)
			note->effects = arena_printf(arena, "%s %s %s-clone " CRM_VIP,
						     note->effects, story->services[i].name,
						     story->services[i].name, i + 1);
	} else {
		note->object = arena_printf(arena, "%s-clone", service);
		note->command = arena_printf(
			arena, "%s %s", action_verb_forms(action->verb).imperative, note->object);
		note->changed = arena_printf(arena, "target-role@%s", note->object);
		note->effects = arena_printf(arena, "%s %s", note->object, service);
	}
}

void operator_print_notes(const struct operator_log *log, const struct crm *crm, const char *name,
			  struct bytes *out)
{
	struct arena *arena = arena_new();
	for (int node = 0; node < STORY_NODES; node++) {
		const struct operator_action *action = log->notes[node];
		if (action == NULL || !action_note_is_attribute(name))
			continue;
		const int until_s = action->outcome == NOTE_OPEN ? crm->now_s : action->until_s;
		struct action_note note = {
			.id = (STORY_EPOCH_S + action->from_s) * INT64_C(1000),
			.user = OPERATOR_LOGIN,
			.node = "",
			.reason = "",
			.verb = action->verb,
			.tools = "crm_resource",
			.limit_ms = LIMIT_S * 1000,
			.services = "",
			.outcome = action->outcome,
			.took_ms = (until_s - action->from_s) * INT64_C(1000),
		};
		if (action->outcome == NOTE_OPEN)
			note.took_ms += ACTION_NOTE_EXPIRY_MS;
		operator_describe(action, crm->story, &note, arena);
		bytes_printf(out, "name=\"%s\" host=\"%s\" value=\"%s\"\n", name,
			     crm->story->nodes[node],
			     same_text(name, ACTION_NOTE_BEGUN)
				     ? action_note_format_begin(&note, arena)
				     : action_note_format_end(&note, arena));
	}
	arena_free(arena);
}
