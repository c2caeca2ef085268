/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Examines the usual suspects on the host of a failing service. Changes nothing. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct arena;
struct listener;
struct owner;

struct suspects_case {
	const struct owner *owner;
	const struct listener *listener; /* NULL: it is not listening */
	const char *error; /* what it has logged, or NULL */
	int64_t since_ms; /* wall clock: when it began to fail at the earliest; 0: unknown */
	bool is_http;
};

/* Prints the lines "healthy", "fault" and "full" of model/units/service_wire.h. A suspect that
 * cannot be read gets none. */
void suspects_print(const struct suspects_case *failing, struct arena *arena);
