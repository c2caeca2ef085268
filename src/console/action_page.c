/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lays out the action dialog's content: downtime bars, warnings, steps and progress. */

#include "console/action_dialog.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "actions/run.h"
#include "actions/sandbox/preview.h"
#include "actions/text.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/text.h"
#include "console/screen_box.h"
#include "engine/engine.h"
#include "model/field.h"
#include "model/node_names.h"
#include "report/tables/cell.h"
#include "ui/page.h"

/* How long each service is interrupted, as bars on one scale: "16 s (6 to 31 s)" and "8 s (3 to 16 s)" are hard to compare. */

#define SHOWN     5 /* most bars; the others are shorter */
#define NAME_MOST 34
#define BAR_LEAST 10
#define BAR_MOST  34
#define TEXT_SIZE 96

/* The layout of a line. */
struct bars {
	int name; /* columns */
	int bar;
	int64_t whole_ms; /* time of a full bar */
};

/* "about 16 s (6 to 31 s)" */
static const char *action_bars_text(const struct interruption *item, char out[TEXT_SIZE])
{
	return interruption_duration(item, out, TEXT_SIZE);
}

/* Returns the longest measured time. Time limits count only if nothing was measured: they would make all other bars short. */
static int64_t action_bars_longest(const struct forecast *f)
{
	int64_t known = 0;
	int64_t limit = 0;
	for (size_t i = 0; i < f->count; i++) {
		const struct interruption *item = &f->items[i];
		int64_t *longest = item->known ? &known : &limit;
		if (!item->lasts && item->span.most_ms > *longest)
			*longest = item->span.most_ms;
	}
	return known > 0 ? known : limit;
}

static struct bars action_bars_fit(const struct forecast *f, int width)
{
	struct bars bars = { .whole_ms = action_bars_longest(f) };
	int words = 0;
	for (size_t i = 0; i < f->count && i < SHOWN; i++) {
		char text[TEXT_SIZE];
		int name = text_width(f->items[i].title);
		int time = text_width(action_bars_text(&f->items[i], text));
		bars.name = MAX(bars.name, MIN(name, NAME_MOST));
		words = MAX(words, time);
	}
	bars.bar = MIN(width - bars.name - words - 6, BAR_MOST);
	return bars;
}

/* Writes the scale "0s      10      20      30" with at most four steps of a round length. */
static void action_bars_scale(const struct bars *bars, struct page *page)
{
	static const int64_t steps[] = { 1, 2, 5, 10, 20, 30, 60, 120, 300, 600, 1200, 3600, 7200 };
	struct bytes line = { 0 };
	size_t i = 0;
	while (i + 1 < ARRAY_SIZE(steps) && steps[i] * 4000 < bars->whole_ms)
		i++;
	bool minutes = steps[i] >= 60;
	bytes_append_string(&line, minutes ? "0m" : "0s");
	for (int64_t at = steps[i]; at * 1000 <= bars->whole_ms; at += steps[i]) {
		int64_t column = at * 1000 * bars->bar / bars->whole_ms;
		while ((int64_t)line.len < column)
			bytes_append_string(&line, " ");
		if ((int64_t)line.len == column)
			bytes_printf(&line, "%lld", (long long)(minutes ? at / 60 : at));
	}
	page_add(page, ROLE_DIM, bars->name + 4, line.data);
	bytes_done(&line);
}

/* Draws a bar up to the likely time, and a lighter one up to the longest. */
static void action_bars_line(const struct bars *bars, const struct interruption *item,
			     struct page *page)
{
	char text[TEXT_SIZE];
	char name[SCRATCH_SIZE];
	char clean[SCRATCH_SIZE];
	struct bytes bar = { 0 };
	int64_t whole = MAX(bars->whole_ms, 1);
	int64_t likely = item->lasts   ? bars->bar
			 : item->known ? item->span.likely_ms * bars->bar / whole
				       : 0;
	int64_t most = item->span.most_ms * bars->bar / whole;
	for (int i = 0; i < bars->bar; i++)
		bytes_append_string(&bar, i < likely || (i == 0 && item->known) ? "█"
					  : i < most || item->lasts             ? "░"
										: " ");
	text_clean(item->title, clean, sizeof(clean));
	text_shorten(clean, bars->name, false, name, sizeof(name));
	page_pair(page, ROLE_STRONG, 2, name, item->lasts ? ROLE_CRITICAL_TEXT : ROLE_WARNING,
		  bars->name + 4, bar.data);
	page_tail(page, ROLE_TEXT, action_bars_text(item, text));
	bytes_done(&bar);
}

/* Adds the scale and a line for each interruption, the longest first; nothing if there is none. */
static void action_bars_write(const struct forecast *forecast, bool is_whole, struct page *page)
{
	if (forecast->count == 0)
		return;
	const struct bars bars = action_bars_fit(forecast, page->width);
	const bool has_scale = bars.bar >= BAR_LEAST && bars.whole_ms > 0;
	/* The scale is almost a gap, and a dialog that is folded has no line to spare. */
	if (is_whole || !has_scale)
		page_gap(page);
	if (has_scale)
		action_bars_scale(&bars, page);
	for (size_t i = 0; i < forecast->count && i < SHOWN; i++) {
		char text[TEXT_SIZE + SCRATCH_SIZE];
		char clean[TEXT_SIZE + SCRATCH_SIZE];
		if (bars.bar >= BAR_LEAST)
			action_bars_line(&bars, &forecast->items[i], page);
		else
			page_add(page, ROLE_TEXT, 2,
				 text_clean(
					 interruption_text(&forecast->items[i], text, sizeof(text)),
					 clean, sizeof(clean)));
	}
	if (forecast->count > SHOWN)
		page_addf(page, ROLE_DIM, 2, "%zu more with shorter downtime",
			  forecast->count - SHOWN);
}

/* Writes a sentence that needs two lines with one statement on each, where both fit. */
static void action_page_statements(struct page *page, enum role role, const char *text)
{
	char first[SCRATCH_SIZE];
	const char *between = strstr(text, "; ");
	if (between != NULL && strlen(text) < sizeof(first) && text_width(text) > page->width) {
		snprintf(first, sizeof(first), "%.*s;", (int)(between - text), text);
		const char *second = between + strlen("; ");
		if (MAX(text_width(first), text_width(second)) <= page->width) {
			page_add(page, role, 0, first);
			text = second;
		}
	}
	page_add(page, role, 0, text);
}

/* Writes the lines of these parts. */
static void action_page_lines(const struct vec *from, enum action_part first, enum action_part last,
			      struct page *page)
{
	VEC_FOREACH (const struct action_line, line, from) {
		if (line->part < first || line->part > last)
			continue;
		enum severity severity = line->severity;
		const char *text = line->text;
		size_t indent = strspn(text, " ");
		if (severity == SEVERITY_UNKNOWN && indent == 0)
			page_gap(page);
		enum role role = severity == SEVERITY_UNKNOWN ? ROLE_SECTION
				 : severity == SEVERITY_INFO  ? ROLE_TEXT
							      : role_of_severity(severity);
		if (line->part == ACTION_VERDICT)
			action_page_statements(page, role, text);
		else
			page_add(page, role, (int)indent, text + indent);
	}
}

/* Writes the warnings with a coloured sign and plain words, so that they are not louder than the outage above them. */
static void action_page_quiet_warnings(const struct vec *lines, struct page *page, bool ascii)
{
	VEC_FOREACH (const struct action_line, line, lines) {
		if (line->part != ACTION_WARNINGS)
			continue;
		if (line->severity == SEVERITY_UNKNOWN)
			page_gap(page);
		else
			page_pair(page, ROLE_WARNING, 0, mark_glyph(MARK_WARNING, ascii), ROLE_TEXT,
				  2, line->text + strspn(line->text, " "));
	}
}

/* Writes the age of the data and the last change of the configuration: somebody else may be at work, too. */
static void action_page_age(const struct act_dialog *d, struct page *page)
{
	char text[512];
	char when[128];
	const struct cluster *cluster = engine_cluster(d->task->options.engine);
	page_gap(page);
	if (action_age_text(d->task->plan, clock_wall_ms(), text, sizeof(text))[0] != '\0')
		page_add(page, ROLE_DIM, 0, text);
	if (cluster_cib(cluster) != NULL && cluster->cib->last_written.text != NULL)
		page_addf(page, ROLE_DIM, 0, "Last configuration change: %s by %s",
			  stamp_words(&cluster->cib->last_written, clock_wall_ms(), when,
				      sizeof(when)),
			  action_changed_by(cluster, text, sizeof(text)));
}

/* Returns a step's line in the checklist. A finished wait shows its result, unless it may have timed out unreported. */
static const char *action_page_step(const struct action_run *run, const struct step *step,
				    bool is_over, char *out, size_t size)
{
	if (action_run_has_kept(run, step))
		return step->kept;
	if (step->kind == STEP_WAIT && is_over && (!step->go_on || step->needed) &&
	    !action_run_has_missed(run, step))
		return condition_text(&step->until, out, size);
	return plan_step_text(step, out, size);
}

/* Shows the nodes' short names until short_names_end(). */
static void action_page_begin_names(const struct act_dialog *d)
{
	const struct world_cluster wc = engine_world(d->task->options.engine);
	node_names_begin(&wc, 1);
}

/* Writes the steps with a mark each: done, running, to come. */
static void action_page_checklist(const struct act_dialog *d, struct page *page, bool ascii)
{
	size_t done = action_run_steps_done(d->task->run);
	for (size_t i = 0; i < d->task->plan->steps.count; i++) {
		char text[1024];
		char clean[1024];
		const struct step *step = plan_step(d->task->plan, i);
		bool kept = action_run_has_kept(d->task->run, step);
		const char *open = ascii ? "-" : "·";
		const char *mark = open;
		enum role mark_role = ROLE_DIM;
		enum role role = ROLE_DIM;
		if (i < done) {
			mark = ascii ? "+" : "✓";
			mark_role = ROLE_OK;
			role = ROLE_TEXT;
		} else if (i == done && d->task->stage == TASK_RUNNING) {
			mark = ">";
			role = ROLE_STRONG;
		}
		if (kept)
			mark = open;
		if (action_run_has_missed(d->task->run, step)) {
			mark = "!";
			mark_role = ROLE_CRITICAL_TEXT;
		}
		const char *line =
			action_page_step(d->task->run, step, i < done, text, sizeof(text));
		page_pair(page, mark_role, 2, mark, role, 4,
			  text_clean(line, clean, sizeof(clean)));
	}
}

/* Writes the progress, the latest message first, since the list may be longer than the box. */
static void action_page_progress(const struct act_dialog *d, struct page *page, bool ascii)
{
	char line[1024] = "starting";
	const struct slice progress = slice_of_bytes(&d->progress);
	LINES_FOREACH (message, progress)
		snprintf(line, sizeof(line), "%.*s", (int)message.len, message.s);
	action_page_begin_names(d);
	/* A failure can quote a command. */
	if (d->outcome != NULL)
		page_add(page, d->good ? ROLE_OK : ROLE_CRITICAL_TEXT, 0,
			 d->good ? d->outcome : short_names_keep(d->outcome));
	else
		page_add(page, ROLE_STRONG, 0, line);
	page_gap(page);
	action_page_checklist(d, page, ascii);
	short_names_end();
	if (!plan_step(d->task->plan, 0)->shows_output || progress.len == 0)
		return;
	page_gap(page);
	LINES_FOREACH (message, progress) {
		char output[2048];
		snprintf(output, sizeof(output), "%.*s", (int)message.len, message.s);
		text_trim_partial(output);
		page_add(page, ROLE_TEXT, 2, output);
	}
}

/* Writes the effects on users and the warnings; steps and all effects only on request. */
static void action_page_plan(const struct act_dialog *d, struct page *page, bool ascii)
{
	const struct vec *lines = &d->task->lines;
	const struct preview *preview = d->task->preview;
	const struct action_line *items = lines->items;
	d->layer->dialog.folds = lines->count > 0 && items[lines->count - 1].part == ACTION_REST;
	action_page_begin_names(d);
	action_page_lines(lines, ACTION_VERDICT, ACTION_VERDICT, page);
	if (d->layer->dialog.whole)
		action_page_lines(lines, ACTION_SERVICES, ACTION_SERVICES, page);
	if (preview != NULL)
		action_bars_write(&preview->forecast, d->layer->dialog.whole, page);
	if (preview != NULL && preview->forecast.count > 0 &&
	    action_risk(d->task->plan, preview) != RISK_DATA)
		action_page_quiet_warnings(lines, page, ascii);
	else
		action_page_lines(lines, ACTION_WARNINGS, ACTION_WARNINGS, page);
	short_names_end(); /* what follows can have commands */
	action_page_lines(lines, ACTION_ADVICE, ACTION_ADVICE, page);
	d->layer->dialog.second = page->count;
	if (d->layer->dialog.whole) {
		action_page_lines(lines, ACTION_REST, ACTION_REST, page);
		return;
	}
	page_gap(page);
	if (preview != NULL && preview->asked && preview->ok && !page->is_dense)
		page_add(page, ROLE_DIM, 0, "Effects computed by Pacemaker's scheduler");
	page_pair(page, ROLE_KEY, 0, "+", ROLE_DIM, 2, "show all steps, effects and the undo");
}

/* Writes what still holds after the action: the forecast is history by then. */
static void action_page_aftermath(const struct act_dialog *d, struct page *page)
{
	const struct plan *plan = d->task->plan;
	char clean[1024];
	d->layer->dialog.folds = false;
	if (!d->good || plan->lasting == NULL)
		return;
	page_gap(page);
	page_add(page, ROLE_WARNING, 0, text_clean(plan->lasting, clean, sizeof(clean)));
}

void action_page_write(void *user, struct page *page, bool ascii)
{
	const struct act_dialog *d = user;
	char who[1024];
	if (d->task->differs && d->task->stage == TASK_ASKING) {
		page_addf(page, ROLE_WARNING, 0, "%s. The effects differ from what you confirmed.",
			  text_or(d->task->meanwhile, "The cluster has changed since the preview"));
		action_page_lines(&d->task->difference, ACTION_VERDICT, ACTION_REST, page);
	} else if (d->task->stage < TASK_RUNNING &&
		   changes_by_others_text(&d->act->others, d->act->display, d->task->options.engine,
					  who, sizeof(who))[0] != '\0')
		page_add(page, ROLE_WARNING, 0, who);
	if (d->refusal.text[0] != '\0')
		page_addf(page, ROLE_WARNING, 0, "Cannot run this action: %s.", d->refusal.text);
	/* The preview of a refused action is out of date. */
	if (d->task->stage == TASK_REFUSED) {
		d->layer->dialog.folds = false;
		return;
	}
	if (d->task->lock_progress != NULL)
		page_add(page, ROLE_STRONG, 0, d->task->lock_progress);
	/* While the action runs, its progress comes first: the rest was read before. */
	if (d->task->stage == TASK_RUNNING || d->task->stage == TASK_OVER)
		action_page_progress(d, page, ascii);
	/* The preview of a supposed event is all that there is to see of it. */
	if (d->task->stage == TASK_OVER && !d->task->plan->supposed)
		action_page_aftermath(d, page);
	else
		action_page_plan(d, page, ascii);
	if (d->task->stage == TASK_PREVIEWING || d->task->stage == TASK_CHECKING) {
		page_gap(page);
		page_add(page, ROLE_DIM, 0, "Pacemaker's scheduler is computing the effects");
	}
	/* The age of the data matters only before the action begins. */
	if (d->task->stage < TASK_RUNNING && d->layer->dialog.whole)
		action_page_age(d, page);
}
