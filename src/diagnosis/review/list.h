/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All checks of a review. A new one needs a function and a row. */

#pragma once

#include "diagnosis/review/check.h"
#include "model/severity.h"

/* Most dangerous first: findings of one severity keep this order. X(function, code, severity, future effect, source,
 * further fields of struct review_check …). */
#define REVIEW_CHECKS(X) \
	X(corosync_check_refused, "corosync-refuses", SEVERITY_CRITICAL, \
	  "corosync does not start with this file", "corosync.conf(5)", .refuser = "corosync", \
	  .is_balancing = true) \
	X(verdicts_check_haproxy, "haproxy-refuses", SEVERITY_CRITICAL, \
	  "HAProxy does not start or reload with this file", "HAProxy: configuration.txt", \
	  .refuser = "HAProxy", .is_balancing = true) \
	X(verdicts_check_keepalived, "keepalived-refuses", SEVERITY_CRITICAL, \
	  "keepalived does not start with this file", "keepalived.conf(5)", \
	  .refuser = "keepalived", .is_balancing = true) \
	X(verdicts_check_damage, "file-damaged", SEVERITY_WARNING, \
	  "the daemon can refuse the file, or miss a setting", "the daemon's manual", \
	  .is_balancing = true) \
	X(verdicts_check_warnings, "daemon-warns", SEVERITY_WARNING, \
	  "a setting may not have the intended effect", "the daemon's manual", \
	  .is_balancing = true) \
	X(corosync_check_provider, "quorum-provider-missing", SEVERITY_CRITICAL, \
	  "Pacemaker gets no quorum information, so the nodes stay UNCLEAN and nothing starts", \
	  "votequorum(5)", .is_of_conf = true) \
	X(clones_check_promotable, "not-promotable", SEVERITY_CRITICAL, \
	  "no instance is ever promoted", "Pacemaker Explained: promotable clones", \
	  .suits_excerpt = true) \
	X(experiments_check_vip, "vip-does-not-follow", SEVERITY_CRITICAL, \
	  "clients reach an instance that rejects writes, or none", \
	  "Pacemaker Explained: constraints, with-rsc-role") \
	X(experiments_check_failure, "failure-demotes", SEVERITY_WARNING, \
	  "a healthy primary is demoted, and its clients are disconnected", \
	  "Pacemaker Explained: constraints, colocation influence") \
	X(experiments_check_return, "stay-together", SEVERITY_WARNING, \
	  "the next node loss can take down both", "Pacemaker Explained: resources, stickiness") \
	X(check_same_value_twice, "same-value-twice", SEVERITY_WARNING, \
	  "when both are active, clients reach either one at random, or data is corrupted", \
	  "Pacemaker Explained: parameters with unique=1") \
	X(check_two_node_missing, "two-node-missing", SEVERITY_CRITICAL, \
	  "if one node is lost, the other loses quorum and stops all resources", \
	  "votequorum(5), two_node", .is_of_conf = true) \
	X(check_near_time_limit, "near-time-limit", SEVERITY_WARNING, \
	  "a slower run times out, and the resource is recovered or moved", \
	  "Pacemaker Explained: operations, timeout") \
	X(check_promoted_not_monitored, "promoted-not-monitored", SEVERITY_WARNING, \
	  "a failure of the promoted instance goes undetected", \
	  "Pacemaker Explained: promotable clones, monitoring", .suits_excerpt = true) \
	X(operations_check_replication, "replication-not-monitored", SEVERITY_WARNING, \
	  "a replica that has stopped replicating can be promoted with old data", \
	  "ocf_heartbeat_mysql(7)", .suits_excerpt = true) \
	X(check_fence_race, "fence-race", SEVERITY_WARNING, \
	  "if the link between them fails, both nodes may fence each other", \
	  "Pacemaker Explained: fencing, pcmk_delay_base") \
	X(check_certificate_ends, "certificate-ends", SEVERITY_WARNING, \
	  "once it has expired, clients refuse to connect", \
	  "HAProxy: management.txt, show ssl cert", .is_balancing = true) \
	X(check_not_interleaved, "not-interleaved", SEVERITY_WARNING, \
	  "if one node leaves or rejoins, the clone restarts on all nodes", \
	  "Pacemaker Explained: clones, interleave") \
	X(simulations_check_failback, "return-interrupts", SEVERITY_INFO, \
	  "services go down a second time", "Pacemaker Explained: resources, stickiness") \
	X(simulations_check_failover, "nowhere-without-node", SEVERITY_WARNING, \
	  "it stays down until this node is back", "crm_simulate --node-fail", \
	  .problem = PROBLEM_NODE_LOSS_NOT_SURVIVED) \
	X(check_no_monitor, "no-monitor", SEVERITY_WARNING, \
	  "a failure goes undetected, so Pacemaker does not restart it", \
	  "Pacemaker Explained: operations, monitoring", .suits_excerpt = true) \
	X(check_quorum_ignored, "quorum-ignored", SEVERITY_WARNING, \
	  "a node that boots without a network fences the others, and they fence it in turn", \
	  "Pacemaker Explained: cluster options, no-quorum-policy") \
	X(check_stop_failure_ignored, "stop-failure-ignored", SEVERITY_CRITICAL, \
	  "the resource starts on another node while it is still running on this one", \
	  "Pacemaker Explained: operations, on-fail", .suits_excerpt = true) \
	X(check_order_before_promotion, "order-before-promotion", SEVERITY_CRITICAL, \
	  "it starts too early and fails", "Pacemaker Explained: constraints, first-action") \
	X(check_with_unpromoted, "with-unpromoted", SEVERITY_CRITICAL, \
	  "it starts on that node and fails", "Pacemaker Explained: constraints, with-rsc-role") \
	X(check_address_stops_first, "address-stops-first", SEVERITY_WARNING, \
	  "standbys miss the end of the WAL, so after a switchover the old primary cannot simply " \
	  "rejoin as a standby", \
	  "PAF: Quick Start, cluster resource creation and management") \
	X(check_qdevice_disabled, "qdevice-disabled", SEVERITY_CRITICAL, \
	  "the device does not vote when it is needed", "votequorum(5)", .is_of_conf = true) \
	X(check_dlm_without_fencing, "dlm-without-fencing", SEVERITY_CRITICAL, \
	  "if a node is lost, its shared file systems hang on all nodes", \
	  "Clusters from Scratch: active/active") \
	X(check_fencing_off, "fencing-off", SEVERITY_WARNING, \
	  "after a network split, resources can run on two nodes and corrupt data", \
	  "Pacemaker Explained: cluster options, stonith-enabled", \
	  .problem = PROBLEM_STONITH_DISABLED) \
	X(check_node_not_fenceable, "node-not-fenceable", SEVERITY_CRITICAL, \
	  "if this node is lost, its resources cannot fail over", \
	  "Pacemaker Explained: fencing, pcmk_host_list", .problem = PROBLEM_NODE_NOT_FENCEABLE) \
	X(check_watchdog_two_nodes, "watchdog-two-nodes", SEVERITY_CRITICAL, \
	  "if the link between them fails, both nodes keep running or both reboot", \
	  "SUSE Linux Enterprise High Availability: QDevice and QNetd", .needs_conf = true) \
	X(check_unfencing_missing, "unfencing-missing", SEVERITY_WARNING, \
	  "a fenced node comes back without access to its shared disks", \
	  "Pacemaker Explained: fencing, unfencing") \
	X(check_dlm_without_freeze, "dlm-without-freeze", SEVERITY_WARNING, \
	  "the stop fails, and the nodes are fenced", "Clusters from Scratch: active/active") \
	X(check_sbd_times, "sbd-times", SEVERITY_WARNING, \
	  "fencing times out too early, and the lost node's resources cannot fail over", \
	  "sbd(8), timeouts") \
	X(check_fencing_timeout_short, "fencing-timeout-short", SEVERITY_WARNING, \
	  "fencing times out too early, and the lost node's resources cannot fail over", \
	  "Pacemaker Explained: fencing, pcmk_reboot_timeout") \
	X(check_priority_delay_no_effect, "priority-delay-no-effect", SEVERITY_WARNING, \
	  "if the link between them fails, both nodes may fence each other", \
	  "Pacemaker Explained: cluster options, priority-fencing-delay") \
	X(check_token_short_for_cloud, "token-short-for-cloud", SEVERITY_WARNING, \
	  "when the provider migrates a virtual machine, its node is fenced", \
	  "corosync.conf(5), token", .needs_conf = true) \
	X(check_server_unchecked, "server-unchecked", SEVERITY_WARNING, \
	  "a dead server keeps receiving requests", "HAProxy: configuration.txt, check", \
	  .is_balancing = true) \
	X(haproxy_pools_check_overridden, "check-overridden", SEVERITY_WARNING, \
	  "a server that fails the first check keeps receiving requests", \
	  "HAProxy: configuration.txt, option httpchk", .is_balancing = true) \
	X(haproxy_pools_check_addresses, "server-address-twice", SEVERITY_WARNING, \
	  "one failure takes down both servers", "HAProxy: configuration.txt, server", \
	  .is_balancing = true) \
	X(haproxy_pools_check_mode, "wrong-mode", SEVERITY_WARNING, \
	  "every client gets an error, even if the health checks pass", \
	  "HAProxy: configuration.txt, mode", .is_balancing = true) \
	X(haproxy_pools_check_http_checks, "wrong-check-protocol", SEVERITY_WARNING, \
	  "healthy servers are marked down", "HAProxy: configuration.txt, option httpchk", \
	  .is_balancing = true) \
	X(haproxy_startup_check_shared, "server-name-shared", SEVERITY_WARNING, \
	  "if the name has one address, one of the servers is left in maintenance", \
	  "HAProxy: configuration.txt, resolve-opts", .is_balancing = true) \
	X(haproxy_startup_check_unresolved, "server-never-resolved", SEVERITY_WARNING, \
	  "the server stays in maintenance until someone sets its address", \
	  "HAProxy: configuration.txt, init-addr", .is_balancing = true) \
	X(haproxy_frontends_check_routes, "frontend-leads-nowhere", SEVERITY_WARNING, \
	  "its clients get a 503 or a closed connection", \
	  "HAProxy: configuration.txt, default_backend", .is_balancing = true) \
	X(haproxy_frontends_check_binds, "port-bound-twice", SEVERITY_WARNING, \
	  "each connection goes to one of them at random", \
	  "HAProxy: configuration.txt, noreuseport", .is_balancing = true) \
	X(haproxy_frontends_check_tls, "tls-to-plain-port", SEVERITY_WARNING, \
	  "the TLS handshake fails if that port serves plain HTTP", \
	  "HAProxy: configuration.txt, ssl", .is_balancing = true) \
	X(haproxy_conf_check_units, "timeout-without-unit", SEVERITY_WARNING, \
	  "connections and checks fail at the slightest delay", \
	  "HAProxy: configuration.txt, time format", .is_balancing = true) \
	X(haproxy_frontends_check_admin, "stats-admin-open", SEVERITY_WARNING, \
	  "anyone who can reach the port can disable every server", \
	  "HAProxy: configuration.txt, stats admin", .is_balancing = true) \
	X(haproxy_check_port, "server-port-old", SEVERITY_WARNING, \
	  "the server is down, or another program receives its requests", \
	  "HAProxy: configuration.txt, load-server-state-from-file", .is_balancing = true) \
	X(check_notify_missing, "notify-missing", SEVERITY_CRITICAL, \
	  "a promotion fails, or two instances are promoted", "the agent's documentation", \
	  .suits_excerpt = true) \
	X(clones_check_replica_score, "replica-outranks-primary", SEVERITY_WARNING, \
	  "whenever a replica starts, it takes over from the primary", "the agent's source", \
	  .suits_excerpt = true) \
	X(check_ascs_with_ers, "ascs-with-ers", SEVERITY_WARNING, \
	  "if this node is lost, SAP loses its locks", "SAP: high availability of ASCS and ERS") \
	X(check_enabled_at_boot, "enabled-at-boot", SEVERITY_WARNING, \
	  "after a reboot it can run on two nodes until Pacemaker stops it", \
	  "Pacemaker Explained: resources, systemd") \
	X(check_start_failure_not_fatal, "start-failure-not-fatal", SEVERITY_WARNING, \
	  "the resource stays down even though another node could run it", \
	  "Pacemaker Explained: cluster options, start-failure-is-fatal") \
	X(check_threshold_never_reached, "threshold-never-reached", SEVERITY_WARNING, \
	  "it restarts indefinitely and never moves to another node", \
	  "Pacemaker Explained: resources, migration-threshold") \
	X(check_startup_fencing_off, "startup-fencing-off", SEVERITY_WARNING, \
	  "a missing node may still be running resources, which then run twice", \
	  "Pacemaker Explained: cluster options, startup-fencing") \
	X(check_wait_for_all_off, "wait-for-all-off", SEVERITY_WARNING, \
	  "after a reboot without a network, the nodes fence each other in turn", \
	  "votequorum(5), wait_for_all", .is_of_conf = true) \
	X(check_failure_ignored, "failure-ignored", SEVERITY_WARNING, \
	  "the resource stays down, and Pacemaker does not recover it", \
	  "Pacemaker Explained: operations, on-fail", .suits_excerpt = true) \
	X(check_monitor_ignored, "monitor-ignored", SEVERITY_WARNING, \
	  "Pacemaker ignores the second monitor, so failures that only it would detect go " \
	  "unnoticed", \
	  "Pacemaker Explained: operations, interval", .suits_excerpt = true) \
	X(check_monitor_disabled, "monitor-disabled", SEVERITY_WARNING, \
	  "a failure goes undetected, so Pacemaker does not restart it", \
	  "Pacemaker Explained: operations, enabled", .suits_excerpt = true) \
	X(check_meta_misspelt, "meta-misspelt", SEVERITY_WARNING, "it has no effect", \
	  "Pacemaker Explained: resources, meta attributes", .suits_excerpt = true) \
	X(check_option_misspelt, "option-misspelt", SEVERITY_WARNING, "it has no effect", \
	  "Pacemaker Explained: cluster options") \
	X(corosync_check_misspelt, "corosync-misspelt", SEVERITY_WARNING, "it has no effect", \
	  "corosync.conf(5)", .is_of_conf = true) \
	X(check_parameter_unknown, "parameter-unknown", SEVERITY_WARNING, "it has no effect", \
	  "the agent's metadata") \
	X(check_parameter_misplaced, "parameter-misplaced", SEVERITY_WARNING, \
	  "it has no effect there", "Pacemaker Explained: resources, meta attributes", \
	  .suits_excerpt = true) \
	X(check_parameter_missing, "parameter-missing", SEVERITY_WARNING, "it cannot start", \
	  "the agent's metadata") \
	X(check_value_invalid, "value-invalid", SEVERITY_WARNING, \
	  "Pacemaker uses the default instead", "Pacemaker Explained: cluster options") \
	X(check_together_without_order, "together-without-order", SEVERITY_WARNING, \
	  "it may start before its storage is available and fail; a stop can also fail", \
	  "Pacemaker Explained: constraints, ordering") \
	X(check_ordered_but_apart, "ordered-but-apart", SEVERITY_WARNING, \
	  "on another node it cannot find its data and fails", \
	  "Pacemaker Explained: constraints, colocation") \
	X(check_constraints_contradict, "constraints-contradict", SEVERITY_CRITICAL, \
	  "one of the two resources never runs", "Pacemaker Explained: constraints, colocation", \
	  .suits_excerpt = true) \
	X(check_order_circle, "order-circle", SEVERITY_CRITICAL, \
	  "once stopped, none of them starts again", "Pacemaker Explained: constraints, ordering", \
	  .suits_excerpt = true) \
	X(check_runs_nowhere, "runs-nowhere", SEVERITY_CRITICAL, "it never runs", \
	  "Pacemaker Explained: constraints, location", .problem = PROBLEM_RESOURCE_STOPPED) \
	X(check_location_node_unknown, "location-node-unknown", SEVERITY_WARNING, \
	  "the constraint has no effect", "Pacemaker Explained: constraints, location") \
	X(check_colocation_no_effect, "colocation-no-effect", SEVERITY_WARNING, \
	  "the two resources can run on different nodes", \
	  "Pacemaker Explained: constraints, colocation", .suits_excerpt = true) \
	X(check_ping_no_effect, "ping-no-effect", SEVERITY_WARNING, \
	  "services stay on a node that clients cannot reach", \
	  "Pacemaker Explained: rules, moving resources due to connectivity changes") \
	X(check_utilization_no_effect, "utilization-no-effect", SEVERITY_WARNING, \
	  "a node can be assigned more than its capacity", \
	  "Pacemaker Explained: utilization and placement strategy") \
	X(check_health_no_effect, "health-no-effect", SEVERITY_WARNING, \
	  "services stay on a node that is about to fail", \
	  "Pacemaker Explained: nodes, node health") \
	X(check_galera_one_promoted, "galera-one-promoted", SEVERITY_WARNING, \
	  "if this node is lost, the database is down until another instance has started", \
	  "the agent's documentation") \
	X(check_fence_action_set, "fence-action-set", SEVERITY_CRITICAL, \
	  "a node that should be fenced stays up, or a healthy one is powered off", \
	  "Pacemaker Explained: fencing, pcmk_reboot_action", .suits_excerpt = true) \
	X(check_fence_target_unknown, "fence-target-unknown", SEVERITY_WARNING, \
	  "it cannot fence the intended node", "Pacemaker Explained: fencing, pcmk_host_list", \
	  .problem = PROBLEM_NODE_NOT_FENCEABLE) \
	X(check_fence_level_broken, "fence-level-broken", SEVERITY_CRITICAL, \
	  "this level cannot fence a lost node", "Pacemaker Explained: fencing, topology") \
	X(check_fence_device_for_tests, "fence-device-for-tests", SEVERITY_CRITICAL, \
	  "when a node dies, fencing fails or falsely reports success, so its resources stay " \
	  "down or run twice", \
	  "Pacemaker Explained: fencing") \
	X(check_consensus_short, "consensus-short", SEVERITY_WARNING, \
	  "the membership re-forms repeatedly while a node is leaving", \
	  "corosync.conf(5), consensus", .is_of_conf = true) \
	X(check_votes_differ, "votes-differ", SEVERITY_WARNING, \
	  "the cluster has quorum when it should not, or lacks it when it should have it", \
	  "votequorum(5), expected_votes", .is_of_conf = true) \
	X(check_nodes_differ, "nodes-differ", SEVERITY_WARNING, \
	  "Pacemaker waits for a node that never joins, or leaves one unused", \
	  "Pacemaker Explained: nodes", .needs_conf = true) \
	X(check_corosync_conf_differs, "corosync-conf-differs", SEVERITY_WARNING, \
	  "after a restart, the cluster can split", "corosync.conf(5)", .is_of_conf = true) \
	X(check_balancers_differ, "balancers-differ", SEVERITY_WARNING, \
	  "when the VIP moves to the other load balancer, requests go elsewhere or fail", \
	  "HAProxy: management.txt, show stat", .is_balancing = true) \
	X(check_haproxy_conf_differs, "haproxy-conf-differs", SEVERITY_WARNING, \
	  "when the VIP moves to the other load balancer, requests are handled differently or " \
	  "fail", \
	  "HAProxy: configuration.txt", .is_balancing = true) \
	X(check_certificates_differ, "certificates-differ", SEVERITY_WARNING, \
	  "when the VIP moves to the other load balancer, clients get a different certificate", \
	  "HAProxy: management.txt, show ssl cert", .is_balancing = true) \
	X(keepalived_check_differs, "keepalived-conf-differs", SEVERITY_WARNING, \
	  "two hosts become master, or a VIP is missing after a failover", "keepalived.conf(5)", \
	  .is_balancing = true) \
	X(keepalived_check_tracking, "keepalived-no-failover", SEVERITY_WARNING, \
	  "if the service fails on the master, the VIP stays there and clients get no connection", \
	  "keepalived.conf(5)", .is_balancing = true) \
	X(keepalived_check_peers, "keepalived-peer-is-self", SEVERITY_WARNING, \
	  "no other host gets its adverts, so two hosts can hold the VIP", \
	  "keepalived.conf(5), unicast_peer", .is_balancing = true) \
	X(keepalived_check_drops, "keepalived-drops-clients", SEVERITY_WARNING, \
	  "the master has the VIP, but connections to it time out", "keepalived.conf(5), accept", \
	  .is_balancing = true) \
	X(vip_colocation_check, "vip-not-colocated", SEVERITY_WARNING, \
	  "if HAProxy stops on its node, the VIP stays there and clients get no connection", \
	  "Pacemaker Explained: constraints, colocation") \
	X(check_timeout_missing, "timeout-missing", SEVERITY_WARNING, \
	  "dead connections pile up until HAProxy cannot accept new ones", \
	  "HAProxy: configuration.txt, timeout client", .is_balancing = true) \
	X(haproxy_startup_check_lookups, "init-addr-missing", SEVERITY_WARNING, \
	  "a reload then fails, and a restart takes down every service", \
	  "HAProxy: configuration.txt, init-addr", .is_balancing = true) \
	X(haproxy_startup_check_fixed, "name-needed-at-start", SEVERITY_WARNING, \
	  "a reload then fails, and a restart takes down every service", \
	  "HAProxy: configuration.txt, address format", .is_balancing = true) \
	X(haproxy_startup_check_names, "name-used-twice", SEVERITY_WARNING, \
	  "HAProxy does not start after an upgrade to 3.3 or later", "HAProxy 3.3 CHANGELOG", \
	  .is_balancing = true) \
	X(check_bind_without_address, "bind-without-address", SEVERITY_WARNING, \
	  "after a restart, HAProxy is down on this node and the VIP cannot move there", \
	  "ip(7), ip_nonlocal_bind") \
	X(check_versions_differ, "versions-differ", SEVERITY_WARNING, \
	  "a resource can behave differently on another node, or fail to start there", \
	  "Pacemaker Explained: rolling upgrades", .is_balancing = true) \
	X(check_frontend_was_full, "frontend-was-full", SEVERITY_WARNING, \
	  "clients will have to wait again under the same load", \
	  "HAProxy: management.txt, show stat, smax", .is_balancing = true) \
	X(check_constraint_in_group, "constraint-in-group", SEVERITY_INFO, \
	  "the group already has the same effect", "Pacemaker Explained: groups") \
	X(check_limit_below_advice, "limit-below-advice", SEVERITY_INFO, \
	  "a slower operation times out, and the resource is recovered or moved", \
	  "the agent's metadata") \
	X(check_one_node_only, "one-node-only", SEVERITY_INFO, \
	  "if this node is lost, it stays down until the node is back", \
	  "Pacemaker Explained: constraints, location") \
	X(check_even_votes, "even-votes", SEVERITY_INFO, \
	  "if the network splits evenly, both halves stop all resources", "votequorum(5)", \
	  .is_of_conf = true) \
	X(check_one_link, "one-link", SEVERITY_INFO, "if this network fails, nodes are fenced", \
	  "corosync.conf(5), ring1_addr", .is_of_conf = true) \
	X(check_lost_in_3, "lost-in-3.0", SEVERITY_CRITICAL, \
	  "it is dropped along with its constraints, and crm_verify does not warn about it", \
	  "Pacemaker 3.0.0 ChangeLog", .is_upgrade = true, .suits_excerpt = true) \
	X(check_agent_removed, "agent-removed", SEVERITY_WARNING, \
	  "the resource cannot start there", "crmsh: migration-unsupported-resource-agents.txt", \
	  .is_upgrade = true, .suits_excerpt = true) \
	X(check_changed_in_3, "changed-in-3.0", SEVERITY_INFO, \
	  "the upgrade makes this change automatically", "Pacemaker 3.0.0 ChangeLog", \
	  .is_upgrade = true)

#define X(function, ...) void function(struct review *review);
REVIEW_CHECKS(X)
#undef X
