/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a text without XML contains: Pacemaker's status as text, lines of a log, or both. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct pasted {
	bool has_status;
	bool has_log; /* besides the status; unset without one */
	int64_t status_ms; /* of the newest status */
};

/* Looks at a decoded text, whose file was written at `modified_ms`. */
struct pasted pasted_find(const char *text, size_t len, int64_t modified_ms);
