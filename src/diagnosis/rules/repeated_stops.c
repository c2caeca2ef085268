/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HAProxy or keepalived is stopped on request again and again. The problem lasts while the daemon runs between two stops. */

#include "base/arena.h"
#include "base/clock.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "model/network/network.h"
#include "model/reason.h"

static void repeated_stops_describe(struct rule_context *ctx, struct problem *p, const char *daemon,
				    const struct network_host *host, const struct stops *stops)
{
	p->node = host->name;
	p->statement = (struct statement){ .name = daemon,
					   .verb = VERB_IS,
					   .state = "being stopped repeatedly",
					   .location = p->node,
					   .why = "it is stopped on request and does not crash",
					   .then = stops_pace_text(stops, ctx->arena) };
	const struct reason reason = { .kind = REASON_KEPT_STOPPED,
				       .node = host->name,
				       .name = daemon };
	p->reason = arena_copy(ctx->arena, &reason, 1, sizeof(reason));
	hops_attach(ctx, p, hops_get(ctx, HOP_NODE, host->name));
	p->evidence = rules_text(ctx, "%s: systemd stopped %s at %s and %s", host->name, daemon,
				 CLOCK_RFC3339(stops->at_ms[1]), CLOCK_RFC3339(stops->at_ms[0]));
}

static void repeated_stops_add_haproxy(struct rule_context *ctx, const struct network_host *host)
{
	struct problem *p = rules_add_balancer(ctx, host->haproxy->instance);
	if (p == NULL)
		return;
	repeated_stops_describe(ctx, p, "HAProxy", host, &host->facts->stops[EDIT_HAPROXY]);
}

static void repeated_stops_add_keepalived(struct rule_context *ctx, const struct network_vip *vip,
					  const struct network_host *host)
{
	const struct entity about = { .kind = ENTITY_VIP, .name = vip->address };
	struct problem *p =
		rules_add_about(ctx, rules_words(ctx, vip->address, "@", host->name), about);
	if (p == NULL)
		return;
	repeated_stops_describe(ctx, p, "keepalived", host, &host->facts->stops[EDIT_KEEPALIVED]);
}

/* The first VIP that a host's keepalived manages, or NULL. */
static const struct network_vip *repeated_stops_find_vip(const struct network *network,
							 const struct network_host *host)
{
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		for (size_t k = 0; k < vip->member_count; k++) {
			if (vip->members[k].host == host && vip->members[k].vrrp != NULL)
				return vip;
		}
	}
	return NULL;
}

void rule_stopped_repeatedly(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		const struct stops *stops = host->facts->stops;
		/* Pacemaker requests stops itself, and other rules report why. */
		if (host->haproxy != NULL && ctx->cluster->balancer_count == 0 &&
		    stops_recur(&stops[EDIT_HAPROXY], ctx->now_ms))
			repeated_stops_add_haproxy(ctx, host);
		if (!stops_recur(&stops[EDIT_KEEPALIVED], ctx->now_ms))
			continue;
		const struct network_vip *vip = repeated_stops_find_vip(network, host);
		if (vip != NULL)
			repeated_stops_add_keepalived(ctx, vip, host);
	}
}
