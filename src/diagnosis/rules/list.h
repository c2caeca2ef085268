/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All rules, as in the help and the manual. A new rule is a function and a row. */

#pragma once

#include "diagnosis/rules/rule.h"
#include "model/severity.h"

/* The rules in the order in which they run: a rule sees only the problems of those before it.
 * X(function, code, severity, kind, short_title, help, further fields of struct problem_rule …).
 * For an outage, the severity is only what the manual lists: the path decides it (grade.h). */
#define PROBLEM_RULES(X) \
	X(rule_cannot_poll, PROBLEM_HOLTER_CANNOT_POLL, SEVERITY_UNKNOWN, PROBLEM_UNREAD, \
	  "CANNOT POLL", \
	  "holter's own host lacks file descriptors, processes, memory, a private directory " \
	  "or ssh, so the cluster's state is unknown.") \
	X(rule_permission_denied, PROBLEM_PERMISSION_DENIED, SEVERITY_UNKNOWN, PROBLEM_UNREAD, \
	  "NO ACCESS", "This user lacks permission to read the cluster.") \
	X(rule_cluster_unreachable, PROBLEM_CLUSTER_UNREACHABLE, SEVERITY_CRITICAL, \
	  PROBLEM_UNREAD, "UNREACHABLE", "No source could be read.") \
	X(rule_corosync_down, PROBLEM_COROSYNC_DOWN, SEVERITY_CRITICAL, PROBLEM_UNREAD, \
	  "COROSYNC DOWN", \
	  "corosync is not running on the monitored host, and Pacemaker is not responding.") \
	X(rule_pacemaker_not_running, PROBLEM_PACEMAKER_NOT_RUNNING_HERE, SEVERITY_WARNING, \
	  PROBLEM_UNREAD, "NO PACEMAKER", "Pacemaker is not running on the monitored host.") \
	X(rule_source_failed, PROBLEM_SOURCE_FAILED, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "NOT MONITORED", \
	  "A source could not be read. The severity is unknown if permission was denied.") \
	X(rule_configuration_unread, PROBLEM_CONFIGURATION_UNREAD, SEVERITY_WARNING, \
	  PROBLEM_UNREAD, "PARTIAL DATA", \
	  "Pacemaker's status is available, but its configuration is not, so some problems go " \
	  "undetected.") \
	X(rule_no_stats_socket, PROBLEM_NO_STATS_SOCKET, SEVERITY_UNKNOWN, PROBLEM_UNREAD, \
	  "NO STATS", \
	  "HAProxy has neither a stats socket nor a readable stats page, so its backends are " \
	  "not checked.") \
	X(rule_source_empty, PROBLEM_SOURCE_EMPTY, SEVERITY_UNKNOWN, PROBLEM_UNREAD, "NO DATA", \
	  "A source responds but returns no usable data.") \
	X(rule_rows_malformed, PROBLEM_ROWS_MALFORMED, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "BAD DATA", "Some rows of HAProxy's statistics are malformed, and are not counted.") \
	X(rule_servers_hidden, PROBLEM_SERVERS_HIDDEN, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "PARTIAL STATS", "A backend has more servers than HAProxy's statistics show.") \
	X(rule_server_state_unknown, PROBLEM_SERVER_STATE_UNKNOWN, SEVERITY_UNKNOWN, \
	  PROBLEM_DOUBT, "STATE UNKNOWN", \
	  "HAProxy reports a server state that holter does not recognize.") \
	X(rule_status_partial, PROBLEM_STATUS_PARTIAL, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "PARTIAL DATA", "Pacemaker has more nodes or resources than its status shows.") \
	X(rule_source_stale, PROBLEM_SOURCE_STALE, SEVERITY_WARNING, PROBLEM_UNREAD, "STALE DATA", \
	  "A source has not responded for three intervals, or an input file is more than 15 " \
	  "minutes old.") \
	X(rule_cluster_starting, PROBLEM_CLUSTER_STARTING, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "STARTING", "The cluster is starting: there is no DC, and no node has joined.") \
	X(rule_maintenance_mode, PROBLEM_MAINTENANCE_MODE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "MAINTENANCE", "The cluster is in maintenance mode, so Pacemaker recovers nothing.", \
	  .is_leftover = true, .option = "maintenance-mode") \
	X(rule_job, PROBLEM_JOB, SEVERITY_WARNING, PROBLEM_RISK, "JOB STOPPED", \
	  "A job (holter job) stopped before it finished. A running job is only informational.") \
	X(rule_stop_all, PROBLEM_STOP_ALL_RESOURCES, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "ALL STOPPED", "The cluster property stop-all-resources is set.", .is_leftover = true, \
	  .option = "stop-all-resources", .is_hazard = true) \
	X(rule_stonith_disabled, PROBLEM_STONITH_DISABLED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NO FENCING", \
	  "Fencing is disabled. If a node fails, its resources may become active on two nodes.", \
	  .option = "stonith-enabled") \
	X(rule_corosync_loopback, PROBLEM_COROSYNC_ON_LOOPBACK, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "CUT OFF", "corosync uses a loopback address, so no other node can reach it.") \
	X(rule_no_quorum, PROBLEM_NO_QUORUM, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO QUORUM", \
	  "The partition has no quorum. If no-quorum-policy is ignore, this is a warning.", \
	  .is_hazard = true) \
	X(rule_node_unclean, PROBLEM_NODE_UNCLEAN, SEVERITY_CRITICAL, PROBLEM_RISK, "NODE LOST", \
	  "A node is UNCLEAN. Its resources cannot fail over until it is fenced.", \
	  .short_state = "LOST", .short_plural = "NODES LOST") \
	X(rule_node_offline, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NODE OFFLINE", \
	  "A node that should be up is offline. This is a warning after a clean shutdown, if " \
	  "only Pacemaker has stopped, or for an unresponsive host outside Pacemaker.", \
	  .short_state = "OFFLINE", .short_plural = "NODES OFFLINE") \
	X(rule_node_standby, PROBLEM_NODE_STANDBY, SEVERITY_WARNING, PROBLEM_RISK, "NODE STANDBY", \
	  "A node is in standby.", .is_leftover = true, .option = "standby") \
	X(rule_node_maintenance, PROBLEM_NODE_MAINTENANCE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "MAINTENANCE", "A node is in maintenance: Pacemaker does not manage its resources.", \
	  .is_leftover = true, .option = "maintenance") \
	X(rule_node_pending, PROBLEM_NODE_PENDING, SEVERITY_INFO, PROBLEM_SIGN, "NODE JOINING", \
	  "A node is joining the cluster.") \
	X(rule_node_health, PROBLEM_NODE_HEALTH, SEVERITY_WARNING, PROBLEM_RISK, "NODE HEALTH", \
	  "A node's health is yellow or red.") \
	X(rule_clock_differs, PROBLEM_CLOCK_DIFFERS, SEVERITY_WARNING, PROBLEM_RISK, "CLOCK SKEW", \
	  "A node's clock is more than a minute off that of the monitored node.") \
	X(rule_feature_set, PROBLEM_FEATURE_SET_MIXED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "VERSION SKEW", "Nodes are running different Pacemaker versions.") \
	X(rule_no_dc, PROBLEM_NO_DC, SEVERITY_CRITICAL, PROBLEM_DOUBT, "NO DC", \
	  "The cluster has no DC, so nothing is scheduled or recovered.") \
	X(rule_qdevice_lost, PROBLEM_QDEVICE_LOST, SEVERITY_WARNING, PROBLEM_RISK, "NO QDEVICE", \
	  "The quorum device is not responding or not voting.") \
	X(rule_votes_missing, PROBLEM_VOTES_MISSING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "VOTES MISSING", "There are fewer votes than expected.") \
	X(rule_quorum_margin, PROBLEM_QUORUM_MARGIN, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NO REDUNDANCY", "If one more node is lost, the cluster loses quorum.") \
	X(rule_link_all_down, PROBLEM_LINK_ALL_DOWN, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NO LINK LEFT", "All corosync links to a node are down.") \
	X(rule_link_down, PROBLEM_LINK_DOWN, SEVERITY_WARNING, PROBLEM_RISK, "ONE LINK DOWN", \
	  "One corosync link to a node is down or flapping, but another is up.") \
	X(rule_membership_differs, PROBLEM_MEMBERSHIP_DIFFERS, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "NODES DIFFER", "corosync and Pacemaker disagree on which nodes are members.") \
	X(rule_ticket, PROBLEM_TICKET_NOT_GRANTED, SEVERITY_WARNING, PROBLEM_DOUBT, "NO TICKET", \
	  "A ticket is not granted, or is in standby. This is informational if another site " \
	  "holds it.") \
	X(rule_ticket_expired, PROBLEM_TICKET_EXPIRED, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "STALE TICKET", \
	  "booth has not renewed a granted ticket in time, so its resources will stop soon.") \
	X(rule_booth_peer_lost, PROBLEM_BOOTH_PEER_LOST, SEVERITY_WARNING, PROBLEM_RISK, \
	  "BOOTH DOWN", \
	  "A booth site or arbitrator has not responded to a ticket's renewal. Only the " \
	  "ticket's holder can detect this.") \
	X(rule_resource_failed, PROBLEM_RESOURCE_FAILED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RSC FAILED", \
	  "A resource has failed. This is a warning if its failures are ignored, or if " \
	  "clients do not need it.", \
	  .short_state = "FAILED", .short_plural = "RESOURCES FAILED") \
	X(rule_resource_blocked, PROBLEM_RESOURCE_BLOCKED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RSC BLOCKED", \
	  "A resource has failed, and Pacemaker does nothing more until it is cleaned up.", \
	  .short_state = "BLOCKED", .short_plural = "RESOURCES BLOCKED", .is_hazard = true) \
	X(rule_target_role_stopped, PROBLEM_TARGET_ROLE_STOPPED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "DISABLED", "A resource is disabled: its target-role is Stopped.", .is_leftover = true, \
	  .option = "target-role") \
	X(rule_target_role_unpromoted, PROBLEM_TARGET_ROLE_UNPROMOTED, SEVERITY_WARNING, \
	  PROBLEM_RISK, "NO PROMOTION", "A promotable resource's target-role prevents promotion.", \
	  .is_leftover = true, .option = "target-role") \
	X(rule_resource_disabled, PROBLEM_RESOURCE_DISABLED, SEVERITY_INFO, PROBLEM_RISK, \
	  "PARTLY OFF", "Some instances of a resource are stopped because of its target-role.", \
	  .is_leftover = true, .option = "target-role") \
	X(rule_shutdown_lock, PROBLEM_SHUTDOWN_LOCK, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RSC LOCKED", \
	  "A resource is locked to a node that was shut down (shutdown-lock), and will not " \
	  "start elsewhere.", \
	  .short_state = "LOCKED", .short_plural = "RESOURCES LOCKED") \
	X(rule_resource_stopped, PROBLEM_RESOURCE_STOPPED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESOURCE DOWN", \
	  "A resource that should be running is stopped. To allow for a move, a running " \
	  "holter waits 10s, or 2s if a service is down, unless something has failed. Waiting " \
	  "for a ticket or a disabled resource is a warning.", \
	  .short_state = "DOWN", .short_plural = "RESOURCES DOWN") \
	X(rule_two_primaries, PROBLEM_TWO_PRIMARIES, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "TWO PRIMARIES", \
	  "Two nodes are primary for the same database or storage, so their data will " \
	  "diverge. This is a warning if one only claims the role and gets no writes.", \
	  .is_hazard = true) \
	X(rule_application_class, PROBLEM_APPLICATION_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "DATA OFFLINE", "A database or storage is not available on any node.") \
	X(rule_storage_waits, PROBLEM_STORAGE_WAITS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "I/O BLOCKED", "GFS2 or OCFS2 is blocked on all nodes, waiting for quorum or fencing.") \
	X(rule_daemon_faults, PROBLEM_DATABASE_IMPAIRED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "DB IMPAIRED", \
	  "A database or broker is read-only, partitioned, locked, or out of memory, space or " \
	  "connections. This is a warning if no client is affected, fewer than 3 sessions " \
	  "wait for a lock, or flow control pauses it less than 80% of the time. A Galera " \
	  "donor without writes is informational for two hours.") \
	X(rule_daemon_faults, PROBLEM_REPLICA_BEHIND, SEVERITY_WARNING, PROBLEM_RISK, \
	  "REPLICA LAGS", \
	  "A replica has stopped replicating, or stays at least 4 seconds or 16 MiB behind.") \
	X(rule_daemon_faults, PROBLEM_DAEMON_CANNOT_WRITE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CANNOT WRITE", \
	  "A service's daemon has files on a full or read-only file system. This is a warning " \
	  "unless requests fail or a database needs to write there.") \
	X(rule_filesystem_full, PROBLEM_FILESYSTEM_FULL, SEVERITY_CRITICAL, PROBLEM_DOUBT, \
	  "DISK FULL", "A file system that the cluster mounts is out of space or inodes.") \
	X(rule_filesystem_read_only, PROBLEM_FILESYSTEM_READ_ONLY, SEVERITY_CRITICAL, \
	  PROBLEM_DOUBT, "READ-ONLY", \
	  "A file system that the cluster mounts is read-only, but is not configured that way.") \
	X(rule_filesystem_unresponsive, PROBLEM_FILESYSTEM_UNRESPONSIVE, SEVERITY_WARNING, \
	  PROBLEM_DOUBT, "DISK UNKNOWN", \
	  "A file system that the cluster mounts returned an error, or did not respond within " \
	  "3s.") \
	X(rule_filesystem_nearly_full, PROBLEM_FILESYSTEM_NEARLY_FULL, SEVERITY_WARNING, \
	  PROBLEM_RISK, "LOW SPACE", \
	  "A file system that the cluster mounts has used 90% of its inodes, or 90% of its space " \
	  "with less than 100 GiB free.") \
	X(rule_application_class, PROBLEM_DATA_UNPROTECTED, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NO FAILOVER", \
	  "No other node could take over a database or storage without data loss, and neither " \
	  "its configuration nor planned work explains that.") \
	X(rule_application_class, PROBLEM_REPLICATION_DEGRADED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "DEGRADED", \
	  "A database or storage replica is missing or out of sync, but another node could take " \
	  "over.") \
	X(rule_application_class, PROBLEM_APPLICATION_UNKNOWN, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "SYNC UNKNOWN", \
	  "A database or storage agent does not report whether another node could take over.") \
	X(rule_application_changing_long, PROBLEM_APPLICATION_CHANGING_LONG, SEVERITY_WARNING, \
	  PROBLEM_LESS, "SLOW RECOVERY", \
	  "A database or storage start, takeover or resync is taking longer than normal.") \
	X(rule_connectivity_lost, PROBLEM_CONNECTIVITY_LOST, SEVERITY_CRITICAL, PROBLEM_DOUBT, \
	  "NO NETWORK", \
	  "A node cannot reach its ping targets. This is a warning if some respond, or if a " \
	  "constraint moves its resources away.") \
	X(rule_not_promoted, PROBLEM_RESOURCE_NOT_PROMOTED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO PRIMARY", \
	  "A promotable resource has had no promoted instance for 10s, or its promotion " \
	  "failed. This is a warning if a ticket prevents promotion.") \
	X(rule_promoted_too_few, PROBLEM_PROMOTED_TOO_FEW, SEVERITY_WARNING, PROBLEM_LESS, \
	  "FEW PRIMARIES", \
	  "Fewer instances are promoted than promoted-max, although another could be.") \
	X(rule_resource_multiple, PROBLEM_RESOURCE_MULTIPLE_ACTIVE, SEVERITY_CRITICAL, \
	  PROBLEM_LOSS, "ACTIVE TWICE", \
	  "A resource that should run on only one node is active on several.", .is_hazard = true) \
	X(rule_resource_unmanaged, PROBLEM_RESOURCE_UNMANAGED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "UNMANAGED", "A resource is unmanaged: Pacemaker does not start, stop or recover it.", \
	  .is_leftover = true, .option = "is-managed|maintenance") \
	X(rule_resource_dead, PROBLEM_RESOURCE_DEAD, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESOURCE DOWN", \
	  "A resource's unit or program has stopped, but Pacemaker still reports it as " \
	  "started.", \
	  .short_state = "DOWN", .short_plural = "RESOURCES DOWN") \
	X(rule_resource_orphaned, PROBLEM_RESOURCE_ORPHANED, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "ORPHANED", "A resource was removed from the configuration, but still exists.") \
	X(rule_failed_action, PROBLEM_FAILED_ACTION, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "ACTION FAILED", "A resource action has failed on a node.") \
	X(rule_failed_action_old, PROBLEM_FAILED_ACTION_OLD, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "OLD FAILURE", "An action failed and later succeeded.") \
	X(rule_fail_count, PROBLEM_FAIL_COUNT_BAN, SEVERITY_WARNING, PROBLEM_SIGN, "RSC BANNED", \
	  "A resource has reached its migration-threshold on a node, and is banned there.") \
	X(rule_fail_count, PROBLEM_FAIL_COUNT_NEAR, SEVERITY_WARNING, PROBLEM_RISK, \
	  "ONE TRY LEFT", \
	  "One more failure will ban a resource from a node (migration-threshold).") \
	X(rule_fencing_failed, PROBLEM_FENCING_FAILED, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "FENCE FAILED", \
	  "A device's last attempt to fence a node failed. This is a warning if the node has " \
	  "rejoined.") \
	X(rule_fencing_pending, PROBLEM_FENCING_PENDING, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "FENCING NODE", "A node is being fenced.") \
	X(rule_not_fenceable, PROBLEM_NODE_NOT_FENCEABLE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "FENCING RISK", \
	  "No working device can fence a node, or the node cannot use its SBD device or slot. " \
	  "Devices that look up their targets at run time are not checked. Without the CIB, " \
	  "this is reported only if no device works at all.") \
	X(rule_leftover_constraint, PROBLEM_LEFTOVER_CONSTRAINT, SEVERITY_WARNING, PROBLEM_RISK, \
	  "PIN OR BAN", \
	  "A move or ban left a constraint behind. This is informational if it will expire.", \
	  .is_leftover = true) \
	X(rule_vip_without_proxy, PROBLEM_VIP_WITHOUT_PROXY, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO HAPROXY", "HAProxy is not running or not listening on the host that has its VIP.") \
	X(rule_haproxy_not_responding, PROBLEM_HAPROXY_NOT_RESPONDING, SEVERITY_CRITICAL, \
	  PROBLEM_LOSS, "HAPROXY HUNG", \
	  "The HAProxy that has a VIP is not responding on its socket. This is a warning if " \
	  "holter reads nothing else from that host.") \
	X(rule_backend_missing, PROBLEM_BACKEND_MISSING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO BACKEND", \
	  "The HAProxy that has a VIP lacks a backend that the others have. If they have been " \
	  "unreadable since before its last reload, may still be running, and Pacemaker " \
	  "shows their nodes as online, the service is unknown instead.") \
	X(rule_vip_on_replica, PROBLEM_VIP_ON_REPLICA, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "VIP ON REPLICA", \
	  "A database's VIP is on a replica, because no colocation keeps it with the primary.") \
	X(rule_address_twice, PROBLEM_ADDRESS_TWICE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "DUPLICATE IP", "Two resources have brought up the same IP address on two nodes.", \
	  .is_hazard = true) \
	X(rule_haproxy_conf_invalid, PROBLEM_HAPROXY_CONF_INVALID, SEVERITY_WARNING, PROBLEM_RISK, \
	  "BAD CONFIG", \
	  "haproxy -c rejects the edited haproxy.cfg, so HAProxy would not reload or start " \
	  "again.") \
	X(rule_haproxy_down, PROBLEM_HAPROXY_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO HAPROXY", \
	  "An HAProxy that Pacemaker does not manage is stopped or not responding. This is a " \
	  "warning if another host has the VIP.") \
	X(rule_vip_unheld, PROBLEM_VIP_UNHELD, SEVERITY_CRITICAL, PROBLEM_LOSS, "VIP DOWN", \
	  "No host has a VIP that keepalived, Pacemaker or HAProxy expects. This is a warning " \
	  "if keepalived may not have loaded it yet.") \
	X(rule_vip_shared, PROBLEM_VIP_SHARED, SEVERITY_CRITICAL, PROBLEM_DOUBT, "DUPLICATE IP", \
	  "Two hosts have the same VIP, as when keepalived is master on both.", .is_hazard = true) \
	X(rule_vrrp_fault, PROBLEM_VRRP_FAULT, SEVERITY_WARNING, PROBLEM_RISK, "NO FAILOVER", \
	  "keepalived is stopped or in FAULT on a host, so the VIP cannot fail over to it.") \
	X(rule_listener_broken, PROBLEM_PROCESS_SUSPENDED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SUSPENDED", "A process that a service uses was suspended (SIGSTOP).") \
	X(rule_listener_broken, PROBLEM_UNIT_DOWN, SEVERITY_WARNING, PROBLEM_LESS, "UNIT DOWN", \
	  "A unit that services connect to directly, such as memcached, has failed or was " \
	  "stopped. Disable the unit if it is no longer needed. Also reported if a database or " \
	  "broker stops listening on the port that its peers use.") \
	X(rule_server_unreachable, PROBLEM_SERVER_UNREACHABLE, SEVERITY_CRITICAL, PROBLEM_SIGN, \
	  "NO ROUTE", \
	  "Servers are down from one HAProxy and up from the others, which points to its " \
	  "network or configuration.") \
	X(rule_two_writers, PROBLEM_TWO_WRITERS, SEVERITY_CRITICAL, PROBLEM_LOSS, "TWO WRITERS", \
	  "A database backend is sending writes to two servers. This is a warning if one only " \
	  "has old sessions, is still starting, or has not passed the check for the primary.", \
	  .is_hazard = true) \
	X(rule_backend_down, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVICE DOWN", \
	  "A backend has no available server. While no client needs it, this is a warning, or " \
	  "a notice if it has never worked.", \
	  .short_state = "DOWN", .short_plural = "SERVICES DOWN") \
	X(rule_process_full, PROBLEM_HAPROXY_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "HAPROXY FULL", "HAProxy has reached its global maxconn.") \
	X(rule_process_limited, PROBLEM_HAPROXY_LIMITED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "HAPROXY SLOW", \
	  "HAProxy has reached a global limit on the connection rate or on TLS connections.") \
	X(rule_process_history, PROBLEM_HAPROXY_WAS_FULL, SEVERITY_WARNING, PROBLEM_LESS, \
	  "WAS FULL", "HAProxy reached its global maxconn in the last few minutes.") \
	X(rule_process_history, PROBLEM_HAPROXY_NO_MEMORY, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "OUT OF MEMORY", "HAProxy ran out of memory in the last few minutes.", \
	  .is_hazard = true) \
	X(rule_process_history, PROBLEM_HAPROXY_BUSY, SEVERITY_WARNING, PROBLEM_LESS, \
	  "HAPROXY BUSY", "HAProxy has been CPU-bound for at least 10s.") \
	X(rule_process_history, PROBLEM_PEERS_APART, SEVERITY_WARNING, PROBLEM_RISK, "PEER DOWN", \
	  "HAProxy has been unable to reach a stick table peer for a minute.") \
	X(rule_certificate_expired, PROBLEM_CERTIFICATE_ENDED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CERT EXPIRED", \
	  "A certificate that HAProxy uses has expired. That of a server or resource is a " \
	  "warning from 7 days before, and the cause if a failing server complains of it.", \
	  .is_hazard = true) \
	X(rule_process_history, PROBLEM_PORT_SHARED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "PORT SHARED", \
	  "Two HAProxy processes with separate configurations are listening on the same port.") \
	X(rule_process_history, PROBLEM_NAMES_NOT_RESOLVED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "DNS FAILING", "HAProxy cannot resolve server names.") \
	X(rule_frontend_full, PROBLEM_FRONTEND_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "FRONTEND FULL", "A frontend or listener has reached its session limit.") \
	X(rule_frontend_was_full, PROBLEM_FRONTEND_FULL_BRIEFLY, SEVERITY_WARNING, PROBLEM_LESS, \
	  "WAS FULL", "A frontend reached its session limit between two polls.") \
	X(rule_frontend_closed, PROBLEM_FRONTEND_CLOSED, SEVERITY_WARNING, PROBLEM_LOSS, \
	  "PORT CLOSED", "A frontend was disabled or shut down.") \
	X(rule_backend_unpublished, PROBLEM_BACKEND_UNPUBLISHED, SEVERITY_WARNING, PROBLEM_LOSS, \
	  "UNPUBLISHED", \
	  "A backend is unpublished, so use_backend and default_backend skip it. This is a " \
	  "notice unless its clients have no other backend.") \
	X(rule_node_servers, PROBLEM_NODE_SERVERS_DOWN, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "SERVERS DOWN", \
	  "Most HAProxy servers on a node are down, but the node itself is not lost.") \
	X(rule_node_unstable, PROBLEM_NODE_UNSTABLE, SEVERITY_WARNING, PROBLEM_LESS, \
	  "NODE UNSTABLE", \
	  "Most HAProxy servers on a node keep failing and recovering, while their peers do " \
	  "not.") \
	X(rule_backend_degraded, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "FEWER SERVERS", "Some of a backend's servers are down.") \
	X(rule_backend_margin, PROBLEM_BACKEND_MARGIN, SEVERITY_INFO, PROBLEM_RISK, "LAST SERVER", \
	  "All but one of a backend's servers were taken out of rotation.") \
	X(rule_server_started, PROBLEM_SERVER_DOWN_BUT_STARTED, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "SERVER DOWN", "A server is down in HAProxy, but its resource is started in Pacemaker.") \
	X(rule_server_down, PROBLEM_SERVER_DOWN, SEVERITY_WARNING, PROBLEM_SIGN, "SERVER DOWN", \
	  "A server is down. This is informational for a working standby or a drained server, " \
	  "or if its resource is serving on another node.") \
	X(rule_server_checks, PROBLEM_SERVER_CHECKS_FAIL, SEVERITY_INFO, PROBLEM_RISK, \
	  "CHECK FAILED", "A server is still in rotation, but its latest health checks failed.") \
	X(rule_server_fails, PROBLEM_SERVER_FAILS_REQUESTS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVERS FAIL", \
	  "Servers fail nearly every request, and no health check detects it. This is a " \
	  "warning if other servers work.") \
	X(rule_keys_differ, PROBLEM_KEYS_DIFFER, SEVERITY_WARNING, PROBLEM_LESS, "KEYS DIFFER", \
	  "A Keystone server's Fernet keys differ from its peers', so they reject each " \
	  "other's tokens. This is checked only as root.") \
	X(rule_server_outlier, PROBLEM_SERVER_OUTLIER, SEVERITY_WARNING, PROBLEM_LESS, \
	  "BAD SERVER", \
	  "One server has far more errors, 4xx responses, client aborts or delay than its " \
	  "peers.") \
	X(rule_requests_lost, PROBLEM_NO_BACKEND, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO BACKEND", \
	  "Requests are failing because no rule routes them to a backend.") \
	X(rule_map_dead_end, PROBLEM_MAP_BACKEND_MISSING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "BAD MAP", \
	  "A use_backend map names a backend that does not exist. This is a warning unless " \
	  "requests fail.") \
	X(rule_requests_lost, PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO SERVERS", "Requests are failing because their backend has no servers.") \
	X(rule_requests_lost, PROBLEM_BACKEND_WAS_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "WAS DOWN", "Requests failed while a backend was briefly down.") \
	X(rule_requests_lost, PROBLEM_QUEUE_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, "QUEUE FULL", \
	  "Requests are failing because the queue has reached maxqueue.") \
	X(rule_requests_lost, PROBLEM_QUEUE_TIMEOUT, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "QUEUE TIMEOUT", "Requests are timing out in the queue.") \
	X(rule_requests_lost, PROBLEM_SERVERS_REFUSE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CONNECT FAILS", \
	  "Requests are failing because a server in rotation is not accepting connections.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_MISSING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO RESPONSE", \
	  "Requests are failing because a server times out (504) or sends invalid HTTP (502).") \
	X(rule_requests_lost, PROBLEM_APPLICATION_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVER ERRORS", "A backend's servers are returning more errors (5xx) than usual.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_CUT, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESPONSES CUT", \
	  "Servers are truncating responses that have a successful status. Sessions that " \
	  "have become a tenth as long are a notice.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_CLOSED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CLOSED EARLY", "A server in TCP mode is closing connections without a response.") \
	X(rule_requests_lost, PROBLEM_LOGGED_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "LOGGED ERRORS", \
	  "A server in TCP mode is logging a new error for a tenth or more of its sessions.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_STOPPED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVERS HUNG", \
	  "Requests are waiting far longer than usual on servers that have stopped " \
	  "responding.") \
	X(rule_requests_lost, PROBLEM_HAPROXY_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROXY ERRORS", \
	  "HAProxy is returning internal errors: it is out of memory, or a rule is failing.") \
	X(rule_requests_lost, PROBLEM_FRONTEND_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROXY ERRORS", \
	  "A frontend is returning internal errors: a header does not fit in its buffer, or a " \
	  "rule is failing.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_WITHHELD, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "REPLY DENIED", \
	  "A rule in a backend is blocking responses (http-response deny) or returning 5xx " \
	  "(http-request return).") \
	X(rule_requests_lost, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL, PROBLEM_LOSS, "TLS REFUSED", \
	  "Failed TLS handshakes have surged, and successful ones have dropped. This is a " \
	  "warning if many still succeed, and unknown if none ever has.") \
	X(rule_requests_lost, PROBLEM_CLIENT_ERRORS, SEVERITY_WARNING, PROBLEM_LESS, "4XX ERRORS", \
	  "Client errors (4xx) have surged, and successful responses have dropped.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_REDIRECTED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "REDIRECTS", \
	  "Nearly all of a backend's responses have become redirects, perhaps in a loop.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_DENIED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "MANY DENIED", "Denied requests have surged, and successful responses have dropped.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_DENIED, SEVERITY_INFO, PROBLEM_SIGN, \
	  "MANY DENIED", \
	  "Rejected connections have surged, and successful responses have dropped.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_DROPPED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "CONNS DROPPED", \
	  "Connections that end before a session begins have surged, and successful responses " \
	  "have dropped.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_BROKEN, SEVERITY_WARNING, PROBLEM_LESS, \
	  "BAD REQUESTS", "Invalid requests have surged, and successful responses have dropped.") \
	X(rule_requests_lost, PROBLEM_CLIENTS_LEAVE, SEVERITY_WARNING, PROBLEM_LESS, \
	  "CLIENT ABORTS", "Client aborts have surged, and successful responses have dropped.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_RETRIED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "RETRIES", "HAProxy is retrying many requests because the first attempt fails.") \
	X(rule_clients_wait, PROBLEM_RATE_LIMITED, SEVERITY_WARNING, PROBLEM_LESS, "RATE LIMIT", \
	  "New clients are waiting because a frontend has reached its \"rate-limit sessions\".") \
	X(rule_clients_wait, PROBLEM_QUEUE_SLOW, SEVERITY_WARNING, PROBLEM_LESS, "LONG QUEUE", \
	  "Requests are queued for a second or longer.") \
	X(rule_clients_wait, PROBLEM_CONNECTIONS_SLOW, SEVERITY_WARNING, PROBLEM_LESS, \
	  "SLOW CONNECT", "A backend's average connect time is a second or longer.") \
	X(rule_clients_wait, PROBLEM_ANSWERS_SLOW, SEVERITY_WARNING, PROBLEM_LESS, "SLOW SERVERS", \
	  "A backend's average response time is 5s or longer, or has risen tenfold to 2s. " \
	  "From 0.5s, such a rise is a notice, as is one in the length of TCP sessions. " \
	  "After a day, it counts as normal, as with long polling.") \
	X(rule_probe_failed, PROBLEM_PROBE_FAILED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROBE FAILED", \
	  "A probe got no connection, no response in time or an error, twice in a row. " \
	  "Intermittent failures are a warning, as is a command's WARNING. " \
	  "A rejected login or a command's UNKNOWN is unknown.") \
	X(rule_vip_unreachable, PROBLEM_VIP_UNREACHABLE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO ROUTE", \
	  "A host has the VIP, but a probe cannot reach the service there, its link is down, " \
	  "or keepalived drops its packets (vrrp_strict, no_accept).") \
	X(rule_database_refuses, PROBLEM_DATABASE_REFUSES, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "LOGIN REFUSED", \
	  "A service is failing, and has logged that its database refuses its login.") \
	X(rule_traffic_stopped, PROBLEM_TRAFFIC_STOPPED, SEVERITY_WARNING, PROBLEM_LOSS, \
	  "NO TRAFFIC", \
	  "A busy backend has had no requests since a VIP was started or HAProxy was " \
	  "reloaded. Without such a cause, this is a notice.") \
	X(rule_idle_timeout, PROBLEM_IDLE_TIMEOUT, SEVERITY_INFO, PROBLEM_SIGN, "IDLE TIMEOUT", \
	  "HAProxy's timeouts are closing most of a TCP backend's connections while they are " \
	  "idle.") \
	X(rule_server_standby, PROBLEM_SERVER_UP_ON_STANDBY_NODE, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "NOT DRAINED", "HAProxy is sending requests to a node that is in standby.") \
	X(rule_sessions_near, PROBLEM_SESSIONS_NEAR_LIMIT, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NEARLY FULL", \
	  "A frontend, listener or server is close to its session limit. A running holter " \
	  "allows a server 10s to work off a burst.") \
	X(rule_backend_unused, PROBLEM_BACKEND_UNUSED, SEVERITY_INFO, PROBLEM_SIGN, "UNUSED", \
	  "A backend is down, but no rule in haproxy.cfg leads to it.") \
	X(rule_backend_unknown, PROBLEM_BACKEND_UNKNOWN, SEVERITY_INFO, PROBLEM_SIGN, "NOT FOUND", \
	  "The option backend in holter.conf names a backend that no HAProxy has.") \
	X(rule_server_no_address, PROBLEM_SERVER_NO_ADDRESS, SEVERITY_INFO, PROBLEM_SIGN, \
	  "NO ADDRESS", \
	  "Several servers have no address: they are free server-template slots, or their " \
	  "names do not resolve.") \
	X(rule_server_maint, PROBLEM_SERVER_MAINT, SEVERITY_INFO, PROBLEM_SIGN, "SERVER MAINT", \
	  "A server is in maintenance.", .is_leftover = true) \
	X(rule_server_drain, PROBLEM_SERVER_DRAIN, SEVERITY_INFO, PROBLEM_SIGN, "DRAINING", \
	  "A server is draining.", .is_leftover = true) \
	X(rule_stopped_repeatedly, PROBLEM_STOPPED_REPEATEDLY, SEVERITY_WARNING, PROBLEM_RISK, \
	  "STOP LOOP", \
	  "Something keeps stopping HAProxy or keepalived, such as a timer or configuration " \
	  "management.") \
	X(rule_stopgap_left, PROBLEM_STOPGAP_LEFT, SEVERITY_WARNING, PROBLEM_RISK, "LEFT OUT", \
	  "A server that holter took out of rotation temporarily is still out. Only the user " \
	  "and host that did so see this.") \
	X(rule_node_recovering, PROBLEM_NODE_RECOVERING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "RECOVERING", "A node has rejoined the cluster, and not everything is running again.") \
	X(rule_transition_running, PROBLEM_TRANSITION_RUNNING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "STARTING", \
	  "Resources are waiting to be started or promoted. An action is stuck after its " \
	  "timeout, or after both a minute and three times its usual duration.", \
	  .needs_causes = true) \
	X(rule_node_pending_long, PROBLEM_NODE_PENDING_LONG, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NODE STUCK", \
	  "A node has been joining the cluster for several minutes. Before Pacemaker 2.1.7, " \
	  "detecting this requires earlier polls.", \
	  .of_pacemaker = true) \
	X(rule_source_silent, PROBLEM_SOURCE_SILENT, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "NO REPORT", \
	  "A host's report on its VIPs, file systems, certificates, tools or membership is " \
	  "overdue.") \
	X(rule_cannot_record, PROBLEM_HOLTER_CANNOT_RECORD, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NOT RECORDING", "holter record cannot write, so the history has a gap.") \
	X(rule_cannot_notify, PROBLEM_HOLTER_CANNOT_NOTIFY, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NOT NOTIFYING", \
	  "The on-problem command has failed or timed out, and a notification is still " \
	  "queued.")

/* Rules that need a history, and are skipped without one. They run after the others. */
#define PROBLEM_HISTORY_RULES(X) \
	X(rule_resource_looping, PROBLEM_RESOURCE_LOOPING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESTART LOOP", "A resource keeps failing and being restarted on a node.", \
	  .of_pacemaker = true, .is_hazard = true) \
	X(rule_views_differ, PROBLEM_VIEWS_DIFFER, SEVERITY_CRITICAL, PROBLEM_DOUBT, \
	  "NODES DIFFER", "Nodes disagree on membership, quorum, the DC or the configuration.", \
	  .of_pacemaker = true, .takes_view_rounds = true) \
	X(rule_operation_pending_long, PROBLEM_OPERATION_PENDING_LONG, SEVERITY_WARNING, \
	  PROBLEM_RISK, "ACTION STUCK", \
	  "A resource operation has been pending for several minutes.", .of_pacemaker = true) \
	X(rule_server_flapping, PROBLEM_SERVER_FLAPPING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "FLAPPING", \
	  "Failed checks took a server down three times in 10 minutes. This is informational " \
	  "once that has stopped.") \
	X(rule_queue_growing, PROBLEM_QUEUE_GROWING, SEVERITY_WARNING, PROBLEM_LESS, \
	  "QUEUE GROWING", "A backend or server queue is growing with each poll.") \
	X(rule_drain_lost, PROBLEM_DRAIN_LOST, SEVERITY_WARNING, PROBLEM_RISK, "DRAIN LOST", \
	  "An HAProxy reload cleared a drain or maintenance state that was set at run time. " \
	  "During a rolling deploy, this is a notice.") \
	X(rule_haproxy_reloaded, PROBLEM_HAPROXY_RELOADED, SEVERITY_INFO, PROBLEM_SIGN, \
	  "RELOADED", "HAProxy was reloaded recently, so its counters were reset.")

/* Rules that need the scheduler's answer, and are skipped without one. */
#define PROBLEM_SCHEDULER_RULES(X) \
	X(rule_node_loss, PROBLEM_NODE_LOSS_NOT_SURVIVED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NO REDUNDANCY", \
	  "If this node fails, some resources cannot fail over, or a clone has no promoted " \
	  "instance left.", \
	  .of_pacemaker = true)

#define X(function, code, severity, kind, short_title, help, ...) \
	void function(struct rule_context *ctx);
PROBLEM_RULES(X)
PROBLEM_HISTORY_RULES(X)
PROBLEM_SCHEDULER_RULES(X)
#undef X
