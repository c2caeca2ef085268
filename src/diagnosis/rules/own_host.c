/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on the host that runs holter. */

#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"

static void own_host_add(struct rule_context *ctx, enum own_task task, const char *what)
{
	const struct own_fault *fault = &ctx->cluster->snapshot->own_faults[task];
	struct problem *p = fault->is_present ? rules_add(ctx, ENTITY_CLUSTER, "") : NULL;
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = "holter", .verb = VERB_CANNOT, .state = what, .why = fault->reason
	};
	p->evidence = rules_words(ctx, "holter's own host: ", fault->reason);
	p->advice.then = rules_manual_step(ctx, "fix that error on the host that runs holter");
}

void rule_cannot_poll(struct rule_context *ctx)
{
	own_host_add(ctx, OWN_POLL, "poll because of a fault on its own host");
}

void rule_cannot_record(struct rule_context *ctx)
{
	own_host_add(ctx, OWN_RECORD, "write its recording");
}

void rule_cannot_notify(struct rule_context *ctx)
{
	own_host_add(ctx, OWN_NOTIFY, "send notifications");
}
