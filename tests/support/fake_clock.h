/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the timers of an io on a fake clock, whether its transports are fake or real. */

#pragma once

#include "base/clock.h"
#include "base/io/io.h"

/* Runs all that is due within this time, each at its moment. `clock` must be the one in use. */
void fake_clock_advance(struct clock_fake *clock, struct io *io, int64_t ms);
