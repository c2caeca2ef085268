/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The grid of the overview and the wall: resources and services by node. A lost node is a broken
 * column, and a broken service a broken row. Pure, and linear in instances and servers. */

#pragma once

#include "base/vec.h"
#include "model/live_incident.h"
#include "model/subject.h"
#include "model/world.h"

#define MATRIX_NONE UINT32_MAX

struct trend;

/* In the order in which healthy rows are listed. */
enum matrix_kind { MATRIX_SERVICE, MATRIX_RESOURCE, MATRIX_VIP, MATRIX_FENCING, MATRIX_KIND_COUNT };

/* A subject by its index in the cluster. That of a path or a hop is the row's key. */
struct matrix_ref {
	enum subject_kind kind;
	uint32_t at;
};

/* A row's instances and servers on one host. The worst of them has the mark, word and subject. */
struct matrix_cell {
	const char *word; /* "primary", "FAILED", "2/3"; NULL: the mark says all */
	struct matrix_ref ref;
	uint32_t column;
	enum mark mark;
	bool is_standby; /* healthy, but others get the clients */
	bool has_role; /* the word is that of a primary or a replica */
	bool is_stale;
	bool is_aside; /* the word is no state or role, so its column need not make room for it */
};

struct matrix_row {
	const char *key; /* unique within its kind */
	const char *name; /* "galera", "VIP 192.0.2.10" */
	const char *alias; /* its backend, its address or its broken member; or NULL */
	const char *service; /* that it shows under another name, or NULL */
	const char *state; /* what its cells do not show: "DOWN", "Stopped"; or NULL */
	const char *backend; /* that its clients use, or NULL */
	struct trend *trend; /* as it was last drawn, or NULL */
	int64_t rate; /* sessions per second in all HAProxy instances; -1: unknown */
	struct matrix_ref ref;
	uint32_t first_cell;
	uint32_t cell_count;
	enum matrix_kind kind;
	enum mark mark;
	enum service_health health; /* of its service */
	bool was_hit; /* as in struct live_state */
	uint8_t urgency; /* 0: neither it nor a cell needs attention */
	bool is_cause; /* of an open incident */
	bool is_stale;
};

struct matrix_column {
	const char *name;
	const char *brief; /* for a narrow grid; only that of the other hosts differs */
	const char *state; /* "UNCLEAN", "standby"; NULL: online */
	uint32_t node; /* index into cluster.nodes; MATRIX_NONE: the hosts that are no nodes */
	enum mark mark;
	uint8_t urgency;
	bool is_dc;
	bool is_away; /* offline or lost */
	bool is_stale;
};

/* What the rows show of the last half hour. */
enum matrix_past {
	MATRIX_PAST_NONE, /* nothing is kept */
	MATRIX_PAST_RUNS, /* where the resources ran */
	MATRIX_PAST_SESSIONS, /* the backends' requests and errors */
	MATRIX_PAST_RESPONSES, /* also their latency, which only HTTP has */
};

struct matrix_tally {
	uint32_t rows[MATRIX_KIND_COUNT];
	uint32_t marks[MARK_COUNT];
	uint32_t failing; /* services */
};

/* What a matrix was built from. Never dereferenced. */
struct matrix_origin {
	const void *snapshot;
	const void *cluster;
	const void *problems;
	const void *day;
	uint64_t seq;
	int64_t judged_ms; /* later problems can get the address of earlier ones */
	bool is_pacemaker_late;
	bool is_corosync_late;
	bool is_haproxy_late;
};

/* Zero-initialize. It owns its texts. */
struct matrix {
	struct matrix_origin origin;
	uint64_t builds;
	struct arena *arena;
	struct matrix_column *columns;
	size_t column_count;
	const char *nodes; /* "2/3 online"; NULL without Pacemaker's nodes */
	struct matrix_row *rows;
	size_t row_count;
	struct vec cells; /* struct matrix_cell, row by row; an empty one is omitted */
	/* Indices: the causes, the services that they have hit, and then the rest by kind. A row moves up
	 * when an incident reaches it, and back only when that incident has ended. */
	const uint32_t *rows_listed;
	const uint32_t
		*rows_ranked; /* the same with the most urgent first, if one would be folded */
	const uint32_t *columns_ranked;
	size_t urgent_rows;
	size_t urgent_end; /* no urgent row is listed from here on */
	struct matrix_tally tally;
	enum matrix_past past;
	int word_width; /* of the widest state or role in a cell */
	int aside_width; /* the same for the other words */
};

/* Rebuilds it if the cluster was joined or judged again, or a layer has become stale. Without a
 * cluster, it is empty; `wc` may be NULL. */
void matrix_update(struct matrix *matrix, const struct world_cluster *wc, int64_t now_ms);
void matrix_done(struct matrix *matrix);

static inline struct matrix_cell *matrix_cells(const struct matrix *matrix,
					       const struct matrix_row *row)
{
	return row->cell_count == 0 ? NULL
				    : (struct matrix_cell *)matrix->cells.items + row->first_cell;
}

/* The row's name where its alias has no room. A failing service has the name that the card uses. */
static inline const char *matrix_short_name(const struct matrix_row *row)
{
	return row->service != NULL && row->health != HEALTH_OK ? row->service : row->name;
}

/* NULL if the row has nothing in this column. */
const struct matrix_cell *matrix_cell_at(const struct matrix *matrix, const struct matrix_row *row,
					 uint32_t column);

/* The subject of a cell, or of its row if it is empty or `column` is MATRIX_NONE. For a `row` of
 * MATRIX_NONE, it is the column's node. The matrix must be up to date. */
struct subject matrix_subject(const struct matrix *matrix, const struct world_cluster *wc,
			      uint32_t row, uint32_t column);
