/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notices stale data and silent helpers, and switches to another host. */

#include "base/clock.h"
#include "base/log.h"
#include "engine/poller.h"
#include "engine/poller_private.h"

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
	now_wall_ms = poller_follow_clock(poller, now_wall_ms);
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
