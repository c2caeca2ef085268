/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the failed requests in lines of HAProxy's default TCP, HTTP and HTTPS log formats, after any
 * syslog or container prefix. Source: "Log formats" in its configuration.txt.
 *
 *	192.0.2.7:56676 [31/Dec/2026:11:10:59.274] db db/x 1/-1/3006 0 SC 2/1/0/0/3 0/0
 *	192.0.2.7:39556 [31/Dec/2026:11:10:59.212] www web/a 0/0/0/7/7 500 133 - - ---- 2/2/1/0/0 0/0 "GET /x HTTP/1.1"
 */

#pragma once

#include "model/clients.h"

struct arena;

/* Begins the first line of the text, which names the log. */
#define HAPROXY_REQUESTS_HEADER "log "

/* Its second line, if earlier failures were left out. */
#define HAPROXY_REQUESTS_CUT "cut"

/* The period that counts as recent. It ends with the backend's last line, because the log names no
 * time zone. */
#define HAPROXY_REQUESTS_PERIOD_MS (15 * INT64_C(60000))

/* Accepts any text, which it cuts up. */
void haproxy_requests_read(char *text, const struct clients_scope *scope, struct arena *arena,
			   struct clients_answer *answer);
