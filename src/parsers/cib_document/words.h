/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names of elements and attributes that are read from a CIB: X(symbol, name, use). */

#pragma once

/* The users of a word. Each reader gives libxml2 only its own words: with more than about 130 it becomes slower. */
enum word_use {
	FOR_STATUS = 1,
	FOR_MODEL = 2, /* of the configuration */
	FOR_EVENTS = 4,
	FOR_ALL = 7,
};

#define CIB_WORDS(X) \
	X(ACTION, "action", FOR_MODEL) \
	X(ADMIN_EPOCH, "admin_epoch", FOR_ALL) \
	X(ALERT, "alert", FOR_EVENTS) \
	X(ATTRIBUTE, "attribute", FOR_ALL) \
	X(ATTRIBUTES, "attributes", FOR_ALL) \
	X(BOOLEAN_OP, "boolean-op", FOR_STATUS | FOR_MODEL) \
	X(BUNDLE, "bundle", FOR_ALL) \
	X(CALL_ID, "call-id", FOR_STATUS | FOR_EVENTS) \
	X(CIB, "cib", FOR_ALL) \
	X(CIB_LAST_WRITTEN, "cib-last-written", FOR_ALL) \
	X(CLASS, "class", FOR_ALL) \
	X(CLONE, "clone", FOR_ALL) \
	X(CLUSTER_PROPERTY_SET, "cluster_property_set", FOR_ALL) \
	X(CONFIGURATION, "configuration", FOR_ALL) \
	X(CONSTRAINTS, "constraints", FOR_ALL) \
	X(CONTAINER, "container", FOR_STATUS) \
	X(CONTROL_PORT, "control-port", FOR_STATUS) \
	X(CRMD, "crmd", FOR_MODEL | FOR_STATUS | FOR_EVENTS) \
	X(CRM_CONFIG, "crm_config", FOR_ALL) \
	X(CRM_DEBUG_ORIGIN, "crm-debug-origin", FOR_EVENTS) \
	X(CRM_FEATURE_SET, "crm_feature_set", FOR_STATUS | FOR_MODEL) \
	X(DATE_EXPRESSION, "date_expression", FOR_ALL) \
	X(DC_UUID, "dc-uuid", FOR_STATUS | FOR_EVENTS) \
	X(DESCRIPTION, "description", FOR_STATUS | FOR_MODEL) \
	X(DEVICES, "devices", FOR_MODEL) \
	X(DOCKER, "docker", FOR_ALL) \
	X(DURATION, "duration", FOR_ALL) \
	X(ENABLED, "enabled", FOR_STATUS | FOR_MODEL) \
	X(END, "end", FOR_STATUS | FOR_MODEL) \
	X(EPOCH, "epoch", FOR_ALL) \
	X(EXECUTION_DATE, "execution-date", FOR_STATUS) \
	X(EXEC_TIME, "exec-time", FOR_STATUS | FOR_EVENTS) \
	X(EXIT_REASON, "exit-reason", FOR_ALL) \
	X(EXPECTED, "expected", FOR_ALL) \
	X(EXPIRES, "expires", FOR_STATUS) \
	X(EXPRESSION, "expression", FOR_ALL) \
	X(FENCING_LEVEL, "fencing-level", FOR_MODEL | FOR_EVENTS) \
	X(FENCING_TOPOLOGY, "fencing-topology", FOR_MODEL | FOR_EVENTS) \
	X(FIRST, "first", FOR_MODEL | FOR_EVENTS) \
	X(FIRST_ACTION, "first-action", FOR_MODEL) \
	X(GRANTED, "granted", FOR_STATUS) \
	X(GROUP, "group", FOR_ALL) \
	X(HAVE_QUORUM, "have-quorum", FOR_STATUS | FOR_EVENTS) \
	X(ID, "id", FOR_ALL) \
	X(ID_REF, "id-ref", FOR_STATUS | FOR_MODEL) \
	X(IMAGE, "image", FOR_STATUS | FOR_MODEL) \
	X(INDEX, "index", FOR_MODEL) \
	X(INSTANCE_ATTRIBUTES, "instance_attributes", FOR_ALL) \
	X(INTERVAL, "interval", FOR_ALL) \
	X(IN_CCM, "in_ccm", FOR_MODEL | FOR_STATUS | FOR_EVENTS) \
	X(IP_RANGE_START, "ip-range-start", FOR_STATUS) \
	X(JOIN, "join", FOR_STATUS) \
	X(KIND, "kind", FOR_MODEL) \
	X(LAST_GRANTED, "last-granted", FOR_STATUS) \
	X(LAST_RC_CHANGE, "last-rc-change", FOR_ALL) \
	X(LIFETIME, "lifetime", FOR_ALL) \
	X(LOSS_POLICY, "loss-policy", FOR_STATUS | FOR_MODEL) \
	X(LRM, "lrm", FOR_ALL) \
	X(LRM_RESOURCE, "lrm_resource", FOR_ALL) \
	X(LRM_RESOURCES, "lrm_resources", FOR_ALL) \
	X(LRM_RSC_OP, "lrm_rsc_op", FOR_ALL) \
	X(MASTER, "master", FOR_ALL) \
	X(MASTERS, "masters", FOR_STATUS | FOR_MODEL) \
	X(META_ATTRIBUTES, "meta_attributes", FOR_ALL) \
	X(MIGRATE_SOURCE, "migrate_source", FOR_STATUS) \
	X(MIGRATE_TARGET, "migrate_target", FOR_STATUS) \
	X(NAME, "name", FOR_ALL) \
	X(NETWORK, "network", FOR_STATUS | FOR_EVENTS) \
	X(NODE, "node", FOR_ALL) \
	X(NODES, "nodes", FOR_ALL) \
	X(NODE_FENCED, "node_fenced", FOR_STATUS) \
	X(NODE_STATE, "node_state", FOR_ALL) \
	X(NO_QUORUM_PANIC, "no-quorum-panic", FOR_STATUS) \
	X(NUM_UPDATES, "num_updates", FOR_ALL) \
	X(NVPAIR, "nvpair", FOR_ALL) \
	X(OBJ_REF, "obj_ref", FOR_ALL) \
	X(ON_FAIL, "on-fail", FOR_ALL) \
	X(ON_NODE, "on_node", FOR_STATUS) \
	X(OP, "op", FOR_ALL) \
	X(OPERATION, "operation", FOR_ALL) \
	X(OPERATIONS, "operations", FOR_ALL) \
	X(OPERATION_KEY, "operation_key", FOR_STATUS) \
	X(OP_DEFAULTS, "op_defaults", FOR_ALL) \
	X(OP_DIGEST, "op-digest", FOR_EVENTS) \
	X(OP_EXPRESSION, "op_expression", FOR_ALL) \
	X(OP_RESTART_DIGEST, "op-restart-digest", FOR_EVENTS) \
	X(OP_SECURE_PARAMS, "op-secure-params", FOR_MODEL | FOR_EVENTS) \
	X(OP_STATUS, "op-status", FOR_STATUS | FOR_EVENTS) \
	X(PODMAN, "podman", FOR_ALL) \
	X(PRIMITIVE, "primitive", FOR_ALL) \
	X(PROMOTED_MAX, "promoted-max", FOR_STATUS | FOR_MODEL) \
	X(PROVIDER, "provider", FOR_ALL) \
	X(QUEUE_TIME, "queue-time", FOR_STATUS) \
	X(RC_CODE, "rc-code", FOR_ALL) \
	X(REPLICAS, "replicas", FOR_STATUS) \
	X(REPLICAS_PER_HOST, "replicas-per-host", FOR_STATUS) \
	X(REQUIRE_ALL, "require-all", FOR_MODEL) \
	X(RESOURCES, "resources", FOR_ALL) \
	X(RESOURCE_DISCOVERY, "resource-discovery", FOR_MODEL) \
	X(RESOURCE_REF, "resource_ref", FOR_ALL) \
	X(RESOURCE_SET, "resource_set", FOR_ALL) \
	X(RKT, "rkt", FOR_ALL) \
	X(ROLE, "role", FOR_ALL) \
	X(ROLE_AFTER_FAILURE, "role_after_failure", FOR_STATUS) \
	X(RSC, "rsc", FOR_ALL) \
	X(RSC_COLOCATION, "rsc_colocation", FOR_MODEL | FOR_EVENTS) \
	X(RSC_DEFAULTS, "rsc_defaults", FOR_ALL) \
	X(RSC_EXPRESSION, "rsc_expression", FOR_ALL) \
	X(RSC_LOCATION, "rsc_location", FOR_ALL) \
	X(RSC_ORDER, "rsc_order", FOR_MODEL | FOR_EVENTS) \
	X(RSC_PATTERN, "rsc-pattern", FOR_STATUS | FOR_MODEL) \
	X(RSC_ROLE, "rsc-role", FOR_STATUS | FOR_MODEL) \
	X(RSC_TICKET, "rsc_ticket", FOR_ALL) \
	X(RULE, "rule", FOR_ALL) \
	X(SCORE, "score", FOR_ALL) \
	X(SCORE_ATTRIBUTE, "score-attribute", FOR_STATUS | FOR_MODEL) \
	X(SEQUENTIAL, "sequential", FOR_MODEL) \
	X(SHUTDOWN_LOCK, "shutdown-lock", FOR_STATUS) \
	X(STANDBY, "standby", FOR_STATUS) \
	X(START, "start", FOR_STATUS | FOR_MODEL) \
	X(STATUS, "status", FOR_ALL) \
	X(SYMMETRICAL, "symmetrical", FOR_MODEL) \
	X(TAG, "tag", FOR_ALL) \
	X(TAGS, "tags", FOR_ALL) \
	X(TARGET, "target", FOR_MODEL) \
	X(TARGET_ATTRIBUTE, "target-attribute", FOR_MODEL) \
	X(TARGET_PATTERN, "target-pattern", FOR_MODEL) \
	X(TARGET_VALUE, "target-value", FOR_MODEL) \
	X(TEMPLATE, "template", FOR_ALL) \
	X(THEN, "then", FOR_MODEL | FOR_EVENTS) \
	X(THEN_ACTION, "then-action", FOR_MODEL) \
	X(TICKET, "ticket", FOR_STATUS | FOR_MODEL) \
	X(TICKETS, "tickets", FOR_STATUS) \
	X(TICKET_STATE, "ticket_state", FOR_STATUS) \
	X(TIMEOUT, "timeout", FOR_MODEL | FOR_EVENTS) \
	X(TRANSIENT_ATTRIBUTES, "transient_attributes", FOR_ALL) \
	X(TRANSITION_KEY, "transition-key", FOR_STATUS | FOR_EVENTS) \
	X(TRANSITION_MAGIC, "transition-magic", FOR_STATUS) \
	X(TYPE, "type", FOR_ALL) \
	X(UNAME, "uname", FOR_ALL) \
	X(UPDATE_CLIENT, "update-client", FOR_ALL) \
	X(UPDATE_ORIGIN, "update-origin", FOR_ALL) \
	X(UPDATE_USER, "update-user", FOR_ALL) \
	X(UTILIZATION, "utilization", FOR_MODEL | FOR_EVENTS) \
	X(VALIDATE_WITH, "validate-with", FOR_STATUS | FOR_MODEL) \
	X(VALUE, "value", FOR_ALL) \
	X(VALUE_SOURCE, "value-source", FOR_STATUS | FOR_MODEL) \
	X(WITH_RSC, "with-rsc", FOR_MODEL | FOR_EVENTS) \
	X(WITH_RSC_ROLE, "with-rsc-role", FOR_MODEL)

enum {
#define CIB_WORD(symbol, name, use) SW_##symbol,
	CIB_WORDS(CIB_WORD)
#undef CIB_WORD
		SW_COUNT
};
