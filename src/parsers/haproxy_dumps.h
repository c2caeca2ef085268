/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses HAProxy's `show sess` and `show table NAME`. From 1.5 to 3.x, a row is an address and
 * NAME=VALUE words, of which later versions only have more. An empty line ends a complete dump:
 *
 *	0x7f8a740427b0: proto=tcpv4 src=192.0.2.7:39570 fe=www be=web srv=b ts=00 age=3s calls=3
 *
 *	# table: web, type: ip, size:1048576, used:2
 *	0x556b55f4c790: key=192.0.2.7 use=0 exp=3599982 server_id=1 http_req_rate(10000)=4
 *
 * Both accept any text, which they cut up, and keep none of it that they have not validated. */

#pragma once

#include "model/clients.h"

struct arena;

void haproxy_dumps_read_sessions(char *text, const struct clients_scope *scope, struct arena *arena,
				 struct clients_answer *answer);
void haproxy_dumps_read_table(char *text, const struct clients_scope *scope, struct arena *arena,
			      struct clients_answer *answer);

/* Whether HAProxy allows this name for a proxy, server or table. Such a name is safe in a command. */
bool haproxy_dumps_is_name(const char *name);
