/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/saved_cluster.h"

#include "base/clock.h"
#include "cli/chosen_past.h"
#include "config/settings.h"
#include "engine/replay/scene.h"
#include "history/archives/past.h"
#include "model/cluster.h"
#include "model/join/join.h"

/* Time of the last state or configuration. */
int64_t saved_cluster_last_ms(const struct past *past)
{
	for (size_t i = past->document_count; i-- > 0;) {
		if (scene_uses_document(&past->documents[i]))
			return past->documents[i].at_ms;
	}
	return CLOCK_UNKNOWN;
}

bool saved_cluster_open(struct saved_cluster *saved, const struct settings *settings,
			struct past *past, const char *name, struct error *err)
{
	saved->past = past;
	saved->scene = scene_new(saved->past, settings_zone(settings));
	saved->at_ms = saved_cluster_last_ms(saved->past);
	scene_go_to(saved->scene, saved->at_ms);
	scene_read(saved->scene);
	struct snapshot *snapshot = scene_snapshot(saved->scene, 1);
	saved->cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	if (saved->cluster->cib != NULL)
		return true;
	if (saved->scene->cib_error.text[0] != '\0')
		*err = saved->scene->cib_error;
	else
		error_set(err, "%s contains no Pacemaker configuration", name);
	chosen_print_notes(past);
	saved_cluster_close(saved);
	return false;
}

void saved_cluster_close(struct saved_cluster *saved)
{
	cluster_free(saved->cluster);
	scene_free(saved->scene);
	past_free(saved->past);
}
