/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of a service is the recorded one, or else that of its path (diagnosis/path/graph.h).
 * The path also shows which resources and hosts can date an outage. */

#pragma once

#include "history/outages/sample.h"

struct cluster;
struct diagnosis;

/* The sample must have its resources already. */
void sample_services_add(struct sample *sample, const struct cluster *cluster,
			 const struct diagnosis *diagnosis, bool is_recorded);
