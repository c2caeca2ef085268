/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the jobs of the configuration: each stage is a line, "wait rebooted {node}; limit 30min". This happens at every start, so that
 * errors are found before a job is needed. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct arena;
struct job;
struct job_stage;
struct settings;

/* Reads all jobs into the arena. False with `err`, which names the file and the line. */
bool job_own_read(const struct settings *settings, struct arena *arena, const struct job **out,
		  size_t *count, struct error *err);

bool job_own_check(const struct settings *settings, struct error *err);

bool job_stage_read(const char *line, struct arena *arena, struct job_stage *out,
		    struct error *err);
