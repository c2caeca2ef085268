/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a line in one of HAProxy's default TCP, HTTP and HTTPS log formats, after any
 * syslog or container prefix. Source: "Log formats" in its configuration.txt.
 *
 *	192.0.2.7:56676 [31/Dec/2026:11:10:59.274] db db/x 1/-1/3006 0 SC 2/1/0/0/3 0/0
 *	192.0.2.7:39556 [31/Dec/2026:11:10:59.212] www web/a 0/0/0/7/7 500 133 - - ---- 2/2/1/0/0 0/0 "GET /x HTTP/1.1"
 */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct arena;

/* Its strings are in the text. */
struct logged_request {
	const char *backend;
	const char *server;
	int64_t ended_ms;
	int64_t status; /* 0: TCP; -1: no response */
	const char *termination;
	const char *rest; /* queues, captures and the request line */
};

/* Cuts up the line. False if it has another format. */
bool logged_request_split(char *line, struct logged_request *out);

bool logged_request_has_failed(const struct logged_request *request);

/* Its method and masked path (model/request_path.h); "" if it has none. */
const char *logged_request_mask(const struct logged_request *request, struct arena *arena);
