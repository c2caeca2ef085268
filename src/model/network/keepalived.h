/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads keepalived's configuration and log. Both accept any text. Sources: keepalived.conf(5), and the logs of keepalived 2.2. */
#pragma once

#include <stddef.h>

#include "model/network/facts.h"
#include "model/network/keepalived_lines.h"

struct arena;

/* The host that has the addresses as its own. Its priority never changes. */
#define KEEPALIVED_OWNER_PRIORITY 255

/* The configuration that takes effect on one host. */
struct keepalived_conf {
	struct keepalived_lines lines;
	struct vrrp_instance *instances;
	size_t count;
	const char *unresolved; /* the first in any part, as in an instance; or NULL */
	bool is_template; /* it has an undefined parameter, or a tag such as "{{ name }}" */
};

struct keepalived_conf keepalived_read_conf(const struct keepalived_input *input,
					    struct arena *arena);

/* Sets the state and the fault reason of each instance from the end of a log. */
void keepalived_read_log(const char *text, struct vrrp_instance *instances, size_t count,
			 struct arena *arena);

/* When a log from the console or `journalctl --output=short-unix` last has a reload, rounded up
 * to a second; 0: it has none. */
int64_t keepalived_find_reload_ms(const char *text);
