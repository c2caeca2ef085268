/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the statuses of a recording, one after the other. Most differ from the one before in a few elements: only these are parsed, and
 * their rows in the model are replaced. After any other change, a new model shares the unchanged resources and histories. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/vec.h"

struct next_status;
struct section;
struct source;

/* The changes in a status. */
struct status_news {
	bool whole; /* the model is a new one: anything may have changed */
	bool all_histories; /* any history may be new; else only those in `histories` are */
	struct vec histories; /* uint32_t: rows of the present model's history */
	bool resources; /* a resource's id, state or node changed in place; never set with `whole` */
};

struct next_status *next_status_new(void);
void next_status_free(struct next_status *status); /* NULL is fine */

/* Reads the next status. The section belongs to the reader, and the next call may change it in place; if it replaces
 * the section, the old one stays unchanged for holders of a reference. NULL with `err` if the text is damaged: the last
 * status is kept then. */
struct section *next_status_read(struct next_status *status, const struct source *source,
				 const char *text, size_t len, struct error *err);

/* The changes that the last call of next_status_read() has found. */
const struct status_news *next_status_news(const struct next_status *status);
