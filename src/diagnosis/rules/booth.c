/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds booth's view to ticket problems: which site holds the ticket, and whether its peers
 * respond. */

#include "base/clock.h"
#include "base/find_text.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/list.h"
#include "model/node_tools.h"
#include "model/visibility.h"

/* For booth's retries, and its times, which are whole seconds. */
#define SLACK_MS 5000

/* The output of the first node on which booth responds, or NULL. */
static const struct section *booth_find_section(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->tool_count; i++) {
		const struct snapshot_source *source = &snapshot->tools[i];
		if (visibility_has_current_data(source) &&
		    source->section->data.tools->ticket_count > 0)
			return source->section;
	}
	return NULL;
}

/* `booth peers` lists all sites but this one. */
static bool booth_is_held_elsewhere(const struct node_tools *tools, const struct booth_ticket *t)
{
	return t->leader != NULL &&
	       FIND_BY(tools->sites, tools->site_count, address, t->leader) != NULL;
}

/* The holder of a ticket renews it with all peers when half of its term is over, so each has responded more recently than the ticket
 * will last. Other sites hear only from the holder. */
static void booth_check_peer(struct rule_context *ctx, const struct booth_ticket *ticket,
			     const struct booth_peer *peer, int64_t at_ms)
{
	if (peer->heard.ms == CLOCK_UNKNOWN ||
	    at_ms - peer->heard.ms <= ticket->expires.ms - at_ms + SLACK_MS)
		return;
	struct problem *p = rules_add_about(
		ctx, peer->address, (struct entity){ .kind = ENTITY_TICKET, .name = ticket->name });
	if (p == NULL)
		return;
	p->statement = (struct statement){ .kind = rules_words(ctx, "booth ", peer->kind),
					   .name = peer->address,
					   .verb = VERB_IS_NOT,
					   .state = "responding",
					   .is_effect = true,
					   .why = rules_words(ctx, "ticket ", ticket->name,
							      " may not fail over") };
	p->evidence = rules_text(ctx, "booth: %s last recv %s", peer->address, peer->heard.text);
	p->advice.first = rules_look_on(ctx, peer->address, "booth", "status");
	p->advice.then = rules_if(ctx, "start booth there, or restore the network, then verify",
				  rules_look(ctx, "booth", "peers"));
}

void rule_booth_peer_lost(struct rule_context *ctx)
{
	const struct section *section = booth_find_section(ctx->cluster->snapshot);
	const struct node_tools *tools = section == NULL ? NULL : section->data.tools;
	for (size_t i = 0; tools != NULL && ctx->pacemaker != NULL && i < tools->ticket_count;
	     i++) {
		const struct booth_ticket *ticket = &tools->tickets[i];
		if (ticket->leader == NULL || ticket->expires.ms == CLOCK_UNKNOWN ||
		    booth_is_held_elsewhere(tools, ticket) ||
		    !pcmk_is_granted(ctx->pacemaker, ticket->name))
			continue;
		for (size_t k = 0; k < tools->site_count; k++)
			booth_check_peer(ctx, ticket, &tools->sites[k], section->taken_wall_ms);
	}
}

static bool booth_is_effect(const struct rule_context *ctx, size_t problem, size_t ticket)
{
	return problem != ticket && rules_root(ctx, problem) == ticket;
}

/* At the passive site it is normal that resources wait for the ticket. Any other effect, such as a frozen resource, is not. */
static void booth_mark_passive(struct rule_context *ctx, size_t ticket)
{
	for (size_t i = 0; i < ctx->count; i++) {
		if (booth_is_effect(ctx, i, ticket) &&
		    ctx->items[i].id != PROBLEM_RESOURCE_STOPPED &&
		    ctx->items[i].id != PROBLEM_RESOURCE_NOT_PROMOTED)
			return;
	}
	for (size_t i = 0; i < ctx->count; i++) {
		if (i == ticket || booth_is_effect(ctx, i, ticket))
			grade_note(&ctx->items[i], GRADE_HARMLESS);
	}
}

static void booth_explain_ticket(struct rule_context *ctx, size_t problem,
				 const struct node_tools *tools)
{
	struct problem *p = &ctx->items[problem];
	const struct booth_ticket *ticket =
		FIND_BY(tools->tickets, tools->ticket_count, name, p->about.name);
	const struct pcmk_ticket *here =
		FIND_BY(ctx->pacemaker->tickets, ctx->pacemaker->ticket_count, id, p->about.name);
	/* A ticket in standby keeps this site from taking over. */
	if (ticket == NULL || here == NULL || here->standby == TRI_TRUE)
		return;
	p->evidence = rules_text(ctx, "%s; booth: leader %s", p->evidence,
				 text_or(ticket->leader, "NONE"));
	if (booth_is_held_elsewhere(tools, ticket)) {
		p->statement.state = rules_words(ctx, "granted to site ", ticket->leader);
		p->statement.is_effect = true;
		p->statement.why = "this site is passive";
		p->advice.first = rules_look(ctx, "booth", "list");
		booth_mark_passive(ctx, problem);
	} else if (ticket->leader == NULL && ticket->manual) {
		/* booth would grant it here even while a site that is cut off has it. */
		p->advice.first = rules_look(ctx, "booth", "peers");
		p->advice.then = rules_manual_step(
			ctx, "this ticket is manual: grant it only after verifying at every "
			     "other site that it is revoked there");
	} else if (ticket->leader == NULL) {
		p->advice.first = rules_note(
			ctx, "grants it to this site if a majority agrees",
			rules_run(ctx, REMEDY_RISK_DATA, NULL, "booth", "grant", ticket->name));
		p->advice.then = rules_if(ctx, "if that fails, check whether this site is cut off",
					  rules_look(ctx, "booth", "peers"));
	}
}

void booth_explain_tickets(struct rule_context *ctx)
{
	const struct section *section = booth_find_section(ctx->cluster->snapshot);
	for (size_t i = 0; section != NULL && i < ctx->count; i++) {
		if (ctx->items[i].id == PROBLEM_TICKET_NOT_GRANTED)
			booth_explain_ticket(ctx, i, section->data.tools);
	}
}
