/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All rules, as in the help and the manual. A new rule is a function and a row. */

#pragma once

#include "diagnosis/rules/rule.h"
#include "model/severity.h"

/* The rules in the order in which they run: a rule sees only the problems of those before it.
 * X(function, code, severity, kind, brief, help, further fields of struct problem_rule …).
 * For an outage, the severity is only what the manual lists: the path decides it (grade.h). */
#define PROBLEM_RULES(X) \
	X(rule_cannot_poll, PROBLEM_HOLTER_CANNOT_POLL, SEVERITY_UNKNOWN, PROBLEM_UNREAD, \
	  "CANNOT POLL", \
	  "The host that runs holter lacks file descriptors, processes, memory, a private " \
	  "directory or the ssh program. This says nothing about the cluster.") \
	X(rule_permission_denied, PROBLEM_PERMISSION_DENIED, SEVERITY_UNKNOWN, PROBLEM_UNREAD, \
	  "NO ACCESS", "This user lacks permission to read the cluster, so its state is unknown.") \
	X(rule_cluster_unreachable, PROBLEM_CLUSTER_UNREACHABLE, SEVERITY_CRITICAL, \
	  PROBLEM_UNREAD, "UNREACHABLE", "No source could be read.") \
	X(rule_corosync_down, PROBLEM_COROSYNC_DOWN, SEVERITY_CRITICAL, PROBLEM_UNREAD, \
	  "COROSYNC DOWN", \
	  "corosync is not running on the monitored host, and Pacemaker is not responding " \
	  "either.") \
	X(rule_pacemaker_not_running, PROBLEM_PACEMAKER_NOT_RUNNING_HERE, SEVERITY_WARNING, \
	  PROBLEM_UNREAD, "NO PACEMAKER", "Pacemaker is not running on the monitored host.") \
	X(rule_source_failed, PROBLEM_SOURCE_FAILED, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "SOURCE FAILED", \
	  "A source could not be read. Its last data is shown with its age. The severity is " \
	  "unknown if this user lacks permission to read it.") \
	X(rule_configuration_unread, PROBLEM_CONFIGURATION_UNREAD, SEVERITY_WARNING, \
	  PROBLEM_UNREAD, "PARTIAL DATA", \
	  "Pacemaker's status is available, but its configuration is not. Problems that show " \
	  "only in the configuration are not detected.") \
	X(rule_no_stats_socket, PROBLEM_NO_STATS_SOCKET, SEVERITY_UNKNOWN, PROBLEM_UNREAD, \
	  "NO STATS", \
	  "HAProxy has neither a stats socket nor a readable stats page, so its backends are " \
	  "not checked. This is only informational if the page is read on the host that " \
	  "holds its VIP.") \
	X(rule_source_empty, PROBLEM_SOURCE_EMPTY, SEVERITY_UNKNOWN, PROBLEM_UNREAD, "NO DATA", \
	  "A source responds but returns no usable data. This never counts as OK.") \
	X(rule_rows_malformed, PROBLEM_ROWS_MALFORMED, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "BAD DATA", \
	  "Some rows of HAProxy's statistics do not match the header, or have no name or state. " \
	  "They are not counted.") \
	X(rule_servers_hidden, PROBLEM_SERVERS_HIDDEN, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "PARTIAL STATS", \
	  "A backend has more servers than HAProxy's statistics show. The missing ones may be " \
	  "down.") \
	X(rule_server_state_unknown, PROBLEM_SERVER_STATE_UNKNOWN, SEVERITY_UNKNOWN, \
	  PROBLEM_DOUBT, "STATE UNKNOWN", \
	  "HAProxy's statistics contain a server state that holter does not recognize.") \
	X(rule_status_partial, PROBLEM_STATUS_PARTIAL, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "PARTIAL DATA", \
	  "Pacemaker has more nodes or resources than its status shows. The missing ones may " \
	  "have failed.") \
	X(rule_source_stale, PROBLEM_SOURCE_STALE, SEVERITY_WARNING, PROBLEM_UNREAD, "STALE DATA", \
	  "A source has not responded for three intervals, or an input file is more than 15 " \
	  "minutes old.") \
	X(rule_cluster_starting, PROBLEM_CLUSTER_STARTING, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "STARTING", "The cluster is starting: there is no DC, and no node has joined.") \
	X(rule_maintenance_mode, PROBLEM_MAINTENANCE_MODE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "MAINTENANCE", \
	  "The whole cluster is in maintenance mode: Pacemaker does not monitor or recover " \
	  "resources.", \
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
	  "CUT OFF", \
	  "corosync uses a loopback address (127.0.0.0/8), so no other node can reach it.") \
	X(rule_no_quorum, PROBLEM_NO_QUORUM, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO QUORUM", \
	  "The partition has no quorum. If no-quorum-policy is ignore, this is a warning.", \
	  .is_hazard = true) \
	X(rule_node_unclean, PROBLEM_NODE_UNCLEAN, SEVERITY_CRITICAL, PROBLEM_RISK, "NODE LOST", \
	  "A node is UNCLEAN: its state is unknown. Its resources cannot fail over until it has " \
	  "been fenced.", \
	  .brief_state = "LOST", .brief_plural = "NODES LOST") \
	X(rule_node_offline, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NODE OFFLINE", \
	  "A node that should be up is offline, or a lost node has not rejoined. This is a " \
	  "warning after a clean shutdown, if only Pacemaker has stopped and corosync is still " \
	  "running, or if a bundle's replica has not failed or another one serves. A guest node " \
	  "whose " \
	  "container was disabled is not a problem. Without Pacemaker, this is a warning for a " \
	  "host that responds neither to ssh nor to health checks.", \
	  .brief_state = "OFFLINE", .brief_plural = "NODES OFFLINE") \
	X(rule_node_standby, PROBLEM_NODE_STANDBY, SEVERITY_WARNING, PROBLEM_RISK, "NODE STANDBY", \
	  "A node is in standby and runs no resources.", .is_leftover = true, .option = "standby") \
	X(rule_node_maintenance, PROBLEM_NODE_MAINTENANCE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "MAINTENANCE", "A node is in maintenance: Pacemaker does not manage its resources.", \
	  .is_leftover = true, .option = "maintenance") \
	X(rule_node_pending, PROBLEM_NODE_PENDING, SEVERITY_INFO, PROBLEM_SIGN, "NODE JOINING", \
	  "A node is joining the cluster.") \
	X(rule_node_health, PROBLEM_NODE_HEALTH, SEVERITY_WARNING, PROBLEM_RISK, "NODE HEALTH", \
	  "A node's health is yellow or red.") \
	X(rule_clock_differs, PROBLEM_CLOCK_DIFFERS, SEVERITY_WARNING, PROBLEM_RISK, "CLOCK SKEW", \
	  "A node's clock differs by more than a minute from that of the host that provides " \
	  "Pacemaker's status.") \
	X(rule_feature_set, PROBLEM_FEATURE_SET_MIXED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "VERSION SKEW", \
	  "Nodes are running different Pacemaker versions: an upgrade is incomplete. This is " \
	  "only informational if a node has not reported its version.") \
	X(rule_no_dc, PROBLEM_NO_DC, SEVERITY_CRITICAL, PROBLEM_DOUBT, "NO DC", \
	  "The cluster has no DC (Designated Controller), so nothing is scheduled or recovered.") \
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
	  "A ticket is not granted, or is in standby. This is only informational if booth " \
	  "reports that another site holds it.") \
	X(rule_ticket_expired, PROBLEM_TICKET_EXPIRED, SEVERITY_WARNING, PROBLEM_DOUBT, \
	  "STALE TICKET", \
	  "A ticket is still granted, but booth has not renewed it in time. Resources that " \
	  "depend on it will stop soon.") \
	X(rule_booth_peer_lost, PROBLEM_BOOTH_PEER_LOST, SEVERITY_WARNING, PROBLEM_RISK, \
	  "BOOTH DOWN", \
	  "A booth site or arbitrator has not responded to the renewal of a ticket. Only the " \
	  "site that holds the ticket can detect this.") \
	X(rule_resource_failed, PROBLEM_RESOURCE_FAILED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RSC FAILED", \
	  "A resource has failed. This is a warning if its failures are ignored, or if it is a " \
	  "fence device, a replica that clients do not need, or a VIP that a node still has.", \
	  .brief_state = "FAILED", .brief_plural = "RESOURCES FAILED") \
	X(rule_resource_blocked, PROBLEM_RESOURCE_BLOCKED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RSC BLOCKED", \
	  "A resource has failed, and Pacemaker takes no further action until the failure is " \
	  "cleaned up. This is a warning for a fence device.", \
	  .brief_state = "BLOCKED", .brief_plural = "RESOURCES BLOCKED", .is_hazard = true) \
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
	  "A resource was stopped when its node shut down and is locked to that node " \
	  "(shutdown-lock). It will not start elsewhere.", \
	  .brief_state = "LOCKED", .brief_plural = "RESOURCES LOCKED") \
	X(rule_resource_stopped, PROBLEM_RESOURCE_STOPPED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESOURCE DOWN", \
	  "A resource that should be running is stopped. Either an online node could run it, or " \
	  "it is unmanaged, or no node is eligible: constraints exclude some, and the rest are " \
	  "lost, in standby, in maintenance or unhealthy. Because a moving resource stops " \
	  "briefly, a running console reports this after ten seconds, or immediately after a " \
	  "failure. If a service is down while its resources stop and start, it does so after " \
	  "two seconds. The problem clears when the resource is running. This is a warning for a " \
	  "fence device, for a bundle's replica while another one serves, and for a resource " \
	  "that is only waiting for a ticket or for a disabled " \
	  "resource.", \
	  .brief_state = "DOWN", .brief_plural = "RESOURCES DOWN") \
	X(rule_two_primaries, PROBLEM_TWO_PRIMARIES, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "TWO PRIMARIES", \
	  "Two nodes are primary for the same database or storage. Their data will diverge. " \
	  "This is a warning if only the server itself says so, and it gets no writes.", \
	  .is_hazard = true) \
	X(rule_application_class, PROBLEM_APPLICATION_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "DATA OFFLINE", "A database or storage is not available on any node.") \
	X(rule_storage_waits, PROBLEM_STORAGE_WAITS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "I/O BLOCKED", \
	  "A shared file system (GFS2, OCFS2) is mounted but blocked on all nodes: its locks are " \
	  "waiting for quorum or for a lost node to be fenced.") \
	X(rule_ailments, PROBLEM_DATABASE_IMPAIRED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "DB IMPAIRED", \
	  "A database or broker is running, but reports that it refuses or delays its clients: " \
	  "it is read-only, partitioned, locked, or out of memory, space or connections. This is " \
	  "a " \
	  "warning if the server gets no such clients, fewer than 3 sessions wait for a lock, or " \
	  "flow control pauses it less than 80% of the time. So is a Galera donor; " \
	  "one that gets no writes is only informational for two hours.") \
	X(rule_ailments, PROBLEM_REPLICA_BEHIND, SEVERITY_WARNING, PROBLEM_RISK, "REPLICA LAGS", \
	  "A replica has stopped replicating, or stays at least 4 seconds or 16 MiB behind.") \
	X(rule_ailments, PROBLEM_DAEMON_CANNOT_WRITE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CANNOT WRITE", \
	  "A daemon that a service uses has files on a full or read-only file system. This is a " \
	  "warning unless requests fail, or they are the data of a database that gets writes.") \
	X(rule_filesystem_full, PROBLEM_FILESYSTEM_FULL, SEVERITY_CRITICAL, PROBLEM_DOUBT, \
	  "DISK FULL", "A file system that the cluster mounts is out of space or inodes.") \
	X(rule_filesystem_read_only, PROBLEM_FILESYSTEM_READ_ONLY, SEVERITY_CRITICAL, \
	  PROBLEM_DOUBT, "READ-ONLY", \
	  "A file system that the cluster mounts is read-only, but is not configured that way.") \
	X(rule_filesystem_unresponsive, PROBLEM_FILESYSTEM_UNRESPONSIVE, SEVERITY_WARNING, \
	  PROBLEM_DOUBT, "DISK UNKNOWN", \
	  "A file system that the cluster mounts returned an error or did not respond within " \
	  "three seconds, so its state is unknown.") \
	X(rule_filesystem_nearly_full, PROBLEM_FILESYSTEM_NEARLY_FULL, SEVERITY_WARNING, \
	  PROBLEM_RISK, "LOW SPACE", \
	  "A file system that the cluster mounts has used 90% of its inodes, or 90% of its space " \
	  "with less than 100 GiB free.") \
	X(rule_application_class, PROBLEM_DATA_UNPROTECTED, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "NO FAILOVER", \
	  "A database or storage is running, but no other node could take over without data " \
	  "loss. This is not reported if the configuration allows no takeover, or if an operator " \
	  "put the other node in standby or maintenance.") \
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
	  "A node cannot reach the cluster's ping targets, but its resources stay there. This is " \
	  "a warning if a constraint moves them to another node, or if some targets respond.") \
	X(rule_not_promoted, PROBLEM_RESOURCE_NOT_PROMOTED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO PRIMARY", \
	  "A promotable resource is running, but no instance is promoted. A running console " \
	  "reports this after ten seconds, or immediately after a failed promotion. This is a " \
	  "warning if a ticket prevents promotion.") \
	X(rule_promoted_too_few, PROBLEM_PROMOTED_TOO_FEW, SEVERITY_WARNING, PROBLEM_LESS, \
	  "FEW PRIMARIES", \
	  "A resource has fewer promoted instances than promoted-max, although another instance " \
	  "could be promoted.") \
	X(rule_resource_multiple, PROBLEM_RESOURCE_MULTIPLE_ACTIVE, SEVERITY_CRITICAL, \
	  PROBLEM_LOSS, "ACTIVE TWICE", \
	  "A resource that should run on only one node is active on several.", .is_hazard = true) \
	X(rule_resource_unmanaged, PROBLEM_RESOURCE_UNMANAGED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "UNMANAGED", "A resource is unmanaged: Pacemaker does not start, stop or recover it.", \
	  .is_leftover = true, .option = "is-managed") \
	X(rule_resource_dead, PROBLEM_RESOURCE_DEAD, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESOURCE DOWN", \
	  "A resource's systemd unit or server program has stopped, and Pacemaker still " \
	  "reports it as started. This is a warning unless a service is down with it.", \
	  .brief_state = "DOWN", .brief_plural = "RESOURCES DOWN") \
	X(rule_resource_orphaned, PROBLEM_RESOURCE_ORPHANED, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "ORPHANED", "A resource was removed from the configuration, but still exists.") \
	X(rule_failed_action, PROBLEM_FAILED_ACTION, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "ACTION FAILED", "A resource action has failed on a node.") \
	X(rule_failed_action_old, PROBLEM_FAILED_ACTION_OLD, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "OLD FAILURE", "An action failed and later succeeded. Only the failure record remains.") \
	X(rule_fail_count, PROBLEM_FAIL_COUNT_BAN, SEVERITY_WARNING, PROBLEM_SIGN, "RSC BANNED", \
	  "A resource's fail count on a node has reached its migration-threshold, so it can no " \
	  "longer run there.") \
	X(rule_fail_count, PROBLEM_FAIL_COUNT_NEAR, SEVERITY_WARNING, PROBLEM_RISK, \
	  "ONE TRY LEFT", \
	  "A resource's fail count on a node is one below its migration-threshold. The next " \
	  "failure bans it there.") \
	X(rule_fencing_failed, PROBLEM_FENCING_FAILED, SEVERITY_CRITICAL, PROBLEM_RISK, \
	  "FENCE FAILED", \
	  "A device's last attempt to fence a node failed. This is a warning if the node has " \
	  "rejoined.") \
	X(rule_fencing_pending, PROBLEM_FENCING_PENDING, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "FENCING NODE", "A node is being fenced.") \
	X(rule_not_fenceable, PROBLEM_NODE_NOT_FENCEABLE, SEVERITY_WARNING, PROBLEM_RISK, \
	  "FENCING RISK", \
	  "It may be impossible to fence this node. Each of its fence devices is disabled, can " \
	  "run only on the node itself, needs SBD while SBD is not running, or has failed on " \
	  "every other node. Pacemaker still uses a failed device. Devices that look up their " \
	  "targets at run time are not checked. Without the CIB, this is reported only if no " \
	  "device works at all. With SBD, this also reports a node that cannot read a device, or " \
	  "whose slot is missing or not clear.") \
	X(rule_leftover_constraint, PROBLEM_LEFTOVER_CONSTRAINT, SEVERITY_WARNING, PROBLEM_RISK, \
	  "PIN OR BAN", \
	  "A move or ban left a location constraint behind. This is only informational if the " \
	  "constraint has an expiration time.", \
	  .is_leftover = true) \
	X(rule_vip_without_proxy, PROBLEM_VIP_WITHOUT_PROXY, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO HAPROXY", \
	  "A VIP of HAProxy is on a host where HAProxy is not running, or is not listening on " \
	  "it.") \
	X(rule_haproxy_not_responding, PROBLEM_HAPROXY_NOT_RESPONDING, SEVERITY_CRITICAL, \
	  PROBLEM_LOSS, "HAPROXY HUNG", \
	  "The HAProxy on the node that holds a VIP is not responding on its socket, so it is " \
	  "not serving clients either. This is a warning if holter reads nothing else from that " \
	  "host, and only source-failed if the whole host has stopped responding.") \
	X(rule_backend_missing, PROBLEM_BACKEND_MISSING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO BACKEND", \
	  "A VIP is on a node whose HAProxy lacks a backend that the others have. This is a " \
	  "warning if another VIP may lead to the backend, or only one HAProxy has it.") \
	X(rule_vip_on_replica, PROBLEM_VIP_ON_REPLICA, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "VIP ON REPLICA", \
	  "A VIP that starts after a database is promoted is on a replica, because no " \
	  "colocation keeps it with the primary.") \
	X(rule_address_twice, PROBLEM_ADDRESS_TWICE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "DUPLICATE IP", \
	  "Two resources have brought up the same IP address on two nodes. Clients reach either " \
	  "one at random.", \
	  .is_hazard = true) \
	X(rule_haproxy_conf_invalid, PROBLEM_HAPROXY_CONF_INVALID, SEVERITY_WARNING, PROBLEM_RISK, \
	  "BAD CONFIG", \
	  "haproxy.cfg has changed and haproxy -c rejects it. Reloads fail, and HAProxy would " \
	  "not start again.") \
	X(rule_haproxy_down, PROBLEM_HAPROXY_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO HAPROXY", \
	  "HAProxy is stopped or not responding on a host with keepalived, or is stopped " \
	  "behind a Pacemaker VIP without being a resource. This is a warning if another host " \
	  "holds the VIP.") \
	X(rule_vip_unheld, PROBLEM_VIP_UNHELD, SEVERITY_CRITICAL, PROBLEM_LOSS, "VIP DOWN", \
	  "No host has a VIP: keepalived is stopped or in FAULT everywhere, the address was " \
	  "removed behind Pacemaker's back, or HAProxy listens on an address that no resource " \
	  "has. This is a warning if keepalived may not have loaded the address yet.") \
	X(rule_vip_shared, PROBLEM_VIP_SHARED, SEVERITY_CRITICAL, PROBLEM_LOSS, "DUPLICATE IP", \
	  "Two hosts have the same VIP, as when keepalived is master on both. Clients reach " \
	  "either one at random.", \
	  .is_hazard = true) \
	X(rule_vrrp_fault, PROBLEM_VRRP_FAULT, SEVERITY_WARNING, PROBLEM_RISK, "NO FAILOVER", \
	  "keepalived is stopped or in FAULT on a host, so the VIP cannot fail over to it.") \
	X(rule_listener_broken, PROBLEM_PROCESS_SUSPENDED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SUSPENDED", \
	  "The process of a server, a resource or a unit that a service uses was suspended " \
	  "(SIGSTOP). This is a warning if no service is down.") \
	X(rule_listener_broken, PROBLEM_UNIT_DOWN, SEVERITY_WARNING, PROBLEM_LESS, "UNIT DOWN", \
	  "A unit that services connect to directly, such as memcached, has failed or was " \
	  "stopped. Disable the unit if it is no longer needed.") \
	X(rule_server_unreachable, PROBLEM_SERVER_UNREACHABLE, SEVERITY_CRITICAL, PROBLEM_SIGN, \
	  "NO ROUTE", \
	  "Servers are down from one HAProxy and up from the others, so the fault is in that " \
	  "HAProxy's network or configuration. This is a warning if no service is down.") \
	X(rule_two_writers, PROBLEM_TWO_WRITERS, SEVERITY_CRITICAL, PROBLEM_LOSS, "TWO WRITERS", \
	  "A database backend is sending writes to two servers. This is a warning if old " \
	  "sessions have only stayed on a server that is no longer the active one, or if a " \
	  "server gets sessions although it has not passed the check for the primary.", \
	  .is_hazard = true) \
	X(rule_backend_down, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVICE DOWN", "A backend has no available server.", .brief_state = "DOWN", \
	  .brief_plural = "SERVICES DOWN") \
	X(rule_process_full, PROBLEM_HAPROXY_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "HAPROXY FULL", \
	  "An HAProxy process has reached its global maxconn. New clients wait or are refused.") \
	X(rule_process_limited, PROBLEM_HAPROXY_LIMITED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "HAPROXY SLOW", \
	  "An HAProxy process has reached a global limit on the connection rate or on TLS " \
	  "connections. New clients wait.") \
	X(rule_process_history, PROBLEM_HAPROXY_WAS_FULL, SEVERITY_WARNING, PROBLEM_LESS, \
	  "WAS FULL", \
	  "An HAProxy process reached its global maxconn between two polls in the last few " \
	  "minutes.") \
	X(rule_process_history, PROBLEM_HAPROXY_NO_MEMORY, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "OUT OF MEMORY", \
	  "An HAProxy process ran out of memory for connections or requests between two polls in " \
	  "the last few minutes.", \
	  .is_hazard = true) \
	X(rule_process_history, PROBLEM_HAPROXY_BUSY, SEVERITY_WARNING, PROBLEM_LESS, \
	  "HAPROXY BUSY", \
	  "An HAProxy process has been CPU-bound for at least ten seconds, which delays all of " \
	  "its clients.") \
	X(rule_process_history, PROBLEM_PEERS_APART, SEVERITY_WARNING, PROBLEM_RISK, "PEER DOWN", \
	  "HAProxy has been unable to reach one of its peers for at least a minute. Peers " \
	  "synchronize stick tables.") \
	X(rule_process_history, PROBLEM_CERTIFICATE_ENDED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CERT EXPIRED", \
	  "A certificate that HAProxy uses has expired, so clients refuse to connect.", \
	  .is_hazard = true) \
	X(rule_tls_refused, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL, PROBLEM_LOSS, "TLS REFUSED", \
	  "Far more TLS handshakes are failing than usual: clients reject the certificate or " \
	  "have no TLS version in common with HAProxy. This is a warning if other handshakes " \
	  "succeed.") \
	X(rule_process_history, PROBLEM_PORT_SHARED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "PORT SHARED", \
	  "Two HAProxy processes are listening on the same port, each with its own configuration " \
	  "and servers. Clients reach either one at random.") \
	X(rule_process_history, PROBLEM_NAMES_NOT_RESOLVED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "DNS FAILING", \
	  "HAProxy cannot resolve server names: the name servers are not responding, or a name " \
	  "does not exist.") \
	X(rule_frontend_full, PROBLEM_FRONTEND_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "FRONTEND FULL", "A frontend or listener has reached its session limit.") \
	X(rule_frontend_was_full, PROBLEM_FRONTEND_FULL_BRIEFLY, SEVERITY_WARNING, PROBLEM_LESS, \
	  "WAS FULL", \
	  "A frontend reached its session limit between two polls. New clients had to wait.") \
	X(rule_frontend_closed, PROBLEM_FRONTEND_CLOSED, SEVERITY_WARNING, PROBLEM_LOSS, \
	  "PORT CLOSED", \
	  "A frontend is not accepting connections because it was disabled or shut down.") \
	X(rule_node_servers, PROBLEM_NODE_SERVERS_DOWN, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "SERVERS DOWN", \
	  "Most HAProxy servers on a node are down, but the node itself is not lost.") \
	X(rule_node_unstable, PROBLEM_NODE_UNSTABLE, SEVERITY_WARNING, PROBLEM_LESS, \
	  "NODE UNSTABLE", \
	  "Most HAProxy servers on a node keep failing checks or connections and recovering, " \
	  "while their peers do not.") \
	X(rule_backend_degraded, PROBLEM_BACKEND_DEGRADED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "FEWER SERVERS", "Some of a backend's servers are down.") \
	X(rule_backend_margin, PROBLEM_BACKEND_MARGIN, SEVERITY_INFO, PROBLEM_RISK, "LAST SERVER", \
	  "All but one of a backend's servers were taken out of rotation. If the last one fails, " \
	  "the backend goes down.") \
	X(rule_server_started, PROBLEM_SERVER_DOWN_BUT_STARTED, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "SERVER DOWN", \
	  "HAProxy reports a server as down, but Pacemaker reports its resource as started on " \
	  "that node.") \
	X(rule_server_down, PROBLEM_SERVER_DOWN, SEVERITY_WARNING, PROBLEM_SIGN, "SERVER DOWN", \
	  "A server is down. This is only informational if its resource is serving on " \
	  "another node, or if it is a standby that declines a role check, as with Patroni " \
	  "and Redis. A standby whose host reports its port as closed is a warning.") \
	X(rule_server_checks, PROBLEM_SERVER_CHECKS_FAIL, SEVERITY_INFO, PROBLEM_RISK, \
	  "CHECK FAILED", \
	  "A server is still in rotation, but its latest health checks failed. Further failures " \
	  "will mark it down.") \
	X(rule_server_fails, PROBLEM_SERVER_FAILS_REQUESTS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVERS FAIL", \
	  "HAProxy is using servers that fail nearly every request: they have no health check, " \
	  "or the check does not detect the failure. This is a warning if other servers in the " \
	  "backend work.") \
	X(rule_keys_differ, PROBLEM_KEYS_DIFFER, SEVERITY_WARNING, PROBLEM_LESS, "KEYS DIFFER", \
	  "A Keystone server and most of its peers reject each other's tokens, because their " \
	  "Fernet keys differ. This is checked only as root.") \
	X(rule_server_outlier, PROBLEM_SERVER_OUTLIER, SEVERITY_WARNING, PROBLEM_LESS, \
	  "BAD SERVER", \
	  "One server of a backend has far more errors, 4xx responses, client aborts or delay " \
	  "than its peers under similar traffic, or it alone fails intermittently.") \
	X(rule_requests_lost, PROBLEM_NO_BACKEND, SEVERITY_CRITICAL, PROBLEM_LOSS, "NO BACKEND", \
	  "HAProxy is rejecting requests because no frontend rule routes them to a backend.") \
	X(rule_map_dead_end, PROBLEM_MAP_BACKEND_MISSING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "BAD MAP", \
	  "An entry in a use_backend map file names a backend that does not exist. This is a " \
	  "warning unless the frontend is refusing requests.") \
	X(rule_requests_lost, PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO SERVERS", "HAProxy is rejecting requests for a backend that has no servers.") \
	X(rule_requests_lost, PROBLEM_BACKEND_WAS_DOWN, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "WAS DOWN", \
	  "Requests were rejected while all of a backend's servers were down. The servers are up " \
	  "again.") \
	X(rule_requests_lost, PROBLEM_QUEUE_FULL, SEVERITY_CRITICAL, PROBLEM_LOSS, "QUEUE FULL", \
	  "HAProxy is rejecting requests because the queue has reached maxqueue.") \
	X(rule_requests_lost, PROBLEM_QUEUE_TIMEOUT, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "QUEUE TIMEOUT", \
	  "HAProxy is rejecting requests that were queued for too long (timeout queue).") \
	X(rule_requests_lost, PROBLEM_SERVERS_REFUSE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CONNECT FAILS", \
	  "Requests are failing because a server in rotation is not accepting connections.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_MISSING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO RESPONSE", \
	  "Requests are failing because a server times out (504) or sends invalid HTTP (502).") \
	X(rule_requests_lost, PROBLEM_APPLICATION_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVER ERRORS", \
	  "A backend's servers are returning errors (5xx). An application's usual low error rate " \
	  "is not reported.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_CUT, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESPONSES CUT", "Servers are truncating responses that have a successful status.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_CLOSED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "CLOSED EARLY", \
	  "A server in TCP mode is accepting connections and closing them without a response.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_STOPPED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "SERVERS HUNG", \
	  "Requests are waiting on servers that have stopped responding. Responses are usually " \
	  "much faster.") \
	X(rule_requests_lost, PROBLEM_HAPROXY_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROXY ERRORS", \
	  "HAProxy is returning internal errors: it is out of memory, or a rule is failing.") \
	X(rule_requests_lost, PROBLEM_FRONTEND_ERRORS, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROXY ERRORS", \
	  "HAProxy is returning internal errors before requests reach a backend: a header does " \
	  "not fit in its buffer, or a rule is failing.") \
	X(rule_requests_lost, PROBLEM_ANSWERS_WITHHELD, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "REPLY DENIED", "An HAProxy rule (http-response deny) is blocking responses.") \
	X(rule_requests_lost, PROBLEM_CLIENT_ERRORS, SEVERITY_WARNING, PROBLEM_LESS, "4XX ERRORS", \
	  "There are far more client errors (4xx) than usual and fewer successful responses. A " \
	  "change may have broken a page or login.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_REDIRECTED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "REDIRECTS", \
	  "Nearly all of a backend's responses are redirects, far more than usual. Browsers may " \
	  "be in a redirect loop.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_DENIED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "MANY DENIED", \
	  "An HAProxy rule is denying far more requests than usual, and there are fewer " \
	  "successful responses.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_DENIED, SEVERITY_INFO, PROBLEM_SIGN, \
	  "MANY DENIED", \
	  "An HAProxy rule is rejecting far more connections than usual, and there are fewer " \
	  "successful responses.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_DROPPED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "CONNS DROPPED", \
	  "Far more connections than usual end before HAProxy begins a session, and there are " \
	  "fewer successful responses.") \
	X(rule_requests_lost, PROBLEM_REQUESTS_BROKEN, SEVERITY_WARNING, PROBLEM_LESS, \
	  "BAD REQUESTS", \
	  "HAProxy is receiving far more invalid requests than usual, and there are fewer " \
	  "successful responses.") \
	X(rule_requests_lost, PROBLEM_CLIENTS_LEAVE, SEVERITY_WARNING, PROBLEM_LESS, \
	  "CLIENT ABORTS", \
	  "Far more clients than usual are disconnecting before the response is complete, and " \
	  "there are fewer successful responses.") \
	X(rule_requests_lost, PROBLEM_CONNECTIONS_RETRIED, SEVERITY_WARNING, PROBLEM_LESS, \
	  "RETRIES", \
	  "HAProxy is retrying many requests because a server does not accept the connection or " \
	  "respond on the first attempt.") \
	X(rule_clients_wait, PROBLEM_RATE_LIMITED, SEVERITY_WARNING, PROBLEM_LESS, "RATE LIMIT", \
	  "New clients are waiting because a frontend has reached its \"rate-limit sessions\".") \
	X(rule_clients_wait, PROBLEM_QUEUE_SLOW, SEVERITY_WARNING, PROBLEM_LESS, "LONG QUEUE", \
	  "Requests are queued for a second or longer before a server becomes available.") \
	X(rule_clients_wait, PROBLEM_CONNECTIONS_SLOW, SEVERITY_WARNING, PROBLEM_LESS, \
	  "SLOW CONNECT", "A backend's average connect time is a second or longer.") \
	X(rule_clients_wait, PROBLEM_ANSWERS_SLOW, SEVERITY_WARNING, PROBLEM_LESS, "SLOW SERVERS", \
	  "A backend's average response time is 5 seconds or longer, or has risen tenfold to 2 " \
	  "seconds. This is not reported if it has been about that long for a day, as with long " \
	  "polling.") \
	X(rule_probe_failed, PROBLEM_PROBE_FAILED, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "PROBE FAILED", \
	  "A configured probe got no connection, no response within 2s or a 5xx, twice in a row. " \
	  "This is a warning if it fails intermittently.") \
	X(rule_vip_unreachable, PROBLEM_VIP_UNREACHABLE, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "NO ROUTE", \
	  "A host has the VIP of a service, but a probe's connections do not reach it, or do not " \
	  "reach its HAProxy; or keepalived drops its packets (vrrp_strict, no_accept).") \
	X(rule_database_refuses, PROBLEM_DATABASE_REFUSES, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "LOGIN REFUSED", \
	  "A service is failing, and has logged that its database refuses its login.") \
	X(rule_traffic_stopped, PROBLEM_TRAFFIC_STOPPED, SEVERITY_WARNING, PROBLEM_LOSS, \
	  "NO TRAFFIC", \
	  "A busy backend has had no requests since a VIP was started or HAProxy was reloaded. " \
	  "The load may also have ended then.") \
	X(rule_idle_timeout, PROBLEM_IDLE_TIMEOUT, SEVERITY_INFO, PROBLEM_SIGN, "IDLE TIMEOUT", \
	  "HAProxy's timeouts are closing most connections of a TCP backend while they are idle.") \
	X(rule_server_standby, PROBLEM_SERVER_UP_ON_STANDBY_NODE, SEVERITY_WARNING, PROBLEM_SIGN, \
	  "NOT DRAINED", "HAProxy is sending requests to a node that is in standby.") \
	X(rule_sessions_near, PROBLEM_SESSIONS_NEAR_LIMIT, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NEARLY FULL", "A frontend, listener or server is close to its session limit.") \
	X(rule_backend_unused, PROBLEM_BACKEND_UNUSED, SEVERITY_INFO, PROBLEM_SIGN, "UNUSED", \
	  "A backend is down, but no rule leads to it, or it has had neither a server nor a " \
	  "client. The option backend in holter.conf confirms or overrides this.") \
	X(rule_backend_unknown, PROBLEM_BACKEND_UNKNOWN, SEVERITY_INFO, PROBLEM_SIGN, "NOT FOUND", \
	  "The option backend in holter.conf names a backend that no HAProxy has.") \
	X(rule_server_no_address, PROBLEM_SERVER_NO_ADDRESS, SEVERITY_INFO, PROBLEM_SIGN, \
	  "NO ADDRESS", \
	  "Several servers of a backend have no address: they are free slots of a " \
	  "server-template, or their names do not resolve.") \
	X(rule_server_maint, PROBLEM_SERVER_MAINT, SEVERITY_INFO, PROBLEM_SIGN, "SERVER MAINT", \
	  "A server is in maintenance.", .is_leftover = true) \
	X(rule_server_drain, PROBLEM_SERVER_DRAIN, SEVERITY_INFO, PROBLEM_SIGN, "DRAINING", \
	  "A server is draining: it gets no new clients.", .is_leftover = true) \
	X(rule_stopped_repeatedly, PROBLEM_STOPPED_REPEATEDLY, SEVERITY_WARNING, PROBLEM_RISK, \
	  "STOP LOOP", \
	  "Something keeps stopping HAProxy or keepalived, such as a timer or configuration " \
	  "management.") \
	X(rule_stopgap_left, PROBLEM_STOPGAP_LEFT, SEVERITY_WARNING, PROBLEM_RISK, "LEFT OUT", \
	  "A server is still out of rotation after holter took it out for a fault or for an " \
	  "action that did not finish. Only the user and host that did so know of this.") \
	X(rule_node_recovering, PROBLEM_NODE_RECOVERING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "RECOVERING", "A node has rejoined the cluster, and not everything is running again.") \
	X(rule_transition_running, PROBLEM_TRANSITION_RUNNING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "STARTING", \
	  "Resources are waiting for Pacemaker to start or promote them. It is stuck once an " \
	  "action has outlasted its timeout, or both a minute and three times its usual " \
	  "duration.", \
	  .needs_causes = true) \
	X(rule_node_pending_long, PROBLEM_NODE_PENDING_LONG, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NODE STUCK", \
	  "A node has been joining the cluster for several minutes. Before Pacemaker 2.1.7, " \
	  "detecting this requires earlier polls.", \
	  .of_pacemaker = true) \
	X(rule_source_silent, PROBLEM_SOURCE_SILENT, SEVERITY_WARNING, PROBLEM_UNREAD, \
	  "NO REPORT", \
	  "A host's report on its VIPs, file systems, certificates, tools or membership is " \
	  "overdue, so " \
	  "problems there are not detected.") \
	X(rule_cannot_record, PROBLEM_HOLTER_CANNOT_RECORD, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NOT RECORDING", \
	  "holter record is running on this host but cannot write, so the history has a gap.") \
	X(rule_cannot_notify, PROBLEM_HOLTER_CANNOT_NOTIFY, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NOT NOTIFYING", \
	  "The on-problem command of this holter serve has failed or timed out, and a " \
	  "notification is still queued.")

/* Rules that need a history, and are skipped without one. They run after the others. */
#define PROBLEM_HISTORY_RULES(X) \
	X(rule_resource_looping, PROBLEM_RESOURCE_LOOPING, SEVERITY_CRITICAL, PROBLEM_LOSS, \
	  "RESTART LOOP", "A resource keeps failing and being restarted on a node.", \
	  .of_pacemaker = true, .is_hazard = true) \
	X(rule_views_differ, PROBLEM_VIEWS_DIFFER, SEVERITY_CRITICAL, PROBLEM_DOUBT, \
	  "NODES DIFFER", "Nodes disagree on membership, quorum, the DC or the configuration.", \
	  .of_pacemaker = true) \
	X(rule_operation_pending_long, PROBLEM_OPERATION_PENDING_LONG, SEVERITY_WARNING, \
	  PROBLEM_RISK, "ACTION STUCK", \
	  "A resource operation has been pending for several minutes.", .of_pacemaker = true) \
	X(rule_server_flapping, PROBLEM_SERVER_FLAPPING, SEVERITY_WARNING, PROBLEM_RISK, \
	  "FLAPPING", \
	  "A server goes down repeatedly. This is only informational once it has stopped doing " \
	  "so.") \
	X(rule_queue_growing, PROBLEM_QUEUE_GROWING, SEVERITY_WARNING, PROBLEM_LESS, \
	  "QUEUE GROWING", "A backend or server queue is growing with each poll.") \
	X(rule_drain_lost, PROBLEM_DRAIN_LOST, SEVERITY_WARNING, PROBLEM_RISK, "DRAIN LOST", \
	  "An HAProxy reload cleared a drain or maintenance state that was set at run time.") \
	X(rule_haproxy_reloaded, PROBLEM_HAPROXY_RELOADED, SEVERITY_INFO, PROBLEM_SIGN, \
	  "RELOADED", "HAProxy was reloaded recently, so its counters were reset.")

/* Rules that need the scheduler's answer, and are skipped without one. */
#define PROBLEM_SCHEDULER_RULES(X) \
	X(rule_node_loss, PROBLEM_NODE_LOSS_NOT_SURVIVED, SEVERITY_WARNING, PROBLEM_RISK, \
	  "NO REDUNDANCY", \
	  "If this node fails, some resources cannot fail over, or a clone is left without a " \
	  "promoted instance. Pacemaker's scheduler computes this.", \
	  .of_pacemaker = true)

#define X(function, code, severity, kind, brief, help, ...) void function(struct rule_context *ctx);
PROBLEM_RULES(X)
PROBLEM_HISTORY_RULES(X)
PROBLEM_SCHEDULER_RULES(X)
#undef X
