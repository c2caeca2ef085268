/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens the history that a command should read: a live cluster's, a recording or an archive. */

#include "cli/chosen_history.h"

#include <string.h>

#include "base/arena.h"
#include "base/host.h"
#include "base/moment.h"
#include "base/text.h"
#include "config/settings.h"
#include "engine/collect_logs.h"
#include "engine/following/remote_history.h"
#include "engine/stored/owners.h"
#include "engine/stored/recordings.h"
#include "engine/stored/watched_files.h"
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
		if (document_is_log(saved->documents[i].form))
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

const char *chosen_recording_path(const struct settings *settings, struct error *err)
{
	const struct site_id site = owners_recall(&settings->clusters[0]);
	return recordings_find_or_default(settings, &site, settings->arena, err);
}

const char *chosen_watched_path(const struct settings *settings)
{
	const struct site_id site = site_of_settings(&settings->clusters[0]);
	return text_or(settings_text(settings, OPT_WATCHED),
		       watched_files_find(&settings->clusters[0], &site, settings->arena));
}

bool chosen_gives_way(const struct saved_history *better, const struct saved_history *other,
		      int64_t from_ms, int64_t to_ms)
{
	return saved_history_covered_ms(other, from_ms, to_ms) >
	       2 * saved_history_covered_ms(better, from_ms, to_ms);
}

static struct saved_history *chosen_open(const char *path, struct error *err)
{
	return path == NULL ? NULL : saved_history_open(path, err);
}

/* Opens the recorder's recording at `path`, which may be NULL, or that of the consoles. `*is_watched` says which. */
static struct saved_history *chosen_pick_recording(const struct settings *settings,
						   const char *path, int64_t from_ms, int64_t to_ms,
						   bool *is_watched, struct error *err)
{
	struct error none;
	struct saved_history *both[] = { chosen_open(path, err),
					 chosen_open(chosen_watched_path(settings), &none) };
	*is_watched = chosen_gives_way(both[0], both[1], from_ms, to_ms);
	saved_history_free(both[!*is_watched]);
	return both[*is_watched];
}

/* Says in a recording's notes why the nodes have added nothing. */
static void chosen_pass_notes(const struct saved_history *nodes, struct saved_history *recording,
			      struct arena *arena)
{
	const size_t count = recording->note_count + nodes->note_count;
	const char **notes = arena_array(arena, count + 1, sizeof(*notes));
	for (size_t i = 0; i < count; i++)
		notes[i] = i < nodes->note_count ? arena_strdup(arena, nodes->notes[i])
						 : recording->notes[i - nodes->note_count];
	recording->notes = notes;
	recording->note_count = count;
}

/* Takes both. Either may be NULL. */
static struct chosen_past chosen_combine(const struct settings *settings,
					 struct saved_history *nodes,
					 struct saved_history *recording)
{
	if (nodes == NULL)
		return (struct chosen_past){ .saved = recording };
	if (nodes->document_count > 0 || recording == NULL)
		return (struct chosen_past){ nodes, recording, nodes->document_count > 0 };
	/* A jump host is expected to have nothing. */
	if (source_is_live(&settings->clusters[0].pacemaker))
		chosen_pass_notes(nodes, recording, settings->arena);
	saved_history_free(nodes);
	return (struct chosen_past){ .saved = recording };
}

struct chosen_past chosen_past_read(const struct settings *settings, int64_t from_ms, int64_t to_ms,
				    struct error *err)
{
	struct error none;
	bool is_watched;
	struct saved_history *nodes = chosen_history(settings, from_ms, err);
	struct site_id site = owners_recall(&settings->clusters[0]);
	site.is_implied &= !chosen_combine(settings, nodes, NULL).is_live;
	const char *path =
		settings_text(settings, OPT_WATCHED) != NULL
			? NULL
			: recordings_find_or_default(settings, &site, settings->arena, &none);
	return chosen_combine(
		settings, nodes,
		chosen_pick_recording(settings, path, from_ms, to_ms, &is_watched, &none));
}

struct chosen_past chosen_past_read_recorded(const struct settings *settings, int64_t from_ms,
					     int64_t to_ms, struct error *err)
{
	const struct cluster_settings *cluster = &settings->clusters[0];
	struct error unread;
	bool is_watched;
	if (cluster->follow != NULL)
		return (struct chosen_past){ .saved = chosen_history(settings, from_ms, err) };
	struct saved_history *recording = chosen_pick_recording(
		settings, chosen_recording_path(settings, err), from_ms, to_ms, &is_watched, err);
	if ((recording != NULL && !is_watched) ||
	    (cluster->pacemaker.kind != SOURCE_AUTO && !source_is_live(&cluster->pacemaker)))
		return (struct chosen_past){ .saved = recording };
	struct chosen_past past =
		chosen_combine(settings, chosen_history(settings, from_ms, &unread), recording);
	if (!past.is_live && !is_watched)
		chosen_past_done(&past);
	return past;
}

void chosen_past_done(struct chosen_past *past)
{
	saved_history_free(past->saved);
	saved_history_free(past->recording);
	*past = (struct chosen_past){ 0 };
}

bool chosen_moment(const struct settings *settings, enum option_id id, int64_t now_ms,
		   int64_t *out_ms, struct error *err)
{
	const char *text = settings_text(settings, id);
	return text == NULL || moment_parse(text, now_ms, settings_zone(settings), out_ms, err) ||
	       error_prefix(err, "--%s", option_row(id)->name);
}
