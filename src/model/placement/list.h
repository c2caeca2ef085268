/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* All reasons that keep a resource off a node. Of several, the first is reported: those that a person has to change come before those that
 * may end by themselves. X(enumerator, the function that finds it, the verb and the words after the name of the node). In these, {what},
 * {needed} and {left} stand for the members of struct placement_verdict, and "it" is the resource. */

#pragma once

#define PLACEMENT_REASONS(X) \
	/* a bundle's own node, a ping node, or a remote node if only members can run it */ \
	X(PLACEMENT_NO_HOST, find_no_host, VERB_CANNOT, "run this kind of resource") \
	X(PLACEMENT_TARGET_ROLE, find_target_role, VERB_CANNOT, \
	  "start it: its target-role is Stopped") \
	X(PLACEMENT_STOP_ALL, find_stop_all, VERB_CANNOT, \
	  "start anything: stop-all-resources is set") \
	/* a failure, after which Pacemaker leaves it alone */ \
	X(PLACEMENT_BLOCKED, instance_count_find_blocked, VERB_IS, \
	  "blocked until its failure is cleaned up") \
	/* the resource, a parent or the cluster */ \
	X(PLACEMENT_UNMANAGED, find_unmanaged, VERB_DOES_NOT, "start or stop it: it is unmanaged") \
	/* `what`: the node that was shut down with it */ \
	X(PLACEMENT_LOCKED, find_lock, VERB_CANNOT, \
	  "take it over: shutdown-lock holds it on {what}") \
	/* nothing moves if fencing is enabled without a device */ \
	X(PLACEMENT_NO_FENCING, find_no_fencing, VERB_CANNOT, \
	  "start anything without a fence device") \
	X(PLACEMENT_NO_TICKET, find_ticket, VERB_IS, "missing ticket {what}") \
	/* `what`: the id of the constraint, or of its rule */ \
	X(PLACEMENT_BANNED, find_ban, VERB_IS, "banned by constraint {what}") \
	/* the same for promotion */ \
	X(PLACEMENT_NOT_LEADING, find_lead_ban, VERB_IS, \
	  "banned from promoting it by constraint {what}") \
	/* in an opt-in cluster, or with resource-discovery=exclusive */ \
	X(PLACEMENT_NOT_LET, find_not_let, VERB_IS_NOT, "allowed by any constraint") \
	/* `what`: the misconfigured resource; no node is tried again */ \
	X(PLACEMENT_MISCONFIGURED, find_misconfigured, VERB_CANNOT, \
	  "start it because {what} is misconfigured") \
	/* `what`: the result: "not installed" */ \
	X(PLACEMENT_UNABLE, find_unable, VERB_CANNOT, "run it: {what}") \
	/* `what`: the resource, `needed`: its fail count, `left`: its migration-threshold */ \
	X(PLACEMENT_FAILED, find_failures, VERB_HAS, "reached the migration-threshold for {what}") \
	/* `what`: a resource that must start first, on any node */ \
	X(PLACEMENT_WAITS, find_first, VERB_IS, "waiting for {what} to start") \
	/* `what`: a clone, `needed`: how many instances must run first */ \
	X(PLACEMENT_TOO_FEW, find_too_few, VERB_IS, \
	  "waiting for {needed} instances of {what} to start") \
	/* `what`: the resource that is there, too */ \
	X(PLACEMENT_APART, find_apart, VERB_IS, \
	  "running {what}, which it must not be colocated with") \
	/* `what`: the resource that is not there */ \
	X(PLACEMENT_FOLLOWS, find_follows, VERB_IS_NOT, "running {what}, which it depends on") \
	X(PLACEMENT_TAKEN, find_taken, VERB_IS, "already running an instance") \
	X(PLACEMENT_UNCLEAN, find_unclean, VERB_IS, "UNCLEAN") \
	X(PLACEMENT_OFFLINE, find_offline, VERB_IS, "offline") \
	X(PLACEMENT_NOT_KNOWN, find_not_known, VERB_IS, "in an unknown state") \
	X(PLACEMENT_SHUTDOWN, find_shutdown, VERB_IS, "shutting down") \
	X(PLACEMENT_PENDING, find_pending, VERB_IS, "joining the cluster") \
	X(PLACEMENT_MAINTENANCE, find_maintenance, VERB_IS, "in maintenance") \
	X(PLACEMENT_STANDBY, find_standby, VERB_IS, "in standby") \
	X(PLACEMENT_STANDBY_ON_FAIL, find_standby_on_fail, VERB_IS, "in standby after a failure") \
	/* `what`: "yellow", "red" */ \
	X(PLACEMENT_UNHEALTHY, find_unhealthy, VERB_IS, "unhealthy ({what})") \
	/* `what`: the kind of capacity */ \
	X(PLACEMENT_NO_ROOM, find_no_room, VERB_HAS, \
	  "insufficient {what} ({needed} needed, {left} free)") \
	X(PLACEMENT_NO_QUORUM, find_no_quorum, VERB_CANNOT, \
	  "start anything: the cluster has no quorum") \
	/* `what`: the node that is to be fenced */ \
	X(PLACEMENT_FENCING, find_fencing, VERB_IS, "waiting for {what} to be fenced") \
	X(PLACEMENT_NOT_UNFENCED, find_not_unfenced, VERB_IS, \
	  "waiting for unfencing (no access to shared storage)")
