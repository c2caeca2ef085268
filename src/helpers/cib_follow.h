/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stands in for holter-cib-watch (model/cib_wire.h, version 1) with the node's own tools, because
 * libcib has no stable ABI.
 *
 * Only cibadmin is trusted: each heartbeat follows a query of the CIB's root element, which has the
 * versions of both the configuration and the status. crm_mon merely makes the next query come
 * sooner, by redrawing its screen. It runs as a console, because with --daemonize it would write
 * files and outlive this process. */

#pragma once

/* With CHANNEL_REPEAT, it is a worker that prints the root element. */
int cib_follow_main(int argc, char **argv);
