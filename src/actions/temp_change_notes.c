/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers an action's temporary changes, such as a drain, so that forgotten ones get reported. */

#include "actions/temp_change_notes.h"

#include <stdlib.h>
#include <sys/param.h>

#include "actions/commands/command.h"
#include "actions/commands/constraints.h"
#include "actions/commands/plan.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/io/process_tag.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/user.h"
#include "diagnosis/path/vip_ban.h"
#include "engine/stored/owners.h"
#include "engine/stored/temp_changes.h"
#include "model/problem.h"
#include "model/tri.h"
#include "model/units/services.h"
#include "model/world.h"

/* A server stands out if it has this many times the errors, delay or sessions of each of its peers. */
#define STANDS_OUT 4

/* A faster peer counts as this slow, so that 20ms beside 5ms does not stand out. */
#define USUAL_DELAY_MS 250

enum note_kind {
	NOTE_BEGINS,
	NOTE_ENDS, /* it is taken back, or done on purpose */
	NOTE_STAYS, /* a move keeps its constraint, which the operator then wants, unless it was for a fault */
	NOTE_REPAIRS, /* its service is restarted */
};

struct note {
	size_t step;
	enum note_kind kind;
	struct temp_change temp_change;
};

struct temp_change_notes {
	struct arena *arena;
	const struct plan *plan;
	struct vec items; /* struct note */
	const char *cluster; /* the name of its file; NULL without items */
};

static bool temp_change_notes_is_node_down(const struct cluster *c,
					   const struct cluster_proxy *server)
{
	const struct pcmk_node *node =
		server->node == CLUSTER_NONE ? NULL : c->nodes[server->node].pcmk;
	return pacemaker_node_is_offline(node) || pacemaker_node_is_unclean(node);
}

static bool temp_change_notes_is_reported(const struct problems *problems, const char *server)
{
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (p->severity < SEVERITY_WARNING || p->over)
			continue;
		const struct entity *entity;
		for (size_t k = 0; (entity = problem_entity(p, k)) != NULL; k++) {
			if (subject_thing_is(entity, ENTITY_SERVER, server))
				return true;
		}
	}
	return false;
}

static int64_t temp_change_notes_errors(const struct hap_row *row)
{
	return MAX(row->numbers[HAP_HRSP_5XX], 0) + hap_unanswered(row);
}

/* `holter do` has had no time to compare the servers as the rules do, so this goes by their totals. */
static bool temp_change_notes_stands_out(const struct cluster *c,
					 const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	int64_t errors = 1;
	int64_t delay_ms = USUAL_DELAY_MS;
	int64_t sessions = 1;
	/* `service` counts from 1; 0 is a server without a backend row. */
	if (server->service == 0)
		return false;
	const struct cluster_service *s = &c->services[server->service - 1];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *peer = c->proxies[i].row;
		if (peer == row)
			continue;
		errors = MAX(errors, temp_change_notes_errors(peer));
		delay_ms = MAX(delay_ms, peer->numbers[HAP_RTIME]);
		sessions = MAX(sessions, peer->numbers[HAP_SCUR]);
	}
	/* An HTTP request is short, but a database has all its sessions on one server by design. */
	const bool is_stuck =
		row->numbers[HAP_HRSP_5XX] >= 0 && row->numbers[HAP_SCUR] / STANDS_OUT >= sessions;
	return s->servers_serving > 1 &&
	       (temp_change_notes_errors(row) / STANDS_OUT >= errors ||
		row->numbers[HAP_RTIME] / STANDS_OUT >= delay_ms || is_stuck);
}

static bool temp_change_notes_is_faulty(const struct world_cluster *world,
					const struct cluster_proxy *server, const char *name)
{
	return server->row->state == HAP_STATE_DOWN || server->failing ||
	       temp_change_notes_is_reported(world->problems, name) ||
	       temp_change_notes_stands_out(world->cluster, server);
}

/* Whether the plan does nothing but change servers; an evacuation, for one, is planned work. */
static bool temp_change_notes_is_server_command(const struct plan *plan)
{
	return plan->command != NULL && text_has_prefix(plan->command->name, "server-");
}

static enum temp_change_kind temp_change_notes_kind(const struct step_change *change)
{
	if (change->kind == CHANGE_SERVER_WEIGHT)
		return change->weight == 0 ? TEMP_CHANGE_WEIGHT : TEMP_CHANGE_KIND_COUNT;
	if (change->state == HAP_STATE_MAINT)
		return TEMP_CHANGE_MAINT;
	return change->state == HAP_STATE_DRAIN ? TEMP_CHANGE_DRAIN : TEMP_CHANGE_KIND_COUNT;
}

/* A restart takes servers out only for a moment, so they are left behind if it ends early. */
static bool temp_change_notes_restarts(const struct plan *plan)
{
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step->change.kind == CHANGE_SERVICE)
			return true;
	}
	return false;
}

static void temp_change_notes_add_server(struct temp_change_notes *notes,
					 const struct world_cluster *world, size_t index)
{
	const struct step_change *change = &plan_step(notes->plan, index)->change;
	const struct cluster *c = world->cluster;
	const char *name = arena_printf(notes->arena, "%s/%s", change->entity, change->name);
	struct note note = { index,
			     NOTE_ENDS,
			     { .subject = name, .kind = temp_change_notes_kind(change) } };
	const bool may_begin = note.temp_change.kind != TEMP_CHANGE_KIND_COUNT;
	for (size_t i = 0; may_begin && i < c->proxy_count; i++) {
		const struct cluster_proxy *server = &c->proxies[i];
		if (server->row->type != HAP_SERVER || !hap_is_called(server->row, name))
			continue;
		note.temp_change.weight =
			MAX(note.temp_change.weight, server->row->numbers[HAP_WEIGHT]);
		if (temp_change_notes_restarts(notes->plan))
			note.temp_change.reason = TEMP_CHANGE_UNFINISHED;
		else if (!temp_change_notes_is_server_command(notes->plan))
			continue;
		else if (temp_change_notes_is_node_down(c, server))
			note.temp_change.reason = TEMP_CHANGE_NODE_DOWN;
		else if (server->standby != STANDBY_NONE)
			note.temp_change.reason = TEMP_CHANGE_STANDBY;
		else if (!temp_change_notes_is_faulty(world, server, name))
			continue;
		note.kind = NOTE_BEGINS;
	}
	VEC_PUSH(&notes->items, struct note, note);
}

static void temp_change_notes_add_restart(struct temp_change_notes *notes, const struct cluster *c,
					  size_t index)
{
	const struct step_change *change = &plan_step(notes->plan, index)->change;
	const struct cluster_node *node = cluster_node_find(c, change->entity);
	for (size_t i = 0; node != NULL && i < node->server_count; i++) {
		const struct cluster_proxy *server = &c->proxies[node->servers[i]];
		const struct node_service *service = service_behind(c, server);
		if (service != NULL &&
		    same_text(text_or(service->unit, service->container), change->name))
			VEC_ADD(&notes->items, struct note, index, NOTE_REPAIRS,
				{ .subject = arena_printf(notes->arena, "%s/%s", server->row->proxy,
							  server->row->name) });
	}
}

static bool temp_change_notes_is_removed_later(const struct plan *plan, size_t index)
{
	const char *id = plan_step(plan, index)->change.name;
	for (size_t i = index + 1; i < plan->steps.count; i++) {
		if (step_change_is(&plan_step(plan, i)->change, CHANGE_UNCONSTRAIN, NULL, id))
			return true;
	}
	return false;
}

/* A constraint is a temporary change if its plan removes it again, and it does not replace one of
 * an operator's. */
static void temp_change_notes_add_constraint(struct temp_change_notes *notes,
					     const struct cluster *c, size_t index)
{
	const struct step_change *change = &plan_step(notes->plan, index)->change;
	struct note note = { index,
			     NOTE_ENDS,
			     { .subject = change->name, .kind = TEMP_CHANGE_CONSTRAINT } };
	if (step_change_constrains(change) && c->cib != NULL &&
	    constraint_find(c, change->name) == NULL &&
	    temp_change_notes_is_removed_later(notes->plan, index)) {
		const bool avoids_haproxy = change->kind == CHANGE_BAN &&
					    same_text(notes->plan->command->name, "move") &&
					    vip_ban_is_due(c, change->entity, change->value);
		note.kind = NOTE_BEGINS;
		note.temp_change.reason =
			avoids_haproxy ? TEMP_CHANGE_HAPROXY_DOWN : TEMP_CHANGE_UNFINISHED;
		note.temp_change.epoch = c->cib->epoch + 1;
	}
	VEC_PUSH(&notes->items, struct note, note);
}

/* A clear has no change of its own, but expects its constraints to be gone. */
static void temp_change_notes_add_clear(struct temp_change_notes *notes, size_t index)
{
	VEC_FOREACH (const struct condition, expected, &notes->plan->expected) {
		if (expected->kind == CONDITION_CONSTRAINT && !expected->wanted)
			VEC_ADD(&notes->items, struct note, index, NOTE_ENDS,
				{ .subject = expected->name, .kind = TEMP_CHANGE_CONSTRAINT });
	}
}

struct temp_change_notes *temp_change_notes_new(const struct plan *plan,
						const struct world_cluster *world)
{
	struct temp_change_notes *notes = xcalloc(1, sizeof(*notes));
	*notes = (struct temp_change_notes){ .arena = arena_new(), .plan = plan };
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		const enum step_change_kind kind = step->change.kind;
		if (step->carries_over)
			continue;
		if (kind == CHANGE_SERVER_STATE || kind == CHANGE_SERVER_WEIGHT)
			temp_change_notes_add_server(notes, world, i);
		else if (kind == CHANGE_SERVICE)
			temp_change_notes_add_restart(notes, world->cluster, i);
		else if (step_change_constrains(&step->change) || kind == CHANGE_UNCONSTRAIN)
			temp_change_notes_add_constraint(notes, world->cluster, i);
		else if (step->call.kind == STEP_CALL_CLEAR)
			temp_change_notes_add_clear(notes, i);
	}
	if (notes->items.count > 0)
		notes->cluster =
			owners_claim(OWNERS_TEMP_CHANGES(world->name), world->site, notes->arena);
	return notes;
}

void temp_change_notes_free(struct temp_change_notes *notes)
{
	if (notes == NULL)
		return;
	vec_done(&notes->items);
	arena_free(notes->arena);
	free(notes);
}

/* Applies a note to the temporary changes, which have room for one more. Returns whether they have
 * changed. */
static bool temp_change_notes_apply(struct temp_changes *all, enum note_kind kind,
				    const struct temp_change *noted)
{
	size_t at = 0;
	while (at < all->count && !same_text(all->items[at].subject, noted->subject))
		at++;
	if (kind == NOTE_BEGINS) {
		all->items[at] = *noted;
		all->count = MAX(all->count, at + 1);
		return true;
	}
	if (at == all->count)
		return false;
	if (kind == NOTE_REPAIRS)
		all->items[at].is_repaired = true;
	else if (kind == NOTE_STAYS && all->items[at].reason == TEMP_CHANGE_HAPROXY_DOWN)
		return false;
	else
		all->items[at] = all->items[--all->count];
	return true;
}

/* The saved temporary changes, with room for so many more. */
static struct temp_changes temp_change_notes_load(const char *cluster, size_t room,
						  struct arena *arena)
{
	const struct temp_changes kept = temp_changes_read(cluster, arena);
	struct temp_changes all = { arena_array(arena, kept.count + room, sizeof(*all.items)),
				    kept.count };
	for (size_t i = 0; i < kept.count; i++)
		all.items[i] = kept.items[i];
	return all;
}

static void temp_change_notes_write(const char *cluster, const struct temp_changes *all)
{
	struct error err;
	if (!temp_changes_write(cluster, all, &err))
		log_warning("cannot save the temporary changes of this action: %s", err.text);
}

/* Sets the time at which a temporary change is first saved. */
static void temp_change_notes_date(const struct temp_change_notes *notes,
				   struct temp_change *change)
{
	if (change->by != NULL)
		return;
	change->at_ms = clock_wall_ms();
	change->by = arena_strdup(notes->arena, user_name());
}

void temp_change_notes_step_done(struct temp_change_notes *notes, size_t step)
{
	VEC_FOREACH (struct note, note, &notes->items) {
		if (note->step != step || note->kind != NOTE_BEGINS)
			continue;
		struct arena *scratch = arena_new();
		struct temp_changes all = temp_change_notes_load(notes->cluster, 1, scratch);
		temp_change_notes_date(notes, &note->temp_change);
		note->temp_change.owner = process_tag_make(scratch);
		temp_change_notes_apply(&all, NOTE_BEGINS, &note->temp_change);
		temp_change_notes_write(notes->cluster, &all);
		note->temp_change.owner = NULL;
		arena_free(scratch);
	}
}

void temp_change_notes_step_skipped(struct temp_change_notes *notes, size_t step)
{
	VEC_FOREACH (struct note, note, &notes->items) {
		if (note->step == step)
			note->kind = NOTE_STAYS;
	}
}

void temp_change_notes_save(struct temp_change_notes *notes, size_t steps_done, bool is_verified)
{
	bool has_changed = false;
	if (notes->items.count == 0)
		return;
	struct temp_changes all =
		temp_change_notes_load(notes->cluster, notes->items.count, notes->arena);
	const bool is_back =
		temp_change_notes_restarts(notes->plan) && steps_done == notes->plan->steps.count;
	VEC_FOREACH (struct note, note, &notes->items) {
		if (note->step >= steps_done || (note->kind == NOTE_REPAIRS && !is_verified))
			continue;
		const enum note_kind kind =
			is_back && note->kind == NOTE_BEGINS ? NOTE_ENDS : note->kind;
		temp_change_notes_date(notes, &note->temp_change);
		has_changed |= temp_change_notes_apply(&all, kind, &note->temp_change);
	}
	if (has_changed)
		temp_change_notes_write(notes->cluster, &all);
}
