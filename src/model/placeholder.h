/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fills in the placeholders of commands from the configuration: "{node}" is the selected node. Pure. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "model/subject.h"

struct arena;
struct cluster;

/* X(enumerator, name, meaning) */
#define PLACEHOLDERS(X) \
	X(PLACEHOLDER_CLUSTER, "cluster", "the cluster name") \
	X(PLACEHOLDER_NODE, "node", \
	  "the selected node, or the node of the selected resource or server") \
	X(PLACEHOLDER_RESOURCE, "resource", "a resource ID") \
	X(PLACEHOLDER_INSTANCE, "instance", "the HAProxy instance of the selected row") \
	X(PLACEHOLDER_PROXY, "proxy", "a backend or frontend") \
	X(PLACEHOLDER_SERVER, "server", "a backend server")

#define X(id, ...) id,
enum placeholder { PLACEHOLDERS(X) PLACEHOLDER_COUNT };
#undef X

struct placeholder_values {
	const char *of[PLACEHOLDER_COUNT]; /* NULL: the entity has none */
};

/* False with `err` if a word has an unknown placeholder. */
bool placeholder_check(const char *word, struct error *err);

/* Returns the values for a subject. Strings live in the arena or the cluster. */
struct placeholder_values placeholder_values(const struct cluster *cluster,
					     const struct subject *subject, struct arena *arena);

/* Returns a word with its placeholders filled in. It stays one word, whatever the values contain. NULL with `err` if
 * a value is missing, or if a value makes the word begin with a dash, like an option. */
const char *placeholder_fill(const char *word, const struct placeholder_values *values,
			     struct arena *arena, struct error *err);
