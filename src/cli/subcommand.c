/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/same.h"
#include "base/workdir.h"
#include "cli/list.h"

#include <assert.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "actions/jobs/suggest.h"
#include "actions/jobs/user_jobs.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hidden_args.h"
#include "base/io/host_access.h"
#include "base/io/password_loan.h"
#include "base/io/ssh_dialog.h"
#include "base/io/tty_prompt.h"
#include "base/log.h"
#include "base/program.h"
#include "base/text.h"
#include "cli/commit.h"
#include "cli/do.h"
#include "cli/do_args.h"
#include "cli/help/examples.h"
#include "cli/help/options.h"
#include "cli/inputs.h"
#include "config.h"
#include "config/option.h"
#include "config/settings.h"
#include "engine/probe_client.h"
#include "parsers/catalogue/catalogue.h"
#include "report/report.h"

static void subcommand_print_row(const struct subcommand *command)
{
	printf("  %-11s%s\n", command->name, command->help);
}

/* The shell completions read each list whose heading begins with "Commands". */
static void subcommand_print_list(const struct subcommand *table)
{
	static const char *const headings[] = {
		[SUBCOMMAND_WATCH] = "Commands to watch a cluster",
		[SUBCOMMAND_CHANGE] = "Commands to fix or change it",
		[SUBCOMMAND_HISTORY] = "Commands to find out what happened",
		[SUBCOMMAND_MONITOR] = "Commands for monitoring and alerts",
		[SUBCOMMAND_SETUP] = "Commands to check the setup",
		[SUBCOMMAND_LEARN] = "Commands to learn and practice",
	};
	for (enum subcommand_task task = 0; task < ARRAY_SIZE(headings); task++) {
		printf("\n%s:\n", headings[task]);
		for (const struct subcommand *c = table; c->name != NULL; c++) {
			if (c->task == task)
				subcommand_print_row(c);
		}
	}
}

/* `holter --help`, which must fit in 40 lines of 80 columns. */
static void subcommand_print_overview(const struct subcommand *table)
{
	puts("Usage: holter [COMMAND] [ARG]... [OPTION]...\n"
	     "holter shows what is wrong in a Pacemaker, corosync and HAProxy cluster, who is\n"
	     "affected, and what to run next. Without a command, it opens the console.");
	help_print_examples(table->name);
	puts("\nCommands for daily work:");
	for (const struct subcommand *c = table; c->name != NULL; c++) {
		if (c->is_daily)
			subcommand_print_row(c);
	}
	puts("\nMore help:\n"
	     "  holter help           All commands by task, including monitoring and setup\n"
	     "  holter help COMMAND   The options and examples of one command\n"
	     "  holter help console   The options of holter without a command\n"
	     "  holter doctor         What holter can read and do on each host\n"
	     "  holter --version      The version\n"
	     "  man holter            The manual");
}

static void subcommand_print_help(const struct subcommand *table, const struct subcommand *command)
{
	printf(command == table ? "Usage: holter [%s]" : "Usage: holter %s", command->name);
	if (command->words != NULL)
		printf(" %s", command->words);
	printf("%s\n%s.\n", command->run == NULL ? "" : " [OPTION]...", command->help);
	if (command->run == NULL) {
		subcommand_print_list(table);
		help_print_examples(command->name);
		return;
	}
	help_print_options(command->name, command->bit, HELP_COMMON);
	help_print_examples(command->name);
	if (command->more_help != NULL)
		command->more_help();
	help_print_options(command->name, command->bit, HELP_OWN);
	help_print_options(command->name, command->bit, HELP_CLUSTER);
	help_print_options(command->name, command->bit, HELP_GENERAL);
	puts("\nFiles:\n  " HOLTER_SYSCONFDIR
	     "/holter/holter.conf\n  ~/.config/holter/holter.conf");
	printf("\nFor details, see man %s.\n", help_manual_of(command->name));
}

/* `word` is the first argument, or NULL. After `do`, it selects an operator command. */
static void subcommand_print_help_for(const struct subcommand *table,
				      const struct subcommand *command, const char *word)
{
	if (command->bit != FOR_DO || word == NULL || !do_args_help_of(word))
		subcommand_print_help(table, command);
}

/* `words` end with NULL. */
static int refuse_word(const struct subcommand *table, char *const *words)
{
	struct error err;
	const char *names[32] = { 0 };
	size_t count = 0;
	for (const struct subcommand *c = table; c->name != NULL && count + 1 < ARRAY_SIZE(names);
	     c++)
		names[count++] = c->name;
	const char *nearest = text_nearest(words[0], names);
	for (count = 0; words[count] != NULL;)
		count++;
	if (suggest_instead("command", (const char *const *)words, count, &err))
		return error_tell(&err, EXIT_USAGE);
	if (nearest != NULL)
		error_set(&err, "unknown command '%s'; did you mean %s?", words[0], nearest);
	else
		error_set(&err, "unknown command '%s'; see holter help", words[0]);
	return error_tell(&err, EXIT_USAGE);
}

static int refuse(const struct subcommand *command, const struct error *err)
{
	char shown[sizeof(err->text)];
	text_clean(err->text, shown, sizeof(shown));
	if (command->usage_words != NULL)
		printf("%s%s\n", command->usage_words, shown);
	else
		fprintf(stderr, "holter: %s\n", shown);
	return command->usage_status;
}

static void print_version(void)
{
	printf("holter " PACKAGE_VERSION " (commit %s)\n", commit_id);
	if (program_bundle() != NULL)
		printf("\nThis build bundles its own libraries in %s.\nIt cannot:\n- query "
		       "corosync or HAProxy through the sudoers rules, which name the installed "
		       "helpers;\n- resolve users that exist only in a directory service (LDAP, "
		       "SSSD);\n- verify https: sources without ca-file, unless the CA "
		       "certificates are in /etc/ssl/certs.\nIt uses this host's ssh and sudo.\n",
		       program_bundle());
}

/* Answers what needs nothing to be read: --help, --version, --print-config. False where none is asked for. */
static bool answer(const struct subcommand *table, const struct subcommand *command, bool is_named,
		   const struct settings *settings)
{
	if (settings_bool(settings, OPT_HELP) && !is_named)
		subcommand_print_overview(table);
	else if (settings_bool(settings, OPT_HELP))
		subcommand_print_help_for(table, command,
					  settings->arg_count > 0 ? settings->args[0] : NULL);
	else if (settings_bool(settings, OPT_VERSION))
		print_version();
	else if (settings_bool(settings, OPT_PRINT_CONFIG))
		settings_print(settings, command->bit, stdout);
	else
		return false;
	return true;
}

static const struct subcommand *subcommand_find(const struct subcommand *table, const char *name)
{
	while (table->name != NULL && strcmp(table->name, name) != 0)
		table++;
	return table->name == NULL ? NULL : table;
}

static int run(const struct subcommand *table, const struct subcommand *command, bool is_named,
	       struct settings *settings, struct inputs *inputs)
{
	struct error err;
	if (answer(table, command, is_named, settings)) {
		if (report_flush(stdout, &err))
			return EXIT_SUCCESS;
		return error_tell(&err, command->usage_status);
	}
	const char *log_file = settings_text(settings, OPT_LOG_FILE);
	if (log_file != NULL && !log_to_file(log_file, &err))
		return refuse(command, &err);
	/* The demo's cluster is none of the configuration, and a rehearsal knows whose copy it shows. */
	if ((command->bit & FOR_LIVE) != 0)
		clock_show_zone(settings_zone(settings));
	/* `holter --host=node1 status` */
	if (command == table && settings->arg_count > 0 &&
	    subcommand_find(table, settings->args[0]) != NULL &&
	    access(settings->args[0], F_OK) == -1) {
		error_set(&err, "the command comes first: holter %s [OPTION]...",
			  settings->args[0]);
		return refuse(command, &err);
	}
	if (command->run_files != NULL && settings->arg_count > 0) {
		workdir_visit();
		return command->run_files(settings, inputs);
	}
	/* `holter FILE` has drained the pipes among them. */
	for (size_t i = 0; i < inputs->count; i++)
		settings->args[i] = inputs->items[i].path;
	return command->run(settings);
}

/* `holter help [COMMAND [OPERATOR-COMMAND]]`, or `holter help OPERATOR-COMMAND`. `words` ends with NULL. */
static int subcommand_help(const struct subcommand *table, const struct subcommand *help,
			   char *const *words)
{
	struct error err;
	const char *word = words[0];
	const struct subcommand *command = help;
	if (word != NULL)
		command = text_is_choice("-h|--help", word) ? help : subcommand_find(table, word);
	if (command != NULL)
		subcommand_print_help_for(table, command, word == NULL ? NULL : words[1]);
	else if (!do_args_help_of(word))
		return refuse_word(table, words);
	return report_flush(stdout, &err) ? EXIT_SUCCESS : error_tell(&err, help->usage_status);
}

/* --print-config exits at once, and shows paths as they were written. */
static bool subcommand_lasts(const struct subcommand *command, int argc, char *const *argv)
{
	for (int i = 0; i < argc; i++) {
		if (strcmp(argv[i], "--print-config") == 0)
			return false;
	}
	return (command->bit & FOR_LASTING) != 0;
}

/* `named` is the subcommand that a word or the files chose, or NULL for the default. */
static int subcommand_start(const struct subcommand *table, const struct subcommand *named,
			    int argc, char **argv, struct inputs *inputs)
{
	const struct subcommand *command = named != NULL ? named : table;
	struct settings settings;
	struct error err;
	if (subcommand_lasts(command, argc, argv))
		workdir_leave();
	int status = settings_load(&settings, command->bit, argc, argv, &err) &&
				     job_own_check(&settings, &err)
			     ? run(table, command, named != NULL, &settings, inputs)
			     : refuse(command, &err);
	config_settings_done(&settings);
	return status;
}

static bool subcommand_is_option(const char *word)
{
	return word[0] == '-' && word[1] != '\0';
}

bool subcommand_is_file(const char *word)
{
	return strcmp(word, "-") == 0 || strpbrk(word, "./") != NULL || access(word, F_OK) == 0;
}

static bool subcommand_ignore_option(UNUSED void *user, UNUSED enum option_id id,
				     UNUSED const char *value, UNUSED struct error *err)
{
	return true;
}

/* Finds the words that are no options. If no subcommand for files takes these options, their values
 * cannot be told from words, so only those before the first option count. */
static void subcommand_find_words(int argc, char **argv, struct option_words *words)
{
	static const unsigned commands[] = { FOR_CONSOLE, FOR_SNAPSHOT, FOR_REVIEW, FOR_EXPLAIN };
	struct error err;
	for (size_t i = 0; i < ARRAY_SIZE(commands); i++) {
		if (options_parse(commands[i], argc, argv, subcommand_ignore_option, NULL, words,
				  &err))
			return;
		words->count = 0;
	}
	for (int i = 1; i < argc && words->count < words->room && !subcommand_is_option(argv[i]);
	     i++)
		words->items[words->count++] = argv[i];
}

/* `holter [OPTION]... [FILE]...`: the files choose the subcommand, and with it the valid options. */
static int subcommand_start_unnamed(const struct subcommand *table, int argc, char **argv,
				    struct inputs *inputs)
{
	struct error err;
	const char *files[SETTINGS_ARGS_MAX + 1] = { NULL }; /* inputs_add() reports the limit */
	struct option_words words = { .items = files, .room = ARRAY_SIZE(files) };
	subcommand_find_words(argc, argv, &words);
	if (words.count == 0 || !subcommand_is_file(files[0]))
		return subcommand_start(table, NULL, argc, argv, inputs);
	for (size_t i = 0; i < words.count; i++) {
		if (!inputs_add(inputs, files[i], &err))
			return error_tell(&err, EXIT_USAGE);
	}
	const struct subcommand *command = subcommand_find(table, inputs_command(inputs));
	assert(command != NULL);
	return subcommand_start(table, command, argc, argv, inputs);
}

static int subcommand_dispatch(const struct subcommand *table, int argc, char **argv,
			       struct inputs *inputs)
{
	assert(table != NULL);
	if (argc < 2 || subcommand_is_option(argv[1]))
		return subcommand_start_unnamed(table, argc, argv, inputs);
	const struct subcommand *command = subcommand_find(table, argv[1]);
	if (command == NULL && subcommand_is_file(argv[1]))
		return subcommand_start_unnamed(table, argc, argv, inputs);
	if (command == NULL)
		return refuse_word(table, argv + 1);
	if (command->run == NULL)
		return subcommand_help(table, command, argv + 2);
	return subcommand_start(table, command, argc - 1, argv + 1, inputs);
}

int subcommand_main(const struct subcommand *table, int argc, char **argv)
{
	ssh_dialog_exit_if_askpass(argv[1]);
	setlocale(LC_CTYPE, "");
	log_init();
	program_begin();
	if (same_text(argv[1], PROBE_CLIENT_OPTION))
		return (int)probe_client_main();
	program_note_sudo_command();
	/* Options and files can name a daemon, as in --haproxy. */
	const int shown = argc > 1 && subcommand_find(table, argv[1]) != NULL ? 2 : 1;
	argv = hidden_args_erase(argv, shown);
	program_search_sbin();
	tty_prompt_enable();
	host_access_inherit();
	password_loan_take();

	struct arena *arena = arena_new();
	catalogue_share(catalogue_dirs(arena));
	struct inputs inputs = { .count = 0 };
	const int status = subcommand_dispatch(table, argc, argv, &inputs);
	inputs_done(&inputs);
	arena_free(arena);
	log_done();
	return status;
}
