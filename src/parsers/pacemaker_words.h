/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names of elements and attributes in crm_mon's documents: X(symbol, name). */

#pragma once

/* The prefix of two elements that are not crm_mon's: see pacemaker_doc_set_earlier(). */
#define PACEMAKER_KEPT "holter-kept-"

#define PACEMAKER_WORDS(X) \
	X(ACTION, "action") \
	X(ACTIVE, "active") \
	X(API_VERSION, "api-version") \
	X(ATTRIBUTE, "attribute") \
	X(BAN, "ban") \
	X(BANS, "bans") \
	X(BLOCKED, "blocked") \
	X(BUNDLE, "bundle") \
	X(CALL, "call") \
	X(CIB, "cib") \
	X(CLIENT, "client") \
	X(CLONE, "clone") \
	X(CLUSTER_OPTIONS, "cluster_options") \
	X(CODE, "code") \
	X(COMPLETED, "completed") \
	X(CONTAINER_ID, "container_id") \
	X(CRM_MON, "crm_mon") \
	X(CURRENT_DC, "current_dc") \
	X(DELEGATE, "delegate") \
	X(DESCRIPTION, "description") \
	X(DISABLED, "disabled") \
	X(DISCONNECTED, "crm-mon-disconnected") \
	X(ERROR, "error") \
	X(ERRORS, "errors") \
	X(EXEC, "exec") \
	X(EXEC_TIME, "exec-time") \
	X(EXITCODE, "exitcode") \
	X(EXITREASON, "exitreason") \
	X(EXITSTATUS, "exitstatus") \
	X(EXIT_REASON, "exit-reason") \
	X(EXPECTED, "expected") \
	X(EXPECTED_UP, "expected_up") \
	X(EXPIRES, "expires") \
	X(FAILED, "failed") \
	X(FAILURE, "failure") \
	X(FAILURES, "failures") \
	X(FAILURE_IGNORED, "failure_ignored") \
	X(FAIL_COUNT, "fail-count") \
	X(FEATURE_SET, "feature_set") \
	X(FENCE_EVENT, "fence_event") \
	X(FENCE_HISTORY, "fence_history") \
	X(FENCING_ENABLED, "fencing-enabled") \
	X(FIRST, "first") \
	X(GROUP, "group") \
	X(HEALTH, "health") \
	X(ID, "id") \
	X(ID_AS_RESOURCE, "id_as_resource") \
	X(IMAGE, "image") \
	X(INTERVAL, "interval") \
	X(IS_DC, "is_dc") \
	X(KEPT_HISTORY, PACEMAKER_KEPT "history") \
	X(KEPT_RESOURCES, PACEMAKER_KEPT "resources") \
	X(LAST_CHANGE, "last_change") \
	X(LAST_FAILURE, "last-failure") \
	X(LAST_GRANTED, "last-granted") \
	X(LAST_RC_CHANGE, "last-rc-change") \
	X(LAST_UPDATE, "last_update") \
	X(LAST_UPDATED, "last_updated") \
	X(LOCKED_TO, "locked_to") \
	X(MAINTENANCE, "maintenance") \
	X(MAINTENANCE_MODE, "maintenance-mode") \
	X(MANAGED, "managed") \
	X(MASTER_ONLY, "master_only") \
	X(MESSAGE, "message") \
	X(MIGRATION_THRESHOLD, "migration-threshold") \
	X(MIXED_VERSION, "mixed_version") \
	X(MULTI_STATE, "multi_state") \
	X(NAME, "name") \
	X(NODE, "node") \
	X(NODES, "nodes") \
	X(NODES_CONFIGURED, "nodes_configured") \
	X(NODES_RUNNING_ON, "nodes_running_on") \
	X(NODE_ATTRIBUTES, "node_attributes") \
	X(NODE_HISTORY, "node_history") \
	X(NO_QUORUM_POLICY, "no-quorum-policy") \
	X(NUMBER, "number") \
	X(NUMBER_RESOURCES, "number_resources") \
	X(ONLINE, "online") \
	X(OPERATION_HISTORY, "operation_history") \
	X(OP_KEY, "op_key") \
	X(ORIGIN, "origin") \
	X(ORPHAN, "orphan") \
	X(ORPHANED, "orphaned") \
	X(PACEMAKERD, "pacemakerd") \
	X(PACEMAKERD_STATE, "pacemakerd-state") \
	X(PACEMAKER_RESULT, "pacemaker-result") \
	X(PENDING, "pending") \
	X(PRESENT, "present") \
	X(PROMOTED_ONLY, "promoted-only") \
	X(QUEUED, "queued") \
	X(QUEUE_TIME, "queue-time") \
	X(RC, "rc") \
	X(RC_TEXT, "rc_text") \
	X(REMOVED, "removed") \
	X(REPLICA, "replica") \
	X(REQUEST, "request") \
	X(RESOURCE, "resource") \
	X(RESOURCES, "resources") \
	X(RESOURCES_CONFIGURED, "resources_configured") \
	X(RESOURCES_RUNNING, "resources_running") \
	X(RESOURCE_AGENT, "resource_agent") \
	X(RESOURCE_HISTORY, "resource_history") \
	X(ROLE, "role") \
	X(SHUTDOWN, "shutdown") \
	X(STACK, "stack") \
	X(STANDBY, "standby") \
	X(STANDBY_ONFAIL, "standby_onfail") \
	X(STATE, "state") \
	X(STATUS, "status") \
	X(STONITH_ENABLED, "stonith-enabled") \
	X(STOP_ALL_RESOURCES, "stop-all-resources") \
	X(SUMMARY, "summary") \
	X(SYMMETRIC_CLUSTER, "symmetric-cluster") \
	X(TARGET, "target") \
	X(TARGET_ROLE, "target_role") \
	X(TASK, "task") \
	X(TICKET, "ticket") \
	X(TICKETS, "tickets") \
	X(TIME, "time") \
	X(TYPE, "type") \
	X(UNCLEAN, "unclean") \
	X(UNIQUE, "unique") \
	X(USER, "user") \
	X(VALUE, "value") \
	X(VERSION, "version") \
	X(WEIGHT, "weight") \
	X(WITH_QUORUM, "with_quorum")

enum {
#define PACEMAKER_WORD(symbol, name) W_##symbol,
	PACEMAKER_WORDS(PACEMAKER_WORD)
#undef PACEMAKER_WORD
		W_COUNT
};
