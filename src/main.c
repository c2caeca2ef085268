/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/mem.h"
#include "cli/do.h"
#include "cli/file_state.h"
#include "cli/fix.h"
#include "cli/list.h"
#include "cli/wall.h"
#include "config/option.h"
#include "config/settings.h"
#include "console/console.h"

static int main_run_wall(const struct settings *settings)
{
	return demo_show_if_wanted(settings, wall_show);
}

static int main_show_files(const struct settings *settings, struct inputs *inputs)
{
	struct error err;
	const cluster_display display =
		settings->command == FOR_CONSOLE ? console_show : snapshot_batch_show;
	const int status = file_state_show(settings, inputs, display, &err);
	return status < 0 ? error_tell(&err, EXIT_USAGE) : status;
}

static const struct subcommand table[] = {
	{
		.name = "console",
		.bit = FOR_CONSOLE,
		.help = "Open the live console for a cluster",
		.task = SUBCOMMAND_WATCH,
		.is_daily = true,
		.words = "[FILE]...",
		.usage_status = 1,
		.run = console_run,
		.run_files = main_show_files,
	},
	{
		.name = "status",
		.bit = FOR_SNAPSHOT,
		.help = "Print cluster status (the same as snapshot)",
		.task = SUBCOMMAND_WATCH,
		.is_daily = true,
		.words = "[FILE]...",
		.usage_status = 1,
		.run = snapshot_batch,
		.run_files = main_show_files,
	},
	{
		.name = "snapshot",
		.bit = FOR_SNAPSHOT,
		.help = "Print cluster status as text, Markdown, HTML, JSON, CSV or metrics",
		.task = SUBCOMMAND_WATCH,
		.words = "[FILE]...",
		.usage_status = 1,
		.run = snapshot_batch,
		.run_files = main_show_files,
	},
	{
		.name = "wall",
		.bit = FOR_WALL,
		.help = "Show a read-only wall display of one or more clusters",
		.task = SUBCOMMAND_WATCH,
		.usage_status = 1,
		.run = main_run_wall,
	},
	{
		.name = "fix",
		.bit = FOR_FIX,
		.help = "Take the steps that fix the current problems",
		.task = SUBCOMMAND_CHANGE,
		.is_daily = true,
		.words = "[CODE[:SUBJECT]|FILE]",
		.usage_status = 1,
		.run = fix_main,
		.run_files = fix_with_argument,
	},
	{
		.name = "do",
		.bit = FOR_DO,
		.help = "Run an operator command: preview, confirm, run, verify",
		.task = SUBCOMMAND_CHANGE,
		.is_daily = true,
		.more_help = do_help,
		.words = "COMMAND [ARG]...",
		.usage_status = 1,
		.run = do_run,
	},
	{
		.name = "undo",
		.bit = FOR_UNDO,
		.help = "Undo your last action: preview, confirm, run, verify",
		.task = SUBCOMMAND_CHANGE,
		.is_daily = true,
		.usage_status = 1,
		.run = do_undo,
	},
	{
		.name = "job",
		.bit = FOR_JOB,
		.help = "Run a multi-step procedure, such as a rolling patch",
		.task = SUBCOMMAND_CHANGE,
		.is_daily = true,
		.more_help = job_help,
		.words = "[NAME] [NODE]...",
		.usage_status = 2,
		.run = job_main,
	},
	{
		.name = "ack",
		.bit = FOR_ACK,
		.help = "Acknowledge a problem for a limited time",
		.task = SUBCOMMAND_CHANGE,
		.is_daily = true,
		.words = "CODE[:SUBJECT]",
		.usage_status = 1,
		.run = ack_run,
	},
	{
		.name = "incident",
		.bit = FOR_INCIDENT,
		.help = "List recent incidents, or summarize one on a single page",
		.task = SUBCOMMAND_HISTORY,
		.is_daily = true,
		.words = "[TIME] [PATH]",
		.usage_status = 1,
		.run = incident_run,
	},
	{
		.name = "events",
		.bit = FOR_EVENTS,
		.help = "Show cluster events as a single timeline",
		.task = SUBCOMMAND_HISTORY,
		.words = "[PATH]",
		.usage_status = 1,
		.run = events_run,
	},
	{
		.name = "replay",
		.bit = FOR_REPLAY,
		.help = "Replay a recording, scheduler inputs or an archive in the console",
		.task = SUBCOMMAND_HISTORY,
		.words = "[PATH]",
		.usage_status = 1,
		.run = replay_run,
	},
	{
		.name = "explain",
		.bit = FOR_EXPLAIN,
		.help = "Explain log messages and suggest what to do",
		.task = SUBCOMMAND_HISTORY,
		.words = "[FILE|LINE]...",
		.usage_status = 1,
		.run = explain_run,
	},
	{
		.name = "diff",
		.bit = FOR_DIFF,
		.help = "Compare two cluster states",
		.task = SUBCOMMAND_HISTORY,
		.words = "A B",
		.usage_status = DIFF_TROUBLE,
		.run = diff_run,
	},
	{
		.name = "report",
		.bit = FOR_REPORT,
		.help = "Report the availability of services, nodes and resources",
		.task = SUBCOMMAND_HISTORY,
		.words = "[PATH]",
		.usage_status = 1,
		.run = report_run,
	},
	{
		.name = "handover",
		.bit = FOR_HANDOVER,
		.help = "Write a shift handover for the next on-call",
		.task = SUBCOMMAND_HISTORY,
		.words = "[PATH]",
		.usage_status = 1,
		.run = handover_run,
	},
	{
		.name = "check",
		.bit = FOR_CHECK,
		.help = "Run a check for Nagios, Icinga and similar monitoring systems",
		.task = SUBCOMMAND_MONITOR,
		.words = "[FILE]...",
		.usage_status = CHECK_UNKNOWN,
		.usage_words = "CLUSTER UNKNOWN: ",
		.run = check_run,
		.run_files = check_files,
	},
	{
		.name = "serve",
		.bit = FOR_SERVE,
		.help = "Serve metrics, a live status page and JSON over HTTP",
		.task = SUBCOMMAND_MONITOR,
		.usage_status = 1,
		.run = serve_run,
	},
	{
		.name = "record",
		.bit = FOR_RECORD,
		.help = "Record cluster state until stopped",
		.task = SUBCOMMAND_MONITOR,
		.usage_status = 1,
		.run = record_run,
	},
	{
		.name = "doctor",
		.bit = FOR_DOCTOR,
		.help = "Show what holter can read and do on each host",
		.task = SUBCOMMAND_SETUP,
		.usage_status = 1,
		.run = doctor_run,
	},
	{
		.name = "review",
		.bit = FOR_REVIEW,
		.help = "Check the configuration for risks and mistakes",
		.task = SUBCOMMAND_SETUP,
		.words = "[FILE]...",
		.usage_status = 1,
		.run = review_run,
		.run_files = review_files,
	},
	{
		.name = "config",
		.bit = FOR_CONFIG,
		.help = "Show the Pacemaker configuration with its effective values",
		.task = SUBCOMMAND_SETUP,
		.words = "[NAME] [FILE]",
		.usage_status = 1,
		.run = cli_configuration_run,
	},
	{
		.name = "demo",
		.bit = FOR_DEMO,
		.help = "Open the console on a simulated cluster",
		.task = SUBCOMMAND_LEARN,
		.words = "[hana]",
		.usage_status = 1,
		.run = demo_run,
	},
	{
		.name = "rehearse",
		.bit = FOR_REHEARSE,
		.help = "Rehearse in the console on a copy of the live CIB or a CIB file",
		.task = SUBCOMMAND_LEARN,
		.words = "[CIB]",
		.usage_status = 1,
		.run = rehearse_run,
	},
	{
		.name = "help",
		.help = "List all commands, or show the help of one",
		.task = SUBCOMMAND_LEARN,
		.words = "[COMMAND]",
		.usage_status = 1,
	},
	{ .name = NULL },
};

int main(int argc, char **argv)
{
	mem_keep();
	return subcommand_main(table, argc, argv);
}
