/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads what a log line names. HAProxy and Pacemaker log about many subjects, by the cluster's
 * names. Any other daemon logs about itself, and a name such as "db" in its line is just a word, or
 * something that it needs. Pure. */

#pragma once

#include "model/problem.h"

struct cluster;

struct mention {
	const char *source; /* a file, unit, program or container */
	const char *host; /* or NULL */
	const char *text;
};

/* Whether a line is about another backend, server, resource or node than the problem. */
bool mentions_is_of_other(const struct cluster *cluster, const struct problem *problem,
			  const struct mention *line, struct arena *scratch);
