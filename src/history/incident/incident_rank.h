/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How grave the events of an incident are. Pure. */

#pragma once

#include <stdbool.h>

struct timeline_event;

/* Lower ranks can be effects of planned work, which takes servers and links down. */
#define RANK_OF_FAULT 3
/* A node was fenced, or worse. */
#define RANK_OF_FENCING 7
/* Requests that fail while every server is up. */
#define RANK_OF_FAILURES 2

/* Ranks an event by how well it describes the trouble; 0: nothing was wrong. */
int incident_rank(const struct timeline_event *event);

/* Whether the event is about a node as a whole, or about quorum. */
bool incident_rank_is_of_node(const struct timeline_event *event);
