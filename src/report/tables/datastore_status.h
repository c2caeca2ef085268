/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a database or broker stands, by its own report and what the path has made of it. */

#pragma once

#include "model/inventory/datastore_list.h"
#include "model/world.h"

struct datastore_status {
	const struct datastore_list_member
		*member; /* of a group: the worst one; NULL if it is empty */
	enum mark mark;
	const char *state; /* "OK", "not checked", "impaired" */
	const char *text; /* "disk alarm on db1"; NULL: nothing is wrong */
};

struct datastore_status datastore_status_of_member(const struct world_cluster *wc,
						   const struct datastore_list_member *member);
struct datastore_status datastore_status_of_group(const struct world_cluster *wc,
						  const struct datastore_list_group *group);

/* The worse of what Pacemaker or HAProxy and the server itself say. `member` may be NULL. */
enum mark datastore_status_part_mark(const struct world_cluster *wc,
				     const struct application_node *part,
				     const struct datastore_list_member *member);
