/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Corrects a recording's times for steps of the wall clock, in memory, so that its records keep
 * their order and their distances. Each record has both clocks, so a step shows as a change in
 * their difference, even if no recorder was running. Steps that were undone cancel here, and
 * eras.h decides the rest. Pure. */

#pragma once

#include "history/recording/record.h"

struct reader;
struct retimer;

struct retimer *retime_new(void);

/* Adds the next segment. Its reader is borrowed until retime_finish(), which reads no bytes. */
void retime_add(struct retimer *r, struct reader *reader);

/* Corrects the records of all readers, and frees the retimer. `now` is by the clocks of this
 * process. Returns the size of the largest correction, in ms. */
int64_t retime_finish(struct retimer *r, struct record_time now);
