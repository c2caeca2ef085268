/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sets a private node attribute. pacemaker-attrd never writes one to the CIB, so unlike any other
 * attribute, it aborts no transition. */

#pragma once

#include <stdbool.h>

#include "base/error.h"

struct arena;
struct engine;
struct request;

#define PRIVATE_ATTRIBUTE_TIMEOUT_MS 3000

/* Makes the request. A NULL `value` deletes the attribute, and a NULL `node` is the one that holter
 * reads. False with `err` if the cluster's source does not support actions. */
bool private_attribute_request(const struct engine *engine, const char *name, const char *value,
			       const char *node, struct arena *arena, struct request *request,
			       struct error *err);
