/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the certificates in the configuration of the listening daemons, without knowing its syntax
 * (network_facts.certificates). */

#pragma once

#include "base/vec.h"
#include "model/network/facts.h"

/* Zero-initialize it. */
struct certificate_watch {
	struct arena *arena;
	struct vec named; /* the files that each daemon's configuration names */
	uint64_t stamp; /* of the configurations at that time */
	int64_t due_ms; /* monotonic */
};

/* `facts` must already have the daemons. */
void certificate_watch_report(struct certificate_watch *watch, struct arena *arena,
			      struct network_facts *facts);
