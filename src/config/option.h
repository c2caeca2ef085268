/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One table of all options, for the command line, the configuration file, --help, --print-config and the manual. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "report/list.h"

/* The subcommands that an option is for. */
enum {
	FOR_CONSOLE = 1 << 0,
	FOR_SNAPSHOT = 1 << 1,
	FOR_DEMO = 1 << 2,
	FOR_CHECK = 1 << 3,
	FOR_ACK = 1 << 4,
	FOR_DO = 1 << 5,
	FOR_REHEARSE = 1 << 6,
	FOR_WALL = 1 << 7,
	FOR_EVENTS = 1 << 8,
	FOR_SERVE = 1 << 9,
	FOR_UNDO = 1 << 10,
	FOR_RECORD = 1 << 12,
	FOR_REPORT = 1 << 13,
	FOR_HANDOVER = 1 << 16,
	FOR_INCIDENT = 1 << 17,
	FOR_REVIEW = 1 << 18,
	FOR_JOB = 1 << 19,
	FOR_REPLAY = 1 << 14,
	FOR_DIFF = 1 << 15,
	FOR_EXPLAIN = 1 << 20,
	FOR_FIX = 1 << 21,
	FOR_DOCTOR = 1 << 22,
	FOR_CONFIG = 1 << 24,
	FOR_SCREEN = FOR_CONSOLE | FOR_DEMO | FOR_REHEARSE | FOR_WALL | FOR_REPLAY,
	FOR_ACTION = FOR_DO | FOR_UNDO,
	FOR_LASTING =
		FOR_CONSOLE | FOR_WALL | FOR_SERVE | FOR_RECORD | FOR_ACTION | FOR_FIX | FOR_JOB,
	FOR_LIVE = FOR_CONSOLE | FOR_SNAPSHOT | FOR_CHECK | FOR_ACTION | FOR_FIX | FOR_JOB |
		   FOR_WALL | FOR_EVENTS | FOR_SERVE,
	FOR_READING = FOR_LIVE | FOR_ACK | FOR_RECORD | FOR_REPORT | FOR_HANDOVER | FOR_INCIDENT |
		      FOR_REVIEW | FOR_CONFIG | FOR_DOCTOR,
	FOR_FOLLOWING = FOR_CONSOLE | FOR_SNAPSHOT | FOR_CHECK | FOR_WALL | FOR_EVENTS | FOR_SERVE |
			FOR_REPORT | FOR_HANDOVER | FOR_INCIDENT | FOR_REPLAY,
	FOR_ALL = FOR_READING | FOR_DEMO | FOR_REHEARSE | FOR_REPLAY | FOR_DIFF | FOR_EXPLAIN,
};

enum option_type {
	OPTION_SWITCH = 0, /* yes or no; on the command line without a value */
	OPTION_TEXT,
	OPTION_PATH,
	OPTION_DURATION,
	OPTION_NUMBER,
	OPTION_CHOICE,
	OPTION_SOURCE, /* may be repeated if the table says so */
};

/* X(enumerator, name, type, argument, subcommands, in a configuration file, default, help). An option with other values in
 * another subcommand has a row for each, with the same name. The argument of a CHOICE lists its values; an argument in brackets
 * may be left out, and is then "". A default of NULL means that nothing is set. */
#define OPTIONS(X) \
	X(OPT_HOST, "host", OPTION_SOURCE, "HOST,…", FOR_READING | FOR_REHEARSE | FOR_REPLAY, \
	  false, NULL, "read Pacemaker, corosync and every HAProxy on these hosts over ssh") \
	X(OPT_PACEMAKER, "pacemaker", OPTION_SOURCE, "SPEC", \
	  FOR_READING | FOR_REHEARSE | FOR_REPLAY, false, "auto", \
	  "Pacemaker status source: auto, off, local, ssh:HOST[,HOST]…, file:PATH, cib:PATH or " \
	  "exec:COMMAND") \
	X(OPT_COROSYNC, "corosync", OPTION_SOURCE, "SPEC", FOR_READING | FOR_REPLAY, false, \
	  "auto", \
	  "corosync status source: auto, off, local, ssh:HOST[,HOST]…, file:PATH or exec:COMMAND") \
	X(OPT_HAPROXY, "haproxy", OPTION_SOURCE, "[NAME=]SPEC", FOR_READING | FOR_REPLAY, false, \
	  "auto", \
	  "HAProxy status source (repeat for each instance): auto, off, unix:PATH, " \
	  "tcp:HOST:PORT, ssh:HOST[,HOST]…:PATH, http://…, https://…, file:PATH or exec:COMMAND") \
	X(OPT_FOLLOW, "follow", OPTION_SOURCE, "URL", FOR_FOLLOWING, false, NULL, \
	  "follow a cluster that another host records and publishes with holter serve: " \
	  "https://HOST:PORT/CLUSTER (repeat for each cluster)") \
	X(OPT_TARGETS, "targets", OPTION_TEXT, "PATTERN,…", FOR_FOLLOWING, true, NULL, \
	  "follow the hosts in these Prometheus target files (file_sd, JSON), such as " \
	  "/etc/prometheus/holter/*.json") \
	X(OPT_FOLLOW_LOGIN_FILE, "follow-login-file", OPTION_PATH, "FILE", FOR_FOLLOWING, true, \
	  NULL, \
	  "file containing USER:PASSWORD for followed clusters; must not be readable by other " \
	  "users") \
	X(OPT_FOLLOW_CA_FILE, "follow-ca-file", OPTION_PATH, "FILE", FOR_FOLLOWING, true, NULL, \
	  "CA certificate for followed clusters, used instead of the system trust store") \
	X(OPT_CLUSTER, "cluster", OPTION_TEXT, "NAME", FOR_READING | FOR_REHEARSE | FOR_REPLAY, \
	  false, NULL, "select a cluster from the configuration file (repeat for each cluster)") \
	X(OPT_FILTER, "filter", OPTION_TEXT, "EXPRESSION", FOR_READING, false, NULL, \
	  "select clusters by name or label, such as site:berlin, with the syntax of the " \
	  "console's / filter; a leading ! inverts the match") \
	X(OPT_GROUP_BY, "group-by", OPTION_TEXT, "LABEL", \
	  FOR_CONSOLE | FOR_WALL | FOR_SERVE | FOR_SNAPSHOT | FOR_CHECK, true, "site", \
	  "label by which to group clusters in summaries") \
	X(OPT_CONFIG, "config", OPTION_PATH, "FILE", FOR_ALL, false, NULL, \
	  "additional configuration file, read after the system and user files") \
	X(OPT_INCLUDE, "include", OPTION_PATH, "DIR", FOR_ALL, true, NULL, \
	  "directory of configuration files; every *.conf is read, in name order") \
	X(OPT_INTERVAL, "interval", OPTION_DURATION, "DURATION", \
	  FOR_CONSOLE | FOR_WALL | FOR_SERVE | FOR_RECORD, true, NULL, \
	  "polling interval for each source (Pacemaker: 2s, corosync: 5s, HAProxy: 1.8s, or 0.9s " \
	  "while it is on screen or changing)") \
	X(OPT_TIMEOUT, "timeout", OPTION_DURATION, "DURATION", \
	  FOR_READING | FOR_DEMO | FOR_REHEARSE | FOR_REPLAY, true, NULL, \
	  "timeout for each poll and query; for snapshot, check and ack, also for the whole " \
	  "command (check " \
	  "and ack: 10s)") \
	X(OPT_THEME, "theme", OPTION_TEXT, "NAME", FOR_SCREEN, true, "default", \
	  "color theme: a theme name or the path to a theme file") \
	X(OPT_READ_ONLY, "read-only", OPTION_SWITCH, NULL, \
	  FOR_SCREEN | FOR_ACTION | FOR_FIX | FOR_JOB | FOR_ACK, true, "no", \
	  "never make changes to the cluster") \
	X(OPT_SEND_READER, "send-reader", OPTION_CHOICE, "yes|no", \
	  FOR_READING | FOR_REHEARSE | FOR_REPLAY, true, "yes", \
	  "send the node reader to hosts without the node package, and run it as root") \
	X(OPT_DATABASE_LOGIN, "database-login", OPTION_CHOICE, "yes|no", FOR_READING, true, "no", \
	  "let the node reader check databases and RabbitMQ with the credentials on their hosts") \
	X(OPT_DIALECT, "dialect", OPTION_CHOICE, "auto|pcs|crm|pacemaker", \
	  FOR_CONSOLE | FOR_DEMO | FOR_REHEARSE | FOR_ACTION | FOR_FIX | FOR_JOB | FOR_REVIEW, \
	  true, "auto", \
	  "show commands as pcs, crmsh or Pacemaker's tools take them; auto uses the shell that " \
	  "is installed on the nodes") \
	X(OPT_ASCII, "ascii", OPTION_SWITCH, NULL, \
	  FOR_LIVE | FOR_DEMO | FOR_REHEARSE | FOR_REPLAY | FOR_REVIEW | FOR_EXPLAIN, true, "no", \
	  "draw with ASCII characters only") \
	X(OPT_COLOR, "color", OPTION_CHOICE, "auto|always|never", FOR_SCREEN, true, "auto", \
	  "when to use color; setting NO_COLOR in the environment implies never") \
	X(OPT_MOUSE, "mouse", OPTION_CHOICE, "yes|no", FOR_SCREEN, true, "yes", \
	  "enable mouse support; with no, the mouse selects text in the terminal") \
	X(OPT_SLOW_LINK, "slow-link", OPTION_SWITCH, NULL, FOR_SCREEN, true, "no", \
	  "minimize terminal output: no clock, ages in steps of 10s, at most two updates per " \
	  "second") \
	X(OPT_PAGE_TIME, "page-time", OPTION_DURATION, "DURATION", FOR_WALL, true, "15s", \
	  "how long to show each page; 0 waits for a key press") \
	X(OPT_RECORDINGS, "recordings", OPTION_PATH, "DIR", \
	  FOR_RECORD | FOR_REPLAY | FOR_REPORT | FOR_HANDOVER | FOR_INCIDENT | FOR_SERVE | \
		  FOR_SNAPSHOT | FOR_CHECK | FOR_CONSOLE | FOR_WALL, \
	  true, NULL, \
	  "directory for recordings (root: /var/lib/holter; other users: under their state " \
	  "directory)") \
	X(OPT_KEEP_HISTORY, "keep-history", OPTION_CHOICE, "yes|no", FOR_CONSOLE | FOR_WALL, true, \
	  "yes", "keep what is watched for 7 days, in the user's state directory") \
	X(OPT_KEEP, "keep", OPTION_DURATION, "DURATION", FOR_RECORD, true, "90d", \
	  "how long to keep recordings") \
	X(OPT_KEEP_MB, "keep-mb", OPTION_NUMBER, "N", FOR_RECORD, true, "300", \
	  "size limit for each cluster's recording, in megabytes; the oldest data is removed " \
	  "first") \
	X(OPT_EARLIER, "earlier", OPTION_SWITCH, NULL, FOR_RECORD, false, "no", \
	  "only import the earlier states that the cluster has saved, then exit") \
	X(OPT_BELL, "bell", OPTION_SWITCH, NULL, FOR_WALL, true, "no", \
	  "ring the terminal bell on a new critical problem") \
	X(OPT_FLASH, "flash", OPTION_SWITCH, NULL, FOR_WALL, true, "no", \
	  "flash the overall status for 10s on a new critical problem") \
	X(OPT_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(REPORT_FORMATS), \
	  FOR_EVENTS | FOR_HANDOVER | FOR_REVIEW, false, "text", "output format") \
	X(OPT_REPORT_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(AVAILABILITY_FORMATS), \
	  FOR_REPORT, false, "text", "output format") \
	X(OPT_INCIDENT_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(INCIDENT_FORMATS), \
	  FOR_INCIDENT, false, "text", "output format") \
	X(OPT_SNAPSHOT_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(SNAPSHOT_FORMATS), \
	  FOR_SNAPSHOT, false, "text", "output format") \
	X(OPT_CHECK_FORMAT, "format", OPTION_CHOICE, "text|json", \
	  FOR_CONFIG | FOR_CHECK | FOR_ACTION | FOR_JOB | FOR_DOCTOR, false, "text", \
	  "output format") \
	X(OPT_TABLE, "table", OPTION_TEXT, "NAME", FOR_SNAPSHOT | FOR_REPORT, false, NULL, \
	  "table to print as CSV, xlsx or Markdown: nodes, resources, problems, servers and " \
	  "others for status and snapshot; availability or interruptions for report") \
	X(OPT_SINCE, "since", OPTION_TEXT, "TIME", \
	  FOR_EVENTS | FOR_REPORT | FOR_HANDOVER | FOR_INCIDENT, false, NULL, \
	  "start of the period: a duration (2h) or a time (2026-12-20T08:00:00Z, 08:00, " \
	  "yesterday)") \
	X(OPT_HOSTS, "hosts", OPTION_TEXT, "HOST,…", FOR_EVENTS | FOR_INCIDENT | FOR_REVIEW, \
	  false, NULL, \
	  "additional nodes to query over ssh, besides those in the source and the configuration") \
	X(OPT_UNTIL, "until", OPTION_TEXT, "TIME", FOR_EVENTS | FOR_REPORT, false, NULL, \
	  "end of the period: a duration or a time") \
	X(OPT_MONTH, "month", OPTION_TEXT, "YYYY-MM", FOR_REPORT, false, NULL, \
	  "report on this calendar month") \
	X(OPT_TARGET, "target", OPTION_TEXT, "PERCENT", FOR_REPORT, false, NULL, \
	  "availability objective (99.9): show whether each service met it, and its error budget") \
	X(OPT_RESOURCE, "resource", OPTION_TEXT, "RESOURCE", FOR_EVENTS | FOR_INCIDENT, false, \
	  NULL, "show only what involves this resource, group or clone") \
	X(OPT_NODE, "node", OPTION_TEXT, "NODE", FOR_EVENTS | FOR_INCIDENT, false, NULL, \
	  "show only what involves this node") \
	X(OPT_OUTPUT, "output", OPTION_PATH, "FILE", FOR_SNAPSHOT, false, NULL, \
	  "write the report to this file instead of standard output") \
	X(OPT_ONLY, "only", OPTION_TEXT, "CODE,…", FOR_CHECK, false, NULL, \
	  "count only these problems, plus failures to read a source") \
	X(OPT_IGNORE, "ignore", OPTION_TEXT, "CODE[:SUBJECT],…", FOR_CHECK, false, NULL, \
	  "do not count these problems") \
	X(OPT_WARNING, "warning", OPTION_TEXT, "CODE,…", FOR_CHECK, false, NULL, \
	  "count these problems as warnings") \
	X(OPT_CRITICAL, "critical", OPTION_TEXT, "CODE,…", FOR_CHECK, false, NULL, \
	  "count these problems as critical") \
	X(OPT_HONOR_ACKS, "honor-acks", OPTION_SWITCH, NULL, FOR_CHECK, false, "no", \
	  "do not count acknowledged problems (holter ack); their impact on clients still counts") \
	X(OPT_REVIEW, "review", OPTION_SWITCH, NULL, FOR_CHECK, false, "no", \
	  "also warn if holter review has findings; intended for a daily check") \
	X(OPT_STATE, "state", OPTION_PATH, "FILE", FOR_CHECK, false, NULL, \
	  "file that keeps samples between runs; some problems cannot be detected without it") \
	X(OPT_PREVIEW, "preview", OPTION_SWITCH, NULL, FOR_ACTION | FOR_FIX | FOR_JOB, false, \
	  "no", "show the steps and their effects without running them") \
	X(OPT_AT_MOST, "at-most", OPTION_DURATION, "DURATION", FOR_ACTION, false, NULL, \
	  "refuse if a service could be down for longer than this") \
	X(OPT_YES, "yes", OPTION_TEXT, "[TARGET]", FOR_ACTION, false, NULL, \
	  "do not prompt; a command that can destroy data requires the target's name") \
	X(OPT_FIX_YES, "yes", OPTION_SWITCH, NULL, FOR_FIX, false, "no", \
	  "do not ask; take only steps that interrupt nothing, start nothing that may hold " \
	  "data, and revert no planned work") \
	X(OPT_SAFE_TO_RESTART, "safe-to-restart", OPTION_TEXT, "NAME,…", FOR_FIX, true, NULL, \
	  "backends, resources, units and containers that --yes may start or restart, " \
	  "because that loses no data") \
	X(OPT_FIX_REVERTS, "fix-reverts", OPTION_SWITCH, NULL, FOR_FIX, true, "no", \
	  "let --yes revert what an operator did if clients fail because of it, as it does " \
	  "for a problem that you name") \
	X(OPT_RETRY, "retry", OPTION_SWITCH, NULL, FOR_FIX, false, "no", \
	  "also take steps that have failed recently") \
	X(OPT_JOB_YES, "yes", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "start the job without prompting; it stops where an operator has to decide") \
	X(OPT_RUN, "run", OPTION_TEXT, "COMMAND", FOR_JOB, false, NULL, \
	  "for patch: shell command that patches and reboots a node, run on it over ssh " \
	  "(default: wait for you to do this manually)") \
	X(OPT_NO_REBOOT, "no-reboot", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "for patch: do not expect the nodes to reboot") \
	X(OPT_SKIP, "skip", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "for resume: treat the stage where the job stopped as done and continue with the next") \
	X(OPT_JOB_FORCE, "force", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "for stop: remove the job without waiting for Pacemaker") \
	X(OPT_WAIT, "wait", OPTION_DURATION, "DURATION", FOR_ACTION | FOR_FIX, false, "60s", \
	  "how long to wait for the expected outcome") \
	X(OPT_LIFETIME, "lifetime", OPTION_TEXT, "DURATION", FOR_DO, false, NULL, \
	  "for move and ban: let the constraint expire after this time") \
	X(OPT_KEEP_CONSTRAINT, "keep", OPTION_SWITCH, NULL, FOR_DO, false, "no", \
	  "for move: leave the constraint in place afterward") \
	X(OPT_OFF, "off", OPTION_SWITCH, NULL, FOR_DO, false, "no", \
	  "for fence: leave the node powered off") \
	X(OPT_FORCE, "force", OPTION_SWITCH, NULL, FOR_DO, false, "no", \
	  "for the set- commands: allow a name or value that the metadata does not list") \
	X(OPT_AT, "at", OPTION_TEXT, "TIME", FOR_REPLAY, false, NULL, \
	  "time to start at: 03:12, 2026-12-20T03:12:00Z, or 10min for ten minutes before the " \
	  "end (default: the end)") \
	X(OPT_ESC_ENDS, "esc-ends", OPTION_SWITCH, NULL, FOR_REPLAY, false, "no", \
	  "exit with status 10 on Esc if nothing is open; used by the live console") \
	X(OPT_WATCHED, "watched", OPTION_PATH, "DIR", FOR_REPLAY | FOR_EVENTS, false, NULL, \
	  "where consoles have kept the cluster's history; used by the live console") \
	X(OPT_ENTER_ENDS, "enter-ends", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "wait for Enter before exiting; used by the console") \
	X(OPT_DIFF_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(REPORT_FORMATS), FOR_DIFF, \
	  false, "text", "output format") \
	X(OPT_COROSYNC_CONF, "corosync-conf", OPTION_TEXT, "FILE,…", FOR_REVIEW, false, NULL, \
	  "corosync.conf to review with a saved CIB; files from several nodes are also compared") \
	X(OPT_ALL, "all", OPTION_SWITCH, NULL, FOR_REVIEW, false, "no", \
	  "also show informational findings") \
	X(OPT_EFFECTS, "effects", OPTION_SWITCH, NULL, FOR_DIFF, false, "no", \
	  "show what would move, stop or start if configuration B were applied to the cluster in " \
	  "state A") \
	X(OPT_REVIEW_PREVIEW, "preview", OPTION_TEXT, "CODE[:SUBJECT]", FOR_REVIEW, false, NULL, \
	  "show the effects of the command that fixes this finding, without running it") \
	X(OPT_REVIEW_FOR, "for", OPTION_CHOICE, "3.0", FOR_REVIEW, false, NULL, \
	  "show only what an upgrade to this Pacemaker version removes or changes") \
	X(OPT_FOR, "for", OPTION_DURATION, "DURATION", FOR_ACK, false, NULL, \
	  "how long to acknowledge the problem; 0 removes the acknowledgement") \
	X(OPT_BY, "by", OPTION_TEXT, "NAME", FOR_ACK, false, NULL, \
	  "who is acknowledging the problem (default: your user name)") \
	X(OPT_REASON, "reason", OPTION_TEXT, "TEXT", FOR_ACK | FOR_ACTION, false, NULL, \
	  "a note, shown with the action or acknowledgement and in later reviews") \
	X(OPT_LIST, "list", OPTION_SWITCH, NULL, FOR_ACK, false, "no", \
	  "list the acknowledged problems and the accepted findings") \
	X(OPT_SEED, "seed", OPTION_NUMBER, "N", FOR_DEMO | FOR_SERVE | FOR_WALL, false, "1", \
	  "random seed for the demo; the same seed produces the same events") \
	X(OPT_EVENT_EVERY, "event-every", OPTION_DURATION, "DURATION", \
	  FOR_DEMO | FOR_SERVE | FOR_WALL, false, "30s", \
	  "interval between demo events; 0 disables them") \
	X(OPT_DEMO_PAST, "past", OPTION_PATH, "DIR", FOR_DEMO, false, NULL, \
	  "write three days of demo history to this directory, as a recording for holter events, " \
	  "incident and replay, then exit") \
	X(OPT_DEMO, "demo", OPTION_SWITCH, NULL, FOR_SERVE | FOR_WALL, false, "no", \
	  "show a simulated cluster instead of a real one") \
	X(OPT_LISTEN, "listen", OPTION_TEXT, "ADDRESS:PORT", FOR_SERVE, true, "127.0.0.1:9664", \
	  "address to listen on; one that other hosts can reach requires --login-file and a " \
	  "certificate") \
	X(OPT_LOGIN_FILE, "login-file", OPTION_PATH, "FILE", FOR_SERVE, true, NULL, \
	  "file containing the USER:PASSWORD that clients must send") \
	X(OPT_TLS_CERT, "tls-cert", OPTION_PATH, "FILE", FOR_SERVE, true, NULL, \
	  "TLS certificate, followed by its CA chain (PEM)") \
	X(OPT_TLS_KEY, "tls-key", OPTION_PATH, "FILE", FOR_SERVE, true, NULL, \
	  "private key for the certificate; must not be readable by other users") \
	X(OPT_PLAIN_HTTP, "plain-http", OPTION_SWITCH, NULL, FOR_SERVE, true, "no", \
	  "serve other hosts without TLS; anyone on the network path can then read the pages and " \
	  "the password") \
	X(OPT_ON_PROBLEM, "on-problem", OPTION_TEXT, "COMMAND", FOR_SERVE, true, NULL, \
	  "command to run when an incident begins, worsens or ends; it receives the details in " \
	  "HOLTER_… variables and as JSON") \
	X(OPT_ON_PROBLEM_AFTER, "on-problem-after", OPTION_DURATION, "DURATION", FOR_SERVE, true, \
	  "5s", "how long a change must persist before on-problem runs") \
	X(OPT_LOG_FILE, "log-file", OPTION_PATH, "FILE", FOR_ALL, true, NULL, \
	  "append holter's log to this file") \
	X(OPT_PRINT_CONFIG, "print-config", OPTION_SWITCH, NULL, FOR_ALL, false, "no", \
	  "print every option with its value and origin, then exit") \
	X(OPT_HELP, "help", OPTION_SWITCH, NULL, FOR_ALL, false, "no", "print this help and exit") \
	X(OPT_VERSION, "version", OPTION_SWITCH, NULL, FOR_ALL, false, "no", \
	  "print the version and exit")

#define X(id, ...) id,
enum option_id { OPTIONS(X) OPTION_COUNT };
#undef X

struct option_row {
	const char *name;
	enum option_type type;
	const char *argument;
	unsigned commands;
	bool configurable;
	const char *fallback;
	const char *help;
};

const struct option_row *option_row(enum option_id id);

/* Whether a value fits the type of the option; if not, `err` has the expected type. Sources are checked when they are
 * parsed. */
bool option_check(enum option_id id, const char *value, struct error *err);

/* Reads "yes", "no" and the other forms in configuration files. */
bool option_bool(const char *value, bool *out);

/* Words of the command line that are not options. */
struct option_words {
	const char **items; /* with `room` entries */
	size_t room;
	size_t count;
};

/* Parses the options of one subcommand (a FOR_ bit) from argv[1…] with getopt_long, and calls `set` for each. Other words go to
 * `words`. It is an error if there is no room for them, if an option is unknown (`err` has the nearest one), or if it belongs
 * to another subcommand. */
bool options_parse(unsigned command, int argc, char **argv,
		   bool (*set)(void *user, enum option_id id, const char *value, struct error *err),
		   void *user, struct option_words *words, struct error *err);

/* One table of the options in a section `cluster NAME { … }`, for the parser, --print-config and the check of the manual. */

enum cluster_option_type {
	CLUSTER_TEXT = 0,
	CLUSTER_LIST,
	CLUSTER_SWITCH,
};

/* X(enumerator, name, type, default, help). A default of NULL means that nothing is set. */
#define CLUSTER_OPTIONS(X) \
	X(CLUSTER_HOST, "host", CLUSTER_LIST, NULL, \
	  "hosts on which to find the sources over ssh; same as --host") \
	X(CLUSTER_PACEMAKER, "pacemaker", CLUSTER_TEXT, "auto", \
	  "Pacemaker status source; same as --pacemaker") \
	X(CLUSTER_COROSYNC, "corosync", CLUSTER_TEXT, "auto", \
	  "corosync status source; same as --corosync") \
	X(CLUSTER_HAPROXY, "haproxy", CLUSTER_LIST, "auto", \
	  "HAProxy status sources; same as --haproxy") \
	X(CLUSTER_FOLLOW, "follow", CLUSTER_TEXT, NULL, \
	  "follow another host's recording of the cluster; same as --follow, and excludes all " \
	  "other sources") \
	X(CLUSTER_HOSTS, "hosts", CLUSTER_LIST, NULL, \
	  "additional nodes to query over ssh for their own view of the cluster, besides the " \
	  "hosts in ssh: sources") \
	X(CLUSTER_ALIAS, "alias", CLUSTER_LIST, NULL, \
	  "map a server to its node (backend/server=node or server=node) or a backend to its " \
	  "resource (backend/=resource) when the names do not match") \
	X(CLUSTER_PROBE, "probe", CLUSTER_LIST, NULL, \
	  "use a service as a client does: [BACKEND=]URL [OPTION=VALUE]… or " \
	  "BACKEND=exec:COMMAND") \
	X(CLUSTER_PROBE_INTERVAL, "probe-interval", CLUSTER_TEXT, "5s", \
	  "pause between the attempts of a probe that runs a command, logs in, or speaks SMTP, " \
	  "IMAP, POP3, LDAP or FTP") \
	X(CLUSTER_PROBE_TIMEOUT, "probe-timeout", CLUSTER_TEXT, "8s", \
	  "timeout for one attempt of such a probe") \
	X(CLUSTER_NEEDS, "needs", CLUSTER_LIST, NULL, \
	  "declare the backends that a backend depends on: BACKEND=BACKEND[,BACKEND]…") \
	X(CLUSTER_BACKEND, "backend", CLUSTER_LIST, NULL, \
	  "declare a backend's purpose (BACKEND=pool, primary, replicas, role, fallback, " \
	  "error-page or unused), how many of its servers should be up (BACKEND=NUMBER), " \
	  "or the share of failed requests that it tolerates (PATTERN=PERCENT%)") \
	X(CLUSTER_LABELS, "labels", CLUSTER_LIST, NULL, \
	  "labels for filtering and grouping, such as site:berlin") \
	X(CLUSTER_READ_ONLY, "read-only", CLUSTER_SWITCH, "no", \
	  "never make changes to this cluster") \
	X(CLUSTER_SUDO, "sudo", CLUSTER_SWITCH, "no", \
	  "run the Pacemaker and corosync tools with sudo -n, including on remote hosts") \
	X(CLUSTER_TZ, "tz", CLUSTER_TEXT, NULL, \
	  "time zone for displaying this cluster's times, such as Europe/Berlin") \
	X(CLUSTER_THEME, "theme", CLUSTER_TEXT, NULL, "color theme to use for this cluster") \
	X(CLUSTER_USER, "user", CLUSTER_TEXT, NULL, \
	  "user name for HAProxy stats pages or for follow") \
	X(CLUSTER_PASSWORD_FILE, "password-file", CLUSTER_TEXT, NULL, \
	  "file containing this user's password; must not be readable by other users") \
	X(CLUSTER_CA_FILE, "ca-file", CLUSTER_TEXT, NULL, \
	  "CA certificate for https: sources and follow, used instead of the system trust store") \
	X(CLUSTER_CERT, "cert", CLUSTER_TEXT, NULL, "client certificate for https: sources") \
	X(CLUSTER_KEY, "key", CLUSTER_TEXT, NULL, \
	  "private key for the client certificate; must not be readable by other users") \
	X(CLUSTER_TLS_VERIFY, "tls-verify", CLUSTER_SWITCH, "yes", \
	  "verify the certificates of https: sources") \
	X(CLUSTER_HELPER_PATH, "helper-path", CLUSTER_TEXT, NULL, \
	  "path to holter-corosync-watch, if it is not installed with holter; for an ssh: " \
	  "source, the path on the remote host")

#define X(id, ...) id,
enum cluster_option_id { CLUSTER_OPTIONS(X) CLUSTER_OPTION_COUNT };
#undef X

struct cluster_option {
	const char *name;
	enum cluster_option_type type;
	const char *fallback;
	const char *help;
};

const struct cluster_option *cluster_option_row(enum cluster_option_id id);

/* The value of an option of a cluster. */
struct cluster_value {
	const char *const *items; /* as written: one for a text, "yes" or "no" for a switch */
	size_t count; /* 0: not set */
	const char *origin; /* "FILE:LINE", "command line", "default" */
	const char *const *origins; /* one per item, if a file has the list; NULL: use `origin` */
};

/* A cluster as it was configured. */
struct cluster_config {
	const char *name; /* NULL: from the command line */
	struct cluster_value values[CLUSTER_OPTION_COUNT];
};

/* The value of a text, or NULL if it is not set. */
const char *cluster_config_text(const struct cluster_config *config, enum cluster_option_id id);

/* Whether a switch is on, by its value or its default. */
bool cluster_config_switch(const struct cluster_config *config, enum cluster_option_id id);
