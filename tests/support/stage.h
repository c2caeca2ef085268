/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A demo on a clock of its own, for the tests that follow its story: what it said, and what the collectors make of its
 * sources. Each function fails the test where what it needs is not there. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/error.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"

#define STAGE_START_MS  INT64_C(1795563809000) /* when the clock of each demo begins */
#define STAGE_INSTANCES 24 /* of resources in the demo's CIB */
#define STAGE_ADDRESSES 6
#define STAGE_NODES     12 /* with the guest nodes of three bundles */

struct demo;
struct engine;
struct hap_row;
struct io_run;
struct source;

struct stage {
	struct io_run *run;
	struct demo *demo;
	int64_t now_ms;
	bool started;
	struct error error;
	struct bytes said; /* a line for each: severity|subject|text */
	size_t changes;
	size_t changes_watched; /* that an engine was told of */
	bool settled; /* of the sandbox, where the test itself asked */
	unsigned actions;
};

/* What of a status is counted. */
struct tally {
	size_t running, promoted_galera, promoted_redis, addresses, left_over;
};

/* Whether the tools for a demo are installed; if not, prints that. */
bool stage_is_possible(void);

/* For cmocka: a stage with a demo that has not started; it fails where a test leaves anything in
 * the directory. */
int stage_set_up(void **state);
int stage_tear_down(void **state);

/* A new demo of this seed, in place of one that was freed. */
void stage_open(struct stage *stage, uint64_t seed);
void stage_begin(struct stage *stage); /* starts it */
void stage_start(struct stage *stage); /* starts it and waits until it has started */

/* A started demo of this seed in place of the current one, with the fake clock at its time. */
void stage_restart(struct stage *stage, uint64_t seed);

/* Lets a second pass for the demo and for an engine that reads it. */
void stage_watch_second(struct stage *stage, struct engine *engine);

void stage_wait(struct stage *stage); /* until no step is under way */
void stage_pass(struct stage *stage, int seconds); /* lets time go by */
void stage_event(struct stage *stage); /* the next event, up to its end */

const struct pacemaker *stage_status(const struct stage *stage);
struct section *stage_haproxy(const struct stage *stage); /* a running one; the caller's */
struct tally stage_count(const struct pacemaker *status);
bool stage_is_failing(const struct hap_row *row); /* a DOWN server, but no Redis replica */
size_t stage_servers_down(const struct stage *stage); /* each backend is asserted to be up */
bool stage_corosync_says(const struct stage *stage, const char *words);

/* Members, and links that are connected, as seen from the first member. */
void stage_assert_membership(const struct stage *stage, size_t members, size_t links);
void stage_assert_well(const struct stage *stage); /* nothing is wrong in any layer */

void stage_read_path(const struct source *source, struct bytes *out);
size_t stage_entries(const char *path); /* in a directory */
