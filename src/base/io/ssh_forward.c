/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens the forwards of an ssh connection, and finds out why one returns nothing. */

#include "base/io/ssh_forward.h"

#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/io/io_job.h"
#include "base/io/list.h"
#include "base/io/ssh_words.h"
#include "base/mem.h"

#define LIMIT_MS         10000
#define OUTPUT_MAX_BYTES 4096

enum forward_state {
	FORWARD_UNUSED = 0, /* on this connection, so it has no requests yet */
	FORWARD_OPENING,
	FORWARD_OPEN,
	FORWARD_PROBING,
	FORWARD_FAILED, /* the next request opens it again */
};

struct ssh_forward {
	struct ssh_forward *next;
	struct ssh_forwards *all;
	const char *remote; /* a path, or "ADDRESS:PORT" as the host resolves it */
	const char *local; /* a path; NULL: it has none yet */
	const char *target; /* "unix:LOCAL" */
	enum forward_state state;
	struct request opening;
	struct request probe;
	struct io_job *job; /* of either request, or NULL */
};

struct ssh_forward *ssh_forward_get(struct ssh_forwards *all, const char *target)
{
	const char *remote = strchr(target, ':') + 1;

	for (struct ssh_forward *known = all->first; known != NULL; known = known->next) {
		if (strcmp(known->remote, remote) == 0)
			return known;
	}

	struct ssh_forward *forward = arena_alloc(all->arena, sizeof(*forward));
	*forward = (struct ssh_forward){ .next = all->first,
					 .all = all,
					 .remote = arena_strdup(all->arena, remote) };
	all->first = forward;
	return forward;
}

static void ssh_forward_make_requests(struct ssh_forward *forward, const char *control,
				      struct arena *words)
{
	const struct ssh_forwards *all = forward->all;

	if (forward->local == NULL) {
		forward->local = io_job_name_socket(all->io, all->arena);
		forward->target = arena_printf(all->arena, "unix:%s", forward->local);
	}
	forward->opening = (struct request){
		.kind = REQUEST_COMMAND,
		.argv = ssh_forward_argv(all->host, control, forward->local, forward->remote,
					 words),
		.timeout_ms = LIMIT_MS,
		.max_bytes = OUTPUT_MAX_BYTES,
	};
	forward->probe = (struct request){
		.kind = REQUEST_COMMAND,
		.argv = ssh_probe_argv(forward->remote, words),
		.host = all->host,
		.timeout_ms = LIMIT_MS,
		.max_bytes = OUTPUT_MAX_BYTES,
	};
}

static bool ssh_forward_has_succeeded(const struct outcome *outcome)
{
	return outcome->transport == TRANSPORT_OK && outcome->exit_status == 0;
}

static void ssh_forward_on_opened(void *user, const struct outcome *outcome)
{
	struct ssh_forward *forward = user;

	forward->job = NULL;
	forward->state = ssh_forward_has_succeeded(outcome) ? FORWARD_OPEN : FORWARD_FAILED;
	forward->all->opened(forward->all->user, forward, outcome);
}

void ssh_forward_open(struct ssh_forward *forward, const char *control, struct arena *words)
{
	static const struct io_callbacks callbacks = { .done = ssh_forward_on_opened };
	struct error err;

	if (forward->state == FORWARD_UNUSED)
		ssh_forward_make_requests(forward, control, words);
	else if (forward->state != FORWARD_FAILED)
		return;
	forward->state = FORWARD_OPENING;
	forward->job = io_job_begin(forward->all->io, &command_kind, &forward->opening, &callbacks,
				    forward, &err);
	if (forward->job == NULL)
		die("cannot set up ssh forwarding: %s", err.text);
}

bool ssh_forward_is_open(const struct ssh_forward *forward)
{
	return forward->state == FORWARD_OPEN;
}

bool ssh_forward_is_in_use(const struct ssh_forward *forward)
{
	return forward->state == FORWARD_OPEN || forward->state == FORWARD_PROBING;
}

const char *ssh_forward_target(const struct ssh_forward *forward)
{
	return forward->target;
}

static void ssh_forward_on_probed(void *user, const struct outcome *outcome)
{
	struct ssh_forward *forward = user;

	forward->job = NULL;
	forward->state = FORWARD_FAILED;
	forward->all->probed(forward->all->user, forward, outcome);
}

void ssh_forward_probe(struct ssh_forward *forward)
{
	static const struct io_callbacks callbacks = { .done = ssh_forward_on_probed };
	struct error err;

	if (forward->state == FORWARD_PROBING)
		return;
	forward->state = FORWARD_PROBING;
	forward->job = io_job_begin(forward->all->io, &remote_kind, &forward->probe, &callbacks,
				    forward, &err);
	if (forward->job == NULL)
		die("cannot check the socket: %s", err.text);
}

bool ssh_forward_explain(const struct ssh_forward *forward, const struct outcome *probe, char *out,
			 size_t size)
{
	if (forward->remote[0] != '/') {
		snprintf(out, size,
			 "cannot connect to %.80s: no process is listening, or sshd forbids "
			 "forwarding (AllowTcpForwarding, DisableForwarding)",
			 forward->remote);
		return false;
	}
	if (ssh_forward_has_succeeded(probe)) {
		snprintf(out, size,
			 "%.80s exists, but sshd cannot forward to it: forwarding may be disabled "
			 "(AllowStreamLocalForwarding, DisableForwarding), or no process is "
			 "listening",
			 forward->remote);
		return false;
	}
	snprintf(out, size,
		 "cannot connect to %.80s; check that the socket exists and that this user "
		 "can open it",
		 forward->remote);
	return true;
}

void ssh_forward_close_all(struct ssh_forwards *all)
{
	for (struct ssh_forward *each = all->first; each != NULL; each = each->next) {
		io_job_cancel(each->job);
		each->job = NULL;
		each->state = FORWARD_UNUSED;
	}
}

bool ssh_forward_has_sockets(const struct ssh_forwards *all)
{
	struct stat st;

	for (const struct ssh_forward *each = all->first; each != NULL; each = each->next) {
		if (each->state == FORWARD_OPEN && lstat(each->local, &st) == -1)
			return false;
	}
	return true;
}

void ssh_forward_forget_paths(struct ssh_forwards *all)
{
	for (struct ssh_forward *each = all->first; each != NULL; each = each->next)
		each->local = NULL;
}
