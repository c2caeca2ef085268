/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether another host takes a VIP of keepalived when the checks of its holder fail. Pure. The rules
 * are those of keepalived 2.2. */
#pragma once

#include <stdint.h>

struct network_member;
struct network_vip;

enum election_outcome {
	ELECTION_UNKNOWN = 0, /* a configuration is not fully known */
	ELECTION_NO_RIVAL, /* it depends on the priority of a host that is not known */
	ELECTION_MOVES_VIP,
	ELECTION_UNTRACKED,
	ELECTION_NOPREEMPT, /* the rival has the higher priority then, but does not preempt */
	ELECTION_OUTRANKED, /* no rival has a higher priority even then */
};

struct election {
	enum election_outcome outcome;
	/* Of the last two outcomes. If no other host is known, it is taken to be like the holder. */
	const struct network_member *rival;
	/* Of ELECTION_OUTRANKED: the effective priorities after the failure. */
	int64_t holder_priority;
	int64_t rival_priority;
};

/* `holder` is a member with a VRRP instance. */
struct election election_judge(const struct network_vip *vip, const struct network_member *holder);
