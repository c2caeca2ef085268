/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One session with a server, through libcurl. It blocks, since libcurl does when it looks up a name
 * or logs out, so it is only for a process that has nothing else to do. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "base/io/request.h"
#include "base/scheme.h"

enum conversation_end {
	CONVERSATION_SUCCEEDED,
	CONVERSATION_FAILED,
	CONVERSATION_TIMED_OUT, /* on an established connection */
	CONVERSATION_REFUSED, /* the connection was */
	CONVERSATION_UNREACHED, /* it was neither accepted nor refused */
	CONVERSATION_REJECTED, /* the login was, which the server may count toward a lockout */
	CONVERSATION_IMPOSSIBLE, /* because of this host, so it says nothing about the server */
};

struct conversation {
	struct request request; /* its URL, login, TLS settings and timeout */
	enum scheme_protocol protocol;
	bool needs_tls; /* STARTTLS, if the scheme has no TLS */

	/* Sent in turn after the login; ends with NULL. Without any, libcurl sends its own request. */
	const char *const *commands;
};

/* Sets `why` unless it succeeds. That never quotes a response to the login, which could repeat it. */
enum conversation_end conversation_hold(const struct conversation *conversation, struct error *why);
