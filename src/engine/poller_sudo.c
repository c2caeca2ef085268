/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides when to retry a source with sudo after it has refused this user. */

#include <stdio.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/io/host_access.h"
#include "base/io/password.h"
#include "base/io/tty_prompt.h"
#include "engine/poller_private.h"

/* Time until sudo is tried again. */
#define SUDO_AGAIN_MS ((int64_t)600000)

/* Whether sshd may have forwarding disabled. The helper reaches the socket without it. */
static bool poller_lacks_forwarding(const struct poller *poller, enum fetch_failure failure)
{
	return failure == FAILURE_SSH && poller->section == NULL &&
	       source_has_socket_file(&poller->source) &&
	       io_host_is_up(poller->options.io, poller->source.host);
}

/* sudo logs each attempt, but is not called where the password has started a reader. */
static bool poller_is_sudo_due(const struct poller *poller, int64_t now_ms)
{
	const char *host = poller->source.host;
	const struct sudo_access *sudo = &host_access_of(host)->sudo;
	if (sudo->has_accepted && password_is_usable(sudo->password) &&
	    io_reader_state(poller->options.io, host) == READER_SENT)
		return true;
	return poller->sudo_ms <= sudo->changed_ms || poller->sudo_ms <= host_access_input_ms() ||
	       now_ms - poller->sudo_ms >= SUDO_AGAIN_MS;
}

bool poller_try_sudo(struct poller *poller, const struct fetch_end *end)
{
	int64_t now_ms = clock_mono_ms();
	const enum section_kind section = poller->source.section;
	bool haproxy = section == SECTION_HAPROXY || section == SECTION_SERVER_STATES ||
		       section == SECTION_HAPROXY_TABLES;
	bool possible = haproxy ? poller->source.helper != NULL : source_is_live(&poller->source);
	bool root = poller->source.host == NULL && geteuid() == 0;
	bool refused = end->failure == FAILURE_DENIED || end->failure == FAILURE_MAYBE_DENIED ||
		       (haproxy && poller_lacks_forwarding(poller, end->failure));
	if (!refused || poller->source.sudo || root || !possible ||
	    !poller_is_sudo_due(poller, now_ms))
		return false;
	poller->source.sudo = true;
	poller->by_sudo = true;
	poller->sudo_ms = now_ms;
	snprintf(poller->refusal, sizeof(poller->refusal), "%s", end->reason);
	poller->refusal_kind = end->failure;
	return true;
}

bool poller_try_password(struct poller *poller)
{
	struct source *source = &poller->source;
	if (source->section != SECTION_HAPROXY || source->host == NULL || !source->sudo ||
	    source->gate != NULL || !tty_prompt_is_enabled() ||
	    !host_access_of(source->host)->sudo.was_refused)
		return false;
	source->gate = poller->options.gate;
	return source->gate != NULL;
}

enum fetch_failure poller_blame_sudo(const struct poller *poller, enum fetch_failure failure)
{
	const bool is_refused =
		failure == FAILURE_DENIED ||
		(failure == FAILURE_MAYBE_DENIED && poller->source.section == SECTION_HAPROXY);
	return is_refused && snapshot_is_sudo_default(poller->sudo_failure) ? poller->sudo_failure
									    : failure;
}
