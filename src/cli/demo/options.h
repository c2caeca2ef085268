/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Options and callbacks of the demos. */

#pragma once

#include <stdint.h>

#include "base/error.h"
#include "model/severity.h"

/* Called at the end of an action; `err` is NULL if it worked. */
typedef void (*demo_done_fn)(void *user, const struct error *err);

struct demo_options {
	uint64_t seed;
	int64_t now_ms; /* wall clock at the start */

	/* Each may be NULL. None is called from inside demo_new(), demo_start() or demo_free(); the demo must
	 * not be freed inside one. */

	/* An event for the events view. `subject` is a node, a resource, or SERVICE/NODE; strings are valid during
	 * the call. */
	void (*say)(void *user, enum severity severity, const char *subject, const char *text);
	/* The demo's files have changed: read them now instead of at the next interval. */
	void (*changed)(void *user);
	void *user;
};
