/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fetches the saved history of a cluster that another host records (`follow =`): its recording
 * since a time. */

#pragma once

#include <stdint.h>

#include "base/error.h"

struct follow;
struct saved_history;

/* Runs a loop of its own. The files are in a private directory until saved_history_free(). NULL with `err`
 * on failure. */
struct saved_history *remote_history_read_followed(const struct follow *follow, int64_t since_ms,
						   struct error *err);
