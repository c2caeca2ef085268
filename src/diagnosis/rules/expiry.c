/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The rule on expired certificates: one problem for each file, however many daemons use it. */

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/grade.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "model/expired.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/units/error_text.h"
#include "model/units/services.h"

#define NAMED_MAX 3

/* Any renewal is overdue by then, or in the last tenth of a short life. */
#define SOON_MS (7 * CLOCK_DAY_MS)

/* Packages configure a certificate of their own, which expires unused if HAProxy ends TLS. */
#define UNUSED_MS (30 * CLOCK_DAY_MS)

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

/* Whether a certificate's daemon is a resource or a server of HAProxy. */
static bool expiry_is_needed(const struct cluster *c, const struct network_host *host,
			     const struct network_certificate *certificate)
{
	const struct cluster_node *node = host->node == CLUSTER_NONE ? NULL : &c->nodes[host->node];
	for (size_t i = 0; node != NULL && i < node->server_count; i++) {
		const char *address = c->proxies[node->servers[i]].row->texts[HAP_ADDR];
		for (size_t k = 0; k < certificate->socket_count; k++) {
			if (certificate->sockets[k].at.port == names_address_port(address))
				return true;
		}
	}
	return certificate->is_clustered;
}

static bool expiry_is_due(const struct network_certificate *certificate, int64_t now_ms)
{
	const int64_t life_ms = certificate->until_ms - certificate->from_ms;
	return certificate->until_ms - now_ms < MIN(SOON_MS, life_ms / 10);
}

/* A file proves no fault, so it explains only the backends whose servers complain of an expired
 * certificate: its daemon's own, and those that call it. False: there are none. */
static bool expiry_relate_backends(struct rule_context *ctx, uint32_t hop)
{
	const struct cluster *c = ctx->cluster;
	bool has_complaint = false;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		SERVICE_FOREACH_SERVER (server, c, s) {
			const struct network_log *log = network_find_log(c, server);
			const struct node_service *unit = service_behind(c, server);
			if ((log != NULL && error_text_is_of_expiry(log->line)) ||
			    (unit != NULL && error_text_is_of_expiry(unit->log_reason))) {
				path_relate(ctx->path, hops_get(ctx, HOP_BACKEND, s->backend),
					    NEEDS, hop);
				has_complaint = true;
			}
		}
	}
	return has_complaint;
}

/* The daemons and hosts that have one file, of which `first` expires first. */
struct expiry_users {
	const struct network_certificate *first;
	struct vec daemons; /* const char *, as the next */
	struct vec hosts;
};

static void expiry_note_name(struct vec *names, const char *name)
{
	if (!text_is_among(names->items, names->count, name))
		VEC_PUSH(names, const char *, name);
}

static struct expiry_users expiry_find_users(const struct rule_context *ctx, const char *file)
{
	const struct network *network = network_of(ctx->cluster);
	struct expiry_users users = { .first = NULL };
	for (const struct network_host *host = network->hosts;
	     host < network->hosts + network->host_count; host++) {
		for (size_t i = 0; i < host->facts->certificate_count; i++) {
			const struct network_certificate *one = &host->facts->certificates[i];
			if (!same_text(one->file, file) || !expiry_is_due(one, ctx->now_ms) ||
			    !expiry_is_needed(ctx->cluster, host, one))
				continue;
			if (users.first == NULL || one->until_ms < users.first->until_ms)
				users.first = one;
			expiry_note_name(&users.daemons, one->daemon);
			expiry_note_name(&users.hosts, host->name);
		}
	}
	return users;
}

static void expiry_add_of_daemons(struct rule_context *ctx, const struct expiry_users *users)
{
	struct problem *p =
		rules_add(ctx, ENTITY_CERTIFICATE, rules_words(ctx, users->first->file));
	if (p == NULL)
		return;
	const int64_t until_ms = users->first->until_ms;
	const bool has_expired = until_ms <= ctx->now_ms;
	const char *daemons =
		statement_list_names(&(struct names){ users->daemons.items, users->daemons.count },
				     NAMED_MAX, ctx->arena);
	const char *hosts = statement_list_names(
		&(struct names){ users->hosts.items, users->hosts.count }, NAMED_MAX, ctx->arena);
	p->statement = (struct statement){
		.kind = "certificate",
		.name = p->subject,
		.verb = has_expired ? VERB_HAS : VERB_IS,
		.state = has_expired ? "expired" : "about to expire",
		.then = rules_words(ctx, "configured for ", daemons, " on ", hosts),
	};
	p->evidence = rules_words(ctx, hosts, ": ", p->subject, " is valid until ",
				  CLOCK_RFC3339(until_ms));
	p->advice.then = rules_manual_step(
		ctx, rules_words(ctx, "renew it on ", hosts, ", then reload ", daemons));
	p->short_title = has_expired ? NULL : "CERT EXPIRING";
	p->kind = PROBLEM_RISK;
	grade_note(p, GRADE_UNCONFIRMED);
	VEC_FOREACH (const char *const, host, &users->hosts)
		rules_concern(ctx, p, ENTITY_NODE, *host);
	const bool has_complaint = has_expired && expiry_relate_backends(ctx, p->hop);
	if (!has_complaint && ctx->now_ms - until_ms > UNUSED_MS)
		grade_note(p, GRADE_HARMLESS);
}

static void expiry_check_daemons(struct rule_context *ctx, const struct network_facts *facts)
{
	for (size_t i = 0; i < facts->certificate_count; i++) {
		if (!expiry_is_due(&facts->certificates[i], ctx->now_ms))
			continue;
		struct expiry_users users = expiry_find_users(ctx, facts->certificates[i].file);
		if (users.first != NULL)
			expiry_add_of_daemons(ctx, &users);
		vec_done(&users.daemons);
		vec_done(&users.hosts);
	}
}

void rule_certificate_expired(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	const struct snapshot *snapshot = ctx->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].expired;
		for (size_t k = 0; section != NULL && k < section->data.expired->count; k++)
			expiry_add(ctx, snapshot->sources[i].instance,
				   &section->data.expired->items[k]);
	}
	for (size_t i = 0; i < network->host_count; i++)
		expiry_check_daemons(ctx, network->hosts[i].facts);
}
