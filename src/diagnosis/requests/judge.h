/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Judges the share of failed requests in a sequence of increases. Pure, and it has only durations,
 * so live polls and recorded ones get the same verdict.
 *
 * A generalized likelihood ratio (GLR) test for a change in a binomial proportion finds the last
 * significant change. The requests since then are the segment, and its share sets the level:
 *
 *   from 1%                             notice
 *   from 1%, and twice the usual share  warning
 *   from 10%                            warning; critical if it is also far above the usual share
 *   from 50%                            critical
 *
 * A level rises when chance cannot explain the share, and falls when requests show a lower one. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/severity.h"

#define JUDGE_SLICES 12

/* So many failures in a row are a total loss. */
#define JUDGE_TOTAL_LEAST 6

struct judge_sum {
	int64_t failed;
	int64_t all; /* at least `failed` */
	int64_t ms;
};

enum judge_pace {
	JUDGE_CONTINUOUS = 0, /* the next poll is seconds away, so a burst can be waited out */
	JUDGE_PERIODIC,
	JUDGE_ONCE, /* no poll follows, so less evidence must do */
};

/* An outcome that any robot can cause, such as a 4xx, counts only beyond all of these. */
struct judge_surge {
	int64_t least; /* 0: the outcome is a failure */
	int64_t percent;
	int64_t times; /* the usual share, while successes drop; 0: neither matters */
	bool is_served; /* clients get a response, so the loss is never total */
	bool is_common; /* scans cause it all day, so chance must not explain the drop in successes */
	bool needs_only_dip; /* successes need not halve for a warning, nor the history be long */
};

/* All zeros suit a backend's failures in a running holter. */
struct judge_policy {
	enum judge_pace pace;
	double tolerated; /* the declared share at which a warning begins; 0: none */
	bool is_unrouted; /* counts only if it rises, or is most of the traffic */
	bool is_hanging; /* requests are still waiting, so successes prove no recovery */
	bool has_bad_server; /* one fails all of its requests, which no robot causes */
	bool are_responses; /* the application's own errors, which a robot can cause */
	bool has_knocks; /* port checks may cause the surge's outcome at a steady rate */
	bool has_parts; /* it sums up outcomes that have their own judges, and warnings */
	bool is_barren; /* nothing else succeeds either, so a flood of it needs no history */
	struct judge_surge surge;
};

/* Zero-initialize it. */
struct judge {
	enum severity level;
	bool is_total;
	int16_t high_ms; /* for which an alarm has had a critical share; stops once that is enough */
	struct judge_sum usual; /* about a day before the segment, without alarms */
	struct judge_sum past; /* the segment with which the last alarm ended */
	int64_t past_age_ms;
	int64_t relapse_ms; /* the brief pause between that alarm and this one, or 0 */
	int64_t flood_ms; /* for which requests have failed fast, without any success */
	struct judge_sum block; /* the latest polls, until they are long enough to show a rate */
	struct judge_sum
		episode; /* the last blocks with unusually many failures, without the first */
	bool has_episode;
	int64_t idle_ms; /* since the last request, other than the usual knocks */
	int64_t idle_knocks; /* in that time */
	double recent_good; /* successes in `recent_ms`; older ones weigh less */
	double recent_failed; /* likewise, with `has_knocks` */
	double recent_ms;
	size_t count;
	struct judge_sum slices[JUDGE_SLICES]; /* the segment; similar neighbors are merged */
};

/* Takes the usual share from requests before the first increase, unless they show a fault. */
void judge_seed(struct judge *judge, struct judge_sum before, const struct judge_policy *policy);

/* Adds the requests of one poll, even if there were none. Time that was not observed is left out. */
void judge_add(struct judge *judge, struct judge_sum increase, const struct judge_policy *policy);

/* Ends the segment and its alarm on other evidence, such as health checks. */
void judge_close(struct judge *judge);

/* The requests since the last change; of a total loss, those since it became total. */
struct judge_sum judge_segment(const struct judge *judge);

/* Whether a high share rests on so few requests that the next seconds may raise its level. */
bool judge_is_undecided(const struct judge *judge);

/* Whether all requests have begun to fail within the last minute, and most are no port checks. */
bool judge_has_onset(const struct judge *judge);

/* Whether the latest requests have all failed, so fast that the next seconds may prove an outage. */
bool judge_may_turn_total(const struct judge *judge);

/* The usual share, which includes the segment unless that is an alarm or a burst. */
double judge_usual(const struct judge *judge);

/* Whether the requests of one poll hint at a fault, even if they are too few for an alarm. */
bool judge_is_suspect(const struct judge *judge, struct judge_sum increase);

struct judge_sum judge_plus(struct judge_sum a, struct judge_sum b);

/* Log-likelihood ratios: that two sums differ in their share, and that one exceeds a share. */
double judge_difference(struct judge_sum a, struct judge_sum b);
double judge_excess(struct judge_sum sum, double share);

static inline double judge_ratio(struct judge_sum sum)
{
	return sum.all <= 0 ? 0 : (double)sum.failed / (double)sum.all;
}

static inline bool judge_is_alarmed(const struct judge *judge)
{
	return judge->level >= SEVERITY_WARNING;
}
