/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which of a source's hosts is asked: the first that answers, tried in turn. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "collectors/source.h"
#include "model/snapshot.h"

struct hosts {
	size_t at; /* the one that is asked */
	size_t failed; /* in this round */
	size_t stopped; /* of those: their daemon is not running */
	int64_t since_mono_ms; /* when it was turned to */
	char reasons[sizeof(
		((struct fetch_status *)NULL)->reason)]; /* of those that failed in this round */
};

/* Asks the host of this number from here on. Times are of the monotonic clock. */
void hosts_use(struct hosts *hosts, struct source *source, size_t at, int64_t now_mono_ms);

/* It has failed. True where another one is to be asked at once, which the source then names; false where all
 * have been asked: the first is then the first again. `*reason` becomes that of the whole round. */
bool hosts_failed(struct hosts *hosts, struct source *source, enum fetch_failure failure,
		  const char **reason, int64_t now_mono_ms);

/* The host to go back to: the first of those before the one that is asked that `is_up`, once that one has been asked
 * for a minute; else the one that is asked. */
size_t hosts_earlier(const struct hosts *hosts, const struct source *source,
		     bool (*is_up)(void *user, const char *host), void *user, int64_t now_mono_ms);

/* Begins a new round: one has answered, or all have failed. */
void hosts_begin_round(struct hosts *hosts);
