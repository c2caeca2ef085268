/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Listens for the VRRP adverts of other hosts over IPv4 (RFC 5798), and sends nothing. Needs root. */
#pragma once

#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;

struct adverts {
	int fd; /* -1: not listening */
	int ah_fd; /* for auth_type AH; valid with `fd` */
	int64_t since_ms; /* monotonic */
	int64_t lost_ms; /* monotonic: when packets last could not be parsed */
	struct vec heard;
};

/* Begins to listen, if it has not and may, and also on the interface of this instance. */
void adverts_listen(struct adverts *adverts, const struct vrrp_instance *instance);

/* Reads the adverts that have arrived. Skips those from one of our own addresses. */
void adverts_receive(struct adverts *adverts, const struct names *own);

/* Sets `heard` and `advertiser` of an instance, by the adverts for its first address since `after_ms` (monotonic). */
void adverts_judge(const struct adverts *adverts, int64_t after_ms, struct vrrp_instance *instance,
		   struct arena *arena);
