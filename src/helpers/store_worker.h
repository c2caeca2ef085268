/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The process that polls one server. It sends each new report as a network document in one packet,
 * and exits when its socket is shut down or the server stops listening. */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

#include "helpers/store_servers.h"

#define STORE_WORKER_POLL_MS    4000
#define STORE_WORKER_PACKET_MAX 32768

/* Returns its process ID and sets `fd` to its socket, or returns 0. */
pid_t store_worker_start(const struct store_server *server, bool may_log_in, int *fd);

/* A report that only names the server. */
struct store_report store_worker_blank_report(const struct store_server *server);
