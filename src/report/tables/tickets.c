/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

ROWS(ticket_at, struct pcmk_ticket, table_pacemaker(wc), tickets, ticket_count)

static const char *key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	const struct pcmk_ticket *ticket = ticket_at(wc, row);
	return text_or(ticket->id, "");
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct pcmk_ticket *ticket = ticket_at(wc, row);
	if (ticket->status == NULL)
		return MARK_UNKNOWN;
	if (strcmp(ticket->status, "granted") != 0 || ticket->standby == TRI_TRUE)
		return MARK_WARNING;
	return MARK_OK;
}

CELL_IS(get_id, cell_text(ticket_at(wc, row)->id))
CELL_IS(get_status, cell_text_as(ticket_at(wc, row)->status, mark_severity(mark(wc, row))))
CELL_IS(get_standby, cell_truth(ticket_at(wc, row)->standby, "standby", "no"))
CELL_IS(get_granted, cell_age_or_stamp(&ticket_at(wc, row)->last_granted, now_ms, scratch))

static const struct column columns[] = {
	{ "id", "TICKET", 8, 40, 3, 1, ALIGN_LEFT, get_id, NULL },
	{ "status", "STATUS", 8, 12, 0, 1, ALIGN_LEFT, get_status, NULL },
	{ "standby", "STANDBY", 7, 7, 0, 2, ALIGN_LEFT, get_standby, NULL },
	{ "last_granted", "LAST GRANTED", 12, 25, 0, 3, ALIGN_RIGHT, get_granted, NULL },
};

const struct table tickets_table = {
	.name = "tickets",
	.title = "Tickets",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_TICKET,
	.mark = mark,
	.layer = LAYER_PACEMAKER,
};
