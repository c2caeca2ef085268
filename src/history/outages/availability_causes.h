/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names the root cause of each outage of a service, from the recorded diagnosis. Pure. */

#pragma once

#include "history/outages/availability.h"
#include "history/outages/sample.h"

/* Notes the root cause that a service has from `at_ms` on. NULL: none. */
void availability_causes_note(struct availability_entity *service,
			      const struct sample_entity *sample, int64_t at_ms);

/* Gives each outage the root cause that held longest during it, unless that was for less than a
 * quarter of it. Call it again when their times have changed. */
void availability_causes_assign(struct availability *availability);
