/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lets a new process continue the incidents of a recorder. */

#pragma once

#include <stdint.h>

struct live_incidents;

/* A reference to the incidents at the end of a recording, for history.incidents. NULL if none was
 * open, or the recording ended more than `pause_max_ms` ago. */
struct live_incidents *resume_incidents(const char *dir, int64_t pause_max_ms, int64_t now_ms);
