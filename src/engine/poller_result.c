/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Updates a source's status and data from a response, a helper's report or a failure. */

#include <stdio.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/io/host_access.h"
#include "base/log.h"
#include "base/text.h"
#include "collectors/collector.h"
#include "engine/poller_private.h"
#include "model/haproxy.h"
#include "model/pacemaker.h"

/* HAProxy lists at least so many rows per millisecond of CPU time; 2.6 lists about 100. */
#define ROWS_PER_MS 50

void poller_set_reason(struct poller *poller, const char *reason)
{
	snprintf(poller->status.reason, sizeof(poller->status.reason), "%s", reason);
}

/* A single host and a helper's stream have no round of hosts. */
static void poller_count_stopped(struct poller *poller, enum fetch_failure failure)
{
	const bool is_stopped = snapshot_may_be_stopped(failure);
	poller->status.stopped_hosts = is_stopped ? MAX(poller->hosts.stopped, 1) : 0;
	if (poller->status.state != FETCH_FAILED)
		poller->status.stopped_at_once = is_stopped;
}

void poller_drop_stats(struct poller *poller)
{
	section_unref(poller->section);
	poller->section = NULL;
	poller->source.last = NULL;
	poller->status.changed_ms = CLOCK_UNKNOWN;
	poller->status.confirmed_ms = CLOCK_UNKNOWN;
}

void poller_fail(struct poller *poller, const char *reason, enum fetch_failure failure)
{
	const char *absent = poller->source.absent;
	if (!text_is_empty(absent) && failure != FAILURE_OWN_HOST) {
		reason = absent; /* the tool could only report that it found nothing */
		failure = FAILURE_OTHER;
	}
	log_warning("%s: %s", poller->source.name, reason);
	poller->answered = true;
	poller_count_stopped(poller, failure);
	poller->status.state = FETCH_FAILED;
	poller->barrier = host_access_barrier(poller->source.host);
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

struct section *poller_last_full(const struct poller *poller)
{
	bool quick = poller->section != NULL && poller->section->whole != NULL;
	return quick ? poller->section->whole : poller->section;
}

void poller_drop_reported(struct poller *poller)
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
	bool is_last = poller->reported->begun_mono_ms == poller->timing.nudged_ms;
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
	/* The clock may have been set since the section was timestamped. */
	if (section->begun_mono_ms >= 0)
		poller->ahead_ms = section->taken_wall_ms - section->begun_mono_ms;
	else
		poller->ahead_ms = poller_wall_ahead_ms();
}

bool poller_is_torn(const struct poller *poller, const struct section *section)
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

/* If the tools were silent too, the daemon was at fault. Its watcher can return with it.
 * Stale data proves nothing, since the watcher's own silence has aged it. */
static void poller_recall_watcher(struct poller *poller, const struct section *section)
{
	if (poller->watcher_retry_ms != 0 && poller->has_watcher_worked &&
	    (poller->status.state == FETCH_FAILED || section->took_ms > poller_stale_ms(poller)))
		poller->watcher_retry_ms = clock_mono_ms();
}

void poller_on_section(void *user, struct section *section)
{
	struct poller *poller = user;
	const struct collector *collector = collector_for(section->kind);
	bool quick = poller->source.quick;
	if (quick)
		collector->complete(section, poller_last_full(poller));
	poller->by_sudo = false;
	section = poller_check_reported(poller, section);
	poller_recall_watcher(poller, section);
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
	if (poller_is_late(poller, poller_follow_clock(poller, clock_wall_ms())))
		poller->status.state = FETCH_STALE;
	if (poller->source.silent != NULL)
		poller_fail(poller, poller->source.silent, FAILURE_OTHER);
	else
		poller->options.changed(poller->options.user);
}

bool poller_show_reported(struct poller *poller, struct section *reported)
{
	poller_drop_reported(poller);
	poller->reported = reported;
	reported->begun_mono_ms = poller->timing.nudged_ms;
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

void poller_on_beside(void *user, struct section *section)
{
	struct poller *poller = user;
	section_unref(poller->beside);
	poller->beside = section;
}

void poller_on_unchanged(void *user)
{
	struct poller *poller = user;
	if (poller->status.state == FETCH_STALE)
		poller->status.state = FETCH_OK;
	if (poller->status.state == FETCH_OK) {
		poller->status.confirmed_ms = clock_wall_ms();
		poller->ahead_ms = poller->status.confirmed_ms - clock_mono_ms();
	}
	poller->options.changed(poller->options.user);
}

void poller_on_unreadable(void *user, const char *reason, enum fetch_failure failure)
{
	poller_fail(user, reason, failure);
}
