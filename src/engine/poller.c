/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/poller.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/io/host_access.h"
#include "base/io/timer.h"
#include "base/io/tty_prompt.h"
#include "base/log.h"
#include "base/mem.h"
#include "engine/fetch.h"
#include "engine/hosts.h"
#include "engine/timing.h"
#include "model/haproxy.h"
#include "model/sight.h"

struct poller {
	struct poller_options options;
	struct source source;
	struct fetch_status status;
	int64_t ahead_ms; /* poller_wall_ahead_ms() when the status was last confirmed */
	struct section *section;
	struct section *beside; /* see poller_beside() */
	struct section
		*reported; /* status from a helper that no answer has confirmed yet, or NULL */
	int64_t nudged_mono_ms; /* when a change was last reported */
	bool answered;
	/* See poller_set_passive(). An ending state lasts until the next poll has a result. */
	enum { PASSIVE_NO, PASSIVE_YES, PASSIVE_ENDING } passive;
	bool was_disconnected; /* at the last failure, there was no connection to its host */

	/* If a source refuses this user, it is asked with sudo, and always so if that works. */
	bool by_sudo; /* sudo is being tried */
	int64_t sudo_ms; /* when it was last tried; monotonic; 0: never */
	char refusal[sizeof(((struct fetch_status *)NULL)->reason)];
	enum fetch_failure refusal_kind;
	enum fetch_failure sudo_failure; /* of the last attempt with sudo */
	enum fetch_failure round_failure; /* of the hosts that have failed in this round */

	struct hosts hosts;
	enum { SKIP_UNUSED, SKIP_DUE, SKIP_DONE } skip; /* see poller_skips_host() */
	unsigned repeats; /* polls in a row that poller_must_repeat() has discarded */
	struct timing timing;
	struct timer timer;

	struct fetch *fetch; /* the reading that is under way, or NULL */
};

/* Time until sudo is tried again. */
#define SUDO_AGAIN_MS ((int64_t)600000)

/* Never more than half of the time is spent reading. */
#define COST 2
/* HAProxy lists at least so many rows per millisecond of CPU time; 2.6 lists about 100. */
#define ROWS_PER_MS 50
/* Repeated readings leave the cluster's own processes the first turn. */
#define NICE 5
/* Reloads can follow each other closely. */
#define REPEATS_MAX 2

static void poller_begin_full(struct poller *poller);
static void poller_begin_due(void *user);

#define TIMEOUT_LEAST_MS 10000
#define TIMEOUT_MOST_MS  120000
#define SINGLE_LATE_MS   ((int64_t)900000)
/* Smaller differences between the clocks are drift, and not a clock that was set. */
#define SHIFT_LEAST_MS 1000
/* Time zones range from UTC-12 to UTC+14: a local time that is older than both together is in the past in any zone. */
#define ZONES_MS ((int64_t)26 * 3600 * 1000)

/* Returns how far the wall clock is ahead of the monotonic clock. */
static int64_t poller_wall_ahead_ms(void)
{
	return clock_wall_ms() - clock_mono_ms();
}

/* Returns when the data of a section was taken, or CLOCK_UNKNOWN. */
static int64_t poller_taken_ms(const struct section *section, int64_t now_wall_ms)
{
	if (section->taken_wall_ms != CLOCK_UNKNOWN || section->zoneless_ms == CLOCK_UNKNOWN)
		return section->taken_wall_ms;
	return now_wall_ms - section->zoneless_ms > ZONES_MS ? section->zoneless_ms : CLOCK_UNKNOWN;
}

/* Returns the expected length of the next reading: that of the last one, or of the last full one if it took longer. */
static int64_t poller_slowest_ms(const struct poller *poller)
{
	return MAX(poller->status.took_ms, poller->timing.whole_took_ms);
}

/* The age at which data is stale: three intervals, or three heartbeats of a helper. */
static int64_t poller_stale_ms(const struct poller *poller)
{
	/* A single reading has no interval, and may read a file that is written every few minutes. */
	if (poller->options.once)
		return SINGLE_LATE_MS;
	int64_t interval = fetch_is_stream(poller->fetch) ? COLLECTOR_HEARTBEAT_MS
							  : poller->status.interval_ms;
	return timing_stale_ms(&poller->timing, poller_slowest_ms(poller), interval);
}

static bool poller_is_late(const struct poller *poller, int64_t now_wall_ms)
{
	/* A document of a past is valid until the next one. */
	return poller->source.made_ms <= 0 &&
	       fetch_age_ms(&poller->status, now_wall_ms) > poller_stale_ms(poller);
}

/* A source is to blame for missing a limit only if it has had the request for a good part of it.
 * Returns whether that verdict has changed. */
static bool poller_judge_delay(struct poller *poller, int64_t waited_ms, int64_t limit_ms)
{
	const bool was_ours = poller->status.is_delay_ours;
	poller->status.is_delay_ours = waited_ms < limit_ms * 2 / 5;
	return poller->status.is_delay_ours != was_ours;
}

static int64_t poller_timeout_ms(const struct poller *poller)
{
	if (poller->options.timeout_ms >= 0)
		return poller->options.timeout_ms;
	int64_t least = collector_for(poller->source.section)->timeout_ms;
	int64_t timeout = poller_slowest_ms(poller) * 4;
	least = MAX(least, TIMEOUT_LEAST_MS);
	timeout = MAX(timeout, least);
	return MIN(timeout, TIMEOUT_MOST_MS);
}

static void poller_shift(int64_t *time_ms, int64_t by_ms)
{
	if (*time_ms != CLOCK_UNKNOWN)
		*time_ms += by_ms;
}

void poller_clock_set(struct poller *poller)
{
	int64_t by_ms = poller_wall_ahead_ms() - poller->ahead_ms;
	/* A saved document contains its own time. */
	bool is_own = poller->source.kind == SOURCE_FILE && !poller->source.fresh;
	if (is_own || llabs(by_ms) < SHIFT_LEAST_MS)
		return;
	poller->ahead_ms += by_ms;
	poller_shift(&poller->status.changed_ms, by_ms);
	poller_shift(&poller->status.confirmed_ms, by_ms);
}

static void poller_set_reason(struct poller *poller, const char *reason)
{
	snprintf(poller->status.reason, sizeof(poller->status.reason), "%s", reason);
}

/* Finds out whether there are quick readings of the source, which ask for less. A single reading is always a full one. */
static void poller_find_quick(struct poller *poller)
{
	const struct collector *collector = collector_for(poller->source.section);
	poller->timing.has_quick = !poller->options.once && poller->options.tap.document == NULL &&
				   collector->has_quick != NULL &&
				   collector->has_quick(&poller->source);
}

bool poller_is_single(const struct source *source, const struct poller_options *options)
{
	const struct collector *collector = collector_for(source->section);
	return options->once && collector->has_single != NULL && collector->has_single(source);
}

struct poller *poller_new(const struct discovered *item, const struct poller_options *options)
{
	const struct collector *collector = collector_for(item->source.section);
	struct poller *poller = xcalloc(1, sizeof(*poller));
	poller->options = *options;
	poller->source = item->source;
	poller->source.last = NULL;
	poller->source.exports = options->exports;
	/* An interval that the user has set always applies, but the cost of a reading still limits it. */
	bool chosen = options->interval_ms >= 0;
	poller->timing = (struct timing)TIMING_INIT;
	poller->timing.interval_ms = chosen ? options->interval_ms : collector->interval_ms;
	poller->timing.brisk_ms = chosen ? 0 : collector->brisk_ms;
	poller->timing.cost = collector->cost != 0 ? collector->cost : COST;
	if (item->source.made_ms > 0)
		poller->timing.interval_ms = 0; /* there will be no further document */
	if (poller_is_single(&poller->source, options))
		poller->source.dialect = COLLECTOR_SINGLE;
	poller_find_quick(poller);
	poller->status = (struct fetch_status){
		.changed_ms = CLOCK_UNKNOWN,
		.confirmed_ms = CLOCK_UNKNOWN,
		.tried_mono_ms = CLOCK_UNKNOWN,
		.took_ms = -1,
		.interval_ms = poller->timing.interval_ms,
	};
	if (item->reason != NULL)
		poller_set_reason(poller, item->reason);
	if (item->denied)
		poller->status.failure = FAILURE_DENIED;
	if (item->is_own_fault)
		poller->status.failure = FAILURE_OWN_HOST;
	if (item->expected)
		poller->status.state = FETCH_FAILED;
	else if (item->source.kind == SOURCE_OFF && !item->pending)
		poller->status.state = FETCH_OFF;
	return poller;
}

void poller_free(struct poller *poller)
{
	if (poller == NULL)
		return;
	timer_stop(&poller->timer);
	fetch_cancel(poller->fetch);
	section_unref(poller->section);
	section_unref(poller->reported);
	section_unref(poller->beside);
	free(poller);
}

void poller_expect(struct poller *poller, const struct discovered *found)
{
	bool expected = found != NULL && found->expected;
	enum fetch_state state = expected ? FETCH_FAILED : FETCH_OFF;
	if (poller->source.kind != SOURCE_OFF || poller->status.state == state)
		return;
	poller->status.state = state;
	poller->status.failure = expected && found->denied ? FAILURE_DENIED : FAILURE_OTHER;
	poller_set_reason(poller, expected ? found->reason : "no longer found");
	poller->options.changed(poller->options.user);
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

/* Schedules the next attempt after a failure. */
static void poller_arm_retry(struct poller *poller)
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

/* A single host and a helper's stream have no round of hosts. */
static void poller_count_stopped(struct poller *poller, enum fetch_failure failure)
{
	const bool is_stopped = snapshot_may_be_stopped(failure);
	poller->status.stopped_hosts = is_stopped ? MAX(poller->hosts.stopped, 1) : 0;
	if (poller->status.state != FETCH_FAILED)
		poller->status.stopped_at_once = is_stopped;
}

/* Forgets statistics that will not be updated. */
static void poller_drop_stats(struct poller *poller)
{
	section_unref(poller->section);
	poller->section = NULL;
	poller->source.last = NULL;
	poller->status.changed_ms = CLOCK_UNKNOWN;
	poller->status.confirmed_ms = CLOCK_UNKNOWN;
}

/* Reports that the last attempt failed. Older data stays. */
static void poller_fail(struct poller *poller, const char *reason, enum fetch_failure failure)
{
	const char *absent = poller->source.absent;
	if (absent != NULL && absent[0] != '\0' && failure != FAILURE_OWN_HOST) {
		reason = absent; /* the tool could only report that it found nothing */
		failure = FAILURE_OTHER;
	}
	log_warning("%s: %s", poller->source.name, reason);
	poller->answered = true;
	poller_count_stopped(poller, failure);
	poller->status.state = FETCH_FAILED;
	poller->status.failure = failure;
	poller->status.failures++;
	if (failure == FAILURE_NO_STATS || failure == FAILURE_PAGE_ELSEWHERE) {
		poller->status.state = FETCH_OFF;
		poller_drop_stats(poller);
	}
	if (poller->passive == PASSIVE_ENDING || poller->section != NULL)
		poller->passive = PASSIVE_NO;
	poller->was_disconnected = poller->source.kind == SOURCE_SSH &&
				   !io_host_is_up(poller->options.io, poller->source.host);
	poller_set_reason(poller, reason);
	poller->options.changed(poller->options.user);
}

/* Called when another host is asked. Its Pacemaker may be another one, so the first reading is a full one. */
static void poller_host_changed(struct poller *poller)
{
	poller_find_quick(poller);
	poller->timing.elsewhere = true;
}

/* Whether sshd may have forwarding disabled. The helper reaches the socket without it. */
static bool poller_lacks_forwarding(const struct poller *poller, enum fetch_failure failure)
{
	return failure == FAILURE_SSH && poller->section == NULL &&
	       source_has_socket_file(&poller->source) &&
	       io_host_is_up(poller->options.io, poller->source.host);
}

/* Tries sudo, whose rules may allow more than the rights of this user. Only now and then, because sudo logs each
 * attempt. */
static bool poller_try_sudo(struct poller *poller, const struct fetch_end *end)
{
	int64_t now_ms = clock_mono_ms();
	const enum section_kind section = poller->source.section;
	bool haproxy = section == SECTION_HAPROXY || section == SECTION_SERVER_STATES ||
		       section == SECTION_HAPROXY_TABLES;
	bool possible = haproxy ? poller->source.helper != NULL : source_is_live(&poller->source);
	bool root = poller->source.host == NULL && geteuid() == 0;
	bool refused = end->failure == FAILURE_DENIED || end->failure == FAILURE_MAYBE_DENIED ||
		       (haproxy && poller_lacks_forwarding(poller, end->failure));
	if (!refused || poller->source.sudo || root || !possible ||
	    (poller->sudo_ms > host_access_of(poller->source.host)->sudo.changed_ms &&
	     now_ms - poller->sudo_ms < SUDO_AGAIN_MS))
		return false;
	poller->source.sudo = true;
	poller->by_sudo = true;
	poller->sudo_ms = now_ms;
	snprintf(poller->refusal, sizeof(poller->refusal), "%s", end->reason);
	poller->refusal_kind = end->failure;
	return true;
}

/* A sudo password goes only to a host that the gate has verified. An HAProxy's host need not belong
 * to the cluster, so it passes the gate only if nothing works without the password. */
static bool poller_try_password(struct poller *poller)
{
	struct source *source = &poller->source;
	if (source->section != SECTION_HAPROXY || source->host == NULL || !source->sudo ||
	    source->gate != NULL || !tty_prompt_is_enabled() ||
	    !host_access_of(source->host)->sudo.was_refused)
		return false;
	source->gate = poller->options.gate;
	return source->gate != NULL;
}

/* Until sudo is tried again, a default in sudoers stays the reason for each refusal. */
static enum fetch_failure poller_blame_sudo(const struct poller *poller, enum fetch_failure failure)
{
	const bool is_refused =
		failure == FAILURE_DENIED ||
		(failure == FAILURE_MAYBE_DENIED && poller->source.section == SECTION_HAPROXY);
	return is_refused && snapshot_is_sudo_default(poller->sudo_failure) ? poller->sudo_failure
									    : failure;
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

/* Handles a failed attempt. The next host is asked at once, and the reading has failed when all were asked. */
static void poller_attempt_failed(struct poller *poller, const char *reason,
				  enum fetch_failure failure)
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

/* Returns the answer to the last full reading, or NULL. */
static struct section *poller_last_full(const struct poller *poller)
{
	bool quick = poller->section != NULL && poller->section->whole != NULL;
	return quick ? poller->section->whole : poller->section;
}

static void poller_drop_reported(struct poller *poller)
{
	section_unref(poller->reported);
	poller->reported = NULL;
}

/* Checks a helper's status with the first reading that began after the change. An earlier reading may not know of the
 * change: then the helper's status stays visible, over the rest of that reading, so that nothing jumps back and forth. */
static struct section *poller_check_reported(struct poller *poller, struct section *section)
{
	const struct collector *collector = collector_for(section->kind);
	struct error how;
	if (poller->reported == NULL)
		return section;
	if (poller->reported->begun_mono_ms > section->begun_mono_ms) {
		struct section *joined = collector->join_told(
			poller->reported, section->whole != NULL ? section->whole : section);
		if (joined == NULL)
			return section;
		joined->taken_wall_ms = section->taken_wall_ms;
		joined->begun_mono_ms = section->begun_mono_ms;
		joined->took_ms = section->took_ms;
		section_unref(section);
		return joined;
	}
	/* A status from before the last change may well differ. */
	bool is_last = poller->reported->begun_mono_ms == poller->nudged_mono_ms;
	if (is_last && !poller->timing.nudged &&
	    !collector->confirms_told(poller->reported, section, &how))
		log_warning("%s: its helper and crm_mon disagree: %s", poller->source.name,
			    how.text);
	poller_drop_reported(poller);
	return section;
}

/* For timing.work_ms. The cost of a user's command is unknown. */
static int64_t poller_work_ms(const struct poller *poller, const struct section *section)
{
	if (section->kind != SECTION_HAPROXY || poller->source.kind == SOURCE_EXEC)
		return 0;
	return (int64_t)(section->data.haproxy->row_count / ROWS_PER_MS) + 1;
}

/* Makes this section the newest. */
static void poller_set_section(struct poller *poller, struct section *section)
{
	const struct collector *collector = collector_for(section->kind);
	poller->timing.untold =
		collector->goes_on_untold != NULL && collector->goes_on_untold(section);
	poller->timing.work_ms = poller_work_ms(poller, section);
	section_unref(poller->section);
	poller->section = section;
	poller->source.last = section;
	poller->status.changed_ms = poller_taken_ms(section, clock_wall_ms());
	poller->status.confirmed_ms = poller->status.changed_ms;
	poller->ahead_ms = poller_wall_ahead_ms();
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

/* Whether a section has caught its daemon between two steps that belong together. */
static bool poller_is_torn(const struct poller *poller, const struct section *section)
{
	const struct section *last = poller->section;
	if (section->kind == SECTION_PACEMAKER)
		return last != NULL &&
		       pacemaker_has_erased_history(section->data.pacemaker, last->data.pacemaker);
	/* In a reload, the old HAProxy reports closed frontends while the new one is serving them. */
	return section->kind == SECTION_HAPROXY &&
	       haproxy_has_begun_to_stop(section->data.haproxy,
					 last == NULL ? NULL : last->data.haproxy);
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

static void poller_on_section(void *user, struct section *section)
{
	struct poller *poller = user;
	const struct collector *collector = collector_for(section->kind);
	bool quick = poller->source.quick;
	if (quick)
		collector->complete(section, poller_last_full(poller));
	poller->by_sudo = false;
	section = poller_check_reported(poller, section);
	timing_take(&poller->timing, quick, section->took_ms, clock_mono_ms());
	poller_set_section(poller, section);

	poller->answered = true;
	hosts_begin_round(&poller->hosts);
	poller->status.state = FETCH_OK;
	poller->status.failures = 0;
	poller->status.is_delay_ours = false;
	poller->status.took_ms = section->took_ms;
	poller->status.by_sudo = poller->source.sudo;
	poller_set_reason(poller, "");
	/* A document can be old when it is read. */
	if (poller_is_late(poller, clock_wall_ms()))
		poller->status.state = FETCH_STALE;
	if (poller->source.silent != NULL)
		poller_fail(poller, poller->source.silent, FAILURE_OTHER);
	else
		poller->options.changed(poller->options.user);
}

/* Shows a helper's status. False if it does not fit the last answer. */
static bool poller_show_reported(struct poller *poller, struct section *reported)
{
	poller_drop_reported(poller);
	poller->reported = reported;
	reported->begun_mono_ms = poller->nudged_mono_ms;
	struct section *whole = poller_last_full(poller);
	if (whole == NULL || poller->status.state == FETCH_FAILED)
		return false;
	struct section *joined = collector_for(reported->kind)->join_told(reported, whole);
	if (joined == NULL)
		return false;
	joined->begun_mono_ms = clock_mono_ms();
	joined->taken_wall_ms = clock_wall_ms();
	joined->took_ms = whole->took_ms;
	log_debug("%s: its helper reported the status", poller->source.name);
	poller_set_section(poller, joined);
	poller->options.changed(poller->options.user);
	return true;
}

void poller_report(struct poller *poller, struct section *reported)
{
	if (reported != NULL && poller_is_torn(poller, reported)) {
		section_unref(reported);
		reported = NULL;
	}
	bool shown = reported != NULL && poller_show_reported(poller, reported);
	/* A recording contains only the source's own answers. */
	poller->timing.confirms = shown && poller->options.tap.document == NULL;
	/* If the status is shown, the reading of the change can wait. */
	if (poller->timing.nudged && poller->fetch == NULL && poller->status.failures == 0)
		poller_read_when_due(poller);
}

static void poller_on_beside(void *user, struct section *section)
{
	struct poller *poller = user;
	section_unref(poller->beside);
	poller->beside = section;
}

/* The last reading is still valid. */
static void poller_on_unchanged(void *user)
{
	struct poller *poller = user;
	if (poller->status.state == FETCH_STALE)
		poller->status.state = FETCH_OK;
	if (poller->status.state == FETCH_OK) {
		poller->status.confirmed_ms = clock_wall_ms();
		poller->ahead_ms = poller_wall_ahead_ms();
	}
	poller->options.changed(poller->options.user);
}

static void poller_on_unreadable(void *user, const char *reason, enum fetch_failure failure)
{
	poller_fail(user, reason, failure);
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
		poller_find_quick(poller);
		poller_begin_full(poller);
	} else if (poller_try_sudo(poller, end) || poller_try_password(poller)) {
		poller_begin_full(poller);
	} else {
		/* A full reading fails, too, so the earlier failures were not those of quick readings. */
		poller->timing.quick_failures = 0;
		poller->repeats = 0;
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
	poller->source.quick = quick;
	poller->timing.whole_wanted = false;
	poller->timing.nudged = false;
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

static void poller_begin_full(struct poller *poller)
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
	poller->nudged_mono_ms = clock_mono_ms();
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

static void poller_drop_fetch(struct poller *poller)
{
	fetch_cancel(poller->fetch);
	poller->fetch = NULL;
}

void poller_turn_off(struct poller *poller, const char *reason)
{
	timer_stop(&poller->timer);
	poller_drop_fetch(poller);
	log_info("%s: %s", poller->source.name, reason);
	poller->source.kind = SOURCE_OFF;
	poller->status.state = FETCH_OFF;
	poller_set_reason(poller, reason);
	poller->options.changed(poller->options.user);
}

void poller_use_sudo(struct poller *poller)
{
	poller->source.sudo = true;
}

void poller_turn_on(struct poller *poller)
{
	poller->source.kind = SOURCE_SSH;
	poller->status.state = FETCH_NEVER;
	poller_set_reason(poller, "");
	hosts_begin_round(&poller->hosts);
	poller_read_anew(poller);
	poller->options.changed(poller->options.user);
}

void poller_give_up(struct poller *poller, const char *reason)
{
	if (poller_is_answered(poller))
		return;
	poller_judge_delay(poller, fetch_waited_ms(poller->fetch), poller_timeout_ms(poller));
	fetch_salvage(poller->fetch);
	poller_drop_fetch(poller);
	if (!poller->answered)
		poller_fail(poller, reason, FAILURE_LATE);
}

void poller_give_up_suspended(struct poller *poller)
{
	if (poller_is_answered(poller))
		return;
	poller->status.is_delay_ours = false;
	poller_drop_fetch(poller);
	poller_fail(poller, "no response: the process is suspended", FAILURE_LATE);
}

/* Cancels the reading and asks the next host. */
static void poller_try_next_host(struct poller *poller, const char *reason)
{
	poller_drop_fetch(poller);
	poller_attempt_failed(poller, reason, FAILURE_OTHER);
}

static bool poller_is_host_up(void *user, const char *host)
{
	const struct poller *poller = user;
	return io_host_is_up(poller->options.io, host);
}

/* Goes back to an earlier host in the list that is connected again: a stream at once, other sources with their next reading. */
static void poller_return_to_earlier(struct poller *poller)
{
	int64_t now_ms = clock_mono_ms();
	bool stream = fetch_is_stream(poller->fetch);
	size_t at =
		hosts_earlier(&poller->hosts, &poller->source, poller_is_host_up, poller, now_ms);
	if (at == poller->hosts.at || (poller->fetch != NULL && !stream))
		return;
	log_info("%s: back to %s", poller->source.name, poller->source.hosts[at]);
	hosts_use(&poller->hosts, &poller->source, at, now_ms);
	poller_host_changed(poller);
	if (stream) {
		poller_drop_fetch(poller);
		poller_begin_full(poller);
	}
}

/* Whether the stream began after the last data came, as it does on the next host after a failure. */
static bool poller_is_stream_new(const struct poller *poller, int64_t now_wall_ms)
{
	return fetch_is_stream(poller->fetch) && clock_mono_ms() - fetch_begun_ms(poller->fetch) <
							 fetch_age_ms(&poller->status, now_wall_ms);
}

void poller_tick(struct poller *poller, int64_t now_wall_ms)
{
	bool stream = fetch_is_stream(poller->fetch);
	const bool is_new =
		poller->source.host_count > 1 && poller_is_stream_new(poller, now_wall_ms);
	const int64_t waited_ms = fetch_waited_ms(poller->fetch);
	if (poller->status.state == FETCH_STALE && poller->fetch != NULL &&
	    poller_judge_delay(poller, waited_ms, poller_stale_ms(poller)))
		poller->options.changed(poller->options.user);
	if (poller->status.state == FETCH_OK && poller_is_late(poller, now_wall_ms)) {
		poller->status.state = FETCH_STALE;
		poller_judge_delay(poller, waited_ms, poller_stale_ms(poller));
		poller->options.changed(poller->options.user);
		if (stream && poller->source.host_count > 1 && !is_new)
			poller_try_next_host(poller, "its helper has stopped sending");
	}
	const bool is_awaited = poller->status.state == FETCH_NEVER ||
				(poller->status.state == FETCH_STALE && is_new);
	if (is_awaited && stream &&
	    clock_mono_ms() - fetch_begun_ms(poller->fetch) > poller_timeout_ms(poller)) {
		if (poller->source.host_count > 1)
			poller_try_next_host(poller, "its helper has not sent anything");
		else
			poller_fail(poller, "its helper has not sent anything yet", FAILURE_LATE);
	}
	if (poller->hosts.at > 0 && poller->status.state == FETCH_OK)
		poller_return_to_earlier(poller);
	/* The backoff ends when the host is back. */
	if (poller->status.state == FETCH_FAILED && poller->was_disconnected &&
	    timer_runs(&poller->timer) && poller_is_host_up(poller, poller->source.host))
		poller_read(poller);
}

struct section *poller_beside(const struct poller *poller)
{
	return poller->beside;
}

bool poller_is_answered(const struct poller *poller)
{
	return poller->answered ||
	       (poller->source.kind == SOURCE_OFF && poller->status.state != FETCH_NEVER);
}

bool poller_is_reading(const struct poller *poller)
{
	return poller->fetch != NULL;
}

const struct source *poller_get_source(const struct poller *poller)
{
	return &poller->source;
}

struct section *poller_section(const struct poller *poller)
{
	return poller->section;
}

const struct fetch_status *poller_status(const struct poller *poller)
{
	return &poller->status;
}

void poller_set_passive(struct poller *poller, bool is_passive)
{
	if (is_passive == (poller->passive == PASSIVE_YES))
		return;
	if (!sight_found_nothing(&poller->status)) {
		poller->passive = PASSIVE_NO;
		return;
	}
	if (is_passive) {
		poller->passive = PASSIVE_YES;
		poller_drop_stats(poller);
	} else if (poller->source.kind == SOURCE_OFF || poller->options.once) {
		poller->passive = PASSIVE_NO;
	} else {
		poller->passive = PASSIVE_ENDING;
		poller->status.failures = 0;
		poller->sudo_ms = 0; /* the last attempt had no socket to reach */
		poller_read(poller);
	}
	poller->options.changed(poller->options.user);
}

static struct fetch_status poller_published_status(const struct poller *poller)
{
	struct fetch_status status = poller->status;
	if (poller->passive == PASSIVE_NO || !sight_found_nothing(&status))
		return status;
	status.state = FETCH_OFF;
	status.failure = FAILURE_PASSIVE;
	snprintf(status.reason, sizeof(status.reason), "Pacemaker does not run it on this node");
	return status;
}

struct snapshot_source poller_source(const struct poller *poller)
{
	return (struct snapshot_source){
		.name = poller->source.name,
		.kind = source_kind_name(poller->source.kind),
		.instance = poller->source.instance,
		.host = poller->source.host,
		.reader = io_reader_state(poller->options.io, poller->source.host),
		.barrier = host_access_barrier(poller->source.host),
		.log = poller->source.log,
		.section_kind = poller->source.section,
		.section = poller->section == NULL ? NULL : section_ref(poller->section),
		.status = poller_published_status(poller),
		.is_live = source_is_live(&poller->source),
	};
}
