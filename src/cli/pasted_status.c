/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lets `holter explain` diagnose `pcs status` or crm_mon output that was pasted with a log. */

#include "cli/pasted_status.h"

#include "base/clock.h"
#include "cli/saved_cluster.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "diagnosis/rules/problems.h"
#include "engine/replay/replay_state.h"
#include "history/archives/pasted.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "model/world.h"
#include "report/sheet.h"
#include "report/text_sections.h"

/* The status of 20,000 resources is shorter. */
#define TEXT_MAX ((size_t)16 * 1024 * 1024)

bool pasted_status_line(struct pasted_status *status, const char *line, size_t len)
{
	bool was_inside = status->entries.is_inside;
	enum status_entry_kind kind = status_text_entries_line(&status->entries, line, len);
	bool belongs = kind != ENTRY_NONE;
	/* The line after a status shows where it ends. */
	if ((belongs || was_inside) && status->text.len < TEXT_MAX) {
		bytes_append(&status->text, line, len);
		bytes_append(&status->text, "\n", 1);
	}
	return was_inside && belongs && kind != ENTRY_UNKNOWN;
}

/* False if the snapshot has no status. */
static bool pasted_status_print_problems(struct snapshot *snapshot, int64_t now_ms,
					 struct sheet *sheet)
{
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	const bool has_status = cluster->pacemaker != NULL;
	struct problems *problems = problems_judge(cluster, NULL, now_ms, NULL);
	const struct world_cluster wc = {
		.name = "status", .snapshot = snapshot, .cluster = cluster, .problems = problems
	};
	if (has_status)
		text_problems(sheet, &wc, now_ms);
	problems_free(problems);
	cluster_free(cluster);
	return has_status;
}

bool pasted_status_print_saved(struct saved_history *saved, struct sheet *sheet)
{
	const int64_t at_ms = saved_cluster_last_ms(saved);
	struct replay_state *state = replay_state_new(saved, NULL);
	replay_state_go_to(state, at_ms);
	replay_state_read(state);
	struct snapshot *snapshot = replay_state_snapshot(state, 1);
	bool has_status = pasted_status_print_problems(
		snapshot, at_ms == CLOCK_UNKNOWN ? clock_wall_ms() : at_ms, sheet);
	snapshot_unref(snapshot);
	replay_state_free(state);
	return has_status;
}

/* Takes over the reference to `section`. */
static void pasted_status_judge(struct section *section, struct sheet *sheet)
{
	const int64_t now_ms = clock_wall_ms();
	struct snapshot *snapshot = snapshot_new(1);
	snapshot->wall_ms = now_ms;
	snapshot->cib_status.state = FETCH_OFF;
	snapshot->sources[0] = (struct snapshot_source){
		.name = "pacemaker",
		.kind = "file",
		.section_kind = SECTION_PACEMAKER,
		.section = section,
		.status = { .state = FETCH_OK, .confirmed_ms = now_ms },
	};
	pasted_status_print_problems(snapshot, now_ms, sheet);
	for (size_t i = 0; i < section->note_count; i++)
		sheet_line(sheet, 2, "status: %s", section->notes[i]);
	snapshot_unref(snapshot);
}

bool pasted_status_print(const struct pasted_status *status, struct sheet *sheet)
{
	static const struct source source = { .kind = SOURCE_FILE,
					      .section = SECTION_PACEMAKER,
					      .name = "pacemaker" };
	const struct bytes *text = &status->text;
	struct error err;
	if (!pasted_find(text->data, text->len, 0).has_status)
		return false;
	if (text->len >= TEXT_MAX)
		sheet_line(sheet, 0, "Only the first %zu MiB of the status were read.",
			   TEXT_MAX >> 20);
	struct section *section =
		collector_parse(&pacemaker_collector, &source, text->data, text->len, NULL, &err);
	if (section == NULL)
		sheet_line(sheet, 0, "The status was not checked: %s.", err.text);
	else
		pasted_status_judge(section, sheet);
	return true;
}

void pasted_status_done(struct pasted_status *status)
{
	status_text_entries_end(&status->entries);
	bytes_done(&status->text);
}
