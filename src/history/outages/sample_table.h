/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The latest sample of each entity, and which entities have changed. Pure. */

#pragma once

#include "history/outages/sample.h"

struct sample_table;

struct sample_table *sample_table_new(void);
void sample_table_free(struct sample_table *table); /* NULL is fine */

/* Copies a sample. An entity that is new or has changed becomes pending. So does one that a whole
 * sample lacks, with SAMPLE_GONE. */
void sample_table_update(struct sample_table *table, const struct sample *sample);

const struct sample_summary *sample_table_summary(const struct sample_table *table);

/* Makes all entities pending. */
void sample_table_touch(struct sample_table *table);

/* Visits the pending entities of a kind, in the order of their first appearance. Those for which
 * `visit` returns true stay pending. */
void sample_table_drain(struct sample_table *table, enum availability_kind kind,
			bool (*visit)(void *user, const struct sample_entity *entity), void *user);
