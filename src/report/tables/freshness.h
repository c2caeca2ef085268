/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether screens can call a source's data live. */

#pragma once

#include "model/snapshot.h"

/* A poll takes its time, and so does a frame. */
#define FRESHNESS_SLACK_MS 2000

/* Whether it responds as often as it is polled. A recorded one never does. */
bool freshness_is_timely(const struct fetch_status *status, int64_t now_ms);

/* The same, and no helper that should report its changes has failed. */
bool freshness_is_live(const struct fetch_status *status, int64_t now_ms);
