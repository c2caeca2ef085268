/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the past moments whose data lacks a layer in which an outage would show. */

#include "diagnosis/rules/past_coverage.h"

#include "diagnosis/wording/unchecked.h"

bool past_coverage_may_hide_outage(const struct cluster *cluster, bool was_watched)
{
	const struct unchecked found = unchecked_find(cluster, NULL);
	const bool lacks_haproxy = found.parts[UNCHECKED_HAPROXY] && found.other_haproxies == 0;
	return lacks_haproxy || found.parts[UNCHECKED_PACEMAKER] ||
	       (found.parts[UNCHECKED_COROSYNC] && !was_watched);
}
