/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What to ask of the outside world, and what came of it. Pure data: a collector or a command makes
 * a request, src/base/io carries it out, the parser judges by the outcome. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

struct bytes;
struct io_gate;

enum request_kind {
	REQUEST_COMMAND = 0, /* a child; its standard output is the answer */
	REQUEST_STREAM, /* a child that keeps running and prints frames */
	REQUEST_HTTP, /* one GET */
	REQUEST_SOCKET, /* connect, send the payload, read to the end */
	REQUEST_FILE, /* read a file to its end */
};

/* What the request does to the cluster. ACT is refused where the process, or the cluster, is read-only. */
enum request_effect {
	EFFECT_READ = 0,
	EFFECT_ACT,
};

/* All pointers are borrowed and must stay valid until the job is done or cancelled. */
struct request {
	enum request_kind kind;
	enum request_effect effect;
	unsigned cluster; /* ACT: the number of the one that it is for (io_add_cluster()) */

	const char *const
		*argv; /* COMMAND, STREAM: NULL-terminated; argv[0] is looked up on PATH */
	const char *const *env; /* COMMAND, STREAM: NULL-terminated "NAME=VALUE" besides our own
				  * LC_ALL=C.UTF-8 and TZ=UTC, or NULL */
	int nice; /* COMMAND, STREAM: added to the child's nice value */
	bool outlives; /* COMMAND: runs to its end though nobody waits for it any more, since half of what
			* it does would do harm */

	/* COMMAND: has the user's words, so it runs where holter was started (base/workdir.h). */
	bool needs_workdir;

	/* COMMAND on this host: runs under confine_isolate(), and its errors are part of the answer. */
	bool isolated;

	bool ends_with_output; /* COMMAND: who has answered and closes its output has ended well: its exit takes
				* time that somebody waits for */

	/* COMMAND: a query that gives the same result from the host's channel (base/channel_wire.h),
	 * and the static command that opens the channel. Both NULL-terminated, or NULL. */
	const char *const *query;
	const char *const *channel;

	/* COMMAND, STREAM: what runs instead of `argv`, as root, where holter has sent its reader
	 * (base/session_wire.h): a helper's name or a program, and the arguments. Or NULL. */
	const char *const *reader;

	/* The same for a script that calls sudo, but only where that reader took a password. Or NULL. */
	const char *const *as_root;

	bool may_sudo; /* a script or helper without either of those may call sudo */
	bool precedes_action; /* it only reads, but gets the sudo rights of the action that follows */
	bool keeps_last_errors; /* of a long standard error, instead of the first */
	bool inherits_access; /* it is a holter, so it waits for our first logins (base/io/host_access.h) */
	bool has_no_terminal; /* it cannot open /dev/tty */
	bool ends_group; /* what it leaves running in its process group ends with it */

	/* With `inherits_access`: the hosts whose sudo password it gets (base/io/password_loan.h). */
	const char *const *logins;
	int (*open_loan)(const char *const *logins); /* password_loan_open(), from a higher layer */

	const char *host; /* COMMAND, STREAM, SOCKET: "[USER@]HOST" on which all this is, asked
			   * over ssh; NULL: this one */

	/* COMMAND, STREAM: the node to run on, instead of `host`. Only the gate knows its host. */
	const char *node;
	bool configured_only; /* never log in to the name of `node`, only to configured hosts */
	/* Finds the host of `node`, or checks that `host` is in the cluster (base/io/gate.h). NULL: `host` is taken as it is. */
	struct io_gate *gate;

	const char *
		mark; /* COMMAND, STREAM: a line behind which the answer begins: what comes before it is not
			   * ours. NULL: all is */

	const char *target; /* HTTP: the URL. FILE: a path, "-" is standard input.
				  * SOCKET: "unix:PATH" or "tcp:HOST:PORT" ("tcp:[::1]:9999") */
	const char *payload; /* SOCKET: what to send. COMMAND: its standard input, or NULL */
	size_t payload_len;

	const char *user; /* HTTP: Basic authentication, or NULL */
	const char *password;
	const char *ca_file; /* HTTP: trust this authority, or NULL for the system's */
	const char *cert; /* HTTP: client certificate and key, or NULL */
	const char *key;
	bool tls_insecure; /* HTTP: the configuration switched verification off */

	bool is_probe; /* HTTP: uses a new connection. SOCKET: see base/io/socket.h */
	bool endless; /* HTTP: the answer goes on for as long as somebody listens */

	int64_t timeout_ms; /* from start to end; of an endless answer from piece to piece; a STREAM has none */
	size_t max_bytes; /* more than this ends the job as too large; STREAM: one frame */
	struct bytes *answer; /* the answer is appended to it; or NULL */
};

/* A command that only reads, and leaves the first turn to the cluster and the screen. */
static inline struct request request_in_background(const char *const *argv, int64_t timeout_ms,
						   size_t max_bytes)
{
	return (struct request){ .kind = REQUEST_COMMAND,
				 .effect = EFFECT_READ,
				 .argv = argv,
				 .nice = 10,
				 .timeout_ms = timeout_ms,
				 .max_bytes = max_bytes };
}

/* Whether it is holter's own "sudo -n PROGRAM...", and no command of the user's. */
static inline bool request_calls_sudo(const struct request *request)
{
	return request->argv != NULL && strcmp(request->argv[0], "sudo") == 0 &&
	       (request->host != NULL || !request->needs_workdir);
}

enum transport {
	TRANSPORT_OK = 0, /* it ran to its end; look at the status */
	TRANSPORT_FAILED, /* could not start, connect, open or read; see reason */
	TRANSPORT_TIMEOUT, /* not done in timeout_ms */
	TRANSPORT_TOO_LARGE, /* more than max_bytes; the reason names the limit */
};

#define OUTCOME_STDERR_SIZE 4096

struct outcome {
	enum transport transport;
	int exit_status; /* a child's, or -1 */
	int signal; /* that ended the child, or 0 */
	int http_status; /* or 0 */
	char content_type[64]; /* HTTP, lower case, without parameters */
	int64_t took_ms;
	bool was_sent; /* it has left holter, and no longer waits for ssh, the gate or a name lookup */
	int64_t waited_ms; /* roughly the part of took_ms after that in which holter was running */
	size_t bytes; /* of the answer */
	char reason[256]; /* why the transport failed, in words; "" otherwise */
	int error; /* a socket or HTTP: the errno behind that, or 0 */
	bool refused; /* a socket: this user may not ask it; over ssh it may also be missing */
	bool no_listener; /* a socket or a probe: the connection was refused */
	bool unreached; /* likewise: the connection was neither accepted nor refused */
	bool lacks_ca; /* HTTP: this host's CA certificates are missing or unreadable */
	bool lacks_session; /* sshd's MaxSessions leaves no room for it */
	bool unstarted; /* its child process could not be started */
	bool is_own_fault; /* this host caused the failure, which says nothing about the target */
	bool unproven; /* the gate refused the hosts that responded; nothing has run */
	char stderr_text[OUTCOME_STDERR_SIZE]; /* the first of it, as it came */
};

/* Whether a command ran to its end, and exited with status 0. */
static inline bool request_succeeded(const struct outcome *outcome)
{
	return outcome->transport == TRANSPORT_OK && outcome->exit_status == 0;
}

/* Why the transport failed, or else the command's standard error. May be "". */
static inline const char *request_complaint(const struct outcome *outcome)
{
	return outcome->reason[0] != '\0' ? outcome->reason : outcome->stderr_text;
}
