/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which log lines are about a problem. The ranking finds the decisive line, but also
 * whatever else is unusual: another service's fault, an earlier incident, or an ordinary stop.
 * Pure. */

#pragma once

#include "diagnosis/causes/causes.h"

struct excerpt;

/* Whether a daemon can be behind a problem, and not only a decision or the site's setup. */
bool relevance_has_daemon_fault(const struct problem *problem);

/* When a problem showed, if need be by the health checks of its servers. 0: unknown. */
int64_t relevance_onset_ms(const struct cluster *cluster, const struct problem *problem,
			   int64_t now_ms);

/* When holter last saw the subject of a problem recover before `onset_ms`, which may be 0. 0: it
 * has not. `incidents` may be NULL. */
int64_t relevance_worked_ms(const struct live_incidents *incidents, const struct problem *problem,
			    int64_t onset_ms);

/* Returns a copy in which the unrelated quotes come last, and have a score of 0. */
struct quotes relevance_sort_quotes(const struct causes *causes, const struct problem *problem,
				    struct quotes quotes);

/* The same for the lines that `step` has found; sets `related_count`. */
void relevance_sort_excerpt(const struct causes *causes, const struct problem *problem,
			    const struct remedy_step *step, struct excerpt *excerpt);

/* Errors from before this time are of an earlier fault of a problem's servers. 0: unknown. */
int64_t relevance_errors_from_ms(const struct live_incidents *incidents,
				 const struct problem *problem);
