/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Combines the configuration of one CIB with the status of another, as if the first were loaded into that cluster. */

#pragma once

#include <stdbool.h>

#include "base/error.h"

struct bytes;

/* Appends the result to `out`, with a newer version than the cluster's CIB. False with `err` if one of them is no
 * CIB, or the cluster's has no status. */
bool combine_cib(const struct bytes *cluster, const struct bytes *wanted, struct bytes *out,
		 struct error *err);
