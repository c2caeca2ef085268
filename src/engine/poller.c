/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Creates and controls the poller of one source. The other poller_*.c files run its cycle. */

#include "engine/poller.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "base/io/host_access.h"
#include "base/log.h"
#include "base/mem.h"
#include "engine/poller_private.h"
#include "model/visibility.h"

/* Never more than half of the time is spent reading. */
#define COST 2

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
	poller_arm_retry(poller);
}

void poller_excuse_timeout(struct poller *poller)
{
	if (poller->status.state != FETCH_FAILED || poller->status.failure != FAILURE_LATE)
		return;
	poller->status.is_delay_ours = true;
	poller_drop_fetch(poller);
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

void poller_set_passive(struct poller *poller, bool is_passive, bool is_unused)
{
	if (is_passive)
		poller->is_unused = is_unused;
	if (is_passive == (poller->passive == PASSIVE_YES))
		return;
	if (!visibility_found_nothing(&poller->status)) {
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
	if (poller->passive == PASSIVE_NO || !visibility_found_nothing(&status))
		return status;
	status.state = FETCH_OFF;
	status.failure = poller->is_unused ? FAILURE_OTHER : FAILURE_PASSIVE;
	snprintf(status.reason, sizeof(status.reason), "%s",
		 poller->is_unused ? "it is installed, but is not enabled and has not run"
				   : "Pacemaker does not run it on this node");
	return status;
}

/* A retry forgets the barrier, but it still explains the last failure until the next poll ends. */
static enum barrier poller_published_barrier(const struct poller *poller)
{
	const enum barrier barrier = host_access_barrier(poller->source.host);
	return barrier == BARRIER_NONE && poller->status.state == FETCH_FAILED ? poller->barrier
									       : barrier;
}

struct snapshot_source poller_source(const struct poller *poller)
{
	return (struct snapshot_source){
		.name = poller->source.name,
		.kind = source_kind_name(poller->source.kind),
		.instance = poller->source.instance,
		.host = poller->source.host,
		.reader = io_reader_state(poller->options.io, poller->source.host),
		.barrier = poller_published_barrier(poller),
		.log = poller->source.log,
		.section_kind = poller->source.section,
		.section = section_ref(poller->section),
		.status = poller_published_status(poller),
		.is_live = source_is_live(&poller->source),
	};
}
