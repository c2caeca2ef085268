/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The first line of a preview: whether something stops without being asked to. Strings are in the plan's arena. */

#pragma once

#include "model/severity.h"

struct plan;
struct preview;

const char *summary_text(const struct plan *plan, const struct preview *preview,
			 enum severity *severity);

/* "web is down for about 4s (1s to 8s); 2 others recover sooner"; NULL: nothing is interrupted temporarily. */
const char *summary_interruptions(const struct plan *plan, const struct preview *preview);
