/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Starts `holter job` from the console, in the console's terminal. */

#include "console/action_dialog.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/argv.h"
#include "base/attr.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/shell.h"
#include "base/text.h"
#include "collectors/source.h"
#include "config/settings.h"
#include "console/display/display.h"
#include "console/palette_line.h"
#include "console/screen_box.h"
#include "console/screen_state.h"
#include "engine/fleet.h"
#include "engine/node_hosts.h"
#include "views/view.h"

/* The menu of jobs. The label of an entry is the arguments of `holter job`. */
struct job_menu {
	struct console_actions *act;
	struct arena *arena;
	size_t cluster; /* index in the world */
	struct vec entries; /* of struct menu_entry */
};

/* Called when the terminal is back. `text` has the reason if no job could begin. */
static void jobs_on_ended(void *user, int status, const char *text)
{
	struct console_actions *act = user;
	static const char prefix[] = "holter: ";
	size_t skip = text_has_prefix(text, prefix) ? strlen(prefix) : 0;
	if (status != EXIT_SUCCESS && text[0] != '\0')
		screen_message(act->screen, "%.*s", (int)strcspn(text + skip, "\n"), text + skip);
	display_refresh(act->display);
}

bool jobs_run(struct console_actions *act, const struct world *world, const char *const *words,
	      struct error *err)
{
	if (action_dialog_is_forbidden(act, world))
		return error_set(err, "%s", action_dialog_refusal(world));
	if (display_simulation(act->display) != NULL)
		return error_set(err, "jobs need a live cluster");
	struct arena *arena = arena_new();
	static const char *const command[] = { "holter", "job", "--enter-ends" };
	const char *const *first =
		program_join_arguments(command, ARRAY_SIZE(command), words, arena);
	const struct cluster_settings *cluster =
		fleet_settings(display_fleet(act->display), world->current);
	bool ok = display_lend(act->display,
			       settings_pass_on(act->settings, FOR_JOB, cluster->config, first,
						argv_count(first), arena),
			       node_hosts_list_logins(cluster, arena), jobs_on_ended, act, err);
	arena_free(arena);
	return ok;
}

/* The same for a typed line. */
static bool jobs_run_line(struct console_actions *act, const struct world *world, const char *line,
			  struct error *err)
{
	struct arena *arena = arena_new();
	const char *const *words = shell_split(line, arena, err);
	bool ok = words != NULL && jobs_run(act, world, words, err);
	arena_free(arena);
	return ok;
}

/* Without arguments, `holter job` lists the jobs. */
static bool jobs_run_verb(void *user, UNUSED struct screen *screen, const struct world *world,
			  size_t count, const char *const *arguments, struct error *err)
{
	return jobs_run_line(user, world, count == 0 ? "" : arguments[0], err);
}

const struct palette_verb act_job_verb = {
	.name = "job",
	.arguments = { PALETTE_TEXT },
	.help = "Start or resume a job: job patch, job resume",
	.run = jobs_run_verb,
};

bool jobs_are_shown(const struct screen *screen)
{
	return strcmp(screen_view(screen)->name, "jobs") == 0;
}

static void jobs_chosen(void *user, struct screen *screen, const struct world *world, size_t entry)
{
	const struct job_menu *menu = user;
	const struct menu_entry *entries = menu->entries.items;
	const struct world its = action_dialog_world(world, menu->cluster);
	struct error err;
	if (!jobs_run_line(menu->act, &its, entries[entry].label, &err))
		screen_message(screen, "%s", err.text);
}

static void jobs_closed(void *user)
{
	struct job_menu *menu = user;
	vec_done(&menu->entries);
	arena_free(menu->arena);
	free(menu);
}

static void jobs_add_entry(struct job_menu *menu, const char *text, const char *note, char letter)
{
	VEC_ADD(&menu->entries, struct menu_entry, .label = text, .note = note, .letter = letter);
}

/* Adds the jobs that can be started. Each shows all of its stages, and asks before it does anything. */
static void jobs_add_new(struct job_menu *menu, const struct cluster *cluster)
{
	const struct settings *settings = menu->act->settings;
	jobs_add_entry(menu, "recover", "Step through the pending recovery", 'r');
	jobs_add_entry(menu, "patch", "Patch and reboot all nodes, one at a time", 'p');
	jobs_add_entry(menu, "check", "Test agents and fence devices on each node; nothing stops",
		       'c');
	for (size_t i = 0; i < settings->job_count; i++)
		jobs_add_entry(menu, settings->jobs[i].name, settings->jobs[i].help, '\0');
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (pacemaker_node_is_member(node->pcmk))
			jobs_add_entry(menu, arena_printf(menu->arena, "drill %s", node->name),
				       "Fail over and back, and measure the downtime", '\0');
	}
}

void jobs_open_menu(struct console_actions *act, const struct world *world)
{
	const struct world_cluster *wc = view_cluster(world);
	if (cluster_cib(world_joined(wc)) == NULL) {
		screen_message(act->screen, "the CIB is unavailable");
		return;
	}
	struct job_menu *menu = xcalloc(1, sizeof(*menu));
	menu->act = act;
	menu->arena = arena_new();
	menu->cluster = world->current;
	if (cib_pair_find(&wc->cluster->cib->job, "holter-job-name") != NULL) {
		jobs_add_entry(menu, "resume", "Resume the job", 'r');
		jobs_add_entry(menu, "resume --skip", "Skip to its next stage", 's');
		jobs_add_entry(menu, "stop", "Abandon the job and leave everything as it is", 'e');
	} else {
		jobs_add_new(menu, wc->cluster);
	}
	struct menu_layer *layer = screen_open_menu(act->screen);
	layer->menu.title =
		action_dialog_title(menu->arena, action_dialog_cluster_name(world), "Jobs");
	layer->menu.entries = menu->entries.items;
	layer->menu.count = menu->entries.count;
	layer->chosen = jobs_chosen;
	layer->closed = jobs_closed;
	layer->user = menu;
}
