/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The palette's ":export [FILE]", which saves the status or an incident, and how its commands create
 * files. */

#pragma once

#include "base/error.h"
#include "base/files/whole_file.h"
#include "model/world.h"

struct arena;
struct screen;

/* The `run` of export and export!, which overwrites. */
bool export_run(void *user, struct screen *screen, const struct world *world, size_t count,
		const char *const *arguments, struct error *err);
bool export_run_over(void *user, struct screen *screen, const struct world *world, size_t count,
		     const char *const *arguments, struct error *err);

/* Begins the file that was typed after a command. Unless it `overwrites`, an existing one is an
 * error that names the command which does. The path lives in the arena. */
bool export_begin_file(struct whole_file *file, const char *verb, const char *typed,
		       bool overwrites, struct arena *arena, struct error *err);
