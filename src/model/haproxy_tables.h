/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HAProxy's counters besides its statistics: the entries of its stick tables, and the answers of its name servers. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct stick_table {
	const char *name;
	const char *type; /* of its keys: "ip" */
	int64_t size; /* most entries that it can have; -1: not reported */
	int64_t used;
};

/* X(id, the word in `show resolvers`, the end of the metric's name, help) */
#define NAME_SERVER_NUMBERS(X) \
	X(NAME_SERVER_SENT, "sent", "sent", "Queries sent") \
	X(NAME_SERVER_SEND_ERROR, "snd_error", "send_error", "Queries that could not be sent") \
	X(NAME_SERVER_VALID, "valid", "valid", "Valid responses") \
	X(NAME_SERVER_UPDATE, "update", "update", "Responses with a new address") \
	X(NAME_SERVER_CNAME, "cname", "cname", "Responses with an alias (CNAME)") \
	X(NAME_SERVER_CNAME_ERROR, "cname_error", "cname_error", \
	  "Invalid responses with an alias (CNAME)") \
	X(NAME_SERVER_ANY_ERR, "any_err", "any_err", "Responses without an address") \
	X(NAME_SERVER_NX, "nx", "nx", "Responses for names that do not exist (NXDOMAIN)") \
	X(NAME_SERVER_TIMEOUT, "timeout", "timeout", "Queries that timed out") \
	X(NAME_SERVER_REFUSED, "refused", "refused", "Refused queries") \
	X(NAME_SERVER_OTHER, "other", "other", "Other errors") \
	X(NAME_SERVER_INVALID, "invalid", "invalid", "Invalid responses") \
	X(NAME_SERVER_TOO_BIG, "too_big", "too_big", "Oversized responses") \
	X(NAME_SERVER_TRUNCATED, "truncated", "truncated", "Truncated responses") \
	X(NAME_SERVER_OUTDATED, "outdated", "outdated", "Responses that arrived too late")

enum name_server_number {
#define X(id, word, name, help) id,
	NAME_SERVER_NUMBERS(X)
#undef X
		NAME_SERVER_NUMBER_COUNT
};

struct name_server {
	const char *resolvers; /* the section of the configuration that it is in */
	const char *name;
	int64_t numbers[NAME_SERVER_NUMBER_COUNT]; /* -1: not reported */
};

struct haproxy_tables {
	const struct stick_table *tables;
	size_t table_count;
	const struct name_server *servers;
	size_t server_count;
};
