/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A command from the configuration for the selected row (holter.conf(5)). */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "ui/key.h"

struct arena;

struct own_command {
	const char *name;
	const char *key_text; /* as written */
	struct key key;
	const char *run; /* as written */
	const char *const *argv; /* its words, with placeholders (model/placeholder.h) */
	const char *origin; /* "FILE:LINE" */
};

/* Parses the values of a section; NULL: missing. Strings live in the arena. False with `err`. */
bool own_command_read(const char *name, const char *key, const char *run, struct arena *arena,
		      struct own_command *out, struct error *err);

/* A job from the configuration (holter.conf(5)), as written: actions/jobs/user_jobs.h parses its stages. */

struct own_job {
	const char *name;
	const char *help; /* or NULL */
	const char *origin; /* "FILE:LINE" */
	const char *const *stages;
	const char *const *origins; /* origin of each stage */
	size_t count;
};
