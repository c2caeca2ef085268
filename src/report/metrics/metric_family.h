/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes metrics for Prometheus: in its text format 0.0.4, which node_exporter's textfile collector also reads, or in OpenMetrics 1.0. The
 * samples of a family stand together and are unique; otherwise Prometheus would reject all of them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "base/bytes.h"
#include "base/map.h"
#include "base/vec.h"
#include "model/world.h"

struct arena;

/* Zero-initialise all but the first three fields. */
struct metrics {
	FILE *out;
	const struct world *world;
	bool open; /* OpenMetrics */
	const void *of; /* argument of the family's `put` */
	const char *cluster; /* label of each sample; NULL: there is only one cluster */
	struct vec samples; /* of the family that is being written */
	struct vec subjects;
	struct map keys; /* of the subjects */
	struct bytes text; /* the labels or lines that are being built */
	struct arena *arena;
};

/* A label; a value of NULL is "". */
struct metric_label {
	const char *name;
	const char *value;
};

#define METRIC_LABELS(...) ((const struct metric_label[]){ __VA_ARGS__, { NULL, NULL } })

/* Adds the samples of one cluster. */
typedef void metrics_putter(struct metrics *m, const struct world_cluster *wc);

/* A family is a counter if its name ends in _total, else a gauge. */
struct metric_family {
	const char *name;
	const char *help;
	metrics_putter *put;
};

/* Returns a number as the value of a label of this family; "" if it is negative: unknown. */
const char *metrics_number(const struct metrics *m, int64_t number);

/* Adds a sample. Of two with the same labels the greater value is kept: cleaning may make different names equal. `labels` may be NULL. */
void metrics_put(struct metrics *m, double value, const struct metric_label *labels);

/* The same for a value that may be unknown: adds nothing if it is negative. */
void metrics_put_known(struct metrics *m, int64_t value, const struct metric_label *labels);

/* Writes a family with the samples of all clusters; nothing if there are none. For `put`, m->of is `of`, and wc->cluster is
 * never NULL: a cluster that was not read is empty. */
void metrics_family(struct metrics *m, const char *name, const char *help, metrics_putter *put,
		    const void *of);
void metrics_families(struct metrics *m, const struct metric_family *families, size_t count);

/* Labels cost more than all the rest, so families about the same entities can share them. These are
 * the steps of metrics_family(), of which the middle two can be repeated: */

/* 1. Calls `put` for each cluster, which can make subjects: sets of labels. */
void metrics_collect(struct metrics *m, metrics_putter *put, const void *of);
size_t metrics_subject(struct metrics *m, const struct metric_label *labels);

/* 2. As metrics_put(). `last` is NULL, or one more label that is written as it is. It must last
 * until step 3, and equal ones must have the same address. */
void metrics_put_subject(struct metrics *m, size_t subject, double value,
			 const struct metric_label *last);

/* 3. Writes the samples so far as a family, if there are any. */
void metrics_flush(struct metrics *m, const char *name, const char *help);

/* 4. Frees the subjects. */
void metrics_release(struct metrics *m);

/* Pacemaker's status of a cluster; an empty one if there is none. */
const struct pacemaker *metrics_status(const struct world_cluster *wc);

/* Returns a word in lower case, as the exporters write roles and states; "" for NULL. It is cut to fit. */
const char *metrics_lower(const char *word, char *out, size_t size);

/* The families: those of ha_cluster_exporter, those of HAProxy's own exporter, and some that neither has. */
void metrics_pacemaker(struct metrics *m);
void metrics_corosync(struct metrics *m);
void metrics_tools(struct metrics *m);
void metrics_haproxy_process(struct metrics *m);
void metrics_haproxy(struct metrics *m);
void metrics_haproxy_tables(struct metrics *m);
void metrics_own(struct metrics *m);
void metrics_datastores(struct metrics *m);
