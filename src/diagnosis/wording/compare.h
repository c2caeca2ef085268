/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What differs between two states of a node, a resource, the cluster's summary, or a row of
 * HAProxy. The console and `holter diff` (diagnosis/changes/diff.h) and the timeline
 * (history/timeline/state_read.h) both take their changes from here. Each pairs the entities
 * itself, because the console works in slices on a joined cluster and the timeline on single
 * documents, and chooses what to report: tests/cli/test_both_ways.py lists how their choices
 * differ. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "diagnosis/wording/change.h"
#include "model/pacemaker.h"

struct hap_row;

/* In these structs a flag (int8_t) has its new value, or TRI_UNKNOWN if it has not changed, and a kind is TIMELINE_KIND_COUNT if none
 * applies. */

struct node_change {
	enum timeline_kind kind; /* it joined, left as requested, or was lost */
	bool has_new_standing; /* also on the way between these, as when it begins to join */
	bool begins_shutdown;
	int8_t standby; /* the node attribute */
	int8_t any_standby; /* that, or on-fail=standby */
	int8_t maintenance;
	bool has_new_health;
};

/* `is_fenced`: since the state before. */
struct node_change compare_node(const struct node_seen *before, const struct node_seen *now,
				bool is_fenced);

/* Of a primitive, or of one instance of it. */
struct resource_change {
	bool has_new_placement; /* another role or other nodes: see compare_placement() */
	int8_t failed;
	int8_t blocked;
	int8_t managed;
	int8_t disabled;
	int8_t orphaned;
};

struct resource_change compare_resource(const struct pcmk_resource *before,
					const struct pcmk_resource *now);

/* The operations that a resource must have completed on one node. A move is a stop on one node and a start on another. */
struct placement_change {
	bool started;
	bool promoted;
	bool demoted;
	bool stopped;
};

/* A resource is NULL if its status lacks it. Nothing has changed if `node` is NULL or a role is unknown. */
struct placement_change compare_placement(const struct pcmk_resource *before,
					  const struct pcmk_resource *now, const char *node);

struct summary_change {
	enum timeline_kind quorum;
	bool has_lost_dc;
	bool has_new_dc; /* another one, or one again */
	int8_t maintenance_mode;
	int8_t stop_all_resources;
	int8_t stonith_enabled;
	bool has_new_quorum_policy;
	bool is_configured; /* the configuration was written */
	bool is_by_user; /* and not by the cluster itself, whose changes show in its actions */
};

struct summary_change compare_summary(const struct pcmk_summary *before,
				      const struct pcmk_summary *now);

enum timeline_kind compare_quorum(int8_t before, int8_t now);

struct row_change {
	enum row_edit { ROW_SAME, ROW_ADDED, ROW_REMOVED, ROW_NEW_STATE } edit;
	/* Only servers and backends have kinds, and some states share one, such as DRAIN and NOLB. */
	enum timeline_kind kind;
};

/* One of the rows is NULL if its reading lacks it. */
struct row_change compare_row(const struct hap_row *before, const struct hap_row *now);
