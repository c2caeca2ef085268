/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each node says of the cluster itself. A value that another node contradicts stands out. */

#include <string.h>

#include "base/attr.h"
#include "model/opinion.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

enum aspect { MEMBERS, QUORUM, DC, VERSION };

static size_t count(const struct world_cluster *wc)
{
	return wc->cluster == NULL ? 0 : wc->snapshot->opinion_count;
}

static const struct snapshot_source *opinion_at(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	return &wc->snapshot->opinions[row];
}

/* NULL where the node has not been heard. */
static const struct opinion *said(const struct world_cluster *wc, size_t row)
{
	const struct snapshot_source *source = opinion_at(wc, row);
	return source->section == NULL ? NULL : source->section->data.opinion;
}

static const char *words(const struct world_cluster *wc, const struct opinion *opinion,
			 enum aspect aspect, char *scratch)
{
	switch (aspect) {
	case MEMBERS: return opinion_members(wc->cluster, opinion, scratch, SCRATCH_SIZE);
	case QUORUM: return opinion_quorum(opinion);
	case DC: return opinion_dc(wc->cluster, opinion);
	case VERSION:
	default: return opinion_version(opinion, scratch, SCRATCH_SIZE);
	}
}

static bool is_current(const struct snapshot_source *source)
{
	return source->section != NULL && source->status.state == FETCH_OK;
}

/* Whether another node that answers now says something else. */
static bool is_contradicted(const struct world_cluster *wc, size_t row, enum aspect aspect)
{
	char own_text[SCRATCH_SIZE];
	char other_text[SCRATCH_SIZE];
	if (!is_current(opinion_at(wc, row)))
		return false;
	const char *own = words(wc, said(wc, row), aspect, own_text);
	for (size_t i = 0; i < count(wc) && own != NULL; i++) {
		if (!is_current(opinion_at(wc, i)))
			continue;
		const char *other = words(wc, said(wc, i), aspect, other_text);
		if (other != NULL && strcmp(own, other) != 0)
			return true;
	}
	return false;
}

static const char *key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	return opinion_at(wc, row)->name;
}

static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct snapshot_source *source = opinion_at(wc, row);
	if (source->status.state == FETCH_NEVER)
		return MARK_BUSY;
	if (!is_current(source))
		return MARK_UNKNOWN;
	for (enum aspect aspect = MEMBERS; aspect <= VERSION; aspect++) {
		if (is_contradicted(wc, row, aspect))
			return MARK_WARNING;
	}
	const struct opinion *opinion = source->section->data.opinion;
	bool whole = opinion->pacemaker_error == NULL && opinion->corosync_error == NULL;
	return whole ? MARK_OK : MARK_OFF;
}

static struct field cell_of(const struct world_cluster *wc, size_t row, enum aspect aspect,
			    char *scratch)
{
	const struct opinion *opinion = said(wc, row);
	if (opinion == NULL)
		return cell_none();
	const char *text = words(wc, opinion, aspect, scratch);
	return cell_text_as(text,
			    is_contradicted(wc, row, aspect) ? SEVERITY_WARNING : SEVERITY_OK);
}

CELL_IS(get_name, cell_text(opinion_at(wc, row)->name))
CELL_IS(get_quorum, cell_of(wc, row, QUORUM, scratch))
CELL_IS(get_dc, cell_of(wc, row, DC, scratch))
CELL_IS(get_version, cell_of(wc, row, VERSION, scratch))
CELL_IS(get_members, cell_of(wc, row, MEMBERS, scratch))

/* What a source that answers in time says is of now: its age would only tick. */
CELL(get_age)
{
	const struct fetch_status *status = &opinion_at(wc, row)->status;
	return status->state == FETCH_OK
		       ? cell_text("now")
		       : cell_number(FIELD_DURATION, fetch_age_ms(status, now_ms));
}

/* Why it said nothing, or only half. */
CELL(get_reason)
{
	const struct snapshot_source *source = opinion_at(wc, row);
	const struct opinion *opinion = said(wc, row);
	if (source->status.reason[0] != '\0')
		return cell_text(source->status.reason);
	scratch[0] = '\0';
	if (opinion != NULL && opinion->corosync_error != NULL)
		cell_append(scratch, SCRATCH_SIZE, "", opinion->corosync_error);
	if (opinion != NULL && opinion->pacemaker_error != NULL)
		cell_append(scratch, SCRATCH_SIZE, scratch[0] == '\0' ? "" : "; ",
			    opinion->pacemaker_error);
	return cell_text(scratch);
}

static const struct column columns[] = {
	{ "name", "REPORTED BY", 11, 30, 1, 1, ALIGN_LEFT, get_name, "NODE SAYS" },
	{ "quorum", "QUORUM", 9, 9, 0, 1, ALIGN_LEFT, get_quorum, NULL },
	{ "dc", "DC", 5, 30, 1, 1, ALIGN_LEFT, get_dc, NULL },
	{ "version", "CIB", 5, 12, 0, 3, ALIGN_LEFT, get_version, NULL },
	{ "members", "MEMBERS", 12, 60, 2, 2, ALIGN_LIST, get_members, NULL },
	{ "age", "AGE", 4, 10, 0, 4, ALIGN_RIGHT, get_age, NULL },
	{ "reason", "REASON", 12, 0, 3, 2, ALIGN_PROSE, get_reason, NULL },
};

const struct table opinions_table = {
	.name = "opinions",
	.title = "Status by node",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.mark = mark,
};
