/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The sections of the text report that are more than a table. Each prints its heading, or nothing where
 * it has nothing to say. */

#pragma once

#include "model/world.h"
#include "report/sheet.h"

/* The grid, and then the totals, quorum and properties. */
void text_overview(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms);

void text_problems(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms);

/* The checks that were not made, so that nobody takes their problems for absent. `problems` may be
 * NULL. */
void text_problems_put_skipped(struct sheet *sheet, const struct problems *problems);

void text_resources(struct sheet *sheet, const struct world_cluster *wc);
void text_haproxy(struct sheet *sheet, const struct world_cluster *wc, int64_t now_ms);
