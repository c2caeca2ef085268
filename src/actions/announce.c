/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Publishes an action's start, outcome and downtime in the cluster for other operators to see. */

#include "actions/announce.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "actions/commands/command.h"
#include "actions/lock.h"
#include "actions/private_attribute.h"
#include "actions/sandbox/preview.h"
#include "actions/share.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/io/host_access.h"
#include "base/io/io.h"
#include "base/io/process_tag.h"
#include "base/io/timer.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/user.h"
#include "collectors/collector.h"
#include "engine/engine.h"
#include "model/cib.h"
#include "model/live_incident.h"
#include "model/network/action_note_list.h"
#include "model/note_field.h"
#include "model/override.h"

/* The CIB is read after the status that has proved the action, and its epoch is worth a short wait. */
#define CIB_WAIT_MS 5000
#define CIB_LOOK_MS 25

/* Longer lists are cut anyway, and would take quadratic time. */
#define LIST_MAX NOTE_FIELD_SIZE_MAX

struct announcement {
	struct io *io;
	const struct engine *engine;
	struct arena *arena;
	const struct plan *plan;
	struct action_note note;
	int64_t epoch; /* of the CIB before the action */
	int64_t ended_ms; /* monotonic */
	const char *holder; /* the node for the attributes */
	int64_t fenced_ms; /* its last fencing before it was chosen, or -1 */
	bool has_earlier; /* it has another action's note */
	bool is_placed; /* it has this note's first half */
	bool is_written; /* something may have arrived */
	bool has_worked; /* the last write */

	struct request request;
	struct bytes output;
	struct io_job *job;
	struct share *share;
	struct timer timer;
	void (*next)(void *announcement);
	void (*begun)(void *announcement); /* follows the write of the note's first half */
	void (*done)(void *user);
	void *user;
};

/* Adds PREFIXNAME to a list, once. `name` may be NULL. */
static void announce_add(const char **list, const char *prefix, const char *name,
			 struct arena *arena)
{
	if (name != NULL && strlen(*list) < LIST_MAX && !action_note_has(*list, prefix, name))
		*list = arena_printf(arena, "%s%s%s%s", *list, **list == '\0' ? "" : " ", prefix,
				     name);
}

/* The name of what a step changes, or NULL. */
static const char *announce_name(const struct step_change *change, struct arena *arena)
{
	switch (change->kind) {
	case CHANGE_NODE_ATTRIBUTE:
	case CHANGE_META:
	case CHANGE_PARAMETER: return arena_printf(arena, "%s@%s", change->name, change->entity);
	case CHANGE_PROPERTY:
	case CHANGE_OPERATION:
	case CHANGE_PREFER:
	case CHANGE_BAN:
	case CHANGE_CONSTRAIN:
	case CHANGE_UNCONSTRAIN: return change->name;
	case CHANGE_PACEMAKER:
		return arena_printf(arena, ACTION_NOTE_PACEMAKER "%s", change->entity);
	case CHANGE_SERVER_STATE:
	case CHANGE_SERVER_HEALTH:
		return arena_printf(arena, ACTION_NOTE_SERVER "%s/%s", change->entity,
				    change->name);
	default: return NULL;
	}
}

static void announce_add_change(struct action_note *note, const struct step_change *change,
				struct arena *arena)
{
	announce_add(&note->changed, "", announce_name(change, arena), arena);
}

/* Whether a step leaves something that an operator has to lift. */
static bool announce_is_override(const struct step_change *change)
{
	switch (change->kind) {
	case CHANGE_NODE_ATTRIBUTE:
	case CHANGE_META:
	case CHANGE_PROPERTY: return override_is_set(change->name, change->value);
	case CHANGE_PREFER:
	case CHANGE_BAN:
	case CHANGE_CONSTRAIN: return true;
	case CHANGE_PACEMAKER: return !change->on;
	case CHANGE_SERVER_STATE:
	case CHANGE_SERVER_HEALTH: return change->state != HAP_STATE_UP;
	default: return false;
	}
}

/* The overrides that the plan has left. The last step on each setting decides, except that a move
 * skips the removal of a constraint that is still needed. A long `changed` is cut, and what it lacks
 * is left out, since no action could remove that from the shared state again. */
static const char *announce_list_overrides(const struct plan *plan, const char *changed,
					   const struct cib *cib, struct arena *arena)
{
	const struct step *steps = plan->steps.items;
	const char *decided = "";
	const char *left = "";
	for (size_t i = plan->steps.count; i-- > 0;) {
		const struct step_change *change = &steps[i].change;
		const char *name = announce_name(change, arena);
		if (!action_note_has(changed, "", name))
			continue;
		if (change->kind == CHANGE_UNCONSTRAIN && cib != NULL &&
		    FIND_BY(cib->constraints, cib->constraint_count, id, name) != NULL)
			continue;
		if (announce_is_override(change) && !action_note_has(decided, "", name))
			announce_add(&left, "", name, arena);
		announce_add(&decided, "", name, arena);
	}
	return left;
}

/* Every node logs the note, so it must not have a value that could be a secret. */
static void announce_hide_value(struct action_note *note, const struct plan *plan,
				const struct step_change *change, struct arena *arena)
{
	if (change->name == NULL || change->kind > CHANGE_OPERATION)
		return;
	const char *value = text_or(change->value, "");
	if (change->kind != CHANGE_PARAMETER &&
	    !secret_is_name(change->name, strlen(change->name)) &&
	    !secret_is_pair(change->name, strlen(change->name), value, strlen(value)))
		return;
	note->command = arena_printf(arena, "%s %s %s", plan->command->name,
				     text_or(change->entity, "cluster"), change->name);
	note->verb = ACTION_OTHER;
}

static void announce_read_plan(struct action_note *note, const struct plan *plan,
			       struct arena *arena)
{
	/* The configuration comes first, since a log may cut off the servers of an evacuation. */
	for (enum step_kind kind = STEP_TOOL; kind <= STEP_SOCKET; kind++) {
		VEC_FOREACH (const struct step, step, &plan->steps) {
			if (step->kind != kind)
				continue;
			announce_add_change(note, &step->change, arena);
			/* Its undo names the constraints that a tool removes on the way. */
			for (size_t i = 0; i < step->undo_count; i++)
				announce_add_change(note, &step->undo[i].change, arena);
			announce_hide_value(note, plan, &step->change, arena);
			if (step->call.kind == STEP_CALL_REBOOT ||
			    step->call.kind == STEP_CALL_POWER_OFF)
				announce_add(&note->changed, ACTION_NOTE_FENCING, step->call.node,
					     arena);
			if (kind == STEP_TOOL)
				announce_add(&note->tools, "", step->argv[0], arena);
		}
	}
}

static void announce_add_outages(struct action_note *note, const struct interruption *outages,
				 size_t count, struct arena *arena)
{
	for (size_t i = 0; i < count; i++) {
		if (!interruption_is_bounded(&outages[i]))
			continue;
		announce_add(&note->services, "", outages[i].service, arena);
		note->most_ms = MAX(note->most_ms, outages[i].span.most_ms);
		if (outages[i].known)
			note->likely_ms = MAX(note->likely_ms, outages[i].span.likely_ms);
	}
}

static void announce_read_preview(struct action_note *note, const struct preview *preview,
				  struct arena *arena)
{
	const char **list = &note->effects;
	announce_add_outages(note, preview->traffic.outages, preview->traffic.count, arena);
	const int64_t of_clients_ms = note->likely_ms;
	announce_add_outages(note, preview->forecast.items, preview->forecast.count, arena);
	/* The confirmation has led with the clients' downtime. */
	if (of_clients_ms > 0)
		note->likely_ms = of_clients_ms;
	VEC_FOREACH (const struct preview_change, change, &preview->changes) {
		const struct simulated_action *action = &change->action;
		if (change->anyway || action->resource == NULL)
			continue;
		const char *id =
			arena_strndup(arena, action->resource, strcspn(action->resource, ":"));
		announce_add(list, "", id, arena);
	}
	VEC_FOREACH (const struct preview_address, address, &preview->addresses)
		announce_add(list, "", address->address, arena);
	VEC_FOREACH (const struct preview_backend, backend, &preview->backends)
		announce_add(list, "", backend->backend, arena);
}

/* Whether only the note would make holter ask for a password, as for a drain. */
static bool announce_would_prompt(const struct engine *engine, const struct plan *plan)
{
	const char *host = engine_source(engine, SECTION_PACEMAKER, NULL)->host;
	VEC_FOREACH (const struct step, step, &plan->steps) {
		if (step->kind != STEP_SOCKET)
			return false;
	}
	return host_access_acts_by_password(host) && host_access_of(host)->sudo.password == NULL;
}

/* What is lost if a node's note is replaced: nothing, an old action, a recent one, a running one. */
static int64_t announce_worth(const struct action_notes *notes, const char *node)
{
	const struct action_note *note = FIND_BY(notes->items, notes->count, holder, node);
	if (note == NULL)
		return 0;
	return note->id + (action_note_is_running(note, clock_wall_ms()) ? CLOCK_DAY_MS : 0);
}

/* Each node keeps one note, and loses it when it leaves. The lock keeps others from choosing at the
 * same time. NULL if no node will stay. */
static const char *announce_find_holder(const struct action_note *note,
					const struct action_notes *earlier,
					const struct pacemaker *status)
{
	const char *best = NULL;
	for (size_t i = 0; i < status->node_count; i++) {
		const struct pcmk_node *node = &status->nodes[i];
		const bool stays =
			node->type <= PCMK_NODE_MEMBER && node->online == TRI_TRUE &&
			!action_note_has(note->changed, ACTION_NOTE_FENCING, node->name) &&
			!action_note_has(note->changed, ACTION_NOTE_PACEMAKER, node->name);
		if (stays && (best == NULL ||
			      announce_worth(earlier, node->name) < announce_worth(earlier, best)))
			best = node->name;
	}
	return best;
}

/* Returns false, and changes nothing, if no node can take the note. */
static bool announce_choose_holder(struct announcement *a, const struct cluster *cluster)
{
	const struct action_notes earlier = action_note_list(cluster, a->arena);
	const char *holder = announce_find_holder(&a->note, &earlier, cluster->pacemaker);
	if (holder == NULL)
		return false;
	a->holder = arena_strdup(a->arena, holder);
	a->fenced_ms = pcmk_fenced_ms(cluster->pacemaker, holder, INT64_MAX);
	a->is_placed = false;
	a->has_earlier = announce_worth(&earlier, holder) > 0;
	return true;
}

static const char *announce_mask(const char *text, struct arena *arena)
{
	char masked[512];
	return arena_strdup(arena, secret_mask_line(text, strlen(text), masked, sizeof(masked)));
}

struct announcement *announce_new(const struct announce_options *options)
{
	const struct cluster *cluster = engine_cluster(options->engine);
	const struct plan *plan = options->plan;
	if (cluster == NULL || cluster->pacemaker == NULL || !action_lock_is_needed(plan) ||
	    !action_lock_has_cluster(options->engine) ||
	    announce_would_prompt(options->engine, plan))
		return NULL;
	struct announcement *a = xcalloc(1, sizeof(*a));
	struct arena *arena = arena_new();
	const bool is_of_node = cluster_node_find(cluster, plan->target) != NULL;
	a->io = options->io;
	a->engine = options->engine;
	a->arena = arena;
	a->plan = plan;
	a->epoch = shared_state_epoch(cluster);
	a->note = (struct action_note){
		.id = clock_wall_ms(),
		.user = arena_strdup(arena, user_name()),
		.command = announce_mask(options->command, arena),
		.changed = "",
		.node = is_of_node ? plan->target : "",
		.reason = announce_mask(text_or(options->reason, ""), arena),
		.verb = plan->verb,
		.object = announce_mask(text_or(plan->object, ""), arena),
		.tools = "",
		.limit_ms = ACTION_NOTE_EXPIRY_MS,
		.services = "",
		.effects = "",
		.owner = process_tag_make(arena),
	};
	announce_read_plan(&a->note, plan, arena);
	announce_add(&a->note.effects, "", plan->target, arena);
	if (options->preview != NULL)
		announce_read_preview(&a->note, options->preview, arena);
	if (announce_choose_holder(a, cluster))
		return a;
	announce_free(a);
	return NULL;
}

static void announce_on_exit(void *user, const struct outcome *outcome)
{
	struct announcement *a = user;
	struct error err;
	a->job = NULL;
	a->has_worked = collector_outcome_check(outcome, 0, &err);
	/* A late write can still arrive, and would then need its outcome. */
	a->is_written |= a->has_worked || outcome->transport == TRANSPORT_TIMEOUT;
	if (!a->has_worked)
		log_warning("cannot record the action in the cluster: %s", err.text);
	timer_start(a->io, &a->timer, 0, a->next, a);
}

/* Sets an attribute, or deletes it if `value` is NULL. */
static void announce_write(struct announcement *a, const char *name, const char *value,
			   void (*next)(void *announcement))
{
	static const struct io_callbacks callbacks = { .done = announce_on_exit };
	struct error err;
	a->next = next;
	a->has_worked = false;
	bytes_reset(&a->output);
	if (private_attribute_request(a->engine, name, value, a->holder, a->arena, &a->request,
				      &err)) {
		a->request.timeout_ms = PRIVATE_ATTRIBUTE_TIMEOUT_MS;
		a->request.answer = &a->output;
		a->job = io_start(a->io, &a->request, &callbacks, a, &err);
	}
	if (a->job == NULL)
		timer_start(a->io, &a->timer, 0, next, a);
}

static void announce_finish(void *user)
{
	const struct announcement *a = user;
	a->done(a->user);
}

static void announce_placed(void *user)
{
	struct announcement *a = user;
	a->is_placed = a->has_worked;
	a->begun(a);
}

static void announce_write_begin(void *user)
{
	struct announcement *a = user;
	announce_write(a, ACTION_NOTE_BEGUN, action_note_format_begin(&a->note, a->arena),
		       announce_placed);
}

static void announce_place(struct announcement *a, void (*begun)(void *announcement))
{
	a->begun = begun;
	/* Pacemaker logs the old value first, which would leave no room for the new one. */
	if (a->has_earlier)
		announce_write(a, ACTION_NOTE_BEGUN, NULL, announce_write_begin);
	else
		announce_write_begin(a);
}

/* A node that leaves takes its attributes along, as when the action gets it fenced. The note then
 * needs another node, or nobody would learn its outcome. */
static void announce_keep_placed(struct announcement *a, void (*next)(void *announcement))
{
	const struct cluster *cluster = engine_cluster(a->engine);
	const struct pcmk_node *holder =
		cluster->pacemaker == NULL ? NULL : pcmk_node_find(cluster->pacemaker, a->holder);
	if (holder != NULL &&
	    (holder->online != TRI_TRUE ||
	     pcmk_fenced_ms(cluster->pacemaker, a->holder, INT64_MAX) > a->fenced_ms))
		announce_choose_holder(a, cluster);
	if (a->is_placed)
		next(a);
	else
		announce_place(a, next);
}

static void announce_renew(void *user);

static void announce_await_renewal(void *user)
{
	struct announcement *a = user;
	timer_start(a->io, &a->timer, ACTION_NOTE_RENEW_MS, announce_renew, a);
}

static void announce_write_renewal(void *user)
{
	struct announcement *a = user;
	a->note.took_ms = clock_wall_ms() - a->note.id;
	announce_write(a, ACTION_NOTE_ENDED, action_note_format_end(&a->note, a->arena),
		       announce_await_renewal);
}

static void announce_renew(void *user)
{
	announce_keep_placed(user, announce_write_renewal);
}

static void announce_begun(void *user)
{
	struct announcement *a = user;
	if (a->is_written)
		announce_await_renewal(a);
	announce_finish(a);
}

void announce_begin(struct announcement *a, void (*done)(void *user), void *user)
{
	a->done = done;
	a->user = user;
	announce_place(a, announce_begun);
}

/* Notes what the predicted outages have cost. No log shows that, since only HAProxy knows which
 * services need a resource. If one is still down, their length is unknown. */
static void announce_read_costs(struct action_note *note, const struct live_incidents *all,
				struct arena *arena)
{
	const char *counted = "";
	note->down = "";
	for (size_t i = 0; i < all->count; i++) {
		const struct live_incident *incident = &all->items[i];
		if (incident->merged_into != NULL || incident->seen_ms < note->id)
			continue;
		for (size_t k = 0; k < incident->cost_count; k++) {
			const struct service_cost *cost = &incident->costs[k];
			if (!cost->was_down || cost->is_alias ||
			    !action_note_has(note->services, "", cost->service))
				continue;
			if (cost->is_failing) {
				note->down_ms = 0;
				return;
			}
			note->down_ms = MAX(note->down_ms, live_incident_downtime_ms(cost));
			if (action_note_has(counted, "", cost->service))
				continue;
			announce_add(&counted, "", cost->service, arena);
			if (++note->down_count <= ACTION_NOTE_NAMED)
				note->down = counted;
		}
	}
}

static void announce_on_shared(void *user, const char *failure)
{
	if (failure != NULL)
		log_warning("cannot record the action's overrides in the cluster: %s", failure);
	announce_finish(user);
}

/* Later actions will replace the note, but its overrides can last for weeks. */
static void announce_share(void *user)
{
	struct announcement *a = user;
	const struct action_note *note = &a->note;
	const struct cluster *cluster = engine_cluster(a->engine);
	if (!a->has_worked || note->changed[0] == '\0' || note->outcome == NOTE_REFUSED ||
	    note->outcome == NOTE_FAILED) {
		announce_finish(a);
		return;
	}
	if (!engine_is_joined(a->engine) && clock_mono_ms() - a->ended_ms < CIB_WAIT_MS) {
		timer_start(a->io, &a->timer, CIB_LOOK_MS, announce_share, a);
		return;
	}
	const struct shared_entry entry = {
		.kind = SHARED_OVERRIDE,
		.from_ms = note->id,
		.until_ms = note->id + note->took_ms,
		.user = note->user,
		.reason = note->reason,
		.what = action_note_request(note, a->arena),
		.settings = announce_list_overrides(a->plan, note->changed, cluster->cib, a->arena),
		.epoch = shared_state_epoch(cluster),
	};
	a->share = share_begin(&(struct share_options){
		.io = a->io,
		.engine = a->engine,
		.change = { .added = arena_copy(a->arena, &entry, 1, sizeof(entry)),
			    .added_count = entry.settings[0] != '\0',
			    .settings = note->changed,
			    .from_epoch = a->epoch,
			    .to_epoch = entry.epoch },
		.has_acted = true,
		.done = announce_on_shared,
		.user = a,
	});
}

static void announce_write_outcome(void *user)
{
	struct announcement *a = user;
	announce_write(a, ACTION_NOTE_ENDED, action_note_format_end(&a->note, a->arena),
		       announce_share);
}

static void announce_write_end(void *user)
{
	struct announcement *a = user;
	if (a->is_written)
		announce_keep_placed(a, announce_write_outcome);
	else
		announce_finish(a);
}

void announce_end(struct announcement *a, enum note_outcome outcome, int64_t took_ms,
		  void (*done)(void *user), void *user)
{
	a->done = done;
	a->user = user;
	a->note.outcome = outcome;
	a->note.took_ms = took_ms;
	a->ended_ms = clock_mono_ms();
	announce_read_costs(&a->note, live_incident_list(engine_problems(a->engine)), a->arena);
	/* A renewal that is under way must not arrive after the outcome. */
	a->next = announce_write_end;
	share_free(a->share);
	a->share = NULL;
	if (a->job == NULL)
		timer_start(a->io, &a->timer, 0, announce_write_end, a);
}

void announce_free(struct announcement *a)
{
	if (a == NULL)
		return;
	timer_stop(&a->timer);
	io_cancel(a->job);
	share_free(a->share);
	bytes_done(&a->output);
	arena_free(a->arena);
	free(a);
}
