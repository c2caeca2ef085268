/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of the index that comes from the recorded diagnoses: when each service was down, and why. */

#pragma once

#include "history/index/index.h"

struct bytes index_causes_write(const struct past *past, const struct index_period *period);

/* Lists struct diagnosed_outage, whose strings are in the index. The caller calls vec_done(). */
struct vec index_causes_read(const struct recording_index *index);
