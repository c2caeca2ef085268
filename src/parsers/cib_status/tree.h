/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The tree of resources, and how to find one. */

#pragma once

#include "parsers/cib_status/status.h"

/* Adds a resource as its parent's last child. */
void tree_add(struct st_resource *parent, struct st_resource *child, struct arena *arena);

/* Whether one more resource may be made for a number in the document: a mistyped one must not fill the memory. If not, the whole status
 * becomes doubtful. */
bool tree_may_make(struct st_cluster *cluster);

/* Makes a resource and its children available to tree_find(). Of two with the same id, the first counts. */
void tree_register(struct st_cluster *cluster, struct st_resource *resource);

/* Finds a resource by its id: "web", or "web:0" for an instance; NULL: there is none. */
struct st_resource *tree_find(const struct st_cluster *cluster, const char *id);

/* The same, but also by the id in a history, where "web" can be an instance. */
struct st_resource *tree_find_known(const struct st_cluster *cluster, const char *id);

/* Sets the id of an instance in a history; NULL: none any more. */
void tree_set_past_id(struct st_cluster *cluster, struct st_resource *resource, const char *id);

/* The outermost parent below a bundle: for an instance, its clone. */
struct st_resource *tree_top(struct st_resource *resource);

bool tree_is_bundled(struct st_resource *resource);

/* The id without an instance's number: "web" of "web:12". */
const char *tree_base_id(const char *id, struct arena *arena);
