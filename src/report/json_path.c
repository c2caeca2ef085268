/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The service path in the JSON snapshot. */

#include "diagnosis/path/graph.h"
#include "model/tri.h"
#include "report/json_elements.h"

static void json_path_emit_index(struct emitter *e, const char *key, uint32_t hop)
{
	emit_number(e, key, hop == PATH_NONE ? -1 : (int64_t)hop);
}

static void json_path_emit_hop(struct emitter *e, const struct path *path, uint32_t index)
{
	const struct hop *hop = path_hop(path, index);
	emit_text(e, "kind", path_kind_word(hop->kind));
	emit_text(e, "name", hop->name);
	emit_text(e, "node", path_node_name(path, index));
	emit_text(e, "state", path_state_word(hop->state));
	emit_text(e, "fault", path_fault_word(hop->fault));
	json_path_emit_index(e, "cause",
			     hop->state == HOP_OK ? PATH_NONE : path_root_cause(path, index));
	emit_truth(e, "probable", tri_of(hop->probable));
	emit_open(e, "needs", '[', true);
	PATH_FOREACH_LINK (link, path, index) {
		emit_open(e, NULL, '{', true);
		json_path_emit_index(e, "hop", link->to);
		emit_text(e, "how", path_link_word(link->kind));
		emit_truth(e, "inferred", tri_of(link->inferred));
		emit_close(e);
	}
	emit_close(e);
}

void json_path_emit(struct emitter *e, const struct path *path)
{
	const size_t count = path == NULL ? 0 : path->hops.count - path->hops.aside;
	for (size_t i = json_list(e, "path"); json_next(e, &i, count) && path != NULL;)
		json_path_emit_hop(e, path, (uint32_t)i);
}
