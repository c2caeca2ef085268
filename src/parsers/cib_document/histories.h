/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The histories of a CIB that is followed from change to change. They are nearly all of a large CIB, and as nodes of libxml2, each
 * operation takes 4 kB. So they are taken out of the tree, and changed here; the rest of the tree is small, and changed by libcib.
 *
 * The changes have Pacemaker's second format (1.1.12 and later): each has the path of an element, with the ids on the way. They are made in
 * Pacemaker's order: deleted and modified elements first, then new and moved ones, by position. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct _xmlNode; /* libxml2's */
struct histories;
struct status_node_state;

/* `release` removes an element from its tree, and frees it. */
struct histories *histories_new(void (*release)(struct _xmlNode *element));
void histories_free(struct histories *histories); /* NULL is fine */

/* Takes the histories out of a CIB's tree. One that is not as Pacemaker writes it stays there. Call it at first, and after each change of
 * the tree. */
void histories_take(struct histories *histories, struct _xmlNode *cib);

/* Applies the changes of these histories, and removes them from the patchset; the tree gets the rest. False if they do not fit: then tree
 * and histories cannot be used any more. */
bool histories_change(struct histories *histories, struct _xmlNode *patchset);

/* Sets the history of a node, if it was taken. It is borrowed until the next change. */
void histories_lend(const struct histories *histories, struct status_node_state *state);

/* The approximate memory use in bytes. */
size_t histories_size(const struct histories *histories);

/* Whether most of the memory is for strings that are not used any more: then it is better to begin anew. */
bool histories_are_worn(const struct histories *histories);
