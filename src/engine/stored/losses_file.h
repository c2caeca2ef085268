/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the scheduler's answers about node losses for the next single readings, so that a check
 * every minute does not simulate every minute. One file serves all clusters, because each answer
 * is stored under a hash of the state that it is about. */

#pragma once

#include <stdint.h>

struct losses;

/* Adds the stored items for this state to `losses`, and sets its time. It adds none if they are
 * missing, damaged or too old. */
void losses_file_read(uint64_t identity, struct losses *losses);

/* A failure only costs the next reading some time, so it is not reported. */
void losses_file_write(uint64_t identity, const struct losses *losses);
