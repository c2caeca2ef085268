/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Clones and their instances. Those of an anonymous clone are interchangeable: reading the history of a node decides which one is there. */

#pragma once

#include "parsers/cib_status/status.h"

/* Reads a clone's child and makes its instances. False if Pacemaker would reject it. */
bool clones_read(struct st_cluster *cluster, struct st_resource *clone);

/* Makes a clone anonymous, since its agent does not distinguish instances. */
void clones_set_anonymous(const struct st_cluster *cluster, struct st_resource *clone);

/* Records for the instance of a resource that it is on a node, or will be. */
void clones_place(struct st_cluster *cluster, struct st_resource *resource, struct st_node *node);

/* The instance to which the history of a node belongs; in a cloned group, its member that corresponds to `member`. */
struct st_resource *clones_instance_on(struct st_cluster *cluster, struct st_resource *clone,
				       const struct st_resource *member, struct st_node *node);
