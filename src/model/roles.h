/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The roles of a backend's servers, as their health checks show them. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/cluster.h"
#include "model/names.h"

struct profile_manager;

/* Copies the string that a server's failed tcp-check expected. False if it names none. */
bool roles_expected_string(const struct hap_row *server, char out[static NAMES_MAX]);

/* Whether a server is DOWN in a way that can mean "not me". A refused connection never does. */
bool roles_declines(const struct cluster_service *s, const struct hap_row *server);

/* Whether its last check passed. After a reload, HAProxy shows each server as UP until its first
 * check. */
bool roles_passes(const struct hap_row *server);

/* Whether a server is UP only because its first check has not ended. */
bool roles_is_unchecked(const struct hap_row *server);

/* Whether a server has a sorry page in place of the service. */
bool roles_is_fallback(const struct cluster_service *s, const struct hap_row *server);

/* Whether such servers get all clients. */
bool roles_is_on_fallback(const struct cluster_service *s);

/* Whether a backend selects a role by more than its name. */
bool roles_are_known(const struct cluster_service *s);

/* Whether DOWN, or a lack of servers, need not be a fault in this backend. */
bool roles_expect_down(const struct cluster_service *s);

/* Whether a switchover, or a replica's restart, has completed within this time. */
bool roles_have_switched(const struct cluster *cluster, const struct cluster_service *s,
			 int64_t within_s);

/* What may fail the backend's primary over, unless Pacemaker does; or NULL. */
const struct profile_manager *roles_manager(const struct cluster_service *s);

/* "primary pg1, 2 standbys", "2 replicas, 1 down". NULL if the backend selects no role. */
const char *roles_summary(const struct cluster *cluster, const struct cluster_service *s, char *out,
			  size_t size);

/* Whether Pacemaker and a check that selects a role agree that a DOWN server is a replica. */
bool roles_is_confirmed_replica(const struct cluster *cluster, const struct cluster_proxy *server);

/* Whether screens call a DOWN server a standby. */
bool roles_is_standby(const struct cluster *cluster, const struct cluster_proxy *server);
