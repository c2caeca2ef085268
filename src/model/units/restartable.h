/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether the unit or container behind a server may be restarted. The command, and so the menu, the job and the next
 * step of a problem all use this one answer. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "model/units/shared_unit.h"

struct cluster;
struct cluster_proxy;
struct node_service;

enum restartable_answer {
	RESTARTABLE_YES = 0,
	RESTARTABLE_UNREPORTED, /* the node has not reported what serves the port */
	RESTARTABLE_TAKEN, /* another program is listening on the port */
	RESTARTABLE_MANAGED, /* by Pacemaker */
	RESTARTABLE_HELD, /* the unit is not the server */
	RESTARTABLE_HAS_DEPENDENT, /* systemd would also restart a resource, or Pacemaker itself */
	RESTARTABLE_NO_STATUS, /* Pacemaker may manage it, and its status is unknown */
	RESTARTABLE_NO_CIB, /* an agent may manage it, and its parameters are unknown */
	RESTARTABLE_UNPROVEN, /* only its name ties the unit to the server */
};

struct restartable {
	enum restartable_answer answer;
	const struct node_service *service; /* NULL if UNREPORTED */
	size_t resource; /* MANAGED, HAS_DEPENDENT: index into cluster.resources, or CLUSTER_NONE */
	enum shared_unit shared_unit; /* HELD */
};

struct restartable restartable_judge(const struct cluster *cluster,
				     const struct cluster_proxy *server);

/* True for RESTARTABLE_YES. Otherwise `err` has the reason, and what to do instead. */
bool restartable_check(const struct cluster *cluster, const struct cluster_proxy *server,
		       const struct restartable *restartable, struct error *err);

/* Whether Pacemaker is monitored but was not read, so that any unit may be a resource. */
bool restartable_lacks_status(const struct cluster *cluster);
