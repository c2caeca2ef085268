/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The process that polls one server. It sends each new report as a network document in one packet,
 * and exits when its socket is shut down or the server stops listening. */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

#include "helpers/datastore_servers.h"

#define DATASTORE_WORKER_POLL_MS    4000
#define DATASTORE_WORKER_PACKET_MAX 32768

/* Returns its process ID and sets `fd` to its socket, or returns 0. */
pid_t datastore_worker_start(const struct datastore_server *server, bool may_log_in, int *fd);

/* A report that only names the server. */
struct datastore_report datastore_worker_blank_report(const struct datastore_server *server);
