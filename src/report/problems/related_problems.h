/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The problems that belong on the page of an entity, for the console and the web page. An entity
 * that is wrong often has no problem of its own: its node is lost, or its HAProxy is full. */

#pragma once

#include <stddef.h>

#include "base/arena.h"
#include "model/subject.h"
#include "model/world.h"

enum problem_relation {
	RELATED_NONE = 0,
	RELATED_OWN, /* the problem is about the entity, or concerns it */
	RELATED_CAUSE, /* it does not, but it is why the entity is marked as wrong */
};

/* Each returns one value for each of wc->problems, in the arena. A cause comes before its effects, as it does there. */

/* For a page that has only a name, and not its kind: that of an event, or of a row that has gone. `mark` is that of the page. */
const enum problem_relation *related_problems_of_name(const struct world_cluster *wc,
						      const char *name, enum mark mark,
						      struct arena *arena);

const enum problem_relation *related_problems_of_entity(const struct world_cluster *wc,
							enum entity_kind kind, const char *name,
							enum mark mark, struct arena *arena);

const enum problem_relation *related_problems_of_source(const struct world_cluster *wc,
							const char *name, enum mark mark,
							struct arena *arena);

const enum problem_relation *related_problems_of_node(const struct world_cluster *wc,
						      const struct cluster_node *node,
						      struct arena *arena);

/* The problems of the fenced node itself, and not those of whatever runs on it. */
const enum problem_relation *related_problems_of_fencing(const struct world_cluster *wc,
							 const char *target, enum mark mark,
							 struct arena *arena);

/* `index` is into cluster.resources. What is wrong with a member is wrong with its group or clone. */
const enum problem_relation *related_problems_of_resource(const struct world_cluster *wc,
							  size_t index, struct arena *arena);

const enum problem_relation *related_problems_of_service(const struct world_cluster *wc,
							 const struct cluster_service *service,
							 struct arena *arena);

/* `service` is a hop of wc->problems->path. */
const enum problem_relation *related_problems_of_path(const struct world_cluster *wc,
						      uint32_t service, struct arena *arena);

/* `index` is into cluster.proxies. A backend is asked for as its service. */
const enum problem_relation *related_problems_of_proxy(const struct world_cluster *wc, size_t index,
						       struct arena *arena);
