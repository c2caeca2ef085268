/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/stopgap_notes.h"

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
#include "engine/stored/stopgaps.h"
#include "model/problem.h"
#include "model/tri.h"
#include "model/units/services.h"
#include "model/world.h"

/* A server stands out if it has this many times the errors, delay or sessions of each of its peers. */
#define STANDS_OUT 4

enum note_kind {
	NOTE_BEGINS,
	NOTE_ENDS, /* it is taken back, or done on purpose */
	NOTE_STAYS, /* a move keeps its constraint, which the operator then wants, unless it was for a fault */
	NOTE_REPAIRS, /* its service is restarted */
};

struct note {
	size_t step;
	enum note_kind kind;
	struct stopgap stopgap;
};

struct stopgap_notes {
	struct arena *arena;
	const struct plan *plan;
	struct vec items; /* struct note */
	const char *cluster; /* the name of its file; NULL without items */
};

static bool stopgap_notes_is_node_down(const struct cluster *c, const struct cluster_proxy *server)
{
	const struct pcmk_node *node =
		server->node == CLUSTER_NONE ? NULL : c->nodes[server->node].pcmk;
	return node != NULL && (node->online == TRI_FALSE || node->unclean == TRI_TRUE);
}

static bool stopgap_notes_is_reported(const struct problems *problems, const char *server)
{
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		const struct thing *thing;
		for (size_t k = 0; p->severity >= SEVERITY_WARNING && !p->over &&
				   (thing = problem_thing(p, k)) != NULL;
		     k++) {
			if (subject_thing_is(thing, THING_SERVER, server))
				return true;
		}
	}
	return false;
}

static int64_t stopgap_notes_errors(const struct hap_row *row)
{
	return MAX(row->numbers[HAP_HRSP_5XX], 0) + hap_unanswered(row);
}

/* `holter do` has had no time to compare the servers as the rules do, so this goes by their totals. */
static bool stopgap_notes_stands_out(const struct cluster *c, const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	int64_t errors = 1;
	int64_t delay_ms = 250;
	int64_t sessions = 1;
	if (server->service == 0)
		return false;
	const struct cluster_service *s = &c->services[server->service - 1];
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *peer = c->proxies[i].row;
		if (peer == row)
			continue;
		errors = MAX(errors, stopgap_notes_errors(peer));
		delay_ms = MAX(delay_ms, peer->numbers[HAP_RTIME]);
		sessions = MAX(sessions, peer->numbers[HAP_SCUR]);
	}
	/* An HTTP request is short, but a database has all its sessions on one server by design. */
	const bool is_stuck =
		row->numbers[HAP_HRSP_5XX] >= 0 && row->numbers[HAP_SCUR] / STANDS_OUT >= sessions;
	return s->servers_serving > 1 &&
	       (stopgap_notes_errors(row) / STANDS_OUT >= errors ||
		row->numbers[HAP_RTIME] / STANDS_OUT >= delay_ms || is_stuck);
}

static bool stopgap_notes_is_faulty(const struct world_cluster *world,
				    const struct cluster_proxy *server, const char *name)
{
	return server->row->state == HAP_STATE_DOWN || server->failing ||
	       stopgap_notes_is_reported(world->problems, name) ||
	       stopgap_notes_stands_out(world->cluster, server);
}

/* Whether the plan does nothing but change servers; an evacuation, for one, is planned work. */
static bool stopgap_notes_is_server_command(const struct plan *plan)
{
	return plan->command != NULL && text_has_prefix(plan->command->name, "server-");
}

static enum stopgap_kind stopgap_notes_kind(const struct step_change *change)
{
	if (change->kind == CHANGE_SERVER_WEIGHT)
		return change->weight == 0 ? STOPGAP_WEIGHT : STOPGAP_KIND_COUNT;
	if (change->state == HAP_STATE_MAINT)
		return STOPGAP_MAINT;
	return change->state == HAP_STATE_DRAIN ? STOPGAP_DRAIN : STOPGAP_KIND_COUNT;
}

/* A restart takes servers out only for a moment, so they are left behind if it ends early. */
static bool stopgap_notes_restarts(const struct plan *plan)
{
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step->change.kind == CHANGE_SERVICE)
			return true;
	}
	return false;
}

static void stopgap_notes_add_server(struct stopgap_notes *notes, const struct world_cluster *world,
				     size_t index)
{
	const struct step_change *change = &plan_step(notes->plan, index)->change;
	const struct cluster *c = world->cluster;
	const char *name = arena_printf(notes->arena, "%s/%s", change->thing, change->name);
	struct note note = { index,
			     NOTE_ENDS,
			     { .subject = name, .kind = stopgap_notes_kind(change) } };
	const bool may_begin = note.stopgap.kind != STOPGAP_KIND_COUNT;
	for (size_t i = 0; may_begin && i < c->proxy_count; i++) {
		const struct cluster_proxy *server = &c->proxies[i];
		if (server->row->type != HAP_SERVER || !hap_is_called(server->row, name))
			continue;
		note.stopgap.weight = MAX(note.stopgap.weight, server->row->numbers[HAP_WEIGHT]);
		if (stopgap_notes_restarts(notes->plan))
			note.stopgap.reason = STOPGAP_UNFINISHED;
		else if (!stopgap_notes_is_server_command(notes->plan))
			continue;
		else if (stopgap_notes_is_node_down(c, server))
			note.stopgap.reason = STOPGAP_NODE_DOWN;
		else if (server->standby != STANDBY_NONE)
			note.stopgap.reason = STOPGAP_STANDBY;
		else if (!stopgap_notes_is_faulty(world, server, name))
			continue;
		note.kind = NOTE_BEGINS;
	}
	VEC_PUSH(&notes->items, struct note, note);
}

static void stopgap_notes_add_restart(struct stopgap_notes *notes, const struct cluster *c,
				      size_t index)
{
	const struct step_change *change = &plan_step(notes->plan, index)->change;
	const struct cluster_node *node = cluster_node_find(c, change->thing);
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

static bool stopgap_notes_is_removed_later(const struct plan *plan, size_t index)
{
	const char *id = plan_step(plan, index)->change.name;
	for (size_t i = index + 1; i < plan->steps.count; i++) {
		if (step_change_is(&plan_step(plan, i)->change, CHANGE_UNCONSTRAIN, NULL, id))
			return true;
	}
	return false;
}

/* A constraint is a stopgap if its plan removes it again, and it does not replace one of an operator's. */
static void stopgap_notes_add_constraint(struct stopgap_notes *notes, const struct cluster *c,
					 size_t index)
{
	const struct step_change *change = &plan_step(notes->plan, index)->change;
	struct note note = { index,
			     NOTE_ENDS,
			     { .subject = change->name, .kind = STOPGAP_CONSTRAINT } };
	if (step_change_constrains(change) && c->cib != NULL &&
	    constraint_find(c, change->name) == NULL &&
	    stopgap_notes_is_removed_later(notes->plan, index)) {
		const bool avoids_haproxy = change->kind == CHANGE_BAN &&
					    same_text(notes->plan->command->name, "move") &&
					    vip_ban_is_due(c, change->thing, change->value);
		note.kind = NOTE_BEGINS;
		note.stopgap.reason = avoids_haproxy ? STOPGAP_HAPROXY_DOWN : STOPGAP_UNFINISHED;
		note.stopgap.epoch = c->cib->epoch + 1;
	}
	VEC_PUSH(&notes->items, struct note, note);
}

/* A clear has no change of its own, but expects its constraints to be gone. */
static void stopgap_notes_add_clear(struct stopgap_notes *notes, size_t index)
{
	VEC_FOREACH (const struct condition, expected, &notes->plan->expected) {
		if (expected->kind == CONDITION_CONSTRAINT && !expected->wanted)
			VEC_ADD(&notes->items, struct note, index, NOTE_ENDS,
				{ .subject = expected->name, .kind = STOPGAP_CONSTRAINT });
	}
}

struct stopgap_notes *stopgap_notes_new(const struct plan *plan, const struct world_cluster *world)
{
	struct stopgap_notes *notes = xcalloc(1, sizeof(*notes));
	*notes = (struct stopgap_notes){ .arena = arena_new(), .plan = plan };
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		const enum step_change_kind kind = step->change.kind;
		if (step->carries_over)
			continue;
		if (kind == CHANGE_SERVER_STATE || kind == CHANGE_SERVER_WEIGHT)
			stopgap_notes_add_server(notes, world, i);
		else if (kind == CHANGE_SERVICE)
			stopgap_notes_add_restart(notes, world->cluster, i);
		else if (step_change_constrains(&step->change) || kind == CHANGE_UNCONSTRAIN)
			stopgap_notes_add_constraint(notes, world->cluster, i);
		else if (step->call.kind == STEP_CALL_CLEAR)
			stopgap_notes_add_clear(notes, i);
	}
	if (notes->items.count > 0)
		notes->cluster =
			owners_claim(OWNERS_STOPGAPS(world->name), world->site, notes->arena);
	return notes;
}

void stopgap_notes_free(struct stopgap_notes *notes)
{
	if (notes == NULL)
		return;
	vec_done(&notes->items);
	arena_free(notes->arena);
	free(notes);
}

/* Applies a note to the stopgaps, which have room for one more. Returns whether they have changed. */
static bool stopgap_notes_apply(struct stopgaps *all, enum note_kind kind,
				const struct stopgap *noted)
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
	else if (kind == NOTE_STAYS && all->items[at].reason == STOPGAP_HAPROXY_DOWN)
		return false;
	else
		all->items[at] = all->items[--all->count];
	return true;
}

/* The saved stopgaps, with room for so many more. */
static struct stopgaps stopgap_notes_load(const char *cluster, size_t room, struct arena *arena)
{
	const struct stopgaps kept = stopgaps_read(cluster, arena);
	struct stopgaps all = { arena_array(arena, kept.count + room, sizeof(*all.items)),
				kept.count };
	for (size_t i = 0; i < kept.count; i++)
		all.items[i] = kept.items[i];
	return all;
}

static void stopgap_notes_write(const char *cluster, const struct stopgaps *all)
{
	struct error err;
	if (!stopgaps_write(cluster, all, &err))
		log_warning("cannot save the temporary changes of this action: %s", err.text);
}

/* Sets the time at which a stopgap is first saved. */
static void stopgap_notes_date(const struct stopgap_notes *notes, struct stopgap *stopgap)
{
	if (stopgap->by != NULL)
		return;
	stopgap->at_ms = clock_wall_ms();
	stopgap->by = arena_strdup(notes->arena, user_name());
}

void stopgap_notes_step_done(struct stopgap_notes *notes, size_t step)
{
	VEC_FOREACH (struct note, note, &notes->items) {
		if (note->step != step || note->kind != NOTE_BEGINS)
			continue;
		struct arena *scratch = arena_new();
		struct stopgaps all = stopgap_notes_load(notes->cluster, 1, scratch);
		stopgap_notes_date(notes, &note->stopgap);
		note->stopgap.owner = process_tag_make(scratch);
		stopgap_notes_apply(&all, NOTE_BEGINS, &note->stopgap);
		stopgap_notes_write(notes->cluster, &all);
		note->stopgap.owner = NULL;
		arena_free(scratch);
	}
}

void stopgap_notes_step_skipped(struct stopgap_notes *notes, size_t step)
{
	VEC_FOREACH (struct note, note, &notes->items) {
		if (note->step == step)
			note->kind = NOTE_STAYS;
	}
}

void stopgap_notes_save(struct stopgap_notes *notes, size_t steps_done, bool is_verified)
{
	bool has_changed = false;
	if (notes->items.count == 0)
		return;
	struct stopgaps all = stopgap_notes_load(notes->cluster, notes->items.count, notes->arena);
	const bool is_back =
		stopgap_notes_restarts(notes->plan) && steps_done == notes->plan->steps.count;
	VEC_FOREACH (struct note, note, &notes->items) {
		if (note->step >= steps_done || (note->kind == NOTE_REPAIRS && !is_verified))
			continue;
		const enum note_kind kind =
			is_back && note->kind == NOTE_BEGINS ? NOTE_ENDS : note->kind;
		stopgap_notes_date(notes, &note->stopgap);
		has_changed |= stopgap_notes_apply(&all, kind, &note->stopgap);
	}
	if (has_changed)
		stopgap_notes_write(notes->cluster, &all);
}
