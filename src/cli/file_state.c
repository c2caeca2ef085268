/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a command such as `holter status` on saved files instead of a live cluster. */

#include "cli/file_state.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/whole_file.h"
#include "base/shell.h"
#include "base/text.h"
#include "cli/chosen_history.h"
#include "cli/inputs.h"
#include "cli/list.h"
#include "collectors/document.h"
#include "history/archives/saved_history.h"

/* Saved and live data never make one cluster. */
static bool file_state_check_options(const struct settings *settings, struct error *err)
{
	static const enum option_id sources[] = { OPT_HOST,    OPT_PACEMAKER, OPT_COROSYNC,
						  OPT_HAPROXY, OPT_FOLLOW,    OPT_CLUSTER,
						  OPT_FILTER };
	for (size_t i = 0; i < ARRAY_SIZE(sources); i++) {
		if (settings_is_given(settings, sources[i]) &&
		    strcmp(settings_text(settings, sources[i]), "off") != 0)
			return error_set(err, "--%s cannot be combined with files",
					 option_row(sources[i])->name);
	}
	return true;
}

/* NULL if it is unreadable, which its source reports later. */
static struct section *file_state_parse(const struct input *input, enum section_kind section)
{
	const struct source source = {
		.kind = section == SECTION_CIB ? SOURCE_CIB : SOURCE_FILE,
		.section = section,
		.name = input->name,
		.spec = input->name,
	};
	struct section *parsed = NULL;
	struct bytes data = { 0 };
	struct error err;
	if (whole_file_read(input->path, SAVED_DOCUMENT_MAX, &data, &err))
		parsed = collector_parse(collector_for(section), &source, data.data, data.len, NULL,
					 &err);
	bytes_done(&data);
	return parsed;
}

static bool file_state_is_one_cluster(const struct inputs *inputs)
{
	const struct input *status = inputs_find(inputs, FILES_STATUS);
	const struct input *cib = inputs_find(inputs, FILE_CIB);
	if (inputs_count(inputs, FILES_STATUS) > 1 || inputs_count(inputs, FILE_CIB) > 1 ||
	    inputs_count(inputs, FILE_QUORUM) > 1)
		return false;
	if (status == NULL || cib == NULL)
		return true;
	struct section *a = file_state_parse(status, SECTION_PACEMAKER);
	struct section *b = file_state_parse(cib, SECTION_CIB);
	const bool is_one = a != NULL && b != NULL && !document_has_other_nodes(a, b);
	section_unref(a);
	section_unref(b);
	return is_one;
}

/* The value of a source option that names each file with one of these kinds. */
static struct cluster_value file_state_option(const struct input *files, size_t count,
					      unsigned kinds, struct arena *arena)
{
	const char *scheme = kinds == FILE_CIB ? "cib" : "file";
	const char **items = arena_array(arena, count, sizeof(*items));
	struct cluster_value value = { .items = items, .origin = "command line" };
	for (size_t i = 0; i < count; i++) {
		if ((files[i].detected.kinds & kinds) != 0)
			items[value.count++] = arena_printf(arena, "%s:%s", scheme, files[i].path);
	}
	return value;
}

/* Adds a cluster of these files to `own`. `name` NULL: it is in the data. */
static bool file_state_add_cluster(struct settings *own, const char *name,
				   const struct input *files, size_t count, struct error *err)
{
	struct arena *arena = own->arena;
	struct cluster_settings *cluster = &own->clusters[own->cluster_count++];
	struct cluster_config *config = arena_alloc(arena, sizeof(*config));
	const struct cluster_value status = file_state_option(files, count, FILES_STATUS, arena);
	config->name = name;
	config->values[CLUSTER_PACEMAKER] =
		status.count > 0 ? status : file_state_option(files, count, FILE_CIB, arena);
	config->values[CLUSTER_COROSYNC] = file_state_option(files, count, FILE_QUORUM, arena);
	config->values[CLUSTER_HAPROXY] = file_state_option(files, count, FILE_STATISTICS, arena);
	if (!cluster_settings_make(cluster, config, arena, err))
		return false;
	for (size_t i = 0; status.count > 0 && i < count; i++) {
		if (files[i].detected.kinds == FILE_CIB)
			cluster->pacemaker.cib = files[i].path;
	}
	return true;
}

static bool file_state_add_clusters(struct settings *own, const struct inputs *inputs,
				    struct error *err)
{
	if (file_state_is_one_cluster(inputs))
		return file_state_add_cluster(own, NULL, inputs->items, inputs->count, err);
	for (size_t i = 0; i < inputs->count; i++) {
		const struct input *input = &inputs->items[i];
		if ((input->detected.kinds & FILES_STATE) != 0 &&
		    !file_state_add_cluster(own, input->name, input, 1, err))
			return false;
	}
	return true;
}

static int file_state_show_documents(const struct settings *settings, const struct inputs *inputs,
				     cluster_display display, struct error *err)
{
	struct settings own = *settings;
	own.clusters = arena_array(own.arena, inputs->count, sizeof(*own.clusters));
	own.cluster_count = 0;
	own.choice = NULL;
	if (!inputs_accept(inputs, FILES_STATE, err) || !file_state_add_clusters(&own, inputs, err))
		return -1;
	for (size_t i = 0; i < own.cluster_count; i++) {
		own.clusters[i].read_only = true;
		own.clusters[i].applications = settings->clusters[0].applications;
		own.clusters[i].application_count = settings->clusters[0].application_count;
	}
	clock_show_zone(NULL);
	return display(&own, NULL);
}

static int file_state_show_past(const struct settings *settings, const struct inputs *inputs,
				cluster_display display, struct error *err)
{
	const unsigned kinds = FILES_SAVED_HISTORY | FILES_STATE | FILE_LOG;
	const struct input *first = inputs_find(inputs, FILES_SAVED_HISTORY);
	struct saved_history *saved =
		inputs_accept(inputs, kinds, err) ? inputs_open_history(inputs, kinds, err) : NULL;
	int status = -1;
	if (saved == NULL)
		return status;
	chosen_print_notes(saved);
	if (saved->from_ms == CLOCK_UNKNOWN)
		error_set(err, "%s contains no cluster status; run: holter %s %s", first->name,
			  chosen_has_log(saved) ? "events" : "review",
			  text_or(SHELL_COMMAND(settings->arena, first->word), "FILE"));
	else
		status = replay_show(settings, saved, inputs->count == 1 ? first->path : NULL,
				     display);
	saved_history_free(saved);
	return status;
}

int file_state_show(const struct settings *settings, struct inputs *inputs, cluster_display display,
		    struct error *err)
{
	if (!file_state_check_options(settings, err) || !inputs_complete(inputs, settings, err))
		return -1;
	if ((inputs->kinds & FILES_SAVED_HISTORY) != 0)
		return file_state_show_past(settings, inputs, display, err);
	return file_state_show_documents(settings, inputs, display, err);
}
