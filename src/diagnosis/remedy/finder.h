/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the files that find remedies share. A remedy adds its steps in order, and may add none: the rule's advice is used then. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/attr.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "model/remedy.h"

struct network_host;

/* What problems say of a server that passes its health checks. */
enum remedy_server_rating {
	SERVER_RATING_NONE = 0,
	SERVER_RATING_OUTLIER, /* it flaps, or does worse than its peers */
	SERVER_RATING_FAILING, /* it fails nearly every request */
};

struct remedy_finder {
	const struct cluster *cluster;
	const struct path *path;
	struct arena *arena;
	struct arena *scratch;
	int64_t now_ms;
	struct problem *problems;
	bool *is_found; /* per problem */
	const struct problem **suspects; /* see evidence_is_of_servers() */
	size_t suspect_count;
	size_t suspect_cap;
	const struct problem **cut_off; /* those of HAProxys that cannot reach servers */
	size_t cut_off_count;
	size_t cut_off_cap;
	bool *failed_stops; /* per resource; NULL: not needed yet */
	size_t begun[PROBLEM_CODE_COUNT]; /* problems of each code so far */
	struct remedy_on_demand on_demand;

	struct problem *problem; /* the current one */
	struct remedy advice; /* that of its rule, as a sequence */
};

/* finder.c */

const char *remedy_text(struct remedy_finder *f, const char *fmt, ...) PRINTF_LIKE(2, 3);

/* Each returns the added step, which is valid until the next one. */
struct remedy_step *remedy_put(struct remedy_finder *f, struct remedy_step step);
struct remedy_step *remedy_manual_step(struct remedy_finder *f, enum remedy_task task,
				       const char *subject, const char *node, const char *text);

/* A manual step that should end the problem by itself. */
struct remedy_step *remedy_repair(struct remedy_finder *f, enum remedy_task task,
				  const char *subject, const char *node, const char *fmt, ...)
	PRINTF_LIKE(5, 6);

#define remedy_await(f, goal, subject, ...) \
	remedy_put((f), remedy_wait((goal), (subject), remedy_text((f), __VA_ARGS__)))

/* An action with its usual text and risk. */
#define remedy_do(f, action, ...) remedy_put((f), REMEDY_DO((f)->arena, (action), __VA_ARGS__))

void remedy_set_goal(struct remedy_step *step, enum remedy_goal goal, const char *subject);

/* Add the advice: all of it, the inspections that it begins with, or what follows these. */
void remedy_put_advice(struct remedy_finder *f);
void remedy_put_inspections(struct remedy_finder *f);
void remedy_put_rest(struct remedy_finder *f);

/* Asks for a fix of haproxy.cfg: that of one instance, or with NULL of all. */
void remedy_put_config_fix(struct remedy_finder *f, const char *instance, const char *text);

/* Lets HAProxy bind and connect to any port, on a host that enforces SELinux. */
struct remedy_step *remedy_put_selinux_ports(struct remedy_finder *f, const char *host,
					     const char *text);

/* Lets HAProxy bind the port that its host denies, if there is one. */
void remedy_put_bind_permission(struct remedy_finder *f, const struct network_host *host);

/* Asks to end whatever keeps stopping a unit, container or daemon. `node` NULL: on several. */
void remedy_put_interference(struct remedy_finder *f, const char *name, const char *node);

/* Whether the advice has a step that changes something. */
bool remedy_advises_change(const struct remedy_finder *f);

/* TRI_TRUE if any source hears a host (model/network/liveness.h), else TRI_FALSE if ssh to it fails. */
int8_t remedy_host_responds(const struct cluster *cluster, const char *name);

/* fallback.c: adds at least one step. */
void remedy_put_fallback(struct remedy_finder *f);

/* interleave.c: if a step would restart clones on healthy nodes, marks it as risky, and puts the
 * changes that prevent this before it. */
void remedy_guard_clones(struct remedy_finder *f);

/* order.c */
void remedy_order_steps(struct remedy_finder *f);

/* bootstrap.c: false unless the problem is about a Galera that an operator has to bootstrap. */
bool remedy_put_bootstrap(struct remedy_finder *f);

/* reasons.c */

/* Asks for the repair that a reason calls for on its host. False if it has none, or is NULL. */
bool remedy_put_reason_fix(struct remedy_finder *f, const struct reason *reason);

/* Shows the log of what fails, if its node has named one. */
void remedy_put_log(struct remedy_finder *f, const struct reason *reason);

void remedy_for_down_unit(struct remedy_finder *f);

/* nodes.c */
void remedy_for_unclean_node(struct remedy_finder *f);
void remedy_for_offline_node(struct remedy_finder *f);
void remedy_for_unhealthy_node(struct remedy_finder *f);
void remedy_for_lost_quorum(struct remedy_finder *f);
void remedy_for_missing_votes(struct remedy_finder *f);
void remedy_for_link(struct remedy_finder *f);
void remedy_for_unfenceable_node(struct remedy_finder *f);
void remedy_for_job(struct remedy_finder *f);
void remedy_put_silent_host(struct remedy_finder *f, const char *host);

/* `condition` begins the text, and may be "". */
void remedy_put_link_check(struct remedy_finder *f, const char *node, const char *condition);

/* resources.c */
void remedy_for_failure(struct remedy_finder *f);
void remedy_for_old_failure(struct remedy_finder *f);
void remedy_for_stopped_resource(struct remedy_finder *f);
void remedy_for_unpromoted_role(struct remedy_finder *f);
void remedy_for_replica(struct remedy_finder *f);
void remedy_for_connectivity(struct remedy_finder *f);
void remedy_for_file_system(struct remedy_finder *f);

/* Ends the maintenance that hides a resource's failure from Pacemaker. False if there is none. */
bool remedy_put_maintenance_end(struct remedy_finder *f, size_t resource);

/* Moves the VIPs that lead to HAProxy away from a node, if Pacemaker runs them. */
void remedy_put_vip_moves(struct remedy_finder *f, size_t node, enum remedy_risk risk);

/* balancers.c */
void remedy_for_source(struct remedy_finder *f);
void remedy_for_unreachable_cluster(struct remedy_finder *f);
void remedy_for_hung_haproxy(struct remedy_finder *f);
void remedy_for_invalid_config(struct remedy_finder *f);
void remedy_for_haproxy_setting(struct remedy_finder *f);
void remedy_for_expired_certificate(struct remedy_finder *f);
void remedy_for_missing_backend(struct remedy_finder *f);
void remedy_for_closed_frontend(struct remedy_finder *f);
void remedy_for_down_haproxy(struct remedy_finder *f);
void remedy_for_repeated_stops(struct remedy_finder *f);
void remedy_for_vip(struct remedy_finder *f);
void remedy_for_vip_without_haproxy(struct remedy_finder *f);

/* roles.c: puts what precedes the repair of a backend's servers. True if that has to wait for a
 * new primary. */
bool remedy_put_role_repairs(struct remedy_finder *f, const struct cluster_service *s);

/* services.c */
void remedy_put_server_start(struct remedy_finder *f, const struct cluster_proxy *server);
void remedy_for_service(struct remedy_finder *f);
void remedy_for_idle_server(struct remedy_finder *f);
void remedy_for_unreachable_server(struct remedy_finder *f);
void remedy_for_flapping_server(struct remedy_finder *f);
void remedy_for_node_servers(struct remedy_finder *f);
