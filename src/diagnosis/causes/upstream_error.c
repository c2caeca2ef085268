/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows a failing server's calls to the daemon that logged the original error. */

#include "diagnosis/causes/upstream_error.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/relevance.h"
#include "model/cluster.h"
#include "model/network/chain.h"
#include "model/network/endpoints.h"
#include "model/units/error_text.h"
#include "model/units/services.h"

#define REPEATS_MIN 3
/* A single error explains a fault only if that shows within this time. */
#define PROMPT_MS 10000

static bool upstream_error_is_from(const struct quote *quote, const struct network_daemon *daemon)
{
	return (daemon->shared_unit == SHARED_UNIT_NONE &&
		same_text(quote->source, daemon->unit)) ||
	       same_text(quote->source, daemon->container) ||
	       text_is_among(daemon->logs.items, daemon->logs.count, quote->source);
}

/* Some requests always fail. A fault hits many, or else its error is the best line of all. */
static bool upstream_error_is_of_fault(const struct causes *causes, const struct problem *p,
				       const struct quote *quote)
{
	return quote->count >= REPEATS_MIN ||
	       (quote->kind == p->quotes.items[0].kind &&
		quote->first_ms >=
			relevance_onset_ms(causes->cluster, p, causes->now_ms) - PROMPT_MS);
}

static const struct quote *upstream_error_find_quote(const struct causes *causes,
						     const struct problem *p, const char *host,
						     const struct network_daemon *daemon,
						     size_t least_score)
{
	for (size_t i = 0; i < p->quotes.count; i++) {
		const struct quote *quote = &p->quotes.items[i];
		if (quote->score >= least_score && same_text(quote->host, host) &&
		    upstream_error_is_from(quote, daemon) &&
		    upstream_error_is_of_fault(causes, p, quote))
			return quote;
	}
	return NULL;
}

void upstream_error_find(const struct causes *causes, const struct problem *p,
			 const struct cluster_proxy *server, struct upstream_error *best)
{
	const struct network *network = network_of(causes->cluster);
	const char *node = causes->cluster->nodes[server->node].name;
	const bool do_all_fail =
		p->about.kind != ENTITY_SERVER && p->id != PROBLEM_BACKEND_DEGRADED;
	struct chain chain;
	chain_follow_address(network, node, server->row->texts[HAP_ADDR], &chain);
	CHAIN_FOREACH (link, &chain) {
		const struct network_endpoint *to = &link->call->to;
		const bool is_inner = endpoints_is_local(to) && same_text(link->host->name, node) &&
				      !chain_is_to_datastore(network, link);
		/* What the working servers use, too, does not explain why only some fail. */
		if (!is_inner && !do_all_fail)
			continue;
		/* Of the others, only errors are quoted, and with a lower score. */
		const size_t least = is_inner ? QUOTE_SCORE_ERROR : QUOTE_SCORE_NEW_WARNING;
		for (size_t i = 0; i < network->host_count; i++) {
			const struct network_host *host = &network->hosts[i];
			const struct network_daemon *daemon =
				chain_arrives(link, host) ? chain_find_daemon(host, to) : NULL;
			if (daemon == NULL || same_text(daemon->program, "haproxy"))
				continue;
			const struct quote *quote =
				upstream_error_find_quote(causes, p, host->name, daemon, least);
			const size_t depth = quote == NULL ? 0 : chain_depth(&chain, link);
			if (depth > best->depth ||
			    (quote != NULL && depth == best->depth && quote < best->quote))
				*best = (struct upstream_error){ quote, daemon, depth };
		}
	}
}

const struct reason *upstream_error_make_reason(const struct upstream_error *error,
						struct arena *arena)
{
	const struct quote *quote = error->quote;
	const struct network_daemon *daemon = error->daemon;
	struct node_service *unit = arena_alloc(arena, sizeof(*unit));
	struct reason *reason = arena_alloc(arena, sizeof(*reason));
	*unit = (struct node_service){
		.unit = daemon->shared_unit == SHARED_UNIT_NONE ? daemon->unit : NULL,
		.container = daemon->container,
		.engine = daemon->engine,
		.logs = { &quote->source, quote->source[0] == '/' },
	};
	const char *name =
		text_or(service_name(unit, arena), text_or(daemon->program, quote->source));
	enum reason_kind kind = error_text_kind(quote->text);
	/* A standby is rightly read-only, so there is nothing to turn off. */
	if (kind == REASON_UNKNOWN || kind == REASON_READ_ONLY)
		kind = REASON_ERROR;
	*reason = (struct reason){
		.kind = kind,
		.text = arena_printf(arena, "%s on %s: %s", name, quote->host, quote->text),
		.node = quote->host,
		.name = name,
		.unit = unit,
		.log_line = quote->text,
	};
	return reason;
}
