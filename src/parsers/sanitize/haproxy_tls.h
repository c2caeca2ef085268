/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The TLS options that HAProxy refuses on any host. `haproxy -c` cannot find these: its copy has no
 * such options, since they make it open files. Pure. */

#pragma once

#include "base/vec.h"

struct arena;
struct haproxy_model;

/* Returns a struct conf_message for the first mistake of each kind. The caller calls vec_done(). */
struct vec haproxy_tls_find_refusals(const struct haproxy_model *model, struct arena *arena);
