/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/changes/diff.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/diff_common.h"
#include "model/network/action_note_list.h"
#include "model/source_title.h"
#include "model/subject.h"
#include "model/visibility.h"

/* An action is dated by the clock of the operator's host, which may be this far behind. */
#define ACTION_SKEW_MS (2 * CLOCK_MINUTE_MS)

static void diff_sources(struct diff *d)
{
	for (size_t i = 0; i < d->now->snapshot->source_count; i++) {
		const struct snapshot_source *now = &d->now->snapshot->sources[i];
		const struct snapshot_source *before =
			snapshot_source_find(d->before->snapshot, now->name, i);
		if (before == NULL || before->status.state == now->status.state ||
		    visibility_of(before) == VISIBILITY_AWAITED)
			continue;
		char state[EVENT_SUBJECT_SIZE + 32];
		struct statement said = { .name = "holter", .state = state };
		if (visibility_has_failed(now)) {
			said.verb = VERB_CANNOT;
			snprintf(state, sizeof(state), "read %s", SOURCE_TITLE(now->name));
			said.why = text_if_empty(now->status.reason, "reason unknown");
		} else if (visibility_is_stale(now)) {
			said.verb = VERB_HAS;
			snprintf(state, sizeof(state), "no recent data from %s",
				 SOURCE_TITLE(now->name));
		} else if (visibility_is_current(now)) {
			said.verb = VERB_CAN;
			snprintf(state, sizeof(state), "read %s again", SOURCE_TITLE(now->name));
		} else {
			continue;
		}
		event_add_statement(d->out, EVENT_SOURCE,
				    visibility_is_current(now) ? SEVERITY_OK : SEVERITY_WARNING,
				    now->name, &said)
			->change = true;
	}
}

static void diff_dc(struct diff *d, const struct summary_change *change,
		    const struct pcmk_summary *before, const struct pcmk_summary *now)
{
	bool moved = before->dc_present != TRI_FALSE;
	struct statement said = change_statement(TIMELINE_NEW_DC, diff_name(now->dc));
	if (change->has_lost_dc) {
		said = (struct statement){ .name = diff_name(before->dc),
					   .verb = VERB_IS_NO_LONGER,
					   .state = "the DC; the cluster has no DC" };
		event_add_statement(d->out, EVENT_CLUSTER, SEVERITY_CRITICAL, "", &said)->change =
			true;
	} else if (change->has_new_dc) {
		if (moved)
			said.reason = arena_printf(d->arena, "previously %s", before->dc);
		event_list_change(d->out, TIMELINE_NEW_DC, "", &said)->severity =
			moved ? SEVERITY_INFO : SEVERITY_OK;
	}
}

static void diff_option(struct diff *d, int8_t now, int8_t bad, const char *on, const char *off)
{
	if (!d->configured && now != TRI_UNKNOWN)
		event_list_add(d->out, EVENT_CLUSTER, now == bad ? SEVERITY_WARNING : SEVERITY_OK,
			       "", "%s", now == TRI_TRUE ? on : off);
}

static const struct action_note *diff_find_action(const struct action_notes *notes, int64_t id)
{
	for (size_t i = 0; i < notes->count; i++) {
		if (notes->items[i].id == id)
			return &notes->items[i];
	}
	return NULL;
}

static bool diff_has_notes(const struct snapshot *snapshot)
{
	return FIND_BY(snapshot->network, snapshot->network_count, name, ACTION_NOTE_DOCUMENT) !=
	       NULL;
}

/* Whether an action ended before the previous status. The notes are first read after the status.
 * Later, a node's notes disappear during a partition, and return afterward. */
static bool diff_is_old_action(const struct diff *d, const struct action_note *action)
{
	const struct snapshot *before = d->before->snapshot;
	const int64_t end_ms = action->id + action_note_span_ms(action);
	if (diff_has_notes(d->now->snapshot) && !diff_has_notes(before))
		return before->wall_ms > end_ms;
	for (size_t i = 0; i < before->source_count; i++) {
		const struct section *section = before->sources[i].section;
		if (section != NULL && section->data.pacemaker == d->before->pacemaker)
			return section->taken_wall_ms > end_ms + ACTION_SKEW_MS;
	}
	return false;
}

static void diff_add_action(struct diff *d, const struct action_note *action)
{
	struct event *event = event_list_add(d->out, EVENT_CLUSTER, SEVERITY_INFO, action->command,
					     "%s", action_note_sentence(action, d->arena));
	event->logged = TIMELINE_ACTION;
	event->lasted_ms = action->took_ms;
	event_set_location(event, action->node);
	event_set_changed(event, action->changed);
}

/* Reports the actions with holter that have ended. Returns the login of one that ran meanwhile, or
 * NULL. */
static const char *diff_actions(struct diff *d)
{
	const struct action_notes before = action_note_list(d->before, d->arena);
	const struct action_notes now = action_note_list(d->now, d->arena);
	const char *user = NULL;
	for (size_t i = now.count; i-- > 0;) {
		const struct action_note *action = &now.items[i];
		const struct action_note *known = diff_find_action(&before, action->id);
		const bool is_open = action->outcome == NOTE_OPEN;
		if (known != NULL && known->outcome != NOTE_OPEN)
			continue;
		if (is_open && d->now->snapshot->wall_ms > action->id + action_note_span_ms(action))
			continue;
		if (!is_open && (known != NULL || !diff_is_old_action(d, action)))
			diff_add_action(d, action);
		user = action->user;
	}
	return user;
}

static void diff_summary(struct diff *d)
{
	/* A note can change while the status does not. */
	const char *acting = d->before->pacemaker == NULL ? NULL : diff_actions(d);
	if (!diff_pacemaker(d))
		return;
	const struct pcmk_summary *before = &d->before->pacemaker->summary;
	const struct pcmk_summary *now = &d->now->pacemaker->summary;
	const struct summary_change change = compare_summary(before, now);
	diff_dc(d, &change, before, now);
	diff_option(d, change.maintenance_mode, TRI_TRUE, "maintenance mode enabled",
		    "maintenance mode disabled");
	diff_option(d, change.stop_all_resources, TRI_TRUE,
		    "stop-all-resources is set: all resources will stop",
		    "resources are allowed to run again");
	diff_option(d, change.stonith_enabled, TRI_FALSE, "fencing enabled", "fencing disabled");
	if (!d->configured && change.has_new_quorum_policy)
		event_list_add(d->out, EVENT_CLUSTER, SEVERITY_INFO, "",
			       "no-quorum-policy changed to %s (was %s)", now->no_quorum_policy,
			       before->no_quorum_policy);
	/* A colleague may have used the same tool on the same node, so only the time is certain. */
	if (change.is_by_user && !cluster_is_agent(d->now, now->change_user, now->change_client) &&
	    !d->is_set_alike)
		event_add_statement(
			d->out, EVENT_CHANGE, SEVERITY_INFO, "",
			&(struct statement){
				.name = text_or(now->change_user, "an unknown user"),
				.state = "changed the configuration",
				.location = now->change_origin,
				.reason = now->change_client,
				.then = acting == NULL
						? NULL
						: arena_printf(d->arena, "%s's action was running",
							       acting) });
}

static const char *fencing_key(struct diff *d, const struct pcmk_fencing *f)
{
	return arena_printf(d->arena, "%s %s %s %s %s", diff_name(f->target), diff_name(f->action),
			    diff_name(f->status), diff_name(f->client),
			    f->completed.text == NULL || f->outcome == PCMK_FENCING_PENDING
				    ? "-"
				    : f->completed.text);
}

static void add_fencing(struct diff *d, const struct pcmk_fencing *f)
{
	const char *target = diff_name(f->target);
	const char *action = diff_name(f->action);
	const char *by = text_or(f->delegate, f->origin);
	const char *why = text_if_empty(f->exit_reason, NULL);
	bool done = pacemaker_fencing_is_down(f);
	if (f->outcome == PCMK_FENCING_UNFENCED) {
		event_list_add(d->out, EVENT_FENCING, SEVERITY_INFO, target, "%s was unfenced",
			       target);
		return;
	}
	if (f->outcome == PCMK_FENCING_PENDING) {
		event_list_add(d->out, EVENT_FENCING, SEVERITY_WARNING, target,
			       "fencing of %s (%s) started, requested by %s", target, action,
			       diff_name(f->client));
		return;
	}
	struct statement said =
		change_statement(done ? TIMELINE_FENCED : TIMELINE_FENCING_FAILED, target);
	said.reason = arena_printf(d->arena, "%s%s%s", action, arena_prefixed(d->arena, " by ", by),
				   arena_prefixed(d->arena, ": ", why));
	event_add_statement(d->out, EVENT_FENCING, done ? SEVERITY_WARNING : SEVERITY_CRITICAL,
			    target, &said);
}

/* A node that has only just joined has no history of fencing yet: what it learns then is no news. */
static bool is_learned(const struct diff *d, const struct pcmk_fencing *f)
{
	return d->before->pacemaker->fencing_count == 0 && cluster_is_fenced_before(d->before, f);
}

/* What was done is told oldest first, and stands newest first. */
static void diff_fencing(struct diff *d)
{
	if (!diff_pacemaker(d))
		return;
	const struct pacemaker *before = d->before->pacemaker;
	const struct pacemaker *now = d->now->pacemaker;
	struct map known = { 0 };
	if (before->fencing_unavailable > 0 || now->fencing_unavailable > 0)
		return;
	for (size_t i = 0; i < before->fencing_count; i++)
		map_add(&known, fencing_key(d, &before->fencing[i]), i);
	for (size_t i = now->fencing_count; i-- > 0;) {
		if (map_get(&known, fencing_key(d, &now->fencing[i])) == MAP_NONE &&
		    !is_learned(d, &now->fencing[i]))
			add_fencing(d, &now->fencing[i]);
	}
	map_done(&known);
}

/* Tells the bans of one cluster that the other has not. */
static void tell_bans(struct diff *d, const struct pacemaker *in, const struct pacemaker *not_in,
		      enum verb verb, enum severity severity)
{
	struct map known = { 0 };
	for (size_t i = 0; i < not_in->ban_count; i++)
		map_add(&known, diff_name(not_in->bans[i].id), i);
	for (size_t i = 0; i < in->ban_count; i++) {
		const struct pcmk_ban *ban = &in->bans[i];
		const char *resource = diff_name(ban->resource);
		const char *node = diff_name(ban->node);
		bool promoted = ban->promoted_only == TRI_TRUE;
		if (map_get(&known, diff_name(ban->id)) == MAP_NONE)
			event_add_statement(
				d->out, EVENT_RESOURCE, severity, resource,
				&(struct statement){
					.name = resource,
					.verb = verb,
					.state = promoted ? "banned from the Promoted role"
							  : "banned",
					.from = promoted ? NULL : node,
					.location = promoted ? node : NULL });
	}
	map_done(&known);
}

static void tell_ticket(struct diff *d, const struct pcmk_ticket *now)
{
	const struct pacemaker *older = d->before->pacemaker;
	const char *id = now->id;
	const struct pcmk_ticket *before = FIND_BY(older->tickets, older->ticket_count, id, id);
	if (id != NULL && now->status != NULL &&
	    (before == NULL || !same_or_none(before->status, now->status)))
		event_list_add(d->out, EVENT_CLUSTER,
			       strcmp(now->status, "granted") == 0 ? SEVERITY_OK : SEVERITY_WARNING,
			       id, "ticket %s %s", id, now->status);
	if (before != NULL && tri_changed(before->standby, now->standby))
		event_list_add(d->out, EVENT_CLUSTER,
			       now->standby == TRI_TRUE ? SEVERITY_WARNING : SEVERITY_OK, id,
			       now->standby == TRI_TRUE ? "ticket %s in standby"
							: "ticket %s out of standby",
			       id);
}

static bool diff_is_omitted(const struct diff *d, unsigned part)
{
	return pacemaker_omits(d->before->pacemaker, part) ||
	       pacemaker_omits(d->now->pacemaker, part);
}

static void diff_tickets(struct diff *d)
{
	if (!diff_pacemaker(d) || diff_is_omitted(d, PCMK_OMITS_TICKETS))
		return;
	const struct pacemaker *before = d->before->pacemaker;
	const struct pacemaker *now = d->now->pacemaker;
	for (size_t i = 0; i < now->ticket_count; i++)
		tell_ticket(d, &now->tickets[i]);
	for (size_t i = 0; i < before->ticket_count; i++) {
		const char *id = before->tickets[i].id;
		if (id != NULL && FIND_BY(now->tickets, now->ticket_count, id, id) == NULL)
			event_list_add(d->out, EVENT_CLUSTER, SEVERITY_INFO, id,
				       "ticket %s no longer exists", id);
	}
}

static void diff_bans(struct diff *d)
{
	const struct pacemaker *before = d->before->pacemaker;
	const struct pacemaker *now = d->now->pacemaker;
	if (!diff_pacemaker(d) || d->configured || diff_is_omitted(d, PCMK_OMITS_BANS))
		return;
	tell_bans(d, now, before, VERB_IS, SEVERITY_WARNING);
	tell_bans(d, before, now, VERB_IS_NO_LONGER, SEVERITY_INFO);
}

/* Quorum by Pacemaker and corosync: lost if one of them reports that. */
static int8_t diff_corosync_quorum(const struct cluster *c)
{
	if (cluster_lacks_quorum(c))
		return TRI_FALSE;
	if (c->corosync != NULL && c->corosync->quorate != TRI_UNKNOWN)
		return c->corosync->quorate;
	return c->pacemaker == NULL ? TRI_UNKNOWN : c->pacemaker->summary.quorate;
}

static void diff_qdevice(struct diff *d)
{
	const struct coro_qdevice *before = d->before->corosync->qdevice;
	const struct coro_qdevice *now = d->now->corosync->qdevice;
	if (before == NULL || now == NULL)
		return;
	bool was = before->alive != TRI_FALSE && before->casts_vote != TRI_FALSE;
	bool is = now->alive != TRI_FALSE && now->casts_vote != TRI_FALSE;
	if (was != is)
		event_list_add(d->out, EVENT_QUORUM, is ? SEVERITY_OK : SEVERITY_WARNING, "",
			       is ? "quorum device is voting again" : "quorum device lost")
			->change = true;
}

static void diff_quorum(struct diff *d)
{
	enum timeline_kind kind =
		compare_quorum(diff_corosync_quorum(d->before), diff_corosync_quorum(d->now));
	if (kind != TIMELINE_KIND_COUNT) {
		const struct statement said = change_statement(kind, NULL);
		event_list_change(d->out, kind, "", &said);
	}
	const struct corosync *before = d->before->corosync;
	const struct corosync *now = d->now->corosync;
	if (before == NULL || now == NULL || before == now)
		return;
	if (before->expected_votes >= 0 && now->expected_votes >= 0 &&
	    before->expected_votes != now->expected_votes)
		event_list_add(d->out, EVENT_QUORUM, SEVERITY_INFO, "",
			       "expected votes changed to %d (was %d)", now->expected_votes,
			       before->expected_votes);
	diff_qdevice(d);
}

/* The cluster's name of a node: it knows more names than corosync. */
static const char *diff_corosync_name(struct diff *d, const struct coro_node *node)
{
	for (size_t i = 0; i < d->now->node_count; i++) {
		if (d->now->nodes[i].coro == node)
			return d->now->nodes[i].name;
	}
	return node->name != NULL ? node->name
				  : arena_printf(d->arena, "node %lld", (long long)node->id);
}

static void diff_corosync_add_link(void *user, const struct corosync *now,
				   const struct coro_link *link, const struct coro_node *peer)
{
	struct diff *d = user;
	const struct coro_node *local = corosync_local_node(now);
	bool up = link->connected == TRI_TRUE;
	/* A node that is gone has no links: this is no news. */
	bool gone = peer != NULL && peer->member == TRI_FALSE;
	const char *to = peer == NULL ? NULL : diff_corosync_name(d, peer);
	const char *name = to == NULL ? arena_printf(d->arena, "link %d", link->id)
				      : arena_printf(d->arena, "link %d to %s", link->id, to);
	const char *subject = subject_of_link(to, link->id, d->arena);
	enum timeline_kind change = up ? TIMELINE_LINK_UP : TIMELINE_LINK_DOWN;
	struct statement said = change_statement(change, name);
	if (local != NULL)
		said.reason =
			arena_printf(d->arena, "reported by %s", diff_corosync_name(d, local));
	struct event *event = event_list_change(d->out, change, subject, &said);
	event_set_owner(event, strlen(text_or(to, "")));
	if (gone && !up)
		event->severity = SEVERITY_INFO;
}

static void diff_links(struct diff *d)
{
	if (d->now->corosync != NULL && d->before->corosync != d->now->corosync)
		corosync_compare_links(d->before->corosync, d->now->corosync,
				       diff_corosync_add_link, d);
}

/* In this order: what explains comes before what it explains. */
static void (*const steps[])(struct diff *d) = {
	diff_sources,  diff_quorum,    diff_summary,   diff_nodes,     diff_links,
	diff_fencing,  diff_tickets,   diff_bans,      diff_resources, diff_resources_gone,
	diff_failures, diff_instances, diff_pair_rows, diff_rows,      diff_inventory,
};

static void take_step(void *work, size_t step)
{
	steps[step](work);
}

struct diff *diff_begin(const struct cluster *before, const struct cluster *now,
			struct event_list *out)
{
	struct diff *d = xcalloc(1, sizeof(*d));
	*d = (struct diff){ .before = before, .now = now, .out = out, .arena = arena_new() };
	return d;
}

bool diff_step(struct diff *d, int64_t budget_us)
{
	return slices_run(&d->slices, ARRAY_SIZE(steps), take_step, d, budget_us);
}

void diff_end(struct diff *d)
{
	map_done(&d->told);
	map_done(&d->failures);
	map_done(&d->old_failures);
	map_done(&d->leaf_keys);
	map_done(&d->leaf_ids[0]);
	map_done(&d->leaf_ids[1]);
	hap_finder_done(&d->rows);
	arena_free(d->arena);
	free(d);
}

/* For `holter diff`: the live console only reports who changed the configuration. */
static void diff_configuration_add(void *user, const struct configured_item *item,
				   enum configured_edit what, const struct configured_item *before)
{
	static const enum event_kind kinds[] = {
		[OWNED_BY_CLUSTER] = EVENT_CLUSTER,
		[OWNED_BY_NODE] = EVENT_NODE,
		[OWNED_BY_RESOURCE] = EVENT_RESOURCE,
		[OWNED_BY_NONE] = EVENT_CLUSTER,
	};
	struct diff *d = user;
	char words[CONFIGURED_TEXT_SIZE];
	char name[CONFIGURED_TEXT_SIZE];
	bool pair = strcmp(item->element, "nvpair") == 0;
	configured_text(item, what, before, words, sizeof(words));
	configured_item_name(item, name, sizeof(name));
	if (strcmp(item->element, "node") == 0)
		snprintf(name, sizeof(name), "node@%s", diff_name(item->owner));
	map_add(&d->told, arena_strdup(d->arena, name), 0);
	event_list_add(d->out, kinds[item->owned_by], configured_severity(item, what),
		       item->owner != NULL ? item->owner
		       : pair              ? ""
					   : item->id,
		       "%s", words);
}

void diff_documents(const struct cluster *before, const struct cluster *now,
		    const struct configured configured[2], struct event_list *out)
{
	struct diff *d = diff_begin(before, now, out);
	if (configured != NULL) {
		size_t count = out->count;
		configured_each(&configured[0], &configured[1], diff_configuration_add, d);
		d->configured = true;
		d->is_set_alike = out->count == count;
	}
	while (diff_step(d, INT64_C(1000000)))
		;
	diff_end(d);
}
