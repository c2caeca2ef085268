/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds a haproxy.cfg, keepalived.conf or corosync.conf to a review. The checks read its decoded
 * text, so whatever decoding has repaired or removed becomes a finding or a note. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/error.h"
#include "parsers/sanitize/complaints.h"

struct review;

struct review_conf {
	enum conf_daemon daemon;
	const char *name; /* its host or path; NULL: it is the only one of its kind */
	struct bytes raw; /* the original bytes, which may be compressed */
	struct bytes text; /* decoded */
};

/* Adds a file, with the verdict of its daemon. Returns the signal that ended it, or 0. */
int review_conf_judge(struct review *review, const struct review_conf *conf, int64_t limit_ms);

/* Adds the file of a cluster node, and runs no daemon. False with `err` if it cannot be parsed. */
bool review_conf_add(struct review *review, const struct review_conf *conf, struct error *err);

void review_conf_done(struct review_conf *conf);
