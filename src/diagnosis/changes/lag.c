/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects a slow HTTP server from the requests that pile up on it. */

#include "diagnosis/changes/lag.h"

#include <sys/param.h>

#include "base/clock.h"
#include "diagnosis/requests/counts.h"

/* A lag is so many waiting requests, which are half of those that arrived in this time. */
#define WAITING_LEAST   4
#define BEHIND_LEAST_MS 2500
#define BEHIND_MOST_MS  15000

/* A quick peer's mean response time, and the requests that show it. */
#define QUICK_MS       50
#define ANSWERED_LEAST 10

void lag_add(struct lag *lag, const struct hap_row *server, int64_t elapsed_ms)
{
	const struct lag last = *lag;
	*lag = (struct lag){ .total = requests_clamp(server->numbers[HAP_STOT]),
			     .answered = requests_clamp(hap_answered(server)),
			     .failed = requests_clamp(hap_unanswered(server)),
			     .has_last = true };
	const int64_t begun = lag->total - last.total;
	if (!last.has_last || elapsed_ms < 0 || begun < 0 || server->numbers[HAP_HRSP_5XX] < 0)
		return;
	const int64_t open = requests_clamp(server->numbers[HAP_SCUR]);
	const int64_t answered = lag->answered - last.answered;
	const int64_t more = begun - answered - (lag->failed - last.failed);
	lag->begun = last.begun + begun;
	lag->waiting = MIN(last.waiting + more, open);
	lag->ms = last.ms + MIN(elapsed_ms, CLOCK_DAY_MS);
	const bool is_behind = last.persists ? lag->waiting >= WAITING_LEAST - 1
					     : lag->waiting > 0 && lag->waiting * 2 >= lag->begun;
	if (!is_behind || lag->ms > BEHIND_MOST_MS) {
		lag->begun = lag->waiting = MIN(MAX(more, 0), open);
		lag->ms = 0;
		return;
	}
	lag->persists = last.persists || (answered > 0 && lag->waiting >= WAITING_LEAST &&
					  lag->ms >= BEHIND_LEAST_MS);
}

bool lag_is_quicker(const struct lag *peer, const struct hap_row *row, const struct lag *own)
{
	const int64_t idle_s = row->numbers[HAP_LASTSESS];
	return peer->answered >= ANSWERED_LEAST && peer->waiting <= own->waiting / 4 &&
	       row->numbers[HAP_RTIME] <= QUICK_MS && idle_s >= 0 && idle_s <= own->ms / 1000;
}
