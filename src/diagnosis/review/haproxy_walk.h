/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Takes a check through the proxies in the configuration of each HAProxy. */

#pragma once

#include "diagnosis/review/check.h"

struct haproxy_walk {
	struct review *review;
	const struct machine *machine;
	const struct haproxy_model *model;
	struct map seen; /* for the check's own use; it is emptied for each machine */
	struct map reported; /* keys */
};

typedef void haproxy_walk_fn(struct haproxy_walk *walk, const struct haproxy_proxy *proxy);

/* Calls `judge` for each enabled proxy for HTTP or TCP, unless it is uncertain. */
void haproxy_walk_all(struct review *review, haproxy_walk_fn *judge);

/* Calls it for the other proxies and the defaults sections too. */
void haproxy_walk_sections(struct review *review, haproxy_walk_fn *judge);

/* "frontend www", or "defaults". */
const char *haproxy_walk_title(struct review *review, const struct haproxy_proxy *proxy);

/* "conf.d/www.cfg line 12" */
const char *haproxy_walk_location(const struct haproxy_walk *walk, const struct haproxy_line *line);

struct haproxy_risk {
	const char *subject;
	const char *key; /* risks with the same one are one finding; NULL: the subject */
	const char *text;
	const struct haproxy_line *line;
	const char *evidence; /* never a whole line, which may have a password */
	const char *remedy;
	bool is_minor; /* it is only informational */
};

/* Adds a finding, unless its key has one: most balancers have the same files. */
void haproxy_walk_report(struct haproxy_walk *walk, const struct haproxy_risk *risk);

/* The port of "HOST:PORT", or -1. */
int haproxy_walk_port(const char *address);
