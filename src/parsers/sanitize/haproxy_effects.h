/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether `haproxy -c` can check a node's original files. Pure. */

#pragma once

#include <stdbool.h>

/* Whether it may run code or write a file that this text names. The lines count as they are written,
 * not as haproxy_model.h has them: HAProxy may evaluate a variable or an ".if" differently. */
bool haproxy_effects_are_possible(const char *text);
