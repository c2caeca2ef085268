/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds what the problems mean for users (struct impact), if all sources that show it were read. */

#pragma once

#include "diagnosis/rules/context.h"

/* Describes the first incident. There must be a problem. */
struct impact user_impact_find(struct rule_context *ctx, const struct problems *problems);
