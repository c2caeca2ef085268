/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The handshake of MySQL and MariaDB. They block a host after max_connect_errors unfinished ones, and
 * behind a proxy that is every client. A denied login does not count, so a probe attempts one, without
 * a password. Pure. */
#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/network/mysql_protocol.h"

struct bytes;

enum mysql_verdict {
	MYSQL_UNDECIDED = 0, /* more of the response is needed */
	MYSQL_OTHER_PROTOCOL,
	MYSQL_RESPONDS, /* it has accepted or denied the login */
	MYSQL_BLOCKS, /* it has blocked the host */
	MYSQL_IS_FULL, /* too many connections */
	MYSQL_UNFINISHED, /* the server may have counted an error */
};

/* Zero-initialize it for each connection. */
struct mysql_handshake {
	size_t consumed; /* bytes of the response */
	bool is_greeted;
};

/* Takes the whole response so far, and appends what to send next to `reply`. */
enum mysql_verdict mysql_advance(struct mysql_handshake *handshake, const char *response,
				 size_t len, struct bytes *reply);

/* Appends the reply to a greeting, which does not depend on it. */
void mysql_write_login(struct bytes *out);
