/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds the matrix rows for VIPs and HAProxy, whether Pacemaker runs them or not. */

#include <inttypes.h>
#include <sys/param.h>

#include "base/text.h"
#include "diagnosis/path/vip_uses.h"
#include "model/network/network.h"
#include "model/visibility.h"
#include "report/tables/matrix_builder.h"
#include "report/tables/table.h"

#define USES_WIDTH 16 /* of what a VIP serves */

void matrix_entries_prepare(struct matrix_builder *b)
{
	if (b->path == NULL)
		return;
	VEC_FOREACH (const uint32_t, vip, &b->path->vips) {
		const struct hop *hop = path_hop(b->path, *vip);
		if (hop->fault != FAULT_NONE && hop->state >= HOP_DEGRADED)
			map_add(&b->vip_hops, hop->name, *vip);
	}
}

void matrix_entries_join_vip(struct matrix_builder *b, const char *address)
{
	char uses[SCRATCH_SIZE] = "";
	struct matrix_row *row = b->row;
	struct matrix_cell *cells = matrix_cells(b->matrix, row);
	const size_t hop = map_get(&b->vip_hops, address);
	enum mark mark = MARK_NONE;
	const char *word = NULL;
	matrix_note_cause(b, ENTITY_VIP, address);
	if (hop != MAP_NONE) {
		const struct matrix_cell fault = matrix_fault_cell(b, (uint32_t)hop);
		mark = fault.mark;
		word = fault.word;
	}
	if (row->kind == MATRIX_VIP)
		vip_uses_label(b->path, address, USES_WIDTH, uses, sizeof(uses));
	row->mark = MAX(row->mark, mark);
	bool is_placed = false;
	for (uint32_t i = 0; cells != NULL && i < row->cell_count; i++) {
		if (cells[i].mark != MARK_OK || cells[i].is_standby)
			continue;
		is_placed = true;
		if (mark != MARK_NONE) {
			cells[i].mark = mark;
			cells[i].word = word;
		} else if (uses[0] != '\0') {
			cells[i].word = arena_strdup(b->matrix->arena, uses);
			cells[i].is_aside = true;
		}
	}
	if (!is_placed && row->state == NULL && mark != MARK_NONE)
		row->state = "DOWN";
}

/* Why a host could not take over a VIP, or NULL. */
static const char *matrix_entries_member_fault(const struct network_member *member)
{
	const struct network_daemon *keepalived = network_find_keepalived(member->host);
	if (member->host->facts->keepalived == PROCESS_STOPPED ||
	    (keepalived != NULL && keepalived->state > LISTENER_RUNNING))
		return "no VRRP";
	return member->vrrp != NULL && member->vrrp->state == VRRP_FAULT ? "FAULT" : NULL;
}

static void matrix_entries_add_vip(struct matrix_builder *b, const struct network_vip *vip)
{
	struct matrix_row *row = matrix_begin_row(b, MATRIX_VIP, vip->address,
						  arena_printf(b->scratch, "VIP %s", vip->address));
	row->ref.kind = SUBJECT_HOP;
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_member *member = &vip->members[i];
		const size_t node = member->host->node;
		struct matrix_cell cell = { .column = matrix_column_of(b, node), .mark = MARK_OK };
		if (node != CLUSTER_NONE)
			cell.ref = (struct matrix_ref){ SUBJECT_NODE, (uint32_t)node };
		if (member->holds && node != CLUSTER_NONE)
			row->ref = cell.ref;
		if (!member->holds) {
			const char *fault = matrix_entries_member_fault(member);
			cell.is_standby = fault == NULL;
			cell.word = text_or(fault, "backup");
			cell.mark = cell.is_standby ? MARK_OK : MARK_WARNING;
		}
		matrix_put(b, cell);
	}
	const char *holder = network_holder_name(vip);
	if (vip->holding == HOLDING_UNKNOWN) {
		row->mark = MARK_UNKNOWN;
		row->state = "UNKNOWN";
	} else if (vip->keepalived &&
		   (vip->holding == HOLDING_NONE || vip->holding == HOLDING_SEVERAL)) {
		/* One that leads to no service has no hop to say so. */
		row->mark = MARK_CRITICAL;
		row->state = vip->holding == HOLDING_NONE ? "DOWN" : "shared";
	} else if (holder != NULL && (vip->holder == NULL || vip->holder->node == CLUSTER_NONE)) {
		row->state = arena_printf(b->matrix->arena, "on %s", holder);
	}
	matrix_entries_join_vip(b, vip->address);
}

/* The sessions per second of all frontends; -1: unknown. */
static int64_t matrix_entries_sum_rate(const struct haproxy *haproxy)
{
	int64_t sum = -1;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		if (row->type == HAP_FRONTEND && row->numbers[HAP_RATE] >= 0)
			sum = MAX(sum, 0) + MIN(row->numbers[HAP_RATE], INT32_MAX);
	}
	return sum;
}

static void matrix_entries_add_instance(struct matrix_builder *b,
					const struct snapshot_source *source)
{
	const size_t node = cluster_source_node(b->cluster, source);
	const bool is_read = source->section != NULL && !visibility_is_lost(source) &&
			     !b->matrix->origin.is_haproxy_late;
	struct matrix_cell cell = { .ref = { SUBJECT_NODE, (uint32_t)node },
				    .column = matrix_column_of(b, node),
				    .mark = MARK_OK };
	const struct matrix_cell *known = matrix_find_cell(b, cell.column);
	/* Pacemaker may well run it on one node only. */
	if (!is_read && known == NULL && b->balancer != CLUSTER_NONE)
		return;
	if (!is_read) {
		cell.mark = MARK_UNKNOWN;
		cell.word = visibility_of(source) == VISIBILITY_AWAITED ? "reading" : "unreadable";
	}
	if (known == NULL || known->mark == MARK_OK)
		matrix_put(b, cell);
	struct matrix_cell *shown = matrix_find_cell(b, cell.column);
	const int64_t rate = is_read ? matrix_entries_sum_rate(source->section->data.haproxy) : -1;
	if (shown != NULL && shown->mark == MARK_OK && rate >= 0) {
		shown->word = arena_printf(b->matrix->arena, "%" PRId64 "/s", rate);
		shown->is_aside = true;
	}
}

void matrix_entries_join_haproxy(struct matrix_builder *b)
{
	const struct snapshot *snapshot = b->cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && source->status.state != FETCH_OFF)
			matrix_entries_add_instance(b, source);
	}
	for (uint32_t i = 0; b->path != NULL && i < b->path->hops.count; i++) {
		const struct hop *hop = path_hop(b->path, i);
		if (hop->kind != HOP_HAPROXY || hop->node == PATH_NONE ||
		    !path_is_observed_down(b->path, i))
			continue;
		struct matrix_cell cell = matrix_fault_cell(b, i);
		cell.ref = (struct matrix_ref){ SUBJECT_NODE, hop->node };
		cell.column = matrix_column_of(b, hop->node);
		matrix_put(b, cell);
		b->row->mark = MAX(b->row->mark, cell.mark);
	}
}

static void matrix_entries_add_haproxy(struct matrix_builder *b)
{
	struct matrix_row *row = matrix_begin_row(b, MATRIX_RESOURCE, "", "HAProxy");
	matrix_entries_join_haproxy(b);
	const struct matrix_cell *cells = matrix_cells(b->matrix, row);
	enum mark worst = MARK_NONE;
	for (uint32_t i = 0; i < row->cell_count; i++) {
		if (cells[i].mark > worst) {
			worst = cells[i].mark;
			row->ref = cells[i].ref;
		}
	}
	row->mark = MAX(row->mark, worst);
	b->matrix->row_count -= row->cell_count == 0;
}

void matrix_entries_add(struct matrix_builder *b)
{
	const struct network *network = network_of(b->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		if (network->vips[i].vip == CLUSTER_NONE)
			matrix_entries_add_vip(b, &network->vips[i]);
	}
	if (b->balancer == CLUSTER_NONE)
		matrix_entries_add_haproxy(b);
}
