/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Negative location scores: where a resource may not run. */

#include <stdio.h>

#include "base/attr.h"
#include "base/text.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

ROWS(ban_at, struct pcmk_ban, table_pacemaker(wc), bans, ban_count)

static const char *key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct pcmk_ban *ban = ban_at(wc, row);
	/* One rule gives a ban for each node that it matches, all with its id. */
	snprintf(scratch, SCRATCH_SIZE, "%s %s", text_or(ban->id, ""), text_or(ban->node, ""));
	return scratch;
}

/* What crm_resource --ban leaves is a left-over until cleared; the rest is configuration. */
static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct pcmk_ban *ban = ban_at(wc, row);
	return text_has_prefix(ban->id, "cli-ban-") ? MARK_WARNING : MARK_OFF;
}

CELL_IS(get_resource, cell_text(ban_at(wc, row)->resource))
CELL_IS(get_node, cell_text(ban_at(wc, row)->node))
CELL_IS(get_score, cell_score(ban_at(wc, row)->score))
CELL_IS(get_role, cell_truth(ban_at(wc, row)->promoted_only, "Promoted only", "any"))
CELL_IS(get_id, cell_text(ban_at(wc, row)->id))

static const struct column columns[] = {
	{ "resource", "RESOURCE", 12, 40, 3, 1, ALIGN_LEFT, get_resource, NULL },
	{ "node", "BANNED FROM", 11, 30, 2, 1, ALIGN_LEFT, get_node, "NOT ON" },
	{ "score", "SCORE", 9, 10, 0, 2, ALIGN_RIGHT, get_score, NULL },
	{ "role", "ROLE", 4, 13, 0, 3, ALIGN_LEFT, get_role, NULL },
	{ "id", "CONSTRAINT", 12, 60, 3, 2, ALIGN_LEFT, get_id, NULL },
};

const struct table bans_table = {
	.name = "bans",
	.title = "Bans",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_BAN,
	.mark = mark,
	.layer = LAYER_PACEMAKER,
};
