/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the next step of a problem by one key: a command that only looks opens a page, an action its preview. */

#include "console/act.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/look.h"
#include "actions/request.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/shell.h"
#include "base/text.h"
#include "collectors/source.h"
#include "commands/command.h"
#include "commands/lookup.h"
#include "console/action_dialog.h"
#include "console/palette.h"
#include "console/screen_box.h"
#include "console/screen_state.h"
#include "display/display.h"
#include "engine/engine.h"
#include "model/cluster.h"
#include "model/problem.h"
#include "tables/finding.h"
#include "ui/keymap.h"
#include "ui/prompt.h"
#include "views/view.h"

/* The tools' commands that are next steps. "*" stands for any word, at the end for all that follow. `command` is the operator command that
 * does the same, with the first words for "*" as its arguments, or "" if the tool only reads. */
static const struct {
	const char *tool;
	const char *command;
} known_tools[] = {
	{ "crm_resource --cleanup -r * -N *", "cleanup" },
	{ "crm_resource --cleanup -r *", "cleanup" },
	{ "crm_resource --cleanup -N *", "node-cleanup" },
	{ "crm_resource --refresh -r * -N *", "refresh" },
	{ "crm_resource --refresh -r *", "refresh" },
	{ "crm_resource --clear -r * -N *", "clear" },
	{ "crm_resource --meta -r * -p is-managed -v true", "manage" },
	{ "crm_resource --meta -r * -p maintenance -v false", "manage" },
	{ "crm_resource --meta -r * -p target-role -v Started", "start" },
	{ "crm_standby --delete -N *", "unstandby" },
	{ "crm_attribute --delete -N * -n maintenance", "node-maintenance off" },
	{ "crm_attribute --delete -N * -n maintenance -l reboot", "node-maintenance off" },
	{ "crm_attribute --type=crm_config --name=maintenance-mode --delete",
	  "maintenance-mode off" },
	{ "crm_attribute --type=crm_config --name=stonith-enabled --update=true", "fencing on" },
	{ "crm_attribute --type=crm_config --name=fencing-enabled --update=true", "fencing on" },
	{ "crm_ticket --activate --ticket *", "ticket grant" },
	{ "stonith_admin --cleanup --history *", "fencing-cleanup" },
	{ "systemctl start pacemaker", "pacemaker-start" },
	{ "attrd_updater --query *", "" },
	{ "booth list", "" },
	{ "cibadmin --query", "" },
	{ "corosync-cfgtool -s", "" },
	{ "corosync-qdevice-tool -s", "" },
	{ "corosync-quorumtool -l", "" },
	{ "corosync-quorumtool -s", "" },
	{ "crm_failcount --query *", "" },
	{ "crm_mon *", "" },
	{ "crm_node --list", "" },
	{ "crm_resource --constraints *", "" },
	{ "crm_resource --list-operations *", "" },
	{ "crm_resource --locate *", "" },
	{ "crm_resource --query-xml *", "" },
	{ "crm_resource --why *", "" },
	{ "crm_simulate --live-check *", "" },
	{ "crm_ticket --info *", "" },
	{ "crmadmin -D", "" },
	{ "curl -i *", "" },
	{ "curl -ik *", "" },
	{ "dlm_tool ls", "" },
	{ "drbdadm status *", "" },
	{ "grep *", "" },
	{ "journalctl *", "" },
	{ "nc -zv *", "" },
	{ "openssl s_client -connect *", "" },
	{ "ping -c *", "" },
	{ "ss *", "" },
	{ "stonith_admin --history *", "" },
	{ "stonith_admin --list *", "" },
	{ "stonith_admin --list-registered", "" },
	{ "systemctl status *", "" },
	{ "timedatectl", "" },
};

/* The command of a next step. */
struct next_step {
	const char *node; /* where it runs; NULL: where the cluster is read */
	const char *const *argv; /* NULL-terminated */
	const char *command; /* of known_tools; NULL: it is not there */
	const char *values[COMMAND_ARGUMENTS_MAX]; /* arguments of `command` */
	size_t value_count;
};

/* The output of a command that only reads. */
struct next_step_output {
	struct look *look;
	struct display *display;
	struct dialog_layer *layer;
	const struct engine *engine;
	char *title;
	struct bytes text; /* masked, which takes all of it: empty while the command runs */
	bool is_log; /* the newest lines are the last ones */
};

static bool next_step_fits(const char *pattern, struct next_step *step, struct arena *arena)
{
	char *rest = arena_strdup(arena, pattern);
	const char *const *word = step->argv;
	const char *wanted = "";
	step->value_count = 0;
	while (*word != NULL && (wanted = strsep(&rest, " ")) != NULL) {
		bool is_any = strcmp(wanted, "*") == 0;
		if (!is_any && strcmp(wanted, *word) != 0)
			return false;
		if (is_any && step->value_count < COMMAND_ARGUMENTS_MAX)
			step->values[step->value_count++] = *word;
		word++;
	}
	bool is_open = pattern[strlen(pattern) - 1] == '*';
	return *word == NULL ? rest == NULL || strcmp(rest, "*") == 0 : is_open;
}

/* With ssh, a shell on the node splits the words after its name again. */
static bool next_step_read_remote(struct next_step *step, struct arena *arena, struct error *err)
{
	if (strcmp(step->argv[0], "ssh") != 0 || step->argv[1] == NULL || step->argv[2] == NULL)
		return true;
	step->node = step->argv[1];
	struct bytes line = { 0 };
	for (const char *const *word = step->argv + 2; *word != NULL; word++)
		bytes_printf(&line, "%s ", *word);
	step->argv = shell_split(arena_take(arena, &line), arena, err);
	return step->argv != NULL;
}

/* Reads the next command of a problem. Returns false with `err` if no key can run it. */
static bool next_step_read(const struct problem *problem, struct next_step *step,
			   struct arena *arena, struct error *err)
{
	*step = (struct next_step){ .argv = shell_split(problem->command, arena, err) };
	if (step->argv == NULL || !next_step_read_remote(step, arena, err))
		return false;
	if (problem->command_looks)
		step->command = "";
	for (size_t i = 0; i < ARRAY_SIZE(known_tools) && step->command == NULL; i++) {
		if (next_step_fits(known_tools[i].tool, step, arena))
			step->command = known_tools[i].command;
	}
	return step->command != NULL || strcmp(step->argv[0], "holter") == 0 ||
	       error_set(err, "holter cannot preview this command");
}

/* Among more problems, the search takes longer than a frame may: the key is offered, and says if there is no step. */
#define PROBLEMS_SEARCHED 100

static const struct problem *next_step_problem(const struct world *world,
					       const struct subject *selected)
{
	const struct world_cluster *wc = view_cluster(world);
	return wc == NULL || wc->problems == NULL || selected == NULL
		       ? NULL
		       : finding_worst_problem(wc, selected, true);
}

bool next_step_exists(const struct console_actions *act, const struct world *world,
		      const struct subject *selected)
{
	struct next_step step;
	struct error err;
	const struct world_cluster *wc = view_cluster(world);
	if (world->past != NULL || action_dialog_is_forbidden(act, world))
		return false;
	if (wc != NULL && wc->problems != NULL && wc->problems->count > PROBLEMS_SEARCHED)
		return true;
	const struct problem *problem = next_step_problem(world, selected);
	if (problem == NULL)
		return false;
	struct arena *arena = arena_new();
	bool is_there = next_step_read(problem, &step, arena, &err);
	arena_free(arena);
	return is_there;
}

static void next_step_write(void *user, struct page *page, UNUSED bool ascii)
{
	const struct next_step_output *output = user;
	struct arena *arena = arena_new();
	const char *trouble = look_trouble(output->look);
	char clean[4096];
	const size_t len = output->text.len;
	const char *text = text_or(output->text.data, "");
	for (const char *end = text + len; text < end;) {
		const char *newline = memchr(text, '\n', (size_t)(end - text));
		const char *line = arena_strndup(
			arena, text, (size_t)((newline == NULL ? end : newline) - text));
		page_add(page, ROLE_TEXT, 0, text_clean(line, clean, sizeof(clean)));
		text = newline == NULL ? end : newline + 1;
	}
	arena_free(arena);
	if (look_is_running(output->look))
		page_add(page, ROLE_DIM, 0, "Running...");
	else if (trouble != NULL)
		page_add(page, ROLE_WARNING, 0, trouble);
	else if (len == 0)
		page_add(page, ROLE_DIM, 0, "No output.");
}

static void next_step_ended(void *user)
{
	struct next_step_output *output = user;
	const struct cluster *cluster = engine_cluster(output->engine);
	struct arena *arena = arena_new();
	size_t len;
	const char *text = look_text(output->look, &len);
	secret_mask(&output->text, text, len,
		    cluster == NULL || cluster->cib == NULL
			    ? NULL
			    : cib_masked_names(cluster->cib, arena));
	arena_free(arena);
	if (output->is_log)
		output->layer->dialog.page.top = SIZE_MAX;
	display_redraw(output->display);
}

static void next_step_closed(void *user)
{
	struct next_step_output *output = user;
	look_free(output->look);
	bytes_done(&output->text);
	free(output->title);
	free(output);
}

static void next_step_pressed(void *user, struct screen *screen, UNUSED const struct world *world,
			      UNUSED size_t button)
{
	const struct next_step_output *output = user;
	screen_close(screen, output->layer);
}

static void next_step_run_tool(struct console_actions *act, const struct world *world,
			       const struct next_step *step, const char *title, struct error *err)
{
	struct next_step_output *output = xcalloc(1, sizeof(*output));
	const struct look_options options = {
		.io = display_io(act->display),
		.engine = display_engine(act->display, world->current),
		.is_simulated = display_simulation(act->display) != NULL,
		.ended = next_step_ended,
		.user = output,
	};
	display_reach_hosts(act->display);
	output->display = act->display;
	output->engine = options.engine;
	output->title = xstrdup(title);
	output->is_log = text_is_choice("grep|journalctl", step->argv[0]);
	output->look = look_begin(&options, step->node, step->argv, err);
	if (output->look == NULL) {
		next_step_closed(output);
		return;
	}
	struct dialog_layer *layer = screen_open_dialog(act->screen);
	layer->dialog.title = output->title;
	layer->dialog.write = next_step_write;
	layer->dialog.user = output;
	layer->pressed = next_step_pressed;
	layer->closed = next_step_closed;
	layer->user = output;
	output->layer = layer;
	dialog_add_button(&layer->dialog, "Close", false);
}

/* Opens the preview of an operator command. */
#define WORDS_MAX (COMMAND_ARGUMENTS_MAX + 2)

/* Writes the operator command that does the same as a tool, and its arguments. Returns the number of words. */
static size_t next_step_words(const struct next_step *step, const char *words[static WORDS_MAX],
			      struct arena *arena)
{
	size_t count = 0;
	char *rest = arena_strdup(arena, step->command);
	for (char *word; (word = strsep(&rest, " ")) != NULL;)
		words[count++] = word;
	for (size_t i = 0; i < step->value_count && count <= COMMAND_ARGUMENTS_MAX; i++)
		words[count++] = step->values[i];
	/* A command on a node without other names is about that node. */
	if (step->node != NULL && step->value_count == 0)
		words[count++] = step->node;
	return count;
}

/* Finds the operator command of a next step. False if it has none. */
static bool next_step_input(const struct next_step *step, struct command_input *input,
			    struct arena *arena)
{
	struct error err;
	const char *known[WORDS_MAX] = { "" };
	const char *const *words = known;
	size_t count = 0;
	if (step->command != NULL) {
		count = next_step_words(step, known, arena);
	} else if (same_text(step->argv[1], "do")) {
		words = step->argv + 2;
		while (words[count] != NULL)
			count++;
	}
	const struct command *command = count == 0 ? NULL : command_find(words[0], &err);
	return command != NULL && command_read(command, words + 1, count - 1, input, &err);
}

const char *next_step_translate(void *user, const struct world *world,
				const struct problem *problem, struct arena *arena)
{
	const struct console_actions *act = user;
	const struct equivalents in =
		action_equivalents(display_engine(act->display, world->current));
	struct command_input input = { .cluster = in.cluster, .now_ms = world->now_ms };
	struct next_step step;
	struct error err;
	if (in.dialect == DIALECT_PACEMAKER || in.cluster == NULL ||
	    !next_step_read(problem, &step, arena, &err) || !next_step_input(&step, &input, arena))
		return NULL;
	struct plan *plan = command_plan(&input, &err);
	const char *line = NULL;
	/* A pasted equivalent would skip the confirmation that guards against data loss. */
	if (plan != NULL && plan->risk != RISK_DATA)
		line = arena_strdup(arena, equivalent_line(&in, plan));
	plan_free(plan);
	return line;
}

static void next_step_preview(struct console_actions *act, const struct world *world,
			      const struct next_step *step, struct arena *arena, struct error *err)
{
	const char *words[WORDS_MAX] = { "" };
	size_t count = next_step_words(step, words, arena);
	const struct command *command = command_find(words[0], err);
	if (command != NULL)
		action_dialog_begin(act, world, command, words + 1, count - 1, NULL, 0, err);
}

/* Opens the palette with a command that lacks its value, followed by the present value. */
static void next_step_ask_value(struct console_actions *act, const struct world *world,
				const char *const *words)
{
	const struct world_cluster *wc = view_cluster(world);
	const struct cib_resource *r = wc == NULL ? NULL : lookup_cib(wc->cluster, words[1]);
	const char *is = r == NULL ? NULL : cib_value(cib_settings(r), words[2]);
	char line[PROMPT_SIZE];
	int len = snprintf(line, sizeof(line), "%s %s %s ", words[0], words[1], words[2]);
	if (is != NULL && (size_t)len + strlen(is) < sizeof(line))
		snprintf(line + len, sizeof(line) - (size_t)len, "%s", is);
	palette_open(act->screen, line);
}

/* "holter do …" or "holter job …" */
static void next_step_run_holter(struct console_actions *act, const struct world *world,
				 const struct next_step *step, struct error *err)
{
	const char *const *words = step->argv + 1;
	size_t count = 0;
	while (words[count] != NULL)
		count++;
	const struct command *command =
		count > 1 && strcmp(words[0], "do") == 0 ? command_find(words[1], err) : NULL;
	if (command != NULL && command_lacks_value(command, count - 2))
		next_step_ask_value(act, world, words + 1);
	else if (command != NULL)
		action_dialog_begin(act, world, command, words + 2, count - 2, NULL, 0, err);
	else if (count > 0 && strcmp(words[0], "job") == 0)
		jobs_run(act, world, words + 1, err);
	else
		error_set(err, "holter cannot preview this command");
}

void next_step_begin(struct console_actions *act, const struct world *world,
		     const struct subject *selected)
{
	struct next_step step;
	struct error err = { "" };
	const struct problem *problem = next_step_problem(world, selected);
	if (problem == NULL) {
		screen_message(act->screen, "no next step: select a problem first");
		return;
	}
	struct arena *arena = arena_new();
	char key[KEY_NAME_SIZE];
	if (!next_step_read(problem, &step, arena, &err))
		error_set(&err, "%s; press %s to copy it", arena_strdup(arena, err.text),
			  binding_key_label(BINDING_COPY, key));
	else if (step.command == NULL)
		next_step_run_holter(act, world, &step, &err);
	else if (step.command[0] == '\0')
		next_step_run_tool(act, world, &step, problem->command, &err);
	else
		next_step_preview(act, world, &step, arena, &err);
	if (err.text[0] != '\0')
		screen_message(act->screen, "%s", err.text);
	arena_free(arena);
}
