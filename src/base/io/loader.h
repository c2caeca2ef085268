/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The shell script that starts the reader on a host. It is a stream:
 *
 * 1. If the host has the node package, it exits. Otherwise it sends `uname -m` in a frame.
 * 2. It reads a line with the image's size, runs sudo, and as root sends an empty frame.
 * 3. It reads the image into a file without a name, and runs it (base/session_wire.h).
 *
 * With a password, it ignores the package, and sudo prompts on standard error in step 2. The image
 * must then wait for the empty frame. */

#pragma once

#include "base/io/request.h"
#include "base/reader_state.h"

struct arena;

/* Each frame begins the next stage. */
enum loader_stage { LOADER_LOGIN = 0, LOADER_SUDO, LOADER_ROOT, LOADER_DONE };

enum loader_sudo { LOADER_TRIES_SUDO = 0, LOADER_AVOIDS_SUDO, LOADER_HAS_PASSWORD };

/* `directories` may hold the package, and ends with NULL. The script and the reader exit if they
 * wait `silence_s` for holter. */
const char *const *loader_argv(enum loader_sudo sudo, const char *const *directories, int silence_s,
			       struct arena *arena);

/* How often sudo has prompted in these errors. If it has, sets `pid` to its process ID. */
unsigned loader_count_prompts(const char *errors, int64_t *pid);

/* Whether they say that sudoers forbids the shell, which sudo reveals after a right password. */
bool loader_is_forbidden(const char *errors);

/* Why the script has exited at this stage. */
enum reader_state loader_verdict(enum loader_stage stage, const struct outcome *outcome);
