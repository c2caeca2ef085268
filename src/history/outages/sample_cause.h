/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the root cause of a service's outage from a recorded diagnosis. Pure. */

#pragma once

#include "diagnosis/recorded/diagnosis.h"
#include "history/outages/sample.h"

/* Sets the problem and the root cause, if it has one. Returns whether that alone proves an outage. */
bool sample_cause_read(const struct diagnosis *diagnosis, const struct diagnosed_service *service,
		       struct arena *arena, struct sample_entity *out);
