/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Guesses what a text is that a reader has refused. Pure. */

#pragma once

#include <stddef.h>

/* This many bytes of the text are enough for a guess. */
#define GUESS_HEAD 1024

/* The documents that holter can read, if they come from the right source. */
enum readable { READ_NOWHERE = 0, READ_STATUS, READ_CIB, READ_HAPROXY, READ_COROSYNC, READ_LOG };

struct guess {
	const char *what; /* "a CIB", "the text of pcs" */
	enum readable readable;
};

/* Returns what the text is by its first bytes, or NULL. */
const struct guess *guess_text(const char *head, size_t len);
