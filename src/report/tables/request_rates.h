/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The recent rates of one HAProxy's requests, for tables and metrics. No alarm depends on them. */

#pragma once

#include "diagnosis/requests/lost_requests.h"

/* The recent results of the requests to a frontend or backend. */
struct request_rates {
	int64_t span_ms; /* -1: there are no two readings yet */
	int64_t all; /* requests; for TCP, sessions */
	int64_t refused; /* HAProxy gave them to no server */
	int64_t failed; /* by a server, or by HAProxy itself */
	int64_t cut; /* an answer began, and did not end */
	int64_t usual; /* the loss per 1000 requests before that */
	enum severity level; /* of its series */
	const char *why; /* for most of the lost ones; NULL: none was lost */
};

struct request_rates request_rates(const struct served_proxy *served);

/* How many of 1000 requests were answered completely, rounded, and 1000 only if all were; -1: there
 * were none, or that is unknown. */
int64_t request_rates_answered(const struct request_rates *rates);
