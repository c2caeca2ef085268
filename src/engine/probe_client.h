/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The process that makes one attempt of a probe with a login, or with another protocol than HTTP.
 * It is holter itself. Like a Nagios plugin, it prints one line and exits with its verdict. It
 * reads the login file, so the password is in no other process. */

#pragma once

#include "base/io/request.h"

struct arena;
struct cluster_settings;
struct probe_settings;

/* The only argument of that process. The rest is in its environment, which no search of the
 * process list finds. */
#define PROBE_CLIENT_OPTION "--probe-client"

/* The first four are those of Nagios. Only holter's own client has the others. */
enum probe_client_status {
	PROBE_CLIENT_OK,
	PROBE_CLIENT_WARNING,
	PROBE_CLIENT_CRITICAL,
	PROBE_CLIENT_UNKNOWN,
	PROBE_CLIENT_TIMED_OUT,
	PROBE_CLIENT_REFUSED,
	PROBE_CLIENT_UNREACHED,
};

/* The request that starts this process, or the probe's own command. */
struct request probe_client_request(const struct cluster_settings *cluster,
				    const struct probe_settings *probe, struct arena *arena);

/* Returns the exit status. */
enum probe_client_status probe_client_main(void);
