/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the facts that tell whether a node can be fenced. */

#include "model/fencing.h"

#include <inttypes.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/host.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib_option.h"
#include "model/cluster.h"
#include "model/node_tools.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "model/tri.h"
#include "model/visibility.h"

/* A booth site sends at least every half term, which is some minutes. */
#define SITE_LOST_MS INT64_C(900000)

void fencing_fact(struct fencing_facts *facts, const char *what, int8_t good, int64_t at_ms,
		  const char *format, ...)
{
	char text[512];
	TEXT_FORMAT(text, format);
	facts->items = arena_grow(facts->arena, facts->items, facts->count, &facts->cap,
				  sizeof(*facts->items));
	facts->items[facts->count++] = (struct fencing_fact){
		.what = what,
		.text = arena_strdup(facts->arena, text),
		.at_ms = at_ms,
		.good = good,
	};
}

/* NULL if the last query failed: what a node reported before it was fenced is no longer true. */
static const struct node_tools *fencing_sbd_current_tools(const struct snapshot *snapshot, size_t i)
{
	const struct snapshot_source *source = &snapshot->tools[i];
	if (source->section == NULL || visibility_has_failed(source))
		return NULL;
	return source->section->data.tools;
}

static const struct sbd_device *fencing_sbd_find_device(const struct node_tools *tools,
							const char *path)
{
	return tools == NULL ? NULL : FIND_BY(tools->sbd, tools->sbd_count, path, path);
}

const struct node_tools *fencing_sbd_find_tools(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		const struct node_tools *tools = fencing_sbd_current_tools(snapshot, i);
		if (tools != NULL && tools->sbd_count > 0)
			return tools;
	}
	return NULL;
}

const struct sbd_device *fencing_sbd_find_listed(const struct snapshot *snapshot, const char *path)
{
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		const struct sbd_device *device =
			fencing_sbd_find_device(fencing_sbd_current_tools(snapshot, i), path);
		if (device != NULL && device->readable == TRI_TRUE)
			return device;
	}
	return NULL;
}

const struct sbd_slot *fencing_sbd_find_slot(const struct sbd_device *device, const char *node)
{
	for (size_t i = 0; device != NULL && i < device->slot_count; i++) {
		if (strcasecmp(device->slots[i].node, node) == 0)
			return &device->slots[i];
	}
	return NULL;
}

bool fencing_sbd_has_message(const struct sbd_slot *slot)
{
	return slot != NULL && !text_is_choice("clear|test|exit", slot->message);
}

struct sbd_loss fencing_sbd_find_own_loss(const struct snapshot *snapshot, const char *path,
					  const char *node)
{
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		const struct node_tools *tools = fencing_sbd_current_tools(snapshot, i);
		const struct sbd_device *device = fencing_sbd_find_device(tools, path);
		if (device != NULL && device->readable == TRI_FALSE &&
		    host_is_same(tools->node, node))
			return (struct sbd_loss){ .device = device, .node = node };
	}
	return (struct sbd_loss){ .device = NULL };
}

struct sbd_loss fencing_sbd_find_loss(const struct cluster *cluster, const char *path,
				      const char *node)
{
	struct sbd_loss loss = fencing_sbd_find_own_loss(cluster->snapshot, path, node);
	if (loss.device != NULL)
		return loss;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *other = &cluster->nodes[i];
		if (!pacemaker_node_is_member(other->pcmk) ||
		    !pacemaker_node_has_joined(other->pcmk) || strcasecmp(other->name, node) == 0)
			continue;
		loss = fencing_sbd_find_own_loss(cluster->snapshot, path, other->name);
		if (loss.device == NULL)
			break;
	}
	return loss;
}

/* Adds a device. Returns whether the node's sbd would read a message there. */
static int8_t fencing_facts_add_device(struct fencing_facts *facts, const struct cluster *cluster,
				       const struct sbd_device *device, const char *node)
{
	const char *path = device->path;
	const struct sbd_loss loss = fencing_sbd_find_loss(cluster, path, node);
	const struct sbd_device *listed = fencing_sbd_find_listed(cluster->snapshot, path);
	const struct sbd_slot *slot = fencing_sbd_find_slot(listed, node);
	if (loss.device != NULL)
		fencing_fact(facts, "SBD", TRI_FALSE, -1, "%s cannot be read on %s (%s)", path,
			     loss.node, loss.device->error);
	else if (listed == NULL)
		fencing_fact(facts, "SBD", TRI_UNKNOWN, -1, "%s: slot is unknown (%s)", path,
			     device->error);
	else if (slot == NULL)
		fencing_fact(facts, "SBD", TRI_FALSE, -1, "%s has no slot for this node", path);
	else if (fencing_sbd_has_message(slot))
		fencing_fact(facts, "SBD", TRI_FALSE, -1,
			     "%s: \"%s\" from %s; sbd has not started on this node since", path,
			     slot->message, text_or(slot->sender, "?"));
	else if (strcmp(slot->message, "exit") == 0)
		fencing_fact(facts, "SBD", TRI_FALSE, -1, "%s: sbd was stopped on this node", path);
	else
		fencing_fact(facts, "SBD", TRI_TRUE, -1, "%s: slot is clear", path);
	return facts->items[facts->count - 1].good;
}

/* SBD's fencing takes msgwait. Returns a warning if Pacemaker's timeout is shorter, or NULL. */
static const char *fencing_facts_check_limit(const struct fencing_facts *facts,
					     const struct cluster *cluster,
					     const struct sbd_device *device)
{
	int64_t limit_ms;
	static const char name[] = "fencing-timeout";
	const char *limit = cib_option_value(cluster->cib, name);
	if (limit == NULL || device->msgwait_s < 0 || !num_duration_ms(limit, &limit_ms) ||
	    limit_ms >= device->msgwait_s * INT64_C(1000))
		return NULL;
	return arena_printf(facts->arena, "%s is %s, and SBD takes %" PRId32 "s (msgwait)",
			    cib_option_name(cluster, name), limit, device->msgwait_s);
}

const char *fencing_facts_sbd(struct fencing_facts *facts, const struct cluster *cluster,
			      const char *node)
{
	const struct node_tools *tools = fencing_sbd_find_tools(cluster->snapshot);
	const char *why = NULL;
	size_t usable = 0; /* or unknown */
	if (tools == NULL)
		return NULL;
	for (size_t i = 0; i < tools->sbd_count; i++) {
		usable +=
			fencing_facts_add_device(facts, cluster, &tools->sbd[i], node) != TRI_FALSE;
		if (why == NULL)
			why = fencing_facts_check_limit(facts, cluster, &tools->sbd[i]);
	}
	/* A majority of devices must get the message; of two that is both. */
	if (usable * 2 > tools->sbd_count)
		return why;
	return tools->sbd_count == 1 ? facts->items[facts->count - 1].text
				     : arena_printf(facts->arena,
						    "SBD can reach this node through only %zu of "
						    "%zu devices (no majority)",
						    usable, tools->sbd_count);
}

static const char *fencing_facts_vote(int8_t votes)
{
	if (votes == TRI_UNKNOWN)
		return "";
	return votes == TRI_TRUE ? ", voting" : ", not voting";
}

static void fencing_facts_add_qdevice(struct fencing_facts *facts, const struct cluster *cluster,
				      const struct node_tools *tools)
{
	const struct coro_qdevice *device =
		cluster->corosync == NULL ? NULL : cluster->corosync->qdevice;
	const struct qdevice_state *q = tools == NULL ? NULL : tools->qdevice;
	if (q != NULL) {
		bool good = strcmp(q->state, "Connected") == 0 && q->votes != TRI_FALSE;
		fencing_fact(facts, "quorum device", tri_of(good), q->answered.ms, "%s, %s: %s%s",
			     text_or(q->server, "?"), text_or(q->algorithm, "?"), q->state,
			     fencing_facts_vote(q->votes));
	} else if (device != NULL) {
		fencing_fact(facts, "quorum device", device->alive, -1, "%s%s%s",
			     text_or(device->model, "unknown model"),
			     device->alive == TRI_FALSE ? ", not responding" : "",
			     fencing_facts_vote(device->casts_vote));
	}
}

static void fencing_facts_add_ticket(struct fencing_facts *facts, const struct booth_ticket *t,
				     int64_t now_ms)
{
	bool over = t->expires.ms >= 0 && t->expires.ms < now_ms;
	if (t->several)
		fencing_fact(facts, "ticket", TRI_FALSE, -1, "%s is granted to several sites",
			     t->name);
	else if (t->leader == NULL)
		fencing_fact(facts, "ticket", TRI_FALSE, -1, "%s is not granted to any site",
			     t->name);
	else
		fencing_fact(facts, "ticket", tri_of(!over), t->expires.ms,
			     "%s is granted to %s%s%s", t->name, t->leader,
			     t->pending ? ", not yet in the CIB" : "",
			     over                      ? ", expired"
			     : t->expires.ms >= 0      ? ", expires"
			     : t->expires.text == NULL ? ""
						       : ", expiry time unknown");
}

/* Adds the tickets and sites of the first node where booth answered. */
static void fencing_facts_add_tickets(struct fencing_facts *facts, const struct cluster *cluster)
{
	const struct snapshot *snapshot = cluster->snapshot;
	const struct node_tools *tools = NULL;
	for (size_t i = 0; tools == NULL && i < snapshot->tool_count; i++) {
		const struct section *s = snapshot->tools[i].section;
		if (s != NULL && s->data.tools->ticket_count > 0)
			tools = s->data.tools;
	}
	for (size_t i = 0; tools != NULL && i < tools->ticket_count; i++)
		fencing_facts_add_ticket(facts, &tools->tickets[i], snapshot->wall_ms);
	for (size_t i = 0; tools != NULL && i < tools->site_count; i++) {
		const struct booth_peer *site = &tools->sites[i];
		bool lost = site->heard.ms < 0 || snapshot->wall_ms - site->heard.ms > SITE_LOST_MS;
		fencing_fact(facts, site->kind, site->heard.ms < 0 ? TRI_UNKNOWN : tri_of(!lost),
			     site->heard.ms, "%s last seen", site->address);
	}
}

void fencing_facts_for_node(struct fencing_facts *facts, const struct cluster *cluster,
			    const char *node)
{
	const struct node_tools *tools = node_tools_find(cluster->snapshot, node);
	if (tools != NULL && tools->watchdog != NULL)
		fencing_fact(facts, "watchdog", tri_of(strstr(tools->watchdog, ", active") != NULL),
			     -1, "%s", tools->watchdog);
	for (size_t i = 0; tools != NULL && i < tools->sbd_count; i++) {
		if (tools->sbd[i].watched == TRI_FALSE)
			fencing_fact(facts, "SBD", TRI_FALSE, -1,
				     "sbd on this node is not watching %s", tools->sbd[i].path);
	}
	fencing_facts_add_qdevice(facts, cluster, tools);
	fencing_facts_add_tickets(facts, cluster);
}

bool fencing_is_on_fail(const struct cib_resource *r, const struct pcmk_failure *failure,
			const char *on_fail)
{
	for (size_t i = 0; r != NULL && i < r->operation_count; i++) {
		const struct cib_operation *op = &r->operations[i];
		if (!same_text(op->on_fail, on_fail))
			continue;
		if (failure == NULL || failure->task == NULL)
			return true;
		if (same_text(op->name, failure->task) &&
		    (op->interval_ms <= 0 || failure->interval_ms < 0 ||
		     op->interval_ms == failure->interval_ms))
			return true;
	}
	return false;
}

const struct pcmk_failure *fencing_find_failure(const struct cluster *cluster, const char *node)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	const struct pcmk_failure *stop = pcmk_failed_stop(pacemaker, node);
	for (size_t i = 0; stop == NULL && i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &pacemaker->failures[i];
		if (!same_text(f->node, node) || f->task == NULL)
			continue;
		const size_t resource = cluster_resource_first(cluster, f->resource);
		if (resource != CLUSTER_NONE &&
		    fencing_is_on_fail(cluster->resources[resource].cib, f, "fence"))
			return f;
	}
	return stop;
}

const char *fencing_failure_text(const struct pcmk_failure *failure)
{
	return same_text(failure->task, "stop") ? "failed to stop" : "failed";
}
