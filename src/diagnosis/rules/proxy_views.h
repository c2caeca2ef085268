/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the reports of several HAProxies: if three of them see the same server down, that is one problem. */

#pragma once

#include "diagnosis/rules/context.h"

/* An inspection on the host of an HAProxy; NULL: there is no login for it. */
const struct remedy_step *proxy_views_look(struct rule_context *ctx, const char *instance,
					   const char *const *words, size_t count);

/* The one that shows who is connected to it. */
const struct remedy_step *proxy_views_clients_step(struct rule_context *ctx, const char *instance);

#define HAPROXY_NAMES_ADVICE \
	"check that each name server in the resolvers section resolves these names"

/* Collects the reports of the HAProxies on each server and backend; before the rules. */
void proxy_views_prepare(struct rule_context *ctx);

/* Notes that an instance reports the state of a server or backend. */
void proxy_views_group(struct rule_context *ctx, struct row_groups *groups, const char *subject,
		       size_t row);

/* The same, but only for the instances with the highest amount so far: a higher one starts anew, and a lower one is ignored
 * and returns NULL. The result is valid until the next call. */
const struct row_group *proxy_views_group_most(struct rule_context *ctx, struct row_groups *groups,
					       const char *subject, size_t row, size_t amount);

/* The row in the first instance that reports it. */
static inline const struct hap_row *proxy_views_row(const struct rule_context *ctx,
						    const struct row_group *s)
{
	return ctx->cluster->proxies[s->row].row;
}

/* "seen by HAProxy ctl1, ctl2"; NULL if all instances see it. */
const char *proxy_views_seen_in(struct rule_context *ctx, const struct row_group *group);

/* " in node1's HAProxy" if only that one of several was read, else "". */
const char *proxy_views_only_here(struct rule_context *ctx);

/* The evidence for failed requests: "HAProxy on lb1: web/node2 12 of 40 failed" */
const char *proxy_views_evidence(struct rule_context *ctx, const struct cluster_proxy *proxy,
				 const char *what, int64_t some, int64_t all);

/* "backend/server" of a row. */
const char *proxy_views_server_subject(struct rule_context *ctx, const struct hap_row *row);

/* The result of a server's check: "L4CON, Connection refused", or "". */
const char *proxy_views_check_text(struct rule_context *ctx, const struct hap_row *row);

/* Whether the servers of a backend that is down answer their checks with a refusal, which other HAProxys then get, too. A timeout may be a
 * fault on the way from one HAProxy, and servers on a single node may be that HAProxy's own. */
bool proxy_views_do_servers_refuse(const struct rule_context *ctx, const struct problem *p);

/* The number of free slots among a backend's servers. A single server without an address is none: its name does not
 * resolve. */
size_t proxy_views_free_slots(const struct rule_context *ctx, const char *backend);

/* Whether the node of a server is lost or in standby. */
bool proxy_views_is_node_away(const struct rule_context *ctx, size_t row);

/* Whether a server passes its checks again after an absence that was no fault, such as a backup.
 * The backup ends a few checks before HAProxy marks it UP. */
bool proxy_views_is_rejoining(const struct rule_context *ctx, size_t row);

/* Whether a server is down for planned work, such as a deploy: it is drained, and its backend
 * serves without it. */
bool proxy_views_is_planned(const struct rule_context *ctx, size_t row);

/* Whether a server is down from one HAProxy only. */
bool proxy_views_is_unreachable(const struct rule_context *ctx, size_t row);

/* Whether one of these explains that it is down, or a problem of its resource or its neighbors. */
bool proxy_views_is_explained(const struct rule_context *ctx, size_t row);

/* Relates a hop to a server, and to what that needs. */
void proxy_views_relate_server(struct rule_context *ctx, uint32_t hop, size_t row);

/* If a DOWN server is on its way back, relates a hop to the node and instance that it returns with. */
void proxy_views_relate_return(struct rule_context *ctx, uint32_t hop, size_t row);

/* The service that a server's row belongs to, or CLUSTER_NONE. */
size_t proxy_views_service(const struct rule_context *ctx, size_t row);

/* rules_add() about a frontend, backend, server or listener; the second takes its index in cluster.proxies. */
struct problem *proxy_views_add_proxy(struct rule_context *ctx, const struct cluster_proxy *proxy);
struct problem *proxy_views_add_row(struct rule_context *ctx, size_t row);

/* Adds the use_backend rule or map entry that leads to a problem's backend to its reason, and makes
 * its check the next step. Returns false if none is known. */
bool proxy_views_show_rule(struct rule_context *ctx, struct problem *p);

/* Notes that a problem concerns a server, by its index in cluster.proxies, and so the server's node. */
void proxy_views_concern_server(struct rule_context *ctx, struct problem *p, size_t row);

/* Whether a row is from the last reading of a HAProxy that no longer responds, while another one
 * reports the same proxy. Such a row makes no problem. */
bool proxy_views_is_outdated(const struct rule_context *ctx, const struct cluster_proxy *proxy);
void proxy_views_find_outdated(struct rule_context *ctx);
