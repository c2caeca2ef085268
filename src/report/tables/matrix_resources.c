/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds a matrix row for each top-level Pacemaker resource, and one for all fence devices. */

#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "diagnosis/path/vip_uses.h"
#include "model/placement/placement.h"
#include "report/tables/datastore_status.h"
#include "report/tables/matrix_builder.h"
#include "report/tables/words.h"

static struct matrix_ref matrix_resources_ref(size_t resource)
{
	return (struct matrix_ref){ SUBJECT_RESOURCE, (uint32_t)resource };
}

/* "galera" for "galera-bundle" and "galera-clone". */
static const char *matrix_resources_name(const struct matrix_builder *b,
					 const struct pcmk_resource *r)
{
	const char *suffix = pcmk_is_leaf(r) ? NULL : strrchr(r->id, '-');
	if (suffix == NULL || suffix == r->id || r->kind == PCMK_GROUP ||
	    !text_is_choice("clone|bundle|master", suffix + 1))
		return r->id;
	return arena_strndup(b->scratch, r->id, (size_t)(suffix - r->id));
}

/* What a leaf is if it does not simply run; else NULL. */
static const char *matrix_resources_state(const struct cluster *c,
					  const struct cluster_resource *leaf)
{
	const struct pcmk_resource *r = leaf->pcmk;
	if (r->failed == TRI_TRUE)
		return "FAILED";
	if (r->blocked == TRI_TRUE)
		return "blocked";
	if (leaf->last_known)
		return leaf->is_lost && !cluster_lacks_quorum(c) ? "lost" : "unknown";
	if (r->orphaned == TRI_TRUE)
		return "ORPHANED";
	if (r->role >= PCMK_ROLE_STARTING || r->role == PCMK_ROLE_STOPPED)
		return pcmk_role_name(r->role);
	if (r->node_count > 1)
		return "duplicate";
	if (r->managed == TRI_FALSE)
		return "unmanaged";
	return NULL;
}

static struct matrix_cell matrix_resources_describe(const struct matrix_builder *b, size_t leaf)
{
	const struct cluster_resource *resource = &b->cluster->resources[leaf];
	/* Searching the problems takes long, and none is about the parts of a healthy row. */
	struct matrix_cell cell = { .word = matrix_resources_state(b->cluster, resource),
				    .ref = matrix_resources_ref(leaf),
				    .mark = b->row->mark == MARK_OK
						    ? resource_mark(b->cluster, leaf)
						    : words_resource_mark(b->wc, leaf) };
	if (cell.word != NULL)
		return cell;
	if (b->must_stop) {
		cell.word = "must stop";
		cell.mark = MAX(cell.mark, MARK_WARNING);
		return cell;
	}
	cell.is_standby = resource->pcmk->role == PCMK_ROLE_UNPROMOTED;
	cell.has_role = cell.is_standby || resource->pcmk->role == PCMK_ROLE_PROMOTED;
	if (cell.has_role)
		cell.word = cell.is_standby ? "replica" : "primary";
	else if (cell.mark != MARK_OK && resource->fail_count_count > 0)
		cell.word = "has failed";
	return cell;
}

/* Adds a primitive, a group, an instance of a clone or a replica. Returns whether it is on a node. */
static bool matrix_resources_add_unit(struct matrix_builder *b, size_t unit, size_t end)
{
	const struct cluster *c = b->cluster;
	const enum pcmk_kind kind = c->resources[unit].pcmk->kind;
	uint32_t column = MATRIX_NONE;
	size_t stopped = CLUSTER_NONE;
	for (size_t i = unit; i < end; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		if (!pcmk_is_leaf(r))
			continue;
		if (r->node_count == 0) {
			stopped = MIN(stopped, i);
			continue;
		}
		struct matrix_cell cell = matrix_resources_describe(b, i);
		if (kind == PCMK_GROUP && cell.mark == MARK_OK)
			cell.ref = matrix_resources_ref(unit);
		for (uint32_t n = 0; n < r->node_count; n++) {
			cell.column = matrix_column_of(b, map_get(&c->names, r->nodes[n]));
			struct matrix_cell *known = matrix_find_cell(b, cell.column);
			/* A replica's workload has the role, and comes after its address. */
			if (known != NULL && kind == PCMK_REPLICA && !c->resources[i].is_support &&
			    known->mark == MARK_OK)
				known->mark = MARK_NONE;
			matrix_put(b, cell);
			if (cell.column != MATRIX_NONE)
				column = cell.column;
		}
	}
	if (stopped != CLUSTER_NONE && column != MATRIX_NONE) {
		struct matrix_cell cell = matrix_resources_describe(b, stopped);
		cell.column = column;
		if (cell.mark == MARK_OFF && b->row->mark >= MARK_WARNING)
			cell.mark = MARK_WARNING;
		matrix_put(b, cell);
	}
	return column != MATRIX_NONE;
}

/* A stopped instance is on no node. It gets a cell where it belongs, if that is certain: first on
 * the nodes that are away, which have lost their history. */
static void matrix_resources_add_missing(struct matrix_builder *b, size_t top, size_t missing)
{
	const struct cluster *c = b->cluster;
	const struct matrix *m = b->matrix;
	bool *homes = arena_array(b->scratch, c->node_count, sizeof(*homes));
	placement_find_homes(c, top, homes);
	for (int is_away = 1; is_away >= 0; is_away--) {
		struct vec empty = { 0 };
		for (uint32_t i = 0; m->columns[i].node != MATRIX_NONE; i++) {
			const struct matrix_column *column = &m->columns[i];
			if (column->is_away == is_away && matrix_find_cell(b, i) == NULL &&
			    (homes[column->node] ||
			     (is_away && node_is_member(&c->nodes[column->node]))))
				VEC_PUSH(&empty, uint32_t, i);
		}
		const bool is_fault = is_away || b->row->mark >= MARK_WARNING;
		VEC_FOREACH (const uint32_t, column, &empty) {
			const bool is_planned = !is_away && m->columns[*column].state != NULL;
			const struct matrix_cell cell = {
				.word = pcmk_role_name(PCMK_ROLE_STOPPED),
				.ref = matrix_resources_ref(top),
				.column = *column,
				.mark = is_fault && !is_planned ? MARK_WARNING : MARK_OFF,
			};
			if (empty.count <= missing)
				matrix_put(b, cell);
		}
		missing -= MIN(missing, empty.count);
		vec_done(&empty);
	}
}

static void matrix_resources_add_instances(struct matrix_builder *b, size_t top)
{
	const struct cluster *c = b->cluster;
	const enum pcmk_kind kind = c->resources[top].pcmk->kind;
	const size_t end = resource_end(c, top);
	size_t missing = 0;
	if (!pacemaker_has_instances(kind)) {
		matrix_resources_add_unit(b, top, end);
		return;
	}
	for (size_t unit = top + 1, next; unit < end; unit = next) {
		next = resource_end(c, unit);
		if (!matrix_resources_add_unit(b, unit, next))
			missing += !c->resources[unit].is_support &&
				   !pcmk_is_spare(c->pacemaker, unit);
	}
	if (missing > 0 && b->row->cell_count > 0 && b->row->kind != MATRIX_FENCING)
		matrix_resources_add_missing(b, top, missing);
}

/* A resource that runs nowhere is shown where it has failed, which is where a cleanup helps. */
static void matrix_resources_add_failures(struct matrix_builder *b, size_t top)
{
	const struct cluster *c = b->cluster;
	const size_t end = resource_end(c, top);
	for (size_t i = top; i < end; i++) {
		for (uint32_t k = 0; k < c->resources[i].fail_count_count; k++) {
			const char *node = c->resources[i].fail_counts[k]->node;
			matrix_put(b, (struct matrix_cell){ .word = "has failed",
							    .ref = matrix_resources_ref(i),
							    .column = matrix_column_of(
								    b, map_get(&c->names, node)),
							    .mark = b->row->mark });
		}
	}
}

/* `member` may be NULL. */
static const char *matrix_resources_copy_word(const struct matrix_builder *b,
					      const struct application *a,
					      const struct application_node *part,
					      const struct datastore_list_member *member)
{
	struct datastore_status reported = { .mark = MARK_NONE };
	if (member != NULL)
		reported = datastore_status_of_member(b->wc, member);
	if (reported.mark >= MARK_WARNING)
		return reported.state;
	if (part->out_of_sync)
		return "not synced";
	if (part->role == APPLICATION_MEMBER)
		return a->agent == AGENT_GALERA && reported.mark == MARK_OK ? "synced" : NULL;
	if (part->role == APPLICATION_SECONDARY && a->agent != AGENT_HANA && a->agent != AGENT_DRBD)
		return "replica";
	return application_role_word(part->role);
}

static struct matrix_cell *matrix_resources_find_copy(struct matrix_builder *b,
						      const struct application_node *part)
{
	return matrix_find_cell(b, matrix_column_of(b, map_get(&b->cluster->names, part->node)));
}

/* A fault that is inferred for the whole application is in each of its copies. */
static void matrix_resources_spread_fault(struct matrix_builder *b, const struct application *a,
					  enum mark mark)
{
	for (size_t i = 0; i < a->part_count; i++) {
		struct matrix_cell *cell = matrix_resources_find_copy(b, &a->nodes[a->parts[i]]);
		if (cell == NULL || cell->mark != MARK_OK)
			continue;
		cell->mark = mark;
		cell->word = words_application_state(b->wc, a);
	}
}

/* The agent and the server itself know more about a copy than Pacemaker's role says. */
static void matrix_resources_add_application(struct matrix_builder *b, const struct application *a)
{
	const struct cluster *c = b->cluster;
	for (size_t i = 0; i < a->part_count; i++) {
		const struct application_node *part = &a->nodes[a->parts[i]];
		struct matrix_cell *cell = matrix_resources_find_copy(b, part);
		if (cell == NULL || cell->mark != MARK_OK)
			continue;
		const struct datastore_list_member *member = datastore_list_find(c, a, part->node);
		const enum mark mark = datastore_status_part_mark(b->wc, part, member);
		cell->mark = mark > MARK_OFF ? mark : MARK_OK;
		cell->word = matrix_resources_copy_word(b, a, part, member);
		cell->is_standby = part->role == APPLICATION_SECONDARY;
		cell->has_role = cell->is_standby || part->role == APPLICATION_PRIMARY;
	}
	const enum mark mark = words_application_mark(b->wc, a);
	if (mark < MARK_UNKNOWN)
		return;
	b->row->mark = MAX(b->row->mark, mark);
	if (words_application_fault(b->wc, a) != NULL &&
	    matrix_worst_cell(b->matrix, b->row) < MARK_UNKNOWN)
		matrix_resources_spread_fault(b, a, mark);
	/* The cells show how it is degraded. */
	if (b->row->state == NULL &&
	    (mark == MARK_CRITICAL || matrix_worst_cell(b->matrix, b->row) < MARK_UNKNOWN))
		b->row->state = words_application_state(b->wc, a);
}

/* A group's row names the member that has broken it. */
static void matrix_resources_name_member(struct matrix_builder *b)
{
	const struct matrix_cell *cells = matrix_cells(b->matrix, b->row);
	for (uint32_t i = 0; i < b->row->cell_count; i++) {
		const struct cluster_resource *member = &b->cluster->resources[cells[i].ref.at];
		const struct pcmk_resource *r = member->pcmk;
		if (pcmk_is_leaf(r) && !member->last_known &&
		    (r->failed == TRI_TRUE || r->blocked == TRI_TRUE || r->node_count == 0))
			b->row->alias = arena_strdup(b->matrix->arena, r->id);
	}
}

static const char *matrix_resources_find_address(const struct matrix_builder *b, size_t top)
{
	const enum pcmk_kind kind = b->cluster->resources[top].pcmk->kind;
	if (b->cluster->vip_count == 0 || (kind != PCMK_PRIMITIVE && kind != PCMK_GROUP))
		return NULL;
	const size_t end = resource_end(b->cluster, top);
	const char *address = NULL;
	for (size_t i = top; i < end && address == NULL; i++)
		address = vip_uses_address(b->path, i);
	return address;
}

static void matrix_resources_begin_row(struct matrix_builder *b, size_t top, const char *address)
{
	const struct pcmk_resource *r = b->cluster->resources[top].pcmk;
	const bool is_vip = pcmk_is_leaf(r) && (address != NULL || cib_is_address_agent(r->agent));
	const bool is_named_so = address != NULL && strstr(r->id, address) != NULL;
	const char *name = matrix_resources_name(b, r);
	if (is_vip)
		name = arena_printf(b->scratch, "VIP %s", is_named_so ? address : r->id);
	struct matrix_row *row =
		matrix_begin_row(b, is_vip ? MATRIX_VIP : MATRIX_RESOURCE, r->id, name);
	row->ref = matrix_resources_ref(top);
	row->mark = words_resource_mark(b->wc, top);
	matrix_note_cause(b, ENTITY_RESOURCE, r->id);
	if (address != NULL && !is_named_so)
		row->alias = arena_strdup(b->matrix->arena, address);
}

/* `peers` leads to the next top-level resource of the same id; it may be NULL. */
static void matrix_resources_add_row(struct matrix_builder *b, size_t top, const uint32_t *peers)
{
	const struct cluster *c = b->cluster;
	const char *address = matrix_resources_find_address(b, top);
	matrix_resources_begin_row(b, top, address);
	struct matrix_row *row = b->row;
	matrix_resources_add_instances(b, top);
	for (size_t i = top; peers != NULL && (i = peers[i]) != 0;) {
		row->mark = MAX(row->mark, words_resource_mark(b->wc, i));
		matrix_resources_add_instances(b, i);
	}
	if (row->cell_count == 0) {
		const bool is_disabled = pcmk_is_kept_stopped(c->pacemaker, top) ||
					 c->resources[top].pcmk->disabled == TRI_TRUE;
		row->state = is_disabled ? "disabled" : pcmk_role_name(PCMK_ROLE_STOPPED);
		if (row->mark >= MARK_WARNING)
			matrix_resources_add_failures(b, top);
	}
	if (c->resources[top].pcmk->kind == PCMK_GROUP)
		matrix_resources_name_member(b);
	if (c->resources[top].application != 0)
		matrix_resources_add_application(
			b, &c->applications[c->resources[top].application - 1]);
	if (address != NULL)
		matrix_entries_join_vip(b, address);
	if (b->matrix->origin.is_pacemaker_late)
		matrix_mark_stale(b);
	if (top == b->balancer)
		matrix_entries_join_haproxy(b);
	matrix_services_join(b, top);
}

static void matrix_resources_add_fencing(struct matrix_builder *b, const uint32_t *devices,
					 size_t count)
{
	struct matrix_row *row = matrix_begin_row(b, MATRIX_FENCING, "fencing", "fence devices");
	size_t stopped = 0;
	row->mark = MARK_NONE;
	for (size_t i = 0; i < count; i++) {
		const enum mark mark = words_resource_mark(b->wc, devices[i]);
		if (mark > row->mark) {
			row->mark = mark;
			row->ref = matrix_resources_ref(devices[i]);
		}
		matrix_resources_add_instances(b, devices[i]);
		stopped += resource_sum(b->cluster, devices[i]).running == 0;
	}
	if (stopped > 0)
		row->state = arena_printf(b->matrix->arena, "%zu stopped", stopped);
	if (b->matrix->origin.is_pacemaker_late)
		matrix_mark_stale(b);
}

/* Hands what belongs in the row of `from` to that of `to`. A backend gets its own row. */
static void matrix_resources_hand_over(struct matrix_builder *b, size_t from, size_t to)
{
	b->backends[from] = MATRIX_NONE;
	if (b->services[to] == 0)
		b->services[to] = b->services[from];
	if (b->balancer == from)
		b->balancer = to;
}

/* A status that is grouped by node has a clone's instances as top-level resources. If some are
 * stopped, it has the whole clone too: the first instance then leads to MATRIX_NONE. */
static const uint32_t *matrix_resources_link_peers(struct matrix_builder *b)
{
	const struct cluster *c = b->cluster;
	if (c->pacemaker->grouped_by_node != TRI_TRUE)
		return NULL;
	uint32_t *peers = arena_array(b->scratch, c->resource_count, sizeof(*peers));
	for (size_t i = c->resource_count; i-- > 0;) {
		const size_t head = c->resources[i].head;
		if (head == i || c->resources[head].pcmk->parent >= 0 || peers[head] == MATRIX_NONE)
			continue;
		if (c->resources[i].pcmk->parent >= 0) {
			peers[head] = MATRIX_NONE;
			matrix_resources_hand_over(b, head, matrix_top_resource(c, i));
			continue;
		}
		peers[i] = peers[head];
		peers[head] = (uint32_t)i;
	}
	return peers;
}

void matrix_resources_add(struct matrix_builder *b)
{
	const struct cluster *c = b->cluster;
	if (c->pacemaker == NULL)
		return;
	b->must_stop = words_resources_must_stop(c);
	const uint32_t *peers = matrix_resources_link_peers(b);
	struct vec devices = { 0 };
	for (size_t top = 0, end; top < c->resource_count; top = end) {
		const struct pcmk_resource *r = c->resources[top].pcmk;
		const size_t head = c->resources[top].head;
		end = resource_end(c, top);
		const bool is_repeated = peers != NULL && c->resources[head].pcmk->parent < 0 &&
					 (head != top || peers[top] == MATRIX_NONE);
		if (r->id == NULL || is_repeated)
			continue;
		if (pacemaker_is_fence_device(c->resources[end - 1].pcmk) &&
		    (r->kind != PCMK_GROUP ||
		     pacemaker_is_fence_device(c->resources[MIN(top + 1, end - 1)].pcmk)))
			VEC_PUSH(&devices, uint32_t, (uint32_t)top);
		else
			matrix_resources_add_row(b, top, peers);
	}
	if (devices.count > 1) {
		matrix_resources_add_fencing(b, devices.items, devices.count);
	} else if (devices.count == 1) {
		matrix_resources_add_row(b, *(const uint32_t *)devices.items, peers);
		b->row->kind = MATRIX_FENCING;
	}
	vec_done(&devices);
}
