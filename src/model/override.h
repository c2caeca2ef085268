/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The settings with which an operator overrides Pacemaker until somebody lifts them. Pure. */

#pragma once

#include <stdbool.h>

/* Of a cluster property, a node attribute or a meta attribute. */
bool override_is_setting(const char *name);

/* Whether that value is the override, and not its end. `value` may be NULL. */
bool override_is_set(const char *name, const char *value);
