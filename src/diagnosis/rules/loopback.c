/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports a corosync that listens only on this host. Debian's installer gives the host's own name the address 127.0.1.1 in
 * /etc/hosts, and a corosync.conf with that name then binds to it. */

#include "base/host.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "model/corosync.h"

static const char *loopback_address(const struct coro_node *node)
{
	for (size_t i = 0; i < node->address_count; i++) {
		if (!host_is_loopback(node->addresses[i]))
			return NULL;
	}
	return node->address_count == 0 ? NULL : node->addresses[0];
}

/* Whether corosync sees none of the other nodes. */
static bool loopback_is_alone(const struct corosync *c)
{
	size_t members = 0;
	for (size_t i = 0; i < c->node_count; i++)
		members += c->nodes[i].member == TRI_TRUE;
	return members < 2 && (c->node_count > 1 || c->expected_votes > 1);
}

void rule_corosync_loopback(struct rule_context *ctx)
{
	const struct coro_node *here =
		ctx->corosync == NULL ? NULL : corosync_local_node(ctx->corosync);
	const char *address = here == NULL ? NULL : loopback_address(here);
	struct problem *p = address != NULL && loopback_is_alone(ctx->corosync)
				    ? rules_add(ctx, ENTITY_CLUSTER, "")
				    : NULL;
	if (p == NULL)
		return;
	const char *name = quorum_name_here(ctx);
	quorum_concern_here(ctx, p);
	p->statement =
		(struct statement){ .name = rules_words(ctx, "corosync on ", name),
				    .verb = VERB_CANNOT,
				    .state = "reach other nodes",
				    .why = rules_words(ctx, "it is using the loopback address ",
						       address) };
	p->evidence =
		rules_text(ctx, "corosync: node %lld has address %s", (long long)here->id, address);
	p->advice.first = rules_look(ctx, "grep", "-n", "^127", "/etc/hosts");
	p->advice.then = rules_after(ctx, "remove this node's name from that line",
				     rules_run(ctx, REMEDY_RISK_STOPS, NULL, "systemctl", "restart",
					       "corosync", "pacemaker"));
}
