/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Applies steps to a copy of the CIB whose tools need a real cluster. */

#pragma once

#include <stdbool.h>

struct sandbox_injection;
struct step;
struct xml_edit;

/* Removes failures from a CIB's history as crm_resource --cleanup and --refresh do. The tool itself cannot run on a copy (2.1.5
 * ends by signal 11). Without --force they act on the whole group, clone or bundle of the resource (NULL: all). Resources that
 * are probed again are found as they are now, without their failures. `node` is NULL for all nodes. */
void trial_forget(struct xml_edit *cib, const char *resource, const char *node);

/* Removes the whole history of these resources (NULL-terminated, or NULL), since the
 * scheduler reacts to that before they are probed again. */
void trial_erase_history(struct xml_edit *cib, const char *const *ids);

/* Marks in a CIB that Pacemaker stops on a node, as its own shutdown does. */
void trial_leave(struct xml_edit *cib, const char *node);

/* Sets a transient attribute of a node that has a state. */
void trial_set_attribute(struct xml_edit *cib, const char *node, const char *name,
			 const char *value);

/* For a CIB without a status: marks all members as online, with quorum. */
void trial_join_all(struct xml_edit *cib);

/* Marks a node in a CIB as off, as Pacemaker does when that is confirmed: nothing runs there any more. */
void trial_confirm(struct xml_edit *cib, const char *node);

/* Returns in `out` the event that stands for a step whose tool does not change the CIB. False: there is none. */
bool trial_injection(const struct step *step, struct sandbox_injection *out);
