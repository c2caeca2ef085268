/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names that pcs and crmsh have for some commands, in `holter do` and in the console's command line. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;
struct error;

struct alias {
	const char *name;
	const char *command;
	const char *usage;
	const char *help;
	bool promotes; /* it needs a promotable resource and a node */
};

const struct alias *alias_list(size_t *count);

/* NULL: there is none of this name. */
const struct alias *alias_find(const char *name);

/* Checks the number of arguments, where an alias is stricter than its command. `alias` may be NULL. False with `err`. */
bool alias_check_count(const struct alias *alias, size_t count, struct error *err);

/* The same for the resource, if the cluster's status is known. `cluster` may be NULL, too. */
bool alias_check_resource(const struct alias *alias, const struct cluster *cluster,
			  const char *word, struct error *err);
