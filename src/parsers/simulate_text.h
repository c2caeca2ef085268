/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the transition summary in crm_simulate's text. Before Pacemaker 2.1 it has no XML. */

#pragma once

#include "base/error.h"
#include "model/simulated.h"

struct arena;

/* As simulate_parse(). An action in an unknown form is an error: a preview must omit nothing. */
bool simulate_text_parse(const char *data, size_t len, struct arena *arena, struct simulated *out,
			 struct error *err);

/* The length of a fenced node's name. A guest is "NAME (resource: CONTAINER)", in XML too. */
size_t simulate_text_node_length(const char *node);
