/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares a failing daemon with its baseline, which is its traits from when it worked, and with
 * its healthy peers. Pure. */

#pragma once

#include <stdbool.h>

#include "base/vec.h"
#include "model/trait.h"

struct trait_daemon;

#define DAEMON_DIFF_PEERS_MAX 4
#define DAEMON_DIFF_SHOWN_MAX 3

struct daemon_diff {
	const char *host;
	const char *daemon;
	const struct traits *now; /* or NULL, as the next one */
	const struct traits *baseline;
	const struct traits *peers[DAEMON_DIFF_PEERS_MAX];
	size_t peer_count;
	const struct trait_daemon *report; /* that `now` is from, or NULL */
	int64_t lag_ms; /* the most from its last successful check to the onset; 0: unknown */
	bool responds; /* so its clients accept its certificate */
	bool has_own_port; /* HAProxy expects it on another port than a peer */
};

/* Appends struct difference, with borrowed strings. Without a baseline, the file that was modified
 * last counts, too, if that was shortly before the fault. A change that did not lead to the fault
 * is reduced to its time, like that file. */
void daemon_diff_find(const struct daemon_diff *diff, struct vec *out);

/* Keeps the most telling differences, each once. A daemon has worked in spite of what only
 * distinguishes it from its peers, so that is dropped if anything has changed. */
void daemon_diff_select(struct vec *differences);

/* The next baseline, from a working daemon's traits. `last` may be NULL. Returns whether it differs
 * by more than ordinary drift. */
bool daemon_diff_renew_baseline(const struct traits *last, const struct traits *now,
				struct arena *arena, struct traits *out);
