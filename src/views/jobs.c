/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of jobs: the running job with its stages, or the jobs that can be started, and when things were last
 * tested. `holter job` runs them: the console lends it the terminal (console/jobs.c). */

#include "actions/jobs/drill_record.h"
#include "actions/jobs/job.h"
#include "actions/jobs/recover.h"
#include "actions/jobs/state.h"
#include "actions/jobs/text.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/vec.h"
#include "ui/keymap.h"
#include "ui/page.h"
#include "views/list.h"
#include "views/parts.h"

#define TEXT_INDENT    3
#define COMMAND_INDENT 11
#define HELP_INDENT    38
#define HELP_GAP       2

static void jobs_add_lines(struct page *page, enum role role, struct vec *lines)
{
	VEC_FOREACH (const char *, line, lines)
		page_add(page, role, TEXT_INDENT, *line);
	vec_done(lines);
}

static void jobs_add_section(struct page *page, const char *title)
{
	page_gap(page);
	page_add(page, ROLE_SECTION, 1, title);
}

static void jobs_add_next(struct page *page, const char *label, const char *command)
{
	page_pair(page, ROLE_DIM, TEXT_INDENT, label, ROLE_COMMAND, COMMAND_INDENT, command);
}

static void jobs_add_stages(struct page *page, const struct job *job, const struct job_state *state,
			    struct arena *arena)
{
	jobs_add_section(page, "Stages");
	for (size_t i = 0; i < job->stage_count; i++) {
		if (job_skips_stage(&job->stages[i], &state->values))
			continue;
		page_pair(page, ROLE_STRONG, 1, i == state->stage ? ">" : "",
			  i < state->stage    ? ROLE_DIM
			  : i == state->stage ? ROLE_STRONG
					      : ROLE_TEXT,
			  TEXT_INDENT, job_stage_text(job, i, state, arena));
	}
}

static void jobs_add_running(struct page *page, const struct job_state *state,
			     const struct cluster *cluster, struct arena *arena)
{
	struct error err;
	struct vec lines = { 0 };
	const struct job *job = job_of_state(state, NULL, 0, &err);
	const char *left = job_left_text(state, cluster, arena);
	job_state_lines(job, state, arena, &lines);
	jobs_add_lines(page, ROLE_TEXT, &lines);
	if (left != NULL)
		page_add(page, ROLE_TEXT, TEXT_INDENT, left);
	if (job != NULL)
		jobs_add_stages(page, job, state, arena);
	page_gap(page);
	jobs_add_next(page, "resume", "holter job resume");
	jobs_add_next(page, "stop", "holter job stop");
}

/* A command that is too long for its column has a line of its own. */
static void jobs_add_choice(struct page *page, const char *command, const char *help)
{
	if (TEXT_INDENT + text_width(command) + HELP_GAP > HELP_INDENT) {
		page_add(page, ROLE_COMMAND, TEXT_INDENT, command);
		command = "";
	}
	page_pair(page, ROLE_COMMAND, TEXT_INDENT, command, ROLE_TEXT, HELP_INDENT, help);
}

static void jobs_add_choices(struct page *page, const struct cluster *cluster, struct arena *arena)
{
	struct vec due = { 0 };
	struct vec records = { 0 };
	page_add(page, ROLE_TEXT, TEXT_INDENT, "No job is running.");
	recover_lines(cluster, arena, &due);
	if (due.count > 0)
		jobs_add_section(page, "Available recoveries");
	jobs_add_lines(page, ROLE_COMMAND, &due);
	jobs_add_section(page, "Available jobs");
	for (size_t i = 0; i < job_count(); i++) {
		const struct job *job = job_at(i);
		if (job->recovery != NULL)
			continue;
		jobs_add_choice(page,
				arena_printf(arena, "holter job %s%s", job->name,
					     arena_prefixed(arena, " ", job->usage)),
				job->help);
	}
	jobs_add_choice(page, "holter job check",
			"Test agents and fence devices on each node without stopping anything");
	drill_record_lines(cluster, clock_wall_ms(), arena, &records);
	jobs_add_section(page, "Last tested");
	jobs_add_lines(page, ROLE_TEXT, &records);
}

static void jobs_fill(struct page *page, const struct cluster *cluster)
{
	struct job_state state;
	struct error err;
	page_add(page, ROLE_SECTION, 1, "Jobs: multi-step procedures");
	if (clock_stands()) {
		page_add(page, ROLE_DIM, 1,
			 "You are viewing history. Jobs run only on the live cluster.");
		return;
	}
	if (cluster_cib(cluster) == NULL) {
		page_add(page, ROLE_DIM, 1, "The Pacemaker configuration is unavailable.");
		return;
	}
	struct arena *arena = arena_new();
	job_state_init(&state);
	if (!job_state_read(&state, &cluster->cib->job, &err))
		page_add(page, ROLE_WARNING, TEXT_INDENT, err.text);
	else if (state.name != NULL)
		jobs_add_running(page, &state, cluster, arena);
	else
		jobs_add_choices(page, cluster, arena);
	char key[KEY_NAME_SIZE];
	page_gap(page);
	page_addf(page, ROLE_DIM, 1,
		  "Press %s or type :job NAME to start or resume a job. holter shows every stage "
		  "and asks for confirmation first.",
		  binding_key_label(BINDING_MENU, key));
	job_state_done(&state);
	arena_free(arena);
}

static void jobs_draw(const struct world *world, void *state, struct surface *surface,
		      struct rect rect)
{
	struct page *page = state;
	const struct world_cluster *wc = view_cluster(world);
	page_begin(page, rect.width);
	jobs_fill(page, world_joined(wc));
	page_draw(page, surface, rect);
}

const struct view jobs_view = {
	.name = "jobs",
	.title = "Jobs",
	.aside = true,
	.help = "The running job and its stages, or the jobs you can start.",
	.state_size = sizeof(struct page),
	.draw = jobs_draw,
	.key = parts_text_key,
	.page = parts_text,
	.done = parts_text_done,
};
