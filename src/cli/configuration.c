/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter config`: prints the configuration of a live cluster or of a saved CIB. */

#include "report/configuration.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "actions/commands/lookup.h"
#include "base/clock.h"
#include "cli/chosen_history.h"
#include "cli/list.h"
#include "cli/saved_cluster.h"
#include "config/settings.h"
#include "engine/read_once.h"
#include "history/archives/saved_history.h"

#define TIMEOUT_MS 10000

/* Whether a word that could be a NAME is a FILE. A file that happens to be called like a resource is not. */
static bool cli_configuration_is_path(const char *word)
{
	struct stat st;
	const char *suffix = strrchr(word, '.');
	return strchr(word, '/') != NULL ||
	       (suffix != NULL && (strcmp(suffix, ".xml") == 0 || stat(word, &st) == 0));
}

static int cli_configuration_print(const struct settings *settings, const struct cib *cib,
				   const char *name, const char *cluster, int64_t at_ms)
{
	struct error err;
	struct configuration_report report = { .cluster = cluster,
					       .at_ms = at_ms,
					       .arena = settings->arena };
	bool ok = selection_make(&report.selection, cib, name, report.arena, &err) &&
		  configuration_write(&report, settings_text(settings, OPT_CHECK_FORMAT), stdout,
				      &err);
	return ok ? EXIT_SUCCESS : error_tell(&err, EXIT_USAGE);
}

static int cli_configuration_saved(const struct settings *settings, const char *name,
				   const char *path)
{
	struct error err;
	struct saved_cluster saved;
	struct saved_history *history = saved_history_open(path, &err);
	if (history == NULL || !saved_cluster_open(&saved, settings, history, path, &err))
		return error_tell(&err, EXIT_NOT_READ);
	chosen_print_notes(history);
	int status = cli_configuration_print(settings, saved.cluster->cib, name, path, saved.at_ms);
	saved_cluster_close(&saved);
	return status;
}

static int cli_configuration_read(const struct settings *settings, const struct world *world,
				  const char *name)
{
	struct error err;
	const struct world_cluster *wc = &world->clusters[0];
	if (cluster_cib(wc->cluster) != NULL)
		return cli_configuration_print(settings, wc->cluster->cib, name, wc->name,
					       world->now_ms);
	if (wc->cluster == NULL || lookup_pacemaker(wc->cluster, &err))
		error_set(&err, "the CIB is unavailable");
	error_prefix(&err, "could not read the Pacemaker configuration");
	return error_tell(&err, EXIT_NOT_READ);
}

static int cli_configuration_live(const struct settings *settings, const char *name)
{
	struct error err;
	const struct read_once_options options = { .timeout_ms = settings_ms(settings, OPT_TIMEOUT,
									     TIMEOUT_MS) };
	struct read_once *reading = settings_check_one_cluster(settings, &err)
					    ? read_once_run(settings, &options, &err)
					    : NULL;
	if (reading == NULL)
		return error_tell(&err, EXIT_USAGE);
	const struct world world = read_once_world(reading);
	int status = cli_configuration_read(settings, &world, name);
	read_once_free(reading);
	return status;
}

int cli_configuration_run(const struct settings *settings)
{
	const char *first = settings->arg_count > 0 ? settings->args[0] : NULL;
	const char *second = settings->arg_count > 1 ? settings->args[1] : NULL;
	clock_show_zone(settings_zone(settings));
	if (first != NULL && cli_configuration_is_path(first) &&
	    (second == NULL || !cli_configuration_is_path(second)))
		return cli_configuration_saved(settings, second, first);
	if (second != NULL)
		return cli_configuration_saved(settings, first, second);
	return cli_configuration_live(settings, first);
}
