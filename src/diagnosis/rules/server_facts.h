/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What explains the state of a HAProxy server: its health check, and the unit or container behind it. `at` and `row` are indexes into
 * cluster.proxies. */

#pragma once

#include "diagnosis/rules/context.h"

/* "HAProxy on ctl1: api/web1 status="DOWN 1/2" L4CON, Connection refused". */
const char *server_facts_evidence(struct rule_context *ctx, size_t at);

/* The time at which the state began, or -1. HAProxy counts the seconds since then. */
int64_t server_facts_since_ms(const struct rule_context *ctx, const struct hap_row *row);

/* The port of a server's check: the server's own unless HAProxy reports another. NULL: it has none. */
const char *server_facts_check_port(struct rule_context *ctx, const struct cluster_proxy *server);

/* The command that repeats the check. If the check got as far as TLS or HTTP, the port is open. */
const struct remedy_step *server_facts_check_step(struct rule_context *ctx, size_t at);

/* HAProxy drops a state that was set by hand when the server's agent reports another. */
bool server_facts_is_set_by_agent(const struct hap_row *row);

/* Whether nothing listens on the port of a server's check. */
bool server_facts_is_refused(const struct hap_row *row);

/* Adds the unit or container of this server to a problem, with its state and last message. Does nothing if its node has not
 * reported it, or if Pacemaker manages it, whose problems have more. */
void server_facts_add_unit(struct rule_context *ctx, struct problem *problem, size_t row);

/* The manual step for an unpublished backend. */
const char *server_facts_publish_step(struct rule_context *ctx, const char *backend);
