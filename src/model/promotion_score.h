/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The scores by which agents tell Pacemaker which instance to promote. Pure. */

#pragma once

#include <stdint.h>

struct cib_resource;
struct cluster;

/* The highest score that an agent gives a replica beside a working primary; PCMK_INFINITY if that
 * is unknown. `r` is the resource's configuration, or NULL. */
int32_t promotion_score_of_replica(const char *agent, const struct cib_resource *r);

/* The score that a primitive has on a host now; 0: none. */
int32_t promotion_score_on(const struct cluster *cluster, const char *id, const char *host);
