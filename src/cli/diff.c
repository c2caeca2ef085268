/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter diff`: compares two cluster states, or previews the effects of a new configuration
 * (--effects). */

#include "cli/list.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "actions/commands/command.h"
#include "actions/commands/plan.h"
#include "actions/sandbox/combine_cib.h"
#include "actions/sandbox/preview.h"
#include "actions/task.h"
#include "actions/text.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/error.h"
#include "base/mem.h"
#include "base/moment.h"
#include "base/text.h"
#include "base/vec.h"
#include "cli/chosen_history.h"
#include "cli/json.h"
#include "cli/simulator.h"
#include "config/settings.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/wording/configured.h"
#include "engine/replay/replay_state.h"
#include "history/archives/saved_history.h"
#include "history/timeline/cib_read.h"
#include "history/timeline/reported.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "report/grid.h"
#include "report/json.h"
#include "report/report.h"

/* One of the two states. */
struct side {
	const char *word; /* as typed */
	struct saved_history *saved;
	struct replay_state *replay_state;
	int64_t at_ms; /* CLOCK_UNKNOWN: the data has no time */
	struct cluster *cluster;
	size_t cib; /* among the documents of the saved history; REPLAY_STATE_NONE: it has none */
};

#define TIMEOUT_MS ((int64_t)60000)

static const struct command load = { .name = "load", .risk = RISK_LOW };

static void diff_write_effects(struct plan *plan, struct preview *preview, const char *of,
			       const char *format)
{
	char *name = xstrdup(of);
	struct task task = { .cluster = name, .plan = plan, .preview = preview };
	/* Only the effects matter here. */
	plan->steps.count = 0;
	action_lines(plan, preview, &task.lines);
	if (strcmp(format, "json") == 0) {
		do_write_json(&task, stdout);
	} else {
		VEC_FOREACH (const struct action_line, line, &task.lines)
			printf("%s\n", line->text);
	}
	vec_done(&task.lines);
	free(name);
}

static bool diff_has_changes(const struct preview *preview)
{
	for (size_t i = 0; i < preview->changes.count; i++) {
		if (!preview_change_at(preview, i)->anyway)
			return true;
	}
	VEC_FOREACH (const struct preview_fencing, fencing, &preview->fencing) {
		if (!fencing->anyway)
			return true;
	}
	return false;
}

/* Simulates loading the CIB in `path`, and writes the effects on the cluster of `side`. Returns the exit status. */
static int diff_try_load(const char *format, const struct side *side, struct simulator *simulator,
			 const char *path, struct error *err)
{
	char file[PATH_MAX + 16];
	const char *const argv[] = { "cibadmin", "--replace", file, NULL };
	const struct step step = { .kind = STEP_TOOL,
				   .text = "load the configuration",
				   .argv = argv };
	int status = DIFF_TROUBLE;
	snprintf(file, sizeof(file), "--xml-file=%s", path);
	struct plan *plan = plan_of_steps(&load, "load a configuration", &step, 1, clock_wall_ms());
	struct preview *preview = simulator_run(simulator, plan, side->cluster);
	if (preview == NULL) {
		error_set(err, "the scheduler timed out");
	} else if (!preview->ok) {
		*err = preview->error;
	} else {
		preview_judge(preview, plan, side->cluster, NULL);
		diff_write_effects(plan, preview, side->word, format);
		if (report_flush(stdout, err))
			status = diff_has_changes(preview) ? DIFF_OTHER : DIFF_SAME;
	}
	preview_free(preview);
	plan_free(plan);
	return status;
}

/* Writes the moves, stops and starts that the second configuration would cause in the first cluster. Returns the exit status. */
static int diff_print_effects(const char *format, const struct side sides[2], struct error *err)
{
	struct bytes old = { 0 };
	struct bytes new = { 0 };
	struct bytes loaded = { 0 };
	struct simulator *simulator = NULL;
	const char *path = NULL;
	if (!text_is_choice("text|json", format)) {
		error_set(err, "--effects supports only the text and json formats");
		return DIFF_TROUBLE;
	}
	if (saved_history_read(sides[0].saved, sides[0].cib, &old, err) &&
	    saved_history_read(sides[1].saved, sides[1].cib, &new, err) &&
	    combine_cib(&old, &new, &loaded, err))
		simulator = simulator_new(old.data, old.len, TIMEOUT_MS, err);
	if (simulator != NULL)
		path = simulator_file(simulator, "new.xml", loaded.data, loaded.len, err);
	int status = path == NULL ? DIFF_TROUBLE
				  : diff_try_load(format, &sides[0], simulator, path, err);
	simulator_free(simulator);
	bytes_done(&old);
	bytes_done(&new);
	bytes_done(&loaded);
	return status;
}

/* The first or the last comparable document, or NULL. */
static const struct saved_document *diff_find_end(const struct saved_history *saved, bool last)
{
	for (size_t i = 0; i < saved->document_count; i++) {
		const struct saved_document *document =
			&saved->documents[last ? saved->document_count - 1 - i : i];
		if (replay_state_uses_document(document))
			return document;
	}
	return NULL;
}

static bool diff_find_time(struct side *side, const char *time, const struct settings *settings,
			   struct error *err)
{
	const struct saved_document *first = diff_find_end(side->saved, false);
	const struct saved_document *last = diff_find_end(side->saved, true);
	if (first == NULL || last == NULL)
		return error_set(err, "%s contains no cluster state", side->word);
	side->at_ms = last->at_ms;
	if (time == NULL)
		return true;
	/* A recording covers the time until its recorder ended. */
	int64_t until_ms = MAX(side->saved->until_ms, last->at_ms);
	if (!moment_parse(time, until_ms, settings_zone(settings), &side->at_ms, err))
		return error_prefix(err, "%s", side->word);
	if (side->at_ms >= first->at_ms && side->at_ms <= until_ms)
		return true;
	bool early = side->at_ms < first->at_ms;
	return error_set(err, "%s: the data %s at %s", side->word, early ? "begins" : "ends",
			 CLOCK_LOCAL(early ? first->at_ms : until_ms, CLOCK_STAMP));
}

static size_t diff_find_cib(const struct side *side)
{
	const struct replay_state_source *pacemaker = &side->replay_state->sources[0];
	size_t at = pacemaker->cib != REPLAY_STATE_NONE ? pacemaker->cib : pacemaker->document;
	bool is_cib = at != REPLAY_STATE_NONE && document_has_cib(side->saved->documents[at].form);
	return is_cib ? at : REPLAY_STATE_NONE;
}

/* Opens "PATH" or "PATH@TIME"; a file may have the latter as its name. */
static bool diff_open_side(struct side *side, const char *word, const struct settings *settings,
			   struct error *err)
{
	const char *at = strrchr(word, '@');
	const bool timed = at != NULL && at != word && access(word, F_OK) != 0;
	side->word = word;
	side->saved = saved_history_open(
		timed ? arena_strndup(settings->arena, word, (size_t)(at - word)) : word, err);
	if (side->saved == NULL || !diff_find_time(side, timed ? at + 1 : NULL, settings, err))
		return false;
	chosen_print_notes(side->saved);
	side->replay_state = replay_state_new(side->saved, settings_zone(settings));
	replay_state_go_to(side->replay_state, side->at_ms);
	replay_state_read(side->replay_state);
	/* An unreadable source would look unchanged. */
	for (size_t i = 0; i < side->replay_state->source_count; i++) {
		const struct replay_state_source *from = &side->replay_state->sources[i];
		if (from->error.text[0] != '\0')
			return error_set(err, "%s: %s: %s", word, from->source.name,
					 from->error.text);
	}
	struct snapshot *snapshot = replay_state_snapshot(side->replay_state, 1);
	side->cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	side->cib = diff_find_cib(side);
	return side->cib != REPLAY_STATE_NONE || !settings_bool(settings, OPT_EFFECTS) ||
	       error_set(err, "%s contains no CIB", word);
}

/* Without a common source, the result would be empty, as if the states were equal. */
static bool diff_share_source(const struct side *a, const struct side *b)
{
	const struct cluster *x = a->cluster;
	const struct cluster *y = b->cluster;
	return (x->pacemaker != NULL && y->pacemaker != NULL) ||
	       (x->cib != NULL && y->cib != NULL) || (x->corosync != NULL && y->corosync != NULL) ||
	       (x->proxy_count > 0 && y->proxy_count > 0);
}

static const char *const kinds[] = {
	[EVENT_CLUSTER] = "cluster",   [EVENT_SOURCE] = "source",   [EVENT_NODE] = "node",
	[EVENT_RESOURCE] = "resource", [EVENT_STARTED] = "started", [EVENT_STOPPED] = "stopped",
	[EVENT_FORGOTTEN] = "cleaned", [EVENT_FENCING] = "fencing", [EVENT_LINK] = "link",
	[EVENT_PROXY] = "haproxy",     [EVENT_QUORUM] = "quorum",   [EVENT_FLAPPING] = "flapping",
	[EVENT_CHANGE] = "cluster",
};
_Static_assert(ARRAY_SIZE(kinds) == EVENT_KIND_COUNT, "each kind has its word");

/* The result of a comparison, for its report. */
struct differences {
	const struct side *sides; /* [2] */
	struct event_list list;
	bool folds; /* text and HTML omit the implied events */
};

static const char *diff_time_text(const struct side *side, char out[static 64])
{
	return side->at_ms < 0 ? "time unknown" : clock_local(side->at_ms, CLOCK_STAMP, out, 64);
}

static struct grid diff_grid(const struct differences *found, bool is_for_scripts)
{
	static const struct grid_column columns[] = {
		{ "severity", "Severity", false }, { "kind", "Kind", false },
		{ "subject", "Subject", false },   { "place", "Place", false },
		{ "text", "Difference", false },   { "guest", "Guest", false },
	};
	struct grid grid = GRID("differences", "Differences", columns);
	if (!is_for_scripts)
		grid.column_count--;
	for (size_t i = 0; i < found->list.count; i++) {
		const struct event *event = &found->list.items[i];
		if (event->is_implied && found->folds && !is_for_scripts)
			continue;
		grid_row(&grid, mark_of_severity(event->severity));
		grid_put(&grid, severity_name(event->severity));
		grid_put(&grid, kinds[event->kind]);
		grid_put(&grid, text_if_empty(event->subject, NULL));
		grid_put(&grid, text_if_empty(event->location, NULL));
		grid_put(&grid, event->text);
		if (is_for_scripts)
			grid_put(&grid, text_if_empty(event->guest, NULL));
	}
	return grid;
}

static struct grid diff_table(const void *data)
{
	return diff_grid(data, true);
}

static void diff_text(FILE *out, const void *data)
{
	const struct differences *found = data;
	char time[64];
	for (size_t i = 0; i < 2; i++) {
		report_put(out, i == 0 ? "before  " : "after   ", found->sides[i].word, "");
		fprintf(out, " (%s)\n", diff_time_text(&found->sides[i], time));
	}
	fputs(found->list.count == 0 ? "\nNo differences.\n" : "\n", out);
	for (size_t i = 0; i < found->list.count; i++) {
		const struct event *event = &found->list.items[i];
		if (event->is_implied && found->folds)
			continue;
		fputs(mark_glyph(mark_of_severity(event->severity), false), out);
		report_put(out, " ", event->text, "\n");
	}
}

static void diff_json(struct emitter *e, const void *data)
{
	const struct differences *found = data;
	for (size_t i = 0; i < 2; i++) {
		emit_open(e, i == 0 ? "before" : "after", '{', true);
		emit_text(e, "path", found->sides[i].word);
		emit_time(e, "time", found->sides[i].at_ms);
		emit_close(e);
	}
	grid_emit(e, "differences", diff_table(found));
}

static void diff_html(FILE *out, const void *data)
{
	const struct differences *found = data;
	const struct side *sides = found->sides;
	char from[64];
	char to[64];
	html_begin(out, "Difference");
	fputs("<p>", out);
	html_textf(out, "%s (%s) and %s (%s)%s", sides[0].word, diff_time_text(&sides[0], from),
		   sides[1].word, diff_time_text(&sides[1], to),
		   found->list.count == 0 ? ": no differences." : "");
	fputs("</p>\n", out);
	grid_html(out, diff_grid(found, false));
	html_end(out);
}

static bool diff_read_configured(const struct side *side, struct reported *reported,
				 struct configured *out, struct error *err)
{
	struct bytes text = { 0 };
	bool ok = saved_history_read(side->saved, side->cib, &text, err) &&
		  cib_read_configured(reported, text.data, text.len, out, err);
	bytes_done(&text);
	return ok || error_prefix(err, "%s", side->word);
}

static bool diff_find_differences(const struct side sides[2], struct event_list *list,
				  struct error *err)
{
	struct reported reported;
	struct configured configured[2] = { { .ids = { 0 } } };
	bool both = sides[0].cluster->cib != NULL && sides[1].cluster->cib != NULL &&
		    sides[0].cib != REPLAY_STATE_NONE && sides[1].cib != REPLAY_STATE_NONE;
	reported_begin(&reported);
	bool ok = !both || (diff_read_configured(&sides[0], &reported, &configured[0], err) &&
			    diff_read_configured(&sides[1], &reported, &configured[1], err));
	if (ok)
		diff_documents(sides[0].cluster, sides[1].cluster, both ? configured : NULL, list);
	configured_done(&configured[0]);
	configured_done(&configured[1]);
	reported_end(&reported);
	return ok;
}

static int diff_compare(const char *format, const struct side sides[2], struct error *err)
{
	struct differences found = { .sides = sides };
	const struct report_content content = {
		.data = &found,
		.schema = "holter-diff/1",
		.json = diff_json,
		.table = diff_table,
		.text = diff_text,
		.html = diff_html,
	};
	if (!diff_share_source(&sides[0], &sides[1])) {
		error_set(err, "%s and %s have nothing in common to compare", sides[0].word,
			  sides[1].word);
		return DIFF_TROUBLE;
	}
	int status = DIFF_TROUBLE;
	const bool ok = diff_find_differences(sides, &found.list, err);
	/* If all are implied, they are the only sign of the difference. */
	for (size_t i = 0; i < found.list.count; i++)
		found.folds |= !found.list.items[i].is_implied;
	if (ok && report_write(&content, format, stdout, err))
		status = found.list.count == 0 ? DIFF_SAME : DIFF_OTHER;
	event_list_done(&found.list);
	return status;
}

int diff_run(const struct settings *settings)
{
	struct side sides[2] = { { 0 } };
	struct error err;
	clock_show_zone(settings_zone(settings));
	int status = DIFF_TROUBLE;
	const char *format = settings_text(settings, OPT_DIFF_FORMAT);
	if (settings->arg_count != 2)
		error_set(&err,
			  "diff compares two states: holter diff A B, each a PATH or PATH@TIME");
	else if (diff_open_side(&sides[0], settings->args[0], settings, &err) &&
		 diff_open_side(&sides[1], settings->args[1], settings, &err))
		status = settings_bool(settings, OPT_EFFECTS)
				 ? diff_print_effects(format, sides, &err)
				 : diff_compare(format, sides, &err);
	if (status == DIFF_TROUBLE)
		error_tell(&err, status);
	for (size_t i = 0; i < 2; i++) {
		cluster_free(sides[i].cluster);
		replay_state_free(sides[i].replay_state);
		saved_history_free(sides[i].saved);
	}
	return status;
}
