/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The kinds of changes in a cluster and their words: the same in the console, in `holter diff` and in a time line. The words
 * of kinds are part of the format holter-events/1. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/pacemaker.h"
#include "model/severity.h"
#include "model/statement.h"

struct arena;
struct hap_row;

/* X(enumerator, word, severity, noun, verb, state) */
#define TIMELINE_KINDS(X) \
	/* a resource on a node */ \
	X(START, "start", SEVERITY_OK, NULL, VERB_NONE, "started") \
	X(STOP, "stop", SEVERITY_INFO, NULL, VERB_NONE, "stopped") \
	X(PROMOTE, "promote", SEVERITY_OK, NULL, VERB_NONE, "promoted") \
	X(DEMOTE, "demote", SEVERITY_INFO, NULL, VERB_NONE, "demoted") \
	X(RELOAD, "reload", SEVERITY_INFO, NULL, VERB_NONE, "reloaded") \
	X(FAILURE, "failure", SEVERITY_WARNING, NULL, VERB_FAILED, NULL) \
	/* a node */ \
	X(NODE_LOST, "node-lost", SEVERITY_CRITICAL, NULL, VERB_WAS, "lost") \
	X(NODE_LEFT, "node-left", SEVERITY_INFO, NULL, VERB_NONE, "left the cluster") \
	X(NODE_JOINED, "node-joined", SEVERITY_OK, NULL, VERB_NONE, "joined the cluster") \
	X(FENCED, "fenced", SEVERITY_WARNING, NULL, VERB_WAS, "fenced") \
	X(FENCING_FAILED, "fencing-failed", SEVERITY_CRITICAL, NULL, VERB_NONE, \
	  "could not be fenced") \
	X(PACEMAKER_STARTED, "pacemaker-started", SEVERITY_INFO, "Pacemaker", VERB_NONE, \
	  "started") \
	X(PACEMAKER_STOPPED, "pacemaker-stopped", SEVERITY_INFO, "Pacemaker", VERB_NONE, \
	  "is stopping") \
	X(LINK_DOWN, "link-down", SEVERITY_WARNING, NULL, VERB_IS, "down") \
	X(LINK_UP, "link-up", SEVERITY_OK, NULL, VERB_IS, "up") \
	X(ATTRIBUTE, "attribute", SEVERITY_INFO, NULL, VERB_NONE, NULL) \
	/* the cluster */ \
	X(QUORUM_LOST, "quorum-lost", SEVERITY_CRITICAL, "quorum", VERB_NONE, "lost") \
	X(QUORUM_GAINED, "quorum-gained", SEVERITY_OK, "quorum", VERB_NONE, "gained") \
	X(NEW_DC, "new-dc", SEVERITY_INFO, NULL, VERB_IS, "now the DC") \
	X(CONFIGURATION, "configuration", SEVERITY_INFO, NULL, VERB_NONE, NULL) \
	/* HAProxy */ \
	X(SERVER_DOWN, "server-down", SEVERITY_WARNING, "server", VERB_IS, "down") \
	X(SERVER_UP, "server-up", SEVERITY_OK, "server", VERB_IS, "up") \
	X(SERVER_MAINTENANCE, "server-maintenance", SEVERITY_INFO, "server", VERB_IS, \
	  "in maintenance") \
	X(SERVER_DRAIN, "server-drain", SEVERITY_INFO, "server", VERB_IS, "draining") \
	X(BACKEND_DOWN, "backend-down", SEVERITY_CRITICAL, "backend", VERB_IS, "down") \
	X(BACKEND_UP, "backend-up", SEVERITY_OK, "backend", VERB_IS, "up") \
	/* done with holter; events refer to kinds by these numbers, so each new kind is the last */ \
	X(ACTION, "action", SEVERITY_INFO, NULL, VERB_NONE, NULL) \
	/* HAProxy has read another configuration */ \
	X(SERVER_REMOVED, "server-removed", SEVERITY_INFO, "server", VERB_IS, \
	  "no longer configured") \
	X(SERVER_ADDED, "server-added", SEVERITY_INFO, "server", VERB_IS, "new") \
	/* a resource that is no clone: this damages data */ \
	X(RAN_TWICE, "ran-twice", SEVERITY_CRITICAL, NULL, VERB_NONE, \
	  "ran on several nodes at once") \
	X(CLIENTS_FAILED, "clients-failed", SEVERITY_CRITICAL, "clients of", VERB_NONE, \
	  "got errors") \
	/* for a reason that only the service path shows */ \
	X(SERVICE_DOWN, "service-down", SEVERITY_CRITICAL, "service", VERB_IS, "down") \
	/* in a backend that selects a primary */ \
	X(SWITCHOVER, "switchover", SEVERITY_WARNING, "server", VERB_IS, "now the primary") \
	X(TWO_PRIMARIES, "two-primaries", SEVERITY_CRITICAL, "backend", VERB_HAS, "two primaries") \
	/* the cause of a recorded incident that no other event reports */ \
	X(PROBLEM, "problem", SEVERITY_WARNING, NULL, VERB_NONE, NULL)

#define X(id, ...) TIMELINE_##id,
enum timeline_kind { TIMELINE_KINDS(X) TIMELINE_KIND_COUNT };
#undef X

const char *change_kind_name(enum timeline_kind kind);
enum severity change_kind_severity(enum timeline_kind kind);

/* The kind with this name; TIMELINE_KIND_COUNT: there is none. */
enum timeline_kind change_kind_find(const char *name);

/* The statement for such a change: "node2 was lost", "server web/node2 is down". `entity` NULL: the noun is the subject,
 * "quorum lost". */
struct statement change_statement(enum timeline_kind kind, const char *entity);

/* The functions below classify one state; diagnosis/wording/compare.h compares two. */

/* The states of a node that matter to an operator. */
enum node_standing {
	NODE_UNKNOWN = 0,
	NODE_AWAY,
	NODE_LOST, /* unclean */
	NODE_BETWEEN, /* it joins, or Pacemaker has stopped there, but not corosync */
	NODE_DOOMED, /* it works, but will be fenced because a resource did not stop there */
	NODE_HERE,
};

/* A node in one of the states. */
struct node_seen {
	struct pcmk_node node;
	enum node_standing standing;
};

/* `in` has the resource that did not stop; NULL: that is not known. */
struct node_seen change_see_node(const struct pcmk_node *node, const struct pacemaker *in);

/* By its attribute, or by on-fail=standby. */
bool change_is_in_standby(const struct pcmk_node *node);

/* Whether a resource runs, and whether it is promoted (TRI_UNKNOWN: it does not run). During an operation the state before
 * it counts. */
bool change_is_running(const struct pcmk_resource *resource);
int8_t change_is_promoted(const struct pcmk_resource *resource);

/* The change that has led to the state of a server or backend of HAProxy; TIMELINE_KIND_COUNT: there is no such kind. */
enum timeline_kind change_row_kind(const struct hap_row *row);

/* The last result of a server's check, or of its agent; NULL: none. */
const char *change_check_text(const struct hap_row *row, struct arena *arena);
