/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares a cluster of the JSON snapshot with its model, for the values that holter computes. tests/oracles/compare_json.py
 * compares the values that it only reads with independent readers. All of these functions fail the running cmocka
 * test. */

#pragma once

#include "model/world.h"
#include "support/json_object.h"

/* A whole cluster of which all three layers were read. */
void check_cluster(json_t *json, const struct world_cluster *wc, const char *state, int64_t now_ms);

void check_sources(json_t *sources, const struct snapshot *snapshot, int64_t now_ms);

/* Checks the values of "proxies" and "services" that are not in a row of HAProxy's statistics. */
void check_proxies(struct object *cluster, const struct cluster *c);

/* Checks the keys of joined data, and "configuration". */
void check_joined(struct object *cluster, const struct snapshot *snapshot, const struct cluster *c);
