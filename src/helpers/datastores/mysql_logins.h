/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the logins that a site's health check, resource agent or root uses for MariaDB. */

#pragma once

#include <stdbool.h>

struct arena;
struct datastore_target;
struct vec;

struct mysql_login {
	const char *user; /* NULL: there is no login */
	const char *password; /* "": none */
	const char *host; /* these three name the server that it is for; "": any */
	const char *port;
	const char *socket;
	bool wants_tls;
};

/* Appends those for this server as struct mysql_login, the most privileged first. There are none
 * unless `may_log_in`. */
void mysql_logins_find(const struct datastore_target *target, struct arena *arena, struct vec *out);

/* These parse an option file such as .my.cnf, and clustercheck's shell variables, in place. Nothing
 * is included or expanded. */
struct mysql_login mysql_logins_parse_options(char *text);
struct mysql_login mysql_logins_parse_variables(char *text);
