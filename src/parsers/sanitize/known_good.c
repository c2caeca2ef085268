/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Minimal valid configurations, used to test that a daemon's own syntax check works at all. */

#include "parsers/sanitize/known_good.h"

#include "model/tri.h"

/* Each must be valid on any host, and for every supported version. */
static const char *const known_good_files[CONF_DAEMON_COUNT] = {
	/* The node has no name, so corosync must also be able to list the host's addresses. */
	[CONF_COROSYNC] = "totem {\n"
			  "version: 2\n"
			  "cluster_name: holter\n"
			  "transport: udpu\n"
			  "}\n"
			  "nodelist {\n"
			  "node {\n"
			  "nodeid: 1\n"
			  "ring0_addr: 127.0.0.1\n"
			  "}\n"
			  "}\n",
	[CONF_HAPROXY] = "frontend holter\n"
			 "bind 127.0.0.1:1\n"
			 "timeout client 1s\n",
	[CONF_KEEPALIVED] = "global_defs {\n"
			    "router_id holter\n"
			    "}\n",
};

int8_t known_good_judge(enum conf_daemon daemon, known_good_check_fn *check, void *user)
{
	const int8_t is_valid = check(user, NULL);
	if (is_valid == TRI_FALSE && check(user, known_good_files[daemon]) != TRI_TRUE)
		return TRI_UNKNOWN;
	return is_valid;
}
