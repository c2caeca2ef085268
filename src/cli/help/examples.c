/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of usage examples, common options and manual pages for each subcommand. */

#include "cli/help/examples.h"

#include <stdio.h>

#include "base/attr.h"
#include "base/find_text.h"

#define EXAMPLES_MAX 3

struct help_topic {
	const char *subcommand;
	const char *manual;
	const char *common_options;
	struct {
		const char *purpose;
		const char *line;
	} examples[EXAMPLES_MAX];
};

static const struct help_topic topics[] = {
	{ "console",
	  "holter",
	  "host|cluster|read-only|theme",
	  {
		  { "On a cluster node", "holter" },
		  { "From a jump host", "holter --host=node1,node2,node3" },
		  { "Without a cluster", "holter demo" },
	  } },
	{ "wall",
	  "holter",
	  "host|filter|bell|flash",
	  {
		  { "Ring and flash on a new critical problem", "holter wall --bell --flash" },
		  { "Show the clusters of one site", "holter wall --filter=site:berlin" },
	  } },
	{ "snapshot",
	  "holter",
	  "host|format|table|output",
	  {
		  { "Write a page to email or print",
		    "holter snapshot --format=html --output=cluster.html" },
		  { "Export one table", "holter snapshot --format=csv --table=nodes" },
		  { "Read a saved scheduler input", "holter snapshot pe-input-7.bz2" },
	  } },
	{ "status",
	  "holter",
	  "host|format|table|output",
	  {
		  { "From a jump host", "holter status --host=node1,node2,node3" },
		  { "For a ticket or a chat", "holter status --format=markdown" },
		  { "From saved files", "holter status pcs-status.txt stats.csv" },
	  } },
	{ "serve",
	  "holter-serve",
	  "host|listen|on-problem",
	  {
		  { "Try the page at http://127.0.0.1:9664", "holter serve --demo" },
		  { "Run a command for each problem",
		    "holter serve --on-problem=/usr/local/bin/notify-oncall" },
	  } },
	{ "check",
	  "holter-check",
	  "host|state|honor-acks|ignore",
	  {
		  { "Keep samples between runs, and skip acknowledged problems",
		    "holter check --state=/var/lib/nagios/holter --honor-acks" },
		  { "Accept a cluster without fencing", "holter check --ignore=stonith-disabled" },
	  } },
	{ "events",
	  "holter-past",
	  "host|since|resource|node",
	  {
		  { "What happened last night", "holter events --since=12h" },
		  { "The history of one resource",
		    "holter events --resource=galera --since=yesterday" },
		  { "Read a support archive", "holter events sosreport-node1.tar.xz" },
	  } },
	{ "record",
	  "holter-past",
	  "host|recordings|keep",
	  {
		  { "Record, and keep one year", "holter record --keep=365d" },
		  { "Only import what the nodes have saved", "holter record --earlier" },
	  } },
	{ "report",
	  "holter-past",
	  "since|month|target|format",
	  {
		  { "The last week", "holter report --since=7d" },
		  { "A monthly report for a customer",
		    "holter report --month=2026-11 --target=99.9 --format=html" },
	  } },
	{ "handover",
	  "holter-past",
	  "since|format",
	  {
		  { "Summarize a 12-hour shift", "holter handover --since=12h" },
		  { "Write it as a page", "holter handover --format=html" },
	  } },
	{ "doctor",
	  "holter",
	  "host|format",
	  {
		  { "Check a new setup from a jump host",
		    "holter doctor --host=node1,node2,node3" },
		  { "Check this node, for a script", "holter doctor --format=json" },
	  } },
	{ "incident",
	  "holter-past",
	  "host|since|format",
	  {
		  { "List the incidents of the last three days", "holter incident" },
		  { "Summarize one for a ticket", "holter incident 03:12 --format=markdown" },
	  } },
	{ "explain",
	  "holter",
	  "ascii",
	  {
		  { "Explain a log", "journalctl -u pacemaker | holter explain" },
		  { "Explain a pasted line",
		    "holter explain 'Node venus is unclean but cannot be fenced'" },
	  } },
	{ "config",
	  "holter",
	  "host|format",
	  {
		  { "A resource's settings, constraints and dependencies", "holter config galera" },
		  { "The constraints in a saved CIB", "holter config constraints cib.xml" },
	  } },
	{ "review",
	  "holter",
	  "host|all|format",
	  {
		  { "Review the live cluster", "holter review" },
		  { "Review saved files", "holter review cib.xml --corosync-conf=corosync.conf" },
		  { "Prepare an upgrade to Pacemaker 3", "holter review --for=3.0" },
	  } },
	{ "ack",
	  "holter",
	  "for|reason|list",
	  {
		  { "Silence a problem; holter fix --preview shows its CODE:SUBJECT",
		    "holter ack node-standby:node2 --for=2h --reason='new disk'" },
		  { "List the acknowledgements", "holter ack --list" },
	  } },
	{ "do",
	  "holter-do",
	  "preview|yes|reason|host",
	  {
		  { "See what would be down, and for how long",
		    "holter do standby node2 --preview" },
		  { "Move a resource: preview, confirm, run, verify", "holter do move web node2" },
		  { "The help of one command", "holter do move --help" },
	  } },
	{ "fix",
	  "holter-do",
	  "preview|yes|host",
	  {
		  { "List the steps", "holter fix --preview" },
		  { "Fix one problem, confirming each step", "holter fix failed-action:batch" },
		  { "Take only the steps that are safe unattended", "holter fix --yes" },
	  } },
	{ "undo",
	  "holter-do",
	  "preview|yes|host",
	  {
		  { "See what would be undone", "holter undo --preview" },
		  { "Confirm and undo it", "holter undo" },
	  } },
	{ "job",
	  "holter-job",
	  "preview|yes|run|host",
	  {
		  { "Show the node order, the steps and the expected impact",
		    "holter job patch --preview" },
		  { "Restart a service behind HAProxy, one node at a time",
		    "holter job restart nova_api" },
		  { "Continue after a disconnect", "holter job resume" },
	  } },
	{ "replay",
	  "holter-past",
	  "host|at",
	  {
		  { "The console as it was at that time", "holter replay --at=03:12" },
		  { "From a jump host", "holter replay --host=lb1,lb2 --at=03:12" },
		  { "Step through a node's scheduler inputs",
		    "holter replay /var/lib/pacemaker/pengine" },
	  } },
	{ "diff",
	  "holter-past",
	  "effects|format",
	  {
		  { "Compare two CIBs", "holter diff backup.xml live.xml" },
		  { "See what a new configuration would move or stop",
		    "holter diff --effects live.xml new.xml" },
	  } },
	{ "demo",
	  "holter",
	  "event-every|theme",
	  {
		  { "An OpenStack control plane, without failures", "holter demo --event-every=0" },
		  { "An SAP HANA takeover", "holter demo hana" },
		  { "Write a recording for events, incident, report and replay",
		    "holter demo --past=days" },
	  } },
	{ "rehearse",
	  "holter",
	  "host|dialect",
	  {
		  { "Try commands on a copy of the live CIB", "holter rehearse" },
		  { "Start from a saved scheduler input", "holter rehearse pe-input-7.bz2" },
	  } },
	{ "help",
	  "holter",
	  "",
	  {
		  { "The help of a command", "holter help report" },
		  { "The help of an operator command", "holter help move" },
	  } },
};

static const struct help_topic *examples_find_topic(const char *name)
{
	return FIND_BY(topics, ARRAY_SIZE(topics), subcommand, name);
}

void help_print_examples(const char *subcommand)
{
	const struct help_topic *topic = examples_find_topic(subcommand);
	if (topic == NULL)
		return;
	puts("\nExamples:");
	for (size_t i = 0; i < EXAMPLES_MAX && topic->examples[i].line != NULL; i++)
		printf("  # %s\n  %s\n", topic->examples[i].purpose, topic->examples[i].line);
}

const char *help_common_options_of(const char *subcommand)
{
	const struct help_topic *topic = examples_find_topic(subcommand);
	return topic == NULL ? "" : topic->common_options;
}

const char *help_manual_of(const char *subcommand)
{
	const struct help_topic *topic = examples_find_topic(subcommand);
	return topic == NULL ? "holter" : topic->manual;
}
