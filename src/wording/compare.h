/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What differs between two states of a node, of the cluster's summary, or of a row of HAProxy. The console and `holter diff`
 * (changes/diff.h) and the timeline (timeline/state_read.h) both take their changes from here, and only choose which to report. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/pacemaker.h"
#include "wording/change.h"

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
