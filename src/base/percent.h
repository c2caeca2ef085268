/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Percent-encoding, as in RFC 3986. */

#pragma once

#include "base/slice.h"

/* Appends a text with %XX for each byte other than an ASCII letter, a digit, or one of `plain`. */
void percent_append(struct bytes *out, struct slice text, const char *plain);
