/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An item of the cluster option `probe` (holter.conf(5)). */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "base/scheme.h"

struct arena;

struct probe_settings {
	const char *text; /* as written */
	const char *service; /* NULL: it is not named */
	const char *
		url; /* of a command: "exec:" and the program's name, since an argument can be a secret */
	const struct scheme *scheme;
	const char *login_file; /* or NULL */
	const char *recipient; /* or NULL */
	bool needs_tls; /* the session must not go on without it */
	const char *const *argv; /* of a command */
	const char *refusal; /* why that command must not run, or NULL */
};

/* Parses "[BACKEND=]URL [OPTION=VALUE]..." or "BACKEND=exec:COMMAND". An error never repeats the
 * text, which may hold a password. */
bool probe_settings_read(const char *text, struct arena *arena, struct probe_settings *out,
			 struct error *err);

/* Whether a process of its own makes each attempt: a command, or engine/probe_client.h. */
static inline bool probe_settings_is_process(const struct probe_settings *probe)
{
	return probe->scheme->protocol > SCHEME_HTTP || probe->login_file != NULL;
}

/* The parts of "postgresql://USER@HOST[:PORT][/DATABASE]". */
struct probe_login {
	const char *user;
	const char *address; /* HOST:PORT */
	const char *database;
};

/* `url` was accepted by probe_settings_read(). */
struct probe_login probe_settings_split_login(const char *url, struct arena *arena);
