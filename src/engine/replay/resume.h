/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lets a new recorder continue the incidents of the last one. */

#pragma once

#include <stdint.h>

struct live_incidents;

/* A reference to the incidents at the end of a recording, for history.incidents. NULL if none was
 * open, or the recording ended too long ago to take a fault for the same one. */
struct live_incidents *resume_incidents(const char *folder, int64_t now_ms);
