/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The resources that connect to remote nodes and guests, and the nodes that they add. */

#pragma once

#include "parsers/cib_status/status.h"

/* Makes a primitive that Pacemaker adds itself, with a monitor. */
struct element *connections_make_primitive(const char *id, const char *provider, const char *type,
					   const char *interval, struct arena *arena);

/* Makes the connection that Pacemaker adds itself for a node of this name. `managed` may be NULL. */
struct element *connections_make(const char *name, const char *container, const char *managed,
				 struct arena *arena);

/* Adds all remote and guest nodes, and appends a connection for each guest to the resources. */
void connections_read(struct st_cluster *cluster, struct element *resources);

/* Links a connection of the top level with its node. */
void connections_link(struct st_cluster *cluster, struct st_resource *resource);
