/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All rules, as in the help and the manual. A new rule is a function and a row. */

#pragma once

#include "model/severity.h"
#include "rules/rule.h"

/* The rules in the order in which they run: a cause before its effects. X(function, code, severity, kind, brief, help,
 * further fields of struct problem_rule …); a single finding may get a lower severity, as the help of its rule says. */
#define PROBLEM_RULES(X) \
	X(rule_permission_denied, PROBLEM_PERMISSION_DENIED, SEVERITY_UNKNOWN, PROBLEM_UNREAD, \
	  "NO ACCESS", \
	  "This user has no permission to read the cluster, so its state is unknown.") \
	X(rule_cluster_unreachable, PROBLEM_CLUSTER_UNREACHABLE, SEVERITY_CRITICAL, \
	  PROBLEM_UNREAD, "NO ANSWER", "None of the sources could be read.") \
	X(rule_corosync_down, PROBLEM_COROSYNC_DOWN, SEVERITY_CRITICAL, PROBLEM_UNREAD, \
	  "COROSYNC DOWN", \
	  "corosync does not run on the host that holter asks, and Pacemaker does not answer " \
	  "either.") \
	X(rule_pacemaker_not_running, PROBLEM_PACEMAKER_NOT_RUNNING_HERE, SEVERITY_WARNING, \
	  PROBLEM_UNREAD, "NO PACEMAKER", "Pacemaker does not run on the host that holter asks.") \
	X(rule_source_failed, PROBLEM_SOURCE_FAILED, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "SOURCE FAILED", \
	  "A source could not be read. Its last data is shown, with its age. The severity is " \
	  "unknown if this user has no permission to read it.") \
	X(rule_configuration_unread, PROBLEM_CONFIGURATION_UNREAD, SEVERITY_WARNING, \
	  PROBLEM_UNREAD, "NOT ALL READ", \
	  "Pacemaker's status was read, but not its configuration. Problems that only the " \
	  "configuration shows are missing.") \
	X(rule_source_empty, PROBLEM_SOURCE_EMPTY, SEVERITY_UNKNOWN, PROBLEM_UNREAD, "NO DATA", \
	  "A source answers, but its answer has no usable data. This never counts as OK.") \
	X(rule_rows_malformed, PROBLEM_ROWS_MALFORMED, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "BROKEN DATA", \
	  "Some rows of HAProxy's statistics do not match the header, or have no name or state. " \
	  "They are not counted.") \
	X(rule_servers_hidden, PROBLEM_SERVERS_HIDDEN, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "NOT ALL SEEN", \
	  "A backend has more servers than HAProxy's statistics show. The missing ones may be " \
	  "down.") \
	X(rule_server_state_unknown, PROBLEM_SERVER_STATE_UNKNOWN, SEVERITY_UNKNOWN, \
	  PROBLEM_DOUBT, "STATE UNKNOWN", \
	  "HAProxy's statistics have a server state that holter does not know.") \
	X(rule_status_partial, PROBLEM_STATUS_PARTIAL, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "NOT ALL READ", \
	  "Pacemaker has more nodes or resources than its status shows. The missing ones may " \
	  "have failed.") \
	X(rule_source_stale, PROBLEM_SOURCE_STALE, SEVERITY_WARNING, PROBLEM_UNREAD, "OLD DATA", \
	  "A source has not answered for three intervals, or a document is older than 15 " \
	  "minutes.") \
	X(rule_cluster_starting, PROBLEM_CLUSTER_STARTING, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "STARTING", "The cluster is starting: there is no DC, and no node has joined.") \
	X(rule_maintenance_mode, PROBLEM_MAINTENANCE_MODE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "MAINTENANCE", \
	  "The whole cluster is in maintenance mode: Pacemaker monitors and recovers nothing.", \
	  .is_leftover = true, .option = "maintenance-mode") \
	X(rule_job, PROBLEM_JOB, SEVERITY_WARNING, PROBLEM_RISK, "JOB STOPPED", \
	  "A job of holter has stopped before its end (holter job). While it runs, this is only " \
	  "information.") \
	X(rule_stop_all, PROBLEM_STOP_ALL_RESOURCES, SEVERITY_WARNING, PROBLEM_LOSS, \
	  "ALL STOPPED", "The cluster option stop-all-resources is set.", .is_leftover = true, \
	  .option = "stop-all-resources") \
	X(rule_stonith_disabled, PROBLEM_STONITH_DISABLED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NO FENCING", \
	  "Fencing is switched off. If a node is lost, its resources may run twice.", \
	  .option = "stonith-enabled") \
	X(rule_corosync_loopback, PROBLEM_COROSYNC_ON_LOOPBACK, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "CUT OFF", \
	  "corosync uses a loopback address (127.0.0.0/8), so no other node can reach it.") \
	X(rule_no_quorum, PROBLEM_NO_QUORUM, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO QUORUM", \
	  "The partition has no quorum. If no-quorum-policy is ignore, this is a warning.") \
	X(rule_node_unclean, PROBLEM_NODE_UNCLEAN, SEVERITY_CRITICAL, PROBLEM_RISK, "NODE LOST", \
	  "The state of a node is not known. It must be fenced before its resources can run on " \
	  "other nodes.", \
	  .brief_state = "LOST", .brief_plural = "NODES LOST") \
	X(rule_node_offline, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NODE OFFLINE", \
	  "A node that should be up is offline, or a lost node has not " \
	  "come back. It is a warning after a clean stop, if only " \
	  "Pacemaker has stopped while corosync runs, or if a bundle has more replicas than " \
	  "there are nodes for. If a guest node is offline because " \
	  "somebody stopped its container, this is not a problem.", \
	  .brief_state = "OFFLINE", .brief_plural = "NODES OFFLINE") \
	X(rule_node_standby, PROBLEM_NODE_STANDBY, SEVERITY_WARNING, PROBLEM_RISK, "NODE STANDBY", \
	  "A node is in standby and runs no resources.", .is_leftover = true, .option = "standby") \
	X(rule_node_maintenance, PROBLEM_NODE_MAINTENANCE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "MAINTENANCE", \
	  "A node is in maintenance: Pacemaker does not manage the resources there.", \
	  .is_leftover = true, .option = "maintenance") \
	X(rule_node_pending, PROBLEM_NODE_PENDING, SEVERITY_INFO, PROBLEM_SIGN, "NODE JOINS", \
	  "A node is joining the cluster.") \
	X(rule_node_health, PROBLEM_NODE_HEALTH, SEVERITY_WARNING, PROBLEM_RISK, "NODE UNWELL", \
	  "A node's health is yellow or red.") \
	X(rule_clock_differs, PROBLEM_CLOCK_DIFFERS, SEVERITY_WARNING, PROBLEM_RISK, \
	  "CLOCK WRONG", \
	  "The clock of a node differs by more than a minute from the clock of the host that " \
	  "holter asks for Pacemaker's status.") \
	X(rule_feature_set, PROBLEM_FEATURE_SET_MIXED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "HALF UPGRADED", \
	  "Nodes run different versions of Pacemaker: an upgrade is not complete. If a node has " \
	  "not reported its version, this is only informational.") \
	X(rule_no_dc, PROBLEM_NO_DC, SEVERITY_CRITICAL, PROBLEM_DOUBT, "NO DC", \
	  "The cluster has no DC (designated controller): nothing is decided or recovered.") \
	X(rule_qdevice_lost, PROBLEM_QDEVICE_LOST, SEVERITY_WARNING, PROBLEM_RISK, "NO QDEVICE", \
	  "The quorum device does not answer, or does not vote.") \
	X(rule_votes_missing, PROBLEM_VOTES_MISSING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "VOTES MISSING", "There are fewer votes than expected.") \
	X(rule_quorum_margin, PROBLEM_QUORUM_MARGIN, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NO SPARE NODE", "If one more node is lost, the cluster loses quorum.") \
	X(rule_link_all_down, PROBLEM_LINK_ALL_DOWN, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NO LINK LEFT", "No link to a node is connected.") \
	X(rule_link_down, PROBLEM_LINK_DOWN, SEVERITY_WARNING, PROBLEM_RISK, "ONE LINK DOWN", \
	  "One link to a node is not connected, but another one is.") \
	X(rule_membership_differs, PROBLEM_MEMBERSHIP_DIFFERS, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "NODES DIFFER", "corosync and Pacemaker disagree on which nodes are members.") \
	X(rule_ticket, PROBLEM_TICKET_NOT_GRANTED, SEVERITY_WARNING, PROBLEM_DOUBT, "NO TICKET", \
	  "A ticket is not granted, or is in standby.") \
	X(rule_ticket_expired, PROBLEM_TICKET_EXPIRED, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "TICKET ENDED", \
	  "A ticket is still granted, but booth has not renewed it in time. Resources that " \
	  "depend on it will stop soon.") \
	X(rule_resource_failed, PROBLEM_RESOURCE_FAILED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PART FAILED", \
	  "A resource has failed. This is a warning if its failures are ignored, or if it is a " \
	  "fencing device.", \
	  .brief_state = "FAILED", .brief_plural = "PARTS FAILED") \
	X(rule_resource_blocked, PROBLEM_RESOURCE_BLOCKED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PART BLOCKED", \
	  "A resource has failed, and Pacemaker does nothing more with it until somebody cleans " \
	  "up the failure. This is a warning for a fencing device.", \
	  .brief_state = "BLOCKED", .brief_plural = "PARTS BLOCKED") \
	X(rule_target_role_stopped, PROBLEM_TARGET_ROLE_STOPPED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "KEPT STOPPED", "A resource is kept stopped by its target-role.", .is_leftover = true, \
	  .option = "target-role") \
	X(rule_target_role_unpromoted, PROBLEM_TARGET_ROLE_UNPROMOTED, SEVERITY_WARNING, \
	  PROBLEM_RISK, "NO PROMOTION", \
	  "The target-role of a promotable resource does not allow a promotion.", \
	  .is_leftover = true, .option = "target-role") \
	X(rule_resource_disabled, PROBLEM_RESOURCE_DISABLED, SEVERITY_INFO, PROBLEM_RISK, \
	  "PART STOPPED", "Some instances of a resource are kept stopped by its target-role.", \
	  .is_leftover = true, .option = "target-role") \
	X(rule_shutdown_lock, PROBLEM_SHUTDOWN_LOCK, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PART LOCKED", \
	  "A resource was stopped together with its node, and waits for this node. It does not " \
	  "start on another one.", \
	  .brief_state = "LOCKED", .brief_plural = "PARTS LOCKED") \
	X(rule_resource_stopped, PROBLEM_RESOURCE_STOPPED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESOURCE DOWN", \
	  "A resource that should run is stopped, although an online node could run it, or " \
	  "because no node can: constraints exclude some nodes, and the others are lost, in " \
	  "standby, in maintenance or not healthy, or because Pacemaker does not manage it. A " \
	  "running console reports this after ten " \
	  "seconds, because a moving resource is stopped for a moment, and at once after a " \
	  "failure. The problem ends when the resource runs. It is a warning if the resource " \
	  "only waits for a ticket, or for another resource that is kept stopped, or if it is a " \
	  "fencing device.", \
	  .brief_state = "DOWN", .brief_plural = "RESOURCES DOWN") \
	X(rule_two_primaries, PROBLEM_TWO_PRIMARIES, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "TWO PRIMARIES", \
	  "Two nodes are primary for one database or storage at the same time. Their data will " \
	  "differ.") \
	X(rule_application_down, PROBLEM_APPLICATION_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "DATA OFFLINE", "No node serves a database or storage.") \
	X(rule_storage_waits, PROBLEM_STORAGE_WAITS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "STORAGE WAITS", \
	  "A shared file system (GFS2, OCFS2) is mounted, but works on no node: its locks wait " \
	  "until a lost node is fenced, or for quorum.") \
	X(rule_data_unprotected, PROBLEM_DATA_UNPROTECTED, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NO SPARE COPY", \
	  "A database or storage runs, but no other node could take over with all data. This is " \
	  "not reported if the configuration allows no takeover, or if somebody has put the " \
	  "other node into standby or maintenance.") \
	X(rule_replication_degraded, PROBLEM_REPLICATION_DEGRADED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "FEWER COPIES", \
	  "A copy of a database or storage is missing or out of sync, but another node could " \
	  "take over.") \
	X(rule_application_unknown, PROBLEM_APPLICATION_UNKNOWN, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "COPY UNKNOWN", \
	  "The agent of a database or storage does not report whether another node could take " \
	  "over.") \
	X(rule_application_changing_long, PROBLEM_APPLICATION_CHANGING_LONG, SEVERITY_WARNING, \
	  PROBLEM_LESS, "SLOW RECOVERY", \
	  "A start, a takeover or a resync of a database or storage takes longer than normal.") \
	X(rule_connectivity_lost, PROBLEM_CONNECTIVITY_LOST, SEVERITY_CRITICAL, PROBLEM_DOUBT, \
	  "NO NETWORK", \
	  "A node cannot reach the hosts that the cluster pings, but its services stay there. It " \
	  "is a warning if a constraint moves them to another node, or if some of the hosts " \
	  "answer.") \
	X(rule_not_promoted, PROBLEM_RESOURCE_NOT_PROMOTED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO PRIMARY", \
	  "A promotable resource runs, but none of its instances is " \
	  "promoted. A running console waits ten seconds before it reports this, unless a " \
	  "promotion has failed. It is a warning if a ticket prevents the promotion.") \
	X(rule_promoted_too_few, PROBLEM_PROMOTED_TOO_FEW, SEVERITY_WARNING, PROBLEM_LESS, \
	  "FEW PRIMARIES", \
	  "A resource has fewer promoted instances than its promoted-max, but another one could " \
	  "be promoted.") \
	X(rule_resource_multiple, PROBLEM_RESOURCE_MULTIPLE_ACTIVE, SEVERITY_CRITICAL, \
	  PROBLEM_LOSS, "RUNS TWICE", \
	  "A resource runs on several nodes, but must run on only one.") \
	X(rule_resource_unmanaged, PROBLEM_RESOURCE_UNMANAGED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NOT MANAGED", \
	  "A resource is not managed: Pacemaker does not start, stop or recover it.", \
	  .is_leftover = true, .option = "is-managed") \
	X(rule_resource_orphaned, PROBLEM_RESOURCE_ORPHANED, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "ORPHAN LEFT", "A resource was removed from the configuration, but still exists.") \
	X(rule_failed_action, PROBLEM_FAILED_ACTION, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "ACTION FAILED", "An action of a resource has failed on a node.") \
	X(rule_failed_action_old, PROBLEM_FAILED_ACTION_OLD, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "OLD FAILURE", "An action has failed and then succeeded. Only its record is left.") \
	X(rule_fail_count_ban, PROBLEM_FAIL_COUNT_BAN, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "NODE BANNED", \
	  "A resource has failed so often on a node that it cannot run there any more.") \
	X(rule_fail_count_near, PROBLEM_FAIL_COUNT_NEAR, SEVERITY_WARNING, PROBLEM_RISK, \
	  "ONE TRY LEFT", \
	  "If a resource fails once more on a node, it cannot run there any more.") \
	X(rule_fencing_failed, PROBLEM_FENCING_FAILED, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "FENCE FAILED", \
	  "The last attempt of a device to fence a node has failed. If the node has come back, " \
	  "this is a warning.") \
	X(rule_fencing_pending, PROBLEM_FENCING_PENDING, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "FENCING NODE", "A node is being fenced.") \
	X(rule_not_fenceable, PROBLEM_NODE_NOT_FENCEABLE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "FENCE UNSURE", \
	  "It is not certain that this node can be fenced. Each of its devices is disabled, can " \
	  "run only on the node itself, needs SBD, which does not run, or has failed on every " \
	  "other node. Pacemaker still uses a device that has failed. Devices that look up their " \
	  "targets at run time are not checked. Without the CIB, holter reports this only if no " \
	  "device works at all.") \
	X(rule_leftover_constraint, PROBLEM_LEFTOVER_CONSTRAINT, SEVERITY_WARNING, PROBLEM_RISK, \
	  "RULE LEFT", \
	  "A leftover constraint of a move or ban. If it expires by itself, this is only " \
	  "informational.", \
	  .is_leftover = true) \
	X(rule_vip_without_proxy, PROBLEM_VIP_WITHOUT_PROXY, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO HAPROXY", \
	  "A virtual address is on a node without HAProxy, although a constraint or a group in " \
	  "the CIB binds it to HAProxy.") \
	X(rule_address_twice, PROBLEM_ADDRESS_TWICE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "ADDRESS TWICE", \
	  "Two resources have put the same address on two nodes: clients reach one or the other " \
	  "by " \
	  "chance.") \
	X(rule_backend_down, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVICE DOWN", "No server of a backend can take a request.", .brief_state = "DOWN", \
	  .brief_plural = "SERVICES DOWN") \
	X(rule_process_full, PROBLEM_HAPROXY_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "HAPROXY FULL", \
	  "A HAProxy process has as many connections as its global maxconn allows. New clients " \
	  "wait or are refused.") \
	X(rule_process_limited, PROBLEM_HAPROXY_LIMITED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "HAPROXY SLOW", \
	  "A HAProxy process has reached a limit of its section global, for new connections a " \
	  "second or for connections with TLS. New clients wait.") \
	X(rule_process_lacked, PROBLEM_HAPROXY_WAS_FULL, SEVERITY_WARNING, PROBLEM_LESS, \
	  "WAS FULL", \
	  "A HAProxy process had as many connections as its global maxconn allows, between two " \
	  "readings of the last minutes.") \
	X(rule_process_lacked, PROBLEM_HAPROXY_NO_MEMORY, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO MEMORY", \
	  "A HAProxy process had no memory left for connections or requests, between two " \
	  "readings of the last minutes.") \
	X(rule_process_busy, PROBLEM_HAPROXY_BUSY, SEVERITY_WARNING, PROBLEM_LESS, "HAPROXY BUSY", \
	  "A HAProxy process has worked without rest for ten seconds or longer, so that all of " \
	  "its clients wait.") \
	X(rule_peers_apart, PROBLEM_PEERS_APART, SEVERITY_WARNING, PROBLEM_RISK, "PEERS APART", \
	  "A HAProxy has not reached one of its peers for a minute or longer. They share which " \
	  "client is bound to which server.") \
	X(rule_certificate_ended, PROBLEM_CERTIFICATE_ENDED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CERT EXPIRED", "A certificate that HAProxy uses has ended: clients refuse to connect.") \
	X(rule_tls_refused, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL, PROBLEM_LOSS, "TLS REFUSED", \
	  "Many more connections with TLS fail than usually: clients refuse the certificate, or " \
	  "have no version in common with HAProxy. It is a warning if others succeed.") \
	X(rule_port_shared, PROBLEM_PORT_SHARED, SEVERITY_WARNING, PROBLEM_LESS, "PORT SHARED", \
	  "Two HAProxy processes listen on one port, each with its own configuration and " \
	  "servers. Clients reach one or the other by chance.") \
	X(rule_names_unresolved, PROBLEM_NAMES_NOT_RESOLVED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NAMES FAIL", \
	  "HAProxy cannot look up the names of its servers: the name servers do not answer, or " \
	  "do not know a name.") \
	X(rule_frontend_full, PROBLEM_FRONTEND_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "FRONTEND FULL", "A frontend or listener has reached its limit of sessions.") \
	X(rule_frontend_was_full, PROBLEM_FRONTEND_FULL_BRIEFLY, SEVERITY_WARNING, PROBLEM_LESS, \
	  "WAS FULL", \
	  "A frontend has reached its limit of sessions between two readings. New clients had to " \
	  "wait.") \
	X(rule_frontend_closed, PROBLEM_FRONTEND_CLOSED, SEVERITY_WARNING, PROBLEM_LOSS, \
	  "PORT CLOSED", \
	  "A frontend accepts no connections: somebody has disabled it or shut it down.") \
	X(rule_node_servers, PROBLEM_NODE_SERVERS_DOWN, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "SERVERS DOWN", "Most HAProxy servers on a node are down, but the node is not lost.") \
	X(rule_backend_degraded, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "FEWER SERVERS", "Some of a backend's servers are down.") \
	X(rule_backend_margin, PROBLEM_BACKEND_MARGIN, SEVERITY_INFO, PROBLEM_RISK, "LAST SERVER", \
	  "Somebody has taken all servers of a backend except one out of use. If the last one " \
	  "fails, the backend is down.") \
	X(rule_server_started, PROBLEM_SERVER_DOWN_BUT_STARTED, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "SERVER DOWN", \
	  "HAProxy reports that a server is down, but Pacemaker reports that its resource is " \
	  "started there.") \
	X(rule_server_down, PROBLEM_SERVER_DOWN, SEVERITY_WARNING, PROBLEM_SIGN, "SERVER DOWN", \
	  "A server is down. If its resource runs on another node, and the server there is up, " \
	  "this is only informational.") \
	X(rule_server_checks, PROBLEM_SERVER_CHECKS_FAIL, SEVERITY_INFO, PROBLEM_RISK, \
	  "CHECKS FAIL", \
	  "A server still takes requests, but its last checks have failed. If more fail, it is " \
	  "down.") \
	X(rule_server_fails, PROBLEM_SERVER_FAILS_REQUESTS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVERS FAIL", \
	  "HAProxy uses servers that fail nearly every request: nobody checks them, or their " \
	  "checks do not notice. It is a warning if their backend has others that work.") \
	X(rule_requests_lost, PROBLEM_NO_BACKEND, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO BACKEND", \
	  "HAProxy refuses requests, because no rule of the frontend gives them to a backend.") \
	X(rule_requests_lost, PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO SERVERS", "HAProxy refuses the requests of a backend that has no server.") \
	X(rule_requests_lost, PROBLEM_BACKEND_WAS_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "WAS DOWN", \
	  "Requests were refused while all servers of a backend were down. They are up again.") \
	X(rule_requests_lost, PROBLEM_QUEUE_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, "QUEUE FULL", \
	  "HAProxy refuses requests, because as many as maxqueue allows wait for a server.") \
	X(rule_requests_lost, PROBLEM_QUEUE_TIMEOUT, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "QUEUE TIMEOUT", \
	  "HAProxy refuses requests that have waited for a server for too long (timeout queue).") \
	X(rule_requests_lost, PROBLEM_SERVERS_REFUSE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NOT ACCEPTED", \
	  "Requests fail, because a server that HAProxy uses takes no connections.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_MISSING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO ANSWERS", \
	  "Requests fail, because a server answers too late (504), or not in valid HTTP (502).") \
	X(rule_requests_lost, PROBLEM_APPLICATION_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVER ERRORS", \
	  "The servers of a backend answer with errors (5xx). An application that always has a " \
	  "few errors is no problem.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_CUT, SEVERITY_CRITICAL, PROBLEM_LOSS, "ANSWERS CUT", \
	  "Servers end answers before they are complete, although their status is good.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_CLOSED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CLOSED EARLY", \
	  "A server in TCP mode takes connections, and ends them without an answer.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_STOPPED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVERS HANG", \
	  "Requests wait for servers that answer no more. Usually an answer takes much less " \
	  "time.") \
	X(rule_requests_lost, PROBLEM_HAPROXY_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROXY ERRORS", \
	  "HAProxy answers requests with an internal error: it has no memory, or a rule fails.") \
	X(rule_requests_lost, PROBLEM_FRONTEND_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROXY ERRORS", \
	  "HAProxy answers requests with an internal error before a backend gets them: a header " \
	  "does not fit into its memory, or a rule fails.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_WITHHELD, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "ANSWERS HELD", \
	  "A rule of HAProxy's configuration (http-response deny) keeps answers from clients.") \
	X(rule_requests_lost, PROBLEM_CLIENT_ERRORS, SEVERITY_WARNING, PROBLEM_LESS, "ERRORS 4XX", \
	  "Many more answers than usually blame the client (4xx), and fewer are good: a page or " \
	  "a login may be missing since a change.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_REDIRECTED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "REDIRECTS", \
	  "Nearly all answers of a backend are redirects, many more than usually: browsers may " \
	  "be " \
	  "sent in a circle.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_DENIED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "MANY DENIED", \
	  "A rule of HAProxy denies many more requests than usually, and there are fewer good " \
	  "answers.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_DENIED, SEVERITY_INFO, PROBLEM_SIGN, \
	  "MANY DENIED", \
	  "A rule of HAProxy turns away many more connections than usually, and there are fewer " \
	  "good answers.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_BROKEN, SEVERITY_WARNING, PROBLEM_LESS, \
	  "BAD REQUESTS", \
	  "HAProxy cannot use many more requests than usually, and there are fewer good answers.") \
	X(rule_requests_lost, PROBLEM_CLIENTS_LEAVE, SEVERITY_WARNING, PROBLEM_LESS, \
	  "CLIENTS LEAVE", \
	  "Many more clients than usually leave before their answer is complete, and there are " \
	  "fewer good answers.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_RETRIED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "RETRIES", \
	  "HAProxy has to send many requests once more, because a server takes no connections or " \
	  "does not answer at first.") \
	X(rule_clients_wait, PROBLEM_RATE_LIMITED, SEVERITY_WARNING, PROBLEM_LESS, "RATE LIMIT", \
	  "New clients wait, because a frontend has reached its \"rate-limit sessions\".") \
	X(rule_clients_wait, PROBLEM_QUEUE_SLOW, SEVERITY_WARNING, PROBLEM_LESS, "LONG QUEUE", \
	  "Requests wait for a second or longer until a server of the backend is free.") \
	X(rule_clients_wait, PROBLEM_CONNECTIONS_SLOW, SEVERITY_WARNING, PROBLEM_LESS, \
	  "SLOW CONNECT", \
	  "HAProxy needs a second or longer to connect to the servers of a backend, on average.") \
	X(rule_clients_wait, PROBLEM_ANSWERS_SLOW, SEVERITY_WARNING, PROBLEM_LESS, "SLOW ANSWERS", \
	  "The servers of a backend need 5 seconds or longer for an answer, on average. Where " \
	  "they have needed about as long for a day, as with long polling, this is no problem.") \
	X(rule_server_standby, PROBLEM_SERVER_UP_ON_STANDBY_NODE, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "STANDBY USED", "HAProxy sends requests to a node that is in standby.") \
	X(rule_sessions_near, PROBLEM_SESSIONS_NEAR_LIMIT, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NEARLY FULL", \
	  "A frontend, listener or server has nearly reached its limit of sessions.") \
	X(rule_server_no_address, PROBLEM_SERVER_NO_ADDRESS, SEVERITY_INFO, PROBLEM_SIGN, \
	  "NO ADDRESS", \
	  "Several servers of a backend have no address: they are free slots of a " \
	  "server-template, or their names do not resolve.") \
	X(rule_server_maint, PROBLEM_SERVER_MAINT, SEVERITY_INFO, PROBLEM_SIGN, "SERVER MAINT", \
	  "A server is in maintenance.", .is_leftover = true) \
	X(rule_server_drain, PROBLEM_SERVER_DRAIN, SEVERITY_INFO, PROBLEM_SIGN, "SERVER DRAINS", \
	  "A server takes no new clients: it is drained.", .is_leftover = true) \
	X(rule_node_pending_long, PROBLEM_NODE_PENDING_LONG, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NODE HANGS", \
	  "A node has been joining the cluster for minutes. Before Pacemaker 2.1.7 only earlier " \
	  "readings tell that.")

/* Rules that need a history, and are skipped without one. They run after the others. */
#define PROBLEM_HISTORY_RULES(X) \
	X(rule_resource_looping, PROBLEM_RESOURCE_LOOPING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESTART LOOP", "A resource fails repeatedly on a node, and is restarted each time.") \
	X(rule_views_differ, PROBLEM_VIEWS_DIFFER, SEVERITY_CRITICAL, PROBLEM_DOUBT, \
	  "NODES DIFFER", \
	  "Nodes disagree on the members, on quorum, on the DC or on the configuration.") \
	X(rule_operation_pending_long, PROBLEM_OPERATION_PENDING_LONG, SEVERITY_WARNING, \
	  PROBLEM_RISK, "STUCK TASK", "An operation on a resource has been pending for minutes.") \
	X(rule_server_flapping, PROBLEM_SERVER_FLAPPING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "SERVER FLAPS", "A server goes down repeatedly.") \
	X(rule_queue_growing, PROBLEM_QUEUE_GROWING, SEVERITY_WARNING, PROBLEM_LESS, \
	  "QUEUE GROWS", "The queue of a backend or server grows with each reading.") \
	X(rule_drain_lost, PROBLEM_DRAIN_LOST, SEVERITY_WARNING, PROBLEM_RISK, "DRAIN LOST", \
	  "A reload of HAProxy has ended a drain or maintenance that was set at run time.") \
	X(rule_haproxy_reloaded, PROBLEM_HAPROXY_RELOADED, SEVERITY_INFO, PROBLEM_SIGN, \
	  "RELOADED", "HAProxy was reloaded recently, so its counters have restarted.")

/* Rules that need the scheduler's answer, and are skipped without one. */
#define PROBLEM_SCHEDULER_RULES(X) \
	X(rule_node_loss, PROBLEM_NODE_LOSS_NOT_SURVIVED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NO SPARE NODE", \
	  "If this node is lost, some resources cannot run on other nodes, or a clone has no " \
	  "promoted instance. Pacemaker's scheduler computes this.")

#define X(function, code, severity, kind, brief, help, ...) void function(struct rule_context *j);
PROBLEM_RULES(X)
PROBLEM_HISTORY_RULES(X)
PROBLEM_SCHEDULER_RULES(X)
#undef X
