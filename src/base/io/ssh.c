/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/queue.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/host.h"
#include "base/io/host_access.h"
#include "base/io/io_job.h"
#include "base/io/ssh_agent.h"
#include "base/io/ssh_auth.h"
#include "base/io/ssh_forward.h"
#include "base/io/ssh_key.h"
#include "base/io/ssh_words.h"
#include "base/io/tty_prompt.h"
#include "base/io/wait.h"
#include "base/log.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/ssh_error.h"
#include "base/text.h"

/* A server takes ten sessions on a connection unless it is told otherwise, and the master has one. */
#define SESSIONS_MAX 8

/* A server may take fewer (MaxSessions). What it refuses waits for others to end, or so long, where none runs. */
#define REFUSED_WAIT_MS 200
#define REFUSED_MAX     20

/* ConnectTimeout does not bound what comes after the first words of the other side. */
#define CONNECT_LIMIT_MS   20000
#define SETTINGS_LIMIT_MS  10000
#define SAID_MAX_BYTES     4096
#define SETTINGS_MAX_BYTES 65536
#define EXIT_SSH_FAILED    255

/* A connection that fails sooner is cheap enough to try for each request. */
#define SLOW_FAILURE_MS 1000
#define RECONNECT_MS    2000

/* A login hangs if it takes this many times as long as the slowest one that has succeeded. */
#define HUNG_FACTOR   3
#define HUNG_CHECK_MS 500

/* How often a link checks whether others have finished trying a password or a jump host. */
#define TURN_MS 20

enum link_state { LINK_DOWN = 0, LINK_CONNECTING, LINK_UP };

/* The connection with a host. */
struct link {
	struct link *next;
	struct io *io;
	struct arena *arena; /* its strings */
	struct arena *words; /* of the connection: command lines */
	unsigned connection; /* its number */
	const char *host;
	const char *control;
	const char *own_control; /* where our own master has it; each connection has another */
	struct ssh_auth auth;
	const char *doing;
	enum link_state state;
	bool has_control; /* `own_control` existed when the connection came up */
	bool greets; /* its shell says something before each answer */
	struct request settings; /* asks for the user's configuration */
	struct io_job *asking;
	struct bytes said; /* the answer */
	struct ssh_settings configured; /* zeroed until it has been read for this connection */
	struct request request;
	struct io_job *master;
	struct timer limit;
	/* Connecting: checks for a hung login. Up: drops the connection. Down: reconnects. */
	struct timer watch;
	int64_t begun_ms; /* monotonic: when the last attempt to connect began */
	int64_t wanted_ms; /* monotonic: when the last request came */
	TAILQ_HEAD(, remote) queue; /* jobs that wait, in their order */
	size_t sessions; /* that run */
	size_t streams; /* of them, which do not end by themselves */
	size_t room; /* how many may run at once */
	struct timer again;
	struct ssh_forwards forwards;
};

/* A job for another host. */
struct remote {
	struct link *link;
	struct io_job *job;
	TAILQ_ENTRY(remote) entry; /* in the queue, while it waits */
	bool waits;
	bool session; /* it runs, and is counted */
	bool stream;
	unsigned refused; /* so often */
	struct ssh_forward *forward; /* of a SOCKET */
	const struct request *asked;
	struct request carried;
	struct arena *arena; /* the words of `carried` */
};

static void pump(struct link *link);

static void unqueue(struct remote *remote)
{
	TAILQ_REMOVE(&remote->link->queue, remote, entry);
	remote->waits = false;
}

static void enqueue(struct remote *remote)
{
	TAILQ_INSERT_TAIL(&remote->link->queue, remote, entry);
	remote->waits = true;
}

/* Fails those that wait: all, or those for a forward. They are called back in the next turn. */
static void fail_waiting(struct link *link, const struct ssh_forward *forward, const char *reason,
			 bool refused)
{
	struct remote *next;
	for (struct remote *remote = TAILQ_FIRST(&link->queue); remote != NULL; remote = next) {
		next = TAILQ_NEXT(remote, entry);
		if (forward != NULL && remote->forward != forward)
			continue;
		unqueue(remote);
		remote->job->outcome.refused = refused;
		io_job_fail_soon(remote->job, "ssh %s: %s", link->host, reason);
	}
}

/* Why a child of ssh's ended. */
static const char *explain(const struct outcome *outcome, char *out, size_t size)
{
	if (outcome->transport != TRANSPORT_OK)
		return text_clean(outcome->reason, out, size);
	if (ssh_reason(outcome->stderr_text, out, size)[0] != '\0')
		return out;
	if (outcome->signal != 0)
		snprintf(out, size, "killed by signal %d", outcome->signal);
	else
		snprintf(out, size, "exited with status %d", outcome->exit_status);
	return out;
}

static void ssh_end_loan(struct link *link)
{
	struct host_access *host = host_access_of(link->host);
	if (same_text(host->ssh.lent_control, link->own_control))
		host_access_lend_control(host, NULL);
}

static void link_down(struct link *link, const char *reason)
{
	ssh_auth_cancel(&link->auth);
	ssh_end_loan(link);
	log_info("ssh %s: %s", link->host, reason);
	timer_stop(&link->limit);
	timer_stop(&link->watch);
	timer_stop(&link->again);
	host_access_clear_failure(host_access_of(link->host));
	link->state = LINK_DOWN;
	link->master = NULL;
	ssh_forward_close_all(&link->forwards);
	fail_waiting(link, NULL, reason, false);
}

/* Faults of this host. */

static const char lost_directory[] = "the directory for ssh's sockets was removed";

static bool ssh_has_directory(const struct link *link)
{
	const struct folder *folder = link->io->dir;
	return link->own_control != NULL && private_folder_is_intact(folder) &&
	       text_has_prefix(link->own_control, folder_path(folder));
}

static bool ssh_has_sockets(const struct link *link)
{
	struct stat st;
	if (!link->has_control)
		return true;
	return ssh_forward_has_sockets(&link->forwards) && lstat(link->own_control, &st) == 0;
}

/* Gives a link that is down a place for its sockets, without the files of its last master. */
static bool ssh_provide_directory(struct link *link, struct error *err)
{
	if (ssh_has_directory(link)) {
		unlink(link->own_control);
		unlink(ssh_words_key_file(link->own_control, link->words));
		return true;
	}
	ssh_forward_forget_paths(&link->forwards);
	return private_folder_renew(&link->io->dir, err);
}

/* Whether an ssh process has failed because of this host. */
static bool ssh_is_own_fault(const struct outcome *outcome)
{
	return outcome->is_own_fault || outcome->unstarted ||
	       (outcome->exit_status == EXIT_SSH_FAILED &&
		ssh_error_is_local(outcome->stderr_text));
}

/* The reason does not name the link's host, which is not to blame. */
static void ssh_fail_job_here(struct remote *remote, const char *reason)
{
	if (remote->waits)
		unqueue(remote);
	remote->job->outcome.is_own_fault = true;
	io_job_fail_soon(remote->job, "%s", reason);
}

static void ssh_fail_queue_here(struct link *link, const char *reason)
{
	while (!TAILQ_EMPTY(&link->queue))
		ssh_fail_job_here(TAILQ_FIRST(&link->queue), reason);
}

static bool ssh_is_acting(const struct link *link)
{
	for (const struct io_job *job = link->io->jobs; job != NULL; job = job->next) {
		const struct remote *remote = job->remote;
		if (remote != NULL && remote->link == link && !remote->waits &&
		    remote->asked->effect == EFFECT_ACT)
			return true;
		/* One that runs in the host's session. */
		if (job->request->effect == EFFECT_ACT && job->outcome.was_sent &&
		    same_text(job->request->host, link->host))
			return true;
	}
	return false;
}

/* Closes a connection that can take no new requests, unless that would cut off an action. */
static void ssh_drop(void *user)
{
	struct link *link = user;
	if (ssh_is_acting(link))
		return;
	/* A missing socket alone proves no fault here: ssh removes it when the host disconnects. */
	const bool is_own_fault = !ssh_has_directory(link);
	for (struct io_job *job = link->io->jobs; is_own_fault && job != NULL; job = job->next) {
		if (job->remote != NULL && job->remote->link == link)
			ssh_fail_job_here(job->remote, lost_directory);
	}
	io_job_cancel(link->master);
	link_down(link, is_own_fault ? lost_directory : "connection closed");
}

/* Connecting. */

static void ssh_log_in(void *user);
static void ssh_share(struct link *link, const char *control);
static void ask_settings(struct link *link, const char *const *argv);

/* Stops waiting for a login that hangs. It continues in the background, and may still succeed. */
static void ssh_check_login(void *user)
{
	struct link *link = user;
	const int64_t slowest_ms = link->io->slowest_login_ms;
	if (slowest_ms == 0 || clock_mono_ms() - link->begun_ms < HUNG_FACTOR * slowest_ms) {
		timer_start(link->io, &link->watch, HUNG_CHECK_MS, ssh_check_login, link);
		return;
	}
	static const char reason[] = "login timed out (raise --timeout to wait longer)";
	host_access_note_timeout(host_access_of(link->host), reason);
	fail_waiting(link, NULL, reason, false);
}

static void ssh_open(void *user)
{
	struct link *link = user;
	struct error err;
	if (!ssh_provide_directory(link, &err)) {
		ssh_fail_queue_here(link, err.text);
		return;
	}
	arena_free(link->words);
	link->words = arena_new();
	/* The last master may still be running, and removes its socket as it exits. Also, a child that
	 * was lent that socket must not follow it to another host key. */
	link->control = link->own_control = io_job_name_socket(link->io, link->words);
	link->configured = (struct ssh_settings){ 0 };
	link->connection++;
	link->begun_ms = clock_mono_ms();
	timer_stop(&link->watch);
	if (link->io->login_wait_ms > 0)
		timer_start(link->io, &link->watch, link->io->login_wait_ms, ssh_check_login, link);
	ssh_auth_reset(&link->auth);
	const char *control = host_access_of(link->host)->ssh.control;
	if (control != NULL)
		ssh_share(link, control);
	else
		ask_settings(link, ssh_settings_argv(link->host, link->words));
}

/* Requests for a host that has timed out fail at once. To keep that verdict current, the link
 * reconnects in the background for as long as requests keep coming. */
static void ssh_time_out(struct link *link, const char *reason)
{
	link_down(link, reason);
	if (clock_mono_ms() - link->wanted_ms >= HOST_ACCESS_DEAD_MS)
		return;
	host_access_note_timeout(host_access_of(link->host), reason);
	timer_start(link->io, &link->watch, RECONNECT_MS, ssh_open, link);
}

static bool ssh_has_timed_out(const struct link *link, const struct outcome *outcome)
{
	const enum ssh_error error = ssh_error_classify(outcome->stderr_text);
	if (error != SSH_ERROR_SILENCE && error != SSH_ERROR_HANG)
		return false;
	/* "No route to host" comes early if an ARP request was already pending. */
	return clock_mono_ms() - link->begun_ms >= SLOW_FAILURE_MS ||
	       host_access_of(link->host)->ssh.failure[0] != '\0';
}

/* No way without a secret is left. */
static void ssh_escalate(void *user)
{
	struct link *link = user;
	struct ssh_auth *auth = &link->auth;
	switch (ssh_auth_advance(auth, link->own_control, link->words)) {
	case SSH_AUTH_RETRY: ssh_log_in(link); break;
	case SSH_AUTH_SHARE: ssh_share(link, host_access_of(link->host)->ssh.control); break;
	case SSH_AUTH_WAIT:
		timer_stop(&link->limit); /* those logins have their own */
		timer_start(link->io, &link->again, TURN_MS, ssh_escalate, link);
		break;
	case SSH_AUTH_GIVE_UP:
		link_down(link, auth->denial.reason);
		host_access_note_denial(host_access_of(link->host), auth->denial.barrier,
					auth->denial.reason);
		break;
	}
}

/* A host that lets nobody in without a person may have a connection of that person's. */
static void ssh_on_denial(struct link *link)
{
	if (link->configured.control != NULL)
		ssh_share(link, link->configured.control);
	else
		ssh_escalate(link);
}

/* First for the host. If holter's own agent may be needed, then for each jump host on the way. */
static void settings_done(void *user, const struct outcome *outcome)
{
	struct link *link = user;
	struct ssh_settings *configured = &link->configured;
	link->asking = NULL;
	bytes_append(&link->said, "", 1);
	const bool has_run = outcome->transport == TRANSPORT_OK && outcome->exit_status == 0;
	const struct ssh_settings found =
		ssh_words_read_settings(has_run ? link->said.data : "", link->host, link->words);
	bytes_reset(&link->said);
	if (configured->text == NULL) {
		*configured = found;
		configured->reports_key &= ssh_key_is_wanted(host_access_of(link->host));
		configured->lends_agent &= tty_prompt_is_enabled() || ssh_agent_key_count() > 0;
	} else {
		configured->lends_agent = found.keeps_agent;
		configured->skips_agent |= !found.keeps_agent;
	}
	if (configured->lends_agent && found.jumps != NULL)
		ask_settings(link, ssh_words_jump_settings_argv(found.jumps, link->words));
	else
		ssh_log_in(link);
}

static void connect_limit(void *user);

static void ask_settings(struct link *link, const char *const *argv)
{
	static const struct io_callbacks callbacks = { .done = settings_done };
	struct error err;
	link->state = LINK_CONNECTING;
	if (link->configured.text == NULL)
		timer_start(link->io, &link->limit, CONNECT_LIMIT_MS, connect_limit, link);
	link->settings = (struct request){
		.kind = REQUEST_COMMAND,
		.argv = argv,
		.has_no_terminal = true,
		.timeout_ms = SETTINGS_LIMIT_MS,
		.max_bytes = SETTINGS_MAX_BYTES,
		.answer = &link->said,
	};
	link->asking =
		io_job_begin(link->io, &command_kind, &link->settings, &callbacks, link, &err);
	if (link->asking == NULL)
		die("cannot query the ssh configuration: %s", err.text);
}

/* The master that was to be shared is gone. */
static void ssh_miss_master(struct link *link)
{
	host_access_set_control(host_access_of(link->host), NULL);
	if (link->auth.denial.barrier == BARRIER_NONE)
		ask_settings(link, ssh_settings_argv(link->host, link->words));
	else
		ssh_escalate(link);
}

static void ssh_on_master_errors(void *user, const char *text)
{
	const struct link *link = user;
	host_access_of(link->host)->ssh.has_changed_key |= ssh_error_has_changed_key(text);
}

/* A mere client of the master exits silently when the connection ends. Any message is from the login. */
static bool ssh_has_lost_master(const struct link *link, const struct outcome *outcome)
{
	return link->state == LINK_UP && outcome->exit_status == EXIT_SSH_FAILED &&
	       (link->configured.detaches || link->control != link->own_control);
}

/* Where the first way does not lead there, another one may. */
static void master_done(void *user, const struct outcome *outcome)
{
	struct link *link = user;
	char reason[sizeof(link->auth.denial.reason)];
	bool connecting = link->state == LINK_CONNECTING && !link->io->ending;
	explain(outcome, reason, sizeof(reason));
	link->master = NULL;
	const enum ssh_auth_failure failure = ssh_auth_fail(&link->auth, outcome->stderr_text);
	if (ssh_is_own_fault(outcome)) {
		ssh_fail_queue_here(link, reason);
		link_down(link, reason);
	} else if (ssh_has_lost_master(link, outcome)) {
		link_down(link, "connection lost");
	} else if (connecting && failure == SSH_AUTH_PASSWORD_FAILED) {
		ssh_escalate(link);
	} else if (connecting && link->control != link->own_control) {
		ssh_miss_master(link);
	} else if (connecting && failure == SSH_AUTH_DENIED) {
		ssh_on_denial(link);
	} else if (connecting && ssh_has_timed_out(link, outcome)) {
		ssh_time_out(link, reason);
	} else {
		link_down(link, reason);
	}
}

/* The empty frame: the connection stands, and the host does what it is told. */
static bool master_frame(void *user, const char *data UNUSED, size_t len UNUSED)
{
	struct link *link = user;
	if (link->state != LINK_CONNECTING)
		return true;
	log_info("ssh %s: connected", link->host);
	ssh_auth_succeed(&link->auth);
	struct host_access *host = host_access_of(link->host);
	const struct ssh_settings *settings = &link->configured;
	/* The user's master reports no key, but the denied attempt before it has. */
	if (same_text(link->control, settings->control))
		ssh_key_check(host, settings, link->own_control, true);
	else if (settings->trusts_any_key && !settings->reports_key &&
		 link->control == link->own_control)
		host_access_lend_control(host, link->own_control);
	link->has_control = access(link->own_control, F_OK) == 0;
	link->greets = link->master->greeting.len > 0;
	link->room = SESSIONS_MAX;
	timer_stop(&link->limit);
	timer_stop(&link->watch);
	host_access_note_login(host);
	const int64_t took_ms = MAX(clock_mono_ms() - link->begun_ms, 1);
	link->io->slowest_login_ms = MAX(link->io->slowest_login_ms, took_ms);
	link->state = LINK_UP;
	pump(link);
	return true;
}

static void connect_limit(void *user)
{
	struct link *link = user;
	io_job_cancel(link->master);
	io_job_cancel(link->asking);
	link->asking = NULL;
	ssh_time_out(link, "connection timed out after 20s");
}

static void link_connect(struct link *link, const char *const *argv, const char *const *env)
{
	static const struct io_callbacks callbacks = { .frame = master_frame,
						       .done = master_done,
						       .errors = ssh_on_master_errors };
	struct error err;
	link->state = LINK_CONNECTING;
	timer_start(link->io, &link->limit, CONNECT_LIMIT_MS, connect_limit, link);
	link->request = (struct request){
		.kind = REQUEST_STREAM,
		.argv = argv,
		.env = env,
		.has_no_terminal = true,
		/* The verdict follows a banner. */
		.keeps_last_errors = ssh_auth_asks(&link->auth) == SSH_ASKS_HOLTER,
		.mark = ssh_mark,
		.max_bytes = SAID_MAX_BYTES,
	};
	link->master = io_job_begin(link->io, &stream_kind, &link->request, &callbacks, link, &err);
	if (link->master == NULL)
		die("cannot open a connection: %s", err.text);
	link->auth.master = link->master;
}

/* `control` is the socket of a master that is open already. */
static void ssh_share(struct link *link, const char *control)
{
	link->control = arena_strdup(link->words, control);
	link_connect(link, ssh_words_share_argv(link->host, link->control, link->words), NULL);
}

/* Makes an attempt in the background, with a master of holter's own. */
static void ssh_log_in(void *user)
{
	struct link *link = user;
	const struct ssh_settings *settings = &link->configured;
	switch (ssh_auth_take_turn(&link->auth)) {
	case SSH_AUTH_TURN_NOW: break;
	case SSH_AUTH_TURN_LATER:
		timer_start(link->io, &link->again, TURN_MS, ssh_log_in, link);
		return;
	case SSH_AUTH_TURN_DENIED: ssh_on_denial(link); return;
	}
	const bool uses_agent = ssh_agent_key_count() > 0;
	const char *agent = uses_agent ? ssh_agent_socket(settings) : NULL;
	const char *variable = uses_agent ? ssh_agent_variable(settings, link->words) : NULL;
	link->control = link->own_control;
	host_access_of(link->host)->ssh.has_changed_key = false;
	link_connect(link,
		     ssh_master_argv(settings, ssh_auth_asks(&link->auth), link->host,
				     link->control, agent, link->words),
		     ssh_auth_begin(&link->auth, link->control, variable, link->words));
}

static void ssh_on_forward_opened(void *user, const struct ssh_forward *forward,
				  const struct outcome *outcome)
{
	struct link *link = user;
	char reason[sizeof(outcome->reason)];
	if (ssh_forward_is_open(forward))
		pump(link);
	else if (ssh_is_own_fault(outcome))
		ssh_fail_queue_here(link, explain(outcome, reason, sizeof(reason)));
	else
		fail_waiting(link, forward, explain(outcome, reason, sizeof(reason)), false);
}

static void ssh_on_forward_probed(void *user, const struct ssh_forward *forward,
				  const struct outcome *outcome)
{
	struct link *link = user;
	char reason[sizeof(outcome->reason)];
	if (outcome->is_own_fault) {
		ssh_fail_queue_here(link, outcome->reason);
		return;
	}
	const bool is_refused = ssh_forward_explain(forward, outcome, reason, sizeof(reason));
	fail_waiting(link, forward, reason, is_refused);
}

static struct link *link_new(struct io *io, const char *host)
{
	struct link *link = xcalloc(1, sizeof(*link));
	link->io = io;
	link->arena = arena_new();
	link->host = arena_strdup(link->arena, host);
	link->doing = arena_printf(link->arena, "connecting to %s over ssh", host);
	link->room = SESSIONS_MAX;
	TAILQ_INIT(&link->queue);
	link->forwards = (struct ssh_forwards){ .io = io,
						.host = link->host,
						.arena = link->arena,
						.opened = ssh_on_forward_opened,
						.probed = ssh_on_forward_probed,
						.user = link };
	ssh_auth_init(&link->auth, io, link->host, &link->configured);
	link->next = io->links;
	io->links = link;
	return link;
}

static struct link *link_find(const struct io *io, const char *host)
{
	for (struct link *link = io->links; link != NULL; link = link->next) {
		if (strcmp(link->host, host) == 0)
			return link;
	}
	return NULL;
}

/* Whether a job that waits can be carried out now. What never ends leaves room for the others. */
static bool is_ready(const struct remote *remote)
{
	const struct link *link = remote->link;
	if (remote->forward == NULL)
		return link->sessions < link->room &&
		       (!remote->stream || link->streams + 1 < link->room);
	ssh_forward_open(remote->forward, link->control, link->words);
	return ssh_forward_is_open(remote->forward);
}

/* The job goes on as one of this host that asks through ssh. */
static void carry_out(struct remote *remote)
{
	struct io_job *job = remote->job;
	struct request *carried = &remote->carried;
	*carried = *remote->asked;
	carried->host = NULL;
	if (remote->forward != NULL) {
		carried->target = ssh_forward_target(remote->forward);
		job->kind = &socket_kind;
	} else {
		carried->mark = remote->link->greets ? ssh_mark : NULL;
		carried->argv = ssh_client_argv(remote->link->host, remote->link->control, carried,
						remote->arena);
		carried->env = NULL;
		carried->nice = 0;
		job->kind = carried->kind == REQUEST_STREAM ? &stream_kind : &command_kind;
		remote->session = true;
		remote->link->sessions++;
		remote->link->streams += remote->stream;
	}
	job->doing = NULL;
	job->request = carried;
	job->kind->start(job);
}

static void ssh_deny_session(struct remote *remote, const char *allowed)
{
	remote->job->outcome.lacks_session = true;
	io_job_fail_soon(remote->job, "ssh %s: the remote sshd allows %s (MaxSessions)",
			 remote->link->host, allowed);
}

/* Whether a stream would wait forever, because sshd's limit is taken up by other streams. */
static bool ssh_is_crowded_out(const struct remote *remote)
{
	const struct link *link = remote->link;
	return remote->stream && link->room < SESSIONS_MAX && link->streams + 1 >= link->room;
}

static void pump(struct link *link)
{
	struct remote *next;
	if (link->state != LINK_UP || TAILQ_EMPTY(&link->queue))
		return;
	if (!ssh_has_directory(link)) {
		ssh_fail_queue_here(link, lost_directory);
		timer_start(link->io, &link->watch, 0, ssh_drop, link);
		return;
	}
	for (struct remote *remote = TAILQ_FIRST(&link->queue); remote != NULL; remote = next) {
		next = TAILQ_NEXT(remote, entry);
		if (is_ready(remote)) {
			unqueue(remote);
			carry_out(remote);
		} else if (ssh_is_crowded_out(remote)) {
			unqueue(remote);
			ssh_deny_session(remote, "too few sessions");
		}
	}
}

static bool remote_check(const struct request *request, struct error *err)
{
	if (!host_check(request->host, strlen(request->host), err))
		return false;
	switch (request->kind) {
	case REQUEST_COMMAND:
	case REQUEST_STREAM: return command_check(request, err);
	case REQUEST_SOCKET:
		if (request->target != NULL && (text_has_prefix(request->target, "unix:/") ||
						text_has_prefix(request->target, "tcp:")))
			return socket_kind.check(request, err);
		return error_set(err, "over ssh, a UNIX socket needs an absolute path");
	default: return error_set(err, "only commands and sockets are supported over ssh");
	}
}

static bool goes_on(struct io_job *job);
static void leave(struct io_job *job);

static const struct remote_end away = { .goes_on = goes_on, .leave = leave };

static void remote_start(struct io_job *job)
{
	struct io *io = job->io;
	if (!io->allows_ssh) {
		io_job_fail_soon(job, "ssh is not used, because no host is configured");
		return;
	}
	struct link *link = link_find(io, job->request->host);
	if (link == NULL)
		link = link_new(io, job->request->host);

	struct remote *remote = xcalloc(1, sizeof(*remote));
	remote->link = link;
	remote->job = job;
	remote->asked = job->request;
	remote->arena = arena_new();
	remote->stream = job->request->kind == REQUEST_STREAM;
	if (job->request->kind == REQUEST_SOCKET)
		remote->forward = ssh_forward_get(&link->forwards, job->request->target);
	job->remote = remote;
	job->away = &away;
	job->doing = link->doing;
	enqueue(remote);
	link->wanted_ms = clock_mono_ms();
	const struct ssh_access *access = &host_access_of(link->host)->ssh;
	if (link->state == LINK_DOWN && access->barrier == BARRIER_NONE)
		ssh_open(link);
	if (link->state != LINK_UP && access->failure[0] != '\0')
		fail_waiting(link, NULL, access->failure, false);
	else
		pump(link);
}

static void remote_stop(struct io_job *job UNUSED)
{
}

/* What a job's end says of ssh, and not of what was asked. */
static void judge_end(const struct remote *remote, struct outcome *outcome)
{
	const char *host = remote->link->host;
	if (remote->session && outcome->transport == TRANSPORT_OK &&
	    outcome->exit_status == EXIT_SSH_FAILED) {
		char reason[sizeof(outcome->reason) / 2];
		explain(outcome, reason, sizeof(reason));
		outcome->transport = TRANSPORT_FAILED;
		snprintf(outcome->reason, sizeof(outcome->reason), "ssh %.100s: %s", host, reason);
	}
	if (remote->session && outcome->unstarted)
		outcome->is_own_fault = true;
}

static void leave_session(struct remote *remote)
{
	if (!remote->session)
		return;
	remote->session = false;
	remote->link->sessions--;
	remote->link->streams -= remote->stream;
}

static void try_again(void *user)
{
	pump(user);
}

/* One that never ends has the only session: it gives way, and whoever wanted it goes on without. */
static void end_stream(struct link *link)
{
	for (struct io_job *job = link->io->jobs; job != NULL; job = job->next) {
		struct remote *remote = job->remote;
		if (remote == NULL || remote->link != link || !remote->session || !remote->stream)
			continue;
		ssh_deny_session(remote, "too few sessions");
		return;
	}
}

/* The server takes no more sessions than those that run: the job waits until one of them has ended. */
static void wait_for_room(struct remote *remote)
{
	struct link *link = remote->link;
	link->room = link->sessions > 0 ? link->sessions : 1;
	if (++remote->refused > REFUSED_MAX) {
		ssh_deny_session(remote, "only one session");
		return;
	}
	enqueue(remote);
	if (!remote->stream && link->sessions > 0 && link->streams == link->sessions)
		end_stream(link);
	if (link->sessions == 0 || remote->stream)
		timer_start(link->io, &link->again, REFUSED_WAIT_MS, try_again, link);
}

static bool is_refused(const struct outcome *outcome)
{
	return outcome->exit_status == EXIT_SSH_FAILED &&
	       strstr(outcome->stderr_text, "Session open refused by peer") != NULL;
}

/* A server that takes no further session means "wait", and of a socket that answered nothing it is asked first whether it is
 * there. */
static bool goes_on(struct io_job *job)
{
	struct remote *remote = job->remote;
	struct outcome *outcome = &job->outcome;
	bool forwarded =
		remote->forward != NULL && !remote->waits && ssh_forward_is_in_use(remote->forward);
	bool over = outcome->transport == TRANSPORT_OK || outcome->transport == TRANSPORT_FAILED;
	if (outcome->bytes > 0 || !over || outcome->is_own_fault ||
	    remote->link->state != LINK_UP || (!forwarded && !remote->session))
		return false;
	/* What the transport has to say is told when it stops. */
	job->kind->stop(job);
	job->kind = &remote_kind;
	if (!forwarded && (outcome->transport != TRANSPORT_OK || !is_refused(outcome)))
		return false;
	leave_session(remote);
	*outcome = (struct outcome){ .exit_status = -1 };
	bytes_reset(&job->greeting);
	job->begun = false;
	job->request = remote->asked;
	job->doing = remote->link->doing;
	if (forwarded) {
		enqueue(remote);
		ssh_forward_probe(remote->forward);
	} else {
		wait_for_room(remote);
	}
	return true;
}

static void leave(struct io_job *job)
{
	struct remote *remote = job->remote;
	struct link *link = remote->link;
	judge_end(remote, &job->outcome);
	if (remote->waits)
		unqueue(remote);
	leave_session(remote);
	job->request = remote->asked;
	job->remote = NULL;
	job->away = NULL;
	arena_free(remote->arena);
	free(remote);
	if (!job->io->ending)
		pump(link);
}

unsigned ssh_connection(const struct io *io, const char *host)
{
	const struct link *link = link_find(io, host);
	return link != NULL && link->state == LINK_UP ? link->connection : 0;
}

bool ssh_has_first_login_pending(const struct io *io)
{
	for (const struct link *link = io->links; link != NULL; link = link->next) {
		if (link->connection == 1 && link->state == LINK_CONNECTING &&
		    !TAILQ_EMPTY(&link->queue))
			return true;
	}
	return false;
}

void ssh_drop_if_unusable(struct io *io, const char *host)
{
	struct link *link = link_find(io, host);
	if (link != NULL && link->state == LINK_UP &&
	    (!ssh_has_directory(link) || !ssh_has_sockets(link)))
		ssh_drop(link);
}

void ssh_free(struct io *io)
{
	struct link *next;
	for (struct link *link = io->links; link != NULL; link = next) {
		next = link->next;
		timer_stop(&link->limit);
		timer_stop(&link->watch);
		timer_stop(&link->again);
		ssh_auth_cancel(&link->auth);
		ssh_end_loan(link);
		bytes_done(&link->said);
		arena_free(link->words);
		arena_free(link->arena);
		free(link);
	}
	io->links = NULL;
}

const struct job_kind remote_kind = {
	.name = "ssh",
	.check = remote_check,
	.start = remote_start,
	.stop = remote_stop,
};
