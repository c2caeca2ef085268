/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The subcommands of this directory, for the table in main.c. Each returns its exit status: 1 wrong
 * usage, 128 + N ended by signal N. The comments list the others. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct accepted;
struct cluster;
struct findings;
struct inputs;
struct saved_history;
struct settings;
struct world_cluster;
struct simulation;

enum {
	EXIT_USAGE = 1, /* wrong usage or configuration */
	EXIT_NOT_READ = 2,
};

/* Whether a word means a file, rather than a mistyped subcommand or code. */
bool subcommand_is_file(const char *word);

/* Shows a simulation, or without one the clusters of the settings. Returns an exit status. */
typedef int (*cluster_display)(const struct settings *settings,
			       const struct simulation *simulation);

/* Reads every source once and writes a report. 0 all sources were read, 2 some failed, 3 none could be read. */
int snapshot_batch(const struct settings *settings);

/* The same for a simulation; NULL: for the clusters of the settings. */
int snapshot_batch_show(const struct settings *settings, const struct simulation *simulation);

/* Serves metrics, a live report and JSON over HTTP. 0 ended by a signal; 1 also if it cannot listen. */
int serve_run(const struct settings *settings);

enum check_status {
	CHECK_OK = 0,
	CHECK_WARNING = 1,
	CHECK_CRITICAL = 2,
	CHECK_UNKNOWN = 3,
};

/* Checks clusters for a monitoring system, by the rules of the Monitoring Plugins: prints "CLUSTER STATUS: text |
 * 'label'=value;warn;crit;min;max". Reads every cluster once. The worst one determines the exit status; with several, each text
 * names its cluster. */
int check_run(const struct settings *settings);
int check_files(const struct settings *settings, struct inputs *inputs);

/* Lists the events that the cluster has kept, or those in a directory or an archive. 0 done, 2
 * nothing could be read. */
int events_run(const struct settings *settings);

/* Records clusters. This is a process of its own, because a disk may block it. It reads sources as the console does, and saves
 * their documents. 0 ended by a signal, 2 nothing can be written. */
int record_run(const struct settings *settings);

/* holter record --earlier: adds the time before a recording from the scheduler's inputs that the cluster has kept, if
 * the recording still has its beginning and nothing before it. The inputs are whole CIBs: holter records only the
 * status, as crm_mon would have reported it, and no password. 0, or 2: something cannot be read or written. */
int earlier_run(const struct settings *settings);

/* Reports how long each part of a cluster was well, from a recording or other data of its past. 0, or 2: nothing could be
 * read. */
int report_run(const struct settings *settings);

/* Summary for the next person on duty: problems, leftovers, actions and events. 0, or 2: the cluster could not be read; known
 * facts are printed even then. */
int handover_run(const struct settings *settings);

/* Lists the incidents of the last days, or describes one. 0 done; 1 also: no incident at that time; 2 nothing could be read. */
int incident_run(const struct settings *settings);

/* Prints the configuration, or the part with a name. 0 done; 1 also: nothing has the name; 2 it could not be read. */
int cli_configuration_run(const struct settings *settings);

/* Shows what holter can read and do on each host. 0, or 2: something cannot be read. */
int doctor_run(const struct settings *settings);

/* Finds settings and states that work today but will cause trouble later. */
int review_run(const struct settings *settings);
int review_files(const struct settings *settings, struct inputs *inputs);

/* The findings for a live cluster, which has this number in the settings. Leaves out the
 * scheduler's simulations, which take longer. The caller frees the findings. */
struct findings *review_quickly(const struct settings *settings, size_t number,
				const struct world_cluster *wc);

/* Acknowledges a problem. It remains visible, dimmed, with the person and the end of the acknowledgement; checks that honour
 * acknowledgements do not count it. 0 done, 2 it could not be written. */
int ack_run(const struct settings *settings);

/* Whether the word of holter ack names a finding of a review. */
bool accept_is_finding(const struct settings *settings);

/* Prints who has accepted a finding and for how long, without a newline. */
void accept_print(const struct accepted *item, int64_t now_ms);

/* Accepts this finding, for a time or for good; later reviews print the reason. 0 done, 2 it could not be written. */
int accept_write(const struct settings *settings, const char *cluster);

/* Opens the console at a moment of the past, or prints a report of it if there is no terminal. */
int replay_run(const struct settings *settings);

/* Shows a saved history at --at, or at its end. The console reads events from `path`, which may be
 * NULL. */
int replay_show(const struct settings *settings, struct saved_history *saved, const char *path,
		cluster_display display);

/* Compares two states of a cluster. Exit status as of diff(1). */
enum { DIFF_SAME = 0, DIFF_OTHER, DIFF_TROUBLE };
int diff_run(const struct settings *settings);

/* Shows the built-in sandbox in the console, or a snapshot of it if there is no terminal. Exit status as of console_run() or
 * snapshot_batch(). */
int demo_run(const struct settings *settings);
int demo_hana_run(const struct settings *settings);

/* Shows the demo cluster with `display`, and returns its exit status. */
int demo_show(const struct settings *settings, cluster_display display);

/* The same with --demo; without it, shows the clusters of the settings. */
int demo_show_if_wanted(const struct settings *settings, cluster_display display);

/* holter demo --past=FOLDER: records the last days of the demo cluster. They are simulated in a few seconds, with the same
 * scheduler and HAProxy as in the demo, but with another clock. */
int demo_past_run(const struct settings *settings);

/* Opens the console on a sandbox, a copy of the live CIB or of a file. Commands act on the copy, where Pacemaker's scheduler
 * carries them out; they are also written as a script of real commands. */
int rehearse_run(const struct settings *settings);

/* Explains the lines of a log, with helpful steps: from files, standard input, or the words themselves. 0 explained, 2
 * something could not be read. */
int explain_run(const struct settings *settings);

/* The groups of `holter help`, in its order. */
enum subcommand_task {
	SUBCOMMAND_WATCH = 0,
	SUBCOMMAND_CHANGE,
	SUBCOMMAND_HISTORY,
	SUBCOMMAND_MONITOR,
	SUBCOMMAND_SETUP,
	SUBCOMMAND_LEARN,
};

/* The subcommands: one table feeds main(), --help and the messages for mistyped words. */
struct subcommand {
	const char *name;
	unsigned bit; /* FOR_… of config/option.h */
	const char *help; /* one phrase */
	enum subcommand_task task;
	bool is_daily; /* `holter --help` lists only these */
	/* Called by --help after that, to print more; NULL: there is no more. */
	void (*more_help)(void);
	const char *words; /* of the usage line: "COMMAND [ARG]..."; NULL: none */
	int usage_status; /* the exit status for wrong usage or configuration … */
	/* … and the text before the reason on standard output; NULL: "holter: " on standard error. */
	const char *usage_words;
	/* Runs it; returns the exit status. NULL for `help`, which has no options. */
	int (*run)(const struct settings *settings);
	/* Runs instead if there are words, which are files. It must call inputs_complete(). */
	int (*run_files)(const struct settings *settings, struct inputs *inputs);
};

/* Finds the subcommand of argv[1] (the first row where there is none), reads its options, answers --help,
 * --version and --print-config, and runs it. `table` ends with a row without a name. */
int subcommand_main(const struct subcommand *table, int argc, char **argv);
