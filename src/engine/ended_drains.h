/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* After a reload, HAProxy does not show whether a drain had ended before it. Between two checks,
 * only this user's audit log can. */

#pragma once

#include <stdint.h>

struct history;

/* Takes back the lost drains of the servers that an action has made ready since `since_ms`, the
 * time of the look before. */
void ended_drains_apply(struct history *history, const char *cluster, int64_t since_ms);
