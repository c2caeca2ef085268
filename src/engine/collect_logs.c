/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gathers logs, scheduler inputs and configuration files from the nodes of a live cluster. */

#include "engine/collect_logs.h"

#include <assert.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/hidden_args.h"
#include "base/host.h"
#include "base/io/host_access.h"
#include "base/io/main_loop.h"
#include "base/io/password_loan.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "config/cluster.h"
#include "config/follow.h"
#include "config/settings.h"
#include "engine/certificates.h"
#include "engine/fleet.h"
#include "engine/list.h"
#include "engine/loaded_files.h"
#include "engine/log_files.h"
#include "engine/node_hosts.h"
#include "engine/stored/inventory_file.h"
#include "history/archives/saved_history.h"
#include "model/haproxy.h"
#include "model/inventory/recall.h"
#include "model/network/network.h"
#include "model/snapshot.h"
#include "model/statement.h"
#include "model/units/services.h"
#include "parsers/journal_lines.h"

/* Limit for one answer, in bytes. */
#define ANSWER_MAX ((size_t)256 * 1024 * 1024)
/* Limit for the servers of HAProxy that the nodes are asked about. */
#define SERVERS_MAX 200

enum what {
	INPUTS = 0,
	JOURNAL,
	ERRORS,
	BALANCER,
	BALANCER_STDERR,
	JOURNAL_START,
	/* asked if the journal does not cover the period; in the order of enum log_files_kind */
	PACEMAKER_FILES,
	COROSYNC_FILES,
	SYSLOG_FILES,
	BALANCER_FILES,
	/* replaces PACEMAKER_FILES for a sudo role */
	LOG,
	CIB,
	FENCING,
	AUDIT,
	/* asked once the servers of HAProxy are known */
	SERVICES,
	/* replaces OF_USUAL_LOCATION on a host that has reported HAProxy's files */
	BALANCER_LOADED,
	COROSYNC,
	/* these and corosync.conf can be read by every user */
	BALANCER_CONF,
	BALANCER_PARTS,
	KEEPALIVED_CONF,
	DEBS,
	RPMS,
	UNITS,
	KERNEL,
	SBD_CONF,
	AGENTS,
	WHAT_COUNT
};

/* Patterns for dpkg-query and rpm; see parsers/machine.h and base/hidden_args.h. */
#define PACKAGES \
	"pa[c]em[a]ker", "co[r]os[y]nc", "resource-agents", "fence-agents*", "ha[p]ro[x]y", \
		"sb[d]", "dr[b]d-utils", "ke[e]pa[l]ived"

#define CAT_SCRIPT HIDDEN_ARGS_WITH_SHELL "for f; do with \"$f\" cat; done"
#define CAT        "sh", NULL, "-c", CAT_SCRIPT, "holter"

/* The commands to run on each node, and the names of their answers in an archive. The start time is appended to the second word. */
static const struct {
	const char *name; /* NULL: the answer has several files */
	const char *label; /* name for the note that it could not be read; NULL: no note */
	bool once; /* the answer is the same on all nodes */
	const char *argv[20];
} questions[] = {
	[INPUTS] = { NULL,
		     "scheduler inputs",
		     false,
		     { "tar", "--newer-mtime=@", "--create", "--file=-", "--ignore-failed-read",
		       "--exclude=*.dot", "--", "/var/lib/pacemaker/pengine", "/var/lib/pengine",
		       "/var/log/corosync", "/var/log/cluster" } },
	[JOURNAL] = { "journal.log",
		      "journal",
		      false,
		      { "journalctl", "--since=@", "--no-pager", "--quiet",
			"--output=short-iso-precise", "--identifier=pacemaker-controld",
			"--identifier=pacemaker-fenced", "--identifier=pacemaker-attrd",
			"--identifier=pacemakerd", "--identifier=corosync", "--identifier=crmd",
			"--identifier=stonith-ng", "--identifier=attrd",
			"--identifier=pacemaker-schedulerd", "--identifier=pengine",
			"--identifier=sbd", "--identifier=sudo", "--identifier=systemd-logind" } },
	/* These explain lost nodes and failures: out of memory, a full disk. */
	[ERRORS] = { "journal-errors.log",
		     NULL,
		     false,
		     { "journalctl", "--since=@", "--no-pager", "--quiet",
		       "--output=short-iso-precise", "--priority=err" } },
	/* HAProxy logs each request at priority info: leave these out. Its lines are picked from the
	 * answer, since a search for them by name would pass a track script's `pgrep -f haproxy`.
	 * The transports leave out the output of containers, which can be huge. */
	[BALANCER] = { "journal-haproxy.log",
		       "HAProxy's journal",
		       false,
		       { "journalctl", "--since=@", "--no-pager", "--quiet",
			 "--output=short-iso-precise", "--priority=notice", "_TRANSPORT=syslog",
			 "_TRANSPORT=stdout" } },
	/* If it logs over UDP, as on RHEL, the journal has only its stderr, at priority info. */
	[BALANCER_STDERR] = { "journal-haproxy-stderr.log",
			      NULL,
			      false,
			      { "journalctl", "--since=@", "--no-pager", "--quiet",
				"--output=short-iso-precise", "--grep=^.(WARNING|ALERT)",
				"_TRANSPORT=stdout" } },
	[JOURNAL_START] = { NULL, NULL, false, { "sh", NULL, "-c", LOG_FILES_JOURNAL_SCRIPT } },
	[PACEMAKER_FILES] = { "pacemaker.log", "Pacemaker's log", false, { "sh" } },
	[COROSYNC_FILES] = { NULL, NULL, false, { "sh" } },
	[SYSLOG_FILES] = { "messages", "syslog", false, { "sh" } },
	[BALANCER_FILES] = { "haproxy.log", "HAProxy's log", false, { "sh" } },
	[LOG] = { "pacemaker.log",
		  "Pacemaker's log",
		  false,
		  { "tail", NULL, "-c", "16777216", "--", "/var/log/pacemaker/pacemaker.log" } },
	[CIB] = { "cib.xml", "CIB", true, { "cibadmin", NULL, "--query" } },
	[FENCING] = { "fencing.xml",
		      "fencing history",
		      true,
		      { "stonith_admin", NULL, "--history=*", "--verbose", "--output-as=xml" } },
	[AUDIT] = { "holter-audit.log",
		    "audit log",
		    false,
		    { "journalctl", "--since=@", "--no-pager", "--quiet", "--output=cat",
		      "--identifier=holter" } },
	[SERVICES] = { "journal-services.log", NULL, false, { SERVICES_HELPER } },
	[BALANCER_LOADED] = { NULL, "HAProxy's files", false, { "sh" } },
	[COROSYNC] = { "corosync.conf",
		       "corosync.conf",
		       false,
		       { CAT, "/etc/corosync/corosync.conf" } },
	[BALANCER_CONF] = { "haproxy.cfg",
			    "haproxy.cfg",
			    false,
			    { CAT, "/etc/haproxy/haproxy.cfg" } },
	[BALANCER_PARTS] = { NULL,
			     "HAProxy's other files",
			     false,
			     { "sh", NULL, "-c",
			       "cd /etc/haproxy || exit 0; for f in *.cfg *.d/*.cfg; do "
			       "[ \"$f\" = haproxy.cfg ] || [ ! -f \"$f\" ] || set -- \"$@\" "
			       "\"$f\"; "
			       "done; [ $# = 0 ] || exec tar -chf - -- \"$@\"",
			       "holter" } },
	[KEEPALIVED_CONF] = { "keepalived.conf",
			      "keepalived.conf",
			      false,
			      { CAT, "/etc/keepalived/keepalived.conf" } },
	[DEBS] = { "installed-debs", NULL, false, { "dpkg-query", NULL, "--show", PACKAGES } },
	/* On Debian, rpm would make an empty database in the user's home. */
	[RPMS] = { "installed-rpms",
		   NULL,
		   false,
		   { "sh", NULL, "-c",
		     "[ -e /etc/debian_version ] || exec rpm --query --all \"$@\"", "rpm",
		     PACKAGES } },
	[UNITS] = { "systemctl_list-unit-files",
		    NULL,
		    false,
		    { "systemctl", NULL, "list-unit-files", "--type=service", "--state=enabled",
		      "--no-legend", "--no-pager" } },
	[KERNEL] = { "ip_nonlocal_bind",
		     NULL,
		     false,
		     { "cat", NULL, "--", "/proc/sys/net/ipv4/ip_nonlocal_bind" } },
	[SBD_CONF] = { "sbd", NULL, false, { CAT, "/etc/sysconfig/sbd", "/etc/default/sbd" } },
	[AGENTS] = { "ocf-parameters",
		     NULL,
		     false,
		     { "grep", NULL, "--dereference-recursive", "--only-matching",
		       "--extended-regexp", "<parameter [^>]*name=[^>]*>", "--",
		       "/usr/lib/ocf/resource.d" } },
};

#define OF_USUAL_LOCATION (1U << BALANCER_CONF | 1U << BALANCER_PARTS)
#define OF_BALANCER       (OF_USUAL_LOCATION | 1U << BALANCER_LOADED | 1U << KEEPALIVED_CONF)
#define OF_PACEMAKER \
	(1U << INPUTS | 1U << PACEMAKER_FILES | 1U << LOG | 1U << CIB | 1U << FENCING | \
	 1U << COROSYNC)
#define OF_FILES \
	(1U << PACEMAKER_FILES | 1U << COROSYNC_FILES | 1U << SYSLOG_FILES | 1U << BALANCER_FILES)

/* These only show how far back a log reaches. */
#define OF_COVERAGE (1U << JOURNAL_START | 1U << COROSYNC_FILES)

/* The questions about the configuration of a node. */
#define CONFIGURATION \
	(1U << COROSYNC | OF_BALANCER | 1U << DEBS | 1U << RPMS | 1U << UNITS | 1U << KERNEL | \
	 1U << SBD_CONF | 1U << AGENTS)

/* The exit status of a shell, or of nice, for a program that is not installed. */
#define EXIT_NOT_FOUND 127

/* A note names so many hosts. */
#define NAMED_MAX 5

struct question {
	struct gathering *run;
	enum what what;
	const char *host; /* NULL: this machine */
	const char *node; /* name of the node */
	struct request request;
	struct io_job *job; /* NULL if it has ended or never started */
	struct bytes answer;
	bool is_usable;
	bool is_expected; /* its host has reported the daemon that has this file */
	bool lacks_program;
	bool is_unreached; /* it could not be sent to its host */
	bool was_denied; /* a file, for lack of rights */
	char reason[384]; /* why the answer is missing or incomplete, or "" */
};

/* The answers of one HAProxy. */
struct table {
	const char *instance;
	const char *host; /* NULL: this machine */
	struct bytes text;
	struct certificates *certificates; /* NULL: not asked for */
};

struct gathering {
	struct main_loop loop;
	struct arena *arena;
	enum collect_wish wish;
	struct collect_site *site; /* only with GATHER_CONFIGURATION */
	struct io_gate *gate;
	struct question *questions;
	size_t count;
	size_t open;
	bool sudo;
	int64_t since_ms;
	int64_t timeout_ms;
	/* HAProxy is read in the same way as for the console. */
	struct fleet *fleet; /* NULL: HAProxy is not read */
	struct cluster_settings balancers;
	struct settings settings;
	struct vec tables; /* struct table */
	struct vec servers; /* const char *: "ADDRESS:PORT server=BACKEND/SERVER proxy=BACKEND" */
	bool is_pacemaker_off;
	struct inventory_file *inventory; /* NULL: HAProxy is not read */
	bool services_asked;
};

static void collect_start_services(struct gathering *run);

/* Ends the loop when all answers are there. */
static void collect_check_done(void *user)
{
	struct gathering *run = user;
	password_loan_report();
	if (run->fleet != NULL && fleet_is_settled(run->fleet) && !run->services_asked)
		collect_start_services(run);
	if (run->open == 0 && (run->fleet == NULL || fleet_is_settled(run->fleet)))
		main_loop_stop(&run->loop);
}

static void collect_start(struct question *question);

/* Another question about the logs of the same host. GATHER_ALL asks all of them, in order. */
static struct question *collect_sibling(struct question *question, enum what what)
{
	assert(question->what <= LOG && what <= LOG && question->run->wish == GATHER_ALL);
	return question - question->what + what;
}

static struct log_files_journal collect_journal(struct question *question)
{
	return log_files_parse_journal(collect_sibling(question, JOURNAL_START)->answer.data);
}

/* Reads the log files if the journal begins too late. Pacemaker may also not log to it at all. */
static void collect_start_files(struct question *question)
{
	const struct question *journal = collect_sibling(question, JOURNAL);
	const struct question *start = collect_sibling(question, JOURNAL_START);
	if (journal->job != NULL || start->job != NULL)
		return;
	const int64_t start_ms = collect_journal(question).start_ms;
	const bool is_covered = start_ms != CLOCK_UNKNOWN && start_ms <= question->run->since_ms;
	for (enum what what = PACEMAKER_FILES; what <= BALANCER_FILES; what++) {
		if (!is_covered || (what == PACEMAKER_FILES && !journal->is_usable))
			collect_start(collect_sibling(question, what));
	}
}

/* A sudo role allows no script, but the end of the current file. */
static void collect_start_log(struct question *files)
{
	if (files->is_usable || (collect_sibling(files, JOURNAL)->is_usable &&
				 (!files->run->sudo || files->reason[0] == '\0')))
		return;
	files->reason[0] = '\0';
	collect_start(collect_sibling(files, LOG));
}

/* Keeps one line of a tool's error output: preferably the one about missing permission, not one about a missing file. */
static void collect_set_reason(struct question *question, const struct outcome *outcome)
{
	static const char denied[] = "ermission denied";
	static const char corosync[] = "/var/log/c";
	const char *line = request_complaint(outcome);
	const char *at = strstr(line, denied);
	while (at != NULL && line + strcspn(line, "\n") < at)
		line = lines_skip(line);
	question->was_denied = at != NULL;
	question->is_unreached = question->host != NULL && outcome->transport == TRANSPORT_FAILED;
	/* tar packs the readable files, which may be none. */
	if (question->is_usable && at == NULL)
		return;
	/* The journal's note says that the host is out of reach. */
	if ((OF_FILES & 1U << question->what) != 0 && outcome->transport != TRANSPORT_OK &&
	    outcome->transport != TRANSPORT_TIMEOUT)
		return;
	/* A sudo role cannot tell where its journal begins, so no file is known to be missing. */
	if ((question->what == SYSLOG_FILES || question->what == BALANCER_FILES) &&
	    collect_sibling(question, JOURNAL)->is_usable &&
	    collect_journal(question).start_ms == CLOCK_UNKNOWN)
		return;
	/* Many nodes have no such file. */
	const bool is_balancers = (OF_BALANCER & 1U << question->what) != 0;
	if (is_balancers && !question->is_expected && at == NULL && !question->lacks_program)
		return;
	/* ssh also reports "Permission denied" for a refused login, followed by the login methods in brackets. The logs
	 * of corosync, which may be among the inputs, are readable only by root. */
	bool file = at != NULL && !is_balancers && question->what != SYSLOG_FILES &&
		    question->what != BALANCER_FILES && outcome->reason[0] == '\0' &&
		    !text_has_prefix(at, "ermission denied (") &&
		    !slice_has(slice_before(slice_of(line), "\n"), corosync);
	snprintf(question->reason, sizeof(question->reason), "%.*s%s", (int)strcspn(line, "\n"),
		 line, file ? " (only root and the haclient group can read it)" : "");
}

/* Passes a question that any node can answer to the next host, if there is one. */
static void collect_fail_over(struct question *question)
{
	const struct gathering *run = question->run;
	const struct question *next = NULL;
	for (size_t i = run->count; i-- > 0;) {
		const struct question *other = &run->questions[i];
		if (questions[other->what].once)
			continue;
		if (other->host == question->host)
			break;
		next = other;
	}
	if (next == NULL)
		return;
	question->host = question->request.host = next->host;
	question->node = next->node;
	question->reason[0] = '\0';
	collect_start(question);
}

/* Whether a question is about Pacemaker or corosync, at a site that has only HAProxy. */
static bool collect_is_irrelevant(const struct question *question)
{
	const struct gathering *run = question->run;
	if ((OF_PACEMAKER & 1U << question->what) == 0 || run->tables.count == 0)
		return false;
	for (size_t i = 0; !run->is_pacemaker_off && i < run->count; i++) {
		if (run->questions[i].what == CIB)
			return run->questions[i].lacks_program ||
			       (run->questions[i].host == NULL &&
				!program_is_installed("cibadmin"));
	}
	return run->is_pacemaker_off;
}

static void collect_on_done(void *user, const struct outcome *outcome)
{
	struct question *question = user;
	struct gathering *run = question->run;
	question->job = NULL;
	if (question->what == BALANCER || question->what == BALANCER_STDERR)
		journal_lines_keep(&question->answer, "haproxy");
	/* The exit status does not count for tar, which fails if one of its directories is missing.
	 * Pacemaker's tools also print errors as XML. */
	question->is_usable = question->answer.len > 0 &&
			      !(question->what == FENCING && outcome->exit_status != 0);
	if (question->what == BALANCER_LOADED)
		question->is_usable = request_succeeded(outcome);
	question->lacks_program = outcome->exit_status == EXIT_NOT_FOUND;
	collect_set_reason(question, outcome);
	if (question->what == JOURNAL || question->what == JOURNAL_START)
		collect_start_files(question);
	if (question->what == PACEMAKER_FILES)
		collect_start_log(question);
	if (questions[question->what].once && question->host != NULL &&
	    outcome->transport != TRANSPORT_OK && outcome->bytes == 0)
		collect_fail_over(question);
	run->open--;
	collect_check_done(run);
}

static void collect_start(struct question *question)
{
	static const struct io_callbacks callbacks = { .done = collect_on_done };
	struct error err;
	question->request.answer = &question->answer;
	question->job =
		io_start(question->run->loop.io, &question->request, &callbacks, question, &err);
	if (question->job == NULL)
		snprintf(question->reason, sizeof(question->reason), "%.*s",
			 (int)sizeof(question->reason) - 1, err.text);
	else
		question->run->open++;
}

static struct request collect_request(const struct gathering *run, enum what what, const char *host)
{
	const struct source tools = { .kind = SOURCE_LOCAL, .sudo = run->sudo };
	const char *const *given = questions[what].argv;
	const char **argv =
		arena_array(run->arena, ARRAY_SIZE(questions[what].argv) + 1, sizeof(*argv));
	size_t count = 0;
	argv[count++] = given[0];
	if (given[1] != NULL)
		argv[count++] =
			arena_printf(run->arena, "%s%" PRId64, given[1], run->since_ms / 1000);
	for (size_t i = 2; i < ARRAY_SIZE(questions[what].argv) && given[i] != NULL; i++)
		argv[count++] = given[i];
	const bool is_file = (OF_FILES & 1U << what) != 0;
	struct request request = request_in_background(
		is_file ? log_files_command((enum log_files_kind)(what - PACEMAKER_FILES),
					    run->since_ms, run->arena)
			: argv,
		run->timeout_ms, ANSWER_MAX);
	/* Every user may read corosync.conf and the lists of packages. No sudo role allows tar, or
	 * a script. */
	if (what >= COROSYNC) {
		if (hidden_args_is_script(argv))
			request.argv = hidden_args_split_script(argv, run->arena);
		return request;
	}
	if (run->sudo && what != INPUTS && what != JOURNAL_START && !is_file)
		ask_read(&tools, argv, run->arena, &request);
	else if (host != NULL)
		ask_as_root(&request, run->arena);
	return request;
}

/* Adds the servers of a HAProxy, to ask the nodes about the services behind them. Several HAProxys have the same servers. */
static void collect_add_servers(struct gathering *run, const struct haproxy *haproxy)
{
	struct vec *servers = &run->servers;
	for (size_t i = 0; i < haproxy->row_count && servers->count < SERVERS_MAX; i++) {
		const struct hap_row *row = &haproxy->rows[i];
		if (row->type != HAP_SERVER || !service_can_query(row->texts[HAP_ADDR]))
			continue;
		struct bytes text = { 0 };
		bytes_append_string(&text, row->texts[HAP_ADDR]);
		service_query_append(&text, "server",
				     arena_printf(run->arena, "%s/%s", row->proxy, row->name));
		service_query_append(&text, "proxy", row->proxy);
		const char *server = arena_take(run->arena, &text);
		if (!text_is_among(servers->items, servers->count, server))
			VEC_PUSH(servers, const char *, server);
	}
}

/* Fills in the command that prints when and why services of a node have failed. */
static void collect_services_command(const struct gathering *run, const char *node,
				     struct request *request)
{
	struct arena *arena = run->arena;
	const char **words = arena_array(arena, run->servers.count + 2, sizeof(*words));
	size_t count = 0;
	words[count++] = "failures";
	words[count++] = arena_printf(arena, "@%" PRId64, run->since_ms / 1000);
	/* Each node gets all servers, and finds out which are its own. */
	VEC_FOREACH (const char *const, server, &run->servers) {
		const char *address = arena_strndup(arena, *server, strcspn(*server, " "));
		struct bytes text = { 0 };
		bytes_append_string(&text, *server);
		inventory_recall_listener(
			inventory_find_listener(inventory_file_get(run->inventory), node, address),
			&text);
		words[count++] = arena_take(arena, &text);
	}
	ask_helper(SERVICES_HELPER, words, count, arena, request);
}

static void collect_start_services(struct gathering *run)
{
	run->services_asked = true;
	for (size_t i = 0; i < run->count; i++) {
		struct question *question = &run->questions[i];
		if (question->what != SERVICES || run->servers.count == 0)
			continue;
		collect_services_command(run, question->node, &question->request);
		collect_start(question);
	}
}

/* What a host has reported about its daemons, or NULL. */
static const struct network_host *collect_find_report(const struct gathering *run, const char *host)
{
	for (size_t i = 0; run->site != NULL && i < run->site->network->host_count; i++) {
		if (same_or_none(run->site->network->hosts[i].login, host))
			return &run->site->network->hosts[i];
	}
	return NULL;
}

/* Directs a question to the files that a daemon loads, which often only root can read. */
static void collect_use_report(struct question *question, const struct network_host *report)
{
	struct arena *arena = question->run->arena;
	const char *const cat[] = {
		"sh", "-c", CAT_SCRIPT, "holter", network_keepalived_conf(report), NULL
	};
	const char *const *argv;
	if (question->what == BALANCER_LOADED)
		argv = loaded_files_command(report->facts, arena);
	else if (question->what == KEEPALIVED_CONF && report->facts->keepalived == PROCESS_RUNNING)
		argv = hidden_args_split_script(cat, arena);
	else
		return;
	question->is_expected = true;
	question->request = request_in_background(argv, question->run->timeout_ms, ANSWER_MAX);
	if (question->host != NULL)
		ask_as_root(&question->request, arena);
}

static void collect_add_host(struct gathering *run, const char *host, const char *node)
{
	static const unsigned wished[GATHER_WISH_COUNT] = {
		[GATHER_ALL] = ~CONFIGURATION,
		[GATHER_INPUTS] = 1U << INPUTS | 1U << CIB,
		[GATHER_ACTIONS] = 1U << AUDIT,
		[GATHER_CONFIGURATION] = CONFIGURATION | 1U << CIB,
	};
	const struct network_host *report = collect_find_report(run, host);
	const bool knows_files = report != NULL && report->facts->haproxy_conf != NULL;
	const unsigned asked =
		wished[run->wish] & ~(knows_files ? OF_USUAL_LOCATION : 1U << BALANCER_LOADED);
	bool first = run->count == 0;
	for (enum what what = INPUTS; what < WHAT_COUNT; what++) {
		if ((questions[what].once && !first) || (asked & 1U << what) == 0)
			continue;
		struct question *question = &run->questions[run->count++];
		*question =
			(struct question){ .run = run, .what = what, .host = host, .node = node };
		question->request = collect_request(run, what, host);
		if (report != NULL)
			collect_use_report(question, report);
		question->request.host = host;
		question->request.gate = run->gate;
	}
}

static void collect_add_hosts(struct gathering *run, const char *const *hosts, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		const char *node = host_name(hosts[i]);
		if (FIND_BY(run->questions, run->count, node, node) == NULL)
			collect_add_host(run, hosts[i], node);
	}
}

static void collect_start_hosts(struct gathering *run, const struct cluster_settings *cluster)
{
	const struct source *source = &cluster->pacemaker;
	char name[256] = "";
	gethostname(name, sizeof(name) - 1);
	run->sudo = source->sudo;
	run->gate = node_hosts_new(run->loop.io, cluster, false, run->timeout_ms / 2);
	node_hosts_follow(run->gate, source);
	size_t hosts = 1 + source->host_count + cluster->host_count;
	run->questions = xcalloc(hosts * WHAT_COUNT, sizeof(*run->questions));
	/* Actions are recorded on the machine where holter ran. */
	if (source->kind != SOURCE_SSH || run->wish == GATHER_ACTIONS)
		collect_add_host(run, NULL, arena_strndup(run->arena, name, strcspn(name, ".")));
	collect_add_hosts(run, source->hosts, source->host_count);
	collect_add_hosts(run, cluster->hosts, cluster->host_count);
	for (size_t i = 0; i < run->count; i++) {
		if (((OF_FILES | 1U << LOG | 1U << SERVICES) & 1U << run->questions[i].what) == 0)
			collect_start(&run->questions[i]);
	}
}

/* Reads the files and versions of load balancers known only as the hosts of HAProxy's sockets. */
static void collect_start_balancers(struct gathering *run, const struct cluster_settings *cluster)
{
	size_t hosts = 1;
	for (size_t i = 0; i < cluster->haproxy_count; i++)
		hosts += cluster->haproxy[i].host_count;
	run->gate = node_hosts_new(run->loop.io, cluster, false, run->timeout_ms / 2);
	run->questions = xcalloc(hosts * WHAT_COUNT, sizeof(*run->questions));
	for (size_t i = 0; i < cluster->haproxy_count; i++)
		collect_add_hosts(run, cluster->haproxy[i].hosts, cluster->haproxy[i].host_count);
	for (size_t i = 0; i < run->count; i++) {
		if (((OF_BALANCER | 1U << DEBS | 1U << RPMS) & 1U << run->questions[i].what) != 0)
			collect_start(&run->questions[i]);
	}
}

static void collect_on_certificates(void *user)
{
	struct gathering *run = user;
	run->open--;
	collect_check_done(run);
}

static void collect_on_table(void *user, UNUSED size_t cluster, const struct source *source,
			     const struct section *section, const char *text, size_t len)
{
	struct gathering *run = user;
	if (source->section != SECTION_HAPROXY)
		return;
	collect_add_servers(run, section->data.haproxy);
	struct table *table = vec_add(&run->tables, sizeof(*table));
	table->instance = arena_strdup(run->arena, source->instance);
	table->host = arena_strdup(run->arena, source->host);
	if (run->wish != GATHER_CONFIGURATION) {
		bytes_append(&table->text, text, len);
	} else if (ask_is_socket(source)) {
		table->certificates = certificates_query(run->loop.io, source, run->timeout_ms,
							 collect_on_certificates, run);
		run->open += table->certificates != NULL;
	}
}

/* HAProxy itself knows when each server last changed its state, even if no log may be read. */
static void collect_start_haproxy(struct gathering *run, const struct settings *settings,
				  const struct cluster_settings *cluster)
{
	const struct engine_options options = {
		.interval_ms = -1,
		.timeout_ms = run->timeout_ms,
		.once = true,
		.tap = { .document = collect_on_table, .user = run },
		.changed = collect_check_done,
		.user = run,
	};
	run->inventory = inventory_file_open_site(cluster);
	run->balancers = *cluster;
	run->balancers.pacemaker.kind = SOURCE_OFF;
	run->balancers.corosync.kind = SOURCE_OFF;
	run->settings = *settings;
	run->settings.clusters = &run->balancers;
	run->settings.cluster_count = 1;
	run->fleet = fleet_new(run->loop.io, &run->settings, NULL, &options);
	fleet_start(run->fleet);
}

static void collect_keep_files(struct question *question, struct gathered *gathered,
			       struct error *err)
{
	const char *name = questions[question->what].name;
	struct collect_site *site = question->run->site;
	struct bytes *answer = &question->answer;
	if (name != NULL)
		saved_history_gather_file(gathered, question->node, name, clock_wall_ms(), answer);
	else if (question->what != BALANCER_LOADED)
		saved_history_gather_tar(gathered, question->node, answer->data, answer->len, err);
	else if (!loaded_files_split(answer, question->node, site->arena, &site->haproxy_files))
		error_set(err, "they are empty, or changed while they were read");
}

/* What keeps the login out of a question's host, if that is why it has failed. */
static enum barrier collect_find_barrier(const struct question *question)
{
	const enum barrier barrier =
		question->host == NULL ? BARRIER_NONE : host_access_barrier(question->host);
	return question->reason[0] != '\0' && (barrier_is_ssh(barrier) || question->was_denied)
		       ? barrier
		       : BARRIER_NONE;
}

/* One note for all hosts and logs that are missing for the same lack of access. */
static void collect_note_barrier(const struct gathering *run, enum barrier barrier,
				 struct gathered *gathered)
{
	struct vec nodes = { 0 };
	for (size_t i = 0; i < run->count; i++) {
		const struct question *question = &run->questions[i];
		if (collect_find_barrier(question) == barrier &&
		    !text_is_among(nodes.items, nodes.count, question->node))
			VEC_PUSH(&nodes, const char *, question->node);
	}
	const struct names names = { nodes.items, nodes.count };
	if (names.count > 0)
		saved_history_gather_note(
			gathered, arena_printf(run->arena, "%s %s: %s; %s",
					       barrier_is_ssh(barrier) ? "not logged in to"
								       : "no root access to",
					       statement_list_names(&names, NAMED_MAX, run->arena),
					       barrier_cause(barrier), barrier_advice(barrier)));
	vec_done(&nodes);
}

static bool collect_needs_note(const struct question *question)
{
	return question->reason[0] != '\0' && questions[question->what].label != NULL &&
	       !collect_is_irrelevant(question) && collect_find_barrier(question) == BARRIER_NONE;
}

/* If a question has failed because its host ran nothing at all: the first one that shows it, whose
 * note stands for the others. Otherwise NULL. */
static const struct question *collect_find_first_unreached(const struct question *question)
{
	const struct question *first = NULL;
	for (size_t i = 0; question->is_unreached && i < question->run->count; i++) {
		const struct question *other = &question->run->questions[i];
		if (!same_text(other->host, question->host))
			continue;
		if (other->is_usable)
			return NULL;
		if (first == NULL && other->is_unreached && collect_needs_note(other))
			first = other;
	}
	return first;
}

static void collect_add_answer(struct question *question, struct gathered *gathered)
{
	struct error err = { "" };
	if (question->job != NULL) {
		io_cancel(question->job);
		snprintf(question->reason, sizeof(question->reason), "timed out");
	}
	if (question->is_usable && (OF_COVERAGE & 1U << question->what) == 0)
		collect_keep_files(question, gathered, &err);
	if (err.text[0] != '\0')
		snprintf(question->reason, sizeof(question->reason), "%.*s",
			 (int)sizeof(question->reason) - 1, err.text);
	const struct question *first = collect_find_first_unreached(question);
	if (collect_needs_note(question) && (first == NULL || first == question)) {
		char note[512];
		snprintf(note, sizeof(note), "%s of %s: %s",
			 first != NULL ? "all data" : questions[question->what].label,
			 question->node, question->reason);
		saved_history_gather_note(gathered, note);
	}
	bytes_done(&question->answer);
}

static bool collect_has_haproxy(const struct gathering *run, const char *host)
{
	VEC_FOREACH (const struct table, table, &run->tables) {
		if (same_or_none(table->host, host))
			return true;
	}
	return false;
}

/* When the earliest of a host's logs begins, among the journal and the files in `mask`. */
static int64_t collect_find_start(struct question *question, unsigned mask)
{
	const struct log_files_journal journal = collect_journal(question);
	int64_t start_ms = journal.start_ms;
	for (enum what what = PACEMAKER_FILES; what <= LOG; what++) {
		const struct bytes *text = &collect_sibling(question, what)->answer;
		const int64_t first_ms =
			(mask & 1U << what) == 0
				? CLOCK_UNKNOWN
				: log_files_find_start(text->data, text->len, journal.offset_ms,
						       clock_wall_ms());
		if (first_ms != CLOCK_UNKNOWN && (start_ms == CLOCK_UNKNOWN || first_ms < start_ms))
			start_ms = first_ms;
	}
	return start_ms;
}

/* Names the part of the period that no log of a daemon covers. Of a log that could not be read at
 * all, its own note says why. */
static void collect_note_gaps(struct question *journal, struct gathered *gathered)
{
	const struct gathering *run = journal->run;
	const bool has_cluster = !collect_is_irrelevant(collect_sibling(journal, LOG));
	const struct {
		const char *name;
		bool is_used;
		unsigned files;
	} daemons[] = {
		{ "Pacemaker", has_cluster, 1U << PACEMAKER_FILES | 1U << LOG },
		{ "corosync", has_cluster, 1U << COROSYNC_FILES },
		{ "HAProxy", collect_has_haproxy(run, journal->host), 1U << BALANCER_FILES },
	};
	/* A sudo role can read the journal, but not find its start. */
	if (journal->is_usable && collect_journal(journal).start_ms == CLOCK_UNKNOWN)
		return;
	int64_t starts[ARRAY_SIZE(daemons)];
	for (size_t i = 0; i < ARRAY_SIZE(daemons); i++)
		starts[i] =
			daemons[i].is_used
				? collect_find_start(journal, daemons[i].files | 1U << SYSLOG_FILES)
				: CLOCK_UNKNOWN;
	for (size_t i = 0; i < ARRAY_SIZE(daemons); i++) {
		const int64_t start_ms = starts[i];
		const char *names = daemons[i].name;
		if (start_ms == CLOCK_UNKNOWN || start_ms <= run->since_ms)
			continue;
		for (size_t k = i + 1; k < ARRAY_SIZE(daemons); k++) {
			if (starts[k] != start_ms)
				continue;
			names = arena_printf(run->arena, "%s, %s", names, daemons[k].name);
			starts[k] = CLOCK_UNKNOWN;
		}
		saved_history_gather_late_note(
			gathered,
			arena_printf(run->arena, "no logs from %s before %s (%s)", journal->node,
				     CLOCK_LOCAL(start_ms, CLOCK_STAMP), names));
	}
}

static void collect_add_table(struct table *table, struct gathered *gathered)
{
	struct certificates *certificates = table->certificates;
	if (table->text.len > 0)
		saved_history_gather_file(gathered, table->instance, "haproxy-stats.csv",
					  clock_wall_ms(), &table->text);
	if (certificates == NULL)
		return;
	if (certificates_refusal(certificates) != NULL) {
		char note[384];
		snprintf(note, sizeof(note), "the certificates of HAProxy %s: %s", table->instance,
			 certificates_refusal(certificates));
		saved_history_gather_note(gathered, note);
	}
	saved_history_gather_file(gathered, table->instance, "haproxy-certificates.txt",
				  clock_wall_ms(), certificates_text(certificates));
	certificates_free(certificates);
}

static struct saved_history *collect_end(struct gathering *run)
{
	struct gathered *gathered = saved_history_gather();
	for (enum barrier barrier = BARRIER_HOST_KEY; barrier < BARRIER_NOT_ROOT; barrier++)
		collect_note_barrier(run, barrier, gathered);
	for (size_t i = 0; i < run->count; i++) {
		if (run->questions[i].what == JOURNAL)
			collect_note_gaps(&run->questions[i], gathered);
	}
	for (size_t i = 0; i < run->count; i++)
		collect_add_answer(&run->questions[i], gathered);
	VEC_FOREACH (struct table, table, &run->tables)
		collect_add_table(table, gathered);
	vec_done(&run->tables);
	vec_done(&run->servers);
	inventory_file_close(run->inventory);
	free(run->questions);
	return saved_history_gathered(gathered);
}

/* Whether HAProxy runs here without Pacemaker: then its haproxy.cfg is here, too. */
static bool collect_is_haproxy_here(const struct cluster_settings *cluster)
{
	const struct source *haproxy = cluster->haproxy;
	return cluster->pacemaker.kind == SOURCE_OFF && cluster->haproxy_count > 0 &&
	       !haproxy[0].uses_host_discovery &&
	       (haproxy[0].kind == SOURCE_AUTO || haproxy[0].kind == SOURCE_UNIX);
}

/* Whether HAProxy alone can answer: always about its certificates, about outages if there is no Pacemaker. */
static bool collect_queries_haproxy(const struct cluster_settings *cluster, enum collect_wish wish)
{
	return wish == GATHER_CONFIGURATION ||
	       (wish == GATHER_ALL && cluster->pacemaker.kind == SOURCE_OFF &&
		cluster->haproxy_count > 0 && cluster->haproxy[0].kind != SOURCE_OFF);
}

static struct saved_history *collect_run(const struct settings *settings,
					 const struct cluster_settings *cluster,
					 enum collect_wish wish, int64_t since_ms,
					 struct collect_site *site, struct error *err)
{
	const struct source *source = &cluster->pacemaker;
	bool has_hosts =
		source->kind == SOURCE_AUTO || source_is_live(source) ||
		(collect_queries_haproxy(cluster, wish) && collect_is_haproxy_here(cluster));
	if (cluster->follow != NULL)
		return error_null(err,
				  "this cluster is only followed from here; run the command on %s",
				  cluster->follow->host);
	if (!has_hosts && !collect_queries_haproxy(cluster, wish))
		return error_null(err,
				  "--pacemaker=%s names no host to query; pass the file as PATH",
				  source->spec);
	struct gathering run = {
		.arena = arena_new(),
		.wish = wish,
		.site = site,
		.is_pacemaker_off = source->kind == SOURCE_OFF,
		.since_ms = since_ms,
		.timeout_ms =
			settings_ms(settings, OPT_TIMEOUT, query_kinds[QUERY_HOST_LOGS].timeout_ms),
	};
	main_loop_init(&run.loop, true);
	fleet_prepare_ssh(settings, run.loop.io);
	if (has_hosts)
		collect_start_hosts(&run, cluster);
	else if (wish == GATHER_CONFIGURATION && run.is_pacemaker_off)
		collect_start_balancers(&run, cluster);
	if (wish == GATHER_ALL || wish == GATHER_CONFIGURATION)
		collect_start_haproxy(&run, settings, cluster);
	if (run.open > 0 || run.fleet != NULL)
		main_loop_run(&run.loop);
	password_loan_end();
	struct saved_history *saved = collect_end(&run);
	fleet_free(run.fleet);
	node_hosts_free(run.gate);
	main_loop_done(&run.loop);
	arena_free(run.arena);
	return saved;
}

struct saved_history *collect_history(const struct settings *settings,
				      const struct cluster_settings *cluster,
				      enum collect_wish wish, int64_t since_ms, struct error *err)
{
	return collect_run(settings, cluster, wish, since_ms, NULL, err);
}

struct saved_history *collect_configuration(const struct settings *settings,
					    const struct cluster_settings *cluster,
					    struct collect_site *site, struct error *err)
{
	return collect_run(settings, cluster, GATHER_CONFIGURATION, 0, site, err);
}
