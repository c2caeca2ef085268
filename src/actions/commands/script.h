/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps that were done, as lines of a shell script: what a person would type for the same. */

#pragma once

#include "actions/commands/plan.h"
#include "base/bytes.h"

/* Where a step's words go. */
struct script_target {
	const char *host; /* over ssh; NULL: they are typed there */
	const char *
		socket; /* a SOCKET step's: "unix:/run/haproxy.sock", "tcp:10.0.0.1:9999"; NULL: not known */
};

/* Appends what a step does as a comment, and then its command line, each word quoted for a POSIX shell where it must be.
 * A wait for Pacemaker is one for its rest (crm_resource --wait); what has no command (a wait for sessions, something
 * that was let happen to a copy) is a comment. Values of secrets are hidden. */
void script_add(struct bytes *out, const struct step *step, const struct script_target *target);
