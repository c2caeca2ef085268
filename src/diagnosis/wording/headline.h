/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A live incident in words, the same for every output. */

#pragma once

#include "model/live_incident.h"

/* What broke, without the reason: "controller-1 was lost". During a recovery, what is back. */
struct statement headline_subject(const struct live_incident *incident);

/* Whether an outage and its cause have just gone, and holter is waiting to see if that lasts. */
bool headline_is_held(const struct live_incident *incident);

/* What is true of the cause during that time, even if it returns: "web was down". */
struct statement headline_while_held(struct statement statement);

/* Whether the cause is gone and its clients are served, so that its own words would be false. */
bool headline_is_recovery(const struct live_incident *incident);

/* Whether a node has returned, but its incident is still critical. The return is then no headline. */
bool headline_is_unready(const struct live_incident *incident);

/* Whether the subject is more general than the cause's own statement, which is then worth showing too. */
bool headline_is_general(const struct live_incident *incident);

/* The state of its services, or a word that also covers different or inferred ones. */
const char *headline_health(const struct live_incident *incident);

#define HEADLINE_ALL_UP "all services are up"

/* Whether a fault of a node or of the cluster has left every service up. */
bool headline_spares_clients(const struct live_incidents *all,
			     const struct live_incident *incident);

/* Who is affected: "11 of 13 services down"; or NULL. It is never good news for a critical incident. */
const char *headline_impact(const struct live_incidents *all, const struct live_incident *incident,
			    struct arena *arena);

/* The same at the top of a screen, where the count is read as the whole site's. It includes the
 * services of other incidents that are in the same state. */
const char *headline_site_impact(const struct live_incidents *all,
				 const struct live_incident *incident, struct arena *arena);

/* headline_subject() and headline_impact() in one line. */
const char *headline_text(const struct live_incidents *all, const struct live_incident *incident,
			  struct arena *arena);

/* Whether it began with a node that was stopped, and not lost. */
bool headline_is_clean_stop(const struct live_incident *incident);

/* "11 services were down for up to 8s; 40 requests failed", or "". */
const char *headline_costs(const struct live_incident *incident, struct arena *arena);

/* In the past tense: "controller-1 was lost; 11 services were down for 8s". */
const char *headline_summary(const struct live_incident *incident, struct arena *arena);

/* The same, but a cause that lasts stays in the present: "web is unhealthy on n2; it was failing for 4s". */
const char *headline_so_far(const struct live_incident *incident, struct arena *arena);

/* A shallow copy for a list of services: it has no cost of a group or VIP whose backend has one. */
struct live_incident headline_without_aliases(const struct live_incident *incident,
					      struct arena *arena);

/* "down for 8s; 75 requests failed" */
const char *headline_service_cost(const struct live_incident *incident,
				  const struct service_cost *cost, struct arena *arena);
