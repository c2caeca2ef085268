/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds out what each listening daemon of this host connects to, by TCP or a UNIX socket. */

#pragma once

#include "base/map.h"
#include "base/vec.h"
#include "model/network/facts.h"

/* Zero-initialize it. */
struct calls {
	struct vec items; /* struct network_call */
	struct arena *arena; /* of those, and of `facilities` */
	struct map facilities; /* paths, see unix_sockets_is_facility() */
	struct calls_index *index; /* the listeners at the last sample */
	bool is_cut; /* a search since the last sample has run out of time */
	bool has_new_socket; /* a UNIX socket has been followed since then */
	int64_t eager_ms; /* monotonic: when it last had new daemons to learn about */
	int64_t glance_ms; /* monotonic: when the next glance is due; 0: never */
};

/* Takes "FROM,TO,DAY", a call that was seen earlier. False if it is invalid. */
bool calls_recall(struct calls *calls, const char *text);

/* Adds the present calls, or renews their day. `facts` must have the proxies. */
void calls_sample(struct calls *calls, const struct network_facts *facts);

/* A connection for one request lasts milliseconds, so samples rarely catch it. This looks for new
 * ones in between, if that is due: often at first, and then with ever less of the CPU. */
void calls_glance(struct calls *calls);
