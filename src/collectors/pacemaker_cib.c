/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects Pacemaker's status from a saved CIB, without any of Pacemaker's tools. */

#include "collectors/pacemaker_cib.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "collectors/source.h"
#include "model/pacemaker.h"
#include "model/simulated.h"
#include "model/tri.h"
#include "parsers/cib_status/cib_status.h"

/* A sandbox knows which nodes were fenced in it. A CIB does not contain that. */
static void pacemaker_cib_add_fencing(struct pacemaker *model, const struct fenced *fenced,
				      struct arena *arena)
{
	if (fenced == NULL) {
		model->fencing_unavailable = TRI_TRUE;
		return;
	}
	struct pcmk_fencing *all = arena_array(arena, fenced->count, sizeof(*all));
	for (size_t i = 0; i < fenced->count; i++) {
		const struct fenced_node *node = &fenced->nodes[i];
		const char *text = CLOCK_RFC3339(node->ms);
		all[i] = (struct pcmk_fencing){
			.target = arena_strdup(arena, node->node),
			.action = arena_strdup(arena, node->action),
			.status = "success",
			.client = "the scheduler",
			.completed = { .ms = node->ms, .text = arena_strdup(arena, text) },
		};
		all[i].outcome = pacemaker_fencing_classify(all[i].status, all[i].action, NULL);
	}
	model->fencing = all;
	model->fencing_count = fenced->count;
}

static void pacemaker_cib_add_notes(struct section *section,
				    const struct cib_status_verdict *verdict)
{
	struct arena *arena = section->arena;
	const char **notes = arena_array(arena, 4, sizeof(*notes));
	size_t count = 0;
	if (section->data.pacemaker->fencing_unavailable == TRI_TRUE)
		notes[count++] = "a CIB does not contain the fencing history";
	if (verdict->has_no_status)
		notes[count++] = section->why_empty =
			"the CIB has no node status: only the configuration is available";
	else if (verdict->is_unknown_schema)
		notes[count++] = "the CIB is from a newer Pacemaker than this holter supports: "
				 "states are unknown";
	else if (verdict->doubtful > 0)
		notes[count++] = arena_printf(
			arena,
			"the CIB alone does not determine the state of %zu nodes and resources",
			verdict->doubtful);
	if (verdict->has_doubtful_bans)
		notes[count++] = "the CIB alone does not determine which date-based location "
				 "constraints apply now";
	if (verdict->repaired > 0)
		notes[count++] = arena_printf(
			arena, "the CIB has %zu character%s not allowed in XML; it was read anyway",
			verdict->repaired, text_plural(verdict->repaired));
	section->notes = notes;
	section->note_count = count;
}

struct section *pacemaker_cib_end(struct cib_status *status, const struct source *source,
				  struct error *err)
{
	struct cib_status_verdict verdict;
	struct arena *arena = arena_new();
	struct pacemaker *model = cib_status_end(status, CLOCK_UNKNOWN, arena, &verdict, err);
	if (model == NULL) {
		error_prefix(err, "the file");
		arena_free(arena);
		return NULL;
	}
	/* A configuration does not show running resources: without a status, no node or resource is judged. */
	if (verdict.has_no_status) {
		model->node_count = 0;
		model->resource_count = 0;
		model->ban_count = 0;
		model->ticket_count = 0;
		model->summary.quorate = TRI_UNKNOWN;
		model->summary.dc_present = TRI_UNKNOWN;
		model->summary.dc = NULL;
	}
	pacemaker_cib_add_fencing(model, source->fenced, arena);
	struct section *section = section_new(SECTION_PACEMAKER, arena);
	section->data.pacemaker = model;
	memcpy(section->version, verdict.version, sizeof(section->version));
	pacemaker_cib_add_notes(section, &verdict);
	return section;
}
