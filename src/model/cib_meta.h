/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The meta attributes that Pacemaker reads from a resource. Source: lib/common/options.c of Pacemaker 3.0. */

#pragma once

#include <stdbool.h>

/* Ends with NULL. */
extern const char *const cib_meta_names[];

bool cib_meta_is_known(const char *name);

/* If Pacemaker would ignore this value, returns what it expects instead ("true or false"); else NULL. */
const char *cib_meta_check_value(const char *name, const char *value);
