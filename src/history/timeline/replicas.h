/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the replicas of bundles among past operations, and their hosts over time. A log has no
 * configuration, so this goes by Pacemaker's names: the container "db-podman-0" runs the guest node
 * "db-0", whose connection is the resource "db-0". */

#pragma once

#include "base/map.h"
#include "base/vec.h"
#include "history/timeline/event.h"

struct arena;

struct replicas {
	struct arena *arena;
	struct vec items; /* struct past_replica */
	struct map by_part; /* the names of containers and guests, to indices of `items` */
	struct vec changes; /* struct node_time, by guest: the starts and stops of its container */
	struct vec hosts; /* const char *, by node_time.order */
};

/* `done`: struct operation_done. Labels are allocated in the arena. */
struct replicas replicas_find(const struct vec *done, struct arena *arena);
void replicas_done(struct replicas *replicas);

/* Sets the label and the host of a resource's event, and its flags as a part of a replica. */
void replicas_label_operation(const struct replicas *replicas, struct timeline_event *event);

/* The same for a guest node that comes or goes, with its text. Other events stay as they are. */
void replicas_label_guest(const struct replicas *replicas, struct timeline_event *event);
