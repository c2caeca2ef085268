/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Who still hears a host? One that holter cannot reach may be serving every client, so all advice
 * to power on or reset a host, or to declare it off, depends on this answer. Pure. */

#pragma once

#include <stdbool.h>

struct cluster;

/* From the weakest evidence to the strongest. */
enum liveness_witness {
	WITNESS_NONE = 0,
	WITNESS_VRRP, /* a peer receives adverts that can hardly be another host's */
	WITNESS_HEALTH_CHECK, /* it responded to HAProxy's last check of one of its servers */
	WITNESS_SSH_REFUSAL,
	WITNESS_REPORT, /* it responded to the last of holter's occasional queries */
	WITNESS_SSH, /* it is responding to holter's polls */
	WITNESS_PACEMAKER,
	WITNESS_COROSYNC,
};

struct liveness {
	enum liveness_witness witness; /* the strongest */
	bool is_unreachable; /* holter queries it over ssh, and every query fails */
	bool has_fallen_silent; /* it is unreachable, and its heartbeats have stopped as well */
};

/* `host` is the name of a node, or an ssh destination without its user. */
struct liveness liveness_of(const struct cluster *cluster, const char *host);

/* Whether there is any witness. If not, the host may still be alive. */
bool liveness_is_heard(const struct cluster *cluster, const char *host);

/* Whether the evidence is current and cannot be about another host. Only such evidence may forbid
 * an action: the rest can outlast a power-off, or depend on a matching name. */
bool liveness_is_certain(enum liveness_witness witness);

/* "corosync reports it as a member" */
const char *liveness_text(enum liveness_witness witness);
