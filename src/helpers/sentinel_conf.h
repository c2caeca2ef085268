/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names by which a Redis Sentinel knows its groups. Its commands need them. */

#pragma once

#include "model/network/facts.h"

struct arena;

/* Sets a listener's groups from "sentinel monitor NAME IP PORT QUORUM" lines, up to 32.
 * Modifies `text`, and points into it. */
void sentinel_conf_parse(char *text, struct network_listener *listener, struct arena *arena);

/* The same from the file with which the listener's unit starts, if that can be read. */
void sentinel_conf_read(struct network_listener *listener, struct arena *arena);

/* A copy of a listener's groups. */
const struct network_group *sentinel_conf_copy(const struct network_listener *listener,
					       struct arena *arena);
