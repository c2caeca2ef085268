/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/mem.h"
#include "cli/do.h"
#include "cli/list.h"
#include "cli/wall.h"
#include "config/option.h"
#include "config/settings.h"
#include "console/console.h"

static int main_run_wall(const struct settings *settings)
{
	return settings_bool(settings, OPT_DEMO) ? demo_show(settings, wall_show)
						 : wall_show(settings, NULL);
}

static const struct subcommand table[] = {
	{
		.name = "console",
		.bit = FOR_CONSOLE,
		.help = "The live console of a cluster",
		.usage_status = 1,
		.run = console_run,
	},
	{
		.name = "wall",
		.bit = FOR_WALL,
		.help = "A read-only display of one or many clusters for a screen on the wall",
		.usage_status = 1,
		.run = main_run_wall,
	},
	{
		.name = "snapshot",
		.bit = FOR_SNAPSHOT,
		.help = "A report of a cluster: text, JSON, HTML, CSV or metrics",
		.usage_status = 1,
		.run = snapshot_batch,
	},
	{
		.name = "serve",
		.bit = FOR_SERVE,
		.help = "Metrics, a live report and JSON over HTTP, for one or many clusters",
		.usage_status = 1,
		.run = serve_run,
	},
	{
		.name = "check",
		.bit = FOR_CHECK,
		.help = "A check for Nagios, Icinga and similar monitoring systems",
		.usage_status = CHECK_UNKNOWN,
		.usage_words = "CLUSTER UNKNOWN: ",
		.run = check_run,
	},
	{
		.name = "events",
		.bit = FOR_EVENTS,
		.help = "What happened in a cluster, as one time line",
		.words = "[PATH]",
		.usage_status = 1,
		.run = events_run,
	},
	{
		.name = "record",
		.bit = FOR_RECORD,
		.help = "Record the states of a cluster until you stop it",
		.usage_status = 1,
		.run = record_run,
	},
	{
		.name = "report",
		.bit = FOR_REPORT,
		.help = "How long the services, nodes and resources of a cluster were available",
		.words = "[PATH]",
		.usage_status = 1,
		.run = report_run,
	},
	{
		.name = "handover",
		.bit = FOR_HANDOVER,
		.help = "What the next person on duty must know",
		.usage_status = 1,
		.run = handover_run,
	},
	{
		.name = "incident",
		.bit = FOR_INCIDENT,
		.help = "The incidents of the last days, or one of them on one page",
		.words = "[TIME] [PATH]",
		.usage_status = 1,
		.run = incident_run,
	},
	{
		.name = "explain",
		.bit = FOR_EXPLAIN,
		.help = "What the lines of a log mean, and what helps",
		.words = "[FILE|LINE]...",
		.usage_status = 1,
		.run = explain_run,
	},
	{
		.name = "review",
		.bit = FOR_REVIEW,
		.help = "What will hurt later: risks and mistakes of the configuration",
		.words = "[FILE]",
		.usage_status = 1,
		.run = review_run,
	},
	{
		.name = "ack",
		.bit = FOR_ACK,
		.help = "Acknowledge a problem for a while",
		.words = "CODE[:SUBJECT]",
		.usage_status = 1,
		.run = ack_run,
	},
	{
		.name = "do",
		.bit = FOR_DO,
		.help = "Run an operator command: preview, confirm, run, verify",
		.more_help = do_help,
		.words = "COMMAND [ARG]...",
		.usage_status = 1,
		.run = do_run,
	},
	{
		.name = "job",
		.bit = FOR_JOB,
		.help = "Work of many steps, such as patching all nodes",
		.more_help = job_help,
		.words = "[NAME] [NODE]...",
		.usage_status = 2,
		.run = job_main,
	},
	{
		.name = "replay",
		.bit = FOR_REPLAY,
		.help = "The console on the past: a recording, scheduler inputs, an archive",
		.words = "[PATH]",
		.usage_status = 1,
		.run = replay_run,
	},
	{
		.name = "diff",
		.bit = FOR_DIFF,
		.help = "The differences between two states of a cluster",
		.words = "A B",
		.usage_status = DIFF_TROUBLE,
		.run = diff_run,
	},
	{
		.name = "demo",
		.bit = FOR_DEMO,
		.help = "The console on a demo cluster; no cluster is needed",
		.words = "[hana]",
		.usage_status = 1,
		.run = demo_run,
	},
	{
		.name = "rehearse",
		.bit = FOR_REHEARSE,
		.help = "The console on a copy of the live CIB, or of a CIB in a file",
		.words = "[CIB]",
		.usage_status = 1,
		.run = rehearse_run,
	},
	{ .name = NULL },
};

int main(int argc, char **argv)
{
	mem_keep();
	return subcommand_main(table, argc, argv);
}
