/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "engine/hosts.h"

#include <stdio.h>
#include <string.h>

#include "base/host.h"
#include "base/log.h"

/* Another host than the first is asked at least this long before an earlier one is again. */
#define RETURN_MS 60000

void hosts_use(struct hosts *hosts, struct source *source, size_t at, int64_t now_mono_ms)
{
	hosts->at = at;
	hosts->since_mono_ms = now_mono_ms;
	source->host = source->hosts[at];
	source->dialect = 0;
}

void hosts_begin_round(struct hosts *hosts)
{
	hosts->failed = 0;
	hosts->stopped = 0;
	hosts->reasons[0] = '\0';
}

/* Puts the reason to those of the other hosts; ssh's own names its host already. */
static void add_reason(struct hosts *hosts, const char *host, const char *reason, bool named)
{
	size_t len = strlen(hosts->reasons);
	snprintf(hosts->reasons + len, sizeof(hosts->reasons) - len, "%s%s%s%s",
		 len > 0 ? "; " : "", named ? "" : host_name(host), named ? "" : ": ", reason);
}

bool hosts_failed(struct hosts *hosts, struct source *source, enum fetch_failure failure,
		  const char **reason, int64_t now_mono_ms)
{
	if (source->host_count < 2)
		return false;
	add_reason(hosts, source->host, *reason,
		   failure == FAILURE_SSH || failure == FAILURE_NO_SESSION);
	*reason = hosts->reasons;
	hosts->stopped += snapshot_may_be_stopped(failure);
	bool more = ++hosts->failed < source->host_count;
	if (more)
		log_warning("%s: %s", source->name, *reason);
	hosts_use(hosts, source, more ? (hosts->at + 1) % source->host_count : 0, now_mono_ms);
	return more;
}

size_t hosts_earlier(const struct hosts *hosts, const struct source *source,
		     bool (*is_up)(void *user, const char *host), void *user, int64_t now_mono_ms)
{
	if (now_mono_ms - hosts->since_mono_ms < RETURN_MS)
		return hosts->at;
	for (size_t i = 0; i < hosts->at; i++) {
		if (is_up(user, source->hosts[i]))
			return i;
	}
	return hosts->at;
}
