/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Holds each request that may use sudo until it is known what sudo needs on its host. One listing
 * of the rules finds that out for all of them. If it is a password, sudo's prompt shows whose. The
 * user is asked once for each cluster, login and account, and one host tries it before the others. */

#include "base/io/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/host.h"
#include "base/io/gate.h"
#include "base/io/host_access.h"
#include "base/io/io_job.h"
#include "base/io/password.h"
#include "base/io/tty_prompt.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/sudo_command.h"
#include "base/text.h"

/* A sudo that hangs must not hold up what may work without it for longer. */
#define PROBE_TIMEOUT_MS 10000

#define RULES_MAX ((size_t)4 << 20)

/* How often a job looks whether another host's login is over. */
#define LOOK_MS 20

#define ASKS_FOR     "asks for "
#define ASKS_NOTHING "holter-is-root"

/* Starts sudo, and kills it at its prompt. PAM would count any other end as a failure, so sudo's
 * input is a pipe that stays open. The prompt gets a newline, for `read`. One line, for csh. */
/* clang-format off */
#define KILL_AT_PROMPT(arguments) \
	"n=$(printf '\\n.'); " \
	": | sh -c 'exec sudo -S -p \"holter-%%$$ %p$0\" " arguments " " \
		"0<>/proc/self/fd/0' \"$n\" 2>&1 | " \
	"while read -r l; do case $l in *" ASKS_NOTHING ") echo " ASKS_NOTHING ";; " \
		"*holter-%[1-9]*) l=${l##*holter-%}; kill -KILL \"${l%% *}\"; " \
			"printf '" ASKS_FOR "%s' \"${l#* }\"; exit;; esac; done"

static const char prompt_script[] = KILL_AT_PROMPT("sh -c \"echo " ASKS_NOTHING "\"");

/* One more failure could lock the account: pam_faillock counts three in 15 minutes by default. */
#define EXIT_NEAR_LOCKOUT 3

/* sudo mails a refused command to root, but not a refused listing.
 *
 * With sudo 1.9.9 or noninteractive_auth, `sudo -n` fails in PAM, and a periodic check would lock the
 * account. The user's own tally shows that, as failures of sudo without a terminal. Then a sudo that
 * is killed at its prompt goes first. Elsewhere it must not, since PAM may send a push notification. */
static const char rules_script[] =
	"[ \"$(id -u)\" = 0 ] && exit 0; u=$(id -un); "
	"asks() { " KILL_AT_PROMPT("-l") "; }; "
	"for d in /run/faillock /var/log/faillock "
		"$(sed -n 's/^dir *= *//p' /etc/security/faillock.conf 2>/dev/null); do "
		"[ -s \"$d/$u\" ] && c=$(faillock --dir \"$d\" --user \"$u\" | "
			"grep -Ec ' (SVC +sudo|TTY) +V$') || continue; "
		"[ -n \"$(asks)\" ] || break; "
		"echo '" SUDO_NEEDS_PASSWORD "' >&2; "
		"[ $c -gt 1 ] && [ -n \"$(find \"$d/$u\" -mmin -16)\" ] && exit 3; exit 1; "
	"done; exec sudo -n -l";
/* clang-format on */

struct sudo_probe {
	struct sudo_probe *next;
	struct io *io;
	const char *argv[5];
	struct request request;
	struct bytes answer;
};

static bool sudo_wants_root(const struct request *request)
{
	return request->reader != NULL || request->as_root != NULL || request_calls_sudo(request);
}

static bool sudo_is_involved(const struct io_job *job)
{
	const struct request *request = job->request;
	const bool is_root =
		request->host == NULL ? geteuid() == 0 : text_has_prefix(request->host, "root@");
	return job->io->helper_directories != NULL && !is_root &&
	       (request->may_sudo || sudo_wants_root(request));
}

/* The probe. */

static void sudo_resume(void *user);

static struct sudo_probe **sudo_find_probe(struct io *io, const char *host)
{
	struct sudo_probe **at = &io->sudo_probes;
	while (*at != NULL && !same_or_none((*at)->request.host, host))
		at = &(*at)->next;
	return at;
}

static void sudo_remove_probe(struct sudo_probe **at)
{
	struct sudo_probe *probe = *at;
	*at = probe->next;
	bytes_done(&probe->answer);
	free(probe);
}

static void sudo_take_rules(const struct sudo_probe *probe, struct host_access *access,
			    const struct outcome *end)
{
	if (end->exit_status == 0 && access->sudo.rules == NULL)
		access->sudo.rules = xstrdup(text_or(probe->answer.data, ""));
	access->sudo.shell_needs_password = host_access_grant(access, "sh") == SUDO_GRANT_PASSWORD;
	if (sudo_command_needs_password(end->stderr_text))
		host_access_note_refusal(access, !probe->io->expects_sudo ||
							 end->exit_status == EXIT_NEAR_LOCKOUT);
	else if (host_access_needs_password(access, false))
		host_access_note_refusal(access, false);
}

static void sudo_take_prompt(const struct sudo_probe *probe, struct host_access *access)
{
	const char *answer = text_or(probe->answer.data, "");
	if (text_has_prefix(answer, ASKS_FOR))
		text_clean(answer + strlen(ASKS_FOR), access->sudo.account,
			   sizeof(access->sudo.account));
	else if (text_has_prefix(answer, ASKS_NOTHING))
		host_access_set_password(access, password_new_empty());
}

static void sudo_on_probe(void *user, const struct outcome *end)
{
	const struct sudo_probe *probe = user;
	struct io *io = probe->io;
	struct host_access *access = host_access_of(probe->request.host);
	const bool has_run = end->was_sent && end->transport != TRANSPORT_FAILED;
	if (probe->argv[2] == rules_script) {
		access->sudo.is_probed = has_run;
		sudo_take_rules(probe, access, end);
	} else {
		access->sudo.is_prompt_probed = has_run;
		sudo_take_prompt(probe, access);
	}
	sudo_remove_probe(sudo_find_probe(io, access->host));

	for (struct io_job *job = io->jobs; job != NULL; job = job->next) {
		if (job->kind != &sudo_kind || job->state == NULL ||
		    job->request->inherits_access ||
		    !same_or_none(job->request->host, access->host))
			continue;
		timer_stop(job->state);
		if (end->transport == TRANSPORT_FAILED)
			io_job_fail_like(job, end);
		else
			timer_start(io, job->state, 0, sudo_resume, job);
	}
}

static void sudo_start_probe(struct io *io, const struct host_access *access, const char *script)
{
	static const struct io_callbacks callbacks = { .done = sudo_on_probe };
	struct sudo_probe **at = sudo_find_probe(io, access->host);
	if (*at != NULL)
		return;
	struct sudo_probe *probe = *at = xcalloc(1, sizeof(*probe));
	*probe = (struct sudo_probe){ .io = io,
				      .argv = { "sh", "-c", script, "holter-rules" },
				      .request = { .argv = probe->argv,
						   .host = access->host,
						   .timeout_ms = PROBE_TIMEOUT_MS,
						   .max_bytes = RULES_MAX,
						   .answer = &probe->answer } };
	io_job_begin(io, access->host == NULL ? &command_kind : &remote_kind, &probe->request,
		     &callbacks, probe, NULL);
}

void sudo_free_all(struct io *io)
{
	while (io->sudo_probes != NULL)
		sudo_remove_probe(&io->sudo_probes);
}

/* The password. */

static const char *sudo_realm(const struct request *request, const char *account, char *out,
			      size_t size)
{
	const int user_len = (int)(host_name(request->host) - request->host);
	snprintf(out, size, "%.*s %s\n%s", user_len, request->host, account,
		 request->gate->cluster);
	return out;
}

/* False if the job has to wait. A prompt must come from the loop, not from within io_start(). */
static bool sudo_provide_password(struct io_job *job, struct host_access *access, bool is_from_loop)
{
	char buffer[1024];
	const struct request *request = job->request;
	const bool is_for_action = request->effect == EFFECT_ACT || request->precedes_action;
	struct sudo_access *sudo = &access->sudo;
	if (request->host == NULL || request->gate == NULL || !sudo_wants_root(request) ||
	    sudo->password != NULL || sudo->barrier != BARRIER_NONE || !tty_prompt_is_enabled() ||
	    !host_access_needs_password(access, is_for_action))
		return true;
	if (!job->io->sends_reader || access->ssh.has_changed_key) {
		sudo->barrier =
			job->io->sends_reader ? BARRIER_SUDO_HOST_KEY : BARRIER_SUDO_NO_READER;
		return true;
	}
	if (!sudo->is_prompt_probed) {
		sudo_start_probe(job->io, access, prompt_script);
		return false;
	}
	if (sudo->account[0] == '\0')
		return true;
	const char *realm = NULL;
	if (!sudo->needs_own_password && !access->ssh.has_new_key)
		realm = sudo_realm(request, sudo->account, buffer, sizeof(buffer));
	struct password *password = realm == NULL ? NULL : password_find(realm);
	if (password == NULL && tty_prompt_is_possible(is_for_action)) {
		if (!is_from_loop)
			return false;
		password = password_ask(job->io, host_access_question(access), realm);
	}
	host_access_set_password(access, password);
	return true;
}

/* Jobs. */

/* With "sudo = yes", a rule may work although the listing needs a password (listpw). */
static void sudo_note_end(const struct io_job *job)
{
	struct host_access *access = host_access_of(job->request->host);
	if (job->outcome.exit_status == 0)
		access->sudo.has_working_rule = true;
	else if (!access->sudo.has_working_rule &&
		 sudo_command_needs_password(job->outcome.stderr_text))
		host_access_note_refusal(access, true);
}

/* Keeps the job's script and the node's helpers from calling sudo in vain. */
static void sudo_turn_off(struct io_job *job, const struct sudo_access *sudo)
{
	static const char *const variables[] = { SUDO_ANY_VARIABLE "=no", SUDO_FULL_VARIABLE "=no",
						 NULL };
	if (job->request->env != NULL)
		return;
	job->passed = *job->request;
	job->passed.env = sudo->is_closed ? variables : variables + 1;
	job->request = &job->passed;
	if (sudo->rules == NULL && !sudo->is_closed && request_calls_sudo(job->request))
		job->note_end = sudo_note_end;
}

/* Until a rule has worked, one command at a time tries sudo, since each may count as a failure. */
static bool sudo_awaits_first_command(const struct io_job *job, const struct sudo_access *sudo)
{
	if (sudo->has_working_rule || !request_calls_sudo(job->request))
		return false;
	for (const struct io_job *each = job->io->jobs; each != NULL; each = each->next) {
		if (each != job && each->note_end == sudo_note_end && each->outcome.bytes == 0 &&
		    clock_mono_ms() - each->started_ms < PROBE_TIMEOUT_MS &&
		    same_or_none(each->passed.host, job->request->host))
			return true;
	}
	return false;
}

static bool sudo_is_ready(struct io_job *job, bool is_from_loop)
{
	struct io *io = job->io;
	if (job->request->inherits_access && io->allows_ssh)
		return is_from_loop && io->sudo_probes == NULL && !ssh_has_first_login_pending(io);
	if (!sudo_is_involved(job))
		return true;
	struct host_access *access = host_access_of(job->request->host);
	if (!access->sudo.is_probed) {
		sudo_start_probe(io, access, rules_script);
		return false;
	}
	if (!sudo_provide_password(job, access, is_from_loop) ||
	    session_awaits_first_attempt(io, access) ||
	    sudo_awaits_first_command(job, &access->sudo))
		return false;
	if (access->sudo.was_refused || access->sudo.shell_needs_password)
		sudo_turn_off(job, &access->sudo);
	return true;
}

static void sudo_stop(struct io_job *job)
{
	if (job->state != NULL)
		timer_stop(job->state);
	free(job->state);
	job->state = NULL;
}

/* The state of a job that waits is its timer. */
static void sudo_decide(struct io_job *job, bool is_from_loop)
{
	if (sudo_is_ready(job, is_from_loop) &&
	    (job->callbacks->may_send == NULL || job->callbacks->may_send(job->user))) {
		sudo_stop(job);
		job->doing = NULL;
		job->kind = &session_kind;
		job->kind->start(job);
		return;
	}
	const char *host = job->request->host;
	if (job->state == NULL)
		job->state = xcalloc(1, sizeof(struct timer));
	job->doing = host == NULL || ssh_connection(job->io, host) != 0 ? "waiting for sudo"
									: "connecting over ssh";
	timer_start(job->io, job->state, LOOK_MS, sudo_resume, job);
}

static void sudo_resume(void *user)
{
	struct io_job *job = user;
	const char *host = job->request->host;
	if (job->passed_connection != 0 && job->passed_connection != ssh_connection(job->io, host))
		io_job_fail(job, TRANSPORT_FAILED, "ssh %s: connection closed", host);
	else
		sudo_decide(job, true);
}

static void sudo_start(struct io_job *job)
{
	sudo_decide(job, false);
}

static bool sudo_check(const struct request *request, struct error *err)
{
	return session_kind.check(request, err);
}

const struct job_kind sudo_kind = {
	.name = "sudo",
	.check = sudo_check,
	.start = sudo_start,
	.stop = sudo_stop,
};
