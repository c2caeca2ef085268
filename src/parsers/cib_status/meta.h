/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The meta attributes of resources, and the settings that follow from them. */

#pragma once

#include "parsers/cib_status/status.h"

void meta_read_defaults(struct st_cluster *cluster);

/* Sets the fields that depend on meta attributes; `xml` and `parent` have to be set. */
void meta_read(struct st_cluster *cluster, struct st_resource *resource);

/* A meta attribute: the resource's own, its parents' or the default; NULL: it is not set. */
const char *meta_get(struct st_cluster *cluster, const struct st_resource *resource,
		     const char *name);

/* A parameter of the resource's agent on a node, which may be NULL. */
const char *meta_parameter(struct st_cluster *cluster, const struct st_resource *resource,
			   const struct st_node *node, const char *name);

/* The highest role that target-role allows; PCMK_ROLE_UNKNOWN: any. */
enum pcmk_role meta_target(struct st_resource *resource);

/* Whether target-role keeps the resource stopped, or in a promotable clone unpromoted. */
bool meta_is_disabled(struct st_resource *resource);

/* Whether an element is a connection to a remote node. */
bool meta_is_connection(const struct element *xml);
