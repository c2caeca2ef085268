/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides what a probe says in each protocol, and runs that session as a process of its own. */

#include "engine/probe_client.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/io/conversation.h"
#include "base/num.h"
#include "base/program.h"
#include "base/text.h"
#include "config/cluster.h"
#include "config/probe_settings.h"
#include "config/secret.h"
#include "engine/login_pause.h"

#define VARIABLE_PROBE    "HOLTER_PROBE"
#define VARIABLE_TIMEOUT  "HOLTER_PROBE_TIMEOUT"
#define VARIABLE_CA_FILE  "HOLTER_PROBE_CA_FILE"
#define VARIABLE_INSECURE "HOLTER_PROBE_INSECURE"

/* The client keeps its own deadline. This is for its start on a busy host, and its logout. */
#define GRACE_MS 5000

#define OUTPUT_MAX  ((size_t)1024 * 1024)
#define CONTENT_MAX ((size_t)256 * 1024)

#define COMMANDS_MAX 3

struct request probe_client_request(const struct cluster_settings *cluster,
				    const struct probe_settings *probe, struct arena *arena)
{
	struct request request = { .argv = probe->argv,
				   .needs_workdir = true,
				   .has_no_terminal = true,
				   .ends_group = true,
				   .timeout_ms = cluster->probe_timeout_ms,
				   .max_bytes = OUTPUT_MAX };
	if (probe->argv != NULL)
		return request;
	const char *const argv[] = { program_running_file(), PROBE_CLIENT_OPTION, NULL };
	const char *const env[] = {
		arena_printf(arena, VARIABLE_PROBE "=%s", probe->text),
		arena_printf(arena, VARIABLE_TIMEOUT "=%" PRId64, cluster->probe_timeout_ms),
		arena_printf(arena, VARIABLE_CA_FILE "=%s", text_or(cluster->probe_ca_file, "")),
		arena_printf(arena, VARIABLE_INSECURE "=%d", cluster->probe_tls_insecure),
		NULL,
	};
	request.argv = arena_copy(arena, argv, ARRAY_SIZE(argv), sizeof(*argv));
	request.env = arena_copy(arena, env, ARRAY_SIZE(env), sizeof(*env));
	request.timeout_ms += LOGIN_PAUSE_WAIT_MS + GRACE_MS;
	return request;
}

/* None of these changes anything: SMTP gets no DATA, and EXAMINE opens a mailbox read-only. */
static void probe_client_choose_commands(const struct probe_settings *probe,
					 const char *commands[static COMMANDS_MAX],
					 struct arena *arena)
{
	const bool logs_in = probe->login_file != NULL;
	switch (probe->scheme->protocol) {
	case SCHEME_IMAP:
		commands[0] = "NOOP";
		commands[1] = logs_in ? "EXAMINE INBOX" : NULL;
		break;
	case SCHEME_POP3: commands[0] = logs_in ? "NOOP" : "CAPA"; break;
	case SCHEME_SMTP: commands[0] = "NOOP"; break;
	default: break;
	}
	if (probe->recipient == NULL)
		return;
	commands[0] = "MAIL FROM:<>";
	commands[1] = arena_printf(arena, "RCPT TO:<%s>", probe->recipient);
}

/* An LDAP search reads only the base entry by default, and "1.1" asks for none of its attributes. */
static const char *probe_client_make_url(const struct probe_settings *probe, struct arena *arena)
{
	if (probe->scheme->protocol != SCHEME_LDAP)
		return probe->url;
	const bool has_path = strchr(probe->url + strlen(probe->scheme->prefix), '/') != NULL;
	return arena_printf(arena, "%s%s?1.1", probe->url, has_path ? "" : "/");
}

static enum conversation_end probe_client_log_in(struct conversation *conversation,
						 const char *login_file, struct arena *arena,
						 struct error *why)
{
	struct request *request = &conversation->request;
	if (!secret_read_login(login_file, arena, &request->user, &request->password, why))
		return CONVERSATION_IMPOSSIBLE;
	const int note = login_pause_enter(login_file, why);
	if (note == -1)
		return CONVERSATION_IMPOSSIBLE;
	const enum conversation_end end = conversation_hold(conversation, why);
	if (end == CONVERSATION_REJECTED)
		login_pause_begin(note, why);
	else if (end == CONVERSATION_SUCCEEDED)
		login_pause_forget(note);
	close(note);
	return end;
}

static enum conversation_end probe_client_attempt(struct arena *arena, struct error *why)
{
	struct probe_settings probe;
	const char *commands[COMMANDS_MAX] = { NULL };
	int64_t timeout_ms = 0;
	if (!probe_settings_read(text_or(getenv(VARIABLE_PROBE), ""), arena, &probe, why))
		return CONVERSATION_IMPOSSIBLE;
	num_i64(text_or(getenv(VARIABLE_TIMEOUT), ""), 1, INT32_MAX, &timeout_ms);
	probe_client_choose_commands(&probe, commands, arena);
	struct conversation conversation = {
		.request = { .target = probe_client_make_url(&probe, arena),
			     .ca_file = text_if_empty(getenv(VARIABLE_CA_FILE), NULL),
			     .tls_insecure = text_has_prefix(getenv(VARIABLE_INSECURE), "1"),
			     .timeout_ms = timeout_ms,
			     .max_bytes = CONTENT_MAX },
		.protocol = probe.scheme->protocol,
		.needs_tls = probe.needs_tls,
		.commands = commands,
	};
	if (probe.login_file != NULL)
		return probe_client_log_in(&conversation, probe.login_file, arena, why);
	const enum conversation_end end = conversation_hold(&conversation, why);
	if (end == CONVERSATION_REJECTED)
		error_set(why, "the server requires a login; add login-file=FILE to the probe");
	return end;
}

enum probe_client_status probe_client_main(void)
{
	static const enum probe_client_status statuses[] = {
		[CONVERSATION_SUCCEEDED] = PROBE_CLIENT_OK,
		[CONVERSATION_FAILED] = PROBE_CLIENT_CRITICAL,
		[CONVERSATION_TIMED_OUT] = PROBE_CLIENT_TIMED_OUT,
		[CONVERSATION_REFUSED] = PROBE_CLIENT_REFUSED,
		[CONVERSATION_UNREACHED] = PROBE_CLIENT_UNREACHED,
		/* The password may be outdated while the service works. */
		[CONVERSATION_REJECTED] = PROBE_CLIENT_UNKNOWN,
		[CONVERSATION_IMPOSSIBLE] = PROBE_CLIENT_UNKNOWN,
	};
	struct arena *arena = arena_new();
	struct error why = { "" };
	const enum conversation_end end = probe_client_attempt(arena, &why);
	puts(end == CONVERSATION_SUCCEEDED ? "OK" : why.text);
	arena_free(arena);
	return statuses[end];
}
