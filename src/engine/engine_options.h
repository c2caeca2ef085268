/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a command needs from an engine. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "config/dialect.h"
#include "engine/document_hook.h"

struct engine_options {
	int64_t interval_ms; /* of every source, or -1 for each collector's own */
	int64_t timeout_ms; /* of one reading, or -1 for the default */
	int64_t query_timeout_ms; /* --timeout, or 0 for the defaults of queries; a fleet sets it */
	bool once; /* one reading of each source */
	bool recalls; /* the events begin with the last day, as far as the nodes tell of it */
	bool explains_fencing; /* a single reading searches the logs after a recent fencing */
	bool patient; /* … and with two days more: a page is read by who was away for a while, and nobody waits for it */
	bool wants_day; /* how each entity was in the last day, where there is a recording */
	bool wants_month; /* … and in the last 30 days, while the cluster is open */
	const char *recording; /* of the cluster, which a fleet finds; or NULL */
	const char *const *report_options; /* with a recording: see engine_report_options() */
	bool still; /* … of a saved history: what is worked out of it beside that is still asked for */
	bool exports; /* metrics are written of it: what only these tell is asked besides */
	bool acts; /* commands are planned by it: what they need is asked besides */
	bool is_one_shot; /* only until one of them is done: what the loss of a node would do interests nobody */
	bool for_job; /* node losses are not simulated: a job has its own previews */
	enum dialect dialect; /* in which commands are shown; a fleet sets it */
	bool database_login; /* that setting; a fleet sets it */
	bool diagnoses; /* a single reading is for the status, so it runs all queries that affect it */
	bool keeps_watched; /* a fleet keeps what it reads as history (engine/watched.h) */
	bool records; /* it diagnoses despite its tap, but simulates no node losses */
	/* Called from the loop when the world of this engine is another: a source's state changed, or a join
	 * is done. */
	void (*changed)(void *user);
	/* Called in its place where the same was only read or confirmed once more, and nobody looks at what HAProxy counts: who
	 * draws each second need not draw for it. NULL: changed() is. */
	void (*renewed)(void *user);
	void *user;
	/* Gets each document. Unless the engine `records`, nothing is joined then. */
	struct document_hook tap;
};
