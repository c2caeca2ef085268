/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Saves the wall and boot clocks together, so that a file's age is right after a clock step. */

#include "base/clock_stamp.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/contents.h"
#include "base/hash.h"
#include "base/num.h"

static int64_t clock_stamp_read_boot(void)
{
	char id[64];
	const size_t len =
		contents_read_start(AT_FDCWD, "/proc/sys/kernel/random/boot_id", id, sizeof(id));

	return len > 0 ? (int64_t)(hash_bytes(id, len) & INT32_MAX) : 0;
}

struct clock_stamp clock_stamp_now(void)
{
	int64_t booted_ms = 0;
	if (clock_stands())
		return (struct clock_stamp){ 0 };
	clock_was_set(&booted_ms); /* the first call only sets it */
	const int64_t wall_ms = clock_wall_ms();
	return (struct clock_stamp){ clock_stamp_read_boot(), wall_ms - booted_ms, wall_ms };
}

int64_t clock_stamp_step_ms(struct clock_stamp then)
{
	const struct clock_stamp now = clock_stamp_now();
	if (now.boot == 0 || now.boot != then.boot)
		return 0;
	const int64_t step_ms = (now.wall_ms - then.wall_ms) - (now.uptime_ms - then.uptime_ms);
	return llabs(step_ms) >= CLOCK_SECOND_MS ? step_ms : 0;
}

int64_t clock_stamp_age_ms(struct clock_stamp then, int64_t wall_ms)
{
	const struct clock_stamp now = clock_stamp_now();
	const int64_t now_ms = clock_wall_ms() - clock_stamp_step_ms(then);
	if (wall_ms <= now_ms)
		return now_ms - wall_ms;
	return then.boot != 0 && then.boot != now.boot ? now.uptime_ms : 0;
}

const char *clock_stamp_format(struct clock_stamp stamp, char out[static CLOCK_STAMP_SIZE])
{
	snprintf(out, CLOCK_STAMP_SIZE, "%" PRId64 " %" PRId64 " %" PRId64, stamp.boot,
		 stamp.uptime_ms, stamp.wall_ms);
	return out;
}

struct clock_stamp clock_stamp_parse(const char *text)
{
	char copy[CLOCK_STAMP_SIZE];
	char *rest = copy;
	struct clock_stamp stamp;
	snprintf(copy, sizeof(copy), "%s", text);
	if (num_i64(strsep(&rest, " "), 0, INT32_MAX, &stamp.boot) &&
	    num_i64(strsep(&rest, " "), 0, CLOCK_END_MS, &stamp.uptime_ms) &&
	    num_i64(rest, 0, CLOCK_END_MS, &stamp.wall_ms))
		return stamp;
	return (struct clock_stamp){ 0 };
}
