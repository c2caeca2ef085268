/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens the history that a command should read: a live cluster's, a recording or an archive. */

#include "cli/chosen_history.h"

#include <string.h>

#include "base/arena.h"
#include "base/host.h"
#include "base/moment.h"
#include "config/settings.h"
#include "engine/collect_logs.h"
#include "engine/following/remote_history.h"
#include "engine/stored/owners.h"
#include "engine/stored/recordings.h"
#include "history/archives/saved_history.h"

size_t chosen_last_cib(const struct saved_history *saved)
{
	for (size_t i = saved->document_count; i-- > 0;) {
		if (saved->documents[i].form == SAVED_CIB)
			return i;
	}
	return SIZE_MAX;
}

int64_t chosen_end_ms(const struct saved_history *saved)
{
	size_t cib = chosen_last_cib(saved);
	return saved->documents[cib != SIZE_MAX ? cib : saved->document_count - 1].at_ms;
}

bool chosen_has_log(const struct saved_history *saved)
{
	for (size_t i = 0; i < saved->document_count; i++) {
		const enum saved_form form = saved->documents[i].form;
		if (form == SAVED_LOG || form == SAVED_JOURNAL || form == SAVED_COROSYNC_LOG)
			return true;
	}
	return false;
}

void chosen_print_notes(const struct saved_history *saved)
{
	for (size_t i = 0; i < saved->note_count; i++) {
		struct error note;
		error_set(&note, "%s", saved->notes[i]);
		error_tell(&note, 0);
	}
}

bool chosen_cluster(const struct settings *settings, size_t number,
		    struct cluster_settings *cluster, struct error *err)
{
	const char *text = settings_text(settings, OPT_HOSTS);
	*cluster = settings->clusters[number];
	if (text == NULL)
		return true;
	const char **hosts = arena_array(settings->arena, cluster->host_count + strlen(text) + 1,
					 sizeof(*hosts));
	size_t count = 0;
	for (; count < cluster->host_count; count++)
		hosts[count] = cluster->hosts[count];
	for (size_t len; *text != '\0'; text += len + (text[len] == ',')) {
		len = strcspn(text, ",");
		hosts[count] = host_read(text, len, settings->arena, err);
		if (hosts[count++] == NULL)
			return error_prefix(err, "--hosts");
	}
	cluster->hosts = hosts;
	cluster->host_count = count;
	return true;
}

struct saved_history *chosen_history(const struct settings *settings, int64_t since_ms,
				     struct error *err)
{
	struct cluster_settings cluster;
	if (settings->clusters[0].follow != NULL)
		return remote_history_read_followed(settings->clusters[0].follow, since_ms, err);
	return chosen_cluster(settings, 0, &cluster, err)
		       ? collect_history(settings, &cluster, GATHER_ALL, since_ms, err)
		       : NULL;
}

const char *chosen_recording_path(const struct settings *settings, const char *path,
				  struct error *err)
{
	const struct site_id site = owners_recall(&settings->clusters[0]);
	return path != NULL ? path
			    : recordings_find_or_default(settings, &site, settings->arena, err);
}

struct saved_history *chosen_recording(const struct settings *settings, const char *path,
				       int64_t since_ms, struct error *err)
{
	const struct cluster_settings *cluster = &settings->clusters[0];
	if (path == NULL && cluster->follow != NULL)
		return remote_history_read_followed(cluster->follow, since_ms, err);
	path = chosen_recording_path(settings, path, err);
	return path == NULL ? NULL : saved_history_open(path, err);
}

bool chosen_moment(const struct settings *settings, enum option_id id, int64_t now_ms,
		   int64_t *out_ms, struct error *err)
{
	const char *text = settings_text(settings, id);
	return text == NULL || moment_parse(text, now_ms, settings_zone(settings), out_ms, err) ||
	       error_prefix(err, "--%s", option_row(id)->name);
}
