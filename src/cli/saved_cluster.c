/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads the most recent cluster state from a saved CIB, an archive or a recording. */

#include "cli/saved_cluster.h"

#include "base/clock.h"
#include "cli/chosen_history.h"
#include "config/settings.h"
#include "engine/replay/replay_state.h"
#include "history/archives/saved_history.h"
#include "model/cluster.h"
#include "model/join/join.h"

/* Time of the last state or configuration. */
int64_t saved_cluster_last_ms(const struct saved_history *history)
{
	for (size_t i = history->document_count; i-- > 0;) {
		if (replay_state_uses_document(&history->documents[i]))
			return history->documents[i].at_ms;
	}
	return CLOCK_UNKNOWN;
}

bool saved_cluster_open(struct saved_cluster *saved, const struct settings *settings,
			struct saved_history *history, const char *name, struct error *err)
{
	saved->history = history;
	saved->replay_state = replay_state_new(saved->history, settings_zone(settings));
	saved->at_ms = saved_cluster_last_ms(saved->history);
	replay_state_go_to(saved->replay_state, saved->at_ms);
	replay_state_read(saved->replay_state);
	struct snapshot *snapshot = replay_state_snapshot(saved->replay_state, 1);
	saved->cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	if (saved->cluster->cib != NULL)
		return true;
	if (saved->replay_state->cib_error.text[0] != '\0')
		*err = saved->replay_state->cib_error;
	else
		error_set(err, "%s contains no Pacemaker configuration", name);
	chosen_print_notes(history);
	saved_cluster_close(saved);
	return false;
}

void saved_cluster_close(struct saved_cluster *saved)
{
	cluster_free(saved->cluster);
	replay_state_free(saved->replay_state);
	saved_history_free(saved->history);
}
