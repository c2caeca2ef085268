/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts HAProxy's `show stat json` and `show info json` to their plain forms. Pure.
 * Source: `show schema json`. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct bytes;

/* Whether a text has a field of such a response. */
bool haproxy_json_detect(const char *text, size_t len);

/* Appends each response in the text, and the lines around them. False if one is damaged. */
bool haproxy_json_convert(const char *text, size_t len, struct bytes *out, struct error *err);
