/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Takes the sample of a cluster. Pure. */

#pragma once

#include "history/outages/sample.h"

struct cluster;
struct diagnosis;

/* `diagnosis`: the recorded one of that moment, or NULL. `is_recorded`: as struct availability has
 * it. */
struct sample sample_take(const struct cluster *cluster, const struct diagnosis *diagnosis,
			  enum cluster_stop stop, bool is_recorded);

/* Only the summary and the nodes, for a cluster that has not been joined again. */
struct sample sample_take_nodes(const struct cluster *cluster, enum cluster_stop stop);

void sample_done(struct sample *sample);
