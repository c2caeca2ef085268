/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows what HAProxy's files declare. Unlike the rest of the network document, this uses the
 * process's environment: it reports only names and addresses that the statistics have as well. */

#pragma once

#include <stdint.h>
#include <sys/types.h>

#include "model/network/declared.h"

struct arena;
struct daemon_process;

/* Zero-initialize it. It lives until the process exits. */
struct declared_watch {
	struct arena *arena;
	pid_t master; /* when the files were read */
	int64_t changed_ms; /* likewise */
	const struct declared_proxy *parsed;
	size_t count;
};

/* Returns `watch->count` proxies in `arena`, with the present state files applied. `changed_ms` is
 * that of the newest configuration file. */
const struct declared_proxy *declared_watch_refresh(struct declared_watch *watch,
						    const struct daemon_process *master,
						    int64_t changed_ms, struct arena *arena);
