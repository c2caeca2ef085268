/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What becomes of an HAProxy's run-time changes (drift.h) when an action ends its process. Pure. */

#pragma once

#include "actions/sandbox/preview.h"
#include "model/network/facts.h"

/* A row of the statistics, in the process that follows. All zeros: it is unchanged. */
struct renewed_row {
	bool is_gone; /* a server gets no clients */
	bool is_doubtful; /* it may get none, or may not work */
	struct network_endpoint address; /* a server's new one; NULL inside: the same */
	size_t new_servers; /* of a backend: enabled ones that only the files have */
};

/* Adds the warnings, notes and doubts, after `balancers` is set. Returns an item for each of
 * cluster.proxies, in the preview's arena; NULL: none changes. */
const struct renewed_row *renewal_judge(struct preview *preview, const struct plan *plan,
					const struct cluster *cluster);
