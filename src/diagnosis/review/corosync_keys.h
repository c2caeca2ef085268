/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The settings of corosync 2 and 3, and their valid values. Source: exec/coroparse.c and exec/totemconfig.c of corosync 3.1. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#define COROSYNC_LINKS_MAX      8
#define COROSYNC_TIMEOUT_MIN_MS 30

struct corosync_conf;
struct review;

struct corosync_key {
	const char *name; /* without the number of its node or interface */
	const char *choices; /* "yes|no", or NULL */
	int64_t min;
	int64_t max; /* 0: it is not a number */
};

/* The name of a setting's key: "nodelist.node.name" for "nodelist.node.0.name". */
const char *corosync_key_name(struct review *review, const char *name);

/* NULL: corosync has no such key. */
const struct corosync_key *corosync_find_key(const char *name);

/* Returns the known key of the same name in another section, or NULL. Only settings at the top level or in a main section are checked. */
const char *corosync_find_misplaced(const char *name);

/* Returns the known key of which this name may be a misspelling, or NULL. */
const char *corosync_find_nearest(const char *name);

/* Whether the name of any setting begins with one of these: "totem.|quorum.". */
bool corosync_has_prefix(const struct corosync_conf *conf, const char *prefixes);
