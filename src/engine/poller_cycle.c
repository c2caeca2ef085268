/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Begins each poll, and decides at its end when, where and how the next one is made. */

#include <stdio.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/log.h"
#include "collectors/collector.h"
#include "engine/poller.h"
#include "engine/poller_private.h"

/* Repeated readings leave the cluster's own processes the first turn. */
#define NICE 5
/* Reloads can follow each other closely. */
#define REPEATS_MAX 2

/* The daemon may have been silent, and not its watcher, which reports more than the tools do. */
#define WATCHER_RETRY_MS 60000

static void poller_begin_due(void *user);

void poller_find_quick(struct poller *poller)
{
	const struct collector *collector = collector_for(poller->source.section);
	poller->timing.has_quick =
		!poller->options.once && !document_hook_is_active(&poller->options.tap) &&
		collector->has_quick != NULL && collector->has_quick(&poller->source);
}

static void poller_arm(struct poller *poller, int64_t delay_ms)
{
	if (!poller->options.once && !timer_runs(&poller->timer))
		timer_start(poller->options.io, &poller->timer, delay_ms, poller_begin_due, poller);
}

/* Schedules the next reading after a successful one. */
static void poller_arm_next(struct poller *poller)
{
	int64_t now = clock_mono_ms();
	int64_t wait = timing_wait_ms(&poller->timing, poller->status.took_ms, now);
	if (!poller->timing.watched && poller->source.made_ms <= 0)
		poller->status.interval_ms = wait;
	poller_arm(poller, poller->timing.ended_ms + wait - now);
}

void poller_arm_retry(struct poller *poller)
{
	int64_t now = clock_mono_ms();
	int64_t last = MAX(poller->timing.ended_ms, poller->status.tried_mono_ms);
	/* A service counts as down until its HAProxy responds again, so there is no backoff for one that has hung or stopped. */
	const bool is_awaited = poller->source.section == SECTION_HAPROXY &&
				poller->status.confirmed_ms != CLOCK_UNKNOWN &&
				(poller->status.failure == FAILURE_LATE ||
				 poller->status.failure == FAILURE_NO_LISTENER);
	int64_t wait =
		timing_retry_ms(&poller->timing, is_awaited ? 1 : poller->status.failures, now);
	poller_arm(poller, last + wait - now);
}

/* Reads a change, or all that a quick reading has left out: at once, but never so often that most of the time is spent reading. */
static void poller_read_when_due(struct poller *poller)
{
	int64_t wait = timing_nudge_ms(&poller->timing, poller->status.took_ms, clock_mono_ms());
	timer_stop(&poller->timer);
	if (wait > 0)
		poller_arm(poller, wait);
	else
		poller_begin_due(poller);
}

void poller_host_changed(struct poller *poller)
{
	poller_find_quick(poller);
	poller->timing.elsewhere = true;
}

/* A fault of this host says nothing about the source's host or sudo, so the same attempt is
 * repeated, and without a backoff. */
static void poller_fail_here(struct poller *poller, const char *reason)
{
	poller->status.failures = 0;
	poller_fail(poller, reason, FAILURE_OWN_HOST);
	hosts_begin_round(&poller->hosts);
	poller_arm_retry(poller);
}

void poller_attempt_failed(struct poller *poller, const char *reason, enum fetch_failure failure)
{
	if (failure == FAILURE_OWN_HOST) {
		poller_fail_here(poller, reason);
		return;
	}
	/* A dead socket says nothing about forwarding, but it does show that sudo has worked. */
	if (poller->by_sudo && poller->refusal_kind == FAILURE_SSH &&
	    failure == FAILURE_NO_LISTENER)
		poller->sudo_ms = 0;
	else if (poller->source.section == SECTION_HAPROXY &&
		 (failure == FAILURE_NO_LISTENER || failure == FAILURE_LATE))
		poller->by_sudo = false;
	/* The daemon is stopped on this host, and the next one needs sudo too. */
	if (poller->by_sudo && !snapshot_is_denial(failure) && poller->source.host_count > 1)
		poller->sudo_ms = 0;
	if (poller->by_sudo) {
		poller->sudo_failure = failure;
		/* The error without sudo is more helpful. */
		reason = poller->refusal;
		if (failure != FAILURE_DENIED)
			failure = poller->refusal_kind;
		poller->source.sudo = false;
		poller->by_sudo = false;
	}
	failure = poller_blame_sudo(poller, failure);
	/* A host that denies access or has a stopped daemon is up, whatever the others do. */
	const bool is_settled =
		snapshot_is_denial(poller->round_failure) ||
		(snapshot_may_be_stopped(poller->round_failure) && !snapshot_is_denial(failure));
	if (poller->hosts.failed == 0 || !is_settled)
		poller->round_failure = failure;
	bool another =
		hosts_failed(&poller->hosts, &poller->source, failure, &reason, clock_mono_ms());
	if (poller->source.host_count > 1)
		poller_host_changed(poller);
	if (another) {
		poller_begin_full(poller);
		return;
	}
	poller_fail(poller, reason, poller->round_failure);
	hosts_begin_round(&poller->hosts);
	poller_arm_retry(poller);
}

/* A node that has just booted says that the whole cluster is starting. Later polls correct that, but a single reading has to ask another
 * host. It comes back to this one if all others fail. */
static bool poller_skips_host(const struct poller *poller, const struct section *section)
{
	return poller->options.once && poller->skip == SKIP_UNUSED &&
	       poller->source.host_count > 1 && section->kind == SECTION_PACEMAKER &&
	       pcmk_is_starting(section->data.pacemaker);
}

static void poller_skip_host(struct poller *poller)
{
	poller->skip = SKIP_DONE;
	section_unref(poller->beside);
	poller->beside = NULL;
	hosts_begin_round(&poller->hosts);
	hosts_use(&poller->hosts, &poller->source,
		  (poller->hosts.at + 1) % poller->source.host_count, clock_mono_ms());
	poller_host_changed(poller);
	poller_begin_full(poller);
}

static bool poller_must_repeat(const struct poller *poller, const struct section *section)
{
	if (poller->source.kind == SOURCE_FILE || poller->repeats == REPEATS_MAX)
		return false;
	/* Its data is old, and the stall would pass for the cost of a poll. */
	if (!poller->options.once && fetch_is_overdue(poller->fetch))
		return true;
	return poller_is_torn(poller, section);
}

/* After a refusal, poller_on_ended() polls again. */
static bool poller_accepts(void *user, const struct section *section)
{
	struct poller *poller = user;
	if (poller_skips_host(poller, section)) {
		poller->skip = SKIP_DUE;
		return false;
	}
	poller->repeats = poller_must_repeat(poller, section) ? poller->repeats + 1 : 0;
	return poller->repeats == 0;
}

void poller_report(struct poller *poller, struct section *reported)
{
	if (reported != NULL && poller_is_torn(poller, reported)) {
		section_unref(reported);
		reported = NULL;
	}
	bool shown = reported != NULL && poller_show_reported(poller, reported);
	/* A recording contains only the source's own answers. */
	poller->timing.confirms = shown && !document_hook_is_active(&poller->options.tap);
	/* If the status is shown, the reading of the change can wait. */
	if (poller->timing.nudged && poller->fetch == NULL && poller->status.failures == 0)
		poller_read_when_due(poller);
}

/* Begins a full reading instead, from another host if there is one. */
static void poller_quick_failed(struct poller *poller, const struct fetch_end *end)
{
	bool refused = end->next_dialect >= 0;
	log_info("%s: the quick poll failed: %s", poller->source.name, end->reason);
	poller->timing.quick_failures++;
	poller->timing.has_quick = poller->timing.has_quick && !refused;
	if (!refused && poller->source.host_count > 1)
		poller_attempt_failed(poller, end->reason, end->failure);
	else
		poller_begin_full(poller);
}

static void poller_on_ended(void *user, const struct fetch_end *end)
{
	struct poller *poller = user;
	bool quick = poller->source.quick;
	poller->fetch = NULL;
	poller->source.quick = false;
	poller->timing.ended_ms = clock_mono_ms();
	bool owes = poller->timing.owes_whole && poller->timing.watched && !poller->timing.untold;
	bool due = poller->timing.nudged || owes;
	if (poller->skip == SKIP_DUE) {
		poller_skip_host(poller);
	} else if (quick && end->reason != NULL) {
		poller_quick_failed(poller, end);
	} else if (end->reason == NULL &&
		   (poller->repeats > 0 || timing_is_whole_wanted(&poller->timing))) {
		poller_begin_full(poller);
	} else if (end->reason == NULL && due) {
		poller_read_when_due(poller);
	} else if (end->reason == NULL) {
		poller_arm_next(poller);
	} else if (end->next_dialect >= 0) {
		/* this dialect is used from now on */
		log_info("%s: querying in dialect %d", poller->source.name, end->next_dialect);
		poller->source.dialect = end->next_dialect;
		if (end->is_silent) {
			poller->watcher_retry_ms = clock_mono_ms() + WATCHER_RETRY_MS;
			poller->has_watcher_worked = end->had_output;
			snprintf(poller->status.polled, sizeof(poller->status.polled), "%s",
				 end->reason);
		}
		poller_find_quick(poller);
		poller_begin_full(poller);
	} else if (poller_try_sudo(poller, end) || poller_try_password(poller)) {
		poller_begin_full(poller);
	} else {
		/* A full reading fails, too, so the earlier failures were not those of quick readings. */
		poller->timing.quick_failures = 0;
		poller->repeats = 0;
		/* A closed directory has hidden that the socket is missing, so sudo has worked. */
		if (end->lacks_socket && poller->refusal_kind == FAILURE_DENIED)
			poller->by_sudo = false;
		poller_judge_delay(poller, end->waited_ms, poller_timeout_ms(poller));
		poller_attempt_failed(poller, end->reason, end->failure);
	}
}

static void poller_begin(struct poller *poller, bool quick)
{
	static const struct fetch_callbacks callbacks = {
		.accepts = poller_accepts,
		.section = poller_on_section,
		.beside = poller_on_beside,
		.still = poller_on_unchanged,
		.unreadable = poller_on_unreadable,
		.ended = poller_on_ended,
	};
	struct error err;
	if (poller->fetch != NULL || poller->source.kind == SOURCE_OFF)
		return;
	if (poller->watcher_retry_ms != 0 && clock_mono_ms() >= poller->watcher_retry_ms) {
		poller->watcher_retry_ms = 0;
		poller->status.polled[0] = '\0';
		poller->source.dialect = 0;
	}
	poller->source.quick = quick;
	poller->timing.whole_wanted = false;
	poller->timing.nudged = false;
	poller->timing.nudges = 0;
	poller->timing.connected = poller->source.kind == SOURCE_SSH &&
				   !io_host_is_up(poller->options.io, poller->source.host);
	poller->status.tried_mono_ms = clock_mono_ms();
	const bool is_repeated = !poller->options.once && poller->status.state != FETCH_NEVER;
	poller->fetch =
		fetch_begin(poller->options.io, &poller->source, poller_timeout_ms(poller),
			    is_repeated ? NICE : 0, &poller->options.tap, &callbacks, poller, &err);
	poller->status.pushed = fetch_is_stream(poller->fetch);
	if (poller->fetch == NULL && quick) {
		poller_begin_full(poller);
	} else if (poller->fetch == NULL) {
		poller_attempt_failed(poller, err.text, FAILURE_OTHER);
	}
}

void poller_begin_full(struct poller *poller)
{
	poller_begin(poller, false);
}

/* Begins a reading for a timer or a change, not for a person: a quick one if possible. After a failure it is a full
 * one, since older data must not complete it. */
static void poller_begin_due(void *user)
{
	struct poller *poller = user;
	bool fails = poller->status.state == FETCH_FAILED || poller_last_full(poller) == NULL;
	poller_begin(poller, !fails && timing_is_quick(&poller->timing, clock_mono_ms()));
}

void poller_read(struct poller *poller)
{
	timer_stop(&poller->timer);
	poller->timing.whole_wanted = poller->fetch != NULL;
	poller_begin_full(poller);
}

void poller_read_anew(struct poller *poller)
{
	poller->answered = false;
	poller_read(poller);
}

void poller_read_again(struct poller *poller)
{
	int64_t rested_ms = clock_mono_ms() - poller->timing.ended_ms;
	if (poller->fetch != NULL || rested_ms < poller->timing.cost * poller->status.took_ms)
		return;
	timer_stop(&poller->timer);
	poller_begin_full(poller);
}

void poller_nudge(struct poller *poller)
{
	bool known = poller->timing.nudged;
	poller->timing.nudged = true;
	poller->timing.nudges++;
	poller->timing.nudged_ms = clock_mono_ms();
	/* After a failure, the next attempt is at its time, however much changes. */
	if (!known && poller->fetch == NULL && poller->status.failures == 0)
		poller_read_when_due(poller);
}

void poller_confirm(struct poller *poller)
{
	if (poller->fetch == NULL && !poller->timing.nudged)
		poller_on_unchanged(poller);
}

void poller_stop_polling(struct poller *poller)
{
	poller->timing.watched = true;
	poller->status.polled[0] = '\0';
	poller->status.interval_ms = COLLECTOR_HEARTBEAT_MS;
}

/* Reschedules the next reading for the new interval. */
static void poller_reschedule(struct poller *poller)
{
	if (poller->timing.brisk_ms == 0 || !timer_runs(&poller->timer))
		return;
	timer_stop(&poller->timer);
	if (poller->status.failures > 0)
		poller_arm_retry(poller);
	else
		poller_arm_next(poller);
}

void poller_set_looked_at(struct poller *poller, bool looked_at)
{
	if (poller->timing.looked_at == looked_at)
		return;
	poller->timing.looked_at = looked_at;
	poller_reschedule(poller);
}

bool poller_is_looked_at(const struct poller *poller)
{
	return poller->timing.looked_at;
}

void poller_expect_changes(struct poller *poller)
{
	poller->timing.stirred_ms = clock_mono_ms();
	poller_reschedule(poller);
}

void poller_start_polling(struct poller *poller, const char *reason)
{
	bool was = poller->timing.watched;
	poller->timing.watched = false;
	poller->timing.confirms = false;
	poller_drop_reported(poller);
	poller->status.interval_ms = poller->timing.interval_ms;
	snprintf(poller->status.polled, sizeof(poller->status.polled), "%s", reason);
	if (was)
		poller_read(poller);
	poller->options.changed(poller->options.user);
}

void poller_drop_fetch(struct poller *poller)
{
	fetch_cancel(poller->fetch);
	poller->fetch = NULL;
}
