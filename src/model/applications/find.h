/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the applications of a cluster by the agents of its resources. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/memo.h"
#include "model/cluster.h"

/* Zero-initialise all but the cluster, which gets the applications in its arena. */
struct application_search {
	struct cluster *cluster;
	size_t at; /* index of the next resource */
	struct application *found;
	size_t cap;
	struct memo kinds; /* agents to their kinds */
	const struct application_node **lists; /* as struct app has it */
	struct app_node *nodes; /* of the application that is examined */
	/* of the applications so far: one for each, and one for each node with a part in it */
	size_t rows;
};

/* Examines some more resources, at most one application among them. False: there are no more. */
bool applications_find(struct application_search *search);

/* Frees the memory of the search, but not the applications. */
void applications_done(struct application_search *search);
