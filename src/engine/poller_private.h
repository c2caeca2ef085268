/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the files behind poller.h share. Each calls only those above it here. */

#pragma once

#include "base/io/timer.h"
#include "engine/fetch.h"
#include "engine/hosts.h"
#include "engine/poller_options.h"
#include "engine/timing.h"

struct poller {
	struct poller_options options;
	struct source source;
	struct fetch_status status;
	int64_t ahead_ms; /* the poller_wall_ahead_ms() that the times in `status` are based on */
	struct section *section;
	struct section *beside; /* see poller_beside() */
	struct section
		*reported; /* status from a helper that no answer has confirmed yet, or NULL */
	bool answered;
	/* See poller_set_passive(). An ending state lasts until the next poll has a result. */
	enum { PASSIVE_NO, PASSIVE_YES, PASSIVE_ENDING } passive;
	bool is_unused;
	bool was_disconnected; /* at the last failure, there was no connection to its host */

	/* If a source refuses this user, it is asked with sudo, and always so if that works. */
	bool by_sudo; /* sudo is being tried */
	int64_t sudo_ms; /* when it was last tried; monotonic; 0: never */
	char refusal[sizeof(((struct fetch_status *)NULL)->reason)];
	enum fetch_failure refusal_kind;
	enum fetch_failure sudo_failure; /* of the last attempt with sudo */
	enum barrier barrier; /* of its host, at the last failure */
	enum fetch_failure round_failure; /* of the hosts that have failed in this round */

	/* When to try a silent watcher again, in place of the host's tools; monotonic; 0: never. */
	int64_t watcher_retry_ms;
	bool has_watcher_worked; /* before it fell silent */

	struct hosts hosts;
	enum { SKIP_UNUSED, SKIP_DUE, SKIP_DONE } skip; /* see poller_skips_host() */
	unsigned repeats; /* polls in a row that poller_must_repeat() has discarded */
	struct timing timing;
	struct timer timer;

	struct fetch *fetch; /* the reading that is under way, or NULL */
};

/* poller_age.c */

/* Returns how far the wall clock is ahead of the monotonic clock. */
int64_t poller_wall_ahead_ms(void);

/* Returns when the data of a section was taken, or CLOCK_UNKNOWN. */
int64_t poller_taken_ms(const struct section *section, int64_t now_wall_ms);

/* The age at which data is stale: three intervals, or three heartbeats of a helper. */
int64_t poller_stale_ms(const struct poller *poller);

bool poller_is_late(const struct poller *poller, int64_t now_wall_ms);

/* Corrects the status for a clock step that nothing has reported yet. Returns the time to measure
 * its age from: `now_wall_ms`, or after a step the current time. */
int64_t poller_follow_clock(struct poller *poller, int64_t now_wall_ms);

/* A source is to blame for missing a limit only if it has had the request for a good part of it.
 * Returns whether that verdict has changed. */
bool poller_judge_delay(struct poller *poller, int64_t waited_ms, int64_t limit_ms);

int64_t poller_timeout_ms(const struct poller *poller);

/* poller_sudo.c */

/* Tries sudo, whose rules may allow more than the rights of this user. Only now and then, because sudo logs each
 * attempt. */
bool poller_try_sudo(struct poller *poller, const struct fetch_end *end);

/* A sudo password goes only to a host that the gate has verified. An HAProxy's host need not belong
 * to the cluster, so it passes the gate only if nothing works without the password. */
bool poller_try_password(struct poller *poller);

/* Until sudo is tried again, a default in sudoers stays the reason for each refusal. */
enum fetch_failure poller_blame_sudo(const struct poller *poller, enum fetch_failure failure);

/* poller_result.c */

void poller_set_reason(struct poller *poller, const char *reason);

/* Forgets statistics that will not be updated. */
void poller_drop_stats(struct poller *poller);

/* Reports that the last attempt failed. Older data stays. */
void poller_fail(struct poller *poller, const char *reason, enum fetch_failure failure);

/* Returns the answer to the last full reading, or NULL. */
struct section *poller_last_full(const struct poller *poller);

void poller_drop_reported(struct poller *poller);

/* Whether a section has caught its daemon between two steps that belong together. */
bool poller_is_torn(const struct poller *poller, const struct section *section);

void poller_on_section(void *user, struct section *section);

/* Shows a helper's status. False if it does not fit the last answer. */
bool poller_show_reported(struct poller *poller, struct section *reported);

void poller_on_beside(void *user, struct section *section);

/* The last reading is still valid. */
void poller_on_unchanged(void *user);

void poller_on_unreadable(void *user, const char *reason, enum fetch_failure failure);

/* poller_cycle.c */

/* Finds out whether there are quick readings of the source, which ask for less. A single reading is always a full one. */
void poller_find_quick(struct poller *poller);

/* Schedules the next attempt. Each failure that ends a poll needs it, or there is no next one. */
void poller_arm_retry(struct poller *poller);

/* Called when another host is asked. Its Pacemaker may be another one, so the first reading is a full one. */
void poller_host_changed(struct poller *poller);

/* Handles a failed attempt. The next host is asked at once, and the reading has failed when all were asked. */
void poller_attempt_failed(struct poller *poller, const char *reason, enum fetch_failure failure);

void poller_begin_full(struct poller *poller);

void poller_drop_fetch(struct poller *poller);
