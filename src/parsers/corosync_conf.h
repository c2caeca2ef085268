/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The configuration of corosync on a node: its corosync.conf, or the output of `corosync-cmapctl`, which has the same names. Source:
 * corosync.conf(5), exec/coroparse.c of corosync. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "base/map.h"

struct arena;

struct corosync_setting {
	const char *name;
	const char *value;
};

struct corosync_conf_node {
	const char *name; /* NULL: the node has only addresses */
	const char *address; /* of its first link, or NULL */
	int64_t votes;
	size_t links;
};

struct corosync_conf {
	const char *host; /* the node that has the file, or NULL */
	const struct corosync_setting *settings; /* in the order of the file */
	size_t count;
	struct map names; /* name to its last setting; in the arena */
	const struct corosync_conf_node *nodes;
	size_t node_count;
	const char *
		flaw; /* the first line that corosync refuses although its meaning is clear, and why; or NULL */
	bool is_running; /* the output of corosync-cmapctl, perhaps only a part of it */
};

/* The value of a setting, or NULL. The last one counts, as for corosync. */
const char *corosync_conf_get(const struct corosync_conf *conf, const char *name);

/* The value of a setting as a number; `other` if it has none. */
int64_t corosync_conf_number(const struct corosync_conf *conf, const char *name, int64_t other);

/* Whether a setting is switched on: "1", "yes". */
bool corosync_conf_is_on(const struct corosync_conf *conf, const char *name);

/* The length of the first configuration in a text that may have those of several nodes: the next one begins with the same section. */
size_t corosync_conf_first(const char *text, size_t len);

/* NULL if the text is neither form; `err` names the line. */
struct corosync_conf *corosync_conf_read(const char *text, size_t len, struct arena *arena,
					 struct error *err);
