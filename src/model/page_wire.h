/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How holter and the node reader refer to an HAProxy for which no stats socket was found. */

#pragma once

/* In place of a socket's path, for holter-haproxy-ask and holter-service-ask. */
#define PAGE_WIRE_TARGET "page"

/* A line for that target. The response is "located SOCKET FILE" for each configuration file or
 * directory of an HAProxy whose socket has a path on the host, and for the default file if no
 * HAProxy is running with it. That line begins with "unused" if the host shows no use of the file. */
#define PAGE_WIRE_LOCATE "locate"

/* Begins each error of holter-haproxy-ask for that target. Only the next two have a fixed text. */
#define PAGE_WIRE_ERROR     "page: "
#define PAGE_WIRE_STOPPED   "HAProxy is not running"
#define PAGE_WIRE_ELSEWHERE "its stats page is bound to an address that this host does not hold"
