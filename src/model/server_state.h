/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why HAProxy keeps a server out of use: `show servers state`, which sockets of 1.6 and later answer. A status says
 * MAINT or DRAIN, and not who wanted it so. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/haproxy.h"

/* Bits of srv_admin_state: HAProxy's SRV_ADMF_*. */
enum server_admin {
	SERVER_FORCED_MAINT = 0x01, /* by a command, the page, an agent, or the configuration */
	SERVER_INHERITED_MAINT = 0x02, /* from the server that it tracks */
	SERVER_CONFIGURED_MAINT =
		0x04, /* "disabled" in the configuration; stays when it is made ready */
	SERVER_FORCED_DRAIN = 0x08,
	SERVER_INHERITED_DRAIN = 0x10,
	SERVER_RESOLUTION_MAINT = 0x20, /* its name has no address */
	SERVER_NAME_SET = 0x40, /* its name was set by a command: SRV_ADMF_HMAINT */
};

/* X(bit, word in JSON) */
#define SERVER_ADMINS(X) \
	X(SERVER_FORCED_MAINT, "forced_maint") \
	X(SERVER_INHERITED_MAINT, "inherited_maint") \
	X(SERVER_CONFIGURED_MAINT, "configured_maint") \
	X(SERVER_FORCED_DRAIN, "forced_drain") \
	X(SERVER_INHERITED_DRAIN, "inherited_drain") \
	X(SERVER_RESOLUTION_MAINT, "resolution_maint") \
	X(SERVER_NAME_SET, "name_set")

struct server_state {
	const char *proxy;
	const char *name;
	const char *
		address; /* as the statistics have it: "10.0.0.1:80", "[2001:db8::1]:80"; or NULL */
	const char *fqdn; /* the name that its address is looked up by, or NULL */
	uint32_t admin; /* bits of enum server_admin */
	int64_t weight; /* that it was given, also while it starts slowly; -1 not told */
	int64_t initial_weight; /* of the configuration; -1 not told */
	int64_t check_port; /* where its check goes instead of the server's own port; 0 there; -1 not told */
	int8_t checked; /* a check or an agent decides whether it is up: TRI_* */
};

struct server_states {
	bool told; /* false: this HAProxy does not know the question, or this socket must not ask it */
	const struct server_state *rows; /* in the order of the answer: that of show stat */
	size_t count;
};

/* The words of all bits: X(bit, word) as an array ending with a word of NULL, in the order of the bits. */
struct server_admin_word {
	uint32_t bit;
	const char *word;
};
extern const struct server_admin_word server_admin_words[];

/* Whether it is drained, which a server that is down does not say of itself. `state` may be NULL. */
bool server_is_drained(const struct server_state *state);

#define SERVER_REASON_SIZE 256

/* Why a server is out of use, in plain words: "set by an operator", "disabled in the configuration or set by an
 * operator", also several: "set by an operator and follows web/s1"; of one that is down, whether it is drained besides.
 * "" where it is in use, where `state` (which may be NULL, or older than the row) does not explain the row. Returns
 * `out`. */
const char *server_reason(const struct hap_row *row, const struct server_state *state,
			  char out[static SERVER_REASON_SIZE]);
