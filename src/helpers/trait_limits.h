/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The limits of a daemon's processes and of its control group, and how much of each is used. */

#pragma once

#include "helpers/trait_target.h"

/* Adds to the traits of a daemon that has processes. */
void trait_limits_examine(struct trait_target *target);
