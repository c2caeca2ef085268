/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/map.h"
#include "model/tri.h"
#include "report/json_elements.h"

/* Of an attribute that occurs twice, the first counts: an object's keys are unique. */
static void emit_attributes(struct emitter *e, const struct pcmk_node *node)
{
	struct map seen = { 0 };
	emit_open(e, "attributes", '{', true);
	for (size_t i = 0; node != NULL && i < node->attribute_count; i++) {
		const struct pcmk_attribute *attribute = &node->attributes[i];
		if (map_add(&seen, attribute->name, i))
			emit_text(e, attribute->name, attribute->value);
	}
	emit_close(e);
	map_done(&seen);
}

static void emit_fencing_of(struct emitter *e, const struct fencing *fencing,
			    const struct cluster_node *node)
{
	const struct fencing_answer answer = fencing_of_node(fencing, node);
	emit_open(e, "fencing", '{', true);
	emit_truth(e, "works", answer.works);
	emit_text(e, "text", answer.text);
	emit_text(e, "evidence", fencing_proof(fencing, &answer));
	emit_time(e, "last_answer", answer.last_answer_ms);
	emit_close(e);
}

void emit_node(struct emitter *e, const struct fencing *fencing, const struct cluster_node *node)
{
	const struct cluster *cluster = fencing->cluster;
	const struct pcmk_node *p = node->pcmk;
	emit_text(e, "name", node->name);
	emit_text(e, "id", p == NULL ? NULL : p->id);
	emit_text(e, "type", pcmk_node_type_name(p == NULL ? PCMK_NODE_UNKNOWN : p->type));
	json_emit_members(e, pcmk_node_members, p);
	emit_attributes(e, node->pcmk);
	emit_texts(e, "aliases", node->aliases, node->alias_count);
	emit_texts(e, "addresses", node->addresses, node->address_count);
	emit_member(e, cluster, node->coro);
	if (cluster->counts.haproxy.servers < 0) {
		emit_null(e, "haproxy");
	} else {
		emit_open(e, "haproxy", '{', true);
		emit_number(e, "servers", (int64_t)node->server_count);
		emit_number(e, "servers_up", (int64_t)node->servers_up);
		emit_close(e);
	}
	emit_fencing_of(e, fencing, node);
}

static void emit_fail_counts(struct emitter *e, const struct cluster_resource *resource)
{
	for (size_t i = json_list(e, "fail_counts");
	     json_next(e, &i, resource->fail_count_count);) {
		const struct pcmk_history *history = resource->fail_counts[i];
		emit_text(e, "node", history->node);
		emit_score(e, "count", history->fail_count);
		emit_stamp(e, "last_failure", &history->last_failure);
	}
}

void emit_resource(struct emitter *e, const struct cluster *cluster,
		   const struct cluster_resource *resource)
{
	const struct pcmk_resource *r = resource->pcmk;
	struct pcmk_resource state = *r;
	bool leaf = pcmk_is_leaf(r);
	if (leaf)
		state.disabled = tri_of(pcmk_is_disabled(r) != 0);
	emit_text(e, "id", r->id);
	emit_text(e, "key", resource->key);
	emit_text(e, "kind", pcmk_kind_name(r->kind));
	emit_text(e, "parent", r->parent < 0 ? NULL : cluster->resources[r->parent].pcmk->id);
	emit_number(e, "instance", r->instance);
	emit_text(e, "agent", r->agent);
	emit_text(e, "role", r->role == PCMK_ROLE_UNKNOWN ? NULL : pcmk_role_name(r->role));
	json_emit_members(e, pcmk_resource_members, &state);
	if (leaf) {
		emit_truth(e, "last_known", tri_of(resource->last_known));
		emit_truth(e, "unwatched", tri_of(resource->unwatched));
	}
	if (r->kind == PCMK_CLONE)
		emit_truth(e, "promotable", r->promotable);
	if (pacemaker_has_instances(r->kind))
		emit_truth(e, "unique", r->unique);
	if (r->kind == PCMK_BUNDLE) {
		emit_text(e, "image", r->image);
		emit_text(e, "bundle_type", r->bundle_type);
	}
	emit_text(e, "locked_to", r->locked_to);
	emit_text(e, "pending", r->pending);
	emit_text(e, "description", r->description);
	emit_texts(e, "nodes", r->nodes, r->node_count);
	emit_fail_counts(e, resource);
	if (resource->migration_threshold < 0)
		emit_null(e, "migration_threshold");
	else
		emit_score(e, "migration_threshold", resource->migration_threshold);
}

void json_pacemaker_emit_lists(struct emitter *e, const struct pacemaker *p)
{
	static const struct pacemaker none = { .failures = NULL };
	if (p == NULL)
		p = &none;
	json_emit_list(e, "failures", pcmk_failure_members, p->failures, p->failure_count,
		       sizeof(*p->failures));
	json_emit_list(e, "fencing", pcmk_fencing_members, p->fencing, p->fencing_count,
		       sizeof(*p->fencing));
	json_emit_list(e, "bans", pcmk_ban_members, p->bans, p->ban_count, sizeof(*p->bans));
	json_emit_list(e, "tickets", pcmk_ticket_members, p->tickets, p->ticket_count,
		       sizeof(*p->tickets));
}
