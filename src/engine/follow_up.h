/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follow-up questions: asked in addition to the sources, when their answers give a reason. The engine informs all kinds
 * in the same way; each decides itself when to ask. */

#pragma once

#include <stdbool.h>

#include "base/io/timer.h"
#include "collectors/source.h"
#include "engine/poller.h"
#include "model/snapshot.h"

struct cluster;

/* One kind of follow-up question. All functions but `free` may be NULL. `asked` is the kind's own data. */
struct follow_up_kind {
	void (*start)(void *asked); /* the first reading begins */
	void (*publish)(void *asked,
			struct snapshot *snapshot); /* adds the newest answers to the snapshot */
	void (*follow)(void *asked,
		       const struct snapshot *snapshot); /* called for each new snapshot */
	void (*joined)(void *asked,
		       const struct cluster *cluster); /* called for each newly joined cluster */
	/* Called each second. `cluster` is the last joined one, or NULL. True if there is something new to publish. */
	bool (*tick)(void *asked, const struct cluster *cluster);
	void (*refresh)(void *asked); /* reads everything again */
	void (*clock_set)(void *asked); /* the wall clock was set, which makes no data older */
	/* Whether a single reading still waits for an answer; `snapshot` is the newest. */
	bool (*is_awaited)(const void *asked, const struct snapshot *snapshot);
	void (*give_up)(void *asked, const char *reason); /* the time for awaited answers is over */
	void (*free)(void *asked); /* calls no callback */
};

/* Returns the options for pollers that ask only on request. */
struct poller_options follow_up_options(const struct poller_options *options,
					void (*changed)(void *user), void *user);

/* Runs pollers whose answers decide the next question. */
struct asker {
	struct poller_options polling; /* options of these pollers */
	struct timer timer;
	void (*go_on)(void *asked); /* called after each answer, and after follow_up_wait() */
	void *asked;
	void (*changed)(void *user); /* there is something new to publish */
	void *user;
};

/* The asker must stay where it is until its timer is stopped. */
void follow_up_init(struct asker *asker, const struct poller_options *options,
		    void (*go_on)(void *asked), void *asked);

/* Calls `go_on` after this time. */
void follow_up_wait(struct asker *asker, int64_t delay_ms);

/* Whether the collector can ask this source at all; else false with `err`. */
bool follow_up_can_ask(const struct source *source, struct error *err);
