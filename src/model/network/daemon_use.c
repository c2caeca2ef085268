/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a daemon is meant to run on a host, or is only installed there. */

#include "model/network/daemon_use.h"

#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

static bool daemon_use_matches(const char *pattern)
{
	glob_t found;
	const bool matches = glob(pattern, GLOB_BRACE, NULL, &found) == 0;
	globfree(&found);
	return matches;
}

bool daemon_use_is_expected(const char *name, bool has_sample)
{
	char pattern[PATH_MAX];
	snprintf(pattern, sizeof(pattern), "/run/{,%s/}%s.pid", name, name);
	if (daemon_use_matches(pattern))
		return true;
	/* Debian's packages enable their units even where no systemd will start them. */
	if (access("/run/systemd/system", F_OK) == -1)
		return !has_sample;
	snprintf(pattern, sizeof(pattern), "/{etc,run}/systemd/system/*.wants/%s{,@*}.service",
		 name);
	return daemon_use_matches(pattern);
}
