/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/chosen_past.h"

#include <string.h>

#include "base/arena.h"
#include "base/host.h"
#include "base/moment.h"
#include "config/settings.h"
#include "engine/collect_logs.h"
#include "engine/following/past.h"
#include "engine/stored/owners.h"
#include "engine/stored/recordings.h"
#include "history/archives/past.h"

size_t chosen_last_cib(const struct past *past)
{
	for (size_t i = past->document_count; i-- > 0;) {
		if (past->documents[i].form == PAST_CIB)
			return i;
	}
	return SIZE_MAX;
}

int64_t chosen_end_ms(const struct past *past)
{
	size_t cib = chosen_last_cib(past);
	return past->documents[cib != SIZE_MAX ? cib : past->document_count - 1].at_ms;
}

bool chosen_has_log(const struct past *past)
{
	for (size_t i = 0; i < past->document_count; i++) {
		const enum past_form form = past->documents[i].form;
		if (form == PAST_LOG || form == PAST_JOURNAL || form == PAST_COROSYNC_LOG)
			return true;
	}
	return false;
}

void chosen_print_notes(const struct past *past)
{
	for (size_t i = 0; i < past->note_count; i++) {
		struct error note;
		error_set(&note, "%s", past->notes[i]);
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

struct past *chosen_past(const struct settings *settings, int64_t since_ms, struct error *err)
{
	struct cluster_settings cluster;
	if (settings->clusters[0].follow != NULL)
		return past_read_followed(settings->clusters[0].follow, since_ms, err);
	return chosen_cluster(settings, 0, &cluster, err)
		       ? collect_past(settings, &cluster, GATHER_ALL, since_ms, err)
		       : NULL;
}

const char *chosen_recording_path(const struct settings *settings, const char *path,
				  struct error *err)
{
	const struct site_id site = owners_recall(&settings->clusters[0]);
	return path != NULL ? path
			    : recordings_find_or_default(settings, &site, settings->arena, err);
}

struct past *chosen_recording(const struct settings *settings, const char *path, int64_t since_ms,
			      struct error *err)
{
	const struct cluster_settings *cluster = &settings->clusters[0];
	if (path == NULL && cluster->follow != NULL)
		return past_read_followed(cluster->follow, since_ms, err);
	path = chosen_recording_path(settings, path, err);
	return path == NULL ? NULL : past_open(path, err);
}

bool chosen_moment(const struct settings *settings, enum option_id id, int64_t now_ms,
		   int64_t *out_ms, struct error *err)
{
	const char *text = settings_text(settings, id);
	return text == NULL || moment_parse(text, now_ms, settings_zone(settings), out_ms, err) ||
	       error_prefix(err, "--%s", option_row(id)->name);
}
