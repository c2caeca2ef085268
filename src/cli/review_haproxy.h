/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which HAProxy files belong to one daemon. Fragments join the main file before them, and
 * each complete configuration is a host of its own. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct review;
struct vec;

/* Adds and frees `confs`: struct review_conf, with the named files in the user's order. A file that
 * is skipped gets a note. `has_saved_history`: an archive or a directory was named, too. */
void review_haproxy_add(struct review *review, struct vec *confs, bool has_saved_history,
			int64_t until_ms);
