/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stands in for the stats socket of a host's only HAProxy, by reading the stats page that its
 * configuration declares. Neither the password nor the request ever leaves the host. */

#pragma once

#include "base/bytes.h"
#include "base/error.h"

/* Appends what a socket would respond to `line`; a page knows only "show info; show stat". If the
 * process does have a socket, as in a container that only root can inspect, that responds instead.
 * model/page_wire.h has the errors that holter tells apart. */
bool stats_page_query(const char *line, struct bytes *out, struct error *err);
