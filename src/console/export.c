/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The palette's ":export" command, which writes the status or an incident to a file. */

#include "console/export.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/user.h"
#include "console/screen_state.h"
#include "report/report.h"
#include "report/summary.h"

/* The user decides who else may read about the cluster. */
#define EXPORT_MODE 0600

#define NAME_MOST 40 /* bytes of a cluster's name in that of a file */

static const struct export_suffix {
	const char *suffix;
	const char *format; /* NULL: another format of holter, which needs options */
	bool has_incident;
} suffixes[] = {
	{ ".md", "markdown", true }, { ".html", "html", true },  { ".htm", "html", true },
	{ ".txt", "text", true },    { ".json", "json", false }, { ".csv", NULL, false },
	{ ".xlsx", NULL, false },
};

/* Any other suffix means Markdown. */
static const struct export_suffix *export_find_suffix(const char *path)
{
	const char *dot = text_or(strrchr(path, '.'), "");
	for (size_t i = 0; i < ARRAY_SIZE(suffixes); i++) {
		if (strcasecmp(dot, suffixes[i].suffix) == 0)
			return &suffixes[i];
	}
	return &suffixes[0];
}

/* "holter-overcloud-incident-20261124-211546.md" */
static const char *export_default_name(const char *cluster, const char *what, int64_t at_ms,
				       struct arena *arena)
{
	static const char plain[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-";
	const char *stamp = CLOCK_LOCAL(at_ms, CLOCK_STAMP);
	char *name = arena_printf(arena, "%.*s", NAME_MOST, cluster);
	for (char *s = name; *(s += strspn(s, plain)) != '\0'; s++)
		*s = '_';
	char time[32] = "";
	for (size_t len = 0; *stamp != '\0' && len + 1 < sizeof(time); stamp++) {
		if (*stamp != '-' && *stamp != ':')
			time[len++] = *stamp == ' ' ? '-' : *stamp;
	}
	return arena_printf(arena, "holter-%s-%s-%s.md", name, what, time);
}

/* The incident of the open page, or of the row that is selected in Events. The overview always has a
 * problem selected, and stands for the whole status. */
static bool export_find_incident(struct screen *screen, const struct world *world,
				 struct summary_incident *out)
{
	struct subject subject = trail_here(&screen->trail)->subject;
	if (screen_view(screen)->open == NULL &&
	    (!screen_selected(screen, world, &subject) || subject.kind != SUBJECT_EVENT))
		return false;
	return summary_find_incident(view_cluster(world), &subject, world->now_ms, out);
}

/* The clusters that the view is about. The world must have a current one. */
static struct world export_select_clusters(const struct screen *screen, const struct world *world)
{
	struct world shown = *world;
	if (screen_view(screen)->several)
		return shown;
	shown.clusters = &world->clusters[world->current];
	shown.count = 1;
	shown.current = 0;
	shown.worst_first = NULL;
	return shown;
}

bool export_begin_file(struct whole_file *file, const char *verb, const char *typed,
		       bool overwrites, struct arena *arena, struct error *err)
{
	struct stat st;
	const char *path = user_path(typed, arena);
	if (!overwrites && lstat(path, &st) == 0 && !S_ISDIR(st.st_mode))
		return error_set(err, "%s exists; %s! %s overwrites it", path, verb, typed);
	return whole_file_begin(file, path, err);
}

/* The message has little room, so the directory comes last. */
static void export_report(struct screen *screen, const char *what, const char *path)
{
	const char *slash = strrchr(path, '/');
	char *directory = slash == NULL ? realpath(".", NULL) : NULL;
	screen_message(screen, "saved the %s as %s%s%s", what, path,
		       directory == NULL ? "" : " in ", text_or(directory, ""));
	free(directory);
}

static bool export_save(struct screen *screen, const struct world *world, const char *typed,
			bool overwrites, struct arena *arena, struct error *err)
{
	struct summary_incident incident;
	struct whole_file file;
	const struct world shown = export_select_clusters(screen, world);
	const bool is_incident = export_find_incident(screen, world, &incident);
	const char *what = is_incident ? "incident" : "status";
	if (typed == NULL)
		typed = export_default_name(shown.count > 1 ? "all" : shown.clusters[0].name, what,
					    is_incident ? incident.began_ms : world->now_ms, arena);
	const struct export_suffix *kind = export_find_suffix(typed);
	if (kind->format == NULL || (is_incident && !kind->has_incident))
		return error_set(err, "cannot save the %s as %s; use .md, .html%s", what,
				 kind->suffix, is_incident ? " or .txt" : ", .txt or .json");
	if (!export_begin_file(&file, "export", typed, overwrites, arena, err))
		return false;
	if (is_incident ? !summary_write_incident(&incident, kind->format, file.out, err)
			: !report_format_find(kind->format)->write(&shown, file.out, err)) {
		whole_file_end(&file, 0, WHOLE_FILE_DROP, NULL);
		return error_prefix(err, "%s", file.path);
	}
	/* Waiting for a busy disk would hold up the keys. */
	if (!whole_file_end(&file, EXPORT_MODE,
			    overwrites ? WHOLE_FILE_REPLACE_NO_SYNC : WHOLE_FILE_NEW_NO_SYNC, err))
		return false;
	export_report(screen, what, file.path);
	return true;
}

static bool export_start(struct screen *screen, const struct world *world, const char *typed,
			 bool overwrites, struct error *err)
{
	if (view_cluster(world) == NULL)
		return error_set(err, "no cluster data yet");
	struct arena *arena = arena_new();
	const bool ok = export_save(screen, world, typed, overwrites, arena, err);
	arena_free(arena);
	return ok;
}

bool export_run(UNUSED void *user, struct screen *screen, const struct world *world, size_t count,
		const char *const *arguments, struct error *err)
{
	return export_start(screen, world, count > 0 ? arguments[0] : NULL, false, err);
}

bool export_run_over(UNUSED void *user, struct screen *screen, const struct world *world,
		     size_t count, const char *const *arguments, struct error *err)
{
	return export_start(screen, world, count > 0 ? arguments[0] : NULL, true, err);
}
