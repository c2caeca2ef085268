/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The shell script that starts the reader on a host. It is a stream:
 *
 * 1. If the host has the node package, it exits. Otherwise it sends `uname -m` in a frame.
 * 2. It reads a line with the image's size, runs sudo, and as root sends an empty frame.
 * 3. It reads the image into a file without a name, and runs it (base/session_wire.h). */

#pragma once

#include "base/io/request.h"
#include "base/reader_state.h"

struct arena;

/* Each frame begins the next stage. */
enum loader_stage { LOADER_LOGIN = 0, LOADER_SUDO, LOADER_ROOT, LOADER_DONE };

/* `directories` may hold the package, and ends with NULL. The script and the reader exit if they
 * wait `silence_s` for holter. */
const char *const *loader_argv(const char *const *directories, int silence_s, struct arena *arena);

/* Why the script has exited at this stage. */
enum reader_state loader_verdict(enum loader_stage stage, const struct outcome *outcome);
