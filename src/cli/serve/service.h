/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter serve`: reads the clusters of the settings as a console does, and serves them over HTTP. It cannot change them:
 * src/base/io refuses that in this process. */

#pragma once

#include "base/error.h"
#include "cli/serve/server.h"

struct settings;
struct simulation;

struct service_options {
	/* its address, and the login of readers; the pages are added */
	struct server_options server;
	const char *const *on_problem; /* command that runs for each message, or NULL */
	const struct simulation
		*simulation; /* served instead of the clusters of the settings, or NULL */
};

/* Runs until a signal ends it. Returns false with `err` if it cannot start. */
bool service_run(const struct settings *settings, const struct service_options *options,
		 struct error *err);
