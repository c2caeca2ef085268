/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the installed daemon's own syntax check, such as `haproxy -c`, on a file in a sandbox. */

#include "cli/review_daemon.h"

#include <string.h>
#include <sys/utsname.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/io/request.h"
#include "base/text.h"
#include "cli/simulator.h"
#include "model/network/keepalived.h"
#include "model/tri.h"
#include "parsers/sanitize/conf_messages.h"
#include "parsers/sanitize/corosync_lines.h"
#include "parsers/sanitize/haproxy_cfg.h"
#include "parsers/sanitize/haproxy_typos.h"
#include "parsers/sanitize/keepalived_conf.h"
#include "parsers/sanitize/known_good.h"

#define STATUS(number) (1U << (number))

/* HAProxy reports up to 50 errors at a time. */
#define HAPROXY_ROUNDS 10

#define DIGITS "0123456789"

struct daemon_run {
	const char *words[3]; /* in front of the path */
	const char *option; /* after it, or NULL */
	const char *only; /* see conf_messages_read() */
	unsigned verdicts; /* the exit statuses of a completed check */
	const char *suffix; /* that the copy has, so the known good file needs it too; or NULL */
};

struct daemon_attempt {
	struct simulator *simulator;
	const struct daemon_run *run;
	const struct bytes *copy;
	struct conf_messages *all;
	struct error *err;
	const char *path; /* of the copy */
	const char *output; /* about the copy */
	int status; /* likewise */
};

static void review_daemon_list_keywords(struct simulator *simulator, struct conf_messages *all)
{
	static const char *const argv[] = { "haproxy", "-dKacl,cfg,cnv,smp", "-q", "-c",
					    "-f",      "/dev/null",          NULL };
	struct outcome outcome;
	struct bytes output = { 0 };
	simulator_isolated(simulator, argv, &outcome, &output);
	all->known_words = haproxy_typos_read_known(arena_take(all->arena, &output), all->arena);
}

static bool review_daemon_execute(struct daemon_attempt *attempt, const char *data, size_t len)
{
	const struct daemon_run *run = attempt->run;
	struct arena *arena = attempt->all->arena;
	struct error *err = attempt->err;
	struct outcome outcome;
	struct bytes output = { 0 };
	const char *path = simulator_file(attempt->simulator,
					  conf_daemons[attempt->all->daemon].file, data, len, err);
	if (path == NULL)
		return false;
	const char *const argv[] = { run->words[0], run->words[1], run->words[2],
				     path,          run->option,   NULL };
	const bool has_ended = simulator_isolated(attempt->simulator, argv, &outcome, &output);
	attempt->path = arena_strdup(arena, path);
	attempt->output = arena_take(arena, &output);
	if (!has_ended)
		return error_set(err, "out of time (--timeout)");
	if (outcome.transport != TRANSPORT_OK)
		return error_set(err, "%s", outcome.reason);
	if (outcome.exit_status < 0)
		return error_set(err, "it ended with signal %d", outcome.signal);
	if (outcome.exit_status > 31 || (run->verdicts & STATUS(outcome.exit_status)) == 0)
		return error_set(err, "it exited with status %d", outcome.exit_status);
	attempt->status = outcome.exit_status;
	return true;
}

static int8_t review_daemon_try(void *user, const char *known_good)
{
	struct daemon_attempt *attempt = user;
	if (known_good == NULL) {
		if (!review_daemon_execute(attempt, attempt->copy->data, attempt->copy->len))
			return TRI_UNKNOWN;
		return tri_of(attempt->status == 0);
	}
	struct daemon_attempt control = *attempt;
	const char *text = arena_printf(attempt->all->arena, "%s%s", known_good,
					text_or(attempt->run->suffix, ""));
	if (!review_daemon_execute(&control, text, strlen(text)))
		return TRI_UNKNOWN;
	return tri_of(control.status == 0 ||
		      error_set(attempt->err, "it also rejects a known good file"));
}

static bool review_daemon_run(struct simulator *simulator, const struct daemon_run *run,
			      const struct bytes *copy, struct conf_messages *all,
			      struct error *err)
{
	struct daemon_attempt attempt = {
		.simulator = simulator, .run = run, .copy = copy, .all = all, .err = err
	};
	if (known_good_judge(all->daemon, review_daemon_try, &attempt) == TRI_UNKNOWN)
		return false;
	if (all->daemon == CONF_HAPROXY && attempt.status == 1 && all->known_words == NULL)
		review_daemon_list_keywords(simulator, all);
	conf_messages_read(all, attempt.output, attempt.path, run->only);
	return true;
}

/* HAProxy validates nothing after a line that it cannot parse. If that line may be right for another
 * version or host, it gets the copy again without it. */
static bool review_daemon_haproxy(struct simulator *simulator, const struct bytes *file,
				  struct conf_messages *all, struct error *err)
{
	/* 2: the file has no listener. */
	struct daemon_run run = { .words = { "haproxy", "-c", "-f" },
				  .only = "unknown keyword",
				  .verdicts = STATUS(0) | STATUS(1) | STATUS(2) };
	struct haproxy_cfg cfg = { .has_preamble = false };
	haproxy_cfg_copy(&cfg, file->data, file->len);
	conf_messages_compare(all, file->data, cfg.checked.data);
	all->copy = &cfg;
	all->has_gaps = cfg.first_gap > 0;
	all->is_refused = false;
	bool ok = !cfg.is_template || error_set(err, "the file is a template or an excerpt");
	if (ok && cfg.has_keywords)
		ok = review_daemon_run(simulator, &run, &cfg.keywords, all, err);
	run.only = NULL;
	all->excused.count = 0;
	for (int round = 1; ok; round++) {
		const size_t known = all->excused.count;
		ok = review_daemon_run(simulator, &run, &cfg.checked, all, err);
		if (all->is_refused || all->excused.count == known || round == HAPROXY_ROUNDS)
			break;
		haproxy_cfg_done(&cfg);
		cfg = (struct haproxy_cfg){ .set_aside = all->excused };
		haproxy_cfg_copy(&cfg, file->data, file->len);
	}
	all->copy = NULL;
	haproxy_cfg_done(&cfg);
	return ok;
}

static bool review_daemon_keepalived(struct simulator *simulator, const struct bytes *file,
				     struct conf_messages *all, struct error *err)
{
	struct keepalived_input input = { .file.text = file->data };
	const struct names ids = keepalived_lines_expand(&input, all->arena).ids;
	const char *id = input.id = ids.count > 0 ? ids.items[0] : NULL;
	const struct daemon_run run = {
		.words = { "keepalived", "-t", "-f" },
		.option = id == NULL ? NULL : arena_printf(all->arena, "--config-id=%s", id),
		.verdicts = STATUS(0) | STATUS(3) | STATUS(4) | STATUS(5) | STATUS(6),
	};
	struct bytes copy = { 0 };
	const enum keepalived_copy kind = keepalived_conf_copy(file->data, file->len, &copy);
	conf_messages_compare(all, file->data, copy.data);
	all->is_partial =
		kind == KEEPALIVED_PARTIAL || keepalived_read_conf(&input, all->arena).is_template;
	const bool ok = kind == KEEPALIVED_UNSAFE
				? error_set(err, "its parameters could make it read this host's "
						 "files or environment")
				: review_daemon_run(simulator, &run, &copy, all, err);
	bytes_done(&copy);
	return ok;
}

/* The last value of a key counts, so lines below the file can make this host its first node, and
 * replace its key, log and directory. */
static bool review_daemon_corosync(struct simulator *simulator, const struct bytes *file,
				   struct conf_messages *all, struct error *err)
{
	struct daemon_run run = { .words = { "corosync", "-t", "-c" },
				  .verdicts = STATUS(0) | STATUS(7) | STATUS(8) };
	struct utsname host = { .nodename = "" };
	struct bytes copy = { 0 };
	uname(&host);
	bytes_append(&copy, file->data, file->len);
	/* corosync opens a log file even if it is not to use it. */
	corosync_lines_comment_out(copy.data, "logfile");
	run.suffix = arena_printf(all->arena,
				  "\nnodelist.node.0.name: %s\n"
				  "totem.keyfile: /dev/zero\n"
				  "system.state_dir: /\n"
				  "logging.to_logfile: no\n"
				  "logging.to_stderr: yes\n",
				  host.nodename);
	bytes_append_string(&copy, run.suffix);
	conf_messages_compare(all, file->data, copy.data);
	const bool ok = review_daemon_run(simulator, &run, &copy, all, err);
	bytes_done(&copy);
	return ok;
}

bool review_daemon_judge(struct simulator *simulator, const struct bytes *file,
			 struct conf_messages *all, struct error *err)
{
	if (all->daemon == CONF_HAPROXY)
		return review_daemon_haproxy(simulator, file, all, err);
	if (all->daemon == CONF_KEEPALIVED)
		return review_daemon_keepalived(simulator, file, all, err);
	return review_daemon_corosync(simulator, file, all, err);
}

/* The length of "2.6" in "2.6.12". */
static size_t review_daemon_series_len(const char *version)
{
	const size_t major = strspn(version, DIGITS);
	return version[major] == '.' ? major + 1 + strspn(version + major + 1, DIGITS) : major;
}

void review_daemon_compare_version(struct simulator *simulator, const char *package,
				   struct conf_messages *all)
{
	struct outcome outcome;
	struct bytes output = { 0 };
	const char *const argv[] = { conf_daemons[all->daemon].program, "-v", NULL };
	simulator_isolated(simulator, argv, &outcome, &output);
	const char *own = strpbrk(arena_take(all->arena, &output), DIGITS);
	all->is_other_version = true;
	if (own == NULL)
		return;
	all->version = arena_strndup(all->arena, own, strspn(own, DIGITS "."));
	const size_t epoch = strspn(package, DIGITS);
	if (package[epoch] == ':')
		package += epoch + 1;
	const size_t len = review_daemon_series_len(own);
	all->is_other_version =
		len != review_daemon_series_len(package) || strncmp(own, package, len) != 0;
	all->is_same_version = !all->is_other_version;
}
