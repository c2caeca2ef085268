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
	FOR_RECORD = 1 << 12,
	FOR_REPORT = 1 << 13,
	FOR_HANDOVER = 1 << 16,
	FOR_INCIDENT = 1 << 17,
	FOR_REVIEW = 1 << 18,
	FOR_JOB = 1 << 19,
	FOR_REPLAY = 1 << 14,
	FOR_DIFF = 1 << 15,
	FOR_EXPLAIN = 1 << 20,
	FOR_SCREEN = FOR_CONSOLE | FOR_DEMO | FOR_REHEARSE | FOR_WALL | FOR_REPLAY,
	FOR_LIVE = FOR_CONSOLE | FOR_SNAPSHOT | FOR_CHECK | FOR_DO | FOR_JOB | FOR_WALL |
		   FOR_EVENTS | FOR_SERVE,
	FOR_READING = FOR_LIVE | FOR_ACK | FOR_RECORD | FOR_REPORT | FOR_HANDOVER | FOR_INCIDENT |
		      FOR_REVIEW,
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
	X(OPT_PACEMAKER, "pacemaker", OPTION_SOURCE, "SPEC", FOR_READING | FOR_REHEARSE, false, \
	  "auto", \
	  "where the status of Pacemaker comes from: auto, off, local, ssh:HOST[,HOST]…, " \
	  "file:PATH, cib:PATH or exec:COMMAND") \
	X(OPT_COROSYNC, "corosync", OPTION_SOURCE, "SPEC", FOR_READING, false, "auto", \
	  "where the status of corosync comes from: auto, off, local, ssh:HOST[,HOST]…, " \
	  "file:PATH or exec:COMMAND") \
	X(OPT_HAPROXY, "haproxy", OPTION_SOURCE, "[NAME=]SPEC", FOR_READING, false, "auto", \
	  "where the status of a HAProxy comes from; give the option once for each HAProxy: " \
	  "auto, off, " \
	  "unix:PATH, tcp:HOST:PORT, ssh:HOST[,HOST]…:PATH, http://…, https://…, file:PATH or " \
	  "exec:COMMAND") \
	X(OPT_FOLLOW, "follow", OPTION_SOURCE, "URL", FOR_FOLLOWING, false, NULL, \
	  "show a cluster that another host records, as its holter serve hands it out: " \
	  "https://HOST:PORT/CLUSTER; give the option once for each cluster") \
	X(OPT_TARGETS, "targets", OPTION_TEXT, "PATTERN,…", FOR_FOLLOWING, true, NULL, \
	  "follow the hosts in these lists of Prometheus (file_sd, JSON), such as " \
	  "/etc/prometheus/holter/*.json") \
	X(OPT_FOLLOW_LOGIN_FILE, "follow-login-file", OPTION_PATH, "FILE", FOR_FOLLOWING, true, \
	  NULL, \
	  "a file with the login for followed clusters, as USER:PASSWORD, which no other user " \
	  "can " \
	  "read") \
	X(OPT_FOLLOW_CA_FILE, "follow-ca-file", OPTION_PATH, "FILE", FOR_FOLLOWING, true, NULL, \
	  "the certificate authority for followed clusters, instead of the system's authorities") \
	X(OPT_CLUSTER, "cluster", OPTION_TEXT, "NAME", FOR_READING | FOR_REHEARSE | FOR_REPLAY, \
	  false, NULL, \
	  "a cluster of the configuration file; give the option once for each cluster") \
	X(OPT_FILTER, "filter", OPTION_TEXT, "EXPRESSION", FOR_READING, false, NULL, \
	  "only clusters with this in their name or labels, such as site:berlin, as the console " \
	  "filters after /; ! in front: all others") \
	X(OPT_GROUP_BY, "group-by", OPTION_TEXT, "LABEL", \
	  FOR_CONSOLE | FOR_WALL | FOR_SERVE | FOR_SNAPSHOT | FOR_CHECK, true, "site", \
	  "the label by which many clusters are counted in groups") \
	X(OPT_CONFIG, "config", OPTION_PATH, "FILE", FOR_ALL, false, NULL, \
	  "a configuration file, read after the system's and the user's") \
	X(OPT_INCLUDE, "include", OPTION_PATH, "FOLDER", FOR_ALL, true, NULL, \
	  "a folder of configuration files; every *.conf is read, in the order of the names") \
	X(OPT_INTERVAL, "interval", OPTION_DURATION, "DURATION", \
	  FOR_CONSOLE | FOR_WALL | FOR_SERVE | FOR_RECORD, true, NULL, \
	  "time between two readings of each source (Pacemaker: 2s, corosync: 5s, HAProxy: 1.8s, " \
	  "or 0.9s while you look at it or something changes)") \
	X(OPT_TIMEOUT, "timeout", OPTION_DURATION, "DURATION", \
	  FOR_READING | FOR_DEMO | FOR_REHEARSE, true, NULL, \
	  "the time limit for one reading; for snapshot, check and ack also for the whole " \
	  "command (check and ack: 10s)") \
	X(OPT_THEME, "theme", OPTION_TEXT, "NAME", FOR_SCREEN, true, "default", \
	  "the colours: the name of a theme, or the path of a theme file") \
	X(OPT_READ_ONLY, "read-only", OPTION_SWITCH, NULL, FOR_SCREEN | FOR_DO | FOR_JOB, true, \
	  "no", "never act on the cluster") \
	X(OPT_ASCII, "ascii", OPTION_SWITCH, NULL, \
	  FOR_LIVE | FOR_DEMO | FOR_REHEARSE | FOR_REPLAY, true, "no", \
	  "draw with ASCII characters only") \
	X(OPT_COLOR, "color", OPTION_CHOICE, "auto|always|never", FOR_SCREEN, true, "auto", \
	  "whether to use colour; NO_COLOR in the environment means never") \
	X(OPT_MOUSE, "mouse", OPTION_CHOICE, "yes|no", FOR_SCREEN, true, "yes", \
	  "whether holter uses the mouse; with no, the terminal selects text with the mouse") \
	X(OPT_SLOW_LINK, "slow-link", OPTION_SWITCH, NULL, FOR_SCREEN, true, "no", \
	  "send few bytes to the terminal: no clock, ages in steps of 10s, and at most two " \
	  "updates a second") \
	X(OPT_PAGE_TIME, "page-time", OPTION_DURATION, "DURATION", FOR_WALL, true, "15s", \
	  "how long each page is shown; 0: until you press a key") \
	X(OPT_RECORDINGS, "recordings", OPTION_PATH, "FOLDER", \
	  FOR_RECORD | FOR_REPLAY | FOR_REPORT | FOR_HANDOVER | FOR_INCIDENT | FOR_SERVE | \
		  FOR_SNAPSHOT, \
	  true, NULL, \
	  "the folder of the recordings (root: /var/lib/holter; other users: a folder in their " \
	  "state folder)") \
	X(OPT_KEEP, "keep", OPTION_DURATION, "DURATION", FOR_RECORD, true, "90d", \
	  "how long a recording is kept") \
	X(OPT_KEEP_MB, "keep-mb", OPTION_NUMBER, "N", FOR_RECORD, true, "300", \
	  "how many megabytes the recording of a cluster may take; the oldest part is removed " \
	  "first") \
	X(OPT_EARLIER, "earlier", OPTION_SWITCH, NULL, FOR_RECORD, false, "no", \
	  "only record the earlier states that the cluster has kept, and exit") \
	X(OPT_BELL, "bell", OPTION_SWITCH, NULL, FOR_WALL, true, "no", \
	  "ring the terminal's bell when there is a new critical problem") \
	X(OPT_FLASH, "flash", OPTION_SWITCH, NULL, FOR_WALL, true, "no", \
	  "flash the verdict for ten seconds when there is a new critical problem") \
	X(OPT_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(REPORT_FORMATS), \
	  FOR_EVENTS | FOR_REPORT | FOR_HANDOVER | FOR_REVIEW, false, "text", \
	  "the format of the report") \
	X(OPT_INCIDENT_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(INCIDENT_FORMATS), \
	  FOR_INCIDENT, false, "text", "the format of the report") \
	X(OPT_SNAPSHOT_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(SNAPSHOT_FORMATS), \
	  FOR_SNAPSHOT, false, "text", "the format of the report") \
	X(OPT_CHECK_FORMAT, "format", OPTION_CHOICE, "text|json", FOR_CHECK | FOR_DO | FOR_JOB, \
	  false, "text", "the format of the answer") \
	X(OPT_TABLE, "table", OPTION_TEXT, "NAME", FOR_SNAPSHOT | FOR_REPORT, false, NULL, \
	  "the table to print, if the format has only one; a snapshot has nodes, resources, " \
	  "problems, servers and more, a report has availability and interruptions") \
	X(OPT_SINCE, "since", OPTION_TEXT, "TIME", \
	  FOR_EVENTS | FOR_REPORT | FOR_HANDOVER | FOR_INCIDENT, false, NULL, \
	  "the start: a duration (2h) or a time (2026-12-20T08:00:00Z, 08:00)") \
	X(OPT_HOSTS, "hosts", OPTION_TEXT, "HOST,…", FOR_EVENTS | FOR_INCIDENT | FOR_REVIEW, \
	  false, NULL, \
	  "more nodes to ask over ssh, besides the hosts of the source and the configuration") \
	X(OPT_UNTIL, "until", OPTION_TEXT, "TIME", FOR_EVENTS | FOR_REPORT, false, NULL, \
	  "the end: a duration or a time") \
	X(OPT_OUTPUT, "output", OPTION_PATH, "FILE", FOR_SNAPSHOT, false, NULL, \
	  "write the report to this file instead of standard output") \
	X(OPT_ONLY, "only", OPTION_TEXT, "CODE,…", FOR_CHECK, false, NULL, \
	  "count only these problems, and problems with reading the sources") \
	X(OPT_IGNORE, "ignore", OPTION_TEXT, "CODE[:SUBJECT],…", FOR_CHECK, false, NULL, \
	  "do not count these problems") \
	X(OPT_WARNING, "warning", OPTION_TEXT, "CODE,…", FOR_CHECK, false, NULL, \
	  "count these problems as warnings") \
	X(OPT_CRITICAL, "critical", OPTION_TEXT, "CODE,…", FOR_CHECK, false, NULL, \
	  "count these problems as critical") \
	X(OPT_HONOUR_ACKS, "honour-acks", OPTION_SWITCH, NULL, FOR_CHECK, false, "no", \
	  "do not count problems that were acknowledged (holter ack); what people miss by " \
	  "them still counts") \
	X(OPT_REVIEW, "review", OPTION_SWITCH, NULL, FOR_CHECK, false, "no", \
	  "also warn if holter review finds something; for a daily check") \
	X(OPT_STATE, "state", OPTION_PATH, "FILE", FOR_CHECK, false, NULL, \
	  "a file that stores earlier readings; some problems are found only with them") \
	X(OPT_PREVIEW, "preview", OPTION_SWITCH, NULL, FOR_DO | FOR_JOB, false, "no", \
	  "show the steps and their effects, and do nothing") \
	X(OPT_AT_MOST, "at-most", OPTION_DURATION, "DURATION", FOR_DO, false, NULL, \
	  "do nothing if a service may be interrupted for a longer time") \
	X(OPT_YES, "yes", OPTION_TEXT, "[TARGET]", FOR_DO, false, NULL, \
	  "do not ask; a command that can destroy data needs the name of the target") \
	X(OPT_JOB_YES, "yes", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "do not ask before the job begins; where only a person can decide, the job stops") \
	X(OPT_RUN, "run", OPTION_TEXT, "COMMAND", FOR_JOB, false, NULL, \
	  "for patch: a shell command that patches and reboots the node, run there over ssh " \
	  "(without it, holter waits until you have done that)") \
	X(OPT_NO_REBOOT, "no-reboot", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "for patch: the nodes are not rebooted") \
	X(OPT_SKIP, "skip", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "for resume: the stage where the job stopped is done; go on with the next one") \
	X(OPT_WAIT, "wait", OPTION_DURATION, "DURATION", FOR_DO, false, "60s", \
	  "how long to wait for the expected outcome") \
	X(OPT_LIFETIME, "lifetime", OPTION_TEXT, "DURATION", FOR_DO, false, NULL, \
	  "for move and ban: the constraint ends by itself after this time") \
	X(OPT_KEEP_CONSTRAINT, "keep", OPTION_SWITCH, NULL, FOR_DO, false, "no", \
	  "for move: leave the constraint in place afterwards") \
	X(OPT_OFF, "off", OPTION_SWITCH, NULL, FOR_DO, false, "no", \
	  "for fence: leave the node off") \
	X(OPT_FORCE, "force", OPTION_SWITCH, NULL, FOR_DO, false, "no", \
	  "for set-parameter: set a name that the agent does not list") \
	X(OPT_AT, "at", OPTION_TEXT, "TIME", FOR_REPLAY, false, NULL, \
	  "the first moment to show: 03:12, 2026-12-20T03:12:00Z, or 10min for ten minutes " \
	  "before the end (default: the last moment)") \
	X(OPT_ESC_ENDS, "esc-ends", OPTION_SWITCH, NULL, FOR_REPLAY, false, "no", \
	  "quit with status 10 on Esc if nothing is open; the live console uses this") \
	X(OPT_ENTER_ENDS, "enter-ends", OPTION_SWITCH, NULL, FOR_JOB, false, "no", \
	  "wait for Enter at the end; the console uses this") \
	X(OPT_DIFF_FORMAT, "format", OPTION_CHOICE, FORMAT_CHOICES(REPORT_FORMATS), FOR_DIFF, \
	  false, "text", "the format of the report") \
	X(OPT_COROSYNC_CONF, "corosync-conf", OPTION_TEXT, "FILE,…", FOR_REVIEW, false, NULL, \
	  "the corosync.conf that belongs to a saved CIB; the files of several nodes are also " \
	  "compared") \
	X(OPT_ALL, "all", OPTION_SWITCH, NULL, FOR_REVIEW, false, "no", \
	  "also show what is only worth knowing") \
	X(OPT_EFFECTS, "effects", OPTION_SWITCH, NULL, FOR_DIFF, false, "no", \
	  "show what the cluster of state A would do with the configuration of B: what would " \
	  "move, stop or start") \
	X(OPT_REVIEW_PREVIEW, "preview", OPTION_TEXT, "CODE[:SUBJECT]", FOR_REVIEW, false, NULL, \
	  "show the effects of the command that mends this finding, and do nothing") \
	X(OPT_REVIEW_FOR, "for", OPTION_CHOICE, "3.0", FOR_REVIEW, false, NULL, \
	  "show only what an upgrade to this version of Pacemaker removes or changes") \
	X(OPT_FOR, "for", OPTION_DURATION, "DURATION", FOR_ACK, false, NULL, \
	  "how long the problem stays acknowledged; 0 ends the acknowledgement") \
	X(OPT_BY, "by", OPTION_TEXT, "NAME", FOR_ACK, false, NULL, \
	  "who acknowledges the problem (default: the user's name)") \
	X(OPT_REASON, "reason", OPTION_TEXT, "TEXT", FOR_ACK, false, NULL, \
	  "why: stands with the acknowledgement, and in each later review") \
	X(OPT_SEED, "seed", OPTION_NUMBER, "N", FOR_DEMO, false, "1", \
	  "a number for the order of events in the demo: the same number gives the same events") \
	X(OPT_EVENT_EVERY, "event-every", OPTION_DURATION, "DURATION", FOR_DEMO, false, "30s", \
	  "time between two events of the demo; 0: no events") \
	X(OPT_DEMO_PAST, "past", OPTION_PATH, "FOLDER", FOR_DEMO, false, NULL, \
	  "write the last three days of the demo cluster to this folder, as a recording for " \
	  "holter events, incident and replay, and end") \
	X(OPT_DEMO, "demo", OPTION_SWITCH, NULL, FOR_SERVE | FOR_WALL, false, "no", \
	  "show a demo cluster; no cluster is needed") \
	X(OPT_LISTEN, "listen", OPTION_TEXT, "ADDRESS:PORT", FOR_SERVE, true, "127.0.0.1:9664", \
	  "the address to listen on; an address that other hosts can reach needs --login-file " \
	  "and a certificate") \
	X(OPT_LOGIN_FILE, "login-file", OPTION_PATH, "FILE", FOR_SERVE, true, NULL, \
	  "a file with the user and password that clients must send, as USER:PASSWORD") \
	X(OPT_TLS_CERT, "tls-cert", OPTION_PATH, "FILE", FOR_SERVE, true, NULL, \
	  "the certificate for https, followed by the certificates of its authorities (PEM)") \
	X(OPT_TLS_KEY, "tls-key", OPTION_PATH, "FILE", FOR_SERVE, true, NULL, \
	  "the key of the certificate, in a file that no other user can read") \
	X(OPT_PLAIN_HTTP, "plain-http", OPTION_SWITCH, NULL, FOR_SERVE, true, "no", \
	  "serve other hosts without a certificate; everybody on the network path can then read " \
	  "the pages and the password") \
	X(OPT_ON_PROBLEM, "on-problem", OPTION_TEXT, "COMMAND", FOR_SERVE, true, NULL, \
	  "a command to run when a problem begins, gets worse or ends; the command gets the " \
	  "problem in HOLTER_… and as JSON") \
	X(OPT_ON_PROBLEM_AFTER, "on-problem-after", OPTION_DURATION, "DURATION", FOR_SERVE, true, \
	  "5s", "how long a problem must last before this command runs") \
	X(OPT_LOG_FILE, "log-file", OPTION_PATH, "FILE", FOR_ALL, true, NULL, \
	  "write holter's log to this file; existing lines stay") \
	X(OPT_PRINT_CONFIG, "print-config", OPTION_SWITCH, NULL, FOR_ALL, false, "no", \
	  "print every option with its value and its origin, and exit") \
	X(OPT_HELP, "help", OPTION_SWITCH, NULL, FOR_ALL, false, "no", "print the help and exit") \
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
	X(CLUSTER_PACEMAKER, "pacemaker", CLUSTER_TEXT, "auto", \
	  "the source for Pacemaker, as in the option --pacemaker") \
	X(CLUSTER_COROSYNC, "corosync", CLUSTER_TEXT, "auto", \
	  "the source for corosync, as in the option --corosync") \
	X(CLUSTER_HAPROXY, "haproxy", CLUSTER_LIST, "auto", \
	  "the sources for HAProxy, as in the option --haproxy") \
	X(CLUSTER_FOLLOW, "follow", CLUSTER_TEXT, NULL, \
	  "show what another host records of the cluster, as in the option --follow; there are " \
	  "no " \
	  "other sources then") \
	X(CLUSTER_HOSTS, "hosts", CLUSTER_LIST, NULL, \
	  "more nodes to ask over ssh for their own view of the cluster, besides the hosts of " \
	  "ssh: sources") \
	X(CLUSTER_ALIAS, "alias", CLUSTER_LIST, NULL, \
	  "the node of a server (backend/server=node or server=node), or the resource behind a " \
	  "backend (backend/=resource), if the names do not show this") \
	X(CLUSTER_LABELS, "labels", CLUSTER_LIST, NULL, \
	  "where the cluster is and what it is for, such as site:berlin, to filter and group by") \
	X(CLUSTER_READ_ONLY, "read-only", CLUSTER_SWITCH, "no", "never act on this cluster") \
	X(CLUSTER_SUDO, "sudo", CLUSTER_SWITCH, "no", \
	  "run the tools of Pacemaker and corosync with sudo -n, on other hosts too") \
	X(CLUSTER_TZ, "tz", CLUSTER_TEXT, NULL, \
	  "the time zone in which the times of this cluster are shown, such as Europe/Berlin") \
	X(CLUSTER_THEME, "theme", CLUSTER_TEXT, NULL, "the colours while this cluster is shown") \
	X(CLUSTER_USER, "user", CLUSTER_TEXT, NULL, \
	  "the user for the statistics pages of HAProxy, or for follow") \
	X(CLUSTER_PASSWORD_FILE, "password-file", CLUSTER_TEXT, NULL, \
	  "a file with the password of this user, which no other user can read") \
	X(CLUSTER_CA_FILE, "ca-file", CLUSTER_TEXT, NULL, \
	  "the certificate authority for https: sources and follow, instead of the system's " \
	  "authorities") \
	X(CLUSTER_CERT, "cert", CLUSTER_TEXT, NULL, "the client certificate for https: sources") \
	X(CLUSTER_KEY, "key", CLUSTER_TEXT, NULL, \
	  "the key of this certificate, in a file that no other user can read") \
	X(CLUSTER_TLS_VERIFY, "tls-verify", CLUSTER_SWITCH, "yes", \
	  "check the certificates of https: sources") \
	X(CLUSTER_HELPER_PATH, "helper-path", CLUSTER_TEXT, NULL, \
	  "the path of holter-corosync-watch, if it is not installed with holter; for an ssh: " \
	  "source, a path on that host")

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
