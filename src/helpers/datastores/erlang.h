/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Calls functions in an Erlang VM, by the distribution protocol of OTP 23 and later. We connect as a
 * hidden node, which takes no part in the cluster. Only a digest of the cookie is sent. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/statement.h"

struct arena;
struct datastore_link;

struct erlang_session {
	struct datastore_link *link; /* open, to the distribution port */
	struct arena *arena;
	const char *name; /* ours. The VM never frees a name, so use only a few. */
	uint32_t creation; /* tells this session's replies from late ones of an earlier session */
	const char *peer; /* the VM's name, after the login */
};

enum erlang_login {
	ERLANG_ACCEPTED,
	ERLANG_NAME_IN_USE,
	ERLANG_DENIED,
	ERLANG_NOT_UNDERSTOOD,
	ERLANG_TIMED_OUT,
};

enum erlang_login erlang_log_in(struct erlang_session *session, const char *cookie);

/* Gets the atoms in the result of MODULE:FUNCTION(). */
bool erlang_call(struct erlang_session *session, const char *module, const char *function,
		 struct names *atoms);
