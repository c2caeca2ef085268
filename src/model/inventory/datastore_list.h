/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The databases and brokers that report, grouped by application. Those that belong to none are
 * grouped by product and port. That does not prove that they replicate, so they do not become
 * applications, on which rules and jobs rely. Pure. */

#pragma once

#include "model/inventory/reports.h"

struct datastore_list_member {
	const char *node;
	struct hosted_datastore datastore;
	bool is_behind; /* by reports_is_behind() */
	const char *lag_text; /* "40s behind", or NULL */
	const char *text; /* "replica of db1, 40s behind, read-only"; never NULL */
	const char *details; /* the same without a mere role: "checked" */
};

struct datastore_list_group {
	const char *key; /* "MySQL:3306"; NULL for an application's group, as is the title */
	const char *title; /* "Galera :3306" */
	struct datastore_list_member *members;
	size_t count;
	size_t cap;
};

struct datastore_list {
	const struct datastore_list_group *of_applications; /* parallel to cluster.applications */
	struct datastore_list_group *others;
	size_t other_count;
	size_t other_cap;
};

/* Builds it in the cluster's arena. NULL if nothing reports. */
const struct datastore_list *datastore_list_join(const struct cluster *cluster);

/* These two return an empty one in place of NULL. */
const struct datastore_list *datastore_list_of(const struct cluster *cluster);
const struct datastore_list_group *datastore_list_group_of(const struct cluster *cluster,
							   const struct application *application);

/* NULL if the application's server on this node does not report. */
const struct datastore_list_member *datastore_list_find(const struct cluster *cluster,
							const struct application *application,
							const char *node);

/* Whether there is an application, or anything that reports. `cluster` may be NULL. */
bool datastore_list_has_any(const struct cluster *cluster);

/* What a replica is if it is far from current: "not replicating" or "40s behind". Else NULL, also for NULL. */
const char *datastore_list_staleness(const struct datastore_list_member *member);

/* reports_lag() with -1 for what is unknown, so that 0 means a replica that is seen to keep up. */
struct datastore_lag datastore_list_measure_lag(const struct cluster *cluster,
						struct hosted_datastore datastore);
