/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The conventions by which operators and installers name things: the other half of profile.h.
 * Whatever follows from them is an inference. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/names.h"

struct arena;

enum name_kind { NAME_OF_BACKEND, NAME_OF_RESOURCE, NAME_OF_UNIT };

/* A name in lowercase, with '_' for '-', and without its usual affixes: "be_nova-api",
 * "openstack-nova-api-clone" and "tripleo_nova_api.service" are "nova_api". Points into `buffer`;
 * NULL if the name is empty or too long. */
const char *profile_names_plain(const char *name, enum name_kind kind,
				char buffer[static NAMES_MAX]);

/* How well the name of a unit or container fits that of a backend; 0: not at all. */
int profile_names_rate_unit(const char *backend, const char *unit);

#define DAEMON_NAMES 3

/* Writes the other plain names that the daemon behind a backend may have. Returns their number. */
size_t profile_names_daemons_of(const char *backend, char names[static DAEMON_NAMES][NAMES_MAX]);

/* The nth web server that may run a backend without a daemon of its own; NULL after the last. */
const char *profile_names_web_server_of(const char *backend, size_t n);

/* The nth name that the unit of a container may have; NULL after the last. */
const char *profile_names_container_unit(const char *container, size_t n, struct arena *arena);

/* Whether a unit has such a name, and whether that is an OpenStack installer's. NULL has none. */
bool profile_names_is_container_unit(const char *unit);
bool profile_names_is_openstack_unit(const char *unit);

/* The container or Compose project that a unit is named for: "shop.service" of
 * "docker-shop.service" or "compose@shop.service". Points into `unit`. */
const char *profile_names_started_container(const char *unit);

/* Whether a container copies its configuration from this mount point when it starts. */
bool profile_names_is_copied_volume(const char *target);

/* Whether `name` is what pcs calls a clone of this resource. */
bool profile_names_is_clone_of(const char *name, const char *resource);

/* Whether a server is named after a node: "node2-http", but not "node21". */
bool profile_names_has_node(const char *server, const char *node);

/* Whether a frontend is named for HAProxy's own pages: "haproxy.stats", but not "statsd". */
bool profile_names_is_stats(const char *frontend);

/* Whether a backend is named for clients that only read. */
bool profile_names_is_for_readers(const char *backend);

/* Whether a resource is named for fencing, or for this fence agent. */
bool profile_names_is_fence_device(const char *resource, const char *agent);

/* Whether a node attribute is named for the node's own address: "node-ip", but not "gateway-ip". */
bool profile_names_is_own_address(const char *attribute);

/* Of an agent, unit, image or resource. NULL is fine. */
bool profile_names_has_haproxy(const char *name);

/* Whether a resource or its agent is named for a monitoring tool. NULL is fine. */
bool profile_names_is_monitoring(const char *name);

/* Whether a process has its interpreter's name, so that only its arguments identify it. */
bool profile_names_is_interpreter(const char *program);

/* The length of the bundle's name in that of a replica's container, "db-podman-0"; else 0. */
size_t profile_names_bundle_len(const char *container);

/* Whether a unit is that of an SAP instance: "SAPHN1_03.service". NULL is fine. */
bool profile_names_is_sap_unit(const char *unit);

/* Whether the type of an agent is named for SAP, or for reporting node health. */
bool profile_names_is_sap_agent(const char *type);
bool profile_names_is_health_agent(const char *type);

/* Whether an SAP instance, "NWP_ERS10_sapers", has the lock table or its replica. */
bool profile_names_is_sap_central(const char *instance);
bool profile_names_is_sap_abap_central(const char *instance); /* not that of a Java stack */
bool profile_names_is_sap_replication(const char *instance);
