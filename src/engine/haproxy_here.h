/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the HAProxys of this host, and the stats socket of each. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;

struct haproxy_here {
	const char *spec; /* our SPEC for its socket; NULL: it has none that can be asked */
	const char *what; /* the address or file that this is about */
	const char *failure; /* the error if it cannot be asked; without a spec with the reason */
	bool denied; /* the failure is that this user cannot read the file */
};

/* Finds those of a configuration file (NULL or absent: none) and of the processes below `proc`. Takes one socket of each
 * HAProxy, since all would give the same answers: the first with most rights among those that we may open. With several
 * processes (nbproc), takes one of each. Returns their number, with the array in `arena`. The same socket may occur twice. */
size_t haproxy_find_here(const char *file, const char *proc, struct arena *arena,
			 struct haproxy_here **out);
