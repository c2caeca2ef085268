/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows the logs of the daemons that may be servers of a TCP backend, and counts their new errors
 * (network_facts.logs). */

#pragma once

#include "helpers/host_scan.h"

/* Zero-initialize it. */
struct log_watch {
	bool is_off; /* the site has no TCP backend */
	bool has_reported;
	struct vec logs;
};

/* `facts` must already have the daemons and the declared proxies. */
void log_watch_report(struct log_watch *watch, const struct host_scan *scan, struct arena *arena,
		      struct network_facts *facts);
