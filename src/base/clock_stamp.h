/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A reading of this host's clocks, for files that outlive their process. Until the next boot, it
 * shows how far the wall clock has been stepped since. */

#pragma once

#include <stdint.h>

#define CLOCK_STAMP_SIZE 64

/* Zero: unknown. */
struct clock_stamp {
	int64_t boot; /* a hash of the boot ID */
	int64_t uptime_ms;
	int64_t wall_ms;
};

struct clock_stamp clock_stamp_now(void);

/* What to add to a time from then to get it by the current clock; 0 if that is unknown. */
int64_t clock_stamp_step_ms(struct clock_stamp then);

/* The age of a time from then. If an earlier boot had it in the future, that is the uptime. */
int64_t clock_stamp_age_ms(struct clock_stamp then, int64_t wall_ms);

/* The text is "BOOT UPTIME TIME". Any other one parses as unknown. */
const char *clock_stamp_format(struct clock_stamp stamp, char out[static CLOCK_STAMP_SIZE]);
struct clock_stamp clock_stamp_parse(const char *text);
