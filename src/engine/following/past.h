/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fetches the past of a cluster that another host records (`follow =`): its recording since a time. */

#pragma once

#include <stdint.h>

#include "base/error.h"

struct follow;
struct past;

/* Runs a loop of its own. The files are in a private directory until past_free(). NULL with `err`
 * on failure. */
struct past *past_read_followed(const struct follow *follow, int64_t since_ms, struct error *err);
