/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a backend's failed requests in HAProxy's log (model/logged_request.h). */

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
