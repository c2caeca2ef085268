/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The checks that all commands make before they change a value in the configuration. Each returns false with `err`. For src/actions/commands only. */

#pragma once

#include <stdbool.h>

#include "actions/commands/command.h"
#include "model/cib_option.h"

bool setting_check_cib(const struct cluster *cluster, struct error *err);

/* Whether a name is safe in the XPath expression with which Pacemaker's tools look for it. `what`: "property". */
bool setting_check_name(const char *what, const char *name, struct error *err);

/* Finds the pair that an owner ("web", "the cluster") itself has of a name; NULL if it has none. Fails if Pacemaker's tools cannot change
 * exactly that pair: a rule decides, it is shared, or several sets have the name. */
bool setting_check_own(const struct cib_pairs *pairs, const char *owner, const char *name,
		       const struct cib_pair **own, struct error *err);

/* Whether a value may be in a command line and in the journal, and is stored as it is. `pair` has the present value, or is NULL. */
bool setting_check_value(const char *owner, const char *name, const struct cib_pair *pair,
			 const char *value, struct error *err);

/* Whether the cluster's Pacemaker reads this name and value. True with --force. */
bool setting_check_option(const struct command_input *input, enum cib_option_scope scope,
			  const char *name, const char *value, struct error *err);

/* Always fails: "PROBLEM; did you mean NEAREST? (--force sets it anyway)". `nearest` may be NULL. */
bool setting_check_refuse(const char *nearest, struct error *err, const char *fmt, ...)
	PRINTF_LIKE(3, 4);

/* Always fails: "OWNER has no WHAT NAME", with the nearest name among the pairs. */
bool setting_check_missing(const struct cib_pairs *pairs, const char *owner, const char *what,
			   const char *name, struct error *err);

/* The metadata of a resource's agent. NULL: it has not been queried; see plan.unread_agent. */
const struct agent_parameters *setting_check_agent(const struct command_input *input,
						   const struct cib_resource *r);
