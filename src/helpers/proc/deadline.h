/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes a helper's deadlines follow holter's --timeout. They only ever grow: holter enforces a short
 * timeout itself, and an interrupted login can count toward a lockout. */

#pragma once

#include <stdint.h>

/* Takes the value of an argument "timeout=MS", and ignores an invalid one. */
void deadline_set_timeout(const char *ms);

/* Extends a limit in proportion to the timeout, so that nested limits keep their order. */
int64_t deadline_scale_ms(int64_t usual_ms);

/* Extends a limit to half of the timeout. */
int64_t deadline_half_ms(int64_t usual_ms);

/* As alarm(), but this process then lives on while its standard output has a reader, which lasts
 * until holter's timeout. That needs no argument, which a sudo rule might refuse. */
void deadline_end_when_abandoned(unsigned least_s);
