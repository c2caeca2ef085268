/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The rule on expired certificates: one problem for each file, however many HAProxys use it. */

#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "model/expired.h"

static void expiry_add(struct rule_context *ctx, const char *instance,
		       const struct expired_certificate *certificate)
{
	struct problem *p = rules_add(ctx, ENTITY_CERTIFICATE, rules_words(ctx, certificate->file));
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.kind = "certificate",
		.name = p->subject,
		.verb = VERB_HAS,
		.state = "expired",
		.is_effect = true,
		.why = "clients refuse to connect",
		.then = rules_words(ctx, "served by HAProxy ", instance),
	};
	p->evidence = rules_text(ctx, "HAProxy on %s: show ssl cert %s", instance, p->subject);
	p->advice.then =
		rules_manual_step(ctx, "renew it on all load balancers, then reload HAProxy");
	p->haproxy = instance;
	p->since_ms = certificate->until_ms;
}

void rule_certificate_expired(struct rule_context *ctx)
{
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].expired;
		for (size_t k = 0; section != NULL && k < section->data.expired->count; k++)
			expiry_add(ctx, snapshot->sources[i].instance,
				   &section->data.expired->items[k]);
	}
}
