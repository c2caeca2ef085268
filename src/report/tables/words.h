/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words for how a node or a resource stands: one place for tables, views and reports. Words and
 * their precedence are those of crm_mon's text (Pacemaker 2.1 and 3.0), so that both can be read side by
 * side; roles have their modern names. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "diagnosis/rules/problems.h"
#include "model/cluster.h"
#include "report/tables/request_rates.h"
#include "report/tables/table.h"

#define JUDGED_MOST 64 /* problems that a row is looked for in */

/* No row is critical unless the status is: the rules have weighed its fault against what still works. */
enum mark words_limit_mark(const struct world_cluster *wc, enum mark mark);

/* "UNCLEAN (offline)", "pending", "standby", "maintenance", "online", "OFFLINE" …; the words for
 * a node that Pacemaker does not know. Never NULL. */
const char *node_state_word(const struct cluster *cluster, const struct cluster_node *node);

/* Whether a node is only not seen from a side without quorum, and may be well. */
bool node_is_unseen(const struct cluster *cluster, const struct cluster_node *node);

/* The same for large letters: "UNCLEAN". */
const char *node_state_brief(const struct cluster *cluster, const struct cluster_node *node);

/* How a node stands. `cluster` is that of the node. */
enum mark node_mark(const struct cluster *cluster, const struct cluster_node *node);

/* The same by what Pacemaker says of the node itself, whatever runs there. */
enum mark node_pacemaker_mark(const struct cluster *cluster, const struct cluster_node *node);

/* node_mark(), but CRITICAL instead of WARNING if a critical problem is about the node, and never
 * milder than an incident that began there. */
enum mark words_node_mark(const struct world_cluster *wc, const struct cluster_node *node);

/* The state of an application in a word, which is "OK" for all that is well. */
const char *words_application_state(const struct world_cluster *wc, const struct application *a);

/* A fault that is worse than what Pacemaker knows: "disk alarm on db1". NULL if there is none. */
const char *words_application_fault(const struct world_cluster *wc, const struct application *a);

/* The state of an application and its reason, as a sentence without its subject. */
const char *words_application_text(const struct world_cluster *wc, const struct application *a);

/* How an application stands: a warning as long as that is so, in each row as in the verdict. */
enum mark words_application_mark(const struct world_cluster *wc, const struct application *a);

/* Whether a member of corosync is on a side without quorum, where its resources stop. */
bool words_node_lacks_quorum(const struct cluster *cluster, const struct cluster_node *node);

/* How a node stands by the instances on it that failed, as resource_mark() has each: CRITICAL, WARNING where none
 * of them is grave, NONE where none has failed. */
enum mark node_failed_mark(const struct cluster_node *node);

/* "DC, shutting down, health red", "remote", "guest", "bundle"; "" where there is nothing to say.
 * Returns `out`. */
char *node_flags(const struct cluster_node *node, char *out, size_t size);

/* "member", "absent", or NULL where corosync does not know the node or was not read. */
const char *node_corosync_word(const struct cluster_node *node);

/* Links to a node that are to be up and of which it is known whether they are; adds to `total` how many, and to `up`
 * how many of these are connected. One that is not enabled, or of which nobody can say, is not down. */
void corosync_count_links(const struct coro_node *node, size_t *total, size_t *up);

/* The same for a node as it is to be marked: a link of the asked node that leads to nobody is that node's, and not each of the
 * others'. */
void corosync_links_of(const struct cluster *cluster, const struct coro_node *node, size_t *total,
		       size_t *up);

/* The name of a node of corosync: as the cluster knows it, which also has Pacemaker's names, or else as
 * corosync does; NULL where it has none. */
const char *corosync_node_name(const struct cluster *cluster, const struct coro_node *node);

/* The leaves below a resource, or the leaf itself. */
struct resource_sum {
	size_t leaves;
	size_t running;
	size_t stopped; /* role Stopped */
	size_t failed;
	size_t blocked;
	enum severity failure; /* of the gravest that has failed or is blocked */
	size_t busy; /* an operation in the place of its role */
	enum pcmk_role busy_role; /* the last of these */
	size_t promoted;
	size_t unpromoted;
	size_t unmanaged;
	size_t orphaned;
	size_t unclean; /* not failed, but on a node that is UNCLEAN: nobody knows whether they run */
	size_t fail_counts; /* leaves with a fail count above 0 */
	size_t units; /* direct children: instances, members, replicas; 1 for a leaf */
	size_t units_running; /* of which each leaf runs, and none has failed or is unclean */
	size_t units_promoted; /* that hold a promoted leaf, and are neither failed nor unclean */
	/* A unit counts as the first of these three that applies to any of its leaves. */
	size_t units_failed;
	size_t units_unclean;
	size_t units_busy;
	size_t units_unmanaged;
};

/* Whether a node is one of those that clones and services are usually on: remote ones and such are few and special. */
bool node_is_member(const struct cluster_node *node);

struct resource_sum resource_sum(const struct cluster *cluster, size_t index);

/* Row after the last one below this one. */
size_t resource_end(const struct cluster *cluster, size_t index);

/* A leaf: "Started", "FAILED", "FAILED Promoted", "Stopped", "Starting" …, "? was Started" on a node that is UNCLEAN,
 * "down, was Started" where a problem says that people miss it; above leaves: "3/3 Started", "2/3 Started, 1 Promoted, 1 unknown",
 * "1 FAILED, 2/3 Started". Returns a constant or `scratch`. */
const char *resource_state_word(const struct world_cluster *wc, size_t index, char *scratch);

/* The gravest thing of that, where a sum says several: "1 FAILED" of "1 FAILED, 2/3 Started", "3/3" of "3/3 Started". */
const char *resource_state_brief(const struct world_cluster *wc, size_t index, char *scratch);

/* How a resource stands: as its failure if it has failed or is blocked, WARNING for unmanaged, orphaned or stopped
 * without being told to, UNKNOWN on an UNCLEAN node. An instance of a clone that is stopped is OFF by itself: whether it should run
 * is told by its clone. */
enum mark resource_mark(const struct cluster *cluster, size_t index);

/* Whether a problem is about this resource itself, and not about a member of it. An instance of a clone has only those on its node. */
bool words_resource_has_problem(const struct cluster *cluster, size_t index,
				const struct problem *problem);

/* resource_mark() on a screen that has the problems, too: what is critical there is not less in its row, and what runs has the mark of
 * its problem, such as an earlier failure. */
enum mark words_resource_mark(const struct world_cluster *wc, size_t index);

/* The application of a resource, if it is critical; or NULL. */
const struct application *words_resource_find_critical(const struct world_cluster *wc,
						       size_t index);

/* Whether that is a warning only since nobody looks after what runs: its flags say so, and its state is well. */
bool resource_is_only_unmanaged(const struct cluster *cluster, size_t index);

/* crm_mon's flags in its order: "ORPHANED, UNCLEAN, LOCKED (node1), Monitoring, disabled, blocked,
 * unmanaged, failure ignored"; "" where there is none. Returns `out`. */
char *resource_flags(const struct cluster *cluster, size_t index, char *out, size_t size);

/* Nodes by their place in the cluster, for lists in that order. Zero-initialise. */
#define NODE_SET_KNOWN  1024
#define NODE_SET_OTHERS 4
struct node_set {
	uint64_t known[NODE_SET_KNOWN / 64];
	const char *others[NODE_SET_OTHERS]; /* names that the cluster does not have */
	size_t more; /* what finds no place here */
};

/* Adds the nodes that a leaf is on, or that the leaves below run on. */
void node_set_add(struct node_set *set, const struct cluster *cluster, size_t resource);

/* The names, separated by blanks; those that do not fit are counted: "node1 node2 +12". "" for none.
 * Returns `out`. */
char *node_set_text(const struct node_set *set, const struct cluster *cluster, char *out,
		    size_t size);

/* Both at once for one resource. */
char *resource_nodes(const struct cluster *cluster, size_t index, char *out, size_t size);

/* An agent without class and provider where the class is ocf: "IPaddr2", "systemd:haproxy". NULL for
 * NULL. */
const char *resource_agent_short(const char *agent);

/* What people look for a resource by though no cell shows it, one after the other; NULL: there is no more. Its agent with class and
 * provider, its address, and its role by the word of old versions. */
const char *resource_also(const struct cluster_resource *resource, size_t which);

/* What a VIP's resource serves, as vip_uses_label() has it; "" for other resources. */
const char *words_resource_serves(const struct world_cluster *wc, size_t index, int width,
				  char *scratch);

/* The highest fail count of a resource's leaf, or -1 where it has none. */
int32_t resource_fail_count(const struct cluster *cluster, size_t index);

/* What a server's last check found: "L7STS/503 Service Unavailable", "L4CON"; "" where there was none.
 * Returns `out`. */
char *proxy_check_words(const struct hap_row *row, char *out, size_t size);

/* The state in words: "UP", "UP, checks fail". Returns a constant, `scratch` (SCRATCH_SIZE bytes) or the row's own; may be NULL. */
const char *proxy_status_words(const struct hap_row *row, char *scratch);

/* The frontends with most of a HAProxy's sessions, the busiest first: "api 610, web 390"; "" where nobody is connected. Returns `out`. */
char *haproxy_busiest(const struct haproxy *haproxy, char *out, size_t size);

/* Whether people reach a service that HAProxy calls up. Before the cluster has been judged they do. */
enum reach service_reach(const struct world_cluster *wc, const struct cluster_service *service);

/* Whether Pacemaker has lost the node, or it was stopped there. */
bool node_is_away(const struct cluster_node *node);

/* Whether that was so short a time ago that HAProxy may call servers there up that are down: it believes only its next checks.
 * `history` may be NULL. */
bool node_has_just_gone(const struct cluster *cluster, const struct history *history,
			const struct cluster_node *node);

/* The servers on a node that are in use, or DOWN by design; of node->servers_once.total. */
size_t words_node_count_healthy(const struct cluster_node *node);

/* Whether HAProxy calls servers up on a node that has just gone. */
bool words_node_is_outdated(const struct world_cluster *wc, const struct cluster_node *node);

/* "5/6", or "?/6" while that count is outdated. Returns `out`. */
char *words_node_servers(const struct world_cluster *wc, const struct cluster_node *node, char *out,
			 size_t size);

/* A backend's servers that are up: "2/3", or "1+2/3" with two standbys. Returns `out`. */
char *words_service_servers(const struct world_cluster *wc, const struct cluster_service *service,
			    char *out, size_t size);

/* As application.takeover, but a copy with a critical fault that Pacemaker misses does not count. */
enum application_takeover words_application_takeover(const struct world_cluster *wc,
						     const struct application *a);

/* Whether a server gets traffic: it is up, or nobody checks it and its node is there. */
bool server_is_in_use(const struct cluster *cluster, const struct cluster_proxy *server);

/* Whether a server is UP only because its checks have not noticed yet that its node is gone, and
 * whether a service has such a server. */
bool words_server_is_outdated(const struct world_cluster *wc, const struct cluster_proxy *server);
bool words_service_is_outdated(const struct world_cluster *wc,
			       const struct cluster_service *service);

/* Whether a server is in use and not outdated. */
bool words_server_is_up(const struct world_cluster *wc, const struct cluster_proxy *server);

/* The number of such servers, backups included. Every screen takes its "2/3" from here. */
size_t service_up(const struct world_cluster *wc, const struct cluster_service *service);

/* The severity of the requests that a service loses; OK: it loses none. */
enum severity words_service_losing(const struct world_cluster *wc,
				   const struct cluster_service *service);

/* The mark of a backend on the path. A notice if that is OK and health checks have begun to fail. */
enum mark service_mark(const struct world_cluster *wc, const struct cluster_service *service);

/* The servers of a service that fail their checks, and are not down yet. */
size_t words_service_count_failing(const struct cluster *cluster,
				   const struct cluster_service *service);

/* Whether HAProxy calls a service up only because it checks none of the servers in use. */
bool words_service_is_unchecked(const struct world_cluster *wc,
				const struct cluster_service *service);

/* The state of a service in a word: "UP", "DOWN", "UNREACHABLE", "not checked", "UP, errors"; may be NULL. */
const char *service_word(const struct world_cluster *wc, const struct cluster_service *service);

/* Its two parts: what the latest poll shows, and what replaces that while an incident still counts
 * the service as failing, or else NULL. */
const char *words_service_current(const struct world_cluster *wc,
				  const struct cluster_service *service);
const char *words_service_outage(const struct world_cluster *wc,
				 const struct cluster_service *service);

/* What follows a count of failing health checks in CSV, as released: "checks fail". */
const char *words_failing_plain(size_t failing);

/* What scripts get for an unreachable service where that differs from service_word(); else NULL. */
const char *words_service_plain(const struct world_cluster *wc,
				const struct cluster_service *service);

/* How many of a hundred requests were answered lately; none where that is not known. */
struct field words_answered(const struct request_rates *rates);

/* Appends when the configuration was changed last, by whom, with what and where, as far as that is told. */
void change_words(const struct pcmk_summary *summary, int64_t now_ms, struct bytes *out);

/* What else a person can do about a problem that has such: "when the cause is fixed: crm_resource --cleanup -r vip". */
const char *problem_otherwise_words(const struct problem *problem, const char *command,
				    struct arena *arena);

/* Whether resources still run on a side without quorum, and Pacemaker has to stop all of them. */
bool words_resources_must_stop(const struct cluster *cluster);

/* Whether it is down, but the rules are still waiting to see if that is only a takeover. */
bool words_application_is_held(const struct world_cluster *wc, const struct application *a);
