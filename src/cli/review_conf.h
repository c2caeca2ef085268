/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds a haproxy.cfg, keepalived.conf or corosync.conf to a review. The checks read its decoded
 * text, so whatever decoding has repaired or removed becomes a finding or a note. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/error.h"
#include "parsers/sanitize/conf_messages.h"

struct network_facts;
struct review;

struct review_conf {
	enum conf_daemon daemon;
	const char *name; /* its host or path; NULL: it is the only one of its kind */
	const char *path; /* absolute, if the user has named the file; else NULL */
	const char *file; /* HAProxy: as the user named it, or as in "conf.d/web.cfg" */
	bool is_loaded; /* HAProxy: its host has reported that it loads this file */
	bool is_repeated; /* HAProxy: another host's files are the same, and have been judged */
	bool is_collected; /* from a node or an archive: the daemon may load other files, too */
	const struct network_facts *facts; /* what its live host reports, or NULL */
	struct bytes raw; /* the original bytes, which may be compressed */
	struct bytes text; /* decoded */
};

/* Adds a file of corosync or keepalived, with the verdict that its daemon gives by the monotonic time `until_ms`. False with
 * `err` if it cannot be parsed. */
bool review_conf_add(struct review *review, const struct review_conf *conf, int64_t until_ms,
		     struct error *err);

/* The same for the files of one HAProxy, in order. The first one describes all. */
void review_conf_add_haproxy(struct review *review, const struct review_conf *confs, size_t count,
			     int64_t until_ms);

void review_conf_done(struct review_conf *conf);
