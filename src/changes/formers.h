/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The values with which resources ran before somebody changed their parameters: they are offered if the resource fails after
 * that. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct cluster;

struct former {
	char *name; /* "nic@web-ip" */
	char *value; /* NULL: it was not set */
	int64_t until_ms; /* when it was last changed */
};

/* Zeroed to begin. */
struct formers {
	struct former *items;
	size_t count;
	bool is_new; /* the rules have not run since the last change */
};

struct former_change {
	const char *name; /* "nic@web-ip" */
	const char *was; /* NULL: it was not set */
	const char *is; /* NULL: it was deleted */
	int64_t at_ms;
	bool is_failing; /* the resource was down with the value before */
};

/* Adds a change. The changes of one name must be in order. */
void formers_note(struct formers *formers, const struct former_change *change);

/* Adds the differences between the configurations of two readings. */
void formers_compare(struct formers *formers, const struct cluster *before,
		     const struct cluster *now, int64_t now_ms);

/* The former value of a parameter (NULL: any) of a resource; NULL: it was not changed. */
const struct former *formers_find(const struct formers *formers, const char *resource,
				  const char *parameter);

void formers_done(struct formers *formers);
