/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the new log records of the daemons around a problem into one ranked list. Pure. */

#pragma once

#include "base/vec.h"
#include "model/traits/trait_documents.h"

enum daemon_log_role {
	DAEMON_LOG_FAILING,
	DAEMON_LOG_NEIGHBOR, /* the failing one talks to it */
	DAEMON_LOG_PEER, /* it does the same job, and works */
};

struct daemon_log {
	const char *host;
	enum daemon_log_role role;
	const struct trait_daemon *report;
	const char *guess; /* the name of a failing daemon that may be unrelated; else NULL */
};

/* `all`: struct daemon_log. The result borrows their texts. */
struct quotes daemon_logs_merge(const struct vec *all, struct arena *arena);
