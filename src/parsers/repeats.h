/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* With --group-by-node, crm_mon prints a partly active group or clone whole among the inactive
 * resources, so its active members appear twice. */

#pragma once

#include <stddef.h>

struct vec;

/* Removes such members' rows under the nodes from a list of struct pcmk_resource. Returns how many. */
size_t repeats_drop(struct vec *resources);
