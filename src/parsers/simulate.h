/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads what crm_simulate says will be done, in XML or text. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "model/simulated.h"

struct arena;

/* Reads one whole document; strings live in `arena`. False with `err` where it is no answer of crm_simulate's:
 * a document without <actions> says nothing about what will be done. */
bool simulate_parse(const char *data, size_t len, struct arena *arena, struct simulated *out,
		    struct error *err);
