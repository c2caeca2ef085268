/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/action_dialog.h"

#include <stdlib.h>
#include <string.h>

#include "actions/commands/alias.h"
#include "actions/jobs/job.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/mem.h"
#include "base/same.h"
#include "config/option.h"
#include "config/settings.h"
#include "console/action_dialog.h"
#include "console/palette_line.h"
#include "views/view.h"

/* What a verb's `run` gets. */
struct act_verb {
	struct console_actions *act;
	const struct command *command;
	const struct alias *alias; /* NULL: the command has its own name */
};

_Static_assert(PALETTE_ARGUMENTS_MAX == COMMAND_ARGUMENTS_MAX,
	       "a verb has room for every argument");

static bool set_option(void *user, enum option_id id, const char *value, struct error *err)
{
	struct command_input *input = user;
	if (id == OPT_LIFETIME)
		input->lifetime = value;
	else if (id == OPT_OFF)
		return option_bool(value, &input->off) || error_set(err, "expected yes or no");
	else if (id == OPT_KEEP_CONSTRAINT)
		return option_bool(value, &input->keep) || error_set(err, "expected yes or no");
	else if (id == OPT_FORCE)
		return option_bool(value, &input->force) || error_set(err, "expected yes or no");
	else
		return error_set(err,
				 "only --lifetime, --keep, --off and --force are allowed here");
	return true;
}

static enum palette_argument argument_of(enum argument_kind kind)
{
	switch (kind) {
	case ARGUMENT_NONE: return PALETTE_NOTHING;
	case ARGUMENT_NODE: return PALETTE_NODE;
	case ARGUMENT_RESOURCE: return PALETTE_RESOURCE;
	case ARGUMENT_SERVER: return PALETTE_SERVER;
	case ARGUMENT_PARAMETER: return PALETTE_PARAMETER;
	case ARGUMENT_META: return PALETTE_META;
	case ARGUMENT_PROPERTY: return PALETTE_PROPERTY;
	case ARGUMENT_ATTRIBUTE: return PALETTE_ATTRIBUTE;
	case ARGUMENT_OPERATION: return PALETTE_OPERATION;
	case ARGUMENT_ASSIGNMENT: return PALETTE_ASSIGNMENT;
	case ARGUMENT_CONSTRAINT: return PALETTE_CONSTRAINT;
	default: return PALETTE_TEXT;
	}
}

/* A VALUE is the rest of the line, so it includes a --force at the end. Removes that, and returns whether it was there. */
static bool action_words_cut_force(char *value)
{
	char *blank = strrchr(value, ' ');
	if (!same_text(blank, " --force"))
		return false;
	*blank = '\0';
	return true;
}

/* Options and arguments as `holter do` takes them; a choice in front ("on NODE") is told with all that follows. */
static bool read_words(const struct act_verb *verb, size_t count, const char *const *typed,
		       struct arena *arena, struct command_input *input, struct error *err)
{
	const struct command *command = verb->command;
	char *argv[PALETTE_TYPED_MAX + 2] = { arena_strdup(arena, command->name) };
	const char *items[PALETTE_TYPED_MAX + 1];
	struct option_words words = { .items = items, .room = ARRAY_SIZE(items) };
	int argc = 1;
	for (size_t i = 0; i < count && argc <= PALETTE_TYPED_MAX; i++)
		argv[argc++] = arena_strdup(arena, typed[i]);
	if (count == 1 && command->arguments[0].kind == ARGUMENT_CHOICE) {
		char *rest = argv[--argc];
		while (argc <= PALETTE_TYPED_MAX && (argv[argc] = strsep(&rest, " ")) != NULL)
			argc++;
	}
	if ((command->options & COMMAND_FORCE) != 0 && count > 0 &&
	    count <= COMMAND_ARGUMENTS_MAX &&
	    (command->arguments[count - 1].kind == ARGUMENT_ASSIGNMENT ||
	     argument_of(command->arguments[count - 1].kind) == PALETTE_TEXT))
		input->force = action_words_cut_force(argv[argc - 1]);
	return options_parse(FOR_DO, argc, argv, set_option, input, &words, err) &&
	       alias_check_count(verb->alias, words.count, err) &&
	       command_read(command, words.items, words.count, input, err);
}

static bool run_verb(void *user, UNUSED struct screen *screen, const struct world *world,
		     size_t count, const char *const *arguments, struct error *err)
{
	const struct act_verb *verb = user;
	if (action_dialog_is_forbidden(verb->act, world))
		return error_set(err, "%s", action_dialog_refusal(world));
	const struct world_cluster *wc = view_cluster(world);
	struct command_input input = { 0 };
	struct arena *arena = arena_new();
	bool ok = read_words(verb, count, arguments, arena, &input, err) &&
		  alias_check_resource(verb->alias, world_joined(wc), input.values[0], err) &&
		  action_dialog_begin_input(verb->act, world, &input, err);
	arena_free(arena);
	return ok;
}

static void action_words_add_jobs(struct console_actions *act)
{
	const struct settings *settings = act->settings;
	act->actor.jobs = xcalloc(settings->job_count + 1, sizeof(*act->actor.jobs));
	act->actor.job_count = settings->job_count;
	for (size_t i = 0; i < settings->job_count; i++)
		act->actor.jobs[i] = (struct job){ .name = settings->jobs[i].name,
						   .help = settings->jobs[i].help,
						   .targets = JOB_ON_NODE };
}

void act_verbs_new(struct console_actions *act)
{
	struct error unused;
	size_t alias_count;
	const struct alias *aliases = alias_list(&alias_count);
	size_t own = command_count();
	size_t count = own + alias_count;
	size_t more;
	const struct palette_verb *others = console_script_verbs(&more);
	struct palette_verb *verbs = xcalloc(count + more + 2, sizeof(*verbs));
	struct act_verb *users = xcalloc(count, sizeof(*users));
	for (size_t i = 0; i < count; i++) {
		const struct alias *alias = i < own ? NULL : &aliases[i - own];
		const struct command *command =
			alias == NULL ? command_at(i) : command_find(alias->command, &unused);
		users[i] = (struct act_verb){ .act = act, .command = command, .alias = alias };
		verbs[i].name = alias == NULL ? command->name : alias->name;
		verbs[i].help = alias == NULL ? command->help : alias->help;
		verbs[i].run = run_verb;
		verbs[i].user = &users[i];
		verbs[i].repeats = command->options != 0; /* they stand anywhere */
		for (size_t a = 0; a < COMMAND_ARGUMENTS_MAX; a++)
			verbs[i].arguments[a] = argument_of(command->arguments[a].kind);
	}
	for (size_t i = 0; i < more; i++) {
		verbs[count + i] = others[i];
		verbs[count + i].user = &act->script;
	}
	verbs[count + more] = act_job_verb;
	verbs[count + more].user = act;
	verbs[count + more + 1] = act_ack_verb;
	verbs[count + more + 1].user = act;
	action_words_add_jobs(act);
	act->verbs = verbs;
	act->verb_users = users;
	act->actor.verbs = verbs;
	act->actor.verb_count = count + more + 2;
}

void act_verbs_free(struct console_actions *act)
{
	free(act->actor.jobs);
	free(act->verbs);
	free(act->verb_users);
}
