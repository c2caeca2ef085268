/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Steps that set one value of the CIB, with the undo that gives back what was there. Inside of src/actions/commands. */

#pragma once

#include "actions/commands/command.h"
#include "actions/commands/plan.h"

#define SETTINGS_SECRET_UNDO "the previous value is a secret, which holter does not store"

/* Sets (NULL: takes away) a meta attribute of resource `id`. */
struct step *set_meta(const struct command_input *input, struct plan *plan, const char *text,
		      const char *id, const char *name, const char *value);

/* Sets (NULL: deletes) a parameter of primitive `id`. */
struct step *settings_set_parameter(const struct command_input *input, struct plan *plan,
				    const char *text, const char *id, const char *name,
				    const char *value);

/* Sets (NULL: takes away) an attribute of a node that outlives its reboot. */
struct step *set_node_attribute(const struct command_input *input, struct plan *plan,
				const char *text, const char *node, const char *name,
				const char *value);

/* Sets (NULL: deletes) a cluster property. */
struct step *settings_set_property(const struct command_input *input, struct plan *plan,
				   const char *text, const char *undo_text, const char *name,
				   const char *value);

/* Deletes an attribute that a node has until it leaves the cluster. The undo sets it to `earlier`; NULL: it needs no undo. */
void settings_delete_transient(struct plan *plan, const char *text, const char *node,
			       const char *name, const char *earlier);

/* Takes a node out of standby, for whichever time it was set. */
void end_standby(const struct command_input *input, struct plan *plan, const char *node);

/* The value of its own that a resource or node has in the CIB, or NULL. */
const char *own_meta(const struct cluster *cluster, const char *id, const char *name);
const char *own_node_attribute(const struct cluster *cluster, const char *node, const char *name);

/* The value that a resource has of a meta attribute without one of its own, or NULL. */
const char *meta_around(const struct cluster *cluster, const char *id, const char *name);

/* "--NAME=VALUE" in the plan's arena: one argument whatever the value holds. */
const char *option_word(struct plan *plan, const char *name, const char *value);
