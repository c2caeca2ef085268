/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of a service is that of its path (diagnosis/path/graph.h). */

#pragma once

#include "history/outages/sample.h"

struct cluster;

/* The sample must have its resources already. */
void sample_services_add(struct sample *sample, const struct cluster *cluster, bool is_recorded);
